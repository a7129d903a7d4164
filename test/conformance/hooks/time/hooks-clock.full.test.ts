import { expect, test } from 'vitest';
import { KNOWN } from '../../../known.ts';
import { testModule } from '../run.ts';

const RIGHT_HOOKS = `setInterval(() => {}, 1_000);
export const createHooks = (setting) => new designs.OnProvider(setting);`;
const SPINNING_THREAD = `import { Worker } from 'node:worker_threads';
new Worker('for (;;);', { eval: true });`;

test.each([
  ['a thread that never sleeps ends, and says that the clock has only jumped', SPINNING_THREAD, true],
  ['threads that sleep has no such gap', '', false],
])('a skip of time with %s', KNOWN, async (_, thread, hasGap) => {
  const { result, text } = await testModule(`${thread}\n${RIGHT_HOOKS}`, { cases: ['hooks-time'] });
  const verdicts = result.cases.map(({ verdict }) => verdict.verdict);
  expect([verdicts, result.unseen.join().includes('the clock could only jump')], text).toEqual([['passed'], hasGap]);
});
