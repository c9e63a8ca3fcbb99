/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/plot-scene.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define LINE_WIDTH 2.0
#define DOT_RADIUS 2.0
#define SPARSE_DOT_RADIUS 4.0
#define BAND_ALPHA 0.15
#define SHADE_ALPHA 0.35
#define GRID_ALPHA 0.15
#define MARK_SIZE 17.0
#define PICK_RADIUS 5.0
#define PADDING 6.0
#define GAP 8.0
#define NAME_GAP 18.0 /* between the area and the names of the curves; the last label of the axis reaches into it */

#define PAPER_WIDTH 900
#define PAPER_HEIGHT 540
#define MAX_DESCRIBED_POINTS 9

static const ElectorInk ink = { 0, FALSE, ELECTOR_COLOR_FOREGROUND, 1 };

static ElectorColor
get_color (guint curve)
{
  return ELECTOR_COLOR_CURVE + curve % ELECTOR_N_CURVE_COLORS;
}

/* Strokes the path in the color and with the dashes of a curve. */
static void
stroke_curve (cairo_t *cr, const ElectorPalette *palette, guint curve)
{
  /* Curves cross, so each needs more than its hue. There is one pattern more than there are colors. */
  static const double dashes[][4] = { { 0 },          { 8, 3, 8, 3 },   { 2, 2, 2, 2 }, { 8, 2, 2, 2 },
                                      { 4, 4, 4, 4 }, { 14, 2, 14, 2 }, { 2, 2, 2, 6 } };
  const double *dash = dashes[curve % G_N_ELEMENTS (dashes)];

  elector_palette_set_source (palette, cr, get_color (curve), 1);
  cairo_set_dash (cr, dash, dash[0] > 0 ? 4 : 0, 0);
  cairo_set_line_width (cr, LINE_WIDTH);
  cairo_set_line_join (cr, CAIRO_LINE_JOIN_ROUND);
  cairo_stroke (cr);
  cairo_set_dash (cr, NULL, 0, 0);
}

static double
get_line_height (ElectorPen *pen)
{
  double height;

  elector_pen_measure (pen, "0", &ink, &height);
  return height;
}

/* Names stand at the ends of their curves. */
static double
get_legend_width (const ElectorPlotScene *scene, ElectorPen *pen)
{
  double widest = 0;

  for (guint i = 0; i < scene->curves->len; i++)
    widest = MAX (widest, elector_pen_measure (pen, elector_plot_scene_get_curve (scene, i)->name, &ink, NULL));
  return NAME_GAP + widest;
}

/* Lays a plot out for the font of a pen. */
void
elector_plot_place (ElectorPlotScene *scene, ElectorPen *pen, double width, double height, gboolean has_legend)
{
  has_legend = has_legend && !scene->is_sparse && scene->y.unit != ELECTOR_PLOT_ROW && scene->shades == NULL;
  elector_plot_scene_place (scene, width, height, has_legend ? get_legend_width (scene, pen) : NAME_GAP,
                            elector_pen_measure (pen, "0", &ink, NULL), get_line_height (pen));
}

/* --- Parts --- */

static void
write_text (ElectorPen *pen, const char *text, double x, double y, double align)
{
  elector_pen_write (pen, text, &ink, x, y, align, G_MAXDOUBLE);
}

static void
paint_axes (const ElectorPlotScene *scene, ElectorPen *pen)
{
  double left = elector_pen_snap (pen, scene->left), bottom = elector_pen_snap (pen, scene->top + scene->height);
  double line = get_line_height (pen);

  for (guint i = 0; i < scene->y.ticks->len; i++)
    {
      double tick = g_array_index (scene->y.ticks, double, i), y = elector_plot_scene_get_y (scene, tick);
      g_autofree char *label = elector_plot_scene_format_y (scene, tick);
      const char *absence = scene->y.unit == ELECTOR_PLOT_ROW
                              ? elector_plot_scene_get_curve (scene, scene->curves->len - 1 - i)->absence
                              : NULL;

      elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, GRID_ALPHA, left, elector_pen_snap (pen, y), scene->width, 1);
      write_text (pen, label, left - GAP, y, 1);
      if (absence != NULL)
        write_text (pen, absence, left + GAP, y - line / 2, 0);
    }
  for (guint i = 0; i < scene->x.ticks->len; i++)
    {
      double tick = g_array_index (scene->x.ticks, double, i), x = elector_plot_scene_get_x (scene, tick);
      g_autofree char *label = elector_plot_unit_format (scene->x.unit, tick);

      elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, GRID_ALPHA, elector_pen_snap (pen, x), scene->top, 1,
                        scene->height);
      write_text (pen, label, x, bottom + GAP / 2 + line / 2, 0.5);
    }
  elector_pen_fill (pen, ELECTOR_COLOR_OUTLINE, 1, left, scene->top, 1, bottom - scene->top);
  elector_pen_fill (pen, ELECTOR_COLOR_OUTLINE, 1, left, bottom, scene->width, 1);
  if (scene->y.unit == ELECTOR_PLOT_ROW) /* the heading of the rows */
    write_text (pen, scene->x.title,
                MAX (left + scene->width, GAP + elector_pen_measure (pen, scene->x.title, &ink, NULL)),
                GAP / 2 + line / 2, 1);
  else
    write_text (pen, scene->x.title, left + scene->width / 2, bottom + GAP + line * 1.5, 0.5);
  write_text (pen, scene->y.title, GAP, GAP / 2 + line / 2, 0);
}

