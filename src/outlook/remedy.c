/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "outlook/remedy.h"

#include "core/node-ids.h"
#include "outlook/needs.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Up to so many nodes are named on a button. */
#define MAX_NAMED 3

typedef struct
{
  const ElectorWorld *world;
  GArray *undos; /* of ElectorFault: one for each active fault, the preferred ones first */
  gboolean *chosen;
  ElectorCureGoal goal;
  ElectorAllowance *allowance;
} Search;

static void
add_undo (GArray *undos, ElectorFault fault)
{
  g_array_append_val (undos, fault);
}

/* Links to nodes that are down count too, because these may be recovered. */
static ElectorNetworkConfig
find_worst_link (const ElectorNetwork *network)
{
  ElectorNetworkConfig worst = network->config;

  for (guint i = 0; i < network->n_links; i++)
    {
      const ElectorNetworkConfig *link = &network->links[i].config;

      worst.delay.high = MAX (worst.delay.high, link->delay.high);
      worst.loss = MAX (worst.loss, link->loss);
      worst.packet_loss = MAX (worst.packet_loss, link->packet_loss);
      worst.duplicate = MAX (worst.duplicate, link->duplicate);
    }
  return worst;
}

/* Resets the clocks that are skewed, or those that are only slightly off. */
static void
add_clock_undos (GArray *undos, const ElectorWorld *world, gboolean skewed)
{
  for (guint node = 1; node <= world->config.n_nodes; node++)
    if (world->nodes[node - 1].clock_rate != 0 && elector_world_clock_is_skewed (world, node) == skewed)
      add_undo (undos, (ElectorFault) { .kind = ELECTOR_FAULT_CLOCK,
                                        .node = (ElectorNodeId) node,
                                        .per_million = ELECTOR_PER_MILLION });
}

/* Ending the stalls of the leader alone would help only until the next election, so all end together. */
static void
add_stall_undo (GArray *undos, const ElectorWorld *world)
{
  ElectorNodeSet nodes = { 0 };

  for (guint node = 1; node <= world->config.n_nodes; node++)
    if (elector_world_get_stalls (world, node).duration > 0)
      elector_node_set_add (&nodes, node);
  if (nodes.n > 0)
    add_undo (undos, (ElectorFault) { .kind = ELECTOR_FAULT_STALL,
                                      .node = nodes.n == 1 ? elector_node_set_get_first (&nodes) : ELECTOR_NO_NODE });
}

static GArray *
list_undos (const ElectorWorld *world, ElectorRange usual_delay)
{
  GArray *undos = g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  ElectorNetworkConfig links = find_worst_link (&world->network);
  ElectorNetworkConfig standard;

  /* The scenario itself may have made the network slow. */
  elector_network_config_init (&standard);
  if (usual_delay.high > MAX (standard.delay.high, elector_config_get_delay_bound (&world->config)))
    usual_delay = standard.delay;
  add_clock_undos (undos, world, TRUE);
  add_stall_undo (undos, world);
  if (!elector_network_is_whole (&world->network))
    add_undo (undos, (ElectorFault) { .kind = ELECTOR_FAULT_HEAL });
  if (links.loss > 0)
    add_undo (undos, (ElectorFault) { .kind = ELECTOR_FAULT_LOSS });
  if (links.packet_loss > 0)
    add_undo (undos, (ElectorFault) { .kind = ELECTOR_FAULT_PACKET_LOSS });
  if (links.delay.high > usual_delay.high)
    add_undo (undos, (ElectorFault) { .kind = ELECTOR_FAULT_DELAY, .delay = usual_delay });
  if (links.duplicate > 0)
    add_undo (undos, (ElectorFault) { .kind = ELECTOR_FAULT_DUPLICATE });
  for (guint node = 1; node <= world->config.n_nodes; node++)
    if (elector_world_get_condition (world, (ElectorNodeId) node) == ELECTOR_CONDITION_PAUSED
        && !world->nodes[node - 1].status.is_stalled)
      add_undo (undos, (ElectorFault) { .kind = ELECTOR_FAULT_RESUME, .node = (ElectorNodeId) node });
  for (guint node = 1; node <= world->config.n_nodes; node++)
    if (elector_world_get_condition (world, (ElectorNodeId) node) == ELECTOR_CONDITION_CRASHED)
      add_undo (undos, (ElectorFault) { .kind = ELECTOR_FAULT_RECOVER, .node = (ElectorNodeId) node });
  add_clock_undos (undos, world, FALSE);
  return undos;
}

