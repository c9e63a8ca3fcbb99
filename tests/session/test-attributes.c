/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Misspelled attributes get a warning, and correct programs get none. */

#include "run/elector-library.h"
#include "script/python-attributes.h"

#include <string.h>

#define HEAD "class Node:\n    def start(self):\n        "

static void
test_warnings (void)
{
  static const char *const cases[][2] = {
    { "self.leeder = 1", "`self.leeder` is set but never read. Did you mean `self.leader`?" },
    { "self.a, self.laeder = 1, 2", "`self.laeder` is set but never read. Did you mean `self.leader`?" },
    { "self.Leader = 1; print(self.Leader)", "Elector reads `self.leader`, which is never set. Is `self.Leader` *" },
    { "if self.leeder == 1: pass", "`self.leeder` is never set. Did you mean `self.leader`?" },
    { "self.brodcast('A')", "`self.brodcast` is never set. Did you mean `self.broadcast`?" },
    { "self.canditate = True", "*Did you mean `self.candidate`?" },
    { "self.count += 1", "`self.count` is never set or defined." },
    { "self.seen[1] = 2", "`self.seen` is never set or defined." },
    { "self.disk.term = 1; print(self.term)", "`self.term` is never set. Did you mean `self.disk.term`?" },
    { "self.disk.epoch = self.disk.epoch; self.disk.epcoh = 1", "*Did you mean `self.disk.epoch`?" },
    /* Only the typo is reported, and it is never recommended. */
    { "self.asking = 1; self.asking = 2; print(self.askng)", "`self.askng` is never set. Did you mean `self.asking`?" },
    { "self.asking = 1; print(self.askng)", "`self.askng` is never set. Did you mean `self.asking`?" },
    { "self.askng = 1; print(self.asking, self.asking)", "`self.askng` is set but never read. * `self.asking`?" },
    { "self.asking = self.asking; self.askng = 1; self.askng = 2; print(self.askng)", NULL },
    { "self.disk.n = 1; self.disk.n = 2; print(self.n)", "`self.n` is never set. Did you mean `self.disk.n`?" },
    { "self.größe = 1; print(self.größe)", NULL },
    { "self.disk.currentTerm = 0; self.disk.currentTerm = 1", "*Name it `self.disk.term`." },
    { "self.term = self.current_term = 0", NULL },
    { "self.vote_term = self.terminated = 0", NULL },
    { "self.unused = 1", NULL },
    { "self.after_same((1, 2), self.start)", NULL },
    { "self.leader = self.leaders = 1; print(f'{self.leaders}')", NULL },
    { "print('self.leeder')  # self.leeder", NULL },
    { "for self.i in [1]: print(self.i)", NULL },
    { "self.n: int = 0; self.n += 1", NULL },
    { "d = self.disk; d.n = 1; print(self.disk.n)", NULL },
    { "setattr(self, 'n', 1); print(self.n)", NULL },
    { "myself.x = myself.y", NULL },
    { "self.later()\n        print(\n    def later(self): pass", NULL },
    { "self.later()\n        '''\n    def later(self): pass\n", NULL },
    { "self.", NULL },
    { "self.disk.", NULL },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *source = g_strconcat (HEAD, cases[i][0], NULL);
      g_autoptr (GArray) warnings = elector_python_attributes_check (source);

      g_test_message ("%s", cases[i][0]);
      g_assert_cmpuint (warnings->len, ==, cases[i][1] != NULL ? 1 : 0);
      if (cases[i][1] == NULL)
        continue;
      g_assert_cmpuint (g_array_index (warnings, ElectorPythonWarning, 0).line, ==, 2);
      g_assert_true (g_pattern_match_simple (cases[i][1], g_array_index (warnings, ElectorPythonWarning, 0).text));
    }
}

/* Returns the number of programs. */
static guint
check_folder (const char *folder)
{
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  const char *name = NULL;
  guint n_programs = 0;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      g_autofree char *source = NULL;
      g_autoptr (GArray) warnings = NULL;

      if (!g_str_has_suffix (name, ".py") || !g_file_get_contents (path, &source, NULL, NULL))
        {
          n_programs += check_folder (path);
          continue;
        }
      warnings = elector_python_attributes_check (source);
      for (guint i = 0; i < warnings->len; i++)
        {
          g_test_message ("%s: %s", path, g_array_index (warnings, ElectorPythonWarning, i).text);
          g_test_fail ();
        }
      n_programs++;
    }
  return n_programs;
}

static void
test_shipped (void)
{
  g_autofree char *algorithms = elector_library_get_folder ("algorithms");
  g_autofree char *assignments = elector_library_get_folder ("assignments");

  g_assert_cmpuint (check_folder (algorithms), >=, 3);
  g_assert_cmpuint (check_folder (assignments), >=, 6);
}

static void
test_list (void)
{
  static const char source[] = "class Node:\n    a = b = 0\n    def start(self):\n        self.c = self.unknown\n"
                               "        self.disk.d = local = 1\n        self.";
  g_auto (GStrv) own = elector_python_attributes_list (source, FALSE);
  g_auto (GStrv) disk = elector_python_attributes_list (source, TRUE);

  g_assert_cmpstrv (own, ((const char *[]) { "a", "b", "c", "start(", NULL }));
  g_assert_cmpstrv (disk, ((const char *[]) { "d", NULL }));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/attributes/warnings", test_warnings);
  g_test_add_func ("/attributes/shipped", test_shipped);
  g_test_add_func ("/attributes/list", test_list);
  return g_test_run ();
}
