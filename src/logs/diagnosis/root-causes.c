/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/root-causes.h"

#include <glib/gi18n-lib.h>

#define CRASH (1u << ELECTOR_ROOT_CAUSE_CRASH)
#define SHUTDOWN (1u << ELECTOR_ROOT_CAUSE_SHUTDOWN)
#define TRANSFER (1u << ELECTOR_ROOT_CAUSE_TRANSFER)
#define PRIORITY (1u << ELECTOR_ROOT_CAUSE_PRIORITY)
#define DISK (1u << ELECTOR_ROOT_CAUSE_SLOW_DISK)
#define STALL (1u << ELECTOR_ROOT_CAUSE_STALL)
#define PARTITION (1u << ELECTOR_ROOT_CAUSE_PARTITION)
#define DISRUPTION (1u << ELECTOR_ROOT_CAUSE_DISRUPTIVE_MEMBER)
#define QUORUM (1u << ELECTOR_ROOT_CAUSE_QUORUM_LOSS)
#define STORE (1u << ELECTOR_ROOT_CAUSE_STORE_UNREACHABLE)
#define REMOVAL (1u << ELECTOR_ROOT_CAUSE_REMOVAL)
#define STATED (1u << ELECTOR_ROOT_CAUSE_STATED)

#define ENDED (CRASH | SHUTDOWN)
#define PLANNED (TRANSFER | PRIORITY)
#define UNHEARD (DISK | STALL | PARTITION)
#define OTHERS (~0u)

/* An election that succeeds within this time, and within a timeout, had its majority. */
#define PROMPT_ELECTION (2 * ELECTOR_SEC)

#define SEEN(name) ELECTOR_OBSERVATION_BIT (name)
#define NO_QUORUM (SEEN (PEERS_DOWN) | SEEN (PEERS_UNRESPONSIVE) | SEEN (PEERS_UNUSABLE))
#define DELAYED (SEEN (SLOW_SYNC) | SEEN (PAUSED) | SEEN (LATE_HEARTBEAT) | SEEN (OVERDUE) | SEEN (ALL_AT_ONCE))
#define BAD_LINKS (SEEN (DOWN_AND_CUT) | SEEN (SHORT_CUTS))
#define GONE (SEEN (RESTARTED) | SEEN (REFUSED) | SEEN (DISCONNECTED))
#define DISRUPTED (SEEN (HIGHER_TERM) | SEEN (CAME_BACK))
#define EXPIRED (SEEN (LOCK_OVERDUE) | SEEN (LOCK_LAPSED) | SEEN (STORE_ANSWERED))

