#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-locks.py ELECTOR-CLI [TEST...]

The guarantees of a lease and of programs that are based on it, and the fault "clock"."""

import collections
import difflib
import itertools
import json
import os
import pathlib
import random
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import lock_styles  # noqa: E402
import own_time  # noqa: E402
import session_bugs  # noqa: E402
import session_variants as variants  # noqa: E402
import size  # noqa: E402
from ttl_bugs import BUGS, NO_DEADLINE  # noqa: E402

EXAMPLE = pathlib.Path(command.DATA, "listings", "ttl_lock.py").read_text()
LOCKS = pathlib.Path(__file__).parent / "locks"
COMPUTED_FAILOVER = "FAILOVER_TIME = 2 * (2 * LEASE_DURATION + LOCK_DELAY)"
ANNOUNCES_ONCE = """\
BASED_ON = "bully"
class Node:
    def start(self):
        if self.id == max(self.ring):
            self.leader = self.id
            self.broadcast("WINNER")
    def on_winner(self, sender):
        self.leader = sender
"""
READS_CLOCK = """\
import time
class Node:
    def start(self):
        self.after(4, self.ring_bell)
    def ring_bell(self):
        print(f"{time.monotonic():.3f}")
        self.after(4, self.ring_bell)
"""


class Case(command.Case):
    def write(self, source):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        pathlib.Path(folder.name, "lock.py").write_text(source)
        return folder.name + "/lock.py"

    def plant(self, *changes):
        source = EXAMPLE
        for old, new in changes:
            self.assertIn(old, source)
            source = source.replace(old, new)
        return self.write(source)

    def amend(self, name, *lines):
        return self.write("\n".join([(LOCKS / name).read_text(), *lines, ""]))

    def pipe(self, lock, **members):
        """A program that never elects."""
        hello = {"type": "hello", "version": 1, "based_on": "lease", "messages": [], "timers": [], "lock": lock,
                 **members}
        replies = json.dumps(hello), json.dumps(dict.fromkeys(("state", "disk", "leader")))
        path = self.write(f"import sys\nfor i, _ in enumerate(sys.stdin): print({replies}[i > 0], flush=True)\n")
        return f"exec:{sys.executable} {path}"

    def fuzz(self, *arguments, status):
        got, output, errors = command.call("fuzz", "--format=json", "--first", "-n", "3", *arguments)
        self.assertEqual((got, errors), (status, b""), output)
        return command.parse_object(output.decode())["failures"]

    def heading(self, path, *options):
        """What fuzz prints before it searches."""
        return command.call("fuzz", "-a", path, "-n", "3", "--time=1ms", *options)[1].decode()

    def play(self, algorithm, *faults, status=0, options=(), until="60s"):
        return self.run_json("-a", algorithm, "-n", "3", "-u", until, "--set=delay=50ms", "--no-outlook", "--all",
                             *options, *(f"--fault={fault}" for fault in faults), status=status)

    def judge(self, name, *arguments, **keywords):
        records, summary = self.play(*arguments, **keywords)
        verdict = next(item["verdict"] for item in summary["properties"] if item["name"] == name)
        reasons = [record["reason"] for record in records if record.get("property") == name]
        return {"verdict": verdict, "reason": " ".join(reasons),
                "why": next(item["why"] for item in summary["properties"] if item["name"] == name)}


class Guarantees(Case):
    def test_an_excuse_names_its_cause(self):
        for words, *faults in (("Node 2 was paused for 25 s", "5s pause 2", "30s resume 2"),
                               ("clock of node 2 ran at 50%", "5s clock 2 50%", "5s partition 2|1,3"),
                               ("clock of node 3 ran at 300%", "5s clock 3 300%", "5s partition 2|1,3"),
                               ("message to node 2 took 9 s", "5s delay 1>2 9s", "6.5s cut 2>1")):
            with self.subTest(words):
                found = self.judge("single-leader", "lease", *faults)
                self.assertEqual(found["verdict"], "broken")
                self.assertRegex(found["reason"], words + ".*(timely answers|margin of 3 s).*fencing")

    def test_the_summary_gives_an_excuse_once(self):
        output = command.call("run", "-a", "lease", "-n", "3", "-u", "40s", "--set=delay=50ms", "--no-outlook",
                              "--fault=5s clock 2 50%", "--fault=5s partition 2|1,3")[1].decode()
        self.assertEqual(output.partition("Messages sent")[2].count("ran at 50%"), 1)

    def test_a_holder_without_the_server_is_not_healthy(self):
        for fault in "cut 1-2", "cut 1>2", "cut 2>1", "crash 1", "pause 1":
            with self.subTest(fault):
                records, _ = self.play("lease", f"5s {fault}", until="30s")
                roles = [record["role"] for record in records if record["kind"] == "role" and record["node"] == 2]
                self.assertIn("leader", roles[:-1])
                self.assertEqual([record for record in records if record.get("property") == "stability"], [])

    def test_nothing_else_is_an_excuse(self):
        path = self.plant(NO_DEADLINE)
        for faults in ([], ["2s crash 3", "3s recover 3"], ["8s loss 10%", "12s loss 0%"],
                       ["5s pause 2", "7s resume 2"],
                       ["1s pause 3", "9s resume 3"], ["2s clock 2 90%"], ["1s pause 2", "6s resume 2"]):
            with self.subTest(faults):
                found = self.judge("single-leader", path, *faults, "25s partition 2|1,3", status=1)
                self.assertEqual(found["verdict"], "broken-promise")
                self.assertNotIn("fencing", found["why"])

    def test_a_lease_needs_the_server_and_no_majority(self):
        path = self.plant(BUGS["never expires"][1])
        self.assertEqual(self.judge("availability", path, "5s crash 2", status=1)["verdict"], "broken-promise")
        self.assertEqual(self.judge("availability", path, "5s crash 2", "5s crash 1")["verdict"], "holds")
        found = self.judge("availability", "lease", "5s partition 1,2|3,4,5", options=["-n", "5"], until="200s")
        self.assertEqual(found["verdict"], "holds")

    def test_verdicts_agree_with_a_count_of_holders(self):
        """With crashes and partitions alone, every overlap is a violation."""
        rng, seen = random.Random(1), set()
        for _ in range(60):
            start, victim = rng.randint(1000, 9000), rng.choice((2, 3))
            fault = rng.choice((f"cut 1-{victim}", f"cut 1>{victim}", f"crash {victim}"))
            _, output, _ = command.call("run", "-a", "lease", "-n", "3", "-u", "40s", "--format=json", "--all",
                                        "--no-outlook", f"--set=lease-duration={rng.choice((5, 9, 15))}s",
                                        f"--fault={start}ms {fault}")
            *records, summary = command.parse(output)
            holders, overlaps = set(), False
            for record, following in zip(records, [*records[1:], summary]):
                if record["kind"] in ("role", "crash"):
                    (holders.add if record.get("role") == "leader" else holders.discard)(record["node"])
                overlaps |= len(holders) > 1 and following["time_us"] > record["time_us"]
            verdict = next(item["verdict"] for item in summary["properties"] if item["name"] == "single-leader")
            self.assertEqual(verdict, "broken-promise" if overlaps else "holds", fault)
            seen.add(overlaps)
        self.assertEqual(seen, {False, True})

    def test_fencing(self):
        faults = "1s writes 1s", "5s pause 2", "30s resume 2"
        self.assertGreater(self.play("lease", *faults)[1]["writes"]["lost"], 0)
        self.assertEqual(self.play("lease", "0s fencing on", *faults)[1]["writes"]["lost"], 0)

    def test_fencing_wherever_the_store_is(self):
        faults = "0s fencing on", "1s write 1", "5s crash 1", "40s write 2"
        self.assertEqual(self.play(self.amend("store-last.py"), *faults)[1]["writes"]["accepted"], 2)

    def test_settings(self):
        for settings, margin, words in (([], 3, None), (["lease-duration=11s"], -1, "negative"),
                                        (["lease-duration=10s"], -2, "refuses a lease duration"),
                                        (["renew-deadline=2.4s"], 10.6, "refuses a renew deadline"),
                                        (["renew-deadline=2.5s"], 10.5, None)):
            summary = self.play("lease", options=[f"--set={setting}" for setting in settings], until="1s")[1]
            self.assertEqual(summary["lease_margin_us"], round(margin * 1e6))
            self.assertEqual(summary["lease_warning"] is None, words is None)
            self.assertIn(words or "", summary["lease_warning"] or "")

    def test_a_fraction_of_a_second(self):
        options = ["--set=lease-duration=2.9s", "--set=renew-deadline=2s", "--set=retry-period=500ms..1100ms"]
        summary = self.play("lease", options=options, until="1s")[1]
        self.assertEqual(summary["lease_margin_us"], 400_000)
        self.assertRegex(summary["lease_warning"], r"whole seconds, here to 2\ss, so its margin is -0\.5\ss")
        for duration, is_tight in ("3s", True), ("4s", False):
            summary = self.play("lease", options=[f"--set=lease-duration={duration}", *options[1:]], until="1s")[1]
            self.assertEqual("one renewal per second" in (summary["lease_warning"] or ""), is_tight)

    def test_release_on_cancel(self):
        """A program that is based on the option has its margin too."""
        program = self.plant(('BASED_ON = "lease"', 'BASED_ON = "lease release-on-cancel"'))
        self.assertEqual(self.play(program, until="1s")[1]["lease_margin_us"], -7_000_000)
        for duration, margin, status in (15, -7, 1), (23, 1, 0):
            options = ["--rule=release-on-cancel", f"--set=lease-duration={duration}s"]
            summary = self.play("lease", "10s partition 2|1,3", options=options, status=status)[1]
            self.assertEqual(summary["lease_margin_us"], margin * 1_000_000)


class Excuses(Case):
    def find_longest_overlap(self, records, end):
        holders, paused, since, longest = set(), set(), None, 0
        for record in [*records, {"kind": "end", "time_us": end}]:
            if since is not None:
                longest = max(longest, record["time_us"] - since)
            if record["kind"] in ("role", "crash"):
                (holders.add if record.get("role") == "leader" else holders.discard)(record["node"])
            if record["kind"] in ("pause", "resume"):
                (paused.add if record["kind"] == "pause" else paused.discard)(record["node"])
            since = (since or record["time_us"]) if len(holders - paused) > 1 else None
        return longest

    def test_a_harmless_fault_excuses_no_long_overlap(self):
        unknown_margin = self.plant(NO_DEADLINE, ("RENEW_DEADLINE", "VALIDITY"))
        rng, n_long = random.Random(2), 0
        for _ in range(30):
            start, node = rng.randint(3000, 9000), rng.choice((2, 2, 3))
            time = start + rng.randint(-2000, 4000)
            harmless = rng.choice(([f"{time}ms pause {node}", f"{time + 1}ms resume {node}"],
                                   [f"{time}ms delay 1>{node} 51ms"], [f"{time}ms clock {node} 100.01%"],
                                   [f"{time}ms clock 1 100.01%"]))
            lock = rng.choice((["lease", f"--set=lease-duration={rng.randint(4, 9)}s"], [unknown_margin]))
            arguments = ["run", "-a", *lock, "-n", "3", "-u", "40s", "--set=delay=50ms", "--format=json", "--all",
                         "--no-outlook", *(f"--fault={fault}" for fault in [f"{start}ms cut 1-2", *harmless])]
            status, output, _ = command.call(*arguments)
            *records, summary = command.parse(output)[1:]
            if self.find_longest_overlap(records, summary["time_us"]) >= 1_000_000:
                n_long += 1
                self.assertEqual(status, 1, arguments)
        self.assertGreaterEqual(n_long, 10)

    def test_a_holder_gets_a_lease_duration_of_its_own_time(self):
        """The wait begins before 1 s. The holder resumes at 17 s, and never stops."""
        path, faults = self.amend("misscount.py"), ("1s pause 2", "17s resume 2")
        self.assertEqual(self.judge("single-leader", path, *faults, until="31s")["verdict"], "broken")
        found = self.judge("single-leader", path, *faults, until="32.5s", status=1)
        self.assertIn("since 17.00 s", found["why"])
        self.assertIn("since 17.00 s", self.judge("single-leader", path, *faults, until="100s", status=1)["why"])

    def test_a_pause_excuses_only_if_it_exceeds_the_margin(self):
        """The margin is 3 s. Node 3 takes over at 24.1 s, when node 2 has had less than a lease duration."""
        for resume, verdict, status in ("12.5s", "broken-promise", 1), ("13.5s", "broken", 0):
            found = self.judge("single-leader", self.amend("overstay.py"), "9s cut 1-2", "10s pause 2",
                               f"{resume} resume 2", until="25s", status=status)
            self.assertEqual(found["verdict"], verdict)

    def test_the_newer_holder_can_have_the_excuse(self):
        """Node 2 reads its grant only after it has expired, so the older holder, node 3, is the rightful one."""
        found = self.judge("single-leader", "lease", "0s cut 1-3", "175ms pause 2", "1s heal", "30s resume 2")
        self.assertEqual(found["verdict"], "broken")
        self.assertIn("Node 2 was paused", found["why"])

    def test_a_short_pause_does_not_excuse_a_negative_margin(self):
        self.run_json("-a", "lease", "-n", "3", "-u", "40s", "--set=lease-duration=9s", "-f", "10s partition 2|1,3",
                      "-f", "11s pause 2", "-f", "11.001s resume 2", status=1)
        self.fuzz("-a", "lease", "--set=lease-duration=5s", "--set=delay=80ms", status=1)

    def test_a_late_answer_excuses_only_a_lock_that_needs_timely_ones(self):
        faults = "1s delay 1>2 7s", "3s cut 2>1"
        self.play(self.amend("from-answer.py"), *faults, status=1)
        self.assertEqual(self.judge("single-leader", self.plant(), *faults)["verdict"], "holds")
        found = self.judge("single-leader", self.amend("from-answer.py", "NEEDS_TIMELY_ANSWERS = True"), *faults)
        self.assertEqual(found["verdict"], "broken")
        self.assertIn("assumes timely answers", found["why"])
        self.assertEqual(self.fuzz("-a", self.amend("from-answer.py"), status=1)[0]["property"], "single-leader")

    def test_drift_is_tried_without_literal_constants(self):
        source = (LOCKS / "stamp-derived.py").read_text()
        for variant in source, source.replace("RENEW_DEADLINE", "VALIDITY"):
            self.assertEqual(self.fuzz("-a", self.write(variant), status=1)[0]["property"], "single-leader")

    def test_a_forced_timer_excuses_the_time_that_it_skips(self):
        faults = "5s cut 1-2", "6s fire 1 expire"
        self.assertEqual(self.judge("single-leader", self.plant(), *faults)["verdict"], "broken")
        self.play(self.plant(NO_DEADLINE), *faults, status=1)


def draw_run(rng):
    """Returns a lock with its options, the nodes that use no time, whether it is correct, and random faults."""
    lock, clockless, is_correct = rng.choice((
        (["lease"], [1], True),
        (["lease", "--rule=release-on-cancel"], [1], False),
        ([f"{command.DATA}/listings/lease_lock.py"], [1], True),
        ([f"{command.DATA}/listings/ttl_lock.py"], [], True),
        ([str(LOCKS / "overstay.py")], [], False),
        ([str(LOCKS / "forever.py")], [], False)))
    cut = rng.randint(5000, 20_000)
    faults = ["0s cut 1-3", "0s cut 1-4", "400ms heal", f"{cut}ms cut 1-2"]
    if rng.random() < 0.6:
        faults.append(rng.choice((f"1s clock 2 {rng.randint(35, 90)}%", f"1s clock 3 {rng.randint(110, 300)}%",
                                  f"{cut}ms stall 2 {rng.randint(1000, 4500)}ms every 5s")))
    for _ in range(rng.randint(0, 3)):
        time, node = rng.randint(500, 30_000), rng.choice((1, 2, 2, 2, 3, 4))
        length = round(10 ** rng.uniform(2.5, 4.5))
        faults += rng.choice((
            [f"{time}ms pause {node}", f"{time + length}ms resume {node}"],
            [f"{time}ms stall {node} {length // 4}ms every {length // rng.randint(1, 3)}ms"],
            [f"{time}ms clock {node} {round(100 * 3 ** rng.uniform(-1, 1))}%"],
            [f"{time}ms cut 1-{max(node, 2)}", f"{time + 10_000 + length}ms restore 1-{max(node, 2)}"],
            [f"{time}ms cut 1-{max(node, 2)}"]))
    arguments = ["-a", *lock, "-n", "4", "-u", "60s", f"--seed={rng.randint(1, 999)}", "--no-outlook"]
    return [*arguments, *(f"--fault={fault}" for fault in faults)], clockless, is_correct


class OwnTime(Case):
    def run_text(self, algorithm, until, *faults, options=(), status):
        got, output, _ = command.call("run", "-a", str(algorithm), "-n", "3", "-u", until, "--beats", *options,
                                      *(f"--fault={fault}" for fault in faults))
        self.assertEqual(got, status, faults)
        return output.decode()

    def test_verdicts_agree_with_the_oracle(self):
        rng, seen = random.Random(int(os.environ.get("ELECTOR_TEST_SEED", "1"))), collections.Counter()
        for _ in range(int(os.environ.get("ELECTOR_TEST_RUNS", size.scale(80)))):
            arguments, clockless, is_correct = draw_run(rng)
            records = command.parse(command.call("run", "--format=json", *arguments)[1])[1:]
            expected = own_time.judge(records, 4, 15_000_000, records[-1]["lease_margin_us"], clockless)
            verdict = next(item["verdict"] for item in records[-1]["properties"] if item["name"] == "single-leader")
            self.assertEqual(verdict == "broken-promise", expected == "blamed", arguments)
            self.assertFalse(is_correct and expected == "blamed", arguments)
            self.assertTrue(expected != "excused" or verdict == "broken", arguments)
            seen[expected] += 1
        self.assertGreaterEqual(min(seen[name] for name in ("holds", "excused", "blamed")), 3, seen)

    def test_verdicts_agree_after_thousands_of_stalls(self):
        """Elector has then forgotten most of them."""
        seen = set()
        for lock, stall, until in itertools.product(("overstay.py", "forever.py"), (5, 14, 25), (125, 150)):
            records = command.parse(command.call(
                "run", "--format=json", "-a", str(LOCKS / lock), "-n", "3", f"--until={until}s", "--no-outlook",
                "-f", "0s cut 1-3", "-f", "1s heal", "-f", f"1s stall 2 {stall}ms every 40ms", "-f", "107s cut 1-2")[1])
            expected = own_time.judge(records[1:], 3, 15_000_000, records[-1]["lease_margin_us"], [])
            verdict = next(item["verdict"] for item in records[-1]["properties"] if item["name"] == "single-leader")
            self.assertEqual(verdict, {"blamed": "broken-promise", "excused": "broken"}.get(expected, "holds"))
            seen.add(expected)
        self.assertLessEqual({"excused", "blamed"}, seen)

    def test_a_clock_counts_unless_its_node_was_down_for_the_whole_wait(self):
        for recovery, status in ([], 1), (["60s recover 4"], 1), (["3s recover 4"], 0):
            self.run_text(LOCKS / "overstay.py", "70s", "30s cut 1-2", "1s crash 4", "2s clock 4 200%", "2s cut 1-4",
                          *recovery, options=["-n", "4"], status=status)

    def test_old_stalls_excuse_nothing(self):
        for lock, *options in [LOCKS / "overstay.py"], ["lease", "--rule=release-on-cancel"]:
            self.run_text(lock, "360s", "1s stall 2 50ms every 1s", "300s cut 1-2", options=options, status=1)

    def test_a_stall_does_not_end_an_overlap(self):
        faults = "5s cut 1-2", "5s stall 2 3s every 5s"
        for until in "599s", "600s", "601s":
            text = self.run_text(LOCKS / "forever.py", until, *faults, status=1)
            self.assertRegex(text, r"have both been leading for the last 5[78]\d")
            self.assertIn("Split brain: nodes 2 and 3 accept", text)

    def test_a_slow_successor_excuses_nothing(self):
        self.run_text(LOCKS / "overstay.py", "70s", "30s cut 1-2", "1s clock 3 75%", status=1)

    def test_only_a_clock_that_is_used_counts(self):
        faults = "1s clock 1 110%", "10s cut 1-2"
        self.run_text("lease", "40s", *faults, options=["--rule=release-on-cancel"], status=1)
        for lock in "lease", f"{command.DATA}/listings/lease_lock.py":
            found = self.judge("single-leader", lock, "1s clock 1 300%", "1s clock 3 200%", "10s cut 1-2")
            self.assertIn("clock of node 3 ran at 200%", found["why"])
        found = self.judge("single-leader", self.amend("overstay.py"), "1s clock 1 900%", "10s cut 1-2", until="13s")
        self.assertIn("clock of node 1 ran at 900%", found["why"])

    def test_the_costliest_fault_is_named(self):
        for words, pause, rate in ("paused for 9 s", "19s", 90), ("node 2 ran at 40%", "11s", 40):
            found = self.judge("single-leader", self.amend("overstay.py"), f"1s clock 2 {rate}%", "9s cut 1-2",
                               "10s pause 2", f"{pause} resume 2", until="28s")
            self.assertIn(words, found["why"])


class Stability(Case):
    def test_a_holder_that_gives_up_undisturbed(self):
        path = self.amend("fixed-terms.py")
        for faults in [], ["1s crash 3"], ["1s stall 1ms every 1s"], ["1s cut 1-3"]:
            found = self.judge("stability", path, *faults, until="100s")
            self.assertEqual(found["verdict"], "broken")
            self.assertIn("gave up the lock", found["why"])
        self.assertEqual(self.fuzz("-a", path, "-p", "stability", status=1)[0]["property"], "stability")

    def test_correct_locks_are_stable(self):
        self.fuzz("-a", "lease", "-p", "stability", "--runs=200", status=0)
        for lock in self.plant(), self.amend("abdicates.py", "FIXED = True"):
            self.assertEqual(self.judge("stability", lock, "5s crash 3", "9s recover 3")["verdict"], "holds")

    def test_a_search_needs_a_store_and_a_candidate(self):
        path = self.amend("forever.py")
        self.assert_refused("fuzz", "-a", path, "-n", "1", words=["no node is a candidate", "3 nodes"])
        self.assert_refused("fuzz", "-a", path, "--set=stores=5", words=["no node is a candidate", "7 nodes"])
        self.assert_refused("fuzz", "-a", path, "--set=stores=0", words=["store"])
        self.assert_refused("fuzz", "-a", path, "-n", "3", "--down=2,3", words=["every candidate"])

    def test_a_search_warns_of_the_settings(self):
        self.assertIn("Warning: client-go rounds", self.heading("lease", "--set=lease-duration=15.5s"))


class Assumptions(Case):
    def test_a_store_need_not_have_the_lowest_id(self):
        path = self.amend("store-last.py")
        for faults in [], ["5s crash 3"], ["5s cut 1-3", "5s cut 2-3"], ["5s crash 1"]:
            self.play(path, *faults, until="120s")

    def test_a_store_in_the_middle_is_not_guessed(self):
        path = self.plant(("STORES = 1", "#"), ("min(self.ring)", "sorted(self.ring)[1]"))
        for node in 1, 2, 3:
            self.play(path, f"5s crash {node}", until="120s")

    def test_a_former_holder_is_no_store(self):
        path = self.plant(("STORES = 1", "#"), BUGS["never expires"][1])
        self.play(path, "5s crash 2", status=1)
        self.play(path, "5s crash 2", "5s crash 3", options=["-n", "4"])
        self.play(self.plant(BUGS["never expires"][1]), "5s crash 2", "5s crash 3", options=["-n", "4"], status=1)

    def test_several_stores(self):
        path = self.amend("redlock.py", "STORES = 3")
        for faults, verdict in (["5s crash 1"], "holds"), (["5s crash 2", "5s crash 3"], "broken"):
            found = self.judge("availability", path, *faults, options=["-n", "5"], until="120s")
            self.assertEqual(found["verdict"], verdict)

    def test_failover_time(self):
        self.assertIn("failover may take 28 s", self.fuzz("-a", self.amend("lockdelay.py"), status=1)[0]["reason"])
        self.play(self.amend("lockdelay.py", COMPUTED_FAILOVER), "5s crash 2")
        path = self.amend("lockdelay.py", "FAILOVER_TIME = 45")
        self.play(path, "5s crash 2")
        self.play(path, "5s crash 2", options=["--set=failover-time=20s"], status=1)

    def test_handover_time(self):
        path = self.amend("slow-handover.py", "HANDOVER_TIME = 3")
        self.assertIn("handover may take 3 s", self.fuzz("-a", path, status=1)[0]["reason"])
        self.play(path, "5s shutdown 2", status=1)
        self.play(path, "5s crash 2")
        self.play(path, "5s shutdown 2", "6s cut 1-3", "7s heal")
        self.play(self.amend("slow-handover.py"), "5s shutdown 2")
        self.play(self.amend("slow-handover.py", "HANDOVER_TIME = 3", "FIXED = True"), "5s shutdown 2")

    def test_stability_is_checked_on_request(self):
        self.fuzz("-a", self.amend("abdicates.py"), "-p", "stability", status=1)

    def test_the_search_prints_them(self):
        output = self.heading(self.amend("store-last.py", "STORES = -1", "HANDOVER_TIME = 4"))
        self.assertIn("Assumptions: 1 store, with the highest id; failover within 39.6 s; handover within 4 s; "
                      "a margin of 3 s; answers may arrive late.", output)

    def test_behind_a_pipe(self):
        program = self.pipe({"stores": -1, "failover_time": 7})
        self.assertIn("failover may take 7 s", self.judge("availability", program, until="8s", status=1)["why"])
        self.play(program, "0s crash 1", until="8s", status=1)
        self.play(program, "0s crash 3", until="8s")
        for name, value in ("stores", 0), ("stores", "1"), ("handover_time", -1), ("needs_timely_answers", 1):
            self.assert_refused("run", "-a", self.pipe({name: value}), words=[name])


class Constants(Case):
    def save(self, source):
        """Returns a run that carries its program, whose id is "lock"."""
        path = pathlib.Path(self.write(source)).with_suffix(".elector")
        command.call("run", "-a", str(path.with_suffix(".py")), "-n", "3", "-u", "60s", "-f", "5s crash 2",
                     "-o", str(path))
        path.with_suffix(".py").unlink()
        return path

    def test_a_constant_that_the_code_reads_is_a_declaration(self):
        path = self.plant(("min(self.ring)", "sorted(self.ring)[:STORES][0]"))
        self.assertIn("Assumptions: 1 store, with the lowest id;", self.heading(path))
        for name, line, fault in (("store-last.py", "FAILOVER_TIME = 1", "5s crash 1"),
                                  ("slow-handover.py", "HANDOVER_TIME = 3", "5s shutdown 2"),
                                  ("store-last.py", "STORES = 1", "5s crash 3")):
            with self.subTest(line):
                self.play(self.amend(name), fault)
                self.play(self.amend(name, line, f"Node.COPY = [{line.split()[0]}]"), fault, status=1)

    def test_a_saved_run_with_an_invalid_constant_plays_but_is_not_searched(self):
        path = str(self.save((LOCKS / "stores-list.py").read_text()))
        *_, summary = command.parse(command.call("run", "--trust", "--format=json", path)[1])
        self.assertEqual((summary["time_us"], summary["leaders"]), (60_000_000, [3]))
        for search in "fuzz", "check":
            self.assert_refused(search, "--trust", path, words=["STORES must be"])

    def test_a_saved_limit_without_a_unit(self):
        """Release 1.11.0 saved the limit like this if the code read it."""
        path = self.save(f"{EXAMPLE}\nFAILOVER_TIME = 45\nNode.COPY = [FAILOVER_TIME]\n")
        saved, again = path.read_text(), str(path.with_stem("again"))
        self.assertIn("\nfailover-time=45s\n", saved)
        for seconds, duration, status in (45, "45s", 0), (2, "2s", 1), (0, "0us", 0):
            path.write_text(saved.replace("\nfailover-time=45s\n", f"\nfailover-time={seconds}\n"))
            self.run_json("--trust", str(path), "-o", again, status=status)
            self.assertIn(f"\nfailover-time={duration}\n", pathlib.Path(again).read_text())
            self.run_json("--trust", again, status=status)

    def test_a_typed_limit_needs_a_unit_and_a_length(self):
        for value, words in ("500", "not a duration"), ("0s", "at least 1ms"):
            self.assert_refused("fuzz", "-a", str(LOCKS / "derived-limit.py"), f"--set=handover-time={value}",
                                words=[words])

    def test_another_program_needs_the_unit(self):
        path = self.write(f"FAILOVER_TIME = 5.0\n{ANNOUNCES_ONCE}")
        self.assert_refused("run", "-a", path, "--set=failover-time=5", words=["not a duration"])

    def test_a_value_that_is_no_declaration(self):
        for name, *values in (("STORES", "0", "2.5", "1, 2", "[1]", "'3'", "True", "1000", "lambda: 1"),
                              ("HANDOVER_TIME", "1, 2", "None", "0.0"),
                              ("FAILOVER_TIME", "0", "-1", "'60s'", "60000", "0.5, 1", "float('nan')"),
                              ("NEEDS_TIMELY_ANSWERS", "1", "'no'")):
            for value in values:
                with self.subTest(name, value=value):
                    path = self.plant(("STORES = 1", f"{name} = {value}"))
                    self.assert_refused("fuzz", "-a", path, words=[f"{name} must be"])

    def test_an_attribute_of_the_class_declares_nothing(self):
        members = "STORES = [1]; FAILOVER_TIME = 0.1; HANDOVER_TIME = 0.001; NEEDS_TIMELY_ANSWERS = 'no'"
        path = self.plant(("STORES = 1", "#"), ("class Node:", f"class Node:\n    {members}"))
        self.assertRegex(self.heading(path), "STORES is not declared.*failover within 39.6 s; a margin.*arrive late")

    def test_a_broken_lock_still_fails(self):
        for line in ("STORES = [1]", "FAILOVER_TIME = 1\nclass Own: COPY = FAILOVER_TIME",
                     "STORES = 1\nclass Own: COPY = STORES"):
            path = self.plant(("STORES = 1", line), BUGS["never expires"][1])
            self.assertEqual(command.call("run", "-a", path, "-n", "3", "-u", "60s", "-f", "5s crash 2")[0], 1)

    def test_a_run_does_not_pass_by_an_invalid_limit(self):
        for value, status in ("'1s'", 3), ("1", 1), ("60", 0):
            path = self.plant(("STORES = 1", f"STORES = 1\nFAILOVER_TIME = {value}"))
            self.assertEqual(command.call("run", "-a", path, "-n", "3", "-u", "70s", "-f", "5s crash 2")[0], status)

    def test_computed_times(self):
        path = self.plant(("LEASE_DURATION = 15", "TTL = 6\nLEASE_DURATION = 2 * TTL"))
        self.assertIn("failover within 33.6 s; a margin of 0 s", self.heading(path))
        self.assertIn("failover within 21 s; handover within 3 s", self.heading(self.amend("derived-limit.py")))

    def test_parameters_behind_a_pipe(self):
        for name, value in ("failover-time", 0), ("handover-time", [1, 2]), ("stores", 0.5):
            program = self.pipe(None, parameters=[{"name": name, "value": value}])
            self.assert_refused("fuzz", "-a", program, words=[name.upper().replace("-", "_")])
        for lock in None, {"failover_time": 60}:
            self.play(self.pipe(lock, parameters=[{"name": "failover-time", "value": 1}]), until="8s", status=1)


class Styles(Case):
    def check(self, styles, *options):
        for style in styles:
            source = lock_styles.write(**style)
            nodes = "-n", str(abs(style["stores"]) + 2)
            with self.subTest(style):
                self.fuzz("-a", self.write(source), *nodes, *options, status=0)
            for bug, (violated, _) in lock_styles.BUGS.items():
                with self.subTest(style, bug=bug):
                    failures = self.fuzz("-a", self.write(lock_styles.plant(source, bug)), *nodes, status=1)
                    self.assertEqual(failures[0]["property"], violated)

    def test_sample(self):
        self.check(lock_styles.list_styles(1), f"--runs={size.scale(200)}")

    def test_campaign(self):
        self.check(lock_styles.list_styles(24))


class Search(Case):
    def test_correct_locks_pass(self):
        for seed in 1, 2, 3:  # The last two combine a standby's fast clock with a late answer.
            self.fuzz("-a", "lease", f"--seed={seed}", status=0)
        self.fuzz("-a", self.plant(), f"--runs={size.scale(200)}", status=0)

    def test_a_negative_margin_is_found(self):
        failure, = self.fuzz("-a", "lease", "--set=lease-duration=11s", status=1)
        self.assertRegex(" ".join(step["text"] for step in failure["account"]["steps"]),
                         "becomes the leader.*timer “lease”.*becomes the leader.$")

    def test_a_violation_of_the_search_is_one_in_a_run(self):
        with tempfile.TemporaryDirectory() as folder:
            for seed in range(1, 6):
                self.fuzz("-a", "lease", "--rule=release-on-cancel", f"--seed={seed}", "-o", f"{folder}/{seed}",
                          status=1)
                path, = pathlib.Path(folder, str(seed)).iterdir()
                _, summary = self.run_json(str(path), status=1)
                verdicts = {item["name"]: item["verdict"] for item in summary["properties"]}
                self.assertEqual(verdicts["single-leader"], "broken-promise")

    def test_bugs_are_found(self):
        for name, (violated, change) in BUGS.items():
            with self.subTest(name):
                self.assertEqual(self.fuzz("-a", self.plant(change), status=1)[0]["property"], violated)


class Sessions(Case):
    PATH = f"{command.DATA}/listings/session_lock.py"

    def list_holders(self, *faults, path=PATH):
        records, summary = self.play(path, *faults, until="45s")
        self.assertEqual({item["verdict"] for item in summary["properties"]} - {"holds", "broken"}, set())
        return [(record["node"], record["time_us"] // 1_000_000) for record in records
                if record["kind"] == "role" and record["role"] == "leader"]

    def test_the_next_in_line_takes_over(self):
        """The last keep-alive before the crash is sent between 4 s and 4.8 s."""
        self.assertEqual(self.list_holders("5s shutdown 2"), [(2, 0), (3, 5)])
        self.assertEqual(self.list_holders("5s crash 2"), [(2, 0), (3, 19)])

    def test_a_restart_of_the_store_renews_the_sessions(self):
        self.assertEqual(self.list_holders("5s crash 2", "6s crash 1", "10s recover 1"), [(2, 0), (3, 25)])

    def test_a_deleted_key_goes_to_the_back(self):
        resign = ("\n    def start_election(self):\n        self.queued = self.first = False\n"
                  "        self.disconnect()\n        self.ask('DELETE', key=self.key)\n")
        path = self.write(pathlib.Path(self.PATH).read_text() + resign)
        self.assertEqual(self.list_holders("5s campaign 2", "20s campaign 3", path=path), [(2, 0), (3, 5), (2, 20)])

    def test_the_account_shows_each_bug(self):
        source = pathlib.Path(self.PATH).read_text()
        for name, bug in session_bugs.BUGS.items():
            with self.subTest(name):
                planted = session_bugs.plant(source, bug)
                self.assertEqual(planted.partition("class Store")[2], source.partition("class Store")[2])
                self.assertLessEqual(sum(line[0] in "+-" for line in difflib.ndiff(source.split("\n"),
                                                                                   planted.split("\n"))), 10)
                self.play(self.PATH, *bug.faults, until="70s")
                status, output, _ = command.call("run", "-a", self.write(planted), "-n", "3", "-u", "70s", "--beats",
                                                 "--set=delay=50ms", "--no-outlook",
                                                 *(f"--fault={fault}" for fault in bug.faults))
                self.assertEqual(status, 1)
                self.assertRegex(output.decode().partition("The steps and messages that matter")[2], "(?m)" + bug.step)

    def test_the_account_shows_what_the_owner_did(self):
        """The owner notes each answer, long after the step that goes wrong."""
        note = "        if not ok or"
        source = (LOCKS / "hook-fails.py").read_text().replace(note, "        self.heard = at\n" + note)
        remark = 'print("the start-up hook failed")'
        for variant, pattern in ((source, "sets failed to True.* prints “the start-up hook failed”"),
                                 (source.replace(remark, "pass"), "sets failed to True"),
                                 (source.replace(remark, "self.after(5, self.warn)")
                                  + "\n    def warn(self):\n        print('still down')\n", "prints “still down”")):
            failure, = self.fuzz("-a", self.write(variant), status=1)
            self.assertRegex("\n".join(step["text"] for step in failure["account"]["steps"]), pattern)


class Watches(Case):
    LOST_NOTICE = "5s shutdown 2", "5s cut 3-1", "9s heal"
    LOST_ANSWER = "160ms cut 2-1", "2s heal"

    def explain(self, source, *faults, status):
        """Returns the key events and the account."""
        got, output, errors = command.call("run", "-a", self.write(source), "-n", "3", "-u", "70s", "--beats",
                                           "--set=delay=50ms", "--no-outlook", *(f"--fault={item}" for item in faults))
        self.assertEqual((got, errors), (status, b""), output.decode())
        self.assertNotIn("error", output.decode())
        return output.decode().partition("The steps and messages that matter")[::2]

    def test_a_watch_survives_a_lost_message(self):
        for name, source in variants.CORRECT.items():
            with self.subTest(name):
                self.assertIn("3 becomes the holder", self.explain(source, *self.LOST_NOTICE, status=0)[0])
        for faults in ("310ms cut 3>1", "1s heal"), ("1s crash 1", "2s recover 1"):
            self.explain(variants.CORRECT["watcher"], *faults, "5s shutdown 2", status=0)

    def test_the_example_creates_once(self):
        records, _ = self.play(Sessions.PATH, *self.LOST_NOTICE)
        sent = collections.Counter(record["message"] for record in records if record["kind"] == "send")
        self.assertEqual((sent["CREATE"], sent["FIRST"]), (2, 3))

    def test_the_account_names_a_lost_notice(self):
        for fault, repair, words in (("cut 3-1", "restore 3-1", "between nodes 1 and 3 is cut"),
                                     ("cut 1>3", "heal", "from node 1 to node 3 is cut"),
                                     ("loss 3-1 100%", "loss 3-1 0%", "from node 1 to node 3 now loses 100%")):
            _, account = self.explain(variants.RECIPE, "5s shutdown 2", f"5s {fault}", f"9s {repair}", status=1)
            self.assertIn('lost: FIRST (key "lock/2") from node 1 to node 3.', account)
            self.assertIn(words, account)
            self.assertNotIn("ALIVE", account)

    def test_the_account_names_a_lost_answer(self):
        for node in 2, 3:
            _, account = self.explain(variants.ORPHAN_KEY, f"160ms cut {node}-1", "2s heal", f"9s crash {5 - node}",
                                      status=1)
            self.assertIn(f'lost: CREATED (key "lock/{node - 1}-1") from node 1 to node {node}.', account)

    def test_the_account_omits_a_loss_that_was_repaired(self):
        _, account = self.explain(variants.RECIPE, "160ms cut 1>3", "1s heal", *self.LOST_NOTICE, status=1)
        self.assertEqual(account.count("is lost"), 1, account)

    def test_the_account_of_an_election_names_a_lost_message(self):
        _, account = self.explain(ANNOUNCES_ONCE, "10ms cut 1-3", "1s heal", status=1)
        self.assertIn("lost: WINNER from node 3 to node 1.", account)

    def test_keep_alives_are_no_key_events(self):
        """Unless they are declared routine, the first one of each candidate is shown. So is another answer."""
        self.assertNotIn("ALIVE", self.explain(variants.EXAMPLE, status=0)[0])
        self.assertEqual(self.explain(variants.RECIPE, status=0)[0].count("KEEPALIVE"), 2)
        self.assertIn("with EXPIRED", self.explain(variants.RECIPE, "5s cut 1-3", "25s heal", status=0)[0])

    def test_the_search_frees_the_lock_between_two_requests(self):
        for name, source in variants.GAPS.items():
            with self.subTest(name):
                failure, = self.fuzz("-a", self.write(source), "-n", "3..4", "--runs=1", status=1)
                self.assertEqual(failure["property"], "availability")
                self.assertIn("WATCHING", str(failure["account"]))

    def test_the_account_shows_both_halves_of_a_race(self):
        failure, = self.fuzz("-a", str(LOCKS / "late-watch.py"), "--first", status=1)
        account = " ".join(step["text"] for step in failure["account"]["steps"])
        self.assertRegex(account, "3 recovers.*receives READ.*receives CLOSE.*receives WATCH ")
        self.assertEqual((account.count("3 receives KEYS"), account.count("ALIVE")), (1, 0))

    def test_the_account_shows_a_deadline_and_an_ignored_answer(self):
        source = (LOCKS / "late-watch.py").read_text().replace("self.connected = self.watching =", "self.connected =")
        source = source.replace("revision):\n        self.watching = False", "revision):\n        pass")
        _, account = self.explain(source, "1ms crash 3", "1s recover 3", "4s cut 1>3", "16s heal", "20s shutdown 2",
                                  status=1)
        self.assertRegex(account, "(?s)receives KEYS.*“disconnect” of node 3.*connected to True.*receives CHANGED")

    def test_a_watch_from_a_revision_has_no_gap(self):
        for broken, fixed, time in ((variants.WATCH_GAP, variants.WATCH_GAP_FIXED, 20.15),
                                    (variants.make_watcher("0"), variants.CORRECT["watcher"], 20.25)):
            faults = "1ms crash 3", "20s recover 3", f"{time}s shutdown 2"
            self.explain(broken, *faults, status=1)
            self.explain(fixed, *faults, status=0)

    def test_the_advice_for_zookeeper(self):
        self.explain(variants.ZOOKEEPER, "40s crash 2", status=0)
        self.explain(variants.ZOOKEEPER, *self.LOST_ANSWER, status=0)
        self.explain(variants.LAST_NAME_ONLY, "10s crash 2", status=0)
        self.assertIn("lost: QUEUED", self.explain(variants.LAST_NAME_ONLY, *self.LOST_ANSWER, status=1)[1])


class WholeSearches(Case):
    """The campaign lock-searches. A search that finds nothing is too slow for every test run."""

    def search(self, source, *options, status=0):
        return self.fuzz("-a", self.write(source), "-n", "3..5", *options, status=status)

    def test_the_example_with_sessions(self):
        for option in *(f"--seed={seed}" for seed in range(1, 6)), "--property=stability":
            self.search(variants.EXAMPLE, option)

    def test_other_candidates(self):
        for name, source in variants.CORRECT.items():
            if source != variants.EXAMPLE:
                with self.subTest(name):
                    self.search(source)

    def test_lost_messages(self):
        for source, lost in (variants.RECIPE, "FIRST"), (variants.ORPHAN_KEY, "CREATED"):
            self.assertIn(f"lost: {lost}", str(self.search(source, status=1)[0]["account"]))

    def test_assumptions(self):
        self.fuzz("-a", self.amend("redlock.py", "STORES = 3"), "-n", "5", "--runs=300", status=0)
        self.fuzz("-a", self.amend("lockdelay.py", COMPUTED_FAILOVER), "--runs=300", status=0)
        self.fuzz("-a", self.amend("slow-handover.py", "HANDOVER_TIME = 3", "FIXED = True"), "--runs=300", status=0)

    def test_stability(self):
        for lock in self.plant(), self.amend("abdicates.py", "FIXED = True"):
            self.fuzz("-a", lock, "-p", "stability", "--runs=200", status=0)


class Clock(Case):
    def test_timers_and_the_clock_keep_in_step(self):
        records, _ = self.play(self.write(READS_CLOCK), "2s clock 2 50%", "10s clock 2 400%", until="12s")
        bells = [(round(record["time_us"] / 1e6, 3), record["text"]) for record in records
                 if record["kind"] == "remark" and record["node"] == 2]
        self.assertEqual(bells[:3], [(6, "4.000"), (10.5, "8.000"), (11.5, "12.000")])

    def test_every_algorithm_has_clocks(self):
        def count_timeouts(algorithm, *faults):
            return sum(record["kind"] == "timer" for record in self.play(algorithm, *faults, until="20s")[0])

        for algorithm in "bully", "raft", "kraft", "ring", "lease", "zookeeper":
            with self.subTest(algorithm):
                slow = count_timeouts(algorithm, *(f"0s clock {node} 50%" for node in (1, 2, 3)))
                self.assertAlmostEqual(slow / count_timeouts(algorithm), 0.5, delta=0.2)

    def test_a_harmless_rate_suspends_no_guarantee(self):
        for base in "bully", "raft", "kraft", "ring", "lease", "zookeeper", None:
            source = f"BASED_ON = {base!r}\n" + READS_CLOCK.replace("print", 'self.send(self.next, "PING")  # ')
            path = self.write(source.replace("4,", "0.5,") + "    def on_ping(self, sender):\n        pass\n")
            for rate in "100.01%", "99.99%":
                with self.subTest(base, rate=rate):
                    self.run_json("-a", path, "-n", "3", "-u", "120s", "--no-outlook", f"--fault=1s clock 2 {rate}",
                                  status=1)

    def test_a_rate_that_breaks_the_timing_is_named(self):
        """The leader's heartbeats come 15 s apart."""
        found = self.judge("stability", "raft", "0s campaign 3", "5s clock 3 1%",
                           options=["--rule=pre-vote", "--rule=leader-stickiness"])
        self.assertEqual(found["verdict"], "broken")
        self.assertIn("clock of node 3 ran at 1%", found["why"])
        output = command.call("run", "-a", "raft", "-n", "3", "--rule=pre-vote", "--rule=leader-stickiness", "--beats",
                              "-f", "0s campaign 3", "-f", "5s clock 3 1%")[1].decode()
        self.assertRegex(output, "! Node . took over.*ran at 1%, which breaks")

    def test_no_rate_makes_a_correct_algorithm_violate_a_guarantee(self):
        rng = random.Random(3)
        for seed in range(60):
            algorithm = rng.choice((["bully"], ["bully", "--rule=needs-majority"], ["ring"], ["raft"], ["kraft"],
                                    ["raft", "--rule=pre-vote", "--rule=check-quorum"], ["lease"], ["zookeeper"],
                                    ["ring-list"], ["hirschberg-sinclair"]))
            rates = [rng.choice((rng.uniform(90, 110), rng.uniform(50, 200), rng.uniform(1, 1000))) for _ in range(2)]
            faults = [f"--fault={rng.randint(0, 5000)}ms clock {rng.randint(1, 3)} {rate:.2f}%" for rate in rates]
            node = rng.randint(1, 3)
            self.run_json("-a", *algorithm, "-n", "3", "-u", "150s", "--no-outlook", f"--seed={seed}", *faults,
                          f"--fault=60s crash {node}", f"--fault=70s recover {node}", "--since=149s")

    def test_bad_rates(self):
        for rate in "0%", "0.5%", "1001%", "80", "fast", "", "nan%", "80% 3":
            self.assert_refused("run", f"--fault=1s clock 2 {rate}", words=["1% to 1000%"])


if __name__ == "__main__":
    sys.exit(command.main())
