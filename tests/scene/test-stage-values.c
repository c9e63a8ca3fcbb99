/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Compares what the stage shows of nodes and messages with the trace. */

#include "scene/stage-paint.h"

#include "base/json.h"
#include "core/node-ids.h"
#include "run-fixture.h"
#include "scene/log-grid.h"
#include "scene/timeline-scene.h"
#include "script/script.h"
#include "script/shipped/shipped.h"
#include "script/variables.h"
#include "session/description.h"
#include "trace/inspection.h"
#include "trace/node-labels.h"

#include <math.h>
#include <string.h>

#define MAX_NODES 20

/* --- Tallies --- */

/* The voters that a candidate has counted, as its labeled steps report them. */
typedef struct
{
  guint n;
  guint8 voters[MAX_NODES];
  guint64 delivered; /* the senders of the grants that have arrived since it asked */
} Counted;

static void
count_record (Counted *self, ElectorTrace *trace, const ElectorRecord *record)
{
  const ElectorProtocol *protocol = elector_trace_get_config (trace)->protocol;
  const char *label = record->kind == ELECTOR_RECORD_STEP ? protocol->steps[record->code].label : "";

  if (g_str_equal (label, "start-election") || g_str_equal (label, "ask-pre-votes"))
    *self = (Counted) { 1, { (guint8) record->node }, 1ULL << (record->node - 1) };
  if ((g_str_equal (label, "count-vote") || g_str_equal (label, "count-pre-vote"))
      && memchr (self->voters, (int) record->a, self->n) == NULL)
    self->voters[self->n++] = (guint8) record->a;
  if (record->kind == ELECTOR_RECORD_DELIVER && g_str_has_suffix (protocol->messages.ids[record->detail], "VOTE-REPLY")
      && (elector_trace_get_record (trace, record->cause)->code & protocol->consent) != 0)
    self->delivered |= 1ULL << (record->peer - 1);
}

/* The tally has exactly the votes that the code has counted, and none that arrives after the node has won. */
static void
check_tally (const ElectorStageNode *node, const Counted *counted)
{
  gsize n_ordered = MIN (counted->n, ELECTOR_TALLY_N_ORDERED);

  g_assert_cmphex (node->tally.yes & ~counted->delivered, ==, 0);
  g_assert_cmpmem (node->tally.order, n_ordered, counted->voters, n_ordered);
  g_assert_cmpint (__builtin_popcountll (node->tally.yes), ==, counted->n);
}

/* Returns how many tallies of leaders it has checked. */
static guint
check_tallies (ElectorScenario *scenario)
{
  static const ElectorFocus focus = { .shows_votes = TRUE };
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorState *state = elector_trace_get_end (trace);
  Counted counted[MAX_NODES + 1] = { 0 };
  guint position = 0;
  guint n_checked = 0;

  while (elector_run_step (run, 12 * ELECTOR_SEC) && position < elector_trace_get_length (trace))
    {
      ElectorNodeId id = elector_trace_get_record (trace, position)->node;
      ElectorStageNode node;

      for (; position < elector_trace_get_length (trace); position++)
        count_record (&counted[elector_trace_get_record (trace, position)->node], trace,
                      elector_trace_get_record (trace, position));
      if (id == ELECTOR_NO_NODE)
        continue;
      elector_stage_node_read (&node, state, &focus, 0, id);
      if (node.n_voters == 0)
        continue;
      check_tally (&node, &counted[id]);
      n_checked += node.role == ELECTOR_ROLE_LEADER;
    }
  return n_checked;
}

static void
test_tallies (gconstpointer algorithm)
{
  static const guint sizes[] = { 3, 4, 5, 7, 11, MAX_NODES };
  guint n_checked = 0;

  for (guint seed = 0; seed < 60; seed++)
    {
      g_autofree char *text = g_strdup_printf (
          "[run]\nseed=%u\nnodes=%u\nalgorithm=%s\n[faults]\n1=0s delay 5ms..%ums\n2=0s loss %u%%\n3=0s duplicate 10%%\n"
          "4=4s crash 3\n5=6s recover 3\n",
          seed, sizes[seed % G_N_ELEMENTS (sizes)], (const char *) algorithm, 50 + seed * 10, seed % 5 * 10);
      g_autoptr (ElectorScenario) scenario = run_fixture_make (text);

      n_checked += check_tallies (scenario);
    }
  g_assert_cmpuint (n_checked, >, 1000);
}

