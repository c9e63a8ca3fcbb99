# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks captions against the JSON trace of their run. assertions.md defines every assertion."""

import collections
import itertools
import math
import re

from model import DISTURBANCES, Cluster, says_yes, split_events

# The assertions with which "nodes" and "peers" are not taken from the records.
ABOUT_CLUSTER = {'all-follow', 'all-lead', 'violation', 'sides', 'took-over'}

# A caption that names no node must be about the whole network, the client or a server.
ALL_NODES = re.compile(r'The network|Messages now|No partition|No node|A client|The client|rites from old|API server'
                       r'|Each node will stall|The nodes stop stalling|rites with old|^Fencing|^The controller'
                       r'|No network partition')

# The assertions whose value is a node that the sentence may name.
ABOUT_NODE = ('sent-to', 'sends-to', 'follows', 'appoints', 'fences', 'unfences', 'restarted', 'restarted-in-session',
              'joins-isr', 'leaves-isr', 'lags', 'caught-up')

# A sentence with one of these phrases must have one of these assertions.
PHRASES = {
    r'A majority has stored': {'replicated'},
    r'No majority stores': {'minority-commit'},
    r'was committed': {'discards-committed'},
    r'lacks committed': {'lacks-committed'},
    r'uncommitted': {'discards-entries'},
    r'commits entry': {'commits'},
    r'has no entry|have no entry': {'lacks-entry'},
    r'has another term': {'other-term'},
    r'too few nodes have it': {'unreplicated'},
    r'without replicating': {'silent'},
    r'Everyone': {'all-up'},
    r'(Everyone|live nodes) follows?': {'all-follow'},
    r'rejects?\b|says? no|refuses(?! it)': {'rejects', 'below-minimum'},
    r'ignores?\b': {'silent'},
    r'(?<!would )(?<!for )\bvotes? for node': {'voted-for-peer'},
    r'voted for itself': {'voted-for-itself'},
    r'would vote for node': {'grants', 'pre-vote-majority'},
    r'No higher node answers': {'unanswered'},
    r'was lost': {'answer-lost'},
    r'arrives in time': {'none-arrived'},
    r'votes are enough|, a majority': {'majority'},
    r'(?<!none )steps down|stops leading': {'steps-down'},
    r'takes the lead|(and|so node \d+) leads': {'becomes-leader', 'role'},
    r', the (leader|primary|holder),|was acting as leader': {'was-leader'},
    r'highest number': {'highest'},
    r'every higher node|asks? higher': {'asks-higher'},
    r'asks? for votes|who would vote': {'asks-all'},
    r'hears? no ': {'timeout'},
    r'out of date|missed a write': {'peer-log-behind'},
    r'(has|not) stepped down|none steps down': {'all-lead'},
    r'cut off': {'cut-off'},
    r'have no working leader': {'leaderless-majority'},
    r'appoints (?!the leader)': {'appoints'},
    r'\bfences|session.* expires': {'fences', 'fences-leader'},
    r'may (not )?lead': {'none-may-lead'},
    r'out.of.sync': {'out-of-sync'},
    r'every in-sync replica': {'on-isr'},
    r'nodes know that': {'all-follow'},
    r'not (follow|regard)': {'dissent'},
    r'taken over': {'took-over'},
    r'The write fails': {'why', 'message'},
    r'read fails': {'why'},
    r'[Ss]tale': {'overwritten-by'},
    r'x = \d+ was discarded': {'never-commits'},
    r'none has won|but has not won\.': {'no-winner'},
    r'crash|comes? back|wakes? up|freezes?': {'record'},
}

NODES = re.compile(r'All (?P<all>\d+) nodes|(?<!of )\b(?P<count>\d+) nodes|[Nn]odes (?P<first>\d+) to (?P<last>\d+)'
                   r'|[Nn]odes (?P<list>(?:\d+, )*\d+ and \d+)|[Nn]ode (?P<one>\d+)')
QUANTITY = re.compile(r'(\d+(?:\.\d+)?)(us|µs|ms|s|min|%)?')
UNITS = {'': 1, 'us': 1, 'µs': 1, 'ms': 1000, 's': 10**6, 'min': 60 * 10**6, '%': 10**4}


