/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-audit.h"

#include "base/error.h"
#include "base/escape.h"
#include "cli/cli-terminal.h"
#include "cli/cli.h"
#include "mutation/audit.h"
#include "platform/platform.h"
#include "run/run-file.h"

#include <glib/gi18n.h>

typedef struct
{
  const ElectorCliAudit *request;
  const ElectorAssignment *assignment;
  const ElectorGraderOptions *options;
  ElectorAudit *audit;
  GCancellable *cancellable;
  GError *error;
  int is_done;   /* Atomic. */
  guint n_saved; /* The missed mutants among so many items have their runs in the folder. */
} Job;

/* --- Running --- */

static gboolean
select_mutants (const Job *self, GError **error)
{
  g_autofree char *joined = self->request->mutants != NULL ? g_strjoinv (",", self->request->mutants) : NULL;
  g_auto (GStrv) words = joined != NULL ? g_strsplit (joined, ",", -1) : NULL;
  g_autoptr (GArray) numbers = g_array_new (FALSE, FALSE, sizeof (guint));
  guint64 size = G_MAXUINT;

  if (self->audit->mutants->len == 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s has no mutants, because its functions are empty"),
                           self->assignment->reference_name);
  for (guint i = 0; words != NULL && (i == 0 || words[i] != NULL); i++)
    {
      guint64 number = 0;

      if (!elector_cli_parse_number ("--mutant", words[i] != NULL ? g_strstrip (words[i]) : "", 1,
                                     self->audit->mutants->len, &number, error))
        return FALSE;
      g_array_append_vals (numbers, &(guint) { (guint) number }, 1);
    }
  if (!elector_cli_parse_number ("--sample", self->request->sample, 1, G_MAXUINT, &size, error))
    return FALSE;
  if (words != NULL)
    elector_audit_select (self->audit, numbers);
  elector_audit_sample (self->audit, (guint) size, self->options->seed);
  return TRUE;
}

static gpointer
audit_thread (gpointer data)
{
  Job *self = data;

  elector_audit_run (self->audit, self->assignment, self->options, self->request->n_threads, elector_cli_show_status,
                     self->cancellable, &self->error);
  g_atomic_int_set (&self->is_done, TRUE);
  g_main_context_wakeup (NULL);
  return NULL;
}

/* Ctrl+C ends the audit, which then still reports what it has found. */
static void
run (Job *self)
{
  guint interrupt = elector_cli_cancel_on (ELECTOR_STOP_INTERRUPT, self->cancellable);
  guint terminate = elector_cli_cancel_on (ELECTOR_STOP_TERMINATE, self->cancellable);
  GThread *thread = g_thread_new ("audit", audit_thread, self);

  while (!g_atomic_int_get (&self->is_done))
    g_main_context_iteration (NULL, TRUE);
  g_thread_join (thread);
  g_source_remove (interrupt);
  g_source_remove (terminate);
  elector_cli_show_status ("");
}

static char *
make_run_path (const Job *self, const ElectorAuditItem *item)
{
  g_autofree char *name = g_strdup_printf ("mutant-%u.elector", item->mutant->number);

  return g_build_filename (self->request->folder, name, NULL);
}

static gboolean
save_runs (Job *self, GError **error)
{
  for (; self->request->folder != NULL && self->n_saved < self->audit->items->len; self->n_saved++)
    {
      const ElectorAuditItem *item = elector_audit_get_item (self->audit, self->n_saved);
      g_autofree char *path = make_run_path (self, item);
      g_autoptr (GFile) file = g_file_new_for_path (path);

      if (item->run != NULL && !elector_run_file_save (file, item->run, error))
        return FALSE;
    }
  return TRUE;
}

/* Returns NULL unless the item's run was saved. */
static char *
format_run_path (const Job *self, guint index)
{
  const ElectorAuditItem *item = elector_audit_get_item (self->audit, index);
  g_autofree char *path = index < self->n_saved && item->run != NULL ? make_run_path (self, item) : NULL;

  return path != NULL ? elector_platform_use_slashes (g_utf8_make_valid (path, -1)) : NULL;
}

/* --- Text --- */

/* Prints one line, whatever the arguments contain. */
G_GNUC_PRINTF (2, 3)
static void
print_line (int indent, const char *format, ...)
{
  g_autofree char *text = NULL;
  g_autofree char *escaped = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  escaped = elector_escape_terminal (text);
  g_print ("%*s%s\n", indent, "", escaped);
}

