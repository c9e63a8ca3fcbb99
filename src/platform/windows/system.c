/* SPDX-License-Identifier: GPL-3.0-or-later */

/* This process and its console. The programs' manifest makes UTF-8 the code page of arguments and of the C library. */

#include "platform/windows/windows-api.h"

#include <fcntl.h>
#include <io.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>

#define TICKS_PER_MICROSECOND 10

/* That of the console before Elector has changed it, or 0. */
static UINT former_code_page;

wchar_t *
elector_windows_widen (const char *text)
{
  g_autofree char *valid = text != NULL ? g_utf8_make_valid (text, -1) : NULL;

  return valid != NULL ? g_utf8_to_utf16 (valid, -1, NULL, NULL, NULL) : NULL;
}

gboolean
elector_windows_fail (GError **error)
{
  int code = (int) GetLastError ();
  g_autofree char *message = g_win32_error_message (code);

  g_set_error_literal (error, G_IO_ERROR, g_io_error_from_win32_error (code), message);
  return FALSE;
}

gint64
elector_windows_add_times (FILETIME kernel, FILETIME user)
{
  guint64 high = (guint64) kernel.dwHighDateTime + user.dwHighDateTime;

  return (gint64) (((high << 32) + kernel.dwLowDateTime + user.dwLowDateTime) / TICKS_PER_MICROSECOND);
}

static void
restore_console (void)
{
  (void) fflush (NULL);
  SetConsoleOutputCP (former_code_page);
}

static void
set_up_streams (void)
{
  FILE *streams[] = { stdin, stdout, stderr };

  /* A program with a window has no streams, unless they are redirected. */
  for (gsize i = 0; i < G_N_ELEMENTS (streams); i++)
    if (_fileno (streams[i]) >= 0)
      _setmode (_fileno (streams[i]), _O_BINARY);

  if (former_code_page == 0 && (former_code_page = GetConsoleOutputCP ()) != 0)
    {
      SetConsoleOutputCP (CP_UTF8);
      (void) atexit (restore_console);
    }
}

void
elector_platform_init (void)
{
  /* Children inherit this, so one that lacks a DLL fails without a dialog. */
  SetErrorMode (GetErrorMode () | SEM_FAILCRITICALERRORS);

  /* The pipe protocol is UTF-8, but a Python command would read and write the system's legacy code page. */
  g_setenv ("PYTHONUTF8", "1", FALSE);
  set_up_streams ();
}

void
elector_platform_attach_console (void)
{
  gboolean lacks_output = _fileno (stdout) < 0;
  gboolean lacks_errors = _fileno (stderr) < 0;

  if (!AttachConsole (ATTACH_PARENT_PROCESS))
    return;
  if (lacks_output)
    (void) freopen ("CONOUT$", "w", stdout);
  if (lacks_errors)
    (void) freopen ("CONOUT$", "w", stderr);
  set_up_streams ();
}

const char *
elector_platform_get_output_charset (void)
{
  return NULL;
}

guint
elector_platform_get_terminal_width (void)
{
  CONSOLE_SCREEN_BUFFER_INFO screen;

  return GetConsoleScreenBufferInfo (GetStdHandle (STD_ERROR_HANDLE), &screen) ? (guint) screen.dwSize.X : 0;
}

char *
elector_platform_use_utf8_locale (void)
{
  char *former = g_strdup (setlocale (LC_CTYPE, NULL));

  (void) setlocale (LC_CTYPE, ".65001");
  return former;
}

guint64
elector_platform_get_memory_limit (void)
{
  return G_MAXUINT64;
}

guint
elector_platform_count_cores (void)
{
  return g_get_num_processors ();
}

gint64
elector_platform_get_thread_time (void)
{
  FILETIME created, exited, kernel = { 0 }, user = { 0 };

  GetThreadTimes (GetCurrentThread (), &created, &exited, &kernel, &user);
  return elector_windows_add_times (kernel, user);
}

char *
elector_system_find_program (void)
{
  g_autofree wchar_t *path = g_new (wchar_t, ELECTOR_WINDOWS_PATH_MAX);
  DWORD length = GetModuleFileNameW (NULL, path, ELECTOR_WINDOWS_PATH_MAX);

  return length > 0 && length < ELECTOR_WINDOWS_PATH_MAX ? g_utf16_to_utf8 (path, -1, NULL, NULL, NULL) : NULL;
}
