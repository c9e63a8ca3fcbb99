/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-showdown-page.h"

#include "protocols/registry.h"
#include "ui/views/controls/page-moves.h"
#include "ui/views/controls/elector-controls.h"
#include "ui/widgets/elector-fold.h"
#include "ui/widgets/elector-presentable.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"
#include "ui/widgets/text-slot.h"
#include "claim-cards.h"
#include "elector-claim-bar.h"
#include "elector-contestant.h"
#include "elector-showdown-details.h"

#include <glib/gi18n.h>

/* The widths from which the page has the details beside the stages, its usual text, and larger text. */
enum
{
  BESIDE = 1,
  USUAL,
  LARGE
};
static const int page_breaks[] = { 740, 1000, 1700 };

/* The widths of each column from which the contestants stand beside each other, and need one line for their heads. */
enum
{
  ABREAST = 1,
  ROOMY
};
static const int column_breaks[] = { 150, 340 };

struct _ElectorShowdownPage
{
  AdwBin parent_instance;

  ElectorShowdown *showdown;
  const ElectorShowdownClaim *claim;              /* whose script is played, or NULL */
  gint64 inspected[ELECTOR_SHOWDOWN_MAX];         /* the results of the claim's inspect() ... */
  const ElectorProtocol *inspected_for[ELECTOR_SHOWDOWN_MAX]; /* ... for these algorithms; NULL: not yet called */
  gboolean hides_answer;                          /* of a claim without a run, on a slide */
  gboolean was_shown;
  gboolean had_result;                            /* at the last move */
  gboolean has_chosen;                            /* A claim has been opened. */
  gboolean is_presented;
  ElectorContestant *views[ELECTOR_SHOWDOWN_MAX]; /* children of contestants; one that is not needed is hidden */
  ElectorMoves moves;

  /* Template children */
  ElectorClaimBar *claims;
  GtkBox *sides;
  GtkScrolledWindow *scroller;
  GtkWidget *about_slot;
  GtkLabel *about;
  GtkOrientable *reason_row;
  GtkWidget *reason_slot;
  GtkLabel *reason;
  GtkWidget *systems;
  GtkWidget *back;
  ElectorFold *columns;
  GtkBox *contestants;
  GtkWidget *details_scroller;
  ElectorShowdownDetails *details;
  ElectorControls *controls;
  GtkToggleButton *details_button;
  GtkWidget *leave;
  GtkWidget *third_box;
  GtkToggleButton *third;
  GtkLabel *third_name;
  GtkMenuButton *third_menu;
};

static void presentable_init (ElectorPresentableInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorShowdownPage, elector_showdown_page, ADW_TYPE_BIN,
                               G_IMPLEMENT_INTERFACE (ELECTOR_TYPE_PRESENTABLE, presentable_init))

/* --- Layout --- */

/* No child of the template: disposing of that would take it away from the bin, which would not know. */
static ElectorFold *
get_fold (ElectorShowdownPage *self)
{
  return ELECTOR_FOLD (adw_bin_get_child (ADW_BIN (self)));
}

static void
level_cb (ElectorShowdownPage *self)
{
  guint level = elector_fold_get_level (get_fold (self));
  GtkOrientation orientation = level < BESIDE ? GTK_ORIENTATION_VERTICAL : GTK_ORIENTATION_HORIZONTAL;

  gtk_orientable_set_orientation (GTK_ORIENTABLE (self->sides), orientation);
  gtk_orientable_set_orientation (self->reason_row, orientation);
  elector_css_class_set (self, "narrow", level < USUAL);
  elector_css_class_set (self, "large", level == LARGE);
}

static void
columns_level_cb (ElectorShowdownPage *self)
{
  guint level = elector_fold_get_level (self->columns);

  gtk_orientable_set_orientation (GTK_ORIENTABLE (self->contestants),
                                  level < ABREAST ? GTK_ORIENTATION_VERTICAL : GTK_ORIENTATION_HORIZONTAL);
  for (guint i = 0; i < ELECTOR_SHOWDOWN_MAX; i++)
    elector_contestant_set_narrow (self->views[i], level < ROOMY);
}

