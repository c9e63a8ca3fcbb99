/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A companion is a program that runs beside each member, as PostgreSQL does beside Patroni. Its own log does not say
 * which member it belongs to, so the host, the file name or the folder must. */

#pragma once

#include "logs/import/log-stream.h"

void elector_streams_assign_companions (ElectorLogContents *contents);
