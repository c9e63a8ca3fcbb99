/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Puts the result of a search into words. */

#include "explorer.h"

#include "base/text-template.h"
#include "base/units.h"
#include "core/node-text.h"
#include "script/description.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <math.h>

static char *
format_availability_claim (const ElectorSearch *search)
{
  if (!elector_search_looks_ahead (search))
    return g_strdup (_("a majority never waits without a timer"));
  if (!elector_protocol_knows (search->config.protocol, ELECTOR_PROPERTY_TERM_VOTE))
    return g_strdup (_("a majority can always elect a leader"));
  if (search->eventually)
    return g_strdup_printf (_("up to term %u, a majority can always elect a leader within %u more terms"),
                            elector_search_get_judged_term (search), elector_search_get_terms_ahead (search));
  return g_strdup_printf (_("up to term %u, a majority can always elect a leader within %u more terms, and no node is "
                            "prevented from becoming a candidate"),
                          elector_search_get_judged_term (search), elector_search_get_terms_ahead (search));
}

static char *
format_agreement_claim (const ElectorSearch *search)
{
  if (!elector_search_awaits_agreement (search))
    return g_strdup (_("no two nodes follow different leaders once all messages have arrived"));
  if (!elector_search_has_terms (search))
    return g_strdup (_("all live nodes can always reach agreement"));
  return g_strdup_printf (_("up to term %u, all live nodes can always reach agreement within %u more terms"),
                          elector_search_get_judged_term (search), elector_search_get_terms_ahead (search));
}

/* What a search that finds nothing has shown, and what one has found. */
static const struct
{
  const char *claim; /* NULL: it depends on the search */
  const char *finding;
} texts[ELECTOR_N_PROPERTIES] = {
  [ELECTOR_PROPERTY_SINGLE_LEADER] = { N_("no two nodes act as leader at once"),
                                       N_("two nodes act as leader at once") },
  [ELECTOR_PROPERTY_AGREEMENT]
    = { NULL, N_("all messages have arrived, and two nodes follow different leaders") },
  [ELECTOR_PROPERTY_AVAILABILITY] = { NULL, N_("a majority waits for a leader without a timer") },
  [ELECTOR_PROPERTY_TERM_LEADER] = { N_("no two leaders in a term"), N_("two leaders in a term") },
  [ELECTOR_PROPERTY_TERM_VOTE] = { N_("no node votes twice in a term"), N_("a node votes twice in a term") },
  [ELECTOR_PROPERTY_WRITES] = { N_("no accepted write is lost"), N_("an accepted write is lost") },
  [ELECTOR_PROPERTY_STABILITY] = { N_("no healthy leader is deposed"), N_("a healthy leader is deposed") },
  [ELECTOR_PROPERTY_COMMIT_MAJORITY] = { N_("no entry is committed without a majority"),
                                         N_("a node commits an entry that no majority stores") },
  [ELECTOR_PROPERTY_LEADER_COMPLETENESS] = { N_("no leader lacks an entry committed in an earlier term"),
                                             N_("a leader lacks an entry committed in an earlier term") },
  [ELECTOR_PROPERTY_LOG_MATCHING] = { N_("logs that share an entry are identical up to it"),
                                      N_("two logs share an entry but differ before it") },
  [ELECTOR_PROPERTY_LINEARIZABLE] = { NULL, N_("a read is not linearizable") },
};

/* Returns the untranslated end of the title of a counterexample. */
const char *
elector_counterexample_get_violation (ElectorProperty property)
{
  return texts[property].finding;
}

static char *
format_claim (const ElectorSearch *search, ElectorProperty property)
{
  if (property == ELECTOR_PROPERTY_AGREEMENT)
    return format_agreement_claim (search);
  if (property == ELECTOR_PROPERTY_AVAILABILITY)
    return format_availability_claim (search);
  return g_strdup (_(texts[property].claim));
}

/* Says that there is no way to a leader, or to agreement, after n steps. Where there are terms, the search knows only
 * some of them. */
static char *
format_no_way (const ElectorSearch *search, const char *goal, guint n)
{
  guint terms = elector_search_get_terms_ahead (search);

  /* Translators: %s is “a leader” or “agreement” in all of these */
  if (!elector_search_has_terms (search) && n == 0)
    return g_strdup_printf (_("no order of events from the start leads to %s; this is one example"), goal);
  if (!elector_search_has_terms (search))
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                         "after %u step, no order of events can lead to %s",
                                         "after %u steps, no order of events can lead to %s", n), n, goal);
  if (n == 0)
    return g_strdup_printf (_("no order of events from the start leads to %s within %u terms; this is one "
                              "example"), goal,
                            terms);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                       "after %u step, no order of events leads to %s within %u terms",
                                       "after %u steps, no order of events leads to %s within %u terms", n),
                          n, goal, terms);
}

