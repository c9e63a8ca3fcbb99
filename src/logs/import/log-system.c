/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/log-system.h"

#include "base/error.h"
#include "base/key-reader.h"
#include "base/units.h"
#include "core/parameter.h"
#include "protocols/registry.h"
#include "run/elector-library.h"
#include "run/scenario-preset.h"
#include "run/elector-library.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define SUFFIX ".format"
#define FORMAT_GROUP "Format"
#define PRODUCT_PREFIX "Product "

static const char *const event_names[ELECTOR_N_FACT_KINDS + 1] = {
  [ELECTOR_FACT_NONE] = "none",
  [ELECTOR_FACT_NAME] = "name",
  [ELECTOR_FACT_MEMBER] = "member",
  [ELECTOR_FACT_SETTING] = "setting",
  [ELECTOR_FACT_MONITOR] = "monitor",
  [ELECTOR_FACT_REPLICA_LOST] = "replica-lost",
  [ELECTOR_FACT_REPLICATING] = "replicating",
  [ELECTOR_FACT_SYNCHRONOUS] = "synchronous",
  [ELECTOR_FACT_START] = "start",
  [ELECTOR_FACT_SIGNAL] = "signal",
  [ELECTOR_FACT_STOP] = "stop",
  [ELECTOR_FACT_DIED] = "died",
  [ELECTOR_FACT_TIMEOUT] = "timeout",
  [ELECTOR_FACT_ROLE] = "role",
  [ELECTOR_FACT_ANSWER] = "answer",
  [ELECTOR_FACT_VOTE] = "vote",
  [ELECTOR_FACT_NEWER] = "newer",
  [ELECTOR_FACT_LEADER] = "leader",
  [ELECTOR_FACT_LOST] = "lost",
  [ELECTOR_FACT_NO_LEADER] = "no-leader",
  [ELECTOR_FACT_ALONE] = "alone",
  [ELECTOR_FACT_HAND_OVER] = "hand-over",
  [ELECTOR_FACT_TAKE_OVER] = "take-over",
  [ELECTOR_FACT_SILENT] = "silent",
  [ELECTOR_FACT_REACHABLE] = "reachable",
  [ELECTOR_FACT_SLOW_DISK] = "slow-disk",
  [ELECTOR_FACT_LATE_HEARTBEAT] = "late-heartbeat",
  [ELECTOR_FACT_PAUSE] = "pause",
  [ELECTOR_FACT_RENEWAL_FAILED] = "renewal-failed",
  [ELECTOR_FACT_CLOCK] = "clock",
  [ELECTOR_FACT_RESTARTED] = "restarted",
  [ELECTOR_FACT_PEER_STOPPED] = "peer-stopped",
  [ELECTOR_FACT_BLOCKED] = "blocked",
  [ELECTOR_FACT_ROLLBACK] = "rollback",
  [ELECTOR_FACT_ERROR] = "error",
  [ELECTOR_FACT_LED] = "led",
  [ELECTOR_FACT_DISCONNECTED] = "disconnected",
};

static const char *const election_names[] = { "vote", "lock", "monitor", NULL };

/* In the order of ElectorCapture, ElectorTimerSetting and ElectorFactFlags. */
static const char *const capture_names[] = {
  "node",     "address",    "port",           "name",         "peer",      "peeraddress", "previous",  "group",
  "term",     "duration",   "voters",         "version",      "reason",    "ownterm",     "namespace", "tick",
  "replicas", "monitor",    "monitoraddress", "quorum",       "timeout",   "heartbeat",   "deadline",  "prevote",
  "yes",      "pre",        "loyal",          "asking",       "candidate", "leader",      "wanted",    "ending",
  "refused",  "immediate",  "taken",          "observer",     "unrenewed", "tentative",   "bootstrap", "done",
  "held",     "unread",     "attempt",        "reconfigured", "removed",   "won",         "promoted",  "follower",
  "reply",    "peerabsent", "startsleading",  "emptysync",
};

