/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/pace.h"

/* Seconds of playing time. They were found by watching: every new sentence can be read to its end, and the time from
 * the crash of a leader to the next one does not feel long. */
#define READ_BASE 0.35      /* to find the sentence */
#define READ_WORD 0.19      /* for each of its words */
#define READ_MIN 1.0
#define STILL_SHARE 0.4     /* of the reading time: first one reads, while time stands still, and then one watches */
#define FLIGHT_MIN 0.85     /* for the way of a message */
#define FLIGHT_MAX 1.0
#define FLIGHT_CROWD 0.02   /* more for each message above FLIGHT_FEW that flies at once */
#define FLIGHT_FEW 4
#define SILENCE_BASE 0.3    /* where nothing is to be seen ... */
#define SILENCE_SECOND 1.2  /* ... and more for each second of run time */
#define SILENCE_MAX 1.5
#define INSTANT 0.05        /* for less than INSTANT_MAX of run time in which nothing flies */
#define INSTANT_MAX (10 * ELECTOR_MSEC)
#define CALM_AFTER (10 * ELECTOR_SEC) /* without a beat: the cluster is healthy ... */
#define CALM_HEARTBEAT 1.0            /* ... and from one heartbeat to the next it takes so long */

/* The brief pace, in seconds of playing time. */
#define BRIEF_MAX 22.0
#define BRIEF_STILL 1.2 /* at each highlight, but at most half of the time */
#define BRIEF_SLOW 10.0 /* for a second of run time near a highlight; any other takes one */
#define BRIEF_ELECTION (350 * ELECTOR_MSEC) /* "near": before a new leader ... */
#define BRIEF_EFFECT (80 * ELECTOR_MSEC)    /* ... and after any highlight */

/* What is told again is known already: its share of the time, by how often it was told before. */
static const double repetition[] = { 1, 0.5, 0.28 };

/* The messages of a beat, while they fly. */
typedef struct
{
  ElectorTime begin;
  ElectorTime end;
  double rate; /* playing time for each second of run time */
} Flight;

double
elector_pace_get_reading_time (const char *sentence)
{
  return MAX (READ_MIN, READ_BASE + READ_WORD * elector_beat_count_words (sentence));
}

static double
get_share (GHashTable *told, const ElectorBeat *beat)
{
  guint n = GPOINTER_TO_UINT (g_hash_table_lookup (told, beat->text));

  g_hash_table_insert (told, (gpointer) beat->text, GUINT_TO_POINTER (n + 1));
  return repetition[MIN (n, G_N_ELEMENTS (repetition) - 1)];
}

/* Returns FALSE when the beat has no messages. */
static gboolean
find_flight (const ElectorBeat *beat, ElectorTrace *trace, double reading, double share, Flight *flight)
{
  double sum = 0, length;

  if (beat->messages == NULL)
    return FALSE;
  *flight = (Flight) { .begin = beat->time, .end = beat->time };
  for (guint i = 0; i < beat->messages->len; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, g_array_index (beat->messages, guint, i));

      flight->end = MAX (flight->end, record->time + record->b);
      sum += record->b;
    }
  length = MAX (reading * (1 - STILL_SHARE), FLIGHT_MIN)
           + FLIGHT_CROWD * MAX (0, (int) beat->messages->len - FLIGHT_FEW);
  flight->rate = share * MIN (length, FLIGHT_MAX) * beat->messages->len / MAX (sum, 1) * ELECTOR_SEC;
  return TRUE;
}

/* Seconds of playing time for a stretch in which no beat begins and no message of one is sent or arrives. */
static double
get_length (const GArray *flights, ElectorTime begin, ElectorTime end, double calm)
{
  double seconds = (double) (end - begin) / ELECTOR_SEC, rate = 0;

  for (guint i = flights->len; i > 0; i--)
    {
      const Flight *flight = &g_array_index (flights, Flight, i - 1);

      if (flight->begin <= begin && flight->end >= end)
        rate = MAX (rate, flight->rate);
    }
  if (rate > 0)
    return rate * seconds;
  if (end - begin < INSTANT_MAX)
    return INSTANT;
  return calm > 0 ? calm * seconds : MIN (SILENCE_BASE + SILENCE_SECOND * seconds, SILENCE_MAX);
}

static void
add_stretch (ElectorPace *self, ElectorTime begin, ElectorTime end, guint beat, double length)
{
  ElectorPaceStretch stretch = { begin, end, beat, elector_pace_get_length (self), length };

  if (length > 0)
    g_array_append_val (self->stretches, stretch);
}

/* From begin to end, cut where messages of a beat begin or end to fly. calm: playing time for each second in which
 * nothing flies; 0: silence is hurried through. */