/* Larger letters need more room. */
static void
set_breaks (ElectorFold *fold, const int *widths, guint n_widths, guint factor)
{
  double scale = factor * MAX (elector_get_text_scale (GTK_WIDGET (fold)), 1);
  int breaks[ELECTOR_FOLD_MAX_BREAKS];

  for (guint i = 0; i < n_widths; i++)
    breaks[i] = (int) (widths[i] * scale);
  elector_fold_set_breaks (fold, n_widths, breaks);
}

static void
update_breaks (ElectorShowdownPage *self)
{
  set_breaks (get_fold (self), page_breaks, G_N_ELEMENTS (page_breaks), 1);
  set_breaks (self->columns, column_breaks, G_N_ELEMENTS (column_breaks),
              elector_showdown_get_n_contestants (self->showdown));
}

/* --- What is shown --- */

static ElectorTime
get_time (ElectorShowdownPage *self)
{
  return elector_player_get_time (ELECTOR_PLAYER (self->showdown));
}

static gboolean
has_run (ElectorShowdownPage *self)
{
  return self->claim == NULL || self->claim->quantity != NULL;
}

static gboolean
has_result (ElectorShowdownPage *self)
{
  return self->claim != NULL && (has_run (self) ? get_time (self) >= self->claim->until : !self->hides_answer);
}

/* A run shows its evidence only at its end: the user may play on from there. Cards are always shown. */
static gboolean
shows_evidence (ElectorShowdownPage *self, ElectorSimulation *simulation)
{
  ElectorTime time = elector_simulation_get_time (simulation);

  return self->claim != NULL && time == get_time (self) && (time == self->claim->until || !has_run (self));
}

/* Returns the number of contestant i, or -1 if it has none. */
static gint64
get_count (ElectorShowdownPage *self, const ElectorShowdownClaim *claim, guint i)
{
  ElectorSimulation *simulation = elector_showdown_get_contestant (self->showdown, i);
  const ElectorState *state = elector_simulation_get_state (simulation);

  if (claim->inspect != NULL && has_result (self))
    {
      if (self->inspected_for[i] != state->config->protocol)
        self->inspected[i] = claim->inspect (state->config->protocol);
      self->inspected_for[i] = state->config->protocol;
      return self->inspected[i];
    }
  if (claim->inspect != NULL || claim->quantity == NULL || get_time (self) <= claim->since
      || (self->claim == NULL && state->client.asked == 0))
    return -1;
  return elector_showdown_claim_count (claim, elector_simulation_get_trace (simulation), state);
}

/* A number is marked if it beats another and no comparable one beats it. The user's own faults may change which is
 * better, so a run with them has no mark. */
static gboolean
is_best (ElectorShowdownPage *self, const gint64 *counts, guint i)
{
  gboolean beats_any = FALSE;

  for (guint k = 0; k < elector_showdown_get_n_contestants (self->showdown) && has_result (self); k++)
    {
      ElectorSimulation *other = elector_showdown_get_contestant (self->showdown, k);
      gint64 lead = self->claim->more_is_better ? counts[i] - counts[k] : counts[k] - counts[i];
      gboolean is_comparable =
        counts[k] >= 0 && elector_showdown_claim_is_comparable (self->claim, elector_simulation_get_state (other));

      if ((is_comparable ? lead < 0 : k == i) || elector_run_get_last (elector_simulation_get_run (other)) != NULL)
        return FALSE;
      beats_any |= counts[k] >= 0 && lead > 0;
    }
  return beats_any;
}

/* Shows the contestants' numbers, and stores them in counts. A run without a claim counts lost writes, once a client
 * writes. */
static void
update_counts (ElectorShowdownPage *self, gint64 *counts)
{
  const ElectorShowdownClaim *claim = self->claim != NULL ? self->claim : elector_showdown_claims_find ("partitions");
  guint n = elector_showdown_get_n_contestants (self->showdown);

  for (guint i = 0; i < n; i++)
    counts[i] = get_count (self, claim, i);
  for (guint i = 0; i < n; i++)
    {
      ElectorSimulation *simulation = elector_showdown_get_contestant (self->showdown, i);

      if (elector_view_get_simulation (self->views[i]) != simulation) /* A new one is shown when all have changed. */
        continue;
      elector_contestant_show_claim (self->views[i], self->claim, shows_evidence (self, simulation));
      elector_contestant_show_count (self->views[i], counts[i] >= 0 ? claim : NULL, counts[i], is_best (self, counts, i));
    }
}

