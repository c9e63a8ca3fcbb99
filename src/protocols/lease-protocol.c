/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the lease is called, what can be set, and what it promises.
 *
 * The renew deadline starts one retry period after the last renewal. client-go's validation ignores that period, so
 * it accepts a duration of 11 s with the other defaults, although two nodes can then lead at once. The model differs
 * from client-go in these ways:
 *   - client-go rounds the lease duration down to whole seconds, and the model does not. With a duration of 2.9 s, a
 *     deadline of 2 s and a retry period of 0.5 s, its margin is -0.5 s; lease-duration=2s shows that overlap.
 *   - client-go's standbys notice only one renewal a second, so a shorter retry period needs a margin of at least
 *     one second.
 *   - Kubernetes' components give up on a request after half the renew deadline, which shortens the overlap of
 *     release-on-cancel.
 *   - The model never releases a lease that names another holder. */

#include "protocols/lease.h"

#include "base/units.h"

#include <glib/gi18n-lib.h>

static const char *const messages[LEASE_N_MESSAGES] = {
  [LEASE_GET] = "GET", [LEASE_ACQUIRE] = "ACQUIRE", [LEASE_RENEW] = "RENEW", [LEASE_RECORD] = "LEASE",
  [LEASE_RELEASE] = "RELEASE",
};

static const guint8 meanings[LEASE_N_MESSAGES] = {
  [LEASE_GET] = ELECTOR_MEANING_QUESTION, [LEASE_ACQUIRE] = ELECTOR_MEANING_QUESTION,
  [LEASE_RENEW] = ELECTOR_MEANING_ALIVE, [LEASE_RECORD] = ELECTOR_MEANING_YES,
  [LEASE_RELEASE] = ELECTOR_MEANING_OTHER,
};

#define VERSION { "version", N_("version"), ELECTOR_VALUE_NUMBER }
#define HOLDER { "holder", N_("holder"), ELECTOR_VALUE_NODE }

static const ElectorValue contents[LEASE_N_MESSAGES][ELECTOR_MAX_VALUES] = {
  [LEASE_ACQUIRE] = { VERSION }, [LEASE_RENEW] = { VERSION }, [LEASE_RECORD] = { VERSION, HOLDER },
  [LEASE_RELEASE] = { VERSION },
};

static const char *const timers[LEASE_N_TIMERS] = {
  [LEASE_TIMER_RETRY] = N_("retry"), [LEASE_TIMER_LEASE] = N_("lease"), [LEASE_TIMER_RENEW] = N_("renewal"),
};

/* The defaults of Kubernetes. A node that waits for the lease looks after 2 s and up to 120% more. */
static const ElectorParameter parameters[LEASE_N_TIMERS] = {
  [LEASE_TIMER_RETRY] = { "retry-period",
                          N_("how often a node polls the lease; the leader renews it at the shortest interval"),
                          { 2 * ELECTOR_SEC, 4400 * ELECTOR_MSEC }, ELECTOR_MSEC, TRUE,
                          .title = N_("Retry period"), .is_heartbeat = TRUE },
  [LEASE_TIMER_LEASE] = { "lease-duration", N_("how long the lease must stay unchanged before another node may take "
                                               "it"),
                          { 15 * ELECTOR_SEC, 15 * ELECTOR_SEC }, ELECTOR_MSEC, .timeout = ELECTOR_TIMEOUT_LEADER,
                          .title = N_("Lease duration") },
  [LEASE_TIMER_RENEW] = { "renew-deadline", N_("how long the leader tries to renew the lease before it steps down"),
                          { 10 * ELECTOR_SEC, 10 * ELECTOR_SEC }, ELECTOR_MSEC, .timeout = ELECTOR_TIMEOUT_LEADER,
                          .title = N_("Renew deadline") },
};

