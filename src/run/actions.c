/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Other settings elect another leader, at another time. So a permutation maps the nodes of the old run to those of the
 * new one. Before an action that concerns the leader of either run, two of its entries are swapped so that the old
 * leader maps to the new one. If nobody leads yet, the action waits, and all later ones are delayed by as much.
 *
 * With another number of nodes, each node first maps to the node with its id, or to none. */

#include "run/actions.h"

#include "core/node-ids.h"
#include "core/sites.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define WAITING_EVENTS_MAX 100000
#define WAITING_TIMEOUTS 20

/* A notice names at most so many causes of skipped actions. */
#define CAUSES_MAX 2

typedef struct
{
  ElectorRun *run;
  const ElectorWorld *world;
  const ElectorConfig *before;
  GCancellable *cancellable;
  const ElectorAction *actions;
  guint n_actions;
  ElectorNodeId map[ELECTOR_MAX_NODES + 1];
} Replay;

/* Returns FALSE if it has stopped early. */
static gboolean
advance (Replay *self, ElectorTime time)
{
  do
    if (self->world->n_events > ELECTOR_ACTIONS_EVENTS_MAX || g_cancellable_is_cancelled (self->cancellable))
      return FALSE;
  while (elector_run_step (self->run, time));
  elector_run_advance (self->run, time);
  return self->world->error == NULL;
}

/* Returns the newest leader on the side of a node, or 0. Without a node, all sides count. */
static ElectorNodeId
find_leader_beside (const ElectorWorld *world, ElectorNodeId node)
{
  ElectorTopology topology = elector_world_get_topology (world);

  return elector_topology_find_fault_leader (&topology, node);
}

/* Looks ahead in a copy, so that waiting in vain takes no time of the run. The others get to hear of a new leader
 * first, if it lasts that long. */
static void
await_leader (Replay *self, ElectorNodeId node)
{
  ElectorTime limit = self->world->time + WAITING_TIMEOUTS * elector_config_get_leader_timeout (&self->world->config);
  ElectorTime time = self->world->time;
  gboolean is_elected = FALSE;
  ElectorWorld ahead = { 0 };

  elector_world_copy (&ahead, self->world);
  for (guint i = 0;
       i < WAITING_EVENTS_MAX && !g_cancellable_is_cancelled (self->cancellable) && elector_world_step (&ahead, limit);
       i++)
    if (find_leader_beside (&ahead, node) != ELECTOR_NO_NODE && elector_world_get_next_time (&ahead) > ahead.time)
      {
        time = ahead.time;
        limit = is_elected ? limit : time + 2 * ahead.network.config.delay.high;
        is_elected = TRUE;
      }
  elector_world_clear (&ahead);
  advance (self, time);
}

/* Whether an action is aimed at sites: a partition that divides none, or one of several at once in the same site. */
static gboolean
is_for_site (const Replay *self, guint index)
{
  const ElectorConfig *config = self->before;
  const ElectorFault *fault = &self->actions[index].fault;

  if (elector_config_count_sites (config) == 0)
    return FALSE;
  for (guint i = 0; fault->groups != NULL && i < config->n_nodes; i++)
    for (guint k = 0; k < i; k++)
      if (fault->groups[i] != fault->groups[k]
          && elector_config_get_site (config, i + 1) == elector_config_get_site (config, k + 1))
        return FALSE;
  for (guint i = MAX (index, 1) - 1; fault->kind == ELECTOR_FAULT_CRASH && i < MIN (index + 2, self->n_actions); i++)
    {
      const ElectorFault *other = &self->actions[i].fault;

      if (i != index && other->time == fault->time && other->kind == fault->kind
          && elector_config_get_site (config, other->node) == elector_config_get_site (config, fault->node))
        return TRUE;
    }
  return fault->groups != NULL;
}

/* If an action undoes an earlier one, gives fault the nodes that this has struck. */
static gboolean
follow_undone (const Replay *self, guint index, const ElectorFault *repeated, ElectorFault *fault)
{
  for (guint i = index; i > 0 && fault->node != ELECTOR_NO_NODE; i--)
    {
      const ElectorFault *earlier = &self->actions[i - 1].fault;
      gboolean is_reversed = earlier->node == fault->peer && earlier->peer == fault->node;

      if (self->actions[i - 1].done != NULL
          && (is_reversed || (earlier->node == fault->node && earlier->peer == fault->peer))
          && elector_fault_make_undo (earlier, &self->world->network.config).kind == fault->kind)
        {
          fault->node = is_reversed ? repeated[i - 1].peer : repeated[i - 1].node;
          fault->peer = is_reversed ? repeated[i - 1].node : repeated[i - 1].peer;
          return TRUE;
        }
    }
  return FALSE;
}

