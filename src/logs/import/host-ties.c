/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/host-ties.h"

#include "logs/import/host-lines.h"
#include "logs/import/other-lines.h"

#include <string.h>

/* For so long a process may still log: after its end is reported, while it dumps its stacks, and while it stops. */
#define LAST_WORDS (100 * ELECTOR_MSEC)
#define ABORT_TIME (5 * ELECTOR_SEC)
#define STOP_TIME (300 * ELECTOR_SEC)

/* systemd reports the end of a process within this time of the kernel's kill. */
#define REAP_TIME (2 * ELECTOR_SEC)

/* The other members react to a death within this time, plus two timeouts. */
#define NOTICE_TIME (10 * ELECTOR_SEC)

/* A new process may log for so long before the line that marks its start. A bare name gets less benefit of the doubt.
 */
#define START_UP_TIME (60 * ELECTOR_SEC)
#define QUICK_START (5 * ELECTOR_SEC)

/* The process ids below this, which a program logs about itself, are those of a container. */
#define FIRST_HOST_PID 100

typedef struct
{
  const ElectorCluster *cluster;
  const ElectorMember *member;
  const char *origin;
  const GArray *host_lines;
  GArray *other_lines;             /* of the member, as signs of life */
  GHashTable *units[2];            /* the names of the units that are known to be the member's, by is_user */
  const char *program;             /* that writes its log at present, or NULL */
  guint pid;                       /* likewise, or 0 */
  guint own_pid;                   /* likewise, if the process itself logs it */
  gboolean logs_starts;            /* its log has a line about its start */
  const ElectorHostLine *stranger; /* about a unit whose present process is not the member's, or NULL */
  const ElectorHostLine *looping;  /* about a unit that has failed while the member's process ran, or NULL */
  guint next_own;                  /* The searches for the member's next line and its unit's next start resume here. */
  guint next_start;
} Ties;

static const ElectorHostLine *
get_line (const Ties *self, const ElectorFact *fact)
{
  return elector_fact_has (fact, ELECTOR_FACT_IS_HOST)
             ? &g_array_index (self->host_lines, ElectorHostLine, fact->host_line)
             : NULL;
}

static gboolean
is_same_unit (const ElectorHostLine *one, const ElectorHostLine *other)
{
  return one != NULL && other != NULL && one->event > ELECTOR_HOST_WRITER && one->name == other->name
         && one->is_unit == other->is_unit && one->is_user == other->is_user;
}

static gboolean
is_kernel_kill (const ElectorHostLine *line)
{
  return line->event == ELECTOR_HOST_KILLED && !line->is_unit;
}

static void
note_writer (Ties *self, const ElectorHostLine *line)
{
  self->program = line->name != NULL ? line->name : self->program;
  self->pid = line->name != NULL || line->pid >= FIRST_HOST_PID ? line->pid : 0;
  self->own_pid = line->own_pid >= FIRST_HOST_PID ? line->own_pid : 0;
}

static gboolean
has_pid_of_member (const Ties *self, const ElectorHostLine *line)
{
  return line->pid != 0 && (line->pid == self->pid || line->pid == self->own_pid);
}

/* --- Second processes --- */

/* Whether the process that begins to write at index logs a start. */
static gboolean
is_new_writer (const Ties *self, guint index)
{
  const ElectorFact *writer = elector_member_get_fact (self->member, index);

  for (guint i = index + 1; i < self->member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self->member, i);
      const ElectorHostLine *line = get_line (self, fact);

      if (fact->kind == ELECTOR_FACT_START)
        return TRUE;
      if (fact->time > writer->time + START_UP_TIME
          || (line != NULL && line->event == ELECTOR_HOST_WRITER && line->pid != get_line (self, writer)->pid))
        break;
    }
  return FALSE;
}

