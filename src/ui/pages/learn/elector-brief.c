/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-brief.h"

#include "protocols/bully.h"
#include "run/elector-library.h"
#include "run/elector-listing.h"
#include "run/elector-run.h"
#include "trace/landmark.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>
#include <string.h>

/* The run in which all of the lines do something. */
#define RUN "leader-crash"

/* How far a line is moved to the right for each space before it. */
#define INDENT 8

/* The labels of the line that is selected at first, and of the first line that is omitted. Everything before that line
 * is shown, because code with a line left out can read like one of the algorithm's bugs. */
#define FIRST_SELECTED "ask-higher"
#define FIRST_OMITTED "section-detector"

/* The space above a line that follows a blank line in the listing, in pixels. */
#define GAP 6

struct _ElectorBrief
{
  AdwBin parent_instance;

  ElectorListing *listing;
  GArray *lines; /* of guint: the listing's line for each row, except for the last row, which marks the omission */

  /* Template children */
  GtkListBox *list;
  GtkWidget *note; /* Its parent is the box of the row that was selected last. */
  GtkLabel *explanation;
  GtkActionable *watch;
};

G_DEFINE_FINAL_TYPE (ElectorBrief, elector_brief, ADW_TYPE_BIN)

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
  ElectorTime time = ELECTOR_NEVER;
  guint index;

  if (self->listing == NULL || row == NULL) /* When the window closes, the list loses its rows. */
    return;
  index = (guint) gtk_list_box_row_get_index (row);
  if (index < self->lines->len)
    {
      guint line = g_array_index (self->lines, guint, index);

      text = elector_listing_explain (self->listing, line);
      time = find_time (elector_listing_get_step (self->listing, line));
    }
  else
    text = g_strdup (_("The omitted methods send heartbeats, start an election when the heartbeats stop, and keep the "
                       "node’s state and timers consistent. The Simulate page shows the whole program."));
  gtk_label_set_label (self->explanation, text);
  gtk_widget_set_visible (GTK_WIDGET (self->watch), time != ELECTOR_NEVER);
  gtk_actionable_set_action_target (self->watch, "(sxb)", RUN, time, FALSE);
  gtk_actionable_set_action_name (self->watch, "win.show-moment");
  elector_widget_move (self->note, gtk_list_box_row_get_child (row), NULL);
}

/* Keywords are bold. A margin replaces the indentation, so that a line that wraps continues at the same depth. */
static void
add_line (ElectorBrief *self, const char *code, gboolean follows_blank)
{
  int depth = (int) strspn (code, " ");
  g_autoptr (GRegex) words = g_regex_new ("#.*(*SKIP)(*FAIL)|\\b(class|def|if|elif|else|for|in|not|and|return)\\b", 0,
                                          0, NULL);
  g_autofree char *escaped = g_markup_printf_escaped ("<span insert_hyphens=\"false\">%s</span>", code + depth);
  g_autofree char *markup = g_regex_replace (words, escaped, -1, 0, "<b>\\1</b>", 0, NULL);
  GtkWidget *label = elector_label_new (NULL, "monospace");
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  gtk_label_set_markup (GTK_LABEL (label), markup);
  gtk_widget_set_margin_start (label, depth * INDENT);
  gtk_box_append (GTK_BOX (box), label);
  gtk_list_box_append (self->list, box);
  gtk_widget_set_margin_top (gtk_widget_get_parent (box), follows_blank ? GAP : 0);
}

/* One line is selected from the start, to show that lines have explanations. */
static void
map_cb (ElectorBrief *self)
{
  for (guint i = 0; i < self->lines->len && gtk_list_box_get_selected_row (self->list) == NULL; i++)
    if (g_strcmp0 (elector_listing_get_label (self->listing, g_array_index (self->lines, guint, i)), FIRST_SELECTED) == 0)
      gtk_list_box_select_row (self->list, gtk_list_box_get_row_at_index (self->list, (int) i));
}

static void
elector_brief_dispose (GObject *object)
{
  ElectorBrief *self = ELECTOR_BRIEF (object);

  g_clear_object (&self->listing);
  g_clear_pointer (&self->lines, g_array_unref);
  adw_bin_set_child (ADW_BIN (self), NULL); /* Otherwise both the template and the bin would unparent the list. */
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_BRIEF);
  G_OBJECT_CLASS (elector_brief_parent_class)->dispose (object);
}

static void
elector_brief_class_init (ElectorBriefClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_brief_dispose;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-brief.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorBrief, list, note, explanation, watch);
  ELECTOR_BIND_CALLBACKS (widget_class, map_cb, selected_cb);
}

static void
elector_brief_init (ElectorBrief *self)
{
  g_auto (GStrv) code = NULL;
  g_autofree char *omission = g_strconcat ("    # ", _("Omitted: the failure detector and helper methods"), NULL);

  gtk_widget_init_template (GTK_WIDGET (self));
  self->listing = elector_listing_new (&elector_bully, ELECTOR_LISTING_PYTHON, 0);
  code = g_strsplit (elector_listing_get_text (self->listing), "\n", -1);
  self->lines = g_array_new (FALSE, FALSE, sizeof (guint));
  for (guint line = 0; g_strcmp0 (elector_listing_get_label (self->listing, line), FIRST_OMITTED) != 0; line++)
    if (code[line][0] != '\0')
      {
        g_array_append_val (self->lines, line);
        add_line (self, code[line], line > 0 && code[line - 1][0] == '\0');
      }
  add_line (self, omission, TRUE);
}
