/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-save.h"

#include "ui/widgets/file-names.h"
#include "window-editor.h"
#include "window-files.h"
#include "window-recent.h"

#include <glib/gi18n.h>

/* A run file holds the inputs of a simulation, and a recording has none. Says what to keep instead, and returns FALSE. */
gboolean
elector_files_can_save (ElectorFiles *self)
{
  ElectorRun *run = elector_simulation_get_run (elector_window_get_simulation (self->window));

  if (elector_document_is_simulated (self->document))
    return TRUE;
  elector_window_tell (self->window, elector_run_get_observation (run) != NULL
                                       ? _("A replay of logs cannot be saved. Keep the log files instead.")
                                       : _("An exercise has no run file. Save its sheet on the Learn page."));
  return FALSE;
}

static void
save (ElectorFiles *self, GFile *file)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *name = g_file_get_basename (file), *text = NULL;

  if (!elector_document_save (self->document, file, &error))
    {
      elector_window_complain (self->window, error);
      return;
    }
  elector_files_note_recent (self, file, TRUE);
  elector_window_complain (self->window, NULL);
  /* Translators: a file's name */
  text = g_strdup_printf (_("Saved as “%s”"), name);
  elector_window_tell (self->window, text);
}

static void
save_chosen_cb (GFile *file, gpointer user_data)
{
  g_autoptr (GtkWidget) window = user_data;
  ElectorFiles *self = elector_window_get_files (ELECTOR_WINDOW (window));

  if (file != NULL && !self->closed && elector_files_can_save (self))
    save (self, file);
}

static void
save_run_as_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorFiles *self = elector_window_get_files (ELECTOR_WINDOW (widget));
  g_autofree char *own = elector_document_suggest_name (self->document);
  const char *suggested = own != NULL ? own : _("Run.elector");
  g_autoptr (GtkFileFilter) filter = elector_files_make_filter ();

  if (elector_files_can_save (self))
    elector_files_choose_target (GTK_WINDOW (widget), _("Save Run"), suggested, ELECTOR_FILE_SUFFIX, filter,
                                 save_chosen_cb, g_object_ref (widget));
}

static void
save_run_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorFiles *self = elector_window_get_files (ELECTOR_WINDOW (widget));
  GFile *file = elector_document_get_file (self->document);

  if (file != NULL)
    save (self, file);
  else
    save_run_as_action (widget, name, parameter);
}

/* --- Ctrl+S and Ctrl+Shift+S save the algorithm while it is being edited, and otherwise the run --- */

static void
save_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  gboolean is_editing = elector_window_is_editing (ELECTOR_WINDOW (widget));

  gtk_widget_activate_action (widget, is_editing ? "win.save-algorithm" : "win.save-run", NULL);
}

static void
save_as_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  gboolean is_editing = elector_window_is_editing (ELECTOR_WINDOW (widget));

  gtk_widget_activate_action (widget, is_editing ? "win.save-algorithm-as" : "win.save-run-as", NULL);
}

/* Shows a shortcut beside the item of an action, or removes it. */
static void
show_shortcut (GMenuModel *menu, const char *action, const char *keys, gboolean is_shown)
{
  for (int i = 0; i < g_menu_model_get_n_items (menu); i++)
    {
      g_autoptr (GMenuModel) section = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SECTION);
      g_autoptr (GVariant) shown = g_menu_model_get_item_attribute_value (menu, i, "accel", NULL);
      g_autoptr (GMenuItem) item = NULL;
      g_autofree char *name = NULL;

      if (section != NULL)
        show_shortcut (section, action, keys, is_shown);
      if (!g_menu_model_get_item_attribute (menu, i, G_MENU_ATTRIBUTE_ACTION, "s", &name) || !g_str_equal (name, action)
          || (shown != NULL) == is_shown)
        continue;
      item = g_menu_item_new_from_model (menu, i);
      g_menu_item_set_attribute_value (item, "accel", is_shown ? g_variant_new_string (keys) : NULL);
      g_menu_remove (G_MENU (menu), i);
      g_menu_insert_item (G_MENU (menu), i, item);
    }
}

/* Shows the two shortcuts beside the run's items, unless they save the algorithm now. */
void
elector_files_show_save_shortcuts (GMenuModel *menu, gboolean is_editing)
{
  show_shortcut (menu, "win.save-run", "<Ctrl>s", !is_editing);
  show_shortcut (menu, "win.save-run-as", "<Ctrl><Shift>s", !is_editing);
}

void
elector_files_install_save_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "win.save", NULL, save_action);
  gtk_widget_class_install_action (klass, "win.save-as", NULL, save_as_action);
  gtk_widget_class_install_action (klass, "win.save-run", NULL, save_run_action);
  gtk_widget_class_install_action (klass, "win.save-run-as", NULL, save_run_as_action);
}
