/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lessons/elector-lesson.h"

#include "base/error.h"
#include "core/node-ids.h"
#include "platform/platform.h"
#include "run/elector-library.h"
#include "script/shipped/shipped.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define ENDING ".lesson"

G_DEFINE_FINAL_TYPE (ElectorLesson, elector_lesson, G_TYPE_OBJECT)

static void
clear_step (gpointer data)
{
  ElectorLessonStep *step = data;

  g_clear_object (&step->scenario);
  g_clear_pointer (&step->acts, g_strfreev);
  g_clear_pointer (&step->click, g_strfreev);
  for (guint i = 0; i < ELECTOR_LESSON_CHOICES_MAX; i++)
    {
      g_clear_object (&step->chart_items[i].scenario);
      g_clear_object (&step->values[i].scenario);
      g_clear_pointer (&step->values[i].acts, g_strfreev);
    }
}

static void
elector_lesson_finalize (GObject *object)
{
  ElectorLesson *self = ELECTOR_LESSON (object);

  g_free (self->id);
  g_free (self->source);
  g_clear_object (&self->scenario);
  g_clear_object (&self->picture);
  g_array_unref (self->steps);
  if (self->challenge != NULL)
    g_array_unref (self->challenge->solution);
  g_free (self->challenge);
  g_clear_pointer (&self->texts, g_string_chunk_free);
  G_OBJECT_CLASS (elector_lesson_parent_class)->finalize (object);
}

static void
elector_lesson_class_init (ElectorLessonClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_lesson_finalize;
}

static void
elector_lesson_init (ElectorLesson *self)
{
  self->steps = g_array_new (FALSE, TRUE, sizeof (ElectorLessonStep));
  g_array_set_clear_func (self->steps, clear_step);
}

/* --- Those that come with the program --- */

/* Reads a lesson that comes with the program. Errors: ELECTOR_ERROR, G_IO_ERROR. */
ElectorLesson *
elector_lesson_load (const char *id, GError **error)
{
  g_autofree char *folder = elector_library_get_folder ("lessons");
  g_autofree char *name = g_strconcat (id, ENDING, NULL);
  g_autofree char *path = g_build_filename (folder, name, NULL);
  g_autofree char *data = NULL;
  g_autoptr (GFile) file = g_file_new_for_path (path);
  ElectorLesson *self;
  gsize length;

  if (!elector_platform_is_file_name (id) || !g_file_test (path, G_FILE_TEST_IS_REGULAR))
    {
      g_set_error (error, ELECTOR_ERROR, ELECTOR_ERROR_SYNTAX, _("there is no lesson “%s”"), id);
      return NULL;
    }
  elector_shipped_register (); /* Some lessons use these algorithms. */
  data = elector_scenario_load_text (file, &length, error);
  self = data != NULL ? elector_lesson_new_from_data (data, (gssize) length, path, error) : NULL;
  if (self != NULL)
    self->id = g_strdup (id);
  return self;
}

static int
compare_order (gconstpointer a, gconstpointer b)
{
  const ElectorLesson *one = *(ElectorLesson *const *) a, *other = *(ElectorLesson *const *) b;

  if (one->order != other->order)
    return one->order < other->order ? -1 : 1;
  return strcmp (one->id, other->id);
}

/* All lessons that come with the program, or all challenges, in their order: of ElectorLesson, owned. One that cannot
 * be read is left out, with a warning. */
GPtrArray *
elector_lesson_load_all (gboolean challenges)
{
  g_auto (GStrv) ids = elector_library_list_files ("lessons", ENDING);
  GPtrArray *lessons = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorLesson) lesson = elector_lesson_load (ids[i], &error);

      if (lesson == NULL)
        g_warning ("%s", error->message);
      else if ((lesson->challenge != NULL) == challenges)
        g_ptr_array_add (lessons, g_steal_pointer (&lesson));
    }
  g_ptr_array_sort (lessons, compare_order);
  return lessons;
}

/* The lesson that comes after this one, owned, or NULL. */
ElectorLesson *
elector_lesson_load_next (ElectorLesson *self)
{
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (FALSE);

  for (guint i = 1; i < lessons->len; i++)
    if (g_strcmp0 (((const ElectorLesson *) lessons->pdata[i - 1])->id, self->id) == 0)
      return g_object_ref (g_ptr_array_index (lessons, i));
  return NULL;
}

/* --- What it says --- */

/* Borrowed. Steps count from 0. */
const ElectorLessonStep *
elector_lesson_get_step (ElectorLesson *self, guint step)
{
  g_return_val_if_fail (step < self->steps->len, NULL);
  return &g_array_index (self->steps, ElectorLessonStep, step);
}

/* Returns the first step that starts a bundled scenario, or 0 if none does. */
guint
elector_lesson_find_scenario (ElectorLesson *self, const char *id)
{
  for (guint i = 0; i < self->steps->len; i++)
    if (g_strcmp0 (elector_lesson_get_step (self, i)->scenario_id, id) == 0)
      return i;
  return 0;
}

/* The texts of lessons are translated like all others. */
const char *
elector_lesson_translate (const char *text)
{
  return text != NULL && *text != '\0' ? _(text) : text;
}

/* Reads a fault in which the word "node" stands for the node that was clicked. Errors: ELECTOR_ERROR. */
gboolean
elector_lesson_parse_click (ElectorFault *fault, const char *text, const ElectorConfig *config, ElectorNodeId node,
                            GError **error)
{
  g_autoptr (GRegex) word = g_regex_new ("(?<=[ ,|<>-])node\\b", G_REGEX_CASELESS, 0, NULL);
  g_autofree char *id = g_strdup_printf ("%u", elector_config_get_id (config, node));
  g_autofree char *resolved = g_regex_replace_literal (word, text, -1, 0, id, 0, NULL);

  return elector_fault_parse (fault, resolved != NULL ? resolved : text, config, error);
}

guint
elector_lesson_count_questions (ElectorLesson *self)
{
  guint n = 0;

  for (guint i = 0; i < self->steps->len; i++)
    n += elector_lesson_get_step (self, i)->answer != ELECTOR_ANSWER_NONE;
  return n;
}
