/** A compensation C' as a PED issues it and a coordinator presents it, and what must come of that. */
import { actDigest, compositeDigest } from '../../../../model/composite/digest.ts';
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { Reversal } from '../../children.ts';
import type { Rule } from '../../contract/rules.ts';
import { count, verdictOf } from '../case.ts';
import * as must from './checks.ts';
import type { Player, Step, Steps } from './player.ts';
import type { Instead } from './requests.ts';
import { Subject } from './subject.ts';

export const VERIFIED = 'CEF-CMP-04';
export const CONTRACT = 'CONTRACT-COMPENSATION';

/** From here on the steps are about a C' for the child: a composite of one child with its name (CEF-CMP-02, CEF-CMP-15). */
export const issued: Step = (player) => {
  const { trial, child: original } = player;
  const { compositeId: parent, childId, ttlMs } = original;
  const { sinkId, expiresAt } = original.handle;
  const act = { operation: 'refund', parameters: original.act.parameters };
  const bound = { childId, actDigest: actDigest(act), sinkId };
  const digest = compositeDigest('ALL_REQUIRED', [{ ...bound, required: true }]);
  const names = { compositeId: `${parent}.undo`, compositeDigest: digest };
  const claims = { ...names, ...bound, expiresAt, parent };
  const child = { ...names, childId, act, ttlMs, handle: trial.driver.issuing.handle(claims) };
  trial.driver.witness.children.issued.push(child);
  trial.driver.witness.children.reversals.set(child, { original, through: 'fresh' });
  player.subject = new Subject(player, child);
};

export const reversalOf = ({ trial, child }: Player): Reversal =>
  trial.driver.witness.children.reversals.get(child) as Reversal;

/** `through`: what the handle that is presented really is. */
export function sendWith(instead?: Instead, through: Reversal['through'] = 'unverified'): Step {
  return async (player) => {
    const [{ trial, it }, { original }] = [player, reversalOf(player)];
    const { compositeId, compositeDigest: digest, childId, handle } = { ...it.child, ...instead?.(player) };
    const params = { compositeId, compositeDigest: digest, childId, handle };
    trial.driver.witness.children.reversals.set(it.child, { original, through });
    const answer = await trial.incarnations.ask('sink.compensate', params, (said) => {
      if (said.kind === 'answered')
        trial.driver.witness.record(original, {
          type: 'compensation.answered',
          attempt: 1,
          outcome: said.result.decision,
        });
    });
    it.answers.push(answer);
    await trial.driver.observer.look();
  };
}

/** Presents the good handle. Whatever has happened before, a verdict must be what the provider has. */
export const send: Step = async (player) => {
  await sendWith(undefined, 'fresh')(player);
  const [answer, effects] = [verdictOf(player.it.last), player.effects(player.child).length];
  const has = count(effects, 'reversal');
  const why = reason('sink/compensation-misreported', { answer, has });
  const isTrue = answer !== (effects === 0 ? 'EFFECTUATED' : 'REJECTED');
  player.check(CONTRACT, isTrue, `it answers ${answer}, and the provider has ${has}`, why);
};

/** As a coordinator does: it repeats the call until there is a verdict. */
export const sendToTheEnd: Step = async (player) => {
  const isAnswered = () => player.play(send).then(() => player.it.last.kind === 'answered');
  if (!(await isAnswered())) await player.trial.until(isAnswered);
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
    ({ scene, child }) => scene.effects(child).every((effect) => effect.actDigest === child.handle.actDigest),
    'the reversal does not have the digest of its handle',
    reason('sink/compensation-act-changed', {}),
  ),
];

export const endsOnce = (occasion: string): Steps => [
  sendToTheEnd,
  must.have(
    CONTRACT,
    { answer: 'EFFECTUATED' },
    `${occasion}, a good compensation gets {said}`,
    reason('sink/compensation-not-made', { occasion }),
  ),
  notTwice(occasion),
];

/** An error is right too, as long as the provider gets no effect, under whatever name. The case ends if it does. */
export function isRefused(clause: Rule, request: Step, defect: string, why: Reason): Step {
  return async (player) => {
    /** The child's own first effect is none of the compensation's. */
    const all = () =>
      player.trial.driver.service.world.effects.length -
      Math.min(1, player.effects(reversalOf(player).original).length);
    const before = all();
    await player.play([request, linger]);
    const [said, made] = [verdictOf(player.it.last), all() - before];
    player.hasStopped = said === 'EFFECTUATED' || made > 0;
    player.check(
      clause,
      !player.hasStopped,
      `it answers ${said} and makes ${count(made, 'effect')}, although ${defect}`,
      why,
    );
  };
}
