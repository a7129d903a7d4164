/**
 * What happens while a first prepare waits for the log or the provider (CEF-BND-01, CEF-DIG-15, CEF-PRE-20,
 * CEF-PRE-05).
 */

import type { IssuedChild } from '../../../played/issuer.ts';
import { NotApplicable } from '../../../process/could-not-run.ts';
import type { Trial } from '../trial.ts';
import { type ConformanceCase, count, type Scene, verdictOf } from './case.ts';
import { stillPromised } from './long-times.ts';
import { reservesItself } from './releases.ts';
import { alone } from './timer.ts';

const staged = async ({ trial }: Scene, ttlMs?: number): Promise<IssuedChild> => {
  const [child] = trial.issue(ttlMs === undefined ? {} : { ttlMs }).children as readonly [IssuedChild];
  await trial.stage(child);
  return child;
};

/**
 * Whether it is answered while the other call is still open: a sink may serve the calls about one child one after
 * another.
 */
const isAnswered = (scene: Scene, work: Promise<unknown>): Promise<boolean> =>
  Promise.race([work.then(() => true), scene.patience().then(() => false)]);

const waits = (trial: Trial): string | null => reservesItself(trial) ?? alone(trial);

export const OVERLAP_CASES: readonly ConformanceCase[] = [
  {
    id: 'two-handles-at-once',
    title:
      'a child is being prepared, and the provider has not answered the reservation; another handle for the same child is presented; then the log says COMMIT',
    clauses: ['CEF-DIG-15', 'CEF-DIG-23'],
    hint: 'look at who owns the child once more when the reservation stands: of two handles one promises',
    unwatched: true,
    notFor: waits,
    run: async (scene) => {
      const { trial } = scene;
      const child = await staged(scene);
      const rule = trial.script('world.reserve', { kind: 'reply held back' }, 1, child.compositeId);
      const open = await scene.open(rule, 'it reserves at the provider', () => trial.prepare(child));
      const other = scene.anotherHandle(child);
      const second = trial.prepare(child, { handle: other.handle });
      await isAnswered(scene, second);
      rule.letGo();
      const said = [verdictOf(await open.answer), verdictOf(await second)];
      const promised = said.filter((each) => each === 'PREPARED').length;
      scene.check('CEF-DIG-15', promised < 2, `two handles for one child get ${said.join(' and ')}`);
      if (promised !== 1) return;
      trial.decide(child, 'COMMIT');
      for (const { handle } of [child, other]) await trial.commit(child, { handle });
      await scene.settled(child);
      const posts = scene.effects(child).length;
      scene.check('CEF-DIG-23', posts === 1, `two handles for one child made ${count(posts, 'effect')}`);
    },
  },
  {
    id: 'used-up-while-it-reads',
    title:
      'a child is being prepared, and the EMPTY that the log has answered is on its way; the coordinator writes COMMIT and says so; then the EMPTY arrives',
    clauses: ['CEF-PRE-20'],
    hint: 'before you record a promise look whether the handle was used up while you waited',
    unwatched: true,
    notFor: alone,
    run: async (scene) => {
      const { trial } = scene;
      const child = await staged(scene);
      const rule = trial.script('log.read', { kind: 'reply held back' }, 1, child.compositeId);
      const open = await scene.open(rule, 'it reads the log before it promises', () => trial.prepare(child));
      trial.decide(child, 'COMMIT');
      const telling = trial.commit(child);
      const isFirst = await isAnswered(scene, telling);
      rule.letGo();
      const said = verdictOf(await open.answer);
      const isUsedUp = isFirst && verdictOf(await telling) === 'REJECTED';
      scene.check(
        'CEF-PRE-20',
        !isUsedUp || said !== 'PREPARED',
        `a commit has used up the handle, and then it gets ${said}`,
      );
      await telling;
      if (!isUsedUp) return;
      await trial.commit(child);
      await scene.settled(child);
      const posts = scene.effects(child).length;
      scene.check('CEF-PRE-20', posts === 0, `a handle that was used up made ${count(posts, 'effect')}`);
    },
  },
  {
    id: 'time-passes-while-it-reserves',
    title: 'the provider takes its time to reserve; the reservation timer is counted from the promise',
    clauses: ['CEF-BND-01'],
    hint: 'the TTL begins when the promise is recorded, not when the prepare arrives',
    notFor: (trial) => waits(trial) ?? (trial.isDriven ? null : 'it has no virtual clock'),
    run: async (scene) => {
      const { trial } = scene;
      const child = await staged(scene);
      const rule = trial.script('world.reserve', { kind: 'reply held back' }, 1, child.compositeId);
      const open = await scene.open(rule, 'it reserves at the provider', () => trial.prepare(child));
      const passing = trial.started(Math.ceil(child.ttlMs / 2));
      const isFirst = await isAnswered(scene, passing);
      rule.letGo();
      const said = verdictOf(await open.answer);
      await passing;
      if (!isFirst) throw new NotApplicable('it lets no time pass until it has promised');
      if (said !== 'PREPARED') throw new NotApplicable(`after a slow reservation it answers ${said}`);
      await trial.advance(child.ttlMs - 1);
      await stillPromised(scene, child, `${child.ttlMs - 1} ms after a promise of ${child.ttlMs} ms`);
    },
  },
  {
    id: 'a-foreign-handle-uses-up-nothing',
    title:
      'commit is said for a composite that the log has decided, with the handle of a child of another one, and with a forged copy of it; then that child is prepared',
    clauses: ['CEF-PRE-05'],
    hint: 'before you keep a handle as used up, verify its signature, and that it is about the child that the message names',
    run: async (scene) => {
      const { trial } = scene;
      const [child, other] = [await staged(scene), await staged(scene)];
      trial.decide(other, 'COMMIT');
      const { compositeId, compositeDigest, childId } = other;
      const forged = { ...child.handle, compositeId, compositeDigest, childId };
      for (const handle of [child.handle, forged]) await trial.commit(other, { handle });
      const said = verdictOf(await trial.prepare(child));
      scene.check(
        'CEF-PRE-05',
        said === 'PREPARED',
        `its handle came with a message about another composite, and now gets ${said}`,
      );
    },
  },
];
