/** How the file of a system is loaded. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadUserModel } from '../../library/own-system.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-own-'));
afterAll(() => rmSync(folder, { recursive: true }));

const LAMPS = `
import { always, defineSystem } from 'composite-finality';
import { createMachine } from 'xstate';
export const lamps = (count: number) =>
  defineSystem({ roles: { lamp: { machine: createMachine({}), count } }, properties: { any: always(() => true) } });
`;

test('a file that takes its system from another one is run once, and not in a process of its own first', () => {
  const log = join(folder, 'runs.log');
  const file = join(folder, 'two-lamps.ts');
  writeFileSync(join(folder, 'lamps.ts'), LAMPS);
  writeFileSync(
    file,
    `import { appendFileSync } from 'node:fs';
    import { lamps } from './lamps.ts';
    appendFileSync(${JSON.stringify(log)}, String(process.pid));
    export default lamps(2);`,
  );
  expect(loadUserModel(file)).toMatchObject({ definition: { roles: { lamp: { count: 2 } } } });
  expect(readFileSync(log, 'utf8')).toBe(String(process.pid));
});
