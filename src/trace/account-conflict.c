/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The operations that cannot be linearized, with which the account of a wrong read ends. */

#include "trace/account-private.h"

#include <glib/gi18n-lib.h>

static gboolean
takes_part (const ElectorConflict *conflict, const ElectorRecord *request)
{
  ElectorOperationId evidence[ELECTOR_MAX_EVIDENCE];
  guint n = elector_conflict_list_evidence (conflict, evidence);

  for (guint i = 0; i < n; i++)
    if (request->kind == (evidence[i].is_read ? ELECTOR_RECORD_READ : ELECTOR_RECORD_WRITE)
        && request->a == evidence[i].number)
      return TRUE;
  return FALSE;
}

/* Only the first answer counts, if a duplicated write is accepted twice. */
static void
find_answer (const ElectorSteps *steps, ElectorOperationSteps *operation)
{
  ElectorRecordKind kind = operation->is_write ? ELECTOR_RECORD_ACCEPT : ELECTOR_RECORD_ANSWER;

  for (guint i = operation->request->position; i < elector_trace_get_length (steps->trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (steps->trace, i);

      if (record->kind != kind || record->a != operation->number)
        continue;
      operation->answer = elector_steps_find (steps, i);
      operation->value = operation->is_write ? record->a : record->b;
      return;
    }
}

void
elector_account_list_conflict (const ElectorSteps *steps, GArray *operations)
{
  for (guint i = 0; i < steps->items->len; i++)
    {
      const ElectorRunStep *step = elector_steps_get (steps, i);
      ElectorOperationSteps operation = { step->head.kind == ELECTOR_RECORD_WRITE, step->head.a, step->head.a, step };

      if (!takes_part (&steps->final.first_conflict, &step->head))
        continue;
      find_answer (steps, &operation);
      g_array_append_val (operations, operation);
    }
}

char *
elector_account_format_operation (const Teller *self, const ElectorOperationSteps *operation)
{
  guint request = self->numbers[operation->request->index];
  guint answer = operation->answer != NULL ? self->numbers[operation->answer->index] : 0;

  if (!operation->is_write)
    return g_strdup_printf (_ ("Read %u was sent in step %u, and returned x = %u in step %u."), operation->number,
                            request, operation->value, answer);
  if (operation->answer == NULL)
    return g_strdup_printf (_ ("The write of x = %u was sent in step %u, and had not been accepted."), operation->value,
                            request);
  return g_strdup_printf (_ ("The write of x = %u was sent in step %u, and accepted in step %u."), operation->value,
                          request, answer);
}
