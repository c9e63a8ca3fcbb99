/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/experiment.h"

#include "base/error.h"
#include "base/units.h"
#include "protocols/registry.h"
#include "run/scenario-preset.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* When the leader crashes, if nobody says otherwise: anywhere in a heartbeat interval, in a settled system. */
#define STANDARD_CRASH (5 * ELECTOR_SEC)

const char *const elector_starters[ELECTOR_N_STARTERS] = {
  [ELECTOR_STARTER_LOWEST] = "lowest",
  [ELECTOR_STARTER_HIGHEST] = "highest",
  [ELECTOR_STARTER_TIMEOUT] = "timeout",
};

/* --- Points --- */

static void
free_setting (gpointer data)
{
  ElectorSetting *self = data;

  g_free (self->name);
  g_free (self->series);
  g_free (self->x_text);
  g_clear_object (&self->scenario);
  g_free (self);
}

/* Adds a setting that runs what parts say. Takes over parts, which it zeroes, and name and series; where these are
 * NULL, those of the algorithm stand. Borrowed. */
ElectorSetting *
elector_experiment_add (ElectorExperiment *self, ElectorScenarioParts *parts, char *name, char *series)
{
  ElectorSetting *setting = g_new0 (ElectorSetting, 1);

  setting->name = name != NULL ? name : g_strdup (parts->config.protocol->id);
  setting->series = series != NULL ? series : g_strdup (_(parts->config.protocol->name));
  setting->quantity = self->quantity;
  setting->starter = ELECTOR_STARTER_TIMEOUT;
  setting->scenario = elector_scenario_new (parts);
  g_ptr_array_add (self->settings, setting);
  return setting;
}

const ElectorSetting *
elector_experiment_get_setting (const ElectorExperiment *self, guint i)
{
  g_return_val_if_fail (i < self->settings->len, NULL);
  return g_ptr_array_index (self->settings, i);
}

/* How long messages take when the leader crashes: what the last fault says that changes it, or the network. */
ElectorRange
elector_setting_get_latency (const ElectorSetting *self)
{
  ElectorRange latency = elector_scenario_get_network (self->scenario)->delay;
  guint n;
  const ElectorFault *faults = elector_scenario_get_faults (self->scenario, &n);

  for (guint i = 0; i < n; i++)
    if (faults[i].kind == ELECTOR_FAULT_DELAY && faults[i].node == ELECTOR_NO_NODE)
      latency = faults[i].delay;
  return latency;
}

/* --- What a sweep is made of --- */

/* With everything that it borrows. */
static ElectorSweep *
copy_sweep (const ElectorSweep *sweep)
{
  ElectorSweep *copy = g_memdup2 (sweep, sizeof *sweep);

  g_object_ref (copy->scenario);
  copy->axis = g_strdup (sweep->axis);
  copy->values = sweep->axis != NULL ? (const char *const *) g_strdupv ((GStrv) sweep->values) : NULL;
  return copy;
}

static void
free_sweep (ElectorSweep *sweep)
{
  g_object_unref (sweep->scenario);
  g_free ((gpointer) sweep->axis);
  g_strfreev ((GStrv) sweep->values);
  g_free (sweep);
}

/* --- Experiments --- */

/* An experiment without settings. */
ElectorExperiment *
elector_experiment_new (const char *id, const ElectorQuantity *quantity)
{
  ElectorExperiment *self = g_atomic_rc_box_new0 (ElectorExperiment);

  self->id = g_strdup (id);
  self->quantity = quantity;
  self->settings = g_ptr_array_new_with_free_func (free_setting);
  self->n_runs = 1000;
  self->seed = 1;
  return self;
}

static void
clear_experiment (gpointer data)
{
  ElectorExperiment *self = data;

  g_ptr_array_unref (self->settings);
  g_clear_pointer (&self->sweep, free_sweep);
  g_free (self->id);
  g_free (self->title);
  g_free (self->description);
  g_free (self->text);
  g_free (self->axis);
}

void
elector_experiment_unref (ElectorExperiment *self)
{
  g_atomic_rc_box_release_full (self, clear_experiment);
}

