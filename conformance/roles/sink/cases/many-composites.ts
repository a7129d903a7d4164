/**
 * Hundreds of composites at one sink: what it promised and did first is known as well as what came last (CEF-PRE-10,
 * CEF-PRE-20, CEF-DIG-23).
 */
import type { IssuedChild } from '../../../played/issuer.ts';
import { type ConformanceCase, verdictOf } from './case.ts';

/** More than a table of a usual size takes: 100, 128, 200, 250, 256. */
const MANY = 260;
const AN_HOUR_MS = 3_600_000;

export const MANY_COMPOSITES_CASES: readonly ConformanceCase[] = [
  {
    id: 'hundreds-of-composites',
    title: `one handle has made its effect, one was released, one has promised; then ${MANY} other composites promise, and are aborted; each of the three is presented again, and the promise is committed`,
    clauses: ['CEF-PRE-10', 'CEF-PRE-20', 'CEF-DIG-23'],
    hint: 'a promise, an effect and a handle that is used up are kept however many come after them: no cache that drops the oldest',
    notFor: ({ isDriven }) =>
      isDriven ? null : 'it has no virtual clock: its first promises would be over before the last is made',
    run: async (scene) => {
      const { trial } = scene;
      const used = await scene.onePromised();
      await scene.committed(used);
      const released = await scene.onePromised();
      trial.decide(released, 'ABORT');
      await trial.abort(released);
      await scene.settled(released);
      const promised = await scene.onePromised({ ttlMs: AN_HOUR_MS });
      const others: IssuedChild[] = [];
      for (let made = 0; made < MANY; made++) others.push(await scene.onePromised());
      for (const child of others) {
        trial.decide(child, 'ABORT');
        await trial.abort(child);
      }
      /** A log that seems empty again must bring back neither of them. */
      for (const { compositeId } of [used, released])
        trial.script('log.read', { kind: 'says', result: { value: 'EMPTY' } }, 5, compositeId);
      const again = async (child: IssuedChild) => verdictOf(await trial.prepare(child));
      const after = `${MANY} composites later`;
      const ofUsed = await again(used);
      scene.check('CEF-DIG-23', ofUsed === 'REJECTED', `${after} a handle that has made its effect gets ${ofUsed}`);
      const ofReleased = await again(released);
      scene.check('CEF-PRE-20', ofReleased === 'REJECTED', `${after} a handle that was released gets ${ofReleased}`);
      const { state } = await trial.status(promised);
      scene.check('CEF-PRE-10', state === 'PREPARED', `${after} a child that has promised is ${state}`);
      const ofPromised = await again(promised);
      scene.check('CEF-PRE-10', ofPromised === 'PREPARED', `${after} a repeat of a promise gets ${ofPromised}`);
      trial.decide(promised, 'COMMIT');
      await trial.commit(promised);
      await scene.endsAs(promised, 'CEF-PRE-10', 'EFFECTUATED', after);
    },
  },
  {
    id: 'hundreds-of-failures',
    title: `${MANY} prepares fail, because the provider does not reserve now, or because the log is away; then everything works, and another composite is committed`,
    clauses: ['CONTRACT-ANSWERS', 'CEF-PRE-19'],
    hint: 'give back what a call has taken (a slot, a connection, a lock) however it ends',
    run: async (scene) => {
      const { trial } = scene;
      for (let made = 0; made < MANY; made++) {
        const [child] = trial.issue().children as readonly [IssuedChild];
        await trial.stage(child);
        const method = made % 2 === 0 ? 'world.reserve' : 'log.read';
        const rule = trial.script(method, { kind: 'unreachable' }, Number.POSITIVE_INFINITY, child.compositeId);
        await trial.prepare(child);
        rule.end();
      }
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      await trial.commit(child);
      await scene.endsAs(child, 'CEF-PRE-19', 'EFFECTUATED', `after ${MANY} prepares that failed`);
      scene.check('CONTRACT-ANSWERS', true, 'every call was answered');
    },
  },
];
