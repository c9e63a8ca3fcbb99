/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Tests the life cycle of a child, and programs that misuse their pipes. */

#include "script/host/child-private.h"
#include "script/script-error.h"

#include <errno.h>
#include <fcntl.h>
#include <seccomp.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define HELLO "{\"type\":\"hello\",\"version\":1,\"source\":\"class Node:\\n def start(self): pass\"}"

static ElectorChild *
start_shell (const char *script)
{
  const char *argv[] = { "sh", "-c", script, NULL };
  g_autoptr (GError) error = NULL;
  ElectorChild *child = elector_child_new_command (argv, NULL, &error);

  g_assert_no_error (error);
  return child;
}

static void
assert_reply (ElectorChild *child, const char *request, const char *expected)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *reply = elector_child_ask (child, request, &error);

  g_assert_no_error (error);
  g_assert_cmpstr (reply, ==, expected);
}

static void
assert_message (const GError *error, int code, const char *part)
{
  g_assert_error (error, ELECTOR_SCRIPT_ERROR, code);
  if (strstr (error->message, part) == NULL)
    g_error ("“%s” lacks “%s”", error->message, part);
}

static void
assert_no_children (void)
{
  g_assert_cmpint (waitpid (-1, NULL, WNOHANG), ==, -1);
  g_assert_cmpint (errno, ==, ECHILD);
}

/* Frees the child. */
static void
assert_failure (ElectorChild *child, const char *request, int code, const char *part)
{
  g_autoptr (GError) error = NULL;

  g_assert_null (elector_child_ask (child, request, &error));
  assert_message (error, code, part);
  assert_no_children ();

  g_clear_error (&error);
  g_assert_null (elector_child_ask (child, request, &error));
  g_assert_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_EXITED);
  elector_child_free (child);
}

static void
test_lines (void)
{
  g_autoptr (ElectorChild) child = start_shell ("printf 'one\\r\\n\\nthree\\n'; exec cat");
  g_autofree char *longest = g_strnfill (ELECTOR_CHILD_LINE_MAX, 'x');

  assert_reply (child, "a", "one");
  assert_reply (child, "b", "");
  assert_reply (child, "c", "three");
  g_clear_pointer (&child, elector_child_free);

  /* cat writes before it has read all, so neither side may block. */
  child = start_shell ("exec cat");
  assert_reply (child, longest, longest);
  assert_reply (child, "short", "short");
}

static void
test_exit (void)
{
  g_autofree char *large = g_strnfill (300000, 'x');
  ElectorChild *child = start_shell ("echo last");

  assert_reply (child, "", "last");
  assert_failure (child, "", ELECTOR_SCRIPT_ERROR_EXITED, "status 0");

  /* The request does not fit into the pipe, and nobody reads it. */
  signal (SIGPIPE, SIG_DFL);
  assert_failure (start_shell ("printf 'no\\n  such\\tclass\\n' >&2; exit 3"), large, ELECTOR_SCRIPT_ERROR_EXITED,
                  "status 3 before it replied. It wrote: no such class");
  assert_failure (start_shell ("kill -SEGV $$"), "", ELECTOR_SCRIPT_ERROR_EXITED, "signal 11");
  assert_failure (start_shell ("sleep 1000 & exit 4"), "", ELECTOR_SCRIPT_ERROR_EXITED, "status 4");
  assert_failure (start_shell ("exec sleep 1000 >&-"), "", ELECTOR_SCRIPT_ERROR_EXITED, "closed its standard output");
}

static void
test_floods (void)
{
  g_autoptr (ElectorChild) child = NULL;
  g_autofree char *remarks = NULL;

  assert_failure (start_shell ("yes | tr -d '\\n'"), "", ELECTOR_SCRIPT_ERROR_LIMIT, "longer than 1 MiB");
  assert_failure (start_shell ("printf 'a\\0b\\n'"), "", ELECTOR_SCRIPT_ERROR_REPLY, "NUL");

  child = start_shell ("printf '\\377' >&2; yes | head -c 5000000 >&2; exec cat");
  assert_reply (child, "alive", "alive");
  remarks = elector_child_take_remarks (child);
  g_assert_true (g_utf8_validate (remarks, -1, NULL));
  g_assert_true (g_str_has_prefix (remarks, "\uFFFDy\ny\n"));
  g_assert_cmpuint (strlen (remarks), <, 20000);
}

static ElectorChild *
start_with_limits (const char *script, gint64 cpu_time, gint64 wall_time)
{
  const ElectorChildLimits limits = { .first_cpu_time = cpu_time, .first_wall_time = wall_time };
  ElectorChild *child = start_shell (script);

  elector_child_set_limits (child, &limits);
  return child;
}

