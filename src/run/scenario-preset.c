/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/scenario-preset.h"

#include "base/error.h"
#include "base/spelling.h"
#include "base/units.h"
#include "core/given.h"
#include "core/lease.h"
#include "core/parameter.h"
#include "run/scenario-names.h"
#include "script/lock.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* --- Settings --- */

/* Settings that are applied together. */
typedef struct
{
  ElectorScenarioParts parts;                /* a shallow copy */
  guint32 changed;                           /* the product's settings that got a value */
  guint32 ranges;                            /* those that got a range, which no value of the product stands for */
  guint32 kept;                              /* bit i: parameter i was set itself, so no formula applies to it */
  guint places[ELECTOR_PRESET_SETTINGS_MAX]; /* of each changed one in the list */
  gboolean is_stored;                        /* They are from a file, which must open as in earlier releases. */
} Batch;

/* Lets a scenario take the names of a product, and changes nothing else. */
void
elector_scenario_parts_use_names (ElectorScenarioParts *self, const ElectorSystemPreset *preset)
{
  self->use = (ElectorPresetUse) { .preset = preset };
  for (guint i = 0; i < preset->n_settings; i++)
    elector_preset_setting_parse (&preset->settings[i], preset->settings[i].default_value, &self->use.values[i], NULL);
}

/* An algorithm that has the name of a preset models only that product, so it takes its settings too. */
static const ElectorSystemPreset *
find_preset (const ElectorScenarioParts *parts)
{
  const char *id = parts->config.protocol->id;
  const ElectorSystemPreset *preset = parts->use.preset != NULL ? parts->use.preset : elector_preset_find (id, NULL);

  return preset != NULL && g_str_equal (preset->algorithm, id) ? preset : NULL;
}

gboolean
elector_scenario_parts_knows_setting (const ElectorScenarioParts *self, const char *name)
{
  const ElectorSystemPreset *preset = find_preset (self);

  return preset != NULL
         && (elector_preset_find_setting (preset, name) >= 0 || elector_preset_find_ignored (preset, name) >= 0);
}

/* Releases up to 1.11.0 stored the time limits of some locks as any number of seconds, without a unit. Returns FALSE
 * for any other parameter or text. */
static gboolean
read_stored_limit (ElectorConfig *config, int index, const char *text)
{
  const ElectorProtocol *protocol = config->protocol;
  ElectorParameter limit;
  ElectorRange value;

  if (index < 0 || protocol->script == NULL || !elector_protocol_is_lease (protocol)
      || !elector_script_is_time_limit (protocol->script, protocol->parameters[index].id))
    return FALSE;
  limit = protocol->parameters[index];
  limit.is_number = text[strspn (text, "0123456789.e-")] == '\0';
  limit.minimum = 0;
  if (!elector_parameter_parse (&limit, text, &value, NULL))
    return FALSE;
  config->parameters[index] = value;
  return TRUE;
}

/* Sets one of the model's own parameters. The setting that stands for it follows, for the sake of other formulas. */
static gboolean
set_directly (Batch *self, const char *name, const char *text, GError **error)
{
  ElectorPresetUse *use = &self->parts.use;
  const ElectorConfig *config = &self->parts.config;
  int parameter = elector_names_find_parameter (config->protocol, name, NULL);
  int setting = use->preset != NULL && parameter >= 0 ? elector_preset_find_setting (use->preset, name) : -1;

  if (!(self->is_stored && read_stored_limit (&self->parts.config, parameter, text))
      && !elector_scenario_parts_set_parameter (&self->parts, name, text, error))
    return FALSE;
  if (parameter >= 0)
    self->kept |= 1U << parameter;
  if (setting >= 0 && config->parameters[parameter].low != config->parameters[parameter].high)
    self->ranges |= 1U << setting;
  else if (setting >= 0)
    use->values[setting] = (double) config->parameters[parameter].low
                           / (config->protocol->parameters[parameter].is_number ? ELECTOR_PER_MILLION : ELECTOR_MSEC);
  return TRUE;
}

