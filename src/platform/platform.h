/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Everything that differs between Linux, macOS and Windows. No other folder includes a header of the system. Paths are
 * in GLib's file name encoding, and times are in microseconds.
 *
 * The functions for child processes never block. Buffering and time limits are built on them once, in script/host.
 * Each system must group a child with its descendants, end the child if Elector crashes, and measure its CPU time
 * and memory:
 *   - Linux (posix, linux) uses a process group, a parent-death signal and /proc. Only Linux has a sandbox.
 *   - macOS (posix, macos) uses a process group, a shell that waits for a pipe to close, and libproc.
 *   - Windows (windows) uses a job object for all three tasks.
 *
 * An installation can be moved, because PREFIX/bin/elector looks for its data below PREFIX first. Only the tests in
 * tests/platform are built on every system; build-aux/check-macos type-checks src against the headers of macOS. */

#pragma once

#include <gio/gio.h>

/* --- This process --- */

/* Call this first in main(). Afterwards the standard streams carry bytes unchanged, and a console shows UTF-8. */
void elector_platform_init (void);

/* Lets a program with a window print to the console from which it was started. Call it before the first output. */
void elector_platform_attach_console (void);

/* The character set of text for the user on the standard streams, or NULL for UTF-8. */
const char *elector_platform_get_output_charset (void);

/* The number of columns of the terminal on standard error, or 0 if that is not a terminal. */
guint elector_platform_get_terminal_width (void);

/* Makes the C library convert file names as UTF-8. Returns the former value for setlocale (LC_CTYPE, …). */
char *elector_platform_use_utf8_locale (void);

/* The limit on the address space ("ulimit -v") in bytes, or G_MAXUINT64 if there is none. */
guint64 elector_platform_get_memory_limit (void);

/* The number of cores that this process can keep busy, given its affinity and its cgroup's CPU quota; at least 1. */
guint elector_platform_count_cores (void);

/* The CPU time of the calling thread. */
gint64 elector_platform_get_thread_time (void);

typedef enum
{
  ELECTOR_STOP_INTERRUPT, /* Ctrl+C */
  ELECTOR_STOP_TERMINATE, /* SIGTERM; on Windows, the console is being closed */
  ELECTOR_STOP_HANGUP,    /* SIGHUP, unless it is ignored, as under nohup; never on Windows */
} ElectorStopRequest;

/* Adds a source to the default main context, and returns its id. While it exists, the request calls function in place
 * of ending the process. */
guint elector_platform_add_stop_handler (ElectorStopRequest request, GSourceFunc function, gpointer data);

/* --- The installation --- */

/* The absolute path of the running program, or NULL if the system does not tell. */
const char *elector_platform_get_program (void);

/* PREFIX for the program PREFIX/bin/NAME, or NULL if the program is unknown. */
const char *elector_platform_get_prefix (void);

/* Returns PREFIX/relative if that exists, and otherwise a copy of fallback, which may be NULL. */
char *elector_platform_find_installed (const char *relative, const char *fallback);

/* --- File names --- */

/* Returns name with a hyphen for each character that a file's name cannot have, such as a separator. On Windows it also
 * changes the names of devices, like "con.py". */
char *elector_platform_make_file_name (const char *name);

/* Whether name is a valid name of a file directly in a folder. */
gboolean elector_platform_is_file_name (const char *name);

/* Changes the system's separators into "/" in place, and returns path. */
char *elector_platform_use_slashes (char *path);

/* Does for paths from the command line what Windows' shells leave out: it replaces one with "*" or "?" in its last name
 * by the matching files, if there are any. *paths may be NULL. */
void elector_platform_expand_wildcards (GStrv *paths);

/* Returns the absolute path without links, or a copy of path if the file does not exist. */
char *elector_platform_resolve_path (const char *path);

/* Resolves all links in a path but its last name, which need not exist. */
char *elector_platform_resolve_folder (const char *path);

/* Whether path is a symbolic link, or on Windows a junction. */
gboolean elector_platform_is_link (const char *path);

/* --- Files ---
 *
 * After a failure, errno is set. Descriptors are binary, and not inherited; close them with g_close(). */

gboolean elector_platform_can_read (const char *path);
gboolean elector_platform_can_write (const char *path);

