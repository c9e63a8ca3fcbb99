/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/host/child-private.h"

#include "script/host/watchdog.h"
#include "script/script-error.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define REMARKS_MAX 16384 /* in bytes */

/* So many chunks are read in a row, at most. */
#define CHUNKS_MAX 20

/* While a reply is outstanding, the process is checked at this interval. A quick reply costs no check. */
#define CHECK_INTERVAL (20 * G_TIME_SPAN_MILLISECOND)

/* A process that uses no more CPU time than this counts as idle; the threads of a runtime always use a little. */
#define IDLE_CPU_TIME (10 * G_TIME_SPAN_MILLISECOND)

/* The CPU time that a reply has used extends its wall-clock limit by this factor. So a program that a busy machine
 * slows down by as much can still use all its CPU time. */
#define SLOWDOWN_MAX 20

/* So much of its standard error is quoted when a process exits, in characters. */
#define LAST_WORDS_MAX 400

/* How long a process that has closed its output gets to exit, so that its exit status can be reported. */
#define EXIT_GRACE G_TIME_SPAN_SECOND
#define EXIT_CHECK_INTERVAL (2 * G_TIME_SPAN_MILLISECOND)

struct ElectorChild
{
  ElectorProcess *process; /* NULL once it has ended */
  ElectorChildLimits limits;
  gboolean has_replied;
  gint64 cpu_time;           /* once it has ended */
  ElectorWatchdog *watchdog; /* or NULL */
  GCancellable *cancellable; /* borrowed, or NULL */
  GString *output;           /* what has been read, but not yet returned */
  GString *remarks;
};

/* The time that one reply has taken so far. */
typedef struct
{
  gint64 last_tick;
  gint64 wall_time;
  gint64 cpu_time_at_start; /* -1 before the first check */
  gint64 cpu_time;          /* the largest that was measured; a measurement can miss a process that exits */
  gint64 idle_time;
  gint64 cpu_time_before_idling;
  gint64 time_without_output;
  gboolean is_gone; /* The process has exited. */
} Wait;

static void
append_within (GString *buffer, const char *data, gsize size, gsize limit)
{
  if (buffer->len < limit)
    g_string_append_len (buffer, data, (gssize) MIN (size, limit - buffer->len));
}

/* Reads once, and keeps as much as fits within limit. Returns the number of bytes that it has read. */
static gsize
read_chunk (ElectorChild *self, ElectorProcessStream stream, GString *buffer, gsize limit)
{
  char chunk[ELECTOR_PROCESS_CHUNK_SIZE];
  gsize size = elector_process_read (self->process, stream, chunk);

  append_within (buffer, chunk, size, limit);
  return size;
}

static gsize
read_output (ElectorChild *self)
{
  return read_chunk (self, ELECTOR_PROCESS_OUTPUT, self->output, G_MAXSIZE);
}

static void
read_remarks (ElectorChild *self)
{
  for (guint i = 0; i < CHUNKS_MAX && self->process != NULL; i++)
    if (read_chunk (self, ELECTOR_PROCESS_ERRORS, self->remarks, REMARKS_MAX) < ELECTOR_PROCESS_CHUNK_SIZE)
      break;
}

/* Kills the process, and returns how it has ended. */
static ElectorExit
stop (ElectorChild *self)
{
  ElectorExit end = { 0 };

  if (self->process == NULL)
    return end;

  g_clear_pointer (&self->watchdog, elector_watchdog_free);
  self->cpu_time = elector_process_get_cpu_time (self->process);
  end = elector_process_stop (self->process);
  read_remarks (self);
  g_clear_pointer (&self->process, elector_process_free);
  return end;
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
report_exit (ElectorChild *self, ElectorExit end, GError **error)
{
  g_autofree char *last_words = format_last_words (self);

  if (end.kind == ELECTOR_EXIT_SIGNAL)
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_EXITED,
                 _ ("The program was killed by signal %d (%s) before it replied.%s"), (int) end.code,
                 g_strsignal ((int) end.code), last_words);
  else if (end.kind == ELECTOR_EXIT_EXCEPTION)
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_EXITED,
                 _ ("The program crashed with exception 0x%08X before it replied.%s"), end.code, last_words);
  else
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_EXITED,
                 _ ("The program exited with status %d before it replied.%s"), (int) end.code, last_words);
}

