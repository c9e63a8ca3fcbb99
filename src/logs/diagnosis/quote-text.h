/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shortens log lines for a reader. The results may contain control characters. Free them with g_free(). */

#pragma once

#include "logs/import/log-set.h"

char *elector_quote_shorten (ElectorLogSet *logs, const ElectorFact *line, gboolean with_error);
char *elector_quote_reason (ElectorLogSet *logs, const ElectorFact *line);
