/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Scenario files: key files, read and written in the same words. */

#include "base/encoding.h"
#include "base/error.h"
#include "base/spelling.h"
#include "base/units.h"
#include "core/node-ids.h"
#include "core/parameter.h"
#include "core/sites.h"
#include "platform/platform.h"
#include "protocols/registry.h"
#include "run/run-file.h"
#include "run/scenario-names.h"
#include "run/scenario-point.h"
#include "run/scenario-preset.h"
#include "run/scenario-program.h"
#include "script/description.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* --- Reading --- */

/* Refuses the current group, and names the cause if it belongs to another algorithm or another kind of file. */
static gboolean
refuse_group (const ElectorKeyReader *self, const char *protocol, GError **error)
{
  const char *group = self->group;

  if (strcmp (group, "experiment") == 0)
    return elector_key_reader_complain (self, NULL, error,
                                        _("this is an experiment: run it with “elector-cli experiment”"));
  if (strcmp (group, "lesson") == 0 || strcmp (group, "challenge") == 0)
    return elector_key_reader_complain (self, NULL, error, _("this is a lesson: open it with “elector”"));
  if (elector_names_find_protocol (group, NULL) != NULL)
    return elector_key_reader_complain (self, NULL, error, _("[%s] needs “algorithm=%s” in [run]; the algorithm is %s"),
                                        group, group, protocol);
  if (strcmp (group, "settings") == 0 || elector_preset_find (group, NULL) != NULL)
    return elector_key_reader_complain (self, NULL, error, _("[%s] needs a preset in [run], like “preset=%s”"), group,
                                        strcmp (group, "settings") != 0 ? group : elector_preset_get (0)->id);
  return elector_key_reader_complain (self, NULL, error, _("unknown group [%s]"), group);
}

/* own: the groups with parameters, the algorithm's first.
 * beyond: the groups that somebody else reads, or how they begin, with a space at the end; NULL-terminated. */
static gboolean
check_groups (ElectorKeyReader *self, const char *const *own, const char *const *beyond, GError **error)
{
  const char *const known[] = { "elector", "run", "network", "rules", "faults", "model", ELECTOR_PROGRAM_GROUP, NULL };
  g_auto (GStrv) groups = g_key_file_get_groups (self->keys, NULL);

  for (guint i = 0; groups[i] != NULL; i++)
    {
      gboolean is_known = g_strv_contains (known, groups[i]) || elector_spelling_is_same_name (own[0], groups[i])
                          || g_strv_contains (own, groups[i]);

      for (guint k = 0; beyond[k] != NULL; k++)
        is_known |= g_str_has_suffix (beyond[k], " ") ? g_str_has_prefix (groups[i], beyond[k])
                                                      : strcmp (groups[i], beyond[k]) == 0;
      elector_key_reader_enter (self, groups[i]);
      if (!is_known)
        return refuse_group (self, own[0], error);
    }
  return TRUE;
}

static gboolean
check_version (const ElectorKeyReader *self, guint newest, GError **error)
{
  guint64 version = 0;

  if (!elector_key_reader_get_number (self, "version", 0, G_MAXUINT32, &version, error))
    return FALSE;
  if (version >= ELECTOR_SCENARIO_VERSION && version <= newest)
    return TRUE;
  if (version == 0)
    return elector_key_reader_complain (self, "version", error, _("[elector] needs “version=%d”"),
                                        ELECTOR_SCENARIO_VERSION);
  if (version == ELECTOR_RUN_VERSION)
    return elector_key_reader_complain (self, "version", error,
                                        _("this is a saved run (version %d), but a scenario (version %d) is expected"),
                                        ELECTOR_RUN_VERSION, ELECTOR_SCENARIO_VERSION);
  return elector_key_reader_complain (
    self, "version", error,
    _("the file has version %u, but this program reads only versions up to %d; a newer Elector may read it"),
    (guint) version, ELECTOR_RUN_VERSION);
}

static gboolean
check_header (ElectorKeyReader *self, guint newest, GError **error)
{
  const char *const known[] = { "version", "title", "description", "tag", "point", NULL };

  if (!elector_key_reader_enter (self, "elector"))
    return elector_key_reader_complain (self, NULL, error, _("this is not a scenario: it has no [elector] group"));
  return check_version (self, newest, error) && elector_key_reader_check_keys (self, known, error);
}

