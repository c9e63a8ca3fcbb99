/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/log-match.h"

#include "logs/import/error-kinds.h"

#include <string.h>

/* Identifiers are cut to this many bytes. */
#define IDENTIFIER_MAX 200

/* The facts that may state an error without a group for it. */
#define FAILURES \
  (ELECTOR_FACT_BIT (SILENT) | ELECTOR_FACT_BIT (DISCONNECTED) | ELECTOR_FACT_BIT (DIED) \
   | ELECTOR_FACT_BIT (RENEWAL_FAILED) | ELECTOR_FACT_BIT (ERROR))

gboolean
elector_log_match_get_text (const ElectorLogMatch *self, ElectorCapture capture, const char **text, gsize *length)
{
  int start = -1, end = -1;

  if ((self->pattern->captures >> capture & 1) == 0
      || !g_match_info_fetch_named_pos (self->info, elector_capture_get_name (capture), &start, &end) || start < 0)
    return FALSE;
  *text = g_match_info_get_string (self->info) + start;
  *length = (gsize) MAX (end - start, 0);
  return TRUE;
}

/* Returns the number of an identifier, or 0 for an empty text. Identifiers end up in every output, so anything in them
 * that is not printable UTF-8 is replaced. */
guint16
elector_log_identify_text (ElectorLogContents *contents, const char *text, gsize length)
{
  char copy[IDENTIFIER_MAX + 1];
  gboolean is_ascii = TRUE;
  g_autofree char *valid = NULL;

  if (length == 0)
    return 0;
  length = MIN (length, IDENTIFIER_MAX);
  for (gsize i = 0; i < length; i++)
    {
      copy[i] = text[i];
      if (g_ascii_iscntrl (text[i]))
        copy[i] = '?';
      is_ascii = is_ascii && (guchar) text[i] < 0x80;
    }
  copy[length] = '\0';
  if (is_ascii)
    return elector_log_contents_identify (contents, copy);
  valid = g_utf8_make_valid (copy, -1);
  for (char *p = valid; *p != '\0'; p = g_utf8_next_char (p))
    if (!g_unichar_isprint (g_utf8_get_char (p)))
      memset (p, '?', (gsize) (g_utf8_next_char (p) - p));
  return elector_log_contents_identify (contents, valid);
}

guint16
elector_log_match_get_identifier (const ElectorLogMatch *self, ElectorCapture capture)
{
  char address[IDENTIFIER_MAX];
  const char *text, *space;
  gsize length;

  if (!elector_log_match_get_text (self, capture, &text, &length))
    return 0;

  /* "192.0.2.1 6379" is the same member as "192.0.2.1:6379". */
  space = memchr (text, ' ', length);
  if (space != NULL && length < sizeof address && g_ascii_isdigit (space[1])
      && (capture == ELECTOR_CAPTURE_PEER || capture == ELECTOR_CAPTURE_PREVIOUS
          || capture == ELECTOR_CAPTURE_MONITOR_ADDRESS))
    {
      memcpy (address, text, length);
      address[space - text] = ':';
      text = address;
    }
  return elector_log_identify_text (self->contents, text, length);
}

/* Parses "2.5s", "1m30s", "88.4 ms" or a bare number in the given unit, where 0 is nanoseconds. Returns milliseconds,
 * rounded up so that a stated duration is never 0. */
static guint32
parse_duration (const char *text, gsize length, ElectorTime unit)
{
  static const struct
  {
    const char *suffix;
    double msec;
  } units[] = {
    { "ms", 1 }, { "us", 1e-3 }, { "µs", 1e-3 }, { "ns", 1e-6 }, { "s", 1e3 }, { "m", 6e4 }, { "h", 3.6e6 },
  };
  char copy[64];
  char *rest = copy;
  double total = 0;

  g_strlcpy (copy, text, MIN (length + 1, sizeof copy));
  rest += *rest == '-';
  while (g_ascii_isdigit (*rest))
    {
      double number = g_ascii_strtod (rest, &rest);
      double scale = unit > 0 ? (double) unit / ELECTOR_MSEC : 1e-6;

      rest += *rest == ' ';
      for (guint i = 0; i < G_N_ELEMENTS (units); i++)
        if (g_str_has_prefix (rest, units[i].suffix))
          {
            scale = units[i].msec;
            rest += strlen (units[i].suffix);
            break;
          }
      total += number * scale;
    }
  return (guint32) MIN (total + 0.999, G_MAXINT32);
}

