/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/python-attributes.h"

#include "base/spelling.h"
#include "script/python-lines.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define DISK "disk."
#define WARNINGS_MAX 50

const ElectorPythonMember elector_python_members[] = {
  { "after", "(seconds, method)", N_ ("Starts or restarts a timer"), TRUE, FALSE },
  { "after_same", "(seconds, method)", N_ ("Restarts a timer with the duration that it had before"), TRUE, FALSE },
  { "broadcast", "(\"NAME\", **fields)", N_ ("Sends to all other nodes"), TRUE, TRUE },
  { "cancel", "(method)", N_ ("Stops a timer"), TRUE, FALSE },
  { "send", "(to, \"NAME\", **fields)", N_ ("Sends to one node"), TRUE, FALSE },
  { "defer_write", "()", N_ ("Makes the client’s write wait"), TRUE, FALSE },
  { "accept_deferred_write", "()", N_ ("Accepts the oldest write that waits"), TRUE, FALSE },
  { "accept_write", "(value)", N_ ("Tells the client that its write has succeeded"), TRUE, FALSE },
  { "answer_read", "(read, value=x)", N_ ("Answers a client’s read"), TRUE, FALSE },
  { "refuse_read", "(read)", N_ ("Makes a client’s read fail"), TRUE, FALSE },
  { "gets_reads", NULL, N_ ("False in the model checker, which sends no reads"), TRUE, FALSE },
  { "disk", NULL, N_ ("Its attributes survive a crash"), TRUE, FALSE },
  { "id", NULL, N_ ("The id of this node"), TRUE, FALSE },
  { "leader", NULL, N_ ("The id of the leader, or None"), TRUE, FALSE },
  { "next", NULL, N_ ("The next id in the ring"), TRUE, FALSE },
  { "peers", NULL, N_ ("The other ids, ascending"), TRUE, TRUE },
  { "previous", NULL, N_ ("The previous id in the ring"), TRUE, FALSE },
  { "ring", NULL, N_ ("All ids, in ring order"), TRUE, TRUE },
  { "candidate", NULL, N_ ("True draws the node as a candidate"), FALSE, FALSE },
  { "commit_index", NULL, N_ ("The number of committed entries"), FALSE, FALSE },
  { "log", NULL, N_ ("The list of log entries"), FALSE, FALSE },
  { "next_index", NULL, N_ ("The leader’s nextIndex, by follower"), FALSE, FALSE },
  { "term", NULL, N_ ("The current term"), FALSE, FALSE },
  { "voted_for", NULL, N_ ("The id that got this node’s vote"), FALSE, FALSE },
  { "votes", NULL, N_ ("The votes received"), FALSE, FALSE },
  { NULL },
};

/* Matches commit_index and its usual synonyms. */
#define COMMIT_INDEX_PATTERN "^_*commit(ted)?_?(index|idx|length)$"

/* A name is "votes" for self.votes, and "disk.term" for self.disk.term. */
typedef struct
{
  char *name;
  guint line;
  gboolean is_assignment;
  gboolean takes_write; /* client_write appends to it */
} Mention;

typedef struct
{
  GArray *mentions;    /* of Mention: those in class Node, in order */
  GHashTable *defined; /* sets of names */
  GHashTable *methods;
  GHashTable *read;
  GHashTable *worked_on; /* read by a method that neither takes a write nor sets the node up */
  GHashTable *counts;    /* of the mentions, whose names it borrows */
  gboolean is_dynamic;   /* the program computes the names of attributes */
  gboolean is_unclosed;  /* an open bracket or string hides the definitions below it */
} Names;

static void
clear_mention (gpointer data)
{
  g_free (((Mention *) data)->name);
}

static void
names_clear (Names *self)
{
  g_array_unref (self->mentions);
  g_hash_table_unref (self->defined);
  g_hash_table_unref (self->methods);
  g_hash_table_unref (self->read);
  g_hash_table_unref (self->worked_on);
  g_hash_table_unref (self->counts);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Names, names_clear)

/* --- Scanning --- */

static gsize
measure_name (const char *text)
{
  gsize length = 0;

  while (g_ascii_isalnum (text[length]) || text[length] == '_' || (guchar) text[length] >= 0x80)
    length++;
  return length;
}

static gboolean
is_assignment_sign (const char *code, const char *at)
{
  return at[0] == '=' && at[1] != '=' && at > code && strchr ("=!<>+-*/%&|^@:", at[-1]) == NULL;
}

