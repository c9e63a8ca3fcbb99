/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "text-slot.h"

#include "screen-pen.h"

#define MAX_LINES 5

/* In pixels. Smaller text is hard to read. */
#define MIN_LINE_HEIGHT 13
#define MIN_SCALE 0.68

/* In pixels, between the text and buttons beside it, and below it. */
#define SPACING 12
#define LINE_SPACING 4

/* In line heights: the narrowest text beside buttons, and the width of the buttons for which room is kept. */
#define MIN_TEXT_WIDTH 12
#define SAMPLE_BUTTONS_WIDTH 24

typedef struct
{
  GtkLabel *label;
  const char *sample;
  double scale;       /* of the label's text */
  GtkWidget *buttons; /* or NULL */
  GtkWidget *heading; /* or NULL */
  void (*resized) (GtkWidget *slot);
  int width; /* the last that was allocated */
} Slot;

typedef struct
{
  double scale;
  int text_width; /* less than the slot's if the buttons are beside the text */
  int n_lines;
  int line_height;
  int height; /* with the buttons */
} Arrangement;

static Slot *
get_slot (gpointer widget)
{
  return g_object_get_data (widget, "text-slot");
}

static PangoAttrList *
make_attributes (double scale)
{
  PangoAttrList *attributes = pango_attr_list_new ();

  pango_attr_list_insert (attributes, pango_attr_scale_new (scale));
  return attributes;
}

/* Returns how many lines a text takes in the label's font. width is -1 for no limit. */
static int
count_lines (const Slot *self, const char *text, int width, double scale, int *line_height)
{
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (GTK_WIDGET (self->label), "X");
  g_autoptr (PangoAttrList) attributes = make_attributes (scale);

  pango_layout_set_attributes (layout, attributes);
  pango_layout_get_pixel_size (layout, NULL, line_height);
  pango_layout_set_text (layout, text, -1);
  pango_layout_set_width (layout, width < 0 ? -1 : width * PANGO_SCALE);
  return pango_layout_get_line_count (layout);
}

/* Returns the width of the label's text in one line, and in its full size. */
static int
measure_text (const Slot *self)
{
  g_autoptr (PangoLayout) layout =
      gtk_widget_create_pango_layout (GTK_WIDGET (self->label), gtk_label_get_text (self->label));
  int width;

  pango_layout_get_pixel_size (layout, &width, NULL);
  return width;
}

static GtkSizeRequestMode
get_request_mode (GtkWidget *widget)
{
  return GTK_SIZE_REQUEST_HEIGHT_FOR_WIDTH;
}

/* The label in a size, with buttons of a width beside or below it, whichever takes less height. */
static Arrangement
arrange (const Slot *self, const char *text, int width, double scale, int buttons_width)
{
  Arrangement below = { .scale = scale, .text_width = width };
  Arrangement beside = { .scale = scale, .text_width = width - buttons_width - SPACING };
  int buttons_height = 0;

  below.n_lines = count_lines (self, text, width, scale, &below.line_height);
  below.height = below.n_lines * below.line_height;
  if (buttons_width == 0)
    return below;
  gtk_widget_measure (self->buttons, GTK_ORIENTATION_VERTICAL, -1, NULL, &buttons_height, NULL, NULL);
  below.height += LINE_SPACING + buttons_height;
  if (beside.text_width < MIN_TEXT_WIDTH * below.line_height)
    return below;
  beside.n_lines = count_lines (self, text, beside.text_width, scale, &beside.line_height);
  beside.height = MAX (beside.n_lines * beside.line_height, buttons_height);
  return beside.height <= below.height ? beside : below;
}

static int
get_buttons_width (const Slot *self)
{
  int width = 0;

  if (self->buttons != NULL)
    gtk_widget_measure (self->buttons, GTK_ORIENTATION_HORIZONTAL, -1, NULL, &width, NULL, NULL);
  return width;
}

static int
get_heading_height (const Slot *self, int width)
{
  int needed = 0;
  int height = 0;

  if (self->heading == NULL || !gtk_widget_get_visible (self->heading))
    return 0;
  gtk_widget_measure (self->heading, GTK_ORIENTATION_HORIZONTAL, -1, &needed, NULL, NULL, NULL);
  gtk_widget_measure (self->heading, GTK_ORIENTATION_VERTICAL, MAX (width, needed), &height, NULL, NULL, NULL);
  return height;
}

/* Enlarged text leaves little room for what lies below, so it then gives up some of its size for the buttons. */
static int
get_reserved_height (const Slot *self, int width)
{
  Arrangement alone = arrange (self, self->sample, width, 1, 0);
  int height = CLAMP (alone.n_lines, self->buttons != NULL ? 2 : 1, MAX_LINES) * alone.line_height;
  double scale = 1;

  if (self->buttons == NULL || !gtk_widget_get_visible (self->buttons))
    return height;
  scale = MAX (1 / elector_get_text_scale (self->buttons), MIN_SCALE);
  return MAX (height, arrange (self, self->sample, width, scale, SAMPLE_BUTTONS_WIDTH * alone.line_height).height);
}

