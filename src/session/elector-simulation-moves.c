/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Moving the cursor by hand; all of it pauses. */

#include "session/elector-simulation-private.h"

/* Where the cursor is to be when one goes to the record at position: after all of its event that happened then. A
 * verdict that came later is not yet known. */
static guint
get_landing (ElectorSimulation *self, guint position)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  ElectorTime time = elector_trace_get_record (trace, position)->time;

  return MIN (elector_trace_find_event_end (trace, position), elector_trace_find_time (trace, time));
}

/* Pauses, and puts the cursor after the first position records. */
static void
seek (ElectorSimulation *self, guint position, ElectorChoice choice)
{
  ElectorTrace *trace;

  elector_simulation_set_playing (self, FALSE);
  trace = elector_run_get_trace (self->run);
  position = CLAMP (position, elector_run_get_start (self->run), elector_trace_get_length (trace)) - 1;
  self->choice = choice;
  elector_simulation_move (self, get_landing (self, position), elector_trace_get_record (trace, position)->time);
  g_signal_emit_by_name (self, "event-chosen");
}

static void
seek_landmark (ElectorSimulation *self, const ElectorLandmark *landmark, guint found)
{
  gboolean is_one_event = landmark->kind == ELECTOR_LANDMARK_ARRIVAL || landmark->kind == ELECTOR_LANDMARK_MESSAGE
                          || landmark->kind == ELECTOR_LANDMARK_STEP;

  seek (self, elector_landmark_find_end (landmark, elector_run_get_trace (self->run), found) + 1,
        is_one_event ? ELECTOR_CHOICE_EVENT : ELECTOR_CHOICE_KEY_EVENT);
}

static void
elector_simulation_step_forward (ElectorPlayer *player)
{
  ElectorSimulation *self = ELECTOR_SIMULATION (player);
  ElectorTrace *trace;
  guint head;

  elector_simulation_set_playing (self, FALSE);
  trace = elector_run_get_trace (self->run);
  for (head = self->state_position; head < elector_trace_get_length (trace); head++)
    if (elector_record_is_head (elector_trace_get_record (trace, head)))
      {
        elector_simulation_seek (self, head + 1);
        return;
      }
  elector_run_step (self->run, ELECTOR_NEVER);
  self->choice = ELECTOR_CHOICE_EVENT;
  elector_simulation_move (self, elector_trace_get_length (trace), elector_run_get_time (self->run));
  g_signal_emit_by_name (self, "event-chosen");
}

gboolean
elector_simulation_can_step_back (ElectorSimulation *self)
{
  return self->run != NULL
         && self->state_position > MAX (elector_run_get_start (self->run),
                                        elector_trace_get_first (elector_run_get_trace (self->run)));
}

static void
elector_simulation_step_back (ElectorPlayer *player)
{
  ElectorSimulation *self = ELECTOR_SIMULATION (player);
  gboolean is_frozen = self->kept_event != ELECTOR_NO_RECORD;
  ElectorTrace *trace;
  guint last;

  elector_simulation_set_playing (self, FALSE); /* which may show another run: a lesson goes back to its question */
  if (!elector_simulation_can_step_back (self))
    return;
  trace = elector_run_get_trace (self->run);
  last = elector_trace_find_event (trace, self->state_position - 1);
  /* After a pause between two events, the earlier one has not been shown yet. */
  if (is_frozen && elector_trace_get_record (trace, last)->time < self->state.time)
    elector_simulation_seek (self, last + 1);
  else
    elector_simulation_seek (self, last);
}

/* Puts the cursor after the first position records; pauses. Inside an event, after all of it that happened then. */
void
elector_simulation_seek (ElectorSimulation *self, guint position)
{
  seek (self, position, ELECTOR_CHOICE_EVENT);
}

