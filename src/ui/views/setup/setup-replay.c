/* SPDX-License-Identifier: GPL-3.0-or-later */

/* How Setup changes the run on the stage. */

#include "setup-private.h"

#include "run/actions.h"
#include "run/scenario-preset.h"
#include "session/fault-tools.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"

typedef struct
{
  ElectorScenario *scenario;
  GArray *actions;
  ElectorIntervention *last; /* on the stage when the job began, or NULL */
  ElectorRun *run;
  const char *notice;
} Job;

/* --- The job --- */

static void
run_job (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *handle)
{
  Job *job = data;
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, job->scenario);
  elector_scenario_parts_follow_leader (&parts);
  scenario = elector_tools_make_variant (job->scenario, &parts);
  job->run = elector_actions_repeat (job->actions, scenario, TRUE, &job->notice, cancellable);
  if (job->actions->len == 0)
    elector_run_advance (job->run, 0); /* The stalls that a scenario begins with are then in force. */
}

static void
free_job (gpointer data)
{
  Job *job = data;

  g_object_unref (job->scenario);
  g_array_unref (job->actions);
  elector_intervention_unref (job->last);
  g_clear_object (&job->run);
  g_free (job);
}

static void start_job (ElectorSetupPanel *self, GArray *actions);

/* What the user has done meanwhile must not be lost, so the job then starts again. */
static void
done_cb (gpointer owner, gpointer data)
{
  ElectorSetupPanel *self = owner;
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  Job *job = data;
  gboolean plays = elector_simulation_get_playing (simulation) || job->actions->len > 0;

  if (elector_run_get_last (elector_simulation_get_run (simulation)) != job->last)
    {
      start_job (self, NULL);
      return;
    }
  elector_simulation_show_variant (simulation, g_steal_pointer (&job->run));
  elector_simulation_set_playing (simulation, plays);
  elector_label_tell (self->notice, job->notice);
  if (gtk_widget_get_mapped (GTK_WIDGET (self)))
    elector_speech_say (self, job->notice);
  else if (job->notice != NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.tell", "s", job->notice);
}

/* Without actions, it takes those on the stage. */
static void
start_job (ElectorSetupPanel *self, GArray *actions)
{
  static const ElectorBackgroundFuncs funcs = { run_job, NULL, done_cb, free_job };
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  Job *job = g_new0 (Job, 1);

  job->scenario = g_object_ref (self->target);
  job->actions = actions != NULL ? g_array_copy (actions) : elector_simulation_copy_actions (simulation);
  job->last = elector_intervention_ref (elector_run_get_last (elector_simulation_get_run (simulation)));
  for (guint i = job->actions->len; i > 0 && actions == NULL && self->kind != ELECTOR_REPLAY_ALL; i--)
    if (self->kind == ELECTOR_REPLAY_NOTHING
        || elector_fault_sets_conditions (&g_array_index (job->actions, ElectorAction, i - 1).fault))
      g_array_remove_index (job->actions, i - 1);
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
retarget (ElectorSetupPanel *self, ElectorScenarioParts *parts, ElectorReplayKind kind, GArray *actions)
{
  g_autoptr (ElectorScenario) before = self->target;

  self->target =
      kind == ELECTOR_REPLAY_NOTHING ? elector_scenario_new (parts) : elector_tools_make_variant (before, parts);
  self->kind = self->job != NULL ? MAX (self->kind, kind) : kind;
  start_job (self, actions);
}

void
elector_setup_apply (ElectorSetupPanel *self, ElectorScenarioParts *parts, ElectorReplayKind kind)
{
  if (parts->config.n_nodes != elector_scenario_get_config (self->target)->n_nodes)
    kind = ELECTOR_REPLAY_NOTHING;
  if (kind != ELECTOR_REPLAY_ALL || differs (parts, self->target))
    retarget (self, parts, kind, NULL);
  elector_scenario_parts_clear (parts);
  g_clear_object (&self->preview);
  elector_setup_show (self);
}

/* Faults name nodes, so another number of nodes keeps only the network. */
void
elector_setup_resize (ElectorSetupPanel *self, ElectorScenarioParts *parts, guint n_nodes)
{
  if (n_nodes == 0 || n_nodes == parts->config.n_nodes)
    return;
  elector_scenario_parts_clear (parts);
  elector_scenario_parts_init_conditions (parts, self->target, n_nodes,
                                          elector_simulation_get_state (elector_view_get_simulation (self)));
}

void
elector_setup_panel_repeat (ElectorSetupPanel *self, GArray *actions, guint n_nodes)
{
  ElectorScenarioParts parts;

  elector_setup_begin_change (self, &parts);
  elector_setup_resize (self, &parts, n_nodes);
  retarget (self, &parts, ELECTOR_REPLAY_NOTHING, actions);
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
  elector_setup_reset_sliders (self);
  elector_network_rows_reset (self->network);
  self->network_move.kind = ELECTOR_FAULT_NONE;
  elector_setup_apply (self, &parts, ELECTOR_REPLAY_WITHOUT_CONDITIONS);
}

/* --- The run of a figure --- */

void
elector_setup_show_example (ElectorSetupPanel *self, ElectorScenario *example, gint64 start)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  ElectorRun *run = NULL;

  if (self->job != NULL)
    return;
  elector_setup_leave_example (self);
  self->example = g_object_ref (example);
  self->was_playing = elector_simulation_get_playing (simulation);
  run = elector_run_new (example);
  elector_run_advance (run, start);
  elector_simulation_show_variant (simulation, run);
  elector_simulation_set_playing (simulation, TRUE);
}

/* Undoes the example, with all that the user has done in it. */
void
elector_setup_leave_example (ElectorSetupPanel *self)
{
  ElectorPlayer *player = ELECTOR_PLAYER (elector_view_get_simulation (self));

  if (self->example == NULL)
    return;
  while (self->example != NULL && elector_player_can_undo (player))
    elector_player_undo (player);
  elector_player_set_playing (player, self->was_playing);
}
