/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds the names of the messages and timers of a program that does not list them, by simulating a short run. Faults
 * and views need the names before the run begins. A name that first appears later is added then. For a stateful
 * program, the run also shows whether it has fingerprints, and whether they leave out a clock. For a Python
 * program whose log begins with a placeholder, another run shows whether the commit index counts it. For a lock that
 * does not declare its stores, a run shows to which nodes the candidates turn. For a command that takes writes
 * without a log, a run shows whether it has a commit index. */

#include "core/lease.h"
#include "core/node-set.h"
#include "script/script-private.h"
#include "sim/world.h"

#define N_NODES 3
#define EVENTS_MAX 500
#define PHASE (3 * ELECTOR_SEC)

/* The run with a placeholder ends after so many events at most. */
#define PLACEHOLDER_EVENTS_MAX 20000
#define PLACEHOLDER_PHASES 12

/* The run of a lock has room for five stores and two candidates. */
#define LOCK_NODES 7
#define LOCK_TIME (60 * ELECTOR_SEC)

/* Boots a world for a trial run. */
static void
begin_world (ElectorScript *self, ElectorWorld *world, guint n_nodes, ElectorSink sink, gpointer sink_data)
{
  ElectorNetworkConfig network;
  ElectorConfig config;

  elector_config_init (&config, &self->protocol, n_nodes);
  config.rules = self->description.is_stateful ? 1U << ELECTOR_SCRIPT_RULE_SAME_SEED : 0;
  elector_network_config_init (&network);
  elector_world_init (world, &config, &network, 1, sink, sink_data);
  elector_world_boot (world);
}

static void
run_phase (ElectorWorld *world)
{
  ElectorTime until = world->time + PHASE;

  for (guint i = 0; i < EVENTS_MAX; i++)
    if (!elector_world_step (world, until))
      break;
}

void
elector_script_discover (ElectorScript *self)
{
  static const ElectorFault faults[] = {
    { .kind = ELECTOR_FAULT_CRASH, .node = N_NODES }, { .kind = ELECTOR_FAULT_RECOVER, .node = N_NODES },
    { .kind = ELECTOR_FAULT_CAMPAIGN, .node = 1 },    { .kind = ELECTOR_FAULT_CRASH, .node = 1 },
    { .kind = ELECTOR_FAULT_RECOVER, .node = 1 },
  };
  ElectorWorld world;
  gboolean has_booted = FALSE;

  begin_world (self, &world, N_NODES, NULL, NULL);
  has_booted = self->failure == NULL;
  run_phase (&world);
  for (gsize i = 0; i < G_N_ELEMENTS (faults) && !self->description.lists_names; i++)
    {
      elector_world_apply (&world, &faults[i]);
      run_phase (&world);
    }
  elector_world_clear (&world);

  /* The user's run may never come to the step that has failed here, and otherwise fails at its own time. */
  if (has_booted
      && (g_error_matches (self->failure, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_EXITED)
          || g_error_matches (self->failure, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_TIMEOUT)))
    g_clear_error (&self->failure);

  /* The effects of a step depend on the fields that are shown. */
  self->description.shows |= self->seen_fields & ~(1U << ELECTOR_FIELD_COMMIT);
  if ((self->seen_fields >> ELECTOR_FIELD_LOG_LENGTH & 1) != 0)
    self->description.shows |= 1U << ELECTOR_FIELD_COMMIT; /* It may be reported only after the first commit. */
  elector_script_show_fields (self);
  elector_script_clear_cache (self);
  self->protocol.is_endless |= self->description.is_stateful && !self->traits.has_fingerprint;
}

/* The user's run may never come to a step that has failed in a trial run, and otherwise fails at its own time. */
void
elector_script_forget_run (ElectorScript *self, ElectorScriptTraits traits, guint32 seen_fields)
{
  g_clear_error (&self->failure);
  self->traits = traits;
  self->seen_fields = seen_fields;
  elector_script_clear_cache (self);
}

void
elector_script_discover_commit (ElectorScript *self)
{
  ElectorScriptTraits traits = self->traits;
  guint32 seen_fields = self->seen_fields;
  gboolean has_terms = (self->protocol.fields >> ELECTOR_FIELD_TERM & 1) != 0;
  ElectorWorld world;

  if (!elector_script_takes_writes_without_log (self) || self->failure != NULL)
    return;
  begin_world (self, &world, N_NODES, NULL, NULL);
  run_phase (&world);

  /* A reply may leave out a commit index of 0. Only a program with terms gets a write here, because one that hangs on a
   * write would delay every start. */
  if (has_terms && !elector_script_has_reported_commit (self))
    {
      for (ElectorNodeId node = 1; node <= N_NODES; node++)
        elector_world_apply (&world, &(ElectorFault) { .kind = ELECTOR_FAULT_WRITE, .node = node });
      run_phase (&world);
    }
  elector_world_clear (&world);

  /* A saved run of a command is replayed without the program. */
  if (elector_script_has_reported_commit (self))
    json_object_set_new (self->description.root, "observed_commit", json_true ());
  elector_script_forget_run (self, traits, seen_fields);
  elector_script_show_fields (self);
}

