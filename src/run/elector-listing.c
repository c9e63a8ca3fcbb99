/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/elector-listing.h"

#include "core/node-ids.h"
#include "core/node-text.h"
#include "protocols/registry.h"
#include "run/elector-listings.h"
#include "run/source-notes.h"
#include "script/script.h"

#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#define RESOURCE_FOLDER "/org/elector/Elector/listings/"
#define LABEL_MARK "#: "
#define ADDED_MARK "#+"
#define DROPPED_MARK " -"
#define STEP_MARK "STEP ("
#define SEND_MARK "self.send("
#define TELL_MARK "self.tell(" /* KRaft's wrapper of send() */
#define TEMPLATE_NAME "template.py"

typedef struct
{
  char *label; /* owned, or NULL */
  int step;    /* the step that this line stands for, or -1 */
  gboolean ends_function;
  gboolean leads_on; /* in C: a condition, which leads to the step that follows */
  gboolean is_loop;
  gboolean sends;
  gsize indentation;
  int rule;          /* the rule switch that has changed this line, or -1 */
  ElectorListingChange change;
} Line;

struct _ElectorListing
{
  GObject parent_instance;

  const ElectorProtocol *protocol;
  ElectorListingLanguage language;
  guint32 rules;   /* the switches that are on */
  char *name;      /* "bully_algorithm.py" */
  GKeyFile *notes; /* by label */
  GString *text;   /* as shown, without labels */
  GArray *lines;   /* what is known of each */
  int *step_lines; /* the line of each step, or -1 */
  GArray *source;  /* the lines of a user's Python program, as ElectorPythonLine; otherwise NULL */
};

G_DEFINE_FINAL_TYPE (ElectorListing, elector_listing, G_TYPE_OBJECT)

static void
clear_line (gpointer data)
{
  g_clear_pointer (&((Line *) data)->label, g_free);
}

static void
elector_listing_finalize (GObject *object)
{
  ElectorListing *self = ELECTOR_LISTING (object);

  g_free (self->name);
  g_clear_pointer (&self->notes, g_key_file_unref);
  g_string_free (g_steal_pointer (&self->text), TRUE);
  g_clear_pointer (&self->lines, g_array_unref);
  g_clear_pointer (&self->step_lines, g_free);
  g_clear_pointer (&self->source, g_array_unref);
  G_OBJECT_CLASS (elector_listing_parent_class)->finalize (object);
}

static void
elector_listing_class_init (ElectorListingClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_listing_finalize;
}

static void
elector_listing_init (ElectorListing *self)
{
  self->text = g_string_new (NULL);
  self->lines = g_array_new (FALSE, TRUE, sizeof (Line));
  g_array_set_clear_func (self->lines, clear_line);
}

/* "STEP (ASK_HIGHER, …" names the step "ask-higher". */
static char *
find_step_label (const char *text)
{
  const char *mark = strstr (text, STEP_MARK);
  char *label;

  if (mark == NULL || g_str_has_prefix (text, "#define"))
    return NULL;
  mark += strlen (STEP_MARK);
  label = g_ascii_strdown (mark, (gssize) strcspn (mark, ",)"));
  return g_strdelimit (label, "_", '-');
}

/* The first of the rules in a list that is on, or -1. */
static int
find_rule (ElectorListing *self, const char *ids, const char *separator)
{
  g_auto (GStrv) names = g_strsplit (ids, separator, -1);

  for (guint i = 0; names[i] != NULL; i++)
    {
      int rule = elector_protocol_find_rule (self->protocol, names[i]);

      if (rule >= 0 && (self->rules >> rule & 1) != 0)
        return rule;
    }
  return -1;
}

/* The last of the rules in "rule&other" if all of them are on, or -1. */
static int
find_all_rules (ElectorListing *self, const char *ids)
{
  g_auto (GStrv) names = g_strsplit (ids, "&", -1);
  int rule = -1;

  for (guint i = 0; names[i] != NULL && (i == 0 || rule >= 0); i++)
    rule = find_rule (self, names[i], "|");
  return rule;
}

/* "    #+rule|other code" is the line "    code" if one of these switches is on; "#+rule&other" needs both. Returns
 * whether the line is there. */
