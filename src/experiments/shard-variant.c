/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/shard-variant.h"

#include "base/error.h"

#include <glib/gi18n-lib.h>

/* The fields are the program version, the experiment's name and text, the runs, the seed, the shard's number, the
 * number of shards, the values and the message counts. Both arrays hold one setting after the other, without names.
 * The value v of a late run is stored as -1 - v. */
#define TYPE G_VARIANT_TYPE ("(ssmsutuuaxat)")

/* Returns the names of the settings that the experiment had in this format; the array borrows them. The presets had no
 * other algorithms than these. */
static GPtrArray *
list_settings (const ElectorExperiment *experiment)
{
  static const char *const algorithms[] = { "bully", "raft", "ring", "lease", "kraft", NULL };
  GPtrArray *names = g_ptr_array_new ();

  for (guint i = 0; i < experiment->settings->len; i++)
    {
      const ElectorSetting *setting = elector_experiment_get_setting (experiment, i);
      const char *algorithm = elector_scenario_get_config (setting->scenario)->protocol->id;

      if (experiment->text != NULL || g_strv_contains (algorithms, algorithm))
        g_ptr_array_add (names, setting->name);
    }
  return names;
}

static void
append_run (ElectorShardSetting *setting, gint64 stored)
{
  gint64 index = setting->values->len;
  gint64 value = stored < 0 ? -1 - stored : stored;

  g_array_append_val (setting->values, value);
  if (stored < 0)
    g_array_append_val (setting->late, index);
}

static gboolean
split_arrays (ElectorShardData *data, GVariant *value_array, GVariant *count_array, GError **error)
{
  g_autoptr (ElectorExperiment) experiment = elector_shard_data_load_experiment (data, error);
  g_autoptr (GPtrArray) names = NULL;
  gsize n_values = 0;
  gsize n_counts = 0;
  const gint64 *values = g_variant_get_fixed_array (value_array, &n_values, sizeof *values);
  const gint64 *counts = g_variant_get_fixed_array (count_array, &n_counts, sizeof *counts);

  if (experiment == NULL)
    return FALSE;
  names = list_settings (experiment);
  if (names->len == 0 || n_values % names->len != 0 || n_counts != (gsize) names->len * ELECTOR_SHARD_N_LEGACY_TYPES)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("the values and message counts do not fit the settings of the experiment"));

  for (gsize i = 0; i < names->len; i++)
    {
      ElectorShardSetting *setting = elector_shard_data_add_setting (data, g_ptr_array_index (names, i));
      gsize n_runs = n_values / names->len;

      for (gsize run = 0; run < n_runs; run++)
        append_run (setting, values[i * n_runs + run]);
      g_array_append_vals (setting->counts, counts + i * ELECTOR_SHARD_N_LEGACY_TYPES, ELECTOR_SHARD_N_LEGACY_TYPES);
    }
  return TRUE;
}

/* The message of a parse error begins with its byte offset. */
static void
report_syntax_error (const char *text, const GError *parse_error, guint *line, GError **error)
{
  guint64 offset = g_ascii_strtoull (parse_error->message, NULL, 10);
  guint column = 1;

  *line = 1;
  for (guint64 i = 0; i < offset && text[i] != '\0'; i++)
    {
      column++;
      if (text[i] == '\n')
        {
          ++*line;
          column = 1;
        }
    }
  elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("not a whole shard: invalid text at column %u"), column);
}

/* Parses UTF-8 text. A syntax error sets line. */
ElectorShardData *
elector_shard_variant_parse (const char *text, guint *line, GError **error)
{
  g_autoptr (GError) parse_error = NULL;
  g_autoptr (GVariant) tuple = g_variant_parse (TYPE, text, NULL, NULL, &parse_error);
  g_autoptr (ElectorShardData) data = elector_shard_data_new ();
  g_autoptr (GVariant) values = NULL;
  g_autoptr (GVariant) counts = NULL;
  const char *version = NULL;
  guint32 n_runs = 0;
  guint32 number = 0;
  guint32 n_shards = 0;

  if (tuple == NULL)
    {
      report_syntax_error (text, parse_error, line, error);
      return NULL;
    }
  g_variant_get (tuple, "(&ssmsutuu@ax@at)", &version, &data->experiment, &data->text, &n_runs, &data->seed, &number,
                 &n_shards, &values, &counts);
  data->producer = g_strconcat ("gvariant ", version, NULL);
  data->n_runs = n_runs;
  data->number = number;
  data->n_shards = n_shards;
  if (!split_arrays (data, values, counts, error))
    return NULL;
  return g_steal_pointer (&data);
}
