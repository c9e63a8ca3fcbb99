/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Each row is one label in a fixed-width font, which run/step-layout.h has wrapped and aligned. A second label has the
 * reason of the deciding row. The rows of the list are reused, so a step creates no widgets, and the focus stays in the
 * list. */

#include "elector-step-view.h"

#include "run/step-layout.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/screen-pen.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The height that it asks for, in lines of code. The title, the reason and the hint take about six of them. */
#define NATURAL_LINES 24

/* The horizontal padding of a row, and that of its reason, in pixels; see panels.css. */
#define ROW_PADDING 14
#define REASON_PADDING 4 /* vertical */

#define MEASURED_COLUMNS 100

/* A triangle is a small target, so a click may miss it by so many pixels to either side. */
#define TRIANGLE_MARGIN 8

struct _ElectorStepView
{
  GtkWidget parent_instance;

  /* Template children */
  GtkWidget *box;
  GtkScrolledWindow *scrolled;
  GtkLabel *title;
  GtkListBox *list;
  GtkLabel *notice;
  GtkWidget *hint;

  ElectorStepOutline *outline; /* or NULL */
  GArray *indices;             /* of guint: for each visible row of the list, its row in the outline */
  guint n_digits;              /* of the line numbers */
  guint n_columns;             /* beside the line numbers */
  int width;                   /* as last allocated */
  int height;                  /* of the rows, while the hint is shown */
  int outer_height;            /* as last allocated */
  int margin;                  /* of the reason: the width of the line numbers */
  gboolean is_filling;
  gboolean must_reveal; /* The next allocation calls reveal_row(). */
};

G_DEFINE_FINAL_TYPE (ElectorStepView, elector_step_view, GTK_TYPE_WIDGET)

/* Returns NULL for a list row that is NULL or unused. */
static ElectorStepRow *
get_row (ElectorStepView *self, gpointer list_row)
{
  guint position = GTK_IS_LIST_BOX_ROW (list_row) ? (guint) gtk_list_box_row_get_index (list_row) : G_MAXUINT;

  return position < self->indices->len
             ? elector_step_outline_get_row (self->outline, g_array_index (self->indices, guint, position))
             : NULL;
}

static GtkLabel *
get_code_label (gpointer list_row)
{
  return GTK_LABEL (gtk_widget_get_first_child (gtk_list_box_row_get_child (list_row)));
}

static GtkLabel *
get_reason_label (gpointer list_row)
{
  return GTK_LABEL (gtk_widget_get_last_child (gtk_list_box_row_get_child (list_row)));
}

/* --- Filling the list --- */

static void
append_span (GString *markup, const char *text, ElectorColor color, gboolean is_bold)
{
  g_autofree char *escaped = g_markup_escape_text (text, -1);

  if (*text != '\0')
    g_string_append_printf (markup, "<span color=\"%s\"%s>%s</span>",
                            elector_color_get_hex (color, elector_theme_get ()), is_bold ? " weight=\"bold\"" : "",
                            escaped);
}

static char *
format_markup (ElectorStepView *self, guint index)
{
  const ElectorStepRow *row = elector_step_outline_get_row (self->outline, index);
  const ElectorStepValues *values = elector_step_row_get_values (row);
  g_autoptr (GArray) lines = elector_step_layout_wrap (self->outline, index, self->n_columns);
  gboolean is_skipped = row->kind == ELECTOR_STEP_ROW_SKIPPED;
  GString *markup = g_string_new (is_skipped ? "<i>" : "");

  for (guint i = 0; i < lines->len; i++)
    {
      const ElectorStepLine *line = &g_array_index (lines, ElectorStepLine, i);
      g_autofree char *margin = i == 0 ? g_strdup_printf ("%*u %s", (int) self->n_digits, row->line + 1, line->prefix)
                                       : g_strdup_printf ("\n%*s %s", (int) self->n_digits, "", line->prefix);

      append_span (markup, margin, ELECTOR_COLOR_CODE_COMMENT, FALSE);
      append_span (markup, line->code, is_skipped ? ELECTOR_COLOR_CODE_COMMENT : ELECTOR_COLOR_FOREGROUND,
                   row->kind == ELECTOR_STEP_ROW_HEADER);
      append_span (markup, line->comment, ELECTOR_COLOR_CODE_COMMENT, FALSE);
      append_span (markup, line->values, values->fails ? ELECTOR_COLOR_CODE_KEYWORD : ELECTOR_COLOR_CODE_NAME,
                   values->fails);
    }
  return g_string_free (g_string_append (markup, is_skipped ? "</i>" : ""), FALSE);
}

