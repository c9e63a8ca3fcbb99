/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-variable-table.h"

#include "base/units.h"
#include "core/node-text.h"
#include "elector-variables-view.h"
#include "session/node-steps.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define ROWS_MAX 80

/* In characters. */
#define NAME_LENGTH 20
#define CELL_LENGTH 60
#define TOOLTIP_LENGTH 300

/* Rows are in this order, and then by name. */
typedef enum
{
  RANK_LEADER,
  RANK_DISK,
  RANK_MEMORY,
  RANK_TIMER,
} Rank;

/* A row stays for as long as the scenario does, so that the table does not jump while the cursor moves. */
typedef struct
{
  Rank rank;
  ElectorScriptVariable variable; /* without a value; it has the name of a timer too */
  guint timer;
  GtkLabel *title;
  GtkWidget *widget;
  GtkInscription *cells[]; /* by node */
} Row;

typedef struct
{
  GtkLabel *heading;
  ElectorScriptSnapshot snapshots[2];
  GArray *variables[2]; /* of those snapshots: before the step at the cursor, and after it; or NULL */
} Column;

struct _ElectorVariableTable
{
  ElectorView parent_instance;

  ElectorNodeSteps *steps;
  ElectorScenario *scenario; /* of the rows and columns, or NULL */
  GPtrArray *rows;
  GArray *columns;
  guint position;        /* of the cursor at the last update */
  GtkWidget *marks[2];   /* the first and the last changed cell, or NULL */
  guint reveal_callback; /* scrolls to them */

  /* Template children */
  GtkScrolledWindow *top;
  GtkScrolledWindow *side;
  GtkScrolledWindow *body;
  GtkBox *headings;
  GtkBox *names;
  GtkListBox *list;
  GtkLabel *message;
};

G_DEFINE_FINAL_TYPE (ElectorVariableTable, elector_variable_table, ELECTOR_TYPE_VIEW)

/* --- Rows and columns --- */

static void
free_row (gpointer row)
{
  g_free (((Row *) row)->variable.name);
  g_free (row);
}

static void
clear_column (gpointer data)
{
  Column *column = data;

  g_clear_pointer (&column->variables[0], g_array_unref);
  g_clear_pointer (&column->variables[1], g_array_unref);
}

static void
reset (ElectorVariableTable *self, guint n_nodes)
{
  for (guint i = 0; i < self->rows->len; i++)
    gtk_list_box_remove (self->list, ((Row *) self->rows->pdata[i])->widget);
  g_ptr_array_set_size (self->rows, 0);
  g_array_set_size (self->columns, 0);
  elector_children_remove (self->names);
  elector_children_remove (self->headings);
  self->position = 0;
  for (guint node = 1; node <= n_nodes; node++)
    {
      Column column = { g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "ellipsize", PANGO_ELLIPSIZE_END, NULL) };

      gtk_box_append (self->headings,
                      g_object_new (GTK_TYPE_BUTTON, "child", column.heading, "has-frame", FALSE, "tooltip-text",
                                    _ ("Show the details of this node"), "action-target", g_variant_new_uint32 (node),
                                    "action-name", "simulate.inspect", NULL));
      g_array_append_val (self->columns, column);
    }
}

