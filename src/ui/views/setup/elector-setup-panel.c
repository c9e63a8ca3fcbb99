/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "setup-private.h"

#include "run/actions.h"
#include "run/scenario-preset.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

G_DEFINE_FINAL_TYPE (ElectorSetupPanel, elector_setup_panel, ELECTOR_TYPE_VIEW)

static ElectorScenario *
get_shown (ElectorSetupPanel *self)
{
  return self->preview != NULL ? self->preview : self->target;
}

/* --- The effect --- */

/* The figures depend neither on the seed nor on the initial state of the run on the stage. */
static ElectorScenario *
make_healthy_cluster (ElectorSetupPanel *self)
{
  g_autoptr (ElectorScenario) plain = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, get_shown (self));
  parts.seed = ELECTOR_STANDARD_SEED;
  for (ElectorGivenPart part = 0; part < ELECTOR_N_GIVEN_PARTS; part++)
    elector_config_parse_given (&parts.config, part, "", NULL);
  plain = elector_scenario_new (&parts);
  elector_scenario_parts_init_conditions (&parts, plain, elector_scenario_get_config (plain)->n_nodes,
                                          elector_simulation_get_state (elector_view_get_simulation (self)));
  elector_scenario_parts_set_condition (&parts, &self->network_move);
  return elector_scenario_new (&parts);
}

static gboolean
shows_untouched_example (ElectorSetupPanel *self)
{
  return elector_setup_shows_example (self) && !self->context->has_settings
         && elector_run_get_last (elector_simulation_get_run (elector_view_get_simulation (self))) == NULL;
}

/* The network also has sliders outside Setup, so the plot follows the condition that an action has changed. */
static void
follow_network (ElectorSetupPanel *self, ElectorScenario *scenario, gboolean is_action)
{
  for (ElectorTunableKind kind = ELECTOR_TUNABLE_DELAY; kind < ELECTOR_N_TUNABLE_KINDS; kind++)
    {
      ElectorTradeOffAxis axis = { elector_tunable_for_network (kind, self->target) };
      ElectorTime value = elector_trade_off_axis_get (&axis, scenario);

      if (is_action && value != self->network_values[kind])
        {
          self->axis = axis;
          self->has_axis = TRUE;
        }
      self->network_values[kind] = value;
    }
}

/* The example of a figure leaves the figures as they are, until the user changes it. */
static void
update_effect (ElectorSetupPanel *self)
{
  guint revision = elector_branches_get_revision (elector_simulation_get_branches (elector_view_get_simulation (self)));
  ElectorEffectCause cause = ELECTOR_EFFECT_PREVIEW;
  g_autoptr (ElectorScenario) scenario = NULL;

  if (self->has_figures && shows_untouched_example (self))
    return;
  scenario = make_healthy_cluster (self);
  if (self->preview == NULL && self->job == NULL && self->network_move.kind == ELECTOR_FAULT_NONE)
    {
      cause = self->has_new_target || revision != self->revision ? ELECTOR_EFFECT_CHANGE : ELECTOR_EFFECT_SEEK;
      follow_network (self, scenario, cause == ELECTOR_EFFECT_CHANGE && !self->has_new_target);
      self->has_new_target = FALSE;
      self->revision = revision;
    }
  self->has_figures = TRUE;
  elector_effect_view_set_scenario (self->effect, scenario, self->has_axis ? &self->axis : NULL, cause);
}

/* This runs in every frame, so it only compares the conditions. */
static void
elector_setup_panel_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorSetupPanel *self = ELECTOR_SETUP_PANEL (view);
  const ElectorState *state = elector_simulation_get_state (simulation);
  GByteArray *bytes = g_byte_array_new ();
  g_autoptr (GBytes) before = self->conditions;
  guint revision = elector_branches_get_revision (elector_simulation_get_branches (simulation));

  g_byte_array_append (bytes, (const guint8 *) &revision, sizeof revision);
  g_byte_array_append (bytes, (const guint8 *) &state->network.config, G_STRUCT_OFFSET (ElectorNetworkConfig, order));
  for (guint i = 0; i < state->network.n_links; i++)
    g_byte_array_append (bytes, (const guint8 *) &state->network.links[i].config,
                         G_STRUCT_OFFSET (ElectorNetworkConfig, order));
  for (guint i = 0; i < state->config->n_nodes; i++)
    g_byte_array_append (bytes, (const guint8 *) &state->nodes[i].stalls, sizeof (ElectorStalls));
  self->conditions = g_byte_array_free_to_bytes (bytes);
  if (before == NULL || !g_bytes_equal (before, self->conditions))
    update_effect (self);
}