/* --- Sweeps --- */

/* A comma between digits may belong to one number, as in "12,500" or "1,5s". Such a list is refused if that number is
 * a possible value, or if no list would be written so: with a leading zero, with a unit on only the second number, or
 * with one digit before three. So "100,200" is a list of etcd's heartbeat intervals, which cannot be 100 s. */
gboolean
elector_sweep_check_commas (const char *list, gboolean (*is_possible) (const char *value, gpointer data), gpointer data,
                            GError **error)
{
  g_autoptr (GRegex) regex = g_regex_new ("(?:^|,)\\s*\\K(?:[1-9]\\d{0,2}(?:,\\d{3})+(?![\\d.])|[1-9]\\d?,\\d+(?= ?[a-z]))"
                                          "(?: ?[a-z]+)?", G_REGEX_RAW, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  for (g_regex_match (regex, list, 0, &match); g_match_info_matches (match); g_match_info_next (match, NULL))
    {
      g_autofree char *number = g_match_info_fetch (match, 0);
      g_auto (GStrv) groups = g_strsplit (number, ",", -1);
      g_autofree char *joined = g_strjoinv ("", groups);
      gboolean is_odd_list = g_regex_match_simple (",0|[a-z]|^\\d,", number, G_REGEX_RAW, 0);

      if (is_odd_list || is_possible (joined, data))
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                               _("“%s” could be one number or a list: write a number without a comma, and a list with "
                                 "units or spaces, like “12ms,500ms” or “12, 500”"), number);
    }
  return TRUE;
}

/* The other durations of the algorithm grow or shrink with one. */
static void
scale_others (ElectorConfig *config, guint key, ElectorTime before)
{
  ElectorTime now = config->parameters[key].low;

  for (guint i = 0; i < config->protocol->n_parameters; i++)
    if (i != key && before > 0 && !config->protocol->parameters[i].is_number)
      {
        ElectorRange *range = &config->parameters[i];
        ElectorTime minimum = config->protocol->parameters[i].minimum;

        range->low = CLAMP (range->low * now / before, minimum, ELECTOR_MAX_DURATION);
        range->high = CLAMP (range->high * now / before, minimum, ELECTOR_MAX_DURATION);
      }
}

static void
copy_for_protocol (ElectorScenarioParts *parts, const ElectorSweep *sweep, const ElectorProtocol *protocol)
{
  elector_scenario_parts_copy (parts, sweep->scenario);
  elector_scenario_parts_set_protocol (parts, protocol);
  if (protocol != elector_scenario_get_config (sweep->scenario)->protocol)
    parts->use = (ElectorPresetUse) { 0 };
}

static gboolean
set_value (ElectorScenarioParts *parts, const ElectorSweep *sweep, const char *value, GError **error)
{
  guint64 n_nodes;
  int key;
  ElectorTime before;

  if (sweep->axis == NULL)
    return TRUE;
  if (strcmp (sweep->axis, "nodes") == 0)
    return elector_parse_number (value, 1, ELECTOR_MAX_NODES, &n_nodes, error)
           && elector_scenario_parts_set_size (parts, (guint) n_nodes, error);
  key = elector_protocol_find_parameter (parts->config.protocol, sweep->axis);
  if (sweep->keeps_ratio && (parts->use.is_complete || key < 0) && elector_scenario_parts_knows_setting (parts, sweep->axis))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“keep-ratio” does not apply to a product’s setting"));
  before = key >= 0 ? parts->config.parameters[key].low : 0;
  if (!elector_scenario_parts_set (parts, sweep->axis, value, error))
    return FALSE;
  if (sweep->keeps_ratio && key >= 0 && !parts->config.protocol->parameters[key].is_count)
    scale_others (&parts->config, (guint) key, before);
  return TRUE;
}

/* Whether one of the algorithms of an ElectorSweep takes a value. */
gboolean
elector_sweep_takes_value (const char *value, gpointer data)
{
  const ElectorSweep *sweep = data;

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    if ((sweep->protocols >> i & 1) != 0)
      {
        g_auto (ElectorScenarioParts) parts = { 0 };

        copy_for_protocol (&parts, sweep, elector_registry_get_protocol (i));
        if (set_value (&parts, sweep, value, NULL))
          return TRUE;
      }
  return FALSE;
}

