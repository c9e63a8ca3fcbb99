/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/paper.h"

#include "platform/platform.h"
#include "scene/pdf-update.h"

#include <cairo-pdf.h>
#include <cairo-svg.h>
#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define FONT "Sans"
#define FONT_SIZE 12.0

/* Pixels in a point, in a PNG. */
#define PNG_SCALE 2

/* --- The structure of a sheet --- */

/* It is attached to the surface, where every pen that paints on the sheet finds it. */
typedef struct
{
  const char *title;
  GString *description;    /* a line for each element */
  GPtrArray *alternatives; /* of the figures */
  const char *tag;         /* of the open element */
  guint depth;
} Structure;

static const cairo_user_data_key_t structure_key;

static Structure *
get_structure (ElectorPen *pen)
{
  return pen->cr != NULL ? cairo_surface_get_user_data (cairo_get_target (pen->cr), &structure_key) : NULL;
}

/* Replaces what XML 1.0 has no way to write. */
static char *
make_printable (const char *text)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  GString *result = g_string_new (NULL);

  for (const char *p = valid; *p != '\0'; p = g_utf8_next_char (p))
    {
      gunichar c = g_utf8_get_char (p);

      g_string_append_unichar (result, (c < ' ' && c != '\n' && c != '\t') || c == 0xfffe || c == 0xffff ? 0xfffd : c);
    }
  return g_string_free (result, FALSE);
}

/* All that is painted until elector_paper_end_element() is one element, which must not span pages. text is what it
 * says, or the alternative of a figure. An element inside another one is only a part of that. Does nothing unless the
 * pen paints on a sheet. */
void
elector_paper_begin_element (ElectorPen *pen, ElectorPaperElement element, const char *text)
{
  static const char *const tags[] = {
    [ELECTOR_PAPER_HEADING] = "H1",
    [ELECTOR_PAPER_SUBHEADING] = "H2",
    [ELECTOR_PAPER_PARAGRAPH] = "P",
    [ELECTOR_PAPER_FIGURE] = "Figure",
  };
  Structure *self = get_structure (pen);
  g_autofree char *words = NULL;

  if (self == NULL || self->depth++ > 0)
    return;
  words = make_printable (text);
  if (element == ELECTOR_PAPER_PARAGRAPH && g_str_equal (words, self->title))
    element = ELECTOR_PAPER_HEADING;
  else if (*words != '\0')
    g_string_append_printf (self->description, "%s%s", self->description->len > 0 ? "\n" : "", words);
  if (element == ELECTOR_PAPER_FIGURE)
    g_ptr_array_add (self->alternatives, g_steal_pointer (&words));
  self->tag = tags[element];
  cairo_tag_begin (pen->cr, self->tag, "");
}

void
elector_paper_end_element (ElectorPen *pen)
{
  Structure *self = get_structure (pen);

  if (self != NULL && --self->depth == 0)
    cairo_tag_end (pen->cr, self->tag);
}

/* Returns the language that Elector's own words are in, as a BCP 47 tag. */
const char *
elector_paper_get_language (void)
{
  /* Translators: the code of the language that you translate to, like "de" */
  return C_("language", "en");
}

/* Gives the root element a role and a language, and the title and the description as its first children. */
static void
describe_svg (GByteArray *data, const Structure *structure)
{
  g_autoptr (GString) svg = g_string_new_len ((const char *) data->data, data->len);
  const char *root = strstr (svg->str, "<svg "), *end = root != NULL ? strchr (root, '>') : NULL;
  g_autofree char *words = g_markup_printf_escaped (" role=\"img\" xml:lang=\"%s\">\n<title>%s</title>\n<desc>%s</desc",
                                                    elector_paper_get_language (), structure->title,
                                                    structure->description->str);

  if (end == NULL)
    return;
  g_string_insert (svg, end - svg->str, words);
  g_byte_array_append (g_byte_array_set_size (data, 0), (const guint8 *) svg->str, (guint) svg->len);
}

/* --- The sheet --- */

const ElectorSheet elector_sheet_sizes[ELECTOR_N_SHEET_SIZES] = {
  [ELECTOR_SHEET_A4] = { "a4", 842, 595 },
  [ELECTOR_SHEET_SLIDE] = { "16:9", 960, 540 },
};

static cairo_status_t
write_cb (void *closure, const unsigned char *data, unsigned int length)
{
  g_byte_array_append (closure, data, length);
  return CAIRO_STATUS_SUCCESS;
}

