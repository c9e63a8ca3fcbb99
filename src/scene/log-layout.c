/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/log-layout.h"

#include "base/text-template.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

/* In multiples of the text size: the smallest legible pitches, and those of an area that is large enough. */
#define MIN_LINE_PITCH 1.35
#define MIN_COLUMN_PITCH 1.65
#define MIN_X_COLUMN_PITCH 2.1
#define FULL_PITCH 3.9
#define NATURAL_PITCH 2.3

/* A title and a key must leave each line this much. */
#define ROOMY_LINE_PITCH 1.9

/* In multiples of the font size: text shrinks in a narrower area than the first, and grows in a larger one than the
 * second. */
#define NARROW_AREA 11.0
#define LARGE_AREA 36.0
#define SMALLEST_TEXT 8.0

/* Room for so many columns is kept from the start, so that the cells do not shrink with each new entry. */
#define MIN_COLUMNS 7
#define MIN_LESSON_COLUMNS 4

/* The head of a line and the margins, in multiples of the text size. */
#define HEAD_WIDTH 5.0

/* These limit the cost of a layout. */
#define MAX_LINES 40
#define MAX_COLUMNS 64

/* The names of up to so many nodes with equal logs are listed; more are counted. */
#define MAX_NAMES 3

/* The share of the stage that the grid takes beside or below the nodes. */
#define SHARE_BESIDE 0.46
#define SHARE_BELOW 0.45

/* Beside the nodes, the grid gives way until their area has this aspect, but keeps room for so many columns. */
#define NODES_ASPECT 1.45
#define KEPT_COLUMNS 13

/* The grid is beside the nodes on a stage that is at least this much wider than high. */
#define BESIDE_ASPECT 1.2

/* Rows that share a line. */
typedef struct
{
  const ElectorLogGridRow *rows[MAX_NAMES]; /* the first ones */
  guint n_rows;
  guint32 next_index; /* 0 unless all have the same */
} Group;

typedef struct
{
  Group items[MAX_LINES];
  guint length;
} Groups;

/* The indices that get a column, in ascending order. */
typedef struct
{
  guint32 indices[MAX_COLUMNS + 1];
  guint length;
  guint capacity; /* in columns, gaps included */
  guint32 last;
} Choice;

static const ElectorLogGridRow *
get_row (const ElectorLogGrid *grid, guint i)
{
  return &g_array_index (grid->rows, ElectorLogGridRow, i);
}

/* --- Lines --- */

static gboolean
is_prominent (const ElectorLogGridRow *row)
{
  return row->role == ELECTOR_ROLE_LEADER || row->is_compared || row->is_marked;
}

static gboolean
are_equal (ElectorEntries one, ElectorEntries other)
{
  return one.length == other.length && elector_entries_count_common (one, other) == one.length;
}

static gboolean
look_alike (const ElectorLogGridRow *one, const ElectorLogGridRow *other)
{
  return one->role == other->role && one->condition == other->condition && one->is_old == other->is_old
         && one->is_compared == other->is_compared && one->compared == other->compared
         && are_equal (one->log, other->log) && are_equal (one->overwritten, other->overwritten)
         && one->n_kept == other->n_kept && !one->is_marked && !other->is_marked;
}

/* Adds a row to a group of equal ones, or to a new one. Returns FALSE if that would exceed the capacity. */
static gboolean
add_to_group (Groups *self, const ElectorLogGridRow *row, gboolean may_share, guint capacity)
{
  for (guint i = 0; i < self->length && may_share; i++)
    {
      Group *group = &self->items[i];

      if (!look_alike (group->rows[0], row))
        continue;
      if (group->n_rows < MAX_NAMES)
        group->rows[group->n_rows] = row;
      group->n_rows++;
      if (group->next_index != row->next_index)
        group->next_index = 0;
      return TRUE;
    }
  if (self->length >= capacity)
    return FALSE;
  self->items[self->length++] = (Group) { { row }, 1, row->next_index };
  return TRUE;
}

static int
compare_groups (const void *a, const void *b)
{
  const ElectorLogGridRow *one = ((const Group *) a)->rows[0];
  const ElectorLogGridRow *other = ((const Group *) b)->rows[0];

  return (one > other) - (one < other);
}

