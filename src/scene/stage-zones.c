/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The sides of a partition. Straight cuts divide the stage into one convex cell for each side, which holds the side's
 * nodes, their labels and its own label. If such cuts can pass between the nodes on the ring, the nodes stay there.
 * Otherwise each side gets a rectangular panel with a ring of its own. With sites, see stage-sites.c. */

#include "scene/stage-paint.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static const ElectorInk strong = { 0, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
static const ElectorInk weak = { 0, FALSE, ELECTOR_COLOR_DIM, 1 };

/* How round the corners of a ground are. */
#define CORNER 14.0

/* The distance between the lines of a hatched ground. */
#define HATCH 9.0

/* A cut passes outside so many points around each node. */
#define NODE_POINTS 12

/* For the sake of cuts and labels, the nodes shrink in steps of this share, at most so often, and down to this radius. */
#define SHRINK_STEP 0.06
#define MAX_SHRINKS 8
#define MIN_RADIUS ELECTOR_STAGE_NUMBER_RADIUS

/* Enlarged text stays legible: the nodes move before their labels shrink below this share of it. */
#define MIN_RING_LABEL_SCALE 0.6

/* On a stage of fewer square pixels, the sides have no labels, which would leave no room for the nodes. */
#define THUMBNAIL_AREA 30000

/* Among sites, labels shrink by a step if the nodes gain this share of their size by it. */
#define LABEL_STEP_WORTH 0.08

/* Nodes that have to move anyway stay on the ring only if they or their labels shrink by at most so many steps. */
#define MAX_GATHERED_STEPS 1

/* More sides than this always get panels, in at most so many rows. */
#define MAX_RING_SIDES 12
#define MAX_PANEL_ROWS 64

/* The width that is kept for a verdict, in multiples of the font size. A longer verdict is written smaller. */
#define VERDICT_WIDTH 8.8

/* The forms of a side's label, the best first. The first N_RING_FORMS are tried on the ring, and a label
 * shrinks to the first N_CORNER_FORMS to stand right in a corner. */
#define N_RING_FORMS 3
#define N_CORNER_FORMS 2
static const struct
{
  double scale;
  gboolean is_enlarged; /* by the user's text scale */
  gboolean has_verdict;
  double node_radius; /* Nodes in panels shrink at most to this radius for it. */
} forms[] = {
  { 1, TRUE, TRUE, 16 },   { 0.85, TRUE, TRUE, 14 }, { 0.7, TRUE, TRUE, 12 },
  { 0.7, FALSE, TRUE, 6 }, { 0.7, FALSE, FALSE, 1 },
};

/* How large the rings and the nodes in panels are; the later ones leave more room for the nodes' labels. */
static const double ring_shares[] = { 1, 0.85, 0.7, 0.55 };

/* Where a cut passes through the room between two sides, as a share of that room, and by how many degrees it is turned
 * from the direction in which that room is widest; the best first. Only a single cut is turned. */
static const struct
{
  double share;
  double turn;
} cuts[] = { { 0.5, 0 }, { 1, 0 }, { 0, 0 }, { 1, 6 }, { 0, 6 }, { 1, -6 }, { 0, -6 }, { 1, 18 }, { 0, 18 },
             { 1, -18 }, { 0, -18 } };

/* The points p with normal · p <= limit. */
typedef struct
{
  ElectorPoint normal;
  double limit;
} HalfPlane;

void
elector_stage_zones_clear (ElectorStageScene *scene)
{
  for (guint i = 0; i < scene->n_zones; i++)
    g_free (scene->zones[i].points);
  for (guint i = 0; i < scene->n_cards; i++)
    g_free (scene->cards[i].points);
  g_clear_pointer (&scene->cards, g_free);
  g_clear_pointer (&scene->card_of, g_free);
  g_clear_pointer (&scene->zones, g_free);
  g_clear_pointer (&scene->sides, g_free);
  scene->n_zones = scene->n_cards = 0;
}

/* --- Convex polygons: GArrays of ElectorPoint, clockwise. One may be a single point or a line. --- */

#define POINT(polygon, i) g_array_index (polygon, ElectorPoint, (i) % (polygon)->len)

/* Positive when c lies to the right of the way from a to b. */
static double
turn (ElectorPoint a, ElectorPoint b, ElectorPoint c)
{
  return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}

static int
compare_points (gconstpointer a, gconstpointer b)
{
  const ElectorPoint *p = a, *q = b;

  return p->x != q->x ? (p->x > q->x) - (p->x < q->x) : (p->y > q->y) - (p->y < q->y);
}

static double
dot (ElectorPoint a, ElectorPoint b)
{
  return a.x * b.x + a.y * b.y;
}

static GArray *
polygon_new (void)
{
  return g_array_new (FALSE, FALSE, sizeof (ElectorPoint));
}

/* Adds the corners of a rectangle. */
static GArray *
add_box (GArray *points, ElectorPoint corner, ElectorPoint size)
{
  double left = corner.x, right = corner.x + size.x, top = corner.y, bottom = corner.y + size.y;
  const ElectorPoint corners[] = { { left, top }, { right, top }, { right, bottom }, { left, bottom } };

  return g_array_append_vals (points, corners, G_N_ELEMENTS (corners));
}

