#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-fuzz-reports.py ELECTOR-CLI [TEST...]

What elector-cli fuzz says at one of Elector's limits, of a lock without a holder, and as advice; and that it does not
pass a program whose failure it could have seen."""

import pathlib
import re
import shlex
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402

LOCK = pathlib.Path(command.DATA, "listings", "ttl_lock.py").read_text()

# The highest node leads for good. Node 1 runs STATEMENT when it recovers.
RECOVERS = """\
class Node:
    def start(self):
        self.leader = max(self.ring)

    def recover(self):
        self.start()
        if self.id == 1:
            STATEMENT

    def expire(self, key):
        pass

    def on_ping(self, sender):
        pass
"""

LIMITS = {
    "running timers": "for key in range(100): self.after(1, self.expire, key)",
    "3600 seconds": "self.after(4000, self.expire, 0)",
    "3,000 messages": "for _ in range(4000): self.send(2, 'PING')",
    "1 MiB": "self.data = 'x' * 2 ** 21",
    "The term exceeds Elector’s limit of 10,000,000": "self.disk.term = 10_000_001",
    "The term exceeds": "self.term = 10 ** 30",
    "commit index exceeds": "self.log, self.commit_index = [], 2 ** 32",
    "levels deep": "for _ in range(30): self.data = [getattr(self, 'data', 0)]",
}

# A command whose recovery sets more timers than a reply may have.
MANY_TIMERS = """\
import json, sys
for line in sys.stdin:
    request = json.loads(line)
    if request["type"] == "hello":
        reply = {"type": "hello", "version": 1, "messages": [], "timers": ["t"]}
    else:
        timers = [{"name": "t", "seconds": 1}] * 501 * (request["event"]["kind"] == "recover")
        reply = {"state": None, "disk": None, "leader": max(request["ring"]), "timers": timers}
    print(json.dumps(reply), flush=True)
"""

RAFT = pathlib.Path(command.DATA, "assignments", "raft-reference.py").read_text()
RAFT_WITH_LOG = pathlib.Path(command.DATA, "assignments", "raft-log-reference.py").read_text()
ACCEPTS_AT_ONCE = re.sub(r"(?s)(def client_write.*?)\n\n", r"\1\n        return True\n\n", RAFT_WITH_LOG, count=1)
HIDES_TERMS = (RAFT_WITH_LOG.replace("log[index - 1] if", "log[index - 1][1] if")
               .replace("append(self.disk.term)", "append(('x', self.disk.term))"))

# The highest node that was heard leads. Only a cut link keeps the nodes at odds for long enough to fail the assertion.
GOSSIP = """\
class Node:
    def start(self):
        self.leader, self.heard, self.disputes = max(self.ring), {}, 0
        self.beat()

    def tick(self):
        self.leader = max([self.id, *self.heard]) if 2 * (len(self.heard) + 1) > len(self.ring) else None
        self.disputes = self.disputes + 1 if set(self.heard.values()) - {self.leader} else 0
        assert self.disputes < 20
        self.heard = {}
        self.beat()

    def beat(self):
        self.after(0.5, self.tick)
        self.broadcast("HEARTBEAT", leader=self.leader)

    def on_heartbeat(self, sender, leader):
        self.heard[sender] = leader
"""

LOG_WITHOUT_TERMS = """\
TOLERATES = "nothing"

class Node:
    def start(self):
        self.leader, self.log = max(self.ring), []

    def client_write(self):
        self.log.append(1)
        return True
"""

DOUBLES_MESSAGES = """\
class Node:
    def start(self):
        self.leader = max(self.ring)
        self.broadcast("PING")

    def on_ping(self, sender):
        self.broadcast("PING")
