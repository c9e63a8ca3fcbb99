/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiment-form.h"

#include "base/units.h"
#include "protocols/registry.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>
#include <string.h>

/* --- Algorithms --- */

/* Whether the experiment of a file can also be made with another algorithm. */
static gboolean
is_fit (const ElectorExperiment *file, guint32 protocol)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_from_data (file->text, -1, file->id, NULL);

  return elector_experiment_set_protocols (experiment, protocol, NULL);
}

/* Makes a choice of algorithms, which is shown if there is one. A file's own are chosen, and others offered. */
void
elector_algorithms_show (GtkWidget *algorithms, const ElectorExperiment *experiment)
{
  guint32 own = 0;

  elector_children_remove (algorithms);
  for (guint i = 0; i < experiment->settings->len; i++)
    {
      ElectorScenario *scenario = elector_experiment_get_setting (experiment, i)->scenario;

      own |= elector_registry_get_bit (elector_scenario_get_config (scenario)->protocol);
    }
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    if ((own >> i & 1) != 0 || (experiment->text != NULL && is_fit (experiment, 1u << i)))
      {
        GtkWidget *check = gtk_check_button_new_with_label (_(elector_registry_get_protocol (i)->name));

        g_object_set_data (G_OBJECT (check), "protocol", GUINT_TO_POINTER (1u << i));
        gtk_check_button_set_active (GTK_CHECK_BUTTON (check), (own >> i & 1) != 0);
        gtk_widget_set_parent (check, algorithms);
      }
  gtk_widget_set_visible (algorithms, gtk_widget_get_first_child (algorithms)
                                        != gtk_widget_get_last_child (algorithms));
}

/* Bit i stands for algorithm i of the registry. */
guint32
elector_algorithms_get_chosen (GtkWidget *algorithms)
{
  guint32 wanted = 0;

  for (GtkWidget *check = gtk_widget_get_first_child (algorithms); check != NULL;
       check = gtk_widget_get_next_sibling (check))
    if (gtk_check_button_get_active (GTK_CHECK_BUTTON (check)))
      wanted |= GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (check), "protocol"));
  return wanted;
}

/* Makes the experiment with those that are chosen. That cannot fail: no other is offered. */
void
elector_algorithms_apply (GtkWidget *algorithms, ElectorExperiment *experiment)
{
  elector_experiment_set_protocols (experiment, elector_algorithms_get_chosen (algorithms), NULL);
}

/* --- What is measured --- */

/* Where the leader does not crash in all runs, some things cannot be measured. */
void
elector_measures_offer (GtkDropDown *measures, gboolean crashes, const ElectorQuantity *chosen)
{
  g_autoptr (GtkStringList) names = gtk_string_list_new (NULL);
  guint selected = 0, n, unfit = ELECTOR_QUANTITY_LEVEL | (crashes ? 0 : ELECTOR_QUANTITY_NEEDS_CRASH);
  const ElectorQuantity *all = elector_quantities_get (&n);

  for (guint i = 0; i < n; i++)
    {
      if ((all[i].flags & unfit) != 0)
        continue;
      if (&all[i] == chosen)
        selected = g_list_model_get_n_items (G_LIST_MODEL (names));
      gtk_string_list_append (names, _(all[i].name));
    }
  gtk_drop_down_set_model (measures, G_LIST_MODEL (names));
  gtk_drop_down_set_selected (measures, selected);
}

const ElectorQuantity *
elector_measures_get (GtkDropDown *measures)
{
  guint n;
  const ElectorQuantity *all = elector_quantities_get (&n);
  const char *name = gtk_string_object_get_string (gtk_drop_down_get_selected_item (measures));

  while (strcmp (_(all->name), name) != 0)
    all++;
  return all;
}

/* --- What a file is about --- */

/* Its description, what is swept, and what happens. Owned. */
char *
elector_experiment_describe (const ElectorExperiment *experiment)
{
  const ElectorSweep *sweep = experiment->sweep;
  guint n_nodes = elector_scenario_get_config (sweep->scenario)->n_nodes;
  g_autoptr (GString) text = g_string_new (experiment->description);

  if (text->len > 0)
    g_string_append_c (text, '\n');
  if (g_strcmp0 (sweep->axis, "nodes") != 0)
    g_string_append_printf (text, ngettext ("%u node", "%u nodes", n_nodes), n_nodes);
  if (sweep->axis != NULL)
    {
      g_autofree char *values = g_strjoinv (", ", (GStrv) sweep->values);

      g_string_append (text, g_str_equal (sweep->axis, "nodes") ? "" : " · ");
      /* Translators: the name of a parameter, and its values */
      g_string_append_printf (text, _("%s: %s"), sweep->axis, values);
      if (sweep->keeps_ratio)
        g_string_append (text, _(" · the other durations change in proportion"));
    }
  if (sweep->crashes)
    {
      g_autofree char *crash = elector_localize_decimals (elector_format_range (&sweep->crash));

      /* Translators: a time, or two with two dots between them */
      g_string_append_printf (text, _(" · the leader crashes: %s"), crash);
    }
  return g_strdup (text->str);
}
