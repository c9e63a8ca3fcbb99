/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-status-view.h"

#include "session/fault-tools.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"
#include "ui/widgets/text-slot.h"

#include <glib/gi18n.h>

/* An outlook is mostly ready within a frame or two. Only a longer wait is mentioned. */
#define PATIENCE_MSEC 300

struct _ElectorStatusView
{
  ElectorView parent_instance;

  ElectorStatusMode mode;
  gboolean has_heal_nearby; /* The page has a button that heals the network. */
  gboolean is_wordless;     /* see adds_nothing() */
  ElectorTime incident_time;
  guint patience;       /* the timeout that runs while an outlook is being made */
  gboolean has_run_out; /* The outlook takes long. */
  char *spoken;         /* the last status that screen readers were told, or NULL */

  /* Template children */
  GtkWidget *slot;
  GtkWidget *instruction_row;
  GtkLabel *instruction;
  GtkButton *close_instruction;
  GtkLabel *words;
  GtkWidget *buttons;
  GtkButton *remedy;
  GtkButton *option;
  GtkButton *incident;
};

G_DEFINE_FINAL_TYPE (ElectorStatusView, elector_status_view, ELECTOR_TYPE_VIEW)

/* For a button that goes away. */
static void
pass_focus_on (ElectorStatusView *self, GtkButton *button)
{
  if (gtk_widget_is_focus (GTK_WIDGET (button)))
    gtk_widget_child_focus (GTK_WIDGET (gtk_widget_get_root (GTK_WIDGET (self))), GTK_DIR_TAB_BACKWARD);
}

/* Shows a button, or hides it if name is NULL. Returns whether its name has changed. */
static gboolean
show_button (ElectorStatusView *self, GtkButton *button, const char *name)
{
  if (name == NULL)
    pass_focus_on (self, button);
  gtk_widget_set_visible (GTK_WIDGET (button), name != NULL);
  if (g_strcmp0 (gtk_widget_get_tooltip_text (GTK_WIDGET (button)), name) == 0)
    return FALSE;
  gtk_widget_set_tooltip_text (GTK_WIDGET (button), name);
  if (name != NULL)
    gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  return TRUE;
}

static void
set_label (GtkButton *button, const char *label)
{
  gtk_label_set_label (GTK_LABEL (gtk_button_get_child (button)), label != NULL ? label : "");
}

/* The buttons share one line, and a higher status would move the nodes. Where their names are too
 * long for that, only their tooltips have them. */
static void
label_buttons (ElectorStatusView *self)
{
  set_label (self->remedy, gtk_widget_get_tooltip_text (GTK_WIDGET (self->remedy)));
  set_label (self->option, gtk_widget_get_tooltip_text (GTK_WIDGET (self->option)));
  set_label (self->incident, _ ("Show"));
  if (!elector_text_slot_fits (self->slot))
    set_label (self->option, _ ("Replay…"));
  if (!elector_text_slot_fits (self->slot))
    set_label (self->remedy, _ ("Undo Faults"));
}

static gboolean
relabel_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  label_buttons (ELECTOR_STATUS_VIEW (widget));
  return G_SOURCE_REMOVE;
}

static void
resized_cb (GtkWidget *slot)
{
  gtk_widget_add_tick_callback (gtk_widget_get_parent (slot), relabel_cb, NULL, NULL);
}

static gboolean
only_heals (const ElectorOutlook *outlook)
{
  return outlook->remedy->len == 1 && g_array_index (outlook->remedy, ElectorFault, 0).kind == ELECTOR_FAULT_HEAL;
}

