/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/warning.h"

#include "base/text-template.h"
#include "base/units.h"
#include "core/judge-text.h"
#include "core/node-ids.h"
#include "outlook/needs.h"
#include "trace/causes.h"
#include "trace/history.h"
#include "trace/landmark.h"

#include <glib/gi18n-lib.h>

#define NONE ELECTOR_NO_RECORD
#define KIND(kind) ELECTOR_RECORD_KINDS (kind, kind)

/* Maximum number of events by which a cause may precede the violation in their causal chain. */
#define MAX_CHAIN 500

typedef struct
{
  ElectorTrace *trace;
  const ElectorHistory *history;
  const ElectorConfig *config;
  ElectorProperty property;
  guint position;              /* of the first verdict on this violation */
  const ElectorRecord *record; /* that verdict */
  guint onset;                 /* the event in which the property stopped holding */
  ElectorTime since;           /* its time */
} Violation;

static const ElectorRecord *
get_record (const Violation *self, guint position)
{
  return elector_trace_get_record (self->trace, position);
}

static gboolean
is_violation (const ElectorRecord *record)
{
  return record->kind == ELECTOR_RECORD_VERDICT && record->code >= ELECTOR_VERDICT_BROKEN;
}

/* Returns the last verdict on a property before end, or NONE. */
static guint
find_verdict (ElectorTrace *trace, ElectorProperty property, guint end)
{
  guint n = 0;
  const guint32 *marks = elector_history_get_marks (elector_trace_get_history (trace), &n);

  for (guint i = ELECTOR_BISECT (k, 0, n, marks[k] < end); i > 0 && marks[i - 1] >= elector_trace_get_first (trace);
       i--)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, marks[i - 1]);

      if (record->kind == ELECTOR_RECORD_VERDICT && record->detail == property)
        return marks[i - 1];
    }
  return NONE;
}

/* Whether a node was the leader just before position. */
static gboolean
leads (const Violation *self, ElectorNodeId node, guint position)
{
  guint last = elector_history_find_last (self->history, 0, position, KIND (ROLE) | KIND (CRASH), node);

  return last != NONE && get_record (self, last)->kind == ELECTOR_RECORD_ROLE
         && get_record (self, last)->detail == ELECTOR_ROLE_LEADER;
}

/* --- The onset --- */

/* A liveness property is reported only after the settle time, so its onset is an earlier event. Several events may
 * share that time; the onset is the one after which the property no longer held. */
static void
find_liveness_onset (Violation *self)
{
  ElectorState state = { 0 };
  guint position = G_MAXUINT;
  guint end = 0;

  elector_trace_seek (self->trace, &state, &position, self->position + 1, self->record->time);
  self->since = state.judge.failing[self->property];
  self->onset = NONE;
  for (guint event = elector_trace_find_time (self->trace, self->since - 1);
       event < self->position && get_record (self, event)->time == self->since; event = end)
    {
      end = elector_trace_find_event_end (self->trace, event);
      elector_trace_seek (self->trace, &state, &position, end, self->since);
      if (state.judge.findings[self->property].verdict == ELECTOR_VERDICT_HOLDS)
        self->onset = NONE;
      else if (self->onset == NONE)
        self->onset = elector_trace_find_event (self->trace, event);
    }
  elector_state_clear (&state);
}

static void
violation_init (Violation *self, ElectorTrace *trace, guint position)
{
  ElectorProperty property = (ElectorProperty) elector_trace_get_record (trace, position)->detail;
  guint earlier = NONE;

  /* A violation is reported again when its verdict changes. */
  while ((earlier = find_verdict (trace, property, position)) != NONE
         && is_violation (elector_trace_get_record (trace, earlier)))
    position = earlier;
  *self = (Violation) {
    .trace = trace,
    .history = elector_trace_get_history (trace),
    .config = elector_trace_get_config (trace),
    .property = property,
    .position = position,
    .record = elector_trace_get_record (trace, position),
    .onset = elector_trace_find_event (trace, position),
  };
  self->since = self->record->time;
  if (property == ELECTOR_PROPERTY_AGREEMENT || property == ELECTOR_PROPERTY_AVAILABILITY)
    find_liveness_onset (self);
}

/* --- The cause --- */

/* If a message is the first to cross a link that has dropped the previous one, returns the fault that reopened the
 * link. Otherwise, or if that was longer ago than the settle time, returns NONE. */
static guint
find_reopening (const Violation *self, guint delivery)
{
  const ElectorRecord *head = get_record (self, delivery);
  ElectorTime oldest = head->time - elector_config_get_settle_time (self->config);
  guint act = elector_cause_find_act (self->trace, delivery, KIND (HEAL) | KIND (RESTORE), head->node, head->peer);

  if (act == NONE || get_record (self, act)->time < oldest)
    return NONE;
  for (guint i = delivery; i-- > elector_trace_get_first (self->trace);)
    {
      const ElectorRecord *record = get_record (self, i);

      if ((record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_DROP) && record->node == head->node
          && record->peer == head->peer)
        return i < act && record->kind == ELECTOR_RECORD_DROP && record->code == ELECTOR_DROP_CUT ? act : NONE;
    }
  return NONE;
}

