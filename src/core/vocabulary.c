/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/protocol.h"

#include <glib/gi18n-lib.h>

/* The words of one algorithm, or of what it is with a rule switch on. A plural stands before its singular. */
static const struct
{
  const char *algorithm;
  const char *rule;   /* NULL: whatever is on */
  const char *server; /* what node 1 is, if it never leads; or NULL */
  const char *words[6][2];
} systems[] = {
  { "kraft", NULL, NULL,
    { { N_("terms"), N_("epochs") }, { N_("term"), N_("epoch") }, { N_("Terms"), N_("Epochs") },
      { N_("Term"), N_("Epoch") } } },
  { "lease", NULL, N_("API server"), { { N_("leader"), N_("holder") }, { N_("Leader"), N_("Holder") } } },
  { "raft", "priorities", NULL,
    { { N_("leaders"), N_("primaries") }, { N_("leader"), N_("primary") }, { N_("Leader"), N_("Primary") },
      { N_("follower"), N_("secondary") }, { N_("Follower"), N_("Secondary") } } },
};

/* Returns the row of systems that describes a system, or -1. */
static int
find (const ElectorConfig *config)
{
  for (guint i = 0; i < G_N_ELEMENTS (systems); i++)
    if (g_str_equal (systems[i].algorithm, config->protocol->id)
        && (systems[i].rule == NULL
            || elector_config_has_rule (config, elector_protocol_find_rule (config->protocol, systems[i].rule))))
      return (int) i;
  return -1;
}

/* Instead of "node 3", its name. The highest number comes first: "node 1" is also in "node 12". */
static void
name_nodes (const ElectorConfig *config, GString *words)
{
  for (guint i = config->n_nodes; i > 0; i--)
    for (guint j = 0; j < 2; j++)
      {
        g_autofree char *number = g_strdup_printf ("%u", i), *node = NULL;

        node = g_strdup_printf (j == 0 ? _("Node %s") : _("node %s"), number);
        g_string_replace (words, node, config->names[i - 1], 0);
      }
}

/* Replaces a word, but not in the name of a node: "terminal-1" stays. No UTF-8 text has the mark, 0xff. */
static void
replace_word (const ElectorConfig *config, GString *words, const char *word, const char *instead)
{
  g_string_replace (words, word, "\xff", 0);
  for (guint i = 0; config->names != NULL && i < config->n_nodes; i++)
    {
      g_autoptr (GString) marked = g_string_new (config->names[i]);

      if (g_string_replace (marked, word, "\xff", 0) > 0)
        g_string_replace (words, marked->str, config->names[i], 0);
    }
  g_string_replace (words, "\xff", instead, 0);
}

/* Says a translated text in the words of the system, and with the names of its nodes. Takes text, and returns what to
 * free instead. */
char *
elector_vocabulary_reword (const ElectorConfig *config, char *text)
{
  int system = find (config);
  GString *words = g_string_new (text);

  if (config->names != NULL)
    name_nodes (config, words);
  for (guint i = 0; system >= 0 && i < G_N_ELEMENTS (systems->words) && systems[system].words[i][0] != NULL; i++)
    replace_word (config, words, _(systems[system].words[i][0]), _(systems[system].words[i][1]));
  g_free (text);
  return g_string_free (words, FALSE);
}

/* Likewise for one of the few words that stand alone, and last as long as the program. So does what is returned. */
const char *
elector_vocabulary_get_word (const ElectorConfig *config, const char *word)
{
  g_autofree char *text = find (config) >= 0 ? elector_vocabulary_reword (config, g_strdup (word)) : NULL;

  return text != NULL ? g_intern_string (text) : word;
}

const char *
elector_vocabulary_get_role (const ElectorConfig *config, guint node, ElectorRole role)
{
  int system = find (config);

  if (node == 1 && system >= 0 && systems[system].server != NULL)
    return _(systems[system].server);
  return elector_vocabulary_get_word (config, elector_role_to_text (role));
}
