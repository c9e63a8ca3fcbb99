/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-code-text.h"

#include "python-editing.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/screen-pen.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* For the cursor at the end of a line, and the handle beside the panel; in pixels. */
#define CURSOR_ROOM 4

/* The error's card, in pixels; and how many characters of an error it shows. */
#define CARD_PADDING 8
#define CARD_MARGIN 6
#define CARD_TEXT_MAX 300

/* The room for a remark below a line, in pixels. */
#define REMARK_HEIGHT 17

/* The height of the fade at the lower edge, in pixels; see panels.css. */
#define FADE_HEIGHT 24
#define REVEAL_MSEC 30

/* Where a line is put that was out of view: a third from the top, so that what follows it shows. */
#define SCROLL_ALIGN 0.33

/* In place of a line number: the line of the cursor. */
#define CURSOR_LINE (-1)

struct _ElectorCodeText
{
  GtkSourceView parent_instance;

  int error_line;   /* from 0, or -1 */
  char *error;      /* title and detail, on two lines */
  guint title_size; /* in bytes */
  int width;        /* beside the gutter; the lines and the gap were fitted to it */
  int height;
  int gap;            /* for the error's card; 0 while that would move the line being typed */
  GPtrArray *remarks; /* a text or NULL for each line; or NULL */
  gboolean can_edit;
  int kept_line;     /* stays in view when the size changes; from 0, or -1 */
  int revealed_line; /* the target of reveal_timer; from 0, or CURSOR_LINE */
  guint idle;
  guint reveal_timer;
  guint scrollbar_idle;
  ElectorCompletion *completion; /* borrowed */
};

G_DEFINE_FINAL_TYPE (ElectorCodeText, elector_code_text, GTK_SOURCE_TYPE_VIEW)

/* --- Keys --- */

gboolean
elector_code_text_get_typing (ElectorCodeText *self)
{
  return gtk_text_view_get_editable (GTK_TEXT_VIEW (self));
}

/* The style hides the caret. Without "cursor-visible", Up and Down would scroll instead of selecting a line. */
void
elector_code_text_set_typing (ElectorCodeText *self, gboolean typing)
{
  typing = typing && self->can_edit;
  elector_css_class_set (self, "reading", !typing);
  gtk_text_view_set_accepts_tab (GTK_TEXT_VIEW (self), typing);
  gtk_text_view_set_editable (GTK_TEXT_VIEW (self), typing);
}

gboolean
elector_code_text_get_can_edit (ElectorCodeText *self)
{
  return self->can_edit;
}

void
elector_code_text_set_can_edit (ElectorCodeText *self, gboolean can_edit)
{
  self->can_edit = can_edit;
  if (!can_edit)
    elector_code_text_set_typing (self, FALSE);
}

/* Borrowed. */
ElectorCompletion *
elector_code_text_get_completion (ElectorCodeText *self)
{
  return self->completion;
}

/* "?" is left to the page, where it asks why an event happened. */
static gboolean
is_editing_key (guint key)
{
  return key == GDK_KEY_BackSpace || key == GDK_KEY_Delete
         || (key != GDK_KEY_question && g_unichar_isgraph (gdk_keyval_to_unicode (key)));
}

static gboolean
handle_reading_key (ElectorCodeText *self, guint key)
{
  const char *action = key == GDK_KEY_space   ? "win.toggle-play"
                       : key == GDK_KEY_Left  ? "win.step-back"
                       : key == GDK_KEY_Right ? "win.step-forward"
                                              : NULL;

  if (action != NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), action, NULL);
  else if (self->can_edit && (key == GDK_KEY_Return || key == GDK_KEY_KP_Enter))
    {
      elector_code_text_set_typing (self, TRUE);
      elector_code_text_reveal_cursor (self);
    }
  else if (self->can_edit && is_editing_key (key))
    gtk_widget_activate_action (GTK_WIDGET (self), "win.tell", "s", _ ("To edit the code, press Enter"));
  else
    return FALSE;
  return TRUE;
}

