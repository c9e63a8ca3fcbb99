/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The contrast of the palette and of what is painted with it, by the formula of WCAG 2.1, in all themes.
 * tests/ui/screenshots/test-legibility.c measures the text of the whole window.
 *
 * ELECTOR_UPDATE_GOLDEN=1 regenerates the style schemes in data/styles from the palette. */

#include "run-fixture.h"

#include "export/paper-run.h"
#include "run/elector-library.h"
#include "scene/timeline-scale.h"
#include "scene/timeline-scene.h"

#include <math.h>

#define TEXT 4.5
#define GRAPHICS 3.0

#define WIDTH 900
#define HEIGHT 400

static const char *const theme_names[ELECTOR_N_THEMES] = { "light", "dark", "high-contrast", "high-contrast-dark" };

static double
to_linear (double channel)
{
  return channel <= 0.04045 ? channel / 12.92 : pow ((channel + 0.055) / 1.055, 2.4);
}

static double
get_luminance (ElectorRgba color)
{
  return 0.2126 * to_linear (color.red) + 0.7152 * to_linear (color.green) + 0.0722 * to_linear (color.blue);
}

static double
get_contrast (ElectorRgba one, ElectorRgba other)
{
  double a = get_luminance (one) + 0.05;
  double b = get_luminance (other) + 0.05;

  return fmax (a, b) / fmin (a, b);
}

static ElectorRgba
blend (ElectorRgba top, double alpha, ElectorRgba bottom)
{
  float share = top.alpha * (float) alpha;

  return (ElectorRgba) { bottom.red + (top.red - bottom.red) * share, bottom.green + (top.green - bottom.green) * share,
                         bottom.blue + (top.blue - bottom.blue) * share, 1 };
}

static ElectorRgba
from_hex (guint32 rgb)
{
  return (ElectorRgba) { (float) (rgb >> 16 & 255) / 255, (float) (rgb >> 8 & 255) / 255, (float) (rgb & 255) / 255,
                         1 };
}

/* Reports every failure, not only the first. */
static void
expect (double contrast, double needed, ElectorTheme theme, const char *what, const char *where)
{
  if (contrast >= needed)
    return;
  g_test_message ("%s: %s on %s has %.2f:1, and needs %.1f:1", theme_names[theme], what, where, contrast, needed);
  g_test_fail ();
}

/* Well-known values. */
static void
test_formula (void)
{
  g_assert_cmpfloat_with_epsilon (get_contrast (from_hex (0), from_hex (0xffffff)), 21, 1e-6);
  g_assert_cmpfloat_with_epsilon (get_contrast (from_hex (0x767676), from_hex (0xffffff)), 4.54, 0.005);
  g_assert_cmpfloat_with_epsilon (get_contrast (from_hex (0x0000ff), from_hex (0xffffff)), 8.59, 0.005);
}

/* --- Pairs --- */

/* What pictures stand on: paper or a page, libadwaita's window, and its card or dialog. */
#define N_GROUNDS 3

static ElectorPalette
get_palette (ElectorTheme theme, guint ground)
{
  static const guint32 grounds[][N_GROUNDS] = { { 0, 0xfafafa, 0xffffff }, { 0, 0x242424, 0x383838 } };
  gboolean is_dark = theme == ELECTOR_THEME_DARK || theme == ELECTOR_THEME_HIGH_CONTRAST_DARK;
  ElectorPalette palette = *elector_palette_get (theme);

  if (ground == 0)
    return palette;
  palette.colors[ELECTOR_COLOR_BACKGROUND] = from_hex (grounds[is_dark][ground]);
  palette.colors[ELECTOR_COLOR_FOREGROUND].alpha = is_dark ? 1 : 0.8f;
  return palette;
}

static void
expect_pair (const ElectorPalette *palette, ElectorTheme theme, ElectorColor color, double alpha, ElectorColor fill,
             double fill_alpha, double needed)
{
  ElectorRgba ground = blend (palette->colors[fill], fill_alpha, palette->colors[ELECTOR_COLOR_BACKGROUND]);

  expect (get_contrast (blend (palette->colors[color], alpha, ground), ground), needed, theme,
          elector_color_get_name (color), elector_color_get_name (fill));
}