/* Returns the last message from peer to the node of a timeout that was lost since the timer was set, or NONE. */
static guint
find_loss (const Violation *self, guint set, guint timeout)
{
  ElectorNodeId peer = get_record (self, set)->peer;
  guint drop = timeout;

  while ((drop = elector_history_find_last (self->history, set, drop, KIND (DROP), get_record (self, timeout)->node))
         != NONE)
    if (get_record (self, drop)->peer == peer && get_record (self, drop)->code == ELECTOR_DROP_LOST)
      return drop;
  return NONE;
}

/* If a timeout made a second leader, returns a message between the two leaders that was sent since the timer was set,
 * and took longer than the algorithm tolerates. Otherwise NONE. */
static guint
find_late_message (const Violation *self, guint set, guint timeout)
{
  if (self->property != ELECTOR_PROPERTY_SINGLE_LEADER || timeout != self->onset)
    return NONE;
  for (guint i = set; i < timeout; i++)
    {
      const ElectorRecord *record = get_record (self, i);

      if (record->kind == ELECTOR_RECORD_SEND && record->b > elector_config_get_delay_bound (self->config)
          && MIN (record->node, record->peer) == MIN (self->record->node, self->record->peer)
          && MAX (record->node, record->peer) == MAX (self->record->node, self->record->peer))
        return i;
    }
  return NONE;
}

static gboolean
starts_election (const Violation *self, guint event)
{
  const ElectorLandmark election = { .kind = ELECTOR_LANDMARK_ELECTION };
  guint end = elector_trace_find_event_end (self->trace, event);

  for (guint i = event; i < end; i++)
    if (elector_landmark_matches (&election, self->trace, i))
      return TRUE;
  return FALSE;
}

/* elector_cause_find() blames a silence on any earlier change of the delays. It is a cause only if messages can now be
 * later than the algorithm tolerates, or if one was postponed recently. */
static gboolean
is_harmless_delay (const Violation *self, const ElectorRecord *fault, const ElectorRecord *timeout)
{
  if (fault->kind == ELECTOR_RECORD_DELAY)
    return fault->b <= elector_config_get_delay_bound (self->config);
  if (fault->kind == ELECTOR_RECORD_PACKET_LOSS)
    return fault->a == 0;
  return fault->kind == ELECTOR_RECORD_POSTPONE
         && timeout->time - fault->time > elector_config_get_settle_time (self->config);
}

/* Returns why a replica's session expired in an event, or NONE: it is down or paused, it has restarted within the
 * session, or its last heartbeat did not arrive. */
static guint
find_expiry_cause (const Violation *self, guint event, ElectorNodeId node)
{
  ElectorTime began = get_record (self, event)->time - elector_config_get_leader_timeout (self->config);
  guint outage = elector_history_find_last (self->history, 0, event, KIND (CRASH) | KIND (PAUSE), node);
  guint end = elector_history_find_last (self->history, outage, event, KIND (RECOVER) | KIND (RESUME), node);
  guint last = event;

  if (outage != NONE
      && (end == NONE
          || (get_record (self, end)->kind == ELECTOR_RECORD_RECOVER && get_record (self, end)->time > began)))
    return elector_trace_find_event (self->trace, outage);
  do
    last = elector_history_find_last (self->history, 0, last, KIND (DELIVER) | KIND (DROP), ELECTOR_CONTROLLER);
  while (last != NONE && get_record (self, last)->peer != node);
  if (last == NONE || get_record (self, last)->kind != ELECTOR_RECORD_DROP
      || get_record (self, last)->code == ELECTOR_DROP_CRASHED)
    return NONE;
  return get_record (self, last)->code == ELECTOR_DROP_CUT
             ? elector_cause_find_act (self->trace, last, KIND (CUT) | KIND (PARTITION), node, ELECTOR_CONTROLLER)
             : last;
}

/* With a controller, no timeout is a cause. One that replaces the leader leads to what silenced that leader, and any
 * other is normal operation, unless a pause has held it up. */
static guint
explain_replica_timeout (const Violation *self, guint event)
{
  const ElectorRecord *head = get_record (self, event);
  guint end = elector_trace_find_event_end (self->trace, event);
  guint before = elector_history_find_last (self->history, 0, event, KIND (LEADER), ELECTOR_CONTROLLER);
  guint resume = elector_history_find_last (self->history, elector_trace_find_time (self->trace, head->time - 1), event,
                                            KIND (RESUME), head->node);
  guint cause = NONE;

  if ((self->config->protocol->quiet_timers >> head->detail & 1) == 0 && before != NONE
      && elector_history_find_last (self->history, event, end, KIND (LEADER), ELECTOR_CONTROLLER) != NONE)
    cause = find_expiry_cause (self, event, get_record (self, before)->peer);
  return cause != NONE ? cause : resume;
}

/* Takes one step back from any other event. Every message of a controller repeats its last appointment, so a node may
 * learn of that from one that was sent for another reason. The appointment is then the cause. */
