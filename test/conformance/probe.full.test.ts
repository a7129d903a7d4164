/** Sinks with something real behind them: a bank that only a probe sees, a provider over plain HTTP, a clock of their own. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
/** host.mjs loads the sink from the built command. */
import '../command.ts';
import { inProcessTarget } from '../../conformance/harness/process/targets/in-process.ts';
import { stdioTarget } from '../../conformance/harness/process/targets/stdio.ts';
import { runSuite, type SuiteOptions } from '../../conformance/harness/runner/suite.ts';
import { SINK } from '../../conformance/sink/role.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { withoutWorld } from './capabilities.ts';

const here = (name: string) => fileURLToPath(new URL(name, import.meta.url));
const probe = `${process.execPath} ${here('bank.mjs')}`;
let scratch = '';
beforeAll(() => {
  scratch = mkdtempSync(join(tmpdir(), 'finality-probe-'));
});
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

const run = (mode: string, only: readonly string[], more: Partial<SuiteOptions> = {}): Promise<ConformanceResult> =>
  runSuite(SINK, {
    target: stdioTarget(`${process.execPath} ${here('host.mjs')} ${mode}`),
    version: 'test',
    responseTimeoutMs: 20_000,
    level: 'MUST',
    jobs: 2,
    only,
    dataDir: () => mkdtempSync(join(scratch, 'data-')),
    ...more,
  });

const verdicts = ({ cases }: ConformanceResult) =>
  Object.fromEntries(cases.map(({ id, verdict }) => [id, verdict.verdict]));

describe('a sink with a bank behind it', () => {
  const CASES = [
    'good-handle-is-prepared',
    'commit-posts-once',
    'abort-releases',
    'timer-log-empty',
    'crash-at-log-read-reply',
    'crash-anywhere-in-a-post',
    'reserved-is-taken',
  ];

  test('is judged by what a probe of the bank sees', async () => {
    const result = await run('bank', CASES, { probe });
    expect(verdicts(result)).toEqual(Object.fromEntries(CASES.map((id) => [id, 'passed'])));
    expect(result.unseen).toContain('effects that are not shown by the probe "bank"');
  });

  test('is not judged where nobody looks at the bank', async () => {
    const { cases } = await run('bank', ['commit-posts-once']);
    expect(cases[0]?.verdict).toMatchObject({
      verdict: 'could not run',
      fault: 'limit',
      why: expect.stringContaining('cannot be seen'),
    });
  });

  test.each([
    ['that reserves nothing', 'bank reservesNothing', 'good-handle-is-prepared', 'CEF-PRE-07'],
    ['that obeys messages', 'bank obeysMessages', 'forged-commit-log-empty', 'CEF-THM-I1'],
    ['that posts at prepare', 'bank postsAtPrepare', 'good-handle-is-prepared', 'CEF-PRE-04'],
  ] as const)('%s is seen at the bank', async (_, mode, id, clause) => {
    const { cases } = await run(mode, [id], { probe });
    expect(cases[0]?.failed.map((each) => each.clause)).toContain(clause);
  });

  test('whose reservations anybody can take has none', async () => {
    const { cases } = await run('bank', ['reserved-is-taken'], { probe: `${probe} careless` });
    expect(cases[0]?.failed.map(({ clause }) => clause)).toEqual(['CEF-PRE-07']);
  });

  test.each([
    ['does not start', 'false'],
    [
      'says nothing that the contract has',
      `${process.execPath} -e "process.stdin.on('data', () => console.log('{}'))"`,
    ],
  ])('cannot be judged by a probe that %s, and that is the adapter', async (_, command) => {
    /** In process, so that only the probe can be late. */
    const target = inProcessTarget('without a world', withoutWorld());
    const { cases } = await run('bank', ['commit-posts-once'], { target, probe: command, responseTimeoutMs: 1_000 });
    expect(cases[0]?.verdict).toMatchObject({
      verdict: 'could not run',
      fault: 'adapter',
      why: expect.stringContaining('probe'),
    });
  });
});

describe('a sink whose provider client is plain HTTP', () => {
  test('reserves, releases, posts, loses replies and is refused as over the pipe', async () => {
    const cases = [
      'commit-posts-once',
      'abort-releases',
      'post-reply-lost',
      'post-refused-for-good',
      'post-refused-for-now',
      'release-request-lost',
      'provider-refuses-to-reserve',
      'crash-at-world-post-effect',
      'crash-at-world-post-reply',
      'the-same-payment-twice',
    ];
    const result = await run('plain', cases);
    expect(verdicts(result)).toEqual(Object.fromEntries(cases.map((id) => [id, 'passed'])));
    expect(result.oddities).toEqual([]);
  });

  test('hears webhooks at a URL of its own, and is judged by what it makes of them', async () => {
    const cases = ['webhook-before-the-reply', 'webhook-without-an-effect'];
    expect(verdicts(await run('plain', cases))).toEqual(Object.fromEntries(cases.map((id) => [id, 'passed'])));
    const wrong = await run('plain trustsWebhooks', cases);
    expect(verdicts(wrong)['webhook-without-an-effect']).toBe('failed');
  });

  test('that pays under the digest of the act is refused the second payment', async () => {
    const { cases } = await run('plain keysPaymentsByTheAct', ['the-same-payment-twice']);
    /** It takes the first payment for the second, and says that the second has taken effect. */
    expect(new Set(cases[0]?.failed.map(({ clause }) => clause))).toEqual(new Set(['CEF-PRE-19', 'CEF-COO-12']));
  });
});

describe('a sink with a clock of its own', () => {
  test('is waited for', async () => {
    const cases = ['timer-log-empty', 'hold-then-commit', 'crash-keeps-the-deadline'];
    const result = await run('stdio keepsItsOwnTime', cases);
    expect(verdicts(result)).toEqual(Object.fromEntries(cases.map((id) => [id, 'passed'])));
    expect(result.unseen.join()).toContain('no virtual clock');
  });

  test('fails on what it does wrong, and only once it has done so twice', async () => {
    const { cases } = await run('stdio keepsItsOwnTime+releasesByTimer', ['timer-log-commit', 'commit-posts-once']);
    expect(cases.map(({ verdict }) => verdict.verdict).sort()).toEqual(['failed', 'passed']);
    const violated = cases.flatMap((each) => each.violated.map(({ property }) => property));
    expect(violated).toEqual(expect.arrayContaining(['I2', 'NO-TIMEOUT-RELEASE']));
  });
});

describe('a sink that answers shutdown and stays', () => {
  test('fails on it, and leaves nothing behind', async () => {
    const { cases } = await run('lingering', ['shutdown-ends-it']);
    expect(cases[0]?.failed.map(({ clause }) => clause)).toEqual(['CONTRACT-SHUTDOWN']);
  });
});

describe('a suite that is given little time', () => {
  test('says of every case that has not begun that it could not run', async () => {
    const time = new AbortController();
    const { cases } = await run('stdio', ['good-handle-is-prepared', 'abort-releases', 'commit-posts-once'], {
      jobs: 1,
      signal: time.signal,
      onCaseEnd: () => time.abort('its time was over'),
    });
    const notRun = { verdict: 'could not run', fault: 'limit', why: 'its time was over' };
    expect(cases.map(({ verdict }) => verdict)).toEqual([{ verdict: 'passed' }, notRun, notRun]);
  });
});
