/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-headline.h"

#include "core/node-ids.h"
#include "session/description.h"
#include "session/node-errors.h"
#include "trace/active-faults.h"
#include "trace/warning.h"
#include "ui/logs/loss-summary.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>
#include <string.h>

/* The last warning about a property. It is kept, because the status is updated in every frame. */
typedef struct
{
  guint position;
  char *text; /* or NULL */
} Warning;

struct _ElectorHeadline
{
  ElectorView parent_instance;

  ElectorRecording *source; /* of the recorded run whose sum was told last, a weak pointer */
  ElectorTime told;         /* at this time */
  ElectorNodeErrors errors;
  ElectorTrace *trace; /* of the warnings, a weak pointer */
  Warning warnings[ELECTOR_N_PROPERTIES];

  /* Template children */
  GtkBox *top; /* the answer and the status */
  GtkLabel *answer;
  GtkLabel *algorithm;
  GtkLabel *sentence;
  GtkWidget *why;
  GtkWidget *lamp; /* what the judge says, in a few words beside a symbol; a click shows the sentences behind them */
  GtkWidget *lamp_button;
  GtkImage *icon;
  GtkLabel *words;
  GtkPopover *popover;
  GtkLabel *sentences;
  GtkWidget *disclosure;
  GtkLabel *details;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorHeadline, elector_headline, ELECTOR_TYPE_VIEW)

/* Shows a verdict, never by color alone. */
static void
show_lamp (ElectorHeadline *self, ElectorVerdict verdict, const char *words, const char *sentences, const char *details)
{
  static const struct
  {
    const char *icon;
    const char *css_class;
  } looks[] = {
    [ELECTOR_VERDICT_HOLDS] = { "elector-holds-symbolic", "lamp-holds" },
    [ELECTOR_VERDICT_WAITING] = { "elector-waiting-symbolic", "lamp-waiting" },
    [ELECTOR_VERDICT_BROKEN] = { "dialog-warning-symbolic", "lamp-broken" },
    [ELECTOR_VERDICT_BROKEN_PROMISE] = { "dialog-error-symbolic", "lamp-promise" },
  };

  if (strcmp (gtk_label_get_label (self->words), words) == 0
      && strcmp (gtk_label_get_label (self->sentences), sentences) == 0
      && strcmp (gtk_label_get_label (self->details), details) == 0
      && g_strcmp0 (gtk_image_get_icon_name (self->icon), looks[verdict].icon) == 0)
    return;
  gtk_widget_set_css_classes (self->lamp, (const char *[]) { looks[verdict].css_class, NULL });
  gtk_image_set_from_icon_name (self->icon, looks[verdict].icon);
  gtk_label_set_label (self->words, words);

  /* What is read stays. A popover that opens has its size before it is mapped. */
  if (!gtk_widget_get_visible (GTK_WIDGET (self->popover)))
    {
      gtk_label_set_label (self->sentences, sentences);
      gtk_label_set_label (self->details, details);
      gtk_widget_set_visible (self->disclosure, *details != '\0');
    }
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->lamp_button), GTK_ACCESSIBLE_PROPERTY_LABEL, words,
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, sentences, -1);
}

static void
forget_warnings (ElectorHeadline *self)
{
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    g_clear_pointer (&self->warnings[i].text, g_free);
}

/* Returns the warning about a property at the cursor, or NULL if it has none. */
static const char *
get_warning (ElectorHeadline *self, const ElectorState *state, ElectorProperty property)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  Warning *warning = &self->warnings[property];
  guint position = elector_warning_find (trace, property, &state->judge.findings[property],
                                         elector_simulation_get_position (simulation));

  if (g_set_weak_pointer (&self->trace, trace))
    forget_warnings (self);
  if (warning->text == NULL || warning->position != position)
    {
      g_free (warning->text);
      *warning = (Warning) { position, elector_warning_format (trace, position) };
    }
  return warning->text;
}

/* Lists what the judge says, one property a line; what is wrong takes several, so it gets space between. The details of
 * warnings are appended to details. */
static char *
format_sentences (ElectorHeadline *self, const ElectorState *state, const ElectorProperty *listed, guint n,
                  GString *details)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < n; i++)
    {
      const ElectorFinding *finding = &state->judge.findings[listed[i]];
      g_autofree char *sentence = elector_finding_format (finding, listed[i], state->config);
      const char *warning = get_warning (self, state, listed[i]);

      if (i > 0)
        g_string_append (text, finding->verdict == ELECTOR_VERDICT_HOLDS ? "\n" : "\n\n");
      g_string_append (text, warning != NULL ? warning : sentence);
      if (warning != NULL)
        g_string_append_printf (details, "%s%s", details->len > 0 ? "\n\n" : "", sentence);
    }
  return g_string_free (text, FALSE);
}

/* What one property that does not hold is, in a few words. */
static char *
format_words (const ElectorState *state, ElectorProperty property)
{
  ElectorFinding finding = state->judge.findings[property];

  if (property == ELECTOR_PROPERTY_AVAILABILITY && state->n_leaders > 0)
    return g_strdup (elector_vocabulary_get_word (state->config, _("The majority has no leader")));
  if (property == ELECTOR_PROPERTY_AVAILABILITY)
    finding.time = state->time;
  return elector_finding_format_words (&finding, property, state->config);
}

