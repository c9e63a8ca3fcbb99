/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/protocol.h"

#include "base/error.h"
#include "base/intern.h"
#include "base/units.h"
#include "core/node-text.h"
#include "core/property.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Bytes that a node's state takes in a system of n_nodes: such that states can lie one behind the other. */
gsize
elector_protocol_get_state_size (const ElectorProtocol *self, guint n_nodes)
{
  gsize size = self->state_size + self->peer_size * n_nodes, alignment = G_ALIGNOF (ElectorRng);

  return (size + alignment - 1) / alignment * alignment;
}

/* What a crash does to a node's state: only what is persistent stays. */
void
elector_protocol_forget (const ElectorProtocol *self, gpointer state, guint n_nodes)
{
  memset ((guint8 *) state + self->persistent_size, 0,
          elector_protocol_get_state_size (self, n_nodes) - self->persistent_size);
}

/* The protocol's standard values for n_nodes, all rule switches off. */
void
elector_config_init (ElectorConfig *self, const ElectorProtocol *protocol, guint n_nodes)
{
  memset (self, 0, sizeof *self);
  self->protocol = protocol;
  self->n_nodes = n_nodes;
  for (guint i = 0; i < protocol->n_parameters; i++)
    self->parameters[i] = protocol->parameters[i].standard;
}

/* Returns the nearest number of nodes that the algorithm can run with. */
guint
elector_protocol_clamp_size (const ElectorProtocol *self, guint n_nodes)
{
  return self->sizes.maximum != 0 ? CLAMP (n_nodes, self->sizes.minimum, self->sizes.maximum) : n_nodes;
}

/* Errors: ELECTOR_ERROR. */
gboolean
elector_protocol_check_size (const ElectorProtocol *self, guint n_nodes, GError **error)
{
  return elector_protocol_clamp_size (self, n_nodes) == n_nodes
         || elector_refuse (error, ELECTOR_ERROR_RANGE, "%s", _(self->sizes.error));
}

guint
elector_protocol_get_default_size (const ElectorProtocol *self, guint fallback)
{
  return self->sizes.standard != 0 ? self->sizes.standard : fallback;
}

/* Names node i names[i - 1]. The names are interned, n_nodes of them; and so is their list from now on. */
void
elector_config_set_names (ElectorConfig *self, const char *const *names)
{
  self->names = elector_intern (names, self->n_nodes * sizeof *names);
}

/* What people call a node: its name, or else its id. Borrowed. */
const char *
elector_config_name_node (const ElectorConfig *self, guint node)
{
  char id[12];

  if (self->names != NULL)
    return self->names[node - 1];
  g_snprintf (id, sizeof id, "%u", elector_config_get_id (self, node));
  return elector_intern_string (id);
}

/* How a list or a lane begins: "Node 2", or the name alone. Free with g_free(). */
char *
elector_config_title_node (const ElectorConfig *self, guint node)
{
  const char *name = elector_config_name_node (self, node);

  return self->names != NULL ? g_strdup (name) : g_strdup_printf (_("Node %s"), name);
}

/* A time as people read it: of the day if there is one, or else since the start. Free with g_free(). */
char *
elector_config_format_clock (const ElectorConfig *self, ElectorTime time)
{
  g_autoptr (GDateTime) date = NULL;
  gint64 clock = self->start + time;

  if (self->start == 0)
    return elector_format_clock (time);
  date = g_date_time_new_from_unix_utc (clock / G_USEC_PER_SEC);
  return g_strdup_printf ("%02d:%02d:%02d.%03d", g_date_time_get_hour (date), g_date_time_get_minute (date),
                          g_date_time_get_second (date), (int) (clock % G_USEC_PER_SEC / ELECTOR_MSEC));
}

/* The same with fewer digits. */
char *
elector_config_format_seconds (const ElectorConfig *self, ElectorTime time)
{
  char *text = self->start != 0 ? elector_config_format_clock (self, time) : elector_format_seconds (time);

  if (self->start != 0)
    *strchr (text, '.') = '\0';
  return text;
}

/* Whether a log property applies although the protocol does not mention it. */
static gboolean
is_implied (const ElectorProtocol *self, ElectorProperty property)
{
  guint32 fields = 1u << ELECTOR_FIELD_TERM | 1u << ELECTOR_FIELD_LOG_LENGTH;

  if (property == ELECTOR_PROPERTY_COMMIT_MAJORITY && self->commit_rule == ELECTOR_COMMIT_IN_SYNC)
    return FALSE;
  return (ELECTOR_LOG_PROPERTIES >> property & 1) != 0 && self->promises[property].kind == ELECTOR_PROMISE_NONE
         && (self->fields & fields) == fields && !self->is_leaderless;
}

