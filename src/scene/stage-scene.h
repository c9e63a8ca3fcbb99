/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Where things are on the stage: nodes on a ring, links between them, packets on their way, timers running out.
 *
 * Geometry only: nothing here draws. Lengths are logical pixels; x grows to the right and y downwards; shares and
 * progress are 0 .. 1. The ring is an ellipse, filled clockwise from its top in ring order. Where one row of nodes
 * would get too small to hit, there are several rows, one inside the other, and consecutive nodes take turns. */

#pragma once

#include "core/sites.h"
#include "core/state.h"
#include "outlook/needs.h"

/* Above this many nodes, a healthy link is drawn only under the pointer. */
#define ELECTOR_STAGE_MAX_DRAWN_LINK_NODES 9

/* Likewise one between two sites. */
#define ELECTOR_STAGE_MAX_SITE_LINK_NODES 5

/* Up to this many nodes, the pointer finds all links; above it, and for a ring algorithm, only those between neighbors
 * and those that are cut. */
#define ELECTOR_STAGE_MAX_LINK_NODES 20

/* Above that, at most this many cut links are drawn. */
#define ELECTOR_STAGE_MAX_CUTS 200

/* Half of the smallest target that a pointer is asked to hit. */
#define ELECTOR_STAGE_TARGET_RADIUS 12.0

/* Up to this many nodes, each has a label; above it, up to ELECTOR_STAGE_MAX_LABELS, only leaders have one. */
#define ELECTOR_STAGE_MAX_LABELED_NODES 12
#define ELECTOR_STAGE_MAX_LABELS 50

/* A pointer this near to a link is on it. */
#define ELECTOR_STAGE_LINK_REACH 6.0

/* A pointer this near to the middle of a message is on it. */
#define ELECTOR_STAGE_PACKET_REACH 12.0

/* The smallest radii of nodes that have a label, a number, a mark, a ring for their timer. */
#define ELECTOR_STAGE_LABEL_RADIUS 14.0
#define ELECTOR_STAGE_NUMBER_RADIUS 8.0
#define ELECTOR_STAGE_MARK_RADIUS ELECTOR_STAGE_NUMBER_RADIUS
#define ELECTOR_STAGE_TIMER_RADIUS 8.0

/* More messages than this are dots: nobody reads so many letters. */
#define ELECTOR_STAGE_MAX_LETTERS 200

/* At most this many messages are drawn. If there are more, only every second, fourth, eighth … is: large elections have
 * hundreds of thousands under way. */
#define ELECTOR_STAGE_MAX_DOTS 4096

/* Up to this many messages draw their way behind them. */
#define ELECTOR_STAGE_MAX_TRAILS 80

typedef struct
{
  double x;
  double y;
} ElectorPoint;

typedef struct
{
  ElectorPoint start;
  ElectorPoint end;
} ElectorSegment;

typedef enum
{
  ELECTOR_DIRECTION_LEFT,
  ELECTOR_DIRECTION_RIGHT,
  ELECTOR_DIRECTION_UP,
  ELECTOR_DIRECTION_DOWN
} ElectorDirection;

/* What the label of a node needs in the pen's font. A width of 0: there are no labels. */
typedef struct
{
  double width;
  double height;
  double line;      /* the height of one line of text */
  double min_scale; /* It may shrink to this share of its size. */
  double line_width; /* of its first line alone; 0: the same as width */
  double belief_width; /* that "Follower of 5" takes where the layout has room to spare; 0: no node follows */
} ElectorStageLabelSize;

/* The height of a candidate's row of votes, in lines of text. */
#define ELECTOR_STAGE_BALLOT_LINES 1.4

/* Where the words about a node stand, seen from its middle. y is the middle of the text; x is its start (align 0), its
 * middle (0.5) or its end (1). align is negative where there is no room. */
typedef struct
{
  double x;
  double y;
  double align;
  double width; /* that it may take, like the next one */
  double height;
  double line;  /* the distance between its lines */
  double scale; /* of its text, relative to the font of the pen */
} ElectorStageLabel;

/* One side of a partition, or the card of a site. */
typedef struct
{
  guint n_nodes;
  ElectorNodeId member; /* any of its nodes */
  ElectorSide side;     /* what its label says. A card is stuck if its site is down. */
  guint site;           /* of a card */
  ElectorPoint center;  /* of the ring on which its nodes are */
  ElectorPoint *points; /* owned; its outline, convex and clockwise */
  guint n_points;
  ElectorPoint text;    /* the upper left corner of its label; -1 and -1: there is no room */
  ElectorPoint text_size;
  double text_align;    /* 0: its lines begin at the left; 1: they end at the right */
  double text_scale;    /* relative to the font of the pen */
  gboolean has_verdict; /* The label has room for its second line. */
} ElectorStageZone;

