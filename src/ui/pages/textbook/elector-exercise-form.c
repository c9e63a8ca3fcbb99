/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-exercise-form.h"

#include "protocols/registry.h"
#include "script/script.h"
#include "textbook/algorithms.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>
#include <string.h>

/* The fields as the user wrote them, valid or not. */
typedef struct
{
  char *algorithm;
  char *logs;
  char *lines[5]; /* zxids, ids, crashed nodes, initiators and detected nodes: a field may change those after it */
  gboolean known;
} Texts;

struct _ElectorExerciseForm
{
  AdwBin parent_instance;

  GPtrArray *protocols; /* of const ElectorProtocol, as in the drop-down list */
  gboolean is_example;  /* The crashed nodes and the initiators are still those of an example. */
  Texts *drawn;         /* what elector_exercise_form_lend() has written last, or NULL */
  Texts *typed;         /* the user's exercise that a drawn one or an example has replaced, or NULL */

  /* Template children */
  GtkDropDown *algorithm;
  GtkEditable *ids;
  GtkWidget *logs_frame;
  GtkTextView *logs;
  GtkEditable *zxids;
  GtkEditable *crashed;
  GtkEditable *initiators;
  GtkEditable *detected;
  GtkCheckButton *known;
  GtkWidget *restore;
};

G_DEFINE_FINAL_TYPE (ElectorExerciseForm, elector_exercise_form, ADW_TYPE_BIN)

static guint changed_signal;

static void
changed_cb (ElectorExerciseForm *self)
{
  g_signal_emit (self, changed_signal, 0);
}

static void
set_is_example (ElectorExerciseForm *self, gboolean is_example)
{
  self->is_example = is_example;
  gtk_widget_set_visible (self->restore, is_example && self->typed != NULL);
}

static void
nodes_changed_cb (ElectorExerciseForm *self)
{
  set_is_example (self, FALSE);
  changed_cb (self);
}

/* The example's nodes mean nothing among the user's own ids. */
static void
ids_changed_cb (ElectorExerciseForm *self)
{
  if (self->is_example)
    {
      gtk_editable_set_text (self->crashed, "");
      gtk_editable_set_text (self->initiators, "all");
    }
  changed_cb (self);
}

const ElectorProtocol *
elector_exercise_form_get_protocol (ElectorExerciseForm *self)
{
  guint selected = gtk_drop_down_get_selected (self->algorithm);

  return self->protocols->pdata[selected < self->protocols->len ? selected : 0];
}

/* Returns "" for a part that the algorithm lacks, although its hidden field keeps the text. */
static char *
read_given (ElectorExerciseForm *self, ElectorGivenPart part)
{
  char *text = NULL;

  if (!elector_protocol_accepts_given (elector_exercise_form_get_protocol (self), part))
    return g_strdup ("");
  if (part == ELECTOR_GIVEN_ZXIDS)
    return g_strdup (gtk_editable_get_text (self->zxids));
  g_object_get (gtk_text_view_get_buffer (self->logs), "text", &text, NULL);
  return text;
}

static gboolean
only_counts (const ElectorConfig *config)
{
  guint32 first = elector_config_get_id (config, 1);

  for (guint position = 0; position < config->n_nodes; position++)
    if (elector_config_get_id (config, elector_config_get_ring_node (config, position)) != first + position)
      return FALSE;
  return first <= 1;
}

/* Ids that merely count the nodes, from 0 or from 1, follow the number of logs or zxids. */
static void
given_changed (ElectorExerciseForm *self, ElectorGivenPart part)
{
  g_autofree char *text = read_given (self, part);
  guint n_nodes = elector_given_count_nodes (part, text);
  ElectorExercise exercise;

  if (n_nodes > 0
      && elector_exercise_init (&exercise, elector_exercise_form_get_protocol (self), gtk_editable_get_text (self->ids),
                                NULL)
      && only_counts (&exercise.config) && n_nodes != exercise.config.n_nodes)
    {
      guint32 first = self->is_example ? 1 : elector_config_get_id (&exercise.config, 1);
      g_autofree char *range = g_strdup_printf ("%u..%u", first, first + n_nodes - 1);
      g_autofree char *named = elector_exercise_name_ids (&exercise, range, "[0-9]+");

      gtk_editable_set_text (self->ids, named);
    }
  if (n_nodes == 0) /* The user has deleted the example's logs, to type others. */
    ids_changed_cb (self);
  else
    changed_cb (self);
}

