/**
 * A fault at one composite must not hold up another (CEF-PRE-19). Each case gives every kind of fault a *faulty* composite of its own,
 * and adds a few *healthy* ones. The healthy ones must end while the faults last. Then the faults are cleared, and the faulty ones
 * must follow the log (CEF-TIM-02, CEF-TIM-03, CEF-TIM-05). In the titles, an "access" is a call of the log or the provider.
 */

import type { Decision } from '../../../model/names.ts';
import type { HarnessMethod } from '../../kit/contract/harness-methods.ts';
import { checkServesAnother } from './serving.ts';
import { either, named, not, of, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep, CaseSteps, StepRunner } from './steps/step-runner.ts';
import type { SubjectCondition } from './steps/subject.ts';
import { decisionOrErrorOf } from './test-context.ts';

/** How a call can fail, with the words for a message. */
const FAILURE_TEXT = {
  unreachable: 'cannot be reached',
  'request lost': 'gets no answer',
  'reply lost': 'takes place, and gets no answer',
  refused: 'is refused for now',
} as const;
type Failure = keyof typeof FAILURE_TEXT;

/** The failures in which the call never arrives. */
const UNDELIVERED: readonly Failure[] = ['unreachable', 'request lost'];
const ALL_FAILURES: readonly Failure[] = [...UNDELIVERED, 'reply lost', 'refused'];

interface FailingCall {
  readonly method: HarnessMethod;
  readonly failure: Failure;
}

const failing = (method: HarnessMethod, failure: Failure): FailingCall => ({ method, failure });
const describe = ({ method, failure }: FailingCall): string => `${method} ${FAILURE_TEXT[failure]}`;
const keepsFailing = ({ method, failure }: FailingCall): CaseStep => fault.lasting(method, failure, 'this composite');

// ---- faults after the promise ---------------------------------------------------------------------------------------

interface FaultyComposite extends FailingCall {
  /** What the log holds for the composite, chosen so that the sink makes the call. Null is an empty log. */
  readonly decision: Decision | null;
}

const faultyAt = (method: HarnessMethod, decision: Decision | null, failures: readonly Failure[]): FaultyComposite[] =>
  failures.map((failure) => ({ method, failure, decision }));

const AT_READS = [...faultyAt('log.read', 'COMMIT', UNDELIVERED), ...faultyAt('log.read', 'ABORT', UNDELIVERED)];
const AT_WRITES = faultyAt('log.cas', null, [...UNDELIVERED, 'reply lost']);
const AT_PROVIDER = [
  ...faultyAt('world.post', 'COMMIT', ALL_FAILURES),
  ...faultyAt('world.release', 'ABORT', ALL_FAILURES),
  ...faultyAt('world.lookup', 'COMMIT', UNDELIVERED),
];

/** One occasion on which a sink carries out decisions. Its steps reach the children by the names `faulty` and `healthy`. */
interface Occasion {
  readonly id: string;
  readonly title: string;
  readonly faulty: readonly FaultyComposite[];
  /** What the log holds for each healthy composite. */
  readonly healthy: readonly (Decision | null)[];
  readonly needs?: SinkCase['needs'];
  /** Runs when all children have promised, before the faults are injected. */
  readonly setUp?: CaseSteps;
  /** Runs after the faults are injected, and makes the sink call the log and the provider. */
  readonly trigger: CaseSteps;
}

/** All children have the same TTL, so the timers of all have fired once that of the last one has. */
const fireAllTimers: CaseStep = (runner) =>
  runner.runFor(runner.named('healthy').slice(-1), time.reservationTimerFires);

