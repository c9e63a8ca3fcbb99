/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Quick tests for how JSON is laid out on a line. */

#pragma once

#include "logs/import/lines/log-span.h"

gboolean elector_log_json_opens_document (ElectorSpan line);
gboolean elector_log_json_continues_document (ElectorSpan line);
gboolean elector_log_json_starts_envelope (ElectorSpan text);
gboolean elector_log_json_starts_array (ElectorSpan line);
const char *elector_log_json_find_joint (ElectorSpan line);
