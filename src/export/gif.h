/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Writes a looping GIF into memory, with giflib and libimagequant.
 *
 * The file has one palette and no dithering, so a color looks the same in all frames. A frame stores only the pixels
 * that have changed; if there are none, the previous frame lasts longer. */

#pragma once

#include <cairo.h>
#include <gio/gio.h>

typedef struct ElectorGif ElectorGif;

/* Samples and frames are read from surface, a borrowed image in CAIRO_FORMAT_RGB24. */
ElectorGif *elector_gif_new (cairo_surface_t *surface);
void elector_gif_free (ElectorGif *self);

/* The palette is chosen from the samples that precede the first frame. */
void elector_gif_add_sample (ElectorGif *self);

/* Durations are in hundredths of a second. A frame lasts at most G_MAXUINT16 in all. */
void elector_gif_add_frame (ElectorGif *self, guint duration);
void elector_gif_extend_frame (ElectorGif *self, guint duration);

/* Returns the file. Call it once. Errors: G_IO_ERROR_FAILED, if any call ran out of memory. */
GBytes *elector_gif_finish (ElectorGif *self, GError **error);
