/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Playing at a pace that a person can follow (trace/pace.h).
 *
 * How long silence will last, and who belongs to a beat, is known from a second run that is always ahead of the cursor.
 * Whatever is done to the system throws it away. */

#include "session/elector-simulation-private.h"

#include "trace/event-text.h"

/* It runs ahead at least this far, and further once half of that is left. */
#define AHEAD_MIN (12 * ELECTOR_SEC)
#define AHEAD_BUDGET_USEC 4000

/* A longer trace is begun anew, to save memory. */
#define AHEAD_MAX_RECORDS 200000

/* The end of one stretch and the start of the next are sums that may be rounded differently; in seconds. */
#define ROUNDING 1e-9

/* A routine message is shown for at least so many seconds of real time. */
#define MIN_VISIBLE 0.2

/* At most so many messages between two nodes are shown one after the other, and at most so many are slowed in all. */
#define MAX_QUEUED 4
#define MAX_SLOWED 200

/* Forgets what will happen: it will not. */
void
elector_simulation_forget_ahead (ElectorSimulation *self)
{
  g_clear_object (&self->ahead);
  g_clear_pointer (&self->table, elector_pace_free);
  self->acted = TRUE;
}

/* Far enough to see what an algorithm does that takes its time. */
static ElectorTime
get_reach (ElectorSimulation *self)
{
  return MAX (AHEAD_MIN, elector_config_get_settle_time (self->state.config));
}

static void
look_ahead (ElectorSimulation *self)
{
  gint64 deadline = self->clock (self->clock_data) + AHEAD_BUDGET_USEC;
  ElectorTime reach = get_reach (self), target = self->state.time + reach;
  ElectorTrace *trace;

  if (self->ahead != NULL)
    {
      trace = elector_run_get_trace (self->ahead);
      if ((elector_run_get_time (self->ahead) < elector_run_get_time (self->run) && !elector_run_is_complete (self->ahead))
          || elector_trace_get_length (trace) - elector_trace_get_first (trace) > AHEAD_MAX_RECORDS)
        g_clear_object (&self->ahead);
    }
  if (self->ahead == NULL)
    self->ahead = elector_run_new_ahead (self->run);
  if (elector_run_get_time (self->ahead) >= target - reach / 2 || elector_run_is_recorded (self->ahead)
      || elector_run_get_error (self->ahead) != NULL)
    return;
  g_clear_pointer (&self->table, elector_pace_free);
  elector_simulation_run_to (self, self->ahead, target, deadline);
}

/* The beats of the run, complete as far as they are known: the last ones may lie after the cursor. Borrowed, valid
 * until the run goes on. */
const ElectorBeats *
elector_simulation_get_beats (ElectorSimulation *self)
{
  /* After a jump the run may have gone further than it was seen ahead. */
  gboolean is_ahead = self->ahead != NULL && elector_run_get_time (self->ahead) >= elector_run_get_time (self->run);

  return elector_trace_get_beats (elector_run_get_trace (is_ahead ? self->ahead : self->run));
}

/* How many beats have begun at the cursor. Of several at the same time, they are told one after the other. */
guint
elector_simulation_count_beats (ElectorSimulation *self)
{
  const ElectorBeats *beats = elector_simulation_get_beats (self);
  guint n = elector_beats_find (beats, self->state_position, self->state.time);

  if (!self->acted && self->told_time == self->state.time && self->told < n && self->told > 0
      && elector_beats_get (beats, self->told)->time == self->state.time)
    return self->told;
  return n;
}

/* The beat that is told at the cursor, with those in it who have acted until then, or NULL. Borrowed, valid until the
 * cursor moves. */
const ElectorBeat *
elector_simulation_get_beat (ElectorSimulation *self)
{
  const ElectorBeats *beats = elector_simulation_get_beats (self);
  guint n = elector_simulation_count_beats (self);

  return n > 0 ? elector_beats_get_until (beats, n - 1, self->state_position, &self->beat) : NULL;
}

static gboolean
is_in_lesson (ElectorSimulation *self)
{
  return elector_context_is_visit (elector_simulation_get_context (self), ELECTOR_VISIT_LESSON);
}

/* Returns the head of the last event before the cursor. */
static guint
find_last_event (ElectorSimulation *self)
{
  return self->state_position > 0 ? elector_trace_find_event (elector_run_get_trace (self->run), self->state_position - 1)
                                  : 0;
}

