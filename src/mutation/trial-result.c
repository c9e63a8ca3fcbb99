/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The result of a trial, and the words that its stages share. */

#include "mutation/trial-private.h"

#include <glib/gi18n-lib.h>

static void
clear_step (gpointer step)
{
  g_free (((ElectorLineStep *) step)->text);
}

ElectorLineTrial *
elector_line_trial_new (ElectorLineResult result, char *headline, char *sentence, char *note, ElectorScenario *scenario,
                        ElectorTime time)
{
  ElectorLineTrial *self = g_new0 (ElectorLineTrial, 1);
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, scenario);
  g_free (parts.title);
  g_free (parts.description);
  parts.title = g_strdup (headline);
  parts.description = g_strdup (sentence);
  self->result = result;
  self->headline = headline;
  self->sentence = sentence;
  self->note = note;
  self->steps = g_array_new (FALSE, FALSE, sizeof (ElectorLineStep));
  g_array_set_clear_func (self->steps, clear_step);
  self->scenario = elector_scenario_new (&parts);
  self->time = time;
  return self;
}

char *
elector_line_trial_format_headline (guint line, const char *effect)
{
  if (line == 0)
    /* Translators: %s is an effect, like “more writes are lost” */
    return g_strdup_printf (_ ("With your changes, %s"), effect);
  /* Translators: %s is an effect, like “more writes are lost” */
  return g_strdup_printf (_ ("Without line %u, %s"), line, effect);
}

ElectorLineTrial *
elector_line_trial_new_error (guint line, const char *error, guint error_line, char *note, ElectorScenario *scenario,
                              ElectorTime time)
{
  char *headline = elector_line_trial_format_headline (line, _ ("the program stops with an error"));
  char *sentence = error_line > 0 ? g_strdup_printf (_ ("Line %u fails: %s"), error_line, error) : g_strdup (error);

  return elector_line_trial_new (ELECTOR_LINE_RESULT_ERROR, headline, sentence, note, scenario, time);
}

char *
elector_line_trial_format_violation (guint line, ElectorProperty property)
{
  static const char *const effects[ELECTOR_N_PROPERTIES] = {
    [ELECTOR_PROPERTY_SINGLE_LEADER] = N_ ("two nodes lead"),
    [ELECTOR_PROPERTY_AGREEMENT] = N_ ("the nodes do not agree on a leader"),
    [ELECTOR_PROPERTY_AVAILABILITY] = N_ ("a majority is left without a leader"),
    [ELECTOR_PROPERTY_TERM_LEADER] = N_ ("a term has two leaders"),
    [ELECTOR_PROPERTY_TERM_VOTE] = N_ ("a node votes twice in a term"),
    [ELECTOR_PROPERTY_WRITES] = N_ ("an accepted write is lost"),
    [ELECTOR_PROPERTY_STABILITY] = N_ ("a healthy leader is deposed"),
    [ELECTOR_PROPERTY_COMMIT_MAJORITY] = N_ ("an entry is committed without a majority"),
    [ELECTOR_PROPERTY_LEADER_COMPLETENESS] = N_ ("a leader lacks a committed entry"),
    [ELECTOR_PROPERTY_LOG_MATCHING] = N_ ("two logs do not match"),
  };

  return elector_line_trial_format_headline (line, _ (effects[property]));
}

ElectorScript *
elector_line_trial_steal_script (ElectorLineTrial *self)
{
  return g_steal_pointer (&self->script);
}

void
elector_line_trial_free (ElectorLineTrial *self)
{
  g_free (self->headline);
  g_free (self->sentence);
  g_free (self->note);
  g_array_unref (self->steps);
  g_object_unref (self->scenario);
  g_clear_pointer (&self->script, elector_script_free);
  g_free (self);
}
