/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/account.h"

#include "base/units.h"
#include "core/needs.h"
#include "core/node-text.h"
#include "core/stores.h"
#include "trace/account-private.h"

#include <glib/gi18n-lib.h>

/* More entries of one term are written as "3×12". */
#define MAX_RUN_WRITTEN 4

/* A longer value of an attribute is cut short. In characters. */
#define MAX_VALUE_LENGTH 40

/* Likewise for a line of code. */
#define MAX_CODE_LENGTH 120

/* If one step sends more different messages of one type, their fields are left out. */
#define MAX_VARIANTS 6

typedef ElectorRunStep Step;

/* --- Words --- */

static const char *
name_node (const Teller *self, guint node)
{
  return elector_config_name_node (self->config, node);
}

static G_GNUC_PRINTF (2, 3) void add_clause (GString *text, const char *format, ...);

static void
add_clause (GString *text, const char *format, ...)
{
  va_list arguments;

  if (text->len > 0)
    g_string_append (text, ", ");
  va_start (arguments, format);
  g_string_append_vprintf (text, format, arguments);
  va_end (arguments);
}

/* Puts text, which must quote no program, into the vocabulary of an algorithm with terms. The account of a Raft keeps
 * the words of the rules that it cites. */
static void
reword (const Teller *self, GString *text)
{
  g_autofree char *words = NULL;

  if (self->is_raft || (self->config->protocol->fields >> ELECTOR_FIELD_TERM & 1) == 0)
    return;
  words = elector_vocabulary_reword (self->config, g_strdup (text->str));
  g_string_assign (text, words);
}

/* Returns the terms of the entries, like "[1 1 3×12]". */
static char *
format_log (ElectorEntries log)
{
  g_autoptr (GArray) runs = elector_entries_list_runs (log);
  GString *text = g_string_new ("[");

  for (guint i = 0; i < runs->len; i++)
    {
      ElectorTermRun run = g_array_index (runs, ElectorTermRun, i);

      for (guint k = 0; k < (run.count > MAX_RUN_WRITTEN ? 1 : run.count); k++)
        g_string_append_printf (text, "%s%u", text->len > 1 ? " " : "", run.term);
      if (run.count > MAX_RUN_WRITTEN)
        g_string_append_printf (text, "×%u", run.count);
    }
  return g_string_free (g_string_append_c (text, ']'), FALSE);
}

static char *
format_message (const Teller *self, const ElectorMessage *message)
{
  guint32 values[ELECTOR_MAX_MESSAGE_VALUES];
  const ElectorProtocol *protocol = self->config->protocol;
  g_autofree char *text = NULL;

  for (guint i = 0; i < ELECTOR_MAX_MESSAGE_VALUES; i++)
    values[i] = elector_message_get_value (message, i);
  text = elector_config_format_message (
      self->config, message->type, values,
      values[ELECTOR_FIELDS_VALUE] != 0 || protocol->script == NULL ? ELECTOR_MAX_MESSAGE_VALUES : 0);

  /* A program's fields say so themselves. */
  if (protocol->script == NULL
      && elector_protocol_get_meaning (protocol, message->type, message->flags) == ELECTOR_MEANING_NO)
    /* Translators: %s is a message, like "Vote (term 2)" */
    return g_strdup_printf (_ ("a negative %s"), text);
  return g_steal_pointer (&text);
}

static char *
format_partition (const Teller *self, const Step *step)
{
  g_autoptr (GString) groups = g_string_new (NULL);
  ElectorState state = { 0 };
  guint position = 0;

  elector_state_copy (&state, elector_trace_get_end (self->steps->trace));
  position = elector_trace_get_length (self->steps->trace);
  elector_trace_seek (self->steps->trace, &state, &position, step->end, step->head.time);
  for (guint first = 0; first < self->config->n_nodes; first++)
    {
      g_autoptr (GString) group = g_string_new (NULL);
      gboolean is_new = TRUE;

      for (guint i = 0; i < self->config->n_nodes; i++)
        if (state.network.groups[i] == state.network.groups[first])
          {
            is_new &= i >= first;
            add_clause (group, "%s", name_node (self, i + 1));
          }
      if (is_new)
        g_string_append_printf (groups, "%s%s", groups->len > 0 ? " | " : "", group->str);
    }
  elector_state_clear (&state);
  return g_strdup_printf (_ ("The network is partitioned: %s."), groups->str);
}

/* A fault in both directions of a link has a record for each. Returns the second one, or NULL. */
static const ElectorRecord *
find_reverse_fault (const Teller *self, const Step *step)
{
  for (guint i = step->position + 1; i < step->end && step->node == ELECTOR_NO_NODE; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);

      if (record->kind == step->head.kind && record->node == step->head.peer && record->peer == step->head.node)
        return record;
    }
  return NULL;
}

static char *
format_two_way_fault (const Teller *self, const ElectorRecord *head, const ElectorRecord *reverse)
{
  g_autofree char *there = elector_record_format (head, self->config);
  g_autofree char *back = elector_record_format (reverse, self->config);

  if (head->kind != ELECTOR_RECORD_CUT && head->kind != ELECTOR_RECORD_RESTORE)
    return g_strjoin (" ", there, back, NULL);
  return g_strdup_printf (head->kind == ELECTOR_RECORD_CUT ? _ ("The link between nodes %s and %s is cut.")
                                                           : _ ("The link between nodes %s and %s is restored."),
                          name_node (self, MIN (head->node, head->peer)),
                          name_node (self, MAX (head->node, head->peer)));
}

