/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/preset.h"

#include "base/error.h"
#include "base/formula.h"
#include "base/spelling.h"
#include "base/units.h"
#include "elector-presets.h"
#include "protocols/registry.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define SETTING_GROUP "setting "
#define ROLE_GROUP "role "
#define LIMIT_GROUP "limit "
#define REFUSAL_GROUP "refusal "
#define UNCERTAIN_TRANSFER_GROUP "uncertain transfer"
#define ONLY_DEFAULT_GROUP "only-default"

/* --- Reading. The files are compiled in, so a mistake in one is a programming error. --- */

static const char *
get_text (GKeyFile *keys, const char *group, const char *key)
{
  g_autofree char *text = g_key_file_get_string (keys, group, key, NULL);

  return g_intern_string (text);
}

static GStrv
get_list (GKeyFile *keys, const char *group, const char *key, const char *fallback)
{
  const char *text = get_text (keys, group, key);

  return g_strsplit (text != NULL ? text : fallback, ";", -1);
}

/* Returns 0 if the key is missing. */
static ElectorTime
get_duration (GKeyFile *keys, const char *group, const char *key)
{
  const char *text = get_text (keys, group, key);
  ElectorTime duration = 0;

  if (text != NULL && !elector_parse_duration (text, &duration, NULL))
    g_error ("%s=%s is no duration", key, text);
  return duration;
}

static void
read_setting (ElectorSystemPreset *self, const char *group)
{
  ElectorPresetSetting *setting = &self->settings[self->n_settings];
  const char *symbol = get_text (self->keys, group, "symbol");

  g_assert (self->n_settings < ELECTOR_PRESET_SETTINGS_MAX);
  self->symbols[self->n_settings++] = *(symbol != NULL ? symbol : "_");
  *setting = (ElectorPresetSetting) {
    .name = g_intern_string (group + strlen (SETTING_GROUP)),
    .summary = get_text (self->keys, group, "summary"),
    .default_value = get_text (self->keys, group, "default"),
    .minimum = get_text (self->keys, group, "minimum"),
    .unit = get_text (self->keys, group, "unit"),
    .aliases = get_list (self->keys, group, "aliases", ""),
    .parameter = get_text (self->keys, group, "parameter"),
    .logged_as = get_text (self->keys, group, "logged-as"),
    .rule = get_text (self->keys, group, "rule"),
    .words = { get_list (self->keys, group, "off", "false;no;off;0"),
               get_list (self->keys, group, "on", "true;yes;on;1") },
  };
  setting->shows_unit = setting->unit != NULL && g_str_has_suffix (setting->default_value, setting->unit);
}

static void
read_role (ElectorSystemPreset *self, const char *group)
{
  static const char *const names[] = { "votes", "stores", "leads", "one-process", "delayed", "broker" };
  g_auto (GStrv) traits = get_list (self->keys, group, "traits", "");
  ElectorPresetRole *role = &self->roles[self->n_roles++];

  g_assert (self->n_roles <= ELECTOR_PRESET_ROLES_MAX);
  *role = (ElectorPresetRole) {
    .id = g_intern_string (group + strlen (ROLE_GROUP)),
    .singular = get_text (self->keys, group, "singular"),
    .plural = get_text (self->keys, group, "plural"),
    .aliases = get_list (self->keys, group, "aliases", ""),
    .letters = get_text (self->keys, group, "letters"),
    .replication_factor = (guint) g_key_file_get_integer (self->keys, group, "replication-factor", NULL),
    .assumes = { get_text (self->keys, group, "assumes"), get_text (self->keys, group, "assumes-plural") },
    .if_several = get_text (self->keys, group, "if-several"),
  };
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    role->traits |= g_strv_contains ((const char *const *) traits, names[i]) ? 1U << i : 0;
}

