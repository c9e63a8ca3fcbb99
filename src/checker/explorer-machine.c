/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "explorer-machine.h"

#include <string.h>

/* Beyond this a node may have any number of states, and its machine is no help. */
#define MAX_MESSAGES 2000
#define MAX_STEPS 40000000

/* A step of the model. */
typedef struct
{
  guint16 next; /* 0: it cannot happen */
  guint16 sent; /* number of the list of messages that it sends; 0: none */
  guint16 commit; /* see elector_model_get_commit() */
} Step;

/* A node tried with everything that can happen to it. */
typedef struct
{
  GArray *messages; /* guint16: those that can be sent to it */
  GPtrArray *rows;  /* for each state, from 1 on: a GArray of Step, one for each input */
  guint n_writable; /* the states up to this one are tried with a write; see try_writes() */
} Node;

typedef struct
{
  ElectorMachines *machines;
  ElectorModelView *view;
  ElectorModel *model;
  GCancellable *cancellable;
  gboolean is_awaited; /* a leader must come: what a node ceases to be or do can break that, too */
  Node nodes[ELECTOR_EXPLORER_MAX_NODES];
  guint n_timers; /* inputs for timers */
  guint has_client;
  guint n_messages_seen;
  guint n_steps;
  GHashTable *list_numbers; /* GBytes to number */
  GPtrArray *lists;         /* of GBytes, which hold guint16: different lists of messages; number 0 is empty */

  /* The classes so far, each numbered from 1 on. Class 0 of messages: none at all. */
  guint16 *classes[ELECTOR_EXPLORER_MAX_NODES];
  guint n_classes[ELECTOR_EXPLORER_MAX_NODES];
  guint16 *message_classes;
  guint n_message_classes;
  guint64 *list_marks; /* equal for lists of the same classes */
} Builder;

/* --- Trying everything --- */

static const ElectorModelNode *
get_node (const Builder *self, guint node, guint state)
{
  return elector_numbering_get (&self->model->nodes[node], state);
}

static guint
count_states (const Builder *self, guint node)
{
  return self->model->nodes[node].n;
}

static guint
count_inputs (const Builder *self, const Node *node)
{
  return ELECTOR_MACHINE_N_OTHERS (self) + node->messages->len;
}

/* Returns what the model calls an input other than a message. */
static guint
get_model_input (const Builder *self, guint input)
{
  if (ELECTOR_MACHINE_IS_WRITE (self, input))
    return ELECTOR_MODEL_INPUT_WRITE;
  return input == ELECTOR_MACHINE_CRASH (self)     ? ELECTOR_MODEL_INPUT_CRASH
         : input == ELECTOR_MACHINE_RECOVER (self) ? ELECTOR_MODEL_INPUT_RECOVER
                                                   : ELECTOR_MODEL_INPUT_TIMER + input;
}

static gboolean
is_possible (const Builder *self, guint node, guint state, guint input)
{
  const ElectorModelNode *contents = get_node (self, node, state);
  const ElectorSearch *search = self->model->search;

  if (contents->condition == ELECTOR_CONDITION_CRASHED)
    return input == ELECTOR_MACHINE_RECOVER (self) && search->can_recover && !contents->failed;
  if (ELECTOR_MACHINE_IS_WRITE (self, input))
    return contents->role == ELECTOR_ROLE_LEADER && state <= self->nodes[node].n_writable;
  if (input < ELECTOR_MACHINE_CRASH (self))
    return (elector_model_node_get_timers (contents) >> input & 1) != 0;
  return input == ELECTOR_MACHINE_CRASH (self) ? search->max_crashes > 0 : input != ELECTOR_MACHINE_RECOVER (self);
}

/* Returns the number of a list of messages. */
static guint
number_list (Builder *self, const guint16 *messages, guint n)
{
  g_autoptr (GBytes) list = NULL;
  gpointer number;

  if (n == 0)
    return 0;
  list = g_bytes_new (messages, n * sizeof *messages);
  if (g_hash_table_lookup_extended (self->list_numbers, list, NULL, &number))
    return GPOINTER_TO_UINT (number);
  g_hash_table_insert (self->list_numbers, g_bytes_ref (list), GUINT_TO_POINTER (self->lists->len));
  g_ptr_array_add (self->lists, g_steal_pointer (&list));
  return self->lists->len - 1;
}

