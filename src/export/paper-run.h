/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What stands on sheets of paper: the stage at one moment, the timeline of a stretch of a run, and their legends. */

#pragma once

#include "export/showdown-shot.h"
#include "run/elector-scenario.h"
#include "scene/log-grid.h"
#include "scene/paper.h"
#include "scene/timeline-scene.h"
#include "trace/beats.h"

#define ELECTOR_PAPER_MARGIN 24.0

/* The height of a row of the legend. */
#define ELECTOR_PAPER_LEGEND_HEIGHT 24.0

char *elector_paper_format_caption (ElectorScenario *scenario);
char *elector_paper_format_title (ElectorScenario *scenario);

/* The layout of a stage, kept between the frames of one run at one size. It begins as all zeros. */
typedef struct
{
  ElectorStageScene scene;
  guint faults; /* see elector_stage_hash_faults() */
  guint links;  /* the pen's number for their drawing */
} ElectorStageCache;

void elector_stage_cache_clear (ElectorStageCache *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorStageCache, elector_stage_cache_clear)

typedef enum
{
  ELECTOR_STAGE_ROOMY,
  ELECTOR_STAGE_SHARED, /* with logs or a chart, so its labels are narrow */
  ELECTOR_STAGE_PHONE,  /* as well, and its messages stay large enough to be read */
} ElectorStageRoom;

void elector_paper_paint_cluster (ElectorPen *pen, ElectorStageCache *cache, const ElectorState *state,
                                  const ElectorFocus *focus, ElectorTime time, ElectorPoint size, ElectorStageRoom room);
char *elector_paper_describe_stage (const ElectorState *state, const ElectorLogGrid *grid);
void elector_paper_paint_focus (ElectorPen *pen, const ElectorState *state, const ElectorLogGrid *grid,
                                const ElectorFocus *focus, ElectorTime time, double width, double height);
void elector_paper_paint_stage (ElectorPen *pen, const ElectorState *state, const ElectorLogGrid *grid,
                                const ElectorBeat *beat, ElectorTime time, double width, double height);
void elector_paper_paint_copies (ElectorPen *pen, const ElectorState *state, gboolean has_messages, double width, double height);

/* The signs that the legend of a stage explains. It begins as all zeros. */
typedef struct
{
  guint8 roles[ELECTOR_N_ROLES];
  guint8 conditions[ELECTOR_N_CONDITIONS];
  guint8 meanings[ELECTOR_MAX_MESSAGE_TYPES]; /* bit k: ElectorMeaning k */
  guint8 has_server;
  guint8 has_beaten;
  guint8 has_failed;
} ElectorStageSigns;

gboolean elector_stage_signs_add (ElectorStageSigns *self, const ElectorState *state);
double elector_paper_paint_stage_legend (ElectorPen *pen, const ElectorState *states, guint n_states, double left,
                                         double right, double y);

/* A timeline from elector_timeline_scene_init_for(), with its legend. */
char *elector_paper_describe_lanes (const ElectorTimelineScene *scene, ElectorTrace *trace, const ElectorState *end);
double elector_paper_paint_lanes (ElectorPen *pen, const ElectorTimelineScene *rows, guint n_rows,
                                  const ElectorConfig *config, double left, double top);

/* A showdown on paper: its stages side by side, with what each run has cost; or its timelines, one above the other, at
 * the same scale. A run is a showdown with one side, which costs nothing worth a word. */
GBytes *elector_paper_print_stages (ElectorExportFormat format, const ElectorShowdownShot *shot, ElectorTime time,
                                    GError **error);
GBytes *elector_paper_print_timelines (ElectorExportFormat format, const ElectorShowdownShot *shot, ElectorTime since,
                                       ElectorTime until, const ElectorTimelineChoice *choice, gboolean *is_too_long,
                                       GError **error);

/* Hand-outs tell a run by its beats, each with a picture, a sentence and a time: side by side as a strip, or as a web
 * page that is one file and needs nothing else. */

/* How many key events a strip and a web page show by default. The latter is also the most that can be chosen. */
#define ELECTOR_HAND_OUT_STRIP_MAX 8
#define ELECTOR_HAND_OUT_PAGE_MAX 50

typedef struct
{
  ElectorScenario *scenario; /* borrowed, like the beats: until the trace grows */
  ElectorTrace *trace;
  guint n;
  const ElectorBeat **beats;
  ElectorState *states; /* of the run in beat i at [i], when its messages are half way */
  guint *numbers;       /* of beat i at [i], among all beats of the time span, from 1 */
  guint n_all;          /* beats in the time span */
  ElectorLogGrid *grids; /* of the states; NULL if the run calls for none */
} ElectorHandOut;

gboolean elector_hand_out_init (ElectorHandOut *self, ElectorScenario *scenario, ElectorTrace *trace, ElectorTime since,
                                ElectorTime until, guint max, GError **error);
gboolean elector_hand_out_init_chosen (ElectorHandOut *self, ElectorScenario *scenario, ElectorTrace *trace,
                                       ElectorTime since, ElectorTime until, guint max, const GArray *numbers,
                                       GError **error);
char *elector_hand_out_format_caption (const ElectorHandOut *self);
guint elector_hand_out_find_beats (ElectorTrace *trace, ElectorTime since, ElectorTime until, guint *first);
gboolean elector_hand_out_is_decisive (ElectorTrace *trace, const ElectorBeat *beat);
gboolean elector_hand_out_is_about_votes (ElectorTrace *trace, const ElectorBeat *beat);
void elector_hand_out_clear (ElectorHandOut *self);

GBytes *elector_hand_out_make_page (const ElectorHandOut *self, gboolean *has_stills);
