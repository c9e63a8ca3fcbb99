/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "text-index.h"

#include "text-words.h"

#include <math.h>
#include <string.h>

/* The parameters of BM25F. */
#define SATURATION 1.6
static const double field_weights[ELECTOR_TEXT_N_FIELDS] = { 4, 1.5, 1 };
static const double length_weights[ELECTOR_TEXT_N_FIELDS] = { 0.6, 0, 0.6 };

/* What a match counts, compared with one of the word's own stem. */
#define WEIGHT_SYNONYM 0.85
#define WEIGHT_GUESS 0.7  /* A completion or correction of a word that no document contains. */
#define WEIGHT_PREFIX 0.3 /* A completion of the last word. */
#define WEIGHT_PHRASE 0.4 /* Added for two words that follow each other as in the query. */

/* The factors for a word that no title of full weight has, which is more likely incidental to a question, and for a
 * number. */
#define FACTOR_INCIDENTAL 0.6
#define FACTOR_NUMBER 0.3

/* The inverse document frequency is limited, so that one rare word does not outweigh the rest of a question. */
#define MAX_RARITY 3.5

/* The factors for a title that has the stems of the query, and for one that has its very words. */
#define FACTOR_TITLE_STEMS 2
#define FACTOR_TITLE_WORDS 3

/* What a document gains if the query names all of its title and nothing else, and the factor for a definition of which
 * it names only a part, such as "leader" of "Stale leader". */
#define BONUS_TITLE 1.0
#define FACTOR_OTHER_TERM 0.6

/* A word with less than this part of the weight of a query is a minor one. */
#define MINOR_SHARE 0.3

/* The part of the best score that a document gains by resembling the definition of the query. */
#define SHARE_RELATED 0.4

/* The factors for each better result of the same kind, and of the same group. */
#define FACTOR_SAME_KIND 0.9
#define FACTOR_SAME_GROUP 0.75

/* A document with less than this part of the best score is no result. */
#define MIN_SHARE 0.08

#define MAX_QUERY_WORDS 48
#define MIN_PREFIX_LENGTH 2

/* An excerpt goes on with the next sentence while it has at most so many characters in all. */
#define EXCERPT_LENGTH 160

/* What stands between the cells of a table's row. */
#define CELL_SEPARATOR " · "

typedef struct
{
  guint document;
  guint16 counts[ELECTOR_TEXT_N_FIELDS];
} Posting;

typedef struct
{
  ElectorTextDocument properties;
  guint lengths[ELECTOR_TEXT_N_FIELDS]; /* In words. */
  GPtrArray *titles;                    /* For each title, its words and then its stems; see format_title(). */
  GHashTable *definition;               /* The set of the body's stems if it defines a term, or NULL. */
} Document;

struct _ElectorTextIndex
{
  GArray *documents;
  double total_lengths[ELECTOR_TEXT_N_FIELDS];
  guint n_details;
  GHashTable *stop_words;
  GHashTable *stems;    /* From each word of the documents to its stem. */
  GHashTable *postings; /* From a key to its array of Posting. A key is a stem, or two with a space between them. */
  GHashTable *synonyms; /* From the key of a synonym to that of its term. */
};

/* A word that is not a stop word. */
typedef struct
{
  const ElectorWord *word;
  guint position; /* Among all words. */
  char *stem;
} Token;

typedef struct
{
  GArray *words;
  GArray *tokens;
} Text;

/* One way in which a document can match a token of the query. */
typedef struct
{
  const char *key;
  const GArray *postings;
  double weight; /* Includes the inverse document frequency. */
} Variant;

/* --- Texts --- */

static void
clear_token (gpointer data)
{
  g_free (((Token *) data)->stem);
}

static void
text_clear (Text *text)
{
  g_array_unref (text->tokens);
  g_array_unref (text->words);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Text, text_clear)

static const Token *
get_token (const Text *text, guint index)
{
  return &g_array_index (text->tokens, Token, index);
}

