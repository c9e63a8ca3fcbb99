/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A running child process. */

#include "platform/windows/windows-api.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The exit codes of crashes are NTSTATUS values of the severities "warning" and "error". Small negative numbers are
 * not: a program has passed them to exit(). */
#define EXCEPTION_MIN 0x80000000U
#define EXCEPTION_MAX 0xefffffffU

#define N_STREAMS 3

struct ElectorProcess
{
  HANDLE job;
  HANDLE handle;
  DWORD id;
  gint64 cpu_time; /* the largest that was measured */
  ElectorPipe input;
  ElectorPipe output;
  ElectorPipe errors;
};

/* Returns the path of Windows' own cmd.exe; a search could find a student's. */
static wchar_t *
find_command_interpreter (void)
{
  static const wchar_t name[] = L"\\cmd.exe";
  wchar_t *path = g_new0 (wchar_t, MAX_PATH + G_N_ELEMENTS (name));
  UINT length = GetSystemDirectoryW (path, MAX_PATH);

  memcpy (path + (length < MAX_PATH ? length : 0), name, sizeof name);
  return path;
}

/* The process is in the job from its first instant, and inherits only the streams. */
static gboolean
create (ElectorProcess *self, const char *program, const ElectorSpawnRequest *request, HANDLE streams[N_STREAMS],
        GError **error)
{
  gboolean is_batch_file = elector_windows_is_batch_file (program);
  g_autofree char *text = is_batch_file ? elector_windows_join_batch_arguments (program, request->argv + 1, error)
                                        : elector_windows_join_arguments (program, request->argv + 1);
  g_autofree wchar_t *wide_program = is_batch_file ? find_command_interpreter () : elector_windows_widen (program);
  g_autofree wchar_t *folder = elector_windows_widen (request->folder);
  g_autofree wchar_t *environment = elector_windows_join_environment (request->environment);
  g_autofree wchar_t *line = elector_windows_widen (text);
  g_autofree LPPROC_THREAD_ATTRIBUTE_LIST attributes = NULL;
  STARTUPINFOEXW startup = { .StartupInfo = {
                                 .cb = sizeof startup,
                                 .dwFlags = STARTF_USESTDHANDLES | STARTF_FORCEOFFFEEDBACK,
                                 .hStdInput = streams[0],
                                 .hStdOutput = streams[1],
                                 .hStdError = streams[2],
                             } };
  PROCESS_INFORMATION process = { 0 };
  SIZE_T size = 0;
  gboolean has_started;

  if (line == NULL)
    return FALSE;
  InitializeProcThreadAttributeList (NULL, 2, 0, &size);
  startup.lpAttributeList = attributes = g_malloc (size);
  if (!InitializeProcThreadAttributeList (attributes, 2, 0, &size))
    return elector_windows_fail (error);

  /* A console of its own, without a window, keeps Ctrl+C away, and its descendants from opening windows. */
  has_started = (UpdateProcThreadAttribute (attributes, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST, streams,
                                            N_STREAMS * sizeof (HANDLE), NULL, NULL)
                 && UpdateProcThreadAttribute (attributes, 0, PROC_THREAD_ATTRIBUTE_JOB_LIST, (gpointer) &self->job,
                                               sizeof self->job, NULL, NULL)
                 && CreateProcessW (wide_program, line, NULL, NULL, TRUE,
                                    EXTENDED_STARTUPINFO_PRESENT | CREATE_UNICODE_ENVIRONMENT | CREATE_NO_WINDOW,
                                    environment, folder, &startup.StartupInfo, &process))
                || elector_windows_fail (error);
  DeleteProcThreadAttributeList (attributes);
  if (!has_started)
    return FALSE;

  CloseHandle (process.hThread);
  self->handle = process.hProcess;
  self->id = process.dwProcessId;
  return TRUE;
}

