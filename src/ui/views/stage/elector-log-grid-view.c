/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-log-grid-view.h"

#include "scene/log-paint.h"
#include "elector-stage.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"

#include <glib/gi18n-lib.h>

struct _ElectorLogGridView
{
  GtkWidget parent_instance;

  ElectorLogLayout layout;
  gboolean has_table; /* Rows and cells are widgets only once the keyboard or a screen reader needs them. */
  guint table_idle;
};

G_DEFINE_FINAL_TYPE (ElectorLogGridView, elector_log_grid_view, GTK_TYPE_WIDGET)

/* A row of the table, its header, or a cell. It draws only its focus ring. */
#define PART_TYPE (elector_log_grid_part_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLogGridPart, elector_log_grid_part, ELECTOR, LOG_GRID_PART, GtkWidget)

struct _ElectorLogGridPart
{
  GtkWidget parent_instance;

  guint line;
  guint column; /* 0: the header of the row */
};

G_DEFINE_FINAL_TYPE (ElectorLogGridPart, elector_log_grid_part, GTK_TYPE_WIDGET)

/* --- The table --- */

/* Places the rows in the view, or the cells in a row. Those that the layout no longer has are about to go. */
static void
allocate_parts (GtkWidget *widget, int width, int height, int baseline)
{
  ElectorLogGridView *view = ELECTOR_LOG_GRID_VIEW (gtk_widget_get_ancestor (widget, ELECTOR_TYPE_LOG_GRID_VIEW));
  const ElectorLogLayout *layout = &view->layout;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    {
      ElectorLogGridPart *part = ELECTOR_LOG_GRID_PART (child);
      GtkAllocation box = { (int) layout->head_x, 0, (int) (layout->table.x - layout->head_x), height };

      if (widget == GTK_WIDGET (view))
        box = (GtkAllocation) { 0, (int) (layout->table.y + part->line * layout->line_pitch), width,
                                (int) layout->line_pitch };
      else if (part->column > 0)
        box = (GtkAllocation) { (int) (layout->table.x + (part->column - 1) * layout->column_pitch), 0,
                                (int) layout->column_pitch, height };
      box.width = MAX (box.width, 0);
      gtk_widget_measure (child, GTK_ORIENTATION_HORIZONTAL, -1, NULL, NULL, NULL, NULL);
      gtk_widget_size_allocate (child, &box, -1);
    }
}

static void
elector_log_grid_part_dispose (GObject *object)
{
  elector_children_remove (object);
  G_OBJECT_CLASS (elector_log_grid_part_parent_class)->dispose (object);
}

static void
elector_log_grid_part_class_init (ElectorLogGridPartClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = elector_log_grid_part_dispose;
  GTK_WIDGET_CLASS (klass)->size_allocate = allocate_parts;
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "cell");
}

static void
elector_log_grid_part_init (ElectorLogGridPart *self)
{
  gtk_widget_set_can_target (GTK_WIDGET (self), FALSE);
}

/* Returns the child after previous, which may be NULL, and adds it if it is missing. */
static GtkWidget *
ensure_part (GtkWidget *parent, GtkWidget *previous, GtkAccessibleRole role, guint line, guint column)
{
  GtkWidget *part = previous != NULL ? gtk_widget_get_next_sibling (previous) : gtk_widget_get_first_child (parent);

  if (part != NULL)
    return part;
  part = g_object_new (PART_TYPE, "accessible-role", role, "focusable", role != GTK_ACCESSIBLE_ROLE_ROW, NULL);
  ELECTOR_LOG_GRID_PART (part)->line = line;
  ELECTOR_LOG_GRID_PART (part)->column = column;
  gtk_widget_set_parent (part, parent);
  return part;
}

/* Removes the children after last, which may be NULL. If one of them has the focus, it goes to last. */
static void
remove_after (GtkWidget *parent, GtkWidget *last)
{
  for (GtkWidget *part = NULL; (part = gtk_widget_get_last_child (parent)) != last;)
    {
      if (last != NULL && part == gtk_widget_get_focus_child (parent))
        gtk_widget_grab_focus (gtk_widget_get_focusable (last) ? last : gtk_widget_get_first_child (last));
      gtk_widget_unparent (part);
    }
}

static char *
describe_cell (const ElectorLogLayout *layout, guint line, guint column)
{
  g_autofree char *entry = elector_log_layout_describe_cell (layout, line, column);
  GString *text = g_string_new (entry);

  g_string_replace (text, ".\n", ". ", 0);
  g_string_replace (text, "\n", ". ", 0);
  if (elector_log_layout_get_cell (layout, line, column)->is_marked)
    elector_speech_append (text, _ ("Marked by the lesson."));
  return g_string_free (text, FALSE);
}

