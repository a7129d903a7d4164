/** What a user is told under `--power-loss`: the missing sync, a replay, and why a run has tested nothing. */
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { fullTest } from '../../../level.ts';
import { sizeOf } from '../../../search.ts';
import { causeOf, fixOf, pattern } from '../../../sentences.ts';
import { inRepository, ledger, program, RESTARTS, user } from './user.ts';

const RIGHT = 'rename-file-folder';
const said = (code: number, text: RegExp) => ({ code, text: expect.stringMatching(text) });

test('a missing sync passes with --no-power-loss, which is a gap, and is blamed with --power-loss', () => {
  const { run } = user();
  const words = ['test', 'sink', ledger('rename'), ...RESTARTS];
  expect(run(...words, '--no-power-loss', '--verbose')).toEqual(
    said(0, /Not tested .*a missing fsync .* with --power-loss/),
  );
  const cause = causeOf('power/file-not-synced', { when: /answered done/, bytes: /\d+/, file: 'books' });
  expect(run(...words, '--power-loss')).toEqual(said(1, pattern`${cause} Fix ${fixOf('power/file-not-synced')}`));
});

fullTest('the report of a whole sink names the promise and the file', () => {
  const { run, written } = user();
  const source = readFileSync(inRepository('starters/sink.py'), 'utf8');
  written('sink.py', source.replaceAll(/os\.fsync\(.*\)/g, 'pass'));
  expect(run('test', 'sink', 'stdio:python3 sink.py', '--power-loss', '--case', 'crash-keeps-the-promise')).toEqual(
    said(1, causeOf('power/file-not-synced', { when: 'PREPARED was answered', bytes: /\d+/, file: 'journal.json' })),
  );
});

fullTest('a torn write is found at a sync, and its schedule replays, but shows nothing without the flag', () => {
  const { run } = user();
  const words = ['test', 'sink', ledger('append-fsync')];
  const found = run(...words, '--power-loss', '--search-only', '--runs', '24');
  expect(found).toEqual(said(1, causeOf('power/torn-write', { lost: /\d+/, bytes: /\d+/, file: 'books' })));
  expect(found.text).not.toContain('not again');
  const [, file = ''] = /--schedule (\S+)/.exec(found.text) ?? [];
  const harm = (text: string) => /FAIL .*?\)/.exec(text)?.[0];
  for (let replays = sizeOf({ sample: 2, whole: 10 }); replays > 0; replays--)
    expect(harm(run(...words, '--power-loss', '--schedule', file).text)).toBe(harm(found.text));
  expect(run(...words, '--schedule', file)).toEqual(said(2, /found with --power-loss/));
});

fullTest('a policy that was written from a run with the flag refuses a run without it', () => {
  const { run } = user();
  const words = ['test', 'sink', ledger(RIGHT), ...RESTARTS];
  expect(run(...words, '--power-loss')).toEqual(said(0, /Not tested of a power cut \([1-9]\d* w(as|ere) made/));
  expect(run('gate', 'latest', '--write-policy', 'policy.json').code).toBe(0);
  expect(run('gate', 'latest', '--policy', 'policy.json').code).toBe(0);
  expect(run(...words).code).toBe(0);
  const refused = run('gate', 'latest', '--policy', 'policy.json');
  expect([refused.code === 0, refused.text]).toEqual([false, expect.stringContaining('--power-loss')]);
});

test('a target that keeps its state outside the folder is told that nothing was tested', () => {
  const { run, path } = user();
  expect(run('test', 'sink', ledger(`rename ${path}`), ...RESTARTS, '--power-loss')).toEqual(
    said(2, /nothing was tested: the target keeps no state in FINALITY_DATA_DIR, but wrote \S+books/),
  );
});

test('if a process outside the supervisor writes into the folder, the run is inconclusive', () => {
  const { run, path } = user();
  const serve =
    'mkfifo asked done; while :; do read folder < asked && date +%N > "$folder/foreign" && echo > done; done';
  const outsider = spawn('/bin/sh', ['-c', serve], { cwd: path, stdio: 'ignore' });
  onTestFinished(() => void outsider.kill('SIGKILL'));
  const ask = 'until [ -p done ]; do sleep 0.1; done; echo $FINALITY_DATA_DIR > asked; read _ < done; python3';
  expect(
    run('test', 'sink', ledger('rename').replace('python3', ask), ...RESTARTS, '--jobs', '1', '--power-loss'),
  ).toEqual(
    said(
      2,
      /nothing was rolled back: foreign was made, replaced or removed by a process that the harness has not started/,
    ),
  );
});

describe('hooks with a "list" command', () => {
  function tested(way: string, more: object = {}) {
    const { run, written } = user();
    const list = { run: `python3 ${program('syncing-list.py')} {order}`, state: '/state' };
    const pay = { list: { ...list, held: ['held'], stands: ['paid'], gone: ['void'] } };
    const file = { format: 'composite-finality/effects', version: 2, run: ledger(way).replace('hooks:', '') };
    written('hooks.effects.json', JSON.stringify({ ...file, effects: { pay }, ...more }));
    return run('test', 'sink', 'hooks:hooks.effects.json', ...RESTARTS, '--power-loss');
  }

  test('do not pass by a sync that only this command makes', () => {
    expect(tested('append')).toEqual(said(2, /a "list" or "always" command has synced books for the target/));
  });

  fullTest('pass if they sync themselves', () => {
    expect(tested('append-fsync')).toEqual(said(0, /of a power cut \([1-9]\d* w(as|ere) made/));
  });

  fullTest('are not judged if "setup" leaves a daemon', () => {
    const setup = 'setsid sleep 600 </dev/null >/dev/null 2>&1 & sleep 1';
    expect(tested('append-fsync', { setup })).toEqual(said(2, /"setup" has left a process running/));
  });
});

fullTest('the server behind an adapter cannot lose power', () => {
  const target = `stdio:python3 ${inRepository('starters/log.py')}`;
  const commands = ['--start-cmd', 'true', '--kill-cmd', 'true'];
  expect(user().run('test', 'log', target, ...commands, '--case', 'crash-keeps-decisions', '--power-loss')).toEqual(
    said(2, /the server behind the adapter ran before the test/),
  );
});

test('without a compiler the run is inconclusive, and says what to install', () => {
  const { run, path } = user();
  mkdirSync(join(path, 'bin'));
  symlinkSync(process.execPath, join(path, 'bin', 'node'));
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('PATH', join(path, 'bin')).stubEnv('XDG_CACHE_HOME', path);
  const target = `hooks:stdio:node ${inRepository('test/conformance/harness/power/programs/ledger.mjs')} ${RIGHT}`;
  expect(run('test', 'sink', target, ...RESTARTS, '--power-loss')).toEqual(said(2, /cc was not found: install gcc/));
});

fullTest('a target inside the harness cannot lose power', () => {
  expect(user().run('test', 'sink', 'builtin:reference', '--case', 'crash-keeps-the-promise', '--power-loss')).toEqual(
    said(2, /the target runs inside the harness/),
  );
});