/* Replaces points by their convex hull (Andrew's monotone chain). */
static void
make_convex (GArray *points)
{
  g_autofree ElectorPoint *hull = g_new (ElectorPoint, 2 * points->len);
  guint n = 0, low = 0;

  if (points->len < 3)
    return;
  g_array_sort (points, compare_points);
  for (guint pass = 0; pass < 2; pass++, low = n - 1)
    for (guint i = pass; i < points->len; i++)
      {
        ElectorPoint point = POINT (points, pass == 0 ? i : points->len - 1 - i);

        while (n >= low + 2 && turn (hull[n - 2], hull[n - 1], point) <= 0)
          n--;
        hull[n++] = point;
      }
  g_array_append_vals (g_array_set_size (points, 0), hull, n - 1); /* the last one is the first */
}

/* Cuts off what lies outside a half-plane (Sutherland and Hodgman). */
static void
clip (GArray *polygon, HalfPlane plane)
{
  g_autoptr (GArray) whole = g_array_copy (polygon);

  g_array_set_size (polygon, 0);
  for (guint i = 0; i < whole->len; i++)
    {
      ElectorSegment edge = { POINT (whole, i), POINT (whole, i + 1) };
      double from = dot (plane.normal, edge.start) - plane.limit, to = dot (plane.normal, edge.end) - plane.limit;

      if (from <= 0)
        g_array_append_val (polygon, edge.start);
      if ((from < -1e-6 && to > 0) || (from > 0 && to < -1e-6))
        {
          ElectorPoint crossing = elector_segment_get_point (&edge, from / (from - to));

          g_array_append_val (polygon, crossing);
        }
    }
}

/* Shortens *way to the shortest way from an edge of one polygon to a corner of the other, times sign. */
static void
find_shortest_way (const GArray *edges, const GArray *corners, double sign, ElectorPoint *way)
{
  for (guint i = 0; i < edges->len; i++)
    for (guint k = 0; k < corners->len; k++)
      {
        ElectorPoint a = POINT (edges, i), b = POINT (edges, i + 1), c = POINT (corners, k);
        ElectorPoint edge = { b.x - a.x, b.y - a.y }, other = { c.x - a.x, c.y - a.y };
        double share = CLAMP (dot (edge, other) / MAX (dot (edge, edge), 1e-9), 0, 1);

        other = (ElectorPoint) { sign * (other.x - share * edge.x), sign * (other.y - share * edge.y) };
        if (dot (other, other) < dot (*way, *way))
          *way = other;
      }
}

/* Returns the distance between two polygons, which is not positive if they overlap. It is measured in the direction of
 * the shortest way, turned by an angle. half, unless it is NULL, gets the half-plane that just holds the first one. */
static double
separate (const GArray *one, const GArray *other, double angle, HalfPlane *half)
{
  ElectorPoint way = { 1e9, 0 }, normal;
  double high = -G_MAXDOUBLE, low = G_MAXDOUBLE;

  find_shortest_way (one, other, 1, &way);
  find_shortest_way (other, one, -1, &way);
  angle += atan2 (way.y, way.x);
  normal = (ElectorPoint) { cos (angle), sin (angle) };
  for (guint i = 0; i < one->len; i++)
    high = MAX (high, dot (normal, POINT (one, i)));
  for (guint i = 0; i < other->len; i++)
    low = MIN (low, dot (normal, POINT (other, i)));
  if (half != NULL)
    *half = (HalfPlane) { normal, high };
  return low - high;
}

/* --- Zones --- */

/* Takes the polygon. */
static void
set_outline (ElectorStageZone *self, GArray *polygon)
{
  g_free (self->points);
  self->n_points = polygon->len;
  self->points = (ElectorPoint *) (gpointer) g_array_free (polygon, FALSE);
}

void
elector_stage_zone_set_box (ElectorStageZone *self, const ElectorSegment *diagonal)
{
  ElectorPoint size = { diagonal->end.x - diagonal->start.x, diagonal->end.y - diagonal->start.y };

  set_outline (self, add_box (polygon_new (), diagonal->start, size));
}

/* The width of a cut. */
double
elector_stage_zones_get_gap (const ElectorStageScene *scene)
{
  return round (CLAMP (MIN (scene->width, scene->height) / 30, 5, 16));
}

/* The diagonal of the rectangle that the sides fill. */
ElectorSegment
elector_stage_zones_get_ground (const ElectorStageScene *scene)
{
  ElectorPoint inset = { floor (MIN (8, scene->width / 60)), floor (MIN (4, scene->height / 50)) };

  return (ElectorSegment) { inset, { scene->width - inset.x, scene->height - inset.y } };
}

/* The distance between the label of a side and the edges of its cell. */
static ElectorPoint
get_text_pad (const ElectorStageScene *scene)
{
  double gap = elector_stage_zones_get_gap (scene);

  return (ElectorPoint) { gap + 2, 0.8 * gap };
}

gboolean
elector_stage_zone_contains (const ElectorStageZone *self, ElectorPoint point)
{
  for (guint i = 0, before = self->n_points - 1; i < self->n_points; before = i++)
    if (turn (self->points[before], self->points[i], point) < 0)
      return FALSE;
  return TRUE;
}

/* The share of a way that lies in the zone where it begins. */
static double
get_exit (const ElectorStageZone *self, const ElectorSegment *way)
{
  double low = 0, high = 1;

  for (guint i = 0; i < 10; i++)
    {
      double middle = (low + high) / 2;

      if (elector_stage_zone_contains (self, elector_segment_get_point (way, middle)))
        low = middle;
      else
        high = middle;
    }
  return low;
}

/* How far messages from one node to another get: 1, or the share of the way up to the edge of their side or to a label
 * before it. */
