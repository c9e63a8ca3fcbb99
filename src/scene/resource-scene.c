/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/resource-scene.h"

#include "base/text-template.h"
#include "core/lease.h"
#include "core/node-ids.h"
#include "scene/client-strip.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* Limits the cost of a frame. Older writes are not shown. */
#define MAX_RECORDS 20000u

#define MARGIN 10.0
#define GAP 4.0
#define PADDING 5.0
#define LINE_HEIGHT 14.0

/* Below this width the heading is brief, because the entries need the room. */
#define LONG_HEADING_WIDTH 480.0

#define TEXT_SIZE 12.0
#define JOB_SCALE 1.3
#define SUBJECT_SCALE 1.4

static ElectorInk
get_ink (const ElectorPen *pen, ElectorColor color)
{
  return (ElectorInk) { TEXT_SIZE * pen->text_scale, FALSE, color, 1 };
}

/* Returns how far the middle of each of two lines is from that of their box. */
static double
get_half_line (const ElectorPen *pen)
{
  return round (LINE_HEIGHT / 2 * pen->text_scale);
}

static double
get_box_height (const ElectorPen *pen)
{
  return 4 * get_half_line (pen) + GAP;
}

static double
get_band_height (const ElectorPen *pen)
{
  return get_box_height (pen) + 2 * GAP;
}

static gboolean
is_subject (const ElectorFocus *focus)
{
  return focus != NULL && focus->has_resource;
}

/* In the focus, the heading has a line of its own, which leaves the whole width to the entries. */
static double
get_heading_height (const ElectorPen *pen, const ElectorFocus *focus)
{
  return is_subject (focus) ? 2 * get_half_line (pen) + 3 * GAP : 0;
}

/* A lesson's job queue is drawn larger. A resource in the focus is larger still, and never smaller than the font. */
static double
get_text_scale (ElectorPen *pen, const ElectorConfig *config, const ElectorFocus *focus)
{
  if (is_subject (focus))
    return fmax (SUBJECT_SCALE, elector_pen_get_font_size (pen) / TEXT_SIZE);
  return focus != NULL && elector_resource_is_job_queue (config) ? fmax (pen->text_scale, JOB_SCALE) : pen->text_scale;
}

/* Returns the height of the band that the resource is painted in. Outside lessons, focus and config may be NULL. */
double
elector_resource_get_height (ElectorPen *pen, const ElectorConfig *config, const ElectorFocus *focus)
{
  const ElectorPen scaled = { .text_scale = get_text_scale (pen, config, focus) };

  return get_band_height (&scaled) + get_heading_height (&scaled, focus);
}

/* Whether each write assigns what its leader takes to be the next job. A replicated log has positions of its own. */
gboolean
elector_resource_is_job_queue (const ElectorConfig *config)
{
  return elector_config_get_vocabulary (config) == elector_vocabulary_find ("jobs") && !config->protocol->has_log;
}

static gboolean
is_fenced (const ElectorRecord *record)
{
  return record->kind == ELECTOR_RECORD_REFUSE && (guint8) record->code == ELECTOR_REFUSAL_FENCED;
}

/* Finds the reason for the writes that are missing before each entry, if all were refused for the same one. */
static void
explain_missing (ElectorResourceScene *self, ElectorTrace *trace, guint first, guint position)
{
  for (ElectorResourceEntry *entry = self->entries; entry < self->entries + self->n_entries; entry++)
    {
      guint counts[ELECTOR_N_REFUSALS] = { 0 };

      entry->why_missing = ELECTOR_N_REFUSALS;
      for (guint i = first; i < position && entry->n_missing > 0; i++)
        {
          const ElectorRecord *record = elector_trace_get_record (trace, i);

          if (record->kind == ELECTOR_RECORD_REFUSE && entry->write.number - record->a - 1 < entry->n_missing
              && ++counts[(guint8) record->code] == entry->n_missing)
            entry->why_missing = (ElectorRefusal) (guint8) record->code;
        }
    }
}

