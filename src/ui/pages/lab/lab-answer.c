/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lab-answer.h"

#include "base/units.h"
#include "core/judge-text.h"
#include "script/script.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

static guint32
list_unchecked (const ElectorSearch *search)
{
  guint32 unchecked = 0;

  for (guint i = 0; i < ELECTOR_N_MODEL_PROPERTIES; i++)
    unchecked |= (guint32) elector_protocol_knows (search->config.protocol, (ElectorProperty) i) << i;
  return unchecked & ~search->properties;
}

/* Whether the question is "Can it go wrong from here?", and the search answers only a part of it. */
static gboolean
is_partial (const ElectorSearch *search)
{
  return search->start != NULL && list_unchecked (search) != 0;
}

/* Gives a line to each property, marked as in the terminal. What an unfinished search has not found is undecided. */
static void
append_properties (GString *text, const ElectorSearch *search, const ElectorSearchVerdict *verdict)
{
  ElectorVerdict checked = verdict->is_no && !verdict->vacant ? ELECTOR_VERDICT_HOLDS : ELECTOR_VERDICT_WAITING;

  for (guint i = 0; i < 2 * ELECTOR_N_PROPERTIES; i++)
    {
      ElectorProperty property = (ElectorProperty) (i % ELECTOR_N_PROPERTIES);
      g_autofree char *sentence =
        g_strconcat (elector_protocol_describe_property (search->config.protocol, property), ".", NULL);
      /* Translators: %s is a property, as a sentence */
      g_autofree char *note = g_strdup_printf (_("Not checked: %s"), sentence);

      if (i < ELECTOR_N_PROPERTIES && (search->properties >> property & 1) != 0)
        g_string_append_printf (text, "%s %s\n", elector_verdict_get_mark (checked), sentence);
      else if (i >= ELECTOR_N_PROPERTIES && (list_unchecked (search) >> property & 1) != 0)
        g_string_append_printf (text, "%s %s\n", elector_verdict_get_mark (ELECTOR_VERDICT_WAITING), note);
    }
}

/* Gives widget the color of an answer. What was found is wrong if the algorithm promised that it does not happen, and
 * no changed rule gives the promise up. A No for the user's code is not green, because the bounds may hide its bug. */
void
elector_answer_show (GtkWidget *widget, const ElectorSearch *search, const ElectorSearchVerdict *verdict)
{
  gboolean found = verdict->outcome == ELECTOR_OUTCOME_FOUND;
  gboolean wrong = found && elector_search_promises (search, verdict->broken)
                   && elector_config_find_sacrifice (&search->config, verdict->broken) == NULL;

  elector_css_class_set (widget, "error", wrong || verdict->outcome == ELECTOR_OUTCOME_FAILED);
  elector_css_class_set (widget, "warning", found && !wrong);
  elector_css_class_set (widget, "success", verdict->is_no && !verdict->vacant && !is_partial (search)
                                              && !elector_protocol_is_users (search->config.protocol));
}

/* Translated. */
const char *
elector_answer_get_word (const ElectorSearchVerdict *verdict)
{
  if (verdict->outcome == ELECTOR_OUTCOME_FOUND)
    return _("Yes");
  return verdict->is_no ? _("No") : _("Not decided");
}

/* Says how far a search has come. It explores no state while it analyzes the nodes, which can take most of its time. */
char *
elector_answer_format_progress (const ElectorSearchProgress *progress, gboolean is_variant)
{
  g_autofree char *states = elector_format_count (progress->n_states);
  g_autofree char *expected = elector_format_count (progress->n_expected);

  if (progress->n_states <= 1)
    return g_strdup (is_variant ? _("Checking again with one option changed…")
                                : _("Preparing the search: working out what each node can do…"));
  if (is_variant)
    return g_strdup_printf (_("Checking again with one option changed: %s states explored"), states);
  if (progress->n_expected > 0)
    return g_strdup_printf (_("%s of an estimated %s states explored"), states, expected);
  return g_strdup_printf (_("%s states explored"), states);
}

/* "Yes, in 7 steps.", translated. */
char *
elector_answer_format (const ElectorSearch *search, const ElectorSearchVerdict *verdict)
{
  if (verdict->outcome == ELECTOR_OUTCOME_FOUND && verdict->n_moves == 0)
    return g_strdup (_("Yes, from the start."));
  if (verdict->outcome == ELECTOR_OUTCOME_FOUND)
    return g_strdup_printf (ngettext ("Yes, in %u step.", "Yes, in %u steps.", verdict->n_moves), verdict->n_moves);
  if (verdict->outcome == ELECTOR_OUTCOME_FAILED)
    return g_strdup (_("Unknown: the algorithm fails."));
  if (verdict->is_no && is_partial (search))
    return g_strdup (_("No, for the checked properties."));
  return g_strdup (verdict->is_no ? _("No, within these bounds.") : _("Not decided."));
}

/* Explains a counterexample that ends in a state from which no path leads to a leader, or to agreement. */
static char *
explain_stuck (const ElectorSearch *search, const ElectorSearchVerdict *verdict)
{
  gboolean is_agreement = verdict->broken == ELECTOR_PROPERTY_AGREEMENT;
  guint n_terms = elector_search_get_terms_ahead (search);
  g_autofree char *when = verdict->n_moves == 0
                            ? g_strdup (_("The cluster is stuck from the start."))
                            : g_strdup_printf (_("The cluster is stuck after step %u."), verdict->n_moves);
  g_autofree char *terms = elector_search_has_terms (search)
                             ? g_strdup_printf (_("The model checker looked %u terms ahead."), n_terms) : NULL;

  return g_strjoin (" ", when,
                    is_agreement ? _("In whatever order messages arrive and timers expire, the nodes do not agree on a "
                                     "leader by themselves.")
                                 : _("In whatever order messages arrive and timers expire, the majority does not elect "
                                     "a leader by itself."),
                    terms, NULL);
}

