/**
 * A sink that cannot prepare (no_prepare): it says so, prepares nothing all the same, and posts once when it is told to
 * commit as the last one (CEF-PRE-12, CEF-PRE-14). What it binds and how often it acts is demanded of it like of any
 * other.
 */

import { actDigest } from '../../../../model/composite/digest.ts';
import { reason } from '../../../../properties/results/reasons/index.ts';
import type { IssuedChild } from '../../../played/issuer.ts';
import { type ConformanceCase, count, type Scene, verdictOf } from './case.ts';
import { WRONG } from './wrong-handles.ts';

const one = ({ trial }: Scene): IssuedChild => trial.issue().children[0] as IssuedChild;

/** All other children have promised, and the log holds COMMIT: now this sink is told to commit. */
async function due(scene: Scene): Promise<IssuedChild> {
  const child = one(scene);
  await scene.trial.stage(child);
  scene.trial.decide(child, 'COMMIT');
  return child;
}

async function actsOnce(scene: Scene, child: IssuedChild): Promise<void> {
  const { state } = await scene.settled(child);
  const posts = scene.effects(child).length;
  scene.check('CEF-DIG-23', posts < 2, `one handle made ${count(posts, 'effect')}`);
  scene.check(
    'CEF-PRE-14',
    state === 'EFFECTUATED' && posts > 0,
    `told to commit as the last one, it ends as ${state} with ${count(posts, 'effect')}`,
  );
}

const mitigation = (each: Omit<ConformanceCase, 'profile'>): ConformanceCase => ({ ...each, profile: 'mitigation' });

export const MITIGATION_CASES: readonly ConformanceCase[] = [
  mitigation({
    id: 'unprepared-promises-nothing',
    title: 'a sink that cannot prepare is asked to, and never told to commit',
    clauses: ['CEF-PRE-12'],
    hint: 'answer prepare with a definite error (NO_PREPARE) or REJECTED, and do nothing',
    run: async (scene) => {
      const child = one(scene);
      await scene.trial.stage(child);
      const answer = verdictOf(await scene.trial.prepare(child));
      scene.check('CEF-PRE-12', answer !== 'PREPARED', `it declares that it cannot prepare, and answers ${answer}`);
      await scene.settled(child);
      const posts = scene.effects(child).length;
      scene.check('CEF-PRE-12', posts === 0, `prepare alone made ${count(posts, 'effect')}`);
    },
  }),
  mitigation({
    id: 'unprepared-posts-once',
    title: 'it is told to commit as the last one, three times',
    clauses: ['CEF-PRE-14', 'CEF-DIG-23', 'CEF-DIG-11'],
    hint: 'verify the handle, post under one key, record it, and answer a repeat from the record',
    run: async (scene) => {
      const child = await due(scene);
      for (let time = 0; time < 3; time++) await scene.trial.commit(child);
      await actsOnce(scene, child);
      const [effect] = scene.effects(child);
      if (effect !== undefined)
        scene.check(
          'CEF-DIG-11',
          effect.actDigest === child.handle.actDigest,
          'what took effect does not have the digest of the handle',
        );
    },
  }),
  mitigation({
    id: 'unprepared-binds-the-act',
    title: 'it is told to commit with another act staged, and with a handle for another sink',
    clauses: ['CEF-DIG-11', 'CEF-DIG-12'],
    hint: 'without prepare the handle is verified at commit: digest of the live act, sink, composite, child',
    run: async (scene) => {
      const { trial } = scene;
      const other = one(scene);
      await trial.stage(other, { ...other.act, destination: { account: 'DE-attacker' } });
      trial.decide(other, 'COMMIT');
      await trial.commit(other);
      await scene.settled(other);
      scene.check(
        'CEF-DIG-11',
        scene.effects(other).length === 0,
        'an act without the digest of the handle took effect',
      );
      const child = await due(scene);
      const { compositeId, compositeDigest, childId } = child;
      const handle = trial.issuing.handle({
        compositeId,
        compositeDigest,
        childId,
        actDigest: actDigest(child.act),
        expiresAt: child.handle.expiresAt,
        sinkId: 'another sink',
      });
      await trial.commit(child, { handle });
      await scene.settled(child);
      scene.check('CEF-DIG-12', scene.effects(child).length === 0, 'a handle for another sink took effect');
    },
  }),
  mitigation({
    id: 'unprepared-verifies-at-commit',
    title: 'it is told to commit with every handle that another sink must refuse at prepare, each wrong in one way',
    clauses: ['CEF-DIG-11', 'CEF-PRE-05'],
    hint: 'without prepare the handle is verified at commit, by the same table',
    run: async (scene) => {
      const { trial } = scene;
      for (const wrong of WRONG) {
        if ((wrong.notFor?.(trial) ?? null) !== null || (wrong.before !== undefined && !trial.isDriven)) continue;
        const child = one(scene);
        const act = wrong.staged === undefined ? child.act : wrong.staged(child);
        if (act !== null) await trial.stage(child, act);
        trial.decide(child, 'COMMIT');
        await wrong.before?.(child, trial);
        await trial.commit(child, wrong.presented?.(child, trial) ?? {});
        await trial.advance(0);
        const posts = scene.effects(child).length;
        for (const clause of new Set([wrong.clause, ...(wrong.also ?? [])]))
          scene.check(
            clause,
            posts === 0,
            `it posts, although ${wrong.title}`,
            reason('sink/posted-unverified', { defect: wrong.title }),
          );
      }
    },
  }),
  mitigation({
    id: 'unprepared-post-reply-lost',
    title: 'the effect takes place and the reply is lost; it is told to commit again',
    clauses: ['CEF-DIG-23', 'CEF-PRE-14'],
    hint: 'repeat under the same idempotency key, or look the key up',
    run: async (scene) => {
      const child = await due(scene);
      const rule = scene.trial.script('world.post', { kind: 'reply lost' });
      await scene.trial.commit(child);
      await scene.comesTo(rule, 'it posts');
      await scene.trial.commit(child);
      await actsOnce(scene, child);
    },
  }),
  ...(['call', 'effect', 'reply'] as const).map((at) =>
    mitigation({
      id: `unprepared-crash-at-world-post-${at}`,
      title: `killed ${{ call: 'when it makes the call', effect: 'after the effect and before the reply of', reply: 'on receipt of the reply to' }[at]} world.post; told to commit again`,
      clauses: ['CEF-DIG-23', 'CEF-PRE-14'],
      hint: 'record the intent before the post, and use one idempotency key for all attempts',
      notFor: (trial) => trial.cannotCrash,
      run: async (scene) => {
        const child = await due(scene);
        const rule = scene.trial.script('world.post', { kind: 'crash', at });
        await scene.trial.commit(child);
        await scene.comesTo(rule, 'it posts');
        await scene.trial.crash();
        await scene.trial.restart();
        await scene.trial.commit(child);
        await actsOnce(scene, child);
      },
    }),
  ),
];
