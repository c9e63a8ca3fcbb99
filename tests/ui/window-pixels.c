/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-pixels.h"

#include "ui-fixture.h"
#include "ui/views/code/elector-code-text.h"
#include "ui/views/code/elector-step-view.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/widgets/elector-fold.h"

/* A row of pixels has text if the brightness, from 0 to 255, jumps by this much this often. The edges of a highlight
 * or a scrollbar make fewer jumps. */
#define INK_CONTRAST 48
#define INK_EDGES 6

/* All Code must show this many lines, if it has them and LINE_ROOM pixels for each. One line would prove nothing,
 * because a view that is scrolled past its text can still show the last line. */
#define WANTED_LINES 3
#define LINE_ROOM 60

/* From this width on, the stage and the code have room beside each other in English. */
#define ROOMY_WIDTH 1000

/* The panes, and then what folds in them, follow a change in the next frames. */
#define SETTLING_FRAMES 2
#define MAX_FRAMES 100

typedef struct
{
  GtkWidget *window;
  GskRenderNode *node;
} Frame;

typedef struct
{
  guint n_lines;
  int left;
} Ink;

static guint8
get_brightness (cairo_surface_t *picture, int x, int y)
{
  const guint8 *row =
      cairo_image_surface_get_data (picture) + (gsize) y * (gsize) cairo_image_surface_get_stride (picture);

  return (guint8) (((const guint32 *) (gconstpointer) row)[x] >> 8); /* Green stands for all three colors. */
}

/* GTK drops what a widget has drawn as soon as the widget asks for another frame, so it is taken right after painting.
 */
static void
painted_cb (Frame *frame)
{
  g_autoptr (GdkPaintable) paintable = gtk_widget_paintable_new (frame->window);
  GtkSnapshot *snapshot = gtk_snapshot_new ();

  gdk_paintable_snapshot (paintable, snapshot, gdk_paintable_get_intrinsic_width (paintable),
                          gdk_paintable_get_intrinsic_height (paintable));
  g_clear_pointer (&frame->node, gsk_render_node_unref);
  frame->node = gtk_snapshot_free_to_node (snapshot);
}

static GskRenderNode *
capture_frame (GtkWidget *window)
{
  GdkFrameClock *clock = gtk_widget_get_frame_clock (window);
  Frame frame = { window, NULL };
  gulong handler = g_signal_connect_swapped (clock, "after-paint", G_CALLBACK (painted_cb), &frame);

  for (guint i = 0; i < SETTLING_FRAMES || frame.node == NULL; i++)
    {
      g_assert_cmpuint (i, <, MAX_FRAMES);
      ui_fixture_wait_frame (window);
    }
  g_signal_handler_disconnect (clock, handler);
  return frame.node;
}

static cairo_surface_t *
draw_area (GskRenderNode *node, const graphene_rect_t *area)
{
  cairo_surface_t *picture =
      cairo_image_surface_create (CAIRO_FORMAT_RGB24, (int) area->size.width, (int) area->size.height);
  cairo_t *cr = cairo_create (picture);

  cairo_translate (cr, -(int) area->origin.x, -(int) area->origin.y);
  gsk_render_node_draw (node, cr);
  cairo_destroy (cr);
  cairo_surface_flush (picture);
  return picture;
}

GStrv
window_pixels_hash (GtkWidget *window, GtkWidget *const *parts)
{
  g_autoptr (GskRenderNode) node = capture_frame (window);
  g_autoptr (GStrvBuilder) hashes = g_strv_builder_new ();

  for (; *parts != NULL; parts++)
    {
      g_autofree char *hash = NULL;
      cairo_surface_t *picture;
      graphene_rect_t area;

      g_assert_true (gtk_widget_get_mapped (*parts) && gtk_widget_compute_bounds (*parts, window, &area));
      picture = draw_area (node, &area);
      hash = g_compute_checksum_for_data (G_CHECKSUM_MD5, cairo_image_surface_get_data (picture),
                                          (gsize) cairo_image_surface_get_stride (picture) * (gsize) area.size.height);
      g_strv_builder_add (hashes, hash);
      cairo_surface_destroy (picture);
    }
  return g_strv_builder_end (hashes);
}

/* Finds the lines of text in a part of a frame. */
static Ink
find_ink (GskRenderNode *node, const graphene_rect_t *area)
{
  int width = (int) area->size.width;
  int height = (int) area->size.height;
  cairo_surface_t *picture = draw_area (node, area);
  gboolean was_text = FALSE;
  Ink ink = { 0, G_MAXINT };

  for (int y = 0; y < height; y++)
    {
      guint n_edges = 0;

      for (int x = 1; x < width; x++)
        if (ABS (get_brightness (picture, x, y) - get_brightness (picture, x - 1, y)) >= INK_CONTRAST
            && ++n_edges == INK_EDGES)
          ink.left = MIN (ink.left, (int) area->origin.x + x);
      ink.n_lines += n_edges >= INK_EDGES && !was_text ? 1 : 0;
      was_text = n_edges >= INK_EDGES;
    }
  cairo_surface_destroy (picture);
  return ink;
}

