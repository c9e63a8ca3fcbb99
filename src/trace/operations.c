/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/operations.h"

#include "core/client.h"

#include <glib/gi18n-lib.h>

/* Limits the cost of a list, which is made for each frame. */
#define MAX_CHANGES (16 * ELECTOR_FOLLOWED_OPERATIONS)

typedef struct
{
  ElectorFateChange last;
  GSList *copies; /* indices into the logged writes; a duplicated request is appended more than once */
  int n_flights;  /* of messages that forward it */
  gboolean is_accepted;
  gboolean is_abandoned;   /* by a leader that had taken it */
  gboolean is_refused;     /* for any other reason, or dropped */
  gboolean is_overwritten; /* in the resource */
} Write;

/* Kept with a trace, and read on demand. */
typedef struct
{
  guint first; /* the trace's, when reading began */
  guint position;
  ElectorSafety safety;
  GArray *operations; /* of ElectorClientOperation */
  GArray *indices[2]; /* into operations, of the writes and of the reads; each has consecutive numbers */
  GArray *singles;    /* into operations, sorted */
  GArray *marked;     /* likewise: those that are in a conflict */
  GArray *writes;     /* of Write: those that are followed, by number */
  GArray *changes;    /* of ElectorFateChange, by position */
  GArray *conflicts;  /* those changes that stay listed */
} Fates;

static void
clear_write (gpointer data)
{
  g_slist_free (((Write *) data)->copies);
}

static void
free_fates (gpointer data)
{
  Fates *self = data;

  elector_safety_clear (&self->safety);
  g_array_unref (self->operations);
  g_array_unref (self->indices[FALSE]);
  g_array_unref (self->indices[TRUE]);
  g_array_unref (self->singles);
  g_array_unref (self->marked);
  g_array_unref (self->conflicts);
  g_array_unref (self->writes);
  g_array_unref (self->changes);
  g_free (self);
}

/* --- Requests and answers --- */

static ElectorClientOperation *
get_operation (const Fates *self, guint index)
{
  return index != ELECTOR_NO_OPERATION ? &g_array_index (self->operations, ElectorClientOperation, index) : NULL;
}

/* A trace that has dropped its oldest records lacks the first operations. */
static guint
find_operation (const Fates *self, gboolean is_read, guint32 number)
{
  const GArray *indices = self->indices[is_read];
  guint32 first = indices->len > 0 ? get_operation (self, g_array_index (indices, guint, 0))->number : 0;

  if (number < first || number - first >= indices->len)
    return ELECTOR_NO_OPERATION;
  return g_array_index (indices, guint, number - first);
}

static const ElectorClientOperation *
add_operation (Fates *self, const ElectorRecord *record, guint position)
{
  gboolean is_read = record->kind == ELECTOR_RECORD_READ;
  guint index = self->operations->len;
  ElectorClientOperation operation = { .sent = position,
                                       .ended = ELECTOR_NO_RECORD,
                                       .number = record->a,
                                       .value = is_read ? 0 : record->a,
                                       .rival = ELECTOR_NO_OPERATION,
                                       .conflicted = ELECTOR_NO_RECORD,
                                       .cited = ELECTOR_NO_RECORD,
                                       .node = record->node,
                                       .is_read = (guint8) is_read,
                                       .is_single = (record->code & ELECTOR_RECORD_BY_HAND) != 0 };

  g_array_append_val (self->operations, operation);
  g_array_append_val (self->indices[is_read], index);
  if (operation.is_single)
    g_array_append_val (self->singles, index);
  return get_operation (self, index);
}

/* One copy of a duplicated write can be refused before another is accepted. */
static void
end_operation (ElectorClientOperation *operation, const ElectorRecord *record, guint position)
{
  gboolean is_refusal = record->kind == ELECTOR_RECORD_REFUSE || record->kind == ELECTOR_RECORD_REFUSE_READ;

  if (operation->ended != ELECTOR_NO_RECORD && (is_refusal || !operation->is_refused))
    return;
  operation->ended = position;
  operation->is_refused = (guint8) is_refusal;
}

