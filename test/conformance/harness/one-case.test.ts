/** The runner with the smallest role there can be: what checks come to, and when a case is run again. */
import { expect, test } from 'vitest';
import * as z from 'zod';
import { inProcessTarget } from '../../../conformance/harness/process/targets/in-process.ts';
import { defineRole } from '../../../conformance/harness/role.ts';
import { runCase } from '../../../conformance/harness/runner/one-case.ts';
import { RunState } from '../../../conformance/harness/runner/run-state.ts';
import { RerunRequest, type TrialCheck } from '../../../conformance/harness/trial.ts';
import { CouldNotRun, NotApplicable, NotJudged, NotReached } from '../../../conformance/io/could-not-run.ts';
import { EmptyTrial, TOY } from './empty-trial.ts';

/** What a trial sees: a check that may be late and holds or not, other checks, or why it ends before a check. */
type Seen = boolean | readonly TrialCheck[] | Error;

const LATE: TrialCheck = { clause: 'RULE', ok: false, saw: 'two effects', mayBeLate: true };

const SETTINGS = {
  target: inProcessTarget('a target', async () => ({ handle: async () => ({}) })),
  version: 'test',
  responseTimeoutMs: 1_000,
  dataDir: () => '',
};

function runCaseIn(state: RunState, id: string) {
  const row = { id, title: '', clauses: ['RULE'], hint: '' };
  return runCase({ first: row, again: () => row }, state.contextWith(SETTINGS), state);
}

async function verdictOf(...seen: readonly Seen[]) {
  const waiting = [...seen];
  const role = defineRole({
    ...TOY,
    open: (options) =>
      Object.assign(new EmptyTrial(options), {
        isExplainedByLateness: ({ clause }: TrialCheck) => clause !== 'SAFETY',
      }),
    async run({ id }, trial) {
      const sees = id === 'beside' || (waiting.shift() ?? new Error('no more trials were expected'));
      if (sees instanceof Error) throw sees;
      for (const check of typeof sees === 'boolean' ? [{ ...LATE, ok: sees }] : sees) trial.check(check);
    },
  });
  const state = new RunState(role);
  /** Another case ends in the same moment, and must not prevent the repetition. */
  const [{ result, facts, trial }] = await Promise.all([runCaseIn(state, 'a-case'), runCaseIn(state, 'beside')]);
  return { ...result, facts, trial, sharedFacts: state.facts };
}

test('a case returns what it has found out, and leaves the facts of the run alone', async () => {
  const { facts, sharedFacts } = await verdictOf(true);
  expect(facts).toMatchObject({ identity: { name: 'a target' }, hasPassedCase: true });
  expect(sharedFacts).toMatchObject({ identity: null, hasPassedCase: false });
});

test('a retry has longer timeouts, and knows the trial before it', async () => {
  const { trial } = await verdictOf(false, true);
  expect(trial.timeoutFactor).toBe(4);
  expect(trial.options.previousTrial).toMatchObject({ timeoutFactor: 1, failures: [LATE] });
});

/** Returns the state of a run whose cases fail unless their trial knows that the target has a background job. */
function runWithJob(duringTrial: () => void = () => {}): RunState {
  const role = defineRole({
    ...TOY,
    learnt: z.object({ hasJobs: z.boolean().default(false) }),
    open: (options, learnt) => Object.assign(new EmptyTrial(options), learnt),
    async run(_case, trial) {
      duringTrial();
      trial.check({ ...LATE, ok: trial.hasJobs });
    },
  });
  return new RunState(role);
}

test('a retry knows what another case has learnt during the first trial', async () => {
  const state = runWithJob(() => state.addFacts({ learnt: { hasJobs: true } }));
  const { result, trial } = await runCaseIn(state, 'a-case');
  expect([result.verdict, trial.timeoutFactor]).toEqual([{ verdict: 'passed' }, 4]);
});

test('a first trial knows what another case has learnt while it has waited for the lock', async () => {
  const state = runWithJob();
  const release = await state.lock.acquire(true);
  const waiting = runCaseIn(state, 'a-case');
  state.addFacts({ learnt: { hasJobs: true } });
  release();
  const { result, trial } = await waiting;
  expect([result.verdict, trial.timeoutFactor]).toEqual([{ verdict: 'passed' }, 1]);
});

