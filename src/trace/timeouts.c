/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/timeouts.h"

#include "trace/history.h"

/* A span with more records has no timeouts: they would be too small to see, and too slow to find. */
#define MAX_RECORDS (1u << 18)

typedef struct
{
  ElectorTimerRun run;
  guint parent;          /* 1 + the index of the run whose expiry started it, or 0 */
  guint expiry;          /* the position of the record of its expiry, or 0 */
  gboolean wins;         /* The messages that its expiry set off made its node the leader. */
  gboolean has_crashed;  /* Its node did. */
  gboolean restarts;     /* Its expiry started the same timer again. */
  gboolean changes_role; /* Its expiry did. */
  gboolean changes_view; /* Its expiry started an election, or changed the node's leader, term or vote. */
  gboolean is_in_focus;
} Entry;

typedef struct
{
  ElectorTrace *trace;
  const ElectorConfig *config;
  guint n_timers;
  guint64 chosen;
  ElectorTime horizon;
  GArray *entries; /* of Entry */
  guint *running;  /* for each node and timer: 1 + the index of its entry, or 0 */
  guint32 *rates;  /* of each node's clock; see core/clock.h */
  guint expired;   /* 1 + the index of the entry whose expiry is the current event, or 0 */
} Reader;

static Entry *
get_entry (const Reader *self, guint number)
{
  return number > 0 ? &g_array_index (self->entries, Entry, number - 1) : NULL;
}

static guint *
get_running (const Reader *self, guint node, guint timer)
{
  return &self->running[(node - 1) * self->n_timers + timer];
}

/* Returns the length of the timeout that a run ends, or 0 if that is unknown. A node that reads its clock may set a
 * timer to only the remainder of a timeout. An algorithm in C declares the whole length then; a program cannot. */
ElectorTime
elector_timer_run_get_timeout (const ElectorTimerRun *self, ElectorTrace *trace)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  const ElectorProtocol *protocol = config->protocol;
  ElectorTime whole = protocol->get_whole_timeout != NULL ? protocol->get_whole_timeout (config, self->timer) : 0;

  for (guint i = protocol->script != NULL ? elector_trace_find_time (trace, self->start) : 0;
       i > 0 && elector_trace_get_record (trace, i - 1)->time == self->start; i--)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i - 1);

      if (record->kind == ELECTOR_RECORD_STEP && record->node == self->node
          && (record->detail & ELECTOR_STEP_READS_CLOCK) != 0)
        return 0;
    }
  return whole > 0 && self->due > self->start ? whole : self->due - self->start;
}

/* --- Reading the records --- */

static void
start_run (Reader *self, guint node, guint timer, ElectorTime start, ElectorTime due)
{
  Entry entry = { .run = { start, due, ELECTOR_NEVER, (ElectorNodeId) node, (guint8) timer }, .parent = self->expired };

  g_array_append_val (self->entries, entry);
  *get_running (self, node, timer) = self->entries->len;
}

/* Returns the number of the entry, or 0 if the timer was not running. */
static guint
end_run (Reader *self, const ElectorRecord *record, guint timer, ElectorTimerFate fate)
{
  guint number = *get_running (self, record->node, timer);
  Entry *entry = get_entry (self, number);

  if (entry == NULL)
    return 0;
  entry->run.end = record->time;
  entry->run.fate = fate;
  entry->has_crashed = record->kind == ELECTOR_RECORD_CRASH;
  *get_running (self, record->node, timer) = 0;
  return number;
}

static void
change_rate (Reader *self, const ElectorRecord *record)
{
  for (guint timer = 0; timer < self->n_timers; timer++)
    {
      Entry *entry = get_entry (self, *get_running (self, record->node, timer));

      if (entry != NULL)
        elector_clock_move_deadlines (&entry->run.due, 1, record->time, self->rates[record->node - 1], record->a);
    }
  self->rates[record->node - 1] = record->a != ELECTOR_PER_MILLION ? record->a : 0;
}

static void
note_effect (Entry *expired, const ElectorRecord *record, const ElectorProtocol *protocol)
{
  expired->restarts |= record->kind == ELECTOR_RECORD_SET_TIMER && record->detail == expired->run.timer;
  expired->changes_role |= record->kind == ELECTOR_RECORD_ROLE;
  expired->changes_view |= (ELECTOR_RECORD_KINDS (LEADER, VOTE) >> record->kind & 1) != 0
                           || (record->kind == ELECTOR_RECORD_STEP && protocol->steps[record->code].starts_election);
}

/* Follows a victory back through its messages, to the expiry with which it began. */
static void
note_victory (Reader *self, const ElectorRecord *victory)
{
  guint cause = victory->cause;

  while (cause > 0 && elector_record_is_message (elector_trace_get_record (self->trace, cause)))
    cause = elector_trace_get_record (self->trace, cause)->cause;
  for (guint i = self->entries->len; i > 0 && cause > 0; i--)
    if (get_entry (self, i)->expiry == cause)
      {
        get_entry (self, i)->wins = get_entry (self, i)->run.node == victory->node;
        return;
      }
}