static void
append_question (ElectorShowdownPage *self, GString *text)
{
  g_string_append_printf (text, _("%s: %s"), _(self->claim->group), _(self->claim->text));
  elector_speech_append (text, _(self->claim->question));
}

static void
append_answer (ElectorShowdownPage *self, GString *text)
{
  if (self->claim == NULL || !g_str_equal (gtk_label_get_text (self->about), _(self->claim->question)))
    elector_speech_append (text, gtk_label_get_text (self->about));
  elector_speech_append (text, gtk_label_get_text (self->reason));
  for (guint i = 0; i < elector_showdown_get_n_contestants (self->showdown); i++)
    {
      g_autofree char *side = elector_contestant_describe (self->views[i]);

      elector_speech_append (text, side);
    }
}

static void
say (ElectorShowdownPage *self, void (*append) (ElectorShowdownPage *, GString *))
{
  g_autoptr (GString) text = g_string_new (NULL);

  if (self->claim != NULL && gtk_widget_get_mapped (GTK_WIDGET (self)))
    append (self, text);
  elector_speech_say (self, text->str);
}

char *
elector_showdown_page_describe (ElectorShowdownPage *self)
{
  GString *text = g_string_new (NULL);

  if (self->claim != NULL)
    append_question (self, text);
  if (self->claim == NULL || *gtk_label_get_text (self->reason) != '\0')
    append_answer (self, text);
  return g_string_free (text, FALSE);
}

/* Asks the question of the claim, and keeps the score while the run answers it. The result is spoken. */
static void
update_score (ElectorShowdownPage *self)
{
  const ElectorShowdownClaim *claim = self->claim;
  gint64 counts[ELECTOR_SHOWDOWN_MAX] = { 0 };
  g_autofree char *score = NULL, *caption = NULL;

  update_counts (self, counts);
  if (claim == NULL)
    return;
  if (has_result (self) || counts[0] + counts[1] > 0)
    score = elector_showdown_claim_format_score (claim, counts[0], counts[1]);
  gtk_label_set_label (self->about, score != NULL ? score : _(claim->question));
  /* The reason is about the claim's own run, and the user's faults can make it false. */
  if (has_result (self)
      && elector_run_get_last (elector_simulation_get_run (elector_showdown_get_timekeeper (self->showdown))) == NULL)
    caption = g_strdup (_(claim->reason));
  else if (has_run (self) && get_time (self) > claim->start)
    caption = elector_showdown_format_caption (self->showdown);
  gtk_label_set_label (self->reason, caption != NULL ? caption : "");
  if (has_result (self) && !self->had_result)
    say (self, append_answer);
  self->had_result = has_result (self);
}

static void
set_hides_answer (ElectorShowdownPage *self, gboolean hides_answer)
{
  self->hides_answer = hides_answer;
  update_score (self);
}

/* Starting a claim without a run shows its answer. */
static void
playing_cb (ElectorShowdownPage *self)
{
  if (!has_run (self) && elector_simulation_halt (elector_showdown_get_timekeeper (self->showdown)) != NULL)
    set_hides_answer (self, FALSE);
}

/* Whether the window is in presentation mode, perhaps still with another page. */
static gboolean
is_window_presenting (ElectorShowdownPage *self)
{
  return gtk_widget_has_css_class (GTK_WIDGET (gtk_widget_get_root (GTK_WIDGET (self))), "hall");
}

static void
map_cb (ElectorShowdownPage *self)
{
  say (self, append_question);
  if (!self->was_shown && self->claim != NULL && !is_window_presenting (self) && elector_has_motion (GTK_WIDGET (self))
      && !elector_speech_is_active ())
    elector_player_set_playing (ELECTOR_PLAYER (self->showdown), TRUE);
  self->was_shown = TRUE;
}

