/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/log-set.h"

#include "base/error.h"
#include "logs/import/clock-shifts.h"
#include "logs/import/file-selection.h"
#include "logs/import/membership.h"
#include "logs/import/monitor-actions.h"
#include "logs/import/operations.h"
#include "logs/import/other-lines.h"
#include "logs/import/processes.h"
#include "logs/import/stream-order.h"
#include "logs/import/time-zones.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* An error message names at most so many files. */
#define NAMED_FILES_MAX 3

struct _ElectorLogSet
{
  GObject parent_instance;

  GPtrArray *systems;
  ElectorLogContents contents;
  GPtrArray *clusters;
};

G_DEFINE_FINAL_TYPE (ElectorLogSet, elector_log_set, G_TYPE_OBJECT)

static void
elector_log_set_finalize (GObject *object)
{
  ElectorLogSet *self = ELECTOR_LOG_SET (object);

  g_clear_pointer (&self->clusters, g_ptr_array_unref);
  elector_log_contents_clear (&self->contents);
  g_clear_pointer (&self->systems, g_ptr_array_unref);
  G_OBJECT_CLASS (elector_log_set_parent_class)->finalize (object);
}

static void
elector_log_set_class_init (ElectorLogSetClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_log_set_finalize;
}

static void
elector_log_set_init (ElectorLogSet *self)
{
  elector_log_contents_init (&self->contents);
}

/* --- What was not understood --- */

static int
compare_strings (gconstpointer a, gconstpointer b)
{
  return strcmp (*(const char *const *) a, *(const char *const *) b);
}

/* Returns the names of the files with a status as a list for a sentence, or NULL if there are none. */
static char *
list_files (const ElectorLogContents *contents, ElectorFileStatus status, guint max)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  GString *list;

  for (guint i = 0; i < contents->files->len; i++)
    {
      const ElectorLogSourceFile *file = contents->files->pdata[i];

      if (file->status == status)
        g_ptr_array_add (names, strcmp (file->name, "-") == 0 ? (char *) _ ("standard input") : file->name);
    }
  if (names->len == 0)
    return NULL;
  g_ptr_array_sort (names, compare_strings);
  list = g_string_new (NULL);
  for (guint i = 0; i < MIN (names->len, max); i++)
    g_string_append_printf (list, "%s%s", i > 0 ? ", " : "", (const char *) names->pdata[i]);
  if (names->len > max)
    g_string_append_printf (list, _ (" and %u more"), names->len - max);
  return g_string_free (list, FALSE);
}

/* Returns a sentence about the files with a status, or NULL if there are none. */
static char *
describe_files (const ElectorLogContents *contents, ElectorFileStatus status)
{
  g_autofree char *names = list_files (contents, status, G_MAXUINT);

  for (guint i = 0; names != NULL && i < contents->files->len; i++)
    if (((const ElectorLogSourceFile *) contents->files->pdata[i])->status == status)
      {
        g_autofree char *why = elector_log_source_file_format_status (contents->files->pdata[i]);

        return g_strdup_printf ("%s: %s", names, why);
      }
  return NULL;
}