static gboolean
take_added (ElectorListing *self, char *text, Line *line)
{
  char *mark = text + strspn (text, " ");
  g_autofree char *ids = NULL;
  gsize length;

  if (self->language == ELECTOR_LISTING_C || !g_str_has_prefix (mark, ADDED_MARK))
    return TRUE;
  length = strcspn (mark, " ");
  ids = g_strndup (mark + strlen (ADDED_MARK), length - strlen (ADDED_MARK));
  line->rule = find_all_rules (self, ids);
  line->change = ELECTOR_LISTING_ADDED;
  length += mark[length] == ' ';
  memmove (mark, mark + length, strlen (mark + length) + 1);
  return line->rule >= 0;
}

/* Reads the label of a line, and cuts it off if it is not to be shown. Behind the label are the switches that take the
 * line away: "#: label -rule -other". Returns the one that does so, or -1. */
static int
take_label (ElectorListing *self, char *text, Line *line)
{
  char *mark, *rules;
  int rule = -1;

  if (self->language == ELECTOR_LISTING_C)
    {
      line->label = find_step_label (text);
      return -1;
    }
  mark = strstr (text, LABEL_MARK);
  if (mark == NULL)
    return -1;
  rules = strstr (mark, DROPPED_MARK);
  if (rules != NULL)
    {
      rule = find_rule (self, rules + strlen (DROPPED_MARK), DROPPED_MARK);
      *rules = '\0';
    }
  *mark = '\0';
  g_strchomp (text);
  line->label = g_strdup (mark + strlen (LABEL_MARK));
  return rule;
}

static gboolean
leads_on (const char *text)
{
  static const char *const beginnings[] = { "if ", "else", "case ", "switch ", "for ", "{" };

  while (g_ascii_isspace (*text))
    text++;
  for (gsize i = 0; i < G_N_ELEMENTS (beginnings); i++)
    if (g_str_has_prefix (text, beginnings[i]))
      return TRUE;
  return FALSE;
}

/* text is one line of the file; *removed is the switch that took away the lines before it, or -1. */
static void
add_line (ElectorListing *self, char *text, gboolean follows_empty, int *removed)
{
  Line line = { .step = -1, .ends_function = text[0] == '}', .leads_on = leads_on (text), .rule = -1 };
  int rule;

  if (!take_added (self, text, &line))
    return;
  rule = take_label (self, text, &line);
  if (rule >= 0)
    {
      *removed = rule;
      clear_line (&line);
      return;
    }
  /* Where whole functions are missing, one empty line is enough. Two that stand together in the file are kept. */
  if (self->language == ELECTOR_LISTING_PYTHON && *text == '\0' && !follows_empty
      && (self->text->len == 0 || g_str_has_suffix (self->text->str, "\n\n")))
    return;
  if (line.rule < 0 && *removed >= 0 && *text != '\0')
    {
      line.rule = *removed;
      line.change = ELECTOR_LISTING_AFTER_REMOVED;
    }
  if (*text != '\0')
    *removed = -1;
  line.indentation = strspn (text, " ");
  line.is_loop = g_str_has_prefix (text + line.indentation, "for ");
  line.sends = strstr (text, SEND_MARK) != NULL || strstr (text, TELL_MARK) != NULL;
  if (line.label != NULL)
    line.step = elector_protocol_find_step (self->protocol, line.label);
  /* The lines of one statement share a label. The first of them stands for the step. */
  if (line.step >= 0 && self->language == ELECTOR_LISTING_PYTHON && self->step_lines[line.step] >= 0)
    line.step = -1;
  if (line.step >= 0)
    self->step_lines[line.step] = (int) self->lines->len;
  g_array_append_val (self->lines, line);
  g_string_append (self->text, text);
  g_string_append_c (self->text, '\n');
}

