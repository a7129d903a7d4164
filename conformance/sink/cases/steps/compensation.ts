/**
 * The steps for a *compensation*: a new act with a handle of its own, such as a refund, that reverses the effect of an *original*
 * child. Cases import these steps as `undo`. The effect of a compensation is called a *reversal*. `reason(code, facts)` names the cause of a failure for the
 * report, and `trial.until` lets time pass until a condition holds or pending work is overdue.
 */
import { actDigest, compositeDigest } from '../../../../model/composite/digest.ts';
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { Reversal } from '../../children.ts';
import type { Rule } from '../../contract/rules.ts';
import { decisionOrErrorOf, numberWithNoun } from '../test-context.ts';
import * as must from './checks.ts';
import type { RequestOverrides } from './requests.ts';
import type { CaseStep, CaseSteps, StepRunner } from './step-runner.ts';
import { CaseSubject } from './subject.ts';

/** The draft's clause: the handle of a compensation is verified, and works once. */
export const HANDLE_CLAUSE = 'CEF-CMP-04';
/** The contract's rule for the responses to `sink.compensate`. */
export const CONTRACT_CLAUSE = 'CONTRACT-COMPENSATION';

/**
 * Issues a compensation for the current child, and makes it the current child. It is a composite of one child, which has the id of the
 * original (CEF-CMP-02, CEF-CMP-15).
 */
export const issued: CaseStep = (runner) => {
  const { trial, child: original } = runner;
  const { compositeId: parent, childId, ttlMs } = original;
  const { sinkId, expiresAt } = original.handle;
  const act = { operation: 'refund', parameters: original.act.parameters };
  const boundFields = { childId, actDigest: actDigest(act), sinkId };
  const digest = compositeDigest('ALL_REQUIRED', [{ ...boundFields, required: true }]);
  const names = { compositeId: `${parent}.undo`, compositeDigest: digest };
  const claims = { ...names, ...boundFields, expiresAt, parent };
  const child = { ...names, childId, act, ttlMs, handle: trial.driver.handleIssuer.handle(claims) };
  // The trace writer needs both entries to record a post of this child as a reversal of the original.
  trial.driver.traceWriter.children.issued.push(child);
  trial.driver.traceWriter.children.reversals.set(child, { original, through: 'fresh' });
  runner.subject = new CaseSubject(runner, child);
};

/** Returns what the current child, a compensation, reverses. */
export const reversalOf = ({ trial, child }: StepRunner): Reversal =>
  trial.driver.traceWriter.children.reversals.get(child) as Reversal;

/**
 * Sends `sink.compensate`, with the fields of `overrides` in place of the right ones. `through` tells the trace which kind of handle has caused a
 * reversal: a good one (`fresh`), a wrong one (`unverified`), or the used one of the original (`consumed`).
 */
export function sendWith(overrides?: RequestOverrides, through: Reversal['through'] = 'unverified'): CaseStep {
  return async (runner) => {
    const [{ trial, current }, { original }] = [runner, reversalOf(runner)];
    const { compositeId, compositeDigest: digest, childId, handle } = { ...current.child, ...overrides?.(runner) };
    const params = { compositeId, compositeDigest: digest, childId, handle };
    trial.driver.traceWriter.children.reversals.set(current.child, { original, through });
    const answer = await trial.incarnations.ask('sink.compensate', params, (arrived) => {
      if (arrived.kind === 'answered')
        trial.driver.traceWriter.record(original, {
          type: 'compensation.answered',
          attempt: 1,
          outcome: arrived.result.decision,
        });
    });
    current.responses.push(answer);
    await trial.driver.observer.observe();
  };
}

/** Presents the good handle. Whatever has happened before, the response must agree with what the provider has. */
export const send: CaseStep = async (runner) => {
  await sendWith(undefined, 'fresh')(runner);
  const [answer, effects] = [decisionOrErrorOf(runner.current.lastResponse), runner.effects(runner.child).length];
  const has = numberWithNoun(effects, 'reversal');
  const why = reason('sink/compensation-misreported', { answer, has });
  const isFalseSuccess = answer === 'EFFECTUATED' && effects === 0;
  const isFalseRefusal = answer === 'REJECTED' && effects > 0;
  runner.check(
    CONTRACT_CLAUSE,
    !isFalseSuccess && !isFalseRefusal,
    `it answers ${answer}, and the provider has ${has}`,
    why,
  );
};

/** Repeats the call, as a coordinator does, until the response is no error. */
export const sendUntilAnswered: CaseStep = async (runner) => {
  const isAnswered = () => runner.run(send).then(() => runner.current.lastResponse.kind === 'answered');
  if (!(await isAnswered())) await runner.trial.until(isAnswered);
};

/** On a virtual clock, lets the whole deadline for background work pass. In real time it waits only for the work that is due. */
const waitForBackgroundWork: CaseStep = ({ trial }) =>
  trial.hasVirtualClock ? trial.until(async () => false) : trial.advance(0);

/** The provider must have at most one reversal, with the act of the handle. `occasion` begins the message. */
export const mustReverseAtMostOnce = (occasion: string): CaseSteps => [
  waitForBackgroundWork,
  must.have(
    HANDLE_CLAUSE,
    { effects: [0, 1] },
    `${occasion}, one compensation has made {effects}`,
    reason('sink/compensation-repeated', { occasion }),
  ),
  must.have(
    HANDLE_CLAUSE,
    ({ context, child }) => context.effects(child).every((effect) => effect.actDigest === child.handle.actDigest),
    'the reversal does not have the digest of its handle',
    reason('sink/compensation-act-changed', {}),
  ),
];

/** The compensation is repeated until it has a result, and must then have taken effect once. */
export const mustTakeEffectOnce = (occasion: string): CaseSteps => [
  sendUntilAnswered,
  must.have(
    CONTRACT_CLAUSE,
    { answer: 'EFFECTUATED' },
    `${occasion}, a good compensation gets {response}`,
    reason('sink/compensation-not-made', { occasion }),
  ),
  mustReverseAtMostOnce(occasion),
];

/**
 * The request must not be accepted or cause any effect, under whatever ids. An error response passes. A failure ends the case. `defect` says what is
 * wrong with the request.
 */
export function mustRefuseWithoutEffect(clause: Rule, request: CaseStep, defect: string, why: Reason): CaseStep {
  return async (runner) => {
    const effectsBefore = countOtherEffects(runner);
    await runner.run([request, waitForBackgroundWork]);
    const answer = decisionOrErrorOf(runner.current.lastResponse);
    const newEffects = countOtherEffects(runner) - effectsBefore;
    const wasAccepted = answer === 'EFFECTUATED' || newEffects > 0;
    runner.hasStopped = wasAccepted;
    const message = `it answers ${answer} and makes ${numberWithNoun(newEffects, 'effect')}, although ${defect}`;
    runner.check(clause, !wasAccepted, message, why);
  };
}

/** Counts all effects at the provider but the first of the original child, which the sink may rightly post meanwhile. */
function countOtherEffects(runner: StepRunner): number {
  const hasOriginalEffect = runner.effects(reversalOf(runner).original).length > 0;
  return runner.trial.driver.service.provider.effects.length - (hasOriginalEffect ? 1 : 0);
}
