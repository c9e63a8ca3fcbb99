/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-code-buffer.h"

#include "run/code-lights.h"
#include "run/elector-library.h"
#include "ui/widgets/screen-pen.h"
#include "ui/widgets/speech.h"

#include <adwaita.h>
#include <string.h>

/* Lines are indented by up to so many characters; a line that is too long goes on further to the right. */
#define MAX_INDENT 24
#define INDENT_STEP 2
#define CONTINUATION 2
#define N_INDENTS (MAX_INDENT / INDENT_STEP + 1)

/* In a view of fewer columns, the indentation is shown at half its width. */
#define NARROW_COLUMNS 50

/* Where a line may wrap, in the order of preference. Pango wraps at the first by itself. */
static const char *const wrap_after[] = { " ", "([{,=", "." };

struct _ElectorCodeBuffer
{
  GtkSourceBuffer parent_instance;

  /* Owned */
  ElectorListing *listing; /* or NULL */
  GArray *lights; /* of ElectorCodeLight */

  /* Borrowed from the tag table. None of them may set a foreground, see update_highlight(). */
  GtkTextTag *strong;
  GtkTextTag *weak;
  GtkTextTag *selected;
  GtkTextTag *struck;
  GtkTextTag *indents[N_INDENTS];
  GtkTextTag *halved;    /* on the indentation, in a narrow view */
  GtkTextTag *breakable; /* on punctuation at which a line may wrap */

  int n_columns;     /* of the view, or G_MAXINT */
  int selected_line; /* -1: none */
};

G_DEFINE_FINAL_TYPE (ElectorCodeBuffer, elector_code_buffer, GTK_SOURCE_TYPE_BUFFER)

static void
elector_code_buffer_dispose (GObject *object)
{
  ElectorCodeBuffer *self = ELECTOR_CODE_BUFFER (object);

  g_clear_object (&self->listing);
  G_OBJECT_CLASS (elector_code_buffer_parent_class)->dispose (object);
  g_clear_pointer (&self->lights, g_array_unref);
}

static void
elector_code_buffer_class_init (ElectorCodeBufferClass *klass)
{
  /* GtkSourceView 5.6 cannot load a style scheme from a resource. */
  g_autofree char *styles = elector_library_get_folder ("styles");

  G_OBJECT_CLASS (klass)->dispose = elector_code_buffer_dispose;
  gtk_source_style_scheme_manager_append_search_path (gtk_source_style_scheme_manager_get_default (), styles);
}

/* --- Colors --- */

/* They lie behind the text, which keeps those of its style scheme and stays readable on all of them. */
static void
update_colors (ElectorCodeBuffer *self)
{
  static const char *const ids[ELECTOR_N_THEMES] = { "elector-light", "elector-dark", "elector-high-contrast",
                                                     "elector-high-contrast-dark" };
  GtkSourceStyleSchemeManager *schemes = gtk_source_style_scheme_manager_get_default ();
  gboolean dark = adw_style_manager_get_dark (adw_style_manager_get_default ());
  ElectorTheme theme = elector_theme_get ();
  GtkSourceStyleScheme *scheme = gtk_source_style_scheme_manager_get_scheme (schemes, ids[theme]);

  if (scheme == NULL)
    scheme = gtk_source_style_scheme_manager_get_scheme (schemes, dark ? "Adwaita-dark" : "Adwaita");
  gtk_source_buffer_set_style_scheme (GTK_SOURCE_BUFFER (self), scheme);
  g_object_set (self->strong, "paragraph-background", elector_color_get_hex (ELECTOR_COLOR_CODE_LAST_LINE, theme),
                NULL);
  g_object_set (self->weak, "paragraph-background", elector_color_get_hex (ELECTOR_COLOR_CODE_RUN_LINE, theme), NULL);
  g_object_set (self->selected, "paragraph-background", elector_color_get_hex (ELECTOR_COLOR_CODE_SELECTED_LINE, theme),
                NULL);
}

/* --- Screen readers --- */

/* GTK before 4.10 crashes when a screen reader reads text that has a foreground color tag, as highlighted source text
 * has. So highlighting is off while the desktop says that one runs; and until it has said anything. */
static void
update_highlight (ElectorCodeBuffer *self)
{
  gtk_source_buffer_set_highlight_syntax (GTK_SOURCE_BUFFER (self), !elector_speech_may_be_active ());
}

/* --- The text --- */

