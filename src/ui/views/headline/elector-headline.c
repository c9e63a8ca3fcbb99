/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-headline.h"

#include "core/stores.h"
#include "core/node-ids.h"
#include "elector-guarantees-button.h"
#include "run/scenario-names.h"
#include "run/scenario-preset.h"
#include "run/scenario-point.h"
#include "session/node-errors.h"
#include "ui/views/replay/loss-summary.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "ui/widgets/text-slot.h"

#include <glib/gi18n.h>

struct _ElectorHeadline
{
  ElectorView parent_instance;

  ElectorRecording *source; /* of the recorded run whose sum was told last, a weak pointer */
  ElectorTime told;         /* at this time */
  ElectorNodeErrors errors;
  ElectorStatusMode mode;
  gboolean is_silent;
  char *title; /* of a lesson's step, or NULL */

  /* Template children */
  GtkWidget *answer_slot;
  GtkLabel *answer;
  GtkImage *icon;
  GtkWidget *guarantees;
  GtkWidget *panel_button;
  GtkWidget *sentence_slot;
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
  if (source == NULL || time != self->told || elector_simulation_is_stepping (simulation))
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

/* Below a title, the caption begins with who is in charge. text may be NULL. */
static void
set_caption (ElectorHeadline *self, const ElectorHeader *header, const char *text)
{
  g_autofree char *caption = self->title != NULL ? g_strjoin (" · ", header->headline, text, NULL) : g_strdup (text);

  gtk_label_set_label (self->sentence, caption != NULL ? caption : "\302\240");
}

static void
tell_event (ElectorHeadline *self, const ElectorHeader *header, ElectorSimulation *simulation)
{
  g_autofree char *caption = elector_simulation_format_event (simulation);

  set_caption (self, header, caption);
}

/* An exception in the program replaces the caption. Returns FALSE if no node is stopped by one. */
static gboolean
tell_error (ElectorHeadline *self, ElectorSimulation *simulation)
{
  const ElectorConfig *config = elector_simulation_get_state (simulation)->config;
  guint n;
  const ElectorRecord *error = elector_node_errors_find (&self->errors, elector_simulation_get_trace (simulation),
                                                         elector_simulation_get_position (simulation), &n);
  g_autofree char *sentence = NULL;
  guint id;

  if (error == NULL)
    return FALSE;
  id = elector_config_get_id (config, error->node);
  if (error->b > 0 && config->protocol->source != NULL)
    sentence = g_strdup_printf (_("Line %u of the program raised an error at node %u."), error->b, id);
  else /* Translators: the id of a node, and an error message */
    sentence = g_strdup_printf (_("The program raised an error at node %u: %s"), id,
                                elector_node_error_get_text (config->protocol, error->a));
  gtk_label_set_label (self->sentence, sentence);
  return TRUE;
}

/* A lesson changes the algorithm and its bugs from step to step, and the stage shows neither. The options of a
 * real system are not bugs. */
static void
tell_algorithm (ElectorHeadline *self, const ElectorHeader *header, ElectorSimulation *simulation)
{
  const ElectorConfig *config = elector_simulation_get_state (simulation)->config;
  gboolean is_real = g_strcmp0 (elector_scenario_get_tag (elector_simulation_get_scenario (simulation)), "systems") == 0;
  g_autofree char *bugs = is_real ? NULL : elector_names_format_bugs (config);
  g_autofree char *name = elector_scenario_format_system (elector_simulation_get_scenario (simulation));
  g_autofree char *text = g_strjoin (" · ", name, bugs, NULL);

  set_caption (self, header, text);
}

/* Shows the tone, never by color alone. While there is nothing to say, there is no icon. */
static void
show_tone (ElectorHeadline *self, ElectorVerdict tone)
{
  static const struct
  {
    const char *icon;
    const char *css_class;
    const char *name;
  } looks[] = {
    [ELECTOR_VERDICT_HOLDS] = { "elector-holds-symbolic", "holds", N_("The cluster works.") },
    [ELECTOR_VERDICT_WAITING] = { NULL, "waiting", NULL },
    [ELECTOR_VERDICT_BROKEN] = { "dialog-warning-symbolic", "broken", N_("Warning") },
    [ELECTOR_VERDICT_BROKEN_PROMISE] = { "dialog-error-symbolic", "broken-guarantee", N_("Error") },
  };
  const char *name = looks[tone].name != NULL ? _(looks[tone].name) : NULL;

  /* An empty icon keeps its room, but must not indent the caption. */
  if (self->title != NULL && (gtk_widget_get_prev_sibling (self->sentence_slot) == NULL) != (name == NULL))
    gtk_box_reorder_child_after (GTK_BOX (gtk_widget_get_parent (self->sentence_slot)), GTK_WIDGET (self->icon),
                                 name == NULL ? self->sentence_slot : NULL);
  if (gtk_widget_has_css_class (GTK_WIDGET (self), looks[tone].css_class))
    return;
  for (guint i = 0; i < G_N_ELEMENTS (looks); i++)
    elector_css_class_set (self, looks[i].css_class, i == tone);
  gtk_image_set_from_icon_name (self->icon, looks[tone].icon);
  gtk_accessible_update_state (GTK_ACCESSIBLE (self->icon), GTK_ACCESSIBLE_STATE_HIDDEN, name == NULL, -1);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self->icon), name);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->icon), GTK_ACCESSIBLE_PROPERTY_LABEL, name != NULL ? name : "",
                                  -1);
}

