/* SPDX-License-Identifier: GPL-3.0-or-later */

/* FTS5 finds and scores the documents for each word of a query, and the statement "ranking" adds up these scores.
 * Pairs of adjacent words, and a heading with all words, earn a bonus. One expression for the whole query would
 * not do, because bm25() cannot give a synonym or a completion less weight than the word itself. */

#include "text-index.h"

#include "base/spelling.h"

#include <gio/gio.h>
#include <sqlite3.h>
#include <string.h>

/* What a match counts, compared with a match of the word's own stem. */
#define WEIGHT_GUESS 0.5   /* A synonym, a completion, or the word that two words spell together. */
#define WEIGHT_PAIR 0.3    /* Added if two words follow each other as in the query. */
#define WEIGHT_HEADING 1.0 /* Added if the title and the context have all words of the query. */

/* Each word costs several statements, and a pasted page must not block the window. */
#define MAX_QUERY_WORDS 48
#define MAX_QUERY_BYTES 1000

/* A single letter begins too many words, and a short word is one typing error away from too many. */
#define MIN_PREFIX_LENGTH 2
#define MIN_LENGTH_FOR_ONE_ERROR 5
#define MIN_LENGTH_FOR_TWO_ERRORS 9

/* An excerpt continues with the next sentence while it has at most this many characters in all. */
#define EXCERPT_LENGTH 160

/* What stands between the cells of a table's row. */
#define CELL_SEPARATOR " · "

static const char schema[] =
    "PRAGMA temp_store = MEMORY;"
    "CREATE TABLE documents (document INTEGER PRIMARY KEY, weight, kind, grouping);"
    "CREATE TABLE texts (document, field, words);"
    "CREATE TABLE titles (letters, document);"
    "CREATE VIRTUAL TABLE stems USING fts5 (title, context, body, content = '', tokenize = porter);"
    "CREATE VIRTUAL TABLE synonyms USING fts5 (synonym, n_words UNINDEXED, term UNINDEXED, tokenize = porter);"
    /* A mistyped or unfinished word resembles the whole word, not its stem, so this table has no stemmer. */
    "CREATE VIRTUAL TABLE spellings USING fts5 (words, content = '', detail = none);"
    "CREATE VIRTUAL TABLE vocabulary USING fts5vocab (spellings, row);"
    /* These belong to the current query, and to the current excerpt. */
    "CREATE TABLE matches (word, document, score);"
    "CREATE TABLE results (place INTEGER PRIMARY KEY, document);"
    "CREATE VIRTUAL TABLE sentences USING fts5 (title, sentence, content = '', tokenize = porter);";

/* The parameter is the query without spaces. Rows enter "results" in the order of their rank. */
static const char ranking[] =
    /* A word counts once in a document, even if its synonyms and completions are there too. A bonus has no word. */
    "WITH best AS (SELECT word, document, max (score) AS score FROM matches GROUP BY coalesce (word, rowid), document),"
    "words AS (SELECT word, max (score) AS importance FROM matches WHERE word NOT NULL GROUP BY word),"
    "sums AS (SELECT document, sum (score) AS score,"
    "    total (importance) / (SELECT total (importance) FROM words) AS coverage,"
    "    document IN (SELECT document FROM titles WHERE letters = ?1) AS is_named"
    "  FROM best LEFT JOIN words USING (word) GROUP BY document),"
    /* To match more of the query is better than to match a part of it often. The exact title doubles the score. */
    "scores AS (SELECT document, kind, grouping, weight * score * (2 + coverage) * (1 + is_named) AS score"
    "  FROM sums JOIN documents USING (document)),"
    /* The steps of one lesson, or the results of one kind, must not fill the list. The second result of a group
     * keeps 1/2 of its score, and the second result of a kind keeps 5/6. */
    "places AS (SELECT document, score,"
    "    row_number () OVER (PARTITION BY coalesce (grouping, document) ORDER BY score DESC, document) AS in_group,"
    "    row_number () OVER (PARTITION BY kind ORDER BY score DESC, document) AS in_kind"
    "  FROM scores)"
    "INSERT INTO results (document) SELECT document FROM places ORDER BY score / in_group / (4 + in_kind) DESC, document";