/* A stop word counts only as a part of an identifier, such as "votedFor". */
static Text
parse_text (ElectorTextIndex *self, const char *string)
{
  Text text = { elector_words_split (string), g_array_new (FALSE, FALSE, sizeof (Token)) };

  g_array_set_clear_func (text.tokens, clear_token);
  for (guint i = 0; i < text.words->len; i++)
    {
      Token token = { &g_array_index (text.words, ElectorWord, i), i, NULL };
      const char *known = g_hash_table_lookup (self->stems, token.word->text);

      if (!token.word->attached && g_hash_table_contains (self->stop_words, token.word->text))
        continue;
      token.stem = known != NULL ? g_strdup (known) : elector_word_stem (token.word->text);
      g_array_append_val (text.tokens, token);
    }
  return text;
}

/* Joins the words or the stems, so that "next index" equals "nextIndex". */
static char *
format_title (const Text *text, gboolean stems)
{
  GString *title = g_string_new (stems ? "stems:" : "words:");

  for (guint i = 0; i < text->tokens->len; i++)
    g_string_append (title, stems ? get_token (text, i)->stem : get_token (text, i)->word->text);
  return g_string_free (title, FALSE);
}

/* Returns the key of the last two tokens up to this one. */
static char *
format_phrase (const Text *text, guint index)
{
  return index == 0 ? g_strdup (get_token (text, 0)->stem)
                    : g_strconcat (get_token (text, index - 1)->stem, " ", get_token (text, index)->stem, NULL);
}

/* --- Building --- */

static void
clear_document (gpointer data)
{
  Document *document = data;

  g_ptr_array_unref (document->titles);
  g_clear_pointer (&document->definition, g_hash_table_unref);
}

/* Words in stop_words are ignored in documents and in queries. */
ElectorTextIndex *
elector_text_index_new (const char *stop_words)
{
  ElectorTextIndex *self = g_new0 (ElectorTextIndex, 1);
  g_autoptr (GArray) words = elector_words_split (stop_words);

  self->documents = g_array_new (FALSE, FALSE, sizeof (Document));
  g_array_set_clear_func (self->documents, clear_document);
  self->stop_words = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->stems = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->postings = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_array_unref);
  self->synonyms = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  for (guint i = 0; i < words->len; i++)
    g_hash_table_add (self->stop_words, g_strdup (g_array_index (words, ElectorWord, i).text));
  return self;
}

void
elector_text_index_free (ElectorTextIndex *self)
{
  g_array_unref (self->documents);
  g_hash_table_unref (self->stop_words);
  g_hash_table_unref (self->stems);
  g_hash_table_unref (self->postings);
  g_hash_table_unref (self->synonyms);
  g_free (self);
}

static Document *
get_document (ElectorTextIndex *self, guint number)
{
  return &g_array_index (self->documents, Document, number);
}

/* Starts a document, and returns its number. Documents count from 0. */
guint
elector_text_index_add_document (ElectorTextIndex *self, ElectorTextDocument properties)
{
  Document document = { .properties = properties, .titles = g_ptr_array_new_with_free_func (g_free) };

  if (properties.defines_term)
    document.definition = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->n_details += properties.is_detail;
  g_array_append_val (self->documents, document);
  return self->documents->len - 1;
}

static void
add_key (ElectorTextIndex *self, ElectorTextField field, const char *key)
{
  GArray *postings = g_hash_table_lookup (self->postings, key);
  Posting posting = { .document = self->documents->len - 1 };

  if (postings == NULL)
    {
      postings = g_array_new (FALSE, FALSE, sizeof (Posting));
      g_hash_table_insert (self->postings, g_strdup (key), postings);
    }
  if (postings->len == 0 || g_array_index (postings, Posting, postings->len - 1).document != posting.document)
    g_array_append_val (postings, posting);
  g_array_index (postings, Posting, postings->len - 1).counts[field]++;
}

static void
add_word (ElectorTextIndex *self, ElectorTextField field, const char *word)
{
  if (!g_hash_table_contains (self->stems, word))
    g_hash_table_insert (self->stems, g_strdup (word), elector_word_stem (word));
  add_key (self, field, g_hash_table_lookup (self->stems, word));
}

