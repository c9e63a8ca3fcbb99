/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A real system, and the median failover time in the forecast of its preset. All bars have one scale. */

#pragma once

#include <adwaita.h>

#define ELECTOR_TYPE_OUTAGE (elector_outage_get_type ())
G_DECLARE_FINAL_TYPE (ElectorOutage, elector_outage, ELECTOR, OUTAGE, AdwBin)

GtkWidget *elector_outage_new (const char *name, const char *caption, const char *scenario, const char *lesson,
                               const char *text, const char *source);
void elector_outage_measure (ElectorOutage *self);
