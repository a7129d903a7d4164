/** `test effects --power-loss` on programs that keep their state in SQLite under `{dir}`. */
import { describe, expect, test } from 'vitest';
import { POWER_LOSS_ADVICE } from '../../../../reports/explanation/rules/power.ts';
import { causeOf, fixOf, pattern } from '../../../sentences.ts';
import { program, user } from './user.ts';

const SOME = ['--only', 'kill-after,restart,power-cut-before-sync,power-cut-amid-sync,power-cut-after-sync'];
const WAS_CUT_AT_SYNCS = /of a power cut \(\d+ w(as|ere) made, [1-9]\d* at a sync/;
const said = (code: number, text: RegExp) => ({ code, text: expect.stringMatching(text) });
const lostInKeys = causeOf('power/sqlite-wal', { when: 'bank was called', unsynced: /\d+ bytes of keys.db-wal were/ });

const payer = (synchronous: string, folder = '{dir}') => ({
  run: `python3 ${program('payer.py')} ${folder} {order} ${synchronous}`,
  services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } },
  effects: { charge: { at: 'bank', same: 'order', do: 'POST /charges' } },
});
const wallet = (synchronous: string, commits: string) => ({
  serve: { run: `python3 ${program('wallet.py')} {dir} ${synchronous} ${commits}`, port: 'env:PORT' },
  effects: { credit: { do: 'PUT /credits/{order}', list: { call: 'GET /credits/{order}' } } },
});

function tester(members: object) {
  const { run, written } = user();
  written('app.effects.json', JSON.stringify({ format: 'composite-finality/effects', version: 2, ...members }));
  return { run, tested: (...options: readonly string[]) => run('test', 'effects', 'app.effects.json', ...options) };
}

test('a script that loses its key charges twice, and the failure replays', () => {
  const { run, tested } = tester(payer('NORMAL'));
  expect(tested('--only', 'kill-after', '--verbose')).toEqual(said(0, /fsync without --power-loss/));
  const found = tested('--power-loss', '--only', 'kill-after');
  expect(found).toEqual(said(1, pattern`${lostInKeys}.*${fixOf('power/sqlite-wal')}`));
  const [, id = ''] = /failures\/(\S+)\.json/.exec(found.text) ?? [];
  expect(run('replay', id)).toEqual(said(1, lostInKeys));
});

test.each([
  ['a script', payer('FULL'), ['--depth', '1']],
  ['a server', wallet('FULL', 'one-commit'), ['--all']],
])('%s that syncs passes with cuts at its syncs', (_, members, options) => {
  expect(tester(members).tested('--power-loss', ...SOME, ...options)).toEqual(said(0, WAS_CUT_AT_SYNCS));
});

test('a server that answers before its commit is synced loses the credit', () => {
  const found = tester(wallet('NORMAL', 'one-commit')).tested('--power-loss', '--only', 'restart');
  expect(found).toEqual(said(1, causeOf('power/sqlite-wal', { unsynced: /\d+ bytes of wallet.db-wal were/ })));
});

describe.each(['a script', 'an action'])('%s that ends by itself gets a cut after it has reported success', (form) => {
  function crediting(synchronous: string) {
    const command = (verb: string) => `python3 ${program('credit.py')} ${verb} {dir} {order} ${synchronous}`;
    const list = { run: command('list') };
    return form === 'a script'
      ? { run: command('add'), effects: { credit: { list } } }
      : { actions: { add: { run: command('add'), makes: 'credit' } }, books: { credit: list } };
  }

  test.each([
    ['OFF', said(1, pattern`credit is missing.*${causeOf('power/sqlite-journal', { unsynced: /.*wallet.db were/ })}`)],
    ['EXTRA', said(0, /of a power cut \([1-9]\d* w(as|ere) made/)],
  ])('with synchronous = %s', (synchronous, expected) => {
    expect(tester(crediting(synchronous)).tested('--power-loss', '--only', 'restart')).toEqual(expected);
  });
});

test('a daemon that "setup" starts is not killed by a cut and then missed', () => {
  const file = { ...payer('FULL'), setup: 'env -i setsid sleep 600 </dev/null >/dev/null 2>&1 & sleep 1' };
  expect(tester(file).tested('--power-loss', '--only', 'kill-after')).toEqual(
    said(2, /"setup" has left a process running/),
  );
});

test('a cut between two commits doubles a credit, and no sync is blamed', () => {
  const { tested } = tester(wallet('FULL', 'two-commits'));
  expect(tested('--only', 'restart').code).toBe(0);
  const found = tested('--power-loss', ...SOME, '--depth', '1');
  expect(found).toEqual(said(1, /took effect twice.*loses power .* the sync of wallet.db-wal/));
  for (const code of POWER_LOSS_ADVICE.flatMap(({ codes = [] }) => codes))
    expect(found.text).not.toMatch(causeOf(code));
});

test('a program that keeps its state elsewhere is told that nothing was tested', () => {
  expect(tester(payer('FULL', '.')).tested('--power-loss', '--only', 'kill-after')).toEqual(
    said(2, /nothing was tested: .*keys.db/),
  );
});

test('a file with a clock is played with plain kills, and is inconclusive', () => {
  expect(
    tester({ ...payer('FULL'), clock: '1h' }).tested('--power-loss', '--only', 'kill-after', '--depth', '1'),
  ).toEqual(said(2, /--power-loss cannot run: it does not work in a file with "clock"/));
});

test('a policy can require the flag', () => {
  const { run, tested } = tester(payer('FULL'));
  const options = ['--only', 'kill-after', '--depth', '1'];
  expect(tested(...options, '--power-loss').code).toBe(0);
  expect(run('gate', 'latest', '--write-policy', 'policy.json').code).toBe(0);
  expect(tested(...options).code).toBe(0);
  const refused = run('gate', 'latest', '--policy', 'policy.json');
  expect([refused.code === 0, refused.text]).toEqual([false, expect.stringContaining('--power-loss')]);
});
