/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/experiment-algorithms.h"

#include "base/error.h"
#include "protocols/registry.h"
#include "run/scenario-program.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static const ElectorProtocol *
get_protocol (const ElectorExperiment *experiment, guint i)
{
  return elector_scenario_get_config (elector_experiment_get_setting (experiment, i)->scenario)->protocol;
}

static ElectorExperiment *
copy_header (const ElectorExperiment *other)
{
  ElectorExperiment *self = elector_experiment_new (other->id, other->quantity);

  self->title = g_strdup (other->title);
  self->n_runs = other->n_runs;
  self->seed = other->seed;
  return self;
}

/* Whether the original's algorithm gets all of its settings back from a scenario with another algorithm. */
static gboolean
can_restore (ElectorScenario *original, ElectorScenario *adopted)
{
  const ElectorConfig *config = elector_scenario_get_config (original);
  g_auto (ElectorScenarioParts) parts = { 0 };

  if (elector_scenario_get_config (adopted)->protocol == config->protocol)
    return TRUE;
  elector_scenario_parts_copy (&parts, adopted);
  elector_scenario_parts_set_protocol (&parts, config->protocol);
  return elector_scenario_get_preset (original)->preset == NULL && parts.config.rules == config->rules
         && memcmp (parts.config.parameters, config->parameters, sizeof config->parameters) == 0;
}

/* A file holds one program, which is that of its scenario. If the original algorithm would lose settings there, it gets
 * a sweep of its own, and no file describes the result. */
static ElectorExperiment *
sweep_again (const ElectorExperiment *other, const ElectorProtocol *const *protocols, guint n_protocols, GError **error)
{
  g_autoptr (ElectorExperiment) self = copy_header (other);
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorSweep sweep = *other->sweep;
  ElectorSweep original = *other->sweep;
  ElectorScenarioParts parts;
  guint n_own = 0;

  elector_scenario_parts_copy (&parts, sweep.scenario);
  sweep.protocols = 0;
  for (guint i = 0; i < n_protocols; i++)
    {
      sweep.protocols |= elector_registry_get_bit (protocols[i]);
      if (elector_protocol_is_users (protocols[i]) && n_own++ == 0)
        elector_scenario_parts_adopt_protocol (&parts, protocols[i]);
    }
  sweep.scenario = scenario = elector_scenario_new (&parts);
  if (elector_scenario_get_config (scenario)->given != elector_scenario_get_config (other->sweep->scenario)->given)
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s cannot start from the given state of this experiment"),
                      elector_scenario_get_config (scenario)->protocol->id);
      return NULL;
    }
  original.protocols = 0;
  if (!can_restore (original.scenario, scenario))
    original.protocols =
        sweep.protocols & elector_registry_get_bit (elector_scenario_get_config (original.scenario)->protocol);
  sweep.protocols &= ~original.protocols;
  if (!elector_experiment_add_sweep (self, &sweep, error)
      || (original.protocols != 0 && !elector_experiment_add_sweep (self, &original, error)))
    return NULL;
  self->text = n_own <= 1 ? elector_experiment_to_data (self) : NULL;
  return g_steal_pointer (&self);
}

static char *
replace_word (const char *text, const char *before, const char *after)
{
  GString *result = g_string_new (text);

  if (g_string_replace (result, before, after, 1) == 0)
    g_string_prepend (g_string_prepend_c (result, ' '), after);
  return g_string_free (result, FALSE);
}

/* Adds a setting for protocol that is like model. What is said of the model's results does not apply to another one. */
static void
add_like (ElectorExperiment *self, const ElectorSetting *model, const ElectorProtocol *protocol)
{
  const ElectorProtocol *before = elector_scenario_get_config (model->scenario)->protocol;
  gboolean is_same = before == protocol;
  ElectorSetting *setting = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, model->scenario);
  elector_scenario_parts_adopt_protocol (&parts, protocol);
  setting = elector_experiment_add (
      self, &parts, is_same ? g_strdup (model->name) : replace_word (model->name, before->id, protocol->id),
      is_same ? g_strdup (model->series) : replace_word (model->series, _ (before->name), _ (protocol->name)));
  setting->x = model->x;
  setting->x_text = g_strdup (model->x_text);
  setting->crashes = model->crashes;
  setting->crash = model->crash;
  setting->starter = model->starter;
  setting->skips_routine = !is_same;
  if (is_same)
    setting->statement = model->statement;
}

/* An algorithm may limit its number of nodes. Where a controller appoints the leader, no node can be the starter. */
static gboolean
suits (const ElectorSetting *setting, const ElectorProtocol *protocol)
{
  return elector_protocol_check_size (protocol, elector_scenario_get_config (setting->scenario)->n_nodes, NULL)
         && (setting->starter == ELECTOR_STARTER_TIMEOUT
             || elector_protocol_get_selection (protocol) != ELECTOR_SELECTION_APPOINTMENT);
}

static guint
add_settings_of (ElectorExperiment *self, const ElectorExperiment *other, const ElectorProtocol *model,
                 const ElectorProtocol *protocol)
{
  guint n_before = self->settings->len;

  for (guint i = 0; i < other->settings->len; i++)
    if (get_protocol (other, i) == model && suits (elector_experiment_get_setting (other, i), protocol))
      add_like (self, elector_experiment_get_setting (other, i), protocol);
  return self->settings->len - n_before;
}

/* For a preset whose settings are of several kinds. An algorithm that it lacks takes the settings of the one that it is
 * based on, or else, if the preset compares algorithms, those of the first. */
static ElectorExperiment *
select_settings (const ElectorExperiment *other, const ElectorProtocol *const *protocols, guint n_protocols,
                 GError **error)
{
  g_autoptr (ElectorExperiment) self = copy_header (other);
  const ElectorProtocol *first = get_protocol (other, 0);
  gboolean compares = first != get_protocol (other, other->settings->len - 1);

  self->axis = g_strdup (other->axis);
  for (guint i = 0; i < n_protocols; i++)
    {
      const ElectorProtocol *protocol = protocols[i];
      const ElectorProtocol *base = protocol->script != NULL ? elector_script_get_base (protocol->script) : NULL;

      if (add_settings_of (self, other, protocol, protocol) == 0 && add_settings_of (self, other, base, protocol) == 0
          && (!compares || add_settings_of (self, other, first, protocol) == 0))
        {
          elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("“%s” is an experiment for %s and for programs based on it"),
                          other->id, first->id);
          return NULL;
        }
    }
  return g_steal_pointer (&self);
}

ElectorExperiment *
elector_experiment_new_with_algorithms (const ElectorExperiment *experiment, const ElectorProtocol *const *protocols,
                                        guint n_protocols, GError **error)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorExperiment) failover = NULL;

  if (experiment == NULL)
    {
      scenario = elector_scenario_new_standard (protocols[0], ELECTOR_STANDARD_NODES, ELECTOR_STANDARD_SEED);
      experiment = failover = elector_experiment_new_for_scenario (scenario, elector_quantity_find ("downtime"));
    }
  if (experiment->sweep != NULL)
    return sweep_again (experiment, protocols, n_protocols, error);
  return select_settings (experiment, protocols, n_protocols, error);
}