/* The swept value as a number, as parts have it now. */
static double
read_value (const ElectorScenarioParts *parts, const char *axis)
{
  int setting = parts->use.preset != NULL ? elector_preset_find_setting (parts->use.preset, axis) : -1;
  const char *id = setting >= 0 ? parts->use.preset->settings[setting].parameter : NULL;
  int key = elector_protocol_find_parameter (parts->config.protocol, id != NULL ? id : axis);
  const ElectorRange *range = key >= 0 ? &parts->config.parameters[key] : &parts->network.delay;

  if (setting >= 0 && (parts->use.given >> setting & 1) != 0
      && !elector_preset_is_overridden (&parts->use, &parts->config, (guint) setting))
    return parts->use.values[setting] * (parts->use.preset->settings[setting].unit != NULL ? ELECTOR_MSEC : 1);
  if (strcmp (axis, "nodes") == 0)
    return parts->config.n_nodes - elector_preset_count_servers (&parts->use);
  if (strcmp (axis, "loss") == 0)
    return parts->network.loss;
  if (strcmp (axis, "packet-loss") == 0 && key < 0)
    return parts->network.packet_loss;
  if (strcmp (axis, "duplicate") == 0)
    return parts->network.duplicate;
  if (key >= 0 && parts->config.protocol->parameters[key].is_number)
    return (double) (range->low + range->high) / 2 / ELECTOR_PER_MILLION;
  return (double) (range->low + range->high) / 2;
}

static gboolean
add_value (ElectorExperiment *self, const ElectorSweep *sweep, const ElectorProtocol *protocol, const char *value,
           GError **error)
{
  g_auto (ElectorScenarioParts) parts = { 0 };
  ElectorSetting *setting;
  char *name = NULL;
  double x = 0;

  copy_for_protocol (&parts, sweep, protocol);
  if (!set_value (&parts, sweep, value, error) || !elector_protocol_check_size (protocol, parts.config.n_nodes, error))
    return FALSE;
  if (sweep->axis != NULL)
    {
      x = read_value (&parts, sweep->axis);
      name = g_strdup_printf ("%s %s=%s", protocol->id, sweep->axis, value);
    }
  setting = elector_experiment_add (self, &parts, name, NULL);
  setting->crashes = sweep->crashes;
  setting->crash = sweep->crash;
  setting->starter = sweep->starter;
  setting->x = x;
  setting->x_text = g_strdup (value);
  return TRUE;
}

/* Adds a setting for each value. */
static gboolean
add_values (ElectorExperiment *self, const ElectorSweep *sweep, const ElectorProtocol *protocol, GError **error)
{
  if (sweep->axis == NULL)
    return add_value (self, sweep, protocol, NULL, error);
  for (guint i = 0; sweep->values[i] != NULL; i++)
    if (!add_value (self, sweep, protocol, sweep->values[i], error))
      return FALSE;
  return TRUE;
}

static gboolean
add_protocols (ElectorExperiment *self, const ElectorSweep *sweep, guint32 protocols, GError **error)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    if ((protocols >> i & 1) != 0 && !add_values (self, sweep, elector_registry_get_protocol (i), error))
      return FALSE;
  return TRUE;
}

/* Whether a fault strikes the leader in every run. A declared leader is that of one seed only, so it does not count. */
gboolean
elector_sweep_strikes_leader (const ElectorSweep *self)
{
  guint index = elector_scenario_find_leader_fault (self->scenario);
  const ElectorFault *faults = elector_scenario_get_faults (self->scenario, &(guint) { 0 });

  return self->crashes || (index != G_MAXUINT && faults[index].roles != 0);
}

/* Adds a setting for each algorithm, the scenario's own first, and each value. Errors: ELECTOR_ERROR; then settings may
 * have been added. */
