/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/given-text.h"

#include "base/error.h"
#include "base/intern.h"
#include "base/spelling.h"
#include "core/given.h"
#include "core/node-ids.h"
#include "core/sites.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

const char *
elector_given_part_to_id (ElectorGivenPart part)
{
  static const char *const ids[ELECTOR_N_GIVEN_PARTS] = { "logs", "zxids", "down" };

  return ids[part];
}

gboolean
elector_protocol_accepts_given (const ElectorProtocol *self, ElectorGivenPart part)
{
  return part == ELECTOR_GIVEN_LOGS ? self->loads_log : part != ELECTOR_GIVEN_ZXIDS || self->loads_zxid;
}

gboolean
elector_config_has_given (const ElectorConfig *self, ElectorGivenPart part)
{
  const ElectorGiven *given = self->given;

  if (given == NULL)
    return FALSE;
  if (part != ELECTOR_GIVEN_DOWN)
    return part == ELECTOR_GIVEN_LOGS ? given->has_logs : given->has_zxids;
  for (guint i = 0; i < given->n_nodes; i++)
    if (given->nodes[i].is_down)
      return TRUE;
  return FALSE;
}

/* --- Drafts --- */

static gsize
get_size (guint n_nodes)
{
  return sizeof (ElectorGiven) + n_nodes * sizeof (ElectorGivenNode);
}

/* Returns the given state of other for the nodes of config with the same ids, without the parts in omitted, as bits.
 * Members are assigned one by one, because interning also compares the padding. */
static ElectorGiven *
make_draft (const ElectorConfig *config, const ElectorConfig *other, guint omitted)
{
  const ElectorGiven *given = other->given;
  ElectorGiven *draft = g_malloc0 (get_size (config->n_nodes));

  draft->n_nodes = config->n_nodes;
  if (given == NULL)
    return draft;
  draft->has_logs = given->has_logs && config->protocol->loads_log && (omitted >> ELECTOR_GIVEN_LOGS & 1) == 0;
  draft->has_zxids = given->has_zxids && config->protocol->loads_zxid && (omitted >> ELECTOR_GIVEN_ZXIDS & 1) == 0;
  for (guint node = 1; node <= config->n_nodes; node++)
    {
      guint same = elector_config_find_id (other, elector_config_get_id (config, node));
      ElectorGivenNode *to = &draft->nodes[node - 1];

      if (same == ELECTOR_NO_NODE || same > given->n_nodes)
        continue;
      to->runs = draft->has_logs ? given->nodes[same - 1].runs : NULL;
      to->n_runs = draft->has_logs ? given->nodes[same - 1].n_runs : 0;
      to->zxid = draft->has_zxids ? given->nodes[same - 1].zxid : 0;
      to->is_down = given->nodes[same - 1].is_down && (omitted >> ELECTOR_GIVEN_DOWN & 1) == 0;
    }
  return draft;
}

static void
adopt_draft (ElectorConfig *self, ElectorGiven *draft)
{
  gboolean is_given = draft->has_logs || draft->has_zxids;

  for (guint i = 0; i < draft->n_nodes; i++)
    {
      draft->term = MAX (draft->term, elector_given_node_get_last_term (&draft->nodes[i]));
      is_given |= draft->nodes[i].is_down;
    }
  self->given = is_given ? elector_intern (draft, get_size (draft->n_nodes)) : NULL;
}

void
elector_config_carry_given (ElectorConfig *self, const ElectorConfig *other)
{
  g_autofree ElectorGiven *draft = make_draft (self, other, 0);

  adopt_draft (self, draft);
}

/* --- Words --- */

static char *
replace (const char *text, const char *pattern, const char *replacement)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, 0, 0, NULL);

  return g_regex_replace_literal (regex, text, -1, 0, replacement, 0, NULL);
}

static gboolean
is_none (const char *text)
{
  g_autofree char *plain = elector_spelling_normalize_name (text);

  return *plain == '\0' || g_str_equal (plain, "none");
}

/* Splits a list at commas and spaces. Brackets around it and a comma at its end are ignored. */
static GStrv
split_words (const char *text)
{
  g_autofree char *bare = replace (text, "^ *[[({]|,? *[])}]? *$", "");
  g_autofree char *spaced = replace (g_strstrip (bare), " ?, ?| ", " ");

  return g_strsplit (spaced, " ", -1);
}

