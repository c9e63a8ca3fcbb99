/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-unpack.h"

#include "base/error.h"
#include "logs/import/lines/log-gzip.h"
#include "logs/import/lines/log-limits.h"
#include "logs/import/lines/log-text.h"

#include <archive.h>
#include <archive_entry.h>
#include <glib/gi18n-lib.h>

#define TAR_MAGIC_OFFSET 257

typedef enum
{
  PACKAGING_NONE,
  PACKAGING_GZIP,
  PACKAGING_XZ,
  PACKAGING_ZSTD,
  PACKAGING_BZIP2,
  PACKAGING_TAR,
  PACKAGING_ZIP,
} Packaging;

/* libarchive's own detection would take a log that begins with NUL bytes for an empty tar archive. */
static Packaging
detect (ElectorSpan head)
{
  if (elector_span_has_prefix (head, "\x1F\x8B"))
    return PACKAGING_GZIP;
  if (elector_span_has_prefix (head, "\3757zXZ"))
    return PACKAGING_XZ;
  if (elector_span_has_prefix (head, "\x28\xB5\x2F\xFD") || elector_span_has_prefix (head, "\x50\x2A\x4D\x18"))
    return PACKAGING_ZSTD;
  if (elector_span_has_prefix (head, "BZh") && g_ascii_isdigit (elector_span_at (head, 3)))
    return PACKAGING_BZIP2;
  if (elector_span_has_prefix (head, "PK\3\4"))
    return PACKAGING_ZIP;
  if (elector_span_length (head) > TAR_MAGIC_OFFSET + 8
      && (memcmp (head.start + TAR_MAGIC_OFFSET, "ustar", 6) == 0
          || memcmp (head.start + TAR_MAGIC_OFFSET, "ustar  ", 8) == 0))
    return PACKAGING_TAR;
  return PACKAGING_NONE;
}

static const char *
describe_error (struct archive *archive)
{
  const char *message = archive_error_string (archive);

  return message != NULL ? message : _ ("truncated or corrupt data");
}

static la_ssize_t
supply_block (struct archive *archive, void *data, const void **buffer)
{
  ElectorSpan block = elector_log_source_next (data);

  *buffer = block.start;
  return (la_ssize_t) elector_span_length (block);
}

typedef struct
{
  struct archive *archive;
  ElectorSpan pending;
} Entry;

/* Reads by block, so that the holes of a sparse file cost nothing and data before an error is not lost. */
static gssize
read_entry (gpointer data, char *buffer, gsize size, GError **error)
{
  Entry *entry = data;

  while (elector_span_is_empty (entry->pending))
    {
      const void *block = NULL;
      size_t length = 0;
      la_int64_t offset = 0;
      int status = archive_read_data_block (entry->archive, &block, &length, &offset);

      if (status == ARCHIVE_EOF)
        return 0;
      if (status != ARCHIVE_OK)
        {
          g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, describe_error (entry->archive));
          return -1;
        }
      if (length > 0)
        entry->pending = elector_span (block, length);
    }
  size = MIN (size, elector_span_length (entry->pending));
  memcpy (buffer, entry->pending.start, size);
  entry->pending.start += size;
  return (gssize) size;
}

/* must_drain reads the rest of a skipped file too, which libarchive would otherwise unpack without any limit. */
static void
unpack_layer (ElectorLogSource *outer, const char *name, ElectorLogReadFunc read, gpointer data, gboolean must_drain)
{
  g_auto (ElectorLogSource) inner = {
    .job = outer->job,
    .name = name,
    .depth = outer->depth + 1,
    .read = read,
    .data = data,
  };

  elector_log_unpack (&inner);
  if (must_drain)
    elector_log_source_drain (&inner);
}

static char *
get_entry_name (const ElectorLogSource *source, struct archive_entry *header)
{
  const char *path = archive_entry_pathname_utf8 (header);

  if (path == NULL)
    path = archive_entry_pathname (header);
  if (path == NULL)
    return g_strdup_printf ("%s/#%u", source->name, source->job->n_files);
  while (g_str_has_prefix (path, "./") || *path == '/')
    path++;

  g_autofree char *valid = g_utf8_make_valid (path, -1);

  return g_strconcat (source->name, "/", valid, NULL);
}