/* Takes the keys that are not for the text. Returns whether key was one of them. */
gboolean
elector_code_text_handle_key (ElectorCodeText *self, guint key, GdkModifierType state)
{
  /* Some layouts need Shift for the slash. GTK would select everything. */
  if ((key == GDK_KEY_slash || key == GDK_KEY_KP_Divide) && (state & GDK_CONTROL_MASK) != 0)
    {
      if (elector_code_text_get_typing (self))
        elector_python_toggle_comment (gtk_text_view_get_buffer (GTK_TEXT_VIEW (self)));
      else
        handle_reading_key (self, key);
      return TRUE;
    }
  if ((state & gtk_accelerator_get_default_mod_mask ()) != 0)
    return FALSE;
  if (!elector_code_text_get_typing (self))
    return handle_reading_key (self, key);
  /* With an indenter, GtkSourceView inserts a line break without replacing the selection. */
  if (key == GDK_KEY_Return || key == GDK_KEY_KP_Enter)
    gtk_text_buffer_delete_selection (gtk_text_view_get_buffer (GTK_TEXT_VIEW (self)), TRUE, TRUE);
  if (elector_completion_handle_key (self->completion, key))
    return TRUE;
  if (key == GDK_KEY_Escape)
    elector_code_text_set_typing (self, FALSE);
  return key == GDK_KEY_Escape;
}

static gboolean
key_cb (ElectorCodeText *self, guint key, guint code, GdkModifierType state)
{
  return gtk_widget_has_focus (GTK_WIDGET (self)) && elector_code_text_handle_key (self, key, state);
}

/* --- The error --- */

static int
get_card_width (ElectorCodeText *self)
{
  GdkRectangle visible;

  gtk_text_view_get_visible_rect (GTK_TEXT_VIEW (self), &visible);
  return MAX (visible.width - 2 * CARD_MARGIN, 120);
}

/* Returns the text of an error as markup, in which code between backticks has a fixed width. */
char *
elector_code_text_format_error (const char *text)
{
  g_auto (GStrv) pieces = g_strsplit (text, "`", -1);
  GString *markup = g_string_new (NULL);

  for (guint i = 0; pieces[i] != NULL; i++)
    {
      g_autofree char *piece = g_markup_escape_text (pieces[i], -1);

      if (i % 2 == 1 && pieces[i + 1] != NULL)
        g_string_append_printf (markup, "<tt>%s</tt>", piece);
      else
        g_string_append_printf (markup, "%s%s", i % 2 == 1 ? "`" : "", piece);
    }
  return g_string_free (markup, FALSE);
}

static PangoLayout *
make_layout (ElectorCodeText *self)
{
  PangoLayout *layout = gtk_widget_create_pango_layout (GTK_WIDGET (self), NULL);
  g_autofree char *plain = g_strndup (self->error, self->title_size), *title = elector_code_text_format_error (plain);
  g_autofree char *detail = g_markup_escape_text (self->error + self->title_size, -1);
  g_autofree char *markup = g_strdup_printf ("<span face=\"sans-serif\" weight=\"bold\">%s</span>%s", title, detail);

  pango_layout_set_markup (layout, markup, -1);
  pango_layout_set_wrap (layout, PANGO_WRAP_WORD_CHAR);
  pango_layout_set_width (layout, (get_card_width (self) - 2 * CARD_PADDING) * PANGO_SCALE);
  return layout;
}

static int
get_card_height (PangoLayout *layout)
{
  int height;

  pango_layout_get_pixel_size (layout, NULL, &height);
  return height + 2 * CARD_PADDING;
}

int
elector_code_text_get_cursor_line (ElectorCodeText *self)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (self));
  GtkTextIter iter;

  gtk_text_buffer_get_iter_at_mark (buffer, &iter, gtk_text_buffer_get_insert (buffer));
  return gtk_text_iter_get_line (&iter);
}

