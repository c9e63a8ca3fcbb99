/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Formulas in n as textbooks write them, like "n(n+1)/2", "8n log n" or "3n² − 1". "log" has the base 2. */

#pragma once

#include <glib.h>

/* The value may be infinite or NaN, as for "1/log n" with n = 1. Errors: ELECTOR_ERROR, if the text is no formula. */
gboolean elector_formula_evaluate (const char *text, guint n, double *value, GError **error);

/* The same with other variables: the lower-case letter symbols[i] has values[i], and sets bit i of *used. */
gboolean elector_formula_evaluate_with (const char *text, const char *symbols, const double *values, guint32 *used,
                                        double *value, GError **error);