static void
test_timeouts (void)
{
  const gint64 brief = 100 * G_TIME_SPAN_MILLISECOND;
  ElectorChild *child;

  assert_failure (start_with_limits ("while :; do :; done", brief, G_TIME_SPAN_HOUR), "", ELECTOR_SCRIPT_ERROR_TIMEOUT,
                  "CPU time");
  assert_failure (start_with_limits ("(while :; do :; done) & wait", brief, G_TIME_SPAN_HOUR), "",
                  ELECTOR_SCRIPT_ERROR_TIMEOUT, "CPU time");
  assert_failure (start_with_limits ("printf unfinished; sleep 1000", G_TIME_SPAN_HOUR, brief), "",
                  ELECTOR_SCRIPT_ERROR_TIMEOUT, "line break");

  /* Waiting, as for a processor on a busy machine, does not count as CPU time. */
  child = start_with_limits ("sleep 0.5; echo late", brief, G_TIME_SPAN_HOUR);
  assert_reply (child, "", "late");
  elector_child_free (child);
}

/* Sleeping stands in for waiting for a processor. */
static void
test_cpu_time_extends_deadline (void)
{
  const char *script = "(ulimit -t 1; while :; do :; done); sleep 2; echo late; sleep 15; echo overdue";
  ElectorChild *child = start_with_limits (script, G_TIME_SPAN_HOUR, 2 * G_TIME_SPAN_SECOND);

  assert_reply (child, "", "late");

  /* The extension is for one reply. The second would arrive within the extension of the first. */
  elector_child_set_limits (child, &(ElectorChildLimits) { .first_cpu_time = G_TIME_SPAN_HOUR, .first_wall_time = 1 });
  assert_failure (child, "", ELECTOR_SCRIPT_ERROR_TIMEOUT, "line break");
}

static void
test_total_memory (void)
{
  /* Each process alone stays below the limit. */
  const char *argv[] = { "sh", "-c", "for i in 1 2 3; do dd if=/dev/zero bs=8M count=1 | sleep 1000 & done; wait",
                         NULL };
  const ElectorSpawnRequest request = { .argv = argv };
  const ElectorChildLimits limits = {
    .first_cpu_time = G_TIME_SPAN_HOUR,
    .first_wall_time = 2 * G_TIME_SPAN_MINUTE,
    .memory = 20 << 20,
    .threads = 100,
  };

  assert_failure (elector_child_start (&request, &limits, NULL), "", ELECTOR_SCRIPT_ERROR_LIMIT, "20 MiB of memory");
}

static guint
count_descriptors (void)
{
  g_autoptr (GDir) entries = g_dir_open ("/proc/self/fd", 0, NULL);
  guint count = 0;

  while (g_dir_read_name (entries) != NULL)
    count++;
  return count;
}

static void
test_descriptors (void)
{
  int inheritable = fcntl (STDOUT_FILENO, F_DUPFD, 40);
  g_autofree char *script = g_strdup_printf ("test -e /proc/self/fd/%d; echo $?", inheritable);
  ElectorChild *child = start_shell (script);
  guint before;

  assert_reply (child, "", "1");
  elector_child_free (child);
  close (inheritable);

  before = count_descriptors ();
  elector_child_free (start_shell ("exec cat"));
  elector_child_free (elector_child_new_python (NULL));
  g_assert_cmpuint (count_descriptors (), ==, before);
  assert_no_children ();
}

/* Waits for a process that this one has inherited as a subreaper. */
static void
assert_killed (const char *pid_text)
{
  pid_t pid = (pid_t) g_ascii_strtoll (pid_text, NULL, 10);
  int status = 0;

  g_assert_cmpint (pid, >, 0);

  /* It is inherited only when its parent has died, which may take a moment. */
  while (waitpid (pid, &status, 0) < 0)
    {
      g_assert_cmpint (kill (pid, 0), ==, 0);
      g_usleep (1000);
    }
  g_assert_true (WIFSIGNALED (status) && WTERMSIG (status) == SIGKILL);
}