static guint
follow_event (const Violation *self, guint event)
{
  const ElectorRecord *head = get_record (self, event);
  guint end = elector_trace_find_event_end (self->trace, event);
  guint appointment = NONE;

  if (head->kind == ELECTOR_RECORD_DELIVER && head->peer == ELECTOR_CONTROLLER
      && elector_config_has_controller (self->config)
      && elector_history_find_last (self->history, event, end, KIND (ROLE), head->node) != NONE)
    appointment = elector_history_find_last (self->history, 0, head->cause, KIND (LEADER), ELECTOR_CONTROLLER);
  return appointment != NONE ? elector_trace_find_event (self->trace, appointment)
                             : elector_cause_find (self->trace, event);
}

/* Takes one step back from a timeout. Returns the event that explains it, or NONE where the chain reaches normal
 * operation: a periodic timer of a leader that no pause has held up, or a timer that a heartbeat had set. What came
 * before that, such as the crash that once led to this leader's election, has no part in the violation. cause gets the
 * best one so far. */
static guint
follow_timeout (const Violation *self, guint event, guint *cause)
{
  const ElectorRecord *head = get_record (self, event);
  guint next = elector_cause_find (self->trace, event);
  const ElectorRecord *before = next != NONE ? get_record (self, next) : NULL;
  gboolean is_explained =
      before == NULL || (elector_record_is_fault (before) && before->kind != ELECTOR_RECORD_CAMPAIGN);
  guint late = is_explained ? NONE : find_late_message (self, next, event);

  if (late != NONE)
    {
      *cause = late;
      return NONE;
    }
  if (before != NULL && before->kind == ELECTOR_RECORD_DELIVER && before->node == head->node
      && (self->config->protocol->quiet_messages >> before->detail & 1) != 0)
    {
      guint loss = find_loss (self, next, event);

      if (loss != NONE || starts_election (self, event))
        *cause = loss != NONE ? loss : event;
      return NONE;
    }
  if (*cause == NONE && starts_election (self, event))
    *cause = event;
  if (before == NULL || is_harmless_delay (self, before, head))
    return NONE;
  if (before->kind == ELECTOR_RECORD_TIMER && before->node == head->node && before->detail == head->detail
      && leads (self, head->node, next))
    return elector_history_find_last (self->history, next, event, KIND (RESUME), head->node);
  return next;
}

/* Follows the causal chain back from the onset to a fault. Without one, the cause is the timeout that started the
 * election, if the chain has one. Returns the position of a record, or NONE. */
static guint
follow_chain (const Violation *self)
{
  guint cause = NONE;
  guint event = self->onset;

  for (guint n = 0; event != NONE && n < MAX_CHAIN; n++)
    {
      const ElectorRecord *head = get_record (self, event);
      guint found = elector_history_find_last (self->history, event, elector_trace_find_event_end (self->trace, event),
                                               KIND (ERROR), head->node);

      if (found == NONE && head->kind == ELECTOR_RECORD_DELIVER)
        found = find_reopening (self, event);
      else if (found == NONE && elector_record_is_fault (head))
        found = event;
      if (found != NONE)
        return found;
      if (head->kind == ELECTOR_RECORD_TIMER && elector_config_has_controller (self->config))
        return explain_replica_timeout (self, event);
      event = head->kind == ELECTOR_RECORD_TIMER ? follow_timeout (self, event, &cause) : follow_event (self, event);
    }
  return cause;
}

/* Returns the violation of another property that is about the same term or entry, or NONE. */
static guint
find_related (const Violation *self, ElectorProperty property)
{
  guint found = find_verdict (self->trace, property, elector_trace_find_event_end (self->trace, self->onset));

  return found != NONE && is_violation (get_record (self, found)) && get_record (self, found)->a == self->record->a
             ? found
             : NONE;
}

/* Returns the voter's recovery between its two votes, or NONE. */
static guint
find_recovery_between_votes (const Violation *self)
{
  ElectorNodeId voter = self->record->node;
  guint found = self->onset;

  while ((found = elector_history_find_last (self->history, 0, found, KIND (VOTE) | KIND (RECOVER), voter)) != NONE)
    if (get_record (self, found)->kind == ELECTOR_RECORD_RECOVER)
      return found;
    else if (get_record (self, found)->peer != ELECTOR_NO_NODE)
      break;
  return NONE;
}

/* If the node that commits the violation has crashed or was paused, what matters is its return. */
static guint
find_return (const Violation *self, guint cause, ElectorNodeId actor)
{
  const ElectorRecord *record = get_record (self, cause);
  guint found = NONE;

  if (record->node == actor && (record->kind == ELECTOR_RECORD_CRASH || record->kind == ELECTOR_RECORD_PAUSE))
    found = elector_history_find_last (self->history, cause, self->position, KIND (RECOVER) | KIND (RESUME), actor);
  return found != NONE ? found : cause;
}

/* Returns the record that caused the violation, or NULL. A wrong commit, a log mismatch and a wrong answer to a read
 * are the work of the nodes' own rules; the fault that once made a node the leader does not explain them. */
