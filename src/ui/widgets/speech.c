/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "speech.h"

#include "helpers.h"
#include "ui/compat.h"

#include <string.h>

/* A screen reader interrupts itself when the focus moves, and reads the new widget. A message waits until that is over.
 */
#define DELAY_MSEC 60
#define FOCUS_DELAY_MSEC 1200

#define WAITS_KEY "pause-at-key-events"
#define VOICE_KEY "elector-voice"

enum
{
  PROP_ACTIVE = 1,
  PROP_WAITS,
};

struct _ElectorSpeech
{
  GObject parent_instance;

  GDBusProxy *status; /* or NULL */
  gboolean is_known;  /* the desktop has answered, or cannot be asked */
  gboolean is_active;
};

G_DEFINE_FINAL_TYPE (ElectorSpeech, elector_speech, G_TYPE_OBJECT)

/* --- Whether a screen reader runs --- */

static void
status_changed_cb (ElectorSpeech *self)
{
  g_autoptr (GVariant) value =
      self->status != NULL ? g_dbus_proxy_get_cached_property (self->status, "ScreenReaderEnabled") : NULL;
  gboolean is_active =
      value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN) && g_variant_get_boolean (value);

  if (self->is_known && self->is_active == is_active)
    return;
  self->is_known = TRUE;
  self->is_active = is_active;
  g_object_notify (G_OBJECT (self), "active");
  g_object_notify (G_OBJECT (self), "waits");
}

static void
status_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ElectorSpeech *self = user_data;

  /* Without a session bus there is no screen reader, which is no error. */
  self->status = g_dbus_proxy_new_for_bus_finish (result, NULL);
  if (self->status != NULL)
    {
      g_signal_connect_swapped (self->status, "g-properties-changed", G_CALLBACK (status_changed_cb), self);
      g_signal_connect_swapped (self->status, "notify::g-name-owner", G_CALLBACK (status_changed_cb), self);
    }
  status_changed_cb (self);
}

static void
waits_changed_cb (GObject *self)
{
  g_object_notify (self, "waits");
}

static void
elector_speech_get_property (GObject *object, guint id, GValue *value, GParamSpec *pspec)
{
  g_value_set_boolean (value, id == PROP_ACTIVE ? elector_speech_is_active () : elector_speech_waits ());
}

static void
elector_speech_set_property (GObject *object, guint id, const GValue *value, GParamSpec *pspec)
{
  g_settings_set (elector_settings_get (), WAITS_KEY, "mb", TRUE, g_value_get_boolean (value));
}

static void
elector_speech_class_init (ElectorSpeechClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);

  object_class->get_property = elector_speech_get_property;
  object_class->set_property = elector_speech_set_property;
  g_object_class_install_property (
      object_class, PROP_ACTIVE,
      g_param_spec_boolean ("active", NULL, NULL, FALSE, G_PARAM_READABLE | G_PARAM_STATIC_STRINGS));
  g_object_class_install_property (
      object_class, PROP_WAITS,
      g_param_spec_boolean ("waits", NULL, NULL, FALSE, G_PARAM_READWRITE | G_PARAM_STATIC_STRINGS));
  g_signal_new ("said", ELECTOR_TYPE_SPEECH, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
}

static void
elector_speech_init (ElectorSpeech *self)
{
  g_signal_connect_swapped (elector_settings_get (), "changed::" WAITS_KEY, G_CALLBACK (waits_changed_cb), self);
  g_dbus_proxy_new_for_bus (G_BUS_TYPE_SESSION, G_DBUS_PROXY_FLAGS_DO_NOT_AUTO_START, NULL, "org.a11y.Bus",
                            "/org/a11y/bus", "org.a11y.Status", NULL, status_cb, self);
}

ElectorSpeech *
elector_speech_get (void)
{
  static ElectorSpeech *speech;

  if (speech == NULL)
    speech = g_object_new (ELECTOR_TYPE_SPEECH, NULL);
  return speech;
}

gboolean
elector_speech_is_active (void)
{
  return elector_speech_get ()->is_active;
}

gboolean
elector_speech_may_be_active (void)
{
  return !elector_speech_get ()->is_known || elector_speech_is_active ();
}

gboolean
elector_speech_waits (void)
{
  gboolean is_chosen = FALSE;
  gboolean waits = FALSE;

  g_settings_get (elector_settings_get (), WAITS_KEY, "mb", &is_chosen, &waits);
  return is_chosen ? waits : elector_speech_is_active ();
}

/* --- Messages --- */

/* What is being said in one window. */
typedef struct
{
  GtkWindow *window;
  GString *pending;
  guint timer;
  gint64 focus_time; /* when the focus last moved */
  char *name;        /* of the focus widget, as last seen */
  GtkWidget *lender; /* weak: the focus widget, if its own description is set aside */
  char *description; /* that description, or NULL */
  char *message;     /* what stands in for it, or NULL */
} Voice;

static void
set_description (GtkWidget *widget, const char *text)
{
  if (text != NULL)
    gtk_accessible_update_property (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, text, -1);
  else
    gtk_accessible_reset_property (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION);
}

