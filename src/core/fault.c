/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/fault.h"

#include "base/error.h"
#include "base/intern.h"
#include "base/units.h"
#include "core/clock.h"
#include "core/fault-roles.h"
#include "core/node-text.h"
#include "core/sites.h"

#include <glib/gi18n-lib.h>
#include <string.h>

typedef enum
{
  OPERAND_NONE,
  OPERAND_NODE,
  OPERAND_TIMER,   /* a node and one of its timers */
  OPERAND_RATE,    /* a node and a percentage */
  OPERAND_STALLS,  /* perhaps a node, and "1.5s every 20s" or "off" */
  OPERAND_LINK,
  OPERAND_GROUPS,
  OPERAND_SHARE,   /* perhaps after a link or a node */
  OPERAND_DELAY,   /* likewise */
  OPERAND_MESSAGE, /* a link, one way, and a type of message */
  OPERAND_LATER,   /* the same, and a duration */
  OPERAND_TURN,    /* a node, or nothing */
  OPERAND_PERIOD,  /* a duration, or "off" */
  OPERAND_SWITCH   /* "on" or "off" */
} Operand;

#define ISOLATE "isolate"
#define KILL "kill"
#define SKIPPED "skipped "

#define GRAMMAR(name, word, operand, record, undo, disturbs, is_listable, harmless) \
  { word, OPERAND_##operand, ELECTOR_FAULT_##undo, is_listable },

static const struct
{
  const char *word;
  Operand operand;
  ElectorFaultKind undo;
  gboolean is_listable;
} grammar[] = { ELECTOR_FAULTS (GRAMMAR) };

ElectorFaultKind
elector_fault_kind_for_kill (const ElectorProtocol *protocol)
{
  return protocol->kill_is_shutdown ? ELECTOR_FAULT_SHUTDOWN : ELECTOR_FAULT_CRASH;
}

/* Compares what two faults do, and not when they strike or where they were written. Words, groups and texts are static
 * or interned, so their addresses identify them. */
gboolean
elector_fault_equal (const ElectorFault *self, const ElectorFault *other)
{
  gboolean same_action = self->kind == other->kind && self->kills == other->kills && self->on == other->on
                         && self->duration == other->duration;
  gboolean same_nodes = self->node == other->node && self->peer == other->peer && self->one_way == other->one_way
                        && self->groups == other->groups && self->isolates == other->isolates
                        && self->roles == other->roles && self->text == other->text;
  gboolean same_operands = self->word == other->word && self->ordinal == other->ordinal
                           && self->per_million == other->per_million && self->delay.low == other->delay.low
                           && self->delay.high == other->delay.high && self->stalls.duration == other->stalls.duration
                           && self->stalls.interval == other->stalls.interval;

  return same_action && same_nodes && same_operands;
}

const char *
elector_fault_kind_get_word (ElectorFaultKind kind)
{
  return grammar[kind].word;
}

gboolean
elector_fault_kind_is_listable (ElectorFaultKind kind)
{
  return grammar[kind].is_listable;
}

gboolean
elector_fault_kind_names_message (ElectorFaultKind kind)
{
  return grammar[kind].operand == OPERAND_MESSAGE || grammar[kind].operand == OPERAND_LATER;
}

ElectorDisturbance
elector_record_get_disturbance (const ElectorRecord *self)
{
#define DISTURBANCE(name, word, operand, record, undo, disturbs, ...) \
  [ELECTOR_RECORD_##record] = ELECTOR_DISTURBS_##disturbs,
  static const guint8 disturbances[ELECTOR_N_RECORDS] = { ELECTOR_FAULTS (DISTURBANCE) };

  return (ElectorDisturbance) disturbances[self->kind];
}

ElectorFault
elector_fault_make_undo (const ElectorFault *self, const ElectorNetworkConfig *usual)
{
  ElectorFault undo = { .kind = grammar[self->kind].undo, .node = self->node, .peer = self->peer,
                        .one_way = self->one_way };

  if (undo.kind == ELECTOR_FAULT_DELAY)
    undo.delay = usual->delay;
  else if (grammar[self->kind].operand == OPERAND_SHARE)
    undo.per_million = elector_network_config_get_share (usual, undo.kind);
  else if (undo.kind == ELECTOR_FAULT_CLOCK)
    undo.per_million = ELECTOR_PER_MILLION;
  return undo;
}

guint
elector_network_config_get_share (const ElectorNetworkConfig *self, ElectorFaultKind kind)
{
  return kind == ELECTOR_FAULT_LOSS          ? self->loss
         : kind == ELECTOR_FAULT_PACKET_LOSS ? self->packet_loss
                                             : self->duplicate;
}

gboolean
elector_network_has_loss (const ElectorNetworkConfig *self, const ElectorFault *faults, guint n_faults,
                          ElectorFaultKind kind)
{
  gboolean has_loss = elector_network_config_get_share (self, kind) > 0;

  for (guint i = 0; i < n_faults; i++)
    has_loss |= faults[i].kind == kind && faults[i].per_million > 0;
  return has_loss;
}

/* In "3 80ms" the first number is a node, but not in "80 ms" or "40 .. 70ms". */
static gboolean
begins_with_node (const char *text)
{
  return g_regex_match_simple ("^\\d+[ \\t]+-?\\.?\\d", text, G_REGEX_RAW, 0);
}

static gboolean
begins_with_link (const char *text)
{
  return text[strspn (text, "0123456789")] == '>' || text[strspn (text, "0123456789")] == '-';
}

static gboolean
parse_link (ElectorFault *self, const char *text, const ElectorConfig *config, GError **error)
{
  g_auto (GStrv) ends = g_strsplit_set (text, "->", 2);

  if (ends[0] == NULL || ends[1] == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _("“%s” is not a link: write “1-2” for both directions or “1>2” for one"), text);
  self->one_way = strchr (text, '-') == NULL;
  if (!elector_config_parse_node (config, ends[0], &self->node, error)
      || !elector_config_parse_node (config, ends[1], &self->peer, error))
    return FALSE;
  if (self->node == self->peer && !elector_fault_kind_names_message (self->kind)) /* A program may send to itself. */
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("“%s” is not a link: its ends are the same node"), text);
  return TRUE;
}

static gboolean
parse_group (guint16 *groups, const char *text, guint16 group, const ElectorConfig *config, GError **error)
{
  g_auto (GStrv) members = g_strsplit (text, ",", -1);

  if (members[0] == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("a group is empty: write “1,2|3,4,5”"));
  for (guint i = 0; members[i] != NULL; i++)
    {
      ElectorNodeId node;

      if (g_regex_match_simple ("\\d[ /;]+\\d", members[i], G_REGEX_RAW, 0))
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                               _("separate nodes by commas, and groups by “|”, as in “1,2|3,4,5”"));
      if (!elector_config_parse_node (config, members[i], &node, error))
        return FALSE;
      if (groups[node - 1] != 0)
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _("node %u appears in two groups"),
                               elector_config_get_id (config, node));
      groups[node - 1] = group;
    }
  return TRUE;
}

