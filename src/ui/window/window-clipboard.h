/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Copy, paste and drop: runs as text, and files that are dropped on the window. */

#pragma once

#include "elector-window.h"

void elector_files_accept_drops (ElectorFiles *self);
void elector_files_install_clipboard_actions (GtkWidgetClass *klass);