/* Returns the sentence of the scenario's point, or NULL. An instruction is no caption. */
static const char *
get_point_caption (ElectorSimulation *simulation)
{
  ElectorScenario *scenario = elector_simulation_get_scenario (simulation);

  if (elector_scenario_get_aim (scenario) >= 0)
    return NULL;
  return elector_scenario_get_point_text (scenario);
}

/* A change of the settings drops the point. Its room stays, or that change would move the nodes. */
static const char *
find_point_sample (ElectorSimulation *simulation)
{
  const ElectorContext *context = elector_simulation_get_context (simulation);
  const char *text = g_intern_string (get_point_caption (simulation));

  if (context->visit != NULL)
    return text;
  if (text != NULL)
    context->document->point_text = text;
  return context->document->point_text;
}

/* The stage lies below the header, so the header's height must not depend on what it says. Only the summary of logs
 * takes the room that it needs. */
static void
reserve_room (ElectorHeadline *self, ElectorSimulation *simulation, gboolean is_summary)
{
  /* Translators: never shown. The caption is as high as this text needs, so make it as long as a long caption. */
  const char *sample = _("Nodes 1, 3 and 4 time out and send ELECTION to the nodes with higher ids.");
  const char *point = find_point_sample (simulation);

  if (point != NULL && strlen (point) > strlen (sample))
    sample = point;
  elector_text_slot_reserve (self->answer_slot, self->answer, is_summary ? NULL : "");
  elector_text_slot_reserve (self->sentence_slot, self->sentence, is_summary ? NULL : sample);
}

/* Returns the key event for the caption, or NULL. Late messages of an election may follow its outcome. Once they are
 * over and have changed nothing, the caption returns to that outcome. A controller's decisions are outcomes themselves. */
static const ElectorBeat *
find_caption (ElectorSimulation *simulation)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorBeat *last = elector_simulation_get_beat (simulation);
  ElectorNodeId leader = elector_state_find_agreed (state);

  if (last == NULL || leader == ELECTOR_NO_NODE || elector_beat_is_told (last, state->time)
      || elector_config_has_controller (state->config))
    return last;
  for (guint i = elector_simulation_count_beats (simulation); i > 0; i--)
    {
      const ElectorBeat *beat = elector_beats_get (elector_simulation_get_beats (simulation), i - 1);

      if (beat->text == &elector_common_beats[ELECTOR_BEAT_AGREED]
          || beat->text == &elector_common_beats[ELECTOR_BEAT_ALIVE_AGREED])
        return elector_node_set_has (&beat->nodes, leader) ? beat : last;
      if (elector_beat_is_common (beat))
        break;
    }
  return last;
}

static void
elector_headline_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorHeadline *self = ELECTOR_HEADLINE (view);
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorBeat *beat = find_caption (simulation);
  gboolean has_status = self->mode != ELECTOR_STATUS_HIDDEN && state->config->start == 0; /* Logs are not monitored. */
  gboolean looks_ahead = has_status && elector_status_mode_looks_ahead (self->mode, simulation);
  const ElectorOutlook *outlook = looks_ahead ? elector_simulation_get_outlook (simulation) : NULL;
  gboolean is_summary = tell_sum (self, simulation);
  gboolean is_at_point = elector_simulation_is_at_point (simulation)
                         && get_point_caption (simulation) != NULL;
  gboolean is_stepping = elector_simulation_is_stepping (simulation);
  g_auto (ElectorHeader) header = { 0 };

  elector_header_init (&header, state, outlook, looks_ahead || !has_status);
  if (elector_simulation_get_verdict (simulation, NULL) != NULL)
    {
      g_free (header.status);
      header.status = g_strdup (elector_simulation_get_verdict (simulation, &header.tone));
    }
  reserve_room (self, simulation, is_summary);
  elector_css_class_set (self, "at-point", is_at_point);
  show_tone (self, is_summary ? ELECTOR_VERDICT_WAITING : header.tone);
  gtk_widget_set_visible (GTK_WIDGET (self->status), has_status);
  gtk_widget_set_visible (self->guarantees,
                          has_status && (self->mode < ELECTOR_STATUS_VIOLATIONS || header.tone >= ELECTOR_VERDICT_BROKEN));
  if (has_status)
    elector_status_view_show (self->status, &header, outlook);
  if (is_summary)
    return;
  gtk_label_set_label (self->answer, self->title != NULL ? self->title : header.headline);
  if (self->is_silent)
    tell_algorithm (self, &header, simulation);
  else if (is_at_point)
    set_caption (self, &header, get_point_caption (simulation));
  else if (is_stepping)
    tell_event (self, &header, simulation);
  else if (!tell_error (self, simulation))
    set_caption (self, &header, beat != NULL ? elector_beat_get_sentence (beat, state->config) : NULL);
}