/* Where the targets of a statement end: after the last "=" outside brackets, or at the "in" of a loop. */
static const char *
find_targets_end (const char *code)
{
  const char *end = g_str_has_prefix (code, "for ") ? strstr (code, " in ") : NULL;
  int depth = 0;

  for (const char *at = code; *at != '\0'; at++)
    if (strchr ("([{", *at) != NULL)
      depth++;
    else if (strchr (")]}", *at) != NULL)
      depth--;
    else if (depth <= 0 && is_assignment_sign (code, at))
      end = at;
  return end != NULL ? end : code;
}

/* Whether the expression from start to end is assigned. */
static gboolean
is_target (const char *code, const char *targets_end, const char *start, const char *end)
{
  const char *next = end + strspn (end, " ");

  if (start - code >= 3 && strncmp (start - 3, "as ", 3) == 0)
    return TRUE;
  if (start >= targets_end)
    return FALSE;
  return next >= targets_end || *next == ',' || *next == ')' || is_assignment_sign (code, next)
         || (*next == ':' && start == code);
}

static void
add_name (GHashTable *set, const char *name, gsize length)
{
  g_hash_table_add (set, g_strndup (name, length));
}

/* Notes each ".name". Attributes of other objects count too, because those may be the node or its disk. */
static void
scan_attributes (Names *self, const ElectorPythonLine *source, guint line, gboolean is_in_node)
{
  const char *code = source->bare;
  gboolean is_in_write = g_strcmp0 (source->function, "client_write") == 0;
  gboolean is_in_setup = g_strcmp0 (source->function, "__init__") == 0 || g_strcmp0 (source->function, "start") == 0;
  const char *targets_end = find_targets_end (code);

  for (const char *at = code, *next = NULL; *at != '\0'; at = next)
    {
      const char *name = at + measure_name (at) + 1;
      gboolean is_self = g_str_has_prefix (at, "self."), assigns = FALSE;
      gsize length = 0;

      next = name[-1] == '\0' ? name - 1 : name;
      if (name[-1] != '.')
        continue;
      length = is_self && g_str_has_prefix (name, DISK) ? strlen (DISK) : 0;
      if (measure_name (name + length) == 0)
        continue;
      length += measure_name (name + length);
      next = name + length;
      assigns = is_target (code, targets_end, at, name + length);
      add_name (assigns ? self->defined : self->read, name, length);
      if (!assigns && !is_in_write && !is_in_setup)
        add_name (self->worked_on, name, length);
      if (!is_self)
        g_hash_table_add (assigns ? self->defined : self->read, g_strdup_printf (DISK "%.*s", (int) length, name));
      else if (is_in_node)
        g_array_append_vals (
            self->mentions,
            &(Mention) { g_strndup (name, length), line, assigns, is_in_write && g_str_has_prefix (next, ".append(") },
            1);
    }
}

/* The braces of an f-string read attributes. */
static void
scan_strings (Names *self, const char *code)
{
  const char *brace = strchr (code, '{');

  for (const char *at = brace != NULL ? strstr (brace, "self.") : NULL; at != NULL; at = strstr (at + 1, "self."))
    {
      const char *name = at + strlen ("self.");
      gsize prefix = g_str_has_prefix (name, DISK) ? strlen (DISK) : 0;

      add_name (self->read, name, prefix + measure_name (name + prefix));
    }
}

/* Notes what a statement in the body of a class defines. */
static void
scan_member (Names *self, const char *code)
{
  const char *end = find_targets_end (code);

  if (g_str_has_prefix (code, "def ") || g_str_has_prefix (code, "class "))
    {
      const char *name = strchr (code, ' ') + strspn (strchr (code, ' '), " ");

      add_name (self->defined, name, measure_name (name));
      add_name (self->methods, name, measure_name (name));
      return;
    }
  if (code[measure_name (code)] == ':')
    end = code + measure_name (code);
  for (const char *at = code; at < end; at += MAX (measure_name (at), 1))
    if (measure_name (at) > 0)
      add_name (self->defined, at, measure_name (at));
}

static guint
count_mentions (const Names *self, const char *name)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (self->counts, name));
}

