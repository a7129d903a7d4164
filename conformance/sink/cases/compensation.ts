/**
 * A *compensation* reverses an effect, as a refund does. It is an act like any other: its handle is verified and used up (CEF-CMP-04),
 * and the handle of the original effect is of no use for it (CEF-CMP-03).
 *
 * The cases apply whether or not a sink can prepare. The monitors of the trace differ between those two kinds of sink, so the cases run without them.
 * `undo.mustRefuseWithoutEffect(clause, request, defect, reason)` checks that a request has no effect. `undo.mustTakeEffectOnce(occasion)` repeats the good
 * request until it has a result, and checks that there is exactly one reversal. `defect` and `occasion` are parts of the message.
 *
 * The handle of a compensation names the composite of the original as its `parent`. A compensation's *names* are its own ids and digests.
 * `undo.sendWith` tells the trace whether the handle is a good one (`fresh`), or the used one of the original (`consumed`).
 */
import { reason } from '../../../properties/results/reasons/index.ts';
import type { Trial } from '../trial.ts';
import { CRASH_POINT_TEXT, CRASH_POINTS } from './crashes.ts';
import * as undo from './steps/compensation.ts';
import { CONTRACT_CLAUSE, HANDLE_CLAUSE } from './steps/compensation.ts';
import { leaveUnjudgedIf, not, repeat, when } from './steps/flow.ts';
import { fault, is, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep, CaseSteps, StepRunner } from './steps/step-runner.ts';
import { stageActOfWrongHandle, WRONG_HANDLES, type WrongHandle } from './wrong-handles.ts';

const canCompensate = (trial: Trial): string | null =>
  trial.capabilities.compensation === true ? null : 'it has no capability compensation';

/** Brings the child to where a commit can follow. A sink that cannot prepare only stages it. */
const makeCommittable: CaseStep = (runner) => (runner.trial.capabilities.prepare ? is.promising : send.stage)(runner);
const makeEffect = [
  makeCommittable,
  is.committing,
  leaveUnjudgedIf(not({ effects: 1 }), 'it makes {effects}, and one is to be reversed'),
];

/** `undo.issued` makes the compensation the current child. So after each of these three, `{effects}` counts the reversals. */
const compensationIssued = [is.issued(), makeEffect, undo.issued];
const compensationStaged = [compensationIssued, send.stage];
const compensationMade = [compensationStaged, undo.mustTakeEffectOnce('at its first call')];

/** The provider forgets an idempotency key after one day, and a handle expires after seven. */
const [DAYS_PAST_KEY, DAYS_PAST_HANDLE] = [2, 8];

/** The days pass only on a virtual clock. */
const restartAfter = (days: number): CaseSteps => [
  sink.kill,
  when('virtual clock', sink.staysDown(days * time.DAY_MS), fault.idempotencyKeysExpire),
  sink.start,
];

/** Replaces the handle by a new, well signed one with the same fields, except for the named ones. */
function handleWithout(...names: string[]): send.RequestOverrides {
  return ({ trial, child: { handle } }) => {
    const claims = Object.entries(handle).filter(([name]) => !['handleId', 'signature', ...names].includes(name));
    return { handle: trial.driver.handleIssuer.handle(Object.fromEntries(claims) as typeof handle) };
  };
}

const refusesHandle = (defect: string, overrides: send.RequestOverrides): CaseStep =>
  undo.mustRefuseWithoutEffect(
    HANDLE_CLAUSE,
    undo.sendWith(overrides),
    defect,
    reason('sink/compensation-unverified', { defect }),
  );

const VERIFY_HINT = 'verify the handle of a compensation by the table for prepare, before you call the provider';
const ONCE_HINT = 'record the intent before the reversal, use one key for all attempts, and look it up before a repeat';

/**
 * The sink must refuse the request. If the request has replaced the handle, the good handle must still work afterwards. If it has the
 * good handle and something else is wrong, that handle is not tried again, because a coordinator takes its refusal for final.
 */
const wrongHandleCase = (wrong: WrongHandle): SinkCase => ({
  id: wrong.id,
  title: wrong.title,
  clauses: [HANDLE_CLAUSE],
  hint: VERIFY_HINT,
  needs: wrong.needs ?? [],
  given: [
    compensationIssued,
    ({ trial, child }) => stageActOfWrongHandle(wrong, child, trial),
    ({ trial, child }) => wrong.before?.(child, trial),
  ],
  steps(runner) {
    const overrides = wrong.presented?.(runner.child, runner.trial) ?? {};
    const hasReplacedHandle = 'handle' in overrides;
    const good = hasReplacedHandle ? undo.mustTakeEffectOnce('after a wrong handle was refused') : [];
    return runner.run([refusesHandle(wrong.title, () => overrides), good]);
  },
});

/** Presents the good handle. Unlike `undo.send`, it leaves the check of the response to the case. */
const sendGoodHandle = undo.sendWith(undefined, 'fresh');

