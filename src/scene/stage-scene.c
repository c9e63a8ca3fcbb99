/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/stage-scene.h"

#include "core/node-ids.h"
#include "core/stores.h"
#include "script/script.h"
#include "scene/stage-paint.h"

#include <math.h>

/* Nodes are never larger than this, however few there are and however large the stage is. */
#define MAX_RADIUS 90.0

/* The largest radius, as a share of the stage's shorter side. It may be as large as the second share for the sake of
 * numbers that are as legible as the text. */
#define MAX_RADIUS_SHARE 0.09
#define LEGIBLE_RADIUS_SHARE 0.125

/* The messages of a ring algorithm need room between neighbors. So the radii of all its nodes add up to at most this
 * share of that side, unless that makes a radius less than this many lines of text. */
#define RING_RADII_SHARE 0.46
#define RING_RADIUS_LINES 1.3

/* How small the ring may get for the sake of labels, and in which steps. */
#define SQUEEZE_MIN 0.69
#define SQUEEZE_LAST_RESORT 0.54
#define SQUEEZE_STEP 0.05

/* Before their labels shrink, nodes shrink to this share of their size. */
#define SMALL_NODES 0.75

/* Labels grow with the nodes, so that a line is at least this share of the radius. */
#define LINE_SHARE 0.33

/* How far the keyboard's focus ring reaches beyond a node; stage.css draws it. */
#define FOCUS_RING 11.0

/* A ring in a panel may reach this far into the gap around the panel, with nothing but a focus ring or a halo. */
#define PANEL_SLACK 3.0

/* The longer half axis is at most this many times the shorter one: flatter rings do not look like rings. */
#define MAX_ASPECT 1.6

/* A ring is flatter if its nodes would otherwise have a radius below this share of a line of text. */
#define FLAT_ASPECT 2.5
#define LEGIBLE_LINE_SHARE 0.65

/* For the sake of labels, the width of the ring shrinks to this share of its height. */
#define MIN_ASPECT 0.8

/* A ring that spans less than this is widened, if its labels find other places with this share of their size. */
#define MIN_SPAN 260.0
#define WIDENED_LABEL_SHARE 0.8

/* Up to this many nodes, all labels are beside them. */
#define MAX_BESIDE 5

/* In a stage that is this many times as wide as high, a ring that would take less than this share of the width becomes
 * flat, or two arcs. Those bulge by a share of their half height: flatter links would cross the labels. */
#define LOW_STAGE_ASPECT 2.2
#define MIN_WIDTH_SHARE (1.0 / 3)
#define ARC_BULGE 0.55
#define ARCS_ASPECT 3.5
#define STRETCHED_ASPECT 5.0

/* More rows than this do not look like a ring either. */
#define MAX_ROWS 8

/* An ellipse's outline is measured in this many pieces. */
#define N_PIECES 256

/* Messages travel this far beside the straight line between two nodes, so that those in opposite directions do not
 * collide. */
#define LANE_OFFSET 6.0

/* Where the way of a message begins: so far from its node, and at most after this share of the way. */
#define START_RADII 0.8
#define START_SHARE_MAX 0.25

/* How far the sign of a message reaches from its middle, as a share of its size. */
#define MESSAGE_REACH 0.65

/* The gap between a node's edge and its links. */
#define LINK_GAP 2.0

/* --- The ring --- */

/* How much the ring of its timer, or the halo of a leader, stands out beyond a node. */
double
elector_stage_get_margin (double radius)
{
  return MAX (6, 0.16 * radius);
}

/* The width of the halo that a lesson draws around that margin. */
double
elector_stage_get_halo_width (double radius)
{
  return CLAMP (radius * 0.1, 3, 6);
}

/* How far from a node's middle the labels and the edge of the stage stay: beyond its focus ring and a lesson's halo. */
double
elector_stage_get_clearance (double radius)
{
  return radius + MAX (FOCUS_RING, elector_stage_get_margin (radius) + 1 + elector_stage_get_halo_width (radius)) + 1;
}

/* The width of a message's sign among nodes of this radius. */
double
elector_stage_get_message_size (double radius)
{
  return round (CLAMP (radius * 0.62, 14, 50));
}

/* The candidates of a lock talk only to its stores. Replicas also talk to each other. */
static ElectorNodeId
find_only_store (const ElectorConfig *config)
{
  ElectorNodeSet stores = config->protocol != NULL ? elector_config_list_servers (config) : (ElectorNodeSet) { 0 };

  if (stores.n != 1 || elector_config_has_controller (config))
    return ELECTOR_NO_NODE;
  return elector_node_set_get_first (&stores);
}

/* The smallest distance between the centers of two nodes of this radius. Labeled ones stand further apart. */
static double
needed_distance (const ElectorStageScene *self, double radius)
{
  return self->label_size.x > 0 && radius >= ELECTOR_STAGE_LABEL_RADIUS ? 3.2 * radius : 2.4 * radius + 2;
}

