/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The report of Find Bugs: its findings, its verdict and its notes. */

#include "search/conditions-private.h"

#include "script/script.h"

#include <glib/gi18n-lib.h>

static void
append (GString *text, const char *separator, const char *more)
{
  if (more != NULL && *more != '\0')
    g_string_append_printf (text, "%s%s", text->len > 0 ? separator : "", more);
}

/* --- Reports --- */

static void
clear_finding (gpointer data)
{
  ElectorBugFinding *self = data;

  g_free (self->headline);
  g_free (self->text);
  g_free (self->remark);
  g_free (self->failure.reason);
  g_object_unref (self->failure.scenario);
  g_clear_pointer (&self->account, elector_account_unref);
}

static void
release_finding (gpointer finding)
{
  g_atomic_rc_box_release_full (finding, clear_finding);
}

ElectorBugReport *
elector_bug_report_new (void)
{
  ElectorBugReport *self = g_new0 (ElectorBugReport, 1);

  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    {
      self->rows[i].id = elector_bug_condition_get (i)->id;
      self->rows[i].name = _ (elector_bug_condition_get (i)->name);
      self->rows[i].is_required = TRUE;
    }
  self->findings = g_ptr_array_new_with_free_func (release_finding);
  return self;
}

ElectorBugReport *
elector_bug_report_copy (const ElectorBugReport *other)
{
  ElectorBugReport *self = elector_bug_report_new ();

  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    {
      self->rows[i] = other->rows[i];
      self->rows[i].work = g_strdup (other->rows[i].work);
    }
  for (guint i = 0; i < other->findings->len; i++)
    g_ptr_array_add (self->findings, g_atomic_rc_box_acquire (other->findings->pdata[i]));
  self->advice = g_strdup (other->advice);
  self->is_misnamed = other->is_misnamed;
  self->is_unfinished = other->is_unfinished;
  self->notes = g_strdup (other->notes);
  self->unchecked = g_strdup (other->unchecked);
  return self;
}

void
elector_bug_report_free (ElectorBugReport *self)
{
  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    g_free (self->rows[i].work);
  g_ptr_array_unref (self->findings);
  g_free (self->advice);
  g_free (self->notes);
  g_free (self->unchecked);
  g_free (self);
}

/* --- Findings --- */

/* The findings that are no criteria of "run", by their number after ELECTOR_CRITERION_CUSTOM. */
static const struct
{
  const char *kind;
  const char *clause;
} warnings[] = {
  { "endless-messages", N_ ("the messages of an election never end") },
  { "old-leader", N_ ("the old leader stays beside the new one, and no term tells them apart") },
  { "cut-link", NULL },
  { "leader-changes", N_ ("the leader changes now and then") },
};

static gboolean
has_split_brain (const ElectorBugFinding *self, ElectorBugEnding ending)
{
  return self->failure.criterion == ELECTOR_CRITERION_NO_MINORITY_LEADER && ending.n_leaders > 1;
}

static char *
format_headline (const ElectorBugFinding *self, ElectorBugEnding ending)
{
  guint criterion = self->failure.criterion;
  g_auto (GStrv) parts = g_strsplit (_ (elector_bug_condition_get (self->condition)->finding), "%s", 2);
  const char *clause = NULL;

  if (criterion == ELECTOR_CRITERION_CUT_LINK)
    return g_strdup (_ ("After one link is cut, two nodes keep leading."));
  if (self->offers_partitions)
    return g_strdup (self->status == ELECTOR_BUGS_VIOLATED
                         ? _ ("Its declaration seems wrong, because the program needs a majority.")
                         : _ ("The program seems to need a majority, but does not declare that."));
  if (criterion == ELECTOR_PROPERTY_AGREEMENT && ending.is_minority && self->status != ELECTOR_BUGS_VIOLATED)
    return g_strdup (_ ("Without a majority, the survivors have no leader."));
  if (has_split_brain (self, ending))
    clause = _ ("both sides elect a leader");
  else if (criterion >= ELECTOR_CRITERION_CUSTOM)
    clause = _ (warnings[criterion - ELECTOR_CRITERION_CUSTOM].clause);
  else
    clause = elector_criterion_describe_violation (criterion);
  return g_strjoinv (clause, parts);
}

