/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The bar above the text, and whether the text can be edited. */

#include "code-view-private.h"

#include "changes-popover.h"
#include "script/python-lines.h"

#include <glib/gi18n-lib.h>

void
elector_code_view_update_room (ElectorCodeView *self)
{
  gboolean needs_room = self->draft != NULL || gtk_widget_get_visible (GTK_WIDGET (self->trial))
                        || gtk_widget_get_visible (GTK_WIDGET (self->bugs));

  /* The card of Find Bugs stays open behind a trial or a slide. */
  gtk_widget_set_visible (gtk_widget_get_parent (GTK_WIDGET (self->bugs)),
                          !gtk_widget_get_visible (GTK_WIDGET (self->trial)) && !self->is_slide);
  if (self->needs_room == needs_room)
    return;
  self->needs_room = needs_room;
  g_signal_emit_by_name (self, "needs-room-changed");
}

static void
make_changes_cb (GtkMenuButton *button, gpointer user_data)
{
  ElectorCodeView *self = user_data;
  int width = CLAMP (gtk_widget_get_width (GTK_WIDGET (gtk_widget_get_root (GTK_WIDGET (self)))) - 48, 200, 640);

  if (self->draft != NULL)
    gtk_menu_button_set_popover (button, elector_changes_popover_new (elector_draft_get_original (self->draft),
                                                                      elector_draft_get_text (self->draft), width));
}

/* The file that Save writes to, with a dot while it is out of date. */
static char *
format_file_name (ElectorDraft *draft)
{
  return g_strconcat (elector_draft_has_unsaved_changes (draft) ? "• " : "", elector_draft_get_name (draft), NULL);
}

/* Returns the user's own code that Find Bugs can search, and sets its file name; or returns NULL. */
static const char *
get_program (ElectorCodeView *self, const char **name)
{
  guint first = 0, last = 0;

  if (self->editor == NULL || self->has_checks || elector_code_view_is_folded (self)
      || elector_trial_view_get_shown (self->trial, &first, &last) != NULL)
    return NULL;
  if (self->draft != NULL)
    {
      *name = elector_draft_get_name (self->draft);
      return elector_draft_get_text (self->draft);
    }
  if (self->protocol == NULL || self->protocol->source == NULL || elector_script_is_shipped (self->protocol->script))
    return NULL;
  *name = elector_script_get_file_name (self->protocol->script);
  return self->protocol->source;
}

/* Returns FALSE if the code is not the user's. Code that does not run gets the cursor at its error instead. */
gboolean
elector_code_view_find_bugs (ElectorCodeView *self)
{
  const char *name = NULL;
  const char *source = get_program (self, &name);
  gboolean is_listing = self->draft != NULL && elector_draft_get_origin (self->draft, NULL) != NULL;

  if (source == NULL)
    return FALSE;
  if (self->draft != NULL && elector_editor_report_problem (self->editor) != NULL)
    {
      elector_view_update (self);
      if (elector_code_view_go_to_error (self))
        {
          elector_code_view_start_typing (self);
          return TRUE;
        }
    }
  elector_trial_view_close (self->trial);
  elector_code_view_select_line (self, -1);
  elector_bugs_view_start (self->bugs, name, source, is_listing ? elector_draft_get_original (self->draft) : NULL,
                           self->trial);
  return TRUE;
}

/* Writes the line as one edit. The cursor goes there, so that the user sees the line and Undo takes it back. */
static void
declared_cb (ElectorCodeView *self, const char *word)
{
  const char *name = NULL;
  const char *source = get_program (self, &name);
  guint line = 0;
  g_autofree char *text = source != NULL ? elector_python_set_constant (source, "TOLERATES", word, &line) : NULL;
  GtkTextIter cursor;

  if (text == NULL)
    {
      gtk_widget_activate_action (GTK_WIDGET (self), "win.tell", "s",
                                  _ ("The program already uses TOLERATES in another way. Edit that line yourself."));
      return;
    }
  elector_code_view_show_step (self, FALSE);
  if (!g_str_equal (text, source))
    elector_code_buffer_patch (self->buffer, text);
  gtk_text_buffer_get_iter_at_line (GTK_TEXT_BUFFER (self->buffer), &cursor, (int) line);
  gtk_text_buffer_place_cursor (GTK_TEXT_BUFFER (self->buffer), &cursor);
  elector_code_view_find_bugs (self);
  elector_code_view_start_typing (self);
  elector_code_text_reveal_cursor (elector_code_view_get_text (self));
}

