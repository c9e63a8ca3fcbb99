/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/host/child-private.h"

#include "script/host/usage.h"
#include "script/host/watchdog.h"
#include "script/script-error.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define REMARKS_MAX 16384 /* in bytes */
#define CHUNK_SIZE 65536

/* While a reply is outstanding, the process is checked at this interval. A quick reply costs no check. */
#define CHECK_INTERVAL (20 * G_TIME_SPAN_MILLISECOND)

/* So much of its standard error is quoted when a process exits, in characters. */
#define LAST_WORDS_MAX 400

/* How long a process that has closed its output gets to exit, so that its exit status can be reported. */
#define EXIT_GRACE G_TIME_SPAN_SECOND

struct ElectorChild
{
  ElectorSpawned process; /* The pid is 0 once it has been reaped, and a descriptor is -1 once it is closed. */
  ElectorChildLimits limits;
  gboolean has_replied;
  gint64 cpu_time;           /* once it has ended */
  ElectorWatchdog *watchdog; /* or NULL */
  GString *output;           /* what has been read, but not yet returned */
  GString *remarks;
};

/* The time that one reply has taken so far. */
typedef struct
{
  gint64 last_tick;
  gint64 wall_time;
  gint64 cpu_time_at_start; /* -1 before the first check */
  gint64 time_without_output;
} Wait;

static void
close_fd (int *fd)
{
  if (*fd >= 0)
    close (*fd);
  *fd = -1;
}

/* Reads once, and keeps as much as fits within limit. Returns whether there may be more to read at once. */
static gboolean
read_chunk (int *fd, GString *buffer, gsize limit)
{
  char chunk[CHUNK_SIZE];
  gssize size;

  if (*fd < 0)
    return FALSE;

  size = read (*fd, chunk, sizeof chunk);
  if (size > 0 && buffer->len < limit)
    g_string_append_len (buffer, chunk, (gssize) MIN ((gsize) size, limit - buffer->len));
  else if (size == 0 || (size < 0 && errno != EAGAIN && errno != EINTR))
    close_fd (fd);
  return size == sizeof chunk;
}

static void
read_remarks (ElectorChild *self)
{
  read_chunk (&self->process.errors, self->remarks, REMARKS_MAX);
}

/* Kills and reaps the process, and returns its wait status. */
static int
stop (ElectorChild *self)
{
  g_autoptr (GArray) pids = NULL;
  int status = 0;

  if (self->process.pid == 0)
    return 0;

  g_clear_pointer (&self->watchdog, elector_watchdog_free);

  /* The process group misses descendants that have left it, and the tree misses orphans. */
  pids = g_array_new (FALSE, FALSE, sizeof (GPid));
  self->cpu_time = elector_usage_measure (self->process.pid, pids).cpu_time;
  kill (-self->process.pid, SIGKILL);
  for (guint i = 0; i < pids->len; i++)
    kill (g_array_index (pids, GPid, i), SIGKILL);
  while (waitpid (self->process.pid, &status, 0) < 0 && errno == EINTR)
    continue;
  self->process.pid = 0;

  read_remarks (self);
  close_fd (&self->process.input);
  close_fd (&self->process.input_reader);
  close_fd (&self->process.output);
  close_fd (&self->process.errors);
  return status;
}

static gboolean
has_exited (ElectorChild *self)
{
  siginfo_t info = { 0 };

  return waitid (P_PID, self->process.pid, &info, WEXITED | WNOHANG | WNOWAIT) < 0 ? errno == ECHILD : info.si_pid != 0;
}

/* Returns the start of the remarks on one line, because compilers and runtimes say there what is wrong; or "". */
static char *
format_last_words (ElectorChild *self)
{
  g_autofree char *text = g_utf8_make_valid (self->remarks->str, (gssize) self->remarks->len);
  g_autoptr (GString) line = g_string_new (NULL);
  const char *start = g_strstrip (text);

  /* The JVM announces the options that the sandbox gives it. */
  if (g_str_has_prefix (start, "Picked up JAVA_TOOL_OPTIONS"))
    start += strcspn (start, "\n");
  if (*start == '\0')
    return g_strdup ("");

  for (const char *at = start; *at != '\0'; at++)
    if (*at != ' ' && !g_ascii_iscntrl (*at))
      g_string_append_c (line, *at);
    else if (line->len > 0 && line->str[line->len - 1] != ' ')
      g_string_append_c (line, ' ');
  if (g_utf8_strlen (line->str, -1) > LAST_WORDS_MAX)
    g_string_append (g_string_truncate (line, g_utf8_offset_to_pointer (line->str, LAST_WORDS_MAX) - line->str), "…");
  return g_strdup_printf (_ (" It wrote: %s"), line->str);
}