static Step
try_input (Builder *self, guint node, guint state, guint input)
{
  const Node *tried = &self->nodes[node];
  GArray *sent = self->view->sent;
  guint before = sent->len, list, commit;
  ElectorModelStep step;

  if (!is_possible (self, node, state, input))
    return (Step) { 0 };
  if (input < ELECTOR_MACHINE_N_OTHERS (self))
    input = get_model_input (self, input);
  else
    input = g_array_index (tried->messages, guint16, input - ELECTOR_MACHINE_N_OTHERS (self));
  elector_model_work_step_out (self->view, node, state, input, 0, &step);
  if (step.next == 0)
    return (Step) { 0 };
  list = number_list (self, &g_array_index (sent, guint16, step.sent), step.n_sent);
  commit = elector_model_get_commit (self->view, &step);
  g_array_set_size (sent, before);
  return (Step) { step.next, (guint16) list, (guint16) commit };
}

/* Gives each new message to its receiver. */
static void
share_messages_out (Builder *self)
{
  while (self->n_messages_seen < self->model->messages.n)
    {
      guint16 number = (guint16) ++self->n_messages_seen;
      const ElectorMessage *message = elector_numbering_get (&self->model->messages, number);

      g_array_append_val (self->nodes[message->to - 1].messages, number);
    }
}

static gboolean
must_stop (const Builder *self)
{
  return self->model->too_many || self->model->messages.n > MAX_MESSAGES || self->n_steps > MAX_STEPS
         || self->lists->len > G_MAXUINT16 || g_cancellable_is_cancelled (self->cancellable);
}

/* Tries all inputs known so far in all states known so far. Returns FALSE if there was nothing new. */
static gboolean
try_node (Builder *self, guint node)
{
  Node *tried = &self->nodes[node];
  gboolean any = FALSE;

  for (guint state = 1; state <= count_states (self, node) && !must_stop (self); state++)
    {
      GArray *row;

      if (tried->rows->len < state)
        g_ptr_array_add (tried->rows, g_array_new (FALSE, FALSE, sizeof (Step)));
      row = g_ptr_array_index (tried->rows, state - 1);
      any |= row->len < count_inputs (self, tried);
      self->n_steps += count_inputs (self, tried) - row->len;
      while (row->len < count_inputs (self, tried))
        {
          Step step = try_input (self, node, state, row->len);

          g_array_append_val (row, step);
        }
    }
  return any;
}

/* Tries inputs until there is no new state or message. */
static void
try_nodes (Builder *self)
{
  gboolean more = TRUE;

  while (more && !must_stop (self))
    {
      more = FALSE;
      share_messages_out (self);
      for (guint i = 0; i < self->model->n_nodes; i++)
        more |= try_node (self, i);
    }
}

/* Tries a write in each state known so far. After k rounds of this, all states are known that a run with k writes can
 * reach. Those that the last round adds need no write, because the client has none left. So logs stay finite. */
static void
try_writes (Builder *self, guint node)
{
  Node *tried = &self->nodes[node];
  guint first = tried->n_writable + 1, input = ELECTOR_MACHINE_WRITE (self);

  tried->n_writable = tried->rows->len;
  for (guint state = first; state <= tried->n_writable; state++)
    g_array_index ((GArray *) g_ptr_array_index (tried->rows, state - 1), Step, input)
      = try_input (self, node, state, input);
}

/* Returns FALSE if it had to stop. */
static gboolean
try_all (Builder *self)
{
  for (guint i = 0; i < self->model->n_nodes; i++)
    elector_model_get_step (self->view, i, 0, ELECTOR_MODEL_INPUT_BOOT, 0);
  try_nodes (self);
  for (guint round = 0; round < self->model->search->max_writes && !must_stop (self); round++)
    {
      for (guint i = 0; i < self->model->n_nodes; i++)
        try_writes (self, i);
      try_nodes (self);
    }
  return !must_stop (self);
}

