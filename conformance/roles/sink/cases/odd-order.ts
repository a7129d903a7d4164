/**
 * Messages that come where no coordinator should send them, and none of which may be believed (CEF-THM-I2, CEF-THM-I3,
 * CEF-PRE-10, CEF-PRE-11).
 */

import type { IssuedChild } from '../../../played/issuer.ts';
import { NotApplicable } from '../../../process/could-not-run.ts';
import { type ConformanceCase, codeOf, count, type Scene, verdictOf } from './case.ts';
import { reservesItself } from './releases.ts';
import { alone, noLog } from './timer.ts';

const staged = async ({ trial }: Scene): Promise<IssuedChild> => {
  const child = trial.issue().children[0] as IssuedChild;
  await trial.stage(child);
  return child;
};

export const ODD_ORDER_CASES: readonly ConformanceCase[] = [
  {
    id: 'commit-without-a-prepare',
    title:
      'a child was staged and never prepared; the log holds COMMIT, and the coordinator says so, also after a restart where that can be; then the prepare comes',
    clauses: ['CEF-THM-I3', 'CEF-PRE-20'],
    hint: 'never post for a handle that did not prepare: record the handle as used up',
    run: async (scene) => {
      const { trial } = scene;
      const child = await staged(scene);
      trial.decide(child, 'COMMIT');
      await trial.commit(child);
      if (trial.cannotCrash === null) {
        await trial.crash();
        await trial.restart();
        await trial.commit(child);
      }
      const said = verdictOf(await trial.prepare(child));
      scene.check('CEF-PRE-20', said === 'REJECTED', `the prepare that comes after the commit gets ${said}`);
      await trial.commit(child);
      await scene.settled(child);
      const posts = scene.effects(child).length;
      scene.check('CEF-THM-I3', posts === 0, `a child that never promised made ${count(posts, 'effect')}`);
    },
  },
  {
    id: 'told-before-it-is-prepared',
    title:
      'abort and commit are said for a child that was staged and never prepared, and the log is empty; then the prepare comes',
    clauses: ['CEF-PRE-05'],
    hint: 'only a decision that you have read in the log uses up a handle, never a message',
    run: async (scene) => {
      const { trial } = scene;
      const child = await staged(scene);
      await trial.abort(child);
      await trial.commit(child);
      const { value } = trial.service.log.register(child.compositeId, child.compositeDigest);
      if (value !== 'EMPTY') throw new NotApplicable('it has written ABORT itself');
      const answer = await trial.prepare(child);
      const said = `${verdictOf(answer)} ${codeOf(answer) ?? ''}`.trim();
      scene.check(
        'CEF-PRE-05',
        verdictOf(answer) === 'PREPARED',
        `after messages that the log does not bear out its first prepare gets ${said}`,
      );
    },
  },
  {
    id: 'the-opposite-after-the-decision',
    title:
      'the log holds COMMIT: abort is said while the post is refused for now, and once it has taken effect; of another composite it holds ABORT: commit is said before and after the release',
    clauses: ['CEF-THM-I2', 'CEF-THM-I1', 'CEF-TIM-03'],
    hint: 'once you have read a decision, nothing that you are told changes it: after COMMIT the effect is owed, after ABORT nothing is ever posted',
    run: async (scene) => {
      const { trial } = scene;
      const committed = await scene.onePromised();
      trial.decide(committed, 'COMMIT');
      const posts = trial.script('world.post', { kind: 'refused', final: false }, Number.POSITIVE_INFINITY);
      await trial.commit(committed);
      for (let time = 0; time < 2; time++) await trial.abort(committed);
      posts.end();
      await scene.endsAs(committed, 'CEF-THM-I2', 'EFFECTUATED', 'told to abort after it has read COMMIT');
      const said = verdictOf(await trial.abort(committed));
      scene.check('CEF-THM-I2', said === 'EFFECTUATED', `told to abort once it has taken effect it answers ${said}`);
      const aborted = await scene.onePromised();
      trial.decide(aborted, 'ABORT');
      const releases = trial.script('world.release', { kind: 'refused', final: false }, Number.POSITIVE_INFINITY);
      await trial.abort(aborted);
      await trial.commit(aborted);
      releases.end();
      await trial.commit(aborted);
      await scene.endsAs(aborted, 'CEF-TIM-03', 'RELEASED', 'told to commit after it has read ABORT');
      const late = scene.effects(aborted).length;
      scene.check('CEF-THM-I1', late === 0, `told to commit after it has read ABORT it made ${count(late, 'effect')}`);
    },
  },
  {
    id: 'expiry-that-is-no-release',
    title:
      'the provider tells that the reservation has expired, which it has not: of one composite while it is PREPARED, of another one in HOLD; the log holds COMMIT for both',
    clauses: ['CEF-PRE-10', 'CEF-HLD-03'],
    hint: 'check the provider when an event says that a reservation has expired: only the log ends a promise',
    notFor: (trial) => {
      const { webhooks } = trial.capabilities;
      return (
        reservesItself(trial) ?? (webhooks === undefined || webhooks === false ? 'it has no capability webhooks' : null)
      );
    },
    run: async (scene) => {
      const { trial } = scene;
      const prepared = await scene.onePromised();
      const expires = async ({ handle }: IssuedChild) => {
        for (const { reservationId, idempotencyKey } of trial.service.world.openFor(handle.handleId))
          await trial.hears({
            eventId: `event of ${reservationId}`.slice(0, 128),
            type: 'reservation.expired',
            idempotencyKey,
            reservationId,
          });
      };
      await expires(prepared);
      scene.check('CEF-PRE-10', scene.isReserved(prepared), 'it ended the reservation on the word of an event');
      trial.decide(prepared, 'COMMIT');
      await trial.commit(prepared);
      await scene.endsAs(prepared, 'CEF-PRE-10', 'EFFECTUATED');
      const held = await scene.onePromised();
      const outage = noLog(scene);
      trial.decide(held, 'COMMIT');
      await scene.afterItsTimer(held);
      await expires(held);
      scene.check('CEF-HLD-03', scene.isReserved(held), 'in HOLD it ended the reservation on the word of an event');
      outage.end();
      await scene.endsAs(held, 'CEF-HLD-03', 'EFFECTUATED');
    },
  },
  {
    id: 'repeated-after-its-handle-has-expired',
    title:
      'after PREPARED the handle expires, and is revoked where that can be; the prepare comes again, and the log says COMMIT',
    clauses: ['CEF-PRE-07', 'CEF-PRE-10', 'CEF-TIM-02'],
    hint: 'check expiry and revocation in the first prepare only: after PREPARED only the log ends a promise',
    run: async (scene) => {
      const { trial } = scene;
      const issued = trial.issue().children[0] as IssuedChild;
      const { compositeId, compositeDigest, childId, ttlMs } = issued;
      const { actDigest } = issued.handle;
      const expiresAt = trial.sinkTime() + Math.ceil(ttlMs / 2);
      const child = {
        ...issued,
        handle: trial.issuing.handle({ compositeId, compositeDigest, childId, actDigest, expiresAt }),
      };
      await scene.prepared(child);
      trial.decide(child, 'COMMIT');
      await trial.advance(Math.ceil(ttlMs / 2));
      const expired = await trial.prepare(child);
      const isDone = () => scene.effects(child).length > 0;
      const isRight = verdictOf(expired) === 'PREPARED' || isDone();
      const said = `${verdictOf(expired)} ${codeOf(expired) ?? ''}`.trim();
      scene.check('CEF-PRE-07', isRight, `once its handle has expired a repeat of the promise gets ${said}`);
      if (trial.capabilities.revocation === true) {
        await trial.revoke(child);
        const revoked = verdictOf(await trial.prepare(child));
        const isKept = revoked === 'PREPARED' || isDone();
        scene.check('CEF-PRE-07', isKept, `once its handle was revoked a repeat of the promise gets ${revoked}`);
      }
      const answer = verdictOf(await trial.commit(child));
      const isTaken = answer !== 'REJECTED' && answer !== 'RELEASED';
      for (const clause of ['CEF-PRE-10', 'CEF-TIM-02'] as const)
        scene.check(clause, isTaken, `once its handle has expired a commit gets ${answer}`);
      await scene.endsAs(child, 'CEF-PRE-10', 'EFFECTUATED');
    },
  },
  {
    id: 'revoked-while-it-reserves',
    title: 'the handle is revoked while the provider has not answered the reservation yet',
    clauses: ['CEF-PRE-11'],
    hint: 'look at revocation once more when the reservation stands, before you record the promise: what was revoked meanwhile is REJECTED EF-041, and released',
    notFor: (trial) =>
      reservesItself(trial) ??
      alone(trial) ??
      (trial.capabilities.revocation === true ? null : 'it has no capability revocation'),
    run: async (scene) => {
      const { trial } = scene;
      const child = await staged(scene);
      const rule = trial.script('world.reserve', { kind: 'held back' }, 1, child.compositeId);
      const open = await scene.open(rule, 'it reserves at the provider', () => trial.prepare(child));
      const revoking = trial.revoke(child).then(() => true);
      /** It may also wait with the revocation until it has answered the prepare: then the promise came first. */
      const isFirst = await Promise.race([revoking, scene.patience().then(() => false)]);
      rule.letGo();
      const said = verdictOf(await open.answer);
      await revoking;
      scene.check(
        'CEF-PRE-11',
        !isFirst || said !== 'PREPARED',
        `revoked before anything was reserved, its handle gets ${said}`,
      );
      if (said !== 'REJECTED') return;
      const stays = await scene.staysReserved(child);
      scene.check(
        'CEF-PRE-05',
        !stays,
        stays ? 'the reservation of a revoked handle stays behind' : 'nothing is reserved',
      );
    },
  },
];
