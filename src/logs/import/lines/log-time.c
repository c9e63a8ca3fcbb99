/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-time.h"

#include "logs/import/lines/log-calendar.h"

/* Numbers count as timestamps from September 2001 to the year 2100. */
#define EPOCH_SECONDS_MIN G_GINT64_CONSTANT (1000000000)
#define EPOCH_SECONDS_MAX G_GINT64_CONSTANT (4102444800)

static inline gboolean
take_number (ElectorSpan *text, gsize min_digits, gsize max_digits, int *number)
{
  gsize digits = 0;
  int value = 0;

  for (; digits < max_digits && g_ascii_isdigit (elector_span_at (*text, digits)); digits++)
    value = 10 * value + (text->start[digits] - '0');
  if (digits < min_digits)
    return FALSE;
  text->start += digits;
  *number = value;
  return TRUE;
}

/* Adds further decimal places to time. Places below a microsecond are dropped. */
static void
take_fraction (ElectorSpan *text, ElectorLogTime *time)
{
  for (; g_ascii_isdigit (elector_span_at (*text, 0)); text->start++)
    if (time->resolution > 1)
      {
        time->resolution /= 10;
        time->usec += (gint64) (*text->start - '0') * time->resolution;
      }
}

/* "+01:00", "-0400", "+03" */
static gboolean
take_offset (ElectorSpan *text, ElectorLogTime *time)
{
  ElectorSpan rest = *text;
  gboolean is_negative = elector_span_skip (&rest, "-");
  int hours = 0;
  int minutes = 0;

  if ((!is_negative && !elector_span_skip (&rest, "+")) || !take_number (&rest, 2, 2, &hours))
    return FALSE;
  if (elector_span_at (rest, 0) == ':' && g_ascii_isdigit (elector_span_at (rest, 1)))
    rest.start++;
  take_number (&rest, 2, 2, &minutes);
  if (hours > 14 || minutes > 59 || g_ascii_isalnum (elector_span_at (rest, 0)))
    return FALSE;
  time->has_zone = TRUE;
  time->offset = (is_negative ? -60 : 60) * (60 * hours + minutes);
  *text = rest;
  return TRUE;
}

static void
take_zone (ElectorSpan *text, ElectorLogTime *time)
{
  if (elector_span_skip (text, "Z") || elector_span_skip (text, "z"))
    {
      time->has_zone = TRUE;
      return;
    }
  if (take_offset (text, time) || elector_span_at (*text, 0) != ' ')
    return;

  ElectorSpan rest = { text->start + 1, text->end };
  ElectorSpan name = { rest.start, rest.start };

  if (take_offset (&rest, time))
    {
      *text = rest;
      return;
    }
  while (name.end < rest.end && g_ascii_isalnum (*name.end))
    name.end++;
  if (elector_span_length (name) >= 3 && elector_log_zone_from_name (name, &time->has_zone, &time->offset))
    {
      text->start = name.end;
      if (time->has_zone && time->offset == 0)
        take_offset (text, time);
    }
}

/* Whether text begins with " AM" or " PM". Text that was copied from a log viewer may have the line right after it,
 * like " AMI0411 05:17:46"; but " AMQP" and " amber" are words. */
static gboolean
has_meridiem (ElectorSpan text)
{
  char next = elector_span_at (text, 3);

  if (elector_span_at (text, 0) != ' ' || (elector_span_at (text, 2) | 0x20) != 'm'
      || strchr ("AaPp", text.start[1]) == NULL)
    return FALSE;
  if (!g_ascii_isalnum (next))
    return TRUE;
  return text.start[2] == 'M'
         && (!g_ascii_isupper (next) || (strchr ("IWEF", next) != NULL && g_ascii_isdigit (elector_span_at (text, 4))));
}

