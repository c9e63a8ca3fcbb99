/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The run that is watched as something that can be saved: which file it is, whether that is up to date, and a copy
 * that survives if the program ends without being asked to. That is locked as long as its program lives; a file that
 * nobody locks was lost, and is offered at the next start. */

#pragma once

#include "session/elector-simulation.h"

/* What was done is never older than this in the file that survives. */
#define ELECTOR_DOCUMENT_DELAY_MSEC 1000

#define ELECTOR_TYPE_DOCUMENT (elector_document_get_type ())
G_DECLARE_FINAL_TYPE (ElectorDocument, elector_document, ELECTOR, DOCUMENT, GObject)

/* Signals: "changed" (): it is another file, or up to date, or not any more. "failed" (string): the copy could not be
 * written, and why; and with NULL, that it can be again. */
ElectorDocument *elector_document_new (ElectorSimulation *simulation, const char *folder);
void elector_document_set_text (ElectorDocument *self, char *text);
GFile *elector_document_get_file (ElectorDocument *self);
gboolean elector_document_get_modified (ElectorDocument *self);

gboolean elector_document_is_worth_saving (ElectorDocument *self);
gboolean elector_document_is_simulated (ElectorDocument *self);
char *elector_document_format (ElectorDocument *self);

void elector_document_open (ElectorDocument *self, ElectorBranches *branches, GFile *file);
void elector_document_rescue (ElectorDocument *self);
gboolean elector_document_save (ElectorDocument *self, GFile *file, GError **error);
void elector_document_close (ElectorDocument *self);

char *elector_document_get_standard_folder (void);
GFile *elector_document_find_lost (const char *folder);
void elector_document_discard (GFile *lost);
