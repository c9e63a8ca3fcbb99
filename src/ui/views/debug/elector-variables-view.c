/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-variables-view.h"

#include "core/node-ids.h"
#include "session/node-steps.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>
#include <string.h>

/* In characters. The middle of a longer value is left out, because a log changes at its end. */
#define VALUE_LENGTH_MAX 600
#define OLD_VALUE_LENGTH_MAX 120
#define ROWS_MAX 300

/* All that the rows depend on. */
typedef struct
{
  ElectorRecord event;
  ElectorScriptSnapshot before;
  ElectorScriptSnapshot after;
} Shown;

struct _ElectorVariablesView
{
  GtkBox parent_instance;

  ElectorNodeSteps *steps;
  ElectorScenario *scenario; /* of the rows, or NULL */
  gboolean has_rows;         /* they show this step: */
  Shown shown;

  /* Children */
  GtkLabel *event;
  GtkBox *rows;
};

G_DEFINE_FINAL_TYPE (ElectorVariablesView, elector_variables_view, GTK_TYPE_BOX)

/* --- Attributes --- */

char *
elector_variables_shorten (const char *text, glong limit)
{
  glong length = g_utf8_strlen (text, -1);
  g_autofree char *start = NULL;

  if (length <= limit)
    return g_strdup (text);
  start = g_utf8_substring (text, 0, limit / 2);
  return g_strconcat (start, " … ", g_utf8_offset_to_pointer (text, length - limit / 2), NULL);
}

const char *
elector_variables_find (GArray *variables, const ElectorScriptVariable *wanted)
{
  for (guint i = 0; i < variables->len; i++)
    {
      const ElectorScriptVariable *variable = &g_array_index (variables, ElectorScriptVariable, i);

      if (variable->is_on_disk == wanted->is_on_disk && g_str_equal (variable->name, wanted->name))
        return variable->value;
    }
  return NULL;
}

/* value is NULL if the last step has removed the attribute, and old_value if that step has added it. */
static void
add_row (ElectorVariablesView *self, const ElectorScriptVariable *variable, const char *value, const char *old_value)
{
  g_autofree char *now = value != NULL ? elector_variables_shorten (value, VALUE_LENGTH_MAX) : NULL;
  g_autofree char *before = old_value != NULL ? elector_variables_shorten (old_value, OLD_VALUE_LENGTH_MAX) : NULL;
  g_autoptr (GString) text = g_string_new (variable->is_on_disk ? "disk." : "");
  gboolean has_changed = g_strcmp0 (value, old_value) != 0;
  GtkLabel *label = GTK_LABEL (elector_label_new (NULL, has_changed ? "changed" : NULL));
  g_autoptr (PangoAttrList) attributes = pango_attr_list_new ();
  PangoAttribute *bold = pango_attr_weight_new (has_changed ? PANGO_WEIGHT_BOLD : PANGO_WEIGHT_NORMAL);

  g_string_append_printf (text, "%s%s%s", variable->name, now != NULL ? " = " : "", now != NULL ? now : "");
  bold->end_index = (guint) text->len;
  pango_attr_list_insert (attributes, bold);
  pango_attr_list_insert (attributes, pango_attr_insert_hyphens_new (FALSE));
  if (has_changed)
    {
      g_string_append (text, "  ");
      if (before == NULL)
        g_string_append (text, _ ("(new)"));
      else
        /* Translators: the previous value of a variable */
        g_string_append_printf (text, now != NULL ? _ ("(was %s)") : _ ("(gone; was %s)"), before);
    }
  gtk_label_set_text (label, text->str);
  gtk_label_set_attributes (label, attributes);
  gtk_label_set_max_width_chars (label, 1);
  gtk_box_append (self->rows, GTK_WIDGET (label));
}

