/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The three operations that replace the run: change, open and visit. Each is one step of Undo, and so is Back. */

#include "session/elector-simulation-private.h"

#include "run/scenario-point.h"

/* Borrowed, and not to be modified. */
ElectorContext *
elector_simulation_get_context (ElectorSimulation *self)
{
  return elector_branches_get_context (self->branches);
}

/* Replaces the context by a copy, and returns the copy for the caller to modify at once. This adds no step of Undo and
 * emits no signal, so it suits only a field that the caller alone follows. Borrowed. */
ElectorContext *
elector_simulation_amend_context (ElectorSimulation *self)
{
  g_autoptr (ElectorContext) context = elector_context_copy (elector_simulation_get_context (self));

  elector_branches_set_context (self->branches, context, FALSE);
  return elector_simulation_get_context (self);
}

/* Gives the same run another context, as a step of Undo. */
void
elector_simulation_set_context (ElectorSimulation *self, ElectorContext *context)
{
  elector_branches_set_context (self->branches, context, TRUE);
  g_signal_emit_by_name (self, "context-changed");
}

/* All that is done until elector_simulation_end_step() is one step of Undo. Without can_undo, it joins the last step.
 */
void
elector_simulation_begin_step (ElectorSimulation *self, gboolean can_undo)
{
  elector_branches_begin_group (self->branches, can_undo);
}

void
elector_simulation_end_step (ElectorSimulation *self)
{
  elector_branches_end_group (self->branches);
}

static void
replace (ElectorSimulation *self, ElectorBranches *branches, ElectorContext *context)
{
  elector_branches_replace (self->branches, branches, context);
  elector_simulation_watch (self);
}

static const ElectorConfig *
get_config (ElectorBranch *branch)
{
  return elector_scenario_get_config (elector_run_get_scenario (elector_branch_get_run (branch)));
}

/* --- Change --- */

/* A change leaves the title and the description in the user's own file alone, because saving would otherwise delete
 * them. Only bundled scenarios have a tag. */
static ElectorRerun *
copy_inputs (ElectorBranches *branches, const ElectorContext *context)
{
  const ElectorDocumentState *document = context->document;
  ElectorScenario *scenario =
      elector_run_get_scenario (elector_branch_get_run (elector_branches_get_current (branches)));
  gboolean was_read = document->file != NULL || document->name != NULL || document->is_recovered;

  return elector_rerun_new (branches,
                            context->visit == NULL && was_read && elector_scenario_get_tag (scenario) == NULL);
}

/* Returns the inputs of all branches, to be replayed after a change. */
ElectorRerun *
elector_simulation_copy_inputs (ElectorSimulation *self)
{
  return copy_inputs (self->branches, elector_simulation_get_context (self));
}

/* Shows a replay of the run with other settings or other code. The document or the visit stays, and playback goes on.
 */
void
elector_simulation_change (ElectorSimulation *self, ElectorBranches *branches)
{
  g_autoptr (ElectorContext) context = elector_context_copy (elector_simulation_get_context (self));
  const ElectorConfig *old = get_config (elector_branches_get_current (self->branches));
  const ElectorConfig *config = get_config (elector_branches_get_current (branches));

  if (config->protocol == old->protocol)
    {
      context->has_settings = TRUE;
      if (config->n_nodes != old->n_nodes || config->ids != old->ids) /* The table of ids has the sites too. */
        context->chosen |= ELECTOR_CHOSEN_NODES;
    }
  replace (self, branches, context);
  elector_simulation_rebase (self);
  elector_simulation_schedule (self);
}

/* --- Open --- */

/* Shows a document at the cursor of its current branch, paused. If it takes long to reach that cursor, the simulation
 * stops on the way. */
void
elector_simulation_open (ElectorSimulation *self, ElectorBranches *branches, ElectorContext *context)
{
  elector_simulation_set_playing (self, FALSE);
  replace (self, branches, context);
}

/* Opens a scenario as a new document. */
void
elector_simulation_set_scenario (ElectorSimulation *self, ElectorScenario *scenario)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  g_autoptr (ElectorBranches) branches = elector_branches_new_at (run, -1);
  g_autoptr (ElectorContext) context = elector_context_new ();

  if (self->branches == NULL)
    elector_simulation_begin (self, branches, context);
  else
    elector_simulation_open (self, branches, context);
}

