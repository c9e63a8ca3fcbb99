/* SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "lessons/log-measure.h"
#include "run/elector-scenario.h"
#include "trace/elector-trace.h"
#include "trace/quantity.h"

typedef enum
{
  ELECTOR_READ_MEASURE_NONE,
  ELECTOR_READ_MEASURE_ANSWERED, /* "reads-answered": how many reads get a value */
  ELECTOR_READ_MEASURE_RETURNED, /* "returned": the value that the last of them gets, or 0 */
} ElectorReadMeasure;

/* What a lesson measures in a stretch of a run, to judge an answer by it: a quantity, or a part of it, like
 * "elections", "messages ELECTION" or "breaks single-leader".
 *
 * "leaders" is how many led at once, at most. "leaders > 1" is 1 where that is so, and 0 where it is not; likewise with
 * < and =. */
typedef struct
{
  const ElectorQuantity *quantity; /* or NULL: log, reads or is_delays says what is measured */
  int part;     /* of it, or ELECTOR_ALL_PARTS */
  char compare; /* '>', '<', '=', or 0 for the number itself */
  guint limit;
  ElectorLogMeasure log;
  ElectorReadMeasure reads;
  gboolean is_delays; /* "delays": how many message delays a textbook election takes */
} ElectorGauge;

/* Part of a trace. */
typedef struct
{
  guint from; /* positions */
  guint to;
  ElectorTime from_time;
  ElectorTime to_time;
  guint n_delays; /* of the textbook election that it ends */
} ElectorStretch;

gboolean elector_gauge_parse (ElectorGauge *self, const char *text, const ElectorConfig *config, GError **error);
gboolean elector_gauge_measure (const ElectorGauge *self, ElectorTrace *trace, const ElectorStretch *stretch,
                                guint *result, GError **error) G_GNUC_WARN_UNUSED_RESULT;
ElectorTime elector_gauge_measure_failover (ElectorScenario *scenario);
