/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A lesson's handout: the text, the picture and the question or task of each step, and at the end the answers. As
 * slides, each step has a page, and its answer the next. */

#include "export/lesson-export.h"

#include "base/error.h"
#include "base/units.h"
#include "export/picture.h"
#include "export/slides.h"
#include "scene/focus-paint.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* A handout is A4 in portrait orientation. */
#define A4_MARGIN 42.0
#define BLOCK_GAP 7.0
#define ITEM_GAP 10.0
#define ROW_HEIGHT 16.0
#define TEXT_SIZE 10.5

/* A slide is laid out like a smaller page, and then enlarged. Its text takes a share of the width, beside the picture.
 */
#define SLIDE_ZOOM 1.7
#define SLIDE_MARGIN 16.0
#define SLIDE_TEXT_SHARE 0.3

/* A picture shrinks from the first scale to the second if its step then fits on the page. */
#define PICTURE_SCALE 0.46
#define MIN_PICTURE_SCALE 0.36

/* The values of a control have narrow pictures, side by side. */
#define VALUES_PER_ROW 3U
#define MAX_VALUE_SCALE 0.55

/* Pango takes quadratic time to wrap a paragraph, so it gets at most this many bytes at once. */
#define PIECE_LENGTH 2000

/* Limits of a PDF, in bytes: one word, and all its text. */
#define MAX_WORD_LENGTH 500000
#define MAX_TOTAL_LENGTH 3000000

typedef enum
{
  BLOCK_TITLE,
  BLOCK_TEXT,
  BLOCK_QUESTION,
  BLOCK_PICTURE,
  BLOCK_TABLE,  /* of outcomes */
  BLOCK_VALUES, /* a picture for each */
} BlockKind;

/* A paragraph or a picture. The nodes in a paragraph are marked as they look in its picture. */
typedef struct
{
  BlockKind kind;
  const char *text;
  const ElectorLessonPicture *picture;
} Block;

static void
add_block (GArray *blocks, BlockKind kind, const char *text, const ElectorLessonPicture *picture)
{
  const Block block = { kind, text, picture };

  if (picture->trace != NULL && (kind >= BLOCK_PICTURE || text != NULL))
    g_array_append_val (blocks, block);
}

/* The handout lists the steps, and then the answers to those that have one. */
typedef struct
{
  const ElectorTranscript *transcript;
  gboolean has_answers;
  ElectorSheetSize sheet;
  const char *notice; /* of a corrected model, or NULL. Each step has it, because a page may be shown alone. */
} Handout;

/* Returns the blocks of item i: a step, or from the number of steps on the answer to one. There may be none. */
static GArray *
list_blocks (const Handout *self, guint i)
{
  const GArray *steps = self->transcript->steps;
  const ElectorTranscriptStep *step = &g_array_index (steps, ElectorTranscriptStep, i % steps->len);
  gboolean has_answer = step->asked.trace != NULL;
  gboolean has_values = step->is_done && step->step->n_values > 0;
  const ElectorLessonPicture *first = has_answer ? &step->asked : &step->end;
  GArray *blocks = g_array_new (FALSE, FALSE, sizeof (Block));

  if (i < steps->len)
    {
      add_block (blocks, BLOCK_TITLE, step->title, first);
      add_block (blocks, BLOCK_TEXT, step->text, first);
      add_block (blocks, BLOCK_PICTURE, NULL, first);
      add_block (blocks, BLOCK_QUESTION, step->question, first);
      add_block (blocks, BLOCK_TEXT, step->choices, first);
      add_block (blocks, BLOCK_TEXT, step->task, first);
      add_block (blocks, BLOCK_QUESTION, step->problem, first);
      add_block (blocks, BLOCK_QUESTION, self->notice, first);
    }
  else if (self->has_answers && (has_answer || has_values || step->verdict != NULL))
    {
      add_block (blocks, BLOCK_QUESTION, step->question != NULL ? step->question : step->title, first);
      add_block (blocks, step->heading != NULL ? BLOCK_TABLE : BLOCK_TEXT, step->verdict, &step->end);
      if (has_answer || has_values)
        add_block (blocks, has_values ? BLOCK_VALUES : BLOCK_PICTURE, NULL, &step->end);
    }
  return blocks;
}

