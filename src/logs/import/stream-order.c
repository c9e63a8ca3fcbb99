/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/stream-order.h"

#include "base/error.h"
#include "logs/import/repetitions.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Threads of one process write their lines out of order by less than this. */
#define JITTER (2 * ELECTOR_SEC)

/* How many facts are searched for the next term or member id after the time has jumped backwards. */
#define LOOKAHEAD 100

/* Facts without timestamps are spaced by this part of the election timeout, so that the diagnosis takes a dozen or two
 * neighbouring lines to belong together. */
#define UNTIMED_STEPS_PER_TIMEOUT 8

/* Moving stray lines stops after so many steps for each fact, which keeps the time linear. */
#define MOVES_PER_FACT 16

#define DAY (86400 * ELECTOR_SEC)
#define DATE_STAMPS (ELECTOR_STAMP_DATE | ELECTOR_STAMP_YEAR)

/* --- Newest first --- */

/* Returns how many more steps go forwards than backwards, in time or else in terms. */
static gint64
measure_direction (const ElectorLogStream *stream)
{
  const ElectorFact *timed = NULL, *termed = NULL;
  gint64 by_time = 0, by_term = 0;

  for (guint i = 0; i < stream->facts->len; i++)
    {
      const ElectorFact *fact = elector_log_stream_get_fact (stream, i);

      if (elector_fact_is_timed (fact))
        {
          if (timed != NULL && timed->stamp == fact->stamp)
            by_time += elector_fact_compare_times (fact, timed);
          timed = fact;
        }
      if (fact->term != 0)
        {
          if (termed != NULL && termed->member == fact->member)
            by_term += (fact->term > termed->term) - (fact->term < termed->term);
          termed = fact;
        }
    }
  if (by_time == 0 && stream->edges[0].stamp == stream->edges[1].stamp)
    by_time = elector_fact_compare_times (&stream->edges[1], &stream->edges[0]);
  return by_time != 0 ? by_time : by_term;
}

static void
swap_facts (ElectorFact *one, ElectorFact *other)
{
  ElectorFact kept = *one;

  *one = *other;
  *other = kept;
}

static void
reverse (ElectorLogStream *stream)
{
  guint n = stream->facts->len;

  for (guint i = 0; i < n / 2; i++)
    swap_facts (elector_log_stream_get_fact (stream, i), elector_log_stream_get_fact (stream, n - 1 - i));
  swap_facts (&stream->edges[0], &stream->edges[1]);
}

/* Adds the times of the file's first and last line as facts, because a log also covers the time in which it says
 * nothing about leadership. */
static void
add_edges (ElectorLogStream *stream)
{
  const ElectorFact *first = elector_log_stream_get_fact (stream, 0);
  const ElectorFact *last = elector_log_stream_get_fact (stream, stream->facts->len - 1);
  const guint relevant = ~(guint) ELECTOR_STAMP_COARSE;
  gboolean adds_first =
      (stream->edges[0].stamp & relevant) == (first->stamp & relevant) && stream->edges[0].time < first->time;
  gboolean adds_last =
      (stream->edges[1].stamp & relevant) == (last->stamp & relevant) && stream->edges[1].time > last->time;

  if (adds_last)
    g_array_append_val (stream->facts, stream->edges[1]);
  if (adds_first)
    g_array_prepend_val (stream->facts, stream->edges[0]);
}

/* --- Missing dates and zones --- */

/* Moves a time without a year to the year in which it is nearest to reference. */
static gint64
move_to_nearest_year (gint64 time, gint64 reference)
{
  g_autoptr (GDateTime) date = g_date_time_new_from_unix_utc (time / ELECTOR_SEC);
  int years = (int) ((double) (reference - time) / (365.2425 * DAY) + (reference > time ? 0.5 : -0.5));
  g_autoptr (GDateTime) moved = date != NULL ? g_date_time_add_years (date, years) : NULL;

  return moved != NULL ? g_date_time_to_unix (moved) * ELECTOR_SEC + time % ELECTOR_SEC : time;
}

static gint64
move_to_nearest_day (gint64 time, gint64 reference)
{
  gint64 distance = reference - time;

  return time + (distance + (distance > 0 ? DAY / 2 : -DAY / 2)) / DAY * DAY;
}

