/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Rewrites a key file as people type or paste it into the form that GKeyFile reads. Every line keeps its number. */

#pragma once

#include <glib.h>

char *elector_key_text_normalize (const char *text);
gboolean elector_key_text_has_group (const char *data, gssize length, const char *group);
