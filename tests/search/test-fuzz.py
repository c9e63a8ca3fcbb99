#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-fuzz.py ELECTOR-CLI [TEST...]

elector-cli fuzz and shrink: their outputs and exit statuses, and planted bugs in programs."""

import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import size  # noqa: E402

LISTING = pathlib.Path(command.DATA, "listings", "raft_election.py").read_text()

# The highest node leads. The program exits when node 1 recovers.
DYING = """\
import json, os, sys
for line in sys.stdin:
    request = json.loads(line)
    if request["type"] == "hello":
        reply = {"type": "hello", "version": 1}
    elif request["event"]["kind"] == "recover" and request["id"] == 1:
        os._exit(3)
    else:
        reply = {"state": None, "disk": None, "leader": max(request["ring"])}
    print(json.dumps(reply), flush=True)
"""

# Raft's election without a log, and with other names than the built-in one.
ELECTION = """\
BASED_ON = "raft"


class Node:
    votes = frozenset()

    def start(self):
        self.disk.term = self.disk.term or 0
        self.after((0.6, 1.2), self.expire)

    def expire(self):
        self.disk.term += 1
        self.disk.voted_for, self.votes, self.leader = self.id, {self.id}, None
        self.broadcast("ASK", term=self.disk.term)
        self.start()

    def observe(self, term):
        if term > self.disk.term:
            self.disk.term, self.disk.voted_for, self.votes, self.leader = term, None, set(), None
            self.cancel(self.beat)
            self.start()

    def on_ask(self, sender, term):
        self.observe(term)
        if term == self.disk.term and self.disk.voted_for in (None, sender):
            self.disk.voted_for = sender
            self.send(sender, "VOTE", term=term)
            self.start()

    def on_vote(self, sender, term):
        if self.votes and self.leader is None and term == self.disk.term:
            self.votes = self.votes | {sender}
            if len(self.votes) > len(self.ring) // 2:
                self.leader = self.id
                self.cancel(self.expire)
                self.beat()

    def beat(self):
        self.broadcast("HEARTBEAT", term=self.disk.term)
        self.after(0.1, self.beat)

    def on_heartbeat(self, sender, term):
        self.observe(term)
        if term == self.disk.term and self.leader != self.id:
            self.leader = sender
            self.start()
"""

# The followers of one leader have chosen it in different rounds when a node restarts.
MIXED_ROUNDS = """\
[elector]
version=1

[run]
algorithm=zookeeper
nodes=4
seed=899439
until=80s

