/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/timeline-scene.h"

#include "base/text-template.h"
#include "trace/node-labels.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define TEXT_SIZE ELECTOR_TIMELINE_TEXT_SIZE
#define SIGN_SIZE 13.0
#define HANDLE_SIZE 11.0

/* The lowest band with a word on it, and the room that a word leaves free beside it. */
#define LETTER_HEIGHT 9.0
#define WORD_ROOM 8.0

/* The stripes of a time with several leaders. */
#define STRIPE_WIDTH 4.0
#define STRIPE_PITCH 10.0

/* The head of the line that measures a gap or an overlap, and the dashes of its ends. */
#define MEASURE_HEAD 6.0
#define BOUND_PITCH 6.0

/* The opacity of the shade of a wait, of a time without a leader or with several, and of the tint of a side. */
#define WAIT_ALPHA 0.055
#define VACANT_ALPHA 0.045
#define OVERLAP_ALPHA 0.08
#define SIDE_ALPHA 0.1

/* The thickness of a lane, the height of a wall, and the dashes of a wall and of a lost message. */
#define LANE_THICKNESS 1.25
#define WALL_HEIGHT 8.0
#define WALL_PITCH 10.0
#define LOST_PITCH 7.0
#define MAX_DASHES 48

/* The opacity of faint messages. Where there are more than this many for each pixel, they are paler still. */
#define FAINT_ALPHA 0.25
#define DENSE_ALPHA 0.14
#define DENSE_ARROWS 0.2

/* Arrows are cut off this far outside the picture: cairo cannot draw with very large numbers. */
#define ARROW_REACH 16.0

/* The dashes of a pre-candidate's band. Thinner bands are too small for a pattern. */
#define DASH_LENGTH 4.0
#define DASH_PITCH 7.0
#define PATTERN_HEIGHT 4.0

/* How much of the background covers the fills after the cursor. Edges and words keep their contrast. */
#define VEIL_ALPHA 0.3

static ElectorInk
get_ink (const ElectorPen *pen, gboolean bold, ElectorColor color)
{
  return (ElectorInk) { TEXT_SIZE * pen->text_scale, bold, color, 1 };
}

/* Enlarged text in the lanes shrinks to the room that it has, down to its usual size. */
static ElectorInk
get_lane_ink (const ElectorPen *pen, double room, gboolean bold, ElectorColor color)
{
  return (ElectorInk) { TEXT_SIZE * CLAMP (room / LETTER_HEIGHT, 1, pen->text_scale), bold, color, 1 };
}

static void
paint_mark (ElectorPen *pen, ElectorMark mark, double x, double y)
{
  ElectorSign sign = elector_sign_for_mark (mark, SIGN_SIZE);

  pen->sign (pen, &sign, x, y);
}

static void
fill_part (ElectorPen *pen, ElectorColor color, double alpha, const ElectorBox *whole, const ElectorBox *part)
{
  double left = MAX (whole->x, part->x), right = MIN (whole->x + whole->width, part->x + part->width);
  double top = MAX (whole->y, part->y), bottom = MIN (whole->y + whole->height, part->y + part->height);

  left = elector_pen_snap (pen, left);
  right = elector_pen_snap (pen, right);
  if (right > left && bottom > top)
    elector_pen_fill (pen, color, alpha, left, top, right - left, bottom - top);
}

/* Shades a part of the picture: the waits, the sides that have no wall, the lanes of cut links, and the times with
 * several leaders. To scale, there are no waits, and their shade is for the times without a leader. */
static void
shade (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorBox *part)
{
  static const ElectorColor sides[] = { ELECTOR_COLOR_FOLLOWER, ELECTOR_COLOR_FOCUS, ELECTOR_COLOR_TEAL, ELECTOR_COLOR_PINK };
  double top = scene->reigns_bottom + 1, bottom = scene->by_event ? scene->bottom : scene->height;
  double halo = 0.75 * elector_timeline_scene_get_band_height (scene);

  for (guint i = 0; i < scene->waits->len; i++)
    {
      const ElectorTimelineWait *wait = &g_array_index (scene->waits, ElectorTimelineWait, i);

      fill_part (pen, ELECTOR_COLOR_FOREGROUND, WAIT_ALPHA, &(ElectorBox) { wait->x, top, wait->width, scene->height - top }, part);
    }
  for (guint i = 0; i < scene->reigns->len; i++)
    {
      const ElectorTimelineReign *reign = &g_array_index (scene->reigns, ElectorTimelineReign, i);

      if (reign->n_leaders > 1 || (reign->n_leaders == 0 && !scene->by_event))
        fill_part (pen, reign->n_leaders == 0 ? ELECTOR_COLOR_FOREGROUND : ELECTOR_COLOR_CUT,
                   reign->n_leaders == 0 ? VACANT_ALPHA : scene->by_event ? OVERLAP_ALPHA / 2 : OVERLAP_ALPHA,
                   &(ElectorBox) { reign->x, scene->marks_bottom, reign->width, bottom - scene->marks_bottom }, part);
    }
  for (guint i = 0; i < scene->barriers->len; i++)
    {
      const ElectorTimelineBarrier *tint = &g_array_index (scene->barriers, ElectorTimelineBarrier, i);

      if (tint->kind == ELECTOR_TIMELINE_TINT)
        fill_part (pen, sides[tint->side % G_N_ELEMENTS (sides)], SIDE_ALPHA,
                   &(ElectorBox) { tint->x, tint->y + 1, tint->right - tint->x, scene->row_height - 2 }, part);
      for (guint k = 0; k < G_N_ELEMENTS (tint->lanes) && tint->kind == ELECTOR_TIMELINE_CUT; k++)
        fill_part (pen, ELECTOR_COLOR_CUT, SIDE_ALPHA,
                   &(ElectorBox) { tint->x, tint->lanes[k] - halo, tint->right - tint->x, 2 * halo }, part);
    }
}

