/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/slides.h"

#include "base/error.h"
#include "base/units.h"
#include "core/node-ids.h"
#include "core/node-text.h"
#include "export/paper-run.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define END_MARK "# Slides of the run up to "
#define EVENT_MARK "# Key event "
#define WORDING_MARK "# Checksum of the generated questions: "
#define CHECKSUM_DIGITS 8
#define UTF8_BOM "\xef\xbb\xbf"

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorKeyReader, elector_key_reader_clear)

static const struct
{
  const char *answer;
  const char *judge;
} questions[ELECTOR_N_SLIDE_QUESTIONS] = {
  [ELECTOR_SLIDE_ASKS_WINNER] = { "node", "winner" },
  [ELECTOR_SLIDE_ASKS_LEADERS] = { "number", "leaders" },
  [ELECTOR_SLIDE_ASKS_MESSAGES] = { "number", "election-messages" },
  [ELECTOR_SLIDE_ASKS_LOST_WRITE] = { "yes-no", "writes-lost > 0" },
};

static void
clear_items (ElectorSlides *self)
{
  for (guint i = 0; i < self->n_items; i++)
    {
      g_free (self->items[i].title);
      g_free (self->items[i].text);
    }
  g_clear_pointer (&self->items, g_free);
  g_clear_object (&self->run);
  self->n_items = 0;
}

void
elector_slides_free (ElectorSlides *self)
{
  clear_items (self);
  g_clear_pointer (&self->transcript, elector_transcript_free);
  g_clear_pointer (&self->loaded, g_bytes_unref);
  g_clear_object (&self->file);
  g_free (self->title);
  g_free (self->kept);
  g_free (self);
}

/* --- From a run --- */

/* A scenario orders the faults of one instant by their event counts, so these must not decrease. */
static void
append_fault (GArray *faults, ElectorFault fault)
{
  const ElectorFault *last = faults->len > 0 ? &g_array_index (faults, ElectorFault, faults->len - 1) : NULL;

  if (last != NULL && last->time == fault.time)
    fault.n_events = MAX (fault.n_events, last->n_events);
  g_array_append_val (faults, fault);
}

/* Lists the scenario's faults and the user's actions in the order in which they happened in a run.
 *
 * An action after the last event of an instant also follows what passed silently in it, such as the arrival of a
 * message at a paused node. A fault does the same if it waits for one more event than there is. */
static void
merge_faults (GArray *faults, ElectorRun *played)
{
  ElectorPlace end = { elector_run_get_time (played), ELECTOR_ALL_EVENTS };
  ElectorIntervention *last = elector_intervention_find_before (elector_run_get_last (played), &end);
  g_autoptr (ElectorRun) run = elector_run_new_planned (elector_run_get_scenario (played), last);
  const ElectorWorld *world = elector_run_get_world (run);
  guint n_given = 0, next = 0;
  const ElectorFault *given = elector_scenario_get_faults (elector_run_get_scenario (run), &n_given);

  for (guint i = 1; i <= elector_intervention_count (last); i++)
    {
      const ElectorIntervention *action = elector_intervention_find (last, i);
      ElectorFault fault = action->fault;
      ElectorWorld ahead = { 0 };
      gboolean is_last = FALSE;

      while (world->n_events < action->n_events && elector_run_step (run, fault.time))
        continue;
      elector_world_copy (&ahead, world);
      is_last = !elector_world_step (&ahead, fault.time);
      while (next < n_given && (given[next].time < fault.time || next < (is_last ? &ahead : world)->next_fault))
        append_fault (faults, given[next++]);
      elector_world_clear (&ahead);
      fault.n_events = action->n_events + (is_last ? 1 : 0);
      append_fault (faults, fault);
    }
  while (next < n_given)
    append_fault (faults, given[next++]);
}

/* A lesson's scenario must neither stop playback nor describe what the audience is to predict. */
static ElectorScenario *
make_scenario (ElectorRun *played)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, elector_run_get_scenario (played));
  elector_scenario_parts_drop_point (&parts);
  g_clear_pointer (&parts.description, g_free);
  g_clear_pointer (&parts.tag, g_free);
  parts.until = ELECTOR_NEVER;
  g_array_set_size (parts.faults, 0);
  merge_faults (parts.faults, played);
  return elector_scenario_new (&parts);
}

