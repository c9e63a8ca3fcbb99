/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Completes a program's timestamp from the timestamp of the wrapper around its line. */

#include "logs/import/lines/log-calendar.h"
#include "logs/import/lines/log-time.h"

/* Every time zone is a multiple of this from UTC. */
#define ZONE_STEP (15 * G_TIME_SPAN_MINUTE)
#define ZONE_MAX (14 * G_TIME_SPAN_HOUR)

/* The longest plausible delay between a program's timestamp and its wrapper's. */
#define DELAY_MAX (3 * G_TIME_SPAN_MINUTE)

/* Moves a time without a year into the year that puts it next to reference, if there is one. */
static gboolean
move_to_year_of (gint64 *usec, gint64 reference)
{
  ElectorLogDate date = elector_log_date_from_usec (*usec);
  int year = elector_log_date_from_usec (reference).year;

  for (date.year = year - 1; date.year <= year + 1; date.year++)
    {
      gint64 moved = 0;

      if (!elector_log_date_to_usec (date, &moved))
        continue;
      moved += *usec % G_TIME_SPAN_DAY;
      if (ABS (moved - reference) <= 2 * G_TIME_SPAN_DAY)
        {
          *usec = moved;
          return TRUE;
        }
    }
  return FALSE;
}

static gint64
round_to (gint64 value, gint64 step)
{
  return (value + (value < 0 ? -step : step) / 2) / step * step;
}

static void
complete_date (ElectorLogTime *time, const ElectorLogTime *wrapper)
{
  gint64 local = wrapper->usec + wrapper->offset * G_TIME_SPAN_SECOND;

  if (time->detail >= wrapper->detail)
    return;
  if (time->detail == ELECTOR_LOG_TIME_OF_DAY)
    time->usec += round_to (local - time->usec, G_TIME_SPAN_DAY);
  else if (!move_to_year_of (&time->usec, local))
    return;
  time->detail = wrapper->detail;
}

/* Fills in the year, date, zone and fraction of a second that time lacks, as far as wrapper agrees with the rest. */
void
elector_log_time_complete (ElectorLogTime *time, const ElectorLogTime *wrapper)
{
  gint64 reference = wrapper->usec;

  if (wrapper->detail == ELECTOR_LOG_TIME_NONE)
    return;
  if (time->detail == ELECTOR_LOG_TIME_NONE)
    {
      *time = *wrapper;
      return;
    }
  complete_date (time, wrapper);
  if (time->detail > wrapper->detail && wrapper->detail == ELECTOR_LOG_TIME_NO_YEAR)
    move_to_year_of (&reference, time->usec);

  gint64 zone = round_to (time->usec - reference, ZONE_STEP);
  gint64 delay = reference + zone - time->usec;

  if (ABS (zone) > ZONE_MAX || ABS (delay) > DELAY_MAX || (time->has_zone && wrapper->has_zone && zone != 0))
    return;
  if (!time->has_zone && wrapper->has_zone)
    {
      time->usec -= zone;
      time->offset = (gint32) (zone / G_TIME_SPAN_SECOND);
      time->has_zone = TRUE;
    }
  if (time->resolution == G_USEC_PER_SEC && wrapper->resolution < G_USEC_PER_SEC && delay >= 0
      && delay < G_USEC_PER_SEC)
    {
      time->usec += delay;
      time->resolution = wrapper->resolution;
    }
}