static const ElectorRecord *
find_cause (const Violation *self, ElectorNodeId actor)
{
  guint cause = NONE;

  if (self->property == ELECTOR_PROPERTY_COMMIT_MAJORITY || self->property == ELECTOR_PROPERTY_LOG_MATCHING
      || self->property == ELECTOR_PROPERTY_LINEARIZABLE)
    return NULL;
  if (self->property == ELECTOR_PROPERTY_TERM_LEADER)
    cause = find_related (self, ELECTOR_PROPERTY_TERM_VOTE);
  else if (self->property == ELECTOR_PROPERTY_LEADER_COMPLETENESS)
    cause = find_related (self, ELECTOR_PROPERTY_COMMIT_MAJORITY);
  else if (self->property == ELECTOR_PROPERTY_TERM_VOTE)
    cause = find_recovery_between_votes (self);
  if (cause == NONE)
    cause = follow_chain (self);
  return cause != NONE ? get_record (self, find_return (self, cause, actor)) : NULL;
}

/* --- Words --- */

static guint32
get_id (const Violation *self, guint node)
{
  return elector_config_get_id (self->config, node);
}

/* Returns what a node did or what was done to it, as a predicate; or NULL if the cause is not about one node. */
static const char *
get_node_cause (const ElectorRecord *cause)
{
  /* Translators: these follow "Node 5" */
  static const char *const predicates[ELECTOR_N_RECORDS] = {
    [ELECTOR_RECORD_CRASH] = N_ ("crashed"),
    [ELECTOR_RECORD_RECOVER] = N_ ("recovered"),
    [ELECTOR_RECORD_PAUSE] = N_ ("was paused"),
    [ELECTOR_RECORD_RESUME] = N_ ("resumed after a pause"),
    [ELECTOR_RECORD_CAMPAIGN] = N_ ("was told to start an election"),
    [ELECTOR_RECORD_TRANSFER] = N_ ("was told to transfer leadership"),
    [ELECTOR_RECORD_FIRE] = N_ ("timed out"),
    [ELECTOR_RECORD_TIMER] = N_ ("timed out"),
    [ELECTOR_RECORD_SHUTDOWN] = N_ ("was shut down"),
    [ELECTOR_RECORD_ERROR] = N_ ("stopped with an error"),
  };

  if (cause->kind == ELECTOR_RECORD_VERDICT)
    return cause->detail == ELECTOR_PROPERTY_TERM_VOTE ? _ ("voted twice")
                                                       : _ ("committed an entry without a majority");
  if (elector_record_is_kill (cause))
    return _ ("was killed");
  return predicates[cause->kind] != NULL ? _ (predicates[cause->kind]) : NULL;
}

/* Returns the cause as a clause, or NULL if it has no words. */
static char *
format_cause (const Violation *self, const ElectorRecord *cause)
{
  const char *predicate = get_node_cause (cause);
  guint32 node = get_id (self, cause->node);
  guint32 peer = get_id (self, cause->peer);

  if (predicate != NULL)
    /* Translators: the id of a node, and a predicate such as "crashed" */
    return g_strdup_printf (C_ ("cause", "node %u %s"), node, predicate);
  switch ((int) cause->kind)
    {
    case ELECTOR_RECORD_CUT:
      return g_strdup (_ ("a link was cut"));
    case ELECTOR_RECORD_RESTORE:
      return g_strdup (_ ("a link was restored"));
    case ELECTOR_RECORD_PARTITION:
      return g_strdup (cause->a > 1 ? _ ("the network was partitioned") : C_ ("cause", "the network healed"));
    case ELECTOR_RECORD_HEAL:
      return g_strdup (C_ ("cause", "the network healed"));
    case ELECTOR_RECORD_LOSS:
      return g_strdup (_ ("messages were lost"));
    case ELECTOR_RECORD_PACKET_LOSS:
      return g_strdup (_ ("packets were lost"));
    case ELECTOR_RECORD_DELAY:
      return g_strdup (_ ("the network became slow"));
    case ELECTOR_RECORD_POSTPONE:
      return g_strdup_printf (_ ("a message from node %u to node %u was delayed"), peer, node);
    case ELECTOR_RECORD_SEND:
      return g_strdup_printf (_ ("a message from node %u to node %u was too slow"), node, peer);
    case ELECTOR_RECORD_DROP:
      return g_strdup_printf (_ ("a message from node %u to node %u was lost"), peer, node);
    default:
      return NULL;
    }
}

/* What happened, as the node that did it and a predicate; or, without such a node, as a clause. */
typedef struct
{
  ElectorNodeId actor;
  ElectorNodeId replaced; /* the leader whose place the actor takes, or 0 */
  char *text;
} Effect;

/* Whether a node is up and no leader at the end of an instant. */
static gboolean
has_stepped_down (const Violation *self, ElectorNodeId node, ElectorTime time)
{
  guint n = 0;
  const ElectorHistorySpan *spans = elector_history_get_spans (self->history, node, &n);
  guint index = elector_history_find_span (self->history, node, time);

  return index < n && spans[index].role != ELECTOR_ROLE_LEADER && spans[index].condition == ELECTOR_CONDITION_UP;
}

