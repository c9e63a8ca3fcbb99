/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-search-results.h"

#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "help-search.h"

#include <glib/gi18n.h>

/* In milliseconds: a screen reader reports the results once typing has paused for this long. */
#define SPEECH_DELAY 700

struct _ElectorSearchResults
{
  AdwBin parent_instance;

  GtkListBox *list;
  GtkLabel *unmatched;
  GtkLabel *empty;   /* Shown in place of the rows if there are none. */
  GPtrArray *topics; /* One for each row. */
  guint limit;
};

G_DEFINE_FINAL_TYPE (ElectorSearchResults, elector_search_results, ADW_TYPE_BIN)

static guint chosen_signal;

static char *
format_name (const ElectorHelpTopic *topic)
{
  return g_strdup_printf ("%s · %s", topic->title, topic->place);
}

static GtkWidget *
make_row (const ElectorHelpTopic *topic, const char *query)
{
  g_autofree char *name = format_name (topic);
  g_autofree char *text = elector_help_topic_make_excerpt (topic, query);
  g_autofree char *markup = g_markup_printf_escaped ("<b>%s</b> · %s", topic->title, topic->place);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 2);
  GtkWidget *row = g_object_new (GTK_TYPE_LIST_BOX_ROW, "child", box, NULL);
  GtkWidget *title = elector_label_new (NULL, NULL);
  GtkWidget *excerpt = elector_label_new (text, "caption");

  gtk_label_set_markup (GTK_LABEL (title), markup);
  gtk_label_set_lines (GTK_LABEL (excerpt), 6); /* only a table is that long without a period */
  gtk_label_set_ellipsize (GTK_LABEL (excerpt), PANGO_ELLIPSIZE_END);
  gtk_widget_set_visible (excerpt, text[0] != '\0');
  gtk_box_append (GTK_BOX (box), title);
  gtk_box_append (GTK_BOX (box), excerpt);
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL, name,
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, text, -1);
  return row;
}

static void
changed_cb (ElectorSearchResults *self, GtkEditable *entry)
{
  g_autofree char *query = g_strstrip (g_strdup (gtk_editable_get_text (entry)));
  g_autofree char *unmatched = query[0] != '\0' ? elector_help_format_unmatched (query) : NULL;
  const char *error = query[0] != '\0' ? elector_help_get_search_error () : NULL;
  GtkListBoxRow *row;

  if (error != NULL)
    gtk_label_set_text (self->empty, error);
  while ((row = gtk_list_box_get_row_at_index (self->list, 0)) != NULL)
    gtk_list_box_remove (self->list, GTK_WIDGET (row));
  g_ptr_array_set_size (self->topics, 0);
  if (query[0] != '\0')
    g_ptr_array_extend_and_steal (self->topics, elector_help_search (query, self->limit));
  for (guint i = 0; i < self->topics->len; i++)
    gtk_list_box_append (self->list, make_row (g_ptr_array_index (self->topics, i), query));
  gtk_label_set_text (self->unmatched, unmatched != NULL && self->topics->len > 0 ? unmatched : "");
  gtk_widget_set_visible (GTK_WIDGET (self->unmatched), *gtk_label_get_text (self->unmatched) != '\0');
  gtk_widget_set_visible (GTK_WIDGET (self), query[0] != '\0');
}

static void
speak_cb (ElectorSearchResults *self)
{
  guint n = self->topics->len;
  g_autofree char *name = n > 0 ? format_name (g_ptr_array_index (self->topics, 0)) : NULL;
  g_autofree char *text = n > 0 ? g_strdup_printf (ngettext ("%u result: %s", "%u results. First: %s", n), n, name)
                                : g_strdup (gtk_label_get_text (self->empty));
  g_autofree char *speech = g_strjoin (" ", gtk_label_get_text (self->unmatched), text, NULL);

  if (gtk_widget_get_mapped (GTK_WIDGET (self)))
    elector_speech_say (self, g_strchug (speech));
}

