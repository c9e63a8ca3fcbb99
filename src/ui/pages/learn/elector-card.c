/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-card.h"

#include "protocols/registry.h"
#include "run/elector-library.h"
#include "ui/widgets/elector-vignette.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

#define REASON_HEIGHT 220

/* Times in the scenario "without-a-leader", in its twin with Raft, and in "same-order". */
#define BEFORE_WRITES (460 * ELECTOR_MSEC)
#define DIVERGED_MOMENT (600 * ELECTOR_MSEC)
#define AGREED_MOMENT (810 * ELECTOR_MSEC)
#define SAME_ORDER_MOMENT (2480 * ELECTOR_MSEC)

struct _ElectorCard
{
  GtkButton parent_instance;

  ElectorLesson *lesson; /* or NULL */
  const char *mark;      /* or NULL */
  ElectorVignette *sequel; /* the picture beside the first, or NULL */

  /* Template children */
  GtkBox *pictures;
  ElectorVignette *picture;
  GtkLabel *number;
  GtkWidget *done;
  GtkLabel *title;
  GtkLabel *text;
  GtkLabel *state;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorCard, elector_card, GTK_TYPE_BUTTON)

static char *
format_state (ElectorCard *self, const ElectorLessonProgress *progress)
{
  const ElectorChallenge *challenge = self->lesson->challenge;
  guint n_questions = elector_lesson_count_questions (self->lesson), best = progress->n_interventions;

  /* Earlier releases could store a score of 0 for a challenge that was won. */
  if (challenge != NULL && progress->n_interventions > 0)
    return g_strdup_printf (ngettext ("Best: %d intervention", "Best: %d interventions", best), (int) best);
  if (challenge != NULL)
    return g_strdup_printf (ngettext ("At most %u intervention", "At most %u interventions",
                                      challenge->n_interventions),
                            challenge->n_interventions);
  if (progress->is_done && progress->n_questions == 0)
    return g_strdup (C_("lesson", "Done"));
  if (progress->is_done)
    return g_strdup_printf (_("%d of %u correct"), (int) progress->n_right, progress->n_questions);
  if (progress->step > 0)
    return g_strdup_printf (_("Continue with step %d of %u"), (int) progress->step + 1, self->lesson->steps->len);
  return g_strdup_printf (ngettext ("%u question", "%u questions", n_questions), n_questions);
}

static void
update (ElectorCard *self)
{
  ElectorLessonProgress progress = elector_lesson_progress_read (elector_settings_get (), self->lesson);
  gboolean done = progress.is_done;
  g_autofree char *state = format_state (self, &progress);
  g_autofree char *marked = g_strdup_printf ("<b>%s</b>\n%s", self->mark, state);

  gtk_label_set_markup (self->state, self->mark != NULL && !done && progress.step == 0 ? marked : state);
  gtk_widget_set_visible (self->done, done);
  gtk_widget_set_visible (GTK_WIDGET (self->number), !done);
}

static void
elector_card_dispose (GObject *object)
{
  ElectorCard *self = ELECTOR_CARD (object);

  g_clear_object (&self->lesson);
  self->sequel = NULL;
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_CARD);
  G_OBJECT_CLASS (elector_card_parent_class)->dispose (object);
}

static void
elector_card_class_init (ElectorCardClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_card_dispose;
  g_type_ensure (ELECTOR_TYPE_VIGNETTE);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-card.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorCard, pictures, picture, number, done, title, text, state);
}

static ElectorCard *
make_card (const char *title, const char *text, ElectorScenario *run, ElectorTime moment, int height)
{
  ElectorCard *self = g_object_new (ELECTOR_TYPE_CARD, NULL);

  gtk_label_set_label (self->title, title);
  elector_label_tell (self->text, text);
  gtk_widget_set_size_request (GTK_WIDGET (self->picture), -1, height);
  elector_vignette_show_run (self->picture, run, moment);
  return self;
}

/* Shows what a scenario that comes with the program proves. */
GtkWidget *
elector_card_new (const char *title, const char *text, const char *scenario, ElectorTime moment)
{
  g_autoptr (ElectorScenario) run = elector_library_load (scenario, NULL);
  ElectorCard *self = make_card (title, text, run, moment, REASON_HEIGHT);

  gtk_widget_set_visible (gtk_widget_get_parent (GTK_WIDGET (self->state)), FALSE);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (self), "(sxb)", scenario, moment, FALSE);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self), "win.show-moment");
  return GTK_WIDGET (self);
}

