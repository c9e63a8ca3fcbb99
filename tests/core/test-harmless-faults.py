#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-harmless-faults.py ELECTOR-CLI LIST-HARMLESS-FAULTS

Adds the harmless form of each kind of fault to runs that are clearly correct or clearly broken. The exit status, the
violated guarantees and the outlook's state must stay the same."""

import os
import pathlib
import random
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import size  # noqa: E402

LISTER = sys.argv.pop(2)
SEED = int(os.environ.get("ELECTOR_TEST_SEED", "1"))
LOCKS = pathlib.Path(__file__).parent.parent / "protocols" / "locks"
PROGRAMS = pathlib.Path(__file__).parent / "programs"
LISTINGS = pathlib.Path(command.DATA, "listings")

# The exit status, the length in seconds, the algorithm with its options, and the faults.
RUNS = [
    (0, 20, ["bully"], ["5s crash 3"]),
    (0, 20, ["bully"], ["5s partition 1|2,3"]),
    (0, 30, ["raft"], ["5s crash 1"]),
    (0, 30, ["raft"], ["5s crash 1", "5s crash 2"]),
    (0, 30, ["raft", "--rule=pre-vote", "--rule=check-quorum"], ["1s writes 1s", "5s partition 1|2,3"]),
    (0, 40, ["kraft"], ["5s crash 1"]),
    (0, 20, ["kafka-partition"], ["1s writes 1s", "5s crash 2"]),
    (0, 20, ["kafka-partition", "--set=min-insync-replicas=2"], ["5s crash 3"]),
    (0, 20, ["ring"], []),
    (0, 20, ["ring-list"], ["5s crash 3"]),
    (0, 20, ["hirschberg-sinclair"], []),
    (0, 20, ["zookeeper"], ["5s crash 3"]),
    (0, 20, ["no-leader"], ["1s writes 1s", "5s crash 3"]),
    (0, 60, ["lease"], ["10s crash 2"]),
    (0, 60, [LISTINGS / "ttl_lock.py"], ["10s cut 1-2"]),
    (1, 130, ["lease", "--rule=release-on-cancel"], ["0s cut 1-3", "1s heal", "100s cut 1-2"]),
    (1, 140, [LOCKS / "overstay.py"], ["0s cut 1-3", "1s heal", "100s cut 1-2"]),
    (1, 60, [LOCKS / "forever.py"], ["0s cut 1-3", "1s heal", "5s cut 1-2"]),
    (1, 20, [PROGRAMS / "never.py"], []),
    (1, 20, [PROGRAMS / "stray.py"], []),
    (1, 40, [PROGRAMS / "no-commit.py"], ["1s writes 1s"]),
]


