/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/log-paint.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

/* Smaller text is left out. */
#define SMALLEST_TEXT 7.5

/* From this height on, a cell has a line for the term and one for the write. */
#define TWO_LINES_HEIGHT 24.0

/* The width of a bold digit, as a share of the font size. */
#define DIGIT_WIDTH 0.7

/* Columns of this width, in multiples of the size of the digits, have room for the prefix of a term. */
#define PREFIX_PITCH 1.8

/* From this height on, an overwritten entry is legible above its replacement. */
#define STACK_HEIGHT 18.0

/* The share of a cell that an overwritten entry takes beside its replacement. */
#define OVERWRITTEN_SHARE 0.46

/* The size of a term among values of x, at most, as a share of its cell's width. */
#define NARROW_TERM_SHARE 0.52

/* The term in the samples of the key. */
#define SAMPLE_TERM 1

/* Any eight consecutive terms differ, as those of Figure 7 in the Raft paper must. Red means lost, and orange is the
 * focus of a lesson. */
static ElectorColor
get_color (const ElectorLogGridEntry *entry)
{
  static const ElectorColor colors[] = { ELECTOR_COLOR_PINK,      ELECTOR_COLOR_CURVE,    ELECTOR_COLOR_CURVE + 2,
                                         ELECTOR_COLOR_CURVE + 3, ELECTOR_COLOR_LEADER,   ELECTOR_COLOR_TEAL,
                                         ELECTOR_COLOR_SLATE,     ELECTOR_COLOR_CURVE + 5 };

  return entry->is_lost ? ELECTOR_COLOR_CUT : colors[entry->term % G_N_ELEMENTS (colors)];
}

static double
get_corner (const ElectorBox *box)
{
  return round (fmin (box->width, box->height) * 0.14);
}

static ElectorBox
grow (ElectorBox box, double distance)
{
  return (ElectorBox) { box.x - distance, box.y - distance, box.width + 2 * distance, box.height + 2 * distance };
}

static void
fill_box (ElectorPen *pen, ElectorColor color, double alpha, ElectorBox box, double corner)
{
  pen->box (pen, color, alpha, box.x, box.y, box.width, box.height, fmax (corner, 0), FALSE);
}

/* Paints a border of this thickness inside a box, and clears the rest. */
static void
outline_box (ElectorPen *pen, ElectorColor color, ElectorBox box, double corner, double thickness)
{
  fill_box (pen, color, 1, box, corner);
  fill_box (pen, ELECTOR_COLOR_BACKGROUND, 1, grow (box, -thickness), corner - thickness);
}

/* --- Cells --- */

/* How the entries of a grid are written. */
typedef struct
{
  double size;
  const char *prefix;     /* of a term; empty where the cells are narrow */
  gboolean prefers_write; /* An overwritten entry with room for one label names its write. Lessons discuss terms. */
  gboolean has_x;
} Digits;

/* Writes the x of a write's entry, and the term below it if there is room. Where the x would be illegible, the term
 * takes its place; returns FALSE then. */
static gboolean
write_x (ElectorPen *pen, const ElectorLogGridEntry *entry, const ElectorBox *box, ElectorColor color, double size)
{
  g_autofree char *value = g_strdup_printf (ELECTOR_X_PREFIX "%u", entry->write);
  g_autofree char *term = g_strdup_printf (ELECTOR_TERM_PREFIX "%u", entry->term);
  ElectorInk ink = { fmin (fmin (size, box->height * 0.85),
                           (box->width - 2) / (DIGIT_WIDTH * ((double) strlen (value) + 0.25))),
                     TRUE, color, 1 };
  ElectorInk small = { fmin (fmax (ink.size * 0.72, pen->min_text_size), ink.size * 0.95), FALSE, color, 1 };
  double x = box->x + box->width / 2;
  double y = box->y + box->height / 2;

  if (ink.size < SMALLEST_TEXT)
    return FALSE;
  small.size = fmin (small.size, (box->width - 2) / (DIGIT_WIDTH * (double) strlen (term)));
  if (small.size >= SMALLEST_TEXT && box->height >= 2 * small.size + 4)
    {
      ink.size = fmin (ink.size, box->height - 4 - small.size);
      elector_pen_write (pen, term, &small, x, y + ink.size * 0.52, 0.5, G_MAXDOUBLE);
      y -= small.size * 0.55;
    }
  elector_pen_write (pen, value, &ink, x, y, 0.5, G_MAXDOUBLE);
  return TRUE;
}