/* In a narrow column, and in a hall, no room is kept for "Why?". */
static void
elector_headline_set_property (GObject *object, guint prop_id, const GValue *value, GParamSpec *pspec)
{
  gtk_widget_set_margin_end (ELECTOR_HEADLINE (object)->sentence_slot, g_value_get_boolean (value) ? 0 : 52);
}

static void
elector_headline_dispose (GObject *object)
{
  g_clear_weak_pointer (&ELECTOR_HEADLINE (object)->source);
  g_clear_pointer (&ELECTOR_HEADLINE (object)->title, g_free);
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
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_GUARANTEES_BUTTON, ELECTOR_TYPE_STATUS_VIEW);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-headline.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorHeadline, answer_slot, answer, icon, guarantees, sentence_slot, sentence, why,
                         status, panel_button);
}

void
elector_headline_set_status (ElectorHeadline *self, ElectorStatusMode mode)
{
  if (self->mode == mode)
    return;
  self->mode = mode;
  elector_status_view_set_mode (self->status, mode);
  elector_view_update (self);
}

/* Whether the page has a button that heals the network. The status then does not offer a second one. */
void
elector_headline_set_heal_nearby (ElectorHeadline *self, gboolean has_heal_nearby)
{
  elector_status_view_set_heal_nearby (self->status, has_heal_nearby);
  elector_view_queue_update (self);
}

/* Offers a button that hides the side panel if that is shown, and otherwise shows it. */
void
elector_headline_set_panel_button (ElectorHeadline *self, gboolean offered, gboolean is_panel_shown)
{
  gtk_widget_set_visible (self->panel_button, offered);
  gtk_widget_set_tooltip_text (self->panel_button,
                               is_panel_shown ? _("Hide the side panel (F9)") : _("Show the side panel (F9)"));
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->panel_button), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  is_panel_shown ? _("Hide the side panel") : _("Show the side panel"), -1);
}

/* While it is silent, the algorithm's name replaces the caption of the key event: a lesson is the narrator. */
void
elector_headline_set_silent (ElectorHeadline *self, gboolean silent)
{
  self->is_silent = silent;
  elector_css_class_set (self, "silent", silent);
  gtk_widget_set_child_visible (self->why, !silent);
  elector_view_update (self);
}

/* The caption is about the run on the stage. While something else is shown there, it only keeps its room. */
void
elector_headline_set_caption_shown (ElectorHeadline *self, gboolean is_shown)
{
  gtk_widget_set_child_visible (gtk_widget_get_parent (self->sentence_slot), is_shown);
}

/* A title, which may be NULL, takes the first line. Who is in charge then moves to the second one, with its icon, so the
 * header needs no further line. */
void
elector_headline_set_title (ElectorHeadline *self, const char *title)
{
  GtkWidget *icon = GTK_WIDGET (self->icon);
  gboolean has_title = title != NULL;
  GtkWidget *row = gtk_widget_get_parent (has_title ? self->sentence_slot : self->answer_slot);

  if (g_strcmp0 (title, self->title) == 0)
    return;
  g_free (self->title);
  self->title = g_strdup (title);
  if (row != gtk_widget_get_parent (icon))
    {
      elector_widget_move (icon, row, has_title ? gtk_widget_get_first_child (row)
                                                : gtk_widget_get_next_sibling (self->answer_slot));
      g_object_set (icon, "hexpand", !has_title, "valign", has_title ? GTK_ALIGN_START : GTK_ALIGN_FILL, NULL);
      gtk_widget_set_hexpand (self->answer_slot, has_title);
      elector_text_slot_reserve (self->answer_slot, self->answer, NULL); /* A long title has shrunk the font. */
      elector_css_class_set (self, "titled", has_title);
    }
  elector_view_update (self);
}
