/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A full-text index in memory, made with SQLite's FTS5. A document need not contain all words of a query. Words match
 * by their stems, as parts of an identifier, as prefixes, through synonyms, and with a typing error. A query is plain
 * text: it has no operators, and need not be valid UTF-8. */

#pragma once

#include <glib.h>

typedef struct _ElectorTextIndex ElectorTextIndex;

typedef enum
{
  ELECTOR_TEXT_TITLE,
  ELECTOR_TEXT_CONTEXT, /* What the document is a part of, such as the title of its page. */
  ELECTOR_TEXT_BODY,
} ElectorTextField;

typedef struct
{
  double weight;       /* A factor of its score. */
  guint kind;          /* Results of one kind rank a little lower from the second one on. */
  gconstpointer group; /* Results of one group rank much lower from the second one on. NULL is no group. */
} ElectorTextDocument;

ElectorTextIndex *elector_text_index_new (const char *stop_words, GError **error);
void elector_text_index_free (ElectorTextIndex *self);

void elector_text_index_add_document (ElectorTextIndex *self, ElectorTextDocument document);
void elector_text_index_add_text (ElectorTextIndex *self, ElectorTextField field, const char *text,
                                  const char *translation);
void elector_text_index_add_synonym (ElectorTextIndex *self, const char *synonym, const char *term);
void elector_text_index_finish (ElectorTextIndex *self);

GArray *elector_text_index_search (ElectorTextIndex *self, const char *query, guint limit);
char *elector_text_index_make_excerpt (ElectorTextIndex *self, const char *query, const char *title, const char *text);
GStrv elector_text_index_list_unmatched (ElectorTextIndex *self, const char *query, guint limit);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorTextIndex, elector_text_index_free)
