# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the captions that the algorithms in data/algorithms declare.

The program reads the nodes' attributes. This reads only their messages, roles and leaders."""

import collections
import json
import re
import types

HEADS = {'boot', 'deliver', 'timer', 'fire', 'drop', 'recover', 'campaign', 'transfer', 'write', 'shutdown', 'resume',
         'crash'}
PARTS = 'epoch', 'zxid', 'id'
ROUTINE = 'PING', 'PONG', 'HEARTBEAT', 'ACK', 'WRITE'


def read_fields(record):
    fields = re.findall(r'(\w+) (\[.*?\]|[^,]+)', record.get('fields', ''))
    return {'name': record.get('message')} | {name: json.loads(value) for name, value in fields}


def replay(records, size):
    """Returns the events by position, each with what was known of its node after it."""
    nodes = collections.defaultdict(lambda: {'vote': None, 'round': 0, 'leader': None, 'replies': set()})
    heads = [i for i, record in enumerate(records) if record['kind'] in HEADS and 'node' in record]
    events = {}
    for begin, end in zip(heads, heads[1:] + [len(records)]):
        head = records[begin]
        me, effects = head['node'], records[begin + 1:end]
        if head['kind'] == 'recover':
            nodes.pop(me, None)
        node, old = nodes[me], dict(nodes[me])
        got = read_fields(head) if head['kind'] == 'deliver' else {}
        sent = next((read_fields(r) for r in effects if r['kind'] == 'send' and r['message'] not in ROUTINE), {})
        for record in effects:
            if record['kind'] == 'leader':
                node['leader'] = record['leader']
        if sent.get('state') == 'LOOKING' and (sent['round'], sent['vote']) != (node['round'], node['vote']):
            node.update(round=sent['round'], vote=sent['vote'], voters={me})
            if not got:
                node.update(own=sent['vote'], reports={})
        if got.get('state') == 'LOOKING' and (got['round'], got['vote']) == (node['round'], node['vote']):
            node['voters'] = node['voters'] | {head['peer']}
        elif got.get('state') in ('FOLLOWING', 'LEADING'):
            node['reports'] = node['reports'] | {head['peer']: got['vote'][2]}
            if node['leader'] != old['leader']:
                node['round'] = got['round']
        if got.get('name') == 'REPLY' and got['origin'] == me:
            node['replies'] = node['replies'] | {(got['phase'], got['way'])}
        events[begin] = types.SimpleNamespace(me=me, size=size, head=head, got=got, sent=sent, old=old, **node)
    return events


def is_list(text, ids):
    pattern = text.replace('…', r'\d+(, \d+)*')
    items = text.split(', ')
    return re.fullmatch(pattern, ', '.join(map(str, ids))) and str(max(ids)) in items and len(items) <= 6


def beats(vote, other, part):
    i = PARTS.index(part)
    return vote[:i] == other[:i] and vote[i] > other[i]


def has_quorum(event, leader):
    voters = {node for node, choice in event.reports.items() if choice == leader}
    return 2 * len(voters | (event.voters if event.vote[2] == leader else set())) > event.size


# Each phrase, and what must hold of every event of a caption that has it.
CLAIMS = {
    r'starts? a list': lambda e: e.sent['ids'] == [e.me],
    r'adds its id: (.*)\.': lambda e, ids: is_list(ids, e.sent['ids']) and e.sent['ids'] == e.got['ids'] + [e.me],
    r'highest among (.*)\.': lambda e, ids: is_list(str(ids), e.got['ids']) and max(e.got['ids']) == e.me,
    r'gets back (.*) and announces the highest: (\d+)': lambda e, ids, winner:
        is_list(str(ids), e.got['ids']) and e.got['ids'][0] == e.me and winner == max(e.got['ids']) == e.sent['leader'],
    r'announcements? back': lambda e: e.got['name'] == 'COORDINATOR' and e.got['ids'][0] == e.me and not e.sent,
    r'node (\d+) has won': lambda e, winner: e.leader == winner > e.me,
    r'\bleads\b': lambda e: e.leader == e.me != e.old['leader'],
    r'no other live node': lambda e: not e.sent,
    r'in phase 0': lambda e: (e.sent['origin'], e.sent['phase']) == (e.me, 0),
    r'both replies: phase (\d+) probes up to (\d+) hops': lambda e, phase, hops:
        (e.sent['origin'], e.sent['phase'], hops) == (e.me, phase, 2 ** phase)
        and {(phase - 1, 1), (phase - 1, -1)} <= e.replies,
    r'discards? .* neighbor': lambda e: e.got['origin'] == e.head['peer'] < e.me and not e.sent,
    r'discards? the probes? of node (\d+)': lambda e, origin: e.got['origin'] == origin < e.me and not e.sent,
    r'probe went around': lambda e: (e.got['name'], e.got['origin']) == ('PROBE', e.me),
    r'for (?:itself|themselves), with zxid (\d+)': lambda e, zxid: e.sent['vote'][1:] == [zxid, e.me],
    r'not confirmed its quorum': lambda e: e.head['timer'] == 'timeout' and e.old['leader'] == e.me,
    r'connections of': lambda e: e.head['kind'] == 'shutdown' and e.sent['name'] == 'CLOSE',
    r'loses? (?:its|their) leader': lambda e: e.got['name'] == 'CLOSE' and e.old['leader'] == e.head['peer'],
    r'too few connections': lambda e: e.got['name'] == 'CLOSE' and e.old['leader'] == e.me,
    r'joins? round (\d+)': lambda e, number: e.sent['round'] == number > e.old['round'],
    r'votes? (?:for|to) node (\d+), whose (\w+)': lambda e, new, part: e.vote[2] == new and beats(e.vote, e.own, part),
    r'from node (\d+) to': lambda e, old: e.old['vote'][2] == old,
    **{rf'switch.* to node (\d+), whose ({part})': lambda e, new, part:
       e.vote[2] == new and beats(e.vote, e.old['vote'], part) for part in PARTS},
    r'node (\d+) was elected': lambda e, leader: e.sent['vote'][2] == e.leader == leader,
    r'round (\d+) has begun': lambda e, number: e.sent['round'] == number > e.got['round'],
    r'(\d+) of (\d+) votes': lambda e, votes, size: (len(e.voters), e.size) == (votes, size) and 2 * votes > size,
    r'for node (\d+): a quorum': lambda e, choice: e.vote[2] == choice,
    r'leads, with zxid (\d+)': lambda e, zxid: e.own[1] == zxid,
    r'a quorum has (?:already )?chosen': lambda e: has_quorum(e, e.leader),
    r'waiting for a better vote': lambda e: e.head['timer'] == 'decide',
    r'without a quorum': lambda e: 2 * len(e.voters) <= e.size and e.sent['vote'] == e.old['vote'],
    r'sets x = (\d+) and broadcasts': lambda e, x: e.head['write'] == e.sent['value'] == x,
    r'receives x = (\d+)': lambda e, x: e.got['value'] == x,
}


def check(caption, events):
    """Returns the phrases of a caption, each with whether it is true."""
    verdicts = {}
    for phrase, holds in CLAIMS.items():
        if match := re.search(phrase, caption['text']):
            values = [int(value) if value.isdigit() else value for value in match.groups()]
            verdicts[phrase] = all(holds(events[position], *values) for position in caption['records'])
    return verdicts