static void
scan (Names *self, const char *source)
{
  static const char *const dynamic[] = { "setattr", "__getattr", "__dict__", "vars(" };
  g_autofree char *terminated = g_strconcat (source, "\n", NULL); /* An empty last line belongs to no statement. */
  g_autoptr (GArray) lines = elector_python_lines_split (terminated);
  gboolean is_in_class = FALSE, is_in_node = FALSE;
  gsize member_indentation = 0;

  *self = (Names) { g_array_new (FALSE, FALSE, sizeof (Mention)),
                    g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
                    g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
                    g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
                    g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
                    g_hash_table_new (g_str_hash, g_str_equal),
                    FALSE };
  g_array_set_clear_func (self->mentions, clear_mention);
  self->is_unclosed = g_array_index (lines, ElectorPythonLine, lines->len - 1).statement != lines->len - 1;
  for (guint i = 0; i < lines->len; i++)
    {
      const ElectorPythonLine *line = &g_array_index (lines, ElectorPythonLine, i);
      gboolean begins = line->statement == i && *line->code != '\0';

      if (begins && line->indentation == 0)
        {
          is_in_class = g_str_has_prefix (line->bare, "class ");
          is_in_node =
              g_str_has_prefix (line->bare, "class Node") && measure_name (line->bare + strlen ("class ")) == 4;
          member_indentation = 0;
        }
      else if (begins && is_in_class && (member_indentation == 0 || line->indentation == member_indentation))
        {
          member_indentation = line->indentation;
          scan_member (self, line->bare);
        }
      for (gsize k = 0; k < G_N_ELEMENTS (dynamic); k++)
        self->is_dynamic |= strstr (line->bare, dynamic[k]) != NULL;
      scan_attributes (self, line, i, is_in_node);
      if (!g_str_equal (line->code, line->bare))
        scan_strings (self, line->code);
    }
  for (guint i = 0; i < self->mentions->len; i++)
    {
      char *name = g_array_index (self->mentions, Mention, i).name;

      g_hash_table_insert (self->counts, name, GUINT_TO_POINTER (count_mentions (self, name) + 1));
    }
}

static int
compare_strings (gconstpointer one, gconstpointer other)
{
  return strcmp (*(const char *const *) one, *(const char *const *) other);
}

GStrv
elector_python_attributes_list (const char *source, gboolean on_disk)
{
  g_auto (Names) names = { 0 };
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  GPtrArray *list = g_ptr_array_new ();
  GHashTableIter iter;
  gpointer name = NULL;

  scan (&names, source);
  for (guint i = 0; i < names.mentions->len; i++)
    g_hash_table_add (seen, g_array_index (names.mentions, Mention, i).name);
  g_hash_table_iter_init (&iter, names.defined);
  while (g_hash_table_iter_next (&iter, &name, NULL))
    if (on_disk && g_str_has_prefix (name, DISK) && g_hash_table_contains (seen, name))
      g_ptr_array_add (list, g_strdup ((char *) name + strlen (DISK)));
    else if (!on_disk && !g_str_has_prefix (name, DISK) && !g_str_has_prefix (name, "__"))
      g_ptr_array_add (list, g_strconcat (name, g_hash_table_contains (names.methods, name) ? "(" : "", NULL));
  g_ptr_array_sort (list, compare_strings);
  g_ptr_array_add (list, NULL);
  return (GStrv) g_ptr_array_free (list, FALSE);
}

/* --- Warnings --- */

static const char *
strip_disk (const char *name)
{
  return g_str_has_prefix (name, DISK) ? name + strlen (DISK) : name;
}

const ElectorPythonMember *
elector_python_member_find (const char *name)
{
  for (const ElectorPythonMember *member = elector_python_members; member->name != NULL; member++)
    if (g_str_equal (member->name, name))
      return member;
  return NULL;
}

/* Whether name could be a misspelling of other: one edit, or two in a long word, or only "disk." is missing or extra.
 */
static gboolean
resembles (const char *name, const char *other)
{
  gsize length = strlen (strip_disk (name));

  if (g_str_has_prefix (name, DISK) != g_str_has_prefix (other, DISK))
    return g_str_equal (strip_disk (name), strip_disk (other));
  return !g_str_equal (name, other) && length >= 3
         && elector_spelling_get_distance (name, other) <= (length >= 7 ? 2U : 1U);
}

/* Of a name that is never read and a similar one that is never set, the rarer one is taken for the typo. In a tie, that
 * is the one that is never set. */
static gboolean
is_typo_in_assignment (const Names *names, const char *assigned, const char *read)
{
  return !g_hash_table_contains (names->read, assigned) && elector_python_member_find (strip_disk (assigned)) == NULL
         && resembles (assigned, read)
         && (g_hash_table_contains (names->defined, read)
             || count_mentions (names, read) > count_mentions (names, assigned));
}

