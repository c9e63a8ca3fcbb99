/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Whether a client writes, and whether the resource that it writes to fences. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_CLIENT_BOX (elector_client_box_get_type ())
G_DECLARE_FINAL_TYPE (ElectorClientBox, elector_client_box, ELECTOR, CLIENT_BOX, ElectorView)

void elector_client_box_set_has_fencing (ElectorClientBox *self, gboolean has_fencing);
