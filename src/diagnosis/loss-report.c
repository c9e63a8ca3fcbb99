/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "diagnosis/loss-report.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* A clock that is off by less is as good as right. */
#define CLOCK_MIN (10 * ELECTOR_MSEC)

static void
group_free (gpointer data)
{
  ElectorLossGroup *self = data;

  g_array_unref (self->losses);
  g_free (self);
}

static int
compare_groups (gconstpointer a, gconstpointer b)
{
  const ElectorLossGroup *first = *(const ElectorLossGroup *const *) a;
  const ElectorLossGroup *second = *(const ElectorLossGroup *const *) b;

  if (first->longest != second->longest)
    return first->longest > second->longest ? -1 : 1;
  return (int) first->cause - (int) second->cause;
}

/* Of ElectorLossGroup. The first one has the loss that cost most, which one should hear of first. */
GPtrArray *
elector_losses_group (ElectorClusterLog *log)
{
  GPtrArray *groups = g_ptr_array_new_with_free_func (group_free);
  ElectorLossGroup *by_cause[ELECTOR_N_LOSSES] = { NULL };

  for (guint i = 0; i < elector_losses_get (log)->len; i++)
    {
      const ElectorLoss *loss = &g_array_index (elector_losses_get (log), ElectorLoss, i);
      ElectorLossGroup *group = by_cause[loss->cause];
      ElectorTime length = elector_loss_get_length (loss, log->trace);

      if (group == NULL)
        {
          group = by_cause[loss->cause] = g_new0 (ElectorLossGroup, 1);
          group->cause = loss->cause;
          group->losses = g_array_new (FALSE, FALSE, sizeof (guint));
          g_ptr_array_add (groups, group);
        }
      g_array_append_val (group->losses, i);
      group->leaderless += length;
      if (group->losses->len == 1 || length > group->longest)
        {
          group->longest = length;
          group->worst = i;
        }
    }
  g_ptr_array_sort (groups, compare_groups);
  return groups;
}

/* A sentence, translated. */
const char *
elector_loss_cause_to_text (ElectorLossCause cause)
{
  static const char *const texts[ELECTOR_N_LOSSES] = {
    [ELECTOR_LOSS_DEPOSED] = N_("A node came back and deposed a healthy leader."),
    [ELECTOR_LOSS_ALONE] = N_("The leader heard no majority, and stepped down."),
    [ELECTOR_LOSS_CUT_OFF] = N_("The leader was cut off, and the others chose a new one."),
    [ELECTOR_LOSS_SILENT] = N_("The leader fell silent, and the others chose a new one."),
    [ELECTOR_LOSS_STOPPED] = N_("The leader crashed or was killed."),
    [ELECTOR_LOSS_HANDED_OVER] = N_("The leader handed over."),
    [ELECTOR_LOSS_TAKEN_OVER] = N_("A node took over on purpose, by its priority or on request."),
    [ELECTOR_LOSS_SHUT_DOWN] = N_("The leader was told to stop."),
    [ELECTOR_LOSS_TOO_FEW] = N_("Most nodes were down."),
    [ELECTOR_LOSS_UNKNOWN] = N_("The logs do not say why."),
  };

  return _(texts[cause]);
}

static char *
list_down (const ElectorLoss *self, const ElectorConfig *config)
{
  GString *names = g_string_new (NULL);

  for (guint i = 1; i <= MIN (config->n_nodes, 64); i++)
    if ((self->down >> (i - 1) & 1) != 0)
      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", elector_config_name_node (config, i));
  return g_string_free (names, FALSE);
}

/* One loss in a few words: "n1 deposed n2". Free with g_free(). */
char *
elector_loss_format (const ElectorLoss *self, const ElectorConfig *config)
{
  const char *leader = elector_config_name_node (config, self->leader);
  const char *by = self->by != ELECTOR_NO_NODE ? elector_config_name_node (config, self->by) : NULL;
  g_autofree char *down = list_down (self, config);

  switch (self->cause)
    {
    case ELECTOR_LOSS_DEPOSED:
      return g_strdup_printf (_("%s deposed %s"), by, leader);
    case ELECTOR_LOSS_TAKEN_OVER:
      return g_strdup_printf (_("%s took over from %s"), by, leader);
    case ELECTOR_LOSS_TOO_FEW:
      return g_strdup_printf (_("down: %s"), down);
    case ELECTOR_LOSS_HANDED_OVER:
    case ELECTOR_LOSS_SHUT_DOWN:
      if (by != NULL)
        return g_strdup_printf (_("%s handed over to %s"), leader, by);
      break;
    case ELECTOR_LOSS_CUT_OFF:
    case ELECTOR_LOSS_SILENT:
    case ELECTOR_LOSS_STOPPED:
      if (by != NULL)
        return g_strdup_printf (_("%s led, then %s"), leader, by);
      break;
    default:
      break;
    }
  return g_strdup_printf (_("%s led"), leader);
}