/* Returns the earliest fact among those whose timestamps say most about the date, or one without a time. */
static ElectorFact
find_reference (ElectorLogStream *const *streams, guint n_streams)
{
  ElectorFact best = { 0 };

  for (guint i = 0; i < n_streams; i++)
    for (guint j = 0; j < streams[i]->facts->len; j++)
      {
        const ElectorFact *fact = elector_log_stream_get_fact (streams[i], j);
        int gain =
            (fact->stamp & (DATE_STAMPS | ELECTOR_STAMP_TIME)) - (best.stamp & (DATE_STAMPS | ELECTOR_STAMP_TIME));

        if (gain > 0 || (gain == 0 && fact->time < best.time))
          best = *fact;
      }
  return best;
}

/* Places each timestamp without a date or a year nearest to the one before it, which also carries it over midnight and
 * New Year. The stamps stay as they are: the result orders the facts, and is not a date to be printed. */
static void
complete_dates (ElectorLogStream *stream, const ElectorFact *overall, const ElectorLogSourceFile *file)
{
  ElectorFact own = find_reference (&stream, 1);
  gint64 reference = (own.stamp & DATE_STAMPS) == DATE_STAMPS ? own.time : overall->time;
  gint64 shift = 0;

  for (guint i = 0; i < stream->facts->len; i++)
    {
      ElectorFact *fact = elector_log_stream_get_fact (stream, i);

      if (!elector_fact_is_timed (fact))
        continue;
      if ((fact->stamp & ELECTOR_STAMP_DATE) == 0)
        fact->time = move_to_nearest_day (fact->time, reference);
      else if ((fact->stamp & ELECTOR_STAMP_YEAR) == 0)
        {
          if (ABS (fact->time + shift - reference) > DAY)
            shift = move_to_nearest_year (fact->time, reference) - fact->time;
          fact->time += shift;
        }

      /* The lines of one file come from one host, so a line without a zone has that of the others. */
      if ((fact->stamp & ELECTOR_STAMP_ZONE) == 0 && file->has_offset && file->offset != 0)
        {
          fact->time -= file->offset * ELECTOR_SEC;
          fact->stamp |= ELECTOR_STAMP_ZONE;
        }
      reference = fact->time;
    }
}

/* The period of the lines of one system that name their zone. */
typedef struct
{
  gint64 first;
  gint64 last;
  gint32 offset;
  gboolean is_mixed; /* they name several zones */
} ZonedPeriod;

static gboolean
find_period (const ElectorLogStream *stream, guint stamps, gint64 *first, gint64 *last)
{
  gboolean is_found = FALSE;

  for (guint i = 0; i < stream->facts->len; i++)
    {
      const ElectorFact *fact = elector_log_stream_get_fact (stream, i);

      if ((fact->stamp & stamps) != stamps)
        continue;
      *first = MIN (*first, fact->time);
      *last = MAX (*last, fact->time);
      is_found = TRUE;
    }
  return is_found;
}

/* PostgreSQL names its local zone, and Patroni does not. Without terms nothing corrects that later, so a file without a
 * zone gets that of the other logs of its system if it then lies nearer to them. */
static void
share_zones (ElectorLogContents *contents)
{
  g_autoptr (GHashTable) periods = g_hash_table_new_full (NULL, NULL, NULL, g_free);

  for (guint i = 0; i < contents->streams->len; i++)
    {
      const ElectorLogStream *stream = contents->streams->pdata[i];
      const ElectorLogSourceFile *file = contents->files->pdata[stream->file];
      ZonedPeriod *period = g_hash_table_lookup (periods, stream->system);
      gint64 first = period != NULL ? period->first : G_MAXINT64, last = period != NULL ? period->last : G_MININT64;

      if (stream->system->election == ELECTOR_ELECTION_VOTE || !file->has_offset
          || !find_period (stream, ELECTOR_STAMP_YEAR | ELECTOR_STAMP_ZONE, &first, &last))
        continue;
      if (period == NULL)
        {
          period = g_new0 (ZonedPeriod, 1);
          period->offset = file->offset;
          g_hash_table_insert (periods, (gpointer) stream->system, period);
        }
      period->first = first;
      period->last = last;
      period->is_mixed = period->is_mixed || period->offset != file->offset;
    }
  for (guint i = 0; i < contents->streams->len; i++)
    {
      const ElectorLogStream *stream = contents->streams->pdata[i];
      ElectorLogSourceFile *file = contents->files->pdata[stream->file];
      const ZonedPeriod *period = g_hash_table_lookup (periods, stream->system);
      gint64 first = G_MAXINT64, last = G_MININT64, shift;

      if (period == NULL || period->is_mixed || period->offset == 0 || file->has_offset
          || !find_period (stream, ELECTOR_STAMP_YEAR, &first, &last))
        continue;
      shift = period->offset * ELECTOR_SEC;
      if (ABS (first - shift - period->first) + ABS (last - shift - period->last)
          <= ABS (first - period->first) + ABS (last - period->last))
        {
          file->has_offset = TRUE;
          file->offset = period->offset;
        }
    }
}

