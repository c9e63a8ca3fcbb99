/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Offers the search for failures (search/fuzzer.h) for a question that the model checker cannot finish. */

#pragma once

#include "checker/explorer.h"

#include <adwaita.h>

#define ELECTOR_TYPE_FUZZ_VIEW (elector_fuzz_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorFuzzView, elector_fuzz_view, ELECTOR, FUZZ_VIEW, AdwBin)

/* Shows the view for a question, unless it is visible already or the search cannot run for that question. */
void elector_fuzz_view_offer (ElectorFuzzView *self, const ElectorSearch *question);

/* Opens the failing run that is shown, at its beginning. Returns FALSE if none is shown. */
gboolean elector_fuzz_view_open_run (ElectorFuzzView *self, gboolean plays);

/* Hides the view, abandons its search, and forgets its result. */
void elector_fuzz_view_withdraw (ElectorFuzzView *self);
