/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A row of Setup: a title, an optional slider, and a field. The slider only writes into the field, so both take the
 * same path. Why a value was refused stands below them. */

#pragma once

#include <gtk/gtk.h>

#define ELECTOR_TYPE_SETTING_ROW (elector_setting_row_get_type ())
G_DECLARE_FINAL_TYPE (ElectorSettingRow, elector_setting_row, ELECTOR, SETTING_ROW, GtkBox)

typedef struct
{
  /* Returns the text for a position of the slider. NULL: the row has no slider. */
  char *(*format) (gpointer owner, guint id, gint64 value);

  /* Previews a value while the slider moves, or applies it if is_final. A final call follows each preview. It may name
   * the present value. */
  gboolean (*change) (gpointer owner, guint id, const char *text, gboolean is_final, GError **error);
} ElectorSettingFuncs;

/* funcs is static, and owner is an ancestor. */
ElectorSettingRow *elector_setting_row_new (const ElectorSettingFuncs *funcs, gpointer owner, guint id);

/* name is what a screen reader calls the controls. */
void elector_setting_row_set_title (ElectorSettingRow *self, const char *title, const char *name);
void elector_setting_row_set_help (ElectorSettingRow *self, const char *help, const char *placeholder);

/* Gives a long title a line of its own. */
void elector_setting_row_stack (ElectorSettingRow *self);

/* Takes over the positions of the slider: ascending gint64 items. */
void elector_setting_row_set_steps (ElectorSettingRow *self, GArray *steps);

/* Shows the present value. A slider that is being moved stays, and so does typed text unless the value is new. */
void elector_setting_row_show (ElectorSettingRow *self, const char *text, gint64 value);

/* Drops typed text, a move that has not been applied, and the reason for a refusal. */
void elector_setting_row_reset (ElectorSettingRow *self);

/* A refusal goes with the next change. The rows see to that among themselves, and other controls call this. */
void elector_setting_row_dismiss_refusal (void);
