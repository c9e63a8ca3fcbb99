/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "textbook/exercise.h"

#include "base/error.h"
#include "base/intern.h"
#include "base/spelling.h"
#include "core/node-ids.h"
#include "script/script.h"
#include "textbook/algorithms.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

gboolean
elector_exercise_accepts (const ElectorProtocol *protocol, GError **error)
{
  if (protocol->script != NULL && !elector_script_handles (protocol->script, ELECTOR_INPUT_CAMPAIGN))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("%s has no start_election(), so the initiators cannot start an election"),
                           _ (protocol->name));
  if (protocol->script == NULL && ((protocol->has_log && !protocol->loads_log) || protocol->server != NULL))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("%s is driven by timeouts and heartbeats, which the round-based model of textbook "
                              "exercises leaves out; simulate it instead"),
                           _ (protocol->name));
  return TRUE;
}

/* --- Notations --- */

#define SUBSCRIPT_ZERO 0x2080

/* What the names in a list have in common. */
typedef struct
{
  ElectorIdNotation notation; /* of the first name */
  gboolean has_numbers;       /* with a prefix or without */
  gboolean has_other_prefix;
  gboolean has_unusual_prefix;
} Names;

/* "P7" and "N7" stand for the id 7 in every list of ids. */
static gboolean
is_usual_prefix (const char *prefix)
{
  return g_ascii_strcasecmp (prefix, "p") == 0 || g_ascii_strcasecmp (prefix, "n") == 0;
}

static gboolean
replace_name_cb (const GMatchInfo *match, GString *result, gpointer user_data)
{
  Names *names = user_data;
  g_autofree char *word = g_match_info_fetch (match, 0);
  gsize length = strcspn (word, "0123456789");
  g_autofree char *prefix = g_strndup (word, length);

  if (word[length] == '\0')
    {
      if (names->notation.first_letter == '\0')
        names->notation.first_letter = g_ascii_isupper (*word) ? 'A' : 'a';
      g_string_append_printf (result, "%d", g_ascii_tolower (*word) - 'a' + 1);
      return FALSE;
    }
  if (*names->notation.prefix == '\0')
    g_strlcpy (names->notation.prefix, prefix, sizeof names->notation.prefix);
  names->has_numbers = TRUE;
  names->has_other_prefix |= length > 0 && g_ascii_strcasecmp (prefix, names->notation.prefix) != 0;
  names->has_unusual_prefix |= length > 0 && !is_usual_prefix (prefix);
  g_string_append (result, word + length);
  return FALSE;
}

/* Returns the text with a number in place of each name like "S1", "S₁" or "a". */
static char *
replace_names (const char *text, Names *names)
{
  g_autoptr (GRegex) name = g_regex_new ("(?<!\\w)(?:(?:[A-Za-z]{1,8}_?)?[0-9]+|[A-Za-z])(?!\\w)", 0, 0, NULL);
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  g_autoptr (GString) plain = g_string_new (NULL);

  for (const char *p = valid; *p != '\0'; p = g_utf8_next_char (p))
    {
      gunichar c = g_utf8_get_char (p);

      g_string_append_unichar (plain, c - SUBSCRIPT_ZERO < 10 ? c - SUBSCRIPT_ZERO + '0' : c);
    }
  return g_regex_replace_eval (name, plain->str, -1, 0, 0, replace_name_cb, names, NULL);
}

/* Like elector_ids_parse(), but the ids may be names. */
static GArray *
parse_ids (const char *text, ElectorIdNotation *notation, GError **error)
{
  Names names = { 0 };
  g_autofree char *numbers = replace_names (text, &names);
  GArray *ids = NULL;

  if ((names.notation.first_letter != '\0' && names.has_numbers)
      || (names.has_other_prefix && names.has_unusual_prefix))
    {
      elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                      _ ("the ids are of different kinds; write all alike, as in “3,32,5”, “S1,S2,S3” or “a,b,c”"));
      return NULL;
    }
  *notation = names.notation;
  ids = elector_ids_parse (numbers, error);
  if (ids == NULL && notation->first_letter != '\0')
    /* Translators: an error message about ids follows */
    g_prefix_error (error, _ ("with %c as 1 and %c as 2, "), notation->first_letter, notation->first_letter + 1);
  return ids;
}

