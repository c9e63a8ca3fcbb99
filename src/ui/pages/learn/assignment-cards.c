/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "assignment-cards.h"

#include "grading/assignment.h"
#include "ui/views/assignment/elector-coursework.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

#define PADDING 14

/* Runs whenever the page comes into view, because the work is done on another one. */
static void
update_work_cb (GtkWidget *card, GtkLabel *label)
{
  ElectorEditor *editor = g_object_get_data (G_OBJECT (card), "editor");
  const ElectorAssignment *assignment = g_object_get_data (G_OBJECT (card), "assignment");
  g_autofree char *draft = elector_coursework_name_draft (assignment);
  g_autofree char *file = editor != NULL ? elector_editor_find_work (editor, draft, assignment->starter) : NULL;
  g_autofree char *text = file != NULL ? g_strdup_printf (_ ("Continue: %s"), file) : NULL;

  elector_label_tell (label, text);
  gtk_accessible_update_property (GTK_ACCESSIBLE (card), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION,
                                  gtk_label_get_text (label), -1);
}

static GtkWidget *
new_card (ElectorAssignment *assignment, ElectorEditor *editor)
{
  GtkBox *box = g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 4, "margin-start",
                              PADDING, "margin-end", PADDING, "margin-top", PADDING, "margin-bottom", PADDING, NULL);
  GtkWidget *card = g_object_new (GTK_TYPE_BUTTON, "child", box, NULL);
  GtkWidget *work = elector_label_new (NULL, "heading");
  g_autofree char *count = g_strdup_printf (
      ngettext ("Python · %u check", "Python · %u checks", assignment->checks->len), assignment->checks->len);

  gtk_widget_add_css_class (card, "card");
  gtk_box_append (box, elector_label_new (assignment->title, "title-4"));
  gtk_box_append (box, elector_label_new (assignment->description, "body"));
  gtk_box_append (box, elector_label_new (count, "caption"));
  gtk_box_append (box, work);
  gtk_widget_add_css_class (work, "accent");
  g_object_set_data_full (G_OBJECT (card), "assignment", elector_assignment_ref (assignment),
                          (GDestroyNotify) elector_assignment_unref);
  g_object_set_data (G_OBJECT (card), "editor", editor);
  g_signal_connect (card, "map", G_CALLBACK (update_work_cb), work);
  gtk_accessible_update_property (GTK_ACCESSIBLE (card), GTK_ACCESSIBLE_PROPERTY_LABEL, assignment->title, -1);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (card), "s", assignment->id);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (card), "win.start-assignment");
  return card;
}

void
elector_assignment_cards_add (GtkWidget *parent, ElectorEditor *editor)
{
  g_auto (GStrv) ids = elector_assignment_list ();

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorAssignment) assignment = elector_assignment_load (ids[i], NULL);

      if (assignment != NULL)
        gtk_widget_insert_before (new_card (assignment, editor), parent, NULL);
    }
}
