/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The text of every scene, as GTK renders it: its contrast in each theme, and its size at a text scale of 200 %.
 *
 * The window is rendered twice: without its text, and with a solid dot in place of each run of text. The two pixels
 * there are the pair of colors that a reader sees, whatever style sheets, opacities and overlays have led to them. Text
 * that is drawn with cairo is no node of its own; tests/scene/test-contrast.c checks that.
 *
 * Only a few scenes are checked in the dark and high-contrast themes, unless the test is run with -m thorough. */

#include "scenes.h"

#include "lessons/elector-lesson.h"
#include "scene/resource-scene.h"
#include "ui/pages/simulate/elector-simulate-page.h"
#include "ui/pages/simulate/elector-timeout-view.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/views/timeline/elector-timeline.h"
#include "ui/widgets/screen-pen.h"

#include <math.h>

#define NEEDED_CONTRAST 4.5

/* The smallest text has this many pixels at the usual scale. */
#define SMALLEST_TEXT 7.5

typedef struct
{
  graphene_point_t place; /* in the window */
  double size;            /* of the font, in pixels */
  graphene_rect_t bounds;
} Text;

typedef struct
{
  GtkSnapshot *snapshot;
  GArray *texts; /* of Text; NULL: the text is left out */
} Copy;

static void
copy_text (Copy *self, GskRenderNode *node, GskTransform *transform)
{
  g_autoptr (PangoFontDescription) font = pango_font_describe_with_absolute_size (gsk_text_node_get_font (node));
  Text text = { .size = pango_units_to_double (pango_font_description_get_size (font)) };
  graphene_rect_t bounds;
  graphene_point_t middle;

  gsk_render_node_get_bounds (node, &bounds);
  graphene_rect_get_center (&bounds, &middle);
  gtk_snapshot_append_color (self->snapshot, gsk_text_node_get_color (node),
                             &GRAPHENE_RECT_INIT (middle.x - 2, middle.y - 2, 4, 4));
  gsk_transform_transform_point (transform, &middle, &text.place);
  gsk_transform_transform_bounds (transform, &bounds, &text.bounds);
  g_array_append_val (self->texts, text);
}

/* Pushes the effect of a node on its only child, and returns that child; NULL for other nodes. */
static GskRenderNode *
push_effect (GtkSnapshot *snapshot, GskRenderNode *node)
{
  switch ((int) gsk_render_node_get_node_type (node))
    {
    case GSK_CLIP_NODE:
      gtk_snapshot_push_clip (snapshot, gsk_clip_node_get_clip (node));
      return gsk_clip_node_get_child (node);
    case GSK_ROUNDED_CLIP_NODE:
      gtk_snapshot_push_rounded_clip (snapshot, gsk_rounded_clip_node_get_clip (node));
      return gsk_rounded_clip_node_get_child (node);
    case GSK_OPACITY_NODE:
      gtk_snapshot_push_opacity (snapshot, gsk_opacity_node_get_opacity (node));
      return gsk_opacity_node_get_child (node);
    case GSK_DEBUG_NODE:
      gtk_snapshot_push_opacity (snapshot, 1);
      return gsk_debug_node_get_child (node);
    default:
      return NULL;
    }
}

static void
copy_node (Copy *self, GskRenderNode *node, GskTransform *transform)
{
  GskRenderNodeType type = gsk_render_node_get_node_type (node);
  GskRenderNode *child = push_effect (self->snapshot, node);

  if (child != NULL)
    {
      copy_node (self, child, transform);
      gtk_snapshot_pop (self->snapshot);
    }
  else if (type == GSK_CONTAINER_NODE)
    for (guint i = 0; i < gsk_container_node_get_n_children (node); i++)
      copy_node (self, gsk_container_node_get_child (node, i), transform);
  else if (type == GSK_TRANSFORM_NODE)
    {
      g_autoptr (GskTransform) inner =
          gsk_transform_transform (gsk_transform_ref (transform), gsk_transform_node_get_transform (node));

      gtk_snapshot_save (self->snapshot);
      gtk_snapshot_transform (self->snapshot, gsk_transform_node_get_transform (node));
      copy_node (self, gsk_transform_node_get_child (node), inner);
      gtk_snapshot_restore (self->snapshot);
    }
  else if (type != GSK_TEXT_NODE)
    gtk_snapshot_append_node (self->snapshot, node);
  else if (self->texts != NULL)
    copy_text (self, node, transform);
}

