/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The CPU quota of this process, as cgroups(7) and proc_pid_mountinfo(5) describe it.
 *
 * A container usually sees all cores of its host, and is throttled when its threads together exceed the quota. The
 * quota of each ancestor of the process's cgroup applies too. The controller "cpu" is either in a hierarchy of version
 * 1 or in the one of version 2, and a system may mount both. */

#include "platform/system.h"

#include <string.h>

/* The first fields of a line of mountinfo. Optional fields follow, and then "-", the type, the source and the options.
 */
enum
{
  FIELD_ROOT = 3,
  FIELD_MOUNT_POINT = 4,
  N_FIXED_FIELDS = 6,
  N_FINAL_FIELDS = 3,
};

/* Returns an empty text if the file cannot be read. */
static char *
read_text (const char *folder, const char *name)
{
  g_autofree char *path = g_build_filename (folder, name, NULL);
  char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? text : g_strdup ("");
}

static gboolean
lists_cpu (const char *list)
{
  g_auto (GStrv) items = g_strsplit (list, ",", -1);

  return g_strv_contains ((const char *const *) items, "cpu");
}

/* Returns the process's cgroup in the hierarchy of a version, or NULL. A line is "ID:CONTROLLERS:PATH". */
static char *
find_cgroup (const char *root, guint version)
{
  g_autofree char *text = read_text (root, "proc/self/cgroup");
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) fields = g_strsplit (lines[i], ":", 3);

      if (g_strv_length (fields) == 3 && (version == 1 ? lists_cpu (fields[1]) : g_str_equal (fields[0], "0")))
        return g_strdup (fields[2]);
    }
  return NULL;
}

/* A fraction of a core is dropped, because a thread that is throttled can make a correct program time out. */
static guint
read_quota (const char *folder, guint version)
{
  g_autofree char *text = read_text (folder, version == 1 ? "cpu.cfs_quota_us" : "cpu.max");
  g_autofree char *period_text = version == 1 ? read_text (folder, "cpu.cfs_period_us") : NULL;
  char *rest = NULL;
  gint64 quota = g_ascii_strtoll (text, &rest, 10);
  gint64 period = g_ascii_strtoll (version == 1 ? period_text : rest, NULL, 10);

  /* No limit is "-1" in version 1, and "max" in version 2. */
  if (quota <= 0 || period <= 0)
    return G_MAXUINT;
  return (guint) CLAMP (quota / period, 1, G_MAXUINT);
}

/* A mount shows the part of a hierarchy below mount_root. Returns the path of a cgroup relative to that, or NULL if the
 * cgroup is elsewhere. The path of a cgroup outside the process's cgroup namespace begins with "/..". */
static const char *
find_below (const char *cgroup, const char *mount_root)
{
  gsize length = g_str_equal (mount_root, "/") ? 0 : strlen (mount_root);
  const char *rest = NULL;

  if (strncmp (cgroup, mount_root, length) != 0)
    return NULL;
  rest = cgroup + length;
  if (g_str_equal (rest, "/..") || g_str_has_prefix (rest, "/../"))
    return NULL;
  return *rest == '/' || *rest == '\0' ? rest : NULL;
}

/* Returns the lowest quota on the way from a mount point down to a cgroup. */
static guint
find_lowest_quota (const char *mount_point, const char *relative, guint version)
{
  g_auto (GStrv) names = g_strsplit (relative, "/", -1);
  g_autoptr (GString) folder = g_string_new (mount_point);
  guint lowest = read_quota (folder->str, version);

  for (guint i = 0; names[i] != NULL; i++)
    if (*names[i] != '\0')
      {
        guint quota = read_quota (g_string_append (g_string_append_c (folder, '/'), names[i])->str, version);

        lowest = MIN (lowest, quota);
      }
  return lowest;
}

/* Returns the version of the hierarchy that a line of mountinfo mounts, or 0 if the mount cannot have a CPU quota. */
static guint
get_version (GStrv fields)
{
  guint n = g_strv_length (fields);

  if (n <= N_FIXED_FIELDS + N_FINAL_FIELDS)
    return 0;
  if (g_str_equal (fields[n - N_FINAL_FIELDS], "cgroup2"))
    return 2;
  return g_str_equal (fields[n - N_FINAL_FIELDS], "cgroup") && lists_cpu (fields[n - 1]) ? 1 : 0;
}

static guint
find_quota_in_mount (const char *root, GStrv fields, guint version)
{
  g_autofree char *cgroup = find_cgroup (root, version);
  g_autofree char *mount_root = g_strcompress (fields[FIELD_ROOT]); /* A space is "\040". */
  g_autofree char *mount_point = g_strcompress (fields[FIELD_MOUNT_POINT]);
  g_autofree char *folder = g_build_filename (root, mount_point, NULL);
  const char *relative = cgroup != NULL ? find_below (cgroup, mount_root) : NULL;

  return relative != NULL ? find_lowest_quota (folder, relative, version) : G_MAXUINT;
}

guint
elector_linux_read_cpu_quota (const char *root)
{
  g_autofree char *text = read_text (root, "proc/self/mountinfo");
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);
  guint lowest = G_MAXUINT;

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) fields = g_strsplit (lines[i], " ", -1);
      guint version = get_version (fields);
      guint quota = version != 0 ? find_quota_in_mount (root, fields, version) : G_MAXUINT;

      lowest = MIN (lowest, quota);
    }
  return lowest;
}