G_STATIC_ASSERT (G_N_ELEMENTS (capture_names) == ELECTOR_N_CAPTURES);

const char *
elector_capture_get_name (ElectorCapture capture)
{
  return capture_names[capture];
}

static void
free_product (gpointer data)
{
  ElectorProduct *self = data;

  g_free (self->name);
  g_strfreev (self->timeout_options);
  g_free (self->set_with);
  g_strfreev (self->services);
  g_free (self);
}

static void
free_pattern (gpointer data)
{
  ElectorPattern *self = data;

  g_free (self->name);
  g_free (self->literal);
  g_free (self->message);
  g_free (self->id);
  g_free (self->reason);
  g_free (self->unsupported);
  g_clear_pointer (&self->regex, g_regex_unref);
  g_clear_pointer (&self->each_voter, g_regex_unref);
  g_free (self);
}

void
elector_log_system_free (ElectorLogSystem *self)
{
  g_free (self->id);
  g_free (self->vocabulary);
  g_clear_object (&self->preset);
  g_strfreev (self->settings);
  g_strfreev (self->rules);
  g_free (self->pre_vote_option);
  g_free (self->pre_vote_since);
  g_free (self->deadline_since);
  g_strfreev (self->literals);
  g_strfreev (self->names);
  g_strfreev (self->companions);
  g_strfreev (self->routine_fields);
  g_free (self->dump);
  g_clear_pointer (&self->topic, g_regex_unref);
  g_clear_pointer (&self->process_id, g_regex_unref);
  g_ptr_array_unref (self->products);
  g_ptr_array_unref (self->patterns);
  g_ptr_array_unref (self->warnings);
  g_free (self);
}

const char *
elector_log_system_get_name (const ElectorLogSystem *self)
{
  return ((const ElectorProduct *) self->products->pdata[0])->name;
}

/* Whether any pattern of the system yields facts of a kind that can have these flags. */
gboolean
elector_log_system_logs (const ElectorLogSystem *self, ElectorFactKind kind, guint flags)
{
  for (guint i = 0; i < self->patterns->len; i++)
    {
      const ElectorPattern *pattern = self->patterns->pdata[i];

      /* A transfer that is part of a shutdown counts only if it is asked for. */
      if (pattern->kind == kind
          && (pattern->captures >> ELECTOR_CAPTURE_FLAGS & (flags | ELECTOR_FACT_IS_ENDING)) == flags)
        return TRUE;
    }
  return FALSE;
}

/* Initializes parts with the system's model and its default settings. The system must have a model. */
gboolean
elector_log_system_set_up (const ElectorLogSystem *self, guint n_nodes, ElectorScenarioParts *parts, GError **error)
{
  elector_scenario_parts_init (parts, self->protocol, n_nodes);
  if (self->preset != NULL)
    {
      const ElectorConfig *config = elector_scenario_get_config (self->preset);

      memcpy (parts->config.parameters, config->parameters, sizeof config->parameters);
      parts->config.rules = config->rules;
      parts->network = *elector_scenario_get_network (self->preset);
      parts->use = *elector_scenario_get_preset (self->preset);
      parts->use.is_complete = FALSE; /* "Settings" has the model's parameters. */
    }
  for (guint i = 0; self->settings[i] != NULL; i++)
    {
      g_auto (GStrv) setting = g_strsplit (self->settings[i], "=", 2);

      if (setting[0] != NULL
          && !elector_scenario_parts_set (parts, setting[0], setting[1] != NULL ? setting[1] : "", error))
        return FALSE;
    }
  for (guint i = 0; self->rules[i] != NULL; i++)
    if (!elector_scenario_parts_set_rule (parts, self->rules[i] + (*self->rules[i] == '-'), *self->rules[i] != '-',
                                          error))
      return FALSE;
  return TRUE;
}

/* --- Keys --- */

#define PRODUCT_KEYS \
  "DefaultTimeout", "DefaultHeartbeat", "DefaultDeadline", "Timeout", "MaxTimeout", "SetWith", "Services"