static char *
format_position (const ElectorTranscript *transcript, guint i)
{
  if (transcript->lesson->challenge != NULL)
    return g_strdup (i == 0 ? _ ("Challenge") : _ ("Solution"));
  if (i >= transcript->steps->len)
    return g_strdup_printf (_ ("Answer to step %u"), i - transcript->steps->len + 1);
  return g_strdup_printf (_ ("Step %u of %u"), i + 1, transcript->lesson->steps->len);
}

typedef struct
{
  ElectorPen *pen;
  double margin;
  double width; /* of the text */
  double bottom;
  double y;
  const ElectorTranscriptStep *step;
  double scale;          /* of its picture */
  gboolean is_measuring; /* Nothing is painted, and no page begins. */
  ElectorBox beside;     /* the place of the picture on a slide; without a width, it is in the text */
} Pages;

/* Continues on a new page unless there is room for something of this height. */
static void
make_room (Pages *self, double height)
{
  if (self->y + height <= self->bottom || self->y == self->margin || self->is_measuring)
    return;
  cairo_show_page (self->pen->cr);
  self->y = self->margin;
}

/* Writes the start of a text line by line, because it may be longer than a page. Returns the rest. */
static const char *
write_piece (Pages *self, ElectorPaperElement element, const char *text, const ElectorInk *ink,
             const ElectorLessonPicture *picture)
{
  const double pitch = ink->size * 1.35;
  const char *rest = strlen (text) > PIECE_LENGTH ? g_utf8_prev_char (text + PIECE_LENGTH) : text + strlen (text);
  g_autofree char *piece = g_strndup (text, (gsize) (rest - text));
  g_autoptr (PangoAttrList) marks =
      picture != NULL ? elector_focus_mark_text (&picture->focus, piece, &picture->state, &self->pen->palette) : NULL;
  g_autoptr (PangoLayout) layout = NULL;
  GSList *line = NULL;
  GSList *end = NULL;

  elector_pen_measure (self->pen, "", ink, NULL); /* Sets the font. */
  layout = pango_layout_copy (self->pen->layout);
  pango_layout_set_text (layout, piece, -1);
  pango_layout_set_single_paragraph_mode (layout, FALSE);
  pango_layout_set_wrap (layout, PANGO_WRAP_WORD_CHAR);
  pango_layout_set_width (layout, pango_units_from_double (self->width));
  pango_layout_set_attributes (layout, marks);
  line = pango_layout_get_lines_readonly (layout);

  /* The last line is incomplete, so it begins the next piece. */
  if (*rest != '\0' && line->next != NULL)
    {
      end = g_slist_last (line);
      rest = text + ((PangoLayoutLine *) end->data)->start_index;
    }
  for (; self->is_measuring && line != end; line = line->next)
    self->y += pitch;
  while (line != end)
    {
      make_room (self, pitch);
      elector_paper_begin_element (self->pen, element, piece);
      for (; line != end && self->y + pitch <= self->bottom; line = line->next)
        {
          elector_palette_set_source (&self->pen->palette, self->pen->cr, ink->color, ink->alpha);
          cairo_move_to (self->pen->cr, self->margin, self->y + ink->size);
          pango_cairo_show_layout_line (self->pen->cr, line->data);
          self->y += pitch;
        }
      elector_paper_end_element (self->pen);
    }
  return rest;
}

/* Marks the nodes as they look in picture, unless that is NULL. */
static void
write_paragraph (Pages *self, ElectorPaperElement element, const char *text, const ElectorInk *ink,
                 const ElectorLessonPicture *picture)
{
  while (*text != '\0' && !(self->is_measuring && self->y > self->bottom))
    text = write_piece (self, element, text, ink, picture);
  self->y += BLOCK_GAP;
}

static ElectorPictureLayout
lay_out (const ElectorLessonPicture *picture, ElectorPictureForm form)
{
  const ElectorPictureParts parts = { .has_headline = TRUE, .legend = &picture->state, .n_legend = 1 };
  ElectorPictureLayout layout;

  elector_picture_layout_init (&layout, form, &parts, picture, NULL);
  return layout;
}

