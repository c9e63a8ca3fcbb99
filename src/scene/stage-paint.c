/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/stage-paint.h"

#include "base/text-template.h"
#include "core/node-ids.h"
#include "core/stores.h"
#include "scene/focus-paint.h"
#include "scene/resource-scene.h"
#include "scene/stage-tags.h"
#include "trace/node-labels.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

/* Up to so many voters a ballot has a place for each; it is this wide at most. */
#define MAX_PLACES 7
#define BALLOT_WIDTH 120.0
#define NARROW_BALLOT_WIDTH 88.0

G_STATIC_ASSERT (MAX_PLACES <= ELECTOR_TALLY_N_ORDERED && ELECTOR_STAGE_MAX_LABELS <= ELECTOR_TALLY_N_NODES);

/* More nodes are too small to show their deciding values. */
#define MAX_NODES_WITH_VALUES 128

/* The mark of a value reaches this far beyond each end of its text. */
#define MARK_PADDING 3

/* A shorter wording is preferred to text below this share of its size. */
#define MIN_SQUEEZE 0.9

#define LONE_X_SCALE 1.5

/* The sizes of the x and of the leader on a node's edge, as shares of the radius. */
#define EDGE_X_SHARE 0.66
#define EDGE_BELIEF_SHARE 0.58

/* So many lines count the nodes of a large cluster by their x. */
#define MAX_X_COUNTS 3

/* See has_line(). */
#define MAX_LINES_AMONG_VALUES 24

/* A vote with a longer id than this shows a tick instead. */
#define MAX_VOTER_ID 99

/* A ring shrinks in steps of so many degrees: the screen keeps what it looks like at each. */
#define RING_STEP 3

/* See paint_ring(). */
#define MIN_QUARTERED_RADIUS 24.0

/* Where there is little room, labels shrink to this share of the size that they have at a text scale of 1. */
#define MIN_LABEL_SCALE 0.75

/* The client of a step: its arrow, the space around its name, and how many directions are tried to either side. */
#define CLIENT_ARROW_LENGTH 30.0
#define CLIENT_PADDING 8.0
#define CLIENT_TURNS 10

/* Where the arrow of a lost message ends at the latest. */
#define ARROW_LOST_SHARE 0.86

static gboolean
is_step (const ElectorFocus *focus)
{
  return focus != NULL && focus->is_step;
}

/* --- Nodes --- */

static gboolean
has_field (const ElectorProtocol *protocol, ElectorField field)
{
  return (protocol->fields >> field & 1) != 0;
}

/* A leader shows its votes until any node has a newer term. */
static void
read_majority (ElectorStageNode *self, const ElectorState *state, const ElectorNodeState *node)
{
  for (guint i = 0; i < state->config->n_nodes; i++)
    if (state->nodes[i].status.term > self->term)
      return;
  self->n_voters = (guint16) state->config->n_nodes;
  self->tally = node->tally;
}

static ElectorLabelValues
read_values (const ElectorState *state, const ElectorFocus *focus, ElectorNodeId id)
{
  if (state->config->n_nodes > MAX_NODES_WITH_VALUES || elector_focus_hides (focus, ELECTOR_HIDE_VALUES))
    return (ElectorLabelValues) { 0 };
  return elector_node_label_read (state, id);
}

static gboolean
hides_x (const ElectorFocus *focus)
{
  return elector_focus_hides (focus, ELECTOR_HIDE_VALUES) || elector_focus_hides (focus, ELECTOR_HIDE_LABELS);
}

static gboolean
is_crowded (const ElectorState *state)
{
  return state->config->n_nodes > ELECTOR_STAGE_MAX_LABELED_NODES;
}

/* Where nodes without roles disagree, each line of the counts has a color. rank 0 is the highest value. */
static ElectorColor
get_rank_color (guint rank)
{
  static const ElectorColor colors[MAX_X_COUNTS] = { ELECTOR_COLOR_PINK, ELECTOR_COLOR_TEAL, ELECTOR_COLOR_SLATE };

  return colors[MIN (rank, MAX_X_COUNTS - 1)];
}

static gboolean
has_x_colors (const ElectorState *state, const ElectorFocus *focus)
{
  return state->config->protocol->is_leaderless && state->config->n_nodes <= MAX_NODES_WITH_VALUES
         && !elector_focus_hides (focus, ELECTOR_HIDE_VALUES);
}

static ElectorColor
read_x_color (const ElectorState *state, const ElectorFocus *focus, ElectorNodeId id)
{
  g_autoptr (GArray) counts = has_x_colors (state, focus) ? elector_state_count_x (state) : NULL;

  for (guint rank = 0; counts != NULL && counts->len > 1 && rank < counts->len; rank++)
    if (g_array_index (counts, ElectorXCount, rank).x == elector_state_get_x (state, id))
      return get_rank_color (rank);
  return ELECTOR_COLOR_FOLLOWER;
}

static char *
format_holder (const ElectorConfig *config, ElectorNodeId holder)
{
  if (holder == ELECTOR_NO_NODE)
    return g_strdup (_("no holder"));
  return g_strdup_printf (_("holder: node %s"), elector_config_name_node (config, holder));
}

/* A store that has never named a holder may keep it to itself, so nothing is claimed. */
static void
read_lease (ElectorStageNode *self, const ElectorState *state, const ElectorNodeState *node)
{
  if (self->is_server && elector_protocol_get_selection (state->config->protocol) == ELECTOR_SELECTION_LOCK
      && node->token != 0 && node->status.condition != ELECTOR_CONDITION_CRASHED)
    {
      g_autofree char *holder = format_holder (state->config, node->status.leader);

      self->holder = g_intern_string (holder);
    }
  self->token = elector_state_get_shown_token (state, self->id);
  self->is_stale = self->token != 0 && self->token < state->client.fence;
}

/* A system that has a word of its own for a follower without a leader needs no second line for that. */
static void
read_belief (ElectorStageNode *self, const ElectorState *state, const ElectorFocus *focus)
{
  const ElectorConfig *config = state->config;
  /* The store's label names the holder, which "no holder" would contradict. */
  gboolean is_lock = elector_protocol_get_selection (config->protocol) == ELECTOR_SELECTION_LOCK;

  if (is_crowded (state) || elector_focus_hides (focus, ELECTOR_HIDE_BELIEFS | ELECTOR_HIDE_LABELS))
    return;
  self->belief = (guint16) elector_node_read_belief (state, self->id);
  if (self->belief >= ELECTOR_BELIEF_LEADER)
    self->leader = elector_config_name_node (config, elector_state_get_node (state, self->id)->status.leader);
  else if (self->belief == ELECTOR_BELIEF_NO_LEADER && elector_vocabulary_get_leaderless (config) == NULL)
    self->no_leader = elector_vocabulary_get_word (config, is_lock ? _("knows no leader") : _("no leader"));
}

