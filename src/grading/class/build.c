/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/build.h"

#include "platform/platform.h"
#include "script/host/compiler-child.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define MESSAGE_LENGTH_MAX 300
#define JAVA_NAME "[\\p{L}\\p{N}_$]{1,60}"

#define JAVAC \
  "javac", "-J-Duser.language=en", "-proc:none", "-nowarn", "-encoding", "UTF-8", "-cp", "../out", "-d", "../out"

typedef struct
{
  const ElectorSource *main;
  GPtrArray *sources; /* Those of the same language that may belong to it, the nearest first. */
  const char *folder;
  GHashTable *written; /* The paths below "src". */
  ElectorCompilerOptions options;
  char *messages; /* The compiler's, or NULL. */
  int status;     /* Its exit status, or -1 after an error. */
} Build;

static gboolean
write_source (Build *self, const char *path, const char *text, GError **error)
{
  g_autofree char *below = g_strconcat ("src/", path, NULL);

  /* Of two files with one name, the nearer one counts. */
  return !g_hash_table_add (self->written, g_strdup (path)) || elector_scratch_write (self->folder, below, text, error);
}

static char *
read_adapter (ElectorLanguage language, gboolean is_example, GError **error)
{
  char *text = elector_language_read_shipped (language, is_example);

  if (text == NULL)
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE,
                 _ ("Elector’s adapters are not installed."));
  return text;
}

/* --- Java --- */

static char *
dup_package_prefix (const ElectorSource *source)
{
  g_autofree char *name =
      elector_source_find (source, "^\\s*package\\s+(" JAVA_NAME "(?:\\." JAVA_NAME "){0,20})\\s*;");

  return name != NULL ? g_strconcat (name, ".", NULL) : g_strdup ("");
}

