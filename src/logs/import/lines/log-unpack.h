/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Removes compression and archives, layer by layer, and passes each file inside to the text reader. */

#pragma once

#include "logs/import/lines/log-source.h"

void elector_log_unpack (ElectorLogSource *source);