/* Returns the part of a widget that nothing around it cuts off, in the coordinates of the window. */
static graphene_rect_t
get_visible_area (GtkWidget *widget)
{
  GtkWidget *window = GTK_WIDGET (gtk_widget_get_root (widget));
  graphene_rect_t area;

  g_assert_true (gtk_widget_compute_bounds (widget, window, &area));
  for (GtkWidget *outer = widget; outer != window; outer = gtk_widget_get_parent (outer))
    {
      graphene_rect_t bounds;

      if (gtk_widget_get_overflow (outer) == GTK_OVERFLOW_HIDDEN && gtk_widget_compute_bounds (outer, window, &bounds))
        graphene_rect_intersection (&area, &bounds, &area);
    }
  return area;
}

/* Returns the first widget of a type that is on the screen, or NULL. */
static GtkWidget *
find_mapped (GtkWidget *widget, GType type)
{
  GtkWidget *found = g_type_is_a (G_OBJECT_TYPE (widget), type) ? widget : NULL;

  if (!gtk_widget_get_mapped (widget))
    return NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_mapped (child, type);
  return found;
}

/* The line numbers and a toast have text too, so they are left out. */
static graphene_rect_t
get_text_area (GtkWidget *window, GtkWidget *pane)
{
  GtkWidget *toast = find_mapped (window, g_type_from_name ("AdwToastWidget"));
  graphene_rect_t area = get_visible_area (pane);
  graphene_rect_t covered;

  if (GTK_IS_TEXT_VIEW (pane))
    {
      float gutter =
          (float) gtk_widget_get_width (gtk_text_view_get_gutter (GTK_TEXT_VIEW (pane), GTK_TEXT_WINDOW_LEFT));

      area.origin.x += gutter;
      area.size.width = MAX (area.size.width - gutter, 0);
    }
  if (toast != NULL && gtk_widget_compute_bounds (toast, window, &covered)
      && graphene_rect_intersection (&covered, &area, &covered))
    area.size.height = covered.origin.y - area.origin.y;
  return area;
}

static guint
count_wanted_lines (GtkWidget *pane, const graphene_rect_t *area)
{
  guint n_lines = 1;

  if (GTK_IS_TEXT_VIEW (pane))
    n_lines = (guint) gtk_text_buffer_get_line_count (gtk_text_view_get_buffer (GTK_TEXT_VIEW (pane))) - 1;
  return MIN (MIN (n_lines, WANTED_LINES), (guint) area->size.height / LINE_ROOM);
}

/* A fold cuts off what does not fit. Its lowest level has no narrower layout to offer, and limits the window's size. */
static void
assert_nothing_cut_off (GtkWidget *widget)
{
  if (ELECTOR_IS_FOLD (widget) && elector_fold_get_level (ELECTOR_FOLD (widget)) > 0)
    g_assert_cmpint (gtk_widget_get_allocated_width (adw_bin_get_child (ADW_BIN (widget))), <=,
                     gtk_widget_get_width (widget));
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (gtk_widget_get_mapped (child))
      assert_nothing_cut_off (child);
}

gboolean
window_pixels_check (ElectorWindow *window)
{
  GtkWidget *root = GTK_WIDGET (window);
  GtkWidget *page = ui_fixture_get_child (window, "simulate");
  g_autoptr (GskRenderNode) frame = capture_frame (root);
  gboolean is_roomy = gtk_widget_get_width (root) >= ROOMY_WIDTH;
  GtkWidget *stage = find_mapped (page, ELECTOR_TYPE_STAGE);
  GtkWidget *pane = find_mapped (page, ELECTOR_TYPE_CODE_TEXT);
  graphene_rect_t area;
  Ink ink;

  assert_nothing_cut_off (root);
  /* The narrow layout usually has the events in place of the code, so no pixel of the code could reveal it. */
  g_assert_false (is_roomy && gtk_widget_get_mapped (page) && gtk_widget_has_css_class (page, "narrow"));
  if (pane == NULL)
    pane = find_mapped (page, ELECTOR_TYPE_STEP_VIEW);
  if (pane == NULL)
    return FALSE;
  area = get_text_area (root, pane);
  ink = find_ink (frame, &area);
  g_assert_cmpuint (ink.n_lines, >=, count_wanted_lines (pane, &area));
  if (is_roomy && stage != NULL)
    {
      graphene_rect_t nodes = get_visible_area (stage);

      g_assert_cmpfloat (ink.left, >=, nodes.origin.x + nodes.size.width);
    }
  return ink.n_lines > 0;
}
