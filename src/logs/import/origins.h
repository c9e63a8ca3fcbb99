/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Decides which of the origins that a file's prefixes and headings suggest really tell its members apart. */

#pragma once

#include "logs/import/log-stream.h"

/* A file may have so many streams before further guessed origins are ignored. */
#define ELECTOR_LOG_MAX_GUESSED_ORIGINS 256

void elector_streams_settle_origins (ElectorLogContents *contents);
