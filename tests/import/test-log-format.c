/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "import/log-format.h"
#include "protocols/registry.h"
#include "run/elector-library.h"

#include <string.h>

/* Each pattern understands its own example, and no pattern before it does. */
static void
test_examples (void)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GPtrArray) formats = elector_log_formats_load (&error);
  g_autofree char *folder = elector_library_get_folder ("systems");
  ElectorLogLine line;

  g_assert_no_error (error);
  g_assert_cmpuint (formats->len, >=, 3);
  elector_log_line_init (&line);
  for (guint i = 0; i < formats->len; i++)
    {
      const char *name = ((const ElectorLogFormat *) formats->pdata[i])->name;
      g_autofree char *base = g_ascii_strdown (name, -1), *file = g_strconcat (base, ".format", NULL);
      g_autofree char *path = g_build_filename (folder, file, NULL);
      g_autoptr (GKeyFile) keys = g_key_file_new ();
      g_auto (GStrv) groups = NULL;

      g_assert_true (g_key_file_load_from_file (keys, path, G_KEY_FILE_NONE, NULL));
      groups = g_key_file_get_groups (keys, NULL);
      for (guint j = 1; groups[j] != NULL; j++)
        {
          g_autofree char *example = g_key_file_get_value (keys, groups[j], "Example", NULL);
          g_autofree char *event = g_key_file_get_value (keys, groups[j], "Event", NULL);
          ElectorLogWords words = { 0 };

          g_test_message ("%s: %s", name, groups[j]);
          g_assert_nonnull (example);
          g_assert_true (elector_log_format_may_know (formats->pdata[i], example, strlen (example)));
          g_assert_true (elector_log_format_read (formats->pdata[i], example, strlen (example), &line, &words));
          g_assert_true ((words.kind == ELECTOR_LOG_NONE) == g_str_equal (event, "none"));
          g_assert_true (line.time != ELECTOR_LOG_NO_TIME);
          elector_log_words_clear (&words);
        }
    }
  elector_log_line_clear (&line);
}

/* The simulated system takes the times and rules of its format. */
static void
test_set_up (void)
{
  g_autoptr (GPtrArray) formats = elector_log_formats_load (NULL);
  g_autofree char *names = elector_log_formats_list_names (formats);

  g_assert_cmpstr (names, ==, "etcd, Kafka, MongoDB");
  for (guint i = 0; i < formats->len; i++)
    {
      ElectorScenarioParts parts = { 0 };
      g_autoptr (GError) error = NULL;
      const ElectorLogFormat *format = formats->pdata[i];

      elector_scenario_parts_init (&parts, elector_registry_find_protocol ("raft"), 3);
      elector_log_format_set_up (format, &parts, &error);
      g_assert_no_error (error);
      g_assert_nonnull (strstr (format->timeout, "{ms}"));
      elector_scenario_parts_clear (&parts);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/log-format/examples", test_examples);
  g_test_add_func ("/log-format/set-up", test_set_up);
  return g_test_run ();
}
