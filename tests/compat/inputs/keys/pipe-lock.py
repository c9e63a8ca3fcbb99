"""A lock behind a pipe that declares its assumptions, and never elects."""

import json
import sys

LOCK = {"stores": -1, "failover_time": 7, "handover_time": 3, "needs_timely_answers": True, "lease_duration": 3,
        "renew_deadline": 1, "retry_period": 0.5}
HELLO = {"type": "hello", "version": 1, "based_on": "lease", "messages": [], "timers": [], "lock": LOCK}

for number, _ in enumerate(sys.stdin):
    print(json.dumps({"state": None, "disk": None, "leader": None} if number else HELLO), flush=True)
