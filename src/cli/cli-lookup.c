/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds what an operand names, and the name that an unknown word is a spelling of; see cli-names.h. */

#include "base/spelling.h"
#include "cli/cli-names.h"
#include "cli/cli.h"
#include "run/elector-library.h"
#include "run/scenario-names.h"
#include "script/script.h"

#include <string.h>

/* --- Operands ---
 *
 * In every command, a word names an algorithm or product, or else a file, or else a bundled scenario. So "etcd" is the
 * product, "./etcd" is a file, and "scenarios/etcd" is the bundled scenario. The prefix belongs to the command line: a
 * file that names a scenario can mean nothing else. */

#define SCENARIO_PREFIX "scenarios/"

static const char *
skip_prefix (const char *word)
{
  return g_str_has_prefix (word, SCENARIO_PREFIX) ? word + strlen (SCENARIO_PREFIX) : word;
}

/* Whether a word names an algorithm, a product or a program. */
gboolean
elector_cli_is_algorithm (const char *word)
{
  return elector_script_is_argument (word) || elector_names_find_protocol (word, NULL) != NULL
         || elector_preset_find (word, NULL) != NULL;
}

/* Returns the file or bundled scenario that a word names, or NULL. */
GFile *
elector_cli_find_scenario (const char *word)
{
  g_autoptr (GFile) file = g_file_new_for_commandline_arg (word);

  if (elector_cli_is_algorithm (word))
    return NULL;
  if (g_file_query_exists (file, NULL))
    return g_steal_pointer (&file);
  return elector_library_find (skip_prefix (word));
}

/* Returns the bundled scenario that a word names, or NULL. It reads no file of the user's, which may contain code. */
ElectorScenario *
elector_cli_load_bundled (const char *word)
{
  return elector_cli_is_algorithm (word) ? NULL : elector_library_load (skip_prefix (word), NULL);
}

gboolean
elector_cli_is_scenario (const char *word)
{
  g_autoptr (GFile) file = elector_cli_find_scenario (word);

  return file != NULL;
}

/* Returns the shortest word for a bundled scenario. name is its id, with or without the prefix. */
char *
elector_cli_spell_scenario (const char *name)
{
  const char *id = skip_prefix (name);

  return g_strconcat (elector_cli_is_algorithm (id) ? SCENARIO_PREFIX : "", id, NULL);
}

/* --- Spellings --- */

/* One slip in a shorter word can make almost any other. */
#define SLIP_LENGTH_MIN 3

/* Each name, and the words that mean exactly the same. Unlike the glossary, this has no related terms. */
static const char *const synonyms[][7] = {
  { "algorithm", "algo", "protocol" },
  { "check", "verify", "model-check" },
  { "delay", "latency" },
  { "diagnose", "analyze", "analyse", "logs", "explain", "why" },
  { "draw", "export", "diagram" },
  { "experiment", "compare", "measure", "sweep" },
  { "fail-on", "assert" },
  { "follower", "secondary", "standby", "slave" },
  { "forecast", "predict" },
  { "initiators", "starter" },
  { "isolate", "disconnect" },
  { "kubernetes", "k8s", "client-go" },
  { "leader", "primary", "master", "coordinator" },
  { "measure", "metric" },
  { "mongodb", "mongo" },
  { "nodes", "members", "size", "cluster-size" },
  { "output", "out" },
  { "partition", "split", "netsplit" },
  { "pause", "freeze" },
  { "preset", "system" },
  { "run", "simulate" },
  { "runs", "trials" },
  { "shrink", "minimize" },
  { "sites", "zones", "data-centers", "dc" },
  { "zookeeper", "zk" },
};

static const ElectorCliName *
get_name (const GPtrArray *names, guint i)
{
  return names->pdata[i];
}

/* Returns a word in lower case, without hyphens, underscores and a plural ending. */
static char *
squash (const char *word)
{
  GString *letters = g_string_new (NULL);

  for (const char *p = word; *p != '\0'; p++)
    if (strchr ("-_. ", *p) == NULL)
      g_string_append_c (letters, g_ascii_tolower (*p));
  if (g_str_has_suffix (letters->str, "shes") || g_str_has_suffix (letters->str, "sses"))
    g_string_truncate (letters, letters->len - 2);
  else if (letters->len > 3 && g_str_has_suffix (letters->str, "s") && !g_str_has_suffix (letters->str, "ss"))
    g_string_truncate (letters, letters->len - 1);
  return g_string_free (letters, FALSE);
}

static gboolean
is_same (const char *name, const char *word)
{
  g_autofree char *a = squash (name);
  g_autofree char *b = squash (word);

  return *a != '\0' && g_str_equal (a, b);
}

static gboolean
is_synonym (const char *name, const char *word)
{
  for (gsize i = 0; i < G_N_ELEMENTS (synonyms); i++)
    for (guint k = 1; synonyms[i][k] != NULL && is_same (synonyms[i][0], name); k++)
      if (is_same (synonyms[i][k], word))
        return TRUE;
  return FALSE;
}

/* One wrong, missing or extra letter, or two swapped ones. Another digit is another value. */
static gboolean
is_slip (const char *name, const char *word)
{
  g_autofree char *lower_name = elector_spelling_normalize_name (name);
  g_autofree char *lower_word = elector_spelling_normalize_name (word);

  return strlen (word) >= SLIP_LENGTH_MIN && elector_spelling_get_distance (lower_name, lower_word) == 1
         && g_strcmp0 (strpbrk (name, "0123456789"), strpbrk (word, "0123456789")) == 0;
}

/* Returns the name that word matches best, at a level or better. Returns NULL if there is none, or if two match equally
 * well. Borrowed from names. */
const char *
elector_cli_names_find (const GPtrArray *names, const char *word, ElectorCliMatch level)
{
  gboolean (*const tests[]) (const char *, const char *) = { is_same, is_synonym, is_slip };
  const char *found = NULL;
  guint n_found = 0;

  for (guint test = 0; n_found == 0 && test < (level == ELECTOR_CLI_SAME ? 1 : G_N_ELEMENTS (tests)); test++)
    for (guint i = 0; i < names->len; i++)
      if (tests[test](get_name (names, i)->name, word))
        {
          found = get_name (names, i)->name;
          n_found++;
          if (g_str_equal (found, word))
            return found;
        }
  return n_found == 1 ? found : NULL;
}

/* A part of word in the name or its summary weighs more than several edits. */
static int
get_remoteness (const ElectorCliName *name, const char *word)
{
  g_auto (GStrv) parts = g_strsplit_set (word, "-_.[] ", -1);
  int remoteness = (int) MIN (elector_spelling_get_distance (name->name, word), G_MAXINT16);

  if (remoteness <= 1 || is_synonym (name->name, word))
    return G_MININT16;
  for (guint i = 0; parts[i] != NULL; i++)
    if (strlen (parts[i]) >= SLIP_LENGTH_MIN)
      remoteness -=
          (strstr (name->name, parts[i]) != NULL ? 20 : 0) + (strstr (name->summary, parts[i]) != NULL ? 10 : 0);
  return remoteness;
}

static int
compare_nearness (gconstpointer a, gconstpointer b, gpointer word)
{
  return get_remoteness (*(ElectorCliName *const *) a, word) - get_remoteness (*(ElectorCliName *const *) b, word);
}

void
elector_cli_names_sort (GPtrArray *names, const char *word)
{
  g_ptr_array_sort_with_data (names, compare_nearness, (gpointer) word);
}
