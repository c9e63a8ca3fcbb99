#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that each test declares when it runs, because one that does not would never run: test-tiers.py BUILD_DIR"""

import json
import sys
from pathlib import Path

problems = []
for test in json.loads(Path(sys.argv[1], 'meson-info/intro-tests.json').read_text(encoding='utf-8')):
    marks = [suite.partition(':')[2] for suite in test['suite'][1:]]
    if (marks[:1] not in (['quick'], ['ci'], ['release'])
            or marks[1:] not in ([], ['sanitized-ci'], ['sanitized-release'])):
        problems.append(f'{test["name"]}: its suites are {test["suite"]}; see tests/meson.build')
sys.exit('\n'.join(problems) or 0)