/* --- Visit --- */

/* Shows a run at a time, paused, while the user's run waits. A negative time is the start. It takes over visit and run.
 * A visit that begins during another visit leads back to the same run. */
void
elector_simulation_visit (ElectorSimulation *self, ElectorVisit *visit, ElectorRun *taken, ElectorTime time)
{
  g_autoptr (ElectorRun) run = taken;
  g_autoptr (ElectorBranches) branches = elector_branches_new_at (run, time);
  g_autoptr (ElectorContext) context = NULL;
  const ElectorVisit *before = elector_simulation_get_context (self)->visit;
  GObject *draft = elector_simulation_get_context (self)->draft;

  visit->was_playing = before != NULL ? before->was_playing : self->playing;
  elector_simulation_set_playing (self, FALSE);
  visit->context = g_object_ref (elector_simulation_copy_own_run (self, &visit->run));
  visit->shares_code = visit->kind == ELECTOR_VISIT_FAILURE
                       && ((before != NULL && before->shares_code)
                           || get_config (visit->run.current)->protocol
                                  == get_config (elector_branches_get_current (branches))->protocol);
  if (visit->page == NULL && before != NULL)
    visit->page = before->page;
  context = elector_context_new_for_visit (visit);
  if (visit->shares_code)
    g_set_object (&context->draft, draft != NULL ? draft : visit->context->draft);
  elector_branches_pin (self->branches, elector_branch_get_run (visit->run.current));
  replace (self, branches, context);
}

/* Sets snapshot to the user's run, which is on the stage or waits for the end of a visit. Returns its context,
 * borrowed. */
ElectorContext *
elector_simulation_copy_own_run (ElectorSimulation *self, ElectorSnapshot *snapshot)
{
  const ElectorVisit *visit = elector_simulation_get_context (self)->visit;

  if (visit == NULL)
    {
      elector_snapshot_take (snapshot, self->branches);
      return elector_simulation_get_context (self);
    }
  elector_snapshot_set (snapshot, &visit->run);
  return visit->context;
}

/* Ends the visit, if there is one. The editor then replays the user's run if its draft was edited meanwhile. */
void
elector_simulation_go_back (ElectorSimulation *self)
{
  g_autoptr (ElectorContext) left = g_object_ref (elector_simulation_get_context (self));
  g_autoptr (ElectorContext) context = NULL;
  g_autoptr (ElectorBranches) branches = NULL;

  if (left->visit == NULL)
    return;
  branches = elector_branches_new_from_snapshot (&left->visit->run);
  context = elector_context_copy (left->visit->context);
  g_set_object (&context->solution, left->solution); /* The user may have left the assignment. */
  if (left->visit->shares_code && g_set_object (&context->draft, left->draft) && left->draft == NULL)
    {
      /* The user has reverted the code, so no draft is left for the editor to replay. */
      g_autoptr (ElectorRerun) inputs = copy_inputs (branches, context);

      g_object_unref (branches);
      branches = elector_rerun_make_branches (inputs, self->state.config->protocol, self->state.config->rules);
    }
  elector_simulation_open (self, branches, context);
  elector_simulation_set_playing (self, left->visit->was_playing);
}

/* Returns what the scenario asks the user to do. Returns NULL if that is carried out at the cursor,
 * or the user has closed the instruction. A visit and a Showdown are not the user's own run. */
const char *
elector_simulation_get_instruction (ElectorSimulation *self)
{
  const ElectorContext *context = elector_simulation_get_context (self);
  ElectorScenario *scenario = elector_simulation_get_scenario (self);
  ElectorDocumentState *document = context->document;
  int aim = elector_scenario_get_aim (scenario);

  if (context->visit != NULL || self->group != NULL || document->is_instruction_closed)
    return NULL;
  /* A change of the settings drops the point, so the document keeps an instruction that is open. */
  if (aim >= 0)
    {
      document->instruction = g_intern_string (elector_scenario_get_point_text (scenario));
      document->aim = (ElectorProperty) aim;
    }
  if (self->state.judge.breaks[document->aim] > 0)
    document->instruction = NULL;
  return document->instruction;
}
