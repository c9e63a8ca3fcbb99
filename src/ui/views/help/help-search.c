/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "help-search.h"

#include "lessons/elector-lesson.h"
#include "protocols/registry.h"
#include "run/elector-library.h"
#include "run/elector-listing.h"
#include "run/preset.h"
#include "text-index.h"
#include "textbook/algorithms.h"
#include "textbook/practice.h"
#include "textbook/wording.h"

#include <glib/gi18n.h>
#include <string.h>

/* Definitions and explanations rank before instructions, and those before the reference. A bug describes what
 * an algorithm must not do, so it is rarely the answer. BM25 favors short texts, such as a line of code. */
#define WEIGHT_DEFINITION 1.2
#define WEIGHT_EXPLANATION 1.0
#define WEIGHT_HOW_TO 0.85
#define WEIGHT_GUIDE 0.7
#define WEIGHT_BUG 0.6
#define WEIGHT_CODE 0.5
#define WEIGHT_REFERENCE 0.4

/* A word that only a later result has did not help to answer the query. */
#define N_FIRST_RESULTS 8

/* A paragraph of the glossary that starts like this lists other names of its term. */
#define SYNONYMS_PREFIX "Also called: "

/* Translators: words that the search ignores. List the articles, pronouns, prepositions, auxiliary verbs and question
 * words of your language instead of translating these. */
#define STOP_WORDS \
  N_ ("a about am an and any anyone are as at be been being but by can could did do does doing don doesn didn else " \
      "exactly explain for from get gets had happen happens has have how i if in into is isn it its just me mean " \
      "means my of on or our please possible question really s should so some such t than that the their them then " \
      "there these they this those to understand understanding us use used using versus vs was way we were what when " \
      "where whether which while who why will with would you your")

/* Translators: words that help to rank results, but are never reported as unmatched. List the remaining prepositions,
 * conjunctions and common adverbs of your language, separated by spaces and without accents, instead of translating
 * these. */
#define MINOR_WORDS \
  N_ ("above actually after again against all almost already also although always among another anything around " \
      "because before behind below between both cannot despite during each either enough even ever every few he her " \
      "here him his however instead like make makes many maybe might more most much must need needs neither never no " \
      "nor not now off often once only onto other out over own per quite rather same shall she since something " \
      "sometimes soon still though through too toward towards under unless until up upon very via want within without " \
      "won yet")

typedef struct
{
  ElectorTextIndex *index; /* NULL if there is an error. */
  GError *error;
  GArray *topics; /* ElectorHelpTopic, by the number of its document. */
} Catalog;

static void
add_topic (Catalog *catalog, ElectorHelpTopic topic, ElectorTextDocument document)
{
  document.kind = topic.kind == ELECTOR_HELP_TOPIC_STEP ? ELECTOR_HELP_TOPIC_LESSON : topic.kind;
  elector_text_index_add_document (catalog->index, document);
  g_array_append_val (catalog->topics, topic);
}

/* Adds English text, which may be NULL, and its translation to the last topic. */
static void
add_translatable (Catalog *catalog, ElectorTextField field, const char *text)
{
  elector_text_index_add_text (catalog->index, field, text, elector_lesson_translate (text));
}

/* --- The manual --- */

static void
add_synonyms (Catalog *catalog, const char *list, const char *term)
{
  g_auto (GStrv) names = g_strsplit (list, ",", -1);

  for (guint i = 0; names[i] != NULL; i++)
    elector_text_index_add_synonym (catalog->index, names[i], term);
}

/* An excerpt stays within one line. Each row of a table is a line, except the header, and so is the text between
 * tables.
 */
static void
append_block (GString *text, const ElectorHelpBlock *block)
{
  const char *rows = block->kind == ELECTOR_HELP_BLOCK_TABLE ? strchr (block->text, '\n') : NULL;
  g_autofree char *copy = g_strdup (rows != NULL ? rows : block->text);

  if (rows != NULL)
    g_string_append_printf (text, "%s\n", g_strchomp (copy));
  else
    g_string_append_printf (text, "%s ", g_strdelimit (copy, "\n", ' '));
}

