/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/rerun-private.h"

#include "base/units.h"
#include "run/scenario-program.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The guided pace looks this far past the cursor, so a scout does too, unless that takes more events than this. */
#define LOOKAHEAD (12 * ELECTOR_SEC)
#define LOOKAHEAD_EVENTS 20000

/* The events that a scout allows for each simulated second and pair of nodes, and at least in all. */
#define EVENTS_PER_SECOND 200
#define EVENTS_MIN 100000

/* --- Copying the inputs --- */

static void
clear_branch (gpointer data)
{
  g_free (((ElectorRerunBranch *) data)->name);
}

static void
clear_rerun (gpointer data)
{
  ElectorRerun *self = data;

  g_object_unref (self->scenario);
  g_array_unref (self->interventions);
  g_array_unref (self->branches);
}

static ElectorRerun *
create (ElectorScenario *scenario)
{
  ElectorRerun *self = g_atomic_rc_box_new0 (ElectorRerun);

  self->scenario = g_object_ref (scenario);
  self->interventions = g_array_new (FALSE, FALSE, sizeof (ElectorRerunIntervention));
  self->branches = g_array_new (FALSE, FALSE, sizeof (ElectorRerunBranch));
  g_array_set_clear_func (self->branches, clear_branch);
  return self;
}

/* Adds the interventions up to last that are not among indices yet, and returns the index of last. */
static guint
add_interventions (ElectorRerun *self, ElectorIntervention *last, GHashTable *indices)
{
  g_autoptr (GPtrArray) list = elector_intervention_list (last);
  guint index = ELECTOR_RERUN_NONE;

  for (guint i = 0; i < list->len; i++)
    {
      const ElectorIntervention *original = list->pdata[i];
      ElectorRerunIntervention copy = { { original->fault, original->leader }, original->n_events, index };
      gpointer known;

      if (g_hash_table_lookup_extended (indices, original, NULL, &known))
        {
          index = GPOINTER_TO_UINT (known);
          continue;
        }
      index = self->interventions->len;
      g_array_append_val (self->interventions, copy);
      g_hash_table_insert (indices, (gpointer) original, GUINT_TO_POINTER (index));
    }
  return index;
}

/* Simulating a recording's scenario does not reproduce it, so the new run gets neither its title nor its end. */
static ElectorScenario *
dup_scenario (ElectorRun *run)
{
  ElectorScenarioParts parts;

  if (!elector_run_is_recorded (run))
    return g_object_ref (elector_run_get_scenario (run));
  elector_scenario_parts_copy (&parts, elector_run_get_scenario (run));
  g_clear_pointer (&parts.title, g_free);
  g_clear_pointer (&parts.description, g_free);
  parts.until = ELECTOR_NEVER;
  return elector_scenario_new (&parts);
}

/* With keeps_texts, a change leaves the title and the description alone. */
ElectorRerun *
elector_rerun_new (ElectorBranches *branches, gboolean keeps_texts)
{
  ElectorBranch *current = elector_branches_get_current (branches);
  g_autoptr (ElectorScenario) scenario = dup_scenario (elector_branch_get_run (current));
  ElectorRerun *self = create (scenario);
  g_autoptr (GHashTable) indices = g_hash_table_new (NULL, NULL);

  self->keeps_texts = keeps_texts;
  g_object_get (branches, "forked", &self->forked, NULL);
  for (guint i = 0; i < elector_branches_get_n (branches); i++)
    {
      ElectorBranch *branch = elector_branches_get (branches, i);
      ElectorBranch *parent = elector_branch_get_parent (branch);
      ElectorIntervention *last = elector_branch_get_last (branch);
      ElectorRerunBranch copy = {
        g_strdup (elector_branch_get_name (branch)),
        add_interventions (self, last, indices),
        elector_intervention_count (elector_intervention_find_before (last, elector_branch_get_cursor (branch))),
        parent != NULL ? elector_intervention_count_shared (last, elector_branch_get_last (parent)) : 0,
        elector_branch_get_time (branch),
      };

      g_array_append_val (self->branches, copy);
      if (branch == current)
        self->current = i;
    }
  return self;
}

/* The inputs of a run without interventions. */
ElectorRerun *
elector_rerun_new_for_scenario (ElectorScenario *scenario)
{
  ElectorRerun *self = create (scenario);
  ElectorRerunBranch branch = { g_strdup (_ ("Original")), ELECTOR_RERUN_NONE, 0 };

  g_array_append_val (self->branches, branch);
  return self;
}

ElectorRerun *
elector_rerun_ref (ElectorRerun *self)
{
  return g_atomic_rc_box_acquire (self);
}

void
elector_rerun_unref (ElectorRerun *self)
{
  g_atomic_rc_box_release_full (self, clear_rerun);
}

ElectorScenario *
elector_rerun_get_scenario (ElectorRerun *self)
{
  return self->scenario;
}