/* Adds each word, each pair of words, and each identifier as a whole. Returns the number of words. */
static guint
add_words (ElectorTextIndex *self, ElectorTextField field, const char *string)
{
  Document *document = get_document (self, self->documents->len - 1);
  g_auto (Text) text = parse_text (self, string);
  g_autoptr (GString) identifier = g_string_new (NULL);

  for (guint i = 0; i < text.tokens->len; i++)
    {
      const Token *token = get_token (&text, i);
      g_autofree char *phrase = format_phrase (&text, i);

      add_word (self, field, token->word->text);
      if (i > 0)
        add_key (self, field, phrase);
      if (token->word->attached)
        {
          if (identifier->len == 0)
            g_string_append (identifier, token->word[-1].text);
          add_word (self, field, g_string_append (identifier, token->word->text)->str);
        }
      else
        g_string_truncate (identifier, 0);
      if (field == ELECTOR_TEXT_BODY && document->definition != NULL)
        g_hash_table_add (document->definition, g_strdup (token->stem));
    }
  if (field == ELECTOR_TEXT_TITLE)
    {
      g_ptr_array_add (document->titles, format_title (&text, FALSE));
      g_ptr_array_add (document->titles, format_title (&text, TRUE));
    }
  return text.tokens->len;
}

/* Adds to the last document. The text and its translation may be NULL. A document can have several titles. */
void
elector_text_index_add_text (ElectorTextIndex *self, ElectorTextField field, const char *text, const char *translation)
{
  guint length;

  g_return_if_fail (self->documents->len > 0);
  if (text == NULL)
    return;
  length = add_words (self, field, text);
  get_document (self, self->documents->len - 1)->lengths[field] += length;
  if (!get_document (self, self->documents->len - 1)->properties.is_detail)
    self->total_lengths[field] += length;
  if (translation != NULL && !g_str_equal (translation, text))
    add_words (self, field, translation);
}

/* Lets a query for the synonym also find the term. Only the last two words of each count. */
void
elector_text_index_add_synonym (ElectorTextIndex *self, const char *synonym, const char *term)
{
  g_auto (Text) from = parse_text (self, synonym);
  g_auto (Text) to = parse_text (self, term);

  if (from.tokens->len > 0 && to.tokens->len > 0)
    g_hash_table_insert (self->synonyms, format_phrase (&from, from.tokens->len - 1),
                         format_phrase (&to, to.tokens->len - 1));
}

/* --- What a query matches --- */

/* The inverse document frequency. */
static double
get_rarity (ElectorTextIndex *self, const GArray *postings)
{
  return MIN (log (1 + (self->documents->len - postings->len + 0.5) / (postings->len + 0.5)), MAX_RARITY);
}

static double
get_importance (ElectorTextIndex *self, const char *key, const GArray *postings)
{
  if (key[strspn (key, "0123456789")] == '\0')
    return FACTOR_NUMBER;
  for (guint i = 0; i < postings->len; i++)
    {
      const Posting *posting = &g_array_index (postings, Posting, i);

      if (posting->counts[ELECTOR_TEXT_TITLE] > 0 && get_document (self, posting->document)->properties.weight >= 1)
        return 1;
    }
  return FACTOR_INCIDENTAL;
}

/* The key may be NULL. Returns whether a document contains it. */
static gboolean
add_variant (ElectorTextIndex *self, GArray *variants, const char *key, double weight)
{
  gpointer own_key, postings;
  Variant variant;

  if (key == NULL || !g_hash_table_lookup_extended (self->postings, key, &own_key, &postings))
    return FALSE;
  variant =
      (Variant) { own_key, postings, weight * get_rarity (self, postings) * get_importance (self, key, postings) };
  g_array_append_val (variants, variant);
  return TRUE;
}

/* Adds what the token means together with its neighbor: the synonym of both, and the word that they spell. */
static void
add_pair_variants (ElectorTextIndex *self, GArray *variants, const Text *query, guint index, int side)
{
  const Token *token = get_token (query, index);

  if (side < 0 ? index > 0 : index + 1 < query->tokens->len)
    {
      g_autofree char *phrase = format_phrase (query, side < 0 ? index : index + 1);

      add_variant (self, variants, g_hash_table_lookup (self->synonyms, phrase), WEIGHT_SYNONYM);
    }
  if (side < 0 ? token->position > 0 : token->position + 1 < query->words->len)
    {
      const ElectorWord *first = side < 0 ? token->word - 1 : token->word;
      g_autofree char *joined = g_strconcat (first[0].text, first[1].text, NULL);

      add_variant (self, variants, g_hash_table_lookup (self->stems, joined), WEIGHT_GUESS);
    }
}

