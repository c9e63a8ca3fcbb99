/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/solution.h"

#include "grading/class/online-text.h"
#include "run/elector-library.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define LISTED_MAX 5

/* Files that may hold a student's work in a form that Elector cannot run. */
#define DOCUMENT_ENDINGS ".ipynb .pdf .doc .docx .odt .rtf .pages .png .jpg .jpeg .c .cpp .cs .js .ts .kt .rs"

/* How likely a file is the solution. Only the files of the best rank in a hand-in count. */
typedef enum
{
  RANK_PROGRAM,
  RANK_PARTIAL, /* It has a class Node or a main function, but does not look like an algorithm. */
  RANK_PASTED,
  RANK_EXAMPLE, /* An untouched example of the adapters. */
  RANK_STARTER,
  RANK_SOURCE, /* Grading it tells the student what is missing. */
  RANK_NONE,
} Rank;

const char *
elector_hand_in_status_to_id (ElectorHandInStatus status)
{
  static const char *const ids[] = {
    [ELECTOR_HAND_IN_GRADED] = "graded",           [ELECTOR_HAND_IN_COMPILE_ERROR] = "compile-error",
    [ELECTOR_HAND_IN_NO_SOLUTION] = "no-solution", [ELECTOR_HAND_IN_SEVERAL_SOLUTIONS] = "several-solutions",
    [ELECTOR_HAND_IN_UNREADABLE] = "unreadable",   [ELECTOR_HAND_IN_NO_COMPILER] = "no-compiler",
    [ELECTOR_HAND_IN_NOT_GRADED] = "not-graded",   [ELECTOR_HAND_IN_NO_OWN_FOLDER] = "no-own-folder",
  };

  return ids[status];
}

char *
elector_language_read_shipped (ElectorLanguage language, gboolean is_example)
{
  g_autofree char *folder = elector_library_get_folder ("adapters");
  const char *java = is_example ? "java/Bully.java" : "java/Node.java";
  const char *go = is_example ? "go/bully.go" : "go/elector.go";
  g_autofree char *path = g_build_filename (folder, language == ELECTOR_LANGUAGE_JAVA ? java : go, NULL);

  return elector_script_read_source (path, NULL);
}

/* --- One file --- */

/* Leaves out the comments of Java or Go, and the content of their literals. */
static char *
strip_comments (const char *text)
{
  GString *code = g_string_new (NULL);

  while (*text != '\0')
    if (g_str_has_prefix (text, "//"))
      text += strcspn (text, "\n");
    else if (g_str_has_prefix (text, "/*"))
      {
        const char *end = strstr (text + 2, "*/");

        text = end != NULL ? end + 2 : "";
      }
    else if (strchr ("\"'`", *text) != NULL)
      {
        char quote = *text++;

        while (*text != '\0' && *text != quote && (*text != '\n' || quote == '`'))
          text += 1 + (*text == '\\' && quote != '`' && text[1] != '\0');
        text += *text == quote;
      }
    else
      g_string_append_c (code, *text++);
  return g_string_free (code, FALSE);
}

char *
elector_source_find (const ElectorSource *self, const char *pattern)
{
  gboolean is_compiled = self->language == ELECTOR_LANGUAGE_JAVA || self->language == ELECTOR_LANGUAGE_GO;
  g_autofree char *code = is_compiled ? strip_comments (self->text) : g_strdup (self->text);
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_MULTILINE, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  return g_regex_match (regex, code, 0, &match) ? g_match_info_fetch (match, 1) : NULL;
}

static gboolean
has (const ElectorSource *self, const char *pattern)
{
  g_autofree char *found = elector_source_find (self, pattern);

  return found != NULL;
}

gboolean
elector_source_is_test (const ElectorSource *self)
{
  return g_regex_match_simple ("(^|/)((?i:tests?|testdata|testing)/|(?i:test_[^/]*\\.py|conftest\\.py|tests?\\.py)$)"
                               "|(?i:_test\\.(py|go))$|Tests?\\.java$",
                               self->path, 0, 0);
}

static ElectorLanguage
get_language (const ElectorFile *file, const ElectorAssignment *assignment)
{
  if (file->kind != ELECTOR_FILE_PLAIN)
    return ELECTOR_LANGUAGE_NONE;
  if (assignment == NULL)
    return elector_file_has_ending (file, ".elector .elector.txt") ? ELECTOR_LANGUAGE_RUN : ELECTOR_LANGUAGE_NONE;
  if (elector_file_has_ending (file, ".py .pyw .py3 .py.txt"))
    return ELECTOR_LANGUAGE_PYTHON;
  if (elector_file_has_ending (file, ".java .java.txt"))
    return ELECTOR_LANGUAGE_JAVA;
  return elector_file_has_ending (file, ".go .go.txt") ? ELECTOR_LANGUAGE_GO : ELECTOR_LANGUAGE_NONE;
}