/* Returns the head of the event that the current key event is about, or else that of the last event. */
static guint
find_told_event (ElectorSimulation *self)
{
  const ElectorBeat *beat = elector_simulation_get_beat (self);
  ElectorTrace *trace = elector_run_get_trace (self->run);
  guint told = elector_run_get_start (self->run) - 1;

  if (beat != NULL)
    told = beat->step != 0 ? beat->step : beat->position;
  if (told < elector_trace_get_first (trace) || told >= self->state_position)
    return find_last_event (self);
  return elector_trace_find_event (trace, told);
}

/* Returns the position at which the event begins whose code is shown. While the run is paused, that is the last event
 * before the cursor, unless the pause has kept another. While it plays, it is the current key event, so that heartbeats
 * do not displace it. A lesson pauses some time after the key event that it is about. */
guint
elector_simulation_get_event (ElectorSimulation *self)
{
  guint event = find_last_event (self);
  gboolean is_after_lesson_event =
      is_in_lesson (self) && elector_trace_get_record (elector_run_get_trace (self->run), event)->time < self->state.time;

  if (self->kept_event != ELECTOR_NO_RECORD)
    return self->kept_event;
  return self->playing || is_after_lesson_event ? find_told_event (self) : event;
}

/* Whether an event only keeps things as they are, like a heartbeat. */
static gboolean
is_routine (ElectorTrace *trace, guint event)
{
  const ElectorProtocol *protocol = elector_trace_get_config (trace)->protocol;
  guint end = elector_trace_find_event_end (trace, event);

  for (guint i = event; i < end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      gboolean delivers_news = record->kind == ELECTOR_RECORD_DELIVER && (protocol->quiet_messages >> record->detail & 1) == 0;

      if (delivers_news || elector_record_is_notable (record, protocol))
        return FALSE;
    }
  return TRUE;
}

/* A key event that runs no code, like a write in bully, refers to the last code that ran before it. A pause keeps the
 * key event itself, or the next step would go back to before that event. */
static guint
find_kept_event (ElectorSimulation *self, const ElectorBeat *beat)
{
  guint position = beat->position;
  gboolean is_event = !elector_beat_has_lasted (beat);
  guint told = find_told_event (self);

  if (is_event && position > told && position < self->state_position)
    return elector_trace_find_event (elector_run_get_trace (self->run), position);
  return told;
}

/* Pauses because the user wants a closer look. In a calm cluster, the key event that the user was reading stays shown.
 * The cursor does not go back to it, because a fault would then begin a branch in the past. */
void
elector_simulation_pause_at_event (ElectorSimulation *self)
{
  const ElectorBeat *beat;

  if (!self->playing)
    return;
  elector_simulation_set_playing (self, FALSE);
  if (self->group != NULL || is_in_lesson (self))
    return;
  beat = elector_simulation_get_beat (self);
  if (beat != NULL && is_routine (elector_run_get_trace (self->run), find_last_event (self)))
    self->kept_event = find_kept_event (self, beat);
  /* A key event like "neither has stepped down" reports a state. No event could replace its caption. */
  self->has_chosen = self->kept_event == ELECTOR_NO_RECORD || !elector_beat_has_lasted (beat);
  g_signal_emit_by_name (self, "moved");
}

/* Whether all views show the one event of elector_simulation_get_event(), and not the key event that it belongs to. A
 * Showdown, a lesson and the point of a scenario have captions of their own, and at the start nothing has happened. */
gboolean
elector_simulation_is_stepping (ElectorSimulation *self)
{
  return self->has_chosen && self->group == NULL && !is_in_lesson (self) && !elector_simulation_is_at_point (self)
         && elector_simulation_get_event (self) >= elector_run_get_start (self->run);
}

/* Returns the caption of that event. A fault that is a key event by itself has the fuller words of the key event. */
char *
elector_simulation_format_event (ElectorSimulation *self)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  guint event = elector_simulation_get_event (self);
  const ElectorRecord *head = elector_trace_get_record (trace, event);
  const ElectorBeat *beat = elector_simulation_get_beat (self);
  gboolean is_key_fault = beat != NULL && beat->position == event && !elector_beat_has_lasted (beat)
                          && elector_record_is_fault (head);

  if (is_key_fault && !elector_record_is_message (head))
    return g_strdup (elector_beat_get_sentence (beat, self->state.config));
  return elector_event_format_caption (trace, event);
}

