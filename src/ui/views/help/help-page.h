/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One page of the manual, parsed from Markdown into a flat list of blocks. Pictures are left out, because they show the
 * program in which the page is being read. */

#pragma once

#include <glib.h>

typedef enum
{
  ELECTOR_HELP_BLOCK_HEADING,
  ELECTOR_HELP_BLOCK_PARAGRAPH,
  ELECTOR_HELP_BLOCK_CODE,
  ELECTOR_HELP_BLOCK_TABLE,
} ElectorHelpBlockKind;

typedef struct
{
  ElectorHelpBlockKind kind;
  char *text;       /* Plain text; for a table, one line for each row. */
  char *markup;     /* GtkLabel markup, for a heading or a paragraph. */
  GPtrArray *links; /* The targets of its links, as written. */
  guint indent;     /* The number of lists and quotations around it. */
  char *marker;     /* The bullet or number if the block starts a list item, or NULL. */
  guint level;      /* For a heading: 1 to 6. */
  char *anchor;     /* For a heading: the anchor that GitHub and GitLab give it. */
  guint n_columns;  /* For a table. */
  GPtrArray *cells; /* For a table: the markup of its cells, row by row, starting with the header. */
} ElectorHelpBlock;

typedef struct
{
  char *path;        /* Relative to docs, such as "help/glossary.md". */
  const char *title; /* The first heading, or else the path. */
  GPtrArray *blocks;
} ElectorHelpPage;

ElectorHelpPage *elector_help_page_parse (const char *path, const char *markdown);
void elector_help_page_free (ElectorHelpPage *self);
const ElectorHelpBlock *elector_help_page_find_heading (const ElectorHelpPage *self, const char *anchor);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorHelpPage, elector_help_page_free)
