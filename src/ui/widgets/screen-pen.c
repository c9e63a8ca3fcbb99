/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "screen-pen.h"

#include <adwaita.h>
#include <math.h>
#include <string.h>

/* More signs than this are not kept: there may be one for each node's id, and large ones for each turn of a ring. */
#define MAX_SIGNS 1024
#define MAX_PIXELS 16e6

#define TILE_SIZE 128.0f

/* --- Colors --- */

/* Reads the colors that apply to a widget now; those of paper if stage.css is not loaded. The style context is the
 * only way to them that every supported version of the toolkit has. */
void
elector_palette_load (ElectorPalette *self, GtkWidget *widget)
{
  static const char *const names[ELECTOR_COLOR_CURVE] = {
    [ELECTOR_COLOR_FOREGROUND] = "elector_stage_fg_color",
    [ELECTOR_COLOR_BACKGROUND] = "elector_stage_bg_color",
    [ELECTOR_COLOR_LINK] = "elector_link_color",
    [ELECTOR_COLOR_CUT] = "elector_cut_color",
    [ELECTOR_COLOR_LEADER] = "elector_leader_color",
    [ELECTOR_COLOR_ON_LEADER] = "elector_on_leader_color",
    [ELECTOR_COLOR_FOLLOWER] = "elector_follower_color",
    [ELECTOR_COLOR_CANDIDATE] = "elector_candidate_color",
    [ELECTOR_COLOR_ON_MESSAGE] = "elector_on_message_color",
    [ELECTOR_COLOR_ANSWER] = "elector_answer_color",
    [ELECTOR_COLOR_HEARTBEAT] = "elector_heartbeat_color",
    [ELECTOR_COLOR_WARNING] = "elector_warning_color",
    [ELECTOR_COLOR_FOCUS] = "elector_focus_color",
    [ELECTOR_COLOR_TEAL] = "elector_teal_color",
    [ELECTOR_COLOR_PINK] = "elector_pink_color",
    [ELECTOR_COLOR_SLATE] = "elector_slate_color",
  };
  /* The palette of libadwaita, in shades that stand out from a light and from a dark background. */
  static const char *const curves[][ELECTOR_N_CURVE_COLORS] = {
    { "blue_4", "orange_5", "green_5", "purple_4", "red_4", "brown_4" },
    { "blue_2", "orange_2", "green_2", "purple_1", "red_1", "brown_1" },
  };
  gboolean dark = adw_style_manager_get_dark (adw_style_manager_get_default ());
  GtkStyleContext *context = gtk_widget_get_style_context (widget);
  GdkRGBA color;

  *self = elector_paper_palette;
  for (guint i = 0; i < ELECTOR_N_COLORS; i++)
    {
      const char *name = i < ELECTOR_COLOR_CURVE ? names[i] : curves[dark][i - ELECTOR_COLOR_CURVE];

      /* GTK 4.8 has no media queries, and libadwaita 1.9 deprecates style-dark.css. */
      if (dark && i == ELECTOR_COLOR_ANSWER)
        name = "elector_dark_answer_color";
      if (gtk_style_context_lookup_color (context, name, &color))
        self->colors[i] = (ElectorRgba) { color.red, color.green, color.blue, color.alpha };
    }
}

static GdkRGBA
get_color (ElectorPen *self, ElectorColor color, double alpha)
{
  const ElectorRgba *rgba = &self->palette.colors[color];

  return (GdkRGBA) { rgba->red, rgba->green, rgba->blue, rgba->alpha * (float) alpha };
}

/* --- Stamps --- */

/* Returns a context to draw a picture with these bounds, in logical pixels. Then call elector_stamp_end(). */
cairo_t *
elector_stamp_begin (const graphene_rect_t *bounds, int scale)
{
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, (int) ceilf (bounds->size.width) * scale,
                                                         (int) ceilf (bounds->size.height) * scale);
  cairo_t *cr;

  cairo_surface_set_device_scale (surface, scale, scale);
  cr = cairo_create (surface);
  cairo_surface_destroy (surface);
  cairo_translate (cr, -bounds->origin.x, -bounds->origin.y);
  return cr;
}