static void
paint_figure (Pages *self, const ElectorLessonPicture *picture, const ElectorPictureLayout *layout, double x,
              double scale)
{
  g_autofree char *description = elector_picture_describe (picture, layout);
  cairo_t *cr = self->pen->cr;

  elector_paper_begin_element (self->pen, ELECTOR_PAPER_FIGURE, description);
  cairo_save (cr);
  cairo_translate (cr, x, self->y);
  cairo_scale (cr, scale, scale);
  elector_pen_frame (self->pen, ELECTOR_COLOR_FOREGROUND, 0.25, 0, 0, layout->width, layout->height);
  elector_picture_paint (picture, self->pen, layout, NULL);
  cairo_restore (cr);
  elector_paper_end_element (self->pen);
}

static void
paint_picture (Pages *self, const ElectorLessonPicture *picture)
{
  ElectorPictureLayout layout = lay_out (picture, ELECTOR_PICTURE_WIDE);

  if (self->beside.width > 0)
    {
      const ElectorBox *box = &self->beside;
      double scale = fmin (box->width / layout.width, box->height / layout.height);
      Pages column = { self->pen, .y = box->y + (box->height - layout.height * scale) / 2 };

      paint_figure (&column, picture, &layout, box->x + (box->width - layout.width * scale) / 2, scale);
      return;
    }
  make_room (self, layout.height * self->scale);
  if (!self->is_measuring)
    paint_figure (self, picture, &layout, self->margin + (self->width - layout.width * self->scale) / 2, self->scale);
  self->y += layout.height * self->scale + BLOCK_GAP;
}

/* Returns its height, which is that of a row at least. */
static double
write_cell (Pages *self, const char *text, gboolean is_bold, double x, double width)
{
  const ElectorInk ink = { TEXT_SIZE, is_bold, ELECTOR_COLOR_FOREGROUND, 1 };

  return fmax (ROW_HEIGHT, self->is_measuring ? 0 : elector_pen_write_lines (self->pen, text, &ink, x, self->y, width));
}

/* Only the first row is measured, since the others may follow on the next page. */
static void
paint_values (Pages *self)
{
  const ElectorLessonStep *step = self->step->step;
  guint n_columns = MIN (step->n_values, VALUES_PER_ROW);
  double pitch = (self->width + BLOCK_GAP) / n_columns;

  for (guint first = 0; first < (self->is_measuring ? 1 : step->n_values); first += n_columns)
    {
      ElectorPictureLayout layouts[VALUES_PER_ROW];
      guint n = MIN (n_columns, step->n_values - first);
      double scale = MAX_VALUE_SCALE;
      double height = 0;
      double label_height = 0;

      for (guint i = 0; i < n; i++)
        {
          layouts[i] = lay_out (&self->step->ends[first + i], ELECTOR_PICTURE_NARROW);
          scale = fmin (scale, (pitch - BLOCK_GAP) / layouts[i].width);
          height = fmax (height, layouts[i].height);
        }
      scale = fmin (scale * self->scale / PICTURE_SCALE, (self->bottom - self->margin - 2 * ROW_HEIGHT) / height);
      make_room (self, ROW_HEIGHT + height * scale);
      for (guint i = 0; i < n; i++)
        label_height = fmax (label_height, write_cell (self, elector_lesson_translate (step->values[first + i].label),
                                                       TRUE, self->margin + i * pitch, pitch - BLOCK_GAP));
      self->y += label_height;
      for (guint i = 0; i < n && !self->is_measuring; i++)
        paint_figure (self, &self->step->ends[first + i], &layouts[i], self->margin + i * pitch, scale);
      self->y += height * scale + BLOCK_GAP;
    }
}