/* Writes the term, and the number of the write below or beside it if there is room. */
static void
write_term (ElectorPen *pen, const ElectorLogGridEntry *entry, const ElectorBox *box, ElectorColor color, Digits digits)
{
  g_autofree char *term = g_strdup_printf ("%s%u", digits.prefix, entry->term);
  g_autofree char *write = g_strdup_printf (ELECTOR_WRITE_PREFIX "%u", entry->write);
  double size = digits.size;
  /* At size 1, like the next one. */
  double term_width = DIGIT_WIDTH * ((double) strlen (term) - 0.3 * (double) strlen (digits.prefix));
  double write_width = DIGIT_WIDTH * (double) strlen (write) + 0.1;
  gboolean has_two_lines = entry->write != 0 && box->height >= TWO_LINES_HEIGHT;
  double height = has_two_lines ? (box->height - 5) * 0.58 : box->height * 0.85;
  ElectorInk ink = { fmin (fmin (size, height), (box->width - 2) / term_width), TRUE, color, 1 };
  double below =
      fmin (fmin (fmax (size * 0.62, pen->min_text_size), box->height - ink.size - 5), (box->width - 3) / write_width);
  double beside = fmin (fmax (ink.size * 0.75, fmin (ink.size, pen->min_text_size)),
                        (box->width - 6 - (term_width + 0.2) * ink.size) / write_width);
  gboolean is_below = below >= 0.6 * beside && below >= fmin (beside, pen->min_text_size);
  ElectorInk small = { is_below ? below : beside, FALSE, color, 1 };
  gboolean has_write = entry->write != 0 && small.size >= fmax (SMALLEST_TEXT, size * 0.4);
  double x = box->x + box->width / 2;
  double y = box->y + box->height / 2;

  if (!has_write && entry->write != 0 && digits.prefers_write && (box->width - 2) / write_width >= SMALLEST_TEXT)
    {
      ink.size = fmin (ink.size, (box->width - 2) / write_width);
      elector_pen_write (pen, write, &ink, x, y, 0.5, G_MAXDOUBLE);
      return;
    }
  if (has_write && is_below)
    {
      elector_pen_write (pen, write, &small, x, y + ink.size * 0.5, 0.5, G_MAXDOUBLE);
      y -= small.size * 0.55;
    }
  else if (has_write)
    {
      elector_pen_write (pen, write, &small, x + (term_width + 0.2) * ink.size / 2, y, 0.5, G_MAXDOUBLE);
      x -= (write_width * small.size + 0.2 * ink.size) / 2;
    }
  elector_pen_write (pen, term, &ink, x, y, 0.5, G_MAXDOUBLE);
}

static void
write_entry (ElectorPen *pen, const ElectorLogGridEntry *entry, const ElectorBox *box, ElectorColor color,
             Digits digits)
{
  if (!digits.has_x)
    write_term (pen, entry, box, color, digits);
  else if (entry->write == 0 || !write_x (pen, entry, box, color, digits.size))
    {
      /* In a narrow cell, a term must not be larger than the x beside it. */
      digits.size = fmin (digits.size, fmax (box->width * NARROW_TERM_SHARE, pen->min_text_size));
      write_term (pen, &(ElectorLogGridEntry) { .term = entry->term }, box, color, digits);
    }
}

/* The line is faint and runs from corner to corner, so that a number on top of it stays legible. */
static void
strike_out (ElectorPen *pen, const ElectorBox *box, ElectorColor color)
{
  double length = hypot (box->width, box->height) - get_corner (box);
  double thickness = fmax (1.2, fmin (box->width, box->height) * 0.055);

  pen->push (pen, box->x + box->width / 2, box->y + box->height / 2, -atan2 (box->height, box->width));
  elector_pen_fill (pen, color, 0.45, -length / 2, -thickness / 2, length, thickness);
  pen->pop (pen);
}

/* A lost entry has a badge with a cross, which does not depend on its color. */
static void
paint_lost_badge (ElectorPen *pen, const ElectorBox *box)
{
  ElectorSign badge =
      elector_sign_for_mark (ELECTOR_MARK_CROSS, fmax (8, round (fmin (box->width, box->height) * 0.36)));

  pen->sign (pen, &badge, round (box->x + box->width - badge.size * 0.25), round (box->y + badge.size * 0.25));
}