static void
row_activated_cb (ElectorSearchResults *self, GtkListBoxRow *row)
{
  g_signal_emit (self, chosen_signal, 0, g_ptr_array_index (self->topics, gtk_list_box_row_get_index (row)));
}

static void
activate_cb (ElectorSearchResults *self)
{
  if (self->topics->len > 0)
    row_activated_cb (self, gtk_list_box_get_row_at_index (self->list, 0));
}

static gboolean
key_cb (ElectorSearchResults *self, guint keyval)
{
  GtkListBoxRow *first = gtk_list_box_get_row_at_index (self->list, 0);

  if (keyval != GDK_KEY_Down || first == NULL)
    return GDK_EVENT_PROPAGATE;
  gtk_list_box_select_row (self->list, first);
  return gtk_widget_grab_focus (GTK_WIDGET (first));
}

/* Up leads from the first result back to the entry. */
static gboolean
keynav_failed_cb (GtkWidget *entry, GtkDirectionType direction, GtkListBox *list)
{
  if (direction != GTK_DIR_UP)
    return FALSE;
  gtk_list_box_unselect_all (list);
  gtk_widget_grab_focus (entry);
  gtk_editable_set_position (GTK_EDITABLE (entry), -1);
  return TRUE;
}

static void
elector_search_results_finalize (GObject *object)
{
  g_ptr_array_unref (ELECTOR_SEARCH_RESULTS (object)->topics);
  G_OBJECT_CLASS (elector_search_results_parent_class)->finalize (object);
}

static void
elector_search_results_class_init (ElectorSearchResultsClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_search_results_finalize;
  chosen_signal = g_signal_new ("chosen", ELECTOR_TYPE_SEARCH_RESULTS, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                G_TYPE_NONE, 1, G_TYPE_POINTER);
}

static void
elector_search_results_init (ElectorSearchResults *self)
{
  GtkWidget *empty = elector_label_new (_ ("No Results"), "dim-label");
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->unmatched = GTK_LABEL (elector_label_new ("", "search-unmatched"));
  self->empty = GTK_LABEL (empty);
  self->topics = g_ptr_array_new ();
  self->list = GTK_LIST_BOX (gtk_list_box_new ());
  gtk_widget_add_css_class (empty, "search-empty");
  gtk_list_box_set_placeholder (self->list, empty);
  gtk_widget_add_css_class (GTK_WIDGET (self->list), "search-results");
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->list), GTK_ACCESSIBLE_PROPERTY_LABEL, _ ("Search results"), -1);
  g_signal_connect_swapped (self->list, "row-activated", G_CALLBACK (row_activated_cb), self);
  gtk_box_append (GTK_BOX (box), GTK_WIDGET (self->unmatched));
  gtk_box_append (GTK_BOX (box), GTK_WIDGET (self->list));
  adw_bin_set_child (ADW_BIN (self), box);
  gtk_widget_set_visible (GTK_WIDGET (self), FALSE);
}

/* Shows up to limit results for the entry, in a list with this style class. Call it once. */
void
elector_search_results_attach (ElectorSearchResults *self, GtkSearchEntry *entry, guint limit, const char *list_style)
{
  GtkEventController *keys = gtk_event_controller_key_new ();

  self->limit = limit;
  gtk_widget_add_css_class (GTK_WIDGET (self->list), list_style);
  gtk_search_entry_set_search_delay (entry, SPEECH_DELAY);
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  gtk_widget_add_controller (GTK_WIDGET (entry), keys);
  g_signal_connect_object (keys, "key-pressed", G_CALLBACK (key_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (entry, "changed", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (entry, "search-changed", G_CALLBACK (speak_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (entry, "activate", G_CALLBACK (activate_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->list, "keynav-failed", G_CALLBACK (keynav_failed_cb), entry, G_CONNECT_SWAPPED);
}
