/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The sentences about a lease's settings, and about the faults that excuse two holders. */

#include "core/lease.h"
#include "core/node-ids.h"
#include "core/parameter.h"

#include <glib/gi18n-lib.h>

/* --- Settings --- */

static char *
format_time (ElectorTime time)
{
  /* Translators: a number of seconds */
  return g_strdup_printf (_ ("%g s"), (double) time / ELECTOR_SEC);
}

char *
elector_config_format_lease_margin (const ElectorConfig *self)
{
  g_autofree char *margin = NULL;
  g_autofree char *hold = NULL;
  ElectorLease lease;

  if (!elector_protocol_is_lease (self->protocol))
    return NULL;
  lease = elector_config_get_lease (self);
  if (!lease.is_stated)
    return g_strdup (_ ("The margin is unknown, because Elector does not know all of LEASE_DURATION, RENEW_DEADLINE "
                        "and RETRY_PERIOD."));
  margin = format_time (lease.margin);
  hold = format_time (lease.hold);
  return g_strdup_printf (_ ("The margin for pauses, delays and clock drift is %s: the lease duration, less the %s for "
                             "which a holder can lead without a renewal."),
                          margin, hold);
}

/* client-go writes the duration into the lease as a number of seconds, and the standbys wait for that long. */
static char *
format_rounding (const ElectorLease *lease)
{
  ElectorTime fraction = lease->duration % ELECTOR_SEC;
  g_autofree char *duration = format_time (lease->duration - fraction);
  g_autofree char *margin = format_time (lease->margin - fraction);

  return g_strdup_printf (_ ("client-go rounds the lease duration down to whole seconds, here to %s, so its margin is "
                             "%s. This run does not round."),
                          duration, margin);
}

/* NewLeaderElector() of client-go makes the first two tests. A program may start its deadline earlier than that. */
char *
elector_config_format_lease_warning (const ElectorConfig *self)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) sentences = NULL;
  gboolean is_program = self->protocol->script != NULL;
  ElectorTime deadline = elector_config_find_parameter (self, "renew-deadline").low;
  ElectorLease lease;

  if (!elector_protocol_is_lease (self->protocol))
    return NULL;
  lease = elector_config_get_lease (self);
  if (lease.margin < 0)
    g_strv_builder_add (builder, is_program ? _ ("The margin is negative. If the renew deadline starts with the next "
                                                 "renewal, as in client-go, two nodes can lead at once.")
                                            : _ ("The margin is negative: a leader that is cut off can still lead "
                                                 "when its lease expires."));
  if (!is_program && lease.duration <= deadline)
    g_strv_builder_add (builder, _ ("client-go refuses a lease duration that is not above the renew deadline."));
  if (!is_program && 10 * deadline <= 12 * elector_config_find_parameter (self, "retry-period").low)
    g_strv_builder_add (builder, _ ("client-go refuses a renew deadline that is not above 1.2 retry periods."));
  if (!is_program && lease.duration % ELECTOR_SEC != 0)
    {
      g_autofree char *rounding = format_rounding (&lease);

      g_strv_builder_add (builder, rounding);
    }
  if (!is_program && elector_config_find_parameter (self, "retry-period").low < ELECTOR_SEC && lease.margin >= 0
      && lease.margin - lease.duration % ELECTOR_SEC < ELECTOR_SEC)
    g_strv_builder_add (builder, _ ("client-go’s standbys notice only one renewal per second, which can cost up to 1 s "
                                    "of the margin."));
  sentences = g_strv_builder_end (builder);
  return sentences[0] != NULL ? g_strjoinv (" ", sentences) : NULL;
}

static char *
format_stores (const ElectorLease *lease)
{
  guint n = (guint) ABS (lease->stores);

  if (!lease->declares_stores)
    return g_strdup (_ ("STORES is not declared, so any node that has not held the lock may be a store"));
  return g_strdup_printf (
      lease->stores > 0
          ? g_dngettext (GETTEXT_PACKAGE, "%u store, with the lowest id", "%u stores, with the lowest ids", n)
          : g_dngettext (GETTEXT_PACKAGE, "%u store, with the highest id", "%u stores, with the highest ids", n),
      n);
}

char *
elector_config_format_lease_assumptions (const ElectorConfig *self)
{
  g_autoptr (GPtrArray) parts = g_ptr_array_new_null_terminated (0, g_free, TRUE);
  g_autofree char *failover = NULL;
  g_autofree char *handover = NULL;
  g_autofree char *margin = NULL;
  g_autofree char *list = NULL;
  ElectorLease lease;

  if (!elector_protocol_is_lease (self->protocol))
    return NULL;
  lease = elector_config_get_lease (self);
  failover = format_time (elector_config_get_settle_time (self));
  handover = format_time (lease.handover_time);
  margin = format_time (lease.margin);
  g_ptr_array_add (parts, format_stores (&lease));
  g_ptr_array_add (parts, g_strdup_printf (_ ("failover within %s"), failover));
  if (lease.handover_time > 0)
    g_ptr_array_add (parts, g_strdup_printf (_ ("handover within %s"), handover));
  g_ptr_array_add (parts, lease.is_stated ? g_strdup_printf (_ ("a margin of %s"), margin)
                                          : g_strdup (_ ("an unknown margin")));
  g_ptr_array_add (
      parts, g_strdup (lease.needs_timely_answers ? _ ("answers arrive in time") : _ ("answers may arrive late")));
  list = g_strjoinv ("; ", (char **) parts->pdata);
  return g_strdup_printf (_ ("Assumptions: %s."), list);
}

/* --- Excuses --- */

/* Returns a clause that names the fault. */
static char *
format_cause (ElectorExcuse self, const ElectorConfig *config)
{
  guint32 id = elector_config_get_id (config, self.node);
  g_autofree char *amount = format_time ((ElectorTime) self.amount * (self.is_coarse ? ELECTOR_SEC : ELECTOR_MSEC));

  if (self.kind == ELECTOR_EXCUSE_PAUSE)
    return g_strdup_printf (_ ("Node %u was paused for %s"), id, amount);
  if (self.kind == ELECTOR_EXCUSE_DELAY)
    return g_strdup_printf (_ ("A message to node %u took %s"), id, amount);
  if (self.kind == ELECTOR_EXCUSE_CLOCK)
    return g_strdup_printf (_ ("The clock of node %u ran at %g%%"), id, self.amount / 100.0);
  return g_strdup (_ ("Timers were held or forced to expire"));
}

char *
elector_excuse_format_timing (ElectorExcuse self, const ElectorConfig *config)
{
  g_autofree char *cause = format_cause (self, config);

  /* Translators: a clause like “The clock of node 2 ran at 25%” */
  return g_strdup_printf (_ ("%s, which breaks the algorithm’s timing assumption."), cause);
}

char *
elector_excuse_format (ElectorExcuse self, const ElectorConfig *config)
{
  ElectorLease lease = elector_config_get_lease (config);
  g_autofree char *cause = format_cause (self, config);
  g_autofree char *margin = format_time (lease.margin);

  /* Translators: here and below, the first %s is a clause like “Node 2 was paused for 25 s” */
  if (self.kind == ELECTOR_EXCUSE_DELAY)
    return g_strdup_printf (_ ("%s, but this lock assumes timely answers; only a fencing token protects the resource."),
                            cause);
  if (self.kind == ELECTOR_EXCUSE_FORCED || lease.margin <= 0)
    return g_strdup_printf (_ ("%s; only a fencing token protects the resource."), cause);
  return g_strdup_printf (_ ("%s, and the margin of %s was not enough; only a fencing token protects the resource."),
                          cause, margin);
}
