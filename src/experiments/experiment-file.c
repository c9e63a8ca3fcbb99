/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Experiment files: a scenario with one group more, [experiment]. Every complaint names the file and the line. */

#include "base/error.h"
#include "base/units.h"
#include "experiments/experiment.h"
#include "protocols/registry.h"
#include "run/run-file.h"
#include "run/scenario-names.h"
#include "run/scenario-preset.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define GROUP "experiment"
#define VALUES_MAX 1000

/* Each setting has its own copy of the scenario's faults. */
#define FAULTS_MAX 2000000

typedef struct
{
  ElectorKeyReader keys;
  const ElectorQuantity *quantity;
  guint64 n_runs;
  ElectorSweep sweep;
  GStrv values;
  gboolean has_results; /* The text comes with a shard, whose results show how its list was read. */
} Reader;

static const char *
get (const Reader *self, const char *key)
{
  return elector_key_reader_get (&self->keys, key);
}

static gboolean
read_measure (Reader *self, GError **error)
{
  const char *const known[] = { "measure", "algorithms", "sweep", "values", "keep-ratio", "crash", "starter", "runs",
                                NULL };
  const char *text;

  if (!elector_key_reader_enter (&self->keys, GROUP))
    return elector_key_reader_complain (&self->keys, "measure", error,
                                        _("this is not an experiment: it has no [experiment] group"));
  if (!elector_key_reader_check_keys (&self->keys, known, error))
    return FALSE;
  text = get (self, "measure");
  if (text == NULL)
    return elector_key_reader_complain (&self->keys, "measure", error,
                                        _("[experiment] needs a measure, like “measure=downtime”"));
  self->quantity = elector_quantity_find (text);
  if (self->quantity == NULL || (self->quantity->flags & ELECTOR_QUANTITY_LEVEL) != 0)
    return elector_key_reader_complain (&self->keys, "measure", error, _("“%s” is not a known measure"), text);
  return TRUE;
}

/* A file that never uses its program's present id means that program by the former one. */
static gboolean
is_own_former_id (const Reader *self, char **ids, const char *id)
{
  const ElectorProtocol *own = elector_scenario_get_config (self->sweep.scenario)->protocol;
  g_autofree char *stated = g_key_file_get_string (self->keys.keys, "run", "algorithm", NULL);

  return elector_names_is_former_id (own, id) && g_strcmp0 (stated, own->id) != 0
         && !g_strv_contains ((const char *const *) ids, own->id);
}

static gboolean
read_algorithms (Reader *self, GError **error)
{
  g_auto (GStrv) ids = elector_key_reader_split (&self->keys, "algorithms", ",");

  if (get (self, "algorithms") == NULL)
    self->sweep.protocols = elector_registry_get_bit (elector_scenario_get_config (self->sweep.scenario)->protocol);
  for (guint i = 0; ids[i] != NULL; i++)
    {
      const ElectorProtocol *protocol = is_own_former_id (self, ids, ids[i])
                                          ? elector_scenario_get_config (self->sweep.scenario)->protocol
                                          : elector_names_find_protocol (ids[i], error);

      if (protocol == NULL)
        return elector_key_reader_locate (&self->keys, "algorithms", error);
      if ((self->sweep.protocols & elector_registry_get_bit (protocol)) != 0)
        return elector_key_reader_complain (&self->keys, "algorithms", error, _("“%s” appears twice"), ids[i]);
      self->sweep.protocols |= elector_registry_get_bit (protocol);
    }
  return self->sweep.protocols != 0
         || elector_key_reader_complain (&self->keys, "algorithms", error, _("name an algorithm"));
}

/* Returns the id of the parameter that axis names in one of the swept algorithms, or else axis. */
static const char *
resolve_axis (const Reader *self, const char *axis)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      int parameter = elector_names_find_parameter (protocol, axis, NULL);

      if ((self->sweep.protocols & elector_registry_get_bit (protocol)) != 0 && parameter >= 0)
        return protocol->parameters[parameter].id;
    }
  return axis;
}

/* Only a product's setting takes a large number without a unit. Elector itself writes no sweep of such a setting. */
static gboolean
check_commas (Reader *self, const char *text, GError **error)
{
  g_auto (ElectorScenarioParts) parts = { 0 };

  elector_scenario_parts_copy (&parts, self->sweep.scenario);
  if (self->has_results || !elector_scenario_parts_knows_setting (&parts, self->sweep.axis))
    return TRUE;
  return elector_sweep_check_commas (text, elector_sweep_takes_value, &self->sweep, error)
         || elector_key_reader_locate (&self->keys, "values", error);
}

