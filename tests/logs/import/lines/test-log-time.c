/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lines-fixture.h"

#include <string.h>

static void
assert_time (const char *text, const char *expected)
{
  g_autofree char *line = g_strconcat (text, " message", NULL);
  ElectorLogTime time;
  gsize length = elector_log_time_parse (line, strlen (line), &time);
  g_autofree char *found = format_time (&time);

  g_assert_cmpstr (found, ==, expected);
  g_assert_cmpuint (length, ==, time.detail != ELECTOR_LOG_TIME_NONE ? strlen (text) : 0);
}

static void
assert_time_before (const char *text, const char *rest, const char *expected)
{
  g_autofree char *line = g_strconcat (text, rest, NULL);
  g_autofree char *found = NULL;
  ElectorLogTime time;

  g_assert_cmpuint (elector_log_time_parse (line, strlen (line), &time), ==, strlen (text));
  found = format_time (&time);
  g_assert_cmpstr (found, ==, expected);
}

static void
test_dates (void)
{
  assert_time_before ("Dec 17, 2026 12:21:42 AM", "I1217 05:21:42.240000", "2026-12-17 00:21:42");
  assert_time_before ("Dec 17, 2026 6:21:42 PM", "time=", "2026-12-17 18:21:42");
  assert_time_before ("Dec 17, 2026 12:21:42", " AMQP is up", "2026-12-17 12:21:42");
  assert_time_before ("Dec 17, 2026 12:21:42", " amber", "2026-12-17 12:21:42");
  assert_time ("2026-12-17T06:21:42Z", "2026-12-17 06:21:42Z");
  assert_time ("2026-12-17T06:21:42.123456789Z", "2026-12-17 06:21:42.123456Z");
  assert_time ("2026-12-17T06:21:42.240-04:00", "2026-12-17 10:21:42.240Z");
  assert_time ("2026-12-17T06:21:42.240+0530", "2026-12-17 00:51:42.240Z");
  assert_time ("20261217T062142.5+0100", "2026-12-17 05:21:42.5Z");
  assert_time ("2026-12-17 06:21:42,240", "2026-12-17 06:21:42.240");
  assert_time ("2031/02/07 15:44:10", "2031-02-07 15:44:10");
  assert_time ("2026-07-17 06:21:42.240 CEST", "2026-07-17 04:21:42.240Z");
  assert_time ("2026-12-17 06:21:42.240 +03", "2026-12-17 03:21:42.240Z");
  assert_time ("2026-12-17 06:21:42.240 IST", "2026-12-17 06:21:42.240");
  assert_time ("Thu 2026-12-17 06:21:42 UTC", "2026-12-17 06:21:42Z");
  assert_time ("08 Mar 2031 05:40:10.100", "2031-03-08 05:40:10.100");
  assert_time ("Dec 17, 2026 @ 06:21:42.240", "2026-12-17 06:21:42.240");
  assert_time ("Dec 17, 2026 6:21:42 PM", "2026-12-17 18:21:42");
}

static void
test_incomplete (void)
{
  assert_time ("I0417 08:00:01.100000", "04-17 08:00:01.100000");
  assert_time ("Feb 29 06:21:42", "02-29 06:21:42");
  assert_time ("Dez  7 06:21:42.992000", "12-07 06:21:42.992000");
  assert_time ("Mär 07 06:21:42", "03-07 06:21:42");
  assert_time ("juil. 07 06:21:42", "07-07 06:21:42");
  assert_time ("11月 07 06:21:42", "11-07 06:21:42");
  assert_time ("08 Mar 05:40:10.100", "03-08 05:40:10.100");
  assert_time ("06:21:42.240", "06:21:42.240");
}

static void
test_epoch (void)
{
  assert_time ("1797488501", "2026-12-17 06:21:41Z");
  assert_time ("1797488501.9", "2026-12-17 06:21:41.900Z");
  assert_time ("1797488501992", "2026-12-17 06:21:41.992Z");
  assert_time ("1797488501992.123", "2026-12-17 06:21:41.992123Z");
  assert_time ("1797488501992123456", "2026-12-17 06:21:41.992123Z");
  assert_time ("1.797488501992123e+09", "2026-12-17 06:21:41.992123Z");
  assert_time ("1.7974885e+09", "2026-12-17 06:21:40.000Z");
}

