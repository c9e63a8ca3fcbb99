/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-headline.h"

#include "core/node-ids.h"
#include "session/node-errors.h"
#include "ui/logs/loss-summary.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>
#include <string.h>

struct _ElectorHeadline
{
  ElectorView parent_instance;

  ElectorRecording *source; /* of the recorded run whose sum was told last, a weak pointer */
  ElectorTime told;         /* at this time */
  ElectorNodeErrors errors;
  ElectorStatusMode mode;

  /* Template children */
  GtkBox *column;
  GtkBox *top; /* the answer, and in a lesson the status */
  GtkLabel *answer;
  GtkLabel *algorithm;
  GtkLabel *sentence;
  GtkWidget *why;
  ElectorStatusView *status;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorHeadline, elector_headline, ELECTOR_TYPE_VIEW)

/* Whoever opens logs gets an answer first: how often the leader was lost, and why. It stays until one goes elsewhere.
 * Returns FALSE when it is not the time for it. */
static gboolean
tell_sum (ElectorHeadline *self, ElectorSimulation *simulation)
{
  ElectorRecording *source = elector_run_get_observation (elector_simulation_get_run (simulation));
  ElectorTime time = elector_simulation_get_time (simulation);
  g_autofree char *headline = NULL, *answer = NULL, *clock = NULL, *text = NULL;

  if (source != NULL && g_set_weak_pointer (&self->source, source))
    self->told = time;
  if (source == NULL || time != self->told)
    {
      self->told = ELECTOR_NEVER;
      return FALSE;
    }
  headline = elector_loss_summary_format_headline (source);
  answer = elector_loss_summary_format_answer (source);
  clock = elector_config_format_seconds (elector_simulation_get_state (simulation)->config, time);
  /* Translators: a sentence that says why the leader was lost, and a time */
  text = answer != NULL ? g_strdup_printf (_("%s Shown at %s:"), answer, clock) : g_strdup ("\302\240");
  gtk_label_set_label (self->answer, headline);
  gtk_label_set_label (self->sentence, text);
  return TRUE;
}

/* An exception in the program matters more than who leads. Returns FALSE if no node is stopped by one. */
static gboolean
tell_error (ElectorHeadline *self, ElectorSimulation *simulation)
{
  const ElectorConfig *config = elector_simulation_get_state (simulation)->config;
  guint n;
  const ElectorRecord *error = elector_node_errors_find (&self->errors, elector_simulation_get_trace (simulation),
                                                         elector_simulation_get_position (simulation), &n);
  g_autofree char *headline = NULL, *sentence = NULL;
  guint id;

  elector_css_class_set (self, "stopped", error != NULL);
  if (error == NULL)
    return FALSE;
  id = elector_config_get_id (config, error->node);
  headline = n == 1 ? g_strdup_printf (_("Node %u has stopped"), id)
                    : g_strdup_printf (ngettext ("%u node has stopped", "%u nodes have stopped", n), n);
  if (error->b > 0 && config->protocol->source != NULL)
    sentence = g_strdup_printf (_("Line %u of the program raised an error at node %u."), error->b, id);
  else /* Translators: the id of a node, and an error message */
    sentence = g_strdup_printf (_("The program raised an error at node %u: %s"), id,
                                elector_node_error_get_text (config->protocol, error->a));
  gtk_label_set_label (self->answer, headline);
  gtk_label_set_label (self->sentence, sentence);
  return TRUE;
}

/* A lesson changes the algorithm and its bugs from step to step, and the stage shows neither. */
static void
update_algorithm (ElectorHeadline *self, const ElectorConfig *config)
{
  const ElectorProtocol *protocol = config->protocol;
  g_autoptr (GString) text = g_string_new (_(protocol->name));
  gboolean has_bug = FALSE;

  for (guint i = 0; i < protocol->n_rules; i++)
    if (elector_config_has_rule (config, i) && elector_rule_is_bug (&protocol->rules[i]))
      {
        /* Translators: follows the name of an algorithm; %s is the name of a bug */
        g_string_append_printf (text, _(" · Bug: %s"), elector_rule_get_title (&protocol->rules[i]));
        has_bug = TRUE;
      }
  if (g_str_equal (text->str, gtk_label_get_label (self->algorithm)))
    return;
  gtk_label_set_label (self->algorithm, text->str);
  elector_css_class_set (self->algorithm, "heading", has_bug);
}

