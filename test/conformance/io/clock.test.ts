import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { preciseTime, waitUntil } from '../../../conformance/io/clock.ts';

const CLOCK = new URL('../../../conformance/io/clock.ts', import.meta.url);

/** Node prints its warning once in a process, so each wait gets a process of its own. */
test.each(['sleep(-1)', 'within(new Promise(() => {}), -1)'])('%s ends, and prints nothing', (wait) => {
  const program = `import { sleep, within } from '${CLOCK}'; await ${wait};`;
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([0, '']);
});

/** The pauses are at least 20, 20, 40, 80 and 160 ms, and a busy machine only makes them longer. */
test('a wait that backs off polls a few times, and once more after its time is over', async () => {
  const polls: number[] = [];
  const began = preciseTime();
  const never = async () => polls.push(preciseTime() - began) < 0;
  expect(await waitUntil(never, 300, { backOff: 1 })).toBe(false);
  expect(polls.length).toBeLessThanOrEqual(9);
  expect(polls.at(-1)).toBeGreaterThanOrEqual(300);
});