static char *
format_loss (const Teller *self, const Step *step)
{
  g_autofree char *message = format_message (self, &step->message);

  return g_strdup_printf (step->head.code == ELECTOR_DROP_CRASHED
                              ? _ ("A message is lost: %s from node %s to node %s, which is down.")
                              : _ ("A message is lost: %s from node %s to node %s."),
                          message, name_node (self, step->head.peer), name_node (self, step->head.node));
}

/* Returns a sentence that says what happens to the node. */
static char *
format_event (const Teller *self, const Step *step)
{
  const ElectorRecord *head = &step->head;
  const ElectorRecord *reverse = find_reverse_fault (self, step);
  g_autofree char *message = NULL;

  if (reverse != NULL)
    return format_two_way_fault (self, head, reverse);
  if (head->kind == ELECTOR_RECORD_DROP && step->source != NULL && !elector_record_is_fault (head))
    return format_loss (self, step);
  if (head->kind == ELECTOR_RECORD_PARTITION)
    return format_partition (self, step);
  if (head->kind == ELECTOR_RECORD_FIRE || head->kind == ELECTOR_RECORD_TIMER)
    return g_strdup_printf (_ ("The timer “%s” of node %s fires."),
                            elector_protocol_get_timer_name (self->config->protocol, head->detail),
                            name_node (self, head->node));
  if (head->kind != ELECTOR_RECORD_DELIVER || step->source == NULL)
    return elector_record_format (head, self->config);
  message = format_message (self, &step->message);
  if (self->numbers[step->source->index] != 0 && self->numbers[step->source->index] + 1 != self->numbers[step->index])
    return g_strdup_printf (_ ("Node %s receives %s from node %s, sent in step %u."), name_node (self, head->node),
                            message, name_node (self, head->peer), self->numbers[step->source->index]);
  return g_strdup_printf (_ ("Node %s receives %s from node %s."), name_node (self, head->node), message,
                          name_node (self, head->peer));
}

static void
add_status_clauses (const Teller *self, const Step *step, GString *text)
{
  const ElectorStatus *before = &step->before.status;
  const ElectorStatus *after = &step->after.status;

  if (after->term != before->term)
    add_clause (text, _ ("enters term %u"), after->term);
  else if (step->head.kind == ELECTOR_RECORD_RECOVER && after->term != 0)
    add_clause (text, _ ("is still in term %u"), after->term);
  if (before->role == ELECTOR_ROLE_LEADER && after->role != ELECTOR_ROLE_LEADER)
    add_clause (text, "%s", _ ("steps down"));
  if (elector_run_step_wins (step) && after->term != 0)
    add_clause (text, _ ("becomes the leader of term %u"), after->term);
  else if (elector_run_step_wins (step))
    add_clause (text, "%s", _ ("becomes the leader"));
  else if (after->role == ELECTOR_ROLE_PRE_CANDIDATE && before->role != after->role)
    add_clause (text, "%s", _ ("becomes a pre-candidate"));
  else if (after->role == ELECTOR_ROLE_CANDIDATE && before->role != after->role)
    add_clause (text, "%s", _ ("becomes a candidate"));
  else if (after->leader != before->leader && elector_config_is_server (self->config, step->node)
           && step->head.kind != ELECTOR_RECORD_RECOVER)
    add_clause (text,
                after->leader != ELECTOR_NO_NODE ? _ ("gives the lease to node %s") : _ ("ends the lease of node %s"),
                name_node (self, after->leader != ELECTOR_NO_NODE ? after->leader : before->leader));
  else if (after->leader != before->leader && after->leader != ELECTOR_NO_NODE)
    add_clause (text, _ ("follows node %s"), name_node (self, after->leader));
  else if (text->len == 0 && after->leader != before->leader)
    add_clause (text, "%s", _ ("gives up its leader"));
  else if (text->len == 0 && after->role != before->role)
    add_clause (text, "%s", _ ("becomes a follower"));
  if (step->has_voted && step->after.ballot.vote == step->node)
    add_clause (text, "%s", _ ("votes for itself"));
  else if (step->has_voted)
    add_clause (text, _ ("votes for node %s"), name_node (self, step->after.ballot.vote));
  else if (elector_run_step_forgets_vote (step))
    add_clause (text, "%s", _ ("forgets its vote"));
}

static void
add_appointment_clause (const Teller *self, const Step *step, GString *text)
{
  const ElectorStatus *after = &step->after.status;

  if (after->term != step->before.status.term && after->leader != ELECTOR_NO_NODE)
    add_clause (text, _ ("appoints node %s for term %u"), name_node (self, after->leader), after->term);
  else if (after->term != step->before.status.term)
    add_clause (text, _ ("starts term %u without a leader"), after->term);
}

static void
add_set_clauses (const Teller *self, const Step *step, GString *text)
{
  for (guint i = 0; i < ELECTOR_MAX_VALUES; i++)
    {
      const ElectorValue *value = &self->config->protocol->values[i];
      const ElectorRecord *change = elector_account_find_set_change (self, step, i);
      g_autofree char *set = change != NULL ? elector_config_format_value (self->config, value, change->a) : NULL;

      if (set != NULL)
        /* Translators: like "changes its ISR to {2, 3}" */
        add_clause (text, _ ("changes its %s to %s"), _ (value->name), set);
    }
}

