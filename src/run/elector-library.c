/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/elector-library.h"

#include "base/error.h"
#include "platform/platform.h"
#include "protocols/bully.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define ENDING ".elector"

/* In the order in which they are listed. */
static const struct
{
  const char *id;
  const char *text;
} tags[] = {
  { "start", N_("Getting Started") },        { "crash", N_("Crashes and Pauses") },
  { "network", N_("Network Faults") }, { "votes", N_("Votes and Terms") },
  { "logs", N_("Log Replication") }, { "rings", N_("Ring Algorithms") },
  { "writes", N_("Writes and Fencing") },  { "systems", N_("Real Systems, Simulated") },
  { "mistake", N_("Bugs") },
};

/* Returns the data folder of the source tree if the program runs from its build folder, or NULL. The path is in a
 * file beside the program, so that an installed program contains no build path. */
static char *
find_uninstalled_datadir (void)
{
  const char *program = elector_platform_get_program ();
  g_autofree char *pointer = program != NULL ? g_strconcat (program, ".datadir", NULL) : NULL;
  char *datadir = NULL;

  return pointer != NULL && g_file_get_contents (pointer, &datadir, NULL, NULL) ? g_strchomp (datadir) : NULL;
}

/* Where things that come with the program are, like "scenarios": below ELECTOR_DATADIR if it is set. Free with
 * g_free(). */
char *
elector_library_get_folder (const char *name)
{
  const char *datadir = g_getenv ("ELECTOR_DATADIR");
  g_autofree char *found = datadir != NULL ? g_strdup (datadir) : find_uninstalled_datadir ();

  if (found == NULL)
    found = elector_platform_find_installed ("share/elector", ELECTOR_PKGDATADIR);
  return g_build_filename (found, name, NULL);
}

static int
compare_ids (gconstpointer a, gconstpointer b)
{
  return strcmp (*(const char *const *) a, *(const char *const *) b);
}

/* The names of all files in such a folder with an ending, without that and sorted. Free with g_strfreev(). */
char **
elector_library_list_files (const char *folder_name, const char *ending)
{
  g_autofree char *folder = elector_library_get_folder (folder_name);

  return elector_library_list_folder (folder, ending);
}

/* Like elector_library_list_files(), for any folder. */
char **
elector_library_list_folder (const char *folder, const char *ending)
{
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();
  const char *name;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    if (g_str_has_suffix (name, ending))
      g_ptr_array_add (ids, g_strndup (name, strlen (name) - strlen (ending)));
  g_ptr_array_sort (ids, compare_ids);
  g_ptr_array_add (ids, NULL);
  return (char **) g_ptr_array_steal (ids, NULL);
}

/* The ids of all scenarios, sorted; empty when there are none. Free with g_strfreev(). */
char **
elector_library_list (void)
{
  return elector_library_list_files ("scenarios", ENDING);
}

GFile *
elector_library_find (const char *id)
{
  g_autofree char *folder = elector_library_get_folder ("scenarios");
  g_autofree char *name = g_strconcat (id, ENDING, NULL);
  g_autofree char *path = g_build_filename (folder, name, NULL);

  if (!elector_platform_is_file_name (id) || !g_file_test (path, G_FILE_TEST_IS_REGULAR))
    return NULL;
  return g_file_new_for_path (path);
}

/* Reads a scenario. Errors: ELECTOR_ERROR, G_IO_ERROR. */
ElectorScenario *
elector_library_load (const char *id, GError **error)
{
  g_autoptr (GFile) file = elector_library_find (id);

  if (file != NULL)
    return elector_scenario_new_from_file (file, error);
  g_set_error (error, ELECTOR_ERROR, ELECTOR_ERROR_SYNTAX, _("there is no scenario “%s”"), id);
  return NULL;
}

/* Where the scenarios with a tag are listed: those with a lower number first. Unknown tags come last. */
guint
elector_library_get_tag_place (const char *tag)
{
  for (guint i = 0; i < G_N_ELEMENTS (tags); i++)
    if (g_str_equal (tags[i].id, tag))
      return i;
  return G_N_ELEMENTS (tags);
}

/* The translated heading of the scenarios with a tag; an unknown one is returned as it is. */
const char *
elector_library_tag_to_text (const char *tag)
{
  guint i = elector_library_get_tag_place (tag);

  return i < G_N_ELEMENTS (tags) ? _(tags[i].text) : tag;
}

/* Returns the run that a user sees first. Its leader timeouts are far apart, so that usually one node notices a crash. */
ElectorScenario *
elector_library_new_opening (void)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, &elector_bully, ELECTOR_STANDARD_NODES);
  parts.config.parameters[BULLY_PARAMETER_LEADER_TIMEOUT] = (ElectorRange) { 500 * ELECTOR_MSEC, 2 * ELECTOR_SEC };
  parts.seed = ELECTOR_OPENING_SEED;
  return elector_scenario_new (&parts);
}
