/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-inspector.h"

#include "base/units.h"
#include "core/node-text.h"
#include "trace/inspection.h"
#include "session/elector-node.h"
#include "trace/node-labels.h"
#include "ui/views/debug/elector-variables-view.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

/* More messages than this are counted only. */
#define MAX_MESSAGES 8

#define MAX_MESSAGE_LINES 4

/* A name and a value, which may be marked as changed, or have a bar that shrinks. */
#define ROW_TYPE (elector_inspector_row_get_type ())
G_DECLARE_FINAL_TYPE (ElectorInspectorRow, elector_inspector_row, ELECTOR, INSPECTOR_ROW, GtkBox)

struct _ElectorInspectorRow
{
  GtkBox parent_instance;

  char *label; /* as last told to screen readers */

  /* Template children */
  GtkLabel *name;
  GtkProgressBar *bar;
  GtkWidget *mark;
  GtkLabel *value;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorInspectorRow, elector_inspector_row, GTK_TYPE_BOX)

struct _ElectorInspector
{
  ElectorView parent_instance;

  ElectorInspection inspection;
  ElectorNodeId chosen; /* or ELECTOR_NO_NODE */
  ElectorNodeId node;   /* that is shown */
  GSignalGroup *model;  /* its target is the ElectorNode of that node */
  gboolean runs_script;
  guint n_nodes; /* that can be chosen; for a script, "Auto" follows them */
  const char *const *names;
  const struct ElectorNodeIds *ids;

  /* Template children */
  GtkDropDown *chooser;
  GtkLabel *condition;
  GtkToggleButton *pin;
  GtkWidget *close;
  GtkOrientable *parts;
  ElectorVariablesView *variables;
  GtkLabel *changes;
  GtkWidget *persistent_title;
  GtkBox *persistent;
  GtkBox *fleeting;
  GtkWidget *nothing_persistent;
  GtkWidget *belief;
  GtkLabel *belief_title;
  GtkLabel *belief_text;
  GtkWidget *step;
  GtkLabel *step_title;
  GtkLabel *step_text;
  GtkBox *timers;
  GtkWidget *no_timers;
  GtkBox *inbox;
  GtkLabel *no_messages;
};

G_DEFINE_FINAL_TYPE (ElectorInspector, elector_inspector, ELECTOR_TYPE_VIEW)

/* --- Rows --- */

static void
elector_inspector_row_finalize (GObject *object)
{
  g_free (ELECTOR_INSPECTOR_ROW (object)->label);
  G_OBJECT_CLASS (elector_inspector_row_parent_class)->finalize (object);
}

static void
elector_inspector_row_class_init (ElectorInspectorRowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_inspector_row_finalize;
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_LIST_ITEM);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-inspector-row.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorInspectorRow, name, bar, mark, value);
}

/* Shows a field in the i-th row of a list, which is added if it is the first that is missing. Screen readers are told
 * of changes only, and of none in a countdown. */
static ElectorInspectorRow *
show_row (GtkBox *list, guint i, const char *name, const char *value, gboolean changed, gboolean counts_down)
{
  /* Translators: the name of a field, and its value */
  g_autofree char *label = g_strdup_printf (changed ? _("%s: %s, changed") : _("%s: %s"), name, value);
  GtkWidget *row = gtk_widget_get_first_child (GTK_WIDGET (list));
  ElectorInspectorRow *self;

  for (; i > 0; i--)
    row = gtk_widget_get_next_sibling (row);
  if (row == NULL)
    {
      row = g_object_new (ROW_TYPE, NULL);
      gtk_box_append (list, row);
    }
  self = ELECTOR_INSPECTOR_ROW (row);
  gtk_label_set_label (self->name, name);
  gtk_label_set_label (self->value, value);
  gtk_widget_set_opacity (self->mark, changed ? 1 : 0);
  elector_css_class_set (self, "changed", changed);
  if (g_strcmp0 (label, self->label) == 0
      || (counts_down && self->label != NULL && g_str_has_prefix (self->label, name)))
    return self;
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  g_free (self->label);
  self->label = g_steal_pointer (&label);
  return self;
}