/* Returns the text for each node. Logs may also be written one on each line, or each in brackets. */
static GStrv
split_nodes (ElectorGivenPart part, const char *text)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  g_autofree char *line = replace (elector_spelling_trim (valid), "(*UCP)\\|\\s*+|\\n\\s*+\\|?\\s*+", "|");
  g_autofree char *plain = elector_spelling_normalize (line);
  g_autofree char *inner = NULL;
  g_autofree char *list = NULL;

  if (part == ELECTOR_GIVEN_ZXIDS)
    {
      list = replace (plain, " ?: ?", ":");
      return split_words (g_strdelimit (list, "|", ','));
    }
  inner = replace (plain, "^\\[ ?(?=\\[)|(?<=\\]) ?\\]$", "");
  list = replace (inner, "(?<=\\]),? ?(?=\\[)", "|");
  return g_strsplit (list, "|", -1);
}

guint
elector_given_count_nodes (ElectorGivenPart part, const char *text)
{
  g_auto (GStrv) items = part != ELECTOR_GIVEN_DOWN && !is_none (text) ? split_nodes (part, text) : NULL;

  return items != NULL && g_strv_length (items) <= ELECTOR_MAX_NODES ? g_strv_length (items) : 0;
}

/* --- Logs --- */

/* Whether a log of one entry is more likely several terms without spaces, like "112". */
static gboolean
looks_joined (const char *word)
{
  if (strlen (word) < 3 || word[strspn (word, "123456789")] != '\0')
    return FALSE;
  for (const char *p = word + 1; *p != '\0'; p++)
    if (*p < p[-1])
      return FALSE;
  return TRUE;
}

static gboolean
parse_term (const char *word, guint32 *term, GError **error)
{
  guint64 number = 0;

  if (*word == '\0' || word[strspn (word, "0123456789")] != '\0')
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("“%s” is not a term; write logs like “1 1 2 | 1 | -”, where “-” is an empty log"), word);
  if (!g_ascii_string_to_unsigned (word, 10, 0, ELECTOR_GIVEN_MAX_TERM, &number, NULL))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("term %s is too large; the highest is %d"), word,
                           ELECTOR_GIVEN_MAX_TERM);
  *term = (guint32) number;
  return number > 0
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("the first term is 1; if your exercise counts from 0, add 1 to every term"));
}

static gboolean
parse_log (ElectorGivenNode *node, const char *text, GError **error)
{
  g_auto (GStrv) words = split_words (text);
  guint length = g_strv_length (words);
  gboolean has_brackets = strchr (text, '[') != NULL;
  ElectorTermRun runs[ELECTOR_GIVEN_MAX_TERMS];
  guint n_runs = 0;

  if (length == 0)
    return has_brackets
           || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("it is missing; write “-” for an empty log"));
  if (length == 1 && (g_str_equal (words[0], "-") || g_str_equal (words[0], "∅")))
    return TRUE;
  if (length == 1 && !has_brackets && looks_joined (words[0]))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("separate the terms of “%s” with spaces, or write “[%s]” if it is one term"), words[0],
                           words[0]);
  if (length > ELECTOR_GIVEN_MAX_LENGTH)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("it has %u entries, and the limit is %d"), length,
                           ELECTOR_GIVEN_MAX_LENGTH);
  for (guint i = 0; i < length; i++)
    {
      guint32 before = n_runs > 0 ? runs[n_runs - 1].term : 0;
      guint32 term = 0;

      if (!parse_term (words[i], &term, error))
        return FALSE;
      if (term < before)
        return elector_refuse (error, ELECTOR_ERROR_RANGE,
                               _ ("the term falls from %u to %u at index %u, but terms in a log never decrease"),
                               before, term, i + 1);
      if (n_runs > 0 && term == before)
        runs[n_runs - 1].count++;
      else if (n_runs < ELECTOR_GIVEN_MAX_TERMS)
        runs[n_runs++] = (ElectorTermRun) { term, 1 };
      else
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("it exceeds the limit of %d different terms"),
                               ELECTOR_GIVEN_MAX_TERMS);
    }
  node->runs = elector_intern (runs, n_runs * sizeof *runs);
  node->n_runs = n_runs;
  return TRUE;
}

/* Where the entries of a term begin in the log of a node. */
typedef struct
{
  guint node;
  guint32 first;
  guint32 term_before;
} Beginning;