#define FORMAT_KEYS \
  "Name", "Id", "Election", "FirstTerm", "Layer", "Protocol", "Settings", "Rules", "Vocabulary", "PreVote", \
      "PreVoteSince", "DeadlineSince", "Lines", "Topic", "Names", "Companions", "RoutineFields", "Dump", "ProcessId", \
      "ForcedStepDown", "SilentStop", "FixedMembers", "Preset", PRODUCT_KEYS
#define PATTERN_KEYS \
  "Event", "Contains", "Match", "Example", "Generic", "Companion", "Unsupported", "Product", "Continues", "Unit", \
      "EachVoter", "DecimalVoters", "Reason", "Message", "Proves"

static const char *const product_keys[] = { PRODUCT_KEYS, NULL };
static const char *const format_keys[] = { FORMAT_KEYS, NULL };
static const char *const pattern_keys[] = { PATTERN_KEYS, NULL };
static const char *const all_keys[] = { PATTERN_KEYS, FORMAT_KEYS, NULL };

/* In these, "#" and quotation marks are text. */
static const char *const verbatim_keys[] = {
  "Contains", "Match",   "Example", "Topic",       "EachVoter", "Lines",   "Name", "Reason",
  "Timeout",  "PreVote", "SetWith", "Unsupported", "Product",   "Message", "Dump", NULL,
};

static const ElectorKeyDialect dialect = { .keys = all_keys, .verbatim_keys = verbatim_keys };

/* A format that is being read. After an error, key names the key at fault in the reader's group. */
typedef struct
{
  ElectorKeyReader reader;
  const char *key;
} Keys;

/* Returns the value as it is written, or NULL. Its backslashes are not key file escapes. */
static char *
get_value (Keys *keys, const char *key)
{
  keys->key = key;
  return g_key_file_get_value (keys->reader.keys, keys->reader.group, key, NULL);
}

/* Returns the value without surrounding spaces, or NULL if it is missing or empty. */
static char *
get_text (Keys *keys, const char *key)
{
  g_autofree char *text = get_value (keys, key);

  if (text == NULL || *g_strstrip (text) == '\0')
    return NULL;
  return g_steal_pointer (&text);
}

static gboolean
refuse_missing (const Keys *keys, GError **error)
{
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("[%s] needs the key “%s”"), keys->reader.group, keys->key);
}

static char **
get_list (Keys *keys, const char *key)
{
  char **list = g_key_file_get_string_list (keys->reader.keys, keys->reader.group, key, NULL, NULL);

  return list != NULL ? list : g_new0 (char *, 1);
}

static gboolean
find_choice (const char *key, const char *text, const char *const *choices, guint *choice, GError **error)
{
  g_autofree char *all = NULL;

  for (guint i = 0; choices[i] != NULL; i++)
    if (g_ascii_strcasecmp (choices[i], text) == 0)
      {
        *choice = i;
        return TRUE;
      }
  all = g_strjoinv (", ", (char **) choices);
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s cannot be “%s”; use one of: %s"), key, text, all);
}

/* The readers below leave the result unchanged if the key is missing. */

static gboolean
read_choice (Keys *keys, const char *key, const char *const *choices, guint *choice, GError **error)
{
  g_autofree char *text = get_text (keys, key);

  return text == NULL || find_choice (key, text, choices, choice, error);
}

static gboolean
read_boolean (Keys *keys, const char *key, gboolean *value, GError **error)
{
  static const char *const choices[] = { "false", "true", "no", "yes", "off", "on", "0", "1", NULL };
  guint choice = (guint) *value;
  gboolean is_valid = read_choice (keys, key, choices, &choice, error);

  *value = choice % 2 != 0;
  return is_valid;
}

static gboolean
read_duration (Keys *keys, const char *key, ElectorTime *duration, GError **error)
{
  g_autofree char *text = get_text (keys, key);

  return text == NULL || elector_parse_duration (text, duration, error);
}

