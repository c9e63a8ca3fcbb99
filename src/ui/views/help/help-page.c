/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "help-page.h"

#include <md4c.h>
#include <string.h>

/* The entry of Parser.lists for a list with bullets. */
#define BULLETS G_MAXUINT

typedef struct
{
  ElectorHelpPage *page;
  ElectorHelpBlock *block; /* The block that receives text, or NULL. */
  GString *text;
  GString *markup;
  GArray *lists; /* The next item number of each open list, or BULLETS. */
  guint n_quotes;
  guint n_images;
  char *marker; /* The marker of a list item that has no block yet. */
} Parser;

static void
block_free (gpointer data)
{
  ElectorHelpBlock *block = data;

  g_free (block->text);
  g_free (block->markup);
  g_free (block->marker);
  g_free (block->anchor);
  g_ptr_array_unref (block->links);
  g_clear_pointer (&block->cells, g_ptr_array_unref);
  g_free (block);
}

/* Headings with the same text are numbered from the second one on. */
static char *
make_anchor (const ElectorHelpPage *page, const char *heading)
{
  g_autoptr (GString) slug = g_string_new (NULL);
  char *anchor;

  for (const char *p = heading; *p != '\0'; p = g_utf8_next_char (p))
    {
      gunichar c = g_utf8_get_char (p);

      if (c == ' ')
        g_string_append_c (slug, '-');
      else if (g_unichar_isalnum (c) || c == '-' || c == '_')
        g_string_append_unichar (slug, g_unichar_tolower (c));
    }
  anchor = g_strdup (slug->str);
  for (guint number = 1; elector_help_page_find_heading (page, anchor) != NULL; number++)
    {
      g_free (anchor);
      anchor = g_strdup_printf ("%s-%u", slug->str, number);
    }
  return anchor;
}

static void
end_block (Parser *parser)
{
  ElectorHelpBlock *block = g_steal_pointer (&parser->block);

  if (block == NULL)
    return;
  block->text = g_strchomp (g_strdup (parser->text->str));
  if (block->text[0] == '\0')
    {
      block_free (block);
      return;
    }
  if (block->kind == ELECTOR_HELP_BLOCK_HEADING || block->kind == ELECTOR_HELP_BLOCK_PARAGRAPH)
    block->markup = g_strdup (parser->markup->str);
  if (block->kind == ELECTOR_HELP_BLOCK_HEADING)
    block->anchor = make_anchor (parser->page, block->text);
  if (block->kind == ELECTOR_HELP_BLOCK_HEADING && parser->page->title == NULL)
    parser->page->title = block->text;
  g_ptr_array_add (parser->page->blocks, block);
}

static ElectorHelpBlock *
begin_block (Parser *parser, ElectorHelpBlockKind kind)
{
  end_block (parser);
  g_string_truncate (parser->text, 0);
  g_string_truncate (parser->markup, 0);
  parser->block = g_new0 (ElectorHelpBlock, 1);
  parser->block->kind = kind;
  parser->block->links = g_ptr_array_new_with_free_func (g_free);
  parser->block->indent = parser->lists->len + parser->n_quotes;
  parser->block->marker = g_steal_pointer (&parser->marker);
  return parser->block;
}

/* The items of a tight list contain text without a paragraph around it. */
static ElectorHelpBlock *
ensure_block (Parser *parser)
{
  return parser->block != NULL ? parser->block : begin_block (parser, ELECTOR_HELP_BLOCK_PARAGRAPH);
}

static void
begin_list (Parser *parser, guint first)
{
  end_block (parser);
  g_array_append_val (parser->lists, first);
}

static void
begin_item (Parser *parser)
{
  guint *next = &g_array_index (parser->lists, guint, parser->lists->len - 1);

  g_free (parser->marker);
  parser->marker = *next == BULLETS ? g_strdup ("•") : g_strdup_printf ("%u.", (*next)++);
}

static int
enter_block_cb (MD_BLOCKTYPE type, void *detail, void *user_data)
{
  Parser *parser = user_data;

  switch (type)
    {
    case MD_BLOCK_QUOTE:
      end_block (parser);
      parser->n_quotes++;
      break;
    case MD_BLOCK_UL:
      begin_list (parser, BULLETS);
      break;
    case MD_BLOCK_OL:
      begin_list (parser, ((MD_BLOCK_OL_DETAIL *) detail)->start);
      break;
    case MD_BLOCK_LI:
      begin_item (parser);
      break;
    case MD_BLOCK_H:
      begin_block (parser, ELECTOR_HELP_BLOCK_HEADING)->level = ((MD_BLOCK_H_DETAIL *) detail)->level;
      break;
    case MD_BLOCK_P:
      begin_block (parser, ELECTOR_HELP_BLOCK_PARAGRAPH);
      break;
    case MD_BLOCK_CODE:
      begin_block (parser, ELECTOR_HELP_BLOCK_CODE);
      break;
    case MD_BLOCK_TABLE:
      begin_block (parser, ELECTOR_HELP_BLOCK_TABLE)->cells = g_ptr_array_new_with_free_func (g_free);
      parser->block->n_columns = ((MD_BLOCK_TABLE_DETAIL *) detail)->col_count;
      break;
    default:
      break;
    }
  return 0;
}

