/** No generated schedule blames a right orchestrator. Each design has a seed of its own, so together they meet many scenarios. */
import { expect, test } from 'vitest';
import { seedFor } from '../../../../test/conformance/seed-for.ts';
import { sizeOf } from '../../../../test/search.ts';
import { IN_PYTHON, PROGRAMS, WITH_LONG_TIMERS } from './programs.ts';
import { blamesIn, sagaSuiteOn } from './suite.ts';

for (const { name, target } of IN_PYTHON.filter(({ isRight }) => isRight)) {
  const runs = sizeOf({ sample: 4, whole: 72 });
  test.concurrent(`the design ${name} holds ${runs} schedules`, async () => {
    expect(await blamesIn(target, runs, seedFor(name))).toEqual([]);
  });
}

test('the search finds a timer that overflows at a deadline of a month', async () => {
  const plain = PROGRAMS.find(({ name }) => name === 'javascript-crashes/plain')?.target ?? '';
  // The design has other faults too, so only what its long timers repair counts.
  const [overflowing, repaired] = await Promise.all(
    [plain.replace(WITH_LONG_TIMERS, ''), plain].map(async (target) => {
      const { random } = await sagaSuiteOn(target, { only: [], jobs: 4, search: { runs: 24, mostFailures: 24 } });
      return random?.found.map(({ label }) => label);
    }),
  );
  expect(overflowing).toContain('CONTRACT-END');
  expect(overflowing).not.toEqual(repaired);
});