static void
paint_band (const ElectorPlotScene *scene, ElectorPen *pen, guint i)
{
  GArray *vertices = elector_plot_scene_get_curve (scene, i)->vertices;
  cairo_t *cr = pen->cr;

  for (guint k = 0; k < vertices->len; k++)
    {
      const ElectorPlotVertex *vertex = &g_array_index (vertices, ElectorPlotVertex, k);

      cairo_line_to (cr, elector_plot_scene_get_x (scene, vertex->x), elector_plot_scene_get_y (scene, vertex->low));
    }
  for (guint k = vertices->len; k > 0; k--)
    {
      const ElectorPlotVertex *vertex = &g_array_index (vertices, ElectorPlotVertex, k - 1);

      cairo_line_to (cr, elector_plot_scene_get_x (scene, vertex->x), elector_plot_scene_get_y (scene, vertex->high));
    }
  elector_palette_set_source (&pen->palette, cr, get_color (i), BAND_ALPHA);
  cairo_fill (cr);
}

/* Steps start at the lower end of the scale, and the last step goes on to the right edge. */
static void
paint_line (const ElectorPlotScene *scene, ElectorPen *pen, guint i)
{
  const ElectorPlotCurve *curve = elector_plot_scene_get_curve (scene, i);
  double before = elector_plot_scene_get_y (scene, scene->y.low);
  cairo_t *cr = pen->cr;

  for (guint k = 0; k < curve->vertices->len; k++)
    {
      const ElectorPlotVertex *vertex = &g_array_index (curve->vertices, ElectorPlotVertex, k);
      double x = elector_plot_scene_get_x (scene, vertex->x), y = elector_plot_scene_get_y (scene, vertex->y);

      if (vertex->follows_gap)
        cairo_new_sub_path (cr);
      if (curve->is_steps)
        cairo_line_to (cr, x, before);
      cairo_line_to (cr, x, y);
      before = y;
    }
  if (curve->is_steps && curve->vertices->len > 0)
    cairo_line_to (cr, scene->left + scene->width, before);
  stroke_curve (cr, &pen->palette, i);
}

/* The median of a row is a line across its dots, with its value above them. */
static void
paint_median (const ElectorPlotScene *scene, ElectorPen *pen, GArray *vertices)
{
  const ElectorPlotVertex *ends = &g_array_index (vertices, ElectorPlotVertex, 0);
  g_autofree char *text = elector_plot_unit_format (scene->x.unit, round (ends->x / 1000) * 1000);
  double x = elector_pen_snap (pen, elector_plot_scene_get_x (scene, ends->x)), line = get_line_height (pen);
  double top = elector_plot_scene_get_y (scene, ends[1].y) - line;
  double height = elector_plot_scene_get_y (scene, ends[0].y) - top;

  elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, 1, x - LINE_WIDTH, top, 2 * LINE_WIDTH, height);
  elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 1, x - LINE_WIDTH / 2, top, LINE_WIDTH, height);
  write_text (pen, text, x + GAP / 2, top + line / 2, 0);
}

static void
paint_dots (const ElectorPlotScene *scene, ElectorPen *pen, guint i)
{
  const ElectorPlotCurve *curve = elector_plot_scene_get_curve (scene, i);
  cairo_t *cr = pen->cr;

  elector_palette_set_source (&pen->palette, cr, get_color (i), scene->is_sparse ? 1 : ELECTOR_LINE_ALPHA);
  for (guint k = 0; curve->shows_dots && k < curve->dots->len; k++)
    {
      const ElectorPlotDot *dot = &g_array_index (curve->dots, ElectorPlotDot, k);

      cairo_new_sub_path (cr);
      cairo_arc (cr, elector_plot_scene_get_x (scene, dot->x), elector_plot_scene_get_y (scene, dot->y),
                 scene->is_sparse ? SPARSE_DOT_RADIUS : DOT_RADIUS, 0, 2 * G_PI);
    }
  cairo_fill (cr);
}

