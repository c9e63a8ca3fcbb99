/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the controls of a question say about the faults that its search may use. */

#pragma once

#include "checker/explorer.h"

/* Whether the search can be made with and without a partition. */
gboolean elector_search_offers_partition (const ElectorSearch *search);

/* Returns a translated sentence with the faults that have no control of their own, or NULL if there are none. */
char *elector_search_format_other_faults (const ElectorSearch *search);
