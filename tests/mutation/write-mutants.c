/* SPDX-License-Identifier: GPL-3.0-or-later */

/* write-mutants PROGRAM.py [FOLDER]: prints the number, operator, line and key of each mutant, separated by tabs, and
 * writes it to FOLDER/mutant-NUMBER.py. */

#include "mutation/mutant.h"
#include "script/script.h"

#include <stdio.h>

static gboolean
write_mutants (const char *program, const char *folder, GError **error)
{
  g_autofree char *source = elector_script_read_source (program, error);
  g_autoptr (GPtrArray) mutants = source != NULL ? elector_mutants_new (program, source, error) : NULL;

  if (mutants == NULL)
    return FALSE;
  if (folder != NULL)
    g_mkdir_with_parents (folder, 0777);
  for (guint i = 0; i < mutants->len; i++)
    {
      const ElectorMutant *mutant = mutants->pdata[i];
      g_autofree char *path = folder != NULL ? g_strdup_printf ("%s/mutant-%u.py", folder, mutant->number) : NULL;

      if (path != NULL && !g_file_set_contents (path, mutant->source, -1, error))
        return FALSE;
      printf ("%u\t%s\t%u\t%s\n", mutant->number, mutant->operator_id, mutant->line, mutant->key);
    }
  return TRUE;
}

int
main (int argc, char **argv)
{
  g_autoptr (GError) error = NULL;

  if (argc >= 2 && argc <= 3 && write_mutants (argv[1], argv[2], &error))
    return 0;
  g_printerr ("%s\n", error != NULL ? error->message : "Usage: write-mutants PROGRAM.py [FOLDER]");
  return 2;
}