/* Says what was found. */
static char *
format_finding (ElectorExplorer *self)
{
  const ElectorSearchFinding *finding = elector_explorer_get_finding (self);

  switch (finding->how)
    {
    case ELECTOR_BREAK_NO_WAY:
      return format_no_way (elector_explorer_get_search (self),
                            finding->broken == ELECTOR_PROPERTY_AGREEMENT
                              ? C_("no order of events leads to", "agreement")
                              : C_("no order of events leads to", "a leader with a majority"),
                            finding->first_move);
    case ELECTOR_BREAK_HELD_UP:
      return g_strdup_printf (_("node %u is prevented from becoming a candidate for longer than the longest timeout"),
                              elector_config_get_id (&elector_explorer_get_search (self)->config, finding->held_up));
    case ELECTOR_BREAK_AT_ONCE:
    default:
      return g_strdup (_(texts[finding->broken].finding));
    }
}

static char *
format_claims (const ElectorSearch *self)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if ((self->properties >> i & 1) != 0)
      {
        g_autofree char *claim = format_claim (self, (ElectorProperty) i);

        g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", claim);
      }
  if (self->at_rest)
    g_string_append_printf (text, " (%s)", _("checked only when no message is in flight"));
  return g_string_free (text, FALSE);
}

static char *
format_outcome (ElectorExplorer *self)
{
  const ElectorSearch *search = elector_explorer_get_search (self);
  g_autofree char *claims = format_claims (search), *finding = format_finding (self), *states = NULL;
  g_autofree char *expected = NULL;
  g_autofree char *size = g_format_size_full (search->max_memory, G_FORMAT_SIZE_IEC_UNITS);
  guint n_moves = elector_explorer_get_finding (self)->moves->len;
  ElectorSearchProgress progress;

  elector_explorer_get_progress (self, &progress);
  states = elector_format_count (progress.n_states);
  expected = elector_format_count (progress.n_expected);
  switch (progress.outcome)
    {
    case ELECTOR_OUTCOME_HOLDS:
      if (progress.n_states == 1)
        /* Translators: then what was not found: "…: no two votes of one node in a term." */
        return g_strdup_printf (_("No further event can change this: %s."), claims);
      /* Translators: a number, then what was not found: "Searched all 1,234 states: no two leaders in a term." */
      return g_strdup_printf (_("Searched all %s states: %s."), states, claims);
    case ELECTOR_OUTCOME_NO_ROOM:
      if (progress.n_full > 0 && !elector_search_looks_ahead (search))
        return g_strdup (_("No violation within these bounds. Runs with more messages in flight were not searched."));
      return g_strdup (progress.n_full > 0 ? _("Not decided: some paths end early at the bound on messages.")
                                           : _("Not decided: some paths end early at the bound on timeouts."));
    case ELECTOR_OUTCOME_FOUND:
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Found in %u step: %s.", "Found in %u steps: %s.", n_moves),
                              n_moves, finding);
    case ELECTOR_OUTCOME_MEMORY:
      /* Translators: %s is a size, like "2.0 GiB" */
      return g_strdup_printf (_("Stopped at %s: no violation found up to depth %u."), size, progress.depth);
    case ELECTOR_OUTCOME_TOO_MANY:
      if (elector_explorer_get_finding (self)->misreads_log)
        return g_strdup (elector_script_describe_misread_log ());
      if (elector_explorer_get_finding (self)->hides_write)
        return g_strdup (elector_script_describe_hidden_write ());
      if (elector_explorer_get_finding (self)->is_unconfirmed)
        return g_strdup (elector_protocol_is_stateful (search->config.protocol)
                           ? _("Not decided: a run did not repeat the counterexample, because states with the same "
                               "fingerprint behave differently.")
                           : _("Not decided: a run did not repeat the counterexample, because the program drew other "
                               "random numbers."));
      return g_strdup_printf (_("Stopped at %s states: a node has too many distinct states, or its log is too long or "
                                "unknown. No violation found up to depth %u."),
                              states, progress.depth);
    case ELECTOR_OUTCOME_CANCELLED:
      return g_strdup_printf (_("Stopped at %s states: no violation found up to depth %u."), states, progress.depth);
    case ELECTOR_OUTCOME_FAILED:
      /* Translators: %s is an error message */
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Error after %u step: %s", "Error after %u steps: %s",
                                           n_moves),
                              n_moves, elector_explorer_get_finding (self)->error->message);
    case ELECTOR_OUTCOME_NONE:
    default:
      if (progress.n_states == 0)
        return g_strdup (_("Preparing: trying each node with every message."));
      if (progress.n_expected > 0)
        /* Translators: two numbers: “Searching: 1,234 states of perhaps 2,345, depth 12.” */
        return g_strdup_printf (_("Searching: %s of an estimated %s states, depth "
                                  "%u."), states, expected, progress.depth);
      return g_strdup_printf (_("Searching: %s states, depth %u."), states, progress.depth);
    }
}

