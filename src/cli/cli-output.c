/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-output.h"

#include "base/encoding.h"
#include "base/escape.h"
#include "base/key-text.h"
#include "cli/cli-terminal.h"
#include "cli/cli-words.h"
#include "cli/cli.h"
#include "export/export.h"
#include "grading/assignment.h"
#include "platform/platform.h"
#include "script/script.h"

#include <glib/gi18n.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>

/* A larger file is recognized only by its name and its first bytes. UTF-16 takes twice the room. */
#define TEXT_SIZE_MAX (2 * (goffset) ELECTOR_SCRIPT_SIZE_MAX)

typedef struct
{
  const char *option;
  const char *path; /* interned */
} Output;

static gboolean is_active;
static const char *output_path;

/* Both tables have the identities of files as keys, so that links and the spelling of a path do not matter. */
static GMutex mutex;
static GHashTable *inputs;
static GHashTable *outputs;

G_GNUC_NORETURN static void
refuse (const char *option, const char *reason)
{
  g_autofree char *escaped = elector_escape_terminal (reason);

  elector_cli_show_status ("");
  /* Translators: an option of the command line, and why its file is not replaced */
  g_printerr (_ ("elector-cli: %s: %s; choose another name, or add --force to replace it\n"), option, escaped);
  exit (ELECTOR_CLI_USAGE);
}

/* Some writers also accept a URI. */
static char *
resolve (const char *argument)
{
  g_autoptr (GFile) file = g_file_new_for_commandline_arg (argument);
  gboolean is_path = g_file_test (argument, G_FILE_TEST_EXISTS) || g_file_peek_path (file) == NULL;

  return elector_platform_resolve_path (is_path ? argument : g_file_peek_path (file));
}

/* Returns NULL if there is nothing to lose: the file is missing, empty, or not a regular file. */
static char *
identify (const char *argument)
{
  g_autofree char *path = resolve (argument);
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autoptr (GFileInfo) info =
      g_file_query_info (file, "id::file,standard::type,standard::size", G_FILE_QUERY_INFO_NONE, NULL, NULL);

  if (info == NULL || g_file_info_get_file_type (info) != G_FILE_TYPE_REGULAR || g_file_info_get_size (info) == 0)
    return NULL;
  return g_file_info_get_attribute_as_string (info, G_FILE_ATTRIBUTE_ID_FILE);
}

/* --- Rule 1: inputs --- */

static void
refuse_if_both (const char *identity)
{
  const Output *output = g_hash_table_lookup (outputs, identity);
  g_autofree char *reason = NULL;

  if (output == NULL || !g_hash_table_contains (inputs, identity))
    return;
  reason = g_strdup_printf (_ ("%s is also an input"), output->path);
  refuse (output->option, reason);
}

static void
add_input (const char *path)
{
  g_autofree char *identity = identify (path);
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&mutex);

  if (identity == NULL || elector_cli_is_rehearsal ())
    return;
  g_hash_table_add (inputs, g_strdup (identity));
  refuse_if_both (identity);
}

void
elector_cli_output_init (gboolean is_forced)
{
  g_return_if_fail (inputs == NULL);

  is_active = !is_forced;
  inputs = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  outputs = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  if (is_active)
    elector_platform_watch_inputs (add_input);
}

void
elector_cli_output_check_unread (const char *option, const char *path)
{
  const Output output = { option, g_intern_string (path) };
  g_autofree char *identity = is_active ? identify (path) : NULL;
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&mutex);

  if (identity == NULL)
    return;
  g_hash_table_insert (outputs, g_strdup (identity), g_memdup2 (&output, sizeof output));
  refuse_if_both (identity);
}

/* Readers announce their files only when they get to them, and nothing announces standard input or what a program in
 * another language opens. option is NULL for an operand. */
static void
add_named_inputs (const GOptionEntry *option, const char *value)
{
  const char *command = strstr (value, ELECTOR_SCRIPT_COMMAND_PREFIX);
  g_auto (GStrv) arguments = NULL;

  if (command != NULL)
    arguments = elector_platform_split_command (command + strlen (ELECTOR_SCRIPT_COMMAND_PREFIX));
  for (guint i = 0; arguments != NULL && arguments[i] != NULL; i++)
    add_input (arguments[i]);
  if (option == NULL || g_strcmp0 (option->arg_description, "FILE") == 0)
    add_input (g_str_equal (value, "-") ? "/dev/stdin" : value);
}

/* --- Rule 2: programs and assignments --- */

/* Returns NULL unless the file is a text of the size of a program. */
static char *
read_text (const char *path)
{
  g_autofree char *data = NULL;
  gsize length = 0;
  GStatBuf status;

  if (g_stat (path, &status) != 0 || status.st_size > TEXT_SIZE_MAX
      || !g_file_get_contents (path, &data, &length, NULL))
    return NULL;
  return elector_decode_text (&(ElectorDecoding) { .is_python = TRUE }, data, length, NULL);
}

/* text is that of the file, or NULL. The grader also accepts a program in a file like "ada.txt". */
static gboolean
is_program (const char *path, const char *text)
{
  return elector_platform_is_code (path)
         || (text != NULL && g_regex_match_simple ("^class\\s+Node\\s*[:(]", text, G_REGEX_MULTILINE, 0));
}

static gboolean
is_assignment (const char *path, const char *text)
{
  return g_str_has_suffix (path, ELECTOR_ASSIGNMENT_ENDING)
         || (text != NULL && elector_key_text_has_group (text, -1, "assignment"));
}