static gboolean
play (ElectorRun *run, ElectorTime end, GError **error)
{
  while (elector_run_step (run, end))
    if (!elector_trace_check_complete (elector_run_get_trace (run), error))
      return FALSE;
  elector_run_advance (run, end);
  return elector_run_get_error (run) == NULL
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("A run that stops with an error cannot become slides: %s"),
                            elector_run_get_error (run)->message);
}

/* A slide ends when the messages of its key event are half way, but not after the next slide, and before the next
 * fault. Its caption reports only what has happened by then. */
static gboolean
list_events (ElectorSlides *self, ElectorScenario *scenario, ElectorTime end, GError **error)
{
  ElectorTrace *trace = NULL;
  const ElectorBeats *beats = NULL;
  guint first = 0;

  self->run = elector_run_new (scenario);
  if (!play (self->run, end, error))
    return FALSE;
  trace = elector_run_get_trace (self->run);
  beats = elector_trace_get_beats (trace);
  self->n_items = 1 + elector_hand_out_find_beats (trace, 0, end, &first);
  self->items = g_new0 (ElectorSlide, self->n_items);
  self->items[0].caption = _ ("The run begins.");
  for (guint i = self->n_items - 1; i > 0; i--)
    {
      const ElectorBeat *beat = elector_beats_get (beats, first + i - 1);
      ElectorTime earliest = MAX (beat->time, 1); /* The events at 0 s play only once time passes. */
      ElectorTime time = MAX (earliest, MIN (MAX (beat->last_time, (beat->time + beat->until) / 2), end));
      gboolean is_fault = beat->step == 0 && !beat->crowns && beat->messages == NULL && beat->records->len > 0;
      ElectorBeat part;
      const ElectorBeat *past =
          elector_beats_get_until (beats, first + i - 1, elector_trace_find_time (trace, time), &part);

      self->items[i] =
          (ElectorSlide) { beat, elector_beat_get_sentence (past, elector_trace_get_config (trace)), time };
      end = MIN (end, is_fault ? beat->time - 1 : time);
    }
  if (self->n_items > 2 && self->items[1].beat->time == self->items[self->n_items - 1].beat->time)
    return elector_refuse (
        error, ELECTOR_ERROR_RANGE,
        _ ("All key events of this run happen in one instant, so slides cannot show them one by one."));
  return self->n_items > 1
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("This run has no key events yet. Crash a node, and let the run play."));
}

/* All values are written, so that the slides stay the same if a default changes. */
static char *
format_scenario (ElectorScenario *scenario, const char *title)
{
  g_autoptr (GKeyFile) keys = g_key_file_new ();
  g_autofree char *text = NULL;

  elector_scenario_write (scenario, keys, TRUE);
  g_key_file_set_integer (keys, "elector", "version", ELECTOR_SCENARIO_VERSION);
  g_key_file_set_string (keys, "elector", "title", title);
  text = g_key_file_to_data (keys, NULL, NULL);
  return g_strconcat (text, "\n[lesson]\n", NULL);
}

static gboolean
check_run (ElectorRun *run, ElectorTime end, GError **error)
{
  if (elector_run_is_recorded (run))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("Only a simulated run can become slides. Export this recording as a web page instead."));
  return end <= ELECTOR_MAX_DURATION
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("A run of more than an hour cannot become slides."));
}

