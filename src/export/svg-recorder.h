/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A pen that records frames for a web page.
 *
 * Each distinct sign, text and drawing becomes one SVG definition, a shape. A frame is a list of items, each of which
 * places a shape. Text consists of the outlines of its glyphs, because a browser's fonts do not have Pango's widths.
 * Only color emoji and missing characters are left to those fonts.
 * Colors are CSS variables with the palette's names, so one recording serves all themes. */

#pragma once

#include "base/json.h"
#include "scene/pen.h"

typedef struct ElectorSvgRecorder ElectorSvgRecorder;

ElectorSvgRecorder *elector_svg_recorder_new (void);
void elector_svg_recorder_free (ElectorSvgRecorder *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorSvgRecorder, elector_svg_recorder_free)

/* The pen's palette holds codes instead of colors. The second function returns the name that one stands for. */
ElectorPen *elector_svg_recorder_get_pen (ElectorSvgRecorder *self);
const char *elector_svg_recorder_name_color (const ElectorRgba *code);

/* Both end the frame that the pen has painted. The first appends it as SVG elements.
 *
 * The second appends it as a difference from *previous, which may be NULL, and which it replaces. That is a list of
 * entries, separated by commas. "FIRST COUNT" repeats items of the previous frame. "SHAPE X Y ANGLE WIDTH HEIGHT CLIP"
 * is a new item, in tenths of pixels and degrees; zeros after Y are left out at its end. Only a rectangle has a size,
 * and CLIP is a shape that encloses the item. */
void elector_svg_recorder_end_still (ElectorSvgRecorder *self, GString *svg);
void elector_svg_recorder_end_frame (ElectorSvgRecorder *self, GArray **previous, GString *text);

/* The definitions that stills need; and the markup of all other shapes, by their numbers. */
const char *elector_svg_recorder_get_definitions (ElectorSvgRecorder *self);
json_t *elector_svg_recorder_list_shapes (ElectorSvgRecorder *self);

/* Returns how many bytes of shapes and frames it has produced. */
gsize elector_svg_recorder_get_size (ElectorSvgRecorder *self);