/* Takes the meaning from the starts, ends and changes of writer that a file has after one fact, up to another. */
static void
drop_lifetimes (const Ties *self, const ElectorFact *after, ElectorFact *last)
{
  for (ElectorFact *fact = last; fact > after; fact--)
    {
      const ElectorHostLine *line = get_line (self, fact);

      if (fact->file != last->file)
        continue;
      if (line != NULL && line->event == ELECTOR_HOST_WRITER)
        fact->flags = fact->host_line = 0;
      else if (elector_fact_is (fact, ELECTOR_FACTS_PROCESS_END))
        fact->kind = fact->kind == ELECTOR_FACT_DIED ? ELECTOR_FACT_ERROR : ELECTOR_FACT_NONE;
    }
}

/* If a process id writes to a file again without a new start, the processes that wrote in between ran beside it. */
static void
drop_second_processes (const Ties *self)
{
  g_autoptr (GHashTable) displaced = g_hash_table_new (NULL, NULL); /* by process id, the next writer's fact */
  guint pid = 0;
  guint16 file = 0;

  for (guint i = 0; i < self->member->facts->len && !self->member->is_filtered; i++)
    {
      ElectorFact *fact = &g_array_index (self->member->facts, ElectorFact, i);
      const ElectorHostLine *line = get_line (self, fact);
      const ElectorFact *second;

      if (line == NULL || line->event != ELECTOR_HOST_WRITER || line->pid < FIRST_HOST_PID)
        continue;
      second = g_hash_table_lookup (displaced, GUINT_TO_POINTER (line->pid));
      g_hash_table_remove (displaced, GUINT_TO_POINTER (line->pid));
      if (second != NULL && second->file == fact->file && !is_new_writer (self, i))
        drop_lifetimes (self, second - 1, fact);
      else if (fact->file == file && pid != 0 && pid != line->pid)
        g_hash_table_insert (displaced, GUINT_TO_POINTER (pid), fact);
      pid = line->pid;
      file = fact->file;
    }
}

/* --- Names --- */

/* Any number of programs on a host have these names. */
static gboolean
is_runtime (const char *name)
{
  static const char *const names[] = { "java", "node", "ruby", "sh", "bash", "exe", "docker", "main", NULL };

  return g_strv_contains (names, name) || g_str_has_prefix (name, "python");
}

/* Whether a name is that of the program that writes the member's log, or else a service of its product and its lock.
 * That Consul was killed says nothing about Vault, but "redis" and "redis-server" are one service. */
static gboolean
names_program (const Ties *self, const char *name)
{
  const char *entry = elector_product_find_service (self->cluster->product, name);
  const char *group = entry != NULL ? strchr (entry, '=') : NULL;
  const char *program = self->program;

  if (program != NULL && elector_host_name_is (name, program))
    return !is_runtime (program);
  if (entry == NULL || self->member->is_observer
      || (group != NULL && self->cluster->group != NULL && strcmp (group + 1, self->cluster->group) != 0))
    return FALSE;
  return program == NULL || elector_log_system_find_service (self->cluster->system, program) == NULL
         || strchr (entry, ' ') != NULL || strstr (name, program) != NULL || g_str_has_prefix (program, name);
}

/* Whether a unit such as "etcd@n1" is the member's instance: by its name, host or port, or because lines have shown it.
 * Only of a program that is no known service, the unit with its name is taken to be the only one. */
static gboolean
names_instance (const Ties *self, const char *name)
{
  const char *instance = strchr (name, '@');
  const char *port = self->member->id != NULL ? strrchr (self->member->id, ':') : NULL;

  return instance == NULL || g_strcmp0 (instance + 1, self->member->name) == 0
         || g_strcmp0 (instance + 1, self->origin) == 0 || (port != NULL && strcmp (instance + 1, port + 1) == 0)
         || elector_log_system_find_service (self->cluster->system, name) == NULL;
}

/* Also finds out whether the member logs its starts.
 *
 * A unit is the member's if systemd names the member's process in it, or if it has the program's name and starts
 * together with a new process of the member. */