static double
get_page_weight (const ElectorHelpPage *page)
{
  if (g_str_equal (page->path, ELECTOR_HELP_GLOSSARY))
    return WEIGHT_DEFINITION;
  if (g_str_equal (page->path, ELECTOR_HELP_HOW_TO))
    return WEIGHT_HOW_TO;
  if (g_str_has_prefix (page->path, "help/"))
    return WEIGHT_EXPLANATION;
  if (g_str_has_prefix (page->path, "reference/"))
    return WEIGHT_REFERENCE;
  return WEIGHT_GUIDE;
}

static void
add_section (Catalog *catalog, const ElectorHelpPage *page, guint first)
{
  const ElectorHelpBlock *heading = g_ptr_array_index (page->blocks, first);
  gboolean is_glossary = g_str_equal (page->path, ELECTOR_HELP_GLOSSARY);
  gboolean is_how_to = g_str_equal (page->path, ELECTOR_HELP_HOW_TO);
  ElectorHelpTopic topic = { .kind = ELECTOR_HELP_TOPIC_SECTION, .location = { page, heading } };
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GString) body = g_string_new (NULL);

  for (guint i = first + 1; i < page->blocks->len; i++)
    {
      const ElectorHelpBlock *block = g_ptr_array_index (page->blocks, i);

      if (block->kind == ELECTOR_HELP_BLOCK_HEADING)
        break;
      if (is_glossary && g_str_has_prefix (block->text, SYNONYMS_PREFIX))
        add_synonyms (catalog, block->text + strlen (SYNONYMS_PREFIX), heading->text);
      append_block (text, block);
      g_string_append_printf (body, "%s ", block->text);
    }
  if (text->len == 0 && first > 0)
    return;
  topic.title = g_strdup (heading->text);
  topic.place = g_strdup (first > 0 ? page->title : _ ("Manual"));
  topic.text = g_strstrip (g_strdup (text->str));
  add_topic (catalog, topic,
             (ElectorTextDocument) {
                 .weight = get_page_weight (page),
                 .group = is_glossary || is_how_to ? NULL : page,
             });
  elector_text_index_add_text (catalog->index, ELECTOR_TEXT_TITLE, heading->text, NULL);
  elector_text_index_add_text (catalog->index, ELECTOR_TEXT_CONTEXT, first > 0 ? page->title : NULL, NULL);
  elector_text_index_add_text (catalog->index, ELECTOR_TEXT_BODY, body->str, NULL);
}

/* The table of contents would only repeat other results. */
static void
add_manual (Catalog *catalog)
{
  const GPtrArray *pages = elector_help_get_pages ();

  for (guint i = 0; i < pages->len; i++)
    {
      const ElectorHelpPage *page = g_ptr_array_index (pages, i);

      for (guint k = 0; k < page->blocks->len && !g_str_equal (page->path, ELECTOR_HELP_CONTENTS); k++)
        if (((const ElectorHelpBlock *) g_ptr_array_index (page->blocks, k))->kind == ELECTOR_HELP_BLOCK_HEADING)
          add_section (catalog, page, k);
    }
}

/* --- Scenarios and lessons --- */

static void
add_algorithm (Catalog *catalog, ElectorScenario *scenario)
{
  add_translatable (catalog, ELECTOR_TEXT_CONTEXT, elector_scenario_get_config (scenario)->protocol->name);
}

