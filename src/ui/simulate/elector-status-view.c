/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-status-view.h"

#include "session/description.h"
#include "session/fault-tools.h"
#include "trace/warning.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

/* A new outlook is mostly ready within a frame. For so long the old one stays, so that the row does not flicker. */
#define PATIENCE_MSEC 150

/* In a narrower row, a second button would leave the text a few words a line. */
#define TWO_BUTTONS_WIDTH 560

/* The last warning about a property. It is kept, because the status is updated in every frame. */
typedef struct
{
  guint position;
  char *text; /* or NULL */
} Warning;

struct _ElectorStatusView
{
  ElectorView parent_instance;

  ElectorStatusMode mode;
  ElectorTrace *trace; /* of the warnings, a weak pointer */
  Warning warnings[ELECTOR_N_PROPERTIES];
  guint patience;       /* the timeout that runs while an outlook is being made */
  gboolean has_run_out; /* The outlook takes long. */
  char *spoken;         /* the last outlook that screen readers were told, or NULL */

  /* Template children */
  GtkWidget *row;
  GtkWidget *button;
  GtkImage *icon;
  GtkLabel *words;
  GtkButton *remedy;
  GtkButton *option;
  GtkPopover *popover;
  GtkLabel *sentences;
  GtkWidget *disclosure;
  GtkLabel *details;
};

G_DEFINE_FINAL_TYPE (ElectorStatusView, elector_status_view, ELECTOR_TYPE_VIEW)

/* --- The verdicts of the monitor --- */

static void
forget_warnings (ElectorStatusView *self)
{
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    g_clear_pointer (&self->warnings[i].text, g_free);
}

/* Returns the warning about a property at the cursor, or NULL if it has none. */
static const char *
get_warning (ElectorStatusView *self, const ElectorState *state, ElectorProperty property)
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
format_sentences (ElectorStatusView *self, const ElectorState *state, const ElectorProperty *listed, guint n,
                  GString *details)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < n; i++)
    {
      const ElectorFinding *finding = &state->judge.findings[listed[i]];
      g_autofree char *sentence = elector_finding_format (finding, listed[i], state->config);
      const char *warning = get_warning (self, state, listed[i]);
      const char *vacuous =
          finding->verdict == ELECTOR_VERDICT_HOLDS ? elector_state_explain_vacuous (state, listed[i]) : NULL;

      if (i > 0)
        g_string_append (text, finding->verdict == ELECTOR_VERDICT_HOLDS ? "\n" : "\n\n");
      g_string_append (text, warning != NULL ? warning : vacuous != NULL ? vacuous : sentence);
      if (warning != NULL)
        g_string_append_printf (details, "%s%s", details->len > 0 ? "\n\n" : "", sentence);
    }
  return g_string_free (text, FALSE);
}

/* Lists what is violated, or else all that holds. An open popover keeps its text, so that it can be read. */
static void
update_popover (ElectorStatusView *self, const ElectorState *state)
{
  ElectorProperty listed[ELECTOR_N_PROPERTIES];
  guint n_wrong = elector_state_list_wrong (state, listed);
  guint n = n_wrong;
  g_autoptr (GString) details = NULL;
  g_autofree char *sentences = NULL;

  if (gtk_widget_get_visible (GTK_WIDGET (self->popover)))
    return;
  for (guint i = 0; i < ELECTOR_N_PROPERTIES && n_wrong == 0; i++)
    if (elector_state_judges (state, (ElectorProperty) i) && state->judge.findings[i].verdict == ELECTOR_VERDICT_HOLDS)
      listed[n++] = (ElectorProperty) i;
  details = g_string_new (NULL);
  sentences = format_sentences (self, state, listed, n, details);
  if (g_str_equal (sentences, gtk_label_get_label (self->sentences))
      && g_str_equal (details->str, gtk_label_get_label (self->details)))
    return;
  gtk_label_set_label (self->sentences, sentences);
  gtk_label_set_label (self->details, details->str);
  gtk_widget_set_visible (self->disclosure, details->len > 0);
  elector_speech_describe (self->button, sentences);
}

/* Returns the worst violation that the status has to name, or ELECTOR_N_PROPERTIES. */
static ElectorProperty
find_violation (ElectorStatusView *self, const ElectorState *state)
{
  ElectorProperty wrong[ELECTOR_N_PROPERTIES];
  guint n = elector_state_list_wrong (state, wrong);

  for (guint i = 0; i < n; i++)
    if (elector_describe_names_violation (state, wrong[i], self->mode != ELECTOR_STATUS_VIOLATIONS))
      return wrong[i];
  return ELECTOR_N_PROPERTIES;
}