/* Whether a gap below the error's line would push the line being typed down, or scroll it up. */
static gboolean
would_move_cursor (ElectorCodeText *self, const GtkTextIter *line, int gap)
{
  GdkRectangle visible, place;

  if (!elector_code_text_get_typing (self) || !gtk_widget_is_focus (GTK_WIDGET (self)))
    return FALSE;
  gtk_text_view_get_visible_rect (GTK_TEXT_VIEW (self), &visible);
  gtk_text_view_get_iter_location (GTK_TEXT_VIEW (self), line, &place);
  if (self->error_line != elector_code_text_get_cursor_line (self))
    return self->error_line < elector_code_text_get_cursor_line (self);
  return place.y + place.height + gap + FADE_HEIGHT > visible.y + self->height;
}

/* Tints the error's line, and makes room for the card below it; unless it must, only if that moves no typing. */
static void
update_gap (ElectorCodeText *self, gboolean must)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (self));
  GtkTextTag *tag = gtk_text_tag_table_lookup (gtk_text_buffer_get_tag_table (buffer), "error");
  g_autoptr (PangoLayout) layout = NULL;
  GtkTextIter start, end;

  if (tag == NULL)
    tag = gtk_text_buffer_create_tag (buffer, "error", "paragraph-background", "rgba(224, 27, 36, 0.18)", NULL);
  self->gap = 0;
  gtk_text_buffer_get_bounds (buffer, &start, &end);
  gtk_text_buffer_remove_tag (buffer, tag, &start, &end);
  gtk_widget_queue_draw (GTK_WIDGET (self));
  if (self->error_line < 0)
    return;
  layout = make_layout (self);
  gtk_text_buffer_get_iter_at_line (buffer, &start, self->error_line);
  if (must || !would_move_cursor (self, &start, get_card_height (layout) + CARD_MARGIN))
    self->gap = get_card_height (layout) + CARD_MARGIN;
  g_object_set (tag, "pixels-below-lines", MAX (self->gap, gtk_text_view_get_pixels_below_lines (GTK_TEXT_VIEW (self))),
                NULL);
  end = start;
  gtk_text_iter_forward_line (&end);
  gtk_text_buffer_apply_tag (buffer, tag, &start, &end);
}

static gboolean
fit_width_cb (gpointer user_data)
{
  ElectorCodeText *self = user_data;
  GtkTextView *view = user_data;

  self->idle = 0;
  if (!ELECTOR_IS_CODE_BUFFER (gtk_text_view_get_buffer (view))) /* Its code view was disposed of. */
    return G_SOURCE_REMOVE;
  elector_code_buffer_set_width (ELECTOR_CODE_BUFFER (gtk_text_view_get_buffer (view)),
                                 self->width - gtk_text_view_get_left_margin (view)
                                     - gtk_text_view_get_right_margin (view),
                                 elector_code_text_measure_char (self));
  if (self->error_line >= 0)
    update_gap (self, self->gap > 0);
  return G_SOURCE_REMOVE;
}

/* GTK caches laid-out lines beyond the change of a buffer, and would compare them with lines of the new buffer. Another
 * margin empties that cache. */
void
elector_code_text_set_buffer (ElectorCodeText *self, ElectorCodeBuffer *buffer)
{
  GtkTextView *view = GTK_TEXT_VIEW (self);
  int margin = gtk_text_view_get_right_margin (view);

  elector_code_buffer_set_char_width (buffer, elector_code_text_measure_char (self));
  if (gtk_text_view_get_buffer (view) == GTK_TEXT_BUFFER (buffer))
    return;
  g_clear_handle_id (&self->reveal_timer, g_source_remove);
  g_clear_handle_id (&self->idle, g_source_remove);
  gtk_text_view_set_right_margin (view, margin + 1);
  gtk_text_view_set_right_margin (view, margin);
  gtk_text_view_set_buffer (view, GTK_TEXT_BUFFER (buffer));
  if (self->width > 0)
    fit_width_cb (self);
}

/* Returns the line at the height to which elector_code_text_reveal_line() scrolls a line, counted from 0. */
int
elector_code_text_get_reading_line (ElectorCodeText *self)
{
  GdkRectangle visible;
  GtkTextIter iter;

  gtk_text_view_get_visible_rect (GTK_TEXT_VIEW (self), &visible);
  gtk_text_view_get_line_at_y (GTK_TEXT_VIEW (self), &iter, visible.y + (int) (self->height * SCROLL_ALIGN), NULL);
  return gtk_text_iter_get_line (&iter);
}

