/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The part of a world's future that its list of faults does not fix: faults that wait for a node with their role, and
 * the ends of faults that last for a time.
 *
 * The end of a fault undoes that fault alone. So while one lasts, the agenda also holds those that overlap with it: a
 * node stays down, and a link stays cut, until the last of them has ended. Partitions and isolations are layers, and
 * the groups are what the remaining layers make in their order.
 *
 * Only the world resolves roles, because an intervention or another seed changes who leads. The search and the model
 * checker copy each resolved fault from ElectorWorld.applied, so they never see a role or a duration. */

#include "base/intern.h"
#include "sim/world-private.h"

#include <string.h>

typedef struct
{
  ElectorFault fault; /* A cut has an entry for each direction. */
  guint index;        /* in the world's list, if it waits; otherwise ELECTOR_NOT_LISTED */
  ElectorTime end;    /* or ELECTOR_NEVER */
} Entry;

static guint
count_entries (const ElectorWorld *self)
{
  return self->agenda != NULL ? self->agenda->len : 0;
}

static Entry *
get_entry (const ElectorWorld *self, guint i)
{
  return &g_array_index (self->agenda, Entry, i);
}

static gboolean
is_waiting (const Entry *entry)
{
  return entry->index != ELECTOR_NOT_LISTED;
}

static void
add_entry (ElectorWorld *self, const ElectorFault *fault, guint index, ElectorTime end)
{
  Entry entry = { *fault, index, end };

  if (self->agenda == NULL)
    self->agenda = g_array_new (FALSE, FALSE, sizeof (Entry));
  if (fault->groups != NULL)
    entry.fault.groups = elector_intern (fault->groups, self->config.n_nodes * sizeof *fault->groups);
  g_array_append_val (self->agenda, entry);
}

ElectorRoles
elector_world_find_roles (const ElectorWorld *self)
{
  ElectorTopology topology = elector_world_get_topology (self);

  return elector_topology_find_roles (&topology);
}

/* --- Faults in force --- */

static ElectorFaultKind
get_undo (const ElectorFault *fault)
{
  return elector_fault_make_undo (fault, &(ElectorNetworkConfig) { 0 }).kind;
}

/* Whether the state that a fault brings about exists. */
static gboolean
is_in_force (const ElectorWorld *self, const ElectorFault *fault)
{
  switch ((int) get_undo (fault))
    {
    case ELECTOR_FAULT_RECOVER:
      return elector_world_get_condition (self, fault->node) == ELECTOR_CONDITION_CRASHED;
    case ELECTOR_FAULT_RESUME:
      return elector_world_get_condition (self, fault->node) == ELECTOR_CONDITION_PAUSED
             && !self->nodes[fault->node - 1].status.is_stalled;
    case ELECTOR_FAULT_RESTORE:
      return elector_network_is_cut (&self->network, fault->node, fault->peer);
    default:
      return fault->kind == ELECTOR_FAULT_PARTITION;
    }
}

/* Returns the first entry that keeps up the same state as fault, or G_MAXUINT. */
static guint
find_overlap (const ElectorWorld *self, const ElectorFault *fault)
{
  for (guint i = 0; i < count_entries (self); i++)
    {
      const Entry *entry = get_entry (self, i);

      if (!is_waiting (entry) && get_undo (&entry->fault) == get_undo (fault) && entry->fault.node == fault->node
          && entry->fault.peer == fault->peer)
        return i;
    }
  return G_MAXUINT;
}

/* Notes a fault on one node, one direction of a link, or the groups, before it strikes. Returns whether it overlaps
 * with one that will end. */
static gboolean
note_part (ElectorWorld *self, const ElectorFault *fault, ElectorTime end)
{
  gboolean overlaps = find_overlap (self, fault) != G_MAXUINT;

  if (!overlaps && end == ELECTOR_NEVER)
    return FALSE;
  if (!overlaps && fault->kind == ELECTOR_FAULT_PARTITION)
    add_entry (self, &(ElectorFault) { .kind = ELECTOR_FAULT_PARTITION, .groups = self->network.groups },
               ELECTOR_NOT_LISTED, ELECTOR_NEVER);
  if (overlaps || fault->kind == ELECTOR_FAULT_PARTITION || !is_in_force (self, fault))
    add_entry (self, fault, ELECTOR_NOT_LISTED, end);
  return overlaps;
}

