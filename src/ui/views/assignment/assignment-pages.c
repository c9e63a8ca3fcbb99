/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "assignment-pages.h"

#include "grading/precondition.h"
#include "ui/views/code/elector-code-text.h"
#include "ui/widgets/elector-picture-strip.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"

#include <glib/gi18n.h>

#define HEIGHT_MIN 48
#define MARGIN 12

/* What both pages consist of. */
typedef struct
{
  GtkWidget *box;
  GtkLabel *title;
  GtkProgressBar *progress;
  GtkLabel *file;
  GtkBox *content;
  gconstpointer shown; /* The assignment or the grade in content. It is only compared. */
  guint n_finished;    /* The rows that show a result of the grading in progress. */
  guint64 opened;      /* Bit i: the row of check i is open. The precondition is check 0. */
} Page;

static Page *
get_page (GtkWidget *widget)
{
  return g_object_get_data (G_OBJECT (widget), "page");
}

static GtkWidget *
new_header (Page *self)
{
  GtkWidget *header = g_object_new (GTK_TYPE_BOX, "spacing", 6, "margin-start", MARGIN, "margin-end", 6, NULL);
  GtkBox *titles =
      g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "valign", GTK_ALIGN_CENTER, NULL);
  GtkWidget *hand_in = g_object_new (GTK_TYPE_BUTTON, "label", _ ("Hand In…"), "action-name", "win.hand-in",
                                     "tooltip-text", _ ("Save your code as a Python file"), NULL);
  GtkWidget *leave =
      g_object_new (GTK_TYPE_BUTTON, "icon-name", "window-close-symbolic", "action-name", "win.leave-assignment",
                    "tooltip-text", _ ("Leave the assignment and keep the code"), "has-frame", FALSE, NULL);

  self->title = g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "hexpand", TRUE, "ellipsize", PANGO_ELLIPSIZE_END, NULL);
  self->progress = g_object_new (GTK_TYPE_PROGRESS_BAR, "valign", GTK_ALIGN_CENTER, "visible", FALSE, NULL);
  gtk_widget_add_css_class (GTK_WIDGET (self->progress), "short");
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->progress), GTK_ACCESSIBLE_PROPERTY_LABEL, _ ("Checking…"), -1);
  gtk_widget_add_css_class (GTK_WIDGET (self->title), "heading");
  gtk_accessible_update_property (GTK_ACCESSIBLE (leave), GTK_ACCESSIBLE_PROPERTY_LABEL, _ ("Leave the assignment"),
                                  -1);
  self->file = g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "ellipsize", PANGO_ELLIPSIZE_MIDDLE, NULL);
  gtk_widget_add_css_class (GTK_WIDGET (self->file), "caption");
  gtk_box_append (titles, GTK_WIDGET (self->title));
  gtk_box_append (titles, GTK_WIDGET (self->file));
  gtk_box_append (GTK_BOX (header), GTK_WIDGET (titles));
  gtk_box_append (GTK_BOX (header), GTK_WIDGET (self->progress));
  gtk_box_append (GTK_BOX (header), hand_in);
  gtk_box_append (GTK_BOX (header), leave);
  return header;
}

static void
update_file (GtkWidget *widget, ElectorCoursework *coursework)
{
  Page *self = get_page (widget);
  gboolean is_saved = FALSE;
  const char *path = elector_coursework_get_file (coursework, &is_saved);
  /* Translators: a file */
  g_autofree char *text =
      path != NULL ? g_strdup_printf (is_saved ? _ ("Saved in %s") : _ ("Not yet saved in %s"), path) : NULL;

  elector_label_tell (self->file, text);
  elector_css_class_set (self->file, "warning", !is_saved);
}

static GtkWidget *
new_page (ElectorCoursework *coursework, void (*update) (GtkWidget *, ElectorCoursework *))
{
  Page *self = g_new0 (Page, 1);
  GtkWidget *scrolled = NULL;

  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);
  self->content = g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 8, "margin-start",
                                MARGIN, "margin-end", MARGIN, "margin-bottom", MARGIN, NULL);
  scrolled = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "hscrollbar-policy", GTK_POLICY_NEVER, "vexpand", TRUE,
                           "min-content-height", HEIGHT_MIN, "child", self->content, NULL);
  gtk_viewport_set_scroll_to_focus (GTK_VIEWPORT (gtk_scrolled_window_get_child (GTK_SCROLLED_WINDOW (scrolled))),
                                    TRUE);
  gtk_box_append (GTK_BOX (self->box), new_header (self));
  gtk_box_append (GTK_BOX (self->box), scrolled);
  g_object_set_data_full (G_OBJECT (self->box), "page", self, g_free);
  g_signal_connect_object (coursework, "changed", G_CALLBACK (update), self->box, G_CONNECT_SWAPPED);
  g_signal_connect_object (coursework, "file-changed", G_CALLBACK (update_file), self->box, G_CONNECT_SWAPPED);
  update (self->box, coursework);
  update_file (self->box, coursework);
  return self->box;
}

