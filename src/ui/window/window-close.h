/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Keeps the user's drafts and runs when the window closes. */

#pragma once

#include "elector-window.h"

/* Autosaves all work. If that fails, or a file lacks what the window shows, it asks the user and returns FALSE. */
gboolean elector_window_keep_work (ElectorWindow *self);