double
elector_stage_zones_get_end (const ElectorStageScene *scene, ElectorNodeId from, ElectorNodeId to)
{
  const ElectorStageZone *own;
  ElectorSegment lane;

  if (!elector_stage_scene_is_split (scene, from, to))
    return 1;
  own = &scene->zones[scene->sides[from - 1] - 1];
  lane = elector_stage_scene_get_lane (scene, from, to);
  return fmin (get_exit (own, &lane), elector_stage_labels_get_clear_share (scene, own, &lane));
}

/* Updates what the labels say. That moves nothing. */
void
elector_stage_zones_read (ElectorStageScene *scene, const ElectorState *state)
{
  for (guint i = 0; i < scene->n_zones; i++)
    scene->zones[i].side = elector_side_read (state, scene->zones[i].member);
  for (guint i = 0; i < scene->n_cards; i++)
    scene->cards[i].side.is_stuck = elector_state_is_site_down (state, scene->cards[i].site);
}

/* Gives all labels a form, and no place yet. They have one size, which does not depend on what they say, so that a
 * crash moves nothing. Returns a zone with nothing but such a label. */
static ElectorStageZone
choose_form (ElectorStageScene *scene, const ElectorConfig *config, ElectorPen *pen, guint form)
{
  double enlargement = forms[form].is_enlarged ? MAX (scene->label_scale, 1) : 1 / MAX (pen->text_scale, 1);
  double scale = fmax (fmin (scene->label_scale, forms[form].scale * enlargement),
                       pen->min_text_size / elector_pen_get_font_size (pen));
  const ElectorInk first = elector_pen_scale_ink (pen, &strong, scale);
  g_autofree char *count = elector_side_format_count (&(ElectorSide) { .n_up = scene->n_nodes }, config);
  ElectorPoint size;

  size.x = elector_pen_measure (pen, count, &first, &size.y);
  if (forms[form].has_verdict)
    size = (ElectorPoint) { fmax (size.x, VERDICT_WIDTH * scale * elector_pen_get_font_size (pen)), 2 * size.y };
  for (ElectorStageZone *zone = scene->zones; zone != NULL && zone < scene->zones + scene->n_zones; zone++)
    {
      zone->text = (ElectorPoint) { -1, -1 };
      zone->text_size = size;
      zone->text_scale = scale;
      zone->has_verdict = forms[form].has_verdict;
    }
  return (ElectorStageZone) { .text_size = size, .text_scale = scale, .has_verdict = forms[form].has_verdict };
}

static gboolean
is_thumbnail (const ElectorStageScene *scene)
{
  return scene->width * scene->height < THUMBNAIL_AREA;
}

/* Places the labels of the nodes. Returns whether each node that needs one has one. */
static gboolean
place_node_labels (ElectorStageScene *scene)
{
  return scene->labels == NULL || elector_stage_labels_place (scene) < ELECTOR_STAGE_LABEL_NONE || !scene->labels_all;
}

/* --- On the ring --- */

/* Whether the nodes of each side are neighbors on the ring already. */
static gboolean
are_neighbors (const ElectorStageScene *scene, guint n_sides)
{
  guint n_borders = 0;

  for (guint i = 0; i < scene->n_nodes; i++)
    n_borders += elector_stage_scene_is_split (scene, scene->order[i], scene->order[(i + 1) % scene->n_nodes]);
  return n_borders <= n_sides;
}

/* Lets the nodes of each side be neighbors on the ring. */
static void
gather (ElectorStageScene *scene)
{
  guint slot = 0;

  if (are_neighbors (scene, scene->n_zones))
    return;
  for (guint side = 1; side <= scene->n_zones; side++)
    for (guint i = 0; i < scene->n_nodes; i++)
      if (scene->sides[scene->order[i] - 1] == side)
        scene->nodes[scene->order[i] - 1] = scene->slots[scene->order[slot++] - 1];
}

/* Returns the convex hull of the centers of a side's nodes. Their messages fly in it. */
static GArray *
get_core (const ElectorStageScene *scene, guint side)
{
  GArray *core = polygon_new ();

  for (guint i = 0; i < scene->n_nodes; i++)
    if (scene->sides[i] == side)
      g_array_append_val (core, scene->nodes[i]);
  make_convex (core);
  return core;
}

/* Returns the convex hull of the nodes of some sides, with their timers and crowns. sides: bit i for side i + 1. */
static GArray *
get_body (const ElectorStageScene *scene, guint sides)
{
  double r = scene->node_radius, reach = MAX (r + 3, 1.18 * r);
  g_autoptr (GArray) core = polygon_new ();
  GArray *body = polygon_new ();

  for (guint i = 0; i < scene->n_nodes; i++)
    if ((sides >> (scene->sides[i] - 1) & 1) != 0)
      g_array_append_val (core, scene->nodes[i]);
  make_convex (core);
  for (guint i = 0; i < core->len; i++)
    {
      ElectorPoint place = POINT (core, i);

      for (guint k = 0; k < NODE_POINTS; k++)
        g_array_append_vals (body, &(ElectorPoint) { place.x + reach * cos (2 * G_PI * k / NODE_POINTS),
                                                     place.y + reach * sin (2 * G_PI * k / NODE_POINTS) }, 1);
      add_box (body, (ElectorPoint) { place.x - 0.56 * r - 1, place.y - 1.56 * r - 1 },
               (ElectorPoint) { 1.12 * r + 2, r });
    }
  make_convex (body);
  return body;
}

/* Of some sides, finds the one that is farthest from the others, and the half-plane that just holds it. Returns that
 * distance. */