static gboolean
set_product_value (Batch *self, guint i, const char *text, GError **error)
{
  ElectorPresetUse *use = &self->parts.use;
  const ElectorPresetSetting *setting = &use->preset->settings[i];
  int parameter = setting->parameter != NULL
                      ? elector_protocol_find_parameter (self->parts.config.protocol, setting->parameter)
                      : -1;

  use->given |= 1U << i;
  if (parameter >= 0 && elector_parse_range (text, &(ElectorRange) { 0 }, NULL)
      && !elector_parse_duration (text, &(ElectorTime) { 0 }, NULL))
    return set_directly (self, setting->parameter, text, error);
  if (!elector_preset_setting_parse (setting, text, &use->values[i], error))
    return FALSE;
  self->changed |= 1U << i;
  self->ranges &= ~(1U << i);
  if (parameter >= 0)
    self->kept &= ~(1U << parameter);
  return setting->rule == NULL
         || elector_scenario_parts_set_rule (&self->parts, setting->rule, use->values[i] != 0, error);
}

static gboolean
set_ignored (Batch *self, guint i, const char *text, GError **error)
{
  ElectorPresetUse *use = &self->parts.use;

  use->ignored |= 1U << i;
  use->unmodeled &= ~(1U << i);
  if (elector_preset_models_value (use->preset, i, text))
    return TRUE;
  use->unmodeled |= 1U << i;
  use->unmodeled_values[i] = g_intern_string (text);
  return self->is_stored || elector_preset_check_modeled (use->preset, 1U << i, error);
}

static gboolean
refuse_name (const ElectorSystemPreset *preset, const char *name, GError **error)
{
  g_autoptr (GString) names = g_string_new (NULL);

  if (elector_preset_weighs_members (preset, name))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, "%s: %s", name, elector_preset_describe_weights ());
  for (guint i = 0; i < preset->n_settings; i++)
    g_string_append_printf (names, "%s, ", preset->settings[i].name);
  g_string_append (names, "delay, loss, packet-loss");
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the preset %s has no setting “%s”; it takes %s"), preset->id,
                         name, names->str);
}

/* In a product's scenario, "election-timeout=5s" would take the randomness out of the model's timeout. That is rarely
 * meant, because the product's own setting looks the same. */
static gboolean
check_single_timeout (const Batch *self, const ElectorPresetSetting *setting, const char *text, GError **error)
{
  const ElectorConfig *config = &self->parts.config;
  int fixed = elector_config_find_fixed_timeout (config);
  gboolean is_fixed = fixed >= 0 && g_strcmp0 (config->protocol->parameters[fixed].id, setting->parameter) == 0;
  g_autofree char *value = elector_preset_setting_respell (setting, text);

  if (!is_fixed || strstr (text, "..") != NULL || g_str_equal (value, text))
    return TRUE;
  /* Translators: a value, a system like "etcd", a setting with its value, and the first value twice */
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _ ("“%s” could be the setting of %s, or a timeout that is not random; write %s=%s for the "
                            "setting, or %s..%s"),
                         text, _ (self->parts.use.preset->title), setting->name, value, text, text);
}

/* In a preset, a name that both have is the product's. Anywhere else, what the model accepts keeps its meaning. */
static gboolean
set_one (Batch *self, guint place, const char *name, const char *text, GError **error)
{
  ElectorPresetUse *use = &self->parts.use;
  const ElectorSystemPreset *preset = find_preset (&self->parts);
  int setting = -1;

  if (preset != NULL && use->preset == NULL)
    elector_scenario_parts_use_names (&self->parts, preset);
  if (preset == NULL || !elector_scenario_parts_knows_setting (&self->parts, name))
    {
      if (preset != NULL && use->is_complete && !elector_scenario_parts_has_parameter (&self->parts, name)
          && elector_preset_find_owner (name) == NULL)
        return refuse_name (preset, name, error);
      return set_directly (self, name, text, error);
    }
  setting = elector_preset_find_setting (preset, name);
  if (!use->is_complete && set_directly (self, name, text, NULL))
    return self->is_stored || setting < 0 || check_single_timeout (self, &preset->settings[setting], text, error);
  if (setting < 0)
    return set_ignored (self, (guint) elector_preset_find_ignored (preset, name), text, error);
  self->places[setting] = place;
  return set_product_value (self, (guint) setting, text, error);
}

