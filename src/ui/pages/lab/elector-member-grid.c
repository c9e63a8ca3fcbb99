/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-member-grid.h"

#include "core/sites.h"
#include "core/stores.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

#define MEMBERS_MAX 99

struct _ElectorMemberGrid
{
  GtkBox parent_instance;

  GHashTable *deployments;  /* by preset; with all sites, however many are shown */
  ElectorDeployment *shown; /* one of them, or NULL */
  GtkSpinButton *buttons[ELECTOR_MAX_SITES + 1][ELECTOR_PRESET_ROLES_MAX];
  GtkSpinButton *factor; /* NULL if the preset has no brokers */
};

G_DEFINE_FINAL_TYPE (ElectorMemberGrid, elector_member_grid, GTK_TYPE_BOX)

static void
value_changed_cb (GtkSpinButton *button, guint *count)
{
  *count = (guint) gtk_spin_button_get_value_as_int (button);
  g_signal_emit_by_name (gtk_widget_get_ancestor (GTK_WIDGET (button), ELECTOR_TYPE_MEMBER_GRID), "changed");
}

/* Each cell has its own label, so that a row can wrap in a narrow window. */
static GtkWidget *
new_cell (const char *caption, const char *accessible_name, guint *count, GtkSpinButton **slot)
{
  GtkWidget *cell = g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "hexpand", FALSE, NULL);
  GtkWidget *button = gtk_spin_button_new_with_range (0, MEMBERS_MAX, 1);
  GtkWidget *label = elector_label_new (caption, "dim-label");

  *slot = GTK_SPIN_BUTTON (button);
  gtk_spin_button_set_value (GTK_SPIN_BUTTON (button), *count);
  g_signal_connect (button, "value-changed", G_CALLBACK (value_changed_cb), count);
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, accessible_name, -1);
  elector_wheel_ignore (button);
  gtk_widget_add_css_class (label, "caption");
  gtk_box_append (GTK_BOX (cell), label);
  gtk_box_append (GTK_BOX (cell), button);
  return cell;
}

/* Returns the widget that takes the row's cells. */
static GtkWidget *
add_row (ElectorMemberGrid *self, const char *heading, GtkSizeGroup *titles)
{
  GtkWidget *row = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12);
  GtkWidget *title = elector_label_new (heading, "heading");
  GtkWidget *cells = g_object_new (ELECTOR_TYPE_WRAP, "spacing", 10, "line-spacing", 2, "hexpand", TRUE, NULL);

  g_object_set (title, "wrap", FALSE, "valign", GTK_ALIGN_START, "margin-top", 22, NULL);
  elector_wrap_keep_natural_widths (ELECTOR_WRAP (cells));
  gtk_size_group_add_widget (titles, title);
  gtk_box_append (GTK_BOX (row), title);
  gtk_box_append (GTK_BOX (row), cells);
  gtk_box_append (GTK_BOX (self), row);
  return cells;
}

static void
add_site (ElectorMemberGrid *self, guint site, GtkSizeGroup *titles)
{
  const ElectorSites *sites = &self->shown->sites;
  GtkWidget *cells = add_row (self, sites->n_sites > 1 ? elector_sites_get_name (sites, site) : _ ("Members"), titles);

  for (guint role = 0; role < self->shown->preset->n_roles; role++)
    {
      const char *plural = _ (self->shown->preset->roles[role].plural);
      g_autofree char *name = g_strdup_printf (_ ("%s: %s"), elector_sites_get_name (sites, site), plural);

      gtk_widget_set_parent (new_cell (plural, sites->n_sites > 1 ? name : plural, &self->shown->members[site].of[role],
                                       &self->buttons[site][role]),
                             cells);
    }
}

/* Only a preset with brokers has a replication factor that can differ from the number of its members. */
static void
add_replication_factor (ElectorMemberGrid *self, GtkSizeGroup *titles)
{
  const char *caption = _ ("replication factor (0: assumed)");

  self->factor = NULL;
  for (guint role = 0; self->factor == NULL && role < self->shown->preset->n_roles; role++)
    if ((self->shown->preset->roles[role].traits & ELECTOR_TRAIT_BROKER) != 0)
      gtk_widget_set_parent (new_cell (caption, caption, &self->shown->replication_factor, &self->factor),
                             add_row (self, _ ("Topic"), titles));
}