/* Adds how the fingerprints of a stateful program limit a search that has found nothing. */
static void
append_fingerprint_limits (GString *text, ElectorScript *script, ElectorOutcome outcome)
{
  ElectorScriptTraits traits = elector_script_get_traits (script);

  if (!traits.has_fingerprint && outcome >= ELECTOR_OUTCOME_MEMORY)
    g_string_append_printf (text, " %s", _("The program reports no fingerprint, so its states never repeat, and the "
                                           "search cannot finish."));
  else if (traits.omits_clock)
    g_string_append_printf (text, " %s", _("The program’s fingerprint leaves out a clock: runs that depend on it, such "
                                           "as those in which a lease expires, were not searched."));
}

/* Returns the result in a sentence, translated. If nothing was found, further sentences say what was left out. */
char *
elector_explorer_format_verdict (ElectorExplorer *self)
{
  const ElectorProtocol *protocol = elector_explorer_get_search (self)->config.protocol;
  g_autofree char *outcome = format_outcome (self);
  GString *text = g_string_new (outcome);
  ElectorSearchProgress progress;

  elector_explorer_get_progress (self, &progress);
  if (progress.outcome == ELECTOR_OUTCOME_NONE || progress.outcome == ELECTOR_OUTCOME_FOUND
      || progress.outcome == ELECTOR_OUTCOME_FAILED)
    return g_string_free (text, FALSE);
  if (!elector_explorer_get_finding (self)->elected)
    g_string_prepend (g_string_prepend_c (text, ' '), _("No leader was ever elected in this search."));
  if (elector_explorer_get_finding (self)->merged_ticks)
    g_string_append_printf (text, " %s", _("Silent ticks were merged: runs in which something else happens to a node "
                                           "between them were not searched."));
  if (elector_protocol_is_stateful (protocol))
    append_fingerprint_limits (text, protocol->script, progress.outcome);
  if (protocol->script != NULL && elector_script_get_traits (protocol->script).uses_seed)
    g_string_append_printf (text, " %s", _("Every step of a node got the same seed, so the program’s random choices "
                                           "were not varied."));
  return g_string_free (text, FALSE);
}

/* Returns how likely it is, at most, that two different states had the same fingerprint. With n states and k renamings,
 * of which the smallest stands for all, n² k / 2⁶⁵ are expected. */
static double
get_doubt (const ElectorSearch *search, guint64 n_states)
{
  double n = (double) n_states, doubt = n * n / 0x1p65;

  for (guint i = 2; i <= search->config.n_nodes && elector_search_has_symmetry (search); i++)
    doubt *= i;
  return MAX (doubt, 1e-18);
}

/* Rounds up to one digit. */
static double
round_up (double number)
{
  double unit = pow (10, floor (log10 (number)));

  return ceil (number / unit) * unit;
}

/* Whether a message has to arrive twice. */
static gboolean
has_duplicate (ElectorExplorer *self)
{
  const GArray *moves = elector_explorer_get_finding (self)->moves;
  gboolean has = FALSE;

  for (guint i = 0; i < moves->len; i++)
    has |= g_array_index (moves, ElectorMove, i).kind == ELECTOR_MOVE_DUPLICATE;
  return has;
}

/* A line with the size of a search, translated. */
char *
elector_search_format_progress (const ElectorSearchProgress *self)
{
  g_autofree char *states = elector_format_count (self->n_states);
  g_autofree char *transitions = elector_format_count (self->n_transitions);
  g_autofree char *memory = g_format_size_full (self->memory, G_FORMAT_SIZE_IEC_UNITS);

  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s state, %s transitions, depth %u, %.2f s, %s.\n",
                                       "%s states, %s transitions, depth %u, %.2f s, %s.\n", self->n_states),
                          states, transitions, self->depth, (double) self->elapsed / G_USEC_PER_SEC, memory);
}