void
elector_assignment_page_focus (GtkWidget *page)
{
  GtkWidget *first = gtk_widget_get_first_child (GTK_WIDGET (get_page (page)->content));

  while (first != NULL && !gtk_widget_grab_focus (first))
    first = gtk_widget_get_next_sibling (first);
  /* The checks take no focus while they run. The title says so. */
  if (first == NULL && !gtk_widget_grab_focus (GTK_WIDGET (get_page (page)->title)))
    gtk_widget_child_focus (page, GTK_DIR_TAB_FORWARD);
}

/* Text between backticks is code. */
static GtkWidget *
new_text_label (const char *text)
{
  g_autofree char *markup = elector_code_text_format_error (text);
  GtkWidget *label = elector_label_new (NULL, NULL);

  gtk_label_set_markup (GTK_LABEL (label), markup);
  return label;
}

/* --- The task --- */

static GtkWidget *
new_task_label (const char *task)
{
  GtkWidget *label = new_text_label (task);

  gtk_label_set_selectable (GTK_LABEL (label), TRUE);
  return label;
}

static void
update_task (GtkWidget *widget, ElectorCoursework *coursework)
{
  Page *self = get_page (widget);
  const ElectorAssignment *assignment =
      elector_coursework_get_source (coursework) != NULL ? elector_coursework_get_assignment (coursework) : NULL;
  g_autofree char *scoring = NULL;

  gtk_widget_set_visible (widget, assignment != NULL);
  if (assignment == self->shown)
    return;
  self->shown = assignment;
  elector_children_remove (self->content);
  if (assignment == NULL)
    return;
  gtk_label_set_label (self->title, assignment->title);
  scoring = elector_assignment_format_scoring (assignment);
  gtk_box_append (self->content, new_task_label (assignment->task));
  gtk_box_append (self->content, new_task_label (scoring));
}

GtkWidget *
elector_assignment_page_new_task (ElectorCoursework *coursework)
{
  return new_page (coursework, update_task);
}

/* --- The checks --- */

static GtkWidget *
new_status_icon (const ElectorCheckResult *result)
{
  const char *name = "elector-waiting-symbolic";
  const char *label = _ ("Not checked yet");
  const char *css_class = "dim-label";
  GtkWidget *icon = NULL;

  if (result != NULL && result->outcome == ELECTOR_FUZZ_UNDECIDED)
    {
      name = "dialog-question-symbolic";
      label = _ ("Undecided");
      css_class = "warning";
    }
  else if (result != NULL && elector_check_result_is_withheld (result))
    label = _ ("Does not count yet");
  else if (result != NULL)
    {
      gboolean passed = elector_check_result_has_passed (result);

      name = passed ? "elector-holds-symbolic" : "elector-wrong-symbolic";
      label = passed ? _ ("Passes") : _ ("Fails");
      css_class = passed ? "success" : "error";
    }
  icon = g_object_new (GTK_TYPE_IMAGE, "icon-name", name, "valign", GTK_ALIGN_START, "margin-top", 2, "tooltip-text",
                       label, NULL);
  gtk_widget_add_css_class (icon, css_class);
  gtk_accessible_update_property (GTK_ACCESSIBLE (icon), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  return icon;
}

static GtkWidget *
new_show_button (guint index, guint number)
{
  g_autofree char *name = g_strdup_printf (_ ("Show the run of check %u"), number);
  GtkWidget *button = g_object_new (GTK_TYPE_BUTTON, "label", _ ("Show"), "halign", GTK_ALIGN_START, "tooltip-text",
                                    _ ("Open the run at the moment at which it goes wrong"), NULL);

  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "u", index);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "win.show-failure");
  return button;
}

static GtkWidget *
new_expander (const char *label, GtkWidget *child)
{
  return g_object_new (GTK_TYPE_EXPANDER, "label", label, "child", child, NULL);
}

static char *
format_points (double points, double max_points)
{
  g_autofree char *earned = elector_points_format (points);
  g_autofree char *worth = elector_points_format (max_points);

  /* Translators: two numbers, which may have decimals */
  return g_strdup_printf (ngettext ("%s of %s point", "%s of %s points", max_points == 1 ? 1 : 2), earned, worth);
}

