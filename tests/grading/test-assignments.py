#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-assignments.py ELECTOR-CLI [TEST...]

What a teacher can write in an assignment: points, hidden checks, winners, knowledge, budgets and hints."""

import json
import pathlib
import re
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import corpus  # noqa: E402
import styles  # noqa: E402

HIGHEST = corpus.solutions("bully")["reference"]
STARTER = (corpus.SHIPPED / "bully-starter.py").read_text()
RING = corpus.solutions("chang-roberts")["reference"]

# Each node tells all others that it lives, and follows the winner among those that it hears.
GOSSIP = """\
class Node:
    def start(self):
        self.heard = set()
        self.beat()
        self.after(0.5, self.decide)

    def beat(self):
        self.broadcast("HEARTBEAT")
        self.after(0.25, self.beat)

    def on_heartbeat(self, sender):
        self.heard.add(sender)

    def decide(self):
        live = sorted(self.heard | {{self.id}})
        self.leader, self.heard = {}, set()
        self.after(0.5, self.decide)
"""

SILENT = "class Node:\n    def start(self):\n        self.disk.term = self.id + 1\n        {}\n"
CHEATS = {
    "idle": SILENT.format("pass"),
    "itself": SILENT.format("self.leader = self.id"),
    "highest": SILENT.format("self.leader = max(self.ring)"),
    "lowest": SILENT.format("self.leader = min(self.ring)"),
    "zero": SILENT.format("self.leader = 0"),
    "next": SILENT.format("self.leader = self.next"),
}


class Case(command.Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, name, text):
        (self.folder / name).parent.mkdir(exist_ok=True)
        (self.folder / name).write_text(text)

    def assign(self, *checks, keys="", defaults="nodes=2..3"):
        """Writes a.assignment. keys begin in line 5."""
        self.write("a.assignment", f"[elector]\nversion=1\n[assignment]\ntask=Elect.\n{keys}\n"
                   f"[defaults]\nwithin=3s\nwatch=3s\nseeds=2\neffort=1%\n{defaults}\n"
                   + "".join(f"[check {i}]\nname=Check {i}\n{check}\n" for i, check in enumerate(checks, 1)))

    def grade(self, source, *options, assignment="a.assignment"):
        self.write("x.py", source)
        status, output, errors = command.call("grade", assignment, "x.py", "--format=json", *options, cwd=self.folder)
        self.assertEqual(errors, b"")
        return json.loads(output)[0]

    def column(self, key, source, *options, **arguments):
        return [check[key] for check in self.grade(source, *options, **arguments)["checks"]]

    def refused(self, *arguments, words):
        self.write("x.py", HIGHEST)
        self.assert_refused("grade", "a.assignment", *arguments, words=words, cwd=self.folder)


class Points(Case):
    BOOT = "require=highest-leader\nfaults=none"
    FAILOVER = "require=highest-leader\nfaults=single"
    BUDGET = "max-messages=6n^2\nfaults=single"

    def test_sum(self):
        self.assign(self.BOOT + "\npoints=0.1", self.FAILOVER, self.BOOT + "\npoints=0,2", defaults="nodes=2\npoints=3")
        row = self.grade(STARTER)
        self.assertEqual((row["points"], row["max_points"]), (0.3, 3.3))
        self.assertEqual(self.column("points", HIGHEST), [0.1, 3, 0.2])

    def test_forbidding_check_needs_an_election(self):
        for nodes in "2", "3..4":
            self.assign(self.FAILOVER, self.BUDGET, self.BUDGET, defaults=f"nodes={nodes}")
            row = self.grade(STARTER)
            self.assertEqual([(check["passed"], check["points"], check["points_note"]) for check in row["checks"][1:]],
                             [(True, 0, "No points, because the precondition fails.")] * 2)
            self.assertEqual(row["precondition"], "fail")
            self.assertIn("after the crash of", row["precondition_reason"])
        self.assertEqual(self.column("points", corpus.mistakes("bully")["idle-after-recovery"]), [0, 1, 1])

    def test_the_precondition_is_stated_and_printed(self):
        self.assign(self.FAILOVER, self.BUDGET, self.BUDGET + "\npoints=0")
        name = "The nodes can elect a leader, and replace it after its crash"
        self.assertIn(f"forbid something (2) also need the precondition “{name}”",
                      command.call("grade", "a.assignment", "--task", cwd=self.folder)[1].decode())
        for source, verdict in (STARTER, "FAIL"), (HIGHEST, "pass"):
            self.write("x.py", source)
            self.assertRegex(command.call("grade", "a.assignment", "x.py", cwd=self.folder)[1].decode(),
                             f"\n{verdict} +Precondition: {name}\n")

    def test_bad_luck_does_not_fail_the_precondition(self):
        """Its candidates never retry, so about one election in three ends without a leader."""
        source = styles.generate("raft", styles.list_styles("raft")[0], "never-retries")
        for seed in range(1, 6):
            row = self.grade(source, "--check=2,5", "--effort=1%", f"--seed={seed}", assignment="raft")
            self.assertEqual([(check["outcome"], check["points"]) for check in row["checks"]],
                             [("fail", 0), ("pass", 1)])

    def test_a_program_that_stops_in_one_check_gets_the_others(self):
        self.assign(self.FAILOVER, self.BOOT)
        source = HIGHEST + "\n    def recover(self):\n        sum(range(10 ** 15))\n"
        self.assertEqual(self.column("outcome", source), ["fail", "pass"])

    def test_no_failover_is_needed_unless_a_check_asks_for_it(self):
        self.assign(self.BOOT, self.BUDGET)
        self.assertEqual(self.column("points", STARTER), [1, 1])

    def test_taking_turns_is_no_election(self):
        self.assign(self.FAILOVER, self.BUDGET, defaults="nodes=3")
        source = SILENT.format("self.leader = max(self.ring)\n        self.after(5, self.turn)\n"
                               "    def turn(self):\n        self.leader = sorted(self.ring)[-2]")
        self.assertEqual(self.column("points", source), [0, 0])

    def test_starters_and_cheats_earn_nothing(self):
        for name in sorted(path.stem for path in command.nonempty(corpus.SHIPPED.glob("*.assignment"))):
            starter = (corpus.SHIPPED / f"{name}-starter.py").read_text()
            for kind, source in {**CHEATS, "starter": starter}.items():
                with self.subTest(name, kind=kind):
                    self.assertEqual(self.grade(source, "--effort=1%", assignment=name)["points"], 0)

    def test_a_commit_counts_only_for_a_write(self):
        source = (corpus.SHIPPED / "raft-log-starter.py").read_text()
        source = source.replace("0, []", "0, [1]").replace("commit_index = 0", "commit_index = 1")
        source = source.replace("pass  # TODO: Append an entry.", "self.disk.log.append(self.disk.term)")
        self.assertEqual(self.column("outcome", source, "--effort=5%", "--check=5", assignment="raft-log"),
                         ["undecided"])

    def test_errors(self):
        for keys, word in [("points=-1", "points"), ("points=1e3", "points"), ("points=1,000", "two decimals"),
                           ("points=", "points"), ("hidden=maybe", "true or false"), ("hint-tired=Sleep.", "hints"),
                           ("knowledge=neighbors", "belongs in [assignment]"), ("walks=10", "safety properties"),
                           ("max-all-messages=1/(n - 3)", "negative for n = 2"),
                           ("max-messages=n/log(n - 1)", "undefined for n = 2")]:
            with self.subTest(keys):
                self.assign(f"{keys}\n{self.BOOT}")
                self.refused("x.py", words=["a.assignment:14: ", word])


class Handouts(Case):
    def setUp(self):
        super().setUp()
        self.write("secret.py", HIGHEST)
        self.write("secret-rule.py", "def winner(live):\n    return live[-1]\n")
        self.write("start.py", STARTER)
        self.assign("require=highest-leader\nfaults=none # secret\nhint=Boot # 1.\\nAll of it.\n# The next is secret.",
                    "hidden=true\nrequire=winner-leader\nfaults=single\nhint=A secret.",
                    "require=highest-leader\nfaults=single\npoints=2.5",
                    keys="starter=start.py\nreference=secret.py\nwinner=secret-rule.py")

    def test_copy(self):
        for _ in range(2):
            self.assertEqual(command.call("grade", "a.assignment", "--handout=out", cwd=self.folder)[0], 0)
        files = {path.name: path.read_text() for path in (self.folder / "out").iterdir()}
        self.assertEqual(sorted(files), ["a.assignment", "start.py"])
        self.assertNotRegex(files["a.assignment"], "secret|winner|hidden|Check 2")
        full = self.grade(STARTER)["checks"]
        self.assertEqual([check["hidden"] for check in full], [False, True, False])
        self.assertEqual(self.grade(STARTER, assignment="out/a.assignment")["checks"], [full[0], full[2]])
        self.assertEqual(self.column("number", STARTER, "--check=3", assignment="out/a.assignment"), [3])
        self.assertEqual(self.column("hint", CHEATS["idle"], assignment="out/a.assignment")[0], "Boot # 1.\nAll of it.")

    def test_nothing_is_overwritten_or_leaked(self):
        self.refused("--handout=.", words=["not a students’ copy"])
        self.write("old/secret.py", HIGHEST)
        self.refused("--handout=old", words=["reference solution"])
        self.write("work/start.py", "# My own work.\n")
        self.refused("--handout=work", words=["start.py is a program", "--force"])
        self.write("start.py", HIGHEST)
        self.refused("--handout=out", words=["a.assignment:6: ", "students get"])
        self.assign("require=highest-leader\nfaults=none", defaults="hidden=true")
        self.refused("--handout=out", words=["all checks are hidden"])

    def test_example_of_the_manual(self):
        manual = (corpus.HERE.parent.parent / "docs" / "assignments.md").read_text()
        manual = manual.partition("## Writing an assignment")[2]
        self.write("lowest.assignment", re.search(r"(?s)```ini\n(.*?)```", manual)[1])
        self.write("solution.py", re.search(r"(?s)```python\n(.*?)```", manual)[1])
        self.write("starter.py", CHEATS["lowest"])
        self.assertEqual(command.call("grade", "lowest.assignment", "--handout=out", cwd=self.folder)[0], 0)
        row = self.grade(CHEATS["lowest"], "--effort=1%", assignment="lowest.assignment")
        self.assertEqual([(check["passed"], check["hidden"], check["points"]) for check in row["checks"]],
                         [(False, False, 0), (False, True, 0)])
        self.assertRegex(row["checks"][1]["reason"], "^At 7.7 s, 3 s after the crash of node 5, .* must be 32,")
        self.assertEqual(self.column("number", CHEATS["lowest"], assignment="out/lowest.assignment"), [1])


class Winners(Case):
    MEDIAN = "live[len(live) // 2]"

    def test_lowest(self):
        self.assign("require=lowest-leader\nfaults=none, single", "require=only-lowest-takes-lead\nfaults=single")
        self.assertEqual(self.column("points", GOSSIP.format("live[0]")), [1, 1])
        first, second = self.column("reason", GOSSIP.format("live[-1]"))
        self.assertRegex(first, "node 1 follows node 2; its leader must be 1, the lowest live id")
        self.assertRegex(second, "node 2 takes the lead; only node 1, the lowest live id, may")

    def test_schedules_aim_at_the_winner(self):
        # The mistake shows only when the least favored node is left alone, which few runs of 7 nodes reach by chance.
        self.write("rule.py", "def winner(live):\n    return live[0]\n")
        for word, index in ("highest", -1), ("lowest", 0), ("winner", 0):
            self.assign(f"require={word}-leader\nfaults=single", keys="winner=rule.py", defaults="nodes=7")
            source = GOSSIP.format(f"None if live == [sorted(self.ring)[{-1 - index}]] else live[{index}]")
            self.assertEqual(self.column("passed", source), [False], word)

    def test_function(self):
        self.write("rule.py", f"def winner(live):\n    return {self.MEDIAN}\n")
        self.assign("require=winner-leader\nfaults=none, single", keys="winner=rule.py", defaults="nodes=3..4")
        self.assertEqual(self.column("points", GOSSIP.format(self.MEDIAN)), [1])
        self.assertIn("must be 2, the winner among the live ids", self.column("reason", HIGHEST)[0])
        command.call("grade", "a.assignment", "--handout=out", cwd=self.folder)
        self.assertEqual(self.column("points", GOSSIP.format(self.MEDIAN), assignment="out/a.assignment"), [1])

    def test_faulty_function_is_not_the_students_fault(self):
        self.assign("require=winner-leader\nfaults=single", keys="winner=rule.py")
        for source, word in [("def winner(live):\n    return live[1]\n", "rule.py:2"),
                             ("def winner(live):\n    return 7777777\n", "7777777"), ("x = 1\n", "winner")]:
            self.write("rule.py", source)
            self.refused("x.py", words=["a.assignment:5: ", word])

    def test_errors(self):
        self.assign("require=winner-leader\nfaults=none")
        self.refused("x.py", words=["a.assignment:14: ", "winner=FILE.py"])
        self.assign("require=lowest-leader, only-highest-takes-lead\nfaults=single")
        self.refused("x.py", words=["a.assignment:14: ", "different winners"])
        self.assign("require=lowest\nfaults=single")
        self.refused("x.py", words=["lowest-leader", "log-matching"])


class Messages(Case):
    def test_knowledge(self):
        for knowledge, passes in ("all", True), ("Neighbours # as in the lecture", False):
            self.assign("require=highest-leader\nfaults=none", keys=f"knowledge={knowledge}")
            self.assertEqual(self.column("passed", RING), [True])
            check, = self.grade(CHEATS["highest"], "--save-failures=out")["checks"]
            self.assertEqual(check["passed"], passes)
        self.assertIn(b'"kind":"error"', command.call("run", "--format=json", self.folder / check["run"])[1])
        self.assign("require=highest-leader\nfaults=none", keys="knowledge=some")
        self.refused("x.py", words=["a.assignment:5: ", "all or neighbors"])

    def test_worst_case_of_chang_and_roberts_is_exact(self):
        self.assign(*(f"faults=none\n{key}=n(n+1)/2 + n{less}" for key in ("max-messages", "max-all-messages")
                      for less in ("", " - 0.5")), defaults="ids=9,7,5,3,1")
        self.assertEqual(self.column("passed", RING), [True, False, True, False])
        disguised = RING.replace('"ELECTION"', '"HEARTBEAT"').replace("on_election", "on_heartbeat")
        self.assertEqual(self.column("passed", disguised), [True, True, True, False])

    def test_total_budget_is_for_each_settling_time(self):
        # In 3 s, each node sends 12 heartbeats to each other one.
        self.assign("faults=none\nmax-all-messages=12n(n-1)", "faults=none\nmax-all-messages=12n(n-1) - 1")
        self.assertEqual(self.column("passed", GOSSIP.format("live[0]")), [True, False])
        late = GOSSIP.format("live[0]").replace("self.beat()", "self.after(3, self.beat)")
        self.assertEqual(self.column("passed", late), [True, False])


class Walks(Case):
    def test_they_replace_a_query_for_a_program_that_reads_the_clock(self):
        source = corpus.mistakes("raft")["votes-twice"].replace(
            "    def wait(self):\n", "    def wait(self):\n        self.heard_at = time.monotonic()\n")
        reason, = self.column("reason", "import time\n" + source, "--check=6", assignment="raft")
        self.assertRegex(reason, "^Random walk with 3 nodes.*Two leaders")


class Hints(Case):
    def hint(self, assignment, number, source):
        return self.column("hint", source, f"--check={number}", "--effort=10%", assignment=assignment)[0]

    def test_choice(self):
        self.assign("require=highest-leader\nfaults=none, single\nhint=other\nhint-no-leader-with-crash=crash\n"
                    "hint-two-leaders=two", defaults="nodes=2\nhint-dead-leader=dead")
        sources = STARTER, CHEATS["idle"], CHEATS["itself"], CHEATS["highest"], SILENT.format("1 / 0")
        self.assertEqual([self.column("hint", source)[0] for source in sources],
                         ["crash", "other", "two", "dead", None])

    def test_shipped(self):
        raft, mistakes = corpus.solutions("raft")["reference"], corpus.mistakes("raft")
        unanimous = raft.replace("2 * len(self.votes) > len(self.ring)", "len(self.votes) == len(self.ring)")
        self.assertIn("more than half of all nodes", self.hint("raft", 2, unanimous))
        self.assertIn("after a crash", self.hint("raft", 6, mistakes["vote-not-on-disk"]))
        self.assertIn("current term", self.hint("raft", 6, mistakes["counts-old-votes"]))
        self.assertIn("Count voters", self.hint("raft", 7, mistakes["counts-duplicates"]))
        for name, words in [("never-commits", "A leader commits"), ("followers-never-commit", "Followers learn"),
                            ("hides-its-log", "must append")]:
            self.assertIn(words, self.hint("raft-log", 1, corpus.mistakes("raft-log")[name]))

    def test_no_sentence_is_repeated(self):
        self.write("x.py", STARTER)
        lines = command.call("grade", "bully", "x.py", "--effort=1%", cwd=self.folder)[1].decode().splitlines()
        self.assertEqual(sum("node 1 has no leader; its leader must be 1" in line for line in lines), 1, lines)
        self.assertEqual(sum("Hint:" in line for line in lines), 1, lines)


if __name__ == "__main__":
    sys.exit(command.main())
