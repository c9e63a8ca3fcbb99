/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/svg-recorder.h"

#include "scene/paper.h"

#include <cairo-svg.h>
#include <math.h>
#include <string.h>

/* Glyphs are defined at this size, with whole coordinates. */
#define GLYPH_SIZE 400.0

/* The red channel of a color code is the ElectorColor in percent. */
#define CODE_SCALE 100

/* How far ahead an item is looked for in the previous frame. */
#define MAX_LOOKAHEAD 96U

typedef enum
{
  FIELD_SHAPE,
  FIELD_X,
  FIELD_Y,
  FIELD_ANGLE,
  FIELD_WIDTH,
  FIELD_HEIGHT,
  FIELD_CLIP,
  N_FIELDS
} Field;

typedef struct
{
  int fields[N_FIELDS];
} Item;

typedef struct
{
  const char *markup;    /* a rectangle or a clip is an unfinished start tag; anything else is the content of a group */
  ElectorSegment bounds; /* of a group */
  gboolean is_group;
  gboolean is_in_still;
} Shape;

/* What push() and clip() change. */
typedef struct
{
  ElectorPoint origin;
  double angle;
  ElectorSegment clip;
} Context;

struct ElectorSvgRecorder
{
  ElectorPen pen;
  cairo_t *scratch;
  Context context;
  GArray *stack;  /* of Context */
  GArray *items;  /* of the current frame */
  GArray *shapes; /* Number 0 is not used. */
  GString *definitions;
  gsize size;

  /* The numbers of shapes, and last those of glyphs */
  GHashTable *by_markup;
  GHashTable *by_sign;
  GHashTable *by_text;
  GHashTable *glyphs;

  GRegex *noise;
  GRegex *color_code;
  GRegex *reference;
};

/* --- Shapes --- */

static void
append_number (GString *text, const char *before, double number, const char *after)
{
  char digits[G_ASCII_DTOSTR_BUF_SIZE];

  g_string_append (text, before);
  g_string_append (text, g_ascii_formatd (digits, sizeof digits, "%.5g", number));
  g_string_append (text, after);
}

static guint
look_up (GHashTable *table, gconstpointer key)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (table, key));
}

/* Returns the number of a shape. Only a group has bounds. */
static guint
add_shape (ElectorSvgRecorder *self, const GString *markup, const ElectorSegment *bounds)
{
  guint number = look_up (self->by_markup, markup->str);
  char *copy = number == 0 ? g_strdup (markup->str) : NULL;
  Shape shape = { copy, bounds != NULL ? *bounds : (ElectorSegment) { .start.x = 0 }, bounds != NULL, FALSE };

  if (number != 0)
    return number;
  self->size += markup->len;
  g_hash_table_insert (self->by_markup, copy, GUINT_TO_POINTER (self->shapes->len));
  return g_array_append_val (self->shapes, shape)->len - 1;
}

static Shape *
get_shape (ElectorSvgRecorder *self, guint number)
{
  return &g_array_index (self->shapes, Shape, number);
}

/* Cairo uses the same ids in every drawing, so they get the shape's number as a prefix. */
static char *
format_shape (ElectorSvgRecorder *self, guint number)
{
  const Shape *shape = get_shape (self, number);
  g_autofree char *prefix = g_strdup_printf ("\\1s%u-", number);
  g_autofree char *content = g_regex_replace (self->reference, shape->markup, -1, 0, prefix, 0, NULL);

  return shape->is_group ? g_strdup_printf ("<g id=\"s%u\">%s</g>", number, content)
                         : g_strconcat (content, "/>", NULL);
}

static cairo_status_t
write_cb (void *closure, const unsigned char *data, unsigned int length)
{
  g_string_append_len (closure, (const char *) data, length);
  return CAIRO_STATUS_SUCCESS;
}

const char *
elector_svg_recorder_name_color (const ElectorRgba *code)
{
  return elector_color_get_name (MIN ((guint) lroundf (code->red * CODE_SCALE), ELECTOR_N_COLORS - 1));
}

static gboolean
decode_color_cb (const GMatchInfo *match, GString *result, gpointer user_data)
{
  g_autofree char *percent = g_match_info_fetch (match, 1);
  const ElectorRgba code = { .red = (float) g_ascii_strtod (percent, NULL) / CODE_SCALE };

  g_string_append_printf (result, "var(--%s)", elector_svg_recorder_name_color (&code));
  return FALSE;
}