/* --- The outlook --- */

/* Shows a verdict, never by color alone. */
static void
show_words (ElectorStatusView *self, ElectorVerdict verdict, const char *words)
{
  static const struct
  {
    const char *icon;
    const char *css_class;
  } looks[] = {
    [ELECTOR_VERDICT_HOLDS] = { "elector-holds-symbolic", "holds" },
    [ELECTOR_VERDICT_WAITING] = { "elector-waiting-symbolic", "waiting" },
    [ELECTOR_VERDICT_BROKEN] = { "dialog-warning-symbolic", "broken" },
    [ELECTOR_VERDICT_BROKEN_PROMISE] = { "dialog-error-symbolic", "broken-guarantee" },
  };

  if (g_str_equal (gtk_label_get_label (self->words), words)
      && g_strcmp0 (gtk_image_get_icon_name (self->icon), looks[verdict].icon) == 0)
    return;
  for (guint i = 0; i < G_N_ELEMENTS (looks); i++)
    elector_css_class_set (self, looks[i].css_class, i == verdict);
  gtk_image_set_from_icon_name (self->icon, looks[verdict].icon);
  gtk_label_set_label (self->words, words);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self->words), self->mode != ELECTOR_STATUS_REMEDIES ? words : NULL);
  gtk_widget_set_child_visible (self->row, *words != '\0');
  gtk_accessible_update_state (GTK_ACCESSIBLE (self->row), GTK_ACCESSIBLE_STATE_HIDDEN, *words == '\0', -1);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->button), GTK_ACCESSIBLE_PROPERTY_LABEL, words, -1);
}

/* A button that goes away leaves the focus in the row. */
static void
show_button (ElectorStatusView *self, GtkButton *button, const char *label)
{
  GtkLabel *child = GTK_LABEL (gtk_button_get_child (button));

  if (label == NULL && gtk_widget_is_focus (GTK_WIDGET (button)))
    gtk_widget_grab_focus (self->button);
  gtk_widget_set_visible (GTK_WIDGET (button), label != NULL);
  if (label == NULL || g_str_equal (gtk_label_get_label (child), label))
    return;
  gtk_label_set_label (child, label);
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
}

static void
show_remedies (ElectorStatusView *self, const ElectorOutlook *outlook, const ElectorConfig *config)
{
  gboolean offers = outlook != NULL && self->mode == ELECTOR_STATUS_REMEDIES;
  g_autofree char *remedy = offers ? elector_outlook_format_remedy (outlook, config) : NULL;
  g_autofree char *option = NULL;
  gboolean has_room =
      gtk_widget_get_width (GTK_WIDGET (self)) >= TWO_BUTTONS_WIDTH * elector_get_text_scale (GTK_WIDGET (self));

  if (offers && outlook->option >= 0 && (remedy == NULL || has_room))
    /* Translators: the name of an option, like "Ring repair" */
    option = g_strdup_printf (_ ("Turn On “%s”"), elector_rule_get_title (&config->protocol->rules[outlook->option]));
  show_button (self, self->remedy, remedy);
  show_button (self, self->option, option);
  if (offers && g_strcmp0 (self->spoken, outlook->text) != 0 && gtk_widget_get_mapped (GTK_WIDGET (self)))
    {
      g_autofree char *text = elector_describe_outlook (outlook, config);

      g_free (self->spoken);
      self->spoken = g_strdup (outlook->text);
      elector_speech_say (self, text);
    }
}

static void
patience_cb (gpointer user_data)
{
  ElectorStatusView *self = user_data;

  self->patience = 0;
  self->has_run_out = TRUE;
  elector_view_queue_update (self);
}

static ElectorVerdict
weigh (const ElectorOutlook *outlook)
{
  if (outlook == NULL || outlook->destination == ELECTOR_OUTLOOK_UNKNOWN)
    return ELECTOR_VERDICT_WAITING;
  if (outlook->destination != ELECTOR_OUTLOOK_WORKING || outlook->is_fragile)
    return ELECTOR_VERDICT_BROKEN;
  return outlook->state == ELECTOR_OUTLOOK_WORKING ? ELECTOR_VERDICT_HOLDS : ELECTOR_VERDICT_WAITING;
}

