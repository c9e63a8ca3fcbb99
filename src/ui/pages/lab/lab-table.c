/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lab-table.h"

#include "scene/plot-scene.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/screen-pen.h"

#include <glib/gi18n.h>

#define SAMPLE_WIDTH 24
#define SAMPLE_HEIGHT 16

typedef enum
{
  COLUMN_SAMPLE,
  COLUMN_NAME,
  COLUMN_MEAN,
  COLUMN_MEDIAN,
  COLUMN_P90,
  COLUMN_P99,
  COLUMN_WORST,
  COLUMN_LATE,
  COLUMN_STATEMENT,
  COLUMN_TYPES,
  N_COLUMNS
} Column;

static const char *const titles[N_COLUMNS] = {
  [COLUMN_NAME] = "",           [COLUMN_MEAN] = N_("Mean"),   [COLUMN_MEDIAN] = N_("Median"),
  [COLUMN_P90] = N_("90%"),     [COLUMN_P99] = N_("99%"),     [COLUMN_WORST] = N_("Worst"),
  [COLUMN_LATE] = N_("No leader at the end"), [COLUMN_TYPES] = N_("By type, mean"),
  [COLUMN_STATEMENT] = N_("Published"),
};

/* --- The sample of a curve --- */

static void
draw_sample (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  ElectorPalette palette;

  elector_palette_load (&palette, GTK_WIDGET (area));
  elector_plot_paint_sample (cr, &palette, GPOINTER_TO_UINT (user_data), 0, height / 2.0, width);
}

static GtkWidget *
make_sample (guint curve)
{
  GtkWidget *area = gtk_drawing_area_new ();

  gtk_drawing_area_set_content_width (GTK_DRAWING_AREA (area), SAMPLE_WIDTH);
  gtk_drawing_area_set_content_height (GTK_DRAWING_AREA (area), SAMPLE_HEIGHT);
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (area), draw_sample, GUINT_TO_POINTER (curve), NULL);
  gtk_widget_set_valign (area, GTK_ALIGN_CENTER);
  return area;
}

/* --- Cells --- */

/* A number stands at the right. */
static void
attach (GtkGrid *grid, Column column, int row, const char *text, const char *css_class)
{
  GtkWidget *label = elector_label_new (text, css_class);

  gtk_label_set_wrap (GTK_LABEL (label), column >= COLUMN_STATEMENT && row > 0);
  gtk_label_set_width_chars (GTK_LABEL (label), column >= COLUMN_STATEMENT ? 20 : -1);
  gtk_label_set_xalign (GTK_LABEL (label), column == COLUMN_NAME || column >= COLUMN_STATEMENT ? 0 : 1);
  gtk_grid_attach (grid, label, (int) column, row, 1, 1);
}

static char *
write_name (const ElectorExperiment *experiment, const ElectorSetting *setting)
{
  if (experiment->axis == NULL)
    return g_strdup (setting->series);
  return g_strdup_printf ("%s, %s %s", setting->series, experiment->axis, setting->x_text);
}

/* A button with the value of the run at a rank, that shows this run. */
static GtkWidget *
make_run_button (const ElectorResults *results, guint setting, const guint *runs, guint rank, Column column,
                 gint64 cut)
{
  const ElectorSetting *what = elector_experiment_get_setting (results->experiment, setting);
  gint64 value = elector_results_get_value (results, setting, runs[rank]);
  g_autofree char *text = elector_results_format_value (results, setting, (double) value, value >= cut);
  g_autofree char *name = write_name (results->experiment, what);
  g_autofree char *label = NULL;
  GtkWidget *button = gtk_button_new_with_label (text);

  /* Translators: a curve, the name of a column, and a value: "150 to 300 ms, Median: 176.3 ms" */
  label = g_strdup_printf (_("%s, %s: %s. Open this run"), name, _(titles[column]), text);
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  gtk_widget_set_tooltip_text (button, _("Open this run"));
  gtk_widget_add_css_class (button, "flat");
  gtk_widget_add_css_class (button, "numeric");
  gtk_widget_set_halign (button, GTK_ALIGN_END);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "experiment.show-run");
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "(uu)", setting, runs[rank]);
  return button;
}

