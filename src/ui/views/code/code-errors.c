/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shows why the text does not run, or the exception that has stopped a node. */

#include "code-view-private.h"
#include "ui/widgets/speech.h"

#include <glib/gi18n-lib.h>

/* Says why the text does not run, and what runs instead. */
static char *
format_notice (ElectorCodeView *self, const ElectorScriptProblem *problem)
{
  g_autofree char *what =
      problem->line > 0 ? g_strdup_printf (_ ("Line %u has an error."), problem->line) : g_strdup (problem->text);
  g_autofree char *instead = elector_editor_is_running_draft (self->editor)
                                 ? g_strdup (_ ("The last working version is still running."))
                                 /* Translators: the name of an algorithm */
                                 : g_strdup_printf (_ ("“%s” is still running."), _ (self->protocol->name));

  if (problem->line > 0 && !elector_code_text_has_card (elector_code_view_get_text (self)))
    {
      g_autofree char *error = g_strdup_printf (_ ("Line %u: %s"), problem->line, problem->text);

      return g_strjoin ("\n", error, instead, NULL);
    }
  return g_strjoin (problem->line > 0 ? " " : "\n", what, instead, NULL);
}

/* Shows the exception that has stopped a node. Returns whether that is news. */
static gboolean
show_node_error (ElectorCodeView *self, ElectorSimulation *simulation)
{
  const ElectorConfig *config = elector_simulation_get_state (simulation)->config;
  guint n_stopped, id;
  const ElectorRecord *error = elector_node_errors_find (&self->errors, elector_simulation_get_trace (simulation),
                                                         elector_simulation_get_position (simulation), &n_stopped);
  g_autofree char *detail = NULL;
  const char *values;

  if (error == NULL || error->b == 0 || elector_code_view_get_listing (self) == NULL
      || config->protocol->source == NULL)
    return elector_code_text_set_error (elector_code_view_get_text (self), -1, NULL, NULL);
  id = elector_config_get_id (config, error->node);
  values = error->c != 0 ? elector_node_error_get_text (config->protocol, error->c) : "";
  /* Translators: the id of a node, and the values of variables, like "higher = []" */
  detail =
      *values != '\0' ? g_strdup_printf (_ ("At node %u: %s"), id, values) : g_strdup_printf (_ ("At node %u"), id);
  return elector_code_text_set_error (elector_code_view_get_text (self), (int) error->b - 1,
                                      elector_node_error_get_text (config->protocol, error->a), detail);
}

gboolean
elector_code_view_is_error_hidden (ElectorCodeView *self)
{
  int line = elector_code_text_get_error_line (elector_code_view_get_text (self));

  return line >= 0 && gtk_widget_get_mapped (GTK_WIDGET (self->view))
         && !(elector_code_text_has_card (elector_code_view_get_text (self))
              && elector_code_text_shows_line (elector_code_view_get_text (self), line));
}

void
elector_code_view_scroll_to_error (ElectorCodeView *self)
{
  ElectorCodeText *text = elector_code_view_get_text (self);

  elector_code_view_keep_explained (self);
  elector_code_text_reveal_line (text, elector_code_text_get_error_line (text));
}

/* The cursor goes along, because a change of the layout would otherwise scroll back to it. Returns FALSE if no line has
 * an error. */
gboolean
elector_code_view_go_to_error (ElectorCodeView *self)
{
  int line = elector_code_text_get_error_line (elector_code_view_get_text (self));
  GtkTextIter iter;

  if (line < 0)
    return FALSE;
  gtk_text_buffer_get_iter_at_line_offset (GTK_TEXT_BUFFER (self->buffer), &iter, line, G_MAXINT);
  gtk_text_buffer_place_cursor (GTK_TEXT_BUFFER (self->buffer), &iter);
  elector_code_text_open_card (elector_code_view_get_text (self));
  elector_code_view_scroll_to_error (self);
  elector_view_queue_update (self);
  return TRUE;
}

/* Shows why the text does not run, or else the exception that has stopped a node. */
void
elector_code_view_update_error (ElectorCodeView *self, ElectorSimulation *simulation)
{
  /* A name that is being chosen from the proposals is no error yet. */
  const ElectorScriptProblem *problem = self->draft != NULL && !elector_completion_is_open (self->completion)
                                            ? elector_editor_get_problem (self->editor)
                                            : NULL;
  gboolean is_news = problem != NULL ? elector_code_text_set_error (elector_code_view_get_text (self),
                                                                    (int) problem->line - 1, problem->text, NULL)
                                     : show_node_error (self, simulation);
  g_autofree char *notice = problem != NULL ? format_notice (self, problem) : NULL;
  gboolean hides_error = elector_code_view_is_error_hidden (self);

  if (is_news && problem != NULL)
    {
      g_autofree char *title = g_strdup_printf (_ ("Error in line %d"), (int) problem->line);

      elector_speech_say (self, problem->line > 0 ? title : NULL);
      elector_speech_say (self, problem->text);
    }
  self->told &= self->hides_error == hides_error && !is_news;
  self->hides_error = hides_error;
  /* The notice takes the height of the status that it replaces, so that the text stays where it is. */
  if (gtk_widget_get_visible (self->status_box) && notice != NULL)
    gtk_widget_set_size_request (GTK_WIDGET (self->notice), -1,
                                 self->is_compact ? gtk_widget_get_allocated_height (self->status_box) : -1);
  elector_label_tell (self->notice, notice);
  elector_code_view_show_pane (self, elector_code_buffer_get_selected (self->buffer) >= 0);
  if (is_news && elector_code_text_get_error_line (elector_code_view_get_text (self)) >= 0
      && !elector_code_view_is_typing (self))
    elector_code_view_scroll_to_error (self);
}
