/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The content of the log grid: one row for each node's log, and the marks on its entries. It is read from a run, or
 * built from a list of logs. log-layout.h has its geometry, and log-paint.h its painter. */

#pragma once

#include "run/elector-scenario.h"
#include "trace/focus.h"

/* An overwritten entry and a refused vote stay marked for at most this long. */
#define ELECTOR_LOG_MARK_TIME (3 * ELECTOR_SEC)

typedef struct
{
  guint32 term;          /* 0: there is no entry */
  guint32 write;         /* the number of the client's write that it holds, or 0 */
  gboolean is_committed; /* by any node, whether or not this one knows */
  gboolean is_lost;      /* It was committed or acknowledged, and a later leader lacks it. */
} ElectorLogGridEntry;

typedef struct
{
  const char *name; /* interned */
  ElectorNodeId node;
  ElectorRole role;
  ElectorCondition condition;
  gboolean is_old; /* It leads, but there is a leader of a newer term. */
  ElectorEntries log;
  ElectorEntries overwritten; /* its log before it recently lost entries, or empty */
  guint32 n_kept;             /* how many entries of that log stayed */
  guint32 next_index;         /* the leader's nextIndex for it, or 0 */
  gboolean is_compared;       /* Its last entry decided a vote. */
  gboolean is_marked;         /* The focus names entries of this very log. */
  guint32 compared;           /* the index of that entry; 0 if the log was empty */
} ElectorLogGridRow;

typedef struct
{
  GArray *rows;                /* of ElectorLogGridRow */
  const ElectorConfig *config; /* borrowed, like the next one; both are NULL for a plain list of logs */
  const ElectorLogs *logs;
  guint32 first_lost; /* the range of indices that has lost entries; 0 if there are none */
  guint32 last_lost;
  const ElectorFocus *focus; /* borrowed, or NULL */
  gboolean is_plain;         /* It has no title and no key. */
  gboolean knows_commits;
  ElectorEntries committed; /* of a plain list of logs; borrowed */

  /*< private >*/
  GArray *losses;
  gboolean has_lost_writes; /* that were acknowledged before their commit */
  gboolean has_rival_leaders;
  ElectorEntryStore store;
} ElectorLogGrid;

gboolean elector_log_grid_is_wanted (ElectorScenario *scenario, ElectorTrace *trace, guint position);

void elector_log_grid_init (ElectorLogGrid *self);
ElectorLogGridRow *elector_log_grid_add_row (ElectorLogGrid *self, const char *name, const ElectorTermRun *runs,
                                             guint n_runs);
void elector_log_grid_init_for (ElectorLogGrid *self, const ElectorState *state, ElectorTrace *trace, guint position);
void elector_log_grid_set_focus (ElectorLogGrid *self, const ElectorFocus *focus);
void elector_log_grid_make_plain (ElectorLogGrid *self);
void elector_log_grid_clear (ElectorLogGrid *self);

ElectorLogGridEntry elector_log_grid_get_entry (const ElectorLogGrid *self, ElectorEntries log, guint32 index);
ElectorLogGridEntry elector_log_grid_get_lost (const ElectorLogGrid *self, guint32 index);
guint32 elector_log_grid_get_missing (const ElectorLogGrid *self, const ElectorLogGridRow *row, guint32 index);
gboolean elector_log_grid_has_x (const ElectorLogGrid *self);
const char *elector_log_grid_get_word (const ElectorLogGrid *self, const char *word);
char *elector_log_grid_describe_row (const ElectorLogGrid *self, const ElectorLogGridRow *row);
char *elector_log_grid_describe (const ElectorLogGrid *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorLogGrid, elector_log_grid_clear)