/* The card outlasts a trial, whose run has another program. */
static void
update_bugs (ElectorCodeView *self, gboolean tries)
{
  const char *name = NULL;
  const char *source = get_program (self, &name);

  gtk_widget_set_visible (self->find_bugs, source != NULL);
  if (!tries)
    elector_bugs_view_set_program (self->bugs, name, source,
                                   source != NULL && elector_editor_get_problem (self->editor) != NULL);
}

void
elector_code_view_set_has_checks (ElectorCodeView *self, gboolean has_checks)
{
  if (self->has_checks == has_checks)
    return;
  self->has_checks = has_checks;
  elector_code_view_update_bar (self);
}

/* The bar above the text, and whether the text can be edited. */
void
elector_code_view_update_bar (ElectorCodeView *self)
{
  guint first = 0, last = 0;
  gboolean tries = elector_trial_view_get_shown (self->trial, &first, &last) != NULL;
  gboolean is_built_in = self->protocol != NULL && self->protocol->script == NULL;
  gboolean has_python =
      self->draft != NULL
      || (self->protocol != NULL && (is_built_in ? self->protocol->listing : self->protocol->source) != NULL);
  gboolean may_edit = self->editor != NULL && has_python && !tries && !elector_code_view_is_folded (self);
  gboolean editable = may_edit && (self->draft != NULL || self->language == ELECTOR_LISTING_PYTHON);
  GFile *file = self->draft != NULL ? elector_draft_get_file (self->draft) : NULL;
  g_autofree char *name = NULL, *path = file != NULL ? g_file_get_parse_name (file) : NULL;

  if (tries && last > 0)
    name = first == last ? g_strdup_printf (_ ("Line %u is left out"), first)
                         : g_strdup_printf (_ ("Lines %u to %u are left out"), first, last);
  else if (tries && elector_trial_view_find_line (self->trial) > 0)
    name = g_strdup_printf (_ ("Your change at line %u"), elector_trial_view_find_line (self->trial));
  else if (self->draft != NULL)
    name = format_file_name (self->draft);
  else
    name = g_strdup (elector_code_view_get_listing (self) != NULL
                         ? elector_listing_get_name (elector_code_view_get_listing (self))
                         : "");
  elector_code_view_update_views (self);
  gtk_label_set_label (self->name, name);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self->name), path);
  elector_css_class_set (self, "editing", self->draft != NULL);
  elector_code_view_set_part_visible (self, GTK_WIDGET (self->edit), may_edit && self->draft == NULL);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "code.show-c", is_built_in && self->draft == NULL);
  elector_code_view_set_part_visible (self, self->draft_tools,
                                      self->draft != NULL && gtk_widget_get_visible (self->bar)
                                          && !elector_code_view_shows_step (self));
  elector_code_text_set_can_edit (elector_code_view_get_text (self), editable);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "code.try-without",
                                 editable && elector_code_view_get_listing (self) != NULL);
  update_bugs (self, tries);
  elector_code_view_update_hint (self);
  elector_code_view_update_room (self);
}

void
elector_code_view_init_bar (ElectorCodeView *self)
{
  g_signal_connect_object (self->bugs, "declared", G_CALLBACK (declared_cb), self, G_CONNECT_SWAPPED);
  gtk_menu_button_set_create_popup_func (self->changes, make_changes_cb, self, NULL);
  elector_code_view_update_bar (self);
}
