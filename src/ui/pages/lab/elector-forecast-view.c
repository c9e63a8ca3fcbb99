/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-forecast-view.h"

#include "base/units.h"
#include "elector-failure-table.h"
#include "elector-lab-page.h"
#include "ui/widgets/elector-plot.h"
#include "export/export.h"
#include "lab-table.h"
#include "scene/forecast-plot.h"
#include "ui/widgets/save.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

struct _ElectorForecastView
{
  ElectorView parent_instance;

  ElectorForecast *parts[ELECTOR_N_FORECAST_PARTS];
  gboolean is_old;
  gboolean is_presented;

  /* Template children */
  GtkLabel *subject;
  GtkLabel *headline;
  ElectorFailureTable *table;
  GtkLabel *scope;
  GtkWidget *hint;
  GtkBox *bounds;
  GtkWidget *tools;
  GtkWidget *expander;
  GtkBox *details;
  ElectorPlot *plot;
  GtkEditable *pause;
  GtkLabel *share;
};

G_DEFINE_FINAL_TYPE (ElectorForecastView, elector_forecast_view, ELECTOR_TYPE_VIEW)

/* --- Text --- */

/* Takes over the text. */
static char *
mark_if_old (ElectorForecastView *self, char *text)
{
  g_autofree char *plain = text;

  /* Translators: a result that belongs to earlier settings */
  return self->is_old ? g_strdup_printf (_ ("%s (old)"), plain) : g_steal_pointer (&plain);
}

/* Only the first sentence is set as a title, because the whole headline would push the table off the screen. */
static void
show_headline (ElectorForecastView *self, const char *text)
{
  const char *end = text != NULL ? strstr (text, ". ") : NULL;
  g_autoptr (PangoAttrList) attributes = pango_attr_list_new ();

  for (guint i = 0; end != NULL && i < 2; i++)
    {
      PangoAttribute *attribute = i == 0 ? pango_attr_weight_new (PANGO_WEIGHT_NORMAL) : pango_attr_scale_new (0.75);

      attribute->start_index = (guint) (end + 2 - text);
      pango_attr_list_insert (attributes, attribute);
    }
  elector_label_tell (self->headline, text);
  gtk_label_set_attributes (self->headline, attributes);
}

/* Takes over the text, which may be NULL. */
static void
add_line (GtkBox *box, char *text, const char *css_class)
{
  if (text != NULL && *text != '\0')
    gtk_box_append (box, elector_label_new (text, css_class));
  g_free (text);
}

static char *
join_lines (GtkBox *box)
{
  GString *text = g_string_new (NULL);

  for (GtkWidget *line = gtk_widget_get_first_child (GTK_WIDGET (box)); line != NULL;
       line = gtk_widget_get_next_sibling (line))
    g_string_append_printf (text, "%s\n", gtk_label_get_text (GTK_LABEL (line)));
  return g_strchomp (g_string_free (text, FALSE));
}

static char *
format_bounds (const ElectorForecast *forecast, gboolean of_server)
{
  g_autofree char *survived = elector_forecast_format_figure (forecast, of_server ? ELECTOR_FORECAST_SERVER_SURVIVED
                                                                                  : ELECTOR_FORECAST_SURVIVED);
  ElectorTime deposed = of_server ? forecast->server.deposed : forecast->pause.deposed;

  if (deposed == ELECTOR_NEVER)
    return g_strdup_printf (of_server ? _ ("The leader survives a server outage of %s, and may survive a longer one.")
                                      : _ ("The leader survives a pause of %s, and may survive a longer one."),
                            survived);
  return g_strdup_printf (of_server ? _ ("The leader survives a server outage of %s, and never one of %g s.")
                                    : _ ("The leader survives a pause of %s, and never one of %g s."),
                          survived, (double) deposed / ELECTOR_SEC);
}