static void
end_cell (Parser *parser)
{
  GPtrArray *cells = parser->block->cells;

  g_ptr_array_add (cells, g_strdup (parser->markup->str));
  g_string_truncate (parser->markup, 0);
  g_string_append (parser->text, cells->len % parser->block->n_columns == 0 ? "\n" : " · ");
}

static int
leave_block_cb (MD_BLOCKTYPE type, void *detail, void *user_data)
{
  Parser *parser = user_data;

  switch (type)
    {
    case MD_BLOCK_QUOTE:
      parser->n_quotes--;
      break;
    case MD_BLOCK_UL:
    case MD_BLOCK_OL:
      g_array_set_size (parser->lists, parser->lists->len - 1);
      g_clear_pointer (&parser->marker, g_free);
      break;
    case MD_BLOCK_TH:
    case MD_BLOCK_TD:
      end_cell (parser);
      break;
    case MD_BLOCK_THEAD:
    case MD_BLOCK_TBODY:
    case MD_BLOCK_TR:
      break;
    default:
      end_block (parser);
      break;
    }
  return 0;
}

/* Returns the name of the markup element for a span, or NULL if it has none. */
static const char *
get_tag (MD_SPANTYPE type)
{
  switch (type)
    {
    case MD_SPAN_EM:
      return "i";
    case MD_SPAN_STRONG:
      return "b";
    case MD_SPAN_CODE:
      return "tt";
    case MD_SPAN_A:
      return "a";
    default:
      return NULL;
    }
}

static int
enter_span_cb (MD_SPANTYPE type, void *detail, void *user_data)
{
  Parser *parser = user_data;
  ElectorHelpBlock *block = ensure_block (parser);

  if (type == MD_SPAN_IMG)
    parser->n_images++;
  if (parser->n_images > 0 || get_tag (type) == NULL)
    return 0;
  if (type == MD_SPAN_A)
    {
      const MD_ATTRIBUTE *href = &((MD_SPAN_A_DETAIL *) detail)->href;
      char *link = href->size > 0 ? g_strndup (href->text, href->size) : g_strdup ("");
      g_autofree char *tag = g_markup_printf_escaped ("<a href=\"%s\">", link);

      g_ptr_array_add (block->links, link);
      g_string_append (parser->markup, tag);
    }
  else
    g_string_append_printf (parser->markup, "<%s>", get_tag (type));
  return 0;
}

static int
leave_span_cb (MD_SPANTYPE type, void *detail, void *user_data)
{
  Parser *parser = user_data;

  if (type == MD_SPAN_IMG)
    parser->n_images--;
  else if (parser->n_images == 0 && get_tag (type) != NULL)
    g_string_append_printf (parser->markup, "</%s>", get_tag (type));
  return 0;
}

static int
text_cb (MD_TEXTTYPE type, const MD_CHAR *text, MD_SIZE size, void *user_data)
{
  Parser *parser = user_data;
  g_autofree char *plain = NULL;
  g_autofree char *escaped = NULL;

  if (parser->n_images > 0)
    return 0;
  ensure_block (parser);
  plain = type == MD_TEXT_SOFTBR ? g_strdup (" ") : g_strndup (text, size);
  escaped = g_markup_escape_text (plain, -1);
  g_string_append (parser->text, plain);
  g_string_append (parser->markup, escaped);
  return 0;
}

/* Parses CommonMark with tables. HTML, entities included, stays text. */
ElectorHelpPage *
elector_help_page_parse (const char *path, const char *markdown)
{
  static const MD_PARSER callbacks = {
    .flags = MD_FLAG_TABLES | MD_FLAG_NOHTML,
    .enter_block = enter_block_cb,
    .leave_block = leave_block_cb,
    .enter_span = enter_span_cb,
    .leave_span = leave_span_cb,
    .text = text_cb,
  };
  ElectorHelpPage *self = g_new0 (ElectorHelpPage, 1);
  g_autofree char *valid = g_utf8_make_valid (markdown, -1);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GString) markup = g_string_new (NULL);
  g_autoptr (GArray) lists = g_array_new (FALSE, FALSE, sizeof (guint));
  Parser parser = { .page = self, .text = text, .markup = markup, .lists = lists };

  self->path = g_strdup (path);
  self->blocks = g_ptr_array_new_with_free_func (block_free);
  md_parse (valid, (MD_SIZE) strlen (valid), &callbacks, &parser);
  if (self->title == NULL)
    self->title = self->path;
  return self;
}

void
elector_help_page_free (ElectorHelpPage *self)
{
  g_ptr_array_unref (self->blocks);
  g_free (self->path);
  g_free (self);
}

/* Returns NULL if the page has no heading with this anchor. */
const ElectorHelpBlock *
elector_help_page_find_heading (const ElectorHelpPage *self, const char *anchor)
{
  for (guint i = 0; i < self->blocks->len; i++)
    {
      const ElectorHelpBlock *block = g_ptr_array_index (self->blocks, i);

      if (g_strcmp0 (block->anchor, anchor) == 0)
        return block;
    }
  return NULL;
}
