/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/step-text.h"

#include "core/node-text.h"

#include <glib/gi18n-lib.h>
#include <string.h>

gboolean
elector_record_may_run_code (const ElectorRecord *head)
{
  switch (head->kind)
    {
    case ELECTOR_RECORD_BOOT:
    case ELECTOR_RECORD_RECOVER:
    case ELECTOR_RECORD_CAMPAIGN:
    case ELECTOR_RECORD_TRANSFER:
    case ELECTOR_RECORD_FIRE:
    case ELECTOR_RECORD_WRITE:
    case ELECTOR_RECORD_READ:
    case ELECTOR_RECORD_DELIVER:
    case ELECTOR_RECORD_TIMER:
    case ELECTOR_RECORD_SHUTDOWN:
      return head->node != ELECTOR_NO_NODE;
    default:
      return FALSE;
    }
}

gboolean
elector_step_has_several_nodes (ElectorTrace *trace, guint event)
{
  guint end = elector_trace_find_event_end (trace, event);

  for (guint i = event; i < end; i++)
    if (elector_trace_get_record (trace, i)->kind == ELECTOR_RECORD_STEP
        && elector_trace_get_record (trace, i)->node != elector_trace_get_record (trace, event)->node)
      return TRUE;
  return FALSE;
}

/* The fields of a message stand beside its handler, so the title leaves them out. */
char *
elector_step_text_format_title (ElectorTrace *trace, guint event)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  const ElectorRecord *head = elector_trace_get_record (trace, event);
  char *title = NULL;

  if (head->kind == ELECTOR_RECORD_DELIVER)
    return g_strdup_printf (_ ("Node %u receives %s from node %u"), elector_config_get_id (config, head->node),
                            elector_protocol_get_message_name (config->protocol, head->detail),
                            elector_config_get_id (config, head->peer));
  title = elector_record_format (head, config);
  if (g_str_has_suffix (title, "."))
    title[strlen (title) - 1] = '\0';
  return title;
}

/* Returns the first record of a kind in an event, or NULL. */
static const ElectorRecord *
find_record (ElectorTrace *trace, guint event, ElectorRecordKind kind)
{
  guint end = elector_trace_find_event_end (trace, event);

  for (guint i = event; i < end; i++)
    if (elector_trace_get_record (trace, i)->kind == kind)
      return elector_trace_get_record (trace, i);
  return NULL;
}

/* The world rejects or forwards a write itself, without calling the algorithm's code for writes. */
char *
elector_step_text_explain_no_code (ElectorTrace *trace, guint event)
{
  const ElectorRecord *head = elector_trace_get_record (trace, event);
  const ElectorRecord *refusal = find_record (trace, event, ELECTOR_RECORD_REFUSE);
  g_autofree char *rejection = NULL;

  if (head->kind == ELECTOR_RECORD_DROP && head->code == ELECTOR_DROP_CRASHED)
    return g_strdup_printf (_ ("Node %u is down, so the message is lost. No code runs."),
                            elector_config_get_id (elector_trace_get_config (trace), head->node));
  if (head->kind == ELECTOR_RECORD_DROP)
    return g_strdup (_ ("The message is lost on its way. No code runs."));
  if (head->kind == ELECTOR_RECORD_READ)
    refusal = find_record (trace, event, ELECTOR_RECORD_REFUSE_READ);
  if (refusal != NULL
      && (head->kind == ELECTOR_RECORD_WRITE || head->kind == ELECTOR_RECORD_READ
          || head->kind == ELECTOR_RECORD_DELIVER))
    {
      rejection = elector_record_format (refusal, elector_trace_get_config (trace));
      /* Translators: %s is a sentence that says why a write or a read has failed. */
      return g_strdup_printf (_ ("%s No code runs."), rejection);
    }
  if (head->kind == ELECTOR_RECORD_WRITE && find_record (trace, event, ELECTOR_RECORD_SEND) != NULL)
    return g_strdup (_ ("Elector forwards the write to the leader that this node knows. No code runs."));
  return g_strdup (elector_record_is_fault (head) ? _ ("External event: no code runs.")
                                                  : _ ("The algorithm has no code for this event."));
}

char *
elector_step_text_format_output (ElectorTrace *trace, guint event)
{
  guint end = elector_trace_find_event_end (trace, event);
  GString *text = g_string_new (NULL);

  for (guint i = event; i < end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      g_autofree char *line = NULL;

      if (record->kind != ELECTOR_RECORD_REMARK && record->kind != ELECTOR_RECORD_ERROR)
        continue;
      line = elector_record_format (record, elector_trace_get_config (trace));
      g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", line);
    }
  return g_string_free (text, FALSE);
}