static double
find_cut (const ElectorStageScene *scene, guint sides, double angle, guint *zone, HalfPlane *half)
{
  double best = -G_MAXDOUBLE;

  for (guint i = 0; i < scene->n_zones; i++)
    if ((sides >> i & 1) != 0)
      {
        g_autoptr (GArray) own = get_body (scene, 1u << i), others = get_body (scene, sides & ~(1u << i));
        HalfPlane plane;
        double distance = separate (own, others, angle, &plane);

        if (distance <= best + 0.01)
          continue;
        best = distance;
        *zone = i;
        *half = plane;
      }
  return best;
}

/* Cuts one side after the other off the ground. Between close nodes, a cut narrows to half its width. Returns FALSE if it
 * would still touch one. */
static gboolean
cut_ground (ElectorStageScene *scene, double share, double angle)
{
  ElectorSegment ground = elector_stage_zones_get_ground (scene);
  g_autoptr (GArray) rest = add_box (polygon_new (), ground.start,
                                     (ElectorPoint) { ground.end.x - ground.start.x, ground.end.y - ground.start.y });
  double full_gap = elector_stage_zones_get_gap (scene);
  guint sides = (1u << scene->n_zones) - 1, zone = 0;

  for (guint n_left = scene->n_zones; n_left > 1; n_left--, sides &= ~(1u << zone))
    {
      HalfPlane half = { 0 };
      double room = find_cut (scene, sides, angle, &zone, &half), gap = MIN (full_gap, room);
      GArray *cell;

      if (gap < MAX (3, full_gap / 2))
        return FALSE;
      half.limit += share * (room - gap);
      clip (cell = g_array_copy (rest), half);
      set_outline (&scene->zones[zone], cell);
      clip (rest, (HalfPlane) { { -half.normal.x, -half.normal.y }, -half.limit - gap });
    }
  set_outline (&scene->zones[g_bit_nth_lsf (sides, -1)], g_steal_pointer (&rest));
  return TRUE;
}

/* Finds the place for a side's label that is nearest to a corner of the ground, and clear of the side's messages. Of
 * corners that are free, it takes the one toward which the side lies. is_strict: only a corner itself will do. */
static gboolean
place_text (const ElectorStageScene *scene, guint index, gboolean is_strict)
{
  ElectorStageZone *zone = &scene->zones[index];
  const ElectorSegment ground = elector_stage_zones_get_ground (scene);
  const ElectorPoint pad = get_text_pad (scene), size = { zone->text_size.x + 2 * pad.x, zone->text_size.y + 2 * pad.y };
  const ElectorPoint play = { ground.end.x - ground.start.x - size.x - 0.02, ground.end.y - ground.start.y - size.y - 0.02 };
  double reach = elector_stage_get_message_size (scene->node_radius) * 0.65, best = G_MAXDOUBLE;
  double step = MAX (4, MIN (scene->width, scene->height) / 40);
  g_autoptr (GArray) core = get_core (scene, index + 1), box = polygon_new ();
  ElectorPoint lean = { 0 };

  for (guint i = 0; i < core->len; i++)
    lean = (ElectorPoint) { lean.x + POINT (core, i).x - scene->center.x, lean.y + POINT (core, i).y - scene->center.y };
  for (guint corner = 0; corner < 4; corner++)
    {
      gboolean is_right = corner % 2, is_low = corner / 2;
      double base = (round (lean.x) > 0) != is_right ? step : 0;

      base += (round (lean.y) > 0) != is_low ? step : 0;
      for (double dy = 0; dy <= play.y / 2 && (dy == 0 || !is_strict) && base + 2 * dy < best; dy += step)
        for (double dx = 0; dx <= play.x / 2 && (dx == 0 || !is_strict) && base + 2 * dy + dx < best; dx += step)
          {
            ElectorPoint at = { ground.start.x + 0.01 + (is_right ? play.x - dx : dx),
                                ground.start.y + 0.01 + (is_low ? play.y - dy : dy) };

            if (!elector_stage_labels_has_room (scene, zone, at, size)
                || separate (add_box (g_array_set_size (box, 0), at, size), core, 0, NULL) < reach)
              continue;
            best = base + 2 * dy + dx;
            zone->text = (ElectorPoint) { at.x + pad.x, at.y + pad.y };
            zone->text_align = is_right;
          }
    }
  return zone->text.x >= 0;
}

static gboolean
place_texts (ElectorStageScene *scene, const ElectorConfig *config, ElectorPen *pen, guint form, gboolean is_strict)
{
  choose_form (scene, config, pen, form);
  for (guint i = 0; i < scene->n_zones; i++)
    if (!place_text (scene, i, is_strict))
      return FALSE;
  return TRUE;
}

/* Places the labels of the nodes and then those of the sides; or, if that fails, those of the sides first. */
static gboolean
place_words (ElectorStageScene *scene, const ElectorConfig *config, ElectorPen *pen)
{
  for (guint i = 0; i < scene->n_zones; i++)
    scene->zones[i].text = (ElectorPoint) { -1, -1 };
  if (!place_node_labels (scene))
    return FALSE;
  if (is_thumbnail (scene))
    return TRUE;
  for (guint form = 0; form < N_CORNER_FORMS; form++)
    if (place_texts (scene, config, pen, form, TRUE))
      return TRUE;
  if (place_texts (scene, config, pen, N_RING_FORMS - 1, FALSE)) /* If the smallest has no room, none has. */
    for (guint form = 0; form < N_RING_FORMS; form++)
      if (place_texts (scene, config, pen, form, FALSE))
        return TRUE;
  for (guint i = 0; i < scene->n_nodes && scene->labels != NULL; i++)
    scene->labels[i].align = -1;
  return scene->labels != NULL && place_texts (scene, config, pen, N_RING_FORMS - 1, FALSE) && place_node_labels (scene);
}

