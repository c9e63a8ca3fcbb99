/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The rows for delay, loss and stalls, in Setup and in Delay and Loss. A change is an intervention at the cursor.
 *
 * Signal "previewed" (ElectorTunableKind, const ElectorFault *): a slider has moved. With NULL, a change is about to be
 * applied.
 * Signal "applied" (): the change has been applied. */

#pragma once

#include "run/tunable.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_NETWORK_ROWS (elector_network_rows_get_type ())
G_DECLARE_FINAL_TYPE (ElectorNetworkRows, elector_network_rows, ELECTOR, NETWORK_ROWS, ElectorView)

/* Applies a value as its slider would. */
void elector_network_rows_set (ElectorNetworkRows *self, ElectorTunableKind kind, gint64 value);

/* See elector_setting_row_reset(). */
void elector_network_rows_reset (ElectorNetworkRows *self);