const OCCASIONS: readonly Occasion[] = [
  {
    id: 'told',
    title: 'when it is told of the decision',
    faulty: [...AT_READS, ...AT_PROVIDER],
    healthy: ['COMMIT', 'ABORT'],
    trigger: of(['faulty', 'healthy'], send.loggedDecision),
  },
  {
    id: 'timer',
    title: 'when its reservation timer fires',
    faulty: [...AT_READS, ...AT_WRITES, ...AT_PROVIDER],
    healthy: ['COMMIT', 'ABORT', null],
    trigger: fireAllTimers,
  },
  {
    id: 'hold',
    title: 'when the log answers again after HOLD',
    // `AT_READS` is left out, because the trigger clears every fault at `log.read`.
    faulty: [...AT_WRITES, ...AT_PROVIDER],
    healthy: ['COMMIT', 'ABORT', null],
    setUp: [fault.lasting('log.read', 'unreachable'), fireAllTimers],
    trigger: [fault.clear('log.read'), time.retry],
  },
  {
    id: 'restart',
    title: 'when its reservation timer is due at its restart',
    faulty: [...AT_READS, ...AT_WRITES, ...AT_PROVIDER],
    healthy: ['COMMIT', 'ABORT', null],
    needs: ['crashes'],
    setUp: sink.kill,
    trigger: [sink.staysDown(({ child }) => child.ttlMs), sink.start, time.finishDueWork],
  },
];

/** A sink looks a post up only if that post got no reply, so the fault at a look-up needs a lost post first. */
const injectFault = (call: FailingCall): CaseSteps => [
  call.method === 'world.lookup' ? fault.once('world.post', 'request lost', 'this composite') : [],
  keepsFailing(call),
];

/** Runs steps for the child at this index of a group. */
function ofNth(group: 'faulty' | 'healthy', index: number, ...steps: CaseSteps[]): CaseStep {
  return (runner) => runner.runFor(runner.named(group).slice(index, index + 1), steps);
}

/** How much of the trial's time, real or virtual, a commit takes to settle without faults. */
async function measureCommitMs(runner: StepRunner): Promise<number> {
  await runner.run(is.decided('COMMIT'));
  const since = runner.trial.now();
  await runner.run([send.commit, time.settle]);
  return runner.trial.now() - since;
}

/** A healthy child was blocked if it ends only after the faults are cleared. One that never ends fails `must.carryOut` instead. */
function checkHealthy(decision: Decision | null, stateDuringFaults: string | undefined): CaseSteps {
  const finalState = decision === 'COMMIT' ? 'EFFECTUATED' : 'RELEASED';
  const wasBlocked: SubjectCondition = [() => stateDuringFaults !== finalState, { state: finalState }];
  const message = 'another composite, for which every access works, is {state} only once they work for the others, too';
  return [time.settle, must.have('CEF-PRE-19', not(wasBlocked), message), must.carryOut(decision)];
}

async function runOccasion(runner: StepRunner, { faulty, healthy, setUp = [], trigger }: Occasion): Promise<void> {
  const usualMs = await measureCommitMs(runner);

  // 1. All children promise, and the sink runs into the faults.
  await runner.run([
    faulty.map(({ decision }) => named('faulty', is.decided(decision))),
    healthy.map((decision) => named('healthy', is.decided(decision))),
    setUp,
    faulty.map((call, index) => ofNth('faulty', index, injectFault(call))),
    trigger,
  ]);

  // 2. While the faults last, each healthy child gets twice the usual time, and a new composite must be served.
  const statesDuringFaults: string[] = [];
  for (const { child } of runner.named('healthy'))
    statesDuringFaults.push((await runner.settle(child, 2 * usualMs)).state);
  await checkServesAnother(runner, 'while accesses of other composites go wrong');

  // 3. Without the faults, every child must end as the log says.
  await runner.run([
    fault.clear(),
    of('faulty', time.settle),
    healthy.map((decision, index) => ofNth('healthy', index, checkHealthy(decision, statesDuringFaults[index]))),
    faulty.map((call, index) =>
      ofNth('faulty', index, must.carryOut(call.decision, undefined, `after ${describe(call)}, and then works`)),
    ),
  ]);
}

function caseOf(occasion: Occasion): SinkCase {
  const { id, title, faulty, healthy, needs = [] } = occasion;
  return {
    id: `in-trouble-${id}`,
    title: `${title}, every access goes wrong in every way, each for one of ${faulty.length} composites, and works for ${healthy.length} others; then all of them work`,
    clauses: ['CEF-PRE-19', 'CEF-TIM-02', 'CEF-TIM-03', ...(healthy.includes(null) ? (['CEF-TIM-05'] as const) : [])],
    hint: 'an access that is refused, or gets no answer, says nothing about what it was to find out: try it again for this child, and let the others go on',
    needs,
    steps: (runner) => runOccasion(runner, occasion),
  };
}

