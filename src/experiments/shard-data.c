/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/shard-data.h"

#include "base/error.h"
#include "base/units.h"
#include "run/scenario-names.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#define COUNT_MAX ((gint64) G_MAXUINT32 * ELECTOR_EXPERIMENT_RUNS_MAX)

/* The message types in the order in which the formats before version 2 count them. The protocols may reorder or add
 * types; this table must not change. */
static const struct
{
  const char *algorithm;
  const char *types[ELECTOR_SHARD_N_LEGACY_TYPES];
} legacy_types[] = {
  { "bully", { "ELECTION", "OK", "VICTORY", "HEARTBEAT", "WRITE" } },
  { "raft", { "PRE-VOTE", "PRE-VOTE-REPLY", "VOTE", "VOTE-REPLY", "APPEND", "APPEND-REPLY", "TIMEOUT-NOW", "WRITE" } },
  { "ring", { "ELECTED", "ELECTION", "HEARTBEAT", "ACK", "WRITE" } },
  { "lease", { "GET", "ACQUIRE", "RENEW", "LEASE" } },
  { "kraft", { "VOTE", "VOTE-REPLY", "BEGIN-EPOCH", "FETCH", "FETCH-REPLY", "FENCED", "WRITE" } },
};

static void
free_setting (gpointer data)
{
  ElectorShardSetting *setting = data;

  g_free (setting->name);
  g_array_unref (setting->values);
  g_array_unref (setting->late);
  g_array_unref (setting->notes);
  g_array_unref (setting->counts);
  g_clear_pointer (&setting->types, g_ptr_array_unref);
  g_free (setting);
}

ElectorShardData *
elector_shard_data_new (void)
{
  ElectorShardData *self = g_new0 (ElectorShardData, 1);

  self->settings = g_ptr_array_new_with_free_func (free_setting);
  return self;
}

void
elector_shard_data_free (ElectorShardData *self)
{
  g_free (self->producer);
  g_free (self->experiment);
  g_free (self->text);
  g_free (self->measure);
  g_ptr_array_unref (self->settings);
  g_free (self);
}

/* Appends a setting without runs. The result is borrowed. */
ElectorShardSetting *
elector_shard_data_add_setting (ElectorShardData *self, const char *name)
{
  ElectorShardSetting *setting = g_new0 (ElectorShardSetting, 1);

  setting->name = g_strdup (name);
  setting->values = g_array_new (FALSE, FALSE, sizeof (gint64));
  setting->late = g_array_new (FALSE, FALSE, sizeof (gint64));
  setting->notes = g_array_new (FALSE, FALSE, sizeof (gint64));
  setting->counts = g_array_new (FALSE, FALSE, sizeof (gint64));
  g_ptr_array_add (self->settings, setting);
  return setting;
}

/* --- The experiment --- */

static gboolean
check_range (const char *field, guint64 value, guint64 minimum, guint64 maximum, GError **error)
{
  if (value >= minimum && value <= maximum)
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s: %" PRIu64 " is not between %" PRIu64 " and %" PRIu64),
                         field, value, minimum, maximum);
}

/* A preset may have measured something else when the shard was written. */
static gboolean
set_measure (ElectorExperiment *experiment, const char *measure, GError **error)
{
  const ElectorQuantity *quantity = elector_quantity_find (measure);

  if (quantity == NULL || quantity->unit != experiment->quantity->unit
      || (experiment->text != NULL && quantity != experiment->quantity))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("measure: the experiment does not measure “%s”"), measure);

  experiment->quantity = quantity;
  for (guint i = 0; i < experiment->settings->len; i++)
    {
      ElectorSetting *setting = g_ptr_array_index (experiment->settings, i);

      setting->quantity = quantity;
    }
  return TRUE;
}

