/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-terminal.h"

#include "base/escape.h"
#include "platform/platform.h"

#include <stdio.h>
#include <string.h>

static gboolean
is_plain (char c)
{
  return g_ascii_isprint (c) || c == '\n' || c == '\t';
}

/* Returns text with its control characters, except newlines and tabs, written like "\u001b". Inside a JSON string, that
 * is the same character, so JSON keeps its meaning. */
char *
elector_cli_escape_controls (const char *text)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  GString *escaped = g_string_sized_new (strlen (valid));

  for (const char *p = valid; *p != '\0'; p = g_utf8_next_char (p))
    if (is_plain (*p))
      g_string_append_c (escaped, *p);
    else
      {
        g_autofree char *character = g_strndup (p, (gsize) (g_utf8_next_char (p) - p));
        g_autofree char *shown = elector_escape_terminal (character);

        if (strcmp (character, shown) == 0)
          g_string_append (escaped, character);
        else
          g_string_append_printf (escaped, "\\u%04x", g_utf8_get_char (p));
      }
  return g_string_free (escaped, FALSE);
}

/* main() reports write errors at exit. */
static void
write_text (FILE *stream, const char *text)
{
  const char *charset = elector_platform_get_output_charset ();
  g_autofree char *converted =
      charset != NULL ? g_convert_with_fallback (text, -1, charset, "UTF-8", "?", NULL, NULL, NULL) : NULL;

  (void) fputs (converted != NULL ? converted : text, stream);
  (void) fflush (stream);
}

static void
print_to (FILE *stream, const char *text)
{
  g_autofree char *escaped = elector_cli_escape_controls (text);

  write_text (stream, escaped);
}

static void
print_output (const char *text)
{
  print_to (stdout, text);
}

static void
print_error (const char *text)
{
  print_to (stderr, text);
}

/* Prints JSON or CSV, which is UTF-8 in every locale. */
void
elector_cli_print_data (const char *text)
{
  g_autofree char *escaped = elector_cli_escape_controls (text);

  (void) fputs (escaped, stdout);
  (void) fflush (stdout);
}

gboolean
elector_cli_can_show_status (void)
{
  return elector_platform_get_terminal_width () > 0;
}

/* Replaces the progress line on standard error, if that is a terminal; "" removes it. It uses no escape sequences,
 * which not every console understands. Only one thread at a time may call this. */
void
elector_cli_show_status (const char *text)
{
  static guint shown_width;
  guint room = elector_platform_get_terminal_width ();
  g_autofree char *escaped = elector_escape_terminal (text);
  g_autofree char *line = NULL;
  const char *end = escaped;
  guint width = 0;

  if (room == 0 || (*text == '\0' && shown_width == 0))
    return;

  /* A line that wraps could not be replaced. */
  for (; *end != '\0' && width + 2 < room; end = g_utf8_next_char (end))
    width += g_unichar_iswide (g_utf8_get_char (end)) ? 2 : 1;
  line = g_strdup_printf ("\r%*s\r%.*s", (int) MIN (shown_width, room - 1), "", (int) (end - escaped), escaped);
  write_text (stderr, line);
  shown_width = width;
}

/* Makes g_print() and g_printerr() escape control characters. */
void
elector_cli_guard_terminal (void)
{
  g_set_print_handler (print_output);
  g_set_printerr_handler (print_error);
}

static gboolean
interrupt_cb (gpointer cancellable)
{
  g_cancellable_cancel (cancellable);
  return G_SOURCE_CONTINUE;
}

/* Lets a signal such as Ctrl+C cancel the work instead of ending the program. Returns the id of a main loop source. */
guint
elector_cli_cancel_on (ElectorStopRequest stop, GCancellable *cancellable)
{
  return elector_platform_add_stop_handler (stop, interrupt_cb, cancellable);
}
