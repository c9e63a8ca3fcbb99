/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/fact-reader.h"

#include "base/error.h"
#include "logs/import/error-kinds.h"
#include "logs/import/file-selection.h"
#include "logs/import/host-lines.h"
#include "logs/import/lines/log-entry.h"
#include "logs/import/lines/log-heading.h"
#include "logs/import/lines/log-prefix-guess.h"
#include "logs/import/literal-set.h"
#include "logs/import/log-match.h"
#include "logs/import/note-files.h"
#include "logs/import/origins.h"
#include "logs/import/other-lines.h"
#include "trace/elector-trace.h"

#include <glib/gi18n-lib.h>
#include <stdlib.h>
#include <string.h>

/* How many lines at the end of a file are searched for a timestamp. */
#define TAIL_LINES 4

/* How many lines at the beginning of a file are searched for a routine one. */
#define ROUTINE_LINES 2000

/* In so many bytes at the beginning of a line without a timestamp, the name of its writer is searched. */
#define FIRST_WORDS_LENGTH 80

/* So many units may be stopping at once, before the oldest is forgotten. */
#define PENDING_STOPS_MAX 64

/* systemd logs that a stop is complete within this time of the unit's end. An error gets less benefit of the doubt. */
#define STOPPED_DELAY (100 * ELECTOR_MSEC)
#define STOPPED_DELAY_AFTER_ERROR (10 * ELECTOR_MSEC)

/* A warning that repeats one of the last few facts within a second is only counted. */
#define REPEAT_WINDOW 6
#define REPEATING_KINDS \
  (ELECTOR_FACT_BIT (SILENT) | ELECTOR_FACT_BIT (NO_LEADER) | ELECTOR_FACT_BIT (RENEWAL_FAILED) \
   | ELECTOR_FACT_BIT (LATE_HEARTBEAT) | ELECTOR_FACT_BIT (CLOCK) | ELECTOR_FACT_BIT (ERROR))

/* The other lines around these facts are read. Some systems log who leads every few seconds. */
#define EVENT_KINDS (ELECTOR_FACTS_ACTIVITY & ~(REPEATING_KINDS | ELECTOR_FACT_BIT (LEADER)))

/* In a long log, a line with one of these words is read even if other lines share its second. */
static const char *const error_words[] = { "ERROR", "FATAL",     "PANIC",       "error",      "fatal",
                                           "panic", "Exception", "\"s\":\"E\"", "\"s\":\"F\"" };

/* A line with a pattern's literal of at least this length looks like one of that system. */
#define TELLING_LENGTH 20

/* Compiling an expression to machine code costs about as much as so many attempts to match without it. */
#define OPTIMIZE_AFTER 8

/* What a literal of the literal set stands for. */
typedef struct
{
  guint system;
  const ElectorPattern *pattern; /* NULL: one of the system's "Lines" */
  guint8 number;                 /* for ElectorFact.pattern */
  gboolean is_by_message;        /* the literal is the pattern's message */
  guint n_attempts;
  GRegex *optimized; /* the pattern's expression, once it has been tried often; or NULL */
} Candidate;

/* A stream while its file is being read. */
typedef struct
{
  ElectorLogStream *stream;
  guint32 term;        /* the last that a line named */
  guint16 node;        /* likewise */
  guint n_voters;      /* in the last list */
  ElectorTime tick;    /* the last that a line stated, or 0 */
  GHashTable *peers;   /* that MEMBER facts have named */
  guint program;       /* the hash of the process that a wrapper names in its specific lines, or 0 */
  gboolean has_writer; /* It has had such a line. */
  guint pid, own_pid;  /* of the process that wrote its last such line, or 0 */
  GArray *host_facts;  /* They join the others at the end of the file, so that none comes between two of those. */
} OpenStream;

/* A line that yields no fact, while its file is being read. Hashes keep unrelated names out of the identifiers. */
typedef struct
{
  ElectorFact fact;
  guint origin;
  guint program;
} OtherLine;

/* A host's line that a later one may refer to. */
typedef struct
{
  ElectorFact fact;
  ElectorHostLine line;
  guint origin;
  guint first_copy; /* its copies for the systems are these of the host_lines */
  guint n_copies;
  gboolean has_timed_out; /* it is a stop, and a timeout has named its unit */
} RecentLine;

typedef struct
{
  ElectorLogContents *contents;
  GPtrArray *systems;
  ElectorLiteralSet *literals;
  GArray *candidates; /* of Candidate, by literal */
  const ElectorReadOptions *options;
  ElectorLogEntry entry;
  GString *restored;             /* the text of the entry, with the id that it has lost */
  const ElectorProduct *product; /* that the current record identifies, or NULL */
  ElectorLineSampler *sampler;
  gboolean has_event;    /* the current record yielded one of EVENT_KINDS */
  gboolean is_stray;     /* it continues a line that yielded no fact */
  guint32 line;          /* the number of the last line that is not empty */
  guint32 previous_line; /* and of the one before that */
  gboolean is_unread;    /* its pattern has the flag of that name */
  GArray *stops;         /* of RecentLine: the pending stops that have only a description */
  RecentLine last_end;   /* the host's last line that reported the end of a unit */
  guint n_facts;
  GError *error;     /* from the end of a file, where reading cannot be stopped */
  GHashTable *names; /* of the files that have been read */

  ElectorLogSourceFile *file; /* NULL while a file is skipped */
  GHashTable *open;           /* OpenStream by origin and system */
  GPtrArray *open_order;      /* the same, owned */
  GArray *other_lines;        /* of OtherLine */
  GString *heading;           /* the member that the last heading named; empty if there was none */
  gboolean has_guesses;       /* a line had a guessed origin */
  gboolean has_first_words;   /* a stream has the first words of its lines as its origin */
  ElectorFact head;
  GString *tail[TAIL_LINES];
  guint n_records;
  guint searches; /* that would have found all lines so far; headings without a timestamp do not count */
} Reader;

static void
free_open_stream (gpointer data)
{
  OpenStream *self = data;

  g_clear_pointer (&self->stream, elector_log_stream_free);
  g_hash_table_unref (self->peers);
  g_array_unref (self->host_facts);
  g_free (self);
}

static guint16
get_file_index (const Reader *self)
{
  return (guint16) (self->contents->files->len - 1);
}