static GBytes *
load (const char *name)
{
  g_autofree char *path = g_strconcat (RESOURCE_FOLDER, name, NULL);

  return g_resource_lookup_data (elector_listings_get_resource (), path, G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
}

/* What the lines are good for stands beside the Python listing, in a file of the same name. */
static void
load_notes (ElectorListing *self, const char *listing)
{
  g_autofree char *stem = g_strndup (listing, strcspn (listing, ".")), *name = g_strconcat (stem, ".notes", NULL);
  g_autoptr (GBytes) bytes = load (name);

  self->notes = g_key_file_new ();
  if (bytes != NULL)
    g_key_file_load_from_bytes (self->notes, bytes, G_KEY_FILE_NONE, NULL);
}

static ElectorListing *
create (const ElectorProtocol *protocol, ElectorListingLanguage language, guint32 rules)
{
  ElectorListing *self = g_object_new (ELECTOR_TYPE_LISTING, NULL);

  self->protocol = protocol;
  self->language = language;
  self->rules = rules;
  for (guint i = 0; i < protocol->n_rules; i++)
    if ((rules >> i & 1) != 0)
      self->rules |= protocol->rules[i].implies;
  self->step_lines = g_new (int, protocol->n_steps);
  for (guint i = 0; i < protocol->n_steps; i++)
    self->step_lines[i] = -1;
  return self;
}

/* Reads a listing from text, for a protocol that knows its labels. rules: bit i stands for the protocol's switch i. */
ElectorListing *
elector_listing_new_from_text (const ElectorProtocol *protocol, ElectorListingLanguage language, guint32 rules,
                               const char *text)
{
  ElectorListing *self = create (protocol, language, rules);
  g_autofree char *body = g_strchomp (g_strdup (text));
  g_auto (GStrv) lines = g_strsplit (body, "\n", -1);
  int removed = -1;

  self->name = language == ELECTOR_LISTING_PYTHON && protocol->listing != NULL ? g_strdup (protocol->listing)
                                                                               : g_strconcat (protocol->id, ".c", NULL);
  load_notes (self, protocol->listing != NULL ? protocol->listing : "");
  for (guint i = 0; lines[i] != NULL; i++)
    add_line (self, lines[i], i > 0 && lines[i - 1][0] == '\0', &removed);
  g_string_truncate (self->text, self->text->len - (self->text->len > 0));
  return self;
}

/* A listing for an algorithm without one: why each of its steps runs, a line for each. */
static char *
list_steps (const ElectorProtocol *protocol)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < protocol->n_steps; i++)
    g_string_append_printf (text, "%s  " LABEL_MARK "%s\n", _(protocol->steps[i].reason), protocol->steps[i].label);
  return g_string_free (text, FALSE);
}

/* A user's program is shown exactly as it is: marks mean nothing in it. Step i is line i, from 1; a step has
 * an explanation if its line can run. */
static ElectorListing *
create_from_source (const ElectorProtocol *protocol)
{
  ElectorListing *self = create (protocol, ELECTOR_LISTING_PYTHON, 0);

  self->name = g_strdup (elector_script_get_file_name (protocol->script));
  self->source = elector_python_lines_split (protocol->source);
  load_notes (self, elector_script_is_shipped (protocol->script) ? self->name : "");
  g_string_assign (self->text, protocol->source);
  for (guint i = 0; i < self->source->len; i++)
    {
      Line line = { .step = -1, .rule = -1 };

      if (i + 1 < protocol->n_steps)
        {
          self->step_lines[i + 1] = (int) i;
          line.step = protocol->steps[i + 1].explanation != NULL ? (int) i + 1 : -1;
        }
      g_array_append_val (self->lines, line);
    }
  return self;
}

/* A program behind a pipe has no source to show, and none of its steps has a line. */
static ElectorListing *
create_for_command (const ElectorProtocol *protocol)
{
  ElectorListing *self = create (protocol, ELECTOR_LISTING_PYTHON, 0);
  Line line = { .step = -1, .rule = -1 };

  self->name = g_strdup (protocol->name);
  load_notes (self, "");
  g_string_printf (self->text, "# %s", _("An external program: no source to show."));
  g_array_append_val (self->lines, line);
  return self;
}

/* The listing of a protocol as it reads with these rule switches on. A file that is not built in is replaced by a list
 * of the steps. A script has one listing, whatever the language. */
