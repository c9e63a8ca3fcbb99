/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The prefixes of a text line: those that wrappers put before it, and the program's own timestamp. */

#pragma once

#include "logs/import/lines/log-span.h"
#include "logs/import/lines/log-time.h"

/* What one wrapper says about a line. Each part may be empty. */
typedef struct
{
  ElectorSpan origin;
  ElectorSpan program;
  ElectorSpan pid; /* begins with the digits of the program's process id, if there is one */
  ElectorLogTime time;
} ElectorLogPrefix;

gboolean elector_log_prefix_is_level (ElectorSpan word);
gboolean elector_log_prefix_is_preposition (ElectorSpan word);
gboolean elector_log_prefix_take (ElectorSpan *line, ElectorLogPrefix *prefix);
gboolean elector_log_prefix_find_time (ElectorSpan line, ElectorLogTime *time);