/* Returns a fact that has nothing but a time and a place in the current file. */
static ElectorFact
stamp_fact (Reader *self, const ElectorLogTime *time, guint32 line)
{
  ElectorFact fact = { .line = line, .count = 1, .file = get_file_index (self) };

  if (time->detail == ELECTOR_LOG_TIME_NONE)
    return fact;
  fact.time = time->usec;
  fact.stamp = ELECTOR_STAMP_TIME;
  if (time->detail >= ELECTOR_LOG_TIME_NO_YEAR)
    fact.stamp |= ELECTOR_STAMP_DATE;
  if (time->detail == ELECTOR_LOG_TIME_COMPLETE)
    fact.stamp |= ELECTOR_STAMP_YEAR;
  if (time->resolution >= ELECTOR_SEC)
    fact.stamp |= ELECTOR_STAMP_COARSE;
  if (time->has_zone)
    {
      fact.stamp |= ELECTOR_STAMP_ZONE;
      if (!self->file->has_offset)
        self->file->offset = time->offset;
      self->file->has_offset = TRUE;
    }
  return fact;
}

/* Like stamp_fact(), with the time of a recent record: 1 is the current one, 2 the one before it, and so on. */
static ElectorFact
stamp_recent (Reader *self, guint age, guint32 line)
{
  const GString *text = self->tail[(self->n_records + TAIL_LINES - age) % TAIL_LINES];
  const ElectorLogRecord record = {
    .raw = text->str, .raw_length = text->len, .content = text->str, .content_length = text->len
  };
  ElectorLogEntry entry;
  ElectorFact fact;

  elector_log_entry_init (&entry);
  elector_log_entry_parse (&entry, &record);
  fact = stamp_fact (self, &entry.time, line);
  elector_log_entry_clear (&entry);
  return fact;
}

static guint
hash_name (const char *name)
{
  return name != NULL && *name != '\0' ? g_str_hash (name) << 1 | 1 : 0;
}

/* Parses a record into self->entry. Without a wrapper that names its origin, a line belongs to the last heading. */
static void
parse_record (Reader *self, const ElectorLogRecord *record)
{
  ElectorLogEntry *entry = &self->entry;

  elector_log_entry_parse (entry, record);
  self->has_guesses = self->has_guesses || entry->is_origin_guessed;
  if (entry->is_origin_guessed && (self->heading->len > 0 || self->open_order->len > ELECTOR_LOG_MAX_GUESSED_ORIGINS))
    {
      g_string_truncate (entry->origin, 0);
      entry->is_origin_guessed = FALSE;
    }
  if (entry->origin->len == 0 && self->heading->len > 0)
    g_string_assign (entry->origin, self->heading->str);
}

/* --- Facts --- */

/* Where the prefix of a line without a timestamp ends cannot be told, but one of its first words may be a name that
 * other lines have in theirs. A banner comes before the first of those. */
static gboolean
take_first_words (Reader *self)
{
  ElectorLogEntry *entry = &self->entry;
  gboolean is_banner = !elector_fact_is_timed (&self->head) && self->n_records <= ELECTOR_LOG_SAMPLE_SIZE;

  if (entry->origin->len > 0 || entry->time.detail != ELECTOR_LOG_TIME_NONE || !(self->has_guesses || is_banner)
      || self->open_order->len > ELECTOR_LOG_MAX_GUESSED_ORIGINS)
    return FALSE;
  elector_log_prefix_append_names (elector_span (entry->text->str, MIN (entry->text->len, FIRST_WORDS_LENGTH)),
                                   entry->origin);
  self->has_first_words = self->has_first_words || entry->origin->len > 0;
  return entry->origin->len > 0;
}

static OpenStream *
open_stream (Reader *self, guint system)
{
  gboolean is_vague = take_first_words (self);
  guint16 origin = elector_log_identify_text (self->contents, self->entry.origin->str, self->entry.origin->len);
  gpointer key = GUINT_TO_POINTER (system << 16 | origin);
  OpenStream *open = g_hash_table_lookup (self->open, key);

  if (open != NULL)
    return open;
  open = g_new0 (OpenStream, 1);
  open->stream = elector_log_stream_new (self->systems->pdata[system], get_file_index (self),
                                         self->contents->identifiers->pdata[origin]);
  if (is_vague || self->entry.is_origin_guessed)
    open->stream->origin_kind = is_vague ? ELECTOR_ORIGIN_FIRST_WORDS : ELECTOR_ORIGIN_PREFIX_WORDS;
  open->peers = g_hash_table_new (NULL, NULL);
  open->host_facts = g_array_new (FALSE, FALSE, sizeof (ElectorFact));
  g_hash_table_insert (self->open, key, open);
  g_ptr_array_add (self->open_order, open);
  return open;
}

static void
append_fact (Reader *self, OpenStream *open, const ElectorFact *fact)
{
  g_array_append_vals (open->stream->facts, fact, 1);
  self->n_facts++;
}

/* Counts a fact in an earlier one that it repeats, and returns whether there was one. */
static gboolean
count_repetition (ElectorLogStream *stream, const ElectorFact *fact)
{
  guint n = stream->facts->len;

  if (!elector_fact_is (fact, REPEATING_KINDS) || !elector_fact_is_timed (fact))
    return FALSE;
  for (guint i = n; i > 0 && i + REPEAT_WINDOW > n; i--)
    {
      ElectorFact *earlier = elector_log_stream_get_fact (stream, i - 1);

      if (earlier->kind == ELECTOR_FACT_MONITOR) /* It belongs to the line before it. */
        continue;
      if (!elector_fact_is (earlier, REPEATING_KINDS) || earlier->time / ELECTOR_SEC != fact->time / ELECTOR_SEC)
        break;

      /* A line with an earlier time comes from a log that lists the newest line first, and must be kept for its time.
       */
      if (elector_fact_is_like (earlier, fact) && earlier->time <= fact->time && earlier->count < G_MAXUINT16)
        {
          earlier->count++;
          return TRUE;
        }
    }
  return FALSE;
}

