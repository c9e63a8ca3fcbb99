/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/pen.h"

#include "scene/paper.h"

#include <math.h>
#include <string.h>

/* A longer text is cut off, in bytes. Pango can take quadratic time to lay it out. */
#define MAX_TEXT_LENGTH 30000

/* --- The pen that draws with cairo --- */

static void
cairo_pen_push (ElectorPen *self, double x, double y, double angle)
{
  cairo_save (self->cr);
  cairo_translate (self->cr, x, y);
  cairo_rotate (self->cr, angle);
}

static void
cairo_pen_pop (ElectorPen *self)
{
  cairo_restore (self->cr);
}

static void
cairo_pen_clip (ElectorPen *self, double x, double y, double width, double height)
{
  cairo_save (self->cr);
  cairo_rectangle (self->cr, x, y, width, height);
  cairo_clip (self->cr);
}

static void
cairo_pen_box (ElectorPen *self, ElectorColor color, double alpha, double x, double y, double width, double height,
               double corner, gboolean hollow)
{
  cairo_t *cr = self->cr;
  double inset = hollow ? 0.5 : 0, r = corner - inset;

  x += inset;
  y += inset;
  width = MAX (width - 2 * inset, 0);
  height = MAX (height - 2 * inset, 0);
  if (corner > 0)
    {
      cairo_new_sub_path (cr);
      cairo_arc (cr, x + width - r, y + r, r, -G_PI / 2, 0);
      cairo_arc (cr, x + width - r, y + height - r, r, 0, G_PI / 2);
      cairo_arc (cr, x + r, y + height - r, r, G_PI / 2, G_PI);
      cairo_arc (cr, x + r, y + r, r, G_PI, 3 * G_PI / 2);
      cairo_close_path (cr);
    }
  else
    cairo_rectangle (cr, x, y, width, height);
  elector_palette_set_source (&self->palette, cr, color, alpha);
  cairo_set_line_width (cr, 1);
  if (hollow)
    cairo_stroke (cr);
  else
    cairo_fill (cr);
}

static void
cairo_pen_sign (ElectorPen *self, const ElectorSign *sign, double x, double y)
{
  cairo_save (self->cr);
  cairo_translate (self->cr, x, y);
  elector_sign_draw (sign, self->cr, &self->palette);
  cairo_restore (self->cr);
}

static void
cairo_pen_text (ElectorPen *self, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  if (*pango_layout_get_text (layout) == '\0')
    return;
  elector_paper_begin_element (self, ELECTOR_PAPER_PARAGRAPH, pango_layout_get_text (layout));
  elector_palette_set_source (&self->palette, self->cr, color, alpha);
  cairo_move_to (self->cr, x, y);
  pango_cairo_show_layout (self->cr, layout);
  cairo_new_path (self->cr); /* text leaves a point behind */
  elector_paper_end_element (self);
}

static void
cairo_pen_draw (ElectorPen *self, ElectorDrawFunc func, gconstpointer data, ElectorPoint size, guint *kept)
{
  func (self->cr, &self->palette, data);
}

/* cr is borrowed. Free with elector_pen_clear(). */
void
elector_pen_init_cairo (ElectorPen *self, cairo_t *cr, PangoContext *context, const ElectorPalette *palette)
{
  *self = (ElectorPen) {
    .push = cairo_pen_push,
    .pop = cairo_pen_pop,
    .clip = cairo_pen_clip,
    .unclip = cairo_pen_pop,
    .box = cairo_pen_box,
    .sign = cairo_pen_sign,
    .text = cairo_pen_text,
    .draw = cairo_pen_draw,
    .palette = *palette,
    .text_scale = 1,
    .cr = cr,
  };
  elector_pen_set_context (self, context);
}

/* --- Any pen --- */

/* Sets the font family of all text. All its digits have the same width. */
void
elector_pen_set_context (ElectorPen *self, PangoContext *context)
{
  g_autoptr (PangoAttrList) attributes = pango_attr_list_new ();

  elector_pen_clear (self);
  self->layout = pango_layout_new (context);
  pango_attr_list_insert (attributes, pango_attr_font_features_new ("tnum"));
  pango_layout_set_attributes (self->layout, attributes);
  pango_layout_set_single_paragraph_mode (self->layout, TRUE);
  self->font = (ElectorInk) { .size = 0 };
}

void
elector_pen_clear (ElectorPen *self)
{
  g_clear_object (&self->layout);
  g_clear_pointer (&self->extents, g_hash_table_unref);
}

/* For a pen that paints many similar frames. The cache grows until the pen is cleared. */
void
elector_pen_cache_extents (ElectorPen *self)
{
  self->extents = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
}

