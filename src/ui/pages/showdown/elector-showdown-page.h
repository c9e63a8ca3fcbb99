/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Two or three algorithms under one script, and what people say of them, measured. */

#pragma once

#include "session/elector-showdown.h"

#include <adwaita.h>

#define ELECTOR_TYPE_SHOWDOWN_PAGE (elector_showdown_page_get_type ())
G_DECLARE_FINAL_TYPE (ElectorShowdownPage, elector_showdown_page, ELECTOR, SHOWDOWN_PAGE, AdwBin)

/* It pauses when it is not shown any more. */
ElectorShowdown *elector_showdown_page_get_showdown (ElectorShowdownPage *self);

/* Returns the claim, its question, and the score and evidence so far, for a screen reader. */
char *elector_showdown_page_describe (ElectorShowdownPage *self);
