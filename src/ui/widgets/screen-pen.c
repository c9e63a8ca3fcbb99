/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "screen-pen.h"

#include "scene/focus-paint.h"
#include "scene/timeline-scene.h"

#include <adwaita.h>
#include <math.h>
#include <string.h>

/* More signs than this are not kept: there may be one for each node's id, and large ones for each turn of a ring. */
#define MAX_SIGNS 1024
#define MAX_PIXELS 16e6

#define TILE_SIZE 128.0f

/* Drawn text has its usual size at this resolution, in the unit of gtk-xft-dpi, with a font of up to so many points. */
#define STANDARD_DPI (96.0 * 1024)
#define STANDARD_FONT_SIZE 11.0

/* In presentation mode, drawings grow from this size of the font on, in pixels. */
#define SLIDE_FONT_SIZE 18.0

/* --- The theme --- */

ElectorTheme
elector_theme_get (void)
{
  AdwStyleManager *manager = adw_style_manager_get_default ();

  if (adw_style_manager_get_high_contrast (manager))
    return adw_style_manager_get_dark (manager) ? ELECTOR_THEME_HIGH_CONTRAST_DARK : ELECTOR_THEME_HIGH_CONTRAST;
  return adw_style_manager_get_dark (manager) ? ELECTOR_THEME_DARK : ELECTOR_THEME_LIGHT;
}

static void
define_colors (GtkCssProvider *provider)
{
  g_autoptr (GString) css = g_string_new (NULL);

  for (ElectorColor color = 0; color < ELECTOR_N_COLORS; color++)
    g_string_append_printf (css, "@define-color elector_%s_color %s;\n", elector_color_get_name (color),
                            elector_color_get_hex (color, elector_theme_get ()));
  gtk_css_provider_load_from_data (provider, css->str, -1);
}

/* Gives the style sheets the colors of the palette, such as @elector_dim_color, and keeps them those of the theme. GTK
 * 4.8 has no media queries, and libadwaita 1.9 deprecates style-dark.css. */
void
elector_theme_install (GdkDisplay *display)
{
  g_autoptr (GtkCssProvider) provider = gtk_css_provider_new ();
  AdwStyleManager *manager = adw_style_manager_get_default ();

  define_colors (provider);
  gtk_style_context_add_provider_for_display (display, GTK_STYLE_PROVIDER (provider),
                                              GTK_STYLE_PROVIDER_PRIORITY_APPLICATION);
  g_signal_connect_object (manager, "notify::dark", G_CALLBACK (define_colors), provider, G_CONNECT_SWAPPED);
  g_signal_connect_object (manager, "notify::high-contrast", G_CALLBACK (define_colors), provider, G_CONNECT_SWAPPED);
}

/* Reads the palette of the theme, with the foreground and background of a widget's window. The style context is the
 * only way to those that every supported version of the toolkit has. */
void
elector_palette_load (ElectorPalette *self, GtkWidget *widget)
{
  static const char *const names[] = { [ELECTOR_COLOR_FOREGROUND] = "window_fg_color",
                                       [ELECTOR_COLOR_BACKGROUND] = "window_bg_color" };
  GdkRGBA color;

  *self = *elector_palette_get (elector_theme_get ());
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (gtk_style_context_lookup_color (gtk_widget_get_style_context (widget), names[i], &color))
      self->colors[i] = (ElectorRgba) { color.red, color.green, color.blue, color.alpha };
}

/* Returns a color of the current theme. */
GdkRGBA
elector_color_get_rgba (ElectorColor color)
{
  const ElectorRgba *rgba = &elector_palette_get (elector_theme_get ())->colors[color];

  return (GdkRGBA) { rgba->red, rgba->green, rgba->blue, rgba->alpha };
}

/* Returns how much the user has enlarged text, by the desktop's scaling factor or by a large font; at least 1. */
double
elector_get_text_scale (GtkWidget *widget)
{
  g_autoptr (PangoFontDescription) font = NULL;
  g_autofree char *name = NULL;
  double points;
  int dpi;

  g_object_get (gtk_widget_get_settings (widget), "gtk-xft-dpi", &dpi, "gtk-font-name", &name, NULL);
  font = pango_font_description_from_string (name != NULL ? name : "");
  points = pango_units_to_double (pango_font_description_get_size (font));
  if (pango_font_description_get_size_is_absolute (font))
    points *= 72.0 / 96;
  return MAX (1, (dpi > 0 ? dpi / STANDARD_DPI : 1) * MAX (1, points / STANDARD_FONT_SIZE));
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

/* Returns the text scale for a drawing of a fixed size, like the diagram: on a slide it grows with the screen. */
double
elector_screen_pen_get_slide_scale (ElectorPen *pen, GtkWidget *widget)
{
  GtkRoot *root = gtk_widget_get_root (widget);

  if (root == NULL || !gtk_widget_has_css_class (GTK_WIDGET (root), "hall"))
    return pen->text_scale;
  return MAX (pen->text_scale, elector_pen_get_font_size (pen) / SLIDE_FONT_SIZE);
}

/* Returns a pen that paints on snapshot. Borrowed. */
ElectorPen *
elector_screen_pen_begin (ElectorScreenPen *self, GtkSnapshot *snapshot)
{
  self->snapshot = snapshot;
  if (self->pen.layout != NULL)
    return &self->pen;
  elector_palette_load (&self->pen.palette, self->widget);
  self->pen.text_scale = elector_get_text_scale (self->widget);
  elector_pen_set_context (&self->pen, gtk_widget_get_pango_context (self->widget));
  if (gtk_widget_has_css_class (self->widget, "grows-on-slides"))
    self->pen.text_scale = elector_screen_pen_get_slide_scale (&self->pen, self->widget);
  if (gtk_widget_has_css_class (self->widget, "in-focus")) /* the diagram of a lesson's step */
    self->pen.text_scale =
      fmax (self->pen.text_scale, elector_focus_get_text_size (&self->pen) / ELECTOR_TIMELINE_TEXT_SIZE);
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
  pen->text_scale = elector_get_text_scale (widget);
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
