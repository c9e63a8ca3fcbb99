/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/host-ties.h"

#include "logs/import/host-lines.h"
#include "logs/import/other-lines.h"

#include <string.h>

/* For so long a process may still log: after its end is reported, while it dumps its stacks, and while it stops. */
#define LAST_WORDS (100 * ELECTOR_MSEC)
#define ABORT_TIME (5 * ELECTOR_SEC)
#define STOP_TIME (300 * ELECTOR_SEC)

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
  GArray *other_lines; /* of the member, as signs of life */
  GHashTable *units;   /* the names of the units that are known to be the member's */
  const char *program; /* that writes its log at present, or NULL */
  guint pid;           /* likewise, or 0 */
} Ties;

static const ElectorHostLine *
get_line (const Ties *self, const ElectorFact *fact)
{
  return elector_fact_has (fact, ELECTOR_FACT_IS_HOST)
             ? &g_array_index (self->host_lines, ElectorHostLine, fact->duration)
             : NULL;
}

static void
note_writer (Ties *self, const ElectorHostLine *line)
{
  self->program = line->name != NULL ? line->name : self->program;
  self->pid = line->name != NULL || line->pid >= FIRST_HOST_PID ? line->pid : 0;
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

/* A unit is the member's if systemd names the member's process in it, or if it has the program's name and starts
 * together with a new process of the member. */
static void
learn_units (Ties *self)
{
  const ElectorFact *started = NULL;

  for (guint i = 0; i < self->member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self->member, i);
      const ElectorHostLine *line = get_line (self, fact);

      if (line == NULL)
        continue;
      if (line->event == ELECTOR_HOST_WRITER)
        note_writer (self, line);
      if (line->event == ELECTOR_HOST_PROCESS && line->pid == self->pid)
        g_hash_table_add (self->units, (gpointer) line->name);
      else if (line->event == ELECTOR_HOST_STARTED && line->is_unit)
        started = fact;
      else if (line->event == ELECTOR_HOST_WRITER && started != NULL && fact->time - started->time <= QUICK_START
               && names_program (self, get_line (self, started)->name))
        g_hash_table_add (self->units, (gpointer) get_line (self, started)->name);
    }
}

/* The process that writes the first known line also wrote the earlier ones, unless that line is its start. */
static void
find_first_writer (Ties *self)
{
  const ElectorFact *first = NULL;

  self->program = NULL;
  self->pid = 0;
  for (guint i = 0; i < self->member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self->member, i);
      const ElectorHostLine *line = get_line (self, fact);

      if (first != NULL && fact->time > first->time + QUICK_START)
        break;
      if (first == NULL && line != NULL && line->event == ELECTOR_HOST_WRITER)
        note_writer (self, get_line (self, first = fact));
      else if (first != NULL && fact->kind == ELECTOR_FACT_START)
        self->pid = 0;
    }
}

static gboolean
has_name_of_member (const Ties *self, const ElectorHostLine *line)
{
  return g_hash_table_contains (self->units, line->name)
         || (names_program (self, line->name) && names_instance (self, line->name));
}

/* --- Signs of life --- */

static gboolean
is_new_start (const Ties *self, const ElectorFact *fact)
{
  const ElectorHostLine *line = get_line (self, fact);

  if (line == NULL)
    return fact->kind == ELECTOR_FACT_START;
  if (line->event == ELECTOR_HOST_WRITER)
    return line->pid != 0 && self->pid != 0 && line->pid != self->pid;
  return line->event == ELECTOR_HOST_STARTED && has_name_of_member (self, line);
}

/* A companion, such as the database of Patroni, outlives the member's process. */
static gboolean
is_own_activity (const Ties *self, const ElectorFact *fact)
{
  const GPtrArray *patterns = self->cluster->system->patterns;

  return elector_fact_is (fact, ELECTOR_FACTS_ACTIVITY & ~ELECTOR_FACT_BIT (ERROR)) && elector_fact_is_timed (fact)
         && !(fact->pattern != 0 && ((const ElectorPattern *) patterns->pdata[fact->pattern - 1])->is_companion);
}

/* Whether the member's process logs later than a time, before any new start after the fact at index. */
static gboolean
logs_on (const Ties *self, guint index, gint64 time, ElectorTime start_up)
{
  gint64 start = G_MAXINT64;

  for (guint i = index + 1; i < self->member->facts->len && start == G_MAXINT64; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self->member, i);

      if (is_new_start (self, fact))
        start = fact->time;
      else if (fact->time > time && is_own_activity (self, fact))
        return TRUE;
    }
  for (guint i = elector_facts_seek (self->other_lines, time + 1); i < self->other_lines->len; i++)
    {
      const ElectorFact *line = &g_array_index (self->other_lines, ElectorFact, i);

      if (elector_fact_is_timed (line) && !elector_fact_has (line, ELECTOR_FACT_IS_FOREIGN))
        return line->time < start - start_up;
    }
  return FALSE;
}

