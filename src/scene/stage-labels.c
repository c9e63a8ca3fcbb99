/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Where there is room for words beside the nodes of a stage. */

#include "scene/stage-paint.h"

#include <math.h>
#include <string.h>

/* The gap between a label and the clearance of its node, or the edge of the stage. */
#define GAP 1.0

/* The least distance between a label and the edge of its side or card. */
#define ZONE_PAD 3.0

/* The text of each form of the labels has about this share of the size of the one before. */
#define SCALE_STEP 0.87

/* Enlarged text shrinks below this share of its size only after lines were left out. */
#define MIN_FULL_SCALE 0.62

/* What makes a place bad, the worst first. */
#define COST_COVERS 1000.0
#define COST_OUTSIDE 300.0
#define COST_LINK ELECTOR_STAGE_LABEL_NONE
#define COST_LOST_MESSAGES 15.0 /* those to another side would end at the label, and those to another site cross it */
#define MAX_OUTWARD 10.0 /* is taken off on the outer side of the ring */
#define COST_FAR 20.0
#define COST_ABOVE 3.0 /* beside a node a label is read more easily than above or below it */

typedef struct
{
  double left;
  double top;
  double right;
  double bottom;
} Box;

/* Where a label may stand: directions from the node's middle, and how the text is aligned. */
static const struct
{
  double x;
  double y;
  double align;
  gboolean is_corner; /* The direction leads to a corner of the label, and not to the middle of its edge. */
} spots[] = {
  { 1, 0, 0 },       { -1, 0, 1 },       { 0.94, -0.34, 0 }, { -0.94, -0.34, 1 }, { 0.94, 0.34, 0 }, { -0.94, 0.34, 1 },
  { 0.7, -0.72, 0 }, { -0.7, -0.72, 1 }, { 0.7, 0.72, 0 },   { -0.7, 0.72, 1 },   { 0, -1, 0.5 },    { 0, 1, 0.5 },
  { 0.4, -0.9, 0, TRUE }, { -0.4, -0.9, 1, TRUE }, { 0.15, 0.99, 0, TRUE }, { -0.15, 0.99, 1, TRUE },
  { 0.1, -1.1, 0, TRUE }, { -0.1, -1.1, 1, TRUE }, { 0.1, -1.4, 0, TRUE }, { -0.1, -1.4, 1, TRUE },
  { 0.1, 1.4, 0, TRUE },  { -0.1, 1.4, 1, TRUE },  { 0.1, -1.8, 0, TRUE }, { -0.1, -1.8, 1, TRUE },
};

/* The last spots are farther from the node, and only for a label that a cut leaves no other. */
#define N_FAR_SPOTS 8

static double
shrink (double scale, double limit)
{
  return scale * SCALE_STEP * sqrt (SCALE_STEP) > limit ? scale * SCALE_STEP : limit;
}

/* Gives all labels a form, and returns TRUE; or returns FALSE if there is no such form. Form 0 is the largest. The
 * following ones have ever smaller text, and then leave out lines. */
gboolean
elector_stage_labels_set_form (ElectorStageScene *self, guint form)
{
  const ElectorStageLabelSize *need = &self->label_need;
  double scale = self->max_label_scale, height = need->height;
  double two_lines = (1 + ELECTOR_STAGE_BALLOT_LINES) * need->line;

  for (guint i = 0; i < form; i++)
    {
      double limit = scale > 1 ? 1 : MAX (need->min_scale, MIN_FULL_SCALE);

      if (scale > limit)
        scale = shrink (scale, limit);
      else if (height > need->line)
        height = height > two_lines ? two_lines : need->line;
      else if (scale > need->min_scale)
        scale = shrink (scale, need->min_scale);
      else
        return FALSE;
    }
  self->label_form = form;
  self->label_scale = scale;
  self->label_size = (ElectorPoint) { need->width * scale, height * scale };
  if (height <= need->line && need->line_width > 0)
    self->label_size.x = need->line_width * scale;
  return TRUE;
}