static const char *
find_kind (const ElectorBugFinding *self)
{
  guint criterion = self->failure.criterion;

  if (criterion >= ELECTOR_CRITERION_CUSTOM)
    return warnings[criterion - ELECTOR_CRITERION_CUSTOM].kind;
  if (self->search == ELECTOR_BUG_SEARCH_WARNINGS && criterion == ELECTOR_PROPERTY_SINGLE_LEADER)
    return "two-leaders";
  if (self->search == ELECTOR_BUG_SEARCH_MINORITY && criterion == ELECTOR_PROPERTY_AGREEMENT)
    return "no-majority";
  return elector_criterion_to_id (criterion);
}

/* Says what a correct program does differently, or returns NULL. */
static const char *
get_remedy (const ElectorBugFinding *self)
{
  switch (self->failure.criterion)
    {
    case ELECTOR_CRITERION_NO_MINORITY_LEADER:
      return self->status == ELECTOR_BUGS_UNCLAIMED
                 ? _ ("To tolerate partitions, declare \"partitions\", and let a node lead only with the support of "
                      "more than half of all nodes.")
                 : _ ("To tolerate partitions, a node may lead only with the support of more than half of all nodes.");
    case ELECTOR_CRITERION_MAJORITY_AGREEMENT:
      return _ ("To tolerate partitions, a majority must replace a leader that it cannot reach.");
    case ELECTOR_CRITERION_OLD_LEADER:
      return _ ("Let a leader step down when it no longer hears from a majority. Or number the elections, and report "
                "that number as the term, so that others can reject the old leader.");
    case ELECTOR_CRITERION_CUT_LINK:
      return _ ("A node that still reaches both leaders can count toward the majority of each. To prevent that, number "
                "the elections as terms, and let each node vote only once in a term.");
    default:
      return NULL;
    }
}

/* Whether only the attribute "votes" makes Elector require one leader per term. */
static gboolean
is_guessed_from_votes (const ElectorBugFinding *self, const ElectorProtocol *program)
{
  return self->failure.criterion == ELECTOR_PROPERTY_TERM_LEADER
         && (program->fields & (1U << ELECTOR_FIELD_VOTE | 1U << ELECTOR_FIELD_LOG_LENGTH)) == 0;
}

/* Says what a declaration would change about a finding, or returns NULL. */
static char *
format_declaration_advice (const ElectorBugFinding *self, const ElectorProtocol *program)
{
  /* Translators: where a program declares its tolerance, as in “Set … to "crashes"” */
  const char *place = program->source != NULL ? "TOLERATES" : _ ("“tolerates” in the hello reply");
  guint criterion = self->failure.criterion;

  /* Translators: here and below, the words in straight quotes stay as they are */
  if (self->offers_partitions && program->tolerance == ELECTOR_TOLERANCE_CRASHES)
    return g_strdup_printf (_ ("Nothing else was found under crashes. \"crashes\" requires that even a single survivor "
                               "leads. If the program needs a majority on purpose, keep that, and set %s to "
                               "\"partitions\"."),
                            place);
  if (program->tolerance != ELECTOR_TOLERANCE_UNDECLARED || self->search == ELECTOR_BUG_SEARCH_WARNINGS)
    return NULL;
  if (self->offers_partitions)
    return g_strdup_printf (_ ("That is correct for a program that needs a majority. To say so, set %s to "
                               "\"partitions\". If any survivor must lead, set it to \"crashes\"."),
                            place);
  if (self->search == ELECTOR_BUG_SEARCH_MINORITY)
    return g_strdup_printf (_ ("This becomes a failure once you set %s to \"crashes\"."), place);
  if (criterion == ELECTOR_CRITERION_STEADY_LEADER)
    return g_strdup_printf (_ ("This becomes a failure once you set %s to \"nothing\", \"crashes\" or \"partitions\"."),
                            place);
  if (self->search == ELECTOR_BUG_SEARCH_LEADERS && self->status == ELECTOR_BUGS_WARNING)
    return g_strdup_printf (_ ("Set %s to \"partitions\" if the program is meant to tolerate them, and otherwise to "
                               "\"crashes\" or \"nothing\"."),
                            place);
  if (is_guessed_from_votes (self, program))
    return g_strdup_printf (_ ("Elector requires one leader per term because the program counts votes. Set %s to say "
                               "which faults the program tolerates."),
                            place);
  if (self->status == ELECTOR_BUGS_VIOLATED && self->condition > 0
      && (criterion == ELECTOR_PROPERTY_AGREEMENT || criterion == ELECTOR_PROPERTY_AVAILABILITY
          || criterion == ELECTOR_PROPERTY_LINEARIZABLE))
    return g_strdup_printf (_ ("If the program is not meant to survive these faults, set %s to say which faults it "
                               "tolerates."),
                            place);
  return NULL;
}

