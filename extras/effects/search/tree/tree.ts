/**
 * Says which schedules the search tries, and in which order; `tree-search.ts` runs them. A schedule gets a further fault only at calls that its own run made
 * after its last fault, so the tree is learnt from the program. A point's `id` is its `call` with a number, as in `pay/charge.do#1`. A point with `isAlone`
 * ends a schedule: no further fault follows one that is injected there.
 */
import * as z from 'zod';
import {
  FAULT_NAMES,
  type FaultName,
  type FaultSchedule,
  faultNamed,
  faultNameSchema,
  type Injection,
  scheduleText,
} from '../../../../conformance/harness/search/faults.ts';
import type { InjectionPoint } from '../../../../conformance/harness/search/injector.ts';
import { SeededChoices } from '../../../../sims/run/choices.ts';

/** What the tree search needs to know of a run. `../run.ts` adds what the report needs. */
export interface SearchedRun {
  readonly points: readonly InjectionPoint[];
  /** For each fault that was injected, the index of its point. */
  readonly struck: readonly number[];
  /** The labels (ids) of the cases that the run violated. Failures with one label are reported as one. */
  readonly broken: readonly string[];
  /** Why the run has no verdict; null if it has one. */
  readonly unjudged: string | null;
  /** How the run ended. This text is equal in two runs that differ only in retries. */
  readonly ending: string;
  /** A digest of every try and effect, without the faults. It is equal in two runs that are expected to react alike to a further fault. */
  readonly history: string;
  /** If this run was joined from several, one for each action: the `callSequenceOf` each of them. */
  readonly shapes?: readonly string[] | undefined;
}

export const searchedRunSchema = z.object({
  points: z.array(
    z.object({
      id: z.string(),
      call: z.string(),
      faults: z.array(faultNameSchema),
      isAlone: z.literal(true).optional(),
    }),
  ),
  struck: z.array(z.int().min(0)),
  broken: z.array(z.string()),
  unjudged: z.string().nullable(),
  ending: z.string(),
  history: z.string(),
  shapes: z.array(z.string()).optional(),
});

export interface ScheduleWithRun<Run extends SearchedRun = SearchedRun> {
  readonly schedule: FaultSchedule;
  readonly run: Run;
}

export const gotAllItsFaults = ({ schedule, run }: ScheduleWithRun): boolean => run.struck.length === schedule.length;

/** What follows a failure mostly follows from it, so a run that failed is not extended. */
const canGrow = (node: ScheduleWithRun): boolean =>
  gotAllItsFaults(node) && node.run.broken.length === 0 && node.run.unjudged === null;

const laterPoints = ({ run }: ScheduleWithRun): readonly InjectionPoint[] => {
  const latest = run.struck.at(-1) ?? -1;
  return run.points[latest]?.isAlone ? [] : run.points.slice(latest + 1);
};

const extended = ({ schedule }: ScheduleWithRun, { id, faults }: InjectionPoint): FaultSchedule[] =>
  faults.map((fault) => [...schedule, { at: id, fault }]);

/** Every schedule with one more fault. */
export const childrenOf = (node: ScheduleWithRun): readonly FaultSchedule[] =>
  canGrow(node) ? laterPoints(node).flatMap((point) => extended(node, point)) : [];

/** Returns a text that is equal for two runs with the same calls and the same ending, apart from immediate retries. */
export function callSequenceOf({ points, ending }: SearchedRun): string {
  const calls = points.filter(({ isAlone }) => !isAlone).map(({ call }) => call);
  return JSON.stringify([calls.filter((call, index) => call !== calls[index - 1]), ending]);
}

/**
 * The children of a level that three heuristics keep:
 * 1. After a fault that a retry has repaired, only that retry gets another fault.
 * 2. Of the faults at one call that led to the same history, only the first is extended.
 * 3. Only calls that the run without faults never makes get every fault; the others get those whose `inPairs` says `always`, or `at a retry` if the call got
 *    the previous fault.
 */
export function prunedChildren(level: readonly ScheduleWithRun[], root: SearchedRun): readonly FaultSchedule[] {
  const usual = new Set(root.points.map(({ call }) => call));
  const seen = new Set<string>();
  return level.filter(canGrow).flatMap((node) => {
    const { schedule, run } = node;
    const historyKey = JSON.stringify([schedule.map(({ at }) => at), run.history]);
    if (seen.has(historyKey)) return [];
    seen.add(historyKey);
    const hit = run.points[run.struck.at(-1) ?? -1]?.call;
    const isRepairedByRetry = (root.shapes ?? [callSequenceOf(root)]).includes(callSequenceOf(run));
    return laterPoints(node)
      .filter(({ call }) => !isRepairedByRetry || call === hit)
      .flatMap((point) => {
        const isKept = (fault: FaultName) => {
          const { inPairs } = faultNamed(fault);
          return !usual.has(point.call) || inPairs === 'always' || (inPairs === 'at a retry' && point.call === hit);
        };
        return extended(node, { ...point, faults: point.faults.filter(isKept) });
      });
  });
}

/** Whether a fault is run and reported after all others. */
export type ComesLast = (injection: Injection) => boolean;

