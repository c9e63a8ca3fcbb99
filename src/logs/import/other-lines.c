/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/other-lines.h"

#include "trace/elector-trace.h"

#include <string.h>

/* So many lines at the beginning of a file are all read. */
#define HEAD_LINES 300

/* So many lines before and after an event are read, not counting those that share their second with the one before. */
#define CONTEXT_LINES 32

/* Of the other lines, one in so many is read. A busy period saves up a limited credit for a quiet one. */
#define SAMPLE_RATIO 128
#define CREDIT_MAX 2000

/* The time of day is searched in so many bytes at the beginning of a line. */
#define CLOCK_SEARCH 160
#define CLOCK_LENGTH (sizeof "00:00:00" - 1)

/* Threads of one process write their lines out of order by less than this. */
#define JITTER (2 * ELECTOR_SEC)

/* --- Sampling --- */

typedef struct
{
  GString *bytes; /* the strings of record */
  ElectorLogRecord record;
  ElectorOtherLineHint hint;
} Pending;

/* The time of day in the last line that was taken, as text. */
typedef struct
{
  gsize offset;
  char text[CLOCK_LENGTH];
} Clock;

struct _ElectorLineSampler
{
  ElectorOtherLineFunc func;
  gpointer data;
  Pending pending[CONTEXT_LINES]; /* a ring of the lines that are read if an event follows */
  guint first;
  guint n_pending;
  guint n_offered;
  guint credit;    /* how many of the next lines are read at once */
  Clock clocks[2]; /* of plain lines, and of suspect ones */
};

ElectorLineSampler *
elector_line_sampler_new (ElectorOtherLineFunc func, gpointer data)
{
  ElectorLineSampler *self = g_new0 (ElectorLineSampler, 1);

  self->func = func;
  self->data = data;
  for (guint i = 0; i < CONTEXT_LINES; i++)
    self->pending[i].bytes = g_string_new (NULL);
  return self;
}

void
elector_line_sampler_free (ElectorLineSampler *self)
{
  for (guint i = 0; i < CONTEXT_LINES; i++)
    g_string_free (self->pending[i].bytes, TRUE);
  g_free (self);
}

/* Begins a new file. */
void
elector_line_sampler_reset (ElectorLineSampler *self)
{
  self->n_pending = self->n_offered = self->credit = 0;
  memset (self->clocks, 0, sizeof self->clocks);
}

/* Whether a line has the same time of day as the last one. Otherwise its own is remembered. */
static gboolean
repeats_second (Clock *clock, const char *text, gsize length)
{
  const char *end = text + MIN (length, CLOCK_SEARCH);

  if (clock->offset + CLOCK_LENGTH <= length && memcmp (text + clock->offset, clock->text, CLOCK_LENGTH) == 0)
    return TRUE;
  for (const char *colon = text + 2;
       colon + CLOCK_LENGTH - 2 <= end && (colon = memchr (colon, ':', (gsize) (end - colon))) != NULL; colon++)
    if (colon + CLOCK_LENGTH - 2 <= end && colon[3] == ':' && g_ascii_isdigit (colon[-1]) && g_ascii_isdigit (colon[1])
        && g_ascii_isdigit (colon[5]))
      {
        const char *p = colon - 2;
        gboolean is_same = memcmp (p, clock->text, CLOCK_LENGTH) == 0;

        clock->offset = (gsize) (p - text);
        memcpy (clock->text, p, CLOCK_LENGTH);
        return is_same;
      }
  return FALSE;
}

static void
copy_record (Pending *self, const ElectorLogRecord *record)
{
  const char *strings[] = { record->origin, record->time };
  gsize offsets[G_N_ELEMENTS (strings)];
  gboolean is_raw = record->raw == record->content && record->raw_length == record->content_length;

  g_string_truncate (self->bytes, 0);
  g_string_append_len (self->bytes, record->content, (gssize) record->content_length);
  if (!is_raw)
    g_string_append_len (self->bytes, record->raw, (gssize) record->raw_length);
  for (guint i = 0; i < G_N_ELEMENTS (strings); i++)
    {
      offsets[i] = self->bytes->len;
      if (strings[i] != NULL)
        g_string_append_len (self->bytes, strings[i], (gssize) strlen (strings[i]) + 1);
    }
  self->record = *record;
  self->record.content = self->bytes->str;
  self->record.raw = self->bytes->str + (is_raw ? 0 : record->content_length);
  self->record.origin = record->origin != NULL ? self->bytes->str + offsets[0] : NULL;
  self->record.time = record->time != NULL ? self->bytes->str + offsets[1] : NULL;
}

