/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Respells the arguments of a command: it mends typing slips, replaces declared synonyms, and moves words to where they
 * belong. It never drops a word or a value, and supplies nothing but the time of a fault that needs one. A word that it
 * does not know stays, so the command is refused again, and cli-correct.c suggests nothing.
 *
 * It goes no further, because a command that is merely similar would answer another question. */

#pragma once

#include "cli/cli-names.h"

typedef struct
{
  const char *message; /* with which the command was refused */
  GPtrArray *notes;    /* a sentence for each word that was of another kind */
  GPtrArray *choices;  /* the names that fit in place of the word in message, the nearest first; or NULL */
} ElectorCliMending;

/* Sets the choices, if they are not set yet and the message is about word. */
void elector_cli_mending_offer (ElectorCliMending *self, GPtrArray *names, const char *word);

GStrv elector_cli_mend (const char *command, char **arguments, ElectorCliMending *mending);
char *elector_cli_mend_fault (const char *text, const ElectorConfig *config, gboolean needs_time,
                              ElectorCliMending *mending);