/* "87 s", "14 min", "3 h". */
static char *
format_span (ElectorTime span)
{
  double seconds = (double) span / ELECTOR_SEC;

  if (seconds < 10)
    return g_strdup_printf (_("%.1f s"), seconds);
  if (seconds < 120)
    return g_strdup_printf (_("%.0f s"), seconds);
  return seconds < 7200 ? g_strdup_printf (_("%.0f min"), seconds / 60) : g_strdup_printf (_("%.0f h"), seconds / 3600);
}

/* Without a full stop. Free with g_free(). */
char *
elector_losses_format_headline (ElectorClusterLog *log)
{
  guint n = elector_losses_get (log)->len;
  g_autofree char *span = format_span (elector_trace_get_end (log->trace)->time);

  if (n == 0)
    return g_strdup_printf (_("The leader was never lost in %s"), span);
  if (n == 1)
    return g_strdup_printf (_("The leader was lost once in %s"), span);
  return g_strdup_printf (_("The leader was lost %u times in %s"), n, span);
}

/* The worst of it in two sentences, or NULL. Free with g_free(). */
char *
elector_losses_format_answer (GPtrArray *groups)
{
  const ElectorLossGroup *group = groups->len > 0 ? groups->pdata[0] : NULL;
  g_autofree char *span = group != NULL ? format_span (group->longest) : NULL;

  /* Translators: a duration, and a sentence that says why */
  return group == NULL ? NULL : g_strdup_printf (_("Nobody led for up to %s. %s"), span,
                                                 elector_loss_cause_to_text (group->cause));
}

/* --- The ticket --- */

static void
add_span (GString *text, ElectorClusterLog *log)
{
  const ElectorConfig *config = elector_trace_get_config (log->trace);
  ElectorTime end = elector_trace_get_end (log->trace)->time;
  g_autoptr (GDateTime) first = g_date_time_new_from_unix_utc (config->start / G_USEC_PER_SEC);
  g_autoptr (GDateTime) last = g_date_time_new_from_unix_utc ((config->start + end) / G_USEC_PER_SEC);
  gboolean one_day = config->start / G_TIME_SPAN_DAY == (config->start + end) / G_TIME_SPAN_DAY;
  g_autofree char *from = g_date_time_format (first, "%Y-%m-%d %H:%M:%S");
  g_autofree char *to = g_date_time_format (last, one_day ? "%H:%M:%S" : "%Y-%m-%d %H:%M:%S");
  int zone = (int) (log->zone / G_TIME_SPAN_MINUTE);

  g_string_append_printf (text, _("%s to %s"), from, to);
  g_string_append (text, " UTC");
  if (zone != 0)
    g_string_append_printf (text, "%c%02d:%02d", zone < 0 ? '-' : '+', ABS (zone) / 60, ABS (zone) % 60);
  g_string_append (text, "\n\n");
}

/* The line that shows it, word for word. It may be older or younger than what it shows. */
static void
add_evidence (GString *text, ElectorClusterLog *log, const ElectorLoss *loss)
{
  const ElectorConfig *config = elector_trace_get_config (log->trace);
  const ElectorLogFile *file;
  const ElectorLogEvent *line = elector_cluster_log_find_line (log, loss->position, &file);
  g_autofree char *clock = elector_config_format_clock (config, loss->time), *what = elector_loss_format (loss, config);
  g_autofree char *words = NULL, *stamp = NULL, *ahead = NULL;

  if (line == NULL)
    return;
  words = elector_cluster_log_load_text (log, file, line->offset);
  stamp = elector_config_format_clock (config, line->time + file->zone - config->start);
  ahead = format_span (ABS (file->ahead));
  g_string_append_printf (text, _("  Example: %.8s, %s"), clock, what);
  /* Translators: a file, and the number of a line; its time may follow */
  g_string_append_printf (text, _(" (%s, line %u"), file->name, line->line);
  if (line->kind == ELECTOR_LOG_START)
    g_string_append_printf (text, _(", when it started again at %.8s"), stamp);
  else if (strncmp (stamp, clock, 8) != 0)
    g_string_append_printf (text, _(", at %.8s"), stamp);
  if (ABS (file->ahead) >= CLOCK_MIN)
    g_string_append_printf (text, file->ahead > 0 ? _(" by a clock that was %s ahead")
                                                  : _(" by a clock that was %s behind"), ahead);
  g_string_append_printf (text, ")\n  > %s\n", g_strstrip (words));
}

static void
add_groups (GString *text, ElectorClusterLog *log, GPtrArray *groups)
{
  if (groups->len > 0)
    g_string_append_printf (text, "\n%s\n", _("Why the leader was lost:"));
  for (guint i = 0; i < groups->len; i++)
    {
      const ElectorLossGroup *group = groups->pdata[i];
      g_autofree char *span = format_span (group->leaderless);

      g_string_append_printf (text, "- %u × %s ", group->losses->len, elector_loss_cause_to_text (group->cause));
      g_string_append_printf (text, group->losses->len > 1 ? _("No leader for %s in all.") : _("No leader for %s."),
                              span);
      g_string_append_c (text, '\n');
      add_evidence (text, log, &g_array_index (elector_losses_get (log), ElectorLoss, group->worst));
    }
}