static gboolean
parse_groups (ElectorFault *self, const char *text, const ElectorConfig *config, GError **error)
{
  g_auto (GStrv) texts = g_strsplit (*text != '\0' ? text : "|", "|", -1);
  g_autofree guint16 *groups = g_new0 (guint16, config->n_nodes);

  if (self->isolates && texts[1] != NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("name the nodes to isolate, as in “isolate 3” or “isolate 1,2”"));
  for (guint i = 0; texts[i] != NULL; i++)
    if (!parse_group (groups, texts[i], (guint16) (i + 1), config, error))
      return FALSE;
  self->groups = elector_intern (groups, config->n_nodes * sizeof *groups);
  return TRUE;
}

/* Returns the timer that a fault names, or -1. A program's timers have the names of their methods, so "election" also
 * stands for "election_timeout": Raft's scenarios then work with its listing. */
int
elector_fault_find_timer (const ElectorProtocol *protocol, const char *word)
{
  int timer = elector_words_find (&protocol->timers, word);
  g_autofree char *method = timer < 0 ? g_strconcat (word, "_timeout", NULL) : NULL;

  return timer >= 0 ? timer : elector_words_find (&protocol->timers, method);
}

/* A timer or a type of message, taken over as the protocol's own id. A marked fault may name any. */
static gboolean
parse_word (ElectorFault *self, const char *text, const ElectorProtocol *protocol, gboolean is_timer,
            gboolean is_marked, GError **error)
{
  const ElectorWords *words = is_timer ? &protocol->timers : &protocol->messages;
  g_autoptr (GString) known = g_string_new (NULL);
  int found = is_timer ? elector_fault_find_timer (protocol, text) : elector_protocol_find_message (protocol, text);

  if (found >= 0)
    {
      self->word = words->ids[found];
      return TRUE;
    }
  if (is_marked && *text != '\0')
    {
      self->word = g_intern_string (text);
      return TRUE;
    }
  for (guint i = 0; i < words->length; i++)
    g_string_append_printf (known, "%s%s", i > 0 ? ", " : "",
                            is_timer ? words->ids[i] : elector_protocol_get_message_name (protocol, i));
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         is_timer ? _("the algorithm has no timer “%s”; it has: %s")
                                  : _("the algorithm has no message “%s”; it has: %s"), text, known->str);
}

