/** Proves as much of some problems as views can. A property that fails is taken out, and the rest are tried again. */
import type { Tables } from '../../model/composite/changed-transitions.ts';
import { counting, type Slices } from '../model-checker/slices.ts';
import { checking } from './checker.ts';
import { Fixpoint } from './fixpoint.ts';
import { BeyondViews, Moves } from './moves.ts';
import type { Claim, Obstacle, Problem, Situation, View } from './problem.ts';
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

export const idsOf = ({ monitors, claims, exclusions = [], goal }: Problem): readonly string[] =>
  [...claims, ...exclusions, ...monitors, ...(goal === undefined ? [] : [goal])].map(({ id }) => id);

/** A view with which the situation may arise. Undefined if it never does. */
function arisingIn(moves: Moves, { wholes }: Fixpoint, situation: Situation): View | undefined {
  return wholes.map((members) => moves.witnessAmong(members, situation)).find((view) => view !== undefined);
}

/** The properties of a problem that have an occasion to fail in some view. */
function exercisedIn(moves: Moves, fixpoint: Fixpoint): readonly string[] {
  const { monitors, claims, exclusions = [], goal } = moves.problem;
  const comesUp = (claim: Claim): boolean =>
    fixpoint.views.some((view) => claim.comesUp?.(...moves.remembered(view)) !== false);
  return [
    ...monitors.filter((_, bit) => ((fixpoint.exercised >> bit) & 1) === 1),
    ...[...claims, ...(goal === undefined ? [] : [goal])].filter(comesUp),
    ...exclusions.filter(({ occasion }) => arisingIn(moves, fixpoint, occasion) !== undefined),
  ].map(({ id }) => id);
}

export class Attempt {
  readonly unproved = new Map<string, Unproved>();
  /** The properties that had an occasion to fail. */
  readonly exercised = new Set<string>();
  /** By setting: the size of the confirmed invariants. */
  readonly views = new Map<string, number>();
  /** From the first problem of each setting. */
  readonly summary = new Map<string, Set<string>>();
  /** The machines' tables of the confirmed invariants. They record the transitions that came up. */
  readonly tables: Tables[] = [];
  private interrupted = false;
  private readonly wanted: readonly string[];
  private readonly mostViews: number;
  private readonly summarize: Summary | undefined;

  constructor(wanted: readonly string[], mostViews: number, summarize?: Summary) {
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

  private restOf({ monitors, claims, exclusions = [], goal, ...rest }: Problem): Problem {
    const isLeft = ({ id }: { readonly id: string }): boolean => this.wanted.includes(id) && !this.unproved.has(id);
    return {
      ...rest,
      monitors: monitors.filter(isLeft),
      claims: claims.filter(isLeft),
      exclusions: exclusions.filter(isLeft),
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
      const { exclusions = [], goal } = moves.problem;
      for (const { id, excluded } of exclusions) {
        const view = arisingIn(moves, fixpoint, excluded);
        if (view !== undefined) return { ids: [id], view, why: 'what it excludes may arise with this view' };
      }
      const rankings = goal === undefined ? undefined : rankingsOf(moves, fixpoint, goal);
      if (rankings !== undefined && 'why' in rankings) return rankings;
      for (const checked of checking(moves, fixpoint.views, rankings)) if ((yield checked) === true) return stop();
      return fixpoint;
    } catch (error) {
      if (error instanceof BeyondViews) return { ids, why: error.message };
      throw error;
    }
  }

  private note(setting: string, moves: Moves, fixpoint: Fixpoint, isSummed: boolean): void {
    const { views } = fixpoint;
    this.views.set(setting, (this.views.get(setting) ?? 0) + views.length);
    this.tables.push(moves.machines);
    for (const id of exercisedIn(moves, fixpoint)) this.exercised.add(id);
    if (!isSummed || this.summarize === undefined) return;
    /** Without a log, the head says what has been decided. */
    const wholeOf = ({ heads, shared }: View): number => (moves.problem.ghost === undefined ? heads : shared);
    const pairs = new Map(views.map((view) => [wholeOf(view) * moves.locals.values.length + view.local, view]));
    for (const view of pairs.values()) {
      const [given, state] = this.summarize(moves, view);
      this.summary.set(given, (this.summary.get(given) ?? new Set<string>()).add(state));
    }
  }
}
