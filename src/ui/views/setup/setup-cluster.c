/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The rows of Setup that every algorithm has: the nodes with their sites, ids and initial state, and the seed. */

#include "setup-private.h"

#include "base/units.h"
#include "core/node-ids.h"
#include "core/sites.h"
#include "run/scenario-preset.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

/* The most nodes that can be asked for in the window; a scenario file may have more. */
#define NODES_MAX 50

static const struct
{
  guint id;
  const char *title;
  const char *help;
  const char *example;
} texts[ELECTOR_SETUP_N_TEXTS] = {
  { ELECTOR_SETUP_SITES, N_ ("Sites"), N_ ("Group the nodes by data center, like “East: 1,2 | West: 3,4,5”."),
    "A: 1,2 | B: 3,4,5" },
  { ELECTOR_SETUP_IDS, N_ ("Node ids"),
    N_ ("Distinct numbers from 0 to 999999, in their order on the stage, like “3, 32, 5” or “0..7”"), "3, 32, 5" },
  { ELECTOR_SETUP_SEED, N_ ("Seed"), N_ ("The same seed gives the same run"), "1" },
  { ELECTOR_GIVEN_LOGS, N_ ("Initial logs"),
    N_ ("The terms of each node’s entries, in the order of the ids, like “1 1 2 | 1 | -”"), "1 1 2 | 1 | -" },
  { ELECTOR_GIVEN_ZXIDS, N_ ("Initial zxids"), N_ ("Each node’s last zxid, in the order of the ids, like “8, 8, 7”"),
    "8, 8, 7" },
  { ELECTOR_GIVEN_DOWN, N_ ("Initially down"), N_ ("The ids of the nodes that do not boot, like “1, 3”"), "1, 3" },
};

static gboolean
set_ids (ElectorScenarioParts *parts, const char *text, GError **error)
{
  g_autoptr (GArray) ids = elector_ids_parse (text, error);

  if (ids == NULL || !elector_protocol_check_size (parts->config.protocol, ids->len, error))
    return FALSE;
  elector_scenario_parts_resize (parts, ids->len);
  return elector_scenario_parts_set_ids (parts, text, error);
}

/* Ids, logs and zxids set the number of nodes. */
static gboolean
set_text (ElectorScenarioParts *parts, guint id, const char *text, GError **error)
{
  switch (id)
    {
    case ELECTOR_SETUP_SITES:
      return elector_config_parse_sites (&parts->config, text, error);
    case ELECTOR_SETUP_IDS:
      return set_ids (parts, text, error);
    case ELECTOR_SETUP_SEED:
      return elector_parse_number (text, 0, G_MAXUINT64, &parts->seed, error);
    default:
      elector_scenario_parts_resize (parts, elector_given_count_nodes (id, text));
      return elector_config_parse_given (&parts->config, id, text, error);
    }
}

static gboolean
change (gpointer owner, guint id, const char *text, gboolean is_final, GError **error)
{
  ElectorSetupPanel *self = owner;
  g_auto (ElectorScenarioParts) parts = { 0 };

  if (self->is_updating)
    return TRUE;
  elector_setup_begin_change (self, &parts);
  if (!set_text (&parts, id, text, error))
    return FALSE;
  elector_setup_apply (self, &parts);
  return TRUE;
}

static void
nodes_cb (ElectorSetupPanel *self)
{
  guint n_nodes = (guint) gtk_spin_button_get_value_as_int (self->nodes);
  ElectorScenarioParts parts;

  if (self->is_updating)
    return;
  elector_setting_row_dismiss_refusal ();
  elector_setup_begin_change (self, &parts);
  elector_scenario_parts_resize (&parts, n_nodes);
  elector_setup_apply (self, &parts);
}

/* Returns NULL for an empty field. */
static char *
format_text (ElectorScenario *scenario, guint id)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);

  return id == ELECTOR_SETUP_SITES  ? elector_config_format_sites (config)
         : id == ELECTOR_SETUP_IDS  ? elector_config_format_ids (config)
         : id == ELECTOR_SETUP_SEED ? g_strdup_printf ("%" G_GUINT64_FORMAT, elector_scenario_get_seed (scenario))
                                    : elector_config_format_given (config, id);
}

void
elector_setup_show_cluster (ElectorSetupPanel *self, ElectorScenario *scenario)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_autoptr (ElectorScenario) standard =
      elector_scenario_new_standard (config->protocol, config->n_nodes, ELECTOR_STANDARD_SEED);
  g_autoptr (GString) changes = g_string_new (NULL);

  gtk_spin_button_set_range (self->nodes, elector_protocol_clamp_size (config->protocol, 1),
                             elector_protocol_clamp_size (config->protocol, MAX (config->n_nodes, NODES_MAX)));
  gtk_spin_button_set_value (self->nodes, config->n_nodes);
  for (guint i = 0; i < ELECTOR_SETUP_N_TEXTS; i++)
    {
      g_autofree char *text = format_text (scenario, texts[i].id);
      g_autofree char *usual = format_text (standard, texts[i].id);
      g_autofree char *named =
          g_strjoin (" ", _ (texts[i].title), texts[i].id == ELECTOR_SETUP_SEED ? text : NULL, NULL);

      elector_setting_row_show (self->texts[i], text != NULL ? text : "", 0);
      gtk_widget_set_visible (GTK_WIDGET (self->texts[i]),
                              texts[i].id >= ELECTOR_N_GIVEN_PARTS
                                  || elector_protocol_accepts_given (config->protocol, texts[i].id));
      if (g_strcmp0 (text, usual) != 0)
        elector_setup_note_change (changes, named);
    }
  elector_setup_fold_show (&self->folds[ELECTOR_SETUP_CLUSTER], changes, TRUE);
}

void
elector_setup_init_cluster (ElectorSetupPanel *self)
{
  static const ElectorSettingFuncs funcs = { NULL, change };
  GtkBox *fold = self->folds[ELECTOR_SETUP_CLUSTER].rows;

  for (guint i = 0; i < ELECTOR_SETUP_N_TEXTS; i++)
    {
      /* Translators: an example in an empty field */
      g_autofree char *example = g_strdup_printf (_ ("like %s"), texts[i].example);

      self->texts[i] = elector_setting_row_new (&funcs, self, texts[i].id);
      elector_setting_row_set_title (self->texts[i], _ (texts[i].title), _ (texts[i].title));
      elector_setting_row_set_help (self->texts[i], _ (texts[i].help), example);
      gtk_box_append (fold, GTK_WIDGET (self->texts[i]));
    }
  elector_wheel_ignore (self->nodes);
  g_signal_connect_swapped (self->nodes, "value-changed", G_CALLBACK (nodes_cb), self);
}
