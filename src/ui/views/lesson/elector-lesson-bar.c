/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-lesson-bar.h"

#include "base/text-template.h"
#include "core/node-ids.h"
#include "scene/focus-paint.h"
#include "scene/line-breaks.h"
#include "session/description.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>

/* Most steps fit into this height, so the stage seldom changes its size. */
#define NARROW_HEIGHT 240

/* The text shrinks by up to so many sizes before it scrolls; in presentation mode by more, since nobody can scroll. */
#define MAX_TIGHTNESS 1
#define MAX_SLIDE_TIGHTNESS 4

/* From these widths of the panel on, the text is larger. */
#define LARGE_WIDTH 400
#define HUGE_WIDTH 580

struct _ElectorLessonBar
{
  ElectorView parent_instance;

  ElectorLessonPlayer *player; /* or NULL */
  ElectorLesson *lesson;       /* as shown last, like the next two; borrowed: only to be compared */
  guint step;
  ElectorLessonState state;
  guint n_choices;             /* how many of the answer buttons the question has offered */
  gboolean narrow;
  guint tightness;             /* by how many sizes the text is smaller, so that the step fits */
  guint fit_idle;
  int width;                   /* of the panel */
  const char *standing;        /* as a listener last knew it; interned, like the next one */
  const char *outcome;

  /* Template children */
  GtkLabel *title;
  GtkToggleButton *events;
  GtkWidget *leave;
  GtkRange *progress;
  GtkScrolledWindow *scroller;
  GtkWidget *page;
  GtkLabel *text;
  GtkLabel *question;
  GtkLabel *hint;
  GtkWidget *answers;
  GtkWidget *number_row;
  GtkSpinButton *number;
  GtkWidget *control;
  GtkLabel *control_label;
  GtkWidget *values;
  GtkGrid *outcomes;
  GtkBox *status_box;
  GtkImage *status_icon;
  GtkLabel *status;
  GtkLabel *explanation;
  GtkWidget *buttons;
  GtkWidget *back;
  GtkWidget *show;
  GtkWidget *again;
  GtkWidget *next;
};

G_DEFINE_FINAL_TYPE (ElectorLessonBar, elector_lesson_bar, ELECTOR_TYPE_VIEW)

static gboolean
is_challenge (ElectorLessonBar *self)
{
  return self->player->lesson->challenge != NULL;
}

/* --- Answers --- */

static void
answer_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_lesson_player_answer (ELECTOR_LESSON_BAR (widget)->player, g_variant_get_uint32 (parameter));
}

static void
number_cb (ElectorLessonBar *self)
{
  gtk_spin_button_update (self->number);
  elector_lesson_player_answer (self->player, (guint) gtk_spin_button_get_value_as_int (self->number));
}

static GtkWidget *
get_nth_child (GtkWidget *parent, guint n)
{
  GtkWidget *child = gtk_widget_get_first_child (parent);

  while (child != NULL && n-- > 0)
    child = gtk_widget_get_next_sibling (child);
  return child;
}

static void
keep_children (GtkWidget *parent, guint n)
{
  while (get_nth_child (parent, n) != NULL)
    gtk_widget_unparent (gtk_widget_get_last_child (parent));
}

static GtkWidget *
add_answer (ElectorLessonBar *self)
{
  GtkWidget *button = gtk_button_new (), *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);

  gtk_box_append (GTK_BOX (box), g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "hexpand", TRUE, NULL));
  gtk_box_append (GTK_BOX (box), g_object_new (GTK_TYPE_IMAGE, "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL));
  gtk_button_set_child (GTK_BUTTON (button), box);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "u", 0);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "lesson.answer");
  gtk_widget_add_css_class (button, "lesson-answer");
  gtk_widget_set_parent (button, self->answers);
  return button;
}

/* Lets the i-th button stand for a value. Once the run has answered, the right one is marked, and so is a wrong guess. */
static void
set_answer (ElectorLessonBar *self, guint i, guint value)
{
  const ElectorLessonAnswer *answer = &self->player->answer;
  GtkWidget *old = get_nth_child (self->answers, i), *button = old != NULL ? old : add_answer (self);
  GtkWidget *box = gtk_button_get_child (GTK_BUTTON (button));
  GtkLabel *label = GTK_LABEL (gtk_widget_get_first_child (box));
  gboolean done = self->player->state == ELECTOR_LESSON_DONE, chosen = answer->has_guess && answer->guess == value;
  gboolean right = done && answer->truth == value, wrong = done && chosen && !right;
  g_autofree char *text = elector_lesson_player_format_choice (self->player, value);
  /* Translators: %s is an answer, like "Yes" */
  g_autofree char *name = g_strdup_printf (right ? _("%s, correct") : wrong ? _("%s, wrong") : "%s", text);
  g_autoptr (PangoAttrList) attributes = pango_attr_list_new ();

  gtk_label_set_label (label, text);
  gtk_label_set_wrap (label, strchr (text, ' ') != strrchr (text, ' ')); /* but not "Node 3" */
  elector_line_breaks_keep_numbers (attributes, text);
  gtk_label_set_attributes (label, attributes);
  gtk_image_set_from_icon_name (GTK_IMAGE (gtk_widget_get_last_child (box)),
                                right ? "object-select-symbolic" : wrong ? "window-close-symbolic" : NULL);
  elector_css_class_set (button, "chosen", chosen && !done);
  elector_css_class_set (button, "right", right);
  elector_css_class_set (button, "wrong", wrong);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "u", value);
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
}

/* The choices stay after the answer. The guess and the right answer join them if they are none, as with a number.
 * Buttons are reused, because one that is replaced between a press and its release loses the click. */