/* Returns how many rows have found no line. Leaders and compared logs are served first. */
static guint
make_groups (Groups *self, const ElectorLogGrid *grid, guint capacity)
{
  guint n_omitted = 0;

  self->length = 0;
  for (int prominent = TRUE; prominent >= FALSE; prominent--)
    for (guint i = 0; i < grid->rows->len; i++)
      if (is_prominent (get_row (grid, i)) == prominent)
        n_omitted += !add_to_group (self, get_row (grid, i), grid->rows->len > capacity, capacity);
  qsort (self->items, self->length, sizeof *self->items, compare_groups);
  return n_omitted;
}

static void
init_line (ElectorLogLine *self, const Group *group)
{
  g_autoptr (GString) name = g_string_new (group->rows[0]->name);

  for (guint i = 1; i < group->n_rows && group->n_rows <= MAX_NAMES; i++)
    g_string_append_printf (name, ", %s", group->rows[i]->name);
  if (group->n_rows > MAX_NAMES || (group->n_rows > 1 && name->len > strlen ("11, 12, 13")))
    g_string_printf (name, g_dngettext (GETTEXT_PACKAGE, "%u node", "%u nodes", group->n_rows), group->n_rows);
  g_utf8_strncpy (self->name, name->str, sizeof self->name / 4 - 1);
  self->n_nodes = group->n_rows;
  self->role = group->rows[0]->role;
  self->condition = group->rows[0]->condition;
  self->is_old = group->rows[0]->is_old;
}

/* --- Columns --- */

/* A single omitted index takes as much room as its gap, so it is shown. Stores the columns unless that is NULL. */
static guint
list_columns (const Choice *self, guint32 *columns)
{
  guint n = 0;

  for (guint i = 0; i < self->length; i++)
    {
      guint32 skipped = self->indices[i] - (i > 0 ? self->indices[i - 1] : 0) - 1;

      if (skipped > 0 && columns != NULL)
        columns[n] = skipped == 1 ? self->indices[i] - 1 : ELECTOR_LOG_GAP;
      n += skipped > 0;
      if (columns != NULL)
        columns[n] = self->indices[i];
      n++;
    }
  return n;
}

/* Gives an index a column if there is room. */
static void
choose (Choice *self, guint32 index)
{
  Choice larger = *self;
  guint at = 0;

  while (at < self->length && self->indices[at] < index)
    at++;
  if (index == 0 || index > self->last || (at < self->length && self->indices[at] == index))
    return;
  memmove (&larger.indices[at + 1], &larger.indices[at], (self->length - at) * sizeof *larger.indices);
  larger.indices[at] = index;
  larger.length++;
  if (list_columns (&larger, NULL) <= self->capacity)
    *self = larger;
}

static guint32
get_last_index (const ElectorLogGrid *grid)
{
  guint32 last = MAX (grid->last_lost, 1);

  for (guint i = 0; i < grid->rows->len; i++)
    {
      const ElectorLogGridRow *row = get_row (grid, i);

      last = MAX (last, MAX (row->log.length, row->next_index));
      last = MAX (last, row->overwritten.length);
    }
  for (guint i = 0; grid->focus != NULL && i < grid->focus->n_entries; i++)
    last = MAX (last, grid->focus->entries[i].last);
  return last;
}

/* Chooses, in the order of their importance: the end, the marks, the places where logs diverge, the ends of shorter
 * logs, and then whatever precedes the end. */