[faults]
1=2s loss 46%
2=5.8s loss 0%
3=7s crash 1
4=8s recover 1
"""


def edit(old, new):
    assert LISTING.count(old) == 1, old
    return LISTING.replace(old, new)


class Case(command.Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, name, text):
        (self.folder / name).write_text(text)
        return str(self.folder / name)

    def search(self, *arguments, status, name="fuzz"):
        got, output, errors = command.call(name, "--format=json", *arguments, cwd=self.folder)
        self.assertEqual((got, errors), (status, b""), output)
        return command.parse_object(output.decode())

    def get_verdicts(self, *arguments, status):
        _, summary = self.run_json(*arguments, status=status)
        return {item["name"]: item["verdict"] for item in summary["properties"]}


def plant(*changes, based_on=None):
    """Returns the reference solution of raft-log with some changes, each a text and its replacement."""
    source = pathlib.Path(command.DATA, "assignments/raft-log-reference.py").read_text()
    for old, new in zip(changes[::2], changes[1::2]):
        assert old in source, old
        source = source.replace(old, new)
    return source + (f"\n\nBASED_ON = {based_on!r}\n" if based_on else "")


class Unchecked(Case):
    def fuzz(self, source, status, *options):
        return self.search("-a", self.write("x.py", source), "-n", "3", "--runs=3", *options, status=status)

    def test_the_verdict_names_what_to_report(self):
        undecided = (b"elector-cli: undecided: x.py:62: Elector cannot follow writes into self.disk.log2. "
                     b"Name it self.disk.log.\n")
        for old, attribute, unchecked in [
            ("voted_for", "self.disk.voted_for", ["term-vote"]),
            ("disk.term", "self.disk.term", ["term-leader", "term-vote", "leader-completeness"]),
            ("disk.log", "self.disk.log",
             ["writes", "commit-majority", "leader-completeness", "log-matching", "progress"]),
            ("commit_index", "self.commit_index", ["commit-majority", "leader-completeness", "progress"]),
        ]:
            with self.subTest(old):
                result = self.fuzz(plant(old, old + "2"), 3, "--time=1ms")
                self.assertEqual(result["not_checked"], unchecked)
                self.assertRegex(result["verdict"], f"Not checked, .*: {', '.join(unchecked)}\\. .*{attribute}")
                status, errors = (3, undecided) if "writes" in unchecked else (0, b"")
                _, summary = self.run_json("-a", str(self.folder / "x.py"), "-n", "3", "--until=21s",
                                           "--fault=0s writes 1s", status=status, errors=errors)
                self.assertEqual(summary["not_checked"], unchecked)
                self.assertEqual({one["name"] for one in summary["properties"]} & set(unchecked), set())

    def test_run_names_an_attribute_that_it_would_check_under_another_name(self):
        source = ELECTION.replace("disk.term", "disk.current_term").replace("voted_for", "votedFor")
        _, output, _ = command.call("run", "-a", self.write("x.py", source), "-n", "3", "--until=2s")
        self.assertIn("– Elector does not check self.disk.current_term. Name it self.disk.term.\n", output.decode())
        self.assertIn("– Elector does not check self.disk.votedFor. Name it self.disk.voted_for.\n", output.decode())
        split = "-n", "3", "--until=8s", "-f", "3s isolate leader"
        for program, status in (source, 3), (ELECTION, 0):
            self.assertEqual(command.call("run", "-a", self.write("x.py", program), *split)[0], status)

    def test_a_raft_that_cannot_be_checked_is_undecided(self):
        election = ELECTION.replace("voted_for", "ballot").replace("BASED_ON", "UNUSED")
        self.assertEqual(self.fuzz(election, 0)["outcome"], "nothing-found")
        result = self.fuzz(election + '\nBASED_ON = "raft"\n', 3)
        self.assertTrue(result["finished"])
        self.assertIn("cannot be checked for safety", result["verdict"])

    def test_safety_is_checked_without_a_vote(self):
        path = self.write("x.py", plant("voted_for", "ballot", "if last >= self.last_entry():", "if True:"))
        faults = "0.1s campaign 1", "1s partition 1,2|3", "1.5s write 1", "3s crash 1", "3s heal", "3s campaign 3"
        run = "-a", path, "-n", "3", "--until=6s", "--set=delay=10ms", *(f"--fault={fault}" for fault in faults)
        self.assertEqual(self.get_verdicts(*run, status=1)["leader-completeness"], "broken-promise")
        self.assertRegex(command.call("run", *run, "--beats")[1].decode(), r"\n→ .*\n.*2 voted for node 3, whose")
        failure, = self.search(*run, name="shrink", status=0)["failures"]
        self.assertEqual(failure["account"]["rule"]["id"], "up-to-date")

    def test_the_order_of_events_is_no_fault(self):
        faults = ("hold on", "fire 1 election", "deliver 1>2 VOTE", "deliver 2>1 VOTE-REPLY", "crash 2", "recover 2",
                  "fire 3 election", "deliver 3>2 VOTE", "deliver 2>3 VOTE-REPLY")
        output = command.call("shrink", "-a", "raft", "-n", "3", "--rule=forgets-vote", "-p", "term-leader",
                              *(f"--fault=0s {fault}" for fault in faults))[1].decode()
        self.assertIn("Faults: 2.", output)
        self.assertIn("recovers. The node is still in term 1, forgets its vote.", output)

    def test_what_nothing_exercised_gets_no_tick(self):
        run = "-a", "raft", "-n", "3", "--until=100ms", "--fault=0s write 1"
        self.assertEqual(self.run_json(*run)[1]["not_tested"],
                         ["single-leader", "term-leader", "term-vote", "writes", "stability", "commit-majority",
                          "leader-completeness", "log-matching", "progress"])
        self.assertNotIn("✓", command.call("run", *run)[1].decode())


class Deadlines(Case):
    def assert_found_and_replayed(self, source, name, words, *options):
        result = self.search("-a", self.write("x.py", source), "-n", "3", "-o", ".", *options, status=1)
        failure, = (failure for failure in result["failures"] if failure["property"] == name)
        self.assertIn(words, failure["reason"])
        self.assertEqual(self.get_verdicts(str(self.folder / failure["file"]), status=1)[name], "broken-promise")

    def test_progress(self):
        for changes, words in [
            (("            self.advance_commit()\n", ""), "has not committed entry"),
            (("min(commit, last)", "0"), "has not learned"),
            (("index = stored[len(self.ring) // 2]", "index = stored[len(self.ring) // 2] - 1"), "has not committed"),
        ]:
            with self.subTest(words):
                self.assert_found_and_replayed(plant(*changes), "progress", words, "-p", "availability", "--runs=3")

    def test_a_single_write_must_be_committed(self):
        run = "-n", "3", "--fault=0s campaign 1", "--fault=2s write 1", "--until=25s"
        stuck = self.write("stuck.py", plant("            self.advance_commit()\n", ""))
        self.assertEqual(self.get_verdicts("-a", stuck, *run, status=1)["progress"], "broken-promise")
        self.assertIn("progress", self.run_json("-a", stuck, *run[:-1], "--until=10s")[1]["not_tested"])
        self.assertEqual(self.get_verdicts("-a", self.write("x.py", plant()), *run, status=0)["progress"], "holds")

    def test_a_slow_program_may_catch_up(self):
        slow = self.write("slow.py", plant("self.disk.log[prev:], commit", "self.disk.log[prev:prev + 1], commit"))
        verdicts = self.get_verdicts("-a", slow, "-n", "3", "--fault=0s campaign 1", "--fault=1s writes 20ms",
                                     "--fault=8s writes off", "--fault=8s crash 3", "--fault=9s write 1",
                                     "--until=45s", status=0)
        self.assertEqual(verdicts["progress"], "holds")

    def test_a_restarted_follower_must_not_depose_the_leader(self):
        source = pathlib.Path(__file__).parent.parent.joinpath("grading/mistakes/raft-backoff.py").read_text()
        options = "-n", "3", "-p", "stability", "--runs=5", "-o", "failures"
        failure, = self.search("-a", self.write("x.py", source), *options, status=1)["failures"]
        self.assertEqual(self.get_verdicts(self.folder / failure["file"], status=1)["stability"], "broken-promise")
        sticky = self.write("y.py", source.replace("STICKY = False\n", "STICKY = True\n"))
        self.search("-a", sticky, *options, status=0)

    def test_check_quorum(self):
        run = "-n", "3", "--fault=0s campaign 1", "--fault=2s partition 1|2,3", "--until=10s"
        verdicts = self.get_verdicts("-a", "raft", "--rule=check-quorum", *run, status=0)
        self.assertEqual(verdicts["check-quorum"], "holds")
        self.assertNotIn("check-quorum", self.get_verdicts("-a", "raft", *run, status=0))
        self.assert_found_and_replayed(plant(based_on="raft check-quorum"), "check-quorum", "must step down",
                                       "-p", "availability", "--runs=3")

    def search_with_hesitation(self, probability, status):
        """A node lets each of its timeouts pass with that probability."""
        source = "import random\n" + ELECTION.replace("    def expire(self):\n", f"""    def expire(self):
        if random.random() < {probability}:
            return self.start()