struct _ElectorTextIndex
{
  sqlite3 *database;
  GHashTable *statements; /* By the address of their SQL. */
  fts5_tokenizer tokenizer_class;
  Fts5Tokenizer *tokenizer;
  GRegex *camel_case;
  GHashTable *stop_words;
  guint n_documents;
  gboolean is_finished;

  /* The current query. The window asks about it once for each result. */
  char *query;
  GStrv typed; /* Its words. */
  GStrv words; /* The same words, completed or corrected. */
};

/* --- Statements --- */

/* The index owns each statement, so its user only resets it. */
G_DEFINE_AUTOPTR_CLEANUP_FUNC (sqlite3_stmt, sqlite3_reset)

static void
free_statement (gpointer statement)
{
  sqlite3_finalize (statement);
}

/* No statement depends on the user's input, so a failure is a bug. */
static void
check (ElectorTextIndex *self, int status)
{
  if (status != SQLITE_OK && status != SQLITE_ROW && status != SQLITE_DONE)
    g_critical ("SQLite: %s", sqlite3_errmsg (self->database));
}

/* The SQL must be static, because it is compiled only once. Each letter of types announces an argument for the next
 * parameter: "s" a string, "u" a guint, and "d" a double. */
static sqlite3_stmt *
prepare (ElectorTextIndex *self, const char *sql, const char *types, ...)
{
  sqlite3_stmt *statement = g_hash_table_lookup (self->statements, sql);
  va_list arguments;

  if (statement == NULL)
    {
      check (self, sqlite3_prepare_v2 (self->database, sql, -1, &statement, NULL));
      g_hash_table_insert (self->statements, (gpointer) sql, statement);
    }
  va_start (arguments, types);
  for (int i = 0; types[i] != '\0'; i++)
    if (types[i] == 's')
      check (self, sqlite3_bind_text (statement, i + 1, g_strdup (va_arg (arguments, const char *)), -1, g_free));
    else if (types[i] == 'u')
      check (self, sqlite3_bind_int64 (statement, i + 1, va_arg (arguments, guint)));
    else
      check (self, sqlite3_bind_double (statement, i + 1, va_arg (arguments, double)));
  va_end (arguments);
  return statement;
}

static gboolean
next_row (ElectorTextIndex *self, sqlite3_stmt *statement)
{
  int status = sqlite3_step (statement);

  check (self, status);
  return status == SQLITE_ROW;
}

/* Runs a statement and resets it. Returns whether it has found a row. */
static gboolean
run (ElectorTextIndex *self, sqlite3_stmt *statement)
{
  gboolean has_row = next_row (self, statement);

  sqlite3_reset (statement);
  return has_row;
}

static void
run_script (ElectorTextIndex *self, const char *sql)
{
  check (self, sqlite3_exec (self->database, sql, NULL, NULL, NULL));
}

/* --- Words --- */

typedef struct
{
  GHashTable *stop_words;
  const char *text;
  int previous_end;     /* Where the previous token ends in the text, or -1. */
  GString *identifier;  /* The parts of the current identifier so far. */
  GString *identifiers; /* Each identifier as one word, such as "nextindex". */
  GString *words;
} Splitter;

static void
append_word (GString *words, const char *word)
{
  if (words->len > 0)
    g_string_append_c (words, ' ');
  g_string_append (words, word);
}

/* The Porter stemmer does not know these forms. Documents and queries both get the base form, so either finds both.
 * "won" is left out, because it is also the first word of "won't". */
