/* SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

/* worker, from 0 on, is a different number for each thread. */
typedef void (*ElectorJob) (gpointer data, guint worker, guint item);

void elector_share_out (guint n_workers, ElectorJob job, gpointer data, guint n_items);
