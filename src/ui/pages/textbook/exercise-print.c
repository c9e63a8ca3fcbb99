/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "exercise-print.h"

#include <glib/gi18n.h>

static void
draw_page_cb (GtkPrintOperation *operation, GtkPrintContext *context, int page, ElectorAnswerSheet *sheet)
{
  cairo_t *cr = gtk_print_context_get_cairo_context (context);
  double width = gtk_print_context_get_width (context);
  double scale =
      MIN (width / ELECTOR_ANSWER_SHEET_WIDTH, gtk_print_context_get_height (context) / ELECTOR_ANSWER_SHEET_HEIGHT);

  cairo_save (cr);
  cairo_translate (cr, (width - scale * ELECTOR_ANSWER_SHEET_WIDTH) / 2, 0);
  cairo_scale (cr, scale, scale);
  elector_answer_sheet_paint_page (sheet, (guint) page, cr);
  cairo_restore (cr);
}

static void
free_sheet_cb (gpointer sheet, GClosure *closure)
{
  elector_answer_sheet_free (sheet);
}

GtkPrintOperation *
elector_exercise_print_operation_new (ElectorAnswerSheet *sheet)
{
  GtkPrintOperation *operation = gtk_print_operation_new ();

  gtk_print_operation_set_job_name (operation, _ ("Textbook Exercise"));
  gtk_print_operation_set_n_pages (operation, (int) elector_answer_sheet_get_n_pages (sheet));
  gtk_print_operation_set_unit (operation, GTK_UNIT_POINTS);
  gtk_print_operation_set_use_full_page (operation, TRUE);
  gtk_print_operation_set_embed_page_setup (operation, TRUE);
  gtk_print_operation_set_allow_async (operation, TRUE);
  g_signal_connect_data (operation, "draw-page", G_CALLBACK (draw_page_cb), sheet, free_sheet_cb, 0);
  return operation;
}
