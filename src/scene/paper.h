/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A sheet of paper: what is painted on it becomes SVG, PDF or PNG. Needs no display.
 *
 * Lengths are points (1/72 inch), which are as large on paper as logical pixels are on the screen; in a PNG each is two
 * pixels wide. The first picture that a program makes always has the same bytes; a PDF says neither when nor by whom it
 * was made.
 *
 * A sheet can be read without sight. Each text that a pen writes on it is a paragraph, and a painter encloses a picture
 * in a figure with a text alternative. A PDF has these as tags, and an SVG has all their words as its description. */

#pragma once

#include "scene/pen.h"

#include <gio/gio.h>

/* What is written down is a picture, which needs paper, or a text. */
typedef enum
{
  ELECTOR_EXPORT_SVG,
  ELECTOR_EXPORT_PDF,
  ELECTOR_EXPORT_PNG,
  ELECTOR_N_PAPERS,
  ELECTOR_EXPORT_HTML = ELECTOR_N_PAPERS,
  ELECTOR_EXPORT_MERMAID,
  ELECTOR_EXPORT_PLANTUML,
  ELECTOR_EXPORT_TEXT,
  ELECTOR_EXPORT_CSV,
  ELECTOR_EXPORT_GIF,
  ELECTOR_N_EXPORT_FORMATS
} ElectorExportFormat;

/* Standard sizes of a sheet, in landscape orientation. */
typedef enum
{
  ELECTOR_SHEET_A4,
  ELECTOR_SHEET_SLIDE,
  ELECTOR_N_SHEET_SIZES
} ElectorSheetSize;

typedef struct
{
  const char *id; /* on the command line */
  double width;
  double height;
} ElectorSheet;

extern const ElectorSheet elector_sheet_sizes[ELECTOR_N_SHEET_SIZES];

typedef enum
{
  ELECTOR_PAPER_HEADING,
  ELECTOR_PAPER_SUBHEADING,
  ELECTOR_PAPER_PARAGRAPH,
  ELECTOR_PAPER_FIGURE,
} ElectorPaperElement;

typedef void (*ElectorPaperPaint) (ElectorPen *pen, gpointer user_data);

GBytes *elector_paper_print (ElectorExportFormat format, double width, double height, const char *title,
                             ElectorPaperPaint paint, gpointer user_data, GError **error);
PangoContext *elector_paper_create_context (cairo_t *cr);
gboolean elector_paper_save (GBytes *bytes, GFile *file, GError **error);

void elector_paper_begin_element (ElectorPen *pen, ElectorPaperElement element, const char *text);
void elector_paper_end_element (ElectorPen *pen);
const char *elector_paper_get_language (void);
