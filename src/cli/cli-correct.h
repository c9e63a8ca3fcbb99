/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds the command that a refused one may have meant. A guess is never run, and it is suggested only if a rehearsal
 * accepts it. */

#pragma once

#include <glib.h>

char *elector_cli_correct (char **words, const GError *error, char **reason);
