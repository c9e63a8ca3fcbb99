/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Checks the description of a protocol against the contract of core/protocol.h. */

#pragma once

#include "core/protocol-error.h"
#include "core/protocol.h"

gboolean elector_protocol_validate (const ElectorProtocol *self, GError **error);