/* A screen reader would skip the arrows, and cannot see that a row is dimmed or folded. */
static char *
format_speech (const ElectorStepRow *row, gboolean decides)
{
  const ElectorStepValues *values = elector_step_row_get_values (row);
  GString *text = g_string_new (NULL);

  g_string_printf (text, row->kind == ELECTOR_STEP_ROW_SKIPPED ? _ ("Line %u did not run: %s") : _ ("Line %u: %s"),
                   row->line + 1, row->code);
  for (char **value = values->texts; *value != NULL; value++)
    g_string_append_printf (text, "; %s", *value);
  /* Translators: an arrow, as a screen reader speaks it: "leader: 5 to None", "OK to node 2" */
  g_string_replace (text, "→", C_ ("arrow", "to"), 0);
  if (decides)
    elector_speech_append (text, _ ("This line decided."));
  if (decides && elector_step_row_get_reason (row) != NULL)
    elector_speech_append (text, elector_step_row_get_reason (row));
  if (row->is_call)
    elector_speech_append (text, row->is_open ? _ ("Enter folds this call.") : _ ("Enter opens this call."));
  return g_string_free (text, FALSE);
}

/* The row of the list speaks for both labels. */
static GtkWidget *
create_labels (void)
{
  GtkBox *box = g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "accessible-role",
                              GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);
  GtkWidget *code =
      g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);
  GtkWidget *reason = g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR,
                                    "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);

  gtk_widget_add_css_class (code, "monospace");
  gtk_widget_add_css_class (reason, "step-reason");
  gtk_box_append (box, code);
  gtk_box_append (box, reason);
  return GTK_WIDGET (box);
}

static GtkWidget *
ensure_list_row (ElectorStepView *self, guint position)
{
  if (gtk_list_box_get_row_at_index (self->list, (int) position) == NULL)
    gtk_list_box_append (self->list, create_labels ());
  return GTK_WIDGET (gtk_list_box_get_row_at_index (self->list, (int) position));
}

static void
fill_row (ElectorStepView *self, guint index)
{
  const ElectorStepRow *row = elector_step_outline_get_row (self->outline, index);
  GtkWidget *list_row = ensure_list_row (self, self->indices->len);
  g_autofree char *markup = format_markup (self, index);
  gboolean decides = (int) index == self->outline->deciding;
  g_autofree char *speech = format_speech (row, decides);

  g_array_append_val (self->indices, index);
  gtk_label_set_markup (get_code_label (list_row), markup);
  elector_label_tell (get_reason_label (list_row), elector_step_outline_get_reason (self->outline, (int) index));
  gtk_widget_set_margin_start (GTK_WIDGET (get_reason_label (list_row)), self->margin);
  gtk_accessible_update_property (GTK_ACCESSIBLE (list_row), GTK_ACCESSIBLE_PROPERTY_LABEL, speech, -1);
  elector_css_class_set (list_row, "decides", decides);
  elector_css_class_set (list_row, "fails", elector_step_row_get_values (row)->fails);
  gtk_widget_set_visible (list_row, TRUE);
}

/* If the row with the focus disappears, the focus goes to the first row, or else to the area of the rows. */
static void
fill (ElectorStepView *self)
{
  GtkWidget *focus = gtk_widget_get_focus_child (GTK_WIDGET (self->list));
  GtkWidget *unused = NULL;

  self->is_filling = TRUE;
  g_array_set_size (self->indices, 0);
  for (guint i = 0; i < self->outline->rows->len; i++)
    if (elector_step_outline_shows (self->outline, i))
      fill_row (self, i);
  if (focus != NULL && get_row (self, focus) == NULL)
    gtk_widget_grab_focus (self->indices->len > 0 ? ensure_list_row (self, 0) : GTK_WIDGET (self->scrolled));
  unused = GTK_WIDGET (gtk_list_box_get_row_at_index (self->list, (int) self->indices->len));
  for (; unused != NULL; unused = gtk_widget_get_next_sibling (unused))
    gtk_widget_set_visible (unused, FALSE);
  self->is_filling = FALSE;
}