/* --- What is painted --- */

typedef struct
{
  ElectorPen pen;
  ElectorStageScene scene;
  GString *texts;
  ElectorPoint *middles; /* of the texts, or NULL */
} Reader;

static void
read_text (ElectorPen *pen, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  Reader *self = (Reader *) pen;
  int width = 0;
  int height = 0;

  g_assert_cmpint (pango_layout_get_line_count (layout), ==, strchr (pango_layout_get_text (layout), '\n') ? 2 : 1);
  pango_layout_get_pixel_size (layout, &width, &height);
  if (self->middles != NULL)
    *self->middles++ = (ElectorPoint) { x + width / 2.0, y + height / 2.0 };
  for (const ElectorPoint *node = self->scene.nodes; node < self->scene.nodes + self->scene.n_nodes; node++)
    g_assert_cmpfloat (hypot (CLAMP (node->x, x, x + width) - node->x, CLAMP (node->y, y, y + height) - node->y), >,
                       self->scene.node_radius);
  g_string_append_printf (self->texts, "%s|", pango_layout_get_text (layout));
}

/* Returns the texts of the messages between bars, and checks that none covers a node. */
static char *
locate_texts (const ElectorState *state, const ElectorFocus *focus, double width, ElectorPoint *middles)
{
  PangoContext *context = pango_font_map_create_context (pango_cairo_font_map_get_default ());
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_A8, 1, 1);
  cairo_t *cr = cairo_create (surface);
  Reader self = { .texts = g_string_new ("|"), .middles = middles };

  elector_pen_init_cairo (&self.pen, cr, context, elector_palette_get (ELECTOR_THEME_LIGHT));
  self.pen.text = read_text;
  elector_stage_scene_init_for (&self.scene, state->config, width, width * 0.6, (ElectorStageLabelSize) { 0 });
  elector_stage_paint_messages (&self.pen, &self.scene, state, focus, state->time + 20 * ELECTOR_MSEC, FALSE);
  elector_stage_scene_clear (&self.scene);
  elector_pen_clear (&self.pen);
  g_object_unref (context);
  cairo_destroy (cr);
  cairo_surface_destroy (surface);
  return g_string_free (self.texts, FALSE);
}

static char *
paint_messages (const ElectorState *state, const ElectorFocus *focus, double width)
{
  return locate_texts (state, focus, width, NULL);
}

/* --- Deciding values --- */

/* A node's values, derived from its messages by the rules of the algorithms, and not from its attributes. */
typedef struct
{
  guint epoch;
  guint zxid;
  guint vote;
  guint phase;
  ElectorNodeId beaten_by;
} Expected;

/* Returns the index-th number after a name in the fields of a message, as the event log writes them. */
static guint
read_number (const ElectorConfig *config, const ElectorRecord *record, const char *name, guint index)
{
  char *text = strstr (config->protocol->get_text (config->protocol, record->c), name);
  guint64 number = 0;

  for (guint i = 0; i <= index; i++)
    number = g_ascii_strtoull (text + strcspn (text, "0123456789"), &text, 10);
  return (guint) number;
}

static gboolean
is (const ElectorConfig *config, const ElectorRecord *record, ElectorRecordKind kind, const char *message)
{
  return record->kind == kind && g_str_equal (config->protocol->messages.ids[record->detail], message);
}