static void
test_invalid (void)
{
  static const char *const texts[] = {
    "",         "2026-02-29 06:21:42", "2026-13-01 06:21:42", "2026-12-17 24:00:00", "2026-12-17", "Foo 17 06:21:42",
    "12345678", "9691878160762912",    "1797488501992abc",    "02:42:10:11:00:02",   "1.5e300",    "I1340 08:00:01",
  };

  for (gsize i = 0; i < G_N_ELEMENTS (texts); i++)
    assert_time (texts[i], "none");
}

static void
test_against_glib (void)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (1);

  for (int i = 0; i < 2000; i++)
    {
      gint32 offset = 900 * g_rand_int_range (random, -48, 57);
      g_autoptr (GTimeZone) zone = g_time_zone_new_offset (offset);
      g_autoptr (GDateTime) utc = g_date_time_new_from_unix_utc (g_rand_int (random));
      g_autoptr (GDateTime) local = g_date_time_to_timezone (utc, zone);
      g_autofree char *text = g_date_time_format (local, "%FT%T%:z");
      ElectorLogTime time;

      g_assert_cmpuint (elector_log_time_parse (text, strlen (text), &time), ==, strlen (text));
      g_assert_cmpint (time.usec, ==, g_date_time_to_unix (utc) * G_USEC_PER_SEC);
      g_assert_cmpint (time.offset, ==, offset);
    }
}

static void
assert_completed (const char *own, const char *outer, const char *expected)
{
  ElectorLogTime time;
  ElectorLogTime wrapper;

  elector_log_time_parse (own, strlen (own), &time);
  elector_log_time_parse (outer, strlen (outer), &wrapper);
  elector_log_time_complete (&time, &wrapper);

  g_autofree char *found = format_time (&time);

  g_assert_cmpstr (found, ==, expected);
}

static void
test_complete (void)
{
  assert_completed ("", "Dec 17 06:21:42", "12-17 06:21:42");
  assert_completed ("I1217 08:21:42.240000", "2026-12-17T06:21:42.250Z", "2026-12-17 06:21:42.240000Z");
  assert_completed ("I1231 23:59:59.999000", "2027-01-01T00:00:00.001Z", "2026-12-31 23:59:59.999000Z");
  assert_completed ("I0101 08:30:00.000000", "2026-12-31T23:30:00.001Z", "2026-12-31 23:30:00.000000Z");
  assert_completed ("23:59:59.900", "2026-12-18T00:00:00.001Z", "2026-12-17 23:59:59.900Z");
  assert_completed ("2026/12/17 06:21:42", "2026-12-17T06:21:42.250Z", "2026-12-17 06:21:42.250Z");
  assert_completed ("2026/12/17 06:21:42", "Dec 17 06:21:42.250000", "2026-12-17 06:21:42.250000");
}

static void
test_complete_unsound (void)
{
  assert_completed ("I1217 06:21:42.240000", "Dec 17 06:21:42", "12-17 06:21:42.240000");
  assert_completed ("I0601 06:21:42.240000", "2026-12-17T06:21:42Z", "06-01 06:21:42.240000");
  assert_completed ("2026/12/17 06:21:42", "2026-12-17T06:21:43.250Z", "2026-12-17 06:21:42Z");
  assert_completed ("2026/12/17 06:21:42", "2026-12-17T06:29:42.250Z", "2026-12-17 06:21:42");
  assert_completed ("2026-12-17T06:21:42Z", "2026-12-17T07:21:42.250Z", "2026-12-17 06:21:42Z");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/log-time/dates", test_dates);
  g_test_add_func ("/log-time/incomplete", test_incomplete);
  g_test_add_func ("/log-time/epoch", test_epoch);
  g_test_add_func ("/log-time/invalid", test_invalid);
  g_test_add_func ("/log-time/against-glib", test_against_glib);
  g_test_add_func ("/log-time/complete", test_complete);
  g_test_add_func ("/log-time/complete-unsound", test_complete_unsound);
  return g_test_run ();
}
