/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-go-popover.h"

#include "base/units.h"
#include "core/node-text.h"
#include "run/elector-listing.h"
#include "ui/widgets/elector-view.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>

struct _ElectorGoPopover
{
  GtkPopover parent_instance;

  const ElectorProtocol *protocol; /* of which messages and lines are listed, or NULL */
  guint n_nodes;                   /* that are listed */
  const struct ElectorNodeIds *ids;
  GArray *steps;                   /* of guint: the step of each line that is listed */

  /* Template children */
  GtkEntry *time;
  GtkLabel *error;
  GtkDropDown *what;
  GtkDropDown *message;
  GtkDropDown *line;
  GtkDropDown *node;
  GtkButton *run;
};

G_DEFINE_FINAL_TYPE (ElectorGoPopover, elector_go_popover, GTK_TYPE_POPOVER)

/* The lines that stand for a step, as they are read in the code. */
static void
list_lines (ElectorGoPopover *self, const ElectorConfig *config)
{
  g_autoptr (ElectorListing) listing = elector_listing_new (config->protocol, ELECTOR_LISTING_PYTHON, config->rules);
  g_auto (GStrv) lines = g_strsplit (elector_listing_get_text (listing), "\n", -1);
  g_autoptr (GtkStringList) words = gtk_string_list_new (NULL);

  g_array_set_size (self->steps, 0);
  for (guint i = 0; i < elector_listing_get_n_lines (listing) && lines[i] != NULL; i++)
    {
      int step = elector_listing_get_step (listing, i);

      if (step < 0)
        continue;
      g_array_append_val (self->steps, step);
      gtk_string_list_append (words, g_strstrip (lines[i]));
    }
  gtk_drop_down_set_model (self->line, G_LIST_MODEL (words));
}

static void
list_nodes (ElectorGoPopover *self, const ElectorConfig *config)
{
  g_autoptr (GtkStringList) words = gtk_string_list_new (NULL);

  gtk_string_list_append (words, _("on any node"));
  for (guint i = 1; i <= self->n_nodes; i++)
    gtk_string_list_take (words, g_strdup_printf (_("on node %u"), elector_config_get_id (config, i)));
  gtk_drop_down_set_model (self->node, G_LIST_MODEL (words));
}

static void
list_messages (ElectorGoPopover *self)
{
  g_autoptr (GtkStringList) words = gtk_string_list_new (NULL);

  for (guint i = 0; i < self->protocol->messages.length; i++)
    gtk_string_list_append (words, elector_protocol_get_message_name (self->protocol, i));
  gtk_drop_down_set_model (self->message, G_LIST_MODEL (words));
}

/* What there is to choose from depends on what runs. */
static void
show_cb (ElectorGoPopover *self)
{
  GtkWidget *view = gtk_widget_get_ancestor (GTK_WIDGET (self), ELECTOR_TYPE_VIEW);
  ElectorSimulation *simulation = elector_view_get_simulation (view);
  const ElectorConfig *config;
  g_autofree char *clock = NULL;

  if (simulation == NULL)
    return;
  config = elector_simulation_get_state (simulation)->config;
  if (config->protocol != self->protocol)
    {
      self->protocol = config->protocol;
      list_messages (self);
      list_lines (self, config);
    }
  if (config->n_nodes != self->n_nodes || config->ids != self->ids)
    {
      self->n_nodes = config->n_nodes;
      self->ids = config->ids;
      list_nodes (self, config);
    }
  clock = elector_format_seconds (elector_simulation_get_time (simulation));
  gtk_editable_set_text (GTK_EDITABLE (self->time), clock);
  gtk_widget_grab_focus (GTK_WIDGET (self->time));
}

static void
time_changed_cb (ElectorGoPopover *self)
{
  elector_label_tell (self->error, NULL);
  gtk_widget_remove_css_class (GTK_WIDGET (self->time), "error");
}

static void
time_cb (ElectorGoPopover *self)
{
  g_autoptr (GError) error = NULL;
  ElectorTime time;

  if (!elector_parse_clock (gtk_editable_get_text (GTK_EDITABLE (self->time)), &time, &error))
    {
      elector_label_tell (self->error, error->message);
      elector_speech_say (self, error->message);
      gtk_widget_add_css_class (GTK_WIDGET (self->time), "error");
      gtk_widget_grab_focus (GTK_WIDGET (self->time));
      return;
    }
  gtk_popover_popdown (GTK_POPOVER (self));
  gtk_widget_activate_action (GTK_WIDGET (self), "moves.go-to-time", "x", time);
  gtk_widget_activate_action (GTK_WIDGET (self), "win.say-standing", NULL);
}

/* Some conditions need to be told more exactly. */
static void
what_cb (ElectorGoPopover *self)
{
  guint what = gtk_drop_down_get_selected (self->what);

  gtk_widget_set_visible (GTK_WIDGET (self->message), what == ELECTOR_LANDMARK_MESSAGE);
  gtk_widget_set_visible (GTK_WIDGET (self->line), what == ELECTOR_LANDMARK_STEP);
  gtk_widget_set_visible (GTK_WIDGET (self->node), what == ELECTOR_LANDMARK_STEP);
}

static void
run_cb (ElectorGoPopover *self)
{
  guint what = gtk_drop_down_get_selected (self->what), type = 0, node = 0;

  if (what == ELECTOR_LANDMARK_MESSAGE)
    type = gtk_drop_down_get_selected (self->message);
  if (what == ELECTOR_LANDMARK_STEP && gtk_drop_down_get_selected (self->line) < self->steps->len)
    {
      type = g_array_index (self->steps, guint, gtk_drop_down_get_selected (self->line));
      node = gtk_drop_down_get_selected (self->node);
    }
  gtk_popover_popdown (GTK_POPOVER (self));
  gtk_widget_activate_action (GTK_WIDGET (self), "moves.next", "(uuu)", what, type, node);
}

static void
elector_go_popover_dispose (GObject *object)
{
  gtk_widget_dispose_template (GTK_WIDGET (object), ELECTOR_TYPE_GO_POPOVER);
  G_OBJECT_CLASS (elector_go_popover_parent_class)->dispose (object);
  g_clear_pointer (&ELECTOR_GO_POPOVER (object)->steps, g_array_unref);
}

static void
elector_go_popover_class_init (ElectorGoPopoverClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_go_popover_dispose;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-go-popover.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorGoPopover, time, error, what, message, line, node, run);
  ELECTOR_BIND_CALLBACKS (widget_class, show_cb, time_cb, time_changed_cb, what_cb, run_cb);
}

static void
elector_go_popover_init (ElectorGoPopover *self)
{
  self->steps = g_array_new (FALSE, FALSE, sizeof (guint));
  gtk_widget_init_template (GTK_WIDGET (self));
}

/* Leaves out what is one algorithm's own: its messages and its lines. */
void
elector_go_popover_set_is_common (ElectorGoPopover *self)
{
  GtkStringList *list;

  list = GTK_STRING_LIST (gtk_drop_down_get_model (self->what));
  gtk_string_list_splice (list, ELECTOR_LANDMARK_MESSAGE,
                          g_list_model_get_n_items (G_LIST_MODEL (list)) - ELECTOR_LANDMARK_MESSAGE, NULL);
}