static void
logs_changed_cb (ElectorExerciseForm *self)
{
  given_changed (self, ELECTOR_GIVEN_LOGS);
  set_is_example (self, FALSE);
}

static void
zxids_changed_cb (ElectorExerciseForm *self)
{
  given_changed (self, ELECTOR_GIVEN_ZXIDS);
  set_is_example (self, FALSE);
}

static void
write_example (ElectorExerciseForm *self)
{
  const ElectorExerciseExample *example = elector_textbook_get_example (elector_exercise_form_get_protocol (self));

  gtk_editable_set_text (self->ids, example->ids);
  gtk_text_buffer_set_text (gtk_text_view_get_buffer (self->logs), example->logs, -1);
  gtk_editable_set_text (self->crashed, example->crashed);
  gtk_editable_set_text (self->initiators, example->initiators);
  set_is_example (self, TRUE);
}

static void
algorithm_changed_cb (ElectorExerciseForm *self)
{
  const ElectorProtocol *protocol = elector_exercise_form_get_protocol (self);

  gtk_widget_set_visible (self->logs_frame, protocol->loads_log);
  gtk_widget_set_visible (GTK_WIDGET (self->zxids), protocol->loads_zxid);
  gtk_widget_set_visible (GTK_WIDGET (self->known), !protocol->loads_log);
  gtk_widget_set_visible (GTK_WIDGET (self->detected), !protocol->loads_log && !elector_protocol_is_ring (protocol));
  if (self->is_example)
    write_example (self);
  changed_cb (self);
}

/* Lists the algorithms again, because the user may have written or changed one. */
static void
update_algorithms (ElectorExerciseForm *self)
{
  g_autoptr (GPtrArray) protocols = g_ptr_array_new ();
  g_autoptr (GtkStringList) names = gtk_string_list_new (NULL);
  const char *chosen = self->protocols != NULL ? elector_exercise_form_get_protocol (self)->id : NULL;
  guint selected = 0;

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);

      if (!elector_exercise_accepts (protocol, NULL))
        continue;
      if (g_strcmp0 (protocol->id, chosen) == 0)
        selected = protocols->len;
      g_ptr_array_add (protocols, (gpointer) protocol);
      gtk_string_list_append (names, _ (protocol->name));
    }
  if (self->protocols != NULL && self->protocols->len == protocols->len
      && memcmp (self->protocols->pdata, protocols->pdata, protocols->len * sizeof (gpointer)) == 0)
    return;
  g_clear_pointer (&self->protocols, g_ptr_array_unref);
  self->protocols = g_steal_pointer (&protocols);
  gtk_drop_down_set_model (self->algorithm, G_LIST_MODEL (names));
  gtk_drop_down_set_selected (self->algorithm, selected);
  algorithm_changed_cb (self);
}

static gboolean
mark (gpointer field, gboolean is_valid, const char *name, GError **error)
{
  elector_css_class_set (field, "error", !is_valid);
  gtk_accessible_update_state (GTK_ACCESSIBLE (field), GTK_ACCESSIBLE_STATE_INVALID,
                               is_valid ? GTK_ACCESSIBLE_INVALID_FALSE : GTK_ACCESSIBLE_INVALID_TRUE, -1);
  if (!is_valid)
    g_prefix_error (error, "%s: ", name);
  return is_valid;
}

static gboolean
parse_given (ElectorExerciseForm *self, ElectorExercise *exercise, GError **error)
{
  g_autofree char *logs = read_given (self, ELECTOR_GIVEN_LOGS);
  g_autofree char *zxids = read_given (self, ELECTOR_GIVEN_ZXIDS);

  return mark (self->logs, elector_exercise_set_given (exercise, ELECTOR_GIVEN_LOGS, logs, error), _ ("Logs"), error)
         && mark (self->zxids, elector_exercise_set_given (exercise, ELECTOR_GIVEN_ZXIDS, zxids, error), _ ("Zxids"),
                  error);
}

/* The field keeps its text while it does not apply. */
static gboolean
parse_detected (ElectorExerciseForm *self, ElectorExercise *exercise, GError **error)
{
  return !gtk_widget_get_visible (GTK_WIDGET (self->detected)) || exercise->known_crashed
         || mark (self->detected,
                  elector_exercise_set_detected (exercise, gtk_editable_get_text (self->detected), error),
                  _ ("Detected"), error);
}

