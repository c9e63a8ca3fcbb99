/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-network-rows.h"

#include "base/units.h"
#include "elector-setting-row.h"
#include "session/fault-tools.h"

#include <glib/gi18n.h>

/* The id of a row is its ElectorTunableKind. */
#define FIRST_ROW ELECTOR_TUNABLE_DELAY

struct _ElectorNetworkRows
{
  ElectorView parent_instance;

  ElectorSettingRow *rows[ELECTOR_N_TUNABLE_KINDS];
  ElectorRange usual_delay;   /* for which the steps were made */
  ElectorTunableKind touched; /* the row that was changed last; it does not vanish under the pointer at 0 */
  gboolean is_product;
};

G_DEFINE_FINAL_TYPE (ElectorNetworkRows, elector_network_rows, ELECTOR_TYPE_VIEW)

/* --- Showing --- */

static char *
format_delay (ElectorRange delay)
{
  char low[G_ASCII_DTOSTR_BUF_SIZE];
  char high[G_ASCII_DTOSTR_BUF_SIZE];

  g_ascii_formatd (low, sizeof low, "%.10g", (double) delay.low / ELECTOR_MSEC);
  g_ascii_formatd (high, sizeof high, "%.10g", (double) delay.high / ELECTOR_MSEC);
  return delay.low == delay.high ? g_strconcat (low, " ms", NULL) : g_strconcat (low, "..", high, " ms", NULL);
}

static char *
format (gpointer owner, guint id, gint64 value)
{
  ElectorSimulation *simulation = elector_view_get_simulation (owner);
  ElectorTunable tunable = elector_tunable_for_network (id, NULL);

  if (id == ELECTOR_TUNABLE_DELAY)
    return format_delay (elector_range_scale_to (elector_simulation_get_network (simulation)->config.delay, value));
  if (id == ELECTOR_TUNABLE_STALLS && value == 0)
    return g_strdup (C_ ("stalls", "none"));
  return elector_tunable_format (&tunable, value);
}

static void
show_interval (ElectorNetworkRows *self, ElectorTime interval)
{
  g_autofree char *time = elector_tunable_format (&(ElectorTunable) { 0 }, interval);
  /* Translators: the title of a slider, with a duration; keep it short */
  g_autofree char *title = interval > 0 ? g_strdup_printf (_ ("Stall every %s"), time) : g_strdup (_ ("Node stalls"));

  elector_setting_row_set_title (self->rows[ELECTOR_TUNABLE_STALLS], title, title);
}

static void
update_delay_steps (ElectorNetworkRows *self, ElectorScenario *scenario)
{
  ElectorTunable delay = elector_tunable_for_network (ELECTOR_TUNABLE_DELAY, scenario);

  if (delay.declared.standard.low == self->usual_delay.low && delay.declared.standard.high == self->usual_delay.high)
    return;
  self->usual_delay = delay.declared.standard;
  elector_setting_row_set_steps (self->rows[ELECTOR_TUNABLE_DELAY], elector_tunable_list_steps (&delay, FALSE));
}

/* A product talks over TCP, which loses packets but no messages. So does an algorithm with ordered links, but it may
 * also be tried with lost messages. */
static void
show_losses (ElectorNetworkRows *self, ElectorScenario *scenario, const ElectorNetwork *network)
{
  gboolean is_product = elector_scenario_get_preset (scenario)->preset != NULL;

  if (is_product != self->is_product)
    self->touched = ELECTOR_TUNABLE_ALGORITHM;
  self->is_product = is_product;
  gtk_widget_set_visible (GTK_WIDGET (self->rows[ELECTOR_TUNABLE_LOSS]),
                          !is_product || network->config.loss > 0 || self->touched == ELECTOR_TUNABLE_LOSS);
  gtk_widget_set_visible (GTK_WIDGET (self->rows[ELECTOR_TUNABLE_PACKET_LOSS]),
                          is_product || elector_network_is_ordered (network) || network->config.packet_loss > 0
                              || self->touched == ELECTOR_TUNABLE_PACKET_LOSS);
}

static void
elector_network_rows_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorNetworkRows *self = ELECTOR_NETWORK_ROWS (view);
  const ElectorState *state = elector_simulation_get_state (simulation);
  ElectorStalls stalls = state->nodes[0].stalls;
  gint64 values[ELECTOR_N_TUNABLE_KINDS] = { [ELECTOR_TUNABLE_DELAY] = state->network.config.delay.low,
                                             [ELECTOR_TUNABLE_LOSS] = state->network.config.loss,
                                             [ELECTOR_TUNABLE_PACKET_LOSS] = state->network.config.packet_loss };
  gboolean are_alike = TRUE;

  for (guint i = 0; i < state->config->n_nodes; i++)
    {
      are_alike &= elector_stalls_equal (state->nodes[i].stalls, stalls);
      values[ELECTOR_TUNABLE_STALLS] = MAX (values[ELECTOR_TUNABLE_STALLS], state->nodes[i].stalls.duration);
    }
  /* The slider must not stand at "none", or it could not be moved there. */
  if (!are_alike)
    {
      g_autoptr (GArray) offered = elector_tools_list_stalls (state->config);

      values[ELECTOR_TUNABLE_STALLS] =
          MAX (values[ELECTOR_TUNABLE_STALLS], g_array_index (offered, ElectorStalls, 1).duration);
    }
  update_delay_steps (self, elector_simulation_get_scenario (simulation));
  show_interval (self, are_alike ? stalls.interval : 0);
  for (guint id = FIRST_ROW; id < ELECTOR_N_TUNABLE_KINDS; id++)
    {
      /* Translators: the stalls differ by node; keep it short */
      g_autofree char *text =
          id == ELECTOR_TUNABLE_STALLS && !are_alike ? g_strdup (_ ("by node")) : format (self, id, values[id]);

      elector_setting_row_show (self->rows[id], text, values[id]);
    }
  show_losses (self, elector_simulation_get_scenario (simulation), &state->network);
  gtk_widget_set_sensitive (GTK_WIDGET (self), !elector_run_is_recorded (elector_simulation_get_run (simulation)));
}