static void
add_bounds (ElectorForecastView *self, const ElectorForecastSweep *sweep)
{
  const ElectorForecast *own = self->parts[ELECTOR_PART_PAUSES];
  const ElectorForecast *defaults = self->parts[ELECTOR_PART_DEFAULT_PAUSES];
  guint footnote = elector_failure_table_find_footnote (self->table, sweep->limit);

  if (sweep->n_points == 0)
    return;
  add_line (self->bounds, mark_if_old (self, format_bounds (own, sweep == &own->server)), "title-4");
  add_line (self->bounds,
            footnote > 0 ? g_strdup_printf (_ ("The real bounds may be lower: see [%u]."), footnote)
                         : g_strdup (sweep->limit),
            NULL);
  if (defaults != NULL)
    {
      g_autofree char *other = format_bounds (defaults, sweep == &own->server);

      add_line (self->bounds, g_strdup_printf (_ ("Defaults: %s"), other), "dim-label");
    }
}

static void
add_details (ElectorForecastView *self, const ElectorForecast *own)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (own->scenario)->preset;

  add_line (self->details, elector_forecast_format_method (own), NULL);
  add_line (self->details, g_strdup_printf (_ ("Modeled system: %s."), _ (preset->summary)), NULL);
  for (guint i = 0; own->n_runs > 0 && i < preset->n_general_limits; i++)
    add_line (self->details, g_strdup (_ (preset->limits[i])), NULL);
  add_line (self->details, elector_preset_describe_ignored (preset), NULL);
  add_line (self->details, elector_failure_table_describe (self->table), NULL);
}

/* --- Pauses --- */

static char *
describe_pause (const ElectorForecast *forecast, ElectorTime pause)
{
  g_autofree char *share = elector_forecast_format_share (forecast, pause);
  ElectorTime shorter = pause / forecast->pause.step * forecast->pause.step;

  if (shorter != pause && pause > forecast->pause.survived && pause < forecast->pause.n_points * forecast->pause.step)
    return g_strdup_printf (_ ("The nearest simulated pauses, of %g s and %g s, deposed the leader in %s of the runs"),
                            (double) shorter / ELECTOR_SEC, (double) (shorter + forecast->pause.step) / ELECTOR_SEC,
                            share);
  if (forecast->pause.deposed == ELECTOR_NEVER && pause > forecast->pause.n_points * forecast->pause.step)
    return g_strdup (_ ("No pause of that length was simulated"));
  return g_strdup_printf (_ ("A pause of %g s deposed the leader in %s of the runs"), (double) pause / ELECTOR_SEC,
                          share);
}

static char *
compare_pause (ElectorForecastView *self, ElectorTime pause)
{
  g_autofree char *own = mark_if_old (self, describe_pause (self->parts[ELECTOR_PART_PAUSES], pause));
  const ElectorForecast *defaults = self->parts[ELECTOR_PART_DEFAULT_PAUSES];
  g_autofree char *share = defaults != NULL ? elector_forecast_format_share (defaults, pause) : NULL;
  g_autofree char *other = share != NULL ? g_strdup_printf (_ ("Defaults: %s"), share) : NULL;

  return g_strjoin (". ", own, other, NULL);
}

/* A bare number is in seconds, as on the plot's axis. */
static void
show_share (ElectorForecastView *self)
{
  const char *typed = gtk_editable_get_text (self->pause);
  g_autofree char *seconds = g_strconcat (typed, "s", NULL);
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;
  ElectorTime pause = 0;

  if (*typed != '\0' && self->parts[ELECTOR_PART_PAUSES] != NULL
      && ((g_ascii_isdigit (typed[strlen (typed) - 1]) && elector_parse_duration (seconds, &pause, NULL))
          || elector_parse_duration (typed, &pause, &error)))
    text = compare_pause (self, pause);
  elector_widget_set_valid (self->pause, error == NULL);
  elector_label_tell (self->share, error != NULL ? error->message : text);
}

static void
pause_cb (ElectorForecastView *self)
{
  show_share (self);
  if (gtk_widget_get_visible (GTK_WIDGET (self->share)))
    elector_speech_say (self, gtk_label_get_text (self->share));
}

static const ElectorForecast *
find_dot (ElectorForecastView *self, guint64 id, guint *index)
{
  guint curve = 0;

  elector_results_plot_split_id (id, &curve, index);
  return curve == 0 ? self->parts[ELECTOR_PART_PAUSES] : self->parts[ELECTOR_PART_DEFAULT_PAUSES];
}

