/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Dates, and the names of months and time zones. */

#pragma once

#include "logs/import/lines/log-span.h"

typedef struct
{
  int year;
  int month; /* from 1 */
  int day;   /* from 1 */
} ElectorLogDate;

gboolean elector_log_date_to_usec (ElectorLogDate date, gint64 *usec);
ElectorLogDate elector_log_date_from_usec (gint64 usec);
int elector_log_month_from_name (ElectorSpan name);
gboolean elector_log_zone_from_name (ElectorSpan name, gboolean *is_unique, gint32 *offset);