/* Erases the lines behind a label. */
static void
clear_behind (ElectorPen *pen, const ElectorTimelineScene *scene, double x, double y, double width, double height)
{
  ElectorBox box = { elector_pen_snap (pen, x), elector_pen_snap (pen, y), ceil (width), height };

  elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, 1, box.x, box.y, box.width, box.height);
  shade (pen, scene, &box);
}

/* The dashes keep their places while the view moves. */
static void
paint_dashes (ElectorPen *pen, const ElectorTimelineScene *scene, ElectorColor color, const ElectorBox *line,
              double length, double pitch)
{
  double left = MAX (line->x, scene->left), right = MIN (line->x + line->width, scene->width);
  double phase = fmod (left - round (elector_timeline_scene_get_x (scene, 0)), pitch);

  for (double x = left - phase; x < right; x += pitch)
    if (x + length > left)
      elector_pen_fill (pen, color, 1, MAX (x, left), line->y, MIN (x + length, right) - MAX (x, left), line->height);
}

/* --- Ruler and names --- */

static void
paint_ruler (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  const ElectorInk ink = get_ink (pen, FALSE, ELECTOR_COLOR_DIM);
  ElectorTime step = scene->tick_step, stop = elector_timeline_scene_get_time (scene, scene->width);

  for (ElectorTime time = (scene->start + step - 1) / step * step; time <= stop; time += step)
    {
      g_autofree char *text = elector_timeline_scene_format_tick (scene, time);
      double x = elector_pen_snap (pen, elector_timeline_scene_get_x (scene, time));

      elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 0.1, x, 4, 1, scene->height - 4);
      elector_pen_write (pen, text, &ink, x + 4, scene->ruler_bottom / 2, 0, scene->width - x - 4);
    }
}

/* Writes the name of each row that has room for one. */
static void
paint_names (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config)
{
  const ElectorInk ink = get_ink (pen, TRUE, ELECTOR_COLOR_FOREGROUND);
  double half_line = 6 * ink.size / TEXT_SIZE, free_from = scene->top - half_line;

  if (!scene->is_leaderless)
    paint_mark (pen, ELECTOR_MARK_CROWN, scene->left - 14, (scene->marks_bottom + scene->reigns_bottom) / 2);
  elector_timeline_paint_client_name (pen, scene);
  for (guint row = 0; row < scene->n_rows; row++)
    {
      double y = elector_timeline_scene_get_row_y (scene, row);
      const char *text = elector_config_name_node (config, elector_timeline_scene_get_node (scene, row));

      if (y - half_line < free_from)
        continue;
      elector_pen_write (pen, text, &ink, scene->left - 7, y, 1, G_MAXDOUBLE);
      free_from = y + half_line + 1;
    }
}

/* --- Bands --- */

static char *
format_with_term (const ElectorConfig *config, const char *subject, guint32 term)
{
  /* Translators: a node or its role, and the term that it is in */
  const char *format = elector_vocabulary_get_word (config, _("%s, term %u"));

  return g_strdup_printf (elector_translate_format ("%s %u", format), subject, term);
}

/* Returns the longest text that fits, or NULL: the word with its term, or the word. */
static char *
choose_word (ElectorPen *pen, const ElectorConfig *config, const char *word, guint32 term, const ElectorInk *ink,
             double room, double *width)
{
  g_autofree char *full = term > 0 ? format_with_term (config, word, term) : NULL;
  const char *forms[] = { full, word };

  for (gsize i = full == NULL; i < G_N_ELEMENTS (forms); i++)
    if ((*width = elector_pen_measure (pen, forms[i], ink, NULL)) <= room)
      return g_strdup (forms[i]);
  return NULL;
}

static ElectorRole
get_role (const ElectorTimelineBand *band)
{
  static const ElectorRole roles[ELECTOR_TIMELINE_N_STATES] = {
    [ELECTOR_TIMELINE_FOLLOWER] = ELECTOR_ROLE_FOLLOWER,
    [ELECTOR_TIMELINE_PRE_CANDIDATE] = ELECTOR_ROLE_PRE_CANDIDATE,
    [ELECTOR_TIMELINE_CANDIDATE] = ELECTOR_ROLE_CANDIDATE,
    [ELECTOR_TIMELINE_LEADER] = ELECTOR_ROLE_LEADER,
  };

  return roles[band->state];
}

static ElectorColor
get_color (const ElectorTimelineBand *band)
{
  return band->is_store && band->state == ELECTOR_TIMELINE_FOLLOWER ? ELECTOR_COLOR_SLATE
                                                                    : elector_color_for_role (get_role (band));
}

/* A follower and a node that is down have only a line. */
static gboolean
is_line (const ElectorTimelineBand *band)
{
  return band->state == ELECTOR_TIMELINE_FOLLOWER || band->state == ELECTOR_TIMELINE_CRASHED;
}

/* The box leaves a gap between terms. */
static ElectorBox
get_box (const ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineBand *band)
{
  double height = elector_timeline_scene_get_band_height (scene);

  return (ElectorBox) { band->x, round (elector_timeline_scene_get_row_y (scene, band->row) - height / 2),
                        MAX (band->width - (band->term > 0 && !is_line (band)), 1), height };
}

/* Fills a part of a band. It is pale after the cursor. */
static void
fill_band (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineBand *band, const ElectorBox *part)
{
  gboolean is_solid = band->state == ELECTOR_TIMELINE_LEADER
                      || (band->state == ELECTOR_TIMELINE_CANDIDATE && part->height < PATTERN_HEIGHT);
  double cursor = scene->cursor < scene->end ? MAX (elector_timeline_scene_get_x (scene, scene->cursor), 0) : scene->width;

  elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, 1, part->x, part->y, part->width, part->height);
  if (band->state == ELECTOR_TIMELINE_PAUSED)
    return;
  elector_pen_fill (pen, get_color (band),
                    is_solid ? 1 : ELECTOR_TINT_ALPHA * (band->state == ELECTOR_TIMELINE_CANDIDATE ? 0.8 : 0.4), part->x,
                    part->y, part->width, part->height);
  fill_part (pen, ELECTOR_COLOR_BACKGROUND, VEIL_ALPHA, &(ElectorBox) { cursor, 0, scene->width - cursor, scene->height },
             part);
}

