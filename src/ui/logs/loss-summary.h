/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The diagnosis of a recording in two sentences, for the headline. */

#pragma once

#include "run/elector-recording.h"

/* Returns how often leadership was lost. The caller frees the string. */
char *elector_loss_summary_format_headline (ElectorRecording *recording);

/* Returns the worst outage and its cause, or NULL if leadership was never lost. The caller frees the string. */
char *elector_loss_summary_format_answer (ElectorRecording *recording);