static void
choose_columns (Choice *self, const ElectorLogGrid *grid, const Groups *groups)
{
  const Group *end = groups->items + groups->length;
  ElectorEntries longest = groups->items[0].rows[0]->log;

  for (const Group *group = groups->items; group < end; group++)
    if (group->rows[0]->log.length > longest.length)
      longest = group->rows[0]->log;
  choose (self, self->last);
  choose (self, longest.length);
  choose (self, grid->first_lost);
  choose (self, grid->committed.length);
  for (guint i = 0; grid->focus != NULL && i < grid->focus->n_entries; i++)
    {
      choose (self, grid->focus->entries[i].first);
      choose (self, grid->focus->entries[i].last);
    }
  for (const Group *group = groups->items; group < end; group++)
    if (group->rows[0]->is_compared)
      choose (self, MAX (group->rows[0]->compared, 1));
  for (const Group *group = groups->items; group < end; group++)
    {
      guint32 common = elector_entries_count_common (group->rows[0]->log, longest);

      if (common == longest.length)
        continue;
      choose (self, common + 1);
      choose (self, common);
    }
  for (const Group *group = groups->items; group < end; group++)
    {
      choose (self, group->rows[0]->overwritten.length > 0 ? group->rows[0]->n_kept + 1 : 0);
      choose (self, group->rows[0]->log.length);
      choose (self, group->next_index);
    }
  for (guint32 back = 1; back < MIN (self->last, self->capacity); back++)
    choose (self, self->last - back);
}

/* --- Cells --- */

static void
init_cell (ElectorLogCell *self, const ElectorLogGrid *grid, const Group *group, guint32 index)
{
  const ElectorLogGridRow *row = group->rows[0];
  const ElectorFocusEntries *added = grid->focus != NULL ? &grid->focus->added : NULL;

  self->entry = elector_log_grid_get_entry (grid, row->log, index);
  if (index > row->n_kept)
    self->overwritten = elector_log_grid_get_entry (grid, row->overwritten, index);
  self->missing = elector_log_grid_get_missing (grid, row, index);
  self->is_compared = row->is_compared && index == MAX (row->compared, 1);
  self->is_marked = elector_focus_has_entry (grid->focus, row->node, index);
  self->is_added = added != NULL && added->node == row->node && index >= added->first && index <= added->last;
  self->is_next = index == group->next_index;
}

/* The cell of a gap has the term of the first omitted entry: it shows whether the line goes on. */
static void
init_cells (ElectorLogLayout *self, const ElectorLogGrid *grid, const Groups *groups)
{
  self->cells = g_new0 (ElectorLogCell, (gsize) self->n_lines * self->n_columns);
  for (guint line = 0; line < self->n_lines; line++)
    for (guint i = 0; i < self->n_columns; i++)
      {
        ElectorLogCell *cell = &self->cells[line * self->n_columns + i];
        gboolean is_gap = self->indices[i] == ELECTOR_LOG_GAP;
        guint32 index = !is_gap ? self->indices[i] : i > 0 ? self->indices[i - 1] + 1 : 1;

        if (line == groups->length)
          cell->entry = elector_log_grid_get_lost (grid, index);
        else if (is_gap)
          cell->entry.term = elector_entries_get_term (groups->items[line].rows[0]->log, index);
        else
          init_cell (cell, grid, &groups->items[line], index);
      }
}

/* --- The layout --- */

static guint
count_reserved_columns (const ElectorFocus *focus)
{
  return focus != NULL && focus->last_index > 0 ? MAX (focus->last_index, MIN_LESSON_COLUMNS) : MIN_COLUMNS;
}

static double
get_margin (double text_size)
{
  return round (text_size * 0.5);
}

/* Text shrinks until the heading and six lines have ample room. */
static double
choose_text_size (guint n_rows, double font_size, double width, double height)
{
  double wanted = fmax (font_size, fmin (height, width * 1.2) / LARGE_AREA);
  double fitting = fmin (width / NARROW_AREA, height / (ELECTOR_LOG_TEXT_PITCH + MIN (n_rows, 6) * ROOMY_LINE_PITCH));

  return fmax (fmin (wanted, fitting), SMALLEST_TEXT);
}

static gboolean
shows_x (const ElectorLogGrid *grid)
{
  return elector_log_grid_has_x (grid) && grid->logs->writes->len > 0;
}