static void
learn_units (Ties *self)
{
  const ElectorFact *started = NULL;
  const ElectorHostLine *unit = NULL;

  for (guint i = 0; i < self->member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self->member, i);
      const ElectorHostLine *line = get_line (self, fact);

      self->logs_starts |= fact->kind == ELECTOR_FACT_START;
      if (line == NULL)
        continue;
      if (line->event == ELECTOR_HOST_WRITER)
        note_writer (self, line);
      if (line->event == ELECTOR_HOST_PROCESS && line->pid == self->pid)
        g_hash_table_add (self->units[line->is_user], (gpointer) line->name);
      else if (line->event == ELECTOR_HOST_STARTED && line->is_unit)
        unit = get_line (self, started = fact);
      else if (line->event == ELECTOR_HOST_WRITER && started != NULL && fact->time - started->time <= QUICK_START
               && names_program (self, unit->name))
        g_hash_table_add (self->units[unit->is_user], (gpointer) unit->name);
    }
}

/* The process that writes the first known line also wrote the earlier ones, unless that line is its start. */
static void
find_first_writer (Ties *self)
{
  const ElectorFact *first = NULL;

  self->program = NULL;
  self->pid = self->own_pid = 0;
  for (guint i = 0; i < self->member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self->member, i);
      const ElectorHostLine *line = get_line (self, fact);

      if (first != NULL && fact->time > first->time + QUICK_START)
        break;
      if (first == NULL && line != NULL && line->event == ELECTOR_HOST_WRITER)
        note_writer (self, get_line (self, first = fact));
      else if (first != NULL && fact->kind == ELECTOR_FACT_START)
        self->pid = self->own_pid = 0;
    }
}

/* Anyone on the host may have a unit of the program's name, so a user's unit must be known to be the member's. */
static gboolean
has_name_of_member (const Ties *self, const ElectorHostLine *line)
{
  return g_hash_table_contains (self->units[line->is_user], line->name)
         || (!line->is_user && names_program (self, line->name) && names_instance (self, line->name));
}

/* --- Signs of life --- */

/* Whether the member's own log shows a new process. */
static gboolean
is_own_start (const Ties *self, const ElectorFact *fact)
{
  const ElectorHostLine *line = get_line (self, fact);

  if (line == NULL)
    return fact->kind == ELECTOR_FACT_START;
  return line->event == ELECTOR_HOST_WRITER && line->pid != 0 && self->pid != 0 && line->pid != self->pid;
}

static gboolean
is_unit_start (const Ties *self, const ElectorFact *fact)
{
  const ElectorHostLine *line = get_line (self, fact);

  return line != NULL && line->event == ELECTOR_HOST_STARTED && has_name_of_member (self, line);
}

static gboolean
is_own_line (const Ties *self, const ElectorFact *fact)
{
  return get_line (self, fact) == NULL || get_line (self, fact)->event == ELECTOR_HOST_WRITER;
}

/* Moves a cursor forward to the first fact after index that passes a test, and returns its time or G_MAXINT64. */
static gint64
advance (const Ties *self, guint *cursor, guint index, gboolean (*test) (const Ties *, const ElectorFact *))
{
  for (*cursor = MAX (*cursor, index + 1); *cursor < self->member->facts->len; (*cursor)++)
    if (test (self, elector_member_get_fact (self->member, *cursor)))
      return elector_member_get_fact (self->member, *cursor)->time;
  return G_MAXINT64;
}

/* A companion, such as the database of Patroni, outlives the member's process. */
static gboolean
is_own_activity (const Ties *self, const ElectorFact *fact)
{
  const GPtrArray *patterns = self->cluster->system->patterns;

  return elector_fact_is (fact, ELECTOR_FACTS_ACTIVITY & ~ELECTOR_FACT_BIT (ERROR)) && elector_fact_is_timed (fact)
         && !(fact->pattern != 0 && ((const ElectorPattern *) patterns->pdata[fact->pattern - 1])->is_companion);
}