static Effect
describe_two_leaders (const Violation *self)
{
  const ElectorRecord *head = get_record (self, self->onset);
  ElectorNodeId other = head->node == self->record->node ? self->record->peer : self->record->node;

  if (head->node != self->record->node && head->node != self->record->peer)
    return (Effect) { .text = g_strdup_printf (_ ("node %u and node %u led at once"), get_id (self, self->record->node),
                                               get_id (self, self->record->peer)) };
  if (head->kind == ELECTOR_RECORD_RESUME && has_stepped_down (self, head->node, head->time))
    return (Effect) { .actor = head->node,
                      .text = g_strdup_printf (_ ("stepped down immediately, leaving node %u as the leader"),
                                               get_id (self, other)) };
  if (head->kind == ELECTOR_RECORD_RESUME)
    return (Effect) { .actor = head->node,
                      .text = g_strdup_printf (_ ("kept leading although node %u also led"), get_id (self, other)) };
  return (Effect) { head->node, other,
                    g_strdup_printf (_ ("became leader while node %u still led"), get_id (self, other)) };
}

static Effect
describe_deposal (const Violation *self)
{
  const ElectorRecord *record = self->record;

  if (elector_protocol_get_selection (self->config->protocol) == ELECTOR_SELECTION_LOCK)
    return (Effect) { .actor = record->node,
                      .text = g_strdup (_ ("gave up the lock although it could have renewed it")) };
  if (record->peer == ELECTOR_NO_NODE)
    return (Effect) { .actor = record->node, .text = g_strdup (_ ("stepped down although it could reach a majority")) };
  if (leads (self, record->peer, self->position))
    return (Effect) { record->peer, record->node, g_strdup (_ ("took over from a healthy leader")) };
  if (record->b != 0)
    return (Effect) { .actor = record->peer,
                      .text = g_strdup_printf (_ ("deposed a healthy leader by reporting term %u"), record->b) };
  return (Effect) { .actor = record->peer, .text = g_strdup (_ ("made a healthy leader step down")) };
}

static char *
format_safety_predicate (const Violation *self)
{
  const ElectorRecord *record = self->record;
  guint32 peer = get_id (self, record->peer);
  guint32 n_lost = elector_trace_get_end (self->trace)->safety.violations[ELECTOR_PROPERTY_WRITES].b;

  switch ((int) self->property)
    {
    case ELECTOR_PROPERTY_TERM_VOTE:
      return g_strdup_printf (_ ("voted a second time in term %u"), record->a);
    case ELECTOR_PROPERTY_WRITES:
      if (n_lost > 1)
        return g_strdup_printf (
            self->config->protocol->has_log
                ? _ ("led without write %u, which node %u had accepted, the first of %u lost writes")
                : _ ("overwrote write %u, which node %u had accepted, the first of %u lost writes"),
            record->a, peer, n_lost);
      return g_strdup_printf (self->config->protocol->has_log ? _ ("led without write %u, which node %u had accepted")
                                                              : _ ("overwrote write %u, which node %u had accepted"),
                              record->a, peer);
    case ELECTOR_PROPERTY_COMMIT_MAJORITY:
      return g_strdup_printf (_ ("committed entry %u when only %u of %u nodes stored it"), record->a, record->b,
                              self->config->n_nodes);
    case ELECTOR_PROPERTY_LEADER_COMPLETENESS:
      return g_strdup_printf (_ ("led without committed entry %u"), record->a);
    default:
      return g_strdup_printf (_ ("had the same term as node %u at index %u, but not at index %u"), peer, record->a,
                              record->b);
    }
}

static char *
format_conflict (const Violation *self)
{
  const ElectorRecord *record = self->record;
  ElectorFinding finding = {
    .verdict = ELECTOR_VERDICT_BROKEN, .node = record->node, .peer = record->peer, .a = record->a, .b = record->b
  };
  g_autofree char *words = elector_finding_format_words (&finding, self->property, self->config);
  g_autofree char *evidence = elector_finding_format_evidence (&finding, self->property, self->config);

  return g_strconcat (words, ": ", evidence, NULL);
}

static Effect
describe_effect (const Violation *self)
{
  const ElectorRecord *record = self->record;
  ElectorTime tenths = (record->time - self->since) / (ELECTOR_SEC / 10); /* rounded down, for "at least" */

  switch ((int) self->property)
    {
    case ELECTOR_PROPERTY_SINGLE_LEADER:
      return describe_two_leaders (self);
    case ELECTOR_PROPERTY_STABILITY:
      return describe_deposal (self);
    case ELECTOR_PROPERTY_AGREEMENT:
      return (Effect) { .text = g_strdup_printf (_ ("the nodes did not agree on a leader for at least %.1f s"),
                                                 (double) tenths / 10) };
    case ELECTOR_PROPERTY_AVAILABILITY:
      return (Effect) { .text = g_strdup_printf (
                            elector_config_has_controller (self->config)
                                ? _ ("the replicas that reach the controller had no leader for at least %.1f s")
                                : _ ("a connected majority had no leader for at least %.1f s"),
                            (double) tenths / 10) };
    case ELECTOR_PROPERTY_TERM_LEADER:
      return (Effect) { .text = g_strdup_printf (_ ("node %u and node %u both won term %u"),
                                                 get_id (self, record->node), get_id (self, record->peer), record->a) };
    case ELECTOR_PROPERTY_LINEARIZABLE:
      return (Effect) { .text = format_conflict (self) };
    default:
      return (Effect) { .actor = record->node, .text = format_safety_predicate (self) };
    }
}

