# Tables for people: meson test --benchmark -v. Nothing passes or fails by a time. The environment of the tests would
# make memory slow.
bench_world = executable('bench-world', 'bench-world.c', dependencies: [protocols_dep, sim_dep])

benchmark('speed', python,
  args: [files('benchmark.py'), bench_world, elector_cli],
  env: {'LC_ALL': 'C.UTF-8', 'ELECTOR_DATADIR': meson.project_source_root() / 'data'},
  timeout: 600,
)

benchmark('scaling', python,
  args: [files('scaling.py'), elector_cli],
  env: {'LC_ALL': 'C.UTF-8', 'ELECTOR_DATADIR': meson.project_source_root() / 'data'},
  timeout: 600,
)

benchmark('grading', python, args: [files('grading.py'), elector_cli, meson.project_source_root() / 'data'], timeout: 600)

benchmark('locks', python,
  args: [files('locks.py'), elector_cli, meson.project_source_root() / 'data'],
  timeout: 600,
)

benchmark('kafka-losses', python, args: [files('kafka-losses.py'), elector_cli], timeout: 600)

benchmark('presets', python, args: [files('presets.py'), elector_cli], timeout: 600)

benchmark('reads', python, args: [files('reads.py'), elector_cli], timeout: 600)

benchmark('checks', python, args: [files('checks.py'), elector_cli], timeout: 600)

benchmark('find-bugs', python, args: [files('find-bugs.py'), find_bugs], timeout: 600)

benchmark('scouts', python, args: [files('scouts.py'), elector_cli], timeout: 3600)

benchmark('walks', executable('bench-walks', 'bench-walks.c', dependencies: search_dep), timeout: 600)

benchmark('pipe', python,
  args: [files('pipe.py'), executable('bench-pipe', 'bench-pipe.c', dependencies: script_dep)],
  env: {'LC_ALL': 'C.UTF-8'},
  timeout: 600,
)

benchmark('pages', python, args: [files('pages.py'), elector_cli, meson.project_source_root() / 'data'], timeout: 1200)

benchmark('animation', python,
  args: [files('animation.py'), elector_cli],
  env: {'LC_ALL': 'C.UTF-8', 'ELECTOR_DATADIR': meson.project_source_root() / 'data'},
  timeout: 600,
)
