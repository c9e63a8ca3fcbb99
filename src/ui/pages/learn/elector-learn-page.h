/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The Learn page: what leader election is, with a live cluster; why a leader is needed; the lessons; real systems; the
 * code; bully against Raft; and then challenges, exercises and assignments.
 *
 * Actions: learn.show-section (s) scrolls to the section of that name; learn.toggle-animation pauses or plays;
 * learn.search moves the focus to the search field, and learn.stop-search also clears it. The pictures activate
 * win.show-moment with a bundled scenario and a time. */

#pragma once

#include "session/elector-editor.h"

#include <adwaita.h>

#define ELECTOR_TYPE_LEARN_PAGE (elector_learn_page_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLearnPage, elector_learn_page, ELECTOR, LEARN_PAGE, AdwBin)

GtkWidget *elector_learn_page_new (ElectorEditor *editor);
