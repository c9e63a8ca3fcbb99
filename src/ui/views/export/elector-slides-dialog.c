/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-slides-dialog.h"

#include "export/picture.h"
#include "run/run-file.h"
#include "session/elector-document.h"
#include "ui/widgets/elector-event-list.h"
#include "ui/widgets/elector-fold.h"
#include "ui/widgets/file-names.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/screen-pen.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>
#include <string.h>

/* Below this width, the list is above the slide. */
#define NARROW_WIDTH 640

struct _ElectorSlidesDialog
{
  AdwWindow parent_instance;

  ElectorSlides *slides;
  GArray *listed;                                          /* of guint: the items that have a row */
  guint item;                                              /* the selected one */
  gboolean is_filling;                                     /* The fields are set by code, not by the user. */
  ElectorDocument *draft;                                  /* of the changes that are not saved */
  ElectorSlideQuestion offered[ELECTOR_N_SLIDE_QUESTIONS]; /* by their position in the drop-down */
  GFile *target;                                           /* where it is being saved, or NULL */
  ElectorLessonPicture picture;                            /* of a slide from a run */
  ElectorPictureLayout layout;

  /* Template children */
  GtkButton *save_button;
  ElectorFold *fold;
  GtkOrientable *columns;
  GtkEditable *lesson_title;
  ElectorEventList *events;
  GtkLabel *count;
  GtkDrawingArea *preview;
  GtkLabel *caption;
  GtkEditable *title;
  GtkTextBuffer *text;
  GtkDropDown *question;
  GtkStringList *questions;
  GtkWidget *ask_box;
  GtkTextBuffer *ask;
  GtkWidget *because_box;
  GtkTextBuffer *because;
  GtkLabel *answer;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorSlidesDialog, elector_slides_dialog, ADW_TYPE_WINDOW)

/* --- The selected slide --- */

static ElectorSlide *
get_slide (ElectorSlidesDialog *self)
{
  return &self->slides->items[self->item];
}

static gboolean
has_title (const ElectorSlide *slide)
{
  return slide->title != NULL && *slide->title != '\0';
}

static gboolean
has_typed_text (const ElectorSlide *slide)
{
  char *const *wording = slide->wording[slide->question];

  return has_title (slide) || (slide->text != NULL && *slide->text != '\0') || wording[ELECTOR_SLIDE_ASK] != NULL
         || wording[ELECTOR_SLIDE_BECAUSE] != NULL;
}

static const char *
get_name (const ElectorSlide *slide)
{
  if (has_title (slide))
    return slide->title;
  return *slide->caption != '\0' ? slide->caption : _ ("Untitled slide");
}

/* Returns NULL unless the steps are kept as the file has them, and the lesson reaches the selected one. */
static const ElectorTranscriptStep *
get_kept_step (ElectorSlidesDialog *self)
{
  const ElectorTranscript *transcript = self->slides->transcript;
  guint step = elector_slides_count_before (self->slides, self->item);

  if (transcript == NULL || !get_slide (self)->is_chosen || step >= transcript->steps->len)
    return NULL;
  return &g_array_index (transcript->steps, ElectorTranscriptStep, step);
}

/* Returns NULL if the lesson does not reach the step. */
static const ElectorLessonPicture *
get_picture (ElectorSlidesDialog *self)
{
  const ElectorTranscriptStep *step = get_kept_step (self);
  const ElectorLessonPicture *picture = &self->picture;

  if (step != NULL)
    picture = step->question != NULL ? &step->asked : &step->end;
  return picture->trace != NULL ? picture : NULL;
}

static void
draw_cb (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  ElectorSlidesDialog *self = user_data;
  double scale = 0;
  ElectorPen pen;

  if (get_picture (self) == NULL)
    return;
  scale = MIN (width / self->layout.width, height / self->layout.height);
  cairo_translate (cr, (width - scale * self->layout.width) / 2, (height - scale * self->layout.height) / 2);
  cairo_scale (cr, scale, scale);
  elector_drawing_begin (&pen, GTK_WIDGET (area), cr);
  pen.text_scale = 1; /* The layout is that of a page. */
  elector_picture_paint (get_picture (self), &pen, &self->layout, NULL);
  elector_pen_clear (&pen);
}