static void
details_toggled_cb (ElectorShowdownPage *self, GtkToggleButton *button)
{
  elector_speech_say (self, gtk_toggle_button_get_active (button) ? _("Details are shown.") : _("Details are hidden."));
}

static void
toggle_details_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorShowdownPage *self = ELECTOR_SHOWDOWN_PAGE (widget);

  if (gtk_widget_get_focus_child (self->details_scroller) != NULL)
    gtk_widget_grab_focus (GTK_WIDGET (self->details_button));
  gtk_toggle_button_set_active (self->details_button, !gtk_toggle_button_get_active (self->details_button));
}

static void
unmap_cb (ElectorShowdownPage *self)
{
  elector_player_set_playing (ELECTOR_PLAYER (self->showdown), FALSE);
}

static const ElectorProtocol *
get_protocol (ElectorShowdownPage *self, guint i)
{
  ElectorSimulation *simulation = elector_showdown_get_contestant (self->showdown, i);

  return elector_scenario_get_config (elector_simulation_get_scenario (simulation))->protocol;
}

static void
scenario_cb (ElectorShowdownPage *self)
{
  const char *title = elector_scenario_get_title (elector_showdown_get_script (self->showdown));
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n), *claim = NULL;

  if (elector_showdown_get_branch_name (self->showdown, 0) != NULL)
    title = _("Two branches of one run, at the same time");
  for (guint i = 0; i < n; i++)
    if (g_strcmp0 (title, _(claims[i].text)) == 0)
      claim = &claims[i];
  self->claim = claim;
  self->moves.end = claim != NULL ? claim->until : 0;
  elector_showdown_set_period (self->showdown, claim != NULL ? claim->start : 0, self->moves.end);
  for (guint i = 0; i < ELECTOR_SHOWDOWN_MAX; i++)
    {
      elector_contestant_show_claim (self->views[i], claim, FALSE);
      self->inspected_for[i] = NULL;
    }
  elector_controls_set_has_run (self->controls, has_run (self));
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "moves.go", has_run (self));
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "moves.next", has_run (self));
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "moves.previous", has_run (self));
  elector_claim_bar_set_current (self->claims, claim);
  elector_showdown_details_show (self->details, self->showdown, claim);
  gtk_label_set_label (self->about, title != NULL ? title : _("The same system, the same faults, the same time"));
  gtk_label_set_label (self->reason, "");
  gtk_widget_set_visible (self->systems, claim != NULL && claim->systems != NULL);
  gtk_widget_set_visible (GTK_WIDGET (self->columns), !gtk_widget_get_visible (self->systems));
  if (gtk_widget_get_visible (self->systems) && gtk_widget_get_first_child (self->systems) == NULL)
    elector_claim_cards_add_systems (GTK_BOX (self->systems), claim);
  update_score (self);
}

static void
logs_toggled_cb (ElectorShowdownPage *self, GtkCheckButton *button)
{
  for (guint i = 0; i < ELECTOR_SHOWDOWN_MAX; i++)
    elector_contestant_set_shows_logs (self->views[i], gtk_check_button_get_active (button));
}

static void
update_third (ElectorShowdownPage *self)
{
  guint n = elector_showdown_get_n_contestants (self->showdown);
  const char *name = _(elector_showdown_get_third (self->showdown)->name);
  /* Translators: a button; %s is the name of an algorithm */
  g_autofree char *offer = g_strdup_printf (_("Add %s"), name);

  gtk_toggle_button_set_active (self->third, n > ELECTOR_SHOWDOWN_MIN);
  gtk_label_set_label (self->third_name, n > ELECTOR_SHOWDOWN_MIN ? name : offer);
  gtk_widget_set_visible (self->third_box, elector_showdown_get_branch_name (self->showdown, 0) == NULL);
}

