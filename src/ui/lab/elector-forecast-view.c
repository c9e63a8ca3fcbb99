/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-forecast-view.h"

#include "base/units.h"
#include "elector-lab-page.h"
#include "elector-plot.h"
#include "export/export.h"
#include "scene/forecast-plot.h"
#include "ui/save.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

static const struct
{
  ElectorForecastFigure figure;
  const char *title;
} cards[] = {
  { ELECTOR_FORECAST_MEDIAN, N_ ("Median failover time if the leader’s host is lost") },
  { ELECTOR_FORECAST_SURVIVED, N_ ("Longest pause that the leader survived in every run") },
  { ELECTOR_FORECAST_DEPOSED, N_ ("Shortest pause that deposed the leader in every run") },
};

struct _ElectorForecastView
{
  ElectorView parent_instance;

  char *subject;
  ElectorForecast *own;      /* or NULL */
  ElectorForecast *defaults; /* or NULL */
  gboolean is_old;
  GtkLabel *values[G_N_ELEMENTS (cards)];
  GtkLabel *notes[G_N_ELEMENTS (cards)];

  /* Template children */
  GtkWidget *figures;
  GtkWidget *export;
  ElectorPlot *plot;
  GtkEditable *pause;
  GtkLabel *share;
};

G_DEFINE_FINAL_TYPE (ElectorForecastView, elector_forecast_view, ELECTOR_TYPE_VIEW)

/* --- The figures --- */

/* Takes over the text. */
static char *
mark_if_old (ElectorForecastView *self, char *text)
{
  g_autofree char *plain = text;

  /* Translators: a result that belongs to earlier settings, like "5.7 s" */
  return self->is_old ? g_strdup_printf (_ ("%s (old)"), plain) : g_steal_pointer (&plain);
}

static char *
format_note (ElectorForecastView *self, ElectorForecastFigure figure)
{
  g_autofree char *p99 = elector_forecast_format_figure (self->own, ELECTOR_FORECAST_P99);
  g_autofree char *other = NULL;
  g_autofree char *other_p99 = NULL;

  if (self->defaults == NULL)
    return figure == ELECTOR_FORECAST_MEDIAN ? g_strdup_printf (_ ("99th percentile: %s"), p99) : NULL;
  other = elector_forecast_format_figure (self->defaults, figure);
  other_p99 = elector_forecast_format_figure (self->defaults, ELECTOR_FORECAST_P99);
  if (figure == ELECTOR_FORECAST_MEDIAN)
    return g_strdup_printf (_ ("99th percentile: %s\nDefaults: %s (99th: %s)"), p99, other, other_p99);
  return g_strdup_printf (_ ("Defaults: %s"), other);
}

static void
show_card (ElectorForecastView *self, guint i)
{
  g_autofree char *value = NULL;
  g_autofree char *note = NULL;

  if (self->own != NULL)
    {
      value = mark_if_old (self, elector_forecast_format_figure (self->own, cards[i].figure));
      note = format_note (self, cards[i].figure);
    }
  gtk_label_set_label (self->values[i], value != NULL ? value : "…");
  gtk_label_set_label (self->notes[i], note != NULL ? note : "");
  elector_css_class_set (self->values[i], "accent", !self->is_old);
  elector_css_class_set (self->values[i], "dim-label", self->is_old);
}

static char *
describe_figures (ElectorForecastView *self)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (cards); i++)
    {
      g_autofree char *figure =
          g_strdup_printf (_ ("%s: %s"), _ (cards[i].title), gtk_label_get_text (self->values[i]));
      g_auto (GStrv) notes = g_strsplit (gtk_label_get_text (self->notes[i]), "\n", -1);

      elector_speech_append (text, figure);
      for (guint k = 0; notes[k] != NULL; k++)
        elector_speech_append (text, notes[k]);
    }
  return g_string_free (text, FALSE);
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
  g_autofree char *own = mark_if_old (self, describe_pause (self->own, pause));
  g_autofree char *share = self->defaults != NULL ? elector_forecast_format_share (self->defaults, pause) : NULL;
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

  if (*typed != '\0' && self->own != NULL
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
  return curve == 0 ? self->own : self->defaults;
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
dot_activated_cb (ElectorForecastView *self, guint64 id)
{
  guint index = 0;
  const ElectorForecast *forecast = find_dot (self, id, &index);
  g_autoptr (ElectorScenario) run = elector_forecast_make_example (forecast, &forecast->pause.points[index]);

  g_signal_emit_by_name (gtk_widget_get_ancestor (GTK_WIDGET (self), ELECTOR_TYPE_LAB_PAGE), "show-run", run,
                         elector_scenario_get_start (run), TRUE);
}

/* --- Exports --- */

static void
copy_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorForecastView *self = ELECTOR_FORECAST_VIEW (widget);
  g_autofree char *figures = describe_figures (self);
  g_autofree char *text = g_strdup_printf ("%s\n%s\n", self->subject, figures);

  gdk_clipboard_set_text (gtk_widget_get_clipboard (widget), text);
  gtk_widget_activate_action (widget, "win.tell", "s", _ ("Figures copied as text"));
}

