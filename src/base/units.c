/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/units.h"

#include "base/error.h"
#include "base/spelling.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <locale.h>
#include <string.h>

/* Splits "  crash   5 " at its first gap. Returns the rest, inside text, which is changed. */
char *
elector_split_word (char *text)
{
  char *rest = text + strcspn (text, " \t");

  if (*rest != '\0')
    *rest++ = '\0';
  return g_strstrip (rest);
}

#define WEEK (7 * 24 * ELECTOR_HOUR)

typedef struct
{
  const char *name;
  ElectorTime usec;
} Unit;

static const Unit units[] = {
  { "us", ELECTOR_USEC },
  { "µs", ELECTOR_USEC },
  { "ms", ELECTOR_MSEC },
  { "s", ELECTOR_SEC },
  { "min", 60 * ELECTOR_SEC },
  { "μs", ELECTOR_USEC }, /* the Greek letter; above is the micro sign */
  { "usec", ELECTOR_USEC },
  { "msec", ELECTOR_MSEC },
  { "millisecond", ELECTOR_MSEC },
  { "milliseconds", ELECTOR_MSEC },
  { "sec", ELECTOR_SEC },
  { "secs", ELECTOR_SEC },
  { "second", ELECTOR_SEC },
  { "seconds", ELECTOR_SEC },
  { "mins", 60 * ELECTOR_SEC },
  { "minute", 60 * ELECTOR_SEC },
  { "minutes", 60 * ELECTOR_SEC },
  { "h", ELECTOR_HOUR },
  { "hour", ELECTOR_HOUR },
  { "hours", ELECTOR_HOUR },
  { "d", 24 * ELECTOR_HOUR },
  { "day", 24 * ELECTOR_HOUR },
  { "days", 24 * ELECTOR_HOUR },
  { "week", WEEK },
};

static const Unit *
find_unit (const char *word)
{
  for (guint i = 0; i < G_N_ELEMENTS (units); i++)
    if (g_ascii_strcasecmp (units[i].name, word) == 0)
      return &units[i];
  return NULL;
}

gboolean
elector_is_time_unit (const char *word)
{
  return find_unit (word) != NULL;
}

/* Turns the decimal comma of the number that text begins with into a point. Refuses "1,500", which may be 1500. */
static gboolean
replace_decimal_comma (char *text, GError **error)
{
  char *comma = text + strspn (text, "0123456789");

  if (comma == text || *comma != ',' || !g_ascii_isdigit (comma[1]))
    return TRUE;
  if (*text != '0' && strspn (comma + 1, "0123456789") == 3)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _("the comma in “%s” is ambiguous: write a decimal point, or leave it out"), text);
  *comma = '.';
  return TRUE;
}

/* Reads "12", "12.5". Returns what follows after the number and any space, or NULL. */
static const char *
parse_decimal (const char *text, double *number)
{
  const char *rest = text + strspn (text, "0123456789.");
  char *end;

  *number = g_ascii_strtod (text, &end);
  if (rest == text || rest != end || !g_ascii_isdigit (*text) || !g_ascii_isdigit (rest[-1])) /* "1e3", "0x1", "5." */
    return NULL;
  return rest + strspn (rest, " \t");
}

/* The whole number nearest to a product of decimals, up to most; -1 when it does not come out whole, or is larger. */
static gint64
make_whole (double product, gint64 most)
{
  gint64 whole = product <= (double) most ? (gint64) (product + 0.5) : -1;

  return ABS (product - (double) whole) < MAX (1e-5, product * 1e-15) ? whole : -1;
}

static gboolean
parse_time (const char *text, gboolean is_interval, ElectorTime *duration, GError **error)
{
  g_autofree char *copy = elector_spelling_normalize (text);
  const Unit *unit = NULL;
  double number;
  const char *rest;

  if (!replace_decimal_comma (copy, error))
    return FALSE;
  rest = parse_decimal (copy, &number);
  if (rest != NULL)
    unit = *rest == '\0' && number <= 0 ? units : find_unit (rest);
  if (unit == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _("“%s” is not a duration: write a number with its unit, like “150ms” or “2s”"), copy);
  *duration = make_whole (number * (double) unit->usec, is_interval ? WEEK : ELECTOR_MAX_DURATION);
  if (*duration < 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           is_interval ? _("“%s” is out of range: intervals are whole microseconds, up to one week")
                                       : _("“%s” is out of range: durations are whole microseconds, up to one hour"),
                           copy);
  return TRUE;
}

/* Reads "150ms", "1.5 s", "2min". 0 .. 1 hour, in whole microseconds; the unit may be left out only for 0. */
gboolean
elector_parse_duration (const char *text, ElectorTime *duration, GError **error)
{
  return parse_time (text, FALSE, duration, error);
}

/* Likewise up to one week, for the time between two events that may be further apart than a run is long: "2h". */
gboolean
elector_parse_interval (const char *text, ElectorTime *interval, GError **error)
{
  return parse_time (text, TRUE, interval, error);
}