ElectorListing *
elector_listing_new (const ElectorProtocol *protocol, ElectorListingLanguage language, guint32 rules)
{
  g_autofree char *source = g_strconcat (protocol->id, ".c", NULL), *steps = NULL;
  const char *name = language == ELECTOR_LISTING_PYTHON ? protocol->listing : source;
  g_autoptr (GBytes) bytes = name != NULL ? load (name) : NULL;

  if (protocol->source != NULL)
    return create_from_source (protocol);
  if (protocol->script != NULL)
    return create_for_command (protocol);
  if (bytes != NULL)
    return elector_listing_new_from_text (protocol, language, rules, g_bytes_get_data (bytes, NULL));
  steps = list_steps (protocol);
  return elector_listing_new_from_text (protocol, ELECTOR_LISTING_PYTHON, rules, steps);
}

/* The program that a new algorithm starts from. */
const char *
elector_listing_get_template (void)
{
  g_autoptr (GBytes) bytes = load (TEMPLATE_NAME);

  /* An uncompressed resource is static data, which outlives the GBytes. */
  return g_bytes_get_data (bytes, NULL);
}

const char *
elector_listing_get_lock_template (gboolean has_sessions)
{
  g_autoptr (GBytes) bytes = load (has_sessions ? "session_lock.py" : "ttl_lock.py");

  return g_bytes_get_data (bytes, NULL);
}

const char *
elector_listing_get_name (ElectorListing *self)
{
  return self->name;
}

const char *
elector_listing_get_text (ElectorListing *self)
{
  return self->text->str;
}

guint
elector_listing_get_n_lines (ElectorListing *self)
{
  return self->lines->len;
}

const char *
elector_listing_get_label (ElectorListing *self, guint line)
{
  return line < self->lines->len ? g_array_index (self->lines, Line, line).label : NULL;
}

GKeyFile *
elector_listing_get_notes (ElectorListing *self)
{
  return self->notes;
}

char *
elector_listing_dup_key (ElectorListing *self, guint line)
{
  if (self->source != NULL)
    return g_strdup_printf ("line-%u", line + 1);
  return g_strdup (elector_listing_get_label (self, line));
}

gboolean
elector_listing_has_option (ElectorListing *self, const char *ids)
{
  return find_rule (self, ids, "|") >= 0;
}

/* The first step from a line on, forward or back, in the function that the line belongs to; or -1. */
static int
find_step (ElectorListing *self, guint from, gboolean forward)
{
  const Line *lines = (const Line *) (gpointer) self->lines->data;

  for (int i = (int) from; i >= 0 && i < (int) self->lines->len; i += forward ? 1 : -1)
    {
      if (lines[i].ends_function && (forward || i != (int) from))
        return -1;
      if (lines[i].step >= 0)
        return lines[i].step;
    }
  return -1;
}

/* In C, what follows a step belongs to it, up to the end of the function. A condition belongs to the step that it
 * leads to, and so does what comes before the first step of a function. */
static int
find_step_around (ElectorListing *self, guint line)
{
  gboolean leads = g_array_index (self->lines, Line, line).leads_on;
  int first = find_step (self, line, leads);

  return first >= 0 ? first : find_step (self, line, !leads);
}

int
elector_listing_get_step (ElectorListing *self, guint line)
{
  if (line >= self->lines->len)
    return -1;
  return self->language == ELECTOR_LISTING_C ? find_step_around (self, line) : g_array_index (self->lines, Line,
                                                                                              line).step;
}

static char *
explain_label (ElectorListing *self, guint line)
{
  int number = elector_listing_get_step (self, line);
  const ElectorStep *step = number >= 0 ? &self->protocol->steps[number] : NULL;
  const char *label = step != NULL ? step->label : elector_listing_get_label (self, line);
  g_autofree char *note = label != NULL ? g_key_file_get_string (self->notes, "notes", label, NULL) : NULL;

  if (step != NULL && step->explanation != NULL)
    return g_strdup (_(step->explanation));
  if (note != NULL)
    return g_strdup (_(note));
  if (self->language == ELECTOR_LISTING_C)
    return g_strdup (_("This line only connects the steps: it calls them, or keeps the node’s state. The lines that "
                       "begin with STEP are the algorithm’s."));
  return g_strdup (_("An empty line."));
}

/* Returns the note of a line that is unchanged from the listing that the program is BASED_ON, or NULL. The program may
 * have been copied from any variant, so the plain listing is searched first, and then that of each rule switch. */
