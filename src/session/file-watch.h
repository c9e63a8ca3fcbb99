/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reports that a file has been saved or deleted. A watch that is all zeros watches nothing. */

#pragma once

#include <gio/gio.h>

typedef struct
{
  GFile *file; /* or NULL */
  GSourceOnceFunc changed;
  gpointer user_data;
  GFileMonitor *monitor;
  guint deleted_timer;
} ElectorFileWatch;

/* Replaces what is watched. file may be NULL. */
void elector_file_watch_set (ElectorFileWatch *self, GFile *file, GSourceOnceFunc changed, gpointer user_data);
void elector_file_watch_clear (ElectorFileWatch *self);