/* Counts the writes just before each entry that have not reached the resource, back to that of the entry before it. */
static void
count_missing (ElectorResourceScene *self, ElectorTrace *trace, guint first, guint position)
{
  guint32 oldest = G_MAXUINT32;
  guint i = position;

  for (guint k = 1; k < self->n_entries; k++)
    {
      guint32 before = self->entries[k - 1].write.number;

      if (self->entries[k].write.number > before + 1)
        {
          self->entries[k].n_missing = self->entries[k].write.number - before - 1;
          oldest = MIN (oldest, before);
        }
    }
  /* A write is accepted after the client has sent it, so the search ends where the oldest one was sent. */
  for (; i > first && oldest != G_MAXUINT32; i--)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i - 1);

      if (record->kind == ELECTOR_RECORD_WRITE && record->a <= oldest)
        break;
      for (guint k = 1; k < self->n_entries && (record->kind == ELECTOR_RECORD_ACCEPT || is_fenced (record)); k++)
        {
          ElectorResourceEntry *entry = &self->entries[k];

          if (record->a < entry->write.number)
            entry->n_missing = MIN (entry->n_missing, entry->write.number - record->a - 1);
        }
    }
  explain_missing (self, trace, i, position);
}

/* Adds a fenced write to the entries, which are read from the newest. Returns their number. */
static guint
add_rejected (ElectorResourceEntry *newest, guint n, const ElectorRecord *record)
{
  if (n > 0 && newest[n - 1].n_rejected > 0 && newest[n - 1].write.node == record->node
      && newest[n - 1].token == record->c && newest[n - 1].fence == record->b)
    {
      newest[n - 1].n_rejected++;
      return n;
    }
  newest[n] =
      (ElectorResourceEntry) { { record->a, record->node }, .n_rejected = 1, .token = record->c, .fence = record->b };
  return n + 1;
}

/* Numbers the jobs from the start of the run. A write that overwrites another assigns the same job again, and any
 * other write assigns the next job. */
static void
number_jobs (ElectorResourceScene *self, ElectorTrace *trace, guint position)
{
  g_autoptr (GHashTable) jobs = g_hash_table_new (NULL, NULL); /* by write */
  g_autoptr (GArray) counts = g_array_new (FALSE, TRUE, sizeof (guint32));

  for (guint i = 0; i < position; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      guint job = 0;

      if (record->kind != ELECTOR_RECORD_ACCEPT)
        continue;
      job = GPOINTER_TO_UINT (g_hash_table_lookup (jobs, GUINT_TO_POINTER (record->b)));
      if (job == 0)
        job = g_array_set_size (counts, counts->len + 1)->len;
      g_array_index (counts, guint32, job - 1)++;
      g_hash_table_insert (jobs, GUINT_TO_POINTER (record->a), GUINT_TO_POINTER (job));
    }
  for (ElectorResourceEntry *entry = self->entries; entry < self->entries + self->n_entries; entry++)
    if (entry->n_rejected == 0)
      {
        entry->job = GPOINTER_TO_UINT (g_hash_table_lookup (jobs, GUINT_TO_POINTER (entry->write.number)));
        entry->n_assigned = g_array_index (counts, guint32, entry->job - 1);
      }
}

/* Reads the entries as they are after the records before position. */
void
elector_resource_scene_read (ElectorResourceScene *self, ElectorTrace *trace, guint position)
{
  ElectorResourceEntry newest[ELECTOR_RESOURCE_MAX_ENTRIES];
  guint first = MAX (elector_trace_get_first (trace), position - MIN (position, MAX_RECORDS));
  g_autoptr (GHashTable) gone = g_hash_table_new (NULL, NULL);
  guint n = 0;

  for (guint i = position; i > first && n < ELECTOR_RESOURCE_MAX_ENTRIES; i--)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i - 1);

      if (is_fenced (record))
        n = add_rejected (newest, n, record);
      if (record->kind != ELECTOR_RECORD_ACCEPT)
        continue;
      if (g_hash_table_add (gone, GUINT_TO_POINTER (record->a)))
        newest[n++] = (ElectorResourceEntry) { { record->a, record->node }, { record->b, record->peer } };
      g_hash_table_add (gone, GUINT_TO_POINTER (record->b));
    }
  self->config = elector_trace_get_config (trace);
  self->n_entries = n;
  for (guint i = 0; i < n; i++)
    self->entries[i] = newest[n - 1 - i];
  if (!elector_resource_is_job_queue (self->config))
    count_missing (self, trace, first, position);
  else if (first == 0)
    number_jobs (self, trace, position);
}