static gboolean
read_vocabulary (ElectorKeyReader *self, ElectorConfig *config, GError **error)
{
  const char *id = elector_key_reader_get (self, "vocabulary");
  g_autofree char *ids = NULL;

  if (id == NULL)
    return TRUE;
  config->vocabulary = elector_vocabulary_find (id);
  if (config->vocabulary != NULL)
    return TRUE;
  ids = elector_vocabulary_list_ids ();
  return elector_key_reader_complain (self, "vocabulary", error, _("there is no vocabulary “%s”; choose one of %s"), id,
                                      ids);
}

static gboolean
read_ids (ElectorKeyReader *self, ElectorScenarioParts *parts, GError **error)
{
  const char *ids = elector_key_reader_get (self, "ids");
  guint n_nodes = parts->config.n_nodes;

  if (ids != NULL && !elector_scenario_parts_set_ids (parts, ids, error))
    return elector_key_reader_locate (self, "ids", error);
  if (elector_key_reader_get (self, "nodes") == NULL || parts->config.n_nodes == n_nodes)
    return TRUE;
  return elector_key_reader_complain (self, "ids", error, _("“ids” lists %u ids, but “nodes” says %u; leave “nodes” out"),
                                      parts->config.n_nodes, n_nodes);
}

static gboolean
read_given (ElectorKeyReader *self, ElectorScenarioParts *parts, GError **error)
{
  gboolean may_resize = elector_key_reader_get (self, "nodes") == NULL && elector_key_reader_get (self, "ids") == NULL;

  for (ElectorGivenPart part = 0; part < ELECTOR_N_GIVEN_PARTS; part++)
    {
      const char *key = elector_given_part_to_id (part);
      const char *text = elector_key_reader_get (self, key);

      if (text != NULL && !elector_scenario_parts_set_given (parts, part, text, may_resize, error))
        return elector_key_reader_locate (self, key, error);
    }
  return TRUE;
}

static gboolean
read_sites (ElectorKeyReader *self, ElectorConfig *config, GError **error)
{
  const char *text = elector_key_reader_get (self, "sites");

  return text == NULL || elector_config_parse_sites (config, text, error)
         || elector_key_reader_locate (self, "sites", error);
}

static gboolean
read_leader (ElectorKeyReader *self, ElectorScenarioParts *parts, GError **error)
{
  const char *text = elector_key_reader_get (self, "leader");

  return text == NULL || elector_config_parse_node (&parts->config, text, &parts->leader, error)
         || elector_key_reader_locate (self, "leader", error);
}

static gboolean
read_fail_on (ElectorKeyReader *self, ElectorScenarioParts *parts, GError **error)
{
  const char *text = elector_key_reader_get (self, "fail-on");
  g_auto (GStrv) ids = g_strsplit_set (text != NULL ? text : "", ",; \t", -1);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      ElectorProperty property = 0;

      if (elector_property_from_id (ids[i], &property))
        parts->fail_on |= 1U << property;
      else if (*ids[i] != '\0')
        return elector_key_reader_complain (self, "fail-on", error, _("there is no property “%s”"), ids[i]);
    }
  return TRUE;
}

/* Reads the key "preset" or "product". stated is the algorithm that the preset must have, or NULL. */
static gboolean
read_preset (ElectorKeyReader *self, const char *key, const ElectorProtocol *stated, const ElectorSystemPreset **preset,
             GError **error)
{
  const char *id = elector_key_reader_get (self, key);

  if (id == NULL)
    return TRUE;
  *preset = elector_preset_find (id, error);
  return (*preset != NULL && (stated == NULL || elector_preset_check_algorithm (*preset, stated->id, error)))
         || elector_key_reader_locate (self, key, error);
}