static void
report_exit (ElectorChild *self, GError **error)
{
  g_autofree char *last_words = NULL;
  int status;

  if (self->watchdog != NULL && !elector_watchdog_check (self->watchdog, error))
    return;

  status = stop (self);
  last_words = format_last_words (self);
  if (WIFSIGNALED (status))
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_EXITED,
                 _ ("The program was killed by signal %d (%s) before it replied.%s"), WTERMSIG (status),
                 g_strsignal (WTERMSIG (status)), last_words);
  else
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_EXITED,
                 _ ("The program exited with status %d before it replied.%s"), WEXITSTATUS (status), last_words);
}

/* Returns FALSE if the reply is overdue. */
static gboolean
check_time (ElectorChild *self, Wait *wait, GError **error)
{
  gint64 cpu_limit = self->has_replied ? self->limits.cpu_time : self->limits.first_cpu_time;
  gint64 wall_limit = self->has_replied ? self->limits.wall_time : self->limits.first_wall_time;
  gint64 now = g_get_monotonic_time ();
  ElectorUsage usage = elector_usage_measure (self->process.pid, NULL);

  /* A long gap means that Elector itself was stopped or starved, which is not the program's fault. */
  gint64 elapsed = MIN (now - wait->last_tick, 5 * CHECK_INTERVAL);

  wait->last_tick = now;
  wait->wall_time += elapsed;
  if (self->process.output < 0)
    wait->time_without_output += elapsed;
  if (wait->cpu_time_at_start < 0)
    wait->cpu_time_at_start = usage.cpu_time;

  if (usage.cpu_time - wait->cpu_time_at_start > cpu_limit)
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_TIMEOUT,
                 _ ("The program did not reply within %g s of CPU time. Look for an endless loop."),
                 (double) cpu_limit / G_USEC_PER_SEC);
  else if (wait->wall_time > wall_limit)
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_TIMEOUT,
                 _ ("The program did not reply within %g s. It must end each reply with a line break, and flush it."),
                 (double) wall_limit / G_USEC_PER_SEC);
  else if (wait->time_without_output > EXIT_GRACE)
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_EXITED,
                 _ ("The program closed its standard output before it replied."));
  else
    return TRUE;

  return FALSE;
}

static char *
take_line (ElectorChild *self, gsize length, GError **error)
{
  char *line;

  if (memchr (self->output->str, '\0', length) != NULL)
    {
      g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY, _ ("The reply contains a NUL byte."));
      return NULL;
    }

  line = g_strndup (self->output->str, length > 0 && self->output->str[length - 1] == '\r' ? length - 1 : length);
  g_string_erase (self->output, 0, (gssize) length + 1);
  self->has_replied = TRUE;
  return line;
}

/* What is still to be written. */
typedef struct
{
  const char *data;
  gsize size;
} Unsent;

