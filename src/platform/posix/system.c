/* SPDX-License-Identifier: GPL-3.0-or-later */

/* This process and its surroundings. */

#include "platform/system.h"

#include <glib-unix.h>
#include <locale.h>
#include <signal.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

#define DEFAULT_TERMINAL_WIDTH 80

void
elector_platform_init (void)
{
}

void
elector_platform_attach_console (void)
{
}

const char *
elector_platform_get_output_charset (void)
{
  static const char *const ascii_names[] = { "ANSI_X3.4-1968", "US-ASCII", NULL };
  const char *charset = NULL;

  /* ASCII means that no locale is set, as in a container. Names would be lost, and UTF-8 is the likely encoding. */
  return g_get_console_charset (&charset) || g_strv_contains (ascii_names, charset) ? NULL : charset;
}

guint
elector_platform_get_terminal_width (void)
{
  struct winsize size = { 0 };

  if (!isatty (STDERR_FILENO))
    return 0;
  return ioctl (STDERR_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col : DEFAULT_TERMINAL_WIDTH;
}

char *
elector_platform_use_utf8_locale (void)
{
  char *former = g_strdup (setlocale (LC_CTYPE, NULL));

  if (setlocale (LC_CTYPE, "C.UTF-8") == NULL)
    (void) setlocale (LC_CTYPE, "en_US.UTF-8");
  return former;
}

guint64
elector_platform_get_memory_limit (void)
{
  struct rlimit limit = { 0 };

  return getrlimit (RLIMIT_AS, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY ? limit.rlim_cur : G_MAXUINT64;
}

gint64
elector_platform_get_thread_time (void)
{
  struct timespec now = { 0 };

  clock_gettime (CLOCK_THREAD_CPUTIME_ID, &now);
  return (gint64) now.tv_sec * G_USEC_PER_SEC + now.tv_nsec / 1000;
}

guint
elector_platform_add_stop_handler (ElectorStopRequest request, GSourceFunc function, gpointer data)
{
  static const int signals[] = {
    [ELECTOR_STOP_INTERRUPT] = SIGINT,
    [ELECTOR_STOP_TERMINATE] = SIGTERM,
    [ELECTOR_STOP_HANGUP] = SIGHUP,
  };
  static GSourceFuncs never;
  g_autoptr (GSource) source = NULL;
  struct sigaction action;

  if (request != ELECTOR_STOP_HANGUP || sigaction (SIGHUP, NULL, &action) != 0 || action.sa_handler != SIG_IGN)
    return g_unix_signal_add (signals[request], function, data);
  source = g_source_new (&never, sizeof (GSource));
  g_source_set_callback (source, function, data, NULL);
  return g_source_attach (source, NULL);
}

GStrv
elector_platform_split_command (const char *command)
{
  GStrv argv = NULL;

  return g_shell_parse_argv (command, NULL, &argv, NULL) ? argv : NULL;
}

char *
elector_platform_find_program (const char *name)
{
  g_autofree char *found = g_find_program_in_path (name);

  return found != NULL ? g_canonicalize_filename (found, NULL) : NULL;
}

const char *
elector_platform_get_program_suffix (void)
{
  return "";
}
