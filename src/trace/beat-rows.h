/* SPDX-License-Identifier: GPL-3.0-or-later */

/* As one tells it: a list of ElectorTraceItems, one a beat, the newest first. */

#pragma once

#include "trace/elector-log.h"

void elector_beat_rows_show (GListStore *rows, const ElectorBeats *beats, guint n_skipped, guint n, guint n_told,
                             guint position, const char *text);
void elector_beat_rows_show_only (GListStore *rows, GPtrArray *beats, ElectorTrace *trace);
GListModel *elector_beat_rows_open (GListStore *rows, ElectorTraceItem *item, ElectorTrace *trace, gboolean only_mark);
void elector_beat_rows_extend (GListStore *rows, ElectorTraceItem *item, ElectorLog *log, guint position);
guint elector_beat_rows_find_event (GListStore *rows, ElectorTrace *trace, guint event);