/* Returns FALSE if the watchdog has killed the process. */
static gboolean
check_watchdog (ElectorChild *self, GError **error)
{
  return self->watchdog == NULL || elector_watchdog_check (self->watchdog, error);
}

/* Returns FALSE if the reply is overdue. */
static gboolean
check_time (ElectorChild *self, Wait *wait, GError **error)
{
  gint64 cpu_limit = self->has_replied ? self->limits.cpu_time : self->limits.first_cpu_time;
  gint64 wall_limit = self->has_replied ? self->limits.wall_time : self->limits.first_wall_time;
  gint64 idle_limit = self->has_replied ? self->limits.idle_time : self->limits.first_idle_time;
  gint64 now = g_get_monotonic_time ();
  gint64 cpu_time = elector_process_get_cpu_time (self->process);
  gboolean is_idle;

  /* A long gap means that Elector itself was stopped or starved, which is not the program's fault. */
  gint64 elapsed = MIN (now - wait->last_tick, 5 * CHECK_INTERVAL);

  wait->last_tick = now;
  wait->wall_time += elapsed;
  if (elector_process_has_closed_output (self->process))
    wait->time_without_output += elapsed;
  if (wait->cpu_time_at_start < 0)
    wait->cpu_time_at_start = cpu_time;
  wait->cpu_time = MAX (wait->cpu_time, cpu_time - wait->cpu_time_at_start);
  wait->idle_time += elapsed;
  if (cpu_time - wait->cpu_time_before_idling > IDLE_CPU_TIME)
    {
      wait->idle_time = 0;
      wait->cpu_time_before_idling = cpu_time;
    }
  is_idle = idle_limit > 0 && wait->idle_time > idle_limit;

  if (wait->cpu_time > cpu_limit)
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_TIMEOUT,
                 _ ("The program did not reply within %g s of CPU time. Look for an endless loop."),
                 (double) cpu_limit / G_USEC_PER_SEC);
  else if (is_idle || wait->wall_time > wall_limit + SLOWDOWN_MAX * wait->cpu_time)
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_TIMEOUT,
                 _ ("The program did not reply within %g s. It must end each reply with a line break, and flush it."),
                 (double) (is_idle ? idle_limit : wall_limit) / G_USEC_PER_SEC);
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
      g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY,
                   _ ("The reply contains a NUL byte. Write UTF-8, not UTF-16, and no terminator but a newline."));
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

/* Waits briefly, and reads what has arrived. Returns FALSE if the process is overdue, or on cancellation. */
static gboolean
receive (ElectorChild *self, Wait *wait, gboolean wants_to_write, GError **error)
{
  gint64 timeout = elector_process_has_closed_output (self->process) ? EXIT_CHECK_INTERVAL : CHECK_INTERVAL;
  ElectorProcessStream ready = elector_process_wait (self->process, wants_to_write, timeout);

  if (ready & ELECTOR_PROCESS_OUTPUT)
    read_output (self);
  if (ready & ELECTOR_PROCESS_ERRORS)
    read_remarks (self);
  if (!elector_process_has_closed_output (self->process) && g_get_monotonic_time () - wait->last_tick < CHECK_INTERVAL)
    return TRUE;

  wait->is_gone = elector_process_has_exited (self->process);
  if (!wait->is_gone)
    return !g_cancellable_set_error_if_cancelled (self->cancellable, error) && check_time (self, wait, error);
  for (guint i = 0; i < CHUNKS_MAX && read_output (self) > 0; i++)
    continue;
  return TRUE;
}

