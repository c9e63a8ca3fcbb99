/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The error domain for bad input. */

#pragma once

#include <glib.h>

#define ELECTOR_ERROR (elector_error_quark ())
GQuark elector_error_quark (void);

/* Bad input. The message is a sentence for people, without a file name. */
typedef enum
{
  ELECTOR_ERROR_SYNTAX,
  ELECTOR_ERROR_RANGE
} ElectorError;

gboolean elector_refuse (GError **error, int code, const char *format, ...) G_GNUC_PRINTF (3, 4);
