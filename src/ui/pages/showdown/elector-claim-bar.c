/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-claim-bar.h"

#include "protocols/registry.h"
#include "session/elector-showdown.h"
#include "ui/widgets/elector-fold.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

struct _ElectorClaimBar
{
  AdwBin parent_instance;

  const ElectorShowdownClaim *current; /* or NULL */
  ElectorFold *fold;
  GtkWidget *groups[ELECTOR_SHOWDOWN_MIN]; /* the name of an algorithm, and the buttons of its claims */
  GtkWidget *menu;
  GtkLabel *menu_label;
};

G_DEFINE_FINAL_TYPE (ElectorClaimBar, elector_claim_bar, ADW_TYPE_BIN)

static const char *
get_name (const ElectorShowdownClaim *claim)
{
  return claim->name != NULL ? g_dpgettext2 (NULL, "claim", claim->name) : _ (claim->text);
}

/* GTK 4.8 does not tell a screen reader that a toggle button is pressed, so its name does. */
static void
update_button (ElectorClaimBar *self, GtkToggleButton *button)
{
  const ElectorShowdownClaim *claim = g_object_get_data (G_OBJECT (button), "claim");
  const char *group = _ (claim->group);
  /* Translators: like “For Raft: Robust, selected” */
  g_autofree char *spoken =
      g_strdup_printf (claim == self->current ? _ ("%s: %s, selected") : _ ("%s: %s"), group, get_name (claim));

  gtk_toggle_button_set_active (button, claim == self->current);
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, spoken, -1);
}

/* Without the row, the menu names the current claim. With it, the menu is marked if that claim has no button. */
static void
update (ElectorClaimBar *self)
{
  gboolean has_row = elector_fold_get_level (self->fold) > 0;
  const char *title = self->current != NULL ? _ (self->current->text) : _ ("Common claims");
  g_autofree char *spoken = g_strdup_printf (_ ("%s: %s, selected"), _ ("Common claims"), title);

  for (guint i = 0; i < G_N_ELEMENTS (self->groups); i++)
    {
      gtk_widget_set_visible (self->groups[i], has_row);
      for (GtkWidget *child = gtk_widget_get_first_child (self->groups[i]); child != NULL;
           child = gtk_widget_get_next_sibling (child))
        if (GTK_IS_TOGGLE_BUTTON (child))
          update_button (self, GTK_TOGGLE_BUTTON (child));
    }
  gtk_label_set_label (self->menu_label, has_row ? _ ("More") : title);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->menu), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  !has_row && self->current != NULL ? spoken : _ ("Common claims"), -1);
  elector_css_class_set (self->menu, "flat", has_row);
  elector_css_class_set (self->menu, "current", has_row && self->current != NULL && self->current->name == NULL);
}

/* Space on the current claim plays and pauses, as everywhere. Enter restarts it. */
static gboolean
key_pressed_cb (GtkToggleButton *button, guint keyval, guint keycode, GdkModifierType modifiers)
{
  if ((keyval != GDK_KEY_space && keyval != GDK_KEY_KP_Space) || !gtk_toggle_button_get_active (button)
      || (modifiers & gtk_accelerator_get_default_mod_mask ()) != 0)
    return FALSE;
  return gtk_widget_activate_action (GTK_WIDGET (button), "win.toggle-play", NULL);
}

/* The sign says whether the claim speaks for or against its algorithm, and not whether it is true. */
static GtkWidget *
new_button (ElectorClaimBar *self, const ElectorShowdownClaim *claim)
{
  const char *name = get_name (claim);
  g_autofree char *label = g_strdup_printf ("%s %s", claim->is_drawback ? "−" : "+", name);
  g_autofree char *tooltip = g_strdup_printf ("%s: %s", _ (claim->group), _ (claim->text));
  GtkWidget *button = g_object_new (GTK_TYPE_TOGGLE_BUTTON, "child", gtk_label_new (label), NULL);
  GtkEventController *keys = gtk_event_controller_key_new ();

  g_object_set_data (G_OBJECT (button), "claim", (gpointer) claim);
  gtk_widget_set_tooltip_text (button, tooltip);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "s", claim->id);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "showdown.show-claim");
  g_signal_connect_object (button, "clicked", G_CALLBACK (update), self, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  g_signal_connect_swapped (keys, "key-pressed", G_CALLBACK (key_pressed_cb), button);
  gtk_widget_add_controller (button, keys);
  return button;
}

