/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Interned data: one permanent copy of each distinct value. */

#pragma once

#include <glib.h>

gconstpointer elector_intern (gconstpointer data, gsize size);
