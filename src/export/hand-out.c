/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/units.h"
#include "export/hand-out-frame.h"
#include "export/paper-run.h"
#include "trace/beats.h"
#include "trace/log-comparisons.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define MAX_WEIGHT 2

/* Whether a vote is refused in a beat because of the candidate's log. */
static gboolean
compares_logs (ElectorTrace *trace, const ElectorBeat *beat)
{
  guint end = beat->messages != NULL && beat->messages->len > 0 ? g_array_index (beat->messages, guint, 0) + 1 : 0;
  g_autoptr (GArray) refusals = elector_trace_list_log_refusals (trace, end);

  return refusals->len > 0 && g_array_index (refusals, ElectorLogRefusal, refusals->len - 1).position + 1 == end;
}

/* How much a beat tells: most if it decides who leads, least if nobody acts towards others in it. */
static int
get_weight (ElectorTrace *trace, const ElectorBeat *beat)
{
  static const ElectorCommonBeat decisive[] = {
    ELECTOR_BEAT_LEADER_CRASHES, ELECTOR_BEAT_CRASHES,     ELECTOR_BEAT_FREEZES,      ELECTOR_BEAT_WAKES_LEADING,
    ELECTOR_BEAT_SPLIT,          ELECTOR_BEAT_WHOLE,       ELECTOR_BEAT_LOST_WRITE,   ELECTOR_BEAT_LEADER_DOWN,
    ELECTOR_BEAT_DOWN,           ELECTOR_BEAT_PARTITIONED, ELECTOR_BEAT_SHUTS_DOWN,   ELECTOR_BEAT_LEADER_SHUTS_DOWN,
    ELECTOR_BEAT_WAKES_DEPOSED,
  };

  for (guint i = 0; i < G_N_ELEMENTS (decisive); i++)
    if (beat->text == &elector_common_beats[decisive[i]])
      return MAX_WEIGHT;
  if (beat->crowns || elector_beat_reports_rival_leaders (beat) || compares_logs (trace, beat))
    return MAX_WEIGHT;
  return beat->messages != NULL;
}

/* Returns how many beats begin from since to until, and in first the index of the first one. */
guint
elector_hand_out_find_beats (ElectorTrace *trace, ElectorTime since, ElectorTime until, guint *first)
{
  const ElectorBeats *beats = elector_trace_get_beats (trace);
  ElectorTime oldest = elector_trace_get_record (trace, elector_trace_get_first (trace))->time;
  guint end = elector_beats_find (beats, G_MAXUINT, until);

  *first = MIN (elector_beats_find (beats, 0, MAX (since, oldest)), end);
  return end - *first;
}

/* Finds the beats that begin from since to until. numbers, of guint, says which of them to take, counted from 1. If it
 * is NULL, takes at most max: those that tell most, and of equal ones the first. Free with elector_hand_out_clear().
 * Errors: G_IO_ERROR_NOT_FOUND, if there is none, or none of such a number. */
gboolean
elector_hand_out_init_chosen (ElectorHandOut *self, ElectorScenario *scenario, ElectorTrace *trace, ElectorTime since,
                              ElectorTime until, guint max, const GArray *numbers, GError **error)
{
  const ElectorBeats *beats = elector_trace_get_beats (trace);
  guint first, n_all = elector_hand_out_find_beats (trace, since, until, &first), end = first + n_all;
  g_autofree gboolean *chosen = g_new0 (gboolean, end);
  guint n = 0;

  for (guint i = 0; numbers != NULL && i < numbers->len; i++)
    {
      guint number = g_array_index (numbers, guint, i);

      if (number < 1 || number > n_all)
        {
          g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND, _("There is no key event %u: this time span has %u."),
                       number, n_all);
          return FALSE;
        }
      n += !chosen[first + number - 1];
      chosen[first + number - 1] = TRUE;
    }
  for (int weight = MAX_WEIGHT; numbers == NULL && weight >= 0; weight--)
    for (guint i = first; i < end && n < max; i++)
      if (get_weight (trace, elector_beats_get (beats, i)) == weight)
        {
          chosen[i] = TRUE;
          n++;
        }
  *self = (ElectorHandOut) { scenario, 0, g_new (const ElectorBeat *, n), g_new0 (ElectorState, n), g_new (guint, n),
                             n_all, NULL };
  if (elector_log_grid_is_wanted (scenario, trace, elector_trace_find_time (trace, until)))
    self->grids = g_new0 (ElectorLogGrid, n);
  for (guint i = first; i < end; i++)
    if (chosen[i])
      {
        const ElectorBeat *beat = elector_beats_get (beats, i);
        ElectorTime time = MIN (MAX (beat->last_time, (beat->time + beat->until) / 2), until);
        guint position = G_MAXUINT;

        elector_trace_seek (trace, &self->states[self->n], &position, elector_trace_find_time (trace, time), time);
        if (self->grids != NULL)
          elector_log_grid_init_for (&self->grids[self->n], &self->states[self->n], trace, position);
        self->numbers[self->n] = i - first + 1;
        self->beats[self->n++] = beat;
      }
  if (n == 0)
    g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND, _("There are no key events in this time span."));
  return n > 0;
}