"""


class Case(command.Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path = pathlib.Path(folder.name, "program.py")

    def search(self, source, *arguments, status, algorithm=None):
        self.path.write_text(source)
        got, output, errors = command.call("fuzz", "--format=json", "-a", algorithm or str(self.path), "-n", "3",
                                           "--runs=8", *arguments)
        self.assertEqual((got, errors), (status, b""), output)
        return command.parse_object(output)


class Limits(Case):
    ARGUMENTS = "-p", "single-leader", "-f", "1s crash 1", "-f", "2s recover 1"

    def assert_undecided(self, result, words):
        self.assertEqual((result["outcome"], result["failures"]), ("undecided", []))
        self.assertRegex(result["verdict"], f"one of Elector’s limits.*{words}")

    def test_a_limit_is_no_violation(self):
        for words, statement in LIMITS.items():
            with self.subTest(words):
                result = self.search(RECOVERS.replace("STATEMENT", statement), *self.ARGUMENTS, status=3)
                self.assert_undecided(result, words)

    def test_a_limit_of_the_pipe(self):
        algorithm = "exec:" + shlex.join([sys.executable, str(self.path)])
        self.assert_undecided(self.search(MANY_TIMERS, *self.ARGUMENTS, status=3, algorithm=algorithm), "500 entries")

    def test_a_term_beyond_the_limit_of_the_pipe(self):
        source = MANY_TIMERS.replace('"timers": timers', '"term": 2 ** 32 if timers else 1')
        source = source.replace('"messages": []', '"messages": [], "shows": ["term"]')
        algorithm = "exec:" + shlex.join([sys.executable, str(self.path)])
        self.assert_undecided(self.search(source, *self.ARGUMENTS, status=3, algorithm=algorithm), "The term exceeds")

    def test_the_highest_term_and_numbers_that_are_only_drawn(self):
        statement = "self.term, self.votes, self.log = 10_000_000, 2 ** 70, [(2 ** 40, 1)]"
        self.search(RECOVERS.replace("STATEMENT", statement), *self.ARGUMENTS, status=0)

    def test_a_mistake_is_still_one(self):
        for statement in "self.after(-1, self.expire, 0)", "self.data = open", "while True: pass":
            result = self.search(RECOVERS.replace("STATEMENT", statement), *self.ARGUMENTS, "--first", status=1)
            self.assertEqual([one["property"] for one in result["failures"]], ["no-error"])

    def test_the_search_goes_on_after_a_limit(self):
        source = RECOVERS.replace("STATEMENT", LIMITS["running timers"])
        result = self.search(source, *self.ARGUMENTS, "-p", "availability", "--first", status=1)
        self.assertEqual([one["property"] for one in result["failures"]], ["availability"])


class MissingHolder(Case):
    def tell(self, old, new, lock=LOCK):
        """Returns the account of a lock that the edit keeps from ever having a second holder."""
        self.assertEqual(LOCK.count(old), 1)
        [failure] = self.search(lock.replace(old, new), "-p", "availability", "--first", status=1)["failures"]
        account = failure["account"]
        late = [step["text"] for step in account["steps"] if step["time_us"] > failure["time_us"] - 5_000_000]
        waiting = re.findall(r"Node (\d+): .* request", "\n".join(account["nodes"]))
        return "\n".join(late), command.nonempty(waiting), account["nodes"]

    def test_requests_that_are_refused(self):
        late, waiting, _ = self.tell("""\
        if self.disk.key is None:
            self.grant(sender, token, sent)
""", """\
        if self.disk.used:
            self.send(sender, "BUSY")
        else:
            self.disk.used = True
            self.grant(sender, token, sent)

    def on_busy(self, sender):
        pass