/* --- Missing times --- */

/* Gives facts without a timestamp the time of the fact before them. Returns FALSE if no fact has one. */
static gboolean
inherit_times (ElectorLogStream *stream)
{
  guint first = 0;

  while (first < stream->facts->len && !elector_fact_is_timed (elector_log_stream_get_fact (stream, first)))
    first++;
  if (first == stream->facts->len)
    return FALSE;
  for (guint i = 0; i < stream->facts->len; i++)
    {
      ElectorFact *fact = elector_log_stream_get_fact (stream, i);

      if (!elector_fact_is_timed (fact))
        fact->time = elector_log_stream_get_fact (stream, i < first ? first : i - 1)->time;
    }
  return TRUE;
}

/* Records when each term first appears. */
static void
note_terms (const ElectorLogStream *stream, GHashTable *terms)
{
  for (guint i = 0; i < stream->facts->len; i++)
    {
      ElectorFact *fact = elector_log_stream_get_fact (stream, i);
      const ElectorFact *known = fact->term != 0 ? g_hash_table_lookup (terms, GUINT_TO_POINTER (fact->term)) : NULL;

      if (fact->term != 0 && (known == NULL || fact->time < known->time))
        g_hash_table_insert (terms, GUINT_TO_POINTER (fact->term), fact);
    }
}

/* Spaces the facts of a stream without timestamps evenly, and aligns them with the other streams by term. */
static void
invent_times (ElectorLogStream *stream, GHashTable *terms, gint64 origin)
{
  const ElectorProduct *product = stream->system->products->pdata[0];
  ElectorTime step = product->defaults[ELECTOR_SETTING_TIMEOUT] / UNTIMED_STEPS_PER_TIMEOUT;
  gboolean is_aligned = FALSE;
  gint64 time = origin;

  for (guint i = 0; i < stream->facts->len; i++)
    {
      ElectorFact *fact = elector_log_stream_get_fact (stream, i);
      const ElectorFact *anchor = g_hash_table_lookup (terms, GUINT_TO_POINTER (fact->term));

      time += step;
      if (anchor != NULL && !is_aligned)
        {
          for (guint j = 0; j < i; j++)
            elector_log_stream_get_fact (stream, j)->time += anchor->time - time;
          time = anchor->time;
          is_aligned = TRUE;
        }
      if (anchor != NULL)
        time = MAX (time, anchor->time);
      fact->time = time;
    }
  note_terms (stream, terms);
}

/* --- Single lines out of order --- */

/* Returns the end of the facts that come from the line at index, and from the lines without a timestamp after it. */
static guint
find_line_end (const ElectorLogStream *stream, guint index)
{
  const ElectorFact *first = elector_log_stream_get_fact (stream, index);
  guint end = index + 1;

  while (end < stream->facts->len && elector_log_stream_get_fact (stream, end)->time == first->time
         && (elector_log_stream_get_fact (stream, end)->line == first->line
             || !elector_fact_is_timed (elector_log_stream_get_fact (stream, end))))
    end++;
  return end;
}

/* Whether the lines before index and those from index on name different writers. */
static gboolean
changes_writer (const ElectorLogStream *stream, guint index)
{
  guint16 before = 0, after = 0;

  for (guint i = index; i > 0 && i + LOOKAHEAD > index && before == 0; i--)
    before = elector_log_stream_get_fact (stream, i - 1)->member;
  for (guint i = index; i < MIN (stream->facts->len, index + LOOKAHEAD) && after == 0; i++)
    after = elector_log_stream_get_fact (stream, i)->member;
  return before != 0 && after != 0 && before != after;
}

static gint64
get_time (const ElectorLogStream *stream, guint index)
{
  return elector_log_stream_get_fact (stream, index)->time;
}

/* Moves the facts from middle to end in front of those from start to middle. */
static void
rotate (ElectorLogStream *stream, guint start, guint middle, guint end)
{
  ElectorFact *facts = elector_log_stream_get_fact (stream, 0);
  g_autofree ElectorFact *front = g_memdup2 (&facts[start], (middle - start) * sizeof *facts);

  memmove (&facts[start], &facts[middle], (end - middle) * sizeof *facts);
  memcpy (&facts[start + end - middle], front, (middle - start) * sizeof *facts);
}

