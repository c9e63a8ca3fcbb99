/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-library-popover.h"

#include "grading/assignment.h"
#include "run/elector-library.h"
#include "run/scenario-point.h"
#include "ui/widgets/elector-vignette.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>
#include <string.h>

#define LIST_WIDTH 480
#define PICTURE_WIDTH 420
#define PICTURE_HEIGHT 220
#define MIN_LIST_HEIGHT 260

/* What the window needs besides the list and the picture: its header bar, the rows above the list, and margins. */
#define FRAME_WIDTH 60
#define FRAME_HEIGHT 230

struct _ElectorLibraryPopover
{
  GtkPopover parent_instance;

  char *wanted; /* what is looked for, folded */
  GtkListBoxRow *pictured; /* borrowed, or NULL */

  /* Template children */
  GtkSearchEntry *search;
  GtkListBox *list;
  ElectorVignette *picture;
  GtkWidget *clamp;
  GtkOrientable *panes;
  GtkScrolledWindow *scrolled;
};

G_DEFINE_FINAL_TYPE (ElectorLibraryPopover, elector_library_popover, GTK_TYPE_POPOVER)

/* --- Rows --- */

/* What a row knows of its scenario: its "id", its "tag", and its "title" and all "words" that are searched,
 * folded. */
static const char *
get_datum (GtkListBoxRow *row, const char *key)
{
  return g_object_get_data (G_OBJECT (row), key);
}

/* A row is one line. Its description is the tooltip. */
static void
fill_row (GtkWidget *row, const char *title, const char *description, const char *algorithm)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12);
  GtkWidget *kind = g_object_new (GTK_TYPE_LABEL, "label", algorithm, "ellipsize", PANGO_ELLIPSIZE_END, NULL);

  gtk_widget_add_css_class (kind, "dim-label");
  gtk_widget_add_css_class (kind, "caption");
  gtk_box_append (GTK_BOX (line), g_object_new (GTK_TYPE_LABEL, "label", title, "xalign", 0.0, "hexpand", TRUE,
                                                "ellipsize", PANGO_ELLIPSIZE_END, NULL));
  gtk_box_append (GTK_BOX (line), kind);
  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (row), line);
  gtk_widget_set_tooltip_text (row, description);
}

/* The names of the faults in a scenario, one per line: its description may not use the term, such as "partition". */
static char *
list_faults (ElectorScenario *scenario)
{
  GString *text = g_string_new (NULL);
  guint n;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n);

  for (guint i = 0; i < n; i++)
    g_string_append_printf (text, "%s\n", elector_fault_kind_get_word (faults[i].kind));
  return g_string_free (text, FALSE);
}

/* A scenario whose file cannot be read is listed by its id all the same: who chooses it is told what is wrong. */
static GtkWidget *
create_row (const char *id)
{
  GtkWidget *row = gtk_list_box_row_new ();
  g_autoptr (ElectorScenario) scenario = elector_library_load (id, NULL);
  const char *title = scenario != NULL ? elector_scenario_get_title (scenario) : NULL;
  const char *sentence = scenario != NULL ? elector_scenario_get_description (scenario) : NULL;
  const char *tag = scenario != NULL ? elector_scenario_get_tag (scenario) : NULL;
  const char *algorithm = scenario != NULL ? _(elector_scenario_get_config (scenario)->protocol->name) : "";
  g_autofree char *faults = scenario != NULL ? list_faults (scenario) : g_strdup ("");
  g_autofree char *label = NULL, *words = NULL;

  title = title != NULL ? title : id;
  sentence = sentence != NULL ? sentence : "";
  tag = tag != NULL ? tag : "";
  /* Translators: a scenario's title and its description */
  label = g_strdup_printf (_("%s: %s"), title, sentence);
  words = g_strjoin ("\n", title, sentence, algorithm, id, elector_library_tag_to_text (tag), faults, NULL);
  g_object_set_data_full (G_OBJECT (row), "id", g_strdup (id), g_free);
  g_object_set_data_full (G_OBJECT (row), "tag", g_strdup (tag), g_free);
  g_object_set_data_full (G_OBJECT (row), "words", g_utf8_casefold (words, -1), g_free);
  g_object_set_data_full (G_OBJECT (row), "title", g_utf8_casefold (title, -1), g_free);
  if (scenario != NULL)
    g_object_set_data_full (G_OBJECT (row), "scenario", g_object_ref (scenario), g_object_unref);
  fill_row (row, title, sentence, algorithm);
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  return row;
}