static ElectorFateChange
make_change (const ElectorClientOperation *operation, ElectorFate fate, guint head)
{
  return (ElectorFateChange) { .position = head,
                               .fate = fate,
                               .sent = operation->sent,
                               .number = operation->number,
                               .value = operation->value,
                               .node = operation->node,
                               .is_read = operation->is_read,
                               .is_single = operation->is_single };
}

/* --- Reads --- */

static void
mark_conflict (Fates *self, guint index, guint rival, guint position)
{
  ElectorClientOperation *operation = get_operation (self, index);
  guint slot = ELECTOR_BISECT (i, 0, self->marked->len, g_array_index (self->marked, guint, i) < index);

  if (operation == NULL || operation->conflicted != ELECTOR_NO_RECORD)
    return;
  operation->rival = rival;
  operation->conflicted = position;
  g_array_insert_val (self->marked, slot, index);
}

static void
cite_evidence (Fates *self, const ElectorConflict *conflict, guint position)
{
  ElectorOperationId evidence[ELECTOR_MAX_EVIDENCE];
  guint n = elector_conflict_list_evidence (conflict, evidence);

  for (guint i = 0; i < n; i++)
    {
      ElectorClientOperation *operation =
          get_operation (self, find_operation (self, evidence[i].is_read, evidence[i].number));

      if (operation != NULL && operation->cited == ELECTOR_NO_RECORD)
        operation->cited = position;
    }
}

/* The monitor has just judged the answer. */
static ElectorFate
judge_answer (Fates *self, guint index, guint position)
{
  const ElectorConflict *verdict = &self->safety.last_answer;
  ElectorClientOperation *read = get_operation (self, index);
  guint rival = ELECTOR_NO_OPERATION;

  read->value = verdict->value;
  read->conflict = verdict->kind;
  if (verdict->kind == ELECTOR_CONFLICT_NONE)
    return ELECTOR_FATE_RETURNED;
  if (verdict->other_read.number != 0)
    rival = find_operation (self, TRUE, verdict->other_read.number);
  else if (verdict->kind != ELECTOR_CONFLICT_UNWRITTEN)
    rival = find_operation (self, FALSE, verdict->other_value);
  mark_conflict (self, index, rival, position);
  mark_conflict (self, rival, index, position);
  cite_evidence (self, verdict, position);
  return verdict->kind == ELECTOR_CONFLICT_STALE ? ELECTOR_FATE_STALE : ELECTOR_FATE_CONFLICTING;
}

/* Of two reads that cannot be ordered, the earlier one may be the wrong one, so both are marked. rival may be NULL. */
static void
blame_rival (Fates *self, const ElectorClientOperation *rival, guint head)
{
  if (rival != NULL && rival->is_read && rival->conflicted == self->position)
    {
      ElectorFateChange change = make_change (rival, ELECTOR_FATE_CONFLICTING, head);

      g_array_append_val (self->changes, change);
    }
}

static void
follow_read (Fates *self, const ElectorRecord *record, guint head)
{
  ElectorFate fate = ELECTOR_FATE_WAITING;
  ElectorFateChange change;
  guint index = 0;

  if (record->kind == ELECTOR_RECORD_READ)
    add_operation (self, record, self->position);
  index = find_operation (self, TRUE, record->a);
  if (index == ELECTOR_NO_OPERATION)
    return;
  if (record->kind != ELECTOR_RECORD_READ)
    {
      end_operation (get_operation (self, index), record, self->position);
      fate = record->kind == ELECTOR_RECORD_ANSWER ? judge_answer (self, index, self->position) : ELECTOR_FATE_REFUSED;
    }
  if (elector_fate_is_conflict (fate))
    blame_rival (self, get_operation (self, get_operation (self, index)->rival), head);
  change = make_change (get_operation (self, index), fate, head);
  g_array_append_val (self->changes, change);
  if (elector_fate_is_conflict (fate) && (change.is_single || self->conflicts->len == 0))
    g_array_append_val (self->conflicts, change);
}

/* --- Writes --- */

