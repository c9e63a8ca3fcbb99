/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The diagnosis of a recording in two sentences, for the headline. */

#pragma once

#include "run/elector-recording.h"

/* Returns what happened. The caller frees the string. */
char *elector_loss_summary_format_headline (ElectorRecording *recording);

/* Returns the cause, or NULL if the recording is not of one incident. The caller frees the string. */
char *elector_loss_summary_format_answer (ElectorRecording *recording);