ElectorSlides *
elector_slides_new (ElectorRun *run, ElectorTime end, GError **error)
{
  g_autoptr (ElectorSlides) self = g_new0 (ElectorSlides, 1);
  g_autoptr (ElectorRun) played = elector_run_new_planned (elector_run_get_scenario (run), elector_run_get_last (run));
  g_autoptr (ElectorScenario) scenario = NULL;

  end = MAX (end, 1);
  if (!check_run (run, end, error) || !play (played, end, error))
    return NULL;
  scenario = make_scenario (played);
  g_clear_object (&played);
  if (!list_events (self, scenario, end, error))
    return NULL;
  self->title = elector_paper_format_title (scenario);
  self->kept = format_scenario (scenario, self->title);
  for (guint i = 0, n = 0; i < self->n_items && n < ELECTOR_LESSON_STEPS_MAX; i++)
    {
      ElectorSlide *slide = &self->items[i];

      slide->is_chosen = i == 0 ? self->items[1].beat->time > 0
                                : i + 1 == self->n_items
                                      || elector_hand_out_is_decisive (elector_run_get_trace (self->run), slide->beat);
      n += slide->is_chosen ? 1 : 0;
    }
  return g_steal_pointer (&self);
}

/* --- The choice --- */

gboolean
elector_slides_choose (ElectorSlides *self, const GArray *numbers, GError **error)
{
  for (guint i = 0; i < self->n_items; i++)
    self->items[i].is_chosen = FALSE;
  for (guint i = 0; i < numbers->len; i++)
    {
      guint number = g_array_index (numbers, guint, i);

      if (number >= self->n_items)
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("There is no key event %u: this time span has %u."),
                               number, self->n_items - 1);
      self->items[number].is_chosen = TRUE;
    }
  return TRUE;
}

guint
elector_slides_count_before (const ElectorSlides *self, guint item)
{
  guint n = 0;

  for (guint i = 0; i < item; i++)
    n += self->items[i].is_chosen ? 1 : 0;
  return n;
}

gboolean
elector_slides_check_count (const ElectorSlides *self, GError **error)
{
  guint n = elector_slides_count_before (self, self->n_items);

  if (n == 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("Choose at least one key event."));
  return n <= ELECTOR_LESSON_STEPS_MAX
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%u slides are too many. Choose at most %d."), n,
                            ELECTOR_LESSON_STEPS_MAX);
}

/* The caption would give the answer to a question away. */
const char *
elector_slide_get_text (const ElectorSlide *self)
{
  if (self->text != NULL)
    return self->text;
  return self->question == ELECTOR_SLIDE_NO_QUESTION ? self->caption : "";
}

ElectorTime
elector_slides_get_start (const ElectorSlides *self, guint item)
{
  while (item-- > 0)
    if (self->items[item].is_chosen)
      return self->items[item].time;
  return 0;
}

/* --- Questions --- */

static void
read_state (const ElectorSlides *self, ElectorTime time, ElectorState *state)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  guint position = G_MAXUINT;

  elector_trace_seek (trace, state, &position, elector_trace_find_time (trace, time), time);
}

static guint
measure (const ElectorSlides *self, guint item)
{
  const ElectorSlide *slide = &self->items[item];
  ElectorTrace *trace = elector_run_get_trace (self->run);
  ElectorTime start = elector_slides_get_start (self, item);
  ElectorStretch stretch = { start > 0 ? elector_trace_find_time (trace, start) : 0,
                             elector_trace_find_time (trace, slide->time), start, slide->time };
  ElectorGauge gauge;

  elector_gauge_parse (&gauge, questions[slide->question].judge, elector_trace_get_config (trace), NULL);
  return elector_gauge_measure (&gauge, trace, &stretch);
}

/* Also returns the reason that follows the answer. */
static char *
format_question (const ElectorSlides *self, guint item, const char **reason)
{
  const ElectorSlide *slide = &self->items[item];
  g_autofree char *length = elector_config_format_seconds (elector_trace_get_config (elector_run_get_trace (self->run)),
                                                           slide->time - elector_slides_get_start (self, item));

  if (slide->question == ELECTOR_SLIDE_ASKS_WINNER)
    {
      *reason = _ ("it is the only leader now.");
      return g_strdup (_ ("Which node will lead?"));
    }
  if (slide->question == ELECTOR_SLIDE_ASKS_LEADERS)
    {
      *reason = _ ("that was the largest number of leaders at one time.");
      return g_strdup_printf (_ ("At most how many nodes will lead at once in the next %s?"), length);
    }
  if (slide->question == ELECTOR_SLIDE_ASKS_MESSAGES)
    {
      *reason = _ ("that counts all nodes together.");
      return g_strdup_printf (_ ("How many messages will be sent in the next %s, excluding heartbeats?"), length);
    }
  *reason = measure (self, item) > 0 ? _ ("at least one write was lost.") : _ ("no write was lost in that time.");
  return g_strdup_printf (_ ("Will a write be lost in the next %s?"), length);
}