static gboolean
read_sweep (Reader *self, GError **error)
{
  const char *axis = get (self, "sweep"), *text = get (self, "values");

  if (axis == NULL && text == NULL)
    return TRUE;
  if (axis == NULL || text == NULL)
    return elector_key_reader_complain (&self->keys, axis == NULL ? "values" : "sweep", error,
                                        _("“sweep” and “values” must be used together"));
  self->values = elector_key_reader_split (&self->keys, "values", ",");
  if (g_strv_length (self->values) > VALUES_MAX)
    return elector_key_reader_complain (&self->keys, "values", error, _("there are more than 1000 values"));
  for (guint i = 0; self->values[i] != NULL; i++)
    for (guint k = 0; k < i; k++)
      if (strcmp (self->values[i], self->values[k]) == 0)
        return elector_key_reader_complain (&self->keys, "values", error,
                                            _("“%s” appears twice"), self->values[i]);
  if (self->values[0] == NULL)
    return elector_key_reader_complain (&self->keys, "values", error, _("name a value"));
  self->sweep.axis = resolve_axis (self, axis);
  self->sweep.values = (const char *const *) self->values;
  return check_commas (self, text, error);
}

static gboolean
read_crash (Reader *self, GError **error)
{
  const char *crash = get (self, "crash"), *starter = get (self, "starter");

  self->sweep.starter = ELECTOR_STARTER_TIMEOUT;
  self->sweep.crashes = crash != NULL;
  if (crash != NULL && !elector_parse_range (crash, &self->sweep.crash, error))
    return elector_key_reader_locate (&self->keys, "crash", error);
  if (crash != NULL && self->sweep.crash.low < 1)
    return elector_key_reader_complain (&self->keys, "crash", error,
                                        _("there is no leader at the start, so the crash must come later"));
  if ((self->quantity->flags & ELECTOR_QUANTITY_NEEDS_CRASH) != 0 && !elector_sweep_strikes_leader (&self->sweep))
    return elector_key_reader_complain (&self->keys, "measure", error,
                                        _("measuring “%s” requires a leader crash, like “crash=5s..6s”"),
                                        self->quantity->id);
  if (starter == NULL)
    return TRUE;
  if (crash == NULL)
    return elector_key_reader_complain (&self->keys, "starter", error, _("“starter” requires “crash”"));
  self->sweep.starter = ELECTOR_STARTER_LOWEST;
  while (self->sweep.starter < ELECTOR_N_STARTERS && strcmp (elector_starters[self->sweep.starter], starter) != 0)
    self->sweep.starter++;
  if (self->sweep.starter == ELECTOR_N_STARTERS)
    return elector_key_reader_complain (&self->keys, "starter", error,
                                        _("“%s” is not one of timeout, lowest and highest"), starter);
  return TRUE;
}

static gboolean
check_faults (const Reader *self, GError **error)
{
  guint64 n_values = self->values != NULL ? g_strv_length (self->values) : 1;
  guint n_faults;

  elector_scenario_get_faults (self->sweep.scenario, &n_faults);
  return n_values * (guint) __builtin_popcount (self->sweep.protocols) * n_faults <= FAULTS_MAX
         || elector_key_reader_complain (&self->keys, "values", error,
                                         _("the settings together exceed the limit of %u faults"), FAULTS_MAX);
}

static ElectorExperiment *
make (const Reader *self, GError **error)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new (self->keys.name, self->quantity);
  const char *title = elector_scenario_get_title (self->sweep.scenario);
  const char *description = elector_scenario_get_description (self->sweep.scenario);

  experiment->title = g_strdup (title != NULL ? title : _(self->quantity->name));
  experiment->description = g_strdup (description);
  experiment->text = g_strdup (self->keys.text);
  experiment->n_runs = (guint) self->n_runs;
  experiment->seed = elector_scenario_get_seed (self->sweep.scenario);
  if (!elector_experiment_add_sweep (experiment, &self->sweep, error))
    {
      elector_key_reader_locate (&self->keys, self->values != NULL ? "values" : "algorithms", error);
      return NULL;
    }
  return g_steal_pointer (&experiment);
}

