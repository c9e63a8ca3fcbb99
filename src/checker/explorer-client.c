/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What happens outside the nodes: to the client, to the resource that it writes to, and to links.
 *
 * The client writes only to nodes that lead. A write that a follower passes on needs no case of its own: the client
 * could have written to the leader itself. */

#include "explorer-model.h"

#include <string.h>

/* Of the 64 positions that the model knows, the run that a search begins with takes up at most these. So the
 * leader's log may be up to 48 entries shorter than the accepted writes, or up to 16 entries longer. */
#define N_PAST_POSITIONS 48

static guint64
pack_client (const ElectorModel *model, gconstpointer what, guint detail, guint k, guint64 *contents)
{
  const ElectorModelClient *client = what;
  const ElectorNodeId *names = model->names[k].of;
  ElectorModelClient *packed = (ElectorModelClient *) contents;

  memset (contents, 0, model->clients.size);
  packed->written = client->written;
  packed->deposed = client->deposed;
  packed->healed = client->healed;
  for (guint64 left = client->cut; left != 0; left &= left - 1)
    {
      guint link = (guint) __builtin_ctzll (left);

      packed->cut |= elector_model_get_link (names[link / ELECTOR_EXPLORER_MAX_NODES + 1] - 1u,
                                             names[link % ELECTOR_EXPLORER_MAX_NODES + 1] - 1u);
    }
  packed->term = client->term;
  packed->n_writes = client->n_writes;
  packed->lost = client->lost;
  packed->commits_early = client->commits_early;
  memcpy (packed->terms, client->terms, sizeof packed->terms);
  for (guint i = 0; i < model->n_nodes; i++)
    {
      packed->seen[names[i + 1] - 1] = client->seen[i];
      packed->deferred[names[i + 1] - 1] = client->deferred[i];
    }
  return ELECTOR_MODEL_PLACE_CLIENT;
}

/* Returns the number, or 0 when there are too many different clients. */
static guint16
change_client (ElectorModel *self, const ElectorModelClient *client)
{
  guint16 number;

  g_mutex_lock (&self->mutex);
  number = (guint16) elector_numbering_number (&self->clients, pack_client, self, client, 0);
  g_mutex_unlock (&self->mutex);
  if (number == 0)
    g_atomic_int_set (&self->too_many, TRUE);
  return number;
}

/* Returns the bit of a position of the resource. A position that the model does not know stops the search. */
guint64
elector_model_get_position (ElectorModel *self, guint32 position)
{
  guint32 index = position - self->first_position - 1;

  if (index >= 64)
    g_atomic_int_set (&self->too_many, TRUE);
  return G_GUINT64_CONSTANT (1) << index % 64;
}

/* Takes over what the client has written in the run that the search begins with, and what it still waits for. */
static void
take_over (ElectorModel *self, ElectorModelClient *client)
{
  const ElectorClient *past = &self->start.client;
  gboolean has_entries = self->config.protocol->script == NULL || elector_protocol_shows_log (self->config.protocol);

  self->first_position = past->written->len - MIN (past->written->len, N_PAST_POSITIONS);
  client->term = self->search->fencing ? past->term : 0;
  for (guint i = self->first_position; i < past->written->len; i++)
    if (g_array_index (past->written, ElectorWritten, i).number != 0)
      client->written |= elector_model_get_position (self, i + 1);
  for (guint i = 0; i < self->start_safety.logs.writes->len && self->logs.offset != 0; i++)
    {
      const ElectorLoggedWrite *write = &g_array_index (self->start_safety.logs.writes, ElectorLoggedWrite, i);

      if (write->is_accepted && !write->is_lost && write->index > self->first_position)
        client->terms[write->index - self->first_position - 1] = (guint8) write->term;
    }
  for (guint node = 0; node < self->n_nodes; node++)
    {
      const GArray *pending = self->start.nodes[node].pending;

      for (guint i = 0; pending != NULL && i < pending->len; i++)
        {
          const ElectorPendingWrite *write = &g_array_index (pending, ElectorPendingWrite, i);

          if (write->position == 0)
            self->has_hidden_write = TRUE;
          else
            *(write->is_deferred ? &client->deferred[node] : &self->past[node].pending)
              |= elector_model_get_position (self, write->position);
        }
    }
  if (!has_entries && self->config.protocol->has_log)
    client->n_reserved = (guint8) (past->written->len - self->first_position);
  for (guint i = 0; i < self->n_nodes; i++) /* a leader that is even further behind overwrites a write all the same */
    if (self->start.nodes[i].status.role == ELECTOR_ROLE_LEADER)
      client->seen[i] = (guint8) (MAX (self->start.nodes[i].n_seen, self->first_position) - self->first_position);
}