static void
add_motion (ElectorPace *self, const GArray *flights, ElectorTime begin, ElectorTime end, guint beat, double calm)
{
  while (begin < end)
    {
      ElectorTime next = end;

      for (guint i = 0; i < flights->len; i++)
        {
          ElectorTime landed = g_array_index (flights, Flight, i).end;

          if (landed > begin)
            next = MIN (next, landed);
        }
      add_stretch (self, begin, next, beat, get_length (flights, begin, next, calm));
      begin = next;
    }
}

/* Playing time for each second in which a healthy cluster does nothing but send heartbeats. */
static double
get_calm (const ElectorConfig *config)
{
  int heartbeat = elector_protocol_find_parameter (config->protocol, "heartbeat");

  if (heartbeat < 0 || config->parameters[heartbeat].low <= 0)
    return 1;
  return CALM_HEARTBEAT * ELECTOR_SEC / (double) config->parameters[heartbeat].low;
}

/* Whether nothing new follows a key event up to end: only heartbeats, or attempts that fail like those before. A key
 * event is news when it begins. It may then recur forever, as when a ring skips a crashed node at every heartbeat. */
static gboolean
is_last_news (const ElectorBeats *beats, guint index, ElectorTime end)
{
  const ElectorBeat *beat = elector_beats_get (beats, index);
  guint n = elector_beats_get_length (beats);

  if (!elector_beat_repeats (beat))
    return index + 1 == n && end - beat->time > CALM_AFTER;
  for (guint i = index + 1; i < n; i++)
    if (elector_beats_get (beats, i)->crowns || elector_beat_repeats (elector_beats_get (beats, i))
        || elector_record_is_fault (elector_trace_get_record (elector_beats_get_trace (beats),
                                                              elector_beats_get (beats, i)->position)))
      return FALSE;
  return TRUE;
}

/* The pace of a run up to end. The beats are up to date. live: after its last beat the run is watched as it goes on,
 * and not hurried through. */
ElectorPace *
elector_pace_new (const ElectorBeats *beats, ElectorTime end, gboolean live)
{
  return elector_pace_new_with_actions (beats, end, live, NULL, 0);
}

/* actions are the times at which the user has acted, in order. What follows one is its effect, and no repetition. */
ElectorPace *
elector_pace_new_with_actions (const ElectorBeats *beats, ElectorTime end, gboolean live, const ElectorTime *actions,
                               guint n_actions)
{
  ElectorTrace *trace = elector_beats_get_trace (beats);
  const ElectorConfig *config = elector_trace_get_config (trace);
  ElectorPace *self = g_new0 (ElectorPace, 1);
  g_autoptr (GHashTable) told = g_hash_table_new (NULL, NULL);
  g_autoptr (GArray) flights = g_array_new (FALSE, FALSE, sizeof (Flight));
  guint n_beats = elector_beats_get_length (beats);

  self->stretches = g_array_new (FALSE, FALSE, sizeof (ElectorPaceStretch));
  /* Silence is hurried through only to reach a key event. A live run may never have one. */
  if (n_beats > 0)
    add_motion (self, flights, 0, MIN (end, elector_beats_get (beats, 0)->time), 0, 0);
  else
    add_motion (self, flights, 0, end, 0, live ? get_calm (config) : 0);
  for (guint i = 0; i < n_beats && elector_beats_get (beats, i)->time <= end; i++)
    {
      const ElectorBeat *beat = elector_beats_get (beats, i);
      ElectorTime next = i + 1 < n_beats ? MIN (end, elector_beats_get (beats, i + 1)->time) : end;
      double reading = elector_pace_get_reading_time (elector_beat_get_sentence (beat, config));
      double before = elector_pace_get_length (self), share, missing;
      guint still = self->stretches->len;
      Flight flight;

      for (; n_actions > 0 && *actions <= beat->time; n_actions--, actions++)
        g_hash_table_remove_all (told);
      share = get_share (told, beat);
      for (guint j = flights->len; j > 0; j--)
        if (g_array_index (flights, Flight, j - 1).end <= beat->time)
          g_array_remove_index_fast (flights, j - 1);
      if (find_flight (beat, trace, reading, share, &flight))
        g_array_append_val (flights, flight);
      add_stretch (self, beat->time, beat->time, i + 1, share * reading * STILL_SHARE);
      add_motion (self, flights, beat->time, next, i + 1,
                  live && is_last_news (beats, i, end) ? get_calm (config) : 0);
      /* Whoever reads slowly gets the time that is missing before anything moves. */
      missing = share * reading - (elector_pace_get_length (self) - before);
      for (guint j = still; j < self->stretches->len && missing > 0; j++)
        {
          ElectorPaceStretch *stretch = &g_array_index (self->stretches, ElectorPaceStretch, j);

          stretch->length += j == still ? missing : 0;
          stretch->start += j == still ? 0 : missing;
        }
    }
  return self;
}

