/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-names.h"

#include "cli/cli.h"
#include "experiments/experiment.h"
#include "grading/assignment.h"
#include "lessons/elector-lesson.h"
#include "protocols/registry.h"
#include "run/elector-library.h"

#include <glib/gi18n.h>
#include <string.h>

static void
free_name (gpointer data)
{
  ElectorCliName *self = data;

  g_free (self->name);
  g_free (self->summary);
  g_free (self);
}

GPtrArray *
elector_cli_names_new (void)
{
  return g_ptr_array_new_with_free_func (free_name);
}

/* Adds a name unless it is there. summary may be NULL. */
void
elector_cli_names_add (GPtrArray *names, const char *name, const char *summary)
{
  ElectorCliName *item = NULL;

  for (guint i = 0; i < names->len; i++)
    if (g_str_equal (((ElectorCliName *) names->pdata[i])->name, name))
      return;
  item = g_new (ElectorCliName, 1);
  *item = (ElectorCliName) { g_strdup (name), g_strdup (summary != NULL ? summary : "") };
  g_ptr_array_add (names, item);
}

/* Returns "bully, raft, …". */
char *
elector_cli_names_join (const GPtrArray *names)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < names->len; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", ((ElectorCliName *) names->pdata[i])->name);
  return g_string_free (text, FALSE);
}

/* --- What an algorithm has. In these, a protocol of NULL means all. --- */

void
elector_cli_names_add_rules (GPtrArray *names, const ElectorProtocol *protocol)
{
  for (guint i = 0; i < (protocol != NULL ? 1 : elector_registry_get_n_protocols ()); i++)
    {
      const ElectorProtocol *owner = protocol != NULL ? protocol : elector_registry_get_protocol (i);

      for (guint k = 0; k < owner->n_rules; k++)
        elector_cli_names_add (names, owner->rules[k].id, _ (owner->rules[k].summary));
    }
}

void
elector_cli_names_add_network (GPtrArray *names)
{
  elector_cli_names_add (names, "delay", _ ("the latency: how long a message takes, like 40ms..70ms"));
  elector_cli_names_add (names, "loss", _ ("the share of messages that are lost, like 5%"));
  elector_cli_names_add (names, "duplicate", _ ("the share of messages that are duplicated, like 5%"));
  elector_cli_names_add (names, "ordered-links", _ ("whether each link keeps the order of its messages, as TCP does"));
  elector_cli_names_add (names, "packet-loss", _ ("the share of packets that are lost and sent again, as with TCP"));
  elector_cli_names_add (names, "connection-timeout", _ ("after how long the nodes replace a stalled connection"));
}

/* Includes those of the network. */
void
elector_cli_names_add_parameters (GPtrArray *names, const ElectorProtocol *protocol)
{
  elector_cli_names_add_network (names);
  for (guint i = 0; i < (protocol != NULL ? 1 : elector_registry_get_n_protocols ()); i++)
    {
      const ElectorProtocol *owner = protocol != NULL ? protocol : elector_registry_get_protocol (i);

      for (guint k = 0; k < owner->n_parameters; k++)
        elector_cli_names_add (names, owner->parameters[k].id, _ (owner->parameters[k].summary));
    }
}

void
elector_cli_names_add_settings (GPtrArray *names, const ElectorSystemPreset *preset)
{
  for (guint i = 0; i < preset->n_settings; i++)
    elector_cli_names_add (names, preset->settings[i].name, _ (preset->settings[i].summary));
}

/* --- Topics --- */

/* Each example is valid for Raft with five nodes. */
static const char *const fault_examples[][2] = {
  { "3s crash leader", N_ ("stop a node without warning: it keeps only its stable storage") },
  { "3s kill leader for 1s", N_ ("kill a process: a crash, which only ZooKeeper notices at once") },
  { "5s recover 2", N_ ("restart a node that has crashed") },
  { "3s shutdown leader for 4s", N_ ("stop a node gracefully") },
  { "3s pause leader for 4s", N_ ("freeze a node, as a long garbage collection does") },
  { "5s resume 2", N_ ("let a paused node continue") },
  { "3s isolate follower", N_ ("disconnect nodes from all others") },
  { "3s partition 1,2|3,4,5 for 4s", N_ ("split the network into groups") },
  { "3s cut leader-follower", N_ ("cut a link; 1>2 is one direction") },
  { "5s restore 1-2", N_ ("restore a link that is cut") },
  { "5s heal", N_ ("end all partitions and cuts") },
  { "3s loss 20%", N_ ("lose a share of the messages; also of one link: loss 1-2 20%") },
  { "3s delay 100ms..300ms", N_ ("change the latency; also of one link, node, site or message") },
  { "3s duplicate 5%", N_ ("duplicate a share of the messages, or one message") },
  { "3s drop 1>3 RequestVote", N_ ("lose one message that is in flight") },
  { "3s deliver 1>3 RequestVote", N_ ("let one message arrive now") },
  { "3s stall leader 1s every 5s", N_ ("pause a node again and again, at random times") },
  { "3s clock leader 80%", N_ ("let the clock of a node drift") },
  { "3s campaign follower", N_ ("make a node start an election") },
  { "3s transfer follower", N_ ("make the leader hand over to a node") },
  { "3s fire follower election", N_ ("let a timer of a node expire now") },
  { "3s write leader", N_ ("send one client write") },
  { "3s writes 200ms", N_ ("send a client write at this interval, or stop with “off”") },
  { "3s read leader", N_ ("send one client read, if the algorithm has reads") },
  { "3s reads 200ms", N_ ("send a client read at this interval, or stop with “off”") },
  { "0s fencing on", N_ ("make the shared resource reject writes from old leaders") },
  { "3s hold on", N_ ("let nothing happen except by a fault") },
  { "3s packet-loss 20%", N_ ("lose packets, which TCP sends again; also of one link, node or site") },
};