static void
export_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorForecastView *self = ELECTOR_FORECAST_VIEW (widget);
  g_autofree char *file_name = g_strconcat (elector_scenario_get_preset (self->own->scenario)->preset->id, ".",
                                            g_variant_get_string (parameter, NULL), NULL);
  g_autoptr (ElectorPlotScene) scene = elector_forecast_plot_new (self->own, self->defaults);
  ElectorExportFormat format = ELECTOR_EXPORT_SVG;
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) content = NULL;

  elector_export_find_format (file_name, &format);
  content = elector_plot_print (scene, self->subject, format, &error);
  if (content != NULL)
    elector_save (widget, content, _ ("Export"), file_name, NULL);
  else
    gtk_widget_activate_action (widget, "win.tell", "s", error->message);
}

/* --- The widget --- */

static void
update (ElectorForecastView *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (cards); i++)
    show_card (self, i);
  show_share (self);
  elector_css_class_set (self->plot, "old", self->is_old);
  gtk_widget_set_sensitive (self->export, self->own != NULL);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "forecast.copy", self->own != NULL);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "forecast.export", self->own != NULL);
}

static void
clear_result (ElectorForecastView *self)
{
  g_clear_pointer (&self->subject, g_free);
  g_clear_pointer (&self->own, elector_forecast_unref);
  g_clear_pointer (&self->defaults, elector_forecast_unref);
}

void
elector_forecast_view_show (ElectorForecastView *self, const char *subject, ElectorForecast *own,
                            ElectorForecast *defaults)
{
  g_autofree char *figures = NULL;

  clear_result (self);
  self->subject = g_strdup (subject);
  self->own = own != NULL ? g_atomic_rc_box_acquire (own) : NULL;
  self->defaults = defaults != NULL ? g_atomic_rc_box_acquire (defaults) : NULL;
  self->is_old = FALSE;
  elector_plot_set_scene (self->plot, own != NULL ? elector_forecast_plot_new (own, defaults) : NULL, describe_dot_cb,
                          self);
  update (self);
  figures = describe_figures (self);
  if (own != NULL)
    elector_speech_say (self, figures);
}

gboolean
elector_forecast_view_mark_old (ElectorForecastView *self)
{
  self->is_old = TRUE;
  update (self);
  return self->own != NULL;
}

static void
elector_forecast_view_finalize (GObject *object)
{
  clear_result (ELECTOR_FORECAST_VIEW (object));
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
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_PLOT, ELECTOR_TYPE_WRAP);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-forecast-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorForecastView, figures, export, plot, pause, share);
  ELECTOR_BIND_CALLBACKS (widget_class, dot_activated_cb, pause_cb);
}

static void
elector_forecast_view_init (ElectorForecastView *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  for (guint i = 0; i < G_N_ELEMENTS (cards); i++)
    {
      GtkWidget *card = gtk_box_new (GTK_ORIENTATION_VERTICAL, 2);

      self->values[i] = GTK_LABEL (elector_label_new (NULL, "title-1"));
      self->notes[i] = GTK_LABEL (elector_label_new (NULL, "dim-label"));
      gtk_widget_add_css_class (card, "card");
      gtk_box_append (GTK_BOX (card), elector_label_new (_ (cards[i].title), NULL));
      gtk_box_append (GTK_BOX (card), GTK_WIDGET (self->values[i]));
      gtk_box_append (GTK_BOX (card), GTK_WIDGET (self->notes[i]));
      gtk_widget_set_parent (card, self->figures);
    }
  update (self);
}