static void
read_limit (ElectorSystemPreset *self, const char *group)
{
  guint n = g_strv_length (self->limits);

  self->limits = g_renew (char *, self->limits, n + 2);
  self->limits[n] = g_key_file_get_string (self->keys, group, "because", NULL);
  self->limits[n + 1] = NULL;
}

static void
read_ignored (ElectorSystemPreset *self)
{
  g_auto (GStrv) harmless = get_list (self->keys, "preset", "ignored", "");
  g_auto (GStrv) others = g_key_file_get_keys (self->keys, ONLY_DEFAULT_GROUP, NULL, NULL);
  g_autoptr (GStrvBuilder) all = g_strv_builder_new ();

  g_strv_builder_addv (all, (const char **) harmless);
  if (others != NULL)
    g_strv_builder_addv (all, (const char **) others);
  self->ignored = g_strv_builder_end (all);
  self->n_harmless = g_strv_length (harmless);
  g_assert (g_strv_length (self->ignored) <= ELECTOR_PRESET_IGNORED_MAX);
}

static ElectorSystemPreset *
read_preset (const char *id)
{
  g_autofree char *path = g_strconcat ("/org/elector/Elector/presets/", id, ".preset", NULL);
  g_autoptr (GBytes) data = g_resource_lookup_data (elector_presets_get_resource (), path, 0, NULL);
  ElectorSystemPreset *self = g_new (ElectorSystemPreset, 1);
  GKeyFile *keys = g_key_file_new ();
  g_auto (GStrv) groups = NULL;

  if (!g_key_file_load_from_bytes (keys, data, G_KEY_FILE_NONE, NULL))
    g_error ("%s is no key file", path);
  *self = (ElectorSystemPreset) {
    .id = g_intern_string (id),
    .title = get_text (keys, "preset", "title"),
    .summary = get_text (keys, "preset", "summary"),
    .algorithm = get_text (keys, "preset", "algorithm"),
    .vocabulary = get_text (keys, "preset", "vocabulary"),
    .rules = get_list (keys, "preset", "rules", ""),
    .added_rules = g_key_file_get_keys (keys, "added-rules", NULL, NULL),
    .delay = get_text (keys, "preset", "delay"),
    .connection_timeout = get_duration (keys, "preset", "connection-timeout"),
    .n_servers = (guint) g_key_file_get_integer (keys, "preset", "servers", NULL),
    .campaigns = g_key_file_get_boolean (keys, "preset", "campaigns", NULL),
    .load = get_text (keys, "preset", "load"),
    .limits = get_list (keys, "preset", "limits", ""),
    .max_voters = (guint) g_key_file_get_integer (keys, "preset", "max-voters", NULL),
    .max_members = (guint) g_key_file_get_integer (keys, "preset", "max-members", NULL),
    .other_roles = get_text (keys, "preset", "other-roles"),
    .scope = get_text (keys, "preset", "scope"),
    .counted = get_text (keys, "preset", "counted"),
    .without_servers = get_text (keys, "preset", "without-servers"),
    .hint = get_text (keys, "preset", "hint"),
    .prefixes = get_list (keys, "preset", "prefixes", ""),
    .keys = keys,
  };
  read_ignored (self);
  self->n_general_limits = g_strv_length (self->limits);
  groups = g_key_file_get_groups (keys, NULL);
  for (guint i = 0; groups[i] != NULL; i++)
    if (g_str_has_prefix (groups[i], SETTING_GROUP))
      read_setting (self, groups[i]);
    else if (g_str_has_prefix (groups[i], ROLE_GROUP))
      read_role (self, groups[i]);
    else if (g_str_has_prefix (groups[i], LIMIT_GROUP))
      read_limit (self, groups[i]);
  return self;
}

static gpointer
read_all (gpointer data)
{
  g_auto (GStrv) ids = g_strsplit (ELECTOR_PRESETS, ", ", -1);
  GPtrArray *presets = g_ptr_array_new ();

  for (guint i = 0; ids[i] != NULL; i++)
    g_ptr_array_add (presets, read_preset (ids[i]));
  return presets;
}