/* Wide enough for the newest term, and for the newest x. */
static double
get_min_column_pitch (const ElectorLogGrid *grid, double text_size)
{
  guint32 term = 0;
  double pitch = MIN_COLUMN_PITCH;

  for (guint i = 0; i < grid->rows->len; i++)
    term = MAX (term, elector_entries_get_term (get_row (grid, i)->log, get_row (grid, i)->log.length));
  for (; term >= 10; term /= 10)
    pitch += 0.5;
  if (shows_x (grid))
    {
      const GArray *writes = grid->logs->writes;
      guint32 x = g_array_index (writes, ElectorLoggedWrite, writes->len - 1).number;

      pitch = fmax (pitch, MIN_X_COLUMN_PITCH + 0.5 * floor (log10 (MAX (x, 1))));
    }
  return pitch * text_size;
}

static double
get_frame_height (const ElectorLogLayout *self)
{
  return (1 + self->has_title + self->n_key_lines) * ELECTOR_LOG_TEXT_PITCH * self->text_size;
}

/* Decides on the title and the key, which give way to the lines. The decision ignores what the logs hold, so that it
 * does not change during a run. */
static void
choose_frame (ElectorLogLayout *self, guint n_rows)
{
  double needed = MIN (n_rows, 9) * ROOMY_LINE_PITCH * self->text_size;

  self->has_title = !self->is_plain;
  self->n_key_lines = !self->knows_commits || self->is_plain ? 0 : self->width < 34 * self->text_size ? 3 : 2;
  while (get_frame_height (self) + needed > self->height && (self->has_title || self->n_key_lines > 0))
    if (self->has_title && self->n_key_lines <= 2)
      self->has_title = FALSE;
    else
      self->n_key_lines--;
}

static void
lay_out_lines (ElectorLogLayout *self, const ElectorLogGrid *grid, Groups *groups)
{
  double room = self->height - get_frame_height (self);
  guint has_lost = grid->first_lost != 0;
  guint capacity = (guint) CLAMP (room / (MIN_LINE_PITCH * self->text_size) + 1e-6, 0, MAX_LINES);
  guint n_slots;

  if (capacity < MIN (grid->rows->len, 2) + has_lost)
    return;
  if (make_groups (groups, grid, capacity - has_lost) > 0)
    self->n_omitted = make_groups (groups, grid, capacity - has_lost - 1);
  self->n_lines = groups->length + has_lost;
  self->lines = g_new0 (ElectorLogLine, self->n_lines);
  for (guint i = 0; i < groups->length; i++)
    init_line (&self->lines[i], &groups->items[i]);
  if (has_lost)
    /* Translators: the heading of the committed log entries that are lost; keep it short */
    g_utf8_strncpy (self->lines[groups->length].name, C_ ("log entry", "lost"), sizeof self->lines->name / 4 - 1);

  /* Groups come and go, so they keep their size and begin at the top. */
  n_slots = MIN (grid->rows->len + has_lost, capacity);
  if (grid->rows->len + has_lost > capacity)
    n_slots = MAX (self->n_lines + (self->n_omitted > 0), (guint) (room / (NATURAL_PITCH * self->text_size)));
  self->line_pitch = floor (fmin (room / n_slots, FULL_PITCH * self->text_size));
  self->table.height = self->n_lines * self->line_pitch;
  self->table.y = round ((room - n_slots * self->line_pitch) / 2
                         + (1 + self->has_title) * ELECTOR_LOG_TEXT_PITCH * self->text_size);
}

/* Returns the width of a line's head. */
static double
measure_head (ElectorPen *pen, const char *name, double sign_width, double text_size)
{
  const ElectorInk ink = { text_size * 1.1, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };

  return ceil (fmax (sign_width + elector_pen_measure (pen, name, &ink, NULL) + text_size * 0.4, text_size * 3.1));
}