static void
update_picture (ElectorSlidesDialog *self)
{
  const ElectorSlide *slide = get_slide (self);
  gboolean asks = slide->question != ELECTOR_SLIDE_NO_QUESTION;
  g_autofree char *description = NULL;

  if (self->slides->run != NULL)
    {
      elector_picture_seek (&self->picture, asks ? NULL : slide->beat,
                            asks ? elector_slides_get_previous_end (self->slides, self->item) : slide->time);
      elector_label_tell (self->caption,
                          asks ? _ ("The question is asked where the slide before ends.") : slide->caption);
    }
  else
    elector_label_tell (self->caption, NULL);
  if (get_picture (self) != NULL)
    {
      elector_picture_layout_init (&self->layout, ELECTOR_PICTURE_WIDE, &(ElectorPictureParts) { 0 },
                                   get_picture (self), NULL);
      description = elector_picture_describe (get_picture (self), &self->layout);
    }
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->preview), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  description != NULL ? description : "", -1);
  gtk_widget_queue_draw (GTK_WIDGET (self->preview));
}

/* Lists the questions that a student could work out on this slide, and the one that it has. */
static void
offer_questions (ElectorSlidesDialog *self)
{
  const char *const names[ELECTOR_N_SLIDE_QUESTIONS] = { _ ("No question"), _ ("Which node will lead?"),
                                                         _ ("How many will lead?"), _ ("How many messages?"),
                                                         _ ("Will an accepted write be lost?") };
  const char *items[ELECTOR_N_SLIDE_QUESTIONS + 1] = { NULL };
  guint n = 0, selected = 0;

  for (guint i = 0; i < ELECTOR_N_SLIDE_QUESTIONS; i++)
    {
      g_auto (ElectorSlidePrompt) prompt = { 0 };

      selected = i == get_slide (self)->question ? n : selected;
      if (i == ELECTOR_SLIDE_NO_QUESTION || i == get_slide (self)->question
          || elector_slides_make_prompt (self->slides, self->item, i, &prompt, NULL))
        {
          self->offered[n] = i;
          items[n++] = names[i];
        }
    }
  gtk_string_list_splice (self->questions, 0, g_list_model_get_n_items (G_LIST_MODEL (self->questions)), items);
  gtk_drop_down_set_selected (self->question, selected);
  gtk_widget_set_sensitive (GTK_WIDGET (self->question), n > 1);
}

static void
show_wording (GtkWidget *box, GtkTextBuffer *buffer, const char *typed, const char *fallback)
{
  const char *text = typed != NULL && (*typed != '\0' || fallback == NULL) ? typed : fallback;

  gtk_widget_set_visible (box, text != NULL);
  gtk_text_buffer_set_text (buffer, text != NULL ? text : "", -1);
}

/* Returns why the question that one would expect on this slide is not offered, or NULL. */
static char *
explain_offer (ElectorSlidesDialog *self)
{
  const ElectorBeat *beat = get_slide (self)->beat;
  g_auto (ElectorSlidePrompt) prompt = { 0 };
  g_autoptr (GError) error = NULL;

  if (beat != NULL && beat->crowns
      && !elector_slides_make_prompt (self->slides, self->item, ELECTOR_SLIDE_ASKS_WINNER, &prompt, &error))
    return g_strdup (error->message);
  if (self->slides->run == NULL || gtk_widget_get_sensitive (GTK_WIDGET (self->question)))
    return NULL;
  return g_strdup (_ ("This slide has no question that a class could work out. Try one on which a node wins."));
}