/* Removes the rows of a list from the n-th on. */
static void
end_list (GtkBox *list, guint n)
{
  GtkWidget *row = gtk_widget_get_first_child (GTK_WIDGET (list)), *next;

  for (; row != NULL; row = next)
    {
      next = gtk_widget_get_next_sibling (row);
      if (n == 0)
        gtk_box_remove (list, row);
      else
        n--;
    }
}

/* --- What it shows --- */

static void
list_nodes (ElectorInspector *self, const ElectorConfig *config, gboolean runs_script)
{
  g_autoptr (GtkStringList) list = gtk_string_list_new (NULL);

  if (self->n_nodes == config->n_nodes && self->names == config->names && self->ids == config->ids
      && self->runs_script == runs_script)
    return;
  self->runs_script = runs_script;
  self->n_nodes = config->n_nodes;
  self->names = config->names;
  self->ids = config->ids;
  for (guint i = 1; i <= config->n_nodes; i++)
    gtk_string_list_take (list, elector_config_title_node (config, i));
  if (runs_script)
    gtk_string_list_append (list, C_("node", "Auto"));
  gtk_drop_down_set_model (self->chooser, G_LIST_MODEL (list));
}

/* The terms of all entries. A log changes together with its length or its last term. */
static void
show_log (ElectorInspector *self, const ElectorState *state, GtkBox *list, guint i)
{
  g_autofree char *terms = elector_format_log_terms (state->safety.nodes[self->node - 1].log);

  show_row (list, i, elector_vocabulary_get_word (state->config, _("Terms in the log")),
            state->safety.logs.is_unknown ? _("Unknown") : terms,
            elector_inspection_has_changed (&self->inspection, ELECTOR_FIELD_LOG_LENGTH)
              || elector_inspection_has_changed (&self->inspection, ELECTOR_FIELD_LOG_TERM),
            FALSE);
}

static void
show_fields (ElectorInspector *self, const ElectorState *state)
{
  const ElectorConfig *config = state->config;
  guint32 persistent = elector_config_get_persistent_fields (config);
  guint n_persistent = 0, n_fleeting = 0;

  for (ElectorField field = 0; field < ELECTOR_N_FIELDS; field++)
    {
      const char *name = elector_protocol_get_field_name (config->protocol, field);
      g_autofree char *value = name != NULL ? elector_inspection_format_value (&self->inspection, field) : NULL;
      gboolean survives = (persistent >> field & 1) != 0, changed;

      if (!elector_node_has_field (config, self->node, field))
        continue;
      if (field < ELECTOR_FIELD_VALUES)
        name = elector_vocabulary_get_word (config, name);
      changed = elector_inspection_has_changed (&self->inspection, field);
      show_row (survives ? self->persistent : self->fleeting, survives ? n_persistent++ : n_fleeting++, name, value,
                changed, FALSE);
      if (field == ELECTOR_FIELD_LOG_TERM)
        show_log (self, state, survives ? self->persistent : self->fleeting, survives ? n_persistent++ : n_fleeting++);
    }
  end_list (self->persistent, n_persistent);
  end_list (self->fleeting, n_fleeting);
  /* A program may keep anything on its disk, and not only the fields that are drawn. */
  gtk_widget_set_visible (self->persistent_title, persistent != 0 || !self->runs_script);
  gtk_widget_set_visible (self->nothing_persistent, persistent == 0 && !self->runs_script);
}