/* Replaces the scenario by the one from which it was made for other code. No other thread may use self yet. */
void
elector_rerun_restore_scenario (ElectorRerun *self, ElectorScenario *scenario)
{
  g_assert (elector_scenario_get_config (scenario)->n_nodes == elector_scenario_get_config (self->scenario)->n_nodes);
  g_set_object (&self->scenario, scenario);
}

/* --- What every change shares --- */

/* Adds "(changed)" to a name, but only once. */
char *
elector_rerun_format_changed (const char *name)
{
  /* Translators: follows the title of a scenario whose settings or code the user has changed */
  const char *mark = _ ("(changed)");

  return g_str_has_suffix (name, mark) ? g_strdup (name) : g_strjoin (" ", name, mark, NULL);
}

/* The description and the point may no longer be true. The title stays, because it explains the scenario's faults. */
void
elector_rerun_mark_changed (ElectorRerun *self, ElectorScenarioParts *parts)
{
  g_autofree char *title = NULL;

  elector_scenario_parts_drop_point (parts);
  g_clear_pointer (&parts->description, g_free);
  if (self->keeps_texts)
    {
      parts->description = g_strdup (elector_scenario_get_description (self->scenario));
      return;
    }
  title = g_steal_pointer (&parts->title);
  if (title != NULL && *title != '\0')
    parts->title = elector_rerun_format_changed (_ (title));
}

/* Returns the sentence for the user's actions and the scenario's faults that a change has left out, or NULL for none.
 */
char *
elector_rerun_format_unfit (guint n_actions, guint n_planned)
{
  guint n = n_actions + n_planned;

  if (n == 0)
    return NULL;
  if (n_planned > 0)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u fault no longer fits, and was left out",
                                         "%u faults no longer fit, and were left out", n),
                            n);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u action no longer fits, and was left out",
                                       "%u actions no longer fit, and were left out", n),
                          n);
}

/* branches are the replayed ones, in the order of the inputs. */
ElectorBranches *
elector_rerun_make_tree (ElectorRerun *self, GPtrArray *branches)
{
  return elector_branches_new_from_snapshot (
      &(ElectorSnapshot) { branches, branches->pdata[self->current], self->forked });
}

/* --- Applying them to another algorithm --- */

ElectorScenario *
elector_rerun_make_scenario (ElectorRerun *self, const ElectorProtocol *protocol, guint32 rules)
{
  const ElectorProtocol *before = elector_scenario_get_config (self->scenario)->protocol;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, self->scenario);
  elector_scenario_parts_adopt_protocol (&parts, protocol);
  parts.config.rules = rules;
  if (protocol != before)
    elector_rerun_mark_changed (self, &parts);
  return elector_scenario_new (&parts);
}

/* Returns the new interventions by index. */
static GPtrArray *
make_interventions (ElectorRerun *self)
{
  GPtrArray *made = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_intervention_unref);

  for (guint i = 0; i < self->interventions->len; i++)
    {
      const ElectorRerunIntervention *input = &g_array_index (self->interventions, ElectorRerunIntervention, i);
      ElectorIntervention *before = input->before != ELECTOR_RERUN_NONE ? made->pdata[input->before] : NULL;

      g_ptr_array_add (made, elector_intervention_new (before, &input->action.fault, input->n_events));
    }
  return made;
}

static ElectorRun *
make_run (const ElectorRerunBranch *branch, ElectorScenario *scenario, GPtrArray *interventions)
{
  return elector_run_new_planned (scenario,
                                  branch->last != ELECTOR_RERUN_NONE ? interventions->pdata[branch->last] : NULL);
}

/* Returns a branch's run without any change. Nothing has been simulated yet. */
ElectorRun *
elector_rerun_make_original (ElectorRerun *self, const ElectorRerunBranch *branch)
{
  g_autoptr (GPtrArray) interventions = make_interventions (self);

  return make_run (branch, self->scenario, interventions);
}

/* All branches, with their cursors at the same times. Nothing has been simulated yet. */
ElectorBranches *
elector_rerun_make_branches (ElectorRerun *self, const ElectorProtocol *protocol, guint32 rules)
{
  g_autoptr (ElectorScenario) scenario = elector_rerun_make_scenario (self, protocol, rules);
  g_autoptr (GPtrArray) interventions = make_interventions (self);
  g_autoptr (GPtrArray) branches = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < self->branches->len; i++)
    {
      const ElectorRerunBranch *input = &g_array_index (self->branches, ElectorRerunBranch, i);
      g_autoptr (ElectorRun) run = make_run (input, scenario, interventions);
      ElectorBranch *branch = elector_branch_new (input->name, run);

      elector_branch_set_cursor (branch, (ElectorPlace) { input->time, ELECTOR_ALL_EVENTS }, ELECTOR_POSITION_UNKNOWN);
      g_ptr_array_add (branches, branch);
    }
  return elector_rerun_make_tree (self, branches);
}

/* --- Scouting --- */

