/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A row of the event log: a mark for what matters, the time, and a sentence. */

#pragma once

#include "trace/elector-trace-item.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_LOG_ROW (elector_log_row_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLogRow, elector_log_row, ELECTOR, LOG_ROW, GtkBox)

void elector_log_row_set_item (ElectorLogRow *self, ElectorTraceItem *item, GtkTreeListRow *row);