static gboolean
refuse_pair (const ElectorConfig *config, const ElectorGiven *draft, guint32 term, const Beginning *one,
             const Beginning *other, GError **error)
{
  ElectorEntries log = elector_given_node_get_log (&draft->nodes[one->node - 1]);
  ElectorEntries other_log = elector_given_node_get_log (&draft->nodes[other->node - 1]);
  guint32 match = elector_entries_find_last_match (log, other_log);
  guint32 n_common = elector_entries_count_common (log, other_log);
  const char *name = elector_config_name_node (config, one->node);
  const char *other_name = elector_config_name_node (config, other->node);

  if (match > n_common)
    return elector_refuse (
        error, ELECTOR_ERROR_RANGE,
        _ ("the logs of nodes %s and %s violate log matching: both have an entry of term %u at index "
           "%u, but they differ at index %u"),
        name, other_name, elector_entries_get_term (log, match), match, n_common + 1);
  return elector_refuse (
      error, ELECTOR_ERROR_RANGE,
      _ ("term %u begins at index %u in the log of node %s, but at index %u in that of node %s; a term "
         "has one leader, and its entries have the same indices in all logs"),
      term, one->first, name, other->first, other_name);
}

/* All entries of a term come from the log of its one leader. So the term begins at the same index in every log, and
 * after an entry of the same term. By induction over the terms, that implies log matching. */
static gboolean
check_logs (const ElectorConfig *config, const ElectorGiven *draft, GError **error)
{
  g_autoptr (GHashTable) beginnings = g_hash_table_new_full (g_int_hash, g_int_equal, NULL, g_free);

  for (guint position = 0; position < config->n_nodes; position++)
    {
      Beginning here = { .node = elector_config_get_ring_node (config, position), .first = 1 };
      const ElectorGivenNode *node = &draft->nodes[here.node - 1];

      for (guint i = 0; i < node->n_runs; i++)
        {
          const ElectorTermRun *run = &node->runs[i];
          const Beginning *known = g_hash_table_lookup (beginnings, &run->term);

          if (known == NULL)
            g_hash_table_insert (beginnings, (gpointer) &run->term, g_memdup2 (&here, sizeof here));
          else if (known->first != here.first || known->term_before != here.term_before)
            return refuse_pair (config, draft, run->term, known, &here, error);
          here.first += run->count;
          here.term_before = run->term;
        }
    }
  return TRUE;
}

static gboolean
parse_logs (const ElectorConfig *config, ElectorGiven *draft, const char *text, GError **error)
{
  g_auto (GStrv) logs = split_nodes (ELECTOR_GIVEN_LOGS, text);
  guint n = g_strv_length (logs);

  if (n != config->n_nodes)
    return elector_refuse (
        error, ELECTOR_ERROR_SYNTAX,
        _ ("the number of logs is %u, but that of nodes is %u; separate the logs with “|”, and write "
           "“-” for an empty one"),
        n, config->n_nodes);
  for (guint position = 0; position < n; position++)
    {
      guint node = elector_config_get_ring_node (config, position);

      if (!parse_log (&draft->nodes[node - 1], logs[position], error))
        {
          /* Translators: an error message follows */
          g_prefix_error (error, _ ("the log of node %s: "), elector_config_name_node (config, node));
          return FALSE;
        }
    }
  draft->has_logs = TRUE;
  return check_logs (config, draft, error);
}

char *
elector_config_format_given_log (const ElectorConfig *self, guint node)
{
  const ElectorGivenNode *given = &self->given->nodes[node - 1];
  GString *text = g_string_new (given->n_runs == 0 ? "-" : "");

  for (guint i = 0; i < given->n_runs; i++)
    for (guint32 k = 0; k < given->runs[i].count; k++)
      g_string_append_printf (text, "%s%u", text->len > 0 ? " " : "", given->runs[i].term);
  if (looks_joined (text->str))
    g_string_append_c (g_string_prepend_c (text, '['), ']');
  return g_string_free (text, FALSE);
}

/* --- Zxids and crashed nodes --- */

/* In "epoch:counter", the epoch is the upper 32 bits of the zxid. */
static gboolean
parse_split_zxid (const char *word, guint64 *zxid, GError **error)
{
  g_auto (GStrv) halves = g_strsplit (word, ":", 2);
  guint64 epoch = 0;
  guint64 counter = 0;

  if (!g_ascii_string_to_unsigned (halves[0], 10, 0, ELECTOR_GIVEN_MAX_ZXID >> 32, &epoch, NULL)
      || !g_ascii_string_to_unsigned (halves[1], 10, 0, G_MAXUINT32, &counter, NULL))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("“%s” is not a zxid; write an epoch below 2²¹ and a counter below 2³², like “1:5”"),
                           word);
  *zxid = epoch << 32 | counter;
  return TRUE;
}