/* The numbers of writes matter if the client reads them, or if the program names them. */
static void
add_client_clauses (const Teller *self, const Step *step, GString *text)
{
  gboolean names_writes = self->operations->len > 0 || self->config->protocol->answers_writes;

  if (step->has_accepted && !names_writes)
    add_clause (text, "%s", _ ("acknowledges a write to the client"));
  for (guint i = step->position; i < step->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);

      if (step->has_changed_x && elector_steps_reports_x (self->steps, record))
        add_clause (text, step->head.kind == ELECTOR_RECORD_RECOVER ? _ ("has x = %u") : _ ("sets x = %u"), record->a);
      else if (record->kind == ELECTOR_RECORD_ACCEPT && names_writes)
        add_clause (text, _ ("accepts write %u"), record->a);
      else if (record->kind == ELECTOR_RECORD_ANSWER)
        add_clause (text, _ ("answers read %u with x = %u"), record->a, record->b);
    }
}

static void
add_data_clauses (const Step *step, GString *text)
{
  g_autofree char *before = format_log (step->before.log);
  g_autofree char *after = format_log (step->after.log);

  if (elector_entries_count_common (step->before.log, step->after.log) < step->before.log.length)
    add_clause (text, _ ("changes its log from %s to %s"), before, after);
  else if (step->after.log.length > step->before.log.length)
    add_clause (text, _ ("extends its log to %s"), after);
  if (step->after.commit > step->before.commit)
    add_clause (text, _ ("commits up to index %u"), step->after.commit);
}

/* Whether the account shows the arrival of a message. */
static gboolean
is_arrival_shown (const Teller *self, const Step *step, const ElectorRecord *sent)
{
  for (guint i = step->index + 1; i < self->steps->items->len; i++)
    {
      const Step *other = elector_steps_get (self->steps, i);

      if (self->numbers[i] != 0 && other->source == step && other->head.node == sent->peer
          && other->head.detail == sent->detail)
        return TRUE;
    }
  return FALSE;
}

/* Whether the node answers the sender of its message with a no. */
static gboolean
sends_rejection (const Teller *self, const Step *step)
{
  for (guint i = step->position; i < step->end && step->head.kind == ELECTOR_RECORD_DELIVER; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);

      if (record->kind == ELECTOR_RECORD_SEND && record->peer == step->head.peer
          && elector_protocol_get_meaning (self->config->protocol, record->detail, (guint8) record->code)
                 == ELECTOR_MEANING_NO)
        return TRUE;
    }
  return FALSE;
}

/* A message that a step names, and the nodes that it goes to. */
typedef struct
{
  char *text;
  GArray *receivers; /* of ElectorNodeId, once for each copy */
} Sending;

static void
clear_sending (gpointer data)
{
  g_free (((Sending *) data)->text);
  g_array_unref (((Sending *) data)->receivers);
}

/* Groups a step's messages of one type by their text. It stops at the first text beyond MAX_VARIANTS. For Raft, these
 * are only the messages that matter later. */
static GArray *
list_sendings (const Teller *self, const Step *step, guint type, gboolean has_fields)
{
  const ElectorProtocol *protocol = self->config->protocol;
  gboolean is_news = !self->is_raft && (protocol->quiet_messages >> type & 1) == 0;
  GArray *sendings = g_array_new (FALSE, FALSE, sizeof (Sending));

  g_array_set_clear_func (sendings, clear_sending);
  for (guint i = step->position; i < step->end && sendings->len <= MAX_VARIANTS; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);
      const ElectorMessage *message = g_hash_table_lookup (self->steps->messages, GUINT_TO_POINTER (i));
      g_autofree char *text = NULL;
      guint k = 0;

      if (record->kind != ELECTOR_RECORD_SEND || record->detail != type
          || !(is_news || is_arrival_shown (self, step, record)))
        continue;
      text = has_fields && message != NULL ? format_message (self, message)
                                           : g_strdup (elector_protocol_get_message_name (protocol, type));
      while (k < sendings->len && !g_str_equal (g_array_index (sendings, Sending, k).text, text))
        k++;
      if (k == sendings->len)
        g_array_append_vals (
            sendings, &(Sending) { g_steal_pointer (&text), g_array_new (FALSE, FALSE, sizeof (ElectorNodeId)) }, 1);
      g_array_append_vals (g_array_index (sendings, Sending, k).receivers, &(ElectorNodeId) { record->peer }, 1);
    }
  return sendings;
}

/* Names each receiver once. */
static void
add_send_clause (const Teller *self, const Sending *sending, GString *text)
{
  const ElectorNodeId *nodes = (gconstpointer) sending->receivers->data;
  g_autofree guint *copies = g_new0 (guint, self->config->n_nodes + 1);
  g_autoptr (GString) receivers = g_string_new (NULL);
  guint n = 0;

  for (guint i = 0; i < sending->receivers->len; i++)
    copies[nodes[i]]++;
  for (guint i = 0; i < sending->receivers->len; i++)
    {
      if (copies[nodes[i]] > 0)
        g_string_append_printf (receivers, "%s%s", n++ > 0 ? ", " : "", name_node (self, nodes[i]));
      if (copies[nodes[i]] > 1)
        g_string_append_printf (receivers, " (%u×)", copies[nodes[i]]);
      copies[nodes[i]] = 0;
    }
  add_clause (text, g_dngettext (GETTEXT_PACKAGE, "sends %s to node %s", "sends %s to nodes %s", n), sending->text,
              receivers->str);
}