/* client is that of the state at the position that was read. */
void
elector_resource_scene_mark_lost (ElectorResourceScene *self, const ElectorStateClient *client)
{
  for (guint i = 0; i < self->n_entries; i++)
    for (guint k = 0; k < client->n_recent; k++)
      self->entries[i].is_lost |= client->recent[k].lost && client->recent[k].number == self->entries[i].write.number;
}

static char *
format_write (const ElectorResourceScene *self, const ElectorResourceWrite *write)
{
  g_autofree char *name = g_strdup_printf (ELECTOR_WRITE_PREFIX "%u", write->number);

  /* Translators: a write, like "w2", and the node that accepted it; keep it short */
  return g_strdup_printf (_ ("%s by node %u"), name, elector_config_get_id (self->config, write->node));
}

/* One place in the band, with one or two lines of text. */
typedef struct
{
  char *lines[2];
  gboolean is_lost[2];
  gboolean has_box;
  gboolean is_rejected;
  gboolean is_job;
  gboolean is_duplicate;
} Cell;

static void
cell_clear (gpointer data)
{
  g_free (((Cell *) data)->lines[0]);
  g_free (((Cell *) data)->lines[1]);
}

/* An overwritten write is struck out above the one that replaced it. */
static Cell
describe_accepted (const ElectorResourceScene *self, const ElectorResourceEntry *entry)
{
  char *text = format_write (self, &entry->write);

  if (entry->overwritten.number == 0)
    return (Cell) { { text }, { entry->is_lost }, .has_box = TRUE };
  return (Cell) { { format_write (self, &entry->overwritten), text }, { TRUE, entry->is_lost }, .has_box = TRUE };
}

/* A job has no number if the start of the run was too long ago to be read. */
static Cell
describe_job (const ElectorResourceScene *self, const ElectorResourceEntry *entry)
{
  g_autofree char *name = entry->job > 0 ? g_strdup_printf (_ ("job %u"), entry->job) : g_strdup (_ ("a job"));
  guint32 id = elector_config_get_id (self->config, entry->write.node);
  Cell cell = { .has_box = TRUE, .is_job = TRUE, .is_duplicate = entry->overwritten.number != 0 };

  /* Translators: a job, like "job 7" */
  cell.lines[0] = !cell.is_duplicate       ? g_steal_pointer (&name)
                  : entry->n_assigned == 2 ? g_strdup_printf (_ ("%s, assigned twice"), name)
                                           : g_strdup_printf (_ ("%s, assigned again"), name);
  cell.lines[1] = cell.is_duplicate
                      ? g_strdup_printf (_ ("by node %u and by node %u"),
                                         elector_config_get_id (self->config, entry->overwritten.node), id)
                      : g_strdup_printf (_ ("by node %u"), id);
  return cell;
}

static Cell
describe_rejected (const ElectorResourceScene *self, const ElectorResourceEntry *entry)
{
  Cell cell = { .has_box = TRUE, .is_rejected = TRUE };

  cell.lines[0] = entry->n_rejected == 1 && !elector_resource_is_job_queue (self->config)
                      ? format_write (self, &entry->write)
                      : g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u write by node %u", "%u writes by node %u",
                                                      entry->n_rejected),
                                         entry->n_rejected, elector_config_get_id (self->config, entry->write.node));
  cell.lines[1] =
      elector_vocabulary_reword (self->config, g_strdup_printf (elector_protocol_has_tokens (self->config->protocol)
                                                                    ? _ ("rejected: token %u < %u")
                                                                    : _ ("rejected: term %u < %u"),
                                                                entry->token, entry->fence));
  return cell;
}

