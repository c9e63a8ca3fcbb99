#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A program behind a pipe that gives prepared replies: scripted-program.py HELLO REPLIES

Both arguments are JSON. HELLO has further members of the hello reply. REPLIES has a list for each id; item i has
further members of that node's reply at i seconds. The program answers a load event with what it is given, and prints
the event.
"""

import json
import sys

HELLO, REPLIES = map(json.loads, sys.argv[1:])


def step(request):
    event = request['event']
    if event['kind'] == 'load':
        return {**event, 'state': 0, 'disk': None, 'leader': None, 'log': [json.dumps(event)],
                'send': [{'to': request['id'], 'name': 'HEARTBEAT'}]}
    replies, position = REPLIES.get(str(request['id']), [{}]), request['state'] or 0
    return {'state': position + 1, 'disk': None, 'leader': None, **replies[position],
            'timers': [{'name': 'next', 'seconds': 1}] if position + 1 < len(replies) else []}


for line in sys.stdin:
    message = json.loads(line)
    hello = {'type': 'hello', 'version': 1, 'messages': [], 'timers': ['next'], **HELLO}
    print(json.dumps(hello if message['type'] == 'hello' else step(message)), flush=True)