/* shade is the opacity of the foreground behind it, as in the smaller side of a partition. */
static void
expect_picture_colors (const ElectorPalette *palette, ElectorTheme theme, double shade)
{
  static const ElectorColor texts[] = { ELECTOR_COLOR_FOREGROUND, ELECTOR_COLOR_DIM,     ELECTOR_COLOR_CUT,
                                        ELECTOR_COLOR_ANSWER,     ELECTOR_COLOR_WARNING, ELECTOR_COLOR_ACCENT };

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    expect_pair (palette, theme, texts[i], 1, ELECTOR_COLOR_FOREGROUND, shade, TEXT);
  /* A link in a label has the opacity of the text around it. */
  expect_pair (palette, theme, ELECTOR_COLOR_ACCENT, palette->colors[ELECTOR_COLOR_FOREGROUND].alpha,
               ELECTOR_COLOR_FOREGROUND, shade, TEXT);
  expect_pair (palette, theme, ELECTOR_COLOR_OUTLINE, 1, ELECTOR_COLOR_FOREGROUND, shade, GRAPHICS);
  expect_pair (palette, theme, ELECTOR_COLOR_FOCUS, 1, ELECTOR_COLOR_FOREGROUND, shade, GRAPHICS);
  expect_pair (palette, theme, ELECTOR_COLOR_FOREGROUND, 1, ELECTOR_COLOR_FOCUS, ELECTOR_TINT_ALPHA, TEXT);

  /* Every other color of the pictures may be a line, a fill with text on it, or a tint behind text. */
  for (ElectorColor fill = ELECTOR_COLOR_CUT; fill < ELECTOR_COLOR_ACCENT; fill++)
    if (fill != ELECTOR_COLOR_ON_LEADER && fill != ELECTOR_COLOR_ON_MESSAGE && fill != ELECTOR_COLOR_FOCUS)
      {
        expect_pair (palette, theme, elector_color_for_line (fill), ELECTOR_LINE_ALPHA, ELECTOR_COLOR_FOREGROUND, shade,
                     GRAPHICS);
        expect_pair (palette, theme, elector_color_for_text_on (fill), 1, fill, 1, TEXT);
        expect_pair (palette, theme, ELECTOR_COLOR_FOREGROUND, 1, fill, ELECTOR_TINT_ALPHA, TEXT);
      }
}

static void
test_pairs (void)
{
  for (ElectorTheme theme = 0; theme < ELECTOR_N_THEMES; theme++)
    {
      const ElectorPalette *palette = elector_palette_get (theme);
      ElectorRgba white = from_hex (0xffffff);

      for (guint ground = 0; ground < N_GROUNDS; ground++)
        {
          ElectorPalette on_ground = get_palette (theme, ground);

          expect_picture_colors (&on_ground, theme, 0);
          if (ground < 2)
            expect_picture_colors (&on_ground, theme, 0.07);
        }
      for (ElectorColor line = ELECTOR_COLOR_CODE_BACKGROUND; line < ELECTOR_COLOR_CODE_TEXT; line++)
        for (ElectorColor text = ELECTOR_COLOR_CODE_TEXT; text < ELECTOR_N_COLORS; text++)
          expect_pair (palette, theme, text, 1, line, 1, TEXT);
      /* A button under the pointer is a tenth lighter. */
      expect (get_contrast (white, blend (white, 0.1, palette->colors[ELECTOR_COLOR_ACCENT_FILL])), TEXT, theme,
              "white", "accent_fill");
    }
}

/* High contrast is never weaker. */
static void
test_high_contrast (void)
{
  for (ElectorTheme theme = ELECTOR_THEME_LIGHT; theme <= ELECTOR_THEME_DARK; theme++)
    {
      const ElectorRgba *usual = elector_palette_get (theme)->colors;
      const ElectorRgba *high = elector_palette_get (theme + ELECTOR_THEME_HIGH_CONTRAST)->colors;
      ElectorRgba ground = usual[ELECTOR_COLOR_BACKGROUND];

      for (ElectorColor color = ELECTOR_COLOR_DIM; color <= ELECTOR_COLOR_ACCENT; color++)
        if (color != ELECTOR_COLOR_LEADER && color != ELECTOR_COLOR_ON_LEADER && color != ELECTOR_COLOR_ON_MESSAGE)
          g_assert_cmpfloat (get_contrast (high[color], ground), >, get_contrast (usual[color], ground));
    }
}

/* --- What is painted --- */

/* A pen that checks each text against the pixel that it is written on. */
typedef struct
{
  ElectorPen pen;
  void (*write) (ElectorPen *self, PangoLayout *layout, ElectorColor color, double alpha, double x, double y);
  ElectorTheme theme;
  const char *subject;
  guint n_texts;
} Canvas;