/* "1>3 OK", with a number like "#2" or without, and for a delay with a duration. */
static gboolean
parse_message (ElectorFault *self, char *text, gboolean is_marked, const ElectorConfig *config, GError **error)
{
  char *type = elector_split_word (text), *rest = elector_split_word (type);
  guint64 ordinal;

  if (!parse_link (self, text, config, error)
      || !parse_word (self, type, config->protocol, FALSE, is_marked, error))
    return FALSE;
  if (!self->one_way)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("a message has one direction: write “%u>%u”"),
                           elector_config_get_id (config, self->node), elector_config_get_id (config, self->peer));
  if (*rest == '#')
    {
      char *number = rest + 1;

      rest = elector_split_word (rest);
      if (!elector_parse_number (number, 1, G_MAXUINT32, &ordinal, error))
        return FALSE;
      self->ordinal = (guint) ordinal;
    }
  if (grammar[self->kind].operand == OPERAND_LATER)
    {
      if (!elector_parse_duration (rest, &self->delay.low, error))
        return FALSE;
      self->delay.high = self->delay.low;
      return TRUE;
    }
  if (*rest == '\0')
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("unexpected “%s” after “%s”"), rest, self->word);
}

static gboolean
parse_period (ElectorFault *self, const char *text, GError **error)
{
  if (strcmp (text, "off") == 0)
    return TRUE;
  if (!elector_parse_duration (text, &self->delay.low, error))
    return FALSE;
  self->delay.high = self->delay.low;
  if (self->delay.low >= ELECTOR_MSEC)
    return TRUE;
  if (self->kind == ELECTOR_FAULT_READS)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("the interval between reads must be at least one millisecond, or “off”"));
  return elector_refuse (error, ELECTOR_ERROR_RANGE, _("the interval between writes must be at least one millisecond, "
                                                       "or “off”"));
}

static gboolean
parse_switch (ElectorFault *self, const char *text, GError **error)
{
  self->on = strcmp (text, "on") == 0;
  if (self->on || strcmp (text, "off") == 0)
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” is neither “on” nor “off”"), text);
}

static gboolean
parse_rate (ElectorFault *self, const char *text, GError **error)
{
  if (elector_parse_percentage (text, ELECTOR_CLOCK_MAX_RATE, &self->per_million, NULL)
      && self->per_million >= ELECTOR_CLOCK_MIN_RATE)
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_RANGE,
                         _("“%s” is not the rate of a clock: write 1%% to 1000%%, as in “clock 2 80%%”"), text);
}

/* A duration may have a space before its unit, so a number names a node only if no unit follows it. */
static gboolean
parse_stalls (ElectorFault *self, const char *text, const ElectorConfig *config, GError **error)
{
  g_auto (GStrv) parts = g_regex_split_simple ("^(\\d+\\s+(?=off$|[\\d.]))?(?:off|(\\S.*?)\\s+every\\s+(.+))$", text, 0, 0);
  guint n_parts = g_strv_length (parts);
  ElectorTime duration, interval;

  if (n_parts < 2)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _("write a stall as “stall 1.5s every 20s”, “stall 3 1.5s every 20s” or “stall off”"));
  if (*parts[1] != '\0' && !elector_config_parse_node (config, g_strchomp (parts[1]), &self->node, error))
    return FALSE;
  if (n_parts < 5)
    return TRUE;
  if (!elector_parse_duration (parts[2], &duration, error) || !elector_parse_interval (parts[3], &interval, error))
    return FALSE;
  if (duration < ELECTOR_MSEC || interval <= duration)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("a stall must last at least one millisecond, and be shorter than its interval"));
  self->stalls = (ElectorStalls) { duration, interval };
  return TRUE;
}