/* Ramanujan's second approximation. */
static double
ellipse_length (double a, double b)
{
  double h = (a - b) * (a - b) / ((a + b) * (a + b));

  return G_PI * (a + b) * (1 + 3 * h / (10 + sqrt (4 - 3 * h)));
}

/* Fits the outermost row of nodes of this radius into the stage. Labels get room at the sides, but the ring stays
 * nearly as wide as it is high. Among many nodes, some labels are above and below. */
static void
fit_ring (ElectorStageScene *self, double radius)
{
  double margin = elector_stage_get_clearance (radius);
  double top = MAX (margin, 1.7 * radius + PANEL_SLACK), bottom = margin;
  double ring_x = MAX (0, self->width / 2 - margin), labeled = ring_x - self->label_size.x - 4, ring_y;

  if (self->n_nodes > MAX_BESIDE && self->label_size.y > 0 && !self->has_arcs)
    {
      top += self->label_size.y + 4;
      bottom += self->label_size.y + 4;
    }
  ring_y = MAX (0, (self->height - top - bottom) / 2);
  self->ring_x = MIN (MAX (labeled, MIN (ring_x, MAX (MIN_ASPECT * ring_y, self->min_span / 2 - radius))), self->max_aspect * ring_y);
  self->ring_y = MIN (ring_y, MAX_ASPECT * ring_x);
  self->center.x = self->width / 2;
  self->center.y = top + ring_y;
  self->ring_x *= self->squeeze;
  self->ring_y *= self->squeeze;
}

static guint
row_length (guint n_nodes, guint n_rows, guint row)
{
  return (n_nodes - row + n_rows - 1) / n_rows;
}

/* Whether nodes of this radius, in so many rows, keep their distance from each other. */
static gboolean
fits (ElectorStageScene *self, double radius, guint n_rows)
{
  double pitch = needed_distance (self, radius); /* between rows, and within one */

  fit_ring (self, radius);
  if (self->has_arcs) /* A crown fits between two nodes of an arc. */
    return 2 * self->ring_y >= (row_length (self->n_nodes, 2, 0) - 1) * 2.7 * radius;
  for (guint row = 0; row < n_rows; row++)
    {
      double a = self->ring_x - row * pitch, b = self->ring_y - row * pitch;

      /* Messages need room inside of the rows. */
      if (row > 0 && MIN (a, b) < 0.4 * MIN (self->ring_x, self->ring_y))
        return FALSE;
      if (ellipse_length (MAX (a, 0.5), MAX (b, 0.5)) < row_length (self->n_nodes, n_rows, row) * pitch)
        return FALSE;
    }
  return TRUE;
}

/* The largest radius with which the nodes fit in so many rows. */
static double
find_radius (ElectorStageScene *self, guint n_rows)
{
  double high = self->max_radius, low = 0.5;

  if (fits (self, high, n_rows))
    return high;
  for (guint i = 0; i < 24; i++)
    {
      double middle = (low + high) / 2;

      if (fits (self, middle, n_rows))
        low = middle;
      else
        high = middle;
    }
  return low;
}

/* Chooses the smallest number of rows with which the nodes are large enough to hit. If there is none, chooses the
 * number with which they are largest. */
static void
choose_rows (ElectorStageScene *self)
{
  guint max_rows = CLAMP (self->n_nodes / 3, 1, MAX_ROWS);

  for (guint n_rows = 1; n_rows <= max_rows; n_rows++)
    {
      double radius = find_radius (self, n_rows);

      if (radius > self->node_radius)
        {
          self->node_radius = radius;
          self->n_rows = n_rows;
        }
      if (radius >= ELECTOR_STAGE_TARGET_RADIUS)
        break;
    }
  fit_ring (self, self->node_radius);
  self->row_pitch = needed_distance (self, self->node_radius);
}

/* The point of an ellipse at an angle, clockwise from the top. */
static ElectorPoint
ellipse_point (ElectorPoint center, double a, double b, double angle)
{
  return (ElectorPoint) { center.x + a * sin (angle), center.y - b * cos (angle) };
}