static gboolean
is_button_down (GtkWidget *widget)
{
  GdkSeat *seat = gdk_display_get_default_seat (gtk_widget_get_display (widget));
  GdkDevice *pointer = seat != NULL ? gdk_seat_get_pointer (seat) : NULL;
  GdkModifierType state = 0;

  if (pointer != NULL)
    gdk_surface_get_device_position (gtk_native_get_surface (gtk_widget_get_native (widget)), pointer, NULL, NULL,
                                     &state);
  return (state & GDK_BUTTON1_MASK) != 0;
}

/* The top of a line and its height, which includes an error's card. */
static void
measure_line (ElectorCodeText *self, int line, int *y, int *height)
{
  GtkTextView *view = GTK_TEXT_VIEW (self);
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (view);
  GdkRectangle cursor;
  GtkTextIter iter;

  if (line == CURSOR_LINE)
    gtk_text_buffer_get_iter_at_mark (buffer, &iter, gtk_text_buffer_get_insert (buffer));
  else
    gtk_text_buffer_get_iter_at_line (buffer, &iter, line);
  gtk_text_view_get_line_yrange (view, &iter, y, height);
  if (line != CURSOR_LINE || *height <= self->height / 2)
    return;
  gtk_text_view_get_iter_location (view, &iter, &cursor);
  *y = cursor.y;
  *height = cursor.height;
}

/* The scroll position nearest to value at which a line is whole and clear of the fade, or else begins at the top. */
static double
find_position (ElectorCodeText *self, int line, double value)
{
  int y = 0, height = 0;

  measure_line (self, line, &y, &height);
  return MIN (MAX (value, y + height + FADE_HEIGHT - self->height), y);
}

/* Scrolls without an animation, during which a line that only passes by would count as being in view. Returns whether
 * the text has moved. */
static gboolean
scroll_to_line (ElectorCodeText *self, int line)
{
  GtkAdjustment *adjustment = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self));
  double before = gtk_adjustment_get_value (adjustment), value = before;
  int y = 0, height = 0;

  measure_line (self, line, &y, &height);
  if (line != CURSOR_LINE && !elector_code_text_shows_line (self, line))
    value = y - (int) (self->height * SCROLL_ALIGN);
  value = find_position (self, line, value);
  if (value != before)
    gtk_adjustment_set_value (adjustment, value);
  return gtk_adjustment_get_value (adjustment) != before;
}

/* It waits for the end of a click, which scrolling would turn into a selection. It runs again after a scroll, because
 * the lines that come into view may have other heights than GTK has estimated. */
static gboolean
reveal_cb (gpointer user_data)
{
  ElectorCodeText *self = user_data;

  if (is_button_down (user_data) || scroll_to_line (self, self->revealed_line))
    return G_SOURCE_CONTINUE;
  self->reveal_timer = 0;
  return G_SOURCE_REMOVE;
}

/* The priority is below that at which GTK measures lines. */
static void
queue_reveal (ElectorCodeText *self, int line)
{
  self->revealed_line = line;
  if (self->reveal_timer == 0 && gtk_widget_get_mapped (GTK_WIDGET (self)))
    self->reveal_timer = g_timeout_add_full (GTK_TEXT_VIEW_PRIORITY_VALIDATE + 1, REVEAL_MSEC, reveal_cb, self, NULL);
}

/* Brings the cursor's line into view, clear of the fade. */
void
elector_code_text_reveal_cursor (ElectorCodeText *self)
{
  if (gtk_widget_is_focus (GTK_WIDGET (self)))
    queue_reveal (self, CURSOR_LINE);
}

/* Brings a line, counted from 0, into full view at once. */
void
elector_code_text_reveal_line (ElectorCodeText *self, int line)
{
  if (gtk_widget_get_mapped (GTK_WIDGET (self)) && self->height > 0)
    scroll_to_line (self, line);
  queue_reveal (self, line);
}

/* Keeps a line, counted from 0, in full view when the text is resized or shown again. With -1 it is the cursor's. */
void
elector_code_text_keep_line (ElectorCodeText *self, int line)
{
  self->kept_line = line;
}