/* Adds the words that start with the token. If it is unknown, also adds those that it misspells or inflects. All of
 * them count as much as the most common one, so that a rare completion does not displace the likely one. */
static void
add_guesses (ElectorTextIndex *self, GArray *variants, const Token *token, gboolean is_known)
{
  const char *typed = token->word->text;
  gsize length = strlen (typed);
  guint first = variants->len;
  double weight = G_MAXDOUBLE;
  gpointer word, stem;
  GHashTableIter iter;

  if (length < MIN_PREFIX_LENGTH)
    return;
  g_hash_table_iter_init (&iter, self->stems);
  while (g_hash_table_iter_next (&iter, &word, &stem))
    if (*(const char *) word == typed[0]
        && (g_str_has_prefix (word, typed)
            || (!is_known
                && (elector_word_is_typo (typed, word)
                    || (length >= 6 && strlen (word) + 2 == length && g_str_has_prefix (typed, word))))))
      add_variant (self, variants, stem, is_known ? WEIGHT_PREFIX : WEIGHT_GUESS);
  for (guint i = first; i < variants->len; i++)
    weight = MIN (weight, g_array_index (variants, Variant, i).weight);
  for (guint i = first; i < variants->len; i++)
    g_array_index (variants, Variant, i).weight = weight;
}

/* Returns the Variant array of a token. */
static GArray *
find_variants (ElectorTextIndex *self, const Text *query, guint index)
{
  const Token *token = get_token (query, index);
  GArray *variants = g_array_new (FALSE, FALSE, sizeof (Variant));
  gboolean is_known = add_variant (self, variants, token->stem, 1);

  /* A rare name for a common thing says less than its rarity suggests. */
  if (add_variant (self, variants, g_hash_table_lookup (self->synonyms, token->stem), WEIGHT_SYNONYM) && is_known)
    {
      Variant *own = &g_array_index (variants, Variant, 0);

      own[1].weight = MIN (own[1].weight, own[0].weight * WEIGHT_SYNONYM);
      own[0].weight = sqrt (own[0].weight * own[1].weight / WEIGHT_SYNONYM);
    }
  add_pair_variants (self, variants, query, index, -1);
  add_pair_variants (self, variants, query, index, 1);
  if (!is_known || index + 1 == query->tokens->len)
    add_guesses (self, variants, token, is_known);
  return variants;
}

/* Returns the variants for two tokens in a row. */
static GArray *
find_phrases (ElectorTextIndex *self, const GArray *first, const GArray *second)
{
  GArray *phrases = g_array_new (FALSE, FALSE, sizeof (Variant));

  for (guint i = 0; i < first->len; i++)
    for (guint k = 0; k < second->len; k++)
      {
        const Variant *a = &g_array_index (first, Variant, i), *b = &g_array_index (second, Variant, k);
        g_autofree char *key = g_strconcat (a->key, " ", b->key, NULL);

        if (add_variant (self, phrases, key, WEIGHT_PHRASE))
          {
            double *weight = &g_array_index (phrases, Variant, phrases->len - 1).weight;

            *weight = MIN (*weight, WEIGHT_PHRASE * (a->weight + b->weight));
          }
      }
  return phrases;
}

/* --- Ranking --- */

/* Between 0 and 1. */
static double
get_frequency (ElectorTextIndex *self, const Posting *posting)
{
  const Document *document = get_document (self, posting->document);
  double frequency = 0;

  for (guint field = 0; field < ELECTOR_TEXT_N_FIELDS; field++)
    {
      double length =
          document->lengths[field] * (self->documents->len - self->n_details) / MAX (self->total_lengths[field], 1);

      frequency += field_weights[field] * posting->counts[field] / (1 + length_weights[field] * (length - 1));
    }
  return frequency / (frequency + SATURATION);
}

