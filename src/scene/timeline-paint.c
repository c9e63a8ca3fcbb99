/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/timeline-scene.h"

#include "base/text-template.h"
#include "trace/node-labels.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define TEXT_SIZE ELECTOR_TIMELINE_TEXT_SIZE
#define SIGN_SIZE 13.0
#define HANDLE_SIZE 11.0

/* The lowest band with a letter on it, and the room that a word leaves free beside it. */
#define LETTER_HEIGHT 9.0
#define WORD_ROOM 8.0

/* The stripes of a time with several leaders. */
#define STRIPE_WIDTH 4.0
#define STRIPE_PITCH 10.0

/* The head of the line that measures a gap or an overlap, and the dashes of its ends. */
#define MEASURE_HEAD 6.0
#define BOUND_PITCH 6.0

/* A gap of one pixel has a label only in a picture with fewer periods than this. */
#define MAX_THIN_LABELS 16

/* The opacity of faint messages. Where there are more than this many for each pixel, they are paler still. */
#define FAINT_ALPHA 0.25
#define DENSE_ALPHA 0.14
#define DENSE_ARROWS 0.2

/* Arrows are cut off this far outside the picture: cairo cannot draw with very large numbers. */
#define ARROW_REACH 16.0

/* The dashes of a candidate's band. Thinner bands are too small for a pattern. */
#define DASH_LENGTH 7.0
#define DASH_PITCH 11.0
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

/* Shades a part of the lanes where it has no leader, or several. */
static void
shade (ElectorPen *pen, const ElectorTimelineScene *scene, double x, double y, double width, double height)
{
  for (guint i = 0; i < scene->reigns->len; i++)
    {
      const ElectorTimelineReign *reign = &g_array_index (scene->reigns, ElectorTimelineReign, i);
      double from = MAX (reign->x, x), to = MIN (reign->x + reign->width, x + width);

      if (reign->n_leaders != 1 && to > from)
        elector_pen_fill (pen, reign->n_leaders == 0 ? ELECTOR_COLOR_FOREGROUND : ELECTOR_COLOR_CUT,
                          reign->n_leaders == 0 ? 0.045 : 0.08, from, y, to - from, height);
    }
}

