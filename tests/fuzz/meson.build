# meson compile fuzz-run: one minute of mutilated run files. It is no test: chance has no place in the suite.
run_target('fuzz-run', command: find_program('../../build-aux/fuzz'))

# meson compile fuzz-logs: the same for the logs of real systems.
run_target('fuzz-logs', command: [find_program('../../build-aux/fuzz'), 'logs'])

# meson compile fuzz-lines: the same for the reader of log packaging.
run_target('fuzz-lines', command: [find_program('../../build-aux/fuzz'), 'lines'])

# meson compile fuzz-diagnosis: the same for the log patterns and the diagnosis.
run_target('fuzz-diagnosis', command: [find_program('../../build-aux/fuzz'), 'diagnosis'])

# meson compile fuzz-reply: the same for the replies of a script.
run_target('fuzz-reply', command: [find_program('../../build-aux/fuzz'), 'reply'])

# meson compile fuzz-files: the same for lessons, slides, assignments, experiments and log formats.
run_target('fuzz-files', command: [find_program('../../build-aux/fuzz'), 'files'])