static const char *
get_base_form (const char *word)
{
  static const char *const forms[][2] = {
    { "broken", "break" },     { "chose", "choose" },    { "chosen", "choose" }, { "forgot", "forget" },
    { "forgotten", "forget" }, { "held", "hold" },       { "kept", "keep" },     { "led", "lead" },
    { "lost", "lose" },        { "randomly", "random" }, { "sent", "send" },     { "written", "write" },
    { "wrote", "write" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (forms); i++)
    if (g_str_equal (word, forms[i][0]))
      return forms[i][1];
  return word;
}

static int
token_cb (void *data, int flags, const char *token, int length, int start, int end)
{
  Splitter *splitter = data;
  g_autofree char *word = g_strndup (token, (gsize) length);
  gboolean is_adjacent = start > 0 && start == splitter->previous_end + 1;
  gboolean continues_identifier = is_adjacent && strchr ("-_", splitter->text[start - 1]) != NULL;

  if (continues_identifier)
    append_word (splitter->identifiers, g_string_append (splitter->identifier, word)->str);
  else
    g_string_assign (splitter->identifier, word);

  /* Without its stop word, "votedFor" would be just "vote". */
  if (continues_identifier || !g_hash_table_contains (splitter->stop_words, word))
    append_word (splitter->words, get_base_form (word));
  splitter->previous_end = end;
  return SQLITE_OK;
}

/* Returns the words of a text in lowercase, without accents and stop words, and separated by spaces. They contain no
 * punctuation, so between double quotes they are never syntax to FTS5. With adds_identifiers, "nextIndex" and
 * "next_index" yield "nextindex" in addition to "next index". */
static char *
extract_words (ElectorTextIndex *self, const char *text, gboolean adds_identifiers)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  g_autofree char *snake_case = g_regex_replace_literal (self->camel_case, valid, -1, 0, "_", 0, NULL);
  g_autofree char *folded = g_utf8_casefold (snake_case, -1); /* FTS5 would not equate "ß" with "ss". */
  g_autoptr (GString) identifier = g_string_new (NULL);
  g_autoptr (GString) identifiers = g_string_new (NULL);
  Splitter splitter = { self->stop_words, folded, -1, identifier, identifiers, g_string_new (NULL) };

  check (self, self->tokenizer_class.xTokenize (self->tokenizer, &splitter, FTS5_TOKENIZE_DOCUMENT, folded,
                                                (int) strlen (folded), token_cb));
  if (adds_identifiers && identifiers->len > 0)
    append_word (splitter.words, identifiers->str);
  return g_string_free (splitter.words, FALSE);
}

/* Ignores the end of a query that is too long. */
static GStrv
split_query (ElectorTextIndex *self, const char *query)
{
  g_autofree char *start = g_strndup (query, MAX_QUERY_BYTES);
  g_autofree char *joined = extract_words (self, start, FALSE);
  GStrv words = g_strsplit (joined, " ", MAX_QUERY_WORDS + 1);

  if (g_strv_length (words) > MAX_QUERY_WORDS)
    g_clear_pointer (&words[MAX_QUERY_WORDS], g_free);
  return words;
}

/* --- Building --- */

/* Borrows the tokenizer that the tables use by default, so that both agree on what a word is. */
static gboolean
create_tokenizer (ElectorTextIndex *self)
{
  sqlite3_stmt *statement = NULL;
  fts5_api *api = NULL;
  void *context = NULL;

  if (sqlite3_prepare_v2 (self->database, "SELECT fts5 (?)", -1, &statement, NULL) != SQLITE_OK)
    return FALSE;
  sqlite3_bind_pointer (statement, 1, &api, "fts5_api_ptr", NULL);
  sqlite3_step (statement);
  sqlite3_finalize (statement);
  return api != NULL && api->xFindTokenizer (api, "unicode61", &context, &self->tokenizer_class) == SQLITE_OK
         && self->tokenizer_class.xCreate (context, NULL, 0, &self->tokenizer) == SQLITE_OK;
}