static char *
find_listing_note (ElectorListing *self, const ElectorProtocol *base, guint line)
{
  if (base == NULL || base->script != NULL || base->listing == NULL)
    return NULL;
  for (guint i = 0; i <= base->n_rules; i++)
    {
      g_autoptr (ElectorListing) variant = elector_listing_new (base, ELECTOR_LISTING_PYTHON, i > 0 ? 1u << (i - 1) : 0);
      g_autoptr (GArray) originals = elector_python_lines_split (variant->text->str);
      int original = elector_source_notes_find_original (self->source, line, originals);

      if (original >= 0)
        return explain_label (variant, (guint) original);
    }
  return NULL;
}

/* Returns the comment that explains a line's statement, or NULL. It is the reason of a step that is not quiet. */
static const char *
get_comment (ElectorListing *self, guint line)
{
  guint step = g_array_index (self->source, ElectorPythonLine, line).statement + 1;

  return step < self->protocol->n_steps && !self->protocol->steps[step].quiet ? self->protocol->steps[step].reason : NULL;
}

/* Like find_listing_note(), for a base that is shipped as a program, and for that program itself. Its labels are those
 * of its steps. A note says more than the shipped comment, but gives way to a comment of the user's. */
static char *
find_program_note (ElectorListing *self, const ElectorProtocol *base, guint line)
{
  g_autoptr (ElectorListing) shipped = self->protocol == base ? g_object_ref (self) : create_from_source (base);
  guint subject = elector_source_notes_find_subject (self->source, line);
  int original = elector_source_notes_find_original (self->source, subject, shipped->source);
  g_autofree char *label = elector_listing_dup_key (shipped, (guint) original), *note = NULL;
  const char *comment = get_comment (self, subject);

  if (original < 0 || (comment != NULL && g_strcmp0 (comment, get_comment (shipped, (guint) original)) != 0))
    return NULL;
  note = g_key_file_get_string (shipped->notes, "notes", label, NULL);
  return note != NULL ? g_strdup (_(note)) : NULL;
}

/* Returns what the program's author or the base's listing says about a line, or NULL. */
static char *
find_source_note (ElectorListing *self, guint line)
{
  g_autofree char *based_on = elector_source_notes_dup_based_on (self->source);
  const ElectorProtocol *base = based_on != NULL ? elector_registry_find_protocol (based_on) : NULL;
  char *note;

  note = base != NULL && base->source != NULL ? find_program_note (self, base, line) : NULL;
  if (note == NULL)
    note = g_strdup (get_comment (self, line));
  return note != NULL ? note : find_listing_note (self, base, line);
}

static char *
explain_source (ElectorListing *self, guint line)
{
  char *note = line < self->source->len ? find_source_note (self, line) : g_strdup (_("An empty line."));

  return note != NULL ? note : g_strdup (elector_source_notes_describe (self->source, line));
}

/* What a line does and what it is good for, translated. Never NULL; free with g_free(). It is plain text, and may be a
 * user's comment. */
char *
elector_listing_explain (ElectorListing *self, guint line)
{
  if (self->source != NULL)
    return explain_source (self, line);
  if (self->protocol->script != NULL)
    return g_strdup (_("This algorithm is a separate program. Elector sees its messages and timers, but not its code."));
  return explain_label (self, line);
}

/* Returns why a node ran a step, as a translated sentence. config gives the nodes their ids. */
static char *
give_reason (const ElectorConfig *config, const ElectorRecord *step)
{
  g_autofree char *reason = elector_config_format_reason (config, step);

  /* Translators: a node's number, and what it does and why: "Node 3 starts an election." */
  return g_strdup_printf (_("Node %u %s."), elector_config_get_id (config, step->node), reason);
}

/* Appends as many sentences of a step's note as fit into length bytes. A sentence that only restates the step's reason
 * is left out. */
