/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/claims-evidence.h"

#include "base/units.h"
#include "core/node-ids.h"
#include "core/node-text.h"
#include "trace/log-comparisons.h"

#include <glib/gi18n-lib.h>

/* The part of a trace that the evidence is taken from. */
typedef struct
{
  ElectorTrace *trace;
  const ElectorState *state; /* at its end */
  guint begin;
  guint end;
} Span;

/* Lists the messages that the score counts: heartbeats only until the election is over. */
static void
find_messages (ElectorClaimEvidence *self, const Span *span, ElectorTime election_end)
{
  guint lanes[ELECTOR_CLAIM_MAX_NODES + 1][ELECTOR_CLAIM_MAX_NODES + 1] = { 0 };

  for (guint i = span->begin; i < span->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (span->trace, i);

      if (record->kind != ELECTOR_RECORD_SEND
          || (record->time > election_end
              && (span->state->config->protocol->quiet_messages >> record->detail & 1) != 0))
        continue;
      g_array_append_vals (self->messages,
                           &(ElectorEvidenceMessage) { record->node, record->peer, record->detail,
                                                       (guint8) record->code, lanes[record->node][record->peer]++ },
                           1);
    }
}

/* Keeps the focus's messages from a position on as arrows. Those in flight are hidden, so they replace no arrow. */
static void
follow_messages (ElectorClaimEvidence *self, const Span *span, guint since)
{
  ElectorState calm = *span->state;

  calm.n_flights = 0;
  elector_focus_follow_messages (&self->focus, span->trace, &calm, since, span->end);
}

/* Counts each node's elections, and shows what became of the node that recovered last: its first messages as the
 * leader, or else the leader's first message to it. */
