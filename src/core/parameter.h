/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The values of an algorithm's parameters: durations, or plain numbers. */

#pragma once

#include "core/protocol.h"

/* Errors: ELECTOR_ERROR. */
gboolean elector_parameter_parse (const ElectorParameter *self, const char *text, ElectorRange *value, GError **error);
char *elector_parameter_format (const ElectorParameter *self, const ElectorRange *value);
gboolean elector_parameter_is_default (const ElectorParameter *self, const ElectorRange *value);

/* Returns the value of a parameter, or 0 if the algorithm has none with that id. */
ElectorRange elector_config_find_parameter (const ElectorConfig *self, const char *id);