/* The same with the default choice. */
gboolean
elector_hand_out_init (ElectorHandOut *self, ElectorScenario *scenario, ElectorTrace *trace, ElectorTime since,
                       ElectorTime until, guint max, GError **error)
{
  return elector_hand_out_init_chosen (self, scenario, trace, since, until, max, NULL, error);
}

void
elector_hand_out_clear (ElectorHandOut *self)
{
  for (guint i = 0; i < self->n; i++)
    elector_state_clear (&self->states[i]);
  for (guint i = 0; i < self->n && self->grids != NULL; i++)
    elector_log_grid_clear (&self->grids[i]);
  g_free (self->grids);
  g_free (self->states);
  g_free (self->beats);
  g_free (self->numbers);
}

/* Returns the line below the title: the system, unless the title names it, and whether key events are left out. */
char *
elector_hand_out_format_caption (const ElectorHandOut *self)
{
  g_autofree char *system = elector_paper_format_caption (self->scenario);
  GString *text = g_string_new (elector_scenario_get_title (self->scenario) != NULL ? system : "");

  if (self->n < self->n_all)
    {
      g_string_append (text, text->len > 0 ? " · " : "");
      g_string_append_printf (text, _("%u of %u key events"), self->n, self->n_all);
    }
  return g_string_free (text, FALSE);
}

/* --- A page --- */

/* A picture: the stage, and two rows of the legend. */
#define PAGE_WIDTH 440.0
#define PAGE_WIDTH_WITH_LOGS 720.0
#define PAGE_STAGE_HEIGHT 280.0
#define PAGE_HEIGHT (PAGE_STAGE_HEIGHT + 2 * ELECTOR_PAPER_LEGEND_HEIGHT)

static double
get_page_width (const ElectorHandOut *self)
{
  return self->grids != NULL ? PAGE_WIDTH_WITH_LOGS : PAGE_WIDTH;
}

/* Paints the first beat. */
static void
paint_picture (ElectorPen *pen, gpointer user_data)
{
  const ElectorHandOut *self = user_data;

  elector_paper_paint_stage (pen, self->states, self->grids, self->beats[0], self->states->time, get_page_width (self),
                             PAGE_STAGE_HEIGHT);
  elector_paper_paint_stage_legend (pen, self->states, 1, 8, get_page_width (self),
                                    PAGE_STAGE_HEIGHT + ELECTOR_PAPER_LEGEND_HEIGHT / 2);
}

/* A picture for a page is painted in codes instead of colors: the red channel is the ElectorColor, in steps of 1 %. */
static gboolean
decode_color_cb (const GMatchInfo *match, GString *result, gpointer user_data)
{
  g_autofree char *red = g_match_info_fetch (match, 1);
  guint color = (guint) (g_ascii_strtod (red, NULL) + 0.5);

  g_string_append_printf (result, "var(--%s)", elector_color_get_name (MIN (color, ELECTOR_N_COLORS - 1)));
  return FALSE;
}

/* Makes an SVG file a part of a page: its ids are its own, and its colors are the page's variables. */
static char *
fit_in (GBytes *svg, guint number)
{
  g_autofree char *id = g_strdup_printf ("\\1p%u-", number);
  const char *const changes[][2] = {
    { "\\A<\\?xml[^>]*>\\s*<svg[^>]*>\\s*<title>[^<]*</title>\\s*<desc>[^<]*</desc>\\s*", "" },
    { "<rect [^>]*rgb\\(100%, ?100%, ?100%\\)[^>]*>\\s*", "" }, /* the sheet */
    { "( id=\"|href=\"#|url\\(#)", id },
  };
  g_autoptr (GRegex) code = g_regex_new ("rgb\\(([0-9.]+)%, ?100%, ?0%\\)", G_REGEX_RAW, 0, NULL);
  g_autofree char *text = g_strndup (g_bytes_get_data (svg, NULL), g_bytes_get_size (svg));

  for (guint i = 0; i < G_N_ELEMENTS (changes); i++)
    {
      g_autoptr (GRegex) regex = g_regex_new (changes[i][0], G_REGEX_RAW, 0, NULL);
      g_autofree char *old = text;

      text = g_regex_replace (regex, old, -1, 0, changes[i][1], 0, NULL);
    }
  return g_regex_replace_eval (code, text, -1, 0, 0, decode_color_cb, NULL, NULL);
}