/* A third of the width is for the values, a sixth for their outcomes, and the rest for the bars. */
static void
paint_rows (Pages *self, const ElectorTranscriptStep *step, guint longest)
{
  double column = self->width / 3;

  make_room (self, (step->step->n_values + 1) * ROW_HEIGHT);
  for (guint row = 0; row <= step->step->n_values; row++)
    {
      const char *label = elector_lesson_translate (row == 0 ? step->step->control : step->step->values[row - 1].label);
      double height = write_cell (self, label, row == 0, self->margin, column - BLOCK_GAP);

      if (row > 0 && !self->is_measuring)
        elector_pen_fill (self->pen, ELECTOR_COLOR_ACCENT_FILL, 1, self->margin + self->width / 2, self->y + 2,
                          self->width / 2 * step->bars[row - 1] / longest, TEXT_SIZE - 1);
      self->y += fmax (height, write_cell (self, row == 0 ? step->heading : step->outcomes[row - 1], row == 0,
                                           self->margin + column, 2 * column));
    }
  self->y += BLOCK_GAP;
}

static void
paint_table (Pages *self)
{
  const ElectorTranscriptStep *first = self->step->continues_table ? self->step - 1 : self->step;
  guint longest = 1;

  for (guint i = 0; i < self->step->step->n_values; i++)
    longest = MAX (longest, MAX (self->step->bars[i], first->bars[i]));
  paint_rows (self, self->step, longest);
  if (first != self->step)
    paint_rows (self, first, longest);
}

static void
paint_item (Pages *self, const char *heading, const GArray *blocks)
{
  const ElectorInk small = { 9, FALSE, ELECTOR_COLOR_DIM, 1 };
  const ElectorInk large = { 14, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  double width = self->width;

  self->width = self->beside.width > 0 ? self->beside.x + self->beside.width - self->margin : width;
  write_paragraph (self, ELECTOR_PAPER_HEADING, heading, &small, NULL);
  self->width = width;
  self->y -= BLOCK_GAP;
  for (guint i = 0; i < blocks->len; i++)
    {
      const Block *block = &g_array_index (blocks, Block, i);
      const ElectorInk ink = { TEXT_SIZE, block->kind == BLOCK_QUESTION, ELECTOR_COLOR_FOREGROUND, 1 };

      if (block->kind == BLOCK_TITLE)
        write_paragraph (self, ELECTOR_PAPER_SUBHEADING, block->text, &large, NULL);
      else if (block->kind == BLOCK_PICTURE)
        paint_picture (self, block->picture);
      else if (block->kind == BLOCK_VALUES)
        paint_values (self);
      else if (block->kind == BLOCK_TABLE)
        paint_table (self);
      else
        write_paragraph (self, ELECTOR_PAPER_PARAGRAPH, block->text, &ink, block->picture);
    }
}

static double
measure_item (const Pages *self, const char *heading, const GArray *blocks, double scale)
{
  Pages trial = { self->pen,          self->margin,   self->width,         self->bottom,
                  .step = self->step, .scale = scale, .is_measuring = TRUE };

  paint_item (&trial, heading, blocks);
  return trial.y;
}

/* Keeps an item on one page. The first one on a page tries to leave half of it to the next. */
static void
fit_item (Pages *self, const char *heading, const GArray *blocks)
{
  double least = measure_item (self, heading, blocks, MIN_PICTURE_SCALE);
  double most = measure_item (self, heading, blocks, PICTURE_SCALE);
  double room = 0;

  make_room (self, least);
  room = (self->bottom - self->y) / (self->y == self->margin ? 2 : 1);
  self->scale =
      MIN_PICTURE_SCALE + (PICTURE_SCALE - MIN_PICTURE_SCALE) * CLAMP ((room - least) / fmax (most - least, 1), 0, 1);
}

static void
paint_slide (Pages *self, const char *heading, const GArray *blocks)
{
  Pages slide = *self;

  for (guint i = 0; i < blocks->len; i++)
    if (g_array_index (blocks, Block, i).kind == BLOCK_PICTURE)
      {
        slide.width = self->width * SLIDE_TEXT_SHARE;
        slide.beside = (ElectorBox) { self->margin + slide.width + ITEM_GAP, self->margin + ROW_HEIGHT,
                                      self->width - slide.width - ITEM_GAP, self->bottom - self->margin - ROW_HEIGHT };
      }
  slide.scale = PICTURE_SCALE;
  make_room (&slide, self->bottom);
  paint_item (&slide, heading, blocks);
  self->y = slide.y;
}

static ElectorPoint
get_page_size (const Handout *self)
{
  const ElectorSheet *sheet = &elector_sheet_sizes[self->sheet];

  return self->sheet == ELECTOR_SHEET_SLIDE ? (ElectorPoint) { sheet->width, sheet->height }
                                            : (ElectorPoint) { sheet->height, sheet->width };
}

/* In a handout, the answers begin a new page, so that they can be held back. */
static void
paint_pages (ElectorPen *pen, gpointer user_data)
{
  const Handout *handout = user_data;
  const ElectorTranscript *transcript = handout->transcript;
  gboolean is_slides = handout->sheet == ELECTOR_SHEET_SLIDE;
  double zoom = is_slides ? SLIDE_ZOOM : 1, margin = is_slides ? SLIDE_MARGIN : A4_MARGIN;
  ElectorPoint size = get_page_size (handout);
  Pages self = { pen, margin, size.x / zoom - 2 * margin, size.y / zoom - margin, margin };
  guint n_answers = 0;

  cairo_scale (pen->cr, zoom, zoom);
  for (guint k = 0; k < 2 * transcript->steps->len; k++)
    {
      guint i = is_slides ? k / 2 + k % 2 * transcript->steps->len : k;
      g_autoptr (GArray) blocks = list_blocks (handout, i);
      g_autofree char *position = format_position (transcript, i);
      g_autofree char *heading =
          g_strjoin (" · ", elector_scenario_get_title (transcript->lesson->scenario), position, NULL);

      if (blocks->len == 0)
        continue;
      self.step = &g_array_index (transcript->steps, ElectorTranscriptStep, i % transcript->steps->len);
      if (is_slides)
        {
          paint_slide (&self, heading, blocks);
          continue;
        }
      if (i >= transcript->steps->len && n_answers++ == 0)
        make_room (&self, size.y);
      fit_item (&self, heading, blocks);
      paint_item (&self, heading, blocks);
      self.y += ITEM_GAP;
    }
}

/* Adds the length of a text, which may be NULL, to total. */
static gboolean
check_length (const char *place, const char *text, gsize *total, GError **error)
{
  g_autofree char *word_limit = elector_format_count (MAX_WORD_LENGTH);
  g_autofree char *total_limit = elector_format_count (MAX_TOTAL_LENGTH);

  for (gsize word = 0; text != NULL && *text != '\0'; text++, ++*total)
    {
      word = g_ascii_isspace (*text) ? 0 : word + 1;
      if (word > MAX_WORD_LENGTH)
        /* Translators: a part of a lesson, like "Step 1 of 3", and a number */
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s: a word exceeds the limit of %s bytes for a PDF"),
                               place, word_limit);
    }
  return *total <= MAX_TOTAL_LENGTH
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the lesson’s text exceeds the limit of %s bytes for a PDF"),
                            total_limit);
}

