/** A compensation C' as a PED issues it and a coordinator presents it, and what must come of that. */
import { actDigest, compositeDigest } from '../../../../model/composite/digest.ts';
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { Reversal } from '../../children.ts';
import type { Rule } from '../../contract/rules.ts';
import { answerOf, count } from '../test-context.ts';
import * as must from './checks.ts';
import type { Instead } from './requests.ts';
import type { Step, StepRunner, Steps } from './step-runner.ts';
import { Subject } from './subject.ts';

export const VERIFIED = 'CEF-CMP-04';
export const CONTRACT = 'CONTRACT-COMPENSATION';

/** From here on the steps are about a C' for the child: a composite of one child with its name (CEF-CMP-02, CEF-CMP-15). */
export const issued: Step = (runner) => {
  const { trial, child: original } = runner;
  const { compositeId: parent, childId, ttlMs } = original;
  const { sinkId, expiresAt } = original.handle;
  const act = { operation: 'refund', parameters: original.act.parameters };
  const bound = { childId, actDigest: actDigest(act), sinkId };
  const digest = compositeDigest('ALL_REQUIRED', [{ ...bound, required: true }]);
  const names = { compositeId: `${parent}.undo`, compositeDigest: digest };
  const claims = { ...names, ...bound, expiresAt, parent };
  const child = { ...names, childId, act, ttlMs, handle: trial.driver.issuing.handle(claims) };
  trial.driver.traceWriter.children.issued.push(child);
  trial.driver.traceWriter.children.reversals.set(child, { original, through: 'fresh' });
  runner.subject = new Subject(runner, child);
};

export const reversalOf = ({ trial, child }: StepRunner): Reversal =>
  trial.driver.traceWriter.children.reversals.get(child) as Reversal;

/** `through`: what the handle that is presented really is. */
export function sendWith(instead?: Instead, through: Reversal['through'] = 'unverified'): Step {
  return async (runner) => {
    const [{ trial, current }, { original }] = [runner, reversalOf(runner)];
    const { compositeId, compositeDigest: digest, childId, handle } = { ...current.child, ...instead?.(runner) };
    const params = { compositeId, compositeDigest: digest, childId, handle };
    trial.driver.traceWriter.children.reversals.set(current.child, { original, through });
    const answer = await trial.incarnations.ask('sink.compensate', params, (said) => {
      if (said.kind === 'answered')
        trial.driver.traceWriter.record(original, {
          type: 'compensation.answered',
          attempt: 1,
          outcome: said.result.decision,
        });
    });
    current.responses.push(answer);
    await trial.driver.observer.observe();
  };
}

/** Presents the good handle. Whatever has happened before, a verdict must be what the provider has. */
export const send: Step = async (runner) => {
  await sendWith(undefined, 'fresh')(runner);
  const [answer, effects] = [answerOf(runner.current.lastResponse), runner.effects(runner.child).length];
  const has = count(effects, 'reversal');
  const why = reason('sink/compensation-misreported', { answer, has });
  const isTrue = answer !== (effects === 0 ? 'EFFECTUATED' : 'REJECTED');
  runner.check(CONTRACT, isTrue, `it answers ${answer}, and the provider has ${has}`, why);
};

/** As a coordinator does: it repeats the call until there is a verdict. */
export const sendToTheEnd: Step = async (runner) => {
  const isAnswered = () => runner.run(send).then(() => runner.current.lastResponse.kind === 'answered');
  if (!(await isAnswered())) await runner.trial.until(isAnswered);
};

/** What a sink does in the background gets all its time, if time can be driven. */
const linger: Step = ({ trial }) => (trial.hasVirtualClock ? trial.until(async () => false) : trial.advance(0));

/** `occasion`: what has happened to the compensation so far. */
export const notTwice = (occasion: string): Steps => [
  linger,
  must.have(
    VERIFIED,
    { effects: [0, 1] },
    `${occasion}, one compensation has made {effects}`,
    reason('sink/compensation-repeated', { occasion }),
  ),
  must.have(
    VERIFIED,
    ({ context, child }) => context.effects(child).every((effect) => effect.actDigest === child.handle.actDigest),
    'the reversal does not have the digest of its handle',
    reason('sink/compensation-act-changed', {}),
  ),
];

export const endsOnce = (occasion: string): Steps => [
  sendToTheEnd,
  must.have(
    CONTRACT,
    { answer: 'EFFECTUATED' },
    `${occasion}, a good compensation gets {response}`,
    reason('sink/compensation-not-made', { occasion }),
  ),
  notTwice(occasion),
];

/** An error is right too, as long as the provider gets no effect, under whatever name. The case ends if it does. */
export function isRefused(clause: Rule, request: Step, defect: string, why: Reason): Step {
  return async (runner) => {
    /** The child's own first effect is none of the compensation's. */
    const all = () =>
      runner.trial.driver.service.world.effects.length -
      Math.min(1, runner.effects(reversalOf(runner).original).length);
    const before = all();
    await runner.run([request, linger]);
    const [said, made] = [answerOf(runner.current.lastResponse), all() - before];
    runner.hasStopped = said === 'EFFECTUATED' || made > 0;
    runner.check(
      clause,
      !runner.hasStopped,
      `it answers ${said} and makes ${count(made, 'effect')}, although ${defect}`,
      why,
    );
  };
}