/* Shows the slide's text, and its question with the run's answer, or why there is none. */
static void
update_question (ElectorSlidesDialog *self)
{
  const ElectorSlide *slide = get_slide (self);
  const ElectorTranscriptStep *step = get_kept_step (self);
  char *const *typed = slide->wording[slide->question];
  g_auto (ElectorSlidePrompt) prompt = { 0 };
  g_autoptr (GError) error = NULL;
  g_autofree char *note = NULL;

  if (step != NULL)
    prompt.answer = g_strdup (step->answer);
  else if (slide->question != ELECTOR_SLIDE_NO_QUESTION)
    elector_slides_make_prompt (self->slides, self->item, slide->question, &prompt, &error);
  note = prompt.answer != NULL ? g_strdup_printf (_ ("Answer: %s"), prompt.answer) : explain_offer (self);
  self->is_filling = TRUE;
  gtk_text_buffer_set_text (self->text, elector_slide_get_text (slide), -1);
  show_wording (self->ask_box, self->ask, typed[ELECTOR_SLIDE_ASK], prompt.wording[ELECTOR_SLIDE_ASK]);
  show_wording (self->because_box, self->because, typed[ELECTOR_SLIDE_BECAUSE], prompt.wording[ELECTOR_SLIDE_BECAUSE]);
  self->is_filling = FALSE;
  elector_label_tell (self->answer, error != NULL ? error->message : note);
  elector_css_class_set (self->answer, "error", error != NULL);
  update_picture (self);
}

static void
selected_cb (ElectorSlidesDialog *self)
{
  self->item = elector_event_list_get_selected (self->events);
  self->is_filling = TRUE;
  gtk_editable_set_text (self->title, has_title (get_slide (self)) ? get_slide (self)->title : "");
  if (self->slides->run != NULL)
    offer_questions (self);
  update_question (self);
}

static void
number_slides (ElectorSlidesDialog *self)
{
  for (guint i = 0, n = 0; i < self->listed->len; i++)
    {
      guint item = g_array_index (self->listed, guint, i);
      const ElectorSlide *slide = &self->slides->items[item];
      g_autofree char *heading = NULL;

      if (slide->is_chosen)
        heading = g_strdup_printf (
            slide->question != ELECTOR_SLIDE_NO_QUESTION ? _ ("Slide %u · Question") : _ ("Slide %u"), ++n);
      elector_event_list_set_heading (self->events, item, heading);
    }
}

static void
update_count (ElectorSlidesDialog *self)
{
  guint n = elector_slides_count_before (self->slides, self->slides->n_items);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *dropped = elector_slides_format_dropped (self->slides);
  g_autoptr (GError) error = NULL;

  g_string_printf (text, ngettext ("%u slide", "%u slides", n), n);
  if (self->slides->run == NULL)
    g_string_append (g_string_append_c (text, '\n'), _ ("To change more than the wording, use a text editor."));
  else if (self->slides->transcript != NULL)
    g_string_append (g_string_append_c (text, '\n'),
                     _ ("Choosing other key events or questions resets the timing and the marks of all slides."));
  if (self->slides->notice != NULL)
    g_string_append (g_string_append_c (text, '\n'), self->slides->notice);
  if (dropped != NULL)
    g_string_append (g_string_append_c (text, '\n'), dropped);
  if (self->slides->n_items > ELECTOR_EVENT_LIST_MAX + 1)
    g_string_append_printf (g_string_append_c (text, '\n'), _ ("The list is complete only up to key event %d."),
                            ELECTOR_EVENT_LIST_MAX);
  gtk_label_set_text (self->count, elector_slides_check_count (self->slides, &error) ? text->str : error->message);
  elector_css_class_set (self->count, "error", error != NULL);
  number_slides (self);
}

/* --- Changes --- */

static void
note_change (ElectorSlidesDialog *self)
{
  elector_document_set_text (self->draft, elector_slides_format_draft (self->slides));
}

/* Which questions the selected slide can ask depends on the slide before it. */
static void
toggled_cb (ElectorSlidesDialog *self)
{
  g_autoptr (GArray) numbers = elector_event_list_get_checked (self->events);
  ElectorTime asked = elector_slides_get_previous_end (self->slides, self->item);
  gboolean was_kept = get_kept_step (self) != NULL;

  elector_slides_choose (self->slides, numbers, NULL);
  note_change (self);
  update_count (self);
  if (was_kept || asked != elector_slides_get_previous_end (self->slides, self->item))
    selected_cb (self);
}