/* Whether a line, counted from 0, is in view and clear of the fade. */
gboolean
elector_code_text_shows_whole_line (ElectorCodeText *self, int line)
{
  double value = gtk_adjustment_get_value (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self)));
  int y = 0, height = 0;

  /* GTK places the lines that it has not measured yet right after the last one that it has. */
  measure_line (self, line, &y, &height);
  return height > 0 && self->height > 0 && ABS (find_position (self, line, value) - value) < 1;
}

/* Whether any part of a line, counted from 0, is in view. */
gboolean
elector_code_text_shows_line (ElectorCodeText *self, int line)
{
  GtkTextView *view = GTK_TEXT_VIEW (self);
  GdkRectangle visible;
  GtkTextIter iter;
  int y, height;

  gtk_text_buffer_get_iter_at_line (gtk_text_view_get_buffer (view), &iter, line);
  gtk_text_view_get_visible_rect (view, &visible);
  gtk_text_view_get_line_yrange (view, &iter, &y, &height);
  return y + height > visible.y && y < visible.y + self->height;
}

static int
measure_gutter (ElectorCodeText *self)
{
  int width = 0;

  gtk_widget_measure (GTK_WIDGET (gtk_source_view_get_gutter (GTK_SOURCE_VIEW (self), GTK_TEXT_WINDOW_LEFT)),
                      GTK_ORIENTATION_HORIZONTAL, -1, NULL, &width, NULL, NULL);
  return width;
}

static void
elector_code_text_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  ElectorCodeText *self = ELECTOR_CODE_TEXT (widget);
  int text_width = width - measure_gutter (self);

  /* The explanation of a line must not cover that line. */
  if ((height < self->height || text_width != self->width) && self->reveal_timer == 0)
    {
      if (self->kept_line >= 0 && elector_code_text_shows_line (self, self->kept_line))
        queue_reveal (self, self->kept_line);
      else if (elector_code_text_shows_line (self, elector_code_text_get_cursor_line (self)))
        elector_code_text_reveal_cursor (self);
    }
  self->height = height;
  GTK_WIDGET_CLASS (elector_code_text_parent_class)->size_allocate (widget, width, height, baseline);
  /* The priority is above that of frames, which would starve it while a run plays on a slow machine. */
  if (self->width != text_width && self->idle == 0)
    self->idle = g_idle_add_full (G_PRIORITY_HIGH_IDLE, fit_width_cb, self, NULL);
  self->width = text_width;
}

static void
update_scrollbar_cb (gpointer user_data)
{
  ElectorCodeText *self = user_data;

  self->scrollbar_idle = 0;
  g_signal_emit_by_name (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self)), "changed");
}

/* GtkTextView measures some lines only while it paints them, which changes the adjustment. The scrollbar would then ask
 * for an allocation just before it is painted itself, and GTK would warn and skip it. So it is told after the frame. */
static void
elector_code_text_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  ElectorCodeText *self = ELECTOR_CODE_TEXT (widget);
  GtkAdjustment *adjustment = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self));
  GtkWidget *scrollbar = gtk_scrolled_window_get_vscrollbar (GTK_SCROLLED_WINDOW (gtk_widget_get_parent (widget)));
  GtkWidget *range = gtk_widget_get_first_child (scrollbar);
  double upper = gtk_adjustment_get_upper (adjustment), value = gtk_adjustment_get_value (adjustment);

  g_signal_handlers_block_matched (adjustment, G_SIGNAL_MATCH_DATA, 0, 0, NULL, NULL, range);
  GTK_WIDGET_CLASS (elector_code_text_parent_class)->snapshot (widget, snapshot);
  g_signal_handlers_unblock_matched (adjustment, G_SIGNAL_MATCH_DATA, 0, 0, NULL, NULL, range);
  if ((upper != gtk_adjustment_get_upper (adjustment) || value != gtk_adjustment_get_value (adjustment))
      && self->scrollbar_idle == 0)
    self->scrollbar_idle = g_idle_add_once (update_scrollbar_cb, self);
}

