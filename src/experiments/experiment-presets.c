/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The experiments that are known by name.
 *
 * "raft-timeouts" is figure 16 of the Raft paper: the leader sends all followers its last heartbeat at once, and
 * crashes at a random time before the next, which would come after half the shortest election timeout. What counts is
 * the time until the first heartbeat of a new leader is received. "raft-wan" is the wide-area setting of the author's
 * dissertation, which the paper does not have. There, all election timers have just been restarted when the leader
 * crashes. The delay of "raft-timeouts" is fitted to the figures in the paper's text. */

#include "experiments/experiment.h"

#include "base/text-template.h"
#include "base/units.h"
#include "protocols/raft.h"
#include "protocols/registry.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* In which the first leader is found, and the timers come to rest, before anything is measured. */
#define HEARTBEATS_BEFORE 4

#define N_NODES 5

/* The paper states a broadcast time of about 15 ms, disk included. Its figures do not fit 7.5 ms one way; they fit
 * 2 to 4 ms. */
#define LAN "delay 2ms..4ms"
#define WAN "delay 30ms..40ms"

/* what: like "write 5". */
static void
add (ElectorScenarioParts *parts, ElectorTime time, const char *what)
{
  g_autofree char *duration = elector_format_duration (time), *text = g_strconcat (duration, " ", what, NULL);

  elector_scenario_parts_add_fault (parts, text, NULL); /* cannot fail: it is right */
}

static void
init_raft (ElectorScenarioParts *parts, ElectorRange timeout)
{
  ElectorTime heartbeat = timeout.low / 2;

  elector_scenario_parts_init (parts, &elector_raft, N_NODES);
  parts->config.parameters[RAFT_PARAMETER_HEARTBEAT] = (ElectorRange) { heartbeat, heartbeat };
  parts->config.parameters[RAFT_PARAMETER_ELECTION_TIMEOUT] = timeout;
  parts->network.delay = (ElectorRange) { 0, 0 };
  add (parts, 0, "campaign 5");
}

/* Node 5, the leader, sends its last heartbeat at a time: a write, which all get. Before it arrives, more writes have
 * reached one follower less each, at once. So each follower has more than the one before, and not everybody can win;
 * and each has heard the leader last when the heartbeat came, since it keeps what it has beyond that. Returns when all
 * is done. */
static ElectorTime
add_last_heartbeat (ElectorScenarioParts *parts, ElectorTime time)
{
  add (parts, time, LAN);
  add (parts, time, "write 5");
  add (parts, time + 1, "delay 0s");
  for (guint node = 1; node < N_NODES - 1; node++)
    {
      g_autofree char *cut = g_strdup_printf ("cut 5>%u", node);

      add (parts, ++time, cut);
      add (parts, time, "write 5");
    }
  add (parts, ++time, "heal");
  add (parts, time, LAN);
  return time + 1;
}

/* Takes over parts, name and series. The leader crashes in the time crash. */
static void
add_curve (ElectorExperiment *self, ElectorScenarioParts *parts, char *name, char *series, ElectorRange crash,
           ElectorStatement statement)
{
  ElectorSetting *setting = elector_experiment_add (self, parts, name, series);

  setting->crashes = TRUE;
  setting->crash = crash;
  setting->statement = statement;
}

static void
add_timeouts_curve (ElectorExperiment *self, guint low, guint high, ElectorStatement statement)
{
  ElectorRange timeout = { low * ELECTOR_MSEC, high * ELECTOR_MSEC };
  ElectorTime heartbeat = timeout.low / 2, last = HEARTBEATS_BEFORE * heartbeat - 1, done;
  ElectorScenarioParts parts = { 0 };

  init_raft (&parts, timeout);
  done = add_last_heartbeat (&parts, last);
  if (statement.at_least + statement.p50 + statement.mean + statement.max > 0)
    statement.source = N_("Raft paper");
  /* Translators: the shortest and the longest election timeout of a curve */
  add_curve (self, &parts, g_strdup_printf ("%u-%u", low, high),
             low < high ? g_strdup_printf (_("%u to %u ms"), low, high) : g_strdup_printf (_("%u ms, all equal"), low),
             (ElectorRange) { done, last + heartbeat - 1 }, statement);
}

