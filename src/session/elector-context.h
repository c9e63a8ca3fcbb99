/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a run belongs to: its document, draft, assignment, lesson and visit. A step of Undo holds a context and the
 * run's branches, so Undo restores both together.
 *
 * Several steps may share one context. Therefore only a new context or a fresh copy may be modified. The editor, the
 * lesson player and the window follow the simulation's context, and keep no history of their own. */

#pragma once

#include "run/elector-branches.h"
#include "session/file-watch.h"

#define ELECTOR_TYPE_CONTEXT (elector_context_get_type ())
G_DECLARE_FINAL_TYPE (ElectorContext, elector_context, ELECTOR, CONTEXT, GObject)

/* How one document is stored. All contexts of the document share this record, because Undo does not take back a save.
 * ElectorDocument maintains it. */
typedef struct
{
  GFile *file;               /* where Save writes, or NULL */
  ElectorSnapshot saved;     /* what was last read from that file or written to it */
  ElectorFileText file_text; /* the same as text */
  gboolean has_comments;     /* That text has comments, which Save would drop. */
  char *name;                /* of the scenario file or the restored run that the document began with, or NULL */
  char *recent_path;         /* of the document's copy for Open Recent, or NULL */
  GObject *fallback;         /* the ElectorDocument that keeps the run because that copy failed, or NULL */
  gboolean is_recovered;     /* It was restored or pasted, and so is unsaved work from the start. */
  gboolean was_shown;

  /* The headline sets these. */
  const char *point_text;  /* interned: the sentence for which the caption keeps room, or NULL */
  const char *instruction; /* interned, or NULL; see elector_simulation_get_instruction() */
  ElectorProperty aim;     /* whose violation carries the instruction out */
  gboolean is_instruction_closed;

  /* The editor sets these when it first sees the document. */
  gboolean is_program_checked;
  const ElectorProtocol *own_program; /* the program that the run came with, if no draft may replace it; or NULL */
} ElectorDocumentState;

typedef enum
{
  ELECTOR_VISIT_PLAIN,
  ELECTOR_VISIT_FIGURE,  /* an example of a figure that Setup has measured for the user's run */
  ELECTOR_VISIT_FAILURE, /* a run in which the user's code fails */
  ELECTOR_VISIT_TRIAL,   /* a run of a program without one of its lines, or of a comparison with the original */
  ELECTOR_VISIT_LESSON,
} ElectorVisitKind;

/* A run that Elector shows while the user's run waits. It is reference-counted. */
typedef struct
{
  /* The caller of elector_simulation_visit() sets these. */
  ElectorVisitKind kind;
  char *title;      /* NULL: the scenario's title names the visit */
  const char *page; /* interned: the page that Back returns to; NULL for the page that shows the run */
  gpointer subject; /* what a view needs to show the visit again, or NULL */
  GDestroyNotify free_subject;

  /* The user's run. Its context never has a visit. */
  ElectorSnapshot run;
  ElectorContext *context;
  gboolean was_playing;
  gboolean shares_code; /* The visit is a failure of the program that the user's run has. */
} ElectorVisit;

/* The parts of a scenario that another algorithm inherits, if the user has set them. */
typedef enum
{
  ELECTOR_CHOSEN_NODES = 1 << 0, /* their number, ids and sites */
  ELECTOR_CHOSEN_DELAY = 1 << 1,
  ELECTOR_CHOSEN_LOSS = 1 << 2,
  ELECTOR_CHOSEN_DUPLICATE = 1 << 3,
  ELECTOR_CHOSEN_PACKET_LOSS = 1 << 4,
  ELECTOR_CHOSEN_ALL = (1 << 5) - 1,
} ElectorChosen;

/* How much of the stage is reserved for the nodes' logs. */
typedef enum
{
  ELECTOR_LOG_ROOM_UNDECIDED,
  ELECTOR_LOG_ROOM_SHORT,
  ELECTOR_LOG_ROOM_LONG,
} ElectorLogRoom;

/* All pointers are owned, and all but document may be NULL. */
struct _ElectorContext
{
  GObject parent_instance;

  ElectorDocumentState *document; /* of the user's run, also during a visit */
  ElectorVisit *visit;
  gboolean has_settings; /* The user has changed a setting of this run. */
  ElectorChosen chosen;
  ElectorLogRoom log_room; /* The stage decides this when it first shows the run. */

  GObject *draft;        /* the ElectorDraft that the user has opened or begun for this run */
  gboolean awaits_draft; /* The draft was opened and has not run yet, so the default algorithm stands in. */

  GObject *solution;      /* the ElectorDraft of the assignment, which is open only while the editor shows this draft */
  guint32 solution_rules; /* the ELECTOR_SCRIPT_RULE bits that the assignment demands */

  GObject *lesson; /* a copy of the ElectorLessonPlayer, with its step */
};

/* Returns the context of a new document. */
ElectorContext *elector_context_new (void);
ElectorContext *elector_context_copy (const ElectorContext *other);

/* Returns the context of a visit, which it takes over. Only the document and the assignment are inherited. */
ElectorContext *elector_context_new_for_visit (ElectorVisit *visit);

/* Whether the two contexts belong to the same document, and to the same visit or to none. */
gboolean elector_context_is_same_run (const ElectorContext *self, const ElectorContext *other);
gboolean elector_context_is_visit (const ElectorContext *self, ElectorVisitKind kind);

/* title may be NULL. */
ElectorVisit *elector_visit_new (ElectorVisitKind kind, const char *title);
