/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The values of an algorithm's parameters: durations, or plain numbers. */

#pragma once

#include "core/protocol.h"

/* Errors: ELECTOR_ERROR. */
gboolean elector_parameter_parse (const ElectorParameter *self, const char *text, ElectorRange *value, GError **error);
char *elector_parameter_format (const ElectorParameter *self, const ElectorRange *value);
gboolean elector_parameter_is_default (const ElectorParameter *self, const ElectorRange *value);

/* Returns the index of a timeout that is random by default, so that votes seldom split, but has been given one value;
 * or -1. The sentence says so, and is NULL without one. */
int elector_config_find_fixed_timeout (const ElectorConfig *self);
char *elector_config_format_fixed_timeout (const ElectorConfig *self);

/* Returns the value of a parameter, or 0 if the algorithm has none with that id. */
ElectorRange elector_config_find_parameter (const ElectorConfig *self, const char *id);