static gboolean
begin_parts (ElectorKeyReader *self, const ElectorProtocol *program, ElectorScenarioParts *parts, GError **error)
{
  const ElectorProtocol *protocol = self->algorithm != NULL ? self->algorithm : elector_registry_get_protocol (0);
  const char *algorithm = elector_key_reader_get (self, "algorithm");
  const ElectorSystemPreset *preset = NULL, *product = NULL;

  if (program != NULL)
    protocol = program;
  else if (algorithm != NULL && elector_script_is_argument (algorithm))
    return elector_key_reader_complain (self, "algorithm", error,
                                        _("a file cannot start a program; pass it with --algorithm instead"));
  else if (algorithm != NULL && !elector_names_is_former_id (protocol, algorithm))
    protocol = elector_names_find_protocol (algorithm, error); /* never a preset: a program may be called "etcd" */
  if (protocol == NULL)
    return elector_key_reader_locate (self, "algorithm", error);
  if (!read_preset (self, "preset", program != NULL || algorithm != NULL ? protocol : NULL, &preset, error))
    return FALSE;
  if (preset != NULL)
    return elector_scenario_parts_init_preset (parts, preset, error) || elector_key_reader_locate (self, "preset", error);
  if (!read_preset (self, "product", NULL, &product, error))
    return FALSE;
  elector_scenario_parts_init (parts, protocol, elector_protocol_get_default_size (protocol, ELECTOR_STANDARD_NODES));
  if (product != NULL)
    elector_scenario_parts_use_names (parts, product);
  /* A file that names a product has its default options of reads unless it turns them off. Files from before there were
   * reads do not list them, and have the same events with them. */
  parts->config.rules |= elector_preset_list_read_rules (product, parts->config.protocol);
  return TRUE;
}

static gboolean
read_run (ElectorKeyReader *self, ElectorScenarioParts *parts, GError **error)
{
  const char *const known[] = { "algorithm", "nodes", "ids", "seed", "until", "vocabulary", "logs", "zxids", "down",
                                "fail-on", "sites", "leader", "preset", "product", "from-preset", NULL };
  guint64 n_nodes = 0;
  const ElectorProtocol *program = NULL;
  const char *until;

  if (!elector_program_read (self, &program, error))
    return FALSE;
  elector_key_reader_enter (self, "run");
  if (!elector_key_reader_check_keys (self, known, error) || !begin_parts (self, program, parts, error))
    return FALSE;
  until = elector_key_reader_get (self, "until");
  n_nodes = parts->config.n_nodes - elector_preset_count_servers (&parts->use);
  if (!elector_key_reader_get_number (self, "nodes", 1, ELECTOR_MAX_NODES, &n_nodes, error)
      || !elector_key_reader_get_number (self, "seed", 0, G_MAXUINT64, &parts->seed, error))
    return FALSE;
  if (!elector_scenario_parts_set_size (parts, (guint) n_nodes, error))
    return elector_key_reader_locate (self, "nodes", error);
  if (!read_ids (self, parts, error) || !read_given (self, parts, error) || !read_sites (self, &parts->config, error)
      || !read_vocabulary (self, &parts->config, error) || !read_fail_on (self, parts, error)
      || !read_leader (self, parts, error))
    return FALSE;
  elector_scenario_parts_add_preset_faults (parts);
  return until == NULL || elector_parse_duration (until, &parts->until, error)
         || elector_key_reader_locate (self, "until", error);
}

static const char *
find_parameter_group (const ElectorKeyReader *self, const ElectorProtocol *protocol)
{
  const char *former = elector_names_get_former_id (protocol);

  return former != NULL && !g_key_file_has_group (self->keys, protocol->id) ? former : protocol->id;
}

static gboolean
refuse_key (ElectorKeyReader *self, const char *group, const char *key, const ElectorProtocol *protocol, GError **error)
{
  elector_key_reader_complain (self, key, error, _("unknown key “%s” in [%s]"), key, group);
  elector_names_hint_at_setting (error, protocol, key);
  return FALSE;
}

static gboolean
read_network (ElectorKeyReader *self, ElectorScenarioParts *parts, GError **error)
{
  g_auto (GStrv) keys = NULL;

  elector_key_reader_enter (self, "network");
  keys = elector_key_reader_list (self);
  for (guint i = 0; keys[i] != NULL; i++)
    {
      g_autofree char *value = elector_spelling_normalize (elector_key_reader_get (self, keys[i]));

      if (!g_strv_contains (elector_network_parameters, keys[i]))
        return refuse_key (self, "network", keys[i], parts->config.protocol, error);
      if (!elector_scenario_parts_set_network (parts, keys[i], value, error))
        return elector_key_reader_locate (self, keys[i], error);
    }
  return TRUE;
}

