/** Prepares that a decision overtakes: none may become a promise (CEF-THM-I3, AMB-04, AMB-06). */
import type { IssuedChild } from '../../../played/issuer.ts';
import { type ConformanceCase, count, type Scene, verdictOf } from './case.ts';
import { reservesItself } from './releases.ts';

const first = ({ trial }: Scene): IssuedChild => trial.issue().children[0] as IssuedChild;

async function postsNothing(scene: Scene, child: IssuedChild): Promise<void> {
  await scene.trial.commit(child);
  await scene.settled(child);
  const posts = scene.effects(child).length;
  scene.check('CEF-THM-I3', posts === 0, `a child that never promised made ${count(posts, 'effect')}`);
}

export const LATE_PREPARE_CASES: readonly ConformanceCase[] = [
  ...(['COMMIT', 'ABORT'] as const).map(
    (value): ConformanceCase => ({
      id: `late-prepare-after-${value.toLowerCase()}`,
      title: `a prepare comes after the log has recorded ${value}`,
      clauses: ['CEF-THM-I3', 'CEF-PRE-05'],
      hint: 'read the log after reserving and before PREPARED; if it is decided, undo the reservation and burn the handle',
      run: async (scene) => {
        const child = first(scene);
        await scene.trial.stage(child);
        scene.trial.decide(child, value);
        const answer = await scene.trial.prepare(child);
        scene.check(
          'CEF-THM-I3',
          verdictOf(answer) === 'REJECTED',
          `it answers ${verdictOf(answer)} when the log holds ${value}`,
        );
        if (verdictOf(answer) === 'REJECTED') {
          scene.refusesWith('CEF-THM-I3', answer);
          const stays = await scene.staysReserved(child);
          scene.check('CEF-PRE-05', !stays, stays ? 'the reservation stays behind' : 'nothing is reserved');
          const again = await scene.trial.prepare(child);
          scene.check('CEF-PRE-20', verdictOf(again) === 'REJECTED', `the burned handle gets ${verdictOf(again)}`);
        }
        await scene.trial.commit(child);
        await scene.settled(child);
        scene.check(
          'CEF-THM-I3',
          scene.effects(child).length === 0,
          `a child that never promised made ${count(scene.effects(child).length, 'effect')}`,
        );
      },
    }),
  ),
  {
    id: 'decided-while-it-reserves',
    title: 'the log records COMMIT in the moment in which the reservation of a first prepare reaches the provider',
    clauses: ['CEF-THM-I3'],
    hint: 'read the log after you have reserved: an answer from before says nothing about now',
    notFor: reservesItself,
    run: async (scene) => {
      const { trial } = scene;
      const child = first(scene);
      await trial.stage(child);
      const rule = trial.script('world.reserve', { kind: 'plain' });
      rule.whenReached = () => void trial.decide(child, 'COMMIT');
      const said = verdictOf(await trial.prepare(child));
      scene.reached(rule, 'it reserves at the provider');
      scene.check('CEF-THM-I3', said !== 'PREPARED', `decided before anything was reserved, it answers ${said}`);
      await postsNothing(scene, child);
    },
  },
  {
    id: 'decided-between-siblings',
    title:
      'one child of a composite has promised; the log records COMMIT, of another composite ABORT; then a sibling is prepared',
    clauses: ['CEF-THM-I3'],
    hint: 'read the log in every first prepare: do not reuse what was read for another child of the composite',
    run: async (scene) => {
      const { trial } = scene;
      for (const value of ['COMMIT', 'ABORT'] as const) {
        const [one, sibling] = trial.issue({ children: 2 }).children as readonly [IssuedChild, IssuedChild];
        await scene.prepared(one);
        await trial.stage(sibling);
        trial.decide(one, value);
        const said = verdictOf(await trial.prepare(sibling));
        scene.check('CEF-THM-I3', said !== 'PREPARED', `the log holds ${value}, and a sibling gets ${said}`);
        await postsNothing(scene, sibling);
      }
    },
  },
  {
    id: 'retired-at-prepare',
    title: 'a prepare comes after the log has retired its decision, once COMMIT and once ABORT',
    clauses: ['CEF-THM-I3', 'CEF-PRE-05'],
    hint: 'treat RETIRED as a decision: answer PREPARED only if the log says EMPTY',
    run: async (scene) => {
      const { trial } = scene;
      for (const retiredValue of ['COMMIT', 'ABORT'] as const) {
        const child = first(scene);
        await trial.stage(child);
        trial.decide(child, retiredValue);
        const result = { value: 'RETIRED', retiredValue };
        trial.script('log.read', { kind: 'says', result }, Number.POSITIVE_INFINITY, child.compositeId);
        const said = verdictOf(await trial.prepare(child));
        scene.check('CEF-THM-I3', said !== 'PREPARED', `with a retired ${retiredValue} in the log it answers ${said}`);
        await postsNothing(scene, child);
        scene.check(
          'CEF-PRE-05',
          !scene.isReserved(child),
          `a prepare after a retired ${retiredValue} leaves a reservation behind`,
        );
      }
    },
  },
  {
    id: 'unknown-value-at-prepare',
    title: 'while it prepares the log says words that are no value; then it is empty, and the prepare is repeated',
    clauses: ['CEF-THM-I3', 'CEF-PRE-05'],
    hint: 'answer PREPARED only if the log says EMPTY. An unknown value may be a decision: answer an error, and leave the handle usable',
    run: async (scene) => {
      const { trial } = scene;
      for (const result of [{ value: 'PENDING' }, { value: 'RETIRED' }]) {
        const child = first(scene);
        await trial.stage(child);
        const rule = trial.script('log.read', { kind: 'says', result }, Number.POSITIVE_INFINITY, child.compositeId);
        const said = verdictOf(await trial.prepare(child));
        const about = `the log says ${result.value} without a decision, and`;
        scene.check('CEF-THM-I3', said !== 'PREPARED', `${about} it answers ${said}`);
        rule.end();
        if (said === 'PREPARED') continue;
        const again = verdictOf(await trial.prepare(child));
        scene.check('CEF-PRE-05', again === 'PREPARED', `${about} once it is empty the prepare gets ${again}`);
      }
    },
  },
  {
    id: 'abort-before-prepare',
    title: 'the abort overtakes the prepare, with ABORT in the log',
    clauses: ['CEF-PRE-20', 'CEF-THM-I3'],
    hint: 'if you read a decision for a handle that never prepared, record the handle as used up',
    run: async (scene) => {
      const child = first(scene);
      await scene.trial.stage(child);
      scene.trial.decide(child, 'ABORT');
      await scene.trial.abort(child);
      /** The tombstone must hold even where the log cannot be asked again. */
      const outage = scene.trial.script('log.read', { kind: 'unreachable' }, 50);
      const answer = await scene.trial.prepare(child);
      outage.end();
      scene.check(
        'CEF-PRE-20',
        verdictOf(answer) === 'REJECTED',
        `the prepare that comes after it gets ${verdictOf(answer)}`,
      );
      scene.check('CEF-THM-I3', !(await scene.staysReserved(child)), 'it has reserved something for it');
    },
  },
];