static guint
add_drawing (ElectorSvgRecorder *self, ElectorDrawFunc func, gconstpointer data, const ElectorSegment *bounds)
{
  g_autoptr (GString) svg = g_string_new (NULL);
  cairo_surface_t *surface = cairo_svg_surface_create_for_stream (write_cb, svg, bounds->end.x - bounds->start.x,
                                                                  bounds->end.y - bounds->start.y);
  cairo_t *cr = cairo_create (surface);
  g_autofree char *content = NULL;
  g_autofree char *colored = NULL;

  cairo_translate (cr, -bounds->start.x, -bounds->start.y);
  func (cr, &self->pen.palette, data);
  cairo_destroy (cr);
  cairo_surface_finish (surface);
  cairo_surface_destroy (surface);
  content = g_regex_replace_literal (self->noise, svg->str, -1, 0, "", 0, NULL);
  colored = g_regex_replace_eval (self->color_code, content, -1, 0, 0, decode_color_cb, NULL, NULL);
  g_string_printf (svg, "<g transform=\"translate(%d %d)\">%s</g>", (int) bounds->start.x, (int) bounds->start.y,
                   colored);
  return add_shape (self, svg, bounds);
}

/* --- Text --- */

static void
append_path (GString *text, const cairo_path_t *path)
{
  static const char commands[] = {
    [CAIRO_PATH_MOVE_TO] = 'M', [CAIRO_PATH_LINE_TO] = 'L', [CAIRO_PATH_CURVE_TO] = 'C', [CAIRO_PATH_CLOSE_PATH] = 'Z'
  };

  for (int i = 0; i < path->num_data; i += path->data[i].header.length)
    {
      g_string_append_c (text, commands[path->data[i].header.type]);
      for (int k = 1; k < path->data[i].header.length; k++)
        g_string_append_printf (text, "%s%ld %ld", k > 1 ? " " : "", lround (path->data[i + k].point.x),
                                lround (path->data[i + k].point.y));
    }
}

/* Returns the number of a glyph's definition, or 0 if it is blank. face names the font without its size. */
static guint
add_glyph (ElectorSvgRecorder *self, PangoFont *font, const char *face, PangoGlyph glyph)
{
  g_autofree char *key = g_strdup_printf ("%u %s", glyph, face);
  cairo_path_t *path = NULL;
  guint number = 0;

  if (glyph == PANGO_GLYPH_EMPTY || g_hash_table_contains (self->glyphs, key))
    return look_up (self->glyphs, key);
  cairo_set_scaled_font (self->scratch, pango_cairo_font_get_scaled_font (PANGO_CAIRO_FONT (font)));
  cairo_set_font_size (self->scratch, GLYPH_SIZE);
  cairo_new_path (self->scratch);
  cairo_glyph_path (self->scratch, &(cairo_glyph_t) { glyph, 0, 0 }, 1);
  path = cairo_copy_path (self->scratch);
  if (path->num_data > 2)
    {
      number = g_hash_table_size (self->glyphs) + 1;
      g_string_append_printf (self->definitions, "<path id=\"g%u\" d=\"", number);
      append_path (self->definitions, path);
      g_string_append (self->definitions, "\"/>\n");
    }
  cairo_path_destroy (path);
  g_hash_table_insert (self->glyphs, g_steal_pointer (&key), GUINT_TO_POINTER (number));
  return number;
}

/* A color glyph has no outline, or one that cairo traces pixel by pixel. A missing glyph has only that of a box. */
static gboolean
has_outlines (const PangoGlyphString *glyphs)
{
  for (const PangoGlyphInfo *it = glyphs->glyphs; it < glyphs->glyphs + glyphs->num_glyphs; it++)
    if (it->attr.is_color || (it->glyph & PANGO_GLYPH_UNKNOWN_FLAG) != 0)
      return FALSE;
  return TRUE;
}

/* Leaves a run to the browser's fonts, centered in the room that Pango has given it. */
static void
append_characters (GString *markup, PangoLayoutIter *iter, const PangoRectangle *place, double unit)
{
  const PangoItem *item = pango_layout_iter_get_run_readonly (iter)->item;
  g_autofree char *text =
      g_markup_escape_text (pango_layout_get_text (pango_layout_iter_get_layout (iter)) + item->offset, item->length);

  g_string_append_printf (markup, "<text x=\"%ld\" y=\"%ld\" font-size=\"%d\" text-anchor=\"middle\">%s</text>",
                          lround ((place->x + place->width / 2.0) / unit),
                          lround (pango_layout_iter_get_baseline (iter) / unit), (int) GLYPH_SIZE, text);
}