/* Removes the oldest pending line, and reads it if it is wanted. */
static gboolean
pop (ElectorLineSampler *self, gboolean is_wanted, GError **error)
{
  const Pending *oldest = &self->pending[self->first];

  self->first = (self->first + 1) % CONTEXT_LINES;
  self->n_pending--;
  return !is_wanted || self->func (&oldest->record, oldest->hint, self->data, error);
}

gboolean
elector_line_sampler_offer (ElectorLineSampler *self, const ElectorLogRecord *record, ElectorOtherLineHint hint,
                            GError **error)
{
  gboolean is_head;
  Pending *newest;

  /* The frames of a Java stack trace tell nothing, and would displace the lines that do. */
  if (record->content_length > strlen ("\tat ") && memcmp (record->content, "\tat ", strlen ("\tat ")) == 0)
    return TRUE;
  is_head = ++self->n_offered <= HEAD_LINES;
  self->credit += self->n_offered % SAMPLE_RATIO == 0 && self->credit < CREDIT_MAX;
  if (!is_head && hint != ELECTOR_OTHER_LINE_UNREAD
      && repeats_second (&self->clocks[hint == ELECTOR_OTHER_LINE_SUSPECT], record->content, record->content_length))
    return TRUE;
  if (self->n_pending == CONTEXT_LINES)
    {
      gboolean is_paid = !is_head && self->credit > 0;

      self->credit -= (guint) is_paid;
      if (!pop (self, is_head || is_paid, error))
        return FALSE;
    }
  newest = &self->pending[(self->first + self->n_pending++) % CONTEXT_LINES];
  copy_record (newest, record);
  newest->hint = hint;
  return TRUE;
}

/* Reads the pending lines, and will read the next ones too. Call it at an event, and at the end of a file. */
gboolean
elector_line_sampler_flush (ElectorLineSampler *self, GError **error)
{
  self->credit = MAX (self->credit, CONTEXT_LINES);
  while (self->n_pending > 0)
    if (!pop (self, TRUE, error))
      return FALSE;
  return TRUE;
}

/* --- Anchors --- */

/* Whether the lines of several members alternate in a stream, so that the writer of another line cannot be told. */
static gboolean
is_interleaved (const ElectorLogStream *stream)
{
  g_autoptr (GHashTable) writers = g_hash_table_new (NULL, NULL);
  guint16 last = 0;

  for (guint i = 0; i < stream->facts->len; i++)
    {
      guint16 writer = elector_log_stream_get_fact (stream, i)->member;

      if (writer == 0 || writer == last)
        continue;
      if (!g_hash_table_add (writers, GUINT_TO_POINTER (writer)))
        return TRUE;
      last = writer;
    }
  return FALSE;
}

/* Whether the times of two lines can be subtracted. */
static gboolean
is_comparable (const ElectorFact *one, const ElectorFact *other)
{
  return one != NULL && elector_fact_is_timed (one) && one->line != other->line
         && ((one->stamp ^ other->stamp) & ~ELECTOR_STAMP_COARSE) == 0;
}

/* Returns the fact that a timed line belongs with, or NULL. Where one log ends and another begins, there is none. */
static const ElectorFact *
choose_anchor (const ElectorFact *line, const ElectorFact *before, const ElectorFact *after)
{
  if (!is_comparable (before, line))
    return is_comparable (after, line) ? after : NULL;
  if (!is_comparable (after, line))
    return before;
  if ((before->member != 0 && after->member != 0 && before->member != after->member)
      || line->time < MIN (before->time, after->time) - JITTER || line->time > MAX (before->time, after->time) + JITTER)
    return NULL;
  return ABS (line->time - before->time) <= ABS (line->time - after->time) ? before : after;
}