/* Paints crosses in the color of their curve. */
static void
paint_marks (const ElectorPlotScene *scene, ElectorPen *pen, guint i)
{
  GArray *marks = elector_plot_scene_get_curve (scene, i)->marks;
  ElectorSign cross = elector_sign_for_mark (ELECTOR_MARK_LOST, MARK_SIZE);

  cross.color = get_color (i);
  for (guint k = 0; k < marks->len; k++)
    {
      const ElectorPlotDot *mark = &g_array_index (marks, ElectorPlotDot, k);

      pen->sign (pen, &cross, elector_plot_scene_get_x (scene, mark->x), elector_plot_scene_get_y (scene, mark->y));
    }
}

/* A piece of a curve, for a legend: its middle line is at y. */
void
elector_plot_paint_sample (cairo_t *cr, const ElectorPalette *palette, guint curve, double x, double y, double width)
{
  cairo_move_to (cr, x, y);
  cairo_line_to (cr, x + width, y);
  stroke_curve (cr, palette, curve);
}

typedef struct
{
  guint curve;
  double end;  /* of the curve */
  double name; /* where its name is */
} End;

static int
compare_ends (gconstpointer a, gconstpointer b, gpointer unused)
{
  double one = ((const End *) a)->end, other = ((const End *) b)->end;

  return (one > other) - (one < other);
}

/* Each name stands at the end of its curve, or as near as the others let it. */
static void
paint_names (const ElectorPlotScene *scene, ElectorPen *pen)
{
  double right = scene->left + scene->width, line = get_line_height (pen), next = scene->top + scene->height;
  guint n = scene->curves->len;
  g_autofree End *ends = g_new0 (End, n);

  for (guint i = 0; i < n; i++)
    {
      GArray *vertices = elector_plot_scene_get_curve (scene, i)->vertices;

      ends[i].curve = i;
      ends[i].end = scene->top + scene->height; /* nothing came of it */
      if (vertices->len > 0)
        ends[i].end = elector_plot_scene_get_y (scene, g_array_index (vertices, ElectorPlotVertex,
                                                                      vertices->len - 1).y);
    }
  g_qsort_with_data (ends, (int) n, sizeof *ends, compare_ends, NULL);
  for (guint i = 0; i < n; i++)
    ends[i].name = i > 0 ? MAX (ends[i].end, ends[i - 1].name + line) : ends[i].end;
  for (guint i = n; i > 0; i--, next = ends[i].name - line)
    {
      End *end = &ends[i - 1];

      end->name = MIN (end->name, next);
      cairo_move_to (pen->cr, right, end->end);
      cairo_line_to (pen->cr, right + NAME_GAP - 4, end->name);
      stroke_curve (pen->cr, &pen->palette, end->curve);
      write_text (pen, elector_plot_scene_get_curve (scene, end->curve)->name, right + NAME_GAP, end->name, 0);
    }
}

static void
paint_name_inside (const ElectorPlotScene *scene, ElectorPen *pen, guint i)
{
  const ElectorPlotCurve *curve = elector_plot_scene_get_curve (scene, i);
  const ElectorInk colored = { 0, TRUE, get_color (i), 1 };
  double height, room = NAME_GAP + elector_pen_measure (pen, curve->name, &colored, &height);
  double x = elector_plot_scene_get_x (scene, curve->name_place.x);
  double y = MIN (elector_plot_scene_get_y (scene, curve->name_place.y), scene->top + scene->height - (i + 1) * height);
  gboolean is_left = x + room > scene->left + scene->width || (curve->is_name_left && x - room >= scene->left);

  elector_pen_write (pen, curve->name, &colored, is_left ? MAX (x - room, scene->left) : x + NAME_GAP, y, 0,
                     G_MAXDOUBLE);
}