/* The shape shows the state without its hue. A follower is a line, and a crashed node a dashed one that begins with a
 * bar. A pre-candidate's band has dashes, and a candidate's a frame. A leader's is solid and has a heavy base, and the
 * lane of a paused node runs through an empty frame. */
static void
paint_band (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineBand *band)
{
  ElectorBox box = get_box (pen, scene, band);
  ElectorColor color = band->state == ELECTOR_TIMELINE_PAUSED ? ELECTOR_COLOR_OUTLINE : elector_color_for_line (get_color (band));
  double middle = elector_timeline_scene_get_row_y (scene, band->row);
  double thickness = box.height >= 2 * PATTERN_HEIGHT && !pen->snaps ? LANE_THICKNESS : 1;

  if (band->state == ELECTOR_TIMELINE_CRASHED)
    {
      ElectorBox line = { box.x, round (middle - 0.5), box.width, 1 };

      if (box.height >= PATTERN_HEIGHT)
        paint_dashes (pen, scene, ELECTOR_COLOR_CUT, &line, 2, WALL_PITCH);
      else
        elector_pen_fill (pen, ELECTOR_COLOR_CUT, ELECTOR_LINE_ALPHA, line.x, line.y, line.width, line.height);
      if (box.height >= 2 * PATTERN_HEIGHT && box.x > scene->left)
        elector_pen_fill (pen, ELECTOR_COLOR_CUT, 1, box.x - 1, box.y - 2, 4, box.height + 4);
      return;
    }
  if (is_line (band))
    {
      elector_pen_fill (pen, color, ELECTOR_LINE_ALPHA, box.x,
                        round (middle - 0.5), box.width, thickness);
      return;
    }
  fill_band (pen, scene, band, &box);
  if (band->state == ELECTOR_TIMELINE_PRE_CANDIDATE && box.height >= PATTERN_HEIGHT)
    for (int is_low = FALSE; is_low <= TRUE; is_low++)
      paint_dashes (pen, scene, color, &(ElectorBox) { box.x, box.y + is_low * (box.height - 1), box.width, 1 }, DASH_LENGTH,
                    DASH_PITCH);
  else if (box.height >= PATTERN_HEIGHT || band->state == ELECTOR_TIMELINE_PAUSED)
    elector_pen_frame (pen, color, 1, box.x, box.y, box.width, box.height);
  if (band->state == ELECTOR_TIMELINE_PAUSED || (band->state == ELECTOR_TIMELINE_LEADER && box.height >= PATTERN_HEIGHT))
    elector_pen_fill (pen, color, 1, box.x,
                      band->state == ELECTOR_TIMELINE_PAUSED ? round (middle - 0.5) : box.y + box.height, box.width, 1);
}

/* Returns where a word on a band may begin after the arrows, dots and squares that it meets at x. */
static double
pass_obstacles (const ElectorTimelineScene *scene, const ElectorBox *box, double x, double width)
{
  double after = x;

  for (guint i = 0; i < scene->arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = &g_array_index (scene->arrows, ElectorTimelineArrow, i);
      const ElectorSegment *line = &arrow->line;
      double rise = line->end.y - line->start.y, first, last;

      if (arrow->faint || rise == 0)
        continue;
      first = MAX ((box->y + (rise > 0 ? 1 : box->height - 1) - line->start.y) / rise, 0);
      last = MIN ((box->y + (rise > 0 ? box->height - 1 : 1) - line->start.y) / rise, 1);
      if (first <= last && elector_segment_get_point (line, first).x < x + width + 3)
        after = MAX (after, elector_segment_get_point (line, last).x + 3);
    }
  for (guint i = 0; i < scene->timers->len && scene->by_event; i++)
    {
      const ElectorTimelineTimer *dot = &g_array_index (scene->timers, ElectorTimelineTimer, i);

      if (fabs (elector_timeline_scene_get_timer_y (scene, dot) - box->y - box->height / 2) < 2 && dot->x < x + width + 5)
        after = MAX (after, dot->x + WORD_ROOM);
    }
  for (guint i = 0; i < scene->bars->len; i++)
    {
      const ElectorTimelineBar *bar = &g_array_index (scene->bars, ElectorTimelineBar, i);
      gboolean is_on_lane = fabs (elector_timeline_scene_get_y (scene, bar->operation.node) - box->y - box->height / 2) < 2;

      if (bar->is_tied && is_on_lane && bar->x < x + width + 5)
        after = MAX (after, bar->x + WORD_ROOM);
    }
  return after;
}

/* Returns the first x from which a word of this width meets nothing, or else the start. In a picture that grows, a word
 * stays at the start. */
static double
find_clear_x (const ElectorTimelineScene *scene, const ElectorBox *box, double start, double last, double width)
{
  double x = start, next;

  if (scene->horizon == ELECTOR_NEVER)
    return start;
  while (x <= last && (next = pass_obstacles (scene, box, x, width)) > x)
    x = next;
  return x <= last ? x : start;
}

static void
write_on_band (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineBand *band, const char *text,
               const ElectorInk *ink, double x, double width)
{
  ElectorBox box = get_box (pen, scene, band);

  if (is_line (band))
    clear_behind (pen, scene, x - 3, box.y + 1, width + 6, box.height - 2);
  else
    fill_band (pen, scene, band, &(ElectorBox) { floor (x - 2), box.y + 1, ceil (width + 4), box.height - 2 });
  elector_pen_write (pen, text, ink, x, box.y + box.height / 2, 0, G_MAXDOUBLE);
}

