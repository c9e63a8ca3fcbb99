/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/shard-json.h"

#include "base/error.h"
#include "base/json.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#define FORMAT_VERSION 2

/* --- Writing --- */

/* Appends a JSON string, or null. */
static void
append_string (GString *text, const char *value)
{
  g_autoptr (json_t) string = elector_json_string (value);

  elector_json_dump (text, string, 0);
}

static void
append_string_member (GString *text, const char *name, const char *value)
{
  g_string_append_printf (text, "  \"%s\": ", name);
  append_string (text, value);
  g_string_append (text, ",\n");
}

/* Numbers above 2^63 - 1 are written as strings, as in the other JSON output. */
static void
append_number_member (GString *text, const char *name, guint64 value)
{
  const char *quote = value > G_MAXINT64 ? "\"" : "";

  g_string_append_printf (text, "  \"%s\": %s%" PRIu64 "%s,\n", name, quote, value, quote);
}

static void
append_setting (GString *text, const ElectorResults *results, guint index)
{
  const ElectorSetting *setting = elector_experiment_get_setting (results->experiment, index);
  const ElectorProtocol *protocol = elector_scenario_get_config (setting->scenario)->protocol;
  const char *separator = "";

  g_string_append (text, "    {\n      \"name\": ");
  append_string (text, setting->name);

  g_string_append (text, ",\n      \"values\": [");
  for (guint run = 0; run < results->n; run++)
    g_string_append_printf (text, "%s%" PRIi64, run > 0 ? "," : "", elector_results_get_value (results, index, run));

  g_string_append (text, "],\n      \"late\": [");
  for (guint run = 0; run < results->n; run++)
    if (elector_results_is_late (results, index, run))
      {
        g_string_append_printf (text, "%s%u", separator, run);
        separator = ",";
      }

  separator = "],\n      \"notes\": [";
  for (GTreeNode *note = g_tree_node_first (results->notes[index]); note != NULL; note = g_tree_node_next (note))
    {
      g_string_append_printf (text, "%s%u,%u", separator, GPOINTER_TO_UINT (g_tree_node_key (note)),
                              GPOINTER_TO_UINT (g_tree_node_value (note)));
      separator = ",";
    }

  g_string_append (text, "],\n      \"by_type\": {");
  separator = "";
  for (guint type = 0; type < protocol->messages.length; type++)
    {
      guint64 count = results->by_type[(gsize) index * ELECTOR_MAX_MESSAGE_TYPES + type];

      if (count == 0)
        continue;
      g_string_append (text, separator);
      append_string (text, protocol->messages.ids[type]);
      g_string_append_printf (text, ": %" PRIu64, count);
      separator = ", ";
    }
  g_string_append (text, "}\n    }");
}

/* The text is built directly, because a tree of JSON nodes for millions of runs would take gigabytes. */
char *
elector_shard_json_format (const ElectorResults *results)
{
  const ElectorExperiment *experiment = results->experiment;
  GString *text = g_string_new ("{\n");

  append_number_member (text, "elector_shard", FORMAT_VERSION);
  append_string_member (text, "version", ELECTOR_VERSION);
  append_string_member (text, "experiment", experiment->id);
  append_string_member (text, "text", experiment->text);
  append_string_member (text, "measure", experiment->quantity->id);
  append_string_member (text, "unit", experiment->quantity->unit == ELECTOR_UNIT_TIME ? "us" : "count");
  append_number_member (text, "runs", experiment->n_runs);
  append_number_member (text, "seed", experiment->seed);
  append_number_member (text, "shard", results->part);
  append_number_member (text, "shards", results->n_parts);
  append_number_member (text, "first_seed", elector_results_get_seed (results, 0));
  g_string_append (text, "  \"settings\": [");
  for (guint i = 0; i < experiment->settings->len; i++)
    {
      g_string_append (text, i > 0 ? ",\n" : "\n");
      append_setting (text, results, i);
    }
  g_string_append (text, "\n  ]\n}\n");
  return g_string_free (text, FALSE);
}

/* --- Reading --- */

static gboolean
read_string (json_t *object, const char *name, char **value, GError **error)
{
  json_t *node = json_object_get (object, name);

  if (!json_is_string (node))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s: expected a string"), name);
  *value = g_strdup (json_string_value (node));
  return TRUE;
}

static gboolean
read_number (json_t *object, const char *name, guint64 *value, GError **error)
{
  json_t *node = json_object_get (object, name);

  if (json_is_integer (node) && json_integer_value (node) >= 0)
    {
      *value = (guint64) json_integer_value (node);
      return TRUE;
    }
  if (json_is_string (node) && g_ascii_string_to_unsigned (json_string_value (node), 10, 0, G_MAXUINT64, value, NULL))
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s: expected a non-negative integer"), name);
}

static gboolean
append_integer (GArray *values, const char *name, json_t *node, GError **error)
{
  gint64 value;

  if (!json_is_integer (node))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s[%u]: expected an integer"), name, values->len);
  value = json_integer_value (node);
  g_array_append_val (values, value);
  return TRUE;
}

/* The result is borrowed. */
static json_t *
get_array (json_t *object, const char *name, GError **error)
{
  json_t *node = json_object_get (object, name);

  if (json_is_array (node))
    return node;
  elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s: expected an array"), name);
  return NULL;
}

