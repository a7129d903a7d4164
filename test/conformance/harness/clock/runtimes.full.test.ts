/** Programs that take their time past the C library unless the harness prevents it. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { Followers } from '../../../../conformance/harness/clock/followers.ts';
import { SharedClock } from '../../../../conformance/harness/clock/shared-clock.ts';
import { MINUTE } from '../../../../conformance/harness/effects-file/lengths.ts';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { runConformance } from '../../../../index.ts';
import { folder } from '../../../bin/folder.ts';
import { installed } from '../../../installed.ts';
import { KNOWN } from '../../../known.ts';

const { path, written, remove } = folder();
afterAll(remove);

function onClock(command: string) {
  const followers = new Followers(new SharedClock(path));
  const child = spawn('sh', ['-c', `exec ${command}`], {
    cwd: path,
    env: { ...process.env, ...followers.clock.environment },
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

const bun = (): string =>
  `env DO_NOT_TRACK=1 '${installed('bun-1.5.0', ['@oven/bun-linux-x64@1.5.0'])}/node_modules/@oven/bun-linux-x64/bin/bun' --no-install`;

test('the starter passes `hooks-time` in Bun, and fails with a release on a timeout', async () => {
  const starter = readFileSync(new URL('../../../../starters/hooks/hooks.ts', import.meta.url), 'utf8');
  const tested = (text: string) =>
    runConformance('hooks', `hooks:${bun()} '${written('hooks.ts', text)}'`, { cases: ['hooks-time'] });
  const right = await tested(starter);
  expect([right.exitCode, right.result.cases[0]?.verdict.verdict], right.text).toEqual([0, 'passed']);
  const timer = "setTimeout(() => hook('/release', fields), 30 * 60_000);";
  const wrong = await tested(starter.replace("case '/reserve':", `$& ${timer}`));
  expect(wrong.exitCode, wrong.text).toBe(1);
});

test('a timer of Bun follows the clock', async () => {
  const { child, followers, pass } = onClock(`${bun()} -e 'setTimeout(() => {}, 900e3); console.log("waits")'`);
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

/** Node calls this function of Abseil when one of its locks is first contended. Left alone, the function sleeps up to eight times. */
const MEASURES_COUNTER = `
const { dlopen } = require('node:ffi');
const { functions } = dlopen(null, { _ZN4absl13base_internal19NominalCPUFrequencyEv: { arguments: [], return: 'f64' } });
const [rateOfCounter] = Object.values(functions);
const [, , output, delayMs] = process.argv;
setTimeout(() => require('node:fs').writeFileSync(output, String(rateOfCounter())), Number(delayMs));
console.log('waits');`;

test.runIf(process.arch === 'x64')("Node is not at rest while it measures the processor's counter", KNOWN, async () => {
  const program = written('counter.cjs', MEASURES_COUNTER);
  const rateIn = (name: string) => Number(readFileSync(join(path, name), 'utf8'));
  const { child, pass } = onClock(`'${process.execPath}' '${program}' on-clock ${15 * MINUTE}`);
  await once(child.stdout, 'data');
  await pass(16);
  const rate = rateIn('on-clock');
  /** A slow harness may miss the sleeps. But only a rate that was read, and not measured over sleeps, is a whole number of kHz. */
  expect(rate % 1_000).toBe(0);
  execFileSync(process.execPath, [program, 'off-clock', '0'], { cwd: path, stdio: 'ignore' });
  expect(rate / rateIn('off-clock')).toBeCloseTo(1, 1);
});