/* A follower needs no word, except once for a server. */
static void
write_band (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
            const ElectorTimelineBand *band)
{
  ElectorBox box = get_box (pen, scene, band);
  gboolean is_up = band->state != ELECTOR_TIMELINE_CRASHED && band->state != ELECTOR_TIMELINE_PAUSED;
  const ElectorInk ink = get_lane_ink (pen, box.height - 3, FALSE,
                                       band->state == ELECTOR_TIMELINE_LEADER    ? ELECTOR_COLOR_ON_LEADER
                                       : band->state == ELECTOR_TIMELINE_CRASHED ? ELECTOR_COLOR_CUT
                                       : is_up && !is_line (band)                ? ELECTOR_COLOR_FOREGROUND
                                                                                 : ELECTOR_COLOR_DIM);
  double x = box.x + (scene->by_event || is_line (band) ? WORD_ROOM + 1 : WORD_ROOM / 2), width;
  double end = box.x + box.width - WORD_ROOM / 2;
  const char *word = band->failed ? _("Error")
                     : is_up      ? elector_node_label_get_legend (config, band->node, get_role (band))
                                  : elector_condition_to_text (band->state == ELECTOR_TIMELINE_CRASHED
                                                                 ? ELECTOR_CONDITION_CRASHED : ELECTOR_CONDITION_PAUSED);
  gboolean continues = (const void *) band != scene->bands->data && band[-1].row == band->row && band[-1].state == band->state;
  g_autofree char *text = NULL;

  if (box.height < LETTER_HEIGHT || scene->nodes_per_row > 1 || end - x < 6
      || (band->state == ELECTOR_TIMELINE_FOLLOWER && (!band->is_store || continues)))
    return;
  if (band->value[0] != '\0' && (width = elector_pen_measure (pen, band->value, &ink, NULL)) <= end - x - 3)
    {
      write_on_band (pen, scene, band, band->value, &ink, end - width - 3, width); /* clear of a timeout's dot */
      end -= width + WORD_ROOM;
    }
  text = choose_word (pen, config, word, is_up && !is_line (band) ? band->term : 0, &ink, end - x, &width);
  if (text != NULL)
    write_on_band (pen, scene, band, text, &ink, find_clear_x (scene, &box, x, end - width, width), width);
}

/* --- Who is in charge --- */

static char *
add_duration (const char *text, const ElectorTimelineReign *reign)
{
  g_autofree char *duration = elector_timeline_format_period (reign->duration);

  return reign->duration > 0 ? g_strconcat (text, " · ", duration, NULL) : g_strdup (text);
}

static char *
format_leaders (const ElectorTimelineReign *reign, const ElectorConfig *config)
{
  g_autofree char *leader = NULL;

  if (reign->n_leaders == 0)
    return g_strdup (elector_vocabulary_get_word (config, reign->gap == ELECTOR_GAP_PAUSED  ? _("Leader paused")
                                                          : reign->gap == ELECTOR_GAP_MIXED ? _("No active leader")
                                                                                            : _("No leader")));
  if (reign->n_leaders > 1)
    return elector_vocabulary_reword (config, g_strdup_printf (_("%u leaders"), reign->n_leaders));
  leader = elector_config_title_node (config, reign->leader);
  if (reign->has_old_leader)
    /* Translators: %s is a node, like "Node 3" */
    return elector_vocabulary_reword (config, g_strdup_printf (_("%s, beside an old leader"), leader));
  if (reign->term == 0)
    return g_steal_pointer (&leader);
  return format_with_term (config, leader, reign->term);
}

/* Returns the full label, like "Node 5 · 2.1 s". */
char *
elector_timeline_reign_format (const ElectorTimelineReign *reign, const ElectorConfig *config)
{
  g_autofree char *leaders = format_leaders (reign, config);

  return add_duration (leaders, reign);
}

/* Writes the longest label that fits. A bare id is never next to a duration, which would be hard to read. Returns
 * its width, or 0 if none fits. */
static double
write_reign (ElectorPen *pen, const ElectorConfig *config, const ElectorTimelineReign *reign, double middle)
{
  const ElectorInk ink = get_ink (pen, TRUE, reign->n_leaders == 0   ? ELECTOR_COLOR_DIM
                                             : reign->n_leaders == 1 ? ELECTOR_COLOR_ON_LEADER
                                                                     : ELECTOR_COLOR_WARNING);
  g_autoptr (GPtrArray) labels = g_ptr_array_new_with_free_func (g_free);
  double width = 0, room = reign->label_width > 0 ? reign->label_width : reign->width;

  g_ptr_array_add (labels, elector_timeline_reign_format (reign, config));
  if (reign->n_leaders == 1)
    {
      g_autofree char *leader = elector_config_title_node (config, reign->leader);

      g_ptr_array_add (labels, add_duration (leader, reign));
      g_ptr_array_add (labels, g_steal_pointer (&leader));
    }
  else if (reign->duration > 0)
    g_ptr_array_add (labels, reign->n_leaders == 0 ? elector_timeline_format_period (reign->duration)
                                                   : format_leaders (reign, config));
  for (guint i = 0; i < labels->len && width == 0; i++)
    width = elector_pen_write (pen, labels->pdata[i], &ink, reign->x + 5, middle, 0, room - WORD_ROOM);
  if (reign->n_leaders == 1 && width == 0 && reign->allows_bare_id)
    width = elector_pen_write (pen, elector_config_name_node (config, reign->leader), &ink, reign->x + 4, middle, 0,
                               room - 6);
  return width;
}

/* Paints it in a bar: gold where one node leads, and hollow where none does. Where several can do harm, it is outlined in the
 * color of warnings, and striped behind its label. */