/* Returns why a slide cannot ask its question, or NULL. */
static const char *
find_obstacle (const ElectorSlides *self, guint item, guint answer)
{
  const ElectorSlide *slide = &self->items[item];
  ElectorTime start = elector_slides_get_start (self, item);
  ElectorState state = { 0 };
  gboolean is_down = FALSE;

  if (slide->time == start)
    return _ ("No time passes on this slide. Ask on a later one.");
  if (slide->question == ELECTOR_SLIDE_ASKS_LOST_WRITE
      && elector_trace_get_end (elector_run_get_trace (self->run))->client.asked == 0)
    return _ ("This run has no writes.");
  if (slide->question != ELECTOR_SLIDE_ASKS_WINNER)
    return NULL;
  if (answer == ELECTOR_NO_NODE)
    return _ ("This slide does not end with exactly one leader. Ask on a slide that does.");
  read_state (self, start, &state);
  is_down = state.nodes[answer - 1].status.condition == ELECTOR_CONDITION_CRASHED;
  elector_state_clear (&state);
  return is_down ? _ ("The next leader is still down when the question is asked. Add the slide on which it recovers.")
                 : NULL;
}

char *
elector_slides_format_answer (const ElectorSlides *self, guint item, GError **error)
{
  guint value = measure (self, item);
  const char *obstacle = find_obstacle (self, item, value), *reason = NULL;
  g_autofree char *question = format_question (self, item, &reason);
  g_autofree char *answer = NULL;

  if (obstacle != NULL)
    {
      g_set_error_literal (error, ELECTOR_ERROR, ELECTOR_ERROR_RANGE, obstacle);
      return NULL;
    }
  if (self->items[item].question == ELECTOR_SLIDE_ASKS_WINNER)
    answer = g_strdup_printf (
        _ ("node %s"), elector_config_name_node (elector_trace_get_config (elector_run_get_trace (self->run)), value));
  else if (self->items[item].question == ELECTOR_SLIDE_ASKS_LOST_WRITE)
    answer = g_strdup (value > 0 ? _ ("yes") : _ ("no"));
  else
    answer = g_strdup_printf ("%u", value);
  /* Translators: a question, and its answer */
  return g_strdup_printf (_ ("%s Answer: %s."), question, answer);
}

/* --- Writing --- */

static const char *
find_newline (const char *text)
{
  const char *end = strchr (text, '\n');

  if (end == NULL)
    return "\r";
  return end > text && end[-1] == '\r' ? "\r\n" : "\n";
}

/* Unlike GKeyFile, this also escapes a final space, which the reader would trim. */
static void
append_key (GString *text, const char *key, const char *value)
{
  static const char special[] = "\\\n\r\t ", letters[] = "\\nrts";

  g_string_append_printf (text, "%s=", key);
  for (const char *c = value; *c != '\0'; c++)
    if (strchr (special, *c) != NULL && (*c != ' ' || c == value || c[1] == '\0'))
      g_string_append_printf (text, "\\%c", letters[strchr (special, *c) - special]);
    else
      g_string_append_c (text, *c);
  g_string_append_c (text, '\n');
}