/* A message is told with its fields, like the id that a ring passes on. The account of a Raft names only messages whose
 * arrival it shows, so it leaves their fields and receivers to those steps. */
static void
add_send_clauses (const Teller *self, const Step *step, GString *text)
{
  for (guint type = 0; type < self->config->protocol->messages.length && step->has_sent; type++)
    {
      g_autoptr (GArray) detailed = list_sendings (self, step, type, !self->is_raft);
      g_autoptr (GArray) sendings =
          detailed->len > MAX_VARIANTS ? list_sendings (self, step, type, FALSE) : g_array_ref (detailed);

      for (guint i = 0; i < sendings->len; i++)
        if (self->is_raft)
          add_clause (text, _ ("sends %s"), g_array_index (sendings, Sending, i).text);
        else
          add_send_clause (self, &g_array_index (sendings, Sending, i), text);
    }
}

static char *
shorten (const char *text, glong max_length)
{
  g_autofree char *start = NULL;

  if (g_utf8_strlen (text, -1) <= max_length)
    return g_strdup (text);
  start = g_utf8_substring (text, 0, max_length);
  return g_strconcat (start, "…", NULL);
}

/* What a candidate of a lock without a holder notes for itself, and what it prints. */
static void
add_private_clauses (const Teller *self, const Step *step, GString *text)
{
  const ElectorProtocol *protocol = self->config->protocol;

  for (char **name = step->assignments; name != NULL && *name != NULL; name += 2)
    {
      g_autofree char *value = shorten (name[1], MAX_VALUE_LENGTH);

      /* Translators: an attribute of a program, and its value */
      add_clause (text, _ ("sets %s to %s"), name[0], value);
    }
  for (guint i = step->position; i < step->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);

      if (record->kind == ELECTOR_RECORD_REMARK)
        add_clause (text, _ ("prints “%s”"), protocol->get_text (protocol, record->a));
    }
}

/* A step records each line only when it first runs, so the last one need not be where it ended. A return statement is
 * named if it has no value or is that last line. A program behind a pipe has no lines. */
static void
add_silence_clauses (const Teller *self, const Step *step, GString *text)
{
  g_autoptr (GPtrArray) lines = elector_account_list_lines (self, step);
  guint last = 0;
  guint returned = 0;

  for (guint i = 0; i < lines->len; i++)
    {
      const ElectorProgramLine *line = lines->pdata[i];

      last = elector_account_get_line_number (self, line);
      if (g_regex_match_simple (i + 1 < lines->len ? "^return$" : "^return\\b", line->code, 0, 0))
        returned = last;
    }
  if (returned != 0)
    add_clause (text, _ ("sends nothing, and returns at line %u"), returned);
  else if (last != 0)
    add_clause (text, _ ("sends nothing, and gets as far as line %u"), last);
  else
    add_clause (text, "%s", _ ("sends nothing"));
}

/* Whether a step receives a message while the cluster is stuck, and does not help. Outside the round, the node must
 * refuse the message, or neither answer nor change. In the round of a flood, a timeout is futile too. */
static gboolean
is_futile (const Teller *self, const Step *step)
{
  gboolean is_in_round = self->cycles[step->index] == CYCLE_ROUND;
  gboolean has_changed = elector_run_step_changes_status (step) || elector_run_step_changes_data (step);

  if (step->index < self->wait || self->config->protocol->script == NULL || step->has_failed)
    return FALSE;
  if (step->head.kind == ELECTOR_RECORD_TIMER)
    return is_in_round && self->symptom == ELECTOR_SYMPTOM_FLOOD;
  if (step->head.kind != ELECTOR_RECORD_DELIVER || step->source == NULL)
    return FALSE;
  if (sends_rejection (self, step))
    return TRUE;
  return is_in_round ? !(has_changed && step->has_sent) : !(has_changed || step->has_sent);
}

static void
add_stop_clauses (const Teller *self, const Step *step, GString *text)
{
  for (guint i = step->position; i < step->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);

      if (record->kind == ELECTOR_RECORD_STOP_TIMER)
        add_clause (text, _ ("stops the timer “%s”"),
                    elector_protocol_get_timer_name (self->config->protocol, record->detail));
    }
}

/* A futile message may still keep a timer from firing, and so keep the node from acting. */
static void
add_futility_clauses (const Teller *self, const Step *step, GString *text)
{
  gboolean has_effect = step->source == NULL || step->has_assigned;

  for (guint i = step->position; i < step->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);

      has_effect |= record->kind == ELECTOR_RECORD_REFUSE || record->kind == ELECTOR_RECORD_REFUSE_READ;
      if (record->kind == ELECTOR_RECORD_SET_TIMER)
        add_clause (text, _ ("sets the timer “%s”"),
                    elector_protocol_get_timer_name (self->config->protocol, record->detail));
    }
  if (text->len == 0 && !step->has_sent)
    add_clause (text, "%s", has_effect ? _ ("sends nothing") : _ ("ignores the message"));
}