static void
read_record (Reader *self, guint position)
{
  const ElectorRecord *record = elector_trace_get_record (self->trace, position);

  if (self->expired > 0 && elector_record_is_head (record))
    self->expired = 0;
  if (self->expired > 0)
    note_effect (get_entry (self, self->expired), record, self->config->protocol);
  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_SET_TIMER:
      end_run (self, record, record->detail, ELECTOR_TIMER_CANCELED);
      start_run (self, record->node, record->detail, record->time, record->time + record->a);
      break;
    case ELECTOR_RECORD_STOP_TIMER:
      end_run (self, record, record->detail, ELECTOR_TIMER_CANCELED);
      break;
    case ELECTOR_RECORD_TIMER:
    case ELECTOR_RECORD_FIRE:
      self->expired = end_run (self, record, record->detail, ELECTOR_TIMER_EXPIRED);
      if (self->expired > 0)
        get_entry (self, self->expired)->expiry = position;
      break;
    case ELECTOR_RECORD_ROLE:
      if (record->detail == ELECTOR_ROLE_LEADER)
        note_victory (self, record);
      break;
    case ELECTOR_RECORD_CRASH:
      for (guint timer = 0; timer < self->n_timers; timer++)
        end_run (self, record, timer, ELECTOR_TIMER_CANCELED);
      break;
    case ELECTOR_RECORD_CLOCK:
      change_rate (self, record);
      break;
    default:
      break;
    }
}

/* Starts the timers that are running at a position. */
static void
read_state (Reader *self, guint first)
{
  ElectorTrace *trace = self->trace;
  guint position = elector_trace_get_length (trace);
  ElectorState state = { 0 };

  elector_state_copy (&state, elector_trace_get_end (trace));
  elector_trace_seek (trace, &state, &position, first,
                      first > 0 ? elector_trace_get_record (trace, first - 1)->time : 0);
  for (guint i = 0; i < self->config->n_nodes; i++)
    {
      self->rates[i] = state.nodes[i].clock_rate;
      for (guint timer = 0; timer < self->n_timers; timer++)
        if (state.nodes[i].deadlines[timer] != ELECTOR_NEVER)
          start_run (self, i + 1, timer, state.nodes[i].started[timer], state.nodes[i].deadlines[timer]);
    }
  elector_state_clear (&state);
}

/* Whether a timer that was started by until is still running. */
static gboolean
awaits_fate (const Reader *self, ElectorTime until)
{
  for (guint i = 0; i < self->config->n_nodes * self->n_timers; i++)
    if (self->running[i] > 0 && get_entry (self, self->running[i])->run.start <= until)
      return TRUE;
  return FALSE;
}

/* Reads from first to last, and on until all timers from before until have ended. Returns the time that it reached. */
static ElectorTime
read_records (Reader *self, guint first, guint last, ElectorTime until)
{
  ElectorTrace *trace = self->trace;
  guint length = elector_trace_find_time (trace, self->horizon);

  read_state (self, first);
  for (guint i = first; i < length; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (i >= last && elector_record_is_head (record) && (i - last > MAX_RECORDS || !awaits_fate (self, until)))
        return record->time;
      read_record (self, i);
    }
  return self->horizon;
}

/* --- The focus --- */

/* An expiry is routine, like that of a heartbeat timer, if the algorithm declares the timer quiet and the node keeps
 * its role. A program declares none: there it is routine if it restarts the timer and changes nothing else. */
static gboolean
is_routine (const Reader *self, const Entry *entry)
{
  guint64 quiet = self->config->protocol->quiet_timers;

  if (self->chosen != 0 || entry->changes_role)
    return FALSE;
  return quiet != 0 ? (quiet >> entry->run.timer & 1) != 0 : entry->restarts && !entry->changes_view;
}

/* The rivals of an expired timer are the same timers of other nodes that had run at least half as long by then. */
static void
focus_on_rivals (Reader *self, guint number)
{
  const ElectorTimerRun *winner = &get_entry (self, number)->run;
  ElectorTime latest = winner->start + (winner->end - winner->start) / 2;

  for (int step = -1; step <= 1; step += 2)
    for (guint i = number + step; i >= 1 && i <= self->entries->len; i += step)
      {
        Entry *other = get_entry (self, i);

        if (ABS (other->run.start - winner->start) > (step > 0 ? 1 : 4) * (winner->end - winner->start))
          break;
        other->is_in_focus |=
            other->run.timer == winner->timer && other->run.start <= latest && other->run.end >= winner->end;
      }
}

/* In focus are: a timer whose expiry is not routine, its rivals, and the timer whose expiry started it; a timer whose
 * expiry leads to its node's victory; one that has run at least half of its time; and one that is running while no node
 * leads. The last two exclude timers that have routine expiries. */