/* Marks the messages of the key event that are in flight at the end of its slide. */
static void
append_focus (GString *text, const ElectorSlides *self, const ElectorSlide *slide)
{
  const ElectorRecord *first =
      elector_trace_get_record (elector_run_get_trace (self->run), g_array_index (slide->beat->messages, guint, 0));
  ElectorState state = { 0 };
  ElectorNodeSet senders = { 0 };

  read_state (self, slide->time, &state);
  for (guint i = 0; i < state.n_flights && senders.n < ELECTOR_FOCUS_MAX_ITEMS; i++)
    {
      const ElectorStateFlight *flight = &state.flights[i];
      const char *name = NULL;

      if (!elector_node_set_has (&slide->beat->nodes, flight->from) || flight->type != first->detail
          || elector_node_set_has (&senders, flight->from))
        continue;
      name = elector_protocol_get_message_name (state.config->protocol, flight->type);
      if (strpbrk (name, " ,#\\") != NULL || elector_lesson_find_message (state.config->protocol, name) != flight->type)
        break;
      g_string_append_printf (text, "%s%s from %u", senders.n == 0 ? "messages=" : ", ", name,
                              elector_config_get_id (state.config, flight->from));
      elector_node_set_add (&senders, flight->from);
    }
  g_string_append (text, senders.n > 0 ? "\n" : "");
  elector_state_clear (&state);
}

static void
append_step (GString *text, const ElectorSlides *self, guint item)
{
  const ElectorSlide *slide = &self->items[item];
  g_autofree char *length = elector_format_duration (slide->time - elector_slides_get_start (self, item));

  g_string_append_printf (text, "\n[step %u]\n" EVENT_MARK "%u\n", elector_slides_count_before (self, item) + 1, item);
  if (slide->title != NULL && *slide->title != '\0')
    append_key (text, "title", slide->title);
  append_key (text, "text", elector_slide_get_text (slide));
  if (slide->beat == NULL)
    return;
  g_string_append_printf (text, "until=after %s\n", length);
  if (slide->question != ELECTOR_SLIDE_NO_QUESTION)
    {
      const char *reason = NULL;
      g_autofree char *question = format_question (self, item, &reason);
      /* The caption follows the answer, unless its braces would pass for a placeholder. */
      g_autofree char *because =
          g_strjoin (" ", reason, strchr (slide->caption, '{') == NULL ? slide->caption : NULL, NULL);

      append_key (text, "ask", question);
      append_key (text, "answer", questions[slide->question].answer);
      append_key (text, "judge", questions[slide->question].judge);
      append_key (text, "because", because);
    }
  else if (slide->beat->messages != NULL && slide->beat->messages->len > 0)
    append_focus (text, self, slide);
}

/* Returns the lines of steps that are the same in every language and release. The others yield the checksum, which
 * tells generated wording from the user's; it is NULL if there are none. */
static char *
strip_wording (const char *steps, char **checksum)
{
  g_auto (GStrv) lines = g_strsplit_set (steps, "\r\n", -1);
  g_autoptr (GString) wording = g_string_new (NULL);
  GString *rest = g_string_new (NULL);
  g_autofree char *digest = NULL;

  for (char **line = lines; *line != NULL; line++)
    if (g_str_has_prefix (*line, "ask=") || g_str_has_prefix (*line, "because="))
      g_string_append (wording, *line);
    else if (**line != '\0' && !g_str_has_prefix (*line, WORDING_MARK))
      g_string_append_printf (rest, "%s\n", *line);
  digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, wording->str, -1);
  if (checksum != NULL)
    *checksum = wording->len > 0 ? g_strdup_printf (WORDING_MARK "%.*s", CHECKSUM_DIGITS, digest) : NULL;
  return g_string_free (rest, FALSE);
}

static char *
format_steps (const ElectorSlides *self)
{
  g_autofree char *end = elector_format_duration (elector_run_get_time (self->run));
  g_autofree char *checksum = NULL;
  GString *text = g_string_new (NULL);

  g_string_append_printf (text, END_MARK "%s\n", end);
  for (guint i = 0; i < self->n_items; i++)
    if (self->items[i].is_chosen)
      append_step (text, self, i);
  g_free (strip_wording (text->str, &checksum));
  if (checksum != NULL)
    g_string_append_printf (text, "\n%s\n", checksum);
  g_string_replace (text, "\n", find_newline (self->kept), 0);
  return g_string_free (text, FALSE);
}

/* Rewrites the line of a key in the reader's group if its value differs, or adds one below the group's header. An
 * empty title is removed. Each of lines includes its line end. */
