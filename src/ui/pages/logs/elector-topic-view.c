/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-topic-view.h"

#include "base/text-template.h"
#include "logs/diagnosis/advice-text.h"
#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/incident-text.h"
#include "logs/diagnosis/quote-text.h"
#include "base/escape.h"
#include "file-list.h"
#include "ui/views/replay/quotes.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

#define NOTES_MAX 200
#define TITLE_WIDTH_MIN 240

struct _ElectorTopicView
{
  AdwBin parent_instance;

  ElectorLogSet *logs;
  GPtrArray *context; /* of ElectorFact; quoted when the user expands them */
  GtkBox *box;
  GtkWidget *files; /* in box, or NULL */
};

G_DEFINE_FINAL_TYPE (ElectorTopicView, elector_topic_view, ADW_TYPE_BIN)

static void
add_heading (ElectorTopicView *self, const char *text)
{
  gtk_box_append (self->box, elector_label_new (text, "topic-heading"));
}

/* Adds a paragraph, under a heading unless that is NULL. Takes over the text, and does nothing if it is NULL. */
static void
add_paragraph (ElectorTopicView *self, const char *heading, char *text)
{
  g_autofree char *owned = text;
  g_autofree char *visible = owned != NULL ? elector_escape_terminal (owned) : NULL;
  GtkWidget *label;

  if (owned == NULL)
    return;
  if (heading != NULL)
    add_heading (self, heading);
  label = elector_label_new (visible, NULL);
  gtk_label_set_selectable (GTK_LABEL (label), TRUE);
  gtk_widget_set_can_focus (label, FALSE); /* one that is only not focusable would still stop the Tab key */
  gtk_box_append (self->box, label);
}

static GtkWidget *
add_button (GtkWidget *parent, const char *label, const char *action)
{
  GtkWidget *button = gtk_button_new_with_label (label);

  gtk_actionable_set_detailed_action_name (GTK_ACTIONABLE (button), action);
  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  gtk_widget_set_parent (button, parent);
  return button;
}

static GtkWidget *
add_row (ElectorTopicView *self)
{
  GtkWidget *row = g_object_new (ELECTOR_TYPE_WRAP, "spacing", 6, "line-spacing", 6, NULL);

  gtk_box_append (self->box, row);
  return row;
}

static void
add_title (ElectorTopicView *self, const ElectorClusterReport *report, const ElectorTopic *topic)
{
  g_autofree char *title = elector_topic_format_title (topic, report);
  g_autofree char *subtitle = elector_topic_format_subtitle (topic, report);
  GtkWidget *row = add_row (self), *titles = gtk_box_new (GTK_ORIENTATION_VERTICAL, 2);

  gtk_box_append (GTK_BOX (titles), elector_label_new (title, "title-4"));
  if (subtitle != NULL)
    gtk_box_append (GTK_BOX (titles), elector_label_new (subtitle, "dim-label"));
  gtk_widget_set_hexpand (titles, TRUE);
  gtk_widget_set_size_request (titles, TITLE_WIDTH_MIN, -1);
  gtk_widget_set_parent (titles, row);
  if (topic->kind == ELECTOR_TOPIC_INCIDENT && (report->cluster->stamp & ELECTOR_STAMP_TIME) != 0)
    add_button (row, _ ("Play Incident"), "logs.play-incident");
}

static void
add_workaround_buttons (ElectorTopicView *self, const ElectorWorkaround *workaround)
{
  GtkWidget *row = add_row (self);

  add_button (row, _ ("Copy Settings"), "logs.copy-settings");
  if (workaround->before.example != NULL)
    add_button (row, _ ("Watch Current Settings"), "logs.watch-example(false)");
  if (workaround->after.example != NULL)
    add_button (row, elector_workaround_is_trade_off (workaround) ? _ ("Watch Trade-off") : _ ("Watch Workaround"),
                "logs.watch-example(true)");
}

static void
add_workaround (ElectorTopicView *self, const char *heading, const ElectorIncident *incident)
{
  add_paragraph (self, heading, elector_incident_format_workaround (incident));
  add_workaround_buttons (self, incident->workaround);
  for (guint i = 0; incident->workaround->commands[i] != NULL; i++)
    add_paragraph (self, i == 0 ? _ ("To repeat the simulation") : NULL, g_strdup (incident->workaround->commands[i]));
}