static gboolean
has_other_line (const Ties *self, gint64 after, gint64 before)
{
  for (guint i = elector_facts_seek (self->other_lines, after + 1); i < self->other_lines->len; i++)
    {
      const ElectorFact *line = &g_array_index (self->other_lines, ElectorFact, i);

      if (elector_fact_is_timed (line) && !elector_fact_has (line, ELECTOR_FACT_IS_FOREIGN))
        return line->time < before;
    }
  return FALSE;
}

/* Whether the member, between two times, ends a leadership that it has not won since the fact at index. No new
 * process does that. */
static gboolean
still_leads (const Ties *self, guint index, gint64 after, gint64 until)
{
  const ElectorFactKinds changes = ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (LEADER);

  for (guint i = index; i < self->member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self->member, i);

      if (elector_fact_is (fact, changes) || fact->time > until)
        break;
      if (fact->kind == ELECTOR_FACT_ALONE)
        return fact->time > after;
    }
  return FALSE;
}

/* Whether the member's process logs later than a time, before any new start after the fact at index.
 *
 * A unit may start again and again beside the running member. So its start stands for a new process only if the
 * member's log would not show one. Otherwise it only excuses the routine lines that directly follow it. */
static gboolean
logs_on (Ties *self, guint index, gint64 time, ElectorTime start_up)
{
  gint64 unit_start = advance (self, &self->next_start, index, is_unit_start);
  gboolean shows_starts = self->pid != 0 || self->logs_starts;
  gint64 start = G_MAXINT64;

  advance (self, &self->next_own, index, is_own_line);
  for (guint i = self->next_own; i < self->member->facts->len && start == G_MAXINT64; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self->member, i);

      if (is_own_start (self, fact))
        start = fact->time;
      else if (fact->time > time && is_own_activity (self, fact))
        {
          if (i < self->next_start || shows_starts || still_leads (self, i, time, time + STOP_TIME))
            return TRUE;
          break;
        }
    }
  return has_other_line (self, time, MIN (start, unit_start) - start_up)
         || (shows_starts && unit_start < start
             && has_other_line (self, MAX (time, unit_start + START_UP_TIME), start - start_up));
}

/* --- Whose line it is --- */

/* What the lines about a unit say, from one of them until the unit has ended. */
typedef struct
{
  const ElectorFact *end;     /* the line that reports it, or NULL */
  gboolean has_other_process; /* systemd signals a process of the member's program that is not the member's */
  gboolean is_timed_out;      /* according to systemd's result, which names the first thing that failed */
  gboolean is_out_of_memory;  /* likewise */
} Outcome;

static Outcome
find_outcome (const Ties *self, guint index)
{
  const ElectorFact *first = elector_member_get_fact (self->member, index);
  const ElectorHostLine *unit = get_line (self, first);
  Outcome outcome = { NULL };

  for (guint i = index; i < self->member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self->member, i);
      const ElectorHostLine *line = get_line (self, fact);

      if (fact->time > first->time + STOP_TIME || is_own_start (self, fact))
        break;
      if (!is_same_unit (line, unit))
        continue;
      if (line->event == ELECTOR_HOST_STARTED
          || (i > index && line->event == ELECTOR_HOST_OOM && unit->event == ELECTOR_HOST_OOM))
        break;
      if (line->event == ELECTOR_HOST_PROCESS && outcome.end == NULL && self->pid != 0
          && !has_pid_of_member (self, line))
        outcome.has_other_process |= names_program (self, line->process);
      if (line->is_result || line->event == ELECTOR_HOST_STOPPED)
        {
          outcome.end = fact;
          outcome.is_timed_out = line->event == ELECTOR_HOST_TIMED_OUT;
          outcome.is_out_of_memory = fact->error == ELECTOR_ERROR_KIND_OUT_OF_MEMORY;
          break;
        }
      if (line->event >= ELECTOR_HOST_TERMINATED && outcome.end == NULL)
        outcome.end = fact;
    }
  return outcome;
}

