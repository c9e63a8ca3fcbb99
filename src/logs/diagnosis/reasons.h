/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds what the lines state about an incident besides its cause: the error, why no member took over, and lost
 * writes. */

#pragma once

#include "logs/diagnosis/elector-diagnosis.h"

void elector_incident_find_reasons (ElectorIncident *self);