/* Builds the experiment that the shard names, with all the settings that it has in this release. */
ElectorExperiment *
elector_shard_data_load_experiment (const ElectorShardData *self, GError **error)
{
  g_autoptr (ElectorExperiment) experiment = NULL;

  if (!check_range ("runs", self->n_runs, 1, ELECTOR_EXPERIMENT_RUNS_MAX, error)
      || !check_range ("seed", self->seed, 0, G_MAXUINT64 - ELECTOR_EXPERIMENT_RUNS_MAX, error)
      || !check_range ("shards", self->n_shards, 1, ELECTOR_RESULTS_PARTS_MAX, error)
      || !check_range ("shard", self->number, 1, self->n_shards, error))
    return NULL;

  if (self->text != NULL)
    {
      experiment = elector_experiment_new_for_shard (self->text, self->experiment, error);
      if (experiment == NULL)
        g_prefix_error (error, "text: ");
    }
  else
    {
      experiment = elector_experiment_new_preset (self->experiment);
      if (experiment == NULL)
        elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("there is no experiment “%s”"), self->experiment);
    }
  if (experiment == NULL || (self->measure != NULL && !set_measure (experiment, self->measure, error)))
    return NULL;

  experiment->n_runs = (guint) self->n_runs;
  experiment->seed = self->seed;
  return g_steal_pointer (&experiment);
}

/* Matches the stored settings to those of the experiment by name, and removes the settings that a preset has gained
 * since. Returns the stored settings in the experiment's order; the array borrows them. */
static GPtrArray *
match_settings (const ElectorShardData *self, ElectorExperiment *experiment, GError **error)
{
  g_autoptr (GHashTable) unmatched = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GPtrArray) matched = g_ptr_array_new ();

  for (guint i = 0; i < self->settings->len; i++)
    {
      ElectorShardSetting *stored = g_ptr_array_index (self->settings, i);

      if (!g_hash_table_insert (unmatched, stored->name, stored))
        {
          elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("setting “%s” appears twice"), stored->name);
          return NULL;
        }
    }

  while (matched->len < experiment->settings->len)
    {
      const ElectorSetting *setting = elector_experiment_get_setting (experiment, matched->len);
      const ElectorProtocol *protocol = elector_scenario_get_config (setting->scenario)->protocol;
      const char *name = setting->name;
      g_autoptr (GString) former_name = g_string_new (name);
      gpointer stored = NULL;

      if (elector_names_get_former_id (protocol) != NULL)
        g_string_replace (former_name, protocol->id, elector_names_get_former_id (protocol), 1);
      if (g_hash_table_steal_extended (unmatched, name, NULL, &stored)
          || g_hash_table_steal_extended (unmatched, former_name->str, NULL, &stored))
        g_ptr_array_add (matched, stored);
      else if (experiment->text == NULL && self->settings->len > 0)
        g_ptr_array_remove_index (experiment->settings, matched->len);
      else
        {
          elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("setting “%s” is missing"), name);
          return NULL;
        }
    }

  for (guint i = 0; i < self->settings->len; i++)
    {
      const ElectorShardSetting *stored = g_ptr_array_index (self->settings, i);

      if (g_hash_table_contains (unmatched, stored->name))
        {
          elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the experiment has no setting “%s”"), stored->name);
          return NULL;
        }
    }
  return g_steal_pointer (&matched);
}

/* --- The runs --- */

static gboolean
check_elements (const char *field, const GArray *array, gint64 maximum, GError **error)
{
  for (guint i = 0; i < array->len; i++)
    {
      gint64 value = g_array_index (array, gint64, i);

      if (value < 0 || value > maximum)
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s[%u]: %" PRIi64 " is out of range"), field, i, value);
    }
  return TRUE;
}