static gboolean
read_parameters (ElectorKeyReader *self, const char *group, ElectorScenarioParts *parts, GError **error)
{
  g_auto (GStrv) keys = NULL, settings = NULL;
  guint culprit = 0;

  elector_key_reader_enter (self, group);
  keys = elector_key_reader_list (self);
  settings = g_new0 (char *, g_strv_length (keys) + 1);
  for (guint i = 0; keys[i] != NULL; i++)
    {
      if (elector_names_find_parameter (parts->config.protocol, keys[i], NULL) < 0 && !parts->use.is_complete
          && !elector_scenario_parts_knows_setting (parts, keys[i]))
        return refuse_key (self, group, keys[i], parts->config.protocol, error);
      settings[i] = g_strconcat (keys[i], "=", elector_key_reader_get (self, keys[i]), NULL);
    }
  return elector_scenario_parts_set_stored (parts, (const char *const *) settings, &culprit, error)
         || elector_key_reader_locate (self, keys[culprit], error);
}

/* Gives a setting the lowest whole value from which the preset computes the range of parameter i, if its present value
 * does not and another one does. Each formula grows with its settings, so a binary search finds it. */
static void
solve_setting (ElectorScenarioParts *parts, guint i, int setting)
{
  const ElectorParameter *parameter = &parts->config.protocol->parameters[i];
  ElectorRange wanted = parts->config.parameters[i], range = { 0 };
  ElectorPresetUse use = parts->use;

  elector_preset_compute (use.preset, use.values, parameter, &range);
  if (range.low == wanted.low && range.high == wanted.high)
    return;
  use.values[setting] = 1u << 24;
  for (guint step = 1u << 23; step > 0; step /= 2)
    {
      use.values[setting] -= step;
      elector_preset_compute (use.preset, use.values, parameter, &range);
      if (range.low < wanted.low)
        use.values[setting] += step;
    }
  elector_preset_compute (use.preset, use.values, parameter, &range);
  if (range.low == wanted.low && range.high == wanted.high)
    parts->use = use;
}

/* With "product", the parameters decide, and the product's settings follow from them. Each parameter determines the one
 * setting in its formula that the file has not given and no earlier parameter has used. */
static void
derive_settings (ElectorScenarioParts *parts)
{
  const ElectorProtocol *protocol = parts->config.protocol;
  guint32 known = parts->use.given;

  for (guint i = 0; i < protocol->n_parameters; i++)
    {
      guint32 used = elector_preset_compute (parts->use.preset, parts->use.values, &protocol->parameters[i],
                                             &(ElectorRange) { 0 });

      if ((used & ~known) != 0)
        solve_setting (parts, i, g_bit_nth_lsf (used & ~known, -1));
      known |= used;
    }
}

/* A product's settings may stand in the group of its algorithm, in [settings], or in a group with its own name. */
static gboolean
read_all_parameters (ElectorKeyReader *self, const char *const *beyond, ElectorScenarioParts *parts, GError **error)
{
  const char *groups[4] = { find_parameter_group (self, parts->config.protocol) };

  if (parts->use.preset != NULL)
    {
      groups[1] = "settings";
      groups[2] = strcmp (parts->use.preset->id, groups[0]) != 0 ? parts->use.preset->id : NULL;
    }
  if (!check_groups (self, groups, beyond, error) || !read_network (self, parts, error))
    return FALSE;
  for (guint i = 0; groups[i] != NULL; i++)
    if (!read_parameters (self, groups[i], parts, error))
      return FALSE;
  if (groups[1] != NULL && !parts->use.is_complete)
    derive_settings (parts);
  return TRUE;
}

static gboolean
read_rules (ElectorKeyReader *self, ElectorScenarioParts *parts, GError **error)
{
  g_auto (GStrv) keys = NULL;

  elector_key_reader_enter (self, "rules");
  keys = elector_key_reader_list (self);
  for (guint i = 0; keys[i] != NULL; i++)
    {
      gboolean on;

      if (!elector_key_reader_get_boolean (self, keys[i], &on, error))
        return FALSE;
      if (!elector_scenario_parts_set_rule (parts, keys[i], on, error))
        return elector_key_reader_locate (self, keys[i], error);
    }
  return TRUE;
}