static gboolean
parse_zxid (const char *word, guint64 *zxid, GError **error)
{
  gboolean is_hex = g_ascii_strncasecmp (word, "0x", 2) == 0;

  if (strchr (word, ':') != NULL)
    return parse_split_zxid (word, zxid, error);

  /* "1,000" must not silently become the two zxids 1 and 0. */
  if ((!is_hex && word[0] == '0' && word[1] != '\0')
      || !g_ascii_string_to_unsigned (is_hex ? word + 2 : word, is_hex ? 16 : 10, 0, ELECTOR_GIVEN_MAX_ZXID, zxid,
                                      NULL))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("“%s” is not a zxid; write whole numbers from 0 to 2⁵³ − 1 without leading zeros, like "
                              "“8,8,7” or “0x100000002”, or epoch:counter, like “1:2”"),
                           word);
  return TRUE;
}

static gboolean
parse_zxids (const ElectorConfig *config, ElectorGiven *draft, const char *text, GError **error)
{
  g_auto (GStrv) words = split_nodes (ELECTOR_GIVEN_ZXIDS, text);
  guint n = g_strv_length (words);

  if (n != config->n_nodes)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the number of zxids is %u, but that of nodes is %u"), n,
                           config->n_nodes);
  for (guint position = 0; position < n; position++)
    if (!parse_zxid (words[position], &draft->nodes[elector_config_get_ring_node (config, position) - 1].zxid, error))
      return FALSE;
  draft->has_zxids = TRUE;
  return TRUE;
}

static gboolean
parse_down (const ElectorConfig *config, ElectorGiven *draft, const char *text, GError **error)
{
  g_autoptr (GArray) ids = elector_ids_parse (text, error);

  for (guint i = 0; ids != NULL && i < ids->len; i++)
    {
      g_autofree char *id = g_strdup_printf ("%u", g_array_index (ids, guint32, i));
      ElectorNodeId node = ELECTOR_NO_NODE;

      if (!elector_config_parse_node (config, id, &node, error))
        return FALSE;
      draft->nodes[node - 1].is_down = TRUE;
    }
  return ids != NULL || elector_config_blame_site (config, text, error);
}

/* --- All parts --- */

static gboolean
parse_part (const ElectorConfig *config, ElectorGiven *draft, ElectorGivenPart part, const char *text, GError **error)
{
  if (!elector_protocol_accepts_given (config->protocol, part))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           part == ELECTOR_GIVEN_LOGS ? _ ("%s cannot start from given logs; raft and kraft can")
                                                      : _ ("%s cannot start from given zxids; zookeeper can"),
                           config->protocol->id);
  if (part == ELECTOR_GIVEN_LOGS)
    return parse_logs (config, draft, text, error);
  if (part == ELECTOR_GIVEN_ZXIDS)
    return parse_zxids (config, draft, text, error);
  return parse_down (config, draft, text, error);
}

gboolean
elector_config_parse_given (ElectorConfig *self, ElectorGivenPart part, const char *text, GError **error)
{
  g_autofree ElectorGiven *draft = make_draft (self, self, 1U << part);

  if (!is_none (text) && !parse_part (self, draft, part, text, error))
    return FALSE;
  adopt_draft (self, draft);
  return TRUE;
}

char *
elector_config_format_given (const ElectorConfig *self, ElectorGivenPart part)
{
  GString *text = NULL;

  if (!elector_config_has_given (self, part))
    return NULL;
  text = g_string_new (NULL);
  for (guint position = 0; position < self->n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (self, position);
      const ElectorGivenNode *given = &self->given->nodes[node - 1];
      g_autofree char *log = part == ELECTOR_GIVEN_LOGS ? elector_config_format_given_log (self, node) : NULL;

      if (log != NULL)
        g_string_append_printf (text, "%s%s", text->len > 0 ? " | " : "", log);
      else if (part == ELECTOR_GIVEN_ZXIDS)
        g_string_append_printf (text, "%s%" PRIu64, text->len > 0 ? "," : "", given->zxid);
      else if (given->is_down)
        g_string_append_printf (text, "%s%u", text->len > 0 ? "," : "", elector_config_get_id (self, node));
    }
  return g_string_free (text, FALSE);
}
