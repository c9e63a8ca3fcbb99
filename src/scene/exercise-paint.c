/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/exercise-paint.h"

#include "core/node-ids.h"
#include "textbook/algorithms.h"
#include "textbook/phases.h"

#include <math.h>

#define LINE_WIDTH 1.0
#define HEAD_SIZE 6.5
#define LOOP_WIDTH 5.0
#define ARC_STEP 2.0 /* the length of the straight pieces of an arc */
#define ARC_TRIM 1.5 /* An arc stays this far from the middle of its nodes. */
#define BAR_LENGTH 6.0

/* A round badge would look like a node. */
#define BADGE_RADIUS 1.5

/* Signs are designed for the stage, where nodes are larger. They are drawn at that size and scaled down. */
#define SIGN_SCALE 0.55

typedef struct
{
  ElectorColor color;
  double dash; /* 0 for a solid line */
  double gap;
  gboolean is_double;
} Style;

static const Style styles[] = {
  { ELECTOR_COLOR_CANDIDATE, 0, 0, FALSE },   { ELECTOR_COLOR_ANSWER, 3.5, 2, FALSE },
  { ELECTOR_COLOR_WARNING, 0, 0, TRUE },      { ELECTOR_COLOR_FOLLOWER, 1.2, 1.6, FALSE },
  { ELECTOR_COLOR_FOREGROUND, 3.5, 2, TRUE }, { ELECTOR_COLOR_CUT, 8, 2, FALSE },
};

/* A type with a known purpose has the same style in every exercise. Otherwise the order of first use decides. */
static const Style *
get_style (const ElectorSolution *solution, guint type)
{
  const ElectorProtocol *protocol = solution->exercise.config.protocol;
  gboolean are_known = TRUE;
  guint index = 0;

  for (guint i = 0; i < solution->n_types; i++)
    are_known = are_known && elector_textbook_algorithm_get_purpose (protocol, solution->types[i]) < ELECTOR_N_PURPOSES;
  if (are_known)
    return &styles[elector_textbook_algorithm_get_purpose (protocol, type)];
  while (solution->types[index] != type)
    index++;
  return &styles[index % G_N_ELEMENTS (styles)];
}

/* The sign's shape is the node's role, and its mark the node's condition. */
static void
draw_node (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  ElectorSign sign = elector_sign_for_node (self->shape, self->mark, FALSE, self->size / 2 / SIGN_SCALE);

  cairo_scale (cr, SIGN_SCALE, SIGN_SCALE);
  elector_sign_draw (&sign, cr, palette);
}

static void
draw_head (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  cairo_move_to (cr, 0, 0);
  cairo_line_to (cr, -self->size, -0.4 * self->size);
  cairo_line_to (cr, -self->size, 0.4 * self->size);
  elector_palette_set_source (palette, cr, self->color, 1);
  cairo_fill (cr);
}

static void
paint_shaft (const Style *style, double y, double length, ElectorPen *pen)
{
  double dash = style->dash > 0 ? style->dash : length;
  guint n_dashes = (guint) ceil (length / (dash + style->gap));

  for (guint i = 0; i < n_dashes; i++)
    {
      double x = i * (dash + style->gap);
      double width = MIN (dash, length - x);

      if (style->is_double)
        {
          elector_pen_fill (pen, style->color, 1, x, y - 1.3 * LINE_WIDTH, width, 0.75 * LINE_WIDTH);
          elector_pen_fill (pen, style->color, 1, x, y + 0.55 * LINE_WIDTH, width, 0.75 * LINE_WIDTH);
        }
      else
        elector_pen_fill (pen, style->color, 1, x, y - LINE_WIDTH / 2, width, LINE_WIDTH);
    }
}

/* A loop leaves the node beside the line, and comes back along it. */
static void
paint_line (const Style *style, const ElectorSegment *line, gboolean is_loop, ElectorPen *pen)
{
  double length = hypot (line->end.x - line->start.x, line->end.y - line->start.y);
  ElectorSign head = { .draw = draw_head, .size = HEAD_SIZE, .reach = HEAD_SIZE + 1, .color = style->color };

  pen->push (pen, line->start.x, line->start.y, elector_segment_get_angle (line));
  paint_shaft (style, 0, MAX (length - HEAD_SIZE + 0.5, 1), pen);
  if (is_loop)
    {
      paint_shaft (style, LOOP_WIDTH, length + 2, pen);
      elector_pen_fill (pen, style->color, 1, 0, 0, LINE_WIDTH, LOOP_WIDTH);
    }
  pen->sign (pen, &head, length, 0);
  pen->pop (pen);
}

void
elector_diagram_paint_arrow (const ElectorSolution *solution, guint type, const ElectorSegment *line, ElectorPen *pen)
{
  paint_line (get_style (solution, type), line, FALSE, pen);
}

