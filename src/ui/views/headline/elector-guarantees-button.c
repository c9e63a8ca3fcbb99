/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-guarantees-button.h"

#include "core/judge-text.h"
#include "outlook/header.h"
#include "trace/warning.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

/* The last warning about a property. It is kept, because the view is updated in every frame. */
typedef struct
{
  guint position;
  char *text; /* or NULL */
} Warning;

struct _ElectorGuaranteesButton
{
  ElectorView parent_instance;

  ElectorTrace *trace; /* of the warnings, a weak pointer */
  Warning warnings[ELECTOR_N_PROPERTIES];
  ElectorTime time; /* at which the sentences are true */

  /* Template children */
  GtkWidget *button;
  GtkPopover *popover;
  GtkLabel *heading;
  GtkLabel *sentences;
  GtkWidget *disclosure;
  GtkLabel *details;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorGuaranteesButton, elector_guarantees_button, ELECTOR_TYPE_VIEW)

static void
forget_warnings (ElectorGuaranteesButton *self)
{
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    g_clear_pointer (&self->warnings[i].text, g_free);
}

/* Returns the warning about a property at the cursor, or NULL if it has none. */
static const char *
get_warning (ElectorGuaranteesButton *self, const ElectorState *state, ElectorProperty property)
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

/* The monitor looks only when something changes, but an outage lasts until the present. */
static char *
format_finding (const ElectorState *state, ElectorProperty property)
{
  ElectorFinding finding = state->judge.findings[property];

  finding.time = state->time;
  return elector_state_format_finding (state, &finding, property);
}

/* Lists what the judge says, one property a line; what is wrong takes several, so it gets space between. The details of
 * warnings are appended to details. */
static char *
format_sentences (ElectorGuaranteesButton *self, const ElectorState *state, const ElectorProperty *listed, guint n,
                  GString *details)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < n; i++)
    {
      const ElectorFinding *finding = &state->judge.findings[listed[i]];
      g_autofree char *sentence = format_finding (state, listed[i]);
      const char *warning = get_warning (self, state, listed[i]);
      const char *vacuous =
          finding->verdict == ELECTOR_VERDICT_HOLDS ? elector_state_explain_vacuous (state, listed[i]) : NULL;

      if (i > 0)
        g_string_append (text, state->judge.findings[listed[i - 1]].verdict == ELECTOR_VERDICT_HOLDS ? "\n" : "\n\n");
      g_string_append_printf (text, "%s %s",
                              elector_verdict_get_mark (vacuous != NULL ? ELECTOR_VERDICT_WAITING : finding->verdict),
                              warning != NULL   ? warning
                              : vacuous != NULL ? vacuous
                                                : sentence);
      if (warning != NULL)
        g_string_append_printf (details, "%s%s", details->len > 0 ? "\n\n" : "", sentence);
    }
  return g_string_free (text, FALSE);
}

/* Lists what is violated, and then what holds. An open popover keeps its text, so that it can be read. */
static void
elector_guarantees_button_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorGuaranteesButton *self = ELECTOR_GUARANTEES_BUTTON (view);
  const ElectorState *state = elector_simulation_get_state (simulation);
  ElectorProperty listed[ELECTOR_N_PROPERTIES];
  guint n = elector_state_list_wrong (state, listed);
  g_autoptr (GString) details = NULL;
  g_autofree char *sentences = NULL;

  if (gtk_widget_get_visible (GTK_WIDGET (self->popover)))
    return;
  self->time = state->time;
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if (elector_state_judges (state, (ElectorProperty) i) && state->judge.findings[i].verdict == ELECTOR_VERDICT_HOLDS)
      listed[n++] = (ElectorProperty) i;
  details = g_string_new (NULL);
  sentences = format_sentences (self, state, listed, n, details);
  if (n == 0)
    {
      g_free (sentences);
      sentences = g_strdup (_ ("No guarantee has been tested yet."));
    }
  if (g_str_equal (sentences, gtk_label_get_label (self->sentences))
      && g_str_equal (details->str, gtk_label_get_label (self->details)))
    return;
  gtk_label_set_label (self->sentences, sentences);
  gtk_label_set_label (self->details, details->str);
  gtk_widget_set_visible (self->disclosure, details->len > 0);
  elector_speech_describe (self->button, sentences);
}

/* The run may go on while the popover keeps its text, so the heading names the time of that text. */
static void
show_cb (ElectorGuaranteesButton *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  g_autofree char *time = NULL;
  g_autofree char *heading = NULL;

  if (simulation == NULL)
    return;
  time = elector_config_format_seconds (elector_simulation_get_state (simulation)->config, self->time);
  /* Translators: a time of the run, like "2.220 s" */
  heading = g_strdup_printf (_ ("Guarantees at %s"), time);
  gtk_label_set_label (self->heading, heading);
}

static void
closed_cb (ElectorGuaranteesButton *self)
{
  elector_view_queue_update (self);
}

static void
elector_guarantees_button_dispose (GObject *object)
{
  ElectorGuaranteesButton *self = ELECTOR_GUARANTEES_BUTTON (object);

  g_clear_weak_pointer (&self->trace);
  forget_warnings (self);
  G_OBJECT_CLASS (elector_guarantees_button_parent_class)->dispose (object);
}

static void
elector_guarantees_button_class_init (ElectorGuaranteesButtonClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = elector_guarantees_button_dispose;
  ELECTOR_VIEW_CLASS (klass)->update = elector_guarantees_button_update;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-guarantees-button.ui");
  ELECTOR_BIND_CHILDREN (GTK_WIDGET_CLASS (klass), ElectorGuaranteesButton, button, popover, heading, sentences,
                         disclosure, details);
  ELECTOR_BIND_CALLBACKS (GTK_WIDGET_CLASS (klass), show_cb, closed_cb);
}