/* The views stay: GTK 4.8 loses a click on a widget that was replaced under a resting pointer. */
static void
contestants_changed_cb (ElectorShowdownPage *self)
{
  guint n = elector_showdown_get_n_contestants (self->showdown);

  for (guint i = 0; i < ELECTOR_SHOWDOWN_MAX; i++)
    {
      const char *branch = elector_showdown_get_branch_name (self->showdown, i);

      gtk_widget_set_visible (GTK_WIDGET (self->views[i]), i < n);
      elector_view_set_simulation (self->views[i], i < n ? elector_showdown_get_contestant (self->showdown, i) : NULL);
      if (i < n)
        elector_contestant_set_name (self->views[i], branch != NULL ? branch : _(get_protocol (self, i)->name));
    }
  scenario_cb (self);
  gtk_widget_set_visible (self->back, elector_showdown_get_branch_name (self->showdown, 0) != NULL);
  update_third (self);
  update_breaks (self);
}

/* From branches back to algorithms. */
static void
back_cb (ElectorShowdownPage *self)
{
  g_autoptr (ElectorScenario) script = g_object_ref (elector_showdown_get_script (self->showdown));

  elector_showdown_set_script (self->showdown, script);
}

static void
third_toggled_cb (ElectorShowdownPage *self)
{
  if (self->showdown != NULL) /* it still is, while the window closes */
    elector_showdown_set_n_contestants (self->showdown, ELECTOR_SHOWDOWN_MIN
                                                          + gtk_toggle_button_get_active (self->third));
}

/* The menu is made when it opens, because the editor registers algorithms at any time. */
static void
make_third_menu_cb (GtkMenuButton *button, gpointer user_data)
{
  g_autoptr (GMenu) menu = g_menu_new ();

  for (guint i = ELECTOR_SHOWDOWN_MIN; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      g_autofree char *label = elector_text_escape_mnemonics (_(protocol->name));
      g_autoptr (GMenuItem) item = g_menu_item_new (label, NULL);

      g_menu_item_set_action_and_target (item, "showdown.choose-third", "s", protocol->id);
      if (!protocol->is_leaderless) /* The Showdown compares elections. */
        g_menu_append_item (menu, item);
    }
  gtk_menu_button_set_menu_model (button, G_MENU_MODEL (menu));
}

static void
choose_third_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  const ElectorProtocol *protocol = elector_registry_find_protocol (g_variant_get_string (parameter, NULL));

  if (protocol != NULL)
    elector_showdown_set_third (ELECTOR_SHOWDOWN_PAGE (widget)->showdown, protocol);
}

/* The third algorithm may have been edited while another page was shown. */
static void
renew_third (ElectorShowdownPage *self)
{
  const ElectorProtocol *third = elector_showdown_get_third (self->showdown);

  if (elector_showdown_get_n_contestants (self->showdown) > ELECTOR_SHOWDOWN_MIN
      && get_protocol (self, ELECTOR_SHOWDOWN_MIN) != third)
    elector_showdown_set_third (self->showdown, third);
}

/* The script with another number of nodes, and without what it does to them. */
static void
nodes_requested_cb (ElectorShowdownPage *self, guint n_nodes)
{
  ElectorPlayer *player = ELECTOR_PLAYER (self->showdown);
  gboolean playing = elector_player_get_playing (player);
  g_autoptr (ElectorScenario) script = NULL;

  script = elector_scenario_new_resized (elector_showdown_get_script (self->showdown), n_nodes);
  elector_showdown_set_script (self->showdown, script);
  elector_player_set_playing (player, playing);
}

/* Shows the question of a claim, paused at the start of its script. */
static void
open_claim (ElectorShowdownPage *self, const ElectorShowdownClaim *claim)
{
  g_autoptr (ElectorScenario) script = elector_showdown_claim_write_script (claim);

  self->has_chosen = TRUE;
  self->hides_answer = claim->quantity == NULL;
  elector_showdown_set_script (self->showdown, script);
  gtk_adjustment_set_value (gtk_scrolled_window_get_vadjustment (self->scroller), 0);
  say (self, append_question);
}

static void
show_first_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorShowdownPage *self = ELECTOR_SHOWDOWN_PAGE (widget);
  guint n;

  if (self->claim != NULL)
    open_claim (self, elector_showdown_claims_get (&n));
  else
    elector_showdown_rewind (self->showdown);
}

static void
show_claim_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorShowdownPage *self = ELECTOR_SHOWDOWN_PAGE (widget);
  const ElectorShowdownClaim *claim = elector_showdown_claims_find (g_variant_get_string (parameter, NULL));

  if (claim == NULL)
    return;
  open_claim (self, claim);
  elector_player_set_playing (ELECTOR_PLAYER (self->showdown), TRUE);
}

