/* SPDX-License-Identifier: GPL-3.0-or-later */

/* read-lines FORMAT LOG prints how a format reads each line of a log, as tab-separated NAME=VALUE pairs: the pattern,
 * the groups that took part in its match, and the reason. A line that no pattern matches yields "unknown=" if it is
 * about elections, and an empty line otherwise. */

#include "logs/import/lines/log-entry.h"
#include "logs/import/log-match.h"

#include <string.h>

static void
print_match (const ElectorPattern *pattern, const GMatchInfo *info)
{
  ElectorLogContents contents;
  const ElectorLogMatch match = { .pattern = pattern, .info = info, .contents = &contents };
  ElectorFact fact = { 0 };

  elector_log_contents_init (&contents);
  g_print ("pattern=%s", pattern->name);
  for (guint i = 0; i < ELECTOR_N_CAPTURES; i++)
    {
      const char *text;
      gsize length;

      if (i != ELECTOR_CAPTURE_REASON && elector_log_match_get_text (&match, (ElectorCapture) i, &text, &length))
        g_print ("\t%s=%.*s", elector_capture_get_name ((ElectorCapture) i),
                 i < ELECTOR_CAPTURE_FLAGS ? (int) length : 0, text);
    }
  elector_log_match_fill_fact (&match, &fact);
  g_assert_true (elector_log_match_store_reason (&match, &fact, NULL));
  if (fact.reason != 0)
    {
      g_autofree char *reason = elector_text_store_get (contents.texts, fact.reason);

      g_print ("\treason=%s", g_strdelimit (reason, "\t", ' '));
    }
  elector_log_contents_clear (&contents);
}

static void
print_reading (const ElectorLogSystem *system, const char *line, const char *text)
{
  for (guint i = 0; i < system->patterns->len; i++)
    {
      const ElectorPattern *pattern = system->patterns->pdata[i];
      g_autoptr (GMatchInfo) info = NULL;

      if (strstr (line, pattern->literal) != NULL && g_regex_match (pattern->regex, text, 0, &info))
        {
          print_match (pattern, info);
          return;
        }
    }
  if (system->topic != NULL && g_regex_match (system->topic, text, 0, NULL))
    g_print ("unknown=");
}

int
main (int argc, char **argv)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorLogSystem) system = NULL;
  g_autofree char *log = NULL;
  g_auto (GStrv) lines = NULL;
  ElectorLogEntry entry;

  g_assert_cmpint (argc, ==, 3);
  system = elector_log_system_load (argv[1], &error);
  g_assert_no_error (error);
  g_assert_true (g_file_get_contents (argv[2], &log, NULL, NULL));
  lines = g_strsplit (log, "\n", -1);
  elector_log_entry_init (&entry);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      gsize length = strlen (lines[i]);
      const ElectorLogRecord record = {
        .number = i + 1, .raw = lines[i], .raw_length = length, .content = lines[i], .content_length = length
      };

      elector_log_entry_parse (&entry, &record);
      print_reading (system, lines[i], entry.text->str);
      g_print ("\n");
    }
  elector_log_entry_clear (&entry);
  return 0;
}
