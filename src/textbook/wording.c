/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "textbook/wording.h"

#include "core/node-ids.h"
#include "core/node-set.h"
#include "textbook/algorithms.h"
#include "textbook/candidates-wording.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Consecutive ids are written as a range from this many on. */
#define MIN_RUN 4

/* A list of message numbers is cut off once it has more characters than this. */
#define MAX_NUMBERS_LENGTH 16

typedef guint8 NodeSet[ELECTOR_EXERCISE_MAX_NODES + 1];

char *
elector_wording_format_nodes (const ElectorConfig *config, const guint8 *members, guint *n_members)
{
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *last = NULL;
  g_autofree char *others = NULL;
  guint32 ids[ELECTOR_EXERCISE_MAX_NODES];
  const char *names[ELECTOR_EXERCISE_MAX_NODES];
  guint n = 0;

  for (guint position = 0; position < config->n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (config, position);

      if (!members[node])
        continue;
      names[n] = elector_config_name_node (config, node);
      ids[n++] = elector_config_get_id (config, node);
    }
  *n_members = n;
  for (guint i = 0; i < n;)
    {
      guint length = 1;

      while (i + length < n && ids[i + length] == ids[i] + length)
        length++;
      if (length < MIN_RUN)
        length = 1;
      g_ptr_array_add (items, length == 1 ? g_strdup (names[i])
                                          /* Translators: a range of node ids */
                                          : g_strdup_printf (_ ("%s to %s"), names[i], names[i + length - 1]));
      i += length;
    }
  if (items->len < 2)
    return g_strdup (items->len == 1 ? items->pdata[0] : "");
  last = g_steal_pointer (&items->pdata[items->len - 1]);
  others = g_strjoinv (", ", (char **) items->pdata);
  /* Translators: a list of node ids, and the last id */
  return g_strdup_printf (_ ("%s and %s"), others, last);
}

static void add_sentence (GString *text, const char *format, ...) G_GNUC_PRINTF (2, 3);

static void
add_sentence (GString *text, const char *format, ...)
{
  va_list arguments;

  if (text->len > 0)
    g_string_append_c (text, ' ');
  va_start (arguments, format);
  g_string_append_vprintf (text, format, arguments);
  va_end (arguments);
}

/* --- The exercise --- */

static void
add_options (GString *text, const ElectorConfig *config)
{
  for (guint rule = 0; rule < config->protocol->n_rules; rule++)
    if (elector_config_has_rule (config, rule))
      /* Translators: the id of an option, and what it does */
      add_sentence (text, _ ("Option %s: %s."), config->protocol->rules[rule].id,
                    _ (config->protocol->rules[rule].summary));
}

static void
add_zxids (GString *text, const ElectorExercise *self)
{
  const ElectorConfig *config = &self->config;
  g_autoptr (GString) list = g_string_new (NULL);

  if (!elector_config_has_given (config, ELECTOR_GIVEN_ZXIDS))
    return;
  for (guint position = 0; position < config->n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (config, position);
      g_autofree char *zxid = elector_exercise_format_zxid (self, config->given->nodes[node - 1].zxid);

      g_string_append_printf (list, "%s%s", position > 0 ? ", " : "", zxid);
    }
  add_sentence (text, ngettext ("Its last zxid is %s.", "Their last zxids are %s.", config->n_nodes), list->str);
}

static void
add_detected (GString *text, const ElectorExercise *self)
{
  guint n_initiators = elector_exercise_count_initiators (self);
  guint n = 0;
  g_autofree char *nodes = elector_wording_format_nodes (&self->config, self->detected, &n);
  g_autofree char *fact = g_strdup_printf (ngettext ("node %s has crashed", "nodes %s have crashed", n), nodes);

  if (n > 0)
    /* Translators: %s is like "node 7 has crashed" */
    add_sentence (
        text, ngettext ("Only the initiator knows that %s.", "Only the initiators know that %s.", n_initiators), fact);
}