/* Adds a scenario, or the lesson that it has the title and the description of. The place is untranslated. */
static void
add_run (Catalog *catalog, ElectorHelpTopicKind kind, const char *id, const char *place, ElectorScenario *scenario)
{
  const char *description = elector_scenario_get_description (scenario);
  g_auto (ElectorScenarioParts) english = { 0 };
  ElectorHelpTopic topic = {
    .kind = kind,
    .id = g_strdup (id),
    .title = g_strdup (elector_scenario_get_title (scenario) != NULL ? elector_scenario_get_title (scenario) : id),
    .place = g_strdup (_ (place)),
    .text = g_strdup (description != NULL ? description : ""),
  };

  elector_scenario_parts_copy (&english, scenario);
  add_topic (catalog, topic, (ElectorTextDocument) { .weight = WEIGHT_EXPLANATION });
  elector_text_index_add_text (catalog->index, ELECTOR_TEXT_TITLE, english.title, topic.title);
  elector_text_index_add_text (catalog->index, ELECTOR_TEXT_BODY, english.description, description);
  elector_text_index_add_text (catalog->index, ELECTOR_TEXT_BODY, id, NULL);
  add_translatable (catalog, ELECTOR_TEXT_CONTEXT, place);
  add_algorithm (catalog, scenario);
}

static void
add_scenarios (Catalog *catalog)
{
  g_auto (GStrv) ids = elector_library_list ();

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], NULL);

      if (scenario != NULL)
        add_run (catalog, ELECTOR_HELP_TOPIC_SCENARIO, ids[i], N_ ("Scenario"), scenario);
    }
}

/* The feedback on a question helps to find its step, but stays out of the topic's text. */
static void
add_steps (Catalog *catalog, ElectorLesson *lesson)
{
  ElectorScenario *scenario = lesson->scenario;
  const char *title = elector_scenario_get_title (scenario);
  g_auto (ElectorScenarioParts) english = { 0 };

  elector_scenario_parts_copy (&english, lesson->scenario);
  for (guint i = 0; i < lesson->steps->len; i++)
    {
      const ElectorLessonStep *step = elector_lesson_get_step (lesson, i);
      const char *texts[] = { step->text, step->question, step->because, step->right, step->outcome };
      ElectorHelpTopic topic = {
        .kind = ELECTOR_HELP_TOPIC_STEP,
        .id = g_strdup (lesson->id),
        .step = i,
        .title = g_strdup (step->title != NULL ? elector_lesson_translate (step->title) : title),
        /* Translators: the title of a lesson */
        .place = g_strdup_printf (_ ("Lesson “%s”, step %u"), title, i + 1),
        .text = g_strjoin (" ", step->text != NULL ? elector_lesson_translate (step->text) : "",
                           elector_lesson_translate (step->question), NULL),
      };

      if (step->scenario != NULL)
        scenario = step->scenario;
      add_topic (catalog, topic,
                 (ElectorTextDocument) { .weight = WEIGHT_EXPLANATION, .group = g_intern_string (lesson->id) });
      elector_text_index_add_text (catalog->index, ELECTOR_TEXT_CONTEXT, english.title, title);
      add_translatable (catalog, ELECTOR_TEXT_TITLE, step->title);
      add_algorithm (catalog, scenario);
      for (gsize k = 0; k < G_N_ELEMENTS (texts); k++)
        add_translatable (catalog, ELECTOR_TEXT_BODY, texts[k]);
    }
}

static void
add_lessons (Catalog *catalog, gboolean challenges)
{
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (challenges);

  for (guint i = 0; i < lessons->len; i++)
    {
      ElectorLesson *lesson = g_ptr_array_index (lessons, i);

      add_run (catalog, ELECTOR_HELP_TOPIC_LESSON, lesson->id, challenges ? N_ ("Challenge") : N_ ("Lesson"),
               lesson->scenario);
      if (challenges)
        add_translatable (catalog, ELECTOR_TEXT_BODY, lesson->challenge->explanation);
      add_steps (catalog, lesson);
    }
}

/* --- Algorithms --- */

static ElectorHelpLocation
find_options (const ElectorProtocol *protocol)
{
  ElectorHelpLocation location = { elector_help_find_algorithm (protocol) };

  if (location.page != NULL)
    elector_help_resolve (location.page, "#options-and-bugs", &location);
  return location;
}