void
elector_cli_output_check_content (const char *option, const char *path, const char *text)
{
  g_autofree char *identity = is_active && path != NULL ? identify (path) : NULL;
  g_autofree char *real = NULL;
  g_autofree char *old = NULL;
  g_autofree char *reason = NULL;

  if (identity == NULL)
    return;
  real = resolve (path);
  old = read_text (real);
  if (text != NULL && g_strcmp0 (old, text) == 0)
    return;
  if (is_assignment (real, old))
    reason = g_strdup_printf (_ ("%s is an assignment that differs from the output"), path);
  else if (is_program (real, old))
    reason = g_strdup_printf (_ ("%s is a program that differs from the output"), path);
  if (reason != NULL)
    refuse (option, reason);
}

void
elector_cli_output_check_folder (const char *option, const char *folder, const char *ending)
{
  g_autoptr (GDir) entries = folder != NULL ? g_dir_open (folder, 0, NULL) : NULL;
  const char *name = NULL;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);

      /* A file with this ending is an earlier output, but a link may lead anywhere. */
      if (g_str_has_suffix (name, ending) && elector_platform_is_link (path))
        elector_cli_output_check_content (option, path, NULL);
    }
}

/* --- Rule 3: wildcards --- */

static char *
resolve_folder (const char *path)
{
  g_autofree char *folder = g_path_get_dirname (path);

  return elector_platform_resolve_path (folder);
}

static char *
dup_extension (const char *path)
{
  g_autofree char *name = g_path_get_basename (path);
  const char *dot = strrchr (name, '.');

  return g_ascii_strdown (dot != NULL ? dot : "", -1);
}

static guint
count_folders (const char *path)
{
  guint n = 0;

  for (const char *c = path; *c != '\0'; c++)
    n += G_IS_DIR_SEPARATOR (*c) && c[1] != '\0';
  return n;
}

/* Whether a file may be an earlier output, so that the user is probably repeating a command. */
static gboolean
has_output_extension (const char *path)
{
  g_autofree char *extension = dup_extension (path);
  ElectorExportFormat format = ELECTOR_N_EXPORT_FORMATS;

  return g_strv_contains ((const char *const[]) { ".md", ".json", ".elector", NULL }, extension)
         || elector_export_find_format (path, &format);
}

/* Whether one wildcard could have named both paths, of which the first is a file. */
static gboolean
look_like_matches (const char *output, const char *next)
{
  g_autofree char *folder = resolve_folder (output);
  g_autofree char *next_folder = resolve_folder (next);
  g_autofree char *extension = dup_extension (output);
  g_autofree char *next_extension = dup_extension (next);
  gboolean is_file = g_file_test (next, G_FILE_TEST_IS_REGULAR);
  gboolean may_be_repeated = has_output_extension (output);
  gboolean names_folder = count_folders (output) > 0 && count_folders (next) > 0;

  /* A wildcard also matches subfolders, but "-o report.md logs" must work twice. */
  if (g_str_equal (folder, next_folder))
    return is_file || (g_file_test (next, G_FILE_TEST_IS_DIR) && (!may_be_repeated || names_folder));

  /* A wildcard in a folder's name finds files of one kind, usually at one depth. "-o small.elector found/a.elector"
   * has two depths, and must work twice too. */
  return is_file && g_str_equal (extension, next_extension)
         && (!may_be_repeated || count_folders (output) == count_folders (next));
}

/* next is the word after the output, or NULL. */
static void
check_wildcard (const char *output, const char *next)
{
  g_autofree char *identity = identify (output);
  g_autofree char *reason = NULL;

  if (identity == NULL || next == NULL || !look_like_matches (output, next))
    return;
  reason = g_strdup_printf (_ ("%s exists, and %s follows it as if a wildcard had named both"), output, next);
  refuse ("--output", reason);
}

/* --- The command line --- */

/* Returns the option of a word if it takes a value. In a group like "-vo", that can only be the last one. */
static const GOptionEntry *
find_option_with_value (const GOptionEntry *options, const char *word)
{
  const GOptionEntry *option = elector_cli_words_find_option (options, word);

  if (option == NULL && word[1] != '-')
    option = elector_cli_words_find_option (options, (const char[]) { '-', word[strlen (word) - 1], '\0' });
  return option != NULL && option->arg != G_OPTION_ARG_NONE ? option : NULL;
}

void
elector_cli_output_check_words (const char *output, const GOptionEntry *options, char **words)
{
  const char *next = NULL;
  gboolean has_options = TRUE;

  output_path = output;
  if (!is_active)
    return;
  elector_cli_output_check_unread ("--output", output);
  for (guint i = 1; words[i] != NULL; i++)
    {
      const char *word = words[i];
      const char *equals = strchr (word, '=');
      const GOptionEntry *option = NULL;
      const char *value = NULL;

      if (!has_options || word[0] != '-' || word[1] == '\0')
        add_named_inputs (NULL, word);
      else if (g_str_equal (word, "--"))
        has_options = FALSE;
      else
        option = find_option_with_value (options, word);
      if (option == NULL || (equals == NULL && words[i + 1] == NULL))
        continue;
      value = equals != NULL ? equals + 1 : words[++i];
      if (g_str_equal (option->long_name, "output"))
        next = words[i + 1];
      else
        add_named_inputs (option, value);
    }
  check_wildcard (output, next);
}

const char *
elector_cli_output_get_path (void)
{
  return output_path;
}
