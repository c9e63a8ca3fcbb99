/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/client-strip.h"

#include "core/node-ids.h"
#include "trace/log-comparisons.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <stdlib.h>

#define MARGIN 10.0
#define GAP 4.0
#define PADDING 6.0
#define TEXT_SIZE 12.0
#define LINE_HEIGHT 14.0
#define SQUARE_SIZE 16.0

/* Beside a steady client, the named writes after the first take at most this share of the room. */
#define NAMED_SHARE 0.6

#define MAX_DESCRIBED 12

/* Without a log or with fencing, the resource decides the fate of a write. But it cannot show a read, or a write that
 * a program answers itself or keeps in an unseen log. A fence is worth more than reads, until one of them is wrong. */
gboolean
elector_client_strip_applies (const ElectorState *state, const ElectorFocus *focus)
{
  const ElectorProtocol *protocol = state->config->protocol;
  gboolean has_log = protocol->has_log && elector_protocol_shows_log (protocol);

  if (protocol->answers_writes || protocol->has_unseen_log)
    return TRUE;
  if (focus != NULL && focus->has_resource)
    return FALSE;
  if (state->client.fencing)
    return elector_safety_has_wrong_read (&state->safety);
  return has_log || state->safety.history.n_reads > 0;
}

static void
paint_sign (ElectorPen *pen, ElectorFate fate, gboolean is_round, ElectorBox box)
{
  /* Only an operation that has succeeded for the client is filled. */
  static const struct
  {
    const char *sign;
    ElectorColor color;
    gboolean is_filled;
  } looks[ELECTOR_N_FATES] = {
    [ELECTOR_FATE_WAITING] = { NULL, ELECTOR_COLOR_DIM },
    [ELECTOR_FATE_ACCEPTED] = { "✓", ELECTOR_COLOR_ANSWER, TRUE },
    [ELECTOR_FATE_UNCONFIRMED] = { "?", ELECTOR_COLOR_DIM },
    [ELECTOR_FATE_COMMITTED] = { "✓", ELECTOR_COLOR_ANSWER },
    [ELECTOR_FATE_DISCARDED] = { "×", ELECTOR_COLOR_FOREGROUND },
    [ELECTOR_FATE_FAILED] = { "–", ELECTOR_COLOR_DIM },
    [ELECTOR_FATE_LOST] = { "×", ELECTOR_COLOR_CUT, TRUE },
    [ELECTOR_FATE_RETURNED] = { "✓", ELECTOR_COLOR_ANSWER, TRUE },
    [ELECTOR_FATE_REFUSED] = { "–", ELECTOR_COLOR_DIM },
    [ELECTOR_FATE_STALE] = { "!", ELECTOR_COLOR_CUT, TRUE },
    [ELECTOR_FATE_CONFLICTING] = { "!", ELECTOR_COLOR_CUT, TRUE },
  };
  double size = fmin (box.width, box.height);
  const ElectorInk ink = { size * 0.85, TRUE,
                           looks[fate].is_filled ? ELECTOR_COLOR_ON_MESSAGE : ELECTOR_COLOR_FOREGROUND, 1 };

  pen->box (pen, looks[fate].color, 1, box.x, box.y, box.width, box.height, size / (is_round ? 2 : 5),
            !looks[fate].is_filled);
  if (looks[fate].sign != NULL && size >= ELECTOR_FATE_MIN_SIGNED_SIZE)
    elector_pen_write (pen, looks[fate].sign, &ink, box.x + box.width / 2, box.y + box.height / 2, 0.5, G_MAXDOUBLE);
}

void
elector_fate_paint_square (ElectorPen *pen, ElectorFate fate, ElectorBox box)
{
  paint_sign (pen, fate, FALSE, box);
}

/* --- In words --- */

static char *
format_name (const ElectorFateChange *operation, const ElectorConfig *config)
{
  guint32 id = elector_config_get_id (config, operation->node);
  g_autofree char *name = g_strdup_printf ("%s%u", elector_write_get_prefix (config->protocol), operation->number);

  if (operation->is_read)
    /* Translators: a read, and the node that the client sent it to; its outcome follows */
    return g_strdup_printf (_ ("read at node %u:"), id);
  if (elector_protocol_stores_x (config->protocol))
    /* Translators: a write, like "x=2", and the node that the client sent it to; its fate follows */
    return g_strdup_printf (_ ("write %s to node %u:"), name, id);
  /* Translators: a write, like "w2", and the node that the client sent it to; its fate follows */
  return g_strdup_printf (_ ("%s to node %u:"), name, id);
}

