/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Where things are on a plot: its axes and their ticks, curves, bands, dots, marks.
 *
 * Data have the unit of their axis; places are logical pixels, x grows to the right and y downwards. */

#pragma once

#include "experiments/results.h"
#include "scene/paper.h"

/* An axis whose values differ by more than this factor is logarithmic. */
#define ELECTOR_PLOT_LOG_FACTOR 50.0

typedef enum
{
  ELECTOR_PLOT_NUMBER,
  ELECTOR_PLOT_TIME,       /* microseconds; shown as milliseconds */
  ELECTOR_PLOT_DURATION, /* microseconds; shown with a unit */
  ELECTOR_PLOT_SHARE,      /* 0 .. 1; shown in percent, and the axis shows all of it */
  ELECTOR_PLOT_PER_MILLION, /* shown in percent */
  ELECTOR_PLOT_ROW /* of y: each curve has a row, the first at the top, and its name beside it; there is no legend */
} ElectorPlotUnit;

typedef struct
{
  char *title; /* owned */
  ElectorPlotUnit unit;
  double low;
  double high;
  gboolean is_log;
  gboolean has_zero; /* a logarithmic axis of counts: 0 has a tick of its own, below low */
  GArray *ticks; /* of double, ascending, low .. high */
} ElectorPlotAxis;

typedef struct
{
  double x;
  double y;
  double low; /* of the band */
  double high;
  gboolean follows_gap; /* No line leads to it. */
} ElectorPlotVertex;

/* A range of x that is tinted as a warning. */
typedef struct
{
  double from;
  double to;
  double strength; /* 0 .. 1 */
  gboolean is_unknown; /* It could not be measured, and is gray instead. */
} ElectorPlotShade;

/* A dot that stands for something of the caller's, which the id names. */
typedef struct
{
  double x;
  double y;
  guint64 id;
} ElectorPlotDot;

typedef struct
{
  char *name;        /* owned */
  char *absence;     /* why a row has no dots; owned, or NULL */
  gboolean is_steps; /* y jumps at each vertex, instead of going there in a straight line */
  gboolean has_band;
  gboolean shows_dots;
  GArray *vertices;  /* of ElectorPlotVertex, by x */
  GArray *dots;      /* of ElectorPlotDot */
  GArray *marks;     /* of ElectorPlotDot: values stated elsewhere; the pointer ignores them */
  ElectorPlotDot name_place; /* in a sparse plot: the point of the curve that its name stands beside */
  gboolean is_name_left;     /* of that point, if there is room */
} ElectorPlotCurve;

typedef struct
{
  ElectorPlotAxis x;
  ElectorPlotAxis y;
  GPtrArray *curves; /* of ElectorPlotCurve */
  gboolean needs_legend; /* even in little room */
  gboolean is_sparse;    /* few curves and dots: the dots are large, and names stand inside the axes */

  /* A plot with shades has one curve. Its x axis ends with them, and is logarithmic unless it begins at 0. Its top
   * line is a legend. */
  GArray *shades;         /* of ElectorPlotShade, by x; owned, or NULL */
  const char *shade_name; /* static, like the next */
  const char *mark_name;
  ElectorPlotDot present; /* gets a vertical line unless x is negative, and a large dot unless y is */

  /* The area inside the axes, once it has been placed. */
  double left;
  double top;
  double width;
  double height;
} ElectorPlotScene;

/* One dot. */
typedef struct
{
  guint curve;
  guint dot;
} ElectorPlotPick;

ElectorPlotScene *elector_plot_scene_new (const char *x_title, ElectorPlotUnit x_unit, const char *y_title,
                                          ElectorPlotUnit y_unit);
void elector_plot_scene_free (ElectorPlotScene *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorPlotScene, elector_plot_scene_free)

ElectorPlotCurve *elector_plot_scene_add_curve (ElectorPlotScene *self, const char *name);

void elector_plot_scene_place (ElectorPlotScene *self, double width, double height, double legend_width,
                               double digit_width, double line_height);
double elector_plot_scene_get_x (const ElectorPlotScene *self, double x);
double elector_plot_scene_get_y (const ElectorPlotScene *self, double y);
const ElectorPlotCurve *elector_plot_scene_get_curve (const ElectorPlotScene *self, guint i);
const ElectorPlotDot *elector_plot_scene_get_dot (const ElectorPlotScene *self, const ElectorPlotPick *pick);

gboolean elector_plot_scene_find (const ElectorPlotScene *self, double x, double y, double reach,
                                  ElectorPlotPick *pick);
gboolean elector_plot_scene_move (const ElectorPlotScene *self, ElectorDirection direction, ElectorPlotPick *pick);

char *elector_plot_unit_format (ElectorPlotUnit self, double value);
char *elector_plot_scene_format_y (const ElectorPlotScene *self, double tick);

/* Paints it, on the screen and on paper, with a pen that draws with cairo. A curve is told from others by its color and
 * its dashes. */
void elector_plot_place (ElectorPlotScene *scene, ElectorPen *pen, double width, double height, gboolean has_legend);
void elector_plot_paint (const ElectorPlotScene *scene, ElectorPen *pen, gboolean has_legend);
void elector_plot_paint_sample (cairo_t *cr, const ElectorPalette *palette, guint curve, double x, double y,
                                double width);
void elector_plot_paint_pick (const ElectorPlotScene *scene, ElectorPen *pen, const ElectorPlotPick *pick,
                              const char *text);

GBytes *elector_plot_print (ElectorPlotScene *scene, const char *title, ElectorExportFormat format, GError **error);

/* What came out of an experiment: how the values are distributed, or how they depend on what was swept. */
ElectorPlotScene *elector_results_plot_new (const ElectorResults *results);
ElectorPlotScene *elector_results_plot_new_rows (const ElectorResults *results);
guint64 elector_results_plot_make_id (guint setting, guint run);
void elector_results_plot_split_id (guint64 id, guint *setting, guint *run);
char *elector_results_plot_describe (const ElectorResults *results, guint64 id);
guint elector_results_plot_get_curve (const ElectorExperiment *experiment, guint setting);
