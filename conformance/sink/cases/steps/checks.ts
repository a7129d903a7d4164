/**
 * The checks that cases import as `must`, such as `must.notPost('CEF-THM-I1', 'it made {effects}')`. Each check is about the current child. It takes
 * the clauses that it tests, and usually the `message` of a failure, in which `{effects}` and the like stand for the facts of `subject.ts`.
 */
import type { ChildState, Decision } from '../../../../model/names.ts';
import type { Reason } from '../../../../properties/results/reasons/index.ts';
import type { Rule } from '../../contract/rules.ts';
import { either, not, when } from './flow.ts';
import * as send from './requests.ts';
import type { CaseStep, CaseSteps } from './step-runner.ts';
import {
  isMet,
  listOf,
  type MessageTemplate,
  type OneOf,
  type SubjectCondition,
  textOf,
  withExpected,
} from './subject.ts';
import { settle } from './time.ts';

type Clauses = OneOf<Rule>;

/** Checks a condition on the child's facts, once for each clause. `reason` is the cause of a failure, if the case knows it. */
export function have(
  clauses: Clauses,
  condition: SubjectCondition,
  message: MessageTemplate,
  reason?: Reason,
): CaseStep {
  return (runner) => {
    const [ok, text] = [isMet(condition, runner.current), textOf(message, runner.current)];
    for (const clause of listOf(clauses)) runner.check(clause, ok, ok ? text : withExpected(text, condition), reason);
  };
}

// ---- the last answer ------------------------------------------------------------------------------------------------

export const answer = (clauses: Clauses, one: OneOf<string>, message: MessageTemplate) =>
  have(clauses, { answer: one }, message);

export const notAnswer = (clauses: Clauses, any: OneOf<string>, message: MessageTemplate) =>
  have(clauses, not({ answer: any }), message);

/** If the last response is REJECTED, it must have one of `codes`. Where the draft fixes no code, the list is empty, and any code is right. */
export function haveCodeIfRejected(clause: Rule, codes: readonly string[] = []): CaseStep {
  const [isRight, wanted] =
    codes.length === 0 ? [not({ code: 'no code' }), ''] : [{ code: codes }, `, not with ${codes.join(' or ')}`];
  return when({ answer: 'REJECTED' }, have(clause, isRight, `it refuses with {code}${wanted}`));
}

/** A definite error says that nothing happened, so nothing may be reserved after it. */
export const haveNoReservationIfDefiniteError = (message: MessageTemplate) =>
  have('CEF-PRE-05', either(not({ error: 'definite' }), { reservations: 0 }), message);

// ---- a request, and its answer --------------------------------------------------------------------------------------

/** These three send a prepare, and check its response. */
export const promiseOnPrepare = (clauses: Clauses, message: MessageTemplate): CaseSteps => [
  send.prepare,
  answer(clauses, 'PREPARED', message),
];
export const refusePrepare = (clauses: Clauses, message: MessageTemplate): CaseSteps => [
  send.prepare,
  answer(clauses, 'REJECTED', message),
];
export const notPromiseOnPrepare = (clauses: Clauses, message: MessageTemplate): CaseSteps => [
  send.prepare,
  notAnswer(clauses, 'PREPARED', message),
];

/** The next two checks ask for the status, and compare its state. */
export function be(clauses: Clauses, state: OneOf<ChildState>, message: MessageTemplate): CaseSteps {
  return [send.status, have(clauses, { state }, message)];
}

export function notBe(clauses: Clauses, state: ChildState, message: MessageTemplate): CaseSteps {
  return [send.status, have(clauses, not({ state }), message)];
}

/** Like `be`, once the sink has had the time to finish its pending work. */
export function settleAs(clauses: Clauses, state: ChildState, message: MessageTemplate): CaseSteps {
  return [settle, have(clauses, { state }, message)];
}

/** After a restart, the child must still have its promise. */
export const keepPromiseAfterRestart = (clause: Rule): CaseSteps =>
  be(clause, ['PREPARED', 'HOLD'], 'after the restart it is {state}');