/* There is one lamp, so that the picture below never has to give way. It is about all that is wrong, or else about the
 * faults in effect and all that holds in spite of them. */
static void
update_lamp (ElectorHeadline *self, const ElectorState *state)
{
  ElectorProperty listed[ELECTOR_N_PROPERTIES];
  guint n_wrong = elector_state_list_wrong (state, listed), n = n_wrong;
  ElectorVerdict verdict = state->n_leaders > 0 ? ELECTOR_VERDICT_HOLDS : ELECTOR_VERDICT_WAITING;
  g_auto (GStrv) faults = n_wrong == 0 && state->n_leaders > 0 ? elector_state_list_faults (state) : NULL;
  gboolean has_faults = faults != NULL && faults[0] != NULL;
  g_autofree char *words = NULL, *sentences = NULL;
  g_autoptr (GString) details = g_string_new (NULL);

  if (n_wrong > 0)
    verdict = state->judge.findings[listed[0]].verdict;
  for (guint i = 0; i < ELECTOR_N_PROPERTIES && n_wrong == 0; i++)
    if (elector_state_judges (state, (ElectorProperty) i))
      listed[n++] = (ElectorProperty) i;
  if (n_wrong == 1)
    words = format_words (state, listed[0]);
  else if (n_wrong > 1)
    words = g_strdup_printf (ngettext ("%u problem", "%u problems", n_wrong), n_wrong);
  else if (has_faults)
    words = g_strdup (faults[0]);
  else
    words = g_strdup (state->n_leaders > 0 ? _("All is well")
                                           : elector_vocabulary_get_word (state->config, _("No leader")));
  sentences = format_sentences (self, state, listed, n, details);
  if (has_faults)
    {
      g_autofree char *list = g_strjoinv (".\n", faults), *holding = sentences;

      sentences = g_strconcat (list, ".\n\n", holding, NULL);
      verdict = ELECTOR_VERDICT_WAITING;
    }
  show_lamp (self, verdict, words, sentences, details->str);
}

/* Whoever opens logs gets an answer first: how often the leader was lost, and why. It stays until one goes elsewhere.
 * Returns FALSE when it is not the time for it. */
static gboolean
tell_sum (ElectorHeadline *self, ElectorSimulation *simulation)
{
  ElectorRecording *source = elector_run_get_observation (elector_simulation_get_run (simulation));
  ElectorTime time = elector_simulation_get_time (simulation);
  g_autofree char *headline = NULL, *answer = NULL, *clock = NULL, *text = NULL;

  if (source != NULL && g_set_weak_pointer (&self->source, source))
    self->told = time;
  if (source == NULL || time != self->told)
    {
      self->told = ELECTOR_NEVER;
      return FALSE;
    }
  headline = elector_loss_summary_format_headline (source);
  answer = elector_loss_summary_format_answer (source);
  clock = elector_config_format_seconds (elector_simulation_get_state (simulation)->config, time);
  /* Translators: a sentence that says why the leader was lost, and a time */
  text = answer != NULL ? g_strdup_printf (_("%s Shown at %s:"), answer, clock) : g_strdup ("\302\240");
  gtk_label_set_label (self->answer, headline);
  gtk_label_set_label (self->sentence, text);
  return TRUE;
}

/* An exception in the program matters more than who leads. Returns FALSE if no node is stopped by one. */
static gboolean
tell_error (ElectorHeadline *self, ElectorSimulation *simulation)
{
  const ElectorConfig *config = elector_simulation_get_state (simulation)->config;
  guint n;
  const ElectorRecord *error = elector_node_errors_find (&self->errors, elector_simulation_get_trace (simulation),
                                                         elector_simulation_get_position (simulation), &n);
  g_autofree char *headline = NULL, *sentence = NULL;
  guint id;

  elector_css_class_set (self, "stopped", error != NULL);
  if (error == NULL)
    return FALSE;
  gtk_widget_set_child_visible (self->lamp, FALSE); /* It could say that all is well. */
  id = elector_config_get_id (config, error->node);
  headline = n == 1 ? g_strdup_printf (_("Node %u has stopped"), id)
                    : g_strdup_printf (ngettext ("%u node has stopped", "%u nodes have stopped", n), n);
  if (error->b > 0 && config->protocol->source != NULL)
    sentence = g_strdup_printf (_("Line %u of the program raised an error at node %u."), error->b, id);
  else /* Translators: the id of a node, and an error message */
    sentence = g_strdup_printf (_("The program raised an error at node %u: %s"), id,
                                elector_node_error_get_text (config->protocol, error->a));
  gtk_label_set_label (self->answer, headline);
  gtk_label_set_label (self->sentence, sentence);
  return TRUE;
}

