/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "claim-cards.h"

#include "protocols/raft.h"
#include "run/elector-library.h"
#include "trace/inspection.h"
#include "ui/widgets/elector-vignette.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/screen-pen.h"
#include "ui/widgets/speech.h"

#include <glib/gi18n.h>
#include <math.h>

/* Raft's code fills this many columns, each of this many characters. */
#define CODE_COLUMNS 5
#define CODE_WIDTH 64

static GtkWidget *
add_label (GtkWidget *box, const char *text, const char *css_class)
{
  GtkWidget *label = elector_label_new (text, css_class);

  gtk_box_append (GTK_BOX (box), label);
  return label;
}

static GtkWidget *
add_card (GtkBox *box, const char *title, gboolean expands)
{
  GtkWidget *card = g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "vexpand", expands, NULL);

  gtk_widget_add_css_class (card, "claim-card");
  add_label (card, title, "card-title");
  gtk_box_append (box, card);
  return card;
}

/* Draws each line as a bar, on one scale for all algorithms that are no longer than Raft. */
static void
draw_code_cb (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  GStrv lines = user_data;
  g_auto (GStrv) longest = elector_showdown_list_code (&elector_raft);
  guint rows = MAX (g_strv_length (lines), g_strv_length (longest)) / CODE_COLUMNS + 1;
  double pitch = (double) height / rows;
  double unit = (double) width / CODE_COLUMNS / CODE_WIDTH;
  ElectorPen pen;

  pitch = pitch >= 3 ? floor (pitch) : pitch;
  elector_drawing_begin (&pen, GTK_WIDGET (area), cairo_reference (cr));
  for (guint i = 0; lines[i] != NULL; i++)
    {
      double end = fmin ((double) strlen (lines[i]), CODE_WIDTH - 4);
      double indent = fmin ((double) strspn (lines[i], " "), end - 1);

      elector_pen_fill (&pen, ELECTOR_COLOR_FOLLOWER, ELECTOR_LINE_ALPHA,
                        (floor ((double) i / rows) * CODE_WIDTH + indent) * unit, i % rows * pitch,
                        (end - indent) * unit, fmax (1, round (pitch * 0.55)));
    }
  elector_drawing_end (&pen);
}

static void
add_code (GtkBox *box, const ElectorProtocol *protocol)
{
  GStrv lines = elector_showdown_list_code (protocol);
  GtkWidget *area = NULL;

  if (lines == NULL)
    return;
  area = g_object_new (GTK_TYPE_DRAWING_AREA, "vexpand", TRUE, "content-height", 40, "accessible-role",
                       GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (area), draw_code_cb, lines, (GDestroyNotify) g_strfreev);
  gtk_box_append (GTK_BOX (add_card (box, _ ("Each node runs"), TRUE)), area);
}

/* Adds a card with the names of some fields. */
static void
add_names (GtkBox *box, const char *title, const ElectorProtocol *protocol, guint32 fields, GString *text)
{
  GtkWidget *wrap = g_object_new (ELECTOR_TYPE_WRAP, "spacing", 6, "line-spacing", 6, NULL);

  elector_speech_append (text, title);
  g_string_append_c (text, ':');
  gtk_widget_add_css_class (wrap, "variables");
  gtk_box_append (GTK_BOX (add_card (box, title, FALSE)), wrap);
  for (guint field = 0; field < ELECTOR_FIELD_VALUES; field++)
    {
      const char *name = elector_protocol_get_field_name (protocol, (ElectorField) field);

      if (name == NULL || (fields >> field & 1) == 0)
        continue;
      gtk_widget_set_parent (gtk_label_new (name), wrap);
      elector_speech_append (text, name);
    }
}

