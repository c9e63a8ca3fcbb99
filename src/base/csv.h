/* SPDX-License-Identifier: GPL-3.0-or-later */

/* CSV output. */

#pragma once

#include <glib.h>

void elector_csv_append_field (GString *text, const char *field);
