/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "import/log-file.h"

#include "base/error.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define BUFFER_SIZE (1024 * 1024)

/* More names than members: a log of years has some that are gone. */
#define IDS_MAX (4 * ELECTOR_MAX_NODES)

/* So much of a line is quoted. */
#define QUOTE_LENGTH 60

/* --- Names --- */

/* Returns 0 for no name, and IDS_MAX + 1 when there are too many. */
static guint
find_id (ElectorLogIds *self, const char *name)
{
  guint id;

  if (name == NULL || *name == '\0')
    return 0;
  id = GPOINTER_TO_UINT (g_hash_table_lookup (self->words, name));
  if (id > 0 || self->names->len == IDS_MAX)
    return id > 0 ? id : IDS_MAX + 1;
  g_ptr_array_add (self->names, g_strdup (name));
  id = self->names->len;
  g_hash_table_insert (self->words, self->names->pdata[id - 1], GUINT_TO_POINTER (id));
  return id;
}

/* --- The file --- */

ElectorLogFile *
elector_log_file_new (GFile *file)
{
  ElectorLogFile *self = g_new0 (ElectorLogFile, 1);
  g_autofree char *name = g_file_get_basename (file);

  self->file = g_object_ref (file);
  self->name = g_filename_display_name (name);
  self->events = g_array_new (FALSE, FALSE, sizeof (ElectorLogEvent));
  self->last_time = ELECTOR_LOG_NO_TIME;
  return self;
}

void
elector_log_file_free (ElectorLogFile *self)
{
  g_object_unref (self->file);
  g_free (self->name);
  g_free (self->member);
  g_array_unref (self->events);
  g_free (self);
}

typedef struct
{
  ElectorLogFile *file;
  GPtrArray *formats;
  ElectorLogIds *ids;
  ElectorLogLine line;
} Reader;

static gboolean
refuse_line (const ElectorLogFile *self, GError **error, const char *reason)
{
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, "%s:%u: %s", self->name, self->n_lines, reason);
}

static gboolean
add_event (Reader *self, const ElectorLogWords *words, guint64 offset, GError **error)
{
  ElectorLogFile *file = self->file;
  guint node = find_id (self->ids, words->node), peer = find_id (self->ids, words->peer);
  ElectorLogEvent event = { .time = self->line.time,
                            .offset = offset,
                            .line = file->n_lines,
                            .term = words->term,
                            .node = (guint16) node,
                            .peer = (guint16) peer,
                            .kind = (guint8) words->kind,
                            .flags = (guint8) words->flags };

  if (node > IDS_MAX || peer > IDS_MAX)
    return refuse_line (file, error, _("the log names too many members"));
  if (words->kind == ELECTOR_LOG_NAME)
    {
      g_free (file->member);
      file->member = g_strndup (words->name, QUOTE_LENGTH);
    }
  if (event.time == ELECTOR_LOG_NO_TIME)
    return refuse_line (file, error, _("this line does not say when it was written"));
  if (file->events->len == 0)
    file->zone = self->line.offset;
  if (words->kind > ELECTOR_LOG_NAME)
    g_array_append_val (file->events, event);
  return TRUE;
}

/* Some lines have no time, and some whole seconds only: the line before is then the better clock. */
static void
note_time (Reader *self)
{
  ElectorLogFile *file = self->file;
  gint64 *time = &self->line.time;

  if (*time == ELECTOR_LOG_NO_TIME)
    *time = file->last_time;
  else if (*time % G_USEC_PER_SEC == 0 && *time <= file->last_time && *time + G_USEC_PER_SEC > file->last_time)
    {
      *time = file->last_time;
      file->resolution = G_USEC_PER_SEC;
    }
  file->last_time = *time;
}

/* Tries one format on a line. Returns FALSE when the line is none of its own. */
static gboolean
try_format (Reader *self, const ElectorLogFormat *format, const char *line, gsize length, ElectorLogWords *words)
{
  return elector_log_format_may_know (format, line, length)
         && elector_log_format_read (format, line, length, &self->line, words);
}

