/* SPDX-License-Identifier: GPL-3.0-or-later */

/* src/script/host/probe_rows.py defines the reply. It comes from the user's process, so nothing in it is trusted. */

#include "run/step-outline.h"

#include "base/json.h"
#include "base/units.h"
#include "core/clock.h"
#include "core/node-text.h"
#include "run/code-lights.h"
#include "run/step-reasons.h"
#include "script/python-lines.h"
#include "script/script-error.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define ROWS_MAX 2000
#define RECEIVERS_LISTED 8
#define TEXT_LENGTH_MAX 400

/* What the text of a fact depends on. */
typedef struct
{
  const ElectorProtocol *protocol;
  guint32 clock_rate;
} Reader;

static void
clear_row (gpointer data)
{
  ElectorStepRow *row = data;

  g_free (row->code);
  g_free (row->comment);
  g_free (row->operands);
  g_free (row->sentence);
  g_strfreev (row->values.texts);
  g_strfreev (row->folded.texts);
}

static ElectorStepOutline *
outline_new (gboolean has_values)
{
  ElectorStepOutline *self = g_rc_box_new0 (ElectorStepOutline);

  self->rows = g_array_new (FALSE, TRUE, sizeof (ElectorStepRow));
  g_array_set_clear_func (self->rows, clear_row);
  self->has_values = has_values;
  self->deciding = -1;
  return self;
}

ElectorStepOutline *
elector_step_outline_ref (ElectorStepOutline *self)
{
  return g_rc_box_acquire (self);
}

static void
clear_outline (gpointer data)
{
  g_array_unref (((ElectorStepOutline *) data)->rows);
}

void
elector_step_outline_unref (ElectorStepOutline *self)
{
  g_rc_box_release_full (self, clear_outline);
}

/* Returns a text as one line of limited length. Control characters, which could reorder it, become spaces. */
static char *
clean_text (const char *text)
{
  GString *line = g_string_new (NULL);

  for (guint n = 0; text != NULL && *text != '\0'; text = g_utf8_next_char (text), n++)
    {
      gunichar character = g_utf8_get_char (text);

      if (n == TEXT_LENGTH_MAX)
        return g_string_free (g_string_append (line, "…"), FALSE);
      g_string_append_unichar (line, g_unichar_isgraph (character) ? character : ' ');
    }
  return g_string_free (line, FALSE);
}

static char *
dup_text (const json_t *object, const char *name)
{
  return clean_text (json_string_value (json_object_get (object, name)));
}

static guint
get_number (const json_t *object, const char *name)
{
  return (guint) CLAMP (json_integer_value (json_object_get (object, name)), 0, G_MAXUINT);
}

static const char *
name_outcome (const json_t *fact)
{
  /* Translators: whether a condition in the code was true */
  return get_number (fact, "true") > 0 ? C_ ("condition", "yes") : C_ ("condition", "no");
}

/* Returns a text like "stale is False, candidate is True: no", or NULL if the fact has no operands. */
static char *
format_operands (const json_t *fact, const char *result)
{
  const json_t *operands = json_object_get (fact, "operands");
  g_autoptr (GString) text = g_string_new (NULL);

  for (gsize i = 0; i < json_array_size (operands); i++)
    {
      g_autofree char *name = clean_text (json_string_value (json_array_get (json_array_get (operands, i), 0)));
      g_autofree char *value = clean_text (json_string_value (json_array_get (json_array_get (operands, i), 1)));

      g_string_append (text, i > 0 ? ", " : "");
      /* Translators: an expression in the code, and its value: "voted_for is None" */
      g_string_append_printf (text, C_ ("operand", "%s is %s"), name, value);
    }
  return text->len > 0 ? g_strconcat (text->str, ": ", result, NULL) : NULL;
}

static char *
format_result (const json_t *fact)
{
  g_autofree char *result = dup_text (fact, "text");
  char *text = format_operands (fact, result);

  return text != NULL ? text : g_steal_pointer (&result);
}