static void
add_assignment (ElectorLibraryPopover *self, const char *id)
{
  g_autoptr (ElectorAssignment) assignment = elector_assignment_load (id, NULL);
  g_autofree char *words = NULL;
  GtkWidget *row;

  if (assignment == NULL)
    return;
  row = gtk_list_box_row_new ();
  words = g_strjoin ("\n", _("Assignments"), id, assignment->title, assignment->description, NULL);
  g_object_set_data_full (G_OBJECT (row), "id", g_strdup (id), g_free);
  g_object_set_data_full (G_OBJECT (row), "tag", g_strdup (_("Assignments")), g_free);
  g_object_set_data_full (G_OBJECT (row), "words", g_utf8_casefold (words, -1), g_free);
  g_object_set_data_full (G_OBJECT (row), "title", g_utf8_casefold (assignment->title, -1), g_free);
  g_object_set_data (G_OBJECT (row), "action", (gpointer) "win.start-assignment");
  fill_row (row, assignment->title, assignment->description, "Python");
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL, assignment->title, -1);
  gtk_list_box_append (self->list, row);
}

/* --- The list --- */

/* By the order of their tags, then by their ids. */
static int
sort_cb (GtkListBoxRow *a, GtkListBoxRow *b, gpointer user_data)
{
  const char *tag = get_datum (a, "tag"), *other_tag = get_datum (b, "tag");
  int order = (int) elector_library_get_tag_place (tag) - (int) elector_library_get_tag_place (other_tag);

  order = order != 0 ? order : strcmp (tag, other_tag);
  return order != 0 ? order : strcmp (get_datum (a, "id"), get_datum (b, "id"));
}

static gboolean
filter_cb (GtkListBoxRow *row, gpointer user_data)
{
  ElectorLibraryPopover *self = user_data;

  return self->wanted == NULL || strstr (get_datum (row, "words"), self->wanted) != NULL;
}

static void
header_cb (GtkListBoxRow *row, GtkListBoxRow *before, gpointer user_data)
{
  const char *tag = get_datum (row, "tag");
  GtkWidget *header = NULL;

  if (before == NULL || !g_str_equal (get_datum (before, "tag"), tag))
    header = elector_label_new (elector_library_tag_to_text (tag), "library-tag");
  gtk_list_box_row_set_header (row, header);
}

/* --- What one does --- */

static void
activated_cb (ElectorLibraryPopover *self, GtkListBoxRow *row)
{
  const char *action = get_datum (row, "action");

  gtk_popover_popdown (GTK_POPOVER (self));
  gtk_widget_activate_action (GTK_WIDGET (self), action != NULL ? action : "win.show-scenario", "s", get_datum (row, "id"));
}

/* Returns the first row with the search text in its title or id, or else the first that is left. */
static GtkListBoxRow *
find_first (ElectorLibraryPopover *self)
{
  GtkListBoxRow *row, *first = NULL;

  for (int i = 0; (row = gtk_list_box_get_row_at_index (self->list, i)) != NULL; i++)
    {
      if (!gtk_widget_get_child_visible (GTK_WIDGET (row)))
        continue;
      if (self->wanted == NULL || strstr (get_datum (row, "title"), self->wanted) != NULL
          || strstr (get_datum (row, "id"), self->wanted) != NULL)
        return row;
      first = first != NULL ? first : row;
    }
  return first;
}

/* Shows the point of the scenario in the row that was selected or pointed at last. */
static void
picture_cb (ElectorLibraryPopover *self, GtkListBoxRow *row)
{
  ElectorScenario *scenario = row != NULL ? g_object_get_data (G_OBJECT (row), "scenario") : NULL;
  ElectorTime time;

  if (row == NULL || row == self->pictured)
    return;
  self->pictured = row;
  time = scenario != NULL ? elector_scenario_find_point (scenario, NULL) : ELECTOR_NEVER;
  elector_vignette_show_run (self->picture, time != ELECTOR_NEVER ? scenario : NULL, time);
}

static void
motion_cb (ElectorLibraryPopover *self, double x, double y)
{
  picture_cb (self, gtk_list_box_get_row_at_y (self->list, (int) y));
}

