/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Proposes the names that can follow "self." and "self.disk.": Elector's, and those that the text defines. */

#pragma once

#include <gtksourceview/gtksource.h>

#define ELECTOR_TYPE_COMPLETION (elector_completion_get_type ())
G_DECLARE_FINAL_TYPE (ElectorCompletion, elector_completion, ELECTOR, COMPLETION, GObject)

/* Adds one to a view, which owns it. */
ElectorCompletion *elector_completion_attach (GtkSourceView *view);

/* While the list is open, Tab takes the first proposal and Escape closes it. Returns whether key was used. */
gboolean elector_completion_handle_key (ElectorCompletion *self, guint key);

/* Signal "closed" (): the list is no longer open. */
gboolean elector_completion_is_open (ElectorCompletion *self);

/* Leaves out what a node lacks if it knows only its neighbors. */
void elector_completion_set_neighbors_only (ElectorCompletion *self, gboolean neighbors_only);

/* The proposals for the word that ends at iter. */
GListModel *elector_completion_propose (ElectorCompletion *self, const GtkTextIter *iter);
