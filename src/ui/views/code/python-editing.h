/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Edits that know Python: indenting, and commenting lines out. */

#pragma once

#include <gtksourceview/gtksource.h>

#define ELECTOR_INDENT_WIDTH 4

#define ELECTOR_TYPE_PYTHON_INDENTER (elector_python_indenter_get_type ())
G_DECLARE_FINAL_TYPE (ElectorPythonIndenter, elector_python_indenter, ELECTOR, PYTHON_INDENTER, GObject)

/* Comments out the selected lines, or the cursor's; or removes the comment signs if all of them have one. */
void elector_python_toggle_comment (GtkTextBuffer *buffer);