/* Adds to each document's score that of its best variant. If coverage is not NULL, adds that variant's weight to it. */
static void
add_scores (ElectorTextIndex *self, const GArray *variants, double *scores, double *coverage)
{
  g_autofree double *best = g_new0 (double, self->documents->len);
  g_autofree double *weights = g_new0 (double, self->documents->len);

  for (guint i = 0; i < variants->len; i++)
    {
      const Variant *variant = &g_array_index (variants, Variant, i);

      for (guint k = 0; k < variant->postings->len; k++)
        {
          const Posting *posting = &g_array_index (variant->postings, Posting, k);

          best[posting->document] = MAX (best[posting->document], variant->weight * get_frequency (self, posting));
          weights[posting->document] = MAX (weights[posting->document], variant->weight);
        }
    }
  for (guint i = 0; i < self->documents->len; i++)
    {
      scores[i] += best[i];
      if (coverage != NULL)
        coverage[i] += weights[i];
    }
}

static double
get_maximum (ElectorTextIndex *self, const double *scores)
{
  double maximum = 0;

  for (guint i = 0; i < self->documents->len; i++)
    maximum = MAX (maximum, scores[i]);
  return maximum;
}

/* Puts a definition first, and raises the matching documents that use its words. They may explain the term without
 * naming it. */
static void
favor_related (ElectorTextIndex *self, guint definition, double *scores)
{
  g_autofree double *related = g_new0 (double, self->documents->len);
  g_autoptr (GArray) variants = g_array_new (FALSE, FALSE, sizeof (Variant));
  double best = get_maximum (self, scores), most_related;
  GHashTableIter iter;
  gpointer stem;

  g_hash_table_iter_init (&iter, get_document (self, definition)->definition);
  while (g_hash_table_iter_next (&iter, &stem, NULL))
    if (add_variant (self, g_array_set_size (variants, 0), stem, 1))
      add_scores (self, variants, related, NULL);

  /* A long document shares words with every definition. */
  for (guint i = 0; i < self->documents->len; i++)
    related[i] = i == definition || scores[i] == 0
                     ? 0
                     : pow (related[i], 2) / sqrt (get_document (self, i)->lengths[ELECTOR_TEXT_BODY] + 1);
  most_related = get_maximum (self, related);
  for (guint i = 0; i < self->documents->len && most_related > 0; i++)
    scores[i] += SHARE_RELATED * best * related[i] / most_related;
  scores[definition] = nextafter (get_maximum (self, scores), G_MAXDOUBLE);
}

static void
favor_titles (ElectorTextIndex *self, const Text *query, double *scores)
{
  g_autofree char *words = format_title (query, FALSE);
  g_autofree char *stems = format_title (query, TRUE);
  int definition = -1;

  for (guint i = 0; i < self->documents->len; i++)
    {
      const Document *document = get_document (self, i);

      if (g_ptr_array_find_with_equal_func (document->titles, words, g_str_equal, NULL))
        scores[i] *= FACTOR_TITLE_WORDS;
      else if (g_ptr_array_find_with_equal_func (document->titles, stems, g_str_equal, NULL))
        scores[i] *= FACTOR_TITLE_STEMS;
      else
        continue;
      if (document->definition != NULL && scores[i] > (definition < 0 ? 0 : scores[definition]))
        definition = (int) i;
    }
  if (definition >= 0)
    favor_related (self, (guint) definition, scores);
}

static gboolean
is_repeated (const Text *query, guint index)
{
  for (guint i = 0; i < index; i++)
    if (g_str_equal (get_token (query, i)->stem, get_token (query, index)->stem))
      return TRUE;
  return FALSE;
}

/* Counts a token of the query once for each document that has one of its variants in a title, and adds the weight of
 * that variant. A synonym of two words counts as both. */
static void
add_title_matches (ElectorTextIndex *self, const GArray *variants, guint *n_words, double *weights)
{
  g_autofree gboolean *is_counted = g_new0 (gboolean, self->documents->len);

  for (guint i = 0; i < variants->len; i++)
    {
      const Variant *variant = &g_array_index (variants, Variant, i);

      for (guint k = 0; k < variant->postings->len; k++)
        {
          const Posting *posting = &g_array_index (variant->postings, Posting, k);

          if (posting->counts[ELECTOR_TEXT_TITLE] == 0 || is_counted[posting->document])
            continue;
          is_counted[posting->document] = TRUE;
          n_words[posting->document] += strchr (variant->key, ' ') != NULL ? 2 : 1;
          weights[posting->document] += variant->weight;
        }
    }
}

