/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-export-dialog.h"

#include "base/units.h"
#include "export/animation.h"
#include "export/paper-run.h"
#include "ui/widgets/elector-event-list.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "ui/widgets/save.h"

#include <glib/gi18n.h>

/* Debounce delay for the preview. */
#define PREVIEW_MSEC 100

/* The dialog scrolls rather than outgrow its parent, less this much for its header bar. */
#define HEADER_HEIGHT 80
#define MIN_HEIGHT 300

/* What a picture or a text is about. */
typedef enum
{
  STRETCH_ALL,
  STRETCH_CURSOR, /* up to it */
  STRETCH_SEEN,   /* what the timeline shows */
} Stretch;

struct _ElectorExportDialog
{
  AdwWindow parent_instance;

  /* As they were in the beginning. */
  ElectorRun *run;
  ElectorTrace *trace;
  ElectorShowdownShot *shot; /* in place of these two: a showdown is exported */
  ElectorTime time;
  ElectorTime end;
  guint n_events; /* key events in the chosen time span */
  ElectorTime seen_since; /* not before seen_until: nothing is seen */
  ElectorTime seen_until;
  gboolean has_stills; /* The last export was a page past its limits. */
  ElectorAnimation *animation; /* while it is being made */
  guint animation_source;
  guint preview_source;

  /* Template children */
  AdwComboRow *subject;
  GtkStringList *showdown_subjects;
  AdwComboRow *format;
  AdwComboRow *stretch;
  AdwComboRow *sheet;
  AdwExpanderRow *events_row;
  ElectorEventList *events;
  AdwActionRow *all_row;
  GtkSwitch *all;
  GtkScrolledWindow *scrolled;
  GtkWidget *preview_box;
  GtkPicture *preview;
  GtkLabel *problem;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorExportDialog, elector_export_dialog, ADW_TYPE_WINDOW)

/* --- What is wanted --- */

static ElectorExportSubject
get_subject (ElectorExportDialog *self)
{
  ElectorExportSubject first = self->shot != NULL ? ELECTOR_EXPORT_STAGES : ELECTOR_EXPORT_STAGE;

  return MIN (first + adw_combo_row_get_selected (self->subject), ELECTOR_N_EXPORTS - 1);
}

static ElectorExportFormat
get_format (ElectorExportDialog *self)
{
  guint selected = adw_combo_row_get_selected (self->format), n = 0;

  for (ElectorExportFormat format = 0; format < ELECTOR_N_EXPORT_FORMATS; format++)
    if (elector_export_has_format (get_subject (self), format) && n++ == selected)
      return format;
  return ELECTOR_EXPORT_SVG;
}

static void
set_times (ElectorExportDialog *self, ElectorExport *export)
{
  guint stretch = adw_combo_row_get_selected (self->stretch);
  g_autofree char *axis = g_settings_get_string (elector_settings_get (), "diagram-axis");

  export->span_hint = _("Zoom in on the diagram, and export its visible part.");
  export->at = self->time;
  export->choice.hides_messages =
    self->seen_since < self->seen_until && !g_settings_get_boolean (elector_settings_get (), "show-messages");
  export->choice.axis = elector_timeline_find_axis (axis);
  export->until = MAX (stretch == STRETCH_CURSOR ? self->time : self->end, 1);
  if (stretch == STRETCH_SEEN)
    {
      export->since = self->seen_since;
      export->until = self->seen_until;
    }
}

static gboolean
shows_events (ElectorExportDialog *self)
{
  return get_subject (self) == ELECTOR_EXPORT_STRIP || get_subject (self) == ELECTOR_EXPORT_PAGE;
}

/* --- The preview --- */

static void
preview_cb (gpointer user_data)
{
  ElectorExportDialog *self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) png = elector_export_dialog_make_as (GTK_WIDGET (self), ELECTOR_EXPORT_PNG, &error);
  g_autoptr (GdkTexture) texture = png != NULL ? gdk_texture_new_from_bytes (png, &error) : NULL;

  self->preview_source = 0;
  gtk_picture_set_paintable (self->preview, (GdkPaintable *) texture);
  elector_label_tell (self->problem, error != NULL ? error->message : NULL);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "export.copy", texture != NULL);
}

