/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Recognizes cluster logs, reads them in a thread, and shows them in a window as one recorded run. */

#pragma once

#include "elector-window.h"

gboolean elector_files_is_log (GFile *file);
void elector_files_open_logs (ElectorFiles *self, GPtrArray *files);