/* Adds a card with the persistent fields and their values. absence stands for an empty list. */
static void
add_disk (GtkBox *box, const ElectorInspection *node, guint32 fields, const char *absence, GString *text)
{
  const ElectorProtocol *protocol = elector_trace_get_config (node->trace)->protocol;
  GtkWidget *card = add_card (box, _ ("On disk, to survive a crash"), TRUE);

  elector_speech_append (text, _ ("On disk, to survive a crash"));
  g_string_append_c (text, ':');
  for (guint field = 0; field < ELECTOR_N_FIELDS; field++)
    if ((fields >> field & 1) != 0)
      {
        const char *name = elector_protocol_get_field_name (protocol, (ElectorField) field);
        g_autofree char *value = elector_inspection_format_value (node, (ElectorField) field);
        GtkWidget *row = g_object_new (GTK_TYPE_BOX, "vexpand", TRUE, NULL);

        gtk_widget_add_css_class (row, "persistent");
        gtk_widget_set_hexpand (add_label (row, name, "name"), TRUE);
        gtk_box_append (GTK_BOX (row), gtk_label_new (value));
        gtk_box_append (GTK_BOX (card), row);
        elector_speech_append (text, name);
      }
  if (fields != 0)
    return;
  g_object_set (add_label (card, absence, "absence"), "vexpand", TRUE, "xalign", 0.5, NULL);
  elector_speech_append (text, absence);
}

/* The log is one variable, although two fields describe it. A program's variables are not known. */
char *
elector_claim_cards_add_node (GtkBox *box, ElectorClaimEnding ending, ElectorTrace *trace, const ElectorState *state,
                              guint position)
{
  const ElectorProtocol *protocol = state->config->protocol;
  gboolean is_known = protocol->script == NULL && protocol->source == NULL;
  guint32 all = ~(1U << ELECTOR_FIELD_LOG_TERM);
  guint32 persistent = is_known ? all & elector_config_get_persistent_fields (state->config) : 0;
  GString *text = g_string_new (NULL);
  ElectorInspection node;

  if (ending == ELECTOR_ENDING_CODE)
    {
      if (is_known)
        add_names (box, _ ("Each node keeps"), protocol, all, text);
      add_code (box, protocol);
      return g_string_free (text, FALSE);
    }
  if (is_known)
    add_names (box, _ ("In memory"), protocol, all & ~persistent, text);
  elector_inspection_init (&node);
  elector_inspection_set_node (&node, trace, 1);
  elector_inspection_update (&node, state, position);
  add_disk (box, &node, persistent, is_known ? _ ("needs nothing") : _ ("unknown"), text);
  elector_inspection_clear (&node);
  return g_string_free (text, FALSE);
}

/* A still picture cannot show that a higher priority takes over later, so the card has no priorities. */
static ElectorScenario *
load_system (const ElectorClaimSystem *system)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load (system->scenario, NULL);
  ElectorScenarioParts parts = { 0 };

  if (scenario == NULL)
    return NULL;
  elector_scenario_parts_copy (&parts, scenario);
  elector_scenario_parts_drop_point (&parts);
  if (parts.config.protocol == &elector_raft)
    parts.config.rules &= ~(1U << RAFT_RULE_PRIORITIES);
  return elector_scenario_new (&parts);
}

void
elector_claim_cards_add_systems (GtkBox *box, const ElectorShowdownClaim *claim)
{
  for (const ElectorClaimSystem *it = claim->systems; it->scenario != NULL; it++)
    {
      g_autoptr (ElectorScenario) scenario = load_system (it);
      GtkWidget *card = gtk_box_new (GTK_ORIENTATION_VERTICAL, 2);
      GtkWidget *button =
          g_object_new (GTK_TYPE_BUTTON, "child", card, "tooltip-text", _ ("Open this system in Simulate"), NULL);

      add_label (card, it->name, "system-name");
      add_label (card, _ (it->purpose), NULL);
      if (scenario != NULL)
        {
          ElectorVignette *picture = g_object_new (ELECTOR_TYPE_VIGNETTE, "vexpand", TRUE, NULL);

          elector_vignette_hide_sentence (picture);
          elector_vignette_show_run (picture, scenario, elector_scenario_get_until (scenario));
          gtk_box_append (GTK_BOX (card), GTK_WIDGET (picture));
        }
      add_label (card, _ (it->algorithm), "contestant-name");
      gtk_widget_add_css_class (button, "claim-card");
      gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "(sxb)", it->scenario, (gint64) -1, TRUE);
      gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "win.show-moment");
      gtk_box_append (box, button);
    }
}
