/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/evidence-paint.h"

#include "scene/stage-paint.h"
#include "scene/client-strip.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* The room for the counts at a node, and the largest mark, in lines of text. */
#define LABEL_WIDTH 6.4
#define WINS_WIDTH 7.2
#define LABEL_HEIGHT 3.4
#define MAX_PITCH 1.2
#define MAX_CROWN_PITCH 2.0

/* The share of its radius that a node keeps among all arrows of an election. */
#define SHRUNK_RADIUS 0.7

/* Further messages on one way share its last lane. */
#define MAX_LANE 3

/* The space around the text of the shared resource, and the distance between the places that are tried for it. */
#define RESOURCE_PADDING 5.0
#define RESOURCE_STEP 4

ElectorStageLabelSize
elector_claim_evidence_measure_label (const ElectorClaimEvidence *self, ElectorStageLabelSize usual)
{
  if (self->ending == ELECTOR_ENDING_MESSAGES)
    return (ElectorStageLabelSize) { 0 };
  if (!elector_focus_hides (&self->focus, ELECTOR_HIDE_LABELS))
    return usual;
  usual.width = usual.line_width = (self->ending == ELECTOR_ENDING_WINS ? WINS_WIDTH : LABEL_WIDTH) * usual.line;
  usual.belief_width = 0;
  usual.height = LABEL_HEIGHT * usual.line;
  return usual;
}

void
elector_claim_evidence_make_room (const ElectorClaimEvidence *self, ElectorStageScene *scene)
{
  double radius = fmax (round (scene->node_radius * SHRUNK_RADIUS), ELECTOR_STAGE_TARGET_RADIUS);

  if (self->ending == ELECTOR_ENDING_MESSAGES && radius < scene->node_radius)
    scene->node_radius = scene->whole_radius = radius;
}

/* Returns the way between two nodes, moved to its right, and with a gap at both ends. */
static ElectorSegment
get_way (const ElectorStageScene *scene, ElectorNodeId from, ElectorNodeId to, double aside, double gap)
{
  ElectorSegment link = elector_stage_scene_get_link (scene, from, to);
  double dx = cos (elector_segment_get_angle (&link));
  double dy = sin (elector_segment_get_angle (&link));

  gap = fmin (gap, hypot (link.end.x - link.start.x, link.end.y - link.start.y) / 12);
  return (ElectorSegment) { { link.start.x + dx * gap - dy * aside, link.start.y + dy * gap + dx * aside },
                            { link.end.x - dx * gap - dy * aside, link.end.y - dy * gap + dx * aside } };
}

/* The heads are smaller than usual, because many meet at one node. */
static void
paint_message (const ElectorEvidenceMessage *message, ElectorPen *pen, const ElectorStageScene *scene,
               const ElectorProtocol *protocol)
{
  double pitch = CLAMP (scene->node_radius * 0.17, 2.5, 7);
  ElectorSign sign = elector_sign_for_message (protocol, message->type, message->flags, 1);
  ElectorSegment way =
      get_way (scene, message->from, message->to, (MIN (message->lane, MAX_LANE) + 0.5) * pitch, 3 * pitch);
  ElectorSign head = elector_sign_get_head (&sign, elector_segment_get_angle (&way));

  head.size = 1.4 * pitch;
  head.reach = head.size + 1;
  elector_pen_arrow (pen, &sign, &way, fmax (1, pitch * 0.3), ELECTOR_LINE_ALPHA, FALSE);
  pen->sign (pen, &head, way.end.x, way.end.y);
}

/* Returns the arrow from a node to the edge of a box. */
static ElectorSegment
get_write_arrow (const ElectorStageScene *scene, ElectorNodeId node, ElectorPoint middle, ElectorPoint size)
{
  ElectorSegment way = { elector_stage_scene_get_node (scene, node), middle };
  double dx = fabs (middle.x - way.start.x), dy = fabs (middle.y - way.start.y);

  return (
      ElectorSegment) { elector_segment_get_point (&way, scene->node_radius / fmax (hypot (dx, dy), 1)),
                        elector_segment_get_point (&way, 1 - fmin (size.x / fmax (dx, 1), size.y / fmax (dy, 1)) / 2) };
}

/* Counts what is wrong with a place for the resource. It belongs to no side of a partition, so it lies between them,
 * where no arrow has to cross. It covers nothing, and each arrow is long enough to be seen and passes no node. */