/* Returns the colors of the pictures as CSS variables. */
static char *
format_colors (ElectorTheme theme)
{
  GString *text = g_string_new (NULL);

  for (ElectorColor color = 0; color < ELECTOR_COLOR_ACCENT; color++)
    g_string_append_printf (text, "--%s: %s; ", elector_color_get_name (color), elector_color_get_hex (color, theme));
  return g_string_free (text, FALSE);
}

typedef struct
{
  ElectorPaperPaint paint;
  gpointer user_data;
} Painter;

static void
paint_for_page (ElectorPen *pen, gpointer user_data)
{
  const Painter *self = user_data;

  for (guint i = 0; i < ELECTOR_N_COLORS; i++)
    pen->palette.colors[i] = (ElectorRgba) { (float) i / 100, 1, 0, 1 };
  self->paint (pen, self->user_data);
}

/* Appends a picture to the items of a page. label is its text alternative. Errors: see elector_paper_print(). */
gboolean
elector_hand_out_append_picture (GString *items, double width, double height, const char *label,
                                 ElectorPaperPaint paint, gpointer user_data, GError **error)
{
  g_autoptr (GBytes) svg = elector_paper_print (ELECTOR_EXPORT_SVG, width, height, "", paint_for_page,
                                                &(Painter) { paint, user_data }, error);
  g_autofree char *drawing = NULL, *tag = NULL;
  guint number = 1;

  if (svg == NULL)
    return FALSE;
  for (const char *p = strstr (items->str, "<svg "); p != NULL; p = strstr (p + 1, "<svg "))
    number++;
  drawing = fit_in (svg, number);
  tag = g_markup_printf_escaped ("<svg viewBox=\"0 0 %g %g\" role=\"img\" aria-label=\"%s\">\n", width, height, label);
  g_string_append_printf (items, "%s%s", tag, drawing);
  return TRUE;
}

/* Returns the contents of an HTML file that shows one of the items, which are <li> elements, at a time. */
GBytes *
elector_hand_out_frame_items (const char *title, const char *caption, const char *items)
{
  g_autofree char *light = format_colors (ELECTOR_THEME_LIGHT), *dark = format_colors (ELECTOR_THEME_DARK);
  const char *const words[][2] = {
    { "<!--LANGUAGE-->", elector_paper_get_language () },
    { "<!--LIGHT-->", light },
    { "<!--DARK-->", dark },
    { "<!--TITLE-->", title },
    { "<!--CAPTION-->", caption },
    { "<!--PREVIOUS-->", _("Previous") },
    { "<!--NEXT-->", _("Next") },
  };
  g_autoptr (GBytes) frame =
    g_resource_lookup_data (elector_hand_out_get_resource (), "/org/elector/Elector/hand-out.html", 0, NULL);
  GString *page = g_string_new_len (g_bytes_get_data (frame, NULL), (gssize) g_bytes_get_size (frame));

  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    {
      g_autofree char *text = g_markup_escape_text (words[i][1], -1);

      g_string_replace (page, words[i][0], text, 0);
    }
  g_string_replace (page, "<!--BEATS-->", items, 1);
  return g_string_free_to_bytes (page);
}

static gboolean
add_beat (GString *page, const ElectorHandOut *self, guint i, GError **error)
{
  const ElectorBeat *beat = self->beats[i];
  const ElectorState *state = &self->states[i];
  ElectorHandOut rest = { .beats = &self->beats[i], .states = &self->states[i],
                          .grids = self->grids != NULL ? &self->grids[i] : NULL };
  g_autofree char *time = elector_format_seconds (beat->time);
  g_autofree char *label = elector_paper_describe_stage (state, rest.grids);
  g_autofree char *text = g_markup_printf_escaped ("<li>\n<small>%u / %u · %s</small>\n<p>%s</p>\n", i + 1, self->n,
                                                   time, elector_beat_get_sentence (beat, state->config));

  g_string_append (page, text);
  if (!elector_hand_out_append_picture (page, get_page_width (self), PAGE_HEIGHT, label, paint_picture, &rest, error))
    return FALSE;
  g_string_append (page, "</li>\n");
  return TRUE;
}

/* Returns the contents of an HTML file. Errors: see elector_paper_print(). */
GBytes *
elector_hand_out_make_page (const ElectorHandOut *self, GError **error)
{
  g_autofree char *title = elector_paper_format_title (self->scenario);
  g_autofree char *caption = elector_hand_out_format_caption (self);
  g_autoptr (GString) beats = g_string_new (NULL);

  for (guint i = 0; i < self->n; i++)
    if (!add_beat (beats, self, i, error))
      return NULL;
  return elector_hand_out_frame_items (title, caption, beats->str);
}