/* The size of one character of the code, in pixels. */
static void
measure_character (ElectorStepView *self, double *width, int *height)
{
  g_autofree char *text = g_strnfill (MEASURED_COLUMNS, '0');
  g_autoptr (PangoLayout) layout =
      gtk_widget_create_pango_layout (GTK_WIDGET (get_code_label (ensure_list_row (self, 0))), text);
  int total = 0;

  pango_layout_get_pixel_size (layout, &total, height);
  *width = MAX (total, 1) / (double) MEASURED_COLUMNS;
  *height = MAX (*height, 1) + 1; /* for the padding of a row */
}

static int
measure_label (GtkLabel *label, int width)
{
  int minimum = 0;
  int height = 0;

  gtk_widget_measure (GTK_WIDGET (label), GTK_ORIENTATION_HORIZONTAL, -1, &minimum, NULL, NULL, NULL);
  gtk_widget_measure (GTK_WIDGET (label), GTK_ORIENTATION_VERTICAL, MAX (width, minimum), NULL, &height, NULL, NULL);
  return height;
}

/* A layout is cheaper to measure than a label, which would also find its minimum width. */
static int
measure_reason (ElectorStepView *self)
{
  const char *reason = elector_step_outline_get_reason (self->outline, self->outline->deciding);
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (GTK_WIDGET (self->list), reason);
  g_autoptr (PangoAttrList) attributes = pango_attr_list_new ();
  int height = 0;

  if (reason == NULL)
    return 0;
  pango_attr_list_insert (attributes, pango_attr_weight_new (PANGO_WEIGHT_BOLD));
  pango_layout_set_attributes (layout, attributes);
  pango_layout_set_wrap (layout, PANGO_WRAP_WORD_CHAR);
  pango_layout_set_width (layout, MAX (self->width - ROW_PADDING - self->margin, 1) * PANGO_SCALE);
  pango_layout_get_pixel_size (layout, NULL, &height);
  return height + REASON_PADDING;
}

static void
queue_reveal (ElectorStepView *self)
{
  self->must_reveal = TRUE;
  gtk_widget_queue_allocate (GTK_WIDGET (self));
}

void
elector_step_view_show (ElectorStepView *self, ElectorStepOutline *outline, const ElectorStepContent *content)
{
  g_autoptr (ElectorStepOutline) old = self->outline;
  double char_width = 0;
  int line_height = 0;
  int room = 0;

  self->outline = elector_step_outline_ref (outline);
  gtk_label_set_text (self->title, content->title);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->list), GTK_ACCESSIBLE_PROPERTY_LABEL, content->title, -1);
  elector_label_tell (self->notice, content->notice);
  measure_character (self, &char_width, &line_height);
  self->n_digits = content->n_lines < 100 ? 2 : content->n_lines < 1000 ? 3 : 4;
  self->margin = (int) ((self->n_digits + 1) * char_width);
  room = self->height - measure_label (self->notice, self->width) - measure_reason (self);
  self->n_columns = (guint) MAX ((self->width - ROW_PADDING) / char_width - self->n_digits - 1, 0);
  elector_step_layout_fit (
      outline, self->n_columns, (guint) MAX (room / line_height, 0),
      content->wanted_line >= 0 ? elector_step_outline_find_line (outline, (guint) content->wanted_line) : -1);
  fill (self);
  gtk_label_set_text (GTK_LABEL (self->hint), self->indices->len > 0 ? _ ("Click a line to explain it.") : "");
  if (old != outline)
    gtk_adjustment_set_value (gtk_scrolled_window_get_vadjustment (self->scrolled), 0);
  queue_reveal (self);
}

/* --- Selecting --- */

void
elector_step_view_select_line (ElectorStepView *self, int line)
{
  GtkListBoxRow *found = gtk_list_box_get_selected_row (self->list);

  for (int i = 0; get_row (self, found) == NULL || (int) get_row (self, found)->line != line; i++)
    if ((found = gtk_list_box_get_row_at_index (self->list, i)) == NULL)
      break;
  self->is_filling = TRUE;
  gtk_list_box_select_row (self->list, found);
  self->is_filling = FALSE;
}

/* Returns NULL if no row has decided, or if the user has folded it away. */
static GtkListBoxRow *
find_deciding_row (ElectorStepView *self)
{
  for (guint i = 0; i < self->indices->len; i++)
    if ((int) g_array_index (self->indices, guint, i) == self->outline->deciding)
      return gtk_list_box_get_row_at_index (self->list, (int) i);
  return NULL;
}