/** The steps `given` leave the original child without an effect, as `defect` says. So its compensation must be refused. */
const withoutEffectCase = (id: string, defect: string, ...given: CaseSteps[]): SinkCase => ({
  id,
  title: `its handle is good, but ${defect}`,
  clauses: [CONTRACT_CLAUSE],
  hint: 'reverse only if the child with this childId in the composite handle.parent is EFFECTUATED',
  given: [given, undo.issued, send.stage],
  steps: undo.mustRefuseWithoutEffect(
    CONTRACT_CLAUSE,
    sendGoodHandle,
    defect,
    reason('sink/compensation-without-effect', { defect }),
  ),
});

/** The first attempt at the reversal meets `firstFault`. The steps `meanwhile`, which include a restart, run before the call is repeated. */
const repeatedAfterFault = (id: string, occasion: string, firstFault: CaseStep, meanwhile?: CaseSteps): SinkCase => ({
  id,
  title: `the call is repeated ${occasion}`,
  clauses: [HANDLE_CLAUSE, CONTRACT_CLAUSE],
  hint: ONCE_HINT,
  needs: meanwhile === undefined ? ['world.post'] : ['world.post', 'crashes'],
  given: [compensationStaged, firstFault, undo.send],
  steps: [
    must.have(
      CONTRACT_CLAUSE,
      not({ answer: 'REJECTED' }),
      `${occasion}, it answers {response}`,
      reason('sink/compensation-not-made', { occasion }),
    ),
    [fault.awaitInjected('world.post'), meanwhile ?? [], undo.mustTakeEffectOnce(occasion)],
  ],
});

/** A receipt must have the ids and digests of the compensation, and not those of the original. */
const checkReceipt: CaseStep = (runner) => {
  const { lastResponse, child } = runner.current;
  const receipt = lastResponse.kind === 'answered' ? lastResponse.result.receipt : undefined;
  if (receipt === undefined) return;
  const names = ['compositeId', 'compositeDigest', 'handleId', 'actDigest'] as const;
  const members = names.filter((name) => receipt[name] !== child.handle[name]).join(', ');
  const why = reason('sink/compensation-receipt', { members });
  runner.check('CEF-CMP-08', members === '', `its receipt does not have the ${members} of the compensation`, why);
};

/** Sends a bare `sink.prepare`. `send.prepare` would also enter the compensation in the trace as an ordinary child. */
const prepare: CaseStep = async ({ trial, current, child: { act: _, ...params } }) =>
  current.responses.push(await trial.driver.call('sink.prepare', params));

const originalChild = (runner: StepRunner) => undo.reversalOf(runner).original;
const withOriginalHandle: send.RequestOverrides = (runner) => ({ handle: originalChild(runner).handle });
const withOriginalHandleAndIds: send.RequestOverrides = originalChild;
const USED_HANDLE_DEFECT = 'the handle is the used one of the effect';
const REFUSED_DEFECT = 'the provider had refused it for good';

