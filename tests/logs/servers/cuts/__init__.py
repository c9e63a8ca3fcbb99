# SPDX-License-Identifier: GPL-3.0-or-later
"""Cuts excerpts from the logs of real clusters, and scores their diagnosis against the fault script."""