static void
seek_time (ElectorSimulation *self, ElectorTime time, ElectorChoice choice)
{
  guint position;

  elector_simulation_set_playing (self, FALSE);
  if (elector_run_is_complete (self->run))
    time = MIN (time, elector_run_get_time (self->run));
  if (time >= elector_run_get_time (self->run))
    elector_run_advance (self->run, time);
  position = elector_trace_find_time (elector_run_get_trace (self->run), time);
  self->choice = choice;
  elector_simulation_move (self, MAX (position, elector_run_get_start (self->run)), MAX (time, 0));
}

/* Puts the cursor after all that happens at a time, and runs on to it if that was not reached yet; pauses. A negative
 * time is the start, before anything happens. */
void
elector_simulation_seek_time (ElectorSimulation *self, ElectorTime time)
{
  seek_time (self, time, ELECTOR_CHOICE_NONE);
}

/* The same, because the user asks for a key event at that time. */
void
elector_simulation_seek_key_event (ElectorSimulation *self, ElectorTime time)
{
  seek_time (self, time, ELECTOR_CHOICE_KEY_EVENT);
}

static gboolean
elector_simulation_seek_previous (ElectorPlayer *player, const ElectorLandmark *landmark)
{
  ElectorSimulation *self = ELECTOR_SIMULATION (player);
  ElectorTrace *trace;
  guint found;

  elector_simulation_set_playing (self, FALSE);
  trace = elector_run_get_trace (self->run);
  found = elector_landmark_find_previous (landmark, trace, self->state_position);
  while (found != ELECTOR_NO_RECORD
         && get_landing (self, elector_landmark_find_end (landmark, trace, found)) >= self->state_position
         && elector_trace_get_record (trace, found)->time >= self->state.time)
    found = elector_landmark_find_previous (landmark, trace, found);
  /* The first beat may belong to the start, and is seen there. */
  if (found == ELECTOR_NO_RECORD || !elector_simulation_can_step_back (self)
      || (found < elector_run_get_start (self->run) && landmark->kind != ELECTOR_LANDMARK_BEAT))
    return FALSE;
  seek_landmark (self, landmark, found);
  return TRUE;
}

static ElectorSearchState
elector_simulation_search (ElectorPlayer *player, const ElectorLandmark *landmark, ElectorTime until)
{
  ElectorSimulation *self = ELECTOR_SIMULATION (player);
  ElectorTrace *trace;
  gint64 begin;
  guint searched, found = ELECTOR_NO_RECORD;

  elector_simulation_set_playing (self, FALSE);
  trace = elector_run_get_trace (self->run);
  begin = self->clock (self->clock_data);
  searched = self->state_position;
  for (guint steps = 1;; steps++)
    {
      if (landmark != NULL)
        found = elector_landmark_find_next (landmark, trace, searched);
      if (found != ELECTOR_NO_RECORD && elector_trace_get_record (trace, found)->time <= until)
        {
          if (landmark->kind == ELECTOR_LANDMARK_BEAT) /* Simultaneous events may belong to it. */
            elector_run_advance (self->run, MAX (elector_trace_get_record (trace, found)->time,
                                                 elector_run_get_time (self->run)));
          seek_landmark (self, landmark, found);
          return ELECTOR_SEARCH_FOUND;
        }
      searched = elector_trace_get_length (trace);
      if (elector_run_get_time (self->run) >= until || !elector_run_step (self->run, until))
        {
          elector_simulation_seek_time (self, until);
          return ELECTOR_SEARCH_MISSING;
        }
      if (steps % ELECTOR_SIMULATION_BUDGET_STEPS == 0
          && self->clock (self->clock_data) - begin > ELECTOR_SIMULATION_BUDGET_USEC)
        {
          seek (self, searched, ELECTOR_CHOICE_NONE);
          return ELECTOR_SEARCH_WORKING;
        }
    }
}

void
elector_simulation_init_moves (ElectorPlayerInterface *iface)
{
  iface->step_forward = elector_simulation_step_forward;
  iface->step_back = elector_simulation_step_back;
  iface->seek_previous = elector_simulation_seek_previous;
  iface->search = elector_simulation_search;
}
