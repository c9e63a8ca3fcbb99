/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "stage-fixture.h"

#include <math.h>

/* For rounding, in pixels. */
#define TOLERANCE 0.01

/* How far the focus ring reaches beyond a node, by stage.css. */
#define FOCUS_RING 11.0

/* A side may lack a label only if its share of the stage is less than this many square pixels. */
#define LABEL_AREA 6000

/* A stage with fewer has no words on its sides. */
#define THUMBNAIL_AREA 30000

typedef struct
{
  ElectorPoint corners[4]; /* clockwise, from the upper left */
  guint side;              /* 0: the network is whole */
} Label;

static void
require (const ElectorStageScene *scene, gboolean condition, const char *problem, guint number)
{
  g_autoptr (GString) sides = NULL;

  if (condition)
    return;
  sides = g_string_new (NULL);
  for (guint i = 0; i < scene->n_nodes && scene->sides != NULL; i++)
    g_string_append_printf (sides, " %u", scene->sides[i]);
  g_error ("%s: %u (%u nodes of radius %.1f at %.0fx%.0f, sides%s)", problem, number, scene->n_nodes,
           scene->node_radius, scene->width, scene->height, sides->str);
}

/* How far a point is on the inner side of an edge of a polygon. For an edge without length it is NAN, which fails every
 * comparison. */
static double
get_depth (const ElectorPoint *polygon, guint n, guint edge, ElectorPoint point)
{
  ElectorPoint a = polygon[edge];
  ElectorPoint b = polygon[(edge + 1) % n];
  double length = hypot (b.x - a.x, b.y - a.y);

  return length < 1e-6 ? NAN : ((b.x - a.x) * (point.y - a.y) - (b.y - a.y) * (point.x - a.x)) / length;
}

static gboolean
holds (const ElectorStageZone *zone, ElectorPoint point, double radius)
{
  for (guint i = 0; i < zone->n_points; i++)
    if (get_depth (zone->points, zone->n_points, i, point) < radius - TOLERANCE)
      return FALSE;
  return zone->n_points >= 3;
}

/* Whether one convex polygon has an edge beyond which all of the other one lies. */
static gboolean
excludes (const ElectorPoint *one, guint n_one, const ElectorPoint *other, guint n_other)
{
  for (guint i = 0; i < n_one; i++)
    {
      guint n_beyond = 0;

      for (guint k = 0; k < n_other; k++)
        n_beyond += get_depth (one, n_one, i, other[k]) <= 1e-6;
      if (n_beyond == n_other)
        return TRUE;
    }
  return FALSE;
}

static gboolean
are_apart (const ElectorPoint *one, guint n_one, const ElectorPoint *other, guint n_other)
{
  return excludes (one, n_one, other, n_other) || excludes (other, n_other, one, n_one);
}

static Label
make_label (double x, double y, ElectorPoint size, guint side)
{
  return (Label) { { { x, y }, { x + size.x, y }, { x + size.x, y + size.y }, { x, y + size.y } }, side };
}

static double
get_distance (const Label *label, double x, double y)
{
  return hypot (CLAMP (x, label->corners[0].x, label->corners[2].x) - x,
                CLAMP (y, label->corners[0].y, label->corners[2].y) - y);
}

static void
check_owner (const ElectorStageScene *scene, const Label *label, guint owner)
{
  ElectorPoint middle = elector_segment_get_point (&(ElectorSegment) { label->corners[0], label->corners[2] }, 0.5);
  double own = hypot (scene->nodes[owner].x - middle.x, scene->nodes[owner].y - middle.y);

  for (guint i = 0; i < scene->n_nodes && !scene->is_cramped; i++)
    require (scene, own <= hypot (scene->nodes[i].x - middle.x, scene->nodes[i].y - middle.y) + TOLERANCE,
             "A label is nearer to another node", owner + 1);
}

/* Returns the labels of the nodes, and then those of the sides. */
static GArray *
list_labels (const ElectorStageScene *scene)
{
  GArray *labels = g_array_new (FALSE, FALSE, sizeof (Label));

  for (guint i = 0; i < scene->n_nodes && scene->labels != NULL; i++)
    {
      const ElectorStageLabel *place = &scene->labels[i];
      Label label = make_label (scene->nodes[i].x + place->x - place->align * scene->label_size.x,
                                scene->nodes[i].y + place->y - scene->label_size.y / 2, scene->label_size,
                                scene->sides != NULL ? scene->sides[i] : 0);

      require (scene, place->align >= 0 || !scene->labels_all || scene->n_nodes == 1, "A node has no label", i + 1);
      if (place->align < 0)
        continue;
      check_owner (scene, &label, i);
      g_array_append_val (labels, label);
    }
  for (guint i = 0; i < scene->n_zones; i++)
    {
      const ElectorStageZone *zone = &scene->zones[i];
      Label label = make_label (zone->text.x, zone->text.y, zone->text_size, i + 1);

      require (scene,
               zone->text.x >= 0 || scene->width * scene->height < MAX (LABEL_AREA * scene->n_zones, THUMBNAIL_AREA),
               "A side has no label", i + 1);
      if (zone->text.x >= 0)
        g_array_append_val (labels, label);
    }
  return labels;
}