/* unit is the length of a glyph's unit in Pango's. */
static void
append_run (ElectorSvgRecorder *self, GString *markup, PangoLayoutIter *iter, double unit)
{
  const PangoLayoutRun *run = pango_layout_iter_get_run_readonly (iter);
  g_autoptr (PangoFontDescription) description = NULL;
  g_autofree char *face = NULL;
  PangoRectangle place;

  if (run == NULL || run->item->analysis.font == NULL)
    return;
  description = pango_font_describe (run->item->analysis.font);
  pango_font_description_unset_fields (description, PANGO_FONT_MASK_SIZE);
  face = pango_font_description_to_string (description);
  pango_layout_iter_get_run_extents (iter, NULL, &place);
  if (!has_outlines (run->glyphs))
    {
      append_characters (markup, iter, &place, unit);
      return;
    }
  for (int i = 0; i < run->glyphs->num_glyphs; i++)
    {
      const PangoGlyphInfo *glyph = &run->glyphs->glyphs[i];
      guint number = add_glyph (self, run->item->analysis.font, face, glyph->glyph);

      if (number != 0)
        g_string_append_printf (markup, "<use href=\"#g%u\" x=\"%ld\" y=\"%ld\"/>", number,
                                lround ((place.x + glyph->geometry.x_offset) / unit),
                                lround ((pango_layout_iter_get_baseline (iter) + glyph->geometry.y_offset) / unit));
      place.x += glyph->geometry.width;
    }
}

static void
append_style (GString *markup, const char *property, ElectorColor color, double alpha)
{
  g_string_append_printf (markup, " style=\"%s:var(--%s)", property, elector_color_get_name (color));
  if (alpha < 1)
    g_string_append_printf (markup, ";%s-opacity:.%02d", property, (int) (alpha * 100));
  g_string_append_c (markup, '"');
}

/* The shape also names its text and its size, which outlines do not reveal. */
static guint
add_text (ElectorSvgRecorder *self, PangoLayout *layout, ElectorColor color, double alpha)
{
  double size = self->pen.font.size > 0 ? self->pen.font.size : elector_pen_get_font_size (&self->pen);
  g_autofree char *start = g_markup_printf_escaped ("<g data-text=\"%s\"", pango_layout_get_text (layout));
  g_autoptr (GString) markup = g_string_new (start);
  PangoLayoutIter *iter = pango_layout_get_iter (layout);
  PangoRectangle box;

  append_style (markup, "fill", color, alpha);
  append_number (markup, " font-size=\"", size, "\"");
  append_number (markup, " transform=\"scale(", size / GLYPH_SIZE, ")\">");
  do
    append_run (self, markup, iter, size * PANGO_SCALE / GLYPH_SIZE);
  while (pango_layout_iter_next_run (iter));
  pango_layout_iter_free (iter);
  pango_layout_get_pixel_extents (layout, NULL, &box);
  return add_shape (self, g_string_append (markup, "</g>"),
                    &(ElectorSegment) { { box.x, box.y }, { box.x + box.width, box.y + box.height } });
}

/* --- The pen --- */

static ElectorPoint
transform (const Context *context, double x, double y)
{
  double cosine = cos (context->angle);
  double sine = sin (context->angle);

  return (ElectorPoint) { context->origin.x + x * cosine - y * sine, context->origin.y + x * sine + y * cosine };
}

static int
to_tenths (double number)
{
  return (int) lround (fmin (fmax (number * 10, -G_MAXINT), G_MAXINT));
}