/* The list is the nodes that the message has come through. A shortened one keeps the highest. */
static void
check_list (ElectorTrace *trace, const ElectorRecord *send, const ElectorMessageValues *values)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  g_autoptr (GString) list = g_string_new (NULL);
  g_autoptr (GString) pattern = g_string_new (values->text);
  g_auto (GStrv) brief = g_strsplit (values->brief, " ", -1);
  ElectorNodeId highest = 0;

  while (send != NULL)
    {
      const ElectorRecord *head = elector_trace_get_record (trace, send->cause);

      g_string_prepend (g_string_prepend (list, list->len > 0 ? " " : ""),
                        elector_config_name_node (config, send->node));
      highest = MAX (highest, send->node);
      send = head->kind == ELECTOR_RECORD_DELIVER ? elector_trace_get_record (trace, head->cause) : NULL;
    }
  g_string_replace (pattern, "…", "*", 0);
  g_assert_true (g_pattern_match_simple (pattern->str, list->str));
  g_assert_cmpuint (g_utf8_strlen (values->text, -1), <=, 26);
  g_assert_true (g_strv_contains ((const char *const *) brief, elector_config_name_node (config, highest)));
}

static void
check_message (ElectorTrace *trace, const ElectorRecord *send)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  ElectorMessageValues values = elector_config_read_message_values (config, send->detail, send->c);
  guint32 about = elector_config_get_id (config, values.about);

  if (is (config, send, ELECTOR_RECORD_SEND, "ELECTION"))
    check_list (trace, send, &values);
  else if (is (config, send, ELECTOR_RECORD_SEND, "COORDINATOR"))
    g_assert_cmpuint (about, ==, read_number (config, send, "leader", 0));
  else if (is (config, send, ELECTOR_RECORD_SEND, "NOTIFICATION"))
    {
      g_autofree char *vote = g_strdup_printf ("%u · zxid %u", read_number (config, send, "vote", 2),
                                               read_number (config, send, "vote", 1));

      g_assert_cmpstr (values.text, ==, vote);
    }
  else if ((config->protocol->quiet_messages >> send->detail & 1) == 0)
    g_assert_cmpuint (about, ==, read_number (config, send, "origin", 0));
}

static void
expect (Expected *nodes, const ElectorState *state, const ElectorRecord *record)
{
  const ElectorConfig *config = state->config;
  Expected *self = &nodes[record->node];
  gboolean is_send = record->kind == ELECTOR_RECORD_SEND;
  ElectorRecordKind kind = is_send ? ELECTOR_RECORD_SEND : ELECTOR_RECORD_DELIVER;

  self->zxid += record->kind == ELECTOR_RECORD_WRITE && elector_status_leads (&state->nodes[record->node - 1].status);
  if (is (config, record, ELECTOR_RECORD_SEND, "NOTIFICATION"))
    self->vote = read_number (config, record, "vote", 2);
  if (config->protocol->loads_zxid && is (config, record, kind, "HEARTBEAT")
      && (is_send || state->nodes[record->node - 1].status.leader == record->peer))
    {
      guint epoch = read_number (config, record, "epoch", 0);
      guint zxid = read_number (config, record, "zxid", 0);

      if (!is_send && (epoch > self->epoch || (epoch == self->epoch && zxid > self->zxid)))
        self->zxid = zxid;
      self->epoch = MAX (self->epoch, epoch);
    }
  if (is (config, record, kind, "PROBE"))
    {
      ElectorNodeId origin = elector_config_find_id (config, read_number (config, record, "origin", 0));
      guint phase = read_number (config, record, "phase", 0);

      if (is_send && origin == record->node)
        *self = (Expected) { .phase = phase };
      if (!is_send && origin < record->node && nodes[origin].phase == phase && nodes[origin].beaten_by == 0)
        nodes[origin].beaten_by = record->node;
    }
}