/* Adds the other lines of a stream to contents. Both they and its facts are in the order of the file. */
void
elector_other_lines_anchor (ElectorLogContents *contents, const ElectorLogStream *stream, GArray *lines)
{
  ElectorOtherLine last = { 0 };
  guint next = 0;

  if (lines->len == 0 || stream->facts->len == 0 || is_interleaved (stream))
    return;
  for (guint i = 0; i < lines->len && contents->other_lines->len < ELECTOR_LOG_MAX_OTHER_LINES; i++)
    {
      ElectorOtherLine line = { .fact = g_array_index (lines, ElectorFact, i) };
      const ElectorFact *before, *after, *anchor;

      while (next < stream->facts->len && elector_log_stream_get_fact (stream, next)->line <= line.fact.line)
        next++;
      before = next > 0 ? elector_log_stream_get_fact (stream, next - 1) : NULL;
      after = next < stream->facts->len ? elector_log_stream_get_fact (stream, next) : NULL;
      if (before != NULL && before->line == line.fact.line && (after == NULL || after->line != before->line)
          && before->time == line.fact.time)
        {
          /* The line has also named a member or a setting. */
          line.anchor = before->line;
          line.fact.time = 0;
        }
      else if (elector_fact_is_timed (&line.fact))
        {
          anchor = choose_anchor (&line.fact, before, after);
          if (anchor == NULL)
            continue;
          line.anchor = anchor->line;
          line.fact.time -= anchor->time;
        }
      else if (last.anchor != 0 && (before == NULL || last.fact.line > before->line))
        {
          /* The text of an exception follows the line that has its timestamp. */
          line.anchor = last.anchor;
          line.fact.time = last.fact.time;
        }
      else
        line.anchor = elector_log_stream_get_fact (stream, MAX (next, 1) - 1)->line;
      g_array_append_val (contents->other_lines, line);
      last = line;
    }
}

static guint64
get_place (guint16 file, guint32 line)
{
  return (guint64) file << 32 | line;
}

static guint64
get_anchor (const ElectorOtherLine *line)
{
  return get_place (line->fact.file, line->anchor);
}

static int
compare_anchors (gconstpointer a, gconstpointer b)
{
  return (get_anchor (a) > get_anchor (b)) - (get_anchor (a) < get_anchor (b));
}

/* Call it once all files are read. */
void
elector_other_lines_sort (ElectorLogContents *contents)
{
  g_array_sort (contents->other_lines, compare_anchors);
}

/* Appends the other lines of a member to found, by time. */
void
elector_other_lines_collect (const ElectorLogContents *contents, const ElectorMember *member, GArray *found)
{
  const GArray *lines = contents->other_lines;
  const ElectorOtherLine *all = (const ElectorOtherLine *) (gconstpointer) lines->data;
  guint64 previous = 0;

  for (guint i = 0; i < member->facts->len; i++)
    {
      const ElectorFact *anchor = elector_member_get_fact (member, i);
      guint64 place = get_place (anchor->file, anchor->line);

      if (place == previous)
        continue;
      previous = place;
      for (guint j = ELECTOR_BISECT (k, 0, lines->len, get_anchor (&all[k]) < place);
           j < lines->len && get_anchor (&all[j]) == place; j++)
        {
          ElectorFact line = all[j].fact;

          line.time += anchor->time;
          line.member = anchor->member;
          if (!elector_fact_is_timed (anchor))
            line.stamp = 0;
          g_array_append_val (found, line);
        }
    }
  g_array_sort (found, elector_fact_compare_times);
}

/* Moves the other lines to the members. The times of their facts must be final. */
void
elector_other_lines_assign (ElectorLogContents *contents, GPtrArray *clusters)
{
  for (guint i = 0; i < clusters->len && contents->other_lines->len > 0; i++)
    {
      const ElectorCluster *cluster = clusters->pdata[i];

      for (guint j = 1; j <= cluster->members->len; j++)
        elector_other_lines_collect (contents, elector_cluster_get_member (cluster, j),
                                     elector_cluster_get_member (cluster, j)->other_lines);
    }
  g_array_set_size (contents->other_lines, 0);
}
