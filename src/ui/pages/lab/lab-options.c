/* SPDX-License-Identifier: GPL-3.0-or-later */

/* "What does each option change?": the answers that change, by option, and behind them the table of all answers. */

#include "base/text-template.h"
#include "base/units.h"
#include "lab-answer.h"
#include "lab-table.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

#define RULE_CHARS 24
#define QUESTION_CHARS 10
#define BOUNDS_CHARS 11

/* --- All answers --- */

static GtkWidget *
make_cell_label (const char *text, int chars, const char *css_class)
{
  GtkWidget *label = elector_answer_make_label (text, css_class);

  gtk_label_set_yalign (GTK_LABEL (label), 0.5);
  gtk_label_set_width_chars (GTK_LABEL (label), chars);
  gtk_label_set_max_width_chars (GTK_LABEL (label), chars);
  return label;
}

/* tells: the option changes the answer. */
static char *
format_cell (const ElectorSearchVerdict *verdict, gboolean tells)
{
  const char *word = elector_answer_get_word (verdict);

  if (!verdict->is_no && verdict->outcome != ELECTOR_OUTCOME_FOUND && verdict->outcome != ELECTOR_OUTCOME_NONE)
    return g_strdup_printf (_ ("Not decided\nat depth %u"), verdict->depth);
  if (!tells)
    return g_strdup (word);
  /* Translators: an answer that is worse, or better, because of a changed rule */
  return g_strdup_printf (verdict->outcome == ELECTOR_OUTCOME_FOUND ? _ ("Worse: %s") : _ ("Better: %s"), word);
}

/* Says what qualifies the answer in a cell, or returns NULL. */
static char *
format_cell_note (const ElectorQuestion *question, const ElectorSearch *search, const ElectorSearchVerdict *verdict)
{
  ElectorSearch column;

  if (verdict->vacant)
    return g_strdup (verdict->lacks_commit ? C_ ("qualifies an answer", "but nothing is committed")
                                           : C_ ("qualifies an answer", "but no node ever leads"));
  elector_question_init_search (question, search->config.protocol, ELECTOR_RULE_NONE, &column);
  return elector_answer_format_difference (search, &column);
}

/* A button with an answer, and a note in small print. */
static GtkWidget *
make_cell_button (const char *answer, const char *note)
{
  GtkWidget *box, *small;

  if (note == NULL)
    return gtk_button_new_with_label (answer);
  box = g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "valign", GTK_ALIGN_CENTER, NULL);
  small = g_object_new (GTK_TYPE_LABEL, "label", note, "wrap", TRUE, "justify", GTK_JUSTIFY_CENTER, "width-chars",
                        BOUNDS_CHARS, "max-width-chars", BOUNDS_CHARS, NULL);
  gtk_widget_add_css_class (small, "caption");
  gtk_box_append (GTK_BOX (box), gtk_label_new (answer));
  gtk_box_append (GTK_BOX (box), small);
  return g_object_new (GTK_TYPE_BUTTON, "child", box, NULL);
}

/* A button that asks the question with the rule switch on. */
static GtkWidget *
make_cell (const ElectorProtocol *protocol, guint question, int rule)
{
  guint n;
  const ElectorQuestion *questions = elector_questions_get (&n);
  ElectorSearch search;
  ElectorSearchVerdict verdict;
  gboolean tells = elector_verdicts_find_purpose (&questions[question], protocol, rule, &search, &verdict);
  const char *word = elector_answer_get_word (&verdict);
  g_autofree char *text = format_cell (&verdict, tells);
  g_autofree char *note = format_cell_note (&questions[question], &search, &verdict);
  g_autofree char *name = g_strjoin (", ", text, note, NULL);
  g_autofree char *bounds = elector_search_format_bounds (&search), *states = elector_format_count (verdict.n_states);
  g_autofree char *tooltip =
      g_strdup_printf (_ ("%s: %s, in %s states (%s)"), _ (questions[question].event), word, states, bounds);
  GtkWidget *button = make_cell_button (text, note);

  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  elector_answer_show (button, &search, &verdict);
  gtk_widget_add_css_class (button, tells ? "heading" : "flat");
  gtk_widget_set_tooltip_text (button, tooltip);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "(ui)", question, rule);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "lab.ask");
  return button;
}