static char *
format_step (const Teller *self, const Step *step)
{
  g_autofree char *event = format_event (self, step);
  g_autoptr (GString) clauses = g_string_new (NULL);

  if (step->has_failed)
    add_clause (clauses, "%s", _ ("stops with an error"));
  else if (step->node != ELECTOR_NO_NODE && step->head.kind != ELECTOR_RECORD_CRASH)
    {
      if (elector_config_is_controller (self->config, step->node))
        add_appointment_clause (self, step, clauses);
      else
        add_status_clauses (self, step, clauses);
      reword (self, clauses);
      add_set_clauses (self, step, clauses);
      add_data_clauses (step, clauses);
      add_client_clauses (self, step, clauses);
      if (sends_rejection (self, step))
        add_clause (clauses, "%s", _ ("rejects the request"));
      add_send_clauses (self, step, clauses);
      if (g_ptr_array_find (self->silent_timeouts, step, NULL))
        add_silence_clauses (self, step, clauses);
      if (elector_account_is_waiting_candidate (self, step->node))
        add_private_clauses (self, step, clauses);
      if (is_futile (self, step) || step == elector_account_find_loss_of_timers (self, step->node))
        add_stop_clauses (self, step, clauses);
      if (is_futile (self, step))
        add_futility_clauses (self, step, clauses);
    }
  if (clauses->len == 0)
    return g_steal_pointer (&event);
  if (step->head.kind == ELECTOR_RECORD_DELIVER)
    /* Translators: a sentence about a node, and a list like "enters term 2, votes for node 1" */
    return g_strdup_printf (_ ("%s It %s."), event, clauses->str);
  return g_strdup_printf (_ ("%s The node %s."), event, clauses->str);
}

/* Returns the numbers of some lines, like "44, 45". */
static char *
format_line_numbers (const Teller *self, const GPtrArray *lines)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < lines->len; i++)
    add_clause (text, "%u", elector_account_get_line_number (self, lines->pdata[i]));
  return g_string_free (text, FALSE);
}

/* Ends a sentence with the code of some lines, or with a period if the account has quoted them all before. */
static void
append_code (GString *text, const GPtrArray *lines, GHashTable *quoted)
{
  gboolean is_new = FALSE;

  for (guint i = 0; i < lines->len; i++)
    is_new |= g_hash_table_add (quoted, lines->pdata[i]);
  for (guint i = 0; i < lines->len && is_new; i++)
    {
      g_autofree char *code = shorten (((const ElectorProgramLine *) lines->pdata[i])->text, MAX_CODE_LENGTH);

      g_string_append_printf (text, "%s`%s`", i == 0 ? ": " : ", ", code);
    }
  g_string_append_c (text, '.');
}

/* Adds the lines that explain a futile step or the fork of a flood to a step's text. The step then leads to the last of
 * them. */
static void
add_explanation (const Teller *self, const Step *step, GHashTable *quoted, ElectorAccountStep *entry)
{
  gboolean is_fork = step == self->fork.step;
  g_autoptr (GPtrArray) lines = NULL;
  g_autofree char *numbers = NULL;
  GString *text = NULL;

  if (!is_fork && !is_futile (self, step))
    return;
  lines = is_fork ? elector_account_list_sending_lines (self, step) : elector_account_list_deciding_lines (self, step);
  numbers = format_line_numbers (self, lines);
  text = g_string_new (entry->text);
  if (is_fork)
    g_string_append_printf (g_string_append_c (text, ' '), _ ("Here one message becomes %u."), self->fork.n_messages);
  if (lines->len > 0)
    {
      g_string_append_printf (
          g_string_append_c (text, ' '),
          /* Translators: %s is a list of line numbers. A period follows, or a colon and the code. */
          is_fork ? g_dngettext (GETTEXT_PACKAGE, "Line %s sends them", "Lines %s send them", lines->len)
                  : g_dngettext (GETTEXT_PACKAGE, "Line %s decides", "Lines %s decide", lines->len),
          numbers);
      append_code (text, lines, quoted);
      entry->line = elector_account_get_line_number (self, lines->pdata[lines->len - 1]);
    }
  g_free (entry->text);
  entry->text = g_string_free (text, FALSE);
}

static gboolean
knows_logs (const Teller *self)
{
  return (self->config->protocol->fields >> ELECTOR_FIELD_LOG_LENGTH & 1) != 0 && !self->steps->final.logs.is_unknown;
}

static void
add_final_sets (const Teller *self, ElectorNodeId node, GString *text)
{
  const ElectorProtocol *protocol = self->config->protocol;
  const ElectorNodeState *state = &elector_trace_get_end (self->steps->trace)->nodes[node - 1];

  for (guint i = 0; i < ELECTOR_MAX_VALUES; i++)
    if (protocol->values[i].kind == ELECTOR_VALUE_NODES
        && (elector_config_is_controller (self->config, node)
            || (state->status.role == ELECTOR_ROLE_LEADER && (protocol->server_values >> i & 1) == 0)))
      {
        g_autofree char *set = elector_config_format_value (self->config, &protocol->values[i], state->values[i]);

        add_clause (text, "%s %s", _ (protocol->values[i].name), set);
      }
}

static void
add_final_x (const Teller *self, ElectorNodeId node, GString *text)
{
  const ElectorNodeState *state = &elector_trace_get_end (self->steps->trace)->nodes[node - 1];
  guint32 x = state->values[ELECTOR_PROGRAM_VALUE_X];

  if (elector_protocol_reports_x (self->config->protocol) && x != ELECTOR_VALUE_UNKNOWN
      && elector_status_is_alive (&state->status))
    add_clause (text, "x = %u", x);
}