/* Most patterns never meet a line of theirs, so the reader of facts optimizes those that do. */
static gboolean
read_regex (Keys *keys, const char *key, GRegex **regex, GError **error)
{
  g_autofree char *text = get_value (keys, key);

  if (text == NULL)
    return TRUE;
  /* Spaces at the end are invisible in an editor, and far more often an accident than part of the expression. */
  if (!g_str_has_suffix (text, "\\ "))
    g_strchomp (text);
  *regex = g_regex_new (text, ELECTOR_PATTERN_FLAGS | (g_str_equal (key, "Match") ? 0 : G_REGEX_OPTIMIZE), 0, error);
  return *regex != NULL;
}

/* --- Groups --- */

/* Reads a product. The settings that its group omits are those of base. */
static gboolean
read_product (ElectorLogSystem *self, Keys *keys, const char *name, const ElectorProduct *base, GError **error)
{
  ElectorProduct *product = g_new0 (ElectorProduct, 1);

  *product = *base;
  product->name = g_strdup (name);
  product->timeout_options = get_list (keys, "Timeout");
  product->set_with = get_text (keys, "SetWith");
  product->services = get_list (keys, "Services");
  if (product->services[0] == NULL)
    {
      g_free (product->services);
      product->services = g_strdupv (base->services != NULL   ? base->services
                                     : self->names[0] != NULL ? self->names
                                                              : (char *[]) { self->id, NULL });
    }
  g_ptr_array_add (self->products, product);
  if (!read_duration (keys, "DefaultHeartbeat", &product->defaults[ELECTOR_SETTING_HEARTBEAT], error)
      || !read_duration (keys, "DefaultDeadline", &product->defaults[ELECTOR_SETTING_DEADLINE], error)
      || !read_duration (keys, "MaxTimeout", &product->timeout_max, error)
      || !read_duration (keys, "DefaultTimeout", &product->defaults[ELECTOR_SETTING_TIMEOUT], error))
    return FALSE;
  return product->defaults[ELECTOR_SETTING_TIMEOUT] > 0 || refuse_missing (keys, error);
}

static gboolean
has_rule (const ElectorConfig *config, const char *id)
{
  int rule = elector_protocol_find_rule (config->protocol, id);

  return rule >= 0 && elector_config_has_rule (config, (guint) rule);
}

/* A format that simulates Raft need not repeat its settings as defaults. setting is the timeout that a preset stands
 * for, or 0. A system that counts ticks times out up to one heartbeat before that, because the first tick has begun. */
static gboolean
derive_defaults (ElectorLogSystem *self, ElectorTime setting, ElectorProduct *product, GError **error)
{
  g_auto (ElectorScenarioParts) parts = { 0 };
  ElectorRange timeout;
  ElectorTime heartbeat, lead;

  if (!elector_log_system_set_up (self, 3, &parts, error))
    return FALSE;
  timeout = elector_config_find_parameter (&parts.config, "election-timeout");
  heartbeat = elector_config_find_parameter (&parts.config, "heartbeat").low;
  if (timeout.low == 0 || heartbeat == 0)
    return TRUE;
  lead = CLAMP (setting - timeout.low, 0, heartbeat);
  timeout = (ElectorRange) { timeout.low + lead, timeout.high + lead };
  product->defaults[ELECTOR_SETTING_TIMEOUT] = timeout.low;
  product->timeout_spread = (double) timeout.high / (double) timeout.low;
  product->defaults[ELECTOR_SETTING_HEARTBEAT] = heartbeat;
  product->defaults[ELECTOR_SETTING_PRE_VOTE] = has_rule (&parts.config, "pre-vote");
  if (has_rule (&parts.config, "quorum-timeout"))
    product->defaults[ELECTOR_SETTING_DEADLINE] = timeout.low;
  else if (has_rule (&parts.config, "check-quorum"))
    product->defaults[ELECTOR_SETTING_DEADLINE] = 2 * timeout.low;
  return TRUE;
}