/* Returns the shape that clips something at x and y, or 0 if it lies inside the clip. Clipping slows a browser down. */
static guint
find_clip (ElectorSvgRecorder *self, const ElectorSegment *bounds, double x, double y)
{
  const ElectorSegment *clip = &self->context.clip;
  g_autoptr (GString) markup = NULL;
  gboolean is_inside = TRUE;
  long box[4];

  for (guint i = 0; i < 4 && isfinite (clip->end.x); i++)
    {
      ElectorPoint corner = transform (&self->context, x + (i % 2 == 0 ? bounds->start.x : bounds->end.x),
                                       y + (i < 2 ? bounds->start.y : bounds->end.y));

      is_inside &=
          corner.x >= clip->start.x && corner.x <= clip->end.x && corner.y >= clip->start.y && corner.y <= clip->end.y;
    }
  if (is_inside)
    return 0;
  box[0] = lround (clip->start.x);
  box[1] = lround (clip->start.y);
  box[2] = MAX (lround (clip->end.x) - box[0], 0);
  box[3] = MAX (lround (clip->end.y) - box[1], 0);
  markup = g_string_new (NULL);
  g_string_printf (markup, "<svg x=\"%ld\" y=\"%ld\" width=\"%ld\" height=\"%ld\" viewBox=\"%ld %ld %ld %ld\"", box[0],
                   box[1], box[2], box[3], box[0], box[1], box[2], box[3]);
  return add_shape (self, markup, NULL);
}

static void
add_item (ElectorSvgRecorder *self, guint shape, double x, double y, ElectorPoint size)
{
  ElectorSegment bounds =
      get_shape (self, shape)->is_group ? get_shape (self, shape)->bounds : (ElectorSegment) { .end = size };
  ElectorPoint place = transform (&self->context, x, y);
  const Item item = { { (int) shape, to_tenths (place.x), to_tenths (place.y),
                        to_tenths (self->context.angle * 180 / G_PI), to_tenths (size.x), to_tenths (size.y),
                        (int) find_clip (self, &bounds, x, y) } };

  g_array_append_val (self->items, item);
}

static void
pen_push (ElectorPen *pen, double x, double y, double angle)
{
  ElectorSvgRecorder *self = (ElectorSvgRecorder *) pen;

  g_array_append_val (self->stack, self->context);
  self->context.origin = transform (&self->context, x, y);
  self->context.angle += angle;
}

static void
pen_pop (ElectorPen *pen)
{
  ElectorSvgRecorder *self = (ElectorSvgRecorder *) pen;

  self->context = g_array_index (self->stack, Context, self->stack->len - 1);
  g_array_set_size (self->stack, self->stack->len - 1);
}

/* No painter clips while the axes are turned. */
static void
pen_clip (ElectorPen *pen, double x, double y, double width, double height)
{
  ElectorSvgRecorder *self = (ElectorSvgRecorder *) pen;
  ElectorPoint start = transform (&self->context, x, y);
  ElectorSegment outer = self->context.clip;

  g_array_append_val (self->stack, self->context);
  self->context.clip =
      (ElectorSegment) { { fmax (outer.start.x, start.x), fmax (outer.start.y, start.y) },
                         { fmin (outer.end.x, start.x + width), fmin (outer.end.y, start.y + height) } };
}

static void
pen_box (ElectorPen *pen, ElectorColor color, double alpha, double x, double y, double width, double height,
         double corner, gboolean hollow)
{
  ElectorSvgRecorder *self = (ElectorSvgRecorder *) pen;
  double inset = hollow ? 0.5 : 0;
  ElectorPoint size = { width - 2 * inset, height - 2 * inset };
  g_autoptr (GString) markup = g_string_new (hollow ? "<rect fill=\"none\"" : "<rect");

  if (to_tenths (size.x) <= 0 || to_tenths (size.y) <= 0)
    return;
  append_style (markup, hollow ? "stroke" : "fill", color, alpha);
  if (corner > inset)
    append_number (markup, " rx=\"", to_tenths (corner - inset) / 10.0, "\"");
  add_item (self, add_shape (self, markup, NULL), x + inset, y + inset, size);
}

static void
draw_sign (cairo_t *cr, const ElectorPalette *palette, gconstpointer sign)
{
  elector_sign_draw (sign, cr, palette);
}

static void
pen_sign (ElectorPen *pen, const ElectorSign *sign, double x, double y)
{
  ElectorSvgRecorder *self = (ElectorSvgRecorder *) pen;
  g_autoptr (GBytes) key = g_bytes_new (sign, sizeof *sign);
  guint shape = look_up (self->by_sign, key);
  double reach = ceil (sign->reach) + 1;

  if (shape == 0)
    {
      shape = add_drawing (self, draw_sign, sign, &(ElectorSegment) { { -reach, -reach }, { reach, reach } });
      g_hash_table_insert (self->by_sign, g_steal_pointer (&key), GUINT_TO_POINTER (shape));
    }
  add_item (self, shape, x, y, (ElectorPoint) { 0 });
}