int
elector_step_view_get_line (ElectorStepView *self)
{
  gpointer candidates[] = { gtk_widget_get_focus_child (GTK_WIDGET (self->list)),
                            gtk_list_box_get_selected_row (self->list), find_deciding_row (self),
                            gtk_list_box_get_row_at_index (self->list, 0) };

  for (gsize i = 0; i < G_N_ELEMENTS (candidates); i++)
    if (get_row (self, candidates[i]) != NULL)
      return (int) get_row (self, candidates[i])->line;
  return -1;
}

static void
row_selected_cb (ElectorStepView *self, GtkListBoxRow *list_row)
{
  if (self->is_filling || get_row (self, list_row) == NULL)
    return;
  queue_reveal (self);
  g_signal_emit_by_name (self, "line-selected", (int) get_row (self, list_row)->line);
}

const ElectorStepRow *
elector_step_view_get_selected (ElectorStepView *self)
{
  return get_row (self, gtk_list_box_get_selected_row (self->list));
}

static gboolean
toggle (ElectorStepView *self, ElectorStepRow *row)
{
  const ElectorStepRow *selected = elector_step_view_get_selected (self);

  if (row == NULL || !row->is_call)
    return FALSE;
  row->is_open = !row->is_open;
  fill (self);

  /* The rows below have moved to other rows of the list, or have disappeared. */
  if (selected != NULL)
    elector_step_view_select_line (self, (int) selected->line);
  if (selected != NULL && elector_step_view_get_selected (self) == NULL)
    g_signal_emit_by_name (self, "line-selected", -1);
  return TRUE;
}

gboolean
elector_step_view_toggle_call (ElectorStepView *self)
{
  return toggle (self, get_row (self, gtk_widget_get_focus_child (GTK_WIDGET (self->list))));
}

/* x is in the coordinates of the list. The line number and the indentation have no triangle, so the first is the row's.
 */
static gboolean
is_on_triangle (ElectorStepView *self, GtkListBoxRow *list_row, double x)
{
  const ElectorStepRow *row = get_row (self, list_row);
  GtkLabel *label = NULL;
  const char *text = NULL;
  PangoRectangle place;

  if (row == NULL || !row->is_call)
    return FALSE;
  label = get_code_label (list_row);
  text = gtk_label_get_text (label);
  pango_layout_index_to_pos (gtk_label_get_layout (label), (int) (strstr (text, row->is_open ? "▾" : "▸") - text),
                             &place);
  gtk_widget_translate_coordinates (GTK_WIDGET (self->list), GTK_WIDGET (label), x, 0, &x, NULL);
  return x >= PANGO_PIXELS (place.x) - TRIANGLE_MARGIN && x < PANGO_PIXELS (place.x + place.width) + TRIANGLE_MARGIN;
}

/* A click on the triangle only folds, and a click anywhere else only selects. */
static void
pressed_cb (ElectorStepView *self, int n_press, double x, double y, GtkGesture *click)
{
  GtkListBoxRow *list_row = gtk_list_box_get_row_at_y (self->list, (int) y);

  if (!is_on_triangle (self, list_row, x))
    return;
  gtk_gesture_set_state (click, GTK_EVENT_SEQUENCE_CLAIMED);
  toggle (self, get_row (self, list_row));
}

void
elector_step_view_set_shows_hint (ElectorStepView *self, gboolean shows)
{
  gtk_widget_set_visible (self->hint, shows);
}

/* --- The widget --- */

static void
elector_step_view_measure (GtkWidget *widget, GtkOrientation orientation, int for_size, int *minimum, int *natural,
                           int *minimum_baseline, int *natural_baseline)
{
  ElectorStepView *self = ELECTOR_STEP_VIEW (widget);
  double char_width = 0;
  int line_height = 0;

  gtk_widget_measure (self->box, orientation, -1, minimum, NULL, NULL, NULL);
  measure_character (self, &char_width, &line_height);
  *natural = MAX (*minimum, orientation == GTK_ORIENTATION_VERTICAL ? NATURAL_LINES * line_height : 0);
}

