/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-consent.h"

#include "script/consent.h"
#include "ui/widgets/compat.h"
#include "ui/views/code/elector-code-buffer.h"

#include <glib/gi18n.h>

/* In pixels. Both shrink with a small window, which keeps the margins. */
#define DIALOG_WIDTH 700
#define CODE_HEIGHT 320
#define CODE_HEIGHT_MIN 120
#define MARGIN_WIDTH 60
#define MARGIN_HEIGHT 320

typedef struct
{
  char *code;
  ElectorWindowRetry retry;
  char *argument;
} Request;

static void
free_request (gpointer data)
{
  Request *request = data;

  g_free (request->code);
  g_free (request->argument);
  g_free (request);
}

static void
consent_cb (GObject *dialog, const char *response, ElectorWindow *self)
{
  const Request *request = g_object_get_data (dialog, "request");

  if (elector_window_get_editor (self) == NULL)
    return;
  elector_consent_give (request->code);
  request->retry (self, request->argument);
}

/* Long lines wrap, so that no code can hide beyond the right edge. */
static GtkWidget *
new_code_view (const char *code, int height)
{
  g_autoptr (ElectorCodeBuffer) buffer = elector_code_buffer_new ();
  g_autofree char *text = g_utf8_make_valid (code, -1);
  GtkWidget *view = NULL;
  GtkWidget *scrolled = NULL;

  elector_code_buffer_load (buffer, text, TRUE);
  view = g_object_new (GTK_SOURCE_TYPE_VIEW, "buffer", buffer, "editable", FALSE, "accepts-tab", FALSE, "monospace",
                       TRUE, "show-line-numbers", TRUE, "wrap-mode", GTK_WRAP_WORD_CHAR, "pixels-below-lines", 1,
                       "top-margin", 6, "bottom-margin", 6, "left-margin", 6, NULL);
  gtk_accessible_update_property (GTK_ACCESSIBLE (view), GTK_ACCESSIBLE_PROPERTY_LABEL, _ ("Code in the file"), -1);
  scrolled = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", view, "has-frame", TRUE, "hscrollbar-policy",
                           GTK_POLICY_NEVER, "overlay-scrolling", FALSE, "height-request", height, NULL);
  elector_compat_own_source_view (scrolled, view);
  return scrolled;
}

static void
ask (ElectorWindow *self, const char *reason, Request *request)
{
  g_autofree char *body = g_strjoin (" ", reason, _ ("Run it only if you trust its author."), NULL);
  AdwMessageDialog *dialog =
      ADW_MESSAGE_DIALOG (adw_message_dialog_new (GTK_WINDOW (self), _ ("Run Code from This File?"), body));
  int width = 0;
  int height = 0;

  /* A window that is started with a file has no allocation yet. */
  gtk_window_get_default_size (GTK_WINDOW (self), &width, &height);
  gtk_widget_set_size_request (GTK_WIDGET (dialog), CLAMP (width - MARGIN_WIDTH, -1, DIALOG_WIDTH), -1);
  adw_message_dialog_set_extra_child (
      dialog, new_code_view (request->code, CLAMP (height - MARGIN_HEIGHT, CODE_HEIGHT_MIN, CODE_HEIGHT)));
  adw_message_dialog_add_responses (dialog, "cancel", _ ("_Cancel"), "run", _ ("_Trust and Run"), NULL);
  adw_message_dialog_set_response_appearance (dialog, "run", ADW_RESPONSE_DESTRUCTIVE);
  g_object_set (dialog, "default-response", "cancel", "close-response", "cancel", "destroy-with-parent", TRUE, NULL);
  g_object_set_data_full (G_OBJECT (dialog), "request", request, free_request);
  g_signal_connect_object (dialog, "response::run", G_CALLBACK (consent_cb), self, 0);
  gtk_window_present (GTK_WINDOW (dialog));
}

void
elector_window_complain_or_ask (ElectorWindow *self, const GError *error, ElectorWindowRetry retry,
                                const char *argument)
{
  gboolean lacks_consent = g_error_matches (error, ELECTOR_CONSENT_ERROR, ELECTOR_CONSENT_ERROR_MISSING);
  Request *request = NULL;

  elector_window_complain (self, lacks_consent ? NULL : error);
  if (!lacks_consent)
    return;
  request = g_new (Request, 1);
  *request = (Request) { g_strdup (elector_consent_error_get_code (error)), retry, g_strdup (argument) };
  ask (self, error->message, request);
}

static void
open_uri (ElectorWindow *self, const char *uri)
{
  gtk_widget_activate_action (GTK_WIDGET (self), "win.open-recent", "s", uri);
}

void
elector_window_complain_or_ask_for_file (ElectorWindow *self, const GError *error, GFile *file)
{
  g_autofree char *uri = file != NULL ? g_file_get_uri (file) : NULL;

  elector_window_complain_or_ask (self, error, open_uri, uri);
}
