/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "relay.h"

#define STEPS_PER_TIMER 7

typedef struct
{
  ElectorRng rng;
  guint8 next; /* the timer that was started last, or that has to fire next */
  guint8 role;
  ElectorNodeId leader;
} RelayState;

static void
run_steps (ElectorEffects *effects, guint first, guint end)
{
  for (guint step = first; step < end; step++)
    elector_effects_step (effects, step, __LINE__, step, 0, 0);
}

static void
lead (RelayState *self, const ElectorInput *input, ElectorEffects *effects)
{
  run_steps (effects, RELAY_LENGTH * STEPS_PER_TIMER, RELAY_N_STEPS - 1);
  elector_effects_role (effects, &self->role, ELECTOR_ROLE_LEADER);
  elector_effects_leader (effects, &self->leader, input->node);
}

static void
misbehave (RelayState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (elector_input_has_rule (input, RELAY_RULE_FAIL))
    elector_effects_fail (effects, "dropped baton %u", input->message.type);
  for (guint i = 0; elector_input_has_rule (input, RELAY_RULE_FLOOD) && i < 3 * ELECTOR_MAX_EFFECTS; i++)
    elector_effects_stop_timer (effects, 0);
  if (elector_input_has_rule (input, RELAY_RULE_BAD_TIMER))
    elector_effects_set_timer (effects, RELAY_LENGTH, ELECTOR_SEC);
  if (elector_input_has_rule (input, RELAY_RULE_BAD_STOP))
    elector_effects_stop_timer (effects, 256);
  if (elector_input_has_rule (input, RELAY_RULE_BAD_MESSAGE))
    elector_effects_send (effects, &(ElectorMessage) { .type = RELAY_LENGTH, .from = 1, .to = 2 });
  if (elector_input_has_rule (input, RELAY_RULE_BAD_RECEIVER))
    elector_effects_send (effects, &(ElectorMessage) { .from = 1, .to = ELECTOR_NO_NODE });
  if (elector_input_has_rule (input, RELAY_RULE_BAD_STEP))
    run_steps (effects, RELAY_N_STEPS, RELAY_N_STEPS + 1);
  if (elector_input_has_rule (input, RELAY_RULE_BAD_LEADER))
    elector_effects_leader (effects, &self->leader, 3);
  if (elector_input_has_rule (input, RELAY_RULE_BAD_ROLE))
    elector_effects_role (effects, &self->role, ELECTOR_N_ROLES);
  if (elector_input_has_rule (input, RELAY_RULE_BAD_VALUE))
    elector_effects_value (effects, 0, 1);
}

static void
receive (RelayState *self, const ElectorInput *input, ElectorEffects *effects)
{
  guint type = input->message.type;

  if (elector_input_has_rule (input, RELAY_RULE_STRICT) && type > self->next + 1U)
    elector_effects_fail (effects, "message from the future");
  if (type < self->next)
    return;
  elector_effects_stop_timer (effects, self->next);
  self->next = (guint8) (type + 1);
  if (type < RELAY_LAST)
    elector_effects_set_timer (effects, self->next, input->config->parameters[0].low);
  else
    {
      lead (self, input, effects);
      misbehave (self, input, effects);
    }
}

static void
step_staggered (RelayState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (input->kind == ELECTOR_INPUT_BOOT || input->kind == ELECTOR_INPUT_RECOVER)
    for (guint timer = 0; timer < RELAY_LENGTH; timer++)
      elector_effects_set_timer (effects, timer, (timer + 1) * input->config->parameters[0].low);
  if (input->kind != ELECTOR_INPUT_TIMER)
    return;
  if (input->timer != self->next++)
    elector_effects_fail (effects, "timer %u fires out of order", input->timer);
  if (input->timer == RELAY_LAST)
    lead (self, input, effects);
}

static void
relay_step (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorMessage baton = { .type = (guint8) input->timer, .from = input->node, .to = input->node == 1 ? 2 : 1 };

  if (elector_input_has_rule (input, RELAY_RULE_FAIL_AT_BOOT))
    elector_effects_fail (effects, "no baton");
  else if (elector_input_has_rule (input, RELAY_RULE_STAGGERED))
    step_staggered (state, input, effects);
  else if (input->kind == ELECTOR_INPUT_BOOT && input->node == 1)
    elector_effects_set_timer (effects, 0, input->config->parameters[0].low);
  else if (input->kind == ELECTOR_INPUT_MESSAGE)
    receive (state, input, effects);
  else if (input->kind == ELECTOR_INPUT_TIMER)
    {
      run_steps (effects, input->timer * STEPS_PER_TIMER, (input->timer + 1) * STEPS_PER_TIMER);
      elector_effects_send (effects, &baton);
      if (input->timer == RELAY_LAST && elector_input_has_rule (input, RELAY_RULE_EAGER))
        lead (state, input, effects);
    }
}

static const char *
make_id (const char *prefix, guint number)
{
  g_autofree char *id = g_strdup_printf ("%s%u", prefix, number);

  return g_intern_string (id);
}

/* Returns the description of the protocol. All copies share their tables. */
ElectorProtocol
relay_make_protocol (void)
{
  static const char *const rule_ids[RELAY_N_RULES] = {
    "eager",    "staggered",   "strict",       "fail-at-boot", "fail",       "flood",    "bad-timer",
    "bad-stop", "bad-message", "bad-receiver", "bad-step",     "bad-leader", "bad-role", "bad-value",
  };
  static const ElectorParameter pause = { "pause", "how long a node holds the baton", { 200000, 200000 }, 1, FALSE };
  static const char *messages[RELAY_LENGTH];
  static const char *timers[RELAY_LENGTH];
  static ElectorStep steps[RELAY_N_STEPS];
  static ElectorRule rules[RELAY_N_RULES];

  for (guint i = 0; i < RELAY_LENGTH; i++)
    {
      messages[i] = make_id ("BATON-", i);
      timers[i] = make_id ("hold-", i);
    }
  for (guint i = 0; i < RELAY_N_STEPS; i++)
    steps[i] = (ElectorStep) { .label = make_id ("step-", i), .reason = "runs step {a}" };
  for (guint i = 0; i < RELAY_N_RULES; i++)
    rules[i] = (ElectorRule) { rule_ids[i], "has a bug", "It is correct.", "Breaks: the relay",
                               .kind = ELECTOR_RULE_KIND_BUG };
  return (ElectorProtocol) {
    .id = "relay",
    .name = "Relay",
    .summary = "Two nodes pass a baton.",
    .step = relay_step,
    .state_size = sizeof (RelayState),
    .persistent_size = sizeof (ElectorRng),
    .messages = { messages, RELAY_LENGTH },
    .quiet_messages = G_GUINT64_CONSTANT (1) << RELAY_QUIET,
    .timers = { timers, RELAY_LENGTH },
    .quiet_timers = G_GUINT64_CONSTANT (1) << RELAY_QUIET,
    .steps = steps,
    .n_steps = RELAY_N_STEPS,
    .parameters = &pause,
    .n_parameters = 1,
    .rules = rules,
    .n_rules = RELAY_N_RULES,
    .promises = { [ELECTOR_PROPERTY_SINGLE_LEADER] = { ELECTOR_PROMISE_ALWAYS, "Only node 1 leads." } },
  };
}
