/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The spellings of --members: each gives the members that were meant, or an error. */

#include "experiments/deployment/deployment.h"

#include "size.h"

#define MAX_ROLES 4
#define MAX_SITES 3

#define PICK(rand, ...) pick (rand, (const char *[]) { __VA_ARGS__, NULL })

typedef struct
{
  const char *preset;
  const char *roles[MAX_ROLES][3]; /* the id, a singular and a plural, in the order of the preset */
} Product;

static const Product products[] = {
  { "mongodb",
    { { "data", "data node", "data members" },
      { "hidden", "hidden member", "hidden nodes" },
      { "arbiter", "arbiter", "arbiters" },
      { "non-voter", "non voting member", "nonvoters" } } },
  { "etcd", { { "voter", "voting member", "voters" }, { "learner", "learner", "learners" } } },
  { "zookeeper", { { "participant", "participant", "participants" }, { "observer", "observer", "observers" } } },
  { "kafka-partition",
    { { "replica", "replica", "replicas" },
      { "controller", "controller", "controllers" },
      { "combined", "combined node", "combined nodes" } } },
  { "kubernetes",
    { { "candidate", "candidate", "candidates" },
      { "etcd", "etcd member", "etcd members" },
      { "stacked", "stacked node", "stacked nodes" } } },
};

/* Returns the members in their canonical spelling, or NULL. */
static char *
read_members (const char *preset, const char *text, GError **error)
{
  ElectorDeployment deployment;

  return elector_deployment_parse (&deployment, elector_preset_find (preset, NULL), text, error)
             ? elector_deployment_format (&deployment, FALSE)
             : NULL;
}

/* --- Random spellings --- */

typedef struct
{
  GRand *rand;
  const Product *product;
  GString *text;
  GString *meant;
  gboolean is_sloppy;     /* The text may be refused. */
  guint ends_in_one;      /* bit i: a 1 has followed the name of role i */
  gboolean resembles_ids; /* "voter 1 | voter 2" may be refused too. */
} Writer;

static guint
draw (GRand *rand, guint n)
{
  return (guint) g_rand_int_range (rand, 0, (gint32) n);
}

static const char *
pick (GRand *rand, const char **choices)
{
  return choices[draw (rand, g_strv_length ((char **) choices))];
}

static void
write_item (Writer *self, guint role, guint n, gboolean counts_last, gboolean needs_count)
{
  const char *word = self->product->roles[role][g_rand_boolean (self->rand) ? 0 : MIN (n, 2)];
  g_autofree char *name = draw (self->rand, 4) == 0 ? g_ascii_strup (word, -1) : g_strdup (word);

  if (g_rand_boolean (self->rand))
    *name = g_ascii_toupper (*name);
  self->resembles_ids |= counts_last && n == 2 && (self->ends_in_one >> role & 1) != 0;
  self->ends_in_one |= counts_last && n == 1 ? 1U << role : 0;
  if (n == 1 && !needs_count && g_rand_boolean (self->rand))
    g_string_append (self->text, name);
  else if (counts_last)
    g_string_append_printf (self->text, "%s%s%u", name, PICK (self->rand, " ", "  ", " x", " × "), n);
  else
    g_string_append_printf (self->text, "%u%s%s", n, PICK (self->rand, " ", "\u00a0", "", "x ", " X "), name);
}

/* If plus signs separate the sites, each site counts the first role, because that tells them from a list. */
static void
write_site (Writer *self, gboolean joins_by_plus)
{
  const char *separator = PICK (self->rand, ", ", ",", " and ", ", AND ", " & ", " ", joins_by_plus ? "," : " + ");
  gboolean is_spaced = g_str_equal (separator, " "), counts_last = g_rand_boolean (self->rand);
  guint counts[MAX_ROLES] = { 0 }, order[MAX_ROLES] = { 0 }, n_roles = 0;
  guint certain = joins_by_plus ? 0 : draw (self->rand, 2);

  for (guint role = 0; role < MAX_ROLES && self->product->roles[role][0] != NULL; role++)
    if (role == certain || g_rand_boolean (self->rand))
      {
        guint place = draw (self->rand, n_roles + 1);

        counts[role] = draw (self->rand, 10) == 0 ? 12 : 1 + draw (self->rand, 3);
        g_string_append_printf (self->meant, "%s%u %s", n_roles > 0 ? ", " : "", counts[role],
                                self->product->roles[role][0]);
        order[n_roles++] = order[place];
        order[place] = role;
      }
  for (guint i = 0; i < n_roles; i++)
    {
      /* "arbiter 2 data" has two data members, so it is no spelling of two arbiters. */
      gboolean needs_count = order[i] == 0 ? joins_by_plus || is_spaced : is_spaced && (i > 1 || !self->is_sloppy);

      g_string_append (self->text, i > 0 ? separator : "");
      write_item (self, order[i], counts[order[i]], is_spaced ? counts_last : g_rand_boolean (self->rand), needs_count);
    }
}