static char *
format_test (const json_t *fact)
{
  g_autofree char *test = dup_text (fact, "test");
  char *named = NULL;

  if (get_number (fact, "of") > 1)
    /* Translators: how often a condition in a loop was true, and how often it was tested */
    return g_strdup_printf (_ ("yes for %u of %u"), get_number (fact, "true"), get_number (fact, "of"));
  if (*test != '\0')
    return g_strconcat (test, ": ", name_outcome (fact), NULL);
  if (json_is_null (json_object_get (fact, "test")))
    named = format_operands (fact, name_outcome (fact));
  return named != NULL ? named : g_strdup (name_outcome (fact));
}

static char *
format_receivers (const json_t *ids)
{
  guint n = (guint) json_array_size (ids);
  g_autoptr (GString) list = g_string_new (NULL);

  if (n > RECEIVERS_LISTED)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "→ %u node", "→ %u nodes", n), n);
  for (guint i = 0; i < n; i++)
    g_string_append_printf (list, "%s%u", i > 0 ? ", " : "", (guint) json_integer_value (json_array_get (ids, i)));
  /* Translators: the receivers of a message, like "4, 5" */
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "→ node %s", "→ nodes %s", n), list->str);
}

static char *
format_send (const json_t *fact, const ElectorProtocol *protocol)
{
  g_autofree char *id = dup_text (fact, "send");
  g_autofree char *receivers = format_receivers (json_object_get (fact, "to"));
  int type = elector_words_find (&protocol->messages, id);

  if (!json_is_true (json_object_get (fact, "named")))
    return g_steal_pointer (&receivers);
  return g_strconcat (type >= 0 ? elector_protocol_get_message_name (protocol, (guint) type) : id, " ", receivers,
                      NULL);
}

static char *
format_duration (ElectorTime duration, guint32 clock_rate)
{
  g_autofree char *local = elector_format_measured (duration);
  g_autofree char *real = elector_format_measured (elector_clock_to_real (duration, clock_rate));

  /* Translators: the duration of a timer by a node's fast or slow clock, and the time after which it really expires */
  return g_str_equal (local, real) ? g_steal_pointer (&local) : g_strdup_printf (_ ("%s (real time: %s)"), local, real);
}

/* The code of a folded call does not show that the duration is that of a timer. */
static char *
format_timer (const json_t *fact, guint32 clock_rate, gboolean is_folded)
{
  g_autofree char *duration = format_duration (get_number (fact, "timer"), clock_rate);

  return is_folded ? g_strdup_printf (_ ("timer: %s"), duration) : g_steal_pointer (&duration);
}

static char *
format_fact (const json_t *fact, const Reader *reader, gboolean is_folded)
{
  guint times = get_number (fact, "times");

  if (json_object_get (fact, "test") != NULL)
    return format_test (fact);
  if (json_object_get (fact, "operands") != NULL)
    return format_result (fact);
  if (json_object_get (fact, "send") != NULL)
    return format_send (fact, reader->protocol);
  if (json_object_get (fact, "timer") != NULL)
    return format_timer (fact, reader->clock_rate, is_folded);
  if (times > 0)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u time", "%u times", times), times);
  if (json_object_get (fact, "stopped") != NULL)
    return g_strdup (_ ("timer stopped"));
  if (json_object_get (fact, "unsent") != NULL)
    return g_strdup (_ ("not sent"));
  return json_object_get (fact, "error") != NULL ? g_strdup (C_ ("line", "error")) : dup_text (fact, "text");
}

static ElectorStepValues
read_values (const json_t *facts, const Reader *reader, gboolean is_folded)
{
  ElectorStepValues values = { .texts = g_new0 (char *, json_array_size (facts) + 1) };

  for (gsize i = 0; i < json_array_size (facts); i++)
    {
      const json_t *fact = json_array_get (facts, i);

      values.texts[i] = format_fact (fact, reader, is_folded);
      values.fails |= json_object_get (fact, "error") != NULL;
    }
  return values;
}