gboolean
elector_exercise_form_read (ElectorExerciseForm *self, ElectorExercise *exercise, GError **error)
{
  const ElectorProtocol *protocol = elector_exercise_form_get_protocol (self);
  const char *initiators = gtk_editable_get_text (self->initiators);

  memset (exercise, 0, sizeof *exercise);
  mark (self->logs, TRUE, NULL, NULL);
  mark (self->zxids, TRUE, NULL, NULL);
  mark (self->crashed, TRUE, NULL, NULL);
  mark (self->initiators, TRUE, NULL, NULL);
  mark (self->detected, TRUE, NULL, NULL);
  if (!mark (self->ids, elector_exercise_init (exercise, protocol, gtk_editable_get_text (self->ids), error), _ ("Ids"),
             error))
    return FALSE;
  gtk_widget_set_sensitive (GTK_WIDGET (self->known), !elector_exercise_is_ring (exercise));
  exercise->known_crashed =
      gtk_check_button_get_active (self->known) && !elector_exercise_is_ring (exercise) && !protocol->loads_log;
  if (!parse_given (self, exercise, error))
    {
      elector_exercise_set_crashed (exercise, gtk_editable_get_text (self->crashed), NULL);
      elector_exercise_set_initiators (exercise, initiators, NULL);
      return FALSE;
    }
  if (mark (self->crashed, elector_exercise_set_crashed (exercise, gtk_editable_get_text (self->crashed), error),
            _ ("Crashed"), error)
      && parse_detected (self, exercise, error))
    return mark (self->initiators, elector_exercise_set_initiators (exercise, initiators, error), _ ("Initiators"),
                 error);
  elector_exercise_set_initiators (exercise, initiators, NULL);
  return FALSE;
}

static void
write_nodes (ElectorExerciseForm *self, const ElectorExercise *exercise)
{
  g_autofree char *crashed = elector_exercise_format_crashed (exercise);
  g_autofree char *initiators = elector_exercise_format_initiators (exercise);
  g_autofree char *detected = elector_exercise_format_detected (exercise);

  gtk_editable_set_text (self->detected, detected);
  gtk_editable_set_text (self->crashed, crashed);
  gtk_editable_set_text (self->initiators, initiators);
}

void
elector_exercise_form_write (ElectorExerciseForm *self, const ElectorExercise *exercise)
{
  g_autofree char *ids = elector_exercise_format_ids (exercise);
  g_autofree char *logs = elector_config_format_given (&exercise->config, ELECTOR_GIVEN_LOGS);
  g_autofree char *zxids = elector_config_format_given (&exercise->config, ELECTOR_GIVEN_ZXIDS);
  g_autoptr (GString) lines = g_string_new (logs);

  g_string_replace (lines, " | ", "\n", 0);
  gtk_text_buffer_set_text (gtk_text_view_get_buffer (self->logs), lines->str, -1);
  gtk_editable_set_text (self->zxids, zxids != NULL ? zxids : "");
  gtk_editable_set_text (self->ids, ids);
  write_nodes (self, exercise);
  gtk_check_button_set_active (self->known, exercise->known_crashed);
}

static void
texts_free (Texts *self)
{
  g_free (self->algorithm);
  g_free (self->logs);
  for (guint i = 0; i < G_N_ELEMENTS (self->lines); i++)
    g_free (self->lines[i]);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Texts, texts_free)