/* Explains that a path leads from every state to a leader, or to agreement. */
static char *
explain_never_stuck (const ElectorSearch *search)
{
  const char *claim = (search->properties & ELECTOR_PROPERTY_BIT (AVAILABILITY)) != 0
                        ? _("An election may fail, but the cluster never gets stuck: once the faults stop, a majority "
                            "that is up and connected can still elect a leader.")
                        : _("The nodes may disagree for a while, but they never get stuck: once the faults stop, they "
                            "can still agree on a leader if a majority is up.");
  g_autofree char *terms = NULL;

  if (elector_search_has_terms (search))
    terms = g_strdup_printf (_("This was checked for everything that can happen up to term %u, allowing %u more terms "
                               "for new elections."),
                             elector_search_get_judged_term (search), elector_search_get_terms_ahead (search));
  return g_strjoin (" ", claim, terms, NULL);
}

static char *
explain (const ElectorSearch *search, const ElectorSearchVerdict *verdict)
{
  g_autofree char *states = elector_format_count (verdict->n_states);

  if (verdict->outcome == ELECTOR_OUTCOME_FOUND && verdict->how == ELECTOR_BREAK_NO_WAY)
    return explain_stuck (search, verdict);
  if (verdict->outcome == ELECTOR_OUTCOME_FOUND && verdict->how == ELECTOR_BREAK_HELD_UP)
    return g_strdup (_("The other nodes keep one node from becoming a candidate for longer than the longest timeout. "
                       "That delays an election, but need not prevent it."));
  if (verdict->outcome == ELECTOR_OUTCOME_FOUND)
    return g_strdup ("");
  if (verdict->misreads_log)
    return g_strdup (elector_script_describe_misread_log ());
  if (!verdict->is_no && verdict->n_states == 0)
    return g_strdup (_("The search stopped while it was still being prepared."));
  if (!verdict->is_no)
    return g_strdup_printf (_("The search did not finish. It found no example in %s states, with runs of up to %u "
                              "steps, but there may be one that it did not reach."), states, verdict->depth);
  if (verdict->lacks_commit)
    return g_strdup_printf (_("That means little, though: no entry is committed in any of the %s states."), states);
  if (verdict->vacant)
    return g_strdup_printf (_("That means little, though: no node is the leader in any of the %s states."), states);
  if (verdict->n_states == 1)
    return g_strdup (_("No node does this, whatever it receives and in whatever order."));
  if (elector_search_looks_ahead (search) && __builtin_popcount (search->properties) == 1)
    return explain_never_stuck (search);
  if (elector_search_looks_ahead (search) && elector_search_has_terms (search))
    return g_strdup_printf (_("Nothing goes wrong in any of the %s states within the bounds. That the cluster never "
                              "gets stuck was checked up to term %u."), states, elector_search_get_judged_term (search));
  if (verdict->outcome == ELECTOR_OUTCOME_NO_ROOM)
    return g_strdup_printf (_("It happens in none of the %s states within the bounds. Runs with more messages in "
                              "flight were not searched."), states);
  return g_strdup_printf (_("It happens in none of the %s states within the bounds. Runs with more nodes or more "
                            "faults were not searched."), states);
}

/* Says what the answer means. Empty where the counterexample says it all. Translated. */
char *
elector_answer_explain (const ElectorSearch *search, const ElectorSearchVerdict *verdict)
{
  g_autofree char *meaning = explain (search, verdict);
  GString *text = g_string_new (meaning);

  if (verdict->outcome != ELECTOR_OUTCOME_FOUND && search->start != NULL)
    append_properties (g_string_append (text, "\n\n"), search, verdict);
  return g_strchomp (g_string_free (text, FALSE));
}

/* Says in a few words how the start or the bounds of a search differ from those of the one that it is compared with,
 * as in "No, with 0 crashes". Returns NULL if they are the same. Translated. */
char *
elector_answer_format_difference (const ElectorSearch *search, const ElectorSearch *usual)
{
  if (search->config.given != usual->config.given)
    return g_strdup (C_("qualifies an answer", "from given logs"));
  if (search->max_term != usual->max_term || search->max_timeouts != usual->max_timeouts
      || search->max_pending != usual->max_pending || search->bounded != usual->bounded
      || (search->max_writes != usual->max_writes && search->max_crashes != usual->max_crashes))
    return g_strdup (C_("qualifies an answer", "with smaller bounds"));
  if (search->max_writes != usual->max_writes)
    return g_strdup_printf (ngettext ("with %u write", "with %u writes", search->max_writes), search->max_writes);
  if (search->max_crashes != usual->max_crashes)
    return g_strdup_printf (ngettext ("with %u crash", "with %u crashes", search->max_crashes), search->max_crashes);
  return NULL;
}

/* A text that wraps. */
GtkWidget *
elector_answer_make_label (const char *text, const char *css_class)
{
  GtkWidget *label = elector_label_new (text, css_class);

  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD);
  gtk_label_set_yalign (GTK_LABEL (label), 0);
  gtk_label_set_width_chars (GTK_LABEL (label), 14);
  return label;
}