static Box
get_box (const ElectorStageScene *self, guint node, const ElectorStageLabel *label)
{
  double left = self->nodes[node].x + label->x - label->align * self->label_size.x;
  double top = self->nodes[node].y + label->y - self->label_size.y / 2;

  return (Box) { left, top, left + self->label_size.x, top + self->label_size.y };
}

/* The card of a node, or else its side, or NULL. */
static const ElectorStageZone *
get_zone (const ElectorStageScene *self, guint node)
{
  if (self->cards != NULL)
    return &self->cards[self->card_of[node]];
  return self->sides != NULL ? &self->zones[self->sides[node] - 1] : NULL;
}

static Box
grow (Box box, double margin)
{
  return (Box) { box.left - margin, box.top - margin, box.right + margin, box.bottom + margin };
}

/* The bounding box of the zone of a node, or the stage. */
static Box
get_bounds (const ElectorStageScene *self, guint node)
{
  const ElectorStageZone *zone = get_zone (self, node);
  Box bounds = { self->width, self->height, 0, 0 };

  if (zone == NULL)
    return (Box) { 0, 0, self->width, self->height };
  for (const ElectorPoint *point = zone->points; point < zone->points + zone->n_points; point++)
    bounds = (Box) { MIN (bounds.left, point->x), MIN (bounds.top, point->y), MAX (bounds.right, point->x),
                     MAX (bounds.bottom, point->y) };
  return grow (bounds, -ZONE_PAD);
}

/* Returns the label at a spot, as near to its node as it may be. It slides along the node to stay within bounds. */
static ElectorStageLabel
get_label (const ElectorStageScene *self, guint node, guint spot, const Box *bounds)
{
  ElectorPoint middle = self->nodes[node], half = { self->label_size.x / 2 + GAP, self->label_size.y / 2 + GAP };
  double reach = elector_stage_get_clearance (self->node_radius) + GAP, nearest;
  ElectorStageLabel label = { .align = spots[spot].align, .width = self->label_size.x, .height = self->label_size.y,
                              .line = self->label_need.line * self->label_scale, .scale = self->label_scale };

  if (spots[spot].x == 0)
    {
      label.x = CLAMP (middle.x, bounds->left + half.x, bounds->right - half.x) - middle.x;
      /* Above a leader is its crown. */
      label.y = spots[spot].y * (half.y + (spots[spot].y < 0 ? MAX (reach, 1.7 * self->node_radius) : reach));
      return label;
    }
  label.y = reach * spots[spot].y + (spots[spot].is_corner ? copysign (half.y, spots[spot].y) : 0);
  label.y = CLAMP (middle.y + label.y, bounds->top + half.y, bounds->bottom - half.y) - middle.y;
  nearest = CLAMP (fabs (label.y) - half.y, 0, reach);
  if (!spots[spot].is_corner) /* beside the straight edge of a halo */
    nearest = MAX (0, nearest - reach / 2);
  label.x = copysign (sqrt (reach * reach - nearest * nearest), spots[spot].x);
  return label;
}

static gboolean
covers_box (const Box *a, const Box *b)
{
  return a->left < b->right && b->left < a->right && a->top < b->bottom && b->top < a->bottom;
}

/* Whether a box comes nearer to the middle of a node than reach. */
static gboolean
covers_disc (const ElectorStageScene *self, const Box *box, guint node, double reach)
{
  double x = self->nodes[node].x, y = self->nodes[node].y;

  return hypot (CLAMP (x, box->left, box->right) - x, CLAMP (y, box->top, box->bottom) - y) < reach;
}

/* Whether a box covers the place of the badge of a node that is not up. */
static gboolean
covers_badge (const ElectorStageScene *self, const Box *box, guint node)
{
  double r = self->node_radius, x = self->nodes[node].x + 0.72 * r, y = self->nodes[node].y - 0.72 * r;

  return hypot (CLAMP (x, box->left, box->right) - x, CLAMP (y, box->top, box->bottom) - y) < 0.31 * r + 3;
}