static gboolean
parse_operand (ElectorFault *self, char *text, gboolean is_marked, const ElectorConfig *config, GError **error)
{
  Operand operand = grammar[self->kind].operand;
  char *value = text;

  /* Takes the link or the node from before a value, if there is one. */
  if ((operand == OPERAND_SHARE || operand == OPERAND_DELAY) && (begins_with_link (text) || begins_with_node (text)))
    {
      value = elector_split_word (text);
      if (begins_with_link (text) ? !parse_link (self, text, config, error)
                                  : !elector_config_parse_node (config, text, &self->node, error))
        return FALSE;
    }
  switch (operand)
    {
    case OPERAND_NODE:
      return elector_config_parse_node (config, text, &self->node, error);
    case OPERAND_TIMER:
      value = elector_split_word (text);
      return elector_config_parse_node (config, text, &self->node, error)
             && parse_word (self, value, config->protocol, TRUE, is_marked, error);
    case OPERAND_RATE:
      value = elector_split_word (text);
      return elector_config_parse_node (config, text, &self->node, error) && parse_rate (self, value, error);
    case OPERAND_STALLS:
      return parse_stalls (self, text, config, error);
    case OPERAND_LINK:
      return parse_link (self, text, config, error);
    case OPERAND_GROUPS:
      return parse_groups (self, text, config, error);
    case OPERAND_SHARE:
      return elector_parse_share (value, &self->per_million, error);
    case OPERAND_DELAY:
      return elector_parse_range (value, &self->delay, error);
    case OPERAND_TURN:
      return *text == '\0' || elector_config_parse_node (config, text, &self->node, error);
    case OPERAND_PERIOD:
      return parse_period (self, text, error);
    case OPERAND_SWITCH:
      return parse_switch (self, text, error);
    case OPERAND_MESSAGE:
    case OPERAND_LATER:
      return parse_message (self, text, is_marked, config, error);
    case OPERAND_NONE:
    default:
      if (*text == '\0')
        return TRUE;
      return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” takes no arguments"), grammar[self->kind].word);
    }
}

/* Whether "duplicate" or "delay" is said of one message: after the link comes a word, not a number. */
static gboolean
is_about_message (const char *rest)
{
  const char *gap = strpbrk (rest, " \t");

  return begins_with_link (rest) && gap != NULL && g_ascii_isalpha (gap[strspn (gap, " \t")]);
}

/* Returns ELECTOR_N_FAULTS when the word is unknown. */
static ElectorFaultKind
find_kind (const char *word, const char *rest)
{
  ElectorFaultKind found = ELECTOR_N_FAULTS;

  for (guint i = 0; i < ELECTOR_N_FAULTS; i++)
    if (strcmp (grammar[i].word, word) == 0 && (found == ELECTOR_N_FAULTS || is_about_message (rest)))
      found = (ElectorFaultKind) i;
  return found;
}

/* Returns the text of a fault without the mark “skipped”. */
const char *
elector_fault_text_skip_mark (const char *text)
{
  return g_str_has_prefix (text, SKIPPED) ? text + strlen (SKIPPED) : text;
}

/* Whether it depends on the algorithm's code that a fault of this kind can happen. */
static gboolean
needs_support (ElectorFaultKind kind)
{
  return grammar[kind].operand == OPERAND_TIMER || elector_fault_kind_names_message (kind)
         || elector_fault_kind_is_read (kind) || kind == ELECTOR_FAULT_TRANSFER;
}

/* Reads "crash 5"; config says which nodes, messages and timers there are. fault->time stays as it is.
 * Errors: ELECTOR_ERROR. */
gboolean
elector_fault_parse (ElectorFault *fault, const char *text, const ElectorConfig *config, GError **error)
{
  gboolean is_marked = elector_fault_text_skip_mark (text) != text;
  g_autofree char *word = g_strstrip (g_strdup (elector_fault_text_skip_mark (text)));
  char *rest = elector_split_word (word);
  g_autofree char *operand = g_strdup (rest); /* Parsing splits rest. */
  ElectorTime time = fault->time;

  memset (fault, 0, sizeof *fault);
  fault->time = time;
  fault->isolates = strcmp (word, ISOLATE) == 0;
  fault->kind = fault->isolates ? ELECTOR_FAULT_PARTITION : find_kind (word, rest);
  fault->kills = strcmp (word, KILL) == 0;
  if (fault->kills)
    fault->kind = elector_fault_kind_for_kill (config->protocol);
  if (fault->kind == ELECTOR_N_FAULTS)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” is not a known fault; “elector-cli list faults” names them"),
                           word);
  if (is_marked && !needs_support (fault->kind))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” cannot be skipped, because every algorithm takes it"), word);
  if (elector_fault_kind_is_read (fault->kind) && !config->protocol->has_reads && !is_marked)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("“%s” answers no reads, because its nodes store no value in Elector. Use raft, etcd, "
                             "mongodb, or a program with a method client_read(self, read)"),
                           config->protocol->id);
  return parse_operand (fault, rest, is_marked, config, error) || elector_config_blame_site (config, operand, error);
}