/* Shows a text below some lines. remarks has a text or NULL for each line, and is referenced. */
void
elector_code_text_set_remarks (ElectorCodeText *self, GPtrArray *remarks)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (self));
  GtkTextTag *tag = gtk_text_tag_table_lookup (gtk_text_buffer_get_tag_table (buffer), "remark");
  GtkTextIter start, end;

  if (tag == NULL)
    {
      tag = gtk_text_buffer_create_tag (buffer, "remark", "pixels-below-lines", REMARK_HEIGHT, NULL);
      gtk_text_tag_set_priority (tag, 0); /* The gap for an error is larger. */
    }
  g_clear_pointer (&self->remarks, g_ptr_array_unref);
  self->remarks = g_ptr_array_ref (remarks);
  gtk_text_buffer_get_bounds (buffer, &start, &end);
  gtk_text_buffer_remove_tag (buffer, tag, &start, &end);
  for (guint i = 0; i < remarks->len; i++)
    if (remarks->pdata[i] != NULL)
      {
        gtk_text_buffer_get_iter_at_line (buffer, &start, (int) i);
        end = start;
        gtk_text_iter_forward_to_line_end (&end);
        gtk_text_buffer_apply_tag (buffer, tag, &start, &end);
      }
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* Returns the text below a line, counted from 0, or NULL. */
const char *
elector_code_text_get_remark (ElectorCodeText *self, guint line)
{
  return self->remarks != NULL && line < self->remarks->len ? self->remarks->pdata[line] : NULL;
}

static void
snapshot_remark (ElectorCodeText *self, guint line, GtkSnapshot *snapshot)
{
  GtkTextView *view = GTK_TEXT_VIEW (self);
  g_autofree char *markup = g_markup_printf_escaped ("<span font=\"sans-serif bold %dpx\">↳ %s</span>",
                                                     REMARK_HEIGHT * 3 / 4, elector_code_text_get_remark (self, line));
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (GTK_WIDGET (self), NULL);
  GtkTextIter iter;
  GdkRGBA color;
  int y, height;

  pango_layout_set_markup (layout, markup, -1);
  gdk_rgba_parse (&color, elector_color_get_hex (ELECTOR_COLOR_CODE_NAME, elector_theme_get ()));
  gtk_text_buffer_get_iter_at_line (gtk_text_view_get_buffer (view), &iter, (int) line);
  gtk_text_view_get_line_yrange (view, &iter, &y, &height);
  gtk_snapshot_save (snapshot);
  gtk_snapshot_translate (snapshot, &GRAPHENE_POINT_INIT (REMARK_HEIGHT, (float) (y + height - REMARK_HEIGHT)));
  gtk_snapshot_append_layout (snapshot, layout, &color);
  gtk_snapshot_restore (snapshot);
}

static void
elector_code_text_snapshot_layer (GtkTextView *view, GtkTextViewLayer layer, GtkSnapshot *snapshot)
{
  static const GdkRGBA red = { 0.75f, 0.11f, 0.16f, 1 }, white = { 1, 1, 1, 1 };
  ElectorCodeText *self = ELECTOR_CODE_TEXT (view);
  g_autoptr (PangoLayout) layout = NULL;
  GskRoundedRect card;
  GtkTextIter iter;
  int y, height;

  GTK_TEXT_VIEW_CLASS (elector_code_text_parent_class)->snapshot_layer (view, layer, snapshot);
  for (guint i = 0; layer == GTK_TEXT_VIEW_LAYER_ABOVE_TEXT && self->remarks != NULL && i < self->remarks->len; i++)
    if (self->remarks->pdata[i] != NULL && (int) i != self->error_line)
      snapshot_remark (self, i, snapshot);
  if (layer != GTK_TEXT_VIEW_LAYER_ABOVE_TEXT || self->gap == 0)
    return;
  layout = make_layout (self);
  gtk_text_buffer_get_iter_at_line (gtk_text_view_get_buffer (view), &iter, self->error_line);
  gtk_text_view_get_line_yrange (view, &iter, &y, &height);
  /* An empty text has no gap for the card, but room below its line. */
  if (gtk_text_buffer_get_char_count (gtk_text_view_get_buffer (view)) == 0)
    y += height + CARD_MARGIN;
  else
    y += height - get_card_height (layout) - CARD_MARGIN / 2;
  gsk_rounded_rect_init_from_rect (
      &card, &GRAPHENE_RECT_INIT (0, 0, (float) get_card_width (self), (float) get_card_height (layout)), CARD_MARGIN);
  gtk_snapshot_save (snapshot);
  gtk_snapshot_translate (snapshot, &GRAPHENE_POINT_INIT (CARD_MARGIN, (float) y));
  gtk_snapshot_push_rounded_clip (snapshot, &card);
  gtk_snapshot_append_color (snapshot, &red, &card.bounds);
  gtk_snapshot_pop (snapshot);
  gtk_snapshot_translate (snapshot, &GRAPHENE_POINT_INIT (CARD_PADDING, CARD_PADDING));
  gtk_snapshot_append_layout (snapshot, layout, &white);
  gtk_snapshot_restore (snapshot);
}

