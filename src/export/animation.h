/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A run as an animated GIF of a slide's size: the pictures of its web page at the guided pace, below their captions.
 *
 * It is made in steps of one frame, so that a window can make it between its own frames, on the thread that owns the
 * trace. The run may go on between steps. Only the previous frame and the file are kept in memory. */

#pragma once

#include "export/export.h"

typedef struct ElectorAnimation ElectorAnimation;

/* Borrows the run and the trace of export. Errors: ELECTOR_ERROR_RANGE, past a limit. */
ElectorAnimation *elector_animation_new (const ElectorExport *export, GError **error);
void elector_animation_free (ElectorAnimation *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorAnimation, elector_animation_free)

/* Paints at most one frame. Returns FALSE if there is nothing more to do. */
gboolean elector_animation_step (ElectorAnimation *self);
guint elector_animation_get_percent (const ElectorAnimation *self);

/* Takes the remaining steps, and returns the file. Call it once. Errors: see elector_export_make(). */
GBytes *elector_animation_finish (ElectorAnimation *self, GError **error);
