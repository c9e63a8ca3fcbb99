/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The names of the messages, faults and operations in a story. */

#include "core/node-text.h"
#include "core/vocabulary.h"
#include "trace/story.h"

#include <glib/gi18n-lib.h>

/* A side with more nodes is counted, and a partition with more sides is not spelled out. */
#define MAX_NAMED 8

const char *
elector_story_name_message (const ElectorProtocol *protocol, const ElectorRecord *sent)
{
  if (elector_protocol_is_refusal (protocol, sent->detail, sent->code))
    /* Translators: the name of a reply that says no, on an arrow */
    return C_ ("message", "Refused");
  return elector_protocol_get_message_name (protocol, sent->detail);
}

guint32
elector_story_get_read_value (ElectorTrace *trace, guint sent)
{
  const ElectorRecord *next = elector_trace_get_record (trace, MIN (sent + 1, elector_trace_get_length (trace) - 1));
  const ElectorProtocol *protocol = elector_trace_get_config (trace)->protocol;
  gboolean is_read = (elector_trace_get_record (trace, sent)->code & protocol->read_flag) != 0;

  /* A script's message has fields in the place of values. */
  return is_read && protocol->script == NULL && next->kind == ELECTOR_RECORD_CONTENT ? next->b : 0;
}

char *
elector_story_explain_refusal (ElectorTrace *trace, guint sent)
{
  guint event = elector_trace_find_event (trace, sent);
  char *reason = NULL;

  for (guint i = sent; i > event && reason == NULL; i--)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_STEP)
        reason = elector_config_format_refusal (elector_trace_get_config (trace), record);
    }
  return reason;
}

char *
elector_story_format_message (ElectorTrace *trace, guint sent, const guint32 *values, guint n_values)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  const ElectorRecord *record = elector_trace_get_record (trace, sent);
  g_autofree char *reason = NULL;

  if (elector_protocol_is_refusal (config->protocol, record->detail, record->code))
    reason = elector_story_explain_refusal (trace, sent);
  /* After the word "Refused", a value such as the term would read as the reason. */
  if (reason == NULL)
    return elector_config_format_reply (config, record->detail, record->code, values, n_values);
  return g_strdup_printf ("%s (%s)", elector_story_name_message (config->protocol, record), reason);
}

static void
append_side (GString *text, const ElectorStoryBarrier *barrier, const ElectorConfig *config, guint side)
{
  guint n = 0;

  for (guint i = 0; i < config->n_nodes; i++)
    n += barrier->sides[i] == side;
  if (n > MAX_NAMED)
    {
      g_string_append_printf (text, g_dngettext (GETTEXT_PACKAGE, "%u node", "%u nodes", n), n);
      return;
    }
  for (guint i = 0; i < config->n_nodes; i++)
    if (barrier->sides[i] == side)
      g_string_append_printf (text, "%s%s", elector_config_name_node (config, i + 1), --n > 0 ? ", " : "");
}

char *
elector_story_format_barrier (const ElectorStoryBarrier *barrier, const ElectorConfig *config)
{
  g_autoptr (GString) sides = g_string_new (NULL);

  if (barrier->sides == NULL)
    /* Translators: two nodes; in the second, only messages from the first to the second are lost */
    return g_strdup_printf (barrier->is_two_way ? _ ("Link %s–%s cut") : _ ("Link %s→%s cut"),
                            elector_config_name_node (config, barrier->node),
                            elector_config_name_node (config, barrier->peer));
  if (barrier->n_sides > MAX_NAMED)
    return g_strdup_printf (_ ("Partition into %u sides"), barrier->n_sides);
  for (guint side = 0; side < barrier->n_sides; side++)
    append_side (g_string_append (sides, side > 0 ? " | " : ""), barrier, config, side);
  /* Translators: the sides of a network partition, like "1, 5 | 2, 3, 4" */
  return g_strdup_printf (_ ("Partition %s"), sides->str);
}