static char *
append_note (ElectorListing *self, GString *text, const ElectorRecord *step, gsize length)
{
  int line = elector_listing_find_record (self, step);
  g_autofree char *explanation = line >= 0 ? elector_listing_explain (self, (guint) line) : g_strdup ("");
  int restated = 0, number = 0;

  if (self->protocol->script == NULL && line >= 0)
    restated = g_key_file_get_integer (self->notes, "restated", self->protocol->steps[step->code].label, NULL);
  for (const char *from = explanation, *end; *from != '\0'; from = end)
    {
      end = strstr (from, ". ");
      end = end != NULL ? end + 2 : from + strlen (from);
      if (++number == restated)
        continue;
      if (text->len > 0 && text->len + (gsize) (end - from) > length)
        break;
      g_string_append (text, text->len > 0 ? " " : "");
      g_string_append_len (text, from, end - from - (end[-1] == ' '));
    }
  return g_string_free (text, FALSE);
}

/* Returns the reason of a step, and as many sentences of its note as fit into length bytes; translated. */
char *
elector_listing_narrate (ElectorListing *self, const ElectorConfig *config, const ElectorRecord *step, gsize length)
{
  gboolean has_reason = self->source == NULL || elector_listing_find_record (self, step) < 0;
  g_autofree char *reason = has_reason ? give_reason (config, step) : NULL;

  return append_note (self, g_string_new (reason), step, length);
}

/* How a rule switch has changed a line. rule is then the switch's number, otherwise -1; it may be NULL. */
ElectorListingChange
elector_listing_get_change (ElectorListing *self, guint line, int *rule)
{
  const Line *data = line < self->lines->len ? &g_array_index (self->lines, Line, line) : NULL;

  if (rule != NULL)
    *rule = data != NULL ? data->rule : -1;
  return data != NULL ? data->change : ELECTOR_LISTING_UNCHANGED;
}

/* Which switch has changed a line, in a sentence; NULL if none has. Free with g_free(). */
char *
elector_listing_explain_change (ElectorListing *self, guint line)
{
  int rule;
  ElectorListingChange change = elector_listing_get_change (self, line, &rule);

  if (change == ELECTOR_LISTING_UNCHANGED)
    return NULL;
  /* Translators: the name of a rule switch */
  return g_strdup_printf (change == ELECTOR_LISTING_ADDED
                            ? _("This line is here because the option “%s” is on.")
                            : _("Before this line something is left out because the option “%s” is on."),
                          self->protocol->rules[rule].id);
}

/* If line begins a loop that sends messages, returns the line that sends them; otherwise line itself. */
guint
elector_listing_find_send (ElectorListing *self, guint line)
{
  const Line *lines = (const Line *) (gpointer) self->lines->data;

  if (line >= self->lines->len || !lines[line].is_loop)
    return line;
  for (guint i = line + 1; i < self->lines->len && lines[i].indentation > lines[line].indentation; i++)
    if (lines[i].sends)
      return i;
  return line;
}

/* Where a STEP record of this protocol shows: a line counted from 0, or -1. */
int
elector_listing_find_record (ElectorListing *self, const ElectorRecord *step)
{
  g_return_val_if_fail (step->kind == ELECTOR_RECORD_STEP && step->code < self->protocol->n_steps, -1);

  if (self->language == ELECTOR_LISTING_C)
    return (int) step->peer - 1;
  return self->step_lines[step->code];
}

char *
elector_listing_dup_line (ElectorListing *listing, int line)
{
  g_auto (GStrv) lines = g_strsplit (elector_listing_get_text (listing), "\n", line + 2);

  return g_strdup ((guint) line < g_strv_length (lines) ? g_strstrip (lines[line]) : "");
}

/* Quotes a line. "pass" says nothing by itself, so it comes with the condition above it. */
char *
elector_listing_quote_line (ElectorListing *listing, int line)
{
  g_autofree char *source = elector_listing_dup_line (listing, line);
  g_autofree char *above = line > 0 ? elector_listing_dup_line (listing, line - 1) : NULL;

  if (above != NULL && g_str_has_suffix (above, ":") && g_regex_match_simple ("^pass\\b", source, 0, 0))
    return g_strconcat (above, "\n    ", source, NULL);
  return g_steal_pointer (&source);
}

int
elector_listing_find_step (ElectorListing *self, int step)
{
  for (guint i = 0; step >= 0 && i < elector_listing_get_n_lines (self); i++)
    if (elector_listing_get_label (self, i) != NULL && elector_listing_get_step (self, i) == step)
      return (int) i;
  return -1;
}