static void
voice_free (gpointer data)
{
  Voice *self = data;

  g_clear_handle_id (&self->timer, g_source_remove);
  g_clear_weak_pointer (&self->lender);
  g_string_free (self->pending, TRUE);
  g_free (self->description);
  g_free (self->message);
  g_free (self->name);
  g_free (self);
}

/* Sets the description of a widget aside. It is read again if other code has changed it since the last message. */
static void
borrow (Voice *self, GtkWidget *widget)
{
  g_autofree char *current = elector_compat_get_text (widget, GTK_ACCESSIBLE_PROPERTY_DESCRIPTION);

  if (!g_set_weak_pointer (&self->lender, widget) && g_strcmp0 (current, self->message) == 0)
    return;
  g_free (self->description);
  self->description = g_strdup (current);
  g_free (self->message);
  self->message = g_steal_pointer (&current);
}

static void
give_back (Voice *self)
{
  if (self->lender == NULL)
    return;
  borrow (self, self->lender);
  set_description (self->lender, self->description);
  g_clear_weak_pointer (&self->lender);
}

static void
deliver (Voice *self, const char *text)
{
  GtkWidget *focus = gtk_window_get_focus (self->window);
  gboolean is_repeated = FALSE;

  if (elector_compat_announce (GTK_ACCESSIBLE (self->window), text))
    return;
  borrow (self, focus != NULL ? focus : GTK_WIDGET (self->window));
  /* Only a change is spoken. */
  is_repeated = g_strcmp0 (text, self->message) == 0;
  g_free (self->message);
  self->message = g_strconcat (text, is_repeated ? " " : "", NULL);
  set_description (self->lender, self->message);
}

/* Orca 48 treats a new name of the focus widget like a move of the focus: it takes the description that it finds then
 * for known, and does not speak it. */
static void
note_name (Voice *self)
{
  GtkWidget *focus = gtk_window_get_focus (self->window);
  g_autofree char *name = focus != NULL ? elector_compat_get_text (focus, GTK_ACCESSIBLE_PROPERTY_LABEL) : NULL;

  if (g_strcmp0 (name, self->name) == 0)
    return;
  self->focus_time = g_get_monotonic_time ();
  g_free (self->name);
  self->name = g_steal_pointer (&name);
}

static gboolean
timer_cb (gpointer user_data)
{
  Voice *self = user_data;
  g_autofree char *text = NULL;

  note_name (self);
  if (g_get_monotonic_time () - self->focus_time < FOCUS_DELAY_MSEC * G_TIME_SPAN_MILLISECOND)
    return G_SOURCE_CONTINUE;
  self->timer = 0;
  text = g_strdup (self->pending->str);
  g_string_truncate (self->pending, 0);
  if (gtk_widget_get_mapped (GTK_WIDGET (self->window)))
    {
      deliver (self, text);
      g_signal_emit_by_name (elector_speech_get (), "said", text);
    }
  return G_SOURCE_REMOVE;
}

static void
focus_cb (Voice *self)
{
  if (self->lender != NULL && self->lender == gtk_window_get_focus (self->window))
    return;
  self->focus_time = g_get_monotonic_time ();
  note_name (self);
  give_back (self);
}

/* Returns NULL if the widget is in no window. */
static Voice *
get_voice (gpointer widget)
{
  GtkRoot *root = gtk_widget_get_root (widget);
  Voice *self = NULL;

  if (!GTK_IS_WINDOW (root))
    return NULL;
  self = g_object_get_data (G_OBJECT (root), VOICE_KEY);
  if (self != NULL)
    return self;
  self = g_new0 (Voice, 1);
  *self =
      (Voice) { .window = GTK_WINDOW (root), .pending = g_string_new (NULL), .focus_time = g_get_monotonic_time () };
  g_object_set_data_full (G_OBJECT (root), VOICE_KEY, self, voice_free);
  g_signal_connect_swapped (root, "notify::focus-widget", G_CALLBACK (focus_cb), self);
  return self;
}

void
elector_speech_append (GString *text, const char *part)
{
  if (part == NULL || *part == '\0')
    return;
  if (text->len > 0)
    g_string_append (text, strchr (".?!:", text->str[text->len - 1]) != NULL ? " " : ". ");
  g_string_append (text, part);
  g_strdelimit (text->str, "\n", ' ');
}

void
elector_speech_say (gpointer widget, const char *text)
{
  Voice *self = text != NULL && *text != '\0' ? get_voice (widget) : NULL;

  if (self == NULL || g_str_has_suffix (self->pending->str, text))
    return;
  elector_speech_append (self->pending, text);
  if (self->timer == 0)
    self->timer = g_timeout_add (DELAY_MSEC, timer_cb, self);
}

void
elector_speech_describe (gpointer widget, const char *description)
{
  Voice *self = gtk_widget_is_focus (widget) ? get_voice (widget) : NULL;

  if (self == NULL)
    {
      set_description (widget, description);
      return;
    }
  borrow (self, widget);
  g_free (self->description);
  self->description = g_strdup (description);
}