/* Returns a scenario with the same writes, in which node 1 leads a Raft cluster. */
static ElectorScenario *
add_leader (ElectorScenario *scenario)
{
  g_auto (ElectorScenarioParts) parts = { 0 };

  elector_scenario_parts_copy (&parts, scenario);
  elector_scenario_parts_drop_point (&parts);
  elector_scenario_parts_set_protocol (&parts, elector_registry_find_protocol ("raft"));
  elector_scenario_parts_add_fault (&parts, "0s campaign 1", NULL); /* cannot fail: every cluster has a node 1 */
  /* With equal delays the writes keep their order, so the nodes end with the value that a reader expects. */
  parts.network.delay.high = parts.network.delay.low;
  return elector_scenario_new (&parts);
}

/* Without Python, the program without a leader cannot run. The card then shows and opens only Raft. */
static void
leaderless_map_cb (ElectorCard *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self->picture);

  if (elector_simulation_get_error (simulation) == NULL)
    return;
  gtk_widget_set_visible (GTK_WIDGET (self->picture), FALSE);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (self), "(sxb)", "same-order", (gint64) SAME_ORDER_MOMENT, FALSE);
}

/* Shows the same writes without a leader and with one, side by side. They play one after the other. */
GtkWidget *
elector_card_new_for_copies (const char *title, const char *text)
{
  g_autoptr (ElectorScenario) leaderless = elector_library_load ("without-a-leader", NULL);
  g_autoptr (ElectorScenario) led = leaderless != NULL ? add_leader (leaderless) : NULL;
  ElectorCard *self = ELECTOR_CARD (elector_card_new (title, text, "without-a-leader", DIVERGED_MOMENT));

  if (led == NULL)
    return GTK_WIDGET (self);
  self->sequel = g_object_new (ELECTOR_TYPE_VIGNETTE, "height-request", REASON_HEIGHT, NULL);
  gtk_box_append (self->pictures, GTK_WIDGET (self->sequel));
  elector_vignette_show_run (self->sequel, led, AGREED_MOMENT);
  elector_vignette_show_copies (self->picture, _("Without a leader"), BEFORE_WRITES, self->sequel);
  elector_vignette_show_copies (self->sequel, _("With a leader"), BEFORE_WRITES, self->picture);
  g_signal_connect_object (self->picture, "map", G_CALLBACK (leaderless_map_cb), self,
                           G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  return GTK_WIDGET (self);
}

/* Shows a story that a lesson tells, with the lesson's picture. */
GtkWidget *
elector_card_new_for_story (const char *title, const char *text, ElectorLesson *lesson)
{
  ElectorCard *self = make_card (title, text, lesson->picture, lesson->picture_time, REASON_HEIGHT);

  gtk_widget_set_visible (gtk_widget_get_parent (GTK_WIDGET (self->state)), FALSE);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (self), "s", lesson->id);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self), "win.start-lesson");
  return GTK_WIDGET (self);
}

/* number says which one it is, from 1. */
GtkWidget *
elector_card_new_for_lesson (ElectorLesson *lesson, guint number)
{
  g_autofree char *text = g_strdup_printf ("%u", number);
  ElectorCard *self = make_card (elector_scenario_get_title (lesson->scenario),
                                 lesson->challenge != NULL ? elector_scenario_get_description (lesson->scenario) : NULL,
                                 lesson->picture, lesson->picture_time, 116);

  self->lesson = g_object_ref (lesson);
  gtk_label_set_label (self->number, text);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (self), "s", lesson->id);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self), "win.start-lesson");
  g_signal_connect_object (elector_settings_get (), "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}

/* Borrowed. */
ElectorLesson *
elector_card_get_lesson (ElectorCard *self)
{
  return self->lesson;
}

/* Plays the run in the picture, or returns to the still. */
void
elector_card_set_playing (ElectorCard *self, gboolean playing)
{
  if (self->picture == NULL) /* The card has been disposed. */
    return;
  if (self->sequel != NULL
      && (elector_vignette_get_playing (self->sequel) || !gtk_widget_get_visible (GTK_WIDGET (self->picture))))
    elector_vignette_set_playing (self->sequel, playing);
  else
    elector_vignette_set_playing (self->picture, playing);
}

/* Makes it stand out by a word, which is static; NULL: it is like the others. */
void
elector_card_set_mark (ElectorCard *self, const char *mark)
{
  self->mark = mark;
  elector_css_class_set (self, "next", mark != NULL);
  update (self);
}