/* The title counts once for each heading. */
static gboolean
check_lengths (const Handout *self, GError **error)
{
  const char *title = elector_scenario_get_title (self->transcript->lesson->scenario);
  gsize total = 0;

  for (guint i = 0; i < 2 * self->transcript->steps->len; i++)
    {
      g_autoptr (GArray) blocks = list_blocks (self, i);
      g_autofree char *position = format_position (self->transcript, i);

      if (blocks->len > 0 && !check_length (_ ("The title"), title, &total, error))
        return FALSE;
      for (guint k = 0; k < blocks->len; k++)
        if (!check_length (position, g_array_index (blocks, Block, k).text, &total, error))
          return FALSE;
    }
  return TRUE;
}

GBytes *
elector_lesson_export_make_pdf (ElectorLessonExport *self, const ElectorTranscript *transcript, GError **error)
{
  g_autofree char *notice = elector_slides_format_notice (transcript->lesson);
  Handout handout = { transcript, self->has_answers, self->sheet, notice };
  ElectorPoint size = get_page_size (&handout);

  if (!check_lengths (&handout, error))
    return NULL;
  return elector_paper_print (ELECTOR_EXPORT_PDF, size.x, size.y,
                              elector_scenario_get_title (transcript->lesson->scenario), paint_pages, &handout, error);
}