static void
add_late_crashes (GString *text, const ElectorExercise *self)
{
  for (guint position = 0; position < self->config.n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (&self->config, position);

      if (self->crash_rounds[node] != 0)
        add_sentence (text, _ ("Node %s crashes before round %u."), elector_config_name_node (&self->config, node),
                      self->crash_rounds[node]);
    }
}

char *
elector_exercise_format_question (const ElectorExercise *self)
{
  const ElectorConfig *config = &self->config;
  GString *text = g_string_new (NULL);
  NodeSet all;
  guint n = 0;
  guint n_crashed = 0;
  guint n_initiators = 0;
  g_autofree char *nodes = elector_wording_format_nodes (config, memset (all, TRUE, sizeof all), &n);
  g_autofree char *crashed = elector_wording_format_nodes (config, self->crashed, &n_crashed);
  g_autofree char *initiators = elector_wording_format_nodes (config, self->initiators, &n_initiators);

  if (n > 1 && elector_exercise_is_ring (self))
    /* Translators: an algorithm, and a list of ids */
    add_sentence (text, _ ("%s: nodes %s form a ring, in this order."), _ (config->protocol->name), nodes);
  else
    add_sentence (text, ngettext ("%s: node %s.", "%s: nodes %s.", n), _ (config->protocol->name), nodes);
  add_zxids (text, self);
  if (n_crashed > 0 && self->known_crashed)
    add_sentence (text,
                  ngettext ("Node %s has crashed, and the others know it.",
                            "Nodes %s have crashed, and the others know it.", n_crashed),
                  crashed);
  else if (n_crashed > 0)
    add_sentence (text, ngettext ("Node %s has crashed.", "Nodes %s have crashed.", n_crashed), crashed);
  if (elector_exercise_has_logs (self) && (n_initiators == 0 || n_initiators == n - n_crashed))
    add_sentence (text, "%s", _ ("With these logs, who can win the next election?"));
  else if (elector_exercise_has_logs (self))
    add_sentence (text,
                  ngettext ("With these logs, can node %s win the next election?",
                            "With these logs, which of nodes %s can win the next election?", n_initiators),
                  initiators);
  else if (n_initiators > 1 && n_initiators == n - n_crashed)
    add_sentence (text, "%s",
                  n_crashed > 0 ? _ ("All live nodes start an election.") : _ ("All nodes start an election."));
  else if (n_initiators > 0)
    add_sentence (text, ngettext ("Node %s starts an election.", "Nodes %s start an election.", n_initiators),
                  initiators);
  add_detected (text, self);
  add_late_crashes (text, self);
  add_options (text, config);
  return g_string_free (text, FALSE);
}

const char *
elector_exercise_get_task (const ElectorExercise *self)
{
  if (elector_exercise_has_logs (self))
    return _ ("Which nodes vote for each candidate, and why do the others not?");
  return _ ("Which messages are sent, and who wins? How many messages does each node send and receive? How many "
            "message delays does the election take?");
}

static char *
format_vote_conventions (const ElectorExercise *self)
{
  return elector_vocabulary_reword (
      &self->config,
      g_strdup_printf (
          _ ("Each candidate stands alone, in a new term, and reaches all live nodes. It votes for itself. "
             "A majority is %u of %u; crashed nodes count, but do not vote."),
          elector_config_get_majority (&self->config), self->config.n_nodes));
}

