/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Precompiled for all sources that do not use GTK. */

#include <gio/gio.h>
#include <math.h>
