# The child processes, and the Python program that runs in one.
host_modules = files(
  'clock.py',
  'comments.py',
  'description.py',
  'environment.py',
  'event_logging.py',
  'explanation.py',
  'given_state.py',
  'hidden_state.py',
  'import_uses.py',
  'instrument.py',
  'libraries.py',
  'lock_statements.py',
  'log_entries.py',
  'main.py',
  'mutation_operators.py',
  'node_api.py',
  'node_class.py',
  'node_lists.py',
  'ordered_sets.py',
  'parameters.py',
  'plain_data.py',
  'probe_points.py',
  'probe_recording.py',
  'probe_rows.py',
  'problems.py',
  'program.py',
  'randomness.py',
  'recorder.py',
  'refused_modules.py',
  'sandbox.py',
  'source_index.py',
  'step_probe.py',
  'steps.py',
  'surroundings.py',
  'timeout_draws.py',
  'timer_slots.py',
  'value_copies.py',
  'winner_function.py',
  'wire.py',
)

# The bytecode in the bundle should suit the interpreter that Elector prefers at run time.
host_python = find_program('/usr/bin/python3', 'python3', native: true)

host_bundle = custom_target('host-bundle',
  input: host_modules,
  output: 'host.bundle',
  command: [host_python, '-I', files('bundle.py'), '@OUTPUT@', '@INPUT@'],
)

host_resources = gnome.compile_resources('elector-host', 'host.gresource.xml',
  c_name: 'elector_host',
  dependencies: host_bundle,
)

host_sources = [host_resources] + files(
  'child.c',
  'command-child.c',
  'python-child.c',
  'watchdog.c',
)