/* A committed entry is filled, any other is hollow. */
static void
paint_entry (ElectorPen *pen, const ElectorLogGridEntry *entry, ElectorBox box, Digits digits)
{
  ElectorColor color = get_color (entry);
  double corner = get_corner (&box);

  digits.prefers_write = FALSE;
  if (entry->is_committed || entry->is_lost)
    {
      elector_pen_fill_edged (pen, color, box.x, box.y, box.width, box.height, corner);
      write_entry (pen, entry, &box, elector_color_for_text_on (color), digits);
    }
  else
    {
      outline_box (pen, elector_color_for_line (color), box, corner,
                   fmax (1, round (fmin (box.width, box.height) * 0.07)));
      fill_box (pen, color, 0.13, box, corner);
      write_entry (pen, entry, &box, ELECTOR_COLOR_FOREGROUND, digits);
    }
  if (entry->is_lost)
    paint_lost_badge (pen, &box);
}

static void
paint_overwritten (ElectorPen *pen, const ElectorLogGridEntry *entry, ElectorBox box, Digits digits)
{
  ElectorColor color = entry->is_lost ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_FOREGROUND;

  fill_box (pen, ELECTOR_COLOR_BACKGROUND, 1, box, get_corner (&box));
  fill_box (pen, color, 0.1, box, get_corner (&box));
  pen->box (pen, entry->is_lost ? color : ELECTOR_COLOR_OUTLINE, 1, box.x, box.y, box.width, box.height,
            get_corner (&box), TRUE);
  strike_out (pen, &box, color);
  digits.size *= 0.85;
  write_entry (pen, entry, &box, ELECTOR_COLOR_FOREGROUND, digits);
}

/* The place of a missing write has a broken border. write is its number, or 0 for a sample. */
static void
paint_missing (ElectorPen *pen, guint32 write, ElectorBox box, double digit_size)
{
  g_autofree char *text = g_strdup_printf (ELECTOR_WRITE_PREFIX "%u", write);
  const ElectorInk ink = { fmax (digit_size * 0.62, fmin (digit_size * 0.8, pen->min_text_size)), FALSE,
                           ELECTOR_COLOR_DIM, 1 };
  double arm = round (fmin (box.width, box.height) * 0.3);

  outline_box (pen, ELECTOR_COLOR_DIM, box, get_corner (&box), fmax (1, round (arm * 0.12)));
  elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, 1, box.x + arm, box.y - 0.5, box.width - 2 * arm, box.height + 1);
  elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, 1, box.x - 0.5, box.y + arm, box.width + 1, box.height - 2 * arm);
  if (write != 0 && ink.size >= SMALLEST_TEXT)
    elector_pen_write (pen, text, &ink, box.x + box.width / 2, box.y + box.height / 2, 0.5, box.width - 2);
}

/* An entry that did not exist at the vote is faint, and has a badge with a plus. */
static void
paint_added (ElectorPen *pen, const ElectorLogGridEntry *entry, ElectorBox box, Digits digits)
{
  double size = 2 * fmax (4, round (fmin (box.width, box.height) * 0.19));
  double x = round (box.x + box.width - size * 0.25);
  double y = round (box.y + size * 0.25);

  fill_box (pen, ELECTOR_COLOR_BACKGROUND, 1, box, get_corner (&box));
  pen->box (pen, ELECTOR_COLOR_OUTLINE, 1, box.x, box.y, box.width, box.height, get_corner (&box), TRUE);
  write_entry (pen, entry, &box, ELECTOR_COLOR_DIM, (Digits) { digits.size * 0.8, digits.prefix, FALSE, digits.has_x });
  pen->box (pen, ELECTOR_COLOR_DIM, 1, x - size / 2, y - size / 2, size, size, size / 2, FALSE);
  elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, 1, x - size / 2 + 2, y - 1, size - 4, 2);
  elector_pen_fill (pen, ELECTOR_COLOR_BACKGROUND, 1, x - 1, y - size / 2 + 2, 2, size - 4);
}

/* The overwritten entry is above its replacement, or before it in a cell that is too low. A gap then keeps their terms
 * from reading as one number. */
