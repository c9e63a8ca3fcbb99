/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Precompiled for the window's sources: parsing these headers takes longer than compiling most of the files. */

#include <adwaita.h>
#include <gtksourceview/gtksource.h>