/* Whether a fact of a kind that only describes the cluster adds anything to what the stream has. */
static gboolean
is_informative (OpenStream *open, const ElectorFact *fact)
{
  gboolean is_new_peer = fact->peer != 0 && g_hash_table_add (open->peers, GUINT_TO_POINTER (fact->peer));

  return is_new_peer || open->stream->facts->len == 0 || (fact->member != 0 && fact->member != open->node)
         || (fact->term != 0 && fact->term != open->term);
}

/* Adds an event. A line that lists several replicas gives one fact about each. */
static void
append_event (Reader *self, OpenStream *open, const ElectorLogMatch *match, const ElectorFact *event)
{
  g_autoptr (GArray) replicas =
      event->kind == ELECTOR_FACT_SYNCHRONOUS ? elector_log_match_list_replicas (match) : NULL;
  ElectorFact fact = *event;

  if (replicas != NULL && replicas->len == 0)
    fact.flags &= ~ELECTOR_FACT_IS_YES;
  if (replicas == NULL || replicas->len == 0)
    append_fact (self, open, &fact);
  for (guint i = 0; replicas != NULL && i < replicas->len; i++)
    {
      fact.peer = g_array_index (replicas, guint16, i);
      append_fact (self, open, &fact);
    }
}

/* Adds what a line says about another monitor, and about the quorum. fact has the time and the place of the line. */
static void
add_monitor_facts (Reader *self, OpenStream *open, const ElectorLogMatch *match, ElectorFact fact, guint event_flags)
{
  fact.kind = ELECTOR_FACT_MONITOR;
  fact.quorum = elector_log_match_get_number (match, ELECTOR_CAPTURE_QUORUM);
  if (fact.quorum != 0)
    append_fact (self, open, &fact);
  fact.previous = elector_log_match_get_identifier (match, ELECTOR_CAPTURE_MONITOR);
  fact.address = elector_log_match_get_identifier (match, ELECTOR_CAPTURE_MONITOR_ADDRESS);
  fact.flags =
      match->pattern->kind == ELECTOR_FACT_MONITOR ? ELECTOR_FACT_IS_YES : event_flags & ELECTOR_FACT_IS_ABSENT;
  if (fact.previous != 0 || match->pattern->kind == ELECTOR_FACT_MONITOR)
    append_fact (self, open, &fact);
}

/* Adds the facts for the groups that any pattern may have besides its event: names, settings, monitors and voters. */
static void
add_attributes (Reader *self, OpenStream *open, const ElectorLogMatch *match, const ElectorFact *event)
{
  static const ElectorCapture names[] = {
    [ELECTOR_NAME_DISPLAY] = ELECTOR_CAPTURE_NAME,
    [ELECTOR_NAME_ADDRESS] = ELECTOR_CAPTURE_ADDRESS,
    [ELECTOR_NAME_PORT] = ELECTOR_CAPTURE_PORT,
  };
  const ElectorFact blank = {
    .time = event->time, .stamp = event->stamp, .file = event->file, .line = event->line, .member = event->member
  };
  guint16 version = elector_log_match_get_identifier (match, ELECTOR_CAPTURE_VERSION);
  ElectorFact list = blank;
  ElectorFact of_group = blank; /* Each lock or monitored group has its own settings and monitors. */

  of_group.group = event->group;
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      ElectorFact fact = blank;

      fact.kind = ELECTOR_FACT_NAME;
      fact.previous = (guint16) i;
      fact.peer = elector_log_match_get_identifier (match, names[i]);
      if (fact.peer != 0)
        append_fact (self, open, &fact);
    }
  open->tick = elector_log_match_get_tick (match, open->tick);
  for (guint i = 0; i < ELECTOR_N_SETTINGS; i++)
    {
      ElectorFact fact = of_group;

      fact.kind = ELECTOR_FACT_SETTING;
      fact.previous = (guint16) i;
      if (elector_log_match_get_setting (match, (ElectorTimerSetting) i, open->tick, &fact.setting))
        append_fact (self, open, &fact);
    }
  add_monitor_facts (self, open, match, of_group, event->flags);
  if (version != 0)
    open->stream->version = self->contents->identifiers->pdata[version];
  if (self->product != NULL)
    open->stream->product = self->product;
  list.kind = ELECTOR_FACT_MEMBER;
  list.n_voters = elector_log_match_read_members (match, open->stream);
  if (list.n_voters != 0 && list.n_voters != open->n_voters)
    {
      open->n_voters = list.n_voters;
      append_fact (self, open, &list);
    }
}

/* Adds the flags and the reason of a continuation line, such as a Java exception, to the fact of the line before it.
 * Returns whether there is one. */
static gboolean
continue_fact (ElectorLogStream *stream, const ElectorFact *continuation, guint32 previous_line)
{
  ElectorFact *last = stream->facts->len > 0 ? elector_log_stream_get_fact (stream, stream->facts->len - 1) : NULL;

  if (last == NULL || last->line != previous_line)
    return FALSE;
  last->flags |= continuation->flags;
  if (continuation->reason != 0 && continuation->error >= last->error)
    {
      last->reason = continuation->reason;
      last->error = continuation->error;
    }
  return TRUE;
}

static gboolean
check_limits (const Reader *self, guint32 line, GError **error)
{
  if (self->n_facts > ELECTOR_LOG_MAX_FACTS)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("%s:%u: the logs have more than %u lines about leadership; pass a shorter period"),
                           self->file->name, line, ELECTOR_LOG_MAX_FACTS);
  if (self->contents->identifiers->len > ELECTOR_LOG_MAX_IDENTIFIERS)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s:%u: the logs have more than %u different names and ids"),
                           self->file->name, line, ELECTOR_LOG_MAX_IDENTIFIERS);
  return TRUE;
}

/* Adds the term that the writer had before a line, if the line names it. */
static void
add_own_term (Reader *self, OpenStream *open, const ElectorLogMatch *match, const ElectorFact *event)
{
  const ElectorFact fact = {
    .time = event->time,
    .stamp = event->stamp,
    .file = event->file,
    .line = event->line,
    .member = event->member,
    .term = elector_log_match_get_number (match, ELECTOR_CAPTURE_OWN_TERM),
  };

  if (fact.term != 0 && fact.term != open->term)
    append_fact (self, open, &fact);
}

static void
add_host_fact (Reader *self, OpenStream *open, ElectorFact fact, const ElectorHostLine *line)
{
  fact.flags = ELECTOR_FACT_IS_HOST;
  fact.host_line = self->contents->host_lines->len;
  g_array_append_vals (self->contents->host_lines, line, 1);
  g_array_append_val (open->host_facts, fact);
  self->n_facts++;
}