/* Scrolls so that the selected row, or else the deciding one, is in view. Returns whether that has moved the rows. */
static gboolean
reveal_row (ElectorStepView *self)
{
  GtkAdjustment *adjustment = gtk_scrolled_window_get_vadjustment (self->scrolled);
  GtkListBoxRow *row = gtk_list_box_get_selected_row (self->list);
  double before = gtk_adjustment_get_value (adjustment);
  graphene_rect_t bounds;

  if (row == NULL)
    row = find_deciding_row (self);
  if (row != NULL && gtk_widget_compute_bounds (GTK_WIDGET (row), GTK_WIDGET (self->list), &bounds))
    gtk_adjustment_clamp_page (adjustment, bounds.origin.y, bounds.origin.y + bounds.size.height);
  return gtk_adjustment_get_value (adjustment) > before || gtk_adjustment_get_value (adjustment) < before;
}

/* While a card replaces the hint, the rows keep their layout, so that none moves under the pointer. */
static void
elector_step_view_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  ElectorStepView *self = ELECTOR_STEP_VIEW (widget);
  gboolean keeps_height = !gtk_widget_get_visible (self->hint) && self->height > 0
                          && gtk_list_box_get_selected_row (self->list) != NULL && self->width == width;

  gtk_widget_allocate (self->box, width, height, baseline, NULL);
  if ((self->must_reveal || self->outer_height != height) && reveal_row (self))
    gtk_widget_allocate (self->box, width, height, baseline, NULL);
  self->must_reveal = FALSE;
  self->outer_height = height;
  height = keeps_height ? self->height : gtk_widget_get_height (GTK_WIDGET (self->scrolled));
  if (self->width == width && self->height == height)
    return;
  self->width = width;
  self->height = height;
  g_signal_emit_by_name (self, "resized");
}

/* The arrow keys move between the rows, and Tab leaves the list. */
static gboolean
elector_step_view_focus (GtkWidget *widget, GtkDirectionType direction)
{
  GtkWidget *list = GTK_WIDGET (ELECTOR_STEP_VIEW (widget)->list);
  gboolean is_tab = direction == GTK_DIR_TAB_FORWARD || direction == GTK_DIR_TAB_BACKWARD;
  gboolean keeps_focus = FALSE;

  gtk_widget_set_can_focus (list, !is_tab || gtk_widget_get_focus_child (list) == NULL);
  keeps_focus = GTK_WIDGET_CLASS (elector_step_view_parent_class)->focus (widget, direction);
  gtk_widget_set_can_focus (list, TRUE);
  return keeps_focus;
}

static void
restyled_cb (ElectorStepView *self)
{
  g_signal_emit_by_name (self, "resized");
}

static void
elector_step_view_dispose (GObject *object)
{
  ELECTOR_STEP_VIEW (object)->is_filling = TRUE;
  gtk_widget_dispose_template (GTK_WIDGET (object), ELECTOR_TYPE_STEP_VIEW);
  G_OBJECT_CLASS (elector_step_view_parent_class)->dispose (object);
}

static void
elector_step_view_finalize (GObject *object)
{
  ElectorStepView *self = ELECTOR_STEP_VIEW (object);

  g_clear_pointer (&self->outline, elector_step_outline_unref);
  g_array_unref (self->indices);
  G_OBJECT_CLASS (elector_step_view_parent_class)->finalize (object);
}

static void
elector_step_view_class_init (ElectorStepViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);
  GType type = G_TYPE_FROM_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_step_view_dispose;
  G_OBJECT_CLASS (klass)->finalize = elector_step_view_finalize;
  widget_class->focus = elector_step_view_focus;
  widget_class->measure = elector_step_view_measure;
  widget_class->size_allocate = elector_step_view_size_allocate;
  g_signal_new ("line-selected", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_INT);
  g_signal_new ("resized", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-step-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorStepView, box, scrolled, title, list, notice, hint);
  ELECTOR_BIND_CALLBACKS (widget_class, row_selected_cb, pressed_cb);
}

static void
elector_step_view_init (ElectorStepView *self)
{
  AdwStyleManager *manager = adw_style_manager_get_default ();

  self->indices = g_array_new (FALSE, FALSE, sizeof (guint));
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_widget_set_visible (ensure_list_row (self, 0), FALSE); /* Its labels have the fonts to measure. */
  g_signal_connect_object (manager, "notify::dark", G_CALLBACK (restyled_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (manager, "notify::high-contrast", G_CALLBACK (restyled_cb), self, G_CONNECT_SWAPPED);
}
