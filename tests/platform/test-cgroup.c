/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Tests the CPU quota on imitations of /proc and /sys in a temporary folder. */

#include "platform/system.h"

#define NONE G_MAXUINT

#define DISK "22 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw\n"
#define V2(root, point) DISK "30 22 0:26 " root " " point " rw,nosuid shared:4 master:2 - cgroup2 cgroup2 rw\n"
#define V1(root) \
  V2 ("/", "/cg/unified") \
  "31 22 0:27 " root " /cg/cpuset rw - cgroup cgroup rw,cpuset\n" \
  "32 22 0:28 " root " /cg/cpu rw - cgroup cgroup rw,cpu,cpuacct\n"
#define V1_QUOTA(folder, quota) folder "/cpu.cfs_quota_us=" quota "\n", folder "/cpu.cfs_period_us=50000\n"

typedef struct
{
  const char *name;
  guint expected;
  const char *mounts;
  const char *cgroups;
  const char *files[5]; /* "PATH=TEXT" */
} Case;

static const Case cases[] = {
  { "no-proc", NONE, "", "", { "cg/cpu.max=200000 100000\n" } },
  { "v2/container", 2, V2 ("/", "/cg"), "0::/\n", { "cg/cpu.max=200000 100000\n" } },
  { "v2/no-limit", NONE, V2 ("/", "/cg"), "0::/\n", { "cg/cpu.max=max 100000\n" } },
  { "v2/fraction", 2, V2 ("/", "/cg"), "0::/\n", { "cg/cpu.max=25000 10000\n" } },
  { "v2/less-than-a-core", 1, V2 ("/", "/cg"), "0::/\n", { "cg/cpu.max=1000 100000\n" } },
  { "v2/malformed", NONE, V2 ("/", "/cg") "\n- cgroup2\n", "x\n0::/\n", { "cg/cpu.max=200000 0\n" } },
  { "v2/ancestor", 3, V2 ("/", "/cg"), "0::/a/b/c\n", { "cg/a/cpu.max=3000 1000\n", "cg/a/b/c/cpu.max=8000 1000\n" } },
  { "v2/leaf", 3, V2 ("/", "/cg"), "0::/a/b:c\n", { "cg/a/cpu.max=8000 1000\n", "cg/a/b:c/cpu.max=3000 1000\n" } },
  { "v2/relatives", NONE, V2 ("/", "/cg"), "0::/a\n", { "cg/b/cpu.max=1000 1000\n", "cg/a/b/cpu.max=1000 1000\n" } },
  { "v2/spaces", 4, V2 ("/a\\040b", "/c\\040g"), "0::/a b/c\n", { "c g/c/cpu.max=4000 1000\n" } },
  { "v2/other-subtree", NONE, V2 ("/a", "/cg"), "0::/ab\n", { "cg/cpu.max=1000 1000\n" } },
  { "v2/outside-namespace", NONE, V2 ("/", "/cg"), "0::/../a\n", { "cg/cpu.max=1000 1000\n" } },
  { "v1/container", 2, V1 ("/docker/1"), "2:cpu,cpuacct:/docker/1\n0::/\n", { V1_QUOTA ("cg/cpu", "100000") } },
  { "v1/no-limit", NONE, V1 ("/"), "2:cpu,cpuacct:/\n0::/\n", { V1_QUOTA ("cg/cpu", "-1") } },
  { "v1/ancestor",
    3,
    V1 ("/"),
    "3:cpuset:/other\n2:cpu,cpuacct:/a/b\n0::/\n",
    { V1_QUOTA ("cg/cpu/a", "150000"), V1_QUOTA ("cg/cpu/a/b", "-1") } },
};

static void
write_file (const char *root, const char *name, const char *text)
{
  g_autofree char *path = g_build_filename (root, name, NULL);
  g_autofree char *folder = g_path_get_dirname (path);

  g_assert_cmpint (g_mkdir_with_parents (folder, 0700), ==, 0);
  g_assert_true (elector_platform_replace_file (path, text, FALSE));
}

static void
test_quota (gconstpointer data)
{
  const Case *self = data;
  const char *root = g_get_user_cache_dir ();

  write_file (root, "proc/self/mountinfo", self->mounts);
  write_file (root, "proc/self/cgroup", self->cgroups);
  for (guint i = 0; self->files[i] != NULL; i++)
    {
      g_auto (GStrv) parts = g_strsplit (self->files[i], "=", 2);

      write_file (root, parts[0], parts[1]);
    }
  g_assert_cmpuint (elector_linux_read_cpu_quota (root), ==, self->expected);
}

static void
test_this_process (void)
{
  g_assert_cmpuint (elector_platform_count_cores (), >=, 1);
  g_assert_cmpuint (elector_platform_count_cores (), <=, elector_linux_read_cpu_quota ("/"));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, G_TEST_OPTION_ISOLATE_DIRS, NULL);
  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/cgroup/", cases[i].name, NULL);

      g_test_add_data_func (path, &cases[i], test_quota);
    }
  g_test_add_func ("/cgroup/this-process", test_this_process);
  return g_test_run ();
}
