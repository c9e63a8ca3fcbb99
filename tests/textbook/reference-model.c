/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "reference-model.h"

/* Nodes are positions in the list of those that take part. */
typedef struct
{
  const char *type;
  int from;
  int to;
  int origin; /* the node whose id it carries, or that began it */
  int best;   /* ring-list: the node with the highest id on the list */
  int way;
  int phase;
  int hops;
} Message;

typedef struct
{
  int id;
  gboolean crashed;
  gboolean starts;
  gboolean detected;
  gboolean takes_part;
  gboolean waits_for_ok;
  gboolean knows_leader;
  int n_replies;
  int n_sent;
  int n_received;
  int asked_at;
} Node;

typedef struct
{
  Node nodes[REFERENCE_MAX_NODES];
  int n;
  GArray *outbox;
  int leader;
  int now; /* in message delays */
  int won_at;
  int ended_at;
} World;

static void
post (World *world, Message message)
{
  world->nodes[message.from].n_sent++;
  g_array_append_val (world->outbox, message);
}

static void
pass_on (World *world, int node, Message message)
{
  message.from = node;
  message.to = (node + message.way + world->n) % world->n;
  post (world, message);
}

static gboolean
is (const Message *message, const char *type)
{
  return g_str_equal (message->type, type);
}

/* --- Bully --- */

/* Sends to all higher or all lower ids, in ascending order. Returns how many there are. */
static int
bully_send (World *world, int node, const char *type, gboolean upwards)
{
  int n_sent = 0;

  for (int last = -1, next = 0; next >= 0; last = next >= 0 ? world->nodes[next].id : 0)
    {
      next = -1;
      for (int i = 0; i < world->n; i++)
        if (world->nodes[i].id > last && (next < 0 || world->nodes[i].id < world->nodes[next].id))
          next = i;
      if (next >= 0 && next != node && (world->nodes[next].id > world->nodes[node].id) == upwards
          && !(world->nodes[node].starts && world->nodes[next].detected))
        {
          post (world, (Message) { type, node, next });
          n_sent++;
        }
    }
  return n_sent;
}

static void
bully_win (World *world, int node)
{
  world->leader = node;
  world->won_at = world->now;
  world->nodes[node].waits_for_ok = FALSE;
  world->nodes[node].knows_leader = TRUE;
  bully_send (world, node, "VICTORY", FALSE);
}

static void
bully_start (World *world, int node)
{
  world->nodes[node].takes_part = world->nodes[node].waits_for_ok = TRUE;
  world->nodes[node].asked_at = world->now;
  if (bully_send (world, node, "ELECTION", TRUE) == 0)
    bully_win (world, node);
}

static void
bully_receive (World *world, int node, Message message)
{
  Node *self = &world->nodes[node];

  if (is (&message, "ELECTION"))
    {
      post (world, (Message) { "OK", node, message.from });
      if (!self->takes_part && !self->knows_leader)
        bully_start (world, node);
      return;
    }
  self->waits_for_ok = FALSE;
  self->knows_leader |= is (&message, "VICTORY");
}

/* --- Chang and Roberts --- */

static void
ring_start (World *world, int node)
{
  world->nodes[node].takes_part = TRUE;
  pass_on (world, node, (Message) { "ELECTION", .origin = node, .best = node, .way = 1 });
}

static void
announce (World *world, int node)
{
  world->leader = node;
  world->won_at = world->now;
  pass_on (world, node, (Message) { "ELECTED", .origin = node, .way = 1 });
}

static void
ring_receive (World *world, int node, Message message)
{
  Node *self = &world->nodes[node];

  if (message.origin == node)
    {
      if (is (&message, "ELECTION"))
        announce (world, node);
    }
  else if (world->nodes[message.origin].id > self->id)
    {
      self->takes_part = TRUE;
      pass_on (world, node, message);
    }
  else if (!self->takes_part)
    ring_start (world, node);
}

/* --- The ring with a list --- */

static void
list_receive (World *world, int node, Message message)
{
  if (world->nodes[node].id > world->nodes[message.best].id)
    message.best = node;
  if (message.origin == node && is (&message, "COORDINATOR"))
    return;
  if (message.origin == node)
    {
      message.type = "COORDINATOR";
      world->leader = message.best;
    }
  if (is (&message, "COORDINATOR") && node == world->leader && world->won_at == 0)
    world->won_at = world->now;
  pass_on (world, node, message);
}

