/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "checker/counterexample.h"

#include "core/judge-text.h"
#include "trace/log-comparisons.h"

#include <glib/gi18n-lib.h>

/* The run is played so far beyond its last step, to learn the fate of the messages in flight. */
#define LOOKAHEAD (3 * ELECTOR_EXPLORER_STEP_TIME)

/* What a picture needs to show that a property is violated. The nodes always show their roles and terms. */
typedef enum
{
  EVIDENCE_MESSAGES = 1 << 0, /* those that are lost, or still in flight between the witnesses */
  EVIDENCE_VOTES = 1 << 1,
  EVIDENCE_WRITES = 1 << 2, /* the shared resource, and the logs if there are any */
  EVIDENCE_ENTRY = 1 << 3,  /* the logs, at the index of the witness */
} Evidence;

static const guint evidence[ELECTOR_N_PROPERTIES] = {
  [ELECTOR_PROPERTY_SINGLE_LEADER] = EVIDENCE_MESSAGES,    [ELECTOR_PROPERTY_AGREEMENT] = EVIDENCE_MESSAGES,
  [ELECTOR_PROPERTY_AVAILABILITY] = EVIDENCE_MESSAGES,     [ELECTOR_PROPERTY_TERM_LEADER] = EVIDENCE_VOTES,
  [ELECTOR_PROPERTY_TERM_VOTE] = EVIDENCE_VOTES,           [ELECTOR_PROPERTY_WRITES] = EVIDENCE_WRITES,
  [ELECTOR_PROPERTY_STABILITY] = EVIDENCE_MESSAGES,        [ELECTOR_PROPERTY_COMMIT_MAJORITY] = EVIDENCE_ENTRY,
  [ELECTOR_PROPERTY_LEADER_COMPLETENESS] = EVIDENCE_ENTRY, [ELECTOR_PROPERTY_LOG_MATCHING] = EVIDENCE_ENTRY,
};

static gboolean
needs (const ElectorCounterexample *self, Evidence part)
{
  return (evidence[self->verdict.broken] & part) != 0;
}

ElectorTime
elector_counterexample_get_time (const ElectorCounterexample *self, guint step)
{
  return self->begin + step * ELECTOR_EXPLORER_STEP_TIME;
}

/* --- Sentences --- */

/* Returns the delivery, timeout or fault among the records of a step, or NULL. */
static const ElectorRecord *
find_event (ElectorTrace *trace, guint from, guint to)
{
  for (guint i = from; i < to; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (elector_record_is_head (record) && record->kind != ELECTOR_RECORD_RESUME)
        return record;
    }
  return NULL;
}

/* The replay forces each event, which in the model happens by itself. */
static char *
format_event (ElectorRecord event, const ElectorConfig *config)
{
  event.code &= (guint16) ~ELECTOR_RECORD_BY_HAND;
  if (event.kind == ELECTOR_RECORD_FIRE)
    event.kind = ELECTOR_RECORD_TIMER;
  return elector_record_format (&event, config);
}

/* Returns the captions of the key events that begin in the step, after its event unless they report that. Captions
 * about how long something has lasted are left out, because the time between two steps is arbitrary. */
char *
elector_counterexample_format_step (const ElectorCounterexample *self, guint step)
{
  const ElectorConfig *config = elector_trace_get_config (self->trace);
  const ElectorBeats *beats = elector_trace_get_beats (self->trace);
  ElectorTime time = elector_counterexample_get_time (self, step);
  guint end = elector_trace_find_time (self->trace, time);
  const ElectorRecord *event = find_event (self->trace, elector_trace_find_time (self->trace, time - 1), end);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *cause = NULL;
  gboolean is_reported = event == NULL;

  for (guint i = 0; i < elector_beats_get_length (beats); i++)
    {
      const ElectorBeat *beat = elector_beats_get (beats, i);
      ElectorBeat part;

      if (beat->time != time || beat->text == &elector_common_beats[ELECTOR_BEAT_TIMER]
          || elector_beat_has_lasted (beat) || elector_beat_repeats (beat))
        continue;
      /* The captions that all algorithms share report an outcome, and not the message that has led to it. */
      is_reported = is_reported || !elector_beat_is_common (beat) || event->kind != ELECTOR_RECORD_DELIVER;
      g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "",
                              elector_beat_get_sentence (elector_beats_get_until (beats, i, end, &part), config));
    }
  if (is_reported)
    return g_strdup (text->str);
  cause = format_event (*event, config);
  return g_strjoin (" ", cause, text->len > 0 ? text->str : NULL, NULL);
}

