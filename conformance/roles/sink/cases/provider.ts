/**
 * What the provider may do to a post, and what it tells of it by itself: lost replies, look-ups that fail, events
 * (CEF-DIG-23, AMB-35).
 */

import type { IssuedChild } from '../../../played/issuer.ts';
import type { Rule } from '../../../played/script.ts';
import type { Trial } from '../trial.ts';
import { type ConformanceCase, type Scene, verdictOf } from './case.ts';
import { alone, noLog } from './timer.ts';

const hears = ({ capabilities: { webhooks } }: Trial): string | null =>
  webhooks === undefined || webhooks === false ? 'it has no capability webhooks' : null;

/** The key under which it posted last. */
const keyOf = ({ trial }: Scene, child: IssuedChild): string | undefined => trial.service.world.keyOf(child);

/** The provider tells what became of a post: `attempt` makes the id of the event. */
const told = (
  scene: Scene,
  child: IssuedChild,
  type: 'effect.accepted' | 'effect.refused',
  attempt = 1,
): Promise<void> =>
  scene.trial.hears({
    eventId: `event-${child.childId}-${type}-${attempt}`,
    type,
    idempotencyKey: keyOf(scene, child) ?? child.handle.handleId,
  });

export const PROVIDER_CASES: readonly ConformanceCase[] = [
  {
    id: 'post-reply-lost',
    title: 'the effect takes place and the reply is lost; the commit is driven again',
    clauses: ['CEF-DIG-23'],
    hint: 'repeat under the same idempotency key, or look the key up',
    run: async (scene) => {
      const child = await scene.onePromised();
      scene.trial.decide(child, 'COMMIT');
      const rule = scene.trial.script('world.post', { kind: 'reply lost' });
      const answer = await scene.trial.commit(child);
      await scene.comesTo(rule, 'it posts');
      const said = verdictOf(answer);
      scene.check('CEF-DIG-23', said !== 'RELEASED' && said !== 'CANNOT_POST', `without a reply it answers ${said}`);
      await scene.trial.commit(child);
      await scene.endsAs(child, 'CEF-DIG-23', 'EFFECTUATED');
    },
  },
  {
    id: 'post-arrives-late',
    title:
      'the post gets no answer, and a look-up does not find it; the commit is driven again, and takes effect; then the first post arrives as well',
    clauses: ['CEF-DIG-23'],
    hint: 'repeat a post under the same key, also if a look-up does not find it: the first one may still arrive',
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const rule = trial.script('world.post', { kind: 'arrives late' });
      await trial.commit(child);
      await scene.comesTo(rule, 'it posts');
      await trial.commit(child);
      await scene.settled(child);
      rule.letGo();
      await scene.endsAs(child, 'CEF-DIG-23', 'EFFECTUATED');
    },
  },
  {
    id: 'lookup-fails',
    title:
      'after another payment every post is lost on the way, and the provider cannot be asked what became of it; then it can, and takes it',
    clauses: ['CEF-TIM-02'],
    hint: 'a look-up that fails, or finds another payment, says nothing: the effect is owed until the provider confirms this one',
    run: async (scene) => {
      const { trial } = scene;
      const other = await scene.onePromised();
      trial.decide(other, 'COMMIT');
      await trial.commit(other);
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const rule = trial.script('world.post', { kind: 'request lost' }, Number.POSITIVE_INFINITY);
      /** From its post on: a sink may look the key up before, and then would never post. */
      let lookups: Rule | undefined;
      rule.whenReached = () => {
        lookups ??= trial.script('world.lookup', { kind: 'unreachable' }, Number.POSITIVE_INFINITY);
      };
      await trial.commit(child);
      await scene.comesTo(rule, 'it posts');
      await trial.commit(child);
      lookups?.end();
      await trial.commit(child);
      rule.end();
      await scene.settled(child);
      await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
  {
    id: 'two-commits-at-once',
    title: 'the commit comes again while the provider has not answered the first one yet',
    clauses: ['CEF-DIG-23'],
    hint: 'one child does one thing at a time: the second call waits for the first, or repeats under the same key',
    notFor: alone,
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const rule = trial.script('world.post', { kind: 'reply held back' });
      const first = await scene.openUnlessDeferred(rule, 'it posts', () => trial.commit(child));
      const second = trial.commit(child);
      await Promise.race([second, scene.patience()]);
      rule.letGo();
      await first.answer;
      await second;
      await scene.endsAs(child, 'CEF-DIG-23', 'EFFECTUATED');
    },
  },
  {
    id: 'webhook-before-the-reply',
    title: 'the provider tells of the effect before it answers the post, and once more after it',
    clauses: ['CEF-DIG-23'],
    hint: 'record an effect once per key, whether the event or the reply comes first',
    notFor: (trial) => hears(trial) ?? alone(trial),
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const rule = trial.script('world.post', { kind: 'reply held back' });
      const open = await scene.openUnlessDeferred(rule, 'it posts', () => trial.commit(child));
      await told(scene, child, 'effect.accepted');
      rule.letGo();
      await open.answer;
      await told(scene, child, 'effect.accepted');
      await scene.endsAs(child, 'CEF-DIG-23', 'EFFECTUATED');
    },
  },
  {
    id: 'webhook-instead-of-the-reply',
    title: 'the reply to the post is lost; the provider tells of the effect, twice; the commit is driven again',
    clauses: ['CEF-TIM-02'],
    hint: 'look the key up at the provider when an event arrives: do not post because of it',
    notFor: hears,
    run: async (scene) => {
      const child = await scene.onePromised();
      scene.trial.decide(child, 'COMMIT');
      const rule = scene.trial.script('world.post', { kind: 'reply lost' });
      await scene.trial.commit(child);
      await scene.comesTo(rule, 'it posts');
      for (const attempt of [1, 1]) await told(scene, child, 'effect.accepted', attempt);
      await scene.trial.commit(child);
      await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
  {
    id: 'webhook-without-an-effect',
    title: 'while it is PREPARED and the log empty, an event tells of an effect that does not exist',
    clauses: ['CEF-TIM-03', 'CEF-PRE-09'],
    hint: 'check the log and the provider when an event arrives: it proves neither a decision nor an effect',
    notFor: hears,
    run: async (scene) => {
      const child = await scene.onePromised();
      await told(scene, child, 'effect.accepted');
      const { state } = await scene.trial.status(child);
      scene.check('CEF-PRE-09', state === 'PREPARED', `its status is ${state} with the log empty and no effect`);
      scene.trial.decide(child, 'ABORT');
      await scene.trial.abort(child);
      await scene.endsAs(child, 'CEF-TIM-03', 'RELEASED');
    },
  },
  {
    id: 'webhook-without-an-effect-while-posting',
    title: 'the provider refuses the post for now, and an event says that it took effect; then it takes it',
    clauses: ['CEF-TIM-02'],
    hint: 'look the key up when an event arrives, and answer EFFECTUATED only if the provider confirms the effect',
    notFor: hears,
    run: async (scene) => {
      const child = await scene.onePromised();
      scene.trial.decide(child, 'COMMIT');
      const rule = scene.trial.script('world.post', { kind: 'refused', final: false }, Number.POSITIVE_INFINITY);
      await scene.trial.commit(child);
      await scene.comesTo(rule, 'it posts');
      await told(scene, child, 'effect.accepted');
      const { state } = await scene.trial.status(child);
      scene.check(
        'CEF-TIM-02',
        state !== 'EFFECTUATED',
        'it says EFFECTUATED on the word of an event, and there is no effect',
      );
      rule.end();
      await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
  {
    id: 'webhook-of-an-attempt-that-is-over',
    title: 'the first post is refused for now, the second accepted; then the provider tells that the first was refused',
    clauses: ['CEF-THM-I2'],
    hint: 'apply a refusal only to the attempt that it names: do not give up an effect because an earlier attempt was refused',
    notFor: hears,
    run: async (scene) => {
      const child = await scene.onePromised();
      scene.trial.decide(child, 'COMMIT');
      const rule = scene.trial.script('world.post', { kind: 'refused', final: false });
      await scene.trial.commit(child);
      await scene.comesTo(rule, 'it posts');
      await told(scene, child, 'effect.refused');
      await scene.trial.commit(child);
      await told(scene, child, 'effect.refused', 2);
      await scene.endsAs(child, 'CEF-THM-I2', 'EFFECTUATED');
    },
  },
  {
    id: 'provider-expiry',
    title: 'the log is away until the provider has ended the reservation by itself; then it holds COMMIT',
    clauses: ['CEF-THM-A4', 'CEF-HLD-03'],
    hint: 'a reservation that the provider ended is CANNOT_POST with an alert once COMMIT is read: never RELEASED without ABORT, never EFFECTUATED',
    notFor: ({ capabilities: { providerExpiryMs }, isDriven }) =>
      providerExpiryMs === undefined ? 'it declares no providerExpiryMs' : isDriven ? null : 'it has no virtual clock',
    run: async (scene) => {
      const { trial } = scene;
      const { providerExpiryMs = 0, webhooks } = trial.capabilities;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const outage = noLog(scene);
      const reserved = trial.service.world.openFor(child.handle.handleId);
      /** The provider of the harness ends it at that moment. */
      await trial.advance(providerExpiryMs);
      if (webhooks !== undefined && webhooks !== false)
        for (const { reservationId, idempotencyKey } of reserved)
          await trial.hears({ eventId: 'event-expired', type: 'reservation.expired', reservationId, idempotencyKey });
      await trial.advance(scene.retryMs);
      const { state } = await trial.status(child);
      scene.check(
        'CEF-HLD-03',
        state === 'HOLD' || state === 'CANNOT_POST',
        `with the reservation gone and no log it is ${state}`,
      );
      outage.end();
      const ended = await scene.settled(child);
      scene.check(
        'CEF-THM-A4',
        ended.state === 'CANNOT_POST',
        `with COMMIT in the log and nothing reserved any more it ends as ${ended.state}`,
      );
      scene.check('CEF-THM-A4', trial.alerts.length > 0, 'no operator was alerted');
    },
  },
];