/* newest_term: of all leaders. Whether the node is selected, and its group, is not read. */
void
elector_stage_node_read (ElectorStageNode *self, const ElectorState *state, const ElectorFocus *focus,
                         guint32 newest_term, ElectorNodeId id)
{
  const ElectorNodeState *node = elector_state_get_node (state, id);
  const ElectorProtocol *protocol = state->config->protocol;
  gboolean leads = elector_status_leads (&node->status);
  ElectorColor color = elector_color_for_role ((ElectorRole) node->status.role);

  memset (self, 0, sizeof *self);
  self->name = elector_config_name_node (state->config, id);
  self->ids = state->config->ids;
  self->id = id;
  self->failed = node->status.failed;
  self->role = node->status.role;
  self->condition = node->status.condition;
  self->term = has_field (protocol, ELECTOR_FIELD_TERM) ? node->status.term : 0;
  self->needs_term = self->term > 0 && focus != NULL && focus->names_term && elector_status_is_up (&node->status);
  self->old = leads && elector_status_is_old_leader (&node->status, newest_term);
  self->role_text = self->old ? elector_vocabulary_get_word (state->config, _("Old leader"))
                              : elector_node_label_get_role (state->config, id, (ElectorRole) node->status.role,
                                                             node->status.leader);
  self->term_text = elector_vocabulary_get_word (state->config, _("term %u"));
  self->clock_rate = node->clock_rate;
  self->is_server = elector_config_is_server (state->config, id);
  self->pale = elector_focus_fades (focus, state, id);
  read_lease (self, state, node);
  read_belief (self, state, focus);
  self->values = read_values (state, focus, id);
  self->x = ELECTOR_VALUE_UNKNOWN;
  if (!hides_x (focus) && (!is_crowded (state) || leads))
    self->x = elector_state_get_x (state, id);
  self->x_color = (guint16) read_x_color (state, focus, id);
  self->is_crowded = (guint8) is_crowded (state);
  self->is_leaderless = (guint8) protocol->is_leaderless;
  if (color == ELECTOR_COLOR_CANDIDATE && elector_status_is_up (&node->status)
      && has_field (protocol, ELECTOR_FIELD_VOTE) && state->config->n_nodes <= ELECTOR_STAGE_MAX_LABELS)
    {
      self->n_voters = (guint16) state->config->n_nodes;
      self->tally = node->tally;
    }
  else if (focus == NULL || !focus->shows_votes || self->pale || !elector_status_is_up (&node->status)
           || node->vote == ELECTOR_NO_NODE || node->vote_term != self->term || node->forgot_vote
           || state->config->n_nodes > ELECTOR_STATE_N_VOTERS)
    return;
  else if (leads)
    read_majority (self, state, node);
  else
    self->vote = node->vote == id ? C_("voted for", "itself") : elector_config_name_node (state->config, node->vote);
}

static void
paint_number (ElectorPen *pen, const ElectorStageNode *node, const ElectorSign *disc, double radius)
{
  const double shares[] = { 0.9, 0.78, 0.62, 0.5, 0.42, 0.35 }; /* of the radius, by the length */
  double length = (double) g_utf8_strlen (node->name, -1);
  ElectorInk ink = { radius * shares[(int) CLAMP (length, 1, 6) - 1] * MIN (1, 6 / length), TRUE,
                     elector_sign_get_text_color (disc), 1 };
  ElectorInk small = { radius * 0.42, TRUE, ink.color, 1 };
  g_autofree char *rate = node->clock_rate != 0 ? g_strdup_printf (_("%g%%"), round (node->clock_rate / 1e4)) : NULL;

  /* A disc has room for an id that is a tenth larger. */
  ink.size *= CLAMP (pen->text_scale, 1, 1.1);

  /* The rate of a wrong clock stands below the number. */
  ink.size *= rate != NULL ? 0.8 : 1;
  elector_pen_write (pen, node->name, &ink, 0, rate != NULL ? -0.22 * radius : 0, 0.5, G_MAXDOUBLE);
  if (rate != NULL)
    elector_pen_write (pen, rate, &small, 0, 0.44 * radius, 0.5, G_MAXDOUBLE);
}

/* Paints corners around a selected node. */
static void
paint_selection (ElectorPen *pen, double radius)
{
  double reach = round (radius * 1.12 + 3), length = round (MAX (4, radius * 0.4));

  for (int x = -1; x <= 1; x += 2)
    for (int y = -1; y <= 1; y += 2)
      {
        elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 1, x > 0 ? reach - length : -reach - 3,
                          y > 0 ? reach : -reach - 3, length + 3, 3);
        elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 1, x > 0 ? reach : -reach - 3, y > 0 ? reach - length : -reach,
                          3, length);
      }
}

/* --- What is written beside a node --- */

static const ElectorInk strong = { 0, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
static const ElectorInk plain = { 0, FALSE, ELECTOR_COLOR_FOREGROUND, 1 };
static const ElectorInk weak = { 0, FALSE, ELECTOR_COLOR_DIM, 1 };
static const ElectorInk warning = { 0, FALSE, ELECTOR_COLOR_CUT, 1 };

/* Writes one line of a label, and returns its width. A text that is too wide for the label is written smaller. */
static double
write_line (ElectorPen *pen, const char *text, const ElectorInk *look, const ElectorStageLabel *label, double y)
{
  for (double scale = label->scale; scale > label->scale / 4; scale *= 0.95)
    {
      const ElectorInk ink = elector_pen_scale_ink (pen, look, scale);
      double width = elector_pen_write (pen, text, &ink, label->x, y, label->align, label->width + 1);

      if (width > 0)
        return width;
    }
  return 0;
}

static double
get_place_size (guint n_voters, double line, double width)
{
  return MIN (line * 0.9, width / n_voters - 2);
}

/* A place for each voter, and a line behind the last vote that is needed. Votes come from the left in the order of
 * their arrival, and refusals from the right. */
static void
paint_places (ElectorPen *pen, const ElectorStageNode *node, double left, double y, double size)
{
  guint no = (guint) __builtin_popcountll (node->tally.no), needed = elector_get_majority (node->n_voters);
  const ElectorConfig config = { .n_nodes = node->n_voters, .ids = node->ids };
  double pitch = size + 2;

  for (guint i = 0; i < node->n_voters; i++)
    {
      guint voter = node->tally.order[i];
      ElectorSign sign = voter != 0                 ? elector_sign_for_meaning (ELECTOR_MEANING_YES, size)
                         : i + no >= node->n_voters ? elector_sign_for_meaning (ELECTOR_MEANING_NO, size)
                                                    : elector_sign_for_mark (ELECTOR_MARK_PLACE, size);

      if (voter != 0 && elector_config_get_id (&config, node->n_voters) <= MAX_VOTER_ID)
        elector_sign_set_number (&sign, elector_config_get_id (&config, voter));
      pen->sign (pen, &sign, left + pitch * (i + 0.5), y);
    }
  elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 1, round (left + pitch * needed) - 1, y - size * 0.75, 2,
                    size * 1.5);
}

static char *
format_votes (guint n_votes, guint n_voters)
{
  /* Translators: how many votes a candidate has, and how many there are */
  return g_strdup_printf (_("%u of %u votes"), n_votes, n_voters);
}

static void
paint_ballot (ElectorPen *pen, const ElectorStageNode *node, const ElectorStageLabel *label, double y)
{
  double size = get_place_size (node->n_voters, label->line, label->width);
  g_autofree char *text = NULL;

  if (node->n_voters <= MAX_PLACES)
    {
      paint_places (pen, node, label->x - label->align * node->n_voters * (size + 2), y, size);
      return;
    }
  text = format_votes ((guint) __builtin_popcountll (node->tally.yes), node->n_voters);
  write_line (pen, text, &weak, label, y);
}

static gboolean
has_lines (const ElectorStageLabel *label, double n_lines)
{
  return n_lines * label->line < label->height + 0.01;
}

/* Returns the label of a failed node as two lines of similar length; the second may be NULL. */
static GStrv
split_failure (void)
{
  g_autofree char *text = g_strdup (_("Stopped by an error"));
  char *middle = text + strlen (text) / 2, *gap = NULL;

  for (char *p = strchr (text, ' '); p != NULL; p = strchr (p + 1, ' '))
    if (gap == NULL || ABS (p - middle) < ABS (gap - middle))
      gap = p;
  if (gap != NULL)
    *gap = '\n';
  return g_strsplit (text, "\n", 2);
}

static void
paint_failure (ElectorPen *pen, const ElectorStageLabel *label)
{
  const ElectorInk ink = { 0, TRUE, ELECTOR_COLOR_CUT, 1 };
  g_auto (GStrv) lines = split_failure ();

  if (!has_lines (label, 2))
    write_line (pen, _("Error"), &ink, label, label->y);
  for (guint i = 0; lines[i] != NULL && has_lines (label, 2); i++)
    write_line (pen, lines[i], &ink, label, label->y + (i - 0.5) * label->line);
}

