/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "speech.h"

#include "helpers.h"
#include "ui/widgets/compat.h"

#include <string.h>

/* A screen reader interrupts itself when the focus moves, and reads the new widget. A message waits until that is over.
 */
#define DELAY_MSEC 60
#define FOCUS_DELAY_MSEC 1200

/* How long a message waits for a screen reader that does not answer. */
#define PING_MSEC 10000

#define FORCE_KEY "force-screen-reader-mode"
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

  GDBusProxy *status;   /* on the session bus, or NULL */
  GDBusProxy *registry; /* on the accessibility bus, or NULL */
  gboolean is_connecting;
  gboolean is_known; /* the desktop has answered, or cannot be asked */
  gboolean is_active;
  gboolean is_found;   /* a screen reader runs */
  gboolean is_ignored; /* the user has left the mode since it was found */

  char *reader; /* the screen reader's name on the accessibility bus, or NULL */
  gboolean hears_announcements;
  guint n_pings;      /* that it has yet to answer */
  gint64 answer_time; /* of the last ping */
};

G_DEFINE_FINAL_TYPE (ElectorSpeech, elector_speech, G_TYPE_OBJECT)

/* --- Whether a screen reader runs --- */

/* The registry of the accessibility bus knows which events each client listens to. A client that listens to
 * announcements or to new descriptions presents text to the user, so it is a screen reader. The property IsEnabled
 * would not do: any listener sets it, such as a magnifier, and before at-spi2-core 2.61 nothing resets it.
 * ScreenReaderEnabled counts as well, where it still exists, because a sandbox may hide the registry. */

static void
update_active (ElectorSpeech *self)
{
  g_autoptr (GVariant) value =
      self->status != NULL ? g_dbus_proxy_get_cached_property (self->status, "ScreenReaderEnabled") : NULL;
  gboolean is_found =
      self->reader != NULL
      || (value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN) && g_variant_get_boolean (value));
  gboolean is_active = (is_found && !self->is_ignored) || g_settings_get_boolean (elector_settings_get (), FORCE_KEY);

  if (self->is_active == is_active && self->is_found == is_found && (self->is_known || self->is_connecting))
    return;
  self->is_known |= !self->is_connecting;
  self->is_found = is_found;
  self->is_ignored &= is_found;
  self->is_active = is_active;
  g_object_notify (G_OBJECT (self), "active");
  g_object_notify (G_OBJECT (self), "waits");
}

/* Any step of connecting may fail, which only means that no screen reader is found. */
static void
end_connecting (ElectorSpeech *self)
{
  self->is_connecting = FALSE;
  update_active (self);
}

static void
listeners_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ElectorSpeech *self = user_data;
  g_autoptr (GVariant) reply = g_dbus_proxy_call_finish (G_DBUS_PROXY (source), result, NULL);
  g_autoptr (GVariantIter) listeners = NULL;
  const char *client = NULL;
  const char *event = NULL;

  g_clear_pointer (&self->reader, g_free);
  self->hears_announcements = FALSE;
  if (reply != NULL && g_variant_is_of_type (reply, G_VARIANT_TYPE ("(a(ss))")))
    g_variant_get (reply, "(a(ss))", &listeners);
  while (listeners != NULL && g_variant_iter_next (listeners, "(&s&s)", &client, &event))
    {
      gboolean is_announcement = g_str_has_prefix (event, "Object:Announcement");

      self->hears_announcements |= is_announcement;
      if (self->reader == NULL && g_dbus_is_name (client)
          && (is_announcement || g_str_equal (event, "Object:PropertyChange:AccessibleDescription")))
        self->reader = g_strdup (client);
    }
  end_connecting (self);
}

static void
ask_for_listeners (ElectorSpeech *self)
{
  g_dbus_proxy_call (self->registry, "GetRegisteredEvents", NULL, G_DBUS_CALL_FLAGS_NO_AUTO_START, -1, NULL,
                     listeners_cb, self);
}

static void
registry_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ElectorSpeech *self = user_data;

  self->registry = g_dbus_proxy_new_finish (result, NULL);
  if (self->registry == NULL)
    {
      end_connecting (self);
      return;
    }
  g_signal_connect_swapped (self->registry, "g-signal", G_CALLBACK (ask_for_listeners), self);
  g_signal_connect_swapped (self->registry, "notify::g-name-owner", G_CALLBACK (ask_for_listeners), self);
  ask_for_listeners (self);
}

static void
connection_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GDBusConnection) bus = g_dbus_connection_new_for_address_finish (result, NULL);

  if (bus == NULL)
    end_connecting (user_data);
  else
    g_dbus_proxy_new (bus, G_DBUS_PROXY_FLAGS_DO_NOT_AUTO_START | G_DBUS_PROXY_FLAGS_DO_NOT_LOAD_PROPERTIES, NULL,
                      "org.a11y.atspi.Registry", "/org/a11y/atspi/registry", "org.a11y.atspi.Registry", NULL,
                      registry_cb, user_data);
}

static void
connect_to_address (ElectorSpeech *self, const char *address)
{
  g_dbus_connection_new_for_address (
      address, G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION, NULL,
      NULL, connection_cb, self);
}

static void
address_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GVariant) reply = g_dbus_proxy_call_finish (G_DBUS_PROXY (source), result, NULL);
  const char *address = NULL;

  if (reply == NULL || !g_variant_is_of_type (reply, G_VARIANT_TYPE ("(s)")))
    {
      end_connecting (user_data);
      return;
    }
  g_variant_get (reply, "(&s)", &address);
  connect_to_address (user_data, address);
}

