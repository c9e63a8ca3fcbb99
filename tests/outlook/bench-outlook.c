/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The CPU time of the outlook in generated situations of 2 to 9 nodes (situations.h), until it has the state and until
 * it has the remedies. It includes a program's processes, which start anew for each situation, as they do in "run". */

#include "outlook/outlook.h"
#include "protocols/registry.h"
#include "script/script.h"
#include "script/shipped/shipped.h"
#include "situations.h"

#include <time.h>

typedef struct
{
  ElectorScript *script;
  double begin;
  double state;
  double worst_state_of_five;
  double worst_of_five;
  double worst;
  double sum;
} Times;

static double
read_msec (const Times *self)
{
  return (double) clock () * 1000 / CLOCKS_PER_SEC
         + (self->script != NULL ? (double) elector_script_get_cpu_time (self->script) / 1000 : 0);
}

static void
note_state (ElectorOutlook *preliminary, gpointer user_data)
{
  Times *self = user_data;

  self->state = read_msec (self) - self->begin;
  elector_outlook_free (preliminary);
}

static void
measure (const ElectorSituation *situation, gpointer user_data)
{
  Times *self = user_data;
  g_autoptr (ElectorScenario) scenario = elector_situation_make_scenario (situation, TRUE);
  ElectorOutlookRequest request;
  ElectorWorld world;
  double total;

  if (self->script != NULL)
    elector_script_sleep (self->script);
  elector_scenario_begin (scenario, &world, NULL, NULL);
  elector_world_run (&world, situation->time);
  request = elector_scenario_request_outlook (scenario, world.time, world.n_events, &world);
  self->state = G_MAXDOUBLE;
  self->begin = read_msec (self);
  elector_outlook_free (elector_outlook_new (&request, note_state, self, NULL));
  total = read_msec (self) - self->begin;
  self->sum += total;
  self->worst = MAX (self->worst, total);
  if (situation->config.n_nodes == 5)
    {
      self->worst_state_of_five = MAX (self->worst_state_of_five, MIN (self->state, total));
      self->worst_of_five = MAX (self->worst_of_five, total);
    }
  elector_world_clear (&world);
}

int
main (void)
{
  elector_shipped_register ();
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      guint n = protocol->script != NULL ? 30 : 300;
      Times times = { protocol->script };

      if (protocol->is_leaderless)
        continue;
      for (guint64 seed = 1; seed <= n; seed++)
        elector_situations_draw (protocol, seed, measure, &times);
      g_print (
          "%s, %u situations: mean %.0f ms, worst %.0f ms; with five nodes, worst %.0f ms to the state and %.0f ms "
          "to the remedies\n",
          protocol->id, n, times.sum / n, times.worst, times.worst_state_of_five, times.worst_of_five);
    }
  return 0;
}