static char *
format_id (const ElectorIdNotation *notation, guint32 id)
{
  if (notation->first_letter != '\0' && id >= 1 && id <= 'z' - 'a' + 1)
    return g_strdup_printf ("%c", notation->first_letter + (int) id - 1);
  return g_strdup_printf ("%s%u", notation->prefix, id);
}

static gboolean
name_id_cb (const GMatchInfo *match, GString *result, gpointer user_data)
{
  g_autofree char *digits = g_match_info_fetch (match, 0);
  g_autofree char *name = format_id (user_data, (guint32) g_ascii_strtoull (digits, NULL, 10));

  g_string_append (result, name);
  return FALSE;
}

char *
elector_exercise_name_ids (const ElectorExercise *self, const char *text, const char *pattern)
{
  g_autoptr (GRegex) regex = NULL;

  if (pattern == NULL || self->config.names == NULL)
    return g_strdup (text);
  regex = g_regex_new (pattern, 0, 0, NULL);
  return g_regex_replace_eval (regex, text, -1, 0, 0, name_id_cb, (gpointer) &self->notation, NULL);
}

char *
elector_exercise_format_ids (const ElectorExercise *self)
{
  g_autofree char *ids = elector_config_format_ids (&self->config);

  return elector_exercise_name_ids (self, ids, "[0-9]+");
}

void
elector_exercise_name_nodes (const ElectorExercise *self, ElectorConfig *config)
{
  const char *names[ELECTOR_EXERCISE_MAX_NODES];

  if (*self->notation.prefix == '\0' && self->notation.first_letter == '\0')
    return;
  for (guint node = 1; node <= config->n_nodes; node++)
    {
      g_autofree char *name = format_id (&self->notation, elector_config_get_id (config, node));

      names[node - 1] = elector_intern_string (name);
    }
  elector_config_set_names (config, names);
}

char *
elector_exercise_format_zxid (const ElectorExercise *self, guint64 zxid)
{
  if (self->zxid_notation == ELECTOR_ZXID_SPLIT)
    return g_strdup_printf ("%u:%u", (guint) (zxid >> 32), (guint) (zxid & G_MAXUINT32));
  return g_strdup_printf (self->zxid_notation == ELECTOR_ZXID_HEX ? "0x%" PRIx64 : "%" PRIu64, zxid);
}

/* --- Reading and writing --- */

gboolean
elector_exercise_init (ElectorExercise *self, const ElectorProtocol *protocol, const char *ids, GError **error)
{
  ElectorIdNotation notation;
  g_autoptr (GArray) parsed = parse_ids (ids, &notation, error);

  if (parsed == NULL)
    return FALSE;
  if (parsed->len > ELECTOR_EXERCISE_MAX_NODES)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("an exercise can have at most %d nodes, and this has %u"),
                           ELECTOR_EXERCISE_MAX_NODES, parsed->len);
  memset (self, 0, sizeof *self);
  self->notation = notation;
  elector_config_init (&self->config, protocol, parsed->len);
  elector_config_set_ids (&self->config, &g_array_index (parsed, guint32, 0), parsed->len);
  elector_exercise_name_nodes (self, &self->config);
  return TRUE;
}

gboolean
elector_exercise_set_given (ElectorExercise *self, ElectorGivenPart part, const char *text, GError **error)
{
  g_autofree char *plain = elector_spelling_normalize_name (text);

  if (part == ELECTOR_GIVEN_ZXIDS && strchr (plain, ':') != NULL)
    self->zxid_notation = ELECTOR_ZXID_SPLIT;
  else if (part == ELECTOR_GIVEN_ZXIDS)
    self->zxid_notation = strstr (plain, "0x") != NULL ? ELECTOR_ZXID_HEX : ELECTOR_ZXID_DECIMAL;
  return elector_config_parse_given (&self->config, part, text, error);
}

/* Letters name only letters. A number may leave out the exercise's prefix, but not have another. */
static gboolean
is_same_notation (const ElectorIdNotation *own, const ElectorIdNotation *other)
{
  return (own->first_letter != '\0') == (other->first_letter != '\0')
         && (*own->prefix == '\0' || *other->prefix == '\0' || is_usual_prefix (other->prefix)
             || g_ascii_strcasecmp (own->prefix, other->prefix) == 0);
}

