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

/* A routine message is in flight for at least so many seconds of real time; see dwell(). */
#define MIN_VISIBLE 0.2

/* Seconds by which that may delay the next key event, and by which a run without one may fall behind. */
#define MAX_LAG 0.6
#define MAX_CALM_LAG 3.0

/* Forgets what will happen: it will not. */
void
elector_simulation_forget_ahead (ElectorSimulation *self)
{
  g_clear_object (&self->ahead);
  g_clear_pointer (&self->table, elector_pace_free);
  self->acted = TRUE;
  self->lag = 0;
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

/* Pauses because the user wants a closer look. Nothing changes that is shown: the clock stays at the last frame, and
 * the code stays that of the key event which the caption reports. */
void
elector_simulation_freeze (ElectorSimulation *self)
{
  guint told = elector_simulation_get_event (self);

  if (elector_simulation_halt (self) != NULL && self->group == NULL && !is_in_lesson (self))
    self->kept_event = told;
}

/* Returns the event that the user has gone to, by itself or as part of a key event, or ELECTOR_NO_RECORD. A Showdown, a
 * lesson and the point of a scenario have pictures of their own, and at the start nothing has happened. */
guint
elector_simulation_get_chosen_event (ElectorSimulation *self)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  guint event;

  if (self->choice == ELECTOR_CHOICE_NONE || self->group != NULL || is_in_lesson (self)
      || elector_simulation_is_at_point (self))
    return ELECTOR_NO_RECORD;
  event = elector_simulation_get_event (self);
  if (event < elector_run_get_start (self->run))
    return ELECTOR_NO_RECORD;
  /* A key event like "neither has stepped down" reports a state, and no event belongs to it. */
  if (self->choice == ELECTOR_CHOICE_KEY_EVENT
      && (elector_trace_get_record (trace, event)->time < self->state.time || is_routine (trace, event)))
    return ELECTOR_NO_RECORD;
  return event;
}

/* Whether all views show the one event of elector_simulation_get_event(), and not the key event that it belongs to. */
gboolean
elector_simulation_is_stepping (ElectorSimulation *self)
{
  return self->choice == ELECTOR_CHOICE_EVENT && elector_simulation_get_chosen_event (self) != ELECTOR_NO_RECORD;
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

/* --- Heartbeats that are too fast to see ---
 *
 * A product's heartbeat takes 3 ms of its interval of 100 ms or more, which is a frame or two at the guided pace. The
 * stage draws only what exists at the clock's time, so the clock itself slows down while such a message is in flight.
 * The clock catches up in the silence afterwards, and so the run keeps its pace on average. */

/* Only a run on a stage needs this, and it costs frames in low-power mode. */
void
elector_simulation_keep_heartbeats_visible (ElectorSimulation *self)
{
  self->dwells = TRUE;
}

/* Returns the playing time that a routine message may take. It shrinks gradually as the lag grows, so that messages
 * which are too many for MIN_VISIBLE share the time evenly. */
static double
get_visible_time (ElectorSimulation *self)
{
  guint n_known = elector_beats_get_length (elector_simulation_get_beats (self));
  gboolean is_calm = elector_simulation_count_beats (self) == n_known;
  double unused = 1 - self->lag / self->pace / (is_calm ? MAX_CALM_LAG : MAX_LAG);

  return MIN_VISIBLE * self->pace * MIN (1, 1.5 * unused);
}

/* Returns the share of the usual pace at which a message takes visible seconds of playing time, or 1 if it needs no
 * slowing. A pause for reading at sent does not count. */
static double
get_visible_share (ElectorSimulation *self, guint type, ElectorTime sent, ElectorTime due, double visible)
{
  gboolean is_routine_message = (self->state.config->protocol->quiet_messages >> type & 1) != 0;
  double length;

  if (!is_routine_message || due <= sent + 1)
    return 1;
  length = elector_pace_get_playing_time (self->table, due) - elector_pace_get_playing_time (self->table, sent + 1);
  return length > 0 && length < visible ? length / visible : 1;
}

/* Returns the playing time of the first sending of a message that needs slowing, or else end. */
static double
find_fast_send (ElectorSimulation *self, double end, double visible)
{
  ElectorTrace *trace = elector_beats_get_trace (elector_simulation_get_beats (self));
  ElectorTime until = elector_pace_get_run_time (self->table, end);

  for (guint i = MAX (self->state_position, elector_trace_get_first (trace)); i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->time > until)
        break;
      if (record->kind == ELECTOR_RECORD_SEND
          && get_visible_share (self, record->detail, record->time, record->time + record->b, visible) < 1)
        return MIN (end, elector_pace_get_playing_time (self->table, record->time + 1));
    }
  return end;
}

/* Returns the playing time that the cursor reaches from played, when the usual pace would advance it by seconds. */
static double
dwell (ElectorSimulation *self, double played, double seconds)
{
  const ElectorPaceStretch *stretch = elector_pace_find (self->table, played + ROUNDING);
  gboolean is_reading = stretch == NULL || stretch->begin == stretch->end;
  gboolean is_silent = TRUE;
  double visible, share = 1, end;

  /* A new caption begins without lag, because catching up would shorten the time to read it. */
  if (is_reading)
    {
      self->lag = 0;
      return played + seconds;
    }
  visible = get_visible_time (self);
  for (guint i = 0; i < self->state.n_flights; i++)
    {
      const ElectorStateFlight *flight = &self->state.flights[i];

      if (flight->from == ELECTOR_NO_NODE || flight->due <= self->state.time)
        continue;
      is_silent = FALSE;
      share = MIN (share, get_visible_share (self, flight->type, flight->sent, flight->due, visible));
    }
  end = played + seconds * share;
  if (is_silent)
    end += MIN (self->lag, (ELECTOR_SIMULATION_CATCH_UP - 1) * seconds);
  end = find_fast_send (self, end, visible);
  self->lag = MAX (self->lag + seconds - (end - played), 0);
  return end;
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
      double advance = *time > self->state.time ? seconds * self->pace : 0;

      look_ahead (group[i]);
      if (group[i]->table == NULL)
        group[i]->table = make_table (group[i]);
      playing[i] = get_played (group[i]);
      playing[i] = self->dwells && self->group == NULL ? dwell (self, playing[i], advance) : playing[i] + advance;
      *time = MIN (*time, elector_pace_get_run_time (group[i]->table, playing[i]));
    }
  *time = MAX (*time, self->state.time);
  for (guint i = 0; i < n; i++)
    changed |= stay (group[i], *time, playing[i]);
  return changed || *time > self->state.time;
}