static void
update_answers (ElectorLessonBar *self, gboolean moved)
{
  const ElectorLessonStep *step = elector_lesson_bar_get_step (self);
  ElectorAnswerKind kind = step != NULL && !elector_lesson_bar_is_wandering (self) ? step->answer : ELECTOR_ANSWER_NONE;
  gboolean asking = self->player->state == ELECTOR_LESSON_ASKING;
  g_autoptr (GArray) values = g_array_new (FALSE, FALSE, sizeof (guint));

  gtk_widget_action_set_enabled (GTK_WIDGET (self), "lesson.answer", asking);
  gtk_widget_set_visible (self->number_row, asking && kind == ELECTOR_ANSWER_NUMBER && !self->player->is_presented);
  if (kind == ELECTOR_ANSWER_NONE)
    {
      gtk_widget_set_visible (self->answers, FALSE);
      return;
    }
  if (asking || moved)
    {
      elector_lesson_player_list_choices (self->player, values);
      self->n_choices = values->len;
      gtk_spin_button_set_value (self->number, 0);
      gtk_accessible_update_property (GTK_ACCESSIBLE (self->number), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                      elector_lesson_translate (step->question), -1);
    }
  for (guint i = values->len; i < self->n_choices; i++)
    elector_lesson_choices_add (values, g_variant_get_uint32 (gtk_actionable_get_action_target_value (
                         GTK_ACTIONABLE (get_nth_child (self->answers, i)))));
  if (self->player->answer.has_guess)
    elector_lesson_choices_add (values, self->player->answer.guess);
  if (self->player->state == ELECTOR_LESSON_DONE)
    elector_lesson_choices_add (values, self->player->answer.truth);
  for (guint i = 0; i < values->len; i++)
    set_answer (self, i, g_array_index (values, guint, i));
  keep_children (self->answers, values->len);
  g_object_set (self->answers, "max-columns", kind == ELECTOR_ANSWER_CHOICE ? 1 : 2, "visible", values->len > 0, NULL);
}

/* --- The control and the step bar --- */

static void
value_cb (GtkToggleButton *button, ElectorLessonBar *self)
{
  guint value = 0;

  for (GtkWidget *other = GTK_WIDGET (button); (other = gtk_widget_get_prev_sibling (other)) != NULL;)
    value++;
  elector_lesson_player_choose (self->player, value);
}

static GtkWidget *
add_value_button (ElectorLessonBar *self)
{
  GtkWidget *button = gtk_toggle_button_new ();

  g_signal_connect_object (button, "clicked", G_CALLBACK (value_cb), self, G_CONNECT_AFTER);
  gtk_widget_set_parent (button, self->values);
  return button;
}

static void
update_control (ElectorLessonBar *self)
{
  const ElectorLessonStep *step = elector_lesson_bar_get_step (self);
  guint n = step != NULL ? step->n_values : 0;

  gtk_widget_set_visible (self->control, n > 0);
  if (n == 0)
    return;
  gtk_label_set_label (self->control_label, elector_lesson_translate (step->control));
  for (guint i = 0; i < n; i++)
    {
      GtkWidget *old = get_nth_child (self->values, i), *button = old != NULL ? old : add_value_button (self);
      const char *label = elector_lesson_translate (step->values[i].label);
      g_autofree char *name = g_strdup_printf (_("%s: %s"), elector_lesson_translate (step->control), label);

      gtk_button_set_label (GTK_BUTTON (button), label);
      gtk_accessible_reset_relation (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_RELATION_LABELLED_BY);
      gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
      gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (button), i == self->player->value);
    }
  keep_children (self->values, n);
}

static void
add_cell (ElectorLessonBar *self, int column, int row, int width, const char *text, const char *css_class)
{
  gboolean is_number = column == 1 && width == 1;
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "label", text, "xalign", 0.0, "wrap", !is_number, "wrap-mode",
                                   PANGO_WRAP_WORD_CHAR, "hexpand", width > 1, "can-focus", FALSE, NULL);

  if (css_class != NULL)
    gtk_widget_add_css_class (label, css_class);
  gtk_grid_attach (self->outcomes, label, column, row, width, 1);
}

/* Returns the outcome that fills a bar: the highest so far. It is 0 if the outcomes are yes and no, which have no bars. */
static guint
find_full_bar (ElectorLessonPlayer *player, const ElectorLessonStep *step)
{
  guint full = 1;

  for (guint i = 0; i < step->n_values; i++)
    if ((player->tried >> i & 1) != 0)
      full = MAX (full, player->outcomes[i]);
  for (guint i = 0; i < step->n_values && elector_lesson_player_compares (player); i++)
    full = MAX (full, player->recalled_outcomes[i]);
  return step->judge.compare == 0 ? full : 0;
}