static Cell
describe_missing (const ElectorResourceScene *self, const ElectorResourceEntry *entry)
{
  static const char *const reasons[ELECTOR_N_REFUSALS + 1] = {
    [ELECTOR_REFUSAL_DOWN] = N_ ("no answer"),         [ELECTOR_REFUSAL_NO_LEADER] = N_ ("no leader known"),
    [ELECTOR_REFUSAL_NOT_ME] = N_ ("not the leader"),  [ELECTOR_REFUSAL_BUSY] = N_ ("leader busy"),
    [ELECTOR_REFUSAL_DEPOSED] = N_ ("leader deposed"), [ELECTOR_REFUSAL_FENCED] = N_ ("not accepted"),
    [ELECTOR_N_REFUSALS] = N_ ("not accepted"),
  };
  guint32 last = entry->write.number - 1;

  return (Cell) { { entry->n_missing == 1
                        ? g_strdup_printf (ELECTOR_WRITE_PREFIX "%u", last)
                        : g_strdup_printf (ELECTOR_WRITE_PREFIX "%u–%u", last + 1 - entry->n_missing, last),
                    elector_vocabulary_reword (self->config, g_strdup (_ (reasons[entry->why_missing]))) } };
}

/* Returns the cells from the oldest to the newest. */
static GArray *
list_cells (const ElectorResourceScene *self)
{
  GArray *cells = g_array_new (FALSE, FALSE, sizeof (Cell));

  g_array_set_clear_func (cells, cell_clear);
  for (const ElectorResourceEntry *entry = self->entries; entry < self->entries + self->n_entries; entry++)
    {
      Cell cell = entry->n_rejected > 0                          ? describe_rejected (self, entry)
                  : elector_resource_is_job_queue (self->config) ? describe_job (self, entry)
                                                                 : describe_accepted (self, entry);

      if (entry->n_missing > 0)
        g_array_append_vals (cells, (Cell[]) { describe_missing (self, entry) }, 1);
      g_array_append_val (cells, cell);
    }
  return cells;
}

static ElectorInk
get_line_ink (const Cell *self, const ElectorPen *pen, guint line)
{
  gboolean is_red = (self->is_rejected && line == 1) || self->is_duplicate;
  ElectorInk ink = get_ink (pen, !self->has_box ? ELECTOR_COLOR_DIM
                                 : is_red       ? ELECTOR_COLOR_CUT
                                                : ELECTOR_COLOR_FOREGROUND);

  ink.bold = self->is_job && line == 0;
  return ink;
}

static double
measure_cell (const Cell *self, ElectorPen *pen)
{
  double width = 0;

  for (guint i = 0; i < 2 && self->lines[i] != NULL; i++)
    {
      const ElectorInk ink = get_line_ink (self, pen, i);

      width = fmax (width, elector_pen_measure (pen, self->lines[i], &ink, NULL));
    }
  return ceil (width) + 2 * PADDING;
}

/* x and y are the center of the text. */
static void
write_lost (ElectorPen *pen, const char *text, double x, double y, double room)
{
  const ElectorInk ink = get_ink (pen, ELECTOR_COLOR_CUT);
  double length = elector_pen_write (pen, text, &ink, x, y, 0.5, room);

  elector_pen_fill (pen, ELECTOR_COLOR_CUT, 1, x - length / 2, elector_pen_snap (pen, y), length, 1);
}

static void
paint_cell (const Cell *self, ElectorPen *pen, double x, double y, double width)
{
  gboolean is_wrong = self->is_rejected || self->is_duplicate || self->is_lost[0] || self->is_lost[1];
  ElectorColor color = is_wrong ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_FOREGROUND;
  double middle = y + get_box_height (pen) / 2 - (self->lines[1] != NULL ? get_half_line (pen) : 0);

  /* What the resource has never held has no fill. */
  if (self->has_box && !self->is_rejected)
    pen->box (pen, color, 0.07, x, y, width, get_box_height (pen), 6, FALSE);
  if (self->has_box)
    pen->box (pen, color, is_wrong ? 1 : 0.25, x, y, width, get_box_height (pen), 6, TRUE);
  for (guint i = 0; i < 2 && self->lines[i] != NULL; i++)
    {
      const ElectorInk ink = get_line_ink (self, pen, i);
      double line = middle + 2 * i * get_half_line (pen);

      if (self->is_lost[i])
        write_lost (pen, self->lines[i], x + width / 2, line, width);
      else
        elector_pen_write (pen, self->lines[i], &ink, x + width / 2, line, 0.5, width);
    }
}

