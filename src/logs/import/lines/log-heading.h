/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Headings with which people and tools separate the logs of several members in one text. */

#pragma once

#include "logs/import/lines/log-span.h"

char *elector_log_heading_get_name (ElectorSpan line, const char *const *programs);