void
elector_member_grid_show (ElectorMemberGrid *self, const ElectorSystemPreset *preset, guint n_sites)
{
  g_autoptr (GtkSizeGroup) titles = gtk_size_group_new (GTK_SIZE_GROUP_HORIZONTAL);
  const ElectorDeployment *previous = self->shown;

  elector_children_remove (self);
  self->shown = g_hash_table_lookup (self->deployments, preset);
  if (self->shown == NULL)
    {
      self->shown = g_memdup2 (&(ElectorDeployment) { preset }, sizeof *self->shown);
      g_hash_table_insert (self->deployments, (gpointer) preset, self->shown);
    }
  self->shown->sites.n_sites = n_sites;
  for (guint site = 1; site <= n_sites; site++)
    {
      guint role = 0;

      /* A new site gets a member of the first role that the first site has, since not all roles can be mixed. */
      while (site > 1 && role + 1 < preset->n_roles && self->shown->members[1].of[role] == 0)
        role++;
      if (elector_deployment_count (self->shown, self->shown->members[site], 0) == 0)
        self->shown->members[site].of[role] =
            previous != NULL ? MAX (previous->members[site].of[0], 1) : ELECTOR_PRESET_MEMBERS;
      add_site (self, site, titles);
    }
  add_replication_factor (self, titles);
}

void
elector_member_grid_set_members (ElectorMemberGrid *self, const ElectorConfig *config)
{
  *self->shown = (ElectorDeployment) { self->shown->preset };
  for (guint node = 1; node <= config->n_nodes; node++)
    if (!elector_config_is_server (config, node))
      self->shown->members[MAX (elector_config_get_site (config, node), 1)].of[0]++;
}

GHashTable *
elector_member_grid_save (ElectorMemberGrid *self)
{
  GHashTable *saved = g_hash_table_new_similar (self->deployments);
  GHashTableIter iter;
  gpointer preset = NULL;
  gpointer deployment = NULL;

  g_hash_table_iter_init (&iter, self->deployments);
  while (g_hash_table_iter_next (&iter, &preset, &deployment))
    g_hash_table_insert (saved, preset, g_memdup2 (deployment, sizeof (ElectorDeployment)));
  return saved;
}

void
elector_member_grid_restore (ElectorMemberGrid *self, GHashTable *saved)
{
  elector_children_remove (self); /* The buttons point into the old numbers. */
  self->shown = NULL;
  g_hash_table_unref (self->deployments);
  self->deployments = g_hash_table_ref (saved);
}

gboolean
elector_member_grid_read (ElectorMemberGrid *self, ElectorDeployment *deployment, GError **error)
{
  const ElectorSites *sites = &self->shown->sites;

  *deployment = (ElectorDeployment) { self->shown->preset, .replication_factor = self->shown->replication_factor };
  for (guint site = 1; site <= sites->n_sites; site++)
    {
      ElectorRoleCounts members = self->shown->members[site];
      guint n = elector_deployment_count (deployment, members, 0);

      if (n == 0)
        continue;
      if (sites->n_sites > 1)
        elector_sites_add (&deployment->sites, elector_sites_get_name (sites, site), NULL);
      deployment->members[deployment->sites.n_sites] = members;
      deployment->is_stated |= n > members.of[0];
    }
  return elector_deployment_complete (deployment, error);
}

GtkSpinButton *
elector_member_grid_get_button (ElectorMemberGrid *self, guint site, guint role)
{
  return self->buttons[site][role];
}

GtkSpinButton *
elector_member_grid_get_factor_button (ElectorMemberGrid *self)
{
  return self->factor;
}

static void
elector_member_grid_finalize (GObject *object)
{
  g_hash_table_unref (ELECTOR_MEMBER_GRID (object)->deployments);
  G_OBJECT_CLASS (elector_member_grid_parent_class)->finalize (object);
}

static void
elector_member_grid_class_init (ElectorMemberGridClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_member_grid_finalize;
  g_signal_new ("changed", ELECTOR_TYPE_MEMBER_GRID, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
elector_member_grid_init (ElectorMemberGrid *self)
{
  self->deployments = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  g_object_set (self, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 4, NULL);
}