static void
queue_preview (ElectorExportDialog *self, gboolean is_valid)
{
  gboolean is_picture = elector_export_has_format (get_subject (self), ELECTOR_EXPORT_PNG);

  g_clear_handle_id (&self->preview_source, g_source_remove);
  gtk_picture_set_paintable (self->preview, NULL);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "export.copy", FALSE);
  gtk_widget_set_visible (self->preview_box, is_picture);
  if (is_picture && is_valid)
    self->preview_source = g_timeout_add_once (PREVIEW_MSEC, preview_cb, self);
}

static void
copy_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  GdkPaintable *picture = gtk_picture_get_paintable (ELECTOR_EXPORT_DIALOG (widget)->preview);

  gdk_clipboard_set_texture (gtk_widget_get_clipboard (widget), GDK_TEXTURE (picture));
  elector_save_conclude_dialog (GTK_WINDOW (widget), _("Picture copied"), NULL, FALSE);
}

/* --- What can be had --- */

static void
count_events (ElectorExportDialog *self)
{
  g_autoptr (GArray) numbers = elector_event_list_get_checked (self->events);
  gboolean too_many = numbers->len > ELECTOR_HAND_OUT_PAGE_MAX;
  gboolean is_valid = !shows_events (self) || (numbers->len > 0 && !too_many);
  g_autofree char *text = too_many ? g_strdup_printf (_("Choose at most %d"), ELECTOR_HAND_OUT_PAGE_MAX)
                                   : g_strdup_printf (_("%u of %u key events"), numbers->len, self->n_events);

  adw_expander_row_set_subtitle (self->events_row, text);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "export.choose-file", is_valid);
  queue_preview (self, is_valid);
}

static void
add_event (ElectorExportDialog *self, const ElectorBeat *beat, guint number, gboolean chosen)
{
  const ElectorConfig *config = elector_trace_get_config (self->trace);
  g_autofree char *time = elector_config_format_seconds (config, beat->time);

  elector_event_list_add (self->events, number, time, elector_beat_get_sentence (beat, config), chosen);
}

/* Lists the key events of the chosen time span, with the most decisive ones checked. */
static void
list_events (ElectorExportDialog *self)
{
  guint max = get_subject (self) == ELECTOR_EXPORT_STRIP ? ELECTOR_HAND_OUT_STRIP_MAX : ELECTOR_HAND_OUT_PAGE_MAX;
  ElectorExport span = { 0 };
  ElectorHandOut story;
  guint first;

  elector_event_list_clear (self->events);
  if (shows_events (self))
    {
      set_times (self, &span);
      self->n_events = elector_hand_out_find_beats (self->trace, span.since, span.until, &first);
      elector_hand_out_init (&story, elector_run_get_scenario (self->run), self->trace, span.since, span.until, max,
                             NULL);
      for (guint i = 0, next = 0; i < self->n_events; i++)
        {
          gboolean chosen = next < story.n && story.numbers[next] == i + 1;

          next += chosen;
          if (chosen || i < ELECTOR_EVENT_LIST_MAX)
            add_event (self, elector_beats_get (elector_trace_get_beats (self->trace), first + i), i + 1, chosen);
        }
      elector_hand_out_clear (&story);
    }
  count_events (self);
}

static void
format_cb (ElectorExportDialog *self)
{
  adw_action_row_set_subtitle (ADW_ACTION_ROW (self->format), _(elector_export_formats[get_format (self)].about));
}

static void
drop_animation (ElectorExportDialog *self)
{
  g_clear_handle_id (&self->animation_source, g_source_remove);
  g_clear_pointer (&self->animation, elector_animation_free);
}

/* Another choice cancels the animation that is being made. */
static void
reset (ElectorExportDialog *self)
{
  drop_animation (self);
  list_events (self);
  format_cb (self);
}