static void
pen_text (ElectorPen *pen, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  ElectorSvgRecorder *self = (ElectorSvgRecorder *) pen;
  g_autofree char *text = elector_pen_format_layout_key (pen);
  g_autofree char *key = g_strdup_printf ("%u %d %s", color, (int) (alpha * 100), text);
  guint shape = look_up (self->by_text, key);

  g_return_if_fail (layout == pen->layout);
  if (*pango_layout_get_text (layout) == '\0')
    return;
  if (shape == 0)
    {
      shape = add_text (self, layout, color, alpha);
      g_hash_table_insert (self->by_text, g_steal_pointer (&key), GUINT_TO_POINTER (shape));
    }
  add_item (self, shape, x, y, (ElectorPoint) { 0 });
}

static void
pen_draw (ElectorPen *pen, ElectorDrawFunc func, gconstpointer data, ElectorPoint size, guint *kept)
{
  ElectorSvgRecorder *self = (ElectorSvgRecorder *) pen;

  if (*kept == 0)
    *kept = add_drawing (self, func, data, &(ElectorSegment) { .end = size });
  add_item (self, *kept, 0, 0, (ElectorPoint) { 0 });
}

/* --- Frames --- */

static void
append_item (ElectorSvgRecorder *self, GString *svg, const int *fields)
{
  Shape *shape = get_shape (self, (guint) fields[FIELD_SHAPE]);

  if (shape->is_group && !shape->is_in_still)
    {
      g_autofree char *definition = format_shape (self, (guint) fields[FIELD_SHAPE]);

      g_string_append_printf (self->definitions, "%s\n", definition);
      shape->is_in_still = TRUE;
    }
  if (fields[FIELD_CLIP] != 0)
    g_string_append_printf (svg, "%s>", get_shape (self, (guint) fields[FIELD_CLIP])->markup);
  if (shape->is_group)
    g_string_append_printf (svg, "<use href=\"#s%d\"", fields[FIELD_SHAPE]);
  else
    {
      append_number (g_string_append (svg, shape->markup), " width=\"", fields[FIELD_WIDTH] / 10.0, "\"");
      append_number (svg, " height=\"", fields[FIELD_HEIGHT] / 10.0, "\"");
    }
  append_number (svg, " transform=\"translate(", fields[FIELD_X] / 10.0, "");
  append_number (svg, " ", fields[FIELD_Y] / 10.0, ")");
  if (fields[FIELD_ANGLE] != 0)
    append_number (svg, " rotate(", fields[FIELD_ANGLE] / 10.0, ")");
  g_string_append (svg, fields[FIELD_CLIP] != 0 ? "\"/></svg>" : "\"/>");
}

void
elector_svg_recorder_end_still (ElectorSvgRecorder *self, GString *svg)
{
  for (guint i = 0; i < self->items->len; i++)
    append_item (self, svg, g_array_index (self->items, Item, i).fields);
  g_array_set_size (self->items, 0);
}

/* Returns how many items from index on repeat items of previous, at or soon after *first, and moves *first there. */
static guint
find_repetition (const GArray *items, guint index, const GArray *previous, guint *first)
{
  for (guint start = *first; previous != NULL && start < MIN (previous->len, *first + MAX_LOOKAHEAD); start++)
    {
      guint n = 0;

      while (
          index + n < items->len && start + n < previous->len
          && memcmp (&g_array_index (items, Item, index + n), &g_array_index (previous, Item, start + n), sizeof (Item))
                 == 0)
        n++;
      if (n > 0)
        {
          *first = start;
          return n;
        }
    }
  return 0;
}

void
elector_svg_recorder_end_frame (ElectorSvgRecorder *self, GArray **previous, GString *text)
{
  gsize start = text->len;
  guint first = 0;

  for (guint i = 0; i < self->items->len;)
    {
      const int *fields = g_array_index (self->items, Item, i).fields;
      guint n = find_repetition (self->items, i, *previous, &first);
      guint last = N_FIELDS - 1;

      g_string_append (text, i > 0 ? "," : "");
      if (n > 0)
        g_string_append_printf (text, "%u %u", first, n);
      while (last > FIELD_Y && fields[last] == 0)
        last--;
      for (guint k = 0; n == 0 && k <= last; k++)
        g_string_append_printf (text, k > 0 ? " %d" : "%d", fields[k]);
      first += n;
      i += MAX (n, 1);
    }
  self->size += text->len - start;
  g_clear_pointer (previous, g_array_unref);
  *previous = g_array_copy (self->items);
  g_array_set_size (self->items, 0);
}