static gboolean
read_preset (ElectorLogSystem *self, Keys *keys, const char *id, ElectorTime *timeout, GError **error)
{
  g_autoptr (GFile) scenario = elector_library_find (id);
  const ElectorSystemPreset *preset = scenario == NULL ? elector_preset_find (id, NULL) : NULL;

  keys->key = "Preset";
  self->preset = preset != NULL ? elector_scenario_new_preset (preset, ELECTOR_PRESET_MEMBERS, NULL, NULL, error)
                                : elector_library_load (id, error);
  if (self->preset == NULL)
    return FALSE;
  self->protocol = elector_scenario_get_config (self->preset)->protocol;
  return read_duration (keys, "DefaultTimeout", timeout, error);
}

static gboolean
read_model (ElectorLogSystem *self, Keys *keys, ElectorProduct *defaults, GError **error)
{
  g_autofree char *preset = get_text (keys, "Preset");
  g_autofree char *protocol = get_text (keys, "Protocol");
  ElectorTime timeout = 0;

  if (preset != NULL && protocol != NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("a preset has its own algorithm; leave “Protocol” out"));
  self->settings = get_list (keys, "Settings");
  self->rules = get_list (keys, "Rules");
  if (protocol != NULL && g_ascii_strcasecmp (protocol, "none") == 0)
    return TRUE;
  self->protocol = elector_registry_find_protocol (protocol != NULL ? protocol : "raft");
  if (self->protocol == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("there is no algorithm “%s”"), protocol);
  if (preset != NULL && !read_preset (self, keys, preset, &timeout, error))
    return FALSE;
  keys->key = "Settings";
  return derive_defaults (self, timeout, defaults, error);
}

static gboolean
read_format (ElectorLogSystem *self, Keys *keys, GError **error)
{
  static const char *const numbers[] = { "0", "1", "2", "3", NULL };
  ElectorProduct defaults = { .timeout_max = 5 * (60 * ELECTOR_SEC), .timeout_spread = 1 };
  g_autofree char *name = get_text (keys, "Name");
  guint election = ELECTOR_ELECTION_VOTE;

  if (name == NULL)
    return refuse_missing (keys, error);
  self->id = get_text (keys, "Id");
  if (self->id == NULL)
    self->id = g_utf8_strdown (name, -1);
  self->vocabulary = get_text (keys, "Vocabulary");
  self->pre_vote_option = get_text (keys, "PreVote");
  self->pre_vote_since = get_text (keys, "PreVoteSince");
  self->deadline_since = get_text (keys, "DeadlineSince");
  self->literals = get_list (keys, "Lines");
  self->names = get_list (keys, "Names");
  self->companions = get_list (keys, "Companions");
  self->routine_fields = get_list (keys, "RoutineFields");
  self->dump = get_text (keys, "Dump");
  self->first_term = 2;
  if (!read_choice (keys, "Election", election_names, &election, error)
      || !read_choice (keys, "Layer", numbers, &self->layer, error)
      || !read_choice (keys, "FirstTerm", numbers, &self->first_term, error)
      || !read_boolean (keys, "ForcedStepDown", &self->has_forced_step_down, error)
      || !read_boolean (keys, "SilentStop", &self->has_silent_stop, error)
      || !read_regex (keys, "Topic", &self->topic, error) || !read_regex (keys, "ProcessId", &self->process_id, error)
      || !read_model (self, keys, &defaults, error))
    return FALSE;
  self->election = (ElectorElection) election;
  self->has_fixed_members = self->election != ELECTOR_ELECTION_LOCK;
  return read_boolean (keys, "FixedMembers", &self->has_fixed_members, error)
         && read_product (self, keys, name, &defaults, error);
}

static gboolean
read_pattern_product (const ElectorLogSystem *self, Keys *keys, ElectorPattern *pattern, GError **error)
{
  g_autofree char *name = get_text (keys, "Product");

  if (name == NULL)
    return TRUE;
  for (guint i = 0; i < self->products->len; i++)
    if (strcmp (((const ElectorProduct *) self->products->pdata[i])->name, name) == 0)
      {
        pattern->product = self->products->pdata[i];
        return TRUE;
      }
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("no group [Product %s] comes before this pattern"), name);
}

