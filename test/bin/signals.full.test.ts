/** A command ends on SIGTERM, whatever the code of its user does. In each of these that code never returns. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, test } from 'vitest';
import { COMMAND } from '../command.ts';
import { folder } from './folder.ts';

const { path, written, remove } = folder();
afterAll(remove);

/** Until the command listens, a signal ends it anyway. After that it needs a moment, so this goes on signalling. */
const HANG = `const hang = () => { if (process.listenerCount('SIGTERM') === 0) return false; for (;;) { process.kill(process.pid, 'SIGTERM'); for (const until = Date.now() + 500; Date.now() < until; ); } };`;

const counter = (guard: string, holds: string): string => `
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine } from 'xstate';
${HANG}
const machine = createMachine({
  context: { n: 0 },
  on: { TICK: { guard: ({ context: { n } }) => ${guard}, actions: assign({ n: ({ context }) => context.n + 1 }) } },
});
export default defineSystem({
  roles: { counter: { machine, spontaneous: [{ type: 'TICK' }] } },
  properties: { small: always(({ counter: [{ context: { n } }] }) => ${holds}) },
});`;

test.concurrent.for([
  ['verify, in a guard', 'verify', written('guard.ts', counter('n < 3 || hang()', 'true'))],
  ['sim, in a property', 'sim', written('property.ts', counter('n < 5', 'n < 3 || hang()'))],
  ['test, in a module', 'test', 'sink', `module:${written('sink.mjs', `${HANG} export default () => hang();`)}`],
])('%s', async ([, ...args], { expect }) => {
  const TMPDIR = mkdtempSync(join(path, 'tmp-'));
  const env = { ...process.env, TMPDIR };
  const child = spawn(process.execPath, [...COMMAND, ...args], {
    cwd: path,
    env,
    timeout: 60_000,
    killSignal: 'SIGKILL',
  });
  const [said, [code]] = await Promise.all([child.stderr.toArray(), once(child, 'exit')]);
  expect(said.join('')).toMatch(/interrupted: .* no result\n$/);
  expect(code).toBe(130);
  expect(readdirSync(TMPDIR).filter((name) => name.startsWith('finality-'))).toEqual([]);
});

test.for([
  ['refuses the options of the thread', "['--no-such-option']"],
  ['hides its inner binding', '[]'],
])('a command works if Node.js %s', ([, execArgv], { expect }) => {
  const preload = `const threads = require('node:worker_threads');
    threads.Worker = class extends threads.Worker {
      constructor(code, options) { super(code, options?.workerData?.signals ? { ...options, execArgv: ${execArgv} } : options); }
    };`;
  const args = [
    '-r',
    written('threads.cjs', preload),
    ...COMMAND,
    'verify',
    written('right.ts', counter('n < 3', 'n <= 3')),
  ];
  expect(spawnSync(process.execPath, args, { cwd: path }).status).toBe(0);
});