/* Follows the properties of the node. Where the chooser says "Auto", it names the node as well. */
static void
show_condition (ElectorInspector *self)
{
  g_autoptr (ElectorNode) node = g_signal_group_dup_target (self->model);
  const ElectorState *state = elector_simulation_get_state (elector_view_get_simulation (self));
  guint role, condition, leader;
  const char *text;

  g_object_get (node, "role", &role, "condition", &condition, "leader", &leader, NULL);
  if (self->runs_script && self->chosen == ELECTOR_NO_NODE)
    text = elector_node_get_label (node);
  else if (elector_state_get_node (state, self->node)->status.failed)
    text = _("Stopped by an error");
  else if (condition == ELECTOR_CONDITION_UP)
    text = elector_node_label_get_role (state->config, self->node, (ElectorRole) role, leader);
  else
    text = elector_condition_to_text ((ElectorCondition) condition);
  gtk_label_set_label (self->condition, text);
}

static void
show_changes (ElectorInspector *self)
{
  const ElectorInspection *seen = &self->inspection;
  g_autofree char *time = NULL, *changes = NULL;

  if (seen->pinned)
    {
      time = elector_format_seconds (seen->pin_time);
      changes = g_strdup_printf (_("● differs from the pinned state at %s"), time);
    }
  else if (seen->event != ELECTOR_NO_RECORD)
    {
      time = elector_format_seconds (elector_trace_get_record (seen->trace, seen->event)->time);
      changes = g_strdup_printf (_("● changed by its last event, at %s"), time);
    }
  gtk_label_set_label (self->changes, changes != NULL ? changes : _("No events yet"));
}

/* In whole milliseconds, rounded up: as long as anything is left, it has not come. */
static char *
format_left (ElectorTime left)
{
  return elector_localize_decimals (elector_format_duration ((left + ELECTOR_MSEC - 1) / ELECTOR_MSEC * ELECTOR_MSEC));
}

static void
show_timers (ElectorInspector *self, const ElectorState *state)
{
  const ElectorProtocol *protocol = state->config->protocol;
  const ElectorNodeState *held = elector_state_get_node (state, self->node);
  gboolean playing = elector_simulation_get_playing (elector_view_get_simulation (self));
  guint n = 0;

  for (guint i = 0; i < protocol->timers.length; i++)
    {
      ElectorTime left = held->deadlines[i] - state->time, whole = held->deadlines[i] - held->started[i];
      g_autofree char *text = NULL;
      ElectorInspectorRow *row;

      if (held->deadlines[i] == ELECTOR_NEVER)
        continue;
      text = left > 0 ? format_left (left) : g_strdup (_("waiting"));
      row = show_row (self->timers, n++, elector_protocol_get_timer_name (protocol, i), text, FALSE, playing);
      gtk_widget_set_visible (GTK_WIDGET (row->bar), TRUE);
      gtk_progress_bar_set_fraction (row->bar, whole > 0 ? CLAMP ((double) left / (double) whole, 0, 1) : 0);
    }
  end_list (self->timers, n);
  gtk_widget_set_visible (self->no_timers, n == 0);
}

/* Those messages that come first. */
static void
show_messages (ElectorInspector *self, const ElectorState *state)
{
  guint n = self->inspection.inbox->len;
  gboolean playing = elector_simulation_get_playing (elector_view_get_simulation (self));
  g_autofree char *more = NULL;

  if (n > MAX_MESSAGES)
    more = g_strdup_printf (ngettext ("and %u more", "and %u more", n - MAX_MESSAGES),
                            n - MAX_MESSAGES);
  for (guint i = 0; i < MIN (n, MAX_MESSAGES); i++)
    {
      const ElectorStateFlight *item = &g_array_index (self->inspection.inbox, ElectorStateFlight, i);
      g_autofree char *type = elector_config_format_reply (state->config, item->type, item->flags,
                                                           item->values, ELECTOR_MAX_MESSAGE_VALUES);
      g_autofree char *name = g_strdup_printf (_("%s from node %u"), type,
                                               elector_config_get_id (state->config, item->from));
      g_autofree char *left = format_left (MAX (0, item->due - state->time));
      g_autofree char *when = item->due <= state->time ? g_strdup (_("waiting")) : g_strdup_printf (_("in %s"), left);

      /* A message with many values takes several lines. */
      gtk_label_set_lines (show_row (self->inbox, i, name, when, FALSE, playing)->name, MAX_MESSAGE_LINES);
    }
  end_list (self->inbox, MIN (n, MAX_MESSAGES));
  gtk_label_set_label (self->no_messages, more != NULL ? more : _("None."));
  gtk_widget_set_visible (GTK_WIDGET (self->no_messages), n == 0 || more != NULL);
}

