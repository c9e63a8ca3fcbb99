/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The geometry of the log grid: which indices and nodes are shown in an area, and where their cells are.
 *
 * Cells shrink until they reach the smallest legible size. Beyond that, indices are left out, except the end of the
 * logs and the places where they diverge, and nodes with equal logs share a line. A layout borrows nothing from its
 * grid. Lengths are those of the pen, from the upper left corner of the area. */

#pragma once

#include "scene/log-grid.h"
#include "scene/pen.h"

/* The index of a column that stands for omitted indices. */
#define ELECTOR_LOG_GAP 0

/* The height of a line of the headings or the key, in multiples of the text size. */
#define ELECTOR_LOG_TEXT_PITCH 1.6

typedef struct
{
  double x;
  double y;
  double width;
  double height;
} ElectorBox;

typedef struct
{
  ElectorLogGridEntry entry;
  ElectorLogGridEntry overwritten; /* what the node had at this index a moment ago */
  guint32 missing;                 /* the acknowledged write that belongs in this empty cell, or 0 */
  gboolean is_compared;            /* An empty log has this mark in its first cell. */
  gboolean is_marked;              /* It is in the focus of a lesson's step. */
  gboolean is_added;               /* The winner of the vote in the focus has appended it since. */
  gboolean is_next;                /* The leader's nextIndex for the node points here. */
} ElectorLogCell;

/* One row of the grid, or several equal ones. */
typedef struct
{
  char name[48];
  guint n_nodes; /* 0: the line of the lost entries */
  ElectorRole role;
  ElectorCondition condition;
  gboolean is_old;
} ElectorLogLine;

typedef struct
{
  double width; /* of the area */
  double height;
  double text_size;  /* of headings and the key */
  double digit_size; /* of the terms */
  ElectorBox table;  /* the cells, without headings */
  double head_x;     /* where the heads of the lines begin */
  double sign_width; /* of the part of a head that shows the role; may be 0 */
  double column_pitch;
  double line_pitch;
  gboolean has_title;
  gboolean is_plain;
  gboolean has_focus;
  guint n_key_lines;     /* that have room below the table */
  const char *subtitle;  /* interned, like the next one */
  const char *term_text; /* a format with the number of a term */
  gboolean knows_commits;
  gboolean has_x;       /* A write's cell shows the x that it sets, and a small term. */
  gboolean has_no_logs; /* The algorithm has none, which a note says. */

  guint n_columns;
  guint32 *indices; /* of each column, or ELECTOR_LOG_GAP */
  guint n_lines;    /* 0: the area is too small */
  ElectorLogLine *lines;
  ElectorLogCell *cells; /* line by line */
  guint n_omitted;       /* nodes without a line; a note below the last line counts them */
} ElectorLogLayout;

void elector_log_layout_init (ElectorLogLayout *self, const ElectorLogGrid *grid, ElectorPen *pen, double font_size,
                              double width, double height);
void elector_log_layout_clear (ElectorLogLayout *self);
gboolean elector_log_layout_equal (const ElectorLogLayout *self, const ElectorLogLayout *other);

const ElectorLogCell *elector_log_layout_get_cell (const ElectorLogLayout *self, guint line, guint column);
ElectorBox elector_log_layout_get_box (const ElectorLogLayout *self, guint line, guint column);
ElectorBox elector_log_layout_get_outline (const ElectorLogLayout *self);
char *elector_log_layout_describe_cell (const ElectorLogLayout *self, guint line, guint column);
char *elector_log_layout_describe_point (const ElectorLogLayout *self, double x, double y);

ElectorPoint elector_log_layout_measure (const ElectorLogGrid *grid, ElectorPen *pen, double font_size);
ElectorBox elector_log_layout_split_stage (guint n_nodes, const ElectorFocus *focus, gboolean is_short,
                                           double font_size, ElectorPoint *stage);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorLogLayout, elector_log_layout_clear)