static ElectorRgba
get_pixel (Canvas *self, double x, double y)
{
  cairo_surface_t *surface = cairo_get_target (self->pen.cr);
  guint32 pixel;

  cairo_user_to_device (self->pen.cr, &x, &y);
  cairo_surface_flush (surface);
  memcpy (&pixel,
          cairo_image_surface_get_data (surface)
              + (gsize) CLAMP (y, 0, HEIGHT - 1) * (gsize) cairo_image_surface_get_stride (surface)
              + 4 * (gsize) CLAMP (x, 0, WIDTH - 1),
          sizeof pixel);
  return from_hex (pixel);
}

/* A link or a strike may cross a text, so the better of two places counts. */
static void
check_text (ElectorPen *pen, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  Canvas *self = (Canvas *) pen;
  double contrast = 0;
  int width;
  int height;

  pango_layout_get_pixel_size (layout, &width, &height);
  for (int i = 0; i < 2; i++)
    {
      ElectorRgba ground = get_pixel (self, x + width * (0.25 + 0.25 * i), y + height * (0.35 + 0.15 * i));

      contrast = fmax (contrast, get_contrast (blend (pen->palette.colors[color], alpha, ground), ground));
    }
  expect (contrast, TEXT, self->theme, pango_layout_get_text (layout), self->subject);
  self->n_texts++;
  self->write (pen, layout, color, alpha, x, y);
}

static void
canvas_wipe (Canvas *self)
{
  elector_pen_fill (&self->pen, ELECTOR_COLOR_BACKGROUND, 1, 0, 0, WIDTH, HEIGHT);
}

static void
canvas_init (Canvas *self, ElectorTheme theme, guint ground)
{
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_RGB24, WIDTH, HEIGHT);
  cairo_t *cr = cairo_create (surface);
  PangoContext *context = pango_cairo_create_context (cr);
  g_autoptr (PangoFontDescription) font = pango_font_description_from_string ("Sans 10");
  ElectorPalette palette = get_palette (theme, ground);

  cairo_surface_destroy (surface);
  pango_context_set_font_description (context, font);
  *self = (Canvas) { .theme = theme };
  elector_pen_init_cairo (&self->pen, cr, context, &palette);
  g_object_unref (context);
  self->pen.snaps = TRUE;
  self->write = self->pen.text;
  self->pen.text = check_text;
}

static void
canvas_clear (Canvas *self)
{
  cairo_destroy (self->pen.cr);
  elector_pen_clear (&self->pen);
}

/* Returns the highest contrast with the background in a rectangle. */
static double
find_strongest (Canvas *self, int left, int top, int width, int height)
{
  ElectorRgba ground = self->pen.palette.colors[ELECTOR_COLOR_BACKGROUND];
  double contrast = 1;

  for (int y = top; y < top + height; y++)
    for (int x = left; x < left + width; x++)
      contrast = fmax (contrast, get_contrast (get_pixel (self, x, y), ground));
  return contrast;
}

/* The left edge must stand out, which no mark or letter reaches. The middle is where its text would be. */
static void
check_sign (Canvas *self, ElectorSign sign, const char *name, gboolean has_text)
{
  const int middle = 60;
  ElectorRgba ink = self->pen.palette.colors[elector_sign_get_text_color (&sign)];
  ElectorRgba fill;

  sign.letter[0] = '\0';
  elector_pen_fill (&self->pen, ELECTOR_COLOR_BACKGROUND, 1, 0, 0, 2 * middle, 2 * middle);
  self->pen.sign (&self->pen, &sign, middle, middle);
  expect (find_strongest (self, middle - (int) (sign.size * 0.6), middle - 12, (int) (sign.size * 0.3), 24), GRAPHICS,
          self->theme, name, sign.pale ? "the background, when pale" : "the background");
  fill = get_pixel (self, middle, middle);
  if (has_text)
    expect (get_contrast (blend (ink, 1, fill), fill), TEXT, self->theme, "text", name);
}

static void
check_signs (Canvas *canvas, guint8 pale)
{
  for (guint role = 0; role < ELECTOR_N_ROLES; role++)
    for (guint condition = 0; condition < ELECTOR_N_CONDITIONS; condition++)
      for (int old = FALSE; old <= (role == ELECTOR_ROLE_LEADER) && !pale; old++)
        check_sign (canvas, elector_sign_for_node (role, condition, old, 50), elector_role_to_text (role), TRUE);
  for (guint condition = 0; condition < ELECTOR_N_CONDITIONS && !pale; condition++)
    check_sign (canvas, elector_sign_for_server (condition, 50), "server", TRUE);
  for (guint meaning = ELECTOR_MEANING_QUESTION; meaning < ELECTOR_N_MEANINGS; meaning++)
    {
      ElectorSign message = elector_sign_for_meaning (meaning, 1);

      message = elector_sign_for_meaning (meaning, 50 / message.size);
      message.pale = pale;
      check_sign (canvas, message, "a message", message.letter[0] != '\0');
    }
}

