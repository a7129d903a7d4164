/** Programs that take their time past the C library unless the harness prevents it. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { Followers } from '../../../../conformance/harness/clock/followers.ts';
import { SharedClock } from '../../../../conformance/harness/clock/shared-clock.ts';
import { MINUTE } from '../../../../conformance/harness/effects-file/lengths.ts';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { folder } from '../../../bin/folder.ts';
import { npm } from '../../../installed.ts';

const { path, written, remove } = folder();
afterAll(remove);

function onClock(command: string) {
  const followers = new Followers(new SharedClock(path));
  const child = spawn('sh', ['-c', `exec ${command}`], {
    cwd: path,
    env: { ...process.env, ...followers.clock.environment, DO_NOT_TRACK: '1' },
  });
  onTestFinished(() => {
    child.kill('SIGKILL');
    followers.close();
  });
  const pass = async (minutes: number) => {
    await followers.rest(() => false);
    followers.clock.advance(minutes * MINUTE);
    await followers.rest(() => false);
  };
  return { child, followers, pass };
}

test('a timer of Bun follows the clock', async () => {
  written('package.json', '{}');
  npm(['install', '--ignore-scripts', '@oven/bun-linux-x64@1.5.0'], path);
  const { child, followers, pass } = onClock(
    `node_modules/@oven/bun-linux-x64/bin/bun --no-install -e 'setTimeout(() => {}, 900e3); console.log("waits")'`,
  );
  const exited = once(child, 'exit');
  await once(child.stdout, 'data');
  await pass(10);
  expect(child.exitCode).toBeNull();
  await pass(6);
  expect([await exited, followers.whyNot]).toEqual([[0, null], undefined]);
});

test("the periodic work of Valkey does not run by the processor's counter", async () => {
  const socket = join(path, 'valkey.sock');
  const { pass } = onClock(`valkey-server --port 0 --unixsocket ${socket} --save '' --hz 1`);
  await waitUntil(async () => existsSync(socket), 60_000);
  const ask = (...words: string[]) => execFileSync('redis-cli', ['-s', socket, ...words], { encoding: 'utf8' });
  ask('SET', 'timer', '1', 'EX', '900');
  await pass(16);
  expect(ask('INFO', 'server')).not.toContain('TSC');
  expect(ask('INFO', 'stats')).toContain('expired_keys:1');
});
