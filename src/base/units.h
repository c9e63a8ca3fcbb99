/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Durations, ranges and shares as people write them: "150 ms", "10ms..20ms", "20%". */

#pragma once

#include "base/types.h"

#define ELECTOR_PER_MILLION 1000000u

#define ELECTOR_HOUR (3600 * ELECTOR_SEC)

char *elector_split_word (char *text);
gboolean elector_is_time_unit (const char *word);
gboolean elector_parse_duration (const char *text, ElectorTime *duration, GError **error);
gboolean elector_parse_interval (const char *text, ElectorTime *interval, GError **error);
gboolean elector_parse_clock (const char *text, ElectorTime *time, GError **error);
gboolean elector_parse_range (const char *text, ElectorRange *range, GError **error);
gboolean elector_parse_share (const char *text, guint *per_million, GError **error);
gboolean elector_parse_percentage (const char *text, guint maximum, guint *per_million, GError **error);
gboolean elector_parse_boolean (const char *text, gboolean *value);
gboolean elector_parse_number (const char *text, guint64 minimum, guint64 maximum, guint64 *number, GError **error);

char *elector_format_duration (ElectorTime duration);
char *elector_format_measured (ElectorTime duration);
char *elector_format_interval (ElectorTime interval);
char *elector_format_range (const ElectorRange *range);
char *elector_format_bounds (const char *low, const char *high);
char *elector_format_share (guint per_million);
char *elector_format_clock (ElectorTime time);
char *elector_format_seconds (ElectorTime time);
char *elector_localize_decimals (char *text);
char *elector_format_count (guint64 count);