/* A line that is not one node's has the lost entries, or stands for several nodes. */
static char *
describe_line (const ElectorLogLayout *layout, const ElectorLogGrid *grid, guint line)
{
  GString *text = NULL;

  for (guint i = 0; i < grid->rows->len && layout->lines[line].n_nodes == 1; i++)
    if (g_str_equal (g_array_index (grid->rows, ElectorLogGridRow, i).name, layout->lines[line].name))
      return elector_log_grid_describe_row (grid, &g_array_index (grid->rows, ElectorLogGridRow, i));
  text = g_string_new (layout->lines[line].n_nodes == 0 ? _ ("Lost entries") : layout->lines[line].name);
  for (guint column = 0; column < layout->n_columns; column++)
    {
      g_autofree char *cell = describe_cell (layout, line, column);

      if (elector_log_layout_get_cell (layout, line, column)->entry.term != 0)
        elector_speech_append (text, cell);
    }
  return g_string_free (text, FALSE);
}

/* Gives a part a name, which it frees. */
static void
take_name (GtkWidget *part, char *name)
{
  gtk_accessible_update_property (GTK_ACCESSIBLE (part), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  g_free (name);
}

static void
read_grid (ElectorLogGrid *grid, ElectorSimulation *simulation, const ElectorFocus *focus)
{
  elector_log_grid_init_for (grid, elector_simulation_get_state (simulation), elector_simulation_get_trace (simulation),
                             elector_simulation_get_position (simulation));
  elector_log_grid_set_focus (grid, focus);
}

/* Makes the rows and cells those of the layout. That must not happen during an allocation. */
static void
update_table (gpointer user_data)
{
  ElectorLogGridView *self = user_data;
  ElectorStage *stage = ELECTOR_STAGE (gtk_widget_get_parent (GTK_WIDGET (self)));
  g_auto (ElectorLogGrid) grid = { 0 };
  GtkWidget *row = NULL;

  self->table_idle = 0;
  self->has_table = TRUE;
  read_grid (&grid, elector_view_get_simulation (stage), elector_stage_get_focus (stage));
  for (guint line = 0; line < self->layout.n_lines; line++)
    {
      GtkWidget *cell = NULL;

      row = ensure_part (GTK_WIDGET (self), row, GTK_ACCESSIBLE_ROLE_ROW, line, 0);
      take_name (row, g_strdup (self->layout.lines[line].name));
      cell = ensure_part (row, NULL, GTK_ACCESSIBLE_ROLE_ROW_HEADER, line, 0);
      take_name (cell, describe_line (&self->layout, &grid, line));
      for (guint column = 0; column < self->layout.n_columns; column++)
        {
          cell = ensure_part (row, cell, GTK_ACCESSIBLE_ROLE_GRID_CELL, line, column + 1);
          take_name (cell, describe_cell (&self->layout, line, column));
        }
      remove_after (row, cell);
      gtk_widget_queue_allocate (row);
    }
  remove_after (GTK_WIDGET (self), row);
  gtk_widget_queue_allocate (GTK_WIDGET (self));
}

/* The table is one stop of Tab. Arrow keys move within it. */
static gboolean
elector_log_grid_view_focus (GtkWidget *widget, GtkDirectionType direction)
{
  ElectorLogGridView *self = ELECTOR_LOG_GRID_VIEW (widget);
  GtkWidget *row = gtk_widget_get_focus_child (widget);
  GtkWidget *cell = row != NULL ? gtk_widget_get_focus_child (row) : NULL;
  guint column = cell != NULL ? ELECTOR_LOG_GRID_PART (cell)->column : 0;

  if (cell == NULL)
    {
      g_clear_handle_id (&self->table_idle, g_source_remove);
      update_table (self);
      row = gtk_widget_get_first_child (widget);
      return row != NULL && gtk_widget_grab_focus (gtk_widget_get_first_child (row));
    }
  if (direction == GTK_DIR_TAB_FORWARD || direction == GTK_DIR_TAB_BACKWARD)
    return FALSE;
  if (direction == GTK_DIR_LEFT || direction == GTK_DIR_RIGHT)
    cell = direction == GTK_DIR_LEFT ? gtk_widget_get_prev_sibling (cell) : gtk_widget_get_next_sibling (cell);
  else
    {
      row = direction == GTK_DIR_UP ? gtk_widget_get_prev_sibling (row) : gtk_widget_get_next_sibling (row);
      cell = row != NULL ? gtk_widget_get_first_child (row) : NULL;
      while (cell != NULL && ELECTOR_LOG_GRID_PART (cell)->column < column)
        cell = gtk_widget_get_next_sibling (cell);
    }
  if (cell != NULL)
    gtk_widget_grab_focus (cell);
  else
    elector_speech_say (widget, _ ("Edge of the table."));
  return TRUE;
}

/* --- The widget --- */

static void
elector_log_grid_view_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  const ElectorLogLayout *layout = &ELECTOR_LOG_GRID_VIEW (widget)->layout;
  ElectorPen *pen = elector_view_get_pen (gtk_widget_get_parent (widget), snapshot);
  ElectorBox frame = elector_log_layout_get_outline (layout);

  if (layout->n_lines > 0)
    pen->box (pen, ELECTOR_COLOR_FOREGROUND, 0.15, frame.x, frame.y, frame.width, frame.height, 6, TRUE);
  elector_log_layout_paint (layout, pen);
  GTK_WIDGET_CLASS (elector_log_grid_view_parent_class)->snapshot (widget, snapshot);
}