/* The steps of the algorithm that the search never reached: of const char *. */
GPtrArray *
elector_explorer_list_never_run (ElectorExplorer *self)
{
  const ElectorProtocol *protocol = elector_explorer_get_search (self)->config.protocol;
  GPtrArray *labels = g_ptr_array_new_null_terminated (1, NULL, TRUE);

  for (guint i = 0; i < protocol->n_steps; i++)
    if ((elector_explorer_get_finding (self)->ran.words[i / 64] >> i % 64 & 1) == 0
        && (protocol->script == NULL || protocol->steps[i].explanation != NULL)) /* a script's line that can run */
      g_ptr_array_add (labels, (gpointer) protocol->steps[i].label);
  return labels;
}

/* Says how states were compared and merged, translated. */
char *
elector_explorer_format_method (ElectorExplorer *self)
{
  const ElectorSearch *search = elector_explorer_get_search (self);
  GString *text = g_string_new (NULL);
  ElectorSearchProgress progress;

  elector_explorer_get_progress (self, &progress);
  if (search->exact)
    g_string_append (text, _("Full states were compared, so there were no collisions."));
  else
    g_string_append_printf (text, _("States were compared by 64-bit fingerprints; the probability that one was missed "
                                    "is below %.0e."),
                            round_up (get_doubt (search, progress.n_states)));
  if (!elector_search_lists_messages (search))
    g_string_append_printf (text, " %s",
                            _("Node states that behave identically are merged (bisimulation), and steps that no other "
                              "node can observe are deferred (partial-order reduction)."));
  if (elector_search_has_symmetry (search))
    g_string_append_printf (text, " %s", _("States that differ only in node ids are merged (symmetry reduction)."));
  return g_string_free (text, FALSE);
}

/* Says what the verdict assumes and leaves out, translated. The text may be empty. */
char *
elector_explorer_format_doubt (ElectorExplorer *self)
{
  const ElectorSearch *search = elector_explorer_get_search (self);
  GString *text = g_string_new (NULL);
  g_autofree char *full = NULL;
  ElectorSearchProgress progress;

  elector_explorer_get_progress (self, &progress);
  full = elector_format_count (progress.n_full);
  if (search->assumption != ELECTOR_ASSUMPTION_LOCKSTEP)
    g_string_append (text, _("Timers fire in any order, whatever their durations; only a search in lockstep keeps those."));
  if (!elector_search_lists_messages (search))
    g_string_append_printf (text, " %s", _("Any number of messages may be in flight; each may arrive at any time, never, "
                                           "or more than once."));
  if (search->falls_back && search->max_writes > 0)
    g_string_append_printf (text, " %s", _("This search needs a bound on messages: a node has too many states, or "
                                           "accepts writes that bypass its log. Each message may still arrive at any "
                                           "time, never, or more than once."));
  else if (search->falls_back)
    g_string_append_printf (text, " %s", _("A node has too many states to search without a bound on messages. Each "
                                           "message may still arrive at any time, never, or more than once."));
  if (search->start != NULL && search->assumption != ELECTOR_ASSUMPTION_ASYNCHRONOUS)
    g_string_append_printf (text, " %s", _("From here on, messages arrive in time, even if those of the run did not."));
  if (elector_explorer_get_finding (self)->elected && elector_search_is_vacuous (search, elector_explorer_get_finding (self)))
    g_string_append_printf (text, " %s", _("No entry was ever committed in this search."));
  if (search->config.protocol->answers_writes)
    g_string_append_printf (text, " %s", _("The model checker sends no writes to a program that answers them itself."));
  else if (search->config.protocol->has_log && search->max_writes == 0)
    g_string_append_printf (text, " %s", _("There are no client writes in this search."));
  if (has_duplicate (self))
    g_string_append_printf (text, " %s", _("This counterexample needs a duplicated message."));
  if (elector_protocol_declares_ordered_links (search->config.protocol)
      && (progress.outcome == ELECTOR_OUTCOME_FOUND || progress.outcome == ELECTOR_OUTCOME_FAILED))
    g_string_append_printf (text, " %s", _("The program declares ordered links, but the model checker lets messages "
                                           "overtake each other, so this counterexample may be impossible over them."));
  if (elector_search_looks_ahead (search) && progress.outcome >= ELECTOR_OUTCOME_MEMORY)
    g_string_append_printf (text, " %s", _("Only a complete search can find a state from which the goal is "
                                           "unreachable."));
  if (progress.n_full > 0 && search->assumption != ELECTOR_ASSUMPTION_ASYNCHRONOUS)
    g_string_append_printf (text, " %s", _("Some transitions were omitted, because too many messages would have been "
                                           "in flight."));
  else if (progress.n_full > 0)
    g_string_append_printf (text, _(" In %s transitions the network was full and dropped the messages that were "
                                    "sent."), full);
  return g_strchug (g_string_free (text, FALSE));
}