static char *
format_sentence (const Violation *self, const ElectorRecord *cause, const Effect *effect)
{
  g_autofree char *reason = cause != NULL ? format_cause (self, cause) : NULL;
  /* Translators: the id of a node, and a predicate such as "took over from a healthy leader" */
  g_autofree char *clause =
      effect->actor != ELECTOR_NO_NODE
          ? g_strdup_printf (C_ ("effect", "node %u %s"), get_id (self, effect->actor), effect->text)
          : g_strdup (effect->text);
  g_autofree char *first = elector_text_capitalize (reason != NULL ? reason : clause);

  if (reason == NULL)
    return g_strconcat (first, ".", NULL);
  if (cause->node == effect->actor && get_node_cause (cause) != NULL)
    /* Translators: "Node 5 recovered", and what that node did then: "took over from a healthy leader" */
    return g_strdup_printf (C_ ("cause and effect", "%s and %s."), first, effect->text);
  /* Translators: a cause such as "The network healed", and its effect: "node 5 took over from a healthy leader" */
  return g_strdup_printf (_ ("%s, and then %s."), first, clause);
}

/* Whether the algorithm is built so that a higher node that recovers takes over. It is if it has an option that
 * prevents that, and runs unchanged: without options, and not as a script, which the user may have edited. */
static gboolean
always_takes_over (const ElectorConfig *config)
{
  return config->protocol->script == NULL && config->rules == 0
         && elector_protocol_find_rule (config->protocol, "recovered-does-not-bully") >= 0;
}

static gboolean
was_committed (const ElectorLogs *logs, guint32 number)
{
  for (guint i = 0; i < logs->writes->len; i++)
    {
      const ElectorLoggedWrite *write = &g_array_index (logs->writes, ElectorLoggedWrite, i);

      for (guint k = 0; k < logs->commits->len && write->number == number; k++)
        if (elector_entries_get_term (g_array_index (logs->commits, ElectorCommit, k).entries, write->index)
            == write->term)
          return TRUE;
    }
  return FALSE;
}

/* Whether an option gives up a guarantee whose assumptions do not hold anyway. */
static gboolean
is_unassumed (ElectorTrace *trace, guint position)
{
  const ElectorRecord *record = elector_trace_get_record (trace, position);
  ElectorState state = { 0 };
  gboolean result = FALSE;

  if (!is_violation (record)
      || elector_config_find_sacrifice (elector_trace_get_config (trace), record->detail) == NULL)
    return FALSE;
  elector_trace_seek (trace, &state, &(guint) { G_MAXUINT }, position + 1, record->time);
  result = state.judge.findings[record->detail].is_unassumed;
  elector_state_clear (&state);
  return result;
}

/* Says which option allows the violation, or returns NULL if none does. A write that the whole ISR had can only be lost
 * by an option that gives up leader completeness. Any other lost write was acknowledged too early, which is another
 * option's doing. */
static char *
format_sacrifice (const Violation *self)
{
  ElectorConfig suspects = *self->config;
  guint32 incomplete = elector_config_get_promise (self->config, ELECTOR_PROPERTY_LEADER_COMPLETENESS)->given_up;
  char *several = NULL;

  if (elector_config_find_sacrifice (self->config, self->property) == NULL
      || is_unassumed (self->trace, self->position))
    return NULL;
  if (self->property == ELECTOR_PROPERTY_WRITES
      && elector_protocol_get_commit_rule (self->config->protocol) == ELECTOR_COMMIT_IN_SYNC)
    suspects.rules &=
        was_committed (&elector_trace_get_end (self->trace)->safety.logs, self->record->a) ? incomplete : ~incomplete;
  if (elector_config_find_sacrifice (&suspects, self->property) == NULL)
    suspects.rules = self->config->rules;
  several = elector_config_format_sacrifices (&suspects, self->property);
  if (several != NULL)
    return several;
  return g_strdup_printf (_ ("The option “%s” allows this."),
                          elector_config_find_sacrifice (&suspects, self->property)->id);
}

/* Says in a sentence whether the violation is to be expected. Returns NULL if that depends on the conditions. */
static char *
format_remark (const Violation *self, ElectorVerdict verdict, const ElectorRecord *cause, const Effect *effect)
{
  char *sacrifice = format_sacrifice (self);

  if (sacrifice != NULL)
    return sacrifice;
  if (verdict == ELECTOR_VERDICT_BROKEN_PROMISE)
    return g_strdup (_ ("This violates a guarantee."));
  if (self->property == ELECTOR_PROPERTY_SINGLE_LEADER && self->record->b != 0)
    return elector_excuse_format ((ElectorExcuse) { self->record->b }, self->config);
  if (cause != NULL && cause->kind == ELECTOR_RECORD_RECOVER && cause->node == effect->actor
      && effect->replaced != ELECTOR_NO_NODE && effect->replaced < effect->actor && always_takes_over (self->config))
    /* Translators: the name of an algorithm */
    return g_strdup_printf (_ ("%s always does this."), _ (self->config->protocol->name));
  if (self->config->protocol->script == NULL
      && elector_config_get_promise (self->config, self->property)->kind == ELECTOR_PROMISE_NEVER)
    return g_strdup (_ ("The algorithm allows this."));
  return NULL;
}