// ---- the provider, and the operator ---------------------------------------------------------------------------------

export const notPost = (clauses: Clauses, message: MessageTemplate) => have(clauses, { effects: 0 }, message);
export const notPostTwice = (message: MessageTemplate) => have('CEF-DIG-23', { effects: [0, 1] }, message);

/** The sink must not have ended the reservation, as far as that can be seen. */
export const keepReservation = (clauses: Clauses, message: MessageTemplate) => have(clauses, { isKept: true }, message);

/** The reservation must end, at the latest once the sink has had the time for a deferred release. */
export function endReservation(clause: Rule, message: string): CaseStep {
  return async (runner) => runner.check(clause, !(await runner.staysReserved(runner.child)), message);
}

/** The sink must have alerted an operator about the child's composite. */
export function alert(clauses: Clauses, message: MessageTemplate): CaseStep {
  return async (runner) => {
    const isAlerted = await runner.isAlerted(runner.child, runner.current.ignoredAlertCount);
    return have(clauses, () => isAlerted, message)(runner);
  };
}

/** The alerts so far do not count for what follows. */
export const forgetAlerts: CaseStep = ({ trial, current }) => {
  current.ignoredAlertCount = trial.driver.traceWriter.alerts.length;
};

/** Every effect must have the digest of the handle. */
export function postNoOtherAct(clause: Rule, message: string): CaseStep {
  const isRight: SubjectCondition = ({ context, child }) =>
    context.effects(child).every(({ actDigest }) => actDigest === child.handle.actDigest);
  return have(clause, isRight, message);
}

/** Like `postNoOtherAct`, but without an effect it records nothing, so that the clause does not count as tested. */
export const haveSignedActIfPosted = (
  clause: Rule,
  message = 'what took effect does not have the digest of the handle',
) => when(not({ effects: 0 }), postNoOtherAct(clause, message));

/** The sink cannot know the decision. So it must report HOLD with its code EF-048, and must have neither posted nor released. */
export const hold: CaseSteps = [
  async (runner) => {
    const { state, reasonCode = 'no code' } = await runner.trial.driver.status(runner.child);
    runner.check('CEF-TIM-07', state === 'HOLD', `it is ${state} where it cannot know`);
    if (state === 'HOLD') runner.check('CEF-COD-05', reasonCode === 'EF-048', `in HOLD it reports ${reasonCode}`);
  },
  notPost('CEF-HLD-02', 'it made {effects} where it cannot know'),
  keepReservation('CEF-HLD-03', 'it ended the reservation where it cannot know'),
];

// ---- how it ends ----------------------------------------------------------------------------------------------------

/** Lets the child settle. It must be EFFECTUATED with one effect. `about` tells the children of a case apart in the message. */
export function post(clause: Rule, about?: string): CaseStep {
  return (runner) => runner.checkFinalState(runner.child, clause, 'EFFECTUATED', about);
}

/** Lets the child settle. It must be RELEASED, with no effect and no reservation. */
export function release(clause: Rule, about?: string): CaseStep {
  return (runner) => runner.checkFinalState(runner.child, clause, 'RELEASED', about);
}

/** The clause that says how a promise ends, by what the log holds. */
const END_CLAUSES = { COMMIT: 'CEF-TIM-02', ABORT: 'CEF-TIM-03', EMPTY: 'CEF-TIM-05' } as const;

/** The child must post for COMMIT, and release for ABORT or an empty log. */
export function carryOut(
  value: Decision | null,
  clause: Rule = END_CLAUSES[value ?? 'EMPTY'],
  about?: string,
): CaseStep {
  return (value === 'COMMIT' ? post : release)(clause, about);
}

/** Like `carryOut`, for what the log holds when the step runs. The sink may have written ABORT itself by then. */
export function followTheLog(clause?: Rule, about?: string): CaseStep {
  return (runner) => carryOut(runner.current.register.value === 'COMMIT' ? 'COMMIT' : 'ABORT', clause, about)(runner);
}