static void
print_change (const ElectorMutant *mutant)
{
  g_autoptr (GString) others = g_string_new (NULL);

  for (guint i = 0; i < mutant->other_lines->len; i++)
    g_string_append_printf (others, "%s%u", i > 0 ? ", " : "", g_array_index (mutant->other_lines, guint, i));
  /* Translators: the last two are the names of a function and of a kind of change, like “on_vote” and “off-by-one” */
  print_line (2, _ ("Mutant %u, line %u in %s (%s)"), mutant->number, mutant->line, mutant->method,
              mutant->operator_id);
  print_line (4, "- %s", mutant->original);
  if (mutant->changed != NULL)
    print_line (4, "+ %s", mutant->changed);
  if (mutant->last_line > mutant->line)
    print_line (4, _ ("The whole statement is left out, up to line %u."), mutant->last_line);
  if (others->len > 0)
    print_line (4, ngettext ("Likewise in line %s.", "Likewise in lines %s.", mutant->other_lines->len), others->str);
}

static void
print_failure (const Job *self, guint index)
{
  const ElectorAuditItem *item = elector_audit_get_item (self->audit, index);
  g_auto (GStrv) lines = item->account != NULL ? elector_account_format (item->account) : g_strdupv (item->faults);
  g_autofree char *path = format_run_path (self, index);

  print_line (4, "%s", item->reason);
  print_line (4, ngettext ("The run has %u node:", "The run has %u nodes:", item->n_nodes), item->n_nodes);
  for (guint i = 0; lines[i] != NULL; i++)
    print_line (6, "%s", lines[i]);
  if (path != NULL)
    print_line (4, "%s%s", _ ("Run: "), path);
}

static void
print_section (const Job *self, ElectorAuditVerdict verdict, const char *heading)
{
  if (elector_audit_count (self->audit, verdict) > 0)
    g_print ("\n%s\n", heading);
  for (guint i = 0; i < self->audit->items->len; i++)
    if (elector_audit_get_item (self->audit, i)->verdict == verdict)
      {
        print_change (elector_audit_get_item (self->audit, i)->mutant);
        if (verdict == ELECTOR_VERDICT_MISSED)
          print_failure (self, i);
        else if (verdict == ELECTOR_VERDICT_UNDECIDED)
          print_line (4, "%s", elector_audit_get_item (self->audit, i)->reason);
      }
}

static void
print_text (const Job *self)
{
  const ElectorAudit *audit = self->audit;
  guint n_missed = elector_audit_count (audit, ELECTOR_VERDICT_MISSED);
  guint n_unfinished = elector_audit_count (audit, ELECTOR_VERDICT_UNFINISHED);
  guint n_ungraded = elector_audit_count (audit, ELECTOR_VERDICT_UNGRADED);

  if (n_unfinished + n_ungraded > 0)
    print_line (0,
                g_cancellable_is_cancelled (self->cancellable)
                    ? _ ("The audit was stopped. Not graded: %u. With full marks, but not fully searched: %u.")
                    : _ ("The audit ran out of CPU time; see --timeout. Not graded: %u. With full marks, but not fully "
                         "searched: %u."),
                n_ungraded, n_unfinished);
  print_line (0,
              ngettext ("%s: the checks catch %u of %u mutant of %s.", "%s: the checks catch %u of %u mutants of %s.",
                        audit->items->len),
              self->assignment->title, elector_audit_count (audit, ELECTOR_VERDICT_CAUGHT), audit->items->len,
              self->assignment->reference_name);
  print_line (0, _ ("Missed: %u. Not distinguished from the reference: %u."), n_missed,
              elector_audit_count (audit, ELECTOR_VERDICT_UNDISTINGUISHED));
  if (audit->items->len < audit->mutants->len)
    print_line (0, _ ("These are a selection from %u mutants."), audit->mutants->len);
  if (audit->note != NULL)
    print_line (0, "%s", audit->note);
  if (audit->scope->len > 0)
    g_print ("\n%s\n", _ ("The deeper search tests only what the checks require. Compare this with your task:"));
  for (guint i = 0; i < audit->scope->len; i++)
    print_line (2, "%s", (char *) audit->scope->pdata[i]);
  print_section (self, ELECTOR_VERDICT_MISSED, _ ("Missed. These mutants are broken, but get full marks:"));
  print_section (self, ELECTOR_VERDICT_UNDISTINGUISHED,
                 _ ("Not distinguished. These get full marks, and a deeper search has found no failure. That is no "
                    "proof, so read them:"));
  print_section (self, ELECTOR_VERDICT_UNDECIDED,
                 _ ("Undecided. These fail no check, but their grading was not finished:"));
  print_section (self, ELECTOR_VERDICT_UNFINISHED, _ ("Not fully searched. These get full marks:"));
  if (n_missed > 0 && self->request->folder == NULL)
    g_print ("\n%s\n", _ ("--save-failures=FOLDER saves the failing runs."));
}

/* --- JSON --- */