static gboolean
read_faults (ElectorKeyReader *self, ElectorScenarioParts *parts, GError **error)
{
  g_auto (GStrv) keys = NULL;

  elector_key_reader_enter (self, "faults");
  keys = elector_key_reader_list (self);
  parts->file = g_intern_string (self->name);
  for (guint i = 0; keys[i] != NULL; i++)
    {
      guint k = parts->faults->len;
      guint64 number;

      if (!elector_parse_number (keys[i], 0, G_MAXUINT32, &number, NULL))
        return elector_key_reader_complain (self, keys[i], error, _("faults must be numbered, like “1=2s crash 5”"));
      if (!elector_scenario_parts_add_fault (parts, elector_key_reader_get (self, keys[i]), error))
        return elector_key_reader_locate (self, keys[i], error);
      for (; k < parts->faults->len; k++)
        g_array_index (parts->faults, ElectorFault, k).line = elector_key_reader_find_line (self, keys[i]);
    }
  return TRUE;
}

/* A program that is called "model" has its parameters in this group. */
static gboolean
read_revision (ElectorKeyReader *self, ElectorScenarioParts *parts, GError **error)
{
  const char *const known[] = { "revision", "simulator-revision", NULL };
  guint64 revision = 0, simulator_revision = 0;

  if (!elector_key_reader_enter (self, "model") || elector_spelling_is_same_name (parts->config.protocol->id, "model"))
    return TRUE;
  if (!elector_key_reader_check_keys (self, known, error)
      || !elector_key_reader_get_number (self, "revision", 0, G_MAXUINT32, &revision, error)
      || !elector_key_reader_get_number (self, "simulator-revision", 0, G_MAXUINT32, &simulator_revision, error))
    return FALSE;
  parts->simulator_revision = (guint) simulator_revision;
  parts->revision = (guint) revision;
  return TRUE;
}

/* A saved run that began as a preset already has the preset's parameters and faults, so it says so only now. */
static gboolean
read_origin (ElectorKeyReader *self, ElectorScenarioParts *parts, GError **error)
{
  gboolean is_from_preset = FALSE;

  elector_key_reader_enter (self, "run");
  if (elector_key_reader_get (self, "from-preset") == NULL)
    return TRUE;
  if (!elector_key_reader_get_boolean (self, "from-preset", &is_from_preset, error))
    return FALSE;
  if (parts->use.preset == NULL || !g_str_equal (parts->use.preset->algorithm, parts->config.protocol->id))
    return elector_key_reader_complain (self, "from-preset", error,
                                        _ ("“from-preset” needs the key “product”, and that product’s algorithm"));
  parts->use.is_complete |= is_from_preset;
  return TRUE;
}

/* Reads the scenario of a file that may be of a newer version than that of scenarios, and may have other groups: those
 * in beyond, as above, are left to the caller. Returns NULL with ELECTOR_ERROR set when it is bad. */
ElectorScenario *
elector_scenario_read (ElectorKeyReader *reader, guint newest, const char *const *beyond, GError **error)
{
  g_auto (ElectorScenarioParts) parts = { 0 };

  if (check_header (reader, newest, error) && read_run (reader, &parts, error)
      && read_all_parameters (reader, beyond, &parts, error)
      && read_rules (reader, &parts, error) && read_faults (reader, &parts, error) && read_revision (reader, &parts, error)
      && read_origin (reader, &parts, error) && elector_key_reader_enter (reader, "elector") && elector_scenario_read_point (reader, &parts, error))
    {
      parts.title = g_key_file_get_locale_string (reader->keys, "elector", "title", NULL, NULL);
      parts.description = g_key_file_get_locale_string (reader->keys, "elector", "description", NULL, NULL);
      parts.tag = g_key_file_get_string (reader->keys, "elector", "tag", NULL);
      return elector_scenario_new (&parts);
    }
  return NULL;
}

/* Reads a scenario from text. name is what complaints call the file: "FILE:LINE: what is wrong".
 * length may be -1 for text that ends with a zero. Returns NULL with ELECTOR_ERROR set when the text is bad. */
ElectorScenario *
elector_scenario_new_from_data (const char *data, gssize length, const char *name, GError **error)
{
  ElectorKeyReader reader = { 0 };
  ElectorScenario *scenario = NULL;

  if (elector_key_reader_init (&reader, data, length, name, error))
    scenario = elector_scenario_read (&reader, ELECTOR_SCENARIO_VERSION, (const char *const[]) { NULL }, error);
  elector_key_reader_clear (&reader);
  return scenario;
}