static Texts *
read_texts (ElectorExerciseForm *self)
{
  GtkEditable *fields[] = { self->zxids, self->ids, self->crashed, self->initiators, self->detected };
  Texts *texts = g_new0 (Texts, 1);

  texts->algorithm = g_strdup (elector_exercise_form_get_protocol (self)->id);
  g_object_get (gtk_text_view_get_buffer (self->logs), "text", &texts->logs, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    texts->lines[i] = g_strdup (gtk_editable_get_text (fields[i]));
  texts->known = gtk_check_button_get_active (self->known);
  return texts;
}

static void
select_algorithm (ElectorExerciseForm *self, const char *id)
{
  for (guint i = 0; i < self->protocols->len; i++)
    if (g_str_equal (((const ElectorProtocol *) self->protocols->pdata[i])->id, id))
      gtk_drop_down_set_selected (self->algorithm, i);
}

static void
write_texts (ElectorExerciseForm *self, const Texts *texts)
{
  GtkEditable *fields[] = { self->zxids, self->ids, self->crashed, self->initiators, self->detected };

  set_is_example (self, FALSE);
  select_algorithm (self, texts->algorithm);
  gtk_text_buffer_set_text (gtk_text_view_get_buffer (self->logs), texts->logs, -1);
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    gtk_editable_set_text (fields[i], texts->lines[i]);
  gtk_check_button_set_active (self->known, texts->known);
}

/* Whether the fields still have the exercise that was drawn last. */
static gboolean
is_drawn (ElectorExerciseForm *self)
{
  g_autoptr (Texts) now = read_texts (self);

  if (self->drawn == NULL || !g_str_equal (now->logs, self->drawn->logs))
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (now->lines); i++)
    if (!g_str_equal (now->lines[i], self->drawn->lines[i]))
      return FALSE;
  return TRUE;
}

gboolean
elector_exercise_form_is_typed (ElectorExerciseForm *self)
{
  return !self->is_example && !is_drawn (self);
}

static void
keep_typed (ElectorExerciseForm *self)
{
  if (!elector_exercise_form_is_typed (self))
    return;
  g_clear_pointer (&self->typed, texts_free);
  self->typed = read_texts (self);
}

void
elector_exercise_form_show_example (ElectorExerciseForm *self, const char *algorithm)
{
  keep_typed (self);
  gtk_editable_set_text (self->zxids, "");
  gtk_editable_set_text (self->detected, "");
  gtk_check_button_set_active (self->known, FALSE);
  select_algorithm (self, algorithm);
  write_example (self);
}

void
elector_exercise_form_lend (ElectorExerciseForm *self, const ElectorExercise *exercise)
{
  keep_typed (self);
  elector_exercise_form_write (self, exercise);
  g_clear_pointer (&self->drawn, texts_free);
  self->drawn = read_texts (self);
}

void
elector_exercise_form_restore (ElectorExerciseForm *self)
{
  if (self->typed != NULL && !elector_exercise_form_is_typed (self))
    write_texts (self, self->typed);
  g_clear_pointer (&self->typed, texts_free);
}

/* The button disappears, so it passes the focus on. */
static void
restore_cb (ElectorExerciseForm *self)
{
  gtk_widget_grab_focus (GTK_WIDGET (self->algorithm));
  elector_exercise_form_restore (self);
}

void
elector_exercise_form_cycle_node (ElectorExerciseForm *self, guint node)
{
  ElectorExercise exercise;

  elector_exercise_form_read (self, &exercise, NULL);
  if (node == ELECTOR_NO_NODE || node > exercise.config.n_nodes)
    return;
  elector_exercise_cycle_node (&exercise, node);
  write_nodes (self, &exercise);
}

static void
elector_exercise_form_dispose (GObject *object)
{
  gtk_widget_dispose_template (GTK_WIDGET (object), ELECTOR_TYPE_EXERCISE_FORM);
  G_OBJECT_CLASS (elector_exercise_form_parent_class)->dispose (object);
}

static void
elector_exercise_form_finalize (GObject *object)
{
  ElectorExerciseForm *self = ELECTOR_EXERCISE_FORM (object);

  g_ptr_array_unref (self->protocols);
  g_clear_pointer (&self->drawn, texts_free);
  g_clear_pointer (&self->typed, texts_free);
  G_OBJECT_CLASS (elector_exercise_form_parent_class)->finalize (object);
}

static void
elector_exercise_form_class_init (ElectorExerciseFormClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_exercise_form_dispose;
  G_OBJECT_CLASS (klass)->finalize = elector_exercise_form_finalize;
  changed_signal =
      g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-exercise-form.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorExerciseForm, algorithm, ids, logs_frame, logs, zxids, crashed,
                         initiators, detected, known, restore);
  ELECTOR_BIND_CALLBACKS (widget_class, algorithm_changed_cb, changed_cb, ids_changed_cb, logs_changed_cb,
                          nodes_changed_cb, restore_cb, zxids_changed_cb);
}

static void
elector_exercise_form_init (ElectorExerciseForm *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  update_algorithms (self);
  g_signal_connect (self, "map", G_CALLBACK (update_algorithms), NULL);
  write_example (self);
}
