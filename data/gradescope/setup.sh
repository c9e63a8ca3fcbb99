#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Gradescope runs this once, to build the autograder. For Java or Go, also install the compiler and bubblewrap here.
set -e
cd /autograder/source
mkdir -p elector
tar -xzf elector-cli-*-linux-x86_64.tar.gz -C elector --strip-components=1