/* Reads "2s crash 5" or "2s #118 crash 5", after 118 events. Errors: ELECTOR_ERROR. */
gboolean
elector_fault_parse_timed (ElectorFault *fault, const char *text, const ElectorConfig *config, GError **error)
{
  g_autofree char *time = g_strstrip (g_strdup (text));
  char *rest = elector_split_word (time);
  const char *n_events = *rest == '#' ? rest + 1 : "0";

  memset (fault, 0, sizeof *fault);
  if (*rest == '#')
    rest = elector_split_word (rest);
  if (*rest == '\0' || g_ascii_isalpha (*time))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _("“%s” is not a fault: write its time and what happens, like “2s crash 5”"), text);
  return elector_parse_duration (time, &fault->time, error) && elector_fault_parse_planned (fault, rest, config, error)
         && elector_parse_number (n_events, 0, G_MAXINT64, &fault->n_events, error);
}

static char *
format_groups (const ElectorFault *self, const ElectorConfig *config)
{
  GString *text = g_string_new (NULL);
  guint16 last = 0;

  for (guint i = 0; i < config->n_nodes; i++)
    last = MAX (last, self->groups[i]);
  for (guint16 group = 1; group <= last; group++)
    {
      const char *separator = group > 1 ? "|" : "";

      for (guint i = 0; i < config->n_nodes; i++)
        if (self->groups[i] == group)
          {
            g_string_append_printf (text, "%s%u", separator, elector_config_get_id (config, i + 1));
            separator = ",";
          }
    }
  return g_string_free (text, FALSE);
}

static char *
format_link (const ElectorFault *self, const ElectorConfig *config)
{
  if (self->peer == ELECTOR_NO_NODE)
    return g_strdup_printf ("%u", elector_config_get_id (config, self->node));
  return g_strdup_printf ("%u%c%u", elector_config_get_id (config, self->node), self->one_way ? '>' : '-',
                          elector_config_get_id (config, self->peer));
}

static char *
format_message (const ElectorFault *self, const ElectorConfig *config)
{
  gboolean has_delay = grammar[self->kind].operand == OPERAND_LATER;
  g_autofree char *delay = has_delay ? elector_format_duration (self->delay.low) : NULL;
  g_autofree char *ordinal = self->ordinal > 1 ? g_strdup_printf (" #%u", self->ordinal) : NULL;

  return g_strdup_printf ("%u>%u %s%s%s%s", elector_config_get_id (config, self->node),
                          elector_config_get_id (config, self->peer), self->word, ordinal != NULL ? ordinal : "",
                          delay != NULL ? " " : "", delay != NULL ? delay : "");
}

static char *
format_stalls (const ElectorFault *self, const ElectorConfig *config)
{
  g_autofree char *duration = elector_format_duration (self->stalls.duration);
  g_autofree char *interval = elector_format_interval (self->stalls.interval);
  g_autofree char *value = self->stalls.duration > 0 ? g_strconcat (duration, " every ", interval, NULL) : g_strdup ("off");

  if (self->node == ELECTOR_NO_NODE)
    return g_steal_pointer (&value);
  return g_strdup_printf ("%u %s", elector_config_get_id (config, self->node), value);
}

static char *
format_operand (const ElectorFault *self, const ElectorConfig *config)
{
  guint32 id = elector_config_get_id (config, self->node);

  switch (grammar[self->kind].operand)
    {
    case OPERAND_NODE:
      return g_strdup_printf ("%u", id);
    case OPERAND_TIMER:
      return g_strdup_printf ("%u %s", id, self->word);
    case OPERAND_RATE:
      {
        g_autofree char *rate = elector_format_share (self->per_million);

        return g_strdup_printf ("%u %s", id, rate);
      }
    case OPERAND_STALLS:
      return format_stalls (self, config);
    case OPERAND_LINK:
      return format_link (self, config);
    case OPERAND_GROUPS:
      return format_groups (self, config);
    case OPERAND_SHARE:
      return elector_format_share (self->per_million);
    case OPERAND_DELAY:
      return elector_format_range (&self->delay);
    case OPERAND_MESSAGE:
    case OPERAND_LATER:
      return format_message (self, config);
    case OPERAND_TURN:
      return self->node != ELECTOR_NO_NODE ? g_strdup_printf ("%u", id) : NULL;
    case OPERAND_PERIOD:
      return self->delay.low > 0 ? elector_format_duration (self->delay.low) : g_strdup ("off");
    case OPERAND_SWITCH:
      return g_strdup (self->on ? "on" : "off");
    case OPERAND_NONE:
    default:
      return NULL;
    }
}

