/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Saves the window's run to a file. */

#pragma once

#include "elector-window.h"

gboolean elector_files_can_save (ElectorFiles *self);
void elector_files_install_save_actions (GtkWidgetClass *klass);
void elector_files_show_save_shortcuts (GMenuModel *menu, gboolean is_editing);