static const ElectorRule rules[LEASE_N_RULES] = {
  [LEASE_RULE_RELEASE_ON_CANCEL] = { "release-on-cancel",
    N_("a leader that misses its renew deadline keeps leading while it tries to release the lease"),
    N_("A leader stops at its renew deadline."),
    N_("Breaks: a leader that is cut off stops within one renew deadline, not two"),
    .title = N_("Release on cancel"), .kind = ELECTOR_RULE_KIND_BUG },
  [LEASE_RULE_KEEPS_LEASE] = { "keeps-lease",
    N_("a leader that is shut down releases the lease only with release-on-cancel, as in client-go"),
    N_("A leader that is shut down releases the lease."),
    N_("Adds: the old leader’s work has until the lease expires to end"),
    .title = N_("Lease kept on shutdown"), .kind = ELECTOR_RULE_KIND_FEATURE },
};

static const ElectorStep steps[LEASE_N_STEPS] = { ELECTOR_LEASE_STEPS (ELECTOR_STEP) };

#define BEAT(step_, ...) { .step = LEASE_STEP_##step_, .with = LEASE_STEP_##step_, __VA_ARGS__ }

static const ElectorBeatText beats[] = {
  BEAT (LEAD, N_("{Nodes} acquires the lease and leads."), .asserts = "receives=LEASE holder=itself becomes-leader"),
  BEAT (ACQUIRE, N_("{Nodes} finds the lease free and requests it."),
        N_("{Nodes} find the lease free and request it."),
        .asserts = "receives=LEASE holder=nobody sends=ACQUIRE"),
  BEAT (TAKE_OVER, N_("{Nodes} sees the lease expire and requests it."),
        N_("{Nodes} see the lease expire and request it."),
        .asserts = "timer-expired=lease sends=ACQUIRE"),
  BEAT (CONFLICT, N_("The API server rejects {peers}: another node holds the lease."),
        .asserts = "rejects=LEASE holder=other"),
  BEAT (OUTDATED, N_("The API server rejects {peers}: the request names an outdated version."),
        .asserts = "rejects=LEASE outdated-version"),
  BEAT (LOST, N_("{Nodes} sees another holder but leads until its renew deadline."),
        .asserts = "receives=LEASE holder=other role=leader"),
  BEAT (RELEASE, N_("{Nodes} asks to release the lease."), .asserts = "record=shutdown sends=RELEASE"),
  BEAT (CLEAR, N_("The API server clears the lease: nobody holds it now."),
        .asserts = "receives=RELEASE holder=nobody"),
  BEAT (GIVE_UP, N_("{Nodes} cannot renew the lease and steps down."), .asserts = "timeout=renewal steps-down"),
  BEAT (BEGIN_RELEASE, N_("{Nodes} misses its renew deadline but leads while it tries to release the lease."),
        .asserts = "timeout=renewal sends=GET role=leader"),
  BEAT (RELEASE_LATE, N_("{Nodes} reads the lease and asks to release it."), .asserts = "receives=LEASE sends=RELEASE"),
  BEAT (END_RELEASE, N_("{Nodes} no longer holds the lease and steps down."), .asserts = "receives=LEASE steps-down"),
  BEAT (OLD_NAME, N_("{Nodes} finds the lease held under its old identity and must wait."),
        .asserts = "receives=LEASE holder=itself role=follower timer-running=lease"),
  { .one = NULL },
};

/* The lease runs out, and somebody looks at it; twice, since the first may have crashed. */
static ElectorTime
get_settle_time (const ElectorConfig *config)
{
  return 2 * (config->parameters[LEASE_TIMER_LEASE].high + 2 * config->parameters[LEASE_TIMER_RETRY].high);
}

/* Of the server: all others begin anew. */
static guint32
get_persistent_fields (const ElectorConfig *config)
{
  return 1u << (ELECTOR_FIELD_VALUES + LEASE_VERSION) | 1u << (ELECTOR_FIELD_VALUES + LEASE_HOLDER);
}