static void
add_option (Catalog *catalog, const ElectorProtocol *protocol, const ElectorRule *rule)
{
  ElectorHelpTopic topic = {
    .kind = ELECTOR_HELP_TOPIC_OPTION,
    .location = find_options (protocol),
    .id = g_strdup (rule->id),
    .title = g_strdup (elector_rule_get_title (rule)),
    /* Translators: the name of an algorithm, and the id of one of its options */
    .place = g_strdup_printf (elector_rule_is_bug (rule) ? _ ("%s, bug “%s”") : _ ("%s, option “%s”"),
                              _ (protocol->name), rule->id),
    /* Translators: what a node does with an option, and a phrase like “Adds: a stable leader” */
    .text = g_strdup_printf (_ ("With it, %s. %s."), _ (rule->summary), _ (rule->effect)),
  };
  double weight = elector_rule_is_bug (rule) ? WEIGHT_BUG : WEIGHT_EXPLANATION;

  add_topic (catalog, topic, (ElectorTextDocument) { .weight = weight, .group = protocol->rules });
  add_translatable (catalog, ELECTOR_TEXT_TITLE, rule->title);
  add_translatable (catalog, ELECTOR_TEXT_CONTEXT, protocol->name);
  add_translatable (catalog, ELECTOR_TEXT_BODY, rule->effect);
  add_translatable (catalog, ELECTOR_TEXT_BODY, rule->summary);
  elector_text_index_add_text (catalog->index, ELECTOR_TEXT_TITLE, rule->id, NULL);
}

/* Adds the first line of each label that is not in the set yet. A label and a function's name are words about the line
 * too. A shipped program has no labels: there, the set has the explanations of the statements in its class. */
static void
add_lines (Catalog *catalog, const ElectorProtocol *protocol, guint32 rules, GHashTable *labels)
{
  g_autoptr (ElectorListing) listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, rules);
  g_auto (GStrv) lines = g_strsplit (elector_listing_get_text (listing), "\n", -1);
  const char *function = NULL;

  for (guint i = 0; i < elector_listing_get_n_lines (listing); i++)
    {
      const char *label = elector_listing_get_label (listing, i);
      ElectorHelpTopic topic = { .kind = ELECTOR_HELP_TOPIC_CODE, .step = i, .rules = rules };
      gboolean is_statement = protocol->source != NULL && lines[i][0] == ' ' && *g_strchug (lines[i]) != '#';
      g_autofree char *note = is_statement ? elector_listing_explain (listing, i) : NULL;
      const char *key = is_statement ? note : label;

      if (label != NULL && g_str_has_prefix (label, "def-"))
        function = label + strlen ("def-");
      if (key == NULL || !g_hash_table_add (labels, g_strdup (key)))
        continue;
      topic.id = g_strdup (protocol->id);
      topic.title = g_strdup (g_strstrip (lines[i]));
      /* Translators: the name of an algorithm, and a line of its code */
      topic.place = g_strdup_printf (_ ("%s, line %u"), _ (protocol->name), i + 1);
      topic.text = note != NULL ? g_steal_pointer (&note) : elector_listing_explain (listing, i);
      add_topic (catalog, topic, (ElectorTextDocument) { .weight = WEIGHT_CODE, .group = protocol });
      add_translatable (catalog, ELECTOR_TEXT_CONTEXT, protocol->name);
      elector_text_index_add_text (catalog->index, ELECTOR_TEXT_BODY, topic.text, NULL);
      elector_text_index_add_text (catalog->index, ELECTOR_TEXT_CONTEXT, topic.title, NULL);
      elector_text_index_add_text (catalog->index, ELECTOR_TEXT_BODY, label, NULL);
      elector_text_index_add_text (catalog->index, ELECTOR_TEXT_BODY, function, NULL);
    }
}

