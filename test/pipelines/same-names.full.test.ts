/** Two services have suites without a name. The known failure of one must not excuse the same new bug in the other. */
import { cpSync, mkdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { projectOf, VITEST } from '../released/installed.ts';

const { path, written, textOf, expectResult, expectExitOfNode } = projectOf('a1b72475', ['cards.cjs']);
const remove = (name: string) => rmSync(join(path, name), { recursive: true, force: true });

/** A test file with one suite for each service. The variable BUGGY lists the services that have the bug. */
function writeSuites(file: string, runner: string, services: readonly string[]): void {
  mkdirSync(join(path, dirname(file)), { recursive: true });
  cpSync(new URL('../runs/library/memory-wallet.mjs', import.meta.url), join(path, dirname(file), 'wallet.mjs'));
  const lines = [
    "import { describeConformance } from 'composite-finality';",
    `import { describe, it } from '${runner}';`,
    "import { memoryWallet } from './wallet.mjs';",
    `for (const service of [${services.join(', ')}]) {`,
    "  const { createHooks, ledger } = memoryWallet(process.env.BUGGY.includes(service) && 'no-mark');",
    "  const options = { describe, it, store: true, cases: ['hooks-plain', 'hooks-overtaking'] };",
    "  describeConformance('hooks', createHooks, { ...options, ...(process.env.NO_LEDGER !== service && { ledger }) });",
    '}',
  ];
  written(file, lines.join('\n'));
}

function writeVitestProjects(projects: string): void {
  const shared = 'const shared = { server: { deps: { external: [/\\/dist\\//] } } };';
  written('vitest.config.mjs', `${shared} export default { test: { projects: ${projects} } };`);
}

const [CARDS, REFUNDS] = ["'cards'", "'refunds'"];
const SETUPS = [
  {
    setup: "vitest's projects",
    command: VITEST,
    refunds: '[refunds] services/refunds/hooks.test.mjs > hooks conformance',
    write() {
      writeVitestProjects(
        "['cards', 'refunds'].map((name) => ({ test: { ...shared, name, root: 'services/' + name } }))",
      );
      writeSuites('services/cards/hooks.test.mjs', 'vitest', [CARDS]);
      writeSuites('services/refunds/hooks.test.mjs', 'vitest', [REFUNDS]);
    },
  },
  {
    setup: 'one file under vitest',
    command: VITEST,
    refunds: '[all] services/hooks.test.mjs > hooks conformance #2',
    write() {
      writeVitestProjects("[{ test: { ...shared, name: 'all', root: 'services' } }]");
      writeSuites('services/hooks.test.mjs', 'vitest', [CARDS, REFUNDS]);
    },
  },
  {
    setup: 'two files under node:test',
    command: '--test services/cards.test.mjs services/refunds.test.mjs',
    refunds: 'services/refunds.test.mjs > hooks conformance',
    write() {
      writeSuites('services/cards.test.mjs', 'node:test', [CARDS]);
      writeSuites('services/refunds.test.mjs', 'node:test', [REFUNDS]);
    },
  },
  {
    setup: 'one file under node:test',
    command: '--test services/hooks.test.mjs',
    refunds: 'services/hooks.test.mjs > hooks conformance #2',
    write: () => writeSuites('services/hooks.test.mjs', 'node:test', [CARDS, REFUNDS]),
  },
];

beforeEach(() => {
  written('.git/info/exclude', '/*\n');
  for (const name of ['services', 'known.json']) remove(name);
});

const GATE = 'gate .finality/runs --policy asked.json --baseline known.json';
const UPDATE = `${GATE} --update-baseline --reason later --owner refunds --expires 2056-12-31`;
const suitesInBaseline = () =>
  new Set(JSON.parse(textOf('known.json')).accepted.map(({ testSuite }: { testSuite: string }) => testSuite));

describe.each(SETUPS)('with $setup', ({ command, refunds, write }) => {
  function runTests(exitCode: number, variables: NodeJS.ProcessEnv): void {
    remove('.finality');
    expectExitOfNode(command, exitCode, { BUGGY: '', ...variables });
  }

  test('the policy and the baseline know each suite', () => {
    write();
    runTests(0, {});
    expectResult('gate .finality/runs --write-policy asked.json', 0, 'is written');
    runTests(1, { BUGGY: 'refunds' });
    expectResult(UPDATE, 0, 'accepted by the baseline');
    expect([...suitesInBaseline()]).toEqual([refunds]);

    /** The runner and the gate both refuse the bug of the other suite. */
    runTests(1, { BUGGY: 'refunds cards', FINALITY_GATE_BASELINE: join(path, 'known.json') });
    expectResult(GATE, 1, `the baseline accepts it only in the suite "${refunds}"`);

    /** An entry of an earlier release names no suite. */
    const accepted = textOf('known.json');
    written('known.json', accepted.replace(/"testSuite": .*/g, ''));
    expectResult(GATE, 0, 'names no suite, and excuses it in the suite');
    expectResult(UPDATE, 0, 'accepted by the baseline');
    expect(suitesInBaseline().size).toBe(2);

    written('known.json', accepted);
    runTests(0, { BUGGY: 'refunds', NO_LEDGER: 'cards', FINALITY_GATE_BASELINE: join(path, 'known.json') });
    expectResult(GATE, 1, 'it ran without ledger');
  });
});