/* The signs of the diagram and the time bar are thin, so any part of them may stand out. */
static void
check_time_signs (Canvas *canvas)
{
  const ElectorSign signs[] = { elector_timeline_get_timer_sign (TRUE), elector_timeline_get_timer_sign (FALSE),
                                elector_timeline_get_gap_sign (), elector_time_scale_get_fold_sign (26) };

  for (guint i = 0; i < G_N_ELEMENTS (signs); i++)
    {
      canvas_wipe (canvas);
      canvas->pen.sign (&canvas->pen, &signs[i], 20, 20);
      expect (find_strongest (canvas, 0, 0, 40, 40), GRAPHICS, canvas->theme, "a sign of time", "the background");
    }
}

static void
test_signs (void)
{
  for (ElectorTheme theme = 0; theme < ELECTOR_N_THEMES; theme++)
    for (guint ground = 0; ground < N_GROUNDS; ground++)
      {
        Canvas canvas;

        canvas_init (&canvas, theme, ground);
        check_signs (&canvas, FALSE);
        check_signs (&canvas, TRUE);
        check_time_signs (&canvas);
        canvas_clear (&canvas);
      }
}

static void
paint_run (Canvas *canvas, ElectorRun *run, const ElectorHandOut *events)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorConfig *config = elector_trace_get_config (trace);
  ElectorTimelineScene lanes;

  for (guint i = 0; i < events->n; i++)
    {
      canvas_wipe (canvas);
      elector_paper_paint_stage (&canvas->pen, &events->states[i], events->grids != NULL ? &events->grids[i] : NULL,
                                 events->beats[i], events->states[i].time, WIDTH, HEIGHT);
    }
  for (ElectorTimelineAxis axis = ELECTOR_TIMELINE_BY_EVENT; axis < ELECTOR_TIMELINE_N_AXES; axis++)
    {
      g_autoptr (GArray) labels = NULL;

      elector_timeline_scene_init (&lanes);
      lanes.choice.axis = axis;
      elector_timeline_scene_choose_axis (&lanes, trace);
      elector_timeline_scene_set_size (&lanes, config->n_nodes, WIDTH, HEIGHT);
      elector_timeline_scene_read (&lanes, trace);
      elector_timeline_scene_fit (&lanes, lanes.end);
      elector_timeline_scene_update (&lanes, elector_trace_get_history (trace));
      lanes.cursor = lanes.end / 3;
      canvas_wipe (canvas);
      labels = elector_timeline_place_labels (&canvas->pen, &lanes, config);
      elector_timeline_paint (&canvas->pen, &lanes, config, labels);
      elector_timeline_scene_clear (&lanes);
    }
}

static void
test_pictures (void)
{
  static const char *const ids[] = { "figure-7", "figure-8",         "partition-raft", "gc-pause",  "pre-vote",
                                     "etcd",     "kubernetes-lease", "split-brain",    "two-sites", "three-sites" };

  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], NULL);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      ElectorTime until = MIN (elector_scenario_get_until (scenario), 20 * ELECTOR_SEC);
      ElectorHandOut events;

      elector_run_advance (run, until);
      g_assert_true (elector_hand_out_init (&events, scenario, elector_run_get_trace (run), 0, until, 6, NULL));
      for (ElectorTheme theme = 0; theme < ELECTOR_N_THEMES; theme++)
        {
          Canvas canvas;

          canvas_init (&canvas, theme, 1);
          canvas.subject = ids[i];
          paint_run (&canvas, run, &events);
          g_assert_cmpuint (canvas.n_texts, >, 20);
          canvas_clear (&canvas);
        }
      elector_hand_out_clear (&events);
    }
}

/* Returns which pixels of a lane without words stand out, as a string. */
static char *
trace_lane (ElectorTheme theme, ElectorTimelineState state)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=1\n");
  const ElectorTimelineBand band = { .node = 1, .state = state, .x = 100, .width = 40 };
  GString *pixels = g_string_new (NULL);
  ElectorTimelineScene lanes;
  Canvas canvas;

  canvas_init (&canvas, theme, 1);
  canvas_wipe (&canvas);
  elector_timeline_scene_init (&lanes);
  elector_timeline_scene_set_size (&lanes, 1, WIDTH, lanes.top + 17);
  lanes.tick_step = ELECTOR_SEC;
  g_array_append_val (lanes.bands, band);
  elector_timeline_paint_lanes (&canvas.pen, &lanes, elector_scenario_get_config (scenario));
  for (int y = (int) lanes.top; y < lanes.height; y++)
    for (int x = 105; x < 135; x++)
      g_string_append_c (pixels, find_strongest (&canvas, x, y, 1, 1) >= GRAPHICS ? '#' : ' ');
  elector_timeline_scene_clear (&lanes);
  canvas_clear (&canvas);
  return g_string_free (pixels, FALSE);
}

