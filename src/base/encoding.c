/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/encoding.h"

#include <string.h>

#define UTF8_BOM "\xef\xbb\xbf"

/* Returns a file in UTF-8, or in UTF-16 with a byte order mark, as UTF-8 without the mark. If it is neither, returns
 * NULL and sets bad_line to the line of the first invalid byte. */
char *
elector_decode_text (const char *data, gsize length, guint *bad_line)
{
  g_autofree char *converted = NULL;
  const char *invalid = NULL;

  if (length == 0)
    return g_strdup ("");
  if (length >= 2 && (memcmp (data, "\xff\xfe", 2) == 0 || memcmp (data, "\xfe\xff", 2) == 0))
    {
      gsize converted_length = 0;

      converted = g_convert (data, (gssize) length, "UTF-8", "UTF-16", NULL, &converted_length, NULL);
      if (converted != NULL)
        {
          data = converted;
          length = converted_length;
        }
    }
  if (!g_utf8_validate_len (data, length, &invalid))
    {
      *bad_line = 1;
      for (const char *c = data; c < invalid; c++)
        if (*c == '\n')
          ++*bad_line;
      return NULL;
    }
  if (length >= strlen (UTF8_BOM) && memcmp (data, UTF8_BOM, strlen (UTF8_BOM)) == 0)
    return g_strndup (data + strlen (UTF8_BOM), length - strlen (UTF8_BOM));
  return g_strndup (data, length);
}
