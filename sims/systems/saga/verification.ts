/** Every schedule of a saga up to a bound, judged by every property; in the words of any exploration. */
import type { SagaDraft } from '../../../model/saga/draft.ts';
import type { SagaPlan } from '../../../model/saga/plan.ts';
import { SAGA_PROPERTIES } from '../../../properties/registry.ts';
import type { ExploredProperty } from '../../../properties/results/result.ts';
import { type Closure, closingOf, closureWords, openEnds } from '../../explorer/closure.ts';
import { wayOf } from '../../explorer/counterexample.ts';
import { coverageOf } from '../../explorer/coverage.ts';
import { BOUNDLESS, type Explored, type Progress, type SearchOptions } from '../../explorer/explored.ts';
import { Rows } from '../../explorer/rows.ts';
import { exploring } from '../../explorer/search.ts';
import { boundedBecause, counting, failureOf, type Verified } from '../../explorer/verified.ts';
import { sagaAssembly } from './assembly.ts';
import { NO_MISHAPS, type SagaBounds } from './bounds.ts';
import { CompiledSaga } from './compiled-saga.ts';
import { SagaSystem } from './system.ts';

export interface SagaVerificationOptions extends Pick<SearchOptions, 'mostStates' | 'mostBytes'> {
  /** Whether it is judged that every saga comes to an end, without mishaps. */
  readonly closure: boolean;
}

/** That every saga comes to an end is a matter of cycles, not of single steps. */
export const SAFETY = SAGA_PROPERTIES.filter(({ id }) => id !== 'SAGA-CLOSE');
export const CLOSE = SAGA_PROPERTIES.filter(({ id }) => id === 'SAGA-CLOSE');
const REDUCTIONS = { deadMessages: true };
const MOST_GRAPH_STATES = 100_000;
/** Messages arrive, parties come back, and owners decide. */
const FAIR = { A5: true, A6: true, A7: true };

/** In slices; sending `true` back interrupts it, and then the result is what was found so far. */
export function* verifyingSaga(
  draft: SagaDraft,
  plan: SagaPlan,
  bounds: SagaBounds,
  options: SagaVerificationOptions,
): Generator<Progress, Verified, boolean | undefined> {
  const system = new SagaSystem(draft);
  const nameOf = (place: number): string => plan.steps[place]?.step ?? '';
  const rowsOf = (properties = SAFETY, within = bounds) =>
    new Rows(sagaAssembly(draft, new CompiledSaga(plan, properties), within), REDUCTIONS);
  const search = { ...BOUNDLESS, mostStates: options.mostStates, mostBytes: options.mostBytes };
  const rows = rowsOf();
  const explored = yield* exploring(rows, search);
  const until = explored.ended === 'interrupted' ? [] : explored.violated.map(({ id }) => id);
  /** The first search finds the fewest steps of any party; a second one the shortest schedules in what counts as a step. */
  const again = rowsOf();
  const shortest =
    until.length === 0 ? explored : yield* exploring(again, { ...search, order: 'registry steps', until });
  const closure =
    options.closure && explored.ended !== 'interrupted'
      ? yield* counting('the end', closingOf(rowsOf(CLOSE, NO_MISHAPS), nameOf, FAIR, MOST_GRAPH_STATES))
      : undefined;
  const judge = { ...system, ...draft };
  const found = SAGA_PROPERTIES.flatMap((property) => {
    const breach = until.length === 0 ? undefined : shortest.violated.find(({ id }) => id === property.id);
    if (breach !== undefined)
      return [failureOf(judge, { plan, bounds }, property, wayOf(again, breach, false, nameOf), [])];
    if (property.id !== 'SAGA-CLOSE' || closure === undefined) return [];
    return openEnds(closure).map(([way, seen]) => failureOf(judge, { plan, bounds: NO_MISHAPS }, property, way, seen));
  });
  return {
    result: {
      draft: draft.name,
      composite: plan.workflow,
      bounds: Object.entries(bounds).map(([name, value]) => ({ name, value: String(value) })),
      reductions: ['messages that no party reacts to'],
      order: search.order,
      bounded: boundedBecause(explored, options),
      states: explored.states,
      edges: explored.edges,
      changingEdges: explored.changingEdges,
      depth: explored.depth,
      bytes: explored.bytes,
      properties: SAGA_PROPERTIES.map((property) =>
        property.id === 'SAGA-CLOSE'
          ? judgedEnd(closure)
          : judged(property.id, explored, system.canComeUp(property, plan)),
      ),
      closure: closureWords(closure, 'without mishaps'),
      /** There is no log. */
      coverage: coverageOf(rows.reactions, explored.took).filter(({ transitions }) => transitions > 0),
      failures: found.map(({ summary }) => summary),
    },
    traces: found.map(({ trace }) => trace),
    interrupted: explored.ended === 'interrupted',
  };
}

const WHY_NOT: Partial<Record<ExploredProperty['property'], string>> = {
  'SAGA-INVARIANT': 'the workflow names no invariant of its effects',
  'SAGA-DUTIES': 'the workflow does not separate duties, or no step has an inverse',
  'SAGA-CONTAINED': 'no step of the workflow is a composite',
  'SAGA-DISCHARGED': 'no step of the workflow is a task of another organization',
};
const whyNot = (id: ExploredProperty['property']): string => WHY_NOT[id] ?? 'no step of the workflow has an inverse';

function judged(id: ExploredProperty['property'], explored: Explored, canComeUp: boolean): ExploredProperty {
  if (explored.violated.some((found) => found.id === id))
    return { property: id, required: true, excuse: null, verdict: 'violated' };
  const isExercised = explored.exercised.includes(id);
  const excuse = isExercised || canComeUp ? null : whyNot(id);
  const verdict = explored.ended !== 'complete' ? 'not judged' : isExercised ? 'held' : 'not exercised';
  return { property: id, required: excuse === null, excuse, verdict };
}

function judgedEnd(closure: Closure | undefined): ExploredProperty {
  const property = 'SAGA-CLOSE';
  if (closure === undefined)
    return { property, required: false, excuse: 'left out by --no-closure', verdict: 'not judged' };
  const excuse = closure.verdict === 'not judged' ? 'the graph of all ways has too many states to be judged' : null;
  return { property, required: true, excuse, verdict: closure.verdict };
}