static gboolean
note (ElectorWorld *self, const ElectorFault *fault)
{
  ElectorTime end = fault->duration > 0 ? self->time + fault->duration : ELECTOR_NEVER;
  ElectorFault back = { .kind = ELECTOR_FAULT_CUT, .node = fault->peer, .peer = fault->node };
  gboolean overlaps = note_part (self, fault, end);

  if (fault->kind == ELECTOR_FAULT_CUT && !fault->one_way)
    overlaps |= note_part (self, &back, end);
  return overlaps;
}

/* Forgets the faults that something else has ended, and the whole agenda once nothing in it is to come. */
static void
prune (ElectorWorld *self, gboolean has_healed)
{
  gboolean has_future = FALSE;

  for (guint i = count_entries (self); i > 0; i--)
    {
      const Entry *entry = get_entry (self, i - 1);

      if (!is_waiting (entry)
          && (entry->fault.kind == ELECTOR_FAULT_PARTITION ? has_healed : !is_in_force (self, &entry->fault)))
        g_array_remove_index (self->agenda, i - 1);
      else
        has_future |= is_waiting (entry) || entry->end != ELECTOR_NEVER;
    }
  if (!has_future)
    g_clear_pointer (&self->agenda, g_array_unref);
}

/* Lets a fault without roles happen now. index is its place in the world's list, or ELECTOR_NOT_LISTED. Sets *counts
 * if it has an effect now, or prolongs another. */
static gboolean
strike (ElectorWorld *self, const ElectorFault *fault, guint index, gboolean *counts)
{
  ElectorFault plain = *fault;
  guint n_before = count_entries (self);
  gboolean happened = FALSE;

  if (self->error != NULL || MAX (fault->node, fault->peer) > self->config.n_nodes)
    return FALSE;
  *counts = note (self, fault);
  plain.duration = 0;
  elector_fault_settle_isolation (&plain, &self->network);
  happened = elector_world_apply_plain (self, &plain, index);
  *counts |= happened;
  /* A run does not record an intervention without effect, so that must leave no trace. */
  if (!happened && index == ELECTOR_NOT_LISTED && self->agenda != NULL)
    g_array_set_size (self->agenda, n_before);
  prune (self, happened && fault->kind == ELECTOR_FAULT_HEAL);
  return happened;
}

/* Lets a fault happen now (its own time is not looked at). Returns FALSE when it changes nothing, like the crash of a
 * node that is down or not there, or the loss of a message that is not on its way. */
gboolean
elector_world_apply (ElectorWorld *self, const ElectorFault *fault)
{
  ElectorFault bound;

  if (self->agenda == NULL && elector_faults_are_plain (fault, 1) && !fault->isolates)
    return elector_world_apply_plain (self, fault, ELECTOR_NOT_LISTED);
  bound = *fault;
  return elector_fault_bind (&bound, &self->config, elector_world_find_roles (self))
         && strike (self, &bound, ELECTOR_NOT_LISTED, &(gboolean) { FALSE });
}

/* --- The ends of faults --- */

static ElectorFault
make_regrouping (const ElectorWorld *self)
{
  guint n = self->config.n_nodes;
  g_autofree guint16 *groups = g_new0 (guint16, n);
  ElectorNetwork network = { .n_nodes = n, .groups = groups };
  gboolean is_whole = TRUE;

  for (guint i = 0; i < count_entries (self); i++)
    {
      ElectorFault layer = get_entry (self, i)->fault;

      if (is_waiting (get_entry (self, i)) || layer.kind != ELECTOR_FAULT_PARTITION)
        continue;
      elector_fault_settle_isolation (&layer, &network);
      elector_groups_number (layer.groups, n, groups);
    }
  for (guint i = 1; i < n; i++)
    is_whole &= groups[i] == groups[0];
  /* "heal" would also restore the links that are cut. */
  if (is_whole && self->network.n_cuts == 0)
    return (ElectorFault) { .kind = ELECTOR_FAULT_HEAL };
  return (ElectorFault) { .kind = ELECTOR_FAULT_PARTITION, .groups = elector_intern (groups, n * sizeof *groups) };
}

/* Removes an entry that has come to its end. Returns whether no other keeps its state up. */
static gboolean
remove_entry (ElectorWorld *self, guint i)
{
  ElectorFault fault = get_entry (self, i)->fault;

  g_array_remove_index (self->agenda, i);
  return find_overlap (self, &fault) == G_MAXUINT;
}

