/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/step-reasons.h"

#include "base/text-template.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* A longer list would fill the sentence, so an alternative has to count it. */
#define ITEMS_LISTED 5

static const char *const outcomes[] = { "yes", "no", "ran" };

/* Returns the untranslated alternatives of a sentence, which may be none. key may be NULL. */
static GStrv
list_alternatives (ElectorListing *listing, const char *key, const char *outcome)
{
  GKeyFile *notes = elector_listing_get_notes (listing);
  g_autofree char *text = key != NULL ? g_key_file_get_string (notes, outcome, key, NULL) : NULL;
  g_autofree char *options = text != NULL ? g_key_file_get_string (notes, "unless", key, NULL) : NULL;
  gboolean applies = text != NULL && (options == NULL || !elector_listing_has_option (listing, options));

  return g_strsplit (applies ? text : "", "|", -1);
}

/* placeholder points behind the opening brace. */
static char *
dup_expression (ElectorListing *listing, const char *placeholder)
{
  g_autofree char *name = g_strndup (placeholder, strcspn (placeholder, ":}"));
  char *expression = g_key_file_get_string (elector_listing_get_notes (listing), "values", name, NULL);

  return expression != NULL ? expression : g_steal_pointer (&name);
}

/* --- Asking for the values --- */

static void
add_expressions (GHashTable *expressions, ElectorListing *listing, const char *key, const char *outcome)
{
  g_auto (GStrv) alternatives = list_alternatives (listing, key, outcome);

  for (char **text = alternatives; *text != NULL; text++)
    for (const char *brace = strchr (*text, '{'); brace != NULL; brace = strchr (brace + 1, '{'))
      g_hash_table_add (expressions, dup_expression (listing, brace + 1));
}

/* Returns NULL if the line has no placeholders. */
static json_t *
list_expressions (ElectorListing *listing, guint line)
{
  g_autofree char *key = elector_listing_dup_key (listing, line);
  g_autoptr (GHashTable) expressions = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  GHashTableIter iter;
  gpointer expression = NULL;
  json_t *list = NULL;

  for (gsize i = 0; i < G_N_ELEMENTS (outcomes); i++)
    add_expressions (expressions, listing, key, outcomes[i]);
  if (g_hash_table_size (expressions) == 0)
    return NULL;
  list = json_array ();
  g_hash_table_iter_init (&iter, expressions);
  while (g_hash_table_iter_next (&iter, &expression, NULL))
    json_array_append_new (list, json_string (expression));
  return list;
}

json_t *
elector_step_reasons_list_watched (ElectorListing *listing)
{
  json_t *watched = json_object ();

  for (guint line = 0; line < elector_listing_get_n_lines (listing); line++)
    {
      json_t *expressions = list_expressions (listing, line);
      g_autofree char *number = g_strdup_printf ("%u", line + 1);

      if (expressions != NULL)
        json_object_set_new (watched, number, expressions);
    }
  return watched;
}

/* --- Filling them in --- */

typedef struct
{
  ElectorListing *listing;
  const json_t *values; /* by expression */
  gboolean *is_complete;
} Filling;

static void
append_items (GString *text, const json_t *items)
{
  g_autoptr (GString) others = g_string_new (NULL);
  gsize last = json_array_size (items) - 1;

  for (gsize i = 0; i < last; i++)
    g_string_append_printf (others, "%s%s", i > 0 ? ", " : "", json_string_value (json_array_get (items, i)));
  g_string_append_printf (text, _ ("%s and %s"), others->str, json_string_value (json_array_get (items, last)));
}

/* Returns 0 unless items is an array of strings. */
static gsize
count_items (const json_t *items)
{
  for (gsize i = 0; i < json_array_size (items); i++)
    if (!json_is_string (json_array_get (items, i)))
      return 0;
  return json_array_size (items);
}

static void
append_value (GString *text, const char *placeholder, gconstpointer data)
{
  const Filling *filling = data;
  g_autofree char *expression = dup_expression (filling->listing, placeholder);
  const char *form = placeholder + strcspn (placeholder, ":}");
  const json_t *items = json_object_get (filling->values, expression);
  gsize n_items = count_items (items);

  if (*form == '}' && n_items == 1)
    g_string_append (text, json_string_value (json_array_get (items, 0)));
  else if (g_str_has_prefix (form, ":count}") && n_items > 1)
    g_string_append_printf (text, "%u", (guint) n_items);
  else if (g_str_has_prefix (form, ":list}") && n_items > 1 && n_items <= ITEMS_LISTED)
    append_items (text, items);
  else
    *filling->is_complete = FALSE;
}

static char *
fill_sentence (ElectorListing *listing, const char *key, const char *outcome, const json_t *values)
{
  g_auto (GStrv) alternatives = list_alternatives (listing, key, outcome);

  for (char **text = alternatives; *text != NULL; text++)
    {
      gboolean is_complete = TRUE;
      g_autofree char *filled = elector_fill_in (_ (*text), append_value, &(Filling) { listing, values, &is_complete });

      if (is_complete)
        return g_steal_pointer (&filled);
    }
  return NULL;
}

char *
elector_step_reasons_format (ElectorListing *listing, guint line, const json_t *watched)
{
  g_autofree char *key = watched != NULL ? elector_listing_dup_key (listing, line) : NULL;
  g_autoptr (GString) text = g_string_new (NULL);

  for (gsize i = 0; i < G_N_ELEMENTS (outcomes); i++)
    {
      const json_t *values = json_object_get (watched, outcomes[i]);
      g_autofree char *sentence = values != NULL ? fill_sentence (listing, key, outcomes[i], values) : NULL;

      if (sentence != NULL)
        g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "", sentence);
    }
  return text->len > 0 ? g_strdup (text->str) : NULL;
}

/* --- Ranks --- */

static gboolean
has_rank (const ElectorStepRow *row, const char *key, const char *rank)
{
  const char *suffix = NULL;

  if (!g_str_has_prefix (rank, key))
    return FALSE;
  suffix = rank + strlen (key);
  if (g_str_equal (suffix, ":yes"))
    return (row->outcome & ELECTOR_STEP_OUTCOME_YES) != 0;
  if (g_str_equal (suffix, ":no"))
    return (row->outcome & ELECTOR_STEP_OUTCOME_NO) != 0;
  return *suffix == '\0';
}

/* Of two rows of one line, the later one has the last word. */
int
elector_step_reasons_find_ranked (ElectorListing *listing, const ElectorStepOutline *outline)
{
  g_autofree char *text = g_key_file_get_string (elector_listing_get_notes (listing), "deciding", "ranks", NULL);
  g_auto (GStrv) ranks = g_strsplit (text != NULL ? text : "", " ", -1);
  guint n_ranks = g_strv_length (ranks);
  int found = -1;

  for (guint i = 0; i < outline->rows->len; i++)
    {
      const ElectorStepRow *row = elector_step_outline_get_row (outline, i);
      gboolean is_handler = row->kind == ELECTOR_STEP_ROW_HEADER && row->parent < 0;
      g_autofree char *key = elector_listing_dup_key (listing, row->line);

      if (key == NULL || (row->kind != ELECTOR_STEP_ROW_RAN && !is_handler))
        continue;
      for (guint rank = 0; rank < n_ranks; rank++)
        if (has_rank (row, key, ranks[rank]))
          {
            found = (int) i;
            n_ranks = rank + 1;
          }
    }
  return found;
}
