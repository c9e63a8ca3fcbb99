/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "protocols/lease.h"

/* A labeled statement: what follows it is what this step does. a, b and c are the numbers in its reason. */
#define STEP(name, a, b, c) elector_effects_step (effects, LEASE_STEP_##name, __LINE__, (a), (b), (c))

/* A leader renews after the shortest time; the others look at different moments. */
static void
start_timer (LeaseState *self, const ElectorInput *input, ElectorEffects *effects, LeaseTimer timer)
{
  ElectorRange range = input->config->parameters[timer];

  if (self->role == ELECTOR_ROLE_LEADER)
    range.high = range.low;
  elector_effects_set_timer (effects, timer, elector_rng_range (&self->rng, range));
}

static void
set_lease (LeaseState *self, ElectorEffects *effects, guint32 version, ElectorNodeId holder)
{
  self->version = version;
  elector_effects_value (effects, LEASE_VERSION, version);
  elector_effects_hold (effects, ELECTOR_RECORD_VALUE, LEASE_HOLDER, &self->holder, holder);
}

static void
send (const ElectorInput *input, ElectorEffects *effects, LeaseMessage type, ElectorNodeId to, guint32 version)
{
  elector_effects_send (effects, &(ElectorMessage) { .type = type, .from = input->node, .to = to,
                                                     .values = { [LEASE_VERSION] = version } });
}

/* --- The API server --- */

/* Who does not know what the lease says cannot change it: of several nodes that want it only the first one gets it. */
static void
serve (LeaseState *self, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorMessage record = { .type = LEASE_RECORD, .from = input->node, .to = input->message.from };
  guint32 version = input->message.values[LEASE_VERSION];

  if (input->message.type == LEASE_GET)
    {
      STEP (SHOW, record.to, self->version, 0);
      record.flags = LEASE_FLAG_READ;
    }
  else if (version != self->version && self->holder != record.to && self->holder != ELECTOR_NO_NODE)
    {
      STEP (CONFLICT, record.to, version, self->version);
    }
  else if (version != self->version)
    {
      STEP (OUTDATED, record.to, version, self->version);
    }
  else if (input->message.type == LEASE_RELEASE)
    {
      STEP (CLEAR, record.to, version + 1, 0);
      set_lease (self, effects, version + 1, ELECTOR_NO_NODE);
      elector_effects_leader (effects, &self->leader, ELECTOR_NO_NODE);
      record.flags = LEASE_FLAG_GRANTED;
    }
  else
    {
      STEP (GRANT, record.to, version + 1, 0);
      set_lease (self, effects, version + 1, record.to);
      elector_effects_leader (effects, &self->leader, record.to);
      record.flags = LEASE_FLAG_GRANTED;
    }
  record.values[LEASE_VERSION] = self->version;
  record.values[LEASE_HOLDER] = self->holder;
  elector_effects_send (effects, &record);
}

/* --- All others --- */

static void
renew (const ElectorInput *input, ElectorEffects *effects, guint32 version)
{
  STEP (RENEW, version, 0, 0);
  send (input, effects, LEASE_RENEW, LEASE_SERVER, version);
}

static gboolean
is_holder (const LeaseState *self, const ElectorInput *input)
{
  return self->role == ELECTOR_ROLE_LEADER && self->holder == input->node;
}

static void
look (LeaseState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (self->releasing)
    {
      STEP (AWAIT_RELEASE, 0, 0, 0);
    }
  else if (is_holder (self, input))
    {
      renew (input, effects, self->version);
    }
  else
    {
      STEP (LOOK, self->version, 0, 0);
      send (input, effects, LEASE_GET, LEASE_SERVER, 0);
    }
  if (self->role == ELECTOR_ROLE_LEADER && !self->renewing)
    {
      self->renewing = TRUE;
      start_timer (self, input, effects, LEASE_TIMER_RENEW);
    }
  start_timer (self, input, effects, LEASE_TIMER_RETRY);
}

/* The server has written down that this node holds the lease. */
static void
hold (LeaseState *self, const ElectorInput *input, ElectorEffects *effects)
{
  self->renewing = FALSE;
  elector_effects_stop_timer (effects, LEASE_TIMER_RENEW);
  if (self->role == ELECTOR_ROLE_LEADER)
    {
      STEP (RENEWED, 0, 0, 0);
      return;
    }
  STEP (LEAD, 0, 0, 0);
  self->expired = FALSE;
  elector_effects_stop_timer (effects, LEASE_TIMER_LEASE);
  elector_effects_role (effects, &self->role, ELECTOR_ROLE_LEADER);
  elector_effects_leader (effects, &self->leader, input->node);
  start_timer (self, input, effects, LEASE_TIMER_RETRY);
}

/* Another node holds the lease: from now on it has to change within its duration. */
static void
follow (LeaseState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (self->holder == input->node)
    STEP (OLD_NAME, 0, 0, 0);
  else if (self->holder != self->leader)
    STEP (FOLLOW, self->holder, 0, 0);
  else
    STEP (SEE_RENEWAL, self->holder, 0, 0);
  self->expired = FALSE;
  elector_effects_leader (effects, &self->leader, self->holder != input->node ? self->holder : ELECTOR_NO_NODE);
  start_timer (self, input, effects, LEASE_TIMER_LEASE);
}

