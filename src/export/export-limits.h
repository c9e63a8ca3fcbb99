/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Refuses an export that would lack events, or exhaust the memory. */

#pragma once

#include "export/export.h"

gboolean elector_export_check_limits (const ElectorExport *export, const ElectorShowdownShot *shot, GError **error);