/* Puts the nodes of one row at equal distances along its outline: equal angles would crowd the ends of a flat ring. */
static void
place_row (ElectorStageScene *self, guint row)
{
  double a = MAX (0, self->ring_x - row * self->row_pitch), b = MAX (0, self->ring_y - row * self->row_pitch);
  guint n = row_length (self->n_nodes, self->n_rows, row), piece = 0;
  double lengths[N_PIECES + 1] = { 0 };

  for (guint i = 1; i <= N_PIECES; i++)
    {
      ElectorPoint p = ellipse_point (self->center, a, b, 2 * G_PI * (i - 1) / N_PIECES);
      ElectorPoint q = ellipse_point (self->center, a, b, 2 * G_PI * i / N_PIECES);

      lengths[i] = lengths[i - 1] + hypot (q.x - p.x, q.y - p.y);
    }
  for (guint i = 0; i < n; i++)
    {
      double wanted = lengths[N_PIECES] * (i + (double) row / self->n_rows) / n, within = 0;

      while (piece < N_PIECES - 1 && lengths[piece + 1] <= wanted)
        piece++;
      if (lengths[piece + 1] > lengths[piece])
        within = (wanted - lengths[piece]) / (lengths[piece + 1] - lengths[piece]);
      self->nodes[self->order[i * self->n_rows + row] - 1]
        = ellipse_point (self->center, a, b, 2 * G_PI * (piece + within) / N_PIECES);
    }
}

/* Puts the nodes down the right arc and up the left one, at equal vertical distances, as their labels need them. */
static void
place_arcs (ElectorStageScene *self)
{
  const ElectorNodeId *node = self->order;

  for (guint arc = 0; arc < 2; arc++)
    for (guint i = 0, n = row_length (self->n_nodes, 2, arc); i < n; i++, node++)
      {
        double sign = arc == 0 ? 1 : -1, y = 2.0 * i / (n - 1) - 1, x = self->ring_x - ARC_BULGE * self->ring_y * y * y;

        self->nodes[*node - 1] = (ElectorPoint) { self->center.x + sign * x, self->center.y + sign * y * self->ring_y };
      }
}

/* Makes the ring smaller or larger, and places all on it. Returns whether the nodes are large enough for labels. */
static gboolean
squeeze (ElectorStageScene *self, double share)
{
  self->squeeze = share;
  self->node_radius = 0;
  choose_rows (self);
  if (self->has_arcs)
    place_arcs (self);
  else
    for (guint row = 0; row < self->n_rows; row++)
      place_row (self, row);
  return self->node_radius >= ELECTOR_STAGE_LABEL_RADIUS;
}

/* Shrinks the ring down to min_share, and the nodes, until all labels have a place in their present form. A ring
 * that was widened keeps its size. */
static gboolean
make_room (ElectorStageScene *self, double max_radius, double min_share)
{
  double min_radius = MIN (MAX (self->label_scale * self->label_need.line, ELECTOR_STAGE_LABEL_RADIUS), max_radius);

  if (self->min_span > 0)
    min_share = 1 - SQUEEZE_STEP / 2;
  for (guint small = 0; small < 2; small++)
    {
      self->max_radius = small ? MAX (max_radius * SMALL_NODES, min_radius) : max_radius;
      for (double share = 1; share > min_share && squeeze (self, share); share -= SQUEEZE_STEP)
        if (elector_stage_labels_place (self) < (share == 1 ? ELECTOR_STAGE_LABEL_NONE : ELECTOR_STAGE_LABEL_OUTSIDE))
          return TRUE;
    }
  self->max_radius = max_radius;
  return FALSE;
}

/* Finds the best form in which all labels have a place. A node without a label looks like another kind of node. */
static gboolean
label_all (ElectorStageScene *self)
{
  for (guint form = 0; elector_stage_labels_set_form (self, form); form++)
    if (self->n_nodes == 1 ? elector_stage_labels_place (self) < ELECTOR_STAGE_LABEL_NONE
                           : make_room (self, self->max_radius, SQUEEZE_MIN))
      return TRUE;
  return self->n_nodes > 1 && make_room (self, self->max_radius, SQUEEZE_LAST_RESORT);
}

/* Whether the ring is a clump in a wide and low stage. */
static gboolean
wastes_width (const ElectorStageScene *self)
{
  return self->n_nodes > MAX_BESIDE && self->width >= LOW_STAGE_ASPECT * self->height
         && 2 * self->ring_x < MIN_WIDTH_SHARE * self->width;
}

/* Lays out a ring that leaves no room for labels. */
static void
place_plainly (ElectorStageScene *self)
{
  self->label_size = (ElectorPoint) { 0 };
  if (self->n_nodes > 1)
    {
      self->max_aspect = MAX_ASPECT;
      squeeze (self, 1);
      if (self->n_nodes <= ELECTOR_STAGE_MAX_LABELED_NODES ? wastes_width (self)
                                                           : self->node_radius < LEGIBLE_LINE_SHARE * self->label_need.line)
        {
          self->max_aspect = FLAT_ASPECT;
          squeeze (self, 1);
        }
      return;
    }
  self->node_radius = self->max_radius;
  self->center = self->nodes[0] = (ElectorPoint) { self->width / 2, self->height / 2 };
}