static void
acquire (LeaseState *self, const ElectorInput *input, ElectorEffects *effects)
{
  self->asked = TRUE;
  send (input, effects, LEASE_ACQUIRE, LEASE_SERVER, self->version);
}

static void
receive_record (LeaseState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;
  guint32 version = message->values[LEASE_VERSION];
  ElectorNodeId holder = (ElectorNodeId) message->values[LEASE_HOLDER];
  gboolean is_mine = self->asked && holder == input->node;

  if (version > self->version && is_mine && message->flags != LEASE_FLAG_GRANTED)
    {
      renew (input, effects, version); /* the answer that said so was lost */
    }
  else if (version >= self->version && holder == ELECTOR_NO_NODE)
    {
      STEP (ACQUIRE, 0, 0, 0);
      if (version > self->version)
        set_lease (self, effects, version, holder);
      if (self->role != ELECTOR_ROLE_LEADER)
        elector_effects_leader (effects, &self->leader, ELECTOR_NO_NODE);
      acquire (self, input, effects);
    }
  else if (version > self->version)
    {
      set_lease (self, effects, version, holder);
      if (is_mine)
        hold (self, input, effects);
      else if (self->role == ELECTOR_ROLE_LEADER)
        STEP (LOST, holder, 0, 0);
      else
        follow (self, input, effects);
    }
  else if (version == self->version && self->expired)
    {
      STEP (TAKE_OVER, holder, 0, 0);
      acquire (self, input, effects);
    }
}

/* A controller that ends is started again under another name, and knows nothing of the lease. */
static void
forget (LeaseState *self, ElectorEffects *effects)
{
  self->asked = FALSE;
  set_lease (self, effects, 0, ELECTOR_NO_NODE);
  elector_effects_leader (effects, &self->leader, ELECTOR_NO_NODE);
}

static void
step_down (LeaseState *self, ElectorEffects *effects)
{
  self->renewing = self->releasing = FALSE;
  elector_effects_role (effects, &self->role, ELECTOR_ROLE_FOLLOWER);
  forget (self, effects);
}

/* client-go reads the lease before it releases it, and allows both requests one more renew deadline. It cancels the
 * leader's work only afterwards. */
static void
begin_release (LeaseState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (BEGIN_RELEASE, 0, 0, 0);
  self->releasing = TRUE;
  send (input, effects, LEASE_GET, LEASE_SERVER, 0);
  start_timer (self, input, effects, LEASE_TIMER_RENEW);
}

static void
continue_release (LeaseState *self, const ElectorInput *input, ElectorEffects *effects)
{
  guint32 version = input->message.values[LEASE_VERSION];

  if (version < self->version)
    return;
  if (input->message.values[LEASE_HOLDER] == input->node)
    {
      STEP (RELEASE_LATE, version, 0, 0);
      send (input, effects, LEASE_RELEASE, LEASE_SERVER, version);
    }
  else
    {
      STEP (END_RELEASE, 0, 0, 0);
      elector_effects_stop_timer (effects, LEASE_TIMER_RENEW);
      step_down (self, effects);
    }
}

static void
receive_timeout (LeaseState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (input->timer == LEASE_TIMER_RETRY)
    {
      look (self, input, effects);
    }
  else if (input->timer == LEASE_TIMER_LEASE)
    {
      STEP (EXPIRE, 0, 0, 0);
      self->expired = TRUE;
      elector_effects_leader (effects, &self->leader, ELECTOR_NO_NODE);
    }
  else if (elector_config_has_rule (input->config, LEASE_RULE_RELEASE_ON_CANCEL) && !self->releasing)
    {
      begin_release (self, input, effects);
    }
  else
    {
      STEP (GIVE_UP, 0, 0, 0);
      step_down (self, effects);
    }
}

static void
shut_down (const LeaseState *self, const ElectorInput *input, ElectorEffects *effects)
{
  gboolean keeps_lease = elector_input_has_rule (input, LEASE_RULE_KEEPS_LEASE)
                         && !elector_input_has_rule (input, LEASE_RULE_RELEASE_ON_CANCEL);

  if (keeps_lease || !is_holder (self, input))
    return;
  STEP (RELEASE, self->version, 0, 0);
  send (input, effects, LEASE_RELEASE, LEASE_SERVER, self->version);
}

/* The contract of core/protocol.h. */
void
elector_lease_step (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  LeaseState *self = state;

  if (input->kind == ELECTOR_INPUT_SHUTDOWN)
    {
      shut_down (self, input, effects);
    }
  else if (input->node == LEASE_SERVER && input->kind == ELECTOR_INPUT_MESSAGE)
    {
      serve (self, input, effects);
    }
  else if (input->node == LEASE_SERVER)
    {
      elector_effects_leader (effects, &self->leader, self->holder); /* it comes back, and has written it down */
    }
  else if (input->kind == ELECTOR_INPUT_MESSAGE && self->releasing)
    {
      continue_release (self, input, effects);
    }
  else if (input->kind == ELECTOR_INPUT_MESSAGE)
    {
      receive_record (self, input, effects);
    }
  else if (input->kind == ELECTOR_INPUT_TIMER)
    {
      receive_timeout (self, input, effects);
    }
  else /* it starts, comes back, or is asked to look at once */
    {
      if (input->kind == ELECTOR_INPUT_RECOVER)
        forget (self, effects);
      look (self, input, effects);
    }
}
