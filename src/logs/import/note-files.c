/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/note-files.h"

#include "logs/import/lines/log-span.h"

/* A line with so many plain words is a sentence. */
#define SENTENCE_WORDS 4

/* Unless its name says so, a file with more lines or more quotations than this is not a note. */
#define LINES_MAX 2000
#define QUOTES_MAX 20

/* A file with more facts than this is not compared with the others. */
#define COMPARED_FACTS_MAX 2000

static gboolean
is_prose (ElectorSpan line)
{
  static const char *const traces[] = { "xception", "Error", "Traceback", "goroutine ", "==> " };
  guint n_words = 0;

  if (elector_span_has_prefix (line, "\t") || elector_span_has_prefix (line, "    ")
      || elector_span_has_prefix (line, "  File "))
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (traces); i++)
    if (elector_span_find (line, traces[i]) != NULL)
      return FALSE;
  if (elector_span_has_prefix (line, "# ") || elector_span_has_prefix (line, "## "))
    return TRUE;
  for (; !elector_span_is_empty (line) && n_words < SENTENCE_WORDS; elector_span_skip_space (&line))
    {
      ElectorSpan word = elector_span_take_word (&line);

      while (word.start < word.end && (g_ascii_isalpha (*word.start) || (guchar) *word.start >= 0x80))
        word.start++;
      n_words += elector_span_length (word) <= 1 && !g_ascii_isdigit (elector_span_at (word, 0));
    }
  return n_words == SENTENCE_WORDS;
}

void
elector_log_source_file_sample (ElectorLogSourceFile *self, const ElectorLogRecord *record, gboolean is_timed)
{
  if (is_timed)
    self->n_timed++;
  else if (is_prose (elector_span (record->content, record->content_length)))
    self->n_prose++;
}

/* What the streams of a file amount to. */
typedef struct
{
  guint n_lines;   /* that a pattern matched */
  guint n_untimed; /* events without a timestamp */
  guint n_events;
  gboolean is_coarse;
  gboolean is_suspect;   /* nothing says that it is a log */
  gboolean has_own_line; /* an event that no larger file has */
} Summary;

static gboolean
name_matches (const char *pattern, GRegex **regex, const ElectorLogSourceFile *file)
{
  if (g_once_init_enter (regex))
    g_once_init_leave (regex, g_regex_new (pattern, G_REGEX_CASELESS, 0, NULL));
  return g_regex_match (*regex, file->name, 0, NULL);
}

static gboolean
has_log_name (const ElectorLogSourceFile *file)
{
  static GRegex *regex;

  return name_matches ("\\.log(?:[-._][^/]*)?$", &regex, file);
}

static gboolean
has_document_name (const ElectorLogSourceFile *file)
{
  static GRegex *regex;

  return name_matches (
      "\\.(?:md|markdown|rst|adoc|org|html?|eml|format|py|sh)$|(?:^|[-_/])(?:readme|notes?|post-?mortem|rca"
      "|summary|report|analysis|timeline|ticket|todo)(?:[-_.][^/]*)?$",
      &regex, file);
}

static gboolean
reads_like_notes (const ElectorLogSourceFile *file, const Summary *summary)
{
  if (has_document_name (file) && file->n_prose > 0)
    return TRUE;
  /* The lines of a log without timestamps are sentences too, but many of them are understood. */
  return file->n_lines <= LINES_MAX && summary->n_lines <= QUOTES_MAX
         && file->n_prose > file->n_timed + 3 * summary->n_untimed;
}

static void
summarize (const ElectorLogStream *stream, Summary *summary)
{
  summary->n_lines += stream->n_lines;
  for (guint i = 0; i < stream->facts->len; i++)
    {
      const ElectorFact *fact = elector_log_stream_get_fact (stream, i);

      if (!elector_fact_is (fact, ELECTOR_FACTS_ACTIVITY))
        continue;
      summary->n_events++;
      summary->n_untimed += !elector_fact_is_timed (fact);
      summary->is_coarse |= (fact->stamp & ELECTOR_STAMP_COARSE) != 0;
    }
}

