/**
 * Replays a schedule of one draft on another one, as far as possible: where the two differ, and what the other draft
 * does there.
 */

import type { Observation } from '../../../model/observation.ts';
import type { StateSpace } from '../successors/state-space.ts';
import { successorsOf } from '../successors/successors.ts';
import type { Path, PathStep } from './path.ts';
import { observationsOf } from './step-words.ts';

export interface Divergence {
  /** Number of steps that both drafts take. */
  readonly common: number;
  /**
   * Observations of the other draft in place of the next one. Empty if the step is impossible there or shows nothing.
   */
  readonly instead: readonly Observation[];
}

/** Null if the other draft takes all steps. */
export function divergenceOf(rows: StateSpace, { steps }: Path, nameOf: (place: number) => string): Divergence | null {
  let states: readonly Int32Array[] = [rows.initial];
  for (const [common, step] of steps.entries()) {
    const possible = states.flatMap((state) =>
      successorsOf(rows, state).filter(({ name, child }) => name === step.name && child === step.child),
    );
    const wanted = step.said.map(body);
    const same = possible.filter((each) => alike(observationsOf({ rows, nameOf }, each), wanted) === wanted.length);
    const exact = same.filter(({ said }) => said.length === wanted.length);
    if (exact.length === 0) {
      const nearest = possible
        .map((each) => observationsOf({ rows, nameOf }, each))
        .toSorted((a, b) => alike(b, wanted) - alike(a, wanted))[0];
      return { common, instead: nearest ?? [] };
    }
    states = [...new Map(exact.map(({ next }) => [next.join(), next])).values()];
  }
  return null;
}

/** The length of the common beginning. */
function alike(seen: readonly Observation[], wanted: readonly string[]): number {
  const differs = wanted.findIndex((each, index) => seen[index] === undefined || body(seen[index]) !== each);
  return differs < 0 ? wanted.length : differs;
}

/** Compares observations without their position. */
const body = (observation: PathStep['said'][number]): string => JSON.stringify({ ...observation, seq: 0, at: 0 });