/* --- The recorder --- */

static GRegex *
compile (const char *pattern)
{
  return g_regex_new (pattern, G_REGEX_RAW | G_REGEX_OPTIMIZE, 0, NULL);
}

ElectorSvgRecorder *
elector_svg_recorder_new (void)
{
  ElectorSvgRecorder *self = g_new (ElectorSvgRecorder, 1);
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_A8, 1, 1);
  PangoContext *context = NULL;

  *self = (ElectorSvgRecorder) {
    .pen = { pen_push, pen_pop, pen_clip, pen_pop, pen_box, pen_sign, pen_text, pen_draw, .text_scale = 1 },
    .scratch = cairo_create (surface),
    .context = { .clip = { { -HUGE_VAL, -HUGE_VAL }, { HUGE_VAL, HUGE_VAL } } },
    .stack = g_array_new (FALSE, FALSE, sizeof (Context)),
    .items = g_array_new (FALSE, FALSE, sizeof (Item)),
    .shapes = g_array_set_size (g_array_new (FALSE, TRUE, sizeof (Shape)), 1),
    .definitions = g_string_new (NULL),
    .by_markup = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
    .by_sign = g_hash_table_new_full (g_bytes_hash, g_bytes_equal, (GDestroyNotify) g_bytes_unref, NULL),
    .by_text = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
    .glyphs = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
    /* What cairo writes around a drawing, SVG's defaults, and digits that make no difference */
    .noise = compile ("<\\?xml[^>]*>|</?svg[^>]*>| id=\"surface\\d+\"|\\n|(?<=\\.\\d{3})\\d+"
                      "|(?:fill|stroke)-opacity:1;|fill-rule:nonzero;|stroke-linecap:butt;| ?stroke:none;"),
    .color_code = compile ("rgb\\(([0-9.]+)%, ?100%, ?0%\\)"),
    .reference = compile ("( id=\"|xlink:href=\"#|=\"url\\(#)"),
  };
  cairo_surface_destroy (surface);
  context = elector_paper_create_context (self->scratch);
  pango_context_set_round_glyph_positions (context, FALSE);
  elector_pen_set_context (&self->pen, context);
  g_object_unref (context);
  elector_pen_cache_extents (&self->pen);
  for (guint i = 0; i < ELECTOR_N_COLORS; i++)
    self->pen.palette.colors[i] = (ElectorRgba) { (float) i / CODE_SCALE, 1, 0, 1 };
  return self;
}

void
elector_svg_recorder_free (ElectorSvgRecorder *self)
{
  elector_pen_clear (&self->pen);
  cairo_destroy (self->scratch);
  g_array_unref (self->stack);
  g_array_unref (self->items);
  g_array_unref (self->shapes);
  g_string_free (self->definitions, TRUE);
  g_hash_table_unref (self->by_markup);
  g_hash_table_unref (self->by_sign);
  g_hash_table_unref (self->by_text);
  g_hash_table_unref (self->glyphs);
  g_regex_unref (self->noise);
  g_regex_unref (self->color_code);
  g_regex_unref (self->reference);
  g_free (self);
}

ElectorPen *
elector_svg_recorder_get_pen (ElectorSvgRecorder *self)
{
  return &self->pen;
}

const char *
elector_svg_recorder_get_definitions (ElectorSvgRecorder *self)
{
  return self->definitions->str;
}

json_t *
elector_svg_recorder_list_shapes (ElectorSvgRecorder *self)
{
  json_t *shapes = json_pack ("[s]", "");

  for (guint i = 1; i < self->shapes->len; i++)
    json_array_append_new (shapes, get_shape (self, i)->is_in_still
                                       ? json_string ("")
                                       : elector_json_take_string (format_shape (self, i)));
  return shapes;
}

gsize
elector_svg_recorder_get_size (ElectorSvgRecorder *self)
{
  return self->size;
}
