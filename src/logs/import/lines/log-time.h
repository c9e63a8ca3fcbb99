/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Timestamps as logs write them, which may lack the zone, the year or the whole date. */

#pragma once

#include <glib.h>

/* A timestamp without a year is placed in this year, a leap year. One without a date is placed on its first day. */
#define ELECTOR_LOG_TIME_PLACEHOLDER_YEAR 2000

typedef enum
{
  ELECTOR_LOG_TIME_NONE,     /* the record has no timestamp */
  ELECTOR_LOG_TIME_OF_DAY,   /* "06:21:42" */
  ELECTOR_LOG_TIME_NO_YEAR,  /* "Dec 17 06:21:42", "I1217 06:21:42.240000" */
  ELECTOR_LOG_TIME_COMPLETE, /* date and time */
} ElectorLogTimeDetail;

typedef struct
{
  ElectorLogTimeDetail detail;
  gint64 usec;       /* since 1970, in UTC; a timestamp without a zone is read as UTC */
  gint32 resolution; /* in microseconds: 1000000 for whole seconds, 1000 for milliseconds, and so on */
  gint32 offset;     /* of its zone from UTC, in seconds */
  gboolean has_zone;
} ElectorLogTime;

gsize elector_log_time_parse (const char *text, gsize length, ElectorLogTime *time);
void elector_log_time_complete (ElectorLogTime *time, const ElectorLogTime *wrapper);
