/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-outage.h"

#include "ui/widgets/background-job.h"
#include "base/units.h"
#include "experiments/forecast.h"
#include "lessons/elector-lesson.h"
#include "run/elector-library.h"
#include "run/scenario-preset.h"
#include "ui/widgets/screen-pen.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

/* The scale of all bars, and when the leader crashes on it. */
#define SPAN (20 * ELECTOR_SEC)
#define CRASH ELECTOR_SEC

struct _ElectorOutage
{
  AdwBin parent_instance;

  const char *lesson_id;     /* interned, like the next one */
  const char *scenario_id;
  ElectorScenario *scenario; /* the product's preset; NULL if the bundled scenario is missing or invalid */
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
  GtkActionable *forecast;
};

G_DEFINE_FINAL_TYPE (ElectorOutage, elector_outage, ADW_TYPE_BIN)

/* --- Measuring --- */

typedef struct
{
  ElectorScenario *scenario;
  ElectorTime median; /* or -1 */
} Measurement;

static void
free_measurement (gpointer measurement)
{
  g_object_unref (((Measurement *) measurement)->scenario);
  g_free (measurement);
}

static void
run_job (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *job)
{
  Measurement *measurement = data;
  const ElectorForecastPlan plan = { .scenario = measurement->scenario, .n_runs = ELECTOR_FORECAST_RUNS, .n_jobs = 1,
                                     .skips_pauses = TRUE, .skips_failures = TRUE };
  g_autoptr (ElectorForecast) forecast = elector_forecast_new (&plan, cancellable, NULL);

  measurement->median = forecast != NULL ? forecast->failover_p50 : -1;
}

static void
show_outage (gpointer owner, gpointer measurement)
{
  ElectorOutage *self = owner;
  g_autofree char *seconds = NULL, *text = NULL;

  self->outage = ((Measurement *) measurement)->median;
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
  static const ElectorBackgroundFuncs funcs = { run_job, NULL, show_outage, free_measurement };
  Measurement *measurement;

  if (self->has_begun || self->scenario == NULL)
    return;
  self->has_begun = TRUE;
  measurement = g_new0 (Measurement, 1);
  measurement->scenario = g_object_ref (self->scenario);
  elector_background_job_start (&self->job, &funcs, measurement, self);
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
  ELECTOR_BIND_CHILDREN (widget_class, ElectorOutage, name, caption, text, bar, value, method, settings, source, buttons,
                         forecast);
  ELECTOR_BIND_CALLBACKS (widget_class, open_lesson_cb);
}

static void
elector_outage_init (ElectorOutage *self)
{
  self->outage = -1;
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (self->bar), draw_cb, self, NULL);
}

/* Lists the product's settings, one on each line. */
static char *
format_settings (const ElectorSystemPreset *preset)
{
  GString *settings = g_string_new (NULL);

  for (guint i = 0; i < preset->n_settings; i++)
    if (!elector_preset_is_for_reads (preset, i))
      g_string_append_printf (settings, "%s%s=%s", i > 0 ? "\n" : "", preset->settings[i].name,
                              preset->settings[i].default_value);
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
  g_autoptr (ElectorScenario) story = elector_library_load (scenario, &error);
  const ElectorSystemPreset *preset = story != NULL ? elector_scenario_get_preset (story)->preset : NULL;
  g_autofree char *runs = elector_format_count (ELECTOR_FORECAST_RUNS);
  g_autofree char *settings = NULL;
  g_autofree char *method = NULL;
  guint n_members;

  self->lesson_id = g_intern_string (lesson);
  self->scenario_id = g_intern_string (scenario);
  gtk_label_set_label (self->name, name);
  gtk_label_set_label (self->caption, caption);
  gtk_label_set_label (self->text, text);
  if (preset == NULL)
    {
      gtk_label_set_text (self->value, _("Not available"));
      gtk_label_set_text (self->method, error != NULL ? error->message : "");
      gtk_widget_set_visible (self->bar, FALSE);
      gtk_widget_set_visible (self->buttons, FALSE);
      return GTK_WIDGET (self);
    }
  n_members = elector_scenario_get_config (story)->n_nodes - preset->n_servers;
  self->scenario = elector_scenario_new_preset (preset, n_members, NULL, NULL, NULL);
  settings = format_settings (preset);
  method = g_strdup_printf (_("The median of %s simulated runs with %u members."), runs, n_members);
  gtk_actionable_set_action_target (self->forecast, "s", preset->id);
  gtk_actionable_set_action_name (self->forecast, "win.show-preset");
  gtk_label_set_text (self->method, method);
  gtk_label_set_text (self->settings, settings);
  gtk_link_button_set_uri (self->source, source);
  return GTK_WIDGET (self);
}