static gboolean
is_word (const char *text, const char *word)
{
  g_autofree char *copy = g_strdup (text);

  return g_ascii_strcasecmp (g_strstrip (copy), word) == 0;
}

/* Reads a set of nodes into members, which stays as it is after an error. */
static gboolean
parse_nodes (const ElectorExercise *self, const char *text, guint8 *members, GError **error)
{
  const ElectorConfig *config = &self->config;
  guint8 found[ELECTOR_EXERCISE_MAX_NODES + 1] = { 0 };

  if (is_word (text, "all"))
    {
      memset (found + 1, TRUE, config->n_nodes);
    }
  else if (!is_word (text, "") && !is_word (text, "none"))
    {
      ElectorIdNotation notation;
      g_autoptr (GArray) ids = parse_ids (text, &notation, error);

      if (ids == NULL)
        return FALSE;
      for (guint i = 0; i < ids->len; i++)
        {
          guint32 id = g_array_index (ids, guint32, i);
          ElectorNodeId node = elector_config_find_id (config, id);

          if (node == ELECTOR_NO_NODE || !is_same_notation (&self->notation, &notation))
            {
              g_autofree char *name = format_id (&notation, id);
              g_autofree char *known = elector_exercise_format_ids (self);

              return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("there is no node %s; the ids are %s"), name,
                                     known);
            }
          found[node] = TRUE;
        }
    }
  memcpy (members, found, sizeof found);
  return TRUE;
}

static guint
count_members (const ElectorExercise *self, const guint8 *members)
{
  guint n = 0;

  for (guint node = 1; node <= self->config.n_nodes; node++)
    n += members[node] != 0;
  return n;
}

guint
elector_exercise_count_live (const ElectorExercise *self)
{
  return self->config.n_nodes - count_members (self, self->crashed);
}

guint
elector_exercise_count_initiators (const ElectorExercise *self)
{
  return count_members (self, self->initiators);
}

guint
elector_exercise_count_detected (const ElectorExercise *self)
{
  return count_members (self, self->detected);
}

static gboolean
check_crashed (const ElectorExercise *self, GError **error)
{
  return elector_exercise_count_live (self) > 0
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("all nodes have crashed; at least one must be alive"));
}

static gboolean
check_initiators (const ElectorExercise *self, GError **error)
{
  for (guint node = 1; node <= self->config.n_nodes; node++)
    if (self->initiators[node] && self->crashed[node])
      return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("node %s has crashed, so it cannot be an initiator"),
                             elector_config_name_node (&self->config, node));
  return elector_exercise_count_initiators (self) > 0
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("no node starts the election; name at least one initiator, or “all”"));
}

static gboolean
check_detected (const ElectorExercise *self, GError **error)
{
  if (elector_exercise_count_detected (self) == 0)
    return TRUE;
  for (guint node = 1; node <= self->config.n_nodes; node++)
    if (self->detected[node] && !self->crashed[node])
      return elector_refuse (error, ELECTOR_ERROR_RANGE,
                             _ ("node %s is not among those that have crashed before the election"),
                             elector_config_name_node (&self->config, node));
  if (elector_exercise_has_logs (self))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("in an exercise with logs, it makes no difference who knows of a crash"));
  if (elector_exercise_is_ring (self))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("on a ring, all nodes know who has crashed"));
  return !self->known_crashed
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("either all nodes know who has crashed, or only the initiators"));
}

static gboolean
check_late_crashes (const ElectorExercise *self, GError **error)
{
  return !elector_exercise_has_logs (self) || !elector_exercise_has_late_crashes (self)
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("an exercise with logs has no rounds, so nodes can only crash before it"));
}