static gboolean
refuse_input (ElectorLogSet *self, GError **error)
{
  g_autofree char *files = list_files (&self->contents, ELECTOR_FILE_QUIET, NAMED_FILES_MAX);
  g_autofree char *unsupported = describe_files (&self->contents, ELECTOR_FILE_UNSUPPORTED);
  g_autofree char *excluded = describe_files (&self->contents, ELECTOR_FILE_EXCLUDED);
  g_autoptr (GString) message = g_string_new (NULL);
  g_autoptr (GString) systems = g_string_new (NULL);
  guint n_lines = 0;

  for (guint i = 0; i < self->contents.files->len; i++)
    n_lines += ((const ElectorLogSourceFile *) self->contents.files->pdata[i])->n_lines;
  for (guint i = 0; i < self->systems->len; i++)
    g_string_append_printf (systems, "%s%s", i > 0 ? ", " : "", elector_log_system_get_name (self->systems->pdata[i]));

  if (unsupported != NULL)
    g_string_append (message, unsupported);
  else if (files == NULL)
    g_string_append (message, _ ("the input holds no readable log file"));
  else if (n_lines == 0)
    g_string_append_printf (message, _ ("%s: there are no lines to read"), files);
  else
    g_string_append_printf (message,
                            _ ("%s: Elector recognized no line about leader election in a system that it knows (%s)"),
                            files, systems->str);
  for (guint i = 0; i < self->contents.files->len && unsupported == NULL; i++)
    {
      const ElectorLogSourceFile *file = self->contents.files->pdata[i];
      g_autofree char *why = elector_log_source_file_format_status (file);

      if (file->resembled == NULL || file->status != ELECTOR_FILE_QUIET)
        continue;
      g_string_append_printf (message, "; %s: %s", file->name, why);
      break;
    }
  if (excluded != NULL)
    g_string_append_printf (message, "; %s", excluded);
  for (guint i = 0; i < MIN (self->contents.notes->len, NAMED_FILES_MAX); i++)
    g_string_append_printf (message, "; %s", (const char *) self->contents.notes->pdata[i]);
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, "%s", message->str);
}

static void
note_unread (ElectorLogContents *contents)
{
  for (guint i = 0; i < contents->files->len; i++)
    {
      const ElectorLogSourceFile *file = contents->files->pdata[i];

      if (file->n_unknown > 0 && file->status == ELECTOR_FILE_USED)
        g_ptr_array_add (
            contents->notes,
            g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s: %u line about elections was not understood",
                                          "%s: %u lines about elections were not understood", file->n_unknown),
                             file->name, file->n_unknown));
    }
  for (guint status = ELECTOR_FILE_QUIET; status <= ELECTOR_FILE_UNSUPPORTED; status++)
    {
      char *note = describe_files (contents, (ElectorFileStatus) status);

      if (note != NULL)
        g_ptr_array_add (contents->notes, note);
    }
  g_ptr_array_sort (contents->notes, compare_strings);
}

/* Names a log if it may be that of a member which seems to have none. */
static void
note_untied (ElectorLogSet *self, const ElectorCluster *cluster, guint writer)
{
  g_autoptr (GString) absent = g_string_new (NULL);
  const char *example = NULL, *file;

  for (guint i = 1; i <= cluster->members->len; i++)
    if (elector_cluster_may_be_same (cluster, writer, i))
      {
        g_string_append_printf (absent, "%s%s", absent->len > 0 ? ", " : "",
                                elector_cluster_get_member (cluster, i)->name);
        example = example != NULL ? example : elector_cluster_get_member (cluster, i)->id;
      }
  if (example == NULL)
    return;
  file =
      elector_log_set_get_file_name (self, elector_member_get_fact (elector_cluster_get_member (cluster, writer), 0));
  g_ptr_array_add (self->contents.notes,
                   g_strdup_printf (_ ("%s: no line says which member wrote it. If that is one without a log (%s), "
                                       "name the file after it, like “%s.log”"),
                                    file, absent->str, example));
}

static gpointer
copy_string (gconstpointer text, gpointer data)
{
  return g_strdup (text);
}

static void
note_format_warnings (ElectorLogSet *self)
{
  for (guint i = 0; i < self->systems->len; i++)
    g_ptr_array_extend (self->contents.notes, ((const ElectorLogSystem *) self->systems->pdata[i])->warnings,
                        copy_string, NULL);
}