static void
lay_out_columns (ElectorLogLayout *self, const ElectorLogGrid *grid, const Groups *groups, ElectorPen *pen)
{
  Choice choice = { .last = get_last_index (grid) };
  double min_pitch = get_min_column_pitch (grid, self->text_size);
  double plain_pitch = self->has_x ? MIN_X_COLUMN_PITCH : MIN_COLUMN_PITCH;
  double head = 0;
  double room;

  self->head_x = get_margin (self->text_size);
  self->sign_width = self->text_size * 1.9;
  for (guint i = 0; i < self->n_lines; i++)
    head = fmax (head, measure_head (pen, self->lines[i].name, self->lines[i].n_nodes > 0 ? self->sign_width : 0,
                                     self->text_size));
  self->table.x = self->head_x + head;
  room = self->width - self->table.x - get_margin (self->text_size);
  choice.capacity = (guint) CLAMP (room / min_pitch, 0, MAX_COLUMNS);
  if (choice.capacity < MIN (choice.last, 2))
    return;
  choose_columns (&choice, grid, groups);
  self->indices = g_new (guint32, choice.capacity);
  self->n_columns = list_columns (&choice, self->indices);
  self->column_pitch =
      room / MIN (choice.capacity, MAX (choice.last, self->is_plain ? 1 : count_reserved_columns (grid->focus)));
  if (room < MIN_COLUMNS * plain_pitch * self->text_size && grid->focus == NULL && !self->is_plain)
    self->column_pitch = room / MIN (choice.capacity, MAX (choice.last, MIN_LESSON_COLUMNS));
  self->column_pitch = floor (fmin (self->column_pitch, fmax (self->line_pitch * 1.2, FULL_PITCH * self->text_size)));
  self->table.width = self->n_columns * self->column_pitch;
}

/* Lays out a grid in an area. font_size is that of the surrounding text; the pen only measures. Free with
 * elector_log_layout_clear(). */
void
elector_log_layout_init (ElectorLogLayout *self, const ElectorLogGrid *grid, ElectorPen *pen, double font_size,
                         double width, double height)
{
  Groups groups = { 0 };
  ElectorBox box;

  memset (self, 0, sizeof *self);
  self->width = width;
  self->height = height;
  self->text_size = choose_text_size (grid->rows->len, font_size, width, height);
  self->is_plain = grid->is_plain;
  self->has_focus = grid->focus != NULL;
  self->knows_commits = grid->knows_commits;
  self->subtitle = elector_log_grid_get_word (grid, _ ("each entry shows its term"));
  self->has_x = elector_log_grid_has_x (grid);
  if (shows_x (grid))
    self->subtitle = _ ("t is an entry’s term");
  if (grid->logs != NULL && grid->logs->is_unknown)
    self->subtitle = _ ("only the last entries are certain");
  self->term_text = elector_log_grid_get_word (grid, _ ("term %u"));
  self->has_no_logs = grid->rows->len == 0;
  if (self->has_no_logs)
    return;
  choose_frame (self, grid->rows->len);
  lay_out_lines (self, grid, &groups);
  if (groups.length > 0)
    lay_out_columns (self, grid, &groups, pen);
  if (self->n_columns == 0)
    {
      elector_log_layout_clear (self);
      return;
    }
  init_cells (self, grid, &groups);
  box = elector_log_layout_get_box (self, 0, 0);
  self->digit_size = fmin (fmax (box.height * 0.52, self->text_size), box.width * 0.8);
}

void
elector_log_layout_clear (ElectorLogLayout *self)
{
  g_clear_pointer (&self->indices, g_free);
  g_clear_pointer (&self->lines, g_free);
  g_clear_pointer (&self->cells, g_free);
  self->n_lines = self->n_columns = self->n_omitted = 0;
}

/* Whether two layouts give the same picture. */
gboolean
elector_log_layout_equal (const ElectorLogLayout *self, const ElectorLogLayout *other)
{
  if (self->n_lines != other->n_lines || self->n_columns != other->n_columns || self->width != other->width
      || self->height != other->height || self->text_size != other->text_size)
    return FALSE;
  if (self->n_lines == 0)
    return self->has_no_logs == other->has_no_logs;
  return self->column_pitch == other->column_pitch && self->line_pitch == other->line_pitch
         && self->n_omitted == other->n_omitted && self->subtitle == other->subtitle && self->has_x == other->has_x
         && memcmp (self->indices, other->indices, self->n_columns * sizeof *self->indices) == 0
         && memcmp (self->lines, other->lines, self->n_lines * sizeof *self->lines) == 0
         && memcmp (self->cells, other->cells, (gsize) self->n_lines * self->n_columns * sizeof *self->cells) == 0;
}