double
elector_token_paint (ElectorPen *pen, const char *text, const ElectorInk *ink, gboolean is_stale, double x, double y,
                     double align)
{
  ElectorColor color = is_stale ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_TEAL;
  ElectorPoint size = elector_pen_measure_pill (pen, text, ink);
  double width = ceil (size.x);
  double height = ceil (size.y) + 2;
  double left = elector_pen_snap (pen, x - align * width);
  double top = elector_pen_snap (pen, y - height / 2);

  pen->box (pen, color, ELECTOR_TINT_ALPHA / 2, left, top, width, height, height / 2, FALSE);
  pen->box (pen, color, 1, left, top, width, height, height / 2, TRUE);
  elector_pen_write (pen, text, ink, left + width / 2, top + height / 2, 0.5, G_MAXDOUBLE);
  return width;
}

/* Paints the lowest token or term that the resource accepts, if it fits in room. Returns the width that it takes. */
static double
paint_fence (ElectorPen *pen, const ElectorState *state, double x, double y, double room, gboolean is_brief)
{
  const ElectorInk ink = get_ink (pen, ELECTOR_COLOR_FOREGROUND);
  gboolean has_tokens = elector_protocol_has_tokens (state->config->protocol);
  const char *format = is_brief ? (has_tokens ? _ ("token ≥ %u") : _ ("term ≥ %u"))
                                : (has_tokens ? _ ("needs token ≥ %u") : _ ("needs term ≥ %u"));
  g_autofree char *text = elector_vocabulary_reword (
      state->config, g_strdup_printf (elector_translate_format ("%u", format), state->client.fence));

  if (ceil (elector_pen_measure_pill (pen, text, &ink).x) + MARGIN > room)
    return 0;
  return elector_token_paint (pen, text, &ink, FALSE, x, y + get_box_height (pen) / 2, 0) + MARGIN;
}

static char *
format_lost (const ElectorState *state)
{
  guint n = state->client.lost;

  if (state->client.accepted == 0 && n == 0)
    return g_strdup (C_ ("resource", "empty"));
  if (elector_resource_is_job_queue (state->config))
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u duplicate", "%u duplicates", n), n);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u accepted write lost", "%u accepted writes lost", n), n);
}

static const char *
get_title (const ElectorConfig *config)
{
  return elector_resource_is_job_queue (config) ? _ ("Job queue") : _ ("Shared resource");
}