static void
test_descendants (void)
{
  const char *scripts[] = { "setsid sleep 20 & sleep 0.1; echo $!; wait", "(sleep 20 & echo $!); exec sleep 20" };

  if (!g_test_subprocess ())
    {
      g_test_trap_subprocess (NULL, 0, G_TEST_SUBPROCESS_INHERIT_STDERR);
      g_test_trap_assert_passed ();
      return;
    }

  prctl (PR_SET_CHILD_SUBREAPER, 1);
  for (gsize i = 0; i < G_N_ELEMENTS (scripts); i++)
    {
      ElectorChild *child = start_shell (scripts[i]);
      g_autofree char *pid = elector_child_ask (child, "", NULL);

      /* A stopped shell cannot reap the process before this one does. */
      kill ((pid_t) elector_process_get_id (elector_child_get_process (child)), SIGSTOP);
      elector_child_free (child);
      assert_killed (pid);
    }
}

static gpointer
start_python (gpointer unused)
{
  return elector_child_new_python (NULL);
}

static void
test_outlives_thread (void)
{
  GThread *threads[3];

  for (gsize i = 0; i < G_N_ELEMENTS (threads); i++)
    threads[i] = g_thread_new ("starter", start_python, NULL);
  for (gsize i = 0; i < G_N_ELEMENTS (threads); i++)
    {
      g_autoptr (ElectorChild) child = g_thread_join (threads[i]);
      g_autofree char *reply = elector_child_ask (child, HELLO, NULL);

      g_assert_nonnull (reply);
      g_assert_true (g_str_has_prefix (reply, "{\"type\":\"hello\""));
    }
}

static void
assert_python_is_unavailable (const char *part)
{
  g_autoptr (GError) error = NULL;

  g_assert_null (elector_child_new_python (&error));
  assert_message (error, ELECTOR_SCRIPT_ERROR_UNAVAILABLE, part);
  assert_no_children ();
}

/* data is the errno with which the kernel answers. With 0, it pretends to accept the filter. */
static void
test_kernel_without_seccomp (gconstpointer data)
{
  const struct scmp_arg_cmp option = { 0, SCMP_CMP_EQ, PR_SET_SECCOMP };
  scmp_filter_ctx filter;

  if (!g_test_subprocess ())
    {
      g_test_trap_subprocess (NULL, 0, G_TEST_SUBPROCESS_INHERIT_STDERR);
      g_test_trap_assert_passed ();
      return;
    }

  filter = seccomp_init (SCMP_ACT_ALLOW);
  seccomp_rule_add_array (filter, SCMP_ACT_ERRNO (GPOINTER_TO_UINT (data)), SCMP_SYS (prctl), 1, &option);
  g_assert_cmpint (seccomp_load (filter), ==, 0);
  seccomp_release (filter);
  assert_python_is_unavailable ("the kernel refuses the seccomp filter");
}

static void
test_missing_programs (void)
{
  const char *argv[] = { "elector-no-such-command", NULL };
  g_autoptr (GError) error = NULL;

  if (!g_test_subprocess ())
    {
      g_test_trap_subprocess (NULL, 0, G_TEST_SUBPROCESS_INHERIT_STDERR);
      g_test_trap_assert_passed ();
      return;
    }

  g_setenv ("ELECTOR_PYTHON", "/nonexistent/python3", TRUE);
  assert_python_is_unavailable ("install Python 3.9");
  g_setenv ("ELECTOR_PYTHON", "false", TRUE);
  assert_python_is_unavailable ("Install the package python3");

  g_assert_null (elector_child_new_command (argv, NULL, &error));
  assert_message (error, ELECTOR_SCRIPT_ERROR_UNAVAILABLE, "There is no command “elector-no-such-command”");
  g_clear_error (&error);

  g_setenv ("PATH", "/nonexistent", TRUE);
  g_assert_false (elector_child_can_isolate (&error));
  assert_message (error, ELECTOR_SCRIPT_ERROR_UNAVAILABLE, "Install the package bubblewrap");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/child/lines", test_lines);
  g_test_add_func ("/child/exit", test_exit);
  g_test_add_func ("/child/floods", test_floods);
  g_test_add_func ("/child/timeouts", test_timeouts);
  g_test_add_func ("/child/cpu-time-extends-deadline", test_cpu_time_extends_deadline);
  g_test_add_func ("/child/total-memory", test_total_memory);
  g_test_add_func ("/child/descriptors", test_descriptors);
  g_test_add_func ("/child/descendants", test_descendants);
  g_test_add_func ("/child/outlives-thread", test_outlives_thread);
  g_test_add_data_func ("/child/seccomp-refused", GUINT_TO_POINTER (EINVAL), test_kernel_without_seccomp);
  g_test_add_data_func ("/child/seccomp-ignored", GUINT_TO_POINTER (0), test_kernel_without_seccomp);
  g_test_add_func ("/child/missing-programs", test_missing_programs);
  return g_test_run ();
}