static ElectorExperiment *
read_experiment (const char *data, gssize length, const char *name, gboolean has_results, GError **error)
{
  const char *const beyond[] = { GROUP, NULL };
  Reader self = { .n_runs = 1000, .has_results = has_results };
  ElectorExperiment *experiment = NULL;

  if (elector_key_reader_init (&self.keys, data, length, name, error))
    self.sweep.scenario = elector_scenario_read (&self.keys, ELECTOR_SCENARIO_VERSION, beyond, error);
  if (self.sweep.scenario != NULL && read_measure (&self, error) && read_algorithms (&self, error)
      && read_sweep (&self, error) && read_crash (&self, error) && check_faults (&self, error)
      && elector_key_reader_get_boolean (&self.keys, "keep-ratio", &self.sweep.keeps_ratio, error)
      && elector_key_reader_get_number (&self.keys, "runs", 1, ELECTOR_EXPERIMENT_RUNS_MAX, &self.n_runs, error))
    experiment = make (&self, error);
  g_clear_object (&self.sweep.scenario);
  g_clear_pointer (&self.values, g_strfreev);
  elector_key_reader_clear (&self.keys);
  return experiment;
}

/* Reads an experiment from text. name is what complaints call the file, and what the experiment is called. length may
 * be -1 for text that ends with a zero. Returns NULL with ELECTOR_ERROR set when the text is bad. */
ElectorExperiment *
elector_experiment_new_from_data (const char *data, gssize length, const char *name, GError **error)
{
  return read_experiment (data, length, name, FALSE, error);
}

/* Likewise, for the text that a shard carries. */
ElectorExperiment *
elector_experiment_new_for_shard (const char *text, const char *name, GError **error)
{
  return read_experiment (text, -1, name, TRUE, error);
}

/* --- Writing --- */

static char *
format_protocols (guint32 protocols)
{
  GString *ids = g_string_new (NULL);

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    if ((protocols >> i & 1) != 0)
      g_string_append_printf (ids, "%s%s", ids->len > 0 ? "," : "", elector_registry_get_protocol (i)->id);
  return g_string_free (ids, FALSE);
}

/* The scenario as it is swept, called as the experiment is, with the seed of the first run. */
static void
write_scenario (const ElectorExperiment *self, GKeyFile *keys)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, self->sweep->scenario);
  elector_scenario_parts_drop_point (&parts);
  parts.seed = self->seed;
  if (parts.title == NULL)
    parts.title = g_strdup (self->title);
  if (parts.description == NULL)
    parts.description = g_strdup (self->description);
  scenario = elector_scenario_new (&parts);
  elector_scenario_write (scenario, keys, FALSE);
  elector_scenario_write_product (scenario, keys); /* Its limits qualify the results. */
}

/* The text of a file that elector_experiment_new_from_data() makes an equal experiment of. Title and description are
 * written in the language that they are shown in. NULL if a file cannot say it: where the settings do not all come from
 * one scenario. Owned. */
char *
elector_experiment_to_data (const ElectorExperiment *self)
{
  const ElectorSweep *sweep = self->sweep;
  g_autoptr (GKeyFile) keys = g_key_file_new ();

  if (sweep == NULL || self->settings->len == 0)
    return NULL;
  /* Only the model's parameters are written, so values in a preset's terms would lose their meaning. */
  for (guint i = 0; sweep->axis != NULL && i < self->settings->len; i++)
    {
      const ElectorPresetUse *use = elector_scenario_get_preset (elector_experiment_get_setting (self, i)->scenario);

      if (strcmp (sweep->axis, "nodes") == 0 ? elector_preset_count_servers (use) > 0
                                             : use->given != 0 && elector_preset_find_setting (use->preset, sweep->axis) >= 0)
        return NULL;
    }
  write_scenario (self, keys);
  g_key_file_set_string (keys, GROUP, "measure", self->quantity->id);
  elector_run_file_set (keys, GROUP, "algorithms", format_protocols (sweep->protocols));
  if (sweep->axis != NULL)
    {
      g_key_file_set_string (keys, GROUP, "sweep", sweep->axis);
      elector_run_file_set (keys, GROUP, "values", g_strjoinv (",", (GStrv) sweep->values));
    }
  if (sweep->keeps_ratio)
    g_key_file_set_boolean (keys, GROUP, "keep-ratio", TRUE);
  if (sweep->crashes)
    elector_run_file_set (keys, GROUP, "crash", elector_format_range (&sweep->crash));
  if (sweep->crashes && sweep->starter != ELECTOR_STARTER_TIMEOUT)
    g_key_file_set_string (keys, GROUP, "starter", elector_starters[sweep->starter]);
  g_key_file_set_integer (keys, GROUP, "runs", (int) self->n_runs);
  return g_key_file_to_data (keys, NULL, NULL);
}
