/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The results for the text of a search entry, in the help and on Learn. It is visible only while the entry has text.
 * In the entry, Enter chooses the best result, and Down moves to it.
 *
 * Signal "chosen" (const ElectorHelpTopic *topic). */

#pragma once

#include <adwaita.h>

#define ELECTOR_TYPE_SEARCH_RESULTS (elector_search_results_get_type ())
G_DECLARE_FINAL_TYPE (ElectorSearchResults, elector_search_results, ELECTOR, SEARCH_RESULTS, AdwBin)

void elector_search_results_attach (ElectorSearchResults *self, GtkSearchEntry *entry, guint limit,
                                    const char *list_style);