gboolean
elector_experiment_add_sweep (ElectorExperiment *self, const ElectorSweep *sweep, GError **error)
{
  guint32 own = elector_registry_get_bit (elector_scenario_get_config (sweep->scenario)->protocol);

  g_clear_pointer (&self->sweep, free_sweep);
  if (self->settings->len == 0)
    self->sweep = copy_sweep (sweep);
  g_free (self->axis);
  self->axis = g_strdup (sweep->axis);
  return add_protocols (self, sweep, sweep->protocols & own, error)
         && add_protocols (self, sweep, sweep->protocols & ~own, error);
}

/* Makes the experiment with these algorithms, and with its quantity as it is now. If its settings do not come from one
 * sweep, algorithms can only be taken away, not added. Errors: ELECTOR_ERROR, where an algorithm does not have what is
 * swept; then the experiment is of no use. */
gboolean
elector_experiment_set_protocols (ElectorExperiment *self, guint32 protocols, GError **error)
{
  ElectorSweep *sweep = g_steal_pointer (&self->sweep);
  gboolean success = TRUE;

  for (guint i = self->settings->len; i > 0; i--)
    {
      ElectorScenario *scenario = elector_experiment_get_setting (self, i - 1)->scenario;
      guint32 protocol = elector_registry_get_bit (elector_scenario_get_config (scenario)->protocol);

      if (sweep != NULL || (protocols & protocol) == 0)
        g_ptr_array_remove_index (self->settings, i - 1);
    }
  if (sweep != NULL)
    {
      sweep->protocols = protocols;
      success = elector_experiment_add_sweep (self, sweep, error);
      free_sweep (sweep);
    }
  return success;
}

/* How long a leader is waited for: the settling time, but at most ten timeouts, because that time also grows with
 * parameters that no election waits for. */
ElectorTime
elector_experiment_get_limit (const ElectorConfig *config)
{
  ElectorTime longest = elector_config_get_leader_timeout (config);
  ElectorTime settle_time = elector_config_get_settle_time (config);

  for (guint i = 0; i < config->protocol->n_parameters; i++)
    if (elector_parameter_get_timeout (&config->protocol->parameters[i]) != ELECTOR_TIMEOUT_NONE)
      longest = MAX (longest, config->parameters[i].high);
  return CLAMP (MIN (settle_time, 10 * longest), ELECTOR_EXPERIMENT_LIMIT, ELECTOR_MAX_DURATION);
}

ElectorRange
elector_experiment_get_standard_crash (const ElectorConfig *config)
{
  int heartbeat = elector_protocol_find_parameter (config->protocol, "heartbeat");

  return (ElectorRange) { STANDARD_CRASH, STANDARD_CRASH + (heartbeat >= 0 ? config->parameters[heartbeat].high - 1 : 0) };
}

/* Whether it measures from the scenario's own fault on the leader until another node has taken over. A run in which
 * none does is late. */
gboolean
elector_setting_awaits_replacement (const ElectorSetting *self)
{
  return !self->crashes && (self->quantity->flags & ELECTOR_QUANTITY_NEEDS_CRASH) != 0
         && elector_scenario_find_leader_fault (self->scenario) != G_MAXUINT;
}

/* What a system does with any seed, and what the other algorithms do in its place. Where the quantity is about an
 * election the leader crashes, and what else the scenario does is left out; otherwise all happens as the scenario
 * says. */
ElectorExperiment *
elector_experiment_new_for_scenario (ElectorScenario *scenario, const ElectorQuantity *quantity)
{
  ElectorExperiment *self = elector_experiment_new ("scenario", quantity);
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  gboolean is_whole = (quantity->flags & ELECTOR_QUANTITY_WHOLE) != 0;
  g_autoptr (ElectorScenario) quiet = elector_scenario_new_resized (scenario, config->n_nodes);
  ElectorSweep sweep = { .scenario = is_whole ? scenario : quiet,
                         .protocols = elector_registry_get_native () | elector_registry_get_bit (config->protocol),
                         .crashes = !is_whole,
                         .crash = elector_experiment_get_standard_crash (config),
                         .starter = ELECTOR_STARTER_TIMEOUT };

  self->title = g_strdup (_(quantity->name));
  elector_experiment_add_sweep (self, &sweep, NULL); /* cannot fail: nothing is swept */
  return self;
}
