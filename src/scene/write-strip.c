/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/write-strip.h"

#include "core/node-ids.h"
#include "trace/log-comparisons.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define MARGIN 10.0
#define GAP 4.0
#define PADDING 6.0
#define TEXT_SIZE 12.0
#define LINE_HEIGHT 14.0
#define SQUARE_SIZE 16.0

/* Beside a steady client, the named writes after the first take at most this share of the room. */
#define NAMED_SHARE 0.6

#define MAX_DESCRIBED 12

gboolean
elector_write_strip_applies (const ElectorState *state, const ElectorFocus *focus)
{
  return state->config->protocol->has_log && elector_protocol_shows_log (state->config->protocol)
         && !state->client.fencing && (focus == NULL || !focus->has_resource);
}

void
elector_write_paint_square (ElectorPen *pen, ElectorWriteFate fate, ElectorBox box)
{
  /* Only an acknowledged write is filled. */
  static const struct
  {
    const char *sign;
    ElectorColor color;
    gboolean is_filled;
  } looks[ELECTOR_N_WRITE_FATES] = {
    [ELECTOR_WRITE_WAITING] = { NULL, ELECTOR_COLOR_DIM },
    [ELECTOR_WRITE_ACCEPTED] = { "✓", ELECTOR_COLOR_ANSWER, TRUE },
    [ELECTOR_WRITE_UNCONFIRMED] = { "?", ELECTOR_COLOR_DIM },
    [ELECTOR_WRITE_COMMITTED] = { "✓", ELECTOR_COLOR_ANSWER },
    [ELECTOR_WRITE_DISCARDED] = { "×", ELECTOR_COLOR_FOREGROUND },
    [ELECTOR_WRITE_FAILED] = { "–", ELECTOR_COLOR_DIM },
    [ELECTOR_WRITE_LOST] = { "×", ELECTOR_COLOR_CUT, TRUE },
  };
  double size = fmin (box.width, box.height);
  const ElectorInk ink = { size * 0.85, TRUE,
                           looks[fate].is_filled ? ELECTOR_COLOR_ON_MESSAGE : ELECTOR_COLOR_FOREGROUND, 1 };

  pen->box (pen, looks[fate].color, 1, box.x, box.y, box.width, box.height, size / 5, !looks[fate].is_filled);
  if (looks[fate].sign != NULL && size >= ELECTOR_WRITE_MIN_SIGNED_SIZE)
    elector_pen_write (pen, looks[fate].sign, &ink, box.x + box.width / 2, box.y + box.height / 2, 0.5, G_MAXDOUBLE);
}

/* --- In words --- */

static char *
format_name (const ElectorWriteChange *write, const ElectorConfig *config)
{
  g_autofree char *name = g_strdup_printf (ELECTOR_WRITE_PREFIX "%u", write->number);

  /* Translators: a write, like "w2", and the node that the client sent it to; its fate follows */
  return g_strdup_printf (_ ("%s to node %u:"), name, elector_config_get_id (config, write->node));
}

char *
elector_write_change_format (const ElectorWriteChange *self, const ElectorConfig *config)
{
  g_autofree char *name = format_name (self, config);

  return g_strconcat (name, " ", elector_write_fate_to_text (self->fate), NULL);
}

static char *
format_total (const ElectorStateClient *client)
{
  if (client->lost > 0)
    return g_strdup_printf (
        g_dngettext (GETTEXT_PACKAGE, "%u accepted write lost", "%u accepted writes lost", client->lost), client->lost);
  /* Translators: a number of writes */
  return g_strdup_printf (C_ ("writes", "%u sent"), client->asked);
}

static int
compare_writes (gconstpointer a, gconstpointer b)
{
  const ElectorWriteChange *one = a, *other = b;

  if (one->is_single != other->is_single)
    return other->is_single - one->is_single;
  return (one->number > other->number) - (one->number < other->number);
}

char *
elector_write_strip_describe (ElectorTrace *trace, guint position, const ElectorState *state)
{
  g_autoptr (GArray) writes = elector_trace_list_write_fates (trace, position);
  g_autofree char *total = format_total (&state->client);
  GString *text = g_string_new (NULL);

  g_string_printf (text, _ ("%s: %s"), _ ("Writes"), total);
  g_array_sort (g_array_set_size (writes, MIN (writes->len, MAX_DESCRIBED)), compare_writes);
  for (guint i = 0; i < writes->len; i++)
    {
      g_autofree char *write =
          elector_write_change_format (&g_array_index (writes, ElectorWriteChange, i), state->config);

      g_string_append_printf (text, "; %s", write);
    }
  return g_string_free (g_string_append_c (text, '.'), FALSE);
}

/* --- The picture --- */

static ElectorInk
get_ink (const ElectorPen *pen, gboolean is_bold, gboolean is_red)
{
  return (ElectorInk) { TEXT_SIZE * pen->text_scale, is_bold, is_red ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_FOREGROUND,
                        1 };
}

