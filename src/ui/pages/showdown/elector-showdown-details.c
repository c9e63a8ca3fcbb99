/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-showdown-details.h"

#include "elector-contestant-details.h"
#include "protocols/registry.h"
#include "run/equal-timers.h"
#include "scene/plot-scene.h"
#include "ui/widgets/elector-plot.h"
#include "ui/widgets/background-job.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

struct _ElectorShowdownDetails
{
  GtkBox parent_instance;

  const ElectorShowdownClaim *claim; /* or NULL */
  ElectorContestantDetails *views[ELECTOR_SHOWDOWN_MAX];
  gboolean has_begun_measuring;
  ElectorBackgroundJob *job;
  GStrv verdicts; /* markup, in the order of the claims; NULL until they are measured */
  GStrv findings; /* what was measured for each */

  /* Template children */
  GtkWidget *claim_box;
  GtkLabel *title;
  GtkLabel *verdict;
  AdwBin *chart;
  GtkLabel *measured;
  GtkLabel *timers;
  GtkCheckButton *logs;
  GtkBox *runs;
  GtkLabel *answers;
};

G_DEFINE_FINAL_TYPE (ElectorShowdownDetails, elector_showdown_details, GTK_TYPE_BOX)

/* Shared by all windows, because it is always the same. NULL until it has been measured. */
static ElectorMeasurements *measurements;

static void
show_claim (ElectorShowdownDetails *self)
{
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);
  gboolean is_measured = self->verdicts != NULL;

  gtk_widget_set_visible (self->claim_box, self->claim != NULL);
  if (self->claim == NULL)
    return;
  gtk_label_set_label (self->title, _ (self->claim->text));
  gtk_label_set_markup (self->verdict, is_measured ? self->verdicts[self->claim - claims] : _ ("Measuring…"));
  elector_label_tell (self->measured, is_measured ? self->findings[self->claim - claims] : NULL);
  gtk_widget_set_visible (GTK_WIDGET (self->chart), is_measured && self->claim->has_chart);
}

static void
say_verdict (ElectorShowdownDetails *self)
{
  if (self->claim == NULL || !gtk_widget_get_mapped (GTK_WIDGET (self)))
    return;
  elector_speech_say (self, gtk_label_get_text (self->verdict));
  elector_speech_say (self, gtk_label_get_text (self->measured));
}

/* --- Measuring --- */

static char *
describe_cb (const ElectorPlotPick *pick, guint64 id, gpointer user_data)
{
  ElectorPlotScene *scene = elector_plot_get_scene (user_data);
  const ElectorPlotDot *dot = elector_plot_scene_get_dot (scene, pick);
  guint n = (guint) dot->x;
  g_autofree char *nodes = g_strdup_printf (ngettext ("%u node", "%u nodes", n), n);

  return g_strdup_printf ("%s, %s: %.0f", elector_plot_scene_get_curve (scene, pick->curve)->name, nodes, dot->y);
}

static void
add_chart (ElectorShowdownDetails *self, const char *description)
{
  ElectorPlotScene *scene = elector_results_plot_new (measurements->elections);
  ElectorPlot *chart = g_object_new (ELECTOR_TYPE_PLOT, NULL);

  scene->needs_legend = TRUE;
  for (guint i = 0; i < scene->curves->len; i++) /* The formulas stand below. */
    g_array_set_size (elector_plot_scene_get_curve (scene, i)->marks, 0);
  elector_plot_set_scene (chart, scene, describe_cb, chart);
  gtk_accessible_update_property (GTK_ACCESSIBLE (chart), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, description, -1);
  adw_bin_set_child (self->chart, GTK_WIDGET (chart));
}

static void
judge_claims (ElectorShowdownDetails *self)
{
  static const char *const words[ELECTOR_N_CLAIM_VERDICTS] = {
    [ELECTOR_CLAIM_UNKNOWN] = N_ ("Not measured."),
    [ELECTOR_CLAIM_TRUE] = N_ ("True."),
    [ELECTOR_CLAIM_FALSE] = N_ ("False."),
  };
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);
  g_autoptr (GString) answers = g_string_new (NULL);

  self->verdicts = g_new0 (char *, n + 1);
  self->findings = g_new0 (char *, n + 1);
  for (guint i = 0; i < n; i++)
    {
      g_autoptr (GString) verdict = g_string_new (NULL);
      g_autofree char *text = g_markup_escape_text (_ (claims[i].text), -1);
      GString *finding = g_string_new (NULL);
      ElectorClaimVerdict outcome = claims[i].judge (measurements, verdict, finding);
      const char *word = outcome == ELECTOR_CLAIM_PARTLY ? claims[i].partly : words[outcome];

      self->verdicts[i] = g_markup_printf_escaped ("<b>%s</b> %s", _ (word), verdict->str);
      self->findings[i] = g_string_free (finding, FALSE);
      g_string_append_printf (answers, "%s%s\n%s", i > 0 ? "\n\n" : "", text, self->verdicts[i]);
      if (claims[i].has_chart)
        add_chart (self, verdict->str);
    }
  gtk_label_set_markup (self->answers, answers->str);
  show_claim (self);
}

