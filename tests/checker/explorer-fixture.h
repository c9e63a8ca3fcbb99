/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the tests of the explorer share. */

#pragma once

#include "checker/explorer.h"

ElectorSearch make_search (const ElectorProtocol *protocol, guint n_nodes, guint32 rules);
ElectorExplorer *explore (const ElectorSearch *search, ElectorSearchProgress *progress);
void assert_happens_again (ElectorExplorer *explorer);
guint assert_found (const ElectorSearch *search, ElectorProperty property, guint most_moves);
guint64 assert_nothing_found (const ElectorSearch *search, ElectorOutcome outcome);
guint64 assert_holds (const ElectorSearch *search);
guint64 assert_no_room (const ElectorSearch *search);
void assert_refused (ElectorSearch search);
guint assert_deposed (const ElectorSearch *search);