static const char *
get_read_problem (const GError *problem)
{
  if (g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_NOT_FOUND))
    return _("there is no such file");
  if (g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_PERMISSION_DENIED))
    return _("permission denied");
  return problem->message;
}

/* Reads a key file as it is. NULL with ELECTOR_ERROR or G_IO_ERROR set, whose message names the file. */
GBytes *
elector_scenario_load_bytes (GFile *file, GError **error)
{
  g_autofree char *name = g_file_get_parse_name (file);
  g_autoptr (GFileInfo) info = NULL;
  g_autoptr (GError) problem = NULL;
  char *data = NULL;
  gsize size = 0;

  elector_platform_announce_input (g_file_peek_path (file));
  info = g_file_query_info (file, G_FILE_ATTRIBUTE_STANDARD_SIZE "," G_FILE_ATTRIBUTE_STANDARD_TYPE,
                            G_FILE_QUERY_INFO_NONE, NULL, &problem);
  if (info != NULL && g_file_info_get_file_type (info) != G_FILE_TYPE_REGULAR)
    g_set_error (&problem, G_IO_ERROR, G_IO_ERROR_NOT_REGULAR_FILE, _("it is not a file"));
  else if (info != NULL && g_file_info_get_size (info) > ELECTOR_FILE_SIZE_MAX)
    g_set_error (&problem, ELECTOR_ERROR, ELECTOR_ERROR_RANGE, _("it exceeds the limit of 100 MB"));
  if (problem == NULL && g_file_load_contents (file, NULL, &data, &size, NULL, &problem))
    return g_bytes_new_take (data, size);
  g_set_error (error, problem->domain, problem->code, _("%s: %s"), name, get_read_problem (problem));
  return NULL;
}

/* The same as UTF-8. length may be NULL. */
char *
elector_scenario_load_text (GFile *file, gsize *length, GError **error)
{
  g_autofree char *name = g_file_get_parse_name (file);
  g_autoptr (GBytes) bytes = elector_scenario_load_bytes (file, error);
  ElectorDecoding decoding = { .file_name = name, .keeps_line_ends = TRUE };
  char *text = NULL;

  if (bytes != NULL)
    text = elector_decode_text (&decoding, g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes), error);
  if (text != NULL && length != NULL)
    *length = strlen (text);
  return text;
}

/* Reads a scenario file. Returns NULL with ELECTOR_ERROR or G_IO_ERROR set, whose message names the file. */
ElectorScenario *
elector_scenario_new_from_file (GFile *file, GError **error)
{
  g_autofree char *name = g_file_get_parse_name (file);
  gsize length;
  g_autofree char *data = elector_scenario_load_text (file, &length, error);

  return data != NULL ? elector_scenario_new_from_data (data, (gssize) length, name, error) : NULL;
}

/* --- Writing --- */

static void
set_range (GKeyFile *keys, const char *group, const char *key, const ElectorRange *range, const ElectorRange *standard)
{
  if (standard == NULL || range->low != standard->low || range->high != standard->high)
    elector_run_file_set (keys, group, key, elector_format_range (range));
}

static void
set_share (GKeyFile *keys, const char *key, guint per_million, gboolean complete)
{
  if (complete || per_million != 0)
    elector_run_file_set (keys, "network", key, elector_format_share (per_million));
}

/* The texts are written as they were read, and not in the language of the time. */
static void
write_header (GKeyFile *keys, const ElectorScenarioParts *parts, guint version)
{
  g_key_file_set_integer (keys, "elector", "version", (int) version);
  if (parts->title != NULL)
    g_key_file_set_string (keys, "elector", "title", parts->title);
  if (parts->description != NULL)
    g_key_file_set_string (keys, "elector", "description", parts->description);
  if (parts->tag != NULL)
    g_key_file_set_string (keys, "elector", "tag", parts->tag);
  if (parts->point != NULL)
    g_key_file_set_string (keys, "elector", "point", parts->point);
}

static void
write_fail_on (GKeyFile *keys, guint32 properties)
{
  g_autoptr (GString) ids = g_string_new (NULL);

  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if ((properties >> i & 1) != 0)
      g_string_append_printf (ids, "%s%s", ids->len > 0 ? ", " : "", elector_property_to_id ((ElectorProperty) i));
  if (ids->len > 0)
    g_key_file_set_string (keys, "run", "fail-on", ids->str);
}

