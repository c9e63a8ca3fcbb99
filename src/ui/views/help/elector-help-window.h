/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The help window: the table of contents or the search results, beside one page of the manual. */

#pragma once

#include "help-search.h"

#include <adwaita.h>

#define ELECTOR_TYPE_HELP_WINDOW (elector_help_window_get_type ())
G_DECLARE_FINAL_TYPE (ElectorHelpWindow, elector_help_window, ELECTOR, HELP_WINDOW, AdwWindow)

ElectorHelpWindow *elector_help_window_present (GtkWindow *owner, const ElectorProtocol *protocol);
ElectorHelpWindow *elector_help_window_present_link (GtkWindow *owner, const char *link);
void elector_help_window_open_topic (GtkWindow *owner, const ElectorHelpTopic *topic);
ElectorHelpLocation elector_help_window_get_location (ElectorHelpWindow *self);