/* Adds the algorithm's example, if it has textbook exercises. Exercises that ask the same question form a group. */
static void
add_exercise (Catalog *catalog, const ElectorProtocol *protocol)
{
  const ElectorExerciseExample *example = elector_textbook_get_example (protocol);
  ElectorHelpTopic topic = { .kind = ELECTOR_HELP_TOPIC_EXERCISE };
  g_autofree char *question = NULL;
  ElectorExercise exercise;

  if (!elector_practice_read_example (&exercise, protocol, NULL))
    return;
  question = elector_exercise_format_question (&exercise);
  topic.id = g_strdup (protocol->id);
  topic.title = g_strdup (_ (example->title));
  /* Translators: the name of an algorithm */
  topic.place = g_strdup_printf (_ ("%s, textbook exercise"), _ (protocol->name));
  topic.text = g_strjoin (" ", question, elector_exercise_get_task (&exercise), NULL);
  add_topic (catalog, topic, (ElectorTextDocument) { .weight = WEIGHT_HOW_TO, .group = example });
  add_translatable (catalog, ELECTOR_TEXT_TITLE, example->title);
  add_translatable (catalog, ELECTOR_TEXT_CONTEXT, protocol->name);
  add_translatable (catalog, ELECTOR_TEXT_CONTEXT, "Textbook Exercise");
  elector_text_index_add_text (catalog->index, ELECTOR_TEXT_BODY, question, NULL);

  /* The title of the algorithm's page has the textbooks' name, as in "Ring (Chang–Roberts)". */
  elector_text_index_add_text (catalog->index, ELECTOR_TEXT_BODY, elector_help_find_algorithm (protocol)->title, NULL);
}

/* The lines of a bug are left out, because they are no answer. */
static void
add_algorithms (Catalog *catalog)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      g_autoptr (GHashTable) labels = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

      if ((protocol->source == NULL && protocol->listing == NULL) || elector_help_find_algorithm (protocol) == NULL)
        continue;
      add_exercise (catalog, protocol);
      add_lines (catalog, protocol, 0, labels);
      for (guint k = 0; k < protocol->n_rules; k++)
        {
          add_option (catalog, protocol, &protocol->rules[k]);
          if (!elector_rule_is_bug (&protocol->rules[k]))
            add_lines (catalog, protocol, 1U << k, labels);
        }
    }
}

/* --- Presets --- */

static void
add_preset (Catalog *catalog, const ElectorSystemPreset *preset)
{
  const char *text = N_ (
      "Type your cluster’s settings to see which failures it survives, such as a lost site, and its failover time.");
  ElectorHelpTopic topic = {
    .kind = ELECTOR_HELP_TOPIC_PRESET,
    .id = g_strdup (preset->id),
    .title = g_strdup_printf (_ ("%s: %s"), _ (preset->title), _ ("What survives?")),
    .place = g_strdup (_ ("Lab")),
    .text = g_strdup (_ (text)),
  };

  add_topic (catalog, topic, (ElectorTextDocument) { .weight = WEIGHT_HOW_TO, .group = elector_preset_get (0) });
  add_translatable (catalog, ELECTOR_TEXT_TITLE, "What survives?");
  add_translatable (catalog, ELECTOR_TEXT_CONTEXT, preset->title);
  add_translatable (catalog, ELECTOR_TEXT_BODY, text);

  /* Another preset may name this product as one of its roles, and must not outrank it. */
  add_translatable (catalog, ELECTOR_TEXT_BODY, preset->title);
  for (guint i = 1; i < preset->n_roles; i++)
    add_translatable (catalog, ELECTOR_TEXT_BODY, preset->roles[i].plural);
  for (guint i = 0; i < preset->n_settings; i++)
    elector_text_index_add_text (catalog->index, ELECTOR_TEXT_BODY, preset->settings[i].name, NULL);
}

/* --- Searching --- */