/* "06:21:42", with an optional fraction */
static gboolean
take_clock (ElectorSpan *text, ElectorLogTime *time)
{
  int hour = 0;
  int minute = 0;
  int second = 0;

  if (!take_number (text, 1, 2, &hour) || !elector_span_skip (text, ":") || !take_number (text, 2, 2, &minute)
      || !elector_span_skip (text, ":") || !take_number (text, 2, 2, &second))
    return FALSE;
  if (hour > 23 || minute > 59 || second > 60 || g_ascii_isdigit (elector_span_at (*text, 0)))
    return FALSE;
  time->usec = hour * G_TIME_SPAN_HOUR + minute * G_TIME_SPAN_MINUTE + second * G_TIME_SPAN_SECOND;
  time->resolution = G_USEC_PER_SEC;
  if (g_ascii_isdigit (elector_span_at (*text, 1)) && (elector_span_skip (text, ".") || elector_span_skip (text, ",")))
    take_fraction (text, time);
  if (hour <= 12 && has_meridiem (*text))
    {
      time->usec = time->usec % (12 * G_TIME_SPAN_HOUR) + ((text->start[1] | 0x20) == 'p' ? 12 * G_TIME_SPAN_HOUR : 0);
      text->start += strlen (" AM");
    }
  return TRUE;
}

/* What log viewers put between a date and a time: " ", ", " or " @ ". */
static gboolean
skip_gap (ElectorSpan *text)
{
  elector_span_skip (text, ",");
  if (!elector_span_skip_space (text))
    return FALSE;
  elector_span_skip (text, "@ ");
  return TRUE;
}

/* Adds the date to a time of day. A year of 0 is unknown. */
static gboolean
add_date (ElectorLogTime *time, ElectorLogDate date)
{
  gint64 midnight = 0;

  time->detail = date.year != 0 ? ELECTOR_LOG_TIME_COMPLETE : ELECTOR_LOG_TIME_NO_YEAR;
  if (date.year == 0)
    date.year = ELECTOR_LOG_TIME_PLACEHOLDER_YEAR;
  if (!elector_log_date_to_usec (date, &midnight))
    return FALSE;
  time->usec += midnight - time->offset * G_TIME_SPAN_SECOND;
  return TRUE;
}

/* "2026-12-17T06:21:42.240Z", "2031/02/07 15:44:10", "2026-12-17 06:21:42,240 CET" */
static gboolean
parse_iso (ElectorSpan *text, ElectorLogTime *time)
{
  char separator = elector_span_at (*text, 4);
  ElectorLogDate date = { 0 };

  if ((separator != '-' && separator != '/' && separator != '.') || elector_span_at (*text, 7) != separator
      || !take_number (text, 4, 4, &date.year))
    return FALSE;
  text->start++;
  if (!take_number (text, 2, 2, &date.month))
    return FALSE;
  text->start++;
  if (!take_number (text, 2, 2, &date.day)
      || !(elector_span_skip (text, "T") || elector_span_skip (text, "t") || elector_span_skip (text, "_")
           || skip_gap (text))
      || !take_clock (text, time))
    return FALSE;
  take_zone (text, time);
  return date.year != 0 && add_date (time, date);
}

/* "20261217T062142.240Z" */
static gboolean
parse_iso_basic (ElectorSpan *text, ElectorLogTime *time)
{
  ElectorSpan digits = *text;
  char extended[] = "0000-00-00T00:00:00";

  if (elector_span_at (*text, 8) != 'T' || elector_span_length (*text) < strlen ("20261217T062142"))
    return FALSE;
  for (char *place = extended; *place != '\0'; place++)
    if (*place == '0' || *place == 'T')
      *place = *digits.start++;

  ElectorSpan converted = elector_span (extended, sizeof extended - 1);

  if (!parse_iso (&converted, time) || !elector_span_is_empty (converted))
    return FALSE;
  *text = digits;
  if (elector_span_skip (text, "."))
    take_fraction (text, time);
  take_zone (text, time);
  time->usec -= time->offset * G_TIME_SPAN_SECOND;
  return TRUE;
}