/* Paints the heading in two lines, or in one that shrinks to fit the band. Returns its width. */
static double
paint_heading (ElectorPen *pen, const ElectorState *state, double y, double width, gboolean is_one_line)
{
  guint n_lost = state->client.lost;
  ElectorInk heading_ink = { TEXT_SIZE * pen->text_scale, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  ElectorInk ink = get_ink (pen, n_lost > 0 ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_FOREGROUND);
  g_autofree char *lost = format_lost (state);
  double middle = y + get_box_height (pen) / 2;

  if (is_one_line)
    {
      double x = MARGIN + GAP;
      double needed = elector_pen_measure (pen, get_title (state->config), &heading_ink, NULL) + ink.size
                      + elector_pen_measure (pen, lost, &ink, NULL);

      heading_ink.size = ink.size *= CLAMP ((width - 2 * x) / needed, 0.5, 1);
      x += elector_pen_write (pen, get_title (state->config), &heading_ink, x, middle, 0, G_MAXDOUBLE) + ink.size;
      return x + elector_pen_write (pen, lost, &ink, x, middle, 0, G_MAXDOUBLE) - MARGIN;
    }
  return fmax (elector_pen_write (pen, get_title (state->config), &heading_ink, MARGIN, middle - get_half_line (pen), 0,
                                  G_MAXDOUBLE),
               elector_pen_write (pen, lost, &ink, MARGIN, middle + get_half_line (pen), 0, G_MAXDOUBLE));
}

/* Paints as many of the newest entries as fit in the band that begins at y. */
static void
paint_band (const ElectorResourceScene *self, ElectorPen *pen, const ElectorState *state, double y, double width,
            double heading_height)
{
  g_autoptr (GArray) cells = list_cells (self);
  gboolean is_brief = width < LONG_HEADING_WIDTH * pen->text_scale;
  gboolean is_stacked = heading_height > 0;
  double top = y + (is_stacked ? (heading_height + GAP - get_box_height (pen)) / 2 : GAP);
  double left = 2 * MARGIN + ceil (paint_heading (pen, state, top, width, is_stacked));
  double widths[2 * ELECTOR_RESOURCE_MAX_ENTRIES];
  double room = width - GAP - left;
  guint first = cells->len;

  /* A rejected write states the fence itself, so it has priority. */
  if (!is_stacked && first > 0 && g_array_index (cells, Cell, first - 1).is_rejected)
    room -= measure_cell (&g_array_index (cells, Cell, first - 1), pen) + GAP;
  if (state->client.fencing && state->client.fence > 0)
    left += paint_fence (pen, state, left, top, room, is_brief);
  if (is_stacked)
    {
      left = MARGIN + GAP;
      top = y + heading_height;
    }
  for (room = width - GAP - left; first > 0; first--)
    {
      widths[first - 1] = measure_cell (&g_array_index (cells, Cell, first - 1), pen);
      room -= widths[first - 1] + GAP;
      if (room < 0)
        break;
    }
  for (guint i = first; i < cells->len; left += widths[i++] + GAP)
    paint_cell (&g_array_index (cells, Cell, i), pen, left, top, widths[i]);
}

/* Reads and paints the resource of a state, which is that of the trace at position, or else the strip of its writes.
 * focus may be NULL. */
void
elector_resource_paint (ElectorPen *pen, ElectorTrace *trace, guint position, const ElectorState *state,
                        const ElectorFocus *focus, double y, double width)
{
  const double border = 2;
  const double text_scale = pen->text_scale;
  const double height = elector_resource_get_height (pen, state->config, focus);
  ElectorResourceScene resource;

  if (elector_client_strip_applies (state, focus))
    {
      elector_client_strip_paint (pen, trace, position, state, (ElectorBox) { 0, y, width, height });
      return;
    }
  pen->text_scale = get_text_scale (pen, state->config, focus);
  if (is_subject (focus))
    {
      pen->box (pen, ELECTOR_COLOR_FOCUS, 1, GAP, y, width - 2 * GAP, height, 10, FALSE);
      pen->box (pen, ELECTOR_COLOR_BACKGROUND, 1, GAP + border, y + border, width - 2 * (GAP + border),
                height - 2 * border, 10 - border, FALSE);
    }
  elector_resource_scene_read (&resource, trace, position);
  elector_resource_scene_mark_lost (&resource, &state->client);
  paint_band (&resource, pen, state, y, width, get_heading_height (pen, focus));
  pen->text_scale = text_scale;
}

/* Returns the band in words: its heading, and its cells from the oldest to the newest. */
static char *
describe_band (ElectorTrace *trace, guint position, const ElectorState *state)
{
  g_autofree char *lost = format_lost (state);
  g_autoptr (GArray) cells = NULL;
  GString *text = g_string_new (NULL);
  ElectorResourceScene resource;

  elector_resource_scene_read (&resource, trace, position);
  elector_resource_scene_mark_lost (&resource, &state->client);
  cells = list_cells (&resource);
  g_string_printf (text, _ ("%s: %s"), get_title (state->config), lost);
  for (guint i = 0; i < cells->len; i++)
    {
      const Cell *cell = &g_array_index (cells, Cell, i);

      for (guint k = 0; k < 2 && cell->lines[k] != NULL; k++)
        {
          g_string_append_printf (text, "%s%s", k == 0 ? "; " : ", ", cell->lines[k]);
          if (cell->is_lost[k])
            g_string_append_printf (text, " (%s)", _ ("lost"));
        }
    }
  return g_string_free (g_string_append_c (text, '.'), FALSE);
}

/* Describes what elector_resource_paint() paints. focus may be NULL. */
char *
elector_resource_describe (ElectorTrace *trace, guint position, const ElectorState *state, const ElectorFocus *focus)
{
  return elector_client_strip_applies (state, focus) ? elector_client_strip_describe (trace, position, state)
                                                     : describe_band (trace, position, state);
}
