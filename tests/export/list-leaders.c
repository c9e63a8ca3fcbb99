/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Lists the leaders of a lesson's runs, without the transcript and the exporter: list-leaders LESSON
 *
 * Each step, or each value of its control, has a line "STEP VALUE; NAME…; NAME…", for its start and its end. */

#include "core/node-ids.h"
#include "lessons/elector-lesson-player.h"

static void
print_leaders (ElectorSimulation *simulation, const char *after)
{
  const ElectorState *state = elector_simulation_get_state (simulation);

  g_print (";");
  for (guint node = 1; node <= state->config->n_nodes; node++)
    if (elector_status_leads (&state->nodes[node - 1].status))
      g_print (" %s", elector_config_name_node (state->config, node));
  g_print ("%s", after);
}

static void
list_step (ElectorLessonPlayer *player)
{
  const ElectorLessonStep *step = elector_lesson_player_get_step (player);

  for (guint value = 0; step->n_chart_items == 0 && value < MAX (step->n_values, 1); value++)
    {
      elector_lesson_player_choose (player, value);
      g_print ("%u %u", player->step, value);
      print_leaders (player->simulation, "");
      elector_lesson_player_finish (player);
      print_leaders (player->simulation, "\n");
    }
  elector_lesson_player_choose (player, step->initial);
  elector_lesson_player_finish (player);
  elector_lesson_player_next (player);
}

/* A presenter's key applies the solution, and then goes to the goal. */
static void
list_challenge (ElectorLessonPlayer *player)
{
  elector_simulation_seek_time (player->simulation,
                                g_array_index (player->lesson->challenge->solution, ElectorFault, 0).time);
  g_print ("0 0");
  print_leaders (player->simulation, "");
  elector_lesson_player_advance (player);
  elector_simulation_seek_time (player->simulation, player->stop);
  print_leaders (player->simulation, "\n");
}

int
main (int argc, char **argv)
{
  g_autoptr (ElectorLesson) lesson = argc == 2 ? elector_lesson_load (argv[1], NULL) : NULL;
  g_autoptr (ElectorSimulation) simulation = NULL;
  g_autoptr (ElectorLessonPlayer) player = NULL;

  if (lesson == NULL)
    return 2;
  simulation = elector_simulation_new_manual (lesson->scenario);
  player = elector_lesson_player_new (simulation);
  elector_lesson_player_start (player, lesson, 0);
  if (lesson->challenge != NULL)
    list_challenge (player);
  for (guint i = 0; i < lesson->steps->len; i++)
    list_step (player);
  return 0;
}
