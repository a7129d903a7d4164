/**
 * Gives the verdicts on a model's liveness properties, for `verification.ts`. It runs a second search that keeps its edges, and looks for a fair
 * cycle on which a property stays due (`liveness.ts`). If there is none, it checks that the bounds have not hidden one (`hidden-by-bounds.ts`).
 *
 * `runAbandoningIfInterrupted` runs a long pass, and gives no result if an interruption has made it abandon that pass.
 */
import type { Property } from '../../properties/property.ts';
import type { ExploredProperty } from '../../properties/results/result.ts';
import { type PausableWork, runAbandoningIfInterrupted } from '../model-checker/pace.ts';
import { type InterruptibleWork, withReportsConverted } from '../model-checker/slices.ts';
import { whySearchStoppedEarly } from '../model-checker/verification-result.ts';
import { counterexampleOf, type GenericCounterexample, obligationOf, walkAlongLasso } from './counterexamples.ts';
import { boundsCutOffGoal, hidesDeadline, whyTimeCannotPassIn } from './hidden-by-bounds.ts';
import { analyseObligation, type DueAnalysis } from './liveness.ts';
import { GenericSearch, type Limits } from './search.ts';
import { Space, type SpaceOptions } from './space.ts';
import type { GenericSystem } from './system.ts';
import { Walk } from './walk.ts';

/** A verdict on one property. `excuse` is the explanation that the report prints beside it. */
export interface PropertyVerdictOfSearch extends Pick<ExploredProperty, 'verdict' | 'excuse'> {
  readonly counterexample?: GenericCounterexample;
}

export const NEVER_ARISES: PropertyVerdictOfSearch = {
  verdict: 'not exercised',
  excuse: 'its first condition never holds',
};

export interface Liveness {
  /** True if the network's capacity has cut a step or dropped a message. */
  readonly isFull: boolean;
  /** Why time cannot pass somewhere, if that is so. */
  readonly standstill: string | undefined;
  readonly verdicts: ReadonlyMap<Property, PropertyVerdictOfSearch>;
  /** Says for the report on how many states, and under which assumptions, liveness was checked. */
  readonly scopeText: string;
  readonly isInterrupted: boolean;
}

/** `mayStandStill` asks for the check that time can always pass. `searched` is the space of the safety search, which is reused if it is exact enough. */
export function* livenessOf(
  system: GenericSystem,
  livenessProperties: readonly Property[],
  options: Limits & Omit<SpaceOptions, 'isExact'>,
  mayStandStill: boolean,
  searched?: Space,
): InterruptibleWork<Liveness> {
  const { order, loses, repeats } = system.compiled.model.network;
  /** On such a network a message must not stay in the inbox for ever, or fairness would demand all its duplicates too. */
  const isExact = order === 'none' && repeats && !loses;
  const space =
    searched !== undefined && (searched.isExact || !isExact)
      ? searched
      : new Space(system.compiled, { ...options, isExact });
  const limits = { mostBytes: options.mostBytes, mostStates: options.mostStates };
  const slices = new GenericSearch(space, { ...limits, keepsEdges: true }).run();
  const graph = yield* withReportsConverted(slices, (progress) => ({ ...progress, phase: 'liveness' }));
  const { size: states } = graph.visited;
  const bounded = whySearchStoppedEarly({ ended: graph.ended, states }, limits);
  const remedy = isExact ? '; a network that repeats and never loses has by far the largest graph' : '';
  const progress = { phase: 'cycles', states, waiting: 0, depth: 0, bytes: 0 };
  const analysis = findingsIn({ system, graph, bounded, remedy }, livenessProperties, mayStandStill);
  const { result, isInterrupted } = yield* runAbandoningIfInterrupted(
    analysis,
    progress,
    graph.ended === 'interrupted',
  );
  if (result?.needsSearchWithoutSymmetry === true && !isInterrupted)
    return yield* livenessOf(system, livenessProperties, { ...options, symmetry: false }, mayStandStill);
  const { verdicts, standstill } = result ?? droppedFindings(livenessProperties, mayStandStill);
  const cut = graph.cuts === 0 ? '' : '; schedules that leave the bounds are not followed';
  const words = `on ${states} states, with weak fairness and finitely many faults${cut}`;
  return { verdicts, scopeText: words, isInterrupted, isFull: space.hasHitCapacity, standstill };
}

interface KeptGraph {
  readonly system: GenericSystem;
  readonly graph: GenericSearch;
  /** `bounded` says why the graph is incomplete, or is null. `remedy` is appended to that reason in the report. */
  readonly bounded: string | null;
  readonly remedy: string;
}

interface Findings extends Pick<Liveness, 'verdicts' | 'standstill'> {
  /** True if the graph has cycles under symmetry. Their fairness cannot be decided, so the search must be repeated without symmetry. */
  readonly needsSearchWithoutSymmetry: boolean;
}

const DROPPED = 'the search for cycles was interrupted';

const unknownStandstill = (why: string): string => `whether every timer can fire is not known: ${why}`;

const droppedFindings = (livenessProperties: readonly Property[], mayStandStill: boolean): Findings => ({
  verdicts: new Map(livenessProperties.map((property) => [property, { verdict: 'not judged', excuse: DROPPED }])),
  standstill: mayStandStill ? unknownStandstill(DROPPED) : undefined,
  needsSearchWithoutSymmetry: false,
});

function* findingsIn(
  kept: KeptGraph,
  livenessProperties: readonly Property[],
  mayStandStill: boolean,
): PausableWork<Findings> {
  const { system, graph, bounded } = kept;
  const owedBy = new Map<Property, DueAnalysis>();
  for (const property of livenessProperties) {
    const owed = yield* analyseObligation(graph, obligationOf(graph.space, system.properties.indexOf(property)));
    if (graph.space.symmetry !== undefined && owed.hasCycles)
      return { ...droppedFindings(livenessProperties, mayStandStill), needsSearchWithoutSymmetry: true };
    owedBy.set(property, owed);
  }
  const verdicts = new Map<Property, PropertyVerdictOfSearch>();
  for (const [property, owed] of owedBy) verdicts.set(property, yield* verdictOn(kept, property, owed));
  if (!mayStandStill) return { verdicts, standstill: undefined, needsSearchWithoutSymmetry: false };
  const standstill = bounded === null ? yield* whyTimeCannotPassIn(graph) : unknownStandstill(bounded);
  return { verdicts, standstill, needsSearchWithoutSymmetry: false };
}

function* verdictOn(
  kept: KeptGraph,
  property: Property,
  { lasso, hasArisen, dueStates: owers }: DueAnalysis,
): PausableWork<PropertyVerdictOfSearch> {
  const { system, graph, bounded, remedy } = kept;
  const { space } = graph;
  const propertyIndex = system.properties.indexOf(property);
  if (lasso !== undefined) {
    const walk = walkAlongLasso(new Walk(space), graph, lasso, propertyIndex);
    return { verdict: 'violated', excuse: null, counterexample: counterexampleOf(system, walk, property) };
  }
  if (bounded !== null)
    return { verdict: 'not judged', excuse: `not violated so far, and its graph is incomplete: ${bounded}${remedy}` };
  const bound = graph.cuts > graph.capacityCuts ? '`within`' : 'the capacity';
  const deadline = space.conditions.claims.findIndex(
    (claim) => claim.propertyIndex === propertyIndex && claim.within !== undefined,
  );
  const mayBeCutOff = graph.cuts > 0 && system.compiled.monitors.width === 0;
  if (mayBeCutOff && (yield* boundsCutOffGoal(graph, owers, obligationOf(space, propertyIndex))))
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
