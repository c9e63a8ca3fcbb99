/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Replays all branches with other settings.
 *
 * An action may strike another node, or come later, depending on who leads in the new run (run/actions.h). So each
 * branch is simulated from the start. The simulation is deterministic, so the actions that two branches share turn out
 * the same in both, and the new branches share them again. */

#include "session/rerun-private.h"

typedef struct
{
  ElectorRerun *inputs;
  ElectorScenario *scenario;
  ElectorRerunFlags flags;
  GCancellable *cancellable;
  ElectorRerunReport *report;
  GPtrArray *made;    /* by the index of an input: its first replay, or NULL */
  gboolean *is_unfit; /* likewise: whether it was left out */
} Replay;

static const ElectorRerunIntervention *
get_input (const Replay *self, guint index)
{
  return &g_array_index (self->inputs->interventions, ElectorRerunIntervention, index);
}

/* Returns the indices of a branch's interventions, in order. */
static GArray *
list_indices (const Replay *self, const ElectorRerunBranch *branch)
{
  GArray *indices = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint index = branch->last; index != ELECTOR_RERUN_NONE; index = get_input (self, index)->before)
    g_array_prepend_val (indices, index);
  return indices;
}

static gboolean
has_same_target (const ElectorFault *one, const ElectorFault *other)
{
  return one->node == other->node && one->peer == other->peer && one->groups == other->groups;
}

/* Returns a reference to an intervention that equals done and follows before. It is that of an earlier branch, if
 * possible. */
static ElectorIntervention *
share (Replay *self, guint index, ElectorIntervention *before, ElectorIntervention *done)
{
  ElectorIntervention *known = self->made->pdata[index];
  ElectorIntervention *result = NULL;

  if (known != NULL && known->before == before && known->n_events == done->n_events
      && known->fault.time == done->fault.time && has_same_target (&known->fault, &done->fault))
    return elector_intervention_ref (known);
  result = done->before == before ? elector_intervention_ref (done)
                                  : elector_intervention_new (before, &done->fault, done->n_events);
  result->leader = done->leader;
  if (known == NULL)
    self->made->pdata[index] = elector_intervention_ref (result);
  return result;
}

/* Unless the user has renamed it, a branch is named after its first own action, like "Node 5 crashes". That name must
 * follow the action to another node. done is the replayed action, or NULL if it was left out. */
static char *
make_name (Replay *self, const ElectorRerunBranch *branch, ElectorRun *run, const ElectorIntervention *done)
{
  g_autoptr (ElectorRun) original = elector_rerun_make_original (self->inputs, branch);
  const ElectorIntervention *first = elector_intervention_find (elector_run_get_last (original), branch->n_shared + 1);
  g_autofree char *words = NULL;
  g_autofree char *numbered = NULL;

  if (done != NULL && has_same_target (&first->fault, &done->fault))
    return g_strdup (branch->name);
  elector_run_advance (original, first->fault.time);
  words = elector_branches_format_intervention (original, first);
  numbered = g_strconcat (words, " (", NULL);
  if (!g_str_equal (branch->name, words) && !g_str_has_prefix (branch->name, numbered))
    return g_strdup (branch->name);
  return done != NULL ? elector_branches_format_intervention (run, done) : elector_rerun_format_changed (words);
}

/* An intervention learns who leads only when it happens. One that was read from a file, or replayed with other code,
 * may not have happened yet. Returns the original run of a branch with such an intervention, played; otherwise NULL. */
static ElectorRun *
play_original (Replay *self, const ElectorRerunBranch *branch)
{
  const ElectorAction *last = branch->last != ELECTOR_RERUN_NONE ? &get_input (self, branch->last)->action : NULL;
  ElectorRun *run = NULL;

  if (last == NULL || last->leader != ELECTOR_NO_NODE || (self->flags & ELECTOR_RERUN_FOLLOW_LEADER) == 0)
    return NULL;
  run = elector_rerun_make_original (self->inputs, branch);
  for (guint i = 0; i < ELECTOR_ACTIONS_EVENTS_MAX && !g_cancellable_is_cancelled (self->cancellable); i++)
    if (!elector_run_step (run, last->fault.time))
      break;
  return run;
}

static ElectorRun *
repeat_actions (Replay *self, const ElectorRerunBranch *branch, const GArray *indices, GArray *actions)
{
  g_autoptr (ElectorRun) original = play_original (self, branch);

  for (guint i = 0; i < indices->len; i++)
    {
      ElectorAction action = get_input (self, g_array_index (indices, guint, i))->action;

      if (original != NULL && action.leader == ELECTOR_NO_NODE)
        action.leader = elector_intervention_find (elector_run_get_last (original), i + 1)->leader;
      if ((self->flags & ELECTOR_RERUN_DROP_CONDITIONS) != 0 && elector_fault_sets_conditions (&action.fault))
        action.fault.kind = ELECTOR_FAULT_NONE;
      g_array_append_val (actions, action);
    }
  return elector_actions_repeat (actions, elector_scenario_get_config (self->inputs->scenario), self->scenario,
                                 (self->flags & ELECTOR_RERUN_FOLLOW_LEADER) != 0, &self->report->notice,
                                 self->cancellable);
}