static void
add_result (GtkBox *texts, const ElectorCheckResult *result)
{
  g_autofree char *same = g_strdup_printf (_ ("Same reason as check %u."), result->same_as);
  g_autofree char *points = format_points (result->points, result->max_points);
  /* A check that is worth nothing mentions no points, which would read as if they were lost. */
  g_autofree char *details =
      result->max_points > 0 ? g_strjoin (" · ", points, result->work, NULL) : g_strdup (result->work);
  GtkWidget *label = elector_label_new (details, "caption");

  if (result->reason != NULL)
    gtk_box_append (texts, new_text_label (result->same_as != 0 ? same : result->reason));
  if (result->points_note != NULL)
    gtk_box_append (texts, new_text_label (result->points_note));
  gtk_widget_add_css_class (label, "dim-label");
  gtk_widget_set_visible (label, details != NULL);
  gtk_box_append (texts, label);
  if (result->account != NULL && result->same_as == 0)
    gtk_box_append (texts, new_expander (_ ("Steps"), elector_account_new_widget (result->account)));
  if (result->hint != NULL)
    gtk_box_append (texts, new_expander (_ ("Hint"), new_text_label (result->hint)));
}

/* An open row stays open when the code is graded again. */
static void
expanded_cb (GtkExpander *expander, GParamSpec *pspec, Page *self)
{
  guint number = GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (expander), "number"));
  guint64 bit = number < 64 ? G_GUINT64_CONSTANT (1) << number : 0;
  gboolean is_open = gtk_expander_get_expanded (expander);

  self->opened = is_open ? self->opened | bit : self->opened & ~bit;
}