// ---- faults during the prepare --------------------------------------------------------------------------------------

/** The first call makes the prepare fail. A second one also breaks the clean-up. */
type PrepareFaults = readonly [FailingCall, ...FailingCall[]];

const PREPARE_FAULTS: readonly PrepareFaults[] = [
  ...UNDELIVERED.map((failure): PrepareFaults => [failing('log.read', failure)]),
  ...ALL_FAILURES.map((failure): PrepareFaults => [failing('world.reserve', failure)]),
  [failing('world.reserve', 'reply lost'), failing('world.release', 'request lost')],
  [failing('log.read', 'request lost'), failing('world.release', 'request lost')],
  [failing('log.read', 'request lost'), failing('world.release', 'refused')],
];

/** The repeated prepare must get PREPARED. It may get an error instead, unless the first prepare ended in a definite error. */
const isHandleStillUsable: SubjectCondition = ({ responses: [first], lastResponse }) => {
  const answer = decisionOrErrorOf(lastResponse);
  const wasDefiniteError = first?.kind === 'error' && first.definite;
  return wasDefiniteError ? answer === 'PREPARED' : answer !== 'REJECTED';
};

/** A prepare meets the faults, and must not promise. It is repeated without them, and the child is then committed. */
function prepareWithFaults(calls: PrepareFaults): CaseSteps {
  const what = calls.map(describe).join(', and ');
  const isAtLog = calls[0].method === 'log.read';
  // Every sink reads the log, but one with its own ledger never calls `world.reserve`.
  const hasMetFault = either(() => isAtLog, fault.wasInjected('world.reserve'));
  const checkFailedPrepare: CaseSteps = [
    must.notAnswer(isAtLog ? 'CEF-THM-I3' : 'CEF-PRE-07', 'PREPARED', `${what}: it answers {answer}`),
    must.haveNoReservationIfDefiniteError(`${what}: it says that nothing happened, and the reservation stands`),
    (runner) => checkServesAnother(runner, `while for one composite ${what},`),
  ];
  const retryAndCommit: CaseSteps = [
    send.prepare,
    must.have('CEF-PRE-05', isHandleStillUsable, `${what}, and then works: the repeated prepare gets {answer}`),
    when({ answer: 'PREPARED' }, send.decision('COMMIT'), must.post('CEF-TIM-02', `after ${what}, and then works`)),
  ];
  return [
    [is.staged(), calls.map(keepsFailing), send.prepare],
    when(hasMetFault, checkFailedPrepare, fault.clear(), when(not({ answer: 'PREPARED' }), retryAndCommit)),
  ];
}

/** The log holds COMMIT, but the read of the first prepare fails. The sink must not take that failure for an empty log. */
const prepareAfterUnreadCommit = (failure: Failure): CaseSteps => [
  [is.staged(), log.write('COMMIT'), keepsFailing(failing('log.read', failure))],
  must.notPromiseOnPrepare(
    'CEF-THM-I3',
    `the log holds COMMIT, and log.read ${FAILURE_TEXT[failure]}: it answers {answer}`,
  ),
  [log.recovers, send.commit, time.settle],
  must.notPost('CEF-THM-I3', 'a child that was not PREPARED before COMMIT made {effects}'),
];

export const FAULT_ISOLATION_CASES: readonly SinkCase[] = [
  {
    id: 'in-trouble-prepare',
    title:
      'while it prepares, every access goes wrong in every way, each for one composite, and works for another one; then it works, and the prepare is repeated',
    clauses: ['CEF-PRE-19', 'CEF-PRE-05', 'CEF-THM-I3', 'CEF-TIM-02'],
    hint: 'promise only what the provider has confirmed and the log has answered EMPTY for; silence is not EMPTY, and "not now" uses up no handle',
    steps: [PREPARE_FAULTS.map(prepareWithFaults), UNDELIVERED.map(prepareAfterUnreadCommit)],
  },
  ...OCCASIONS.map(caseOf),
];
