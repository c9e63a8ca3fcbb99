/* SPDX-License-Identifier: GPL-3.0-or-later */

/* take-screenshots FOLDER [NAME…], run from the source root by build-aux/screenshots.
 * take-screenshots FOLDER --large [NAME…], to review all scenes at a text scale of 200 %.
 * take-screenshots FOLDER --steps WIDTH HEIGHT LESSON…, to review lessons.
 * take-screenshots FOLDER --claims WIDTH HEIGHT, to review the results of the Showdown. */

#include "scenes.h"

#include "experiments/claims.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/pages/showdown/elector-showdown-page.h"

#define WIDTH 1280
#define HEIGHT 800
#define LARGE_WIDTH 1920
#define LARGE_HEIGHT 1080

/* A scene has settled when its picture has not changed for this many samples. */
#define STILL_SAMPLES 8
#define MAX_SAMPLES 300
#define SAMPLE_MSEC 100

/* Returns NULL while the window waits to be redrawn. */
static GBytes *
render_png (GtkWidget *window)
{
  g_autoptr (GskRenderNode) node = scenes_snapshot (window);
  g_autoptr (GdkPaintable) paintable = gtk_widget_paintable_new (window);
  g_autoptr (GdkTexture) texture = NULL;
  graphene_rect_t bounds = GRAPHENE_RECT_INIT (0, 0, (float) gdk_paintable_get_intrinsic_width (paintable),
                                               (float) gdk_paintable_get_intrinsic_height (paintable));

  if (node == NULL)
    return NULL;
  texture = gsk_renderer_render_texture (gtk_native_get_renderer (GTK_NATIVE (window)), node, &bounds);
  return gdk_texture_save_to_png_bytes (texture);
}

static void
set_flag_cb (gpointer flag)
{
  *(gboolean *) flag = TRUE;
}

static gboolean
is_flag_set (gpointer flag)
{
  return *(gboolean *) flag;
}

/* Lists scroll into place, and workers deliver their results, over several frames. */
static GBytes *
render_when_settled (GtkWidget *window, guint n_still_samples)
{
  GBytes *png = NULL;

  for (guint i = 0, n_still = 0; n_still < n_still_samples; i++)
    {
      g_autoptr (GBytes) previous = png;
      gboolean is_due = FALSE;

      g_assert_cmpuint (i, <, MAX_SAMPLES);
      g_timeout_add_once (SAMPLE_MSEC, set_flag_cb, &is_due);
      ui_fixture_wait_until (is_flag_set, &is_due);
      ui_fixture_wait_frame (window);
      png = render_png (window);
      n_still = previous != NULL && png != NULL && g_bytes_equal (previous, png) ? n_still + 1 : 0;
    }
  return png;
}

static void
save (ElectorWindow *window, const char *folder, const char *name, guint n_still_samples)
{
  g_autofree char *path = g_strdup_printf ("%s/%s.png", folder, name);
  g_autoptr (GBytes) png = render_when_settled (scenes_get_front_window (window), n_still_samples);
  g_autoptr (GError) error = NULL;

  g_file_set_contents (path, g_bytes_get_data (png, NULL), (gssize) g_bytes_get_size (png), &error);
  g_assert_no_error (error);
  g_print ("%s\n", path);
}

static void
take (const char *folder, const Scene *scene, gboolean is_large)
{
  ElectorWindow *window = scenes_open_window (is_large ? LARGE_WIDTH : WIDTH, is_large ? LARGE_HEIGHT : HEIGHT);

  scene->show (window);
  save (window, folder, scene->name, STILL_SAMPLES);
  scenes_close_windows (window);
}

static void
save_step_cb (ElectorWindow *window, const char *name, gpointer folder)
{
  save (window, folder, name, 1);
}

static void
take_steps (char *folder, const char *id, gboolean as_slides, int width, int height)
{
  ElectorWindow *window = scenes_open_window (width, height);

  scenes_walk_lesson (window, id, as_slides, save_step_cb, folder);
  gtk_window_destroy (GTK_WINDOW (window));
}

/* Takes a picture of each claim's result, with two and with three algorithms. */
static void
take_claims (const char *folder, int width, int height)
{
  ElectorWindow *window = scenes_open_window (width, height);
  GtkWidget *page = NULL;
  ElectorShowdown *showdown = NULL;
  guint n_claims = 0;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n_claims);

  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", "showdown"));
  page = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SHOWDOWN_PAGE);
  showdown = elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page));
  for (guint n = ELECTOR_SHOWDOWN_MIN; n <= ELECTOR_SHOWDOWN_MAX; n++)
    for (const ElectorShowdownClaim *claim = claims; claim < claims + n_claims; claim++)
      {
        g_autofree char *name = g_strdup_printf ("%u-%s", n, claim->id);

        elector_showdown_set_n_contestants (showdown, n);
        g_assert_true (gtk_widget_activate_action (page, "showdown.show-claim", "s", claim->id));
        elector_player_seek_time (ELECTOR_PLAYER (showdown), claim->until);
        elector_player_set_playing (ELECTOR_PLAYER (showdown), FALSE);
        save (window, folder, name, 2);
      }
  gtk_window_destroy (GTK_WINDOW (window));
}

static gboolean
is_scene (const char *name)
{
  for (gsize i = 0; scenes[i].name != NULL; i++)
    if (g_str_equal (scenes[i].name, name))
      return TRUE;
  return FALSE;
}

int
main (int argc, char **argv)
{
  gboolean is_large = argc > 2 && g_str_equal (argv[2], "--large");
  int first = is_large ? 3 : 2; /* of the names */

  ui_fixture_init (&argc, &argv);
  if (argc < 2)
    {
      g_printerr ("usage: take-screenshots FOLDER [NAME...]\n");
      return 2;
    }
  /* Without animations, the stage would draw messages in its reduced-motion style. */
  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", TRUE, "gtk-cursor-blink", FALSE, NULL);
  if (argc > 5 && (g_str_equal (argv[2], "--steps") || g_str_equal (argv[2], "--slides")))
    {
      for (int i = 5; i < argc; i++)
        take_steps (argv[1], argv[i], g_str_equal (argv[2], "--slides"), (int) g_ascii_strtoll (argv[3], NULL, 10),
                    (int) g_ascii_strtoll (argv[4], NULL, 10));
      return 0;
    }
  if (argc == 5 && g_str_equal (argv[2], "--claims"))
    {
      take_claims (argv[1], (int) g_ascii_strtoll (argv[3], NULL, 10), (int) g_ascii_strtoll (argv[4], NULL, 10));
      return 0;
    }
  for (int i = first; i < argc; i++)
    if (!is_scene (argv[i]))
      {
        g_printerr ("take-screenshots: there is no picture called %s\n", argv[i]);
        return 2;
      }
  if (is_large)
    scenes_set_text_scale (2);
  for (const Scene *scene = scenes; scene->name != NULL; scene++)
    if (argc == first ? is_large || scene->is_published
                      : g_strv_contains ((const char *const *) argv + first, scene->name))
      take (argv[1], scene, is_large);
  return 0;
}