static void
elector_status_view_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorStatusView *self = ELECTOR_STATUS_VIEW (view);
  const ElectorState *state = elector_simulation_get_state (simulation);
  gboolean looks_ahead =
      self->mode < ELECTOR_STATUS_VIOLATIONS && !elector_run_is_recorded (elector_simulation_get_run (simulation));
  const ElectorOutlook *outlook = looks_ahead ? elector_simulation_get_outlook (simulation) : NULL;
  ElectorProperty violation = find_violation (self, state);
  ElectorVerdict verdict = weigh (outlook);
  g_autoptr (GString) text = g_string_new (outlook != NULL ? outlook->text : looks_ahead ? _ ("Looking ahead…") : "");

  update_popover (self, state);
  if (outlook != NULL || !looks_ahead)
    {
      g_clear_handle_id (&self->patience, g_source_remove);
      self->has_run_out = FALSE;
    }
  else if (!self->has_run_out)
    {
      if (self->patience == 0)
        self->patience = g_timeout_add_once (PATIENCE_MSEC, patience_cb, self);
      return;
    }
  if (violation != ELECTOR_N_PROPERTIES)
    {
      ElectorFinding finding = state->judge.findings[violation];
      g_autofree char *words = NULL;

      if (violation == ELECTOR_PROPERTY_AVAILABILITY)
        finding.time = state->time;
      words = elector_finding_format_words (&finding, violation, state->config);
      g_string_append_printf (text, looks_ahead ? " %s." : "%s", words);
      verdict = MAX (verdict, finding.verdict);
    }
  show_words (self, verdict, text->str);
  show_remedies (self, outlook, state->config);
}

/* --- Remedies --- */

static void
remedy_cb (ElectorStatusView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorOutlook *outlook = elector_simulation_get_outlook (simulation);
  g_autoptr (GArray) faults = outlook != NULL ? g_array_ref (outlook->remedy) : NULL;

  if (faults == NULL || faults->len == 0)
    return;
  elector_simulation_intervene_together (simulation, (const ElectorFault *) (gpointer) faults->data, faults->len);
  elector_simulation_set_playing (simulation, TRUE);
}

static void
option_cb (ElectorStatusView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorOutlook *outlook = elector_simulation_get_outlook (simulation);
  ElectorScenarioParts parts;

  if (outlook == NULL || outlook->option < 0)
    return;
  elector_scenario_parts_copy (&parts, elector_simulation_get_scenario (simulation));
  parts.config.rules |= 1u << outlook->option;
  elector_tools_repeat_with (simulation, &parts);
  elector_simulation_set_playing (simulation, TRUE);
}

/* --- The widget --- */

static void
elector_status_view_dispose (GObject *object)
{
  ElectorStatusView *self = ELECTOR_STATUS_VIEW (object);

  g_clear_handle_id (&self->patience, g_source_remove);
  g_clear_weak_pointer (&self->trace);
  g_clear_pointer (&self->spoken, g_free);
  forget_warnings (self);
  G_OBJECT_CLASS (elector_status_view_parent_class)->dispose (object);
}

static void
elector_status_view_class_init (ElectorStatusViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_status_view_dispose;
  ELECTOR_VIEW_CLASS (klass)->update = elector_status_view_update;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-status-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorStatusView, row, button, icon, words, remedy, option, popover, sentences,
                         disclosure, details);
  ELECTOR_BIND_CALLBACKS (widget_class, remedy_cb, option_cb);
}

static void
elector_status_view_init (ElectorStatusView *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  elector_status_view_set_mode (self, ELECTOR_STATUS_OUTLOOK);
}

void
elector_status_view_set_mode (ElectorStatusView *self, ElectorStatusMode mode)
{
  gboolean is_brief = mode == ELECTOR_STATUS_VIOLATIONS;

  self->mode = mode;
  elector_css_class_set (self, "brief", is_brief);
  gtk_label_set_wrap (self->words, !is_brief);
  gtk_label_set_max_width_chars (self->words, is_brief ? -1 : 24);
  /* The columns of the Showdown have to stay equally high. */
  gtk_label_set_lines (self->words, mode == ELECTOR_STATUS_OUTLOOK ? 3 : -1);
  gtk_label_set_ellipsize (self->words, mode == ELECTOR_STATUS_REMEDIES ? PANGO_ELLIPSIZE_NONE : PANGO_ELLIPSIZE_END);
  gtk_widget_set_hexpand (GTK_WIDGET (self), !is_brief);
  gtk_widget_set_valign (GTK_WIDGET (self), is_brief ? GTK_ALIGN_START : GTK_ALIGN_FILL);
  elector_view_update (self);
}