/* Names the steps of the algorithm that the search never reached, translated. */
char *
elector_explorer_format_coverage (ElectorExplorer *self)
{
  g_autoptr (GPtrArray) labels = elector_explorer_list_never_run (self);
  g_autofree char *never_run = g_strjoinv (", ", (char **) labels->pdata);

  if (labels->len == 0)
    return g_strdup (_("Every step of the algorithm ran."));
  /* Translators: the names of steps of the algorithm follow */
  return g_strdup_printf (elector_search_lists_messages (elector_explorer_get_search (self))
                            ? _("These steps never ran: %s.")
                            : _("These steps never ran, though each node was tried with every message: %s."),
                          never_run);
}

/* They take the node, and then the message and its sender, or the timer. */
static const char *const move_texts[ELECTOR_N_MOVES] = {
  [ELECTOR_MOVE_DELIVER] = N_("node %u receives %s from node %u"),
  [ELECTOR_MOVE_MISS] = N_("node %u is down and misses %s from node %u"),
  [ELECTOR_MOVE_TIMER] = N_("node %u: its %s timer fires"),
  [ELECTOR_MOVE_CRASH] = N_("node %u crashes"),
  [ELECTOR_MOVE_RECOVER] = N_("node %u recovers"),
  [ELECTOR_MOVE_DUPLICATE] = N_("node %u receives a duplicate %s from node %u"),
  [ELECTOR_MOVE_WRITE] = N_("the client writes to node %u"),
  [ELECTOR_MOVE_CUT] = N_("the link from node %u to node %u is cut"),
};

static char *
format_partition (guint group, const ElectorConfig *config)
{
  g_autoptr (GString) nodes = g_string_new (NULL);

  for (guint i = 0; i < ELECTOR_EXPLORER_MAX_NODES; i++)
    if ((group >> i & 1) != 0)
      g_string_append_printf (nodes, "%s%u", nodes->len > 0 ? ", " : "", elector_config_get_id (config, i + 1));
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "a partition separates node %s from the others",
                                       "a partition separates nodes %s from the others",
                                       (gulong) __builtin_popcount (group)),
                          nodes->str);
}

static char *
format_move (const ElectorMove *self, const ElectorConfig *config)
{
  const ElectorMessage *message = &self->message;
  const char *type = elector_protocol_get_message_name (config->protocol, message->type);
  guint32 node = elector_config_get_id (config, self->node), from = elector_config_get_id (config, message->from);

  if (self->kind == ELECTOR_MOVE_PARTITION)
    return format_partition (self->group, config);
  if (self->kind == ELECTOR_MOVE_HEAL)
    return g_strdup (_("the network heals"));
  if (self->kind == ELECTOR_MOVE_LOSE)
    return g_strdup_printf (_("%s from node %u to node %u is lost"), type, from, node);
  if (self->kind == ELECTOR_MOVE_CUT)
    return g_strdup_printf (elector_translate_format ("%u%u", move_texts[self->kind]), node,
                            elector_config_get_id (config, self->peer));
  if (self->kind == ELECTOR_MOVE_TIMER)
    type = elector_protocol_get_timer_name (config->protocol, self->timer);
  if (self->n_silent_ticks > 0)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "node %u: its %s timer fires %u time",
                                         "node %u: its %s timer fires %u times", self->n_silent_ticks + 1),
                            node, type, self->n_silent_ticks + 1);
  return g_strdup_printf (elector_translate_format ("%u%s%u", move_texts[self->kind]), node, type, from);
}

/* Returns the step in words, translated. */
char *
elector_move_format (const ElectorMove *self, const ElectorConfig *config)
{
  g_autofree char *text = format_move (self, config);

  if (self->time < 0)
    return g_steal_pointer (&text);
  /* Translators: a number of units of time since the start, and what happens then */
  return g_strdup_printf (_("time %d, %s"), self->time, text);
}