static void
add_bar (ElectorLessonBar *self, int row, double fraction, const char *css_class)
{
  GtkWidget *bar = g_object_new (GTK_TYPE_PROGRESS_BAR, "fraction", fraction, "valign", GTK_ALIGN_CENTER,
                                 "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);
  GtkWidget *cell = g_object_new (ADW_TYPE_BIN, "child", bar, "hexpand", TRUE, NULL);

  if (css_class != NULL)
    gtk_widget_add_css_class (cell, css_class);
  gtk_grid_attach (self->outcomes, cell, 2, row, 1, 1);
}

/* Repeats the table of the step before, with bars at the same scale. */
static void
add_recalled (ElectorLessonBar *self, const ElectorLessonStep *step, guint full)
{
  g_autofree char *heading = g_strndup (self->player->recalled, strcspn (self->player->recalled, "\n"));
  int row = (int) step->n_values + 1;

  add_cell (self, 0, row, 1, "", NULL);
  add_cell (self, 1, row++, 2, heading, "column-heading");
  for (guint i = 0; i < step->n_values; i++, row++)
    {
      g_autofree char *outcome = g_strdup_printf ("%u", self->player->recalled_outcomes[i]);
      const char *css_class = i == self->player->value ? "chosen" : NULL;

      add_cell (self, 0, row, 1, elector_lesson_translate (step->values[i].label), css_class);
      add_cell (self, 1, row, 1, outcome, css_class);
      add_bar (self, row, (double) self->player->recalled_outcomes[i] / full, css_class);
    }
}

/* Every value has its row, so the table keeps its size and shows what is left to try. */
static void
update_outcomes (ElectorLessonBar *self)
{
  const ElectorLessonStep *step = elector_lesson_bar_get_step (self);
  g_autofree char *table = elector_lesson_player_format_table (self->player);
  g_autofree char *heading = table != NULL ? elector_lesson_player_format_heading (self->player) : NULL;
  guint full = table != NULL ? find_full_bar (self->player, step) : 0;

  while (gtk_widget_get_first_child (GTK_WIDGET (self->outcomes)) != NULL)
    gtk_grid_remove_row (self->outcomes, 0);
  gtk_widget_set_visible (GTK_WIDGET (self->outcomes), table != NULL);
  if (table == NULL)
    return;
  add_cell (self, 0, 0, 1, elector_lesson_translate (step->control), "column-heading");
  add_cell (self, 1, 0, 2, heading, "column-heading");
  for (guint i = 0; i < step->n_values; i++)
    {
      g_autofree char *outcome = elector_lesson_player_format_outcome (self->player, i);
      const char *css_class = i == self->player->value ? "chosen" : outcome == NULL ? "untried" : NULL;

      add_cell (self, 0, (int) i + 1, 1, elector_lesson_translate (step->values[i].label), css_class);
      add_cell (self, 1, (int) i + 1, full > 0 ? 1 : 2, outcome != NULL ? outcome : "?", css_class);
      if (full > 0)
        add_bar (self, (int) i + 1, outcome != NULL ? (double) self->player->outcomes[i] / full : 0, css_class);
    }
  if (elector_lesson_player_compares (self->player))
    add_recalled (self, step, full);
}

/* Only the learner's own move of the slider comes here. */
static gboolean
progress_cb (ElectorLessonBar *self, GtkScrollType scroll, double value)
{
  guint step = (guint) CLAMP (value + 0.5, 1, self->player->n_reached) - 1;

  if (step != self->player->step)
    elector_lesson_player_go_to (self->player, step);
  return TRUE;
}

/* --- Texts --- */

static void
update_title (ElectorLessonBar *self)
{
  ElectorLesson *lesson = self->player->lesson;
  const char *title = elector_scenario_get_title (lesson->scenario);
  g_autofree char *text = NULL;

  if (is_challenge (self))
    text = g_strdup_printf (_("Challenge: %s"), title);
  else
    /* Translators: which step this is, and the title of its lesson */
    text = g_strdup_printf (_("Step %u of %u · %s"), self->player->step + 1, lesson->steps->len, title);
  gtk_label_set_label (self->title, text);
  gtk_widget_set_visible (GTK_WIDGET (self->progress), !is_challenge (self) && !self->player->is_presented);
  gtk_widget_set_visible (self->leave, !self->player->is_presented);
  gtk_label_set_ellipsize (self->title, self->player->is_presented ? PANGO_ELLIPSIZE_NONE : PANGO_ELLIPSIZE_END);
  gtk_label_set_wrap (self->title, self->player->is_presented);
  gtk_range_set_range (self->progress, 1, MAX (lesson->steps->len, 2));
  gtk_range_set_fill_level (self->progress, self->player->n_reached);
  gtk_range_set_value (self->progress, self->player->step + 1);
}

/* A slide says that its step has not ended yet. A listener gets the task with the key that does it. */
static char *
format_status (ElectorLessonBar *self)
{
  char *status = elector_lesson_player_format_remark (self->player);
  ElectorNodeId node = ELECTOR_NO_NODE;
  const char *task = elector_lesson_bar_get_task (self, &node);
  g_autofree char *by_key = NULL;
  GString *text;

  if (self->player->is_presented && self->player->state == ELECTOR_LESSON_RUNNING && !is_challenge (self))
    {
      g_autofree char *outcomes = status;

      return g_strjoin ("\n", elector_simulation_get_playing (self->player->simulation) ? _("Playing…") : _("Paused"),
                        outcomes, NULL);
    }
  if (status != NULL && self->player->focus.takes_clicks && elector_speech_is_active ())
    {
      g_autofree char *plain = status;

      return g_strjoin ("\n", plain, _("Tab leads to the nodes, and Enter clicks one."), NULL);
    }
  if (task == NULL || status == NULL || !elector_speech_is_active ())
    return status;
  by_key = g_strdup_printf (self->player->wait.kind == ELECTOR_FAULT_CRASH ? _("Press Enter on node %u to crash it.")
                                                                           : _("Press Enter on node %u to recover it."),
                            elector_config_get_id (elector_simulation_get_state (self->player->simulation)->config,
                                                   node));
  text = g_string_new (status);
  g_string_replace (text, task, by_key, 1);
  g_free (status);
  return g_string_free (text, FALSE);
}

/* Verdicts differ in words, and not only in color. That on an answer has its mark among the choices. */
static void
update_status (ElectorLessonBar *self)
{
  ElectorLessonState state = self->player->state;
  gboolean done = state == ELECTOR_LESSON_DONE, loud = state == ELECTOR_LESSON_WAITING;
  gboolean won = is_challenge (self) && done, missed = state == ELECTOR_LESSON_MISSED;
  gboolean wanders = elector_lesson_bar_is_wandering (self);
  g_autofree char *status = format_status (self);
  const char *icon = won               ? "elector-crown-symbolic"
                     : missed          ? "dialog-warning-symbolic"
                     : done || wanders ? NULL
                                       : "elector-waiting-symbolic";

  elector_label_tell (self->status, status);
  gtk_image_set_from_icon_name (self->status_icon, icon);
  gtk_widget_set_visible (GTK_WIDGET (self->status_icon), icon != NULL);
  gtk_widget_set_visible (GTK_WIDGET (self->status_box), status != NULL);
  gtk_widget_set_css_classes (GTK_WIDGET (self), (const char *[]) { "lesson-bar", won ? "won" : NULL, NULL });
  gtk_widget_set_css_classes (GTK_WIDGET (self->status_box),
                              (const char *[]) { "lesson-status", won ? "right" : missed ? "wrong" : loud ? "loud" : NULL,
                                                 NULL });
  elector_label_tell (self->explanation,
                      won ? elector_lesson_translate (self->player->lesson->challenge->explanation) : NULL);
}

static void
update_texts (ElectorLessonBar *self)
{
  ElectorLesson *lesson = self->player->lesson;
  const ElectorLessonStep *step = is_challenge (self) ? NULL : elector_lesson_player_get_step (self->player);
  const char *hint = NULL;

  if (self->player->state == ELECTOR_LESSON_ASKING && !elector_speech_is_active () && !self->player->is_presented)
    hint = step->answer == ELECTOR_ANSWER_NODE
             ? _("Click the node on the stage, or choose it here. The run is paused until you answer.")
             : _("The run is paused until you answer.");
  elector_label_tell (self->text, step != NULL ? elector_lesson_translate (step->text)
                                               : elector_scenario_get_description (lesson->scenario));
  elector_label_tell (self->question, step != NULL ? elector_lesson_translate (step->question) : NULL);
  elector_label_tell (self->hint, hint);
  elector_css_class_set (self->text, "answered",
                         step != NULL && step->question != NULL && self->player->state == ELECTOR_LESSON_DONE);
  elector_css_class_set (self->text, "outdated", elector_lesson_bar_is_wandering (self));
  elector_css_class_set (self->question, "outdated", elector_lesson_bar_is_wandering (self));
}

/* A node in the text has the colors that it has on the stage, which change while the run plays. */
static void
elector_lesson_bar_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorLessonBar *self = ELECTOR_LESSON_BAR (view);
  GtkLabel *labels[] = { self->text, self->question, self->status, self->explanation };

  for (guint i = 0; i < G_N_ELEMENTS (labels) && elector_lesson_bar_get_lesson (self) != NULL; i++)
    {
      gboolean is_current = !gtk_widget_has_css_class (GTK_WIDGET (labels[i]), "answered")
                            && !elector_lesson_bar_is_wandering (self);
      const char *text = gtk_label_get_label (labels[i]);
      g_autoptr (PangoAttrList) marks = elector_focus_mark_text (&self->player->focus, is_current ? text : "",
                                                                 elector_simulation_get_state (simulation),
                                                                 &elector_view_get_pen (self, NULL)->palette);

      if (!is_current)
        elector_line_breaks_keep_numbers (marks, text);
      if (!pango_attr_list_equal (marks, gtk_label_get_attributes (labels[i])))
        gtk_label_set_attributes (labels[i], marks);
    }
}

