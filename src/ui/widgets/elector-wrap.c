/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-wrap.h"

#include "base/types.h"
#include "helpers.h"

struct _ElectorWrap
{
  GtkWidget parent_instance;

  int spacing;
  int line_spacing;
  int max_columns;  /* or 0: lines, not columns */
  int column_width; /* the least */
  int max_lines;    /* that its minimum width leaves room for; 0: any number */
  gboolean keeps_natural_widths;
};

enum
{
  PROP_0,
  PROP_SPACING,
  PROP_LINE_SPACING,
  PROP_MAX_COLUMNS,
  PROP_COLUMN_WIDTH,
  PROP_MAX_LINES,
  N_PROPS
};

G_DEFINE_FINAL_TYPE (ElectorWrap, elector_wrap, GTK_TYPE_WIDGET)

/* --- Lines --- */

/* The child itself, or the first after it that gets room: that is shown, and no popover. */
static GtkWidget *
skip_others (GtkWidget *child)
{
  while (child != NULL && !gtk_widget_should_layout (child))
    child = gtk_widget_get_next_sibling (child);
  return child;
}

static GtkWidget *
get_first (GtkWidget *parent)
{
  return skip_others (gtk_widget_get_first_child (parent));
}

static GtkWidget *
get_next (GtkWidget *child)
{
  return skip_others (gtk_widget_get_next_sibling (child));
}

/* The width that no child needs more than. */
static int
get_narrowest (GtkWidget *parent)
{
  int narrowest = 0;

  for (GtkWidget *child = get_first (parent); child != NULL; child = get_next (child))
    {
      int minimum;

      gtk_widget_measure (child, GTK_ORIENTATION_HORIZONTAL, -1, &minimum, NULL, NULL, NULL);
      narrowest = MAX (narrowest, minimum);
    }
  return narrowest;
}

static void
get_width (ElectorWrap *self, GtkWidget *child, int *minimum, int *natural)
{
  if (self->max_columns > 0)
    *minimum = *natural = MAX (self->column_width, get_narrowest (GTK_WIDGET (self)));
  else
    gtk_widget_measure (child, GTK_ORIENTATION_HORIZONTAL, -1, minimum, natural, NULL, NULL);
}

/* What all children need in one line, or as many of them as there are columns. */
static void
get_line_width (ElectorWrap *self, int *minimum, int *natural)
{
  int n = 0;

  *minimum = *natural = 0;
  for (GtkWidget *child = get_first (GTK_WIDGET (self));
       child != NULL && (self->max_columns == 0 || n < self->max_columns); child = get_next (child))
    {
      int one, other;

      get_width (self, child, &one, &other);
      *minimum += one + (n > 0 ? self->spacing : 0);
      *natural += other + (n > 0 ? self->spacing : 0);
      n++;
    }
}

/* In how many columns all children stand in as few lines as there have to be, and these are about equally long. */
static int
count_columns (ElectorWrap *self, int width)
{
  int column, natural, n = 0, n_lines;

  for (GtkWidget *child = get_first (GTK_WIDGET (self)); child != NULL;
       child = get_next (child))
    n++;
  get_width (self, NULL, &column, &natural);
  n_lines = CLAMP ((width + self->spacing) / (column + self->spacing), 1, self->max_columns);
  n_lines = (n + n_lines - 1) / n_lines;
  return (n + n_lines - 1) / n_lines;
}

/* The end of the line that begins with a child: the first that comes after it, or NULL. Where there is more than one
 * line, a child is not made narrower than it wants to be, unless it has a line to itself. */
static GtkWidget *
find_line_end (ElectorWrap *self, GtkWidget *child, int width)
{
  int all, minimum, natural, used = 0, n_left = self->max_columns > 0 ? count_columns (self, width) : G_MAXINT;

  get_line_width (self, &all, &natural);
  if (self->max_columns == 0 && !self->keeps_natural_widths && all <= width)
    return NULL;
  for (; child != NULL && n_left > 0; child = get_next (child), n_left--)
    {
      get_width (self, child, &minimum, &natural);
      if (used > 0 && used + natural > width)
        break;
      used += natural + self->spacing;
    }
  return child;
}

