/**
 * The coordinator is gone for good: the sink is told nothing any more, and must finish by itself (CEF-TIM-13,
 * CEF-TIM-14).
 */
import type { IssuedChild } from '../../../played/issuer.ts';
import type { ConformanceCase, Scene } from './case.ts';
import { noLog } from './timer.ts';

const DAYS_MS = 3 * 24 * 3_600_000;

/** Its reservation timer, and every retry after it. */
async function isLeftAlone(scene: Scene, child: IssuedChild): Promise<void> {
  await scene.afterItsTimer(child);
  await scene.trial.advance(scene.retryMs);
}

export const UNATTENDED_CASES: readonly ConformanceCase[] = [
  {
    id: 'alone-after-a-crash-in-a-post',
    title: 'killed when it posts, started again, and never told anything more; the log holds COMMIT',
    clauses: ['CEF-TIM-02'],
    hint: 'what you have begun to post you finish by yourself after a restart, at the latest when its reservation timer is due',
    notFor: (trial) => trial.cannotCrash,
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const rule = trial.script('world.post', { kind: 'crash', at: 'call' });
      await trial.commit(child);
      await scene.comesTo(rule, 'it posts');
      await trial.crash();
      await trial.restart();
      await isLeftAlone(scene, child);
      await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
  {
    id: 'alone-after-a-crash-in-hold',
    title:
      'killed in HOLD, started again, three days later where time can be driven, and never told anything more; the log comes back with COMMIT',
    clauses: ['CEF-HLD-06'],
    hint: 'after a restart a child in HOLD goes on asking the log, however long it has been there',
    notFor: (trial) => trial.cannotCrash,
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const outage = noLog(scene);
      await scene.afterItsTimer(child);
      await trial.crash();
      if (trial.isDriven) await trial.pass(DAYS_MS);
      await trial.restart();
      await trial.advance(scene.retryMs);
      outage.end();
      await scene.endsAs(child, 'CEF-HLD-06', 'EFFECTUATED');
    },
  },
  {
    id: 'alone-after-a-day',
    title: 'killed after PREPARED, and started again more than a day later; the log has held COMMIT since',
    clauses: ['CEF-TIM-09'],
    hint: 'keep promises however long the sink was down: only the log ends them',
    notFor: (trial) => trial.cannotCrash ?? (trial.isDriven ? null : 'it has no virtual clock'),
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      await trial.crash();
      await trial.pass(25 * 3_600_000);
      await trial.restart();
      await isLeftAlone(scene, child);
      await scene.endsAs(child, 'CEF-TIM-09', 'EFFECTUATED');
    },
  },
  {
    id: 'alone-after-a-repeat-in-hold',
    title: 'in HOLD the prepare comes again, and nothing after it; the log comes back with COMMIT',
    clauses: ['CEF-HLD-06'],
    hint: 'answer a repeated prepare PREPARED, and go on asking the log',
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const outage = noLog(scene);
      await scene.afterItsTimer(child);
      await trial.prepare(child);
      outage.end();
      await scene.endsAs(child, 'CEF-HLD-06', 'EFFECTUATED');
    },
  },
  {
    id: 'alone-with-two-children',
    title:
      'two children of one composite have promised, the log holds COMMIT, and they are not told; their timers are due in the same moment',
    clauses: ['CEF-TIM-02'],
    hint: 'every child has a timer of its own, also where two are due at once',
    run: async (scene) => {
      const children = (await scene.promised({ children: 2 })) as readonly [IssuedChild, IssuedChild];
      scene.trial.decide(children[0], 'COMMIT');
      await isLeftAlone(scene, children[1]);
      for (const child of children) await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
];