class Assertions:
    """Each public method decides the assertion of its name for one reported record, at the end of its event."""

    def __init__(self, cluster, records, caption, position):
        self._cluster = cluster
        self._records = records
        self._caption = caption
        self._position = position
        self._record = records[position] if position is not None else {}
        self._node = cluster.nodes.get(self._record.get('node'))
        self._peer = self._record.get('peer')
        self._before = cluster.before
        self._named = [cluster.nodes[i] for i in caption['nodes']]

    def _of_kind(self, kind):
        return [record for record in self._cluster.event if record['kind'] == kind]

    def _sent(self, message):
        return [record for record in self._of_kind('send') if record['message'] == message]

    def _asks(self, message, numbers):
        return sorted(record['peer'] for record in self._sent(message)) == list(numbers)

    def _is_first(self):
        return self._position == self._caption['records'][0]

    def _is_last(self):
        return self._position == self._caption['records'][-1]

    def _reported_terms(self):
        return {self._cluster.term_after[position] for position in self._caption['records']}

    def _message_term(self, record):
        return record.get('term', record.get('epoch', 0))

    def _holders(self, entry):
        return sum(entry in node.stored for node in self._cluster.nodes.values())

    def _discarded(self):
        """The (index, term) of the node's old entries, from the first one that the event has changed."""
        old = list(enumerate(self._before.log, 1))
        return list(itertools.dropwhile(lambda entry: self._node.has(*entry), old))

    def _vote(self):
        return (self._node.votes[self._node.term] or [None])[-1]

    def _until_end(self):
        for record in self._records[self._caption['position']:]:
            if record['time_us'] > self._caption['last_time_us']:
                break
            yield record

    # The record

    def record(self, kind):
        return self._record['kind'] == kind

    def message(self, value):
        return self._record.get('message') == value

    def why(self, value):
        return self._record.get('why') == value

    def on(self, value):
        return self._record.get('on') == bool(value)

    def per_million(self, value):
        return self._record.get('per_million') == value

    def low_us(self, value):
        return self._record.get('low_us') == value

    def high_us(self, value):
        return self._record.get('high_us') == value

    def duration_us(self, value):
        return self._record.get('duration_us') == value

    def interval_us(self, value):
        return self._record.get('interval_us') == value

    def content(self, value):
        return all(self._record.get(field, value) == value for field in ('term', 'epoch', 'id', 'version'))

    def timeout(self, timer):
        return self._record['kind'] in ('timer', 'fire') and self._record['timer'] == timer

    def all_links(self, _value):
        return 'node' not in self._record

    def node_links(self, _value):
        return 'node' in self._record and 'peer' not in self._record

    def both_ways(self, _value):
        links = {(self._records[i]['node'], self._records[i]['peer']) for i in self._caption['records']}
        return links == {(self._node.number, self._peer), (self._peer, self._node.number)}

    def groups(self, count):
        members = self._of_kind('group')
        return len({record['group'] for record in members}) + (len(members) < self._cluster.size) == count

    def sides(self, _value):
        one, other = ({self._cluster.groups.get(i) for i in self._caption[field]} for field in ('nodes', 'peers'))
        return (len(one) == len(other) == 1 and one != other
                and len(self._caption['nodes'] + self._caption['peers']) == self._cluster.size)

    def rule(self, name):
        return name in self._cluster.run['rules']

    def cluster_size(self, count):
        return self._cluster.size == count

    def majority(self, count):
        return self._cluster.is_majority(count)

    def minority(self, count):
        return not self._cluster.is_majority(count)

    # Messages

    def receives(self, message):
        return self.record('deliver') and self.message(message)

    def message_term(self, term):
        return self.record('deliver') and self._message_term(self._record) == term

    def from_lower(self, _value):
        return self.record('deliver') and self._peer < self._node.number

    def from_higher(self, _value):
        return self.record('deliver') and self._peer > self._node.number

    def from_leader(self, _value):
        return any(self._peer in winners for winners in self._cluster.winners.values())

    def was_rejected(self, message):
        return self.receives(message) and any(record['node'] == self._peer and not says_yes(record)
                                              and self._message_term(record) == self._message_term(self._record)
                                              for record in self._node.messages('send', message))

    def sends(self, message):
        return bool(self._sent(message))

    def sends_only(self, message):
        return self._sent(message) == self._of_kind('send')

    def silent(self, _value):
        return not self._of_kind('send')

    def replies(self, message):
        return any(record['peer'] == self._peer for record in self._sent(message))

    def grants(self, message):
        return any(record['peer'] == self._peer and says_yes(record) for record in self._sent(message))

    def rejects(self, message):
        return self.replies(message) and not self.grants(message)

    def asks_all(self, message):
        return self._asks(message, (i for i in self._cluster.nodes if i != self._node.number))

    def asks_higher(self, message):
        return self._asks(message, range(self._node.number + 1, self._cluster.size + 1))

    def asks_lower(self, message):
        return self._asks(message, range(1, self._node.number))

    def sends_to(self, number):
        return [record['peer'] for record in self._of_kind('send')] == [number]

    def sent_to(self, number):
        return number in self._before.sent_to

    # Roles and terms

    def role(self, role):
        return self._node.role == role

    def was_leader(self, _value):
        return self._before.leads

    def was_candidate(self, _value):
        return self._before.role in ('candidate', 'pre-candidate')

    def becomes_leader(self, _value):
        return any(record['role'] == 'leader' for record in self._of_kind('role'))

    def steps_down(self, _value):
        return self._before.leads and self._node.role != 'leader'

    def follows_peer(self, _value):
        return self._node.leader == self._peer

    def follows(self, number):
        return self._node.leader == number

    def heard_leader(self, message):
        answers = self._node.messages('deliver', message, self._node.term_at[self._node.term])
        return any(record['peer'] == self._node.leader for record in answers)

    def highest(self, _value):
        return self._node.number == self._cluster.size

    def outranks_leader(self, _value):
        return 0 < self._before.leader < self._node.number

    def term(self, term):
        return self._node.term == term

    def term_at_least(self, term):
        return self._node.term >= term

    def term_after(self, term):
        return self._node.term > term

    def superseded(self, _value):
        return any(term > self._record.get('term', 0) and winners for term, winners in self._cluster.winners.items())

    def timer_running(self, timer):
        return timer in self._node.timers

    def timer_expired(self, timer):
        return timer in self._node.expired and not self.timer_running(timer)

    # Elections

    def has_voted(self, _value):
        return self._vote() is not None

    def has_chosen(self, value):
        return self.has_voted(value) or self._node.leader != 0

    def voted_for_peer(self, _value):
        return self._vote() == self._peer

    def voted_for_itself(self, _value):
        return self._vote() == self._node.number

    def votes(self, count):
        node = self._node
        terms = range(node.term + 1) if self.rule('counts-stale-votes') else [node.term]
        voters = {record['peer'] for record in node.messages('deliver', 'VOTE-REPLY')
                  if says_yes(record) and self._message_term(record) in terms
                  and node.number in self._cluster.nodes[record['peer']].votes[self._message_term(record)]}
        return node.number in node.votes[node.term] and len(voters) + 1 >= count

    def pre_vote_majority(self, message):
        answers = self._node.messages('deliver', message, self._node.term_at[self._before.term])
        return self.majority(len({record['peer'] for record in answers if says_yes(record)}) + 1)

    def peer_log_behind(self, _value):
        request = self._peer, self._node.number, self._record['message'], self._message_term(self._record)
        return any(entry[::-1] < self._node.last_entry()[::-1] for entry in self._cluster.requests[request])

    def no_quorum(self, message):
        answers = self._node.messages('deliver', message, self._before.timers[self._record['timer']])
        return self.minority(len({record['peer'] for record in answers
                                  if self._message_term(record) == self._node.term}) + 1)

    def unanswered(self, message):
        answers = self._node.messages('send', message, self._node.asked_at)
        return all(record['node'] < self._node.number for record in answers)

    def none_arrived(self, message):
        answers = self._node.messages('deliver', message, self._node.asked_at)
        return all(record['peer'] < self._node.number for record in answers)

    def answer_lost(self, message):
        return bool(self._node.messages('drop', message, self._node.asked_at))

    def reached(self, count):
        node = self._node
        lower = {record['peer'] for record in node.messages('deliver', 'OK', node.counted_at)
                 if record['peer'] < node.number}
        followers = {record['peer'] for record in node.messages('deliver', 'HEARTBEAT', node.counted_at)
                     if says_yes(record)}
        return len(lower | followers) + 1 == count

    def own_id(self, _value):
        return self.record('deliver') and self._record.get('id') == self._node.number

    def no_own_id(self, value):
        return not self.own_id(value)

    def lower_id(self, _value):
        return self._record['id'] < self._node.number

    def first_id(self, number):
        return not self._is_first() or self._record['id'] == number

    def sends_own_id(self, message):
        return self._cluster.size == 1 or any(record['id'] == self._node.number for record in self._sent(message))

    def sent_higher_id(self, _value):
        return self._node.highest_id > self._record['id']

    def holder(self, who):
        names = {self._peer: 'peer', 0: 'nobody', self._node.number: 'itself'}
        return names.get(self._node.values.get('holder', 0), 'other') == who

    def outdated_version(self, _value):
        return self._record.get('version', 0) < self._node.values['version']

    # Writes

    def replicated(self, _value):
        indexes = [record['safe_entries'] for record in self._of_kind('commit') if record['safe_entries']]
        return bool(indexes) and self.majority(self._holders((indexes[0], self._node.log[indexes[0] - 1])))

    def unreplicated(self, _value):
        return self.minority(self._holders((len(self._node.log), self._node.log[-1])))

    def read(self, number):
        return self._record['read'] == number

    def holds_read(self, _value):
        head = self._cluster.event[0]
        return 'read' in head and all(record.get('read') != head['read'] for record in self._cluster.event[1:])

    def returns(self, value):
        has_rivals = any(len(winners) > 1 for winners in self._cluster.winners.values())
        is_checked = 'index' in self._record and not has_rivals
        logged = self._cluster.value(self._node, self._record['index']) if is_checked else None
        return self._record['value'] == value and logged in (value, None)

    def _first_answer(self, value):
        return min((position for position, other, _ in self._cluster.answers if other == value),
                   default=math.inf) if value else 0

    def overwritten_by(self, value):
        sent = self._cluster.sent
        return self._first_answer(self._record['value']) < sent['write', value] and any(
            (other, read) == (value, None) and position < sent['read', self._record['read']]
            for position, other, read in self._cluster.answers)

    def contradicts(self, value):
        sent = self._cluster.sent
        reads = [sent['read', read] for _, other, read in self._cluster.answers if other == value and read]
        return (bool(reads) and self._first_answer(value) < sent['read', self._record['read']]
                and self._first_answer(self._record['value']) < max(*reads, sent.get(('write', value), 0)))

    def never_commits(self, value):
        copies = [entry for entry, write in self._cluster.entries.items() if write == value]
        last = max(self._cluster.committed, key=lambda entry: entry[::-1])
        logs = [node.log[:last[0]] for node in self._cluster.nodes.values() if node.has(*last)]
        return bool(copies) and all(term < last[1] and log[index - 1:index] != (term,)
                                    for index, term in copies for log in logs)

    def unwritten(self, value):
        return value != 0 and ('write', value) not in self._cluster.sent

    def discards_entries(self, _value):
        return bool(self._discarded()) and self._cluster.committed.keys().isdisjoint(self._discarded())

    def discards_committed(self, index):
        return any(entry[0] == index and entry in self._cluster.committed for entry in self._discarded())

    def discarded_commits(self, count):
        return sum(entry in self._cluster.committed for entry in self._discarded()) == count

    def commits(self, index):
        return any(record['safe_entries'] == index for record in self._of_kind('commit'))

    def committed_term(self, term):
        return self._node.has(self._node.commit, term)

    def previous_entry(self, index):
        return self.record('deliver') and index in dict(self._cluster.previous[self._peer, self._node.number])

    def lacks_entry(self, index):
        return len(self._node.log) < index

    def other_term(self, index):
        return not self.lacks_entry(index) and any(
            entry[0] == index and not self._node.has(*entry)
            for entry in self._cluster.previous[self._peer, self._node.number])

    def copies_log(self, _value):
        stored = self._cluster.nodes[self._peer].stored
        return self._node.log != self._before.log and stored.issuperset(enumerate(self._node.log, 1))

    def log_repaired(self, _value):
        return self._node.log[-1] == self._node.term

    # A controller and its replicas

    def _change(self, name):
        """One of the node's sets, before and after the event."""
        return set(self._before.values.get(name, ())), set(self._node.values.get(name, ()))

    def _proposals(self):
        return [set(record['isr']) for record in self._sent('ALTER-PARTITION')]

    def appoints(self, number):
        return self._node.number == 1 and self.follows(number) and self.term(self._before.term + 1)

    def first_replica(self, number):
        return number == 2

    def first_in_sync(self, number):
        return number == min(self._change('isr')[0] & self._cluster.unfenced, default=None)

    def isr_was_empty(self, _value):
        return not self._change('isr')[0] & self._cluster.unfenced

    def elr_is_empty(self, _value):
        before, after = self._change('elr')
        return before <= {self._peer} and not after

    def was_eligible(self, number):
        return number in self._change('elr')[0]

    def led_last(self, number):
        return self._before.values.get('last_leader') == number

    def out_of_sync(self, number):
        return number not in self._change('isr')[0] and (not self.was_eligible(number) or self.restarted(number))

    def none_may_lead(self, _value):
        allowed = self._change('isr')[1] | self._change('elr')[1] or {self._node.values['last_leader']}
        if self.rule('unclean-election'):
            allowed = self._cluster.nodes
        return self.follows(0) and self._cluster.unfenced.isdisjoint(allowed)

    def no_appointee_leads(self, _value):
        return self._cluster.nodes[1].leader not in self._cluster.leaders()

    def fences(self, number):
        return self._before.unfenced - self._cluster.unfenced == {number} and number not in self._change('isr')[1]

    def fences_leader(self, _value):
        return self.fences(self._before.leader)

    def unfences(self, number):
        return self._cluster.unfenced - self._before.unfenced == {number}

    def restarted(self, number):
        return self._peer == number and self._cluster.nodes[number].restarts > 0

    def restarted_in_session(self, number):
        return (self._peer == number and self._cluster.has_session(number)
                and self._cluster.nodes[number].restarts > self._cluster.registered[number])

    def renews_sessions(self, _value):
        return self._node.number == 1 and self.timer_running('session') == bool(self._cluster.unfenced)

    def joins_isr(self, number):
        before, after = self._change('isr')
        return number in after - before

    def leaves_isr(self, number):
        before, after = self._change('isr')
        return number in before - after

    def leaves_elr(self, number):
        before, after = self._change('elr')
        return number in before - after

    def asks_to_add(self, number):
        return any(number in isr - self._change('isr')[1] for isr in self._proposals())

    def asks_to_remove(self, number):
        return any(number in self._change('isr')[1] - isr for isr in self._proposals())

    def lags(self, number):
        return 'lag' in self._node.expired and number in self._change('isr')[1]

    def caught_up(self, number):
        own = [entry for entry in enumerate(self._node.log, 1) if self._cluster.committed.get(entry) == self._node.term]
        return self.receives('FETCH') and self._peer == number and self._cluster.nodes[number].stored.issuperset(own)

    def on_isr(self, _value):
        entry = self._cluster.accepted[self._record['write']]
        return all(entry in self._cluster.nodes[i].stored for i in self._node.values['isr'])

    def one_copy(self, _value):
        return self._holders(self._node.last_entry()) == 1

    def below_minimum(self, _value):
        return len(self._node.values['isr']) < float(self._cluster.run['parameters']['min-insync-replicas'])

    def diverged(self, value):
        return self.follows_peer(value) and self.copies_log(value)

    # The cluster

    def all_follow(self, _value):
        leader, = self._named
        return leader.leads() and all(node.leader == leader.number for node in self._cluster.live())

    def all_up(self, _value):
        return len(self._cluster.live()) == self._cluster.size

    def leaders(self, count):
        return len(self._cluster.leaders()) == count

    def all_lead(self, _value):
        return set(self._caption['nodes'] + self._caption['peers']) <= set(self._cluster.leaders())

    def old_term(self, term):
        return self._named[0].term == term and all(self._cluster.nodes[i].term > term for i in self._caption['peers'])

    def new_term(self, term):
        return all(self._cluster.nodes[i].term == term for i in self._caption['peers'])

    def cut_off(self, _value):
        pairs = itertools.combinations(self._caption['nodes'] + self._caption['peers'], 2)
        return not any(self._cluster.connects(*pair) for pair in pairs)

    def took_over(self, _value):
        (node,), (old,) = self._named, self._caption['peers']
        return (node.leads() and old in self._cluster.deposed and not self._cluster.nodes[old].leads()
                and all(self._cluster.nodes[i].leader == node.number for i in self._cluster.reach(node.number)))

    def leaderless_majority(self, _value):
        cluster = self._cluster
        return (self.majority(len(self._named))
                and any(cluster.reach(i) == self._caption['nodes'] for i in self._caption['nodes'])
                and all(self.minority(len(cluster.reach(i))) for i in cluster.leaders()))

    def dissent(self, _value):
        leader, = self._caption['peers']
        return leader in self._cluster.leaders() and self._caption['nodes'] == [
            node.number for node in self._cluster.live() if node.leader != leader]

    def violation(self, name):
        return self.record('verdict') and self._record['property'] == name and 'broken' in self._record['verdict']

    def won_term(self, term):
        return len(self._named) >= 2 and set(self._caption['nodes']) <= self._cluster.winners[term]

    def voted_twice(self, term):
        return len(set(self._named[0].votes[term])) >= 2

    def lost_write(self, number):
        return [self._cluster.acceptors.get(number)] == self._caption['nodes'] and self._is_lost(number)

    def lost_writes(self, count):
        return sum(map(self._is_lost, self._cluster.accepted)) == count

    def _is_lost(self, number):
        entry = self._cluster.accepted[number]
        return number in self._cluster.lost or entry is not None and any(
            node.role == 'leader' and node.term > entry[1] and not node.has(*entry)
            for node in self._cluster.nodes.values())

    def minority_commit(self, index):
        node, = self._named
        return node.commit >= index and self.minority(
            sum(other.has(index, node.log[index - 1]) for other in self._cluster.nodes.values()))

    def lacks_committed(self, index):
        node, = self._named
        return node.role == 'leader' and any(entry[0] == index and term < node.term and not node.has(*entry)
                                             for entry, term in self._cluster.committed.items())

    def share_entry(self, index):
        one, other = self._named
        return index <= len(one.log) and other.has(index, one.log[index - 1])

    def differ_at(self, index):
        one, other = self._named
        return one.log[index - 1] != other.log[index - 1]

    def no_winner(self, _value):
        return not self._is_first() or all(record.get('role') != 'leader' for record in self._until_end())

    def elections(self, count):
        return len(self._caption['records']) == count and not self.record('deliver') and not self.silent(True)

    def first_term(self, term):
        return self._node.term >= term and (not self._is_last() or term in self._reported_terms())

    def last_term(self, term):
        return self._node.term <= term and (not self._is_last() or term in self._reported_terms())