/* What the algorithm says about a property, with the rule switches that are on. Borrowed. */
const ElectorPromise *
elector_config_get_promise (const ElectorConfig *self, ElectorProperty property)
{
  static const ElectorPromise unstated = {
    ELECTOR_PROMISE_NEVER, N_("Elector does not know whether this algorithm is meant to guarantee that.")
  };

  if (is_implied (self->protocol, property))
    return &unstated;
  if (self->protocol->get_promise != NULL)
    return self->protocol->get_promise (self, property);
  return &self->protocol->promises[property];
}

gboolean
elector_rule_is_bug (const ElectorRule *self)
{
  return self->kind == ELECTOR_RULE_KIND_BUG;
}

const char *
elector_rule_get_title (const ElectorRule *self)
{
  return _(self->title != NULL ? self->title : self->summary);
}

/* Finds the rule switch that is on and gives up the promise of a property, or NULL. Borrowed. */
const ElectorRule *
elector_config_find_sacrifice (const ElectorConfig *self, ElectorProperty property)
{
  guint32 rules = elector_config_get_promise (self, property)->given_up & self->rules;

  return rules != 0 ? &self->protocol->rules[g_bit_nth_lsf (rules, -1)] : NULL;
}

/* Returns the configuration of the algorithm that a program is based on. Any other algorithm is its own base. */
ElectorConfig
elector_config_get_base (const ElectorConfig *self)
{
  return self->protocol->get_base_config != NULL ? self->protocol->get_base_config (self) : *self;
}

/* Returns the option that rules out reads, or NULL. A program has the options of the algorithm that it is based on. */
const ElectorRule *
elector_config_find_read_exclusion (const ElectorConfig *self)
{
  ElectorConfig base = elector_config_get_base (self);

  for (guint i = 0; i < base.protocol->n_rules; i++)
    if (base.protocol->rules[i].excludes_reads && elector_config_has_rule (&base, i))
      return &base.protocol->rules[i];
  return NULL;
}

/* Whether the client may send reads. */
gboolean
elector_config_takes_reads (const ElectorConfig *self)
{
  return self->protocol->has_reads && elector_config_find_read_exclusion (self) == NULL;
}

/* Whether the property is about something that the algorithm has: without terms, no term has two leaders. */
gboolean
elector_protocol_knows (const ElectorProtocol *self, ElectorProperty property)
{
  return self->promises[property].kind != ELECTOR_PROMISE_NONE || is_implied (self, property);
}

guint32
elector_config_get_persistent_fields (const ElectorConfig *self)
{
  return self->protocol->get_persistent_fields != NULL ? self->protocol->get_persistent_fields (self) : 0;
}

/* How long a message may take at most, while the algorithm's assumption about time holds. */
ElectorTime
elector_config_get_delay_bound (const ElectorConfig *self)
{
  ElectorTime shortest = 2 * ELECTOR_SEC;

  if (self->protocol->get_delay_bound != NULL)
    return self->protocol->get_delay_bound (self);
  for (guint i = 0; i < self->protocol->n_parameters; i++)
    shortest = MIN (shortest, self->parameters[i].low);
  return shortest / 2;
}

ElectorTime
elector_config_get_settle_time (const ElectorConfig *self)
{
  ElectorTime longest = ELECTOR_SEC;

  if (self->protocol->get_settle_time != NULL)
    return self->protocol->get_settle_time (self);
  for (guint i = 0; i < self->protocol->n_parameters; i++)
    longest = MAX (longest, self->parameters[i].high);
  return 10 * longest;
}

ElectorTimeout
elector_parameter_get_timeout (const ElectorParameter *self)
{
  if (self->timeout != ELECTOR_TIMEOUT_UNSTATED)
    return self->timeout;
  if (self->is_number || strstr (self->id, "timeout") == NULL)
    return ELECTOR_TIMEOUT_NONE;
  return g_str_equal (self->id, "leader-timeout") ? ELECTOR_TIMEOUT_LEADER : ELECTOR_TIMEOUT_OTHER;
}

ElectorTime
elector_config_get_leader_timeout (const ElectorConfig *self)
{
  ElectorTime longest = 0;

  if (self->protocol->get_leader_timeout != NULL)
    longest = self->protocol->get_leader_timeout (self);
  for (guint i = 0; i < self->protocol->n_parameters; i++)
    if (elector_parameter_get_timeout (&self->protocol->parameters[i]) == ELECTOR_TIMEOUT_LEADER)
      longest = MAX (longest, self->parameters[i].high);
  return longest > 0 ? longest : MAX (elector_config_get_settle_time (self) / 10, 1);
}

