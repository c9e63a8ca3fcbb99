/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/error.h"
#include "base/units.h"
#include "core/node-ids.h"
#include "core/node-text.h"
#include "export/paper-run.h"
#include "export/slides-private.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define END_MARK "# Slides of the run up to "
#define EVENT_MARK "# Key event "
#define OLD_MARK "# Checksum of the generated questions: " /* of release 1.7.0 */
#define UTF8_BOM "\xef\xbb\xbf"

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorKeyReader, elector_key_reader_clear)

const char *const elector_slide_wording_keys[ELECTOR_N_SLIDE_WORDINGS] = { "ask", "because" };

void
elector_slide_clear_texts (ElectorSlide *slide)
{
  g_clear_pointer (&slide->title, g_free);
  g_clear_pointer (&slide->text, g_free);
  for (guint i = 0; i < ELECTOR_N_SLIDE_QUESTIONS; i++)
    for (guint k = 0; k < ELECTOR_N_SLIDE_WORDINGS; k++)
      g_clear_pointer (&slide->wording[i][k], g_free);
}

static void
clear_items (ElectorSlides *self)
{
  for (guint i = 0; i < self->n_items; i++)
    elector_slide_clear_texts (&self->items[i]);
  g_clear_pointer (&self->items, g_free);
  g_clear_object (&self->run);
  g_clear_object (&self->asked);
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
  g_free (self->notice);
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

static gboolean
list_events (ElectorSlides *self, ElectorScenario *scenario, ElectorTime end, GError **error)
{
  self->run = elector_run_new (scenario);
  if (!play (self->run, end, error))
    return FALSE;
  elector_slides_list_events (self);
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
  elector_scenario_write_revision (scenario, keys);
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

ElectorTime
elector_slides_find_end (ElectorRun *run, ElectorTime fallback)
{
  ElectorScenario *scenario = elector_run_get_scenario (run);
  guint n = 0;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n);
  const ElectorIntervention *action = elector_run_get_last (run);
  ElectorTime last = action != NULL ? action->fault.time : 0;

  for (guint i = 0; i < n; i++)
    last = MAX (last, faults[i].time + faults[i].duration);
  if (elector_scenario_get_until (scenario) != ELECTOR_NEVER)
    return elector_scenario_get_until (scenario);
  return last <= fallback ? fallback : last + elector_config_get_settle_time (elector_scenario_get_config (scenario));
}

ElectorSlides *
elector_slides_new (ElectorRun *run, ElectorTime end, GError **error)
{
  g_autoptr (ElectorSlides) self = g_new0 (ElectorSlides, 1);
  g_autoptr (ElectorRun) played = elector_run_new_planned (elector_run_get_scenario (run), elector_run_get_last (run));
  g_autoptr (ElectorScenario) scenario = NULL;
  char *text = NULL;

  end = MAX (end, 1);
  if (!check_run (run, end, error) || !play (played, end, error))
    return NULL;
  scenario = make_scenario (played);
  g_clear_object (&played);
  if (!list_events (self, scenario, end, error))
    return NULL;
  self->title = elector_paper_format_title (scenario);
  self->kept = format_scenario (scenario, self->title);
  elector_slides_choose_story (self);
  text = elector_slides_format (self, error);
  if (text == NULL)
    return NULL;
  self->loaded = g_bytes_new_take (text, strlen (text));
  return g_steal_pointer (&self);
}

/* --- The choice --- */

/* Finds a comment at the start of a line; typed text may have the same words elsewhere. */
static char *
find_mark (char *text, const char *mark)
{
  do
    text = strstr (text + 1, mark);
  while (text != NULL && text[-1] != '\n' && text[-1] != '\r');
  return text;
}

/* A question that names the length of its step, as those of release 1.7.0 do, would no longer be true. */
static void
forget_timed_wording (ElectorSlide *slide, const ElectorTranscriptStep *step)
{
  char **wording = slide->wording[slide->question];
  g_autofree char *length = elector_config_format_seconds (step->end.state.config, step->step->until.duration);

  if (wording[ELECTOR_SLIDE_ASK] != NULL && strstr (wording[ELECTOR_SLIDE_ASK], length) != NULL)
    for (guint i = 0; i < ELECTOR_N_SLIDE_WORDINGS; i++)
      g_clear_pointer (&wording[i], g_free);
}

void
elector_slides_release_steps (ElectorSlides *self)
{
  if (self->run == NULL || self->transcript == NULL)
    return;
  for (guint i = 0, n = 0; i < self->n_items && n < self->transcript->steps->len; i++)
    if (self->items[i].is_chosen)
      forget_timed_wording (&self->items[i], &g_array_index (self->transcript->steps, ElectorTranscriptStep, n++));
  g_clear_pointer (&self->transcript, elector_transcript_free);
  *find_mark (self->kept, END_MARK) = '\0';
}

gboolean
elector_slides_choose (ElectorSlides *self, const GArray *numbers, GError **error)
{
  elector_slides_release_steps (self);
  self->n_dropped = 0;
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
elector_slides_get_previous_end (const ElectorSlides *self, guint item)
{
  while (item-- > 0)
    if (self->items[item].is_chosen)
      return self->items[item].time;
  return 0;
}

/* A slide skips the key events that were left out before it, unless they answer its question. It also skips the wait
 * for an action, which nothing in the run leads up to. */
static ElectorTime
get_start (const ElectorSlides *self, guint item)
{
  const ElectorSlide *slide = &self->items[item];
  ElectorTime previous = elector_slides_get_previous_end (self, item);

  if (item == 0 || slide->question != ELECTOR_SLIDE_NO_QUESTION)
    return previous;
  if (elector_slides_reports_action (self, item))
    return MAX (previous, slide->beat->time - 1);
  return MAX (previous, MIN (slide[-1].time, slide->beat->time - 1));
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
  ElectorTrace *trace = elector_run_get_trace (self->run);
  const ElectorRecord *first = elector_trace_get_record (trace, g_array_index (slide->beat->messages, guint, 0));
  guint position = G_MAXUINT;
  ElectorState state = { 0 };
  ElectorNodeSet senders = { 0 };

  elector_trace_seek (trace, &state, &position, elector_trace_find_time (trace, slide->time), slide->time);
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

static const char *
get_wording (const ElectorSlide *slide, ElectorSlideWording which, const char *fallback)
{
  const char *typed = slide->wording[slide->question][which];

  return typed != NULL && *typed != '\0' ? typed : fallback;
}

static gboolean
append_question (GString *text, ElectorSlides *self, guint item, GError **error)
{
  const ElectorSlide *slide = &self->items[item];
  g_auto (ElectorSlidePrompt) prompt = { 0 };
  g_autoptr (GError) obstacle = NULL;

  if (!elector_slides_make_prompt (self, item, slide->question, &prompt, &obstacle))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("Slide %u cannot ask its question. %s"),
                           elector_slides_count_before (self, item) + 1, obstacle->message);
  append_key (text, "ask", get_wording (slide, ELECTOR_SLIDE_ASK, prompt.wording[ELECTOR_SLIDE_ASK]));
  append_key (text, "answer", elector_slide_question_get_answer_kind (slide->question));
  append_key (text, "judge", prompt.judge);
  append_key (text, "because", get_wording (slide, ELECTOR_SLIDE_BECAUSE, prompt.wording[ELECTOR_SLIDE_BECAUSE]));
  return TRUE;
}

static gboolean
append_step (GString *text, ElectorSlides *self, guint item, GError **error)
{
  const ElectorSlide *slide = &self->items[item];
  g_autofree char *start = elector_format_duration (get_start (self, item));
  g_autofree char *length = elector_format_duration (slide->time - get_start (self, item));

  g_string_append_printf (text, "\n[step %u]\n" EVENT_MARK "%u\n", elector_slides_count_before (self, item) + 1, item);
  if (slide->title != NULL && *slide->title != '\0')
    append_key (text, "title", slide->title);
  append_key (text, "text", elector_slide_get_text (slide));
  if (get_start (self, item) > elector_slides_get_previous_end (self, item))
    append_key (text, "start", start);
  if (slide->beat != NULL)
    g_string_append_printf (text, "until=after %s\n", length);
  if (slide->beat != NULL && elector_hand_out_is_about_votes (elector_run_get_trace (self->run), slide->beat))
    append_key (text, "votes", "true");
  if (slide->question != ELECTOR_SLIDE_NO_QUESTION)
    return append_question (text, self, item, error);
  if (slide->beat != NULL && slide->beat->messages != NULL && slide->beat->messages->len > 0)
    append_focus (text, self, slide);
  return TRUE;
}

static char *
format_steps (ElectorSlides *self, GError **error)
{
  g_autofree char *end = elector_format_duration (elector_run_get_time (self->run));
  g_autoptr (GString) text = g_string_new (NULL);

  g_string_append_printf (text, END_MARK "%s\n", end);
  for (guint i = 0; i < self->n_items; i++)
    if (self->items[i].is_chosen && !append_step (text, self, i, error))
      return NULL;
  g_string_replace (text, "\n", find_newline (self->kept), 0);
  return g_strdup (text->str);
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

static void
set_texts (GPtrArray *lines, const ElectorKeyReader *reader, const ElectorSlide *slide)
{
  set_key (lines, reader, "title", slide->title != NULL ? slide->title : "");
  set_key (lines, reader, "text", elector_slide_get_text (slide));
  for (guint i = 0; i < ELECTOR_N_SLIDE_WORDINGS; i++)
    if (get_wording (slide, i, NULL) != NULL)
      set_key (lines, reader, elector_slide_wording_keys[i], get_wording (slide, i, NULL));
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
  for (guint i = 0, n = 0; self->transcript != NULL && i < self->n_items; i++)
    if (self->items[i].is_chosen)
      {
        enter_step (&reader, n++);
        set_texts (lines, &reader, &self->items[i]);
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
  return elector_slides_check_count (self, error);
}

char *
elector_slides_format (ElectorSlides *self, GError **error)
{
  gboolean has_bom =
      self->loaded != NULL && memcmp (g_bytes_get_data (self->loaded, NULL), UTF8_BOM, strlen (UTF8_BOM)) == 0;
  g_autoptr (GString) text = g_string_new (has_bom ? UTF8_BOM : "");
  g_autoptr (ElectorLesson) lesson = NULL;
  g_autofree char *steps = NULL;

  if (!check_slides (self, error) || !append_kept (text, self, error))
    return NULL;
  steps = self->transcript == NULL ? format_steps (self, error) : g_strdup ("");
  if (steps == NULL)
    return NULL;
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
  if (elector_key_reader_get (reader, "ask") != NULL)
    slide->question = elector_slide_question_find (elector_key_reader_get (reader, "judge"));
  for (guint i = 0; i < ELECTOR_N_SLIDE_WORDINGS; i++)
    slide->wording[slide->question][i] = g_strdup (elector_key_reader_get (reader, elector_slide_wording_keys[i]));
  if (g_strcmp0 (text, elector_slide_get_text (slide)) != 0)
    slide->text = g_strdup (text);
}

static gboolean
has_any_prefix (const char *line, const char *const *prefixes)
{
  while (*prefixes != NULL && !g_str_has_prefix (line, *prefixes))
    prefixes++;
  return *prefixes != NULL;
}

/* Returns the lines of steps without their wording, or NULL if they have a line that slides never have. */
static char *
strip_wording (const char *steps)
{
  static const char *const wording[] = { "title=", "text=", "ask=", "because=", OLD_MARK, NULL };
  static const char *const others[] = { END_MARK, EVENT_MARK,  "[step ",  "start=", "until=after ",
                                        "votes=", "messages=", "answer=", "judge=", NULL };
  g_auto (GStrv) lines = g_strsplit_set (steps, "\r\n", -1);
  g_autoptr (GString) rest = g_string_new (NULL);

  for (char **line = lines; *line != NULL; line++)
    if (has_any_prefix (*line, others))
      g_string_append_printf (rest, "%s\n", *line);
    else if (**line != '\0' && !has_any_prefix (*line, wording))
      return NULL;
  return g_strdup (rest->str);
}

/* Wording that is the default follows later changes of the slides. */
static void
forget_default_wording (ElectorSlides *self, guint item)
{
  ElectorSlide *slide = &self->items[item];
  g_auto (ElectorSlidePrompt) prompt = { 0 };

  if (slide->question != ELECTOR_SLIDE_NO_QUESTION
      && elector_slides_make_prompt (self, item, slide->question, &prompt, NULL))
    for (guint i = 0; i < ELECTOR_N_SLIDE_WORDINGS; i++)
      if (g_strcmp0 (slide->wording[slide->question][i], prompt.wording[i]) == 0)
        g_clear_pointer (&slide->wording[slide->question][i], g_free);
}

/* Keeps the steps as they are, unless writing them anew would give the same. */
static void
adopt_steps (ElectorSlides *self, ElectorLesson *lesson, const char *found)
{
  g_autofree char *again = format_steps (self, NULL);
  g_autofree char *expected = again != NULL ? strip_wording (again) : NULL;

  if (g_strcmp0 (expected, found) != 0)
    {
      self->transcript = elector_transcript_new (lesson);
      return;
    }
  *find_mark (self->kept, END_MARK) = '\0';
  for (guint i = 0; i < self->n_items; i++)
    forget_default_wording (self, i);
}

/* steps begins with END_MARK. Fails if it has a line that slides never have, or a step without a key event. */
static gboolean
list_marked_events (ElectorSlides *self, ElectorLesson *lesson, char *steps)
{
  g_autofree char *line = g_strndup (steps, strcspn (steps, "\r\n"));
  g_autofree char *found = strip_wording (steps);
  ElectorTime end = 0;

  for (guint i = 0; steps != NULL && i < lesson->steps->len; i++)
    steps = find_mark (steps, EVENT_MARK);
  return steps != NULL && found != NULL && elector_parse_duration (line + strlen (END_MARK), &end, NULL)
         && list_events (self, lesson->scenario, end, NULL);
}

guint
elector_slides_find_event (const ElectorSlides *self, ElectorSlideMatch previous, guint number, ElectorRange span)
{
  /* The event that keeps its distance to the previous match goes first. There may be others in its instant, and a step
   * that was lengthened by hand may end with a later one. */
  guint64 expected = (guint64) previous.next_item + number - previous.next_number;
  ElectorTime time = number >= previous.next_number && expected < self->n_items ? self->items[expected].time : -1;

  if (time == span.high || (time > span.low && time < span.high))
    return (guint) expected;
  for (guint i = previous.next_item; i < self->n_items; i++)
    if (self->items[i].time == span.high)
      return i;
  return G_MAXUINT;
}

/* Moves *mark to the next step's comment. Returns the number of its key event, or G_MAXUINT if there is none. */
static guint
read_number (char **mark)
{
  if (*mark != NULL)
    *mark = find_mark (*mark, EVENT_MARK);
  return *mark != NULL ? (guint) MIN (g_ascii_strtoull (*mark + strlen (EVENT_MARK), NULL, 10), G_MAXUINT) : G_MAXUINT;
}

static gboolean
read_events (ElectorSlides *self, ElectorLesson *lesson, ElectorKeyReader *reader)
{
  char *mark = find_mark (self->kept, END_MARK);
  g_autofree char *found = mark != NULL ? strip_wording (mark) : NULL;
  ElectorSlideMatch match = { 0 };
  ElectorRange span = { 0 };

  if (mark == NULL || !list_marked_events (self, lesson, mark))
    return FALSE;
  for (guint i = 0; i < lesson->steps->len; i++)
    {
      const ElectorLessonStep *step = elector_lesson_get_step (lesson, i);
      guint number = read_number (&mark);
      guint item = 0;

      span.low = MAX (span.high, step->start);
      span.high = span.low + step->until.duration;
      item = elector_slides_find_event (self, match, number, span);
      if (item == G_MAXUINT) /* The step was timed by hand. */
        item = number;
      if (item >= self->n_items || item < match.next_item)
        return FALSE;
      match = (ElectorSlideMatch) { item + 1, number + 1 };
      self->items[item].number = number;
      enter_step (reader, i);
      read_slide (&self->items[item], reader);
      if (elector_key_reader_get (reader, "ask") != NULL && self->items[item].question == ELECTOR_SLIDE_NO_QUESTION)
        return FALSE;
    }
  adopt_steps (self, lesson, found);
  return TRUE;
}

static void
read_steps (ElectorSlides *self, ElectorLesson *lesson)
{
  char *mark = find_mark (self->kept, END_MARK);

  clear_items (self);
  self->transcript = elector_transcript_new (lesson);
  self->n_items = lesson->steps->len;
  self->items = g_new0 (ElectorSlide, self->n_items);
  for (guint i = 0; i < self->n_items; i++)
    {
      const ElectorLessonStep *step = elector_lesson_get_step (lesson, i);

      self->items[i] = (ElectorSlide) { .caption = step->text, .is_chosen = TRUE, .title = g_strdup (step->title) };
      self->items[i].number = read_number (&mark);
      self->items[i].wording[ELECTOR_SLIDE_NO_QUESTION][ELECTOR_SLIDE_ASK] = g_strdup (step->question);
      self->items[i].wording[ELECTOR_SLIDE_NO_QUESTION][ELECTOR_SLIDE_BECAUSE] = g_strdup (step->because);
    }
}

ElectorSlides *
elector_slides_parse (GBytes *data, GFile *file, GError **error)
{
  g_autoptr (ElectorSlides) self = g_new0 (ElectorSlides, 1);
  g_autofree char *name = file != NULL ? g_file_get_parse_name (file) : g_strdup (_ ("Slides"));
  g_auto (ElectorKeyReader) reader = { 0 };
  g_autoptr (ElectorLesson) lesson = NULL;

  g_set_object (&self->file, file);
  self->loaded = data;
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

ElectorSlides *
elector_slides_load (GFile *file, GError **error)
{
  return elector_slides_parse (elector_scenario_load_bytes (file, error), file, error);
}

gboolean
elector_slides_is_stale (const ElectorSlides *self)
{
  g_autoptr (GBytes) now = elector_scenario_load_bytes (self->file, NULL);

  return now != NULL ? !g_bytes_equal (now, self->loaded) : g_file_query_exists (self->file, NULL);
}

/* --- Slides of an earlier model --- */

static gboolean
differs_only_in_numbers (const char *one, const char *other)
{
  for (;; one++, other++)
    {
      one += strspn (one, "0123456789");
      other += strspn (other, "0123456789");
      if (*one != *other || *one == '\0')
        return *one == *other;
    }
}

/* A slide is true if its text is the caption of a key event that it plays. It is false if that caption now names
 * another node or term. Any other text is the author's, or of another language or release: then the slide must still
 * play the key event that its comment names. */
static gboolean
shows_its_event (const ElectorSlides *self, const ElectorLessonStep *step, guint item, ElectorRange span)
{
  gboolean is_played = item == 0;
  gboolean is_contradicted = FALSE;

  for (guint i = 1; i < self->n_items; i++)
    if (self->items[i].beat->time <= span.high && self->items[i].time >= span.low)
      {
        if (g_str_equal (self->items[i].caption, step->text))
          return TRUE;
        is_played |= i == item;
        is_contradicted |= differs_only_in_numbers (self->items[i].caption, step->text);
      }
  return is_played && !is_contradicted;
}

gboolean
elector_slides_may_be_outdated (ElectorScenario *scenario)
{
  return elector_scenario_has_other_revision (scenario)
         || (elector_scenario_has_older_simulator (scenario, 2) && elector_scenario_has_corrected_client (scenario))
         || (elector_scenario_has_older_simulator (scenario, 1)
             && elector_scenario_has_loss (scenario, ELECTOR_FAULT_PACKET_LOSS));
}

char *
elector_slides_format_notice (ElectorLesson *lesson)
{
  g_autoptr (ElectorSlides) self = g_new0 (ElectorSlides, 1);
  g_autoptr (ElectorTranscript) transcript = NULL;
  char *mark = NULL;
  ElectorRange span = { 0 };
  gboolean holds = FALSE;

  self->kept = g_strdup (lesson->source);
  mark = find_mark (self->kept, END_MARK);
  if (mark == NULL || !elector_slides_may_be_outdated (lesson->scenario))
    return NULL;
  transcript = elector_transcript_new (lesson);
  holds = !elector_transcript_has_problem (transcript);

  /* Steps that were added by hand may change the run, so its key events say nothing about them. */
  if (!list_marked_events (self, lesson, mark))
    mark = NULL;
  for (guint i = 0; holds && i < transcript->steps->len && mark != NULL; i++)
    {
      const ElectorTranscriptStep *step = &g_array_index (transcript->steps, ElectorTranscriptStep, i);
      guint number = read_number (&mark);

      span = (ElectorRange) { MAX (span.high, step->step->start), step->end.state.time };
      holds = mark == NULL || shows_its_event (self, step->step, number, span);
    }
  return holds ? NULL : elector_scenario_format_correction (lesson->scenario);
}