const ElectorLogCell *
elector_log_layout_get_cell (const ElectorLogLayout *self, guint line, guint column)
{
  return &self->cells[line * self->n_columns + column];
}

/* Returns the rectangle of a cell. The margin below it is for the nextIndex pointer. */
ElectorBox
elector_log_layout_get_box (const ElectorLogLayout *self, guint line, guint column)
{
  double gap_x = 2 * fmax (1, round (self->column_pitch * 0.04));
  double gap_y = fmax (2, round (self->line_pitch * 0.17));

  return (ElectorBox) { self->table.x + column * self->column_pitch + gap_x / 2,
                        self->table.y + line * self->line_pitch + floor (gap_y / 3), self->column_pitch - gap_x,
                        self->line_pitch - gap_y };
}

/* Returns the rectangle around the entries, their indices and the heads of their lines. The title and the key lie
 * outside it, because they are often wider than the entries. */
ElectorBox
elector_log_layout_get_outline (const ElectorLogLayout *self)
{
  double top = fmax (round (self->table.y - 1.5 * self->text_size), 1);
  double right = fmin (round (self->table.x + self->table.width + get_margin (self->text_size)), self->width - 1);

  return (ElectorBox) { 0, top, right, fmin (self->table.y + self->table.height + 1, self->height) - top };
}

/* --- Tooltips --- */

/* Returns "term 2, write 5, committed". */
static char *
format_entry (const ElectorLogLayout *self, const ElectorLogGridEntry *entry)
{
  GString *text = g_string_new (NULL);

  g_string_printf (text, elector_translate_format ("%u", self->term_text), entry->term);
  if (entry->write != 0)
    {
      g_string_append (text, ", ");
      g_string_append_printf (text, self->has_x ? _ ("sets x = %u") : _ ("write %u"), entry->write);
    }
  if (entry->is_lost && !entry->is_committed)
    g_string_append_printf (text, ", %s", C_ ("log entry", "acknowledged, but lost"));
  else if (self->knows_commits)
    g_string_append_printf (text, ", %s",
                            entry->is_lost        ? C_ ("log entry", "committed, but lost")
                            : entry->is_committed ? C_ ("log entry", "committed")
                                                  : C_ ("log entry", "not committed"));
  return g_string_free (text, FALSE);
}

static char *
describe_cell (const ElectorLogLayout *self, const ElectorLogLine *line, const ElectorLogCell *cell, guint32 index)
{
  g_autofree char *entry = cell->entry.term != 0 ? format_entry (self, &cell->entry) : g_strdup (_ ("no entry"));
  g_autofree char *node = line->n_nodes == 1 ? g_strdup_printf (_ ("Node %s"), line->name) : g_strdup (line->name);
  GString *text = g_string_new (NULL);

  if (line->n_nodes == 0)
    g_string_printf (text, _ ("Index %u: %s"), index, entry);
  else
    /* Translators: "Node 3, index 2: term 1, committed" */
    g_string_printf (text, _ ("%s, index %u: %s"), node, index, entry);
  if (cell->entry.is_lost || cell->overwritten.is_lost)
    g_string_append_printf (text, "\n%s", _ ("A later leader took over without this entry."));
  if (cell->missing != 0)
    g_string_append_printf (g_string_append_c (text, '\n'), _ ("It lacks write %u, which was acknowledged."),
                            cell->missing);
  if (cell->overwritten.term != 0)
    {
      g_autofree char *old = format_entry (self, &cell->overwritten);

      g_string_append_c (text, '\n');
      g_string_append_printf (text, _ ("Overwritten: %s"), old);
    }
  if (cell->is_compared)
    g_string_append_printf (text, "\n%s", _ ("The ends of the framed logs were compared, and the vote was refused."));
  if (cell->is_next)
    g_string_append_printf (text, "\n%s", _ ("nextIndex: the leader sends this node its entries from here on."));
  return g_string_free (text, FALSE);
}