/* Updates the permutation for an action. Returns FALSE if it has struck a leader, and there is none now. */
static gboolean
match_leaders (Replay *self, const ElectorAction *action)
{
  const ElectorFault *fault = &action->fault;
  gboolean strikes = fault->node == action->leader || fault->peer == action->leader || fault->groups != NULL;
  ElectorNodeId before = self->map[action->leader];
  ElectorNodeId leader = ELECTOR_NO_NODE;

  if (action->leader == ELECTOR_NO_NODE
      || (before != ELECTOR_NO_NODE && elector_status_leads (&self->world->nodes[before - 1].status)))
    return TRUE;
  if (strikes && find_leader_beside (self->world, before) == ELECTOR_NO_NODE)
    await_leader (self, before);
  leader = find_leader_beside (self->world, before);
  if (leader == ELECTOR_NO_NODE || (!strikes && self->map[fault->node] != leader && self->map[fault->peer] != leader))
    return !strikes;
  for (guint node = 1; node <= self->before->n_nodes; node++)
    if (self->map[node] == leader)
      self->map[node] = before;
  self->map[action->leader] = leader;
  return TRUE;
}

gboolean
elector_fault_map_nodes (ElectorFault *fault, const ElectorNodeId *map, guint n_before, guint n_after, guint16 *groups)
{
  gboolean fits = (fault->node == ELECTOR_NO_NODE || map[fault->node] != ELECTOR_NO_NODE)
                  && (fault->peer == ELECTOR_NO_NODE || map[fault->peer] != ELECTOR_NO_NODE);
  guint16 moved[ELECTOR_MAX_NODES] = { 0 };
  guint16 sizes[ELECTOR_MAX_NODES + 1] = { 0 };
  guint16 largest = 0;

  fault->node = map[fault->node];
  fault->peer = map[fault->peer];
  if (fault->groups == NULL)
    return fits;
  for (guint i = 0; i < n_before && !fault->isolates; i++)
    if (++sizes[fault->groups[i]] > sizes[largest])
      largest = fault->groups[i];
  for (guint i = 0; i < n_after; i++)
    moved[i] = largest;
  for (guint i = 0; i < n_before; i++)
    if (map[i + 1] != ELECTOR_NO_NODE)
      moved[map[i + 1] - 1] = fault->groups[i];
  if (fault->isolates)
    memcpy (groups, moved, sizeof moved);
  else
    elector_groups_number (moved, n_after, groups);
  fault->groups = groups;
  return fits;
}

ElectorRun *
elector_actions_repeat (GArray *actions, const ElectorConfig *before, ElectorScenario *scenario,
                        gboolean follows_leader, const char **notice, GCancellable *cancellable)
{
  ElectorRun *run = elector_run_new (scenario);
  Replay self = { run, elector_run_get_world (run), before, cancellable, (gconstpointer) actions->data, actions->len };
  const ElectorConfig *config = &self.world->config;
  g_autofree ElectorFault *repeated = g_new0 (ElectorFault, actions->len);
  ElectorNodeId same[ELECTOR_MAX_NODES + 1] = { 0 };
  guint16 groups[ELECTOR_MAX_NODES];
  ElectorTime delay = 0;

  for (guint node = 1; node <= before->n_nodes; node++)
    self.map[node] = same[node] = config->n_nodes == before->n_nodes
                                      ? (ElectorNodeId) node
                                      : elector_config_find_id (config, elector_config_get_id (before, node));
  for (guint i = 0; i < actions->len && self.world->error == NULL; i++)
    {
      ElectorAction *action = &g_array_index (actions, ElectorAction, i);
      gboolean has_missed = FALSE;
      gboolean fits = TRUE;

      repeated[i] = action->fault;
      if (action->fault.kind == ELECTOR_FAULT_NONE)
        continue;
      if (!advance (&self, action->fault.time + delay) && self.world->error == NULL)
        *notice = _ ("The run is too long to replay with these settings, so your last actions come earlier.");
      if (!follows_leader || !follow_undone (&self, i, repeated, &repeated[i]))
        {
          gboolean follows = follows_leader && !is_for_site (&self, i);

          has_missed = follows && !match_leaders (&self, action);
          fits = elector_fault_map_nodes (&repeated[i], follows ? self.map : same, before->n_nodes, config->n_nodes,
                                          groups);
        }
      delay = self.world->time - action->fault.time;
      if (fits && elector_run_repeat (run, &repeated[i]))
        action->done = elector_run_get_last (run);
      if (action->done != NULL && has_missed)
        {
          *notice =
              _ ("No leader was elected in time, so your action on the leader has struck a node that does not lead.");
          elector_run_get_last (run)->leader = self.map[action->leader]; /* The next replay tries again. */
        }
    }
  return run;
}

