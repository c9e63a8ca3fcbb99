/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/intern.h"
#include "base/text-template.h"
#include "base/units.h"
#include "core/node-text.h"
#include "trace/beats-private.h"
#include "trace/node-labels.h"

#include <glib/gi18n-lib.h>

#define TEXT(name, ...) [ELECTOR_BEAT_##name] = { __VA_ARGS__ },

const ElectorBeatText elector_common_beats[ELECTOR_N_BEATS] = { ELECTOR_COMMON_BEATS (TEXT) };

/* Where a controller appoints the leader, these take their place: no node wins, the controller follows none, and a
 * partition may also be what the replicas store. */
static const ElectorBeatText appointment_beats[ELECTOR_N_BEATS] = {
  TEXT (SPLIT, .one = N_("A network partition separates {nodes} from {peers}."),
        .asserts = "record=partition groups=2 sides")
  TEXT (ONE_GROUP, .one = N_("No network partition separates the nodes now."), .asserts = "record=partition groups=1")
  TEXT (AGREED, .one = N_("All nodes know that {nodes} leads."), .asserts = "all-follow all-up")
  TEXT (ALIVE_AGREED, .one = N_("All live nodes know that {nodes} leads."), .asserts = "all-follow")
  TEXT (DISAGREE, .one = N_("{Nodes} still does not regard {peers} as the leader."),
        .many = N_("{Nodes} still do not regard {peers} as leader."),
        .asserts = "violation=agreement leaders=1 dissent")
  TEXT (NOT_APPOINTED, .one = N_("The controller still has no working leader."),
        .asserts = "violation=availability no-appointee-leads")
  TEXT (OLD_LEADER, .one = N_("{Nodes} has not stepped down, although {peers} leads term {b}."),
        .asserts = "leaders=2 all-lead old-term={a} new-term={b}")
  TEXT (MANY_LEADERS, .many = N_("{Nodes} were each appointed; none has stepped down."),
        .asserts = "leaders={a} all-lead")
  TEXT (DROPS_ENTRIES, .one = N_("{Nodes} discards uncommitted entries that diverge from the leader’s log."),
        .many = N_("{Nodes} discard uncommitted entries that the leader lacks."),
        .asserts = "discards-entries diverged")
};

static const ElectorBeatText *
get_words (const ElectorBeat *beat, const ElectorConfig *config)
{
  if (elector_beat_is_common (beat) && elector_config_has_controller (config)
      && appointment_beats[beat->text - elector_common_beats].asserts != NULL)
    return &appointment_beats[beat->text - elector_common_beats];
  return beat->text;
}

/* A sentence has at most so many words. */
#define MAX_WORDS 14

/* Not more nodes than these are named one by one. */
#define MAX_NAMES 9

/* So many nodes that act are named even if the sentence gets too long. */
#define MIN_NAMES 4

static ElectorNodeId
find_next (const ElectorNodeSet *set, guint node)
{
  while (node <= ELECTOR_MAX_NODES && (set->bits[node / 32] >> node % 32 & 1) == 0)
    node += set->bits[node / 32] == 0 ? 32 - node % 32 : 1;
  return (ElectorNodeId) MIN (node, ELECTOR_MAX_NODES + 1);
}

/* "Node 2", "nodes 2 and 4", "Nodes 1 to 4"; or, where names take too much room, "17 nodes". Nodes that have names of
 * their own are called just so. */
static void
append_nodes (GString *text, const ElectorConfig *config, const ElectorNodeSet *set, gboolean begins,
              gboolean briefly)
{
  guint first = find_next (set, 1), last = first, node = first;
  gboolean named = config->names != NULL && !elector_config_has_letters (config);
  g_autoptr (GString) names = NULL;

  if (set->n == 1)
    {
      g_string_append_printf (text, named ? "%s" : begins ? _("Node %s") : _("node %s"),
                              elector_config_name_node (config, first));
      return;
    }
  while (last < config->n_nodes && find_next (set, last + 1) == last + 1
         && elector_config_get_id (config, last + 1) == elector_config_get_id (config, last) + 1)
    last++;
  if (set->n > 2 && last - first + 1 == set->n && !named)
    {
      g_string_append_printf (text, begins ? _("Nodes %s to %s") : _("nodes %s to %s"),
                              elector_config_name_node (config, first), elector_config_name_node (config, last));
      return;
    }
  if (briefly || set->n > MAX_NAMES)
    {
      g_string_append_printf (text, _("%u nodes"), set->n);
      return;
    }
  names = g_string_new (NULL);
  for (guint i = 1; i < set->n; i++, node = find_next (set, node + 1))
    g_string_append_printf (names, "%s%s", i > 1 ? ", " : "", elector_config_name_node (config, node));
  /* Translators: "Nodes 1, 2 and 4" */
  g_string_append_printf (text, named ? _("%s and %s") : begins ? _("Nodes %s and %s") : _("nodes %s and %s"),
                          names->str, elector_config_name_node (config, node));
}

typedef struct
{
  const ElectorBeat *beat;
  const ElectorConfig *config;
  gboolean briefly;
} Told;

/* Whether {a}, {b} or {c} is a node. Any sentence of the beat may mark it as one. */
static gboolean
is_node (const Told *told, char letter)
{
  const ElectorBeatText *words = told->beat->text;
  const char *const texts[] = { words->one, words->many, words->all, words->asserts };

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    if (texts[i] != NULL && elector_text_has_node (texts[i], letter))
      return TRUE;
  return FALSE;
}

/* Returns that number as it is shown. */
static guint32
get_number (const Told *told, char letter)
{
  guint32 number = told->beat->numbers[CLAMP (letter - 'a', 0, 2)];

  return is_node (told, letter) ? elector_config_get_id (told->config, number) : number;
}