static gboolean
try_shape (ElectorStageScene *self, double max_radius, double max_aspect, gboolean has_arcs)
{
  self->max_radius = max_radius;
  self->max_aspect = max_aspect;
  self->has_arcs = has_arcs;
  return label_all (self);
}

/* Labels beside a few nodes leave them little of a narrow stage. Widens such a ring, which has its labels, unless that
 * costs the labels a line, or too much of their size. */
static void
widen (ElectorStageScene *self, double radius)
{
  double scale = self->label_scale, height = self->label_size.y / scale;

  if (self->n_nodes == 1 || self->n_nodes > MAX_BESIDE || 2 * (self->ring_x + self->node_radius) >= MIN_SPAN)
    return;
  self->min_span = MIN_SPAN;
  if (try_shape (self, radius, MAX_ASPECT, FALSE) && self->label_size.y / self->label_scale > height - 1
      && self->label_scale >= WIDENED_LABEL_SHARE * scale)
    return;
  self->min_span = 0;
  try_shape (self, radius, MAX_ASPECT, FALSE);
}

/* Labels above and below a ring leave it little of a low stage. Two arcs replace it then, unless their labels would lose
 * the second line. If they have no room, or if messages pass only between neighbors, the ring is stretched. */
static gboolean
choose_shape (ElectorStageScene *self)
{
  double radius = self->max_radius;
  gboolean is_labeled = try_shape (self, radius, MAX_ASPECT, FALSE);
  double height = is_labeled ? MIN (self->label_size.y / self->label_scale, 2 * self->label_need.line) : 0;

  if (is_labeled)
    widen (self, radius);
  if (!wastes_width (self))
    return is_labeled;
  return (!self->is_ring && try_shape (self, radius, ARCS_ASPECT, TRUE)
          && self->label_size.y / self->label_scale > height - 1)
         || try_shape (self, radius, STRETCHED_ASPECT, FALSE) || try_shape (self, radius, MAX_ASPECT, FALSE);
}

static void
add_labels (ElectorStageScene *self)
{
  self->labels = g_new0 (ElectorStageLabel, self->n_nodes);
  self->max_label_scale = MAX (1, floor (10 * LINE_SHARE * self->node_radius / self->label_need.line) / 10);
  self->labels_all = self->n_nodes <= ELECTOR_STAGE_MAX_LABELED_NODES && choose_shape (self);
  if (self->labels_all)
    return;
  place_plainly (self);
  elector_stage_labels_set_form (self, 0);
  elector_stage_labels_place (self);
}

/* Lays out the nodes of a configuration in a stage of this size, which may be 0. Nothing that happens in a run changes
 * this layout. Free with elector_stage_scene_clear(). */
void
elector_stage_scene_init_for (ElectorStageScene *self, const ElectorConfig *config, double width, double height,
                              ElectorStageLabelSize label_need)
{
  const ElectorProtocol *protocol = config->protocol;
  guint n_nodes = config->n_nodes;
  double side = MIN (width, height);
  double radius = MAX (MAX_RADIUS_SHARE * side, MIN (LEGIBLE_RADIUS_SHARE * side, label_need.line));

  g_return_if_fail (n_nodes >= 1 && n_nodes <= ELECTOR_MAX_NODES);

  *self = (ElectorStageScene) { .n_nodes = n_nodes, .width = MAX (width, 1), .height = MAX (height, 1), .n_rows = 1,
                                .squeeze = 1, .label_need = label_need, .label_scale = 1,
                                .max_radius = CLAMP (radius, 1, MAX_RADIUS), .protocol = protocol,
                                .is_ring = protocol != NULL && elector_protocol_is_ring (protocol),
                                .server = find_only_store (config), .sites = elector_config_get_sites (config) };
  if (self->is_ring && label_need.line > 0)
    self->max_radius =
      MIN (self->max_radius, MAX (RING_RADII_SHARE * side / n_nodes, RING_RADIUS_LINES * label_need.line));
  self->nodes = g_new0 (ElectorPoint, n_nodes);
  self->order = g_new (ElectorNodeId, n_nodes);
  for (guint i = 0; i < n_nodes; i++)
    self->order[i] = elector_config_get_ring_node (config, i);
  place_plainly (self);
  if (label_need.width > 0 && n_nodes <= ELECTOR_STAGE_MAX_LABELS && self->node_radius >= ELECTOR_STAGE_LABEL_RADIUS)
    add_labels (self);
  self->slots = g_memdup2 (self->nodes, n_nodes * sizeof *self->nodes);
  self->whole_radius = self->node_radius;
  self->whole_label_form = self->label_form;
  self->whole_labels_all = self->labels_all;
}

/* The same for the ids 1 .. n_nodes, of which there are at most ELECTOR_MAX_NODES. */
void
elector_stage_scene_init (ElectorStageScene *self, guint n_nodes, double width, double height,
                          ElectorStageLabelSize label_need)
{
  elector_stage_scene_init_for (self, &(ElectorConfig) { .n_nodes = n_nodes }, width, height, label_need);
}

