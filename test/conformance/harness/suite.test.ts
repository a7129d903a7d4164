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
    cases: Array.from({ length: 8 }, (_, index) => ({ id: `case-${index}`, title: '', clauses: ['RULE'], hint: '' })),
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
  expect([experiments, cases.filter(({ verdict }) => verdict.verdict === 'passed').length]).toEqual([1, 8]);
});
