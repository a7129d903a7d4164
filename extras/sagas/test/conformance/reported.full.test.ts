/** Faults from public bug reports, each as a small model-written change to the Python starter, and a team's own workflow. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { COMMAND } from '../../../../test/command.ts';
import { seedFor } from '../../../../test/conformance/seed-for.ts';
import { KNOWN } from '../../../../test/known.ts';
import { seedOr, sizeOf } from '../../../../test/search.ts';
import { pathOf } from './programs.ts';
import { blamesIn, firstFailureOf, sagaSuiteOn } from './suite.ts';

const STARTERS = fileURLToPath(new URL('../../../../starters', import.meta.url));

const targetOf = (program: string): string =>
  `stdio:PYTHONPATH='${STARTERS}' python3 -B '${pathOf('reported', `${program}.py`)}'`;

const FAULTS = [
  ['new-key-when-key-is-busy', 'key-in-use', 'SAGA-DOUBLE'],
  ['key-outlives-its-memory', 'key-forgotten', 'SAGA-DOUBLE'],
  ['gateway-error-is-failure', 'error-after-the-effect', 'SAGA-LEAK'],
  ['refund-key-per-try', 'inverse-reply-lost', 'SAGA-DOUBLE'],
] as const;

test.concurrent.each(FAULTS)('saga/reported/%s fails %s with %s', { ...KNOWN }, async (program, id, property) => {
  const { cases } = await sagaSuiteOn(targetOf(program), { only: [id] });
  expect(cases.flatMap(({ violated }) => violated.map((each) => each.property))).toContain(property);
});

test.concurrent('the starter without a change passes those cases', async () => {
  const { cases } = await sagaSuiteOn(targetOf('starter'), { only: FAULTS.map(([, id]) => id) });
  expect(cases.map(({ verdict, warning }) => [verdict.verdict, warning])).toEqual(
    FAULTS.map(() => ['passed', undefined]),
  );
});

test('the search finds saga/reported/sibling-started-again', KNOWN, async () => {
  expect(await firstFailureOf(targetOf('sibling-started-again'))).toBeDefined();
});

test('the search passes the twin that starts its parallel steps once', async () => {
  const runs = sizeOf({ sample: 12, whole: 60 });
  expect(await blamesIn(targetOf('siblings-started-once'), runs, seedFor('0.2'))).toEqual([]);
});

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