const ElectorSystemPreset *
elector_preset_get (guint i)
{
  static GOnce once = G_ONCE_INIT;
  const GPtrArray *presets = g_once (&once, read_all, NULL);

  return i < presets->len ? presets->pdata[i] : NULL;
}

/* --- Names --- */

const ElectorSystemPreset *
elector_preset_find (const char *name, GError **error)
{
  for (guint i = 0; elector_preset_get (i) != NULL; i++)
    if (elector_spelling_is_same_name (elector_preset_get (i)->id, name))
      return elector_preset_get (i);
  elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("there is no preset “%s” (the presets are %s)"), name,
                  ELECTOR_PRESETS);
  return NULL;
}

/* Refuses an algorithm that is named beside a preset with another one. */
gboolean
elector_preset_check_algorithm (const ElectorSystemPreset *self, const char *id, GError **error)
{
  return elector_spelling_is_same_name (self->algorithm, id) || elector_spelling_is_same_name (self->id, id)
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the preset %s has its own algorithm, %s; leave “%s” out"),
                            self->id, self->algorithm, id);
}

/* Returns what follows word at the start of text, or NULL. Case and punctuation do not count, because a product spells
 * one setting differently in its flags, its files and its environment variables. */
static const char *
skip_word (const char *text, const char *word)
{
  for (;; text++, word++)
    {
      text += strspn (text, "-_. ");
      word += strspn (word, "-_. ");
      if (*word == '\0')
        return text;
      if (g_ascii_tolower (*text) != g_ascii_tolower (*word))
        return NULL;
    }
}

static gboolean
is_name (const ElectorSystemPreset *self, const char *typed, const char *name)
{
  for (guint i = 0; self->prefixes[i] != NULL; i++)
    {
      const char *rest = skip_word (typed, self->prefixes[i]);

      if (rest != NULL && g_strcmp0 (skip_word (rest, name), "") == 0)
        return TRUE;
    }
  return g_strcmp0 (skip_word (typed, name), "") == 0;
}

static int
find_name (const ElectorSystemPreset *self, const char *typed, char **names)
{
  for (int i = 0; names[i] != NULL; i++)
    if (is_name (self, typed, names[i]))
      return i;
  return -1;
}

static gboolean
is_listed (const ElectorSystemPreset *self, const char *group, const char *key, const char *name)
{
  g_auto (GStrv) names = get_list (self->keys, group, key, "");

  return find_name (self, name, names) >= 0;
}

static gboolean
is_role_name (const char *typed, const char *name)
{
  const char *rest = skip_word (typed, name);

  return rest != NULL && g_regex_match_simple ("^(member|node)?s?$", rest, G_REGEX_CASELESS, 0);
}

/* Returns an index, or -1. Plurals count too. */
int
elector_preset_find_role (const ElectorSystemPreset *self, const char *name)
{
  for (int i = 0; i < (int) self->n_roles; i++)
    {
      if (is_role_name (name, self->roles[i].id))
        return i;
      for (char **alias = self->roles[i].aliases; *alias != NULL; alias++)
        if (is_role_name (name, *alias))
          return i;
    }
  return -1;
}

/* Returns the translated note on a failure of the forecast, or NULL. With a note, *is_bound says whether the product's
 * outage is at least as long as the model's. */
const char *
elector_preset_find_limit (const ElectorSystemPreset *self, const char *failure, gboolean *is_bound)
{
  g_auto (GStrv) groups = g_key_file_get_groups (self->keys, NULL);

  for (guint i = 0; groups[i] != NULL; i++)
    if (is_listed (self, groups[i], "failures", failure))
      {
        *is_bound = !g_key_file_get_boolean (self->keys, groups[i], "may-be-shorter", NULL);
        return _ (get_text (self->keys, groups[i], "because"));
      }
  return NULL;
}