/* Returns a key that is equal for texts that are laid out alike. It is that of the text that was measured last. */
char *
elector_pen_format_layout_key (ElectorPen *self)
{
  double size = self->font.size > 0 ? self->font.size : elector_pen_get_font_size (self);

  return g_strdup_printf ("%d %d %d %s", (int) (size * PANGO_SCALE), self->font.bold,
                          pango_layout_get_width (self->layout), pango_layout_get_text (self->layout));
}

/* Sets the size of text whose ink has none. It changes the pen's context. */
void
elector_pen_set_font_size (ElectorPen *self, double size)
{
  PangoContext *context = pango_layout_get_context (self->layout);
  g_autoptr (PangoFontDescription) font = pango_font_description_copy (pango_context_get_font_description (context));

  pango_font_description_set_absolute_size (font, size * PANGO_SCALE);
  pango_context_set_font_description (context, font);
  pango_layout_set_font_description (self->layout, NULL);
  self->font = (ElectorInk) { .size = 0 };
}

/* Rounds a place to a whole pixel on the screen, so that thin lines are sharp. On paper nothing is rounded. */
double
elector_pen_snap (const ElectorPen *self, double place)
{
  return self->snaps ? round (place) : place;
}

void
elector_pen_fill (ElectorPen *self, ElectorColor color, double alpha, double x, double y, double width, double height)
{
  self->box (self, color, alpha, x, y, width, height, 0, FALSE);
}

void
elector_pen_frame (ElectorPen *self, ElectorColor color, double alpha, double x, double y, double width, double height)
{
  self->box (self, color, alpha, x, y, width, height, 0, TRUE);
}

/* Fills a box with a color. It gets an edge if that color alone does not stand out from the background. */
void
elector_pen_fill_edged (ElectorPen *self, ElectorColor color, double x, double y, double width, double height,
                        double corner)
{
  self->box (self, color, 1, x, y, width, height, corner, FALSE);
  if (elector_color_for_line (color) != color)
    self->box (self, elector_color_for_line (color), ELECTOR_LINE_ALPHA, x, y, width, height, corner, TRUE);
}

/* Draws an arrow in the color of a message. */
void
elector_pen_arrow (ElectorPen *self, const ElectorSign *message, const ElectorSegment *way, double width, double alpha,
                   gboolean has_head)
{
  double length = hypot (way->end.x - way->start.x, way->end.y - way->start.y), angle = elector_segment_get_angle (way);
  ElectorSign head = elector_sign_get_head (message, angle);
  double shaft = MAX (length - (has_head ? head.size - 1 : 0), 1);

  self->push (self, way->start.x, way->start.y, angle);
  elector_pen_fill (self, elector_color_for_line (message->color), alpha, 0, -width / 2, shaft, width);
  self->pop (self);
  if (has_head)
    self->sign (self, &head, way->end.x, way->end.y);
}

/* --- Text --- */

/* Returns the size of text whose ink has none. */
double
elector_pen_get_font_size (ElectorPen *self)
{
  const PangoFontDescription *font = pango_context_get_font_description (pango_layout_get_context (self->layout));
  double size = pango_font_description_get_size (font) / (double) PANGO_SCALE;

  return pango_font_description_get_size_is_absolute (font) ? size : size * 96 / 72;
}

/* Returns an ink with a multiple of the pen's font size. A scale of 0 or 1 changes nothing. */
ElectorInk
elector_pen_scale_ink (ElectorPen *self, const ElectorInk *ink, double scale)
{
  ElectorInk scaled = *ink;

  if (scale > 0 && scale != 1)
    scaled.size = elector_pen_get_font_size (self) * scale;
  return scaled;
}

static PangoRectangle
get_extents (ElectorPen *self)
{
  g_autofree char *key = self->extents != NULL ? elector_pen_format_layout_key (self) : NULL;
  const PangoRectangle *known = key != NULL ? g_hash_table_lookup (self->extents, key) : NULL;
  PangoRectangle logical;

  if (known != NULL)
    return *known;
  pango_layout_get_extents (self->layout, NULL, &logical);
  if (key != NULL)
    g_hash_table_insert (self->extents, g_steal_pointer (&key), g_memdup2 (&logical, sizeof logical));
  return logical;
}

/* Lays out a text. Returns its width, and its height unless that is NULL. */
double
elector_pen_measure (ElectorPen *self, const char *text, const ElectorInk *ink, double *height)
{
  int length = strlen (text) > MAX_TEXT_LENGTH ? (int) (g_utf8_prev_char (text + MAX_TEXT_LENGTH + 1) - text) : -1;
  PangoRectangle logical;

  if (self->font.size != ink->size || self->font.bold != ink->bold)
    {
      g_autoptr (PangoFontDescription) font =
        pango_font_description_copy (pango_context_get_font_description (pango_layout_get_context (self->layout)));

      if (ink->size > 0)
        pango_font_description_set_absolute_size (font, ink->size * PANGO_SCALE);
      pango_font_description_set_weight (font, ink->bold ? PANGO_WEIGHT_BOLD : PANGO_WEIGHT_NORMAL);
      pango_layout_set_font_description (self->layout, font);
      self->font = *ink;
    }
  pango_layout_set_text (self->layout, text, length);
  logical = get_extents (self);
  if (height != NULL)
    *height = logical.height / (double) PANGO_SCALE;
  return logical.width / (double) PANGO_SCALE;
}

