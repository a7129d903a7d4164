/** Small programs with the causes of public bug reports. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text as textOf } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { NOTICES } from '../../../../runs/notices.ts';
import { COMMAND } from '../../../../test/command.ts';
import { KNOWN } from '../../../../test/known.ts';
import { sizeOf } from '../../../../test/search.ts';
import { fixOf, pattern } from '../sentences.ts';
import { failedIn, flat, tester } from '../tested.ts';
import { reported } from './files.ts';

const { tested, written, folder } = tester();

describe.each([
  ['tcc', 'time-passes', 'EFFECT-PROMISE.stock', fixOf('promise/expired', { service: 'warehouse' })],
  ['room', 'time-passes,rival', 'EFFECT-OVERSOLD.stay', 'time-passes at stay/charge.do and stay of another customer'],
  ['one-process', 'kill-before,repeat', 'SAGA-SUCCESS.payout', fixOf('job/vanished')],
  ['credit', 'reply-lost', 'EFFECT-ACK.charge', 'webhook charge.done'],
  ['dropped', 'down', 'SAGA-SUCCESS.payout', 'list the failed state under "gone"'],
])('effects/promises/%s under %s', (name, only, id, words) => {
  test('fails', KNOWN, async () => {
    const { result, text } = await tested(reported(name), { only, jobs: 1, failFast: true });
    expect([failedIn(result), flat(text)]).toEqual([[id], expect.stringMatching(pattern`${words}`)]);
  });

  test('has a twin that passes', async () => {
    const faults = sizeOf({ sample: { only: `${only},repeat` }, whole: {} });
    const twin = await tested(reported(name, 'right'), { ...faults, jobs: 1 });
    expect(twin.exitCode, twin.text).toBe(0);
    expect(twin.text).not.toContain('SAGA-UNKNOWN');
  });
});

test(
  'the report of effects/promises/two-harms has both the sum that grows and the one that shrinks',
  KNOWN,
  async () => {
    const { text } = await tested(reported('two-harms'), { only: 'request-lost', jobs: 1 });
    expect(
      flat(text)
        .match(/ended as \d+|the same harm/g)
        ?.sort(),
    ).toEqual(['ended as 47', 'ended as 60']);
  },
);

test.each([false, true])('the harm that was announced is in the report (interrupted: %s)', async (isInterrupted) => {
  const end = new AbortController();
  const announced: string[] = [];
  const hear = (text: unknown) => {
    announced.push(...(/^found: (.*?) \(/.exec(String(text))?.slice(1) ?? []));
    if (isInterrupted && announced.length > 0) end.abort();
  };
  NOTICES.subscribe(hear);
  onTestFinished(() => void NOTICES.unsubscribe(hear));
  /** `repeat` and `down` are played first, and other faults come first in a report. */
  const { text } = await tested(reported('two-harms'), { only: 'repeat,down,late', jobs: 1, signal: end.signal });
  expect(announced).toHaveLength(1);
  expect(flat(text)).toContain(announced[0]);
});

test('a search that has found nothing yet has a result after SIGTERM', async () => {
  const args = ['test', 'effects', written(reported('dropped', 'right')), '--yes-sandbox', '--jobs', '1'];
  const search = spawn(process.execPath, [...COMMAND, ...args], { cwd: folder });
  search.stderr.on('data', (data) => !search.killed && String(data).includes('depth 1') && search.kill('SIGTERM'));
  const [report, [code]] = await Promise.all([textOf(search.stdout), once(search, 'exit')]);
  expect([code, flat(report)]).toEqual([130, expect.stringContaining('the run was interrupted')]);
});

test('the mock of an agent answers at the URL that the program is given', async () => {
  const { exitCode, text } = await tested(reported('agent'), { only: 'reply-lost' });
  expect(exitCode, text).toBe(0);
});

test('an older file gets the rule for reservations too', async () => {
  const serve = { run: 'node tcc.mjs', port: 'env:PORT', env: { DATA: '{dir}' } };
  const older = { ...reported('tcc'), version: 2, services: undefined, serve, clock: '10m' };
  const { result, text } = await tested(older, { only: 'time-passes,repeat', jobs: 1 });
  expect(failedIn(result), text).toContainEqual(expect.stringMatching(/^EFFECT-PROMISE/));
});