static void
paint_label (const ElectorArrow *arrow, const Style *style, ElectorPen *pen)
{
  const ElectorTurnedBox *box = &arrow->label;
  const double height = ELECTOR_DIAGRAM_LINE_HEIGHT;
  ElectorInk ink = { .size = ELECTOR_DIAGRAM_FONT_SIZE, .color = ELECTOR_COLOR_FOREGROUND, .alpha = 1 };
  g_autofree char *number = g_strdup_printf ("#%u", arrow->message + 1);
  double x = -box->width / 2;
  double y = (box->height - height) / 2;
  double after_badge = 0;

  pen->push (pen, box->center.x, box->center.y, box->angle);
  pen->box (pen, ELECTOR_COLOR_BACKGROUND, 1, x, -box->height / 2, box->width, box->height, height / 2, FALSE);
  if (arrow->is_stacked)
    {
      elector_pen_write (pen, arrow->type, &ink, 0, -y, 0.5, G_MAXDOUBLE);
      x = -(arrow->badge_width + (*arrow->content != '\0' ? ELECTOR_DIAGRAM_WORD_GAP + arrow->content_width : 0)) / 2;
    }
  after_badge = x + arrow->badge_width + ELECTOR_DIAGRAM_WORD_GAP;
  if (!arrow->is_stacked && arrow->type != NULL)
    after_badge +=
        elector_pen_write (pen, arrow->type, &ink, after_badge, y, 0, G_MAXDOUBLE) + ELECTOR_DIAGRAM_WORD_GAP;
  if (*arrow->content != '\0')
    elector_pen_write (pen, arrow->content, &ink, after_badge, y, 0, G_MAXDOUBLE);
  pen->box (pen, style->color, 1, x, y - height / 2, arrow->badge_width, height, BADGE_RADIUS, FALSE);
  pen->box (pen, ELECTOR_COLOR_BACKGROUND, 1, x + 0.6, y - height / 2 + 0.6, arrow->badge_width - 1.2, height - 1.2,
            BADGE_RADIUS - 0.6, FALSE);
  ink.bold = TRUE;
  elector_pen_write (pen, number, &ink, x + arrow->badge_width / 2, y, 0.5, G_MAXDOUBLE);
  pen->pop (pen);
}

static void
paint_nodes (const ElectorCircle *circle, const ElectorExercise *exercise, const guint8 *roles, guint round,
             ElectorPen *pen)
{
  for (guint node = 1; node <= exercise->config.n_nodes; node++)
    {
      const char *id = elector_config_name_node (&exercise->config, node);
      g_autofree char *zxid = elector_circle_format_zxid (exercise, node);
      gboolean is_crashed = elector_exercise_is_down (exercise, node, round);
      ElectorSign sign = { .draw = draw_node,
                           .size = 2 * circle->node_radius,
                           .reach = 2 * circle->node_radius,
                           .shape = roles[node],
                           .mark = is_crashed ? ELECTOR_CONDITION_CRASHED : ELECTOR_CONDITION_UP };
      ElectorInk ink = {
        .size = ELECTOR_DIAGRAM_ID_FONT_SIZE, .bold = !is_crashed, .color = ELECTOR_COLOR_FOREGROUND, .alpha = 1
      };

      if (!is_crashed && roles[node] == ELECTOR_ROLE_LEADER)
        ink.color = ELECTOR_COLOR_ON_LEADER;
      else if (!is_crashed && roles[node] == ELECTOR_ROLE_FOLLOWER)
        ink.color = ELECTOR_COLOR_ON_MESSAGE;
      pen->sign (pen, &sign, circle->nodes[node].x, circle->nodes[node].y);
      elector_pen_write (pen, id, &ink, circle->nodes[node].x, circle->nodes[node].y, 0.5, G_MAXDOUBLE);
      if (zxid != NULL)
        elector_pen_write (pen, zxid, &(ElectorInk) { ELECTOR_DIAGRAM_FONT_SIZE, FALSE, ELECTOR_COLOR_FOREGROUND, 1 },
                           circle->zxids[node].center.x, circle->zxids[node].center.y, 0.5, G_MAXDOUBLE);
    }
}

void
elector_circle_paint (const ElectorCircle *circle, const ElectorExercise *exercise, ElectorPen *pen)
{
  guint8 roles[ELECTOR_EXERCISE_MAX_NODES + 1] = { 0 };

  for (guint node = 1; node <= exercise->config.n_nodes; node++)
    roles[node] =
        exercise->initiators[node] && !exercise->crashed[node] ? ELECTOR_ROLE_CANDIDATE : ELECTOR_ROLE_FOLLOWER;
  paint_nodes (circle, exercise, roles, 1, pen);
}

/* --- Phases --- */