char *
elector_fate_change_format (const ElectorFateChange *self, const ElectorConfig *config)
{
  g_autofree char *name = format_name (self, config);
  g_autofree char *fate = elector_fate_change_format_fate (self, config->protocol);

  return g_strconcat (name, " ", fate, NULL);
}

static const char *
get_title (const ElectorState *state)
{
  return elector_protocol_stores_x (state->config->protocol) ? _ ("Client") : _ ("Writes");
}

static char *
format_total (const ElectorState *state)
{
  guint32 n_lost = state->client.lost;

  if (n_lost > 0)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u accepted write lost", "%u accepted writes lost", n_lost),
                            n_lost);
  /* Translators: a number of writes and reads */
  return g_strdup_printf (C_ ("writes", "%u sent"), elector_state_count_operations (state));
}

static int
compare_sent (const ElectorFateChange *one, const ElectorFateChange *other)
{
  return (one->sent > other->sent) - (one->sent < other->sent);
}

/* The user's operations come first, so that a steady client does not move them. */
static int
compare_operations (gconstpointer a, gconstpointer b)
{
  const ElectorFateChange *one = a, *other = b;

  return one->is_single != other->is_single ? other->is_single - one->is_single : compare_sent (one, other);
}

/* Lists the recent operations by their claim to a name: one conflicting read, and then the most recently changed. That
 * read is the user's latest, or else the oldest, which stays the same while a steady client goes on. */
static GArray *
list_by_priority (ElectorTrace *trace, guint position)
{
  GArray *list = elector_trace_list_fates (trace, position);
  const ElectorFateChange *operations = (gpointer) list->data;
  guint found = list->len;

  for (guint i = 0; i < list->len && !(found < i && operations[found].is_single); i++)
    if (elector_fate_is_conflict (operations[i].fate))
      found = i;
  if (found < list->len)
    {
      ElectorFateChange conflict = operations[found];

      g_array_prepend_val (g_array_remove_index (list, found), conflict);
    }
  return list;
}