/* Each state of a lane can be seen, and differs from the others, for a reader who sees only strong contrasts. */
static void
test_lanes (void)
{
  for (ElectorTheme theme = 0; theme < ELECTOR_N_THEMES; theme++)
    {
      g_autoptr (GHashTable) looks = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

      for (ElectorTimelineState state = ELECTOR_TIMELINE_FOLLOWER; state < ELECTOR_TIMELINE_N_STATES; state++)
        {
          char *look = trace_lane (theme, state);

          g_assert_nonnull (strchr (look, '#'));
          g_assert_true (g_hash_table_add (looks, look));
        }
    }
}

/* --- The code view --- */

/* It has no parent scheme, so a style that is not listed has the color of the text. */
static char *
format_scheme (ElectorTheme theme)
{
  static const struct
  {
    const char *names;
    const char *property;
    ElectorColor color;
    const char *more;
  } styles[] = {
    { "text", "foreground", ELECTOR_COLOR_CODE_TEXT, " background=\"background\"" },
    { "line-numbers current-line-number", "foreground", ELECTOR_COLOR_CODE_COMMENT, " background=\"background\"" },
    { "cursor", "foreground", ELECTOR_COLOR_CODE_TEXT, "" },
    { "current-line", "background", ELECTOR_COLOR_CODE_SELECTED_LINE, "" },
    { "search-match", "background", ELECTOR_COLOR_CODE_LAST_LINE, "" },
    { "def:error", "underline-color", ELECTOR_COLOR_CUT, " underline=\"error\"" },
    { "def:comment", "foreground", ELECTOR_COLOR_CODE_COMMENT, "" },
    { "def:statement", "foreground", ELECTOR_COLOR_CODE_KEYWORD, " bold=\"true\"" },
    { "def:preprocessor", "foreground", ELECTOR_COLOR_CODE_KEYWORD, "" },
    { "def:function def:identifier", "foreground", ELECTOR_COLOR_CODE_NAME, "" },
    { "def:string", "foreground", ELECTOR_COLOR_CODE_STRING, "" },
    { "def:type", "foreground", ELECTOR_COLOR_CODE_STRING, " bold=\"true\"" },
    { "def:constant def:special-char", "foreground", ELECTOR_COLOR_CODE_NUMBER, "" },
  };
  GString *text = g_string_new (NULL);

  g_string_printf (text,
                   "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<!-- SPDX-License-Identifier: GPL-3.0-or-later -->\n"
                   "<!-- Generated from src/scene/palette.c by tests/scene/test-contrast.c. -->\n"
                   "<style-scheme id=\"elector-%s\" name=\"Elector %s\" version=\"1.0\">\n"
                   "  <color name=\"background\" value=\"%s\"/>\n  <style name=\"bracket-match\" bold=\"true\"/>\n",
                   theme_names[theme], theme_names[theme],
                   elector_color_get_hex (ELECTOR_COLOR_CODE_BACKGROUND, theme));
  for (guint i = 0; i < G_N_ELEMENTS (styles); i++)
    {
      g_auto (GStrv) names = g_strsplit (styles[i].names, " ", -1);

      for (guint k = 0; names[k] != NULL; k++)
        g_string_append_printf (text, "  <style name=\"%s\" %s=\"%s\"%s/>\n", names[k], styles[i].property,
                                elector_color_get_hex (styles[i].color, theme), styles[i].more);
    }
  return g_string_free (g_string_append (text, "</style-scheme>\n"), FALSE);
}

/* GtkSourceView 5.6 reads a style scheme only from a file. */
static void
test_schemes (void)
{
  for (ElectorTheme theme = 0; theme < ELECTOR_N_THEMES; theme++)
    {
      g_autofree char *path = g_strdup_printf ("../../../data/styles/elector-%s.xml", theme_names[theme]);
      g_autofree char *scheme = format_scheme (theme);

      run_fixture_assert_golden (path, scheme);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/contrast/formula", test_formula);
  g_test_add_func ("/contrast/pairs", test_pairs);
  g_test_add_func ("/contrast/high-contrast", test_high_contrast);
  g_test_add_func ("/contrast/signs", test_signs);
  g_test_add_func ("/contrast/pictures", test_pictures);
  g_test_add_func ("/contrast/lanes", test_lanes);
  g_test_add_func ("/contrast/schemes", test_schemes);
  return g_test_run ();
}
