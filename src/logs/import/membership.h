/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Forms clusters from streams: one for each system, lock or monitored group, with named members. */

#pragma once

#include "logs/import/cluster.h"
#include "logs/import/log-stream.h"

GPtrArray *elector_clusters_form (ElectorLogContents *contents, GPtrArray *systems, GError **error);