/* Returns whether a name has changed. */
static gboolean
show_buttons (ElectorStatusView *self, const ElectorHeader *header, const ElectorOutlook *outlook,
              const ElectorConfig *config)
{
  gboolean offers = self->mode == ELECTOR_STATUS_REMEDIES && !gtk_widget_get_visible (self->instruction_row);
  gboolean offers_remedy = offers && outlook != NULL && !(self->has_heal_nearby && only_heals (outlook));
  ElectorTime now = elector_simulation_get_time (elector_view_get_simulation (self));
  g_autofree char *remedy = offers_remedy ? elector_outlook_format_remedy (outlook, config) : NULL;
  g_autofree char *option =
      offers && outlook != NULL ? elector_outlook_format_settings (outlook, config, ELECTOR_SETTINGS_COMMAND) : NULL;
  g_autofree char *incident = NULL;
  gboolean changed = FALSE;

  if (offers && header->incident != ELECTOR_NEVER)
    {
      g_autofree char *time = elector_config_format_seconds (config, header->incident);

      incident = g_strdup_printf (_ ("Go to %s"), time);
    }
  changed |= show_button (self, self->remedy, remedy);
  changed |= show_button (self, self->option, option);
  changed |= show_button (self, self->incident, incident);
  /* At the incident, Show keeps its room, so that no other button slides under the pointer. */
  if (header->incident == now)
    pass_focus_on (self, self->incident);
  elector_widget_set_shown (self->incident, header->incident != now);
  self->incident_time = header->incident;
  return changed;
}

/* An instruction takes the room that is kept for the buttons. So it hides neither the caption nor
 * the status, and takes no height from the nodes. */
static void
show_instruction (ElectorStatusView *self)
{
  const char *text = elector_simulation_get_instruction (elector_view_get_simulation (self));

  if (text == NULL)
    pass_focus_on (self, self->close_instruction);
  else
    gtk_label_set_label (self->instruction, text);
  gtk_widget_set_visible (self->instruction_row, text != NULL);
}

static void
speak (ElectorStatusView *self, const ElectorHeader *header, const ElectorOutlook *outlook, const ElectorConfig *config)
{
  g_autofree char *text = elector_header_describe_status (header, outlook, config);

  if (g_strcmp0 (self->spoken, text) == 0)
    return;
  elector_speech_say (self, text);
  g_free (self->spoken);
  self->spoken = g_steal_pointer (&text);
}

static void
patience_cb (gpointer user_data)
{
  ElectorStatusView *self = user_data;

  self->patience = 0;
  self->has_run_out = TRUE;
  if (*gtk_label_get_label (self->words) == '\0' && !self->is_wordless)
    gtk_label_set_label (self->words, _ ("Looking ahead…"));
}

gboolean
elector_status_mode_looks_ahead (ElectorStatusMode mode, ElectorSimulation *simulation)
{
  return mode < ELECTOR_STATUS_VIOLATIONS && elector_run_has_outlook (elector_simulation_get_run (simulation));
}

/* Whether the caption above says all that matters. The caption of a scenario's point explains the whole state. A user
 * who steps through the events needs the status only if something is wrong, or if it is the verdict of a search. */
static gboolean
adds_nothing (const ElectorHeader *header, ElectorSimulation *simulation)
{
  if (elector_simulation_get_verdict (simulation, NULL) != NULL)
    return FALSE;
  if (elector_simulation_is_at_point (simulation))
    return TRUE;
  return elector_simulation_is_stepping (simulation) && header->tone < ELECTOR_VERDICT_BROKEN;
}

void
elector_status_view_show (ElectorStatusView *self, const ElectorHeader *header, const ElectorOutlook *outlook)
{
  const ElectorConfig *config = elector_simulation_get_state (elector_view_get_simulation (self))->config;
  const char *words = header->status;
  gboolean has_new_words = FALSE;

  if (outlook != NULL || !elector_status_mode_looks_ahead (self->mode, elector_view_get_simulation (self)))
    {
      g_clear_handle_id (&self->patience, g_source_remove);
      self->has_run_out = FALSE;
    }
  else if (self->patience == 0 && !self->has_run_out)
    self->patience = g_timeout_add_once (PATIENCE_MSEC, patience_cb, self);
  self->is_wordless = adds_nothing (header, elector_view_get_simulation (self));
  if (self->is_wordless)
    words = "";
  else if (*words == '\0' && self->has_run_out)
    words = _ ("Looking ahead…");
  has_new_words = !g_str_equal (words, gtk_label_get_label (self->words));
  gtk_label_set_label (self->words, words);
  elector_css_class_set (self, "empty", self->is_wordless || *header->status == '\0');
  show_instruction (self);
  if (show_buttons (self, header, outlook, config) || has_new_words)
    label_buttons (self);
  if (outlook != NULL && !outlook->is_preliminary && self->mode == ELECTOR_STATUS_REMEDIES
      && gtk_widget_get_mapped (GTK_WIDGET (self)))
    speak (self, header, outlook, config);
}

