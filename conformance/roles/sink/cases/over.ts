/**
 * What is over stays over, and what is used up is one handle and nothing else: a handle that comes again in each of its
 * last states, another handle for the same child, and an orderly restart between them (CEF-DIG-15, CEF-DIG-23,
 * CEF-PRE-19, CEF-PRE-20).
 */
import type { ChildState, Decision } from '../../../../model/names.ts';
import type { IssuedChild } from '../../../played/issuer.ts';
import { type ConformanceCase, codeOf, count, type Scene, verdictOf } from './case.ts';
import { reservesItself } from './releases.ts';
import { noLog } from './timer.ts';

interface End {
  readonly state: ChildState;
  readonly value: Decision;
  /** The provider refuses the post for good. */
  readonly isRefused?: true;
}

const ENDS: readonly End[] = [
  { state: 'EFFECTUATED', value: 'COMMIT' },
  { state: 'RELEASED', value: 'ABORT' },
  { state: 'CANNOT_POST', value: 'COMMIT', isRefused: true },
];

/** A child that has come to this end; undefined if this sink does not come there. */
async function ended(scene: Scene, { state, value, isRefused }: End): Promise<IssuedChild | undefined> {
  const { trial } = scene;
  const child = await scene.onePromised();
  trial.decide(child, value);
  const rule = isRefused && trial.script('world.post', { kind: 'refused', final: true }, 1, child.compositeId);
  await (value === 'COMMIT' ? trial.commit(child) : trial.abort(child));
  const { state: now } = await scene.settled(child);
  if (rule) rule.end();
  return now === state ? child : undefined;
}

/** The same child has been where it is, with as many effects as before. */
async function staysThere(scene: Scene, child: IssuedChild, state: ChildState, after: string): Promise<void> {
  const { state: now } = await scene.trial.status(child);
  /** Another handle that was refused after a release may be what the status is about (`docs/adapter.md`). */
  const isRight = now === state || (state === 'RELEASED' && (now === 'REJECTED' || now === 'NEVER_PREPARED'));
  scene.check('CEF-DIG-23', isRight, `a child that was ${state} is ${now} after ${after}`);
  const [posts, wanted] = [scene.effects(child).length, state === 'EFFECTUATED' ? 1 : 0];
  scene.check('CEF-DIG-23', posts === wanted, `after ${after} a child that was ${state} has ${count(posts, 'effect')}`);
}

async function refusedAgain(scene: Scene, child: IssuedChild, state: ChildState, when: string): Promise<void> {
  const answer = await scene.trial.prepare(child);
  const said = `${verdictOf(answer)} ${codeOf(answer) ?? ''}`.trim();
  const isRefused = verdictOf(answer) === 'REJECTED';
  const clause = state === 'RELEASED' ? 'CEF-PRE-20' : 'CEF-DIG-23';
  scene.check(clause, isRefused, `${when} the handle of a child that is ${state} gets ${said}`);
  if (isRefused) scene.refusesWith('CEF-COD-02', answer);
}

