#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Raft's election, driven by ticks, as a stateful program: stateful-program.py [FLAW...]

It ignores "replay", and checks how Elector uses its instances. With log=FILE, it copies the requests there."""

import itertools
import json
import os
import sys

FLAWS = dict(word.partition('=')[::2] for word in sys.argv[1:])
counter = itertools.count()


class Node:
    def __init__(self, opening):
        self.id, self.ring = opening['id'], opening['ring']
        self.term, self.vote = opening['disk'] or (0, None)
        if 'forgets-vote' in FLAWS:
            self.vote = None
        self.leader, self.votes, self.ticks_left = None, set(), 0

    def send(self, receivers, name, **fields):
        self.reply['send'] += [{'to': node, 'name': name, 'fields': fields, 'payload': {'term': self.term}}
                               for node in receivers if node != self.id]

    def wait(self):
        self.ticks_left = 5 + (next(counter) if 'impure' in FLAWS else self.seed) % 5
        self.reply['seed_used'] = True

    def tick(self):
        if self.leader == self.id:
            self.send(self.ring, 'HEARTBEAT')
            return
        self.ticks_left -= 1
        if self.ticks_left == 0:
            self.term, self.vote, self.leader, self.votes = self.term + 1, self.id, None, {self.id}
            self.send(self.ring, 'ASK')
            self.wait()

    def receive(self, sender, name, fields, term):
        if term > self.term:
            self.term, self.vote, self.leader, self.votes = term, None, None, set()
        if name == 'ASK':
            granted = term == self.term and self.vote in (None, sender)
            self.send([sender], 'BALLOT', granted=granted)
            if granted:
                self.vote = sender
                self.wait()
        elif name == 'BALLOT' and term == self.term and fields['granted'] and self.votes:
            self.votes.add(sender)
            if 2 * len(self.votes) > len(self.ring):
                self.leader, self.votes = self.id, set()
        elif name == 'HEARTBEAT' and term == self.term:
            self.leader, self.votes = sender, set()
            self.wait()

    def step(self, seed, event):
        self.seed, self.reply = seed, {'send': [], 'seed_used': False}
        disk = self.term, self.vote
        if event['kind'] == 'message':
            self.receive(event['from'], event['name'], event['fields'], event['payload']['term'])
        else:
            self.reply['timers'] = [{'name': 'tick', 'seconds': 0.1}]
            self.tick() if event['kind'] == 'timer' else self.wait()
        if disk != (self.term, self.vote):
            self.reply['disk'] = self.term, self.vote
        self.reply.update(leader=self.leader, term=self.term, vote=self.vote, candidate=bool(self.votes))
        self.misbehave(event)
        return self.reply

    def misbehave(self, event):
        fingerprint = [self.leader, sorted(self.votes), self.vote, 'no-clock' in FLAWS or self.ticks_left]
        if 'no-fingerprint' not in FLAWS:
            self.reply['fingerprint'] = json.dumps(fingerprint)
        if 'remarks' in FLAWS and event['kind'] != 'timer':
            print(event['kind'], file=sys.stderr, flush=True)
        if 'silent-seed' in FLAWS:
            del self.reply['seed_used']
        if event['kind'] == 'recover' and self.term > 0:
            if 'dies' in FLAWS or 'dies-once' in FLAWS and not os.path.exists(FLAWS['dies-once']):
                open(FLAWS.get('dies-once', os.devnull), 'w').close()
                sys.exit('the disk is corrupt')


def main():
    nodes = {}
    for line in sys.stdin:
        request = json.loads(line)
        if 'log' in FLAWS:
            with open(FLAWS['log'], 'a', encoding='utf-8') as log:
                log.write(line)
        if request['type'] == 'hello':
            print(json.dumps({
                'type': 'hello', 'version': 1, 'name': 'Kept', 'stateful': True, 'events': [], 'timers': ['tick'],
                'messages': ['ASK', 'BALLOT', 'HEARTBEAT'], 'shows': ['term', 'vote'], 'persists': ['term', 'vote'],
                'meanings': {'ASK': 'request', 'BALLOT': FLAWS.get('meaning', 'vote')}}), flush=True)
        elif request['type'] == 'open':
            assert request['instance'] not in nodes and len(nodes) < 300
            nodes[request['instance']] = Node(request)
        elif request['type'] == 'close':
            del nodes[request['instance']]
        else:
            print(json.dumps(nodes[request['instance']].step(request['seed'], request['event'])), flush=True)


main()
