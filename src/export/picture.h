/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The picture of a lesson's step or of a key event, outside the window: the nodes with their logs, notes, figure,
 * resource, and diagram or chart. All frames of a step have one layout, so nothing moves while it plays. */

#pragma once

#include "export/paper-run.h"
#include "lessons/transcript.h"
#include "scene/log-layout.h"

/* Frames per second of playing time */
#define ELECTOR_FRAME_RATE 60

typedef enum
{
  ELECTOR_PICTURE_WIDE,
  ELECTOR_PICTURE_NARROW, /* for a phone: its panes are below each other */
  ELECTOR_N_PICTURE_FORMS
} ElectorPictureForm;

/* A pane is as much of a picture as a phone shows at once. The wide form has only the first. */
typedef enum
{
  ELECTOR_PANE_NODES,
  ELECTOR_PANE_DETAILS, /* the notes, resource and legend that have no room below the nodes */
  ELECTOR_PANE_LOGS,
  ELECTOR_PANE_FIGURE,
  ELECTOR_PANE_CHART,
  ELECTOR_PANE_DIAGRAM,
  ELECTOR_N_PANES
} ElectorPane;

const char *elector_pane_get_name (ElectorPane pane); /* translated */

/* What a layout has even if its pictures do not call for it. */
typedef struct
{
  gboolean has_headline;
  gboolean has_logs;
  const ElectorState *legend; /* borrowed: the states whose signs it explains */
  guint n_legend;
  ElectorPoint size; /* of the wide form with its legend; 0: the default */
} ElectorPictureParts;

/* A part that is absent has a height of 0. */
typedef struct
{
  ElectorPictureForm form;
  ElectorPictureParts parts;
  double width;
  double height;
  ElectorBox nodes;
  ElectorBox notes; /* If it is absent, they are among the nodes. */
  ElectorBox logs;
  ElectorBox figure;
  ElectorBox resource;
  ElectorBox legend;
  ElectorBox chart;
  ElectorBox diagram;
  double lanes_height; /* the most that the diagram has without its legend; 0: no limit */
  ElectorBox panes[ELECTOR_N_PANES];
} ElectorPictureLayout;

/* Makes room for all that last has, and first, which may be NULL. */
void elector_picture_layout_init (ElectorPictureLayout *self, ElectorPictureForm form, const ElectorPictureParts *parts,
                                  const ElectorLessonPicture *last, const ElectorLessonPicture *first);

/* Sets the pen's text size. cache may be NULL. */
void elector_picture_paint (const ElectorLessonPicture *self, ElectorPen *pen, const ElectorPictureLayout *layout,
                            ElectorStageCache *cache);
char *elector_picture_describe (const ElectorLessonPicture *self, const ElectorPictureLayout *layout);

gboolean elector_picture_has_pane (const ElectorLessonPicture *self, const ElectorPictureLayout *layout,
                                   ElectorPane pane);

/* Returns the pane that a step is about, or ELECTOR_N_PANES outside a lesson. */
ElectorPane elector_picture_find_focus (const ElectorLessonPicture *self, const ElectorPictureLayout *layout);

/* Moves a picture that owns its state to a time of its trace, with the focus on beat, which may be NULL. */
void elector_picture_seek (ElectorLessonPicture *self, const ElectorBeat *beat, ElectorTime time);

/* Draws the point of a scenario, which is at time, like a step. Errors: see elector_paper_print(). */
GBytes *elector_picture_print_point (ElectorScenario *scenario, ElectorTime time, ElectorExportFormat format,
                                     GError **error);

ElectorTimelineChoice elector_picture_get_diagram_choice (const ElectorLessonDiagram *diagram,
                                                          const ElectorFocus *focus);
