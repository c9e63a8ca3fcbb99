/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Key files, read after key-text.h has normalized them. Every complaint names the file and the line.
 *
 * GKeyFile reads the values; where each of them stands is noted beforehand, because GKeyFile does not tell, and accepts
 * some things that can only be mistakes. */

#pragma once

#include "base/key-text.h"

typedef struct
{
  const char *name;  /* of the file, borrowed */
  const char *group; /* that is read now: all keys are its keys */
  guint line;        /* that is looked at, as long as the text is not loaded */
  char *text;        /* the file as it was written, in UTF-8 */
  GKeyFile *keys;
  GHashTable *lines;    /* "group" or "group\nkey" -> line number */
  GStringChunk *values; /* that were asked for */

  /* These may be set before elector_key_reader_init(). */
  const ElectorKeyDialect *dialect; /* with one, a value may have any backslash */
  GPtrArray *warnings;              /* borrowed; with it, a repeated group or key and an unknown key are no errors */
  gconstpointer algorithm;          /* the ElectorProtocol of a scenario that names none; NULL: the default */
} ElectorKeyReader;

typedef gboolean (*ElectorGroupFunc) (gpointer user_data, GError **error);

gboolean elector_key_reader_init (ElectorKeyReader *self, const char *data, gssize length, const char *name,
                                  GError **error);
void elector_key_reader_clear (ElectorKeyReader *self);

gboolean elector_key_reader_enter (ElectorKeyReader *self, const char *group);
gboolean elector_key_reader_read_numbered (ElectorKeyReader *self, const char *beginning, ElectorGroupFunc read,
                                           gpointer user_data, GError **error);

guint elector_key_reader_find_line (const ElectorKeyReader *self, const char *key);
gboolean elector_key_reader_complain (const ElectorKeyReader *self, const char *key, GError **error,
                                      const char *format, ...) G_GNUC_PRINTF (4, 5);
gboolean elector_key_reader_locate (const ElectorKeyReader *self, const char *key, GError **error);

GStrv elector_key_reader_list (const ElectorKeyReader *self);
gboolean elector_key_reader_check_keys (const ElectorKeyReader *self, const char *const *known, GError **error);
char *elector_key_reader_get (const ElectorKeyReader *self, const char *key);
GStrv elector_key_reader_split (const ElectorKeyReader *self, const char *key, const char *separator);
gboolean elector_key_reader_get_number (const ElectorKeyReader *self, const char *key, guint64 minimum,
                                        guint64 maximum, guint64 *number, GError **error);
gboolean elector_key_reader_get_boolean (const ElectorKeyReader *self, const char *key, gboolean *value,
                                         GError **error);