char *
elector_exercise_format_conventions (const ElectorExercise *self)
{
  const ElectorTextbookAlgorithm *algorithm = elector_textbook_algorithm_find (self->config.protocol);
  GString *text = NULL;

  if (elector_exercise_has_logs (self) || elector_exercise_needs_logs (self->config.protocol))
    return format_vote_conventions (self);
  text = g_string_new (_ ("Every message takes one round, and messages arrive in the order of sending."));
  if (elector_exercise_omits_crashed (self))
    add_sentence (text, "%s", _ ("Crashed nodes are skipped, and get no messages."));
  else if (!elector_exercise_is_ring (self) && !self->known_crashed)
    add_sentence (text, "%s", _ ("A message to a crashed node counts."));
  if (elector_exercise_count_detected (self) > 0)
    add_sentence (text, "%s", _ ("An initiator sends nothing to a node that it knows to have crashed."));
  if (elector_exercise_skips_late_crashes (self))
    add_sentence (text, "%s",
                  _ ("A node that crashes before a round sends nothing from that round on, and messages that it would "
                     "have to forward then skip it."));
  else if (elector_exercise_has_late_crashes (self))
    add_sentence (text, "%s",
                  _ ("A node that crashes before a round sends nothing from that round on, but its earlier messages "
                     "arrive. The others are not told, and their messages to it count."));
  if (!elector_exercise_is_ring (self))
    add_sentence (text, "%s", _ ("A timeout expires only when no message is in flight."));
  if (algorithm->reply_timer != NULL)
    add_sentence (text, "%s", _ ("For the elapsed time, waiting in vain for a reply takes 2 message delays."));
  if (algorithm->convention != NULL && self->config.rules == 0)
    add_sentence (text, "%s", _ (algorithm->convention));
  if (self->notation.first_letter != '\0')
    add_sentence (text, _ ("A later letter is a higher id: %c is 1, and %c is 2."), self->notation.first_letter,
                  self->notation.first_letter + 1);
  if (self->zxid_notation == ELECTOR_ZXID_SPLIT)
    add_sentence (text, "%s", _ ("A zxid is epoch:counter; epochs are compared first."));
  add_sentence (text, "%s", _ ("Heartbeats and other routine messages do not count."));
  return g_string_free (text, FALSE);
}

/* --- The solution --- */

char *
elector_solution_format_headline (const ElectorSolution *self)
{
  guint total = self->messages->len;
  guint n_rounds = self->rounds->len;
  guint n = 0;
  NodeSet leaders = { 0 };
  g_autofree char *messages = g_strdup_printf (ngettext ("%u message", "%u messages", total), total);
  g_autofree char *rounds = g_strdup_printf (ngettext ("%u round", "%u rounds", n_rounds), n_rounds);
  /* Translators: "after 15 messages in 4 rounds" */
  g_autofree char *cost =
      total > 0 ? g_strdup_printf (_ ("after %s in %s"), messages, rounds) : g_strdup (_ ("without any messages"));
  g_autofree char *nodes = NULL;

  if (self->candidates != NULL)
    return elector_candidates_format_headline (self);
  for (guint i = 0; i < self->n_leaders; i++)
    leaders[self->leaders[i]] = TRUE;
  nodes = elector_wording_format_nodes (&self->exercise.config, leaders, &n);
  /* Translators: the last %s is "after 15 messages in 4 rounds" or "without any messages" */
  if (n == 0)
    return g_strdup_printf (_ ("The election ends with no leader %s"), cost);
  return g_strdup_printf (n == 1 ? _ ("Node %s wins %s") : _ ("Nodes %s each claim to lead %s"), nodes, cost);
}

static char *
format_duration (ElectorElapsed elapsed)
{
  g_autofree char *delays =
      g_strdup_printf (ngettext ("%u message delay", "%u message delays", elapsed.n_delays), elapsed.n_delays);

  if (elapsed.n_timeouts == 0)
    return g_steal_pointer (&delays);
  /* Translators: %s is like "3 message delays" */
  return g_strdup_printf (ngettext ("%s and %u timeout", "%s and %u timeouts", elapsed.n_timeouts), delays,
                          elapsed.n_timeouts);
}

char *
elector_solution_format_elapsed (const ElectorSolution *self)
{
  ElectorNodeId winner = elector_solution_get_winner (self);
  GString *text = g_string_new (NULL);
  g_autofree char *total = format_duration (self->elapsed);
  g_autofree char *part = format_duration (self->elapsed_to_winner);

  /* Translators: %s is like "4 message delays" */
  add_sentence (text, _ ("The election takes %s."), total);
  if (winner != ELECTOR_NO_NODE && self->elapsed_to_winner.n_delays + self->elapsed_to_winner.n_timeouts == 0)
    add_sentence (text, _ ("Node %s becomes the leader at once."), elector_solution_get_name (self, winner));
  else if (winner != ELECTOR_NO_NODE && !g_str_equal (part, total))
    /* Translators: a node, and a time like "3 message delays" */
    add_sentence (text, _ ("Node %s becomes the leader after %s."), elector_solution_get_name (self, winner), part);
  return g_string_free (text, FALSE);
}