static GtkWidget *
new_group (ElectorClaimBar *self, guint subject)
{
  GtkWidget *group = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);

  gtk_widget_set_hexpand (group, TRUE);
  gtk_widget_add_css_class (group, "claim-group");
  gtk_box_append (GTK_BOX (group), gtk_label_new (_ (elector_registry_get_protocol (subject)->name)));
  for (guint i = 0; i < n; i++)
    if (claims[i].name != NULL && claims[i].subject == subject)
      gtk_box_append (GTK_BOX (group), new_button (self, &claims[i]));
  return group;
}

/* The menu has the claims whose buttons are not shown. */
static void
level_cb (ElectorClaimBar *self)
{
  g_autoptr (GMenu) menu = g_menu_new ();
  gboolean has_row = elector_fold_get_level (self->fold) > 0;
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);

  for (guint i = 0; i < n;)
    {
      g_autoptr (GMenu) section = g_menu_new ();
      const char *group = claims[i].group;

      for (; i < n && claims[i].group == group; i++)
        {
          g_autofree char *action = g_strconcat ("showdown.show-claim::", claims[i].id, NULL);

          if (!has_row || claims[i].name == NULL)
            g_menu_append (section, get_name (&claims[i]), action);
        }
      if (g_menu_model_get_n_items (G_MENU_MODEL (section)) > 0)
        g_menu_append_section (menu, has_row ? NULL : _ (group), G_MENU_MODEL (section));
    }
  gtk_menu_button_set_menu_model (GTK_MENU_BUTTON (self->menu), G_MENU_MODEL (menu));
  update (self);
}

static void
elector_claim_bar_class_init (ElectorClaimBarClass *klass)
{
}

static void
elector_claim_bar_init (ElectorClaimBar *self)
{
  GtkWidget *row = g_object_new (GTK_TYPE_BOX, "homogeneous", TRUE, NULL); /* Its halves begin where the stages do. */
  GtkWidget *second_half = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);

  for (guint i = 0; i < G_N_ELEMENTS (self->groups); i++)
    gtk_box_append (GTK_BOX (i == 0 ? row : second_half), self->groups[i] = new_group (self, i));
  gtk_box_append (GTK_BOX (row), second_half);
  gtk_widget_add_css_class (row, "claim-row");
  self->menu_label = g_object_new (GTK_TYPE_LABEL, "ellipsize", PANGO_ELLIPSIZE_END, "width-chars", 5, NULL);
  self->menu = g_object_new (GTK_TYPE_MENU_BUTTON, "child", self->menu_label, "always-show-arrow", TRUE, "tooltip-text",
                             _ ("Other claims"), NULL);
  gtk_box_append (GTK_BOX (second_half), self->menu);
  self->fold = g_object_new (ELECTOR_TYPE_FOLD, "child", row, NULL);
  elector_fold_set_breaks (self->fold, 1, (const int[]) { 0 });
  g_signal_connect_object (self->fold, "notify::level", G_CALLBACK (level_cb), self, G_CONNECT_SWAPPED);
  adw_bin_set_child (ADW_BIN (self), GTK_WIDGET (self->fold));
  gtk_widget_add_css_class (GTK_WIDGET (self), "claim-bar");
  level_cb (self);
}

void
elector_claim_bar_set_current (ElectorClaimBar *self, const ElectorShowdownClaim *claim)
{
  self->current = claim;
  update (self);
}