/* Whether a file is source code or compiled code in a common language, judging by its ending or its first bytes. */
gboolean elector_platform_is_code (const char *path);

/* Creates an empty file. Fails with EEXIST if there is one. */
gboolean elector_platform_create_file (const char *path);

/* Replaces one of Elector's own files atomically. Unlike g_file_set_contents(), it waits for the disk only if
 * is_durable. */
gboolean elector_platform_replace_file (const char *path, const char *text, gboolean is_durable);

/* Like g_file_replace_contents(), but a failed write leaves the file as it was. That function closes its stream after
 * an error too, and so replaces the file with the part that fitted on the disk. A FIFO or a device is written to,
 * and not replaced. Errors: G_IO_ERROR. */
gboolean elector_platform_replace_contents (GFile *file, const void *data, gsize size, GError **error);

/* The same, but a local file is never rewritten in place, so a crash cannot damage it either. Errors: G_IO_ERROR and
 * G_FILE_ERROR. */
gboolean elector_platform_replace_durably (GFile *file, const char *text, GError **error);

/* Every output is written by one of the two functions above. They first tell the watcher of a local file's new content,
 * and fail if the watcher does. Set the watcher before other threads start. */
typedef gboolean (*ElectorOutputWatcher) (const char *path, const void *data, gsize size, GError **error);
void elector_platform_watch_outputs (ElectorOutputWatcher watcher);

/* Creates a file if needed, and locks it until the returned descriptor is closed or the process ends. The file can be
 * deleted meanwhile. On a file system without locks it stays unlocked. Returns -1 on failure. */
int elector_platform_lock_file (const char *path);
gboolean elector_platform_is_locked (const char *path);

/* Opens a temporary file that vanishes when it is closed or the process ends. Errors: G_FILE_ERROR. */
int elector_platform_open_temporary (GError **error);
gboolean elector_platform_append (int fd, const char *data, gsize size);

/* Several threads may call this at once. Returns the number of bytes, or -1. */
gssize elector_platform_read_at (int fd, char *buffer, gsize size, guint64 offset);

/* Opens a file for reading, without waiting for the writer of a FIFO and without hindering other programs. */
int elector_platform_open_input (const char *path);

/* Returns the number of bytes, 0 at the end, or -1. It fails with EAGAIN if a FIFO is silent for timeout. */
gssize elector_platform_read_input (int fd, char *buffer, gsize size, gint64 timeout);

GInputStream *elector_platform_open_stdin (void);

/* Code that reads a user's file announces it first, so that the watcher can keep an output from replacing it. path may
 * be NULL. Set the watcher before other threads start. */
void elector_platform_announce_input (const char *path);
void elector_platform_watch_inputs (void (*watcher) (const char *path));

/* --- Other programs --- */

/* Splits a command into words as a shell does, without expansions. On Windows a backslash is an ordinary character.
 * Returns NULL if it is empty or its quotation marks are not balanced. */
GStrv elector_platform_split_command (const char *command);

/* Returns the absolute path of an executable file, or NULL. A name without a folder is searched for only in PATH. */
char *elector_platform_find_program (const char *name);

/* ".exe" or "". */
const char *elector_platform_get_program_suffix (void);

/* Returns the Python that is installed with Elector, or else the system's; or NULL. */
char *elector_platform_find_python (void);

/* --- Child processes ---
 *
 * A child inherits only three pipes, does not get the terminal's Ctrl+C, and cannot outlive Elector. One thread at a
 * time may use it, but not always the same one. */

#define ELECTOR_PROCESS_CHUNK_SIZE 65536

typedef struct ElectorProcess ElectorProcess;

/* What a sandbox must not hold. No list is NULL, and paths may be relative to Elector's current folder. */
typedef struct ElectorSecrets
{
  GStrv originals;            /* files that are hidden together with every copy */
  GStrv paths;                /* files and folders; a command still sees what it names inside such a folder */
  GStrv commands;             /* what these name is hidden, unless the isolated command names it too */
  const char *const *endings; /* of files that are hidden in all of the user's folders */
} ElectorSecrets;

