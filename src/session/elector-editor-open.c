/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Opens another algorithm as a new document, which inherits only the nodes and the network that the user has set. */

#include "session/elector-editor-private.h"

#include "run/elector-library.h"
#include "run/scenario-preset.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* If a fault sets a property of all links, applies it to network and returns which property. Otherwise returns 0. */
static ElectorChosen
apply_to_network (const ElectorFault *fault, ElectorNetworkConfig *network)
{
  switch (fault->node == ELECTOR_NO_NODE ? fault->kind : ELECTOR_FAULT_NONE)
    {
    case ELECTOR_FAULT_DELAY:
      network->delay = fault->delay;
      return ELECTOR_CHOSEN_DELAY;
    case ELECTOR_FAULT_LOSS:
      network->loss = fault->per_million;
      return ELECTOR_CHOSEN_LOSS;
    case ELECTOR_FAULT_DUPLICATE:
      network->duplicate = fault->per_million;
      return ELECTOR_CHOSEN_DUPLICATE;
    case ELECTOR_FAULT_PACKET_LOSS:
      network->packet_loss = fault->per_million;
      return ELECTOR_CHOSEN_PACKET_LOSS;
    default:
      return 0;
    }
}

/* The network's sliders act on the running cluster, so the user's latest values are among the interventions. */
static ElectorChosen
inherit_network (ElectorRun *run, ElectorChosen chosen, ElectorNetworkConfig *network)
{
  const ElectorNetworkConfig *old = elector_scenario_get_network (elector_run_get_scenario (run));
  g_autoptr (GPtrArray) interventions = elector_intervention_list (elector_run_get_last (run));

  if ((chosen & ELECTOR_CHOSEN_DELAY) != 0)
    network->delay = old->delay;
  if ((chosen & ELECTOR_CHOSEN_LOSS) != 0)
    network->loss = old->loss;
  if ((chosen & ELECTOR_CHOSEN_DUPLICATE) != 0)
    network->duplicate = old->duplicate;
  if ((chosen & ELECTOR_CHOSEN_PACKET_LOSS) != 0)
    network->packet_loss = old->packet_loss;
  for (guint i = 0; i < interventions->len; i++)
    chosen |= apply_to_network (&((const ElectorIntervention *) interventions->pdata[i])->fault, network);
  return chosen;
}

/* Returns the scenario in which protocol starts. context is that of the new run, and its field chosen is updated.
 * During a visit, the settings come from the user's run. */
ElectorScenario *
elector_editor_make_start (ElectorEditor *self, const ElectorProtocol *protocol, ElectorContext *context)
{
  g_auto (ElectorSnapshot) own = { 0 };
  const ElectorContext *before = elector_simulation_copy_own_run (self->simulation, &own);
  const ElectorConfig *old = elector_scenario_get_config (elector_snapshot_get_scenario (&own));
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, protocol, elector_protocol_get_default_size (protocol, ELECTOR_STANDARD_NODES));
  if (context->solution == NULL)
    parts.seed = ELECTOR_OPENING_SEED;
  if (context->solution == NULL || context->document == before->document)
    context->chosen = inherit_network (elector_branch_get_run (own.current), before->chosen, &parts.network);
  if ((context->chosen & ELECTOR_CHOSEN_NODES) != 0)
    elector_config_init (&parts.config, protocol, elector_protocol_clamp_size (protocol, old->n_nodes));
  if ((context->chosen & ELECTOR_CHOSEN_NODES) != 0 && parts.config.n_nodes == old->n_nodes)
    parts.config.ids = old->ids;
  if (context->solution != NULL && protocol->script != NULL)
    parts.config.rules = context->solution_rules;
  return elector_scenario_new (&parts);
}

/* Whether the run has faults that another algorithm can repeat. A recording and a counterexample are scripted for one
 * algorithm. */
static gboolean
can_repeat (ElectorRun *run)
{
  gboolean has_faults = elector_scenario_count_own_faults (elector_run_get_scenario (run)) > 0;

  for (const ElectorIntervention *it = elector_run_get_last (run); it != NULL; it = it->before)
    has_faults |= apply_to_network (&it->fault, &(ElectorNetworkConfig) { 0 }) == 0;
  return has_faults && !elector_run_is_recorded (run) && !elector_scenario_has_hold (elector_run_get_scenario (run));
}

/* Returns the inputs for Repeat the Faults, or NULL. A lesson is scripted for one algorithm too. During the example of
 * a figure, the user is still working on their own run. */
