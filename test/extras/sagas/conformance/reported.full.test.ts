/** Faults from public bug reports, each as a small model-written change to the Python starter, and a team's own workflow. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { COMMAND } from '../../../command.ts';
import { seedFor } from '../../../conformance/seed-for.ts';
import { KNOWN } from '../../../known.ts';
import { seedOr, sizeOf } from '../../../search.ts';
import { pathOf } from './programs.ts';
import { blamesIn, firstFailureOf, sagaSuiteOn } from './suite.ts';

const STARTERS = {
  '0.2': fileURLToPath(new URL('../../../../starters', import.meta.url)),
  '0.1': pathOf('reported', '0.1'),
};

const targetOf = (program: string, version: keyof typeof STARTERS = '0.2'): string =>
  `stdio:PYTHONPATH='${STARTERS[version]}' python3 -B '${pathOf('reported', `${program}.py`)}'`;

const ON_NEW_ANSWERS = [
  ['new-key-when-key-is-busy', 'key-in-use', 'SAGA-DOUBLE', 'a second charge'],
  ['key-outlives-its-memory', 'key-forgotten', 'SAGA-DOUBLE', 'a second charge'],
  ['gateway-error-is-failure', 'error-after-the-effect', 'SAGA-LEAK', 'says compensated while an effect'],
] as const;
const FAULTS = [...ON_NEW_ANSWERS, ['refund-key-per-try', 'inverse-reply-lost', 'SAGA-DOUBLE', ''] as const];

test.concurrent.each(FAULTS)('saga/reported/%s fails %s with %s', KNOWN, async (program, id, property) => {
  const { cases } = await sagaSuiteOn(targetOf(program), { only: [id] });
  expect(cases.flatMap(({ violated }) => violated.map((each) => each.property))).toContain(property);
});

test.concurrent('the starter without a change passes those cases', async () => {
  const { cases } = await sagaSuiteOn(targetOf('starter'), { only: FAULTS.map(([, id]) => id) });
  expect(cases.map(({ verdict, warning }) => [verdict.verdict, warning])).toEqual(
    FAULTS.map(() => ['passed', undefined]),
  );
});

test.concurrent.each(ON_NEW_ANSWERS)(
  'as a target of 0.1, %s passes %s with a warning',
  async (program, id, _, harm) => {
    const { cases } = await sagaSuiteOn(targetOf(program, '0.1'), { only: [id] });
    expect(cases).toMatchObject([{ verdict: { verdict: 'passed' }, warning: expect.stringContaining(harm) }]);
  },
);

const VERSIONS = ['0.2', '0.1'] as const;

test.each(VERSIONS)('the search finds saga/reported/sibling-started-again under version %s', KNOWN, async (version) => {
  expect(await firstFailureOf(targetOf('sibling-started-again', version))).toBeDefined();
});

test.each(VERSIONS)(
  'the search passes the twin that starts its parallel steps once, under version %s',
  async (version) => {
    const runs = sizeOf({ sample: 12, whole: 60 });
    expect(await blamesIn(targetOf('siblings-started-once', version), runs, seedFor(version))).toEqual([]);
  },
);

test("the command searches a team's own workflow", () => {
  const cwd = mkdtempSync(join(tmpdir(), 'finality-workflow-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const workflow = ['--workflow', pathOf('reported', 'acme-booking.workflow.json'), '--max-failures', '1'];
  const run = (target: string, ...more: readonly string[]) =>
    spawnSync(process.execPath, [...COMMAND, 'test', 'saga', target, ...workflow, ...more], { cwd, encoding: 'utf8' });
  const right = run(
    'builtin:reference',
    '--seed',
    String(seedOr(1)),
    ...sizeOf({ sample: ['--runs', '12'], whole: [] }),
  );
  expect([right.status, right.stdout]).toEqual([0, expect.stringContaining('only the workflow acme-booking')]);
  const faulty = run('builtin:reference+repeatsWithoutKeys', '--verbose');
  expect([faulty.status, faulty.stdout]).toEqual([1, expect.stringMatching(/deposit|flight/)]);
});