static gboolean
is_about_member (const Ties *self, guint index)
{
  const ElectorFact *fact = elector_member_get_fact (self->member, index);
  const ElectorHostLine *line = get_line (self, fact);
  ElectorTime grace = line->event == ELECTOR_HOST_STOPPING      ? STOP_TIME
                      : line->event == ELECTOR_HOST_STOP_FAILED ? STOP_TIME
                      : line->event == ELECTOR_HOST_WATCHDOG    ? ABORT_TIME
                                                                : LAST_WORDS;

  if (line->pid != 0 && self->pid != 0)
    return line->pid == self->pid;
  if (!has_name_of_member (self, line))
    return FALSE;

  /* A filter may have removed the line about the new start. */
  if (line->is_unit && self->member->is_filtered)
    return TRUE;
  return !logs_on (self, index, elector_fact_get_latest (fact) + grace, line->is_unit ? START_UP_TIME : QUICK_START);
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
  fact.flags = fact.duration = 0;
  if (kind != ELECTOR_FACT_DIED)
    fact.reason = fact.error = 0;
  g_array_append_val (self->facts, fact);
  self->is_stopping |= kind == ELECTOR_FACT_SIGNAL;
  self->end = kind == ELECTOR_FACT_SIGNAL || self->end != 0 ? self->end : self->facts->len;
  return &g_array_index (self->facts, ElectorFact, self->facts->len - 1);
}

/* A later line about the same end counts only if it says more about a death: that memory ran out, or that it was the
 * watchdog's doing. */
static void
state (End *self, const ElectorFact *fact, const ElectorHostLine *line)
{
  ElectorFact *end = self->end != 0 ? &g_array_index (self->facts, ElectorFact, self->end - 1) : NULL;
  gboolean is_crash = end != NULL && end->kind == ELECTOR_FACT_DIED && !elector_fact_has (end, ELECTOR_FACT_IS_HUNG);

  if (is_crash && line->event == ELECTOR_HOST_WATCHDOG)
    end->flags |= ELECTOR_FACT_IS_HUNG;
  else if (is_crash && line->event == ELECTOR_HOST_DIED && fact->error > end->error)
    add (self, *fact, ELECTOR_FACT_DIED);
  else if (end != NULL)
    return;
  else if (self->is_stopping && line->event != ELECTOR_HOST_STOPPING)
    add (self, *fact, ELECTOR_FACT_STOP);
  else if (line->event == ELECTOR_HOST_DIED)
    add (self, *fact, ELECTOR_FACT_DIED);
  else if (line->event == ELECTOR_HOST_WATCHDOG)
    {
      end = add (self, *fact, ELECTOR_FACT_DIED);
      end->flags = ELECTOR_FACT_IS_HUNG;
      end->duration = line->limit;
    }
  else if (line->event != ELECTOR_HOST_DEACTIVATED && !self->is_stopping)
    add (self, *fact, ELECTOR_FACT_SIGNAL);
  if (line->event == ELECTOR_HOST_TERMINATED && self->end == 0)
    add (self, *fact, ELECTOR_FACT_STOP);
}

void
elector_member_tie_host_lines (ElectorMember *self, const ElectorCluster *cluster, const char *origin,
                               const ElectorLogContents *contents)
{
  g_autoptr (GHashTable) units = g_hash_table_new (NULL, NULL);
  g_autoptr (GArray) other_lines = g_array_new (FALSE, FALSE, sizeof (ElectorFact));
  Ties ties = { cluster, self, origin, contents->host_lines, other_lines, units };
  End end = { g_array_sized_new (FALSE, FALSE, sizeof (ElectorFact), self->facts->len) };

  /* The other lines of a log with a companion may be the companion's. */
  if (!self->has_companion)
    elector_other_lines_collect (contents, self, other_lines);
  learn_units (&ties);
  find_first_writer (&ties);
  for (guint i = 0; i < self->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self, i);
      const ElectorHostLine *line = get_line (&ties, fact);

      if (is_new_start (&ties, fact)
          || (end.end != 0 && line == NULL && is_own_activity (&ties, fact)
              && fact->time > g_array_index (end.facts, ElectorFact, end.end - 1).time + ABORT_TIME))
        end = (End) { end.facts };
      if (line == NULL)
        g_array_append_vals (end.facts, fact, 1);
      else if (line->event == ELECTOR_HOST_WRITER)
        note_writer (&ties, line);
      else if (line->event >= ELECTOR_HOST_STOPPING && is_about_member (&ties, i))
        state (&end, fact, line);
    }
  g_array_unref (self->facts);
  self->facts = end.facts;
}