static gboolean
elector_log_grid_view_query_tooltip (GtkWidget *widget, int x, int y, gboolean keyboard, GtkTooltip *tooltip)
{
  g_autofree char *text = elector_log_layout_describe_point (&ELECTOR_LOG_GRID_VIEW (widget)->layout, x, y);

  gtk_tooltip_set_text (tooltip, text);
  return text != NULL && !keyboard;
}

static void
elector_log_grid_view_dispose (GObject *object)
{
  elector_children_remove (object);
  G_OBJECT_CLASS (elector_log_grid_view_parent_class)->dispose (object);
}

static void
elector_log_grid_view_unroot (GtkWidget *widget)
{
  g_clear_handle_id (&ELECTOR_LOG_GRID_VIEW (widget)->table_idle, g_source_remove);
  GTK_WIDGET_CLASS (elector_log_grid_view_parent_class)->unroot (widget);
}

static void
elector_log_grid_view_finalize (GObject *object)
{
  ElectorLogGridView *self = ELECTOR_LOG_GRID_VIEW (object);

  elector_log_layout_clear (&self->layout);
  g_clear_handle_id (&self->table_idle, g_source_remove);
  G_OBJECT_CLASS (elector_log_grid_view_parent_class)->finalize (object);
}

static void
elector_log_grid_view_class_init (ElectorLogGridViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_log_grid_view_finalize;
  G_OBJECT_CLASS (klass)->dispose = elector_log_grid_view_dispose;
  widget_class->unroot = elector_log_grid_view_unroot;
  widget_class->size_allocate = allocate_parts;
  widget_class->focus = elector_log_grid_view_focus;
  widget_class->snapshot = elector_log_grid_view_snapshot;
  widget_class->query_tooltip = elector_log_grid_view_query_tooltip;
  gtk_widget_class_set_css_name (widget_class, "electorloggrid");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_GRID);
}

static void
elector_log_grid_view_init (ElectorLogGridView *self)
{
  gtk_widget_set_has_tooltip (GTK_WIDGET (self), TRUE);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, C_ ("replicated", "Logs"),
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION,
                                  _ ("A row for each node. Arrow keys move between entries."), -1);
}

/* Shows the logs at the cursor. The stage calls this after each move, and after it has allocated the view. */
void
elector_log_grid_view_update (ElectorLogGridView *self, ElectorSimulation *simulation, const ElectorFocus *focus)
{
  GtkWidget *widget = GTK_WIDGET (self);
  ElectorPen *pen = elector_view_get_pen (gtk_widget_get_parent (widget), NULL);
  g_auto (ElectorLogGrid) grid = { 0 };
  g_auto (ElectorLogLayout) old = self->layout;

  read_grid (&grid, simulation, focus);
  elector_log_layout_init (&self->layout, &grid, pen, elector_pen_get_font_size (pen), gtk_widget_get_width (widget),
                           gtk_widget_get_height (widget));
  if (elector_log_layout_equal (&self->layout, &old))
    return;
  if (self->table_idle == 0 && (self->has_table || elector_speech_is_active ()))
    self->table_idle = g_idle_add_once (update_table, self);
  gtk_widget_queue_draw (widget);
}