static gboolean
open_database (ElectorTextIndex *self, GError **error)
{
  gboolean has_tables = sqlite3_open (":memory:", &self->database) == SQLITE_OK
                        && sqlite3_exec (self->database, schema, NULL, NULL, NULL) == SQLITE_OK;

  if (has_tables && create_tokenizer (self))
    return TRUE;
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED, sqlite3_errmsg (self->database));
  return FALSE;
}

/* Words in stop_words are ignored in documents and in queries. Fails if SQLite was built without FTS5. */
ElectorTextIndex *
elector_text_index_new (const char *stop_words, GError **error)
{
  g_autoptr (ElectorTextIndex) self = g_new0 (ElectorTextIndex, 1);
  g_autofree char *joined = NULL;
  g_autofree GStrv words = NULL;

  self->statements = g_hash_table_new_full (NULL, NULL, NULL, free_statement);
  self->camel_case = g_regex_new ("(?<=\\p{Ll})(?=\\p{Lu})", G_REGEX_OPTIMIZE, 0, NULL);
  self->stop_words = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  if (!open_database (self, error))
    return NULL;
  joined = extract_words (self, stop_words, FALSE);
  words = g_strsplit (joined, " ", -1);
  for (guint i = 0; words[i] != NULL; i++)
    g_hash_table_add (self->stop_words, words[i]);
  run_script (self, "BEGIN");
  return g_steal_pointer (&self);
}

static void
clear_query (ElectorTextIndex *self)
{
  g_clear_pointer (&self->query, g_free);
  g_clear_pointer (&self->typed, g_strfreev);
  g_clear_pointer (&self->words, g_strfreev);
}

void
elector_text_index_free (ElectorTextIndex *self)
{
  clear_query (self);
  if (self->tokenizer != NULL)
    self->tokenizer_class.xDelete (self->tokenizer);
  g_hash_table_unref (self->statements);
  sqlite3_close (self->database);
  g_regex_unref (self->camel_case);
  g_hash_table_unref (self->stop_words);
  g_free (self);
}

/* Starts a document. Documents are numbered from 0. */
void
elector_text_index_add_document (ElectorTextIndex *self, ElectorTextDocument document)
{
  g_autofree char *group = document.group != NULL ? g_strdup_printf ("%p", document.group) : NULL;

  g_return_if_fail (!self->is_finished);
  run (self, prepare (self, "INSERT INTO documents VALUES (?, ?, ?, ?)", "udus", self->n_documents++, document.weight,
                      document.kind, group));
}

static void
add_words (ElectorTextIndex *self, ElectorTextField field, const char *text)
{
  guint document = self->n_documents - 1;
  g_autofree char *words = extract_words (self, text, TRUE);

  run (self, prepare (self, "INSERT INTO texts VALUES (?, ?, ?)", "uus", document, field, words));
  if (field == ELECTOR_TEXT_TITLE)
    {
      /* Without spaces, "prevote" and "pre vote" both equal "Pre-vote". */
      g_autofree char *title = extract_words (self, text, FALSE);

      run (self, prepare (self, "INSERT INTO titles VALUES (replace (?, ' ', ''), ?)", "su", title, document));
    }
}

/* Adds to the last document. The text and its translation may be NULL. A document can have several titles. */
void
elector_text_index_add_text (ElectorTextIndex *self, ElectorTextField field, const char *text, const char *translation)
{
  g_return_if_fail (self->n_documents > 0 && !self->is_finished);
  if (text == NULL)
    return;
  add_words (self, field, text);
  if (translation != NULL && !g_str_equal (translation, text))
    add_words (self, field, translation);
}

/* Lets a query for the synonym also find the term. Of a longer synonym, any two adjacent words suffice. */
void
elector_text_index_add_synonym (ElectorTextIndex *self, const char *synonym, const char *term)
{
  g_autofree char *from = extract_words (self, synonym, FALSE);
  g_autofree char *to = extract_words (self, term, FALSE);
  guint n_words = strchr (from, ' ') != NULL ? 2 : 1;

  g_return_if_fail (!self->is_finished);
  run (self, prepare (self, "INSERT INTO synonyms VALUES (?, ?, ?)", "sus", from, n_words, to));
}

