/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lessons/gauge.h"

#include "base/error.h"
#include "base/units.h"
#include "core/node-text.h"
#include "trace/history.h"
#include "trace/outages.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* How long a scenario without an end is searched for a failover. */
#define MAX_RUN (60 * ELECTOR_SEC)

/* Reads " > 1" at the end of text, and cuts it off. */
static gboolean
parse_comparison (ElectorGauge *self, char *text, GError **error)
{
  char *sign = strpbrk (text, "<>=");
  guint64 limit;

  if (sign == NULL)
    return TRUE;
  self->compare = *sign;
  *sign = '\0';
  if (!elector_parse_number (g_strstrip (sign + 1), 0, G_MAXUINT32, &limit, error))
    return FALSE;
  self->limit = (guint) limit;
  return TRUE;
}

static int
find_part (const ElectorQuantity *quantity, const ElectorConfig *config, const char *id)
{
  for (guint i = 0; i < elector_quantity_get_n_parts (quantity, config); i++)
    if (strcmp (elector_quantity_get_part_id (quantity, config, i), id) == 0)
      return (int) i;
  return -1;
}

/* Reads "messages ELECTION > 3". Errors: ELECTOR_ERROR. */
gboolean
elector_gauge_parse (ElectorGauge *self, const char *text, const ElectorConfig *config, GError **error)
{
  g_autofree char *copy = g_strstrip (g_strdup (text));
  char *part;

  *self = (ElectorGauge) { .part = ELECTOR_ALL_PARTS };
  if (!parse_comparison (self, copy, error))
    return FALSE;
  part = elector_split_word (copy);
  self->is_delays = g_str_equal (copy, "delays") && *part == '\0';
  if (self->is_delays)
    return TRUE;
  if (g_str_equal (copy, "reads-answered") && *part == '\0')
    self->reads = ELECTOR_READ_MEASURE_ANSWERED;
  if (g_str_equal (copy, "returned") && *part == '\0')
    self->reads = ELECTOR_READ_MEASURE_RETURNED;
  if (self->reads != ELECTOR_READ_MEASURE_NONE)
    return TRUE;
  if (elector_log_measure_find (copy, &self->log.kind))
    return elector_log_measure_parse_arguments (&self->log, part, config, error);
  self->quantity = elector_quantity_find (copy);
  if (self->quantity != NULL && self->quantity->wait == ELECTOR_WAIT_NONE
      && (self->quantity->flags & ELECTOR_QUANTITY_OUTAGE) == 0)
    {
      self->part = find_part (self->quantity, config, part);
      if (*part == '\0' || self->part >= 0)
        return elector_quantity_check (self->quantity, config->protocol, error);
    }
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” is not a known measure"), text);
}

static guint
find_most_leaders (ElectorTrace *trace, const ElectorStretch *stretch)
{
  const ElectorHistory *history = elector_trace_get_history (trace);
  guint n, most = 0;
  const ElectorHistoryReign *reigns = elector_history_get_reigns (history, &n);

  for (guint i = 0; i < n && reigns[i].position < stretch->to; i++)
    if (i + 1 == n || reigns[i + 1].position >= stretch->from)
      most = MAX (most, reigns[i].n_leaders);
  return most;
}

static void
read_counts (ElectorCounts *self, const ElectorCounts *before, ElectorTrace *trace, guint position, ElectorTime time)
{
  ElectorState state = { 0 };
  guint state_position = G_MAXUINT;

  elector_trace_seek (trace, &state, &state_position, position, time);
  elector_counts_read_since (self, &state, before);
  elector_state_clear (&state);
}

static gboolean
measure_logs (const ElectorGauge *self, ElectorTrace *trace, const ElectorStretch *stretch, guint *value, GError **error)
{
  ElectorState state = { 0 };
  guint state_position = G_MAXUINT;
  gboolean is_known = FALSE;

  elector_trace_seek (trace, &state, &state_position, stretch->to, stretch->to_time);
  is_known = elector_log_measure_check (&self->log, &state, error);
  *value = elector_log_measure_read (&self->log, &state.safety);
  elector_state_clear (&state);
  return is_known;
}