static void
elector_headline_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorHeadline *self = ELECTOR_HEADLINE (view);
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorBeat *beat = elector_simulation_get_beat (simulation);
  g_autofree char *text = elector_state_format_headline (state);
  guint n_leaders = state->n_leaders;

  if (gtk_widget_get_visible (GTK_WIDGET (self->algorithm)))
    update_algorithm (self, state->config);
  /* Logs are not monitored. */
  gtk_widget_set_visible (GTK_WIDGET (self->status), self->mode != ELECTOR_STATUS_HIDDEN && state->config->start == 0);
  if (tell_sum (self, simulation) || tell_error (self, simulation))
    return;
  /* Until something has happened, the line is kept free. */
  gtk_label_set_label (self->sentence, beat != NULL ? elector_beat_get_sentence (beat, state->config) : "\302\240");
  if (strcmp (text, gtk_label_get_label (self->answer)) == 0)
    return;
  gtk_label_set_label (self->answer, text);
  elector_css_class_set (self, "vacant", n_leaders == 0);
  elector_css_class_set (self, "split", n_leaders > 1);
}

/* In a narrow column, and in a hall, no room is kept for "Why?". */
static void
elector_headline_set_property (GObject *object, guint prop_id, const GValue *value, GParamSpec *pspec)
{
  gtk_widget_set_margin_end (GTK_WIDGET (ELECTOR_HEADLINE (object)->sentence), g_value_get_boolean (value) ? 0 : 52);
}

static void
elector_headline_dispose (GObject *object)
{
  g_clear_weak_pointer (&ELECTOR_HEADLINE (object)->source);
  elector_node_errors_clear (&ELECTOR_HEADLINE (object)->errors);
  G_OBJECT_CLASS (elector_headline_parent_class)->dispose (object);
}

static void
elector_headline_class_init (ElectorHeadlineClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  object_class->dispose = elector_headline_dispose;
  object_class->set_property = elector_headline_set_property;
  g_object_class_install_property (object_class, 1,
                                   g_param_spec_boolean ("stacked", NULL, NULL, FALSE,
                                                         G_PARAM_WRITABLE | G_PARAM_STATIC_STRINGS));

  ELECTOR_VIEW_CLASS (klass)->update = elector_headline_update;
  g_type_ensure (ELECTOR_TYPE_STATUS_VIEW);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-headline.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorHeadline, answer, sentence, why, status, algorithm, column, top);
}

/* The few words of a violation fit beside the answer. The outlook has a row of its own. */
void
elector_headline_set_status (ElectorHeadline *self, ElectorStatusMode mode)
{
  g_autoptr (GtkWidget) status = g_object_ref (GTK_WIDGET (self->status));
  GtkBox *place = mode == ELECTOR_STATUS_VIOLATIONS ? self->top : self->column;

  if (self->mode == mode)
    return;
  self->mode = mode;
  if (gtk_widget_get_parent (status) != GTK_WIDGET (place))
    {
      gtk_box_remove (GTK_BOX (gtk_widget_get_parent (status)), status);
      gtk_box_append (place, status);
    }
  elector_status_view_set_mode (self->status, mode);
  elector_view_update (self);
}

/* While it is silent, the algorithm's name replaces the caption of the key event: a lesson is the narrator. */
void
elector_headline_set_silent (ElectorHeadline *self, gboolean silent)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  if (silent && simulation != NULL)
    update_algorithm (self, elector_simulation_get_state (simulation)->config);
  gtk_widget_set_visible (GTK_WIDGET (self->sentence), !silent);
  gtk_widget_set_visible (GTK_WIDGET (self->algorithm), silent);
  gtk_widget_set_child_visible (self->why, !silent);
}