/* Returns the most frequent name that the program or Elector uses in the opposite way, and that resembles the mentioned
 * one. */
static const char *
find_similar (const Names *names, const Mention *mention)
{
  const char *best = NULL;

  for (const ElectorPythonMember *member = elector_python_members; member->name != NULL; member++)
    if ((member->is_provided || mention->is_assignment) && resembles (mention->name, member->name)
        && !g_str_has_prefix (mention->name, DISK))
      return member->name;
  for (guint i = 0; i < names->mentions->len; i++)
    {
      const Mention *other = &g_array_index (names->mentions, Mention, i);

      if (g_hash_table_contains (mention->is_assignment ? names->read : names->defined, other->name)
          && (best == NULL || count_mentions (names, other->name) > count_mentions (names, best))
          && (mention->is_assignment ? is_typo_in_assignment (names, mention->name, other->name)
                                     : resembles (mention->name, other->name)))
        best = other->name;
    }
  return best;
}

static gboolean
defines (const Names *names, const char *name)
{
  g_autofree char *on_disk = g_strconcat (DISK, name, NULL);

  return g_hash_table_contains (names->defined, name) || g_hash_table_contains (names->defined, on_disk);
}

/* In an election by votes, the list that takes the writes is the log. A program that defers writes may have no log, and
 * only queue them. A list that nothing else reads only records them. */
static gboolean
is_misnamed_log (const Names *names, const Mention *mention)
{
  return mention->takes_write && defines (names, "voted_for") && !defines (names, "log")
         && !g_hash_table_contains (names->read, "defer_write")
         && g_hash_table_contains (names->worked_on, mention->name);
}

/* Warns at the first assignment to a usual synonym of an attribute that Elector checks, if the program lacks that. */
static char *
check_synonym (const Names *names, const Mention *mention)
{
  static const struct
  {
    const char *name;
    const char *pattern;
  } synonyms[] = {
    { "term", "^_*(cur|curr|current|my)?_?term(_?(no|num|number))?$" },
    { "voted_for", "^_*(last_?)?voted?_?for$" },
    { "commit_index", COMMIT_INDEX_PATTERN },
    { "leader", "^_*(cur|curr|current)?_?leader(_?id)?$" },
  };
  const char *bare = strip_disk (mention->name);

  if (is_misnamed_log (names, mention))
    return g_strdup_printf (_ ("Elector does not check `self.%s`. Name it `self.%s`."), mention->name,
                            bare != mention->name ? DISK "log" : "log");
  if (!mention->is_assignment)
    return NULL;
  for (const Mention *earlier = (gconstpointer) names->mentions->data; earlier < mention; earlier++)
    if (earlier->is_assignment && g_str_equal (earlier->name, mention->name))
      return NULL;
  for (gsize i = 0; i < G_N_ELEMENTS (synonyms); i++)
    {
      g_autofree char *on_disk = g_strconcat (DISK, synonyms[i].name, NULL);
      gboolean is_kept = bare != mention->name && !g_str_equal (synonyms[i].name, "leader");

      if (!defines (names, synonyms[i].name) && g_regex_match_simple (synonyms[i].pattern, bare, G_REGEX_CASELESS, 0))
        return g_strdup_printf (_ ("Elector does not check `self.%s`. Name it `self.%s`."), mention->name,
                                is_kept ? on_disk : synonyms[i].name);
    }
  return NULL;
}

static char *
check_assignment (const Names *names, const Mention *mention)
{
  gboolean is_read = g_hash_table_contains (names->read, mention->name);
  const char *similar = NULL;

  if (elector_python_member_find (strip_disk (mention->name)) != NULL)
    return NULL;
  if (is_read && !g_hash_table_contains (names->defined, "leader") && resembles (mention->name, "leader"))
    return g_strdup_printf (_ ("Elector reads `self.leader`, which is never set. Is `self.%s` misspelled?"),
                            mention->name);
  similar = is_read ? NULL : find_similar (names, mention);
  if (similar == NULL)
    return NULL;
  return g_strdup_printf (_ ("`self.%s` is set but never read. Did you mean `self.%s`?"), mention->name, similar);
}