/* Moves each line to its place if the time runs on without it. Such a line was pasted or shipped out of order, whereas
 * after any other jump another log begins. */
static void
move_strays (ElectorLogStream *stream)
{
  guint n = stream->facts->len, previous = 0;
  gint64 budget = (gint64) n * MOVES_PER_FACT;

  for (guint start = find_line_end (stream, 0), end; start < n && budget > 0; previous = start, start = end)
    {
      guint place;

      end = find_line_end (stream, start);
      if (get_time (stream, start) >= get_time (stream, start - 1) - JITTER || changes_writer (stream, start))
        continue;
      if (end == n || get_time (stream, end) >= get_time (stream, start - 1) - JITTER)
        {
          /* This line is from the past. */
          for (place = start; place > 0 && get_time (stream, place - 1) > get_time (stream, start); place--)
            if (place < start && get_time (stream, place - 1) > get_time (stream, place) + JITTER)
              break;
          rotate (stream, place, start, end);
          budget -= start - place;
          start = end - 1;
        }
      else if (previous == 0 || get_time (stream, start) >= get_time (stream, previous - 1) - JITTER)
        {
          /* The line before it is from the future. */
          for (place = end; place < n && get_time (stream, place) < get_time (stream, previous); place++)
            if (get_time (stream, place) < get_time (stream, place - 1) - JITTER)
              break;
          rotate (stream, previous, start, place);
          budget -= place - start;
          start = place - (start - previous);
          end = place;
        }
    }
}

/* --- Jumps backwards --- */

/* Whether the same member goes on in the same or a later term after the jump at index, which means that its clock was
 * set back. Otherwise another log begins there. */
static gboolean
is_clock_step (const ElectorLogStream *stream, guint index, const ElectorFact *before)
{
  for (guint i = index; before != NULL && i < MIN (stream->facts->len, index + LOOKAHEAD); i++)
    {
      const ElectorFact *fact = elector_log_stream_get_fact (stream, i);

      if (fact->member != 0 && fact->term != 0)
        return fact->member == before->member && fact->term >= before->term;
    }
  return FALSE;
}

/* Makes the times ascend. Returns the indexes at which further logs begin. */
static GArray *
find_parts (ElectorLogContents *contents, ElectorLogStream *stream)
{
  const ElectorLogSourceFile *file = contents->files->pdata[stream->file];
  GArray *starts = g_array_new (FALSE, FALSE, sizeof (guint));
  const ElectorFact *identified = NULL;
  gint64 latest = G_MININT64 / 2, previous = latest;
  gboolean is_reported = FALSE;

  for (guint i = 0; i < stream->facts->len; i++)
    {
      ElectorFact *fact = elector_log_stream_get_fact (stream, i);
      gboolean jumps = fact->time < previous - JITTER;

      previous = fact->time;
      if (jumps && !is_clock_step (stream, i, identified))
        {
          g_array_append_val (starts, i);
          latest = fact->time;
        }
      else if (jumps && !is_reported)
        {
          g_ptr_array_add (
              contents->notes,
              g_strdup_printf (_ ("%s:%u: the time jumps backwards; until it has caught up, only the order "
                                  "of the lines is used"),
                               file->name, fact->line));
          is_reported = TRUE;
        }
      if (fact->time < latest - JITTER)
        fact->stamp = 0;
      fact->time = latest = MAX (latest, fact->time);
      if (fact->member != 0 && fact->term != 0)
        identified = fact;
    }
  return starts;
}

/* Whether two parts of a file cover mostly the same period, so that different members must have written them. */
static gboolean
overlap (const ElectorLogStream *one, const ElectorLogStream *other)
{
  gint64 starts[2], ends[2];

  for (guint i = 0; i < 2; i++)
    {
      const ElectorLogStream *stream = i == 0 ? one : other;

      starts[i] = elector_log_stream_get_fact (stream, 0)->time;
      ends[i] = elector_log_stream_get_fact (stream, stream->facts->len - 1)->time;
    }
  return MIN (ends[0], ends[1]) - MAX (starts[0], starts[1]) >= MIN (ends[0] - starts[0], ends[1] - starts[1]) / 2;
}

