/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Three buttons that make trouble: split the network, slow messages, lose messages. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_TROUBLES (elector_troubles_get_type ())
G_DECLARE_FINAL_TYPE (ElectorTroubles, elector_troubles, ELECTOR, TROUBLES, ElectorView)