static int
compare_highlights (gconstpointer a, gconstpointer b)
{
  const ElectorHighlight *one = a, *other = b;

  return (one->time > other->time) - (one->time < other->time);
}

/* A pace that stops only at the highlights, which it sorts, and takes at most BRIEF_MAX from begin to end. All
 * highlights lie in that period. */
ElectorPace *
elector_pace_new_brief (GArray *highlights, ElectorTime begin, ElectorTime end)
{
  ElectorPace *self = g_new0 (ElectorPace, 1);
  double still = 0, start = 0, still_scale, motion_scale;

  self->stretches = g_array_new (FALSE, FALSE, sizeof (ElectorPaceStretch));
  g_array_sort (highlights, compare_highlights);
  for (guint i = 0; i <= highlights->len; i++)
    {
      ElectorHighlight next = i < highlights->len ? g_array_index (highlights, ElectorHighlight, i)
                                                  : (ElectorHighlight) { end, FALSE };
      ElectorTime calm = MIN (begin + BRIEF_EFFECT, next.time);
      const ElectorTime cuts[] = { begin, calm, MAX (calm, next.time - (next.ends_election ? BRIEF_ELECTION : 0)), next.time };

      for (guint k = 0; k + 1 < G_N_ELEMENTS (cuts); k++)
        add_stretch (self, cuts[k], cuts[k + 1], 0,
                     (k == 1 ? 1 : BRIEF_SLOW) * (double) (cuts[k + 1] - cuts[k]) / ELECTOR_SEC);
      if (i < highlights->len && next.time > begin)
        {
          add_stretch (self, next.time, next.time, 0, BRIEF_STILL);
          still += BRIEF_STILL;
        }
      begin = next.time;
    }
  still_scale = BRIEF_MAX / MAX (2 * still, BRIEF_MAX);
  motion_scale = MIN (1, (BRIEF_MAX - still * still_scale) / MAX (elector_pace_get_length (self) - still, 1));
  for (guint i = 0; i < self->stretches->len; i++)
    {
      ElectorPaceStretch *stretch = &g_array_index (self->stretches, ElectorPaceStretch, i);

      stretch->start = start;
      stretch->length *= stretch->begin == stretch->end ? still_scale : motion_scale;
      start += stretch->length;
    }
  return self;
}

void
elector_pace_free (ElectorPace *self)
{
  g_array_unref (self->stretches);
  g_free (self);
}

double
elector_pace_get_length (const ElectorPace *self)
{
  const ElectorPaceStretch *last;

  if (self->stretches->len == 0)
    return 0;
  last = &g_array_index (self->stretches, ElectorPaceStretch, self->stretches->len - 1);
  return last->start + last->length;
}

/* What goes on at a playing time. NULL: the pace is empty. */
const ElectorPaceStretch *
elector_pace_find (const ElectorPace *self, double playing)
{
  guint i = self->stretches->len;

  while (i > 1 && g_array_index (self->stretches, ElectorPaceStretch, i - 1).start > playing)
    i--;
  return i > 0 ? &g_array_index (self->stretches, ElectorPaceStretch, i - 1) : NULL;
}

ElectorTime
elector_pace_get_run_time (const ElectorPace *self, double playing)
{
  const ElectorPaceStretch *stretch = elector_pace_find (self, playing);

  if (stretch == NULL)
    return 0;
  return stretch->begin + (ElectorTime) ((double) (stretch->end - stretch->begin)
                                         * CLAMP ((playing - stretch->start) / stretch->length, 0, 1));
}

double
elector_pace_get_start (const ElectorPace *self, guint beat)
{
  for (guint i = self->stretches->len; i > 0; i--)
    if (g_array_index (self->stretches, ElectorPaceStretch, i - 1).beat <= beat)
      return i < self->stretches->len ? g_array_index (self->stretches, ElectorPaceStretch, i).start
                                      : elector_pace_get_length (self);
  return 0;
}

/* When a time of the run is reached. Where time stands still, that is when it begins to. */
double
elector_pace_get_playing_time (const ElectorPace *self, ElectorTime time)
{
  /* The first that ends then or later; it is asked for each dot of a bar. */
  guint first = ELECTOR_BISECT (i, 0, self->stretches->len,
                                g_array_index (self->stretches, ElectorPaceStretch, i).end < time);
  const ElectorPaceStretch *stretch;

  if (first == self->stretches->len)
    return elector_pace_get_length (self);
  stretch = &g_array_index (self->stretches, ElectorPaceStretch, first);
  if (stretch->end == stretch->begin)
    return stretch->start;
  return stretch->start
         + stretch->length * (double) (time - stretch->begin) / (double) (stretch->end - stretch->begin);
}