/* Returns the last step in which a node sent a message, or NULL. */
static const Step *
find_last_send (const Teller *self, ElectorNodeId node)
{
  for (guint i = self->steps->items->len; i-- > 0;)
    if (elector_steps_get (self->steps, i)->node == node && elector_steps_get (self->steps, i)->has_sent)
      return elector_steps_get (self->steps, i);
  return NULL;
}

static char *
format_node (const Teller *self, ElectorNodeId node)
{
  const ElectorNodeView *view = &self->steps->final.nodes[node - 1];
  const ElectorStatus *status = &view->status;
  guint32 fields = self->config->protocol->fields;
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *log = format_log (view->log);
  const Step *sent = elector_account_is_waiting_candidate (self, node) ? find_last_send (self, node) : NULL;
  const Step *loss = elector_account_find_loss_of_timers (self, node);

  if (elector_config_is_controller (self->config, node))
    add_clause (text, "%s", _ (self->config->protocol->server));
  if (status->condition != ELECTOR_CONDITION_UP)
    add_clause (text, "%s", status->condition == ELECTOR_CONDITION_PAUSED ? _ ("paused") : _ ("down"));
  else if (status->role == ELECTOR_ROLE_LEADER)
    add_clause (text, "%s", _ ("leader"));
  else if (self->config->protocol->is_leaderless)
    add_clause (text, "%s", _ ("up"));
  else if (elector_config_is_controller (self->config, node) && status->leader != ELECTOR_NO_NODE)
    add_clause (text, _ ("has appointed node %s"), name_node (self, status->leader));
  else if (elector_config_is_controller (self->config, node))
    add_clause (text, "%s", _ ("has appointed no leader"));
  else if (status->leader != ELECTOR_NO_NODE)
    add_clause (
        text, elector_config_is_server (self->config, node) ? _ ("gives the lease to node %s") : _ ("follows node %s"),
        name_node (self, status->leader));
  else
    add_clause (text, "%s", status->role == ELECTOR_ROLE_CANDIDATE ? _ ("candidate") : _ ("knows no leader"));
  if ((fields >> ELECTOR_FIELD_TERM & 1) != 0)
    add_clause (text, _ ("term %u"), status->term);
  reword (self, text);
  add_final_sets (self, node, text);
  if (knows_logs (self) && !elector_config_is_controller (self->config, node))
    add_clause (text, _ ("log %s"), log);
  if (view->commit > 0)
    add_clause (text, _ ("committed up to index %u"), view->commit);
  add_final_x (self, node, text);
  if (loss != NULL)
    add_clause (text,
                loss->before.status.role == ELECTOR_ROLE_LEADER && loss->head.kind != ELECTOR_RECORD_RECOVER
                        && loss->after.status.role != ELECTOR_ROLE_LEADER
                    ? _ ("has had no timer since it stepped down at %.3f s")
                    : _ ("has had no timer since %.3f s"),
                (double) loss->head.time / ELECTOR_SEC);
  if (elector_account_is_waiting_candidate (self, node) && sent == NULL)
    add_clause (text, "%s", _ ("has never sent a request"));
  else if (elector_account_is_waiting_candidate (self, node))
    add_clause (text, _ ("sent its last request at %.3f s"), (double) sent->head.time / ELECTOR_SEC);
  return g_strdup_printf (_ ("Node %s: %s"), name_node (self, node), text->str);
}

/* --- The account --- */

static void
clear_step (gpointer data)
{
  g_free (((ElectorAccountStep *) data)->text);
}

static const char *
get_heading (const ElectorAccount *self)
{
  if (self->heading != NULL)
    return self->heading;
  return self->has_logs ? _ ("The steps and messages that matter (a log lists the terms of its entries):")
                        : _ ("The steps and messages that matter:");
}

static void
reword_heading (const Teller *self, ElectorAccount *account)
{
  g_autoptr (GString) heading = g_string_new (get_heading (account));

  reword (self, heading);
  if (!g_str_equal (heading->str, get_heading (account)))
    account->heading = g_strdup (heading->str);
}

static ElectorAccount *
new_account (void)
{
  ElectorAccount *self = g_atomic_rc_box_new0 (ElectorAccount);

  self->steps = g_array_new (FALSE, FALSE, sizeof (ElectorAccountStep));
  g_array_set_clear_func (self->steps, clear_step);
  return self;
}

static gboolean
is_tick (const Step *step)
{
  return step->head.kind == ELECTOR_RECORD_FIRE && !elector_run_step_changes_status (step)
         && !elector_run_step_changes_data (step) && !step->has_sent_news;
}

static gboolean
hides_start_up (const Teller *self)
{
  for (guint i = 0; i < self->start_up; i++)
    if (self->numbers[i] == 0 && elector_steps_get (self->steps, i)->node != ELECTOR_NO_NODE)
      return TRUE;
  return FALSE;
}