/* The assumption and the bounds of a column. A cell with another start or other bounds says so. */
static GtkWidget *
make_bounds (const ElectorQuestion *question, const ElectorProtocol *protocol)
{
  ElectorSearch search;
  g_autofree char *bounds = NULL;
  GtkWidget *label;

  elector_question_init_search (question, protocol, ELECTOR_RULE_NONE, &search);
  bounds = elector_search_format_bounds (&search);
  label = make_cell_label (bounds, BOUNDS_CHARS, "caption");
  gtk_label_set_yalign (GTK_LABEL (label), 0);
  gtk_widget_set_tooltip_text (label, _ (elector_assumptions[search.assumption].explanation));
  return label;
}

/* The model checker sends no reads, so a row for an option of reads would only repeat the first. */
static gboolean
has_row (const ElectorProtocol *protocol, int rule)
{
  return rule == ELECTOR_RULE_NONE || !protocol->rules[rule].is_for_reads;
}

/* A row for each rule, and a column for each question about one of the properties. */
static GtkWidget *
make_grid (const ElectorProtocol *protocol, guint32 properties)
{
  GtkGrid *grid = GTK_GRID (gtk_grid_new ());
  guint n;
  const ElectorQuestion *questions = elector_questions_get (&n);

  gtk_grid_set_column_spacing (grid, 6);
  gtk_grid_set_row_spacing (grid, 6);
  gtk_widget_add_css_class (GTK_WIDGET (grid), "lab-table");
  gtk_grid_attach (grid, make_cell_label (_ ("Assumptions and bounds"), RULE_CHARS, "dim-label"), 0, 1, 1, 1);
  for (int rule = ELECTOR_RULE_NONE; rule < (int) protocol->n_rules; rule++)
    {
      const ElectorRule *it = rule != ELECTOR_RULE_NONE ? &protocol->rules[rule] : NULL;
      g_autofree char *title =
          elector_text_capitalize (it != NULL ? elector_rule_get_title (it) : _ ("the original algorithm"));
      GtkWidget *label = NULL;

      if (!has_row (protocol, rule))
        continue;
      label = make_cell_label (title, RULE_CHARS, it != NULL ? "body" : "heading");
      gtk_widget_set_tooltip_text (label, it != NULL ? _ (it->effect) : NULL);
      gtk_grid_attach (grid, label, 0, rule + 3, 1, 1);
    }
  for (guint i = 0, column = 1; i < n; i++)
    {
      if ((properties >> questions[i].property & 1) == 0 || !elector_question_fits (&questions[i], protocol))
        continue;
      gtk_grid_attach (grid, make_cell_label (_ (questions[i].event), QUESTION_CHARS, "heading"), (int) column, 0, 1,
                       1);
      gtk_grid_attach (grid, make_bounds (&questions[i], protocol), (int) column, 1, 1, 1);
      for (int rule = ELECTOR_RULE_NONE; rule < (int) protocol->n_rules; rule++)
        if (has_row (protocol, rule))
          gtk_grid_attach (grid, make_cell (protocol, i, rule), (int) column, rule + 3, 1, 1);
      column++;
    }
  return elector_lab_table_scroll (GTK_WIDGET (grid));
}

/* The log properties have a table of their own, because all columns together are wider than a laptop's screen. */
static void
fill_table_cb (GtkExpander *expander, GParamSpec *pspec, gpointer protocol)
{
  GtkBox *box = GTK_BOX (gtk_expander_get_child (expander));

  if (gtk_widget_get_first_child (GTK_WIDGET (box)) != NULL)
    return;
  gtk_box_append (box,
                  elector_answer_make_label (_ ("The columns assume different networks. A “No” holds only within the "
                                                "bounds of its column, unless the cell names others."),
                                             NULL));
  gtk_box_append (box, make_grid (protocol, ~ELECTOR_LOG_PROPERTIES));
  if (elector_protocol_knows (protocol, ELECTOR_PROPERTY_LOG_MATCHING))
    gtk_box_append (box, make_grid (protocol, ELECTOR_LOG_PROPERTIES));
}