static void
show_reasons (ElectorInspector *self)
{
  const ElectorInspection *seen = &self->inspection;
  g_autofree char *belief = elector_inspection_format_belief (seen), *reason = elector_inspection_format_reason (seen);

  gtk_label_set_label (self->belief_title, belief);
  elector_label_tell (self->belief_text, reason);
  gtk_widget_set_sensitive (self->belief, seen->belief != ELECTOR_NO_RECORD);
  gtk_widget_set_visible (self->step, seen->step != ELECTOR_NO_RECORD);
  if (seen->step != ELECTOR_NO_RECORD)
    {
      const ElectorRecord *record = elector_trace_get_record (seen->trace, seen->step);
      g_autofree char *time = elector_format_seconds (record->time);
      g_autofree char *title = g_strdup_printf (_("Last step at %s"), time);
      g_autofree char *text = elector_record_format (record, elector_trace_get_config (seen->trace));

      gtk_label_set_label (self->step_title, title);
      gtk_label_set_label (self->step_text, text);
    }
}

/* The chosen node; or else, for a script, that of the highlighted line or of the last event. */
static ElectorNodeId
find_node (ElectorInspector *self, ElectorSimulation *simulation)
{
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  guint step = elector_simulation_get_step (simulation), position = elector_simulation_get_position (simulation);

  if (self->chosen != ELECTOR_NO_NODE || !self->runs_script)
    return MAX (self->chosen, 1);
  if (step == 0 && position > 0)
    step = elector_trace_find_event (trace, position - 1);
  return MAX (elector_trace_get_record (trace, step)->node, 1);
}

static void
elector_inspector_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorInspector *self = ELECTOR_INSPECTOR (view);
  const ElectorState *state = elector_simulation_get_state (simulation);
  g_autoptr (ElectorNode) node = NULL;

  if (self->chosen > state->config->n_nodes)
    self->chosen = ELECTOR_NO_NODE;
  list_nodes (self, state->config,
              state->config->protocol->script != NULL
                && !elector_run_is_recorded (elector_simulation_get_run (simulation)));
  self->node = find_node (self, simulation);
  node = g_list_model_get_item (elector_simulation_get_nodes (simulation), self->node - 1u);
  g_signal_group_set_target (self->model, node);
  gtk_widget_set_visible (GTK_WIDGET (self->variables), self->runs_script);
  if (self->runs_script && !elector_variables_view_show (self->variables, simulation, self->node))
    elector_view_queue_update (self);
  elector_inspection_set_node (&self->inspection, elector_simulation_get_trace (simulation), self->node);
  elector_inspection_update (&self->inspection, state, elector_simulation_get_position (simulation));
  gtk_drop_down_set_selected (self->chooser,
                              self->runs_script && self->chosen == ELECTOR_NO_NODE ? self->n_nodes : self->node - 1u);
  gtk_toggle_button_set_active (self->pin, self->inspection.pinned);
  show_fields (self, state);
  show_condition (self);
  show_changes (self);
  show_reasons (self);
  show_timers (self, state);
  show_messages (self, state);
}

static void
elector_inspector_changed (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorInspector *self = ELECTOR_INSPECTOR (view);

  g_signal_group_set_target (self->model, NULL);
  if (simulation == NULL)
    elector_inspection_set_node (&self->inspection, NULL, self->node);
}

/* --- What one does --- */

static void
chosen_cb (ElectorInspector *self)
{
  guint selected = gtk_drop_down_get_selected (self->chooser);

  if (elector_view_get_edited (self) != NULL && selected != GTK_INVALID_LIST_POSITION)
    elector_inspector_set_node (self, selected < self->n_nodes ? (ElectorNodeId) (selected + 1) : ELECTOR_NO_NODE);
}