static void
find_takeover (ElectorClaimEvidence *self, const Span *span)
{
  ElectorNodeId leader = ELECTOR_NO_NODE;
  ElectorNodeId recovered = ELECTOR_NO_NODE;
  guint since = span->begin;

  for (guint i = span->begin; i < span->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (span->trace, i);

      if (record->kind == ELECTOR_RECORD_RECOVER)
        recovered = record->node;
      else if (record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
        self->counts[record->node][ELECTOR_EVIDENCE_WON]++;
      else
        continue;
      since = i;
    }
  if (recovered == ELECTOR_NO_NODE || elector_state_find_leaders (span->state, &leader, 1) != 1)
    return;
  elector_focus_emphasize (&self->focus, recovered);
  for (guint i = since; i < span->end && self->focus.n_messages == 0; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (span->trace, i);

      if (record->kind == ELECTOR_RECORD_SEND && record->node == leader)
        self->focus.messages[self->focus.n_messages++] =
            (ElectorFocusMessages) { record->detail, leader, leader == recovered ? ELECTOR_NO_NODE : recovered };
    }
  follow_messages (self, span, since);
}

/* Shows what makes a leader in the last election: votes, or a mere announcement. */
static void
find_votes (ElectorClaimEvidence *self, const Span *span)
{
  const ElectorProtocol *protocol = span->state->config->protocol;
  guint since = span->begin;

  for (guint i = span->begin; i < span->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (span->trace, i);

      if (record->kind == ELECTOR_RECORD_STEP && protocol->steps[record->code].starts_election)
        since = i;
    }
  for (guint type = 0; type < protocol->messages.length && self->focus.n_messages < ELECTOR_FOCUS_MAX_ITEMS; type++)
    if (elector_protocol_is_vote (protocol, type)
        || elector_protocol_get_meaning (protocol, type, ELECTOR_ALL_FLAGS) == ELECTOR_MEANING_LEADS)
      self->focus.messages[self->focus.n_messages++] = (ElectorFocusMessages) { .type = type };
  follow_messages (self, span, since);
}

/* Counts the writes from number first on in each log. keepers: by number, the node that accepted a write. */
static void
count_logged_writes (ElectorClaimEvidence *self, const ElectorState *state, const ElectorNodeId *keepers, guint32 first)
{
  for (guint node = 1; node <= state->config->n_nodes; node++)
    {
      ElectorEntries log = state->safety.nodes[node - 1].log;

      for (guint32 index = 1; index <= log.length; index++)
        {
          const ElectorLoggedWrite *write =
              elector_logs_find_write (&state->safety.logs, index, elector_entries_get_term (log, index));

          if (write != NULL && write->number >= first)
            self->counts[node][keepers[write->number] != ELECTOR_NO_NODE ? ELECTOR_EVIDENCE_KEPT
                                                                         : ELECTOR_EVIDENCE_PENDING]++;
        }
    }
}

/* A lost write counts at the node that accepted it, however old it is. Any other write of the span counts at each node
 * that has it in its log or, without logs, at the node that accepted it. */
static void
find_writes (ElectorClaimEvidence *self, const Span *span)
{
  guint32 n_writes = span->state->client.asked;
  g_autofree ElectorNodeId *keepers = g_new0 (ElectorNodeId, n_writes + 1);
  guint32 first = 1;
  ElectorCounts counts;

  /* No write may be drawn as kept if Elector cannot tell. */
  elector_counts_read (&counts, span->state);
  if (!elector_counts_get (&counts, elector_quantity_find ("writes-lost"), ELECTOR_ALL_PARTS, &(gint64) { 0 }, NULL))
    return;
  for (guint i = elector_trace_get_first (span->trace); i < span->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (span->trace, i);

      if (record->kind == ELECTOR_RECORD_WRITE && i < span->begin)
        first = record->a + 1;
      if (record->kind != ELECTOR_RECORD_ACCEPT)
        continue;
      keepers[record->a] = record->node;
      if ((i >= span->begin && record->a >= first) || record->b != 0)
        elector_node_set_add (&self->writers, record->node);
      if (record->b == 0)
        continue;
      elector_node_set_add (&self->writers, record->peer);
      keepers[record->b] = ELECTOR_NO_NODE;
      self->counts[record->peer][ELECTOR_EVIDENCE_LOST]++;
      self->overwrote[record->node][record->peer]++;
    }
  if (elector_protocol_shows_log (span->state->config->protocol))
    count_logged_writes (self, span->state, keepers, first);
  else
    for (guint32 number = first; number <= n_writes; number++)
      self->counts[keepers[number]][ELECTOR_EVIDENCE_KEPT]++;
}

ElectorClaimEvidence *
elector_claim_evidence_new (const ElectorShowdownClaim *claim, ElectorRun *run, const ElectorState *state,
                            guint position)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorProtocol *protocol = state->config->protocol;
  guint begin = elector_trace_find_time (trace, MAX (claim->since, claim->evidence_since) - 1);
  const Span span = { trace, state, MAX (begin, elector_trace_get_first (trace)), position };
  ElectorClaimEvidence *self = NULL;

  /* Other seeds say nothing about a run that the user has changed, and a program may take too long for them. */
  if (claim->quantity == NULL || state->config->n_nodes != claim->n_nodes
      || (claim->ending == ELECTOR_ENDING_WINS && (elector_run_get_last (run) != NULL || protocol->script != NULL)))
    return NULL;
  self = g_new0 (ElectorClaimEvidence, 1);
  self->ending = claim->ending;
  self->since = MAX (claim->since, claim->evidence_since);
  self->messages = g_array_new (FALSE, FALSE, sizeof (ElectorEvidenceMessage));
  self->focus.is_step = TRUE;
  self->focus.evidence = self;
  self->focus.hidden =
      ELECTOR_HIDE_TIMEOUTS | ELECTOR_HIDE_FLIGHTS | (claim->ending != ELECTOR_ENDING_VOTES ? ELECTOR_HIDE_LABELS : 0);
  if (claim->ending == ELECTOR_ENDING_MESSAGES)
    find_messages (self, &span, elector_showdown_claim_get_election_end (claim, state));
  else if (claim->ending == ELECTOR_ENDING_TAKEOVER)
    find_takeover (self, &span);
  else if (claim->ending == ELECTOR_ENDING_VOTES)
    find_votes (self, &span);
  else if (claim->ending == ELECTOR_ENDING_WRITES)
    find_writes (self, &span);
  else
    for (guint seed = 1; seed <= ELECTOR_MEASURE_N_RUNS; seed++)
      {
        gint64 winner = elector_showdown_claim_play (claim, protocol, seed, NULL);

        self->counts[MAX (winner, ELECTOR_NO_NODE)][ELECTOR_EVIDENCE_WON]++;
      }
  return self;
}

