/** The suite inside a test runner: this very file is one use of it. */
import { describe, expect, it, vi } from 'vitest';
import { referenceSink } from '../../../../conformance/sink/builtin.ts';
import {
  type DecisionLog,
  type DescribeOptions,
  describeConformance,
  type RoleName,
  type TargetInput,
} from '../../../../index.ts';
import { withoutWorld } from '../../../../test/conformance/capabilities.ts';
import { fixOf, pattern } from '../../../../test/sentences.ts';

const cases = ['good-handle-is-prepared', 'timer-log-empty', 'crash-keeps-the-promise'];

describeConformance('sink', referenceSink(), { describe, it, cases });

describe('a sink with a fault', () => {
  it('fails the test of its case, with clause, schedule and fix', async () => {
    const tests = new Map<string, () => Promise<void>>();
    describeConformance('sink', referenceSink('takesALostCasForCommit'), {
      describe: (_, body) => body(),
      it: (name, body) => tests.set(name.split(':')[0] ?? '', body),
    });
    await expect(tests.get('cas-lost-to-abort')?.()).rejects.toThrow(
      pattern`CEF-TIM-06.*writes ABORT: lost.*Fix +${fixOf('composite/lost-write-ignored')}`,
    );
    await expect(tests.get('timer-log-empty')?.()).resolves.toBeUndefined();
  });

  it('is not tested by cases that do not exist', () => {
    expect(() => describeConformance('sink', referenceSink(), { describe, it, cases: ['no-such-case'] })).toThrow(
      RangeError,
    );
  });

  it('is not green where no case applies to it', async () => {
    const tests = new Map<string, () => Promise<void>>();
    describeConformance('sink', referenceSink(), {
      describe: (_, body) => body(),
      it: (name, body) => tests.set(name, body),
      cases: ['provider-expiry'],
    });
    for (const [name, body] of tests) if (name !== 'some case applies') await body();
    await expect(tests.get('some case applies')?.()).rejects.toThrow('nothing was judged');
  });

  it('is not green where its effects cannot be seen', async () => {
    const tests = new Map<string, () => Promise<void>>();
    describeConformance('sink', withoutWorld('sink.effects'), {
      describe: (_, body) => body(),
      it: (name, body) => tests.set(name.split(':')[0] ?? '', body),
    });
    await expect(tests.get('timer-log-empty')?.()).rejects.toThrow('not judged: its effects cannot be seen');
  });
});

describe('the tests of any role', () => {
  type Body = (context?: { skip(why: string): void }) => Promise<void>;
  function registered(role: RoleName, target: TargetInput, options: Partial<DescribeOptions>) {
    const tests = new Map<string, { readonly body: Body; readonly timeout: unknown }>();
    const add = (name: string, body: Body, timeout?: number) => tests.set(name.split(':')[0] ?? '', { body, timeout });
    describeConformance(role, target, { ...options, describe: (_, body) => body(), it: add });
    return tests;
  }
  const empty: DecisionLog = { read: async () => ({ value: 'EMPTY' }), write: async () => ({ outcome: 'won' }) };

  it('have a case that cuts the power only if that is asked for', () => {
    const hasCut = (options: Partial<DescribeOptions>) =>
      registered('log', 'sqlite:decisions.db', options).has('power-cut-at-each-sync');
    expect(hasCut({})).toBe(false);
    expect(hasCut({ powerLoss: true })).toBe(true);
    expect(hasCut({ cases: ['power-cut-at-each-sync'] })).toBe(true);
  });

  it('skip a case that does not apply, fail one that was not judged, and set their own timeout', async () => {
    const tests = registered('log', empty, { cases: ['retired-is-not-empty', 'crash-keeps-decisions'] });
    const skip = vi.fn();
    await tests.get('retired-is-not-empty')?.body({ skip });
    await expect(tests.get('crash-keeps-decisions')?.body({ skip })).rejects.toThrow('not judged');
    expect(skip).toHaveBeenCalledOnce();
    expect(tests.get('crash-keeps-decisions')?.timeout).toBe(330_000);
  });

  it('fail if the target cannot be loaded', async () => {
    const tests = registered('saga', 'module:./none.mjs', { cases: ['all-goes-well'] });
    await expect(tests.get('all-goes-well')?.body()).rejects.toThrow('cannot be loaded');
  });

  it('refuse a misspelt case beside a right one', () => {
    expect(() => registered('log', empty, { cases: ['many-writers', 'many-writer'] })).toThrow(RangeError);
  });

  it('have one for random schedules, which fails for a mutant', async () => {
    const tests = registered('sink', 'builtin:reference+releasesByTimer', { cases: [], runs: 30, maxFailures: 1 });
    await expect(tests.get('random schedules')?.body()).rejects.toThrow(
      /Fix .*regression test:.*schedule: \{ scenario/s,
    );
  });
});