typedef struct
{
  ElectorNodeSet addressed; /* the nodes that have got a message */
  ElectorNodeSet asked;     /* those that a node has turned to before it got one itself */
  guint leader;
} Requests;

static guint32
note_request (ElectorRecord *record, gpointer data)
{
  Requests *self = data;

  if (record->kind == ELECTOR_RECORD_DELIVER)
    elector_node_set_add (&self->addressed, record->node);
  else if (record->kind == ELECTOR_RECORD_SEND && !elector_node_set_has (&self->addressed, record->node))
    elector_node_set_add (&self->asked, record->peer);
  else if (record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
    self->leader = record->node;
  return 1;
}

/* Returns the stores as ElectorLease has them: the nodes that were asked, if those are the lowest or the highest ids,
 * and the first holder is none of them. */
static int
count_stores (const Requests *requests)
{
  int n = (int) requests->asked.n;
  gboolean are_lowest = TRUE;
  gboolean are_highest = TRUE;

  for (int i = 0; i < n; i++)
    {
      are_lowest &= elector_node_set_has (&requests->asked, (guint) (1 + i));
      are_highest &= elector_node_set_has (&requests->asked, (guint) (LOCK_NODES - i));
    }
  if (n > LOCK_NODES - 2 || elector_node_set_has (&requests->asked, requests->leader))
    return 0;
  return are_lowest ? n : are_highest ? -n : 0;
}

void
elector_script_discover_stores (ElectorScript *self)
{
  ElectorScriptTraits traits = self->traits;
  guint32 seen_fields = self->seen_fields;
  json_t *lock = json_object_get (self->description.root, "lock");
  Requests requests = { 0 };
  ElectorWorld world;

  if (elector_protocol_get_selection (&self->protocol) != ELECTOR_SELECTION_LOCK || self->lock.declares_stores
      || self->failure != NULL)
    return;
  begin_world (self, &world, LOCK_NODES, note_request, &requests);
  for (guint i = 0; i < EVENTS_MAX && requests.leader == 0 && elector_world_step (&world, LOCK_TIME); i++)
    continue;
  elector_world_clear (&world);
  self->lock.stores = count_stores (&requests);
  elector_script_forget_run (self, traits, seen_fields);

  /* A saved run of a command is replayed without the program. */
  if (!json_is_object (lock))
    json_object_set_new (self->description.root, "lock", lock = json_object ());
  json_object_set_new (lock, "observed_stores", json_integer (self->lock.stores));
}

/* The leader's last entry is the write. Returns how far its commit index is behind the length of its log. */
static guint32
find_commit_lag (const ElectorWorld *world)
{
  guint32 lag = G_MAXUINT32;

  for (ElectorNodeId id = 1; id <= N_NODES; id++)
    {
      const ElectorScriptNode *node = &((const ElectorScriptState *) elector_world_get_state (world, id))->node;

      if (node->commit > 0)
        lag = MIN (lag, node->log_length - MIN (node->commit, node->log_length));
    }
  return lag;
}

/* Makes one write, and returns whether the commit index then stays one short of the length of the log. */
static gboolean
commits_one_short (ElectorWorld *world)
{
  gboolean has_written = FALSE;
  guint n_events = 0;

  for (guint phase = 0; phase < PLACEHOLDER_PHASES; phase++)
    {
      gboolean was_short = has_written && find_commit_lag (world) == 1;

      for (ElectorNodeId node = 1; node <= N_NODES && !has_written; node++)
        if (elector_status_leads (&world->nodes[node - 1].status))
          has_written = elector_world_apply (
              world, &(ElectorFault) { .time = world->time, .kind = ELECTOR_FAULT_WRITE, .node = node });
      while (find_commit_lag (world) > 0 && n_events < PLACEHOLDER_EVENTS_MAX
             && elector_world_step (world, (phase + 1) * PHASE))
        n_events++;
      if (was_short || find_commit_lag (world) == 0)
        break;
    }
  return find_commit_lag (world) == 1;
}

void
elector_script_discover_placeholder (ElectorScript *self)
{
  const ElectorScriptNode *first = NULL;
  ElectorScriptTraits traits = self->traits;
  guint32 seen_fields = self->seen_fields;
  ElectorWorld world;

  begin_world (self, &world, N_NODES, NULL, NULL);
  first = &((const ElectorScriptState *) elector_world_get_state (&world, 1))->node;
  if (self->failure == NULL && first->log_length == 1 && first->log_term == 0)
    self->skips_placeholder = commits_one_short (&world);
  elector_world_clear (&world);
  elector_script_forget_run (self, traits, seen_fields);
}