/* Erases the lines behind a label. */
void
elector_timeline_clear_behind (ElectorPen *pen, const ElectorTimelineScene *scene, double x, double y, double width,
                               double height)
{
  x = elector_pen_snap (pen, x);
  y = elector_pen_snap (pen, y);
  width = ceil (width);
  elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, 1, x, y, width, height);
  shade (pen, scene, x, y, width, height);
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

  elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, 1, 0, 0, scene->left, scene->height);
  paint_mark (pen, ELECTOR_MARK_CROWN, scene->left - 14, (scene->marks_bottom + scene->reigns_bottom) / 2);
  for (guint row = 0; row < scene->n_rows; row++)
    {
      double y = elector_timeline_scene_get_row_y (scene, row);
      const char *text = elector_config_name_node (config, row * scene->nodes_per_row + 1);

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

/* Writes the longest text that fits: the word with its term, the word, or its first letter. Only a term needs config. */
static void
write_word (ElectorPen *pen, const ElectorConfig *config, const char *word, guint32 term, const ElectorInk *ink,
            double x, double y, double room)
{
  char letter[8] = { 0 };

  if (term > 0)
    {
      g_autofree char *text = format_with_term (config, word, term);

      if (elector_pen_write (pen, text, ink, x, y, 0, room) > 0)
        return;
    }
  if (elector_pen_write (pen, word, ink, x, y, 0, room) > 0)
    return;
  g_unichar_to_utf8 (g_unichar_toupper (g_utf8_get_char (word)), letter);
  elector_pen_write (pen, letter, ink, x, y, 0, room);
}

/* Paints a crashed node as a thin line, and a paused node as an empty frame. */
static void
paint_gap (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineBand *band, gboolean has_word)
{
  double height = elector_timeline_scene_get_band_height (scene);
  double middle = elector_timeline_scene_get_row_y (scene, band->row);
  gboolean crashed = band->state == ELECTOR_TIMELINE_CRASHED;
  ElectorCondition condition = crashed ? ELECTOR_CONDITION_CRASHED : ELECTOR_CONDITION_PAUSED;
  ElectorInk ink = get_lane_ink (pen, height, FALSE, crashed ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_DIM);
  const char *word = band->failed ? _("Error") : elector_condition_to_text (condition);
  double width;

  if (crashed)
    elector_pen_fill (pen, ELECTOR_COLOR_CUT, ELECTOR_LINE_ALPHA, band->x, elector_pen_snap (pen, middle), band->width,
                      1);
  else
    elector_pen_frame (pen, ELECTOR_COLOR_OUTLINE, 1, band->x, elector_pen_snap (pen, middle - height / 2),
                       band->width, height);
  if (!has_word || band->width <= 2 * WORD_ROOM)
    return;
  width = elector_pen_measure (pen, word, &ink, NULL) + WORD_ROOM;
  if (crashed && width <= band->width)
    elector_timeline_clear_behind (pen, scene, band->x + 1, middle - height / 2, width, height);
  if (!crashed || width <= band->width)
    write_word (pen, NULL, word, 0, &ink, band->x + 4, middle, band->width - WORD_ROOM);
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

static gboolean
is_gap (const ElectorTimelineBand *band)
{
  return band->state == ELECTOR_TIMELINE_CRASHED || band->state == ELECTOR_TIMELINE_PAUSED;
}

static double
get_band_top (const ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineBand *band)
{
  return elector_pen_snap (pen, elector_timeline_scene_get_row_y (scene, band->row)
                                  - elector_timeline_scene_get_band_height (scene) / 2);
}

/* Leaves a gap between terms. */
static double
get_band_width (const ElectorTimelineBand *band)
{
  return MAX (band->width - (band->term > 0), 1);
}

static void
fill_band (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineBand *band)
{
  double height = elector_timeline_scene_get_band_height (scene);
  gboolean is_solid = band->state == ELECTOR_TIMELINE_LEADER
                      || (band->state == ELECTOR_TIMELINE_CANDIDATE && height < PATTERN_HEIGHT);

  if (band->state != ELECTOR_TIMELINE_CRASHED)
    elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, 1, band->x, get_band_top (pen, scene, band), band->width, height);
  if (!is_gap (band))
    elector_pen_fill (pen, get_color (band), is_solid ? 1 : ELECTOR_TINT_ALPHA * 0.8, band->x,
                      get_band_top (pen, scene, band), get_band_width (band), height);
}

/* The dashes stay where they are in time while the view moves. */
static void
paint_dashes (ElectorPen *pen, const ElectorTimelineScene *scene, double left, double right, double y, double height)
{
  double phase = fmod (left - round (elector_timeline_scene_get_x (scene, 0)), DASH_PITCH);

  if (right - left < DASH_PITCH)
    elector_pen_fill (pen, ELECTOR_COLOR_CANDIDATE, 1, left, y, right - left, height);
  else
    for (double x = left - phase; x < right; x += DASH_PITCH)
      if (x + DASH_LENGTH > left)
        elector_pen_fill (pen, ELECTOR_COLOR_CANDIDATE, 1, MAX (x, left), y,
                          MIN (x + DASH_LENGTH, right) - MAX (x, left), height);
}

/* The edges show the role without its hue: a follower is underlined, a pre-candidate has dashes below it, a candidate
 * above and below it, and a leader has a heavy line on both sides. */
static void
paint_edges (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineBand *band)
{
  ElectorColor color = elector_color_for_line (get_color (band));
  double height = elector_timeline_scene_get_band_height (scene), top = get_band_top (pen, scene, band);
  double width = get_band_width (band), thickness = height >= 2 * PATTERN_HEIGHT ? 2 : 1;

  if (band->state == ELECTOR_TIMELINE_FOLLOWER || height < PATTERN_HEIGHT)
    elector_pen_fill (pen, color, ELECTOR_LINE_ALPHA, band->x, top + height - 1, width, 1);
  else if (band->state == ELECTOR_TIMELINE_LEADER)
    {
      elector_pen_fill (pen, color, 1, band->x, top - 1, width, 2);
      elector_pen_fill (pen, color, 1, band->x, top + height - 1, width, 2);
    }
  else
    {
      paint_dashes (pen, scene, band->x, band->x + width, top + height - 1, thickness);
      if (band->state == ELECTOR_TIMELINE_CANDIDATE)
        paint_dashes (pen, scene, band->x, band->x + width, top + 1 - thickness, thickness);
    }
}

/* Paints all of a band but its fill. */
static void
paint_band (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
            const ElectorTimelineBand *band)
{
  double height = elector_timeline_scene_get_band_height (scene);
  double y = elector_timeline_scene_get_row_y (scene, band->row), room = band->width - WORD_ROOM;
  gboolean has_word = height >= LETTER_HEIGHT && scene->nodes_per_row == 1;
  const ElectorInk ink = get_lane_ink (
    pen, height, FALSE, band->state == ELECTOR_TIMELINE_LEADER ? ELECTOR_COLOR_ON_LEADER : ELECTOR_COLOR_FOREGROUND);

  if (is_gap (band))
    {
      paint_gap (pen, scene, band, has_word);
      return;
    }
  paint_edges (pen, scene, band);
  if (has_word && band->value[0] != '\0')
    room -= elector_pen_write (pen, band->value, &ink, band->x + band->width - 4, y, 1, room) + WORD_ROOM;
  if (has_word && room >= 6)
    write_word (pen, config, elector_node_label_get_role (config, band->row + 1, get_role (band)), band->term,
                &ink, band->x + 4, y, room);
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
    return g_strdup (elector_vocabulary_get_word (config, _("No leader")));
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
  if (reign->n_leaders == 1 && width == 0)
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

/* Whether a label above a gap would lie on a mark, or leave the picture. */
static gboolean
is_taken (const ElectorTimelineScene *scene, double left, double right)
{
  for (guint i = 0; i < scene->marks->len; i++)
    {
      double x = g_array_index (scene->marks, ElectorTimelineMark, i).x;

      if (x > left - SIGN_SIZE / 2 && x < right + SIGN_SIZE / 2)
        return TRUE;
    }
  return left < scene->left || right > scene->width;
}

/* Writes the label of a gap or an overlap in its line. If it is too narrow, the label is above it and right of
 * *free_x, which is then moved on. */
static void
write_measure (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
               const ElectorTimelineReign *reign, ElectorColor color, double *free_x)
{
  const ElectorInk ink = get_ink (pen, TRUE, color);
  g_autofree char *full = elector_timeline_reign_format (reign, config);
  g_autofree char *brief = reign->duration > 0 ? elector_timeline_format_period (reign->duration) : g_strdup (full);
  const char *const texts[] = { full, brief };
  double middle = reign->x + reign->width / 2, top = scene->marks_bottom, height = scene->reigns_bottom - top;
  gboolean may_be_above = reign->duration > 0 && reign->x > scene->left && pen->text_scale == 1;

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      double width = elector_pen_measure (pen, texts[i], &ink, NULL) + WORD_ROOM;

      if (width + 2 * MEASURE_HEAD + 4 <= reign->width)
        {
          elector_timeline_clear_behind (pen, scene, middle - width / 2, top, width, height);
          elector_pen_write (pen, texts[i], &ink, middle, top + height / 2, 0.5, G_MAXDOUBLE);
          return;
        }
    }
  for (guint i = 0; i < G_N_ELEMENTS (texts) && may_be_above; i++)
    {
      double width = elector_pen_measure (pen, texts[i], &ink, NULL) + WORD_ROOM;
      const double lefts[] = { middle - width / 2, reign->x + reign->width + SIGN_SIZE / 2,
                               reign->x - SIGN_SIZE / 2 - width };

      for (guint j = 0; j < G_N_ELEMENTS (lefts); j++)
        if (lefts[j] >= *free_x && !is_taken (scene, lefts[j], lefts[j] + width))
          {
            elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, 1, lefts[j], scene->ruler_bottom, width,
                              ELECTOR_TIMELINE_MARKS_HEIGHT - 3);
            elector_pen_write (pen, texts[i], &ink, lefts[j] + WORD_ROOM / 2, scene->ruler_bottom + 5, 0, G_MAXDOUBLE);
            *free_x = lefts[j] + width;
            return;
          }
    }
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

static void
paint_measure (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config,
               const ElectorTimelineReign *reign, double *free_x)
{
  elector_timeline_paint_dimension (pen, get_measure_color (reign), reign->x, reign->x + reign->width,
                                    elector_pen_snap (pen, (scene->marks_bottom + scene->reigns_bottom) / 2),
                                    shows_bound (scene, reign, TRUE), shows_bound (scene, reign, FALSE));
  if (reign->width > 1 || scene->reigns->len < MAX_THIN_LABELS)
    write_measure (pen, scene, config, reign, get_measure_color (reign), free_x);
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

/* --- Marks --- */

static void
paint_marks (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  for (guint i = 0; i < scene->breaks->len; i++)
    {
      const ElectorTimelineBreak *seen = &g_array_index (scene->breaks, ElectorTimelineBreak, i);

      elector_pen_fill (pen, seen->promise ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_WARNING, 0.9, seen->x,
                        scene->marks_bottom - 3, seen->width, 2);
    }
  for (guint i = 0; i < scene->marks->len; i++)
    {
      const ElectorTimelineMark *mark = &g_array_index (scene->marks, ElectorTimelineMark, i);
      ElectorSign sign = elector_sign_for_mark (mark->kind, SIGN_SIZE);
      double x = elector_pen_snap (pen, mark->x);

      elector_pen_fill (pen, sign.color, mark->kind >= ELECTOR_MARK_BROKEN ? 0.5 : 0.25, x, scene->marks_bottom, 1,
                        scene->height - scene->marks_bottom);
      pen->sign (pen, &sign, x, scene->marks_bottom - ELECTOR_TIMELINE_MARKS_HEIGHT / 2 - 1);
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
paint_arrow (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorTimelineArrow *arrow,
             const ElectorSign *message, gboolean strong)
{
  ElectorSegment line = arrow->line;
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
  elector_pen_arrow (pen, message, &line, strong ? 2.5 : 1.25, strong ? 1 : ELECTOR_LINE_ALPHA,
                     arrow->fate == ELECTOR_TIMELINE_ARRIVED);
  if (arrow->fate == ELECTOR_TIMELINE_LOST)
    paint_mark (pen, ELECTOR_MARK_LOST, line.end.x, line.end.y);
}

/* Paints messages as arrows. strong: highlight them. */
void
elector_timeline_paint_arrows (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorProtocol *protocol,
                               const ElectorTimelineArrow *arrows, guint n_arrows, gboolean strong)
{
  pen->clip (pen, scene->left, 0, scene->width - scene->left, scene->height);
  for (int signs = FALSE; signs <= TRUE; signs++)
    for (guint i = 0; i < n_arrows; i++)
      if (!signs || (arrows[i].has_sign && arrows[i].sign.x <= scene->width))
        {
          ElectorSign message =
            elector_sign_for_message (protocol, arrows[i].type, arrows[i].flags, ELECTOR_TIMELINE_MESSAGE_SIZE);

          if (signs && arrows[i].value[0] != '\0')
            elector_pen_write_value (pen, &message, arrows[i].value, arrows[i].sign.x, arrows[i].sign.y);
          else if (signs)
            pen->sign (pen, &message, arrows[i].sign.x, arrows[i].sign.y);
          else
            paint_arrow (pen, scene, &arrows[i], &message, strong);
        }
  pen->unclip (pen);
}

/* --- All of it --- */

/* Makes the fills of the bands pale after the cursor. */
static void
paint_veil (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  double from, end = MIN (elector_timeline_scene_get_x (scene, scene->end), scene->width);

  if (scene->cursor >= scene->end)
    return;
  from = MAX (elector_timeline_scene_get_x (scene, scene->cursor), scene->left);
  for (guint i = 0; i < scene->bands->len; i++)
    {
      const ElectorTimelineBand *band = &g_array_index (scene->bands, ElectorTimelineBand, i);
      double left = MAX (band->x, from), right = MIN (band->x + band->width, end);

      if (right > left && !is_gap (band))
        elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, VEIL_ALPHA, left, get_band_top (pen, scene, band), right - left,
                          elector_timeline_scene_get_band_height (scene));
    }
}

void
elector_timeline_paint_ground (ElectorPen *pen, const ElectorTimelineScene *scene)
{
  paint_ruler (pen, scene);
  shade (pen, scene, scene->left, scene->marks_bottom, scene->width - scene->left, scene->height - scene->marks_bottom);
  for (guint i = 0; i < scene->reigns->len; i++)
    {
      const ElectorTimelineReign *reign = &g_array_index (scene->reigns, ElectorTimelineReign, i);

      if (reign->n_leaders != 1 && reign->width >= 4 * MEASURE_HEAD)
        paint_bounds (pen, scene, reign);
    }
  paint_marks (pen, scene);
}

void
elector_timeline_paint_lanes (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config)
{
  double free_x = 0;

  for (guint i = 0; i < scene->reigns->len; i++)
    {
      const ElectorTimelineReign *reign = &g_array_index (scene->reigns, ElectorTimelineReign, i);

      if (reign->n_leaders == 1)
        elector_timeline_paint_reign (pen, config, reign, scene->marks_bottom, scene->reigns_bottom - scene->marks_bottom);
      else
        paint_measure (pen, scene, config, reign, &free_x);
    }
  for (guint i = 0; i < scene->bands->len; i++)
    fill_band (pen, scene, &g_array_index (scene->bands, ElectorTimelineBand, i));
  paint_veil (pen, scene);
  for (guint i = 0; i < scene->bands->len; i++)
    paint_band (pen, scene, config, &g_array_index (scene->bands, ElectorTimelineBand, i));
  elector_timeline_paint_timers (pen, scene, config);
  paint_names (pen, scene, config);
}

void
elector_timeline_paint (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config)
{
  elector_timeline_paint_ground (pen, scene);
  elector_timeline_paint_arrows (pen, scene, config->protocol,
                                 (const ElectorTimelineArrow *) (gpointer) scene->arrows->data, scene->arrows->len,
                                 FALSE);
  elector_timeline_paint_lanes (pen, scene, config);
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