/* --- Skipped actions --- */

char *
elector_actions_describe_skipped (ElectorRun *run)
{
  g_autoptr (ElectorScenario) inputs = elector_run_copy_inputs (run, &(ElectorPlace) { ELECTOR_NEVER, 0 });
  g_autoptr (GPtrArray) causes = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  g_autofree char *text = NULL;
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (inputs, &n_faults);
  guint n_skipped = 0;

  for (guint i = 0; i < n_faults; i++)
    {
      g_autoptr (GError) cause = NULL;

      if (elector_fault_check_support (&faults[i], elector_scenario_get_config (inputs), &cause))
        continue;
      n_skipped++;
      if (causes->len < CAUSES_MAX && !g_ptr_array_find_with_equal_func (causes, cause->message, g_str_equal, NULL))
        g_ptr_array_add (causes, g_strdup (cause->message));
    }
  if (n_skipped == 0)
    return NULL;
  text = g_strjoinv ("; ", (char **) causes->pdata);
  /* Translators: %s is the cause, like "the algorithm answers no reads" */
  return g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE, "%u action is skipped: %s", "%u actions are skipped: %s", n_skipped), n_skipped,
      text);
}

/* --- Delay, loss and stalls --- */

gboolean
elector_fault_sets_conditions (const ElectorFault *fault)
{
  return fault->kind == ELECTOR_FAULT_DELAY || fault->kind == ELECTOR_FAULT_LOSS
         || fault->kind == ELECTOR_FAULT_DUPLICATE || fault->kind == ELECTOR_FAULT_STALL
         || fault->kind == ELECTOR_FAULT_PACKET_LOSS;
}

static void
add_link (GArray *faults, const ElectorLinkConfig *own, const ElectorNetworkConfig *common)
{
  ElectorFault settings[] = { { .kind = ELECTOR_FAULT_DELAY, .delay = own->config.delay },
                              { .kind = ELECTOR_FAULT_LOSS, .per_million = own->config.loss },
                              { .kind = ELECTOR_FAULT_DUPLICATE, .per_million = own->config.duplicate },
                              { .kind = ELECTOR_FAULT_PACKET_LOSS, .per_million = own->config.packet_loss } };

  for (gsize i = 0; i < G_N_ELEMENTS (settings); i++)
    {
      settings[i].node = own->link.from;
      settings[i].peer = own->link.to;
      settings[i].one_way = TRUE;
    }
  g_array_append_vals (faults, settings, G_N_ELEMENTS (settings) - (own->config.packet_loss == common->packet_loss));
}

void
elector_scenario_parts_init_conditions (ElectorScenarioParts *parts, ElectorScenario *scenario, guint n_nodes,
                                        const ElectorState *state)
{
  g_autoptr (ElectorScenario) resized = elector_scenario_new_resized (scenario, n_nodes);
  const ElectorNetwork *network = &state->network;
  gboolean are_alike = TRUE;

  elector_scenario_parts_copy (parts, resized);
  parts->network.delay = network->config.delay;
  parts->network.loss = network->config.loss;
  parts->network.duplicate = network->config.duplicate;
  parts->network.packet_loss = network->config.packet_loss;
  for (guint i = 0; i < network->n_links; i++)
    if (MAX (network->links[i].link.from, network->links[i].link.to) <= n_nodes)
      add_link (parts->faults, &network->links[i], &network->config);
  for (guint i = 1; i < network->n_nodes; i++)
    are_alike &= elector_stalls_equal (state->nodes[i].stalls, state->nodes[0].stalls);
  for (guint i = 0; i < (are_alike ? 1 : MIN (n_nodes, network->n_nodes)); i++)
    {
      ElectorFault stall = { .kind = ELECTOR_FAULT_STALL, .stalls = state->nodes[i].stalls };

      stall.node = are_alike ? ELECTOR_NO_NODE : (ElectorNodeId) (i + 1);
      if (stall.stalls.duration > 0)
        g_array_append_val (parts->faults, stall);
    }
}