/* The first line that a format understands decides which one the file has. */
static gboolean
read_line (Reader *self, const char *line, gsize length, guint64 offset, GError **error)
{
  ElectorLogFile *file = self->file;
  ElectorLogWords words = { 0 };
  gboolean good = TRUE, understood = FALSE;

  file->n_lines++;
  self->line.time = ELECTOR_LOG_NO_TIME;
  for (guint i = 0; i < self->formats->len && !understood; i++)
    {
      const ElectorLogFormat *format = file->format != NULL ? file->format : self->formats->pdata[i];

      understood = try_format (self, format, line, length, &words);
      if (understood)
        file->format = format;
      else if (file->format != NULL)
        break;
    }
  note_time (self);
  if (understood)
    good = add_event (self, &words, offset, error);
  else if (file->format != NULL && elector_log_format_may_know (file->format, line, length)
           && elector_log_format_is_about (file->format, line, length))
    file->n_unknown++;
  elector_log_words_clear (&words);
  return good;
}

/* Reads the whole lines of a buffer. Returns how many bytes they have, or -1. */
static gssize
read_lines (Reader *self, const char *buffer, gsize length, gboolean is_end, GError **error)
{
  gsize begin = 0;

  while (begin < length)
    {
      const char *end = memchr (buffer + begin, '\n', length - begin);
      gsize line_length = end != NULL ? (gsize) (end - buffer) - begin : length - begin;

      /* The rest of a line that is longer than the buffer counts as a line of its own. */
      if (end == NULL && !is_end && begin > 0)
        break;
      if (!read_line (self, buffer + begin, line_length, self->file->length + begin, error))
        return -1;
      begin += line_length + (end != NULL);
    }
  return (gssize) begin;
}

/* Reads the whole file, once. ids are those of all files of the cluster. Returns FALSE when it cannot be read; that
 * nothing in it was understood is no error. */
gboolean
elector_log_file_read (ElectorLogFile *self, GPtrArray *formats, ElectorLogIds *ids, GCancellable *cancellable,
                       GError **error)
{
  g_autoptr (GFileInputStream) stream = g_file_read (self->file, cancellable, error);
  g_autofree char *buffer = g_malloc (BUFFER_SIZE);
  Reader reader = { .file = self, .formats = formats, .ids = ids };
  gsize length = 0, n_read = 1;
  gboolean good = stream != NULL;

  elector_log_line_init (&reader.line);
  while (good && n_read > 0)
    {
      gssize n_used;

      good = g_input_stream_read_all (G_INPUT_STREAM (stream), buffer + length, BUFFER_SIZE - length, &n_read,
                                      cancellable, error);
      length += n_read;
      n_used = good ? read_lines (&reader, buffer, length, n_read == 0, error) : -1;
      good = n_used >= 0;
      if (!good)
        break;
      self->length += (guint64) n_used;
      length -= (gsize) n_used;
      memmove (buffer, buffer + n_used, length);
    }
  elector_log_line_clear (&reader.line);
  return good;
}

/* The line that begins at offset, as it stands in the file, or NULL when it is gone. Free with g_free(). */
char *
elector_log_file_load_line (const ElectorLogFile *self, guint64 offset)
{
  g_autoptr (GFileInputStream) stream = g_file_read (self->file, NULL, NULL);
  g_autofree char *line = g_malloc (ELECTOR_LOG_LINE_MAX + 1);
  gsize length;

  if (stream == NULL || !g_seekable_seek (G_SEEKABLE (stream), (goffset) offset, G_SEEK_SET, NULL, NULL)
      || !g_input_stream_read_all (G_INPUT_STREAM (stream), line, ELECTOR_LOG_LINE_MAX, &length, NULL, NULL)
      || length == 0)
    return NULL;
  line[length] = '\0';
  line[strcspn (line, "\n")] = '\0';
  return g_utf8_make_valid (line, -1);
}