static cairo_surface_t *
render (GskRenderNode *node, GArray *texts)
{
  Copy copy = { gtk_snapshot_new (), texts };
  g_autoptr (GskTransform) identity = gsk_transform_new ();
  g_autoptr (GskRenderNode) result = NULL;
  graphene_rect_t bounds;
  cairo_surface_t *surface;
  cairo_t *cr;

  gsk_render_node_get_bounds (node, &bounds);
  copy_node (&copy, node, identity);
  result = gtk_snapshot_free_to_node (copy.snapshot);
  surface = cairo_image_surface_create (CAIRO_FORMAT_RGB24, (int) bounds.size.width, (int) bounds.size.height);
  cr = cairo_create (surface);
  gsk_render_node_draw (result, cr);
  cairo_destroy (cr);
  cairo_surface_flush (surface);
  return surface;
}

/* Returns 0xrrggbb; black outside the picture. */
static guint32
get_pixel (cairo_surface_t *surface, graphene_point_t place)
{
  guint32 pixel = 0;

  if (place.x >= 0 && place.y >= 0 && (int) place.x < cairo_image_surface_get_width (surface)
      && (int) place.y < cairo_image_surface_get_height (surface))
    memcpy (&pixel,
            cairo_image_surface_get_data (surface) + (gsize) place.y * (gsize) cairo_image_surface_get_stride (surface)
                + 4 * (gsize) place.x,
            sizeof pixel);
  return pixel & 0xffffff;
}

static double
get_luminance (guint32 pixel)
{
  static const double weights[] = { 0.0722, 0.7152, 0.2126 };
  double luminance = 0;

  for (guint i = 0; i < G_N_ELEMENTS (weights); i++)
    {
      double channel = (pixel >> 8 * i & 255) / 255.0;

      luminance += weights[i] * (channel <= 0.04045 ? channel / 12.92 : pow ((channel + 0.055) / 1.055, 2.4));
    }
  return luminance;
}

/* WCAG asks nothing of a disabled control. */
static gboolean
is_disabled (GtkWidget *window, GtkWidget *widget, const graphene_point_t *place)
{
  graphene_rect_t bounds;

  if (!gtk_widget_get_mapped (widget))
    return FALSE;
  if (!gtk_widget_is_sensitive (widget))
    return gtk_widget_compute_bounds (widget, window, &bounds) && graphene_rect_contains_point (&bounds, place);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (is_disabled (window, child, place))
      return TRUE;
  return FALSE;
}

static void
report (GtkWidget *window, const Text *text, const char *problem)
{
  GtkWidget *widget = gtk_widget_pick (window, text->place.x, text->place.y, GTK_PICK_NON_TARGETABLE);

  g_test_message ("theme %d, %s at %.0f, %.0f: %s", elector_theme_get (),
                  GTK_IS_LABEL (widget) ? gtk_label_get_text (GTK_LABEL (widget))
                  : widget != NULL      ? G_OBJECT_TYPE_NAME (widget)
                                        : "text",
                  text->place.x, text->place.y, problem);
  g_test_fail ();
}

static GskRenderNode *
wait_for_picture (GtkWidget *window)
{
  GskRenderNode *node = NULL;

  for (guint i = 0; i < 2 || node == NULL; i++)
    {
      g_clear_pointer (&node, gsk_render_node_unref);
      ui_fixture_wait_frame (window);
      node = scenes_snapshot (window);
    }
  return node;
}

static void
check_window (GtkWidget *window, double text_scale)
{
  g_autoptr (GskRenderNode) node = wait_for_picture (window);
  g_autoptr (GArray) texts = g_array_new (FALSE, FALSE, sizeof (Text));
  cairo_surface_t *inks = render (node, texts);
  cairo_surface_t *grounds = render (node, NULL);
  guint n_visible = 0;

  for (guint i = 0; i < texts->len; i++)
    {
      const Text *text = &g_array_index (texts, Text, i);
      guint32 ink = get_pixel (inks, text->place);
      guint32 ground = get_pixel (grounds, text->place);
      double ratio = (get_luminance (ink) + 0.05) / (get_luminance (ground) + 0.05);
      g_autofree char *problem = g_strdup_printf ("#%06x on #%06x has %.2f:1, and the font %.1f pixels", ink, ground,
                                                  fmax (ratio, 1 / ratio), text->size);

      if (ink == ground) /* It is clipped or covered. */
        continue;
      n_visible++;
      if (text->size < SMALLEST_TEXT * text_scale
          || (fmax (ratio, 1 / ratio) < NEEDED_CONTRAST && !is_disabled (window, window, &text->place)))
        report (window, text, problem);
    }
  g_assert_cmpuint (n_visible, >=, 4);
  cairo_surface_destroy (inks);
  cairo_surface_destroy (grounds);
}

static gboolean
is_checked_in_all_themes (const Scene *scene)
{
  static const char *const names[] = { "diagram", "lesson", "setup", NULL };

  return g_test_thorough () || g_strv_contains (names, scene->name);
}

