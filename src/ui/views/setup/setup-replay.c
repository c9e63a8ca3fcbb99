/* SPDX-License-Identifier: GPL-3.0-or-later */

/* How Setup changes the run on the stage. */

#include "setup-private.h"

#include "run/actions.h"
#include "run/scenario-preset.h"
#include "run/scenario-program.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"

typedef struct
{
  ElectorScenario *scenario;
  ElectorRerun *inputs;
  ElectorRerunFlags flags;
  guint revision;      /* of the simulation's branches when the job began */
  guint n_lost_faults; /* of the scenario, which its new settings have no place for */
  ElectorBranches *branches;
  ElectorRerunReport report;
} Job;

static ElectorBranches *
get_branches (ElectorSetupPanel *self)
{
  return elector_simulation_get_branches (elector_view_get_simulation (self));
}

/* --- The job --- */

static void
run_job (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *handle)
{
  Job *job = data;

  job->branches = elector_rerun_with_settings (job->inputs, job->scenario, job->flags, &job->report, cancellable);
}

static void
free_job (gpointer data)
{
  Job *job = data;

  g_object_unref (job->scenario);
  elector_rerun_unref (job->inputs);
  g_clear_object (&job->branches);
  g_free (job);
}

static void start_job (ElectorSetupPanel *self, ElectorRerun *inputs);