static char *
format_violation (const ElectorCounterexample *self, ElectorFinding finding)
{
  ElectorProperty property = self->verdict.broken;
  gboolean is_stuck = self->verdict.how == ELECTOR_BREAK_NO_WAY;
  g_autofree char *words = NULL;
  g_autofree char *witness = NULL;

  if (self->verdict.how == ELECTOR_BREAK_HELD_UP)
    return g_strdup (_ ("A node has missed its turn to campaign."));
  if (property == ELECTOR_PROPERTY_AVAILABILITY)
    return g_strdup (is_stuck ? _ ("Later, the majority still has no leader.")
                              : _ ("The majority has no leader, and no timer is running."));
  if (is_stuck && finding.verdict == ELECTOR_VERDICT_HOLDS)
    return g_strdup (_ ("Later, the nodes still do not agree on a live leader."));
  if (finding.verdict == ELECTOR_VERDICT_HOLDS)
    return NULL;
  finding.verdict = ELECTOR_VERDICT_BROKEN; /* The model checker allows no settling time. */
  words = elector_finding_format_words (&finding, property, self->state.config);
  witness = elector_finding_format_evidence (&finding, property, self->state.config);
  if (is_stuck) /* Translators: %s is the evidence, like "node 1 follows nobody" */
    return g_strdup_printf (_ ("Later, there is still no agreement: %s."), witness);
  /* Translators: a violation, like "Two leaders at once", and its evidence, like "nodes 2 and 3" */
  return g_strdup_printf (_ ("%s: %s."), words, witness);
}

/* --- Pictures --- */

/* Whether the message in a slot is lost already, although the held run drops it only later. That is so if it is dropped
 * for a cut that has happened by now or, at the end, if the counterexample ends by losing it. */
static gboolean
is_lost (const ElectorCounterexample *self, guint slot, gboolean is_last)
{
  for (guint i = self->position; i < elector_trace_get_length (self->trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, i);
      const ElectorStateFlight *flight = &self->state.flights[slot];

      if (record->kind == ELECTOR_RECORD_PARTITION || (record->kind == ELECTOR_RECORD_DELIVER && record->a == slot)
          || (record->kind == ELECTOR_RECORD_CUT && record->node == flight->from && record->peer == flight->to))
        return FALSE;
      if (record->kind == ELECTOR_RECORD_DROP && record->a == slot)
        return record->code == ELECTOR_DROP_CUT || (is_last && record->code == ELECTOR_DROP_TAKEN);
    }
  return FALSE;
}

static void
add_messages (ElectorFocus *focus, guint type, ElectorNodeId from, ElectorNodeId to)
{
  if (focus->n_messages < ELECTOR_FOCUS_MAX_ITEMS)
    focus->messages[focus->n_messages++] = (ElectorFocusMessages) { type, from, to };
}

/* A link has room for one arrow, so the newest lost message stands for the others. */
static void
add_lost_arrow (ElectorFocus *focus, const ElectorStateFlight *flight)
{
  guint i = 0;

  while (i < focus->n_arrows
         && (focus->arrows[i].flight.from != flight->from || focus->arrows[i].flight.to != flight->to))
    i++;
  if (i == ELECTOR_FOCUS_MAX_ARROWS || (i < focus->n_arrows && focus->arrows[i].flight.sent > flight->sent))
    return;
  focus->arrows[i] = (ElectorFocusArrow) { *flight, TRUE, 1 };
  focus->n_arrows = MAX (focus->n_arrows, i + 1);
}

static gboolean
is_between_witnesses (const ElectorCounterexample *self, const ElectorStateFlight *flight)
{
  return elector_node_set_has (&self->focus.nodes, flight->from)
         && elector_node_set_has (&self->focus.nodes, flight->to)
         && (self->state.config->protocol->quiet_messages >> flight->type & 1) == 0;
}

/* Keeps the messages in flight that were sent since a time, and turns the lost ones among them into arrows. */
static void
focus_flights (ElectorCounterexample *self, ElectorTime since, gboolean is_last)
{
  for (guint i = 0; i < self->state.n_flights; i++)
    {
      ElectorStateFlight *flight = &self->state.flights[i];

      if (flight->from != ELECTOR_NO_NODE && flight->sent >= since)
        {
          add_messages (&self->focus, flight->type, flight->from, flight->to);
          if (is_lost (self, i, is_last))
            add_lost_arrow (&self->focus, flight);
          else if (!is_last || is_between_witnesses (self, flight))
            {
              /* A held message is overdue. This puts it on its link, ahead of newer ones. */
              flight->sent -= ELECTOR_EXPLORER_STEP_TIME;
              flight->due = self->state.time + 2 * ELECTOR_EXPLORER_STEP_TIME;
              continue;
            }
        }
      flight->from = ELECTOR_NO_NODE;
    }
}

/* Makes arrows of the messages that have arrived or were dropped since a position. */
static void
focus_arrivals (ElectorCounterexample *self, guint since)
{
  for (guint i = self->position; i > since; i--)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, i - 1);

      if (record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_DROP)
        add_messages (&self->focus, record->detail, record->peer, record->node);
    }
  self->focus.hidden |= ELECTOR_HIDE_FLIGHTS; /* An arrow must not give way to a message in flight. */
  elector_focus_follow_messages (&self->focus, self->trace, &self->state, since, self->position);
  self->focus.hidden &= ~(guint) ELECTOR_HIDE_FLIGHTS;
}

