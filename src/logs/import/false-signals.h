/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Some programs log the same line when they are told to stop and when they stop for a reason of their own. */

#pragma once

#include "logs/import/cluster.h"

void elector_member_drop_false_signals (ElectorMember *self, ElectorTime timeout);