static void
add_steps (const Teller *self, ElectorAccount *account, const Step *marked)
{
  g_autoptr (GHashTable) quoted = g_hash_table_new (NULL, NULL);
  guint n_omitted = 0;
  guint n_repeated = 0;

  if (hides_start_up (self))
    g_array_append_vals (account->steps,
                         &(ElectorAccountStep) { .text = g_strdup (_ ("(The start-up is shown only in part.)")) }, 1);
  for (guint i = 0; i < self->steps->items->len; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);
      ElectorAccountStep line = { .position = step->position, .time = step->head.time };
      gboolean begins_round = i == self->wait && self->cycles[i] == CYCLE_ROUND;

      account->n_ticks += is_tick (step);
      n_omitted += self->weights[i] > ROUTINE && self->numbers[i] == 0;
      n_repeated += self->weights[i] == REPEATED;
      if (self->numbers[i] == 0)
        continue;
      /* The remark on the round also stands for the earlier rounds. */
      if (begins_round && n_repeated == n_omitted)
        n_omitted = n_repeated = 0;
      if (n_omitted > 0)
        {
          line.text = g_strdup_printf (
              n_repeated == n_omitted
                  ? g_dngettext (GETTEXT_PACKAGE, "(%u similar step follows.)", "(%u similar steps follow.)", n_omitted)
                  : g_dngettext (GETTEXT_PACKAGE, "(%u step is left out.)", "(%u steps are left out.)", n_omitted),
              n_omitted);
          g_array_append_val (account->steps, line);
          n_omitted = n_repeated = 0;
        }
      if (begins_round)
        {
          line.text = g_strdup (_ ("Steps like the following repeat until the run ends:"));
          g_array_append_val (account->steps, line);
        }
      line.number = self->numbers[i];
      line.text = format_step (self, step);
      line.is_marked = step == marked;
      line.line = elector_account_find_line (self, step, line.is_marked ? account->rule : ELECTOR_RAFT_NO_RULE);
      add_explanation (self, step, quoted, &line);
      g_array_append_val (account->steps, line);
    }
}

static void
add_remark (ElectorAccount *account, char *text)
{
  ElectorAccountStep line = g_array_index (account->steps, ElectorAccountStep, account->steps->len - 1);

  g_array_append_vals (account->steps,
                       &(ElectorAccountStep) { .position = line.position, .time = line.time, .text = text }, 1);
}

static void
add_conflict (const Teller *self, ElectorAccount *account)
{
  if (self->operations->len > 1)
    add_remark (account, g_strdup (_ ("These operations conflict:")));
  for (guint i = 0; i < self->operations->len; i++)
    add_remark (account,
                elector_account_format_operation (self, &g_array_index (self->operations, ElectorOperationSteps, i)));
}

static void
add_flood (const Teller *self, ElectorAccount *account)
{
  g_autofree char *count = elector_format_count (self->fork.n_later);

  if (self->fork.step != NULL)
    add_remark (account, g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s more step like step %u follows.",
                                                       "%s more steps like step %u follow.", self->fork.n_later),
                                          count, self->numbers[self->fork.step->index]));
}

ElectorAccount *
elector_account_new (ElectorTrace *trace, const ElectorRunDetails *details, ElectorProperty property,
                     ElectorSymptom symptom, gboolean is_raft)
{
  g_autoptr (ElectorSteps) steps = elector_steps_new (trace, details);
  g_autofree guint8 *weights = g_new0 (guint8, steps->items->len);
  g_autofree guint *numbers = g_new0 (guint, steps->items->len);
  g_autofree guint8 *cycles = g_new0 (guint8, steps->items->len);
  g_autoptr (GPtrArray) silent_timeouts = g_ptr_array_new ();
  g_autoptr (GArray) operations = g_array_new (FALSE, FALSE, sizeof (ElectorOperationSteps));
  g_auto (ElectorRaftBreach) breach = { 0 };
  gboolean is_safety = property < ELECTOR_N_PROPERTIES && (ELECTOR_SAFETY_PROPERTIES >> property & 1) != 0;
  ElectorAccount *self = new_account ();
  Teller teller = {
    .steps = steps,
    .config = steps->config,
    .is_raft = is_raft,
    .is_safety = is_safety,
    .weights = weights,
    .numbers = numbers,
    .silent_timeouts = silent_timeouts,
    .operations = operations,
    .symptom = symptom,
    .cycles = cycles,
    .wait = G_MAXUINT,
  };

  if (property == ELECTOR_PROPERTY_LINEARIZABLE)
    elector_account_list_conflict (steps, operations);
  if (symptom == ELECTOR_SYMPTOM_FLOOD)
    teller.fork = elector_account_find_fork (&teller);
  else if (is_raft)
    elector_raft_breach_find (&breach, steps, is_safety);
  teller.tells_logs = (property != ELECTOR_PROPERTY_TERM_LEADER && property != ELECTOR_PROPERTY_TERM_VOTE)
                      || breach.rule == ELECTOR_RAFT_UP_TO_DATE;
  teller.lacks_holder = property == ELECTOR_PROPERTY_AVAILABILITY
                        && elector_protocol_get_selection (steps->config->protocol) == ELECTOR_SELECTION_LOCK;
  elector_account_choose_steps (&teller, property, &breach);
  self->rule = breach.rule;
  add_steps (&teller, self, breach.step);
  add_conflict (&teller, self);
  add_flood (&teller, self);
  self->has_logs = knows_logs (&teller);
  reword_heading (&teller, self);
  self->breach = g_steal_pointer (&breach.text);
  self->nodes = g_new0 (char *, steps->config->n_nodes + 1);
  for (guint i = 0; i < steps->config->n_nodes; i++)
    self->nodes[i] = format_node (&teller, (ElectorNodeId) (i + 1));
  return self;
}