static void
append_shortened (GString *string, const char *text)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  gboolean is_long = g_utf8_strlen (valid, -1) > CARD_TEXT_MAX;

  g_string_append_len (string, valid, is_long ? g_utf8_offset_to_pointer (valid, CARD_TEXT_MAX) - valid : -1);
  g_string_append (string, is_long ? "…" : "");
}

/* Shows an error below a line, counted from 0; -1 removes it. detail may be NULL. Returns whether that is news. */
gboolean
elector_code_text_set_error (ElectorCodeText *self, int line, const char *title, const char *detail)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (self));
  GtkAdjustment *adjustment = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self));
  g_autoptr (GString) text = g_string_new (NULL);
  GtkTextIter iter;

  if (line >= 0)
    {
      append_shortened (text, title);
      self->title_size = (guint) text->len;
      if (detail != NULL)
        append_shortened (g_string_append_c (text, '\n'), detail);
      /* An empty last line can carry no tag, and so no gap. */
      gtk_text_buffer_get_iter_at_line (buffer, &iter, line);
      if (gtk_text_iter_is_end (&iter))
        gtk_text_iter_backward_char (&iter);
      line = gtk_text_iter_get_line (&iter);
    }
  if (self->error_line == line && g_str_equal (self->error, text->str))
    return FALSE;
  /* A card that closes above the cursor leaves its room to the lines before it. */
  if (self->gap > 0 && self->error_line < elector_code_text_get_cursor_line (self)
      && elector_code_text_get_typing (self) && elector_code_text_shows_line (self, self->error_line))
    gtk_adjustment_set_value (adjustment, gtk_adjustment_get_value (adjustment) - self->gap);
  self->error_line = line;
  g_free (self->error);
  self->error = g_strdup (text->str);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, self->error, -1);
  update_gap (self, FALSE);
  return TRUE;
}

/* FALSE if there is no error, or if its card is held back during typing. */
gboolean
elector_code_text_has_card (ElectorCodeText *self)
{
  return self->gap > 0;
}

void
elector_code_text_open_card (ElectorCodeText *self)
{
  update_gap (self, TRUE);
}

int
elector_code_text_get_error_line (ElectorCodeText *self)
{
  return self->error_line;
}

/* The text on the card; empty if there is none. */
const char *
elector_code_text_get_error (ElectorCodeText *self)
{
  return self->error;
}

/* --- The widget --- */

/* The width of a character, in pixels. */
int
elector_code_text_measure_char (ElectorCodeText *self)
{
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (GTK_WIDGET (self), "0");
  int width = 0;

  pango_layout_get_pixel_size (layout, &width, NULL);
  return width;
}

/* The width in which lines of so many characters do not wrap, also once the line numbers have three digits. */
int
elector_code_text_measure_columns (ElectorCodeText *self, guint n_columns)
{
  GtkTextView *view = GTK_TEXT_VIEW (self);
  gboolean has_few_lines = gtk_text_buffer_get_line_count (gtk_text_view_get_buffer (view)) < 100;
  g_autofree char *digits = g_strnfill (n_columns + (has_few_lines ? 1 : 0), '0');
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (GTK_WIDGET (self), digits);
  int text, gutter = measure_gutter (self);

  pango_layout_get_pixel_size (layout, &text, NULL);
  return CURSOR_ROOM + gutter + gtk_text_view_get_left_margin (view) + text + gtk_text_view_get_right_margin (view);
}