/* A row shows only its name until it is opened. For a screen reader it begins open. result may be NULL. */
static GtkWidget *
new_row (Page *self, const char *name, guint number, const ElectorCheckResult *result, guint index)
{
  gboolean is_open = elector_speech_is_active () || (number < 64 && (self->opened >> number & 1) != 0);
  /* A GtkBox would ask the texts for their width at the row's height. If code in the reason has a taller font, GTK
   * answers with the width of the unwrapped reason, which is wider than the pane. A grid does not ask. */
  GtkGrid *row = g_object_new (GTK_TYPE_GRID, "column-spacing", 2, "row-spacing", 4, "focusable", TRUE,
                               "accessible-role", GTK_ACCESSIBLE_ROLE_LIST_ITEM, NULL);
  /* The name is outside the expander, which would give a wrapped label the height of one line. */
  GtkExpander *expander =
      g_object_new (GTK_TYPE_EXPANDER, "expanded", is_open, "valign", GTK_ALIGN_START, "margin-top", 2, NULL);
  GtkWidget *label = elector_label_new (name, NULL);
  GtkGesture *click = gtk_gesture_click_new ();
  GtkBox *texts = GTK_BOX (gtk_box_new (GTK_ORIENTATION_VERTICAL, 4));

  g_object_set (label, "hexpand", TRUE, "margin-top", 2, NULL);
  g_signal_connect_object (click, "released", G_CALLBACK (gtk_widget_activate), expander, G_CONNECT_SWAPPED);
  gtk_widget_add_controller (label, GTK_EVENT_CONTROLLER (click));
  gtk_widget_add_css_class (GTK_WIDGET (row), "readable");
  gtk_grid_attach (row, new_status_icon (result), 0, 0, 1, 1);
  gtk_grid_attach (row, GTK_WIDGET (expander), 1, 0, 1, 1);
  gtk_grid_attach (row, label, 2, 0, 1, 1);
  gtk_grid_attach (row, GTK_WIDGET (texts), 2, 1, 1, 1);
  gtk_accessible_update_property (GTK_ACCESSIBLE (expander), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  g_object_set_data (G_OBJECT (expander), "number", GUINT_TO_POINTER (number));
  g_object_bind_property (expander, "expanded", texts, "visible", G_BINDING_SYNC_CREATE);
  g_signal_connect (expander, "notify::expanded", G_CALLBACK (expanded_cb), self);
  expanded_cb (expander, NULL, self);
  if (result != NULL)
    add_result (texts, result);
  if (result != NULL && result->parts != NULL)
    gtk_box_insert_child_after (texts, new_show_button (index, result->number),
                                gtk_widget_get_first_child (GTK_WIDGET (texts)));
  return GTK_WIDGET (row);
}

/* grade may be NULL. Otherwise it has a result at index. */
static GtkWidget *
new_check_row (Page *self, const ElectorCheck *check, const ElectorGrade *grade, guint index)
{
  /* Translators: the number of a check, and its name */
  g_autofree char *name = g_strdup_printf (check->is_condition ? _ ("%u. %s (condition)")
                                           : check->is_hidden  ? _ ("%u. %s (hidden)")
                                                               : _ ("%u. %s"),
                                           check->number, _ (check->name));

  return new_row (self, name, check->number, grade != NULL ? elector_grade_get_result (grade, index) : NULL, index);
}

static char *
format_summary (ElectorCoursework *coursework)
{
  const ElectorGrade *grade = elector_coursework_get_grade (coursework);
  g_autofree char *points = NULL;
  guint n_undecided = grade != NULL ? elector_grade_count (grade, ELECTOR_FUZZ_UNDECIDED) : 0;

  if (elector_coursework_is_busy (coursework))
    return g_strdup (_ ("Checking…"));
  if (grade == NULL)
    return g_strdup (_ ("Cannot check"));
  points = format_points (elector_grade_get_points (grade), elector_grade_get_max_points (grade));
  if (elector_grade_count_credited (grade) == grade->results->len)
    /* Translators: "6 of 6 points" */
    return g_strdup_printf (_ ("%s · all checks pass"), points);
  if (n_undecided > 0)
    /* Translators: "2 of 6 points" */
    return g_strdup_printf (ngettext ("%s · %u check undecided", "%s · %u checks undecided", n_undecided), points,
                            n_undecided);
  return g_steal_pointer (&points);
}

/* Says why checks that have passed earn no points. The title has no room for that. */
static void
add_points_note (Page *self, const ElectorGrade *grade)
{
  g_autofree char *reason = elector_grade_explain_points (grade, TRUE);

  if (reason != NULL)
    gtk_box_append (self->content, elector_label_new (reason, NULL));
  if (elector_grade_get_note (grade) != NULL)
    gtk_box_append (self->content, elector_label_new (elector_grade_get_note (grade), NULL));
  if (grade->precondition != NULL)
    {
      g_autofree char *name = g_strdup_printf (_ ("Precondition: %s"), _ (grade->precondition->name));

      gtk_box_append (self->content, new_row (self, name, 0, grade->precondition, 0));
    }
}

static void
disable_rows (Page *self, gboolean is_disabled)
{
  for (GtkWidget *row = gtk_widget_get_first_child (GTK_WIDGET (self->content)); row != NULL && is_disabled;
       row = gtk_widget_get_next_sibling (row))
    gtk_widget_set_sensitive (row, FALSE);
}

/* Replaces the row of each check that has just ended. The rows are the last children. */
static void
check_finished_cb (GtkWidget *widget, ElectorCoursework *coursework)
{
  Page *self = get_page (widget);
  const ElectorAssignment *assignment = elector_coursework_get_assignment (coursework);
  const ElectorGrade *finished = elector_coursework_get_finished_checks (coursework);

  for (; self->n_finished < finished->results->len; self->n_finished++)
    {
      GtkWidget *old = gtk_widget_get_last_child (GTK_WIDGET (self->content));

      for (guint i = self->n_finished + 1; i < assignment->checks->len; i++)
        old = gtk_widget_get_prev_sibling (old);
      gtk_box_insert_child_after (
          self->content,
          new_check_row (self, elector_assignment_get_check (assignment, self->n_finished), finished, self->n_finished),
          old);
      gtk_box_remove (self->content, old);
    }
  gtk_progress_bar_set_fraction (self->progress, (double) self->n_finished / assignment->checks->len);
}

static void
update_checks (GtkWidget *widget, ElectorCoursework *coursework)
{
  Page *self = get_page (widget);
  const ElectorAssignment *assignment = elector_coursework_get_assignment (coursework);
  const ElectorGrade *grade = elector_coursework_get_grade (coursework);
  const GError *error = elector_coursework_get_error (coursework);
  gboolean is_busy = elector_coursework_is_busy (coursework);
  g_autofree char *summary = format_summary (coursework);
  g_autoptr (GString) lines = g_string_new (summary);

  gtk_widget_set_visible (widget, elector_coursework_get_source (coursework) != NULL);
  g_string_replace (lines, " · ", "\n", 1); /* The column is too narrow for both parts. */
  gtk_label_set_label (self->title, lines->str);
  gtk_widget_set_visible (GTK_WIDGET (self->progress), is_busy);
  gtk_progress_bar_set_fraction (self->progress, 0);

  /* The results of the previous source stay in place while the student types. */
  self->n_finished = 0;
  disable_rows (self, is_busy);
  if (is_busy && grade != NULL && grade == self->shown)
    return;
  self->shown = grade;
  elector_children_remove (self->content);
  if (error != NULL)
    gtk_box_append (self->content, elector_label_new (error->message, "error"));
  if (grade != NULL)
    add_points_note (self, grade);
  for (guint i = 0; assignment != NULL && i < assignment->checks->len; i++)
    gtk_box_append (self->content, new_check_row (self, elector_assignment_get_check (assignment, i), grade, i));
  disable_rows (self, is_busy);
}

GtkWidget *
elector_assignment_page_new_checks (ElectorCoursework *coursework)
{
  GtkWidget *page = new_page (coursework, update_checks);

  g_signal_connect_object (coursework, "check-finished", G_CALLBACK (check_finished_cb), page, G_CONNECT_SWAPPED);
  return page;
}
