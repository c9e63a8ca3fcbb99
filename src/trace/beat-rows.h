/* SPDX-License-Identifier: GPL-3.0-or-later */

/* As one tells it: a list of ElectorTraceItems, one a beat, the newest first. */

#pragma once

#include "trace/elector-trace-item.h"

void elector_beat_rows_show (GListStore *rows, const ElectorBeats *beats, guint n_skipped, guint n, guint n_told,
                             guint position, const char *text);
void elector_beat_rows_show_only (GListStore *rows, GPtrArray *beats, ElectorTrace *trace);
GListModel *elector_beat_rows_open (GListStore *rows, ElectorTraceItem *item, ElectorTrace *trace);