/* Whether the line before the kernel's kill at index places its process in a unit that is not the member's. */
static gboolean
is_in_other_unit (const Ties *self, guint index)
{
  const ElectorFact *kill = elector_member_get_fact (self->member, index);

  for (guint i = elector_member_seek (self->member, kill->time - REAP_TIME); i < index; i++)
    {
      const ElectorHostLine *line = get_line (self, elector_member_get_fact (self->member, i));

      if (line != NULL && line->event == ELECTOR_HOST_VICTIM && line->pid == get_line (self, kill)->pid)
        return !has_name_of_member (self, line);
    }
  return FALSE;
}

/* Whether systemd's next lines show that the kernel's kill at index hit another process of the member's name.
 *
 * If they report that the member's unit was killed, that was done by the last kill before the report, and by none if
 * the report is late and does not blame memory. Otherwise another unit of the program may have been killed at once. */
static gboolean
is_kill_of_namesake (const Ties *self, guint index)
{
  const ElectorFact *kill = elector_member_get_fact (self->member, index);
  const ElectorHostLine *victim = get_line (self, kill);
  gboolean has_later_kill = FALSE;
  gboolean has_other_unit = FALSE;

  for (guint i = index + 1; i < self->member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self->member, i);
      const ElectorHostLine *line = get_line (self, fact);
      gboolean is_late = fact->time > elector_fact_get_latest (kill) + REAP_TIME;

      if (fact->time > kill->time + STOP_TIME || is_own_start (self, fact) || is_unit_start (self, fact))
        break;
      if (line == NULL || line->event != ELECTOR_HOST_KILLED)
        continue;
      if (is_kernel_kill (line))
        has_later_kill |= line->name == victim->name && line->pid != victim->pid && !is_in_other_unit (self, i);
      else if (has_name_of_member (self, line))
        return has_later_kill || (is_late && !find_outcome (self, i).is_out_of_memory);
      else
        has_other_unit |= !is_late && !has_later_kill && g_str_has_prefix (line->name, victim->name);
    }
  return has_other_unit;
}

/* Whether the process in the journal's tag may be a start script, whose child the kernel kills at index. It is not if
 * the host later gives that process the victim's name, or if the member's unit outlasts the kill and then ends for
 * another reason. */
static gboolean
may_be_start_script (const Ties *self, guint index)
{
  const ElectorFact *kill = elector_member_get_fact (self->member, index);

  for (guint i = index + 1; i < self->member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self->member, i);
      const ElectorHostLine *line = get_line (self, fact);

      if (fact->time > kill->time + STOP_TIME || is_own_start (self, fact) || is_unit_start (self, fact))
        break;
      if (line == NULL || line->event < ELECTOR_HOST_PROCESS)
        continue;
      if (line->pid == self->pid && (is_kernel_kill (line) ? line->name : line->process) == get_line (self, kill)->name)
        return FALSE;
      if (line->pid == 0 && has_name_of_member (self, line))
        return find_outcome (self, i).is_out_of_memory
               || (line->event != ELECTOR_HOST_WATCHDOG && line->event != ELECTOR_HOST_STOPPING
                   && fact->time <= elector_fact_get_latest (kill) + REAP_TIME);
    }
  return TRUE;
}

/* Equal process ids decide, and so does another id that the member logs itself. Otherwise the kernel's kill must have
 * the member's name, nothing may show that it hit another process of that name, and the member must not log on. */
