/** `npm run generate -- NAME [ARGUMENT…]` writes files that are committed, and that tests compare with the code. */
import { runNamedCommand } from '../run-named.ts';

/** A generator in this folder. Its first comment says what it writes and which arguments it takes. */
const script = (name: string): [string, string] => [name, `tsx scripts/generate/${name}.ts`];

/** These pages are the snapshots of a test. */
const snapshotsOf = (...tests: readonly string[]): string => `vitest run ${tests.join(' ')} --update`;

const GENERATORS = new Map<string, string>([
  script('pages'),
  script('findings'),
  ['mutations', 'tsx package/finality.ts mutate --simulate --json | tsx scripts/generate/mutations.ts'],
  ['necessity', 'tsx package/finality.ts mutate --json | tsx scripts/generate/necessity.ts'],
  [
    'faults',
    snapshotsOf('package/test/conformance/faults-page.test.ts', 'test/runs/authors/task-failures-page.test.ts'),
  ],
  ['kill-table', `CHECKS=search SEED=1 ${snapshotsOf('test/conformance/sink/mutants.full.test.ts')}`],

  ['protocol-pictures', `CHECKS=full ${snapshotsOf('test/scripts/protocol-pictures.full.test.ts')}`],
  script('report-picture'),
  script('engine-pictures'),
  script('agent-picture'),

  script('child-paths'),
  ['signed-examples', 'tsx scripts/sign-examples.ts'],
  script('history'),
  script('draws'),
  script('seconds'),

  script('trial'),
  script('caught-programs'),
  script('caught-sinks'),
  script('caught-hooks'),
  script('caught-effects'),
  script('caught-parties'),
  ['recordings', `RECORD=1 CHECKS=full vitest run --testNamePattern 'its recorded outcome'`],
  ['outcomes', snapshotsOf('extras/effects/test/known-faults/recorded.test.ts')],
]);

process.exitCode = runNamedCommand('generate', GENERATORS, process.argv.slice(2));
