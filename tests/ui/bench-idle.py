#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the CPU time that the window's process uses while nobody touches it: on Learn, and on Simulate.

Run it with "build-aux/xrun -w -g 1366x768". With several programs, such as two releases, the rounds alternate.
"""

import argparse
import contextlib
import os
import statistics
import subprocess
import time

# Positions in a window that fills a screen of 1366 by 768 pixels.
MARGIN = '30', '400'
PAUSE_BUTTON = '1245', '432'

# Scroll bars fade and tooltips appear in this time, in seconds.
SETTLE = 5

# What xdotool does before and after each state is measured. WINDOW stands for the window's id.
STATES = {
    'playing': ([], []),
    'paused': (['mousemove', *PAUSE_BUTTON, 'click', '1', 'mousemove', *MARGIN],
               ['mousemove', *PAUSE_BUTTON, 'click', '1', 'mousemove', *MARGIN]),
    'scrolled': (['click', '--repeat', '10', '5'], ['click', '--repeat', '12', '4']),
    'simulate': (['key', 'alt+2', 'sleep', '8'], ['key', 'alt+1']),
    'other-page': (['key', 'alt+2', 'sleep', '1', 'key', 'space'], ['key', 'alt+1']),  # Simulate, paused
    'minimized': (['windowminimize', 'WINDOW'], ['windowactivate', 'WINDOW']),
}


def xdotool(*arguments):
    return subprocess.run(['xdotool', *arguments], capture_output=True, encoding='utf-8', check=True, timeout=60).stdout


def wait_for_window(process):
    """A search fails if there is no window yet, and also if one disappears meanwhile."""
    while process.poll() is None:
        with contextlib.suppress(subprocess.CalledProcessError):
            return xdotool('search', '--onlyvisible', '--pid', str(process.pid)).split()[-1]
        time.sleep(0.2)
    raise RuntimeError(f'the program ended with status {process.returncode}')


def read_cpu_seconds(pid):
    """User and system time of all threads, including those that have ended."""
    with open(f'/proc/{pid}/stat', encoding='utf-8') as file:
        fields = file.read().rpartition(')')[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')


def wait_for_threads(pid):
    """The page simulates the real systems once, on other threads, when it is first shown."""
    def is_running(thread):
        with contextlib.suppress(FileNotFoundError), open(f'/proc/{pid}/task/{thread}/stat', encoding='utf-8') as file:
            return file.read().rpartition(')')[2].split()[0] == 'R'

    while any(is_running(thread) for thread in os.listdir(f'/proc/{pid}/task') if thread != str(pid)):
        time.sleep(0.2)


def measure(program, states, seconds):
    """Yields each state with its milliseconds of CPU time per second."""
    with subprocess.Popen([program]) as process:
        try:
            window = wait_for_window(process)
            time.sleep(SETTLE)
            xdotool('windowsize', window, '1366', '768', 'windowmove', window, '0', '0', 'mousemove', *MARGIN)
            xdotool('key', 'alt+1', 'sleep', str(SETTLE))
            for state in states:
                before, after = ([word.replace('WINDOW', window) for word in words] for words in STATES[state])
                xdotool(*before, 'sleep', str(SETTLE))
                wait_for_threads(process.pid)
                cpu, begin = read_cpu_seconds(process.pid), time.monotonic()
                time.sleep(seconds)
                yield state, 1000 * (read_cpu_seconds(process.pid) - cpu) / (time.monotonic() - begin)
                xdotool(*after, 'sleep', '1')
        finally:
            process.kill()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('programs', nargs='+', metavar='program')
    parser.add_argument('--rounds', type=int, default=3)
    parser.add_argument('--seconds', type=float, default=10, help='the duration of each measurement')
    parser.add_argument('--state', action='append', choices=STATES, help='only this one; can be repeated')
    options = parser.parse_args()
    results = {}
    for _ in range(options.rounds):
        for program in options.programs:
            for state, msec in measure(program, options.state or STATES, options.seconds):
                print(f'{program}, {state}: {msec:.0f}', flush=True)
                results.setdefault((program, state), []).append(msec)
    for (program, state), values in results.items():
        print(f'{program}, {state}: median {statistics.median(values):.0f} ms of CPU time per second '
              f'({min(values):.0f} to {max(values):.0f})')


if __name__ == '__main__':
    main()
