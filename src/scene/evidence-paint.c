/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/evidence-paint.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* The room for the counts at a node, and the largest mark, in lines of text. */
#define LABEL_WIDTH 6.4
#define WINS_WIDTH 7.2
#define LABEL_HEIGHT 3.4
#define MAX_PITCH 1.2
#define MAX_CROWN_PITCH 2.0

/* A smaller write has no tick or cross. */
#define MIN_SIGNED_SIZE 9.0

/* The share of its radius that a node keeps among all arrows of an election. */
#define SHRUNK_RADIUS 0.7

/* Further messages on one way share its last lane. */
#define MAX_LANE 3

ElectorStageLabelSize
elector_claim_evidence_measure_label (const ElectorClaimEvidence *self, ElectorStageLabelSize usual)
{
  if (self->ending == ELECTOR_ENDING_MESSAGES)
    return (ElectorStageLabelSize) { 0 };
  if (!elector_focus_hides (&self->focus, ELECTOR_HIDE_LABELS))
    return usual;
  usual.width = usual.line_width = (self->ending == ELECTOR_ENDING_WINS ? WINS_WIDTH : LABEL_WIDTH) * usual.line;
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

/* Points from a node to the one whose writes it overwrote. Two opposite arrows share the word. */
static void
paint_overwriting (const ElectorClaimEvidence *self, ElectorPen *pen, const ElectorStageScene *scene,
                   ElectorNodeId from, ElectorNodeId to)
{
  const ElectorInk ink =
      elector_pen_scale_ink (pen, &(ElectorInk) { 0, TRUE, ELECTOR_COLOR_CUT, 1 }, scene->label_scale);
  guint back = self->overwrote[to][from];
  ElectorSegment way = get_way (scene, from, to, back > 0 ? 6 : 0, 2);
  ElectorSegment link = elector_stage_scene_get_link (scene, from, to);
  ElectorPoint middle = elector_segment_get_point (&link, 0.5);
  ElectorPoint size = elector_pen_measure_pill (pen, _ ("overwrote"), &ink);

  /* From above, the head stops short of a crown. */
  if (way.end.y > way.start.y)
    way.end = elector_segment_get_point (&way, fmax (0.6, 1 - 0.55 * scene->node_radius / (way.end.y - way.start.y)));
  elector_pen_arrow (pen, &(ElectorSign) { .color = ELECTOR_COLOR_CUT }, &way, 3, 1, TRUE);
  if (back == 0 || from > to)
    elector_pen_write_pill (pen, _ ("overwrote"), &ink, ELECTOR_COLOR_BACKGROUND,
                            middle.x + copysign (size.x / 2 + 16, scene->center.x - middle.x), middle.y);
}

/* Paints one run, election or write in a square. ELECTOR_EVIDENCE_N_COUNTS is a run that the node did not win. */
static void
paint_mark (const ElectorClaimEvidence *self, ElectorPen *pen, guint count, double x, double y, double pitch)
{
  double size = pitch - fmax (1, round (pitch * 0.12));
  const ElectorInk ink = { size * 0.85, TRUE, ELECTOR_COLOR_ON_MESSAGE, 1 };
  ElectorSign crown = elector_sign_for_mark (ELECTOR_MARK_CROWN, size);
  gboolean is_lost = count == ELECTOR_EVIDENCE_LOST;

  if (self->ending == ELECTOR_ENDING_TAKEOVER)
    pen->sign (pen, &crown, x + pitch / 2, y + pitch / 2);
  else if (count == ELECTOR_EVIDENCE_WON)
    pen->box (pen, ELECTOR_COLOR_LEADER_EDGE, 1, x, y, size, size, size / 5, FALSE);
  else if (count == ELECTOR_EVIDENCE_N_COUNTS)
    pen->box (pen, ELECTOR_COLOR_FOREGROUND, 0.1, x, y, size, size, size / 5, FALSE);
  else if (count == ELECTOR_EVIDENCE_PENDING)
    pen->box (pen, ELECTOR_COLOR_DIM, 1, x, y, size, size, size / 5, TRUE);
  else
    {
      pen->box (pen, is_lost ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_ANSWER, 1, x, y, size, size, size / 5, FALSE);
      if (size >= MIN_SIGNED_SIZE)
        elector_pen_write (pen, is_lost ? "×" : "✓", &ink, x + size / 2, y + size / 2, 0.5, G_MAXDOUBLE);
    }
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
  for (ElectorNodeId node = 1; node <= scene->n_nodes; node++)
    {
      ElectorPoint place = elector_stage_scene_get_node (scene, node);
      const ElectorStageLabel *label = elector_stage_scene_get_label (scene, &state->nodes[node - 1].status, node);

      for (ElectorNodeId other = 1; other <= scene->n_nodes; other++)
        if (self->overwrote[node][other] > 0 && other != node)
          paint_overwriting (self, pen, scene, node, other);
      if (label == NULL)
        continue;
      pen->push (pen, round (place.x), round (place.y), 0);
      paint_counts (self, pen, node, label);
      pen->pop (pen);
    }
}