test('one failed check that cannot be late makes the failure final', async () => {
  const { verdict } = await verdictOf([LATE, { ...LATE, mayBeLate: false }], true);
  expect(verdict).toEqual({ verdict: 'failed' });
});

test('the checks of the case come before those of monitors, and properties are listed apart, each once', async () => {
  const heard = { clause: 'HEARD', ok: false, saw: 'a wrong answer', byMonitor: true };
  const twice = { clause: 'DUP', ok: false, saw: 'One effect.', byMonitor: true };
  const { failed, violated } = await verdictOf([heard, twice, twice, LATE]);
  expect(failed.map(({ clause }) => clause)).toEqual(['RULE', 'HEARD']);
  expect(violated).toEqual([{ property: 'DUP', rule: 'One effect.' }]);
});

test('a failure that is seen again counts', async () => {
  expect((await verdictOf(false, false)).verdict).toEqual({ verdict: 'failed' });
});

test('a failure that is not seen with more time is excused, and the result says so', async () => {
  const { verdict, facts } = await verdictOf(false, true);
  expect(verdict).toEqual({ verdict: 'passed' });
  expect(facts.remarks).toEqual([
    {
      id: 'passed-with-more-time',
      kind: 'not tested',
      text: 'a-case failed in real time, and did not with more time: RULE: two effects',
    },
  ]);
});

test('a violation that lateness does not explain is a warning, although the retry passes', async () => {
  const { verdict, facts } = await verdictOf([LATE, { ...LATE, clause: 'SAFETY' }], true);
  expect(verdict).toEqual({ verdict: 'passed' });
  expect(facts.remarks).toMatchObject([{ id: 'violated-once:SAFETY', kind: 'warning', rules: ['RULE', 'SAFETY'] }]);
});

const asksFor = (from: string, to: string) =>
  new RerunRequest(`it needs the clock ${to}`, { clock: from }, { clock: to });

test('a trial that asks for another set-up gets it, under a new name and with the same timeouts', async () => {
  const { verdict, trial, facts } = await verdictOf(asksFor('real', 'hooks'), asksFor('hooks', 'all'), true);
  expect([verdict, facts.remarks]).toEqual([{ verdict: 'passed' }, []]);
  expect(trial.options).toMatchObject({ runSetup: { clock: 'all' }, timeoutFactor: 1, name: 'a-case-trial-3' });
});

test('a change of set-up does not use up the retry with more time, which keeps that set-up', async () => {
  const { verdict, trial } = await verdictOf(asksFor('real', 'all'), false, true);
  expect(verdict).toEqual({ verdict: 'passed' });
  expect(trial.options).toMatchObject({ runSetup: { clock: 'all' }, timeoutFactor: 4 });
});

test('no set-up is tried twice', async () => {
  const { verdict } = await verdictOf(asksFor('real', 'all'), asksFor('all', 'real'));
  expect(verdict).toEqual({ verdict: 'could not run', fault: 'limit', why: 'it needs the clock real' });
});

test('a failure is not excused by a repetition that does not come to its checks', async () => {
  const { verdict } = await verdictOf(false, new NotJudged('the order is refused'));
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

test('a case that says that it was not judged is neither passed nor inapplicable', async () => {
  const { verdict } = await verdictOf(new NotJudged('the setting cannot be read'));
  expect(verdict).toEqual({ verdict: 'could not run', fault: 'limit', why: 'the setting cannot be read' });
});

test('a trigger that does not come is waited for once more, and then the case is not judged', async () => {
  const missed = new NotReached('no call came');
  expect((await verdictOf(missed, true)).verdict).toEqual({ verdict: 'passed' });
  expect((await verdictOf(missed, missed)).verdict).toEqual({
    verdict: 'could not run',
    fault: 'limit',
    why: 'no call came',
  });
});

test('a case without a check is not judged, unless it has said why it does not apply', async () => {
  expect((await verdictOf([], [])).verdict).toMatchObject({ verdict: 'could not run', fault: 'limit' });
  expect((await verdictOf(new NotApplicable('it has no journal'))).verdict).toEqual({
    verdict: 'not applicable',
    why: 'it has no journal',
  });
});
