/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-setting-row.h"

#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"

#include <math.h>

/* A slider that is moved by keys applies its value after so many milliseconds without a move. */
#define DEBOUNCE_MSEC 400

/* The shares of the width. They are fixed, so that no text moves a slider under the pointer. */
#define TITLE_COLUMNS 7
#define SLIDER_COLUMNS 8
#define FIELD_COLUMNS 5

struct _ElectorSettingRow
{
  GtkBox parent_instance;

  const ElectorSettingFuncs *funcs;
  gpointer owner;
  guint id;
  GArray *steps;  /* or NULL */
  char *shown;    /* the text of the present value */
  gint64 value;   /* and its number */
  int position;   /* the step at which the slider is */
  guint debounce; /* a timer */
  gboolean is_pressed;
  gboolean is_moved; /* The slider's value has only been previewed. */
  gboolean is_typed; /* The text has been neither applied nor refused. */
  gboolean is_updating;

  GtkLabel *title;
  GtkRange *slider; /* or NULL */
  GtkEditable *field;
  GtkLabel *reason;
};

G_DEFINE_FINAL_TYPE (ElectorSettingRow, elector_setting_row, GTK_TYPE_BOX)

/* The one row that shows a refusal, or NULL. It is a weak pointer. */
static ElectorSettingRow *refusing;

/* --- Showing --- */

static gint64
get_step (ElectorSettingRow *self, int position)
{
  return g_array_index (self->steps, gint64, position);
}

static void
fill (ElectorSettingRow *self, const char *text, int position)
{
  self->is_updating = TRUE;
  self->position = position;
  if (!g_str_equal (text, gtk_editable_get_text (self->field)))
    gtk_editable_set_text (self->field, text);
  elector_widget_set_valid (self->field, TRUE);
  if (self->slider != NULL)
    {
      gtk_range_set_value (self->slider, position);
      gtk_accessible_update_property (GTK_ACCESSIBLE (self->slider), GTK_ACCESSIBLE_PROPERTY_VALUE_TEXT, text, -1);
      elector_speech_describe (self->slider, text); /* With GTK 4.8, Orca reads only the position. */
    }
  self->is_updating = self->is_typed = FALSE;
}

static void
fill_present (ElectorSettingRow *self)
{
  int nearest = 0;

  for (int i = 1; self->steps != NULL && i < (int) self->steps->len; i++)
    if (llabs (get_step (self, i) - self->value) < llabs (get_step (self, nearest) - self->value))
      nearest = i;
  fill (self, self->shown, nearest);
}

static void
show_reason (ElectorSettingRow *self, const GError *error)
{
  const char *text = error != NULL ? error->message : NULL;

  if (text != NULL && !g_str_equal (text, gtk_label_get_text (self->reason)))
    elector_speech_say (self, text);
  elector_label_tell (self->reason, text);
  if (text != NULL || refusing == self)
    g_set_weak_pointer (&refusing, text != NULL ? self : NULL);
}

/* A row that the user has taken up again keeps its text and its slider. */
void
elector_setting_row_dismiss_refusal (void)
{
  if (refusing != NULL && (refusing->is_moved || refusing->is_typed))
    show_reason (refusing, NULL);
  else if (refusing != NULL)
    elector_setting_row_reset (refusing);
}

void
elector_setting_row_show (ElectorSettingRow *self, const char *text, gint64 value)
{
  if (g_str_equal (text, self->shown) && value == self->value)
    return;
  g_free (self->shown);
  self->shown = g_strdup (text);
  self->value = value;
  if (!self->is_moved)
    elector_setting_row_reset (self);
}

void
elector_setting_row_reset (ElectorSettingRow *self)
{
  g_clear_handle_id (&self->debounce, g_source_remove);
  self->is_moved = FALSE;
  show_reason (self, NULL);
  fill_present (self);
}

/* --- Changing --- */

static gboolean
change (ElectorSettingRow *self, const char *text, gboolean is_final, GError **error)
{
  if (refusing != self)
    elector_setting_row_dismiss_refusal ();
  return self->funcs->change (self->owner, self->id, text, is_final, error);
}