/** Sorts schedules by their last fault. Calls that only an earlier fault leads to come first, then the faults in the order of `FAULT_NAMES`. */
export function likeliestFirst(
  schedules: readonly FaultSchedule[],
  root: SearchedRun,
  comesLast?: ComesLast,
): readonly FaultSchedule[] {
  const usual = new Set(root.points.map(({ call }) => call));
  const rank = (schedule: FaultSchedule): number => {
    const last = schedule.at(-1);
    if (last === undefined) return 0;
    if (comesLast?.(last)) return 2 * FAULT_NAMES.length;
    const isUsual = usual.has(last.at.slice(0, last.at.lastIndexOf('#')));
    return (isUsual ? FAULT_NAMES.length : 0) + FAULT_NAMES.indexOf(last.fault);
  };
  return schedules.toSorted((a, b) => rank(a) - rank(b));
}

/** The faults that are tried first. Each of these finds mistakes that those before it do not. Most other faults are variants of one of them. */
const LEADING: readonly FaultName[] = [
  'repeat',
  'webhook-twice',
  'kill-after',
  'deaf',
  'down',
  'followed',
  'overlap',
  'refused',
  'rival',
  'restart',
  'webhook-late',
];
/** In `interleavedByFaultKind`, a leading fault gets this many turns for each turn of another fault. */
const LEAD = 3;
const LAST_ROUND = Number.MAX_SAFE_INTEGER;

/**
 * Returns the order in which single faults are run. Kinds of faults, actions and pairs of caller and callee take turns, so that none with hundreds of points
 * keeps the others waiting.
 */
export function interleavedByFaultKind(
  schedules: readonly FaultSchedule[],
  comesLast?: ComesLast,
): readonly FaultSchedule[] {
  const turns = new Map<string, number>();
  return schedules
    .map((schedule) => {
      const [first, second] = schedule;
      if (first === undefined || second !== undefined) return { schedule, round: 0, rank: 0 };
      // Of the id `pay/worker>database sql(COMMIT)#1`, the pattern takes `pay/worker>database`.
      const queue = `${first.fault} ${/^[^/ (]*\/([\w-]+>[\w-]+)?/.exec(first.at)?.[0] ?? ''}`;
      const turn = (turns.get(queue) ?? 0) + 1;
      turns.set(queue, turn);
      /** `together` finds a race by luck. A search that ends at its first failure should end at the `rival` that forces the race. */
      if (first.fault === 'together') return { schedule, round: LAST_ROUND, rank: 0 };
      if (comesLast?.(first)) return { schedule, round: LAST_ROUND, rank: 0 };
      const rank = LEADING.indexOf(first.fault);
      return rank < 0 ? { schedule, round: turn * LEAD - 1, rank: LEADING.length } : { schedule, round: turn, rank };
    })
    .sort((a, b) => a.round - b.round || a.rank - b.rank)
    .map(({ schedule }) => schedule);
}

export const isUnforcedRace = ({ fault }: Injection): boolean =>
  faultNamed(fault).isConcurrent === true && fault !== 'rival';
export const dependsOnTiming = (step: Injection): boolean =>
  isUnforcedRace(step) || step.fault === 'hang-up' || step.fault === 'kill-during';

/** Sorts failing schedules, so that one that needs no luck comes before a free race that is no shorter. */
export function mostReproducibleFirst<Run extends SearchedRun>(
  nodes: readonly ScheduleWithRun<Run>[],
): readonly ScheduleWithRun<Run>[] {
  const first = nodes[0]?.schedule ?? [];
  const steady = nodes.filter(({ schedule }) => schedule.length <= first.length && !schedule.some(dependsOnTiming));
  return first.some(isUnforcedRace) ? [...new Set([...steady, ...nodes])] : nodes;
}

/** Returns a random number that depends on the seed and the schedule alone, so that every machine shards and samples alike. */
export const seededNumberOf = (seed: string, schedule: FaultSchedule): number =>
  new SeededChoices(`${seed}/${scheduleText(schedule)}`).pick(0, 2 ** 30);

const shuffled = (seed: string, schedules: readonly FaultSchedule[]): readonly FaultSchedule[] =>
  schedules
    .map((schedule) => ({ schedule, lot: seededNumberOf(seed, schedule) }))
    .sort((a, b) => a.lot - b.lot)
    .map(({ schedule }) => schedule);

/**
 * Draws at most `count` children, spread evenly over the planned parents. A parent's share does not depend on the runs of the others, so a machine that has run
 * only some parents draws the same children for them.
 */
export function sampledChildren(
  planned: readonly FaultSchedule[],
  level: readonly ScheduleWithRun[],
  count: number,
  seed: string,
): readonly FaultSchedule[] {
  const nodes = new Map(level.map((node) => [scheduleText(node.schedule), node]));
  return shuffled(seed, planned).flatMap((parent, index) => {
    const share = Math.ceil((count - index) / planned.length);
    const node = nodes.get(scheduleText(parent));
    return node === undefined || share <= 0 ? [] : shuffled(seed, childrenOf(node)).slice(0, share);
  });
}