/* Leaves out the student's own folder, and what a learning management system has put before a name. */
static char *
dup_own_path (const ElectorFile *file, const ElectorFile *root)
{
  g_autofree char *name = g_path_get_basename (root->name);
  g_autofree char *below = file != root ? elector_file_dup_path (file, root) : NULL;

  if (below != NULL && root->kind == ELECTOR_FILE_FOLDER)
    return g_steal_pointer (&below);
  return g_build_path ("/", root->own_name != NULL ? root->own_name : name, below, NULL);
}

static void
source_free (gpointer data)
{
  ElectorSource *self = data;

  g_free (self->path);
  g_free (self->text);
  g_free (self->problem);
  g_free (self);
}

/* Returns NULL unless the file is source code, or a text that defines Node. */
static ElectorSource *
source_new (const ElectorFile *file, const ElectorFile *root, const ElectorAssignment *assignment)
{
  ElectorSource self = { .file = file, .language = get_language (file, assignment) };
  g_autofree char *problem = NULL;
  g_autofree char *text =
      g_str_equal (file->name, ELECTOR_GRADESCOPE_METADATA) ? NULL : elector_file_dup_text (file, &problem);

  /* A saved run on disk is read later, with the limits of its own reader. */
  if (text == NULL && self.language == ELECTOR_LANGUAGE_RUN && file->disk_path != NULL)
    text = g_strdup (file->disk_path);
  if (text != NULL && assignment == NULL && strstr (text, "[elector]") != NULL && strstr (text, "[run]") != NULL)
    self.language = ELECTOR_LANGUAGE_RUN;
  if (text == NULL || (assignment == NULL && self.language == ELECTOR_LANGUAGE_NONE))
    return NULL;
  self.text = elector_file_has_ending (file, ".html .htm") ? elector_online_text_extract (text) : g_strdup (text);
  if (self.language == ELECTOR_LANGUAGE_JAVA)
    {
      self.is_adapter =
          has (&self, "\\b(class)\\s+Node\\b") && has (&self, "\\bstatic\\s+void\\s+(run)\\s*\\(\\s*Class\\b");
      self.is_program = !self.is_adapter && has (&self, "\\bvoid\\s+(main)\\s*\\(");
    }
  else if (self.language == ELECTOR_LANGUAGE_GO)
    {
      self.is_program = has (&self, "^\\s*func\\s+(main)\\s*\\(");
      self.is_adapter = !self.is_program && has (&self, "^type\\s+(Node)\\s") && has (&self, "^func\\s+(Run)\\b");
    }
  else
    self.is_program = self.language == ELECTOR_LANGUAGE_RUN || has (&self, "^(class\\s+Node\\s*[:(]|Node\\s*=)");
  if (self.language == ELECTOR_LANGUAGE_NONE && !self.is_program)
    {
      g_free (self.text);
      return NULL;
    }
  if (self.language == ELECTOR_LANGUAGE_NONE)
    self.language = ELECTOR_LANGUAGE_PYTHON;
  self.path = dup_own_path (file, root);
  self.problem = problem != NULL ? g_strconcat (self.path, ":", problem, NULL) : NULL;
  return g_memdup2 (&self, sizeof self);
}

/* Leaves out blank lines, white space at the end of a line, and lines that are only a comment of Python. */
static char *
dup_code (const char *text)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);
  GString *code = g_string_new (NULL);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      const char *line = g_strchomp (lines[i]);

      if (*line != '\0' && line[strspn (line, " \t")] != '#')
        g_string_append_c (g_string_append (code, line), '\n');
    }
  return g_string_free (code, FALSE);
}

/* other may be NULL. */
static gboolean
is_same_code (const char *one, const char *other)
{
  g_autofree char *first = other != NULL ? dup_code (one) : NULL;
  g_autofree char *second = other != NULL ? dup_code (other) : NULL;

  return other != NULL && g_str_equal (first, second);
}

