/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Decides which lines of systemd and the kernel are about a member's process, and what they state.
 *
 * Where the line and the member's log both give a process id, these decide. Otherwise the unit or the name must be that
 * of the member's program and instance, and the process must not log on without a new start. All other lines of the
 * host are removed, so they can change nothing.
 *
 * Of the lines about one end of the process, the first states the cause: a kill after a stop is part of the shutdown,
 * and an abort after a watchdog's timeout is part of the hang. If that line is missing, the unit's result tells.
 *
 * This waits until a member's logs are merged, since it needs the process id and the later lines. The id in a journal's
 * tag may be that of a start script, so a kill with another id counts if the name matches and the cluster reacts. */

#pragma once

#include "logs/import/cluster.h"
#include "logs/import/log-stream.h"

/* Replaces or removes the member's facts that have the flag IS_HOST. Its facts are in order of time, and the other
 * lines of contents are sorted. origin is its host's name, or NULL. */
void elector_member_tie_host_lines (ElectorMember *self, const ElectorCluster *cluster, const char *origin,
                                    const ElectorLogContents *contents);

/* Once all members are tied, removes the tentative deaths that had no effect on the cluster. */
void elector_cluster_drop_unnoticed_kills (ElectorCluster *self);