/* Reads "4@2" into rounds, which is indexed by node. */
static gboolean
parse_late_crash (const ElectorExercise *self, const char *word, guint16 *rounds, GError **error)
{
  const ElectorConfig *config = &self->config;
  g_auto (GStrv) halves = g_strsplit (word, "@", 2);
  guint8 members[ELECTOR_EXERCISE_MAX_NODES + 1];
  guint64 round = 0;

  if (*halves[0] == '\0'
      || !g_ascii_string_to_unsigned (halves[1], 10, 1, ELECTOR_EXERCISE_MAX_CRASH_ROUND, &round, NULL))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("“%s” is not an id and a round from 1 to %d; “4@2” crashes node 4 before round 2"), word,
                           ELECTOR_EXERCISE_MAX_CRASH_ROUND);
  if (!parse_nodes (self, halves[0], members, error))
    return FALSE;
  for (guint node = 1; node <= config->n_nodes; node++)
    {
      if (members[node] && rounds[node] != 0)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("node %s cannot crash twice"),
                               elector_config_name_node (config, node));
      if (members[node])
        rounds[node] = (guint16) round;
    }
  return TRUE;
}

gboolean
elector_exercise_set_crashed (ElectorExercise *self, const char *text, GError **error)
{
  g_autoptr (GRegex) late = g_regex_new ("([^,; @]*) ?@ ?([^,; ]*)[,; ]*", 0, 0, NULL);
  g_autofree char *plain = elector_spelling_normalize (text);
  g_autofree char *early = g_regex_replace_literal (late, plain, -1, 0, "", 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  guint8 crashed[ELECTOR_EXERCISE_MAX_NODES + 1];
  guint16 rounds[ELECTOR_EXERCISE_MAX_NODES + 1] = { 0 };

  if (!parse_nodes (self, early, crashed, error))
    return FALSE;
  for (guint node = 1; node <= self->config.n_nodes; node++)
    rounds[node] = crashed[node];
  for (g_regex_match (late, plain, 0, &match); g_match_info_matches (match); g_match_info_next (match, NULL))
    {
      g_autofree char *word = g_match_info_expand_references (match, "\\1@\\2", NULL);

      if (!parse_late_crash (self, word, rounds, error))
        return FALSE;
    }
  for (guint node = 1; node <= self->config.n_nodes; node++)
    {
      self->crashed[node] = rounds[node] == 1;
      self->crash_rounds[node] = rounds[node] > 1 ? rounds[node] : 0;
    }
  return check_crashed (self, error) && check_late_crashes (self, error);
}

gboolean
elector_exercise_set_detected (ElectorExercise *self, const char *text, GError **error)
{
  if (!parse_nodes (self, text, self->detected, error))
    return FALSE;
  if (is_word (text, "all"))
    memcpy (self->detected, self->crashed, sizeof self->detected);
  return check_detected (self, error);
}

gboolean
elector_exercise_set_initiators (ElectorExercise *self, const char *text, GError **error)
{
  if (!parse_nodes (self, text, self->initiators, error))
    return FALSE;
  if (is_word (text, "all"))
    for (guint node = 1; node <= self->config.n_nodes; node++)
      self->initiators[node] = !self->crashed[node];
  return check_initiators (self, error);
}

static char *
format_members (const ElectorConfig *config, const guint8 *members)
{
  GString *text = g_string_new (NULL);

  for (guint position = 0; position < config->n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (config, position);

      if (members[node])
        g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", elector_config_name_node (config, node));
    }
  return g_string_free (text, FALSE);
}

char *
elector_exercise_format_crashed (const ElectorExercise *self)
{
  g_autofree char *early = format_members (&self->config, self->crashed);
  GString *text = g_string_new (early);

  for (guint position = 0; position < self->config.n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (&self->config, position);

      if (self->crash_rounds[node] != 0)
        g_string_append_printf (text, "%s%s@%u", text->len > 0 ? ", " : "",
                                elector_config_name_node (&self->config, node), self->crash_rounds[node]);
    }
  return g_string_free (text, FALSE);
}

char *
elector_exercise_format_detected (const ElectorExercise *self)
{
  return format_members (&self->config, self->detected);
}

char *
elector_exercise_format_initiators (const ElectorExercise *self)
{
  guint n = elector_exercise_count_initiators (self);

  if (n > 1 && n == elector_exercise_count_live (self) && check_initiators (self, NULL))
    return g_strdup ("all");
  return format_members (&self->config, self->initiators);
}

/* --- The exercise --- */

void
elector_exercise_cycle_node (ElectorExercise *self, guint node)
{
  gboolean was_crashed = self->crashed[node];
  gboolean was_initiator = self->initiators[node];

  self->crashed[node] = was_initiator;
  self->detected[node] = FALSE;
  if (was_initiator)
    self->crash_rounds[node] = 0;
  self->initiators[node] = !was_crashed && !was_initiator;
}

gboolean
elector_exercise_validate (const ElectorExercise *self, GError **error)
{
  const ElectorProtocol *protocol = self->config.protocol;

  if (elector_exercise_needs_logs (protocol) && !elector_exercise_has_logs (self))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("%s is driven by timeouts and heartbeats, which the round-based model leaves out; give "
                              "the nodes’ logs, like “1 1 2 | 1 | -”, to see who can win"),
                           _ (protocol->name));
  if (self->known_crashed && elector_exercise_has_logs (self))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("crashed nodes count towards the majority, so an exercise with logs cannot skip them"));
  return elector_exercise_accepts (protocol, error) && check_crashed (self, error) && check_late_crashes (self, error)
         && check_detected (self, error) && check_initiators (self, error);
}

