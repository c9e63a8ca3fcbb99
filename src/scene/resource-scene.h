/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The shared resource that the client writes to: its newest entries, the writes that they have overwritten, and those
 * that it has rejected. */

#pragma once

#include "core/client.h"
#include "scene/pen.h"
#include "trace/focus.h"

#define ELECTOR_RESOURCE_MAX_ENTRIES 12

typedef struct
{
  guint32 number;     /* 0: there is no such write */
  ElectorNodeId node; /* the leader that accepted it */
} ElectorResourceWrite;

typedef struct
{
  ElectorResourceWrite write;
  ElectorResourceWrite overwritten; /* what the entry held before */
  gboolean is_lost;                 /* A leader lacks the write, although nothing has replaced it yet. */
  guint32 n_missing;                /* So many writes just before this one have not been accepted. */
  ElectorRefusal why_missing;       /* the reason for all of them, or ELECTOR_N_REFUSALS */
  guint32 job;                      /* in a job queue: the one that the write assigns, from 1 */
  guint32 n_assigned;               /* and how often that has been assigned */
  guint32 n_rejected;               /* Unless this is 0, the entry stands for so many fenced writes, up to this one. */
  guint32 token;                    /* the token or term that those showed */
  guint32 fence;                    /* and the one that the resource had seen */
} ElectorResourceEntry;

typedef struct
{
  const ElectorConfig *config; /* borrowed from the trace */
  guint n_entries;
  ElectorResourceEntry entries[ELECTOR_RESOURCE_MAX_ENTRIES]; /* the most recently written ones, by age */
} ElectorResourceScene;

gboolean elector_resource_is_job_queue (const ElectorConfig *config);
double elector_resource_get_height (ElectorPen *pen, const ElectorConfig *config, const ElectorFocus *focus);
void elector_resource_scene_read (ElectorResourceScene *self, ElectorTrace *trace, guint position);
void elector_resource_scene_mark_lost (ElectorResourceScene *self, const ElectorStateClient *client);

/* Paints a fencing token as a tag around a text, and returns its width. x is aligned like that of a text. */
double elector_token_paint (ElectorPen *pen, const char *text, const ElectorInk *ink, gboolean is_stale, double x,
                            double y, double align);

void elector_resource_paint (ElectorPen *pen, ElectorTrace *trace, guint position, const ElectorState *state,
                             const ElectorFocus *focus, double y, double width);
char *elector_resource_describe (ElectorTrace *trace, guint position, const ElectorState *state,
                                 const ElectorFocus *focus);