/* --- Changing --- */

/* A duration alone gets the usual interval. */
static gboolean
parse_stalls (ElectorNetworkRows *self, const char *text, ElectorFault *fault, GError **error)
{
  ElectorTime duration = -1;
  gboolean is_duration = elector_parse_duration (text, &duration, NULL);
  g_autofree char *interval = elector_format_interval (elector_tunable_make_stalls (duration).interval);
  g_autofree char *words = g_strconcat ("stall ", text, is_duration ? " every " : NULL, interval, NULL);

  return (is_duration && duration == 0)
         || g_strv_contains ((const char *[]) { "", "0", C_ ("stalls", "none"), NULL }, text)
         || elector_fault_parse (fault, words,
                                 elector_simulation_get_state (elector_view_get_simulation (self))->config, error);
}

static gboolean
change (gpointer owner, guint id, const char *text, gboolean is_final, GError **error)
{
  ElectorNetworkRows *self = owner;
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  ElectorTunable tunable = elector_tunable_for_network (id, NULL);
  ElectorFault fault = elector_tunable_make_fault (&tunable, 0, (ElectorRange) { 0 });

  if (simulation == NULL)
    return TRUE;
  if (!(id == ELECTOR_TUNABLE_DELAY    ? elector_parse_range (text, &fault.delay, error)
        : id == ELECTOR_TUNABLE_STALLS ? parse_stalls (self, text, &fault, error)
                                       : elector_parse_share (text, &fault.per_million, error)))
    return FALSE;
  g_signal_emit_by_name (self, "previewed", id, is_final ? NULL : &fault);
  self->touched = id;
  if (!is_final)
    return TRUE;
  (id == ELECTOR_TUNABLE_STALLS ? elector_simulation_intervene : elector_tools_set_quality) (simulation, &fault);
  g_signal_emit_by_name (self, "applied");
  elector_view_update (owner);
  return TRUE;
}

void
elector_network_rows_set (ElectorNetworkRows *self, ElectorTunableKind kind, gint64 value)
{
  g_autofree char *text = format (self, kind, value);

  change (self, kind, text, TRUE, NULL);
}

void
elector_network_rows_reset (ElectorNetworkRows *self)
{
  for (guint id = FIRST_ROW; id < ELECTOR_N_TUNABLE_KINDS; id++)
    elector_setting_row_reset (self->rows[id]);
}

/* --- The widget --- */

static void
elector_network_rows_class_init (ElectorNetworkRowsClass *klass)
{
  ELECTOR_VIEW_CLASS (klass)->update = elector_network_rows_update;
  gtk_widget_class_set_layout_manager_type (GTK_WIDGET_CLASS (klass), GTK_TYPE_BIN_LAYOUT);
  g_signal_new ("applied", ELECTOR_TYPE_NETWORK_ROWS, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("previewed", ELECTOR_TYPE_NETWORK_ROWS, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 2,
                G_TYPE_UINT, G_TYPE_POINTER);
}

static void
elector_network_rows_init (ElectorNetworkRows *self)
{
  static const ElectorSettingFuncs funcs = { format, change };
  const char *texts[ELECTOR_N_TUNABLE_KINDS][2] = {
    [ELECTOR_TUNABLE_DELAY] = { _ ("The one-way delay of a message, like “40ms” or “2ms..4ms”"), "--set delay" },
    [ELECTOR_TUNABLE_LOSS] = { _ ("The share of messages that are lost"), "--set loss" },
    [ELECTOR_TUNABLE_PACKET_LOSS] = { _ ("The share of packets that are lost. As with TCP, they are sent again after a "
                                         "wait."),
                                      "--set packet-loss" },
    [ELECTOR_TUNABLE_STALLS] = { _ ("Each node freezes at random times, for as long as “1s” or “1s every 20s” says") },
  };
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  for (guint id = FIRST_ROW; id < ELECTOR_N_TUNABLE_KINDS; id++)
    {
      ElectorTunable tunable = elector_tunable_for_network (id, NULL);
      g_autofree char *title = elector_tunable_format_title (&tunable);
      g_autofree char *help = g_strjoin ("\n", texts[id][0], texts[id][1], NULL);

      self->rows[id] = elector_setting_row_new (&funcs, self, id);
      elector_setting_row_set_title (self->rows[id], title, title);
      elector_setting_row_set_help (self->rows[id], help, NULL);
      if (id != ELECTOR_TUNABLE_DELAY)
        elector_setting_row_set_steps (self->rows[id], elector_tunable_list_steps (&tunable, FALSE));
      gtk_box_append (GTK_BOX (box), GTK_WIDGET (self->rows[id]));
    }
  gtk_widget_set_parent (box, GTK_WIDGET (self));
}