static void
set_key (GPtrArray *lines, const ElectorKeyReader *reader, const char *key, const char *value)
{
  const char *old = elector_key_reader_get (reader, key);
  GString *line = g_ptr_array_index (lines, elector_key_reader_find_line (reader, key) - 1);
  g_autoptr (GString) entry = g_string_new (NULL);

  if (g_str_equal (old != NULL ? old : "", value))
    return;
  if (*value != '\0' || !g_str_equal (key, "title"))
    append_key (entry, key, value);
  g_string_replace (entry, "\n", find_newline (reader->text), 0);
  g_string_append (old != NULL ? g_string_truncate (line, 0) : line, entry->str);
}

static void
enter_step (ElectorKeyReader *reader, guint step)
{
  g_autofree char *group = g_strdup_printf ("step %u", step + 1);

  elector_key_reader_enter (reader, g_string_chunk_insert (reader->values, group));
}

static gboolean
append_kept (GString *text, const ElectorSlides *self, GError **error)
{
  g_auto (ElectorKeyReader) reader = { 0 };
  g_autoptr (GPtrArray) lines = g_ptr_array_new ();
  const char *separator = strchr (self->kept, '\n') != NULL ? "\n" : "\r";
  g_auto (GStrv) parts = g_strsplit (self->kept, separator, -1);

  if (!elector_key_reader_init (&reader, self->kept, -1, _ ("Slides"), error))
    return FALSE;
  for (guint i = 0; parts[i] != NULL; i++)
    g_ptr_array_add (lines, g_string_append (g_string_new (parts[i]), parts[i + 1] != NULL ? separator : ""));
  elector_key_reader_enter (&reader, "elector");
  set_key (lines, &reader, "title", self->title);
  for (guint i = 0; self->run == NULL && i < self->n_items; i++)
    {
      enter_step (&reader, i);
      set_key (lines, &reader, "title", self->items[i].title != NULL ? self->items[i].title : "");
      set_key (lines, &reader, "text", elector_slide_get_text (&self->items[i]));
    }
  for (guint i = 0; i < lines->len; i++)
    {
      g_autoptr (GString) line = g_ptr_array_index (lines, i);

      g_string_append (text, line->str);
    }
  return TRUE;
}

static gboolean
check_slides (const ElectorSlides *self, GError **error)
{
  if (*self->title == '\0')
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("The lesson needs a title."));
  for (guint i = 0; i < self->n_items; i++)
    if (self->items[i].is_chosen && self->items[i].question != ELECTOR_SLIDE_NO_QUESTION)
      {
        const char *obstacle = find_obstacle (self, i, measure (self, i));

        if (obstacle != NULL)
          return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("Slide %u cannot ask its question. %s"),
                                 elector_slides_count_before (self, i) + 1, obstacle);
      }
  return elector_slides_check_count (self, error);
}

char *
elector_slides_format (const ElectorSlides *self, GError **error)
{
  gboolean has_bom =
      self->loaded != NULL && memcmp (g_bytes_get_data (self->loaded, NULL), UTF8_BOM, strlen (UTF8_BOM)) == 0;
  g_autoptr (GString) text = g_string_new (has_bom ? UTF8_BOM : "");
  g_autoptr (ElectorLesson) lesson = NULL;
  g_autofree char *steps = NULL;

  if (!check_slides (self, error) || !append_kept (text, self, error))
    return NULL;
  steps = self->run != NULL ? format_steps (self) : g_strdup ("");
  g_string_append (text, steps);
  lesson = elector_lesson_new_from_data (text->str, -1, _ ("Slides"), error);
  return lesson != NULL ? g_strdup (text->str) : NULL;
}

/* --- Reading --- */

static void
read_slide (ElectorSlide *slide, const ElectorKeyReader *reader)
{
  const char *text = elector_key_reader_get (reader, "text");

  slide->is_chosen = TRUE;
  slide->title = g_strdup (elector_key_reader_get (reader, "title"));
  for (guint i = ELECTOR_SLIDE_ASKS_WINNER; i < ELECTOR_N_SLIDE_QUESTIONS; i++)
    if (g_strcmp0 (elector_key_reader_get (reader, "judge"), questions[i].judge) == 0)
      slide->question = i;
  if (g_strcmp0 (text, elector_slide_get_text (slide)) != 0)
    slide->text = g_strdup (text);
}