/* The limit that has stopped a slider stays in view. */
static void
apply (ElectorSettingRow *self)
{
  g_autoptr (ElectorSettingRow) kept = g_object_ref (self); /* The owner may replace its rows. */
  g_autofree char *text = g_strdup (gtk_editable_get_text (self->field));
  g_autoptr (GError) error = NULL;

  g_clear_handle_id (&self->debounce, g_source_remove);
  self->is_typed = FALSE;
  if ((!self->is_moved && g_str_equal (text, self->shown)) || change (self, text, TRUE, &error))
    fill_present (kept);
  else
    elector_widget_set_valid (self->field, FALSE);
  elector_css_class_set (self->reason, "error", error != NULL);
  if (error != NULL || !self->is_moved)
    show_reason (self, error);
  self->is_moved = FALSE;
}

static void
apply_pending (ElectorSettingRow *self)
{
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));

  if ((self->is_moved || self->is_typed) && !self->is_pressed && root != NULL
      && gtk_widget_get_visible (GTK_WIDGET (root)))
    apply (self);
}

static void
debounce_cb (gpointer user_data)
{
  ElectorSettingRow *self = user_data;

  self->debounce = 0;
  apply_pending (self);
}

static void
release (ElectorSettingRow *self)
{
  self->is_pressed = FALSE;
  apply_pending (self);
}

/* A refused position falls back on the nearest one that is accepted. */
static void
moved_cb (ElectorSettingRow *self)
{
  int position = (int) lround (gtk_range_get_value (self->slider));
  g_autofree char *text = NULL;
  g_autoptr (GError) limit = NULL;

  if (self->is_updating || position == self->position)
    return;
  text = g_strdup (self->is_moved ? gtk_editable_get_text (self->field) : self->shown);
  self->is_moved = TRUE;
  for (; position != self->position; position += position < self->position ? 1 : -1)
    {
      g_autofree char *tried = self->funcs->format (self->owner, self->id, get_step (self, position));

      if (change (self, tried, FALSE, limit == NULL ? &limit : NULL))
        {
          g_free (text);
          text = g_steal_pointer (&tried);
          break;
        }
    }
  fill (self, text, position);
  elector_speech_say (self, text);
  gtk_widget_remove_css_class (GTK_WIDGET (self->reason), "error");
  show_reason (self, limit);
  g_clear_handle_id (&self->debounce, g_source_remove);
  self->debounce = g_timeout_add_once (DEBOUNCE_MSEC, debounce_cb, self);
}

/* GtkRange has no signal for the end of a drag. */
static gboolean
event_cb (ElectorSettingRow *self, GdkEvent *event)
{
  GdkEventType type = event != NULL ? gdk_event_get_event_type (event) : GDK_DELETE;

  if (type == GDK_BUTTON_PRESS || type == GDK_TOUCH_BEGIN)
    self->is_pressed = TRUE;
  else if (type == GDK_BUTTON_RELEASE || type == GDK_TOUCH_END || type == GDK_TOUCH_CANCEL || type == GDK_GRAB_BROKEN)
    release (self);
  return GDK_EVENT_PROPAGATE;
}

static void
typed_cb (ElectorSettingRow *self)
{
  if (self->is_updating)
    return;
  self->is_typed = TRUE;
  g_clear_handle_id (&self->debounce, g_source_remove);
  elector_widget_set_valid (self->field, TRUE);
}

/* --- The widget --- */

static void
elector_setting_row_finalize (GObject *object)
{
  ElectorSettingRow *self = ELECTOR_SETTING_ROW (object);

  g_clear_handle_id (&self->debounce, g_source_remove);
  g_clear_pointer (&self->steps, g_array_unref);
  g_free (self->shown);
  G_OBJECT_CLASS (elector_setting_row_parent_class)->finalize (object);
}

static void
elector_setting_row_class_init (ElectorSettingRowClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_setting_row_finalize;
}

static void
elector_setting_row_init (ElectorSettingRow *self)
{
  GtkEventController *focus = gtk_event_controller_focus_new ();

  self->shown = g_strdup ("");
  self->title = GTK_LABEL (elector_label_new (NULL, NULL));
  self->reason = GTK_LABEL (elector_label_new (NULL, "caption"));
  self->field =
      g_object_new (GTK_TYPE_ENTRY, "width-chars", 3, "max-width-chars", 11, "valign", GTK_ALIGN_CENTER, NULL);
  gtk_label_set_max_width_chars (self->title, 1);
  gtk_label_set_mnemonic_widget (self->title, GTK_WIDGET (self->field));
  gtk_label_set_max_width_chars (self->reason, 1);
  gtk_widget_set_visible (GTK_WIDGET (self->reason), FALSE);
  gtk_widget_add_css_class (GTK_WIDGET (self), "setting-row");
  gtk_widget_add_controller (GTK_WIDGET (self->field), focus);
  g_signal_connect_swapped (focus, "leave", G_CALLBACK (apply_pending), self);
  g_signal_connect_swapped (self->field, "changed", G_CALLBACK (typed_cb), self);
  g_signal_connect_swapped (self->field, "activate", G_CALLBACK (apply), self);
  g_signal_connect (self, "unmap", G_CALLBACK (release), NULL);
}

