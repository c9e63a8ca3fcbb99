/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-output-view.h"

#include "core/node-ids.h"
#include "session/node-errors.h"
#include "ui/views/code/elector-code-text.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

/* Earlier lines appear when the cursor goes back. */
#define LINES_MAX 200

struct _ElectorOutputView
{
  ElectorView parent_instance;

  ElectorTrace *trace; /* weak */
  guint n_searched;    /* of its records */
  GArray *positions;   /* of those that are output */
  guint first;         /* the list has the positions from first to before end */
  guint end;

  /* Template children */
  GtkLabel *title;
  GtkWidget *list;
  GtkStringList *lines; /* markup */
};

G_DEFINE_FINAL_TYPE (ElectorOutputView, elector_output_view, ELECTOR_TYPE_VIEW)

static char *
format_line (ElectorOutputView *self, guint index)
{
  const ElectorConfig *config = elector_trace_get_config (self->trace);
  const ElectorRecord *record = elector_trace_get_record (self->trace, g_array_index (self->positions, guint, index));
  g_autofree char *time = elector_config_format_seconds (config, record->time);
  g_autofree char *node = NULL, *source = NULL, *markup = NULL;
  const char *text = NULL;
  gboolean is_error = record->kind == ELECTOR_RECORD_ERROR;

  if (record->node == ELECTOR_NO_NODE)
    return g_strdup ("…"); /* The trace has dropped it. */
  node = g_strdup_printf (_ ("node %u"), elector_config_get_id (config, record->node));
  source = g_markup_printf_escaped ("<span alpha=\"80%%\" size=\"smaller\">%s  %s</span>", time, node);
  text = elector_node_error_get_text (config->protocol, record->a);
  /* What the program prints keeps its backticks. */
  markup = is_error ? elector_code_text_format_error (text) : g_markup_escape_text (text, -1);
  return g_strdup_printf ("%s  <span face=\"monospace\" insert_hyphens=\"false\" weight=\"%s\">%s</span>", source,
                          is_error ? "bold" : "normal", markup);
}

/* Replaces n_removed rows by the lines from first to before end. */
static void
splice (ElectorOutputView *self, guint row, guint n_removed, guint first, guint end)
{
  g_autoptr (GPtrArray) added = g_ptr_array_new_with_free_func (g_free);

  for (guint i = first; i < end; i++)
    g_ptr_array_add (added, format_line (self, i));
  g_ptr_array_add (added, NULL);
  if (n_removed > 0 || first < end)
    gtk_string_list_splice (self->lines, row, n_removed, (const char *const *) added->pdata);
}

static void
show_lines (ElectorOutputView *self, guint first, guint end)
{
  guint kept_first = MAX (first, self->first), kept_end = MIN (end, self->end);

  if (kept_first >= kept_end)
    splice (self, 0, self->end - self->first, first, end);
  else
    {
      splice (self, kept_end - self->first, self->end - kept_end, kept_end, end);
      splice (self, 0, kept_first - self->first, first, kept_first);
    }
  self->first = first;
  self->end = end;
  if (end == 0)
    elector_label_tell (self->title, _ ("Nothing has been printed up to this point of the run."));
  else
    elector_label_tell (self->title, first > 0 ? _ ("Output (latest lines)") : NULL);
  if (end > 0)
    gtk_widget_activate_action (self->list, "list.scroll-to-item", "u", end - first - 1);
}

guint
elector_output_view_count (ElectorOutputView *self, ElectorSimulation *simulation)
{
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  guint position = elector_simulation_get_position (simulation);

  if (trace != self->trace)
    {
      show_lines (self, 0, 0);
      g_set_weak_pointer (&self->trace, trace);
      g_array_set_size (self->positions, 0);
      self->n_searched = elector_trace_get_first (trace);
    }
  for (; self->n_searched < position; self->n_searched++)
    {
      guint kind = elector_trace_get_record (trace, self->n_searched)->kind;

      if (kind == ELECTOR_RECORD_REMARK || kind == ELECTOR_RECORD_ERROR)
        g_array_append_val (self->positions, self->n_searched);
    }
  return ELECTOR_BISECT (i, 0, self->positions->len, g_array_index (self->positions, guint, i) < position);
}

static void
elector_output_view_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorOutputView *self = ELECTOR_OUTPUT_VIEW (view);
  guint end = elector_output_view_count (self, simulation);

  if (end != self->end)
    show_lines (self, end - MIN (end, LINES_MAX), end);
}

static void
activate_cb (ElectorOutputView *self, guint row)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  if (simulation != NULL && elector_simulation_get_trace (simulation) == self->trace)
    elector_simulation_seek (simulation, g_array_index (self->positions, guint, self->first + row) + 1);
}

static void
setup_cb (GtkListItemFactory *factory, GtkListItem *item)
{
  GtkWidget *label = elector_label_new (NULL, NULL);

  gtk_label_set_max_width_chars (GTK_LABEL (label), 1);
  gtk_list_item_set_child (item, label);
}

static void
bind_cb (GtkListItemFactory *factory, GtkListItem *item)
{
  GtkLabel *label = GTK_LABEL (gtk_list_item_get_child (item));

  gtk_label_set_markup (label, gtk_string_object_get_string (gtk_list_item_get_item (item)));
  gtk_accessible_update_property (GTK_ACCESSIBLE (gtk_widget_get_parent (GTK_WIDGET (label))),
                                  GTK_ACCESSIBLE_PROPERTY_LABEL, gtk_label_get_text (label), -1);
}

static void
elector_output_view_finalize (GObject *object)
{
  ElectorOutputView *self = ELECTOR_OUTPUT_VIEW (object);

  g_clear_weak_pointer (&self->trace);
  g_array_unref (self->positions);
  G_OBJECT_CLASS (elector_output_view_parent_class)->finalize (object);
}

static void
elector_output_view_class_init (ElectorOutputViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_output_view_finalize;
  ELECTOR_VIEW_CLASS (klass)->update = elector_output_view_update;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-output-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorOutputView, title, list, lines);
  ELECTOR_BIND_CALLBACKS (widget_class, activate_cb, setup_cb, bind_cb);
}

static void
elector_output_view_init (ElectorOutputView *self)
{
  self->positions = g_array_new (FALSE, FALSE, sizeof (guint));
  gtk_widget_init_template (GTK_WIDGET (self));
}