static void
widen (ElectorStageLabelSize *size, ElectorPen *pen, const char *text, const ElectorInk *ink)
{
  size->width = fmax (size->width, elector_pen_measure (pen, text, ink, NULL));
}

static void
measure_values (ElectorStageLabelSize *size, ElectorPen *pen, const ElectorConfig *config, gboolean of_any)
{
  ElectorLabelValues sample = elector_node_label_sample (config);

  /* The label for any system has spare lines already. */
  for (guint i = 0; i < ELECTOR_MAX_NODE_LINES && sample.lines[i][0] != '\0' && !of_any; i++)
    {
      widen (size, pen, sample.lines[i], i == 0 ? &strong : &plain);
      size->height += size->line;
    }
  if (sample.is_behind && !of_any)
    size->width += 2 * MARK_PADDING;
}

/* The ways to say whom a node follows, from the longest to the shortest. Members are NULL where there is nothing to say. */
typedef struct
{
  char *title; /* "Follower of 5" */
  char *note;  /* "5 is down", below the title */
  char *brief; /* "→ 5 (down)", in place of both */
  char *sign;  /* "→ 5 (!)" */
} BeliefWords;

static void
belief_words_clear (BeliefWords *self)
{
  g_free (self->title);
  g_free (self->note);
  g_free (self->brief);
  g_free (self->sign);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (BeliefWords, belief_words_clear)

static BeliefWords
word_belief (const ElectorStageNode *node)
{
  BeliefWords words = { 0 };

  if (node->no_leader != NULL)
    /* Translators: beside a node that follows no leader, where space is short */
    return (BeliefWords) { g_strdup (node->role_text), g_strdup (node->no_leader), g_strdup (_("→ none")) };
  if (node->leader == NULL)
    return words;
  /* Translators: a role, and the node that it follows: "Follower of 5" */
  words.title = g_strdup_printf (C_("role and leader", "%s of %s"), node->role_text, node->leader);
  switch (node->belief)
    {
    case ELECTOR_BELIEF_LEADER_DOWN:
      /* Translators: this and the next five stand beside a follower, and %s is its leader; keep them short */
      words.note = g_strdup_printf (C_("beside a follower", "%s is down"), node->leader);
      words.brief = g_strdup_printf (_("→ %s (down)"), node->leader);
      break;
    case ELECTOR_BELIEF_LEADER_PAUSED:
      words.note = g_strdup_printf (_("%s is paused"), node->leader);
      words.brief = g_strdup_printf (_("→ %s (paused)"), node->leader);
      break;
    case ELECTOR_BELIEF_LEADER_CUT_OFF:
      words.note = g_strdup_printf (_("cut off from %s"), node->leader);
      words.brief = g_strdup_printf (_("→ %s (cut off)"), node->leader);
      break;
    default:
      words.brief = g_strconcat ("→ ", node->leader, NULL);
      return words;
    }
  words.sign = g_strconcat ("→ ", node->leader, " (!)", NULL);
  return words;
}

static double
measure_belief (ElectorPen *pen, const ElectorConfig *config, gboolean of_any)
{
  ElectorStageNode node = { .role_text = elector_role_to_text (ELECTOR_ROLE_FOLLOWER),
                            .leader = elector_config_name_node (config, config->n_nodes) };
  ElectorStageLabelSize size = { 0 };

  if (config->protocol->is_leaderless && !of_any)
    return 0;
  if (!of_any)
    node.role_text = elector_vocabulary_get_role (config, ELECTOR_NO_NODE, ELECTOR_ROLE_FOLLOWER);
  for (node.belief = ELECTOR_BELIEF_LEADER_DOWN; node.belief <= ELECTOR_BELIEF_LEADER_CUT_OFF; node.belief++)
    {
      g_auto (BeliefWords) words = word_belief (&node);

      widen (&size, pen, words.title, &strong);
      widen (&size, pen, words.note, &plain);
    }
  return size.width;
}

/* How much room the words about a node of this system need, in the pen's font; or as much as those of any system.
 * is_narrow: the nodes share the stage with the log grid, so ballots are smaller. */
ElectorStageLabelSize
elector_stage_measure_label (ElectorPen *pen, const ElectorConfig *config, gboolean of_any, gboolean is_narrow)
{
  double ballot_width = (is_narrow ? NARROW_BALLOT_WIDTH : BALLOT_WIDTH) * MAX (pen->text_scale, 1);
  ElectorStageLabelSize size = { .min_scale = MAX (MIN_LABEL_SCALE / MAX (pen->text_scale, 1),
                                                   pen->min_text_size / elector_pen_get_font_size (pen)) };
  g_autofree char *votes = format_votes (config->n_nodes / 2, config->n_nodes);
  guint n = config->n_nodes;

  size.width = elector_pen_measure (pen, elector_role_to_text (ELECTOR_ROLE_CANDIDATE), &strong, &size.line);
  size.height = size.line;
  for (guint role = 0; role < ELECTOR_N_ROLES && !of_any; role++)
    for (guint node = 1; node <= 2 && role != ELECTOR_ROLE_PRE_CANDIDATE; node++) /* It is rare, and may shrink. */
      for (guint leader = ELECTOR_NO_NODE; leader <= 1; leader++)
        widen (&size, pen, elector_node_label_get_role (config, node, (ElectorRole) role, leader), &strong);
  size.line_width = size.width;
  size.belief_width = measure_belief (pen, config, of_any);
  if (of_any || has_field (config->protocol, ELECTOR_FIELD_TERM))
    size.height += size.line;
  if (of_any || has_field (config->protocol, ELECTOR_FIELD_VOTE))
    {
      if (n <= MAX_PLACES)
        size.width = MAX (size.width, n * (get_place_size (n, size.line, ballot_width) + 2));
      else
        widen (&size, pen, votes, &weak);
      size.height += size.line * ELECTOR_STAGE_BALLOT_LINES;
    }
  /* Most nodes have no ballot, so x needs no further line where there is room for one. */
  if (elector_protocol_stores_x (config->protocol) && !has_field (config->protocol, ELECTOR_FIELD_VOTE) && !of_any)
    size.height += size.line;
  measure_values (&size, pen, config, of_any);
  if (elector_protocol_get_selection (config->protocol) == ELECTOR_SELECTION_LOCK && !of_any) /* the holder, and the token */
    {
      g_autofree char *holder = format_holder (config, (ElectorNodeId) n);

      widen (&size, pen, holder, &plain);
      size.height = MAX (size.height, (2 + ELECTOR_STAGE_BALLOT_LINES) * size.line);
    }
  if (config->protocol->script != NULL && !of_any) /* only its nodes can fail */
    {
      g_auto (GStrv) lines = split_failure ();

      for (guint i = 0; lines[i] != NULL; i++)
        widen (&size, pen, lines[i], &strong);
      size.height = MAX (size.height, 2 * size.line);
    }
  return size;
}

static void
paint_token (ElectorPen *pen, const ElectorStageNode *node, const ElectorStageLabel *label, double y)
{
  const ElectorInk ink = elector_pen_scale_ink (pen, &plain, label->scale);
  g_autofree char *text = g_strdup_printf (_("token %u"), node->token);

  elector_token_paint (pen, text, &ink, node->is_stale, label->x, y, label->align);
}

/* Writes the decisive value of a node, and marks it if it is why the node loses. */
static void
paint_value (ElectorPen *pen, const ElectorStageNode *node, const ElectorStageLabel *label, double y)
{
  double width = write_line (pen, node->values.lines[0], node->values.is_beaten ? &plain : &strong, label, y);

  if (node->values.is_behind)
    pen->box (pen, ELECTOR_COLOR_FOCUS, 0.22, round (label->x - label->align * width) - MARK_PADDING,
              round (y - label->line / 2), round (width) + 2 * MARK_PADDING, round (label->line), 4, FALSE);
}

/* The lines of a label, from top to bottom. */
typedef struct
{
  gboolean has_role;
  gboolean has_value;
  gboolean has_x;
  gboolean has_term;
  const char *other; /* replaces the term, or is NULL */
  gboolean has_ballot;
  gboolean has_token;
  gboolean has_vote;
  double last_height; /* in lines, of the ballot, the token or the vote */
} Lines;

/* A label that is too low leaves out the term first, then x, and the decisive value last. Beside a vote, the term
 * matters more than x. A term that is needed replaces the role, which the disc shows too; that of a leader also goes
 * before its values. In a single line, x replaces the role. */
static Lines
choose_lines (const ElectorStageNode *node, const ElectorStageLabel *label)
{
  gboolean is_term_first = node->needs_term && node->role == ELECTOR_ROLE_LEADER;
  gboolean is_up = node->condition == ELECTOR_CONDITION_UP;
  Lines lines = { .other = node->values.lines[1][0] != '\0' && !is_term_first ? node->values.lines[1] : node->holder };
  guint n = 0;

  lines.has_value = node->values.lines[0][0] != '\0' && (has_lines (label, 2) || !is_term_first);
  lines.has_role = !lines.has_value || (has_lines (label, 2) && !node->values.is_beaten);
  if (node->is_leaderless && is_up)
    lines.has_role = FALSE;
  n = lines.has_role + lines.has_value;
  lines.has_ballot = node->n_voters > 0 && has_lines (label, n + ELECTOR_STAGE_BALLOT_LINES);
  lines.has_token = node->token != 0 && has_lines (label, n + ELECTOR_STAGE_BALLOT_LINES);
  lines.has_vote = node->vote != NULL && has_lines (label, n + 1);
  lines.last_height = lines.has_ballot || lines.has_token ? ELECTOR_STAGE_BALLOT_LINES : lines.has_vote;
  if (node->x != ELECTOR_VALUE_UNKNOWN)
    {
      gboolean replaces_role = !has_lines (label, 2) && lines.has_role && is_up && !node->needs_term;
      gboolean keeps_term = lines.last_height > 0 && node->term > 0;

      lines.has_x = replaces_role || has_lines (label, n + 1 + keeps_term + lines.last_height);
      lines.has_role &= !replaces_role;
    }
  n = lines.has_role + lines.has_value + lines.has_x;
  lines.has_term = (node->term > 0 || lines.other != NULL) && has_lines (label, n + 1 + lines.last_height);
  return lines;
}

static gboolean
fits (ElectorPen *pen, const char *text, const ElectorInk *look, const ElectorStageLabel *label)
{
  const ElectorInk ink = elector_pen_scale_ink (pen, look, label->scale);
  gboolean may_shrink = MIN_SQUEEZE * label->scale * elector_pen_get_font_size (pen) >= pen->min_text_size;
  double squeeze = may_shrink ? MIN_SQUEEZE : 1;

  return text == NULL || squeeze * elector_pen_measure (pen, text, &ink, NULL) <= label->width;
}

/* Says whom a node follows, in the longest words that fit. They replace *title, or go into a spare line below it.
 * Returns that line, or NULL. A name that is too long for any wording is left to the tooltip. */
static const char *
choose_belief (ElectorPen *pen, const BeliefWords *words, const ElectorStageLabel *label, gboolean has_spare_line,
               const char **title)
{
  const ElectorInk *ink = has_spare_line ? &plain : &strong;
  const char *brief = words->brief;

  if (words->title == NULL)
    return NULL;
  if ((words->note == NULL || has_spare_line) && fits (pen, words->title, &strong, label)
      && fits (pen, words->note, &plain, label))
    {
      *title = words->title;
      return words->note;
    }
  if (words->sign != NULL && !fits (pen, brief, ink, label))
    brief = words->sign;
  if (!fits (pen, brief, ink, label))
    return NULL;
  if (has_spare_line)
    return brief;
  *title = brief;
  return NULL;
}

/* An x that has the label to itself is larger. */
static void
paint_x (ElectorPen *pen, const ElectorStageNode *node, ElectorStageLabel label, double y, gboolean is_alone)
{
  const ElectorInk ink = { 0, TRUE, node->pale ? ELECTOR_COLOR_DIM : ELECTOR_COLOR_ACCENT, 1 };
  g_autofree char *text = g_strdup_printf ("x = %u", node->x);

  if (is_alone && has_lines (&label, 2))
    label.scale *= LONE_X_SCALE;
  write_line (pen, text, &ink, &label, y);
}

/* Writes what the node is, and whom it follows; its decisive value; its x; its term, a store's holder or its
 * other value; and its ballot, its token or its vote. */
static void
paint_label (ElectorPen *pen, const ElectorStageNode *node, const ElectorStageLabel *label)
{
  const Lines lines = choose_lines (node, label);
  const char *role = node->condition == ELECTOR_CONDITION_UP
                       ? node->role_text
                       : elector_condition_to_text ((ElectorCondition) node->condition);
  g_autofree char *term = g_strdup_printf (elector_translate_format ("%u", node->term_text), node->term);
  g_autofree char *vote = lines.has_vote ? g_strdup_printf (_("voted for %s"), node->vote) : NULL;
  g_auto (BeliefWords) words = word_belief (node);
  ElectorInk role_ink = node->pale || lines.has_value ? weak : strong;
  const ElectorInk *note_ink = node->pale || node->leader == NULL ? &weak : &plain;
  gboolean is_outdated = words.sign != NULL && !node->pale;
  double n_lines = lines.has_role + lines.has_value + lines.has_x + lines.has_term + lines.last_height;
  const char *note = lines.has_role ? choose_belief (pen, &words, label, has_lines (label, n_lines + 1), &role) : NULL;
  double height = (n_lines + (note != NULL)) * label->line;
  double y = label->y - (height + label->line) / 2;

  y -= copysign (MIN (fabs (label->y), (label->height - height) / 2), label->y); /* It keeps close to its node. */
  if (node->needs_term && !lines.has_term)
    role = term;
  if (is_outdated && (role == words.brief || role == words.sign))
    role_ink.color = ELECTOR_COLOR_CUT;
  if (lines.has_role)
    write_line (pen, role, &role_ink, label, y += label->line);
  if (note != NULL)
    write_line (pen, note, is_outdated ? &warning : note_ink, label, y += label->line);
  if (lines.has_value)
    paint_value (pen, node, label, y += label->line);
  if (lines.has_x)
    paint_x (pen, node, *label, y += label->line, height <= label->line);
  if (lines.has_term)
    write_line (pen, lines.other != NULL ? lines.other : term, lines.other != NULL && !node->pale ? &plain : &weak,
                label, y += label->line);
  y += (1 + lines.last_height) / 2 * label->line;
  if (lines.has_ballot)
    paint_ballot (pen, node, label, y);
  else if (lines.has_token)
    paint_token (pen, node, label, y);
  else if (lines.has_vote)
    write_line (pen, vote, &plain, label, y);
}

/* A node without a label has a needed term, or else its x or its leader, on its lower edge, clear of its number. A text
 * that would reach the node's neighbors is left out. */
static void
paint_edge (ElectorPen *pen, const ElectorStageNode *node, double radius)
{
  gboolean has_term = node->needs_term && node->role != ELECTOR_ROLE_FOLLOWER;
  ElectorInk ink = { has_term ? pen->min_text_size : MAX (pen->min_text_size, round (radius * EDGE_X_SHARE)),
                     !has_term, ELECTOR_COLOR_FOREGROUND, 1 };
  double room = 2 * elector_stage_get_clearance (radius);
  g_autofree char *text = NULL;
  ElectorPoint size;

  if (has_term)
    text = g_strdup_printf (elector_translate_format ("%u", node->term_text), node->term);
  else if (node->x != ELECTOR_VALUE_UNKNOWN && !node->is_crowded)
    text = g_strdup_printf (ELECTOR_X_PREFIX "%u", node->x);
  else if (node->leader != NULL && radius >= ELECTOR_STAGE_LABEL_RADIUS)
    {
      text = g_strconcat ("→", node->leader, node->belief != ELECTOR_BELIEF_LEADER ? "!" : "", NULL);
      room = 2 * (radius + elector_stage_get_margin (radius) / 2); /* All nodes have one, and they may be close. */
      ink.size = MAX (pen->min_text_size, round (radius * EDGE_BELIEF_SHARE));
      ink.bold = FALSE;
    }
  else
    return;
  size = elector_pen_measure_pill (pen, text, &ink);
  if (has_term || size.x <= room)
    elector_pen_write_pill (pen, text, &ink, ELECTOR_COLOR_BACKGROUND, 0, (radius + size.y) / 2);
}

/* Paints a node. x and y are its middle; label may be NULL. Of a small node only what can be read is painted. */
void
elector_stage_paint_node (ElectorPen *pen, const ElectorStageNode *node, const ElectorStageLabel *label, double radius,
                          double x, double y)
{
  ElectorCondition condition = (ElectorCondition) node->condition;
  ElectorSign disc = node->failed             ? elector_sign_for_failed_node (radius)
                     : node->is_server        ? elector_sign_for_server (condition, radius)
                     : node->values.is_beaten ? elector_sign_for_beaten_node (condition, radius)
                                              : elector_sign_for_node ((ElectorRole) node->role, condition, node->old, radius);
  ElectorMark mark = disc.mark;

  if (node->is_leaderless && condition == ELECTOR_CONDITION_UP && disc.color == ELECTOR_COLOR_FOLLOWER)
    disc.color = (guint8) node->x_color;
  /* A node too small to wear its mark is covered by it. */
  if (radius < ELECTOR_STAGE_MARK_RADIUS && mark != ELECTOR_MARK_CROWN)
    disc.mark = ELECTOR_MARK_NONE;
  pen->push (pen, x, y, 0);
  pen->sign (pen, &disc, 0, 0);
  if (mark != disc.mark)
    {
      ElectorSign sign = elector_sign_for_mark (mark, MAX (radius * 1.4, 4));

      pen->sign (pen, &sign, 0, 0);
    }
  else if (radius >= ELECTOR_STAGE_NUMBER_RADIUS)
    paint_number (pen, node, &disc, radius);
  if (label != NULL && node->failed)
    paint_failure (pen, label);
  else if (label != NULL)
    paint_label (pen, node, label);
  else if (radius >= ELECTOR_STAGE_NUMBER_RADIUS)
    paint_edge (pen, node, radius);
  if (node->selected)
    paint_selection (pen, radius);
  pen->pop (pen);
}

/* Returns the middle of a free place for a box: a corner of the stage, or else the middle of the ring. */
static gboolean
find_free_place (const ElectorStageScene *scene, const ElectorState *state, ElectorPoint size, ElectorPoint *middle)
{
  double left = size.x / 2 + CLIENT_PADDING, top = size.y / 2 + CLIENT_PADDING;
  const ElectorPoint places[] = { { left, top }, { scene->width - left, top }, { left, scene->height - top },
                                  { scene->width - left, scene->height - top }, scene->center };

  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    if (elector_stage_labels_is_free (scene, state, *middle = places[i], size))
      return TRUE;
  return FALSE;
}

/* The last line stands for all older values, if there are several. */
static char *
format_x_count (const GArray *counts, guint line)
{
  const ElectorXCount *count = &g_array_index (counts, ElectorXCount, line);
  gboolean is_rest = line == MAX_X_COUNTS - 1 && counts->len > MAX_X_COUNTS;
  guint n = count->n_nodes;
  g_autofree char *nodes = NULL;

  for (guint i = line + 1; i < counts->len && is_rest; i++)
    n += g_array_index (counts, ElectorXCount, i).n_nodes;
  nodes = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u node", "%u nodes", n), n);
  return g_strdup_printf ("x %s %u: %s", is_rest ? "≤" : "=", count->x, nodes);
}

/* Where the nodes are too many to show their x, says how many hold each value. The box has the same size for all
 * counts, so that it stays in place. */
void
elector_stage_paint_x_counts (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state,
                              const ElectorFocus *focus)
{
  ElectorInk ink = { 0, TRUE, ELECTOR_COLOR_ACCENT, 1 };
  g_autoptr (GArray) counts = NULL;
  g_autofree char *nodes = NULL;
  g_autofree char *widest = NULL;
  ElectorPoint size, middle;
  double line = 0;

  if (!is_crowded (state) || hides_x (focus) || scene->n_nodes != state->config->n_nodes || state->client.asked == 0)
    return;
  counts = elector_state_count_x (state);
  if (counts->len == 0)
    return;
  nodes = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u node", "%u nodes", scene->n_nodes), scene->n_nodes);
  widest = g_strdup_printf ("x = %0*d: %s", (int) log10 (MAX (state->client.asked, 100)) + 1, 0, nodes);
  size.x = ceil (elector_pen_measure (pen, widest, &ink, &line)) + CLIENT_PADDING;
  size.y = MAX_X_COUNTS * line;
  if (!find_free_place (scene, state, size, &middle))
    return;
  for (guint i = 0; i < MIN (counts->len, MAX_X_COUNTS); i++)
    {
      g_autofree char *text = format_x_count (counts, i);
      double y = round (middle.y - size.y / 2 + i * line);
      ElectorColor ground = ELECTOR_COLOR_BACKGROUND;

      if (has_x_colors (state, focus) && counts->len > 1)
        {
          ground = get_rank_color (i);
          ink.color = elector_color_for_text_on (ground);
        }
      pen->box (pen, ground, 1, round (middle.x - size.x / 2), y, size.x, ceil (line), 0, FALSE);
      elector_pen_write (pen, text, &ink, middle.x - (size.x - CLIENT_PADDING) / 2, y + line / 2, 0, size.x);
    }
}

/* The ring begins at the top, which is turned to its end, and lies over a faint whole one. */
static void
draw_ring (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  double width = 2 * (self->reach - self->size);

  cairo_set_line_width (cr, self->pale ? MAX (1, width * 0.4) : width);
  elector_palette_set_source (palette, cr, self->color, 0.15);
  cairo_arc (cr, 0, 0, self->size, 0, 2 * G_PI);
  cairo_stroke (cr);
  elector_palette_set_source (palette, cr, elector_color_for_line (self->color), self->pale ? ELECTOR_LINE_ALPHA : 1);
  cairo_arc (cr, 0, 0, self->size, -G_PI / 2 - self->angle * G_PI / 180, -G_PI / 2);
  cairo_stroke (cr);
}

/* Where the quarters of a ring are, clockwise from the top. */
static const ElectorPoint quarters[] = { { 1, -1 }, { 1, 1 }, { -1, 1 }, { -1, -1 } };

/* Draws one quarter of a ring: the whole ring, clipped to the quarter's square. */
static void
draw_quarter (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  ElectorSign ring = *self;
  double turn = self->angle * G_PI / 180, distance = ceil (self->reach);

  ring.reach *= 2;
  cairo_rotate (cr, -turn);
  cairo_rectangle (cr, -distance, -distance, 2 * distance, 2 * distance);
  cairo_clip (cr);
  cairo_translate (cr, -quarters[self->shape].x * distance, -quarters[self->shape].y * distance);
  cairo_rotate (cr, turn);
  draw_ring (&ring, cr, palette);
}

/* On the screen, where x and y are whole pixels, only the quarter that changes is painted anew. A small
 * ring costs less as one sign than as four. */
static void
paint_ring (ElectorPen *pen, const ElectorSign *ring, double x, double y)
{
  ElectorSign quarter = *ring;

  if (!pen->snaps || ring->size < MIN_QUARTERED_RADIUS)
    {
      pen->sign (pen, ring, x, y);
      return;
    }
  quarter.draw = draw_quarter;
  quarter.reach = ring->reach / 2;
  for (guint8 i = 0; i < G_N_ELEMENTS (quarters); i++)
    {
      quarter.shape = i;
      quarter.angle = (gint16) CLAMP (ring->angle, 90 * i, 90 * (i + 1));
      pen->sign (pen, &quarter, x + quarters[i].x * ceil (quarter.reach), y + quarters[i].y * ceil (quarter.reach));
    }
}

/* Paints a ring round each node that waits for something: its patience. It shrinks, and is gone when the timer runs
 * out. */
void
elector_stage_paint_timers (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state,
                            const ElectorFocus *focus, ElectorTime time)
{
  double width = CLAMP (scene->node_radius * 0.085, 2, 6), gap = scene->node_radius * 0.065;

  if (scene->node_radius < ELECTOR_STAGE_TIMER_RADIUS || elector_focus_hides (focus, ELECTOR_HIDE_TIMEOUTS))
    return;
  for (guint i = 0; i < MIN (scene->n_nodes, state->config->n_nodes); i++)
    {
      double share = elector_timer_find_fraction (state->config->protocol, &state->nodes[i], time);
      ElectorSign ring = { .draw = draw_ring, .size = scene->node_radius + gap + width / 2 };

      ring.reach = ring.size + width / 2;
      ring.color = elector_color_for_role ((ElectorRole) state->nodes[i].status.role);
      ring.angle = (gint16) (RING_STEP * round (share * 360 / RING_STEP));
      ring.pale = is_step (focus) && elector_focus_fades (focus, state, (ElectorNodeId) (i + 1));
      if (ring.color == ELECTOR_COLOR_CANDIDATE && read_values (state, focus, (ElectorNodeId) (i + 1)).is_beaten)
        {
          ring.color = ELECTOR_COLOR_SLATE;
          ring.pale = TRUE;
        }
      if (share >= 0)
        paint_ring (pen, &ring, elector_pen_snap (pen, scene->nodes[i].x), elector_pen_snap (pen, scene->nodes[i].y));
    }
}

/* A ring of this radius, with a third of its time gone, for a legend. */
ElectorSign
elector_stage_get_timer_sign (double radius)
{
  return (ElectorSign) { .draw = draw_ring, .size = radius - 1, .reach = radius, .color = ELECTOR_COLOR_FOLLOWER,
                         .angle = 240 };
}

/* --- Messages --- */

/* A message that carries an entry looks like its cell: it shows the term. Where the logs are hidden, it shows the
 * client's write, and without one it is just a heartbeat. */
static ElectorSign
get_entry_sign (const ElectorState *state, const ElectorFocus *focus, const ElectorStateFlight *flight, double size)
{
  const ElectorNodeView *sender = &state->safety.nodes[flight->from - 1];
  ElectorSign sign = elector_sign_for_meaning (ELECTOR_MEANING_WRITE, size);
  guint32 entry = elector_stage_tags_get_entry (state, focus, flight);
  guint32 term = elector_entries_get_term (sender->log, entry);
  const ElectorLoggedWrite *write = NULL;

  /* A newer leader may have overwritten the sender's entry. */
  if (term == 0 || elector_entries_get_term (sender->log, sender->log.length) > flight->values[0])
    return sign;
  if (!elector_focus_hides (focus, ELECTOR_HIDE_LOGS))
    elector_sign_set_prefixed (&sign, ELECTOR_TERM_PREFIX, term);
  else if ((write = elector_logs_find_write (&state->safety.logs, entry, term)) != NULL)
    elector_sign_set_prefixed (&sign, elector_write_get_prefix (state->config->protocol), write->number);
  else
    sign = elector_sign_for_meaning (ELECTOR_MEANING_ALIVE, size);
  return sign;
}

static ElectorSign
get_sign (const ElectorState *state, const ElectorFocus *focus, const ElectorStateFlight *flight, ElectorNodeId about,
          double size)
{
  const ElectorConfig *config = state->config;
  ElectorSign sign = flight->meaning == ELECTOR_MEANING_OTHER
                       ? elector_sign_for_message (config->protocol, flight->type, flight->flags, size)
                       : elector_sign_for_meaning ((ElectorMeaning) flight->meaning, size);

  /* Where a lesson is about logs, an acknowledgment says that the follower has the entries. */
  if (flight->meaning == ELECTOR_MEANING_HEARD && focus != NULL && focus->n_entries > 0
      && elector_focus_has_flight (focus, config->protocol, flight))
    sign = elector_sign_for_meaning (ELECTOR_MEANING_YES, size);
  if (about != ELECTOR_NO_NODE && elector_protocol_has_message_values (config->protocol)) /* also in place of a mark */
    elector_sign_set_number (&sign, elector_config_get_id (config, about));
  elector_sign_set_id (&sign, config, about);
  if (flight->entry > 0 && config->protocol->has_log)
    return get_entry_sign (state, focus, flight, size);
  if (flight->entry > 0 && !elector_resource_is_job_queue (config))
    elector_sign_set_prefixed (&sign, elector_write_get_prefix (config->protocol), flight->entry);
  return sign;
}

/* In a large cluster, the lines of all heartbeats and acknowledgments would hide the nodes and the other messages. Values
 * are harder to read among lines, so beside them acknowledgments have none, and neither have many broadcasts. */
static gboolean
has_line (const ElectorState *state, const ElectorStageTag *tag, guint n_messages)
{
  guint meaning = tag->flight->meaning;
  gboolean is_routine = meaning == ELECTOR_MEANING_ALIVE || meaning == ELECTOR_MEANING_HEARD;

  if (elector_protocol_has_message_values (state->config->protocol) && tag->values.origin == ELECTOR_NO_NODE
      && (meaning == ELECTOR_MEANING_HEARD || n_messages > MAX_LINES_AMONG_VALUES))
    return FALSE;
  return !tag->sign.pale && !(is_routine && state->n_nodes > ELECTOR_STAGE_MAX_LINK_NODES);
}

/* Paints the message of a tag, and notes there where it is. A lost one wants no name, and shows no value. One that
 * shows a value is left to the tags. */
static void
paint_message (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state, ElectorStageTag *tag,
               ElectorTime time, guint n_messages, gboolean as_arrow)
{
  const ElectorStateFlight *flight = tag->flight;
  ElectorSign *message = &tag->sign;
  double progress = elector_stage_scene_get_share (scene, flight, time);
  gboolean waits = elector_flight_get_progress (flight, time) >= 1; /* at its receiver */
  gboolean is_lined = has_line (state, tag, n_messages);
  ElectorSegment lane = elector_stage_scene_get_lane (scene, flight->from, flight->to);
  double end = elector_stage_zones_get_end (scene, flight->from, flight->to);

  tag->place = elector_segment_get_point (&lane, MIN (as_arrow ? 0.5 : progress, end));
  if (is_lined)
    tag->way = (ElectorSegment) { lane.start, as_arrow ? elector_segment_get_point (&lane, end) : tag->place };
  if (progress >= end && end < 1)
    {
      guint8 pale = message->pale;

      *message = elector_sign_for_mark (ELECTOR_MARK_LOST, message->size * 0.7);
      message->pale = pale;
      tag->is_wanted = FALSE;
      tag->values.text[0] = '\0';
    }
  if (n_messages > ELECTOR_STAGE_MAX_LETTERS)
    *message = elector_sign_get_dot (message);
  else if (as_arrow && is_lined)
    elector_pen_arrow (pen, message, &tag->way, 1.5, ELECTOR_LINE_ALPHA, TRUE);
  else if (n_messages <= ELECTOR_STAGE_MAX_TRAILS && !waits && is_lined)
    elector_pen_arrow (pen, message, &tag->way, MAX (1.5, message->size * 0.06), ELECTOR_LINE_ALPHA, FALSE);
  if (tag->values.text[0] == '\0')
    pen->sign (pen, message, tag->place.x, tag->place.y);
}

/* Returns the way of an event's own message. It swerves around a reply, which would cover its head. */
static ElectorSegment
get_event_lane (const ElectorStageScene *scene, const ElectorState *state, const ElectorFocus *focus, double size)
{
  const ElectorStateFlight *flight = &focus->arrows[0].flight;
  ElectorSegment lane = elector_stage_scene_get_lane (scene, flight->from, flight->to);
  double angle = elector_segment_get_angle (&lane);
  double aside = 0;

  for (const ElectorStateFlight *it = state->flights; it < state->flights + state->n_flights; it++)
    if (it->to == flight->from && elector_focus_has_flight (focus, state->config->protocol, it))
      aside = size * 0.5;
  lane.end.x -= aside * sin (angle);
  lane.end.y += aside * cos (angle);
  return lane;
}

/* It is bold, so that it stands out from the messages that the event sends. */
static void
paint_event_arrow (ElectorPen *pen, const ElectorSign *message, const ElectorSegment *way, gboolean has_head)
{
  double width = MAX (3, round (message->size * 0.16));
  double length = MAX (hypot (way->end.x - way->start.x, way->end.y - way->start.y), 1);
  ElectorSign head = elector_sign_get_head (message, elector_segment_get_angle (way));
  ElectorSegment shaft = *way;

  head.size = MAX (head.size, MIN (5 * width, round (length / 2)));
  head.reach = head.size + 1;
  head.hollow = FALSE;
  if (has_head)
    shaft.end = elector_segment_get_point (way, MAX (1 - 0.8 * head.size / length, 0));
  elector_pen_arrow (pen, message, &shaft, width, 1, FALSE);
  if (has_head)
    pen->sign (pen, &head, way->end.x, way->end.y);
}

/* Paints the whole way of a message that has arrived, or ends it with a cross if the message was lost. Its sign is
 * painted with its tag. */
static ElectorStageTag
paint_arrow (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state, const ElectorFocus *focus,
             const ElectorFocusArrow *arrow, double size)
{
  const ElectorStateFlight *flight = &arrow->flight;
  ElectorMessageValues values = elector_focus_arrow_read_values (arrow, state->config);
  ElectorSign message = get_sign (state, focus, flight, values.about, size);
  ElectorSegment lane = focus->is_event ? get_event_lane (scene, state, focus, size)
                                        : elector_stage_scene_get_lane (scene, flight->from, flight->to);
  double length = MAX (hypot (lane.end.x - lane.start.x, lane.end.y - lane.start.y), 1);
  double halo = focus->is_event ? elector_stage_get_halo_width (scene->node_radius) : 0;
  double end = 1 - MIN (0.2, (elector_stage_get_margin (scene->node_radius) + halo + 5) / length);
  double clear = (elector_stage_get_clearance (scene->node_radius) - scene->node_radius + size * 0.7) / length;
  ElectorSign cross = elector_sign_for_mark (ELECTOR_MARK_LOST, size * 0.8);

  if (arrow->is_lost)
    end = MIN (ARROW_LOST_SHARE, MAX (clear, elector_stage_zones_get_end (scene, flight->from, flight->to)));
  lane.end = elector_segment_get_point (&lane, end);
  if (focus->is_event)
    paint_event_arrow (pen, &message, &lane, !arrow->is_lost);
  else
    elector_pen_arrow (pen, &message, &lane, MAX (2, round (size * 0.1)), ELECTOR_LINE_ALPHA, !arrow->is_lost);
  if (arrow->is_lost)
    pen->sign (pen, &cross, lane.end.x, lane.end.y);
  return (ElectorStageTag) { .flight = flight, .sign = message, .way = lane, .arrow = arrow, .is_wanted = TRUE,
                             .values = values };
}

/* Whether a message should carry its name. Routine acknowledgments and the messages outside the key event that is told
 * do so only the first time. Of logs, only a refusal with a newer term has a tag. */
static gboolean
wants_tag (const ElectorState *state, const ElectorStateFlight *flight, gboolean followed)
{
  if (state->config->start != 0)
    return flight->meaning == ELECTOR_MEANING_NO
           && flight->values[0] > elector_state_get_node (state, flight->to)->status.term;
  return flight->is_first || (followed && flight->meaning != ELECTOR_MEANING_HEARD);
}

/* Decides the look of a message in flight. A message that is being relayed keeps its size between key events. One whose
 * sign can name its subject shows its whole value only in the focus, and among few messages. */
static void
begin_tag (ElectorStageTag *tag, const ElectorState *state, const ElectorFocus *focus, const ElectorStateFlight *flight,
           gboolean followed, guint n_messages, double size)
{
  gboolean is_pale = is_step (focus) && !followed;
  gboolean has_room = n_messages <= ELECTOR_STAGE_MAX_TAGS;

  *tag = (ElectorStageTag) { .flight = flight };
  tag->is_wanted = has_room && (is_step (focus) ? followed : wants_tag (state, flight, followed));
  if (n_messages <= ELECTOR_STAGE_MAX_LETTERS)
    tag->values = elector_config_read_message_values (state->config, flight->type, flight->values[0]);
  if (is_pale || (tag->values.about != ELECTOR_NO_NODE && !(followed && has_room)))
    tag->values.text[0] = '\0';
  followed |= !is_pale && tag->values.origin != ELECTOR_NO_NODE;
  tag->sign = get_sign (state, focus, flight, tag->values.about, followed ? size : round (size * 0.6));
  tag->sign.pale = is_pale;
}

/* Says whose write a node passes on, where nothing else stands beside it. */
static void
paint_client (ElectorPen *pen, const ElectorStageScene *scene, const ElectorSign *message, ElectorNodeId node)
{
  const ElectorInk ink = { 0, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  ElectorPoint place = elector_stage_scene_get_node (scene, node);
  double side = place.x < scene->center.x ? -1 : 1;
  double edge = place.x + side * (scene->node_radius + elector_stage_get_margin (scene->node_radius));
  ElectorSegment way = { { edge + side * 1.5 * scene->node_radius, place.y }, { edge, place.y } };
  double end = way.start.x + side * (4 + elector_pen_measure (pen, _("Client"), &ink, NULL));

  if (scene->labels != NULL || end < 0 || end > scene->width)
    return;
  elector_pen_arrow (pen, message, &way, 2, 1, TRUE);
  elector_pen_write (pen, _("Client"), &ink, way.start.x + side * 4, place.y, side < 0 ? 1 : 0, G_MAXDOUBLE);
}

/* Paints the client or a timer as a box with an arrow to a node, in the free direction that is nearest to the outward
 * one. Returns the diagonal of the box, which is empty if there is no room. */
static ElectorSegment
paint_trigger (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state, const char *text,
               const ElectorSign *message, ElectorNodeId node)
{
  const ElectorInk ink = elector_pen_scale_ink (pen, &strong, scene->label_scale);
  ElectorPoint place = elector_stage_scene_get_node (scene, node), size;
  double outward = elector_segment_get_angle (&(ElectorSegment) { scene->center, place });
  double near = elector_stage_get_clearance (scene->node_radius) + 2, far = near + CLIENT_ARROW_LENGTH;

  size.x = ceil (elector_pen_measure (pen, text, &ink, &size.y)) + 2 * CLIENT_PADDING;
  size.y = ceil (size.y) + CLIENT_PADDING;
  for (int i = 1; i < 2 * CLIENT_TURNS; i++)
    {
      double angle = outward + (i % 2 == 0 ? 1 : -1) * floor (i / 2.0) * G_PI * 0.7 / CLIENT_TURNS;
      double dx = cos (angle), dy = sin (angle);
      double reach = far + 0.5 / fmax (fabs (dx) / size.x, fabs (dy) / size.y);
      ElectorSegment way = { { place.x + far * dx, place.y + far * dy }, { place.x + near * dx, place.y + near * dy } };
      ElectorPoint middle = { place.x + reach * dx, place.y + reach * dy };
      ElectorPoint corner = { round (middle.x - size.x / 2), round (middle.y - size.y / 2) };
      gboolean is_free = elector_stage_labels_is_free (
        scene, state, middle, (ElectorPoint) { size.x + 2 * CLIENT_PADDING, size.y + 2 * CLIENT_PADDING });

      for (int k = 0; k < 4; k++)
        is_free &= elector_stage_labels_is_free (scene, state, elector_segment_get_point (&way, k / 4.0),
                                                 (ElectorPoint) { 6, 6 });
      if (!is_free)
        continue;
      elector_pen_arrow (pen, message, &way, 2, 1, TRUE);
      pen->box (pen, ELECTOR_COLOR_BACKGROUND, 1, corner.x, corner.y, size.x, size.y, 6, FALSE);
      pen->box (pen, ELECTOR_COLOR_FOREGROUND, 1, corner.x, corner.y, size.x, size.y, 6, TRUE);
      elector_pen_write (pen, text, &ink, middle.x, middle.y, 0.5, G_MAXDOUBLE);
      return (ElectorSegment) { corner, { corner.x + size.x, corner.y + size.y } };
    }
  return (ElectorSegment) { 0 };
}

/* In a step, each node that forwards a write of the focus has the client beside it. */
static void
paint_clients (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state, const ElectorStageTag *tags,
               guint n_tags)
{
  ElectorNodeSet done = { 0 };

  for (const ElectorStageTag *tag = tags; tag < tags + n_tags; tag++)
    if (!tag->sign.pale && tag->flight->meaning == ELECTOR_MEANING_WRITE
        && tag->flight->type == state->config->protocol->write_message
        && !elector_node_set_has (&done, tag->flight->from))
      {
        elector_node_set_add (&done, tag->flight->from);
        paint_trigger (pen, scene, state, _("Client"), &tag->sign, tag->flight->from);
      }
}

/* Whether a message of the focus is at the same place as one outside it. */
static gboolean
is_covered (const ElectorState *state, const ElectorFocus *focus, const ElectorStateFlight *flight)
{
  for (const ElectorStateFlight *other = state->flights;
       state->n_flights <= ELECTOR_STAGE_MAX_LETTERS && other < state->flights + state->n_flights; other++)
    if (other->from == flight->from && other->to == flight->to && other->sent == flight->sent
        && other->due == flight->due && elector_focus_has_flight (focus, state->config->protocol, other))
      return TRUE;
  return FALSE;
}

/* Whether a message in flight is painted. A step often stops at an event, and what that event sends would cover the
 * step's subject. On a ring, so would any other message, since all share the same few links. A user who steps
 * through the events needs to see all that is still to arrive. */
gboolean
elector_stage_shows_flight (const ElectorState *state, const ElectorFocus *focus, const ElectorStateFlight *flight,
                            ElectorTime time, gboolean is_ring)
{
  if (flight->from == ELECTOR_NO_NODE || elector_focus_hides (focus, ELECTOR_HIDE_FLIGHTS))
    return FALSE;
  if (!is_step (focus) || elector_focus_has_flight (focus, state->config->protocol, flight))
    return TRUE;
  if (is_covered (state, focus, flight))
    return FALSE;
  return focus->is_event || !(flight->sent == time || (is_ring && focus->n_messages > 0));
}

/* The messages of a ring carry ids, and do not shrink with nodes that have made room for them. */
static double
get_message_size (const ElectorStageScene *scene)
{
  double size = MAX (elector_stage_get_message_size (scene->node_radius), scene->min_message_size);
  double gap = G_PI * (scene->ring_x + scene->ring_y) / scene->n_nodes - 2 * scene->node_radius;

  return scene->is_ring ? MAX (size, round (MIN (1.4 * scene->label_need.line, gap / 3))) : size;
}

/* Paints the messages that are under way: as signs, or as dots if there are many, and the arrows of the focus.
 * as_arrows: show their way by an arrow instead of their place, for people who asked for no motion. */
void
elector_stage_paint_messages (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state,
                              const ElectorFocus *focus, ElectorTime time, gboolean as_arrows)
{
  double size = get_message_size (scene);
  guint n = elector_state_count_flights (state), stride = 1, n_tags = 0;
  /* Routine messages are painted first where they could hide a value. */
  guint n_passes = n <= ELECTOR_STAGE_MAX_LETTERS && elector_protocol_has_message_values (state->config->protocol) ? 2 : 1;
  ElectorStageTag tags[ELECTOR_STAGE_MAX_TAGS + ELECTOR_FOCUS_MAX_ARROWS];
  ElectorSegment notes = { 0 };

  while (n / stride > ELECTOR_STAGE_MAX_DOTS)
    stride *= 2;
  for (guint i = 0; i < state->n_flights && scene->is_ring && n <= ELECTOR_STAGE_MAX_TRAILS; i++)
    if (elector_stage_shows_flight (state, focus, &state->flights[i], time, TRUE))
      elector_stage_paint_chord (pen, scene, &state->network, &state->flights[i]);
  for (guint i = 0; focus != NULL && i < focus->n_arrows && scene->is_ring; i++)
    elector_stage_paint_chord (pen, scene, &state->network, &focus->arrows[i].flight);
  for (guint i = 0; i < n_passes * state->n_flights; i += stride)
    {
      const ElectorStateFlight *flight = &state->flights[i % state->n_flights];
      gboolean followed = elector_focus_has_flight (focus, state->config->protocol, flight);
      gboolean is_quiet = (state->config->protocol->quiet_messages >> flight->type & 1) != 0;
      ElectorStageTag tag;

      if ((n_passes > 1 && is_quiet != (i < state->n_flights))
          || !elector_stage_shows_flight (state, focus, flight, time, scene->is_ring))
        continue;
      begin_tag (&tag, state, focus, flight, followed, n, size);
      if (n_tags == ELECTOR_STAGE_MAX_TAGS)
        tag.values.text[0] = '\0';
      paint_message (pen, scene, state, &tag, time, n, as_arrows);
      if (n <= ELECTOR_STAGE_MAX_TAGS || tag.values.text[0] != '\0')
        tags[n_tags++] = tag;
      if (focus != NULL && !focus->is_event && followed && flight->meaning == ELECTOR_MEANING_WRITE
          && flight->type == state->config->protocol->write_message)
        paint_client (pen, scene, &tag.sign, flight->from);
    }
  for (guint i = 0; focus != NULL && i < focus->n_arrows; i++)
    tags[n_tags++] = paint_arrow (pen, scene, state, focus, &focus->arrows[i], size);
  if (is_step (focus) && !focus->is_event && scene->labels != NULL)
    paint_clients (pen, scene, state, tags, n_tags);
  if (focus != NULL && focus->trigger[0] != '\0')
    notes = paint_trigger (pen, scene, state, focus->trigger, &(ElectorSign) { .color = ELECTOR_COLOR_SLATE, .size = size },
                           focus->actor);
  if (notes.end.x <= notes.start.x)
    notes = elector_focus_paint_notes (focus, pen, scene, state);
  elector_stage_tags_place (tags, n_tags, pen, scene, state, focus, &notes);
  elector_stage_tags_paint (tags, n_tags, pen, is_step (focus) && !focus->is_event && focus->n_messages > 0);
}