static char *
describe_dot_cb (const ElectorPlotPick *pick, guint64 id, gpointer user_data)
{
  guint index = 0;
  const ElectorForecast *forecast = find_dot (user_data, id, &index);
  ElectorTime pause = forecast->pause.step * (index + 1);
  g_autofree char *name = mark_if_old (user_data, g_strdup (pick->curve == 0 ? _ ("Your settings") : _ ("Defaults")));
  g_autofree char *share = elector_forecast_format_share (forecast, pause);

  return g_strdup_printf (_ ("%s, pause of %g s\nDeposed in %s of the runs\nClick to see a run"), name,
                          (double) pause / ELECTOR_SEC, share);
}

static void
show_run (ElectorForecastView *self, ElectorScenario *run)
{
  g_signal_emit_by_name (gtk_widget_get_ancestor (GTK_WIDGET (self), ELECTOR_TYPE_LAB_PAGE), "show-run", run,
                         elector_scenario_get_start (run), TRUE);
}

static void
dot_activated_cb (ElectorForecastView *self, guint64 id)
{
  guint index = 0;
  const ElectorForecast *forecast = find_dot (self, id, &index);
  g_autoptr (ElectorScenario) run = elector_forecast_make_example (forecast, &forecast->pause.points[index]);

  show_run (self, run);
}

/* --- Exports --- */

static void
copy_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorForecastView *self = ELECTOR_FORECAST_VIEW (widget);
  g_autofree char *bounds = join_lines (self->bounds);
  g_autofree char *details = join_lines (self->details);
  g_autofree char *text =
      g_strdup_printf ("%s\n%s\n%s\n%s\n%s\n", gtk_label_get_text (self->subject), gtk_label_get_text (self->headline),
                       gtk_label_get_text (self->scope), bounds, details);

  gdk_clipboard_set_text (gtk_widget_get_clipboard (widget), text);
  gtk_widget_activate_action (widget, "win.tell", "s", _ ("Figures copied as text"));
}

static void
export_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorForecastView *self = ELECTOR_FORECAST_VIEW (widget);
  g_autofree char *file_name =
      g_strconcat (elector_scenario_get_preset (self->parts[ELECTOR_PART_PAUSES]->scenario)->preset->id, ".",
                   g_variant_get_string (parameter, NULL), NULL);
  g_autoptr (ElectorPlotScene) scene =
      elector_forecast_plot_new (self->parts[ELECTOR_PART_PAUSES], self->parts[ELECTOR_PART_DEFAULT_PAUSES]);
  ElectorExportFormat format = ELECTOR_EXPORT_SVG;
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) content = NULL;

  elector_export_find_format (file_name, &format);
  content = elector_plot_print (scene, gtk_label_get_text (self->subject), format, &error);
  if (content != NULL)
    elector_save (widget, content, _ ("Export"), file_name, NULL);
  else
    gtk_widget_activate_action (widget, "win.tell", "s", error->message);
}

/* --- The widget --- */

/* The subject repeats the form, so it is needed only if the form is hidden or leaves a value open. */
static void
update_subject_visibility (ElectorForecastView *self)
{
  const ElectorForecast *own = self->parts[ELECTOR_PART_FAILURES];
  g_autofree char *assumptions =
      own != NULL ? elector_forecast_format_assumptions (own->deployment, own->distances) : NULL;

  gtk_widget_set_visible (GTK_WIDGET (self->subject), self->is_presented || assumptions != NULL);
}

