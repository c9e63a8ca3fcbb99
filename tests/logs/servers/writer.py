# SPDX-License-Identifier: GPL-3.0-or-later
"""A client that keeps writing to every member, and the gaps between those of its writes that were kept."""

import itertools
import threading
import time
from contextlib import suppress

from polling import UNAVAILABLE

MAX_INTERVAL = 0.25


class Writer:
    """Each member has its own thread, so a frozen one delays no write to the others. Each write has a new key."""

    def __init__(self, cluster):
        self._cluster = cluster
        self._interval = min(cluster.timeout / 10, MAX_INTERVAL)
        self._acknowledged = {}
        self._stopping = threading.Event()
        self._threads = [threading.Thread(target=self._write, args=(member,), daemon=True)
                         for member in cluster.members]

    def __enter__(self):
        self._cluster.prepare_keys()
        self._start = time.time()
        for thread in self._threads:
            thread.start()
        time.sleep(self._cluster.timeout)
        if not self._acknowledged:
            self.__exit__()
            raise RuntimeError("the healthy cluster acknowledged no write")
        return self

    def __exit__(self, *exception):
        self._end = time.time()
        self._stopping.set()
        for thread in self._threads:
            thread.join()

    def record(self, kept: set[str]) -> dict:
        """Lists the acknowledged writes. `kept` has the keys that the cluster holds after it has recovered."""
        return {"start": self._start, "end": self._end, "interval": self._interval,
                "writes": [{**write, "kept": key in kept} for key, write in self._acknowledged.items()]}

    def _write(self, member):
        for serial in itertools.count():
            key, sent = f"{member}-{serial}", time.time()
            with suppress(*UNAVAILABLE):
                self._cluster.put_key(member, key)
                self._acknowledged[key] = {"member": member, "sent": sent, "acknowledged": time.time()}
            if self._stopping.wait(self._interval):
                return


def gaps(client: dict) -> list[tuple[float, float]]:
    """Returns the periods of over two write intervals without a kept write. `client` is from Writer.record()."""
    kept = [write["acknowledged"] for write in client["writes"] if write["kept"]]
    times = [client["start"], *sorted(moment for moment in kept if moment < client["end"]), client["end"]]
    return [(start, end) for start, end in itertools.pairwise(times) if end - start > 2 * client["interval"]]
