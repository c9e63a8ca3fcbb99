/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds which of many literal strings occur in a line, in one pass whose cost hardly depends on their number. */

#pragma once

#include <glib.h>

typedef struct _ElectorLiteralSet ElectorLiteralSet;

ElectorLiteralSet *elector_literal_set_new (void);
void elector_literal_set_free (ElectorLiteralSet *self);
guint elector_literal_set_add (ElectorLiteralSet *self, const char *literal);
const guint *elector_literal_set_search (ElectorLiteralSet *self, const char *text, gsize length, guint *n_found);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorLiteralSet, elector_literal_set_free)