/* A later tag's color hides an earlier one's: what ran last must always be seen. */
static void
create_tags (ElectorCodeBuffer *self)
{
  GtkTextBuffer *buffer = GTK_TEXT_BUFFER (self);
  GdkRGBA orange;

  gdk_rgba_parse (&orange, elector_color_get_hex (ELECTOR_COLOR_FOCUS, ELECTOR_THEME_LIGHT)); /* It also suits the dark. */
  gtk_text_buffer_create_tag (buffer, "warning", "underline", PANGO_UNDERLINE_ERROR, "underline-rgba", &orange, NULL);
  for (guint i = 0; i < N_INDENTS; i++)
    self->indents[i] = gtk_text_buffer_create_tag (buffer, NULL, "insert-hyphens", FALSE, NULL);
  self->halved = gtk_text_buffer_create_tag (buffer, NULL, "scale", 0.5, NULL);
  self->breakable = gtk_text_buffer_create_tag (buffer, NULL, "word", TRUE, NULL);
  self->selected = gtk_text_buffer_create_tag (buffer, NULL, NULL);
  self->weak = gtk_text_buffer_create_tag (buffer, NULL, NULL);
  self->strong = gtk_text_buffer_create_tag (buffer, NULL, NULL);
  self->struck = gtk_text_buffer_create_tag (buffer, "struck", "strikethrough", TRUE, "paragraph-background",
                                             "rgba(224, 27, 36, 0.18)", NULL);
}

static void
set_tag (ElectorCodeBuffer *self, GtkTextTag *tag, guint line, gboolean on)
{
  GtkTextBuffer *buffer = GTK_TEXT_BUFFER (self);
  GtkTextIter begin, end;

  gtk_text_buffer_get_iter_at_line (buffer, &begin, (int) line);
  end = begin;
  gtk_text_iter_forward_line (&end);
  if (on)
    gtk_text_buffer_apply_tag (buffer, tag, &begin, &end);
  else
    gtk_text_buffer_remove_tag (buffer, tag, &begin, &end);
}

static void
clear_tag (ElectorCodeBuffer *self, GtkTextTag *tag)
{
  GtkTextIter start, end;

  gtk_text_buffer_get_bounds (GTK_TEXT_BUFFER (self), &start, &end);
  gtk_text_buffer_remove_tag (GTK_TEXT_BUFFER (self), tag, &start, &end);
}

/* A halved space is rounded up to whole pixels, so it may take three fifths of a column. */
static int
get_hanging_columns (const ElectorCodeBuffer *self, int indent)
{
  return MIN (indent, MAX_INDENT) * (self->n_columns < NARROW_COLUMNS ? 3 : 5) / 5 + CONTINUATION;
}

/* Splits the text from start to end after the characters of wrap_after[level], and lets it wrap there. Parts that are
 * longer than room are split further, since Pango would wrap them inside a name. */
static void
allow_wraps (ElectorCodeBuffer *self, GtkTextIter start, const GtkTextIter *end, int room, guint level)
{
  int length = 0;

  for (GtkTextIter at = start, next = start; gtk_text_iter_compare (&at, end) < 0; at = next)
    {
      gunichar character = gtk_text_iter_get_char (&at);
      gboolean splits = character < 0x80 && strchr (wrap_after[level], (int) character) != NULL;

      gtk_text_iter_forward_char (&next);
      length++;
      if (!splits && !gtk_text_iter_equal (&next, end))
        continue;
      if (length > room && level + 1 < G_N_ELEMENTS (wrap_after))
        allow_wraps (self, start, &next, room, level + 1);
      if (splits && level > 0)
        gtk_text_buffer_apply_tag (GTK_TEXT_BUFFER (self), self->breakable, &at, &next);
      start = next;
      length = 0;
    }
}

/* Gives each line from first to last the hanging indent that fits it, and the places where it may wrap. */
static void
apply_indents (ElectorCodeBuffer *self, int first, int last)
{
  GtkTextBuffer *buffer = GTK_TEXT_BUFFER (self);
  GtkTextIter start, end;

  gtk_text_buffer_get_iter_at_line (buffer, &start, first);
  gtk_text_buffer_get_iter_at_line (buffer, &end, last + 1);
  for (guint i = 0; i < N_INDENTS; i++)
    gtk_text_buffer_remove_tag (buffer, self->indents[i], &start, &end);
  gtk_text_buffer_remove_tag (buffer, self->halved, &start, &end);
  gtk_text_buffer_remove_tag (buffer, self->breakable, &start, &end);
  for (int line = first; line <= last; line++)
    {
      GtkTextIter code;
      int indent, room;

      gtk_text_buffer_get_iter_at_line (buffer, &start, line);
      for (code = start; gtk_text_iter_get_char (&code) == ' ';)
        gtk_text_iter_forward_char (&code);
      end = code;
      if (!gtk_text_iter_ends_line (&end))
        gtk_text_iter_forward_to_line_end (&end);
      indent = gtk_text_iter_get_line_offset (&code);
      room = self->n_columns - get_hanging_columns (self, indent);
      set_tag (self, self->indents[MIN (indent, MAX_INDENT) / INDENT_STEP], (guint) line, TRUE);
      if (gtk_text_iter_get_line_offset (&end) - indent > room)
        allow_wraps (self, code, &end, room, 0);
      if (indent > 0 && gtk_text_iter_ends_line (&code))
        gtk_text_iter_backward_char (&code); /* One whole space keeps the height of a blank line. */
      if (self->n_columns < NARROW_COLUMNS)
        gtk_text_buffer_apply_tag (buffer, self->halved, &start, &code);
    }
}