static guint
count_flaws (const ElectorClaimEvidence *self, const ElectorStageScene *scene, const ElectorState *state,
             ElectorPoint middle, ElectorPoint size)
{
  const ElectorPoint disc = { 2 * scene->node_radius, 2 * scene->node_radius };
  guint n = 0;

  for (guint i = 0; i < scene->n_zones; i++)
    if (elector_stage_zone_contains (&scene->zones[i], middle))
      return G_MAXUINT;
  for (ElectorNodeId node = 1; node <= scene->n_nodes; node++)
    if (elector_node_set_has (&self->writers, node))
      {
        ElectorSegment way = get_write_arrow (scene, node, middle, size);

        n += hypot (way.end.x - way.start.x, way.end.y - way.start.y) < scene->node_radius * 0.7;
        for (ElectorNodeId other = 1; other <= scene->n_nodes; other++)
          n += other != node && elector_segment_crosses (&way, elector_stage_scene_get_node (scene, other), disc);
      }
  return elector_stage_labels_is_free (scene, state, middle, size) ? n : n + scene->n_nodes;
}

/* Of the places with the fewest flaws, returns the one nearest to the center. */
static ElectorPoint
place_resource (const ElectorClaimEvidence *self, const ElectorStageScene *scene, const ElectorState *state,
                ElectorPoint size)
{
  ElectorPoint best = scene->center;
  double least = count_flaws (self, scene, state, best, size);

  for (int y = (int) size.y / 2; y < scene->height - size.y / 2; y += RESOURCE_STEP)
    for (int x = (int) size.x / 2; x < scene->width - size.x / 2; x += RESOURCE_STEP)
      {
        double cost = hypot (x - scene->center.x, y - scene->center.y) / (scene->width + scene->height);

        cost += cost < least ? count_flaws (self, scene, state, (ElectorPoint) { x, y }, size) : 0;
        best = cost < least ? (ElectorPoint) { x, y } : best;
        least = fmin (least, cost);
      }
  return best;
}

/* Paints the shared resource, with an arrow from each node that wrote to it. It is red if a write was lost. */
static void
paint_resource (const ElectorClaimEvidence *self, ElectorPen *pen, const ElectorStageScene *scene,
                const ElectorState *state)
{
  ElectorColor color = state->client.lost > 0 ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_FOREGROUND;
  const ElectorInk ink = elector_pen_scale_ink (pen, &(ElectorInk) { 0, TRUE, color, 1 }, scene->label_scale);
  g_auto (GStrv) lines = g_strsplit (_ ("Shared resource"), " ", 2);
  ElectorPoint size = { 0 }, middle;
  double line = 0;

  for (guint i = 0; lines[i] != NULL; i++)
    size.x = fmax (size.x, ceil (elector_pen_measure (pen, lines[i], &ink, &line)) + 2 * RESOURCE_PADDING);
  size.y = g_strv_length (lines) * line + 2 * RESOURCE_PADDING;
  middle = place_resource (self, scene, state, size);
  for (ElectorNodeId node = 1; node <= scene->n_nodes; node++)
    if (elector_node_set_has (&self->writers, node))
      {
        ElectorSegment way = get_write_arrow (scene, node, middle, size);

        elector_pen_arrow (pen, &(ElectorSign) { .color = color }, &way, 3, 1, TRUE);
      }
  pen->push (pen, round (middle.x - size.x / 2), round (middle.y - size.y / 2), 0);
  pen->box (pen, ELECTOR_COLOR_BACKGROUND, 1, 0, 0, size.x, size.y, 6, FALSE);
  pen->box (pen, color, 1, 0, 0, size.x, size.y, 6, TRUE);
  for (guint i = 0; lines[i] != NULL; i++)
    elector_pen_write (pen, lines[i], &ink, size.x / 2, RESOURCE_PADDING + (i + 0.5) * line, 0.5, G_MAXDOUBLE);
  pen->pop (pen);
}

/* Paints one run, election or write in a square. ELECTOR_EVIDENCE_N_COUNTS is a run that the node did not win. */
static void
paint_mark (const ElectorClaimEvidence *self, ElectorPen *pen, guint count, double x, double y, double pitch)
{
  double size = pitch - fmax (1, round (pitch * 0.12));
  ElectorSign crown = elector_sign_for_mark (ELECTOR_MARK_CROWN, size);
  gboolean is_lost = count == ELECTOR_EVIDENCE_LOST;

  if (self->ending == ELECTOR_ENDING_TAKEOVER)
    pen->sign (pen, &crown, x + pitch / 2, y + pitch / 2);
  else if (count == ELECTOR_EVIDENCE_WON)
    pen->box (pen, ELECTOR_COLOR_LEADER_EDGE, 1, x, y, size, size, size / 5, FALSE);
  else if (count == ELECTOR_EVIDENCE_N_COUNTS)
    pen->box (pen, ELECTOR_COLOR_FOREGROUND, 0.1, x, y, size, size, size / 5, FALSE);
  else if (count == ELECTOR_EVIDENCE_PENDING)
    elector_fate_paint_square (pen, ELECTOR_FATE_WAITING, (ElectorBox) { x, y, size, size });
  else
    elector_fate_paint_square (pen, is_lost ? ELECTOR_FATE_LOST : ELECTOR_FATE_ACCEPTED,
                               (ElectorBox) { x, y, size, size });
}

