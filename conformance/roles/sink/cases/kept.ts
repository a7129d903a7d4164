/**
 * What was answered before a SIGKILL holds after it. A sink that leaves out one write of its journal is killed right
 * after the answer that the write stands behind, so that no random moment has to hit it (CEF-PRE-08, CEF-PRE-20,
 * CEF-DIG-23, AMB-17).
 */

import type { IssuedChild } from '../../../played/issuer.ts';
import { NotReached } from '../../../process/could-not-run.ts';
import type { Trial } from '../trial.ts';
import { type ConformanceCase, type Scene, verdictOf } from './case.ts';
import { survives } from './crashes.ts';
import { TWO_HOURS_MS } from './releases.ts';
import { alone } from './timer.ts';

const notFor: NonNullable<ConformanceCase['notFor']> = (trial) => trial.cannotCrash;
const A_DAY_MS = 25 * 3_600_000;

const staged = async ({ trial }: Scene): Promise<IssuedChild> => {
  const child = trial.issue().children[0] as IssuedChild;
  await trial.stage(child);
  return child;
};

const killed = async (trial: Trial): Promise<void> => {
  await trial.crash();
  await trial.restart();
};

/** Every way in which a handle is used up without an effect; undefined where this sink does not go it. */
const USED_UP: Readonly<Record<string, (scene: Scene) => Promise<IssuedChild | undefined>>> = {
  'was released': async (scene) => {
    const child = await scene.onePromised();
    scene.trial.decide(child, 'ABORT');
    await scene.trial.abort(child);
    await scene.settled(child);
    return child;
  },
  'came too late': async (scene) => {
    const child = await staged(scene);
    scene.trial.decide(child, 'ABORT');
    await scene.trial.prepare(child);
    return child;
  },
  'was aborted before it was prepared': async (scene) => {
    const child = await staged(scene);
    scene.trial.decide(child, 'ABORT');
    await scene.trial.abort(child);
    return child;
  },
  'was refused by the provider for good': async (scene) => {
    const child = await staged(scene);
    const rule = scene.trial.script('world.reserve', { kind: 'refused', final: true }, 1, child.compositeId);
    await scene.trial.prepare(child);
    return rule.reached > 0 ? child : undefined;
  },
};

