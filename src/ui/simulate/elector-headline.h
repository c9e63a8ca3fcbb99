/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The answer, always: who is in charge, and whether all is well. Property "stacked" (boolean, write-only): there is no
 * room for a lamp. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_HEADLINE (elector_headline_get_type ())
G_DECLARE_FINAL_TYPE (ElectorHeadline, elector_headline, ELECTOR, HEADLINE, ElectorView)

void elector_headline_set_compact (ElectorHeadline *self, gboolean compact);
void elector_headline_set_silent (ElectorHeadline *self, gboolean silent);