static void
check_label (const ElectorStageScene *scene, const Label *label, guint number)
{
  double r = scene->node_radius;

  require (scene,
           label->corners[0].x >= 0 && label->corners[0].y >= 0 && label->corners[2].x <= scene->width
               && label->corners[2].y <= scene->height,
           "A label leaves the stage", number);
  for (guint i = 0; i < G_N_ELEMENTS (label->corners) && label->side > 0; i++)
    require (scene, holds (&scene->zones[label->side - 1], label->corners[i], 0), "A label leaves its side", number);
  for (guint i = 0; i < scene->n_nodes; i++)
    {
      double x = scene->nodes[i].x;
      double y = scene->nodes[i].y;
      Label crown = make_label (x - 0.56 * r, y - 1.55 * r, (ElectorPoint) { 1.12 * r, 0.8 * r }, 0);

      require (scene, get_distance (label, x, y) >= r + FOCUS_RING, "A node or its focus ring covers a label", i + 1);
      require (scene, get_distance (label, x + 0.72 * r, y - 0.72 * r) >= 0.31 * r, "A badge covers a label", i + 1);
      require (scene, are_apart (label->corners, 4, crown.corners, 4), "A crown covers a label", i + 1);
    }
}

/* No message between two nodes of a side flies over its label. */
static void
check_lanes (const ElectorStageScene *scene, guint side)
{
  const ElectorStageZone *zone = &scene->zones[side - 1];
  Label label = make_label (zone->text.x, zone->text.y, zone->text_size, side);

  for (guint a = 1; a <= scene->n_nodes && zone->text.x >= 0 && scene->n_nodes <= ELECTOR_STAGE_MAX_LABELS; a++)
    for (guint b = 1; b <= scene->n_nodes && scene->sides[a - 1] == side; b++)
      if (a != b && scene->sides[b - 1] == side)
        {
          ElectorSegment lane = elector_stage_scene_get_lane (scene, (ElectorNodeId) a, (ElectorNodeId) b);

          require (scene, are_apart (label.corners, 4, (ElectorPoint[]) { lane.start, lane.end }, 2),
                   "Messages cross the label of a side", side);
        }
}

/* Whether a zone holds a node with its crown, which has the size that signs.c draws. */
static gboolean
holds_node (const ElectorStageZone *zone, ElectorPoint node, double r)
{
  return holds (zone, node, r) && holds (zone, (ElectorPoint) { node.x - (0.56 * r), node.y - (1.56 * r) }, 0)
         && holds (zone, (ElectorPoint) { node.x + (0.56 * r), node.y - (1.56 * r) }, 0);
}

/* Cards are apart, and each is on the side of its nodes. It holds them and their labels, below its name. */
static void
check_cards (const ElectorStageScene *scene)
{
  double r = scene->node_radius >= ELECTOR_STAGE_NUMBER_RADIUS ? scene->node_radius : 0;

  for (guint i = 0; i < scene->n_nodes && scene->cards != NULL; i++)
    {
      const ElectorStageZone *card = &scene->cards[scene->card_of[i]];
      const ElectorStageLabel *label = scene->labels != NULL ? &scene->labels[i] : NULL;
      ElectorPoint node = scene->nodes[i];

      require (scene, card->site == scene->sites->of_node[i], "A node is on the card of another site", i + 1);
      require (scene, holds_node (card, node, r), "A node leaves its site", i + 1);
      require (scene, node.y - (1.56 * r) >= card->text.y + card->text_size.y, "A crown covers a name", i + 1);
      for (guint k = 0; k < card->n_points && scene->sides != NULL; k++)
        require (scene, holds (&scene->zones[scene->sides[i] - 1], card->points[k], 0), "A site leaves its side",
                 i + 1);
      for (guint k = 0; k < 2 && label != NULL && label->align >= 0; k++)
        require (scene,
                 holds (card,
                        (ElectorPoint) { node.x + label->x + ((k - label->align) * label->width),
                                         node.y + label->y + ((k - 0.5) * label->height) },
                        0),
                 "A label leaves its site", i + 1);
      for (const ElectorStageZone *other = scene->cards; other < card; other++)
        require (scene, are_apart (card->points, card->n_points, other->points, other->n_points),
                 "A site overlaps another", i + 1);
    }
}

/* Nodes without numbers are too small to be told apart from their neighbors exactly. */
static void
check_nodes (const ElectorStageScene *scene)
{
  double r = scene->node_radius >= ELECTOR_STAGE_NUMBER_RADIUS ? scene->node_radius : 0;

  for (guint i = 0; i < scene->n_nodes; i++)
    {
      ElectorPoint node = scene->nodes[i];
      double to_edge = MIN (MIN (node.x, scene->width - node.x), MIN (node.y, scene->height - node.y));

      require (scene, r == 0 || to_edge >= r + FOCUS_RING, "A focus ring leaves the stage", i + 1);
      if (scene->sides != NULL)
        require (scene, holds_node (&scene->zones[scene->sides[i] - 1], node, r), "A node leaves its side", i + 1);
      for (guint k = 0; k < i && r > 0; k++)
        require (scene, hypot (scene->nodes[k].x - node.x, scene->nodes[k].y - node.y) >= 2 * r,
                 "A node covers another", i + 1);
    }
}

void
stage_fixture_assert_clear (const ElectorStageScene *scene)
{
  g_autoptr (GArray) labels = list_labels (scene);

  check_nodes (scene);
  check_cards (scene);
  for (guint i = 0; i < scene->n_zones; i++)
    {
      const ElectorStageZone *zone = &scene->zones[i];

      check_lanes (scene, i + 1);
      for (const ElectorStageZone *other = scene->zones; other < zone; other++)
        require (scene, are_apart (zone->points, zone->n_points, other->points, other->n_points),
                 "A side overlaps another", i + 1);
    }
  for (guint i = 0; i < labels->len; i++)
    {
      const Label *label = &g_array_index (labels, Label, i);

      check_label (scene, label, i + 1);
      for (guint k = 0; k < i; k++)
        require (scene, are_apart (label->corners, 4, g_array_index (labels, Label, k).corners, 4),
                 "A label covers another", i + 1);
    }
}