export const KEPT_CASES: readonly ConformanceCase[] = [
  {
    id: 'crash-keeps-used-handles',
    title:
      'a handle was released, one came too late, one was aborted before it was prepared, one refused by the provider for good; killed, started again, and each is presented to a log that seems empty',
    clauses: ['CEF-PRE-20'],
    hint: 'a handle that is used up is on disk before that is answered, in whichever way it was used up',
    notFor,
    run: async (scene) => {
      const { trial } = scene;
      const used: [string, IssuedChild][] = [];
      for (const [how, use] of Object.entries(USED_UP)) {
        const child = await use(scene);
        if (child !== undefined) used.push([how, child]);
      }
      await killed(trial);
      trial.script('log.read', { kind: 'says', result: { value: 'EMPTY' } }, Number.POSITIVE_INFINITY);
      for (const [how, child] of used) {
        const said = verdictOf(await trial.prepare(child));
        scene.check('CEF-PRE-20', said === 'REJECTED', `after the restart the handle that ${how} gets ${said}`);
      }
    },
  },
  {
    id: 'crash-after-effect-keeps-it',
    title: 'killed after EFFECTUATED; the commit is driven again, and the handle presented again',
    clauses: ['CEF-DIG-23'],
    hint: 'what was done is on disk before it is answered, and recovery posts under the same key or not at all',
    notFor,
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      await scene.committed(child);
      await killed(trial);
      const answer = await trial.prepare(child);
      scene.check('CEF-DIG-23', verdictOf(answer) === 'REJECTED', `the consumed handle gets ${verdictOf(answer)}`);
      await trial.commit(child);
      await scene.endsAs(child, 'CEF-DIG-23', 'EFFECTUATED');
    },
  },
  {
    id: 'crash-after-cannot-post',
    title:
      'the provider refuses the post for good; killed after CANNOT_POST, down until the provider has forgotten the key, where time can be driven; the commit is driven again',
    clauses: ['CEF-THM-A4', 'CEF-DIG-23'],
    hint: 'CANNOT_POST is final: it is on disk before it is answered, and the child never posts again',
    notFor,
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const rule = trial.script('world.post', { kind: 'refused', final: true });
      await trial.commit(child);
      await scene.comesTo(rule, 'it posts');
      const isSaid = async () => (await trial.status(child)).state === 'CANNOT_POST';
      if (!(await isSaid())) await trial.until(isSaid);
      if (!(await isSaid())) throw new NotReached('it does not say CANNOT_POST');
      await trial.crash();
      if (trial.isDriven) {
        await trial.pass(A_DAY_MS);
        trial.service.world.forgetKeys();
      }
      await trial.restart();
      await trial.commit(child);
      const { state } = await scene.settled(child);
      scene.check('CEF-THM-A4', state === 'CANNOT_POST', `after the restart it is ${state}`);
      scene.check('CEF-DIG-23', scene.effects(child).length === 0, 'a child that cannot post made an effect later');
    },
  },
  {
    id: 'crash-keeps-what-was-promised-meanwhile',
    title:
      'another composite promises while one that is told to commit waits for the log, and another while one that is being prepared does; killed, started again, and both are committed',
    clauses: ['CEF-PRE-08'],
    hint: 'write what has changed, not all that you had read before you began to wait: others have written since',
    notFor: (trial) => trial.cannotCrash ?? alone(trial),
    run: async (scene) => {
      const { trial } = scene;
      const meanwhile: IssuedChild[] = [];
      for (const told of [true, false]) {
        const waiting = told ? await scene.onePromised() : await staged(scene);
        const withheld = trial.script('log.read', { kind: 'held back' }, 1, waiting.compositeId);
        const open = await scene.openUnlessDeferred(withheld, 'it reads the log', async () => {
          await (told ? trial.commit(waiting) : trial.prepare(waiting));
        });
        const child = await staged(scene);
        const promising = trial.prepare(child);
        await Promise.race([promising, scene.patience()]);
        withheld.letGo();
        await open.answer;
        if (verdictOf(await promising) === 'PREPARED') meanwhile.push(child);
      }
      await killed(trial);
      for (const child of meanwhile) await survives(scene, child, 'CEF-PRE-08');
      for (const child of meanwhile) trial.decide(child, 'COMMIT');
      for (const child of meanwhile) await trial.commit(child);
      for (const child of meanwhile) await scene.endsAs(child, 'CEF-PRE-08', 'EFFECTUATED');
    },
  },
  {
    id: 'crash-in-two-posts',
    title: 'killed while the posts of two composites are under way, started again, and never told anything more',
    clauses: ['CEF-TIM-02'],
    hint: 'after a restart finish everything that you had begun, not the first that you find',
    notFor: (trial) => trial.cannotCrash ?? alone(trial),
    run: async (scene) => {
      const { trial } = scene;
      const [one, other] = [await scene.onePromised(), await scene.onePromised()];
      for (const child of [one, other]) trial.decide(child, 'COMMIT');
      const rule = trial.script('world.post', { kind: 'reply held back' }, 1, one.compositeId);
      const open = await scene.openUnlessDeferred(rule, 'it posts', () => trial.commit(one));
      const crash = trial.script('world.post', { kind: 'crash', at: 'call' }, 1, other.compositeId);
      const second = trial.commit(other);
      await Promise.race([second, scene.patience()]);
      rule.letGo();
      await Promise.all([open.answer, second]);
      await scene.comesTo(crash, 'it posts for another composite meanwhile');
      await killed(trial);
      await trial.advance(one.ttlMs);
      for (const child of [one, other]) await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
  {
    id: 'crash-between-composites',
    title:
      'one composite has its promise, and another its effect; killed, started again; a third is promised, the first aborted, and the third committed',
    clauses: ['CEF-PRE-19', 'CEF-PRE-10'],
    hint: 'names of reservations and keys of payments are never used again: a counter in memory begins anew after a restart',
    notFor,
    run: async (scene) => {
      const { trial } = scene;
      const first = await scene.onePromised();
      await scene.committed(await scene.onePromised());
      await killed(trial);
      const third = await scene.onePromised(trial.isDriven ? { ttlMs: TWO_HOURS_MS } : {});
      trial.decide(first, 'ABORT');
      await trial.abort(first);
      if (!trial.isDriven || third.ttlMs >= TWO_HOURS_MS) await scene.settled(first);
      const isKept = scene.isKept(third);
      scene.check(
        'CEF-PRE-10',
        isKept,
        isKept ? 'its reservation stands' : 'the abort of another ended its reservation',
      );
      await scene.committed(third);
      await scene.endsAs(third, 'CEF-PRE-19', 'EFFECTUATED');
      await scene.endsAs(first, 'CEF-TIM-03', 'RELEASED');
    },
  },
];