def check_assertions(cluster, records, caption, position):
    assertions = Assertions(cluster, records, caption, position)
    for name, value in caption['assertions'].items():
        decide = getattr(assertions, name.replace('-', '_'), None)
        if decide is None:
            yield f'unknown assertion {name}'
        elif not decide(value):
            yield f'{name}={value} is false at record {position}'


def check_parties(records, caption):
    """Checks that the nodes, the peers and the times are those of the records."""
    reported = [records[i] for i in caption['records']]
    if reported and reported[0]['time_us'] != caption['time_us']:
        yield 'it does not begin with its first record'
    if any(record['time_us'] > caption['last_time_us'] for record in reported):
        yield 'it ends before its last record'
    if ABOUT_CLUSTER.isdisjoint(caption['assertions']):
        if not reported:
            yield 'it reports nothing'
        for field, name in ('nodes', 'node'), ('peers', 'peer'):
            if caption[field] and caption[field] != sorted({record[name] for record in reported if name in record}):
                yield f'its {field} are not those of its records'


def check_disturbances(records, captions):
    """Checks that no caption reports events from both before and after a node or a link stopped or started."""
    for caption in captions:
        reported = caption['records']
        for position in range(reported[0] + 1, reported[-1] + 1) if reported else ():
            record = records[position]
            is_simultaneous = position in reported and record['time_us'] == caption['time_us']
            ends_shutdown = record['kind'] == 'crash' and record['time_us'] == caption['time_us'] and any(
                records[i]['kind'] == 'shutdown' and records[i]['node'] == record['node'] for i in reported)
            if record['kind'] in DISTURBANCES and not is_simultaneous and not ends_shutdown:
                yield f'{caption["time_us"] / 1e6:.3f} "{caption["text"]}": it spans the {record["kind"]} at {position}'


