/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-outage.h"

#include "ui/widgets/background-job.h"
#include "base/units.h"
#include "experiments/results.h"
#include "lessons/elector-lesson.h"
#include "run/elector-library.h"
#include "ui/widgets/screen-pen.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

#define N_RUNS 200

/* The scale of all bars, and when the leader crashes on it. */
#define SPAN (20 * ELECTOR_SEC)
#define CRASH ELECTOR_SEC

struct _ElectorOutage
{
  AdwBin parent_instance;

  const char *lesson_id;     /* interned, like the next one */
  const char *scenario_id;
  ElectorScenario *scenario; /* NULL: its file is missing or invalid */
  gboolean has_begun;
  ElectorBackgroundJob *job;
  gint64 outage;           /* -1: not known yet */

  /* Template children */
  GtkLabel *name;
  GtkLabel *caption;
  GtkLabel *text;
  GtkWidget *bar;
  GtkLabel *value;
  GtkLabel *method;
  GtkLabel *settings;
  GtkLinkButton *source;
  GtkWidget *buttons;
};

G_DEFINE_FINAL_TYPE (ElectorOutage, elector_outage, ADW_TYPE_BIN)

/* --- Measuring --- */

/* The leader crashes once the first election, and any takeover that follows it, has settled. The moment is drawn from
 * a long interval, so that it falls anywhere between two heartbeats or renewals. */
static ElectorExperiment *
new_experiment (ElectorScenario *scenario)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_autoptr (ElectorScenario) quiet = elector_scenario_new_resized (scenario, config->n_nodes);
  ElectorTime settled = elector_config_get_settle_time (config);
  ElectorExperiment *experiment = elector_experiment_new ("scenario", elector_quantity_find ("elected"));
  ElectorSweep sweep = { .scenario = quiet,
                         .protocols = G_MAXUINT32,
                         .crashes = TRUE,
                         .crash = { settled, 2 * settled },
                         .starter = ELECTOR_STARTER_TIMEOUT };

  elector_experiment_add_sweep (experiment, &sweep, NULL); /* cannot fail: nothing is swept */
  experiment->n_runs = N_RUNS;
  return experiment;
}

static void
run_job (gpointer results, GCancellable *cancellable, ElectorBackgroundJob *job)
{
  elector_results_run (results, 1, cancellable);
}

static void
show_outage (gpointer owner, gpointer results)
{
  ElectorOutage *self = owner;
  g_autofree char *seconds = NULL, *text = NULL;
  ElectorSummary summary;

  self->outage = elector_results_summarize (results, 0, &summary) ? summary.p50 : -1;
  if (self->outage < 0 || self->value == NULL)
    return;
  seconds = g_strdup_printf ("%.1f", (double) self->outage / ELECTOR_SEC);
  text = g_strdup_printf (_("<b>%s s without a leader</b>"), seconds);
  gtk_label_set_markup (self->value, text);
  gtk_widget_queue_draw (self->bar);
}

/* Starts the runs on another thread, unless that was done before. */
void
elector_outage_measure (ElectorOutage *self)
{
  static const ElectorBackgroundFuncs funcs = { run_job, NULL, show_outage, (GDestroyNotify) elector_results_unref };
  g_autoptr (ElectorExperiment) experiment = NULL;

  if (self->has_begun || self->scenario == NULL)
    return;
  self->has_begun = TRUE;
  experiment = new_experiment (self->scenario);
  elector_background_job_start (&self->job, &funcs, elector_results_new (experiment, 1, 1, NULL), self);
}

/* --- The bar --- */

