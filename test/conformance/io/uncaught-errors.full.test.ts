/** Each program has a process of its own, in which listeners stand for the test runner. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { describe, expect, test } from 'vitest';

const SET_UP = `
  import assert from 'node:assert';
  import { expectUncaughtErrors, UncaughtErrorWatch } from '../../../conformance/io/uncaught-errors.ts';
  const reportAs = (receiver) => (error) => console.log(receiver + ': ' + error.message) ?? true;
  process.on('uncaughtException', reportAs('runner')).on('unhandledRejection', reportAs('runner'));
  const driverError = (message) => Object.assign(new Error(message), { code: 'ECONNRESET' });
  const throwLater = (message) => setTimeout(() => { throw driverError(message); });
  const rejectLater = (message) => setTimeout(() => Promise.reject(driverError(message)));
  const throwInMicrotask = (message) => setTimeout(() => queueMicrotask(() => { throw driverError(message); }));
  const { emit, exit } = process;
  const watch = new UncaughtErrorWatch('wallet');
  const fault = () => watch.inside(() => expectUncaughtErrors(reportAs('kill')));
`;

function run(program: string): { readonly status: number | null; readonly lines: readonly string[] } {
  const stdin = { contents: SET_UP + program, resolveDir: fileURLToPath(new URL('.', import.meta.url)) };
  const [bundle] = buildSync({
    absWorkingDir: process.cwd(),
    stdin,
    bundle: true,
    platform: 'node',
    write: false,
  }).outputFiles;
  const { status, stdout } = spawnSync(process.execPath, { input: bundle?.text, encoding: 'utf8' });
  return { status, lines: stdout.split('\n').filter(Boolean).sort() };
}

describe.each(['throwLater', 'rejectLater', 'throwInMicrotask'])('%s', (fail) => {
  const both = `watch.inside(() => ${fail}('own')); ${fail}('other');`;

  test.each([
    ['after a fault', 'fault();', 'kill'],
    ['beside node:domain', "import 'node:domain'; fault();", 'kill'],
    ['if node:domain is loaded during the run', "fault(); require('node:domain');", 'kill'],
    ['if the target takes all its errors', "watch.onUnexpected = reportAs('target');", 'target'],
    ['without a fault', '', 'runner'],
    ['after the case of the fault', 'fault()();', 'runner'],
  ])("another test's error reaches the runner %s", (_, before, receiver) => {
    expect(run(before + both)).toEqual({ status: 0, lines: [`${receiver}: own`, 'runner: other'].sort() });
  });

  test.each([
    ['wallet', 'kill'],
    ['hotel', 'runner'],
  ])('the error of another run of the %s goes to the %s', (target, receiver) => {
    const { lines } = run(`fault(); new UncaughtErrorWatch('${target}').inside(() => ${fail}('error'));`);
    expect(lines).toEqual([`${receiver}: error`]);
  });

  test("without a runner, another test's error ends the process", () => {
    expect(run(`process.removeAllListeners(); fault(); ${fail}('other');`)).toEqual({ status: 1, lines: [] });
  });
});

test('a fault does not excuse a failed assertion', () => {
  expect(run("fault(); watch.inside(() => setTimeout(assert.fail, 0, 'wrong'));").lines).toEqual(['runner: wrong']);
});

test('an exit after a fault is a kill, also after an await', () => {
  const ended = run('fault(); watch.inside(async () => { await new Promise(setImmediate); process.exit(3); });');
  expect(ended).toEqual({ status: 0, lines: ['kill: process.exit(3) was called'] });
});

test('an exit with the code that was set before is a kill, and leaves no code behind', () => {
  const ended = run('fault(); watch.inside(() => { process.exitCode = 1; process.exit(); });');
  expect(ended).toEqual({ status: 0, lines: ['kill: process.exit(1) was called'] });
});

test.each([
  ['of another test', 'fault(); process.exit(3);'],
  ['without a fault', 'watch.inside(() => process.exit(3));'],
  [
    'after Ctrl-C',
    `fault(); watch.inside(() => process.on('SIGINT', () => process.exit(3)));
     process.kill(process.pid, 'SIGINT'); setTimeout(() => {}, 30_000);`,
  ],
])('an exit %s ends the process', (_, program) => {
  expect(run(program)).toEqual({ status: 3, lines: [] });
});

test('the last run puts the methods of the process back', () => {
  const print = 'console.log(process.emit === emit, process.exit === exit);';
  const { lines } = run(`new UncaughtErrorWatch('hotel').close(); ${print} watch.close(); ${print}`);
  expect(lines).toEqual(['false false', 'true true']);
});
