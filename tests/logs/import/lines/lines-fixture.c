/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lines-fixture.h"

#include <archive_entry.h>
#include <string.h>

/* Writes the time in UTC, without the parts that the log does not give, and with as many places as it resolves. */
char *
format_time (const ElectorLogTime *time)
{
  if (time->detail == ELECTOR_LOG_TIME_NONE)
    return g_strdup ("none");

  g_autoptr (GDateTime) date = g_date_time_new_from_unix_utc (time->usec / G_USEC_PER_SEC);
  g_autofree char *seconds = g_date_time_format (date, "%F %T");
  g_autofree char *fraction = g_strdup_printf (".%06d", (int) (time->usec % G_USEC_PER_SEC));
  const char *known = seconds;
  int length = time->resolution == G_USEC_PER_SEC ? 0 : 7;

  if (time->detail != ELECTOR_LOG_TIME_COMPLETE)
    {
      g_assert_true (g_str_has_prefix (seconds, time->detail == ELECTOR_LOG_TIME_OF_DAY ? "2000-01-01" : "2000"));
      known += time->detail == ELECTOR_LOG_TIME_OF_DAY ? 11 : 5;
    }
  for (gint32 step = time->resolution; step > 1 && length > 0; step /= 10)
    length--;
  return g_strdup_printf ("%s%.*s%s", known, length, fraction, time->has_zone ? "Z" : "");
}

void
assert_contains (const char *text, const char *part)
{
  if (strstr (text, part) == NULL)
    g_error ("“%s” does not contain “%s”", text, part);
}

static void
begin_file (const char *name, gpointer data)
{
  Reading *self = data;

  g_string_append_printf (self->files, "%s\n", name);
}

static gboolean
add_record (const ElectorLogRecord *record, gpointer data, GError **error)
{
  Reading *self = data;

  elector_log_entry_parse (&self->entry, record);

  g_autofree char *time = format_time (&self->entry.time);

  g_string_append_printf (self->records, "%u:%s\n", record->number, self->entry.text->str);
  g_string_append_printf (self->raws, "%u:%.*s\n", record->number, (int) record->raw_length, record->raw);
  g_string_append_printf (self->origins, "%s\n", self->entry.origin->str);
  g_string_append_printf (self->entries, "%s %s\n", time, self->entry.text->str);
  return TRUE;
}

static void
add_note (const char *message, gpointer data)
{
  Reading *self = data;

  g_string_append_printf (self->notes, "%s\n", message);
}

Reading *
read_inputs (const ElectorLogInput *inputs, guint n_inputs, GCancellable *cancellable)
{
  static const ElectorLogVisitor visitor = { .begin_file = begin_file, .record = add_record, .note = add_note };
  Reading *self = g_new0 (Reading, 1);

  self->files = g_string_new (NULL);
  self->notes = g_string_new (NULL);
  self->records = g_string_new (NULL);
  self->raws = g_string_new (NULL);
  self->origins = g_string_new (NULL);
  self->entries = g_string_new (NULL);
  elector_log_entry_init (&self->entry);

  gboolean succeeded = elector_log_read (inputs, n_inputs, &visitor, self, cancellable, &self->error);

  g_assert_cmpint (succeeded, ==, self->error == NULL);
  return self;
}

/* Reads data as a stream called "in". */
Reading *
read_data (const GString *data)
{
  g_autoptr (GInputStream) stream = g_memory_input_stream_new_from_data (data->str, (gssize) data->len, NULL);

  return read_inputs (&(ElectorLogInput) { .name = "in", .stream = stream }, 1, NULL);
}

Reading *
read_text (const char *text)
{
  g_autoptr (GString) data = g_string_new (text);

  return read_data (data);
}

void
reading_free (Reading *self)
{
  g_string_free (self->files, TRUE);
  g_string_free (self->notes, TRUE);
  g_string_free (self->records, TRUE);
  g_string_free (self->raws, TRUE);
  g_string_free (self->origins, TRUE);
  g_string_free (self->entries, TRUE);
  g_clear_error (&self->error);
  elector_log_entry_clear (&self->entry);
  g_free (self);
}

static la_ssize_t
collect (struct archive *archive, void *output, const void *bytes, size_t length)
{
  g_string_append_len (output, bytes, (gssize) length);
  return (la_ssize_t) length;
}

static struct archive *
open_archive (int format, int filter, GString *output)
{
  struct archive *archive = archive_write_new ();

  g_assert_cmpint (archive_write_set_format (archive, format), ==, ARCHIVE_OK);
  g_assert_cmpint (archive_write_add_filter (archive, filter), ==, ARCHIVE_OK);
  if (filter != ARCHIVE_FILTER_NONE)
    archive_write_set_filter_option (archive, NULL, "compression-level", "1");
  archive_write_set_bytes_in_last_block (archive, 1);
  g_assert_cmpint (archive_write_open (archive, output, NULL, collect, NULL), ==, ARCHIVE_OK);
  return archive;
}

static void
add_file (struct archive *archive, const char *name, GString *data)
{
  struct archive_entry *entry = archive_entry_new ();

  archive_entry_set_pathname (entry, name);
  archive_entry_set_filetype (entry, AE_IFREG);
  archive_entry_set_size (entry, (la_int64_t) data->len);
  g_assert_cmpint (archive_write_header (archive, entry), ==, ARCHIVE_OK);
  g_assert_cmpint (archive_write_data (archive, data->str, data->len), ==, (la_ssize_t) data->len);
  archive_entry_free (entry);
  g_string_free (data, TRUE);
}

GString *
compress_data (GString *data, int filter)
{
  GString *output = g_string_new (NULL);
  struct archive *archive = open_archive (ARCHIVE_FORMAT_RAW, filter, output);

  add_file (archive, "data", data);
  archive_write_free (archive);
  return output;
}

/* The arguments are pairs of a name and data. */
GString *
archive_data (int format, const char *name, GString *data, ...)
{
  GString *output = g_string_new (NULL);
  struct archive *archive = open_archive (format, ARCHIVE_FILTER_NONE, output);
  va_list arguments;

  add_file (archive, name, data);
  va_start (arguments, data);
  while ((name = va_arg (arguments, const char *)) != NULL)
    add_file (archive, name, va_arg (arguments, GString *));
  va_end (arguments);
  archive_write_free (archive);
  return output;
}

GString *
encode_data (GString *data, const char *encoding)
{
  gsize length = 0;
  g_autofree char *encoded = g_convert (data->str, (gssize) data->len, encoding, "UTF-8", NULL, &length, NULL);

  g_assert_nonnull (encoded);
  return g_string_append_len (g_string_truncate (data, 0), encoded, (gssize) length);
}