static void
fill_raft_timeouts (ElectorExperiment *self)
{
  add_timeouts_curve (self, 150, 150, (ElectorStatement) { .at_least = 10 * ELECTOR_SEC });
  add_timeouts_curve (self, 150, 151, (ElectorStatement) { 0 });
  add_timeouts_curve (self, 150, 155, (ElectorStatement) { .p50 = 287 * ELECTOR_MSEC });
  add_timeouts_curve (self, 150, 175, (ElectorStatement) { 0 });
  add_timeouts_curve (self, 150, 200, (ElectorStatement) { .max = 513 * ELECTOR_MSEC });
  add_timeouts_curve (self, 150, 300, (ElectorStatement) { 0 });
  add_timeouts_curve (self, 12, 24, (ElectorStatement) { .mean = 35 * ELECTOR_MSEC, .max = 152 * ELECTOR_MSEC });
  add_timeouts_curve (self, 25, 50, (ElectorStatement) { 0 });
  add_timeouts_curve (self, 50, 100, (ElectorStatement) { 0 });
  add_timeouts_curve (self, 100, 200, (ElectorStatement) { 0 });
}

/* All have just heard the leader when it crashes. down: somebody who has crashed before, or NULL. */
static void
add_wan_curve (ElectorExperiment *self, const char *name, const char *series, const char *down, ElectorTime mean)
{
  ElectorRange timeout = { 300 * ELECTOR_MSEC, 600 * ELECTOR_MSEC };
  ElectorTime crash = HEARTBEATS_BEFORE * timeout.low / 2 + 1;
  ElectorScenarioParts parts = { 0 };

  init_raft (&parts, timeout);
  if (down != NULL)
    add (&parts, 0, down);
  add (&parts, crash, WAN);
  add_curve (self, &parts, g_strdup (name), g_strdup (series), (ElectorRange) { crash, crash },
             (ElectorStatement) { .mean = mean, .source = N_("Raft dissertation") });
}

static void
fill_raft_wan (ElectorExperiment *self)
{
  add_wan_curve (self, "one-failed", _("One of five down"), NULL, 475 * ELECTOR_MSEC);
  add_wan_curve (self, "two-failed", _("Two of five down"), "crash 4", 650 * ELECTOR_MSEC);
}

/* --- All algorithms --- */

/* Whether it elects nobody while a certain node is down. */
static gboolean
needs_all (const ElectorProtocol *protocol)
{
  return protocol->promises[ELECTOR_PROPERTY_AVAILABILITY].kind == ELECTOR_PROMISE_ALL_UP
         || protocol->promises[ELECTOR_PROPERTY_AVAILABILITY].kind == ELECTOR_PROMISE_SERVER;
}

/* Translators: the name of an algorithm, and which node starts the election */
static const char *const starts[ELECTOR_N_STARTERS] = {
  [ELECTOR_STARTER_LOWEST] = N_("%s, lowest"),
  [ELECTOR_STARTER_HIGHEST] = N_("%s, highest"),
  [ELECTOR_STARTER_TIMEOUT] = N_("%s, any"),
};

/* The settings from first on get a series and names of their own, and what the formula says. */
static void
name_starter (ElectorExperiment *self, guint first, const ElectorProtocol *protocol, ElectorStarter starter)
{
  const ElectorFormula *formula = starter == ELECTOR_STARTER_LOWEST ? &protocol->lowest : &protocol->highest;

  for (guint i = first; i < self->settings->len; i++)
    {
      ElectorSetting *setting = g_ptr_array_index (self->settings, i);
      g_autofree char *name = g_steal_pointer (&setting->name);
      int n = (int) setting->x;

      setting->name = g_strdup_printf ("%s starter=%s", name, elector_starters[starter]);
      g_free (setting->series);
      setting->series = g_strdup_printf (elector_translate_format ("%s", starts[starter]), _(protocol->name));
      if (starter != ELECTOR_STARTER_TIMEOUT && formula->text != NULL) /* otherwise it hangs on chance */
        setting->statement
          = (ElectorStatement) { .p50 = formula->square * n * n + formula->linear * n + formula->constant,
                                 .source = formula->text };
    }
}