/* Returns a translated sentence on why the product gets no time with these bits of ElectorUncertainty, or NULL. */
static const char *
explain_uncertainty (const ElectorSystemPreset *self, guint uncertainties)
{
  const char *transfer = NULL;

  if ((uncertainties & 1u << ELECTOR_UNCERTAIN_RECONNECTION) != 0)
    return _ ("The recovery time is unknown: it depends on when this product replaces a connection that packet loss "
              "has stalled, which is not modeled.");
  if ((uncertainties & 1u << ELECTOR_UNCERTAIN_TRANSFER) != 0)
    transfer = get_text (self->keys, UNCERTAIN_TRANSFER_GROUP, "because");
  return transfer != NULL ? _ (transfer) : NULL;
}

/* Whether a group is a limit that concerns a time with these bits of ElectorCause. */
static gboolean
limit_applies (const ElectorSystemPreset *self, const char *group, guint causes, ElectorTimeEnd end)
{
  /* These are also the ids of a forecast's rows. */
  static const char *const failures[ELECTOR_N_CAUSES] = {
    [ELECTOR_CAUSE_LEADER_STOPPED] = "leader-stopped", [ELECTOR_CAUSE_LEADER_KILLED] = "leader-killed",
    [ELECTOR_CAUSE_LEADER_LOST] = "leader-lost",       [ELECTOR_CAUSE_LEADER_ISOLATED] = "leader-isolated",
    [ELECTOR_CAUSE_FOLLOWER_LOST] = "follower-lost",   [ELECTOR_CAUSE_SERVER_LOST] = "server-lost",
  };

  if (!g_str_has_prefix (group, LIMIT_GROUP))
    return FALSE;
  if (end == ELECTOR_END_ELECTION && g_key_file_get_boolean (self->keys, group, "after-election", NULL))
    return FALSE;
  /* A lost follower can hold up writes, but it costs no election. */
  if (end == ELECTOR_END_ELECTION)
    causes &= ~(1u << ELECTOR_CAUSE_FOLLOWER_LOST);
  for (guint i = 0; i < ELECTOR_N_CAUSES; i++)
    if ((causes >> i & 1) != 0 && is_listed (self, group, "failures", failures[i]))
      return TRUE;
  return FALSE;
}

static ElectorValidity
apply_limits (const ElectorSystemPreset *self, guint causes, ElectorTimeEnd end)
{
  g_auto (GStrv) groups = g_key_file_get_groups (self->keys, NULL);
  g_autoptr (GString) note = g_string_new (NULL);
  ElectorValidity validity = { 0 };

  for (guint i = 0; groups[i] != NULL; i++)
    if (limit_applies (self, groups[i], causes, end))
      {
        validity.is_bound |= !g_key_file_get_boolean (self->keys, groups[i], "may-be-shorter", NULL);
        g_string_append_printf (note, "%s%s", note->len > 0 ? " " : "",
                                _ (get_text (self->keys, groups[i], "because")));
      }
  if (note->len > 0)
    validity.note = g_intern_string (note->str);
  return validity;
}

/* Says what a time of the model means for the product. self may be NULL: a plain algorithm makes no claim about a real
 * system. */
ElectorValidity
elector_preset_qualify (const ElectorSystemPreset *self, ElectorCircumstances circumstances, ElectorTimeEnd end)
{
  const char *unknown = self != NULL ? explain_uncertainty (self, circumstances.uncertainties) : NULL;

  if (unknown != NULL)
    return (ElectorValidity) { .is_unknown = TRUE, .note = g_intern_string (unknown) };
  if (self == NULL || circumstances.causes == 0)
    return (ElectorValidity) { 0 };
  return apply_limits (self, circumstances.causes, end);
}

/* Whether a setting of the product is its number of members. */
gboolean
elector_preset_counts_members (const ElectorSystemPreset *self, const char *name)
{
  return is_listed (self, "preset", "members", name);
}

