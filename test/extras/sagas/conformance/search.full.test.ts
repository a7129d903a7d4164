/** No generated schedule blames a right orchestrator. Each design has a seed of its own, so together they meet many scenarios. */
import { expect, test } from 'vitest';
import { seedFor } from '../../../conformance/seed-for.ts';
import { sizeOf } from '../../../search.ts';
import { IN_PYTHON, PROGRAMS, WITH_LONG_TIMERS } from './programs.ts';
import { blamesIn, firstFailureOf } from './suite.ts';

for (const program of PROGRAMS.filter(({ isRight }) => isRight)) {
  const { name, target } = program;
  const runs = sizeOf({ sample: 4, whole: IN_PYTHON.includes(program) ? 72 : 30 });
  test.concurrent(`the design ${name} holds ${runs} schedules`, async () => {
    expect(await blamesIn(target, runs, seedFor(name))).toEqual([]);
  });
}

test('the search finds a timer that overflows at a deadline of a month', async () => {
  const plain = PROGRAMS.find(({ name }) => name === 'javascript-crashes/plain')?.target ?? '';
  expect(await firstFailureOf(plain.replace(WITH_LONG_TIMERS, ''))).toMatchObject({ label: 'CONTRACT-END' });
});