/* --- Presentation mode: each claim is a question, a run and a result. Another script goes by its key events. --- */

/* Returns the claim after or before the current one, or NULL. */
static const ElectorShowdownClaim *
find_neighbor (ElectorShowdownPage *self, int step)
{
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);
  gssize i = self->claim - claims + step;

  return i >= 0 && i < (gssize) n ? &claims[i] : NULL;
}

/* The controls keep their room, so that the stages do not move. A presentation that comes from another page begins
 * at the first claim, unless one was chosen. */
static void
present (ElectorPresentable *page, ElectorPresentation presentation)
{
  ElectorShowdownPage *self = ELECTOR_SHOWDOWN_PAGE (page);
  gboolean begins = !self->is_presented && presentation != ELECTOR_PRESENTATION_OFF;
  guint n;

  self->is_presented = presentation != ELECTOR_PRESENTATION_OFF;
  elector_widget_set_shown (self->controls, presentation != ELECTOR_PRESENTATION_SLIDE);
  gtk_widget_set_visible (self->leave, self->is_presented);
  /* A resting pointer would emphasize a link. */
  gtk_widget_set_can_target (GTK_WIDGET (self->contestants), presentation != ELECTOR_PRESENTATION_SLIDE);
  if (begins)
    gtk_toggle_button_set_active (self->details_button, FALSE);
  if (begins && !self->has_chosen && self->claim != NULL && is_window_presenting (self))
    open_claim (self, elector_showdown_claims_get (&n));
  if (!self->is_presented)
    set_hides_answer (self, FALSE);
}

static gboolean
is_past_question (ElectorShowdownPage *self)
{
  return has_run (self) ? get_time (self) > self->claim->start : has_result (self);
}

static void
show_next (ElectorPresentable *page)
{
  ElectorShowdownPage *self = ELECTOR_SHOWDOWN_PAGE (page);
  ElectorPlayer *player = ELECTOR_PLAYER (self->showdown);

  if (self->claim == NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "moves.next", "(uuu)", ELECTOR_LANDMARK_BEAT, 0, 0);
  else if (!has_result (self) && elector_player_get_playing (player))
    elector_player_seek_time (player, self->claim->until);
  else if (!has_result (self))
    elector_player_set_playing (player, TRUE);
  else if (find_neighbor (self, 1) != NULL)
    open_claim (self, find_neighbor (self, 1));
}

static void
show_previous (ElectorPresentable *page)
{
  ElectorShowdownPage *self = ELECTOR_SHOWDOWN_PAGE (page);
  ElectorPlayer *player = ELECTOR_PLAYER (self->showdown);

  if (self->claim == NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "moves.previous", "(uuu)", ELECTOR_LANDMARK_BEAT, 0, 0);
  else if (is_past_question (self) || elector_player_get_playing (player))
    {
      self->hides_answer = !has_run (self);
      elector_showdown_rewind (self->showdown);
      say (self, append_question);
    }
  else if (find_neighbor (self, -1) != NULL)
    {
      open_claim (self, find_neighbor (self, -1));
      self->hides_answer = FALSE;
      elector_player_seek_time (player, self->claim->until);
    }
}

static gboolean
is_at_start (ElectorPresentable *page)
{
  ElectorShowdownPage *self = ELECTOR_SHOWDOWN_PAGE (page);

  if (elector_player_get_playing (ELECTOR_PLAYER (self->showdown)))
    return FALSE;
  if (self->claim == NULL)
    return get_time (self) <= 0;
  return !is_past_question (self) && find_neighbor (self, -1) == NULL;
}

static void
presentable_init (ElectorPresentableInterface *iface)
{
  iface->present = present;
  iface->has_leave_button = TRUE;
  iface->next = show_next;
  iface->previous = show_previous;
  iface->is_at_start = is_at_start;
}

/* --- The widget --- */