guint
elector_solution_count_tally_rows (const ElectorSolution *self)
{
  return (self->n_types > 1 ? self->n_types : 0) + 2;
}

char *
elector_solution_get_tally_row (const ElectorSolution *self, guint row, guint *values)
{
  guint n_types = elector_solution_count_tally_rows (self) - 2;

  for (guint node = 1; node <= self->exercise.config.n_nodes; node++)
    if (row < n_types)
      values[node] = self->tallies[node].counts[self->types[row]];
    else
      values[node] = row == n_types ? self->tallies[node].n_sent : self->tallies[node].n_received;
  if (row < n_types)
    /* Translators: %s is a type of message, like ELECTION */
    return g_strdup_printf (_ ("%s sent"), elector_solution_get_type_name (self, self->types[row]));
  return g_strdup (row > n_types ? _ ("Received") : n_types > 0 ? _ ("Total sent") : _ ("Sent"));
}

/* The last vote is the example, because it is usually the one that wins. */
static char *
explain_vote (const ElectorSolution *self, const char *pattern)
{
  const char *text = elector_solution_get_message (self, self->messages->len - 1)->text;
  g_autoptr (GRegex) regex = g_regex_new (pattern, 0, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  g_auto (GStrv) parts = NULL;

  if (text == NULL || !g_regex_match (regex, text, 0, &match))
    return NULL;
  parts = g_match_info_fetch_all (match);
  /* Translators: a text like "vote [0, 8, 2]", a node and a zxid */
  return g_strdup_printf (_ ("A vote is [epoch, zxid, id]: “%s” proposes node %s, whose last zxid is %s. A node adopts "
                             "a greater vote, comparing from the left. The first number is the epoch of the last "
                             "leader that the proposed node has accepted; an exercise leaves it at 0 for all nodes. "
                             "“round” numbers the sender’s elections, and LOOKING means that it has not yet decided."),
                          parts[0], parts[2], parts[1]);
}

char *
elector_solution_format_key (const ElectorSolution *self)
{
  const ElectorTextbookAlgorithm *algorithm = elector_textbook_algorithm_find (self->exercise.config.protocol);

  if (self->messages->len == 0 || self->phases != NULL)
    return NULL;
  if (algorithm->has_phases)
    return g_strdup (_ ("Way 1 is towards the next id listed, and way -1 towards the previous one."));
  return algorithm->vote_pattern != NULL ? explain_vote (self, algorithm->vote_pattern) : NULL;
}

char *
elector_solution_format_epilogue (const ElectorSolution *self)
{
  GString *text = g_string_new (NULL);

  for (guint position = 0; position < self->exercise.config.n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (&self->exercise.config, position);
      guint round = self->exercise.crash_rounds[node];

      if (round == self->rounds->len + 1)
        add_sentence (text, _ ("Node %s crashes after the last messages have been sent."),
                      elector_solution_get_name (self, node));
      else if (round > self->rounds->len)
        add_sentence (text, _ ("The election ends before round %u, so node %s does not crash during it."), round,
                      elector_solution_get_name (self, node));
    }
  return g_string_free (text, text->len == 0);
}

char *
elector_solution_format_type (const ElectorSolution *self, guint type)
{
  const ElectorProtocol *protocol = self->exercise.config.protocol;
  const char *name = elector_solution_get_type_name (self, type);
  const char *other = elector_textbook_algorithm_find (protocol)->textbook_announcement;

  if (other != NULL && elector_textbook_algorithm_get_purpose (protocol, type) == ELECTOR_PURPOSE_ANNOUNCEMENT)
    return g_strdup_printf (_ ("%s (%s in most textbooks)"), name, other);
  return g_strdup (name);
}

char *
elector_solution_format_numbers (const ElectorSolution *self, guint type)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < self->messages->len; i++)
    {
      guint first = i;

      if (elector_solution_get_message (self, i)->type != type)
        continue;
      if (g_utf8_strlen (text->str, -1) > MAX_NUMBERS_LENGTH)
        return g_string_free (g_string_append (text, ", …"), FALSE);
      while (i + 1 < self->messages->len && elector_solution_get_message (self, i + 1)->type == type)
        i++;
      g_string_append_printf (text, "%s%u", text->len > 0 ? ", " : "", first + 1);
      if (i > first)
        g_string_append_printf (text, "%s%u", i > first + 1 ? "–" : ", ", i + 1);
    }
  return g_string_free (text, FALSE);
}

