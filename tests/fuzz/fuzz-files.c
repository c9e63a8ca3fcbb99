/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reads any text as a lesson, slides, an assignment, an experiment or a log format. The first byte chooses the reader.
 * A refusal must name the file, and whatever Elector writes back must open again. */

#include "base/error.h"
#include "experiments/experiment.h"
#include "export/slides.h"
#include "grading/assignment.h"
#include "logs/import/log-system.h"
#include "script/shipped/shipped.h"

#include <stdint.h>
#include <string.h>

/* Three readers take only a path. build-aux/fuzz puts the programs that assignments name into the same folder. */
#define PATH "input"

int LLVMFuzzerTestOneInput (const uint8_t *data, size_t size);

static void
store (const char *text, gssize length)
{
  if (!g_file_set_contents_full (PATH, text, length, G_FILE_SET_CONTENTS_NONE, 0600, NULL))
    g_error ("cannot write " PATH);
}

static gboolean
read_lesson (const char *text, gssize length, GError **error)
{
  g_autoptr (ElectorLesson) lesson = elector_lesson_new_from_data (text, length, PATH, error);

  return lesson != NULL;
}

static gboolean
read_slides (const char *text, gssize length, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_path (PATH);
  g_autoptr (ElectorSlides) slides = NULL;
  g_autoptr (GError) refusal = NULL;
  g_autofree char *written = NULL;

  store (text, length);
  slides = elector_slides_load (file, error);
  if (slides == NULL)
    return FALSE;

  /* A syntax error would be in the text that was written, whereas a question may be out of range. */
  written = elector_slides_format (slides, &refusal);
  if (g_error_matches (refusal, ELECTOR_ERROR, ELECTOR_ERROR_SYNTAX))
    g_error ("the slides cannot be saved: %s", refusal->message);
  return TRUE;
}

static gboolean
read_assignment (const char *text, gssize length, GError **error)
{
  g_autoptr (ElectorAssignment) assignment = NULL;

  store (text, length);
  assignment = elector_assignment_new_from_file (PATH, error);
  return assignment != NULL;
}

static gboolean
read_experiment (const char *text, gssize length, GError **error)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_from_data (text, length, PATH, error);
  g_autoptr (ElectorExperiment) again = NULL;
  g_autoptr (GError) refusal = NULL;
  g_autofree char *written = NULL;

  if (experiment == NULL)
    return FALSE;
  written = elector_experiment_to_data (experiment);
  again = elector_experiment_new_from_data (written, -1, "again", &refusal);
  if (again == NULL)
    g_error ("what was written cannot be read: %s\n%s", refusal->message, written);
  return TRUE;
}

static gboolean
read_format (const char *text, gssize length, GError **error)
{
  g_autoptr (ElectorLogSystem) system = NULL;
  g_auto (ElectorScenarioParts) parts = { 0 };

  store (text, length);
  system = elector_log_system_load (PATH, error);
  if (system != NULL && system->protocol != NULL)
    elector_log_system_set_up (system, 3, &parts, NULL);
  return system != NULL;
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  static const char letters[] = "lsaef";
  static gboolean (*const readers[]) (const char *, gssize, GError **) = { read_lesson, read_slides, read_assignment,
                                                                           read_experiment, read_format };
  const char *letter = size > 0 && data[0] != 0 ? strchr (letters, data[0]) : NULL;
  g_autoptr (GError) error = NULL;
  gboolean is_read = FALSE;

  if (letter == NULL)
    return 0;
  g_log_set_always_fatal (G_LOG_LEVEL_CRITICAL | G_LOG_LEVEL_WARNING);
  elector_shipped_register ();
  is_read = readers[letter - letters]((const char *) data + 1, (gssize) size - 1, &error);
  g_assert (is_read == (error == NULL));
  if (!is_read && (strstr (error->message, PATH) == NULL || !g_utf8_validate (error->message, -1, NULL)))
    g_error ("the error does not name the file, or is not UTF-8: %s", error->message);
  return 0;
}