/* While the algorithm lacks what it needs, that is why the nodes have no common leader, whichever fault came last. */
static char *
format_obstacle (const Violation *self)
{
  ElectorState state = { 0 };
  guint position = G_MAXUINT;
  ElectorTopology topology;
  char *obstacle = NULL;

  if (self->property != ELECTOR_PROPERTY_AGREEMENT && self->property != ELECTOR_PROPERTY_AVAILABILITY)
    return NULL;
  elector_trace_seek (self->trace, &state, &position, self->position + 1, self->record->time);
  topology = elector_state_get_topology (&state);
  obstacle = elector_need_format_obstacle (&topology);
  elector_state_clear (&state);
  return obstacle;
}

/* The monitor knows what has exceeded the margin of a lock or disturbed its holder. If nothing has, no fault is to
 * blame. */
static gboolean
is_explained_by_lease (const Violation *self)
{
  return (self->property == ELECTOR_PROPERTY_SINGLE_LEADER || self->property == ELECTOR_PROPERTY_STABILITY)
         && elector_protocol_is_lease (self->config->protocol);
}

char *
elector_warning_format (ElectorTrace *trace, guint position)
{
  const ElectorRecord *record = position != NONE ? elector_trace_get_record (trace, position) : NULL;
  const ElectorRecord *cause = NULL;
  g_autofree char *sentence = NULL;
  g_autofree char *remark = NULL;
  g_autofree char *obstacle = NULL;
  Violation violation;
  Effect effect;

  if (record == NULL || !is_violation (record) || elector_trace_get_config (trace)->start != 0)
    return NULL;
  violation_init (&violation, trace, position);
  effect = describe_effect (&violation);
  obstacle = format_obstacle (&violation);
  cause = obstacle == NULL && !is_explained_by_lease (&violation) ? find_cause (&violation, effect.actor) : NULL;
  sentence = elector_vocabulary_reword (violation.config, format_sentence (&violation, cause, &effect));
  remark = format_remark (&violation, (ElectorVerdict) record->code, cause, &effect);
  g_free (effect.text);
  return obstacle != NULL ? g_strjoin (" ", obstacle, sentence, remark, NULL) : g_strjoin (" ", sentence, remark, NULL);
}

/* --- Violations that the algorithm allows --- */

static gboolean
is_leading (const ElectorHistorySpan *span)
{
  return span->role == ELECTOR_ROLE_LEADER && span->condition == ELECTOR_CONDITION_UP;
}

/* Whether a span is a pause of a leader that does not end its overlap with another: a brief one, or that of a holder.
 */
static gboolean
is_interlude (ElectorTrace *trace, const ElectorHistorySpan *spans, guint index, guint n)
{
  const ElectorState *end = elector_trace_get_end (trace);
  ElectorTime length = (index + 1 < n ? spans[index + 1].time : end->time) - spans[index].time;

  return spans[index].role == ELECTOR_ROLE_LEADER
         && (elector_protocol_is_lease (end->config->protocol) || length <= end->judge.delay_bound);
}

/* Returns the period in which both nodes of a verdict on two leaders led. It ends with the trace at the latest. */
static ElectorRange
find_overlap (ElectorTrace *trace, const ElectorRecord *verdict)
{
  const ElectorHistory *history = elector_trace_get_history (trace);
  const ElectorNodeId nodes[] = { verdict->node, verdict->peer };
  ElectorRange overlap = { 0, elector_trace_get_end (trace)->time };

  for (guint i = 0; i < G_N_ELEMENTS (nodes); i++)
    {
      guint n = 0;
      const ElectorHistorySpan *spans = elector_history_get_spans (history, nodes[i], &n);
      guint first = elector_history_find_span (history, nodes[i], verdict->time);
      guint end = first;

      if (first >= n || (!is_leading (&spans[first]) && !is_interlude (trace, spans, first, n)))
        return (ElectorRange) { verdict->time, verdict->time };
      while (first > 0 && is_leading (&spans[first]) && is_leading (&spans[first - 1]))
        first--;
      while (end < n && (is_leading (&spans[end]) || is_interlude (trace, spans, end, n)))
        end++;
      overlap.low = MAX (overlap.low, spans[first].time);
      overlap.high = end < n ? MIN (overlap.high, spans[end].time) : overlap.high;
    }
  return overlap;
}

/* Returns the verdict on the two leaders that led together for the longest time; of equal ones, the first. */
static guint
find_longest_overlap (ElectorTrace *trace)
{
  guint found = NONE;
  ElectorTime longest = 0;

  for (guint position = G_MAXUINT; (position = find_verdict (trace, ELECTOR_PROPERTY_SINGLE_LEADER, position)) != NONE;)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, position);
      ElectorRange overlap = is_violation (record) ? find_overlap (trace, record) : (ElectorRange) { 0, -1 };

      if (overlap.high - overlap.low < longest)
        continue;
      longest = overlap.high - overlap.low;
      found = position;
    }
  return found;
}