ElectorNeed
elector_config_get_need (const ElectorConfig *self)
{
  return self->protocol->get_need != NULL ? self->protocol->get_need (self) : ELECTOR_NEED_UNDECLARED;
}

/* The place of a word, however it is capitalized, or -1. */
int
elector_words_find (const ElectorWords *self, const char *word)
{
  for (guint i = 0; i < self->length; i++)
    if (g_ascii_strcasecmp (self->ids[i], word) == 0)
      return (int) i;
  return -1;
}

/* The number of the parameter called id, or -1. */
int
elector_protocol_find_parameter (const ElectorProtocol *self, const char *id)
{
  for (guint i = 0; i < self->n_parameters; i++)
    if (strcmp (self->parameters[i].id, id) == 0)
      return (int) i;
  return -1;
}

/* The number of the rule switch called id, or -1. */
int
elector_protocol_find_rule (const ElectorProtocol *self, const char *id)
{
  for (guint i = 0; i < self->n_rules; i++)
    if (strcmp (self->rules[i].id, id) == 0)
      return (int) i;
  return -1;
}

/* The number of the step labeled so, or -1. */
int
elector_protocol_find_step (const ElectorProtocol *self, const char *label)
{
  for (guint i = 0; i < self->n_steps; i++)
    if (strcmp (self->steps[i].label, label) == 0)
      return (int) i;
  return -1;
}

/* The translated name, or NULL when nodes of this protocol have no such field. */
const char *
elector_protocol_get_field_name (const ElectorProtocol *self, ElectorField field)
{
  static const char *const names[ELECTOR_FIELD_VALUES] = {
    N_("Role"), N_("Leader"), N_("Term"), N_("Vote"), N_("Log entries"), N_("Last entry’s term"),
    N_("Committed entries"),
  };

  g_return_val_if_fail (field < ELECTOR_N_FIELDS, NULL);
  if (field >= ELECTOR_FIELD_VALUES)
    return self->values[field - ELECTOR_FIELD_VALUES].id != NULL ? _(self->values[field - ELECTOR_FIELD_VALUES].name)
                                                                 : NULL;
  return field <= ELECTOR_FIELD_LEADER || (self->fields >> field & 1) != 0 ? _(names[field]) : NULL;
}

static char *
format_mask (const ElectorConfig *config, guint32 mask)
{
  GString *text = g_string_new ("{");

  for (; mask != 0; mask &= mask - 1)
    g_string_append_printf (text, "%s%u", text->len > 1 ? ", " : "",
                            elector_config_get_id (config, (guint) __builtin_ctz (mask) + 1));
  return g_string_free (g_string_append_c (text, '}'), FALSE);
}

/* "node 4", "nobody", "17", "{2, 3}": translated, owned. */
char *
elector_config_format_value (const ElectorConfig *self, const ElectorValue *value, guint32 number)
{
  if (value->kind == ELECTOR_VALUE_NODES)
    return format_mask (self, number);
  if (value->kind == ELECTOR_VALUE_NUMBER && number == ELECTOR_VALUE_UNKNOWN)
    return g_strdup (_("unknown"));
  if (value->kind != ELECTOR_VALUE_NODE)
    return g_strdup_printf ("%u", number);
  return number == ELECTOR_NO_NODE ? g_strdup (_("nobody"))
                                   : g_strdup_printf (_("node %u"), elector_config_get_id (self, number));
}

/* The same for the ids 1 .. n. */
char *
elector_value_format (const ElectorValue *self, guint32 number)
{
  return elector_config_format_value (&(ElectorConfig) { 0 }, self, number);
}

/* What a message of this type says that has these flags. */
ElectorMeaning
elector_protocol_get_meaning (const ElectorProtocol *self, guint type, guint flags)
{
  ElectorMeaning meaning = self->meanings != NULL ? (ElectorMeaning) self->meanings[type] : ELECTOR_MEANING_OTHER;
  /* A script's message lacks the flag only if one of its fields says no. */
  gboolean can_refuse = meaning == ELECTOR_MEANING_YES || meaning == ELECTOR_MEANING_HEARD
                        || (meaning == ELECTOR_MEANING_OTHER && self->script != NULL
                            && !elector_protocol_is_client_message (self, type));

  if (can_refuse && self->consent != 0 && (flags & self->consent) == 0)
    return (flags & self->read_flag) != 0 ? ELECTOR_MEANING_OTHER : ELECTOR_MEANING_NO;
  return meaning;
}

/* Whether a message says no, although its type can also say yes. */
gboolean
elector_protocol_is_refusal (const ElectorProtocol *self, guint type, guint flags)
{
  return elector_protocol_get_meaning (self, type, flags) == ELECTOR_MEANING_NO
         && elector_protocol_get_meaning (self, type, ELECTOR_ALL_FLAGS) != ELECTOR_MEANING_NO;
}

