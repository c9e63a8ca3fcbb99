/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The code that one event ran, as the rows of This Step: the handler, with each function that it called nested at the
 * call. The rows come from the probes of the Python host, or else from the labels in the trace. */

#pragma once

#include "run/elector-listing.h"
#include "trace/elector-trace.h"

typedef enum
{
  ELECTOR_STEP_ROW_RAN,     /* a statement that ran */
  ELECTOR_STEP_ROW_HEADER,  /* the `def` of a function that was called */
  ELECTOR_STEP_ROW_CLAUSE,  /* an `else:` or `finally:` whose block ran */
  ELECTOR_STEP_ROW_SKIPPED, /* the first of one or more statements that did not run */
} ElectorStepRowKind;

/* How much a call deserves to be open. */
typedef enum
{
  ELECTOR_STEP_PRIORITY_NONE,
  ELECTOR_STEP_PRIORITY_HELD, /* A condition within the call was true. */
  ELECTOR_STEP_PRIORITY_SENDS,
  ELECTOR_STEP_PRIORITY_ERROR, /* The call is open even if its rows do not fit. */
} ElectorStepPriority;

typedef enum
{
  ELECTOR_STEP_OUTCOME_NONE = 0, /* The line is no condition, or was not tested. */
  ELECTOR_STEP_OUTCOME_YES = 1 << 0,
  ELECTOR_STEP_OUTCOME_NO = 1 << 1, /* A condition in a loop can have both outcomes. */
} ElectorStepOutcome;

/* What stands beside a line. */
typedef struct
{
  GStrv texts; /* translated, like "3 == 5: no"; owned */
  gboolean fails;
} ElectorStepValues;

typedef struct
{
  ElectorStepRowKind kind;
  guint line;    /* in the listing, from 0 */
  int parent;    /* the index of the earlier row whose call this row belongs to, or -1 */
  guint indent;  /* in levels, within that call */
  char *code;    /* the whole statement on one line; owned */
  char *comment; /* without the "#", or ""; owned */
  ElectorStepValues values;
  gboolean is_brief; /* There is no room for the values, unless they fit beside the code. */
  ElectorStepOutcome outcome;
  char *operands; /* of a condition, the values that decided: "stale is False: no"; owned, or NULL */
  char *sentence; /* why the line did what it did, from the notes or a comment; owned, or NULL */

  /* Of a row that calls functions of the program. */
  gboolean is_call;
  gboolean is_open;
  ElectorStepPriority priority;
  ElectorStepValues folded; /* all that the call did */
} ElectorStepRow;

typedef struct
{
  GArray *rows; /* of ElectorStepRow; empty if no code ran */
  int deciding; /* the index of the row that decided the event, or -1; see step-reasons.h */
  gboolean has_values;
  gboolean shows_skipped;
} ElectorStepOutline;

/* Reads the host's reply to a probe. clock_rate is that of the node, as core/clock.h keeps it. Returns NULL if the
 * reply has no valid rows; the error then says why. */
ElectorStepOutline *elector_step_outline_new_from_reply (const char *reply, ElectorListing *listing,
                                                         const ElectorProtocol *protocol, guint32 clock_rate,
                                                         GError **error);

/* Lists the lines that the trace has for the event at a position, without values. listing is in Python. */
ElectorStepOutline *elector_step_outline_new_from_labels (ElectorListing *listing, ElectorTrace *trace, guint event);

ElectorStepOutline *elector_step_outline_ref (ElectorStepOutline *self);
void elector_step_outline_unref (ElectorStepOutline *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorStepOutline, elector_step_outline_unref)

static inline ElectorStepRow *
elector_step_outline_get_row (const ElectorStepOutline *self, guint index)
{
  return &g_array_index (self->rows, ElectorStepRow, index);
}

static inline const ElectorStepValues *
elector_step_row_get_values (const ElectorStepRow *self)
{
  return self->is_call && !self->is_open ? &self->folded : &self->values;
}

/* Returns the sentence that stands below a row if that row has decided, or NULL. */
static inline const char *
elector_step_row_get_reason (const ElectorStepRow *self)
{
  return self->sentence != NULL ? self->sentence : self->operands;
}

/* Returns the reason that stands below the row with this index. It is NULL unless that row has decided. */
static inline const char *
elector_step_outline_get_reason (const ElectorStepOutline *self, int index)
{
  if (index < 0 || index != self->deciding)
    return NULL;
  return elector_step_row_get_reason (elector_step_outline_get_row (self, (guint) index));
}

/* Says what a line did in this event. */
char *elector_step_row_describe (const ElectorStepRow *self);

/* Whether all calls around a row are open, and the row is not a skipped one that is left out. */
gboolean elector_step_outline_shows (const ElectorStepOutline *self, guint index);

/* Returns the first row of a line that ran, or -1. */
int elector_step_outline_find_line (const ElectorStepOutline *self, guint line);
