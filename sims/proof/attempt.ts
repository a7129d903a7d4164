/** Proves as much of some problems as views can. A property that fails is taken out, and the rest are tried again. */
import { counting, type Slices } from '../explorer/slices.ts';
import { checking } from './checker.ts';
import { Fixpoint } from './fixpoint.ts';
import { BeyondViews, Moves } from './moves.ts';
import type { Obstacle, Problem, View } from './problem.ts';
import { rankingsOf } from './ranking.ts';
import { viewText } from './view-words.ts';

/** One set of faults. Its properties are shared out among several problems, because monitors multiply each other's states. */
export interface ProofSetting {
  readonly name: string;
  readonly problems: readonly Problem[];
}

export interface Unproved {
  readonly why: string;
  readonly view: string | null;
}

/** Where a view stands in the summary of the invariant: `[given, state]`. */
export type Summary = (moves: Moves, view: View) => readonly [string, string];

export const idsOf = ({ monitors, claims, goal }: Problem): readonly string[] =>
  [...claims, ...monitors, ...(goal === undefined ? [] : [goal])].map(({ id }) => id);

export class Attempt {
  readonly unproved = new Map<string, Unproved>();
  /** The properties that had an occasion to fail. */
  readonly exercised = new Set<string>();
  /** By setting: the size of the confirmed invariants. */
  readonly views = new Map<string, number>();
  /** From the first problem of each setting. */
  readonly summary = new Map<string, Set<string>>();
  private interrupted = false;
  private readonly wanted: readonly string[];
  private readonly mostViews: number;
  private readonly summarize: Summary;

  constructor(wanted: readonly string[], mostViews: number, summarize: Summary) {
    this.wanted = wanted;
    this.mostViews = mostViews;
    this.summarize = summarize;
  }

  *trying(settings: readonly ProofSetting[]): Slices<void> {
    for (const { name, problems } of settings)
      for (const [index, whole] of problems.entries())
        for (let problem = this.restOf(whole); idsOf(problem).length > 0; problem = this.restOf(whole)) {
          const moves = new Moves(problem);
          const found = yield* counting(name, this.solving(moves));
          if (found instanceof Fixpoint) {
            this.note(name, moves, found, index === 0);
            break;
          }
          const view = found.view === undefined ? null : viewText(moves, found.view);
          for (const id of found.ids) this.unproved.set(id, { why: `with ${name}, ${found.why}`, view });
        }
  }

  private restOf({ monitors, claims, goal, ...rest }: Problem): Problem {
    const isLeft = ({ id }: { readonly id: string }): boolean => this.wanted.includes(id) && !this.unproved.has(id);
    return {
      ...rest,
      monitors: monitors.filter(isLeft),
      claims: claims.filter(isLeft),
      ...(goal !== undefined && isLeft(goal) && { goal }),
    };
  }

  /** The invariant, only once the checker has confirmed it. */
  private *solving(moves: Moves): Slices<Fixpoint | Obstacle, number> {
    const ids = idsOf(moves.problem);
    const stop = (): Obstacle => {
      this.interrupted = true;
      return { ids, why: 'the proof was interrupted' };
    };
    if (this.interrupted || (yield 0) === true) return stop();
    try {
      const fixpoint = new Fixpoint(moves);
      const end = yield* fixpoint.growing(this.mostViews);
      if (end === 'interrupted') return stop();
      if (end === 'too many')
        return {
          ids,
          why: `there are more than ${this.mostViews} views: give prove a higher --max-views, or fewer faults`,
        };
      if (end !== 'closed') return end;
      const { goal } = moves.problem;
      const rankings = goal === undefined ? undefined : rankingsOf(moves, fixpoint, goal);
      if (rankings !== undefined && 'why' in rankings) return rankings;
      for (const checked of checking(moves, fixpoint.views, rankings)) if ((yield checked) === true) return stop();
      return fixpoint;
    } catch (error) {
      if (error instanceof BeyondViews) return { ids, why: error.message };
      throw error;
    }
  }

  private note(setting: string, moves: Moves, { views, exercised }: Fixpoint, isSummed: boolean): void {
    this.views.set(setting, (this.views.get(setting) ?? 0) + views.length);
    const idle = moves.problem.monitors.filter((_, bit) => ((exercised >> bit) & 1) === 0).map(({ id }) => id);
    for (const id of idsOf(moves.problem)) if (!idle.includes(id)) this.exercised.add(id);
    if (!isSummed) return;
    const pairs = new Map(views.map((view) => [view.shared * moves.locals.all.length + view.local, view]));
    for (const view of pairs.values()) {
      const [given, state] = this.summarize(moves, view);
      this.summary.set(given, (this.summary.get(given) ?? new Set<string>()).add(state));
    }
  }
}