static gboolean
read_integers (json_t *object, const char *name, GArray *values, GError **error)
{
  json_t *array = get_array (object, name, error);

  if (array == NULL)
    return FALSE;
  for (guint i = 0; i < json_array_size (array); i++)
    if (!append_integer (values, name, json_array_get (array, i), error))
      return FALSE;
  return TRUE;
}

static gboolean
read_named_counts (json_t *object, ElectorShardSetting *setting, GError **error)
{
  json_t *node = json_object_get (object, "by_type");
  const char *type = NULL;
  json_t *count = NULL;

  if (!json_is_object (node))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s: expected an object"), "by_type");

  setting->types = g_ptr_array_new_with_free_func (g_free);
  json_object_foreach (node, type, count)
    {
      if (!append_integer (setting->counts, "by_type", count, error))
        return FALSE;
      g_ptr_array_add (setting->types, g_strdup (type));
    }
  return TRUE;
}

static gboolean
read_setting (ElectorShardData *data, json_t *object, guint64 version, GError **error)
{
  g_autofree char *name = NULL;
  ElectorShardSetting *setting;

  if (!read_string (object, "name", &name, error))
    return FALSE;
  setting = elector_shard_data_add_setting (data, name);
  if (!read_integers (object, "values", setting->values, error) || !read_integers (object, "late", setting->late, error)
      || (json_object_get (object, "notes") != NULL && !read_integers (object, "notes", setting->notes, error)))
    return FALSE;
  if (version == 1)
    return read_integers (object, "by_type", setting->counts, error);
  return read_named_counts (object, setting, error);
}

static gboolean
read_settings (ElectorShardData *data, json_t *root, guint64 version, GError **error)
{
  json_t *settings = get_array (root, "settings", error);

  if (settings == NULL)
    return FALSE;
  for (guint i = 0; i < json_array_size (settings); i++)
    {
      json_t *node = json_array_get (settings, i);

      if (!json_is_object (node))
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("settings[%u]: expected an object"), i);
      if (!read_setting (data, node, version, error))
        {
          g_prefix_error (error, "settings[%u].", i);
          return FALSE;
        }
    }
  return TRUE;
}

static gboolean
read_experiment (ElectorShardData *data, json_t *root, GError **error)
{
  json_t *text = json_object_get (root, "text");
  gboolean is_preset = json_is_null (text);

  return read_string (root, "experiment", &data->experiment, error)
         && (is_preset || read_string (root, "text", &data->text, error))
         && read_number (root, "runs", &data->n_runs, error) && read_number (root, "seed", &data->seed, error);
}

static gboolean
read_header_1 (ElectorShardData *data, json_t *root, GError **error)
{
  data->producer = g_strdup ("json-1");

  /* This preset measured the time until all nodes follow the new leader. */
  if (data->text == NULL && g_strcmp0 (data->experiment, "raft-timeouts") == 0)
    data->measure = g_strdup ("downtime");
  return read_number (root, "part", &data->number, error) && read_number (root, "parts", &data->n_shards, error);
}

static gboolean
read_header_2 (ElectorShardData *data, json_t *root, GError **error)
{
  g_autofree char *program_version = NULL;

  if (!read_string (root, "version", &program_version, error))
    return FALSE;
  data->producer = g_strconcat ("json-2 ", program_version, NULL);
  return read_string (root, "measure", &data->measure, error) && read_number (root, "shard", &data->number, error)
         && read_number (root, "shards", &data->n_shards, error);
}

static gboolean
read_root (ElectorShardData *data, json_t *root, GError **error)
{
  const char *version_field = json_object_get (root, "elector_part") != NULL ? "elector_part" : "elector_shard";
  guint64 version = 0;

  if (json_object_get (root, version_field) == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("not a shard: the field “elector_shard” is missing"));
  if (!read_number (root, version_field, &version, error))
    return FALSE;
  if (version < 1 || version > FORMAT_VERSION)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("the shard has format version %" PRIu64 ", and this release reads versions 1 to %d"),
                           version, FORMAT_VERSION);
  return read_experiment (data, root, error)
         && (version == 1 ? read_header_1 (data, root, error) : read_header_2 (data, root, error))
         && read_settings (data, root, version, error);
}

/* Version 1 wrote every seed as a number, but Jansson reads only signed 64-bit integers. Returns a copy of the text
 * with a seed of 19 or 20 digits in quotes. */
static char *
quote_large_seed (const char *text)
{
  g_autoptr (GRegex) regex = g_regex_new ("(?<!\\\\)(\"seed\"\\s*:\\s*)(\\d{19,20})(?=\\s*[,}])", 0, 0, NULL);

  return g_regex_replace (regex, text, -1, 0, "\\1\"\\2\"", 0, NULL);
}

/* Parses UTF-8 text. A syntax error sets line; any other error names the field. */
ElectorShardData *
elector_shard_json_parse (const char *text, guint *line, GError **error)
{
  g_autoptr (ElectorShardData) data = elector_shard_data_new ();
  g_autofree char *quoted = quote_large_seed (text);
  json_error_t problem;
  g_autoptr (json_t) root = json_loads (quoted, 0, &problem);

  if (root == NULL)
    {
      *line = (guint) MAX (problem.line, 0);
      elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("not a whole shard: %s"), problem.text);
      return NULL;
    }
  return read_root (data, root, error) ? g_steal_pointer (&data) : NULL;
}