static void
add_advice (ElectorTopicView *self, const ElectorIncident *incident)
{
  GtkBox *page = self->box;

  add_paragraph (self, _ ("To find out"), elector_incident_format_next_step (incident));
  add_paragraph (self, _ ("Fix"), elector_incident_format_fix (incident));
  if (elector_incident_has_poor_trade_off (incident))
    {
      self->box = GTK_BOX (gtk_box_new (GTK_ORIENTATION_VERTICAL, 6));
      gtk_box_append (
          page, g_object_new (GTK_TYPE_EXPANDER, "label", _ ("Why not a longer timeout?"), "child", self->box, NULL));
      add_workaround (self, NULL, incident);
      self->box = page;
    }
  else if (incident->workaround != NULL)
    add_workaround (self, elector_incident_has_trade_off (incident) ? _ ("Trade-off") : _ ("Workaround"), incident);
}

static gboolean
is_shortened (ElectorTopicView *self, GPtrArray *lines)
{
  for (guint i = 0; i < lines->len; i++)
    {
      g_autofree char *whole = g_strstrip (elector_log_set_quote (self->logs, lines->pdata[i]));
      g_autofree char *shown = elector_quote_shorten (self->logs, lines->pdata[i], TRUE);

      if (!g_str_equal (whole, shown))
        return TRUE;
    }
  return FALSE;
}

/* Adds lines in their short form, with the whole ones a click away. */
static void
add_quotes (ElectorTopicView *self, const char *heading, GPtrArray *lines)
{
  GtkWidget *expander;

  if (lines->len == 0)
    return;
  if (heading != NULL)
    add_heading (self, heading);
  gtk_box_append (self->box, elector_quotes_new (self->logs, lines, FALSE));
  if (!is_shortened (self, lines))
    return;
  expander = gtk_expander_new (ngettext ("Whole line", "Whole lines", lines->len));
  gtk_expander_set_child (GTK_EXPANDER (expander), elector_quotes_new (self->logs, lines, TRUE));
  gtk_box_append (self->box, expander);
}

/* Adds the lines after the deciding one, and the causes that are ruled out, under an expander. */
static void
add_details (ElectorTopicView *self, const ElectorIncident *incident, GPtrArray *evidence)
{
  GtkBox *page = self->box;
  GtkWidget *expander;
  const char *heading = _ ("Ruled out");

  self->box = GTK_BOX (gtk_box_new (GTK_ORIENTATION_VERTICAL, 6));
  expander = g_object_new (GTK_TYPE_EXPANDER, "label", _ ("Further evidence"), "child", self->box, NULL);
  add_quotes (self, NULL, evidence);
  for (guint i = 0; i < incident->finding.exclusions->len; i++)
    {
      const ElectorExclusion *exclusion = &g_array_index (incident->finding.exclusions, ElectorExclusion, i);
      g_autofree char *text = elector_incident_format_exclusion (incident, exclusion);
      g_autoptr (GPtrArray) lines = g_ptr_array_new ();

      if (text == NULL)
        continue;
      add_paragraph (self, g_steal_pointer (&heading), elector_text_capitalize (text));
      if (exclusion->observation != incident->finding.observation && exclusion->evidence.n_lines > 0)
        g_ptr_array_add (lines, (gpointer) exclusion->evidence.lines[0]);
      add_quotes (self, NULL, lines);
    }
  if (incident->aftermath != NULL)
    {
      g_autoptr (GPtrArray) lines = g_ptr_array_new ();

      g_ptr_array_add (lines, (gpointer) incident->aftermath);
      add_quotes (self, _ ("Afterwards"), lines);
    }
  gtk_widget_set_visible (expander, gtk_widget_get_first_child (GTK_WIDGET (self->box)) != NULL);
  self->box = page;
  gtk_box_append (page, expander);
}

static void
add_incident (ElectorTopicView *self, const ElectorIncident *incident)
{
  g_autoptr (GPtrArray) evidence = elector_incident_list_evidence (incident);
  g_autoptr (GPtrArray) errors = elector_incident_list_errors (incident);
  g_autoptr (GPtrArray) deciding = g_ptr_array_new ();

  if (evidence->len > 0)
    g_ptr_array_add (deciding, g_ptr_array_steal_index (evidence, 0));
  if (elector_incident_begins_with_contribution (incident))
    add_paragraph (self, NULL, elector_incident_format_contribution (incident));
  add_paragraph (self, NULL, elector_incident_format_cause (incident));
  if (!elector_incident_begins_with_contribution (incident))
    add_paragraph (self, NULL, elector_incident_format_contribution (incident));
  add_paragraph (self, NULL, elector_incident_format_underlying (incident));
  add_paragraph (self, _ ("Reason"), elector_incident_cite_reason (incident, self->logs));
  add_paragraph (self, _ ("Failover blocked"), elector_incident_format_blockage (incident, self->logs));
  add_paragraph (self, _ ("Lost writes"), elector_incident_format_rollback (incident, self->logs));
  add_quotes (self, NULL, deciding);
  add_advice (self, incident);
  add_paragraph (self, _ ("Afterwards"), elector_incident_format_aftermath (incident));
  add_quotes (self, _ ("Nearest errors, which may be unrelated"), errors);
  add_details (self, incident, evidence);
}