""")
        return self.search("-a", self.write("x.py", source), "-n", "3", "-p", "availability", "--runs=3", status=status)

    def test_a_run_that_is_late_by_chance_is_no_failure(self):
        """Two nodes have about 29 timeouts in the 13 s allowed, so 0.9 ** 29 = 5 % of their elections are late."""
        result = self.search_with_hesitation(0.9, status=0)
        self.assertGreater(result["late_runs"], 0)
        self.assertIn("recovered late because of unlucky random numbers", result["verdict"])

    def test_a_program_that_is_often_late_fails(self):
        failure, = self.search_with_hesitation(0.97, status=1)["failures"]
        self.assertEqual(failure["property"], "availability")

    def test_a_late_program_without_randomness_fails(self):
        slow = ("class Node:\n    left = 15\n\n    def start(self):\n        self.after(1, self.count)\n\n"
                "    def count(self):\n        self.left -= 1\n        if self.left:\n            return self.start()\n"
                "        self.leader = max(self.ring)\n")
        result = self.search("-a", self.write("x.py", slow), "-n", "3", "-p", "availability", "--runs=3", status=1)
        self.assertEqual(result["late_runs"], 0)
        self.assertIn("At 10.000 s", result["failures"][0]["reason"])

    def test_a_flood_fails_again(self):
        flood = ("class Node:\n    def start(self):\n        self.broadcast('PING')\n\n"
                 "    def on_ping(self, sender):\n        self.broadcast('PING')\n")
        self.assert_found_and_replayed(flood, "no-flood", "exceed the limit", "-p", "single-leader", "--runs=3")


class Outcomes(Case):
    def test_nothing_found_names_the_work(self):
        result = self.search("-a", "raft", "--runs=480", status=0)
        self.assertEqual((result["outcome"], result["finished"], result["failures"]), ("nothing-found", True, []))
        self.assertEqual(result["runs"]["timed-runs"] + result["runs"]["walks"], 480)
        self.assertEqual(result["not_tested"], [])
        self.assertEqual([search["exhaustive"] for search in result["searches"]], [True, True])
        self.assertIn("not a proof", result["verdict"])

    def test_time_limit_leaves_it_undecided(self):
        result = self.search("-a", "raft", "--runs=1000000000", "--time=1ms", status=3)
        self.assertEqual((result["outcome"], result["finished"]), ("undecided", False))
        status, output, _ = command.call("fuzz", "-a", "raft", "--runs=1000000000", "--time=1ms")
        self.assertEqual(status, 3)
        self.assertIn(b"Undecided", output)
        self.assertNotIn(b"Nothing found", output)

    def test_a_refused_query_leaves_it_undecided(self):
        result = self.search("-a", "raft", "--logs=900|1|1", "--runs=24", status=3)
        self.assertEqual((result["outcome"], result["searches"]), ("undecided", []))
        self.assertIn("the model checker accepts 0 to 63", result["verdict"])

    def test_one_run_for_each_violated_property(self):
        result = self.search("-a", "raft", "--rule=forgets-vote", "--runs=480", "-o", "failures", status=1)
        self.assertEqual(result["outcome"], "violated")
        names = [failure["property"] for failure in result["failures"]]
        self.assertLessEqual({"term-vote", "term-leader"}, set(names))
        self.assertEqual(len(names), len(set(names)))
        self.assertEqual(len(list((self.folder / "failures").iterdir())), len(names))
        for failure in result["failures"]:
            path = str(self.folder / failure["file"])
            verdicts = self.get_verdicts(path, status=1)
            self.assertEqual(verdicts[failure["property"]], "broken")

    def test_property_without_a_guarantee(self):
        result = self.search("-a", "bully", "-p", "single-leader", "--runs=24", "-o", ".", status=1)
        self.assertEqual([failure["property"] for failure in result["failures"]], ["single-leader"])

        # Bully allows two leaders, so the saved run has to say what it is about.
        text = (self.folder / result["failures"][0]["file"]).read_text()
        for key, status in [("fail-on=single-leader", 1), ("fail-on = stability ,single-leader", 1),
                            ("fail-on=stability", 0), ("", 0)]:
            self.get_verdicts(self.write("x.elector", text.replace("fail-on=single-leader", key)), status=status)
        line = text.splitlines().index("fail-on=single-leader") + 1
        self.assert_refused("run", self.write("x.elector", text.replace("fail-on=single-", "fail-on=")),
                            words=[f"x.elector:{line}: ", "no property “leader”"])

    @unittest.skipUnless(shutil.which("parallel"), "GNU parallel is not installed")
    def test_gnu_parallel_as_in_the_manual(self):
        page = pathlib.Path(command.DATA, "..", "docs", "finding-failures.md").read_text()
        line = re.search(r"^(parallel .*)$", page, re.MULTILINE)[1]
        line = line.replace("elector-cli", shlex.quote(command.CLI))
        line = line.replace("mine.py", "raft --rule=forgets-vote -p term-vote")
        environment = {**os.environ, "HOME": str(self.folder)}
        result = subprocess.run(["sh", "-c", line], cwd=self.folder, env=environment, capture_output=True, check=False)
        self.assertEqual(result.returncode, 8, result.stderr)
        self.assertEqual(len(list((self.folder / "failures").iterdir())), 8)

    def test_shipped_programs(self):
        for name in size.sample(["zookeeper", "ring-list", "hirschberg-sinclair"]):
            with self.subTest(name):
                result = self.search("-a", name, "-n", "3..4", f"--runs={size.scale(480)}", status=0)
                self.assertEqual(result["not_tested"], [])

    def test_zookeeper_rejoins_followers_of_different_rounds(self):
        self.assertEqual(self.get_verdicts(self.write("mixed.elector", MIXED_ROUNDS), status=0)["agreement"], "holds")

    def test_bad_usage(self):
        self.assert_refused("fuzz", "-n", "5..3", words=["--nodes"])
        self.assert_refused("fuzz", "-n", "17", words=["16"])
        self.assert_refused("fuzz", "--runs=0", words=["--runs"])
        self.assert_refused("fuzz", "--time=soon", words=["--time"])
        self.assert_refused("fuzz", "-a", "bully", "-p", "log-matching", words=["log-matching"])
        self.assert_refused("fuzz", "-o", self.write("file", "") + "/below", words=["--output"])
        self.assert_refused("shrink", words=["scenario"])
        self.assert_refused("shrink", "figure-8", words=["nothing to shrink"])


class Programs(Case):
    def test_a_leader_is_not_told_to_start_an_election(self):
        """This correct program cancels its leader's election timer, and would lead any term that it then began."""
        source = ELECTION.replace("expire", "start_election").replace(
            "    def beat(self):\n", "    def beat(self):\n        self.leader = self.id\n")
        path = self.write("x.py", source)
        self.get_verdicts("-a", path, "-n", "3", "--fault=0s campaign 1", "--fault=0.5s partition 1|2,3",
                          "--fault=4s campaign 1", "--until=5s", status=1)
        self.search("-a", path, "-n", "3", "-p", "term-leader", "--runs=400", status=0)

    def test_a_failure_without_crashes_comes_first(self):
        """A ring election tolerates no crash. This one also fails if a message overtakes another."""
        source = ("class Node:\n    def start(self):\n        self.send(self.next, 'ID', best=self.id)\n\n"
                  "    def on_id(self, sender, best):\n        if best >= self.id:\n            self.leader = best\n"
                  "        if best > self.id:\n            self.send(self.next, 'ID', best=best)\n")
        failure, = self.search("-a", self.write("x.py", source), "-p", "agreement", status=1)["failures"]
        self.assertEqual({fault.split()[1] for fault in failure["faults"]}, {"delay"})

    def test_regression_test(self):
        broken = self.write("broken.py", edit("        elif tail < tail_of(disk.log):", "        elif False:"))
        fixed = self.write("fixed.py", LISTING)
        result = self.search("-a", broken, "--set=heartbeat=90ms", "-p", "leader-completeness", "-o", ".", status=1)
        path = str(self.folder / result["failures"][0]["file"])
        self.assertEqual(self.get_verdicts(path, status=1)["leader-completeness"], "broken-promise")
        self.assertEqual(self.get_verdicts(path, "-a", fixed, status=0)["leader-completeness"], "holds")
        recipe = command.parse(command.call("run", "--format=json", path, "-a", fixed)[1])[0]
        self.assertEqual(recipe["parameters"]["heartbeat"], "90ms")

    def test_renamed_timer_is_no_fix(self):
        source = ELECTION.replace("is None and term == self.disk.term", "is None")
        result = self.search("-a", self.write("stale.py", source), "-n", "3", "--runs=1200", "-o", ".", status=1)
        self.assertEqual(result["failures"][0]["property"], "term-leader")
        for failure in result["failures"]:  # Two leaders of one term may also disagree for good.
            self.assertEqual(failure["account"]["rule"]["id"], "stale-vote")
            self.assertEqual(command.call("run", self.folder / failure["file"])[0], 1)
        path = str(self.folder / result["failures"][0]["file"])
        self.assertEqual(command.call("run", path, "-a", self.write("fixed.py", ELECTION))[0], 0)
        result = self.search("-a", "stale.py", "-n", "3", "-p", "term-leader", "-s", "2", "-o", ".", status=1)
        walk = result["failures"][0]
        self.assertEqual(walk["faults"][0], "0us hold on")
        renamed = self.write("renamed.py", source.replace("expire", "campaign"))
        status, _, errors = command.call("run", str(self.folder / walk["file"]), "-a", renamed)
        self.assertEqual(status, 3)
        self.assertIn("“expire”", errors.decode())

    def test_own_messages_keep_their_names(self):
        output = command.call("run", "-a", self.write("own.py", ELECTION), "--until=3s")[1].decode()
        self.assertRegex(output, r"sends VOTE \(term 1\)")
        self.assertNotIn("RequestVote", output)

    def test_leader_that_cannot_commit(self):
        stuck = self.write("stuck.py", edit("if index <= self.commit_index:", "if self.disk.term > 2 or index <= 0:"))
        result = self.search("-a", stuck, "-n", "3", "-p", "availability", "--runs=480", status=1)
        self.assertEqual([failure["property"] for failure in result["failures"]], ["progress"])

    def test_exception(self):
        raising = self.write("raising.py", edit("pass  # That term is over.", "raise KeyError('old')"))
        result = self.search("-a", raising, "-n", "3", "-p", "availability", "--runs=240", status=1)
        failure = result["failures"][0]
        self.assertEqual(failure["property"], "no-error")
        self.assertIn("KeyError", failure["reason"])

    def test_dying_program_is_shrunk(self):
        program = f"exec:{sys.executable} {self.write('dying.py', DYING)}"
        faults = ["1s crash 2", "2s crash 3", "3s crash 1", "4s recover 2", "5s recover 1"]
        arguments = [f"--fault={fault}" for fault in faults]
        result = self.search("-a", program, "-p", "single-leader", *arguments, status=0, name="shrink")
        failure = result["failures"][0]
        self.assertEqual(failure["property"], "no-error")
        self.assertEqual([fault.split(" ", 1)[1] for fault in failure["faults"]], ["crash 1", "recover 1"])