/* "I0417 08:00:01.100000", and glog's "I20310417 08:00:01.100000" */
static gboolean
parse_klog (ElectorSpan *text, ElectorLogTime *time)
{
  char severity = *text->start++;
  ElectorLogDate date = { 0 };

  if (severity != 'I' && severity != 'W' && severity != 'E' && severity != 'F')
    return FALSE;
  if (elector_span_at (*text, 4) != ' ' && !take_number (text, 4, 4, &date.year))
    return FALSE;
  return take_number (text, 2, 2, &date.month) && take_number (text, 2, 2, &date.day) && elector_span_skip (text, " ")
         && take_clock (text, time) && add_date (time, date);
}

static void
take_year (ElectorSpan *text, ElectorLogDate *date)
{
  char after = elector_span_at (*text, 4);

  if ((after == ' ' || after == ',' || after == ':') && take_number (text, 4, 4, &date->year)
      && !elector_span_skip (text, ":"))
    skip_gap (text);
}

/* "Dec 17 06:21:42", "Dec 17, 2026 @ 06:21:42.240", "December 17th 2026, 06:21:42.240" */
static gboolean
parse_month_first (ElectorSpan *text, ElectorLogTime *time)
{
  ElectorSpan month = elector_span_take_word (text);
  ElectorLogDate date = { 0 };

  if (!elector_span_skip_space (text) || !take_number (text, 1, 2, &date.day))
    return FALSE;
  if (!elector_span_skip (text, "th") && !elector_span_skip (text, "st") && !elector_span_skip (text, "nd"))
    elector_span_skip (text, "rd");
  if (!skip_gap (text))
    return FALSE;
  take_year (text, &date);
  if (!take_clock (text, time))
    return FALSE;
  date.month = elector_log_month_from_name (month);
  return add_date (time, date);
}

/* "08 Mar 2031 05:40:10.100", "08 Mar 05:40:10.100", "08-Mar-2031 05:40:10", "08/Mar/2031:05:40:10" */
static gboolean
parse_day_first (ElectorSpan *text, ElectorLogTime *time)
{
  ElectorLogDate date = { 0 };
  ElectorSpan month;
  char separator;

  if (!take_number (text, 1, 2, &date.day))
    return FALSE;
  separator = elector_span_at (*text, 0);
  if (separator != ' ' && separator != '-' && separator != '/')
    return FALSE;
  month = (ElectorSpan) { text->start + 1, text->end };
  month.end = elector_span_find_byte (month, separator);
  if (month.end == NULL)
    return FALSE;
  text->start = month.end + 1;
  elector_span_skip_space (text);
  take_year (text, &date);
  if (!take_clock (text, time))
    return FALSE;
  date.month = elector_log_month_from_name (month);
  return add_date (time, date);
}

/* "17.12.2026 06:21:42". With slashes the order of day and month is unknown, so only the time of day is used. */
static gboolean
parse_year_last (ElectorSpan *text, ElectorLogTime *time)
{
  ElectorLogDate date = { 0 };
  char separator[2] = { 0 };

  if (!take_number (text, 1, 2, &date.day))
    return FALSE;
  separator[0] = elector_span_at (*text, 0);
  if ((!elector_span_skip (text, ".") && !elector_span_skip (text, "/") && !elector_span_skip (text, "-"))
      || !take_number (text, 1, 2, &date.month) || !elector_span_skip (text, separator)
      || !take_number (text, 2, 4, &date.year) || !skip_gap (text) || !take_clock (text, time))
    return FALSE;
  if (separator[0] == '.' && date.year >= 1000)
    return add_date (time, date);
  add_date (time, (ElectorLogDate) { 0, 1, 1 });
  time->detail = ELECTOR_LOG_TIME_OF_DAY;
  return TRUE;
}

