/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The columns beside the line numbers: which node ran a line, and which lines were changed. */

#include "code-view-private.h"

#include "session/line-diff.h"
#include "ui/widgets/screen-pen.h"

/* A node on a solid ground if it ran the line last, and on a pale one otherwise. */
static char *
format_badge (guint node, gboolean strong)
{
  ElectorTheme theme = elector_theme_get ();

  return g_strdup_printf ("<span size=\"smaller\" weight=\"bold\" background=\"%s\" color=\"%s\"> %u </span>",
                          elector_color_get_hex (strong ? ELECTOR_COLOR_FOLLOWER : ELECTOR_COLOR_CODE_LAST_LINE, theme),
                          elector_color_get_hex (strong ? ELECTOR_COLOR_ON_MESSAGE : ELECTOR_COLOR_CODE_TEXT, theme),
                          node);
}

static void
query_node_cb (ElectorCodeView *self, GObject *lines, guint line, GtkSourceGutterRendererText *renderer)
{
  const ElectorCodeLight *light = elector_code_lights_find (self->lights, line);
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorConfig *config = simulation != NULL ? elector_simulation_get_state (simulation)->config : NULL;
  g_autofree char *badge = light != NULL && config != NULL && light->node <= config->n_nodes
                               ? format_badge (elector_config_get_id (config, light->node), light->strong)
                               : g_strdup ("");

  gtk_source_gutter_renderer_text_set_markup (renderer, badge, -1);
}

/* The selected line; and, as editors mark what differs, a line that a rule switch has brought, and one before which
 * lines are gone. */
static void
query_change_cb (ElectorCodeView *self, GObject *lines, guint line, GtkSourceGutterRendererText *renderer)
{
  static const char *const signs[] = {
    [ELECTOR_LISTING_UNCHANGED] = "", [ELECTOR_LISTING_ADDED] = "+", [ELECTOR_LISTING_AFTER_REMOVED] = "−"
  };
  ElectorListing *listing = elector_code_view_get_listing (self);
  const char *sign = "";

  if (line < self->marks->len)
    sign = signs[self->marks->data[line]];
  else if (self->draft == NULL && listing != NULL && line < elector_listing_get_n_lines (listing))
    sign = signs[elector_listing_get_change (listing, line, NULL)];
  gtk_source_gutter_renderer_text_set_text (
      renderer, elector_code_buffer_get_selected (self->buffer) == (int) line ? "▸" : sign, -1);
}

/* Adds a column beside the numbers of the lines. */
static GtkSourceGutterRendererText *
add_column (ElectorCodeView *self, GCallback query_cb)
{
  GtkSourceGutter *gutter = gtk_source_view_get_gutter (GTK_SOURCE_VIEW (self->view), GTK_TEXT_WINDOW_LEFT);
  GtkSourceGutterRenderer *column = gtk_source_gutter_renderer_text_new ();

  gtk_source_gutter_renderer_set_alignment_mode (column, GTK_SOURCE_GUTTER_RENDERER_ALIGNMENT_MODE_FIRST);
  gtk_source_gutter_renderer_set_xalign (column, 0.5f);
  gtk_source_gutter_renderer_set_yalign (column, 0.5f);
  g_signal_connect_object (column, "query-data", query_cb, self, G_CONNECT_SWAPPED);
  gtk_source_gutter_insert (gutter, column, 0);
  /* A click beside a line is meant for the line. GtkSourceView 5.6 also complains about a pointer in its gutter that is
   * below the last line. */
  gtk_widget_set_can_target (GTK_WIDGET (gutter), FALSE);
  return GTK_SOURCE_GUTTER_RENDERER_TEXT (column);
}

/* Of the column with the nodes. */
void
elector_code_view_update_gutter (ElectorCodeView *self, guint highest_id)
{
  g_autofree char *widest = format_badge (highest_id, TRUE);
  int badge;

  gtk_source_gutter_renderer_text_measure_markup (self->nodes, widest, &badge, NULL);
  gtk_widget_set_size_request (GTK_WIDGET (self->nodes), badge + 4, -1);
}

/* Each column is a widget that keeps its picture when only the gutter is redrawn. */
void
elector_code_view_redraw_gutter (ElectorCodeView *self)
{
  for (GtkWidget *column = gtk_widget_get_first_child (gtk_widget_get_parent (GTK_WIDGET (self->nodes)));
       column != NULL; column = gtk_widget_get_next_sibling (column))
    gtk_widget_queue_draw (column);
}

/* Marks the lines in which a draft differs from its original. */
void
elector_code_view_update_marks (ElectorCodeView *self)
{
  const char *original = elector_trial_view_get_original (self->trial);
  guint first = 0, last = 0;
  g_autoptr (GArray) diff = NULL;

  g_byte_array_set_size (self->marks, 0);
  if (original != NULL)
    diff = elector_line_diff (original, elector_trial_view_get_shown (self->trial, &first, &last));
  else if (self->draft != NULL)
    diff = elector_line_diff (elector_draft_get_original (self->draft), elector_draft_get_text (self->draft));
  for (guint i = 0; diff != NULL && i < diff->len; i++)
    {
      ElectorDiffKind kind = g_array_index (diff, ElectorDiffLine, i).kind;
      gboolean follows_gap = i > 0 && g_array_index (diff, ElectorDiffLine, i - 1).kind == ELECTOR_DIFF_REMOVED;
      guint8 mark = kind == ELECTOR_DIFF_ADDED ? ELECTOR_LISTING_ADDED
                    : follows_gap              ? ELECTOR_LISTING_AFTER_REMOVED
                                               : ELECTOR_LISTING_UNCHANGED;

      if (kind != ELECTOR_DIFF_REMOVED)
        g_byte_array_append (self->marks, &mark, 1);
    }
  elector_code_view_redraw_gutter (self);
}

void
elector_code_view_init_gutter (ElectorCodeView *self)
{
  add_column (self, G_CALLBACK (query_change_cb));
  self->nodes = add_column (self, G_CALLBACK (query_node_cb));
}