static cairo_surface_t *
create_surface (ElectorExportFormat format, double width, double height, const char *title, GByteArray *data)
{
  cairo_surface_t *surface;

  switch (format)
    {
    case ELECTOR_EXPORT_PDF:
      surface = cairo_pdf_surface_create_for_stream (write_cb, data, width, height);
      cairo_pdf_surface_restrict_to_version (surface, CAIRO_PDF_VERSION_1_4); /* which everything reads */
      cairo_pdf_surface_set_metadata (surface, CAIRO_PDF_METADATA_TITLE, title);
      cairo_pdf_surface_set_metadata (surface, CAIRO_PDF_METADATA_CREATE_DATE, "");
      return surface;
    case ELECTOR_EXPORT_PNG:
      surface = cairo_image_surface_create (CAIRO_FORMAT_RGB24, (int) ceil (width * PNG_SCALE),
                                            (int) ceil (height * PNG_SCALE));
      cairo_surface_set_device_scale (surface, PNG_SCALE, PNG_SCALE);
      return surface;
    default:
      return cairo_svg_surface_create_for_stream (write_cb, data, width, height);
    }
}

/* Creates a context whose font is not hinted for a screen. */
PangoContext *
elector_paper_create_context (cairo_t *cr)
{
  PangoContext *context = pango_cairo_create_context (cr);
  g_autoptr (PangoFontDescription) font = pango_font_description_from_string (FONT);
  cairo_font_options_t *options = cairo_font_options_create ();

  cairo_font_options_set_antialias (options, CAIRO_ANTIALIAS_GRAY);
  cairo_font_options_set_hint_style (options, CAIRO_HINT_STYLE_NONE);
  cairo_font_options_set_hint_metrics (options, CAIRO_HINT_METRICS_OFF);
  pango_cairo_context_set_font_options (context, options);
  cairo_font_options_destroy (options);
  pango_font_description_set_absolute_size (font, FONT_SIZE * PANGO_SCALE);
  pango_context_set_font_description (context, font);
  return context;
}

static cairo_status_t
paint_sheet (cairo_surface_t *surface, ElectorExportFormat format, GByteArray *data, ElectorPaperPaint paint,
             gpointer user_data)
{
  cairo_t *cr = cairo_create (surface);
  PangoContext *context = elector_paper_create_context (cr);
  ElectorPen pen;
  cairo_status_t status;

  elector_palette_set_source (elector_palette_get (ELECTOR_THEME_LIGHT), cr, ELECTOR_COLOR_BACKGROUND, 1);
  cairo_paint (cr);
  elector_pen_init_cairo (&pen, cr, context, elector_palette_get (ELECTOR_THEME_LIGHT));
  paint (&pen, user_data);
  elector_pen_clear (&pen);
  g_object_unref (context);
  cairo_show_page (cr);
  status = cairo_status (cr);
  cairo_destroy (cr);
  if (status == CAIRO_STATUS_SUCCESS && format == ELECTOR_EXPORT_PNG)
    status = cairo_surface_write_to_png_stream (surface, write_cb, data);
  cairo_surface_finish (surface);
  return status != CAIRO_STATUS_SUCCESS ? status : cairo_surface_status (surface);
}

/* Paints a white sheet of this size, and returns the contents of the file. title appears in the properties of the file.
 * Errors: G_IO_ERROR_FAILED, if there is not enough memory or the picture is too large. */
GBytes *
elector_paper_print (ElectorExportFormat format, double width, double height, const char *title,
                     ElectorPaperPaint paint, gpointer user_data, GError **error)
{
  g_autoptr (GByteArray) data = g_byte_array_new ();
  g_autofree char *printable = make_printable (title != NULL ? title : "");
  g_autoptr (GString) description = g_string_new (NULL);
  g_autoptr (GPtrArray) alternatives = g_ptr_array_new_with_free_func (g_free);
  Structure structure = { printable, description, alternatives };
  cairo_surface_t *surface = create_surface (format, width, height, printable, data);
  cairo_status_t status;

  cairo_surface_set_user_data (surface, &structure_key, &structure, NULL);
  status = paint_sheet (surface, format, data, paint, user_data);
  cairo_surface_destroy (surface);
  if (status != CAIRO_STATUS_SUCCESS)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, cairo_status_to_string (status));
      return NULL;
    }
  if (format == ELECTOR_EXPORT_SVG)
    describe_svg (data, &structure);
  else if (format == ELECTOR_EXPORT_PDF)
    elector_pdf_add_accessibility (data, elector_paper_get_language (), alternatives);
  return g_byte_array_free_to_bytes (g_steal_pointer (&data));
}

/* Writes a file atomically. Errors: G_IO_ERROR; they name the file. */
gboolean
elector_paper_save (GBytes *bytes, GFile *file, GError **error)
{
  gsize size;
  const char *data = g_bytes_get_data (bytes, &size);

  return elector_platform_replace_contents (file, data, size, error);
}