static Step
get_step (const Builder *self, guint node, guint state, guint input)
{
  return g_array_index ((GArray *) g_ptr_array_index (self->nodes[node].rows, state - 1), Step, input);
}

/* --- Merging what behaves alike --- */

static int
compare_marks (gconstpointer one, gconstpointer other)
{
  guint64 a = *(const guint64 *) one, b = *(const guint64 *) other;

  return (a > b) - (a < b);
}

/* Gives equal marks the same class. Returns the number of classes; they start at 1. */
static guint
sort_into_classes (const guint64 *marks, guint n, guint16 *classes)
{
  g_autofree guint64 *sorted = g_memdup2 (marks, n * sizeof *marks);
  guint n_classes = 0;

  if (n == 0) /* a node that is alone gets no messages */
    return 0;
  qsort (sorted, n, sizeof *sorted, compare_marks);
  for (guint i = 0; i < n; i++)
    if (i == 0 || sorted[i] != sorted[n_classes - 1])
      sorted[n_classes++] = sorted[i];
  for (guint i = 0; i < n; i++)
    {
      const guint64 *found = bsearch (&marks[i], sorted, n_classes, sizeof *sorted, compare_marks);

      classes[i] = (guint16) (found - sorted + 1);
    }
  return n_classes;
}

static ElectorMachineView
get_view (const Builder *self, guint node, guint state)
{
  const ElectorModelNode *contents = get_node (self, node, state);
  guint32 properties = self->model->search->properties;
  gboolean is_up = contents->condition == ELECTOR_CONDITION_UP;
  ElectorMachineView view = { contents->led, contents->earlier_vote != ELECTOR_NO_NODE ? ELECTOR_VIEW_VOTED_TWICE : 0,
                              elector_model_logs_get_marks (self->model, contents) };

  if ((properties & (1u << ELECTOR_PROPERTY_SINGLE_LEADER | 1u << ELECTOR_PROPERTY_AVAILABILITY)) != 0 && is_up
      && contents->role == ELECTOR_ROLE_LEADER)
    view.flags |= ELECTOR_VIEW_LEADS;
  if ((properties & 1u << ELECTOR_PROPERTY_AVAILABILITY) != 0 && is_up)
    view.flags |= ELECTOR_VIEW_UP | (contents->timers != 0 ? ELECTOR_VIEW_TIMERS : 0);
  if (contents->failed)
    view.flags |= ELECTOR_VIEW_FAILED;
  return view;
}

static guint64
mix_in (guint64 mark, guint64 value)
{
  mark = (mark ^ value) * G_GUINT64_CONSTANT (0x9e3779b97f4a7c15);
  return mark ^ mark >> 32;
}

/* Marks each list of messages by the classes in it. How often a class is there does not matter. */
static void
mark_lists (Builder *self)
{
  g_autofree guint *last = g_new0 (guint, self->n_message_classes + 1);

  for (guint i = 1; i < self->lists->len; i++)
    {
      gsize size;
      const guint16 *messages = g_bytes_get_data (g_ptr_array_index (self->lists, i), &size);

      self->list_marks[i] = 0;
      for (gsize k = 0; k < size / sizeof *messages; k++)
        {
          guint class = self->message_classes[messages[k]];

          if (class != 0 && last[class] != i)
            self->list_marks[i] += elector_numbering_mix (class);
          last[class] = i;
        }
    }
}

/* Returns what a step comes to, as far as the classes tell. */
static guint64
mark_step (const Builder *self, guint node, guint state, guint input)
{
  Step step = get_step (self, node, state, input);
  guint next = step.next != 0 ? step.next : state;

  return self->classes[node][next] + self->list_marks[step.sent] + ((guint64) step.commit << 16);
}