#define ROW(name, id, weight, supports, excludes, sentence, ...) \
  [ELECTOR_OBSERVED_## \
      name] = { id, ELECTOR_WEIGHT_##weight, supports, (excludes) & ~(guint32) (supports), sentence, __VA_ARGS__ }

/* What each observation supports, and what it rules out. elector-json(5) lists the observations. Of two statements,
 * the earlier row is the reason for the later one: a leader that is told to stop also hands over. */
static const ElectorObservationRow table[ELECTOR_N_OBSERVATIONS] = {
  ROW (REMOVED, "removed", STATES, REMOVAL, OTHERS, N_ ("{leader} was removed from the cluster.")),
  ROW (RESIGNED, "resigned", STATES, STATED, OTHERS, N_ ("{leader} gave up leadership by itself, and logged why.")),
  ROW (SIGNALLED, "signalled", STATES, SHUTDOWN, OTHERS, N_ ("{leader} was told to stop.")),
  ROW (WATCHDOG, "watchdog", STATES, STALL, OTHERS,
       N_ ("The process of {leader} stopped responding, and the watchdog of its host ended it.")),
  ROW (DIED, "died", STATES, CRASH, OTHERS, N_ ("The process of {leader} died.")),
  ROW (SERVICE_DOWN, "service-down", STATES, CRASH, OTHERS,
       N_ ("The database of {leader} was down while it held the lock.")),
  ROW (HANDED_OVER, "handed-over", STATES, TRANSFER, OTHERS, N_ ("{leader} gave up leadership on purpose.")),
  ROW (PREFERRED, "preferred", STATES, PRIORITY, OTHERS, N_ ("{culprits} is the preferred leader and took over."),
       NO_QUORUM | GONE),
  ROW (THROTTLED, "throttled", STATES, STALL, OTHERS,
       N_ ("{leader} did not renew its lock, because its own rate limiter held the requests back.")),
  ROW (REJECTED, "rejected", STATES, STATED, OTHERS,
       N_ ("A member found no leader, because its peers have another cluster id. They may have a leader without it.")),
  ROW (SEEN_STOPPING, "seen-stopping", DESCRIBES, SHUTDOWN, OTHERS,
       N_ ("Another member saw {leader} shut down cleanly.")),
  ROW (RELEASED, "released", DESCRIBES, SHUTDOWN, OTHERS,
       N_ ("The lock of {leader} was free before it could have expired, and its process was gone.")),
  ROW (TOLD_TO_TAKE_OVER, "told-to-take-over", DESCRIBES, SHUTDOWN | TRANSFER,
       CRASH | PRIORITY | UNHEARD | DISRUPTION | QUORUM, N_ ("A member was told to stand for election at once.")),
  ROW (PEERS_DOWN, "peers-down", DESCRIBES, QUORUM, OTHERS,
       N_ ("There was no majority, because these members were down: {culprits}.")),
  ROW (PEERS_UNUSABLE, "peers-unusable", DESCRIBES, QUORUM, OTHERS,
       N_ ("No majority could be reached, because the connections to these members failed: {culprits}.")),
  ROW (DOWN_AND_CUT, "down-and-cut", DESCRIBES, PARTITION, ~QUORUM,
       N_ ("{leader} had no majority. Down: {down}. Running, but cut off from {leader}: {cut}."),
       SEEN (PEERS_DOWN) | SEEN (PEERS_UNUSABLE)),
  ROW (
      SHORT_CUTS, "short-cuts", DESCRIBES, PARTITION, ENDED | PLANNED | DISRUPTION | QUORUM,
      N_ ("{leader} reached no majority, and single links broke briefly {count} times around then, which points to packet loss."),
      SEEN (PEERS_DOWN) | SEEN (PEERS_UNUSABLE) | SEEN (PEERS_SLOW_SYNC)),
  ROW (PEERS_UNRESPONSIVE, "peers-unresponsive", DESCRIBES, QUORUM, OTHERS,
       N_ ("There was no majority, because these members were down or did not respond: {culprits}."), BAD_LINKS),
  ROW (PEERS_SLOW_SYNC, "peers-slow-sync", DESCRIBES, QUORUM, ENDED | PLANNED | STALL | PARTITION | DISRUPTION,
       N_ ("There was no majority, because these members did not respond, and a disk stalled: {culprits}."),
       DELAYED | SEEN (CUT_OFF)),
  ROW (PEERS_SILENT, "peers-silent", DESCRIBES, QUORUM, OTHERS,
       N_ ("There was no majority, because these members were down or did not respond: {culprits}."),
       DELAYED | SEEN (CUT_OFF) | BAD_LINKS),
  ROW (RESTARTED, "restarted", DESCRIBES, ENDED, PLANNED | UNHEARD | DISRUPTION | QUORUM | STORE,
       N_ ("{leader} started again, and Elector recognized no step-down before that."), NO_QUORUM),
  ROW (REFUSED, "refused", DESCRIBES, ENDED, PLANNED | UNHEARD | DISRUPTION | QUORUM | STORE,
       N_ ("Connections to {leader} were refused, so its process was no longer running."), NO_QUORUM),
  ROW (
      DISCONNECTED, "disconnected", DESCRIBES, ENDED, PLANNED | UNHEARD | DISRUPTION | QUORUM | STORE,
      N_ ("A connection to {leader} was closed or refused before it was missed, and that process logged nothing more."),
      NO_QUORUM),
  ROW (EXITED, "exited", DESCRIBES, 0, PLANNED | UNHEARD | DISRUPTION | QUORUM,
       N_ ("{leader} logged its own exit while it was leading.")),
  ROW (SLOW_SYNC, "slow-sync", DESCRIBES, DISK, PLANNED | STALL | DISRUPTION,
       N_ ("One disk sync on {leader} took {measure}. {timeout}")),
  ROW (PAUSED, "paused", DESCRIBES, STALL, PLANNED | DISRUPTION, N_ ("{leader} was paused for {measure}. {timeout}")),
  ROW (LATE_HEARTBEAT, "late-heartbeat", DESCRIBES, DISK | STALL, PLANNED | DISRUPTION,
       N_ ("{leader} sent a heartbeat {measure} late. {timeout}")),
  ROW (OVERDUE, "overdue", DESCRIBES, STALL, ENDED | PLANNED | PARTITION | DISRUPTION | QUORUM,
       N_ ("{leader} noticed that it had lost leadership later than a running leader would have.")),
  ROW (ALL_AT_ONCE, "all-at-once", DESCRIBES, STALL, OTHERS,
       N_ ("All members timed out in the same instant, so they were probably suspended together.")),
  ROW (CUT_OFF, "cut-off", DESCRIBES, PARTITION, OTHERS,
       N_ ("{leader} could not hear a majority, although it and at least one peer kept running."),
       DELAYED | NO_QUORUM | BAD_LINKS),
  ROW (
      HIGHER_TERM, "higher-term", DESCRIBES, DISRUPTION, ENDED | PLANNED | UNHEARD | QUORUM,
      N_ ("{culprits} started an election while {leader} was leading, and its higher term forced {leader} to step down.")),
  ROW (CAME_BACK, "came-back", DESCRIBES, DISRUPTION, ENDED | PLANNED | UNHEARD | QUORUM,
       N_ ("{culprits} came back from a restart with a higher term, which forced {leader} to step down.")),
  ROW (
      LOCK_OVERDUE, "lock-overdue", DESCRIBES, STALL, OTHERS,
      N_ ("{leader} gave up the lock only after its successor had acquired it. A running holder gives it up before it expires.")),
  ROW (LOCK_LAPSED, "lock-lapsed", DESCRIBES, STALL, OTHERS,
       N_ ("{leader} logged nothing for longer than its lock lasts ({measure}), and then could not renew it.")),
  ROW (STORE_DOWN, "store-down", DESCRIBES, STORE, OTHERS,
       N_ ("{leader} could not renew its lock. Requests from other members failed too, which points to the store."),
       EXPIRED),
  ROW (
      HOLDER_CUT_OFF, "holder-cut-off", DESCRIBES, STORE, OTHERS,
      N_ ("{leader} could not renew its lock, while its successor reached the store soon after. That points to the network or the host of {leader}."),
      EXPIRED),
  ROW (RENEWALS_FAILED, "renewals-failed", DESCRIBES, STORE, OTHERS,
       N_ ("{leader} could not renew its lock, because its requests to the store failed."), EXPIRED),
  ROW (STORE_ANSWERED, "store-answered", DESCRIBES, 0, ENDED | PLANNED | STORE,
       N_ ("The store answered {leader} that its lock had expired or been changed.")),
  ROW (UNRENEWED, "unrenewed", DESCRIBES, 0, ENDED | PLANNED,
       N_ ("{leader} gave up its lock because it had not renewed it in time.")),
  ROW (ALONE, "alone", DESCRIBES, 0, ENDED | PLANNED | DISRUPTION,
       N_ ("{leader} stepped down because it could not reach a majority.")),
  ROW (NO_MAJORITY, "no-majority", DESCRIBES, 0, 0,
       N_ ("{culprits} had no leader, and logged that it could not reach a majority.")),
  ROW (UNANSWERED, "unanswered", DESCRIBES, 0, 0,
       N_ ("{culprits} started {count} elections, and no other member replied.")),
  ROW (SEEN_FOLLOWING, "seen-following", DESCRIBES, 0, 0,
       N_ ("{leader} was seen as a follower before the election, so it had stepped down or restarted.")),
  ROW (
      ENDED_OR_HUNG, "ended-or-hung", DESCRIBES, 0, PLANNED | PARTITION | DISRUPTION | QUORUM | STORE,
      N_ ("{leader} ended, or hung until it was killed: a running leader reports trouble before it can be replaced, and its whole log shows none.")),
  ROW (
      SILENT_END, "silent-end", DESCRIBES, 0, PLANNED | DISRUPTION,
      N_ ("{leader} ended or hung, or was killed before it noticed that it was cut off: that process logged nothing more.")),
  ROW (ANSWERED, "answered", NARROWS, 0, ENDED,
       N_ ("{leader} was still sending as the leader when a reply told it of a higher term.")),
  ROW (STEPPED_DOWN, "stepped-down", NARROWS, 0, CRASH,
       N_ ("{leader} logged its own step-down, so its process was still running.")),
  ROW (TIMED_OUT, "timed-out", NARROWS, 0, PLANNED, N_ ("The change began with a timeout, and not with a request.")),
  ROW (NO_TAKEOVER, "no-takeover", NARROWS, 0, PRIORITY,
       N_ ("The election began with a timeout, and not with a takeover.")),
  ROW (NO_SIGNAL, "no-signal", NARROWS, 0, SHUTDOWN,
       N_ ("The log of {leader} covers that time, and shows no shutdown."), SEEN (EXITED)),
  ROW (NO_SLOW_SYNC, "no-slow-sync", NARROWS, 0, DISK,
       N_ ("The log of {leader} covers that time, and shows no slow sync.")),
  ROW (NEXT_TERM, "next-term", NARROWS, 0, DISRUPTION, N_ ("The successor won the very next term."), DISRUPTED),
  ROW (PRE_VOTE, "pre-vote", NARROWS, 0, DISRUPTION, N_ ("The members ask for pre-votes before they raise their term."),
       DISRUPTED),
  ROW (WAITED, "waited", NARROWS, 0, 0,
       N_ ("The election waited {measure} for a majority, because these members were down: {culprits}.")),
  ROW (KEPT_ROLE, "kept-role", NARROWS, 0, ENDED | PLANNED | DISRUPTION,
       N_ ("{leader} led again without an election.")),
};

/* A cause is considered in a system that elects in one of these ways, and that has a line of the given kind. */
static const struct
{
  const char *id;
  const char *text;
  guint elections;
  ElectorFactKind kind;
  guint flags;
} causes[ELECTOR_N_ROOT_CAUSES] = {
  [ELECTOR_ROOT_CAUSE_UNKNOWN] = { "unknown", NC_ ("cause", "unknown") },
  [ELECTOR_ROOT_CAUSE_CRASH] = { "crash", NC_ ("cause", "crash"), ELECTOR_ANY_ELECTION },
  [ELECTOR_ROOT_CAUSE_SHUTDOWN] = { "shutdown", NC_ ("cause", "shutdown"), ELECTOR_ANY_ELECTION },
  [ELECTOR_ROOT_CAUSE_TRANSFER] = { "transfer", NC_ ("cause", "leadership transfer"), ELECTOR_ANY_ELECTION,
                                    ELECTOR_FACT_HAND_OVER },
  [ELECTOR_ROOT_CAUSE_PRIORITY] = { "priority", NC_ ("cause", "priority takeover"), ELECTOR_BY_VOTE,
                                    ELECTOR_FACT_TIMEOUT, ELECTOR_FACT_IS_WANTED },
  [ELECTOR_ROOT_CAUSE_SLOW_DISK] = { "slow-disk", NC_ ("cause", "slow disk"), ELECTOR_BY_VOTE, ELECTOR_FACT_SLOW_DISK },
  [ELECTOR_ROOT_CAUSE_STALL] = { "stall", NC_ ("cause", "stalled process"), ELECTOR_ANY_ELECTION },
  [ELECTOR_ROOT_CAUSE_PARTITION] = { "partition", NC_ ("cause", "network partition"),
                                     ELECTOR_BY_VOTE | ELECTOR_BY_MONITOR },
  [ELECTOR_ROOT_CAUSE_DISRUPTIVE_MEMBER] = { "disruptive-member", NC_ ("cause", "disruptive member"), ELECTOR_BY_VOTE,
                                             ELECTOR_FACT_NEWER },
  [ELECTOR_ROOT_CAUSE_QUORUM_LOSS] = { "quorum-loss", NC_ ("cause", "quorum loss"),
                                       ELECTOR_BY_VOTE | ELECTOR_BY_MONITOR },
  [ELECTOR_ROOT_CAUSE_STORE_UNREACHABLE] = { "store-unreachable", NC_ ("cause", "failed requests to the lock store"),
                                             ELECTOR_BY_LOCK },
  [ELECTOR_ROOT_CAUSE_REMOVAL] = { "removal", NC_ ("cause", "removal from the cluster") },
  [ELECTOR_ROOT_CAUSE_STATED] = { "unknown", NC_ ("cause", "stated reason") },
};

const ElectorObservationRow *
elector_observation_get_row (ElectorObservation observation)
{
  return &table[observation];
}

static guint32
list_possible_causes (const ElectorLogSystem *system)
{
  guint32 possible = 0;

  for (guint i = 0; i < ELECTOR_N_ROOT_CAUSES; i++)
    if ((causes[i].elections >> system->election & 1) != 0
        && (causes[i].kind == ELECTOR_FACT_NONE || elector_log_system_logs (system, causes[i].kind, causes[i].flags)))
      possible |= 1u << i;
  return possible;
}

/* Returns the first observation in a set that has at least this weight and supports one of these causes, if any are
 * given. */
static ElectorObservation
find_first (guint64 observed, ElectorWeight weight, guint32 supported)
{
  for (ElectorObservation i = 0; i < ELECTOR_N_OBSERVATIONS; i++)
    if ((observed >> i & 1) != 0 && table[i].weight >= weight
        && (supported == 0 || (table[i].supports & supported) != 0))
      return i;
  return ELECTOR_OBSERVED_NOTHING;
}

/* Returns a set of observations without those that another one in it replaces. */
static guint64
drop_replaced (guint64 observed)
{
  guint64 kept = observed;

  for (ElectorObservation i = 0; i < ELECTOR_N_OBSERVATIONS; i++)
    if ((observed & table[i].unless) != 0)
      kept &= ~(G_GUINT64_CONSTANT (1) << i);
  return kept;
}

/* Notes the causes in a set that an observation rules out, and returns the others. */
static guint32
exclude (ElectorCauseFinding *self, guint32 set, ElectorObservation by, const ElectorEvidence *evidence)
{
  ElectorExclusion exclusion = { .causes = table[by].excludes & set, .observation = by, .evidence = evidence[by] };

  if (exclusion.causes != 0)
    g_array_append_val (self->exclusions, exclusion);
  return set & ~exclusion.causes;
}

/* Whether only the lack of a line speaks against a shutdown, in a system that may not write one. */
static gboolean
may_hide_shutdown (const ElectorLogSystem *system, guint64 observed)
{
  for (ElectorObservation i = 0; i < ELECTOR_N_OBSERVATIONS; i++)
    if ((observed >> i & 1) != 0 && i != ELECTOR_OBSERVED_NO_SIGNAL && (table[i].excludes & SHUTDOWN) != 0)
      return FALSE;
  return system->has_silent_stop && (observed & SEEN (STEPPED_DOWN)) == 0;
}

/* An open cause gets no workaround, and quotes the lines that show the loss. */
static void
quote_loss (ElectorEvidence *evidence, const ElectorVacancy *vacancy)
{
  const ElectorFact *step_down = vacancy->before != NULL ? vacancy->before->step_down : NULL;
  const ElectorTenure *after = vacancy->known_until < vacancy->horizon ? NULL : vacancy->after;

  evidence->fault_length = 0;
  elector_evidence_quote (evidence, vacancy->doubt);
  if (step_down != NULL && step_down->kind != ELECTOR_FACT_START
      && !(step_down->kind == ELECTOR_FACT_DIED && step_down->time > vacancy->horizon))
    elector_evidence_quote (evidence, step_down);
  if (after != NULL)
    elector_evidence_quote (evidence, after->elected != NULL ? after->elected : after->claim);
}

/* A statement is the answer, and nothing else counts. Otherwise the causes that no observation rules out remain, and
 * the cause is the only one of them that has support. Observations that rule out each other's causes prove nothing.
 * The causes in open are not ruled out in any case. */
static void
decide (ElectorCauseFinding *self, const ElectorLeadership *leadership, guint64 observed,
        const ElectorEvidence *evidence, guint32 open)
{
  ElectorObservation statement = find_first (observed, ELECTOR_WEIGHT_STATES, 0);
  guint64 counted = statement != ELECTOR_OBSERVED_NOTHING ? G_GUINT64_CONSTANT (1) << statement : observed;
  guint32 possible = list_possible_causes (leadership->cluster->system), supported = 0, excluded = 0, remaining;

  for (ElectorObservation i = 0; i < ELECTOR_N_OBSERVATIONS; i++)
    if ((counted >> i & 1) != 0)
      {
        supported |= table[i].supports;
        excluded |= table[i].excludes;
      }
  possible |= supported;
  remaining = possible & ~excluded;
  *self =
      (ElectorCauseFinding) { .observed = observed, .observation = find_first (counted, ELECTOR_WEIGHT_DESCRIBES, 0) };
  if ((supported & remaining) != 0 && (supported & remaining & ((supported & remaining) - 1)) == 0)
    {
      self->cause = (ElectorRootCause) g_bit_nth_lsf (supported & remaining, -1);
      self->observation = find_first (counted, ELECTOR_WEIGHT_DESCRIBES, supported & remaining);
    }
  else if ((supported & remaining) == 0)
    remaining = (remaining | supported) != 0 ? remaining | supported : possible;
  if (may_hide_shutdown (leadership->cluster->system, counted))
    remaining |= SHUTDOWN;
  remaining |= open & possible;
  self->evidence = evidence[self->observation];
  self->candidates = remaining & ~(1u << self->cause);
  self->exclusions = g_array_new (FALSE, FALSE, sizeof (ElectorExclusion));

  /* After the main observation, those with a narrow claim give the clearest reasons. They are the last rows. */
  excluded = exclude (self, possible & ~remaining, self->observation, evidence);
  for (ElectorObservation i = ELECTOR_N_OBSERVATIONS - 1; i > ELECTOR_OBSERVED_NOTHING; i--)
    if ((counted >> i & 1) != 0)
      excluded = exclude (self, excluded, i, evidence);
}

/* Whether the leader was running when it stepped down for lack of a majority. A frozen leader logs the same line when
 * it wakes, but then a line measures its delay, or it is itself among the members that did not respond. */
static gboolean
has_resigned_while_running (const ElectorVacancy *vacancy, guint64 observed, const ElectorEvidence *evidence)
{
  const ElectorEvidence *unresponsive = &evidence[ELECTOR_OBSERVED_PEERS_UNRESPONSIVE];
  const ElectorFact *step_down = vacancy->before != NULL ? vacancy->before->step_down : NULL;

  if (step_down == NULL || step_down->kind != ELECTOR_FACT_ALONE || (observed & DELAYED) != 0)
    return FALSE;
  for (guint i = 0; i < unresponsive->n_culprits; i++)
    if (unresponsive->culprits[i] == step_down->member)
      return FALSE;
  return TRUE;
}

/* An incident answers two questions: why was the leader lost, and why was its successor late? A missing majority
 * answers both only if a running leader stepped down for lack of it. Otherwise the leader's fate is decided without it.
 */
void
elector_cause_finding_decide (ElectorCauseFinding *self, const ElectorLeadership *leadership,
                              const ElectorVacancy *vacancy)
{
  ElectorEvidence evidence[ELECTOR_N_OBSERVATIONS] = { { 0 } };
  guint64 observed = elector_vacancy_observe (vacancy, leadership, evidence);
  guint64 absent = drop_replaced (observed) & (SEEN (PEERS_DOWN) | SEEN (PEERS_UNRESPONSIVE));
  gboolean is_late = (observed & (absent | SEEN (WAITED))) != 0 || vacancy->after == NULL
                     || vacancy->horizon - vacancy->detected > MIN (vacancy->timers->timeout, PROMPT_ELECTION);

  decide (self, leadership, drop_replaced (observed), evidence, is_late ? QUORUM : 0);
  if (self->cause != ELECTOR_ROOT_CAUSE_QUORUM_LOSS && (observed & (absent | SEEN (WAITED))) != 0)
    {
      ElectorObservation by =
          (observed & SEEN (WAITED)) != 0 ? ELECTOR_OBSERVED_WAITED : find_first (absent, ELECTOR_WEIGHT_NARROWS, 0);

      self->contributing = ELECTOR_ROOT_CAUSE_QUORUM_LOSS;
      self->contribution = (ElectorExclusion) { 0, by, evidence[by] };
    }
  absent |= observed & SEEN (PEERS_UNUSABLE);
  if (absent != 0 && table[self->observation].weight != ELECTOR_WEIGHT_STATES
      && !has_resigned_while_running (vacancy, observed, evidence))
    {
      ElectorCauseFinding leader;

      decide (&leader, leadership, drop_replaced (observed & ~(absent | SEEN (CUT_OFF))), evidence, QUORUM);
      g_array_unref (self->exclusions);
      if (self->cause == ELECTOR_ROOT_CAUSE_UNKNOWN)
        {
          self->cause = leader.cause;
          self->observation = leader.observation;
          self->evidence = leader.evidence;
        }
      else if (leader.cause != self->cause && leader.cause != ELECTOR_ROOT_CAUSE_UNKNOWN)
        {
          self->contributing = leader.cause;
          self->contribution = (ElectorExclusion) { 0, leader.observation, leader.evidence };
        }
      self->observed |= leader.observed;
      self->exclusions = leader.exclusions;
      self->candidates = leader.candidates & ~QUORUM;
    }
  self->candidates &= ~(1u << self->contributing);

  /* While the cause is open, the missing majority may be all of it. */
  if (self->cause == ELECTOR_ROOT_CAUSE_UNKNOWN && self->contributing == ELECTOR_ROOT_CAUSE_QUORUM_LOSS)
    self->candidates |= QUORUM;
  if (self->cause == ELECTOR_ROOT_CAUSE_UNKNOWN)
    quote_loss (&self->evidence, vacancy);
  else
    self->confidence = self->evidence.is_certain ? ELECTOR_CONFIDENCE_CERTAIN : ELECTOR_CONFIDENCE_LIKELY;
}

const char *
elector_root_cause_to_id (ElectorRootCause cause)
{
  return causes[cause].id;
}

/* Returns a translated noun phrase in lower case. */
const char *
elector_root_cause_to_text (ElectorRootCause cause)
{
  return g_dpgettext2 (GETTEXT_PACKAGE, "cause", causes[cause].text);
}

const char *
elector_confidence_to_id (ElectorConfidence confidence)
{
  static const char *const ids[] = { "unknown", "likely", "certain" };

  return ids[confidence];
}