/* The meaning of value i in messages of this type, or NULL when they have none. The extra values follow the others. */
const ElectorValue *
elector_protocol_get_content (const ElectorProtocol *self, guint type, guint i)
{
  g_return_val_if_fail (type < self->messages.length && i < ELECTOR_MAX_MESSAGE_VALUES, NULL);
  if (i >= ELECTOR_MAX_VALUES)
    {
      i -= ELECTOR_MAX_VALUES;
      return self->extra_contents != NULL && self->extra_contents[type][i].id != NULL ? &self->extra_contents[type][i]
                                                                                      : NULL;
    }
  return self->contents != NULL && self->contents[type][i].id != NULL ? &self->contents[type][i] : NULL;
}

/* The fields of a script's message as text, or NULL. The first value stands for them too, unless it is a content. */
static const char *
get_script_fields (const ElectorProtocol *self, guint type, const guint32 *values, guint n_values)
{
  if (self->get_text == NULL || n_values == 0)
    return NULL;
  if (n_values > ELECTOR_FIELDS_VALUE)
    return self->get_text (self, values[ELECTOR_FIELDS_VALUE]);
  return elector_protocol_get_content (self, type, 0) == NULL ? self->get_text (self, values[0]) : NULL;
}

/* What a message is called, and the first of its values by their names: "Vote (term 5)". Translated, owned. */
char *
elector_config_format_message (const ElectorConfig *config, guint type, const guint32 *values, guint n_values)
{
  const ElectorProtocol *self = config->protocol;
  GString *text;
  guint n = 0;

  g_return_val_if_fail (type < self->messages.length, NULL);

  text = g_string_new (elector_protocol_get_message_name (self, type));
  if (get_script_fields (self, type, values, n_values) != NULL)
    {
      g_string_append_printf (text, " (%s)", get_script_fields (self, type, values, n_values));
      return g_string_free (text, FALSE);
    }
  for (guint i = 0; i < n_values; i++)
    {
      const ElectorValue *content = elector_protocol_get_content (self, type, i);
      g_autofree char *value = NULL;

      if (content == NULL || values[i] == 0)
        continue;
      value = content->kind == ELECTOR_VALUE_NODES
                ? format_mask (config, values[i])
                : g_strdup_printf ("%u", elector_config_show_value (config, content, values[i]));
      g_string_append_printf (text, "%s%s %s", n++ == 0 ? " (" : ", ", _(content->name), value);
    }
  if (n > 0)
    g_string_append_c (text, ')');
  return g_string_free (text, FALSE);
}

char *
elector_config_format_reply (const ElectorConfig *config, guint type, guint flags,
                             const guint32 *values, guint n_values)
{
  const ElectorProtocol *self = config->protocol;
  g_autofree char *text = elector_config_format_message (config, type, values, n_values);
  gboolean fields_say_it = get_script_fields (self, type, values, n_values) != NULL;
  /* Translators: follows the values of a reply that says no, as in "Vote (term 5, refused)" */
  const char *refused = C_("message", "refused");

  if (fields_say_it || !elector_protocol_is_refusal (self, type, flags))
    return g_steal_pointer (&text);
  if (!g_str_has_suffix (text, ")"))
    return g_strdup_printf ("%s (%s)", text, refused);
  text[strlen (text) - 1] = '\0';
  return g_strdup_printf ("%s, %s)", text, refused);
}

/* The same for the ids 1 .. n. */
char *
elector_protocol_format_message (const ElectorProtocol *self, guint type, const guint32 *values, guint n_values)
{
  return elector_config_format_message (&(ElectorConfig) { .protocol = self }, type, values, n_values);
}

const char *
elector_protocol_get_timer_name (const ElectorProtocol *self, guint timer)
{
  return self->timer_texts != NULL ? _(self->timer_texts[timer]) : self->timers.ids[timer];
}

const char *const elector_role_ids[ELECTOR_N_ROLES] = { "follower", "pre-candidate", "candidate", "leader" };

static const char *const role_texts[ELECTOR_N_ROLES] = {
  N_("Follower"), N_("Pre-candidate"), N_("Candidate"), N_("Leader")
};

static const char *const condition_texts[ELECTOR_N_CONDITIONS] = {
  N_("Up"), N_("Down"), N_("Paused")
};

const char *
elector_role_to_text (ElectorRole role)
{
  g_return_val_if_fail (role < ELECTOR_N_ROLES, NULL);
  return _(role_texts[role]);
}

const char *
elector_condition_to_text (ElectorCondition condition)
{
  g_return_val_if_fail (condition < ELECTOR_N_CONDITIONS, NULL);
  return _(condition_texts[condition]);
}
