/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The page that asks who is in charge. A live cluster answers; below it are the lessons, what a leader is good for,
 * real systems, and the algorithm in short. Whatever it claims a run proves.
 *
 * Each part activates win.show-moment with a scenario that comes with the program, and a time. */

#pragma once

#include <adwaita.h>

#define ELECTOR_TYPE_LEARN_PAGE (elector_learn_page_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLearnPage, elector_learn_page, ELECTOR, LEARN_PAGE, AdwBin)