/* A server alone has nobody to lead. */
static const ElectorPromise *
get_promise (const ElectorConfig *config, ElectorProperty property)
{
  static const ElectorPromise alone = { ELECTOR_PROMISE_NEVER, N_("The only node stores the lease; there is no "
                                                                  "candidate.") };
  gboolean needs_others = property == ELECTOR_PROPERTY_AGREEMENT || property == ELECTOR_PROPERTY_AVAILABILITY;

  return needs_others && config->n_nodes == 1 ? &alone : &elector_lease.promises[property];
}

static ElectorNeed
get_need (const ElectorConfig *config)
{
  return ELECTOR_NEED_SERVER;
}

/* A release after a missed deadline can take another renew deadline, during which the holder still leads. */
static void
describe_lease (const ElectorConfig *config, ElectorLease *lease)
{
  if (!elector_config_has_rule (config, LEASE_RULE_RELEASE_ON_CANCEL) || !lease->is_stated)
    return;
  lease->hold += config->parameters[LEASE_TIMER_RENEW].low;
  lease->margin = lease->duration - lease->hold;
}

const ElectorProtocol elector_lease = {
  .id = "lease",
  .name = N_("Lease"),
  .summary = N_("The node that holds the lease leads; there are no votes."),
  .state_size = sizeof (LeaseState),
  .persistent_size = G_STRUCT_OFFSET (LeaseState, role),
  .values = { [LEASE_VERSION] = VERSION, [LEASE_HOLDER] = HOLDER },
  .messages = { messages, LEASE_N_MESSAGES },
  .contents = contents,
  .meanings = meanings,
  .consent = LEASE_FLAG_GRANTED,
  .read_flag = LEASE_FLAG_READ,
  .quiet_messages = 1u << LEASE_GET | 1u << LEASE_RENEW | 1u << LEASE_RECORD,
  .timers = { timers, LEASE_N_TIMERS },
  .timer_texts = timers,
  .quiet_timers = 1u << LEASE_TIMER_RETRY,
  .parameters = parameters,
  .n_parameters = LEASE_N_TIMERS,
  .rules = rules,
  .n_rules = LEASE_N_RULES,
  .steps = steps,
  .n_steps = LEASE_N_STEPS,
  .beats = beats,
  .promises = {
    [ELECTOR_PROPERTY_SINGLE_LEADER] = {
      ELECTOR_PROMISE_MARGIN,
      N_("Two leaders may overlap only if pauses, a late answer or clock drift exceed the margin, and only until the "
         "old one has run for a lease duration, by its own clock.") },
    [ELECTOR_PROPERTY_AGREEMENT] = {
      ELECTOR_PROMISE_ALL_UP,
      N_("A lease guarantees agreement only while all nodes are up, in particular the API server, and all of them can "
         "reach that server.") },
    [ELECTOR_PROPERTY_AVAILABILITY] = {
      ELECTOR_PROMISE_SERVER,
      N_("A lease guarantees a leader while the server and a node that is connected with it are up, if no node’s link "
         "to the server works in one direction only.") },
    [ELECTOR_PROPERTY_STABILITY] = {
      ELECTOR_PROMISE_NEVER,
      N_("A lock does not guarantee that its holder keeps it.") },
    [ELECTOR_PROPERTY_WRITES] = {
      ELECTOR_PROMISE_NEVER,
      N_("A lease does not guarantee that accepted writes are kept: the resource does not check who holds the "
         "lease.") },
  },
  .is_endless = TRUE, /* the versions of the lease */
  .handles_shutdown = TRUE,
  .revision = 1,
  .vocabulary = "kubernetes",
  .server = N_("API server"),
  .n_servers = 1,
  .selection = ELECTOR_SELECTION_LOCK,
  .listing = "lease_lock.py",
  .step = elector_lease_step,
  .get_need = get_need,
  .get_promise = get_promise,
  .get_persistent_fields = get_persistent_fields,
  .get_settle_time = get_settle_time,
  .describe_lease = describe_lease,
  .clock_tolerance = ELECTOR_PER_MILLION / 4, /* A lease lasts for several retry periods. */
};
