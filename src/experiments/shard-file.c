/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shard files: decodes the text, and chooses the reader for its format. */

#include "experiments/shards.h"

#include "base/encoding.h"
#include "base/error.h"
#include "base/memory.h"
#include "experiments/shard-json.h"
#include "experiments/shard-variant.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* What the parsers allocate for each value, rounded up. */
#define JSON_VALUE_BYTES 100
#define VARIANT_VALUE_BYTES 280

#define WHITESPACE " \t\r\n"
#define BEFORE_VALUE ",[{("

/* Returns the text of a shard file, which ends with a newline. */
char *
elector_shard_write (const ElectorResults *results)
{
  return elector_shard_json_format (results);
}

/* Returns the file as UTF-8 without a byte order mark. Redirection in PowerShell writes UTF-16. */
static char *
decode (const char *data, gsize length, guint *line, GError **error)
{
  ElectorDecoding decoding = { .keeps_line_ends = TRUE };
  char *text = elector_decode_text (&decoding, data, length, NULL);

  if (text == NULL)
    {
      *line = decoding.bad_line;
      elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("not a whole shard: invalid UTF-8"));
    }
  return text;
}

static gboolean
check_memory (gsize bytes, GError **error)
{
  g_autofree char *size = g_format_size (bytes);

  return elector_memory_is_available (bytes)
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("reading the shard takes about %s, which exceeds the memory limit; use more shards"),
                            size);
}

/* Estimates the memory for parsing: the values, and a few copies of the text. */
static gsize
estimate_memory (const char *text)
{
  guint64 bytes = (guint64) 4 * strlen (text);

  for (const char *c = strpbrk (text, BEFORE_VALUE); c != NULL; c = strpbrk (c + 1, BEFORE_VALUE))
    bytes += *text == '(' ? VARIANT_VALUE_BYTES : JSON_VALUE_BYTES;
  return (gsize) MIN (bytes, G_MAXSIZE);
}

static ElectorShardData *
parse (const char *text, guint *line, GError **error)
{
  const char *start = text + strspn (text, WHITESPACE);

  if (!check_memory (estimate_memory (start), error))
    return NULL;
  if (*start == '(')
    return elector_shard_variant_parse (text, line, error);
  return elector_shard_json_parse (text, line, error);
}

/* Reads a shard in any format that a release has written. An error begins with name, followed by the line or the field
 * at fault. */
ElectorResults *
elector_shard_read (const char *data, gsize length, const char *name, GError **error)
{
  guint line = 0;
  g_autofree char *text = check_memory (2 * length, error) ? decode (data, length, &line, error) : NULL;
  g_autoptr (ElectorShardData) shard = text != NULL ? parse (text, &line, error) : NULL;
  ElectorResults *results = shard != NULL ? elector_shard_data_to_results (shard, error) : NULL;

  if (results != NULL)
    return results;
  if (line > 0)
    g_prefix_error (error, "%s:%u: ", name, line);
  else
    g_prefix_error (error, "%s: ", name);
  return NULL;
}
