# SPDX-License-Identifier: GPL-3.0-or-later
"""Waiting for servers, and asking them over HTTP."""

import http.client
import json
import time
import urllib.request

# What a request to a server that is down, frozen or still starting can raise.
UNAVAILABLE = (OSError, http.client.HTTPException)

_DIRECT = urllib.request.ProxyHandler({})
_PLAIN = urllib.request.build_opener(_DIRECT)


def fetch(port, path, body=None, headers=None, timeout=1.0, tls=None):
    """Returns the response of the server at 127.0.0.1:`port`. A `body` is posted as JSON. `tls` is an SSLContext."""
    opener = urllib.request.build_opener(_DIRECT, urllib.request.HTTPSHandler(context=tls)) if tls else _PLAIN
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f"{'https' if tls else 'http'}://127.0.0.1:{port}{path}", data, headers or {})
    with opener.open(request, timeout=timeout) as response:
        return response.read().decode()


def fetch_json(*arguments, **options):
    return json.loads(fetch(*arguments, **options) or "{}")


def wait_for(description, condition, seconds=120):
    """Returns the first true value of `condition`. An unavailable server counts as false."""
    deadline = time.monotonic() + seconds
    last_error = None
    while time.monotonic() < deadline:
        try:
            if value := condition():
                return value
        except UNAVAILABLE as error:
            last_error = error
        time.sleep(0.1)
    raise TimeoutError(f"waited {seconds} s for {description} (last error: {last_error})")