/* Returns NULL where the sentence of the event log is short enough. */
static char *
format_short_name (ElectorTrace *trace, guint position)
{
  const ElectorRecord *record = elector_trace_get_record (trace, position);
  const ElectorConfig *config = elector_trace_get_config (trace);
  const char *node = record->node != ELECTOR_NO_NODE ? elector_config_name_node (config, record->node) : NULL;
  const char *peer = record->peer != ELECTOR_NO_NODE ? elector_config_name_node (config, record->peer) : NULL;
  gboolean has_second = position + 1 < elector_trace_get_length (trace)
                        && elector_trace_get_record (trace, position + 1)->kind == record->kind
                        && elector_trace_get_record (trace, position + 1)->cause == position;

  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_HEAL:
    case ELECTOR_RECORD_PARTITION: /* into one side */
      /* Translators: the network, after a partition */
      return g_strdup (_ ("Healed"));
    case ELECTOR_RECORD_RESTORE:
      return g_strdup_printf (has_second ? _ ("Link %s–%s restored") : _ ("Link %s→%s restored"), node, peer);
    case ELECTOR_RECORD_SHUTDOWN:
      return g_strdup_printf (elector_record_is_kill (record) ? _ ("Node %s killed") : _ ("Node %s shuts down"), node);
    case ELECTOR_RECORD_CAMPAIGN:
      return g_strdup_printf (_ ("Node %s told to campaign"), node);
    case ELECTOR_RECORD_TRANSFER:
      /* Translators: of leadership, from one node to another */
      return g_strdup_printf (_ ("Transfer from %s to %s"), node, peer);
    case ELECTOR_RECORD_DROP:
      return g_strdup (_ ("Message dropped"));
    case ELECTOR_RECORD_DUPLICATE:
      return g_strdup (_ ("Message duplicated"));
    case ELECTOR_RECORD_POSTPONE:
      return g_strdup (_ ("Message delayed"));
    default:
      return NULL;
    }
}

char *
elector_story_format_fault (const ElectorStory *story, ElectorTrace *trace, guint position)
{
  const ElectorRecord *record = elector_trace_get_record (trace, position);
  guint n = 0;
  const ElectorStoryBarrier *barriers = elector_story_get_barriers (story, &n);
  guint index = ELECTOR_BISECT (i, 0, n, barriers[i].from < position);
  char *text = NULL;

  if (index < n && barriers[index].from == position && record->kind != ELECTOR_RECORD_RESTORE)
    return elector_story_format_barrier (&barriers[index], elector_trace_get_config (trace));
  text = format_short_name (trace, position);
  if (text != NULL)
    return text;
  text = elector_record_format (record, elector_trace_get_config (trace));
  if (g_str_has_suffix (text, "."))
    text[strlen (text) - 1] = '\0';
  return text;
}

char *
elector_story_format_timeout (const ElectorProtocol *protocol, guint timer)
{
  const char *name = elector_protocol_get_timer_name (protocol, timer);

  /* Translators: the name of a timer, like "election" */
  return strstr (name, "timeout") != NULL ? g_strdup (name) : g_strdup_printf (_ ("%s timeout"), name);
}