/* A pattern that matches nothing is probably mistyped. */
static void
note_idle_patterns (ElectorLogContents *contents, const char *const *patterns)
{
  for (guint i = 0; patterns != NULL && patterns[i] != NULL; i++)
    {
      g_autofree char *shown = g_utf8_make_valid (patterns[i], -1);
      gboolean is_found = FALSE;

      for (guint j = 0; j < contents->files->len && !is_found; j++)
        is_found =
            elector_file_pattern_matches (shown, ((const ElectorLogSourceFile *) contents->files->pdata[j])->name);
      if (!is_found)
        g_ptr_array_add (contents->notes, g_strdup_printf (_ ("%s: no file of the input has this name"), shown));
    }
}

/* --- Clocks --- */

/* Parses a signed offset such as "-4h", "+5h30m", "90s", "250ms" or "-04:00". */
static gboolean
parse_offset (const char *text, ElectorTime *offset)
{
  static const struct
  {
    const char *suffix;
    ElectorTime usec;
  } units[] = {
    { "ms", ELECTOR_MSEC },    { "s", ELECTOR_SEC },        { "min", 60 * ELECTOR_SEC },
    { "m", 60 * ELECTOR_SEC }, { "h", 3600 * ELECTOR_SEC }, { ":", 3600 * ELECTOR_SEC },
  };
  const char *rest = text + (*text == '-' || *text == '+');
  double total = 0, bare = ELECTOR_SEC;

  if (!g_ascii_isdigit (*rest))
    return FALSE;
  while (g_ascii_isdigit (*rest))
    {
      char *end;
      double number = g_ascii_strtod (rest, &end), unit = bare;

      rest = end + strspn (end, " ");
      for (guint i = 0; i < G_N_ELEMENTS (units); i++)
        if (g_str_has_prefix (rest, units[i].suffix))
          {
            unit = (double) units[i].usec;
            bare = unit / 60;
            rest += strlen (units[i].suffix);
            break;
          }
      total += number * unit;
    }
  if (*rest != '\0' || total > 366.0 * 86400 * ELECTOR_SEC)
    return FALSE;
  *offset = (ElectorTime) (total + 0.5) * (*text == '-' ? -1 : 1);
  return TRUE;
}

static gboolean
set_clock (ElectorLogSet *self, const char *setting, GError **error)
{
  const char *equals = strrchr (setting, '=');
  g_autofree char *name = equals != NULL ? g_strndup (setting, (gsize) (equals - setting)) : NULL;
  g_autoptr (GString) known = g_string_new (NULL);
  gboolean is_found = FALSE;
  ElectorTime offset;

  if (equals == NULL || !parse_offset (equals + 1, &offset))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("“%s” is not a clock offset: write MEMBER=OFFSET, like “n3=-4h” or “n1=+2.5s”"), setting);
  for (guint i = 0; i < self->clusters->len; i++)
    {
      ElectorCluster *cluster = self->clusters->pdata[i];
      guint found = elector_cluster_find_member (cluster, name);

      if (found != 0)
        elector_member_shift_clock (elector_cluster_get_member (cluster, found), offset, ELECTOR_SHIFT_USER);
      is_found = is_found || found != 0;
      for (guint j = 1; j <= cluster->members->len; j++)
        g_string_append_printf (known, "%s%s", known->len > 0 ? ", " : "",
                                elector_cluster_get_member (cluster, j)->name);
    }
  return is_found
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("there is no member “%s”; the members are: %s"), name,
                            known->str);
}

/* --- The import --- */