static void
show_rows (ElectorVariablesView *self, const ElectorProtocol *protocol, const Shown *step)
{
  g_autoptr (GArray) before = elector_script_list_variables (protocol, step->before);
  g_autoptr (GArray) after = elector_script_list_variables (protocol, step->after);

  elector_children_remove (self->rows);
  for (guint i = 0; i < MIN (after->len, ROWS_MAX); i++)
    {
      const ElectorScriptVariable *variable = &g_array_index (after, ElectorScriptVariable, i);

      add_row (self, variable, variable->value, elector_variables_find (before, variable));
    }
  for (guint i = 0; i < MIN (before->len, ROWS_MAX); i++)
    {
      const ElectorScriptVariable *variable = &g_array_index (before, ElectorScriptVariable, i);

      /* An attribute of a Python node's disk that is None is not stored. */
      if (elector_variables_find (after, variable) == NULL)
        add_row (self, variable, variable->is_on_disk && protocol->source != NULL ? "None" : NULL, variable->value);
    }
  if (after->len > ROWS_MAX)
    gtk_box_append (self->rows, elector_label_new ("…", NULL));
}

static void
show_event (ElectorVariablesView *self, const ElectorConfig *config, const ElectorRecord *event)
{
  g_autofree char *time = elector_config_format_seconds (config, event->time);
  g_autofree char *what = elector_record_format (event, config);
  /* Translators: a time, and an event */
  g_autofree char *text = g_strdup_printf (_ ("Last step at %s · %s"), time, what);

  gtk_label_set_text (self->event, event->kind != ELECTOR_RECORD_START ? text : _ ("It has not run yet."));
}

static void
show_step (ElectorVariablesView *self, const ElectorConfig *config, const Shown *step)
{
  if (self->has_rows && memcmp (step, &self->shown, sizeof *step) == 0)
    return;
  show_event (self, config, &step->event);
  show_rows (self, config->protocol, step);
  self->shown = *step;
  self->has_rows = TRUE;
}

static void
show_message (ElectorVariablesView *self, const char *message)
{
  gtk_label_set_text (self->event, message);
  elector_children_remove (self->rows);
  self->has_rows = FALSE;
}

gboolean
elector_variables_view_show (ElectorVariablesView *self, ElectorSimulation *simulation, ElectorNodeId node)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  ElectorRun *run = elector_simulation_get_run (simulation);
  ElectorNodeStep step;

  if (g_set_object (&self->scenario, elector_simulation_get_scenario (simulation)))
    self->has_rows = FALSE;
  if (!elector_node_steps_has_variables (run))
    show_message (self, _ ("This program keeps its state itself, so Elector cannot show it."));
  else if (!elector_node_steps_find (self->steps, run, elector_simulation_get_position (simulation), node, &step))
    {
      show_message (self, _ ("Replaying the run…"));
      return FALSE;
    }
  else
    show_step (
        self, state->config,
        &(Shown) { step.event, elector_script_take_snapshot (step.before), elector_script_take_snapshot (step.after) });
  return TRUE;
}

/* --- The widget --- */

static void
elector_variables_view_finalize (GObject *object)
{
  ElectorVariablesView *self = ELECTOR_VARIABLES_VIEW (object);

  elector_node_steps_free (self->steps);
  g_clear_object (&self->scenario);
  G_OBJECT_CLASS (elector_variables_view_parent_class)->finalize (object);
}

static void
elector_variables_view_class_init (ElectorVariablesViewClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_variables_view_finalize;
}

static void
elector_variables_view_init (ElectorVariablesView *self)
{
  self->steps = elector_node_steps_new ();
  self->event = GTK_LABEL (elector_label_new (NULL, "variables-event"));
  self->rows = GTK_BOX (gtk_box_new (GTK_ORIENTATION_VERTICAL, 1));
  g_object_set (self->event, "max-width-chars", 1, "yalign", 0.0, NULL);
  gtk_widget_add_css_class (GTK_WIDGET (self->rows), "monospace");
  gtk_widget_add_css_class (GTK_WIDGET (self), "variables");
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  gtk_box_append (GTK_BOX (self), GTK_WIDGET (self->event));
  gtk_box_append (GTK_BOX (self), GTK_WIDGET (self->rows));
}