/* In the order in which they are reported. */
typedef enum
{
  EVENT_CRASHES,
  EVENT_DISCARDS,
  EVENT_DROPS_OUT,
  EVENT_TIMES_OUT,
  EVENT_LEADS,
  EVENT_TIMES_OUT_AND_LEADS,
  N_EVENTS
} Event;

typedef struct
{
  GString *text;
  NodeSet subject; /* of the last sentence; the next one uses a pronoun for the same nodes */
} Caption;

static void
add_event (Caption *caption, const ElectorConfig *config, Event event, const guint8 *members)
{
  GString *text = caption->text;
  guint n = 0;
  g_autofree char *nodes = elector_wording_format_nodes (config, members, &n);

  if (n == 0)
    return;
  if (event == EVENT_CRASHES)
    add_sentence (text, ngettext ("Node %s crashes.", "Nodes %s crash.", n), nodes);
  else if (event == EVENT_DISCARDS)
    add_sentence (text, ngettext ("Node %s discards a lower id.", "Nodes %s each discard a lower id.", n), nodes);
  else if (event == EVENT_DROPS_OUT)
    add_sentence (text, ngettext ("Node %s drops out.", "Nodes %s drop out.", n), nodes);
  else if (event == EVENT_TIMES_OUT)
    add_sentence (text, ngettext ("Node %s times out.", "Nodes %s time out.", n), nodes);
  else if (event == EVENT_LEADS)
    add_sentence (text, ngettext ("Node %s becomes the leader.", "Nodes %s become leaders.", n), nodes);
  else
    add_sentence (text,
                  ngettext ("Node %s times out and becomes the leader.", "Nodes %s time out and become leaders.", n),
                  nodes);
  memcpy (caption->subject, members, sizeof caption->subject);
}

static void
find_discarders (const ElectorSolution *self, guint round, guint8 *members)
{
  const ElectorRound *now = elector_solution_get_round (self, round);
  const ElectorConfig *config = &self->exercise.config;

  if (round == 0 || !elector_textbook_algorithm_find (config->protocol)->discards_requests || config->rules != 0)
    return;
  for (guint i = elector_solution_get_round (self, round - 1)->first; i < now->first; i++)
    {
      const ElectorSolutionMessage *message = elector_solution_get_message (self, i);

      if (elector_textbook_algorithm_get_purpose (config->protocol, message->type) == ELECTOR_PURPOSE_REQUEST)
        members[message->to] = !elector_exercise_is_down (&self->exercise, message->to, round + 1);
    }
  for (guint i = now->first; i < now->first + now->n_messages; i++)
    members[elector_solution_get_message (self, i)->from] = FALSE;
}