static gboolean
refuse_run (ElectorRun *run, gboolean stands_still, GError **error)
{
  g_autofree char *time = elector_format_seconds (elector_run_get_time (run));

  if (stands_still)
    g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED,
                 _ ("Time stands still at %s, because events follow each other without any delay. Does a timer restart "
                    "itself after 0 seconds?"),
                 time);
  else
    g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED,
                 _ ("The nodes flood the network by %s. Does every message cause several more?"), time);
  return FALSE;
}

static gboolean
scout (ElectorRun *run, ElectorTime time, GCancellable *cancellable, GError **error)
{
  guint64 n_nodes = elector_scenario_get_config (elector_run_get_scenario (run))->n_nodes, pairs = n_nodes * n_nodes;
  guint64 limit = EVENTS_MIN + EVENTS_PER_SECOND * pairs * (guint64) (time / ELECTOR_SEC);
  guint64 instant_limit = 2000 + 20 * pairs, n_before = 0, n_after = 0, n_instant = 0;
  ElectorTime last = -1;

  while (elector_run_step (run, time + LOOKAHEAD))
    {
      ElectorTime now = elector_run_get_time (run);

      if (g_cancellable_set_error_if_cancelled (cancellable, error))
        return FALSE;
      n_instant = now == last ? n_instant + 1 : 0;
      last = now;
      if (n_instant > instant_limit || (now <= time && ++n_before > limit))
        return refuse_run (run, n_instant > instant_limit, error);
      if (now > time && ++n_after > LOOKAHEAD_EVENTS && n_instant == 0)
        return TRUE;
    }
  if (elector_run_get_error (run) != NULL)
    {
      g_propagate_error (error, g_error_copy (elector_run_get_error (run)));
      return FALSE;
    }
  elector_run_advance (run, time + LOOKAHEAD);
  return TRUE;
}

/* Simulates the current branch some way past time, and returns that run. This fills a script's cache, and finds the
 * programs that would block the window: those that hang, exit, are impure, or produce events without end. */
ElectorRun *
elector_rerun_scout (ElectorRerun *self, const ElectorProtocol *protocol, guint32 rules, ElectorTime time,
                     GCancellable *cancellable, GError **error)
{
  g_autoptr (ElectorScenario) scenario = elector_rerun_make_scenario (self, protocol, rules);
  g_autoptr (GPtrArray) interventions = make_interventions (self);
  g_autoptr (ElectorRun) run =
      make_run (&g_array_index (self->branches, ElectorRerunBranch, self->current), scenario, interventions);

  return scout (run, time, cancellable, error) ? g_steal_pointer (&run) : NULL;
}

/* --- Comparing --- */

typedef struct
{
  ElectorTrace *trace;
  guint position;
  ElectorNodeId *leaders; /* by node */
  GString *deeds;         /* the messages and errors of one instant */
} Reader;

static ElectorTime
peek_time (const Reader *self)
{
  return self->position < elector_trace_get_length (self->trace)
             ? elector_trace_get_record (self->trace, self->position)->time
             : ELECTOR_NEVER;
}

static void
read_instant (Reader *self, ElectorTime time)
{
  const ElectorProtocol *protocol = elector_trace_get_config (self->trace)->protocol;

  g_string_truncate (self->deeds, 0);
  while (peek_time (self) == time)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, self->position++);

      if (record->kind == ELECTOR_RECORD_SEND)
        g_string_append_printf (self->deeds, "%u>%u %s;", record->node, record->peer,
                                protocol->messages.ids[record->detail]);
      else if (record->kind == ELECTOR_RECORD_ERROR)
        g_string_append_printf (self->deeds, "%u!;", record->node);
      else if (record->kind == ELECTOR_RECORD_LEADER)
        self->leaders[record->node] = record->peer;
      else if (record->kind == ELECTOR_RECORD_CRASH)
        self->leaders[record->node] = ELECTOR_NO_NODE;
    }
}

/* The first time at which two runs of the same nodes differ in the messages that are sent, in whom the nodes follow,
 * or in an error. ELECTOR_NEVER if they agree as far as both go, or if one has forgotten its beginning. */
ElectorTime
elector_rerun_find_difference (ElectorTrace *one, ElectorTrace *other)
{
  gsize size = (elector_trace_get_config (one)->n_nodes + 1) * sizeof (ElectorNodeId);
  ElectorTime end = MIN (elector_trace_get_end (one)->time, elector_trace_get_end (other)->time), time;
  g_autofree ElectorNodeId *leaders = g_malloc0 (size), *other_leaders = g_malloc0 (size);
  g_autoptr (GString) deeds = g_string_new (NULL), other_deeds = g_string_new (NULL);
  Reader first = { one, 0, leaders, deeds }, second = { other, 0, other_leaders, other_deeds };

  if (elector_trace_get_first (one) > 0 || elector_trace_get_first (other) > 0)
    return ELECTOR_NEVER;
  while ((time = MIN (peek_time (&first), peek_time (&second))) < end)
    {
      read_instant (&first, time);
      read_instant (&second, time);
      if (g_ascii_strcasecmp (deeds->str, other_deeds->str) != 0 || memcmp (leaders, other_leaders, size) != 0)
        return time;
    }
  return ELECTOR_NEVER;
}