/* The picture is beside the list where there is room, and the list gets the height of the window. */
static void
elector_library_popover_show (GtkWidget *widget)
{
  ElectorLibraryPopover *self = ELECTOR_LIBRARY_POPOVER (widget);
  GtkWidget *window = GTK_WIDGET (gtk_widget_get_root (widget));
  gboolean is_wide = gtk_widget_get_width (window) >= LIST_WIDTH + PICTURE_WIDTH + FRAME_WIDTH;
  int width = LIST_WIDTH + (is_wide ? PICTURE_WIDTH : 0);
  int height = gtk_widget_get_height (window) - (int) (FRAME_HEIGHT * elector_get_text_scale (window));

  gtk_orientable_set_orientation (self->panes, is_wide ? GTK_ORIENTATION_HORIZONTAL : GTK_ORIENTATION_VERTICAL);
  g_object_set (self->clamp, "maximum-size", width, "tightening-threshold", width, NULL);
  /* The picture takes what the list leaves. With a width of its own, it would double that for a scenario with logs. */
  gtk_widget_set_size_request (GTK_WIDGET (self->panes), is_wide ? width : -1, -1);
  gtk_widget_set_size_request (GTK_WIDGET (self->picture), -1, PICTURE_HEIGHT);
  gtk_widget_set_size_request (GTK_WIDGET (self->scrolled), is_wide ? LIST_WIDTH : -1, -1);
  gtk_scrolled_window_set_max_content_height (self->scrolled, MAX (height - (is_wide ? 0 : PICTURE_HEIGHT), MIN_LIST_HEIGHT));
  GTK_WIDGET_CLASS (elector_library_popover_parent_class)->show (widget);
}

static void
show_cb (ElectorLibraryPopover *self)
{
  gtk_widget_grab_focus (GTK_WIDGET (self->search));
  picture_cb (self, self->pictured != NULL ? self->pictured : find_first (self));
}

static void
search_cb (ElectorLibraryPopover *self)
{
  g_autofree char *text = g_strstrip (g_strdup (gtk_editable_get_text (GTK_EDITABLE (self->search))));

  g_clear_pointer (&self->wanted, g_free);
  if (*text != '\0')
    self->wanted = g_utf8_casefold (text, -1);
  gtk_list_box_invalidate_filter (self->list);
  gtk_list_box_invalidate_headers (self->list);
  gtk_list_box_select_row (self->list, self->wanted != NULL ? find_first (self) : NULL);
}

/* Enter while one types: the first that is left. */
static void
first_cb (ElectorLibraryPopover *self)
{
  GtkListBoxRow *row;

  search_cb (self); /* the entry tells with a delay */
  row = find_first (self);
  if (row != NULL)
    activated_cb (self, row);
}

/* From the entry down into the list, to the first that is left. */
static gboolean
key_cb (ElectorLibraryPopover *self, guint key)
{
  GtkListBoxRow *row = key == GDK_KEY_Down || key == GDK_KEY_KP_Down ? find_first (self) : NULL;

  if (row == NULL)
    return FALSE;
  gtk_list_box_select_row (self->list, row);
  return gtk_widget_grab_focus (GTK_WIDGET (row));
}

static void
stop_cb (ElectorLibraryPopover *self)
{
  if (self->wanted != NULL)
    gtk_editable_set_text (GTK_EDITABLE (self->search), "");
  else
    gtk_popover_popdown (GTK_POPOVER (self));
}

/* --- The widget --- */

static void
closed_cb (ElectorLibraryPopover *self)
{
  gtk_editable_set_text (GTK_EDITABLE (self->search), "");
}

static void
elector_library_popover_finalize (GObject *object)
{
  g_free (ELECTOR_LIBRARY_POPOVER (object)->wanted);
  G_OBJECT_CLASS (elector_library_popover_parent_class)->finalize (object);
}

static void
elector_library_popover_class_init (ElectorLibraryPopoverClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_library_popover_finalize;
  widget_class->show = elector_library_popover_show;
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_VIGNETTE);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-library-popover.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLibraryPopover, search, list, picture, clamp, panes, scrolled);
  ELECTOR_BIND_CALLBACKS (widget_class, activated_cb, closed_cb, first_cb, gtk_popover_popdown, key_cb, motion_cb,
                          picture_cb, search_cb, show_cb, stop_cb);
}

static void
elector_library_popover_init (ElectorLibraryPopover *self)
{
  g_auto (GStrv) ids = elector_library_list ();
  g_auto (GStrv) assignments = elector_assignment_list ();

  gtk_widget_init_template (GTK_WIDGET (self));
  elector_vignette_hide_sentence (self->picture);
  gtk_list_box_set_sort_func (self->list, sort_cb, NULL, NULL);
  gtk_list_box_set_filter_func (self->list, filter_cb, self, NULL);
  gtk_list_box_set_header_func (self->list, header_cb, NULL, NULL);
  for (guint i = 0; ids[i] != NULL; i++)
    gtk_list_box_append (self->list, create_row (ids[i]));
  for (guint i = 0; assignments[i] != NULL; i++)
    add_assignment (self, assignments[i]);
}
