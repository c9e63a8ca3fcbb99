/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What messages have to expect: how many get lost or are doubled, and how long they take. On all links, or on one. */

#pragma once

#include "base/types.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_QUALITY (elector_quality_get_type ())
G_DECLARE_FINAL_TYPE (ElectorQuality, elector_quality, ELECTOR, QUALITY, ElectorView)

void elector_quality_set_link (ElectorQuality *self, ElectorNodeId from, ElectorNodeId to, gboolean one_way);
void elector_quality_apply (ElectorQuality *self);
