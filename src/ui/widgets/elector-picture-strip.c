/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-picture-strip.h"

#include "ui/widgets/elector-vignette.h"
#include "elector-wrap.h"
#include "helpers.h"

#include <glib/gi18n.h>

/* Sizes are in pixels. A picture with logs is twice as wide. */
typedef struct
{
  int picture_width;
  int picture_height;
  int caption_chars;
  int spacing;
  int max_columns;
  int column_width;
} Layout;

static const Layout regular = { 140, 130, 14, 12, 4, 180 };
static const Layout compact = { 104, 92, 10, 6, 8, 140 };

struct _ElectorPictureStrip
{
  AdwBin parent_instance;

  const Layout *layout;
  GtkWidget *wrap;
};

G_DEFINE_FINAL_TYPE (ElectorPictureStrip, elector_picture_strip, ADW_TYPE_BIN)

static void
set_layout (ElectorPictureStrip *self, const Layout *layout)
{
  self->layout = layout;
  g_object_set (self->wrap, "spacing", layout->spacing, "line-spacing", layout->spacing, "max-columns",
                layout->max_columns, "column-width", layout->column_width, NULL);
}

static void
elector_picture_strip_class_init (ElectorPictureStripClass *klass)
{
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "picturestrip");
}

static void
elector_picture_strip_init (ElectorPictureStrip *self)
{
  self->wrap = g_object_new (ELECTOR_TYPE_WRAP, NULL);
  adw_bin_set_child (ADW_BIN (self), self->wrap);
  set_layout (self, &regular);
}

void
elector_picture_strip_set_compact (ElectorPictureStrip *self, gboolean is_compact)
{
  set_layout (self, is_compact ? &compact : &regular);
  elector_css_class_set (self, "compact", is_compact);
}

/* The button's child is a box, which has room for a caption below the picture. */
static GtkWidget *
new_button (ElectorScenario *run, ElectorTime time, const char *caption, int width, int height)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *button = g_object_new (GTK_TYPE_BUTTON, "child", box, NULL);
  ElectorVignette *picture = g_object_new (ELECTOR_TYPE_VIGNETTE, NULL);

  elector_vignette_show_run (picture, run, time);
  elector_vignette_hide_sentence (picture);
  gtk_widget_set_size_request (GTK_WIDGET (picture), width, height);
  gtk_box_append (GTK_BOX (box), GTK_WIDGET (picture));
  gtk_widget_add_css_class (button, "card");
  gtk_widget_add_css_class (button, "run-picture");
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, caption, -1);
  return button;
}

GtkWidget *
elector_picture_strip_append (ElectorPictureStrip *self, ElectorScenario *run, ElectorTime time, const char *caption)
{
  GtkWidget *button = new_button (run, time, caption, self->layout->picture_width, self->layout->picture_height);
  GtkWidget *label = elector_label_new (caption, NULL);

  g_object_set (label, "yalign", 0.0, "width-chars", self->layout->caption_chars, NULL);
  gtk_box_append (GTK_BOX (gtk_button_get_child (GTK_BUTTON (button))), label);
  gtk_widget_insert_before (button, self->wrap, NULL);
  return button;
}

void
elector_picture_strip_clear (ElectorPictureStrip *self)
{
  elector_children_remove (self->wrap);
}

GtkWidget *
elector_picture_strip_get_picture (ElectorPictureStrip *self, guint index)
{
  GtkWidget *picture = gtk_widget_get_first_child (self->wrap);

  for (guint i = 0; i < index && picture != NULL; i++)
    picture = gtk_widget_get_next_sibling (picture);
  return picture;
}

/* --- The account in words --- */

char *
elector_account_format_mark (const ElectorAccount *account)
{
  return g_strjoin (" ", _ ("This step breaks a rule of Raft."), account->breach, _ ("The rule:"),
                    elector_raft_rule_to_text (account->rule), NULL);
}

static void
add_row (GtkGrid *grid, int row, guint number, const char *text, const char *css_class)
{
  g_autofree char *ordinal = number > 0 ? g_strdup_printf ("%u.", number) : NULL;
  GtkWidget *label = elector_label_new (text, css_class);

  gtk_widget_set_hexpand (label, TRUE);
  gtk_grid_attach (grid, g_object_new (GTK_TYPE_LABEL, "label", ordinal, "xalign", 1.0, "yalign", 0.0, NULL), 0, row, 1,
                   1);
  gtk_grid_attach (grid, label, 1, row, 1, 1);
}

GtkWidget *
elector_account_new_widget (const ElectorAccount *account)
{
  GtkGrid *grid = g_object_new (GTK_TYPE_GRID, "column-spacing", 6, "row-spacing", 4, "margin-top", 4, NULL);
  g_autofree char *mark = account->breach != NULL ? elector_account_format_mark (account) : NULL;
  g_autofree char *nodes = g_strjoinv ("\n", account->nodes);
  int row = 0;

  for (guint i = 0; i < account->steps->len; i++)
    {
      const ElectorAccountStep *step = &g_array_index (account->steps, ElectorAccountStep, i);

      add_row (grid, row++, step->number, step->text, step->is_marked ? "heading" : NULL);
      if (step->is_marked)
        add_row (grid, row++, 0, mark, "error");
    }
  gtk_grid_attach (grid, elector_label_new (_ ("At the end:"), "heading"), 0, row++, 2, 1);
  add_row (grid, row, 0, nodes, NULL);
  return GTK_WIDGET (grid);
}