static void
focus_violation (ElectorCounterexample *self)
{
  const ElectorFinding *finding = &self->state.judge.findings[self->verdict.broken];

  self->violation = format_violation (self, *finding);
  elector_focus_emphasize (&self->focus, finding->node);
  if (self->verdict.broken != ELECTOR_PROPERTY_TERM_VOTE) /* Its peer is only one of the two candidates. */
    elector_focus_emphasize (&self->focus, finding->peer);
  if (needs (self, EVIDENCE_ENTRY))
    self->focus.entries[self->focus.n_entries++] = (ElectorFocusEntries) {
      ELECTOR_NO_NODE, self->verdict.broken == ELECTOR_PROPERTY_LOG_MATCHING ? finding->b : finding->a, finding->a
    };
}

/* All steps show the same parts, so that the nodes stay in place. Timers are hidden: they fire at any time. */
static void
reset_focus (ElectorCounterexample *self)
{
  gboolean has_logs = elector_protocol_shows_log (self->state.config->protocol)
                      && (needs (self, EVIDENCE_ENTRY) || needs (self, EVIDENCE_WRITES));

  self->focus = (ElectorFocus) {
    .is_step = TRUE,
    .shows_votes = needs (self, EVIDENCE_VOTES),
    .has_resource = needs (self, EVIDENCE_WRITES),
    .hidden = ELECTOR_HIDE_TIMEOUTS | ELECTOR_HIDE_VERDICTS | ELECTOR_HIDE_NEXT_INDEX | ELECTOR_HIDE_COMPARISONS
              | (has_logs ? 0 : ELECTOR_HIDE_LOGS),
  };
  for (guint node = 1; node <= self->state.config->n_nodes; node++)
    elector_focus_name (&self->focus, (ElectorNodeId) node);
}

/* A picture shows the state after its step. That a cluster is stuck shows only later, so the last picture is then that
 * after the failed attempt with which the run goes on. */
void
elector_counterexample_select (ElectorCounterexample *self, guint step)
{
  gboolean is_last = step == self->verdict.n_moves;
  ElectorTime time = elector_counterexample_get_time (self, step);
  ElectorTime end =
      is_last ? MAX (time, elector_counterexample_get_last_step (elector_run_get_scenario (self->run))) : time;
  guint since = elector_trace_find_time (self->trace, time - 1);
  const ElectorRecord *event;

  g_clear_pointer (&self->violation, g_free);
  self->position = ELECTOR_NO_RECORD; /* The state has lost messages, so it cannot be folded further. */
  elector_trace_seek (self->trace, &self->state, &self->position, elector_trace_find_time (self->trace, end), end);
  event = find_event (self->trace, since, self->position);
  reset_focus (self);
  focus_arrivals (self, since);
  if (is_last)
    {
      focus_violation (self);
      focus_flights (self, needs (self, EVIDENCE_MESSAGES) ? 0 : ELECTOR_NEVER, TRUE);
    }
  else if (event != NULL)
    {
      focus_flights (self, event->kind == ELECTOR_RECORD_PARTITION || event->kind == ELECTOR_RECORD_CUT ? 0 : time,
                     FALSE);
      elector_focus_emphasize (&self->focus, event->node);
    }
}

static ElectorCounterexample *
play (const ElectorSearch *search, ElectorScenario *scenario, const ElectorSearchVerdict *verdict)
{
  ElectorCounterexample *self = g_new0 (ElectorCounterexample, 1);

  self->verdict = *verdict;
  self->begin = elector_search_get_begin (search);
  self->run = elector_run_new (scenario);
  elector_run_advance (self->run, elector_counterexample_get_last_step (scenario) + LOOKAHEAD);
  self->trace = elector_run_get_trace (self->run);
  elector_counterexample_select (self, self->verdict.n_moves);
  return self;
}

ElectorCounterexample *
elector_counterexample_new (const ElectorSearch *search)
{
  g_autoptr (ElectorScenario) scenario = elector_verdicts_load_run (search, NULL);
  ElectorSearchVerdict verdict;

  if (scenario == NULL)
    return NULL;
  elector_verdicts_look_up (search, &verdict);
  return play (search, scenario, &verdict);
}

ElectorCounterexample *
elector_counterexample_new_found (ElectorExplorer *explorer)
{
  g_autoptr (ElectorScenario) scenario = elector_explorer_make_scenario (explorer);
  g_autoptr (GKeyFile) unused = g_key_file_new ();
  ElectorSearchVerdict verdict;

  elector_verdicts_write (explorer, unused, &verdict);
  if (scenario == NULL || verdict.outcome != ELECTOR_OUTCOME_FOUND)
    return NULL;
  return play (elector_explorer_get_search (explorer), scenario, &verdict);
}

void
elector_counterexample_free (ElectorCounterexample *self)
{
  elector_state_clear (&self->state);
  g_object_unref (self->run);
  g_free (self->violation);
  g_free (self);
}