/* Returns a copy of text in which the decimal mark of the locale is a point. */
static char *
delocalize_decimals (const char *text)
{
  GString *result = g_string_new (text);

  g_string_replace (result, localeconv ()->decimal_point, ".", 0);
  return g_string_free (result, FALSE);
}

/* Reads "0:04.210", minutes and seconds as elector_format_clock() writes them; a duration, "4.2s"; or seconds, "4.2".
 * 0 .. 1 hour, in whole microseconds. The decimal mark is a point, or that of the locale. */
gboolean
elector_parse_clock (const char *text, ElectorTime *time, GError **error)
{
  g_autofree char *typed = g_strstrip (g_strdup (text));
  g_autofree char *copy = delocalize_decimals (typed);
  double minutes = 0, seconds;
  const char *rest = parse_decimal (copy, &seconds);

  if (rest != NULL && *rest == ':')
    {
      minutes = seconds;
      rest = parse_decimal (rest + 1, &seconds);
      rest = seconds < 60 ? rest : NULL;
    }
  *time = -1;
  if (rest != NULL && *rest == '\0')
    *time = make_whole ((minutes * 60 + seconds) * (double) ELECTOR_SEC, ELECTOR_MAX_DURATION);
  if (*time >= 0 || elector_parse_duration (copy, time, NULL))
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _("“%s” is not a time up to one hour: write it like “4.210 s”"), typed);
}

/* Splits a range, which is changed, at "..", "-" or " to ". Returns its second end, or NULL. */
static char *
split_range (char *text)
{
  static const char *const separators[] = { "..", "-", " to " };

  for (guint i = 0; i < G_N_ELEMENTS (separators); i++)
    {
      char *separator = strstr (text, separators[i]);

      if (separator != NULL && separator > text)
        {
          *separator = '\0';
          g_strchomp (text);
          return g_strchug (separator + strlen (separators[i]));
        }
    }
  return NULL;
}

/* Reads "10ms..20ms" or "10-20 ms", or one duration for a range of that single value. */
gboolean
elector_parse_range (const char *text, ElectorRange *range, GError **error)
{
  g_autofree char *first = elector_spelling_normalize (text);
  const char *second = split_range (first);
  gboolean shares_unit = second != NULL && first[strspn (first, "0123456789.,")] == '\0';
  g_autofree char *low = NULL;

  if (second != NULL && !elector_parse_duration (second, &range->high, error))
    return FALSE;
  low = g_strconcat (first, shares_unit ? second + strspn (second, "0123456789.,") : "", NULL);
  if (!elector_parse_duration (low, &range->low, error))
    return FALSE;
  if (second == NULL)
    range->high = range->low;
  if (range->low > range->high)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("“%s” is empty: it ends before it starts"), text);
  return TRUE;
}

/* Reads "20%", "0.5 %" into millionths of the whole: 0 .. ELECTOR_PER_MILLION. */
gboolean
elector_parse_share (const char *text, guint *per_million, GError **error)
{
  return elector_parse_percentage (text, ELECTOR_PER_MILLION, per_million, error);
}

/* Likewise, up to another maximum, in millionths. */
gboolean
elector_parse_percentage (const char *text, guint maximum, guint *per_million, GError **error)
{
  g_autofree char *copy = elector_spelling_normalize (text);
  double number;
  const char *rest;

  if (!replace_decimal_comma (copy, error))
    return FALSE;
  rest = parse_decimal (copy, &number);
  if (rest == NULL || (strcmp (rest, "%") != 0 && !(*rest == '\0' && number <= 0)))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” is not a percentage, like “20%%”"), copy);
  if (number > maximum / 10000.0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("“%s” is more than %u%%"), copy, maximum / 10000);
  *per_million = (guint) (number * (ELECTOR_PER_MILLION / 100) + 0.5);
  return TRUE;
}

/* Reads a whole number in minimum .. maximum. */
gboolean
elector_parse_number (const char *text, guint64 minimum, guint64 maximum, guint64 *number, GError **error)
{
  g_autofree char *copy = g_strstrip (g_strdup (text));
  g_autoptr (GError) problem = NULL;

  if (g_ascii_string_to_unsigned (copy, 10, minimum, maximum, number, &problem))
    return TRUE;
  if (g_error_matches (problem, G_NUMBER_PARSER_ERROR, G_NUMBER_PARSER_ERROR_OUT_OF_BOUNDS))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("“%s” is not between %" PRIu64 " and %" PRIu64), copy, minimum, maximum);
  if (strchr (copy, ',') != NULL && g_regex_match_simple ("^\\d{1,3}(,\\d{3})+$", copy, G_REGEX_RAW, 0))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” is not a whole number: leave out the comma"), copy);
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” is not a whole number"), copy);
}