/* If the row is a condition, its first fact is the test. */
static void
read_reasons (ElectorStepRow *row, const json_t *object, ElectorListing *listing, const ElectorProtocol *protocol)
{
  const json_t *fact = json_array_get (json_object_get (object, "facts"), 0);

  if (get_number (fact, "true") > 0)
    row->outcome |= ELECTOR_STEP_OUTCOME_YES;
  if (get_number (fact, "true") < get_number (fact, "of"))
    row->outcome |= ELECTOR_STEP_OUTCOME_NO;
  if (get_number (fact, "of") == 1)
    row->operands = format_operands (fact, name_outcome (fact));
  row->sentence = elector_step_reasons_format (listing, row->line, json_object_get (object, "watched"));

  /* The comments of a listing are terse and not translated, so a listing relies on its notes. */
  if (row->sentence == NULL && protocol->source != NULL && json_object_get (object, "sentence") != NULL)
    row->sentence = dup_text (object, "sentence");
}

static gboolean
read_row (ElectorStepOutline *self, const json_t *object, ElectorListing *listing, const Reader *reader)
{
  static const char *const kinds[] = { "ran", "header", "clause", "skipped" };
  json_int_t parent = json_integer_value (json_object_get (object, "parent"));
  ElectorStepRow row = { .line = get_number (object, "line") - 1, .indent = get_number (object, "indent") };

  if (row.line >= elector_listing_get_n_lines (listing) || parent < -1 || parent >= self->rows->len
      || self->rows->len == ROWS_MAX)
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (g_strcmp0 (json_string_value (json_object_get (object, "kind")), kinds[i]) == 0)
      row.kind = (ElectorStepRowKind) i;
  row.parent = (int) parent;
  row.code = dup_text (object, "code");
  row.comment = dup_text (object, "comment");
  row.values = read_values (json_object_get (object, "facts"), reader, FALSE);
  row.is_call = json_object_get (object, "folded") != NULL;
  row.folded = read_values (json_object_get (object, "folded"), reader, TRUE);
  row.priority = (ElectorStepPriority) MIN (get_number (object, "priority"), ELECTOR_STEP_PRIORITY_ERROR);
  read_reasons (&row, object, listing, reader->protocol);
  g_array_append_val (self->rows, row);
  return TRUE;
}

/* An error discards all that the step has decided, so then only the line that failed is highlighted. */
static int
choose_deciding (const ElectorStepOutline *self, ElectorListing *listing, const json_t *unranked)
{
  int ranked = elector_step_reasons_find_ranked (listing, self);

  for (guint i = 0; i < self->rows->len; i++)
    if (elector_step_outline_get_row (self, i)->values.fails)
      return -1;
  if (ranked >= 0 || !json_is_integer (unranked) || json_integer_value (unranked) >= self->rows->len)
    return ranked;
  return (int) MAX (json_integer_value (unranked), -1);
}

ElectorStepOutline *
elector_step_outline_new_from_reply (const char *reply, ElectorListing *listing, const ElectorProtocol *protocol,
                                     guint32 clock_rate, GError **error)
{
  g_autoptr (json_t) root = json_loads (reply, 0, NULL);
  g_autoptr (ElectorStepOutline) self = outline_new (TRUE);
  const json_t *rows = json_object_get (root, "rows");
  const char *mismatch = json_string_value (json_object_get (root, "mismatch"));
  gboolean is_valid = json_is_array (rows);

  for (gsize i = 0; i < json_array_size (rows) && is_valid; i++)
    is_valid = read_row (self, json_array_get (rows, i), listing, &(Reader) { protocol, clock_rate });
  if (is_valid)
    {
      self->deciding = choose_deciding (self, listing, json_object_get (root, "deciding"));
      return g_steal_pointer (&self);
    }
  g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_PROGRAM,
                       mismatch != NULL ? mismatch : "the reply has no valid rows");
  return NULL;
}

