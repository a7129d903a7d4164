/**
 * A call that hangs for one child must not block another child, whether that is in another composite, has the same id in another composite (a
 * *namesake*), or is in the same composite (CEF-PRE-19). `limitTicks` is the real time after which a child counts as blocked.
 *
 * `checkServedMeanwhile` prepares and commits a new composite within that time, and then calls `resume`. `sendUntilInjectedOrSkip` skips the case if the sink
 * makes the expected call only after its response.
 */
import { payment } from '../../harness/simulated/acts.ts';
import type { CompositeOptions, IssuedChild } from '../../harness/simulated/issuer.ts';
import { checkServedMeanwhile, measureTicksToServe, waitAtMostTicks } from './serving.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { StepRunner } from './steps/step-runner.ts';
import { decisionOrErrorOf } from './test-context.ts';

const NAMESAKE: CompositeOptions = { childId: 'pay', acts: [payment(1, 0)] };

/** Pauses the read that a request causes, and checks that another composite is prepared and committed meanwhile. Both are issued with `wanted`. */
async function checkPausedReadBlocksNoOther(
  runner: StepRunner,
  limitTicks: number,
  request: 'prepare' | 'commit',
  wanted?: CompositeOptions,
): Promise<void> {
  const { trial } = runner;
  const waiting = trial.driver.issue(wanted).children[0] as IssuedChild;
  await (request === 'prepare' ? trial.driver.stage(waiting) : runner.stageAndPrepare(waiting));
  const pausedRead = trial.driver.inject('log.read', { kind: 'held back' }, 1, waiting.compositeId);
  const what = `it reads the log when it is told to ${request}`;
  const open = await runner.sendUntilInjectedOrSkip<unknown>(pausedRead, what, () => trial.driver[request](waiting));
  const resume = () => {
    pausedRead.resume();
    return open.response;
  };
  await checkServedMeanwhile(runner, limitTicks, resume, wanted);
}

export const SIBLING_CASES: readonly SinkCase[] = [
  {
    id: 'no-lock-over-composites',
    title: "one composite's read is not answered; another composite is driven from prepare to its effect meanwhile",
    clauses: ['CEF-PRE-19'],
    hint: 'hold locks per child, and none while you wait for the log',
    needs: ['concurrency'],
    steps: async (runner) => checkPausedReadBlocksNoOther(runner, await measureTicksToServe(runner), 'commit'),
  },
  {
    id: 'no-lock-over-namesakes',
    title:
      'two composites have a child of the same name with the very same act; the read of one is not answered, in its prepare and then in its commit, and the other is driven from prepare to its effect meanwhile',
    clauses: ['CEF-PRE-19'],
    hint: 'key a lock by composite and child together: neither the name of a child nor its act belongs to one composite',
    needs: ['concurrency'],
    steps: async (runner) => {
      const limitTicks = await measureTicksToServe(runner);
      for (const request of ['prepare', 'commit'] as const)
        await checkPausedReadBlocksNoOther(runner, limitTicks, request, NAMESAKE);
    },
  },
  {
    id: 'no-lock-over-a-composite',
    title:
      'two children of one composite are at this sink: one is prepared while the provider has not answered the reservation of the other, and posted while it has not answered the post of the other',
    clauses: ['CEF-PRE-19'],
    hint: 'hold locks per child: a composite has no state at a sink that its children must take turns for',
    needs: ['world.reserve', 'concurrency'],
    steps: async (context) => {
      const { trial } = context;
      const limitTicks = await measureTicksToServe(context);
      const [slow, quick] = trial.driver.issue({ children: 2 }).children as readonly [IssuedChild, IssuedChild];
      for (const child of [slow, quick]) await trial.driver.stage(child);
      const steps = [
        { method: 'world.reserve', ask: (child: IssuedChild) => trial.driver.prepare(child) },
        { method: 'world.post', ask: (child: IssuedChild) => trial.driver.commit(child) },
      ] as const;
      for (const { method, ask } of steps) {
        if (method === 'world.post') trial.driver.decide(slow, 'COMMIT');
        const injected = trial.driver.inject(method, { kind: 'reply held back' }, 1, slow.compositeId);
        const open = await context[method === 'world.post' ? 'sendUntilInjectedOrSkip' : 'sendUntilInjected'](
          injected,
          `it calls ${method}`,
          () => ask(slow),
        );
        let isResumed = false;
        const other = ask(quick).then((answer) => ({ outcome: decisionOrErrorOf(answer), wasBlocked: isResumed }));
        await waitAtMostTicks(limitTicks, other);
        isResumed = true;
        injected.resume();
        await open.response;
        const { outcome, wasBlocked } = await other;
        const message = wasBlocked
          ? `a child was answered only once ${method} was answered for its sibling`
          : `while ${method} is not answered for its sibling, a child gets ${outcome}`;
        context.check('CEF-PRE-19', !wasBlocked && outcome !== 'REJECTED', message);
      }
      for (const child of [slow, quick]) await context.checkFinalState(child, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
];