/* Paints an entry of the legend that ends at right, and returns where it begins. */
static double
paint_shade_name (ElectorPen *pen, const char *name, gboolean is_unknown, double right, double y)
{
  double line = get_line_height (pen), left = right - elector_pen_measure (pen, name, &ink, NULL) - line;

  write_text (pen, name, right, y, 1);
  elector_pen_fill (pen, is_unknown ? ELECTOR_COLOR_FOREGROUND : ELECTOR_COLOR_CUT, SHADE_ALPHA / (1 + is_unknown), left,
                    y - line / 3, line * 2 / 3, line * 2 / 3);
  return left;
}

/* Each entry of the legend stands only if the plot has such a thing. */
static void
paint_shades (const ElectorPlotScene *scene, ElectorPen *pen)
{
  double right = scene->left + scene->width + NAME_GAP, y = GAP / 2 + get_line_height (pen) / 2;
  ElectorSign cross = elector_sign_for_mark (ELECTOR_MARK_LOST, MARK_SIZE);
  gboolean is_shaded = FALSE, has_unknown = FALSE;

  for (guint i = 0; i < scene->shades->len; i++)
    {
      const ElectorPlotShade *shade = &g_array_index (scene->shades, ElectorPlotShade, i);
      double from = elector_pen_snap (pen, elector_plot_scene_get_x (scene, shade->from));

      is_shaded |= shade->strength > 0;
      has_unknown |= shade->is_unknown;
      elector_pen_fill (pen, shade->is_unknown ? ELECTOR_COLOR_FOREGROUND : ELECTOR_COLOR_CUT,
                        SHADE_ALPHA * (shade->is_unknown ? 0.5 : shade->strength), from, scene->top,
                        elector_pen_snap (pen, elector_plot_scene_get_x (scene, shade->to)) - from, scene->height);
    }
  if (is_shaded)
    right = paint_shade_name (pen, scene->shade_name, FALSE, right, y);
  if (has_unknown)
    right = paint_shade_name (pen, _("unknown"), TRUE, right - GAP * is_shaded, y);
  if (elector_plot_scene_get_curve (scene, 0)->marks->len == 0)
    return;
  cross.color = get_color (0);
  write_text (pen, scene->mark_name, right - GAP, y, 1);
  pen->sign (pen, &cross, right - GAP - elector_pen_measure (pen, scene->mark_name, &ink, NULL) - MARK_SIZE / 2, y);
}

static void
paint_present (const ElectorPlotScene *scene, ElectorPen *pen)
{
  double x = elector_pen_snap (pen, elector_plot_scene_get_x (scene, scene->present.x));

  if (elector_plot_scene_get_curve (scene, 0)->dots->len == 0)
    elector_pen_write (pen, _("No recovery measured"), &ink, scene->left + scene->width - GAP, scene->top + scene->height / 2, 1,
                       scene->width);
  if (scene->present.x >= 0)
    elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 1, x, scene->top, 1, scene->height);
  if (scene->present.y < 0)
    return;
  cairo_new_sub_path (pen->cr);
  cairo_arc (pen->cr, x + 0.5, elector_plot_scene_get_y (scene, scene->present.y), SPARSE_DOT_RADIUS, 0, 2 * G_PI);
  elector_palette_set_source (&pen->palette, pen->cr, ELECTOR_COLOR_FOREGROUND, 1);
  cairo_fill (pen->cr);
}

/* Paints a plot that has been placed. */
void
elector_plot_paint (const ElectorPlotScene *scene, ElectorPen *pen, gboolean has_legend)
{
  if (scene->shades != NULL)
    paint_shades (scene, pen);
  paint_axes (scene, pen);
  for (guint i = 0; i < scene->curves->len; i++)
    if (elector_plot_scene_get_curve (scene, i)->has_band)
      paint_band (scene, pen, i);
  for (guint i = 0; i < scene->curves->len; i++)
    paint_dots (scene, pen, i);
  for (guint i = 0; i < scene->curves->len; i++)
    if (scene->y.unit != ELECTOR_PLOT_ROW)
      paint_line (scene, pen, i);
    else if (elector_plot_scene_get_curve (scene, i)->vertices->len > 0)
      paint_median (scene, pen, elector_plot_scene_get_curve (scene, i)->vertices);
  for (guint i = 0; i < scene->curves->len; i++)
    paint_marks (scene, pen, i);
  for (guint i = 0; scene->is_sparse && i < scene->curves->len; i++)
    paint_name_inside (scene, pen, i);
  if (scene->shades != NULL)
    paint_present (scene, pen);
  else if (has_legend && !scene->is_sparse && scene->y.unit != ELECTOR_PLOT_ROW)
    paint_names (scene, pen);
}

