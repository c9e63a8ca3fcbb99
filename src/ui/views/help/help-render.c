/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "help-render.h"

#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

/* The width of one level of a list, in pixels. */
#define INDENT 26

/* The widest grid, in pixels, that fits a page that is not narrow. */
#define MAX_GRID_WIDTH 470

/* GTK opens an absolute link in the browser. */
static gboolean
activate_link_cb (GtkLabel *label, const char *link)
{
  g_autofree char *copy = g_strdup (link); /* Following the link destroys the label. */

  if (g_uri_peek_scheme (link) != NULL)
    return FALSE;
  gtk_widget_activate_action (GTK_WIDGET (label), ELECTOR_HELP_FOLLOW_ACTION, "s", copy);
  return TRUE;
}

static GtkWidget *
new_text (const char *markup, GtkAccessibleRole role)
{
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "accessible-role", role, "xalign", 0.0, "yalign", 0.0, "wrap", TRUE,
                                   "wrap-mode", PANGO_WRAP_WORD_CHAR, NULL);

  gtk_label_set_markup (GTK_LABEL (label), markup);
  g_signal_connect (label, "activate-link", G_CALLBACK (activate_link_cb), NULL);
  return label;
}

static GtkWidget *
render_heading (const ElectorHelpBlock *block)
{
  static const char *const styles[] = { "title-1", "title-3", "heading" };
  GtkWidget *label = new_text (block->markup, GTK_ACCESSIBLE_ROLE_HEADING);

  gtk_widget_add_css_class (label, styles[MIN (block->level, G_N_ELEMENTS (styles)) - 1]);
  gtk_accessible_update_property (GTK_ACCESSIBLE (label), GTK_ACCESSIBLE_PROPERTY_LEVEL, (int) block->level, -1);
  return label;
}

static GtkWidget *
render_paragraph (const ElectorHelpBlock *block)
{
  GtkWidget *label = new_text (block->markup, GTK_ACCESSIBLE_ROLE_LABEL);

  gtk_label_set_selectable (GTK_LABEL (label), TRUE);
  return label;
}

static void
copy_cb (GtkWidget *button, GtkLabel *code)
{
  g_autofree char *text = g_strconcat (gtk_label_get_text (code), "\n", NULL);

  gdk_clipboard_set_text (gtk_widget_get_clipboard (button), text);
}

/* Code scrolls sideways, because wrapping would hide its indentation. */
static GtkWidget *
render_code (const ElectorHelpBlock *block)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0);
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "label", block->text, "xalign", 0.0, "selectable", TRUE, NULL);
  GtkWidget *scroller = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", label, "hexpand", TRUE, "vscrollbar-policy",
                                      GTK_POLICY_NEVER, NULL);
  GtkWidget *button = g_object_new (GTK_TYPE_BUTTON, "icon-name", "edit-copy-symbolic", "tooltip-text", _ ("Copy"),
                                    "valign", GTK_ALIGN_START, "has-frame", FALSE, NULL);

  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, _ ("Copy"), -1);
  g_signal_connect_object (button, "clicked", G_CALLBACK (copy_cb), label, G_CONNECT_DEFAULT);
  elector_wheel_turn_sideways (scroller);
  gtk_widget_add_css_class (label, "monospace");
  gtk_widget_add_css_class (box, "help-code");
  gtk_box_append (GTK_BOX (box), scroller);
  gtk_box_append (GTK_BOX (box), button);
  return box;
}

static GtkWidget *
render_grid (const ElectorHelpBlock *block)
{
  GtkWidget *grid = gtk_grid_new ();

  for (guint i = 0; i < block->cells->len; i++)
    {
      GtkWidget *cell = new_text (g_ptr_array_index (block->cells, i), GTK_ACCESSIBLE_ROLE_LABEL);
      guint column = i % block->n_columns;

      /* A cell breaks only between words, so that a name or a number stays in one piece. */
      gtk_label_set_wrap_mode (GTK_LABEL (cell), PANGO_WRAP_WORD);
      gtk_widget_set_hexpand (cell, column + 1 == block->n_columns);
      gtk_widget_add_css_class (cell, i < block->n_columns ? "help-header" : "help-cell");
      gtk_grid_attach (GTK_GRID (grid), cell, (int) column, (int) (i / block->n_columns), 1, 1);
    }
  return grid;
}

/* Shows each row as one paragraph: the first cell, and then a line for each other cell. */
static GtkWidget *
render_records (const ElectorHelpBlock *block)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  const char *const *cells = (const char *const *) block->cells->pdata;

  for (guint row = block->n_columns; row < block->cells->len; row += block->n_columns)
    {
      g_autoptr (GString) markup = g_string_new (NULL);
      GtkWidget *record;

      g_string_printf (markup, "<b>%s</b>", cells[row]);
      for (guint column = 1; column < block->n_columns; column++)
        if (cells[row + column][0] != '\0')
          g_string_append_printf (markup, "\n<i>%s:</i> %s", cells[column], cells[row + column]);
      record = new_text (markup->str, GTK_ACCESSIBLE_ROLE_LABEL);
      gtk_widget_add_css_class (record, "help-cell");
      gtk_box_append (GTK_BOX (box), record);
    }
  return box;
}

static GtkWidget *
render_table (const ElectorHelpBlock *block, gboolean narrow)
{
  GtkWidget *grid;
  int min_width;

  if (narrow)
    return render_records (block);
  grid = render_grid (block);
  gtk_widget_measure (grid, GTK_ORIENTATION_HORIZONTAL, -1, &min_width, NULL, NULL, NULL);
  if (min_width <= MAX_GRID_WIDTH)
    return grid;
  g_object_unref (g_object_ref_sink (grid));
  return render_records (block);
}

static GtkWidget *
render_content (const ElectorHelpBlock *block, gboolean narrow)
{
  switch (block->kind)
    {
    case ELECTOR_HELP_BLOCK_HEADING:
      return render_heading (block);
    case ELECTOR_HELP_BLOCK_CODE:
      return render_code (block);
    case ELECTOR_HELP_BLOCK_TABLE:
      return render_table (block, narrow);
    case ELECTOR_HELP_BLOCK_PARAGRAPH:
    default:
      return render_paragraph (block);
    }
}

/* Returns a floating widget. In a narrow window, a table becomes a list of its rows. */
GtkWidget *
elector_help_render_block (const ElectorHelpBlock *block, gboolean narrow)
{
  GtkWidget *content = render_content (block, narrow);
  GtkWidget *item;

  gtk_widget_set_margin_start (content, (int) block->indent * INDENT);
  if (block->marker == NULL)
    return content;

  /* The marker lies in the margin. A horizontal box would measure the text many times, which is slow on a long page. */
  item = gtk_overlay_new ();
  gtk_overlay_set_child (GTK_OVERLAY (item), content);
  gtk_overlay_add_overlay (GTK_OVERLAY (item),
                           g_object_new (GTK_TYPE_LABEL, "label", block->marker, "xalign", 0.3, "halign",
                                         GTK_ALIGN_START, "valign", GTK_ALIGN_START, "width-request", INDENT,
                                         "margin-start", ((int) block->indent - 1) * INDENT, NULL));
  return item;
}