class Shrinking(Case):
    def test_keeps_the_property(self):
        noise = ["500ms write", "1s crash 5", "1.5s recover 5", "1.8s pause 4", "2s resume 4"]
        arguments = ["-a", "raft", "--rule=majority-of-live-nodes", "-p", "term-leader"]
        arguments += [f"--fault={fault}" for fault in [*noise, "3s partition 1,2|3,4,5", "3.1s crash 1"]]
        arguments += [f"--fault={fault}" for fault in ["3.2s partition 1|2|3|4|5", "9s heal"]]
        result = self.search(*arguments, "-o", "small.elector", status=0, name="shrink")
        failure = result["failures"][0]
        self.assertEqual((failure["property"], failure["stage"]), ("term-leader", "given-run"))
        self.assertEqual((len(failure["faults"]), failure["nodes"]), (1, 3))
        verdicts = self.get_verdicts(str(self.folder / "small.elector"), "--fail-on=term-leader", status=1)
        self.assertEqual(verdicts["term-leader"], "broken")


TWO_REQUESTS = ["0s hold on", "1ms campaign 1", "2ms campaign 2", "3ms deliver 1>3 ASK", "6ms deliver 2>3 ASK"]
CAMPAIGNS = "    def start_election(self):\n        self.expire()\n\n    def expire(self):"
VOTES_TWICE = ELECTION.replace(" and self.disk.voted_for in (None, sender)", "")