static void
queue_effect (ElectorSetupPanel *self)
{
  g_clear_pointer (&self->conditions, g_bytes_unref);
  elector_view_queue_update (self);
}

static void
network_moved_cb (ElectorSetupPanel *self, guint kind, const ElectorFault *move)
{
  elector_setup_leave_example (self);
  self->axis = (ElectorTradeOffAxis) { elector_tunable_for_network (kind, self->target) };
  self->has_axis = TRUE;
  self->network_move = move != NULL ? *move : (ElectorFault) { .kind = ELECTOR_FAULT_NONE };
  queue_effect (self);
}

/* --- The rows --- */

void
elector_setup_note_change (GString *changes, const char *name)
{
  g_string_append_printf (changes, "%s%s", changes->len > 0 ? ", " : "", name);
}

void
elector_setup_fold_show (const ElectorSetupFold *self, const GString *changes, gboolean is_visible)
{
  gtk_widget_set_visible (self->expander, is_visible);
  if (!is_visible)
    gtk_expander_set_expanded (GTK_EXPANDER (self->expander), FALSE);
  gtk_label_set_text (self->changes, changes->str);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self->changes), changes->str);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->expander), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, changes->str,
                                  -1);
}

void
elector_setup_show (ElectorSetupPanel *self)
{
  self->is_updating = TRUE;
  elector_setup_show_algorithm (self, get_shown (self));
  elector_setup_show_cluster (self, get_shown (self));
  gtk_widget_set_visible (self->product_box, elector_scenario_get_preset (get_shown (self))->preset != NULL);
  self->is_updating = FALSE;
  queue_effect (self);
}

/* Returns the visit that the figures describe, or NULL if they describe the user's run. */
static const ElectorVisit *
get_measured_visit (const ElectorContext *context)
{
  return elector_context_is_visit (context, ELECTOR_VISIT_FIGURE) ? NULL : context->visit;
}

/* The figures of another run are not compared with those of the last. */
static void
follow_context (ElectorSetupPanel *self, ElectorContext *context)
{
  if (self->context == NULL || self->context->document != context->document
      || get_measured_visit (self->context) != get_measured_visit (context))
    {
      elector_effect_view_forget_past (self->effect);
      self->has_figures = FALSE;
    }
  g_set_object (&self->context, context);
}

/* Another scenario on the stage makes a replay obsolete, unless it only brings a new version of the user's code. */
static void
scenario_cb (ElectorSetupPanel *self)
{
  if (elector_setup_follow_code (self))
    return;
  elector_background_job_abandon (&self->job);
  g_set_object (&self->target, elector_simulation_get_scenario (elector_view_get_simulation (self)));
  g_clear_object (&self->preview);
  self->flags = 0;
  self->has_new_target = TRUE;
  follow_context (self, elector_simulation_get_context (elector_view_get_simulation (self)));
  if (!self->is_applying)
    elector_setting_row_dismiss_refusal ();
  gtk_widget_set_sensitive (
      GTK_WIDGET (self),
      elector_run_get_observation (elector_simulation_get_run (elector_view_get_simulation (self))) == NULL);
  elector_label_tell (self->notice, NULL);
  elector_setup_show (self);
}

/* So does another document or visit, even with the same scenario. */
static void
context_cb (ElectorSetupPanel *self, ElectorSimulation *simulation)
{
  if (!elector_context_is_same_run (self->context, elector_simulation_get_context (simulation)))
    scenario_cb (self);
}

/* --- The widget --- */

static void
elector_setup_panel_changed (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorSetupPanel *self = ELECTOR_SETUP_PANEL (view);

  self->is_updating = TRUE;
  elector_background_job_abandon (&self->job);
  if (simulation == NULL)
    return;
  g_signal_connect_object (simulation, "notify::scenario", G_CALLBACK (scenario_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (simulation, "context-changed", G_CALLBACK (context_cb), self, G_CONNECT_SWAPPED);
  scenario_cb (self);
}

static void
elector_setup_panel_finalize (GObject *object)
{
  ElectorSetupPanel *self = ELECTOR_SETUP_PANEL (object);

  g_clear_object (&self->target);
  g_clear_object (&self->preview);
  g_clear_object (&self->context);
  g_clear_pointer (&self->conditions, g_bytes_unref);
  g_clear_pointer (&self->tunables, g_array_unref);
  g_ptr_array_unref (self->sliders);
  g_ptr_array_unref (self->switches);
  G_OBJECT_CLASS (elector_setup_panel_parent_class)->finalize (object);
}

static void
elector_setup_panel_class_init (ElectorSetupPanelClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_setup_panel_finalize;
  ELECTOR_VIEW_CLASS (klass)->update = elector_setup_panel_update;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_setup_panel_changed;
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_EFFECT_VIEW, ELECTOR_TYPE_NETWORK_ROWS, ELECTOR_TYPE_WRAP);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-setup-panel.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorSetupPanel, content, nodes, main_rows, margin, warning, notice,
                         product_box, network, effect);
  ELECTOR_BIND_CALLBACKS (widget_class, network_moved_cb, elector_setup_restore_defaults, elector_setup_show_example,
                          elector_setup_finish_change, elector_setup_choose_point);
}