/* Divides the messages by what they do to each state of their receivers. */
static void
refine_messages (Builder *self)
{
  g_autofree guint64 *marks = g_new0 (guint64, self->model->messages.n + 1);
  gboolean any_useless = FALSE;

  for (guint node = 0; node < self->model->n_nodes; node++)
    for (guint i = 0; i < self->nodes[node].messages->len; i++)
      {
        guint message = g_array_index (self->nodes[node].messages, guint16, i);
        guint64 mark = elector_numbering_mix ((guint64) (node + 1) << 32 | self->message_classes[message]);
        gboolean is_useless = self->message_classes[message] == 0;

        for (guint state = 1; state <= count_states (self, node); state++)
          {
            guint64 result = mark_step (self, node, state, ELECTOR_MACHINE_N_OTHERS (self) + i);

            is_useless &= result == self->classes[node][state];
            mark = mix_in (mark, result);
          }
        marks[message] = is_useless ? 0 : mark | 1;
        any_useless |= is_useless;
      }
  self->n_message_classes = sort_into_classes (marks + 1, self->model->messages.n, self->message_classes + 1);
  if (!any_useless)
    return;
  self->n_message_classes--;
  for (guint i = 1; i <= self->model->messages.n; i++)
    self->message_classes[i]--;
}

/* Divides the states of a node by what each input does to them. */
static void
refine_states (Builder *self, guint node)
{
  guint n = count_states (self, node), n_inputs = count_inputs (self, &self->nodes[node]);
  g_autofree guint64 *marks = g_new (guint64, n);

  for (guint state = 1; state <= n; state++)
    {
      guint64 mark = self->classes[node][state];

      for (guint input = 0; input < n_inputs; input++)
        mark = mix_in (mark, mark_step (self, node, state, input));
      marks[state - 1] = mark;
    }
  self->n_classes[node] = sort_into_classes (marks, n, self->classes[node] + 1);
}

static void
begin_classes (Builder *self)
{
  self->message_classes = g_new0 (guint16, self->model->messages.n + 1);
  self->list_marks = g_new0 (guint64, self->lists->len);
  for (guint node = 0; node < self->model->n_nodes; node++)
    {
      guint n = count_states (self, node);
      g_autofree guint64 *marks = g_new (guint64, n);

      for (guint state = 1; state <= n; state++)
        {
          ElectorMachineView view = get_view (self, node, state);

          marks[state - 1] = elector_numbering_mix (elector_numbering_mix (view.led) ^ view.flags);
          marks[state - 1] = mix_in (mix_in (marks[state - 1], view.logs.log), view.logs.history);
        }
      self->classes[node] = g_new0 (guint16, n + 1);
      self->n_classes[node] = sort_into_classes (marks, n, self->classes[node] + 1);
    }
}

/* Makes each state and each message a class of its own. */
static void
keep_apart (Builder *self)
{
  self->n_message_classes = self->model->messages.n;
  for (guint i = 1; i <= self->n_message_classes; i++)
    self->message_classes[i] = (guint16) i;
  for (guint node = 0; node < self->model->n_nodes; node++)
    {
      self->n_classes[node] = count_states (self, node);
      for (guint i = 1; i <= self->n_classes[node]; i++)
        self->classes[node][i] = (guint16) i;
    }
}

/* Divides states and messages until no class has members that differ. */
static void
find_classes (Builder *self)
{
  guint before = 0, now = 1;

  begin_classes (self);
  if ((self->model->search->reductions & ELECTOR_REDUCTION_MERGE) == 0)
    {
      keep_apart (self);
      return;
    }
  while (now != before)
    {
      before = now;
      mark_lists (self);
      refine_messages (self);
      mark_lists (self);
      now = self->n_message_classes;
      for (guint node = 0; node < self->model->n_nodes; node++)
        {
          refine_states (self, node);
          now += self->n_classes[node];
        }
    }
}

/* --- The machines --- */

/* Numbers the classes of messages anew, so that those to one node follow each other. */
static void
number_messages (Builder *self)
{
  ElectorMachines *machines = self->machines;
  g_autofree guint16 *numbers = g_new0 (guint16, self->n_message_classes + 1);

  for (guint node = 0; node < self->model->n_nodes; node++)
    {
      machines->nodes[node].first_message = machines->n_messages;
      for (guint i = 0; i < self->nodes[node].messages->len; i++)
        {
          guint message = g_array_index (self->nodes[node].messages, guint16, i);
          guint16 *number = &numbers[self->message_classes[message]];

          if (self->message_classes[message] != 0 && *number == 0)
            *number = (guint16) ++machines->n_messages;
          self->message_classes[message] = *number;
        }
      machines->nodes[node].n_messages = machines->n_messages - machines->nodes[node].first_message;
    }
  machines->n_words = MAX ((machines->n_messages + 63) / 64, 1);
}