/* Returns FALSE if the cuts or any labels have no room on the ring. */
static gboolean
arrange_on_ring (ElectorStageScene *scene, const ElectorConfig *config, ElectorPen *pen)
{
  if (scene->n_zones > MAX_RING_SIDES || !cut_ground (scene, 0, 0))
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (cuts) && (cuts[i].turn == 0 || scene->n_zones == 2); i++)
    if (cut_ground (scene, cuts[i].share, cuts[i].turn * G_PI / 180) && place_words (scene, config, pen))
      return TRUE;
  return FALSE;
}

/* --- In panels --- */

typedef struct
{
  ElectorStageZone *zone;
  double key;          /* Panels are sorted by where their nodes were on the ring. */
  double weight;       /* about how many nodes wide its ring is */
  ElectorSegment cell; /* its diagonal */
  ElectorSegment room; /* the part that is left for the nodes */
} Panel;

static int
compare_panels (gconstpointer a, gconstpointer b)
{
  const Panel *p = a, *q = b;

  return p->key != q->key ? (p->key > q->key) - (p->key < q->key) : (p->zone > q->zone) - (p->zone < q->zone);
}

/* Divides a row among panels. A label, which needs head, is above the nodes or to their left. Returns about how large
 * the nodes can be; that is negative if the labels do not fit. */
static double
divide_row (const ElectorStageScene *scene, Panel *panels, guint n, double top, double bottom, ElectorPoint head)
{
  const ElectorSegment ground = elector_stage_zones_get_ground (scene);
  double gap = elector_stage_zones_get_gap (scene), left = ground.start.x, weights = 0, radius = G_MAXDOUBLE;
  double spare = ground.end.x - left + gap - n * (head.x + gap);
  double labels = scene->labels_all ? 2 * scene->label_size.x : 0; /* of the nodes, left and right of their ring */

  for (guint i = 0; i < n; i++)
    weights += panels[i].weight;
  for (Panel *panel = panels; panel < panels + n; panel++)
    {
      double w = head.x + spare * panel->weight / weights, h = bottom - top;
      double below = MIN (w, h - head.y), beside = MIN (w - head.x, h);
      gboolean is_beside = MIN (w - head.x - labels, h) > below;

      panel->cell = (ElectorSegment) { { left, top }, { left + w, bottom } };
      panel->room = panel->cell;
      panel->room.start.x += is_beside ? head.x : 0;
      panel->room.start.y += is_beside ? 0 : head.y;
      radius = MIN (radius, spare < 0 || h < head.y ? -1 : ((is_beside ? beside : below) - 8) / (3 * panel->weight));
      left += w + gap;
    }
  return radius;
}

/* Divides the stage into rows of panels, and returns the same. */
static double
divide_stage (const ElectorStageScene *scene, Panel *panels, guint n_rows, ElectorPoint head)
{
  const ElectorSegment ground = elector_stage_zones_get_ground (scene);
  double weights[MAX_PANEL_ROWS] = { 0 }, total = 0, top = ground.start.y, radius = G_MAXDOUBLE;
  double gap = elector_stage_zones_get_gap (scene), spare = ground.end.y - top + gap - n_rows * (head.y + gap);
  guint n = scene->n_zones;

  for (guint row = 0; row < n_rows; total += weights[row++])
    for (guint i = row * n / n_rows; i < (row + 1) * n / n_rows; i++)
      weights[row] = MAX (weights[row], panels[i].weight);
  for (guint row = 0; row < n_rows; row++)
    {
      double height = head.y + spare * weights[row] / total;
      guint first = row * n / n_rows;

      radius = fmin (radius, divide_row (scene, panels + first, (row + 1) * n / n_rows - first, top, top + height,
                                         head));
      top += height + gap;
    }
  return radius;
}

/* The same with the number of rows that allows the largest nodes. */
static double
divide_best (const ElectorStageScene *scene, Panel *panels, ElectorPoint head)
{
  double best = -G_MAXDOUBLE;
  guint best_rows = 1;

  for (guint n_rows = 1; n_rows <= MIN (scene->n_zones, MAX_PANEL_ROWS); n_rows++)
    {
      double radius = divide_stage (scene, panels, n_rows, head);

      best_rows = radius > best ? n_rows : best_rows;
      best = MAX (best, radius);
    }
  return divide_stage (scene, panels, best_rows, head);
}

/* Puts the nodes on the rings of their panels. The second pass uses the radius that suits all panels. */
static void
fill_panels (ElectorStageScene *scene, const Panel *panels, double share)
{
  g_autofree ElectorNodeId *members = g_new (ElectorNodeId, scene->n_nodes);

  scene->node_radius = MAX (scene->whole_radius * share, MIN (scene->whole_radius, ELECTOR_STAGE_LABEL_RADIUS));
  for (guint pass = 0; pass < 2; pass++)
    for (const Panel *panel = panels; panel < panels + scene->n_zones; panel++)
      {
        guint n = 0;

        for (guint i = 0; i < scene->n_nodes; i++)
          if (&scene->zones[scene->sides[scene->order[i] - 1] - 1] == panel->zone)
            members[n++] = scene->order[i];
        scene->node_radius = elector_stage_scene_place_ring (scene, members, n, &panel->room, scene->node_radius,
                                                             share);
      }
}

