/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-terminal.h"

#include "base/error.h"
#include "base/escape.h"
#include "base/wrap.h"
#include "cli/cli.h"
#include "platform/platform.h"

#include <errno.h>
#include <glib/gi18n.h>
#include <stdio.h>
#include <string.h>

static gboolean is_silenced;

/* The file that takes the place of standard output, or NULL. The output is held until it is complete, so that the file
 * is replaced like any other output, and a command that is refused or killed keeps it. */
static const char *output_path;
static GString *held_output;

static void
write_output (const void *data, gsize size)
{
  if (output_path == NULL)
    {
      (void) fwrite (data, 1, size, stdout); /* main() reports write errors at exit. */
      return;
    }
  if (held_output == NULL)
    held_output = g_string_new (NULL);
  g_string_append_len (held_output, data, (gssize) size);
}

/* Sends standard output to a file. path must last as long as the program. */
gboolean
elector_cli_redirect (const char *path, GError **error)
{
  g_autofree char *folder = g_path_get_dirname (path);

  if (g_file_test (path, G_FILE_TEST_IS_DIR) || !g_file_test (folder, G_FILE_TEST_IS_DIR))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("--output: %s is not a file in an existing folder"), path);
  if (!elector_platform_can_write (g_file_test (path, G_FILE_TEST_EXISTS) ? path : folder))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("cannot write %s: %s"), path, g_strerror (errno));
  output_path = path;
  return TRUE;
}

/* Writes the file of elector_cli_redirect(), if there was any output, and ends the redirection. */
gboolean
elector_cli_finish_output (GError **error)
{
  const char *path = g_steal_pointer (&output_path);
  g_autoptr (GString) output = g_steal_pointer (&held_output);
  g_autofree char *resolved = NULL;
  g_autoptr (GFile) file = NULL;

  if (output == NULL)
    return TRUE;
  /* GFile would take "link/.." for the folder of the link, unlike the system. */
  resolved = elector_platform_resolve_folder (path);
  file = g_file_new_for_path (resolved);
  if (elector_platform_replace_contents (file, output->str, output->len, error))
    return TRUE;
  g_prefix_error (error, _ ("cannot write %s: %s"), path, "");
  return FALSE;
}

void
elector_cli_set_silent (gboolean is_silent)
{
  is_silenced = is_silent;
}

/* Writes text to standard output as it is. */
void
elector_cli_write (const char *text)
{
  if (!is_silenced)
    write_output (text, strlen (text));
}

/* The same for text in another encoding, whose control characters the caller has escaped. */
void
elector_cli_write_bytes (GBytes *bytes)
{
  if (is_silenced)
    return;
  write_output (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes));
  (void) fflush (stdout);
}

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

static void
write_text (FILE *stream, const char *text)
{
  const char *charset = elector_platform_get_output_charset ();
  g_autofree char *converted =
      charset != NULL ? g_convert_with_fallback (text, -1, charset, "UTF-8", "?", NULL, NULL, NULL) : NULL;
  const char *encoded = converted != NULL ? converted : text;

  if (stream == stdout)
    elector_cli_write (encoded);
  else
    (void) fputs (encoded, stream);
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
  if (!is_silenced)
    print_to (stdout, text);
}

static void
print_error (const char *text)
{
  if (!is_silenced)
    print_to (stderr, text);
}

/* Prints JSON or CSV, which is UTF-8 in every locale. */
void
elector_cli_print_data (const char *text)
{
  g_autofree char *escaped = elector_cli_escape_controls (text);

  elector_cli_write (escaped);
  (void) fflush (stdout);
}

static gboolean
is_terminal (void)
{
  return output_path == NULL && !is_silenced && g_log_writer_supports_color (1);
}

/* Returns the width at which prose is wrapped: that of the terminal, and 0 for a pipe or a file. */
guint
elector_cli_get_width (void)
{
  return is_terminal () ? elector_platform_get_terminal_width () : 0;
}

static void
print_styled (ElectorCliStyle style, const char *text)
{
  static const char *const codes[] = { NULL, "\033[1m", "\033[32m", "\033[33m", "\033[1;31m" };
  const char *no_color = g_getenv ("NO_COLOR");
  gboolean has_color = style != ELECTOR_CLI_PLAIN && (no_color == NULL || *no_color == '\0') && is_terminal ()
                       && g_strcmp0 (g_getenv ("TERM"), "dumb") != 0;

  if (has_color)
    elector_cli_write (codes[style]);
  g_print ("%s", text);
  if (has_color)
    elector_cli_write ("\033[0m");
  g_print ("\n");
}

/* Prints prefix and text, which may contain names that a user chose, as one line. A terminal gets it in color, and
 * wrapped below the end of prefix. */
void
elector_cli_print_line (ElectorCliStyle style, const char *prefix, const char *text)
{
  g_autofree char *escaped = elector_escape_terminal (text);
  g_autoptr (GString) line = g_string_append (g_string_new (prefix), escaped);
  guint width = elector_cli_get_width ();
  g_autofree char *indented_break =
      g_strdup_printf ("\n%*s", (int) MIN ((guint) g_utf8_strlen (prefix, -1), width / 2), "");

  elector_wrap_line (line, 0, width, indented_break);
  print_styled (style, line->str);
}

/* Prints an indented name in a column of a width, and its description. */
void
elector_cli_print_row (const char *name, guint width, const char *text)
{
  g_autofree char *escaped = elector_escape_terminal (name);
  g_autofree char *prefix =
      g_strdup_printf ("  %s%*s ", escaped, (int) MAX ((glong) width - g_utf8_strlen (escaped, -1), 0), "");

  elector_cli_print_line (ELECTOR_CLI_PLAIN, prefix, text);
}

/* Prints an error that ends with a command to copy. */
void
elector_cli_print_suggestion (const char *reason, const char *command)
{
  g_autofree char *escaped = elector_escape_terminal (reason);
  gboolean has_end = g_str_has_suffix (escaped, "?") || g_str_has_suffix (escaped, ".");

  g_printerr ("elector-cli: %s%s %s\n\n    %s\n", escaped, has_end ? "" : ".", _ ("Try:"), command);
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
