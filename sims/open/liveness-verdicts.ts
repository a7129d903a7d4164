/** The verdicts on what must end, from a search that keeps its graph. */
import type { Property } from '../../properties/property.ts';
import type { ExploredProperty } from '../../properties/results/result.ts';
import { reporting, type Slices } from '../explorer/slices.ts';
import { boundedBecause } from '../explorer/verified.ts';
import { type Counterexample, counterexampleOf, obligationOf, walkAlongLasso } from './counterexamples.ts';
import { hidesDeadline, isCutOff, standstillIn } from './hidden.ts';
import { type Owed, owedIn } from './liveness.ts';
import { type Limits, Search } from './search.ts';
import { Space, type SpaceOptions } from './space.ts';
import type { OpenSystem } from './system.ts';
import { Walk } from './walk.ts';

export interface Judged extends Pick<ExploredProperty, 'verdict' | 'excuse'> {
  readonly counterexample?: Counterexample;
}

export const NEVER_ARISES: Judged = { verdict: 'not exercised', excuse: 'its first condition never holds' };

export interface Liveness {
  /** Whether the capacity has cut something. */
  readonly isFull: boolean;
  /** Why time cannot go on somewhere. */
  readonly standstill: string | undefined;
  readonly verdicts: ReadonlyMap<Property, Judged>;
  readonly words: string;
  readonly isInterrupted: boolean;
}

export function* livenessOf(
  system: OpenSystem,
  lively: readonly Property[],
  options: Limits & Omit<SpaceOptions, 'isExact'>,
  mayStandStill: boolean,
  searched?: Space,
): Slices<Liveness> {
  const { order, loses, repeats } = system.compiled.model.network;
  /** A message that is owed once and may be repeated must not stay for ever, or all its repeats would be owed too. */
  const isExact = order === 'none' && repeats && !loses;
  const space =
    searched !== undefined && (searched.isExact || !isExact)
      ? searched
      : new Space(system.compiled, { ...options, isExact });
  const limits = { mostBytes: options.mostBytes, mostStates: options.mostStates };
  const slices = new Search(space, { ...limits, keepsEdges: true }).run();
  const graph = yield* reporting(slices, (progress) => ({ ...progress, phase: 'liveness' }));
  const placeOf = (property: Property): number => system.properties.indexOf(property);
  const owed = lively.map((property) => owedIn(graph, obligationOf(space, placeOf(property))));
  const isInterrupted = graph.ended === 'interrupted';
  const isDoubtful = space.symmetry !== undefined && owed.some(({ hasCycles }) => hasCycles);
  if (isDoubtful && !isInterrupted)
    return yield* livenessOf(system, lively, { ...options, symmetry: false }, mayStandStill);
  const bounded = boundedBecause({ ended: graph.ended, states: graph.visited.size }, limits);
  const remedy = isExact ? '; a network that repeats and never loses has by far the largest graph' : '';
  const judged = (property: Property, { lasso, hasArisen, owers }: Owed): Judged => {
    if (lasso !== undefined && !isDoubtful) {
      const walk = walkAlongLasso(new Walk(space), graph, lasso, placeOf(property));
      return { verdict: 'violated', excuse: null, counterexample: counterexampleOf(system, walk, property) };
    }
    if (bounded !== null)
      return { verdict: 'not judged', excuse: `not violated so far, and its graph is incomplete: ${bounded}${remedy}` };
    const bound = graph.cuts > graph.full ? '`within`' : 'the capacity';
    const deadline = space.conditions.claims.findIndex(
      ({ place, within }) => place === placeOf(property) && within !== undefined,
    );
    if (
      graph.cuts > 0 &&
      system.compiled.monitors.width === 0 &&
      isCutOff(graph, owers, obligationOf(space, placeOf(property)))
    )
      return {
        verdict: 'not judged',
        excuse: `${bound} cuts every way to its goal from a state that owes it: raise that bound, or let the machine itself give up`,
      };
    if (graph.cuts > 0 && deadline >= 0 && hidesDeadline(graph, deadline))
      return {
        verdict: 'not judged',
        excuse: `${bound} ends schedules before the deadline, which may be missed beyond it: raise that bound`,
      };
    return hasArisen ? { verdict: 'held', excuse: null } : NEVER_ARISES;
  };
  const cut = graph.cuts === 0 ? '' : '; schedules that leave the bounds are not followed';
  return {
    verdicts: new Map(lively.map((property, index) => [property, judged(property, owed[index] as Owed)])),
    words: `on ${graph.visited.size} states, with weak fairness and finitely many faults${cut}`,
    isInterrupted,
    isFull: space.isFull,
    standstill: !mayStandStill
      ? undefined
      : bounded === null
        ? standstillIn(graph)
        : `whether every timer can fire is not known: ${bounded}`,
  };
}