def is_named(match, numbers, size):
    """Whether a phrase like "nodes 1 to 4" stands for these nodes."""
    if match['all']:
        return int(match['all']) == size == len(numbers)
    if match['count']:
        return int(match['count']) == len(numbers)
    if match['first']:
        return list(range(int(match['first']), int(match['last']) + 1)) == numbers
    return [int(number) for number in re.findall(r'\d+', match['list'] or match['one'])] == numbers


def check_text(caption, size):
    """Checks that the sentence says no more than the data."""
    text, assertions = caption['text'], caption['assertions']
    phrases = list(NODES.finditer(text))
    if not assertions:
        yield 'it asserts nothing'
    if not phrases and not ALL_NODES.search(text):
        yield 'it names no node'
    for phrase, needed in PHRASES.items():
        if re.search(phrase, text) and needed.isdisjoint(assertions):
            yield f'"{phrase}" needs one of {sorted(needed)}'
    for match in phrases:
        if not any(is_named(match, numbers, size)
                   for numbers in (caption['nodes'], caption['peers'],
                                   *([assertions.get(name)] for name in ABOUT_NODE))):
            yield f'"{match[0]}" is not in its data'
    values = [value for value in assertions.values() if type(value) is int]
    for number, unit in QUANTITY.findall(NODES.sub('', text)):
        if not any(abs(float(number) * UNITS[unit] - value) < 0.5 for value in values):
            yield f'{number}{unit} is not in its data'
    if re.search(r'(?<![\d.])(\d[\d.]*[a-zµ]+) to \1', text):
        yield 'both ends of its range are the same'
    names_peers = any(match.start() > 0 and is_named(match, caption['peers'], size) for match in phrases)
    if 'rejects' in assertions and not names_peers and 'voted-for-itself' not in assertions:
        yield 'it does not say who is rejected'


