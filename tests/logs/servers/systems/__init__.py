# SPDX-License-Identifier: GPL-3.0-or-later
"""The systems that the harness can run."""

from systems.etcd import Etcd
from systems.kafka import Kafka
from systems.kubernetes import Kubernetes
from systems.mongodb import MongoDB
from systems.patroni import Patroni, PatroniWithPostgresLogs
from systems.sentinel import Sentinel
from systems.vault import Vault
from systems.zookeeper import ZooKeeper

SYSTEMS = {"etcd": Etcd, "mongodb": MongoDB, "kubernetes": Kubernetes, "vault": Vault, "zookeeper": ZooKeeper,
           "sentinel": Sentinel, "patroni": Patroni, "patroni-files": PatroniWithPostgresLogs, "kafka": Kafka}
