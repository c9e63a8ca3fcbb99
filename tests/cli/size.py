# SPDX-License-Identifier: GPL-3.0-or-later
"""ELECTOR_TEST_SIZE scales sweeps and random tests. ../size.h is the same for C."""

import os

NAME = os.environ.get('ELECTOR_TEST_SIZE', 'ci')
STRIDE = {'quick': 10, 'ci': 4, 'release': 1}[NAME]


def scale(n):
    """Returns how many runs to make, if a release takes n."""
    return -(-n // STRIDE)


def sample(cases, turn=0):
    """Returns a share of a sweep's cases, and at least one. Consecutive turns together cover all of them."""
    cases = list(cases)
    return cases[turn % min(STRIDE, len(cases))::STRIDE]
