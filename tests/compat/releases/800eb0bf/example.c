/* SPDX-License-Identifier: GPL-3.0-or-later */

/* As small as an algorithm can be: the example of docs/writing-an-algorithm.md.
 *
 * A node that has heard nobody for a while says that it leads, again and again. Who hears that follows. Nothing keeps
 * two nodes from saying so at the same time. */

#include "core/protocol.h"

enum { COUNT, BEFORE }; /* what a message says, and what a node holds */
enum { STEP_LEAD, STEP_FOLLOW, N_STEPS };

typedef struct
{
  ElectorRng rng;
  guint32 count;        /* how often it has said that it leads; survives a crash */
  guint8 role;          /* ElectorRole */
  ElectorNodeId leader; /* whom it has heard last */
} ExampleState;

#define STEP(name, a) elector_effects_step (effects, STEP_##name, __LINE__, (a), 0, 0)

static void
lead (ExampleState *self, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorNodeId before = self->leader;

  STEP (LEAD, ++self->count);
  elector_effects_value (effects, COUNT, self->count);
  elector_effects_value (effects, BEFORE, before);
  elector_effects_role (effects, &self->role, ELECTOR_ROLE_LEADER);
  elector_effects_leader (effects, &self->leader, input->node);
  for (guint id = 1; id <= input->config->n_nodes; id++)
    if (id != input->node)
      elector_effects_send (effects, &(ElectorMessage) { .from = input->node, .to = (ElectorNodeId) id,
                                                         .values = { [COUNT] = self->count, [BEFORE] = before } });
}

static void
follow (ExampleState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (FOLLOW, input->message.from);
  elector_effects_role (effects, &self->role, ELECTOR_ROLE_FOLLOWER);
  elector_effects_leader (effects, &self->leader, input->message.from);
}

static void
example_step (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  ExampleState *self = state;
  ElectorRange wait = input->config->parameters[0];

  if (input->kind == ELECTOR_INPUT_MESSAGE)
    follow (self, input, effects);
  else if (input->kind == ELECTOR_INPUT_TIMER)
    lead (self, input, effects);
  if (self->role == ELECTOR_ROLE_LEADER)
    wait.low = wait.high = wait.low / 4;
  elector_effects_set_timer (effects, 0, elector_rng_range (&self->rng, wait));
}

static guint32
get_persistent_fields (const ElectorConfig *config)
{
  return 1u << (ELECTOR_FIELD_VALUES + COUNT);
}

static const char *const messages[] = { "HERE" };
static const char *const timers[] = { "silence" };

#define VALUES { { "count", "count", ELECTOR_VALUE_NUMBER }, { "before", "led before", ELECTOR_VALUE_NODE } }

static const ElectorValue contents[][ELECTOR_MAX_VALUES] = { VALUES };

static const ElectorParameter parameters[] = {
  { "silence", "how long a node listens", { 600 * ELECTOR_MSEC, 1200 * ELECTOR_MSEC }, ELECTOR_MSEC, TRUE },
};

static const ElectorStep steps[N_STEPS] = {
  [STEP_LEAD] = { .label = "lead", .reason = "hears nobody else, and says for the {a}. time that it leads",
                  .explanation = "Somebody has to begin.", .starts_election = TRUE },
  [STEP_FOLLOW] = { .label = "follow", .reason = "hears node {a}, and follows it", .quiet = TRUE,
                    .explanation = "It does not ask whether anybody else leads." },
};

const ElectorProtocol elector_example = {
  .id = "example",
  .name = "Example",
  .summary = "The node that speaks first leads.",
  .step = example_step,
  .state_size = sizeof (ExampleState),
  .persistent_size = G_STRUCT_OFFSET (ExampleState, role),
  .messages = { messages, 1 },
  .contents = contents,
  .timers = { timers, 1 },
  .values = VALUES,
  .parameters = parameters,
  .n_parameters = 1,
  .steps = steps,
  .n_steps = N_STEPS,
  .promises = { [ELECTOR_PROPERTY_SINGLE_LEADER] = { ELECTOR_PROMISE_NEVER, "The example does not rule out two." } },
  .get_persistent_fields = get_persistent_fields,
};
