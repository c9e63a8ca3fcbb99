/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the constructors of ElectorChild need from child.c. */

#pragma once

#include "platform/platform.h"
#include "script/host/child.h"

/* Times are in microseconds. A hang is measured in CPU time, so that a busy machine does not cause a timeout. The
 * wall-clock limit catches a program that waits for something, and grows with the CPU time that the reply uses. */
typedef struct
{
  gint64 first_cpu_time; /* for the first reply */
  gint64 cpu_time;       /* for each later one */
  gint64 first_wall_time;
  gint64 wall_time;
  gint64 first_idle_time; /* in a row, without using the CPU; 0: no limit */
  gint64 idle_time;
  guint64 memory; /* in bytes, for all processes together; 0: no limit */
  guint threads;  /* for all processes together, if there is a limit on memory; 0: no limit */
} ElectorChildLimits;

/* Takes the results of a function that starts a process: either process or failure is NULL. */
ElectorChild *elector_child_adopt (ElectorProcess *process, GError *failure, const ElectorChildLimits *limits,
                                   GError **error);
ElectorChild *elector_child_start (const ElectorSpawnRequest *request, const ElectorChildLimits *limits,
                                   GError **error);

/* Returns NULL once the process has ended. */
ElectorProcess *elector_child_get_process (ElectorChild *self);

/* Waits for the process to exit within the limits for a reply, and adds its standard output to the remarks. Returns its
 * exit status, or -1 with an error. */
int elector_child_finish (ElectorChild *self, GError **error);

/* Returns the path of the interpreter for the Python host. */
char *elector_child_find_python (GError **error);

/* Makes the next reply count as the first, with new limits. */
void elector_child_set_limits (ElectorChild *self, const ElectorChildLimits *limits);

/* Like elector_child_ask(), but sends any bytes, and adds no line break. */
char *elector_child_exchange (ElectorChild *self, const char *data, gsize size, GError **error);
