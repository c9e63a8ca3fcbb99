# SPDX-License-Identifier: GPL-3.0-or-later
"""The interface between the harness and one system."""

import re
import shutil
import signal
import subprocess
from contextlib import suppress

from network import Network
from polling import UNAVAILABLE
from process import Process

MEMBERS = ("n1", "n2", "n3")
SPARE = "n4"  # The member that a random sequence may add.


def number(member):
    return int(member.removeprefix("n"))


def any_of(names):
    return f"(?:{'|'.join(re.escape(str(name)) for name in names)})"


class Cluster:
    """The members in a private network namespace. A subclass in systems/ supplies the commands and the API calls."""

    network_type = Network
    faults = ()  # The names in faults.FAULTS that this system supports.
    operations = ()  # The names in faults.OPERATIONS that it supports.
    resizable = False  # Whether it has add() and remove(), which random sequences then use.
    monitors = {}  # Maps a member to the process on its host that watches the leader, if that is a separate one.
    timeout = None  # Seconds of silence after which a member suspects the leader, with the default settings.
    durations = None  # The range of a fault's duration in seconds, long enough for a failover.
    quiet_period = 3.0  # Seconds without any change of role before the next fault.
    poll_interval = 0.1
    write_levels = ()  # The acknowledgements that a client can ask for, the strongest first.
    lower_layers = ()  # The processes that store the lock.
    dated_logs = True  # Whether log lines carry a year.
    undecidable = ()  # The causes that the member logs alone cannot show.
    looks_like = {}  # Maps a cause to another one that leaves the same lines in every log.
    victory_line = None  # What a member logs when it has won an election.
    signal_line = None  # What a member logs when it is told to stop.
    missed_peer_line = "EOF|[Cc]onnection (refused|reset)"  # Matches a line that names a peer whose process is gone.
    trouble_line = None  # Matches a complaint of any kind. Sequences with partitions need it.
    cut_line = None  # Matches a complaint about a peer's {name}, {alias} or {port}. Sequences with partitions need it.
    hang_up_line = None  # What a member logs, without a name, as soon as a peer's connection closes.
    exits_when_deposed = False  # Whether a leader ends its process when it loses its role.
    elects_during_setup = False  # Whether bootstrap() itself causes a leader change.
    campaign = ((None, ()),)  # The number of faults (None: each kind once) and the settings of each parallel cluster.
    member_logs = [f"{member}.log" for member in MEMBERS]

    def __init__(self, data, logs, settings, roles=None):
        """`data` and `logs` are folders. `settings` are added to the configuration of each member.

        `roles` maps each member to its role, for MongoDB and Kafka. By default, there are three equal members.
        """
        self.roles = roles or {}
        self.members = tuple(roles or MEMBERS)
        self.data = data
        self.logs = logs
        self.settings = settings
        self.processes = {}
        hosts = (*self.members, *self.lower_layers, *([SPARE] if self.resizable else []))
        self.network = self.network_type({host: self.ports(host) for host in hosts})

    @classmethod
    def all_logs(cls):
        return cls.member_logs + [f"{layer}.log" for layer in cls.lower_layers]

    @classmethod
    def hosts(cls):
        """Returns the hosts between which a sequence can cut links."""
        return (*MEMBERS, *cls.lower_layers)

    @classmethod
    def complaint_about(cls, peer, aliases):
        """Returns an expression for the lines in which a member says that it cannot reach the host `peer`."""
        return cls.cut_line.format(name=peer, alias=any_of(aliases), port=any_of(cls.ports(peer)))

    @classmethod
    def logs_repair(cls, peer):
        """Returns whether a member logs that it reaches the host `peer` again."""
        return True

    @classmethod
    def logged_elections(cls, logs):
        """Returns the time and the winner of each election in the folder `logs`, if polling can miss a tenure."""
        return []

    @classmethod
    def processes_of(cls, member):
        """Returns `member` and its monitor, if any. The last of them votes."""
        return [member]

    @staticmethod
    def ports(host):
        """Returns the ports on which a member or a lower layer listens."""
        raise NotImplementedError

    def version(self):
        raise NotImplementedError

    def bootstrap(self):
        """Configures and starts all processes."""
        raise NotImplementedError

    def probe(self, member):
        """Returns whether `member` claims to lead, and its term or None. Raises OSError if it does not answer."""
        raise NotImplementedError

    def healthy(self, leader):
        """Returns whether every member has caught up with `leader`."""
        raise NotImplementedError

    def aliases(self, member):
        """Returns the other names by which the logs refer to `member`."""
        return []

    def transfer(self, leader, successor):
        """Asks `leader` to transfer leadership, to `successor` if the system lets the caller choose."""
        raise NotImplementedError

    def prefer(self, member):
        """Gives `member` the highest priority. None gives all members the same."""
        raise NotImplementedError

    def write(self, host):
        """Makes `host` sync its disk, without waiting for the result."""
        raise NotImplementedError

    def write_alone(self, member):
        """Has `member` acknowledge a write without waiting for its peers."""
        raise NotImplementedError

    def write_everywhere(self, leader):
        """Returns whether a write reaches all members that store data."""
        raise NotImplementedError

    def data_leader(self):
        """Returns the running member that claims to accept the clients' writes, or None."""
        for member in self.running_members():
            with suppress(*UNAVAILABLE):
                if self.leads_data(member):
                    return member
        return None

    def leads_data(self, member):
        return self.probe(member)[0]

    def acknowledges(self, leader, level):
        """Returns whether a write succeeds within a few seconds. `level` is one of `write_levels`."""
        raise NotImplementedError

    def has_write(self, member):
        """Returns whether `member` has the last write of write_alone()."""
        raise NotImplementedError

    def prepare_keys(self):
        """Prepares the running cluster for put_key()."""

    def put_key(self, member, key):
        """Stores `key` through `member`. Raises OSError unless that is acknowledged within about a second."""
        raise NotImplementedError

    def keys(self, leader):
        """Returns the set of stored keys."""
        raise NotImplementedError

    def outrun_replicas(self, leader):
        """Leaves the replicas too far behind `leader` for a failover, and stalled until resume_replicas()."""
        raise NotImplementedError

    def resume_replicas(self):
        raise NotImplementedError

    def kill_database(self, member):
        """Kills the database of `member`, but not the process that manages it."""
        raise NotImplementedError

    def set_foreign(self, member, foreign):
        """Gives the stopped `member` the id of another cluster, or its own again."""
        raise NotImplementedError

    def replace(self, member):
        """Starts a new member without data in place of the stopped `member`."""
        raise NotImplementedError

    def add(self, member, leader, others):
        """Starts the new `member` beside `others`, and returns its aliases. Raises OSError if they refuse."""
        raise NotImplementedError

    def remove(self, member, leader, others):
        """Makes `others` forget `member`. Raises OSError if they refuse."""
        raise NotImplementedError

    def back_up(self, leader):
        raise NotImplementedError

    def restore(self, member):
        """Replaces the data of the stopped `member` with the backup."""
        raise NotImplementedError

    def has_pre_vote(self):
        """Returns False if a member that rejoins with a higher term deposes the leader."""
        return True

    def running_members(self):
        return [member for member in self.members if self.processes[member].running]

    def start(self, host):
        self.processes[host].start()

    def send(self, host, signal_number):
        self.processes[host].send(signal_number)

    def stop(self):
        """Freezes all processes before it kills any, so that no log reports the end of the recording as a fault."""
        for host in self.processes:
            self.send(host, signal.SIGSTOP)
        for host, process in self.processes.items():
            self.send(host, signal.SIGKILL)
            process.wait()

    def define(self, name, command, host=None, **options):
        """Defines the process `name`, which logs to NAME.log and runs on `host` (by default a host of that name)."""
        command = [program(command[0]), *command[1:]]
        group = self.network.group(host or name)
        self.processes[name] = Process(command, self.data, self.logs / f"{name}.log", group, **options)


def program(name):
    if path := shutil.which(name):
        return path
    raise FileNotFoundError(f"{name} is not on PATH")


def first_line(*command):
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout.splitlines()[0]