static void
paint_replacement (ElectorPen *pen, const ElectorLogCell *cell, ElectorBox box, Digits digits)
{
  ElectorBox old = box;
  gboolean is_only_legible_beside = box.height * OVERWRITTEN_SHARE * 0.85 < pen->min_text_size
                                    && box.width * OVERWRITTEN_SHARE * 0.8 >= pen->min_text_size;

  if (box.height >= fmin (STACK_HEIGHT, box.width * 0.75) && !is_only_legible_beside)
    {
      old.height = round (box.height * OVERWRITTEN_SHARE);
      box.y += old.height;
      box.height -= old.height;
    }
  else
    {
      digits.prefix = "";
      old.width = round (box.width * OVERWRITTEN_SHARE);
      box.x += old.width;
      box.width -= old.width;
      old.width -= round (old.width * 0.2);
    }
  paint_overwritten (pen, &cell->overwritten, old, digits);
  paint_entry (pen, &cell->entry, box, digits);
}

static void
draw_pointer (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  cairo_move_to (cr, 0, -self->size * 0.4);
  cairo_line_to (cr, self->size / 2, self->size * 0.4);
  cairo_line_to (cr, -self->size / 2, self->size * 0.4);
  cairo_close_path (cr);
  elector_palette_set_source (palette, cr, ELECTOR_COLOR_BACKGROUND, 1);
  cairo_set_line_width (cr, 3);
  cairo_stroke_preserve (cr);
  elector_palette_set_source (palette, cr, self->color, 1);
  cairo_fill (cr);
}

/* x and y are its center. */
static void
paint_pointer (ElectorPen *pen, double x, double y, double size)
{
  ElectorSign sign = { .draw = draw_pointer, .size = size, .reach = size / 2 + 2, .color = ELECTOR_COLOR_FOREGROUND };

  pen->sign (pen, &sign, elector_pen_snap (pen, x), elector_pen_snap (pen, y));
}

/* Paints a frame around a cell that is painted afterwards. Returns the box that is left for the cell. */
static ElectorBox
paint_frame (ElectorPen *pen, ElectorBox box)
{
  double thickness = fmax (2, round (fmin (box.width, box.height) * 0.12));
  ElectorBox outer = grow (box, thickness);

  outline_box (pen, ELECTOR_COLOR_FOREGROUND, outer, get_corner (&outer) + 1, thickness);
  return grow (box, -round (thickness / 2));
}

static double
get_focus_thickness (const ElectorBox *box)
{
  return fmax (3, round (fmin (box->width, box->height) * 0.1));
}

static void
paint_cell (ElectorPen *pen, const ElectorLogCell *cell, ElectorBox box, Digits digits)
{
  gboolean is_replaced = cell->entry.term != 0 && cell->overwritten.term != 0;
  /* The pointer must not reach text in the lower half of the cell. */
  gboolean is_crowded = cell->entry.term != 0 && (cell->overwritten.term != 0 || cell->entry.write != 0);
  double pointer_size = round (fmin (box.width * 0.55, box.height * (is_crowded ? 0.27 : 0.42)));
  double pointer_y = box.y + box.height * 1.17 - pointer_size * 0.4;

  if (cell->is_compared)
    box = paint_frame (pen, box);
  else if (cell->is_marked)
    box = grow (box, -floor (get_focus_thickness (&box) / 2) - (is_replaced ? 0 : 2));
  if (is_replaced)
    paint_replacement (pen, cell, box, digits);
  else if (cell->is_added && !cell->entry.is_committed && !cell->entry.is_lost)
    paint_added (pen, &cell->entry, box, digits);
  else if (cell->entry.term != 0)
    paint_entry (pen, &cell->entry, box, digits);
  else if (cell->overwritten.term != 0)
    paint_overwritten (pen, &cell->overwritten, box, digits);
  else if (cell->missing != 0)
    paint_missing (pen, cell->missing, box, digits.size);
  else if (cell->is_compared)
    elector_pen_write (pen, "–", &(ElectorInk) { digits.size, TRUE, ELECTOR_COLOR_FOREGROUND, 1 },
                       box.x + box.width / 2, box.y + box.height / 2, 0.5, G_MAXDOUBLE);
  if (cell->is_next)
    paint_pointer (pen, box.x + box.width / 2, pointer_y, pointer_size);
}

