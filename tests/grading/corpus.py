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

# For each assignment: name -> (the solution that is edited or a file in mistakes, checks that must fail, checks that
# must pass, edits).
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
        "old-request-prevote": ("raft-old-request-prevote.py", [4], [1], []),
        "stale-echo": ("raft-stale-echo.py", [4], [1], []),
    },
    "chang-roberts": {
        "reads-the-ring": ("reference", [1], [], [("self.leader = winner", "self.leader = max(self.ring)")]),
        "lowest-wins": ("reference", [1], [2, 3], [("best > self.id", "best < self.id")]),
        "no-announcement": ("reference", [1], [2, 3, 4, 5], [
            ('self.id\n            self.send(self.next, "ELECTED", winner=best)', "self.id")]),
        "leads-at-first": ("reference", [2], [1, 3, 4, 5], [
            ("    def start(self):\n", "    def start(self):\n        self.leader = self.id\n")]),
        "announces-backwards": ("reference", [3], [1, 2, 4, 5], [('self.next, "ELECTED"', 'self.previous, "ELECTED"')]),
        "answers-each-lower-id": ("reference", [4, 5], [1, 2, 3], [
            ('"ELECTION", best=best)\n', '"ELECTION", best=best)\n        else:\n            self.start()\n')]),
        "endless-heartbeat": ("reference", [4, 5], [1, 2, 3], [
            ('"ELECTED"', '"HEARTBEAT"'), ("on_elected", "on_heartbeat"), ("if winner != self.id", "if True")]),
    },
    "raft-log": {
        "figure-8": ("reference", [6], [1], [(" and self.term_at(index) == self.disk.term", "")]),
        "figure-8-paper": ("paper", [6], [1], [(" and self.disk.log[n].term == self.disk.term", "")]),
        "figure-8-no-op": ("ticks", [6], [1], [(" and self.log_term(match) == self.disk.term", "")]),
        "figure-8-whole": ("whole", [6], [1], [(" and self.disk.log[length - 1][0] == term", "")]),
        "no-restriction": ("reference", [4, 6], [1], [("if last >= self.last_entry():", "if True:")]),
        "longest-log-wins": ("reference", [6], [1], [("last >= self.last_entry()", "last[1] >= len(self.disk.log)")]),
        "last-term-alone": ("reference", [6], [1], [("last >= self.last_entry()", "last[0] >= self.last_entry()[0]")]),
        "term-or-length": ("paper", [6], [1], [("(lastLogTerm == mine and lastLogIndex", "(lastLogIndex")]),
        "term-and-length": ("reference", [3], [1], [
            ("last >= self.last_entry()", "last[0] >= self.last_entry()[0] and last[1] >= len(self.disk.log)")]),
        "ignores-previous-term": ("reference", [5], [1], [(" or self.term_at(prev) != prev_term", "")]),
        "always-truncates": ("reference", [5], [1], [("if log[prev:last] != entries:", "if True:")]),
        "never-truncates": ("paper", [4], [1], [("del log[index:]", "pass")]),
        "overwrites-in-place": ("ticks", [5], [1], [
            ("self.disk.log[prev:] = entries", "self.disk.log[prev:prev + 1] = entries")]),
        "no-backtracking": ("reference", [3], [1], [
            ("min(self.next_index[sender], index + 1)", "self.next_index[sender]")]),
        "any-term-restarts-timer": ("reference", [3], [1], [
            ("if self.leader == self.id:\n                self.cancel", "if True:\n                self.cancel")]),
        "commits-on-one-reply": ("reference", [5], [1], [("stored[len(self.ring) // 2]", "stored[1]")]),
        "half-is-a-majority": ("reference", [4], [1], [
            ("stored[len(self.ring) // 2]", "stored[(len(self.ring) - 1) // 2]")]),
        "waits-for-all": ("reference", [2], [1], [("stored[len(self.ring) // 2]", "stored[-1]")]),
        "commits-at-once": ("reference", [4, 5], [], [
            ("append(self.disk.term)\n", "append(self.disk.term)\n        self.commit_index = len(self.disk.log)\n")]),
        "accepts-at-once": ("reference", [4], [1], [
            ("append(self.disk.term)\n", "append(self.disk.term)\n        return True\n")]),
        "match-is-own-length": ("reference", [5], [], [("max(self.match_index[sender], index)", "len(self.disk.log)")]),
        "reply-has-own-length": ("reference", [5], [1], [("success=True, index=last", "success=True, index=len(log)")]),
        "follows-old-leaders": ("paper", [5], [1], [
            ("        if term == self.disk.term:\n", "        if self.role != Role.LEADER:\n")]),
        "follower-commits-unchecked": ("ticks", [5], [1], [
            ("min(commit, prev + len(entries))", "min(commit, len(self.disk.log))")]),
        "log-not-on-disk": ("reference", [4, 6], [1], [
            ("    def start(self):\n", "    def start(self):\n        self.disk.log = []\n")]),
        "restamps-entries": ("reference", [5], [1], [("log[prev:] = entries", "log[prev:] = [term] * len(entries)")]),
        "vote-not-on-disk": ("reference", [6], [1], [
            ("    def start(self):\n", "    def start(self):\n        self.disk.voted_for = None\n")]),
        "followers-never-commit": ("reference", [1], [], [("min(commit, last)", "0")]),
        "commit-is-one-short": ("reference", [1], [], [("self.commit_index = index", "self.commit_index = index - 1")]),
        "never-commits": ("reference", [1], [], [("            self.advance_commit()\n", "")]),
        "hides-its-log": ("reference", [1], [], [("disk.log", "disk.entries")]),
        "ignores-writes": ("ticks", [1], [], [('self.propose("write")', "pass")]),
        "ignores-later-writes": ("reference", [1], [], [
            ("        self.disk.log.append(",
             "        if self.term_at(len(self.disk.log)) != self.disk.term:\n            self.disk.log.append(")]),
    },
}