/* Marks one dot, and writes beside it what it is. */
void
elector_plot_paint_pick (const ElectorPlotScene *scene, ElectorPen *pen, const ElectorPlotPick *pick, const char *text)
{
  const ElectorPlotDot *dot = elector_plot_scene_get_dot (scene, pick);
  double x = elector_plot_scene_get_x (scene, dot->x), y = elector_plot_scene_get_y (scene, dot->y);
  double right = scene->left + scene->width, bottom = scene->top + scene->height, width, height, left, top;
  cairo_t *cr = pen->cr;

  cairo_arc (cr, x, y, PICK_RADIUS, 0, 2 * G_PI);
  elector_palette_set_source (&pen->palette, cr, ELECTOR_COLOR_BACKGROUND, 1);
  cairo_fill_preserve (cr);
  elector_palette_set_source (&pen->palette, cr, get_color (pick->curve), 1);
  cairo_set_line_width (cr, LINE_WIDTH + 0.5);
  cairo_stroke (cr);

  pango_layout_set_single_paragraph_mode (pen->layout, FALSE);
  width = elector_pen_measure (pen, text, &ink, &height) + 2 * PADDING;
  height += 2 * PADDING;
  left = elector_pen_snap (pen, x + 2 * GAP + width <= right ? x + 2 * GAP : MAX (x - 2 * GAP - width, 0));
  top = elector_pen_snap (pen, CLAMP (y - height / 2, scene->top, MAX (bottom - height, scene->top)));
  elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, 1, left, top, width, height);
  elector_pen_frame (pen, ELECTOR_COLOR_FOREGROUND, 0.4, left, top, width, height);
  write_text (pen, text, left + PADDING, top + height / 2, 0);
  pango_layout_set_single_paragraph_mode (pen->layout, TRUE);
}

/* --- Paper --- */

typedef struct
{
  ElectorPlotScene *scene;
  const char *title;
} Sheet;

/* Returns the axes, and some points of each curve, evenly spread from its first to its last. */
static char *
describe_plot (const ElectorPlotScene *scene)
{
  GString *text = g_string_new (NULL);

  g_string_printf (text, _("A plot. Horizontal axis: %s. Vertical axis: %s."), scene->x.title, scene->y.title);
  for (guint i = 0; i < scene->curves->len; i++)
    {
      const ElectorPlotCurve *curve = elector_plot_scene_get_curve (scene, i);
      guint n = curve->vertices->len, n_shown = MIN (n, MAX_DESCRIBED_POINTS);

      g_string_append_printf (text, "\n%s", curve->name);
      for (guint k = 0; k < n_shown; k++)
        {
          const ElectorPlotVertex *vertex =
            &g_array_index (curve->vertices, ElectorPlotVertex, (gsize) k * (n - 1) / MAX (n_shown - 1, 1));
          g_autofree char *x = elector_plot_unit_format (scene->x.unit, vertex->x);
          g_autofree char *y = elector_plot_unit_format (scene->y.unit, vertex->y);

          g_string_append (text, k == 0 ? ": " : "; ");
          if (scene->y.unit == ELECTOR_PLOT_ROW) /* Its line is upright. */
            {
              g_string_append (text, x);
              break;
            }
          /* Translators: a point of a curve: its value, and where that is on the horizontal axis */
          g_string_append_printf (text, _("%s at %s"), y, x);
        }
    }
  return g_string_free (text, FALSE);
}

static void
paint_paper (ElectorPen *pen, gpointer user_data)
{
  const Sheet *sheet = user_data;
  g_autofree char *description = describe_plot (sheet->scene);
  double line = get_line_height (pen);

  write_text (pen, sheet->title, GAP, GAP + line / 2, 0);
  pen->push (pen, 0, line + 2 * GAP, 0);
  elector_plot_place (sheet->scene, pen, PAPER_WIDTH, PAPER_HEIGHT - line - 2 * GAP, TRUE);
  elector_paper_begin_element (pen, ELECTOR_PAPER_FIGURE, description);
  elector_plot_paint (sheet->scene, pen, TRUE);
  elector_paper_end_element (pen);
  pen->pop (pen);
}

/* Returns a plot as a file. Afterwards, call elector_plot_place() before the scene is used again. Errors: G_IO_ERROR.
 */
GBytes *
elector_plot_print (ElectorPlotScene *scene, const char *title, ElectorExportFormat format, GError **error)
{
  Sheet sheet = { scene, title };

  return elector_paper_print (format, PAPER_WIDTH, PAPER_HEIGHT, title, paint_paper, &sheet, error);
}