static char *
format_action (const ElectorFault *self, const ElectorConfig *config)
{
  Operand operand = grammar[self->kind].operand;
  gboolean has_link = (operand == OPERAND_SHARE || operand == OPERAND_DELAY) && self->node != ELECTOR_NO_NODE;
  g_autofree char *link = has_link ? format_link (self, config) : NULL;
  g_autofree char *value = format_operand (self, config);

  if (value == NULL)
    return g_strdup (grammar[self->kind].word);
  if (self->kills)
    return g_strconcat (KILL " ", value, NULL);
  return g_strdup_printf ("%s %s%s%s", self->isolates ? ISOLATE : grammar[self->kind].word, has_link ? link : "",
                          has_link ? " " : "", value);
}

/* The words that elector_fault_parse_planned() reads, without the time. */
char *
elector_fault_format (const ElectorFault *self, const ElectorConfig *config)
{
  g_autofree char *action = self->roles != 0 ? g_strdup (self->text) : format_action (self, config);
  g_autofree char *duration = self->duration > 0 ? elector_format_duration (self->duration) : NULL;

  if (elector_fault_is_skipped (self, config))
    return g_strconcat (SKIPPED, action, NULL);
  return duration != NULL ? g_strconcat (action, " for ", duration, NULL) : g_steal_pointer (&action);
}

/* Turns an isolation into the partition that it makes of a network. Any other fault stays as it is. */
void
elector_fault_settle_isolation (ElectorFault *self, const ElectorNetwork *network)
{
  guint16 groups[ELECTOR_MAX_NODES], numbered[ELECTOR_MAX_NODES];
  guint n = network->n_nodes;

  if (!self->isolates)
    return;
  elector_groups_number (network->groups, n, groups);
  for (guint i = 0; i < n; i++)
    if (self->groups[i] != 0)
      groups[i] = (guint16) (n + 1);
  elector_groups_number (groups, n, numbered);
  self->groups = elector_intern (numbered, n * sizeof *numbered);
  self->isolates = FALSE;
}

/* Like elector_fault_check_support(), for any read. */
gboolean
elector_config_check_reads (const ElectorConfig *config, GError **error)
{
  const ElectorRule *exclusion = elector_config_find_read_exclusion (config);

  if (exclusion != NULL)
    /* Translators: the id of an option, and what a node does with it, like "a leader writes to a shared resource" */
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("the option “%s” allows no reads, because %s"), exclusion->id,
                           _(exclusion->summary));
  if (config->protocol->has_reads)
    return TRUE;
  if (config->protocol->script != NULL && config->protocol->source != NULL)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("the code has no method client_read(self, read)"));
  return elector_refuse (error, ELECTOR_ERROR_RANGE, _("the algorithm answers no reads"));
}

/* Fails if the algorithm cannot take a fault, which is then skipped. The message is a clause. Errors: ELECTOR_ERROR. */
gboolean
elector_fault_check_support (const ElectorFault *self, const ElectorConfig *config, GError **error)
{
  const ElectorProtocol *protocol = config->protocol;

  if (grammar[self->kind].operand == OPERAND_TIMER && elector_fault_find_timer (protocol, self->word) < 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("the algorithm has no timer “%s”"), self->word);
  if (elector_fault_kind_names_message (self->kind) && elector_words_find (&protocol->messages, self->word) < 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("the algorithm has no message “%s”"), self->word);
  if (self->kind == ELECTOR_FAULT_TRANSFER && !protocol->can_transfer)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("the algorithm cannot transfer leadership"));
  return !elector_fault_kind_is_read (self->kind) || elector_config_check_reads (config, error);
}

gboolean
elector_fault_is_skipped (const ElectorFault *self, const ElectorConfig *config)
{
  return !elector_fault_check_support (self, config, NULL);
}
