/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The text of a listing, with its lit lines and the line that is explained. */

#pragma once

#include "run/elector-listing.h"

#include <gtksourceview/gtksource.h>

#define ELECTOR_TYPE_CODE_BUFFER (elector_code_buffer_get_type ())
G_DECLARE_FINAL_TYPE (ElectorCodeBuffer, elector_code_buffer, ELECTOR, CODE_BUFFER, GtkSourceBuffer)

ElectorCodeBuffer *elector_code_buffer_new (void);
void elector_code_buffer_set_listing (ElectorCodeBuffer *self, ElectorListing *listing);
char *elector_code_buffer_dup_text (ElectorCodeBuffer *self);
void elector_code_buffer_load (ElectorCodeBuffer *self, const char *text, gboolean is_python);
void elector_code_buffer_patch (ElectorCodeBuffer *self, const char *text);
void elector_code_buffer_strike (ElectorCodeBuffer *self, guint first_line, guint n_lines);
ElectorListing *elector_code_buffer_get_listing (ElectorCodeBuffer *self);
void elector_code_buffer_set_char_width (ElectorCodeBuffer *self, int width);
void elector_code_buffer_set_width (ElectorCodeBuffer *self, int width, int char_width);

gboolean elector_code_buffer_set_lights (ElectorCodeBuffer *self, const GArray *lights);
int elector_code_buffer_get_selected (ElectorCodeBuffer *self);
void elector_code_buffer_set_selected (ElectorCodeBuffer *self, int line);
int elector_code_buffer_find_step (ElectorCodeBuffer *self, int step);