static void
check_node (const Expected *self, const ElectorState *state, ElectorNodeId id)
{
  const ElectorConfig *config = state->config;
  const ElectorStatus *status = &state->nodes[id - 1].status;
  g_autoptr (GString) first = g_string_new (NULL);
  g_autoptr (GString) second = g_string_new (NULL);
  ElectorStageNode node;

  elector_stage_node_read (&node, state, NULL, 0, id);
  if (config->protocol->loads_zxid)
    {
      g_string_printf (first, "zxid %u", self->zxid);
      g_strdelimit (node.values.lines[0], ",", '\0');
      if (status->leader != ELECTOR_NO_NODE)
        g_string_printf (second, "voted for %u", elector_config_get_id (config, status->leader));
      else if (status->condition != ELECTOR_CONDITION_CRASHED)
        g_string_printf (second, "votes for %u", self->vote);
    }
  else if (config->protocol->has_phases && status->role == ELECTOR_ROLE_CANDIDATE)
    g_string_printf (first, self->beaten_by != 0 ? "lost to %u" : "phase %u",
                     self->beaten_by != 0 ? elector_config_get_id (config, self->beaten_by) : self->phase);
  g_assert_cmpstr (node.values.lines[0], ==, first->str);
  g_assert_cmpstr (node.values.lines[1], ==, second->str);
}

static ElectorScenario *
make_random (const char *algorithm, guint seed)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);
  g_autoptr (GString) text = g_string_new (NULL);
  guint n = 3 + seed * 2;
  guint highest = 0;
  guint other = 0;

  g_string_printf (text, "[run]\nalgorithm=%s\nseed=%u\nids=", algorithm, seed);
  for (guint i = 0; i < n; i++)
    {
      guint id = (guint) g_rand_int_range (random, 0, 90) * MAX_NODES + i;

      g_string_append_printf (text, "%s%u", i > 0 ? "," : "", id);
      other = MIN (id, highest);
      highest = MAX (id, highest);
    }
  g_string_append_printf (text,
                          "\n[faults]\n1=0s loss %u%%\n2=600ms cut %u-%u\n3=700ms write %u\n4=1200ms crash %u\n"
                          "5=2s heal\n6=3s recover %u\n7=3100ms pause %u\n8=3500ms resume %u\n",
                          seed % 2 * 5, other, highest, highest, highest, highest, other, other);
  return run_fixture_make (text->str);
}

static void
test_values (gconstpointer algorithm)
{
  for (guint seed = 0; seed < 5; seed++)
    {
      g_autoptr (ElectorScenario) scenario = make_random (algorithm, seed);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      ElectorTrace *trace = elector_run_get_trace (run);
      const ElectorState *state = elector_trace_get_end (trace);
      Expected nodes[MAX_NODES + 1] = { 0 };
      guint position = 0;

      for (guint n_events = 0; elector_run_step (run, 4500 * ELECTOR_MSEC); n_events++)
        {
          for (; position < elector_trace_get_length (trace); position++)
            {
              const ElectorRecord *record = elector_trace_get_record (trace, position);

              expect (nodes, state, record);
              if (record->kind == ELECTOR_RECORD_SEND)
                check_message (trace, record);
            }
          for (guint id = 1; id <= state->n_nodes; id++)
            check_node (&nodes[id], state, (ElectorNodeId) id);
          if (n_events % 40 == 0)
            g_free (paint_messages (state, NULL, n_events % 80 == 0 ? 450 : 900));
        }
      g_assert_cmpuint (state->elections, >, 0);
    }
}

/* Returns the label that the program's own attribute "state" calls for. */
static const char *
expect_zookeeper_label (const ElectorState *state, ElectorNodeId id)
{
  const ElectorNodeState *node = elector_state_get_node (state, id);
  g_autoptr (json_t) attributes = elector_script_load_attributes (state->config->protocol, node->attributes);
  const char *name = json_string_value (json_object_get (attributes, "state"));

  if (g_strcmp0 (name, "LEADING") == 0)
    return "Leader";
  if (g_strcmp0 (name, "FOLLOWING") == 0)
    return "Follower";
  return json_is_true (json_object_get (attributes, "candidate")) ? "Candidate" : "Looking";
}