gboolean
elector_exercise_needs_logs (const ElectorProtocol *protocol)
{
  return protocol->script == NULL && protocol->loads_log;
}

gboolean
elector_exercise_has_logs (const ElectorExercise *self)
{
  return elector_config_has_given (&self->config, ELECTOR_GIVEN_LOGS);
}

ElectorEntries
elector_exercise_get_log (const ElectorExercise *self, guint node)
{
  return elector_given_node_get_log (&self->config.given->nodes[node - 1]);
}

guint32
elector_exercise_get_length (const ElectorExercise *self, guint node)
{
  return elector_given_node_get_length (&self->config.given->nodes[node - 1]);
}

guint32
elector_exercise_get_last_term (const ElectorExercise *self, guint node)
{
  return elector_given_node_get_last_term (&self->config.given->nodes[node - 1]);
}

void
elector_exercise_set_down (const ElectorExercise *self, ElectorConfig *config)
{
  ElectorConfig unnamed = self->config;
  g_autofree char *down = NULL;

  unnamed.names = NULL;
  down = format_members (&unnamed, self->crashed);
  if (config->n_nodes == self->config.n_nodes) /* Otherwise it omits the crashed nodes. */
    elector_config_parse_given (config, ELECTOR_GIVEN_DOWN, down, NULL);
}

gboolean
elector_exercise_has_late_crashes (const ElectorExercise *self)
{
  for (guint node = 1; node <= self->config.n_nodes; node++)
    if (self->crash_rounds[node] != 0)
      return TRUE;
  return FALSE;
}

gboolean
elector_exercise_skips_late_crashes (const ElectorExercise *self)
{
  int repair = elector_protocol_find_rule (self->config.protocol, "repair-ring");

  return elector_exercise_has_late_crashes (self) && elector_exercise_is_ring (self)
         && (repair < 0 || !elector_config_has_rule (&self->config, (guint) repair));
}

gboolean
elector_exercise_is_down (const ElectorExercise *self, guint node, guint round)
{
  return self->crashed[node] || (self->crash_rounds[node] != 0 && self->crash_rounds[node] <= round);
}

gboolean
elector_exercise_is_ring (const ElectorExercise *self)
{
  return elector_protocol_is_ring (self->config.protocol);
}

gboolean
elector_exercise_omits_crashed (const ElectorExercise *self)
{
  return elector_exercise_count_live (self) < self->config.n_nodes
         && (self->known_crashed || elector_exercise_is_ring (self));
}

ElectorConfig
elector_exercise_get_run_config (const ElectorExercise *self)
{
  ElectorConfig config = self->config;
  guint32 ids[ELECTOR_EXERCISE_MAX_NODES];
  guint n = 0;

  if (!elector_exercise_omits_crashed (self))
    return config;
  for (guint position = 0; position < config.n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (&config, position);

      if (!self->crashed[node])
        ids[n++] = elector_config_get_id (&config, node);
    }
  elector_config_set_ids (&config, ids, n);
  elector_config_carry_given (&config, &self->config);
  elector_exercise_name_nodes (self, &config);
  return config;
}