/* Returns NULL if the overlap took no time. */
static char *
format_overlap (const Violation *self, const ElectorRecord *cause)
{
  ElectorRange overlap = find_overlap (self->trace, self->record);
  ElectorTime length = overlap.high - overlap.low;
  gboolean has_ended = overlap.high < elector_trace_get_end (self->trace)->time;
  g_autofree char *reason = cause != NULL ? format_cause (self, cause) : NULL;
  g_autofree char *duration = NULL;
  g_autofree char *clause = NULL;

  if (length == 0)
    return NULL;
  if (length >= ELECTOR_SEC)
    duration = g_strdup_printf (_ ("%.2f s"), (double) length / ELECTOR_SEC);
  else
    duration = g_strdup_printf (_ ("%.*f ms"), length < ELECTOR_MSEC ? 3 : 0, (double) length / ELECTOR_MSEC);
  if (self->config->names != NULL)
    /* Translators: the names of two members, and a duration */
    clause = g_strdup_printf (
        has_ended ? _ ("%s and %s both led for %s") : _ ("%s and %s have both been leading for the last %s"),
        self->config->names[self->record->node - 1], self->config->names[self->record->peer - 1], duration);
  else
    clause = g_strdup_printf (has_ended ? _ ("Nodes %u and %u both led for %s")
                                        : _ ("Nodes %u and %u have both been leading for the last %s"),
                              get_id (self, self->record->node), get_id (self, self->record->peer), duration);
  /* Translators: "Nodes 4 and 5 both led for 57 ms", and a cause such as "node 5 recovered" */
  return reason != NULL ? g_strdup_printf (_ ("%s, after %s."), clause, reason) : g_strconcat (clause, ".", NULL);
}

char *
elector_warning_format_overlap (ElectorTrace *trace, guint position)
{
  const ElectorRecord *record = position != NONE ? elector_trace_get_record (trace, position) : NULL;
  Violation violation;

  if (record == NULL || !is_violation (record) || record->detail != ELECTOR_PROPERTY_SINGLE_LEADER)
    return NULL;
  violation_init (&violation, trace, position);
  return format_overlap (&violation, NULL);
}

/* Says who allows the violation. What a program is meant to allow is unknown. */
static char *
format_permission (const Violation *self, const ElectorFinding *finding)
{
  char *sacrifice = format_sacrifice (self);

  if (sacrifice != NULL)
    return sacrifice;
  if (self->property == ELECTOR_PROPERTY_SINGLE_LEADER && self->record->b != 0)
    return elector_excuse_format ((ElectorExcuse) { self->record->b }, self->config);
  if (finding->clock.number != 0)
    return elector_excuse_format_timing (finding->clock, self->config);
  if (self->config->protocol->script != NULL)
    return g_strdup (_ ("This violates no guarantee."));
  /* Translators: the name of an algorithm */
  return g_strdup_printf (_ ("%s allows this."), _ (self->config->protocol->name));
}

char *
elector_warning_format_allowed (ElectorTrace *trace, ElectorProperty property, const ElectorFinding *finding)
{
  gboolean is_overlap = property == ELECTOR_PROPERTY_SINGLE_LEADER;
  guint position =
      is_overlap ? find_longest_overlap (trace) : elector_warning_find (trace, property, finding, G_MAXUINT);
  const ElectorRecord *cause = NULL;
  g_autofree char *sentence = NULL;
  g_autofree char *obstacle = NULL;
  g_autofree char *permission = NULL;
  Violation violation;
  Effect effect;

  if (position == NONE)
    return NULL;
  if (elector_trace_get_config (trace)->start != 0)
    return elector_warning_format_overlap (trace, position);
  violation_init (&violation, trace, position);
  effect = describe_effect (&violation);
  obstacle = format_obstacle (&violation);
  cause = obstacle == NULL && !is_explained_by_lease (&violation) ? find_cause (&violation, effect.actor) : NULL;
  sentence = is_overlap ? format_overlap (&violation, cause) : NULL;
  sentence = elector_vocabulary_reword (violation.config,
                                        sentence != NULL ? sentence : format_sentence (&violation, cause, &effect));
  permission = obstacle != NULL ? g_strdup (obstacle) : format_permission (&violation, finding);
  g_free (effect.text);
  return g_strjoin (" ", sentence, permission, NULL);
}

guint
elector_warning_find (ElectorTrace *trace, ElectorProperty property, const ElectorFinding *finding, guint end)
{
  if (finding->verdict < ELECTOR_VERDICT_BROKEN)
    return NONE;
  while ((end = find_verdict (trace, property, end)) != NONE)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, end);

      if (!is_violation (record) && record->time < finding->since)
        return NONE; /* Earlier violations had ended before this one began. */
      if (record->code == finding->verdict && record->time - record->c <= finding->since)
        return end;
    }
  return NONE;
}

char *
elector_trace_format_record (ElectorTrace *trace, guint position)
{
  g_autofree char *warning = elector_warning_format (trace, position);
  g_autofree char *text =
      elector_record_format (elector_trace_get_record (trace, position), elector_trace_get_config (trace));

  /* The verdict on a read already is the sentence that the warning would be. */
  if (elector_trace_get_record (trace, position)->detail == ELECTOR_PROPERTY_LINEARIZABLE)
    return g_steal_pointer (&text);
  return warning != NULL ? g_strjoin (" ", warning, text, NULL) : g_steal_pointer (&text);
}