/* Takes cr, and returns the picture. It is no texture because GTK's cairo renderer converts textures at each frame, by
 * way of floating point numbers; it copies a surface as it is. Of a large picture it copies only the tiles on which
 * something moves. */
GskRenderNode *
elector_stamp_end (cairo_t *cr, const graphene_rect_t *bounds)
{
  g_autoptr (GPtrArray) tiles = g_ptr_array_new_with_free_func ((GDestroyNotify) gsk_render_node_unref);

  for (float y = 0; y < bounds->size.height; y += TILE_SIZE)
    for (float x = 0; x < bounds->size.width; x += TILE_SIZE)
      {
        GskRenderNode *tile = gsk_cairo_node_new (
          &GRAPHENE_RECT_INIT (bounds->origin.x + x, bounds->origin.y + y, MIN (TILE_SIZE, bounds->size.width - x),
                               MIN (TILE_SIZE, bounds->size.height - y)));
        cairo_t *target = gsk_cairo_node_get_draw_context (tile);

        cairo_set_source_surface (target, cairo_get_target (cr), bounds->origin.x, bounds->origin.y);
        cairo_paint (target);
        cairo_destroy (target);
        g_ptr_array_add (tiles, tile);
      }
  cairo_destroy (cr);
  return tiles->len == 1 ? gsk_render_node_ref (tiles->pdata[0])
                         : gsk_container_node_new ((GskRenderNode **) tiles->pdata, tiles->len);
}

static guint
hash_sign (gconstpointer sign)
{
  const guint64 *words = sign;
  guint64 hash = 0;

  for (gsize i = 0; i < sizeof (ElectorSign) / sizeof *words; i++)
    hash = (hash ^ words[i]) * G_GUINT64_CONSTANT (0x9e3779b97f4a7c15);
  return (guint) (hash >> 32);
}

static gboolean
equal_signs (gconstpointer a, gconstpointer b)
{
  return memcmp (a, b, sizeof (ElectorSign)) == 0;
}

/* Borrowed. */
static GskRenderNode *
get_stamp (ElectorScreenPen *self, const ElectorSign *sign)
{
  GskRenderNode *stamp = g_hash_table_lookup (self->signs, sign);
  float reach = (float) ceil (sign->reach);
  graphene_rect_t bounds = GRAPHENE_RECT_INIT (-reach, -reach, 2 * reach, 2 * reach);
  int scale = gtk_widget_get_scale_factor (self->widget);
  cairo_t *cr;

  if (stamp != NULL)
    return stamp;
  if (g_hash_table_size (self->signs) >= MAX_SIGNS || self->n_pixels > MAX_PIXELS)
    g_hash_table_remove_all (self->signs);
  if (g_hash_table_size (self->signs) == 0)
    self->n_pixels = 0;
  self->n_pixels += 4.0 * reach * reach * scale * scale;
  cr = elector_stamp_begin (&bounds, scale);
  elector_sign_draw (sign, cr, &self->pen.palette);
  stamp = elector_stamp_end (cr, &bounds);
  g_hash_table_insert (self->signs, g_memdup2 (sign, sizeof *sign), stamp);
  return stamp;
}

/* --- What a pen does --- */

static GtkSnapshot *
get_snapshot (ElectorPen *self)
{
  return ((ElectorScreenPen *) self)->snapshot;
}

static void
screen_pen_push (ElectorPen *self, double x, double y, double angle)
{
  gtk_snapshot_save (get_snapshot (self));
  gtk_snapshot_translate (get_snapshot (self), &GRAPHENE_POINT_INIT ((float) x, (float) y));
  if (angle != 0)
    gtk_snapshot_rotate (get_snapshot (self), (float) (angle * 180 / G_PI));
}

static void
screen_pen_pop (ElectorPen *self)
{
  gtk_snapshot_restore (get_snapshot (self));
}

static void
screen_pen_clip (ElectorPen *self, double x, double y, double width, double height)
{
  gtk_snapshot_push_clip (get_snapshot (self),
                          &GRAPHENE_RECT_INIT ((float) x, (float) y, (float) width, (float) height));
}

