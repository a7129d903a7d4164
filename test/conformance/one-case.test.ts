/** A case that fails in real time is played again, and only a repetition that passes excuses it. */
import { expect, test } from 'vitest';
import { CouldNotRun, NotReached } from '../../conformance/process/could-not-run.ts';
import { inProcessTarget } from '../../conformance/process/targets/in-process.ts';
import type { Subject } from '../../conformance/role.ts';
import type { Attempt } from '../../conformance/runner/attempt.ts';
import { type Notes, runCase } from '../../conformance/runner/one-case.ts';
import { Turns } from '../../conformance/runner/turns.ts';
import type { CheckVerdict } from '../../properties/results/verdict.ts';

/** What an attempt sees: a check that holds or not, or why it ends before it comes to one. */
type Seen = boolean | Error;

function attemptThat(sees: Seen): Attempt {
  const checks: Attempt['checks'] = typeof sees === 'boolean' ? [{ clause: 'RULE', ok: sees, saw: 'two effects' }] : [];
  return {
    checks,
    findings: [],
    violations: [],
    oddities: [],
    isDriven: false,
    isExact: false,
    hopeless: null,
    now: () => 0,
    start: async () => ({ name: 'a target', version: '1' }),
    play: async () => {
      if (sees instanceof Error) throw sees;
      return null;
    },
    brokeOff: () => {},
    schedule: () => [],
    timeline: () => ({ parties: [], composites: [], events: [], marked: [] }) as never,
    end: async () => {},
  };
}

async function verdictOf(...seen: readonly Seen[]): Promise<{ readonly verdict: CheckVerdict; readonly notes: Notes }> {
  const waiting = [...seen];
  const subject = {
    attempt: (id) =>
      id === 'exact'
        ? { ...attemptThat(true), isExact: true }
        : attemptThat(waiting.shift() ?? new Error('no more attempts were expected')),
    isCertain: () => false,
  } as Partial<Subject> as Subject;
  const settings = {
    target: inProcessTarget('a target', async () => ({ handle: async () => ({}) })),
    version: 'test',
    patienceMs: 1_000,
    dataDir: () => '',
  };
  const notes: Notes = {
    identity: null,
    isDriven: false,
    hopeless: null,
    answers: false,
    now: 0,
    oddities: new Set(),
  };
  const turns = new Turns();
  const run = (id: string) =>
    turns.beside(() => runCase({ id, title: '', clauses: ['RULE'], hint: '' }, subject, settings, notes, turns));
  /** A case that does not depend on real time ends in the same moment, and must not prevent the repetition. */
  const [{ verdict }] = await Promise.all([run('a-case'), run('exact')]);
  return { verdict, notes };
}

test('a failure that is seen again counts', async () => {
  expect((await verdictOf(false, false)).verdict).toEqual({ verdict: 'failed' });
});

test('a failure that is not seen with more time is excused, and the result says so', async () => {
  const { verdict, notes } = await verdictOf(false, true);
  expect(verdict).toEqual({ verdict: 'passed' });
  expect([...notes.oddities]).toEqual(['a-case failed in real time, and did not with more time: RULE: two effects']);
});

test('a failure is not excused by a repetition that does not come to its checks', async () => {
  const { verdict } = await verdictOf(false, new NotReached('the order is refused'));
  expect(verdict).toEqual({
    verdict: 'could not run',
    fault: 'target',
    why: 'it failed, and could not be tried again: the order is refused (RULE: two effects)',
  });
});

test('a failure is not excused by a repetition that cannot run', async () => {
  const { verdict } = await verdictOf(false, new CouldNotRun('target', 'it does not start'));
  expect(verdict).toEqual({ verdict: 'could not run', fault: 'target', why: 'it does not start' });
});