/* Returns the top-level type that has the main function; or without has_main, the public or else the last one. */
static char *
find_type (const ElectorSource *source, gboolean has_main)
{
  g_autofree char *code = elector_source_find (source, "((?s:.*))");
  g_autoptr (GString) outline = g_string_new (NULL);
  ElectorSource outer = { 0 };
  g_autoptr (GRegex) regex = g_regex_new ("\\bvoid\\s+main\\s*\\(", 0, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  char *name = NULL;
  int end = code != NULL ? (int) strlen (code) : 0;
  int depth = 0;

  if (has_main && code != NULL && g_regex_match (regex, code, 0, &match))
    g_match_info_fetch_pos (match, 0, &end, NULL);
  for (int i = 0; i < end; i++)
    {
      depth += (code[i] == '{') - (code[i] == '}');
      if (depth == 0)
        g_string_append_c (outline, code[i]);
    }
  outer.text = outline->str;
  if (!has_main)
    name = elector_source_find (&outer, "\\bpublic\\b[\\w\\s-]*?\\b(?:class|interface|enum|record)\\s+(" JAVA_NAME ")");
  return name != NULL ? name
                      : elector_source_find (&outer, "\\A(?s:.*)\\b(?:class|interface|enum|record)\\s+(" JAVA_NAME ")");
}

/* A file is named after its public type, because a download renames it. */
static char *
dup_java_path (const ElectorSource *source)
{
  g_autofree char *prefix = dup_package_prefix (source);
  g_autofree char *type = find_type (source, FALSE);

  return g_strconcat (g_strdelimit (prefix, ".", '/'), type != NULL ? type : "Main", ".java", NULL);
}

/* The second attempt compiles only what the solution uses, so that a broken draft beside it does no harm. */
static void
compile_java (Build *self, const char *main_path, GError **error)
{
  const char *all[] = { JAVAC, "@../all", NULL };
  const char *used[] = { JAVAC, "-sourcepath", ".", "@../main", NULL };

  self->status = elector_child_compile (all, &self->options, &self->messages, error);
  if (self->status == 1 && g_hash_table_size (self->written) > 2
      && elector_scratch_write (self->folder, "main", main_path, NULL)
      && elector_child_compile (used, &self->options, NULL, NULL) == 0)
    self->status = 0;
}

/* Returns the command that runs the solution, if the compiler has given an exit status. */
static char *
build_java (Build *self, GError **error)
{
  g_autofree char *prefix = dup_package_prefix (self->main);
  g_autofree char *type = find_type (self->main, TRUE);
  g_autofree char *main_path = dup_java_path (self->main);
  g_autoptr (GString) all = g_string_new (NULL);
  gboolean has_adapter = FALSE;

  for (guint i = 0; i < self->sources->len; i++)
    {
      const ElectorSource *source = self->sources->pdata[i];
      g_autofree char *path = dup_java_path (source);

      has_adapter |= source->is_adapter || g_str_equal (path, "Node.java") || g_str_has_suffix (path, "/Node.java");
      if (!g_hash_table_contains (self->written, path))
        g_string_append_printf (all, "%s\n", path);
      if (!write_source (self, path, source->text, error))
        return NULL;
    }
  if (!has_adapter)
    {
      g_autofree char *adapter = read_adapter (ELECTOR_LANGUAGE_JAVA, FALSE, error);
      g_autofree char *package_folder = g_strdelimit (g_strdup (prefix), ".", '/');
      g_autofree char *adapter_path = g_strconcat (package_folder, "Node.java", NULL);
      g_autoptr (GString) text = g_string_new (NULL);

      if (adapter == NULL)
        return NULL;
      if (*prefix != '\0')
        g_string_printf (text, "package %.*s; ", (int) strlen (prefix) - 1, prefix);
      g_string_append_printf (all, "%s\n", adapter_path);
      if (!write_source (self, adapter_path, g_string_append (text, adapter)->str, error))
        return NULL;
    }
  if (!elector_scratch_write (self->folder, "all", all->str, error))
    return NULL;
  compile_java (self, main_path, error);
  return self->status >= 0 ? g_strdup_printf ("java -cp out %s%s", prefix, type != NULL ? type : "Main") : NULL;
}

/* --- Go --- */

/* Finds the go.mod above the solution. Returns the name of the module, and sets top to the folder that holds it. */
static char *
find_module (const ElectorSource *main, const ElectorFile **top)
{
  const ElectorFile *folder = main->file != NULL ? main->file->parent : NULL;

  for (; folder != NULL; folder = folder->parent)
    for (guint i = 0; i < folder->children->len; i++)
      {
        const ElectorFile *file = folder->children->pdata[i];
        g_autofree char *text = g_str_equal (file->name, "go.mod") ? elector_file_dup_text (file, NULL) : NULL;

        if (text == NULL)
          continue;
        *top = folder;
        return elector_source_find (&(ElectorSource) { .text = text }, "^module\\s+\"?(\\w[\\w./~-]*)");
      }
  return NULL;
}

/* Returns the path of a source below top, with harmless names, or NULL if it is elsewhere. */
static char *
dup_go_path (const ElectorSource *source, const ElectorFile *top)
{
  g_autofree char *name = g_path_get_basename (source->path);
  g_autofree char *valid_name = NULL;
  const char *allowed = G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-_";
  g_autoptr (GString) path = g_string_new (NULL);
  const ElectorFile *folder = source->file != NULL ? source->file->parent : NULL;

  name[MIN (strcspn (name, "."), 100)] = '\0';
  valid_name = elector_platform_make_file_name (g_strcanon (name, allowed, '-'));
  g_string_printf (path, "%s%s.go", g_ascii_isalnum (*name) ? "" : "x", valid_name);
  for (; top != NULL && folder != NULL && folder != top; folder = folder->parent)
    {
      g_autofree char *folder_name = g_strndup (folder->name, 50);

      g_string_prepend (g_string_prepend_c (path, '/'), g_strcanon (folder_name, allowed, '-'));
    }
  return top == NULL || folder == top ? g_strdup (path->str) : NULL;
}

static gboolean
is_beside (const ElectorSource *one, const ElectorSource *other)
{
  g_autofree char *folder = g_path_get_dirname (one->path);
  g_autofree char *other_folder = g_path_get_dirname (other->path);

  return g_str_equal (folder, other_folder);
}

static GStrv
list_go_variables (const ElectorCompilerOptions *options)
{
  const char *folder = elector_compiler_options_get_inner_folder (options);
  g_autofree char *cache = g_strconcat ("GOCACHE=", elector_compiler_options_get_inner_cache (options), NULL);
  g_autofree char *path = g_strconcat ("GOPATH=", folder, G_DIR_SEPARATOR_S "gopath", NULL);
  g_autofree char *temporary = g_strconcat ("GOTMPDIR=", folder, NULL);
  g_autofree char *config = g_strconcat ("XDG_CONFIG_HOME=", folder, G_DIR_SEPARATOR_S "config", NULL);
  g_autoptr (GStrvBuilder) variables = g_strv_builder_new ();

  g_strv_builder_add_many (variables, cache, path, temporary, config, "GOFLAGS=", "GOENV=off", "GOPROXY=off",
                           "GOWORK=off", "GOTOOLCHAIN=local", "GO111MODULE=on", "CGO_ENABLED=0", NULL);
  return g_strv_builder_end (variables);
}

/* "go mod init" sets the language version to that of the compiler. If it fails, the build says why. */
static void
compile_go (Build *self, const char *module, const char *package, GError **error)
{
  g_auto (GStrv) variables = list_go_variables (&self->options);
  g_autofree char *program = g_strconcat ("../out/program", elector_platform_get_program_suffix (), NULL);
  g_autofree char *target = g_strconcat ("./", package, NULL);
  const char *own_init[] = { "go", "mod", "init", module, NULL };
  const char *default_init[] = { "go", "mod", "init", "solution", NULL };
  const char *build[] = { "go", "build", "-buildvcs=false", "-o", program, target, NULL };
  ElectorCompilerOptions options = self->options;

  options.variables = (const char *const *) variables;
  if (module == NULL || elector_child_compile (own_init, &options, NULL, NULL) != 0)
    elector_child_compile (default_init, &options, NULL, NULL);
  self->status = elector_child_compile (build, &options, &self->messages, error);
}

/* Like build_java(). */
static char *
build_go (Build *self, GError **error)
{
  const ElectorFile *top = NULL;
  g_autofree char *module = find_module (self->main, &top);
  g_autofree char *main_path = dup_go_path (self->main, top);
  g_autofree char *package = g_path_get_dirname (main_path);
  gboolean has_adapter = FALSE;

  for (guint i = 0; i < self->sources->len; i++)
    {
      const ElectorSource *source = self->sources->pdata[i];
      g_autofree char *path = dup_go_path (source, top);
      g_autofree char *node = elector_source_find (source, "^(type\\s+Node\\s|func\\s+Run\\b)");

      if (path == NULL || (top == NULL && !is_beside (source, self->main)))
        continue;
      has_adapter |= node != NULL && is_beside (source, self->main);
      if (!write_source (self, path, source->text, error))
        return NULL;
    }
  if (!has_adapter)
    {
      g_autofree char *adapter = read_adapter (ELECTOR_LANGUAGE_GO, FALSE, error);
      g_autofree char *path = g_strconcat (package, "/elector.adapter.go", NULL);

      if (adapter == NULL || !write_source (self, path, adapter, error))
        return NULL;
    }
  if (!elector_scratch_write (self->folder, "config/go/telemetry/mode", "off\n", error))
    return NULL;
  compile_go (self, module, package, error);
  return self->status >= 0 ? g_strdup ("out/program") : NULL;
}

/* --- Both --- */

static gsize
count_common (const char *one, const char *other)
{
  gsize length = 0;

  while (one[length] != '\0' && one[length] == other[length])
    length++;
  while (length > 0 && one[length - 1] != '/')
    length--;
  return length;
}

static guint
count_folders (const char *path)
{
  guint count = 0;

  for (; *path != '\0'; path++)
    count += *path == '/';
  return count;
}

static int
compare_distance (gconstpointer a, gconstpointer b, gpointer main_path)
{
  const char *one = (*(const ElectorSource *const *) a)->path;
  const char *other = (*(const ElectorSource *const *) b)->path;
  int difference = (int) count_common (other, main_path) - (int) count_common (one, main_path);

  return difference != 0 ? difference : (int) count_folders (one) - (int) count_folders (other);
}

/* Go allows only one main function in a folder. */
static GPtrArray *
select_sources (const ElectorSource *main, GPtrArray *sources)
{
  GPtrArray *selected = g_ptr_array_new ();

  for (guint i = 0; i < sources->len; i++)
    {
      ElectorSource *source = sources->pdata[i];

      if (source != main && source->language == main->language && !elector_source_is_test (source)
          && !(source->is_program && main->language == ELECTOR_LANGUAGE_GO)
          && source->text[strspn (source->text, " \t\n")] != '\0')
        g_ptr_array_add (selected, source);
    }
  g_ptr_array_sort_with_data (selected, compare_distance, main->path);
  g_ptr_array_insert (selected, 0, (gpointer) main);
  return selected;
}

/* Returns the compiler's first message. */
static char *
find_message (const char *messages)
{
  g_auto (GStrv) lines = g_strsplit_set (messages != NULL ? messages : "", "\r\n", 40);

  for (guint i = 0; lines[i] != NULL; i++)
    if (*lines[i] != '\0' && *lines[i] != '#' && !g_str_has_prefix (lines[i], "Picked up "))
      {
        g_autofree char *file = elector_platform_use_slashes (g_strndup (lines[i], strcspn (lines[i], ":")));
        const char *line = lines[i] + (g_str_has_prefix (file, "./") ? 2 : 0);

        memcpy (lines[i], file, strlen (file));
        return g_utf8_substring (line, 0, MIN (g_utf8_strlen (line, -1), MESSAGE_LENGTH_MAX));
      }
  return g_strdup (_ ("the compiler gave no reason"));
}

char *
elector_build (const ElectorSource *main, GPtrArray *sources, const char *folder, ElectorScratch *scratch,
               const ElectorGraderOptions *options, GError **error)
{
  gboolean is_java = main->language == ELECTOR_LANGUAGE_JAVA;
  g_autoptr (GPtrArray) selected = select_sources (main, sources);
  g_autoptr (GHashTable) written = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Build self = { .main = main, .sources = selected, .folder = folder, .written = written };
  g_autofree char *compiler = elector_platform_find_program (is_java ? "javac" : "go");
  g_autofree char *output = g_build_filename (folder, "out", NULL);
  g_autofree char *command = NULL;
  g_autofree char *cache = NULL;
  g_autofree char *messages = NULL;
  g_autofree char *message = NULL;

  if (compiler == NULL)
    {
      g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE, _ ("“%s” is not installed."),
                   is_java ? "javac" : "go");
      return NULL;
    }
  cache = elector_scratch_make_folder (scratch, "cache", error);
  if (cache == NULL || !elector_scratch_ensure_folder (output, error))
    return NULL;

  self.options = (ElectorCompilerOptions) {
    .folder = folder, .cache = cache, .isolated = options->isolates, .secrets = options->secrets
  };
  command = is_java ? build_java (&self, error) : build_go (&self, error);
  messages = self.messages;
  if (command == NULL || self.status == 0)
    return g_steal_pointer (&command);

  /* Higher statuses mean that the compiler itself has failed. */
  message = find_message (messages);
  g_set_error_literal (error, ELECTOR_SCRIPT_ERROR,
                       self.status == 1 || (!is_java && self.status == 2) ? ELECTOR_SCRIPT_ERROR_PROGRAM
                                                                          : ELECTOR_SCRIPT_ERROR_EXITED,
                       message);
  return NULL;
}

gboolean
elector_build_check_toolchain (ElectorLanguage language, ElectorScratch *scratch, const ElectorGraderOptions *options,
                               GError **error)
{
  g_autofree char *text = read_adapter (language, TRUE, error);
  g_autofree char *folder = text != NULL ? elector_scratch_make_folder (scratch, NULL, error) : NULL;
  const ElectorSource example = { .path = (char[]) { "example" }, .language = language, .text = text };
  const ElectorChildOptions child = { .folder = folder, .isolated = options->isolates, .secrets = options->secrets };
  g_autoptr (GPtrArray) none = g_ptr_array_new ();
  g_autofree char *command = folder != NULL ? elector_build (&example, none, folder, scratch, options, error) : NULL;
  g_autoptr (ElectorScript) script = command != NULL ? elector_script_new_command (command, &child, error) : NULL;

  return script != NULL;
}
