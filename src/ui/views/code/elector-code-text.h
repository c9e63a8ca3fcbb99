/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The text view of the code panel. It shares the keyboard with the run, indents Python, and draws an error below its
 * line. Its parent must be a scrolled window.
 *
 * While the user reads, the text is read-only and has no caret: Space and the left and right arrows control the run,
 * and Tab moves the focus. Enter starts typing. All keys then belong to the text, until Escape gives them back. */

#pragma once

#include "elector-code-buffer.h"
#include "elector-completion.h"

#define ELECTOR_TYPE_CODE_TEXT (elector_code_text_get_type ())
G_DECLARE_FINAL_TYPE (ElectorCodeText, elector_code_text, ELECTOR, CODE_TEXT, GtkSourceView)

/* The property "editable" is set exactly while the user is typing, which requires can_edit. */
gboolean elector_code_text_get_typing (ElectorCodeText *self);
void elector_code_text_set_typing (ElectorCodeText *self, gboolean typing);
gboolean elector_code_text_get_can_edit (ElectorCodeText *self);
void elector_code_text_set_can_edit (ElectorCodeText *self, gboolean can_edit);
ElectorCompletion *elector_code_text_get_completion (ElectorCodeText *self);
gboolean elector_code_text_handle_key (ElectorCodeText *self, guint key, GdkModifierType state);

void elector_code_text_set_remarks (ElectorCodeText *self, GPtrArray *remarks);
const char *elector_code_text_get_remark (ElectorCodeText *self, guint line);

gboolean elector_code_text_set_error (ElectorCodeText *self, int line, const char *title, const char *detail);
gboolean elector_code_text_has_card (ElectorCodeText *self);
void elector_code_text_open_card (ElectorCodeText *self);
char *elector_code_text_format_error (const char *text);
gboolean elector_code_text_shows_line (ElectorCodeText *self, int line);
gboolean elector_code_text_shows_whole_line (ElectorCodeText *self, int line);
void elector_code_text_keep_line (ElectorCodeText *self, int line);
void elector_code_text_reveal_line (ElectorCodeText *self, int line);
void elector_code_text_set_buffer (ElectorCodeText *self, ElectorCodeBuffer *buffer);
int elector_code_text_get_cursor_line (ElectorCodeText *self);
int elector_code_text_get_reading_line (ElectorCodeText *self);
void elector_code_text_reveal_cursor (ElectorCodeText *self);
int elector_code_text_get_error_line (ElectorCodeText *self);
const char *elector_code_text_get_error (ElectorCodeText *self);
int elector_code_text_measure_char (ElectorCodeText *self);
int elector_code_text_measure_columns (ElectorCodeText *self, guint n_columns);
