/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/units.h"
#include "export/paper-run.h"
#include "export/slides-private.h"
#include "export/web-page.h"
#include "trace/beats.h"
#include "trace/log-comparisons.h"
#include "trace/pace.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define MAX_WEIGHT 2

/* Whether a vote is refused in a beat because of the candidate's log. */
static gboolean
compares_logs (ElectorTrace *trace, const ElectorBeat *beat)
{
  guint end = beat->messages != NULL && beat->messages->len > 0 ? g_array_index (beat->messages, guint, 0) + 1 : 0;
  g_autoptr (GArray) refusals = elector_trace_list_log_refusals (trace, end);

  return refusals->len > 0 && g_array_index (refusals, ElectorLogRefusal, refusals->len - 1).position + 1 == end;
}

/* How much a beat tells: most if it decides who leads, least if nobody acts towards others in it. */
static int
get_weight (ElectorTrace *trace, const ElectorBeat *beat)
{
  static const ElectorCommonBeat decisive[] = {
    ELECTOR_BEAT_LEADER_CRASHES, ELECTOR_BEAT_CRASHES,     ELECTOR_BEAT_FREEZES,      ELECTOR_BEAT_WAKES_LEADING,
    ELECTOR_BEAT_SPLIT,          ELECTOR_BEAT_WHOLE,       ELECTOR_BEAT_LOST_WRITE,   ELECTOR_BEAT_LEADER_DOWN,
    ELECTOR_BEAT_DOWN,           ELECTOR_BEAT_PARTITIONED, ELECTOR_BEAT_SHUTS_DOWN,   ELECTOR_BEAT_LEADER_SHUTS_DOWN,
    ELECTOR_BEAT_KILLED,         ELECTOR_BEAT_LEADER_KILLED,
    ELECTOR_BEAT_WAKES_DEPOSED,
  };

  for (guint i = 0; i < G_N_ELEMENTS (decisive); i++)
    if (beat->text == &elector_common_beats[decisive[i]])
      return MAX_WEIGHT;
  if (beat->crowns || elector_beat_reports_rival_leaders (beat) || compares_logs (trace, beat))
    return MAX_WEIGHT;
  return beat->messages != NULL;
}

gboolean
elector_hand_out_is_decisive (ElectorTrace *trace, const ElectorBeat *beat)
{
  return get_weight (trace, beat) == MAX_WEIGHT;
}

/* Whether a node wins by votes in a beat, or answers a candidate. */
gboolean
elector_hand_out_is_about_votes (ElectorTrace *trace, const ElectorBeat *beat)
{
  const ElectorProtocol *protocol = elector_trace_get_config (trace)->protocol;
  guint sent = beat->messages != NULL && beat->messages->len > 0 ? g_array_index (beat->messages, guint, 0) : 0;

  if (beat->crowns)
    return (protocol->fields >> ELECTOR_FIELD_VOTE & 1) != 0;
  return sent > elector_trace_get_first (trace)
         && elector_protocol_is_vote (protocol, elector_trace_get_record (trace, sent)->detail);
}

/* Returns how many beats begin from since to until, and in first the index of the first one. */
guint
elector_hand_out_find_beats (ElectorTrace *trace, ElectorTime since, ElectorTime until, guint *first)
{
  const ElectorBeats *beats = elector_trace_get_beats (trace);
  ElectorTime oldest = elector_trace_get_record (trace, elector_trace_get_first (trace))->time;
  guint end = elector_beats_find (beats, G_MAXUINT, until);

  *first = MIN (elector_beats_find (beats, 0, MAX (since, oldest)), end);
  return end - *first;
}

/* Finds the beats that begin from since to until. numbers, of guint, says which of them to take, counted from 1. If it
 * is NULL, takes at most max: those that tell most, and of equal ones the first. Free with elector_hand_out_clear().
 * Errors: G_IO_ERROR_NOT_FOUND, if there is none, or none of such a number. */
gboolean
elector_hand_out_init_chosen (ElectorHandOut *self, ElectorScenario *scenario, ElectorTrace *trace, ElectorTime since,
                              ElectorTime until, guint max, const GArray *numbers, GError **error)
{
  const ElectorBeats *beats = elector_trace_get_beats (trace);
  guint first, n_all = elector_hand_out_find_beats (trace, since, until, &first), end = first + n_all;
  g_autofree gboolean *chosen = g_new0 (gboolean, end);
  guint n = 0;

  for (guint i = 0; numbers != NULL && i < numbers->len; i++)
    {
      guint number = g_array_index (numbers, guint, i);

      if (number < 1 || number > n_all)
        {
          g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND, _("There is no key event %u: this time span has %u."),
                       number, n_all);
          return FALSE;
        }
      n += !chosen[first + number - 1];
      chosen[first + number - 1] = TRUE;
    }
  for (int weight = MAX_WEIGHT; numbers == NULL && weight >= 0; weight--)
    for (guint i = first; i < end && n < max; i++)
      if (get_weight (trace, elector_beats_get (beats, i)) == weight)
        {
          chosen[i] = TRUE;
          n++;
        }
  *self = (ElectorHandOut) { scenario, trace, 0, g_new (const ElectorBeat *, n), g_new0 (ElectorState, n),
                             g_new (guint, n), n_all, NULL };
  if (elector_log_grid_is_wanted (scenario, trace, elector_trace_find_time (trace, until)))
    self->grids = g_new0 (ElectorLogGrid, n);
  for (guint i = first; i < end; i++)
    if (chosen[i])
      {
        const ElectorBeat *beat = elector_beats_get (beats, i);
        ElectorTime time = MIN (MAX (beat->last_time, elector_slide_find_end (trace, beat, until, &(guint) { 0 })), until);
        guint position = G_MAXUINT;

        elector_trace_seek (trace, &self->states[self->n], &position, elector_trace_find_time (trace, time), time);
        if (self->grids != NULL)
          elector_log_grid_init_for (&self->grids[self->n], &self->states[self->n], trace, position);
        self->numbers[self->n] = i - first + 1;
        self->beats[self->n++] = beat;
      }
  if (n == 0)
    g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND, _("There are no key events in this time span."));
  return n > 0;
}

