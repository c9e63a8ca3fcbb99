/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Prefixes of tools that Elector does not know. They are found by what follows them: the start of a log line. */

#pragma once

#include "logs/import/lines/log-span.h"
#include "logs/import/lines/log-time.h"

gboolean elector_log_prefix_guess (ElectorSpan *line, gboolean is_timed, ElectorSpan *prefix, ElectorLogTime *time);
gboolean elector_log_prefix_skip_like (ElectorSpan *line, ElectorSpan model, ElectorSpan *prefix);
void elector_log_prefix_append_names (ElectorSpan prefix, GString *names);
