/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The window's menu of recent files. */

#pragma once

#include "elector-window.h"

void elector_files_fill_recent (ElectorFiles *self);
void elector_files_note_recent (ElectorFiles *self, GFile *file, gboolean exists);