/* Paints an arc around the origin. Angles count clockwise from the top. It ends in an arrowhead, or else in a bar. */
static void
paint_arc (const Style *style, double radius, double start, double end, gboolean has_head, ElectorPen *pen)
{
  ElectorSign head = { .draw = draw_head, .size = HEAD_SIZE * 0.8, .reach = HEAD_SIZE, .color = style->color };
  double way = end > start ? 1 : -1;
  double turn = way > 0 ? 0 : G_PI; /* from an angle to the direction of travel there */
  double length = fabs (end - start) * radius - 2 * ARC_TRIM;
  double shaft = length - (has_head ? head.size - 1 : 0);
  double piece = style->dash > 0 ? style->dash : ARC_STEP;
  guint n_pieces = (guint) ceil (MAX (shaft, 0) / (piece + style->gap));

  start += way * ARC_TRIM / radius;
  for (guint i = 0; i < n_pieces; i++)
    {
      double offset = i * (piece + style->gap);
      double angle = start + way * offset / radius;

      /* The pieces of a solid line overlap, so that no seams show. */
      pen->push (pen, radius * sin (angle), -radius * cos (angle), angle + turn + way * piece / radius / 2);
      paint_shaft (style, 0, MIN (style->dash > 0 ? piece : piece + 0.5, shaft - offset), pen);
      pen->pop (pen);
    }
  end = start + way * length / radius;
  pen->push (pen, radius * sin (end), -radius * cos (end), end + turn - (has_head ? way * head.size / radius / 2 : 0));
  if (has_head)
    pen->sign (pen, &head, 0, 0);
  else
    elector_pen_fill (pen, style->color, 1, -1.5 * LINE_WIDTH, -BAR_LENGTH / 2, 1.5 * LINE_WIDTH, BAR_LENGTH);
  pen->pop (pen);
}

/* Counts the positions from a journey's origin to a node, in its direction. The origin itself is a full turn away. */
static guint
count_positions (const ElectorConfig *config, const ElectorJourney *journey, guint node)
{
  guint n = config->n_nodes;
  guint from = elector_config_get_ring_position (config, journey->origin);
  guint to = elector_config_get_ring_position (config, node);
  guint distance = journey->way > 0 ? to + n - from : from + n - to;

  return distance > n ? distance - n : distance;
}

/* Candidates are so far apart that at most one probe passes another's origin in the same direction. That is a probe of
 * a higher node, and the two take different lanes. */
static guint
find_lane (const ElectorConfig *config, const ElectorPhase *phase, const ElectorJourney *journey)
{
  for (guint i = 0; i < phase->journeys->len; i++)
    {
      const ElectorJourney *other = elector_phase_get_journey (phase, i);

      if (other->way == journey->way && other->origin > journey->origin
          && count_positions (config, other, journey->origin) < count_positions (config, other, other->last))
        return 1 - find_lane (config, phase, other);
    }
  return 0;
}

static void
paint_journey (const ElectorDiagrams *diagrams, const ElectorPhase *phase, const ElectorJourney *journey,
               ElectorPen *pen)
{
  const ElectorSolution *solution = diagrams->solution;
  const ElectorConfig *config = &solution->exercise.config;
  const ElectorCircle *circle = &diagrams->circle;
  double pitch = 2 * G_PI / config->n_nodes;
  double start = pitch * elector_config_get_ring_position (config, journey->origin);
  double end = start + journey->way * pitch * count_positions (config, journey, journey->last);
  double side = phase->is_announcement ? -1 : journey->way;
  guint lane = phase->is_announcement ? 1 : find_lane (config, phase, journey); /* It clears the leader's crown. */
  double distance = circle->node_radius + ELECTOR_DIAGRAM_LANE_WIDTH * (lane + 0.45);
  double radius = hypot (circle->nodes[1].x, circle->nodes[1].y) + side * distance;

  paint_arc (get_style (solution, journey->type), radius, start, end,
             journey->n_replies > 0 || journey->last == journey->origin, pen);
  if (journey->n_replies > 0)
    paint_arc (get_style (solution, journey->reply_type), radius + side * ELECTOR_DIAGRAM_LANE_WIDTH * 0.45, end, start,
               TRUE, pen);
}

static void
paint_phase (const ElectorDiagrams *diagrams, const ElectorPhase *phase, ElectorPen *pen)
{
  const ElectorExercise *exercise = &diagrams->solution->exercise;
  guint8 roles[ELECTOR_EXERCISE_MAX_NODES + 1] = { 0 };

  for (guint node = 1; node <= exercise->config.n_nodes; node++)
    if (phase->candidates[node])
      roles[node] = phase->is_announcement ? ELECTOR_ROLE_LEADER : ELECTOR_ROLE_CANDIDATE;
  paint_nodes (&diagrams->circle, exercise, roles, 1, pen);
  for (guint i = 0; i < phase->journeys->len; i++)
    paint_journey (diagrams, phase, elector_phase_get_journey (phase, i), pen);
}

void
elector_diagram_paint (const ElectorDiagrams *diagrams, const ElectorDiagram *diagram, ElectorPen *pen)
{
  const ElectorSolution *solution = diagrams->solution;

  if (solution->phases != NULL)
    {
      paint_phase (diagrams, elector_solution_get_phase (solution, diagram->round), pen);
      return;
    }
  paint_nodes (&diagrams->circle, &solution->exercise, elector_solution_get_round (solution, diagram->round)->roles,
               diagram->round + 1, pen);
  for (guint i = 0; i < diagram->n_arrows; i++)
    {
      const ElectorArrow *arrow = &diagram->arrows[i];
      const ElectorSolutionMessage *message = elector_solution_get_message (solution, arrow->message);

      paint_line (get_style (solution, message->type), &arrow->line, message->from == message->to, pen);
      paint_label (arrow, get_style (solution, message->type), pen);
    }
}