static void
elector_lesson_bar_restyled (ElectorView *view)
{
  elector_view_queue_update (view);
}

/* In a narrow window the whole page scrolls, so the bar asks for the height of its step. A fixed height would hide
 * answers. A scrolled window does not measure height for width by itself. */
static void
update_height (ElectorLessonBar *self)
{
  int width = gtk_widget_get_width (GTK_WIDGET (self->scroller)), min_width = 0, height = -1;

  if (self->narrow && width > 0)
    {
      gtk_widget_measure (self->page, GTK_ORIENTATION_HORIZONTAL, -1, &min_width, NULL, NULL, NULL);
      gtk_widget_measure (self->page, GTK_ORIENTATION_VERTICAL, MAX (width, min_width), &height, NULL, NULL, NULL);
    }
  gtk_scrolled_window_set_min_content_height (self->scroller, height);
  gtk_widget_set_size_request (GTK_WIDGET (self), -1, self->narrow ? NARROW_HEIGHT : -1);
}

static void
set_tightness (ElectorLessonBar *self, guint tightness)
{
  static const char *const classes[MAX_SLIDE_TIGHTNESS] = { "tight-1", "tight-2", "tight-3", "tight-4" };

  self->tightness = tightness;
  for (guint i = 0; i < G_N_ELEMENTS (classes); i++)
    elector_css_class_set (self->page, classes[i], i + 1 == tightness);
}

/* A step that is too high gets a smaller font. If that is not enough, the verdict on an answer is scrolled into view. */
static gboolean
fit_cb (gpointer user_data)
{
  ElectorLessonBar *self = user_data;
  GtkAdjustment *adjustment = gtk_scrolled_window_get_vadjustment (self->scroller);

  self->fit_idle = 0;
  if (gtk_adjustment_get_upper (adjustment) <= gtk_adjustment_get_page_size (adjustment) || self->narrow)
    return G_SOURCE_REMOVE;
  if (self->tightness < (self->player->is_presented ? MAX_SLIDE_TIGHTNESS : MAX_TIGHTNESS))
    set_tightness (self, self->tightness + 1);
  else if (self->player->state == ELECTOR_LESSON_DONE && gtk_widget_get_visible (self->answers))
    gtk_adjustment_set_value (adjustment, gtk_adjustment_get_upper (adjustment));
  return G_SOURCE_REMOVE;
}