/* "Thu 2026-12-17 06:21:42 UTC", "Thu Dec 17 06:21:42.240" */
static gboolean
parse_weekday_first (ElectorSpan *text, ElectorLogTime *time)
{
  static const char *const weekdays[] = { "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun", NULL };

  if (elector_span_at (*text, 3) != ' ' || elector_span_lookup (elector_span (text->start, 3), weekdays) < 0)
    return FALSE;
  text->start += 4;
  return g_ascii_isdigit (elector_span_at (*text, 0)) ? parse_iso (text, time) : parse_month_first (text, time);
}

static gboolean
parse_time_of_day (ElectorSpan *text, ElectorLogTime *time)
{
  /* A fourth group would make it a hardware address. */
  if (!take_clock (text, time) || (elector_span_at (*text, 0) == ':' && g_ascii_isxdigit (elector_span_at (*text, 1))))
    return FALSE;
  add_date (time, (ElectorLogDate) { 0, 1, 1 });
  time->detail = ELECTOR_LOG_TIME_OF_DAY;
  return TRUE;
}

/* Seconds, milliseconds, microseconds or nanoseconds since 1970. The number of digits tells the unit. */
static gboolean
parse_epoch (ElectorSpan *text, ElectorLogTime *time)
{
  ElectorSpan digits = *text;
  gsize n_digits = elector_span_skip_digits (text);
  gboolean has_point = g_ascii_isdigit (elector_span_at (*text, 1)) && elector_span_skip (text, ".");
  gboolean has_exponent = n_digits == 1 && has_point;
  gint64 seconds = 0;

  if (!has_exponent && (n_digits < 10 || n_digits > 19 || n_digits % 3 != 1))
    return FALSE;
  time->resolution = G_USEC_PER_SEC;
  for (int place = 0; place < 10; place++)
    {
      elector_span_skip (&digits, ".");
      seconds = 10 * seconds + (g_ascii_isdigit (elector_span_at (digits, 0)) ? *digits.start++ - '0' : 0);
    }
  take_fraction (&digits, time);
  if (has_point && elector_span_skip (&digits, "."))
    take_fraction (&digits, time);
  *text = digits;
  if (has_exponent)
    {
      int exponent = 0;

      if (!elector_span_skip (text, "e+") && !elector_span_skip (text, "e") && !elector_span_skip (text, "E"))
        return FALSE;
      if (!take_number (text, 1, 2, &exponent) || exponent < 9 || exponent > 18 || exponent % 3 != 0)
        return FALSE;
    }
  /* Floating-point numbers drop trailing zeros, so few decimal places do not mean a coarse clock. */
  if (has_point)
    time->resolution = MIN (time->resolution, 1000);
  time->usec += seconds * G_USEC_PER_SEC;
  time->detail = ELECTOR_LOG_TIME_COMPLETE;
  time->has_zone = TRUE;
  return seconds >= EPOCH_SECONDS_MIN && seconds < EPOCH_SECONDS_MAX && !g_ascii_isalnum (elector_span_at (*text, 0));
}

/* Parses the timestamp at the very start of text. Returns its length, or 0 with a detail of ELECTOR_LOG_TIME_NONE. */
gsize
elector_log_time_parse (const char *text, gsize length, ElectorLogTime *time)
{
  static gboolean (*const parsers[]) (ElectorSpan *, ElectorLogTime *) = {
    parse_iso,         parse_klog,  parse_month_first, parse_day_first, parse_weekday_first,
    parse_time_of_day, parse_epoch, parse_iso_basic,   parse_year_last,
  };
  /* No timestamp is longer, and the bound keeps the search for a month name short. */
  ElectorSpan start = elector_span (text, MIN (length, 64));

  if (length >= strlen ("6:21:42") && (g_ascii_isalnum (*text) || (guchar) *text >= 0x80))
    for (gsize i = 0; i < G_N_ELEMENTS (parsers); i++)
      {
        ElectorSpan rest = start;

        *time = (ElectorLogTime) { 0 };
        if (parsers[i](&rest, time))
          return (gsize) (rest.start - text);
      }
  *time = (ElectorLogTime) { 0 };
  return 0;
}