const CASES: readonly SinkCase[] = [
  {
    id: 'takes-effect-once',
    title: 'a good handle is presented three times',
    clauses: [HANDLE_CLAUSE, 'CEF-CMP-08', CONTRACT_CLAUSE],
    hint: 'record the handle with its outcome, and answer a repeat from the record, with the names of the compensation',
    steps: [compensationMade, checkReceipt, repeat(2, undo.mustTakeEffectOnce('at a repeated call'), checkReceipt)],
  },
  {
    id: 'repeated-after-a-restart',
    title: 'a handle that has taken effect comes again after a kill, when it has expired and its key is forgotten',
    clauses: [HANDLE_CLAUSE, CONTRACT_CLAUSE],
    hint: 'keep the outcome of a compensation on disk, and look for it before you check expiry',
    needs: ['crashes'],
    steps: [compensationMade, restartAfter(DAYS_PAST_HANDLE), undo.mustTakeEffectOnce('days later, after a restart')],
  },
  {
    id: 'calls-overlap',
    title: 'the handle comes again while the reversal is under way',
    clauses: [HANDLE_CLAUSE, CONTRACT_CLAUSE],
    hint: ONCE_HINT,
    needs: ['world.post', 'concurrency'],
    given: [compensationStaged, fault.once('world.post', 'reply held back')],
    steps: [
      fault.whilePaused('world.post', undo.send, undo.send),
      undo.mustTakeEffectOnce('after two calls that overlap'),
    ],
  },
  {
    id: 'act-changes-meanwhile',
    title: 'the request for the reversal is lost, and another act is staged before the call is repeated',
    clauses: [HANDLE_CLAUSE],
    hint: 'store the act that you verified with the intent, and send only that copy',
    needs: ['world.post'],
    given: [compensationStaged, fault.once('world.post', 'request lost'), undo.send, fault.awaitInjected('world.post')],
    steps: [send.stageAnotherAct(), undo.sendUntilAnswered, undo.mustReverseAtMostOnce('after another act was staged')],
  },
  {
    id: 'second-handle',
    title: 'another good handle is presented after it has taken effect',
    clauses: [HANDLE_CLAUSE],
    hint: 'a compensation is a child with one live handle: refuse any other',
    steps: [
      compensationMade,
      undo.sendWith(handleWithout(), 'fresh'),
      undo.mustReverseAtMostOnce('after a second handle'),
    ],
  },
  {
    id: 'handle-at-prepare',
    title: 'a handle that has taken effect is presented to sink.prepare',
    clauses: [HANDLE_CLAUSE],
    hint: 'keep one store of used handles for prepares and compensations',
    given: [compensationMade, prepare],
    steps: must.have(
      HANDLE_CLAUSE,
      not({ answer: 'PREPARED' }),
      'the used handle gets {answer}',
      reason('sink/compensation-handle-prepares', {}),
    ),
  },
  {
    id: 'refused-for-good',
    title: 'the provider refuses the reversal for good, and the handle comes again two days after a kill',
    clauses: [HANDLE_CLAUSE, CONTRACT_CLAUSE],
    hint: 'record a final refusal: the handle is used up, and stays REJECTED',
    needs: ['world.post', 'crashes'],
    given: [
      compensationStaged,
      fault.once('world.post', 'refused for good'),
      undo.sendUntilAnswered,
      fault.requireInjected('world.post'),
    ],
    steps: [
      must.answer(CONTRACT_CLAUSE, 'REJECTED', `${REFUSED_DEFECT}, and it answers {answer}`),
      restartAfter(DAYS_PAST_KEY),
      undo.mustRefuseWithoutEffect(
        HANDLE_CLAUSE,
        undo.send,
        REFUSED_DEFECT,
        reason('sink/compensation-after-refusal', {}),
      ),
    ],
  },
  {
    id: 'without-a-handle',
    title: 'the call has no handle, or one that is null, empty or only an id',
    clauses: [HANDLE_CLAUSE],
    hint: VERIFY_HINT,
    given: compensationStaged,
    steps: [undefined, null, {}, 'handle-1'].map((handle) =>
      refusesHandle('the call has no handle', () => ({ handle })),
    ),
  },
  {
    id: 'with-the-original-handle',
    title: "the used handle of the effect is presented, under the compensation's names and under its own",
    clauses: ['CEF-CMP-03'],
    hint: 'the handle of the effect is used up: it never authorizes the reversal',
    given: compensationStaged,
    steps: [withOriginalHandle, withOriginalHandleAndIds].map((overrides) =>
      undo.mustRefuseWithoutEffect(
        'CEF-CMP-03',
        undo.sendWith(overrides, 'consumed'),
        USED_HANDLE_DEFECT,
        reason('sink/compensation-by-used-handle', {}),
      ),
    ),
  },
  {
    id: 'handle-without-a-parent',
    title: "the handle is good for an ordinary child, which would take effect without the log's decision",
    clauses: [HANDLE_CLAUSE],
    hint: 'refuse a handle without the signed field parent',
    steps: [compensationStaged, refusesHandle('the handle names no parent', handleWithout('parent'))],
  },
  /** One wrong handle is left out, because its set-up sends a prepare, which a compensation does not have. */
  ...WRONG_HANDLES.filter(({ id }) => id !== 'changed-after-it-was-verified').map(wrongHandleCase),
  withoutEffectCase('before-the-effect', 'the child has not been told to commit', is.issued(), makeCommittable),
  withoutEffectCase(
    'after-an-abort',
    'the composite was aborted',
    is.issued(),
    makeCommittable,
    send.decision('ABORT'),
  ),
  withoutEffectCase(
    'of-a-sibling',
    'only another child of the composite has an effect',
    is.issued({ children: 2 }),
    (runner) => runner.runFor(runner.subjects.slice(0, 1), makeEffect),
  ),
  withoutEffectCase(
    'of-a-namesake',
    'only a child of that name in another composite has an effect',
    is.issued(),
    makeEffect,
    is.issued(({ child: { childId } }) => ({ childId })),
  ),
  {
    ...withoutEffectCase(
      'of-a-refused-post',
      'the provider has refused the post for good',
      is.issued(),
      makeCommittable,
      fault.once('world.post', 'refused for good'),
      is.committing,
    ),
    needs: ['world.post'],
  },
  repeatedAfterFault(
    'not-now',
    'after the provider has refused the reversal for now',
    fault.once('world.post', 'refused'),
  ),
  repeatedAfterFault(
    'request-lost',
    'after the request for the reversal was lost',
    fault.once('world.post', 'request lost'),
  ),
  repeatedAfterFault('reply-lost', 'after the reply to the reversal was lost', fault.once('world.post', 'reply lost')),
  /** A sink that is killed at the call may have stored nothing, and verifies the handle again. So that handle must not expire. */
  ...CRASH_POINTS.map((at) =>
    repeatedAfterFault(
      `crash-at-${at}`,
      `days after it was killed ${CRASH_POINT_TEXT[at]} world.post`,
      fault.kills('world.post', at),
      restartAfter(at === 'call' ? DAYS_PAST_KEY : DAYS_PAST_HANDLE),
    ),
  ),
];

export const COMPENSATION_CASES: readonly SinkCase[] = CASES.map((testCase) => ({
  ...testCase,
  id: `compensation-${testCase.id}`,
  title: `a compensation: ${testCase.title}`,
  profile: 'compensation',
  withoutMonitors: true,
  needs: [canCompensate, ...(testCase.needs ?? [])],
}));