static gboolean
measure_quantity (const ElectorGauge *self, ElectorTrace *trace, const ElectorStretch *stretch, guint *value,
                  GError **error)
{
  ElectorCounts from, to;
  gint64 count = 0;

  read_counts (&from, &(ElectorCounts) { 0 }, trace, stretch->from, stretch->from_time);
  read_counts (&to, &from, trace, stretch->to, stretch->to_time);
  if (!elector_counts_get (&to, self->quantity, self->part, &count, error))
    return FALSE;
  *value = self->quantity->offset == G_STRUCT_OFFSET (ElectorCounts, leaders) ? find_most_leaders (trace, stretch)
                                                                              : (guint) count;
  return TRUE;
}

static gboolean
measure_reads (const ElectorGauge *self, ElectorTrace *trace, const ElectorStretch *stretch, guint *value,
               GError **error)
{
  guint n_answers = 0, returned = 0;

  for (guint i = stretch->from; i < stretch->to; i++)
    if (elector_trace_get_record (trace, i)->kind == ELECTOR_RECORD_ANSWER)
      {
        n_answers++;
        returned = elector_trace_get_record (trace, i)->b;
      }
  *value = self->reads == ELECTOR_READ_MEASURE_ANSWERED ? n_answers : returned;
  return elector_config_check_reads (elector_trace_get_config (trace), error);
}

static gboolean
measure (const ElectorGauge *self, ElectorTrace *trace, const ElectorStretch *stretch, guint *value, GError **error)
{
  if (self->reads != ELECTOR_READ_MEASURE_NONE)
    return measure_reads (self, trace, stretch, value, error);
  if (self->quantity != NULL)
    return measure_quantity (self, trace, stretch, value, error);
  if (!self->is_delays)
    return measure_logs (self, trace, stretch, value, error);
  *value = stretch->n_delays;
  return TRUE;
}

static guint
compare (const ElectorGauge *self, guint value)
{
  if (self->compare == '>')
    return value > self->limit;
  if (self->compare == '<')
    return value < self->limit;
  return self->compare == '=' ? value == self->limit : value;
}

/* Gets what it shows for a stretch of a trace. Fails with the cause if that is unknown. Errors: ELECTOR_ERROR. */
gboolean
elector_gauge_measure (const ElectorGauge *self, ElectorTrace *trace, const ElectorStretch *stretch, guint *result,
                       GError **error)
{
  guint value = 0;

  if (!measure (self, trace, stretch, &value, error))
    return FALSE;
  *result = compare (self, value);
  return TRUE;
}

static guint32
watch_record (ElectorRecord *record, gpointer watch)
{
  elector_outage_watch_fold (watch, record);
  return 0;
}

/* Runs a scenario, and returns the length of its first failover, or ELECTOR_NEVER. */
ElectorTime
elector_gauge_measure_failover (ElectorScenario *scenario)
{
  ElectorTime until = elector_scenario_get_until (scenario);
  guint n_faults;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);
  ElectorOutageWatch watch = { 0 };
  gboolean is_found = FALSE;
  ElectorWorld world;

  elector_world_init (&world, elector_scenario_get_config (scenario), elector_scenario_get_network (scenario),
                      elector_scenario_get_seed (scenario), watch_record, &watch);
  elector_world_boot (&world);
  elector_world_schedule (&world, faults, n_faults);
  elector_outage_watch_init (&watch, &world);
  while (!is_found && elector_world_step (&world, until != ELECTOR_NEVER ? until : MAX_RUN))
    is_found = (elector_outage_watch_look (&watch, &world) & ELECTOR_WATCH_FAILED_OVER) != 0;
  elector_world_clear (&world);
  return is_found ? watch.failover : ELECTOR_NEVER;
}