/* A lesson changes the algorithm and its bugs from step to step, and the stage shows neither. */
static void
update_algorithm (ElectorHeadline *self, const ElectorConfig *config)
{
  const ElectorProtocol *protocol = config->protocol;
  g_autoptr (GString) text = g_string_new (_(protocol->name));
  gboolean has_bug = FALSE;

  for (guint i = 0; i < protocol->n_rules; i++)
    if (elector_config_has_rule (config, i) && elector_rule_is_bug (&protocol->rules[i]))
      {
        /* Translators: follows the name of an algorithm; %s is the name of a bug */
        g_string_append_printf (text, _(" · Bug: %s"), elector_rule_get_title (&protocol->rules[i]));
        has_bug = TRUE;
      }
  if (g_str_equal (text->str, gtk_label_get_label (self->algorithm)))
    return;
  gtk_label_set_label (self->algorithm, text->str);
  elector_css_class_set (self->algorithm, "heading", has_bug);
}

static void
elector_headline_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorHeadline *self = ELECTOR_HEADLINE (view);
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorBeat *beat = elector_simulation_get_beat (simulation);
  g_autofree char *text = elector_state_format_headline (state);
  guint n_leaders = state->n_leaders;

  if (gtk_widget_get_visible (GTK_WIDGET (self->algorithm)))
    update_algorithm (self, state->config);
  gtk_widget_set_child_visible (self->lamp, state->config->start == 0); /* logs are not judged */
  if (tell_sum (self, simulation))
    return;
  update_lamp (self, state);
  if (tell_error (self, simulation))
    return;
  /* Until something has happened, the line is kept free. */
  gtk_label_set_label (self->sentence, beat != NULL ? elector_beat_get_sentence (beat, state->config) : "\302\240");
  if (strcmp (text, gtk_label_get_label (self->answer)) == 0)
    return;
  gtk_label_set_label (self->answer, text);
  elector_css_class_set (self, "vacant", n_leaders == 0);
  elector_css_class_set (self, "split", n_leaders > 1);
}

/* In a narrow column, and in a hall, there is no lamp, and no room is kept for "Why?". */
static void
elector_headline_set_property (GObject *object, guint prop_id, const GValue *value, GParamSpec *pspec)
{
  gtk_widget_set_visible (ELECTOR_HEADLINE (object)->lamp, !g_value_get_boolean (value));
  gtk_widget_set_margin_end (GTK_WIDGET (ELECTOR_HEADLINE (object)->sentence), g_value_get_boolean (value) ? 0 : 52);
}

static void
elector_headline_dispose (GObject *object)
{
  g_clear_weak_pointer (&ELECTOR_HEADLINE (object)->source);
  g_clear_weak_pointer (&ELECTOR_HEADLINE (object)->trace);
  forget_warnings (ELECTOR_HEADLINE (object));
  elector_node_errors_clear (&ELECTOR_HEADLINE (object)->errors);
  G_OBJECT_CLASS (elector_headline_parent_class)->dispose (object);
}

/* With large text, a compact headline has no room for the status beside the answer. */
static void
elector_headline_restyled (ElectorView *view)
{
  ElectorHeadline *self = ELECTOR_HEADLINE (view);
  gboolean is_below = gtk_label_get_ellipsize (self->words) != PANGO_ELLIPSIZE_NONE
                      && elector_get_text_scale (GTK_WIDGET (self)) > 1.25;

  gtk_orientable_set_orientation (GTK_ORIENTABLE (self->top),
                                  is_below ? GTK_ORIENTATION_VERTICAL : GTK_ORIENTATION_HORIZONTAL);
  gtk_box_set_spacing (self->top, is_below ? 0 : 12);
  gtk_label_set_width_chars (self->answer, is_below ? 21 : 16); /* The column keeps its width. */
}

static void
elector_headline_class_init (ElectorHeadlineClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  object_class->dispose = elector_headline_dispose;
  object_class->set_property = elector_headline_set_property;
  g_object_class_install_property (object_class, 1,
                                   g_param_spec_boolean ("stacked", NULL, NULL, FALSE,
                                                         G_PARAM_WRITABLE | G_PARAM_STATIC_STRINGS));

  ELECTOR_VIEW_CLASS (klass)->update = elector_headline_update;
  ELECTOR_VIEW_CLASS (klass)->restyled = elector_headline_restyled;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-headline.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorHeadline, answer, sentence, why, lamp, lamp_button, icon, words, popover,
                         sentences, disclosure, details, algorithm, top);
}

/* While it is compact, a long status is shortened instead of widening the column, which would move the code. */
void
elector_headline_set_compact (ElectorHeadline *self, gboolean compact)
{
  gtk_label_set_ellipsize (self->words, compact ? PANGO_ELLIPSIZE_END : PANGO_ELLIPSIZE_NONE);
  elector_headline_restyled (ELECTOR_VIEW (self));
}

/* While it is silent, the algorithm's name replaces the caption of the key event: a lesson is the narrator. */
void
elector_headline_set_silent (ElectorHeadline *self, gboolean silent)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  if (silent && simulation != NULL)
    update_algorithm (self, elector_simulation_get_state (simulation)->config);
  gtk_widget_set_visible (GTK_WIDGET (self->sentence), !silent);
  gtk_widget_set_visible (GTK_WIDGET (self->algorithm), silent);
  gtk_widget_set_child_visible (self->why, !silent);
}