/* Whether a box covers a node, its rings, its badge or its crown. */
static gboolean
covers_node (const ElectorStageScene *self, const Box *box, guint node)
{
  double x = self->nodes[node].x, y = self->nodes[node].y, r = self->node_radius;
  Box crown = { x - 0.6 * r, y - 1.7 * r, x + 0.6 * r, y - r };

  return covers_disc (self, box, node, elector_stage_get_clearance (r)) || covers_badge (self, box, node)
         || covers_box (box, &crown);
}

static gboolean
covers_text (const ElectorStageZone *zones, guint n_zones, const Box *box)
{
  for (const ElectorStageZone *zone = zones; zone != NULL && zone < zones + n_zones; zone++)
    if (zone->text.x >= 0
        && covers_box (box, &(Box) { zone->text.x, zone->text.y, zone->text.x + zone->text_size.x,
                                     zone->text.y + zone->text_size.y }))
      return TRUE;
  return FALSE;
}

/* Whether a box covers the label of a side, or the name of a site. */
static gboolean
covers_side (const ElectorStageScene *self, const Box *box)
{
  return covers_text (self->zones, self->n_zones, box) || covers_text (self->cards, self->n_cards, box);
}

static gboolean
is_inside (const Box *box, const ElectorStageZone *zone)
{
  return elector_stage_zone_contains (zone, (ElectorPoint) { box->left, box->top })
         && elector_stage_zone_contains (zone, (ElectorPoint) { box->right, box->top })
         && elector_stage_zone_contains (zone, (ElectorPoint) { box->left, box->bottom })
         && elector_stage_zone_contains (zone, (ElectorPoint) { box->right, box->bottom });
}

/* The share of a line before it enters a box, or 1 if it never does (Liang and Barsky). */
static double
get_entry (const Box *box, const ElectorSegment *line)
{
  double dx = line->end.x - line->start.x, dy = line->end.y - line->start.y, from = 0, to = 1;
  const double sides[][2] = { { -dx, line->start.x - box->left }, { dx, box->right - line->start.x },
                              { -dy, line->start.y - box->top }, { dy, box->bottom - line->start.y } };

  for (guint i = 0; i < G_N_ELEMENTS (sides); i++)
    if (sides[i][0] == 0 && sides[i][1] < 0)
      return 1;
    else if (sides[i][0] < 0)
      from = MAX (from, sides[i][1] / sides[i][0]);
    else if (sides[i][0] > 0)
      to = MIN (to, sides[i][1] / sides[i][0]);
  return from < to ? from : 1;
}

/* Whether a segment enters a box. */
gboolean
elector_segment_crosses (const ElectorSegment *self, ElectorPoint middle, ElectorPoint size)
{
  return get_entry (&(Box) { middle.x - size.x / 2, middle.y - size.y / 2, middle.x + size.x / 2, middle.y + size.y / 2 },
                    self) < 1;
}

/* Whether the middle of a box is at least as near to another node as to this one: it would read as the other's label. */
static gboolean
is_ambiguous (const ElectorStageScene *self, guint node, const Box *box)
{
  double x = (box->left + box->right) / 2, y = (box->top + box->bottom) / 2;
  double own = hypot (self->nodes[node].x - x, self->nodes[node].y - y);

  for (guint i = 0; i < self->n_nodes; i++)
    if (i != node && hypot (self->nodes[i].x - x, self->nodes[i].y - y) <= own)
      return TRUE;
  return FALSE;
}

