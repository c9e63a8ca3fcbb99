/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The links of the stage. */

#include "scene/stage-paint.h"

#include <math.h>

#define CROSS_SIZE 16.0
#define SMALL_CROSS_SIZE 12.0
#define DOT_SIZE 1.5
#define DOT_PITCH 5.0

static void
add_segment (cairo_t *cr, const ElectorSegment *segment)
{
  cairo_move_to (cr, segment->start.x, segment->start.y);
  cairo_line_to (cr, segment->end.x, segment->end.y);
}

static void
set_line (cairo_t *cr, const ElectorPalette *palette, ElectorColor color, double width, double alpha)
{
  elector_palette_set_source (palette, cr, color, alpha);
  cairo_set_line_width (cr, width);
  cairo_set_dash (cr, NULL, 0, 0);
}

/* Draws a cross in the middle of a segment, and clears the ground around it. */
static void
draw_cross (cairo_t *cr, const ElectorPalette *palette, const ElectorSegment *segment, double size)
{
  ElectorPoint middle = elector_segment_get_point (segment, 0.5);
  ElectorSign cross = elector_sign_for_mark (ELECTOR_MARK_LOST, size);

  cairo_save (cr);
  cairo_translate (cr, middle.x, middle.y);
  cairo_rotate (cr, elector_segment_get_angle (segment));
  elector_sign_draw (&cross, cr, palette);
  cairo_restore (cr);
}

/* Draws chevrons in front of the middle of a lane. They point in the direction that is closed. */
static void
draw_chevron (cairo_t *cr, const ElectorPalette *palette, const ElectorSegment *lane)
{
  ElectorPoint middle = elector_segment_get_point (lane, 0.5);

  cairo_save (cr);
  cairo_translate (cr, middle.x, middle.y);
  cairo_rotate (cr, elector_segment_get_angle (lane));
  for (guint i = 0; i < 2; i++)
    {
      double x = -9.0 - 6.0 * i;

      cairo_move_to (cr, x - 3.5, -4);
      cairo_line_to (cr, x, 0);
      cairo_line_to (cr, x - 3.5, 4);
    }
  cairo_set_line_cap (cr, CAIRO_LINE_CAP_ROUND);
  set_line (cr, palette, ELECTOR_COLOR_CUT, 2, 1);
  cairo_stroke (cr);
  cairo_restore (cr);
}

static void
draw_cut (cairo_t *cr, const ElectorStageScene *scene, const ElectorPalette *palette, ElectorLink link)
{
  const double dashes[] = { 3, 6 };
  ElectorSegment line = elector_stage_scene_get_link (scene, link.from, link.to);

  add_segment (cr, &line);
  set_line (cr, palette, ELECTOR_COLOR_CUT, 1.2, ELECTOR_LINE_ALPHA);
  cairo_set_dash (cr, dashes, G_N_ELEMENTS (dashes), 0);
  cairo_set_line_cap (cr, CAIRO_LINE_CAP_BUTT);
  cairo_stroke (cr);
  draw_cross (cr, palette, &line, scene->n_nodes <= ELECTOR_STAGE_MAX_LINK_NODES ? CROSS_SIZE : SMALL_CROSS_SIZE);
}

static void
draw_closed_lane (cairo_t *cr, const ElectorStageScene *scene, const ElectorPalette *palette, ElectorNodeId from,
                  ElectorNodeId to)
{
  ElectorSegment lane = elector_stage_scene_get_lane (scene, from, to);

  draw_chevron (cr, palette, &lane);
  draw_cross (cr, palette, &lane, SMALL_CROSS_SIZE);
}

static gboolean
is_cut (const ElectorNetwork *network, ElectorLink link)
{
  return !elector_network_is_open (network, link.from, link.to)
         && !elector_network_is_open (network, link.to, link.from);
}

/* Draws the line of a link that is open. Dots have enough contrast, and yet weigh no more than a faint line.
 * Crosses are drawn after all lines, so that no line runs through them. */
static void
draw_line (cairo_t *cr, const ElectorStageScene *scene, const ElectorNetwork *network, const ElectorPalette *palette,
           ElectorLink link)
{
  ElectorSegment line = elector_stage_scene_get_link (scene, link.from, link.to);
  const double dots[] = { 0, DOT_PITCH };

  if (is_cut (network, link) || !elector_stage_scene_shows_link (scene, network, link))
    return;
  add_segment (cr, &line);
  set_line (cr, palette, ELECTOR_COLOR_OUTLINE, DOT_SIZE, 1);
  cairo_set_dash (cr, dots, G_N_ELEMENTS (dots), 0);
  cairo_set_line_cap (cr, CAIRO_LINE_CAP_ROUND);
  cairo_stroke (cr);
}

static gboolean
is_successor (const ElectorStageScene *scene, ElectorNodeId node, ElectorNodeId next)
{
  for (guint i = 0; i < scene->n_nodes; i++)
    if (scene->order[i] == node)
      return scene->order[(i + 1) % scene->n_nodes] == next;
  return FALSE;
}