static gboolean
end_fault (ElectorWorld *self, guint i)
{
  const Entry entry = *get_entry (self, i);
  ElectorFault undo = elector_fault_make_undo (&entry.fault, &self->network.config);
  gboolean is_over = remove_entry (self, i);
  const Entry *next = i < count_entries (self) ? get_entry (self, i) : NULL;
  gboolean happened = FALSE;

  if (entry.fault.kind == ELECTOR_FAULT_PARTITION)
    undo = make_regrouping (self);
  else if (entry.fault.kind == ELECTOR_FAULT_CUT)
    {
      /* Both directions are restored in one event. */
      gboolean has_back = is_over && next != NULL && next->end == entry.end && next->fault.kind == ELECTOR_FAULT_CUT
                          && next->fault.node == undo.peer && next->fault.peer == undo.node;

      undo.one_way = !has_back || !remove_entry (self, i);
    }
  if (is_over || entry.fault.kind == ELECTOR_FAULT_PARTITION)
    happened = elector_world_apply_plain (self, &undo, ELECTOR_NOT_LISTED);
  prune (self, FALSE);
  return happened;
}

/* --- What comes next --- */

/* Returns the first entry that ends, or G_MAXUINT. */
static guint
find_next_end (const ElectorWorld *self)
{
  guint first = G_MAXUINT;

  for (guint i = 0; i < count_entries (self); i++)
    if (get_entry (self, i)->end < (first != G_MAXUINT ? get_entry (self, first)->end : ELECTOR_NEVER))
      first = i;
  return first;
}

/* Returns the first waiting fault whose roles have holders, or G_MAXUINT. */
static guint
find_ready (const ElectorWorld *self)
{
  for (guint i = 0; i < count_entries (self); i++)
    if (is_waiting (get_entry (self, i))
        && elector_fault_has_holders (&get_entry (self, i)->fault, elector_world_find_roles (self)))
      return i;
  return G_MAXUINT;
}

/* When the agenda has something to do next, or ELECTOR_NEVER. */
ElectorTime
elector_world_get_agenda_time (const ElectorWorld *self)
{
  guint ending = find_next_end (self);

  if (find_ready (self) != G_MAXUINT)
    return self->time;
  return ending != G_MAXUINT ? MAX (get_entry (self, ending)->end, self->time) : ELECTOR_NEVER;
}

static gboolean
apply_listed (ElectorWorld *self, ElectorFault fault, guint index)
{
  ElectorRoles roles = fault.roles != 0 ? elector_world_find_roles (self) : (ElectorRoles) { 0 };
  gboolean counts = FALSE;
  gboolean happened = FALSE;

  if (!elector_fault_has_holders (&fault, roles))
    {
      add_entry (self, &fault, index, ELECTOR_NEVER);
      return FALSE;
    }
  happened = elector_fault_bind (&fault, &self->config, roles) && strike (self, &fault, index, &counts);
  if (counts)
    return happened;
  if (self->idle_faults == NULL)
    self->idle_faults = g_array_new (FALSE, FALSE, sizeof (guint));
  g_array_append_val (self->idle_faults, index);
  prune (self, FALSE);
  return FALSE;
}

/* Does what is due now: a fault that ends comes first, then the next of the list if is_listed_due, and then one that
 * has waited. Returns whether that was an event. */
gboolean
elector_world_take_fault (ElectorWorld *self, gboolean is_listed_due)
{
  guint ending = find_next_end (self);
  guint index = self->next_fault;
  Entry waiting;

  if (ending != G_MAXUINT && get_entry (self, ending)->end <= self->time)
    return end_fault (self, ending);
  if (is_listed_due)
    return apply_listed (self, self->faults[self->next_fault++], index);
  index = find_ready (self);
  waiting = *get_entry (self, index);
  g_array_remove_index (self->agenda, index);
  return apply_listed (self, waiting.fault, waiting.index);
}

/* Whether the fault at this place of the list is due, and waits for a node with its role. */
gboolean
elector_world_is_waiting (const ElectorWorld *self, guint index)
{
  for (guint i = 0; i < count_entries (self); i++)
    if (get_entry (self, i)->index == index)
      return TRUE;
  return FALSE;
}

/* Whether the fault at this place of the list has had an effect. */
gboolean
elector_world_has_struck (const ElectorWorld *self, guint index)
{
  for (guint i = 0; self->idle_faults != NULL && i < self->idle_faults->len; i++)
    if (g_array_index (self->idle_faults, guint, i) == index)
      return FALSE;
  return index < self->next_fault && !elector_world_is_waiting (self, index);
}

/* Whether something may still happen up to a time because of the first n_faults faults. */
gboolean
elector_world_expects_faults (const ElectorWorld *self, guint n_faults, ElectorTime until)
{
  for (guint i = 0; i < count_entries (self); i++)
    if (is_waiting (get_entry (self, i)) || get_entry (self, i)->end <= MIN (until, ELECTOR_NEVER - 1))
      return TRUE;
  return self->next_fault < n_faults;
}