/* Adds a row unless the table has it, or is full. */
static void
ensure_row (ElectorVariableTable *self, Rank rank, const char *name, guint timer)
{
  Row **rows = (Row **) self->rows->pdata;
  guint index = ELECTOR_BISECT (
      i, 0, self->rows->len, rows[i]->rank != rank ? rows[i]->rank < rank : strcmp (rows[i]->variable.name, name) < 0);
  g_autofree char *title = NULL;
  GtkBox *box = NULL;
  Row *row = NULL;

  if (self->rows->len == ROWS_MAX
      || (index < self->rows->len && rows[index]->rank == rank && g_str_equal (rows[index]->variable.name, name)))
    return;
  title = rank == RANK_TIMER ? g_strdup_printf (_ ("timer %s"), name)
                             : g_strconcat (rank == RANK_DISK ? "disk." : "", name, NULL);
  box = g_object_new (GTK_TYPE_BOX, "homogeneous", TRUE, NULL);
  row = g_malloc (sizeof (Row) + self->columns->len * sizeof (gpointer));
  *row = (Row) { rank,
                 { g_strdup (name), NULL, rank == RANK_DISK },
                 timer,
                 g_object_new (GTK_TYPE_LABEL, "label", title, "tooltip-text", title, "xalign", 0.0, "single-line-mode",
                               TRUE, "ellipsize", PANGO_ELLIPSIZE_MIDDLE, "max-width-chars", NAME_LENGTH, "width-chars",
                               (int) MIN (strlen (title), NAME_LENGTH), NULL),
                 g_object_new (GTK_TYPE_LIST_BOX_ROW, "child", box, "activatable", FALSE, NULL) };
  for (guint i = 0; i < self->columns->len; i++)
    {
      row->cells[i] = g_object_new (GTK_TYPE_INSCRIPTION, "text-overflow", GTK_INSCRIPTION_OVERFLOW_ELLIPSIZE_MIDDLE,
                                    "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);
      gtk_box_append (box, GTK_WIDGET (row->cells[i]));
    }
  gtk_box_insert_child_after (self->names, GTK_WIDGET (row->title),
                              index > 0 ? GTK_WIDGET (rows[index - 1]->title) : NULL);
  gtk_list_box_insert (self->list, row->widget, (int) index);
  gtk_list_box_row_set_selectable (GTK_LIST_BOX_ROW (row->widget), FALSE);
  g_ptr_array_insert (self->rows, (int) index, row);
}

static void
load_variables (ElectorVariableTable *self, Column *column, gboolean is_after, ElectorScriptSnapshot snapshot)
{
  GArray **variables = &column->variables[is_after];

  if (*variables != NULL && memcmp (&snapshot, &column->snapshots[is_after], sizeof snapshot) == 0)
    return;
  g_clear_pointer (variables, g_array_unref);
  *variables = elector_script_list_variables (elector_scenario_get_config (self->scenario)->protocol, snapshot);
  column->snapshots[is_after] = snapshot;
  for (guint i = 0; i < (*variables)->len; i++)
    {
      const ElectorScriptVariable *variable = &g_array_index (*variables, ElectorScriptVariable, i);
      Rank rank = g_str_equal (variable->name, "leader") ? RANK_LEADER : RANK_MEMORY;

      ensure_row (self, variable->is_on_disk ? RANK_DISK : rank, variable->name, 0);
    }
}

static void
show_heading (const Column *column, const ElectorState *state, ElectorNodeId node)
{
  ElectorCondition condition = (ElectorCondition) elector_state_get_node (state, node)->status.condition;
  g_autofree char *title = elector_config_title_node (state->config, node);
  const char *outage = condition == ELECTOR_CONDITION_PAUSED ? _ ("paused") : _ ("down");
  g_autofree char *text = g_strjoin (", ", title, condition != ELECTOR_CONDITION_UP ? outage : NULL, NULL);

  if (g_str_equal (text, gtk_label_get_label (column->heading)))
    return;
  gtk_label_set_label (column->heading, text);
  gtk_accessible_update_property (GTK_ACCESSIBLE (gtk_widget_get_parent (GTK_WIDGET (column->heading))),
                                  GTK_ACCESSIBLE_PROPERTY_LABEL, text, -1);
}

/* event is the one at the cursor. The used timers get a row even if they do not run. Returns FALSE if the variables are
 * not known yet. */
static gboolean
load_columns (ElectorVariableTable *self, ElectorSimulation *simulation, const ElectorRecord *event,
              guint64 used_timers)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorProtocol *protocol = state->config->protocol;
  ElectorRun *run = elector_simulation_get_run (simulation);
  gboolean is_ready = TRUE;

  for (guint i = 0; i < self->columns->len; i++)
    {
      Column *column = &g_array_index (self->columns, Column, i);
      ElectorNodeStep step;

      show_heading (column, state, (ElectorNodeId) (i + 1));
      for (guint timer = 0; timer < protocol->timers.length; timer++)
        if (state->nodes[i].deadlines[timer] != ELECTOR_NEVER || (used_timers >> timer & 1) != 0)
          ensure_row (self, RANK_TIMER, elector_protocol_get_timer_name (protocol, timer), timer);
      if (!elector_node_steps_has_variables (run))
        continue;
      is_ready = is_ready && elector_node_steps_find (self->steps, run, self->position, (ElectorNodeId) (i + 1), &step);
      if (!is_ready)
        {
          clear_column (column);
          continue;
        }
      if (step.event.node != event->node || step.event.time != event->time || step.event.kind != event->kind)
        step.before = step.after;
      load_variables (self, column, FALSE, elector_script_take_snapshot (step.before));
      load_variables (self, column, TRUE, elector_script_take_snapshot (step.after));
    }
  return is_ready;
}

/* --- Cells --- */

