/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lesson-walk.h"

#include "lessons/elector-lesson-player.h"
#include "protocols/registry.h"

#include <glib/gstdio.h>

#define G_SETTINGS_ENABLE_BACKEND
#include <gio/gsettingsbackend.h>

#define FRAME_USEC 100000
#define FRAMES_MAX 100000

static gint64
clock_cb (gpointer user_data)
{
  return *(const gint64 *) user_data;
}

static void
play_step (ElectorLessonPlayer *player, const ElectorLessonStep *step, gint64 *now)
{
  if (step->answer != ELECTOR_ANSWER_NONE)
    elector_lesson_player_answer (player, 0);
  if (step->wait != NULL)
    {
      g_assert_nonnull (step->task);
      g_assert_true (elector_simulation_intervene (player->simulation, &player->wait));
    }
  if (step->click != NULL && step->click[0] != NULL)
    elector_lesson_player_finish (player);
  for (guint i = 0; i < FRAMES_MAX && player->state == ELECTOR_LESSON_RUNNING; i++)
    {
      *now += FRAME_USEC;
      elector_simulation_update (player->simulation);
    }
  g_assert_cmpint (player->state, ==, ELECTOR_LESSON_DONE);
}

/* Plays a step with each value of its control, and last with the initial one. Appends the outcomes, like “(2,2,3)”. */
static void
try_values (ElectorLessonPlayer *player, const ElectorLessonStep *step, gint64 *now, GString *answers)
{
  guint initial = step->initial != ELECTOR_LESSON_NO_VALUE ? step->initial : 0;

  for (guint i = 1; i <= step->n_values; i++)
    {
      elector_lesson_player_choose (player, (initial + i) % step->n_values);
      play_step (player, step, now);
    }
  for (guint i = 0; i < step->n_values; i++)
    g_string_append_printf (answers, "%c%u", i == 0 ? '(' : ',', player->outcomes[i]);
  g_string_append (answers, ") ");
}

/* Opens a lesson and plays it to its end. Returns one word per step: the correct answer, the outcomes of a
 * control, or “-”. For a challenge, returns how many interventions it allows. */
char *
compat_walk_lesson (const char *path)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;
  g_autoptr (ElectorLesson) lesson = NULL;
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_registry_get_protocol (0), 3, 1);
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  g_autoptr (ElectorLessonPlayer) player = elector_lesson_player_new (simulation);
  GString *answers;
  gint64 now = 0;

  g_file_get_contents (path, &text, NULL, &error);
  g_assert_no_error (error);
  lesson = elector_lesson_new_from_data (text, -1, path, &error);
  g_assert_no_error (error);
  if (lesson->challenge != NULL)
    return g_strdup_printf ("challenge %u", lesson->challenge->n_interventions);

  answers = g_string_new (NULL);
  elector_simulation_set_clock (simulation, clock_cb, &now);
  elector_lesson_player_start (player, lesson, 0);
  for (guint i = 0; i < lesson->steps->len; i++)
    {
      const ElectorLessonStep *step = elector_lesson_get_step (lesson, i);

      if (step->n_values > 0 && step->initial == ELECTOR_LESSON_NO_VALUE)
        elector_lesson_player_choose (player, 0);
      play_step (player, step, &now);
      if (step->answer != ELECTOR_ANSWER_NONE)
        g_string_append_printf (answers, "%u ", player->answer.truth);
      else if (step->n_values > 0 && step->has_measure)
        try_values (player, step, &now, answers);
      else
        g_string_append (answers, "- ");
      elector_lesson_player_next (player);
    }
  return g_strchomp (g_string_free (answers, FALSE));
}

/* Returns empty settings in memory, or NULL if glib-compile-schemas is missing. It compiles the schema of the data
 * folder, because a build without the window does not. */
GSettings *
compat_create_settings (void)
{
  g_autofree char *compiler = g_find_program_in_path ("glib-compile-schemas");
  g_autofree char *folder = compiler != NULL ? g_dir_make_tmp ("elector-compat-XXXXXX", NULL) : NULL;
  const char *argv[] = { compiler, "--targetdir", folder, g_getenv ("ELECTOR_DATADIR"), NULL };
  g_autofree char *compiled = NULL;
  g_autoptr (GSettingsSchemaSource) source = NULL;
  g_autoptr (GSettingsSchema) schema = NULL;
  g_autoptr (GSettingsBackend) backend = NULL;

  if (compiler == NULL)
    return NULL;
  g_assert_true (g_spawn_sync (NULL, (char **) (gpointer) argv, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL));
  source = g_settings_schema_source_new_from_directory (folder, NULL, FALSE, NULL);
  g_assert_nonnull (source);
  compiled = g_build_filename (folder, "gschemas.compiled", NULL);
  (void) g_remove (compiled);
  (void) g_rmdir (folder);
  schema = g_settings_schema_source_lookup (source, "org.elector.Elector", FALSE);
  g_assert_nonnull (schema);
  backend = g_memory_settings_backend_new ();
  return g_settings_new_full (schema, backend, NULL);
}
