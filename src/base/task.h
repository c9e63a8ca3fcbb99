/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Tasks that run on a worker thread. */

#pragma once

#include <gio/gio.h>

/* Runs func with data on a worker thread, and frees data on the calling thread, right after the task's callback.
 *
 * GTask itself would free data on whichever thread drops the last reference, and that may be the worker. The same goes
 * for a source object, so the task must not have one. */
void elector_task_run (GTask *task, GTaskThreadFunc func, gpointer data, GDestroyNotify free_data);
