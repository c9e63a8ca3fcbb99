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

static char *
follow_beats (ElectorNarrator *self, ElectorSimulation *simulation)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorBeats *beats = NULL;
  guint n_begun = 0;
  guint first = self->n_told;
  g_autofree char *headline = NULL;
  GString *text = NULL;
  guint end = 0;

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
  headline = elector_state_format_headline (state);
  if (g_strcmp0 (headline, self->headline) != 0)
    g_string_append_printf (text, " %s.", headline);
  self->headline = g_intern_string (headline);
  return g_string_free (text, FALSE);
}

char *
elector_narrator_follow (ElectorNarrator *self, ElectorSimulation *simulation)
{
  g_autofree char *events = follow_beats (self, simulation);
  gboolean was_at_point = self->is_at_point;
  const char *point = NULL;

  self->is_at_point = elector_simulation_is_at_point (simulation);
  if (was_at_point || !self->is_at_point)
    return g_steal_pointer (&events);
  point = elector_scenario_get_point_text (elector_simulation_get_scenario (simulation));
  return events != NULL ? g_strjoin (" ", events, point, NULL) : g_strdup (point);
}
