/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A program text that people read while it runs: its lines, and which of them are labeled.
 *
 * In the Python listing a label is a trailing comment, "#: label", which is not shown. In the C source it is
 * the name in STEP (NAME, …), and a step is lit by the line number that ran.
 *
 * A rule switch changes lines of the Python listing: "#: label -rule" marks a line that is gone while the switch is
 * on, and "#+rule code" is one that is there only then; "#+rule|other code" needs one of the two, and
 * "#+rule&other code" both. All lines of a statement have the same label.
 *
 * The listing of a Python script is its source, byte for byte and without labels.
 *
 * The listing of an algorithm in C keeps each line within 52 characters. It defines its timer methods in the order
 * of the C timers, because timers that expire together fire in that order. The tests in tests/listings check that it
 * behaves like the C code. Each note on a line says first what the line does, and then why. */

#pragma once

#include "core/protocol.h"
#include "core/record.h"

#include <glib-object.h>

typedef enum
{
  ELECTOR_LISTING_PYTHON,
  ELECTOR_LISTING_C
} ElectorListingLanguage;

typedef enum
{
  ELECTOR_LISTING_UNCHANGED,
  ELECTOR_LISTING_ADDED,         /* a switch has brought this line */
  ELECTOR_LISTING_AFTER_REMOVED, /* a switch has taken away what stood before this line */
} ElectorListingChange;

#define ELECTOR_TYPE_LISTING (elector_listing_get_type ())
G_DECLARE_FINAL_TYPE (ElectorListing, elector_listing, ELECTOR, LISTING, GObject)

ElectorListing *elector_listing_new (const ElectorProtocol *protocol, ElectorListingLanguage language, guint32 rules);
ElectorListing *elector_listing_new_from_text (const ElectorProtocol *protocol, ElectorListingLanguage language,
                                               guint32 rules, const char *text);
const char *elector_listing_get_template (void); /* the source of a new algorithm; static */
const char *elector_listing_get_lock_template (gboolean has_sessions);
const char *elector_listing_get_name (ElectorListing *self); /* "bully_algorithm.py" */
const char *elector_listing_get_text (ElectorListing *self); /* as shown, without labels */
guint elector_listing_get_n_lines (ElectorListing *self);
char *elector_listing_dup_line (ElectorListing *self, int line); /* without its indentation */
char *elector_listing_quote_line (ElectorListing *self, int line);

const char *elector_listing_get_label (ElectorListing *self, guint line);
GKeyFile *elector_listing_get_notes (ElectorListing *self); /* empty for a user's program */
char *elector_listing_dup_key (ElectorListing *self, guint line); /* of the line in the notes, or NULL */
gboolean elector_listing_has_option (ElectorListing *self, const char *ids); /* whether one of "id|id" is on */
char *elector_listing_explain (ElectorListing *self, guint line); /* translated, never NULL; free with g_free() */
char *elector_listing_narrate (ElectorListing *self, const ElectorConfig *config, const ElectorRecord *step,
                               gsize length); /* free with g_free() */
ElectorListingChange elector_listing_get_change (ElectorListing *self, guint line, int *rule);
char *elector_listing_explain_change (ElectorListing *self, guint line); /* translated, or NULL; free with g_free() */
int elector_listing_find_record (ElectorListing *self, const ElectorRecord *step);
guint elector_listing_find_send (ElectorListing *self, guint line);
int elector_listing_get_step (ElectorListing *self, guint line); /* the step that line stands for, or -1 */
int elector_listing_find_step (ElectorListing *self, int step); /* its first labeled line, or -1 */