static gboolean
copy_runs (ElectorResults *results, guint index, const ElectorShardSetting *stored, GError **error)
{
  gboolean is_time = results->experiment->quantity->unit == ELECTOR_UNIT_TIME;
  gsize offset = (gsize) index * results->n;

  if (stored->values->len != results->n)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("values: expected %u, found %u"), results->n,
                           stored->values->len);
  if (!check_elements ("values", stored->values, is_time ? 2 * ELECTOR_MAX_DURATION : G_MAXUINT32, error)
      || !check_elements ("late", stored->late, (gint64) results->n - 1, error)
      || !check_elements ("notes", stored->notes, G_MAXINT32, error))
    return FALSE;

  for (guint i = 0; i < stored->values->len; i++)
    results->values[offset + i] = g_array_index (stored->values, gint64, i);
  for (guint i = 0; i < stored->late->len; i++)
    results->late[offset + (gsize) g_array_index (stored->late, gint64, i)] = TRUE;
  for (guint i = 0; i < stored->notes->len; i += 2)
    {
      const gint64 *pair = &g_array_index (stored->notes, gint64, i);

      if (i + 1 == stored->notes->len || pair[1] > results->n)
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("notes[%u]: the number of runs is wrong"), i + 1);
      elector_results_add_note (results, index, (guint) pair[0], (guint) pair[1]);
    }
  return TRUE;
}

/* Returns the message type of the count at a position, or NULL if there is none. */
static const char *
get_type_name (const ElectorShardSetting *stored, const ElectorProtocol *protocol, guint position)
{
  if (stored->types != NULL)
    return g_ptr_array_index (stored->types, position);
  for (gsize i = 0; i < G_N_ELEMENTS (legacy_types); i++)
    if (strcmp (legacy_types[i].algorithm, protocol->id) == 0)
      return legacy_types[i].types[position];

  /* The user's own algorithm wrote the shard. */
  return position < protocol->messages.length ? protocol->messages.ids[position] : NULL;
}

static gboolean
copy_counts (ElectorResults *results, guint index, const ElectorShardSetting *stored, GError **error)
{
  const ElectorSetting *setting = elector_experiment_get_setting (results->experiment, index);
  const ElectorProtocol *protocol = elector_scenario_get_config (setting->scenario)->protocol;

  if (stored->types == NULL && stored->counts->len != ELECTOR_SHARD_N_LEGACY_TYPES)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("by_type: expected %u counts, found %u"),
                           (guint) ELECTOR_SHARD_N_LEGACY_TYPES, stored->counts->len);
  if (!check_elements ("by_type", stored->counts, COUNT_MAX, error))
    return FALSE;

  for (guint i = 0; i < stored->counts->len; i++)
    {
      gint64 count = g_array_index (stored->counts, gint64, i);
      const char *name = get_type_name (stored, protocol, i);
      int type = name != NULL ? elector_words_find (&protocol->messages, name) : -1;

      if (type >= 0)
        results->by_type[(gsize) index * ELECTOR_MAX_MESSAGE_TYPES + (gsize) type] = (guint64) count;
      else if (count > 0)
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("by_type[%u]: %s has no such message type"), i,
                               protocol->id);
    }
  return TRUE;
}

/* Checks the shard against its experiment and returns its results. An error names the field at fault. */
ElectorResults *
elector_shard_data_to_results (const ElectorShardData *self, GError **error)
{
  g_autoptr (ElectorExperiment) experiment = elector_shard_data_load_experiment (self, error);
  g_autoptr (GPtrArray) settings = NULL;
  g_autoptr (ElectorResults) results = NULL;

  if (experiment == NULL)
    return NULL;
  settings = match_settings (self, experiment, error);
  if (settings == NULL)
    return NULL;
  results = elector_results_new (experiment, (guint) self->number, (guint) self->n_shards, error);
  if (results == NULL)
    return NULL;

  for (guint i = 0; i < settings->len; i++)
    {
      const ElectorShardSetting *stored = g_ptr_array_index (settings, i);

      if (!copy_runs (results, i, stored, error) || !copy_counts (results, i, stored, error))
        {
          g_prefix_error (error, _ ("setting “%s”: "), stored->name);
          return NULL;
        }
    }
  results->n_done = (int) elector_results_get_n_runs (results);
  results->producer = g_intern_string (self->producer);
  results->is_of_other_release = !g_str_has_suffix (self->producer, " " ELECTOR_VERSION);
  return g_steal_pointer (&results);
}