/* Returns the row of the statement that a line belongs to. */
static ElectorStepRow
quote_statement (const GArray *lines, guint line)
{
  guint first = g_array_index (lines, ElectorPythonLine, line).statement;
  g_autoptr (GString) code = g_string_new (NULL);
  const char *comment = NULL;

  for (guint i = first; i < lines->len && g_array_index (lines, ElectorPythonLine, i).statement == first; i++)
    {
      const ElectorPythonLine *part = &g_array_index (lines, ElectorPythonLine, i);

      if (code->len > 0 && strchr ("([{", code->str[code->len - 1]) == NULL)
        g_string_append_c (code, ' ');
      g_string_append (code, part->code);
      comment = part->comment;
    }
  return (ElectorStepRow) {
    .line = first,
    .parent = -1,
    .code = g_strstrip (clean_text (code->str)),
    .comment = g_strstrip (clean_text (comment)),
    .values.texts = g_new0 (char *, 1),
  };
}

ElectorStepOutline *
elector_step_outline_new_from_labels (ElectorListing *listing, ElectorTrace *trace, guint event)
{
  ElectorStepOutline *self = outline_new (FALSE);
  g_autoptr (GArray) lines = elector_python_lines_split (elector_listing_get_text (listing));
  guint end = elector_trace_find_event_end (trace, event);

  for (guint i = event; i < end && self->rows->len < ROWS_MAX; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      int line = record->kind == ELECTOR_RECORD_STEP && record->node == elector_trace_get_record (trace, event)->node
                     ? elector_code_lights_find_line (listing, trace, i)
                     : -1;
      ElectorStepRow row;

      if (line < 0 || (guint) line >= lines->len)
        continue;
      row = quote_statement (lines, (guint) line);
      g_array_append_val (self->rows, row);
    }
  return self;
}

char *
elector_step_row_describe (const ElectorStepRow *self)
{
  const ElectorStepValues *values = self->is_call ? &self->folded : &self->values;
  g_autofree char *joined = g_strjoinv ("; ", values->texts);

  if (self->kind == ELECTOR_STEP_ROW_SKIPPED)
    return g_strdup (_ ("This line did not run in this step."));
  if (self->sentence != NULL && self->outcome == ELECTOR_STEP_OUTCOME_YES)
    /* Translators: a condition was true, and a sentence that says why */
    return g_strdup_printf (_ ("Yes. %s"), self->sentence);
  if (self->sentence != NULL && self->outcome == ELECTOR_STEP_OUTCOME_NO)
    /* Translators: a condition was false, and a sentence that says why */
    return g_strdup_printf (_ ("No. %s"), self->sentence);
  if (elector_step_row_get_reason (self) != NULL)
    return g_strdup (elector_step_row_get_reason (self));
  if (*joined == '\0')
    return g_strdup (_ ("This line ran in this step."));
  /* Translators: what a line of code did, like "leader: 5 → None" */
  return g_strdup_printf (_ ("In this step: %s"), joined);
}

gboolean
elector_step_outline_shows (const ElectorStepOutline *self, guint index)
{
  const ElectorStepRow *row = elector_step_outline_get_row (self, index);
  gboolean shows = row->kind != ELECTOR_STEP_ROW_SKIPPED || self->shows_skipped;

  while (shows && row->parent >= 0)
    {
      row = elector_step_outline_get_row (self, (guint) row->parent);
      shows = row->is_open;
    }
  return shows;
}

int
elector_step_outline_find_line (const ElectorStepOutline *self, guint line)
{
  for (guint i = 0; i < self->rows->len; i++)
    if (elector_step_outline_get_row (self, i)->line == line
        && elector_step_outline_get_row (self, i)->kind != ELECTOR_STEP_ROW_SKIPPED)
      return (int) i;
  return -1;
}
