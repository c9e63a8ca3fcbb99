/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/time-text.h"

#include "logs/import/lines/log-calendar.h"

#include <glib/gi18n-lib.h>
#include <time.h>

#define MINUTE (60 * ELECTOR_SEC)
#define HOUR (60 * MINUTE)
#define DAY (24 * HOUR)

/* The calendar repeats after this time, which extends it beyond the years that GDate knows. */
#define CALENDAR_CYCLE (146097 * DAY)
#define CALENDAR_CYCLE_YEARS 400

static gint64
floor_divide (gint64 value, gint64 divisor)
{
  return value / divisor - (value % divisor < 0);
}

static struct tm
split (gint64 time)
{
  gint64 midnight = floor_divide (time, DAY) * DAY;
  gint64 n_cycles = floor_divide (midnight, CALENDAR_CYCLE);
  ElectorLogDate date = elector_log_date_from_usec (midnight - n_cycles * CALENDAR_CYCLE);

  return (struct tm) {
    .tm_year = date.year + (int) n_cycles * CALENDAR_CYCLE_YEARS - 1900,
    .tm_mon = date.month - 1,
    .tm_mday = date.day,
    .tm_hour = (int) ((time - midnight) / HOUR),
    .tm_min = (int) ((time - midnight) % HOUR / MINUTE),
    .tm_sec = (int) ((time - midnight) % MINUTE / ELECTOR_SEC),
  };
}

static gboolean
has_stamp (const ElectorCluster *self, ElectorStamp stamp)
{
  return (self->stamp & stamp) != 0;
}

/* Returns "2026-12-26T01:53:26.310Z", in UTC. The zone, the year ("--12-26T…") and the date are left out if the logs do
 * not give them. Returns NULL if they have no timestamps. */
char *
elector_cluster_format_iso_time (const ElectorCluster *self, gint64 time)
{
  struct tm fields = split (time);
  GString *text;

  if (!has_stamp (self, ELECTOR_STAMP_TIME))
    return NULL;
  text = g_string_new (NULL);
  if (has_stamp (self, ELECTOR_STAMP_YEAR))
    g_string_append_printf (text, "%04d-%02d-%02dT", fields.tm_year + 1900, fields.tm_mon + 1, fields.tm_mday);
  else if (has_stamp (self, ELECTOR_STAMP_DATE))
    g_string_append_printf (text, "--%02d-%02dT", fields.tm_mon + 1, fields.tm_mday);
  g_string_append_printf (text, "%02d:%02d:%02d.%03d%s", fields.tm_hour, fields.tm_min, fields.tm_sec,
                          (int) ((time - floor_divide (time, ELECTOR_SEC) * ELECTOR_SEC) / ELECTOR_MSEC),
                          has_stamp (self, ELECTOR_STAMP_ZONE) ? "Z" : "");
  return g_string_free (text, FALSE);
}

/* Returns "01:53:26" or "2026-12-26 01:53:26" in the zone of the logs, or NULL if they have no timestamps. */
char *
elector_cluster_format_time (const ElectorCluster *self, gint64 time, gboolean with_date)
{
  struct tm fields = split (time + self->offset * ELECTOR_SEC);
  GString *text;

  if (!has_stamp (self, ELECTOR_STAMP_TIME))
    return NULL;
  text = g_string_new (NULL);
  if (with_date && has_stamp (self, ELECTOR_STAMP_YEAR))
    g_string_append_printf (text, "%04d-", fields.tm_year + 1900);
  if (with_date && has_stamp (self, ELECTOR_STAMP_DATE))
    g_string_append_printf (text, "%02d-%02d ", fields.tm_mon + 1, fields.tm_mday);
  g_string_append_printf (text, "%02d:%02d:%02d", fields.tm_hour, fields.tm_min, fields.tm_sec);
  return g_string_free (text, FALSE);
}

/* Returns "UTC" or "UTC-04:00", or NULL if the logs name no zone. */
char *
elector_cluster_format_zone (const ElectorCluster *self)
{
  int minutes = ABS (self->offset) / 60;

  if (!has_stamp (self, ELECTOR_STAMP_ZONE))
    return NULL;
  if (self->offset == 0)
    return g_strdup ("UTC");
  return g_strdup_printf ("UTC%c%02d:%02d", self->offset < 0 ? '-' : '+', minutes / 60, minutes % 60);
}

gboolean
elector_cluster_is_same_day (const ElectorCluster *self, gint64 one, gint64 other)
{
  return floor_divide (one + self->offset * ELECTOR_SEC, DAY) == floor_divide (other + self->offset * ELECTOR_SEC, DAY);
}

/* Returns a duration with two or three significant digits: "40 ms", "1.2 s", "24 s", "8.5 min", "4.0 h". */
char *
elector_format_elapsed (ElectorTime duration)
{
  double seconds = (double) duration / ELECTOR_SEC;

  if (duration < 100 * ELECTOR_MSEC)
    return g_strdup_printf (_ ("%.0f ms"), seconds * 1000);
  if (duration < 9950 * ELECTOR_MSEC)
    return g_strdup_printf (_ ("%.1f s"), seconds);
  if (duration < 2 * MINUTE)
    return g_strdup_printf (_ ("%.0f s"), seconds);
  if (duration < HOUR)
    return g_strdup_printf (_ ("%.1f min"), seconds / 60);
  return g_strdup_printf (_ ("%.1f h"), seconds / 3600);
}

/* Like elector_format_elapsed(), but rounds a lower bound down and an upper bound up, so that it remains true. No log
 * dates an event to better than a millisecond, so a lower bound that misses the next digit by that much reaches it. */
char *
elector_format_elapsed_bound (ElectorTime duration, ElectorBound bound)
{
  ElectorTime last_digit = duration < 100 * ELECTOR_MSEC ? ELECTOR_MSEC
                           : duration < 10 * ELECTOR_SEC ? ELECTOR_SEC / 10
                           : duration < 2 * MINUTE       ? ELECTOR_SEC
                           : duration < HOUR             ? MINUTE / 10
                                                         : HOUR / 10;

  if (bound == ELECTOR_BOUND_AT_MOST)
    duration += last_digit - 1;
  if (bound == ELECTOR_BOUND_AT_LEAST && last_digit > ELECTOR_MSEC)
    duration += ELECTOR_MSEC;
  if (bound == ELECTOR_BOUND_AT_MOST || bound == ELECTOR_BOUND_AT_LEAST)
    duration -= duration % last_digit;
  return elector_format_elapsed (duration);
}