/* Notes when another process begins to write a stream. Its id is in the wrapper, or else in its own lines. */
static void
note_writer (Reader *self, OpenStream *open, const ElectorFact *event)
{
  const GRegex *regex = open->stream->system->process_id;
  gboolean is_relayed = elector_host_name_is_relay (self->entry.program->str);
  gboolean is_wrapped = self->entry.program->len > 0 && !is_relayed;
  ElectorHostLine line = { .event = ELECTOR_HOST_WRITER, .pid = is_relayed ? 0 : self->entry.pid };
  g_autoptr (GMatchInfo) info = NULL;

  if (regex != NULL && g_regex_match (regex, self->entry.text->str, 0, &info))
    {
      g_autofree char *digits = g_match_info_fetch (info, 1);

      line.own_pid = digits != NULL ? (guint) g_ascii_strtoull (digits, NULL, 10) : 0;
      line.pid = is_wrapped ? line.pid : line.own_pid;
    }
  if (open->has_writer
          ? (line.pid != 0 && line.pid != open->pid) || (line.own_pid != 0 && line.own_pid != open->own_pid)
          : is_wrapped || line.pid != 0)
    {
      line.name =
          is_wrapped ? g_string_chunk_insert_const (self->contents->host_names, self->entry.program->str) : NULL;
      add_host_fact (self, open,
                     (ElectorFact) { .time = event->time,
                                     .stamp = event->stamp,
                                     .file = event->file,
                                     .line = event->line,
                                     .member = event->member },
                     &line);
      open->pid = line.pid;
      open->own_pid = line.own_pid;
    }
  open->has_writer = TRUE;
}

static gboolean
add_match (Reader *self, const Candidate *candidate, const GMatchInfo *info, const ElectorLogRecord *record,
           GError **error)
{
  const ElectorLogMatch match = { .pattern = candidate->pattern, .info = info, .contents = self->contents };
  OpenStream *open = open_stream (self, candidate->system);
  ElectorFact fact = stamp_fact (self, &self->entry.time, record->number);

  /* The text of an exception follows the line that has its timestamp. A crash may come long after the last line. */
  if (!elector_fact_is_timed (&fact) && elector_fact_is_timed (&self->head)
      && candidate->pattern->kind != ELECTOR_FACT_DIED)
    fact = stamp_recent (self, 2, record->number);
  open->stream->is_specific |= !candidate->pattern->is_generic;
  open->stream->is_companion |= candidate->pattern->is_companion;
  open->stream->n_lines++;
  if (candidate->pattern->unsupported != NULL)
    {
      self->file->unsupported = candidate->pattern->unsupported;
      self->file->unsupported_system = open->stream->system;
    }
  if (!candidate->pattern->is_generic)
    open->program = hash_name (self->entry.program->str);
  elector_log_match_fill_fact (&match, &fact);
  fact.pattern = candidate->number;
  if (!candidate->pattern->is_generic && !candidate->pattern->is_companion)
    note_writer (self, open, &fact);
  if (candidate->pattern->continues)
    {
      if (!elector_log_match_store_reason (&match, &fact, error))
        return FALSE;
      self->is_stray = !continue_fact (open->stream, &fact, self->previous_line);
      return TRUE;
    }
  if (elector_fact_is (&fact, ELECTOR_FACT_BIT (NAME) | ELECTOR_FACT_BIT (SETTING) | ELECTOR_FACT_BIT (MONITOR)))
    fact.kind = ELECTOR_FACT_NONE; /* add_attributes() makes these */
  self->is_unread = elector_fact_has (&fact, ELECTOR_FACT_IS_UNREAD);
  add_own_term (self, open, &match, &fact);

  if (!elector_fact_is (&fact, ELECTOR_FACTS_ACTIVITY | ELECTOR_FACTS_REPLICATION)
      && !elector_fact_has (&fact, ELECTOR_FACT_IS_PRIMARY | ELECTOR_FACT_IS_EMPTY))
    {
      if (is_informative (open, &fact) || fact.proofs != 0)
        append_fact (self, open, &fact);
    }
  else if (!count_repetition (open->stream, &fact))
    {
      if (!elector_text_store_add (self->contents->texts, record->raw, record->raw_length, &fact.text, error)
          || !elector_log_match_store_reason (&match, &fact, error))
        return FALSE;
      self->has_event = self->has_event || elector_fact_is (&fact, EVENT_KINDS);
      append_event (self, open, &match, &fact);
    }
  add_attributes (self, open, &match, &fact);
  if (fact.member != 0)
    open->node = fact.member;
  if (fact.term != 0 && fact.kind != ELECTOR_FACT_LED)
    open->term = fact.term;
  return check_limits (self, record->number, error);
}

/* --- Lines of systemd and the kernel --- */

/* Gives a line to each system whose member it may be about. The logs of that member may come later. */
static void
share_host_line (Reader *self, ElectorFact fact, const ElectorHostLine *line)
{
  guint origin = GPOINTER_TO_UINT (g_hash_table_lookup (self->contents->numbers, self->entry.origin->str));

  for (guint i = 0; i < self->systems->len && !line->is_foreign; i++)
    {
      OpenStream *open = g_hash_table_lookup (self->open, GUINT_TO_POINTER (i << 16 | origin));
      const char *service = elector_log_system_find_service (self->systems->pdata[i], line->name);
      const char *group = service != NULL ? strchr (service, '=') : NULL;

      /* The kill of any unit may tell whose process the kernel has killed. */
      if (service == NULL && line->pid == 0
          && (open == NULL || !(open->stream->is_specific || line->event == ELECTOR_HOST_KILLED)))
        continue;
      open = open_stream (self, i);
      open->stream->has_host_lines = TRUE;
      fact.group = group != NULL ? elector_log_identify_text (self->contents, group + 1, strlen (group + 1)) : 0;
      add_host_fact (self, open, fact, line);
    }
}

static gboolean
has_same_manager (const RecentLine *one, const RecentLine *other)
{
  return one->origin == other->origin && one->line.is_user == other->line.is_user;
}

