/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Detects the encoding of an unpacked file, skips it if it is binary, and passes its text on as UTF-8. */

#pragma once

#include "logs/import/lines/log-source.h"

void elector_log_text_read (ElectorLogSource *source);