static Rank
rank_source (const ElectorSource *self, const ElectorAssignment *assignment, gboolean is_alone)
{
  static const char *const signs[ELECTOR_N_LANGUAGES] = {
    [ELECTOR_LANGUAGE_PYTHON] = "(\\bdef\\s+start\\b|^class\\s+Node\\s*\\(\\s*(?!object\\b)\\w|^Node\\s*=)",
    [ELECTOR_LANGUAGE_JAVA] = "\\b(run|runStateful)\\s*\\(\\s*[\\w.]+\\.class\\b",
    [ELECTOR_LANGUAGE_GO] = "\\b(Run)\\s*\\(",
  };
  g_autofree char *example = NULL;

  if (self->language == ELECTOR_LANGUAGE_RUN)
    return RANK_PROGRAM;
  if (self->is_adapter || (elector_source_is_test (self) && !is_alone))
    return RANK_NONE;
  if (!self->is_program)
    return self->text[strspn (self->text, " \t\n")] != '\0' ? RANK_SOURCE : RANK_NONE;
  if (self->language == ELECTOR_LANGUAGE_PYTHON && is_same_code (self->text, assignment->starter))
    return RANK_STARTER;
  if (get_language (self->file, assignment) == ELECTOR_LANGUAGE_NONE)
    return RANK_PASTED;
  if (self->language != ELECTOR_LANGUAGE_PYTHON)
    example = elector_language_read_shipped (self->language, TRUE);
  if (is_same_code (self->text, example))
    return RANK_EXAMPLE;
  return has (self, signs[self->language]) ? RANK_PROGRAM : RANK_PARTIAL;
}

/* --- The hand-in --- */

static char *
join_names (GPtrArray *names)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < MIN (names->len, LISTED_MAX); i++)
    g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", (const char *) names->pdata[i]);
  if (names->len > LISTED_MAX)
    g_string_append_printf (text, _ (" and %u more"), names->len - LISTED_MAX);
  return g_string_free (text, FALSE);
}

static void
refuse (ElectorSolutionFiles *self, ElectorHandInStatus status, char *reason)
{
  self->status = status;
  self->main = NULL;
  g_free (self->reason);
  self->reason = reason;
}

static char *
describe_unread (const char *path, const char *problem)
{
  return g_strdup_printf (_ ("Not graded, because %s cannot be read: %s."), path, problem);
}

static gboolean
has_copy (GPtrArray *sources, const ElectorSource *source)
{
  for (guint i = 0; i < sources->len; i++)
    if (is_same_code (((const ElectorSource *) sources->pdata[i])->text, source->text))
      return TRUE;
  return FALSE;
}

/* Returns the rank of the choice. names lists all files. */
static Rank
choose (ElectorSolutionFiles *self, const ElectorAssignment *assignment, GPtrArray *names)
{
  g_autoptr (GPtrArray) best = g_ptr_array_new ();
  g_autoptr (GPtrArray) paths = g_ptr_array_new ();
  g_autofree char *list = NULL;
  Rank best_rank = RANK_SOURCE;

  for (guint i = 0; i < self->sources->len; i++)
    {
      ElectorSource *source = self->sources->pdata[i];
      gboolean is_alone = self->sources->len == 1 && (names->len == 1 || source->is_program)
                          && !g_regex_match_simple ("(^|/)test[a-z]*/", source->path, G_REGEX_CASELESS, 0);
      Rank rank = rank_source (source, assignment, is_alone);

      if (rank < best_rank)
        g_ptr_array_set_size (best, 0);
      best_rank = MIN (rank, best_rank);
      if (rank == best_rank && (best->len > LISTED_MAX || !has_copy (best, source)))
        g_ptr_array_add (best, source);
    }
  self->has_program = best_rank < RANK_SOURCE;
  self->is_pasted = best_rank == RANK_PASTED;
  for (guint i = 0; i < best->len; i++)
    g_ptr_array_add (paths, ((ElectorSource *) best->pdata[i])->path);
  list = join_names (self->has_program ? paths : names);
  if (best->len == 1)
    self->main = best->pdata[0];
  else if (self->has_program)
    refuse (self, ELECTOR_HAND_IN_SEVERAL_SOLUTIONS,
            g_strdup_printf (_ ("Not graded, because the hand-in has more than one solution: %s."), list));
  else if (names->len == 0)
    refuse (self, ELECTOR_HAND_IN_NO_SOLUTION, g_strdup (_ ("No solution: the hand-in is empty.")));
  else
    refuse (self, ELECTOR_HAND_IN_NO_SOLUTION,
            g_strdup_printf (assignment == NULL ? _ ("No solution: the hand-in has no saved run, only %s.")
                                                : _ ("No solution: no program that defines Node was found among %s."),
                             list));
  return best_rank;
}