# It looks at the clock now and then, so the leader's messages restart no timer. Its bug is the size of the quorum.
READS_CLOCK = "import time\n" + ELECTION.replace("> len(self.ring) // 2", "== len(self.ring)").replace(
    "self.start()", "self.heard = time.monotonic()").replace("""\
        self.after((0.6, 1.2), self.expire)
""", """\
        self.heard = time.monotonic()
        self.look()

    def look(self):
        self.after((0.5, 1.0), self.look)
        if time.monotonic() - self.heard > 0.4 and self.leader != self.id:
            self.expire()
""").replace("self.cancel(self.expire)", "pass")


class Accounts(Case):
    def tell(self, source, faults, until="1s"):
        path = self.write("program.py", source.replace("    def expire(self):", CAMPAIGNS))
        status, output, errors = command.call("run", "-a", path, "-n", "3", "-u", until, "--beats", "--no-outlook",
                                              *(f"--fault={fault}" for fault in faults))
        self.assertEqual(status, 1, errors)
        return output.decode().split("The run violates")[1]

    def test_the_step_that_clears_a_vote_is_marked(self):
        source = ELECTION.replace("self.leader = sender", "self.leader, self.disk.voted_for = sender, None")
        text = self.tell(source, [*TWO_REQUESTS, "4ms deliver 3>1 VOTE", "5ms deliver 1>3 HEARTBEAT"])
        self.assertRegex(text, r"→.*Node 3 receives HEARTBEAT.*forgets its vote")
        self.assertIn("at most one candidate", text)

    def test_a_crash_is_blamed_only_if_it_loses_the_vote(self):
        faults = [*TWO_REQUESTS, "4ms crash 3", "5ms recover 3"]
        self.assertIn("at most one candidate", self.tell(VOTES_TWICE, faults))
        text = self.tell(ELECTION.replace("self.disk.voted_for", "self.voted_for")
                         .replace("    votes = frozenset()", "    votes = frozenset()\n    voted_for = None"), faults)
        self.assertRegex(text, r"→.*Node 3 recovers.*\n.*\n.*votedFor is persistent")

    def test_a_valid_timeout_is_not_marked_and_repetition_is_folded(self):
        text = self.tell(READS_CLOCK, ["0.1s campaign 3", "5s crash 3"], "40s")
        self.assertNotIn("→", text)
        self.assertRegex(text, r"(?s)becomes the leader.*crashes.*repeat until the run ends")

    def test_a_counterexample_has_an_account(self):
        path = str(self.folder / "found.elector")
        command.call("check", "-a", "raft", "-n", "3", "--rule=counts-stale-votes", "-o", path)
        status, output, _ = command.call("run", path, "--beats")
        self.assertEqual(status, 0)
        self.assertIn("counts only the votes of its current term", output.decode())