static void
paint_sample (ElectorLogMark mark, ElectorPen *pen, double x, double y, double size, const char *prefix)
{
  static const ElectorLogCell samples[ELECTOR_N_LOG_MARKS] = {
    [ELECTOR_LOG_MARK_LOST] = { .entry = { .term = SAMPLE_TERM, .is_lost = TRUE } },
    [ELECTOR_LOG_MARK_ADDED] = { .entry = { .term = SAMPLE_TERM }, .is_added = TRUE },
    [ELECTOR_LOG_MARK_OVERWRITTEN] = { .overwritten = { .term = SAMPLE_TERM } },
    [ELECTOR_LOG_MARK_COMMITTED] = { .entry = { .term = SAMPLE_TERM, .is_committed = TRUE } },
    [ELECTOR_LOG_MARK_UNCOMMITTED] = { .entry = { .term = SAMPLE_TERM } },
  };
  ElectorBox box = { elector_pen_snap (pen, x), elector_pen_snap (pen, y), round (size), round (size) };

  if (mark == ELECTOR_LOG_MARK_NEXT)
    paint_pointer (pen, x + size / 2, y + size / 2, round (size * 0.7));
  else if (mark == ELECTOR_LOG_MARK_MISSING)
    paint_missing (pen, 0, box, size);
  else if (mark == ELECTOR_LOG_MARK_COMPARED)
    paint_frame (pen, grow (box, -2));
  else
    paint_cell (pen, &samples[mark], box, (Digits) { size * 0.7, prefix });
}

/* Paints a sample of a mark in a square; x and y are its upper left corner. */
void
elector_log_mark_paint (ElectorLogMark mark, ElectorPen *pen, double x, double y, double size)
{
  paint_sample (mark, pen, x, y, size, "");
}

/* --- Headings and key --- */

/* The cells and the key write a term in the same way. Beside an x, a bare number would read as a value. */
static const char *
get_prefix (const ElectorLogLayout *self)
{
  gboolean has_room = self->column_pitch >= PREFIX_PITCH * self->digit_size;

  return self->has_x || (self->knows_commits && has_room) ? ELECTOR_TERM_PREFIX : "";
}

/* Where the numbers are wider than the columns, some are skipped, counted from the end. */
static void
paint_indices (const ElectorLogLayout *self, ElectorPen *pen)
{
  ElectorInk ink = { fmin (self->text_size, self->column_pitch * 0.52), FALSE, ELECTOR_COLOR_DIM, 1 };
  double y = self->table.y - self->text_size * 0.7;
  double limit = self->width;

  for (guint i = self->n_columns; i > 0; i--)
    {
      g_autofree char *text = g_strdup_printf ("%u", self->indices[i - 1]);
      double width = elector_pen_measure (pen, text, &ink, NULL);
      double left = fmin (self->table.x + (i - 0.5) * self->column_pitch - width / 2, self->width - width);

      if (self->indices[i - 1] == ELECTOR_LOG_GAP || left + width > limit)
        continue;
      elector_pen_write (pen, text, &ink, left, y, 0, G_MAXDOUBLE);
      limit = left - ink.size * 0.4;
    }
  /* Translators: the position of an entry in a log; keep it short */
  elector_pen_write (pen, self->is_plain ? "" : C_ ("log", "index"), &ink, self->head_x, y, 0, limit - self->head_x);
}

