/**
 * Chooses the faults of the base scenarios. A *walk* begins with a single fault. It then adds a second fault at a call that the run with
 * the first has made, and so on. A walk depends only on its number, on the seed and on the runs that it passes. So shards can share the
 * walks, and a longer search only adds schedules. Nothing is run here: `../runner/batches.ts` does that.
 */
import { Dice } from './dice.ts';
import { type FaultKind, type FaultSchedule, type Injection, scheduleText } from './faults.ts';
import type { InjectionPoint } from './injector.ts';

/** The calls of a run that has passed, and in which all its faults were injected. */
export interface RunCalls {
  readonly points: readonly InjectionPoint<string>[];
  /** For each fault of the run, the index of its point. */
  readonly injectedAt: readonly number[];
}

/** A base scenario with the faults that a walk has chosen so far. */
export interface WalkBranch {
  /** The index of the base scenario. */
  readonly base: number;
  readonly steps: FaultSchedule<string>;
}

export const walkBranchText = ({ base, steps }: WalkBranch): string => `${base}: ${scheduleText(steps)}`;

/** The factors on the weight of a further fault. Programs go wrong most often while they deal with the fault before. */
const FAVOUR = {
  /** The run without faults does not make the call, so it is a retry, a compensation or a recovery. */
  unusualCall: 4,
  /** The call is among the next `NEAR_CALLS` after the fault before. */
  nearCall: 2,
  kill: 2,
} as const;
const NEAR_CALLS = 2;

/** Calls that differ only in digits, such as "s1 charge" and "s2 charge", are of one kind. */
const kindOfCall = (call: string): string => call.replace(/\d+/g, '');

const injectionsAt = ({ id, faults }: InjectionPoint<string>): readonly Injection<string>[] =>
  faults.map((fault) => ({ at: id, fault }));

export class Walks {
  /** Every single fault of every base scenario, in the order in which walks begin with them. */
  private readonly starts: readonly WalkBranch[];
  /** For each base scenario, the ids of the points that its run without faults has. */
  private readonly usualPoints: readonly ReadonlySet<string>[];
  private readonly faultKinds: Readonly<Record<string, FaultKind>>;
  private readonly seed: string;

  /** `callsByBase` has the calls of each base scenario without faults. It has undefined for a scenario that has failed even so. */
  constructor(
    callsByBase: readonly (RunCalls | undefined)[],
    faultKinds: Readonly<Record<string, FaultKind>>,
    seed: string,
  ) {
    this.faultKinds = faultKinds;
    this.seed = seed;
    this.usualPoints = callsByBase.map((calls) => new Set(calls?.points.map(({ id }) => id)));
    this.starts = this.orderSingleFaults(callsByBase);
  }

  /**
   * Returns where a walk begins, or undefined if no base scenario has a call. If there are more walks than single faults, the list begins
   * again, and `earlierWalks` says how many walks have begun at the same fault before.
   */
  start(walk: number): { readonly branch: WalkBranch; readonly earlierWalks: number } | undefined {
    const branch = this.starts[walk % this.starts.length];
    return branch && { branch, earlierWalks: Math.floor(walk / this.starts.length) };
  }

  /**
   * Returns the branch with one more fault, at a call after its last one. The possible faults are put into a seeded order, and `choice` is
   * an index into that order. Returns undefined if there are not so many.
   */
  next(branch: WalkBranch, { points, injectedAt }: RunCalls, choice: number): WalkBranch | undefined {
    const laterPoints = points.slice((injectedAt.at(-1) ?? -1) + 1);
    const candidates = laterPoints.flatMap((point, distance) =>
      injectionsAt(point).map((injection) => ({ injection, distance })),
    );
    const chosen = this.weightedShuffle(walkBranchText(branch), candidates, ({ injection, distance }) => {
      const isUsual = this.usualPoints[branch.base]?.has(injection.at) === true;
      const kills = this.faultKinds[injection.fault]?.kills === true;
      const favour =
        (isUsual ? 1 : FAVOUR.unusualCall) * (distance < NEAR_CALLS ? FAVOUR.nearCall : 1) * (kills ? FAVOUR.kill : 1);
      return this.weightOf(injection) * favour;
    })[choice];
    return chosen && { base: branch.base, steps: [...branch.steps, chosen.injection] };
  }

  /** Orders the single faults in rounds, so that each fault is tried at each kind of call before any is tried there twice. */
  private orderSingleFaults(callsByBase: readonly (RunCalls | undefined)[]): readonly WalkBranch[] {
    const singles = callsByBase.flatMap((calls, base) =>
      (calls?.points ?? []).flatMap((point) => injectionsAt(point).map((injection) => ({ base, point, injection }))),
    );
    const shuffled = this.weightedShuffle('singles', singles, ({ injection }) => this.weightOf(injection));
    const triesByKind = new Map<string, number>();
    const withRounds = shuffled.map(({ base, point, injection }) => {
      const kind = `${injection.fault} ${kindOfCall(point.call)}`;
      const round = triesByKind.get(kind) ?? 0;
      triesByKind.set(kind, round + 1);
      return { round, branch: { base, steps: [injection] } };
    });
    return withRounds.sort((a, b) => a.round - b.round).map(({ branch }) => branch);
  }

  private weightOf({ fault }: Injection<string>): number {
    return this.faultKinds[fault]?.weight ?? 1;
  }

  /** Heavier items tend to come first (the method of Efraimidis and Spirakis). The same seed and `name` give the same order. */
  private weightedShuffle<Item>(name: string, items: readonly Item[], weightOf: (item: Item) => number): Item[] {
    const dice = new Dice(`${this.seed}/${name}`);
    return items
      .map((item) => ({ item, sortKey: dice.fraction() ** (1 / weightOf(item)) }))
      .sort((a, b) => b.sortKey - a.sortKey)
      .map(({ item }) => item);
  }
}
