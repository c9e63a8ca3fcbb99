grading_env = test_env
grading_env.set('ELECTOR_DATADIR', meson.project_source_root() / 'data')

# The quick tests run the sample, and the full run adds the rest.
grade_sample = ['Output.test_json', 'Conditions.test_failed_condition_in_every_format']
foreach name, tiers : {
  'grade-sample': ['quick', 'sanitized-release'],
  'grade': ['ci'],
}
  test(name, python,
    args: [files('test-grade.py'), elector_cli, name == 'grade' ? '--except' : [], grade_sample],
    env: grading_env,
    protocol: 'tap',
    suite: ['grading', tiers],
    timeout: test_timeout,
  )
endforeach

foreach name, tiers : {
  'downloads': ['release', 'sanitized-ci'],
  'gradebooks': ['release', 'sanitized-ci'],
  'resume': ['ci', 'sanitized-release'],
  'identity': ['ci', 'sanitized-release'],
  'random-classes': ['ci'],
  'compiled': ['release'],
  'encodings': ['quick', 'sanitized-ci'],
  'secrets': ['ci', 'sanitized-release'],
}
  test('grade-' + name, python,
    args: [files('test-@0@.py'.format(name)), elector_cli],
    env: grading_env,
    protocol: 'tap',
    suite: ['grading', tiers],
    timeout: test_timeout,
  )
endforeach

test('grade-assignments', python,
  args: [files('test-assignments.py'), elector_cli],
  env: grading_env,
  protocol: 'tap',
  suite: ['grading', 'ci'],
  timeout: test_timeout,
)

# With sanitizers the whole corpus takes minutes, and the ring mistakes reach most of the same code.
test('grade-verdicts', python,
  args: [files('test-verdicts.py'), elector_cli, get_option('b_sanitize') == 'none' ? [] : 'Verdicts.test_ring_mistakes'],
  env: grading_env,
  priority: 1,
  protocol: 'tap',
  suite: ['grading', 'ci', 'sanitized-release'],
  timeout: test_timeout,
)

# meson compile grade-corpus: the same verdicts at full effort, and for the tick-driven twins of all programs.
run_target('grade-corpus',
  command: [python, files('test-verdicts.py'), elector_cli],
  env: {'ELECTOR_TEST_EFFORT': '100%', 'ELECTOR_TEST_TICKS': 'countdown:10,countdown:50,clock:10,clock:50'},
)

test('grade-styles-sample', python,
  args: [files('test-styles.py'), elector_cli, 'Sample'],
  env: grading_env,
  priority: 1,
  protocol: 'tap',
  suite: ['grading', 'ci'],
  timeout: test_timeout,
)

# meson compile grade-styles: grades every generated style, with and without planted bugs, and prints the costs.
run_target('grade-styles', command: [python, files('test-styles.py'), elector_cli, 'Campaign'], env: grading_env)

test('grade-names-sample', python,
  args: [files('test-names.py'), elector_cli, 'Sample'],
  env: grading_env,
  priority: 1,
  protocol: 'tap',
  suite: ['grading', 'release'],
  timeout: test_timeout,
)

# meson compile grade-names: renames all that the task leaves free, in a correct program and in each planted bug.
run_target('grade-names', command: [python, files('test-names.py'), elector_cli, 'Campaign'], env: grading_env)

# meson compile grade-fairness: whether a bug gets the same grade with other seeds, in other styles, and check by check.
run_target('grade-fairness', command: [python, files('fairness.py'), elector_cli], env: grading_env)

# meson compile grade-200: times the grading of 200 submissions to bully, and of 200 to raft.
run_target('grade-200',
  command: [python, files('benchmark.py'), elector_cli],
  env: grading_env,
)