ElectorProcess *
elector_process_start (const ElectorSpawnRequest *request, GError **error)
{
  g_autofree char *program =
      request->program != NULL ? g_strdup (request->program) : elector_platform_find_program (request->argv[0]);
  ElectorProcess *self = g_new0 (ElectorProcess, 1);
  HANDLE streams[N_STREAMS] = { NULL };

  SetLastError (ERROR_FILE_NOT_FOUND);
  if (program != NULL && (self->job = elector_job_new ()) != NULL
      && (streams[0] = elector_pipe_open (&self->input, TRUE)) != NULL
      && (streams[1] = elector_pipe_open (&self->output, FALSE)) != NULL
      && (streams[2] = elector_pipe_open (&self->errors, FALSE)) != NULL)
    create (self, program, request, streams, error);
  else
    elector_windows_fail (error);

  for (guint i = 0; i < N_STREAMS && streams[i] != NULL; i++)
    CloseHandle (streams[i]);
  if (self->handle != NULL)
    return self;

  /* Translators: a program; the system's error message follows */
  g_prefix_error (error, _ ("Cannot start “%s”: "), request->argv[0]);
  elector_process_free (self);
  return NULL;
}

void
elector_process_kill (ElectorProcess *self)
{
  TerminateJobObject (self->job, 1);
}

ElectorExit
elector_process_stop (ElectorProcess *self)
{
  DWORD code = 0;

  elector_process_kill (self);
  WaitForSingleObject (self->handle, INFINITE);
  elector_job_wait (self->job);
  GetExitCodeProcess (self->handle, &code);
  return (ElectorExit) { code >= EXCEPTION_MIN && code <= EXCEPTION_MAX ? ELECTOR_EXIT_EXCEPTION : ELECTOR_EXIT_STATUS,
                         code };
}

void
elector_process_free (ElectorProcess *self)
{
  elector_pipe_clear (&self->input);
  elector_pipe_clear (&self->output);
  elector_pipe_clear (&self->errors);
  if (self->handle != NULL)
    CloseHandle (self->handle);
  if (self->job != NULL)
    CloseHandle (self->job);
  g_free (self);
}

gsize
elector_process_write (ElectorProcess *self, const char *data, gsize size)
{
  return elector_pipe_write (&self->input, data, size);
}

gsize
elector_process_read (ElectorProcess *self, ElectorProcessStream stream, char chunk[ELECTOR_PROCESS_CHUNK_SIZE])
{
  return stream == ELECTOR_PROCESS_OUTPUT ? elector_pipe_read (&self->output, chunk)
                                          : elector_pipe_drain (&self->errors, chunk);
}

ElectorProcessStream
elector_process_wait (ElectorProcess *self, gboolean wants_to_write, gint64 timeout)
{
  DWORD milliseconds = wants_to_write && !self->input.is_pending ? 0 : (DWORD) (timeout / G_TIME_SPAN_MILLISECOND);
  HANDLE events[2];
  DWORD n_events = 0;

  elector_pipe_begin_read (&self->output);
  events[n_events++] = self->output.is_pending ? self->output.operation.hEvent : self->handle;
  if (wants_to_write && self->input.is_pending)
    events[n_events++] = self->input.operation.hEvent;

  /* A program that is blocked on a full standard error causes a timeout. */
  return WaitForMultipleObjects (n_events, events, FALSE, milliseconds) == WAIT_OBJECT_0 ? ELECTOR_PROCESS_OUTPUT
                                                                                         : ELECTOR_PROCESS_ERRORS;
}

gboolean
elector_process_has_closed_output (ElectorProcess *self)
{
  return self->output.handle == NULL;
}

gboolean
elector_process_has_exited (ElectorProcess *self)
{
  return WaitForSingleObject (self->handle, 0) == WAIT_OBJECT_0;
}

guint
elector_process_get_id (ElectorProcess *self)
{
  return self->id;
}

gint64
elector_process_get_cpu_time (ElectorProcess *self)
{
  gint64 measured = elector_job_get_cpu_time (self->job);

  self->cpu_time = MAX (self->cpu_time, measured);
  return self->cpu_time;
}

ElectorUsage
elector_process_measure (ElectorProcess *self)
{
  return elector_job_measure (self->job);
}

gboolean
elector_process_restrict (ElectorProcess *self, guint64 memory, GError **error)
{
  return elector_job_limit_memory (self->job, memory) || elector_windows_fail (error);
}
