/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Compares logs of shared runs with plain arrays of terms. */

#include "core/entries.h"

#define N_SEEDS 200
#define N_LOGS 24
#define MAX_LENGTH 12
#define N_TERMS 3

typedef struct
{
  ElectorEntries entries;
  guint32 terms[MAX_LENGTH];
  guint32 length;
} Log;

static guint32
draw (GRand *rand, guint32 low, guint32 high)
{
  return (guint32) g_rand_int_range (rand, (int) low, (int) high + 1);
}

/* Each log is a prefix of an earlier one, with some more entries. Terms may fall, as a faulty algorithm's do. */
static void
make_logs (ElectorEntryStore *store, GRand *rand, Log *logs)
{
  logs[0] = (Log) { 0 };
  for (guint i = 1; i < N_LOGS; i++)
    {
      Log *log = &logs[i];
      guint32 term = draw (rand, 1, N_TERMS);
      guint32 n_kept = 0;

      *log = logs[draw (rand, 0, i - 1)];
      n_kept = draw (rand, log->length / 2, log->length);
      log->length = draw (rand, n_kept, MIN (n_kept + 3, MAX_LENGTH));
      log->entries =
          elector_entry_store_extend (store, elector_entries_get_prefix (log->entries, n_kept), log->length, term, 1);
      for (guint k = n_kept; k < log->length; k++)
        log->terms[k] = term;
    }
}

static void
assert_terms (const Log *log)
{
  g_autoptr (GArray) runs = elector_entries_list_runs (log->entries);
  guint32 index = 0;

  g_assert_cmpuint (log->entries.length, ==, log->length);
  for (guint32 i = 0; i <= MAX_LENGTH + 1; i++)
    g_assert_cmpuint (elector_entries_get_term (log->entries, i), ==,
                      i > 0 && i <= log->length ? log->terms[i - 1] : 0);
  for (guint i = 0; i < runs->len; i++)
    {
      ElectorTermRun run = g_array_index (runs, ElectorTermRun, i);

      g_assert_cmpuint (run.count, >, 0);
      g_assert_true (index == 0 || log->terms[index - 1] != run.term);
      for (guint k = 0; k < run.count; k++)
        g_assert_cmpuint (log->terms[index++], ==, run.term);
    }
  g_assert_cmpuint (index, ==, log->length);
}

/* Returns whether the logs violate log matching. */
static gboolean
compare (const Log *one, const Log *other)
{
  guint32 common = 0;
  guint32 match = MIN (one->length, other->length);

  while (common < match && one->terms[common] == other->terms[common])
    common++;
  while (match > 0 && one->terms[match - 1] != other->terms[match - 1])
    match--;
  g_assert_cmpuint (elector_entries_count_common (one->entries, other->entries), ==, common);
  g_assert_cmpuint (elector_entries_find_last_match (one->entries, other->entries), ==, match);
  return common < match;
}

static void
test_random (void)
{
  guint n_mismatches = 0;

  for (guint32 seed = 0; seed < N_SEEDS; seed++)
    {
      g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
      ElectorEntryStore store = { 0 };
      ElectorEntryStore other_store = { 0 };
      Log logs[N_LOGS];
      Log others[N_LOGS];

      make_logs (&store, rand, logs);
      make_logs (&other_store, rand, others);
      for (guint i = 0; i < N_LOGS; i++)
        {
          assert_terms (&logs[i]);
          for (guint k = 0; k < N_LOGS; k++)
            {
              gboolean is_mismatch = compare (&logs[i], &logs[k]);

              g_assert_true (store.has_twins || !is_mismatch);
              n_mismatches += is_mismatch;
              compare (&logs[i], &others[k]);
            }
        }
      elector_entry_store_clear (&store);
      elector_entry_store_clear (&other_store);
    }
  g_assert_cmpuint (n_mismatches, >, N_SEEDS);
}

static void
test_copy_outlives_original (void)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (1);
  ElectorEntryStore store = { 0 };
  ElectorEntryStore copy = { 0 };
  Log logs[N_LOGS];

  make_logs (&store, rand, logs);
  elector_entry_store_copy (&copy, &store);
  elector_entry_store_extend (&store, (ElectorEntries) { 0 }, 1, N_TERMS + 1, 1);
  g_assert_cmpuint (elector_entry_store_find (&copy, 1, N_TERMS + 1, 1).length, ==, 0);
  elector_entry_store_clear (&store);
  for (guint i = 0; i < N_LOGS; i++)
    assert_terms (&logs[i]);
  elector_entry_store_clear (&copy);
}

/* Nodes 2 and 3 both begin term 2, after one and after two entries of term 1. */
static void
test_find (void)
{
  ElectorEntryStore store = { 0 };
  ElectorEntries first = elector_entry_store_extend (&store, (ElectorEntries) { 0 }, 2, 1, 1);
  ElectorEntries early = elector_entry_store_extend (&store, elector_entries_get_prefix (first, 1), 3, 2, 2);
  ElectorEntries late = { 0 };

  g_assert_true (elector_entry_store_extend (&store, elector_entries_get_prefix (first, 1), 2, 2, 3).last
                 == early.last);
  g_assert_false (store.has_twins);
  late = elector_entry_store_extend (&store, first, 3, 2, 3);
  g_assert_true (store.has_twins);
  g_assert_true (elector_entry_store_find (&store, 3, 2, 2).last == early.last);
  g_assert_true (elector_entry_store_find (&store, 3, 2, 3).last == late.last);
  g_assert_true (elector_entry_store_find (&store, 3, 2, 1).last == late.last);
  g_assert_true (elector_entry_store_find (&store, 2, 2, 3).last == early.last);
  g_assert_cmpuint (elector_entry_store_find (&store, 1, 2, 2).length, ==, 0);
  g_assert_cmpuint (elector_entry_store_find (&store, 3, 3, 2).length, ==, 0);
  elector_entry_store_clear (&store);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/entries/random", test_random);
  g_test_add_func ("/entries/copy-outlives-original", test_copy_outlives_original);
  g_test_add_func ("/entries/find", test_find);
  return g_test_run ();
}
