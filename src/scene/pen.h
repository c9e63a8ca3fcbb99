/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What pictures are painted with: boxes, text, signs and a few things more. There is a pen for the screen (in ui), one
 * that draws with cairo, for paper, and one that records, for web pages (in export). A painter does not know
 * which of them it has.
 *
 * Lengths are logical pixels on the screen and points on paper; x grows to the right and y downwards. */

#pragma once

#include "scene/signs.h"
#include "scene/stage-scene.h"

#include <pango/pangocairo.h>

typedef struct _ElectorPen ElectorPen;

/* The look of a text. */
typedef struct
{
  double size; /* of the font; 0: the default size of the pen's font */
  gboolean bold;
  ElectorColor color;
  double alpha;
} ElectorInk;

typedef void (*ElectorDrawFunc) (cairo_t *cr, const ElectorPalette *palette, gconstpointer data);

/* What each kind of pen does by itself comes first. */
struct _ElectorPen
{
  /* Moves the origin and turns the axes clockwise by an angle in radians, until pop(). */
  void (*push) (ElectorPen *self, double x, double y, double angle);
  void (*pop) (ElectorPen *self);

  /* Paints only inside this rectangle, until unclip(). */
  void (*clip) (ElectorPen *self, double x, double y, double width, double height);
  void (*unclip) (ElectorPen *self);

  /* A rectangle with corners of this radius; hollow: only a line of one pixel, inside. */
  void (*box) (ElectorPen *self, ElectorColor color, double alpha, double x, double y, double width, double height,
               double corner, gboolean hollow);
  void (*sign) (ElectorPen *self, const ElectorSign *sign, double x, double y);
  void (*text) (ElectorPen *self, PangoLayout *layout, ElectorColor color, double alpha, double x, double y);

  /* Anything that cairo can draw between the origin and size. A pen may keep the drawing under a number in *kept, which
   * the caller sets to 0 whenever the drawing changes. The pen of the screen lacks this. */
  void (*draw) (ElectorPen *self, ElectorDrawFunc func, gconstpointer data, ElectorPoint size, guint *kept);

  ElectorPalette palette;
  double text_scale;   /* how much the user has enlarged text. Painters multiply the sizes that they choose by it */
  double min_text_size; /* Labels give up other things before they shrink below this. May be 0. */
  gboolean snaps;      /* thin things and text begin at whole pixels */
  cairo_t *cr;         /* borrowed, of the pen that draws with cairo; otherwise NULL */
  PangoLayout *layout; /* scratch, owned */
  ElectorInk font;     /* of the layout */
  GHashTable *extents; /* of the texts that were measured; NULL: they are not cached */
};

void elector_pen_init_cairo (ElectorPen *self, cairo_t *cr, PangoContext *context, const ElectorPalette *palette);
void elector_pen_clear (ElectorPen *self);
void elector_pen_set_context (ElectorPen *self, PangoContext *context);
void elector_pen_cache_extents (ElectorPen *self);
char *elector_pen_format_layout_key (ElectorPen *self);
void elector_pen_set_font_size (ElectorPen *self, double size);
double elector_pen_snap (const ElectorPen *self, double place);

void elector_pen_fill (ElectorPen *self, ElectorColor color, double alpha, double x, double y, double width,
                       double height);
void elector_pen_frame (ElectorPen *self, ElectorColor color, double alpha, double x, double y, double width,
                        double height);
void elector_pen_fill_edged (ElectorPen *self, ElectorColor color, double x, double y, double width, double height,
                             double corner);
void elector_pen_arrow (ElectorPen *self, const ElectorSign *message, const ElectorSegment *way, double width,
                        double alpha, gboolean has_head);

double elector_pen_get_font_size (ElectorPen *self);
ElectorInk elector_pen_scale_ink (ElectorPen *self, const ElectorInk *ink, double scale);
double elector_pen_measure (ElectorPen *self, const char *text, const ElectorInk *ink, double *height);
double elector_pen_write (ElectorPen *self, const char *text, const ElectorInk *ink, double x, double y, double align,
                          double room);
double elector_pen_write_lines (ElectorPen *self, const char *text, const ElectorInk *ink, double x, double y,
                                double width);
ElectorPoint elector_pen_measure_pill (ElectorPen *self, const char *text, const ElectorInk *ink);
void elector_pen_write_pill (ElectorPen *self, const char *text, const ElectorInk *ink, ElectorColor ground, double x,
                             double y);
ElectorPoint elector_pen_measure_value (ElectorPen *self, const ElectorSign *message, const char *text);
void elector_pen_write_value (ElectorPen *self, const ElectorSign *message, const char *text, double x, double y);
