/** The verdicts on what must end, from a search that keeps its graph. */
import type { Property } from '../../../properties/property.ts';
import type { ExploredProperty } from '../../../properties/results/result.ts';
import { type Pausing, unlessDropped } from '../../../sims/model-checker/pace.ts';
import { reporting, type Slices } from '../../../sims/model-checker/slices.ts';
import { boundedBecause } from '../../../sims/model-checker/verification-result.ts';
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
  const { size: states } = graph.visited;
  const bounded = boundedBecause({ ended: graph.ended, states }, limits);
  const remedy = isExact ? '; a network that repeats and never loses has by far the largest graph' : '';
  const progress = { phase: 'cycles', states, waiting: 0, depth: 0, bytes: 0 };
  const analysis = findingsIn({ system, graph, bounded, remedy }, lively, mayStandStill);
  const { result, isInterrupted } = yield* unlessDropped(analysis, progress, graph.ended === 'interrupted');
  if (result?.isDoubtful === true && !isInterrupted)
    return yield* livenessOf(system, lively, { ...options, symmetry: false }, mayStandStill);
  const { verdicts, standstill } = result ?? droppedFindings(lively, mayStandStill);
  const cut = graph.cuts === 0 ? '' : '; schedules that leave the bounds are not followed';
  const words = `on ${states} states, with weak fairness and finitely many faults${cut}`;
  return { verdicts, words, isInterrupted, isFull: space.isFull, standstill };
}

interface KeptGraph {
  readonly system: OpenSystem;
  readonly graph: Search;
  /** Why it is incomplete, and what follows that in an excuse. */
  readonly bounded: string | null;
  readonly remedy: string;
}

interface Findings extends Pick<Liveness, 'verdicts' | 'standstill'> {
  /** It has cycles under symmetry, so it has to be searched again without. */
  readonly isDoubtful: boolean;
}

const DROPPED = 'the search for cycles was interrupted';

const unknownStandstill = (why: string): string => `whether every timer can fire is not known: ${why}`;

const droppedFindings = (lively: readonly Property[], mayStandStill: boolean): Findings => ({
  verdicts: new Map(lively.map((property) => [property, { verdict: 'not judged', excuse: DROPPED }])),
  standstill: mayStandStill ? unknownStandstill(DROPPED) : undefined,
  isDoubtful: false,
});

function* findingsIn(kept: KeptGraph, lively: readonly Property[], mayStandStill: boolean): Pausing<Findings> {
  const { system, graph, bounded } = kept;
  const owedBy = new Map<Property, Owed>();
  for (const property of lively) {
    const owed = yield* owedIn(graph, obligationOf(graph.space, system.properties.indexOf(property)));
    if (graph.space.symmetry !== undefined && owed.hasCycles)
      return { ...droppedFindings(lively, mayStandStill), isDoubtful: true };
    owedBy.set(property, owed);
  }
  const verdicts = new Map<Property, Judged>();
  for (const [property, owed] of owedBy) verdicts.set(property, yield* judged(kept, property, owed));
  if (!mayStandStill) return { verdicts, standstill: undefined, isDoubtful: false };
  const standstill = bounded === null ? yield* standstillIn(graph) : unknownStandstill(bounded);
  return { verdicts, standstill, isDoubtful: false };
}

function* judged(kept: KeptGraph, property: Property, { lasso, hasArisen, owers }: Owed): Pausing<Judged> {
  const { system, graph, bounded, remedy } = kept;
  const { space } = graph;
  const place = system.properties.indexOf(property);
  if (lasso !== undefined) {
    const walk = walkAlongLasso(new Walk(space), graph, lasso, place);
    return { verdict: 'violated', excuse: null, counterexample: counterexampleOf(system, walk, property) };
  }
  if (bounded !== null)
    return { verdict: 'not judged', excuse: `not violated so far, and its graph is incomplete: ${bounded}${remedy}` };
  const bound = graph.cuts > graph.full ? '`within`' : 'the capacity';
  const deadline = space.conditions.claims.findIndex((claim) => claim.place === place && claim.within !== undefined);
  const mayBeCutOff = graph.cuts > 0 && system.compiled.monitors.width === 0;
  if (mayBeCutOff && (yield* isCutOff(graph, owers, obligationOf(space, place))))
    return {
      verdict: 'not judged',
      excuse: `${bound} cuts every way to its goal from a state that owes it: raise that bound, or let the machine itself give up`,
    };
  if (graph.cuts > 0 && deadline >= 0 && (yield* hidesDeadline(graph, deadline)))
    return {
      verdict: 'not judged',
      excuse: `${bound} ends schedules before the deadline, which may be missed beyond it: raise that bound`,
    };
  return hasArisen ? { verdict: 'held', excuse: null } : NEVER_ARISES;
}