/* Returns "" for a variable that the node lacks. */
static const char *
get_value (ElectorVariableTable *self, const Row *row, guint column, gboolean is_after)
{
  GArray *variables = g_array_index (self->columns, Column, column).variables[is_after];
  const char *value = variables != NULL ? elector_variables_find (variables, &row->variable) : "";

  if (value != NULL)
    return value;
  /* A Python node does not store these while they are None. */
  return row->rank <= RANK_DISK && elector_scenario_get_config (self->scenario)->protocol->source != NULL ? "None" : "";
}

/* Returns, as bits, the timers that the records from one position to another have started, stopped or fired. */
static guint64
list_changed_timers (ElectorTrace *trace, guint begin, guint end)
{
  guint64 timers = 0;

  for (guint i = begin; i < end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_SET_TIMER || record->kind == ELECTOR_RECORD_STOP_TIMER
          || record->kind == ELECTOR_RECORD_TIMER || record->kind == ELECTOR_RECORD_FIRE)
        timers |= G_GUINT64_CONSTANT (1) << record->detail;
    }
  return timers;
}

static char *
format_cell (ElectorVariableTable *self, const Row *row, guint column, const ElectorState *state)
{
  ElectorTime deadline = state->nodes[column].deadlines[row->timer];

  if (row->rank != RANK_TIMER)
    return elector_variables_shorten (get_value (self, row, column, TRUE), CELL_LENGTH);
  if (deadline == ELECTOR_NEVER)
    return g_strdup ("");
  /* On hold, a timer fires when the scenario says so. */
  if (state->judge.held_until > state->time)
    return g_strdup (C_ ("timer", "running"));
  return deadline > state->time ? elector_format_seconds (deadline - state->time) : g_strdup (_ ("waiting"));
}

/* A screen reader gets the row as one sentence for each node. That stands still while the run plays. */
static void
show_row (ElectorVariableTable *self, const Row *row, ElectorSimulation *simulation, guint actor, guint64 timers)
{
  g_autoptr (GString) spoken = g_string_new (gtk_label_get_label (row->title));
  gboolean is_read = !elector_simulation_get_playing (simulation)
                     || (elector_speech_is_active () && !gtk_widget_is_focus (row->widget));

  for (guint i = 0; i < self->columns->len; i++)
    {
      gboolean has_changed = row->rank == RANK_TIMER
                                 ? actor == i + 1 && (timers >> row->timer & 1) != 0
                                 : !g_str_equal (get_value (self, row, i, FALSE), get_value (self, row, i, TRUE));
      g_autofree char *value = format_cell (self, row, i, elector_simulation_get_state (simulation));
      g_autofree char *text = g_strconcat (has_changed ? "● " : "", *value != '\0' ? value : "–", NULL);

      gtk_inscription_set_text (row->cells[i], text);
      elector_css_class_set (row->cells[i], "changed", has_changed);
      if (has_changed)
        self->marks[self->marks[0] != NULL] = GTK_WIDGET (row->cells[i]);
      if (is_read)
        g_string_append_printf (g_string_append (spoken, ". "), has_changed ? _ ("%s: %s, changed") : _ ("%s: %s"),
                                gtk_label_get_label (g_array_index (self->columns, Column, i).heading),
                                *value != '\0' ? value : _ ("not set"));
    }
  if (is_read)
    gtk_accessible_update_property (GTK_ACCESSIBLE (row->widget), GTK_ACCESSIBLE_PROPERTY_LABEL, spoken->str, -1);
}

static gboolean
tooltip_cb (ElectorVariableTable *self, int x, int y, gboolean is_keyboard, GtkTooltip *tooltip)
{
  GtkListBoxRow *widget = is_keyboard ? NULL : gtk_list_box_get_row_at_y (self->list, y);
  const Row *row = widget != NULL ? self->rows->pdata[gtk_list_box_row_get_index (widget)] : NULL;
  guint column = (guint) x * self->columns->len / (guint) MAX (gtk_widget_get_width (GTK_WIDGET (self->list)), 1);
  g_autofree char *now = NULL, *before = NULL;
  g_autoptr (GString) text = NULL;

  if (row == NULL || row->rank == RANK_TIMER || column >= self->columns->len)
    return FALSE;
  now = elector_variables_shorten (get_value (self, row, column, TRUE), TOOLTIP_LENGTH);
  before = elector_variables_shorten (get_value (self, row, column, FALSE), TOOLTIP_LENGTH);
  text = g_string_new (*now != '\0' ? now : _ ("not set"));
  if (*before != '\0' && !g_str_equal (before, now))
    g_string_append_printf (g_string_append_c (text, '\n'), _ ("(was %s)"), before);
  gtk_tooltip_set_text (tooltip, text->str);
  return TRUE;
}