static gboolean
is_kill_of_member (Ties *self, guint index)
{
  const ElectorFact *fact = elector_member_get_fact (self->member, index);
  const ElectorHostLine *line = get_line (self, fact);

  if (has_pid_of_member (self, line))
    return TRUE;
  if (self->own_pid != 0)
    return FALSE;
  return has_name_of_member (self, line) && !is_in_other_unit (self, index) && !is_kill_of_namesake (self, index)
         && (self->pid == 0 || may_be_start_script (self, index))
         && !logs_on (self, index, elector_fact_get_latest (fact) + LAST_WORDS, QUICK_START);
}

/* Whether a name is the service of one product among several, and no line says which of them the member runs. */
static gboolean
may_be_other_product (const Ties *self, const char *name)
{
  const GPtrArray *products = self->cluster->system->products;
  guint n_owners = 0;

  for (guint i = 1; i < products->len; i++)
    n_owners += elector_product_find_service (products->pdata[i], name) != NULL;
  return self->program == NULL && self->cluster->product == products->pdata[0] && n_owners > 0
         && n_owners < products->len - 1;
}

/* Whether a line about a unit of the member's name is about the member's process. It is not if systemd names another
 * process in the unit, if the member logs on after the unit has ended, or if the unit fails again as it did then. */
static gboolean
is_unit_of_member (Ties *self, guint index, const Outcome *outcome)
{
  const ElectorFact *fact = elector_member_get_fact (self->member, index);
  const ElectorHostLine *line = get_line (self, fact);
  gint64 last_words = elector_fact_get_latest (fact)
                      + (line->event >= ELECTOR_HOST_TERMINATED ? LAST_WORDS
                         : line->event == ELECTOR_HOST_WATCHDOG ? ABORT_TIME
                                                                : STOP_TIME);

  if (outcome->has_other_process && !g_hash_table_contains (self->units[line->is_user], line->name))
    self->stranger = line;
  if (is_same_unit (self->stranger, line) || (line->event == ELECTOR_HOST_DIED && is_same_unit (self->looping, line)))
    return FALSE;
  if (line->event == ELECTOR_HOST_STOPPING && may_be_other_product (self, line->name))
    last_words = elector_fact_get_latest (fact) + LAST_WORDS;
  if (outcome->end != NULL)
    last_words = MIN (last_words, elector_fact_get_latest (outcome->end) + LAST_WORDS);

  /* A filter may have removed the lines about a new start and election, but not the process id in each wrapper. */
  if (line->is_unit && self->member->is_filtered && (self->pid == 0 || self->program == NULL))
    return !still_leads (self, index, last_words, last_words + QUICK_START);
  if (!logs_on (self, index, last_words, line->is_unit ? START_UP_TIME : QUICK_START))
    return TRUE;
  if (line->event == ELECTOR_HOST_DIED && (self->pid != 0 || self->logs_starts))
    self->looping = line;
  return FALSE;
}

/* --- What the lines state --- */

/* What has been stated about the end of the present process. */
typedef struct
{
  GArray *facts;
  gboolean is_stopping;
  guint end; /* the position of the fact about its end, plus one; or 0 */
} End;

static ElectorFact *
add (End *self, ElectorFact fact, ElectorFactKind kind)
{
  fact.kind = (guint8) kind;
  fact.flags = fact.host_line = 0;
  if (kind != ELECTOR_FACT_DIED)
    fact.reason = fact.error = 0;
  g_array_append_val (self->facts, fact);
  self->is_stopping |= kind == ELECTOR_FACT_SIGNAL;
  self->end = kind == ELECTOR_FACT_SIGNAL || self->end != 0 ? self->end : self->facts->len;
  return &g_array_index (self->facts, ElectorFact, self->facts->len - 1);
}

/* A later line about the same end counts only if it says more about a death: that memory ran out, or that it was the
 * watchdog's doing. A tentative death becomes certain if systemd reports a kill, and IS_ENDING if the unit fails. */
