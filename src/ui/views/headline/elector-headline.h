/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The answer, always: who is in charge, what has just happened, and the status. Property "stacked" (boolean,
 * write-only): it stands in a narrow column. */

#pragma once

#include "elector-status-view.h"

#define ELECTOR_TYPE_HEADLINE (elector_headline_get_type ())
G_DECLARE_FINAL_TYPE (ElectorHeadline, elector_headline, ELECTOR, HEADLINE, ElectorView)

void elector_headline_set_status (ElectorHeadline *self, ElectorStatusMode mode);
void elector_headline_set_panel_button (ElectorHeadline *self, gboolean offered, gboolean is_panel_shown);
void elector_headline_set_silent (ElectorHeadline *self, gboolean silent);
void elector_headline_set_title (ElectorHeadline *self, const char *title);
void elector_headline_set_caption_shown (ElectorHeadline *self, gboolean is_shown);
void elector_headline_set_heal_nearby (ElectorHeadline *self, gboolean has_heal_nearby);
