foreach name, tiers : {
  'line-trial': ['ci'],
  'statement': ['quick', 'sanitized-ci'],
}
  test('mutation-' + name,
    executable('test-' + name, 'test-@0@.c'.format(name), dependencies: [mutation_dep, fixture_dep]),
    env: run_env,
    priority: name == 'line-trial' ? 1 : 0,
    protocol: 'tap',
    suite: ['mutation', tiers],
    timeout: test_timeout,
  )
endforeach

# meson compile line-trials: tries bully without each of its lines. The program takes another algorithm as its argument.
run_target('line-trials',
  command: executable('try-all-lines', 'try-all-lines.c', dependencies: mutation_dep, build_by_default: false),
)

# meson compile fuzz-score: fuzzes each mutant of raft-log's reference. The program takes any other one as its argument.
run_target('fuzz-score',
  command: [
    executable('fuzz-mutants', 'fuzz-mutants.c', dependencies: mutation_dep, build_by_default: false),
    meson.project_source_root() / 'data/assignments/raft-log-reference.py',
  ],
)

write_mutants = executable('write-mutants', 'write-mutants.c', dependencies: mutation_dep)

# meson compile lock-mutants: "fuzz" must break each mutant of a lock that an independent count of holders breaks.
run_target('lock-mutants',
  command: [
    python, files('lock_mutants.py'), elector_cli, write_mutants,
    files('../../data/listings/ttl_lock.py', '../../data/listings/lease_lock.py'),
  ],
  env: run_env,
)

# meson compile grade-mutants: each shipped assignment must catch the mutants that harmless.txt does not list.
run_target('grade-mutants', command: [python, files('grade_mutants.py'), elector_cli, write_mutants], env: run_env)

audit_env = run_env
audit_env.set('WRITE_MUTANTS', write_mutants.full_path())

foreach name, tiers : {
  'audit': ['ci', 'sanitized-release'],
  'audit-shipped': ['ci'],
}
  test('mutation-' + name, python,
    args: [files('test-audit.py'), elector_cli, name == 'audit' ? ['Operators', 'Audits'] : 'Shipped'],
    depends: write_mutants,
    env: audit_env,
    protocol: 'tap',
    suite: ['mutation', tiers],
    timeout: test_timeout,
  )
endforeach

# meson compile audits: audits all shipped assignments in full, and compares the results with harmless.txt.
run_target('audits',
  command: [python, files('test-audit.py'), elector_cli, 'Shipped.test_audits'],
  env: {'ELECTOR_TEST_AUDITS': 'chang-roberts,bully,raft,ring,raft-log'},
)