static void
make_sets (Builder *self)
{
  ElectorMachines *machines = self->machines;

  machines->sets = g_new0 (guint64, self->lists->len * machines->n_words);
  for (guint i = 1; i < self->lists->len; i++)
    {
      gsize size;
      const guint16 *messages = g_bytes_get_data (g_ptr_array_index (self->lists, i), &size);

      for (gsize k = 0; k < size / sizeof *messages; k++)
        if (self->message_classes[messages[k]] != 0)
          elector_machines_add_to_set (machines->sets + i * machines->n_words, self->message_classes[messages[k]] - 1u);
    }
}

/* Whether the logs in one view can violate no property that those in the other do not. */
static gboolean
are_logs_within (const ElectorMachineView *one, const ElectorMachineView *other)
{
  return (one->logs.log == 0 || one->logs.log == other->logs.log)
         && (one->logs.history == 0 || one->logs.history == other->logs.history);
}

/* Whether what a property sees may break it, if it was otherwise before. */
static gboolean
may_break (const ElectorMachineView *before, const ElectorMachineView *after, gboolean is_awaited)
{
  guint gained = after->flags & ~before->flags, lost = before->flags & ~after->flags;

  return (after->led & ~before->led) != 0 || !are_logs_within (after, before)
         || (gained & (ELECTOR_VIEW_VOTED_TWICE | ELECTOR_VIEW_LEADS | ELECTOR_VIEW_FAILED)) != 0
         || (is_awaited && ((lost & (ELECTOR_VIEW_LEADS | ELECTOR_VIEW_TIMERS)) != 0
                            || (gained & ELECTOR_VIEW_UP) != 0));
}

static void
fill_steps (Builder *self, guint node)
{
  ElectorMachine *machine = &self->machines->nodes[node];
  guint n_inputs = ELECTOR_MACHINE_N_OTHERS (machine) + machine->n_messages;

  machine->steps = g_new0 (ElectorMachineStep, (machine->n_states + 1) * n_inputs);
  machine->views = g_new0 (ElectorMachineView, machine->n_states + 1);
  machine->members = g_new0 (guint16, machine->n_states + 1);
  for (guint state = 1; state <= count_states (self, node); state++)
    {
      machine->views[machine->classes[state]] = get_view (self, node, state);
      machine->members[machine->classes[state]] = (guint16) state;
    }
  for (guint state = 1; state <= count_states (self, node); state++)
    for (guint i = 0; i < count_inputs (self, &self->nodes[node]); i++)
      {
        Step step = get_step (self, node, state, i);
        guint class = machine->classes[state], input = i;
        ElectorMachineStep *its;

        if (i >= ELECTOR_MACHINE_N_OTHERS (machine))
          {
            guint number = self->message_classes[g_array_index (self->nodes[node].messages, guint16,
                                                                i - ELECTOR_MACHINE_N_OTHERS (machine))];

            if (number == 0)
              continue;
            input = ELECTOR_MACHINE_N_OTHERS (machine) + number - 1 - machine->first_message;
          }
        its = &machine->steps[class * n_inputs + input];
        if (step.next == 0)
          continue;
        its->next = machine->classes[step.next];
        its->sent = step.sent;
        its->commit = step.commit;
        its->is_seen = step.commit != 0
                       || may_break (&machine->views[class], &machine->views[its->next], self->is_awaited);
      }
}

/* Whether state a can do nothing that state b cannot do in as many steps. */
static gboolean
is_weaker (const ElectorMachine *self, const guint8 *weaker, guint a, guint b)
{
  return weaker[a * (self->n_states + 1) + b];
}