char *
elector_story_format_write (const ElectorStoryWrite *write, const ElectorProtocol *protocol)
{
  g_autofree char *name = g_strdup_printf (elector_protocol_stores_x (protocol) ? "x = %u" : "%u", write->number);

  switch ((ElectorStoryWriteKind) write->kind)
    {
    case ELECTOR_STORY_WRITE_SENT:
      /* Translators: a client's write, like "3" or "x = 3"; likewise in the next six */
      return g_strdup_printf (_ ("Write %s"), name);
    case ELECTOR_STORY_WRITE_ACCEPTED:
      return g_strdup_printf (_ ("Write %s accepted"), name);
    case ELECTOR_STORY_WRITE_UNCONFIRMED:
      return g_strdup_printf (_ ("Write %s not confirmed"), name);
    case ELECTOR_STORY_WRITE_COMMITTED:
      return g_strdup_printf (_ ("Write %s committed after all"), name);
    case ELECTOR_STORY_WRITE_DISCARDED:
      return g_strdup_printf (_ ("Write %s discarded"), name);
    case ELECTOR_STORY_WRITE_REJECTED:
      return g_strdup_printf (_ ("Write %s rejected"), name);
    case ELECTOR_STORY_WRITE_LOST:
    default:
      return write->count == 1
                 ? g_strdup_printf (_ ("Write %s lost"), name)
                 : g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u write lost", "%u writes lost", write->count),
                                    write->count);
    }
}

/* node may be NULL. */
static char *
name_operation (const ElectorClientOperation *operation, ElectorStoryOutcome outcome, const char *node)
{
  if (!operation->is_read && node != NULL)
    /* Translators: the label of a bar in a diagram; keep it and the next five short */
    return g_strdup_printf (_ ("write x = %u at node %s"), operation->value, node);
  if (!operation->is_read)
    return g_strdup_printf (_ ("write x = %u"), operation->value);
  if (outcome == ELECTOR_STORY_ANSWERED && node != NULL)
    return g_strdup_printf (_ ("read at node %s: x = %u"), node, operation->value);
  if (outcome == ELECTOR_STORY_ANSWERED)
    return g_strdup_printf (_ ("read: x = %u"), operation->value);
  return node != NULL ? g_strdup_printf (_ ("read at node %s"), node) : g_strdup (C_ ("operation", "read"));
}

/* Returns NULL for an answer that needs no remark. */
static const char *
name_outcome (const ElectorClientOperation *operation, ElectorStoryOutcome outcome)
{
  if (outcome == ELECTOR_STORY_WAITING)
    return C_ ("operation", "waiting");
  if (outcome == ELECTOR_STORY_REFUSED)
    return C_ ("operation", "refused");
  if (outcome == ELECTOR_STORY_UNCONFIRMED)
    return C_ ("write", "not confirmed");
  /* A write that is marked in a conflict must not look as if it had failed. */
  if (!operation->is_read && operation->conflicted != ELECTOR_NO_RECORD)
    return C_ ("write", "accepted");
  if (operation->conflict == ELECTOR_CONFLICT_UNWRITTEN)
    /* Translators: the value that a read has returned; likewise in the next */
    return C_ ("operation", "unwritten");
  return operation->conflict == ELECTOR_CONFLICT_STALE ? C_ ("operation", "stale") : NULL;
}

char *
elector_story_format_operation (const ElectorClientOperation *operation, ElectorStoryOutcome outcome,
                                const ElectorConfig *config, ElectorStoryForm form)
{
  const char *node = form == ELECTOR_STORY_FORM_WITH_NODE ? elector_config_name_node (config, operation->node) : NULL;
  g_autofree char *name = NULL;

  if (form == ELECTOR_STORY_FORM_BRIEF)
    return operation->is_read ? g_strdup (C_ ("operation", "read")) : g_strdup_printf ("x=%u", operation->value);
  name = name_operation (operation, outcome, node);
  return g_strjoin (", ", name, form < ELECTOR_STORY_FORM_PLAIN ? name_outcome (operation, outcome) : NULL, NULL);
}

char *
elector_story_format_conflict (const ElectorClientOperation *earlier, const ElectorClientOperation *later)
{
  g_autofree char *one = name_operation (earlier, ELECTOR_STORY_ANSWERED, NULL);
  g_autofree char *other = name_operation (later, ELECTOR_STORY_ANSWERED, NULL);

  /* Translators: two operations, like "read: x = 1" and "write x = 2" */
  return g_strdup_printf (_ ("“%s” conflicts with “%s”"), other, one);
}
