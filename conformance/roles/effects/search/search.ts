/** The search over one effects file: the generic tree search, with this role's player and result. */

import { preciseTime } from '../../../../io/clock.ts';
import { type Supervisor, supervisorProgram } from '../../../../io/power/supervisor-program.ts';
import type { Journal } from '../../../../sims/run/journal.ts';
import type { DriverOptions } from '../../../search/driver.ts';
import { scheduleText } from '../../../search/faults.ts';
import { searchTree, type TreeOptions } from '../../../search/tree-search.ts';
import type { Spec } from '../file/spec.ts';
import { withoutConsequences } from './failed-case.ts';
import type { Stop } from './levels.ts';
import type { EffectsPlan } from './plan.ts';
import { EffectsPlayer } from './player.ts';
import { prunedSingles } from './pruning.ts';
import { type EffectsResult, resultOf } from './result.ts';
import { caseIdOf, excused, type Run, runSchema } from './run.ts';
import { traced } from './tracing.ts';

export interface SearchOptions extends Required<DriverOptions> {
  readonly spec: Spec;
  /** The folder of the file. */
  readonly here: string;
  /** Its reason says why, as a clause. */
  readonly signal?: AbortSignal;
  readonly budgetMs: number | undefined;
  /** No schedule begins once so many different failures are known. */
  readonly maxFailures: number | undefined;
  readonly progress?: (text: string) => void;
  /** Told of each different failure as soon as it is seen, before it is confirmed. */
  readonly found?: (text: string) => void;
}

/** A busy machine can make a run miss its time limit, so only a hang that happens again is a failure. */
const HANGS: TreeOptions<Run>['doubt'] = {
  applies: ({ hasHung }) => hasHung,
  withdrawn: (run) =>
    excused(
      run,
      'target',
      'the program reached its time limit once, and not again: it may need a higher "limits": { "runMs": … }',
    ),
};

const treeOf = (plan: EffectsPlan): Omit<TreeOptions<Run>, 'play'> => {
  const { only, ...rest } = plan;
  return {
    ...rest,
    runSchema,
    doubt: HANGS,
    prunedSingles,
    telling: withoutConsequences,
    ...(only === null ? {} : { only: only.map(({ steps }) => steps) }),
  };
};

/** For each job, so many schedules are played before a time is estimated. */
const WARM_UP = 6;

/** `times`: when each schedule ended. Only the later half counts, since the first ones start processes and databases. */
export function secondsLeft(times: readonly number[], planned: number, jobs: number): number | undefined {
  if (times.length < Math.max(WARM_UP * jobs, Math.sqrt(planned))) return undefined;
  const later = times.slice(Math.floor(times.length / 2) - 1);
  const each = ((later.at(-1) ?? 0) - (later[0] ?? 0)) / (later.length - 1);
  return Math.ceil((each * (planned - times.length)) / 1000);
}

function supervisorFor({ clock }: Spec): Supervisor {
  return clock === undefined ? supervisorProgram() : { whyNot: 'it does not work in a file with "clock"' };
}

export async function searchEffects(plan: EffectsPlan, options: SearchOptions): Promise<EffectsResult> {
  const { spec, here, journal, part, signal, budgetMs = Infinity, maxFailures = Infinity } = options;
  const { server } = spec;
  /** Without a network of their own, two runs cannot both have one port. */
  const jobs = !plan.isContained && (typeof server?.port === 'number' || server?.url !== undefined) ? 1 : options.jobs;
  const supervisor = plan.powerLoss === true ? supervisorFor(spec) : undefined;
  const player = new EffectsPlayer({
    spec,
    here,
    isContained: plan.isContained,
    isPruned: plan.isPruned,
    /** A process that has served another schedule would bring its unsynced writes along. */
    mayReuse: plan.only === null && supervisor === undefined,
    supervisor: supervisor !== undefined && 'path' in supervisor ? supervisor.path : undefined,
    jobs,
    signal,
  });
  const began = preciseTime();
  const labels = new Set<string>();
  let times: number[] = [];
  let failed = 0;
  let stop: Stop = null;
  try {
    const tree = await searchTree<Run>({
      ...treeOf(plan),
      journal,
      part,
      jobs,
      play: player.play,
      isEnough() {
        if (labels.size >= maxFailures) stop ??= { why: 'enough failures were found', isBudget: false };
        if (preciseTime() - began > budgetMs) stop ??= { why: 'the time budget was used up', isBudget: true };
        return stop !== null;
      },
      played({ schedule, run }, done, planned) {
        if (run.broken.length > 0) failed++;
        for (const harm of run.harms.filter((each) => !labels.has(caseIdOf(each)))) {
          labels.add(caseIdOf(harm));
          options.found?.(`${harm.harm} (${scheduleText(schedule)})`);
        }
        times.push(preciseTime());
        const left = secondsLeft(times, planned, jobs);
        options.progress?.(
          `depth ${schedule.length}: ${done} of ${planned} schedules, ${failed} failed so far${left === undefined ? '' : `, about ${left} s left`}`,
        );
        if (done === planned) times = [];
      },
    });
    const ended = signal?.aborted === true ? { why: String(signal.reason), isBudget: false } : stop;
    const told = await traced(tree, { journal, jobs }, (schedule, root, record) =>
      player.play(schedule, root, true, record),
    );
    const { result, schedules } = resultOf(
      plan,
      told,
      ended,
      supervisor !== undefined && 'whyNot' in supervisor ? supervisor.whyNot : undefined,
    );
    return { result: { ...result, oddities: [...(await player.takeServerChanges()), ...result.oddities] }, schedules };
  } finally {
    await player.close();
  }
}

/** The result of all shards, from what they have kept. A schedule that is in none of them is not judged. */
export async function mergedEffects(plan: EffectsPlan, journal: Journal): Promise<EffectsResult> {
  const play = async () => undefined;
  const tree = await searchTree<Run>({ ...treeOf(plan), journal, play });
  return resultOf(plan, await traced(tree, { journal }, play), null);
}
