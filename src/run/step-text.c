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
    case ELECTOR_RECORD_DELIVER:
    case ELECTOR_RECORD_TIMER:
    case ELECTOR_RECORD_SHUTDOWN:
      return head->node != ELECTOR_NO_NODE;
    default:
      return FALSE;
    }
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

char *
elector_step_text_explain_no_code (ElectorTrace *trace, guint event)
{
  const ElectorRecord *head = elector_trace_get_record (trace, event);

  if (head->kind == ELECTOR_RECORD_DROP && head->code == ELECTOR_DROP_CRASHED)
    return g_strdup_printf (_ ("Node %u is down, so the message is lost. No code runs."),
                            elector_config_get_id (elector_trace_get_config (trace), head->node));
  if (head->kind == ELECTOR_RECORD_DROP)
    return g_strdup (_ ("The message is lost on its way. No code runs."));
  return g_strdup (elector_record_is_fault (head) ? _ ("External event: no code runs.")
                                                  : _ ("The algorithm has no code for this event."));
}

/* Takes over sentence, which may be NULL. A loop repeats a reason, but one time is enough. */
static void
add_sentence (GString *text, char *sentence)
{
  if (sentence != NULL && *sentence != '\0' && strstr (text->str, sentence) == NULL)
    g_string_append (g_string_append (text, text->len > 0 ? " " : ""), sentence);
  g_free (sentence);
}

char *
elector_step_text_explain (ElectorListing *listing, ElectorTrace *trace, guint event, guint told)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  guint end = elector_trace_find_event_end (trace, event);
  GString *text = g_string_new (NULL);

  for (guint i = event; i < end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_STEP)
        add_sentence (text, elector_listing_give_reason (listing, config, record));
      else if (record->kind == ELECTOR_RECORD_REMARK || record->kind == ELECTOR_RECORD_ERROR)
        add_sentence (text, elector_record_format (record, config));
    }
  if (told != 0 && (config->protocol->source == NULL || text->len == 0))
    add_sentence (text, elector_listing_explain_step (listing, elector_trace_get_record (trace, told)));
  return g_string_free (text, FALSE);
}