void
elector_timeline_paint_reign (ElectorPen *pen, const ElectorConfig *config, const ElectorTimelineReign *reign, double y,
                              double height)
{
  const double x = reign->x, corner = MIN (4, reign->width / 2);
  double label;

  if (reign->n_leaders == 1)
    elector_pen_fill_edged (pen, ELECTOR_COLOR_LEADER, x, y, reign->width, height, corner);
  else
    pen->box (pen, reign->n_leaders == 0 ? ELECTOR_COLOR_OUTLINE : ELECTOR_COLOR_WARNING, 1, x, y, reign->width, height,
              corner, TRUE);
  label = write_reign (pen, config, reign, y + height / 2);
  for (double stripe = x + (label > 0 ? ceil (label) + STRIPE_PITCH : 2);
       reign->n_leaders > 1 && stripe + STRIPE_WIDTH < x + reign->width; stripe += STRIPE_PITCH)
    elector_pen_fill (pen, ELECTOR_COLOR_WARNING, 0.6, stripe, y, STRIPE_WIDTH, height);
}

/* --- Gaps and overlaps --- */

static void
draw_measure_head (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  cairo_move_to (cr, 0, 0);
  cairo_line_to (cr, -self->size, -self->size / 2);
  cairo_line_to (cr, -self->size, self->size / 2);
  elector_palette_set_source (palette, cr, self->color, 1);
  cairo_fill (cr);
}

static ElectorSign
get_measure_head (ElectorColor color, gboolean points_left)
{
  return (ElectorSign) { .draw = draw_measure_head, .size = MEASURE_HEAD, .reach = MEASURE_HEAD, .color = color,
                         .angle = points_left ? 180 : 0 };
}

static void
draw_measure (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  elector_palette_set_source (palette, cr, self->color, 1);
  cairo_rectangle (cr, 2 - self->size / 2, -0.5, self->size - 4, 1);
  cairo_fill (cr);
  for (int is_left = FALSE; is_left <= TRUE; is_left++)
    {
      ElectorSign head = get_measure_head (self->color, is_left);

      cairo_translate (cr, is_left ? -self->size : self->size / 2, 0);
      elector_sign_draw (&head, cr, palette);
    }
}

/* The line that measures a gap or an overlap, for a legend. */
ElectorSign
elector_timeline_get_gap_sign (void)
{
  return (ElectorSign) { .draw = draw_measure, .size = 18, .reach = 10, .color = ELECTOR_COLOR_FOREGROUND };
}

/* Returns the longest label that fits into the line of a gap or an overlap, or NULL. */
static char *
choose_measure (ElectorPen *pen, const ElectorConfig *config, const ElectorTimelineReign *reign, const ElectorInk *ink,
                double *width)
{
  g_autofree char *full = elector_timeline_reign_format (reign, config);
  g_autofree char *brief = reign->duration > 0 ? elector_timeline_format_period (reign->duration) : g_strdup (full);
  const char *const texts[] = { full, brief };

  for (guint i = 0; i < G_N_ELEMENTS (texts) && reign->width > 4 * MEASURE_HEAD; i++)
    if ((*width = elector_pen_measure (pen, texts[i], ink, NULL) + WORD_ROOM) + 2 * MEASURE_HEAD + 4 <= reign->width)
      return g_strdup (texts[i]);
  return NULL;
}

gboolean
elector_timeline_measure_has_label (ElectorPen *pen, const ElectorConfig *config, const ElectorTimelineReign *reign)
{
  const ElectorInk ink = get_ink (pen, TRUE, ELECTOR_COLOR_FOREGROUND);
  double width;
  g_autofree char *text = choose_measure (pen, config, reign, &ink, &width);

  return text != NULL;
}

static ElectorColor
get_measure_color (const ElectorTimelineReign *reign)
{
  return reign->n_leaders == 0 ? ELECTOR_COLOR_FOREGROUND : ELECTOR_COLOR_CUT;
}

/* Whether the beginning or the end of a gap or an overlap is in view. */
static gboolean
shows_bound (const ElectorTimelineScene *scene, const ElectorTimelineReign *reign, gboolean is_left)
{
  return is_left ? reign->x > scene->left || scene->start == 0
                 : reign->duration > 0 && reign->x + reign->width < scene->width;
}

/* Paints a line with heads at its ends, as in a technical drawing. */
void
elector_timeline_paint_dimension (ElectorPen *pen, ElectorColor color, double left, double right, double y,
                                  gboolean has_left_head, gboolean has_right_head)
{
  elector_pen_fill (pen, color, 1, left, y - (pen->snaps ? 0 : 0.5), right - left, 1);
  for (int is_left = FALSE; is_left <= TRUE && right - left >= 2 * MEASURE_HEAD + 2; is_left++)
    {
      ElectorSign head = get_measure_head (color, is_left);

      if (is_left ? has_left_head : has_right_head)
        pen->sign (pen, &head, elector_pen_snap (pen, is_left ? left : right), y + (pen->snaps ? 0.5 : 0));
    }
}

/* In a picture that grows, the label stays at the start of the line. */
static void
paint_measure (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
               const ElectorTimelineReign *reign)
{
  const ElectorInk ink = get_ink (pen, TRUE, get_measure_color (reign));
  double width, x, y = (scene->marks_bottom + scene->reigns_bottom) / 2;
  g_autofree char *text = choose_measure (pen, config, reign, &ink, &width);

  elector_timeline_paint_dimension (pen, ink.color, reign->x, reign->x + reign->width, elector_pen_snap (pen, y),
                                    shows_bound (scene, reign, TRUE), shows_bound (scene, reign, FALSE));
  if (text == NULL)
    return;
  x = reign->x + (elector_timeline_scene_get_margin (scene) > 0 ? MEASURE_HEAD + 4 : (reign->width - width) / 2);
  clear_behind (pen, scene, x, scene->marks_bottom, width, scene->reigns_bottom - scene->marks_bottom);
  elector_pen_write (pen, text, &ink, x + WORD_ROOM / 2, y, 0, G_MAXDOUBLE);
}

/* Dashed lines lead from the ends of a gap or an overlap down through the lanes. */
static void
paint_bounds (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineReign *reign)
{
  for (int is_left = FALSE; is_left <= TRUE; is_left++)
    for (double y = scene->reigns_bottom; y + BOUND_PITCH / 2 < scene->height && shows_bound (scene, reign, is_left);
         y += BOUND_PITCH)
      elector_pen_fill (pen, get_measure_color (reign), 0.45, is_left ? reign->x : reign->x + reign->width - 1, y, 1,
                        BOUND_PITCH / 2);
}