/* The current branch keeps its simulated run. Its cursor goes to the last action before the old cursor, where the
 * effect of the change begins to show. Without any action, the faults of time 0 are in force. */
static ElectorBranch *
make_current (const char *name, ElectorRun *run, const ElectorIntervention *past)
{
  ElectorBranch *branch = elector_branch_new (name, run);

  if (elector_run_get_last (run) == NULL && elector_run_get_time (run) == 0)
    elector_run_advance (run, 0);
  if (past == elector_run_get_last (run))
    elector_branch_move (branch, elector_trace_get_length (elector_run_get_trace (run)), elector_run_get_time (run));
  else if (past != NULL)
    elector_branch_set_cursor (branch, (ElectorPlace) { past->fault.time, past->n_events + 1 },
                               ELECTOR_POSITION_UNKNOWN);
  return branch;
}

/* Any other branch is simulated again when the user goes to it. */
static ElectorBranch *
make_other (Replay *self, const char *name, ElectorIntervention *last, ElectorTime time)
{
  g_autoptr (ElectorRun) run = elector_run_new_planned (self->scenario, last);
  ElectorBranch *branch = elector_branch_new (name, run);

  elector_branch_set_cursor (branch, (ElectorPlace) { time, ELECTOR_ALL_EVENTS }, ELECTOR_POSITION_UNKNOWN);
  return branch;
}

static ElectorBranch *
replay_branch (Replay *self, guint number)
{
  const ElectorRerunBranch *input = &g_array_index (self->inputs->branches, ElectorRerunBranch, number);
  g_autoptr (GArray) indices = list_indices (self, input);
  g_autoptr (GArray) actions = g_array_new (FALSE, FALSE, sizeof (ElectorAction));
  g_autoptr (ElectorRun) run = repeat_actions (self, input, indices, actions);
  g_autofree char *name = NULL;
  ElectorIntervention *last = NULL;
  const ElectorIntervention *past = NULL;
  ElectorBranch *branch = NULL;

  for (guint i = 0; i < actions->len; i++)
    {
      const ElectorAction *action = &g_array_index (actions, ElectorAction, i);
      ElectorIntervention *before = last;

      if (action->done == NULL)
        {
          /* Until the run has forked, the user does not see the branches that Undo and Reset have left. */
          if (self->inputs->forked || number == self->inputs->current)
            self->is_unfit[g_array_index (indices, guint, i)] = action->fault.kind != ELECTOR_FAULT_NONE;
          continue;
        }
      last = share (self, g_array_index (indices, guint, i), before, action->done);
      elector_intervention_unref (before);
      past = i < input->n_past ? last : past;
    }
  name = input->n_shared < actions->len && self->inputs->branches->len > 1
                 && !g_cancellable_is_cancelled (self->cancellable)
             ? make_name (self, input, run, g_array_index (actions, ElectorAction, input->n_shared).done)
             : g_strdup (input->name);
  branch = number == self->inputs->current
               ? make_current (name, run, past)
               : make_other (self, name, last, MAX (input->time, past != NULL ? past->fault.time : 0));
  elector_intervention_unref (last);
  return branch;
}

/* Returns all branches in a scenario with other settings, and adds to report. A cancelled result must be discarded. */
ElectorBranches *
elector_rerun_with_settings (ElectorRerun *self, ElectorScenario *settings, ElectorRerunFlags flags,
                             ElectorRerunReport *report, GCancellable *cancellable)
{
  g_autoptr (GPtrArray) branches = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GPtrArray) made = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_intervention_unref);
  g_autofree gboolean *is_unfit = g_new0 (gboolean, self->interventions->len);
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;
  Replay replay;

  elector_scenario_parts_copy (&parts, settings);
  if ((flags & ELECTOR_RERUN_FOLLOW_LEADER) != 0)
    elector_scenario_parts_follow_leader (&parts);
  elector_rerun_mark_changed (self, &parts);
  g_clear_pointer (&parts.tag, g_free);
  scenario = elector_scenario_new (&parts);
  replay = (Replay) { self, scenario, flags, cancellable, report, made, is_unfit };
  g_ptr_array_set_size (made, (int) self->interventions->len);
  g_ptr_array_set_size (branches, (int) self->branches->len);

  /* The current branch comes first, so that the shared interventions are those of its run. */
  for (guint i = 0; i < branches->len; i++)
    branches->pdata[(self->current + i) % branches->len] = replay_branch (&replay, (self->current + i) % branches->len);
  for (guint i = 0; i < self->interventions->len; i++)
    report->n_unfit += is_unfit[i] ? 1 : 0;
  return elector_rerun_make_tree (self, branches);
}