static Panel *
list_panels (ElectorStageScene *scene)
{
  Panel *panels = g_new0 (Panel, scene->n_zones);

  for (guint i = 0; i < scene->n_nodes; i++)
    {
      Panel *panel = &panels[scene->sides[i] - 1];

      panel->zone = &scene->zones[scene->sides[i] - 1];
      panel->key += round (scene->width >= scene->height ? scene->nodes[i].x : scene->nodes[i].y) / panel->zone->n_nodes;
      panel->weight = 1 + 0.8 * sqrt (panel->zone->n_nodes - 1);
    }
  qsort (panels, scene->n_zones, sizeof *panels, compare_panels);
  return panels;
}

/* Returns FALSE if the labels of the nodes have no room. */
static gboolean
arrange_in_panels (ElectorStageScene *scene, const ElectorConfig *config, ElectorPen *pen)
{
  g_autofree Panel *panels = list_panels (scene);
  const ElectorPoint pad = get_text_pad (scene);
  gboolean has_text = FALSE;

  for (guint form = 0; form < G_N_ELEMENTS (forms) && !has_text && !is_thumbnail (scene); form++)
    {
      const ElectorPoint *size = &scene->zones[0].text_size;

      choose_form (scene, config, pen, form);
      has_text = divide_best (scene, panels, (ElectorPoint) { size->x + pad.x + 4, size->y + pad.y + 3 })
                 >= MIN (forms[form].node_radius, 0.6 * scene->whole_radius);
    }
  if (!has_text)
    divide_best (scene, panels, (ElectorPoint) { 0 });
  for (const Panel *panel = panels; panel < panels + scene->n_zones; panel++)
    {
      ElectorPoint corner = panel->cell.start;

      elector_stage_zone_set_box (panel->zone, &panel->cell);
      panel->zone->center = elector_segment_get_point (&panel->room, 0.5);
      panel->zone->text = has_text ? (ElectorPoint) { corner.x + pad.x, corner.y + pad.y } : (ElectorPoint) { -1, -1 };
    }
  for (guint i = 0; i < G_N_ELEMENTS (ring_shares) && scene->labels_all; i++)
    {
      fill_panels (scene, panels, ring_shares[i]);
      if (scene->node_radius >= ELECTOR_STAGE_TARGET_RADIUS && place_node_labels (scene))
        return TRUE;
    }
  if (scene->labels_all)
    return FALSE;
  fill_panels (scene, panels, 1);
  return place_node_labels (scene);
}

/* --- With sites --- */

/* Returns FALSE if the cards or the labels of the nodes have no room. The labels of the sides, whose form the names of
 * the sites share, take at most a seventh of the height. */
static gboolean
arrange_sites (ElectorStageScene *scene, const ElectorConfig *config, ElectorPen *pen)
{
  ElectorStageZone label = choose_form (scene, config, pen, 0);

  for (guint form = 1; form < N_RING_FORMS && label.text_size.y > scene->height / 7; form++)
    label = choose_form (scene, config, pen, form);
  return elector_stage_sites_place (scene, is_thumbnail (scene) ? NULL : &label) && place_node_labels (scene);
}

/* --- Arranging --- */

static gboolean
is_partitioned (const ElectorStageScene *scene, const ElectorState *state)
{
  return state->network.partitioned && state->network.n_nodes == scene->n_nodes;
}

static void
add_zones (ElectorStageScene *scene, const ElectorState *state)
{
  scene->sides = g_new0 (guint16, scene->n_nodes);
  elector_groups_number (state->network.groups, scene->n_nodes, scene->sides);
  for (guint i = 0; i < scene->n_nodes; i++)
    scene->n_zones = MAX (scene->n_zones, scene->sides[i]);
  scene->zones = g_new0 (ElectorStageZone, scene->n_zones);
  for (guint i = 0; i < scene->n_nodes; i++)
    {
      ElectorStageZone *zone = &scene->zones[scene->sides[i] - 1];

      *zone = (ElectorStageZone) { .n_nodes = zone->n_nodes + 1, .member = (ElectorNodeId) (i + 1),
                                   .center = scene->center, .text = { -1, -1 } };
    }
}

/* Puts the nodes back on the ring, with labels of a form that have no place yet. Returns FALSE if there is no such
 * form. */
static gboolean
restore_ring (ElectorStageScene *scene, guint label_form)
{
  elector_stage_zones_clear (scene);
  memcpy (scene->nodes, scene->slots, scene->n_nodes * sizeof *scene->nodes);
  scene->node_radius = scene->whole_radius;
  return scene->labels == NULL || elector_stage_labels_set_form (scene, label_form);
}

typedef gboolean (*Arrangement) (ElectorStageScene *scene, const ElectorConfig *config, ElectorPen *pen);

/* Tries an arrangement with nodes that have shrunk by some steps, and labels that have. */
static gboolean
try_arrangement (ElectorStageScene *scene, const ElectorState *state, ElectorPen *pen, Arrangement arrange,
                 guint node_steps, guint label_steps)
{
  if (!restore_ring (scene, scene->whole_label_form + label_steps))
    return FALSE;
  scene->node_radius *= 1 - SHRINK_STEP * node_steps;
  if (node_steps > MAX_SHRINKS || (node_steps > 0 && scene->node_radius < MIN_RADIUS)
      || (label_steps > 0 && !scene->labels_all))
    return FALSE;
  if (is_partitioned (scene, state))
    {
      add_zones (scene, state);
      gather (scene);
    }
  return arrange (scene, state->config, pen);
}

