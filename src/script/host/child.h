/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A child process that answers each line of text with one line. One thread at a time may use it, but not always the
 * same one. All errors but cancellation are ELECTOR_SCRIPT_ERROR; after one, the process has ended. */

#pragma once

#include <gio/gio.h>

/* The longest reply, in bytes. */
#define ELECTOR_CHILD_LINE_MAX (1 << 20)

typedef struct ElectorChild ElectorChild;

typedef struct
{
  const char *folder;                   /* the working directory; NULL: the current one */
  gboolean isolated;                    /* under bubblewrap: no network, read-only files, limits on time and memory */
  const struct ElectorSecrets *secrets; /* hidden if isolated; may be NULL, and must outlive the child and its script */
} ElectorChildOptions;

/* Starts the Python host. On a system with a sandbox, it has locked itself in before this returns. */
ElectorChild *elector_child_new_python (GError **error);
ElectorChild *elector_child_new_command (const char *const *argv, const ElectorChildOptions *options, GError **error);

/* Returns a folder from which the sandbox would show a command only the files that it names; or NULL. */
char *elector_child_find_mixed_folder (const char *const *argv, const ElectorChildOptions *options);

/* Kills the process, and all that it has started. */
void elector_child_free (ElectorChild *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorChild, elector_child_free)

/* cancellable is borrowed, and may be NULL. It ends a request whose reply takes more than a moment. */
void elector_child_set_cancellable (ElectorChild *self, GCancellable *cancellable);

/* Tightens the time limits, in microseconds. The first reply is overdue once the process has been idle for first_time,
 * and a later one once it has been idle for time, or has used as much CPU time. */
void elector_child_limit_hangs (ElectorChild *self, gint64 first_time, gint64 time);

/* Sends request, and returns the next line of output. Neither has a line break. The reply has no NUL bytes, but need
 * not be UTF-8. The first reply of a command may take longer, because it may have to be compiled. */
char *elector_child_ask (ElectorChild *self, const char *request, GError **error);

/* Sends whole lines without waiting in between, and adds the replies to an array, which may be NULL. Each reply has its
 * own time limit. */
gboolean elector_child_ask_batch (ElectorChild *self, const GString *requests, guint n_replies, GPtrArray *replies,
                                  GError **error);

/* Returns the start of what was written to standard error since the last call, as valid UTF-8; or NULL. */
char *elector_child_take_remarks (ElectorChild *self);

/* The CPU time of the process and its descendants, in microseconds; also after it has ended. */
gint64 elector_child_get_cpu_time (ElectorChild *self);

/* Whether bubblewrap is installed and works here. The error says what to install. */
gboolean elector_child_can_isolate (GError **error);
