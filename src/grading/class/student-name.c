/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/student-name.h"

static const struct
{
  ElectorLms system;
  const char *pattern;
} forms[] = {
  /* "Ada Lovelace_101_assignsubmission_file", and then "_" or "_bully.py". The default group has no number. */
  { ELECTOR_LMS_MOODLE, "^(?<name>.*?)(?:_(?<id>[0-9]+))?_assignsubmission_[a-z0-9]+(?:_(?<file>.*)|\\.[a-z]+)?$" },

  /* With anonymous grading: "anon_x7Kq2_90001_bully.py". */
  { ELECTOR_LMS_CANVAS,
    "^(?<late>LATE_)?(?<name>anon_[A-Za-z0-9]{5})_(?:[0-9]+_|(?=(?:text|link)\\.html$))(?<file>.+)$" },

  /* "lovelaceada_LATE_4711_90001_bully.py", or "lovelaceada_4711_text.html". */
  { ELECTOR_LMS_CANVAS,
    "^(?<name>.*?)_(?<late>LATE_|late_)?(?<id>[0-9]+)_(?:[0-9]+_|(?=(?:text|link)\\.html$))(?<file>.+)$" },
};

const char *
elector_lms_to_id (ElectorLms system)
{
  static const char *const ids[] = { "plain", "moodle", "canvas" };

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
      self->file_name = fetch (match, "file");
      return TRUE;
    }
  return FALSE;
}

void
elector_student_name_clear (ElectorStudentName *self)
{
  g_free (self->name);
  g_free (self->id);
  g_free (self->file_name);
  *self = (ElectorStudentName) { 0 };
}