static guint64
find_captures (const GRegex *regex)
{
  guint64 captures = 0;

  /* g_regex_get_string_number() does not find a name that several groups share. */
  for (const char *p = g_regex_get_pattern (regex); (p = strpbrk (p, "<'")) != NULL; p++)
    {
      gsize length = strspn (p + 1, "abcdefghijklmnopqrstuvwxyz");

      for (guint i = 0; i < ELECTOR_N_CAPTURES && p[length + 1] == (*p == '<' ? '>' : '\''); i++)
        if (p[1] == capture_names[i][0] && strncmp (p + 1, capture_names[i], length) == 0
            && capture_names[i][length] == '\0')
          captures |= (guint64) 1 << i;
    }
  return captures;
}

static gboolean
read_message (Keys *keys, ElectorPattern *pattern, GError **error)
{
  g_autofree char *text = get_text (keys, "Message");
  gsize n_digits = text != NULL ? strspn (text, G_CSET_DIGITS) : 0;

  if (text == NULL)
    return TRUE;
  if (n_digits == 0 || text[n_digits] != ' ')
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("expected a numeric id, a space and a message"));
  pattern->id = g_strndup (text, n_digits);
  pattern->message = g_strchug (g_strdup (text + n_digits));
  return TRUE;
}

static guint
get_default_proofs (ElectorFactKind kind)
{
  const ElectorFactKinds messages = ELECTOR_FACT_BIT (REACHABLE) | ELECTOR_FACT_BIT (VOTE) | ELECTOR_FACT_BIT (ANSWER)
                                    | ELECTOR_FACT_BIT (NEWER) | ELECTOR_FACT_BIT (LED) | ELECTOR_FACT_BIT (TAKE_OVER)
                                    | ELECTOR_FACT_BIT (RESTARTED);

  if (kind == ELECTOR_FACT_START)
    return ELECTOR_LINE_PROOF_NEW_PROCESS;
  if (kind == ELECTOR_FACT_LEADER)
    return ELECTOR_LINE_PROOF_READY | ELECTOR_LINE_PROOF_PEER_ALIVE;
  return (messages >> kind & 1) != 0 ? ELECTOR_LINE_PROOF_PEER_ALIVE : 0;
}

static gboolean
read_proofs (Keys *keys, ElectorPattern *pattern, GError **error)
{
  /* In the order of ElectorLineProof. */
  static const char *const names[ELECTOR_N_PROOFS + 2] = {
    "new-process", "ready",      "peer-alive",    "peer-down",   "no-writes",
    "writes",      "saved-data", "until-contact", "store-alive", "nothing",
  };
  g_autofree char *text = get_text (keys, "Proves");
  g_auto (GStrv) words = g_strsplit_set (text != NULL ? text : "", ";, \t", -1);

  pattern->proofs = text != NULL ? 0 : get_default_proofs (pattern->kind);
  for (guint i = 0; words[i] != NULL; i++)
    {
      guint choice = ELECTOR_N_PROOFS;

      if (*words[i] != '\0' && !find_choice ("Proves", words[i], names, &choice, error))
        return FALSE;
      pattern->proofs |= choice < ELECTOR_N_PROOFS ? 1u << choice : 0;
    }
  if ((pattern->proofs & ELECTOR_LINE_PROOF_NEW_PROCESS) != 0 && pattern->kind != ELECTOR_FACT_START)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("only the event “start” can prove “new-process”"));
  if ((pattern->proofs & ELECTOR_LINE_PROOF_UNTIL_CONTACT) != 0 && pattern->kind != ELECTOR_FACT_SILENT
      && pattern->kind != ELECTOR_FACT_RENEWAL_FAILED && pattern->kind != ELECTOR_FACT_ERROR)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("only the events “silent”, “renewal-failed” and “error” can prove “until-contact”"));
  if ((pattern->proofs & ~(guint) ELECTOR_LINE_PROOF_SAVED_DATA) != 0 && pattern->kind < ELECTOR_FACT_START)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the event “%s” cannot prove anything"),
                           event_names[pattern->kind]);
  return TRUE;
}