/* Call it once, between the last addition and the first search. */
void
elector_text_index_finish (ElectorTextIndex *self)
{
  G_STATIC_ASSERT (ELECTOR_TEXT_TITLE == 0 && ELECTOR_TEXT_CONTEXT == 1 && ELECTOR_TEXT_BODY == 2);

  g_return_if_fail (!self->is_finished);
  run_script (self, "INSERT INTO stems (rowid, title, context, body) SELECT document,"
                    "    group_concat (CASE field WHEN 0 THEN words END),"
                    "    group_concat (CASE field WHEN 1 THEN words END),"
                    "    group_concat (CASE field WHEN 2 THEN words END)"
                    "  FROM texts GROUP BY document;"
                    "INSERT INTO spellings (rowid, words) SELECT rowid, words FROM texts;"
                    "DROP TABLE texts;"
                    "COMMIT");
  self->is_finished = TRUE;
}

/* --- Completing and correcting --- */

static guint
count_allowed_errors (const char *word)
{
  gsize length = strlen (word);

  if (length >= MIN_LENGTH_FOR_TWO_ERRORS)
    return 2;
  return length >= MIN_LENGTH_FOR_ONE_ERROR ? 1 : 0;
}

/* Returns the most common completion, or else the most common word with the fewest typing errors, or else a copy. Only
 * words with the same first letter are compared, because that letter is rarely the wrong one. */
static char *
guess_word (ElectorTextIndex *self, const char *typed)
{
  g_autofree char *initial = g_utf8_substring (typed, 0, 1);
  g_autoptr (sqlite3_stmt) candidates =
      prepare (self, "SELECT term FROM vocabulary WHERE term BETWEEN ?1 AND ?1 || char (0x10ffff) ORDER BY doc DESC",
               "s", initial);
  guint fewest_errors = count_allowed_errors (typed) + 1;
  char *guess = g_strdup (typed);

  while (fewest_errors > 0 && next_row (self, candidates))
    {
      const char *word = (const char *) sqlite3_column_text (candidates, 0);
      guint n_errors = g_str_has_prefix (word, typed) ? 0 : elector_spelling_get_distance (typed, word);

      if (n_errors < fewest_errors)
        {
          fewest_errors = n_errors;
          g_free (guess);
          guess = g_strdup (word);
        }
    }
  return guess;
}

/* "leade" has the stem of "lead", but no text spells a word like that. */
static gboolean
is_unfinished (ElectorTextIndex *self, const char *typed)
{
  static const char sql[] = "SELECT 1 FROM spellings (?)";
  g_autofree char *word = g_strdup_printf ("\"%s\"", typed);
  g_autofree char *prefix = g_strconcat (word, " *", NULL);

  return !run (self, prepare (self, sql, "s", word)) && run (self, prepare (self, sql, "s", prefix));
}

static char *
correct_word (ElectorTextIndex *self, const char *typed, gboolean is_last)
{
  g_autofree char *phrase = g_strdup_printf ("\"%s\"", typed);
  gboolean is_known =
      run (self, prepare (self, "SELECT 1 FROM stems (?1) UNION ALL SELECT 1 FROM synonyms (?1)", "s", phrase));
  gboolean needs_guess = !is_known || (is_last && is_unfinished (self, typed));

  if (!needs_guess || strlen (typed) < MIN_PREFIX_LENGTH)
    return g_strdup (typed);
  return guess_word (self, typed);
}

/* --- Searching --- */

/* Records the documents that an FTS5 expression finds as matches of a word, or as a bonus if word is NULL. */
G_GNUC_PRINTF (4, 5)
static void
match (ElectorTextIndex *self, const char *word, double weight, const char *format, ...)
{
  /* bm25() is negative, and takes the weights of the title, the context and the body. */
  static const char sql[] = "INSERT INTO matches SELECT ?, rowid, ? * -bm25 (stems, 6, 1, 1) FROM stems (?)";
  g_autofree char *expression = NULL;
  va_list arguments;

  va_start (arguments, format);
  expression = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  run (self, prepare (self, sql, "sds", word, weight, expression));
}

