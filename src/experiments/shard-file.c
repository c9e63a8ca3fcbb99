/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shard files: decodes the text, checks that it is complete, and chooses the reader for its format. */

#include "experiments/shards.h"

#include "base/encoding.h"
#include "base/error.h"
#include "base/memory.h"
#include "experiments/shard-json.h"
#include "experiments/shard-variant.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Shards nest four levels deep. The limit protects the recursive parsers. */
#define DEPTH_MAX 16

/* What the parsers allocate for each value, rounded up. */
#define JSON_VALUE_BYTES 100
#define VARIANT_VALUE_BYTES 280

#define WHITESPACE " \t\r\n"

/* Returns the text of a shard file, which ends with a newline. */
char *
elector_shard_write (const ElectorResults *results)
{
  return elector_shard_json_format (results);
}

static guint
get_line (const char *text, const char *position)
{
  guint line = 1;

  for (const char *c = text; c < position; c++)
    if (*c == '\n')
      line++;
  return line;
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

/* Finds what batch jobs do to their output: a file that is empty or truncated, or other text around the shard. Returns
 * the problem, or NULL if the text is one bracketed value. position is set to where the problem is. */
static const char *
find_framing_problem (const char *start, const char **position)
{
  guint depth = 0;
  char quote = '\0';

  *position = start;
  if (*start == '\0')
    return _ ("the file is empty");
  if (*start != '{' && *start != '(')
    return _ ("the file begins with other text");

  for (const char *c = start; *c != '\0'; c++)
    {
      *position = c;
      if (quote != '\0')
        {
          if (*c == '\\' && c[1] != '\0')
            c++;
          else if (*c == quote)
            quote = '\0';
          else if (*c == '\n' && c[1] != '\0')
            return _ ("a string is not closed");
        }
      else if (*c == '"' || *c == '\'')
        quote = *c;
      else if (*c == '{' || *c == '[' || *c == '(')
        {
          if (++depth > DEPTH_MAX)
            return _ ("brackets are nested too deeply");
        }
      else if ((*c == '}' || *c == ']' || *c == ')') && --depth == 0)
        {
          *position = c + 1 + strspn (c + 1, WHITESPACE);
          return **position == '\0' ? NULL : _ ("other text follows the shard");
        }
    }
  return _ ("the file ends too early");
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

  for (const char *c = strchr (text, ','); c != NULL; c = strchr (c + 1, ','))
    bytes += *text == '{' ? JSON_VALUE_BYTES : VARIANT_VALUE_BYTES;
  return (gsize) MIN (bytes, G_MAXSIZE);
}

static ElectorShardData *
parse (const char *text, guint *line, GError **error)
{
  const char *start = text + strspn (text, WHITESPACE);
  const char *position = NULL;
  const char *problem = find_framing_problem (start, &position);

  if (problem != NULL)
    {
      *line = get_line (text, position);
      elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("not a whole shard: %s"), problem);
      return NULL;
    }
  if (!check_memory (estimate_memory (start), error))
    return NULL;
  if (*start == '{')
    return elector_shard_json_parse (text, line, error);
  return elector_shard_variant_parse (text, line, error);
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
