/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A small stage without tools: a run at one moment, with the sentence of that moment where there is room for it.
 *
 * It can play on from there; then any other that plays stops, since the eye follows what moves. For people who asked
 * for no motion none plays. The run is made when the picture is seen first. */

#pragma once

#include "run/elector-scenario.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_VIGNETTE (elector_vignette_get_type ())
G_DECLARE_FINAL_TYPE (ElectorVignette, elector_vignette, ELECTOR, VIGNETTE, ElectorView)

void elector_vignette_show_run (ElectorVignette *self, ElectorScenario *scenario, ElectorTime moment);
void elector_vignette_set_playing (ElectorVignette *self, gboolean playing);
void elector_vignette_hide_sentence (ElectorVignette *self);
void elector_vignette_show_copies (ElectorVignette *self, const char *heading, ElectorTime start, ElectorVignette *next);
gboolean elector_vignette_get_playing (ElectorVignette *self);