/* Checks the stage, the text for screen readers, the inspector and the diagram's tooltip. */
static void
check_role_label (ElectorTrace *trace, ElectorNodeId id, const char *label)
{
  const ElectorState *state = elector_trace_get_end (trace);
  const ElectorTimelineHit hit = { .kind = ELECTOR_TIMELINE_HIT_ROW, .index = id - 1U };
  g_autofree char *spoken = elector_describe_role (state, id);
  g_autofree char *inspected = NULL;
  g_autofree char *tooltip = NULL;
  ElectorInspection inspection;
  ElectorTimelineScene diagram;
  ElectorStageNode node;

  elector_stage_node_read (&node, state, NULL, 0, id);
  g_assert_cmpstr (node.role_text, ==, label);
  g_assert_true (g_str_has_suffix (spoken, label));

  elector_inspection_init (&inspection);
  elector_inspection_set_node (&inspection, trace, id);
  elector_inspection_update (&inspection, state, elector_trace_get_length (trace));
  inspected = elector_inspection_format_value (&inspection, ELECTOR_FIELD_ROLE);
  g_assert_cmpstr (inspected, ==, label);
  elector_inspection_clear (&inspection);

  elector_timeline_scene_init (&diagram);
  elector_timeline_scene_set_size (&diagram, state->n_nodes, 800, 400);
  diagram.end = state->time;
  elector_timeline_scene_show (&diagram, state->time, ELECTOR_SEC);
  tooltip = elector_timeline_hit_format (&hit, &diagram, elector_trace_get_history (trace),
                                         elector_timeline_scene_get_x (&diagram, state->time));
  g_assert_true (g_str_has_suffix (tooltip, label));
  elector_timeline_scene_clear (&diagram);
}

/* A ZooKeeper server is called a follower only while it is FOLLOWING. Its role in the trace is follower earlier. */
static void
test_looking (void)
{
  g_autoptr (ElectorScenario) scenario =
      run_fixture_make ("[run]\nalgorithm=zookeeper\n[faults]\n1=1s crash 5\n2=3s recover 5\n");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorState *state = elector_trace_get_end (trace);
  guint n_looking = 0;

  for (ElectorTime time = 20 * ELECTOR_MSEC; time < 4 * ELECTOR_SEC; time += 20 * ELECTOR_MSEC)
    {
      elector_run_advance (run, time);
      for (ElectorNodeId id = 1; id <= state->n_nodes; id++)
        {
          const ElectorStatus *status = &elector_state_get_node (state, id)->status;
          const char *label = expect_zookeeper_label (state, id);

          if (!elector_status_is_up (status))
            continue;
          check_role_label (trace, id, label);
          n_looking += g_str_equal (label, "Looking") && status->role == ELECTOR_ROLE_FOLLOWER;
        }
    }
  g_assert_cmpuint (n_looking, >, 0);
  g_assert_cmpstr (elector_node_label_get_legend (state->config, ELECTOR_NO_NODE, ELECTOR_ROLE_FOLLOWER), ==,
                   "Follower or Looking");
  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      g_autofree char *text = elector_record_format (record, state->config);

      g_assert_true (record->kind != ELECTOR_RECORD_ROLE || strstr (text, "follower") == NULL);
    }
}

/* Raft's paper calls a node a follower even while the node knows no leader. */
static void
test_leaderless_follower (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nalgorithm=raft\n");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);

  elector_run_advance (run, ELECTOR_MSEC);
  check_role_label (elector_run_get_trace (run), 1, "Follower");
}

static void
test_list_leaves_its_hops (void)
{
  g_autoptr (ElectorScenario) scenario =
      run_fixture_make ("[run]\nalgorithm=ring-list\nids=7,30,2,9\n[network]\ndelay=40ms");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  g_autofree char *texts = NULL;
  g_autofree char *spoken = NULL;
  ElectorFocus focus = { 0 };

  elector_run_advance (run, 121 * ELECTOR_MSEC);
  elector_focus_set_beat (&focus, elector_beats_get (elector_trace_get_beats (trace), 0), trace,
                          elector_trace_get_end (trace), elector_trace_get_length (trace));
  g_assert_cmpuint (focus.n_arrows, ==, 0); /* The window draws only what is in flight. */
  elector_focus_add_hops (&focus, trace, elector_trace_get_end (trace), elector_trace_get_length (trace));
  texts = paint_messages (elector_trace_get_end (trace), &focus, 900);
  spoken = elector_describe_messages (elector_trace_get_end (trace));
  g_assert_true (g_pattern_match_simple ("*|7 30 2 9|*7 30 2|*7 30|*7|*", texts));
  g_assert_nonnull (strstr (spoken, "ELECTION (7 30 2 9) from node 9 to node 7"));
}