/* With high contrast, the scenes have the usual text size only. */
static void
test_scene (gconstpointer data)
{
  const Scene *scene = data;
  AdwStyleManager *style = adw_style_manager_get_default ();
  double scale = adw_style_manager_get_high_contrast (style) ? 1 : 2;
  ElectorWindow *window;

  scenes_set_text_scale (scale);
  window = scale > 1 ? scenes_open_window (1920, 1080) : scenes_open_window (1280, 800);
  scene->show (window);
  check_window (scenes_get_front_window (window), scale);
  if (is_checked_in_all_themes (scene))
    {
      adw_style_manager_set_color_scheme (style, ADW_COLOR_SCHEME_FORCE_DARK);
      check_window (scenes_get_front_window (window), scale);
    }
  scenes_close_windows (window);
  adw_style_manager_set_color_scheme (style, ADW_COLOR_SCHEME_DEFAULT);
}

/* --- Slides --- */

#define SLIDE_WIDTH 1366
#define SLIDE_HEIGHT 768
#define SMALLEST_SLIDE_TEXT 18.0

/* The texts of a picture that may be smaller, as patterns for the slide and the text. The letters inside signs are not
 * written with a pen, and are not measured. */
static const char *const small_texts[][2] = {
  /* Not part of a focus: the label of a side, and the task, which the lesson's text repeats. */
  { "", "^\\d nodes? up$|^Click node" },
  /* Rings of 16 and 32 nodes. */
  { "^election-cost-(09|10)-b[^1]", "^[×\\d, ]+$" },
  /* Beside the logs: the labels of nodes, the key, overwritten entries, and the parts of the figure. */
  { "^(who-may-lead|repairing-logs|figure-8)",
    "^(Follower|→ .*|Candidate|Leader|Down|x = \\d|term \\d|voted for \\d|t?\\d+)$" },
  { "^kafka", "^t1$" },
  /* Notes and tags that have no room beside the logs. */
  { "^figure-8-(06|12)", "^Entry" },
  { "^(who-may-lead-03|repairing-logs-0[236])", "^(AppendEntries|no:)" },
  /* It shrinks to the width of a label. */
  { "", "^voted for itself$" },
  /* The rate of a clock inside a node, which a note repeats. */
  { "^timeouts-and-leases-07", "^\\d+%$" },
};

static struct
{
  const char *name;
  ElectorPen pen;      /* as it was */
  double focus_bottom; /* Below it is a resource that is not in the focus. */
  const char *note;    /* the last of the focus, until it is written */
} slide;

/* Stands in for the function with which a view's pen writes. Dim text is outside the focus. */
static void
measure_text (ElectorPen *pen, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  const char *text = pango_layout_get_text (layout);
  double size = pen->font.size > 0 ? pen->font.size : elector_pen_get_font_size (pen);
  gboolean is_fine =
      size > SMALLEST_SLIDE_TEXT - 0.01 || color == ELECTOR_COLOR_DIM || y >= slide.focus_bottom || *text == '\0';

  slide.pen.text (pen, layout, color, alpha, x, y);
  if (slide.note != NULL && strlen (text) > 3 && g_str_has_suffix (slide.note, text))
    slide.note = NULL;
  for (gsize i = 0; i < G_N_ELEMENTS (small_texts) && !is_fine; i++)
    is_fine = g_regex_match_simple (small_texts[i][0], slide.name, 0, 0)
              && g_regex_match_simple (small_texts[i][1], text, 0, 0);
  if (is_fine)
    return;
  g_test_message ("%s: \"%s\" has %.1f pixels", slide.name, text, size);
  g_test_fail ();
}

static double
find_focus_bottom (GtkWidget *stage, ElectorPen pen)
{
  const ElectorFocus *focus = elector_stage_get_focus (ELECTOR_STAGE (stage));
  const ElectorState *state =
      elector_simulation_get_state (ui_fixture_get_simulation (ELECTOR_WINDOW (gtk_widget_get_root (stage))));

  if (focus->has_resource || !elector_focus_shows_resource (focus, state))
    return G_MAXDOUBLE;
  pen.text_scale = elector_screen_pen_get_slide_scale (&pen, stage);
  return gtk_widget_get_height (stage) - elector_resource_get_height (&pen, state->config, focus);
}