/* What the user has done meanwhile must not be lost, so the job then starts again. */
static void
done_cb (gpointer owner, gpointer data)
{
  ElectorSetupPanel *self = owner;
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  Job *job = data;
  g_autofree char *unfit = elector_rerun_format_unfit (job->report.n_unfit, job->n_lost_faults);
  g_autofree char *reported = elector_actions_describe_skipped (elector_simulation_get_run (simulation));
  g_autofree char *skipped = NULL;

  if (elector_branches_get_revision (get_branches (self)) != job->revision)
    {
      start_job (self, NULL);
      return;
    }
  self->is_applying = TRUE;
  elector_simulation_change (simulation, job->branches);
  self->is_applying = FALSE;
  elector_setup_finish_change (self);
  if (elector_run_get_last (elector_simulation_get_run (simulation)) != NULL)
    elector_simulation_set_playing (simulation, TRUE);
  skipped = elector_actions_describe_skipped (elector_simulation_get_run (simulation));
  if (unfit != NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.offer-undo", "s", unfit);
  else if (skipped != NULL && g_strcmp0 (skipped, reported) != 0)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.tell", "s", skipped);
  elector_label_tell (self->notice, job->report.notice);
  if (gtk_widget_get_mapped (GTK_WIDGET (self)))
    elector_speech_say (self, job->report.notice);
  else if (job->report.notice != NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.tell", "s", job->report.notice);
}

/* Without inputs, it takes those on the stage. */
static void
start_job (ElectorSetupPanel *self, ElectorRerun *inputs)
{
  static const ElectorBackgroundFuncs funcs = { run_job, NULL, done_cb, free_job };
  Job *job = g_new0 (Job, 1);

  job->scenario = g_object_ref (self->target);
  job->inputs =
      inputs != NULL ? elector_rerun_ref (inputs) : elector_simulation_copy_inputs (elector_view_get_simulation (self));
  job->flags = self->flags | ELECTOR_RERUN_FOLLOW_LEADER;
  job->revision = elector_branches_get_revision (get_branches (self));
  if ((self->flags & ELECTOR_RERUN_DROP_CONDITIONS) == 0)
    job->n_lost_faults = (guint) MAX ((int) elector_scenario_count_own_faults (elector_rerun_get_scenario (job->inputs))
                                          - (int) elector_scenario_count_own_faults (self->target),
                                      0);
  elector_background_job_start (&self->job, &funcs, job, self);
}

gboolean
elector_setup_panel_is_replaying (ElectorSetupPanel *self)
{
  return self->job != NULL;
}

/* --- Changes --- */

void
elector_setup_begin_change (ElectorSetupPanel *self, ElectorScenarioParts *parts)
{
  elector_setup_leave_example (self);
  elector_scenario_parts_copy (parts, self->target);
}

static gboolean
differs (const ElectorScenarioParts *parts, ElectorScenario *scenario)
{
  return parts->seed != elector_scenario_get_seed (scenario)
         || memcmp (&parts->config, elector_scenario_get_config (scenario), sizeof parts->config) != 0
         || memcmp (parts->use.values, elector_scenario_get_preset (scenario)->values, sizeof parts->use.values) != 0;
}

static void
retarget (ElectorSetupPanel *self, ElectorScenarioParts *parts, ElectorRerun *inputs)
{
  g_object_unref (self->target);
  self->target = elector_scenario_new (parts);
  start_job (self, inputs);
}

void
elector_setup_apply (ElectorSetupPanel *self, ElectorScenarioParts *parts)
{
  if (self->flags != 0 || differs (parts, self->target))
    retarget (self, parts, NULL);
  elector_scenario_parts_clear (parts);
  g_clear_object (&self->preview);
  elector_setup_show (self);
}

/* If the replay of an edit has overtaken that of a setting, applies the setting to the new code and returns TRUE. */
gboolean
elector_setup_follow_code (ElectorSetupPanel *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorConfig *config = elector_scenario_get_config (elector_simulation_get_scenario (simulation));
  const ElectorContext *context = elector_simulation_get_context (simulation);
  ElectorScenarioParts parts;

  if (self->job == NULL || !elector_context_is_same_run (self->context, context) || config->protocol == self->protocol
      || config->protocol->script == NULL)
    return FALSE;
  elector_scenario_parts_copy (&parts, self->target);
  elector_scenario_parts_resize (&parts, elector_protocol_clamp_size (config->protocol, parts.config.n_nodes));
  elector_scenario_parts_adopt_protocol (&parts, config->protocol);
  parts.config.rules = config->rules;
  retarget (self, &parts, NULL);
  g_clear_object (&self->preview);
  elector_setup_show (self);
  return TRUE;
}

/* The run on the stage keeps its algorithm and its product. A product's latency does not move to another system. The
 * title is needed only as the reason for a scenario's faults. */
void
elector_setup_panel_repeat (ElectorSetupPanel *self, ElectorRerun *inputs)
{
  const ElectorConfig *config = elector_scenario_get_config (self->target);
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, elector_rerun_get_scenario (inputs));
  elector_scenario_parts_remove_preset_faults (&parts);
  if (parts.faults->len == 0)
    g_clear_pointer (&parts.title, g_free);
  elector_scenario_parts_resize (&parts, elector_protocol_clamp_size (config->protocol, parts.config.n_nodes));
  elector_scenario_parts_set_protocol (&parts, config->protocol);
  if (parts.use.preset != elector_scenario_get_preset (self->target)->preset || parts.former_use.preset != NULL)
    {
      parts.former_use.preset = NULL;
      parts.network.delay = elector_scenario_get_network (self->target)->delay;
      memcpy (parts.config.parameters, config->parameters, sizeof parts.config.parameters);
      parts.config.rules = config->rules;
      parts.config.vocabulary = config->vocabulary;
      parts.use = *elector_scenario_get_preset (self->target);
    }
  elector_scenario_parts_add_preset_faults (&parts);
  retarget (self, &parts, inputs);
}

/* The defaults are the product's if there is one. */
void
elector_setup_restore_defaults (ElectorSetupPanel *self)
{
  g_auto (ElectorScenarioParts) defaults = { 0 };
  ElectorScenarioParts parts;

  elector_setup_begin_change (self, &parts);
  if (parts.use.preset != NULL)
    elector_scenario_parts_init_preset (&defaults, parts.use.preset, NULL);
  else
    elector_scenario_parts_init (&defaults, parts.config.protocol, parts.config.n_nodes);
  memcpy (parts.config.parameters, defaults.config.parameters, sizeof parts.config.parameters);
  parts.config.rules = defaults.config.rules;
  defaults.use.is_complete = parts.use.is_complete;
  parts.use = defaults.use;
  defaults.network.order = parts.network.order;
  parts.network = defaults.network;
  for (guint i = parts.faults->len; i > 0; i--)
    if (elector_fault_sets_conditions (&g_array_index (parts.faults, ElectorFault, i - 1)))
      g_array_remove_index (parts.faults, i - 1);
  elector_setting_row_dismiss_refusal ();
  elector_setup_reset_sliders (self);
  elector_network_rows_reset (self->network);
  self->network_move.kind = ELECTOR_FAULT_NONE;
  self->flags = ELECTOR_RERUN_DROP_CONDITIONS;
  elector_setup_apply (self, &parts);
}

/* --- The run of a figure --- */

/* Whether the stage shows an example for the settings and the code of the user's run. */
gboolean
elector_setup_shows_example (ElectorSetupPanel *self)
{
  const ElectorContext *context = elector_simulation_get_context (elector_view_get_simulation (self));

  return elector_context_is_visit (context, ELECTOR_VISIT_FIGURE)
         && elector_scenario_get_config (elector_snapshot_get_scenario (&context->visit->run))->protocol
                == self->protocol;
}

/* During any other visit, the figures describe that visit and not the user's run. */
void
elector_setup_show_example (ElectorSetupPanel *self, ElectorScenario *example, gint64 start)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  gboolean is_own = elector_simulation_get_context (simulation)->visit == NULL || elector_setup_shows_example (self);

  if (self->job != NULL)
    return;
  elector_simulation_visit (simulation, elector_visit_new (is_own ? ELECTOR_VISIT_FIGURE : ELECTOR_VISIT_PLAIN, NULL),
                            elector_run_new (example), start);
  elector_simulation_seek_time (simulation, start);
  elector_simulation_set_playing (simulation, TRUE);
}

/* A slider tunes the user's run, and not its example. */
void
elector_setup_leave_example (ElectorSetupPanel *self)
{
  if (!elector_setup_shows_example (self))
    return;
  elector_simulation_go_back (elector_view_get_simulation (self));
  self->back_step = elector_branches_count_steps (get_branches (self));
}

/* Going back and the change that caused it are one step of Undo. */
void
elector_setup_finish_change (ElectorSetupPanel *self)
{
  if (self->back_step != 0 && elector_branches_count_steps (get_branches (self)) == self->back_step + 1)
    elector_branches_merge_steps (get_branches (self));
  self->back_step = 0;
}