static int
count_lines (ElectorWrap *self, int width)
{
  int n = 0;

  for (GtkWidget *child = get_first (GTK_WIDGET (self)); child != NULL; child = find_line_end (self, child, width))
    n++;
  return n;
}

static gboolean
expands (ElectorWrap *self, GtkWidget *child)
{
  return self->max_columns > 0 || gtk_widget_compute_expand (child, GTK_ORIENTATION_HORIZONTAL);
}

/* Divides width among the children of a line, as a GtkBox does it. */
static GtkRequestedSize *
divide (ElectorWrap *self, GtkWidget *child, GtkWidget *end, int width, guint *n_children)
{
  g_autoptr (GArray) sizes = g_array_new (FALSE, FALSE, sizeof (GtkRequestedSize));
  guint n_expand = 0;
  int all = width;

  for (; child != end; child = get_next (child))
    {
      GtkRequestedSize size = { .data = child };

      get_width (self, child, &size.minimum_size, &size.natural_size);
      size.minimum_size = MIN (size.minimum_size, all); /* a column may not have its width */
      n_expand += expands (self, child);
      width -= size.minimum_size + (sizes->len > 0 ? self->spacing : 0);
      g_array_append_val (sizes, size);
    }
  width = gtk_distribute_natural_allocation (MAX (0, width), sizes->len, (GtkRequestedSize *) sizes->data);
  for (guint i = 0; i < sizes->len && n_expand > 0; i++)
    {
      GtkRequestedSize *size = &g_array_index (sizes, GtkRequestedSize, i);
      int share;

      if (!expands (self, size->data))
        continue;
      share = (width + (int) n_expand - 1) / (int) n_expand;
      size->minimum_size += share;
      width -= share;
      n_expand--;
    }
  *n_children = sizes->len;
  return (GtkRequestedSize *) g_array_free (g_steal_pointer (&sizes), FALSE);
}

static void
get_line_height (const GtkRequestedSize *sizes, guint n_children, int *minimum, int *natural)
{
  *minimum = *natural = 0;
  for (guint i = 0; i < n_children; i++)
    {
      int one, other;

      gtk_widget_measure (sizes[i].data, GTK_ORIENTATION_VERTICAL, sizes[i].minimum_size, &one, &other, NULL, NULL);
      *minimum = MAX (*minimum, one);
      *natural = MAX (*natural, other);
    }
}

/* --- The widget --- */

void
elector_wrap_keep_natural_widths (ElectorWrap *self)
{
  self->keeps_natural_widths = TRUE;
}

static GtkSizeRequestMode
elector_wrap_get_request_mode (GtkWidget *widget)
{
  return GTK_SIZE_REQUEST_HEIGHT_FOR_WIDTH;
}

static void
measure_height (ElectorWrap *self, int width, int *minimum, int *natural)
{
  GtkWidget *child = get_first (GTK_WIDGET (self)), *end;
  int one, other;

  if (width < 0)
    get_line_width (self, &one, &width);
  for (*minimum = *natural = 0; child != NULL; child = end)
    {
      g_autofree GtkRequestedSize *sizes = NULL;
      guint n;

      end = find_line_end (self, child, width);
      sizes = divide (self, child, end, width, &n);
      get_line_height (sizes, n, &one, &other);
      *minimum += one + (end != NULL ? self->line_spacing : 0);
      *natural += other + (end != NULL ? self->line_spacing : 0);
    }
}

