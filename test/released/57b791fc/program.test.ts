/** The exports that 57b791fc added: fault plans, schedules for fast-check, hooks as a function, and several logs. */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { SinkHooks } from '../../../extras/production/sink/index.ts';
import {
  type CreateHooks,
  checkPartyLog,
  type FailureStyle,
  failureMessage,
  type HookFields,
  type HooksInstance,
  type HooksSetting,
  runConformance,
} from '../../../index.ts';
import {
  type CompositePlan,
  type CompositePlanEntry,
  compositeModel,
  type HooksSchedule,
  hooksSchedules,
  type Model,
  type ModelOptions,
  type PlanRun,
  type RunScheduleOptions,
  runSchedule,
  type ScheduleRun,
  type SinkSchedule,
  sinkSchedules,
  type TaskPlan,
  type TaskPlanEntry,
  taskModel,
} from '../../../runs/fast-check/index.ts';
import { fullTest } from '../../level.ts';

const stored = (name: string) => fileURLToPath(new URL(`stored/${name}`, import.meta.url));
const json = (name: string) => JSON.parse(readFileSync(stored(name), 'utf8'));
const drawn = json('plans/drawn.json');

it('runs the plans of a composite that were kept as examples', () => {
  const document = stored('documents/invoice-strict.composite.json');
  const lost: CompositePlanEntry = { fault: 'message lost', link: 'coordinator -> pay', nth: 2 };
  const { plans, run } = compositeModel(document);
  const examples: [CompositePlan][] = [[[lost]], ...drawn.composite.map((plan: CompositePlan) => [plan])];
  fc.assert(
    fc.property(plans, (plan) => run(plan).assertHolds('T1')),
    { seed: 1, numRuns: 30, examples },
  );

  const mutant: ModelOptions = { draft: 'reference+M-17' };
  const abandoned: CompositePlan = [
    lost,
    { fault: 'crash', party: 'coordinator', afterStep: 5, forMs: 1000 },
    { with: 'no restart of the coordinator' },
  ];
  expect(() => compositeModel(document, mutant).run(abandoned).assertHolds()).toThrow(/NoSplit|T1/);
});

it('runs the plans of a task', () => {
  const task: Model<string, TaskPlanEntry> = taskModel(stored('documents/purchase.task.json'));
  const canceled: PlanRun<string, TaskPlanEntry> = task.run(json('plans/cancel.json') as TaskPlan);
  expect([canceled.unapplied, canceled.violations]).toEqual([[], []]);
  for (const plan of drawn.task) expect(task.run(plan).violations).toEqual([]);
});

const states = new Map<string, string>();
const hooksThat =
  (closeUnknownKeys: boolean): CreateHooks =>
  ({ dataDir }: HooksSetting): HooksInstance => {
    const move = ({ key }: HookFields, from: string | undefined, to: string) => {
      if (states.get(dataDir + key) === from) states.set(dataDir + key, to);
      return states.get(dataDir + key);
    };
    return {
      reserve: (fields: HookFields) => (move(fields, undefined, 'held') === 'released' ? 'refused' : 'done'),
      post: (fields: HookFields) => (move(fields, 'held', 'posted') === 'posted' ? 'done' : 'refused'),
      release(fields: HookFields) {
        move(fields, 'held', 'released');
        if (closeUnknownKeys) move(fields, undefined, 'released');
        return 'done';
      },
      lookup: ({ key }: HookFields) => (states.get(dataDir + key) === 'posted' ? 'done' : 'absent'),
    } satisfies SinkHooks;
  };

fullTest('runs the schedules of hooks and of a sink', async () => {
  const runs: ScheduleRun[] = [];
  const options: RunScheduleOptions = { afterwards: (run) => void runs.push(run) };
  const ofHooks: HooksSchedule[] = [...drawn.hooks, ...fc.sample(hooksSchedules(), { seed: 2, numRuns: 1 })];
  for (const schedule of ofHooks) await runSchedule('hooks', hooksThat(true), schedule, options);
  const ofSink: SinkSchedule[] = [...drawn.sink, ...fc.sample(sinkSchedules(), { seed: 2, numRuns: 1 })];
  for (const schedule of ofSink) await runSchedule('sink', 'builtin:reference', schedule, options);
  expect(runs).toHaveLength(ofHooks.length + ofSink.length);
});

it('explains the failure of hooks that are a function', async () => {
  const { result } = await runConformance('hooks', hooksThat(false), { cases: ['hooks-overtaking'], always() {} });
  expect(failureMessage(result, { verbose: true } satisfies FailureStyle)).toContain('HOOK-RELEASE');
});

fullTest('checks the logs of several parties together', async () => {
  const logs = readdirSync(stored('logs')).map((name) => stored(`logs/${name}`));
  const system = stored('documents/two-phase-refinement.ts');
  expect(await checkPartyLog({ logs }, { system, complete: true })).toMatchObject({ exitCode: 1 });
});
