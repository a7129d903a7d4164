/** The starters that `finality init` writes, as a vendor meets them: written, examined, tested, and tested with a fault. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { CASES } from '../../conformance/sink/cases/index.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { COMMAND } from '../command.ts';

let cwd = '';
beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'finality-starter-'));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

function finality(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [...COMMAND, ...args], {
    cwd,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
    env: { ...process.env, NO_COLOR: '1' },
  });
  return { code: status, out: stdout, err: stderr };
}

const TARGET = 'stdio:python3 sink.py';

describe('the Python starter', () => {
  test('is written once, and never over a file', () => {
    const written = finality('init', 'python');
    expect(written.code).toBe(0);
    expect(written.out).toContain('finality test sink stdio:"python3 sink.py"\n');
    const again = finality('init', 'python');
    expect(again.code).toBe(65);
    expect(finality('init', 'cobol').code).toBe(64);
  });

  test('is well', () => {
    const { code, out } = finality('doctor', TARGET);
    expect(out).not.toContain('BAD');
    expect(code).toBe(0);
  });

  /** Every start of Python costs a third of a second. */
  test('keeps what every twelfth case looks at', () => {
    const some = CASES.filter(({ profile }, index) => profile === undefined && index % 12 === 0).map(({ id }) => id);
    const { code, out } = finality('test', 'sink', TARGET, '--json', '--case', ...some);
    const { cases, clauses, oddities } = JSON.parse(out) as ConformanceResult;
    const others = cases.filter(({ verdict }) => verdict.verdict !== 'passed');
    expect(others.filter(({ verdict }) => verdict.verdict !== 'not applicable')).toEqual([]);
    /** It has no webhooks, no Ed25519, no provider that expires, no report of its own, and no probe looks at it. */
    const beyond =
      /^(webhook-|expiry-that|provider-expiry|public-key-as-secret|reports-agree|reserved-is-taken|crash-anywhere-in-a-post)/;
    expect(others.map(({ id }) => id).filter((id) => !beyond.test(id))).toEqual([]);
    expect(
      clauses.filter(({ verdict }) => verdict.verdict === 'failed' || verdict.verdict === 'could not run'),
    ).toEqual([]);
    expect(oddities).toEqual([]);
    expect(code).toBe(0);
  });

  test('may be several processes behind one pipe, which are killed together', () => {
    const some = ['commit-posts-once', 'crash-keeps-the-deadline', 'lines-that-are-no-message'];
    const { out } = finality('test', 'sink', `stdio:sh -c 'python3 sink.py | cat'`, '--json', '--case', ...some);
    const { cases } = JSON.parse(out) as ConformanceResult;
    expect(Object.fromEntries(cases.map(({ id, verdict }) => [id, verdict.verdict]))).toEqual(
      Object.fromEntries(some.map((id) => [id, 'passed'])),
    );
  });

  test('without its lock, meets two prepares at once and fails', () => {
    const source = readFileSync(join(cwd, 'sink.py'), 'utf8');
    const lock = 'self.locks.setdefault(key, threading.RLock())';
    writeFileSync(join(cwd, 'unlocked.py'), source.replace(lock, 'threading.RLock()'));
    const codes = [TARGET, 'stdio:python3 unlocked.py'].map(
      (target) => finality('test', 'sink', target, '--case', 'two-prepares-at-once').code,
    );
    expect(codes).toEqual([0, 1]);
  });

  test('fails on the clause whose rule is taken out of it, with the case that repeats it', () => {
    const source = readFileSync(join(cwd, 'sink.py'), 'utf8');
    const broken = source.replace(
      '        return self.hold(key, child) if value in (None, "EMPTY") else self.obey(key, child, value)',
      '        return self.post(key, child)',
    );
    expect(broken).not.toBe(source);
    writeFileSync(join(cwd, 'broken.py'), broken);
    const { code, out } = finality(
      'test',
      'sink',
      'stdio:python3 broken.py',
      '--case',
      'cas-lost-to-abort',
      'timer-log-empty',
    );
    expect(code).toBe(1);
    expect(out).toContain('CEF-TIM-06');
    for (const id of ['cas-lost-to-abort', 'timer-log-empty']) expect(out).toContain(id);
    expect(out).toMatch(/^ {2}Replay .* --case (cas-lost-to-abort|timer-log-empty)$/m);
    expect(finality('test', 'sink', 'stdio:python3 broken.py', '--case', 'cas-lost-to-abort').code).toBe(1);
  });
});

describe('the TypeScript starter', () => {
  const target = `stdio:${process.execPath} sink.ts`;

  test('is written, and is well', () => {
    expect(finality('init', 'typescript').code).toBe(0);
    const { code, out } = finality('doctor', target, '--call-timeout', '20000');
    expect(out).not.toContain('BAD');
    expect(code).toBe(0);
  });

  test('keeps what the first cases of each kind look at', () => {
    const cases = [
      'digest-vectors',
      'good-handle-is-prepared',
      'cas-request-lost',
      'hold-then-commit',
      'crash-at-world-post-reply',
      'no-lock-over-composites',
    ];
    const { code, out } = finality('test', 'sink', target, '--json', '--case', ...cases);
    const { cases: judged } = JSON.parse(out) as ConformanceResult;
    expect(judged.filter(({ verdict }) => verdict.verdict !== 'passed')).toEqual([]);
    expect(judged.length).toBe(cases.length);
    expect(code).toBe(0);
  });
});