/* Puts some nodes on a ring of their own, in the rectangle whose diagonal is room. share: how much of the room the ring
 * takes. Returns the largest radius, up to max_radius, that they can have there. */
double
elector_stage_scene_place_ring (ElectorStageScene *self, ElectorNodeId *members, guint n_members,
                                const ElectorSegment *room, double max_radius, double share)
{
  ElectorStageScene ring = { .n_nodes = n_members, .nodes = self->nodes, .order = members, .max_radius = max_radius,
                             .max_aspect = MAX_ASPECT, .width = room->end.x - room->start.x + 2 * PANEL_SLACK,
                             .height = room->end.y - room->start.y + 2 * PANEL_SLACK,
                             .label_size = self->labels_all ? self->label_size : (ElectorPoint) { 0 } };
  double half = MIN (ring.width, ring.height) / 2, radius;

  if (n_members == 1)
    {
      self->nodes[members[0] - 1] = elector_segment_get_point (room, 0.5);
      radius = MIN (2 * half - elector_stage_get_clearance (half), (ring.height / 2 - PANEL_SLACK) / 1.7);
      return CLAMP (radius, 0.5, max_radius);
    }
  squeeze (&ring, share);
  radius = ring.node_radius;
  for (guint i = 0; i < n_members; i++)
    {
      ElectorPoint *node = &self->nodes[members[i] - 1];

      if (n_members == 2 && ring.ring_x > ring.ring_y)
        *node = ellipse_point (ring.center, ring.ring_x, ring.ring_y, G_PI * (i - 0.5));
      *node = (ElectorPoint) { node->x + room->start.x - PANEL_SLACK, node->y + room->start.y - PANEL_SLACK };
    }
  /* Few nodes, and those on a flat ring, are much closer to each other than the way along the ring is long. */
  for (guint i = 0; i < n_members && (n_members <= ELECTOR_STAGE_MAX_LABELED_NODES || radius >= ELECTOR_STAGE_NUMBER_RADIUS); i++)
    for (guint k = 0; k < i; k++)
      {
        ElectorPoint p = self->nodes[members[i] - 1], q = self->nodes[members[k] - 1];

        radius = MIN (radius, (hypot (q.x - p.x, q.y - p.y) - 2) / 2.4);
      }
  return MAX (radius, 0.5);
}

/* Whether the scene has the algorithm of a configuration, its sites, and its nodes in their order. */
gboolean
elector_stage_scene_is_for (const ElectorStageScene *self, const ElectorConfig *config)
{
  if (self->n_nodes != config->n_nodes || self->protocol != config->protocol
      || self->sites != elector_config_get_sites (config))
    return FALSE;
  for (guint i = 0; i < self->n_nodes; i++)
    if (self->order[i] != elector_config_get_ring_node (config, i))
      return FALSE;
  return TRUE;
}

void
elector_stage_scene_clear (ElectorStageScene *self)
{
  elector_stage_zones_clear (self);
  g_clear_pointer (&self->nodes, g_free);
  g_clear_pointer (&self->slots, g_free);
  g_clear_pointer (&self->order, g_free);
  g_clear_pointer (&self->labels, g_free);
  self->n_nodes = 0;
}

/* The center of a node. */
ElectorPoint
elector_stage_scene_get_node (const ElectorStageScene *self, ElectorNodeId node)
{
  g_return_val_if_fail (node >= 1 && node <= self->n_nodes, self->center);
  return self->nodes[node - 1];
}

/* Where the words about a node stand, which is status; NULL: it has none. */
const ElectorStageLabel *
elector_stage_scene_get_label (const ElectorStageScene *self, const ElectorStatus *status, ElectorNodeId node)
{
  gboolean is_server = node == self->server || (self->protocol != NULL && node <= self->protocol->n_servers);

  if (self->labels == NULL || (!self->labels_all && !elector_status_leads (status) && !is_server))
    return NULL;
  return self->labels[node - 1].align < 0 ? NULL : &self->labels[node - 1];
}

/* --- Links and packets --- */

/* From edge to edge, moved sideways, to the right as seen by somebody who travels along. Nodes that nearly touch
 * leave a link without length, half way between them. */
static ElectorSegment
get_segment (const ElectorStageScene *self, ElectorNodeId from, ElectorNodeId to, double aside)
{
  ElectorPoint p = elector_stage_scene_get_node (self, from), q = elector_stage_scene_get_node (self, to);
  double distance = hypot (q.x - p.x, q.y - p.y);
  double cut = MIN (self->node_radius + LINK_GAP, distance / 2);
  double ux = distance > 0 ? (q.x - p.x) / distance : 0, uy = distance > 0 ? (q.y - p.y) / distance : 0;

  return (ElectorSegment) {
    .start = { p.x + ux * cut - uy * aside, p.y + uy * cut + ux * aside },
    .end = { q.x - ux * cut - uy * aside, q.y - uy * cut + ux * aside },
  };
}