/* Gives number 1 to the client at the start. */
void
elector_model_init_client (ElectorModel *self)
{
  ElectorModelClient client = { 0 };

  if (self->past != NULL && elector_search_follows_writes (self->search))
    take_over (self, &client);
  elector_numbering_init (&self->clients, (sizeof (ElectorModelClient) + 7) / 8 * 8, self->n_names);
  change_client (self, &client);
}

static guint
get_length (const ElectorModelClient *self)
{
  return MAX (self->written > 0 ? 64 - (guint) __builtin_clzll (self->written) : 0, self->n_reserved);
}

/* Does the same as world-client.c. */
static void
accept (ElectorModelClient *self, const ElectorModel *model, guint node, guint32 term, guint position)
{
  guint64 bit;

  if (model->search->fencing && term < self->term)
    return;
  if (position == 0)
    position = ++self->seen[node];
  else if (model->logs.offset != 0)
    self->terms[position - 1] = (guint8) term;
  bit = G_GUINT64_CONSTANT (1) << (position - 1);
  self->lost |= (self->written & bit) != 0;
  self->written |= bit;
}

/* Likewise. */
static void
note_deferral (ElectorModelClient *self, ElectorModel *model, guint node, guint32 term, guint event)
{
  if (event > ELECTOR_MODEL_EVENT_DEFERS)
    self->deferred[node] |= G_GUINT64_CONSTANT (1) << (event - ELECTOR_MODEL_EVENT_DEFERS - 1);
  else if (event == ELECTOR_MODEL_EVENT_DEFERS && elector_protocol_shows_log (model->config.protocol))
    g_atomic_int_set (&model->has_hidden_write, TRUE);
  else if (event == ELECTOR_MODEL_EVENT_DEFERS)
    {
      self->deferred[node] |= elector_model_get_position (model, model->first_position + ++self->seen[node]);
      self->n_reserved = MAX (self->n_reserved, self->seen[node]);
    }
  else if (self->deferred[node] != 0 && !g_atomic_int_get (&model->has_hidden_write))
    {
      accept (self, model, node, term, (guint) __builtin_ctzll (self->deferred[node]) + 1);
      self->deferred[node] &= self->deferred[node] - 1;
    }
}

/* Returns the number of the client after a step of the node, or 0 when there are too many different clients. */
guint16
elector_model_tell_client (ElectorModelView *self, guint16 client, guint node, const ElectorModelStep *step,
                           gboolean is_write)
{
  ElectorModel *model = self->model;
  const ElectorSearch *search = model->search;
  const ElectorModelNode *contents = elector_numbering_get (&model->nodes[node], step->next);
  ElectorModelClient changed;

  if (step->n_events == 0 && !is_write)
    return client;
  changed = *(const ElectorModelClient *) elector_numbering_get (&model->clients, client);
  changed.n_writes = (guint8) (changed.n_writes + is_write);
  for (guint i = 0; i < step->n_events; i++)
    {
      guint event = g_array_index (self->sent, guint16, step->sent + step->n_sent + i);

      if (event >= ELECTOR_MODEL_EVENT_COMMITS)
        break;
      if (event == ELECTOR_MODEL_EVENT_CEASES)
        changed.deferred[node] = 0;
      if (event >= ELECTOR_MODEL_EVENT_ACCEPTS_DEFERRED)
        note_deferral (&changed, model, node, contents->term, event);
      else if (event >= ELECTOR_MODEL_EVENT_ACCEPTS)
        accept (&changed, model, node, contents->term, event - ELECTOR_MODEL_EVENT_ACCEPTS);
      else
        changed.seen[node] = event == ELECTOR_MODEL_EVENT_LEADS ? (guint8) get_length (&changed) : 0;
      if (search->fencing && event != ELECTOR_MODEL_EVENT_CEASES)
        changed.term = MAX (changed.term, contents->term);
    }
  return change_client (model, &changed);
}

/* --- Links --- */

/* Whether a node can talk with a majority, itself included. */
gboolean
elector_model_can_talk (const ElectorModel *self, const guint16 *words, guint node)
{
  const ElectorModelClient *client = elector_model_get_client (self, words);
  guint64 cut = self->search->first_cut | (client != NULL ? client->cut : 0);
  guint n = 0;

  for (guint i = 0; i < self->n_nodes; i++)
    n += elector_model_get_node (self, words, i)->condition == ELECTOR_CONDITION_UP
         && (cut & (elector_model_get_link (node, i) | elector_model_get_link (i, node))) == 0;
  return elector_is_majority (n, self->n_nodes);
}

