/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds and replaces in the code. Like Python, it distinguishes upper and lower case. */

#pragma once

#include "elector-code-text.h"

#define ELECTOR_TYPE_FIND_BAR (elector_find_bar_get_type ())
G_DECLARE_FINAL_TYPE (ElectorFindBar, elector_find_bar, ELECTOR, FIND_BAR, GtkBox)

/* Call it once, when text has its buffer. */
void elector_find_bar_attach (ElectorFindBar *self, ElectorCodeText *text);

void elector_find_bar_open (ElectorFindBar *self, gboolean replaces);