static guint
count_label_steps (ElectorStageScene *scene)
{
  guint n = 0;

  while (scene->labels_all && elector_stage_labels_set_form (scene, scene->whole_label_form + n + 1))
    n++;
  return n;
}

/* Finds the fewest steps, up to max_steps, by which nodes and labels together have to shrink for an arrangement. */
static gboolean
shrink_to_fit (ElectorStageScene *scene, const ElectorState *state, ElectorPen *pen, Arrangement arrange,
               guint max_steps)
{
  guint n_label_steps = count_label_steps (scene);

  while (n_label_steps > 0 && elector_stage_labels_set_form (scene, scene->whole_label_form + n_label_steps)
         && scene->label_scale < MIN_RING_LABEL_SCALE)
    n_label_steps--;
  for (guint steps = 0; steps <= MIN (max_steps, MAX_SHRINKS + n_label_steps); steps++)
    for (guint node_steps = steps - MIN (steps, n_label_steps); node_steps <= MIN (steps, MAX_SHRINKS); node_steps++)
      if (try_arrangement (scene, state, pen, arrange, node_steps, steps - node_steps))
        return TRUE;
  return FALSE;
}

/* Whether the labels have lost all lines but the first. */
static gboolean
has_only_roles (const ElectorStageScene *scene)
{
  return scene->label_need.height > scene->label_need.line
         && scene->label_size.y <= scene->label_need.line * scene->label_scale;
}

/* Nodes that one cut can divide where they are shrink rather than move. Arcs have no height to spare, so their nodes move
 * rather than lose their terms. If no form of the labels has room, only leaders keep theirs. */
static void
arrange_sides (ElectorStageScene *scene, const ElectorState *state, ElectorPen *pen)
{
  gboolean can_stay;

  elector_stage_zones_clear (scene);
  add_zones (scene, state);
  can_stay = scene->n_zones == 2 && are_neighbors (scene, 2);
  if (shrink_to_fit (scene, state, pen, arrange_on_ring, can_stay ? G_MAXUINT : MAX_GATHERED_STEPS)
      && !(scene->has_arcs && has_only_roles (scene)))
    return;
  for (guint steps = 0, n = count_label_steps (scene); steps <= n && scene->labels_all; steps++)
    if (try_arrangement (scene, state, pen, arrange_in_panels, 0, steps))
      return;
  if (scene->labels_all && (!can_stay || scene->has_arcs)
      && shrink_to_fit (scene, state, pen, arrange_on_ring, G_MAXUINT))
    return;
  scene->labels_all = FALSE;
  try_arrangement (scene, state, pen, arrange_in_panels, 0, 0);
}

/* Finds the form of the labels that is best for them and the nodes together. Returns FALSE if no form has room. */
static gboolean
find_site_labels (ElectorStageScene *scene, const ElectorState *state, ElectorPen *pen, guint *best_steps)
{
  double best = -G_MAXDOUBLE;

  for (guint steps = 0, n = count_label_steps (scene); steps <= n && 1 - LABEL_STEP_WORTH * steps > best; steps++)
    if (try_arrangement (scene, state, pen, arrange_sites, 0, steps)
        && scene->node_radius / scene->whole_radius - LABEL_STEP_WORTH * steps > best)
      {
        best = scene->node_radius / scene->whole_radius - LABEL_STEP_WORTH * steps;
        *best_steps = steps;
      }
  return best > -G_MAXDOUBLE;
}

/* Returns FALSE if there are no sites, or no room for them even where only leaders have labels. */
static gboolean
show_sites (ElectorStageScene *scene, const ElectorState *state, ElectorPen *pen)
{
  guint best_steps = 0;

  scene->is_cramped = FALSE;
  if (scene->sites == NULL)
    return FALSE;
  scene->is_cramped = !find_site_labels (scene, state, pen, &best_steps);
  if (scene->is_cramped)
    scene->labels_all &= find_site_labels (scene, state, pen, &best_steps);
  if (try_arrangement (scene, state, pen, arrange_sites, 0, best_steps))
    return TRUE;
  scene->labels_all = scene->whole_labels_all;
  scene->is_cramped = FALSE;
  return FALSE;
}

/* Lays out the sites and the sides of the state's partition, or restores the ring if there are neither. Nothing else in
 * the state has an effect on the layout. pen measures the labels. Returns whether any node has moved. The radius of the
 * nodes may change, too. */
gboolean
elector_stage_zones_arrange (ElectorStageScene *scene, const ElectorState *state, ElectorPen *pen)
{
  gsize size = scene->n_nodes * sizeof *scene->nodes;
  g_autofree ElectorPoint *before = g_memdup2 (scene->nodes, size);

  scene->labels_all = scene->whole_labels_all;
  if (show_sites (scene, state, pen))
    elector_stage_sites_extend (scene);
  else if (is_partitioned (scene, state))
    arrange_sides (scene, state, pen);
  else
    {
      restore_ring (scene, scene->whole_label_form);
      place_node_labels (scene);
    }
  elector_stage_labels_enlarge (scene);
  elector_stage_zones_read (scene, state);
  return memcmp (before, scene->nodes, size) != 0;
}

/* --- Drawing --- */