/* How bad it is to have the label of a node in a box; some other nodes have theirs. */
static double
rate (const ElectorStageScene *self, guint node, const Box *box)
{
  const ElectorStageZone *zone = get_zone (self, node);
  const Box padded = grow (*box, ZONE_PAD);
  double cost = 0, lost = 0;

  if (zone != NULL && (!is_inside (&padded, zone) || covers_side (self, box)))
    return COST_COVERS;
  if (box->left < GAP / 2 || box->top < GAP / 2 || box->right > self->width - GAP / 2
      || box->bottom > self->height - GAP / 2)
    return COST_OUTSIDE;
  if (!self->is_cramped && is_ambiguous (self, node, box))
    return COST_COVERS;
  for (guint i = 0; i < self->n_nodes && cost < COST_LINK + MAX_OUTWARD; i++)
    {
      gboolean has_label = i != node && self->labels[i].align >= 0;
      Box other = has_label ? get_box (self, i, &self->labels[i]) : (Box) { 0 };

      cost += covers_node (self, box, i) ? COST_COVERS : 0;
      cost += has_label && covers_box (box, &other) ? COST_COVERS : 0;
      for (guint k = i + 1; k < self->n_nodes && self->n_nodes <= ELECTOR_STAGE_MAX_LINK_NODES; k++)
        {
          ElectorSegment link = elector_stage_scene_get_link (self, (ElectorNodeId) (i + 1), (ElectorNodeId) (k + 1));

          if (get_entry (box, &link) >= 1)
            continue;
          if (get_zone (self, i) != get_zone (self, k))
            lost = COST_LOST_MESSAGES;
          else
            cost += COST_LINK;
        }
    }
  return cost + lost;
}

/* Places the labels one after the other, from that of one node on. Returns how bad the worst place is. */
static double
place_from (ElectorStageScene *self, guint first)
{
  double worst = -G_MAXDOUBLE;

  for (guint node = 0; node < self->n_nodes; node++)
    self->labels[node].align = -1;
  for (guint k = 0; k < self->n_nodes; k++)
    {
      guint node = (first + k) % self->n_nodes;
      ElectorPoint center = get_zone (self, node) != NULL ? get_zone (self, node)->center : self->center;
      double x = self->nodes[node].x - center.x, y = self->nodes[node].y - center.y;
      double distance = MAX (hypot (x, y), 1), best = G_MAXDOUBLE;
      const Box bounds = get_bounds (self, node);

      for (guint i = 0; i < G_N_ELEMENTS (spots) - (get_zone (self, node) != NULL ? 0 : N_FAR_SPOTS); i++)
        {
          ElectorStageLabel label = get_label (self, node, i, &bounds);
          Box box = get_box (self, node, &label);
          double outward = (x * spots[i].x + y * spots[i].y) / distance;
          double cost = -MAX_OUTWARD * outward + (spots[i].x == 0 || spots[i].is_corner ? COST_ABOVE : 0)
                        + (fabs (spots[i].y) > 1 ? COST_FAR : 0);

          cost += cost < best ? rate (self, node, &box) : 0;
          if (cost >= best)
            continue;
          best = cost;
          self->labels[node] = label;
        }
      if (best >= COST_LINK)
        self->labels[node] = (ElectorStageLabel) { .align = -1 };
      worst = MAX (worst, best);
    }
  return worst;
}

/* Finds a place for the label of each node: if possible on the outer side of the ring, where no message flies. Where a
 * label would leave the stage or its zone, or cover anything, there is none. In zones, which leave fewer places, a node
 * that got none then chooses first. Returns how bad the worst place is. */
double
elector_stage_labels_place (ElectorStageScene *self)
{
  double worst = place_from (self, 0);

  for (guint node = 1; node < self->n_nodes && self->labels_all && get_zone (self, 0) != NULL; node++)
    if (self->labels[node].align < 0)
      return place_from (self, node);
  return worst;
}

/* Gives the labels the width and the further line that say whom a node follows, or one of the two. This uses only the
 * room that the finished layout leaves, so no node moves or shrinks for it. */
