/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/error.h"

G_DEFINE_QUARK (elector-error-quark, elector_error)

/* Says what is wrong, where no file is to blame; code is an ElectorError. Returns FALSE. */
gboolean
elector_refuse (GError **error, int code, const char *format, ...)
{
  va_list args;

  va_start (args, format);
  g_propagate_error (error, g_error_new_valist (ELECTOR_ERROR, code, format, args));
  va_end (args);
  return FALSE;
}
