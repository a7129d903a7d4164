import { afterAll, expect, test } from 'vitest';
import { example, folder } from '../folder.ts';

const { finality, written, remove } = folder();
afterAll(remove);

const SLOW_COMMIT = '[{"fault":"log request delayed","party":"coordinator","nth":1,"delayMs":21000}]';

test.each([
  [SLOW_COMMIT, [], 0, /notify writes ABORT: won.*\nheld: /s],
  [SLOW_COMMIT, ['--draft', 'reference+M-17'], 1, /<- violates T1.*\nviolated: /s],
  ['plan:\n  - { fault: crash, party: pay, afterStep: 99, forMs: 5 }', [], 2, /Never applied: .*\ninconclusive: /],
  [SLOW_COMMIT.replace('coordinator', 'bank'), [], 65, /plan.json at \/0\/party: "party" cannot be "bank"/],
  [SLOW_COMMIT, ['--runs', '5'], 64, /--runs/],
])('sim --plan of %s %j ends with %i', (plan, flags, exitCode, printed) => {
  const { code, out, err } = finality(['sim', example('strict'), '--plan', written('plan.json', plan), ...flags]);
  expect([code, out + err]).toEqual([exitCode, expect.stringMatching(printed)]);
});