/* Returns the length of a tick if the line states it, or else previous. */
ElectorTime
elector_log_match_get_tick (const ElectorLogMatch *self, ElectorTime previous)
{
  const char *text;
  gsize length;

  if (!elector_log_match_get_text (self, ELECTOR_CAPTURE_TICK, &text, &length))
    return previous;
  return parse_duration (text, length, self->pattern->unit) * ELECTOR_MSEC;
}

/* tick is 0 if the log has not stated it. */
gboolean
elector_log_match_get_setting (const ElectorLogMatch *self, ElectorTimerSetting setting, ElectorTime tick,
                               guint32 *value)
{
  const char *text;
  gsize length;

  if (!elector_log_match_get_text (self, (ElectorCapture) (ELECTOR_CAPTURE_SETTINGS + setting), &text, &length))
    return FALSE;
  if (setting == ELECTOR_SETTING_PRE_VOTE)
    {
      *value = length != strlen ("false") || strncmp (text, "false", length) != 0;
      return TRUE;
    }
  if (self->pattern->counts_ticks && tick == 0)
    return FALSE;
  *value = parse_duration (text, length, self->pattern->counts_ticks ? tick : self->pattern->unit);
  return *value > 0;
}

/* Returns 0 if the line has no number in this group. */
guint32
elector_log_match_get_number (const ElectorLogMatch *self, ElectorCapture capture)
{
  const char *text;
  gsize length;

  if (!elector_log_match_get_text (self, capture, &text, &length) || length == 0 || *text == '-')
    return 0;
  return (guint32) MIN (g_ascii_strtoull (text, NULL, g_str_has_prefix (text, "0x") ? 16 : 10), G_MAXUINT32);
}

/* Returns the group's identifier: "NAMESPACE/GROUP" if the line has the two apart. */
static guint16
identify_group (const ElectorLogMatch *self)
{
  const char *space, *group;
  gsize space_length, group_length;
  g_autofree char *joined = NULL;

  if (!elector_log_match_get_text (self, ELECTOR_CAPTURE_NAMESPACE, &space, &space_length)
      || !elector_log_match_get_text (self, ELECTOR_CAPTURE_GROUP, &group, &group_length))
    return elector_log_match_get_identifier (self, ELECTOR_CAPTURE_GROUP);
  joined = g_strdup_printf ("%.*s/%.*s", (int) space_length, space, (int) group_length, group);
  return elector_log_identify_text (self->contents, joined, strlen (joined));
}

/* Fills in what the line says. Time and place are left to the caller. */
void
elector_log_match_fill_fact (const ElectorLogMatch *self, ElectorFact *fact)
{
  const char *text;
  gsize length;

  fact->kind = (guint8) self->pattern->kind;
  fact->proofs = self->pattern->proofs;
  fact->member = elector_log_match_get_identifier (self, ELECTOR_CAPTURE_NODE);
  fact->peer = elector_log_match_get_identifier (self, ELECTOR_CAPTURE_PEER);
  if (fact->peer == 0)
    fact->peer = elector_log_match_get_identifier (self, ELECTOR_CAPTURE_PEER_ADDRESS);
  fact->previous = elector_log_match_get_identifier (self, ELECTOR_CAPTURE_PREVIOUS);
  fact->group = identify_group (self);
  fact->term = elector_log_match_get_number (self, ELECTOR_CAPTURE_TERM);
  if (elector_log_match_get_text (self, ELECTOR_CAPTURE_DURATION, &text, &length))
    fact->duration = parse_duration (text, length, self->pattern->unit);
  for (guint i = ELECTOR_CAPTURE_FLAGS; self->pattern->captures >> i != 0; i++)
    if (elector_log_match_get_text (self, (ElectorCapture) i, &text, &length))
      fact->flags |= 1u << (i - ELECTOR_CAPTURE_FLAGS);
  if (fact->kind == ELECTOR_FACT_HAND_OVER && elector_fact_has (fact, ELECTOR_FACT_IS_ENDING))
    fact->kind = ELECTOR_FACT_SIGNAL;
}