/* Describes a cell, also an empty one, or the indices that a gap stands for. */
char *
elector_log_layout_describe_cell (const ElectorLogLayout *self, guint line, guint column)
{
  if (self->indices[column] == ELECTOR_LOG_GAP)
    return g_strdup_printf (_ ("Indices %u to %u are not shown. The inspector has a node’s whole log."),
                            column > 0 ? self->indices[column - 1] + 1 : 1, self->indices[column + 1] - 1);
  return describe_cell (self, &self->lines[line], elector_log_layout_get_cell (self, line, column),
                        self->indices[column]);
}

/* Describes the cell at a point. Returns NULL where there is nothing. */
char *
elector_log_layout_describe_point (const ElectorLogLayout *self, double x, double y)
{
  const ElectorLogCell *cell;
  guint line;
  guint column;

  x -= self->table.x;
  y -= self->table.y;
  if (self->n_lines == 0 || x < 0 || y < 0 || x >= self->table.width || y >= self->table.height)
    return NULL;
  line = (guint) (y / self->line_pitch);
  column = (guint) (x / self->column_pitch);
  cell = elector_log_layout_get_cell (self, line, column);
  if (self->indices[column] != ELECTOR_LOG_GAP && cell->entry.term == 0 && cell->overwritten.term == 0
      && cell->missing == 0 && !cell->is_compared && !cell->is_next)
    return NULL;
  return elector_log_layout_describe_cell (self, line, column);
}

/* --- Room for the grid --- */

/* Returns the size of an area in which every node has a line and every index a column, within the limits of a layout.
 */
ElectorPoint
elector_log_layout_measure (const ElectorLogGrid *grid, ElectorPen *pen, double font_size)
{
  guint n_lines = MIN (grid->rows->len + (grid->first_lost != 0), MAX_LINES);
  guint n_text_lines = grid->knows_commits ? 5 : 2;
  double pitch = ceil (fmax (NATURAL_PITCH * font_size, get_min_column_pitch (grid, font_size)));
  double head = 0;

  for (guint i = 0; i < grid->rows->len; i++)
    head = fmax (head, measure_head (pen, get_row (grid, i)->name, font_size * 1.9, font_size));
  return (ElectorPoint) {
    2 * get_margin (font_size) + head + CLAMP (get_last_index (grid), MIN_COLUMNS, MAX_COLUMNS) * pitch,
    ceil (font_size * (n_text_lines * ELECTOR_LOG_TEXT_PITCH + n_lines * NATURAL_PITCH)),
  };
}

/* Divides a stage of the given size. Returns the area of the grid, and reduces stage to the area of the nodes, which
 * keeps its origin. The areas do not depend on the logs, so the nodes stay in place during a run. A lesson whose
 * focus, which may be NULL, needs few columns leaves more to the nodes, and so does a run whose logs are short. */
ElectorBox
elector_log_layout_split_stage (guint n_nodes, const ElectorFocus *focus, gboolean is_short, double font_size,
                                ElectorPoint *stage)
{
  ElectorBox area = { 0, 0, stage->x, stage->y };

  if (stage->x >= BESIDE_ASPECT * stage->y)
    {
      double text_size = fmax (font_size, stage->y / LARGE_AREA);
      double kept = fmax ((HEAD_WIDTH + KEPT_COLUMNS * MIN_COLUMN_PITCH) * font_size,
                          (HEAD_WIDTH + MIN_COLUMNS * NATURAL_PITCH) * text_size);

      area.width = fmax (stage->x - NODES_ASPECT * stage->y, kept);
      if (is_short)
        area.width = (HEAD_WIDTH + MIN_LESSON_COLUMNS * NATURAL_PITCH) * text_size;
      if (focus != NULL && focus->last_index > 0)
        area.width = (HEAD_WIDTH + count_reserved_columns (focus) * FULL_PITCH) * text_size;
      area.width = round (fmin (area.width, stage->x * SHARE_BESIDE));
      area.x = stage->x -= area.width;
    }
  else
    {
      double natural = (4 * ELECTOR_LOG_TEXT_PITCH + (n_nodes + 1) * NATURAL_PITCH) * font_size;

      area.height = round (fmin (stage->y * SHARE_BELOW, natural));
      area.y = stage->y -= area.height;
    }
  return area;
}
