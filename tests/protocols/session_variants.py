# SPDX-License-Identifier: GPL-3.0-or-later
"""Other candidates for the store of session_lock.py, and locks with sessions that bring their own store."""

import pathlib

HERE = pathlib.Path(__file__).parent


def edit(source, changes):
    for old, new in changes.items():
        assert source.count(old) == 1, old
        source = source.replace(old, new)
    return source


EXAMPLE = (HERE.parent.parent / "data" / "listings" / "session_lock.py").read_text()
RECIPE, ORPHAN_KEY, WATCH_GAP = ((HERE / "sessions" / f"{name}.py").read_text()
                                 for name in ("recipe", "orphan-key", "watch-gap"))
WATCH_GAP_FIXED = edit(WATCH_GAP, {"FIXED = False": "FIXED = True"})
RECIPE_ON_EXAMPLE = RECIPE[:RECIPE.index("class Store")] + EXAMPLE[EXAMPLE.index("class Store"):]

# The manual's advice for ZooKeeper: code that knows only the key of its last CREATE, and code that finds earlier ones.
LAST_NAME_ONLY = edit(EXAMPLE, {"# Create the key once, and wait.": 'self.key = f"{session}/{sent}"'})
ZOOKEEPER = edit(LAST_NAME_ONLY, {"key == self.key": 'key.startswith(f"{self.session}/")'})


def make_watcher(revision):
    """Reads the queue and watches it, from the revision that an expression gives. It ignores FIRST."""
    return edit(EXAMPLE, {
        "connected = queued": "connected = watching = woken = was_cut_off = queued",
        "key=self.key)\n": """key=self.key)
            elif not self.first and not self.watching:
                self.ask("READ")
""",
        "self.connected = False\n": "self.connected = self.watching = False\n        self.was_cut_off = True\n",
        EXAMPLE[EXAMPLE.index("\n    def on_first"):EXAMPLE.index("\n    def is_mine")]: f"""\
            self.ask("READ")

    def on_keys(self, sender, keys, revision):
        self.first = keys[:1] == [self.key]
        self.watching = self.key in keys[1:]
        self.lead()
        if self.watching:
            self.ask("WATCH", revision={revision})

    def on_changed(self, sender, revision):
        self.watching = False
        self.woken = True
        self.ask("READ")
"""})


CORRECT = {"example": EXAMPLE, "recipe": RECIPE_ON_EXAMPLE, "zookeeper": ZOOKEEPER,
           "watcher": make_watcher("revision"), "watch-gap-fixed": WATCH_GAP_FIXED}

# Each misses a release between two of its requests.
GAPS = {
    "watches too late": WATCH_GAP,
    "watches too late, with unknown stores": edit(WATCH_GAP, {"STORES = 1": "#"}),
    "misses an expiry": edit(make_watcher("0"), {"def shutdown": "def unused"}),
    "watches too late after a read": make_watcher("0"),
    "watches too late after a handover": make_watcher("0 if self.woken else revision"),
    # This client drops the notices of its old watch, which would cover the gap.
    "watches too late after reconnecting": edit(make_watcher("0 if self.was_cut_off else revision"),
                                                {"since is not None and": "since and"}),
}
