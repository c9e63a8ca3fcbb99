/* SPDX-License-Identifier: GPL-3.0-or-later */

/* File names that are not UTF-8. Windows writes them into zip files in its code page, and does not say which. */

#pragma once

#include <glib.h>

/* Returns an encoding in which all the names are valid: given, which may be NULL, or else the likeliest. */
const char *elector_name_encoding_choose (GPtrArray *names, const char *given);

/* Returns UTF-8. A name that is not valid in the encoding is read as code page 437, which has all bytes. */
char *elector_name_encoding_decode (const char *name, const char *encoding);
