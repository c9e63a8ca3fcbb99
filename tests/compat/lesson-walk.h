/* SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <gio/gio.h>

char *compat_walk_lesson (const char *path);
GSettings *compat_create_settings (void);