/* Returns the example of the fault at a place of the topic "faults", and its translated summary; NULL after the last.
 */
const char *
elector_cli_get_fault_example (guint i, const char **summary)
{
  if (i >= G_N_ELEMENTS (fault_examples))
    return NULL;
  *summary = _ (fault_examples[i][1]);
  return fault_examples[i][0];
}

static void
add_faults (GPtrArray *names)
{
  for (gsize i = 0; i < G_N_ELEMENTS (fault_examples); i++)
    {
      g_auto (GStrv) words = g_strsplit (fault_examples[i][0], " ", 3);

      elector_cli_names_add (names, words[1], _ (fault_examples[i][1]));
    }
}

static void
add_algorithms (GPtrArray *names)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    elector_cli_names_add (names, elector_registry_get_protocol (i)->id,
                           _ (elector_registry_get_protocol (i)->summary));
}

static void
add_scenarios (GPtrArray *names)
{
  g_auto (GStrv) ids = elector_library_list ();

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], &error);
      g_autofree char *word = elector_cli_spell_scenario (ids[i]);

      elector_cli_names_add (names, word, scenario != NULL ? elector_scenario_get_title (scenario) : error->message);
    }
}

static void
add_presets (GPtrArray *names)
{
  for (guint i = 0; elector_preset_get (i) != NULL; i++)
    elector_cli_names_add (names, elector_preset_get (i)->id, _ (elector_preset_get (i)->summary));
}

static void
add_lessons (GPtrArray *names)
{
  g_auto (GStrv) ids = elector_library_list_files ("lessons", ".lesson");

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorLesson) lesson = elector_lesson_load (ids[i], NULL);

      elector_cli_names_add (names, ids[i], lesson != NULL ? elector_scenario_get_title (lesson->scenario) : NULL);
    }
}

static void
add_assignments (GPtrArray *names)
{
  g_auto (GStrv) ids = elector_assignment_list ();

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorAssignment) assignment = elector_assignment_load (ids[i], NULL);

      elector_cli_names_add (names, ids[i], assignment != NULL ? assignment->title : NULL);
    }
}

static void
add_properties (GPtrArray *names)
{
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    elector_cli_names_add (names, elector_property_to_id ((ElectorProperty) i),
                           elector_property_to_text ((ElectorProperty) i));
}

static void
add_experiments (GPtrArray *names)
{
  guint n = 0;
  const ElectorPreset *presets = elector_experiment_get_presets (&n);

  for (guint i = 0; i < n; i++)
    elector_cli_names_add (names, presets[i].id, _ (presets[i].question));
}

static void
add_measures (GPtrArray *names)
{
  guint n = 0;
  const ElectorQuantity *quantities = elector_quantities_get (&n);

  for (guint i = 0; i < n; i++)
    if ((quantities[i].flags & ELECTOR_QUANTITY_LEVEL) == 0)
      elector_cli_names_add (names, quantities[i].id, _ (quantities[i].name));
}

const ElectorCliTopic elector_cli_topics[] = {
  { "algorithms", N_ ("Algorithms"), "elector-cli run NAME", add_algorithms },
  { "presets", N_ ("Presets"), "elector-cli forecast NAME --set SETTING=VALUE", add_presets },
  { "scenarios", N_ ("Scenarios"), "elector-cli run NAME", add_scenarios },
  { "lessons", N_ ("Lessons"), "elector-cli lesson NAME", add_lessons },
  { "assignments", N_ ("Assignments"), "elector-cli grade NAME FILE", add_assignments },
  { "faults", N_ ("Faults"), "--fault FAULT", add_faults },
  { "properties", N_ ("Properties"), "--property NAME", add_properties },
  { "experiments", N_ ("Experiments"), "elector-cli experiment NAME", add_experiments },
  { "measures", N_ ("Measures"), "elector-cli experiment --measure NAME", add_measures },
  { NULL },
};

/* Returns the names of the topic with this id. */
GPtrArray *
elector_cli_names_list (const char *topic)
{
  GPtrArray *names = elector_cli_names_new ();

  for (guint i = 0; elector_cli_topics[i].id != NULL; i++)
    if (g_str_equal (elector_cli_topics[i].id, topic))
      elector_cli_topics[i].add (names);
  return names;
}