static char *
check_reading (const Names *names, const Mention *mention)
{
  const ElectorPythonMember *member = elector_python_member_find (mention->name);
  const char *similar = NULL;

  if (g_hash_table_contains (names->defined, mention->name) || (member != NULL && member->is_provided)
      || g_str_has_prefix (mention->name, "__"))
    return NULL;
  similar = find_similar (names, mention);
  if (similar != NULL && is_typo_in_assignment (names, similar, mention->name))
    return NULL; /* The assignment gets the warning. */
  if (similar != NULL)
    return g_strdup_printf (_ ("`self.%s` is never set. Did you mean `self.%s`?"), mention->name, similar);
  /* A run can begin with a given log, term or zxid, which Elector assigns. */
  if (g_strv_contains ((const char *const[]) { "log", "term", "zxid", NULL }, strip_disk (mention->name)))
    return NULL;
  return g_strdup_printf (_ ("`self.%s` is never set or defined."), mention->name);
}

static void
clear_warning (gpointer data)
{
  ElectorPythonWarning *warning = data;

  g_free (warning->word);
  g_free (warning->text);
}

GArray *
elector_python_attributes_check (const char *source)
{
  GArray *warnings = g_array_new (FALSE, FALSE, sizeof (ElectorPythonWarning));
  g_auto (Names) names = { 0 };

  g_array_set_clear_func (warnings, clear_warning);
  scan (&names, source);
  for (guint i = 0; i < names.mentions->len && !names.is_dynamic && !names.is_unclosed && warnings->len < WARNINGS_MAX;
       i++)
    {
      const Mention *mention = &g_array_index (names.mentions, Mention, i);
      ElectorPythonWarning warning = { .line = mention->line };

      warning.text = mention->is_assignment ? check_assignment (&names, mention) : check_reading (&names, mention);
      if (warning.text == NULL)
        warning.text = check_synonym (&names, mention);
      if (warning.text == NULL)
        continue;
      warning.word = g_strconcat ("self.", mention->name, NULL);
      g_array_append_val (warnings, warning);
    }
  return warnings;
}

char *
elector_python_attributes_format_misnamed (const char *source)
{
  GString *text = g_string_new (NULL);
  g_auto (Names) names = { 0 };

  scan (&names, source != NULL ? source : "");
  for (guint i = 0; i < names.mentions->len && !names.is_dynamic; i++)
    {
      g_autofree char *warning = check_synonym (&names, &g_array_index (names.mentions, Mention, i));

      if (warning != NULL)
        g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", warning);
    }
  g_string_replace (text, "`", "", 0);
  return g_string_free (text, text->len == 0);
}

static gboolean
matches (gpointer name, gpointer unused_value, gpointer pattern)
{
  return g_regex_match_simple (pattern, strip_disk (name), G_REGEX_CASELESS, 0);
}

/* Elector would accept each write of this program at once, unless the program defers it. Whatever such a program calls
 * committing happens out of Elector's sight, so any attribute, method or key with that word counts. */
static gboolean
has_commit_index (const Names *names, const char *source)
{
  if (g_hash_table_contains (names->read, "defer_write"))
    return g_hash_table_find (names->defined, matches, (gpointer) COMMIT_INDEX_PATTERN) != NULL;
  return g_hash_table_find (names->defined, matches, (gpointer) "commit") != NULL
         || g_regex_match_simple ("\\[[\"']\\w*commit\\w*[\"']\\]", source, G_REGEX_RAW, 0);
}

/* A commit index counts the entries of a log, however the code keeps those. If the editor's warning has found the log,
 * the sentence names it; that also covers a program whose commit index has an unusual name. */
char *
elector_python_attributes_explain_unseen_log (const char *source, guint *line)
{
  g_auto (Names) names = { 0 };

  scan (&names, source);
  *line = 0;
  for (guint i = 0; i < names.mentions->len; i++)
    {
      const Mention *mention = &g_array_index (names.mentions, Mention, i);

      if (!names.is_dynamic && is_misnamed_log (&names, mention))
        {
          *line = mention->line;
          /* Translators: two attributes of a Python program */
          return g_strdup_printf (_ ("Elector cannot follow writes into self.%s. Name it self.%s."), mention->name,
                                  g_str_has_prefix (mention->name, DISK) ? DISK "log" : "log");
        }
      if (*line == 0 && matches (mention->name, NULL, (gpointer) "commit"))
        *line = mention->line;
    }
  if (!has_commit_index (&names, source))
    return NULL;
  return g_strdup (_ ("The program has a commit index, but no self.log, so Elector cannot follow its writes. Name its "
                      "log self.log or self.disk.log."));
}