""")
        for node in waiting:
            self.assertRegex(late, f"receives ACQUIRE .* from node {node}\\. It sends BUSY")
            self.assertIn(f"Node {node} receives BUSY", late)

    def test_requests_without_an_answer(self):
        late, waiting, _ = self.tell("self.disk.key = self.leader = None", "self.leader = None")
        for node in waiting:
            self.assertRegex(late, f"receives ACQUIRE .* from node {node}\\b")

    def test_a_store_that_is_neither_first_nor_last(self):
        lock = LOCK.replace("min(self.ring)", "sorted(self.ring)[1]").replace("\nSTORES =", "\nUNUSED =")
        late, waiting, _ = self.tell("self.disk.key is None", "False", lock)
        self.assertEqual(len(waiting), 2)
        for node in waiting:
            self.assertRegex(late, f"receives ACQUIRE .* from node {node}\\b")

    def test_candidates_that_have_stopped_asking(self):
        late, _, nodes = self.tell("        self.after(RETRY_PERIOD, self.poll)\n", "")
        self.assertNotIn("receives", late)
        self.assertRegex("\n".join(nodes), r"sent its last request at 0\.000 s")


class Verdicts(Case):
    def test_accepted_writes_must_be_kept(self):
        result = self.search(ACCEPTS_AT_ONCE, "--first", "--runs=400", status=1)
        self.assertEqual([one["property"] for one in result["failures"]], ["writes"])

    def test_the_model_checker_loses_a_write_only_where_a_run_does(self):
        """One term has one leader, which keeps its writes. Their later commit does not accept them a second time."""
        saved = self.path.with_suffix(".elector")
        self.path.write_text(ACCEPTS_AT_ONCE)
        check = "check", self.path, "--writes=1", "--crashes=0", "--pending=2"
        self.assertEqual(command.call(*check, "-p", "writes", "--max-terms=1")[0], 3)
        status, output, _ = command.call(*check, "-o", saved)
        self.assertEqual((status, b"an accepted write is lost" in output), (1, True))
        self.assertIn(b"Writes lost: 1", command.call("run", saved, "--trust", "--no-outlook")[1])

    def test_writes_into_a_misnamed_log_get_no_answer(self):
        write = "-n", "3", "-f", "3s write leader", "-u", "4s"
        count = "experiment", self.path, *write, "--measure=outage", "--runs=1"
        self.path.write_text(RAFT_WITH_LOG.replace("disk.log", "disk.entries"))
        for line in ("fuzz", self.path, "-p", "writes"), ("check", self.path, "--writes=1"), count:
            self.assert_refused(*line, words=["program.py:62:", "Name it self.disk.log"])
        status, output, _ = command.call("run", self.path, *write, "--no-outlook")
        self.assertEqual(status, 3)
        self.assertNotRegex(output.decode(), "✓.*write")
        self.assertEqual(command.call("run", self.path, "-u", "1s", "--no-outlook")[0], 0)
        self.path.write_text(HIDES_TERMS)
        self.assert_refused(*count, words=["does not show the leader’s term"])
        keeps_record = RAFT.replace("def start(self):\n", "def client_write(self):\n        self.served.append(1)\n\n"
                                    "    def start(self):\n        self.served = []\n")
        self.assertIn("served", keeps_record)
        for source in RAFT_WITH_LOG, keeps_record:
            self.path.write_text(source)
            self.assertEqual(command.call(*count)[0], 0)

    def test_who_owes_writes(self):
        for source, owes in ((RAFT_WITH_LOG, True), ('BASED_ON = "raft"\n' + RAFT_WITH_LOG, True),
                             ('BASED_ON = "bully"\n' + RAFT_WITH_LOG, False),
                             (RAFT_WITH_LOG.replace("client_write", "unused"), False)):
            self.assertEqual("writes" in self.search(source, "--time=1ms", status=3)["properties"], owes)
        self.assertNotIn("writes", self.search(LOG_WITHOUT_TERMS, status=0)["properties"])

    def test_a_log_that_cannot_be_read_is_undecided(self):
        for old, new, words in (("disk.log", "disk.entries", "no log"), ("disk.term", "disk.epoch", "no term")):
            self.assertIn(words, self.search(RAFT_WITH_LOG.replace(old, new), status=3)["verdict"])

    def test_a_second_wrong_name_earns_no_pass(self):
        source = RAFT_WITH_LOG.replace("disk.log", "disk.ops").replace("self.commit_index", "self.done")
        self.path.write_text(source)
        self.assertIn(b"self.disk.ops. Name it self.disk.log", command.call("run", self.path, "-u", "1ms")[1])
        self.path.write_text(RAFT_WITH_LOG.replace("def client_write", "def clientWrite"))
        self.assert_refused("fuzz", self.path, words=["named client_write"])

    def test_entries_of_another_form_are_undecided(self):
        bounds = "-p", "log-matching", "--writes=1", "--max-timeouts=1", "--crashes=0", "--max-terms=1"
        write = "-n", "3", "-f", "3s write leader", "-u", "25s", "--no-outlook"
        for form, place, status in ("42, TERM", 1, 3), ("'x', TERM", 1, 3), ("TERM, 42", 0, 0):
            entry = form.replace("TERM", "self.disk.term")
            source = RAFT_WITH_LOG.replace("log[index - 1] if", f"log[index - 1][{place}] if")
            self.path.write_text(source.replace("append(self.disk.term)", f"append(({entry}))"))
            self.assertEqual(command.call("check", self.path, *bounds)[0], status, entry)
            self.assertEqual(command.call("run", self.path, *write)[0], status, entry)

    def test_misread_terms_lose_no_write(self):
        source = RAFT_WITH_LOG.replace("log[index - 1] if", "log[index - 1][1] if")
        source = source.replace("append(self.disk.term)", "append((len(self.disk.log) + 1, self.disk.term))")
        self.path.write_text(source)
        status, output, _ = command.call("check", self.path, "--writes=2", "--assume=sync")
        self.assertEqual((status, "does not show the leader’s term" in output.decode()), (3, True))

    def test_entries_without_a_term_do_not_fail_progress(self):
        self.assertIn("no term in its log entries", self.search(HIDES_TERMS, "--first", status=3)["verdict"])

    def test_misread_terms_hide_no_failure_and_earn_no_pass(self):
        source = RAFT_WITH_LOG.replace("log[index - 1] if", "log[index - 1][1] if")
        source = source.replace("append(self.disk.term)", "append((42, self.disk.term))")
        write = "-n", "3", "-f", "3s write leader", "-u", "25s", "--no-outlook"
        never_commits = re.sub(r"self\.commit_index = .*", "self.commit_index = 0", source)
        for program, status in (never_commits, 1), ('TOLERATES = "partition"\n' + source, 3):
            self.path.write_text(program)
            self.assertEqual(command.call("run", self.path, *write)[0], status)
        self.search('BASED_ON = "bully"\n' + source, "-p", "log-matching", status=3)

    def test_a_flood_needs_no_fault(self):
        for head in "", 'TOLERATES = "nothing"\n':
            result = self.search(head + DOUBLES_MESSAGES, "--first", status=1)
            self.assertEqual(result["summary"], "The program fails. Without faults, messages or steps multiply.")

    def test_an_error_in_the_search_for_warnings_is_a_failure(self):
        result = self.search('TOLERATES = "partitions"\n' + GOSSIP, "--runs=1", status=1)
        self.assertEqual(([one["property"] for one in result["failures"]], result["warnings"]), (["no-error"], []))

    def test_a_stopped_search_for_warnings_is_undecided(self):
        """The claim has no random runs, so only the search for warnings is endless."""
        source = 'TOLERATES = "nothing"\n' + GOSSIP.replace("2 * (len(self.heard) + 1) > len(self.ring)", "True")
        result = self.search(source.replace("assert ", ""), "--runs=1000000000", "--time=300ms", status=3)
        self.assertEqual((result["outcome"], result["finished"]), ("undecided", False))

    def test_a_term_under_another_name_is_undecided(self):
        source = 'TOLERATES = "nothing"\n' + RECOVERS.replace("STATEMENT", "self.NAME = 1")
        self.assertIn("Name it self.term", self.search(source.replace("NAME", "currentTerm"), status=3)["verdict"])
        self.search(source.replace("NAME", "terminal"), status=0)


class Advice(Case):
    def test_a_lock_may_read_the_clock(self):
        result = self.search(LOCK, status=0)
        self.assertTrue(result["reduced"])
        self.assertNotRegex(result["verdict"], "reads the clock|keep no")


if __name__ == "__main__":
    sys.exit(command.main())
