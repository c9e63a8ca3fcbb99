/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The trade-off of a timeout: how soon a crashed leader is replaced, how often a live one is suspected, and how many
 * messages that takes. The work is bounded in events and done on the caller's thread, so results repeat.
 *
 * The failover is the median of CRASHES runs in which the leader crashes; later outages of a run do not count.
 * Needless elections and messages are counted in CALM_RUNS runs without a crash, once the first election has
 * settled. All runs have the network as it is at the cursor, but begin with all nodes up and connected. Large
 * clusters and programs get fewer runs. */

#pragma once

#include "experiments/experiment.h"
#include "experiments/forecast.h"
#include "run/tunable.h"

typedef struct
{
  ElectorScenario *scenario; /* a healthy cluster; its seed is that of the first run */
  ElectorForecast *forecast; /* whose only row is a crash of the leader; or NULL */
  char *problem;             /* translated: why there is no forecast */
  gboolean lacks_leader;     /* That is because some run had none to crash. */
  ElectorTime failover;      /* the median outage of that row, or ELECTOR_NEVER */
  gboolean has_two_leaders;  /* in some run of that row */
  ElectorScenario *example;  /* a run of that row that shows what the figure says, or NULL */
  ElectorCalmRuns calm;
} ElectorTradeOff;

/* What a plot varies: one slider. */
typedef struct
{
  ElectorTunable tunable;
  gboolean is_upper;
} ElectorTradeOffAxis;

/* If it is cancelled, the result is incomplete. A program runs in its stand-in, so that a step that hangs does not stop
 * the program's other runs. The scenarios of the forecast then must not be used. */
ElectorTradeOff *elector_trade_off_new (ElectorScenario *scenario, GCancellable *cancellable);
void elector_trade_off_free (ElectorTradeOff *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorTradeOff, elector_trade_off_free)

/* other may be NULL. Both are axes of one algorithm. */
gboolean elector_trade_off_axis_equal (const ElectorTradeOffAxis *self, const ElectorTradeOffAxis *other);
ElectorTime elector_trade_off_axis_get (const ElectorTradeOffAxis *self, ElectorScenario *scenario);

/* Whether a scenario lies on the curve of its own plot. It does not if the slider would replace a range that was typed,
 * or the interval of its stalls. */
gboolean elector_trade_off_axis_reaches (const ElectorTradeOffAxis *self, ElectorScenario *scenario);

/* Returns the scenario with values from the whole range of a slider, as far as the product accepts them. */
GPtrArray *elector_trade_off_list_points (ElectorScenario *scenario, const ElectorTradeOffAxis *axis);

/* Needless elections a minute; infinite if the nodes never agree. For a program that reports no elections, changes of
 * the leader count. */
double elector_trade_off_get_rate (const ElectorTradeOff *self);

typedef enum
{
  ELECTOR_FIGURE_FAILOVER,
  ELECTOR_FIGURE_ELECTIONS,
  ELECTOR_FIGURE_MESSAGES,
  ELECTOR_N_FIGURES
} ElectorFigureKind;

/* A figure in words. All are translated. */
typedef struct
{
  const char *title;
  char *value;  /* like "812 ms" */
  char *note;   /* a few words, or NULL */
  char *method; /* sentences */
  gboolean is_bad;
  const char *invitation; /* a sentence that says which run a click opens */
} ElectorFigureText;

void elector_figure_text_clear (ElectorFigureText *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorFigureText, elector_figure_text_clear)

/* If self is NULL, only the title is set. */
ElectorFigureText elector_trade_off_describe (const ElectorTradeOff *self, ElectorFigureKind kind);

/* Like "was 1.2 s", for the result before a change. A rate has the unit of the present one. */
char *elector_trade_off_describe_past (const ElectorTradeOff *self, const ElectorTradeOff *present,
                                       ElectorFigureKind kind);

/* Returns a run that shows a figure from *start on, or NULL if there is nothing to show. */
ElectorScenario *elector_trade_off_make_example (const ElectorTradeOff *self, ElectorFigureKind kind,
                                                 ElectorTime *start);