/* Stores the reason that the line states, if it states one, and sets the kind of its error. */
gboolean
elector_log_match_store_reason (const ElectorLogMatch *self, ElectorFact *fact, GError **error)
{
  const char *line = g_match_info_get_string (self->info), *fixed = self->pattern->reason, *text = NULL;
  gboolean is_failure = elector_fact_is (fact, FAILURES) || self->pattern->continues;
  g_autofree char *joined = NULL;
  gsize length = 0;

  if (!elector_log_match_get_text (self, ELECTOR_CAPTURE_REASON, &text, &length) && is_failure && fixed == NULL)
    elector_error_find_text (line, &text, &length);
  if (length == strlen ("<nil>") && strncmp (text, "<nil>", length) == 0) /* Go's way to print no error */
    length = 0;
  if (is_failure || length > 0)
    fact->error = (guint8) elector_error_classify (line);
  if (fixed != NULL)
    {
      fact->error = (guint8) MAX (fact->error, elector_error_classify (fixed));
      text = joined = length > 0 ? g_strdup_printf ("%s: %.*s", fixed, (int) length, text) : g_strdup (fixed);
      length = strlen (joined);
    }
  if (length == 0 && (fact->error != ELECTOR_ERROR_KIND_NONE || fact->kind == ELECTOR_FACT_ERROR))
    {
      text = line;
      length = strlen (line);
    }
  return length == 0 || elector_text_store_add (self->contents->texts, text, length, &fact->reason, error);
}

static void
add_alias (ElectorLogStream *stream, guint16 one, guint16 other)
{
  if (one != 0 && other != 0 && one != other)
    g_hash_table_add (stream->aliases, GUINT_TO_POINTER ((guint) one << 16 | other));
}

static guint16
identify_voter (const ElectorLogMatch *self, const GMatchInfo *info, const char *group)
{
  g_autofree char *text = g_match_info_fetch_named (info, group);
  char hex[24];

  if (text == NULL)
    return 0;
  if (!self->pattern->has_decimal_ids)
    return elector_log_identify_text (self->contents, text, strlen (text));
  g_snprintf (hex, sizeof hex, "%" G_GINT64_MODIFIER "x", g_ascii_strtoull (text, NULL, 10));
  return elector_log_contents_identify (self->contents, hex);
}

static guint
read_voters (const ElectorLogMatch *self, ElectorLogStream *stream, const char *text, gsize length)
{
  static GRegex *each_word;
  g_autoptr (GMatchInfo) info = NULL;
  guint n_voters = 0;

  if (g_once_init_enter (&each_word))
    g_once_init_leave (&each_word, g_regex_new ("(?<peer>[^,\\s]+)", G_REGEX_OPTIMIZE | G_REGEX_RAW, 0, NULL));
  g_regex_match_full (self->pattern->each_voter != NULL ? self->pattern->each_voter : each_word, text, (gssize) length,
                      0, 0, &info, NULL);
  for (; g_match_info_matches (info); g_match_info_next (info, NULL))
    {
      guint16 voter = identify_voter (self, info, "peer");

      if (voter == 0)
        continue;
      n_voters++;
      g_hash_table_add (stream->voters, GUINT_TO_POINTER (voter));
      add_alias (stream, voter, identify_voter (self, info, "peeraddress"));
    }
  stream->n_voters = MAX (stream->n_voters, n_voters);
  return n_voters;
}

/* Returns the identifiers in the group "replicas", as an array of guint16; or NULL if the line lacks that group. */
GArray *
elector_log_match_list_replicas (const ElectorLogMatch *self)
{
  const char *text = NULL;
  gsize length = 0;
  g_autofree char *list = NULL;
  g_auto (GStrv) names = NULL;
  GArray *replicas = NULL;

  if (!elector_log_match_get_text (self, ELECTOR_CAPTURE_REPLICAS, &text, &length))
    return NULL;
  list = g_strndup (text, length);
  names = g_strsplit_set (list, ", '\"", -1);
  replicas = g_array_new (FALSE, FALSE, sizeof (guint16));
  for (guint i = 0; names[i] != NULL; i++)
    {
      guint16 replica = elector_log_identify_text (self->contents, names[i], strlen (names[i]));

      if (replica != 0)
        g_array_append_val (replicas, replica);
    }
  return replicas;
}

/* Records in the stream who votes, and which id belongs to which address. Returns the number of voters listed. */
guint
elector_log_match_read_members (const ElectorLogMatch *self, ElectorLogStream *stream)
{
  const char *text;
  gsize length;

  if (elector_log_match_get_text (self, ELECTOR_CAPTURE_PEER_ADDRESS, &text, &length))
    add_alias (stream, elector_log_match_get_identifier (self, ELECTOR_CAPTURE_PEER),
               elector_log_match_get_identifier (self, ELECTOR_CAPTURE_PEER_ADDRESS));
  if (!elector_log_match_get_text (self, ELECTOR_CAPTURE_VOTERS, &text, &length))
    return 0;
  return read_voters (self, stream, text, length);
}
