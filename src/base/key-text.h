/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Rewrites a key file as people type or paste it into the form that GKeyFile reads. Every line keeps its number. */

#pragma once

#include <glib.h>

/* A kind of file whose values are matched against other text. Its groups and values keep their case. */
typedef struct
{
  const char *const *keys;          /* they may be typed in any case, and are rewritten as they are spelled here */
  const char *const *verbatim_keys; /* those whose values are not changed at all */
} ElectorKeyDialect;

char *elector_key_text_normalize (const char *text);
char *elector_key_text_normalize_dialect (const char *text, const ElectorKeyDialect *dialect);
gboolean elector_key_text_may_have_comment (const char *line);
gboolean elector_key_text_has_group (const char *data, gssize length, const char *group);