static void
paint_head (const ElectorLogLayout *self, ElectorPen *pen, guint i)
{
  const ElectorLogLine *line = &self->lines[i];
  ElectorInk ink = { self->text_size * 1.1, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  ElectorBox box = elector_log_layout_get_box (self, i, 0);
  double y = box.y + box.height / 2;

  ink.size = fmin (ink.size, self->line_pitch * 0.8);
  if (line->n_nodes == 0)
    ink.color = ELECTOR_COLOR_CUT;
  else if (line->condition == ELECTOR_CONDITION_CRASHED)
    ink.color = ELECTOR_COLOR_DIM;
  if (line->n_nodes > 0 && self->sign_width > 0)
    {
      double radius = floor (fmin (self->sign_width * 0.34, self->line_pitch * 0.3));
      ElectorSign sign = elector_sign_for_node (line->role, line->condition, line->is_old, radius);

      pen->sign (pen, &sign, elector_pen_snap (pen, self->head_x + self->sign_width * 0.4),
                 elector_pen_snap (pen, y + (sign.mark == ELECTOR_MARK_CROWN ? radius * 0.3 : 0)));
    }
  elector_pen_write (pen, line->name, &ink, self->table.x - self->text_size * 0.4, y, 1, G_MAXDOUBLE);
}

/* Paints one frame around each run of marked cells. The cells are painted afterwards, and a little smaller. */
static void
paint_focus (const ElectorLogLayout *self, ElectorPen *pen, guint line)
{
  for (guint i = 0; i < self->n_columns; i++)
    {
      ElectorBox box = elector_log_layout_get_box (self, line, i);
      double thickness = get_focus_thickness (&box);

      if (!elector_log_layout_get_cell (self, line, i)->is_marked)
        continue;
      for (; i + 1 < self->n_columns && elector_log_layout_get_cell (self, line, i + 1)->is_marked; i++)
        box.width += self->column_pitch;
      box = grow (box, ceil (thickness / 2));
      outline_box (pen, ELECTOR_COLOR_FOCUS, box, get_corner (&box) + 1, thickness);
    }
}

static void
paint_line (const ElectorLogLayout *self, ElectorPen *pen, guint line)
{
  const ElectorInk dots = { self->digit_size * 0.8, FALSE, ELECTOR_COLOR_DIM, 1 };
  const Digits digits = { self->digit_size, get_prefix (self), !self->has_focus, self->has_x };

  paint_head (self, pen, line);
  paint_focus (self, pen, line);
  for (guint i = 0; i < self->n_columns; i++)
    {
      const ElectorLogCell *cell = elector_log_layout_get_cell (self, line, i);
      ElectorBox box = elector_log_layout_get_box (self, line, i);

      if (self->indices[i] == ELECTOR_LOG_GAP && cell->entry.term != 0)
        elector_pen_write (pen, "…", &dots, box.x + box.width / 2, box.y + box.height * 0.4, 0.5, G_MAXDOUBLE);
      else if (self->indices[i] != ELECTOR_LOG_GAP && cell->entry.term == 0 && self->lines[line].n_nodes > 0)
        fill_box (pen, ELECTOR_COLOR_FOREGROUND, 0.045, box, get_corner (&box));
    }
  /* Frames reach into the neighbors' margins, so the marked cells come last. */
  for (int is_compared = FALSE; is_compared <= TRUE; is_compared++)
    for (guint i = 0; i < self->n_columns; i++)
      if (self->indices[i] != ELECTOR_LOG_GAP
          && elector_log_layout_get_cell (self, line, i)->is_compared == is_compared)
        paint_cell (pen, elector_log_layout_get_cell (self, line, i), elector_log_layout_get_box (self, line, i),
                    digits);
}

static void
find_marks (const ElectorLogLayout *self, gboolean *used)
{
  for (guint i = 0; i < self->n_lines * self->n_columns; i++)
    {
      const ElectorLogCell *cell = &self->cells[i];

      used[ELECTOR_LOG_MARK_LOST] |= cell->entry.is_lost || cell->overwritten.is_lost;
      used[ELECTOR_LOG_MARK_MISSING] |= cell->missing != 0;
      used[ELECTOR_LOG_MARK_COMPARED] |= cell->is_compared;
      used[ELECTOR_LOG_MARK_ADDED] |= cell->is_added && !cell->entry.is_committed && !cell->entry.is_lost;
      used[ELECTOR_LOG_MARK_OVERWRITTEN] |= cell->overwritten.term != 0;
      used[ELECTOR_LOG_MARK_NEXT] |= cell->is_next;
    }
  used[ELECTOR_LOG_MARK_COMMITTED] = used[ELECTOR_LOG_MARK_UNCOMMITTED] = self->knows_commits;
}

static const char *
name_losses (const ElectorLogLayout *self)
{
  for (guint i = 0; i < self->n_lines * self->n_columns; i++)
    if (self->cells[i].entry.is_lost && !self->cells[i].entry.is_committed)
      return C_ ("log entry", "acknowledged, but lost");
  return C_ ("log entry", "committed, but lost");
}

/* Explains the marks that are in use, as far as there is room. */
static void
paint_key (const ElectorLogLayout *self, ElectorPen *pen, double top)
{
  const char *const words[ELECTOR_N_LOG_MARKS] = {
    [ELECTOR_LOG_MARK_LOST] = name_losses (self),
    [ELECTOR_LOG_MARK_MISSING] = C_ ("log entry", "missing"),
    [ELECTOR_LOG_MARK_COMPARED] = C_ ("log entry", "compared for a vote"),
    [ELECTOR_LOG_MARK_ADDED] = C_ ("log entry", "added after the vote"),
    [ELECTOR_LOG_MARK_OVERWRITTEN] = C_ ("log entry", "overwritten"),
    [ELECTOR_LOG_MARK_NEXT] = "nextIndex",
    [ELECTOR_LOG_MARK_COMMITTED] = C_ ("log entry", "committed"),
    [ELECTOR_LOG_MARK_UNCOMMITTED] = C_ ("log entry", "not committed"),
  };
  const ElectorInk ink = { self->text_size * 0.92, FALSE, ELECTOR_COLOR_DIM, 1 };
  gboolean used[ELECTOR_N_LOG_MARKS] = { FALSE };
  double sample = self->text_size * 1.2;
  double pitch = self->text_size * ELECTOR_LOG_TEXT_PITCH;
  double x = self->head_x;
  guint line = 0;

  find_marks (self, used);
  for (ElectorLogMark mark = 0; mark < ELECTOR_N_LOG_MARKS; mark++)
    {
      double width = sample * 1.3 + elector_pen_measure (pen, words[mark], &ink, NULL);

      if (!used[mark] || self->head_x + width > self->width)
        continue;
      if (x + width > self->width)
        {
          x = self->head_x;
          line++;
        }
      if (line >= self->n_key_lines)
        break;
      paint_sample (mark, pen, x, top + (line + 0.6) * pitch - sample / 2, sample, get_prefix (self));
      elector_pen_write (pen, words[mark], &ink, x + sample * 1.3, top + (line + 0.6) * pitch, 0, G_MAXDOUBLE);
      x += width + self->text_size * 0.9;
    }
}

static void
paint_title (const ElectorLogLayout *self, ElectorPen *pen)
{
  const ElectorInk strong = { self->text_size * 1.1, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  const ElectorInk weak = { self->text_size * 0.92, FALSE, ELECTOR_COLOR_DIM, 1 };
  double y = self->table.y - self->text_size * (ELECTOR_LOG_TEXT_PITCH + 0.7);
  double x = self->head_x;

  x += elector_pen_write (pen, C_ ("replicated", "Logs"), &strong, x, y, 0, self->width - x) + self->text_size * 0.7;
  elector_pen_write (pen, self->subtitle, &weak, x, y + self->text_size * 0.06, 0, self->width - x);
}

/* Paints a layout; the upper left corner of its area is the origin. */
void
elector_log_layout_paint (const ElectorLogLayout *self, ElectorPen *pen)
{
  double bottom = self->table.y + self->table.height;

  if (self->has_no_logs)
    elector_pen_write (pen, _ ("This algorithm keeps no log."),
                       &(ElectorInk) { self->text_size, FALSE, ELECTOR_COLOR_DIM, 1 }, self->width / 2,
                       self->height / 2, 0.5, self->width);
  if (self->n_lines == 0)
    return;
  if (self->has_title)
    paint_title (self, pen);
  paint_indices (self, pen);
  for (guint i = 0; i < self->n_lines; i++)
    paint_line (self, pen, i);
  if (self->n_omitted > 0)
    {
      const ElectorInk ink = { fmin (self->text_size, self->line_pitch * 0.8), FALSE, ELECTOR_COLOR_DIM, 1 };
      g_autofree char *text = g_strdup_printf (
          g_dngettext (GETTEXT_PACKAGE, "and %u more node", "and %u more nodes", self->n_omitted), self->n_omitted);

      elector_pen_write (pen, text, &ink, self->head_x, bottom + self->line_pitch / 2, 0, self->width - self->head_x);
      bottom += self->line_pitch;
    }
  paint_key (self, pen, bottom);
}

/* Lays out a grid in an area and paints it. font_size is that of the surrounding text. */
void
elector_log_grid_paint (const ElectorLogGrid *grid, ElectorPen *pen, double font_size, double x, double y, double width,
                        double height)
{
  g_auto (ElectorLogLayout) layout = { 0 };

  elector_log_layout_init (&layout, grid, pen, font_size, width, height);
  pen->push (pen, x, y, 0);
  elector_log_layout_paint (&layout, pen);
  pen->pop (pen);
}