static char *
format_remark (const ElectorBugFinding *self, ElectorBugEnding ending, const char *endless)
{
  const ElectorProtocol *program = elector_scenario_get_config (self->failure.scenario)->protocol;
  const ElectorProtocol *base = elector_script_get_base (program->script);
  g_autofree char *advice = format_declaration_advice (self, program);
  GString *text = NULL;

  if (self->status == ELECTOR_BUGS_SHARED)
    return g_strdup_printf (_ ("The built-in algorithm %s does the same."), _ (base->name));
  if (self->failure.criterion == ELECTOR_CRITERION_CUSTOM)
    return g_strdup_printf (program->source != NULL
                                ? _ ("If it is meant to go on, like a heartbeat, declare it: ROUTINE = \"%s\",")
                                : _ ("If it is meant to go on, like a heartbeat, list %s in “routine_messages”."),
                            endless);
  text = g_string_new (has_split_brain (self, ending) ? _ ("This is split brain.") : NULL);
  if (self->status == ELECTOR_BUGS_UNCLAIMED)
    append (text, " ", _ ("That is no failure, because the program does not claim to tolerate these faults."));
  else if (self->status == ELECTOR_BUGS_PARTIAL)
    append (text, " ", _ ("That is not counted as a failure."));
  else if (self->search == ELECTOR_BUG_SEARCH_WARNINGS && self->failure.criterion == ELECTOR_PROPERTY_SINGLE_LEADER)
    append (text, " ", _ ("That is a bug unless your design allows several leaders for a while."));
  else if (self->account != NULL && self->search == ELECTOR_BUG_SEARCH_GUARANTEES)
    append (text, " ", self->account->breach);
  append (text, " ", base == NULL ? get_remedy (self) : NULL);
  if (program->source != NULL && (program->fields >> ELECTOR_FIELD_TERM & 1) == 0
      && (self->failure.criterion == ELECTOR_CRITERION_OLD_LEADER
          || self->failure.criterion == ELECTOR_CRITERION_CUT_LINK))
    append (text, " ", _ ("Elector reads the term from self.disk.term."));
  append (text, " ", advice);
  return g_string_free (text, text->len == 0);
}

void
elector_bug_finding_describe (ElectorBugFinding *self, ElectorBugEnding ending, const char *endless)
{
  self->kind = find_kind (self);
  self->headline = format_headline (self, ending);
  self->text = elector_failure_format_reason (self->failure.reason,
                                              elector_scenario_get_config (self->failure.scenario)->n_nodes);
  self->remark = format_remark (self, ending, endless);
}

/* --- The verdict --- */

const ElectorBugFinding *
elector_bug_report_find_worst (const ElectorBugReport *self)
{
  const ElectorBugFinding *worst = NULL;

  for (guint i = 0; i < self->findings->len; i++)
    {
      const ElectorBugFinding *finding = self->findings->pdata[i];

      if (worst == NULL || finding->status > worst->status
          || (finding->status == worst->status && finding->failure.criterion == ELECTOR_CRITERION_NO_MINORITY_LEADER
              && worst->search == ELECTOR_BUG_SEARCH_MINORITY))
        worst = finding;
    }
  return worst;
}

/* A failure needs nothing else. Any other finding follows what has passed, so that the reader learns of both. A
 * condition has passed only if all milder ones have. */
char *
elector_bug_report_format_verdict (const ElectorBugReport *self)
{
  const ElectorBugFinding *worst = elector_bug_report_find_worst (self);
  ElectorBugStatus status = worst != NULL ? worst->status : ELECTOR_BUGS_NOTHING_FOUND;
  gboolean is_open = FALSE;
  gboolean is_undecided = FALSE;
  const char *passed = NULL;
  guint n_passed = 0;

  while (n_passed < ELECTOR_BUG_ROWS && self->rows[n_passed].status >= ELECTOR_BUGS_NOTHING_FOUND
         && self->rows[n_passed].status <= ELECTOR_BUGS_SHARED)
    passed = _ (elector_bug_condition_get (n_passed++)->passed);
  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    {
      is_undecided |= self->rows[i].is_required && self->rows[i].status == ELECTOR_BUGS_UNDECIDED;
      is_open |= self->rows[i].is_required && self->rows[i].status <= ELECTOR_BUGS_RUNNING;
    }
  if (status == ELECTOR_BUGS_VIOLATED)
    return g_strjoin (" ", _ ("The program fails."), worst->headline, NULL);
  if (self->is_misnamed && !self->is_unfinished)
    return g_strdup (_ ("Undecided, because an attribute has another name than Elector reads."));
  if (status == ELECTOR_BUGS_WARNING)
    return g_strjoin (" ", passed != NULL ? passed : _ ("There is a warning."), worst->headline, NULL);
  if (is_open || is_undecided)
    return g_strdup (self->is_unfinished ? _ ("Nothing found yet.") : _ ("Undecided."));
  if (status == ELECTOR_BUGS_SHARED)
    return g_strdup (_ ("Nothing new found. That is not a proof."));
  if (status == ELECTOR_BUGS_PARTIAL)
    return g_strjoin (" ", _ ("No failure found, but there is a note."), worst->headline, NULL);
  return g_strjoin (" ", passed != NULL ? passed : _ ("No failure found."),
                    worst != NULL ? worst->headline : _ ("That is not a proof."), NULL);
}