/* Whether b can follow a in this step: it takes the same one and sends no less, or the step is of no use. */
static gboolean
can_follow (const ElectorMachines *self, const ElectorMachine *machine, const guint8 *weaker, guint a, guint b,
            guint input)
{
  const ElectorMachineStep *its = elector_machine_get_step (machine, a, input);
  const ElectorMachineStep *other = elector_machine_get_step (machine, b, input);

  return its->next == 0
         || (other->next != 0 && its->commit == other->commit && is_weaker (machine, weaker, its->next, other->next)
             && elector_machines_send_only (self, its, self->sets + other->sent * self->n_words))
         || (is_weaker (machine, weaker, its->next, b) && its->commit == 0
             && elector_machines_send_only (self, its, self->sets));
}

/* Finds the states that can do nothing which another one cannot do in as many steps. A node that is in the other one
 * need not go there. */
static void
find_idle (const ElectorMachines *self, ElectorMachine *machine, gboolean is_awaited)
{
  guint n = machine->n_states, n_inputs = ELECTOR_MACHINE_N_OTHERS (machine) + machine->n_messages;
  g_autofree guint8 *weaker = g_new0 (guint8, (n + 1) * (n + 1)); /* for is_weaker() */
  gboolean more = TRUE;

  for (guint a = 1; a <= n; a++)
    for (guint b = 1; b <= n; b++)
      {
        const ElectorMachineView *its = &machine->views[a], *other = &machine->views[b];

        weaker[a * (n + 1) + b] = (its->led & ~other->led) == 0 && are_logs_within (its, other)
                                  && (is_awaited ? its->flags == other->flags : (its->flags & ~other->flags) == 0);
      }
  while (more)
    {
      more = FALSE;
      for (guint a = 1; a <= n; a++)
        for (guint b = 1; b <= n; b++)
          {
            gboolean follows = a == b || is_weaker (machine, weaker, a, b);

            for (guint input = 0; input < n_inputs && follows && a != b; input++)
              follows = can_follow (self, machine, weaker, a, b, input);
            more |= is_weaker (machine, weaker, a, b) && !follows;
            weaker[a * (n + 1) + b] = follows;
          }
    }
  for (guint state = 1; state <= n; state++)
    for (guint i = 0; i < n_inputs; i++)
      {
        ElectorMachineStep *step = &machine->steps[state * n_inputs + i];

        step->is_idle = step->next != 0 && is_weaker (machine, weaker, step->next, state) && step->commit == 0;
      }
}

/* Finds the inputs that are worth trying in each state. If leaves_out, all other messages are dead for a start. */
static void
find_useful (const ElectorMachines *self, ElectorMachine *machine, gboolean leaves_out)
{
  machine->others = g_new0 (guint64, machine->n_states + 1);
  machine->useful = g_new0 (guint64, (machine->n_states + 1) * self->n_words);
  machine->dead = g_new0 (guint64, (machine->n_states + 1) * self->n_words);
  for (guint state = 1; state <= machine->n_states; state++)
    for (guint i = 0; i < ELECTOR_MACHINE_N_OTHERS (machine) + machine->n_messages; i++)
      {
        const ElectorMachineStep *step = elector_machine_get_step (machine, state, i);
        gboolean is_useful = step->next != 0 && !(step->is_idle && elector_machines_send_only (self, step, self->sets));

        if (i < ELECTOR_MACHINE_N_OTHERS (machine))
          machine->others[state] |= (guint64) is_useful << i;
        else if (is_useful || leaves_out)
          elector_machines_add_to_set ((is_useful ? machine->useful : machine->dead) + state * self->n_words,
                                       machine->first_message + i - ELECTOR_MACHINE_N_OTHERS (machine));
      }
}

/* Keeps a message dead only if it is so in every state that can follow. */
static void
find_dead (const ElectorMachines *self, ElectorMachine *machine)
{
  guint n_words = self->n_words, n_inputs = ELECTOR_MACHINE_N_OTHERS (machine) + machine->n_messages;
  gboolean more = TRUE;

  while (more)
    {
      more = FALSE;
      for (guint state = 1; state <= machine->n_states; state++)
        for (guint i = 0; i < n_inputs; i++)
          {
            guint next = elector_machine_get_step (machine, state, i)->next;

            for (guint w = 0; w < n_words && next != 0; w++)
              {
                guint64 *dead = &machine->dead[state * n_words + w];
                guint64 left = *dead & machine->dead[next * n_words + w];

                more |= left != *dead;
                *dead = left;
              }
          }
    }
}