static void
queue_fit (ElectorLessonBar *self)
{
  if (self->fit_idle == 0 && self->player != NULL)
    self->fit_idle = g_idle_add_full (G_PRIORITY_HIGH_IDLE, fit_cb, self, NULL);
}

/* --- Buttons and focus --- */

/* Each button keeps its place, also while it is hidden or disabled, so a click too many never reaches another one. */
static void
update_buttons (ElectorLessonBar *self)
{
  ElectorLesson *lesson = self->player->lesson;
  ElectorLessonState state = self->player->state;
  guint step = self->player->step, n = lesson->steps->len;
  gboolean challenge = is_challenge (self), done = state == ELECTOR_LESSON_DONE;
  gboolean last = challenge || step + 1 == n, own = state == ELECTOR_LESSON_ASKING || state == ELECTOR_LESSON_WAITING;
  gboolean wanders = elector_lesson_bar_is_wandering (self);
  g_autoptr (ElectorLesson) next = last ? elector_lesson_load_next (lesson) : NULL;

  gtk_widget_set_visible (self->back, !challenge);
  gtk_widget_set_visible (self->show, own && !self->player->is_presented);
  elector_widget_set_shown (self->back, step > 0);
  gtk_widget_set_visible (self->again, challenge || state == ELECTOR_LESSON_MISSED);
  gtk_widget_set_visible (GTK_WIDGET (self->events), !challenge && !self->player->is_presented);
  gtk_widget_set_sensitive (self->next, challenge ? done : !own);
  gtk_widget_set_sensitive (self->back, step > 0);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "lesson.finish", state == ELECTOR_LESSON_RUNNING);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "lesson.next", done);
  gtk_button_set_label (GTK_BUTTON (self->next),
                        wanders                           ? _("Ba_ck to the Lesson")
                        : next != NULL                    ? _("_Next Lesson")
                        : !last                           ? _("_Continue")
                        : challenge || lesson->id == NULL ? _("_Finish")
                                                          : _("Compare Them"));
  /* The pointer rests on this button, so a tooltip would cover the summary. */
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->next), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION,
                                  next != NULL && !wanders ? elector_scenario_get_title (next->scenario) : "", -1);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "lesson.back", !challenge && step > 0);
}

/* While the step plays, Continue goes to its end. */
static void
continue_cb (ElectorLessonBar *self)
{
  if (self->player->state == ELECTOR_LESSON_WANDERING)
    elector_lesson_player_come_back (self->player);
  else if (self->player->state == ELECTOR_LESSON_MISSED)
    elector_lesson_player_skip (self->player);
  else if (self->player->state == ELECTOR_LESSON_RUNNING)
    elector_lesson_player_finish (self->player);
  else
    elector_lesson_player_next (self->player);
}

static void
back_cb (ElectorLessonBar *self)
{
  elector_lesson_player_back (self->player);
}

static void
again_cb (ElectorLessonBar *self)
{
  elector_lesson_player_again (self->player);
}

/* Where one goes on from. While there is something to read, to do or to watch, it is the text, on which Enter does
 * nothing. A listener always stays on the text, because a move of the focus would interrupt its reading. */
static GtkWidget *
get_main_widget (ElectorLessonBar *self)
{
  ElectorLessonState state = self->player->state;

  if (elector_speech_is_active () || self->player->is_presented)
    return self->page;
  if (state == ELECTOR_LESSON_DONE || state == ELECTOR_LESSON_WANDERING)
    return self->next;
  return state == ELECTOR_LESSON_MISSED || is_challenge (self) ? self->again : self->page;
}

/* Puts the focus where one goes on from. A listener is taken to the node of a task. */
void
elector_lesson_bar_focus (ElectorLessonBar *self)
{
  ElectorNodeId node;

  if (elector_lesson_bar_get_lesson (self) == NULL)
    return;
  if (elector_speech_is_active () && elector_lesson_bar_get_task (self, &node) != NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "simulate.focus-node", "u", (guint) node);
  else
    gtk_widget_grab_focus (get_main_widget (self));
}

static gboolean
enter_cb (GtkWidget *widget, GVariant *args, gpointer user_data)
{
  ElectorLessonBar *self = ELECTOR_LESSON_BAR (widget);

  return gtk_widget_is_focus (self->page) && self->player->state == ELECTOR_LESSON_DONE
         && gtk_widget_activate_action (widget, "lesson.next", NULL);
}

/* --- Speech --- */

static const char *
describe_enter (ElectorLessonBar *self)
{
  g_autoptr (ElectorLesson) next = NULL;

  if (!is_challenge (self) && self->player->step + 1 < self->player->lesson->steps->len)
    return _("Enter continues.");
  next = elector_lesson_load_next (self->player->lesson);
  return next != NULL ? _("This is the end. Enter starts the next lesson.") : _("This is the end. Enter leaves.");
}

/* A listener cannot see the icon, so the status begins with whether the answer was right. */
static void
add_status (ElectorLessonBar *self, GString *text)
{
  gboolean is_judged = self->player->state == ELECTOR_LESSON_DONE && !is_challenge (self);
  const char *praise = _("You answered correctly.");
  g_autoptr (GString) status = g_string_new (gtk_label_get_label (self->status));
  g_autofree char *table = elector_lesson_player_format_table (self->player);
  g_auto (GStrv) rows = g_strsplit (table != NULL ? table : "", "\n", -1);

  if (is_judged && self->player->answer.is_wrong)
    elector_speech_append (text, _("Your answer was wrong."));
  else if (is_judged && g_string_replace (status, praise, "", 1) > 0)
    elector_speech_append (text, praise);
  for (guint i = 0; rows[i] != NULL; i++)
    elector_speech_append (text, rows[i]);
  elector_speech_append (text, g_strchomp (status->str));
}