/* A query for the first word of a pair also finds the second. */
static void
add_common_synonyms (Catalog *catalog)
{
  static const char *const pairs[][2] = {
    { "2", "two" },
    { "3", "three" },
    { "4", "four" },
    { "5", "five" },
    { "6", "six" },
    { "7", "seven" },
    { "quorum", "majority" },
    { "lead", "leader" },
    { "leadership", "leader" },
    { "fail", "failure" },
    { "failure", "fail" },
    { "recover", "recovery" },
    { "recovery", "recover" },
    { "won", "win" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (pairs); i++)
    elector_text_index_add_synonym (catalog->index, pairs[i][0], pairs[i][1]);
}

static const Catalog *
get_catalog (void)
{
  static Catalog catalog;
  g_autofree char *stop_words = NULL;

  if (catalog.topics != NULL)
    return &catalog;
  stop_words = g_strjoin (" ", STOP_WORDS, _ (STOP_WORDS), NULL);
  catalog.index = elector_text_index_new (stop_words, &catalog.error);
  catalog.topics = g_array_new (FALSE, FALSE, sizeof (ElectorHelpTopic));
  if (catalog.index == NULL)
    {
      /* Translators: SQLite's error message follows, in English. */
      g_prefix_error (&catalog.error, "%s ", _ ("The search needs SQLite with the extension FTS5. SQLite reports:"));
      return &catalog;
    }
  add_common_synonyms (&catalog);
  add_lessons (&catalog, FALSE);
  add_lessons (&catalog, TRUE);
  add_scenarios (&catalog);
  add_manual (&catalog);
  add_algorithms (&catalog);
  for (guint i = 0; elector_preset_get (i) != NULL; i++)
    add_preset (&catalog, elector_preset_get (i));
  elector_text_index_finish (catalog.index);
  return &catalog;
}

/* Returns a translated message if the search is unavailable, or else NULL. An unavailable search finds nothing. */
const char *
elector_help_get_search_error (void)
{
  const GError *error = get_catalog ()->error;

  return error != NULL ? error->message : NULL;
}

/* Returns at most limit borrowed ElectorHelpTopic, the best first. */
GPtrArray *
elector_help_search (const char *query, guint limit)
{
  const Catalog *catalog = get_catalog ();
  g_autoptr (GArray) numbers = NULL;
  GPtrArray *topics = g_ptr_array_new ();

  if (catalog->index == NULL)
    return topics;
  numbers = elector_text_index_search (catalog->index, query, limit);
  for (guint i = 0; i < numbers->len; i++)
    g_ptr_array_add (topics, &g_array_index (catalog->topics, ElectorHelpTopic, g_array_index (numbers, guint, i)));
  return topics;
}

/* Returns a translated sentence that names the words of a query that the first results lack, or NULL if there are none.
 */
char *
elector_help_format_unmatched (const char *query)
{
  ElectorTextIndex *index = get_catalog ()->index;
  g_auto (GStrv) words = NULL;
  g_autofree char *all_minor = g_strjoin (" ", MINOR_WORDS, _ (MINOR_WORDS), NULL);
  g_auto (GStrv) minor = g_strsplit (all_minor, " ", -1);
  g_autoptr (GString) list = g_string_new (NULL);

  if (index == NULL)
    return NULL;
  words = elector_text_index_list_unmatched (index, query, N_FIRST_RESULTS);
  for (guint i = 0; words[i] != NULL; i++)
    if (!g_strv_contains ((const char *const *) minor, words[i]))
      /* Translators: what stands between two quoted words */
      g_string_append_printf (list, "%s%s", list->len > 0 ? _ ("”, “") : "", words[i]);
  return list->len > 0 ? g_strdup_printf (_ ("None of the first results matches “%s”."), list->str) : NULL;
}

/* Returns plain text, which may be empty. */
char *
elector_help_topic_make_excerpt (const ElectorHelpTopic *topic, const char *query)
{
  return elector_text_index_make_excerpt (get_catalog ()->index, query, topic->title, topic->text);
}
