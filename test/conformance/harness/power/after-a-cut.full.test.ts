/** What a user is told of a store that has lost a name in a power cut, or that does not come back after one. */
import { expect, test } from 'vitest';
import { freePort } from '../../../free-port.ts';
import { causeOf, fixOf, pattern } from '../../../sentences.ts';
import { program, user } from './user.ts';

const ONE_CUT = ['--power-loss', '--case', 'crash-keeps-decisions'];
const log = (habits: string): string => `stdio:python3 ${program('decisions.py')} ${habits}`;

test('a rename that was not synced is blamed, and not the removal of the old name', () => {
  const { code, text } = user().run('test', 'log', log('syncs-no-folder'), ...ONE_CUT);
  const fix = fixOf('power/folder-not-synced', { change: 'rename', file: 'log.json' });
  expect([code, text]).toEqual([1, expect.stringMatching(fix)]);
});

test('a program that exits after a cut is reported with its last words, and is not waited for', () => {
  const { code, text } = user().run('test', 'log', log('syncs-no-folder exits-without-its-file'), ...ONE_CUT);
  expect([code, text]).toEqual([1, expect.stringMatching(/after a power cut: it has ended: .*log\.json is gone/)]);
});

test('a server that refuses to start on a torn file fails, with that file and its own last line', async () => {
  const port = await freePort();
  const settings = '--appendonly yes --appendfsync always --aof-load-truncated no';
  const start = `redis-server --bind 127.0.0.1 --port ${port} --dir "$FINALITY_DATA_DIR" ${settings}`;
  const cuts = ['--power-loss', '--case', 'power-cut-at-each-sync'];
  const { code, text } = user().run('test', 'log', `redis://127.0.0.1:${port}`, '--start-cmd', start, ...cuts);
  const file = /\S*incr\.aof/;
  const cause = pattern`${causeOf('power/torn-write', { file })}|${causeOf('power/file-not-synced', { file })}`;
  expect([code, text]).toEqual([1, expect.stringMatching(cause)]);
  expect(text).toMatch(/the server exited with code 1; its output ends with: .*append only file/);
});