/* Appends the status, then standing, which may be NULL, and what the learner can do now. */
static void
add_outcome (ElectorLessonBar *self, GString *text, const char *standing)
{
  ElectorLessonState state = self->player->state;

  if (state != ELECTOR_LESSON_RUNNING || is_challenge (self))
    add_status (self, text);
  elector_speech_append (text, gtk_label_get_label (self->explanation));
  elector_speech_append (text, standing);
  if (state == ELECTOR_LESSON_ASKING && self->player->focus.last_index > 0)
    elector_speech_append (text, _("Shift+F2 reads the logs."));
  if (state == ELECTOR_LESSON_ASKING && self->player->is_presented)
    elector_speech_append (text, _("Page Down shows the answer."));
  else if (state == ELECTOR_LESSON_ASKING)
    elector_speech_append (text, _("Tab leads to the answers."));
  else if (state == ELECTOR_LESSON_WANDERING)
    elector_speech_append (text, _("Alt+C goes back to the lesson."));
  else if (state == ELECTOR_LESSON_DONE && gtk_widget_is_focus (self->page))
    elector_speech_append (text, describe_enter (self));
}

/* Returns the whole step, for a listener. */
char *
elector_lesson_bar_describe (ElectorLessonBar *self)
{
  GString *text = g_string_new (gtk_label_get_label (self->title));

  if (!elector_lesson_bar_is_wandering (self))
    {
      elector_speech_append (text, elector_lesson_bar_get_step_title (self));
      elector_speech_append (text, gtk_label_get_label (self->text));
      elector_speech_append (text, gtk_label_get_label (self->question));
    }
  if (gtk_widget_get_visible (self->control))
    elector_speech_append (text, _("Tab leads to the step’s control."));
  if (is_challenge (self))
    elector_speech_append (text, _("Shift+F10 on a node opens its menu of faults."));
  add_outcome (self, text, NULL);
  return g_string_free (text, FALSE);
}

/* Says each part of a step once: its text when it begins, and then only what is new. That includes where things stand,
 * if the step has changed it, because key events are not spoken. */
static void
narrate (ElectorLessonBar *self, gboolean moved)
{
  g_autofree char *standing = elector_describe_standing (elector_simulation_get_state (self->player->simulation), NULL);
  g_autofree char *step = moved ? elector_lesson_bar_describe (self) : NULL;
  g_autoptr (GString) outcome = g_string_new (NULL), news = g_string_new (NULL);
  gboolean has_changed = self->player->state == ELECTOR_LESSON_DONE && g_intern_string (standing) != self->standing;

  add_outcome (self, outcome, NULL);
  if (g_intern_string (outcome->str) != self->outcome)
    add_outcome (self, news, has_changed ? standing : NULL);
  else if (has_changed)
    g_string_assign (news, standing);
  elector_speech_say (self, moved ? step : news->str);
  if (moved || self->player->state == ELECTOR_LESSON_DONE)
    self->standing = g_intern_string (standing);
  self->outcome = g_intern_string (outcome->str);
}

/* --- How far one is --- */

/* Whether it is a lesson, and was not done yet. */
static gboolean
is_under_way (ElectorLesson *lesson)
{
  return lesson->challenge == NULL
         && !elector_lesson_progress_read (elector_settings_get (), lesson).is_done;
}

static void
keep_progress (ElectorLessonBar *self)
{
  ElectorLessonProgress before = elector_lesson_progress_read (elector_settings_get (), self->lesson);

  if (self->lesson->challenge == NULL)
    {
      guint n_questions, n_steps = self->lesson->steps->len;
      guint n_right = elector_lesson_player_count_right (self->player, &n_questions);
      gboolean is_done = self->step + 1 == n_steps && self->state == ELECTOR_LESSON_DONE;

      if (is_under_way (self->lesson))
        elector_lesson_progress_set (elector_settings_get (), self->lesson,
                                     (int) (is_done ? n_steps + n_right : self->step));
    }
  else
    {
      guint n = elector_lesson_player_count_winning (self->player);

      if (n > 0 && (before.n_interventions == 0 || n < before.n_interventions))
        elector_lesson_progress_set (elector_settings_get (), self->lesson, (int) n);
    }
}

/* After a lesson comes the next one; after the last that comes with the program, both algorithms side by side. */
static void
finished_cb (ElectorLessonBar *self, ElectorLesson *lesson)
{
  g_autoptr (ElectorLesson) next = elector_lesson_load_next (lesson);
  gboolean compares = lesson->challenge == NULL && lesson->id != NULL;

  /* The presenter's own progress must not skip slides. */
  if (next != NULL && self->player->is_presented)
    {
      elector_lesson_player_start (self->player, next, 0);
      elector_lesson_bar_focus (self);
      return;
    }
  if (next == NULL)
    elector_simulation_go_back (self->player->simulation);
  gtk_widget_activate_action (GTK_WIDGET (self), next != NULL ? "win.start-lesson" : "win.show-page", "s",
                              next != NULL ? next->id
                              : compares   ? "showdown"
                                           : "learn");
}

/* --- The player --- */

/* Shows what the player is at. Who has the focus in here keeps it, since buttons come and go; and whoever has done on
 * the stage what was to be done there goes on here. */