/* The straight line between two nodes, from edge to edge. */
ElectorSegment
elector_stage_scene_get_link (const ElectorStageScene *self, ElectorNodeId from, ElectorNodeId to)
{
  return get_segment (self, from, to, 0);
}

/* The line along which packets go from one node to another: beside the link, on the right-hand side. Between nodes
 * that nearly touch, it is so far aside that they do not hide a packet. */
ElectorSegment
elector_stage_scene_get_lane (const ElectorStageScene *self, ElectorNodeId from, ElectorNodeId to)
{
  ElectorPoint p = elector_stage_scene_get_node (self, from), q = elector_stage_scene_get_node (self, to);
  double reach = self->node_radius + MIN (elector_stage_get_message_size (self->node_radius) / 2, self->node_radius);
  double square = reach * reach - ((q.x - p.x) * (q.x - p.x) + (q.y - p.y) * (q.y - p.y)) / 4;
  double aside = MIN (LANE_OFFSET, self->node_radius / 4);

  return get_segment (self, from, to, square > aside * aside ? sqrt (square) : aside);
}

/* Whether two nodes are on different sides of a split network. */
gboolean
elector_stage_scene_is_split (const ElectorStageScene *self, guint one, guint other)
{
  return self->sides != NULL && self->sides[one - 1] != self->sides[other - 1];
}

/* The links that a pointer finds: those to the server if there is one; otherwise of few nodes all, and of many those
 * between neighbors; but none between the sides of a partition. Also any that were cut one by one. Of ElectorLink. */
GArray *
elector_stage_scene_list_links (const ElectorStageScene *self, const ElectorNetwork *network)
{
  GArray *links = g_array_new (FALSE, FALSE, sizeof (ElectorLink));
  gboolean has_server = self->server != ELECTOR_NO_NODE;
  gboolean all = !has_server && self->n_nodes <= (self->is_ring ? 3 : ELECTOR_STAGE_MAX_LINK_NODES);

  for (guint a = 1; a <= self->n_nodes; a++)
    for (guint b = a + 1; b <= (all ? self->n_nodes : a + 1); b++)
      {
        ElectorLink link = { self->order[a - 1], has_server ? self->server : self->order[(b - 1) % self->n_nodes] };

        if (link.from != link.to && !elector_stage_scene_is_split (self, link.from, link.to))
          g_array_append_val (links, link);
      }
  for (guint i = 0; !all && i < MIN (network->n_cuts, ELECTOR_STAGE_MAX_CUTS); i++)
    {
      ElectorLink cut = network->cuts[i];

      if (cut.from < cut.to || elector_network_is_open (network, cut.to, cut.from)) /* or it is listed twice */
        g_array_append_val (links, cut);
    }
  return links;
}

/* Whether one of those links is drawn even while the pointer is elsewhere. A ring has few, so it keeps them longer. */
gboolean
elector_stage_scene_shows_link (const ElectorStageScene *self, const ElectorNetwork *network, ElectorLink link)
{
  gboolean joins_sites = self->cards != NULL && self->card_of[link.from - 1] != self->card_of[link.to - 1];
  gboolean is_mesh = !self->is_ring && self->server == ELECTOR_NO_NODE;

  return self->n_nodes <= (joins_sites && is_mesh ? ELECTOR_STAGE_MAX_SITE_LINK_NODES
                                                  : ELECTOR_STAGE_MAX_DRAWN_LINK_NODES)
         || (self->is_ring && self->n_nodes <= ELECTOR_STAGE_MAX_LINK_NODES)
         || !elector_network_is_open (network, link.from, link.to)
         || !elector_network_is_open (network, link.to, link.from);
}

/* After which share of its lane a message is at a time. It begins and ends its way a little outside the nodes, whose
 * signs it would hide. */
double
elector_stage_scene_get_share (const ElectorStageScene *self, const ElectorStateFlight *flight, ElectorTime time)
{
  ElectorSegment lane = elector_stage_scene_get_lane (self, flight->from, flight->to);
  double length = hypot (lane.end.x - lane.start.x, lane.end.y - lane.start.y);
  double reach = elector_stage_get_message_size (self->node_radius) * MESSAGE_REACH;
  double begin = MIN (START_SHARE_MAX, MAX (self->node_radius * START_RADII, reach) / MAX (length, 1));
  double end = 1 - MIN (START_SHARE_MAX, reach / MAX (length, 1));

  return begin + (end - begin) * elector_flight_get_progress (flight, time);
}

