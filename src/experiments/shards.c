/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Parts of experiments that were made on different machines: written, read, joined. */

#include "base/error.h"
#include "experiments/results.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* A part is the text of a GVariant, with everything that is needed to go on without the experiment's own file: the
 * program's version; the experiment's id, its text if it comes from a file, its runs and its seed; which part of how
 * many this is. Then the arrays of ElectorResults; the value v of a run that was late is written as -1 - v. */
#define FORMAT "(ssmsutuu@ax@at)"
#define TYPE G_VARIANT_TYPE ("(ssmsutuuaxat)")

/* The text of a part file. */
char *
elector_results_to_part (const ElectorResults *self)
{
  const ElectorExperiment *experiment = self->experiment;
  guint n = elector_results_get_n_runs (self);
  g_autofree gint64 *values = g_new (gint64, n);
  g_autoptr (GVariant) part = NULL;

  for (guint i = 0; i < n; i++)
    values[i] = self->late[i] ? -1 - self->values[i] : self->values[i];
  part = g_variant_new (FORMAT, ELECTOR_VERSION, experiment->id, experiment->text, experiment->n_runs,
                        experiment->seed, self->part, self->n_parts,
                        g_variant_new_fixed_array (G_VARIANT_TYPE_INT64, values, n, sizeof *values),
                        g_variant_new_fixed_array (G_VARIANT_TYPE_UINT64, self->by_type,
                                                   experiment->settings->len * ELECTOR_MAX_MESSAGE_TYPES,
                                                   sizeof *self->by_type));
  return g_variant_print (part, FALSE);
}

/* --- Reading --- */

/* Takes over what came out, if that can be. */
static gboolean
read_arrays (ElectorResults *self, GVariant *values, GVariant *by_type)
{
  gint64 max_value = self->experiment->quantity->unit == ELECTOR_UNIT_TIME ? 2 * ELECTOR_MAX_DURATION : G_MAXUINT32;
  gsize n, n_types;
  const gint64 *value = g_variant_get_fixed_array (values, &n, sizeof *value);
  const guint64 *count = g_variant_get_fixed_array (by_type, &n_types, sizeof *count);

  if (n != elector_results_get_n_runs (self) || n_types != self->experiment->settings->len * ELECTOR_MAX_MESSAGE_TYPES)
    return FALSE;
  for (gsize i = 0; i < n; i++)
    {
      self->late[i] = value[i] < 0;
      self->values[i] = value[i] < 0 ? -1 - value[i] : value[i];
      if (self->values[i] > max_value)
        return FALSE;
    }
  memcpy (self->by_type, count, n_types * sizeof *count);
  self->n_done = (int) n;
  return TRUE;
}

/* Another version of the program may do something else under the same name. */
static ElectorExperiment *
make_experiment (const char *version, const char *id, const char *text, GError **error)
{
  ElectorExperiment *experiment;

  if (strcmp (version, ELECTOR_VERSION) != 0)
    {
      elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("version %s made it, and this is version %s"), version,
                      ELECTOR_VERSION);
      return NULL;
    }
  if (text != NULL)
    return elector_experiment_new_from_data (text, -1, id, error);
  experiment = elector_experiment_new_preset (id);
  if (experiment == NULL)
    elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("there is no experiment “%s”"), id);
  return experiment;
}