static gboolean
read_pattern (ElectorLogSystem *self, Keys *keys, GError **error)
{
  static const char *const unit_names[] = { "ms", "s", "ns", "tick", NULL };
  static const ElectorTime units[] = { ELECTOR_MSEC, ELECTOR_SEC, 0, ELECTOR_MSEC };
  ElectorPattern *pattern = g_new0 (ElectorPattern, 1);
  guint kind = ELECTOR_N_FACT_KINDS, unit = 0;

  g_ptr_array_add (self->patterns, pattern);
  pattern->name = g_strdup (keys->reader.group);
  if (!read_choice (keys, "Event", event_names, &kind, error))
    return FALSE;
  if (kind == ELECTOR_N_FACT_KINDS)
    return refuse_missing (keys, error);
  pattern->kind = (ElectorFactKind) kind;

  pattern->literal = get_value (keys, "Contains");
  if (pattern->literal == NULL)
    return refuse_missing (keys, error);
  g_strchomp (pattern->literal);
  if (!read_regex (keys, "Match", &pattern->regex, error))
    return FALSE;
  if (pattern->regex == NULL && kind == ELECTOR_FACT_NONE && *pattern->literal != '\0')
    pattern->regex = g_regex_new ("", G_REGEX_RAW, 0, NULL);
  if (pattern->regex == NULL)
    return refuse_missing (keys, error);
  pattern->captures = find_captures (pattern->regex);
  pattern->reason = get_text (keys, "Reason");
  pattern->unsupported = get_text (keys, "Unsupported");

  if (!read_choice (keys, "Unit", unit_names, &unit, error))
    return FALSE;
  pattern->unit = units[unit];
  pattern->counts_ticks = g_str_equal (unit_names[unit], "tick");
  if (!read_boolean (keys, "Companion", &pattern->is_companion, error))
    return FALSE;
  pattern->is_generic = pattern->is_companion;
  return read_regex (keys, "EachVoter", &pattern->each_voter, error)
         && read_boolean (keys, "Generic", &pattern->is_generic, error)
         && read_boolean (keys, "Continues", &pattern->continues, error)
         && read_boolean (keys, "DecimalVoters", &pattern->has_decimal_ids, error) && read_proofs (keys, pattern, error)
         && read_message (keys, pattern, error) && read_pattern_product (self, keys, pattern, error);
}

/* --- Files --- */

/* Returns the name of the group [Format] as the file spells it. */
static const char *
find_format_group (char **groups)
{
  const char *found = FORMAT_GROUP;

  for (guint i = 0; groups[i] != NULL && !g_strv_contains ((const char *const *) groups, FORMAT_GROUP); i++)
    if (g_ascii_strcasecmp (groups[i], FORMAT_GROUP) == 0)
      found = groups[i];
  return found;
}

static gboolean
read_groups (ElectorLogSystem *self, Keys *keys, GError **error)
{
  g_auto (GStrv) groups = g_key_file_get_groups (keys->reader.keys, NULL);
  const char *format_group = find_format_group (groups);

  elector_key_reader_enter (&keys->reader, format_group);
  elector_key_reader_check_keys (&keys->reader, format_keys, NULL);
  if (!read_format (self, keys, error))
    return FALSE;
  for (guint i = 0; groups[i] != NULL; i++)
    {
      gboolean is_product = g_ascii_strncasecmp (groups[i], PRODUCT_PREFIX, strlen (PRODUCT_PREFIX)) == 0
                            && !g_key_file_has_key (keys->reader.keys, groups[i], "Event", NULL);

      if (strcmp (groups[i], format_group) == 0)
        continue;
      elector_key_reader_enter (&keys->reader, groups[i]);
      elector_key_reader_check_keys (&keys->reader, is_product ? product_keys : pattern_keys, NULL);
      if (is_product ? !read_product (self, keys, groups[i] + strlen (PRODUCT_PREFIX), self->products->pdata[0], error)
                     : !read_pattern (self, keys, error))
        return FALSE;
    }
  return TRUE;
}