/* Replaces the description in a pending stop by the unit of another line. */
static void
rename_stop (Reader *self, RecentLine *stop, const ElectorHostLine *unit)
{
  ElectorHostLine line = stop->line;

  for (guint i = 0; i < stop->n_copies; i++)
    g_array_index (self->contents->host_lines, ElectorHostLine, stop->first_copy + i).event = ELECTOR_HOST_OTHER;
  line.name = unit->name;
  line.is_unit = TRUE;
  line.is_foreign = unit->is_foreign;
  stop->first_copy = self->contents->host_lines->len;
  share_host_line (self, stop->fact, &line);
  stop->n_copies = self->contents->host_lines->len - stop->first_copy;
}

/* Older versions of systemd name a unit that is told to stop only by its description, which may be any text. It is the
 * unit whose stop times out while no other is pending, or the one that ends in the instant in which the stop is
 * complete. A stop sends no SIGKILL before it has timed out, so a unit that was killed is another one. */
static void
name_pending_stop (Reader *self, const RecentLine *now)
{
  const RecentLine *end = &self->last_end;
  ElectorTime delay = end->line.event == ELECTOR_HOST_DIED ? STOPPED_DELAY_AFTER_ERROR : STOPPED_DELAY;
  RecentLine *stops = (RecentLine *) (gpointer) self->stops->data;
  guint n_found = 0;
  guint found = 0;

  for (guint i = 0; i < self->stops->len; i++)
    if (has_same_manager (&stops[i], now)
        && (now->line.is_unit ? !stops[i].has_timed_out : stops[i].line.name == now->line.name))
      {
        n_found++;
        found = i;
      }
  if (now->line.is_unit && n_found == 1)
    {
      rename_stop (self, &stops[found], &now->line);
      stops[found].has_timed_out = TRUE;
    }
  else if (!now->line.is_unit && n_found > 0)
    {
      if (end->line.is_unit && end->line.event != ELECTOR_HOST_KILLED && has_same_manager (end, now)
          && now->fact.time <= elector_fact_get_latest (&end->fact) + delay)
        rename_stop (self, &stops[found], &end->line);
      g_array_remove_index (self->stops, found);
    }
}

static gboolean
add_host_line (Reader *self, const ElectorHostLine *line, ElectorSpan reason, const ElectorLogRecord *record,
               GError **error)
{
  RecentLine own = { stamp_fact (self, &self->entry.time, record->number), *line, hash_name (self->entry.origin->str) };

  if (line->event == ELECTOR_HOST_OTHER)
    return TRUE;
  if (line->event == ELECTOR_HOST_STOP_FAILED || (line->event == ELECTOR_HOST_STOPPED && !line->is_unit))
    name_pending_stop (self, &own);
  if (line->event == ELECTOR_HOST_STOPPED || line->event == ELECTOR_HOST_STARTED)
    self->last_end = (RecentLine) { 0 };
  else if (line->is_unit && line->event >= ELECTOR_HOST_TERMINATED)
    self->last_end = own;
  if (!elector_text_store_add (self->contents->texts, record->raw, record->raw_length, &own.fact.text, error)
      || (!elector_span_is_empty (reason)
          && !elector_text_store_add (self->contents->texts, reason.start, elector_span_length (reason),
                                      &own.fact.reason, error)))
    return FALSE;
  own.fact.error = (guint8) (line->event == ELECTOR_HOST_OOM ? ELECTOR_ERROR_KIND_OUT_OF_MEMORY
                                                             : elector_error_classify (self->entry.text->str));
  own.first_copy = self->contents->host_lines->len;
  share_host_line (self, own.fact, line);
  own.n_copies = self->contents->host_lines->len - own.first_copy;
  if (line->event == ELECTOR_HOST_STOPPING && !line->is_unit)
    g_array_append_val (self->stops, own);
  if (self->stops->len > PENDING_STOPS_MAX)
    g_array_remove_index (self->stops, 0);
  return check_limits (self, record->number, error);
}

/* --- Records --- */

/* Keeps what is needed to tell which period the file covers, and how completely. */
static void
note_edges (Reader *self, const ElectorLogRecord *record)
{
  GString *last = self->tail[self->n_records++ % TAIL_LINES];

  if (self->n_records <= ELECTOR_LOG_SAMPLE_SIZE)
    {
      parse_record (self, record);
      elector_log_source_file_sample (self->file, record, self->entry.time.detail != ELECTOR_LOG_TIME_NONE);
      if (!elector_fact_is_timed (&self->head))
        self->head = stamp_fact (self, &self->entry.time, record->number);
    }
  if (!self->file->has_routine && self->n_records <= ROUTINE_LINES
      && memchr (record->content, ':', record->content_length) != NULL)
    {
      self->searches &= elector_line_match_searches (record->content, record->content_length);
      self->file->has_routine = self->searches == 0;
    }
  g_string_truncate (last, 0);
  g_string_append_len (last, record->content, (gssize) record->content_length);
  self->file->n_lines = record->number;
}

/* Headings count only if the first comes before the first fact. Otherwise the lines before it would seem to be those of
 * a further member. */
static gboolean
note_heading (Reader *self, const ElectorLogRecord *record, GError **error)
{
  g_autofree char *name = NULL;

  if (self->heading->len == 0 && self->open_order->len > 0)
    return TRUE;
  name = elector_log_heading_get_name (elector_span (record->content, record->content_length),
                                       elector_log_contents_get_programs (self->contents));
  if (name == NULL)
    return TRUE;
  if (!elector_line_sampler_flush (self->sampler, error))
    return FALSE;
  g_string_assign (self->heading, name);
  return TRUE;
}

static const GRegex *
get_regex (Candidate *candidate)
{
  GRegex *regex = candidate->pattern->regex;

  if (candidate->n_attempts <= OPTIMIZE_AFTER && candidate->n_attempts++ == OPTIMIZE_AFTER)
    candidate->optimized = g_regex_new (g_regex_get_pattern (regex), ELECTOR_PATTERN_FLAGS | G_REGEX_OPTIMIZE, 0, NULL);
  return candidate->optimized != NULL ? candidate->optimized : regex;
}

static void
clear_candidate (gpointer data)
{
  g_clear_pointer (&((Candidate *) data)->optimized, g_regex_unref);
}

