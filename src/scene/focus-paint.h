/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What only a lesson paints: the halos of its focus, its majorities and notes, the figure below the stage, and the
 * marks in its text. Also the text alternative of its picture. */

#pragma once

#include "scene/pen.h"
#include "trace/focus.h"

/* How a part of a text is marked. A node has the colors of its disc, and the rest has the color of the focus. */
typedef struct
{
  guint start; /* byte offsets */
  guint end;
  gboolean is_node;
  ElectorRgba ground;
  ElectorRgba ink; /* only of a node */
} ElectorTextMark;

double elector_focus_get_text_size (ElectorPen *pen);

ElectorSign elector_focus_get_halo_sign (double inner, double width);
void elector_focus_paint_halos (const ElectorFocus *self, ElectorPen *pen, const ElectorStageScene *scene);
void elector_focus_draw_majorities (const ElectorFocus *self, cairo_t *cr, const ElectorStageScene *scene,
                                    const ElectorPalette *palette);
ElectorSegment elector_focus_paint_notes (const ElectorFocus *self, ElectorPen *pen, const ElectorStageScene *scene,
                                          const ElectorState *state);
double elector_focus_write_notes (const ElectorFocus *self, ElectorPen *pen, double width, gboolean is_dry_run);

double elector_focus_get_figure_height (const ElectorFocus *self, double stage_height);
void elector_focus_paint_figure (const ElectorFocus *self, ElectorPen *pen, double y, double width, double height);

char *elector_focus_describe (const ElectorFocus *self, ElectorTrace *trace, guint position, const ElectorState *state);

GArray *elector_focus_list_text_marks (const ElectorFocus *self, const char *text, const ElectorState *state,
                                       const ElectorPalette *palette);
PangoAttrList *elector_focus_mark_text (const ElectorFocus *self, const char *text, const ElectorState *state,
                                        const ElectorPalette *palette);
