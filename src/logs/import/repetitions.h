/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Removes the lines that a file contains twice because overlapping exports of one log were concatenated. */

#pragma once

#include "logs/import/fact.h"

void elector_facts_drop_repetitions (GArray *facts, gint64 jitter);
