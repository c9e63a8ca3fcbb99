#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-fuzz-steps.py ELECTOR-CLI [TEST...]

Whether the steps of a failure show its cause: for a stuck cluster, two holders of a lock, and a flood. Also the advice
on a leader that keeps changing, and the order of the output. Rare failures are replayed, not searched for."""

import re
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parent.parent / "cli"))

import bug_reports  # noqa: E402
import command  # noqa: E402

PRE_VOTE, LOCK, RING = ((bug_reports.PROGRAMS / f"{name}.py").read_text()
                        for name in ("refused_pre_vote", "blind_renewal", "ring_flood"))
RAFT = Path(command.DATA, "assignments", "raft-reference.py").read_text()
ROUND = "Steps like the following repeat until the run ends:"

ENDLESS_TOKEN = """\
class Node:
    def start(self):
        if self.id == 1:
            self.send(self.next, "TOKEN", best=self.id)

    def on_token(self, sender, best):
        if best > max(self.ring):
            self.leader = self.id
        else:
            self.send(self.next, "TOKEN", best=max(best, self.id))
"""

GIVES_UP = """\
class Node:
    def start(self):
        self.tries = getattr(self, "tries", 0) + 1
        if self.id == 1 and self.tries < 6:
            self.send(2, "ASK")
            self.after(0.2, self.start)

    def on_ask(self, sender):
        if sender < 0:
            self.leader = sender
"""

RESTLESS_TIMER = """\
class Node:
    def start(self):
        self.after(0, self.start)
"""

ROTATION = """\
TOLERATES = "nothing"

class Node:
    def start(self):
        self.on_lead(0, max(self.ring))

    def on_lead(self, sender, who):
        self.leader = who
        if who == self.id:
            self.after(3, self.resign)

    def resign(self):
        self.leader = self.next
        self.broadcast("LEAD", who=self.next)
