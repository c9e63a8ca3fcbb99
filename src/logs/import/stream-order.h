/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Puts each stream in chronological order, and gives every fact a time on a common scale. */

#pragma once

#include "logs/import/log-stream.h"

gboolean elector_streams_put_in_order (ElectorLogContents *contents, GError **error);
