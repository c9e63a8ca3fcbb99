/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/vocabulary.h"

#include "core/node-ids.h"
#include "core/protocol.h"
#include "core/stores.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Pairs of a word and its replacement. A plural stands before its singular. */
struct ElectorVocabulary
{
  const char *id;
  const char *words[8][2];
  gboolean keeps_default; /* The words of the algorithm's own vocabulary apply too. */
  const char *leaderless; /* The system's word for a follower that knows no leader, or NULL if it has none. */
};

static const ElectorVocabulary vocabularies[] = {
  { "default" },
  { "jobs",
    { { N_("API server"), N_("store") }, { N_("accepted writes lost"), N_("duplicate assignments") },
      { N_("accepted write lost"), N_("duplicate assignment") } },
    .keeps_default = TRUE },
  { "kafka",
    { { N_("terms"), N_("epochs") }, { N_("term"), N_("epoch") }, { N_("Terms"), N_("Epochs") },
      { N_("Term"), N_("Epoch") } } },
  { "kubernetes", { { N_("leader"), N_("holder") }, { N_("Leader"), N_("Holder") } } },
  { "mongodb",
    { { N_("leaders"), N_("primaries") }, { N_("leader"), N_("primary") }, { N_("Leaders"), N_("Primaries") },
      { N_("Leader"), N_("Primary") }, { N_("followers"), N_("secondaries") }, { N_("follower"), N_("secondary") },
      { N_("Followers"), N_("Secondaries") }, { N_("Follower"), N_("Secondary") } } },
  /* Translators: ZooKeeper's state LOOKING, in which a server takes part in an election; keep it short */
  { "zookeeper", .leaderless = N_("Looking") },
};

/* Returns the vocabulary with this id, or NULL. */
const ElectorVocabulary *
elector_vocabulary_find (const char *id)
{
  for (guint i = 0; i < G_N_ELEMENTS (vocabularies); i++)
    if (g_str_equal (vocabularies[i].id, id))
      return &vocabularies[i];
  return NULL;
}

const char *
elector_vocabulary_get_id (const ElectorVocabulary *self)
{
  return self->id;
}

/* Returns all ids, separated by commas. Free with g_free(). */
char *
elector_vocabulary_list_ids (void)
{
  GString *ids = g_string_new (vocabularies[0].id);

  for (guint i = 1; i < G_N_ELEMENTS (vocabularies); i++)
    g_string_append_printf (ids, ", %s", vocabularies[i].id);
  return g_string_free (ids, FALSE);
}

/* Returns the untranslated word that some vocabulary replaces by this one, like "leader" for "primary"; or else word. */
const char *
elector_vocabulary_find_original (const char *word)
{
  for (guint i = 0; i < G_N_ELEMENTS (vocabularies); i++)
    for (guint k = 0; k < G_N_ELEMENTS (vocabularies[i].words); k++)
      if (g_strcmp0 (vocabularies[i].words[k][1], word) == 0)
        return vocabularies[i].words[k][0];
  return word;
}

/* Returns the vocabulary that applies if the configuration names none: that of an enabled rule, or of the protocol. */
const ElectorVocabulary *
elector_config_get_default_vocabulary (const ElectorConfig *self)
{
  const ElectorProtocol *protocol = self->protocol;
  const char *id = protocol->vocabulary;
  const ElectorVocabulary *vocabulary;

  for (guint i = 0; i < protocol->n_rules; i++)
    if (elector_config_has_rule (self, i) && protocol->rules[i].vocabulary != NULL)
      id = protocol->rules[i].vocabulary;
  vocabulary = id != NULL ? elector_vocabulary_find (id) : NULL;
  return vocabulary != NULL ? vocabulary : &vocabularies[0];
}

const ElectorVocabulary *
elector_config_get_vocabulary (const ElectorConfig *self)
{
  return self->vocabulary != NULL ? self->vocabulary : elector_config_get_default_vocabulary (self);
}