char *
elector_client_strip_describe (ElectorTrace *trace, guint position, const ElectorState *state)
{
  g_autoptr (GArray) list = list_by_priority (trace, position);
  g_autofree char *total = format_total (state);
  GString *text = g_string_new (NULL);

  g_string_printf (text, _ ("%s: %s"), get_title (state), total);
  g_array_sort (g_array_set_size (list, MIN (list->len, MAX_DESCRIBED)), compare_operations);
  for (guint i = 0; i < list->len; i++)
    {
      g_autofree char *operation =
          elector_fate_change_format (&g_array_index (list, ElectorFateChange, i), state->config);

      g_string_append_printf (text, "; %s", operation);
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
measure_sign (const ElectorPen *pen)
{
  return get_square_size (pen) + GAP / 2;
}

static double
measure_named (ElectorPen *pen, const ElectorFateChange *operation, const ElectorConfig *config)
{
  g_autofree char *name = format_name (operation, config);
  g_autofree char *fate = elector_fate_change_format_fate (operation, config->protocol);

  return get_square_size (pen) + 3 * PADDING + measure_lines (pen, name, fate) + GAP;
}

/* A named conflict of a steady client stands before that client's signs. */
static int
compare_cells (gconstpointer a, gconstpointer b)
{
  const ElectorStripCell *one = a, *other = b;

  if (!one->operation.is_single && !other->operation.is_single && one->is_named != other->is_named)
    return other->is_named - one->is_named;
  return compare_operations (&one->operation, &other->operation);
}

/* Moves the operations that get a name from list to cells, and returns their width. The heading, which ends at left,
 * gives way if no name has room beside it. */
static double
take_named (ElectorPen *pen, GArray *list, GArray *cells, const ElectorState *state, double width, double *left)
{
  gboolean is_steady = state->client.interval > 0 || state->client.read_interval > 0;
  double used = 0;

  for (guint i = 0; i < list->len;)
    {
      ElectorStripCell cell = { g_array_index (list, ElectorFateChange, i), .is_named = TRUE };
      double share = is_steady && cells->len > 0 ? NAMED_SHARE : 1;
      gboolean is_first_conflict = cells->len == 0 && elector_fate_is_conflict (cell.operation.fate);

      if (!cell.operation.is_single && !is_first_conflict)
        {
          i++;
          continue;
        }
      cell.box.width = measure_named (pen, &cell.operation, state->config);
      if (cells->len == 0 && *left + cell.box.width > width)
        *left = MARGIN;
      if (used + cell.box.width > share * (width - *left))
        break;
      used += cell.box.width;
      g_array_append_val (cells, cell);
      g_array_remove_index (list, i);
    }
  return used;
}

/* The conflict that comes first in the list, and otherwise the newest operation, gets the first sign. */
static void
take_signs (ElectorPen *pen, GArray *list, GArray *cells, double room)
{
  ElectorFateChange *operations = (gpointer) list->data;
  guint n_kept = cells->len == 0 && list->len > 0 && elector_fate_is_conflict (operations[0].fate);
  guint n = (guint) CLAMP (room / measure_sign (pen), 0, list->len);

  if (list->len > n_kept)
    qsort (operations + n_kept, list->len - n_kept, sizeof *operations, compare_operations);
  for (guint i = 0; i < n; i++)
    {
      ElectorStripCell cell = { operations[i < n_kept ? i : list->len - n + i], .box.width = measure_sign (pen) };

      g_array_append_val (cells, cell);
    }
}

GArray *
elector_client_strip_lay_out (ElectorPen *pen, ElectorTrace *trace, guint position, const ElectorState *state,
                              ElectorBox band)
{
  g_autoptr (GArray) list = list_by_priority (trace, position);
  g_autofree char *total = format_total (state);
  GArray *cells = g_array_new (FALSE, FALSE, sizeof (ElectorStripCell));
  double left = 2 * MARGIN + measure_lines (pen, get_title (state), total);
  double used = take_named (pen, list, cells, state, band.width, &left);

  take_signs (pen, list, cells, band.width - GAP - left - used);
  g_array_sort (cells, compare_cells);
  for (guint i = 0; i < cells->len; i++)
    {
      ElectorBox *box = &g_array_index (cells, ElectorStripCell, i).box;

      *box = (ElectorBox) { band.x + left, band.y + GAP, box->width, band.height - 2 * GAP };
      left += box->width;
    }
  return cells;
}

static void
paint_cell (const ElectorStripCell *self, ElectorPen *pen, const ElectorConfig *config)
{
  const ElectorFateChange *operation = &self->operation;
  const ElectorBox *box = &self->box;
  gboolean is_wrong = operation->fate == ELECTOR_FATE_LOST || elector_fate_is_conflict (operation->fate);
  double size = get_square_size (pen), middle = box->y + box->height / 2;
  g_autofree char *name = NULL;
  g_autofree char *fate = NULL;

  paint_sign (pen, operation->fate, operation->is_read,
              (ElectorBox) { box->x + (self->is_named ? PADDING : 0), round (middle - size / 2), size, size });
  if (!self->is_named)
    return;
  name = format_name (operation, config);
  fate = elector_fate_change_format_fate (operation, config->protocol);
  pen->box (pen, is_wrong ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_FOREGROUND, is_wrong ? 1 : 0.25, box->x, box->y,
            box->width - GAP, box->height, PADDING, TRUE);
  write_lines (pen, name, fate, is_wrong, (ElectorPoint) { box->x + size + 2 * PADDING, middle });
}

void
elector_client_strip_paint (ElectorPen *pen, ElectorTrace *trace, guint position, const ElectorState *state,
                            ElectorBox band)
{
  g_autoptr (GArray) cells = elector_client_strip_lay_out (pen, trace, position, state, band);
  g_autofree char *total = format_total (state);

  if (cells->len == 0 || g_array_index (cells, ElectorStripCell, 0).box.x > band.x + MARGIN)
    write_lines (pen, get_title (state), total, state->client.lost > 0,
                 (ElectorPoint) { band.x + MARGIN, band.y + band.height / 2 });
  for (guint i = 0; i < cells->len; i++)
    paint_cell (&g_array_index (cells, ElectorStripCell, i), pen, state->config);
}
