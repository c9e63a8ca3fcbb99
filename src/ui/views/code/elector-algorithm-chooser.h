/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The button that names the algorithm or the product, and the options that differ from its defaults. Its popover lists
 * those options, all algorithms, the drafts, and the ways to get a new one. It only
 * activates the actions of window-editor.h. */

#pragma once

#include "session/elector-editor.h"

#include <adwaita.h>

#define ELECTOR_TYPE_ALGORITHM_CHOOSER (elector_algorithm_chooser_get_type ())
G_DECLARE_FINAL_TYPE (ElectorAlgorithmChooser, elector_algorithm_chooser, ELECTOR, ALGORITHM_CHOOSER, AdwBin)

void elector_algorithm_chooser_set_has_setup (ElectorAlgorithmChooser *self, gboolean has_setup);
void elector_algorithm_chooser_set_editor (ElectorAlgorithmChooser *self, ElectorEditor *editor);
