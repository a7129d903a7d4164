/**
 * Walks down the trees of faults of a role's base scenarios: a single fault, then a second one at a call that this run
 * made, and so on. A walk depends only on its number, the seed and the runs that it passes, so walks can be dealt out, and
 * more of them only add schedules. Nothing here plays anything.
 */
import { Dice } from './dice.ts';
import { type FaultKind, type FaultSchedule, type Injection, scheduleText } from './faults.ts';
import type { Point } from './injector.ts';

/** The calls of a run that passed, and in which all its faults struck. */
export interface Calls {
  readonly points: readonly Point<string>[];
  readonly struck: readonly number[];
}

export interface Branch {
  /** Index of the base scenario. */
  readonly base: number;
  readonly steps: FaultSchedule<string>;
}

export const branchText = ({ base, steps }: Branch): string => `${base}: ${scheduleText(steps)}`;

/** Calls that differ only in digits are of one kind. */
const kindOf = (call: string): string => call.replace(/\d+/g, '');

const injectionsAt = (point: Point<string>): readonly { point: Point<string>; injection: Injection<string> }[] =>
  point.faults.map((fault) => ({ point, injection: { at: point.id, fault } }));

export class Walks {
  /** Every single fault of every base. Each fault is tried at each kind of call before any is tried there twice. */
  private readonly singles: readonly Branch[];
  private readonly usual: readonly ReadonlySet<string>[];
  private readonly kinds: Readonly<Record<string, FaultKind>>;
  private readonly seed: string;

  /** `roots`: for each base its run without faults, unless that failed. */
  constructor(roots: readonly (Calls | undefined)[], kinds: Readonly<Record<string, FaultKind>>, seed: string) {
    this.kinds = kinds;
    this.seed = seed;
    this.usual = roots.map((root) => new Set(root?.points.map(({ id }) => id)));
    const all = roots.flatMap((root, base) =>
      (root?.points ?? []).flatMap(injectionsAt).map((each) => ({ ...each, base })),
    );
    const tried = new Map<string, number>();
    this.singles = this.likeliestFirst('singles', all, ({ injection }) => this.weightOf(injection))
      .map(({ base, point, injection }) => {
        const kind = `${injection.fault} ${kindOf(point.call)}`;
        const round = tried.get(kind) ?? 0;
        tried.set(kind, round + 1);
        return { round, branch: { base, steps: [injection] } };
      })
      .sort((a, b) => a.round - b.round)
      .map(({ branch }) => branch);
  }

  /** Where a walk begins. `lap`: how many earlier walks began there. Undefined if no base has a call. */
  start(walk: number): { readonly branch: Branch; readonly lap: number } | undefined {
    const branch = this.singles[walk % this.singles.length];
    return branch && { branch, lap: Math.floor(walk / this.singles.length) };
  }

  /**
   * The branch with one more fault; each `rank` gives another. Favoured are calls that only a fault leads to (retries,
   * compensation, recovery), the calls that come next, and kills. Undefined if there are not so many.
   */
  next(branch: Branch, { points, struck }: Calls, rank: number): Branch | undefined {
    const from = (struck.at(-1) ?? -1) + 1;
    const later = points.slice(from).flatMap((point, gap) => injectionsAt(point).map((each) => ({ ...each, gap })));
    const chosen = this.likeliestFirst(branchText(branch), later, ({ injection, gap }) => {
      const isNew = this.usual[branch.base]?.has(injection.at) !== true;
      const kills = this.kinds[injection.fault]?.kills === true;
      return this.weightOf(injection) * (isNew ? 4 : 1) * (gap < 2 ? 2 : 1) * (kills ? 2 : 1);
    })[rank];
    return chosen && { base: branch.base, steps: [...branch.steps, chosen.injection] };
  }

  private weightOf({ fault }: Injection<string>): number {
    return this.kinds[fault]?.weight ?? 1;
  }

  /** A weighted shuffle (Efraimidis and Spirakis). */
  private likeliestFirst<Item>(name: string, items: readonly Item[], weightOf: (item: Item) => number): Item[] {
    const dice = new Dice(`${this.seed}/${name}`);
    return items
      .map((item) => ({ item, lot: dice.fraction() ** (1 / weightOf(item)) }))
      .sort((a, b) => b.lot - a.lot)
      .map(({ item }) => item);
  }
}