/* --- The buttons --- */

static void
remedy_cb (ElectorStatusView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorOutlook *outlook = elector_simulation_get_outlook (simulation);
  g_autoptr (GArray) faults = outlook != NULL ? g_array_ref (outlook->remedy) : NULL;

  if (faults == NULL || faults->len == 0)
    return;
  elector_simulation_intervene_together (simulation, (const ElectorFault *) (gpointer) faults->data, faults->len);
  elector_simulation_set_playing (simulation, TRUE);
}

static void
option_cb (ElectorStatusView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorOutlook *outlook = elector_simulation_get_outlook (simulation);
  g_autofree char *done = NULL;
  g_autofree char *unfit = NULL;
  ElectorScenarioParts parts;

  if (outlook == NULL || outlook->settings.config.protocol == NULL)
    return;
  elector_scenario_parts_copy (&parts, elector_simulation_get_scenario (simulation));
  done = elector_outlook_format_settings (outlook, &parts.config, ELECTOR_SETTINGS_DONE);
  parts.config = outlook->settings.config;
  unfit = elector_rerun_format_unfit (elector_tools_repeat_with (simulation, &parts), 0);
  elector_simulation_set_playing (simulation, TRUE);
  gtk_widget_activate_action (GTK_WIDGET (self), "win.offer-undo", "s", unfit != NULL ? unfit : done);
}

static void
incident_cb (ElectorStatusView *self)
{
  elector_simulation_seek_key_event (elector_view_get_simulation (self), self->incident_time);
}

/* The headline that contains this view shows it anew. */
static void
close_instruction_cb (ElectorStatusView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  GtkWidget *parent = gtk_widget_get_parent (GTK_WIDGET (self));

  elector_simulation_get_context (simulation)->document->is_instruction_closed = TRUE;
  elector_view_update (gtk_widget_get_ancestor (parent, ELECTOR_TYPE_VIEW));
}

/* --- The widget --- */

static void
elector_status_view_dispose (GObject *object)
{
  ElectorStatusView *self = ELECTOR_STATUS_VIEW (object);

  g_clear_handle_id (&self->patience, g_source_remove);
  g_clear_pointer (&self->spoken, g_free);
  G_OBJECT_CLASS (elector_status_view_parent_class)->dispose (object);
}

static void
elector_status_view_class_init (ElectorStatusViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_status_view_dispose;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-status-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorStatusView, slot, words, buttons, remedy, option, incident);
  ELECTOR_BIND_CHILDREN (widget_class, ElectorStatusView, instruction_row, instruction, close_instruction);
  ELECTOR_BIND_CALLBACKS (widget_class, remedy_cb, option_cb, incident_cb, close_instruction_cb);
}

static void
elector_status_view_init (ElectorStatusView *self)
{
  /* Translators: never shown. The status is as high as this text needs, so make it as long as a long status. */
  const char *sample = _ ("Split brain: each leader accepts writes on its own. Bully needs no majority, so each side "
                          "elects its own leader. Heal, or replay with a majority quorum.");

  gtk_widget_init_template (GTK_WIDGET (self));
  elector_text_slot_reserve (self->slot, self->words, sample);
  elector_text_slot_add_buttons (self->slot, self->buttons, resized_cb);
  elector_text_slot_add_heading (self->slot, self->instruction_row);
}

void
elector_status_view_set_mode (ElectorStatusView *self, ElectorStatusMode mode)
{
  self->mode = mode;
  gtk_widget_set_visible (self->buttons, mode == ELECTOR_STATUS_REMEDIES);
}

void
elector_status_view_set_heal_nearby (ElectorStatusView *self, gboolean has_heal_nearby)
{
  self->has_heal_nearby = has_heal_nearby;
}
