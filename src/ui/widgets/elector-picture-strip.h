/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A failing run as a strip of pictures, one for each step. The last picture has a frame, because it shows the failure.
 * Each picture is a button, and the caller decides what it does. A run that is too long for pictures is shown as its
 * account in words. */

#pragma once

#include "run/elector-scenario.h"
#include "trace/account.h"

#include <adwaita.h>

#define ELECTOR_TYPE_PICTURE_STRIP (elector_picture_strip_get_type ())
G_DECLARE_FINAL_TYPE (ElectorPictureStrip, elector_picture_strip, ELECTOR, PICTURE_STRIP, AdwBin)

/* Whether the pictures are small, with more of them in a row. Call it while the strip is empty. */
void elector_picture_strip_set_compact (ElectorPictureStrip *self, gboolean is_compact);

/* Appends a picture of a run at a time. Returns its button, which belongs to the strip. */
GtkWidget *elector_picture_strip_append (ElectorPictureStrip *self, ElectorScenario *run, ElectorTime time,
                                         const char *caption);
void elector_picture_strip_clear (ElectorPictureStrip *self);

/* Returns the button of a picture, counted from 0, or NULL. */
GtkWidget *elector_picture_strip_get_picture (ElectorPictureStrip *self, guint index);

/* Returns the steps of an account as a list, and the state of the nodes at the end. */
GtkWidget *elector_account_new_widget (const ElectorAccount *account);

/* Returns the sentences that say which rule the marked step breaks. The account must have one. */
char *elector_account_format_mark (const ElectorAccount *account);