/* The outline with round corners. */
static void
add_path (cairo_t *cr, const ElectorStageZone *zone)
{
  for (guint i = 0; i < zone->n_points; i++)
    {
      ElectorPoint corner = zone->points[i];
      ElectorSegment before = { corner, zone->points[(i + zone->n_points - 1) % zone->n_points] };
      ElectorSegment after = { corner, zone->points[(i + 1) % zone->n_points] };
      double one = hypot (before.end.x - corner.x, before.end.y - corner.y);
      double other = hypot (after.end.x - corner.x, after.end.y - corner.y);
      ElectorPoint from = elector_segment_get_point (&before, MIN (0.5, CORNER / one));
      ElectorPoint to = elector_segment_get_point (&after, MIN (0.5, CORNER / other));

      cairo_line_to (cr, from.x, from.y);
      cairo_curve_to (cr, corner.x, corner.y, corner.x, corner.y, to.x, to.y);
    }
  cairo_close_path (cr);
}

/* Hatches the inside of the path, and keeps no path. */
static void
hatch (cairo_t *cr, const ElectorPalette *palette)
{
  double left, top, right, bottom;

  cairo_save (cr);
  cairo_path_extents (cr, &left, &top, &right, &bottom);
  cairo_clip (cr);
  for (double sum = HATCH * floor ((left + top) / HATCH); sum < right + bottom; sum += HATCH)
    {
      cairo_move_to (cr, sum - bottom, bottom);
      cairo_line_to (cr, sum - top, top);
    }
  elector_palette_set_source (palette, cr, ELECTOR_COLOR_FOREGROUND, 0.08);
  cairo_set_line_width (cr, 1.2);
  cairo_stroke (cr);
  cairo_restore (cr);
}

static gboolean
has_theme (const ElectorPalette *palette, ElectorTheme theme)
{
  return memcmp (&palette->colors[ELECTOR_COLOR_FOLLOWER], &elector_palette_get (theme)->colors[ELECTOR_COLOR_FOLLOWER],
                 sizeof (ElectorRgba)) == 0;
}

static void
fill (cairo_t *cr, const ElectorPalette *palette, ElectorColor color, double alpha)
{
  elector_palette_set_source (palette, cr, color, alpha);
  cairo_fill_preserve (cr);
}

/* Draws the ground of a side, which is tinted, or the card of a site, which has an edge. A side that cannot elect a
 * leader, and a site that is down, are gray and hatched. With high contrast, a side has an edge, too. */
void
elector_stage_zone_draw (cairo_t *cr, const ElectorStageZone *self, const ElectorPalette *palette)
{
  cairo_save (cr);
  cairo_new_path (cr);
  add_path (cr, self);
  if (self->site != ELECTOR_NO_SITE)
    fill (cr, palette, ELECTOR_COLOR_BACKGROUND, 0.5);
  if (self->site != ELECTOR_NO_SITE || has_theme (palette, ELECTOR_THEME_HIGH_CONTRAST)
      || has_theme (palette, ELECTOR_THEME_HIGH_CONTRAST_DARK))
    {
      elector_palette_set_source (palette, cr, ELECTOR_COLOR_OUTLINE, 1);
      cairo_set_line_width (cr, 1);
      cairo_stroke_preserve (cr);
    }
  if (self->side.is_stuck)
    {
      fill (cr, palette, ELECTOR_COLOR_FOREGROUND, 0.06);
      hatch (cr, palette);
    }
  else if (self->site == ELECTOR_NO_SITE)
    fill (cr, palette, ELECTOR_COLOR_FOLLOWER, has_theme (palette, ELECTOR_THEME_DARK) ? 0.18 : 0.115);
  cairo_new_path (cr);
  cairo_restore (cr);
}

void
elector_stage_zones_draw (cairo_t *cr, const ElectorStageScene *scene, const ElectorPalette *palette)
{
  for (guint i = 0; i < scene->n_zones; i++)
    elector_stage_zone_draw (cr, &scene->zones[i], palette);
  for (guint i = 0; i < scene->n_cards; i++)
    if (scene->cards[i].site != ELECTOR_NO_SITE)
      elector_stage_zone_draw (cr, &scene->cards[i], palette);
}

/* Writes how many nodes of each side are up, and what follows from it; and the names of the sites. */
void
elector_stage_zones_write (ElectorPen *pen, const ElectorStageScene *scene, const ElectorConfig *config,
                           const ElectorFocus *focus)
{
  elector_stage_sites_write (pen, scene, config);
  for (guint i = 0; i < scene->n_zones && scene->zones[i].text.x >= 0; i++)
    {
      const ElectorStageZone *zone = &scene->zones[i];
      const ElectorInk first = elector_pen_scale_ink (pen, &strong, zone->text_scale);
      ElectorInk second = elector_pen_scale_ink (pen, &weak, zone->text_scale);
      double width = elector_pen_measure (pen, zone->side.verdict, &second, NULL);
      g_autofree char *count = elector_side_format_count (&zone->side, config);
      double line = zone->text_size.y / (zone->has_verdict ? 2 : 1);
      double x = zone->text.x + zone->text_align * zone->text_size.x;

      elector_pen_write (pen, count, &first, x, zone->text.y + line / 2, zone->text_align, G_MAXDOUBLE);
      if (width > zone->text_size.x)
        second = elector_pen_scale_ink (pen, &weak, zone->text_scale * zone->text_size.x / width);
      if (zone->has_verdict && !elector_focus_hides (focus, ELECTOR_HIDE_VERDICTS))
        elector_pen_write (pen, zone->side.verdict, &second, x, zone->text.y + line * 1.5, zone->text_align,
                           G_MAXDOUBLE);
    }
}