static void
add_events (Caption *caption, const ElectorSolution *self, guint round)
{
  const ElectorRound *now = elector_solution_get_round (self, round);
  NodeSet members[N_EVENTS] = { 0 };

  find_discarders (self, round, members[EVENT_DISCARDS]);
  for (guint node = 1; node <= self->exercise.config.n_nodes; node++)
    {
      guint before = round > 0 ? elector_solution_get_round (self, round - 1)->roles[node] : ELECTOR_ROLE_FOLLOWER;

      members[EVENT_CRASHES][node] = self->exercise.crash_rounds[node] == round + 1;
      if (members[EVENT_CRASHES][node])
        continue;
      members[EVENT_DROPS_OUT][node] = before != ELECTOR_ROLE_FOLLOWER && now->roles[node] == ELECTOR_ROLE_FOLLOWER;
      if (before != ELECTOR_ROLE_LEADER && now->roles[node] == ELECTOR_ROLE_LEADER)
        members[now->timed_out[node] ? EVENT_TIMES_OUT_AND_LEADS : EVENT_LEADS][node] = TRUE;
      else
        members[EVENT_TIMES_OUT][node] = now->timed_out[node];
    }
  for (Event event = 0; event < N_EVENTS; event++)
    add_event (caption, &self->exercise.config, event, members[event]);
}

char *
elector_solution_format_events (const ElectorSolution *self, guint round)
{
  Caption caption = { .text = g_string_new (NULL) };

  add_events (&caption, self, round);
  return g_string_free (caption.text, FALSE);
}

static void
add_senders (Caption *caption, const ElectorSolution *self, guint first, guint end, guint type)
{
  const char *name = elector_solution_get_type_name (self, type);
  GString *text = caption->text;
  NodeSet from = { 0 };
  NodeSet to = { 0 };
  guint n_senders = 0;
  guint n_receivers = 0;
  gboolean is_same_subject = FALSE;
  g_autofree char *senders = NULL;
  g_autofree char *receiver_ids = NULL;
  g_autofree char *receivers = NULL;

  for (guint i = first; i < end; i++)
    {
      const ElectorSolutionMessage *message = elector_solution_get_message (self, i);

      if (message->type == type)
        from[message->from] = to[message->to] = TRUE;
    }
  senders = elector_wording_format_nodes (&self->exercise.config, from, &n_senders);
  receiver_ids = elector_wording_format_nodes (&self->exercise.config, to, &n_receivers);
  receivers = g_strdup_printf (ngettext ("node %s", "nodes %s", n_receivers), receiver_ids);
  is_same_subject = memcmp (caption->subject, from, sizeof from) == 0;
  memcpy (caption->subject, from, sizeof from);
  if (n_senders > 1 && n_receivers > 1 && is_same_subject)
    /* Translators: "they" are the nodes of the sentence before; %s is the name of a message */
    add_sentence (text, _ ("They send %s."), name);
  else if (n_senders > 1 && n_receivers > 1)
    add_sentence (text, _ ("Nodes %s send %s."), senders, name);
  else if (is_same_subject)
    /* Translators: the nodes of the sentence before, the name of a message, and the receivers, like "nodes 5 and 6" */
    add_sentence (text, ngettext ("It sends %s to %s.", "They send %s to %s.", n_senders), name, receivers);
  else
    /* Translators: the ids of the senders, the name of a message, and the receivers, like "nodes 5 and 6" */
    add_sentence (text, ngettext ("Node %s sends %s to %s.", "Nodes %s send %s to %s.", n_senders), senders, name,
                  receivers);
}

char *
elector_solution_format_caption (const ElectorSolution *self, guint first, guint n_messages)
{
  guint round = elector_solution_get_message (self, first)->round - 1;
  Caption caption = { .text = g_string_new (NULL) };
  guint64 told = 0;

  if (first == elector_solution_get_round (self, round)->first)
    add_events (&caption, self, round);
  for (guint i = first; i < first + n_messages; i++)
    {
      guint type = elector_solution_get_message (self, i)->type;

      if ((told >> type & 1) == 0)
        add_senders (&caption, self, i, first + n_messages, type);
      told |= G_GUINT64_CONSTANT (1) << type;
    }
  return g_string_free (caption.text, FALSE);
}

const char *
elector_solution_get_label_legend (const ElectorSolution *self)
{
  if (self->phases != NULL)
    return _ ("An arrow spans all hops of a probe or a reply, clockwise probes outside the ring and the others inside. "
              "A bar marks a probe that a higher node discards.");
  return _ ("Messages are numbered #1, #2, … in the order of sending.");
}