static gboolean
check_parameter (const ElectorParameter *parameter, ElectorRange range, GError **error)
{
  g_autofree char *limits =
      elector_parameter_format (parameter, &(ElectorRange) { parameter->minimum, ELECTOR_MAX_DURATION });

  return (range.low >= parameter->minimum && range.high <= ELECTOR_MAX_DURATION)
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the model cannot simulate that: its %s must be within %s"),
                            parameter->id, limits);
}

/* Computes the parameters that depend on a changed setting. On failure, *blamed has the settings concerned. */
static gboolean
resolve (Batch *self, guint32 *blamed, GError **error)
{
  const ElectorPresetUse *use = &self->parts.use;
  ElectorConfig *config = &self->parts.config;

  if (!elector_preset_check (use->preset, use->values, self->changed, self->ranges, blamed, error))
    return FALSE;
  for (guint i = 0; i < config->protocol->n_parameters; i++)
    {
      ElectorRange range = { 0 };

      *blamed = elector_preset_compute (use->preset, use->values, &config->protocol->parameters[i], &range);
      if ((*blamed & self->changed) == 0 || (self->kept >> i & 1) != 0)
        continue;
      if (!check_parameter (&config->protocol->parameters[i], range, error))
        return FALSE;
      config->parameters[i] = range;
    }
  return TRUE;
}

static gboolean
set_all (ElectorScenarioParts *self, const char *const *settings, gboolean is_stored, guint *culprit, GError **error)
{
  Batch batch = { .parts = *self, .is_stored = is_stored };
  guint32 blamed = 0;
  guint unused = 0;

  if (culprit == NULL)
    culprit = &unused;
  for (guint i = 0; settings != NULL && settings[i] != NULL; i++)
    {
      g_autofree char *plain = elector_spelling_normalize (settings[i]);
      g_auto (GStrv) words = g_strsplit (plain, "=", 2);

      *culprit = i;
      if (words[0] == NULL || words[1] == NULL)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("“%s” is not of the form NAME=VALUE"), settings[i]);
      if (!set_one (&batch, i, words[0], words[1], error))
        return FALSE;
    }
  if (batch.changed != 0 && !resolve (&batch, &blamed, error))
    {
      *culprit = batch.places[g_bit_nth_lsf (blamed & batch.changed, -1)];
      return FALSE;
    }
  /* An algorithm alone does not become a product until one of that product's names is used. */
  if (self->use.preset == NULL && batch.parts.use.given == 0 && batch.parts.use.ignored == 0)
    batch.parts.use = self->use;
  *self = batch.parts;
  return TRUE;
}

gboolean
elector_scenario_parts_set_all (ElectorScenarioParts *self, const char *const *settings, guint *culprit, GError **error)
{
  return set_all (self, settings, FALSE, culprit, error);
}

gboolean
elector_scenario_parts_set_stored (ElectorScenarioParts *self, const char *const *settings, guint *culprit,
                                   GError **error)
{
  return set_all (self, settings, TRUE, culprit, error);
}

/* --- Presets --- */