static Write *
find_write (const Fates *self, guint32 number)
{
  Write *writes = (gpointer) self->writes->data;
  guint index = ELECTOR_BISECT (i, 0, self->writes->len, writes[i].last.number < number);

  return index < self->writes->len && writes[index].last.number == number ? &writes[index] : NULL;
}

/* An acknowledged write is lost exactly if the safety monitor says so. Any other write that was appended is judged by
 * the logs of all nodes, also of crashed ones. An entry is known by its index and term, so with two leaders in a term,
 * a commit of such an entry proves nothing. */
static ElectorFate
decide (const ElectorSafety *safety, const Write *write)
{
  gboolean has_rivals = (safety->violated & ELECTOR_PROPERTY_BIT (TERM_LEADER)) != 0;
  gboolean is_lost = write->is_overwritten, is_held = FALSE, is_committed = FALSE;

  for (const GSList *item = write->copies; item != NULL; item = item->next)
    {
      const ElectorLoggedWrite *copy =
          &g_array_index (safety->logs.writes, ElectorLoggedWrite, GPOINTER_TO_UINT (item->data));

      is_lost |= copy->is_lost;
      for (guint i = 0; i < safety->n_nodes && !write->is_accepted; i++)
        if (elector_entries_get_term (safety->nodes[i].log, copy->index) == copy->term)
          {
            is_held = TRUE;
            is_committed |= elector_logs_count_committed (&safety->logs, safety->nodes[i].log) >= copy->index;
            break;
          }
    }
  if (write->is_accepted)
    return is_lost ? ELECTOR_FATE_LOST : ELECTOR_FATE_ACCEPTED;
  if (write->copies != NULL && !safety->logs.is_unknown && !is_held)
    return ELECTOR_FATE_DISCARDED;
  if (is_committed && !safety->logs.is_unknown && !has_rivals)
    return ELECTOR_FATE_COMMITTED;
  if (write->is_abandoned)
    return ELECTOR_FATE_UNCONFIRMED;
  return write->is_refused && write->copies == NULL && write->n_flights <= 0 ? ELECTOR_FATE_FAILED
                                                                             : ELECTOR_FATE_WAITING;
}

static void
add_write (Fates *self, const ElectorRecord *record)
{
  Write write = { .last = make_change (add_operation (self, record, self->position), ELECTOR_N_FATES, 0) };
  const Write *oldest = find_write (self, record->a - ELECTOR_FOLLOWED_OPERATIONS);

  if (oldest != NULL && !oldest->last.is_single)
    g_array_remove_index (self->writes, (guint) (oldest - &g_array_index (self->writes, Write, 0)));
  g_array_append_val (self->writes, write);
}

/* Returns whether the record can change the fate of a write. */
static gboolean
follow_write (Fates *self, const ElectorRecord *record)
{
  gboolean forwards = elector_record_is_message (record) && record->detail != 0
                      && record->detail == self->safety.protocol->write_message;
  gboolean answers = record->kind == ELECTOR_RECORD_ACCEPT || record->kind == ELECTOR_RECORD_REFUSE;
  Write *write = forwards || answers ? find_write (self, forwards ? record->c : record->a) : NULL;
  Write *replaced = record->kind == ELECTOR_RECORD_ACCEPT ? find_write (self, record->b) : NULL;
  ElectorClientOperation *answered = answers ? get_operation (self, find_operation (self, FALSE, record->a)) : NULL;

  if (answered != NULL)
    end_operation (answered, record, self->position);
  if (replaced != NULL)
    replaced->is_overwritten = TRUE;
  if (record->kind == ELECTOR_RECORD_WRITE)
    add_write (self, record);
  else if (write == NULL)
    return answers || record->kind == ELECTOR_RECORD_LOG || record->kind == ELECTOR_RECORD_COMMIT;
  else if (record->kind == ELECTOR_RECORD_ACCEPT)
    write->is_accepted = TRUE;
  else if (answers && (guint8) record->code == ELECTOR_REFUSAL_DEPOSED)
    write->is_abandoned = TRUE;
  else
    {
      write->is_refused |= answers || record->kind == ELECTOR_RECORD_DROP;
      write->n_flights += record->kind == ELECTOR_RECORD_SEND || record->kind == ELECTOR_RECORD_DUPLICATE;
      write->n_flights -= record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_DROP;
    }
  return TRUE;
}