/* Returns the position of the main STEP record of that event: the one that its key event is about, or else the last.
 * Returns 0 if the event has none. */
guint
elector_simulation_get_step (ElectorSimulation *self)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  guint event = elector_simulation_get_event (self);
  guint end = self->state_position > 0 ? MIN (elector_trace_find_event_end (trace, event), self->state_position) : 0;
  const ElectorBeat *beat = elector_simulation_get_beat (self);

  if (beat != NULL && beat->step > event && beat->step < end)
    return beat->step;
  for (; end > event; end--)
    if (elector_trace_get_record (trace, end - 1)->kind == ELECTOR_RECORD_STEP)
      return end - 1;
  return 0;
}

/* Whether there is another beat soon if nobody does anything; or it is not yet known. */
gboolean
elector_simulation_has_next_beat (ElectorSimulation *self)
{
  const ElectorBeats *beats;

  look_ahead (self);
  beats = elector_simulation_get_beats (self);
  return elector_simulation_count_beats (self) < elector_beats_get_length (beats)
         || (!elector_run_is_recorded (self->ahead) && elector_run_get_error (self->ahead) == NULL
             && elector_run_get_time (self->ahead) < self->state.time + get_reach (self) / 2);
}

/* Returns the end of the first key event that was not over when playing began, in any of those that are told together;
 * or ELECTOR_NEVER. Key events that overlap it are included, so that no sentence is cut short. */
ElectorTime
elector_simulation_find_pause (ElectorSimulation *self)
{
  ElectorSimulation **group = self->group != NULL ? (ElectorSimulation **) self->group->pdata : &self;
  ElectorTime first = ELECTOR_NEVER;

  for (guint i = 0; i < (self->group != NULL ? self->group->len : 1); i++)
    {
      ElectorTime pause = ELECTOR_NEVER;
      const ElectorBeats *beats;
      guint k;

      look_ahead (group[i]);
      beats = elector_simulation_get_beats (group[i]);
      k = elector_beats_find (beats, G_MAXUINT, MIN (self->resumed, self->state.time));
      for (k -= MIN (k, 1); k < elector_beats_get_length (beats) && elector_beats_get (beats, k)->time <= pause; k++)
        {
          ElectorTime end = elector_beats_get (beats, k)->last_time;

          if (end > MIN (self->resumed, self->state.time))
            pause = pause == ELECTOR_NEVER ? end : MAX (pause, end);
        }
      first = MIN (first, pause);
    }
  return first;
}

/* How far the pace has come at the cursor. What somebody has just done is told at once. */
static double
get_played (ElectorSimulation *self)
{
  const ElectorBeats *beats = elector_simulation_get_beats (self);
  double playing = elector_pace_get_playing_time (self->table, self->state.time);
  guint n = elector_beats_find (beats, self->state_position, self->state.time);

  if (self->acted && n > 0 && elector_beats_get (beats, n - 1)->time == self->state.time)
    playing = elector_pace_get_start (self->table, n - 1);
  else if (!self->acted && self->told_time == self->state.time)
    playing += self->told_since;
  self->acted = FALSE;
  return playing;
}

/* Notes how long time has stood still where the cursor will be. Returns whether another beat is told there. */
static gboolean
stay (ElectorSimulation *self, ElectorTime time, double playing)
{
  const ElectorPaceStretch *stretch;
  double reached = elector_pace_get_playing_time (self->table, time);
  guint told = self->told;

  playing = MIN (playing, MAX (elector_pace_get_playing_time (self->table, time + 1), reached));
  stretch = elector_pace_find (self->table, playing + ROUNDING);
  self->told = stretch != NULL ? stretch->beat : 0;
  self->told_time = time;
  self->told_since = MAX (playing - reached, 0);
  return self->told != told;
}

/* Returns the fault with which a key event begins, or NULL. */
const ElectorRecord *
elector_simulation_find_fault (ElectorSimulation *self, const ElectorBeat *beat)
{
  ElectorTrace *trace = elector_beats_get_trace (elector_simulation_get_beats (self));
  const ElectorRecord *record;

  if (elector_beat_has_lasted (beat) || beat->position < elector_trace_get_first (trace))
    return NULL;
  record = elector_trace_get_record (trace, beat->position);
  return elector_record_is_fault (record) ? record : NULL;
}