/* Finds the accessibility bus as GTK does, but does not start it. */
static void
connect_to_registry (ElectorSpeech *self)
{
  const char *address = g_getenv ("AT_SPI_BUS_ADDRESS");

  if (self->registry != NULL || self->is_connecting)
    return;
  self->is_connecting = TRUE;
  if (address != NULL && *address != '\0')
    connect_to_address (self, address);
  else if (self->status != NULL)
    g_dbus_proxy_call (self->status, "org.a11y.Bus.GetAddress", NULL, G_DBUS_CALL_FLAGS_NO_AUTO_START, -1, NULL,
                       address_cb, self);
  else
    end_connecting (self);
}

static void
status_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ElectorSpeech *self = user_data;

  self->status = g_dbus_proxy_new_for_bus_finish (result, NULL);
  if (self->status != NULL)
    {
      g_signal_connect_swapped (self->status, "g-properties-changed", G_CALLBACK (update_active), self);
      g_signal_connect_swapped (self->status, "notify::g-name-owner", G_CALLBACK (connect_to_registry), self);
      g_signal_connect_swapped (self->status, "notify::g-name-owner", G_CALLBACK (update_active), self);
    }
  self->is_connecting = FALSE;
  connect_to_registry (self);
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
  g_signal_connect_swapped (elector_settings_get (), "changed::" FORCE_KEY, G_CALLBACK (update_active), self);
  self->is_active = g_settings_get_boolean (elector_settings_get (), FORCE_KEY);
  self->is_connecting = TRUE;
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
  return !elector_speech_get ()->is_known || elector_speech_get ()->is_found || elector_speech_is_active ();
}

void
elector_speech_leave (void)
{
  ElectorSpeech *self = elector_speech_get ();

  self->is_ignored = self->is_found;
  g_settings_reset (elector_settings_get (), FORCE_KEY);
  update_active (self);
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

/* A screen reader does not see the GtkText inside an entry, and takes the entry for the focus. */
static GtkWidget *
get_focus (Voice *self)
{
  GtkWidget *focus = gtk_window_get_focus (self->window);

  return GTK_IS_TEXT (focus) ? gtk_widget_get_parent (focus) : focus;
}

static void
deliver (Voice *self, const char *text)
{
  GtkWidget *focus = get_focus (self);
  gboolean is_repeated = FALSE;

  if (elector_compat_announce (GTK_ACCESSIBLE (self->window), text, elector_speech_get ()->hears_announcements))
    return;
  borrow (self, focus != NULL ? focus : GTK_WIDGET (self->window));
  /* Only a change is spoken. */
  is_repeated = g_strcmp0 (text, self->message) == 0;
  g_free (self->message);
  self->message = g_strconcat (text, is_repeated ? " " : "", NULL);
  set_description (self->lender, self->message);
}

static void
answer_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ElectorSpeech *speech = user_data;
  g_autoptr (GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, NULL);

  speech->n_pings--;
  speech->answer_time = g_get_monotonic_time ();
}

/* A screen reader that lags would find the next message as the description of the new focus, and then hear of it again.
 * It answers a ping only after it has received the events before that, so the delay begins with its answer. */
static void
note_focus_move (Voice *self)
{
  ElectorSpeech *speech = elector_speech_get ();

  self->focus_time = g_get_monotonic_time ();
  if (speech->reader == NULL)
    return;
  speech->n_pings++;
  g_dbus_connection_call (g_dbus_proxy_get_connection (speech->registry), speech->reader, "/",
                          "org.freedesktop.DBus.Peer", "Ping", NULL, NULL, G_DBUS_CALL_FLAGS_NO_AUTO_START, PING_MSEC,
                          NULL, answer_cb, speech);
}

static gboolean
is_reading_focus (const Voice *self)
{
  const ElectorSpeech *speech = elector_speech_get ();
  gint64 passed = g_get_monotonic_time () - MAX (self->focus_time, speech->answer_time);

  return speech->n_pings > 0 || passed < FOCUS_DELAY_MSEC * G_TIME_SPAN_MILLISECOND;
}

/* Orca 48 treats a new name of the focus widget like a move of the focus: it takes the description that it finds then
 * for known, and does not speak it. */
static void
note_name (Voice *self)
{
  GtkWidget *focus = get_focus (self);
  g_autofree char *name = focus != NULL ? elector_compat_get_text (focus, GTK_ACCESSIBLE_PROPERTY_LABEL) : NULL;

  if (g_strcmp0 (name, self->name) == 0)
    return;
  note_focus_move (self);
  g_free (self->name);
  self->name = g_steal_pointer (&name);
}

static gboolean
timer_cb (gpointer user_data)
{
  Voice *self = user_data;
  g_autofree char *text = NULL;

  note_name (self);
  if (is_reading_focus (self))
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
  if (self->lender != NULL && self->lender == get_focus (self))
    return;
  note_focus_move (self);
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
  *self = (Voice) { .window = GTK_WINDOW (root), .pending = g_string_new (NULL) };
  note_focus_move (self);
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

  if (self == NULL || elector_compat_can_announce (elector_speech_get ()->hears_announcements))
    {
      set_description (widget, description);
      return;
    }
  borrow (self, widget);
  g_free (self->description);
  self->description = g_strdup (description);
}