/* Writes, and returns the next line. The last reply is returned only once everything is written. */
static char *
exchange (ElectorChild *self, Unsent *unsent, gboolean is_last, GError **error)
{
  Wait wait = { .last_tick = g_get_monotonic_time (), .cpu_time_at_start = -1 };

  do
    {
      const char *end = memchr (self->output->str, '\n', MIN (self->output->len, ELECTOR_CHILD_LINE_MAX + 1));

      if (unsent->size > 0 && (end == NULL || is_last))
        {
          gsize written = elector_process_write (self->process, unsent->data, unsent->size);

          unsent->data += written;
          unsent->size -= written;
        }
      if (end != NULL && (unsent->size == 0 || !is_last || wait.is_gone))
        return take_line (self, end - self->output->str, error);
      if (self->output->len > ELECTOR_CHILD_LINE_MAX)
        {
          g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT, _ ("The reply is longer than %d MiB."),
                       ELECTOR_CHILD_LINE_MAX >> 20);
          return NULL;
        }
      if (wait.is_gone)
        {
          if (check_watchdog (self, error))
            report_exit (self, stop (self), error);
          return NULL;
        }
    }
  while (receive (self, &wait, unsent->size > 0, error));
  return NULL;
}

static char *
take_reply (ElectorChild *self, Unsent *unsent, gboolean is_last, GError **error)
{
  char *line;

  if (self->process == NULL)
    {
      g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_EXITED, _ ("The program has ended."));
      return NULL;
    }

  line = exchange (self, unsent, is_last, error);
  if (line == NULL)
    stop (self);
  return line;
}

int
elector_child_finish (ElectorChild *self, GError **error)
{
  Wait wait = { .last_tick = g_get_monotonic_time (), .cpu_time_at_start = -1 };
  gboolean is_in_time = TRUE;
  ElectorExit end;

  while (is_in_time && !wait.is_gone)
    {
      wait.time_without_output = 0;
      is_in_time = receive (self, &wait, FALSE, error);
      append_within (self->remarks, self->output->str, self->output->len, REMARKS_MAX);
      g_string_truncate (self->output, 0);
    }
  is_in_time = is_in_time && check_watchdog (self, error);
  end = stop (self);
  if (is_in_time && end.kind == ELECTOR_EXIT_STATUS && end.code <= G_MAXINT)
    return (int) end.code;
  if (is_in_time)
    report_exit (self, end, error);
  return -1;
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
elector_child_adopt (ElectorProcess *process, GError *failure, const ElectorChildLimits *limits, GError **error)
{
  ElectorChild *self;

  if (process == NULL)
    {
      g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE, failure->message);
      g_error_free (failure);
      return NULL;
    }

  self = g_new0 (ElectorChild, 1);
  self->process = process;
  self->limits = *limits;
  if (limits->memory > 0)
    self->watchdog = elector_watchdog_new (process, limits->memory, limits->threads);
  self->output = g_string_new (NULL);
  self->remarks = g_string_new (NULL);
  return self;
}

ElectorChild *
elector_child_start (const ElectorSpawnRequest *request, const ElectorChildLimits *limits, GError **error)
{
  GError *failure = NULL;
  ElectorProcess *process = elector_process_start (request, &failure);

  return elector_child_adopt (process, failure, limits, error);
}

ElectorProcess *
elector_child_get_process (ElectorChild *self)
{
  return self->process;
}

gint64
elector_child_get_cpu_time (ElectorChild *self)
{
  return self->process != NULL ? elector_process_get_cpu_time (self->process) : self->cpu_time;
}

void
elector_child_set_limits (ElectorChild *self, const ElectorChildLimits *limits)
{
  self->limits = *limits;
  self->has_replied = FALSE;
}

void
elector_child_set_cancellable (ElectorChild *self, GCancellable *cancellable)
{
  self->cancellable = cancellable;
}

void
elector_child_limit_hangs (ElectorChild *self, gint64 first_time, gint64 time)
{
  self->limits.first_idle_time = first_time;
  self->limits.idle_time = time;
  self->limits.cpu_time = MIN (self->limits.cpu_time, time);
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