/* Like elector_scenario_parts_init(). Add the preset's faults once the nodes are final. */
gboolean
elector_scenario_parts_init_preset (ElectorScenarioParts *self, const ElectorSystemPreset *preset, GError **error)
{
  const ElectorProtocol *protocol = elector_names_find_protocol (preset->algorithm, error);

  if (protocol == NULL)
    return FALSE;
  elector_scenario_parts_init (self, protocol, ELECTOR_PRESET_MEMBERS + preset->n_servers);
  elector_scenario_parts_use_names (self, preset);
  self->use.is_complete = TRUE;
  if (preset->vocabulary != NULL)
    self->config.vocabulary = elector_vocabulary_find (preset->vocabulary);
  for (guint i = 0; i < protocol->n_parameters; i++)
    elector_preset_compute (preset, self->use.values, &protocol->parameters[i], &self->config.parameters[i]);
  for (guint i = 0; preset->rules[i] != NULL; i++)
    if (!elector_scenario_parts_set_rule (self, preset->rules[i], TRUE, error))
      return FALSE;
  for (guint i = 0; i < preset->n_settings; i++)
    if (preset->settings[i].rule != NULL
        && !elector_scenario_parts_set_rule (self, preset->settings[i].rule, self->use.values[i] != 0, error))
      return FALSE;
  return elector_parse_range (preset->delay, &self->network.delay, error);
}

/* The nodes that a typed size does not count: with a preset, "2" means two replicas. */
guint
elector_preset_count_servers (const ElectorPresetUse *use)
{
  return use->is_complete ? use->preset->n_servers : 0;
}

/* Sets the number of nodes from a typed size. */
gboolean
elector_scenario_parts_set_size (ElectorScenarioParts *self, guint size, GError **error)
{
  guint n_servers = find_preset (self) != NULL ? elector_preset_count_servers (&self->use) : 0;
  const ElectorProtocol *protocol = self->config.protocol;
  guint most = (protocol->sizes.maximum != 0 ? protocol->sizes.maximum : ELECTOR_MAX_NODES) - n_servers;

  if (n_servers > 0 && size > most)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the preset %s takes at most %u members"),
                           self->use.preset->id, most);
  return elector_scenario_parts_set_n_nodes (self, size + n_servers, error);
}

/* Adds the first election and the clients of a scenario that began as a preset. */
void
elector_scenario_parts_add_preset_faults (ElectorScenarioParts *self)
{
  const ElectorGiven *given = self->config.given;
  ElectorFault campaign = { .kind = ELECTOR_FAULT_CAMPAIGN, .node = 1 };

  if (!self->use.is_complete)
    return;
  while (given != NULL && campaign.node < self->config.n_nodes && given->nodes[campaign.node - 1].is_down)
    campaign.node++;
  if (self->use.preset->campaigns)
    g_array_append_val (self->faults, campaign);
  if (self->use.preset->load != NULL)
    elector_scenario_parts_add_fault (self, self->use.preset->load, NULL);
}

/* Whether a fault is the first election or the clients of a scenario that began as a preset. */
static gboolean
is_preset_fault (const ElectorPresetUse *use, const ElectorFault *fault)
{
  return use->is_complete && fault->time == 0
         && (fault->kind == ELECTOR_FAULT_CAMPAIGN || fault->kind == ELECTOR_FAULT_WRITES);
}

void
elector_scenario_parts_remove_preset_faults (ElectorScenarioParts *self)
{
  for (guint i = self->faults->len; i > 0; i--)
    if (is_preset_fault (&self->use, &g_array_index (self->faults, ElectorFault, i - 1)))
      g_array_remove_index (self->faults, i - 1);
}

/* Counts the faults, apart from those that set a preset going. */
guint
elector_scenario_count_own_faults (ElectorScenario *self)
{
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (self, &n_faults);
  guint n_own = n_faults;

  for (guint i = 0; i < n_faults && faults[i].time == 0; i++)
    n_own -= is_preset_fault (elector_scenario_get_preset (self), &faults[i]);
  return n_own;
}