static void
show_step (ElectorLessonBar *self, gboolean moved, gboolean ended)
{
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));
  GtkWidget *focus = root != NULL ? gtk_root_get_focus (root) : NULL;
  gboolean is_adjusting = focus == GTK_WIDGET (self->progress)
                          || (!moved && focus != NULL && gtk_widget_is_ancestor (focus, self->control));
  gboolean takes_focus = focus != NULL && !is_adjusting
                         && (gtk_widget_is_ancestor (focus, GTK_WIDGET (self)) || gtk_widget_is_ancestor (focus, self->buttons)
                             || (ended && gtk_widget_get_ancestor (focus, ELECTOR_TYPE_STAGE) != NULL));

  update_title (self);
  update_texts (self);
  update_status (self);
  update_answers (self, moved);
  update_control (self);
  update_outcomes (self);
  update_buttons (self);
  elector_view_update (self);
  update_height (self);
  if (takes_focus)
    elector_lesson_bar_focus (self);
}

static void
changed_cb (ElectorLessonBar *self)
{
  ElectorLesson *lesson = self->player->lesson;
  guint step = self->player->step;
  ElectorLessonState state = self->player->state;
  gboolean moved = lesson != self->lesson || step != self->step;
  gboolean ended = !moved && state != self->state && state != ELECTOR_LESSON_WANDERING
                   && (state == ELECTOR_LESSON_DONE || elector_speech_is_active ());

  self->lesson = lesson;
  self->step = step;
  self->state = state;
  if (moved)
    {
      gtk_adjustment_set_value (gtk_scrolled_window_get_vadjustment (self->scroller), 0);
      set_tightness (self, 0);
    }
  g_signal_emit_by_name (self, "changed", moved);
  gtk_widget_set_visible (GTK_WIDGET (self), lesson != NULL);
  if (lesson == NULL)
    return;
  if (!self->player->is_presented)
    keep_progress (self);
  show_step (self, moved, ended);
  narrate (self, moved);
}

static void
playing_cb (ElectorLessonBar *self)
{
  if (elector_lesson_bar_get_step (self) == NULL || !self->player->is_presented || self->player->busy > 0)
    return;
  update_status (self);
  elector_view_queue_update (self);
}

static void
elector_lesson_bar_changed (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorLessonBar *self = ELECTOR_LESSON_BAR (view);

  if (self->player != NULL)
    elector_lesson_player_leave (self->player);
  g_clear_object (&self->player);
  g_clear_handle_id (&self->fit_idle, g_source_remove);
  if (simulation == NULL)
    return;
  self->player = elector_lesson_player_new (simulation);
  g_signal_connect_object (simulation, "notify::playing", G_CALLBACK (playing_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->player, "changed", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->player, "finished", G_CALLBACK (finished_cb), self, G_CONNECT_SWAPPED);
}

/* Begins a lesson where one left it, or anew when it was done; or a challenge. */
void
elector_lesson_bar_start (ElectorLessonBar *self, ElectorLesson *lesson)
{
  elector_lesson_player_start (self->player, lesson, elector_lesson_progress_read (elector_settings_get (), lesson).step);
  elector_lesson_bar_focus (self);
}

/* The lesson or the challenge that one is at, or NULL. Borrowed. */
ElectorLesson *
elector_lesson_bar_get_lesson (ElectorLessonBar *self)
{
  return self->player != NULL ? self->player->lesson : NULL;
}

/* The step that a lesson is at, or NULL. Borrowed. */
const ElectorLessonStep *
elector_lesson_bar_get_step (ElectorLessonBar *self)
{
  return elector_lesson_bar_get_lesson (self) != NULL && !is_challenge (self)
           ? elector_lesson_player_get_step (self->player) : NULL;
}

/* The translated title of that step, or NULL. It does not apply to a run that has left the step. */
const char *
elector_lesson_bar_get_step_title (ElectorLessonBar *self)
{
  return elector_lesson_bar_is_quiet (self) ? elector_lesson_translate (elector_lesson_bar_get_step (self)->title) : NULL;
}

/* The focus of the step that a lesson is at, or NULL. Borrowed; it follows the cursor. */
const ElectorFocus *
elector_lesson_bar_get_focus (ElectorLessonBar *self)
{
  return elector_lesson_bar_get_step (self) != NULL ? &self->player->focus : NULL;
}

/* Whether the step is the only narrator: the caption and the event log are hidden until the learner asks for them. */
gboolean
elector_lesson_bar_narrates_alone (ElectorLessonBar *self)
{
  return elector_lesson_bar_is_quiet (self)
         && (self->player->is_presented || !gtk_toggle_button_get_active (self->events));
}

/* Whether the learner follows a lesson's steps, and so needs none of the controls for exploring a run. */
gboolean
elector_lesson_bar_is_quiet (ElectorLessonBar *self)
{
  return elector_lesson_bar_get_step (self) != NULL && !elector_lesson_bar_is_wandering (self);
}

/* Whether the run has left the step. */
gboolean
elector_lesson_bar_is_wandering (ElectorLessonBar *self)
{
  return self->player != NULL && self->player->state == ELECTOR_LESSON_WANDERING;
}

void
elector_lesson_bar_show_events (ElectorLessonBar *self)
{
  if (elector_lesson_bar_get_step (self) != NULL)
    gtk_toggle_button_set_active (self->events, TRUE);
}

static void
events_cb (ElectorLessonBar *self)
{
  g_signal_emit_by_name (self, "changed", FALSE);
}

/* Whether a click on a node answers a question. */
gboolean
elector_lesson_bar_asks_for_node (ElectorLessonBar *self)
{
  const ElectorLessonStep *step = elector_lesson_bar_get_step (self);

  return step != NULL && step->answer == ELECTOR_ANSWER_NODE
         && self->player->state == ELECTOR_LESSON_ASKING;
}

/* What the learner is to do with a node by a click on it, translated, or NULL. */
const char *
elector_lesson_bar_get_task (ElectorLessonBar *self, ElectorNodeId *node)
{
  const ElectorLessonStep *step = elector_lesson_bar_get_step (self);

  if (step == NULL || elector_lesson_player_get_task_node (self->player) == ELECTOR_NO_NODE)
    return NULL;
  *node = self->player->wait.node;
  return elector_lesson_translate (step->task);
}

/* --- Actions --- */

static const struct
{
  const char *name;
  void (*act) (ElectorLessonPlayer *player);
} acts[] = {
  { "lesson.next", elector_lesson_player_next }, { "lesson.show", elector_lesson_player_show },
  { "lesson.skip", elector_lesson_player_skip }, { "lesson.back", elector_lesson_player_back },
  { "lesson.again", elector_lesson_player_again }, { "lesson.leave", elector_lesson_player_leave },
  { "lesson.finish", elector_lesson_player_finish }, { "lesson.come-back", elector_lesson_player_come_back },
};

static void
start_at_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLessonBar *self = ELECTOR_LESSON_BAR (widget);

  if (elector_lesson_bar_get_step (self) != NULL)
    elector_lesson_player_start (self->player, self->player->lesson, g_variant_get_uint32 (parameter));
}