/* Gold: there is a leader. Hollow: there is none. */
static void
draw_cb (GtkDrawingArea *bar, cairo_t *cr, int width, int height, gpointer user_data)
{
  ElectorOutage *self = user_data;
  double begin = width * (double) CRASH / SPAN;
  double end = width * (double) (CRASH + MAX (self->outage, 0)) / SPAN;
  ElectorPen pen;

  elector_drawing_begin (&pen, GTK_WIDGET (bar), cairo_reference (cr));
  elector_pen_fill_edged (&pen, ELECTOR_COLOR_LEADER, 0, 0, begin - 2, height, 4);
  if (self->outage > 0)
    pen.box (&pen, ELECTOR_COLOR_CUT, 1, begin, 1, end - begin, height - 2, 4, TRUE);
  if (self->outage >= 0)
    elector_pen_fill_edged (&pen, ELECTOR_COLOR_LEADER, end + 2, 0, width - end - 2, height, 4);
  elector_drawing_end (&pen);
}

/* --- The widget --- */

/* The window reports a lesson that cannot be read. */
static void
open_lesson_cb (ElectorOutage *self)
{
  g_autoptr (ElectorLesson) lesson = elector_lesson_load (self->lesson_id, NULL);

  if (lesson == NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.start-lesson", "s", self->lesson_id);
  else
    gtk_widget_activate_action (GTK_WIDGET (self), "win.show-lesson-step", "(su)", self->lesson_id,
                                elector_lesson_find_scenario (lesson, self->scenario_id));
}

static void
elector_outage_dispose (GObject *object)
{
  ElectorOutage *self = ELECTOR_OUTAGE (object);

  elector_background_job_abandon (&self->job);
  g_clear_object (&self->scenario);
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_OUTAGE);
  G_OBJECT_CLASS (elector_outage_parent_class)->dispose (object);
}

static void
elector_outage_class_init (ElectorOutageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_outage_dispose;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-outage.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorOutage, name, caption, text, bar, value, method, settings, source, buttons);
  ELECTOR_BIND_CALLBACKS (widget_class, open_lesson_cb);
}

static void
elector_outage_init (ElectorOutage *self)
{
  self->outage = -1;
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (self->bar), draw_cb, self, NULL);
}

/* Lists the parameters of the runs, one on each line. */
static char *
format_settings (const ElectorConfig *config)
{
  GString *settings = g_string_new (NULL);

  for (guint i = 0; i < config->protocol->n_parameters; i++)
    {
      g_autofree char *range = elector_localize_decimals (elector_format_range (&config->parameters[i]));

      g_string_append_printf (settings, "%s%s %s", i > 0 ? "\n" : "", config->protocol->parameters[i].id, range);
    }
  return g_string_free (settings, FALSE);
}

/* scenario and lesson are the ids of bundled ones. The card opens the lesson at the first step that starts the scenario,
 * or else at its beginning. source is the address of a page about the system's settings. */
GtkWidget *
elector_outage_new (const char *name, const char *caption, const char *scenario, const char *lesson, const char *text,
                    const char *source)
{
  ElectorOutage *self = g_object_new (ELECTOR_TYPE_OUTAGE, NULL);
  g_autoptr (GError) error = NULL;
  g_autofree char *settings = NULL;
  g_autofree char *method = NULL;

  self->lesson_id = g_intern_string (lesson);
  self->scenario_id = g_intern_string (scenario);
  gtk_label_set_label (self->name, name);
  gtk_label_set_label (self->caption, caption);
  gtk_label_set_label (self->text, text);
  self->scenario = elector_library_load (scenario, &error);
  if (self->scenario == NULL)
    {
      gtk_label_set_text (self->value, _("Not available"));
      gtk_label_set_text (self->method, error->message);
      gtk_widget_set_visible (self->bar, FALSE);
      gtk_widget_set_visible (self->buttons, FALSE);
      return GTK_WIDGET (self);
    }
  settings = format_settings (elector_scenario_get_config (self->scenario));
  method = g_strdup_printf (_("The median of %u simulated runs with %u nodes."), N_RUNS,
                            elector_scenario_get_config (self->scenario)->n_nodes);
  gtk_label_set_text (self->method, method);
  gtk_label_set_text (self->settings, settings);
  gtk_link_button_set_uri (self->source, source);
  return GTK_WIDGET (self);
}