static void
add_files (ElectorTopicView *self)
{
  add_paragraph (self, NULL, g_strdup (_ ("Uncheck a file to repeat the diagnosis without it.")));
  self->files = elector_file_list_new (self->logs);
  gtk_box_append (self->box, self->files);
}

static void
add_notes (ElectorTopicView *self, ElectorDiagnosis *diagnosis, const ElectorClusterReport *report)
{
  g_auto (GStrv) notes = elector_topic_list_notes (diagnosis, report);
  g_autoptr (GPtrArray) unread = g_ptr_array_new ();
  guint n = g_strv_length (notes);

  for (guint i = 0; i < MIN (n, NOTES_MAX); i++)
    add_paragraph (self, NULL, g_strdup (notes[i]));
  if (n > NOTES_MAX)
    add_paragraph (self, NULL, g_strdup (_ ("The copied report lists all notes.")));
  if (report->leadership->unread != NULL)
    g_ptr_array_add (unread, (gpointer) report->leadership->unread);
  add_quotes (self, _ ("The first line about elections that Elector did not understand"), unread);
}

static void
expanded_cb (GtkExpander *expander, GParamSpec *pspec, ElectorTopicView *self)
{
  if (gtk_expander_get_child (expander) == NULL)
    gtk_expander_set_child (expander, elector_quotes_new (self->logs, self->context, FALSE));
}

static void
add_context (ElectorTopicView *self, guint n_all)
{
  guint n = self->context->len;
  g_autofree char *label = n < n_all ? g_strdup_printf (_ ("Related lines (%u of %u)"), n, n_all)
                                     : g_strdup_printf (_ ("Related lines (%u)"), n);
  GtkWidget *expander = gtk_expander_new (label);

  g_signal_connect_object (expander, "notify::expanded", G_CALLBACK (expanded_cb), self, G_CONNECT_DEFAULT);
  gtk_box_append (self->box, expander);
}

/* Shows nothing if topic is NULL. */
void
elector_topic_view_show (ElectorTopicView *self, ElectorDiagnosis *diagnosis, const ElectorClusterReport *report,
                         const ElectorTopic *topic)
{
  g_autoptr (GPtrArray) evidence = NULL;
  guint n_related;

  self->box = GTK_BOX (gtk_box_new (GTK_ORIENTATION_VERTICAL, 6));
  self->files = NULL;
  adw_bin_set_child (ADW_BIN (self), GTK_WIDGET (self->box));
  g_clear_pointer (&self->context, g_ptr_array_unref);
  g_clear_object (&self->logs);
  if (topic == NULL)
    return;
  self->logs = g_object_ref (elector_diagnosis_get_logs (diagnosis));
  add_title (self, report, topic);
  if (topic->kind == ELECTOR_TOPIC_INCIDENT)
    add_incident (self, topic->subject);
  else if (topic->kind == ELECTOR_TOPIC_NOTES)
    add_notes (self, diagnosis, report);
  else if (topic->kind == ELECTOR_TOPIC_FILES)
    add_files (self);
  else
    {
      if (topic->kind == ELECTOR_TOPIC_WARNING)
        add_paragraph (self, _ ("Reason"),
                       elector_cluster_report_format_warning_reason (report, self->logs, topic->subject));
      evidence = elector_topic_list_evidence (topic, report);
      add_quotes (self, NULL, evidence);
    }
  self->context = elector_topic_list_context (topic, report, &n_related);
  if (n_related > 1)
    add_context (self, n_related);
}

/* Does nothing unless the files are shown. */
void
elector_topic_view_focus_file (ElectorTopicView *self, const char *name)
{
  if (self->files != NULL)
    elector_file_list_focus (self->files, name);
}

static void
elector_topic_view_finalize (GObject *object)
{
  ElectorTopicView *self = ELECTOR_TOPIC_VIEW (object);

  g_clear_pointer (&self->context, g_ptr_array_unref);
  g_clear_object (&self->logs);
  G_OBJECT_CLASS (elector_topic_view_parent_class)->finalize (object);
}

static void
elector_topic_view_class_init (ElectorTopicViewClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_topic_view_finalize;
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "topicview");
}

static void
elector_topic_view_init (ElectorTopicView *self)
{
}
