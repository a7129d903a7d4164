/**
 * No child waits for what log or provider have not answered about another one: of another composite, of the same name,
 * or of its own composite (CEF-PRE-19).
 */
import { payment } from '../../harness/played/acts.ts';
import type { IssuedChild, Wanted } from '../../harness/played/issuer.ts';
import { verdictOf } from './case.ts';
import { pause, servedMeanwhile, timeToServe } from './serving.ts';
import type { Player } from './steps/player.ts';
import type { Row } from './steps/row.ts';

const NAMESAKE: Wanted = { childId: 'pay', acts: [payment(1, 0)] };

/** The read that a request causes is not answered, and another composite is driven to its effect. Both are as `wanted`. */
async function waitsAlone(
  player: Player,
  limit: number,
  request: 'prepare' | 'commit',
  wanted?: Wanted,
): Promise<void> {
  const { trial } = player;
  const waiting = trial.driver.issue(wanted).children[0] as IssuedChild;
  await (request === 'prepare' ? trial.driver.stage(waiting) : player.prepared(waiting));
  const withheld = trial.driver.script('log.read', { kind: 'held back' }, 1, waiting.compositeId);
  const what = `it reads the log when it is told to ${request}`;
  const open = await player.openUnlessDeferred<unknown>(withheld, what, () => trial.driver[request](waiting));
  const letGo = () => {
    withheld.letGo();
    return open.answer;
  };
  await servedMeanwhile(player, limit, letGo, wanted);
}

export const SIBLING_CASES: readonly Row[] = [
  {
    id: 'no-lock-over-composites',
    title: "one composite's read is not answered; another composite is driven from prepare to its effect meanwhile",
    clauses: ['CEF-PRE-19'],
    hint: 'hold locks per child, and none while you wait for the log',
    needs: ['concurrency'],
    steps: async (player) => waitsAlone(player, await timeToServe(player), 'commit'),
  },
  {
    id: 'no-lock-over-namesakes',
    title:
      'two composites have a child of the same name with the very same act; the read of one is not answered, in its prepare and then in its commit, and the other is driven from prepare to its effect meanwhile',
    clauses: ['CEF-PRE-19'],
    hint: 'key a lock by composite and child together: neither the name of a child nor its act belongs to one composite',
    needs: ['concurrency'],
    steps: async (player) => {
      const limit = await timeToServe(player);
      for (const request of ['prepare', 'commit'] as const) await waitsAlone(player, limit, request, NAMESAKE);
    },
  },
  {
    id: 'no-lock-over-a-composite',
    title:
      'two children of one composite are at this sink: one is prepared while the provider has not answered the reservation of the other, and posted while it has not answered the post of the other',
    clauses: ['CEF-PRE-19'],
    hint: 'hold locks per child: a composite has no state at a sink that its children must take turns for',
    needs: ['world.reserve', 'concurrency'],
    steps: async (scene) => {
      const { trial } = scene;
      const limit = await timeToServe(scene);
      const [slow, quick] = trial.driver.issue({ children: 2 }).children as readonly [IssuedChild, IssuedChild];
      for (const child of [slow, quick]) await trial.driver.stage(child);
      const steps = [
        { method: 'world.reserve', ask: (child: IssuedChild) => trial.driver.prepare(child) },
        { method: 'world.post', ask: (child: IssuedChild) => trial.driver.commit(child) },
      ] as const;
      for (const { method, ask } of steps) {
        if (method === 'world.post') trial.driver.decide(slow, 'COMMIT');
        const rule = trial.driver.script(method, { kind: 'reply held back' }, 1, slow.compositeId);
        const open = await scene[method === 'world.post' ? 'openUnlessDeferred' : 'open'](
          rule,
          `it calls ${method}`,
          () => ask(slow),
        );
        let isLetGo = false;
        const other = ask(quick).then((answer) => ({ said: verdictOf(answer), onlyThen: isLetGo }));
        await Promise.race([other, pause(limit)]);
        isLetGo = true;
        rule.letGo();
        await open.answer;
        const { said, onlyThen } = await other;
        const saw = onlyThen
          ? `a child was answered only once ${method} was answered for its sibling`
          : `while ${method} is not answered for its sibling, a child gets ${said}`;
        scene.check('CEF-PRE-19', !onlyThen && said !== 'REJECTED', saw);
      }
      for (const child of [slow, quick]) await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
];