/* Measures the algorithms that can compete; others would only hide them in the chart. */
static void
run_job (gpointer result, GCancellable *cancellable, ElectorBackgroundJob *job)
{
  guint n = MIN (elector_registry_get_n_protocols (), ELECTOR_SHOWDOWN_MAX);

  *(ElectorMeasurements **) result = elector_measurements_new (n, cancellable);
}

static void
free_result (gpointer result)
{
  g_clear_pointer ((ElectorMeasurements **) result, elector_measurements_free);
  g_free (result);
}

static void
take_result (gpointer self, gpointer result)
{
  if (measurements == NULL) /* Another window may have been faster. */
    measurements = g_steal_pointer ((ElectorMeasurements **) result);
  if (measurements != NULL)
    judge_claims (self);
  say_verdict (self);
}

static void
begin_measuring (ElectorShowdownDetails *self)
{
  static const ElectorBackgroundFuncs funcs = { run_job, NULL, take_result, free_result };

  if (self->has_begun_measuring)
    return;
  self->has_begun_measuring = TRUE;
  if (measurements != NULL)
    judge_claims (self);
  else
    elector_background_job_start (&self->job, &funcs, g_new0 (ElectorMeasurements *, 1), self);
}

/* The window is gone. The task holds the widget as long as it runs. */
static void
unrealize_cb (ElectorShowdownDetails *self)
{
  elector_background_job_abandon (&self->job);
}

/* --- The widget --- */

static void
elector_showdown_details_dispose (GObject *object)
{
  ElectorShowdownDetails *self = ELECTOR_SHOWDOWN_DETAILS (object);

  elector_background_job_abandon (&self->job);
  g_clear_pointer (&self->verdicts, g_strfreev);
  g_clear_pointer (&self->findings, g_strfreev);
  G_OBJECT_CLASS (elector_showdown_details_parent_class)->dispose (object);
}

static void
elector_showdown_details_class_init (ElectorShowdownDetailsClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_showdown_details_dispose;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-showdown-details.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorShowdownDetails, claim_box, title, verdict, chart, measured, timers, logs,
                         runs, answers);
  ELECTOR_BIND_CALLBACKS (widget_class, begin_measuring, unrealize_cb);
}

static void
elector_showdown_details_init (ElectorShowdownDetails *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  g_signal_connect_after (self, "map", G_CALLBACK (say_verdict), NULL);
  gtk_label_set_label (self->answers, _ ("Measuring…"));
  for (guint i = 0; i < ELECTOR_SHOWDOWN_MAX; i++)
    {
      self->views[i] = g_object_new (ELECTOR_TYPE_CONTESTANT_DETAILS, NULL);
      gtk_box_append (self->runs, GTK_WIDGET (self->views[i]));
    }
}

static char *
format_timers (ElectorShowdown *showdown)
{
  ElectorEqualTimers timers =
      elector_equal_timers_read (elector_scenario_get_config (elector_showdown_get_script (showdown)));
  g_autofree char *equal = elector_equal_timers_format (&timers);
  GString *text = g_string_new (equal);

  for (guint i = 0; i < elector_showdown_get_n_contestants (showdown); i++)
    {
      const ElectorProtocol *protocol =
          elector_simulation_get_state (elector_showdown_get_contestant (showdown, i))->config->protocol;

      if (!elector_equal_timers_fit (protocol))
        /* Translators: the name of an algorithm */
        g_string_append_printf (g_string_append_c (text, ' '), _ ("%s keeps its own."), _ (protocol->name));
    }
  return g_string_free (text, FALSE);
}

void
elector_showdown_details_show (ElectorShowdownDetails *self, ElectorShowdown *showdown,
                               const ElectorShowdownClaim *claim)
{
  g_autofree char *timers_text = format_timers (showdown);
  gboolean shows_run = claim == NULL || claim->quantity != NULL;

  elector_label_tell (self->timers,
                      shows_run && elector_showdown_get_branch_name (showdown, 0) == NULL ? timers_text : NULL);
  for (guint i = 0; i < ELECTOR_SHOWDOWN_MAX; i++)
    {
      gboolean competes = i < elector_showdown_get_n_contestants (showdown);
      ElectorSimulation *simulation = competes ? elector_showdown_get_contestant (showdown, i) : NULL;
      const char *name = elector_showdown_get_branch_name (showdown, i);

      gtk_widget_set_visible (GTK_WIDGET (self->views[i]), competes);
      elector_view_set_simulation (self->views[i], simulation);
      if (competes && name == NULL)
        name = _ (elector_scenario_get_config (elector_simulation_get_scenario (simulation))->protocol->name);
      elector_contestant_details_set_name (self->views[i], name);
    }
  gtk_widget_set_visible (GTK_WIDGET (self->logs), shows_run);
  gtk_widget_set_visible (GTK_WIDGET (self->runs), shows_run);
  self->claim = claim;
  show_claim (self);
}

GtkCheckButton *
elector_showdown_details_get_logs_button (ElectorShowdownDetails *self)
{
  return self->logs;
}