/* Editing a key event makes it a slide. */
static void
edited_cb (ElectorSlidesDialog *self, gpointer field)
{
  ElectorSlide *slide = NULL;
  char **value = NULL;

  if (self->is_filling || self->slides == NULL)
    return;
  slide = get_slide (self);
  if (field == self->title || field == self->text)
    value = field == self->title ? &slide->title : &slide->text;
  else
    value = &slide->wording[slide->question][field == self->ask ? ELECTOR_SLIDE_ASK : ELECTOR_SLIDE_BECAUSE];
  g_free (*value);
  g_object_get (field, "text", value, NULL);
  elector_event_list_set_text (self->events, self->item, get_name (slide));
  elector_event_list_set_checked (self->events, self->item, TRUE);
  note_change (self);
}

static void
question_cb (ElectorSlidesDialog *self)
{
  if (self->is_filling || self->slides == NULL || gtk_drop_down_get_selected_item (self->question) == NULL)
    return;
  elector_slides_release_steps (self->slides);
  get_slide (self)->question = self->offered[gtk_drop_down_get_selected (self->question)];
  elector_event_list_set_checked (self->events, self->item, TRUE);
  note_change (self);
  update_count (self);
  update_question (self);
}

static void
lesson_title_cb (ElectorSlidesDialog *self)
{
  if (self->slides == NULL)
    return;
  g_free (self->slides->title);
  self->slides->title = g_strdup (gtk_editable_get_text (self->lesson_title));
  note_change (self);
}

void
elector_slides_dialog_rescue (ElectorSlidesDialog *self, GFile *lost)
{
  note_change (self);
  elector_document_take_over (self->draft, lost);
  elector_document_flush (self->draft);
}

/* Closes the dialog, whose changes are saved or unwanted. */
static void
finish (ElectorSlidesDialog *self)
{
  g_autoptr (ElectorSlidesDialog) alive = g_object_ref (self);

  gtk_window_destroy (GTK_WINDOW (alive));
  elector_document_set_text (self->draft, NULL);
  elector_document_close (self->draft);
}

/* --- Saving --- */

static void response_cb (ElectorSlidesDialog *self, const char *response, GtkWindow *message);

/* Offers to go back, and up to two responses. The first of them loses something. */
static void
ask (ElectorSlidesDialog *self, const char *heading, const char *body, const char *destructive, const char *safe)
{
  const char *const labels[][2] = {
    { "discard", _ ("_Discard") },
    { "omit", _ ("_Save Anyway") },
    { "replace", _ ("_Replace") },
    { "save-as", _ ("Save _As…") },
    { "save", gtk_button_get_label (self->save_button) },
  };
  AdwMessageDialog *dialog = ADW_MESSAGE_DIALOG (adw_message_dialog_new (GTK_WINDOW (self), heading, body));

  adw_message_dialog_add_response (dialog, "close", _ ("_Keep Editing"));
  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    if (g_strcmp0 (labels[i][0], destructive) == 0 || g_strcmp0 (labels[i][0], safe) == 0)
      adw_message_dialog_add_response (dialog, labels[i][0], labels[i][1]);
  if (destructive != NULL)
    adw_message_dialog_set_response_appearance (dialog, destructive, ADW_RESPONSE_DESTRUCTIVE);
  adw_message_dialog_set_default_response (dialog, "close");
  g_signal_connect_object (dialog, "response", G_CALLBACK (response_cb), self, G_CONNECT_SWAPPED);
  gtk_window_present (GTK_WINDOW (dialog));
}

static void
write_target (ElectorSlidesDialog *self)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *text = elector_slides_format (self->slides, &error);

  if (text == NULL || !elector_run_file_save (self->target, text, &error))
    {
      ask (self, _ ("Slides Not Saved"), error->message, NULL, text != NULL ? "save-as" : NULL);
      return;
    }
  g_signal_emit_by_name (self, "saved", self->target,
                         self->slides->file != NULL ? elector_slides_count_before (self->slides, self->item) : 0);
  finish (self);
}