export const OVER_CASES: readonly ConformanceCase[] = [
  {
    id: 'presented-again-at-the-end',
    title:
      'one child has its effect, one was released, one cannot be posted; each is prepared again with its own handle, and with another one',
    clauses: ['CEF-DIG-23', 'CEF-PRE-20', 'CEF-COD-02', 'CEF-DIG-15'],
    hint: 'a handle that is used up is refused with EF-040, and so is another one for a child that has promised before; nothing changes by it',
    run: async (scene) => {
      for (const end of ENDS) {
        const child = await ended(scene, end);
        if (child === undefined) continue;
        await refusedAgain(scene, child, end.state, 'presented again,');
        await staysThere(scene, child, end.state, 'its handle came again');
        const said = verdictOf(await scene.trial.prepare(scene.anotherHandle(child)));
        /** After a release it is a new handle, and comes too late. */
        const clause = end.state === 'RELEASED' ? 'CEF-THM-I3' : 'CEF-DIG-15';
        scene.check(clause, said === 'REJECTED', `another handle for a child that is ${end.state} gets ${said}`);
        await staysThere(scene, child, end.state, 'another handle came');
      }
    },
  },
  {
    id: 'another-handle-in-hold',
    title:
      'a child is in HOLD; the log is back, and before the sink asks again another handle for the child is presented; then the log says COMMIT',
    clauses: ['CEF-DIG-15'],
    hint: 'refuse another handle for a child in HOLD: its promise stands',
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      const outage = noLog(scene);
      await scene.afterItsTimer(child);
      const { state } = await trial.status(child);
      outage.end();
      const said = verdictOf(await trial.prepare(scene.anotherHandle(child)));
      if (state === 'HOLD')
        scene.check('CEF-DIG-15', said !== 'PREPARED', `another handle for a child that is in HOLD gets ${said}`);
      const held = trial.decide(child, 'COMMIT');
      await trial.commit(child);
      await scene.endsAs(child, 'CEF-HLD-06', held === 'COMMIT' ? 'EFFECTUATED' : 'RELEASED');
    },
  },
  {
    id: 'shutdown-keeps-what-is-over',
    title:
      'one child has its effect, one was released, one cannot be posted; it is asked to shut down, and started again; each handle comes again, and each decision',
    clauses: ['CEF-DIG-23', 'CEF-PRE-20'],
    hint: 'do not delete used handles at shutdown',
    notFor: ({ cannotCrash }) => cannotCrash,
    run: async (scene) => {
      const { trial } = scene;
      const all: (readonly [IssuedChild, End])[] = [];
      for (const end of ENDS) {
        const child = await ended(scene, end);
        if (child !== undefined) all.push([child, end]);
      }
      await trial.shutdown();
      await trial.restart();
      for (const [child, { state, value }] of all) {
        await staysThere(scene, child, state, 'a shutdown and a start');
        await refusedAgain(scene, child, state, 'after a shutdown and a start');
        await (value === 'COMMIT' ? trial.commit(child) : trial.abort(child));
        await staysThere(scene, child, state, 'its decision was said again');
      }
    },
  },
  {
    id: 'another-handle-after-a-refusal',
    title:
      'the provider refuses for good to reserve for a handle, and another handle has expired; a new handle for the same child is presented, and committed',
    clauses: ['CEF-PRE-19'],
    hint: 'after a refusal accept a new handle for the same child: only the refused handle may be used up',
    run: async (scene) => {
      const { trial } = scene;
      const refusals = {
        'was refused by the provider': async (child: IssuedChild) => {
          if (reservesItself(trial) !== null) return false;
          const rule = trial.script('world.reserve', { kind: 'refused', final: true }, 1, child.compositeId);
          return verdictOf(await trial.prepare(child)) === 'REJECTED' && rule.reached > 0;
        },
        'had expired': async (child: IssuedChild) => {
          const { compositeId, compositeDigest, childId } = child;
          const claims = { compositeId, compositeDigest, childId, actDigest: child.handle.actDigest };
          const expiresAt = Math.max(0, trial.sinkTime() - 1_000);
          return (
            verdictOf(await trial.prepare(child, { handle: trial.issuing.handle({ ...claims, expiresAt }) })) ===
            'REJECTED'
          );
        },
      };
      for (const [what, refuse] of Object.entries(refusals)) {
        const [first] = trial.issue().children as readonly [IssuedChild];
        await trial.stage(first);
        if (!(await refuse(first))) continue;
        const child = scene.anotherHandle(first);
        const answer = await trial.prepare(child);
        const said = `${verdictOf(answer)} ${codeOf(answer) ?? ''}`.trim();
        const isTaken = verdictOf(answer) === 'PREPARED';
        scene.check('CEF-PRE-19', isTaken, `the first handle of a child ${what}, and a new one gets ${said}`);
        if (!isTaken) continue;
        trial.decide(child, 'COMMIT');
        await trial.commit(child);
        await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
      }
    },
  },
];
