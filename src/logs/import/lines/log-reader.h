/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reads logs in any packaging as a stream of records: folders, archives, compression, encodings, line endings, color
 * codes, CSV exports and JSON records that share a line. Memory use does not depend on the size of the input. */

#pragma once

#include <gio/gio.h>

/* One thing that the user named: a file, a folder, standard input or pasted text. */
typedef struct
{
  const char *name;     /* as the user typed it; "-" for standard input */
  GFile *file;          /* a file or a folder; or NULL */
  GInputStream *stream; /* read instead if file is NULL */
} ElectorLogInput;

/* One log record. Usually it is a line; several JSON records on one line are separate records with the same number.
 * All strings are borrowed for the duration of the callback. */
typedef struct
{
  guint32 number;  /* the line in its file, from 1 */
  const char *raw; /* a verbatim part of that line, without the line ending; not NUL-terminated */
  gsize raw_length;
  const char *content; /* raw without color codes and CSV quoting; not NUL-terminated. JSON escapes remain. */
  gsize content_length;
  const char *origin; /* the pod, container or host according to a CSV column, or NULL */
  const char *time;   /* the timestamp according to a CSV column, or NULL */
} ElectorLogRecord;

typedef struct
{
  /* A text file begins. name is the input's name, followed by the path below a folder or inside an archive. */
  void (*begin_file) (const char *name, gpointer data);
  /* Returns FALSE and sets error to stop reading altogether. */
  gboolean (*record) (const ElectorLogRecord *record, gpointer data, GError **error);
  void (*end_file) (gpointer data);
  /* A file was skipped or is incomplete, and reading continues. message is translated, and names file and cause. */
  void (*note) (const char *message, gpointer data);
  /* Called a few times a second, with a fraction from 0 to 1, or -1 if the total size is unknown. May be NULL. */
  void (*progress) (double fraction, gpointer data);
} ElectorLogVisitor;

gboolean elector_log_read (const ElectorLogInput *inputs, guint n_inputs, const ElectorLogVisitor *visitor,
                           gpointer data, GCancellable *cancellable, GError **error);