static double
measure_lines (ElectorPen *pen, const char *first, const char *second)
{
  const ElectorInk bold = get_ink (pen, TRUE, FALSE), plain = get_ink (pen, FALSE, FALSE);

  return ceil (fmax (elector_pen_measure (pen, first, &bold, NULL), elector_pen_measure (pen, second, &plain, NULL)));
}

static void
write_lines (ElectorPen *pen, const char *first, const char *second, gboolean is_red, ElectorPoint left)
{
  const ElectorInk bold = get_ink (pen, TRUE, FALSE), plain = get_ink (pen, FALSE, is_red);
  double half_line = round (LINE_HEIGHT / 2 * pen->text_scale);

  elector_pen_write (pen, first, &bold, left.x, left.y - half_line, 0, G_MAXDOUBLE);
  elector_pen_write (pen, second, &plain, left.x, left.y + half_line, 0, G_MAXDOUBLE);
}

static double
get_square_size (const ElectorPen *pen)
{
  return round (SQUARE_SIZE * pen->text_scale);
}

/* A cell includes the gap after it. */
static double
measure_cell (ElectorPen *pen, const ElectorWriteChange *write, const ElectorConfig *config)
{
  g_autofree char *name = write->is_single ? format_name (write, config) : NULL;

  if (name == NULL)
    return get_square_size (pen) + GAP / 2;
  return get_square_size (pen) + 3 * PADDING + measure_lines (pen, name, elector_write_fate_to_text (write->fate))
         + GAP;
}

/* Names the single writes whose fate has changed last, and fills the rest with the newest squares. The heading gives
 * way if no name has room beside it. */
GArray *
elector_write_strip_lay_out (ElectorPen *pen, ElectorTrace *trace, guint position, const ElectorState *state,
                             ElectorBox band)
{
  g_autoptr (GArray) list = elector_trace_list_write_fates (trace, position);
  const ElectorWriteChange *writes = (gpointer) list->data;
  g_autofree char *total = format_total (&state->client);
  GArray *cells = g_array_new (FALSE, FALSE, sizeof (ElectorWriteCell));
  double left = 2 * MARGIN + measure_lines (pen, _ ("Writes"), total), used = 0;

  for (guint i = 0; i < list->len; i++)
    {
      ElectorWriteCell cell = { writes[i], .box.width = measure_cell (pen, &writes[i], state->config) };
      double share = state->client.interval > 0 && cells->len > 0 ? NAMED_SHARE : 1;

      if (!writes[i].is_single)
        continue;
      if (cells->len == 0 && left + cell.box.width > band.width)
        left = MARGIN;
      if (used + cell.box.width > share * (band.width - left))
        break;
      used += cell.box.width;
      g_array_append_val (cells, cell);
    }
  g_array_sort (list, compare_writes);
  for (guint i = list->len; i-- > 0 && !writes[i].is_single;)
    {
      ElectorWriteCell cell = { writes[i], .box.width = measure_cell (pen, &writes[i], state->config) };

      used += cell.box.width;
      if (left + used <= band.width - GAP)
        g_array_append_val (cells, cell);
    }
  g_array_sort (cells, compare_writes);
  for (guint i = 0; i < cells->len; i++)
    {
      ElectorBox *box = &g_array_index (cells, ElectorWriteCell, i).box;

      *box = (ElectorBox) { band.x + left, band.y + GAP, box->width, band.height - 2 * GAP };
      left += box->width;
    }
  return cells;
}

static void
paint_cell (const ElectorWriteCell *self, ElectorPen *pen, const ElectorConfig *config)
{
  const ElectorBox *box = &self->box;
  gboolean is_lost = self->write.fate == ELECTOR_WRITE_LOST;
  double size = get_square_size (pen), middle = box->y + box->height / 2;
  g_autofree char *name = self->write.is_single ? format_name (&self->write, config) : NULL;

  elector_write_paint_square (
      pen, self->write.fate,
      (ElectorBox) { box->x + (name != NULL ? PADDING : 0), round (middle - size / 2), size, size });
  if (name == NULL)
    return;
  pen->box (pen, is_lost ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_FOREGROUND, is_lost ? 1 : 0.25, box->x, box->y,
            box->width - GAP, box->height, PADDING, TRUE);
  write_lines (pen, name, elector_write_fate_to_text (self->write.fate), is_lost,
               (ElectorPoint) { box->x + size + 2 * PADDING, middle });
}

void
elector_write_strip_paint (ElectorPen *pen, ElectorTrace *trace, guint position, const ElectorState *state,
                           ElectorBox band)
{
  g_autoptr (GArray) cells = elector_write_strip_lay_out (pen, trace, position, state, band);
  g_autofree char *total = format_total (&state->client);

  if (cells->len == 0 || g_array_index (cells, ElectorWriteCell, 0).box.x > band.x + MARGIN)
    write_lines (pen, _ ("Writes"), total, state->client.lost > 0,
                 (ElectorPoint) { band.x + MARGIN, band.y + band.height / 2 });
  for (guint i = 0; i < cells->len; i++)
    paint_cell (&g_array_index (cells, ElectorWriteCell, i), pen, state->config);
}