static void
screen_pen_unclip (ElectorPen *self)
{
  gtk_snapshot_pop (get_snapshot (self));
}

static void
screen_pen_box (ElectorPen *self, ElectorColor color, double alpha, double x, double y, double width, double height,
                double corner, gboolean hollow)
{
  GtkSnapshot *snapshot = get_snapshot (self);
  GdkRGBA rgba = get_color (self, color, alpha);
  GskRoundedRect outline;

  gsk_rounded_rect_init_from_rect (&outline,
                                   &GRAPHENE_RECT_INIT ((float) x, (float) y, (float) width, (float) height),
                                   (float) corner);
  if (hollow)
    gtk_snapshot_append_border (snapshot, &outline, (float[]) { 1, 1, 1, 1 }, (GdkRGBA[]) { rgba, rgba, rgba, rgba });
  else if (corner <= 0)
    gtk_snapshot_append_color (snapshot, &rgba, &outline.bounds);
  else
    {
      gtk_snapshot_push_rounded_clip (snapshot, &outline);
      gtk_snapshot_append_color (snapshot, &rgba, &outline.bounds);
      gtk_snapshot_pop (snapshot);
    }
}

static void
screen_pen_sign (ElectorPen *self, const ElectorSign *sign, double x, double y)
{
  screen_pen_push (self, x, y, 0);
  gtk_snapshot_append_node (get_snapshot (self), get_stamp ((ElectorScreenPen *) self, sign));
  screen_pen_pop (self);
}

static void
screen_pen_text (ElectorPen *self, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  GdkRGBA rgba = get_color (self, color, alpha);

  screen_pen_push (self, x, y, 0);
  gtk_snapshot_append_layout (get_snapshot (self), layout, &rgba);
  screen_pen_pop (self);
}

/* widget is borrowed. */
void
elector_screen_pen_init (ElectorScreenPen *self, GtkWidget *widget)
{
  *self = (ElectorScreenPen) {
    .pen = {
      .push = screen_pen_push,
      .pop = screen_pen_pop,
      .clip = screen_pen_clip,
      .unclip = screen_pen_unclip,
      .box = screen_pen_box,
      .sign = screen_pen_sign,
      .text = screen_pen_text,
      .snaps = TRUE,
    },
    .widget = widget,
  };
}

/* Call this when the colors, the font or the scale of the widget have changed, and at the end. */
void
elector_screen_pen_clear (ElectorScreenPen *self)
{
  elector_pen_clear (&self->pen);
  g_clear_pointer (&self->signs, g_hash_table_unref);
}

/* Returns a pen that paints on snapshot. Borrowed. */
ElectorPen *
elector_screen_pen_begin (ElectorScreenPen *self, GtkSnapshot *snapshot)
{
  self->snapshot = snapshot;
  if (self->pen.layout != NULL)
    return &self->pen;
  elector_palette_load (&self->pen.palette, self->widget);
  elector_pen_set_context (&self->pen, gtk_widget_get_pango_context (self->widget));
  self->signs = g_hash_table_new_full (hash_sign, equal_signs, g_free, (GDestroyNotify) gsk_render_node_unref);
  return &self->pen;
}

/* Takes cr, to draw in the widget's font and colors. End with elector_drawing_end(). */
void
elector_drawing_begin (ElectorPen *pen, GtkWidget *widget, cairo_t *cr)
{
  ElectorPalette palette;

  elector_palette_load (&palette, widget);
  elector_pen_init_cairo (pen, cr, gtk_widget_get_pango_context (widget), &palette);
  pen->snaps = TRUE;
}

/* Draws on all of a widget. */
void
elector_drawing_begin_snapshot (ElectorPen *pen, GtkWidget *widget, GtkSnapshot *snapshot)
{
  graphene_rect_t bounds = GRAPHENE_RECT_INIT (0, 0, (float) gtk_widget_get_width (widget),
                                               (float) gtk_widget_get_height (widget));

  elector_drawing_begin (pen, widget, gtk_snapshot_append_cairo (snapshot, &bounds));
}

void
elector_drawing_end (ElectorPen *pen)
{
  cairo_destroy (pen->cr);
  elector_pen_clear (pen);
}