void
elector_slides_dialog_save (ElectorSlidesDialog *self, GFile *target)
{
  g_set_object (&self->target, target);
  write_target (self);
}

static void
chosen_cb (GFile *file, gpointer user_data)
{
  g_autoptr (ElectorSlidesDialog) self = user_data;

  if (file != NULL && gtk_widget_get_visible (GTK_WIDGET (self)))
    elector_slides_dialog_save (self, file);
}

static void
choose_file (ElectorSlidesDialog *self)
{
  elector_files_choose_target (GTK_WINDOW (self), _ ("Save Slides"), "slides" ELECTOR_SLIDES_SUFFIX,
                               ELECTOR_SLIDES_SUFFIX, NULL, chosen_cb, g_object_ref (self));
}

static void
save_checked (ElectorSlidesDialog *self)
{
  g_set_object (&self->target, self->slides->file);
  if (self->target == NULL)
    choose_file (self);
  else if (elector_slides_is_stale (self->slides))
    ask (self, _ ("Replace the Changed File?"),
         _ ("Another program has changed this lesson. Replacing it discards those changes."), "replace", "save-as");
  else
    write_target (self);
}

static void
save_action (GtkWidget *widget, const char *action_name, GVariant *parameter)
{
  ElectorSlidesDialog *self = ELECTOR_SLIDES_DIALOG (widget);
  g_autoptr (GError) error = NULL;
  g_autofree char *text = elector_slides_format (self->slides, &error);

  if (text == NULL)
    {
      ask (self, _ ("Slides Not Saved"), error->message, NULL, NULL);
      return;
    }
  for (guint i = 0; i < self->slides->n_items; i++)
    {
      const ElectorSlide *slide = &self->slides->items[i];

      if (!slide->is_chosen && has_typed_text (slide))
        {
          elector_event_list_select (self->events, i);
          ask (self, _ ("Leave Out Your Text?"), _ ("Titles and texts of unchecked key events are not saved."), "omit",
               NULL);
          return;
        }
    }
  save_checked (self);
}

static void
response_cb (ElectorSlidesDialog *self, const char *response, GtkWindow *message)
{
  gtk_window_set_transient_for (message, NULL); /* It may outlive this dialog, and GTK would keep the pointer. */
  if (g_str_equal (response, "discard"))
    finish (self);
  else if (g_str_equal (response, "save"))
    save_action (GTK_WIDGET (self), NULL, NULL);
  else if (g_str_equal (response, "omit"))
    save_checked (self);
  else if (g_str_equal (response, "replace"))
    write_target (self);
  else if (g_str_equal (response, "save-as"))
    choose_file (self);
}

/* --- The window --- */

static gboolean
elector_slides_dialog_close_request (GtkWindow *window)
{
  ElectorSlidesDialog *self = ELECTOR_SLIDES_DIALOG (window);

  if (!elector_document_get_modified (self->draft))
    return FALSE;
  elector_document_flush (self->draft); /* At the end of a session, the question gets no answer. */
  ask (self, _ ("Save the Slides?"), _ ("Changes that are not saved will be lost."), "discard", "save");
  return TRUE;
}

static gboolean
parent_close_cb (ElectorSlidesDialog *self)
{
  return gtk_widget_get_visible (GTK_WIDGET (self)) && elector_slides_dialog_close_request (GTK_WINDOW (self));
}

static void
level_cb (ElectorSlidesDialog *self)
{
  gtk_orientable_set_orientation (self->columns, elector_fold_get_level (self->fold) > 0 ? GTK_ORIENTATION_HORIZONTAL
                                                                                         : GTK_ORIENTATION_VERTICAL);
}

static void
elector_slides_dialog_dispose (GObject *object)
{
  ELECTOR_SLIDES_DIALOG (object)->is_filling = TRUE;
  gtk_widget_dispose_template (GTK_WIDGET (object), ELECTOR_TYPE_SLIDES_DIALOG);
  G_OBJECT_CLASS (elector_slides_dialog_parent_class)->dispose (object);
}