/* Elections in phases probe in both directions, and so may a program that knows its predecessor. */
static gboolean
is_one_way (const ElectorStageScene *scene, const ElectorProtocol *protocol)
{
  return scene->is_ring && scene->n_nodes > 2 && !protocol->has_phases
         && (protocol->source == NULL
             || !g_regex_match_simple ("^[^#\\n]*\\bself\\.previous\\b", protocol->source, G_REGEX_MULTILINE, 0));
}

/* Draws the arrowhead of an open link, clear of the successor's timer. */
static void
draw_direction (cairo_t *cr, const ElectorStageScene *scene, const ElectorNetwork *network,
                const ElectorPalette *palette, ElectorLink link)
{
  ElectorSegment line = elector_stage_scene_get_link (scene, link.from, link.to);
  double size = CLAMP (scene->node_radius / 4, 4, 12);
  double tip = -elector_stage_get_margin (scene->node_radius) - 1;

  if (!elector_network_is_open (network, link.from, link.to) || !elector_stage_scene_shows_link (scene, network, link)
      || hypot (line.end.x - line.start.x, line.end.y - line.start.y) < size - tip)
    return;
  cairo_save (cr);
  cairo_translate (cr, line.end.x, line.end.y);
  cairo_rotate (cr, elector_segment_get_angle (&line));
  cairo_move_to (cr, tip - size, -size / 2);
  cairo_line_to (cr, tip, 0);
  cairo_line_to (cr, tip - size, size / 2);
  set_line (cr, palette, ELECTOR_COLOR_OUTLINE, DOT_SIZE, 1);
  cairo_stroke (cr);
  cairo_restore (cr);
}

/* Paints the link of a message that leaves the ring, as when it skips a crashed node. */
void
elector_stage_paint_chord (ElectorPen *pen, const ElectorStageScene *scene, const ElectorNetwork *network,
                           const ElectorStateFlight *flight)
{
  ElectorLink link = { MIN (flight->from, flight->to), MAX (flight->from, flight->to) };
  ElectorSegment line = elector_stage_scene_get_link (scene, link.from, link.to);
  guint n_dots = (guint) (hypot (line.end.x - line.start.x, line.end.y - line.start.y) / DOT_PITCH);

  if (link.from == link.to || is_successor (scene, link.from, link.to) || is_successor (scene, link.to, link.from)
      || is_cut (network, link) || !elector_stage_scene_shows_link (scene, network, link))
    return;
  pen->push (pen, line.start.x, line.start.y, elector_segment_get_angle (&line));
  for (guint i = 0; i < n_dots; i++)
    elector_pen_fill (pen, ELECTOR_COLOR_OUTLINE, 1, i * DOT_PITCH, -DOT_SIZE / 2, DOT_SIZE, DOT_SIZE);
  pen->pop (pen);
}

static void
draw_damage (cairo_t *cr, const ElectorStageScene *scene, const ElectorNetwork *network, const ElectorPalette *palette,
             ElectorLink link)
{
  if (is_cut (network, link))
    draw_cut (cr, scene, palette, link);
  else if (!elector_network_is_open (network, link.from, link.to))
    draw_closed_lane (cr, scene, palette, link.from, link.to);
  else if (!elector_network_is_open (network, link.to, link.from))
    draw_closed_lane (cr, scene, palette, link.to, link.from);
}

/* Draws the links between nodes, where nothing gets through, and the grounds of sides and sites. */
void
elector_stage_links_paint (cairo_t *cr, const ElectorStageScene *scene, const ElectorState *state,
                           const ElectorPalette *palette)
{
  const ElectorNetwork *network = &state->network;
  g_autoptr (GArray) links = NULL;

  if (network->n_nodes != scene->n_nodes)
    return;
  elector_stage_zones_draw (cr, scene, palette);
  links = elector_stage_scene_list_links (scene, network);
  cairo_save (cr);
  for (guint i = 0; i < links->len; i++)
    draw_line (cr, scene, network, palette, g_array_index (links, ElectorLink, i));
  if (is_one_way (scene, state->config->protocol))
    for (guint i = 0; i < scene->n_nodes; i++)
      draw_direction (cr, scene, network, palette,
                      (ElectorLink) { scene->order[i], scene->order[(i + 1) % scene->n_nodes] });
  for (guint i = 0; i < links->len; i++)
    draw_damage (cr, scene, network, palette, g_array_index (links, ElectorLink, i));
  cairo_restore (cr);
}

/* Returns a hash of all that the links, the zones and the majorities of a cluster depend on. */
guint
elector_stage_hash_faults (const ElectorState *state, const ElectorFocus *focus)
{
  const ElectorNetwork *network = &state->network;
  guint hash = (5381 + network->n_cuts) * 8191 + elector_config_get_need (state->config);
  gboolean has_zones = network->partitioned || elector_config_count_sites (state->config) > 0;

  for (guint i = 0; i < network->n_nodes && has_zones; i++)
    hash = (hash * 8191 + network->groups[i]) * 8191 + state->nodes[i].status.condition;
  for (guint i = 0; i < network->n_cuts; i++)
    hash = (hash * 8191 + network->cuts[i].from) * 8191 + network->cuts[i].to;
  for (guint i = 0; focus != NULL && i < focus->n_majorities; i++)
    hash = hash * 8191 + focus->majorities[i].members;
  return hash * 2 + (focus != NULL && focus->evidence != NULL);
}