/* The starter must not be graded in place of a solution that was not recognized. */
static void
check_starter (ElectorSolutionFiles *self, const char *document)
{
  const ElectorSource *starter = self->main;

  for (guint i = 0; i < self->sources->len && self->main != NULL; i++)
    {
      const ElectorSource *source = self->sources->pdata[i];

      if (!source->is_program && !elector_source_is_test (source) && !source->is_adapter
          && has (source, "\\b(def\\s+start\\b|extends\\s+Node\\b|Start\\s*\\(\\s*\\)\\s*{)"))
        self->main = source;
    }
  if (starter != NULL && self->main == starter && document != NULL)
    refuse (self, ELECTOR_HAND_IN_NO_SOLUTION,
            g_strdup_printf (_ ("No solution: %s is unchanged from the handout, and Elector cannot grade %s."),
                             starter->path, document));
}

/* Whether the grade would depend on a source. Without a real program, any source may be the solution. */
static gboolean
is_needed (const ElectorSolutionFiles *self, const ElectorSource *source, Rank rank)
{
  gboolean is_compiled = source->language == ELECTOR_LANGUAGE_JAVA || source->language == ELECTOR_LANGUAGE_GO;

  if (source == self->main || rank > RANK_PASTED)
    return TRUE;
  return is_compiled && self->main != NULL && source->language == self->main->language
         && !elector_source_is_test (source);
}

static void
check_encodings (ElectorSolutionFiles *self, Rank rank)
{
  for (guint i = 0; i < self->sources->len && !self->is_undecodable; i++)
    {
      const ElectorSource *source = self->sources->pdata[i];

      self->is_undecodable = source->problem != NULL && is_needed (self, source, rank);
      if (self->is_undecodable)
        refuse (self, ELECTOR_HAND_IN_UNREADABLE,
                g_strdup_printf (_ ("Not graded, because a file cannot be read: %s."), source->problem));
    }
}

ElectorSolutionFiles *
elector_solution_files_find (GPtrArray *roots, const ElectorAssignment *assignment)
{
  ElectorSolutionFiles *self = g_new0 (ElectorSolutionFiles, 1);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *damage = NULL;
  g_autofree char *unread = NULL;
  g_autofree char *document = NULL;
  Rank rank;

  self->sources = g_ptr_array_new_with_free_func (source_free);
  for (guint r = 0; r < roots->len; r++)
    {
      g_autoptr (GPtrArray) files = g_ptr_array_new ();

      elector_file_list (roots->pdata[r], files);
      for (guint i = 0; i < files->len; i++)
        {
          const ElectorFile *file = files->pdata[i];
          ElectorSource *source = source_new (file, roots->pdata[r], assignment);
          g_autofree char *path = dup_own_path (file, roots->pdata[r]);

          if (source != NULL)
            g_ptr_array_add (self->sources, source);
          else if (file->problem != NULL && damage == NULL)
            damage = describe_unread (path, file->problem);
          else if (get_language (file, assignment) != ELECTOR_LANGUAGE_NONE && unread == NULL)
            unread = describe_unread (path, file->is_too_large ? _ ("it is too large for a program")
                                                               : _ ("it cannot be opened"));
          else if (file->kind == ELECTOR_FILE_LINK && unread == NULL)
            unread = describe_unread (path, _ ("it is a link or a special file"));
          if (document == NULL && elector_file_has_ending (file, DOCUMENT_ENDINGS))
            document = g_strdup (path);
          if (file->kind == ELECTOR_FILE_PLAIN || file->kind == ELECTOR_FILE_LINK)
            g_ptr_array_add (names, g_steal_pointer (&path));
        }
    }
  rank = choose (self, assignment, names);
  if (rank == RANK_EXAMPLE || rank == RANK_STARTER)
    check_starter (self, document);
  check_encodings (self, rank);

  /* A damaged archive may hold the real solution, or a second one. */
  if (damage != NULL || (unread != NULL && rank > RANK_PASTED))
    refuse (self, ELECTOR_HAND_IN_UNREADABLE, g_strdup (damage != NULL ? damage : unread));
  return self;
}

ElectorSolutionFiles *
elector_solution_files_find_in (const ElectorFile *root, const ElectorAssignment *assignment)
{
  g_autoptr (GPtrArray) roots = g_ptr_array_new ();

  g_ptr_array_add (roots, (gpointer) root);
  return elector_solution_files_find (roots, assignment);
}

void
elector_solution_files_free (ElectorSolutionFiles *self)
{
  g_ptr_array_unref (self->sources);
  g_free (self->reason);
  g_free (self);
}
