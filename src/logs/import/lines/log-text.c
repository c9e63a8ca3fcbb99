/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-text.h"

#include "logs/import/lines/log-splitter.h"

#include <glib/gi18n-lib.h>

/* Bytes that decide the encoding. */
#define SAMPLE_SIZE 4096

/* A file is binary if more than one in this many bytes is a control character. In random data it is one in ten. */
#define CONTROL_SHARE 25

/* Skips the hole that copytruncate leaves at the start of a file, in pairs so that UTF-16 stays aligned. */
static ElectorSpan
skip_hole (ElectorLogSource *source)
{
  for (;;)
    {
      ElectorSpan block = elector_log_source_peek (source);

      if (elector_span_length (block) < 2 || block.start[0] != '\0' || block.start[1] != '\0')
        return block;
      if (memcmp (block.start, block.start + 1, elector_span_length (block) - 1) == 0)
        block.start = block.end;
      while (elector_span_length (block) >= 2 && block.start[0] == '\0' && block.start[1] == '\0')
        block.start += 2;
      source->pending = block;
    }
}

/* Consumes a byte order mark. Returns the name of the encoding, or NULL for UTF-8. */
static const char *
detect_encoding (ElectorSpan *head)
{
  gsize n_units = MIN (elector_span_length (*head), SAMPLE_SIZE) / 2;
  gsize n_little = 0;
  gsize n_big = 0;

  if (elector_span_skip (head, "\xEF\xBB\xBF"))
    return NULL;
  if (elector_span_skip (head, "\xFF\xFE"))
    return "UTF-16LE";
  if (elector_span_skip (head, "\xFE\xFF"))
    return "UTF-16BE";
  for (gsize i = 0; i < n_units; i++)
    {
      char first = head->start[2 * i];
      char second = head->start[2 * i + 1];

      n_little += second == '\0' && g_ascii_isprint (first);
      n_big += first == '\0' && g_ascii_isprint (second);
    }
  if (n_units < 2 || MAX (n_little, n_big) <= n_units / 2)
    return NULL;
  return n_little > n_big ? "UTF-16LE" : "UTF-16BE";
}

/* A run of NUL bytes counts as one control character, because crashes leave such runs in logs. */
static gboolean
is_binary (ElectorSpan head)
{
  gsize n_bytes = 0;
  gsize n_controls = 0;

  for (const char *byte = head.start; byte < head.end && n_bytes < SAMPLE_SIZE; byte++)
    if (*byte != '\0' || byte == head.start || byte[-1] != '\0')
      {
        n_bytes++;
        n_controls += (guchar) *byte < ' ' && !g_ascii_isspace (*byte) && *byte != '\033';
      }
  return n_controls > 2 && n_controls > n_bytes / CONTROL_SHARE;
}

/* Converts and removes as much of input as forms whole characters. */
static void
convert (GIConv converter, GString *input, ElectorLogSplitter *splitter)
{
  gsize room = 2 * input->len;
  g_autofree char *output = g_malloc (room + 1);
  char *from = input->str;
  char *to = output;
  gsize left = input->len;

  while (g_iconv (converter, &from, &left, &to, &room) == (gsize) -1 && left >= 4)
    {
      /* An unpaired surrogate. */
      to = g_stpcpy (to, "\xEF\xBF\xBD");
      room -= 3;
      from += 2;
      left -= 2;
    }
  elector_log_splitter_feed (splitter, (ElectorSpan) { output, to });
  g_string_erase (input, 0, from - input->str);
}

static void
read_blocks (ElectorLogSource *source, const char *encoding, ElectorLogSplitter *splitter)
{
  GIConv converter = encoding != NULL ? g_iconv_open ("UTF-8", encoding) : NULL;
  g_autoptr (GString) input = g_string_new (NULL);

  if ((gintptr) converter == -1)
    {
      elector_log_job_note_unreadable (source->job, source->name, encoding);
      return;
    }
  for (ElectorSpan block = elector_log_source_next (source); !elector_span_is_empty (block);
       block = elector_log_source_next (source))
    if (converter == NULL)
      elector_log_splitter_feed (splitter, block);
    else
      {
        elector_span_append_to (block, input);
        convert (converter, input, splitter);
      }
  if (converter != NULL)
    g_iconv_close (converter);
}

void
elector_log_text_read (ElectorLogSource *source)
{
  ElectorLogJob *job = source->job;
  ElectorLogSplitter splitter;

  if (elector_span_has_prefix (skip_hole (source), "LPKSHHRH"))
    {
      elector_log_job_note (job, _ ("%s: skipped a binary journal; export it with “journalctl --file”"), source->name);
      return;
    }

  const char *encoding = detect_encoding (&source->pending);

  if (encoding == NULL && is_binary (source->pending))
    {
      elector_log_job_note (job, _ ("%s: skipped because it is not a text file"), source->name);
      return;
    }
  if (job->visitor->begin_file != NULL)
    job->visitor->begin_file (source->name, job->data);
  elector_log_splitter_init (&splitter, job, source->name);
  read_blocks (source, encoding, &splitter);
  elector_log_splitter_finish (&splitter);
  if (job->visitor->end_file != NULL)
    job->visitor->end_file (job->data);
}
