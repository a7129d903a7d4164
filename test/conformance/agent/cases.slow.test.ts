/** The agent of examples/a2a keeps every clause, over A2A and with real kills; each faulty one breaks exactly its own. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { purchasingTarget } from '../../../conformance/roles/agent/reference-target.ts';
import { AGENT } from '../../../conformance/roles/agent/role.ts';
import { runSuite } from '../../../conformance/runner/suite.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { folder, remove } from '../../examples/a2a/agent-process.ts';
import { type Change, changedProgram } from '../../examples/a2a/changed-program.ts';
import { FAULTS, PLAYED, STALLS } from './faulty.ts';
import { AGENT_ZOO } from './zoo.ts';

let probe = '';
beforeAll(async () => {
  probe = await changedProgram('agent/probe.ts', [], join(folder, 'probe.mjs'));
});
afterAll(remove);

async function suiteOn(
  name: string,
  changes: readonly Change[],
  only?: readonly string[],
  msPerOrder?: number,
): Promise<ConformanceResult> {
  const program = await changedProgram('agent/main.ts', changes, join(folder, `${name}.mjs`));
  const [agent, look] = [program, probe].map((file) => `'${process.execPath}' '${file}'`);
  const target = await purchasingTarget(name, agent ?? '', look ?? '', msPerOrder);
  try {
    return await runSuite(AGENT, {
      target,
      version: 'test',
      patienceMs: 10_000,
      jobs: 4,
      level: 'MUST',
      dataDir: () => mkdtempSync(join(folder, 'data-')),
      ...(only === undefined ? {} : { only }),
    });
  } finally {
    await target.end?.();
  }
}

test('the reference agent passes every case', async () => {
  const { cases, posture } = await suiteOn('reference', []);
  const notPassed = cases.filter(({ verdict }) => verdict.verdict !== 'passed');
  expect(notPassed.map(({ id, verdict, failed }) => JSON.stringify([id, verdict, failed]))).toEqual([]);
  expect(cases).toHaveLength(AGENT.cases.length);
  expect(posture).toEqual([expect.stringMatching(/keep the budget until a statement counts/)]);
});

test('an agent whose process stands still is not blamed for a call that ends late', async () => {
  const { cases } = await suiteOn('stalls', STALLS, ['canceled-in-a-pause']);
  expect(cases.map(({ verdict, failed }) => [verdict.verdict, failed])).toEqual([['passed', []]]);
});

test('every row has its changes, and cases that show them', () => {
  const habits = AGENT_ZOO.map(({ habit }) => habit).sort();
  expect(Object.keys(FAULTS).sort()).toEqual(habits);
  expect(Object.keys(PLAYED).sort()).toEqual(habits);
});

/** A call that is under way must still be so when the statement comes, also on a busy machine. */
const SLOW_CALLS: readonly string[] = ['statesBeforeQuiet', 'statesWhileItRuns'];

/** Most of their time is waiting. `CASES=all` plays every case on each. */
test.concurrent.each(AGENT_ZOO)('$habit ($from) breaks $breaks, and nothing else', async ({ habit, breaks }) => {
  const only = process.env.CASES === 'all' ? undefined : ['card', ...(PLAYED[habit] ?? [])];
  const { cases } = await suiteOn(habit, FAULTS[habit] ?? [], only, SLOW_CALLS.includes(habit) ? 3_000 : undefined);
  expect(cases.filter(({ verdict }) => verdict.verdict === 'could not run')).toEqual([]);
  const broken = cases.flatMap(({ failed }) => failed.map(({ clause }) => clause));
  const seen = cases.flatMap(({ id, failed }) => failed.map(({ clause, saw }) => `${id}: ${clause}, ${saw}`));
  expect([...new Set(broken)].sort(), seen.join('\n')).toEqual([...breaks].sort());
});