/* Where a message is at a time. */
ElectorPoint
elector_stage_scene_get_packet (const ElectorStageScene *self, const ElectorStateFlight *flight, ElectorTime time)
{
  ElectorSegment lane = elector_stage_scene_get_lane (self, flight->from, flight->to);

  return elector_segment_get_point (&lane, elector_stage_scene_get_share (self, flight, time));
}

/* The point after this share of the way: 0 is the start, 1 the end. */
ElectorPoint
elector_segment_get_point (const ElectorSegment *self, double share)
{
  return (ElectorPoint) { self->start.x + share * (self->end.x - self->start.x),
                          self->start.y + share * (self->end.y - self->start.y) };
}

/* The direction from start to end in radians, -pi .. pi: 0 is to the right, pi / 2 down. */
double
elector_segment_get_angle (const ElectorSegment *self)
{
  return atan2 (self->end.y - self->start.y, self->end.x - self->start.x);
}

/* The distance of a place from the nearest point of the segment. */
double
elector_segment_get_distance (const ElectorSegment *self, double x, double y)
{
  double dx = self->end.x - self->start.x, dy = self->end.y - self->start.y;
  double square = dx * dx + dy * dy;
  double share = square > 0 ? ((x - self->start.x) * dx + (y - self->start.y) * dy) / square : 0;
  ElectorPoint nearest = elector_segment_get_point (self, CLAMP (share, 0, 1));

  return hypot (x - nearest.x, y - nearest.y);
}

/* How far a message has come: 0 .. 1. A message that waits for a paused node stays at 1. */
double
elector_flight_get_progress (const ElectorStateFlight *self, ElectorTime time)
{
  if (self->due <= self->sent)
    return 1;
  return CLAMP ((double) (time - self->sent) / (double) (self->due - self->sent), 0, 1);
}

/* How much is left of the timer that runs out first: 1 when it was just started, 0 when it runs out, -1 when none runs.
 * Rings for those that only keep the order would hide the ones that matter. */
double
elector_timer_find_fraction (const ElectorProtocol *protocol, const ElectorNodeState *node, ElectorTime time)
{
  ElectorTime deadline = ELECTOR_NEVER, started = 0;

  for (guint timer = 0; timer < protocol->timers.length; timer++)
    if (node->deadlines[timer] < deadline && (protocol->quiet_timers >> timer & 1) == 0)
      {
        deadline = node->deadlines[timer];
        started = node->started[timer];
      }
  if (deadline == ELECTOR_NEVER || node->status.condition == ELECTOR_CONDITION_CRASHED)
    return -1;
  return deadline <= started ? 0 : CLAMP ((double) (deadline - time) / (double) (deadline - started), 0, 1);
}

/* The name of the group with this number, counted from 1: "A", "B" … "Z", "AA" … */
char *
elector_group_format (guint group)
{
  char letters[8];
  guint start = sizeof letters - 1;

  letters[start] = '\0';
  for (; group > 0; group = (group - 1) / 26)
    letters[--start] = (char) ('A' + (group - 1) % 26);
  return g_strdup (&letters[start]);
}

/* --- Pointer and keyboard --- */

/* Finds the link at this place, the nearest one; one that is drawn goes first. Returns FALSE when there is none;
 * otherwise link->from is the lower id. */
gboolean
elector_stage_scene_hit_link (const ElectorStageScene *self, const ElectorNetwork *network, double x, double y,
                              ElectorLink *link)
{
  g_autoptr (GArray) links = elector_stage_scene_list_links (self, network);
  double nearest = G_MAXDOUBLE;

  for (guint i = 0; i < links->len; i++)
    {
      ElectorLink drawn = g_array_index (links, ElectorLink, i);
      ElectorSegment segment = elector_stage_scene_get_link (self, drawn.from, drawn.to);
      double distance = elector_segment_get_distance (&segment, x, y);

      if (distance >= ELECTOR_STAGE_LINK_REACH || elector_stage_scene_is_split (self, drawn.from, drawn.to))
        continue;
      distance += elector_stage_scene_shows_link (self, network, drawn) ? 0 : ELECTOR_STAGE_LINK_REACH;
      if (distance >= nearest)
        continue;
      nearest = distance;
      *link = (ElectorLink) { MIN (drawn.from, drawn.to), MAX (drawn.from, drawn.to) };
    }
  return nearest < G_MAXDOUBLE;
}