/* Returns the largest size at which the label's text fits, or else the smallest that can be read. */
static Arrangement
fit (const Slot *self, int width, int height)
{
  static const double scales[] = { 0.92, 0.84, 0.76, MIN_SCALE };
  const char *text = gtk_label_get_text (self->label);
  int buttons_width = get_buttons_width (self);
  Arrangement best = arrange (self, text, width, 1, buttons_width);

  for (guint i = 0; i < G_N_ELEMENTS (scales) && best.height > height; i++)
    {
      Arrangement smaller = arrange (self, text, width, scales[i], buttons_width);

      if (smaller.line_height < MIN_LINE_HEIGHT)
        break;
      best = smaller;
    }
  return best;
}

static void
measure (GtkWidget *widget, GtkOrientation orientation, int for_size, int *minimum, int *natural, int *minimum_baseline,
         int *natural_baseline)
{
  const Slot *self = get_slot (widget);

  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    {
      gtk_widget_measure (GTK_WIDGET (self->label), orientation, -1, minimum, natural, NULL, NULL);
      /* A text that was set smaller still asks for its full size, or it could never grow again. */
      if (self->scale < 1 && self->buttons == NULL)
        *natural = MAX (*natural, measure_text (self));
      return;
    }
  *minimum = get_reserved_height (self, for_size);
  if (self->buttons != NULL && for_size >= 0)
    {
      int above = get_heading_height (self, for_size);

      *minimum = MAX (*minimum, above + fit (self, for_size, *minimum - above).height);
    }
  *natural = *minimum;
}

/* Gives a child at least its minimum size. x counts in the direction of reading. */
static void
place (GtkWidget *child, int x, int y, int width, int height)
{
  GtkWidget *slot = gtk_widget_get_parent (child);
  int needed = 0;

  gtk_widget_measure (child, GTK_ORIENTATION_HORIZONTAL, -1, &needed, NULL, NULL, NULL);
  width = MAX (width, needed);
  gtk_widget_measure (child, GTK_ORIENTATION_VERTICAL, width, &needed, NULL, NULL, NULL);
  if (gtk_widget_get_direction (slot) == GTK_TEXT_DIR_RTL)
    x = gtk_widget_get_width (slot) - x - width;
  gtk_widget_size_allocate (child, &(GtkAllocation) { x, y, width, MAX (height, needed) }, -1);
}

static void
allocate (GtkWidget *widget, int width, int whole_height, int baseline)
{
  Slot *self = get_slot (widget);
  int above = get_heading_height (self, width);
  int height = whole_height - above;
  Arrangement chosen = fit (self, width, height);
  int buttons_width = MIN (get_buttons_width (self), width);
  int text_height = chosen.n_lines * chosen.line_height;
  int top = above + (height - chosen.height) / 2;

  if (chosen.scale != self->scale)
    {
      g_autoptr (PangoAttrList) attributes = make_attributes (chosen.scale);

      self->scale = chosen.scale;
      gtk_label_set_attributes (self->label, attributes);
    }
  if (self->buttons == NULL)
    {
      gtk_label_set_lines (self->label, MAX (height / chosen.line_height, 1));
      gtk_widget_set_tooltip_text (GTK_WIDGET (self->label), chosen.n_lines > 1 && chosen.height > height
                                                                 ? gtk_label_get_text (self->label)
                                                                 : NULL);
    }
  if (above > 0)
    place (self->heading, 0, 0, width, above);
  if (buttons_width > 0 && chosen.text_width == width)
    {
      place (GTK_WIDGET (self->label), 0, top, width, text_height);
      place (self->buttons, 0, top + text_height + LINE_SPACING, buttons_width, 0);
    }
  else
    {
      place (GTK_WIDGET (self->label), 0, above, chosen.text_width, height);
      if (self->buttons != NULL && gtk_widget_get_visible (self->buttons))
        place (self->buttons, width - buttons_width, above, buttons_width, height);
    }
  if (self->width != width && self->resized != NULL)
    self->resized (widget);
  self->width = width;
}

void
elector_text_slot_reserve (gpointer slot, GtkLabel *label, const char *sample)
{
  Slot *self = get_slot (slot);

  if (self != NULL && self->sample == sample)
    return;
  self = g_new (Slot, 1);
  *self = (Slot) { .label = label, .sample = sample, .scale = 1 };
  g_object_set_data_full (slot, "text-slot", self, g_free);
  gtk_label_set_attributes (label, NULL);
  gtk_label_set_lines (label, sample != NULL ? 1 : -1);
  gtk_label_set_ellipsize (label, sample != NULL ? PANGO_ELLIPSIZE_END : PANGO_ELLIPSIZE_NONE);
  gtk_widget_set_tooltip_text (GTK_WIDGET (label), NULL);
  gtk_widget_set_layout_manager (slot, sample != NULL ? gtk_custom_layout_new (get_request_mode, measure, allocate)
                                                      : gtk_bin_layout_new ());
}

void
elector_text_slot_add_buttons (gpointer slot, GtkWidget *buttons, void (*resized) (GtkWidget *slot))
{
  Slot *self = get_slot (slot);

  self->buttons = buttons;
  self->resized = resized;
  gtk_label_set_lines (self->label, -1);
  gtk_label_set_ellipsize (self->label, PANGO_ELLIPSIZE_NONE);
}

void
elector_text_slot_add_heading (gpointer slot, GtkWidget *heading)
{
  get_slot (slot)->heading = heading;
}

gboolean
elector_text_slot_fits (gpointer slot)
{
  const Slot *self = get_slot (slot);
  int width = gtk_widget_get_width (slot);
  int room = get_reserved_height (self, width) - get_heading_height (self, width);

  return get_buttons_width (self) <= width && fit (self, width, room).height <= room;
}
