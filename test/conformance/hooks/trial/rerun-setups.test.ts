import { describe, expect, test } from 'vitest';
import { type CaseRunSetup, PLAIN_RUN_SETUP } from '../../../../conformance/hooks/fixture/case-run-setup.ts';
import { doubtsAfter, rerunAfter, type TrialEnd } from '../../../../conformance/hooks/trial/rerun-setups.ts';

const ATTEMPT = 'held.rival-copy.3fa2c1';
const PASSED: TrialEnd = { reason: 'passed', saw: '' };
const VIOLATION = { saw: 'post has paid twice', brokenRule: 'HOOK-POST' };
const ON_REPLICAS = { ...PLAIN_RUN_SETUP, isOneProcess: false };

/** `fails` has the outcome of each trial. Returns the trials, as "2 all" for two processes and all attempts, and then the doubts of a pass. */
function trialsOf(fails: (setup: CaseRunSetup, number: number) => boolean): readonly string[] {
  const [trials, ends] = [[] as string[], [] as TrialEnd[]];
  for (let setup: CaseRunSetup = ON_REPLICAS; ;) {
    trials.push(`${setup.isOneProcess ? 1 : 2} ${setup.onlyAttempt === undefined ? 'all' : 'one'}`);
    const hasFailed = fails(setup, trials.length);
    if (hasFailed && setup.isOneProcess) return trials;
    const end: TrialEnd = hasFailed ? { reason: 'went wrong on replicas', attempt: ATTEMPT, ...VIOLATION } : PASSED;
    const rerun = rerunAfter(setup, end);
    if (rerun === undefined) return [...trials, ...doubtsAfter(ends, setup, false).map(({ id }) => id)];
    ends.push(end);
    setup = { ...setup, ...rerun.changes };
  }
}

test.each<[string, Parameters<typeof trialsOf>[0], string[]]>([
  ['a right program', () => false, ['2 all']],
  ['a bug of every process', () => true, ['2 all', '1 one']],
  ['a mutex', (setup) => !setup.isOneProcess, ['2 all', '1 one', '2 one', '1 all', 'needs-one-replica']],
  ['a bug that shows once by luck', (_, number) => number === 1, ['2 all', '1 one', '2 one', '2 all', 'violated-once']],
  [
    'a mutex whose bug needs earlier attempts',
    (setup) => !setup.isOneProcess && !setup.onlyAttempt,
    ['2 all', '1 one', '2 one', '2 all', '1 all', 'needs-one-replica'],
  ],
])('the trials of %s', (_, fails, trials) => {
  expect(trialsOf(fails)).toEqual(trials);
});

/** Returns every way in which a trial with this set-up can end, other than by a failure that stands. */
function possibleEnds(setup: CaseRunSetup, isClockUnusable: boolean): readonly TrialEnd[] {
  const { clock, isOneProcess, killsService, namedAttempt, onlyAttempt, replicaStage } = setup;
  const attempts = onlyAttempt === undefined ? [undefined, ATTEMPT] : [undefined, onlyAttempt];
  const withAndWithoutViolation = (reason: TrialEnd['reason']) =>
    attempts.flatMap((attempt) => [
      { reason, attempt, saw: '' },
      { reason, attempt, ...VIOLATION },
    ]);
  const mayGetClock = clock !== 'all' && !isClockUnusable;
  const reasons: Partial<Record<TrialEnd['reason'], boolean>> = {
    passed: true,
    'missed the named attempt': namedAttempt !== undefined && replicaStage === undefined,
    'did not start on replicas': !isOneProcess,
    'has jobs': mayGetClock,
    'cannot have a clock': clock !== 'real',
    'began behind its stores': clock === 'all' && !setup.resumesTime,
    'survived a restart': killsService === 'if it works',
    'did not survive a restart': killsService === 'if it works',
    'did not start again': setup.relaysService === 'if it works',
    'needs its own host': !setup.ownHost,
  };
  return [
    ...Object.entries(reasons).flatMap(([reason, can]) =>
      can ? { reason: reason as TrialEnd['reason'], saw: '' } : [],
    ),
    ...(isOneProcess ? [] : withAndWithoutViolation('went wrong on replicas')),
    ...(clock === 'hooks' ? withAndWithoutViolation('went wrong on the moved clock') : []),
    ...(mayGetClock ? withAndWithoutViolation('may have a job') : []),
  ];
}

/** Explores all sequences of trials. Two that have the same set-up after the same kinds of end go on alike, so only one of them is followed. */
function explore(first: CaseRunSetup) {
  const longestFrom = new Map<string, number>();
  const [plainPasses, partialPasses]: [TrialEnd[][], TrialEnd[][]] = [[], []];
  function longestAfter(setup: CaseRunSetup, earlier: TrialEnd[]): number {
    const isClockUnusable = earlier.some(({ reason }) => reason === 'cannot have a clock');
    const violations = new Set(earlier.flatMap(({ reason, brokenRule }) => (brokenRule ? reason : [])));
    const key = JSON.stringify([Object.entries(setup).sort(), isClockUnusable, [...violations].sort()]);
    const known = longestFrom.get(key);
    if (known !== undefined) return known;
    // A sequence that comes back to this state before it has ended never ends.
    longestFrom.set(key, Infinity);
    const lengths = possibleEnds(setup, isClockUnusable).map((end) => {
      const rerun = rerunAfter(setup, end);
      if (rerun !== undefined) return 1 + longestAfter({ ...setup, ...rerun.changes }, [...earlier, end]);
      const warnings = doubtsAfter(earlier, setup, false).filter(
        ({ id }) => id !== 'gap' && id !== 'attempt-not-found',
      );
      if (violations.size > 0 && warnings.length === 0) plainPasses.push(earlier);
      if (setup.onlyAttempt !== setup.namedAttempt) partialPasses.push(earlier);
      return 1;
    });
    longestFrom.set(key, Math.max(...lengths));
    return Math.max(...lengths);
  }
  return { longest: longestAfter(first, []), states: longestFrom.size, plainPasses, partialPasses };
}

describe.each<[string, Partial<CaseRunSetup>]>([
  ['a plain case', {}],
  ['a case with silences', { clock: 'hooks' }],
  ['a case inside a service', { killsService: 'if it works', relaysService: 'if it works' }],
  ['a case that skips time', { clock: 'all', killsService: 'if it works' }],
  ['a named attempt', { namedAttempt: ATTEMPT, onlyAttempt: ATTEMPT, killsService: 'if it works' }],
])('all sequences of reruns of %s', (_, fields) => {
  const { longest, states, plainPasses, partialPasses } = explore({ ...ON_REPLICAS, ...fields });

  test('end', () => {
    expect(states).toBeGreaterThan(50);
    expect(longest).toBeLessThanOrEqual(14);
  });

  test('warn of each violation that they have withdrawn', () => expect(plainPasses).toEqual([]));

  test('pass only after all attempts that were asked for', () => expect(partialPasses).toEqual([]));
});

test('a job that has turned up explains missing money, and no other violation', () => {
  const ends: TrialEnd[] = [
    { reason: 'may have a job', ...VIOLATION },
    { reason: 'went wrong on the moved clock', ...VIOLATION },
  ];
  expect(doubtsAfter(ends, PLAIN_RUN_SETUP, true).map(({ id }) => id)).toEqual(['failed-on-moved-clock']);
});