/* Matches the terms for which one word or two words are another name. */
static void
match_synonyms (ElectorTextIndex *self, const char *word, const char *name, guint n_words)
{
  g_autofree char *phrase = g_strdup_printf ("\"%s\"", name);
  g_autoptr (sqlite3_stmt) terms =
      prepare (self, "SELECT term FROM synonyms (?) WHERE n_words = ?", "su", phrase, n_words);

  while (next_row (self, terms))
    match (self, word, WEIGHT_GUESS, "\"%s\"", sqlite3_column_text (terms, 0));
}

static void
match_word (ElectorTextIndex *self, const char *word, gboolean may_be_unfinished)
{
  match (self, word, 1, "\"%s\"", word);
  match_synonyms (self, word, word, 1);
  if (may_be_unfinished && strlen (word) >= MIN_PREFIX_LENGTH)
    match (self, word, WEIGHT_GUESS, "\"%s\" *", word);
}

static void
match_pair (ElectorTextIndex *self, guint first)
{
  char **words = &self->words[first];
  char **typed = &self->typed[first];
  g_autofree char *pair = g_strjoin (" ", words[0], words[1], NULL);

  match (self, NULL, WEIGHT_PAIR, "\"%s\"", pair);

  /* "Partition" stands for both words of "network split", and "heartbeat" for both words of "heart beat". */
  for (guint i = 0; i < 2; i++)
    {
      match_synonyms (self, words[i], pair, 2);
      match (self, words[i], WEIGHT_GUESS, "\"%s%s\"", typed[0], typed[1]);
    }
}

/* Fills the table "results". */
static void
rank_documents (ElectorTextIndex *self)
{
  g_autofree char *letters = g_strjoinv ("", self->words);
  g_autofree char *all_words = g_strjoinv ("\" AND \"", self->words);

  run_script (self, "DELETE FROM matches; DELETE FROM results");
  for (guint i = 0; self->words[i] != NULL; i++)
    {
      gboolean is_last = self->words[i + 1] == NULL;

      match_word (self, self->words[i], is_last);
      if (!is_last)
        match_pair (self, i);
    }
  match (self, NULL, WEIGHT_HEADING, "{title context} : (\"%s\")", all_words);
  run (self, prepare (self, ranking, "s", letters));
}

static void
set_query (ElectorTextIndex *self, const char *query)
{
  g_assert (self->is_finished);
  if (g_strcmp0 (query, self->query) == 0)
    return;
  clear_query (self);
  self->query = g_strdup (query);
  self->typed = split_query (self, query);
  self->words = g_new0 (char *, g_strv_length (self->typed) + 1);
  for (guint i = 0; self->typed[i] != NULL; i++)
    self->words[i] = correct_word (self, self->typed[i], self->typed[i + 1] == NULL);
  rank_documents (self);
}

/* Returns the numbers (guint) of at most limit documents, the best first. */
GArray *
elector_text_index_search (ElectorTextIndex *self, const char *query, guint limit)
{
  GArray *documents = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autoptr (sqlite3_stmt) results = NULL;

  set_query (self, query);
  results = prepare (self, "SELECT document FROM results ORDER BY place LIMIT ?", "u", limit);
  while (next_row (self, results))
    {
      guint document = (guint) sqlite3_column_int (results, 0);

      g_array_append_val (documents, document);
    }
  return documents;
}