void
elector_claim_evidence_free (ElectorClaimEvidence *self)
{
  g_array_unref (self->messages);
  g_free (self);
}

/* Lost writes matter most. Without any, the words are about what the node has most of. */
char *
elector_claim_evidence_format_node (const ElectorClaimEvidence *self, ElectorNodeId node, ElectorEvidenceCount *count)
{
  const guint *counts = self->counts[node];
  guint n = 0;

  *count = ELECTOR_EVIDENCE_LOST;
  for (guint i = 0; i < ELECTOR_EVIDENCE_LOST && counts[ELECTOR_EVIDENCE_LOST] == 0; i++)
    if (i == 0 || counts[i] > counts[*count])
      *count = (ElectorEvidenceCount) i;
  n = counts[*count];
  if (self->ending == ELECTOR_ENDING_WINS)
    /* Translators: how many of all runs a node has won */
    return g_strdup_printf (_ ("won %u of %u"), n, ELECTOR_MEASURE_N_RUNS);
  if (n == 0)
    return NULL;
  if (*count == ELECTOR_EVIDENCE_WON)
    return g_strdup_printf (_ ("elected %u×"), n);
  if (*count == ELECTOR_EVIDENCE_PENDING)
    /* Translators: a number of writes */
    return g_strdup_printf (ngettext ("%u uncommitted", "%u uncommitted", n), n);
  if (*count == ELECTOR_EVIDENCE_KEPT)
    {
      g_autofree char *since = elector_format_duration (self->since);

      /* Translators: a number of writes, and the time from which they are counted */
      return g_strdup_printf (ngettext ("%u kept since %s", "%u kept since %s", n), n, since);
    }
  return g_strdup_printf (ngettext ("%u write lost", "%u writes lost", n), n);
}

char *
elector_claim_evidence_describe (const ElectorClaimEvidence *self, const ElectorConfig *config)
{
  GString *text = g_string_new (NULL);
  guint sent[ELECTOR_MAX_MESSAGE_TYPES] = { 0 };

  for (guint i = 0; i < self->messages->len; i++)
    sent[g_array_index (self->messages, ElectorEvidenceMessage, i).type]++;
  for (guint type = 0; type < config->protocol->messages.length; type++)
    if (sent[type] > 0)
      g_string_append_printf (text, " %u %s.", sent[type], elector_protocol_get_message_name (config->protocol, type));
  for (ElectorNodeId node = 1; node <= config->n_nodes; node++)
    {
      ElectorEvidenceCount count = ELECTOR_EVIDENCE_WON;
      g_autofree char *words = elector_claim_evidence_format_node (self, node, &count);
      g_autofree char *name = elector_config_title_node (config, node);

      if (words != NULL)
        g_string_append_printf (text, " %s: %s.", name, words);
      for (ElectorNodeId other = 1; other <= config->n_nodes; other++)
        if (self->overwrote[other][node] > 0)
          /* Translators: a node, and a number of writes */
          g_string_append_printf (g_string_append_c (text, ' '), _ ("Node %s overwrote %u."),
                                  elector_config_name_node (config, other), self->overwrote[other][node]);
    }
  return g_strchug (g_string_free (text, FALSE));
}