static void
pin_cb (ElectorInspector *self)
{
  ElectorSimulation *simulation = elector_view_get_edited (self);
  gboolean pin = gtk_toggle_button_get_active (self->pin);

  if (simulation == NULL)
    return;
  elector_view_update (self); /* the cursor may have moved since the last frame */
  if (pin)
    {
      self->chosen = self->node;
      elector_inspection_pin (&self->inspection, elector_simulation_get_state (simulation));
    }
  else
    elector_inspection_unpin (&self->inspection);
  elector_view_update (self);
}

/* Goes to what a button tells of: why the node believes as it does, or its last step. */
static void
clicked_cb (ElectorInspector *self, GtkWidget *button)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  guint position = button == self->belief ? self->inspection.belief : self->inspection.step;

  if (simulation == NULL || position == ELECTOR_NO_RECORD
      || elector_simulation_get_trace (simulation) != self->inspection.trace)
    return;
  elector_simulation_seek (simulation, elector_trace_find_event_end (self->inspection.trace, position));
}

/* --- The widget --- */

static void
elector_inspector_finalize (GObject *object)
{
  g_object_unref (ELECTOR_INSPECTOR (object)->model);
  elector_inspection_clear (&ELECTOR_INSPECTOR (object)->inspection);
  G_OBJECT_CLASS (elector_inspector_parent_class)->finalize (object);
}

static void
elector_inspector_class_init (ElectorInspectorClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_inspector_finalize;
  ELECTOR_VIEW_CLASS (klass)->update = elector_inspector_update;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_inspector_changed;
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_VARIABLES_VIEW);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-inspector.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorInspector, chooser, condition, pin, changes, persistent, fleeting,
                         nothing_persistent, belief, belief_title, belief_text, step, step_title, step_text, timers,
                         no_timers, inbox, no_messages, close, parts, variables, persistent_title);
  ELECTOR_BIND_CALLBACKS (widget_class, chosen_cb, clicked_cb, pin_cb);
}

static void
elector_inspector_init (ElectorInspector *self)
{
  self->node = 1;
  self->model = g_signal_group_new (ELECTOR_TYPE_NODE);
  g_signal_group_connect_swapped (self->model, "notify", G_CALLBACK (elector_view_queue_update), self);
  elector_inspection_init (&self->inspection);
  gtk_widget_init_template (GTK_WIDGET (self));
}

/* Moves the focus to the first value. */
void
elector_inspector_focus_values (ElectorInspector *self)
{
  elector_view_update (self);
  if (!gtk_widget_child_focus (GTK_WIDGET (self->persistent), GTK_DIR_TAB_FORWARD))
    gtk_widget_child_focus (GTK_WIDGET (self->fleeting), GTK_DIR_TAB_FORWARD);
}

/* Sets whether its parts are side by side. In the place of the code it can be closed; elsewhere it leads back to the
 * table of variables. */
void
elector_inspector_set_layout (ElectorInspector *self, GtkOrientation orientation, gboolean can_close)
{
  gboolean is_flat = orientation == GTK_ORIENTATION_HORIZONTAL;

  g_object_set (self->parts, "orientation", orientation, "homogeneous", is_flat, "spacing", is_flat ? 12 : 0, NULL);
  gtk_widget_set_visible (self->close, can_close);
}

/* Shows another node, from the next frame on. With ELECTOR_NO_NODE or a node that does not exist, that is the node whose
 * script has just run, or else the first. */
void
elector_inspector_set_node (ElectorInspector *self, ElectorNodeId node)
{
  g_return_if_fail (ELECTOR_IS_INSPECTOR (self));

  /* Not at once: this may be called while the chooser changes its selection, when its list must stay as it is. */
  self->chosen = node;
  elector_view_queue_update (self);
}
