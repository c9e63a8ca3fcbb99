# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads and writes JSON. It calls the json module's C accelerator, because importing json doubles the start-up time."""

from __future__ import annotations

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any


class _ScannerOptions:
    strict = True
    array_hook = object_hook = object_pairs_hook = None
    parse_int = int
    parse_float = parse_constant = float


def _make_codec() -> tuple[Any, Any]:
    """The accelerator is private, and changes between versions. If it does not work as expected, json takes over."""
    try:
        module: Any = __import__('_json')
        scan = module.make_scanner(_ScannerOptions)
        encode = module.make_encoder(None, None, module.encode_basestring, None, ':', ',', False, False, False)
        if ''.join(encode(scan('{"a":[1]}', 0)[0], 0)) == '{"a":[1]}':
            return scan, encode
    except (ImportError, AttributeError, TypeError):
        pass
    json = __import__('json')
    encoder = json.JSONEncoder(ensure_ascii=False, check_circular=False, allow_nan=False, separators=(',', ':'))
    return json.JSONDecoder().raw_decode, lambda value, level: [encoder.encode(value)]


_scan, _encode = _make_codec()


def parse(line: bytes) -> Any:
    try:
        return _scan(line.decode().lstrip(), 0)[0]
    except (StopIteration, SystemError) as error:
        # The accelerator raises these in place of json.JSONDecodeError, which is not loaded.
        raise ValueError('the request is not JSON') from error


def format_line(value: object) -> bytes:
    return ''.join(_encode(value, 0)).encode(errors='replace') + b'\n'
