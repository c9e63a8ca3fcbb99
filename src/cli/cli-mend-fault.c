/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Respells a fault, and puts its words into the order of its grammar: "kill node 3 at 2s" becomes "2s kill 3". */

#include "base/spelling.h"
#include "cli/cli-mend.h"
#include "core/fault-roles.h"
#include "core/sites.h"
#include "core/stores.h"

#include <string.h>

/* For a fault that needs a time. Every algorithm has a leader then, with its default settings. */
#define STANDARD_TIME "3s "

typedef struct
{
  GPtrArray *names;
  ElectorCliMending *mending;
} Lookup;

static void
rewrite (char **text, const char *pattern, const char *replacement)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, 0, 0, NULL);
  g_autofree char *old = *text;

  *text = g_regex_replace (regex, old, -1, 0, replacement, 0, NULL);
}

static gboolean
respell_cb (const GMatchInfo *match, GString *result, gpointer data)
{
  const Lookup *lookup = data;
  g_autofree char *word = g_match_info_fetch (match, 0);
  const char *name = elector_cli_names_find (lookup->names, word, ELECTOR_CLI_SIMILAR);

  if (lookup->mending != NULL && name == NULL)
    elector_cli_mending_offer (lookup->mending, lookup->names, word);
  g_string_append (result, name != NULL ? name : word);
  return FALSE;
}

static void
respell (char **text, const char *pattern, Lookup lookup)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, 0, 0, NULL);
  g_autofree char *old = *text;

  *text = g_regex_replace_eval (regex, old, -1, 0, 0, respell_cb, &lookup, NULL);
}

static GPtrArray *
list_targets (const ElectorConfig *config)
{
  GPtrArray *names = elector_cli_names_new ();

  elector_cli_names_add (names, "leader", NULL);
  elector_cli_names_add (names, "follower", NULL);
  if (elector_config_list_servers (config).n > 0)
    elector_cli_names_add (names, "server", config->protocol->server);
  for (guint site = 1; site <= elector_config_count_sites (config); site++)
    elector_cli_names_add (names, elector_config_name_site (config, site), NULL);
  return names;
}

char *
elector_cli_mend_fault (const char *typed, const ElectorConfig *config, gboolean needs_time, ElectorCliMending *mending)
{
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  g_autoptr (GPtrArray) verbs = elector_cli_names_list ("faults");
  g_autoptr (GPtrArray) targets = list_targets (config);
  g_autoptr (GPtrArray) keywords = elector_cli_names_new ();
  g_autofree char *text = elector_spelling_normalize_fault (typed);

  if (elector_faults_parse (faults, text, needs_time || g_ascii_isdigit (*text), config, NULL))
    return g_strdup (typed);
  elector_cli_names_add (keywords, "for", NULL);
  elector_cli_names_add (keywords, "every", NULL);
  rewrite (&text, " ?[:=] ?", " ");
  rewrite (&text, "^(?=[a-z])(.*?) ?(?:\\bat |@ ?)(\\S+)(.*)$", "\\2 \\1\\3");
  rewrite (&text, "\\b(?:node[ -]?|n)(?=\\d)", "");
  rewrite (&text, "^(\\d\\S* +|)(leader|follower) ([a-z]+)", "\\1\\3 \\2");
  rewrite (&text, " +", " ");
  respell (&text, "^(?:\\d\\S* )?\\K[a-z]+\\b", (Lookup) { verbs, mending });
  respell (&text, "(?<= )[a-z]+(?= \\d)", (Lookup) { keywords, NULL });

  /* A plural, like "followers", is not the one node that a role names. */
  respell (&text, "(?:^(?:\\d\\S* )?+[a-z]+|\\G(?!^)).*?\\K(?<!for )\\b(?!for\\b)[a-z]{2,}[a-rt-z]\\b",
           (Lookup) { targets, mending });
  rewrite (&text, "(\\bpartition \\d+(?:,\\d+)+)[ /;]+(?=\\d[\\d,]*(?: for|$))", "\\1|");

  /* In "crash 3 2s", the last word may be the time or the duration. */
  if (needs_time && elector_faults_parse (faults, text, FALSE, config, NULL)
      && (g_array_index (faults, ElectorFault, 0).duration == 0 || strstr (text, " for ") != NULL))
    return g_strconcat (STANDARD_TIME, text, NULL);
  return g_steal_pointer (&text);
}