/* --- What changes --- */

typedef enum
{
  EFFECT_PREVENTS,
  EFFECT_CAUSES,
  EFFECT_UNDECIDED,
  EFFECT_NONE,
  N_EFFECTS
} Effect;

/* A button that names what an option prevents or causes, and opens the evidence. */
static GtkWidget *
make_change (const ElectorProtocol *protocol, guint question, int rule, Effect *effect)
{
  guint n = 0;
  const ElectorQuestion *asked = &elector_questions_get (&n)[question];
  ElectorSearch search;
  ElectorSearchVerdict verdict = { 0 };
  gboolean differs = elector_verdicts_find_purpose (asked, protocol, rule, &search, &verdict);
  gboolean is_found = verdict.outcome == ELECTOR_OUTCOME_FOUND;
  g_autofree char *note = differs ? format_cell_note (asked, &search, &verdict) : NULL;
  g_autofree char *text = g_strjoin (", ", _ (asked->event), note, NULL);
  g_autofree char *bounds = differs ? elector_search_format_bounds (&search) : NULL;
  g_autofree char *name = NULL;
  GtkWidget *button = NULL;

  *effect = differs ? (is_found ? EFFECT_CAUSES : EFFECT_PREVENTS)
                    : (is_found || verdict.is_no ? EFFECT_NONE : EFFECT_UNDECIDED);
  if (!differs)
    return NULL;
  button = gtk_button_new_with_label (text);
  gtk_label_set_wrap (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (button))), TRUE);
  /* Translators: the title of an option, and an event such as "An accepted write is lost" */
  name = g_strdup_printf (is_found ? _ ("%s causes: %s") : _ ("%s prevents: %s"),
                          elector_rule_get_title (&protocol->rules[rule]), text);
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  gtk_widget_add_css_class (button, is_found ? "error" : "success");
  gtk_widget_set_tooltip_text (button, bounds);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "(ui)", question, rule);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "lab.ask");
  return button;
}

/* Returns the row of an option in a group, which begins with its name. */
static GtkWidget *
add_row (GtkBox *group, const ElectorRule *rule, GtkSizeGroup *names)
{
  GtkWidget *row = g_object_new (ELECTOR_TYPE_WRAP, "spacing", 8, "line-spacing", 6, NULL);
  g_autofree char *title = elector_text_capitalize (elector_rule_get_title (rule));
  GtkWidget *name = elector_answer_make_label (title, "heading");

  gtk_label_set_yalign (GTK_LABEL (name), 0.5F);
  gtk_label_set_max_width_chars (GTK_LABEL (name), RULE_CHARS);
  gtk_widget_set_tooltip_text (name, _ (rule->effect));
  gtk_size_group_add_widget (names, name);
  gtk_widget_set_parent (name, row);
  gtk_widget_add_css_class (row, "card");
  gtk_box_append (group, row);
  return row;
}

/* Adds an option to the groups of its changes. Returns the group to name it in if it has none, or N_EFFECTS. */
static Effect
add_option (GtkBox **groups, const ElectorProtocol *protocol, int rule, GtkSizeGroup *names)
{
  guint n = 0;
  const ElectorQuestion *questions = elector_questions_get (&n);
  GtkWidget *rows[N_EFFECTS] = { NULL };
  Effect strongest = EFFECT_NONE;

  for (guint i = 0; i < n; i++)
    {
      Effect effect = EFFECT_NONE;
      GtkWidget *change =
          elector_question_fits (&questions[i], protocol) ? make_change (protocol, i, rule, &effect) : NULL;

      strongest = MIN (strongest, effect);
      if (change != NULL && rows[effect] == NULL)
        rows[effect] = add_row (groups[effect], &protocol->rules[rule], names);
      if (change != NULL)
        gtk_widget_set_parent (change, rows[effect]);
    }
  return strongest >= EFFECT_UNDECIDED ? strongest : N_EFFECTS;
}

