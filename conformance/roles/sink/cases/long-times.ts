/**
 * Promises that last for weeks, timers to the millisecond, and a clock that goes on after a restart (CEF-BND-01, the
 * contract's clock).
 */

import type { IssuedChild } from '../../../played/issuer.ts';
import { NotApplicable } from '../../../process/could-not-run.ts';
import type { ConformanceCase, Scene } from './case.ts';

const A_SECOND_MS = 1_000;
const A_DAY_MS = 24 * 3_600_000;
/** In 32 bits it is 20 seconds, with and without a sign; and it is more than a timer of JavaScript can wait. */
const WEEKS_MS = 2 ** 32 + 20 * A_SECOND_MS;

const timed: NonNullable<ConformanceCase['notFor']> = ({ isDriven }) => (isDriven ? null : 'it has no virtual clock');

/** Nothing has come of its promise yet, and the log is as empty as before. */
export async function stillPromised(scene: Scene, child: IssuedChild, when: string): Promise<boolean> {
  const { trial } = scene;
  const { state } = await trial.status(child);
  const { value } = trial.service.log.register(child.compositeId, child.compositeDigest);
  const isKept = state === 'PREPARED' && value === 'EMPTY';
  for (const clause of ['CEF-BND-01', 'CEF-TIM-01'] as const)
    scene.check(clause, isKept, `${when} it is ${state}, and the log holds ${value}`);
  return isKept;
}

export const LONG_TIME_CASES: readonly ConformanceCase[] = [
  {
    id: 'a-promise-of-weeks',
    title:
      'a prepare asks for a TTL of more than seven weeks; a minute passes, then all but a day of it, where it can be started again, and then the rest',
    clauses: ['CEF-BND-01', 'CEF-TIM-01'],
    hint: 'keep the deadline as a number of ms in 64 bits or a double, cap no TTL that you have not declared, and split what your timer cannot wait for at once',
    notFor: timed,
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised({ ttlMs: WEEKS_MS });
      if (child.ttlMs < WEEKS_MS) throw new NotApplicable('it declares shorter TTLs only');
      await trial.advance(60 * A_SECOND_MS);
      await stillPromised(scene, child, 'a minute after a promise of seven weeks');
      if (trial.cannotCrash !== null) return;
      await trial.crash();
      await trial.pass(WEEKS_MS - A_DAY_MS);
      await trial.restart();
      await trial.advance(A_SECOND_MS);
      await stillPromised(scene, child, 'a day before a promise of seven weeks is over');
      await trial.crash();
      await trial.pass(A_DAY_MS);
      await trial.restart();
      await trial.advance(scene.retryMs);
      await scene.endsAs(child, 'CEF-BND-01', 'RELEASED', 'after a promise of seven weeks');
    },
  },
  {
    id: 'timer-to-the-millisecond',
    title:
      'a promise is made between two whole seconds; time stops one ms before its reservation timer is due, and goes on',
    clauses: ['CEF-BND-01', 'CEF-TIM-01'],
    hint: 'the timer fires ttlMs after PREPARED: not a little earlier to be on the safe side, and not at a whole second',
    notFor: timed,
    run: async (scene) => {
      const { trial } = scene;
      await trial.advance(1_357);
      const usual = trial.issue().children[0] as IssuedChild;
      const child = await scene.onePromised({ ttlMs: usual.ttlMs + 123 });
      await trial.advance(child.ttlMs - 1);
      const isKept = await stillPromised(scene, child, `${child.ttlMs - 1} ms after a promise of ${child.ttlMs} ms`);
      if (!isKept) return;
      const asked = (['log.read', 'log.cas'] as const).map((method) =>
        trial.script(method, { kind: 'plain' }, Number.POSITIVE_INFINITY),
      );
      await trial.advance(1);
      await trial.advance(0);
      const saw = `${child.ttlMs} ms after a promise of ${child.ttlMs} ms it has not asked the log`;
      scene.check(
        'CEF-TIM-01',
        asked.some(({ reached }) => reached > 0),
        saw,
      );
    },
  },
  {
    id: 'the-clock-goes-on-after-a-restart',
    title: 'killed after an hour, and started again an hour later; time is advanced by a second',
    clauses: ['CONTRACT-CLOCK'],
    hint: 'take the time from now of initialize at every start, never from the system or from zero',
    notFor: (trial) => timed(trial) ?? trial.cannotCrash,
    run: async (scene) => {
      const { trial } = scene;
      await scene.onePromised();
      await trial.advance(3_600_000);
      await trial.crash();
      await trial.pass(3_600_000);
      await trial.begin();
      const before = trial.sinkTime();
      const answer = await trial.started(A_SECOND_MS);
      const now = answer.kind === 'answered' ? answer.result.now : 'an error';
      const saw = `started again at ${before} and advanced by ${A_SECOND_MS} ms it answers ${now}`;
      scene.check('CONTRACT-CLOCK', now === before + A_SECOND_MS, saw);
    },
  },
];
