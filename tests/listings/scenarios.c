/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scenarios.h"

#include "core/node-ids.h"

#define NODES_MAX 7

/* A run lasts for so many of the algorithm's longest default timeouts. */
#define TIMEOUTS_PER_RUN 10
#define TIMEOUT_MAX (15 * ELECTOR_SEC)

static guint
draw (ElectorRng *rng, guint bound)
{
  return (guint) elector_rng_below (rng, bound);
}

/* The first runs have no option, or one each. The others have none, a few or many. */
static guint32
draw_rules (ElectorRng *rng, const ElectorProtocol *protocol, guint run)
{
  guint chance = (guint[]) { 0, 150000, 300000, 600000 }[run % 4];
  guint32 rules = 0;

  if (run < protocol->n_rules)
    return 1U << run;
  for (guint i = 0; i < protocol->n_rules; i++)
    rules |= (guint32) elector_rng_chance (rng, chance) << i;
  return rules;
}

/* Draws distinct ids in any ring order. Id 0 is likely, because Python takes it for false. */
static void
draw_ids (ElectorRng *rng, ElectorConfig *config)
{
  guint32 ids[] = { 0, 1, 2, 5, 17, 300, 4096, ELECTOR_MAX_ID };

  for (guint i = G_N_ELEMENTS (ids) - 1; i > 0; i--)
    {
      guint other = draw (rng, i + 1);
      guint32 id = ids[i];

      ids[i] = ids[other];
      ids[other] = id;
    }
  elector_config_set_ids (config, ids, config->n_nodes);
}

/* Scales each parameter, and makes some ranges fixed. The results are multiples of 128 µs, so that KRaft can halve them
 * for its backoff without rounding. */
static void
draw_parameters (ElectorRng *rng, ElectorConfig *config)
{
  for (guint i = 0; i < config->protocol->n_parameters; i++)
    {
      ElectorRange *range = &config->parameters[i];
      ElectorTime percent = 60 + draw (rng, 100);

      if (config->protocol->parameters[i].is_count)
        {
          range->low = range->high = (ElectorTime) (1 + draw (rng, 3)) * ELECTOR_PER_MILLION;
          continue;
        }
      range->low = range->low * percent / 100 / 128 * 128;
      range->high = draw (rng, 4) == 0 ? range->low : range->high * percent / 100 / 128 * 128;
    }
}

static char *
draw_partition (ElectorRng *rng, const ElectorConfig *config)
{
  guint first = draw (rng, config->n_nodes);
  guint size = 1 + draw (rng, config->n_nodes - 1);
  GString *text = g_string_new ("partition");

  for (guint i = 0; i < config->n_nodes; i++)
    {
      const char *separator = i == size ? "|" : ",";

      g_string_append_printf (text, "%s%u", i == 0 ? " " : separator,
                              elector_config_get_id (config, 1 + (first + i) % config->n_nodes));
    }
  return g_string_free (text, FALSE);
}

static char *
draw_fault (ElectorRng *rng, const ElectorConfig *config, ElectorTime timeout)
{
  static const char *const verbs[] = { "crash",  "shutdown", "recover",  "recover",  "recover", "pause",
                                       "resume", "resume",   "campaign", "campaign", "write",   "transfer" };
  const char *verb = verbs[draw (rng, G_N_ELEMENTS (verbs) - !config->protocol->can_transfer)];
  guint node = 1 + draw (rng, config->n_nodes);
  guint id = elector_config_get_id (config, node);
  guint peer = elector_config_get_id (config, node % config->n_nodes + 1);
  guint slow = (guint) (timeout / ELECTOR_MSEC / (2 + draw (rng, 8)));

  switch (config->n_nodes > 1 ? draw (rng, 22) : G_MAXUINT)
    {
    case 0:
      return g_strdup_printf ("cut %u%c%u", id, "->"[draw (rng, 2)], peer);
    case 1:
      return draw_partition (rng, config);
    case 2:
    case 3:
      return g_strdup ("heal");
    case 4:
      return g_strdup_printf ("loss %u%%", draw (rng, 30));
    case 5:
      return g_strdup_printf ("duplicate %u%%", draw (rng, 20));
    case 6:
      return g_strdup_printf ("delay 1ms..%ums", slow);
    case 7:
      return g_strdup_printf ("writes %ums", 2 * slow);
    default:
      return g_strdup_printf ("%s %u", verb, id);
    }
}