static void
check_view (GtkWidget *window, GtkWidget *view)
{
  g_autoptr (GArray) texts = g_array_new (FALSE, FALSE, sizeof (Text));
  g_autoptr (GskTransform) identity = gsk_transform_new ();
  g_autoptr (GtkSnapshot) unused = gtk_snapshot_new ();
  g_autoptr (GskRenderNode) node = NULL;
  GtkSnapshot *snapshot = gtk_snapshot_new ();
  ElectorPen *pen = elector_view_get_pen (view, NULL);
  graphene_rect_t bounds;

  for (GtkWidget *child = gtk_widget_get_first_child (view); child != NULL; child = gtk_widget_get_next_sibling (child))
    gtk_widget_queue_draw (child);
  slide.pen = *pen;
  slide.focus_bottom = ELECTOR_IS_STAGE (view) ? find_focus_bottom (view, *pen) : G_MAXDOUBLE;
  pen->text = measure_text;
  GTK_WIDGET_GET_CLASS (view)->snapshot (view, snapshot);
  pen->text = slide.pen.text;
  node = gtk_snapshot_free_to_node (snapshot);
  copy_node (&(Copy) { unused, texts }, node, identity);
  g_assert_cmpuint (texts->len, >=, 2);

  g_assert_true (gtk_widget_compute_bounds (view, window, &bounds));
  g_assert_true (graphene_rect_contains_rect (&GRAPHENE_RECT_INIT (0, 0, SLIDE_WIDTH, SLIDE_HEIGHT), &bounds));
  /* The bounds of a text node are a pixel larger than its ink. */
  graphene_rect_init (&bounds, -1, -1, bounds.size.width + 2, bounds.size.height + 2);
  for (guint i = 0; i < texts->len; i++)
    {
      const Text *text = &g_array_index (texts, Text, i);

      if (graphene_rect_contains_rect (&bounds, &text->bounds))
        continue;
      g_test_message ("%s: the text at %.0f, %.0f of %s is cut off", slide.name, text->place.x, text->place.y,
                      G_OBJECT_TYPE_NAME (view));
      g_test_fail ();
    }
}

static void
check_slide_cb (ElectorWindow *window, const char *name, gpointer page)
{
  const GType types[] = { ELECTOR_TYPE_STAGE, ELECTOR_TYPE_TIMEOUT_VIEW, ELECTOR_TYPE_TIMELINE };
  const ElectorFocus *focus = elector_stage_get_focus (ELECTOR_STAGE (ui_fixture_find (page, ELECTOR_TYPE_STAGE)));

  slide.name = name;
  gtk_widget_set_opacity (page, 0); /* The layout is enough, and rendering is slow. */
  for (guint i = 0; i < 2; i++)
    ui_fixture_wait_frame (GTK_WIDGET (window));
  slide.note = focus->n_notes > 0 ? focus->notes[focus->n_notes - 1].text : NULL;
  for (gsize i = 0; i < G_N_ELEMENTS (types); i++)
    {
      GtkWidget *view = ui_fixture_find (page, types[i]);

      if (view != NULL && (i == 0 ? gtk_widget_get_visible (view) : gtk_widget_get_mapped (view)))
        check_view (GTK_WIDGET (window), view);
    }
  if (slide.note == NULL)
    return;
  g_test_message ("%s: the note \"%s\" has no room", name, slide.note);
  g_test_fail ();
}

/* The picture of every slide can be read from the back of a room, and none of its text is cut off. */
static void
test_slides (void)
{
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (FALSE);
  ElectorWindow *window;

  scenes_set_text_scale (1);
  window = scenes_open_window (SLIDE_WIDTH, SLIDE_HEIGHT);
  g_assert_cmpuint (lessons->len, >, 0);
  for (guint i = 0; i < lessons->len; i++)
    scenes_walk_lesson (window, ((ElectorLesson *) lessons->pdata[i])->id, TRUE, check_slide_cb,
                        ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIMULATE_PAGE));
  scenes_close_windows (window);
}

/* A line that is half scrolled out of view fades on purpose. */
static void
remove_fading (void)
{
  g_autoptr (GtkCssProvider) provider = gtk_css_provider_new ();

  gtk_css_provider_load_from_data (provider, "undershoot { background: none; box-shadow: none; }", -1);
  gtk_style_context_add_provider_for_display (gdk_display_get_default (), GTK_STYLE_PROVIDER (provider),
                                              GTK_STYLE_PROVIDER_PRIORITY_USER);
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  remove_fading ();
  for (const Scene *scene = scenes; scene->name != NULL; scene++)
    {
      g_autofree char *path = g_strconcat ("/legibility/", scene->name, NULL);

      if (elector_theme_get () == ELECTOR_THEME_LIGHT || is_checked_in_all_themes (scene))
        g_test_add_data_func (path, scene, test_scene);
    }
  if (elector_theme_get () == ELECTOR_THEME_LIGHT)
    g_test_add_func ("/legibility/slides", test_slides);
  return g_test_run ();
}