void
elector_stage_labels_enlarge (ElectorStageScene *self)
{
  const ElectorPoint least = self->label_size;
  double wide = MAX (least.x, self->label_need.belief_width * self->label_scale);
  double high = least.y + self->label_need.line * self->label_scale;
  double medium = (least.x + wide) / 2;
  const ElectorPoint sizes[] = { { wide, high }, { medium, high }, { wide, least.y }, { medium, least.y },
                                 { least.x, high } };
  g_autofree ElectorStageLabel *places = NULL;

  if (!self->labels_all || self->label_need.belief_width <= 0 || self->n_nodes == 1)
    return;
  places = g_memdup2 (self->labels, self->n_nodes * sizeof *places);
  for (guint i = 0; i < G_N_ELEMENTS (sizes); i++)
    {
      self->label_size = sizes[i];
      if (elector_stage_labels_place (self) < COST_FAR - MAX_OUTWARD)
        return;
    }
  self->label_size = least;
  memcpy (self->labels, places, self->n_nodes * sizeof *places);
}

/* Whether a box lies on the stage, and covers no node, no label and no text of a zone. */
gboolean
elector_stage_labels_is_free (const ElectorStageScene *self, const ElectorState *state, ElectorPoint middle,
                              ElectorPoint size)
{
  Box box = { middle.x - size.x / 2, middle.y - size.y / 2, middle.x + size.x / 2, middle.y + size.y / 2 };
  double reach = self->node_radius + elector_stage_get_margin (self->node_radius);

  if (box.left < 0 || box.top < 0 || box.right > self->width || box.bottom > self->height)
    return FALSE;
  for (guint i = 0; i < self->n_nodes; i++)
    {
      const ElectorStatus *status = &state->nodes[i].status;
      const ElectorStageLabel *label = elector_stage_scene_get_label (self, status, (ElectorNodeId) (i + 1));
      Box other = label != NULL ? get_box (self, i, label) : (Box) { 0 };

      if (covers_disc (self, &box, i, reach) || (elector_status_leads (status) && covers_node (self, &box, i))
          || (!elector_status_is_up (status) && covers_badge (self, &box, i)) || covers_box (&box, &other))
        return FALSE;
    }
  return !covers_side (self, &box);
}

/* Whether a box lies in a zone and covers no node and no node's label, whatever becomes of the nodes. */
gboolean
elector_stage_labels_has_room (const ElectorStageScene *self, const ElectorStageZone *zone, ElectorPoint corner,
                               ElectorPoint size)
{
  const Box box = { corner.x, corner.y, corner.x + size.x, corner.y + size.y };

  if (!is_inside (&box, zone))
    return FALSE;
  for (guint i = 0; i < self->n_nodes; i++)
    {
      Box label = self->labels != NULL && self->labels[i].align >= 0 ? get_box (self, i, &self->labels[i]) : (Box) { 0 };

      if (label.right > label.left) /* The two must not read as one text. */
        label = grow (label, 4);
      if (covers_node (self, &box, i) || covers_box (&box, &label))
        return FALSE;
    }
  return TRUE;
}

static double
get_contact (const Box *box, double reach, const ElectorSegment *lane)
{
  return get_entry (&(Box) { box->left - reach, box->top - reach, box->right + reach, box->bottom + reach }, lane);
}

/* The share of a lane before a message on it touches the label of a zone or of a node; 1 if it never does. */
double
elector_stage_labels_get_clear_share (const ElectorStageScene *self, const ElectorStageZone *zone,
                                      const ElectorSegment *lane)
{
  double reach = elector_stage_get_message_size (self->node_radius) / 2, share = 1;

  if (zone->text.x >= 0)
    share = get_contact (&(Box) { zone->text.x, zone->text.y, zone->text.x + zone->text_size.x,
                                  zone->text.y + zone->text_size.y }, reach, lane);
  for (guint i = 0; i < self->n_nodes && self->labels_all; i++)
    if (self->labels[i].align >= 0)
      {
        Box label = get_box (self, i, &self->labels[i]);

        share = fmin (share, get_contact (&label, reach / 2, lane));
      }
  return share;
}