static void
write_layout (Writer *self)
{
  static const char *const names[MAX_SITES] = { "East", "Data Center 2", "Austin, TX" };
  guint n_sites = 1 + draw (self->rand, MAX_SITES);
  gboolean has_names = g_rand_boolean (self->rand), joins_by_plus = draw (self->rand, 3) == 0;
  const char *separator = joins_by_plus ? PICK (self->rand, "+", " + ") : PICK (self->rand, "|", " | ", "; ");

  if (self->is_sloppy && has_names && g_rand_boolean (self->rand))
    separator = PICK (self->rand, ", ", " ", " / ", "\n");

  /* In "East: 2 + arbiter West: 2", the second site has a valid name, so such texts have no plus signs in lists. */
  joins_by_plus |= g_ascii_isspace (separator[0]) && separator[1] == '\0';
  for (guint site = 0; site < n_sites; site++)
    {
      g_string_append (self->text, site > 0 ? separator : "");
      g_string_append (self->meant, site > 0 ? " | " : "");
      if (has_names)
        {
          g_string_append_printf (self->text, "%s%s", names[site], PICK (self->rand, ": ", ":", "=", " = "));
          g_string_append_printf (self->meant, "%s: ", names[site]);
        }
      else if (n_sites > 1)
        g_string_append_printf (self->meant, "Site %c: ", (char) ('A' + site));
      write_site (self, joins_by_plus);
    }
}

static void
test_random (void)
{
  for (guint seed = 1; seed <= elector_test_scale (20000); seed++)
    {
      g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
      g_autoptr (GString) text = g_string_new (NULL), meant = g_string_new (NULL);
      Writer writer = { rand, &products[draw (rand, G_N_ELEMENTS (products))], text, meant, seed % 3 == 0 };
      g_autoptr (GError) error = NULL;
      g_autofree char *found = NULL;

      write_layout (&writer);
      found = read_members (writer.product->preset, text->str, &error);
      g_assert_true ((found == NULL) == (error != NULL));
      if (found != NULL ? !g_str_equal (found, meant->str) : !writer.is_sloppy && !writer.resembles_ids)
        g_error ("seed %u: “%s” means “%s”, but gives: %s", seed, text->str, meant->str,
                 error != NULL ? error->message : found);
    }
}

/* --- Examples --- */

static void
test_accepted (void)
{
  /* The members, and their spellings. */
  static const char *const cases[][16] = {
    { "2 data, 1 arbiter", "PSA", "P S A", "P+S+A", "PS 1 arbiter", "2, arbiter", "2 nodes, 1 arbiter.",
      "arbiter 2 data", "data + data + arbiter", "primary 1 secondary 1 arbiter", "2 data, 0 hidden, arbiter" },
    { "2 data, 1 arbiter", "data 2, arbiter 1", "data: 2, arbiter: 1", "arbiter=1, 2 data",
      "data 2 hidden 0 arbiter 1" },
    { "3 data", "3", "3 members", "nodes 3", "data: 3", "primary 2 secondaries", "1 primary + 2 secondaries",
      "primary + secondary + secondary", "primary 1, secondary 2" },
    { "2 data, 1 hidden", "2 data, priority 0", "2 data 1 Priority 0 member", "2 data, 1xpriority 0",
      "data 2, priority-0 1" },
    { "1 data, 2 hidden", "primary 2x hidden", "P 2 hidden", "primary 2 hidden members" },
    { "Site A: 2 data | Site B: 2 data | Site C: 1 arbiter", "2+2+arbiter", "2 Data + 2 data + arbiter",
      "2x data + 2x data + arbiter", "2 members + 2 nodes + arbiter", "PS|SS|A", "PS+SS+A", "2+2+arbiter;" },
    { "Primary: 2 data | Arbiter: 1 arbiter", "Primary: 2 | Arbiter: 1 arbiter", "Primary=2+Arbiter=arbiter" },
    { "Primary, Frankfurt: 2 data | SA / Rio: 1 data" },
    { "1: 2 data | 2nd floor: 1 data | Node 3: 1 data", "1: 2 | 2nd floor: 1 | Node 3: 1" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    for (const char *const *text = cases[i]; *text != NULL; text++)
      {
        g_autoptr (GError) error = NULL;
        g_autofree char *found = read_members ("mongodb", *text, &error);

        g_assert_no_error (error);
        g_assert_cmpstr (found, ==, cases[i][0]);
      }
}

static void
test_refused (void)
{
  /* A part of the message, and texts that get it. */
  static const char *const cases[][8] = {
    { "which role a number counts", "data 2 arbiter", "2 data 1", "2 data arbiter 1", "2 2 1", "arbiters 2 data" },
    { "an id or a count", "1,2,3", "secondary 1, secondary 2", "A: node 1 | B: node 2", "data,2,arbiter,1",
      "primary + secondary 1 + secondary 2" },
    { "is missing", "primary and secondaries", "2 data, arbiters" },
    { "only the name of a site", "2 data, West: 1 data", "2 data West: 1", "2 data/West: 1", "2 data, arbiter: 1",
      "2 | arbiter=1", "East: 2, West: 1" },
    { "members or sites", "East: 2 data + arbiter + West: 2 data" },
    { "has no role", "2 hidden secondaries", "2 PSA", "data2" },
    { "2.5", "2.5 data", "data 2.5" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    for (const char *const *text = cases[i] + 1; *text != NULL; text++)
      {
        g_autoptr (GError) error = NULL;
        g_autofree char *found = read_members ("mongodb", *text, &error);

        g_assert_cmpstr (found, ==, NULL);
        if (strstr (error->message, cases[i][0]) == NULL)
          g_error ("“%s” gives: %s", *text, error->message);
      }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/deployment-text/accepted", test_accepted);
  g_test_add_func ("/deployment-text/refused", test_refused);
  g_test_add_func ("/deployment-text/random", test_random);
  return g_test_run ();
}
