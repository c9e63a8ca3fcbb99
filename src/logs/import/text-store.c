/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/text-store.h"

#include "platform/platform.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>

#define BUFFER_SIZE ((gsize) 4 << 20)

/* A key is the offset of a line, followed by its length in so many bits. */
#define LENGTH_BITS 12

G_STATIC_ASSERT (ELECTOR_TEXT_STORE_LINE_MAX < 1 << LENGTH_BITS);

struct _ElectorTextStore
{
  GString *buffer; /* the lines that are not in the file yet */
  guint64 written;
  int fd; /* or -1 */
};

ElectorTextStore *
elector_text_store_new (void)
{
  ElectorTextStore *self = g_new0 (ElectorTextStore, 1);

  self->buffer = g_string_new (NULL);
  self->fd = -1;
  return self;
}

void
elector_text_store_free (ElectorTextStore *self)
{
  if (self->fd >= 0)
    g_close (self->fd, NULL);
  g_string_free (self->buffer, TRUE);
  g_free (self);
}

static gboolean
flush (ElectorTextStore *self, GError **error)
{
  if (self->fd < 0)
    self->fd = elector_platform_open_temporary (error);
  if (self->fd < 0)
    return FALSE;
  if (!elector_platform_append (self->fd, self->buffer->str, self->buffer->len))
    {
      int code = errno;

      g_set_error (error, G_FILE_ERROR, g_file_error_from_errno (code), _ ("cannot write a temporary file in %s: %s"),
                   g_get_tmp_dir (), g_strerror (code));
      return FALSE;
    }
  self->written += self->buffer->len;
  g_string_truncate (self->buffer, 0);
  return TRUE;
}

gboolean
elector_text_store_add (ElectorTextStore *self, const char *text, gsize length, guint64 *key, GError **error)
{
  if (length > ELECTOR_TEXT_STORE_LINE_MAX)
    {
      length = ELECTOR_TEXT_STORE_LINE_MAX;
      while (length > 0 && (text[length] & 0xc0) == 0x80) /* inside a UTF-8 character */
        length--;
    }
  if (self->buffer->len + length >= BUFFER_SIZE && !flush (self, error))
    return FALSE;
  *key = (self->written + self->buffer->len) << LENGTH_BITS | length;
  g_string_append_len (self->buffer, text, (gssize) length);
  return TRUE;
}

/* Returns the line as valid UTF-8. Several threads may call this at once. Free with g_free(). */
char *
elector_text_store_get (const ElectorTextStore *self, guint64 key)
{
  guint64 offset = key >> LENGTH_BITS;
  gssize length = (gssize) (key & ((1 << LENGTH_BITS) - 1));
  char line[1 << LENGTH_BITS];

  if (offset >= self->written)
    return g_utf8_make_valid (self->buffer->str + (offset - self->written), length);
  length = elector_platform_read_at (self->fd, line, (gsize) length, offset);
  return g_utf8_make_valid (line, MAX (length, 0));
}