ElectorAccount *
elector_account_ref (ElectorAccount *self)
{
  return g_atomic_rc_box_acquire (self);
}

static void
clear_account (gpointer data)
{
  ElectorAccount *self = data;

  g_array_unref (self->steps);
  g_free (self->heading);
  g_free (self->breach);
  g_strfreev (self->nodes);
}

void
elector_account_unref (ElectorAccount *self)
{
  g_atomic_rc_box_release_full (self, clear_account);
}

static G_GNUC_PRINTF (2, 3) void add_line (GPtrArray *lines, const char *format, ...);

static void
add_line (GPtrArray *lines, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_ptr_array_add (lines, g_strdup_vprintf (format, arguments));
  va_end (arguments);
}

/* All steps of a held run may have the same time, which then says nothing. */
char **
elector_account_format (const ElectorAccount *self)
{
  GPtrArray *lines = g_ptr_array_new_null_terminated (1, NULL, TRUE);
  const ElectorAccountStep *steps = (gconstpointer) self->steps->data;
  gboolean shows_times = self->steps->len > 0 && steps[self->steps->len - 1].time > 0;

  add_line (lines, "%s", get_heading (self));
  for (guint i = 0; i < self->steps->len; i++)
    {
      g_autofree char *time =
          shows_times ? g_strdup_printf ("%7.3f s  ", (double) steps[i].time / ELECTOR_SEC) : g_strdup ("");

      if (steps[i].number == 0)
        add_line (lines, "      %s", steps[i].text);
      else
        add_line (lines, "%s %2u. %s%s", steps[i].is_marked ? "→" : " ", steps[i].number, time, steps[i].text);
      if (!steps[i].is_marked)
        continue;
      add_line (lines, "      %s %s", _ ("This step breaks a rule of Raft."), self->breach);
      add_line (lines, "      %s %s", _ ("The rule:"), elector_raft_rule_to_text (self->rule));
    }
  add_line (lines, "%s", _ ("At the end:"));
  for (guint i = 0; self->nodes[i] != NULL; i++)
    add_line (lines, "  %s", self->nodes[i]);
  return (char **) g_ptr_array_free (lines, FALSE);
}

json_t *
elector_account_to_json (const ElectorAccount *self)
{
  json_t *steps = NULL;
  json_t *breach = NULL;

  if (self == NULL)
    return json_null ();
  steps = json_array ();
  for (guint i = 0; i < self->steps->len; i++)
    {
      const ElectorAccountStep *step = &g_array_index (self->steps, ElectorAccountStep, i);

      json_array_append_new (steps, json_pack ("{s:o, s:I, s:o, s:b}", "number",
                                               step->number != 0 ? json_integer (step->number) : json_null (),
                                               "time_us", (json_int_t) step->time, "text",
                                               elector_json_string (step->text), "marked", step->is_marked));
    }
  if (self->breach != NULL)
    breach = json_pack ("{s:s, s:o, s:o}", "id", elector_raft_rule_to_id (self->rule), "text",
                        elector_json_string (elector_raft_rule_to_text (self->rule)), "breach",
                        elector_json_string (self->breach));
  return json_pack ("{s:o, s:o?, s:o, s:I, s:b, s:s*}", "steps", steps, "rule", breach, "nodes",
                    elector_json_strings (self->nodes), "ticks", (json_int_t) self->n_ticks, "has_logs", self->has_logs,
                    "heading", self->heading);
}

static char *
dup_text (const json_t *value)
{
  return g_strdup (json_is_string (value) ? json_string_value (value) : "");
}

ElectorAccount *
elector_account_new_from_json (const json_t *object)
{
  const json_t *steps = json_object_get (object, "steps");
  const json_t *nodes = json_object_get (object, "nodes");
  const json_t *breach = json_object_get (object, "rule");
  ElectorAccount *self = NULL;

  if (!json_is_object (object))
    return NULL;
  self = new_account ();
  for (ElectorRaftRule rule = ELECTOR_RAFT_NO_RULE + 1; rule < ELECTOR_RAFT_N_RULES; rule++)
    if (g_strcmp0 (json_string_value (json_object_get (breach, "id")), elector_raft_rule_to_id (rule)) == 0)
      self->rule = rule;
  self->breach = self->rule != ELECTOR_RAFT_NO_RULE ? dup_text (json_object_get (breach, "breach")) : NULL;
  for (gsize i = 0; i < json_array_size (steps); i++)
    {
      const json_t *item = json_array_get (steps, i);
      ElectorAccountStep step = {
        .number = (guint) json_integer_value (json_object_get (item, "number")),
        .position = ELECTOR_NO_RECORD,
        .time = json_integer_value (json_object_get (item, "time_us")),
        .text = dup_text (json_object_get (item, "text")),
        .is_marked = self->breach != NULL && json_is_true (json_object_get (item, "marked")),
      };

      g_array_append_val (self->steps, step);
    }
  self->nodes = g_new0 (char *, json_array_size (nodes) + 1);
  for (gsize i = 0; i < json_array_size (nodes); i++)
    self->nodes[i] = dup_text (json_array_get (nodes, i));
  self->has_logs = json_is_true (json_object_get (object, "has_logs"));
  self->heading = g_strdup (json_string_value (json_object_get (object, "heading")));
  self->n_ticks = (guint) json_integer_value (json_object_get (object, "ticks"));
  return self;
}