static ElectorRerun *
copy_faults (ElectorSimulation *simulation)
{
  const ElectorContext *context = elector_simulation_get_context (simulation);
  g_autoptr (ElectorBranches) branches = elector_context_is_visit (context, ELECTOR_VISIT_FIGURE)
                                             ? elector_branches_new_from_snapshot (&context->visit->run)
                                             : g_object_ref (elector_simulation_get_branches (simulation));

  if (elector_context_is_visit (context, ELECTOR_VISIT_LESSON)
      || !can_repeat (elector_branch_get_run (elector_branches_get_current (branches))))
    return NULL;
  return elector_rerun_new (branches, FALSE);
}

static void
start_scenario (ElectorEditor *self, ElectorScenario *scenario, ElectorContext *context)
{
  g_auto (ElectorSnapshot) own = { 0 };
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  g_autoptr (ElectorBranches) branches = elector_branches_new_at (run, -1);
  g_autoptr (ElectorRerun) left = NULL;

  if (context->document == elector_simulation_copy_own_run (self->simulation, &own)->document)
    left = g_steal_pointer (&self->left);
  else if (context->solution == NULL)
    left = copy_faults (self->simulation);
  g_clear_pointer (&self->inputs, elector_rerun_unref);
  elector_simulation_open (self->simulation, branches, context);
  self->left = g_steal_pointer (&left);
  if (context->awaits_draft)
    return;
  elector_simulation_set_playing (self->simulation, TRUE);
  if (self->left != NULL)
    g_signal_emit_by_name (self, "restarted");
  if ((context->chosen & ELECTOR_CHOSEN_NODES) != 0
      && elector_scenario_get_config (scenario)->n_nodes
             != elector_scenario_get_config (elector_snapshot_get_scenario (&own))->n_nodes)
    g_signal_emit_by_name (self, "notice", _ ("This algorithm needs another number of nodes"));
}

/* Starts protocol from the beginning, in a context that no step of Undo holds yet. */
void
elector_editor_start (ElectorEditor *self, const ElectorProtocol *protocol, ElectorContext *context)
{
  g_autoptr (ElectorScenario) scenario = elector_editor_make_start (self, protocol, context);

  start_scenario (self, scenario, context);
}

/* Whether the stage shows the user's own run, with neither edited code nor a script of messages. */
static gboolean
shows_plain_run (ElectorEditor *self)
{
  return self->draft == NULL && elector_simulation_get_context (self->simulation)->visit == NULL
         && !elector_scenario_has_hold (elector_simulation_get_scenario (self->simulation));
}

/* Whether the stage runs its algorithm with the default options and timeouts, and with no preset. */
static gboolean
runs_defaults (ElectorEditor *self)
{
  ElectorScenario *scenario = elector_simulation_get_scenario (self->simulation);
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  ElectorConfig defaults;

  elector_config_init (&defaults, config->protocol, config->n_nodes);
  return elector_scenario_get_preset (scenario)->preset == NULL && config->rules == defaults.rules
         && memcmp (config->parameters, defaults.parameters, sizeof defaults.parameters) == 0;
}

/* Opens a registered algorithm with its defaults, unless the user's run has these already. */
void
elector_editor_choose (ElectorEditor *self, const ElectorProtocol *protocol)
{
  g_autoptr (ElectorContext) context = elector_context_new ();

  if (protocol != self->running || !shows_plain_run (self) || !runs_defaults (self))
    elector_editor_start (self, protocol, context);
}

/* Opens a product with its preset, unless the user's run has that preset unchanged. The run inherits nothing, because
 * its figures would otherwise be taken for those of the product. Errors: those of loading the preset's algorithm. */
gboolean
elector_editor_choose_product (ElectorEditor *self, const ElectorSystemPreset *preset, GError **error)
{
  g_autoptr (ElectorContext) context = elector_context_new ();
  ElectorScenario *shown = elector_simulation_get_scenario (self->simulation);
  g_autoptr (ElectorScenario) restored = elector_scenario_new_with_defaults (shown);
  g_autoptr (ElectorScenario) scenario = NULL;

  if (shows_plain_run (self) && elector_scenario_get_product (shown) == preset && restored == NULL)
    return TRUE;
  scenario = elector_scenario_new_preset (preset, ELECTOR_PRESET_MEMBERS, NULL, NULL, error);
  if (scenario != NULL)
    start_scenario (self, scenario, context);
  return scenario != NULL;
}

/* Returns the inputs of the run that the algorithm on the stage has replaced, or NULL if that run has no faults to
 * repeat. Borrowed. */
ElectorRerun *
elector_editor_get_left_run (ElectorEditor *self)
{
  return self->left;
}