/* Applies the chosen undos to a fork. Without plays_on, it only asks whether the algorithm's need is met then. */
static gboolean
try_chosen (Search *self, gboolean plays_on)
{
  ElectorTopology topology;
  ElectorWorld fork;
  gboolean works = FALSE;

  elector_allowance_fork (self->allowance, &fork, self->world);
  for (guint i = 0; i < self->undos->len; i++)
    if (self->chosen[i])
      elector_world_apply (&fork, &g_array_index (self->undos, ElectorFault, i));
  self->allowance->n_events -= self->undos->len;
  topology = elector_world_get_lasting_topology (&fork);
  works = elector_need_is_met (&topology) && (!plays_on || elector_world_is_cured (&fork, self->goal, self->allowance));
  elector_world_clear (&fork);
  return works;
}

/* Tries each way to choose n more undos from first on. On success they stay chosen. */
static gboolean
try_subsets (Search *self, guint first, guint n)
{
  if (n == 0)
    return try_chosen (self, TRUE);
  for (guint i = first; i + n <= self->undos->len && !elector_allowance_is_spent (self->allowance); i++)
    {
      self->chosen[i] = TRUE;
      if (try_subsets (self, i + 1, n - 1))
        return TRUE;
      self->chosen[i] = FALSE;
    }
  return FALSE;
}

/* Chooses all undos, and then leaves out each that try_chosen() can do without. */
static gboolean
reduce (Search *self, gboolean plays_on)
{
  for (guint i = 0; i < self->undos->len; i++)
    self->chosen[i] = TRUE;
  if (!try_chosen (self, plays_on))
    return FALSE;
  for (guint i = self->undos->len; i > 0 && !elector_allowance_is_spent (self->allowance); i--)
    {
      self->chosen[i - 1] = FALSE;
      self->chosen[i - 1] = !try_chosen (self, plays_on);
    }
  return plays_on || try_chosen (self, TRUE);
}

/* Half of the allowance goes to the sets in the order of their size. With many active faults these are too many,
 * and the rest goes to reducing the set of all: by the algorithm's need, which is cheap, or else by trials. */
static gboolean
choose (Search *self)
{
  gint64 reserve = self->allowance->n_events / 2;
  gboolean has_tried_all = FALSE;

  self->allowance->n_events -= reserve;
  for (guint n = 1; n <= self->undos->len; n++)
    if (try_subsets (self, 0, n))
      {
        self->allowance->n_events += reserve;
        return TRUE;
      }
  has_tried_all = !elector_allowance_is_spent (self->allowance);
  self->allowance->n_events = MAX (self->allowance->n_events, 0) + reserve;
  return !has_tried_all && (reduce (self, FALSE) || reduce (self, TRUE));
}

GArray *
elector_remedy_find (const ElectorWorld *world, ElectorRange usual_delay, ElectorCureGoal goal,
                     ElectorAllowance *allowance)
{
  g_autoptr (GArray) undos = list_undos (world, usual_delay);
  g_autofree gboolean *chosen = g_new0 (gboolean, undos->len + 1);
  Search search = { world, undos, chosen, goal, allowance };
  GArray *remedy = g_array_new (FALSE, FALSE, sizeof (ElectorFault));

  if (!choose (&search))
    return remedy;
  for (guint i = 0; i < undos->len; i++)
    if (chosen[i])
      add_undo (remedy, g_array_index (undos, ElectorFault, i));
  return remedy;
}

gboolean
elector_remedy_has (const GArray *remedy, ElectorFaultKind kind)
{
  for (guint i = 0; i < remedy->len; i++)
    if (g_array_index (remedy, ElectorFault, i).kind == kind)
      return TRUE;
  return FALSE;
}

static gboolean
is_cured_by_link (const ElectorWorld *world, const GArray *remedy, ElectorFaultKind kind, ElectorLink link,
                  ElectorCureGoal goal, ElectorAllowance *allowance)
{
  ElectorFault reset = elector_fault_make_undo (&(ElectorFault) { .kind = kind, .node = link.from, .peer = link.to },
                                                &world->network.config);
  ElectorWorld fork;
  gboolean works = FALSE;

  elector_allowance_fork (allowance, &fork, world);
  for (guint i = 0; i < remedy->len; i++)
    if (g_array_index (remedy, ElectorFault, i).kind != kind)
      elector_world_apply (&fork, &g_array_index (remedy, ElectorFault, i));
  elector_world_apply (&fork, &reset);
  works = elector_world_is_cured (&fork, goal, allowance);
  elector_world_clear (&fork);
  return works;
}