/* Reads logs. This can take long, so a window calls it in a thread. It fails if no line is understood. */
ElectorLogSet *
elector_log_set_new (const ElectorLogInput *inputs, guint n_inputs, const ElectorImportOptions *options,
                     GCancellable *cancellable, GError **error)
{
  static const ElectorImportOptions defaults = { 0 };
  g_autoptr (ElectorLogSet) self = g_object_new (ELECTOR_TYPE_LOG_SET, NULL);
  ElectorReadOptions reading;

  if (options == NULL)
    options = &defaults;
  self->systems = options->systems != NULL ? g_ptr_array_ref (options->systems)
                                           : elector_log_systems_load (options->format_files, error);
  reading = (ElectorReadOptions) {
    .excluded = options->excluded,
    .included = options->included,
    .progress = options->progress,
    .progress_data = options->progress_data,
  };
  if (self->systems == NULL
      || !elector_facts_read (&self->contents, self->systems, inputs, n_inputs, &reading, cancellable, error))
    return NULL;
  note_format_warnings (self);
  note_idle_patterns (&self->contents, options->excluded);
  note_idle_patterns (&self->contents, options->included);
  if (self->contents.streams->len == 0)
    {
      refuse_input (self, error);
      return NULL;
    }
  if (!elector_streams_put_in_order (&self->contents, error)
      || g_cancellable_set_error_if_cancelled (cancellable, error))
    return NULL;
  elector_other_lines_sort (&self->contents);
  self->clusters = elector_clusters_form (&self->contents, self->systems, error);
  if (self->clusters == NULL)
    return NULL;
  for (guint i = 0; options->clocks != NULL && options->clocks[i] != NULL; i++)
    if (!set_clock (self, options->clocks[i], error))
      return NULL;
  for (guint i = 0; !options->no_clock_correction && i < self->clusters->len; i++)
    {
      elector_cluster_align_time_zones (self->clusters->pdata[i]);
      elector_cluster_correct_clocks (self->clusters->pdata[i]);
    }
  for (guint i = 0; i < self->clusters->len; i++)
    elector_cluster_drop_undone_promotions (self->clusters->pdata[i]);
  elector_other_lines_assign (&self->contents, self->clusters);
  for (guint i = 0; i < self->clusters->len; i++)
    {
      elector_cluster_revoke_failed_wins (self->clusters->pdata[i]);
      elector_cluster_find_processes (self->clusters->pdata[i]);
      elector_cluster_find_operations (self->clusters->pdata[i]);
    }
  if (self->clusters->len == 1)
    elector_cluster_note_quiet_peers (self->clusters->pdata[0], &self->contents);
  for (guint i = 0; i < self->clusters->len; i++)
    for (guint j = 1; j <= ((const ElectorCluster *) self->clusters->pdata[i])->members->len; j++)
      note_untied (self, self->clusters->pdata[i], j);
  note_unread (&self->contents);
  return g_steal_pointer (&self);
}

/* Returns the ElectorCluster array, lowest layer first. It has at least one element. */
GPtrArray *
elector_log_set_get_clusters (ElectorLogSet *self)
{
  return self->clusters;
}

/* Returns the ElectorLogSourceFile array: every text file of the input, also those that were left out. */
GPtrArray *
elector_log_set_get_files (ElectorLogSet *self)
{
  return self->contents.files;
}

/* Returns remarks on input that was skipped, repaired or not understood. Each begins with a file name. */
GPtrArray *
elector_log_set_get_notes (ElectorLogSet *self)
{
  return self->contents.notes;
}

const char *
elector_log_set_get_file_name (ElectorLogSet *self, const ElectorFact *fact)
{
  return ((const ElectorLogSourceFile *) self->contents.files->pdata[fact->file])->name;
}

/* Returns the reason that a fact states, as valid UTF-8 that may contain control characters; or NULL. Free with
 * g_free(). */
char *
elector_log_set_get_reason (ElectorLogSet *self, const ElectorFact *fact)
{
  return fact->reason != 0 ? elector_text_store_get (self->contents.texts, fact->reason) : NULL;
}

/* Returns the line of a fact of one of ELECTOR_FACTS_ACTIVITY verbatim, as valid UTF-8. It may contain control
 * characters. Of a very long line it is the beginning. Free with g_free(). */
char *
elector_log_set_quote (ElectorLogSet *self, const ElectorFact *fact)
{
  return elector_text_store_get (self->contents.texts, fact->text);
}

/* Returns the ElectorLogSystem array that the logs were read with. */
GPtrArray *
elector_log_set_get_systems (ElectorLogSet *self)
{
  return self->systems;
}