class HarmlessFaults(command.Case):
    def play(self, arguments):
        status, output, errors = command.call("run", "--format=json", *arguments)
        self.assertEqual(errors, b"", arguments)
        summary = command.parse_object(output.splitlines()[-1])
        violated = [item["name"] for item in summary["properties"] if item["verdict"] == "broken-promise"]
        return (status, violated, summary.get("outlook", {}).get("state")), output

    def list_faults(self, rng, form, undo, seconds, sends):
        """Yields the form once for good, if it may stay; and then again and again, each time for a millisecond."""
        if " M" in form:
            if sends:
                chosen = sorted(rng.sample(sends, min(len(sends), 40)), key=lambda send: send["time_us"])
                yield [f"{send['time_us'] + 1}us "
                       + form.replace(" M", f" {send['node']}>{send['peer']} {send['message']}") for send in chosen]
            return
        if undo.split()[0] == form.split()[0]:
            yield [f"{rng.randrange(1000)}ms {form}"]
        times = [second * 1000 + rng.randrange(900) for second in range(seconds - 1)]
        yield [fault for time in times for fault in (f"{time}ms {form}", f"{time + 1}ms {undo}")]

    def test_they_change_no_verdict(self):
        lines = subprocess.run([LISTER], capture_output=True, text=True, check=True).stdout.splitlines()
        kinds = command.nonempty(zip(*[iter(line.split("\t") for line in lines)] * 3))
        rng = random.Random(SEED)
        for turn, (status, seconds, (algorithm, *options), faults) in enumerate(RUNS):
            arguments = ["-a", str(algorithm), "-n", "3", "-u", f"{seconds}s", *options]
            arguments += [f"--fault={fault}" for fault in faults]
            expected, output = self.play(arguments)
            self.assertEqual(expected[0], status, arguments)
            sends = [record for record in command.parse(output) if record["kind"] == "send"]
            # Only a missed deadline shows that a fault restarts the time to settle, so one such run gets all kinds.
            chosen = kinds if algorithm == PROGRAMS / "never.py" else size.sample(kinds, turn)
            for form, undo in (rng.choice(forms) for forms in chosen):
                for added in self.list_faults(rng, form, undo, seconds, sends):
                    more = [f"--since={seconds}s", *(f"--fault={fault}" for fault in added)]
                    with self.subTest(" ".join(arguments), added=added[:2], ELECTOR_TEST_SEED=SEED):
                        self.assertEqual(self.play(arguments + more)[0], expected)

    def test_all_algorithms_are_played(self):
        listed = command.parse_object(command.call("list", "--format=json")[1])["algorithms"]
        self.assertLessEqual({item["id"] for item in listed}, {run[2][0] for run in RUNS})

    def test_a_pause_suspends_a_guarantee_only_if_it_is_long(self):
        """Bully tolerates a delay of 75 ms."""
        for nodes in "1", "2", "5":
            for stall, status in ("1ms every 1s", 1), ("70ms every 100ms", 1), ("80ms every 100ms", 0):
                self.run_json("-a", str(PROGRAMS / "never.py"), "-n", nodes, "-u", "60s", "--no-outlook",
                              f"--fault=0s stall {stall}", "--since=15s", status=status)

    def test_a_clock_within_the_delay_bound_suspends_nothing(self):
        """Beyond that, it may make every message late, but no short pause long."""
        never = (PROGRAMS / "never.py").read_text()
        chatter = never.replace("pass", "self.broadcast('PING')\n        self.after(0.5, self.start)\n\n"
                                        "    def on_ping(self, sender):\n        pass")
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, "mine.py")
            for base in "bully", "raft", "ring-list", "hirschberg-sinclair", "zookeeper":
                for source, faults in (chatter, ["clock 2 102%"]), (never, ["clock 2 1000%", "stall 1ms every 500ms"]):
                    with self.subTest(base, faults=faults):
                        path.write_text(source.replace("bully", base))
                        self.run_json("-a", str(path), "-n", "3", "-u", "200s", "--no-outlook", "--since=199s",
                                      *(f"--fault=1s {fault}" for fault in faults), status=1)

    def test_no_stall_makes_a_correct_algorithm_violate_a_guarantee(self):
        rng = random.Random(SEED)
        for seed in range(int(os.environ.get("ELECTOR_TEST_RUNS", size.scale(80)))):
            algorithm = rng.choice((["bully"], ["bully", "--rule=needs-majority"], ["ring"], ["raft"], ["kraft"],
                                    ["raft", "--rule=pre-vote", "--rule=check-quorum"], ["lease"], ["kafka-partition"]))
            length = round(10 ** rng.uniform(0, 3.3))
            stall = f"{rng.choice(('', '1 ', '3 '))}{length}ms every {round(length * 10 ** rng.uniform(0, 2)) + 1}ms"
            node = rng.randint(1, 3)
            self.run_json("-a", *algorithm, "-n", "3", "-u", "60s" if length > 20 else "15s", "--no-outlook",
                          f"--seed={seed}", f"--fault=0s stall {stall}", f"--fault=5s crash {node}",
                          f"--fault=9s recover {node}", "--since=15s")


if __name__ == "__main__":
    sys.exit(command.main())
