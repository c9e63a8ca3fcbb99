/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/landmark.h"

#include "base/text-template.h"
#include "base/units.h"
#include "core/node-text.h"
#include "trace/beats.h"
#include "trace/history.h"

#include <glib/gi18n-lib.h>

/* Changes of who is in charge are known without a search. How it all begins is none. */
static guint
find_change (ElectorTrace *trace, guint position, gboolean forward)
{
  guint n, i;
  const ElectorHistoryReign *reigns = elector_history_get_reigns (elector_trace_get_history (trace), &n);

  for (i = n; i > 1 && reigns[i - 1].position >= position;)
    i--;
  if (forward)
    return i < n ? reigns[i].position : ELECTOR_NO_RECORD;
  return i > 1 ? reigns[i - 1].position : ELECTOR_NO_RECORD;
}

/* The first beat that begins at position or after it; or the last one before it. */
static guint
find_beat (ElectorTrace *trace, guint position, gboolean forward)
{
  const ElectorBeats *beats = elector_trace_get_beats (trace);
  guint n = elector_beats_get_length (beats), i = n;

  while (i > 0 && elector_beats_get (beats, i - 1)->position >= position)
    i--;
  if (!forward)
    return i > 0 ? elector_beats_get (beats, i - 1)->position : ELECTOR_NO_RECORD;
  /* What has lasted up to the end of the trace begins with a record that is still to come. */
  if (i == n || elector_beats_get (beats, i)->position == elector_trace_get_length (trace))
    return ELECTOR_NO_RECORD;
  return elector_beats_get (beats, i)->position;
}

gboolean
elector_landmark_matches (const ElectorLandmark *self, ElectorTrace *trace, guint position)
{
  const ElectorRecord *record = elector_trace_get_record (trace, position);

  if (self->node != ELECTOR_NO_NODE && record->node != self->node)
    return FALSE;
  switch (self->kind)
    {
    case ELECTOR_LANDMARK_ELECTION:
      return record->kind == ELECTOR_RECORD_STEP
             && elector_trace_get_config (trace)->protocol->steps[record->code].starts_election;
    case ELECTOR_LANDMARK_ELECTED:
      return record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER;
    case ELECTOR_LANDMARK_CHANGE:
      return find_change (trace, position, TRUE) == position;
    case ELECTOR_LANDMARK_BREAK:
      return record->kind == ELECTOR_RECORD_VERDICT && record->code >= ELECTOR_VERDICT_BROKEN
             && (self->type == 0 || record->detail == self->type - 1);
    case ELECTOR_LANDMARK_LAMP:
      return record->kind == ELECTOR_RECORD_VERDICT;
    case ELECTOR_LANDMARK_MESSAGE:
      return record->kind == ELECTOR_RECORD_SEND && record->detail == self->type;
    case ELECTOR_LANDMARK_STEP:
      return record->kind == ELECTOR_RECORD_STEP && record->code == self->type;
    case ELECTOR_LANDMARK_BEAT:
      return find_beat (trace, position, TRUE) == position;
    case ELECTOR_LANDMARK_ARRIVAL:
      return record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_DROP;
    case ELECTOR_N_LANDMARKS:
    default:
      g_return_val_if_reached (FALSE);
    }
}

guint
elector_landmark_find_next (const ElectorLandmark *self, ElectorTrace *trace, guint from)
{
  guint length = elector_trace_get_length (trace);

  if (self->kind == ELECTOR_LANDMARK_CHANGE)
    return find_change (trace, from, TRUE);
  if (self->kind == ELECTOR_LANDMARK_BEAT)
    return find_beat (trace, from, TRUE);
  for (guint i = from; i < length; i++)
    if (elector_landmark_matches (self, trace, i))
      return i;
  return ELECTOR_NO_RECORD;
}

guint
elector_landmark_find_previous (const ElectorLandmark *self, ElectorTrace *trace, guint to)
{
  if (self->kind == ELECTOR_LANDMARK_CHANGE)
    return find_change (trace, to, FALSE);
  if (self->kind == ELECTOR_LANDMARK_BEAT)
    return find_beat (trace, to, FALSE);
  for (guint i = MIN (to, elector_trace_get_length (trace)); i > elector_trace_get_first (trace); i--)
    if (elector_landmark_matches (self, trace, i - 1))
      return i - 1;
  return ELECTOR_NO_RECORD;
}

/* The last record of the landmark that was found at a position. A beat can report several simultaneous events, and its
 * caption is only complete after all of them. It ends early where the next beat begins. */
guint
elector_landmark_find_end (const ElectorLandmark *self, ElectorTrace *trace, guint found)
{
  const ElectorBeats *beats;
  const ElectorBeat *beat;
  guint n, next;

  if (self->kind != ELECTOR_LANDMARK_BEAT)
    return found;
  beats = elector_trace_get_beats (trace);
  n = elector_beats_find (beats, found + 1, elector_trace_get_record (trace, found)->time);
  if (n == 0)
    return found;
  beat = elector_beats_get (beats, n - 1);
  next = n < elector_beats_get_length (beats) ? elector_beats_get (beats, n)->position : ELECTOR_NO_RECORD;
  for (guint i = 0; i < beat->records->len; i++)
    {
      guint position = g_array_index (beat->records, guint, i);

      if (position < next && elector_trace_get_record (trace, position)->time == beat->time)
        found = MAX (found, position);
    }
  return found;
}

/* That it was not found up to a time, in a sentence, translated. */
char *
elector_landmark_format_missing (const ElectorLandmark *self, const ElectorConfig *config, ElectorTime until)
{
  static const char *const texts[ELECTOR_N_LANDMARKS] = {
    [ELECTOR_LANDMARK_ELECTION] = N_("No election starts up to %s"),
    [ELECTOR_LANDMARK_ELECTED] = N_("No node becomes the leader up to %s"),
    [ELECTOR_LANDMARK_CHANGE] = N_("The leader does not change up to %s"),
    [ELECTOR_LANDMARK_BREAK] = N_("No violation occurs up to %s"),
    [ELECTOR_LANDMARK_LAMP] = N_("No property changes its status up to %s"),
    [ELECTOR_LANDMARK_STEP] = N_("This line does not run up to %s"),
    [ELECTOR_LANDMARK_ARRIVAL] = N_("No message arrives up to %s"),
  };
  g_autofree char *clock = elector_format_seconds (until);

  /* Without a time, the message stays the same from step to step, and the window shows it only once. */
  if (self->kind == ELECTOR_LANDMARK_BEAT)
    return g_strdup (_("No further key event follows soon"));
  if (self->kind == ELECTOR_LANDMARK_MESSAGE)
    return g_strdup_printf (_("No %s is sent up to %s"),
                            elector_protocol_get_message_name (config->protocol, self->type), clock);
  return g_strdup_printf (elector_translate_format ("%s", texts[self->kind]), clock);
}