static void
fill_messages (ElectorExperiment *self)
{
  static const char *const values[] = { "3", "5", "7", "10", "15", "20", "30", "40", "50", NULL };

  self->n_runs = 100;
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    for (guint starter = 0; starter < ELECTOR_N_STARTERS; starter++)
      {
        const ElectorProtocol *protocol = elector_registry_get_protocol (i);
        g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (protocol, N_NODES, 1);
        ElectorSweep sweep = { .scenario = scenario, .protocols = 1u << i, .axis = "nodes", .values = values,
                               .crashes = !needs_all (protocol), .crash = { 5 * ELECTOR_SEC, 5 * ELECTOR_SEC },
                               .starter = (ElectorStarter) starter };
        guint first = self->settings->len;

        if ((sweep.protocols & elector_registry_get_native ()) == 0)
          continue;
        if (starter == ELECTOR_STARTER_HIGHEST && g_strcmp0 (protocol->highest.text, protocol->lowest.text) == 0)
          continue; /* it would be the same curve again */
        if (starter == ELECTOR_STARTER_TIMEOUT && !sweep.crashes)
          continue; /* there is nothing to notice */
        elector_experiment_add_sweep (self, &sweep, NULL); /* cannot fail: the values are right */
        name_starter (self, first, protocol, (ElectorStarter) starter);
      }
}

static void
fill_heartbeat (ElectorExperiment *self)
{
  static const char *const values[] = { "25ms", "50ms", "100ms", "150ms", "200ms", "300ms", "400ms", NULL };
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_registry_get_protocol (0), N_NODES, 1);
  ElectorSweep sweep = { .scenario = scenario, .axis = "heartbeat", .values = values,
                         .keeps_ratio = TRUE, .crashes = TRUE, .crash = { 8 * ELECTOR_SEC, 10 * ELECTOR_SEC },
                         .starter = ELECTOR_STARTER_TIMEOUT };

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    if (elector_protocol_find_parameter (elector_registry_get_protocol (i), "heartbeat") >= 0
        && !needs_all (elector_registry_get_protocol (i)))
      sweep.protocols |= 1u << i;
  sweep.protocols &= elector_registry_get_native ();
  elector_experiment_add_sweep (self, &sweep, NULL); /* cannot fail: the values are right */
}

/* If several parameters vary together, the finding names them all. Otherwise a reader would credit one of them with
 * the whole effect. */
static const ElectorPreset presets[] = {
  { "raft-timeouts", N_("Randomized timeouts"), N_("With Raft, how soon is a crashed leader replaced?"),
    N_("A little randomness in the timeouts speeds up the failover. In this experiment, the heartbeat interval "
       "shrinks with the timeouts."),
    N_("Each node waits for a random election timeout before it requests votes; each row is one range of timeouts. "
       "The heartbeat interval is half of the shortest timeout. This reproduces figure 16 of the Raft paper. Messages "
       "take 2 to 4 ms, including the disk write, and the logs differ in length."),
    "first-heartbeat", fill_raft_timeouts },
  { "raft-wan", N_("Wide-area network"), N_("How long does a failover take when the nodes are on two "
                                                   "continents?"),
    N_("A second failed server prolongs only the slow elections."),
    N_("The time to elect a leader across continents, with an election timeout of 300 to 600 ms, when one or two of "
       "five servers are down. One-way latency: 30 to 40 ms."),
    "elected", fill_raft_wan },
  { "messages", N_("Messages per election"), N_("How many messages does it take to replace a leader?"),
    N_("With bully, much depends on who notices the crash first."),
    N_("The number of messages needed to replace a crashed leader, with 3 to 50 nodes. The election is started by the "
       "lowest node, the highest, or whichever notices first. No node crashes if the algorithm needs all of them. A "
       "cross marks the value of the formula."),
    "messages", fill_messages },
  { "heartbeat", N_("Heartbeat interval"), N_("How often should a leader send heartbeats?"),
    N_("The failover gets faster when the heartbeat interval and the timeouts shrink together."),
    N_("Here the timeouts are proportional to the heartbeat interval. A shorter interval alone does not speed up the "
       "failover, because the nodes notice a crash only when a timeout expires. The band contains 80 of 100 runs. "
       "One-way latency: 40 to 70 ms."),
    "downtime", fill_heartbeat },
};

/* All of them. Static. */
const ElectorPreset *
elector_experiment_get_presets (guint *n_presets)
{
  *n_presets = G_N_ELEMENTS (presets);
  return presets;
}

/* The experiment of that name, or NULL. */
ElectorExperiment *
elector_experiment_new_preset (const char *id)
{
  ElectorExperiment *self;

  for (guint i = 0; i < G_N_ELEMENTS (presets); i++)
    if (strcmp (presets[i].id, id) == 0)
      {
        self = elector_experiment_new (id, elector_quantity_find (presets[i].quantity));
        self->title = g_strdup (_(presets[i].question));
        self->description = g_strdup (_(presets[i].description));
        presets[i].fill (self);
        return self;
      }
  return NULL;
}