/* Returns the words of a query that none of its first results matches in any way, in lowercase. */
GStrv
elector_text_index_list_unmatched (ElectorTextIndex *self, const char *query, guint limit)
{
  static const char sql[] =
      "SELECT 1 FROM matches WHERE word = ? AND document IN (SELECT document FROM results WHERE place <= ?)";
  g_autoptr (GStrvBuilder) unmatched = g_strv_builder_new ();
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  set_query (self, query);
  for (guint i = 0; self->words[i] != NULL; i++)
    {
      gboolean is_new = g_hash_table_add (seen, self->words[i]);

      if (is_new && !run (self, prepare (self, sql, "su", self->words[i], limit)))
        g_strv_builder_add (unmatched, self->typed[i]);
    }
  return g_strv_builder_end (unmatched);
}

/* --- Excerpts --- */

/* Returns where the next sentence or line begins, or the end of the text. */
static const char *
skip_sentence (const char *at)
{
  for (; *at != '\0'; at++)
    {
      gboolean is_full_stop = strchr (".?!", *at) != NULL && at[1] == ' ';

      if (*at == '\n')
        return at + 1;
      if (is_full_stop && !g_unichar_islower (g_utf8_get_char (at + 2)))
        return at + 2;
    }
  return at;
}

/* The row id of a sentence is its offset in the text. */
static void
add_sentences (ElectorTextIndex *self, const char *title, const char *text)
{
  g_autofree char *title_words = extract_words (self, title, TRUE);

  for (const char *start = text; *start != '\0'; start = skip_sentence (start))
    {
      g_autofree char *sentence = g_strndup (start, (gsize) (skip_sentence (start) - start));
      g_autofree char *words = extract_words (self, sentence, TRUE);

      run (self, prepare (self, "INSERT INTO sentences (rowid, title, sentence) VALUES (?, ?, ?)", "uss",
                          (guint) (start - text), title_words, words));
    }
}

/* Returns the sentence that matches the current query best, or else the first. The words of the title do not count,
 * because the user sees them anyway. */
static const char *
find_sentence (ElectorTextIndex *self, const char *title, const char *text)
{
  g_autoptr (GString) expression = g_string_new ("\"\""); /* The empty phrase matches nothing. */
  sqlite3_stmt *best;
  int offset;

  for (guint i = 0; self->words[i] != NULL; i++)
    g_string_append_printf (expression, " OR (sentence : \"%s\" NOT title : \"%s\")", self->words[i], self->words[i]);
  run_script (self, "BEGIN");
  add_sentences (self, title, text);
  best = prepare (self, "SELECT rowid FROM sentences (?) ORDER BY bm25 (sentences), rowid", "s", expression->str);
  offset = next_row (self, best) ? sqlite3_column_int (best, 0) : 0;
  sqlite3_reset (best);
  run_script (self, "ROLLBACK");
  return text + offset;
}

/* A sentence from the middle of a table's row is clear only with the row's first cell. */
static void
append_first_cell (GString *excerpt, const char *text, const char *sentence)
{
  const char *newline = g_strrstr_len (text, sentence - text, "\n");
  const char *line = newline != NULL ? newline + 1 : text;
  const char *separator = g_strstr_len (line, skip_sentence (line) - line, CELL_SEPARATOR);

  if (separator != NULL && separator < sentence)
    g_string_append (g_string_append_len (excerpt, line, separator - line), CELL_SEPARATOR "… ");
}

/* Returns the whole sentences, from one line of a text, that show best why the query has found it. */
char *
elector_text_index_make_excerpt (ElectorTextIndex *self, const char *query, const char *title, const char *text)
{
  GString *excerpt = g_string_new (NULL);
  gboolean is_one_sentence = *skip_sentence (text) == '\0';
  const char *start, *end, *line_end;

  set_query (self, query);
  start = is_one_sentence ? text : find_sentence (self, title, text);
  line_end = start + strcspn (start, "\n");
  end = skip_sentence (start);
  while (end < line_end && g_utf8_pointer_to_offset (start, skip_sentence (end)) <= EXCERPT_LENGTH)
    end = skip_sentence (end);
  append_first_cell (excerpt, text, start);
  return g_strchomp (g_string_free (g_string_append_len (excerpt, start, end - start), FALSE));
}