/* Returns the time after some more seconds of the brief pace, which the whole group shares. */
static ElectorTime
follow_brief_pace (ElectorSimulation *self, double seconds)
{
  g_autoptr (GArray) highlights = g_array_new (FALSE, FALSE, sizeof (ElectorHighlight));
  ElectorTime begin = self->state.time < self->brief.low ? 0 : self->brief.low;
  ElectorPace *pace;
  double playing;

  for (guint i = 0; i < self->group->len; i++)
    {
      ElectorSimulation *member = self->group->pdata[i];
      const ElectorBeats *beats;

      look_ahead (member);
      member->told = 0;
      beats = elector_simulation_get_beats (member);
      for (guint k = 0; k < elector_beats_get_length (beats); k++)
        {
          const ElectorBeat *beat = elector_beats_get (beats, k);
          gboolean is_fault = elector_simulation_find_fault (member, beat) != NULL;

          if (beat->time > begin && beat->time < self->brief.high && (beat->crowns || is_fault))
            g_array_append_vals (highlights, &(ElectorHighlight) { beat->time, !is_fault }, 1);
        }
    }
  pace = elector_pace_new_brief (highlights, begin, self->brief.high);
  playing = elector_pace_get_playing_time (pace, self->state.time) + seconds;
  if (!self->acted && self->told_time == self->state.time)
    playing += self->told_since;
  self->acted = FALSE;
  self->told_time = MAX (elector_pace_get_run_time (pace, playing), self->state.time);
  self->told_since = playing - elector_pace_get_playing_time (pace, self->told_time);
  elector_pace_free (pace);
  return self->told_time;
}

/* The faults of a lesson are not the user's. */
static ElectorPace *
make_table (ElectorSimulation *self)
{
  ElectorIntervention *action = is_in_lesson (self) ? NULL : elector_run_get_last (self->run);
  guint n = elector_intervention_count (action);
  g_autofree ElectorTime *times = g_new (ElectorTime, n);

  for (guint i = n; action != NULL; action = action->before)
    times[--i] = action->fault.time;
  return elector_pace_new_with_actions (elector_simulation_get_beats (self), elector_run_get_time (self->ahead), TRUE, times, n);
}

/* Finds where the cursor has to be when one has watched for some seconds more. Of several that are told together, the
 * slowest decides; where two stand still, the first is read first. Returns whether there is anything new to be seen. */
gboolean
elector_simulation_follow_pace (ElectorSimulation *self, double seconds, ElectorTime *time)
{
  ElectorSimulation **group = self->group != NULL ? (ElectorSimulation **) self->group->pdata : &self;
  guint n = self->group != NULL ? self->group->len : 1;
  g_autofree double *playing = g_new (double, n);
  gboolean changed = FALSE;

  if (self->group != NULL && self->state.time < self->brief.high)
    {
      *time = follow_brief_pace (self, seconds * self->pace);
      return *time > self->state.time;
    }
  *time = ELECTOR_NEVER;
  for (guint i = 0; i < n; i++)
    {
      look_ahead (group[i]);
      if (group[i]->table == NULL)
        group[i]->table = make_table (group[i]);
      playing[i] = get_played (group[i]) + (*time > self->state.time ? seconds * self->pace : 0);
      *time = MIN (*time, elector_pace_get_run_time (group[i]->table, playing[i]));
    }
  *time = MAX (*time, self->state.time);
  for (guint i = 0; i < n; i++)
    changed |= stay (group[i], *time, playing[i]);
  return changed || *time > self->state.time;
}

/* --- Heartbeats that are too fast to see ---
 *
 * A product's heartbeat takes 3 ms of its interval of 100 ms or more, which is a frame or two at the guided pace. Slowing
 * the run down for each heartbeat would make every wait longer. So the run keeps its pace, and only the picture of such a
 * message takes MIN_VISIBLE for its way. Messages between two nodes take turns, so a reply still follows its request. */

/* Asks for elector_simulation_list_shown_flights(), which costs frames in low-power mode. */
void
elector_simulation_keep_heartbeats_visible (ElectorSimulation *self)
{
  if (self->slowed == NULL)
    self->slowed = g_array_new (FALSE, FALSE, sizeof (ElectorSlowedFlight));
}