static void
elector_slides_dialog_finalize (GObject *object)
{
  ElectorSlidesDialog *self = ELECTOR_SLIDES_DIALOG (object);

  elector_state_clear (&self->picture.state);
  g_clear_pointer (&self->slides, elector_slides_free);
  g_clear_pointer (&self->listed, g_array_unref);
  g_clear_object (&self->target);
  g_clear_object (&self->draft);
  G_OBJECT_CLASS (elector_slides_dialog_parent_class)->finalize (object);
}

static void
elector_slides_dialog_class_init (ElectorSlidesDialogClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_slides_dialog_dispose;
  G_OBJECT_CLASS (klass)->finalize = elector_slides_dialog_finalize;
  GTK_WINDOW_CLASS (klass)->close_request = elector_slides_dialog_close_request;
  g_signal_new ("saved", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 2, G_TYPE_FILE,
                G_TYPE_UINT);
  gtk_widget_class_install_action (widget_class, "slides.save", NULL, save_action);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_s, GDK_CONTROL_MASK, "slides.save", NULL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close", NULL);
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_EVENT_LIST, ELECTOR_TYPE_FOLD);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-slides-dialog.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorSlidesDialog, save_button, fold, columns, lesson_title, events, count,
                         preview, caption, title, text, question, questions, ask_box, ask, because_box, because,
                         answer);
  ELECTOR_BIND_CALLBACKS (widget_class, selected_cb, toggled_cb, edited_cb, question_cb, lesson_title_cb, level_cb);
}

static void
fill_list (ElectorSlidesDialog *self, guint step)
{
  ElectorRun *run = self->slides->run;
  guint selected = 0;

  self->listed = g_array_new (FALSE, FALSE, sizeof (guint));
  for (guint i = 0, n = 0; i < self->slides->n_items; i++)
    {
      const ElectorSlide *slide = &self->slides->items[i];
      g_autofree char *time = NULL;

      if (i > ELECTOR_EVENT_LIST_MAX && !slide->is_chosen && !has_typed_text (slide))
        continue;
      g_array_append_val (self->listed, i);
      if (run != NULL)
        time = elector_config_format_seconds (elector_trace_get_config (self->picture.trace),
                                              slide->beat != NULL ? slide->beat->time : 0);
      gtk_widget_set_visible (
          GTK_WIDGET (elector_event_list_add (self->events, i, time, get_name (slide), slide->is_chosen)), run != NULL);
      if (slide->is_chosen && n++ == step)
        selected = i;
    }
  elector_event_list_select (self->events, selected);
  update_count (self);
}

ElectorSlidesDialog *
elector_slides_dialog_present (GtkWindow *parent, ElectorSlides *slides, guint step, const char *folder)
{
  ElectorSlidesDialog *self = g_object_new (ELECTOR_TYPE_SLIDES_DIALOG, "transient-for", parent, "title",
                                            slides->file != NULL ? _ ("Edit Slides") : _ ("Make Slides"), NULL);

  gtk_editable_set_text (self->lesson_title, slides->title);
  self->slides = slides;
  self->draft = elector_document_new (NULL, folder);
  if (slides->run != NULL)
    self->picture = (ElectorLessonPicture) { elector_run_get_scenario (slides->run),
                                             elector_run_get_trace (slides->run), G_MAXUINT };
  gtk_button_set_label (self->save_button, slides->file != NULL ? _ ("_Save") : _ ("_Save…"));
  gtk_widget_set_visible (GTK_WIDGET (self->question), slides->run != NULL);
  gtk_drawing_area_set_draw_func (self->preview, draw_cb, self, NULL);
  elector_fold_set_breaks (self->fold, 1, (const int[]) { NARROW_WIDTH });
  level_cb (self);
  fill_list (self, step);
  g_signal_connect_object (parent, "close-request", G_CALLBACK (parent_close_cb), self, G_CONNECT_SWAPPED);
  elector_dialog_fit (GTK_WINDOW (self), parent);
  gtk_window_present (GTK_WINDOW (self));
  gtk_widget_child_focus (GTK_WIDGET (self->events), GTK_DIR_TAB_FORWARD);
  return self;
}
