test('fault-model',
  executable('test-fault-model', 'test-fault-model.c', dependencies: [diagnosis_dep, test_dep]),
  env: run_env,
  protocol: 'tap',
  suite: ['diagnosis', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

test('diagnosis-table',
  executable('test-table', 'test-table.c', dependencies: [diagnosis_dep, test_dep]),
  env: {'ELECTOR_MANUAL_PAGE': meson.project_source_root() / 'data' / 'man' / 'elector-json.5'},
  protocol: 'tap',
  suite: ['diagnosis', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

foreach name, tiers : {
  'answer': ['quick', 'sanitized-release'],
  'deaths': ['ci', 'sanitized-release'],
  'elimination': ['quick', 'sanitized-release'],
  'evidence': ['ci', 'sanitized-release'],
  'links': ['ci', 'sanitized-release'],
  'lost-writes': ['quick', 'sanitized-release'],
  'members': ['quick', 'sanitized-release'],
  'monitors': ['quick', 'sanitized-release'],
  'properties': ['ci'],
  'recordings': ['quick', 'sanitized-release'],
  'returns': ['quick', 'sanitized-release'],
  'routine': ['ci', 'sanitized-release'],
  'rules': ['ci', 'sanitized-release'],
  'sentinel': ['quick', 'sanitized-release'],
  'timeline': ['quick', 'sanitized-release'],
  'whole-logs': ['quick', 'sanitized-release'],
}
  test('diagnosis-' + name, python,
    args: ['-B', files('test-@0@.py'.format(name)), elector_cli],
    env: run_env,
    suite: ['diagnosis', tiers],
    timeout: test_timeout,
  )
endforeach

benchmark('import', python,
  args: [files('bench-import.py'), elector_cli],
  env: {'LC_ALL': 'C.UTF-8', 'ELECTOR_DATADIR': meson.project_source_root() / 'data'},
  suite: 'diagnosis',
  timeout: 900,
)
