/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The names that log collectors give to the message, time and origin of a line, as JSON members, labels or columns. */

#pragma once

#include "logs/import/lines/log-json.h"

int elector_log_field_rank_message (ElectorSpan name);
int elector_log_field_rank_time (ElectorSpan name);
int elector_log_field_rank_origin (ElectorSpan name);
const ElectorJsonToken *elector_log_field_find_origin (const ElectorJsonToken *object);
