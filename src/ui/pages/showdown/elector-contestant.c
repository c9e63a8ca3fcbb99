/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-contestant.h"

#include "claim-cards.h"
#include "experiments/claims-evidence.h"
#include "outlook/header.h"
#include "ui/views/controls/elector-time-bar.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/screen-pen.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"
#include "ui/widgets/text-slot.h"

#include <glib/gi18n.h>
#include <math.h>

/* The newest writes are marks, which get narrower so that all are in view. Where they have no room for a cross, those
 * that are lost stand out by their height. Lengths are shares of the height. */
#define MARK_PITCH 0.85
#define MARK_CROSSED 0.36
#define MARK_INSET 0.2
#define MARK_PITCH_MIN 4.0 /* in pixels */

struct _ElectorContestant
{
  ElectorView parent_instance;

  const ElectorShowdownClaim *claim; /* or NULL */
  guint end_position;                /* at which its evidence was found; 0 while none is shown */
  ElectorClaimEvidence *evidence;    /* on the stage, or NULL */
  char *evidence_text;               /* that or the cards in words, or NULL */

  /* Template children */
  GtkOrientable *head;
  GtkLabel *name;
  GtkWidget *state_slot;
  GtkLabel *state;
  GtkImage *warning;
  ElectorStage *stage;
  GtkBox *cards;
  GtkOrientable *score;
  GtkWidget *best;
  GtkLabel *count;
  GtkLabel *count_name;
  GtkDrawingArea *writes;
  ElectorTimeBar *bar;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorContestant, elector_contestant, ELECTOR_TYPE_VIEW)

/* NULL: nobody accepted it. */
static const ElectorStateWrite *
find_write (const ElectorStateClient *client, guint number)
{
  for (guint i = 0; i < client->n_recent; i++)
    if (client->recent[i].number == number)
      return &client->recent[i];
  return NULL;
}

/* Green: it is accepted. Red: it was, and got lost. Hollow: nobody accepted it. */
static void
draw_writes_cb (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  const ElectorStateClient *client = &elector_simulation_get_state (elector_view_get_simulation (user_data))->client;
  guint n = MIN (MIN (client->asked, ELECTOR_STATE_N_WRITES), (guint) (width / MARK_PITCH_MIN));
  double pitch = floor (MIN (height * MARK_PITCH, (double) width / MAX (n, 1))), size = floor (pitch * 0.85);
  gboolean has_crosses = size >= fmax (MARK_CROSSED * height, ELECTOR_FATE_MIN_SIGNED_SIZE);
  ElectorPen pen;

  elector_drawing_begin (&pen, GTK_WIDGET (area), cairo_reference (cr));
  for (guint i = 0; i < n; i++)
    {
      const ElectorStateWrite *write = find_write (client, client->asked - n + i + 1);
      gboolean lost = write != NULL && write->lost;
      ElectorFate fate = write == NULL ? ELECTOR_FATE_WAITING : lost ? ELECTOR_FATE_LOST : ELECTOR_FATE_ACCEPTED;
      double x = i * pitch, top = has_crosses || lost ? 0 : round (MARK_INSET * height);

      elector_fate_paint_square (&pen, fate, (ElectorBox) { x, top, size, height - 2 * top });
    }
  elector_drawing_end (&pen);
}

/* Only a warning has an icon, so that it does not depend on color alone. */
static void
elector_contestant_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorContestant *self = ELECTOR_CONTESTANT (view);
  g_auto (ElectorHeader) header = { 0 };

  elector_header_init (&header, elector_simulation_get_state (simulation), elector_simulation_get_outlook (simulation),
                       TRUE);
  gtk_label_set_label (self->state, header.headline);
  elector_css_class_set (self->head, "broken", header.tone == ELECTOR_VERDICT_BROKEN);
  elector_css_class_set (self->head, "broken-guarantee", header.tone == ELECTOR_VERDICT_BROKEN_PROMISE);
  gtk_widget_set_visible (GTK_WIDGET (self->warning), header.tone >= ELECTOR_VERDICT_BROKEN);
  gtk_widget_queue_draw (GTK_WIDGET (self->writes));
}

static gboolean
explain_cb (ElectorContestant *self, int x, int y, gboolean is_keyboard, GtkTooltip *tooltip)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  g_auto (ElectorHeader) header = { 0 };

  elector_header_init (&header, elector_simulation_get_state (simulation), elector_simulation_get_outlook (simulation),
                       TRUE);
  gtk_tooltip_set_text (tooltip, header.status);
  return *header.status != '\0';
}

static void
elector_contestant_finalize (GObject *object)
{
  ElectorContestant *self = ELECTOR_CONTESTANT (object);

  g_clear_pointer (&self->evidence, elector_claim_evidence_free);
  g_free (self->evidence_text);
  G_OBJECT_CLASS (elector_contestant_parent_class)->finalize (object);
}

static void
elector_contestant_class_init (ElectorContestantClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_contestant_finalize;
  ELECTOR_VIEW_CLASS (klass)->update = elector_contestant_update;
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_STAGE, ELECTOR_TYPE_TIME_BAR);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-contestant.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorContestant, head, name, state_slot, state, warning, stage, score, count,
                         count_name, writes, bar, cards, best);
  ELECTOR_BIND_CALLBACKS (widget_class, explain_cb);
}