/* --- Marks, waits and walls --- */

/* A fault is a line through all lanes, and its name is a label. A verdict has a sign. */
static void
paint_marks (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  double bottom = scene->by_event ? scene->bottom : scene->height;
  double guarantee_x = -G_MAXDOUBLE; /* No other sign may cover that of a violated guarantee. */

  for (guint i = 0; i < scene->breaks->len; i++)
    {
      const ElectorTimelineBreak *seen = &g_array_index (scene->breaks, ElectorTimelineBreak, i);

      elector_pen_fill (pen, seen->promise ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_WARNING, 0.9, seen->x,
                        (scene->by_event ? bottom : scene->marks_bottom - 2) - 2.5 * seen->track, seen->width, 1.5);
    }
  for (guint i = 0; i < scene->marks->len; i++)
    {
      const ElectorTimelineMark *mark = &g_array_index (scene->marks, ElectorTimelineMark, i);
      ElectorSign sign = elector_sign_for_mark (mark->kind, SIGN_SIZE);
      gboolean is_fault = mark->kind == ELECTOR_MARK_FAULT;
      double x = elector_pen_snap (pen, mark->x), top = scene->marks_bottom - 2 * is_fault;

      if ((is_fault || !scene->by_event) && !mark->has_span)
        elector_pen_fill (pen, sign.color, is_fault ? 0.55 : mark->kind >= ELECTOR_MARK_BROKEN ? 0.5 : 0.25,
                          x - (pen->snaps ? 0 : 0.5), top, 1, bottom - top);
      if (!is_fault && x != guarantee_x)
        pen->sign (pen, &sign, x, elector_timeline_scene_get_mark_y (scene, mark));
      if (mark->kind == ELECTOR_MARK_BROKEN_PROMISE)
        guarantee_x = x;
    }
}

/* Names of violations and their signs stand beside and above a wait's length, so the length is never bare. */
static void
write_waits (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  const ElectorInk ink = get_ink (pen, FALSE, ELECTOR_COLOR_FOREGROUND);

  for (guint i = 0; i < scene->waits->len; i++)
    {
      const ElectorTimelineWait *seen = &g_array_index (scene->waits, ElectorTimelineWait, i);
      g_autofree char *length = elector_timeline_format_wait (seen->wait.duration);
      /* Translators: the length of a stretch that a diagram has folded; keep it short */
      g_autofree char *text = g_strdup_printf (_("wait %s"), length);
      double left = seen->x, right = seen->x + seen->width, reach = elector_pen_measure (pen, text, &ink, NULL) / 2;

      if (elector_timeline_scene_get_margin (scene) == 0)
        {
          left = MAX (left, scene->left);
          right = MIN (right, scene->width);
        }
      /* An edge of the view would turn "wait 418 ms" into "18 ms". */
      if ((left + right) / 2 - reach >= scene->left && (left + right) / 2 + reach <= scene->width)
        elector_pen_write (pen, text, &ink, (left + right) / 2, scene->bottom + 0.75 * ink.size, 0.5, right - left);
    }
}

static void
draw_wait (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  cairo_rectangle (cr, -self->size / 2, -self->size / 2, self->size, self->size);
  elector_palette_set_source (palette, cr, self->color, 2 * WAIT_ALPHA);
  cairo_fill (cr);
}

/* The shade of a wait, for a legend. */
ElectorSign
elector_timeline_get_wait_sign (void)
{
  return (ElectorSign) { .draw = draw_wait, .size = 14, .reach = 8, .color = ELECTOR_COLOR_FOREGROUND };
}

/* Likewise the tint on the lanes of a cut link. */
ElectorSign
elector_timeline_get_cut_sign (void)
{
  return (ElectorSign) { .draw = draw_wait, .size = 14, .reach = 8, .color = ELECTOR_COLOR_CUT };
}

static void
draw_wall (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  cairo_rectangle (cr, -self->size / 2, -WALL_HEIGHT / 2, self->size, WALL_HEIGHT);
  elector_palette_set_source (palette, cr, ELECTOR_COLOR_CUT, 0.16);
  cairo_fill (cr);
  cairo_rectangle (cr, -self->size / 2 + 1, -1, WALL_PITCH - 4, 2);
  cairo_rectangle (cr, -self->size / 2 + 1 + WALL_PITCH, -1, WALL_PITCH - 4, 2);
  elector_palette_set_source (palette, cr, ELECTOR_COLOR_CUT, 1);
  cairo_fill (cr);
}

/* Likewise a piece of a wall. */
ElectorSign
elector_timeline_get_wall_sign (void)
{
  return (ElectorSign) { .draw = draw_wall, .size = 18, .reach = 10 };
}

/* A cut link is a broken line between two dots, which stand on its lanes. */
static void
paint_tie (ElectorPen *pen, const ElectorTimelineBarrier *cut, double half)
{
  double x = elector_pen_snap (pen, cut->tie_x);

  for (guint i = 0; i < G_N_ELEMENTS (cut->lanes); i++)
    {
      double end = elector_pen_snap (pen, i == 0 ? cut->y - half : cut->y + half);

      elector_pen_fill (pen, ELECTOR_COLOR_CUT, 1, x - 1, MIN (end, cut->lanes[i]), 2, fabs (end - cut->lanes[i]));
      elector_pen_fill (pen, ELECTOR_COLOR_CUT, 1, x - half, end - 1, 2 * half, 2);
      pen->box (pen, ELECTOR_COLOR_CUT, 1, x - half, cut->lanes[i] - half, 2 * half, 2 * half, half, FALSE);
    }
}

