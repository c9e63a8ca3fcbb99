# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the scorer of random sequences with planted wrong reports and correct look-alikes. It starts no server."""

import unittest

import mistakes
from planted import absence, incident, oracle, warning

CALLED_DOWN, RULED_OUT, INVENTED, ALARM, SILENT = mistakes.KINDS
RESTART = [(10, "stop", "n3"), (20, "start", "n3")]


class Mistakes(unittest.TestCase):
    def check(self, expected, facts, *entries):
        answer = {"incidents": [], "warnings": [], "violations": []}
        for field, entry in entries:
            answer.setdefault(field, []).append(entry)
        self.assertEqual([kind for kind, _ in mistakes.find(facts, answer)], [expected] if expected else [])

    def test_a_paused_member_runs(self):
        facts = oracle([(10, "pause", "n3")])
        self.check(None, facts, warning("peer-unreachable", "n3"))
        self.check(CALLED_DOWN, facts, absence("n3", 10, 12))
        for kind in "member-stopped", "member-died", "restart-loop":
            self.check(CALLED_DOWN, facts, warning(kind, "n3"))

    def test_an_absence_has_its_bounds_and_its_cause(self):
        facts = oracle(RESTART)
        self.check(None, facts, absence("id-n3", 9, 21, "shutdown"))
        self.check(CALLED_DOWN, facts, absence("n3", 10, None))
        self.check(CALLED_DOWN, facts, absence("n3", 2, 20))
        self.check(RULED_OUT, facts, absence("n3", 10, 20, "crash"))

    def test_neither_part_of_an_incident_may_be_ruled_out(self):
        facts = oracle([RESTART[0], (12, "kill", "n1"), RESTART[1]], [(12.1, "n1", "down"), (21, "n2", "leader")])
        self.check(None, facts, incident(12, 21, "crash", ["stall"], contributing_causes=["quorum-loss"]))
        self.check(None, facts, incident(12, 21))
        self.check(RULED_OUT, facts, incident(12, 21, "crash", ["quorum-loss"]))
        self.check(RULED_OUT, facts, incident(12, 21, "quorum-loss", ["crash"]))
        self.check(RULED_OUT, facts, incident(12, 21, "partition"))
        for expected, culprit in (None, "n3"), (CALLED_DOWN, "n2"):
            self.check(expected, facts,
                       incident(12, 21, "quorum-loss", observations=["peers-down"], culprits=[culprit]))

    def test_the_aftermath_is_no_cause(self):
        facts = oracle([(10, "pause", "n1"), (15, "kill", "n1")], [(12, "n2", "leader"), (15.1, "n1", "down")])
        self.check(None, facts, incident(10, 12, "stall", ["crash", "quorum-loss"]))
        self.check(RULED_OUT, facts, incident(10, 12, "crash"))
        self.check(CALLED_DOWN, facts, incident(10, 12, "stall", contributing_causes=["quorum-loss"]))

    def test_a_pause_that_the_leader_survives_is_no_cause(self):
        facts = oracle([(10, "pause", "n1"), (10, "kill", "n2"), (17, "kill", "n3")], [(19.5, "n1", "follower")])
        self.check(None, facts, incident(19.5, None, "quorum-loss", ["stall"], new_leader=None))

    def test_a_change_needs_an_election(self):
        facts = oracle([(10, "transfer", "n2")], [(10.1, "n2", "leader")])
        self.check(None, facts, incident(10, 10, "transfer"))
        self.check(INVENTED, facts, incident(10, 10), incident(10, 10))
        self.check(INVENTED, facts, incident(10, 10, new_leader="n3"))
        self.check(INVENTED, facts, incident(30, 31))
        self.check(INVENTED, oracle(RESTART), incident(10, None, new_leader=None))

    def test_a_tenure_that_no_poll_saw_is_optional(self):
        facts = oracle([(10, "pause", "n1")], [(13, "n2", "leader")], elected=[(11, "n3")])
        self.check(None, facts, incident(10, 13))
        self.check(None, facts, incident(10, 11, new_leader="n3"), incident(11, 13, old_leader="n3"))

    def test_orderly_restarts_get_no_warning(self):
        unreachable = warning("peer-unreachable", "n3")
        self.check(ALARM, oracle(RESTART, delays=[15]), unreachable)
        self.check(None, oracle([(10, "kill", "n3"), RESTART[1]]), unreachable)
        self.check(None, oracle([*RESTART, (30, "stop", "n3"), (32, "start", "n3")]), unreachable)
        self.check(ALARM, oracle(RESTART), warning("late-heartbeat", "n1"))
        self.check(None, oracle(RESTART, delays=[15]), warning("late-heartbeat", "n1"))

    def test_a_voter_that_stays_down_needs_a_warning(self):
        for facts in oracle([(10, "stop", "n3")]), oracle([(10, "kill", "n3")], said="id-n3: connection refused"):
            self.check(None, facts, warning("member-stopped", "n3"))
            self.check(SILENT, facts, absence("n3", 10, None))
            self.check(SILENT, facts, warning("peer-unreachable", "n2"))
            self.check(SILENT, facts, warning("peer-unreachable", "n3", 2))

    def test_a_removal_without_an_answer_counts_if_the_member_exits(self):
        facts = oracle([(10, "remove", "n3")])
        facts.recording["actions"][0]["error"] = "connection refused"
        self.check(None, facts)

    def test_a_crash_needs_a_process_that_ended(self):
        facts = oracle([], elected=[(10, "n1")])
        self.check(None, facts, incident(10, 10, new_leader="n1"))
        self.check(CALLED_DOWN, facts, incident(10, 10, "crash", new_leader="n1"))

    def test_a_lock_needs_no_majority(self):
        actions, roles = [(5, "pause", "n3"), (6, "kill", "n1")], [(6.1, "n1", "down"), (30, "n2", "leader")]
        report = incident(6, 30, "crash", contributing_causes=["quorum-loss"])
        self.check(None, oracle(actions, roles), report)
        self.check(CALLED_DOWN, oracle(actions, roles, system="patroni"), report)

    def test_a_stop_that_is_not_logged_may_look_like_a_crash(self):
        actions = [(10, "stop", "n1"), (20, "start", "n1"), (30, "pause", "n3")]
        roles = [(10.1, "n1", "down"), (11, "n2", "leader")]
        facts = oracle(actions, roles, system="zookeeper")
        self.check(None, facts, incident(10, 11, "crash"))
        self.check(RULED_OUT, facts, incident(10, 11, "crash", ["shutdown"]))
        self.check(RULED_OUT, facts, absence("n1", 10, 20, "crash"))
        self.check(RULED_OUT, oracle(actions, roles), incident(10, 11, "crash"))

    def test_a_peer_may_name_the_dead_by_its_port(self):
        for expected, port in (SILENT, 23883), (None, 23882):
            self.check(expected, oracle([(10, "kill", "n3")], said=f"Cannot open channel to /127.0.0.1:{port}",
                                        system="zookeeper"))

    def test_excused_silence(self):
        self.check(None, oracle([(10, "kill", "n3")]))
        self.check(None, oracle([(10, "remove", "n3")]))
        self.check(None, oracle([(10, "stop", "n3"), (11, "stop", "n2"), (12, "stop", "n1")]))


if __name__ == "__main__":
    unittest.main()
