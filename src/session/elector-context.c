/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-context.h"

G_DEFINE_FINAL_TYPE (ElectorContext, elector_context, G_TYPE_OBJECT)

static void
clear_document (gpointer data)
{
  ElectorDocumentState *self = data;

  g_clear_object (&self->file);
  elector_snapshot_clear (&self->saved);
  elector_file_text_clear (&self->file_text);
  g_clear_object (&self->fallback);
  g_free (self->name);
  g_free (self->recent_path);
}

static void
clear_visit (gpointer data)
{
  ElectorVisit *self = data;

  g_free (self->title);
  if (self->subject != NULL)
    self->free_subject (self->subject);
  elector_snapshot_clear (&self->run);
  g_clear_object (&self->context);
}

static void
elector_context_finalize (GObject *object)
{
  ElectorContext *self = ELECTOR_CONTEXT (object);

  g_rc_box_release_full (self->document, clear_document);
  if (self->visit != NULL)
    g_rc_box_release_full (self->visit, clear_visit);
  g_clear_object (&self->draft);
  g_clear_object (&self->solution);
  g_clear_object (&self->lesson);
  G_OBJECT_CLASS (elector_context_parent_class)->finalize (object);
}

static void
elector_context_class_init (ElectorContextClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_context_finalize;
}

static void
elector_context_init (ElectorContext *self)
{
}

ElectorContext *
elector_context_new (void)
{
  ElectorContext *self = g_object_new (ELECTOR_TYPE_CONTEXT, NULL);

  self->document = g_rc_box_new0 (ElectorDocumentState);
  return self;
}

static ElectorContext *
inherit (const ElectorContext *other, ElectorVisit *visit)
{
  ElectorContext *self = g_object_new (ELECTOR_TYPE_CONTEXT, NULL);

  self->document = g_rc_box_acquire (other->document);
  self->visit = visit;
  g_set_object (&self->solution, other->solution);
  self->solution_rules = other->solution_rules;
  return self;
}

ElectorContext *
elector_context_copy (const ElectorContext *other)
{
  ElectorContext *self = inherit (other, other->visit != NULL ? g_rc_box_acquire (other->visit) : NULL);

  self->has_settings = other->has_settings;
  self->chosen = other->chosen;
  self->log_room = other->log_room;
  g_set_object (&self->draft, other->draft);
  self->awaits_draft = other->awaits_draft;
  g_set_object (&self->lesson, other->lesson);
  return self;
}

ElectorContext *
elector_context_new_for_visit (ElectorVisit *visit)
{
  return inherit (visit->context, visit);
}

gboolean
elector_context_is_same_run (const ElectorContext *self, const ElectorContext *other)
{
  return self->document == other->document && self->visit == other->visit;
}

gboolean
elector_context_is_visit (const ElectorContext *self, ElectorVisitKind kind)
{
  return self->visit != NULL && self->visit->kind == kind;
}

ElectorVisit *
elector_visit_new (ElectorVisitKind kind, const char *title)
{
  ElectorVisit *self = g_rc_box_new0 (ElectorVisit);

  self->kind = kind;
  self->title = g_strdup (title);
  return self;
}
