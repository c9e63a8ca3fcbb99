/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-brief.h"

#include "protocols/bully.h"
#include "run/elector-library.h"
#include "run/elector-listing.h"
#include "run/elector-run.h"
#include "trace/landmark.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <string.h>

/* The run in which all of the lines do something. */
#define RUN "leader-crash"

/* How far a line is moved to the right for each space before it. */
#define INDENT 8

/* The answer to a question: what everybody should know of this algorithm. */
#define FIRST_SHOWN 17

/* By their labels. */
static const char *const lines[] = {
  "class", "def-no-leader", "leader-silent", "def-start-election", "if-electing", "already-running", "if-leader",
  "announce-again", "if-highest", "highest", "else-ask", "become-candidate", "for-higher", "if-higher", "ask-higher",
  "wait-for-ok", "def-on-election", "answer-ok", "take-over", "def-on-ok", "cancel-no-ok", "wait-for-victory",
  "def-no-ok", "no-answer", "def-on-victory", "believe-victory", "def-no-victory", "no-victory", "start-again",
};

struct _ElectorBrief
{
  AdwBin parent_instance;

  ElectorListing *listing;

  /* Template children */
  GtkListBox *list;
  GtkLabel *explanation;
  GtkActionable *watch;
};

G_DEFINE_FINAL_TYPE (ElectorBrief, elector_brief, ADW_TYPE_BIN)

static guint
find_line (ElectorBrief *self, const char *label)
{
  guint line = 0;

  while (g_strcmp0 (elector_listing_get_label (self->listing, line), label) != 0)
    line++;
  return line;
}

/* When the step of a line runs first after the crash, or ELECTOR_NEVER. */
static ElectorTime
find_time (int step)
{
  const ElectorLandmark landmark = { .kind = ELECTOR_LANDMARK_STEP, .type = (guint) step };
  g_autoptr (ElectorScenario) scenario = elector_library_load (RUN, NULL);
  g_autoptr (ElectorRun) run = NULL;
  ElectorTrace *trace;
  guint found;

  if (scenario == NULL)
    return ELECTOR_NEVER;
  run = elector_run_new (scenario);
  trace = elector_run_get_trace (run);
  elector_run_advance (run, elector_scenario_get_until (scenario));
  found = step >= 0 ? elector_landmark_find_next (&landmark, trace, 0) : ELECTOR_NO_RECORD;
  return found != ELECTOR_NO_RECORD ? elector_trace_get_record (trace, found)->time : ELECTOR_NEVER;
}

static void
selected_cb (ElectorBrief *self, GtkListBoxRow *row)
{
  g_autofree char *text = NULL;
  ElectorTime time;
  guint line;

  if (self->listing == NULL) /* the window closes, and the list loses its rows */
    return;
  line = find_line (self, lines[row != NULL ? gtk_list_box_row_get_index (row) : 0]);
  text = elector_listing_explain (self->listing, line);
  time = find_time (elector_listing_get_step (self->listing, line));
  gtk_label_set_label (self->explanation, text);
  gtk_widget_set_visible (GTK_WIDGET (self->watch), time != ELECTOR_NEVER);
  gtk_actionable_set_action_target (self->watch, "(sxb)", RUN, time, FALSE);
  gtk_actionable_set_action_name (self->watch, "win.show-moment");
}

/* Key words are bold. What is left out around a line does not push it to the right: it stands at most one level deeper
 * than the one before, which stands at depth. Returns where it stands. A line that wraps goes on there. */
static guint
add_line (ElectorBrief *self, const char *code, guint depth)
{
  guint own = (guint) strspn (code, " "), deepest = MIN (own, depth + 4);
  g_autoptr (GRegex) words = g_regex_new ("\\b(class|def|if|elif|else|for|in|not|and)\\b", 0, 0, NULL);
  g_autofree char *escaped = g_markup_printf_escaped ("<span insert_hyphens=\"false\">%s</span>", code + own);
  g_autofree char *markup = g_regex_replace (words, escaped, -1, 0, "<b>\\1</b>", 0, NULL);
  GtkWidget *label = elector_label_new (NULL, NULL);

  gtk_label_set_markup (GTK_LABEL (label), markup);
  gtk_widget_set_margin_start (label, (int) deepest * INDENT);
  gtk_list_box_append (self->list, label);
  return deepest;
}

/* Somebody looks: one line is selected already, to show what there is to find. */
static void
map_cb (ElectorBrief *self)
{
  if (gtk_list_box_get_selected_row (self->list) == NULL)
    gtk_list_box_select_row (self->list, gtk_list_box_get_row_at_index (self->list, FIRST_SHOWN));
}

static void
elector_brief_dispose (GObject *object)
{
  ElectorBrief *self = ELECTOR_BRIEF (object);

  g_clear_object (&self->listing);
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_BRIEF);
  G_OBJECT_CLASS (elector_brief_parent_class)->dispose (object);
}

static void
elector_brief_class_init (ElectorBriefClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_brief_dispose;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-brief.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorBrief, list, explanation, watch);
  ELECTOR_BIND_CALLBACKS (widget_class, map_cb, selected_cb);
}

static void
elector_brief_init (ElectorBrief *self)
{
  g_auto (GStrv) code = NULL;
  guint depth = 0;

  gtk_widget_init_template (GTK_WIDGET (self));
  self->listing = elector_listing_new (&elector_bully, ELECTOR_LISTING_PYTHON, 0);
  code = g_strsplit (elector_listing_get_text (self->listing), "\n", -1);
  for (guint i = 0; i < G_N_ELEMENTS (lines); i++)
    depth = add_line (self, code[find_line (self, lines[i])], depth);
}