/* The interval of stalls takes both {b} and {c}, as in their record. */
static gboolean
is_stall_interval (const ElectorBeat *beat, char letter)
{
  return letter == 'b'
         && (beat->text == &elector_common_beats[ELECTOR_BEAT_WILL_STALL]
             || beat->text == &elector_common_beats[ELECTOR_BEAT_ALL_WILL_STALL]);
}

static ElectorTime
get_stall_interval (const ElectorBeat *beat)
{
  return elector_stalls_unpack (beat->numbers[0], beat->numbers[1], beat->numbers[2]).interval;
}

/* {range} is the durations from {a} to {b}. */
static void
append_range (GString *text, const ElectorBeat *beat)
{
  g_autofree char *low = elector_format_duration (beat->numbers[0]);
  g_autofree char *high = elector_format_duration (beat->numbers[1]);
  g_autofree char *range = elector_localize_decimals (elector_format_bounds (low, high));

  g_string_append (text, range);
}

static void
append_value (GString *text, const char *name, gconstpointer data)
{
  const Told *told = data;
  const ElectorBeat *beat = told->beat;
  const ElectorConfig *config = told->config;

  if (g_str_has_prefix (name, "Nodes") || g_str_has_prefix (name, "nodes"))
    append_nodes (text, config, &beat->nodes, *name == 'N', told->briefly && beat->nodes.n > MIN_NAMES);
  else if (g_str_has_prefix (name, "Peers") || g_str_has_prefix (name, "peers"))
    append_nodes (text, config, &beat->peers, *name == 'P', told->briefly);
  else if (g_str_has_prefix (name, "receivers"))
    append_nodes (text, config, &beat->receivers, FALSE, told->briefly);
  else if (g_str_has_prefix (name, "range"))
    append_range (text, beat);
  else if (g_str_has_prefix (name, "message")) /* its type, and whom it is about */
    {
      g_autofree char *message = elector_config_format_message (config, beat->message, &beat->numbers[2], 1);

      g_string_append (text, message);
    }
  else if (is_stall_interval (beat, *name))
    {
      g_autofree char *interval = elector_localize_decimals (elector_format_interval (get_stall_interval (beat)));

      g_string_append (text, interval);
    }
  else if (*name == 'n')
    g_string_append_printf (text, "%u", config->n_nodes);
  else if (elector_config_has_letters (config) && is_node (told, *name)
           && elector_config_find_id (config, get_number (told, *name)) != ELECTOR_NO_NODE)
    g_string_append (text, elector_config_name_node (config, beat->numbers[CLAMP (*name - 'a', 0, 2)]));
  else
    elector_append_number (text, get_number (told, *name), name + 1);
}

static char *
format (const ElectorBeat *beat, const ElectorConfig *config, gboolean briefly)
{
  const ElectorBeatText *words = get_words (beat, config);
  const char *text = words->one;

  if (beat->nodes.n > 1 && words->many != NULL)
    text = beat->nodes.n == config->n_nodes && words->all != NULL ? words->all : words->many;
  return elector_vocabulary_reword (config, elector_fill_in (_(text), append_value, &(Told) { beat, config, briefly }));
}

/* Whether the beat's sentence would be the same with the numbers and the message of a record. Events that differ in
 * them must not share a beat. */
gboolean
elector_beat_has_numbers (const ElectorBeat *self, const ElectorRecord *record)
{
  const char *text = self->text->many != NULL ? self->text->many : self->text->one;
  gboolean has_message = strstr (text, "{message}") != NULL;
  gboolean has_range = strstr (text, "{range}") != NULL;

  return ((strstr (text, "{a") == NULL && !has_range) || self->numbers[0] == record->a)
         && ((strstr (text, "{b") == NULL && !has_range) || self->numbers[1] == record->b)
         && ((strstr (text, "{c") == NULL && !has_message && !is_stall_interval (self, 'b'))
             || self->numbers[2] == record->c)
         && (!has_message || self->message == record->detail);
}

static void
append_asserted_value (GString *text, const char *name, gconstpointer data)
{
  const Told *told = data;

  if (g_str_has_prefix (name, "message"))
    g_string_append (text, told->config->protocol->messages.ids[told->beat->message]);
  else if (g_str_has_prefix (name, "nobody")) /* 0 can be an id */
    g_string_append (text, elector_config_has_ids (told->config) ? "null" : "0");
  else if (is_stall_interval (told->beat, *name))
    g_string_append_printf (text, "%" G_GINT64_FORMAT, get_stall_interval (told->beat));
  else
    g_string_append_printf (text, "%u", get_number (told, *name));
}

/* What the beat asserts, as "name" and "name=value" separated by spaces (docs/contributing.md). Free with g_free(). */
char *
elector_beat_format_assertions (const ElectorBeat *self, const ElectorConfig *config)
{
  const char *asserts = get_words (self, config)->asserts;

  return elector_fill_in (asserts != NULL ? asserts : "", append_asserted_value, &(Told) { self, config, FALSE });
}

guint
elector_beat_count_words (const char *sentence)
{
  guint n = 1;

  for (; *sentence != '\0'; sentence++)
    n += *sentence == ' ';
  return n;
}

/* The beat's sentence, translated. It stays for good. */
const char *
elector_beat_get_sentence (const ElectorBeat *self, const ElectorConfig *config)
{
  g_autofree char *sentence = NULL;

  if (self->sentence != NULL)
    return self->sentence;
  sentence = format (self, config, FALSE);
  if (elector_beat_count_words (sentence) > MAX_WORDS)
    {
      g_free (sentence);
      sentence = format (self, config, TRUE);
    }
  return ((ElectorBeat *) self)->sentence = elector_intern_string (sentence); /* it only remembers */
}