/* Whether there is anything to stand in a column. */
static gboolean
has_column (const ElectorResults *results, Column column)
{
  if (column == COLUMN_TYPES)
    return (results->experiment->quantity->flags & ELECTOR_QUANTITY_BY_TYPE) != 0;
  if (column != COLUMN_STATEMENT)
    return TRUE;
  for (guint i = 0; i < results->experiment->settings->len; i++)
    if (elector_experiment_get_setting (results->experiment, i)->statement.source != NULL)
      return TRUE;
  return FALSE;
}

static void
attach_row (GtkGrid *grid, const ElectorResults *results, guint i)
{
  static const struct
  {
    Column column;
    guint percent;
  } ranks[] = { { COLUMN_MEDIAN, 50 }, { COLUMN_P90, 90 }, { COLUMN_P99, 99 }, { COLUMN_WORST, 100 } };
  const ElectorSetting *setting = elector_experiment_get_setting (results->experiment, i);
  g_autofree guint *runs = elector_results_sort (results, i);
  g_autofree char *name = write_name (results->experiment, setting);
  g_autofree char *mean = NULL, *late = NULL, *types = elector_results_format_types (results, i);
  g_autofree char *statement = elector_results_format_statement (setting);
  ElectorSummary summary;
  int row = (int) i + 1;

  elector_results_summarize (results, i, &summary);
  mean = elector_results_format_value (results, i, summary.mean, summary.cut < G_MAXINT64);
  late = g_strdup_printf ("%u", summary.n_late);
  gtk_grid_attach (grid, make_sample (elector_results_plot_get_curve (results->experiment, i)), COLUMN_SAMPLE, row, 1,
                   1);
  attach (grid, COLUMN_NAME, row, name, NULL);
  attach (grid, COLUMN_MEAN, row, mean, "numeric");
  for (guint k = 0; k < G_N_ELEMENTS (ranks); k++)
    gtk_grid_attach (grid,
                     make_run_button (results, i, runs, elector_results_get_rank (summary.n, ranks[k].percent),
                                      ranks[k].column, summary.cut),
                     (int) ranks[k].column, row, 1, 1);
  attach (grid, COLUMN_LATE, row, late, "numeric");
  if (has_column (results, COLUMN_TYPES))
    attach (grid, COLUMN_TYPES, row, types, NULL);
  if (has_column (results, COLUMN_STATEMENT))
    attach (grid, COLUMN_STATEMENT, row, statement, NULL);
}

/* Lets a wide table scroll sideways by itself, and up and down with its page. */
GtkWidget *
elector_lab_table_scroll (GtkWidget *table)
{
  GtkWidget *scrolled = gtk_scrolled_window_new ();

  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_AUTOMATIC, GTK_POLICY_NEVER);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), table);
  elector_wheel_turn_sideways (scrolled);
  return scrolled;
}

/* "For experts" ends its page. When it opens, the page scrolls until it stands in the upper half. */
void
elector_lab_reveal (GtkExpander *expander)
{
  gpointer page = gtk_widget_get_ancestor (GTK_WIDGET (expander), GTK_TYPE_VIEWPORT);
  GtkAdjustment *adjustment = page != NULL ? gtk_scrollable_get_vadjustment (page) : NULL;
  double y = 0;

  if (page == NULL || !gtk_expander_get_expanded (expander))
    return;
  gtk_widget_translate_coordinates (GTK_WIDGET (expander), page, 0, -gtk_widget_get_height (page) / 2, NULL, &y);
  gtk_adjustment_set_upper (adjustment, G_MAXINT); /* the next layout sets how long the page has become */
  gtk_adjustment_set_value (adjustment, gtk_adjustment_get_value (adjustment) + MAX (y, 0));
}

/* results have at least one run of each setting; they are not needed afterwards. */
GtkWidget *
elector_lab_table_new (const ElectorResults *results)
{
  GtkGrid *grid = GTK_GRID (gtk_grid_new ());

  gtk_grid_set_column_spacing (grid, 8);
  gtk_widget_add_css_class (GTK_WIDGET (grid), "lab-table");
  for (guint column = COLUMN_NAME; column < N_COLUMNS; column++)
    if (has_column (results, (Column) column))
      attach (grid, (Column) column, 0, *titles[column] != '\0' ? _(titles[column]) : "", "heading");
  for (guint i = 0; i < results->experiment->settings->len; i++)
    attach_row (grid, results, i);
  return elector_lab_table_scroll (GTK_WIDGET (grid));
}
