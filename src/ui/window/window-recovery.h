/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Offers to restore an autosaved run that an earlier process left behind. */

#pragma once

#include "elector-window.h"

void elector_files_offer_lost (ElectorFiles *self);
void elector_files_install_recovery_actions (GtkWidgetClass *klass);