static json_t *
item_to_json (const Job *self, guint index)
{
  const ElectorAuditItem *item = elector_audit_get_item (self->audit, index);
  const ElectorMutant *mutant = item->mutant;
  g_autofree char *path = format_run_path (self, index);
  json_t *object = json_object ();
  json_t *other_lines = json_array ();

  for (guint i = 0; i < mutant->other_lines->len; i++)
    json_array_append_new (other_lines, json_integer (g_array_index (mutant->other_lines, guint, i)));
  json_object_set_new (object, "number", json_integer (mutant->number));
  json_object_set_new (object, "key", elector_json_string (mutant->key));
  json_object_set_new (object, "operator", elector_json_string (mutant->operator_id));
  json_object_set_new (object, "method", elector_json_string (mutant->method));
  json_object_set_new (object, "line", json_integer (mutant->line));
  json_object_set_new (object, "last_line", json_integer (mutant->last_line));
  json_object_set_new (object, "other_lines", other_lines);
  json_object_set_new (object, "original", elector_json_string (mutant->original));
  json_object_set_new (object, "changed", elector_json_string (mutant->changed));
  if (item->verdict == ELECTOR_VERDICT_CAUGHT)
    json_object_set_new (object, "check", item->check > 0 ? json_integer (item->check) : json_null ());
  if (item->reason != NULL)
    json_object_set_new (object, "reason", elector_json_string (item->reason));
  if (item->verdict != ELECTOR_VERDICT_MISSED)
    return object;
  json_object_set_new (object, "nodes", json_integer (item->n_nodes));
  json_object_set_new (object, "faults", elector_json_strings (item->faults));
  json_object_set_new (object, "account", elector_account_to_json (item->account));
  json_object_set_new (object, "run", elector_json_string (path));
  json_object_set_new (object, "run_text", elector_json_string (item->run));
  return object;
}

static json_t *
list_items (const Job *self, ElectorAuditVerdict verdict)
{
  json_t *list = json_array ();

  for (guint i = 0; i < self->audit->items->len; i++)
    if (elector_audit_get_item (self->audit, i)->verdict == verdict)
      json_array_append_new (list, item_to_json (self, i));
  return list;
}

static void
print_json (const Job *self)
{
  const ElectorAudit *audit = self->audit;
  g_autoptr (json_t) root = json_object ();
  json_t *scope = json_array ();

  for (guint i = 0; i < audit->scope->len; i++)
    json_array_append_new (scope, elector_json_string (audit->scope->pdata[i]));
  json_object_set_new (root, "assignment", elector_json_string (self->assignment->id));
  json_object_set_new (root, "reference", elector_json_string (self->assignment->reference_name));
  json_object_set_new (root, "all_mutants", json_integer (audit->mutants->len));
  json_object_set_new (root, "mutants", json_integer (audit->items->len));
  json_object_set_new (root, "caught", json_integer (elector_audit_count (audit, ELECTOR_VERDICT_CAUGHT)));
  json_object_set_new (root, "ungraded", json_integer (elector_audit_count (audit, ELECTOR_VERDICT_UNGRADED)));
  json_object_set_new (root, "note", elector_json_string (audit->note));
  json_object_set_new (root, "missed", list_items (self, ELECTOR_VERDICT_MISSED));
  json_object_set_new (root, "undistinguished", list_items (self, ELECTOR_VERDICT_UNDISTINGUISHED));
  json_object_set_new (root, "unfinished", list_items (self, ELECTOR_VERDICT_UNFINISHED));
  json_object_set_new (root, "undecided", list_items (self, ELECTOR_VERDICT_UNDECIDED));
  json_object_set_new (root, "caught_mutants", list_items (self, ELECTOR_VERDICT_CAUGHT));
  json_object_set_new (root, "scope", scope);
  elector_cli_print_json (root, TRUE);
}

int
elector_cli_audit (const ElectorCliAudit *request, const ElectorAssignment *assignment,
                   const ElectorGraderOptions *options, GError **error)
{
  g_autoptr (ElectorAudit) audit = elector_audit_new (assignment, error);
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  Job self = { request, assignment, options, audit, cancellable };
  gboolean is_saved = FALSE;
  guint n_settled = 0;

  if (audit == NULL || !select_mutants (&self, error))
    return ELECTOR_CLI_USAGE;
  run (&self);
  if (self.error != NULL)
    {
      g_propagate_error (error, self.error);
      return ELECTOR_CLI_USAGE;
    }

  /* The result is printed even if a run cannot be saved. */
  is_saved = save_runs (&self, error);
  if (request->is_json)
    print_json (&self);
  else
    print_text (&self);
  if (!is_saved)
    return ELECTOR_CLI_USAGE;
  if (elector_audit_count (audit, ELECTOR_VERDICT_MISSED) > 0)
    return ELECTOR_CLI_BROKEN;
  n_settled = elector_audit_count (audit, ELECTOR_VERDICT_CAUGHT)
              + elector_audit_count (audit, ELECTOR_VERDICT_UNDISTINGUISHED);
  return n_settled == audit->items->len ? ELECTOR_CLI_OK : ELECTOR_CLI_STOPPED;
}
