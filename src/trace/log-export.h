/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Writes the event log as plain text or CSV. */

#pragma once

#include "trace/elector-log.h"

char *elector_log_format (ElectorLog *self, gboolean as_csv, ElectorTime since, const char *ids, const char *recipe);