static guint
count_marks (const ElectorClaimEvidence *self, guint node)
{
  guint n = 0;

  for (guint i = 0; i < ELECTOR_EVIDENCE_N_COUNTS; i++)
    n += self->counts[node][i];
  return self->ending == ELECTOR_ENDING_WINS ? ELECTOR_MEASURE_N_RUNS : n;
}

/* Returns the largest pitch at which the marks of every node fit below its words, or 0. */
static double
find_pitch (const ElectorClaimEvidence *self, const ElectorStageLabel *label)
{
  int pitch = (int) (label->line * (self->ending == ELECTOR_ENDING_TAKEOVER ? MAX_CROWN_PITCH : MAX_PITCH));

  for (guint node = 1; node <= ELECTOR_CLAIM_MAX_NODES; node++)
    while (pitch > 1
           && floor (label->width / pitch) * floor ((label->height - label->line) / pitch) < count_marks (self, node))
      pitch--;
  return pitch > 1 ? pitch : 0;
}

/* Paints the words of a node, and below them a mark for each thing that was counted, column by column. */
static void
paint_counts (const ElectorClaimEvidence *self, ElectorPen *pen, ElectorNodeId node, const ElectorStageLabel *label)
{
  ElectorEvidenceCount topic = ELECTOR_EVIDENCE_WON;
  g_autofree char *words = elector_claim_evidence_format_node (self, node, &topic);
  gboolean has_any = self->counts[node][topic] > 0;
  ElectorInk ink = { elector_pen_get_font_size (pen) * label->scale, has_any,
                     has_any ? ELECTOR_COLOR_FOREGROUND : ELECTOR_COLOR_DIM, 1 };
  double pitch = find_pitch (self, label);
  guint n = pitch > 0 ? count_marks (self, node) : 0;
  guint rows = n > 0 ? (guint) ceil (n / floor (label->width / pitch)) : 0;
  double height = label->line + rows * pitch;
  double top = label->y - height / 2 - (label->align == 0.5 ? copysign (label->height - height, label->y) / 2 : 0);

  if (words == NULL)
    return;
  ink.color = topic == ELECTOR_EVIDENCE_LOST ? ELECTOR_COLOR_CUT : ink.color;
  ink.size *= fmin (1, label->width / elector_pen_measure (pen, words, &ink, NULL));
  elector_pen_write (pen, words, &ink, label->x, top + label->line / 2, label->align, G_MAXDOUBLE);
  for (guint i = 0, count = 0, before = 0; i < n && rows > 0; i++)
    {
      double left = round (label->x - label->align * ceil ((double) n / rows) * pitch);

      while (count < ELECTOR_EVIDENCE_N_COUNTS && i >= before + self->counts[node][count])
        before += self->counts[node][count++];
      paint_mark (self, pen, count, left + floor ((double) i / rows) * pitch,
                  round (top + label->line) + 2 + i % rows * pitch, pitch);
    }
}

void
elector_claim_evidence_paint (const ElectorClaimEvidence *self, ElectorPen *pen, const ElectorStageScene *scene,
                              const ElectorState *state)
{
  for (guint i = 0; i < self->messages->len; i++)
    paint_message (&g_array_index (self->messages, ElectorEvidenceMessage, i), pen, scene, state->config->protocol);
  if (self->ending == ELECTOR_ENDING_WRITES)
    paint_resource (self, pen, scene, state);
  for (ElectorNodeId node = 1; node <= scene->n_nodes; node++)
    {
      ElectorPoint place = elector_stage_scene_get_node (scene, node);
      const ElectorStageLabel *label = elector_stage_scene_get_label (scene, &state->nodes[node - 1].status, node);

      if (label == NULL)
        continue;
      pen->push (pen, round (place.x), round (place.y), 0);
      paint_counts (self, pen, node, label);
      pen->pop (pen);
    }
}
