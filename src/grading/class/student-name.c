/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/student-name.h"

#include <string.h>

#define GROUP_WORDS \
  "team|group|groupe|gruppe|gruppo|grupo|grupa|groep|équipe|equipe|equipo|группа|команда|小组|组|班|チーム|グループ"

/* Canvas's numbers have no leading zero, as that of a month has. A text or a link has no number for the file. */
#define NUMBER "[1-9][0-9]*"
#define CANVAS_FILE "(?:(?<number>" NUMBER ")_|(?=(?:text|link)\\.html$))(?<file>.+)$"

static const struct
{
  ElectorLms system;
  gboolean is_anonymous;
  const char *pattern;
} forms[] = {
  /* "Ada Lovelace_101_assignsubmission_file", and then "_" or "_bully.py". The default group has no number. */
  { ELECTOR_LMS_MOODLE, FALSE,
    "^(?<name>.*?)(?:_(?<id>[0-9]+))?_assignsubmission_[a-z0-9]+(?:_(?<file>.*)|\\.[a-z]+)?$" },

  /* With anonymous grading: "anon_x7Kq2_90001_bully.py", or in older versions "4711_90001_bully.py". */
  { ELECTOR_LMS_CANVAS, TRUE, "^(?<late>LATE_)?(?<name>anon_[A-Za-z0-9]{5})_" CANVAS_FILE },
  { ELECTOR_LMS_CANVAS, TRUE, "^(?<late>LATE_|late_)?(?:anon_)?(?<id>" NUMBER ")_" CANVAS_FILE },

  /* "lovelaceada_LATE_4711_90001_bully.py", or "lovelaceada_4711_text.html". */
  { ELECTOR_LMS_CANVAS, FALSE, "^(?<name>.*?)_(?<late>LATE_|late_)?(?<id>" NUMBER ")_" CANVAS_FILE },
};

const char *
elector_lms_to_id (ElectorLms system)
{
  static const char *const ids[ELECTOR_N_LMS] = { "plain", "moodle", "canvas", "github", "gradescope" };

  return ids[system];
}

static gpointer
compile_forms (gpointer unused)
{
  static GRegex *regexes[G_N_ELEMENTS (forms)];

  for (gsize i = 0; i < G_N_ELEMENTS (forms); i++)
    regexes[i] = g_regex_new (forms[i].pattern, G_REGEX_DOTALL | G_REGEX_DOLLAR_ENDONLY, 0, NULL);
  return (gpointer) regexes;
}

static char *
fetch (const GMatchInfo *match, const char *group)
{
  g_autofree char *text = g_match_info_fetch_named (match, group);

  return text != NULL && *text != '\0' ? g_utf8_normalize (text, -1, G_NORMALIZE_NFC) : NULL;
}

gboolean
elector_student_name_parse (ElectorStudentName *self, const char *name)
{
  static GOnce once = G_ONCE_INIT;
  GRegex **regexes = g_once (&once, compile_forms, NULL);

  for (gsize i = 0; i < G_N_ELEMENTS (forms); i++)
    {
      g_autoptr (GMatchInfo) match = NULL;
      g_autofree char *late = NULL;

      if (!g_regex_match (regexes[i], name, 0, &match))
        continue;
      late = fetch (match, "late");
      self->system = forms[i].system;
      self->id = fetch (match, "id");
      self->name = fetch (match, "name");
      if (self->name == NULL)
        self->name = g_strdup (self->id != NULL ? self->id : name);
      self->is_late = late != NULL;
      self->is_anonymous = forms[i].is_anonymous;
      self->file_id = fetch (match, "number");
      self->file_name = fetch (match, "file");
      return TRUE;
    }
  return FALSE;
}

/* Canvas takes the underscores away from a number within a name, but not from one at its end. "LATE" directly precedes
 * the user's id, and so leaves no doubt. */
gboolean
elector_student_name_reread (ElectorStudentName *self, const ElectorStudentName *first)
{
  g_autofree char *shorter = NULL;

  if (first->id == NULL || first->file_id == NULL || first->is_late)
    return FALSE;
  shorter = g_strdup_printf ("x_%s_%s", first->file_id, first->file_name);
  if (!elector_student_name_parse (self, shorter) || !g_str_equal (self->name, "x"))
    {
      elector_student_name_clear (self);
      return FALSE;
    }
  g_free (self->name);
  self->name = first->is_anonymous ? g_strdup (first->id) : g_strdup_printf ("%s_%s", first->name, first->id);
  return TRUE;
}

gboolean
elector_student_name_has_group_word (const ElectorStudentName *self, gboolean alone)
{
  return g_regex_match_simple (alone ? "^(" GROUP_WORDS ")$" : "(^|_)(" GROUP_WORDS ")|(" GROUP_WORDS ")[_0-9]*$",
                               self->name, G_REGEX_CASELESS, 0);
}

void
elector_student_name_clear (ElectorStudentName *self)
{
  g_free (self->name);
  g_free (self->id);
  g_free (self->file_id);
  g_free (self->file_name);
  *self = (ElectorStudentName) { 0 };
}
