/* SPDX-License-Identifier: GPL-3.0-or-later */

/* States of the window, for screenshots and for tests of its look.
 *
 * Each scene is set up in a new window through actions, and paused at a fixed simulated time. It therefore depends
 * neither on the position of a control nor on the speed of the machine. Run from the source root. */

#pragma once

#include "../ui-fixture.h"

typedef struct
{
  const char *name;
  void (*show) (ElectorWindow *window);
  gboolean is_published; /* data/screenshots has its picture. */
} Scene;

extern const Scene scenes[]; /* The last one has no name. */

ElectorWindow *scenes_open_window (int width, int height);
GtkWidget *scenes_get_front_window (ElectorWindow *window);
void scenes_close_windows (ElectorWindow *window);
GskRenderNode *scenes_snapshot (GtkWidget *window);
void scenes_set_text_scale (double scale);

typedef void (*SceneVisitor) (ElectorWindow *window, const char *name, gpointer data);

void scenes_walk_lesson (ElectorWindow *window, const char *id, gboolean as_slides, SceneVisitor visit, gpointer data);