/* A copy whose fields have another form gets no deciding value, and shows them as any program does. */
static void
test_fields_of_a_program (void)
{
  static const char source[] = "BASED_ON = 'ring-list'\nclass Node:\n    def start(self):\n        if self.id == 1:\n"
                               "            self.send(3, 'ELECTION', ids=['<b>%s'] * 40)\n"
                               "    def on_election(self, sender, ids): pass\n";
  g_autoptr (ElectorScript) script = elector_script_new_python ("own.py", source, NULL, NULL);
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorRun) run = NULL;
  g_autofree char *texts = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, elector_script_get_protocol (script), 5);
  scenario = elector_scenario_new (&parts);
  run = elector_run_new (scenario);
  texts = paint_messages (elector_trace_get_end (elector_run_get_trace (run)), NULL, 900);
  g_assert_cmpstr (texts, ==, "|ELECTION\nids [\"<b>%s\", \"<b>%s\", \"<b>%s\", …|");
}

/* Nodes 2 and 3 of three stand side by side. A message keeps to the right, so that of node 3 runs below the other. */
static void
test_opposite_arrows (void)
{
  g_autoptr (ElectorScenario) scenario =
      run_fixture_make ("[run]\nalgorithm=no-leader\nnodes=3\n[faults]\n1=1s write 2\n2=1s write 3");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  ElectorFocus focus = { .is_step = TRUE, .n_messages = 2, .messages = { { 0, 2, 3 }, { 0, 3, 2 } } };

  elector_run_advance (run, 2 * ELECTOR_SEC);
  elector_focus_follow_messages (&focus, trace, elector_trace_get_end (trace), 0, elector_trace_get_length (trace));
  for (guint width = 600; width <= 1400; width += 100)
    {
      ElectorPoint middles[2];
      g_autofree char *texts = locate_texts (elector_trace_get_end (trace), &focus, width, middles);
      gboolean begins_with_first = g_str_equal (texts, "|SET\nvalue 1|SET\nvalue 2|");

      if (!begins_with_first)
        g_assert_cmpstr (texts, ==, "|SET\nvalue 2|SET\nvalue 1|");
      /* On the same side of both arrows, the tags would be only as far apart as the arrows. */
      g_assert_cmpfloat (middles[begins_with_first].y - middles[!begins_with_first].y, >, 40);
    }
}

static void
test_priority (void)
{
  for (guint is_on = 0; is_on <= 1; is_on++)
    {
      g_autofree char *text =
          g_strdup_printf ("[run]\nalgorithm=raft\nids=40,8,15\n[rules]\npriorities=%s", is_on ? "true" : "false");
      g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      const ElectorState *state = elector_trace_get_end (elector_run_get_trace (run));
      ElectorStageNode leader;

      elector_run_advance (run, 30 * ELECTOR_SEC);
      elector_stage_node_read (&leader, state, NULL, 0, elector_state_find_agreed (state));
      g_assert_cmpstr (leader.values.lines[0], ==, is_on ? "priority 3" : "");
      elector_stage_node_read (&leader, state, &(ElectorFocus) { .hidden = ELECTOR_HIDE_VALUES }, 0, leader.id);
      g_assert_cmpstr (leader.values.lines[0], ==, "");
    }
}

/* --- Replicas --- */

/* The steps that appoint a leader, and the label that it must have had. */
static const char *const appointments[][3] = {
  { "appoint-in-sync", "in sync", "may lead" },
  { "appoint-eligible", "may lead", "not in ISR" },
  { "appoint-unclean", "out of sync", "last resort" },
};