/* Returns the text that a candidate's expression is matched against, or NULL if it does not apply to the line. */
static const char *
get_subject (Reader *self, const Candidate *candidate)
{
  const ElectorPattern *pattern = candidate->pattern;
  const char *text = self->entry.text->str;

  if (!candidate->is_by_message)
    return text;
  if (!self->entry.is_json || !g_str_has_prefix (text, pattern->message))
    return NULL;
  g_string_printf (self->restored, "%s %s", pattern->id, text);
  return self->restored->str;
}

/* A pattern that does nothing but identify a product also applies to a line that an earlier pattern has matched. */
static void
try_product (Reader *self, Candidate *candidate)
{
  const ElectorPattern *pattern = candidate->pattern;

  if (self->product == NULL && pattern != NULL && pattern->product != NULL && pattern->kind == ELECTOR_FACT_NONE
      && pattern->captures == 0 && g_regex_match (get_regex (candidate), self->entry.text->str, 0, NULL))
    self->product = pattern->product;
}

/* Tries the candidates of one system, which begin at found[*next], and advances *next past them. Returns the first
 * whose pattern matches, and its match; or NULL. */
static const Candidate *
try_system (Reader *self, const guint *found, guint n_found, guint *next, GMatchInfo **info)
{
  const Candidate *first = &g_array_index (self->candidates, Candidate, found[*next]), *matched = NULL;
  const ElectorLogSystem *system = self->systems->pdata[first->system];
  gboolean is_eligible = system->literals[0] == NULL || first->pattern == NULL;

  for (; *next < n_found; (*next)++)
    {
      Candidate *candidate = &g_array_index (self->candidates, Candidate, found[*next]);
      const char *subject;

      if (candidate->system != first->system)
        break;
      if (matched != NULL)
        try_product (self, candidate);
      if (matched != NULL || candidate->pattern == NULL || !is_eligible)
        continue;
      subject = get_subject (self, candidate);
      if (subject != NULL && g_regex_match (get_regex (candidate), subject, 0, info))
        {
          matched = candidate;
          self->product = candidate->pattern->product;
        }
      else
        g_clear_pointer (info, g_match_info_unref);
      if (self->file->resembled == NULL && !candidate->pattern->is_generic
          && strlen (candidate->is_by_message ? candidate->pattern->message : candidate->pattern->literal)
                 >= TELLING_LENGTH)
        self->file->resembled = system;
    }
  return matched;
}

/* Whether a line that nothing matched is about the elections of a system that the file has shown before. */
static gboolean
should_be_understood (const Reader *self)
{
  for (guint i = 0; i < MIN (self->open_order->len, self->systems->len); i++)
    {
      const OpenStream *open = self->open_order->pdata[i];
      const GRegex *topic = open->stream->system->topic;

      if (open->stream->is_specific && topic != NULL && g_regex_match (topic, self->entry.text->str, 0, NULL))
        return TRUE;
    }
  return FALSE;
}

/* Whether a line can tell at most which system wrote the file, and that is known. Such lines are not even parsed. */
static gboolean
is_redundant (const Reader *self, const guint *found, guint n_found)
{
  const OpenStream *open = self->open_order->len > 0 ? self->open_order->pdata[0] : NULL;

  for (guint i = 0; i < n_found; i++)
    {
      const Candidate *candidate = &g_array_index (self->candidates, Candidate, found[i]);
      const ElectorPattern *pattern = candidate->pattern;

      if (pattern == NULL || pattern->kind != ELECTOR_FACT_NONE || pattern->captures != 0 || pattern->proofs != 0
          || pattern->product != NULL || pattern->unsupported != NULL || open == NULL || !open->stream->is_specific
          || open->stream->system != self->systems->pdata[candidate->system])
        return FALSE;
    }
  return TRUE;
}

/* Keeps a line that the sampler has chosen, unless it tells nothing. */
static gboolean
read_other_line (const ElectorLogRecord *record, ElectorOtherLineHint hint, gpointer data, GError **error)
{
  Reader *self = data;
  OtherLine line;

  if (self->other_lines->len == ELECTOR_LOG_MAX_OTHER_LINES)
    return TRUE;
  parse_record (self, record);
  line.fact = stamp_fact (self, &self->entry.time, record->number);
  line.origin = hash_name (self->entry.origin->str);
  line.program = hash_name (self->entry.program->str);
  if (hint == ELECTOR_OTHER_LINE_UNREAD)
    line.fact.flags = ELECTOR_FACT_IS_UNREAD | ELECTOR_FACT_IS_WON;
  else if (hint != ELECTOR_OTHER_LINE_IGNORED && should_be_understood (self))
    line.fact.flags = ELECTOR_FACT_IS_UNREAD;
  if (hint != ELECTOR_OTHER_LINE_IGNORED && elector_line_mentions_shutdown (self->entry.text->str))
    line.fact.flags |= ELECTOR_FACT_IS_STOPPING;
  if (hint != ELECTOR_OTHER_LINE_IGNORED && elector_error_is_reported (record->content, record->content_length))
    {
      line.fact.kind = ELECTOR_FACT_ERROR;
      line.fact.error = (guint8) elector_error_classify (self->entry.text->str);
    }
  if (!elector_fact_is_timed (&line.fact) && line.fact.kind == ELECTOR_FACT_NONE && line.fact.flags == 0)
    return TRUE;
  if (!elector_text_store_add (self->contents->texts, record->raw, record->raw_length, &line.fact.text, error))
    return FALSE;
  if (line.fact.error != ELECTOR_ERROR_KIND_NONE)
    {
      const char *reason = self->entry.text->str;
      gsize length = self->entry.text->len;

      elector_error_find_text (reason, &reason, &length);
      if (!elector_text_store_add (self->contents->texts, reason, length, &line.fact.reason, error))
        return FALSE;
    }
  g_array_append_val (self->other_lines, line);
  return TRUE;
}