static void
add_remedies (GString *text, ElectorClusterLog *log, const ElectorWhatIf *what_if)
{
  g_autofree char *fault = elector_what_if_format_fault (what_if, log);

  g_string_append_printf (text, _("Simulated %u times with each setting: %s."), what_if->n_runs, fault);
  g_string_append_c (text, '\n');
  for (guint i = 0; i < what_if->remedies->len; i++)
    {
      const ElectorRemedy *remedy = &g_array_index (what_if->remedies, ElectorRemedy, i);
      g_autofree char *lost = elector_remedy_format_loss (remedy);

      g_string_append_printf (text, "- %s", elector_remedy_get_name (remedy));
      if (remedy->option != NULL)
        g_string_append_printf (text, " (`%s`)", remedy->option);
      g_string_append (text, ": ");
      g_string_append_printf (text, _("%u of %u"), remedy->n_lost, what_if->n_runs);
      g_string_append_printf (text, " %s", lost);
      g_string_append_c (text, '\n');
    }
}

/* What would have prevented a loss, as a sentence without a full stop. what_if is NULL where there was nothing to
 * simulate. Free with g_free(). */
char *
elector_loss_format_conclusion (const ElectorLoss *self, const ElectorConfig *config, const ElectorWhatIf *what_if)
{
  if (what_if != NULL)
    return elector_what_if_format_headline (what_if);
  if (self->cause == ELECTOR_LOSS_TOO_FEW)
    return g_strdup_printf (_("No setting helps while most nodes are down: %u of %u must run"), config->n_nodes / 2 + 1,
                            config->n_nodes);
  return g_strdup (self->cause == ELECTOR_LOSS_UNKNOWN ? _("The logs do not say what would have prevented it")
                                                       : _("This was done on purpose"));
}

static void
add_conclusion (GString *text, ElectorClusterLog *log, const ElectorLoss *loss, const ElectorWhatIf *what_if)
{
  const ElectorConfig *config = elector_trace_get_config (log->trace);
  g_autofree char *conclusion = elector_loss_format_conclusion (loss, config, what_if);
  g_autofree char *clock = elector_config_format_clock (config, loss->time), *what = elector_loss_format (loss, config);
  g_autofree char *span = format_span (elector_loss_get_length (loss, log->trace));

  g_string_append (text, "**");
  /* Translators: a time, a duration, what happened then ("n1 deposed n2"), and what would have helped */
  g_string_append_printf (text, _("From %.8s nobody led for %s (%s). %s."), clock, span, what, conclusion);
  g_string_append (text, "**\n");
}

/* What one tells the others, in Markdown: what happened, when, what helps against one of the losses, and the lines that
 * show each cause. loss is NULL when there is none, and what_if when there was nothing to simulate. Free with
 * g_free(). */
char *
elector_losses_format_ticket (ElectorClusterLog *log, GPtrArray *groups, const ElectorLoss *loss,
                              const ElectorWhatIf *what_if)
{
  g_autofree char *headline = elector_losses_format_headline (log);
  GString *text = g_string_new (NULL);

  g_string_append_printf (text, "**%s: %s**\n", log->format->name, headline);
  add_span (text, log);
  if (loss != NULL)
    add_conclusion (text, log, loss, what_if);
  if (what_if != NULL)
    add_remedies (text, log, what_if);
  add_groups (text, log, groups);
  return g_string_free (text, FALSE);
}

/* What one has to know about how the logs were read, a sentence a line; NULL when there is nothing. Free with
 * g_free(). */
char *
elector_cluster_log_format_notes (ElectorClusterLog *log)
{
  g_autoptr (GPtrArray) notes = g_ptr_array_new_with_free_func (g_free);
  guint n_unknown = 0;

  for (guint i = 0; i < log->files->len; i++)
    {
      const ElectorLogFile *file = log->files->pdata[i];
      g_autofree char *span = format_span (ABS (file->ahead));

      n_unknown += file->n_unknown;
      if (ABS (file->ahead) >= CLOCK_MIN)
        g_ptr_array_add (notes, g_strdup_printf (file->ahead > 0 ? _("The clock of %s was %s ahead; corrected.")
                                                                 : _("The clock of %s was %s behind; corrected."),
                                                 file->name, span));
    }
  for (guint i = 0; i < log->members->len && log->files->len > 1; i++)
    {
      const ElectorLogMember *member = &g_array_index (log->members, ElectorLogMember, i);

      if (member->file < 0)
        g_ptr_array_add (notes,
                         g_strdup_printf (_("The log of %s is missing: what it did is known from the others."),
                                          member->name));
    }
  if (log->files->len == 1 && log->members->len > 1)
    g_ptr_array_add (notes, g_strdup (_("With the logs of the other members, more causes can be named.")));
  if (n_unknown > 0)
    g_ptr_array_add (notes, g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u line was not understood.",
                                                          "%u lines were not understood.", n_unknown),
                                             n_unknown));
  if (notes->len == 0)
    return NULL;
  g_ptr_array_add (notes, NULL);
  return g_strjoinv ("\n", (char **) notes->pdata);
}
