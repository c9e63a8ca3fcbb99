/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The algorithms that there are: the built-in ones, and then those that were registered at run time. The first is run
 * when nobody names one. Any thread may call these functions. */

#pragma once

#include "core/protocol-error.h"
#include "core/protocol.h"

/* The number of different ids, built-in ones included. A set of algorithms fits 32 bits. */
#define ELECTOR_REGISTRY_MAX_PROTOCOLS 32

gboolean elector_registry_add (const ElectorProtocol *protocol, GError **error);

guint elector_registry_get_n_protocols (void);
const ElectorProtocol *elector_registry_get_protocol (guint i);
const ElectorProtocol *elector_registry_find_protocol (const char *id);
int elector_registry_get_index (const ElectorProtocol *protocol);
guint32 elector_registry_get_bit (const ElectorProtocol *protocol);
guint32 elector_registry_get_native (void);
guint elector_registry_get_revision (const ElectorProtocol *protocol);