/* Whether a setting makes members unequal. Its name may have a member's number, as in "members[2].votes". */
gboolean
elector_preset_weighs_members (const ElectorSystemPreset *self, const char *name)
{
  g_auto (GStrv) words = g_strsplit_set (name, ".[]", -1);

  for (guint i = 0; words[i] != NULL; i++)
    if (is_listed (self, "preset", "weights", words[i]))
      return TRUE;
  return FALSE;
}

/* These three return an index, or -1. A setting is also found by the parameter that it stands for. */

int
elector_preset_find_setting (const ElectorSystemPreset *self, const char *name)
{
  for (guint i = 0; i < self->n_settings; i++)
    {
      const ElectorPresetSetting *setting = &self->settings[i];

      if (is_name (self, name, setting->name) || find_name (self, name, setting->aliases) >= 0
          || (setting->parameter != NULL && elector_spelling_is_same_name (name, setting->parameter)))
        return (int) i;
    }
  return -1;
}

int
elector_preset_find_logged (const ElectorSystemPreset *self, const char *logged_as)
{
  for (guint i = 0; i < self->n_settings; i++)
    if (g_strcmp0 (self->settings[i].logged_as, logged_as) == 0)
      return (int) i;
  return -1;
}

int
elector_preset_find_ignored (const ElectorSystemPreset *self, const char *name)
{
  return find_name (self, name, self->ignored);
}

/* Returns the preset whose product has this setting, unless the model uses the same name; or NULL. */
const ElectorSystemPreset *
elector_preset_find_owner (const char *setting)
{
  for (guint i = 0; elector_preset_get (i) != NULL; i++)
    {
      const ElectorSystemPreset *self = elector_preset_get (i);
      int index = elector_preset_find_setting (self, setting);
      const ElectorPresetSetting *found = &self->settings[MAX (index, 0)];
      const char *id = found->rule != NULL ? found->rule : found->parameter;

      if (index >= 0 && (id == NULL || !(g_str_equal (id, found->name) || elector_spelling_is_same_name (id, setting))))
        return self;
    }
  return NULL;
}

/* Whether an option of the algorithm is on with the product's default settings. */
static gboolean
has_rule (const ElectorSystemPreset *self, const char *id)
{
  for (const ElectorPresetSetting *setting = self->settings; setting < self->settings + self->n_settings; setting++)
    if (g_strcmp0 (setting->rule, id) == 0)
      return g_strv_contains ((const char *const *) setting->words[TRUE], setting->default_value);
  return g_strv_contains ((const char *const *) self->rules, id);
}

/* Returns the options of reads that a product has by default, as bits; none if self is NULL. */
guint32
elector_preset_list_read_rules (const ElectorSystemPreset *self, const ElectorProtocol *protocol)
{
  guint32 rules = 0;

  for (guint i = 0; self != NULL && i < protocol->n_rules; i++)
    if (protocol->rules[i].is_for_reads && has_rule (self, protocol->rules[i].id))
      rules |= 1U << i;
  return rules;
}

/* Returns the ELECTOR_SIMULATOR_REVISION in which the preset gained one of its added_rules. */
guint
elector_preset_get_rule_revision (const ElectorSystemPreset *self, const char *id)
{
  return (guint) g_key_file_get_integer (self->keys, "added-rules", id, NULL);
}

/* Whether a setting concerns only reads, and so has no bearing on outages. */
gboolean
elector_preset_is_for_reads (const ElectorSystemPreset *self, guint setting)
{
  const char *id = self->settings[setting].rule;
  const ElectorProtocol *protocol = id != NULL ? elector_registry_find_protocol (self->algorithm) : NULL;

  return protocol != NULL && protocol->rules[elector_protocol_find_rule (protocol, id)].is_for_reads;
}

/* --- Values --- */

