/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The buttons below the stage: partition the network, send a write or a read, delay and lose messages. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_TROUBLES (elector_troubles_get_type ())
G_DECLARE_FINAL_TYPE (ElectorTroubles, elector_troubles, ELECTOR, TROUBLES, ElectorView)

void elector_troubles_set_brief (ElectorTroubles *self);
int elector_troubles_fit (ElectorTroubles *self, int room);
