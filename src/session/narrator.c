/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/narrator.h"

#include "outlook/header.h"
#include "run/scenario-point.h"

/* A move that passes more key events than this is a jump. */
#define MAX_PASSED 12

/* While the run plays, a key event waits until all nodes in it have acted, so that its sentence is final. */
static guint
count_complete (const ElectorNarrator *self, ElectorSimulation *simulation, guint n_begun)
{
  const ElectorBeats *beats = elector_simulation_get_beats (simulation);

  for (guint i = self->n_told; i < n_begun && elector_simulation_get_playing (simulation); i++)
    if (elector_beats_get (beats, i)->last_time > elector_simulation_get_time (simulation))
      return i;
  return n_begun;
}

/* Adds who is in charge, if that has changed. Frees text. */
static char *
add_headline (ElectorNarrator *self, GString *text, const ElectorState *state)
{
  g_autofree char *headline = elector_state_format_headline (state);

  if (g_strcmp0 (headline, self->headline) != 0)
    g_string_append_printf (text, " %s.", headline);
  self->headline = g_intern_string (headline);
  return g_string_free (text, FALSE);
}

/* The key events up to the cursor count as reported, so that playback does not repeat what the steps have said. */
static char *
follow_step (ElectorNarrator *self, ElectorSimulation *simulation)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorBeat *beat = elector_simulation_get_beat (simulation);
  g_autofree char *caption = NULL;

  self->n_told = elector_simulation_count_beats (simulation);
  self->sentence = beat != NULL ? elector_beat_get_sentence (beat, state->config) : NULL;
  if (self->event == elector_simulation_get_event (simulation) + 1)
    return NULL;
  self->event = elector_simulation_get_event (simulation) + 1;
  caption = elector_simulation_format_event (simulation);
  return add_headline (self, g_string_new (caption), state);
}

static char *
follow_beats (ElectorNarrator *self, ElectorSimulation *simulation)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorBeats *beats = NULL;
  guint n_begun = 0;
  guint first = self->n_told;
  GString *text = NULL;
  guint end = 0;

  self->event = 0;
  if (self->looks_ahead)
    elector_simulation_has_next_beat (simulation);
  beats = elector_simulation_get_beats (simulation);
  n_begun = elector_simulation_count_beats (simulation);
  if (first > n_begun || n_begun - first > MAX_PASSED)
    first = self->n_told = n_begun - MIN (n_begun, 1);
  end = count_complete (self, simulation, n_begun);
  /* A step, or another run, can change the last sentence. */
  if (first == n_begun && first > 0 && !elector_simulation_get_playing (simulation)
      && elector_beat_get_sentence (elector_simulation_get_beat (simulation), state->config) != self->sentence)
    first--;
  if (first == end)
    return NULL;
  text = g_string_new (NULL);
  for (guint i = first; i < end; i++)
    {
      const ElectorBeat *beat =
          i + 1 == n_begun ? elector_simulation_get_beat (simulation) : elector_beats_get (beats, i);

      self->sentence = elector_beat_get_sentence (beat, state->config);
      g_string_append_printf (text, "%s%s", i > first ? " " : "", self->sentence);
    }
  self->n_told = end;
  return add_headline (self, text, state);
}

char *
elector_narrator_follow (ElectorNarrator *self, ElectorSimulation *simulation)
{
  g_autofree char *events =
      elector_simulation_is_stepping (simulation) ? follow_step (self, simulation) : follow_beats (self, simulation);
  gboolean was_at_point = self->is_at_point;
  const char *point = NULL;

  self->is_at_point = elector_simulation_is_at_point (simulation);
  if (was_at_point || !self->is_at_point)
    return g_steal_pointer (&events);
  point = elector_scenario_get_point_text (elector_simulation_get_scenario (simulation));
  return events != NULL ? g_strjoin (" ", events, point, NULL) : g_strdup (point);
}