/* A key that seems to be missing is often mistyped, which only a warning tells. */
static void
append_last_warning (const ElectorLogSystem *self, GError **error)
{
  char *message;

  if (error == NULL || self->warnings->len == 0)
    return;
  message = g_strconcat ((*error)->message, "; ", self->warnings->pdata[self->warnings->len - 1], NULL);
  g_free ((*error)->message);
  (*error)->message = message;
}

/* Reads a .format file. An error names the file and the line. Released formats may have unknown keys and repeated
 * groups, so those are only warnings. */
ElectorLogSystem *
elector_log_system_load (const char *path, GError **error)
{
  g_autoptr (ElectorLogSystem) self = g_new0 (ElectorLogSystem, 1);
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autofree char *name = g_filename_display_name (path);
  g_autofree char *text = NULL;
  Keys keys = { .reader.dialect = &dialect };
  gboolean is_valid;
  gsize length;

  self->products = g_ptr_array_new_with_free_func (free_product);
  self->patterns = g_ptr_array_new_with_free_func (free_pattern);
  keys.reader.warnings = self->warnings = g_ptr_array_new_with_free_func (g_free);
  text = elector_scenario_load_text (file, &length, error);
  if (text == NULL)
    return NULL;
  is_valid = elector_key_reader_init (&keys.reader, text, (gssize) length, name, error);
  if (is_valid && !read_groups (self, &keys, error))
    {
      is_valid = elector_key_reader_locate (&keys.reader, keys.key, error);
      append_last_warning (self, error);
    }
  elector_key_reader_clear (&keys.reader);
  return is_valid ? g_steal_pointer (&self) : NULL;
}

/* Adds a system, unless one with its id has been added before. */
static gboolean
add_file (GPtrArray *systems, const char *path, GError **error)
{
  g_autoptr (ElectorLogSystem) system = elector_log_system_load (path, error);

  if (system == NULL)
    return FALSE;
  for (guint i = 0; i < systems->len; i++)
    if (strcmp (((const ElectorLogSystem *) systems->pdata[i])->id, system->id) == 0)
      return TRUE;
  g_ptr_array_add (systems, g_steal_pointer (&system));
  return TRUE;
}

static gboolean
add_folder (GPtrArray *systems, const char *folder, GError **error)
{
  g_auto (GStrv) names = elector_library_list_folder (folder, SUFFIX);

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *path = g_strconcat (folder, G_DIR_SEPARATOR_S, names[i], SUFFIX, NULL);

      if (!add_file (systems, path, error))
        return FALSE;
    }
  return TRUE;
}

/* Returns the ElectorLogSystem array in the order of precedence: extra_paths, which may be NULL, then the user's data
 * folder, then the systems that Elector ships. */
GPtrArray *
elector_log_systems_load (const char *const *extra_paths, GError **error)
{
  g_autoptr (GPtrArray) systems = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_log_system_free);
  g_autofree char *user_folder = g_build_filename (g_get_user_data_dir (), "elector", "systems", NULL);
  g_autofree char *shipped_folder = elector_library_get_folder ("systems");

  for (guint i = 0; extra_paths != NULL && extra_paths[i] != NULL; i++)
    if (!add_file (systems, extra_paths[i], error))
      return NULL;
  if (!add_folder (systems, user_folder, error) || !add_folder (systems, shipped_folder, error))
    return NULL;
  if (systems->len == 0)
    {
      elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s holds no log formats; is Elector installed completely?"),
                      shipped_folder);
      return NULL;
    }
  return g_steal_pointer (&systems);
}