static gboolean
parse_switch (const ElectorPresetSetting *self, const char *text, double *value, GError **error)
{
  g_autofree char *word = g_ascii_strdown (text, -1);
  gboolean is_on = g_strv_contains ((const char *const *) self->words[TRUE], word);

  *value = is_on;
  return is_on || g_strv_contains ((const char *const *) self->words[FALSE], word)
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the model takes %s or %s for %s, not “%s”"),
                            self->words[TRUE][0], self->words[FALSE][0], self->name, text);
}

/* Also reads Go's minutes, as in "1m" and "1m30s", for a product that writes units. */
static gboolean
parse_duration (const ElectorPresetSetting *self, const char *text, ElectorTime *duration)
{
  gsize n_digits = strspn (text, "0123456789");
  const char *rest = text + n_digits;
  ElectorTime minutes = 0;

  if (self->shows_unit && n_digits >= 1 && n_digits <= 4 && rest[0] == 'm' && !g_ascii_isalpha (rest[1]))
    {
      minutes = g_ascii_strtoll (text, NULL, 10);
      text = rest[1] != '\0' ? rest + 1 : "0";
    }
  if (!elector_parse_interval (text, duration, NULL))
    return FALSE;
  *duration += minutes * 60 * ELECTOR_SEC;
  return TRUE;
}

static double
get_unit (const ElectorPresetSetting *self)
{
  return g_strcmp0 (self->unit, "s") == 0 ? 1000 : 1;
}

/* Reads a duration in milliseconds, a count, or a switch as 0 or 1. Errors: ELECTOR_ERROR. */
gboolean
elector_preset_setting_parse (const ElectorPresetSetting *self, const char *text, double *value, GError **error)
{
  g_autofree char *plain = elector_spelling_normalize (text);
  gboolean is_negative = *plain == '-';
  gint64 number = 0;

  if (self->rule != NULL)
    return parse_switch (self, plain, value, error);
  if (g_ascii_string_to_signed (plain, 10, G_MININT64, G_MAXINT64, &number, NULL))
    {
      *value = (double) number * get_unit (self);
      return TRUE;
    }
  if (self->unit == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s takes a whole number, like %s, not “%s”"), self->name,
                           self->default_value, plain);
  if (parse_duration (self, plain + is_negative, &number))
    {
      *value = (double) (is_negative ? -number : number) / ELECTOR_MSEC;
      if (self->shows_unit || fmod (*value, get_unit (self)) == 0)
        return TRUE;
    }
  if (g_regex_match_simple ("^\\d+,\\d{3}", plain, 0, 0))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s: write “%s” without the comma"), self->name, plain);
  if (self->shows_unit)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s takes a duration, like %s, not “%s”"), self->name,
                           self->default_value, plain);
  /* Translators: the name of a setting, "ms" or "s", an example, and what was typed */
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s takes a whole number of %s, like %s, not “%s”"),
                         self->name, self->unit, self->default_value, plain);
}

char *
elector_preset_setting_format (const ElectorPresetSetting *self, double value)
{
  char number[G_ASCII_DTOSTR_BUF_SIZE];

  if (self->rule != NULL)
    return g_strdup (self->words[value != 0][0]);
  g_ascii_formatd (number, sizeof number, "%.15g", value / get_unit (self));
  return g_strconcat (number, self->shows_unit ? self->unit : NULL, NULL);
}

/* A switch that is not a Boolean is titled with what it turns on, like "acks=1". */
char *
elector_preset_setting_format_title (const ElectorPresetSetting *self)
{
  if (self->rule != NULL && !g_str_equal (self->words[TRUE][0], "true"))
    return g_strconcat (self->name, "=", self->words[TRUE][0], NULL);
  if (self->unit != NULL && !self->shows_unit && !g_str_has_suffix (self->name, ".ms"))
    return g_strdup_printf ("%s (%s)", self->name, self->unit);
  return g_strdup (self->name);
}

