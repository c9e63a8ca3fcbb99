/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/parameter.h"

#include "base/error.h"
#include "base/units.h"

#include <glib/gi18n-lib.h>

static gboolean
parse_number (const char *text, ElectorTime *millionths)
{
  char *end = NULL;
  double value = g_ascii_strtod (text, &end) * ELECTOR_PER_MILLION;

  if (end == text || *end != '\0' || !(value >= 0 && value <= (double) ELECTOR_MAX_DURATION))
    return FALSE;
  *millionths = (ElectorTime) (value + 0.5);
  return TRUE;
}

static gboolean
parse_numbers (const ElectorParameter *self, const char *text, ElectorRange *value, GError **error)
{
  g_auto (GStrv) ends = g_strsplit (text, "..", 2);
  gboolean is_pair = ends[0] != NULL && ends[1] != NULL;

  if (ends[0] != NULL && (self->is_range || !is_pair) && parse_number (g_strstrip (ends[0]), &value->low)
      && parse_number (g_strstrip (ends[is_pair]), &value->high) && value->low <= value->high)
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s is a number from 0 to 3600, without a unit"), self->id);
}

static gboolean
parse_count (const ElectorParameter *self, const char *text, ElectorRange *value, GError **error)
{
  if (parse_numbers (self, text, value, NULL) && value->low % ELECTOR_PER_MILLION == 0 && value->low >= self->minimum)
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s is a whole number from %u to 3600"), self->id,
                         (guint) (self->minimum / ELECTOR_PER_MILLION));
}

gboolean
elector_parameter_parse (const ElectorParameter *self, const char *text, ElectorRange *value, GError **error)
{
  g_autofree char *minimum = NULL;

  if (self->is_count)
    return parse_count (self, text, value, error);
  if (self->is_number)
    return parse_numbers (self, text, value, error);
  if (!elector_parse_range (text, value, error))
    return FALSE;
  if (!self->is_range && value->low != value->high)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s is one duration, not a range"), self->id);
  if (value->low >= self->minimum)
    return TRUE;
  minimum = elector_format_duration (self->minimum);
  return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s is at least %s"), self->id, minimum);
}

char *
elector_parameter_format (const ElectorParameter *self, const ElectorRange *value)
{
  char low[G_ASCII_DTOSTR_BUF_SIZE];
  char high[G_ASCII_DTOSTR_BUF_SIZE];

  if (!self->is_number)
    return elector_format_range (value);
  g_ascii_formatd (low, sizeof low, "%.10g", (double) value->low / ELECTOR_PER_MILLION);
  g_ascii_formatd (high, sizeof high, "%.10g", (double) value->high / ELECTOR_PER_MILLION);
  return value->low == value->high ? g_strdup (low) : g_strconcat (low, "..", high, NULL);
}

gboolean
elector_parameter_is_default (const ElectorParameter *self, const ElectorRange *value)
{
  return value->low == self->standard.low && value->high == self->standard.high;
}

ElectorRange
elector_config_find_parameter (const ElectorConfig *self, const char *id)
{
  int index = elector_protocol_find_parameter (self->protocol, id);

  return index >= 0 ? self->parameters[index] : (ElectorRange) { 0 };
}

int
elector_config_find_fixed_timeout (const ElectorConfig *self)
{
  if (self->n_nodes < 2 || elector_config_get_need (self) != ELECTOR_NEED_MAJORITY)
    return -1;
  for (guint i = 0; i < self->protocol->n_parameters; i++)
    {
      const ElectorParameter *parameter = &self->protocol->parameters[i];

      if (elector_parameter_get_timeout (parameter) != ELECTOR_TIMEOUT_NONE
          && parameter->standard.low < parameter->standard.high && self->parameters[i].low == self->parameters[i].high)
        return (int) i;
    }
  return -1;
}

char *
elector_config_format_fixed_timeout (const ElectorConfig *self)
{
  int index = elector_config_find_fixed_timeout (self);
  g_autofree char *range = NULL;

  if (index < 0)
    return NULL;
  range = elector_format_range (
      &(ElectorRange) { self->parameters[index].low, MIN (2 * self->parameters[index].low, ELECTOR_MAX_DURATION) });
  return g_strdup_printf (
      _ ("The %s is no longer random, so votes can split again and again. Give it a range, like %s."),
      self->protocol->parameters[index].id, range);
}