ElectorScenario *
elector_scenario_new_preset (const ElectorSystemPreset *preset, guint n_members, const char *const *settings,
                             guint *culprit, GError **error)
{
  g_auto (ElectorScenarioParts) parts = { 0 };

  if (culprit != NULL)
    *culprit = G_MAXUINT;
  if (!elector_scenario_parts_init_preset (&parts, preset, error)
      || !elector_scenario_parts_set_size (&parts, n_members, error)
      || !elector_scenario_parts_set_all (&parts, settings, culprit, error))
    return NULL;
  elector_scenario_parts_add_preset_faults (&parts);
  return elector_scenario_new (&parts);
}

ElectorScenario *
elector_scenario_new_with_defaults (ElectorScenario *other)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (other)->preset;
  const ElectorConfig *config = elector_scenario_get_config (other);
  g_auto (ElectorScenarioParts) defaults = { 0 };
  ElectorScenarioParts parts;

  if (preset == NULL || !elector_scenario_parts_init_preset (&defaults, preset, NULL)
      || (config->rules == defaults.config.rules
          && memcmp (config->parameters, defaults.config.parameters, sizeof config->parameters) == 0))
    return NULL;
  elector_scenario_parts_copy (&parts, other);
  memcpy (parts.config.parameters, defaults.config.parameters, sizeof parts.config.parameters);
  parts.config.rules = defaults.config.rules;
  defaults.use.replication_factor = parts.use.replication_factor;
  parts.use = defaults.use;
  return elector_scenario_new (&parts);
}

/* --- In words --- */

/* An algorithm that has the name of a product would be taken for that product. */
static gboolean
has_shortened_timeouts (const ElectorConfig *config)
{
  const ElectorSystemPreset *preset = elector_preset_find (config->protocol->id, NULL);
  g_auto (ElectorScenarioParts) real = { 0 };

  return preset != NULL && elector_scenario_parts_init_preset (&real, preset, NULL)
         && real.config.protocol == config->protocol
         && elector_config_get_leader_timeout (config) < elector_config_get_leader_timeout (&real.config);
}

char *
elector_scenario_format_system (ElectorScenario *self)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self)->preset;
  const ElectorConfig *config = elector_scenario_get_config (self);

  if (preset != NULL)
    return g_strdup (_ (preset->title));
  if (has_shortened_timeouts (config))
    /* Translators: %s is a product, like ZooKeeper */
    return g_strdup_printf (_ ("%s (shortened timeouts)"), _ (config->protocol->name));
  return g_strdup (_ (config->protocol->name));
}

guint32
elector_scenario_list_bugs (ElectorScenario *self)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self)->preset;
  const ElectorProtocol *protocol = elector_scenario_get_config (self)->protocol;
  guint32 bugs = 0;

  for (guint i = 0; i < protocol->n_rules; i++)
    {
      gboolean is_own = preset != NULL && g_strv_contains ((const char *const *) preset->rules, protocol->rules[i].id);

      for (guint k = 0; preset != NULL && k < preset->n_settings; k++)
        is_own |= g_strcmp0 (preset->settings[k].rule, protocol->rules[i].id) == 0;
      bugs |= (guint32) (elector_rule_is_bug (&protocol->rules[i]) && !is_own) << i;
    }
  return bugs;
}

gboolean
elector_preset_is_overridden (const ElectorPresetUse *use, const ElectorConfig *config, guint i)
{
  const char *id = use->preset->settings[i].parameter;
  int parameter = id != NULL ? elector_protocol_find_parameter (config->protocol, id) : -1;
  ElectorRange range = { 0 };

  if (parameter < 0)
    return FALSE;
  elector_preset_compute (use->preset, use->values, &config->protocol->parameters[parameter], &range);
  return range.low != config->parameters[parameter].low || range.high != config->parameters[parameter].high;
}

