/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "textbook/phases.h"

#include "script/script.h"
#include "textbook/algorithms.h"
#include "textbook/wording.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* --- Grouping --- */

/* Returns the number after a name in a content like "hops 1, origin 80", or 0 if there is none. */
static int
read_field (const ElectorSolutionMessage *message, const char *name)
{
  const char *field = strstr (message->content, name);

  return field != NULL ? (int) g_ascii_strtoll (field + strlen (name), NULL, 10) : 0;
}

static ElectorPhase *
ensure_phase (GArray *phases, guint number)
{
  while (phases->len <= number)
    {
      ElectorPhase phase = { .number = phases->len, .journeys = g_array_new (FALSE, FALSE, sizeof (ElectorJourney)) };

      g_array_append_val (phases, phase);
    }
  return &g_array_index (phases, ElectorPhase, number);
}

static ElectorJourney *
ensure_journey (ElectorPhase *phase, ElectorNodeId origin, int way)
{
  guint i = 0;

  while (
      i < phase->journeys->len
      && (elector_phase_get_journey (phase, i)->origin != origin || elector_phase_get_journey (phase, i)->way != way))
    i++;
  if (i == phase->journeys->len)
    g_array_append_vals (phase->journeys, &(ElectorJourney) { .origin = origin, .way = way }, 1);
  return &g_array_index (phase->journeys, ElectorJourney, i);
}

static void
add_message (ElectorPhase *phase, const ElectorConfig *config, const ElectorSolutionMessage *message,
             ElectorPurpose purpose)
{
  ElectorNodeId origin = elector_config_find_id (config, (guint) read_field (message, "origin "));
  int way = read_field (message, "way ");
  ElectorJourney *journey = ensure_journey (phase, origin, purpose == ELECTOR_PURPOSE_REPLY ? -way : way);

  phase->is_announcement = purpose == ELECTOR_PURPOSE_ANNOUNCEMENT;
  phase->candidates[origin] = TRUE;
  if (purpose == ELECTOR_PURPOSE_REPLY)
    {
      journey->reply_type = message->type;
      journey->n_replies++;
      phase->n_replies++;
      return;
    }
  journey->type = message->type;
  journey->last = message->to;
  journey->n_hops++;
  phase->n_hops++;
}

static void
clear_phase (gpointer data)
{
  g_array_unref (((ElectorPhase *) data)->journeys);
}

/* An edited program may send anything. A crash during the election belongs to a round, and an option may change the
 * ring. */
static gboolean
has_phases (const ElectorSolution *solution)
{
  const ElectorExercise *exercise = &solution->exercise;
  const ElectorProtocol *protocol = exercise->config.protocol;

  return elector_textbook_algorithm_find (protocol)->has_phases && protocol->script != NULL
         && elector_script_is_shipped (protocol->script) && !exercise->by_round
         && !elector_exercise_has_late_crashes (exercise) && exercise->config.rules == 0 && solution->messages->len > 0;
}

GArray *
elector_phases_find (const ElectorSolution *solution)
{
  const ElectorConfig *config = &solution->exercise.config;
  GArray *phases = NULL;
  guint n_probing = 0; /* The winner's last phase begins before the announcement does. */

  if (!has_phases (solution))
    return NULL;
  phases = g_array_new (FALSE, FALSE, sizeof (ElectorPhase));
  g_array_set_clear_func (phases, clear_phase);
  for (guint i = 0; i < solution->messages->len; i++)
    {
      const ElectorSolutionMessage *message = elector_solution_get_message (solution, i);
      ElectorPurpose purpose = elector_textbook_algorithm_get_purpose (config->protocol, message->type);
      guint number = purpose == ELECTOR_PURPOSE_ANNOUNCEMENT ? n_probing : (guint) read_field (message, "phase ");

      if (purpose != ELECTOR_PURPOSE_ANNOUNCEMENT)
        n_probing = MAX (n_probing, number + 1);
      add_message (ensure_phase (phases, number), config, message, purpose);
    }
  for (guint i = 0; i < phases->len; i++)
    {
      ElectorPhase *phase = &g_array_index (phases, ElectorPhase, i);

      memcpy (phase->survivors, g_array_index (phases, ElectorPhase, MIN (i + 1, phases->len - 1)).candidates,
              sizeof phase->survivors);
    }
  return phases;
}

/* --- Words --- */

char *
elector_phase_format_title (const ElectorPhase *self)
{
  return self->is_announcement ? g_strdup (_ ("Announcement")) : g_strdup_printf (_ ("Phase %u"), self->number);
}

static char *
format_counts (const ElectorSolution *solution, guint n_hops, guint type, guint n_replies, guint reply_type)
{
  const char *name = elector_solution_get_type_name (solution, type);

  if (n_replies == 0)
    return g_strdup_printf ("%u %s", n_hops, name);
  return g_strdup_printf ("%u %s, %u %s", n_hops, name, n_replies,
                          elector_solution_get_type_name (solution, reply_type));
}

static char *
format_phase_counts (const ElectorPhase *self, const ElectorSolution *solution)
{
  guint reply_type = 0;

  for (guint i = 0; i < self->journeys->len; i++)
    if (elector_phase_get_journey (self, i)->n_replies > 0)
      reply_type = elector_phase_get_journey (self, i)->reply_type;
  return format_counts (solution, self->n_hops, elector_phase_get_journey (self, 0)->type, self->n_replies, reply_type);
}

char *
elector_phase_format_caption (const ElectorPhase *self, const ElectorSolution *solution)
{
  const ElectorConfig *config = &solution->exercise.config;
  guint distance = 1U << self->number;
  guint n = 0;
  guint n_survivors = 0;
  g_autofree char *candidates = elector_wording_format_nodes (config, self->candidates, &n);
  g_autofree char *survivors = elector_wording_format_nodes (config, self->survivors, &n_survivors);
  g_autofree char *counts = format_phase_counts (self, solution);
  g_autofree char *hops = g_strdup_printf (ngettext ("%u hop", "up to %u hops", distance), distance);
  g_autofree char *probing = NULL;
  g_autofree char *outcome = NULL;

  if (self->is_announcement)
    /* Translators: a node, and a type of message */
    return g_strdup_printf (_ ("Node %s sends %s round the ring."), candidates,
                            elector_solution_get_type_name (solution, elector_phase_get_journey (self, 0)->type));
  /* Translators: the candidates, a distance like "up to 2 hops", and counts like "8 PROBE, 4 REPLY" */
  probing = g_strdup_printf (ngettext ("Node %s probes %s each way: %s.", "Nodes %s probe %s each way: %s.", n),
                             candidates, hops, counts);
  if (self->number + 2 == solution->phases->len)
    outcome = g_strdup_printf (_ ("The probes of node %s go all the way round, so it wins."), survivors);
  else
    outcome = g_strdup_printf (
        ngettext ("Node %s gets both replies, and goes on.", "Nodes %s get both replies, and go on.", n_survivors),
        survivors);
  return g_strjoin (" ", probing, outcome, NULL);
}

char *
elector_journey_format (const ElectorJourney *self, const ElectorSolution *solution)
{
  g_autofree char *counts = format_counts (solution, self->n_hops, self->type, self->n_replies, self->reply_type);

  if (self->n_replies > 0 || self->last == self->origin)
    return g_steal_pointer (&counts);
  /* Translators: a count like "2 PROBE", and a node */
  return g_strdup_printf (_ ("%s, discarded by node %s"), counts, elector_solution_get_name (solution, self->last));
}
