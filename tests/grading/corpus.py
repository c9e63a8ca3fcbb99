# SPDX-License-Identifier: GPL-3.0-or-later
"""Model-made submissions: correct solutions, and typical mistakes as edits of them."""

import pathlib

HERE = pathlib.Path(__file__).parent
SHIPPED = HERE.parent.parent / "data" / "assignments"

# The highest node wins without waiting. On its own, this is no mistake.
AT_ONCE = ("        self.after(TIMEOUT, self.nobody_answered)\n",
           "        if self.id == max(self.ring):\n"
           "            self.nobody_answered()\n"
           "        else:\n"
           "            self.after(TIMEOUT, self.nobody_answered)\n")

# For each assignment: name -> (the solution that is edited, checks that must fail, checks that must pass, edits).
MISTAKES = {
    "bully": {
        "no-timer-after-ok": ("textbook", [3], [1, 2, 5, 6], [
            ("            self.after(COORDINATOR_TIMEOUT, self.no_coordinator)\n", "")]),
        "retry-keeps-flag": ("textbook", [3], [1, 2, 5, 6], [
            ("    def no_coordinator(self):\n        self.electing = False\n", "    def no_coordinator(self):\n")]),
        "gives-up-after-ok": ("sketch", [3], [1, 5, 6], [
            ("        self.electing = False  # No VICTORY came.\n", "")]),
        "trusts-late-coordinator": ("textbook", [3], [1, 2, 5, 6], [
            AT_ONCE,
            ("answer=self.leader == self.id)", "answer=True)"),
            ("elif answer and self.leader == self.id:", "elif False:")]),
        "ignores-ok": ("reference", [6], [], [("            self.cancel(self.lead)\n", "")]),
        "timeout-below-round-trip": ("reference", [6], [], [("ANSWER = 0.15", "ANSWER = 0.135")]),
        "never-answers": ("reference", [6], [], [('        self.send(sender, "OK")\n', "")]),
        "election-per-message": ("textbook", [5], [1], [
            AT_ONCE, ("        if self.electing:\n            return\n", "")]),
        "no-failure-detector": ("textbook", [2], [1], [
            ("        self.after(POLL, self.poll)\n\n    def start_", "\n    def start_")]),
        "idle-after-recovery": ("sketch", [2], [1], [
            ("    def recover(self):\n        self.start_election()", "    def recover(self):\n        pass")]),
        "leader-forgets-itself": ("textbook", [1], [], [("        self.leader = self.id\n", "")]),
        "flag-never-reset": ("textbook", [2], [1], [
            ("        self.leader = sender\n        self.electing = False\n", "        self.leader = sender\n")]),
        "old-leader-keeps-beating": ("reference", [2], [], [
            ("        self.cancel(self.lead)\n        self.cancel(self.try", "        self.cancel(self.try")]),
        "lowest-wins": ("staggered", [1], [], [(", reverse=True", ""), ("sender > self.id", "sender < self.id")]),
        "ids-are-1-to-n": ("reference", [1], [], [
            ("for peer in self.peers:", "for peer in range(1, len(self.ring) + 1):")]),
        "ids-compared-as-text": ("reference", [1], [], [("if sender > self.id:", "if str(sender) > str(self.id):")]),
        "zero-is-no-id": ("gossip", [2], [1], [
            ("        self.broadcast(", "        self.leader = self.leader or None\n        self.broadcast(")]),
        "ring-is-sorted": ("staggered", [6], [], [("sorted(self.ring, reverse=True)", "list(self.ring)[::-1]")]),
        "too-slow-for-the-lowest": ("staggered", [2], [1], [("0.5 * rank", "0.8 * rank")]),
        "silence-below-jitter": ("reference", [1], [], [("SILENCE = 0.6", "SILENCE = 0.22")]),
        "polls-with-ping": ("textbook", [5], [1, 2, 6], [('"HEARTBEAT"', '"PING"'), ("on_heartbeat", "on_ping")]),
        "declares-ping-routine": ("textbook", [5], [1, 2, 6], [
            ('"HEARTBEAT"', '"PING"'), ("on_heartbeat", "on_ping"), ("POLL = 0.5", 'POLL = 0.5\nROUTINE = "PING",')]),
        "borrows-routine-from-raft": ("staggered", [5], [1, 2, 6], [
            ('"HEARTBEAT"', '"APPEND"'), ("on_heartbeat", "on_append"),
            ("class Node", 'BASED_ON = "raft"\nclass Node')]),
        "leads-on-suspicion": ("reference", [6], [], [
            ("        self.leader = None\n", "        self.leader = self.id\n")]),
        "raises-for-the-highest": ("reference", [1], [], [
            ("        self.leader = None\n", "        self.leader = max(p for p in self.peers if p > self.id)\n")]),
    },
    "ring": {
        "broadcasts-result": ("reference", [6], [], [
            ('        self.send(self.successors()[-1], "ELECTED", winner=winner)',
             '        if sender is None:\n            self.broadcast("ELECTED", winner=winner)')]),
        "lost-token": ("reference", [2], [1], [("        self.after(SILENCE, self.start_election)\n", "")]),
        "orphan-token": ("reference", [3], [1], [("if self.has_skipped(sender, best):", "if False:")]),
        "result-never-stops": ("reference", [5], [], [("sender is not None and winner == self.id", "False")]),
    },
    "raft": {
        "vote-not-on-disk": ("reference", [4, 6], [1], [
            ("self.disk.voted_for", "self.voted_for"),
            ("    candidate = False\n\n", "    candidate = voted_for = None\n\n")]),
        "term-reset-by-crash": ("reference", [4], [1], [("if self.disk.term is None:", "if True:")]),
        "votes-twice": ("reference", [4, 6], [], [(" and self.disk.voted_for in (None, sender)", "")]),
        "counts-old-votes": ("reference", [6], [1], [("self.candidate and term == self.disk.term", "self.candidate")]),
        "counts-old-votes-and-beats": ("reference", [6], [], [
            ("self.candidate and term == self.disk.term", "self.candidate"),
            ("    def beat(self):\n", "    beats = 0\n\n    def beat(self):\n        self.beats += 1\n")]),
        "counts-duplicates": ("reference", [7], [1, 6], [
            ("self.votes = {self.id}", "self.votes = [self.id]"), ("votes.add(", "votes.append(")]),
        "half-is-a-majority": ("reference", [5], [], [("> len(self.ring)", ">= len(self.ring)")]),
        "fixed-timeout": ("reference", [1], [], [("TIMEOUT = 0.4, 0.8", "TIMEOUT = 0.4")]),
    },
}


def solutions(assignment):
    """Returns name -> source of the correct solutions."""
    paths = [SHIPPED / f"{assignment}-reference.py", *sorted((HERE / "solutions").glob(f"{assignment}-*.py"))]
    sources = {path.stem.partition("-")[2]: path.read_text() for path in paths}
    if assignment == "bully":
        sources["textbook-at-once"] = sources["textbook"].replace(*AT_ONCE)
    return sources


def mistakes(assignment):
    """Returns name -> source of the wrong solutions."""
    correct = solutions(assignment)
    sources = {}
    for name, (base, _, _, edits) in MISTAKES[assignment].items():
        sources[name] = correct[base]
        for old, new in edits:
            assert old in sources[name], f"{name}: {old!r} is not in {base}"
            sources[name] = sources[name].replace(old, new)
    return sources


def write(folder, sources):
    """Writes NAME.py for each source, and returns the paths."""
    paths = [pathlib.Path(folder) / f"{name}.py" for name in sources]
    for path, source in zip(paths, sources.values()):
        path.write_text(source)
    return [str(path) for path in paths]