static void
subject_cb (ElectorExportDialog *self)
{
  ElectorExportSubject subject = get_subject (self);
  g_autoptr (GtkStringList) list = gtk_string_list_new (NULL);

  for (guint i = 0; i < ELECTOR_N_EXPORT_FORMATS; i++)
    if (elector_export_has_format (subject, i))
      gtk_string_list_append (list, _(elector_export_formats[i].name));
  adw_combo_row_set_model (self->format, G_LIST_MODEL (list));
  gtk_widget_set_visible (GTK_WIDGET (self->stretch), /* the others are of one moment */
                          subject != ELECTOR_EXPORT_STAGE && subject != ELECTOR_EXPORT_STAGES
                          && subject != ELECTOR_EXPORT_MEASURES);
  gtk_widget_set_visible (GTK_WIDGET (self->all_row),
                          subject == ELECTOR_EXPORT_SEQUENCE || subject == ELECTOR_EXPORT_LOG);
  gtk_widget_set_visible (GTK_WIDGET (self->sheet), subject == ELECTOR_EXPORT_STRIP);
  gtk_widget_set_visible (GTK_WIDGET (self->events_row), shows_events (self));
  reset (self);
}

/* --- Writing it --- */

/* The dialog's ElectorConvert. */
GBytes *
elector_export_dialog_make_as (GtkWidget *widget, ElectorExportFormat format, GError **error)
{
  ElectorExportDialog *self = ELECTOR_EXPORT_DIALOG (widget);
  g_autoptr (GArray) events = elector_event_list_get_checked (self->events);
  ElectorExport export = { .run = self->run, .trace = self->trace, .shot = self->shot,
                           .subject = get_subject (self), .format = format,
                           .all = gtk_switch_get_active (self->all),
                           .sheet = adw_combo_row_get_selected (self->sheet), .events = events,
                           .has_stills = &self->has_stills };

  self->has_stills = FALSE;
  set_times (self, &export);
  return elector_export_has_format (export.subject, format) ? elector_export_make (&export, error) : NULL;
}

/* Returns what is chosen, as a file. Errors: G_IO_ERROR. */
GBytes *
elector_export_dialog_make (ElectorExportDialog *self, GError **error)
{
  return elector_export_dialog_make_as (GTK_WIDGET (self), get_format (self), error);
}

static void
saved_cb (GtkWidget *dialog, const char *text, const GError *error)
{
  elector_save_conclude_dialog (GTK_WINDOW (dialog), text, error, ELECTOR_EXPORT_DIALOG (dialog)->has_stills);
}

/* Asks where to save content, or reports the error. */
static void
offer (ElectorExportDialog *self, GBytes *content, const GError *error)
{
  g_autofree char *name = g_strdup_printf ("election-%s.%s", elector_export_subjects[get_subject (self)],
                                           elector_export_formats[get_format (self)].extension);

  if (error == NULL)
    elector_save_convertible (GTK_WIDGET (self), content, _("Export"), name, elector_export_dialog_make_as, saved_cb);
  else
    saved_cb (GTK_WIDGET (self), error->message, error);
}

static gboolean
make_frame_cb (gpointer user_data)
{
  ElectorExportDialog *self = user_data;
  guint percent = elector_animation_get_percent (self->animation);
  g_autofree char *progress = g_strdup_printf (_("Exporting… %u %%"), percent);
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) content = NULL;

  adw_action_row_set_subtitle (ADW_ACTION_ROW (self->format), progress);
  if (elector_animation_step (self->animation))
    return G_SOURCE_CONTINUE;
  content = elector_animation_finish (self->animation, &error);
  reset (self);
  offer (self, content, error);
  return G_SOURCE_REMOVE;
}

static void
choose_file_action (GtkWidget *widget, const char *action_name, GVariant *parameter)
{
  ElectorExportDialog *self = ELECTOR_EXPORT_DIALOG (widget);
  ElectorExport export = { .run = self->run, .trace = self->trace };
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) content = NULL;

  set_times (self, &export);
  if (get_subject (self) == ELECTOR_EXPORT_ANIMATION)
    self->animation = elector_animation_new (&export, &error);
  else
    content = elector_export_dialog_make (self, &error);
  if (self->animation == NULL)
    {
      offer (self, content, error);
      return;
    }
  /* At a lower priority, a run that plays on a slow machine would leave it no time. */
  self->animation_source = g_idle_add_full (GDK_PRIORITY_REDRAW, make_frame_cb, self, NULL);
  gtk_widget_action_set_enabled (widget, "export.choose-file", FALSE);
}

/* --- The window --- */