static void
read_entries (ElectorLogSource *source, struct archive *archive, gboolean is_container)
{
  gboolean is_intact = TRUE;

  while (source->job->error == NULL)
    {
      struct archive_entry *header = NULL;
      Entry entry = { .archive = archive };
      int status = archive_read_next_header (archive, &header);

      if (status == ARCHIVE_EOF)
        return;
      if (status != ARCHIVE_OK && status != ARCHIVE_WARN)
        {
          if (is_intact && source->error == NULL)
            elector_log_job_note (source->job, _ ("%s: could be read only in part (%s)"), source->name,
                                  describe_error (archive));
          is_intact = FALSE;
          /* After a damaged header, libarchive looks for the next one. */
          if (status == ARCHIVE_RETRY)
            continue;
          return;
        }
      if (!is_container)
        {
          unpack_layer (source, source->name, read_entry, &entry, FALSE);
          return;
        }
      if (!elector_log_job_count_file (source->job, source->name))
        return;

      g_autofree char *name = get_entry_name (source, header);

      if (archive_entry_filetype (header) == AE_IFREG)
        unpack_layer (source, name, read_entry, &entry, TRUE);
    }
}

static void
read_archive (ElectorLogSource *source, Packaging packaging)
{
  struct archive *archive = archive_read_new ();
  int status = ARCHIVE_OK;

  if (packaging == PACKAGING_TAR)
    status = archive_read_support_format_tar (archive);
  else if (packaging == PACKAGING_ZIP)
    status = archive_read_support_format_zip_streamable (archive);
  else
    {
      /* Exactly one filter, so that every layer counts against the limits. */
      archive_read_support_format_raw (archive);
      status = archive_read_append_filter (archive, packaging == PACKAGING_XZ     ? ARCHIVE_FILTER_XZ
                                                    : packaging == PACKAGING_ZSTD ? ARCHIVE_FILTER_ZSTD
                                                                                  : ARCHIVE_FILTER_BZIP2);
    }
  if (status == ARCHIVE_OK && archive_read_open (archive, source, NULL, supply_block, NULL) == ARCHIVE_OK)
    read_entries (source, archive, packaging == PACKAGING_TAR || packaging == PACKAGING_ZIP);
  else
    elector_log_job_note_unreadable (source->job, source->name, describe_error (archive));
  archive_read_free (archive);
}

/* Reads all logs in source. Damage is reported as a note. */
void
elector_log_unpack (ElectorLogSource *source)
{
  ElectorSpan head = elector_log_source_peek (source);
  Packaging packaging = detect (head);

  if (source->job->error != NULL)
    return;
  if (elector_span_is_empty (head) && source->error != NULL)
    {
      elector_log_job_note_unreadable (source->job, source->name, source->error->message);
      return;
    }
  if (packaging == PACKAGING_NONE)
    elector_log_text_read (source);
  else if (source->depth == ELECTOR_LOG_MAX_NESTING)
    elector_refuse (&source->job->error, ELECTOR_ERROR_RANGE,
                    _ ("%s: the input exceeds the limit of %u nested layers of archives and compression"), source->name,
                    ELECTOR_LOG_MAX_NESTING);
  else if (packaging == PACKAGING_GZIP)
    {
      ElectorLogGzip gzip;

      elector_log_gzip_init (&gzip, source);
      unpack_layer (source, source->name, elector_log_gzip_read, &gzip, FALSE);
      elector_log_gzip_clear (&gzip);
    }
  else
    read_archive (source, packaging);
  /* The checksum of a compressed archive follows the archive's own end. */
  if ((packaging == PACKAGING_TAR || packaging == PACKAGING_ZIP) && source->depth > 0)
    elector_log_source_drain (source);
  if (source->error != NULL)
    elector_log_job_note (source->job, _ ("%s: could be read only in part (%s)"), source->name, source->error->message);
}