static gboolean
read_record (const ElectorLogRecord *record, gpointer data, GError **error)
{
  Reader *self = data;
  ElectorOtherLineHint hint = ELECTOR_OTHER_LINE_PLAIN;
  gboolean is_understood = FALSE, is_activity = FALSE, may_be_host = FALSE;
  ElectorHostLine host_line;
  ElectorSpan reason = { 0 };
  const guint *found;
  guint n_found, searches;

  if (self->file == NULL)
    return TRUE;
  if (!note_heading (self, record, error))
    return FALSE;
  searches = self->searches;
  note_edges (self, record);
  if (record->content_length > 0)
    {
      self->previous_line = self->line;
      self->line = record->number;
    }
  found = elector_literal_set_search (self->literals, record->content, record->content_length, &n_found);
  for (; n_found > 0 && found[n_found - 1] >= self->candidates->len; n_found--)
    if (found[n_found - 1] < self->candidates->len + G_N_ELEMENTS (error_words))
      hint = ELECTOR_OTHER_LINE_SUSPECT;
    else
      may_be_host = TRUE;
  if (!may_be_host && is_redundant (self, found, n_found))
    return elector_line_sampler_offer (self->sampler, record, n_found > 0 ? ELECTOR_OTHER_LINE_IGNORED : hint, error);

  self->has_event = self->is_unread = self->is_stray = FALSE;
  parse_record (self, record);
  for (guint next = 0; next < n_found;)
    {
      g_autoptr (GMatchInfo) info = NULL;
      const Candidate *candidate = try_system (self, found, n_found, &next, &info);

      if (candidate == NULL)
        continue;
      if (!add_match (self, candidate, info, record, error))
        return FALSE;
      is_understood = TRUE;
      is_activity = is_activity || candidate->pattern->kind >= ELECTOR_FACT_START;
      if (!candidate->pattern->is_generic)
        break;
    }
  if (may_be_host && !is_activity
      && elector_host_line_parse (&host_line, &self->entry, self->contents->host_names, &reason))
    {
      /* The line says nothing about which period the member's log covers, or how completely. */
      self->n_records--;
      self->searches = searches;
      self->file->has_routine = searches == 0;
      self->head = self->head.line != record->number ? self->head : (ElectorFact) { 0 };
      return add_host_line (self, &host_line, reason, record, error);
    }
  if (!is_understood && should_be_understood (self))
    self->file->n_unknown++;
  if (self->is_unread)
    return elector_line_sampler_offer (self->sampler, record, ELECTOR_OTHER_LINE_UNREAD, error)
           && elector_line_sampler_flush (self->sampler, error);
  if (self->is_stray)
    return elector_line_sampler_offer (self->sampler, record, ELECTOR_OTHER_LINE_SUSPECT, error);
  if (!is_activity)
    return elector_line_sampler_offer (self->sampler, record, is_understood ? ELECTOR_OTHER_LINE_IGNORED : hint, error);
  return !self->has_event || elector_line_sampler_flush (self->sampler, error);
}

/* --- Files --- */

static void
begin_file (const char *name, gpointer data)
{
  Reader *self = data;

  self->file = NULL;
  if (!g_hash_table_add (self->names, g_strdup (name)) || self->contents->files->len == G_MAXUINT16)
    return;
  self->file = g_new0 (ElectorLogSourceFile, 1);
  self->file->name = g_utf8_make_valid (name, -1);
  self->file->status = ELECTOR_FILE_QUIET;
  self->file->is_forced = elector_file_patterns_match (self->options->included, self->file->name);
  g_ptr_array_add (self->contents->files, self->file);
  if (!self->file->is_forced && elector_file_patterns_match (self->options->excluded, self->file->name))
    {
      self->file->status = ELECTOR_FILE_EXCLUDED;
      self->file = NULL;
    }
  g_string_truncate (self->heading, 0);
  self->has_guesses = self->has_first_words = FALSE;
  self->head = (ElectorFact) { 0 };
  self->n_records = 0;
  self->last_end = (RecentLine) { 0 };
  g_array_set_size (self->stops, 0);
  self->searches = ~0u;
  elector_line_sampler_reset (self->sampler);
}

static ElectorFact
stamp_last_line (Reader *self)
{
  ElectorFact fact = { 0 };

  for (guint i = 1; i <= MIN (self->n_records, TAIL_LINES) && !elector_fact_is_timed (&fact); i++)
    fact = stamp_recent (self, i, self->file->n_lines);
  return fact;
}

/* Whether a stream has more than lines that other programs could have written, or may be joined with one that has. */
static gboolean
is_worth_keeping (const Reader *self, const ElectorLogStream *stream)
{
  return stream->has_host_lines
         || (stream->facts->len > 0
             && (stream->is_specific || stream->is_companion || self->has_guesses || self->has_first_words));
}

/* Whether another system's stream has the same origin, and no process name tells their lines apart. */
static gboolean
shares_origin (const Reader *self, const OpenStream *open)
{
  guint origin = GPOINTER_TO_UINT (
      g_hash_table_lookup (self->contents->numbers, open->stream->origin != NULL ? open->stream->origin : ""));

  for (guint i = 0; i < self->systems->len; i++)
    {
      const OpenStream *other = g_hash_table_lookup (self->open, GUINT_TO_POINTER (i << 16 | origin));

      if (other != NULL && other != open && other->stream->is_specific && other->program == open->program)
        return TRUE;
    }
  return FALSE;
}

static int
compare_origins (gconstpointer a, gconstpointer b)
{
  const OtherLine *first = a, *second = b;

  return (first->origin > second->origin) - (first->origin < second->origin);
}

/* Passes on the other lines that have the origin of a stream. They are sorted by origin. */
static void
keep_other_lines (Reader *self, const OpenStream *open)
{
  g_autoptr (GArray) lines = g_array_new (FALSE, FALSE, sizeof (ElectorFact));
  const OtherLine *all = (const OtherLine *) (gconstpointer) self->other_lines->data;
  guint origin = hash_name (open->stream->origin), n = self->other_lines->len;
  gboolean is_shared = shares_origin (self, open);

  for (guint i = ELECTOR_BISECT (j, 0, n, all[j].origin < origin); i < n && all[i].origin == origin; i++)
    {
      ElectorFact fact = all[i].fact;

      if (is_shared || all[i].program != open->program)
        fact.flags = ELECTOR_FACT_IS_FOREIGN | (fact.flags & ELECTOR_FACT_IS_STOPPING);
      if (fact.kind == ELECTOR_FACT_ERROR || fact.flags != ELECTOR_FACT_IS_FOREIGN)
        g_array_append_val (lines, fact);
    }
  elector_other_lines_anchor (self->contents, open->stream, lines);
}