/* A title counts by how much of it the query names, if it is more than half of the query. A definition of which
 * the query names only a part, and that with a minor word, is about another term. */
static double
get_title_factor (const Document *document, guint n_words, double share_of_query)
{
  double share = MIN (1, (double) n_words / MAX (document->lengths[ELECTOR_TEXT_TITLE], 1));

  if (document->definition != NULL && share > 0 && share < 1 && share_of_query < MINOR_SHARE)
    return FACTOR_OTHER_TERM;
  return 1 + BONUS_TITLE * share * share * CLAMP (2 * share_of_query - 1, 0, 1);
}

static double *
score_documents (ElectorTextIndex *self, const Text *query)
{
  double *scores = g_new0 (double, self->documents->len);
  g_autofree double *coverage = g_new0 (double, self->documents->len);
  g_autofree double *title_weights = g_new0 (double, self->documents->len);
  g_autofree guint *title_words = g_new0 (guint, self->documents->len);
  g_autoptr (GArray) previous = NULL;
  double most_coverage;

  for (guint i = 0; i < MIN (query->tokens->len, MAX_QUERY_WORDS); i++)
    {
      GArray *variants = find_variants (self, query, i);

      if (!is_repeated (query, i))
        {
          add_scores (self, variants, scores, coverage);
          add_title_matches (self, variants, title_words, title_weights);
        }
      if (previous != NULL)
        {
          g_autoptr (GArray) phrases = find_phrases (self, previous, variants);

          add_scores (self, phrases, scores, NULL);
          g_array_unref (previous);
        }
      previous = variants;
    }

  /* To match more of the query is better than to match a part of it often. */
  most_coverage = get_maximum (self, coverage);
  for (guint i = 0; i < self->documents->len && most_coverage > 0; i++)
    scores[i] *= sqrt (coverage[i]) * get_document (self, i)->properties.weight
                 * get_title_factor (get_document (self, i), title_words[i], title_weights[i] / most_coverage);
  favor_titles (self, query, scores);
  return scores;
}

/* Returns the numbers (guint) of at most limit documents, the best first. The query is UTF-8. */
GArray *
elector_text_index_search (ElectorTextIndex *self, const char *query, guint limit)
{
  g_auto (Text) text = parse_text (self, query);
  g_autofree double *scores = score_documents (self, &text);
  GArray *results = g_array_new (FALSE, FALSE, sizeof (guint));
  double minimum = MIN_SHARE * get_maximum (self, scores);

  for (guint i = 0; i < self->documents->len; i++)
    if (scores[i] < minimum)
      scores[i] = 0;
  while (results->len < limit && get_maximum (self, scores) > 0)
    {
      const ElectorTextDocument *chosen;
      guint best = 0;

      for (guint i = 1; i < self->documents->len; i++)
        if (scores[i] > scores[best])
          best = i;
      g_array_append_val (results, best);
      scores[best] = 0;
      chosen = &get_document (self, best)->properties;
      for (guint i = 0; i < self->documents->len; i++)
        {
          const ElectorTextDocument *other = &get_document (self, i)->properties;

          if (other->kind == chosen->kind)
            scores[i] *= FACTOR_SAME_KIND;
          if (other->group == chosen->group && other->group != NULL)
            scores[i] *= FACTOR_SAME_GROUP;
        }
    }
  return results;
}

/* --- Excerpts --- */

static const Token *
find_stem (const Text *text, const char *stem)
{
  for (guint i = 0; i < text->tokens->len; i++)
    if (g_str_equal (get_token (text, i)->stem, stem))
      return get_token (text, i);
  return NULL;
}

