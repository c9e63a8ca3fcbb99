/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "work-observation.h"

#include "ui-fixture.h"
#include "ui/pages/simulate/elector-simulate-page.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/window/window-assignment.h"
#include "ui/window/window-files.h"

#include <string.h>

static const char *
intern (char *taken)
{
  g_autofree char *text = taken;

  return g_intern_string (text);
}

static const char *
remove_matches (const char *text, const char *pattern)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_MULTILINE, 0, NULL);

  return intern (g_regex_replace_literal (regex, text, -1, 0, "", 0, NULL));
}

static const char *
remove_cursors (const char *text)
{
  return remove_matches (text, "^(cursor|current|#name|#draft)=.*\n");
}

static guint
count_faults (GKeyFile *keys)
{
  g_auto (GStrv) names = g_key_file_get_keys (keys, "faults", NULL, NULL);
  gboolean has_preset = g_key_file_has_key (keys, "run", "product", NULL);
  guint n_faults = 0;

  for (guint i = 0; names != NULL && names[i] != NULL; i++)
    {
      g_autofree char *fault = g_key_file_get_value (keys, "faults", names[i], NULL);

      if (!has_preset || !g_regex_match_simple ("^0m?s (campaign|writes)", fault, 0, 0))
        n_faults++;
    }
  return n_faults;
}

static void
observe_text (Observation *self, ElectorDocument *document)
{
  static const char *const cluster_keys[][2] = {
    { "run", "nodes" }, { "run", "seed" }, { "network", "delay" }, { "network", "loss" }, { "network", "duplicate" },
  };
  g_autofree char *text = elector_document_format (document);
  g_autoptr (GKeyFile) keys = g_key_file_new ();
  g_autoptr (GString) cluster = g_string_new (NULL);

  g_assert_true (g_key_file_load_from_data (keys, text, strlen (text), G_KEY_FILE_NONE, NULL));
  for (gsize i = 0; i < G_N_ELEMENTS (cluster_keys); i++)
    {
      g_autofree char *value = g_key_file_get_value (keys, cluster_keys[i][0], cluster_keys[i][1], NULL);

      g_string_append_printf (cluster, "%s=%s ", cluster_keys[i][1], value != NULL ? value : "");
    }
  self->text = remove_cursors (text);
  self->scenario = remove_matches (text, "(?s)^\\[branch .*");
  self->cluster = g_intern_string (cluster->str);
  self->program = intern (g_key_file_get_string (keys, "program", "source", NULL));
  self->n_faults = count_faults (keys);
}

/* A file lists only the actions that a branch adds to its parent. These lines do not depend on the other branches. */
static void
observe_branches (Observation *self, ElectorSimulation *simulation)
{
  ElectorBranches *branches = elector_simulation_get_branches (simulation);
  const ElectorConfig *config = elector_scenario_get_config (elector_simulation_get_scenario (simulation));
  g_autoptr (GString) lines = g_string_new (NULL);

  self->n_nodes = config->n_nodes;
  self->n_branches = elector_branches_get_n (branches);
  for (guint i = 0; i < self->n_branches; i++)
    {
      ElectorBranch *branch = elector_branches_get (branches, i);
      gsize start = lines->len;

      g_string_append (lines, "[");
      for (const ElectorIntervention *it = elector_branch_get_last (branch); it != NULL; it = it->before)
        {
          g_autofree char *fault = elector_fault_format (&it->fault, config);

          g_string_append_printf (lines, "%s;", fault);
          self->has_actions = TRUE;
        }
      g_string_append (lines, "]\n");
      if (branch == elector_branches_get_current (branches))
        self->current = g_intern_string (lines->str + start);
    }
  self->branches = g_intern_string (lines->str);
}

static void
observe_header (Observation *self, ElectorWindow *window)
{
  GtkWidget *label = ui_fixture_get_child (window, "file_label");
  GtkWidget *back = ui_fixture_get_child (window, "back");
  const char *title = remove_matches (gtk_label_get_text (GTK_LABEL (label)), "^• (Unsaved Run)?| \\(changed\\)$");

  self->title = gtk_widget_get_mapped (label) && *title != '\0' ? title : NULL;
  self->back = gtk_widget_get_mapped (back) ? g_intern_string (gtk_widget_get_tooltip_text (back)) : NULL;
}

ElectorLessonPlayer *
observe_lesson_player (ElectorWindow *window)
{
  GtkWidget *bar = elector_simulate_page_get_lesson_bar (ui_fixture_get_child (window, "simulate"));

  return elector_lesson_bar_get_player (ELECTOR_LESSON_BAR (bar));
}

Observation
observe_window (ElectorWindow *window)
{
  ElectorDocument *document = elector_window_get_files (window)->document;
  ElectorDraft *draft = elector_editor_get_draft (elector_window_get_editor (window));
  ElectorCoursework *coursework = elector_window_get_coursework (window);
  ElectorLessonPlayer *player = observe_lesson_player (window);
  Observation self = { 0 };

  if (elector_document_is_simulated (document))
    observe_text (&self, document);
  observe_branches (&self, elector_window_get_simulation (window));
  observe_header (&self, window);
  if (elector_document_get_file (document) != NULL)
    self.file = intern (g_file_get_path (elector_document_get_file (document)));
  if (draft != NULL)
    {
      elector_draft_flush (draft); /* The first autosave makes the name unique. */
      self.draft = g_intern_string (elector_draft_get_name (draft));
      self.code = g_intern_string (elector_draft_get_text (draft));
    }
  if (coursework != NULL && elector_coursework_get_assignment (coursework) != NULL)
    self.assignment = g_intern_string (elector_coursework_get_assignment (coursework)->title);
  if (player->lesson != NULL)
    {
      self.lesson = g_intern_string (elector_scenario_get_title (player->lesson->scenario));
      self.step = player->step;
    }
  return self;
}

const char *
observe_file (const char *path)
{
  g_autofree char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  return remove_cursors (text);
}

const char *
observe_autosave (ElectorWindow *window)
{
  ElectorFiles *files = elector_window_get_files (window);
  g_autoptr (GDir) dir = NULL;
  const char *text = NULL;
  const char *name = NULL;

  elector_document_flush (files->document);
  dir = g_dir_open (files->folder, 0, NULL);
  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    if (g_str_has_suffix (name, ".elector"))
      {
        g_autofree char *path = g_build_filename (files->folder, name, NULL);

        g_assert_null (text);
        text = observe_file (path);
      }
  return text;
}