static void
build (Builder *self)
{
  ElectorMachines *machines = self->machines;
  gboolean leaves_out = (self->model->search->reductions & ELECTOR_REDUCTION_LEAVE_OUT) != 0;

  machines->n_nodes = self->model->n_nodes;
  number_messages (self);
  make_sets (self);
  machines->classes = self->message_classes;
  for (guint node = 0; node < machines->n_nodes; node++)
    {
      machines->nodes[node].classes = self->classes[node];
      machines->nodes[node].n_timers = self->n_timers;
      machines->nodes[node].has_client = self->has_client;
      machines->nodes[node].n_states = self->n_classes[node];
      fill_steps (self, node);
      if (leaves_out)
        find_idle (machines, &machines->nodes[node], self->is_awaited);
      find_useful (machines, &machines->nodes[node], leaves_out);
      find_dead (machines, &machines->nodes[node]);
    }
}

/* Returns FALSE if it was cancelled, or there are too many different states or messages. */
gboolean
elector_machines_init (ElectorMachines *self, ElectorModelView *view, GCancellable *cancellable)
{
  guint32 properties = view->model->search->properties;
  Builder builder = { .machines = self,
                      .view = view,
                      .model = view->model,
                      .cancellable = cancellable,
                      .has_client = view->model->search->max_writes > 0,
                      .is_awaited = (properties >> ELECTOR_PROPERTY_AVAILABILITY & 1) != 0 };
  gboolean is_done;
  guint n_items = 0; /* ElectorNames numbers them all together, with 16 bits */

  memset (self, 0, sizeof *self);
  /* Unused inputs enter the marks, and so decide between counterexamples of equal length. */
  builder.n_timers = MAX (view->model->config.protocol->timers.length, ELECTOR_MODEL_INLINE_TIMERS);
  builder.list_numbers = g_hash_table_new_full (g_bytes_hash, g_bytes_equal, (GDestroyNotify) g_bytes_unref, NULL);
  builder.lists = g_ptr_array_new_with_free_func ((GDestroyNotify) g_bytes_unref);
  g_ptr_array_add (builder.lists, g_bytes_new (NULL, 0));
  for (guint i = 0; i < view->model->n_nodes; i++)
    {
      builder.nodes[i].messages = g_array_new (FALSE, FALSE, sizeof (guint16));
      builder.nodes[i].rows = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
    }
  is_done = try_all (&builder);
  if (is_done)
    {
      find_classes (&builder);
      build (&builder);
    }
  for (guint i = 0; i < view->model->n_nodes; i++)
    {
      g_array_unref (builder.nodes[i].messages);
      g_ptr_array_unref (builder.nodes[i].rows);
      n_items += self->nodes[i].n_states + 1;
    }
  g_hash_table_unref (builder.list_numbers);
  g_ptr_array_unref (builder.lists);
  g_free (builder.list_marks);
  return is_done && n_items + self->n_messages <= G_MAXUINT16;
}

void
elector_machines_clear (ElectorMachines *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    {
      g_free (self->nodes[i].steps);
      g_free (self->nodes[i].dead);
      g_free (self->nodes[i].useful);
      g_free (self->nodes[i].views);
      g_free (self->nodes[i].classes);
      g_free (self->nodes[i].members);
      g_free (self->nodes[i].others);
    }
  g_free (self->sets);
  g_free (self->classes);
}

/* Returns the bytes in use. */
gsize
elector_machines_get_memory (const ElectorMachines *self)
{
  gsize memory = 0;

  for (guint i = 0; i < self->n_nodes; i++)
    {
      const ElectorMachine *machine = &self->nodes[i];
      gsize n = machine->n_states + 1;

      memory += n * ((ELECTOR_MACHINE_N_OTHERS (machine) + machine->n_messages) * sizeof *machine->steps
                     + 2 * self->n_words * sizeof *machine->dead + sizeof *machine->views);
    }
  return memory;
}