static ElectorResults *
read_part (GVariant *part, GError **error)
{
  g_autoptr (ElectorExperiment) experiment = NULL;
  g_autoptr (ElectorResults) self = NULL;
  g_autoptr (GVariant) values = NULL, by_type = NULL;
  const char *version, *id, *text;
  guint n_runs, number, n_parts;
  guint64 seed;

  g_variant_get (part, "(&s&sm&sutuu@ax@at)", &version, &id, &text, &n_runs, &seed, &number, &n_parts, &values,
                 &by_type);
  experiment = make_experiment (version, id, text, error);
  if (experiment == NULL)
    return NULL;
  if (n_runs >= 1 && n_runs <= ELECTOR_EXPERIMENT_RUNS_MAX && seed <= G_MAXUINT64 - ELECTOR_EXPERIMENT_RUNS_MAX
      && number >= 1 && number <= n_parts && n_parts <= ELECTOR_RESULTS_PARTS_MAX)
    {
      experiment->n_runs = n_runs;
      experiment->seed = seed;
      self = elector_results_new (experiment, number, n_parts, error);
      if (self == NULL || read_arrays (self, values, by_type))
        return g_steal_pointer (&self);
    }
  elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("the file is damaged"));
  return NULL;
}

/* Reads a part. name is what complaints call the file. Returns NULL with an error set when it is bad. */
ElectorResults *
elector_results_new_from_part (const char *data, gsize length, const char *name, GError **error)
{
  g_autoptr (GVariant) part = NULL;
  ElectorResults *self = NULL;

  if (length > 0 && g_utf8_validate (data, (gssize) length, NULL))
    part = g_variant_parse (TYPE, data, data + length, NULL, error);
  else
    elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("this is not a text file in UTF-8"));
  if (part != NULL)
    self = read_part (part, error);
  if (self == NULL)
    g_prefix_error (error, "%s: ", name);
  return self;
}

/* --- Joining --- */

static gboolean
is_same_experiment (const ElectorExperiment *one, const ElectorExperiment *other)
{
  return strcmp (one->id, other->id) == 0 && g_strcmp0 (one->text, other->text) == 0 && one->n_runs == other->n_runs
         && one->seed == other->seed;
}

/* Whether these are all the parts of one experiment, each once. */
static gboolean
check_parts (ElectorResults *const *parts, const char *const *names, guint n_parts, GError **error)
{
  g_autofree gboolean *seen = g_new0 (gboolean, parts[0]->n_parts);

  for (guint i = 0; i < n_parts; i++)
    {
      const ElectorResults *part = parts[i];

      if (!is_same_experiment (parts[0]->experiment, part->experiment) || part->n_parts != parts[0]->n_parts)
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _("%s: it is a part of another experiment than %s"),
                               names[i], names[0]);
      if (seen[part->part - 1])
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _("%s: part %u of %u has come already"), names[i],
                               part->part, part->n_parts);
      seen[part->part - 1] = TRUE;
    }
  for (guint i = 0; i < parts[0]->n_parts; i++)
    if (!seen[i])
      return elector_refuse (error, ELECTOR_ERROR_RANGE, _("part %u of %u is missing"), i + 1, parts[0]->n_parts);
  return TRUE;
}

static void
add_part (ElectorResults *self, const ElectorResults *part)
{
  guint n_settings = self->experiment->settings->len;

  for (guint i = 0; i < n_settings && part->n > 0; i++)
    {
      gsize to = (gsize) i * self->n + part->first, from = (gsize) i * part->n;

      memcpy (self->values + to, part->values + from, part->n * sizeof *self->values);
      memcpy (self->late + to, part->late + from, part->n);
    }
  for (guint i = 0; i < n_settings * ELECTOR_MAX_MESSAGE_TYPES; i++)
    self->by_type[i] += part->by_type[i];
  self->n_done += part->n_done;
}

/* The whole of n_parts >= 1 parts, in any order. names are those of their files, for complaints. Errors:
 * ELECTOR_ERROR, when these are not all the parts of one experiment. */
ElectorResults *
elector_results_merge (ElectorResults *const *parts, const char *const *names, guint n_parts, GError **error)
{
  ElectorResults *self;

  if (!check_parts (parts, names, n_parts, error))
    return NULL;
  self = elector_results_new (parts[0]->experiment, 1, 1, error);
  for (guint i = 0; self != NULL && i < n_parts; i++)
    add_part (self, parts[i]);
  return self;
}