# Mistakes that show only in rare runs. For each assignment: name -> (the solution that is edited or a file in mistakes,
# a check that must fail at the default effort, a property that `fuzz` must find violated, edits).
RARE_MISTAKES = {
    "bully": {
        "retries": ("bully-retries.py", 4, "agreement", []),
        "forty-retries": ("bully-retries.py", 4, "agreement", [("<= 10", "<= 40")]),
        "patience-grows": ("bully-retries.py", 4, "agreement", [("if self.retries <= 10:", "if True:"), (
            "self.retries += 1", "self.patience += 0.4")]),
    },
    "chang-roberts": {
        "fifo": ("chang-roberts-fifo.py", 1, "agreement", []),
        "confused-by-overtaking": ("reference", 1, "agreement", [
            ("        elif best > self.id:\n", "        elif best > self.id:\n"
             "            if best < getattr(self, 'seen', best):\n                self.stuck = True\n"
             "            self.seen = best\n"),
            ("self.leader = winner", "self.leader = None if hasattr(self, 'stuck') else winner")]),
    },
    "raft": {
        "votes-kept": ("raft-votes-kept.py", 4, "term-leader", []),
        "follows-old-leader": ("reference", 3, "agreement", [
            ("        if term == self.disk.term:\n", "        if term <= self.disk.term:\n")]),
        "gives-up-after-twenty-terms": ("reference", 3, "availability", [
            ("    def start_election(self):\n",
             "    def start_election(self):\n        if self.disk.term >= 20:\n            return\n")]),
    },
    "raft-log": {
        "stale-reply": ("reference", 5, "commit-majority", [
            ("or term != self.disk.term:", "or (success and index > len(self.disk.log)):")]),
        "stale-truncate": ("reference", 5, "commit-majority", [("if log[prev:last] != entries:", "if entries:")]),
        "match-survives": ("reference", 5, "commit-majority", [
            ("= dict.fromkeys(self.peers, 0)", "= {**dict.fromkeys(self.peers, 0), **self.match_index}"),
            ("        self.match_index = {}\n", ""),
            ("    def __init__(self):\n", "    def __init__(self):\n        self.match_index = {}\n")]),
        "commits-beyond-the-batch": ("reference", 4, "commit-majority", [
            ("log[prev:], commit", "log[prev:prev + 1], commit"), ("min(prev - 1, ", "min(prev // 2, "),
            ("min(commit, last)", "min(commit, len(log))")]),
        "stale-reply-with-no-op": ("ticks", 5, "commit-majority", [
            ("        if term == self.disk.term:\n",
             "        if term == self.disk.term or (kind == 'accept' and body['match'] <= len(self.disk.log)):\n")]),
    },
}


def solutions(assignment):
    """Returns name -> source of the correct solutions."""
    paths = [SHIPPED / f"{assignment}-reference.py", *sorted((HERE / "solutions").glob("*.py"))]
    sources = {path.stem.rpartition("-")[2]: path.read_text() for path in paths
               if path.stem.rpartition("-")[0] == assignment}
    assert len(sources) > 1, f"{assignment} has no solution besides its reference"
    if assignment == "bully":
        sources["textbook-at-once"] = edit(sources["textbook"], [AT_ONCE])
    return sources


def edit(source, edits):
    for old, new in edits:
        assert old in source, f"{old!r} is not in the program"
        source = source.replace(old, new)
    return source


def mistakes(assignment):
    """Returns name -> source of the wrong solutions."""
    correct = solutions(assignment)
    return {name: edit(correct.get(base) or (HERE / "mistakes" / base).read_text(), edits)
            for name, (base, _, _, edits) in MISTAKES[assignment].items()}


def rare_mistake(assignment, name):
    """Returns the source."""
    base, _, _, edits = RARE_MISTAKES[assignment][name]
    return edit(solutions(assignment).get(base) or (HERE / "mistakes" / base).read_text(), edits)


def write(folder, sources):
    """Writes NAME.py for each source, and returns the paths."""
    paths = [pathlib.Path(folder) / f"{name}.py" for name in sources]
    for path, source in zip(paths, sources.values()):
        path.write_text(source)
    return [str(path) for path in paths]
