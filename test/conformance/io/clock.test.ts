import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

const CLOCK = new URL('../../../conformance/io/clock.ts', import.meta.url);

/** Node prints its warning once in a process, so each wait gets a process of its own. */
test.each(['sleep(-1)', 'within(new Promise(() => {}), -1)'])('%s ends, and prints nothing', (wait) => {
  const program = `import { sleep, within } from '${CLOCK}'; await ${wait};`;
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([0, '']);
});