static void
state (End *self, const ElectorFact *fact, const ElectorHostLine *line)
{
  ElectorFact *end = self->end != 0 ? &g_array_index (self->facts, ElectorFact, self->end - 1) : NULL;
  gboolean is_crash = end != NULL && end->kind == ELECTOR_FACT_DIED && !elector_fact_has (end, ELECTOR_FACT_IS_HUNG);
  gboolean is_death = line->event >= ELECTOR_HOST_KILLED || line->event == ELECTOR_HOST_OOM;

  if (is_crash && is_death && line->is_unit && elector_fact_has (end, ELECTOR_FACT_IS_TENTATIVE))
    end->flags = line->event == ELECTOR_HOST_KILLED ? 0 : end->flags | ELECTOR_FACT_IS_ENDING;
  if (is_crash && line->event == ELECTOR_HOST_WATCHDOG)
    end->flags |= ELECTOR_FACT_IS_HUNG;
  else if (is_crash && is_death && fact->error > end->error)
    add (self, *fact, ELECTOR_FACT_DIED);
  else if (end != NULL)
    return;
  else if (self->is_stopping && line->event != ELECTOR_HOST_STOPPING)
    add (self, *fact, ELECTOR_FACT_STOP);
  else if (is_death)
    add (self, *fact, ELECTOR_FACT_DIED);
  else if (line->event == ELECTOR_HOST_WATCHDOG)
    {
      end = add (self, *fact, ELECTOR_FACT_DIED);
      end->flags = ELECTOR_FACT_IS_HUNG;
      end->duration = line->limit;
    }
  else if (line->event != ELECTOR_HOST_DEACTIVATED && !self->is_stopping)
    add (self, *fact, ELECTOR_FACT_SIGNAL);
  if ((line->event == ELECTOR_HOST_TERMINATED || line->event == ELECTOR_HOST_TIMED_OUT) && self->end == 0)
    add (self, *fact, ELECTOR_FACT_STOP);
}

/* Whether a line would give a wrong cause, according to the unit's result. After a timeout, systemd kills the process
 * itself. When the kernel kills any process of a unit, systemd either stops the unit or lets it run. */
static gboolean
is_overruled (const ElectorHostLine *line, const Outcome *outcome)
{
  if (line->event == ELECTOR_HOST_OOM)
    return !outcome->is_out_of_memory;
  if (line->event >= ELECTOR_HOST_KILLED)
    return outcome->is_timed_out;
  return line->event != ELECTOR_HOST_STOPPING && line->event != ELECTOR_HOST_WATCHDOG && outcome->is_out_of_memory;
}

/* A tentative death that systemd has not confirmed must not hide a later end. */
static gboolean
has_lapsed (const End *self, const ElectorFact *now)
{
  const ElectorFact *end = self->end != 0 ? &g_array_index (self->facts, ElectorFact, self->end - 1) : NULL;

  return end != NULL && end->flags == ELECTOR_FACT_IS_TENTATIVE && now->time > end->time + NOTICE_TIME;
}

/* A death is tentative if the killed process is not the one in the journal's tag. */
static void
read_kernel_kill (Ties *self, guint index, End *end)
{
  const ElectorFact *fact = elector_member_get_fact (self->member, index);
  const ElectorHostLine *line = get_line (self, fact);
  gboolean is_first = end->end == 0 && !end->is_stopping;

  if (!is_kill_of_member (self, index))
    return;
  state (end, fact, line);
  if (is_first && self->pid != 0 && !has_pid_of_member (self, line))
    g_array_index (end->facts, ElectorFact, end->end - 1).flags |= ELECTOR_FACT_IS_TENTATIVE;
}

static void
read_unit_line (Ties *self, guint index, End *end)
{
  const ElectorFact *fact = elector_member_get_fact (self->member, index);
  const ElectorHostLine *line = get_line (self, fact);
  Outcome outcome;

  /* After the end of a unit's main process, systemd kills the processes that are left. */
  if (!has_name_of_member (self, line) || (line->event == ELECTOR_HOST_PROCESS && end->end != 0))
    return;
  outcome = find_outcome (self, index);
  if (is_unit_of_member (self, index, &outcome) && line->event != ELECTOR_HOST_PROCESS
      && (!is_overruled (line, &outcome) || (end->is_stopping && line->event != ELECTOR_HOST_OOM)))
    state (end, fact, line);
}

