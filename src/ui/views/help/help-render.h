/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Turns the blocks of a help page into widgets. */

#pragma once

#include "help-page.h"

#include <gtk/gtk.h>

/* A relative link activates this action on its label, with the link as a string parameter. */
#define ELECTOR_HELP_FOLLOW_ACTION "help.follow"

GtkWidget *elector_help_render_block (const ElectorHelpBlock *block, gboolean narrow);