/* Writes a text. y is its middle; x is its start (align 0), its middle (0.5) or its end (1). Returns its width. If it
 * is wider than room, writes nothing and returns 0. */
double
elector_pen_write (ElectorPen *self, const char *text, const ElectorInk *ink, double x, double y, double align,
                   double room)
{
  double height, width = elector_pen_measure (self, text, ink, &height);

  if (width > room)
    return 0;
  self->text (self, self->layout, ink->color, ink->alpha, elector_pen_snap (self, x - align * width),
              elector_pen_snap (self, y - height / 2));
  return width;
}

/* Writes a text in lines of this width at most. x and y are its upper left corner. Returns its height. */
double
elector_pen_write_lines (ElectorPen *self, const char *text, const ElectorInk *ink, double x, double y, double width)
{
  double height;

  pango_layout_set_width (self->layout, (int) (width * PANGO_SCALE));
  elector_pen_measure (self, text, ink, &height);
  self->text (self, self->layout, ink->color, ink->alpha, x, y);
  pango_layout_set_width (self->layout, -1);
  return height;
}

/* Unlike other text, that of a pill begins a new line at each line feed. */
static void
allow_lines (ElectorPen *self, const char *text, gboolean allows)
{
  if (strchr (text, '\n') != NULL)
    pango_layout_set_single_paragraph_mode (self->layout, !allows);
}

static guint
count_lines (const char *text)
{
  guint n = 1;

  for (const char *at = text; *at != '\0'; at++)
    n += *at == '\n';
  return n;
}

/* Returns the size of a text's pill. */
ElectorPoint
elector_pen_measure_pill (ElectorPen *self, const char *text, const ElectorInk *ink)
{
  double height, width;

  allow_lines (self, text, TRUE);
  width = elector_pen_measure (self, text, ink, &height);
  allow_lines (self, text, FALSE);
  return (ElectorPoint) { width + height / count_lines (text) * 0.7, height };
}

/* Writes a text on a pill. x and y are the middle of both. */
void
elector_pen_write_pill (ElectorPen *self, const char *text, const ElectorInk *ink, ElectorColor ground, double x,
                        double y)
{
  ElectorPoint size = elector_pen_measure_pill (self, text, ink);
  double width = size.x, height = size.y, left, top;
  double corner = height / count_lines (text) / 2;

  left = elector_pen_snap (self, x - width / 2);
  top = elector_pen_snap (self, y - height / 2);
  self->box (self, ground, 1, left, top, width, height, corner, FALSE);
  self->box (self, ELECTOR_COLOR_FOREGROUND, 0.35, left, top, width, height, corner, TRUE);
  allow_lines (self, text, TRUE);
  elector_pen_write (self, text, ink, x, y, 0.5, G_MAXDOUBLE);
  allow_lines (self, text, FALSE);
}

static ElectorInk
get_value_ink (const ElectorSign *message)
{
  return (ElectorInk) { round (MAX (message->size * 0.62, 11)), TRUE, elector_color_for_text_on (message->color), 1 };
}

/* Returns the size of a message that shows a text in place of its sign. */
ElectorPoint
elector_pen_measure_value (ElectorPen *self, const ElectorSign *message, const char *text)
{
  ElectorInk ink = get_value_ink (message);
  double height = round (ink.size * 1.5);

  return (ElectorPoint) { MAX (ceil (elector_pen_measure (self, text, &ink, NULL) + ink.size * 0.8), height), height };
}

/* Paints such a message. x and y are its middle. */
void
elector_pen_write_value (ElectorPen *self, const ElectorSign *message, const char *text, double x, double y)
{
  ElectorInk ink = get_value_ink (message);
  ElectorPoint size = elector_pen_measure_value (self, message, text);
  double left = elector_pen_snap (self, x - size.x / 2), top = elector_pen_snap (self, y - size.y / 2);
  double corner = size.y / (message->mark != ELECTOR_MARK_NONE ? 2 : 6); /* The signs with a mark are round. */

  self->box (self, ELECTOR_COLOR_BACKGROUND, 1, left - 1, top - 1, size.x + 2, size.y + 2, corner + 1, FALSE);
  elector_pen_fill_edged (self, message->color, left, top, size.x, size.y, corner);
  elector_pen_write (self, text, &ink, left + size.x / 2, top + size.y / 2, 0.5, G_MAXDOUBLE);
}