static void
elector_wrap_measure (GtkWidget *widget, GtkOrientation orientation, int for_size, int *minimum, int *natural,
                      int *minimum_baseline, int *natural_baseline)
{
  ElectorWrap *self = ELECTOR_WRAP (widget);

  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    {
      get_line_width (self, minimum, natural);
      *minimum = get_narrowest (GTK_WIDGET (self));
      if (self->max_lines > 0)
        *minimum = ELECTOR_BISECT (width, *minimum, *natural, count_lines (self, (int) width) > self->max_lines);
    }
  else
    measure_height (self, for_size, minimum, natural);
}

static void
allocate_line (ElectorWrap *self, const GtkRequestedSize *sizes, guint n, const GtkAllocation *line)
{
  GtkAllocation place = *line;

  for (guint i = 0; i < n; i++)
    {
      GtkAllocation mirrored;

      place.width = sizes[i].minimum_size;
      mirrored = place;
      if (gtk_widget_get_direction (GTK_WIDGET (self)) == GTK_TEXT_DIR_RTL)
        mirrored.x = line->width - place.x - place.width;
      gtk_widget_size_allocate (sizes[i].data, &mirrored, -1);
      place.x += place.width + self->spacing;
    }
}

/* A single line is as high as there is room for. Several are as high as they want to be if all can. */
static void
elector_wrap_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  ElectorWrap *self = ELECTOR_WRAP (widget);
  GtkWidget *child = get_first (GTK_WIDGET (self)), *end;
  GtkAllocation line = { .width = width };
  int minimum, natural;

  measure_height (self, width, &minimum, &natural);
  for (; child != NULL; child = end)
    {
      g_autofree GtkRequestedSize *sizes = NULL;
      guint n;

      end = find_line_end (self, child, width);
      sizes = divide (self, child, end, width, &n);
      get_line_height (sizes, n, &minimum, &line.height);
      if (natural > height)
        line.height = minimum;
      if (child == get_first (GTK_WIDGET (self)) && end == NULL)
        line.height = height;
      allocate_line (self, sizes, n, &line);
      line.y += line.height + self->line_spacing;
    }
}

static int *
get_field (gpointer self, guint prop_id)
{
  ElectorWrap *wrap = self;
  int *const fields[N_PROPS] = { [PROP_SPACING] = &wrap->spacing,         [PROP_LINE_SPACING] = &wrap->line_spacing,
                                 [PROP_MAX_COLUMNS] = &wrap->max_columns, [PROP_COLUMN_WIDTH] = &wrap->column_width,
                                 [PROP_MAX_LINES] = &wrap->max_lines };

  return fields[prop_id];
}

static void
elector_wrap_get_property (GObject *object, guint prop_id, GValue *value, GParamSpec *pspec)
{
  g_value_set_int (value, *get_field (object, prop_id));
}

static void
elector_wrap_set_property (GObject *object, guint prop_id, const GValue *value, GParamSpec *pspec)
{
  *get_field (object, prop_id) = g_value_get_int (value);
  gtk_widget_queue_resize (GTK_WIDGET (object));
}

static void
elector_wrap_dispose (GObject *object)
{
  elector_children_remove (object);
  G_OBJECT_CLASS (elector_wrap_parent_class)->dispose (object);
}

static void
elector_wrap_class_init (ElectorWrapClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);
  static const char *const names[] = { NULL, "spacing", "line-spacing", "max-columns", "column-width", "max-lines" };

  object_class->dispose = elector_wrap_dispose;
  object_class->get_property = elector_wrap_get_property;
  object_class->set_property = elector_wrap_set_property;
  widget_class->get_request_mode = elector_wrap_get_request_mode;
  widget_class->measure = elector_wrap_measure;
  widget_class->size_allocate = elector_wrap_size_allocate;
  for (guint i = 1; i < N_PROPS; i++)
    g_object_class_install_property (object_class, i,
                                     g_param_spec_int (names[i], NULL, NULL, 0, G_MAXINT, 0,
                                                       G_PARAM_READWRITE | G_PARAM_STATIC_STRINGS));
  gtk_widget_class_set_css_name (widget_class, "electorwrap");
}

static void
elector_wrap_init (ElectorWrap *self)
{
}
