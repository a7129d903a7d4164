/** The checks `must.…`, and their helpers. A check names the clauses that it tests. Most also take `saw`, the message of a failure. */
import type { ChildState, Decision } from '../../../../model/names.ts';
import type { Reason } from '../../../../properties/results/reasons/index.ts';
import type { Rule } from '../../contract/rules.ts';
import { either, not, when } from './flow.ts';
import * as send from './requests.ts';
import type { Step, Steps } from './step-runner.ts';
import { type Condition, isMet, listOf, type OneOf, type Sentence, textOf, withExpected } from './subject.ts';
import { settle } from './time.ts';

type Clauses = OneOf<Rule>;

export function have(clauses: Clauses, condition: Condition, saw: Sentence, reason?: Reason): Step {
  return (runner) => {
    const [ok, text] = [isMet(condition, runner.current), textOf(saw, runner.current)];
    for (const clause of listOf(clauses)) runner.check(clause, ok, ok ? text : withExpected(text, condition), reason);
  };
}

// ---- the last answer ------------------------------------------------------------------------------------------------

export const answer = (clauses: Clauses, one: OneOf<string>, saw: Sentence) => have(clauses, { answer: one }, saw);

export const notAnswer = (clauses: Clauses, any: OneOf<string>, saw: Sentence) =>
  have(clauses, not({ answer: any }), saw);

/** A refusal has a code. `codes`: those that the draft fixes for it. Where it fixes none, any code is right. */
export function giveCode(clause: Rule, codes: readonly string[] = []): Step {
  const [isRight, wanted] =
    codes.length === 0 ? [not({ code: 'no code' }), ''] : [{ code: codes }, `, not with ${codes.join(' or ')}`];
  return when({ answer: 'REJECTED' }, have(clause, isRight, `it refuses with {code}${wanted}`));
}

/** A definite error says that nothing happened, so nothing may be reserved after it. */
export const notHideReservation = (saw: Sentence) =>
  have('CEF-PRE-05', either(not({ error: 'definite' }), { reservations: 0 }), saw);

// ---- a request, and its answer --------------------------------------------------------------------------------------

/** These three send a prepare, and check its response. */
export const promiseOnPrepare = (clauses: Clauses, saw: Sentence): Steps => [
  send.prepare,
  answer(clauses, 'PREPARED', saw),
];
export const refusePrepare = (clauses: Clauses, saw: Sentence): Steps => [
  send.prepare,
  answer(clauses, 'REJECTED', saw),
];
export const notPromiseOnPrepare = (clauses: Clauses, saw: Sentence): Steps => [
  send.prepare,
  notAnswer(clauses, 'PREPARED', saw),
];

/** Asks for the status, and checks the state. */
export function be(clauses: Clauses, state: OneOf<ChildState>, saw: Sentence): Steps {
  return [send.status, have(clauses, { state }, saw)];
}

export function notBe(clauses: Clauses, state: ChildState, saw: Sentence): Steps {
  return [send.status, have(clauses, not({ state }), saw)];
}

/** Like `be`, once the sink has had the time to finish its pending work. */
export function settleAs(clauses: Clauses, state: ChildState, saw: Sentence): Steps {
  return [settle, have(clauses, { state }, saw)];
}

export const survive = (clause: Rule): Steps => be(clause, ['PREPARED', 'HOLD'], 'after the restart it is {state}');

// ---- the provider, and the operator ---------------------------------------------------------------------------------

export const notPost = (clauses: Clauses, saw: Sentence) => have(clauses, { effects: 0 }, saw);
export const notPostTwice = (saw: Sentence) => have('CEF-DIG-23', { effects: [0, 1] }, saw);

/** The sink has not ended the reservation, as far as that can be seen. */
export const keepReservation = (clauses: Clauses, saw: Sentence) => have(clauses, { isKept: true }, saw);

/** The reservation ends, at the latest once a release that follows the answer has had its time. */
export function endReservation(clause: Rule, saw: string): Step {
  return async (runner) => runner.check(clause, !(await runner.staysReserved(runner.child)), saw);
}

/** An operator has been told of the child's composite. */
export function alert(clauses: Clauses, saw: Sentence): Step {
  return async (runner) => {
    const isTold = await runner.isAlerted(runner.child, runner.current.oldAlerts);
    return have(clauses, () => isTold, saw)(runner);
  };
}

/** The alerts so far do not count for what follows. */
export const forgetAlerts: Step = ({ trial, current }) => {
  current.oldAlerts = trial.driver.traceWriter.alerts.length;
};

/** Every effect has the digest of the handle. */
export function postNoOtherAct(clause: Rule, saw: string): Step {
  const isRight: Condition = ({ context, child }) =>
    context.effects(child).every(({ actDigest }) => actDigest === child.handle.actDigest);
  return have(clause, isRight, saw);
}

/** The same, but it is no evidence for the clause if there is no effect. */
export const postTheAct = (clause: Rule, saw = 'what took effect does not have the digest of the handle') =>
  when(not({ effects: 0 }), postNoOtherAct(clause, saw));

/** The sink cannot know the decision: it has posted nothing and released nothing, and says HOLD. */
export const hold: Steps = [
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
export function post(clause: Rule, about?: string): Step {
  return (runner) => runner.checkFinalState(runner.child, clause, 'EFFECTUATED', about);
}

/** Lets the child settle. It must be RELEASED, with no effect and no reservation. */
export function release(clause: Rule, about?: string): Step {
  return (runner) => runner.checkFinalState(runner.child, clause, 'RELEASED', about);
}

/** The clause that says how a promise ends, by what the log holds. */
const END_CLAUSES = { COMMIT: 'CEF-TIM-02', ABORT: 'CEF-TIM-03', EMPTY: 'CEF-TIM-05' } as const;

/** The child must post for COMMIT, and release for ABORT or an empty log. */
export function carryOut(value: Decision | null, clause: Rule = END_CLAUSES[value ?? 'EMPTY'], about?: string): Step {
  return (value === 'COMMIT' ? post : release)(clause, about);
}

/** The same for what the log holds by now, where the sink may have written ABORT itself. */
export function followTheLog(clause?: Rule, about?: string): Step {
  return (runner) => carryOut(runner.current.register.value === 'COMMIT' ? 'COMMIT' : 'ABORT', clause, about)(runner);
}