/* Writes, and returns the next line. The last reply is returned only once everything is written. */
static char *
exchange (ElectorChild *self, Unsent *unsent, gboolean is_last, GError **error)
{
  Wait wait = { .last_tick = g_get_monotonic_time (), .cpu_time_at_start = -1 };
  gboolean is_gone = FALSE;

  for (;;)
    {
      gssize written = 0;
      const char *end = memchr (self->output->str, '\n', MIN (self->output->len, ELECTOR_CHILD_LINE_MAX + 1));
      struct pollfd fds[3];

      if (unsent->size > 0 && (end == NULL || is_last))
        written = write (self->process.input, unsent->data, unsent->size);
      unsent->data += MAX (written, 0);
      unsent->size -= MAX (written, 0);
      if (end != NULL && (unsent->size == 0 || !is_last || is_gone))
        return take_line (self, end - self->output->str, error);
      if (self->output->len > ELECTOR_CHILD_LINE_MAX)
        {
          g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT, _ ("The reply is longer than %d MiB."),
                       ELECTOR_CHILD_LINE_MAX >> 20);
          return NULL;
        }
      if (is_gone)
        {
          report_exit (self, error);
          return NULL;
        }

      fds[0] = (struct pollfd) { .fd = self->process.output, .events = POLLIN };
      fds[1] = (struct pollfd) { .fd = self->process.errors, .events = POLLIN };
      fds[2] = (struct pollfd) { .fd = unsent->size > 0 ? self->process.input : -1, .events = POLLOUT };
      poll (fds, G_N_ELEMENTS (fds), self->process.output < 0 ? 2 : CHECK_INTERVAL / G_TIME_SPAN_MILLISECOND);
      if (fds[0].revents != 0)
        read_chunk (&self->process.output, self->output, G_MAXSIZE);
      if (fds[1].revents != 0)
        read_remarks (self);

      if (self->process.output < 0 || g_get_monotonic_time () - wait.last_tick >= CHECK_INTERVAL)
        {
          is_gone = has_exited (self);
          if (is_gone)
            read_chunk (&self->process.output, self->output, G_MAXSIZE);
          else if (!check_time (self, &wait, error))
            return NULL;
        }
    }
}

static char *
take_reply (ElectorChild *self, Unsent *unsent, gboolean is_last, GError **error)
{
  char *line;

  if (self->process.pid == 0)
    {
      g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_EXITED, _ ("The program has ended."));
      return NULL;
    }

  line = exchange (self, unsent, is_last, error);
  if (line == NULL)
    stop (self);
  return line;
}

char *
elector_child_exchange (ElectorChild *self, const char *data, gsize size, GError **error)
{
  return take_reply (self, &(Unsent) { data, size }, TRUE, error);
}

gboolean
elector_child_ask_batch (ElectorChild *self, const GString *requests, guint n_replies, GPtrArray *replies,
                         GError **error)
{
  Unsent unsent = { requests->str, requests->len };

  for (guint i = 0; i < n_replies; i++)
    {
      g_autofree char *line = take_reply (self, &unsent, i + 1 == n_replies, error);

      if (line == NULL)
        return FALSE;
      if (replies != NULL)
        g_ptr_array_add (replies, g_steal_pointer (&line));
    }
  return TRUE;
}

char *
elector_child_ask (ElectorChild *self, const char *request, GError **error)
{
  g_autofree char *line = g_strconcat (request, "\n", NULL);

  return elector_child_exchange (self, line, strlen (line), error);
}

char *
elector_child_take_remarks (ElectorChild *self)
{
  char *remarks;

  /* What the program wrote just before its reply may still be in the pipe. */
  read_remarks (self);
  if (self->remarks->len == 0)
    return NULL;

  remarks = g_utf8_make_valid (self->remarks->str, (gssize) self->remarks->len);
  g_string_truncate (self->remarks, 0);
  return remarks;
}

ElectorChild *
elector_child_start (const ElectorSpawnRequest *request, const ElectorChildLimits *limits, GError **error)
{
  g_autoptr (GError) spawn_error = NULL;
  ElectorSpawned process;
  ElectorChild *self;

  if (!elector_spawn (request, &process, &spawn_error))
    {
      g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE, spawn_error->message);
      return NULL;
    }

  self = g_new0 (ElectorChild, 1);
  self->process = process;
  self->limits = *limits;
  if (limits->memory > 0)
    self->watchdog = elector_watchdog_new (process.pid, limits->memory, limits->threads);
  self->output = g_string_new (NULL);
  self->remarks = g_string_new (NULL);
  return self;
}

GPid
elector_child_get_pid (ElectorChild *self)
{
  return self->process.pid;
}

gint64
elector_child_get_cpu_time (ElectorChild *self)
{
  return self->process.pid != 0 ? elector_usage_measure (self->process.pid, NULL).cpu_time : self->cpu_time;
}

void
elector_child_set_limits (ElectorChild *self, const ElectorChildLimits *limits)
{
  self->limits = *limits;
  self->has_replied = FALSE;
}

void
elector_child_free (ElectorChild *self)
{
  if (self == NULL)
    return;

  stop (self);
  g_string_free (self->output, TRUE);
  g_string_free (self->remarks, TRUE);
  g_free (self);
}
