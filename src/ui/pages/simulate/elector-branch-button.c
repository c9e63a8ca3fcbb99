/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-branch-button.h"

#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "elector-branch-row.h"

#include <glib/gi18n.h>
#include <string.h>

struct _ElectorBranchButton
{
  ElectorView parent_instance;

  gboolean stale;   /* the list gets other rows in the next frame: not while one of them is at work */
  gboolean compact; /* it shows only the number, and keeps its room while hidden, so that the tabs do not move */

  /* Template children */
  GtkWidget *button;
  GtkLabel *count;
  GtkPopover *popover;
  GtkListBox *list;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorBranchButton, elector_branch_button, ELECTOR_TYPE_VIEW)

static void
activated_cb (ElectorBranchButton *self, ElectorBranchRow *row)
{
  elector_simulation_go_to_branch (elector_view_get_simulation (self), elector_branch_row_get_branch (row));
}

static void
fill_list (ElectorBranchButton *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  ElectorBranches *branches = elector_simulation_get_branches (simulation);
  GtkWidget *row;

  self->stale = FALSE;
  while ((row = gtk_widget_get_first_child (GTK_WIDGET (self->list))) != NULL)
    gtk_list_box_remove (self->list, row);
  for (guint i = 0; i < elector_branches_get_n (branches); i++)
    {
      ElectorBranch *branch = elector_branches_get (branches, i);

      row = elector_branch_row_new (simulation, branch);
      gtk_list_box_append (self->list, row);
      if (branch == elector_branches_get_current (branches))
        gtk_list_box_select_row (self->list, GTK_LIST_BOX_ROW (row));
    }
}

static void
focus_current_row (ElectorBranchButton *self)
{
  if (gtk_list_box_get_selected_row (self->list) != NULL)
    gtk_widget_grab_focus (GTK_WIDGET (gtk_list_box_get_selected_row (self->list)));
}

/* The popover has looked for something to focus before the list had its rows. */
static void
show_cb (ElectorBranchButton *self)
{
  fill_list (self);
  focus_current_row (self);
}

static void
elector_branch_button_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorBranchButton *self = ELECTOR_BRANCH_BUTTON (view);
  gboolean had_focus = gtk_widget_get_focus_child (GTK_WIDGET (self->list)) != NULL;

  if (!self->stale || !gtk_widget_get_visible (GTK_WIDGET (self->popover)))
    return;
  fill_list (self);
  if (had_focus)
    focus_current_row (self);
}

static void
branches_cb (ElectorBranchButton *self, ElectorBranches *branches)
{
  guint n = elector_branches_get_n (branches);
  g_autofree char *count = g_strdup_printf ("%u", n);
  g_autofree char *label = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u branch", "%u branches", n), n);
  gboolean forked = FALSE;

  g_object_get (branches, "forked", &forked, NULL);
  if (strcmp (gtk_label_get_label (self->count), self->compact ? count : label) != 0)
    {
      gtk_label_set_label (self->count, self->compact ? count : label);
      gtk_accessible_update_property (GTK_ACCESSIBLE (self->button), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
    }
  gtk_widget_set_visible (GTK_WIDGET (self), forked || self->compact);
  elector_widget_set_shown (self->button, forked);
  if (!forked)
    gtk_popover_popdown (self->popover);
  self->stale = TRUE;
  elector_view_queue_update (self);
}

static void
branched_cb (ElectorBranchButton *self)
{
  gtk_widget_activate_action (GTK_WIDGET (self), "win.offer-undo", "s", _("The run continues in a new branch"));
}

static void
elector_branch_button_changed (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorBranches *branches = simulation != NULL ? elector_simulation_get_branches (simulation) : NULL;

  if (simulation == NULL)
    return;
  g_signal_connect_object (branches, "changed", G_CALLBACK (branches_cb), view, G_CONNECT_SWAPPED);
  g_signal_connect_object (simulation, "branched", G_CALLBACK (branched_cb), view, G_CONNECT_SWAPPED);
  branches_cb (ELECTOR_BRANCH_BUTTON (view), branches);
}

static void
elector_branch_button_class_init (ElectorBranchButtonClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  ELECTOR_VIEW_CLASS (klass)->update = elector_branch_button_update;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_branch_button_changed;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-branch-button.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorBranchButton, button, count, popover, list);
  ELECTOR_BIND_CALLBACKS (widget_class, show_cb, activated_cb);
}

void
elector_branch_button_set_compact (ElectorBranchButton *self, gboolean compact)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  self->compact = compact;
  if (simulation != NULL)
    branches_cb (self, elector_simulation_get_branches (simulation));
}