typedef struct
{
  guint n_nodes;
  const ElectorProtocol *protocol; /* only to be compared; may be NULL */
  gboolean is_ring;                /* The algorithm runs on a ring. */
  ElectorNodeId server;            /* the only node that the others talk to, or ELECTOR_NO_NODE */
  double width;
  double height;
  double node_radius;
  ElectorStageLabelSize label_need;
  double max_label_scale;  /* above 1 where the nodes are large */
  guint label_form;        /* see elector_stage_labels_set_form(), which sets the next two */
  ElectorPoint label_size; /* what there is room for */
  double label_scale;      /* of the words on the stage */
  double min_message_size; /* set by a caller whose small stage must stay legible */
  double max_radius;       /* of the nodes */
  ElectorStageLabel *labels; /* owned; node i at [i - 1]. NULL: there is no room for words */
  gboolean labels_all; /* each node has a label; otherwise those have one that lead */
  double squeeze;        /* of the ring; below 1 where labels need the room */
  double max_aspect;     /* of the ring; larger than usual for the sake of many nodes or a low stage */
  double min_span;       /* the width that the ring and its nodes keep, even if labels beside them would need it */
  gboolean has_arcs;     /* The ring is pulled apart into a right and a left arc, with all labels beside them. */
  ElectorPoint center;   /* of the ring */
  double ring_x;         /* half axes of the outermost row; 0 for a single node */
  double ring_y;
  guint n_rows;
  double row_pitch; /* how much smaller the half axes of the next row are */
  ElectorPoint *nodes; /* owned; node i at [i - 1] */
  ElectorPoint *slots; /* owned; where they are while the network is whole */
  double whole_radius; /* node_radius, label_form and labels_all while it is whole */
  guint whole_label_form;
  gboolean whole_labels_all;
  ElectorNodeId *order; /* owned; the node at each position of the ring */
  guint16 *sides;      /* owned; of a split network, that of node i at [i - 1], from 1 on; NULL: it is whole */
  ElectorStageZone *zones; /* owned; side i at [i - 1] */
  guint n_zones;
  const ElectorSites *sites; /* or NULL */
  ElectorStageZone *cards;   /* owned; NULL: no sites are shown */
  guint n_cards;
  gboolean is_cramped; /* The cards are so small that a label may be nearer to another node than to its own. */
  guint16 *card_of; /* owned; the index of the card of node i at [i - 1] */
} ElectorStageScene;

void elector_stage_scene_init (ElectorStageScene *self, guint n_nodes, double width, double height,
                               ElectorStageLabelSize label_need);
void elector_stage_scene_init_for (ElectorStageScene *self, const ElectorConfig *config, double width, double height,
                                   ElectorStageLabelSize label_need);
double elector_stage_scene_place_ring (ElectorStageScene *self, ElectorNodeId *members, guint n_members,
                                       const ElectorSegment *room, double max_radius, double share);
gboolean elector_stage_scene_is_for (const ElectorStageScene *self, const ElectorConfig *config);
void elector_stage_scene_clear (ElectorStageScene *self);

ElectorPoint elector_stage_scene_get_node (const ElectorStageScene *self, ElectorNodeId node);
const ElectorStageLabel *elector_stage_scene_get_label (const ElectorStageScene *self, const ElectorStatus *status,
                                                        ElectorNodeId node);
ElectorSegment elector_stage_scene_get_link (const ElectorStageScene *self, ElectorNodeId from, ElectorNodeId to);
ElectorSegment elector_stage_scene_get_lane (const ElectorStageScene *self, ElectorNodeId from, ElectorNodeId to);
gboolean elector_stage_scene_is_split (const ElectorStageScene *self, guint one, guint other);
GArray *elector_stage_scene_list_links (const ElectorStageScene *self, const ElectorNetwork *network);
gboolean elector_stage_scene_shows_link (const ElectorStageScene *self, const ElectorNetwork *network,
                                         ElectorLink link);
double elector_stage_scene_get_share (const ElectorStageScene *self, const ElectorStateFlight *flight,
                                      ElectorTime time);
ElectorPoint elector_stage_scene_get_packet (const ElectorStageScene *self, const ElectorStateFlight *flight,
                                             ElectorTime time);

gboolean elector_stage_scene_hit_link (const ElectorStageScene *self, const ElectorNetwork *network, double x, double y,
                                       ElectorLink *link);
gboolean elector_stage_scene_hit_packet (const ElectorStageScene *self, const ElectorState *state, ElectorTime time,
                                         double x, double y, guint *slot);
guint elector_stage_scene_divide (const ElectorStageScene *self, const ElectorSegment *line, guint16 *sides);
ElectorSegment elector_stage_scene_extend (const ElectorStageScene *self, const ElectorSegment *line);
ElectorNodeId elector_stage_scene_get_neighbor (const ElectorStageScene *self, ElectorNodeId node,
                                                ElectorDirection direction);

double elector_stage_get_margin (double radius);
double elector_stage_get_halo_width (double radius);
double elector_stage_get_clearance (double radius);
double elector_stage_get_message_size (double radius);
ElectorPoint elector_segment_get_point (const ElectorSegment *self, double share);
double elector_segment_get_angle (const ElectorSegment *self);
double elector_segment_get_distance (const ElectorSegment *self, double x, double y);
double elector_flight_get_progress (const ElectorStateFlight *self, ElectorTime time);
double elector_timer_find_fraction (const ElectorProtocol *protocol, const ElectorNodeState *node, ElectorTime time);
char *elector_group_format (guint group);