static void
elector_export_dialog_unrealize (GtkWidget *widget)
{
  drop_animation (ELECTOR_EXPORT_DIALOG (widget));
  g_clear_handle_id (&ELECTOR_EXPORT_DIALOG (widget)->preview_source, g_source_remove);
  GTK_WIDGET_CLASS (elector_export_dialog_parent_class)->unrealize (widget);
}

static void
elector_export_dialog_dispose (GObject *object)
{
  ElectorExportDialog *self = ELECTOR_EXPORT_DIALOG (object);

  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_EXPORT_DIALOG);
  g_clear_handle_id (&self->preview_source, g_source_remove);
  g_clear_object (&self->run);
  g_clear_object (&self->trace);
  g_clear_pointer (&self->shot, elector_showdown_shot_free);
  G_OBJECT_CLASS (elector_export_dialog_parent_class)->dispose (object);
}

static void
elector_export_dialog_class_init (ElectorExportDialogClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_export_dialog_dispose;
  widget_class->unrealize = elector_export_dialog_unrealize;
  gtk_widget_class_install_action (widget_class, "export.choose-file", NULL, choose_file_action);
  gtk_widget_class_install_action (widget_class, "export.copy", NULL, copy_action);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close", NULL);
  g_type_ensure (ELECTOR_TYPE_EVENT_LIST);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-export-dialog.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorExportDialog, subject, showdown_subjects, format, stretch, sheet,
                         events_row, events, all_row, all, scrolled, preview_box, preview, problem);
  ELECTOR_BIND_CALLBACKS (widget_class, subject_cb, format_cb, reset, count_events);
}

static void
present (ElectorExportDialog *self)
{
  GtkWidget *parent = GTK_WIDGET (gtk_window_get_transient_for (GTK_WINDOW (self)));

  gtk_scrolled_window_set_max_content_height (self->scrolled, MAX (gtk_widget_get_height (parent) - HEADER_HEIGHT, MIN_HEIGHT));
  if (self->seen_since >= self->seen_until)
    gtk_string_list_remove (GTK_STRING_LIST (adw_combo_row_get_model (self->stretch)), STRETCH_SEEN);
  /* A simulation is computed ahead of the cursor, and the user has not seen that part. */
  if (self->time > 0 && (self->run == NULL || !elector_run_is_recorded (self->run)))
    adw_combo_row_set_selected (self->stretch, STRETCH_CURSOR);
  if (self->seen_since < self->seen_until)
    adw_combo_row_set_selected (self->stretch, STRETCH_SEEN);
  if (self->shot != NULL)
    adw_combo_row_set_model (self->subject, G_LIST_MODEL (self->showdown_subjects));
  subject_cb (self);
  gtk_widget_grab_focus (GTK_WIDGET (self->subject));
  elector_dialog_fit (GTK_WINDOW (self), gtk_window_get_transient_for (GTK_WINDOW (self)));
  gtk_window_present (GTK_WINDOW (self));
}

/* Opens the window over parent's. since and until: what a timeline shows of the run; equal if there is none.
 * Borrowed. */
ElectorExportDialog *
elector_export_dialog_present (GtkWindow *parent, ElectorSimulation *simulation, ElectorExportSubject subject,
                               ElectorTime since, ElectorTime until)
{
  ElectorExportDialog *self = g_object_new (ELECTOR_TYPE_EXPORT_DIALOG, "transient-for", parent, NULL);

  self->run = g_object_ref (elector_simulation_get_run (simulation));
  self->trace = g_object_ref (elector_simulation_get_trace (simulation));
  self->time = elector_simulation_get_time (simulation);
  self->end = elector_trace_get_end (self->trace)->time;
  self->seen_since = MAX (since, 0);
  self->seen_until = MIN (until, self->end);
  adw_combo_row_set_selected (self->subject, subject);
  present (self);
  return self;
}

/* The same for a showdown, as it is now. Borrowed. */
ElectorExportDialog *
elector_export_dialog_present_showdown (GtkWindow *parent, ElectorShowdown *showdown)
{
  ElectorExportDialog *self = g_object_new (ELECTOR_TYPE_EXPORT_DIALOG, "transient-for", parent, NULL);

  self->shot = elector_showdown_shot_new (showdown);
  self->time = self->shot->time;
  self->end = self->shot->end;
  present (self);
  return self;
}