/* It has no simulation yet. first: of those beside each other, or NULL: it is this one. */
ElectorContestant *
elector_contestant_new (ElectorShowdown *showdown, ElectorContestant *first)
{
  ElectorContestant *self = g_object_new (ELECTOR_TYPE_CONTESTANT, NULL);

  elector_stage_set_first (self->stage, first != NULL ? first->stage : self->stage);
  elector_time_bar_set_showdown (self->bar, showdown);
  elector_text_slot_reserve (self->state_slot, self->state, "");
  gtk_drawing_area_set_draw_func (self->writes, draw_writes_cb, self, NULL);
  return self;
}

void
elector_contestant_set_name (ElectorContestant *self, const char *name)
{
  gtk_label_set_label (self->name, name);
}

/* In a narrow column, what shares a line elsewhere takes two. */
void
elector_contestant_set_narrow (ElectorContestant *self, gboolean is_narrow)
{
  GtkOrientation orientation = is_narrow ? GTK_ORIENTATION_VERTICAL : GTK_ORIENTATION_HORIZONTAL;

  gtk_orientable_set_orientation (self->head, orientation);
  gtk_orientable_set_orientation (self->score, orientation);
  gtk_label_set_xalign (self->state, is_narrow ? 0 : 1);
}

void
elector_contestant_set_shows_logs (ElectorContestant *self, gboolean shows_logs)
{
  elector_stage_set_needs_grid (self->stage, shows_logs);
}

/* The cards have a run of their own, so that no playback key changes them. */
static void
show_cards (ElectorContestant *self, ElectorSimulation *simulation)
{
  g_autoptr (ElectorRun) run = elector_run_new (elector_simulation_get_scenario (simulation));
  ElectorTrace *trace = elector_run_get_trace (run);

  elector_run_advance (run, self->claim->until);
  self->evidence_text = elector_claim_cards_add_node (self->cards, self->claim->ending, trace,
                                                      elector_trace_get_end (trace), elector_trace_get_length (trace));
}

static void
show_evidence (ElectorContestant *self, ElectorSimulation *simulation)
{
  const ElectorState *state = elector_simulation_get_state (simulation);

  self->evidence =
    elector_claim_evidence_new (self->claim, elector_simulation_get_run (simulation), state, self->end_position);
  if (self->evidence == NULL)
    return;
  self->evidence_text = elector_claim_evidence_describe (self->evidence, state->config);
  elector_stage_set_focus (self->stage, &self->evidence->focus);
}

/* Shows the parts that a claim needs, and its evidence once it has ended. claim may be NULL. */
void
elector_contestant_show_claim (ElectorContestant *self, const ElectorShowdownClaim *claim, gboolean has_ended)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  guint position = has_ended ? elector_simulation_get_position (simulation) : 0;
  gboolean shows_run = claim == NULL || claim->quantity != NULL;

  if (claim == self->claim && position == self->end_position)
    return;
  self->claim = claim;
  self->end_position = position;
  elector_stage_set_focus (self->stage, NULL);
  g_clear_pointer (&self->evidence, elector_claim_evidence_free);
  g_clear_pointer (&self->evidence_text, g_free);
  elector_children_remove (self->cards);
  gtk_widget_set_visible (GTK_WIDGET (self->cards), !shows_run);
  gtk_widget_set_visible (GTK_WIDGET (self->stage), shows_run);
  gtk_widget_set_visible (GTK_WIDGET (self->bar), shows_run);
  gtk_widget_set_visible (gtk_widget_get_parent (self->state_slot), shows_run);
  elector_time_bar_set_large (self->bar, claim != NULL && claim->ending == ELECTOR_ENDING_TAKEOVER);
  if (claim != NULL && has_ended && claim->systems == NULL)
    (shows_run ? show_evidence : show_cards) (self, simulation);
}

/* Returns its name, its score and its evidence in words, or NULL without a score. */
char *
elector_contestant_describe (ElectorContestant *self)
{
  GString *text;

  if (*gtk_label_get_text (self->count) == '\0')
    return NULL;
  text = g_string_new (NULL);
  g_string_printf (text, "%s: %s %s", gtk_label_get_text (self->name), gtk_label_get_text (self->count),
                   gtk_label_get_text (self->count_name));
  if (gtk_widget_get_visible (self->best))
    elector_speech_append (text, _("The better result"));
  elector_speech_append (text, self->evidence_text);
  return g_string_free (text, FALSE);
}

/* Shows the number that counts for a claim; NULL: none does now, and its place stays free. Lost writes are red, and
 * have their marks beside them until the stage shows those. */
void
elector_contestant_show_count (ElectorContestant *self, const ElectorShowdownClaim *claim, gint64 value,
                               gboolean is_best)
{
  g_autofree char *text = claim != NULL ? elector_showdown_claim_format_count (claim, value) : g_strdup ("");
  gboolean loses = claim != NULL && g_strcmp0 (claim->quantity, "writes-lost") == 0;
  const ElectorState *state = elector_simulation_get_state (elector_view_get_simulation (self));
  g_autofree char *spoken = NULL;

  gtk_label_set_label (self->count, text);
  gtk_label_set_label (self->count_name,
                       claim != NULL ? elector_showdown_claim_get_count_name (claim, value, state) : "");
  elector_css_class_set (self->count, "error", loses && value > 0 && !is_best);
  elector_css_class_set (self->count, "success", is_best);
  gtk_widget_set_visible (self->best, is_best);
  elector_widget_set_shown (self->writes, loses && self->evidence == NULL);

  /* Tab stops only at the unit, so that speaks for the whole score. */
  spoken = elector_contestant_describe (self);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->count_name), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  spoken != NULL ? spoken : "", -1);
}
