#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the checker against the paper: published-raft.py ELECTOR_CLI

The rules of Raft's election, as figure 2 of the paper has them (Ongaro and Ousterhout, USENIX ATC 2014), are written
down here once more, and searched by brute force: state by state, without any reduction. It shares no code with the
program, and does not read its listings. Both must come to the same verdict, by equally many steps.
"""

import collections
import json
import subprocess
import sys

Node = collections.namedtuple('Node', 'up term vote role votes answers log')  # log: last term and length
State = collections.namedtuple('State', 'nodes sent crashes')  # what was sent may arrive at any time, never, or again

FOLLOWER, CANDIDATE, LEADER = range(3)


class Raft:
    def __init__(self, n_nodes, max_term, crashes, rules):
        self.n_nodes, self.max_term, self.crashes, self.rules = n_nodes, max_term, crashes, rules

    def start(self):
        node = Node(True, 0, None, FOLLOWER, frozenset(), frozenset(), (0, 0))
        return State((node,) * self.n_nodes, frozenset(), 0)

    def others(self, me):
        return [other for other in range(self.n_nodes) if other != me]

    def lead(self, me, node):
        """It begins its term with an entry."""
        node = node._replace(role=LEADER, votes=frozenset(), answers=frozenset(), log=(node.term, node.log[1] + 1))
        return node, self.append(me, node)

    def append(self, me, node):
        return [('append', me, other, node.term, node.log) for other in self.others(me)]

    def time_out(self, me, node):
        """All that a timer can do to a node: what it is then, and what it sends."""
        if node.role == LEADER:
            return node, self.append(me, node)
        if 'majority-of-live-nodes' in self.rules and len(node.votes) > len(node.answers) // 2:
            return self.lead(me, node)
        if node.term == self.max_term:
            return None
        alone = frozenset([me])
        node = node._replace(term=node.term + 1, vote=me, role=CANDIDATE, votes=alone, answers=alone)
        return node, [('vote', me, other, node.term, node.log) for other in self.others(me)]

    def receive(self, me, node, message):
        kind, sender, _to, term, content = message
        if term > node.term:
            node = node._replace(term=term, vote=None, role=FOLLOWER, votes=frozenset(), answers=frozenset())
        if kind == 'vote':
            granted = term == node.term and node.vote in (None, sender) and content >= node.log
            if granted:
                node = node._replace(vote=sender)
            return node, [('reply', me, sender, node.term, granted)]
        if kind == 'reply':
            if node.role != CANDIDATE or (term != node.term and 'counts-stale-votes' not in self.rules):
                return node, []
            node = node._replace(answers=node.answers | {sender})
            if not content:
                return node, []
            node = node._replace(votes=node.votes | {sender})
            return self.lead(me, node) if len(node.votes) > self.n_nodes // 2 else (node, [])
        if term == node.term:
            node = node._replace(role=FOLLOWER, votes=frozenset(), answers=frozenset(), log=max(node.log, content))
        return node, []

    def follow(self, state):
        """All states that one step leads to."""
        for me, node in enumerate(state.nodes):
            results = []
            if not node.up:
                vote = None if 'forgets-vote' in self.rules else node.vote
                results.append((node._replace(up=True, vote=vote), []))
            else:
                results.append(self.time_out(me, node))
                results += [self.receive(me, node, message) for message in state.sent if message[2] == me]
                if state.crashes < self.crashes:
                    down = node._replace(up=False, role=FOLLOWER, votes=frozenset(), answers=frozenset())
                    yield state._replace(nodes=state.nodes[:me] + (down,) + state.nodes[me + 1:],
                                         crashes=state.crashes + 1)
            for result in results:
                if result is not None:
                    changed, sent = result
                    yield state._replace(nodes=state.nodes[:me] + (changed,) + state.nodes[me + 1:],
                                         sent=state.sent | frozenset(sent))

    def search(self):
        """The number of steps until a second node leads a term, or None, and the number of states."""
        start = (self.start(), frozenset())
        seen, level, depth = {start}, [start], 0
        while level:
            depth += 1
            following = []
            for state, led in level:
                for successor in self.follow(state):
                    now = led | {(node.term, me) for me, node in enumerate(successor.nodes) if node.role == LEADER}
                    if len({term for term, _me in now}) < len(now):
                        return depth, len(seen)
                    if (successor, now) not in seen:
                        seen.add((successor, now))
                        following.append((successor, now))
            level = following
        return None, len(seen)


CASES = [
    (2, 2, 1, []),
    (2, 2, 1, ['forgets-vote']),
    (3, 1, 0, []),
    (3, 1, 1, ['forgets-vote']),
    (3, 2, 0, ['counts-stale-votes']),
    (3, 2, 0, ['majority-of-live-nodes']),
]


def main():
    print(f'1..{len(CASES)}')
    failed = False
    for number, (n_nodes, max_term, crashes, rules) in enumerate(CASES, 1):
        length, states = Raft(n_nodes, max_term, crashes, rules).search()
        command = [sys.argv[1], 'check', '--algorithm=raft', f'--nodes={n_nodes}', f'--max-terms={max_term}',
                   f'--crashes={crashes}', '--property=term-leader', '--format=json', *(f'--rule={rule}' for rule in rules)]
        result = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=False).stdout)
        found = len(result['steps']) or None
        problem = found != length or result['outcome'] != ('found' if length else 'holds')
        print(f'{"not ok" if problem else "ok"} {number} - {n_nodes} nodes, {max_term} terms, {rules}: {length} steps, '
              f'{states} states; the program: {found}, {result["states"]} states')
        failed |= problem
    return 1 if failed else 0


if __name__ == '__main__':
    sys.exit(main())