static ElectorScenario *
make_broker_faults (guint seed)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  g_autoptr (GString) text = g_string_new (NULL);

  g_string_printf (text,
                   "[run]\nalgorithm=kafka-partition\nseed=%u\n[kafka-partition]\nmin-insync-replicas=%u\n[rules]\n"
                   "unclean-election=%s\n[faults]\n1=0s writes 3s\n",
                   seed, 1 + seed % 2, seed % 4 >= 2 ? "true" : "false");
  for (guint i = 2; i < 24; i++)
    g_string_append_printf (text, "%u=%us %s %d\n", i, 2 * i, g_rand_boolean (rand) ? "shutdown" : "recover",
                            g_rand_int_range (rand, 2, 5));
  return run_fixture_make (text->str);
}

/* Reads the labels of the brokers. Without options, one that lacks a write cannot lead. */
static void
read_brokers (ElectorTrace *trace, ElectorStageNode *nodes)
{
  const ElectorState *state = elector_trace_get_end (trace);
  g_auto (ElectorLogGrid) grid = { 0 };

  elector_log_grid_init_for (&grid, state, trace, elector_trace_get_length (trace));
  g_assert_cmpuint (grid.rows->len, ==, 3);
  for (guint i = 0; i < grid.rows->len; i++)
    {
      const ElectorLogGridRow *row = &g_array_index (grid.rows, ElectorLogGridRow, i);

      elector_stage_node_read (&nodes[row->node], state, NULL, 0, row->node);
      if (state->config->rules == 0 && elector_log_grid_get_missing (&grid, row, row->log.length + 1) != 0)
        g_assert_cmpstr (nodes[row->node].values.lines[1], ==, "cannot lead");
    }
}

static void
check_appointment (const ElectorProtocol *protocol, const ElectorRecord *record, ElectorStageNode *nodes, guint *counts)
{
  /* A broker that shuts down before it has registered restarts uncleanly. One event can then remove it from the ELR,
   * and appoint it all the same. */
  if (record->kind == ELECTOR_RECORD_STEP && g_str_equal (protocol->steps[record->code].label, "distrust"))
    {
      g_assert_cmpstr (nodes[record->a].values.lines[1], ==, "not in ISR");
      nodes[record->a].values = (ElectorLabelValues) { .lines = { "out of sync", "last resort" } };
    }
  for (guint i = 0; i < G_N_ELEMENTS (appointments) && record->kind == ELECTOR_RECORD_STEP && record->time > 0; i++)
    if (g_str_equal (protocol->steps[record->code].label, appointments[i][0]))
      {
        g_assert_cmpstr (nodes[record->a].values.lines[0], ==, appointments[i][1]);
        g_assert_cmpstr (nodes[record->a].values.lines[1], ==, appointments[i][2]);
        counts[i]++;
      }
}

/* The picture before each appointment gives the reason that the controller's step then reports. */
static void
test_appointments (void)
{
  guint counts[G_N_ELEMENTS (appointments)] = { 0 };

  for (guint seed = 0; seed < 120; seed++)
    {
      g_autoptr (ElectorScenario) scenario = make_broker_faults (seed);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      ElectorTrace *trace = elector_run_get_trace (run);
      ElectorStageNode nodes[5] = { 0 };
      guint position = 0;

      while (elector_run_step (run, 50 * ELECTOR_SEC))
        {
          for (; position < elector_trace_get_length (trace); position++)
            check_appointment (elector_trace_get_config (trace)->protocol, elector_trace_get_record (trace, position),
                               nodes, counts);
          read_brokers (trace, nodes);
        }
    }
  for (guint i = 0; i < G_N_ELEMENTS (counts); i++)
    g_assert_cmpuint (counts[i], >, 10);
}

#define EARLY_WRITE \
  "[run]\nalgorithm=kafka-partition\nids=10,20,30\n[faults]\n1=1s write 20\n2=2s cut 20-30\n3=3s write 20\n" \
  "4=4s crash 20\n5=16s recover 20\n6=16s heal\n"