/* "150ms", "1.5s": the shortest exact form, which elector_parse_duration() reads back. Not translated. */
char *
elector_format_duration (ElectorTime duration)
{
  const Unit *unit = &units[duration >= ELECTOR_SEC ? 3 : duration >= ELECTOR_MSEC ? 2 : 0];
  char number[G_ASCII_DTOSTR_BUF_SIZE];

  g_ascii_formatd (number, sizeof number, "%.15g", (double) duration / (double) unit->usec);
  return g_strconcat (number, unit->name, NULL);
}

/* A measured duration with three digits, like "14.6 s" or "752 ms", with the decimal mark of the locale. */
char *
elector_format_measured (ElectorTime duration)
{
  gboolean is_short = duration < ELECTOR_SEC - ELECTOR_MSEC / 2;
  double value = (double) duration / (double) (is_short ? ELECTOR_MSEC : ELECTOR_SEC);
  int n_decimals = duration == 0 || value >= 99.95 ? 0 : value >= 9.995 ? 1 : duration >= ELECTOR_MSEC ? 2 : 3;

  return g_strdup_printf ("%.*f %s", n_decimals, value, is_short ? "ms" : "s");
}

/* Like elector_format_duration(), but beyond one hour in hours or minutes if that is exact: "24h", "1.5h", "100min". */
char *
elector_format_interval (ElectorTime interval)
{
  gboolean is_hours = interval % (ELECTOR_HOUR / 10) == 0;
  char number[G_ASCII_DTOSTR_BUF_SIZE];

  if (interval <= ELECTOR_HOUR || interval % (60 * ELECTOR_SEC) != 0)
    return elector_format_duration (interval);
  g_ascii_formatd (number, sizeof number, "%.15g",
                   (double) interval / (double) (is_hours ? ELECTOR_HOUR : 60 * ELECTOR_SEC));
  return g_strconcat (number, is_hours ? "h" : "min", NULL);
}

char *
elector_format_range (const ElectorRange *range)
{
  g_autofree char *low = elector_format_duration (range->low);
  g_autofree char *high = elector_format_duration (range->high);

  return range->low == range->high ? g_steal_pointer (&low) : g_strconcat (low, "..", high, NULL);
}

/* A range in a sentence, from its formatted ends: "40ms to 70ms", or "50ms" if they read the same. Translated. */
char *
elector_format_bounds (const char *low, const char *high)
{
  /* Translators: a range, like “40ms to 70ms” */
  return g_strcmp0 (low, high) == 0 ? g_strdup (low) : g_strdup_printf (_("%s to %s"), low, high);
}

char *
elector_format_share (guint per_million)
{
  char number[G_ASCII_DTOSTR_BUF_SIZE];

  return g_strconcat (g_ascii_formatd (number, sizeof number, "%.7g", per_million / 10000.0), "%", NULL);
}

/* Virtual time as the window and the log show it: "0:04.210", minutes, seconds, milliseconds. */
char *
elector_format_clock (ElectorTime time)
{
  gint64 msec = time / ELECTOR_MSEC;

  return g_strdup_printf ("%" G_GINT64_FORMAT ":%02d.%03d", msec / 60000, (int) (msec / 1000 % 60),
                          (int) (msec % 1000));
}

/* "4.210 s": a time of a run, as the window and its pictures write it, with the decimal mark of the locale. */
char *
elector_format_seconds (ElectorTime time)
{
  /* Translators: seconds, with three decimals */
  return g_strdup_printf (_("%.3f s"), (double) (gint64) (time / ELECTOR_MSEC) / 1000);
}

/* Gives the numbers in a text for files, such as "1.5s..2s", the decimal mark of the locale. Takes over the text. */
char *
elector_localize_decimals (char *text)
{
  GString *result = g_string_new (NULL);

  for (const char *c = text; *c != '\0'; c++)
    if (*c == '.' && c > text && g_ascii_isdigit (c[-1]) && g_ascii_isdigit (c[1]))
      g_string_append (result, localeconv ()->decimal_point);
    else
      g_string_append_c (result, *c);
  g_free (text);
  return g_string_free (result, FALSE);
}

/* "1,234,567", with the separator of the locale; a comma where it has none. */
char *
elector_format_count (guint64 count)
{
  const char *separator = localeconv ()->thousands_sep;
  GString *text = g_string_new (NULL);

  g_string_printf (text, "%" PRIu64, count);
  for (gssize i = (gssize) text->len - 3; i > 0; i -= 3)
    g_string_insert (text, i, *separator != '\0' ? separator : ",");
  return g_string_free (text, FALSE);
}

/* Returns FALSE, and leaves *value alone, if the text is not one of the words for true or false. */
gboolean
elector_parse_boolean (const char *text, gboolean *value)
{
  static const char *const yes[] = { "true", "yes", "on", "1", NULL };
  static const char *const no[] = { "false", "no", "off", "0", NULL };
  g_autofree char *word = g_strstrip (g_ascii_strdown (text, -1));

  if (!g_strv_contains (yes, word) && !g_strv_contains (no, word))
    return FALSE;
  *value = g_strv_contains (yes, word);
  return TRUE;
}