/* Gives a typed value the product's spelling, because a bundled scenario reads "election-timeout=5s" as the model's own
 * fixed timeout. Anything else is passed on: it is a range, or will be refused. self may be NULL. */
char *
elector_preset_setting_respell (const ElectorPresetSetting *self, const char *text)
{
  g_autofree char *typed = g_strstrip (g_strdup (text));
  double value = 0;

  if (self != NULL && self->rule == NULL && elector_preset_setting_parse (self, typed, &value, NULL))
    return elector_preset_setting_format (self, value);
  return g_steal_pointer (&typed);
}

/* --- Settings that the model lacks --- */

/* Whether the model is right for a value of self->ignored[ignored]. */
gboolean
elector_preset_models_value (const ElectorSystemPreset *self, guint ignored, const char *text)
{
  const char *usual = get_text (self->keys, ONLY_DEFAULT_GROUP, self->ignored[ignored]);
  g_autofree char *plain = elector_spelling_normalize (text);
  ElectorPresetSetting setting = { .name = self->ignored[ignored], .default_value = usual };
  gboolean is_on = FALSE;
  double typed = 0, wanted = 0;

  if (usual == NULL)
    return TRUE;
  if (g_ascii_isalpha (*usual))
    return elector_parse_boolean (plain, &is_on) && is_on == g_str_equal (usual, "true");
  setting.unit = strpbrk (usual, "ms");
  return elector_preset_setting_parse (&setting, plain, &typed, NULL)
         && elector_preset_setting_parse (&setting, usual, &wanted, NULL) && typed == wanted;
}

/* Refuses the first of the settings in ElectorPresetUse.unmodeled. Errors: ELECTOR_ERROR. */
gboolean
elector_preset_check_modeled (const ElectorSystemPreset *self, guint32 unmodeled, GError **error)
{
  const char *name = NULL;

  if (unmodeled == 0)
    return TRUE;
  name = self->ignored[g_bit_nth_lsf (unmodeled, -1)];
  if (elector_preset_weighs_members (self, name))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, "%s: %s", name, elector_preset_describe_weights ());
  return elector_refuse (error, ELECTOR_ERROR_RANGE,
                         _ ("%s is not modeled, and another value than its default, %s, could change the answer"), name,
                         get_text (self->keys, ONLY_DEFAULT_GROUP, name));
}

/* Returns translated sentences that list them all. */
char *
elector_preset_describe_ignored (const ElectorSystemPreset *self)
{
  g_autoptr (GString) harmless = g_string_new (NULL);
  g_autoptr (GString) others = g_string_new (NULL);
  GString *text = g_string_new (NULL);

  for (guint i = 0; self->ignored[i] != NULL; i++)
    if (i < self->n_harmless)
      g_string_append_printf (harmless, "%s%s", i > 0 ? ", " : "", self->ignored[i]);
    else
      g_string_append_printf (others, "%s%s=%s", others->len > 0 ? ", " : "", self->ignored[i],
                              get_text (self->keys, ONLY_DEFAULT_GROUP, self->ignored[i]));
  if (others->len > 0) /* Translators: a list of settings with their values */
    g_string_append_printf (text, _ ("The model holds only for these defaults: %s."), others->str);
  if (harmless->len > 0)
    g_string_append_printf (g_string_append (text, text->len > 0 ? " " : ""), _ ("The model ignores %s."),
                            harmless->str);
  return g_string_free (text, FALSE);
}

/* A translated sentence on arbiters and weights. */
const char *
elector_preset_describe_weights (void)
{
  return _ ("Priorities and weights are not modeled. For arbiters, observers and other roles, use "
            "“elector-cli forecast” with --members, like --members=\"2 data, 1 arbiter\".");
}

/* --- Formulas --- */