class AsTheyCome(Case):
    ENDLESS = "-a", "raft", "-n", "3", "--rule=counts-stale-votes", "-p", "term-leader", "-p", "term-vote"

    def test_a_failure_is_printed_and_saved_while_the_search_goes_on(self):
        with command.start("fuzz", *self.ENDLESS, "--runs=1000000000000", "-o", "out", cwd=self.folder) as process:
            line = next(line for line in process.stdout if b"Saved as" in line)
            self.assertTrue((self.folder / line.decode().split()[-1]).exists())
            self.assertIsNone(process.poll())
            process.send_signal(signal.SIGINT)
            self.assertEqual(process.wait(), 1)

    def test_first(self):
        self.assertEqual(len(self.search(*self.ENDLESS, "--runs=1000000000000", "--first", status=1)["failures"]), 1)

    def test_the_child_is_reaped(self):
        path = self.write("program.py", f"import os\nopen({str(self.folder / 'pid')!r}, 'w').write(str(os.getpid()))\n"
                          + DYING + "import time\ntime.sleep(60)\n")
        command.call("fuzz", "-a", f"exec:{sys.executable} {path}", "-n", "1", "--runs=1", "-p", "single-leader")
        self.assertRaises(ProcessLookupError, os.kill, int((self.folder / "pid").read_text()), 0)


class Adapters(Case):
    def test_a_scenario_without_an_algorithm_uses_the_names_of_the_program(self):
        path = self.write("a.elector", "[elector]\nversion=1\n[run]\nuntil=3s\n[faults]\n1=0s delay 1>2 ASK 1s\n")
        self.assertTrue(self.run_json(path, "-a", self.write("program.py", ELECTION))[0])
        self.assert_refused("run", path, "-a", "raft", words=["a.elector:6", "RequestVote"])

    def test_a_misspelled_option_gets_a_warning(self):
        path = self.write("program.py", ELECTION.replace('"raft"', '"raft check-qourum"'))
        status, _, errors = command.call("run", "-a", path, "-u", "1s", "--no-outlook")
        self.assertEqual(status, 0)
        self.assertRegex(errors.decode(), "warning.*check-qourum.*check-quorum")


if __name__ == "__main__":
    sys.exit(command.main())