/* Returns the offset of the rarest word of the query that is in the text but not in the title, or 0. */
static gsize
find_match (ElectorTextIndex *self, const char *query_string, const char *title_string, const char *text_string)
{
  g_auto (Text) query = parse_text (self, query_string);
  g_auto (Text) title = parse_text (self, title_string);
  g_auto (Text) text = parse_text (self, text_string);
  guint fewest = G_MAXUINT;
  gsize offset = 0;

  for (guint i = 0; i < MIN (query.tokens->len, MAX_QUERY_WORDS); i++)
    {
      const char *stem = get_token (&query, i)->stem;
      const GArray *postings = g_hash_table_lookup (self->postings, stem);
      const Token *match = find_stem (&text, stem);

      if (match != NULL && postings != NULL && postings->len < fewest && find_stem (&title, stem) == NULL)
        {
          fewest = postings->len;
          offset = match->word->offset;
        }
    }
  return offset;
}

/* Returns where the sentence after a place in a text begins, or the end of the text. */
static const char *
skip_sentence (const char *at)
{
  for (; *at != '\0'; at++)
    if (strchr (".?!", *at) != NULL && at[1] == ' ' && !g_unichar_islower (g_utf8_get_char (at + 2)))
      return at + 2;
  return at;
}

/* Returns the line that has the most of the query, or the first of several. The words of the title do not count. */
static const char *
find_line (ElectorTextIndex *self, const char *query_string, const char *title_string, GStrv lines)
{
  g_auto (Text) query = parse_text (self, query_string);
  g_auto (Text) title = parse_text (self, title_string);
  const char *best = lines[0] != NULL ? lines[0] : "";
  double most = 0;

  for (guint k = 0; lines[k] != NULL; k++)
    {
      g_auto (Text) line = parse_text (self, lines[k]);
      double sum = 0;

      for (guint i = 0; i < MIN (query.tokens->len, MAX_QUERY_WORDS); i++)
        {
          const char *stem = get_token (&query, i)->stem;
          const GArray *postings = g_hash_table_lookup (self->postings, stem);

          if (postings != NULL && find_stem (&line, stem) != NULL && find_stem (&title, stem) == NULL)
            sum += get_rarity (self, postings);
        }
      best = sum > most ? lines[k] : best;
      most = MAX (most, sum);
    }
  return best;
}

/* Returns the whole sentences, from one line of a text, that show best why the query has found it. Those from a row of
 * a table follow its first cell. */
char *
elector_text_index_make_excerpt (ElectorTextIndex *self, const char *query, const char *title, const char *text)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);
  const char *line = find_line (self, query, title, lines);
  const char *match = line + find_match (self, query, title, line);
  const char *separator = strstr (line, CELL_SEPARATOR);
  const char *start = line;
  const char *end = skip_sentence (line);
  GString *excerpt = g_string_new (NULL);

  while (end <= match && *end != '\0')
    {
      start = end;
      end = skip_sentence (end);
    }
  while (*end != '\0' && g_utf8_pointer_to_offset (start, skip_sentence (end)) <= EXCERPT_LENGTH)
    end = skip_sentence (end);
  if (separator != NULL && separator < start && separator < skip_sentence (line))
    g_string_append (g_string_append_len (excerpt, line, separator - line), CELL_SEPARATOR "… ");
  return g_strchomp (g_string_free (g_string_append_len (excerpt, start, end - start), FALSE));
}

static gboolean
is_matched (const GArray *variants, const GArray *results)
{
  for (guint v = 0; v < variants->len; v++)
    {
      const GArray *postings = g_array_index (variants, Variant, v).postings;

      for (guint i = 0; i < postings->len; i++)
        for (guint k = 0; k < results->len; k++)
          if (g_array_index (postings, Posting, i).document == g_array_index (results, guint, k))
            return TRUE;
    }
  return FALSE;
}

/* Returns the words of a query that none of its first results matches in any way, in lowercase. */
GStrv
elector_text_index_list_unmatched (ElectorTextIndex *self, const char *query, guint limit)
{
  g_auto (Text) text = parse_text (self, query);
  g_autoptr (GArray) results = elector_text_index_search (self, query, limit);
  g_autoptr (GStrvBuilder) words = g_strv_builder_new ();

  for (guint i = 0; i < MIN (text.tokens->len, MAX_QUERY_WORDS); i++)
    {
      g_autoptr (GArray) variants = find_variants (self, &text, i);

      if (!is_matched (variants, results) && !is_repeated (&text, i))
        g_strv_builder_add (words, get_token (&text, i)->word->text);
    }
  return g_strv_builder_end (words);
}