static void
write_system (GKeyFile *keys, const ElectorScenarioParts *parts, gboolean complete)
{
  const ElectorConfig *config = &parts->config;
  const ElectorProtocol *protocol = config->protocol;
  ElectorNetworkConfig standard;

  elector_network_config_init (&standard);
  g_key_file_set_string (keys, "run", "algorithm", protocol->id);
  /* Earlier releases refuse the key, so it is left out where it changes nothing. */
  if (elector_config_get_vocabulary (config) != elector_config_get_default_vocabulary (config))
    g_key_file_set_string (keys, "run", "vocabulary", elector_vocabulary_get_id (config->vocabulary));
  g_key_file_set_integer (keys, "run", "nodes", (int) config->n_nodes);
  if (elector_config_has_ids (config))
    elector_run_file_set (keys, "run", "ids", elector_config_format_ids (config));
  if (elector_config_count_sites (config) > 0)
    elector_run_file_set (keys, "run", "sites", elector_config_format_sites (config));
  for (ElectorGivenPart part = 0; part < ELECTOR_N_GIVEN_PARTS; part++)
    if (elector_config_has_given (config, part))
      elector_run_file_set (keys, "run", elector_given_part_to_id (part), elector_config_format_given (config, part));
  g_key_file_set_uint64 (keys, "run", "seed", parts->seed);
  if (parts->until != ELECTOR_NEVER)
    elector_run_file_set (keys, "run", "until", elector_format_duration (parts->until));
  write_fail_on (keys, parts->fail_on);
  /* The actions of a saved run would not move with the leader. */
  if (parts->leader != ELECTOR_NO_NODE && !complete)
    g_key_file_set_uint64 (keys, "run", "leader", elector_config_get_id (config, parts->leader));
  set_range (keys, "network", "delay", &parts->network.delay, complete ? NULL : &standard.delay);
  set_share (keys, "loss", parts->network.loss, complete);
  set_share (keys, "duplicate", parts->network.duplicate, complete);
  set_share (keys, "packet-loss", parts->network.packet_loss, FALSE); /* Earlier releases refuse the key. */
  if (parts->network.order == ELECTOR_LINKS_ORDERED || elector_protocol_declares_ordered_links (protocol))
    g_key_file_set_boolean (keys, "network", "ordered-links", parts->network.order == ELECTOR_LINKS_ORDERED);
  for (guint i = 0; i < protocol->n_parameters; i++)
    if (complete || !elector_parameter_is_default (&protocol->parameters[i], &config->parameters[i]))
      elector_run_file_set (keys, protocol->id, protocol->parameters[i].id,
                            elector_parameter_format (&protocol->parameters[i], &config->parameters[i]));
  for (guint i = 0; i < protocol->n_rules; i++)
    if (elector_config_has_rule (config, i))
      g_key_file_set_boolean (keys, "rules", protocol->rules[i].id, TRUE);
}

/* The user's own timeout is always written, because a sweep or a later fault may add packet loss. Earlier releases refuse
 * the key, so the product's timeout is written only where a scenario, which may name no product, depends on it. */
static void
write_connection_timeout (ElectorScenario *self, GKeyFile *keys, gboolean is_run)
{
  ElectorTime timeout = elector_scenario_get_network (self)->connection_timeout;
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self)->preset;
  gboolean is_products = preset != NULL && preset->connection_timeout == timeout;
  gboolean is_needed = !is_products || (!is_run && elector_scenario_has_loss (self, ELECTOR_FAULT_PACKET_LOSS));

  if (timeout > 0 && is_needed)
    elector_run_file_set (keys, "network", "connection-timeout", elector_format_duration (timeout));
}

/* GKeyFile searches the group for each key that is set, but not for one that is loaded. So the faults are loaded as
 * text, which takes linear time. A fault needs no escaping. */
static void
write_faults (ElectorScenario *self, GKeyFile *keys)
{
  g_autofree char *head = g_key_file_to_data (keys, NULL, NULL);
  g_autoptr (GString) text = g_string_new (head);
  guint n_faults;
  const ElectorFault *faults = elector_scenario_get_faults (self, &n_faults);

  if (n_faults == 0)
    return;
  g_string_append (text, "[faults]\n");
  for (guint i = 0; i < n_faults; i++)
    {
      g_autofree char *fault = elector_scenario_format_fault (self, &faults[i]);

      g_string_append_printf (text, "%u=%s\n", i + 1, fault);
    }
  if (!g_key_file_load_from_data (keys, text->str, text->len, G_KEY_FILE_KEEP_TRANSLATIONS, NULL))
    g_warn_if_reached ();
}