/* Each log is a prefix of one history, and then perhaps has entries of an even term that no other log has. */
static void
draw_logs (ElectorRng *rng, ElectorScenarioParts *parts)
{
  static const guint history[] = { 1, 1, 3, 3, 3, 5, 7, 7 };
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GError) error = NULL;
  guint used = 0;

  for (guint node = 0; node < parts->config.n_nodes; node++)
    {
      guint length = draw (rng, G_N_ELEMENTS (history) + 1);
      guint own = length > 0 ? history[length - 1] + 1 : 0;

      g_string_append (text, node > 0 ? " |" : "");
      g_string_append (text, length == 0 ? " -" : "");
      for (guint i = 0; i < length; i++)
        g_string_append_printf (text, " %u", history[i]);
      for (guint i = draw (rng, 4); i > 0 && own > 0 && (used >> own & 1) == 0; i--)
        g_string_append_printf (text, " %u", own);
      used |= 1U << own;
    }
  elector_scenario_parts_set_given (parts, ELECTOR_GIVEN_LOGS, text->str, FALSE, &error);
  g_assert_no_error (error);
}

static void
add_read (ElectorRng *rng, ElectorScenarioParts *parts, ElectorTime time)
{
  guint id = elector_config_get_id (&parts->config, 1 + draw (rng, parts->config.n_nodes));
  g_autofree char *text = g_strdup_printf ("%" G_GINT64_FORMAT "us read %u", time, id);
  g_autoptr (GError) error = NULL;

  elector_scenario_parts_add_fault (parts, text, &error);
  g_assert_no_error (error);
}

/* A connection that is cut at time 0 can time out exactly when the first heartbeat is due. The microsecond of
 * twin_delay_timers() would then decide whether that heartbeat arrives, so such a cut comes a microsecond later. */
static void
add_faults (ElectorRng *rng, ElectorScenarioParts *parts, ElectorTime timeout)
{
  for (ElectorTime time = 0; time < parts->until; time += elector_rng_range (rng, (ElectorRange) { 0, timeout / 2 }))
    {
      g_autofree char *fault = draw_fault (rng, &parts->config, timeout);
      gboolean cuts_connection = parts->config.protocol->get_half_open_time && g_str_has_prefix (fault, "cut");
      g_autofree char *text = g_strdup_printf ("%" G_GINT64_FORMAT "us %s", MAX (time, cuts_connection ? 1 : 0), fault);
      g_autoptr (GError) error = NULL;

      elector_scenario_parts_add_fault (parts, text, &error);
      g_assert_no_error (error);
      if (parts->config.protocol->has_reads)
        add_read (rng, parts, time + elector_rng_range (rng, (ElectorRange) { 0, timeout / 8 }));
    }
}

ElectorScenario *
draw_faults (ElectorScenario *scenario, guint run)
{
  ElectorTime timeout = elector_config_get_leader_timeout (elector_scenario_get_config (scenario));
  g_auto (ElectorScenarioParts) parts = { 0 };
  ElectorRng rng;

  elector_rng_seed (&rng, run, 0);
  elector_scenario_parts_copy (&parts, scenario);
  parts.seed = run;
  parts.until = TIMEOUTS_PER_RUN * timeout;
  add_faults (&rng, &parts, timeout);
  return elector_scenario_new (&parts);
}

ElectorScenario *
draw_scenario (const ElectorProtocol *protocol, guint run)
{
  g_auto (ElectorScenarioParts) parts = { 0 };
  ElectorTime timeout = 0;
  ElectorRng rng;

  for (guint i = 0; i < protocol->n_parameters; i++)
    timeout = MAX (timeout, protocol->parameters[i].standard.high);
  timeout = MIN (timeout, TIMEOUT_MAX);
  elector_rng_seed (&rng, run, 0);
  elector_scenario_parts_init (&parts, protocol, elector_protocol_clamp_size (protocol, 1 + draw (&rng, NODES_MAX)));
  parts.seed = run;
  parts.until = TIMEOUTS_PER_RUN * timeout;
  parts.config.rules = draw_rules (&rng, protocol, run);
  if (draw (&rng, 2) == 0)
    draw_ids (&rng, &parts.config);
  if (draw (&rng, 2) == 0)
    draw_parameters (&rng, &parts.config);
  if (protocol->loads_log && draw (&rng, 3) == 0)
    draw_logs (&rng, &parts);
  if (protocol->loads_log && draw (&rng, 5) == 0)
    g_assert_true (elector_scenario_parts_set_given (&parts, ELECTOR_GIVEN_DOWN,
                                                     elector_config_name_node (&parts.config, 1), FALSE, NULL));

  /* With a fixed delay, many events fall on the same microsecond. */
  if (draw (&rng, 3) == 0)
    g_assert_true (elector_scenario_parts_set (&parts, "delay", "50ms", NULL));
  add_faults (&rng, &parts, timeout);
  return elector_scenario_new (&parts);
}