/* A wall is a dashed band. */
static void
paint_barriers (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  const ElectorBox picture = { scene->left, 0, scene->width - scene->left, scene->height };

  for (guint i = 0; i < scene->barriers->len; i++)
    {
      const ElectorTimelineBarrier *part = &g_array_index (scene->barriers, ElectorTimelineBarrier, i);
      double y = elector_pen_snap (pen, part->y), width = part->right - part->x;
      double half = MIN (WALL_HEIGHT, scene->row_height / 3) / 2;

      if (part->kind == ELECTOR_TIMELINE_WALL)
        {
          fill_part (pen, ELECTOR_COLOR_CUT, 0.16, &(ElectorBox) { part->x, y - half, width, 2 * half }, &picture);
          paint_dashes (pen, scene, ELECTOR_COLOR_CUT, &(ElectorBox) { part->x, y - 1, width, 2 }, WALL_PITCH - 4, WALL_PITCH);
        }
      else if (part->kind == ELECTOR_TIMELINE_CUT)
        paint_tie (pen, part, half);
    }
}

static void
paint_writes (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  for (guint i = 0; i < scene->writes->len; i++)
    {
      const ElectorTimelineWrite *seen = &g_array_index (scene->writes, ElectorTimelineWrite, i);
      double size = MIN (7, scene->row_height);
      double y = elector_timeline_scene_get_y (scene, seen->write.node) - (seen->is_on_band ? elector_timeline_scene_get_band_height (scene) / 2 : 0);

      pen->box (pen, seen->write.kind >= ELECTOR_STORY_WRITE_REJECTED ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_FOREGROUND, 1,
                elector_pen_snap (pen, seen->x - size / 2),
                elector_pen_snap (pen, y - size / 2), size, size, 0, FALSE);
    }
}

/* --- Messages --- */

/* Cuts off what lies too far outside. Returns whether anything is left. */
static gboolean
clip_line (const ElectorTimelineScene *scene, ElectorSegment *line)
{
  const double low = scene->left - ARROW_REACH, high = scene->width + ARROW_REACH;
  ElectorSegment whole = *line;
  double length = whole.end.x - whole.start.x;

  if (whole.end.x < low || whole.start.x > high)
    return FALSE;
  if (whole.start.x < low)
    line->start = elector_segment_get_point (&whole, (low - whole.start.x) / length);
  if (whole.end.x > high)
    line->end = elector_segment_get_point (&whole, (high - whole.start.x) / length);
  return TRUE;
}

static void
paint_lost (ElectorPen *pen, const ElectorSign *message, const ElectorSegment *line, double thickness)
{
  double length = hypot (line->end.x - line->start.x, line->end.y - line->start.y);
  double pitch = MAX (LOST_PITCH, length / MAX_DASHES);
  ElectorSign cross = elector_sign_for_mark (ELECTOR_MARK_LOST, MAX (SIGN_SIZE - 2, round (9 * pen->text_scale)));

  pen->push (pen, line->start.x, line->start.y, elector_segment_get_angle (line));
  for (double x = 0; x < length - 3; x += pitch)
    elector_pen_fill (pen, elector_color_for_line (message->color), ELECTOR_LINE_ALPHA, x, -thickness / 2,
                      MIN (pitch * 0.6, length - 3 - x), thickness);
  pen->pop (pen);
  pen->box (pen, ELECTOR_COLOR_BACKGROUND, 0.85, line->end.x - 5, line->end.y - 5, 10, 10, 5, FALSE); /* on a wall */
  pen->sign (pen, &cross, line->end.x, line->end.y);
}

static void
draw_arrow (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  ElectorSign head = elector_sign_get_head (self, 0);

  elector_palette_set_source (palette, cr, head.color, 1);
  cairo_rectangle (cr, -self->size / 2, -0.75, self->size - head.size, 1.5);
  cairo_fill (cr);
  cairo_translate (cr, self->size / 2, 0);
  elector_sign_draw (&head, cr, palette);
}

/* The arrow of a message. It has no heart to tell a heartbeat from a refusal, so only a refusal is red. */
ElectorSign
elector_timeline_get_arrow_sign (const ElectorProtocol *protocol, guint type, guint flags)
{
  ElectorSign message = elector_sign_for_message (protocol, type, flags, ELECTOR_TIMELINE_MESSAGE_SIZE);

  return (ElectorSign) { .draw = draw_arrow, .size = 18, .reach = 10, .hollow = message.hollow,
                         .color = message.color == ELECTOR_COLOR_HEARTBEAT ? ELECTOR_COLOR_SLATE : message.color };
}

static void
paint_arrow (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineArrow *arrow,
             const ElectorSign *message, gboolean strong)
{
  ElectorSegment line = arrow->line;
  double weight = MAX (pen->text_scale / 1.25, 1); /* for a projector */
  double alpha = scene->arrows->len > DENSE_ARROWS * scene->width && line.start.x != line.end.x ? DENSE_ALPHA : FAINT_ALPHA;

  if (!clip_line (scene, &line))
    return;
  if (arrow->faint && line.start.x != line.end.x)
    {
      elector_pen_arrow (pen, message, &line, 1, alpha, FALSE);
      return;
    }
  if (arrow->faint)
    {
      elector_pen_fill (pen, elector_color_for_line (message->color), alpha, elector_pen_snap (pen, line.start.x),
                        MIN (line.start.y, line.end.y), 1, fabs (line.end.y - line.start.y));
      return;
    }
  if (arrow->fate == ELECTOR_TIMELINE_LOST)
    paint_lost (pen, message, &line, (strong ? 2.5 : 1.1) * weight);
  else
    elector_pen_arrow (pen, message, &line, (strong ? 2.5 : 1.4) * weight, strong || scene->by_event ? 1 : ELECTOR_LINE_ALPHA,
                       arrow->fate == ELECTOR_TIMELINE_ARRIVED);
}