static void
update (ElectorForecastView *self)
{
  const ElectorForecast *own = self->parts[ELECTOR_PART_FAILURES];
  const ElectorForecast *pauses = self->parts[ELECTOR_PART_PAUSES];
  g_autofree char *subject = NULL;
  g_autofree char *headline = NULL;
  g_autofree char *scope = NULL;

  gtk_widget_set_visible (GTK_WIDGET (self), own != NULL);
  gtk_widget_set_visible (GTK_WIDGET (self->plot), pauses != NULL);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "forecast.export", pauses != NULL);
  elector_css_class_set (self, "old-forecast", self->is_old);
  elector_children_remove (self->bounds);
  elector_children_remove (self->details);
  if (own == NULL)
    return;
  subject = elector_forecast_format_subject (own->scenario, own->deployment, own->distances);
  scope = elector_forecast_format_scope (own);
  headline = elector_forecast_format_headline (own);
  if (headline != NULL)
    headline = mark_if_old (self, headline);
  gtk_label_set_label (self->subject, subject);
  update_subject_visibility (self);
  show_headline (self, headline);
  elector_label_tell (self->scope, scope);
  gtk_widget_set_visible (self->hint, own->n_runs > 0);
  add_details (self, own);
  show_share (self);
  if (pauses == NULL)
    return;
  add_bounds (self, &pauses->server);
  add_bounds (self, &pauses->pause);
}

void
elector_forecast_view_show (ElectorForecastView *self, ElectorForecast *const parts[ELECTOR_N_FORECAST_PARTS])
{
  const ElectorForecast *pauses = parts[ELECTOR_PART_PAUSES];
  gboolean is_new[ELECTOR_N_FORECAST_PARTS];
  g_autofree char *bounds = NULL;

  elector_failure_table_show (self->table, parts[ELECTOR_PART_FAILURES], parts[ELECTOR_PART_DEFAULT_FAILURES]);
  for (guint i = 0; i < ELECTOR_N_FORECAST_PARTS; i++)
    {
      is_new[i] = parts[i] != NULL && (self->is_old || parts[i] != self->parts[i]);
      g_clear_pointer (&self->parts[i], elector_forecast_unref);
      self->parts[i] = parts[i] != NULL ? g_atomic_rc_box_acquire (parts[i]) : NULL;
    }
  self->is_old = FALSE;
  elector_plot_set_scene (
      self->plot, pauses != NULL ? elector_forecast_plot_new (pauses, parts[ELECTOR_PART_DEFAULT_PAUSES]) : NULL,
      describe_dot_cb, self);
  update (self);
  bounds = join_lines (self->bounds);
  if (is_new[ELECTOR_PART_FAILURES])
    elector_speech_say (self, gtk_label_get_text (self->headline));
  if (is_new[ELECTOR_PART_PAUSES])
    elector_speech_say (self, bounds);
}

void
elector_forecast_view_set_presented (ElectorForecastView *self, gboolean is_presented)
{
  self->is_presented = is_presented;
  update_subject_visibility (self);
  gtk_widget_set_visible (self->tools, !is_presented);
  gtk_widget_set_visible (self->expander, !is_presented);
}

gboolean
elector_forecast_view_mark_old (ElectorForecastView *self)
{
  self->is_old = TRUE;
  update (self);
  return self->parts[ELECTOR_PART_FAILURES] != NULL;
}

static void
elector_forecast_view_finalize (GObject *object)
{
  for (guint i = 0; i < ELECTOR_N_FORECAST_PARTS; i++)
    g_clear_pointer (&ELECTOR_FORECAST_VIEW (object)->parts[i], elector_forecast_unref);
  G_OBJECT_CLASS (elector_forecast_view_parent_class)->finalize (object);
}

static void
elector_forecast_view_class_init (ElectorForecastViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_forecast_view_finalize;
  gtk_widget_class_install_action (widget_class, "forecast.copy", NULL, copy_action);
  gtk_widget_class_install_action (widget_class, "forecast.export", "s", export_action);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_c, GDK_CONTROL_MASK, "forecast.copy", NULL);
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_FAILURE_TABLE, ELECTOR_TYPE_PLOT, ELECTOR_TYPE_WRAP);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-forecast-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorForecastView, subject, headline, table, scope, hint, bounds, tools,
                         expander, details, plot, pause, share);
  ELECTOR_BIND_CALLBACKS (widget_class, dot_activated_cb, elector_lab_reveal, pause_cb, show_run);
}

static void
elector_forecast_view_init (ElectorForecastView *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  update (self);
}