/* --- Notes --- */

const char *
elector_plan_describe_single_leader (const ElectorPlan *self, gboolean has_warned)
{
  gboolean has_splits = self->config.protocol->tolerance != ELECTOR_TOLERANCE_UNLIMITED;

  if (((self->invariants | self->monitored) & ELECTOR_PROPERTY_BIT (SINGLE_LEADER)) != 0
      || self->config.protocol->is_leaderless)
    return "";
  if (!has_warned && (self->invariants & ELECTOR_PROPERTY_BIT (TERM_LEADER)) != 0)
    return _ ("Not checked: two leaders at once in different terms (single-leader).");
  if (has_warned && has_splits)
    return _ ("Two leaders at once (single-leader) are looked for only without faults, after one crash of the leader, "
              "and in a lasting partition.");
  return has_warned ? _ ("Two leaders at once (single-leader) are looked for only without faults, and after one crash "
                         "of the leader.")
                    : _ ("Not checked: two leaders at once (single-leader).");
}

void
elector_bug_report_describe (ElectorBugReport *self, const ElectorPlan *plan, ElectorBugCoverage coverage)
{
  const ElectorProtocol *program = plan->config.protocol;
  guint32 unchecked = elector_plan_list_unchecked (plan);
  g_autofree char *criteria = elector_criteria_format (elector_plan_get_criteria (plan) & ~unchecked);
  g_autofree char *untested = elector_criteria_format (coverage.untested & ~unchecked);
  g_autofree char *unreported = elector_protocol_format_unchecked (program, unchecked);
  GString *notes = g_string_new (NULL);
  GString *gaps = g_string_new (NULL);

  g_string_printf (notes, _ ("Required, with %u to %u nodes: %s."), plan->min_nodes, plan->max_nodes, criteria);
  if (elector_script_get_base (program->script) != NULL)
    append (notes, "\n", _ ("Only what the algorithm in BASED_ON guarantees is required, under its assumptions."));
  if (elector_plan_list_unconditional (plan) != 0
      && !elector_tolerance_covers (plan->tolerance, ELECTOR_TOLERANCE_PARTITIONS))
    append (notes, "\n", _ ("The program reports a vote or a log, so their safety is required under all faults."));
  append (notes, "\n", _ ("The runs have the program’s own constants and the default latency, not those of Setup."));
  append (notes, "\n", _ ("A search that finds nothing is not a proof."));
  if ((program->fields >> ELECTOR_FIELD_TERM & 1) != 0 && coverage.has_warned)
    append (gaps, "\n", _ ("The term did not change in an election or a failover, so it counts as none."));
  append (gaps, "\n", elector_plan_describe_single_leader (plan, coverage.has_warned));
  append (gaps, "\n", unreported);
  if ((plan->monitored & ELECTOR_PROPERTY_BIT (STABILITY)) == 0 && !program->is_leaderless)
    append (gaps, "\n", _ ("Not checked: whether the leader keeps changing while a link is cut."));
  if (!program->is_leaderless)
    append (gaps, "\n", _ ("Not checked: which node wins, and how many messages that takes."));
  if (program->has_reads)
    append (gaps, "\n", _ ("Not checked: whether every read is answered."));
  if (coverage.has_hidden_write)
    append (gaps, "\n", elector_script_describe_hidden_write ());
  if (*untested != '\0')
    g_string_append_printf (g_string_append_c (gaps, '\n'),
                            _ ("Not tested, because no run came to a point where it could violate them: %s."),
                            untested);
  self->notes = g_string_free (notes, FALSE);
  self->unchecked = g_string_free (gaps, FALSE);
}