/* --- Hirschberg and Sinclair --- */

static void
probe (World *world, int node, int phase)
{
  world->nodes[node].n_replies = 0;
  for (int way = 1; way >= -1; way -= 2)
    pass_on (world, node, (Message) { "PROBE", .origin = node, .way = way, .phase = phase, .hops = 1 << phase });
}

static void
two_way_start (World *world, int node)
{
  world->nodes[node].takes_part = TRUE;
  probe (world, node, 0);
}

static void
two_way_receive (World *world, int node, Message message)
{
  Node *self = &world->nodes[node];

  if (is (&message, "PROBE") && !self->takes_part)
    two_way_start (world, node);
  if (message.origin == node)
    {
      if (is (&message, "PROBE") && world->leader != node)
        announce (world, node);
      else if (is (&message, "REPLY") && ++self->n_replies == 2)
        probe (world, node, message.phase + 1);
      return;
    }
  if (is (&message, "PROBE") && world->nodes[message.origin].id < self->id)
    return;
  if (is (&message, "PROBE") && --message.hops == 0)
    {
      message.type = "REPLY";
      message.way = -message.way;
    }
  pass_on (world, node, message);
}

/* --- Rounds --- */

typedef struct
{
  const char *name;
  void (*start) (World *world, int node);
  void (*receive) (World *world, int node, Message message);
} Algorithm;

static const Algorithm algorithms[] = { { "bully", bully_start, bully_receive },
                                        { "ring", ring_start, ring_receive },
                                        { "ring-list", ring_start, list_receive },
                                        { "hirschberg-sinclair", two_way_start, two_way_receive } };

static void
run_rounds (World *world, const Algorithm *algorithm, GString *text)
{
  for (int round = 1; world->outbox->len > 0; round++)
    {
      g_autoptr (GArray) in_flight = world->outbox;

      world->outbox = g_array_new (FALSE, FALSE, sizeof (Message));
      world->now++;
      for (guint i = 0; i < in_flight->len; i++)
        {
          Message message = g_array_index (in_flight, Message, i);

          g_string_append_printf (text, "%d %d %d %s\n", round, world->nodes[message.from].id,
                                  world->nodes[message.to].id, message.type);
          if (world->nodes[message.to].crashed)
            continue;
          world->nodes[message.to].n_received++;
          world->ended_at = MAX (world->ended_at, world->now);
          algorithm->receive (world, message.to, message);
        }
      for (int node = 0; node < world->n && world->outbox->len == 0; node++)
        if (world->nodes[node].waits_for_ok)
          {
            world->now = world->nodes[node].asked_at + 2;
            world->ended_at = MAX (world->ended_at, world->now);
            bully_win (world, node);
          }
    }
}

char *
reference_solve (const ReferenceExercise *exercise)
{
  const Algorithm *algorithm = algorithms;
  World world = { .outbox = g_array_new (FALSE, FALSE, sizeof (Message)), .leader = -1 };
  GString *text = g_string_new (NULL);

  while (!g_str_equal (algorithm->name, exercise->algorithm))
    algorithm++;
  for (guint i = 0; i < exercise->n; i++)
    if (!exercise->crashed[i] || (algorithm == algorithms && !exercise->known_crashed))
      world.nodes[world.n++] =
          (Node) { exercise->ids[i], exercise->crashed[i], exercise->starts[i], exercise->detected[i] };

  /* A node that is alone leads, and sends nothing to itself. */
  if (world.n == 1)
    world.leader = 0;
  for (int node = 0; node < world.n && world.n > 1; node++)
    if (world.nodes[node].starts)
      algorithm->start (&world, node);
  run_rounds (&world, algorithm, text);
  for (const Node *node = world.nodes; node < world.nodes + world.n; node++)
    if (!node->crashed)
      g_string_append_printf (text, "%d %d %d\n", node->id, node->n_sent, node->n_received);
  g_string_append_printf (text, "leader %d after %d of %d", world.leader >= 0 ? world.nodes[world.leader].id : -1,
                          world.won_at, world.ended_at);
  g_array_unref (world.outbox);
  return g_string_free (text, FALSE);
}
