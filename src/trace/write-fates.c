/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/write-fates.h"

#include "core/client.h"

#include <glib/gi18n-lib.h>

/* Limits the cost of a list, which is made for each frame. */
#define MAX_CHANGES (16 * ELECTOR_FOLLOWED_WRITES)

typedef struct
{
  ElectorWriteChange last;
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
  GArray *writes;  /* of Write: those that are followed, by number */
  GArray *changes; /* of ElectorWriteChange, by position */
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
  g_array_unref (self->writes);
  g_array_unref (self->changes);
  g_free (self);
}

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
static ElectorWriteFate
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
    return is_lost ? ELECTOR_WRITE_LOST : ELECTOR_WRITE_ACCEPTED;
  if (write->copies != NULL && !safety->logs.is_unknown && !is_held)
    return ELECTOR_WRITE_DISCARDED;
  if (is_committed && !safety->logs.is_unknown && !has_rivals)
    return ELECTOR_WRITE_COMMITTED;
  if (write->is_abandoned)
    return ELECTOR_WRITE_UNCONFIRMED;
  return write->is_refused && write->copies == NULL && write->n_flights <= 0 ? ELECTOR_WRITE_FAILED
                                                                             : ELECTOR_WRITE_WAITING;
}

static void
add_write (Fates *self, const ElectorRecord *record)
{
  Write write = { .last = { .number = record->a,
                            .node = record->node,
                            .is_single = (record->code & ELECTOR_RECORD_BY_HAND) != 0,
                            .fate = ELECTOR_N_WRITE_FATES } };
  const Write *oldest = find_write (self, record->a - ELECTOR_FOLLOWED_WRITES);

  if (oldest != NULL && !oldest->last.is_single)
    g_array_remove_index (self->writes, (guint) (oldest - &g_array_index (self->writes, Write, 0)));
  g_array_append_val (self->writes, write);
}

/* Returns whether the record can change a fate. */
static gboolean
read_record (Fates *self, const ElectorRecord *record)
{
  gboolean forwards = elector_record_is_message (record) && record->detail != 0
                      && record->detail == self->safety.protocol->write_message;
  gboolean answers = record->kind == ELECTOR_RECORD_ACCEPT || record->kind == ELECTOR_RECORD_REFUSE;
  Write *write = forwards || answers ? find_write (self, forwards ? record->c : record->a) : NULL;
  Write *replaced = record->kind == ELECTOR_RECORD_ACCEPT ? find_write (self, record->b) : NULL;

  elector_safety_fold (&self->safety, record);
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

static void
read_event (Fates *self, ElectorTrace *trace)
{
  const GArray *logged = self->safety.logs.writes;
  guint head = self->position, n_logged = logged->len;
  gboolean has_news = FALSE;

  do
    has_news |= read_record (self, elector_trace_get_record (trace, self->position++));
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
      ElectorWriteFate fate = decide (&self->safety, write);

      if (fate == write->last.fate)
        continue;
      write->last.fate = fate;
      write->last.position = head;
      g_array_append_val (self->changes, write->last);
    }
}

/* Reads the events that begin before position, and returns how many changes they have. */
static guint
read_changes (ElectorTrace *trace, guint position, const ElectorWriteChange **changes)
{
  Fates *self = g_object_get_data (G_OBJECT (trace), "write-fates");
  guint first = elector_trace_get_first (trace);

  if (self == NULL || self->first != first)
    {
      ElectorState state = { 0 };

      self = g_new0 (Fates, 1);
      self->first = self->position = first;
      self->writes = g_array_new (FALSE, FALSE, sizeof (Write));
      g_array_set_clear_func (self->writes, clear_write);
      self->changes = g_array_sized_new (FALSE, FALSE, sizeof (ElectorWriteChange), 1);
      elector_trace_seek (trace, &state, &(guint) { G_MAXUINT }, first, elector_trace_get_record (trace, first)->time);
      elector_safety_copy (&self->safety, &state.safety);
      elector_state_clear (&state);
      g_object_set_data_full (G_OBJECT (trace), "write-fates", self, free_fates);
    }
  while (self->position < MIN (position, elector_trace_get_length (trace)))
    read_event (self, trace);
  *changes = (gpointer) self->changes->data;
  return ELECTOR_BISECT (i, 0, self->changes->len, (*changes)[i].position < position);
}

const ElectorWriteChange *
elector_trace_get_write_changes (ElectorTrace *trace, guint position, guint *n)
{
  const ElectorWriteChange *changes = NULL;
  guint first = read_changes (trace, position, &changes);

  *n = read_changes (trace, position + 1, &changes) - first;
  return changes + first;
}

GArray *
elector_trace_list_write_fates (ElectorTrace *trace, guint position)
{
  const ElectorWriteChange *changes = NULL;
  guint end = read_changes (trace, position, &changes), first = end - MIN (end, MAX_CHANGES);
  g_autoptr (GHashTable) listed = g_hash_table_new (NULL, NULL);
  GArray *fates = g_array_new (FALSE, FALSE, sizeof (ElectorWriteChange));
  guint32 newest = 0;

  for (guint i = first; i < end; i++)
    newest = MAX (newest, changes[i].number);
  for (guint i = end; i-- > first;)
    if ((changes[i].is_single || newest - changes[i].number < ELECTOR_FOLLOWED_WRITES)
        && g_hash_table_add (listed, GUINT_TO_POINTER (changes[i].number)))
      g_array_append_val (fates, changes[i]);
  return fates;
}

const char *
elector_write_fate_to_text (ElectorWriteFate fate)
{
  static const char *const texts[ELECTOR_N_WRITE_FATES] = {
    [ELECTOR_WRITE_WAITING] = NC_ ("write", "waiting"),
    [ELECTOR_WRITE_ACCEPTED] = NC_ ("write", "accepted"),
    [ELECTOR_WRITE_UNCONFIRMED] = NC_ ("write", "not confirmed"),
    [ELECTOR_WRITE_COMMITTED] = NC_ ("write", "committed, not confirmed"),
    [ELECTOR_WRITE_DISCARDED] = NC_ ("write", "discarded, never confirmed"),
    [ELECTOR_WRITE_FAILED] = NC_ ("write", "failed, never appended"),
    [ELECTOR_WRITE_LOST] = NC_ ("write", "accepted, and lost"),
  };

  return g_dpgettext2 (GETTEXT_PACKAGE, "write", texts[fate]);
}