/* Paints messages as arrows, the faint ones first. strong: highlight them. */
void
elector_timeline_paint_arrows (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorProtocol *protocol,
                               const ElectorTimelineArrow *arrows, guint n_arrows, gboolean strong)
{
  pen->clip (pen, scene->left, 0, scene->width - scene->left, scene->height);
  for (int faint = TRUE; faint >= FALSE; faint--)
    for (guint i = 0; i < n_arrows; i++)
      if (arrows[i].faint == faint)
        {
          ElectorSign message = elector_timeline_get_arrow_sign (protocol, arrows[i].type, arrows[i].flags);

          paint_arrow (pen, scene, &arrows[i], &message, strong);
        }
  pen->unclip (pen);
}

/* --- All of it --- */

void
elector_timeline_paint_lanes (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config)
{
  paint_names (pen, scene, config);
  pen->clip (pen, scene->left - scene->by_event, 0, scene->width, scene->height);
  if (!scene->by_event)
    paint_ruler (pen, scene);
  shade (pen, scene, &(ElectorBox) { scene->left, 0, scene->width - scene->left, scene->height });
  write_waits (pen, scene);
  for (guint i = 0; i < scene->reigns->len && !scene->by_event; i++)
    {
      const ElectorTimelineReign *reign = &g_array_index (scene->reigns, ElectorTimelineReign, i);

      if (reign->n_leaders != 1 && reign->width >= 4 * MEASURE_HEAD)
        paint_bounds (pen, scene, reign);
    }
  paint_marks (pen, scene);
  for (guint i = 0; i < scene->reigns->len; i++)
    {
      const ElectorTimelineReign *reign = &g_array_index (scene->reigns, ElectorTimelineReign, i);

      if (reign->n_leaders == 1)
        elector_timeline_paint_reign (pen, config, reign, scene->marks_bottom, scene->reigns_bottom - scene->marks_bottom);
      else
        paint_measure (pen, scene, config, reign);
    }
  for (guint i = 0; i < scene->bands->len; i++)
    paint_band (pen, scene, &g_array_index (scene->bands, ElectorTimelineBand, i));
  /* The words on a line must not hide the arrows that end there. */
  for (guint i = 0; i < scene->bands->len; i++)
    if (is_line (&g_array_index (scene->bands, ElectorTimelineBand, i)))
      write_band (pen, scene, config, &g_array_index (scene->bands, ElectorTimelineBand, i));
  paint_barriers (pen, scene);
  elector_timeline_paint_client_ties (pen, scene);
  pen->unclip (pen);
}

/* Returns whether a label is whole in the view, since a part like "2 crashes" for node 12 would mislead. One that an
 * edge cuts moves in if there is room, except that of a message, which would leave its arrow. */
static gboolean
fit_label (const ElectorTimelineScene *scene, const GArray *labels, ElectorTimelineLabelKind kind, ElectorBox *box)
{
  double shift = CLAMP (box->x, scene->left - 5, scene->width + 3 - box->width) - box->x;
  ElectorBox gained = { shift > 0 ? box->x + box->width + 0.1 : box->x + shift - 0.1, box->y, fabs (shift), box->height };

  box->x += shift;
  return shift == 0
         || (kind != ELECTOR_TIMELINE_LABEL_MESSAGE && fabs (shift) < box->width * (shift > 0 ? 0.5 : 0.9)
             && !elector_timeline_labels_cover (labels, &gained));
}

void
elector_timeline_paint_words (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
                              const GArray *labels)
{
  pen->clip (pen, scene->left - 3, 0, scene->width, scene->height);
  for (guint i = 0; i < scene->bands->len; i++)
    if (!is_line (&g_array_index (scene->bands, ElectorTimelineBand, i)))
      write_band (pen, scene, config, &g_array_index (scene->bands, ElectorTimelineBand, i));
  elector_timeline_paint_timers (pen, scene);
  paint_writes (pen, scene);
  elector_timeline_paint_client (pen, scene);
  for (guint i = 0; i < labels->len; i++)
    {
      const ElectorTimelineLabel *label = &g_array_index (labels, ElectorTimelineLabel, i);
      ElectorBox place = label->box;
      const ElectorBox *box = &place;

      if (!fit_label (scene, labels, label->kind, &place))
        continue;
      if (label->kind == ELECTOR_TIMELINE_LABEL_CLIENT)
        {
          if (elector_timeline_label_is_beside_bars (label, scene))
            clear_behind (pen, scene, box->x, box->y + 1, box->width, box->height - 1);
          elector_timeline_paint_client_label (pen, scene, label);
        }
      else if (label->text[0] == '\0')
        paint_mark (pen, ELECTOR_MARK_FAULT, box->x + box->width / 2, box->y + box->height / 2);
      else
        {
          clear_behind (pen, scene, box->x + 1, box->y + 1, box->width - 2, box->height - 1);
          elector_pen_write (pen, label->text, &label->ink, box->x + box->width / 2, box->y + box->height / 2, 0.5,
                             G_MAXDOUBLE);
        }
    }
  pen->unclip (pen);
}

/* labels: from elector_timeline_place_labels(). */
void
elector_timeline_paint (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
                        const GArray *labels)
{
  elector_timeline_paint_lanes (pen, scene, config);
  elector_timeline_paint_arrows (pen, scene, config->protocol,
                                 (const ElectorTimelineArrow *) (gpointer) scene->arrows->data, scene->arrows->len,
                                 FALSE);
  elector_timeline_paint_words (pen, scene, config, labels);
}

/* The scene must have a cursor. */
void
elector_timeline_paint_cursor (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  double x = elector_timeline_scene_get_x (scene, scene->cursor), bottom = scene->ruler_bottom;

  if (x < scene->left - 1 || x > scene->width)
    return;
  x = elector_pen_snap (pen, x);
  pen->box (pen, ELECTOR_COLOR_FOREGROUND, 1, x - HANDLE_SIZE / 2, bottom - HANDLE_SIZE, HANDLE_SIZE,
            HANDLE_SIZE, 3, FALSE);
  elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 1, x - 1, bottom - 2, 2, scene->height - bottom + 2);
}