/* Write 2 reaches no follower. It is missing, and later lost, only if it was acknowledged. */
static void
test_early_write (void)
{
  for (guint is_early = 0; is_early < 2; is_early++)
    {
      g_autoptr (ElectorScenario) scenario =
          run_fixture_make (is_early ? EARLY_WRITE "[rules]\nacks-one=true" : EARLY_WRITE);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      ElectorTrace *trace = elector_run_get_trace (run);

      for (guint second = 5; second <= 25; second += 10)
        {
          g_auto (ElectorLogGrid) grid = { 0 };
          const ElectorLogGridRow *rows = NULL;

          elector_run_advance (run, second * ELECTOR_SEC);
          elector_log_grid_init_for (&grid, elector_trace_get_end (trace), trace, elector_trace_get_length (trace));
          rows = &g_array_index (grid.rows, ElectorLogGridRow, 0);
          g_assert_cmpuint (elector_log_grid_get_missing (&grid, &rows[1], 2), ==, is_early && second == 5 ? 2 : 0);
          g_assert_cmpuint (elector_log_grid_get_lost (&grid, 2).write, ==, is_early && second > 5 ? 2 : 0);
          g_assert_cmpint (elector_log_grid_get_entry (&grid, rows[0].log, 2).is_lost, ==, is_early && second == 15);
          g_assert_false (elector_log_grid_get_entry (&grid, rows[0].log, 1).is_lost);
        }
    }
}

static void
test_controller (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (EARLY_WRITE);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorState *state = elector_trace_get_end (trace);
  g_autofree char *text = NULL;
  g_autofree char *isr = NULL;
  ElectorInspection inspection;
  ElectorStageNode node;

  elector_run_advance (run, 15 * ELECTOR_SEC);
  elector_stage_node_read (&node, state, NULL, 0, ELECTOR_CONTROLLER);
  g_assert_true (node.is_server);
  g_assert_null (node.holder);
  text = elector_describe_cluster (state, NULL);
  g_assert_nonnull (strstr (text, "\nNode 10, Controller. Epoch 2. Has appointed node 30. ISR {30}.\n"
                                  "Node 20, Down. Epoch 1. Out of sync. Cannot lead. Log: "));
  g_assert_true (elector_node_has_field (state->config, 1, ELECTOR_FIELD_VALUES + 1));
  g_assert_false (elector_node_has_field (state->config, 2, ELECTOR_FIELD_VALUES + 1));

  /* The node view has the broker's own, outdated ISR. */
  elector_inspection_init (&inspection);
  elector_inspection_set_node (&inspection, trace, 2);
  elector_inspection_update (&inspection, state, elector_trace_get_length (trace));
  isr = elector_inspection_format_value (&inspection, ELECTOR_FIELD_VALUES);
  g_assert_cmpstr (isr, ==, "{20, 30}");
  elector_inspection_clear (&inspection);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  g_test_add_data_func ("/stage-values/tally/raft", "raft", test_tallies);
  g_test_add_data_func ("/stage-values/tally/pre-vote", "raft\n[rules]\npre-vote=true", test_tallies);
  g_test_add_data_func ("/stage-values/tally/kraft", "kraft", test_tallies);
  g_test_add_data_func ("/stage-values/random/ring-list", "ring-list", test_values);
  g_test_add_data_func ("/stage-values/random/hirschberg-sinclair", "hirschberg-sinclair", test_values);
  g_test_add_data_func ("/stage-values/random/zookeeper", "zookeeper", test_values);
  g_test_add_func ("/stage-values/looking", test_looking);
  g_test_add_func ("/stage-values/leaderless-follower", test_leaderless_follower);
  g_test_add_func ("/stage-values/list-leaves-its-hops", test_list_leaves_its_hops);
  g_test_add_func ("/stage-values/fields-of-a-program", test_fields_of_a_program);
  g_test_add_func ("/stage-values/opposite-arrows", test_opposite_arrows);
  g_test_add_func ("/stage-values/priority", test_priority);
  g_test_add_func ("/stage-values/appointments", test_appointments);
  g_test_add_func ("/stage-values/early-write", test_early_write);
  g_test_add_func ("/stage-values/controller", test_controller);
  return g_test_run ();
}