static int
compare_lines (gconstpointer a, gconstpointer b)
{
  const ElectorFact *first = a, *second = b;

  return (first->line > second->line) - (first->line < second->line);
}

static void
end_file (gpointer data)
{
  Reader *self = data;
  ElectorFact tail;

  if (self->file == NULL)
    return;
  if (self->error == NULL)
    elector_line_sampler_flush (self->sampler, &self->error);
  g_array_sort (self->other_lines, compare_origins);
  self->file->tail = tail = stamp_last_line (self);
  for (guint i = 0; i < self->open_order->len; i++)
    {
      OpenStream *open = self->open_order->pdata[i];

      if (!is_worth_keeping (self, open->stream))
        continue;
      open->stream->edges[0] = self->head;
      open->stream->edges[1] = tail;
      keep_other_lines (self, open);
      if (open->host_facts->len == 0)
        continue;
      g_array_prepend_vals (open->stream->facts, open->host_facts->data, open->host_facts->len);
      g_array_sort (open->stream->facts, compare_lines);
    }
  for (guint i = 0; i < self->open_order->len; i++)
    {
      OpenStream *open = self->open_order->pdata[i];

      if (is_worth_keeping (self, open->stream))
        g_ptr_array_add (self->contents->streams, g_steal_pointer (&open->stream));
    }
  g_array_set_size (self->other_lines, 0);
  g_hash_table_remove_all (self->open);
  g_ptr_array_set_size (self->open_order, 0);
}

static void
add_note (const char *message, gpointer data)
{
  Reader *self = data;

  g_ptr_array_add (self->contents->notes, g_utf8_make_valid (message, -1));
}

static void
report_progress (double fraction, gpointer data)
{
  Reader *self = data;

  if (self->options->progress != NULL)
    self->options->progress (fraction, self->options->progress_data);
}

/* The literals are numbered by system, and within a system "Lines" come first and the patterns follow in order. The
 * error words and those of the host come last, and have no candidate. */
static void
index_literals (Reader *self)
{
  for (guint i = 0; i < self->systems->len; i++)
    {
      const ElectorLogSystem *system = self->systems->pdata[i];
      Candidate candidate = { .system = i };

      for (guint j = 0; system->literals[j] != NULL; j++)
        {
          elector_literal_set_add (self->literals, system->literals[j]);
          g_array_append_val (self->candidates, candidate);
        }
      for (guint j = 0; j < system->patterns->len; j++)
        {
          candidate.pattern = system->patterns->pdata[j];
          candidate.number = (guint8) (j % G_MAXUINT8 + 1);
          candidate.is_by_message = FALSE;
          elector_literal_set_add (self->literals, candidate.pattern->literal);
          g_array_append_val (self->candidates, candidate);
          if (candidate.pattern->message == NULL)
            continue;
          candidate.is_by_message = TRUE;
          elector_literal_set_add (self->literals, candidate.pattern->message);
          g_array_append_val (self->candidates, candidate);
        }
    }
  for (guint i = 0; i < G_N_ELEMENTS (error_words); i++)
    elector_literal_set_add (self->literals, error_words[i]);
  for (guint i = 0; elector_host_literals[i] != NULL; i++)
    elector_literal_set_add (self->literals, elector_host_literals[i]);
}

static void
list_programs (GPtrArray *systems, GPtrArray *programs, GPtrArray *companions)
{
  for (guint i = 0; i < systems->len; i++)
    {
      const ElectorLogSystem *system = systems->pdata[i];

      g_ptr_array_add (programs, system->id);
      for (guint j = 0; system->names[j] != NULL; j++)
        g_ptr_array_add (programs, system->names[j]);
      for (guint j = 0; system->companions[j] != NULL; j++)
        g_ptr_array_add (companions, system->companions[j]);
    }
  g_ptr_array_add (companions, NULL);
  g_ptr_array_extend (programs, companions, NULL, NULL);
}

/* Reads the inputs into contents. That no line is understood is not an error here. */
gboolean
elector_facts_read (ElectorLogContents *contents, GPtrArray *systems, const ElectorLogInput *inputs, guint n_inputs,
                    const ElectorReadOptions *options, GCancellable *cancellable, GError **error)
{
  static const ElectorLogVisitor visitor = {
    .begin_file = begin_file, .record = read_record, .end_file = end_file, .note = add_note, .progress = report_progress
  };
  g_autoptr (ElectorLiteralSet) literals = elector_literal_set_new ();
  g_autoptr (GArray) candidates = g_array_new (FALSE, FALSE, sizeof (Candidate));
  g_autoptr (GHashTable) names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) open = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) open_order = g_ptr_array_new_with_free_func (free_open_stream);
  g_autoptr (GArray) other_lines = g_array_new (FALSE, FALSE, sizeof (OtherLine));
  g_autoptr (GArray) stops = g_array_new (FALSE, FALSE, sizeof (RecentLine));
  g_autoptr (GString) heading = g_string_new (NULL);
  g_autoptr (GString) restored = g_string_new (NULL);
  g_autoptr (ElectorLineSampler) sampler = NULL;
  Reader reader = {
    .contents = contents,
    .systems = systems,
    .literals = literals,
    .candidates = candidates,
    .options = options,
    .heading = heading,
    .restored = restored,
    .names = names,
    .open = open,
    .open_order = open_order,
    .other_lines = other_lines,
    .stops = stops,
  };
  gboolean is_read;

  reader.sampler = sampler = elector_line_sampler_new (read_other_line, &reader);
  g_array_set_clear_func (candidates, clear_candidate);
  index_literals (&reader);
  list_programs (systems, contents->programs, contents->companions);
  elector_log_entry_init (&reader.entry);
  for (guint i = 0; i < TAIL_LINES; i++)
    reader.tail[i] = g_string_new (NULL);
  is_read = elector_log_read (inputs, n_inputs, &visitor, &reader, cancellable, error);
  for (guint i = 0; i < TAIL_LINES; i++)
    g_string_free (reader.tail[i], TRUE);
  elector_log_entry_clear (&reader.entry);
  if (is_read && reader.error != NULL)
    {
      g_propagate_error (error, reader.error);
      return FALSE;
    }
  g_clear_error (&reader.error);
  if (is_read)
    elector_files_select (contents);
  return is_read;
}