ElectorFaultKind
elector_remedy_get_loss (const GArray *remedy)
{
  return elector_remedy_has (remedy, ELECTOR_FAULT_PACKET_LOSS) ? ELECTOR_FAULT_PACKET_LOSS : ELECTOR_FAULT_LOSS;
}

const ElectorLinkConfig *
elector_remedy_find_link (const ElectorWorld *world, const GArray *remedy, ElectorFaultKind kind, ElectorCureGoal goal,
                          ElectorAllowance *allowance)
{
  const ElectorNetwork *network = &world->network;

  for (guint i = 0; i < network->n_links && elector_remedy_has (remedy, kind); i++)
    {
      const ElectorLinkConfig *link = &network->links[i];
      gboolean is_worse = kind == ELECTOR_FAULT_DELAY ? link->config.delay.high > network->config.delay.high
                                                      : elector_network_config_get_share (&link->config, kind)
                                                            > elector_network_config_get_share (&network->config, kind);

      if (is_worse && !elector_allowance_is_spent (allowance)
          && is_cured_by_link (world, remedy, kind, link->link, goal, allowance))
        return link;
    }
  return NULL;
}

/* --- Words --- */

GStrv
elector_outlook_list_remedy (const ElectorOutlook *self, const ElectorConfig *config)
{
  GStrv faults = g_new0 (char *, self->remedy->len + 1);

  for (guint i = 0; i < self->remedy->len; i++)
    faults[i] = elector_fault_format (&g_array_index (self->remedy, ElectorFault, i), config);
  return faults;
}

static char *
format_for_nodes (const GArray *remedy, ElectorFaultKind kind, const ElectorConfig *config)
{
  gboolean resumes = kind == ELECTOR_FAULT_RESUME;
  ElectorNodeSet nodes = { 0 };
  g_autofree char *list = NULL;

  for (guint i = 0; i < remedy->len; i++)
    if (g_array_index (remedy, ElectorFault, i).kind == kind)
      elector_node_set_add (&nodes, g_array_index (remedy, ElectorFault, i).node);
  if (nodes.n > MAX_NAMED)
    return g_strdup_printf (resumes ? _ ("Resume %u Nodes") : _ ("Recover %u Nodes"), nodes.n);
  list = elector_node_set_format (&nodes, config, MAX_NAMED);
  return g_strdup_printf (resumes ? g_dngettext (GETTEXT_PACKAGE, "Resume Node %s", "Resume Nodes %s", nodes.n)
                                  : g_dngettext (GETTEXT_PACKAGE, "Recover Node %s", "Recover Nodes %s", nodes.n),
                          list);
}

char *
elector_outlook_format_remedy (const ElectorOutlook *self, const ElectorConfig *config)
{
  static const struct
  {
    ElectorFaultKind kind;
    const char *label; /* NULL: it names nodes */
  } commands[] = {
    { ELECTOR_FAULT_HEAL, N_ ("Heal") },
    { ELECTOR_FAULT_LOSS, N_ ("Stop Message Loss") },
    { ELECTOR_FAULT_PACKET_LOSS, N_ ("Stop Packet Loss") },
    { ELECTOR_FAULT_DELAY, N_ ("Reset the Delay") },
    { ELECTOR_FAULT_DUPLICATE, N_ ("Stop the Duplication") },
    { ELECTOR_FAULT_CLOCK, N_ ("Reset the Clock Rate") },
    { ELECTOR_FAULT_STALL, N_ ("Stop the Stalls") },
    { ELECTOR_FAULT_RESUME, NULL },
    { ELECTOR_FAULT_RECOVER, NULL },
  };
  g_autoptr (GPtrArray) parts = g_ptr_array_new_null_terminated (1, g_free, TRUE);

  for (guint i = 0; i < G_N_ELEMENTS (commands); i++)
    if (elector_remedy_has (self->remedy, commands[i].kind))
      g_ptr_array_add (parts, commands[i].label != NULL ? g_strdup (_ (commands[i].label))
                                                        : format_for_nodes (self->remedy, commands[i].kind, config));
  if (parts->len == 2)
    return g_strdup_printf (C_ ("list", "%s and %s"), (char *) parts->pdata[0], (char *) parts->pdata[1]);
  return parts->len > 0 ? g_strjoinv (", ", (char **) parts->pdata) : NULL;
}