/* Copies those messages whose links are not cut. Returns their number. */
guint
elector_model_leave_out_cut (const ElectorModel *self, const guint16 *words, const guint16 *sent, guint n,
                             guint16 *kept)
{
  const ElectorModelClient *client = elector_model_get_client (self, words);
  guint n_kept = 0;

  for (guint i = 0; i < n; i++)
    {
      const ElectorMessage *message = elector_numbering_get (&self->messages, sent[i]);

      if ((client->cut & elector_model_get_link (message->from - 1u, message->to - 1u)) == 0)
        kept[n_kept++] = sent[i];
    }
  return n_kept;
}

/* Cuts links. What is under way on them never arrives. */
static void
cut_links (ElectorModelView *self, guint16 *words, guint64 links)
{
  const ElectorModel *model = self->model;
  guint16 *messages = words + model->first_message;
  ElectorModelClient client = *elector_model_get_client (model, words);
  guint n = 0;

  client.cut |= links;
  words[model->client_word] = change_client (self->model, &client);
  while (n < model->search->max_pending && messages[n] != 0)
    n++;
  for (guint kept = elector_model_leave_out_cut (model, words, messages, n, messages); kept < n; kept++)
    messages[kept] = 0;
}

void
elector_model_cut_link (ElectorModelView *self, guint16 *words, guint from, guint to)
{
  cut_links (self, words, elector_model_get_link (from, to));
}

/* Cuts all links between a group, which has bit i for node i, and the other nodes. */
void
elector_model_partition (ElectorModelView *self, guint16 *words, guint group)
{
  guint64 links = 0;

  for (guint from = 0; from < self->model->n_nodes; from++)
    for (guint to = 0; to < self->model->n_nodes; to++)
      if ((group >> from & 1) != (group >> to & 1))
        links |= elector_model_get_link (from, to);
  cut_links (self, words, links);
}

void
elector_model_heal (ElectorModelView *self, guint16 *words)
{
  ElectorModelClient client = *elector_model_get_client (self->model, words);

  client.cut = 0;
  client.healed = TRUE;
  words[self->model->client_word] = change_client (self->model, &client);
}

/* --- Stability, as core/judge.h defines it --- */

/* Whether a node leads a majority, and all live nodes that it is connected with follow it. */
static gboolean
is_acknowledged (const ElectorModel *self, const guint16 *words, guint node)
{
  guint64 cut = self->search->first_cut | elector_model_get_client (self, words)->cut;
  const ElectorModelNode *leader = elector_model_get_node (self, words, node);

  if (leader->role != ELECTOR_ROLE_LEADER || leader->condition != ELECTOR_CONDITION_UP)
    return FALSE;
  for (guint i = 0; i < self->n_nodes; i++)
    {
      const ElectorModelNode *other = elector_model_get_node (self, words, i);

      if (i != node && other->condition == ELECTOR_CONDITION_UP && other->leader != node + 1
          && (cut & (elector_model_get_link (node, i) | elector_model_get_link (i, node))) == 0)
        return FALSE;
    }
  return elector_model_can_talk (self, words, node);
}

/* Updates which node is the healthy leader after a step. */
void
elector_model_watch_leader (ElectorModelView *self, guint16 *words)
{
  const ElectorModel *model = self->model;

  for (guint i = 0; i < model->n_nodes; i++)
    if (elector_model_get_node (model, words, i)->healthy)
      {
        if (elector_model_can_talk (model, words, i))
          return;
        words[i] = elector_model_get_step (self, i, words[i], ELECTOR_MODEL_INPUT_LOSE_TOUCH, 0)->next;
      }
  for (guint i = 0; i < model->n_nodes; i++)
    if (is_acknowledged (model, words, i))
      {
        words[i] = elector_model_get_step (self, i, words[i], ELECTOR_MODEL_INPUT_ACKNOWLEDGED, 0)->next;
        return;
      }
}

void
elector_model_note_deposed (ElectorModelView *self, guint16 *words)
{
  ElectorModelClient client = *elector_model_get_client (self->model, words);

  client.deposed = TRUE;
  words[self->model->client_word] = change_client (self->model, &client);
}

void
elector_model_note_early_commit (ElectorModelView *self, guint16 *words)
{
  ElectorModelClient client = *elector_model_get_client (self->model, words);

  client.commits_early = TRUE;
  words[self->model->client_word] = change_client (self->model, &client);
}
