/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The event log, newest first. A row is a place in time: activating it goes there. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_LOG_VIEW (elector_log_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLogView, elector_log_view, ELECTOR, LOG_VIEW, ElectorView)

void elector_log_view_ask (ElectorLogView *self, GVariant *what);
void elector_log_view_set_simple (ElectorLogView *self, gboolean simple);
void elector_log_view_set_untitled (ElectorLogView *self, gboolean untitled);