def is_decisive(cluster):
    """Whether the last event is a crash, an election win, or a leader that steps down."""
    return any(record['kind'] == 'crash' or (record['kind'] == 'role'
                                             and (record['role'] == 'leader' or cluster.before.leads))
               for record in cluster.event)


def check(run, records, captions):
    """Returns what is wrong with the captions of a run, as a list of sentences."""
    cluster = Cluster(run)
    reports, states = collections.defaultdict(list), collections.defaultdict(list)
    problems = list(check_disturbances(records, captions))

    def note(caption, found):
        problems.extend(f'{caption["time_us"] / 1e6:.3f} "{caption["text"]}": {problem}' for problem in found)

    def check_states(position):
        for caption in states.pop(position, ()):
            note(caption, check_assertions(cluster, records, caption, None))

    for caption in captions:
        note(caption, check_text(caption, cluster.size))
        note(caption, check_parties(records, caption))
        for position in caption['records']:
            reports[position].append(caption)
        if not caption['records']:
            states[caption['position']].append(caption)
    for begin, event in split_events(records):
        check_states(begin)
        cluster.fold(begin, event)
        found = [(caption, i) for i in range(begin, begin + len(event)) for caption in reports.pop(i, ())]
        for caption, position in found:
            note(caption, check_assertions(cluster, records, caption, position))
        if is_decisive(cluster) and all('all-follow' in caption['assertions'] for caption, _ in found):
            problems.append(f'{event[0]["time_us"] / 1e6:.3f}: the decisive event at record {begin} has no caption')
    check_states(len(records))
    if states or reports:
        problems.append(f'captions refer to no event: {sorted(states) + sorted(reports)}')
    return problems