static void
elector_code_text_map (GtkWidget *widget)
{
  ElectorCodeText *self = ELECTOR_CODE_TEXT (widget);

  GTK_WIDGET_CLASS (elector_code_text_parent_class)->map (widget);
  if (self->kept_line >= 0)
    queue_reveal (self, self->kept_line);
}

static void
elector_code_text_unmap (GtkWidget *widget)
{
  ElectorCodeText *self = ELECTOR_CODE_TEXT (widget);

  g_clear_handle_id (&self->idle, g_source_remove);
  g_clear_handle_id (&self->reveal_timer, g_source_remove);
  g_clear_handle_id (&self->scrollbar_idle, g_source_remove);
  self->width = 0;
  GTK_WIDGET_CLASS (elector_code_text_parent_class)->unmap (widget);
}

/* A view that is not mapped may still have been given a width. */
static void
elector_code_text_dispose (GObject *object)
{
  g_clear_handle_id (&ELECTOR_CODE_TEXT (object)->idle, g_source_remove);
  G_OBJECT_CLASS (elector_code_text_parent_class)->dispose (object);
}

static void
elector_code_text_finalize (GObject *object)
{
  ElectorCodeText *self = ELECTOR_CODE_TEXT (object);

  g_free (self->error);
  g_clear_pointer (&self->remarks, g_ptr_array_unref);
  G_OBJECT_CLASS (elector_code_text_parent_class)->finalize (object);
}

static void
elector_code_text_constructed (GObject *object)
{
  G_OBJECT_CLASS (elector_code_text_parent_class)->constructed (object);
  ELECTOR_CODE_TEXT (object)->completion = elector_completion_attach (GTK_SOURCE_VIEW (object));
}

static void
elector_code_text_class_init (ElectorCodeTextClass *klass)
{
  G_OBJECT_CLASS (klass)->constructed = elector_code_text_constructed;
  G_OBJECT_CLASS (klass)->dispose = elector_code_text_dispose;
  G_OBJECT_CLASS (klass)->finalize = elector_code_text_finalize;
  GTK_WIDGET_CLASS (klass)->size_allocate = elector_code_text_size_allocate;
  GTK_WIDGET_CLASS (klass)->snapshot = elector_code_text_snapshot;
  GTK_WIDGET_CLASS (klass)->map = elector_code_text_map;
  GTK_WIDGET_CLASS (klass)->unmap = elector_code_text_unmap;
  GTK_TEXT_VIEW_CLASS (klass)->snapshot_layer = elector_code_text_snapshot_layer;
}

static void
elector_code_text_init (ElectorCodeText *self)
{
  g_autoptr (GtkSourceIndenter) indenter = g_object_new (ELECTOR_TYPE_PYTHON_INDENTER, NULL);
  GtkEventController *keys = gtk_event_controller_key_new ();

  self->error_line = self->kept_line = -1;
  self->error = g_strdup ("");
  elector_code_text_set_typing (self, FALSE);
  g_object_set (self, "auto-indent", TRUE, "indenter", indenter, "tab-width", ELECTOR_INDENT_WIDTH,
                "insert-spaces-instead-of-tabs", TRUE, "smart-backspace", TRUE, "smart-home-end",
                GTK_SOURCE_SMART_HOME_END_BEFORE, "input-hints", GTK_INPUT_HINT_NO_SPELLCHECK | GTK_INPUT_HINT_NO_EMOJI,
                NULL);
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  g_signal_connect_swapped (keys, "key-pressed", G_CALLBACK (key_cb), self);
  gtk_widget_add_controller (GTK_WIDGET (self), keys);
  g_signal_connect_after (self, "move-cursor", G_CALLBACK (elector_code_text_reveal_cursor), NULL);
}
