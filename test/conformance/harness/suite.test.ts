/** When the runner asks a role for copies of its target. */
import { expect, test } from 'vitest';
import { inProcessTarget } from '../../../conformance/harness/process/targets/in-process.ts';
import { defineRole } from '../../../conformance/harness/role.ts';
import { runSuite } from '../../../conformance/harness/runner/suite.ts';
import { EmptyTrial, TOY } from './empty-trial.ts';

test('a resumed run starts no lanes for the cases that are in its journal', async () => {
  const records = new Map<string, unknown>();
  const journal = { recalled: (key: string) => records.get(key), keep: records.set.bind(records) };
  let experiments = 0;
  const role = defineRole({
    ...TOY,
    cases: Array.from({ length: 10 }, (_, index) => ({ id: `case-${index}`, title: '', clauses: ['RULE'], hint: '' })),
    open: (options) => new EmptyTrial(options),
    run: async (_, trial) => trial.check({ clause: 'RULE', ok: true, saw: 'one effect' }),
    async lanesOf() {
      experiments++;
      return [];
    },
  });
  const target = inProcessTarget('a target', async () => ({ handle: async () => ({}) }));
  const run = () =>
    runSuite(role, { target, version: 'test', responseTimeoutMs: 1_000, dataDir: () => '', level: 'MUST', journal });
  await run();
  records.delete('case case-7');
  const { cases } = await run();
  expect([experiments, cases.filter(({ verdict }) => verdict.verdict === 'passed').length]).toEqual([1, 10]);
});

test.each([
  ['with lanes', 2, ['case-2', 'case-6']],
  ['without lanes', 0, ['case-1', 'case-2']],
])(
  'in lanes, a long case begins before all but those that are quick to fail, and the results keep their order (%s)',
  async (_, laneCount, next) => {
    const target = inProcessTarget('a target', async () => ({ handle: async () => ({}) }));
    const ids = Array.from({ length: 10 }, (_, index) => `case-${index}`);
    const role = defineRole({
      ...TOY,
      cases: ids.map((id) => ({
        id,
        title: '',
        clauses: ['RULE'],
        hint: '',
        ...(id === 'case-2' && { isQuickToFail: true as const }),
        ...(id === 'case-6' && { isLong: true as const }),
      })),
      open: (options) => new EmptyTrial(options),
      run: async (_, trial) => trial.check({ clause: 'RULE', ok: true, saw: 'one effect' }),
      lanesOf: async () => new Array(laneCount).fill(target),
    });
    const begun: string[] = [];
    const options = { target, version: 'test', responseTimeoutMs: 1_000, dataDir: () => '', level: 'MUST' } as const;
    const { cases } = await runSuite(role, { ...options, onCaseStart: ({ id }) => begun.push(id) });
    expect([begun.slice(1, 3), cases.map(({ id }) => id)]).toEqual([next, ids]);
  },
);