void
elector_member_tie_host_lines (ElectorMember *self, const ElectorCluster *cluster, const char *origin,
                               const ElectorLogContents *contents)
{
  g_autoptr (GHashTable) units = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) user_units = g_hash_table_new (NULL, NULL);
  g_autoptr (GArray) other_lines = g_array_new (FALSE, FALSE, sizeof (ElectorFact));
  Ties ties = { cluster, self, origin, contents->host_lines, other_lines, { units, user_units } };
  End end = { g_array_sized_new (FALSE, FALSE, sizeof (ElectorFact), self->facts->len) };

  /* The other lines of a log with a companion may be the companion's. */
  if (!self->has_companion)
    elector_other_lines_collect (contents, self, other_lines);
  drop_second_processes (&ties);
  learn_units (&ties);
  find_first_writer (&ties);
  for (guint i = 0; i < self->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self, i);
      const ElectorHostLine *line = get_line (&ties, fact);

      if (is_own_start (&ties, fact))
        ties.stranger = ties.looping = NULL;
      else if (is_unit_start (&ties, fact) && is_same_unit (ties.stranger, line))
        ties.stranger = NULL;
      if (is_own_start (&ties, fact) || is_unit_start (&ties, fact)
          || (end.end != 0 && line == NULL && is_own_activity (&ties, fact)
              && fact->time > g_array_index (end.facts, ElectorFact, end.end - 1).time + ABORT_TIME))
        end = (End) { end.facts };
      if (has_lapsed (&end, fact))
        end.end = 0;
      if (line == NULL)
        g_array_append_vals (end.facts, fact, 1);
      else if (line->event == ELECTOR_HOST_WRITER)
        note_writer (&ties, line);
      else if (is_kernel_kill (line))
        read_kernel_kill (&ties, i, &end);
      else if (line->event >= ELECTOR_HOST_PROCESS)
        read_unit_line (&ties, i, &end);
    }
  g_array_unref (self->facts);
  self->facts = end.facts;
}

/* A healthy member may be silent for hours. So if there are other logs, a tentative death counts only if at about that
 * time its unit fails, it starts again, or another member misses a peer or changes its role. */
static gboolean
is_unnoticed (const ElectorCluster *cluster, guint victim, const ElectorFact *death)
{
  const ElectorFactKinds reactions = ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (SILENT)
                                     | ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (BLOCKED)
                                     | ELECTOR_FACT_BIT (NO_LEADER);
  ElectorTime window = NOTICE_TIME + 2 * cluster->product->defaults[ELECTOR_SETTING_TIMEOUT];
  gboolean has_witness = FALSE;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);
      ElectorFactKinds kinds = i == victim ? ELECTOR_FACT_BIT (START) : reactions;

      if (elector_member_find_first (member, kinds, death->time - REAP_TIME, death->time + window) != NULL)
        return FALSE;
      has_witness |= i != victim && elector_member_has_log (member);
    }
  return has_witness && !elector_fact_has (death, ELECTOR_FACT_IS_ENDING);
}

void
elector_cluster_drop_unnoticed_kills (ElectorCluster *self)
{
  for (guint i = 1; i <= self->members->len; i++)
    {
      GArray *facts = elector_cluster_get_member (self, i)->facts;

      for (guint j = facts->len; j-- > 0;)
        {
          const ElectorFact *fact = &g_array_index (facts, ElectorFact, j);

          if (fact->kind == ELECTOR_FACT_DIED && elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE)
              && is_unnoticed (self, i, fact))
            g_array_remove_index (facts, j);
        }
    }
}
