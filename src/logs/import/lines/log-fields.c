/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-fields.h"

/* Each list is in order of preference. */
static const char *const messages[] = {
  "line", "message", "@message", "log", "content", "msg", "textPayload", "_raw", "body", "LogMessage", NULL,
};
static const char *const times[] = {
  "tsNs", "__REALTIME_TIMESTAMP", "@timestamp", "timestamp", "time", "ts", "date", "_time", "TimeGenerated", NULL,
};
static const char *const origins[] = {
  "pod",           "pod_name",  "podName",    "pod.name", "k8s_pod_name", "container_name", "container.name",
  "logStreamName", "logStream", "@logStream", "instance", "host",         "hostname",       "_HOSTNAME",
  "host.name",     "node_name", "container",  "filename", NULL,
};
/* Objects in which collectors keep their metadata. */
static const char *const groups[] = { "kubernetes", "labels", "fields", "stream", "resource", "host", "pod", NULL };

static int
rank (ElectorSpan name, const char *const *names)
{
  static const char *const prefixes[] = { "_source.", "resource.", "labels.", "kubernetes." };

  for (gsize i = 0; i < G_N_ELEMENTS (prefixes); i++)
    elector_span_skip (&name, prefixes[i]);

  int index = elector_span_lookup (name, names);

  return index < 0 ? 0 : G_MAXINT - index;
}

/* The rank functions return 0 for another field, and otherwise a higher number for a better one. */
int
elector_log_field_rank_message (ElectorSpan name)
{
  return rank (name, messages);
}

int
elector_log_field_rank_time (ElectorSpan name)
{
  return rank (name, times);
}

int
elector_log_field_rank_origin (ElectorSpan name)
{
  return rank (name, origins);
}

static void
find_origin (const ElectorJsonToken *object, const ElectorJsonToken **best, int *best_rank)
{
  ELECTOR_JSON_FOREACH (member, object)
  {
    if (member->type == ELECTOR_JSON_TOKEN_OBJECT && elector_span_lookup (member->key, groups) >= 0)
      find_origin (member, best, best_rank);
    if (member->type != ELECTOR_JSON_TOKEN_STRING || elector_span_is_empty (member->text))
      continue;

    /* The Elastic Common Schema writes {"pod": {"name": …}}. */
    int member_rank = rank (elector_span_is (member->key, "name") ? object->key : member->key, origins);

    if (member_rank > *best_rank)
      {
        *best = member;
        *best_rank = member_rank;
      }
  }
}

/* Returns the string in a collector's object that best names the pod, container or host, or NULL. */
const ElectorJsonToken *
elector_log_field_find_origin (const ElectorJsonToken *object)
{
  const ElectorJsonToken *best = NULL;
  int best_rank = 0;

  find_origin (object, &best, &best_rank);
  return best;
}