/* Writes a scenario into keys: for a run all of its values, so that the run stays what it is when the standard ones
 * change; otherwise only those that differ from these. */
void
elector_scenario_write (ElectorScenario *self, GKeyFile *keys, gboolean is_run)
{
  g_auto (ElectorScenarioParts) parts = { 0 };

  elector_scenario_parts_copy (&parts, self);
  parts.network = *elector_scenario_get_network (self);
  write_header (keys, &parts, is_run ? ELECTOR_RUN_VERSION : ELECTOR_SCENARIO_VERSION);
  write_system (keys, &parts, is_run);
  write_connection_timeout (self, keys, is_run);
  write_faults (self, keys);
  elector_program_write (self, keys);
}

/* The text of a file that elector_scenario_new_from_data() makes an equal scenario of. Owned. */
char *
elector_scenario_to_data (ElectorScenario *self)
{
  g_autoptr (GKeyFile) keys = g_key_file_new ();

  elector_scenario_write (self, keys, FALSE);
  return g_key_file_to_data (keys, NULL, NULL);
}

/* These values change no run, but without them the saved file would get the figures of the defaults. */
static void
write_unmodeled (GKeyFile *keys, const ElectorPresetUse *use)
{
  for (guint i = 0; i < ELECTOR_PRESET_IGNORED_MAX; i++)
    if ((use->unmodeled >> i & 1) != 0)
      g_key_file_set_string (keys, "settings", use->preset->ignored[i], use->unmodeled_values[i]);
}

/* Names the product whose settings the scenario takes, if there is one. */
void
elector_scenario_write_product (ElectorScenario *self, GKeyFile *keys)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self)->preset;
  const ElectorConfig *config = elector_scenario_get_config (self);
  guint32 turned_off = elector_preset_list_read_rules (preset, config->protocol) & ~config->rules;

  if (preset != NULL)
    g_key_file_set_string (keys, "run", "product", preset->id);
  if (elector_scenario_get_product (self) != NULL)
    g_key_file_set_boolean (keys, "run", "from-preset", TRUE);
  for (guint i = 0; i < config->protocol->n_rules; i++)
    if ((turned_off >> i & 1) != 0)
      g_key_file_set_boolean (keys, "rules", config->protocol->rules[i].id, FALSE);
  write_unmodeled (keys, elector_scenario_get_preset (self));
}

/* Records the present revision of the model, for a file that makes claims about its run. */
void
elector_scenario_write_revision (ElectorScenario *self, GKeyFile *keys)
{
  guint revision = elector_scenario_get_config (self)->protocol->revision;

  if (revision > 0)
    g_key_file_set_uint64 (keys, "model", "revision", revision);
  if (elector_scenario_has_loss (self, ELECTOR_FAULT_PACKET_LOSS) || elector_scenario_has_corrected_client (self))
    elector_scenario_write_simulator_revision (self, keys);
}

/* Earlier releases refuse this key, so call this only for a run that the revision can concern. */
void
elector_scenario_write_simulator_revision (ElectorScenario *self, GKeyFile *keys)
{
  /* A program that is called "model" has its parameters in this group. */
  if (!elector_spelling_is_same_name (elector_scenario_get_config (self)->protocol->id, "model"))
    g_key_file_set_uint64 (keys, "model", "simulator-revision", ELECTOR_SIMULATOR_REVISION);
}

/* Like elector_scenario_to_data(), for a run that a search has found. */
char *
elector_scenario_format_found (ElectorScenario *self)
{
  g_autoptr (GKeyFile) keys = g_key_file_new ();

  elector_scenario_write (self, keys, FALSE);
  elector_scenario_write_revision (self, keys);
  return g_key_file_to_data (keys, NULL, NULL);
}

/* Writes the file of a found run, whole or not at all. The message of an error names the file. */
gboolean
elector_scenario_save (ElectorScenario *self, GFile *file, GError **error)
{
  g_autofree char *data = elector_scenario_format_found (self);

  return elector_run_file_save (file, data, error);
}
