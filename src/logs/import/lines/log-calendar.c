/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-calendar.h"

/* GDate's number for 1970-01-01. */
#define EPOCH_DAY 719163

#define AMBIGUOUS G_MININT

/* Abbreviations in English, German, French, Spanish, Italian, Portuguese, Dutch, Swedish, Polish and Russian. */
static const char *const month_names[12][11] = {
  { "jan", "january", "janv", "ene", "gen", "sty", "янв", "jän" },
  { "feb", "february", "févr", "fév", "fev", "lut", "фев" },
  { "mar", "march", "mär", "märz", "mrz", "mars", "mrt", "мар" },
  { "apr", "april", "avr", "avril", "abr", "kwi", "апр" },
  { "may", "mai", "mag", "mei", "maj", "мая", "май" },
  { "jun", "june", "juni", "juin", "giu", "cze", "июн" },
  { "jul", "july", "juli", "juil", "lug", "lip", "июл" },
  { "aug", "august", "août", "ago", "sie", "авг" },
  { "sep", "september", "sept", "set", "wrz", "сен" },
  { "oct", "october", "okt", "ott", "out", "paź", "окт" },
  { "nov", "november", "lis", "ноя" },
  { "dec", "december", "dez", "déc", "dic", "gru", "дек" },
};

static const struct
{
  const char *name;
  int minutes;
} zones[] = {
  { "UTC", 0 },         { "GMT", 0 },         { "WET", 0 },         { "WEST", 60 },  { "CET", 60 },   { "CEST", 120 },
  { "EET", 120 },       { "EEST", 180 },      { "SAST", 120 },      { "MSK", 180 },  { "WIB", 420 },  { "HKT", 480 },
  { "SGT", 480 },       { "AWST", 480 },      { "JST", 540 },       { "KST", 540 },  { "ACST", 570 }, { "ACDT", 630 },
  { "AEST", 600 },      { "AEDT", 660 },      { "NZST", 720 },      { "NZDT", 780 }, { "EDT", -240 }, { "EST", -300 },
  { "CDT", -300 },      { "MDT", -360 },      { "MST", -420 },      { "PDT", -420 }, { "PST", -480 }, { "BST", 60 },
  { "CST", AMBIGUOUS }, { "IST", AMBIGUOUS }, { "AST", AMBIGUOUS },
};

/* Computes the start of a day. Returns FALSE if there is no such day. */
gboolean
elector_log_date_to_usec (ElectorLogDate date, gint64 *usec)
{
  GDate day;

  if (date.year < 1900 || date.year > 9998 || !g_date_valid_dmy (date.day, date.month, date.year))
    return FALSE;
  g_date_clear (&day, 1);
  g_date_set_dmy (&day, date.day, date.month, date.year);
  *usec = ((gint64) g_date_get_julian (&day) - EPOCH_DAY) * G_TIME_SPAN_DAY;
  return TRUE;
}

ElectorLogDate
elector_log_date_from_usec (gint64 usec)
{
  GDate day;

  g_date_clear (&day, 1);
  g_date_set_julian (&day, (guint32) ((usec + EPOCH_DAY * G_TIME_SPAN_DAY) / G_TIME_SPAN_DAY));
  return (ElectorLogDate) { g_date_get_year (&day), g_date_get_month (&day), g_date_get_day (&day) };
}

/* Returns the month from 1 to 12, or 0. */
int
elector_log_month_from_name (ElectorSpan name)
{
  ElectorSpan suffix = name;
  gsize digits = elector_span_skip_digits (&suffix);

  if ((digits == 1 || digits == 2) && (elector_span_is (suffix, "月") || elector_span_is (suffix, "월")))
    return (int) g_ascii_strtoll (name.start, NULL, 10);
  if (!elector_span_is_empty (name) && name.end[-1] == '.')
    name.end--;
  for (int i = 0; i < 12; i++)
    if (elector_span_lookup (name, month_names[i]) >= 0)
      return i + 1;
  return 0;
}

/* Returns whether name abbreviates a time zone. offset, in seconds, is set only if the abbreviation is unique. */
gboolean
elector_log_zone_from_name (ElectorSpan name, gboolean *is_unique, gint32 *offset)
{
  for (gsize i = 0; i < G_N_ELEMENTS (zones); i++)
    if (elector_span_at (name, 0) == zones[i].name[0] && elector_span_is (name, zones[i].name))
      {
        *is_unique = zones[i].minutes != AMBIGUOUS;
        if (*is_unique)
          *offset = 60 * zones[i].minutes;
        return TRUE;
      }
  return FALSE;
}