/* --- The trace --- */

/* Returns whether the next record can change the fate of a write. */
static gboolean
read_record (Fates *self, ElectorTrace *trace, guint head)
{
  const ElectorRecord *record = elector_trace_get_record (trace, self->position);
  gboolean has_news = FALSE;

  elector_safety_fold (&self->safety, record);
  if (record->kind == ELECTOR_RECORD_READ || record->kind == ELECTOR_RECORD_ANSWER
      || record->kind == ELECTOR_RECORD_REFUSE_READ)
    follow_read (self, record, head);
  else
    has_news = follow_write (self, record);
  self->position++;
  return has_news;
}

static void
read_event (Fates *self, ElectorTrace *trace)
{
  const GArray *logged = self->safety.logs.writes;
  guint head = self->position, n_logged = logged->len;
  gboolean has_news = FALSE;

  do
    has_news |= read_record (self, trace, head);
  while (self->position < elector_trace_get_length (trace)
         && !elector_record_is_head (elector_trace_get_record (trace, self->position)));
  has_news |= elector_safety_check (&self->safety);
  for (guint i = n_logged; i < logged->len; i++)
    {
      Write *write = find_write (self, g_array_index (logged, ElectorLoggedWrite, i).number);

      if (write != NULL)
        write->copies = g_slist_prepend (write->copies, GUINT_TO_POINTER (i));
    }
  for (guint i = self->writes->len - MIN (self->writes->len, MAX_CHANGES); has_news && i < self->writes->len; i++)
    {
      Write *write = &g_array_index (self->writes, Write, i);
      ElectorFate fate = decide (&self->safety, write);

      if (fate == write->last.fate)
        continue;
      write->last.fate = fate;
      write->last.position = head;
      g_array_append_val (self->changes, write->last);
    }
}

/* Reads the events that begin before position. */
static Fates *
read_up_to (ElectorTrace *trace, guint position)
{
  Fates *self = g_object_get_data (G_OBJECT (trace), "operations");
  guint first = elector_trace_get_first (trace);

  if (self == NULL || self->first != first)
    {
      ElectorState state = { 0 };

      self = g_new0 (Fates, 1);
      self->first = self->position = first;
      self->operations = g_array_sized_new (FALSE, FALSE, sizeof (ElectorClientOperation), 1);
      self->indices[FALSE] = g_array_new (FALSE, FALSE, sizeof (guint));
      self->indices[TRUE] = g_array_new (FALSE, FALSE, sizeof (guint));
      self->singles = g_array_sized_new (FALSE, FALSE, sizeof (guint), 1);
      self->marked = g_array_sized_new (FALSE, FALSE, sizeof (guint), 1);
      self->conflicts = g_array_new (FALSE, FALSE, sizeof (ElectorFateChange));
      self->writes = g_array_new (FALSE, FALSE, sizeof (Write));
      g_array_set_clear_func (self->writes, clear_write);
      self->changes = g_array_sized_new (FALSE, FALSE, sizeof (ElectorFateChange), 1);
      elector_trace_seek (trace, &state, &(guint) { G_MAXUINT }, first, elector_trace_get_record (trace, first)->time);
      elector_safety_copy (&self->safety, &state.safety);
      elector_state_clear (&state);
      g_object_set_data_full (G_OBJECT (trace), "operations", self, free_fates);
    }
  while (self->position < MIN (position, elector_trace_get_length (trace)))
    read_event (self, trace);
  return self;
}

static guint
count_before (const GArray *changes, guint position)
{
  return ELECTOR_BISECT (i, 0, changes->len, g_array_index (changes, ElectorFateChange, i).position < position);
}

const ElectorClientOperation *
elector_trace_get_operations (ElectorTrace *trace, guint position, guint *n)
{
  const Fates *self = read_up_to (trace, position);
  const ElectorClientOperation *operations = (gpointer) self->operations->data;

  *n = ELECTOR_BISECT (i, 0, self->operations->len, operations[i].sent < position);
  return operations;
}

