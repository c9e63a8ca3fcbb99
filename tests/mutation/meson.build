foreach name : ['line-trial', 'statement']
  test('mutation-' + name,
    executable('test-' + name, 'test-@0@.c'.format(name), dependencies: [mutation_dep, fixture_dep]),
    env: run_env,
    priority: name == 'line-trial' ? 1 : 0,
    protocol: 'tap',
    suite: 'mutation',
    timeout: test_timeout,
  )
endforeach

# meson compile line-trials: tries bully without each of its lines. The program takes another algorithm as its argument.
run_target('line-trials',
  command: executable('try-all-lines', 'try-all-lines.c', dependencies: mutation_dep, build_by_default: false),
)

write_mutants = executable('write-mutants', 'write-mutants.c', dependencies: mutation_dep)