"""

NEEDS_MAJORITY = 'TOLERATES = "crashes"\n' + RAFT


def edit(source, old, new):
    assert source.count(old) == 1, old
    return source.replace(old, new)


CHECKS_OWNER = edit(LOCK, "def on_refresh(self, sender, sent):\n",
                    "def on_refresh(self, sender, sent):\n        if self.disk.owner != sender:\n            return\n")
CHECKS_OWNER = edit(CHECKS_OWNER, "self.expire()\n", "if self.disk.owner == sender:\n            self.expire()\n")

# Fewer polls make the search cheaper.
CHECKS_OWNER = edit(CHECKS_OWNER, "RETRY_PERIOD = 5", "RETRY_PERIOD = 19")


class Case(bug_reports.Case):
    def call(self, name, source, *arguments, faults=()):
        status, output, errors = command.call(name, self.write(source), "-n", "3", *arguments,
                                              *(f"--fault={fault}" for fault in faults))
        self.assertEqual((status, errors), (1, b""), output.decode())
        return output.decode()

    def cut_steps(self, output):
        return output.partition("The steps and messages that matter")[2].partition("At the end:")[0].strip()

    def fuzz(self, source, *arguments, faults=()):
        return self.cut_steps(self.call("fuzz", source, "--first", *arguments, faults=faults))

    def play(self, source, until, *arguments, faults=()):
        output = self.call("run", source, "-u", until, "--beats", "--no-outlook", *arguments, faults=faults)
        return self.cut_steps(output)


class Stalls(Case):
    def test_a_refused_pre_vote(self):
        steps = self.play(PRE_VOTE, "52s", "--seed=18967",
                          faults=("13s partition 1,2|3", "25.91s crash 1", "39s recover 1"))
        before, _, last_round = steps.partition(ROUND)
        self.assertRegex(before, r"start-up is shown only in part.*\n.* 1\. .*becomes the leader.*\n.*partitioned")
        self.assertRegex(last_round, r"Node 1 receives PRE_ASK .* rejects .* Lines 44, 45 decide: `loyal = self")
        self.assertRegex(last_round, r"Node 2 receives PRE_VOTE \(granted false.* ignores the message")
        self.assertRegex(last_round, r"Node 1 receives HEARTBEAT .* sets the timer “timeout”")
        self.assertEqual(last_round.count("“timeout” of node 2"), 1)

    def test_a_request_without_an_answer(self):
        last_round = self.play(edit(RAFT, "in (None, sender)", "== sender"), "15s").partition(ROUND)[2]
        self.assertRegex(last_round, r"receives REQUEST .* enters term \d+\. Line 29 decides")
        self.assertCountEqual(re.findall(r"“start_election” of node (\d)", last_round), "123")

    def test_a_counted_vote_is_not_ignored_and_a_paused_node_hides_no_round(self):
        source = edit(RAFT, "2 * len(self.votes) > len(self.ring)", "len(self.votes) == len(self.ring)")
        last_round = self.play(source, "15s", faults=["0.1s pause 3"]).partition(ROUND)[2]
        self.assertRegex(last_round, r"receives VOTE .* It sends nothing\. Line 37 decides")

    def test_one_lap_of_a_token(self):
        last_round = self.play(ENDLESS_TOKEN, "11s").partition(ROUND)[2]
        self.assertCountEqual(re.findall(r"Node (\d) receives TOKEN .* Line 7 decides", last_round), "123")

    def test_what_has_stopped_is_no_round(self):
        steps = self.play(GIVES_UP, "11s")
        self.assertNotIn(ROUND, steps)
        self.assertRegex(steps, r"It ignores the message\. Line 9 decides: `if sender < 0:`")


class Overlaps(Case):
    def test_the_steps_end_with_the_second_holder(self):
        faults = "1s clock 2 125%", "2s pause 3", "66s resume 3", "69s pause 2", "171.953001s resume 2"
        steps = self.play(LOCK, "220s", "--seed=473468", faults=faults)
        self.assertRegex(steps, r"start-up is shown only in part.*\n.* 1\. .*becomes the leader")
        self.assertRegex(steps, r"FREE from node 2.*\n(.*\n){2}.*Node 2 receives TAKEN .* becomes the leader\.$")

    def test_renewals_after_a_pause_are_shown_and_folded(self):
        source = edit(edit(LOCK, "            self.after(left, self.give_up)\n", ""), "100.0", "1000.0")
        steps = self.play(source, "200s", "--seed=473468", faults=("2s pause 3", "66s resume 3"))
        renewals = re.findall(r"receives REFRESH .* gives the lease", steps.partition("resumes")[2])
        self.assertIn(len(renewals), range(1, 7), steps)


class Floods(Case):
    def test_one_message_becomes_two(self):
        steps = self.fuzz(RING)
        (number,) = re.findall(r"(\d+)\. .*won true.* Here one message becomes 2\. Lines 13, 19 send them: `", steps)
        self.assertRegex(steps, rf"more steps like step {number} follow\.$")
        self.assertLess(steps.count("\n"), 15)

    def test_an_announcement_is_not_blamed(self):
        source = edit(PRE_VOTE, "self.heard.add(sender)\n", "self.heard.add(sender)\n        self.beat()\n")
        self.assertRegex(self.fuzz(source), r"receives ACK .* becomes 2\. Line 144 sends them: `self.beat\(\)`")

    def test_a_timer_without_delay(self):
        self.assertRegex(self.fuzz(RESTLESS_TIMER), ROUND + r"\n.*“start” .* sets the timer “start”")


class Advice(Case):
    def tell(self, source):
        """Returns what Find Bugs says of runs without faults."""
        return " ".join(finding["text"] for finding in bug_reports.find_bugs(self.write(source), 1)["findings"])

    def test_a_holder_may_release_its_lock(self):
        self.assertEqual(self.tell(CHECKS_OWNER), "")

    def test_a_holder_that_never_renews(self):
        self.assertIn("heartbeats", self.tell(edit(CHECKS_OWNER, '"REFRESH" if self.leader == self.id else ', "")))

    def test_a_holder_that_renews_only_once(self):
        once = edit(CHECKS_OWNER, "        if self.disk.owner != sender:\n            return\n",
                    "        if self.disk.owner != sender or self.renewed == sender:\n"
                    "            return self.refuse(sender)\n        self.renewed = sender\n")
        once = edit(once, "    def expire(self):\n", "    def expire(self):\n        self.renewed = None\n")
        once += "\n    renewed = None\n\n    def on_refused(self, sender):\n        pass\n"
        for refusal in "pass", 'self.send(sender, "REFUSED")':
            with self.subTest(refusal):
                self.assertIn("heartbeats", self.tell(f"{once}\n    def refuse(self, sender):\n        {refusal}\n"))

    def test_a_refusal_that_starts_a_timer_is_no_renewal(self):
        refused = edit(CHECKS_OWNER, "!= sender:\n            return\n",
                       '!= 0:\n            return self.send(sender, "NO")\n')
        refused += "\n    def on_no(self, sender):\n        self.after(30, self.calm)\n"
        self.assertIn("heartbeats", self.tell(refused + "\n    def calm(self):\n        pass\n"))

    def test_a_holder_that_polls_its_deadline(self):
        polls = edit(CHECKS_OWNER, "self.after(left, self.give_up)", "self.until = sent + RENEW_DEADLINE")
        polls = edit(polls, "    def tick(self):\n", "    def tick(self):\n        if self.leader == self.id "
                     "and time.monotonic() > self.until:\n            self.finish()\n")
        self.assertEqual(self.tell(polls), "")
        self.assertIn("heartbeats", self.tell(edit(polls, '"REFRESH" if self.leader == self.id else ', "")))
        refused = edit(polls, "!= sender:\n            return\n", '!= 0:\n            return self.send(sender, "NO")\n')
        refused = edit(refused, "sent + RENEW_DEADLINE\n", "sent + RENEW_DEADLINE - 10\n")
        self.assertIn("heartbeats", self.tell(refused + "\n    def on_no(self, sender):\n        pass\n"))

    def test_a_holder_whose_last_job_is_as_long_as_a_deadline(self):
        jobs = edit(CHECKS_OWNER, "self.after(WORK, self.finish)", "self.after(WORK, self.last_job)")
        self.assertEqual(self.tell(jobs + "\n    def last_job(self):\n        self.after(30, self.finish)\n"), "")

    def test_a_holder_that_renews_during_a_job_as_long_as_a_deadline(self):
        short = edit(CHECKS_OWNER, "WORK = 100.0", "WORK = 30.0")
        late = edit(short, "            if self.leader != self.id:\n",
                    "            self.renewals = self.renewals + 1 if self.leader == self.id else 0\n"
                    "            if self.renewals == 4:\n")
        self.assertEqual((self.tell(short), self.tell(late + "\n    renewals = 0\n")), ("", ""))

    def test_a_leader_that_resigns(self):
        self.assertRegex(self.tell(ROTATION), r"stepped down by itself\. \(Run")

    def test_rare_heartbeats_and_a_leader_that_times_out(self):
        for old, new in ("BEAT = 0.15", "BEAT = 0.9"), ("self.cancel(self.start_election)", "pass"):
            source = 'TOLERATES = "nothing"\n' + edit(RAFT, old, new)
            self.assertIn("between heartbeats", self.call("run", source, "-u", "41s", "--no-outlook"))


class Order(Case):
    def test_the_summary_comes_first_and_once(self):
        """The second summary takes a search of its own."""
        for source, faults, summary in ((RING, (), "Without faults, messages or steps multiply."),
                                        (NEEDS_MAJORITY, ("2s crash 1", "2s crash 2"), "Its declaration seems wrong")):
            output = self.call("fuzz", source, "--first", "--runs=1", faults=faults)
            self.assertTrue(output.startswith("The program fails. " + summary), output)
            self.assertEqual((output.count("The program fails."), output.count("✗")), (1, 1))


if __name__ == "__main__":
    sys.exit(command.main())