static void
find_focus (Reader *self, gboolean wants_running)
{
  guint64 routine = self->chosen != 0 ? 0 : self->config->protocol->quiet_timers;

  for (guint i = 1; i <= self->entries->len; i++)
    {
      Entry *entry = get_entry (self, i);

      if (entry->run.fate != ELECTOR_TIMER_EXPIRED)
        continue;
      if (is_routine (self, entry))
        {
          routine |= G_GUINT64_CONSTANT (1) << entry->run.timer;
          entry->is_in_focus |= entry->wins;
          continue;
        }
      entry->is_in_focus = TRUE;
      if (entry->parent > 0 && get_entry (self, entry->parent)->run.timer != entry->run.timer)
        get_entry (self, entry->parent)->is_in_focus = TRUE;
      if (self->chosen == 0 || (self->chosen >> entry->run.timer & 1) != 0)
        focus_on_rivals (self, i);
    }
  for (guint i = 1; i <= self->entries->len; i++)
    {
      Entry *entry = get_entry (self, i);
      const ElectorTimerRun *run = &entry->run;

      if ((routine >> run->timer & 1) == 0 && !entry->has_crashed)
        entry->is_in_focus |= 2 * (run->end - run->start) >= run->due - run->start
                              || (wants_running && run->fate == ELECTOR_TIMER_RUNNING);
    }
}

static int
compare_starts (gconstpointer a, gconstpointer b)
{
  const Entry *one = a, *other = b;

  return (one->run.start > other->run.start) - (one->run.start < other->run.start);
}

/* Returns the ElectorTimerRun that are in focus and touch the time from since to until, by their start. timers: bit i
 * chooses timer i, and then no expiry counts as routine; 0 leaves the choice to the rule above. What happens after
 * horizon is not known; it may be ELECTOR_NEVER. If since is the horizon, all chosen timers that run are in focus. */
GArray *
elector_timeouts_find (ElectorTrace *trace, ElectorTime since, ElectorTime until, ElectorTime horizon, guint64 timers)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  const ElectorHistory *history = elector_trace_get_history (trace);
  ElectorTime margin = elector_config_get_leader_timeout (config), reached;
  guint first = elector_trace_find_time (trace, since - 2 * margin - 1), last = elector_trace_find_time (trace, until);
  g_autoptr (GArray) entries = g_array_new (FALSE, FALSE, sizeof (Entry));
  g_autofree guint *running = g_new0 (guint, (gsize) config->n_nodes * config->protocol->timers.length + 1);
  g_autofree guint32 *rates = g_new0 (guint32, config->n_nodes);
  Reader self = { trace,
                  config,
                  config->protocol->timers.length,
                  timers,
                  MIN (horizon, elector_trace_get_end (trace)->time),
                  entries,
                  running,
                  rates };
  GArray *runs = g_array_new (FALSE, FALSE, sizeof (ElectorTimerRun));
  guint n_leaders;

  if (since > self.horizon || last < first || last - first > MAX_RECORDS)
    return runs;
  reached = read_records (&self, first, last, until + margin);
  for (guint i = 1; i <= entries->len; i++)
    get_entry (&self, i)->run.end = MIN (get_entry (&self, i)->run.end, reached);
  n_leaders = elector_history_get_reigns (history, NULL)[elector_history_find_reign (history, reached)].n_leaders;
  find_focus (&self, reached == self.horizon && (n_leaders == 0 || (timers != 0 && since == horizon)));
  g_array_sort (entries, compare_starts);
  for (guint i = 1; i <= entries->len; i++)
    {
      const Entry *entry = get_entry (&self, i);

      if (entry->is_in_focus && (timers == 0 || (timers >> entry->run.timer & 1) != 0) && entry->run.start <= until
          && MAX (entry->run.due, entry->run.end) >= since && entry->run.due > entry->run.start)
        g_array_append_val (runs, entry->run);
    }
  return runs;
}

/* Widens the span of an election to what explains it: the gap or overlap of leaders around it, and the timeouts that
 * ended in these. */
ElectorRange
elector_timeouts_widen (ElectorTrace *trace, ElectorRange span)
{
  const ElectorHistory *history = elector_trace_get_history (trace);
  guint n, first = elector_history_find_reign (history, MAX (span.low - 1, 0));
  guint last = elector_history_find_reign (history, span.high);
  const ElectorHistoryReign *reigns = elector_history_get_reigns (history, &n);
  g_autoptr (GArray) runs = NULL;
  ElectorRange wide;

  if (reigns[first].n_leaders != 1)
    span.low = reigns[first].time;
  if (reigns[last].n_leaders != 1 && last + 1 < n)
    span.high = reigns[last + 1].time;
  wide = span;
  runs = elector_timeouts_find (trace, span.low - elector_config_get_leader_timeout (elector_trace_get_config (trace)),
                                span.high, ELECTOR_NEVER, 0);
  for (guint i = runs->len; i > 0; i--)
    {
      const ElectorTimerRun *run = &g_array_index (runs, ElectorTimerRun, i - 1);

      if (run->end >= span.low && run->end <= span.high)
        wide = (ElectorRange) { MIN (wide.low, run->start), MAX (wide.high, run->due) };
    }
  return wide;
}