/* Instead of "node 3", its name. The highest number comes first: "node 1" is also in "node 12". */
static void
name_nodes (const ElectorConfig *config, GString *words)
{
  for (guint i = config->n_nodes; i > 0; i--)
    for (guint j = 0; j < 2; j++)
      {
        g_autofree char *number = g_strdup_printf ("%u", elector_config_get_id (config, i)), *node = NULL;

        node = g_strdup_printf (j == 0 ? _("Node %s") : _("node %s"), number);
        g_string_replace (words, node, config->names[i - 1], 0);
      }
}

/* Puts a mark in the place of a word, and returns how often. One further letter is an inflection, as in "holders". A
 * longer word, like "leadership" or "watermark", stays. No UTF-8 text has the mark, 0xff. */
static guint
mark_word (GString *text, const char *word)
{
  gsize length = strlen (word);
  guint n_marks = 0;

  for (const char *found = strstr (text->str, word); found != NULL; found = strstr (found + 1, word))
    {
      gboolean begins_word = found == text->str || !g_ascii_isalpha (found[-1]);
      gboolean ends_word = !g_ascii_isalpha (found[length]) || !g_ascii_isalpha (found[length + 1]);

      if (!begins_word || !ends_word)
        continue;
      text->str[found - text->str] = '\xff';
      g_string_erase (text, found + 1 - text->str, (gssize) length - 1);
      n_marks++;
    }
  return n_marks;
}

/* Replaces a word, but not in the name of a node: "leader-1" stays. */
static void
replace_word (const ElectorConfig *config, GString *words, const char *word, const char *instead)
{
  mark_word (words, word);
  for (guint i = 0; config->names != NULL && i < config->n_nodes; i++)
    {
      g_autoptr (GString) marked = g_string_new (config->names[i]);

      if (mark_word (marked, word) > 0)
        g_string_replace (words, marked->str, config->names[i], 0);
    }
  g_string_replace (words, "\xff", instead, 0);
}

static void
replace_words (const ElectorConfig *config, GString *words, const ElectorVocabulary *vocabulary)
{
  for (guint i = 0; i < G_N_ELEMENTS (vocabulary->words) && vocabulary->words[i][0] != NULL; i++)
    replace_word (config, words, _(vocabulary->words[i][0]), _(vocabulary->words[i][1]));
}

/* Says a translated text in the words of the system, and with the names of its nodes. Takes text, and returns what to
 * free instead. */
char *
elector_vocabulary_reword (const ElectorConfig *config, char *text)
{
  const ElectorVocabulary *vocabulary = elector_config_get_vocabulary (config);
  GString *words = g_string_new (text);

  if (config->names != NULL)
    name_nodes (config, words);
  replace_words (config, words, vocabulary);
  if (vocabulary->keeps_default)
    replace_words (config, words, elector_config_get_default_vocabulary (config));
  g_free (text);
  return g_string_free (words, FALSE);
}

/* Likewise for one of the few words that stand alone, and last as long as the program. So does what is returned. */
const char *
elector_vocabulary_get_word (const ElectorConfig *config, const char *word)
{
  gboolean has_words = elector_config_get_vocabulary (config)->words[0][0] != NULL;
  g_autofree char *text = has_words ? elector_vocabulary_reword (config, g_strdup (word)) : NULL;

  return text != NULL ? g_intern_string (text) : word;
}

/* Returns the translated word for a follower that knows no leader, or NULL if the system calls that node a follower. */
const char *
elector_vocabulary_get_leaderless (const ElectorConfig *config)
{
  const ElectorVocabulary *vocabulary = elector_config_get_vocabulary (config);

  if (vocabulary->keeps_default)
    vocabulary = elector_config_get_default_vocabulary (config);
  return vocabulary->leaderless != NULL ? _(vocabulary->leaderless) : NULL;
}

const char *
elector_vocabulary_get_role (const ElectorConfig *config, guint node, ElectorRole role)
{
  if (elector_config_is_server (config, node))
    return elector_vocabulary_get_word (config, _(config->protocol->server));
  return elector_vocabulary_get_word (config, elector_role_to_text (role));
}