static GtkWidget *
make_checked_options (const ElectorProtocol *protocol)
{
  const char *titles[] = { C_ ("an option", "Prevents"), C_ ("an option", "Causes"),
                           _ ("Changes none of the decided answers"), _ ("Changes none of the answers") };
  GtkBox *box = g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 18, NULL);
  GtkWidget *expander = gtk_expander_new (_ ("All Answers and Their Bounds"));
  g_autoptr (GtkSizeGroup) names = gtk_size_group_new (GTK_SIZE_GROUP_HORIZONTAL);
  GString *others[N_EFFECTS] = { NULL };
  GtkBox *groups[N_EFFECTS];

  for (guint i = 0; i < N_EFFECTS; i++)
    {
      groups[i] = g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 6, NULL);
      others[i] = g_string_new (NULL);
      gtk_box_append (groups[i], elector_answer_make_label (titles[i], "title-4"));
      gtk_box_append (box, GTK_WIDGET (groups[i]));
    }
  for (guint rule = 0; rule < protocol->n_rules; rule++)
    {
      Effect effect = add_option (groups, protocol, (int) rule, names);

      if (effect != N_EFFECTS)
        g_string_append_printf (others[effect], "%s%s", others[effect]->len > 0 ? " · " : "",
                                elector_rule_get_title (&protocol->rules[rule]));
    }
  for (guint i = 0; i < N_EFFECTS; i++)
    {
      g_autofree char *text = g_string_free (others[i], FALSE);
      GtkWidget *group = GTK_WIDGET (groups[i]);

      if (*text != '\0')
        gtk_box_append (groups[i], elector_answer_make_label (text, NULL));
      gtk_widget_set_visible (group, gtk_widget_get_first_child (group) != gtk_widget_get_last_child (group));
    }
  gtk_expander_set_child (GTK_EXPANDER (expander), gtk_box_new (GTK_ORIENTATION_VERTICAL, 12));
  g_signal_connect (expander, "notify::expanded", G_CALLBACK (fill_table_cb), (gpointer) protocol);
  gtk_box_append (box, expander);
  gtk_widget_add_css_class (GTK_WIDGET (box), "lab-options");
  return GTK_WIDGET (box);
}

/* Adds a button for each guarantee that an option gives up by its declaration. */
static void
add_risks (GtkWidget *row, const ElectorProtocol *protocol, int rule)
{
  guint n = 0;
  const ElectorQuestion *questions = elector_questions_get (&n);

  for (guint i = 0; i < n; i++)
    {
      ElectorSearch search;
      GtkWidget *button = NULL;

      elector_question_init_search (&questions[i], protocol, rule, &search);
      if (questions[i].at_rest || elector_config_find_sacrifice (&search.config, questions[i].property) == NULL)
        continue;
      button = gtk_button_new_with_label (_ (questions[i].event));
      gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "(ui)", i, rule);
      gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "lab.ask");
      gtk_widget_set_parent (button, row);
    }
}

static GtkWidget *
make_unchecked_options (const ElectorProtocol *protocol)
{
  GtkBox *box = g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 6, NULL);
  g_autoptr (GtkSizeGroup) names = gtk_size_group_new (GTK_SIZE_GROUP_HORIZONTAL);
  const char *note = _ ("The model checker has no clock, which this algorithm needs. These are the risks that the "
                        "algorithm declares for each option. Choose one to search for a run that shows it.");

  gtk_box_append (box, elector_answer_make_label (note, NULL));
  for (guint rule = 0; rule < protocol->n_rules; rule++)
    add_risks (add_row (box, &protocol->rules[rule], names), protocol, (int) rule);
  gtk_widget_add_css_class (GTK_WIDGET (box), "lab-options");
  return GTK_WIDGET (box);
}

GtkWidget *
elector_answer_make_options (const ElectorProtocol *protocol)
{
  return protocol->reads_clock ? make_unchecked_options (protocol) : make_checked_options (protocol);
}