static void
act_cb (GtkWidget *widget, const char *name, GVariant *parameter)
{
  for (gsize i = 0; i < G_N_ELEMENTS (acts); i++)
    if (g_str_equal (acts[i].name, name))
      acts[i].act (ELECTOR_LESSON_BAR (widget)->player);
  /* Otherwise GTK would leave the focus on a pane. */
  if (g_str_equal (name, "lesson.leave") && elector_speech_is_active ())
    {
      gtk_widget_activate_action (widget, "moves.focus-play", NULL);
      elector_speech_say (widget, _("You have left the lesson."));
    }
}

/* --- The class --- */

static void
elector_lesson_bar_class_init (ElectorLessonBarClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  ELECTOR_VIEW_CLASS (klass)->changed = elector_lesson_bar_changed;
  ELECTOR_VIEW_CLASS (klass)->update = elector_lesson_bar_update;
  ELECTOR_VIEW_CLASS (klass)->restyled = elector_lesson_bar_restyled;
  g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_BOOLEAN);
  for (gsize i = 0; i < G_N_ELEMENTS (acts); i++)
    gtk_widget_class_install_action (widget_class, acts[i].name, NULL, act_cb);
  gtk_widget_class_install_action (widget_class, "lesson.answer", "u", answer_action);
  gtk_widget_class_install_action (widget_class, "lesson.start-at", "u", start_at_action);
  gtk_widget_class_add_binding (widget_class, GDK_KEY_Return, 0, enter_cb, NULL);
  gtk_widget_class_add_binding (widget_class, GDK_KEY_KP_Enter, 0, enter_cb, NULL);
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_GROUP);
  g_type_ensure (ELECTOR_TYPE_WRAP);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-lesson-bar.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLessonBar, title, progress, scroller, page, text, question, hint,
                         answers, status_box, status_icon, status, back, show, buttons, again, next, events, explanation,
                         control, control_label, values, outcomes, number_row, number, leave);
  ELECTOR_BIND_CALLBACKS (widget_class, events_cb, progress_cb, number_cb, continue_cb, back_cb, again_cb);
}

static void
elector_lesson_bar_init (ElectorLessonBar *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  g_signal_connect_object (gtk_editable_get_delegate (GTK_EDITABLE (self->number)), "activate", G_CALLBACK (number_cb),
                           self, G_CONNECT_SWAPPED);
  g_signal_connect_object (gtk_scrolled_window_get_vadjustment (self->scroller), "changed", G_CALLBACK (queue_fit), self,
                           G_CONNECT_SWAPPED);
}

/* Borrowed; NULL while there is no simulation. */
ElectorLessonPlayer *
elector_lesson_bar_get_player (ElectorLessonBar *self)
{
  return self->player;
}

/* A slide has only the step. Its buttons keep their room while they are hidden. */
void
elector_lesson_bar_present (ElectorLessonBar *self, ElectorPresentation presentation)
{
  gboolean is_presented = presentation != ELECTOR_PRESENTATION_OFF;

  elector_widget_set_shown (self->buttons, presentation != ELECTOR_PRESENTATION_SLIDE);
  if (self->player == NULL || self->player->is_presented == is_presented)
    return;
  self->player->is_presented = is_presented;
  set_tightness (self, 0);
  if (self->player->lesson != NULL)
    show_step (self, FALSE, FALSE);
  elector_lesson_bar_focus (self);
}

/* Returns the row with Previous and Continue, borrowed. It has no parent at first: the caller puts it at the bottom, below
 * whatever else accompanies a step. */
GtkWidget *
elector_lesson_bar_get_buttons (ElectorLessonBar *self)
{
  return self->buttons;
}

void
elector_lesson_bar_set_narrow (ElectorLessonBar *self, gboolean narrow)
{
  self->narrow = narrow;
  update_height (self);
}

/* Chooses the size of the text for a panel of this width. */
void
elector_lesson_bar_set_width (ElectorLessonBar *self, int width)
{
  if (self->width != width)
    set_tightness (self, 0);
  self->width = width;
  elector_css_class_set (self->scroller, "large", width >= LARGE_WIDTH && width < HUGE_WIDTH);
  elector_css_class_set (self->scroller, "huge", width >= HUGE_WIDTH);
}

/* Returns the label of the line of code that the step explains, or NULL. Beside an open question it could give the
 * answer away. */
const char *
elector_lesson_bar_get_line (ElectorLessonBar *self)
{
  const ElectorLessonStep *step = elector_lesson_bar_get_step (self);

  return step != NULL && !elector_lesson_bar_is_wandering (self)
             && (step->question == NULL || self->player->state == ELECTOR_LESSON_DONE)
           ? step->line : NULL;
}