static void
add_fold (ElectorSetupPanel *self, ElectorSetupFold *fold, const char *title)
{
  GtkWidget *heading = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 9);

  fold->rows = GTK_BOX (gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));
  fold->changes = g_object_new (GTK_TYPE_LABEL, "ellipsize", PANGO_ELLIPSIZE_END, "max-width-chars", 1, "hexpand", TRUE,
                                "xalign", 0.0, "css-classes", (const char *[]) { "caption-heading", NULL }, NULL);
  gtk_box_append (GTK_BOX (heading), elector_label_new (title, NULL));
  gtk_box_append (GTK_BOX (heading), GTK_WIDGET (fold->changes));
  fold->expander = g_object_new (GTK_TYPE_EXPANDER, "label-widget", heading, NULL);
  gtk_label_set_mnemonic_widget (GTK_LABEL (gtk_widget_get_first_child (heading)), fold->expander);
  gtk_label_set_mnemonic_widget (fold->changes, fold->expander);
  gtk_accessible_reset_relation (GTK_ACCESSIBLE (fold->expander), GTK_ACCESSIBLE_RELATION_LABELLED_BY);
  gtk_accessible_update_property (GTK_ACCESSIBLE (fold->expander), GTK_ACCESSIBLE_PROPERTY_LABEL, title, -1);
  /* The rows are no child of the expander, which would take them out of the window while it is folded. */
  g_object_bind_property (fold->expander, "expanded", fold->rows, "visible", G_BINDING_SYNC_CREATE);
  gtk_box_append (self->content, fold->expander);
  gtk_box_append (self->content, GTK_WIDGET (fold->rows));
}

static void
elector_setup_panel_init (ElectorSetupPanel *self)
{
  const char *titles[] = { _ ("More parameters"), _ ("Features"), _ ("Bugs"), _ ("Sites, ids and seed") };

  self->sliders = g_ptr_array_new ();
  self->switches = g_ptr_array_new ();
  self->network_move.kind = ELECTOR_FAULT_NONE;
  self->is_updating = TRUE;
  gtk_widget_init_template (GTK_WIDGET (self));
  for (guint i = 0; i < ELECTOR_SETUP_N_FOLDS; i++)
    add_fold (self, &self->folds[i], titles[i]);
  elector_setup_init_cluster (self);
}

/* Returns why the stage does not run the editor's text, or NULL if it does. */
static char *
explain_other_code (ElectorEditor *editor)
{
  const ElectorScriptProblem *problem = elector_editor_get_problem (editor);

  if (elector_editor_is_running_text (editor))
    return NULL;
  if (problem == NULL)
    return g_strdup (_ ("Loading your code…"));
  if (problem->line > 0)
    return g_strdup_printf (_ ("Nothing can be measured, because your code has an error in line %u."), problem->line);
  return g_strdup (_ ("Nothing can be measured, because your code does not run."));
}

/* While a draft does not work, the stage runs older code, whose figures would appear under the draft's name. All
 * figures are about a leader, or begin with its election, so an algorithm without a leader has none. */
static void
editor_cb (ElectorSetupPanel *self, ElectorEditor *editor)
{
  const ElectorState *state = elector_simulation_get_state (elector_editor_get_simulation (editor));
  g_autofree char *reason = explain_other_code (editor);

  if (reason == NULL && state->config->protocol->is_leaderless)
    reason = g_strdup (_ ("This algorithm elects no leader, so there is no failover to measure."));
  elector_effect_view_withhold (self->effect, reason);
}

void
elector_setup_panel_set_editor (ElectorSetupPanel *self, ElectorEditor *editor)
{
  g_signal_connect_object (editor, "changed", G_CALLBACK (editor_cb), self, G_CONNECT_SWAPPED);
  editor_cb (self, editor);
}

void
elector_setup_panel_set_narrow (ElectorSetupPanel *self, gboolean narrow)
{
  elector_effect_view_lend_plot (self->effect, narrow ? self->content : NULL);
}