char *
elector_scenario_format_setting (ElectorScenario *self, guint i)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (self);
  const ElectorPresetSetting *setting = &use->preset->settings[i];
  const ElectorConfig *config = elector_scenario_get_config (self);
  g_autofree char *text = NULL;
  int index = 0;

  if (setting->rule != NULL)
    {
      index = elector_protocol_find_rule (config->protocol, setting->rule);
      return elector_preset_setting_format (setting, index >= 0 && elector_config_has_rule (config, (guint) index));
    }
  if (!elector_preset_is_overridden (use, config, i))
    return elector_preset_setting_format (setting, use->values[i]);
  index = elector_protocol_find_parameter (config->protocol, setting->parameter);
  text = elector_parameter_format (&config->protocol->parameters[index], &config->parameters[index]);
  if (config->protocol->parameters[index].is_range && strstr (text, "..") == NULL)
    return g_strconcat (text, "..", text, NULL); /* A single value would be read as the product's. */
  return g_steal_pointer (&text);
}

char *
elector_scenario_describe_settings (ElectorScenario *self)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (self);
  const ElectorConfig *config = elector_scenario_get_config (self);
  guint32 usual = elector_preset_list_read_rules (use->preset, config->protocol);
  g_autoptr (GString) list = g_string_new (NULL);

  if (use->preset == NULL)
    return NULL;
  for (guint i = 0; i < config->protocol->n_parameters; i++)
    {
      const ElectorParameter *parameter = &config->protocol->parameters[i];
      g_autofree char *value = elector_parameter_format (parameter, &config->parameters[i]);

      if (elector_preset_compute (use->preset, use->values, parameter, &(ElectorRange) { 0 }) != 0
          || !elector_parameter_is_default (parameter, &config->parameters[i]))
        g_string_append_printf (list, "%s%s=%s", list->len > 0 ? ", " : "", parameter->id, value);
    }
  for (guint i = 0; i < config->protocol->n_rules; i++)
    if (elector_config_has_rule (config, i) && (usual >> i & 1) == 0
        && !g_strv_contains ((const char *const *) use->preset->rules, config->protocol->rules[i].id))
      g_string_append_printf (list, ", %s", config->protocol->rules[i].id);
  /* Translators: the id of an algorithm, and a list of its parameters and options */
  return g_strdup_printf (_ ("In the model, that is %s with %s."), config->protocol->id, list->str);
}

char *
elector_scenario_describe_ignored (ElectorScenario *self)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (self);
  g_autoptr (GString) list = g_string_new (NULL);
  g_autoptr (GError) error = NULL;

  if (!elector_preset_check_modeled (use->preset, use->unmodeled, &error))
    return g_strdup (error->message);
  for (guint i = 0; use->ignored != 0 && i < use->preset->n_harmless; i++)
    if ((use->ignored >> i & 1) != 0)
      g_string_append_printf (list, "%s%s", list->len > 0 ? ", " : "", use->preset->ignored[i]);
  /* Translators: a list of settings */
  return list->len > 0 ? g_strdup_printf (_ ("The model ignores %s."), list->str) : NULL;
}

char *
elector_scenario_describe_fixed_timeout (ElectorScenario *self)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self)->preset;
  const ElectorConfig *config = elector_scenario_get_config (self);
  int index = elector_config_find_fixed_timeout (config);
  int setting =
      preset != NULL && index >= 0 ? elector_preset_find_setting (preset, config->protocol->parameters[index].id) : -1;
  g_autofree char *warning = elector_config_format_fixed_timeout (config);
  g_autofree char *value = NULL;

  if (setting < 0)
    return g_steal_pointer (&warning);
  value =
      elector_preset_setting_format (&preset->settings[setting], (double) config->parameters[index].low / ELECTOR_MSEC);
  /* Translators: a warning, a system like "etcd", and a setting with its value */
  return g_strdup_printf (_ ("%s For the setting of %s, write %s=%s."), warning, _ (preset->title),
                          preset->settings[setting].name, value);
}