/* Adds the settings that the formula reads to *used. */
static double
evaluate (const ElectorSystemPreset *self, const char *formula, const double *values, guint32 *used)
{
  double value = 0;

  if (!elector_formula_evaluate_with (formula, self->symbols, values, used, &value, NULL))
    g_error ("the preset %s has a bad formula: %s", self->id, formula);
  return value;
}

static gboolean
refuse (const ElectorSystemPreset *self, const double *values, guint32 settings, const char *reason, GError **error)
{
  g_autoptr (GString) list = g_string_new (NULL);

  for (guint i = 0; i < self->n_settings; i++)
    if ((settings >> i & 1) != 0)
      {
        g_autofree char *value = elector_preset_setting_format (&self->settings[i], values[i]);

        g_string_append_printf (list, "%s%s=%s", list->len > 0 ? ", " : "", self->settings[i].name, value);
      }
  /* Translators: a system like "etcd", its settings, and the reason */
  return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s would refuse %s: %s"), _ (self->title), list->str, reason);
}

static gboolean
check_minimum (const ElectorSystemPreset *self, const double *values, guint i, GError **error)
{
  const ElectorPresetSetting *setting = &self->settings[i];
  g_autofree char *reason = NULL;
  double minimum = 0;

  if (setting->minimum == NULL || !elector_preset_setting_parse (setting, setting->minimum, &minimum, NULL)
      || values[i] >= minimum)
    return TRUE;
  reason = g_strdup_printf (_ ("it must be at least %s"), setting->minimum);
  return refuse (self, values, 1U << i, reason, error);
}

static gboolean
holds (const ElectorSystemPreset *self, const char *condition, const double *values, guint32 *used)
{
  g_auto (GStrv) sides = g_strsplit (condition, "<", 2);
  gboolean allows_equal = *sides[1] == '=';
  double left = evaluate (self, sides[0], values, used);
  double right = evaluate (self, sides[1] + allows_equal, values, used);

  return allows_equal ? left <= right : left < right;
}

/* Applies the preset's minimums and refusals. On failure, *blamed has the settings concerned. A condition counts if it
 * reads a changed setting and no unknown one. Errors: ELECTOR_ERROR. */
gboolean
elector_preset_check (const ElectorSystemPreset *self, const double *values, guint32 changed, guint32 unknown,
                      guint32 *blamed, GError **error)
{
  g_auto (GStrv) groups = g_key_file_get_groups (self->keys, NULL);

  for (guint i = 0; i < self->n_settings; i++)
    {
      *blamed = changed & 1U << i;
      if (*blamed != 0 && !check_minimum (self, values, i, error))
        return FALSE;
    }
  for (guint i = 0; groups[i] != NULL; i++)
    {
      *blamed = 0;
      if (g_str_has_prefix (groups[i], REFUSAL_GROUP)
          && holds (self, get_text (self->keys, groups[i], "if"), values, blamed) && (*blamed & changed) != 0
          && (*blamed & unknown) == 0)
        return refuse (self, values, *blamed, _ (get_text (self->keys, groups[i], "because")), error);
    }
  return TRUE;
}

/* Computes a parameter, which may be beyond its limits. Returns the settings that it depends on; if there are none,
 * range is unchanged. */
guint32
elector_preset_compute (const ElectorSystemPreset *self, const double *values, const ElectorParameter *parameter,
                        ElectorRange *range)
{
  const char *text = get_text (self->keys, "model", parameter->id);
  g_auto (GStrv) ends = g_strsplit (text != NULL ? text : "", "..", 2);
  double unit = parameter->is_number ? ELECTOR_PER_MILLION : ELECTOR_MSEC;
  guint32 used = 0;

  for (guint i = 0; ends[i] != NULL; i++)
    {
      double value = evaluate (self, ends[i], values, &used) * unit;

      range->high = llround (fmin (fmax (value, 0), 2.0 * ELECTOR_MAX_DURATION));
      if (i == 0)
        range->low = range->high;
    }
  return used;
}