static void
inserted_cb (ElectorCodeBuffer *self, const GtkTextIter *end, const char *text, int length)
{
  GtkTextIter start = *end;

  gtk_text_iter_backward_chars (&start, (int) g_utf8_strlen (text, length));
  apply_indents (self, gtk_text_iter_get_line (&start), gtk_text_iter_get_line (end));
}

static void
deleted_cb (ElectorCodeBuffer *self, const GtkTextIter *start)
{
  apply_indents (self, gtk_text_iter_get_line (start), gtk_text_iter_get_line (start));
}

/* Left alone, GtkSourceView highlights what comes into view while it paints it. Bold words are wider, lines then wrap
 * differently, and the scrollbar complains that it hears of it too late. */
static void
highlight_all (GtkSourceBuffer *buffer)
{
  GtkTextIter start, end;

  gtk_text_buffer_get_bounds (GTK_TEXT_BUFFER (buffer), &start, &end);
  gtk_source_buffer_ensure_highlight (buffer, &start, &end);
}

static void
elector_code_buffer_init (ElectorCodeBuffer *self)
{
  self->lights = g_array_new (FALSE, FALSE, sizeof (ElectorCodeLight));
  self->selected_line = -1;
  self->n_columns = G_MAXINT;
}

ElectorCodeBuffer *
elector_code_buffer_new (void)
{
  ElectorCodeBuffer *self = g_object_new (ELECTOR_TYPE_CODE_BUFFER,
                                          "highlight-matching-brackets", FALSE,
                                          "highlight-syntax", FALSE,
                                          NULL);
  AdwStyleManager *manager = adw_style_manager_get_default ();

  create_tags (self);
  g_signal_connect_object (manager, "notify::dark", G_CALLBACK (update_colors), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (manager, "notify::high-contrast", G_CALLBACK (update_colors), self, G_CONNECT_SWAPPED);
  update_colors (self);
  g_signal_connect (self, "notify::highlight-syntax", G_CALLBACK (highlight_all), NULL);
  g_signal_connect_object (elector_speech_get (), "notify::active", G_CALLBACK (update_highlight), self,
                           G_CONNECT_SWAPPED);
  update_highlight (self);
  g_signal_connect_after (self, "end-user-action", G_CALLBACK (highlight_all), NULL);
  g_signal_connect_after (self, "insert-text", G_CALLBACK (inserted_cb), NULL);
  g_signal_connect_after (self, "delete-range", G_CALLBACK (deleted_cb), NULL);
  return self;
}

/* Sets what is known about the lines of the text; NULL: nothing. No line is lit or selected then. */
void
elector_code_buffer_set_listing (ElectorCodeBuffer *self, ElectorListing *listing)
{
  g_set_object (&self->listing, listing);
  self->selected_line = -1;
  g_array_set_size (self->lights, 0);
  clear_tag (self, self->selected);
  clear_tag (self, self->weak);
  clear_tag (self, self->strong);
}

char *
elector_code_buffer_dup_text (ElectorCodeBuffer *self)
{
  GtkTextIter start, end;

  gtk_text_buffer_get_bounds (GTK_TEXT_BUFFER (self), &start, &end);
  return gtk_text_buffer_get_text (GTK_TEXT_BUFFER (self), &start, &end, TRUE);
}

/* Shows another text from its start, and forgets the undo history. */
void
elector_code_buffer_load (ElectorCodeBuffer *self, const char *text, gboolean is_python)
{
  GtkSourceLanguageManager *manager = gtk_source_language_manager_get_default ();
  GtkTextIter start;

  gtk_text_buffer_begin_irreversible_action (GTK_TEXT_BUFFER (self));
  gtk_text_buffer_set_text (GTK_TEXT_BUFFER (self), text, -1);
  gtk_text_buffer_end_irreversible_action (GTK_TEXT_BUFFER (self));
  gtk_text_buffer_get_start_iter (GTK_TEXT_BUFFER (self), &start);
  gtk_text_buffer_place_cursor (GTK_TEXT_BUFFER (self), &start);
  gtk_source_buffer_set_language (GTK_SOURCE_BUFFER (self),
                                  gtk_source_language_manager_get_language (manager, is_python ? "python3" : "c"));
  highlight_all (GTK_SOURCE_BUFFER (self));
}

static gboolean
is_continuation (char byte)
{
  return ((guchar) byte & 0xc0) == 0x80;
}

/* Shows another version of the text. Only the part that differs is replaced, so the view keeps its place. */
void
elector_code_buffer_patch (ElectorCodeBuffer *self, const char *text)
{
  GtkTextBuffer *buffer = GTK_TEXT_BUFFER (self);
  g_autofree char *old = elector_code_buffer_dup_text (self);
  gsize head = 0, old_end = strlen (old), new_end = strlen (text);
  GtkTextIter start, end;

  while (old[head] != '\0' && old[head] == text[head])
    head++;
  while (head > 0 && is_continuation (text[head]))
    head--;
  for (; MIN (old_end, new_end) > head && old[old_end - 1] == text[new_end - 1]; new_end--)
    old_end--;
  for (; is_continuation (text[new_end]); new_end++)
    old_end++;
  gtk_text_buffer_get_iter_at_offset (buffer, &start, (int) g_utf8_strlen (old, (gssize) head));
  gtk_text_buffer_get_iter_at_offset (buffer, &end, (int) g_utf8_strlen (old, (gssize) old_end));
  gtk_text_buffer_begin_user_action (buffer);
  gtk_text_buffer_delete (buffer, &start, &end);
  gtk_text_buffer_insert (buffer, &start, text + head, (int) (new_end - head));
  gtk_text_buffer_end_user_action (buffer);
}

/* Strikes out some lines, and no others. */
void
elector_code_buffer_strike (ElectorCodeBuffer *self, guint first_line, guint n_lines)
{
  clear_tag (self, self->struck);
  for (guint i = 0; i < n_lines; i++)
    set_tag (self, self->struck, first_line + i, TRUE);
}

/* Borrowed, or NULL. */
ElectorListing *
elector_code_buffer_get_listing (ElectorCodeBuffer *self)
{
  return self->listing;
}

/* Lets lines that are too long for the view go on below, to the right of where they began. */
void
elector_code_buffer_set_char_width (ElectorCodeBuffer *self, int width)
{
  for (int i = 0; i < N_INDENTS; i++)
    g_object_set (self->indents[i], "indent", -get_hanging_columns (self, i * INDENT_STEP) * width, NULL);
}

/* Sets the width that the view has for the text, and that of a character; in pixels. */
void
elector_code_buffer_set_width (ElectorCodeBuffer *self, int width, int char_width)
{
  if (char_width <= 0 || self->n_columns == width / char_width)
    return;
  self->n_columns = width / char_width;
  elector_code_buffer_set_char_width (self, char_width);
  apply_indents (self, 0, gtk_text_buffer_get_line_count (GTK_TEXT_BUFFER (self)) - 1);
}

/* Only those that are not the same in others: GTK lays out anew, and may color another line, where a tag goes and comes
 * back. */
static void
tag_lights (ElectorCodeBuffer *self, const GArray *lights, const GArray *others, gboolean on)
{
  for (guint i = 0; i < lights->len; i++)
    {
      const ElectorCodeLight *light = &g_array_index (lights, ElectorCodeLight, i);
      const ElectorCodeLight *other = elector_code_lights_find (others, light->line);

      if (other == NULL || other->strong != light->strong)
        set_tag (self, light->strong ? self->strong : self->weak, light->line, on);
    }
}

/* lights, an array of ElectorCodeLight, is copied. Returns whether anything is different now. */
gboolean
elector_code_buffer_set_lights (ElectorCodeBuffer *self, const GArray *lights)
{
  gboolean same = lights->len == self->lights->len;

  for (guint i = 0; same && i < lights->len; i++)
    {
      const ElectorCodeLight *one = &g_array_index (lights, ElectorCodeLight, i);
      const ElectorCodeLight *other = &g_array_index (self->lights, ElectorCodeLight, i);

      same = one->line == other->line && one->node == other->node && one->strong == other->strong;
    }
  if (same)
    return FALSE;
  tag_lights (self, self->lights, lights, FALSE);
  tag_lights (self, lights, self->lights, TRUE);
  g_array_set_size (self->lights, 0);
  g_array_append_vals (self->lights, lights->data, lights->len);
  return TRUE;
}

/* The line that is explained, or -1. */
int
elector_code_buffer_get_selected (ElectorCodeBuffer *self)
{
  return self->selected_line;
}

void
elector_code_buffer_set_selected (ElectorCodeBuffer *self, int line)
{
  if (self->selected_line >= 0)
    set_tag (self, self->selected, (guint) self->selected_line, FALSE);
  self->selected_line = line;
  if (line >= 0)
    set_tag (self, self->selected, (guint) line, TRUE);
}

/* The line of a step, or -1. */
int
elector_code_buffer_find_step (ElectorCodeBuffer *self, int step)
{
  return self->listing != NULL ? elector_listing_find_step (self->listing, step) : -1;
}
