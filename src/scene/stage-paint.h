/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Paints nodes, their timers, links and messages, whose places are in stage-scene.h, on the screen and on paper.
 *
 * Nodes outside the focus have a dim label, and its messages are the large ones. A focus may always be NULL. */

#pragma once

#include "core/deciding-values.h"
#include "scene/pen.h"
#include "trace/focus.h"

/* What is painted of a node. Has no padding that differs: pictures are compared byte by byte. */
typedef struct
{
  const char *name; /* interned, like the next six */
  const char *role_text;
  const char *term_text; /* a format, with its number */
  const char *vote;      /* the name of the node that it voted for, or NULL if that is not shown */
  const char *holder;    /* what a store says of its holder, or NULL */
  const char *leader;    /* the name of the node that it follows, or NULL if that is not shown */
  const char *no_leader; /* what it says instead if it knows none, or NULL */
  const struct ElectorNodeIds *ids; /* of its voters */
  ElectorNodeId id;
  guint8 role;
  guint8 condition;
  guint8 needs_term; /* see names_term in ElectorFocus */
  guint8 old;      /* it leads, but there is a leader of a newer term */
  guint8 failed;   /* its program raised an error */
  guint8 pale;     /* It is outside the focus. Its disc keeps the look of its role. */
  guint8 selected;
  guint32 term;    /* 0: there are none */
  guint16 n_voters; /* whose votes it wants; 0: it has no row of votes */
  guint16 is_server;
  ElectorVoteTally tally;
  ElectorLabelValues values;
  guint32 token;    /* its fencing token; 0: none is shown */
  guint32 x;        /* ELECTOR_VALUE_UNKNOWN: none is shown */
  guint16 x_color;       /* an ElectorColor */
  guint8 is_crowded;    /* It shows its x only in a label; see elector_stage_paint_x_counts(). */
  guint8 is_leaderless; /* It has no role, and its disc has the color of its x. */
  guint16 is_stale; /* The resource has seen a higher one. */
  guint16 belief;   /* an ElectorBelief */
  guint64 clock_rate; /* 0: its clock is right */
} ElectorStageNode;

void elector_stage_node_read (ElectorStageNode *self, const ElectorState *state, const ElectorFocus *focus,
                              guint32 newest_term, ElectorNodeId id);
ElectorStageLabelSize elector_stage_measure_label (ElectorPen *pen, const ElectorConfig *config, gboolean of_any,
                                                   gboolean is_narrow);

guint elector_stage_hash_faults (const ElectorState *state, const ElectorFocus *focus);
void elector_stage_links_paint (cairo_t *cr, const ElectorStageScene *scene, const ElectorState *state,
                                const ElectorPalette *palette);
void elector_stage_paint_node (ElectorPen *pen, const ElectorStageNode *node, const ElectorStageLabel *label,
                               double radius, double x, double y);
void elector_stage_paint_x_counts (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state,
                                   const ElectorFocus *focus);
ElectorSign elector_stage_get_timer_sign (double radius);
void elector_stage_paint_timers (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state,
                                 const ElectorFocus *focus, ElectorTime time);
gboolean elector_stage_shows_flight (const ElectorState *state, const ElectorFocus *focus, const ElectorStateFlight *flight,
                                     ElectorTime time, gboolean is_ring);
void elector_stage_paint_chord (ElectorPen *pen, const ElectorStageScene *scene, const ElectorNetwork *network,
                                const ElectorStateFlight *flight);
void elector_stage_paint_messages (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state,
                                   const ElectorFocus *focus, ElectorTime time, gboolean as_arrows);

/* What has to find room on a stage: the sides of a partition, and labels. Each side has a zone of its own. Paint the
 * messages first, and then the nodes and the labels of the sides, so that no message covers a number or a word. */

/* How bad the place of a label is: it is on the outer side of the ring below the first of these, it covers something
 * from the second one on, and from the last one on there is none. */
#define ELECTOR_STAGE_LABEL_OUTSIDE 4.0
#define ELECTOR_STAGE_LABEL_COVERS 50.0
#define ELECTOR_STAGE_LABEL_NONE 60.0

gboolean elector_stage_labels_set_form (ElectorStageScene *self, guint form);
double elector_stage_labels_place (ElectorStageScene *self);
void elector_stage_labels_enlarge (ElectorStageScene *self);
gboolean elector_stage_labels_is_free (const ElectorStageScene *self, const ElectorState *state, ElectorPoint middle,
                                       ElectorPoint size);
gboolean elector_segment_crosses (const ElectorSegment *self, ElectorPoint middle, ElectorPoint size);
gboolean elector_stage_labels_has_room (const ElectorStageScene *self, const ElectorStageZone *zone,
                                        ElectorPoint corner, ElectorPoint size);
double elector_stage_labels_get_clear_share (const ElectorStageScene *self, const ElectorStageZone *zone,
                                             const ElectorSegment *lane);

gboolean elector_stage_zones_arrange (ElectorStageScene *scene, const ElectorState *state, ElectorPen *pen);
void elector_stage_zones_read (ElectorStageScene *scene, const ElectorState *state);
void elector_stage_zones_clear (ElectorStageScene *scene);
double elector_stage_zones_get_end (const ElectorStageScene *scene, ElectorNodeId from, ElectorNodeId to);

double elector_stage_zones_get_gap (const ElectorStageScene *scene);
ElectorSegment elector_stage_zones_get_ground (const ElectorStageScene *scene);

void elector_stage_zone_set_box (ElectorStageZone *self, const ElectorSegment *diagonal);
gboolean elector_stage_zone_contains (const ElectorStageZone *self, ElectorPoint point);

void elector_stage_zones_draw (cairo_t *cr, const ElectorStageScene *scene, const ElectorPalette *palette);
void elector_stage_zone_draw (cairo_t *cr, const ElectorStageZone *self, const ElectorPalette *palette);
void elector_stage_zones_write (ElectorPen *pen, const ElectorStageScene *scene, const ElectorConfig *config,
                                const ElectorFocus *focus);

gboolean elector_stage_sites_place (ElectorStageScene *scene, const ElectorStageZone *side_label);
void elector_stage_sites_extend (ElectorStageScene *scene);
const ElectorStageZone *elector_stage_sites_find (const ElectorStageScene *scene, ElectorPoint point);
void elector_stage_sites_write (ElectorPen *pen, const ElectorStageScene *scene, const ElectorConfig *config);
void elector_stage_sites_paint_menus (ElectorPen *pen, const ElectorStageScene *scene);