/* Returns the playing time from sent to time, in multiples of MIN_VISIBLE. A pause for reading at sent does not count. */
static double
get_age (ElectorSimulation *self, ElectorTime sent, ElectorTime time)
{
  return (elector_pace_get_playing_time (self->table, MAX (time, sent + 1))
          - elector_pace_get_playing_time (self->table, sent + 1))
         / (MIN_VISIBLE * self->pace);
}

/* Slows the message that the record at position sends. This advances the state to the end of that event, because only
 * the state knows what a message means, and the next frame may come after its arrival. */
static void
slow_flight (ElectorSimulation *self, guint position)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  const ElectorRecord *send = elector_trace_get_record (trace, position);
  ElectorSlowedFlight slowed = { .slot = send->a };

  for (guint i = 0; i < self->slowed->len; i++)
    {
      const ElectorSlowedFlight *other = &g_array_index (self->slowed, ElectorSlowedFlight, i);

      if ((other->flight.from == send->node && other->flight.to == send->peer)
          || (other->flight.from == send->peer && other->flight.to == send->node))
        slowed.lag = MAX (slowed.lag, other->lag + 1 - get_age (self, other->flight.sent, send->time));
    }
  if (slowed.lag > MAX_QUEUED - 1)
    return;
  elector_trace_seek (trace, &self->state, &self->state_position,
                      MAX (elector_trace_find_event_end (trace, position), self->state_position), send->time);
  slowed.flight = self->state.flights[slowed.slot];
  g_array_append_val (self->slowed, slowed);
}

/* Updates the slowed messages before the cursor moves to position and time. Any other move than one of the guided pace
 * ends them. So do a fault and a change of role, after which an old message would contradict the nodes. */
void
elector_simulation_slow_flights (ElectorSimulation *self, guint position, ElectorTime time, gboolean is_paced)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);

  if (self->slowed == NULL)
    return;
  if (!is_paced || self->table == NULL || self->group != NULL)
    {
      g_array_set_size (self->slowed, 0);
      return;
    }
  for (guint i = MAX (self->state_position, elector_trace_get_first (trace)); i < position; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (elector_record_is_fault (record) || record->kind == ELECTOR_RECORD_ROLE)
        g_array_set_size (self->slowed, 0);
      else if (record->kind == ELECTOR_RECORD_SEND && self->slowed->len < MAX_SLOWED
               && (self->state.config->protocol->quiet_messages >> record->detail & 1) != 0
               && get_age (self, record->time, record->time + record->b) < 1)
        slow_flight (self, i);
    }
  for (guint i = self->slowed->len; i-- > 0;)
    {
      ElectorSlowedFlight *slowed = &g_array_index (self->slowed, ElectorSlowedFlight, i);

      slowed->progress = get_age (self, slowed->flight.sent, time) - slowed->lag;
      if (slowed->progress >= 1)
        g_array_remove_index (self->slowed, i);
    }
}

/* Returns the ElectorStateFlight items to paint in place of those of the state, or NULL if they are the same. A slowed
 * message is due so late that its place at the cursor is right. A paused run shows only what is really in flight. */
GArray *
elector_simulation_list_shown_flights (ElectorSimulation *self)
{
  GArray *flights = NULL;

  if (!self->playing || self->slowed == NULL || self->slowed->len == 0)
    return NULL;
  flights = g_array_new (FALSE, FALSE, sizeof (ElectorStateFlight));
  g_array_append_vals (flights, self->state.flights, self->state.n_flights);
  for (guint i = 0; i < self->slowed->len; i++)
    {
      const ElectorSlowedFlight *slowed = &g_array_index (self->slowed, ElectorSlowedFlight, i);
      ElectorStateFlight *real = &g_array_index (flights, ElectorStateFlight, slowed->slot);
      ElectorStateFlight shown = slowed->flight;

      if (real->type == shown.type && real->number == shown.number)
        real->from = ELECTOR_NO_NODE;
      shown.due = shown.sent + 1 + (ElectorTime) ((double) (self->state.time - shown.sent) / MAX (slowed->progress, 0.001));
      if (slowed->progress >= 0)
        g_array_append_val (flights, shown);
    }
  return flights;
}