static guint
hash_event (gconstpointer data)
{
  const ElectorFact *fact = data;

  return g_int64_hash (&fact->time) ^ fact->term ^ (guint) fact->peer << 16 ^ fact->kind;
}

static gboolean
is_same_event (gconstpointer a, gconstpointer b)
{
  return ((const ElectorFact *) a)->time == ((const ElectorFact *) b)->time && elector_fact_is_like (a, b);
}

/* Two members may log the same within one second, so whole seconds prove a copy only in a text with prose. */
static gboolean
may_be_copy (const ElectorLogSourceFile *file, const Summary *summary)
{
  return summary->is_suspect && summary->n_events > summary->n_untimed && summary->n_events <= COMPARED_FACTS_MAX
         && (file->n_prose > 0 || (!summary->is_coarse && summary->n_events > 2));
}

/* Sets has_own_line for the files that may be copies. Only a file without prose counts as the original. */
static void
find_own_lines (const ElectorLogContents *contents, Summary *summaries)
{
  g_autoptr (GHashTable) originals =
      g_hash_table_new (hash_event, is_same_event); /* event -> its largest file's size */

  for (guint pass = 0; pass < 3; pass++)
    for (guint i = 0; i < contents->streams->len && (pass == 0 || g_hash_table_size (originals) > 0); i++)
      {
        const ElectorLogStream *stream = contents->streams->pdata[i];
        const ElectorLogSourceFile *file = contents->files->pdata[stream->file];
        Summary *summary = &summaries[stream->file];
        guint size = !summary->is_suspect ? G_MAXUINT : file->n_prose == 0 ? file->n_lines : 0;

        if (pass != 1 && !may_be_copy (file, summary))
          continue;
        for (guint j = 0; j < stream->facts->len; j++)
          {
            ElectorFact *fact = elector_log_stream_get_fact (stream, j);
            gpointer largest = NULL;
            gboolean is_known;

            if (!elector_fact_is (fact, ELECTOR_FACTS_ACTIVITY) || !elector_fact_is_timed (fact))
              continue;
            is_known = g_hash_table_lookup_extended (originals, fact, NULL, &largest);
            if (pass == 0 || (pass == 1 && is_known && size > GPOINTER_TO_UINT (largest)))
              g_hash_table_insert (originals, fact, GUINT_TO_POINTER (pass == 0 ? 0 : size));
            else if (pass == 2 && GPOINTER_TO_UINT (largest) <= size)
              summary->has_own_line = TRUE;
          }
      }
}

/* Sets the status of notes, if there is a log beside them. A text that is passed alone is always read. */
void
elector_files_mark_notes (ElectorLogContents *contents)
{
  g_autofree Summary *summaries = g_new0 (Summary, contents->files->len);
  g_autoptr (GPtrArray) notes = g_ptr_array_new ();
  gboolean has_log = FALSE;

  if (contents->files->len < 2)
    return;
  for (guint i = 0; i < contents->streams->len; i++)
    {
      const ElectorLogStream *stream = contents->streams->pdata[i];
      const ElectorLogSourceFile *file = contents->files->pdata[stream->file];

      summaries[stream->file].is_suspect = !file->is_forced && !has_log_name (file);
      if (summaries[stream->file].is_suspect)
        summarize (stream, &summaries[stream->file]);
    }
  find_own_lines (contents, summaries);
  for (guint i = 0; i < contents->files->len; i++)
    {
      ElectorLogSourceFile *file = contents->files->pdata[i];
      const Summary *summary = &summaries[i];

      if (file->status != ELECTOR_FILE_USED)
        continue;
      if (summary->is_suspect
          && (reads_like_notes (file, summary) || (may_be_copy (file, summary) && !summary->has_own_line)))
        g_ptr_array_add (notes, file);
      else
        has_log = TRUE;
    }
  for (guint i = 0; has_log && i < notes->len; i++)
    ((ElectorLogSourceFile *) notes->pdata[i])->status = ELECTOR_FILE_NOTES;
}