/* Scrolls to the changed cells once they have a size. If not all fit, the first one is shown. */
static gboolean
reveal_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer data)
{
  ElectorVariableTable *self = ELECTOR_VARIABLE_TABLE (widget);
  graphene_rect_t cell;

  if (self->marks[0] != NULL && gtk_widget_get_mapped (widget) && gtk_widget_get_width (self->marks[0]) == 0)
    return G_SOURCE_CONTINUE;
  for (guint i = G_N_ELEMENTS (self->marks); i-- > 0;)
    if (self->marks[i] != NULL && gtk_widget_compute_bounds (self->marks[i], GTK_WIDGET (self->list), &cell))
      {
        gtk_adjustment_clamp_page (gtk_scrolled_window_get_hadjustment (self->body), cell.origin.x,
                                   cell.origin.x + cell.size.width);
        gtk_adjustment_clamp_page (gtk_scrolled_window_get_vadjustment (self->body), cell.origin.y,
                                   cell.origin.y + cell.size.height);
      }
  self->reveal_callback = 0;
  return G_SOURCE_REMOVE;
}

static void
elector_variable_table_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorVariableTable *self = ELECTOR_VARIABLE_TABLE (view);
  const ElectorConfig *config = elector_simulation_get_state (simulation)->config;
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  guint position = elector_simulation_get_position (simulation);
  guint event = position > 0 ? elector_trace_find_event (trace, position - 1) : 0;
  ElectorRecord head = *elector_trace_get_record (trace, event);
  guint64 timers = list_changed_timers (trace, event, position), used_timers = 0;
  const char *message = NULL;

  self->marks[0] = self->marks[1] = NULL;
  if (g_set_object (&self->scenario, elector_simulation_get_scenario (simulation)))
    reset (self, config->n_nodes);
  if (position != self->position && self->reveal_callback == 0 && !elector_simulation_get_playing (simulation))
    self->reveal_callback = gtk_widget_add_tick_callback (GTK_WIDGET (self), reveal_cb, NULL, NULL);
  used_timers = list_changed_timers (trace, MAX (self->position, elector_trace_get_first (trace)), position);
  self->position = position;
  if (!load_columns (self, simulation, &head, used_timers))
    {
      message = _ ("Replaying the run…");
      elector_view_queue_update (self);
    }
  else if (!elector_node_steps_has_variables (elector_simulation_get_run (simulation)))
    message = config->protocol->script != NULL ? _ ("This program keeps its state itself, so Elector cannot show it.")
                                               : _ ("The simulation does not run this version of the code yet.");
  else if (self->rows->len == ROWS_MAX)
    message = _ ("The table is full. A column’s heading shows more.");
  elector_label_tell (self->message, message);
  for (guint i = 0; i < self->rows->len; i++)
    show_row (self, self->rows->pdata[i], simulation, head.node, timers);
}

/* --- The widget --- */

static void
elector_variable_table_finalize (GObject *object)
{
  ElectorVariableTable *self = ELECTOR_VARIABLE_TABLE (object);

  elector_node_steps_free (self->steps);
  g_clear_object (&self->scenario);
  g_ptr_array_unref (self->rows);
  g_array_unref (self->columns);
  G_OBJECT_CLASS (elector_variable_table_parent_class)->finalize (object);
}

static void
elector_variable_table_class_init (ElectorVariableTableClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_variable_table_finalize;
  ELECTOR_VIEW_CLASS (klass)->update = elector_variable_table_update;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-variable-table.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorVariableTable, top, side, body, headings, names, list, message);
}

static void
elector_variable_table_init (ElectorVariableTable *self)
{
  self->steps = elector_node_steps_new ();
  self->rows = g_ptr_array_new_with_free_func (free_row);
  self->columns = g_array_new (FALSE, FALSE, sizeof (Column));
  g_array_set_clear_func (self->columns, clear_column);
  gtk_widget_init_template (GTK_WIDGET (self));

  /* The headings and the names stay in view, and scroll along. A shared adjustment would resize them during a layout.
   */
  g_object_bind_property (gtk_scrolled_window_get_hadjustment (self->body), "value",
                          gtk_scrolled_window_get_hadjustment (self->top), "value", G_BINDING_BIDIRECTIONAL);
  g_object_bind_property (gtk_scrolled_window_get_vadjustment (self->body), "value",
                          gtk_scrolled_window_get_vadjustment (self->side), "value", G_BINDING_BIDIRECTIONAL);
  gtk_widget_set_has_tooltip (GTK_WIDGET (self->list), TRUE);
  g_signal_connect_swapped (self->list, "query-tooltip", G_CALLBACK (tooltip_cb), self);
}
