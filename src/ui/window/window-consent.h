/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shows the code in a file, and asks whether it may run; see script/consent.h. */

#pragma once

#include "elector-window.h"

/* Opens the same thing again, now that the user has consented. */
typedef void (*ElectorWindowRetry) (ElectorWindow *window, const char *argument);

/* Asks for consent if that is what error lacks, and otherwise shows error, which may be NULL, in the error bar. */
void elector_window_complain_or_ask (ElectorWindow *self, const GError *error, ElectorWindowRetry retry,
                                     const char *argument);

/* The same for an error from opening file. */
void elector_window_complain_or_ask_for_file (ElectorWindow *self, const GError *error, GFile *file);
