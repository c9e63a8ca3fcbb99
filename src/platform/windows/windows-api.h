/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The Windows API, and what the files of this folder share. */

#pragma once

#include "platform/system.h"

#include <windows.h>

/* Windows' longest path, in UTF-16 code units. */
#define ELECTOR_WINDOWS_PATH_MAX 32768

/* Returns UTF-16, or NULL for NULL. Invalid bytes are replaced. */
wchar_t *elector_windows_widen (const char *text);

/* Sets an error from GetLastError(), and returns FALSE. */
gboolean elector_windows_fail (GError **error);

/* Converts the sum of two CPU times to microseconds. */
gint64 elector_windows_add_times (FILETIME kernel, FILETIME user);

/* Returns the environment block for CreateProcessW(), or NULL for NULL. */
wchar_t *elector_windows_join_environment (const char *const *environment);

/* --- Jobs: a process with all its descendants --- */

/* Closing the handle kills the processes, so they cannot outlive Elector. Returns NULL on failure. */
HANDLE elector_job_new (void);
gboolean elector_job_limit_memory (HANDLE job, guint64 memory);
ElectorUsage elector_job_measure (HANDLE job);
gint64 elector_job_get_cpu_time (HANDLE job);

/* Waits briefly for the processes of a terminated job, so that their files can be deleted. */
void elector_job_wait (HANDLE job);

/* --- Pipes that never block Elector --- */

typedef struct
{
  HANDLE handle; /* NULL once it is closed */
  OVERLAPPED operation;
  gboolean is_pending;
  char buffer[ELECTOR_PROCESS_CHUNK_SIZE]; /* The pending operation owns this. */
} ElectorPipe;

/* Returns the child's end, which is inheritable; or NULL. Clear the pipe in either case. */
HANDLE elector_pipe_open (ElectorPipe *self, gboolean is_for_writing);
void elector_pipe_clear (ElectorPipe *self);

/* Like elector_process_write(). What a closed pipe cannot take counts as written. */
gsize elector_pipe_write (ElectorPipe *self, const char *data, gsize size);

/* Starts a read, unless one is pending. Its event is signaled when elector_pipe_read() has a result. */
void elector_pipe_begin_read (ElectorPipe *self);
gsize elector_pipe_read (ElectorPipe *self, char *chunk);

/* Reads what has been written so far, and leaves no read pending. */
gsize elector_pipe_drain (ElectorPipe *self, char *chunk);