static void
elector_showdown_page_dispose (GObject *object)
{
  ElectorShowdownPage *self = ELECTOR_SHOWDOWN_PAGE (object);

  elector_moves_set_player (&self->moves, NULL);
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_SHOWDOWN_PAGE);
  g_clear_object (&self->showdown);
  G_OBJECT_CLASS (elector_showdown_page_parent_class)->dispose (object);
}

static void
elector_showdown_page_class_init (ElectorShowdownPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_showdown_page_dispose;
  gtk_widget_class_install_action (widget_class, "showdown.show-claim", "s", show_claim_action);
  gtk_widget_class_install_action (widget_class, "showdown.show-first", NULL, show_first_action);
  gtk_widget_class_install_action (widget_class, "showdown.choose-third", "s", choose_third_action);
  gtk_widget_class_install_action (widget_class, "showdown.toggle-details", NULL, toggle_details_action);
  elector_moves_install_actions (widget_class);

  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_CLAIM_BAR, ELECTOR_TYPE_CONTROLS, ELECTOR_TYPE_FOLD, ELECTOR_TYPE_SHOWDOWN_DETAILS);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-showdown-page.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorShowdownPage, claims, sides, scroller, about_slot, about, reason_row,
                         reason_slot, reason, systems, back, columns, contestants, details_scroller, details, controls,
                         details_button, third_box, third, third_name, third_menu);
  ELECTOR_BIND_CALLBACKS (widget_class, nodes_requested_cb, back_cb, level_cb, columns_level_cb, third_toggled_cb,
                          details_toggled_cb, unmap_cb);
}

static void
elector_showdown_page_init (ElectorShowdownPage *self)
{
  const ElectorShowdownClaim *first = elector_showdown_claims_find ("partitions");
  g_autoptr (ElectorScenario) script = elector_showdown_claim_write_script (first);
  ElectorSimulation *timekeeper;

  self->showdown = elector_showdown_new (script);
  timekeeper = elector_showdown_get_timekeeper (self->showdown);
  gtk_widget_init_template (GTK_WIDGET (self));
  elector_text_slot_reserve (self->about_slot, self->about, _(first->question));
  elector_text_slot_reserve (self->reason_slot, self->reason, _(first->reason));
  g_object_bind_property (self->details_button, "active", self->details_scroller, "visible", G_BINDING_DEFAULT);
  elector_controls_set_are_several (self->controls, GTK_WIDGET (self->details_button), self->third_box);
  self->leave = elector_presentable_new_leave_button ();
  gtk_widget_set_visible (self->leave, FALSE);
  gtk_box_append (GTK_BOX (gtk_widget_get_parent (GTK_WIDGET (self->details_button))), self->leave);
  elector_moves_init (&self->moves, GTK_WIDGET (self), self->controls);
  elector_moves_set_player (&self->moves, ELECTOR_PLAYER (self->showdown));
  elector_view_set_simulation (self->controls, timekeeper);
  g_signal_connect_object (timekeeper, "notify::scenario", G_CALLBACK (scenario_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (timekeeper, "notify::playing", G_CALLBACK (playing_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->showdown, "moved", G_CALLBACK (update_score), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->showdown, "contestants-changed", G_CALLBACK (contestants_changed_cb), self,
                           G_CONNECT_SWAPPED);
  gtk_menu_button_set_create_popup_func (self->third_menu, make_third_menu_cb, NULL, NULL);
  g_signal_connect (self, "map", G_CALLBACK (renew_third), NULL);
  g_signal_connect (self, "map", G_CALLBACK (map_cb), NULL);
  g_signal_connect_object (elector_showdown_details_get_logs_button (self->details), "toggled",
                           G_CALLBACK (logs_toggled_cb), self, G_CONNECT_SWAPPED);
  for (guint i = 0; i < ELECTOR_SHOWDOWN_MAX; i++)
    {
      self->views[i] = elector_contestant_new (self->showdown, self->views[0]);
      gtk_box_append (self->contestants, GTK_WIDGET (self->views[i]));
    }
  contestants_changed_cb (self);
  elector_showdown_rewind (self->showdown);
}

/* What competes here. Borrowed. */
ElectorShowdown *
elector_showdown_page_get_showdown (ElectorShowdownPage *self)
{
  return self->showdown;
}