static GtkWidget *
make_slider (ElectorSettingRow *self)
{
  GtkEventController *events = gtk_event_controller_legacy_new ();

  self->slider = GTK_RANGE (gtk_scale_new_with_range (GTK_ORIENTATION_HORIZONTAL, 0, 1, 1));
  gtk_range_set_increments (self->slider, 1, 4);
  gtk_range_set_round_digits (self->slider, 0);
  elector_wheel_ignore (self->slider);
  gtk_editable_set_alignment (self->field, 1);
  gtk_event_controller_set_propagation_phase (events, GTK_PHASE_CAPTURE);
  gtk_widget_add_controller (GTK_WIDGET (self->slider), events);
  g_signal_connect_swapped (events, "event", G_CALLBACK (event_cb), self);
  g_signal_connect_swapped (self->slider, "value-changed", G_CALLBACK (moved_cb), self);
  return GTK_WIDGET (self->slider);
}

ElectorSettingRow *
elector_setting_row_new (const ElectorSettingFuncs *funcs, gpointer owner, guint id)
{
  ElectorSettingRow *self = g_object_new (ELECTOR_TYPE_SETTING_ROW, "orientation", GTK_ORIENTATION_VERTICAL, NULL);
  GtkGrid *grid = g_object_new (GTK_TYPE_GRID, "column-homogeneous", TRUE, NULL);
  int slider = funcs->format != NULL ? SLIDER_COLUMNS : 0;

  self->funcs = funcs;
  self->owner = owner;
  self->id = id;
  gtk_grid_attach (grid, GTK_WIDGET (self->title), 0, 0, TITLE_COLUMNS, 1);
  if (slider > 0)
    gtk_grid_attach (grid, make_slider (self), TITLE_COLUMNS, 0, slider, 1);
  gtk_grid_attach (grid, GTK_WIDGET (self->field), TITLE_COLUMNS + slider, 0, FIELD_COLUMNS + SLIDER_COLUMNS - slider,
                   1);
  gtk_box_append (GTK_BOX (self), GTK_WIDGET (grid));
  gtk_box_append (GTK_BOX (self), GTK_WIDGET (self->reason));
  return self;
}

void
elector_setting_row_set_title (ElectorSettingRow *self, const char *title, const char *name)
{
  if (g_str_equal (title, gtk_label_get_text (self->title)))
    return;
  gtk_label_set_text (self->title, title);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->field), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  if (self->slider != NULL)
    gtk_accessible_update_property (GTK_ACCESSIBLE (self->slider), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
}

void
elector_setting_row_stack (ElectorSettingRow *self)
{
  GtkLayoutManager *grid = gtk_widget_get_layout_manager (gtk_widget_get_first_child (GTK_WIDGET (self)));

  g_object_set (gtk_layout_manager_get_layout_child (grid, GTK_WIDGET (self->title)), "row", -1, "column-span",
                TITLE_COLUMNS + SLIDER_COLUMNS + FIELD_COLUMNS, NULL);
  g_object_set (gtk_layout_manager_get_layout_child (grid, GTK_WIDGET (self->slider)), "column", 0, "column-span",
                TITLE_COLUMNS + SLIDER_COLUMNS, NULL);
}

/* The slider has no tooltip, which would cover the rows below it during a drag. */
void
elector_setting_row_set_help (ElectorSettingRow *self, const char *help, const char *placeholder)
{
  gtk_widget_set_tooltip_text (GTK_WIDGET (self->title), help);
  g_object_set (self->field, "tooltip-text", help, "placeholder-text", placeholder, NULL);
}

void
elector_setting_row_set_steps (ElectorSettingRow *self, GArray *steps)
{
  g_clear_pointer (&self->steps, g_array_unref);
  self->steps = steps;
  self->is_updating = TRUE;
  gtk_range_set_range (self->slider, 0, steps->len - 1);
  self->is_updating = FALSE;
  if (!self->is_moved && !self->is_typed)
    fill_present (self);
}