typedef struct
{
  const char *const *argv;
  const char *program;            /* the absolute path of argv[0]; NULL: search for it */
  const char *const *environment; /* NULL: Elector's own */
  const char *folder;             /* NULL: the current one */
  guint64 file_size_max;          /* in bytes, where the system has such a limit; 0: none */
  const ElectorSecrets *secrets;  /* for an isolated process; may be NULL */
} ElectorSpawnRequest;

typedef enum
{
  ELECTOR_PROCESS_OUTPUT = 1 << 0,
  ELECTOR_PROCESS_ERRORS = 1 << 1,
} ElectorProcessStream;

/* Of a process and its descendants together. What cannot be measured counts as 0. */
typedef struct
{
  guint64 memory; /* in bytes, without mapped files */
  guint threads;  /* on Windows, processes */
} ElectorUsage;

typedef struct
{
  enum
  {
    ELECTOR_EXIT_STATUS,
    ELECTOR_EXIT_SIGNAL,
    ELECTOR_EXIT_EXCEPTION, /* a crash on Windows */
  } kind;
  guint32 code;
} ElectorExit;

ElectorProcess *elector_process_start (const ElectorSpawnRequest *request, GError **error);

/* Kills the process and its descendants, and waits for it. Afterwards it can only be read and freed. */
ElectorExit elector_process_stop (ElectorProcess *self);

/* The process must have been stopped. */
void elector_process_free (ElectorProcess *self);

/* Does not block. Returns how many bytes it has written; the next call must begin with the rest. */
gsize elector_process_write (ElectorProcess *self, const char *data, gsize size);

/* Does not block. Returns how many bytes it has put into chunk. */
gsize elector_process_read (ElectorProcess *self, ElectorProcessStream stream, char chunk[ELECTOR_PROCESS_CHUNK_SIZE]);

/* Waits until there is output, or with wants_to_write room for input. Returns the streams that are worth reading. */
ElectorProcessStream elector_process_wait (ElectorProcess *self, gboolean wants_to_write, gint64 timeout);

/* Whether a read has found the end of standard output. */
gboolean elector_process_has_closed_output (ElectorProcess *self);
gboolean elector_process_has_exited (ElectorProcess *self);
guint elector_process_get_id (ElectorProcess *self);

/* Includes the descendants, also those that have ended. */
gint64 elector_process_get_cpu_time (ElectorProcess *self);

/* Another thread may call these two at any time before the process is stopped. */
ElectorUsage elector_process_measure (ElectorProcess *self);
void elector_process_kill (ElectorProcess *self);

/* Makes the system refuse more memory than this to a running process, and on Linux also new files and processes. macOS
 * cannot do that, and Wine does not, so the caller must also measure. */
gboolean elector_process_restrict (ElectorProcess *self, guint64 memory, GError **error);

/* --- The sandbox ---
 *
 * elector-assignment(5) says what a program can see. Without a sandbox, the functions that take an error fail. */

/* Where an isolated compiler finds its two folders. */
#define ELECTOR_SANDBOX_BUILD_FOLDER "/build"
#define ELECTOR_SANDBOX_CACHE_FOLDER "/cache"

/* Whether this system can run untrusted code without giving it the user's rights. Only Linux can. */
gboolean elector_platform_has_sandbox (void);

/* Returns the seccomp filter with which the Python host locks itself in, as BPF instructions. */
GBytes *elector_platform_build_python_filter (GError **error);

/* Starts request->program under bubblewrap. request->environment is ignored. Without request->folder, only the system
 * is visible. */
ElectorProcess *elector_process_start_isolated (const ElectorSpawnRequest *request, GError **error);

/* Returns a folder from which that process would see only the files that it names, because the folder holds a secret;
 * or NULL if its command uses no such folder. */
char *elector_platform_find_mixed_folder (const ElectorSpawnRequest *request);

/* Isolates a compiler. Of the user's files it sees only build and cache, and may write to both. request->folder is
 * a path inside the sandbox, and request->environment adds to the sandbox's variables. */
ElectorProcess *elector_process_start_isolated_compiler (const ElectorSpawnRequest *request, const char *build,
                                                         const char *cache, GError **error);

/* Returns a translated explanation of why an isolated process has ended at once with this complaint. */
char *elector_platform_explain_isolation_failure (const char *complaint);