/* Splits a stream that holds several concatenated logs. */
static gboolean
split_parts (ElectorLogContents *contents, ElectorLogStream *stream, GError **error)
{
  g_autoptr (GArray) starts = NULL;
  g_autoptr (GArray) facts = NULL;
  const ElectorLogStream *before = stream;

  elector_facts_drop_repetitions (stream->facts, JITTER);
  move_strays (stream);
  starts = find_parts (contents, stream);
  if (starts->len == 0)
    return TRUE;
  if (contents->streams->len + starts->len > ELECTOR_LOG_MAX_STREAMS)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("%s: the time jumps backwards more than %u times; sort the lines by time first"),
                           ((const ElectorLogSourceFile *) contents->files->pdata[stream->file])->name,
                           ELECTOR_LOG_MAX_STREAMS - MIN (contents->streams->len, ELECTOR_LOG_MAX_STREAMS));
  facts = g_steal_pointer (&stream->facts);
  stream->facts = g_array_new (FALSE, FALSE, sizeof (ElectorFact));
  g_array_append_vals (stream->facts, facts->data, g_array_index (starts, guint, 0));
  g_array_append_val (starts, facts->len);
  for (guint i = 0; i + 1 < starts->len; i++)
    {
      guint start = g_array_index (starts, guint, i);
      ElectorLogStream *part = elector_log_stream_new_like (stream);

      g_array_append_vals (part->facts, &g_array_index (facts, ElectorFact, start),
                           g_array_index (starts, guint, i + 1) - start);
      part->part = before->part + (overlap (before, part) ? 1 : 0);
      g_ptr_array_add (contents->streams, part);
      before = part;
    }
  return TRUE;
}

/* Some programs log their initial role just before the line that marks their start. Moves the start in front. */
static void
move_starts_forward (ElectorLogStream *stream)
{
  const guint roles = ELECTOR_FACT_IS_ASKING | ELECTOR_FACT_IS_CANDIDATE | ELECTOR_FACT_IS_LEADER;

  for (guint i = 1; i < stream->facts->len; i++)
    {
      ElectorFact *start = elector_log_stream_get_fact (stream, i);
      ElectorFact *before = start - 1;

      if (start->kind == ELECTOR_FACT_START && before->kind == ELECTOR_FACT_ROLE && !elector_fact_has (before, roles)
          && before->member == start->member && before->term == start->term && start->time - before->time < ELECTOR_SEC)
        {
          start->time = before->time;
          swap_facts (before, start);
        }
    }
}

static int
compare_streams (gconstpointer a, gconstpointer b, gpointer data)
{
  const ElectorLogStream *first = *(const ElectorLogStream *const *) a, *second = *(const ElectorLogStream *const *) b;
  const ElectorLogContents *contents = data;
  const ElectorLogSourceFile *one = contents->files->pdata[first->file], *other = contents->files->pdata[second->file];
  int order = strcmp (one->name, other->name);

  /* A member is named after its first log, which should be its own and not its companion's. */
  if (first->is_specific != second->is_specific)
    return first->is_specific ? -1 : 1;
  return order != 0 ? order : g_strcmp0 (first->origin, second->origin);
}

/* Afterwards the times in each stream ascend, and nothing depends on the order in which the files were named. */
gboolean
elector_streams_put_in_order (ElectorLogContents *contents, GError **error)
{
  g_autoptr (GPtrArray) untimed = g_ptr_array_new ();
  g_autoptr (GHashTable) terms = g_hash_table_new (NULL, NULL);
  guint n_streams = contents->streams->len;
  ElectorFact reference;

  g_ptr_array_sort_with_data (contents->streams, compare_streams, contents);
  share_zones (contents);
  reference = find_reference ((ElectorLogStream *const *) contents->streams->pdata, n_streams);
  for (guint i = 0; i < n_streams; i++)
    {
      ElectorLogStream *stream = contents->streams->pdata[i];

      if (measure_direction (stream) < 0)
        reverse (stream);
      add_edges (stream);
      complete_dates (stream, &reference, contents->files->pdata[stream->file]);
      if (!inherit_times (stream))
        g_ptr_array_add (untimed, stream);
      else if (!split_parts (contents, stream, error))
        return FALSE;
    }
  for (guint i = 0; untimed->len > 0 && i < contents->streams->len; i++)
    if (!g_ptr_array_find (untimed, contents->streams->pdata[i], NULL))
      note_terms (contents->streams->pdata[i], terms);
  for (guint i = 0; i < untimed->len; i++)
    invent_times (untimed->pdata[i], terms, reference.time);
  for (guint i = 0; i < contents->streams->len; i++)
    move_starts_forward (contents->streams->pdata[i]);
  return TRUE;
}