/* The same with the default choice. */
gboolean
elector_hand_out_init (ElectorHandOut *self, ElectorScenario *scenario, ElectorTrace *trace, ElectorTime since,
                       ElectorTime until, guint max, GError **error)
{
  return elector_hand_out_init_chosen (self, scenario, trace, since, until, max, NULL, error);
}

void
elector_hand_out_clear (ElectorHandOut *self)
{
  for (guint i = 0; i < self->n; i++)
    elector_state_clear (&self->states[i]);
  for (guint i = 0; i < self->n && self->grids != NULL; i++)
    elector_log_grid_clear (&self->grids[i]);
  g_free (self->grids);
  g_free (self->states);
  g_free (self->beats);
  g_free (self->numbers);
}

/* Returns the line below the title: the system, unless the title names it, and whether key events are left out. */
char *
elector_hand_out_format_caption (const ElectorHandOut *self)
{
  g_autofree char *system = elector_paper_format_caption (self->scenario);
  GString *text = g_string_new (elector_scenario_get_title (self->scenario) != NULL ? system : "");

  if (self->n < self->n_all)
    {
      g_string_append (text, text->len > 0 ? " · " : "");
      g_string_append_printf (text, _("%u of %u key events"), self->n, self->n_all);
    }
  return g_string_free (text, FALSE);
}

/* --- A page --- */

/* Plays from the previous picture to that of key event i, or from the start of that event if others were left out
 * before it. The pace's pauses are skipped, since the reader decides when to go on. pace may be NULL. */
static json_t *
record_event (ElectorWebPage *page, const ElectorHandOut *self, guint i, const ElectorPace *pace,
              const ElectorPictureLayout *layouts, ElectorLessonPicture *picture)
{
  gboolean follows = i > 0 && self->numbers[i - 1] + 1 == self->numbers[i];
  ElectorTime time = follows ? MIN (self->states[i - 1].time, self->beats[i]->time) : self->beats[i]->time;
  ElectorWebAnimation *animation = elector_web_animation_begin (page, layouts);
  double playing = pace != NULL ? elector_pace_get_playing_time (pace, time) : 0;

  while (pace != NULL && time < self->states[i].time && playing < elector_pace_get_length (pace))
    {
      elector_picture_seek (picture, self->beats[time < self->beats[i]->time ? i - 1 : i], time);
      if (!elector_web_animation_add (animation, picture))
        break;
      playing = MAX (playing, elector_pace_get_playing_time (pace, time + 1)) + 1.0 / ELECTOR_FRAME_RATE;
      time = elector_pace_get_run_time (pace, playing);
    }
  if (pace == NULL)
    elector_web_animation_drop_frames (animation);
  elector_picture_seek (picture, self->beats[i], self->states[i].time);
  return elector_web_animation_end (animation, picture);
}

/* Returns the contents of an HTML file. Sets *has_stills, if that is not NULL, when a step is past a limit. */
GBytes *
elector_hand_out_make_page (const ElectorHandOut *self, gboolean *has_stills)
{
  g_autofree char *title = elector_paper_format_title (self->scenario);
  g_autofree char *caption = elector_hand_out_format_caption (self);
  g_autoptr (ElectorWebPage) page = elector_web_page_new (has_stills);
  ElectorLessonPicture picture = { .scenario = self->scenario, .trace = self->trace, .position = G_MAXUINT };
  ElectorPictureLayout layouts[ELECTOR_N_PICTURE_FORMS];
  ElectorPictureParts parts = { .has_logs = self->grids != NULL, .legend = self->states, .n_legend = self->n };
  ElectorTime end = 0;
  ElectorPace *pace = NULL;

  for (guint i = 0; i < self->n; i++)
    end = MAX (end, self->states[i].time);
  if (elector_trace_get_first (self->trace) == 0) /* The pace needs all records. */
    pace = elector_pace_new (elector_trace_get_beats (self->trace), end, FALSE);
  elector_picture_seek (&picture, NULL, end);
  elector_web_page_lay_out (layouts, &parts, &picture, NULL);
  for (guint i = 0; i < self->n; i++)
    {
      g_autofree char *time = elector_config_format_seconds (self->states[i].config, self->beats[i]->time);
      json_t *step = json_pack ("{s:[o]}", "runs", record_event (page, self, i, pace, layouts, &picture));

      elector_web_page_begin_step (page, time, layouts, &picture);
      elector_web_page_add_text (page, "text", elector_beat_get_sentence (self->beats[i], picture.state.config), NULL);
      elector_web_page_end_step (page, step);
    }
  g_clear_pointer (&pace, elector_pace_free);
  elector_state_clear (&picture.state);
  return elector_web_page_finish (page, title, caption, NULL);
}