/* Finds the message that is at this place at a time, the nearest one. Returns FALSE when there is none. */
gboolean
elector_stage_scene_hit_packet (const ElectorStageScene *self, const ElectorState *state, ElectorTime time, double x,
                                double y, guint *slot)
{
  double nearest = ELECTOR_STAGE_PACKET_REACH;

  for (guint i = 0; i < state->n_flights; i++)
    {
      const ElectorStateFlight *flight = &state->flights[i];
      ElectorPoint place;

      if (flight->from == ELECTOR_NO_NODE)
        continue;
      place = elector_stage_scene_get_packet (self, flight, time);
      if (hypot (place.x - x, place.y - y) >= nearest)
        continue;
      nearest = hypot (place.x - x, place.y - y);
      *slot = i;
    }
  return nearest < ELECTOR_STAGE_PACKET_REACH;
}

/* Whether a line cuts through a group of a partition. Each pair of members on opposite sides of the line has a point
 * where its link crosses the extended line. The line cuts the group if it reaches the range of those points. */
static gboolean
cuts_group (const ElectorStageScene *self, const ElectorSegment *line, const guint16 *sides, guint group)
{
  double dx = line->end.x - line->start.x, dy = line->end.y - line->start.y;
  double first = G_MAXDOUBLE, last = -G_MAXDOUBLE; /* as shares of the line */

  for (guint i = 0; i < self->n_nodes; i++)
    for (guint k = 0; k < self->n_nodes && self->sides[i] == group && sides[i] == 1; k++)
      if (self->sides[k] == group && sides[k] == 2)
        {
          ElectorPoint p = self->nodes[i], link = { self->nodes[k].x - p.x, self->nodes[k].y - p.y };
          double share = ((p.x - line->start.x) * link.y - (p.y - line->start.y) * link.x) / (dx * link.y - dy * link.x);

          first = MIN (first, share);
          last = MAX (last, share);
        }
  return first <= 1 && last >= 0;
}

/* Says on which side of a straight line each node's center lies: sides[i - 1] is 1 for node i if it lies to the left,
 * as seen by somebody who looks along the line, and 2 otherwise. Returns how many lie to the left; with all or none of
 * them, the line separates nobody. A line without length has all on one side.
 *
 * In a whole network, the line goes on beyond its ends. In a partition, it divides only the groups that it cuts through,
 * and the nodes of the other groups get the side 0. */
guint
elector_stage_scene_divide (const ElectorStageScene *self, const ElectorSegment *line, guint16 *sides)
{
  double dx = line->end.x - line->start.x, dy = line->end.y - line->start.y;
  guint n_left = 0;

  for (guint i = 0; i < self->n_nodes; i++)
    sides[i] = dx * (self->nodes[i].y - line->start.y) - dy * (self->nodes[i].x - line->start.x) < 0 ? 1 : 2;
  for (guint group = 1; group <= self->n_zones; group++)
    if (!cuts_group (self, line, sides, group))
      for (guint i = 0; i < self->n_nodes; i++)
        sides[i] = self->sides[i] == group ? 0 : sides[i];
  for (guint i = 0; i < self->n_nodes; i++)
    n_left += sides[i] == 1;
  return n_left;
}

/* Extends a line so that it leaves the stage at both ends. */
ElectorSegment
elector_stage_scene_extend (const ElectorStageScene *self, const ElectorSegment *line)
{
  double dx = line->end.x - line->start.x, dy = line->end.y - line->start.y;
  double length = hypot (dx, dy), reach = hypot (self->width, self->height);

  if (length <= 0)
    return *line;
  dx *= reach / length;
  dy *= reach / length;
  return (ElectorSegment) { { line->start.x - dx, line->start.y - dy }, { line->start.x + dx, line->start.y + dy } };
}

/* The node to which an arrow key moves: the nearest one in that direction, or ELECTOR_NO_NODE. Distance across the
 * direction counts double, so that the opposite key mostly leads back. */
ElectorNodeId
elector_stage_scene_get_neighbor (const ElectorStageScene *self, ElectorNodeId node, ElectorDirection direction)
{
  ElectorPoint from = elector_stage_scene_get_node (self, node);
  gboolean horizontal = direction == ELECTOR_DIRECTION_LEFT || direction == ELECTOR_DIRECTION_RIGHT;
  gboolean backward = direction == ELECTOR_DIRECTION_LEFT || direction == ELECTOR_DIRECTION_UP;
  ElectorNodeId neighbor = ELECTOR_NO_NODE;
  double best = G_MAXDOUBLE;

  for (guint i = 0; i < self->n_nodes; i++)
    {
      /* Splits the way to the node into its part along the direction and its part across it. */
      double dx = self->nodes[i].x - from.x, dy = self->nodes[i].y - from.y;
      double along = (horizontal ? dx : dy) * (backward ? -1 : 1);
      double aside = fabs (horizontal ? dy : dx);

      /* Differences below half a pixel are rounding errors. If two nodes are equally far, the lower id wins. */
      if (along > 0.5 && along + 2 * aside < best - 0.001)
        {
          best = along + 2 * aside;
          neighbor = (ElectorNodeId) (i + 1);
        }
    }
  return neighbor;
}