ElectorNotableOperations
elector_trace_get_notable_operations (ElectorTrace *trace, guint position)
{
  const Fates *self = read_up_to (trace, position);

  return (ElectorNotableOperations) { (gpointer) self->singles->data, self->singles->len, (gpointer) self->marked->data,
                                      self->marked->len };
}

const ElectorFateChange *
elector_trace_get_fate_changes (ElectorTrace *trace, guint position, guint *n)
{
  const Fates *self = read_up_to (trace, position + 1);
  guint first = count_before (self->changes, position);

  *n = count_before (self->changes, position + 1) - first;
  return &g_array_index (self->changes, ElectorFateChange, first);
}

static void
list_once (GArray *fates, GHashTable *listed, const ElectorFateChange *change)
{
  if (g_hash_table_add (listed, GUINT_TO_POINTER (change->sent)))
    g_array_append_val (fates, *change);
}

GArray *
elector_trace_list_fates (ElectorTrace *trace, guint position)
{
  const Fates *self = read_up_to (trace, position);
  const ElectorFateChange *changes = (gpointer) self->changes->data;
  guint end = count_before (self->changes, position), first = end - MIN (end, MAX_CHANGES);
  guint n_conflicts = count_before (self->conflicts, position);
  g_autoptr (GHashTable) listed = g_hash_table_new (NULL, NULL);
  GArray *fates = g_array_new (FALSE, FALSE, sizeof (ElectorFateChange));
  guint32 newest[2] = { 0 };

  for (guint i = first; i < end; i++)
    newest[changes[i].is_read] = MAX (newest[changes[i].is_read], changes[i].number);
  for (guint i = end; i-- > first;)
    if (changes[i].is_single || newest[changes[i].is_read] - changes[i].number < ELECTOR_FOLLOWED_OPERATIONS)
      list_once (fates, listed, &changes[i]);
  if (n_conflicts > 0)
    {
      list_once (fates, listed, &g_array_index (self->conflicts, ElectorFateChange, n_conflicts - 1));
      list_once (fates, listed, &g_array_index (self->conflicts, ElectorFateChange, 0));
    }
  return fates;
}

char *
elector_fate_change_format_fate (const ElectorFateChange *self, const ElectorProtocol *protocol)
{
  static const char *const texts[ELECTOR_N_FATES] = {
    [ELECTOR_FATE_WAITING] = NC_ ("write", "waiting"),
    [ELECTOR_FATE_ACCEPTED] = NC_ ("write", "accepted"),
    [ELECTOR_FATE_UNCONFIRMED] = NC_ ("write", "not confirmed"),
    [ELECTOR_FATE_COMMITTED] = NC_ ("write", "committed, not confirmed"),
    [ELECTOR_FATE_DISCARDED] = NC_ ("write", "discarded, never confirmed"),
    [ELECTOR_FATE_FAILED] = NC_ ("write", "failed, never appended"),
    [ELECTOR_FATE_LOST] = NC_ ("write", "accepted, and lost"),
  };
  gboolean is_failed = self->fate == ELECTOR_FATE_FAILED;

  if (self->fate == ELECTOR_FATE_RETURNED)
    return g_strdup_printf ("x = %u", self->value);
  if (self->fate == ELECTOR_FATE_STALE)
    return g_strdup_printf (_ ("x = %u, stale"), self->value);
  if (self->fate == ELECTOR_FATE_CONFLICTING)
    return g_strdup_printf (_ ("x = %u, not linearizable"), self->value);
  if (self->fate == ELECTOR_FATE_REFUSED)
    return g_strdup (C_ ("read", "refused"));
  if (self->fate == ELECTOR_FATE_WAITING && !self->is_read && protocol->has_unseen_log)
    return g_strdup (C_ ("write", "unknown"));
  if (is_failed && !elector_protocol_shows_log (protocol))
    return g_strdup (C_ ("write", "failed"));
  return g_strdup (g_dpgettext2 (GETTEXT_PACKAGE, "write", texts[self->fate]));
}