/* Finds a comment at the start of a line; typed text may have the same words elsewhere. */
static char *
find_mark (char *text, const char *mark)
{
  do
    text = strstr (text + 1, mark);
  while (text != NULL && text[-1] != '\n' && text[-1] != '\r');
  return text;
}

/* Whether writing the steps again loses no edit by hand. */
static gboolean
is_generated (const ElectorSlides *self, char *steps)
{
  g_autofree char *checksum = NULL;
  g_autofree char *again = format_steps (self);
  g_autofree char *expected = strip_wording (again, NULL);
  g_autofree char *found = strip_wording (steps, &checksum);

  return g_str_equal (expected, found) && (checksum == NULL || find_mark (steps, checksum) != NULL);
}

static gboolean
read_events (ElectorSlides *self, ElectorLesson *lesson, ElectorKeyReader *reader)
{
  char *steps = find_mark (self->kept, END_MARK), *mark = steps;
  g_autofree char *line = steps != NULL ? g_strndup (steps, strcspn (steps, "\r\n")) : NULL;
  ElectorTime end = 0;

  if (steps == NULL || !elector_parse_duration (line + strlen (END_MARK), &end, NULL)
      || !list_events (self, lesson->scenario, end, NULL))
    return FALSE;
  for (guint i = 0; i < lesson->steps->len; i++)
    {
      guint64 item = 0;

      mark = find_mark (mark, EVENT_MARK);
      item = mark != NULL ? g_ascii_strtoull (mark + strlen (EVENT_MARK), NULL, 10) : G_MAXUINT64;
      if (item >= self->n_items || self->items[item].is_chosen)
        return FALSE;
      enter_step (reader, i);
      read_slide (&self->items[item], reader);
    }
  if (!is_generated (self, steps))
    return FALSE;
  *steps = '\0';
  return TRUE;
}

static void
read_steps (ElectorSlides *self, ElectorLesson *lesson)
{
  clear_items (self);
  self->transcript = elector_transcript_new (lesson);
  self->n_items = lesson->steps->len;
  self->items = g_new0 (ElectorSlide, self->n_items);
  for (guint i = 0; i < self->n_items; i++)
    {
      const ElectorLessonStep *step = elector_lesson_get_step (lesson, i);

      self->items[i] = (ElectorSlide) { .caption = step->text, .is_chosen = TRUE, .title = g_strdup (step->title) };
    }
}

static GBytes *
load (GFile *file, GError **error)
{
  gsize length = 0;
  char *data = elector_scenario_load_text (file, &length, error);

  return data != NULL ? g_bytes_new_take (data, length) : NULL;
}

ElectorSlides *
elector_slides_load (GFile *file, GError **error)
{
  g_autoptr (ElectorSlides) self = g_new0 (ElectorSlides, 1);
  g_autofree char *name = g_file_get_parse_name (file);
  g_auto (ElectorKeyReader) reader = { 0 };
  g_autoptr (ElectorLesson) lesson = NULL;

  self->file = g_object_ref (file);
  self->loaded = load (file, error);
  if (self->loaded != NULL
      && elector_key_reader_init (&reader, g_bytes_get_data (self->loaded, NULL),
                                  (gssize) g_bytes_get_size (self->loaded), name, error))
    lesson = elector_lesson_new_from_data (reader.text, -1, name, error);
  if (lesson != NULL && lesson->challenge != NULL)
    elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("A challenge has no slides."));
  if (lesson == NULL || lesson->challenge != NULL)
    return NULL;
  self->kept = g_strdup (reader.text);
  elector_key_reader_enter (&reader, "elector");
  self->title = g_strdup (elector_key_reader_get (&reader, "title"));
  if (!read_events (self, lesson, &reader))
    read_steps (self, lesson);
  return g_steal_pointer (&self);
}

gboolean
elector_slides_is_stale (const ElectorSlides *self)
{
  g_autoptr (GBytes) now = load (self->file, NULL);

  return now != NULL ? !g_bytes_equal (now, self->loaded) : g_file_query_exists (self->file, NULL);
}
