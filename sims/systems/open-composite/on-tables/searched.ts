/**
 * Checks a draft's own properties with the specialised model checker, which is many times faster than the generic engine. The search says only which
 * properties are violated. The caller then has the generic engine find the counterexample under the same bounds.
 */

import type { TablesAfterRun } from '../../../../model/composite/changed-transitions.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import type { ModelProperty } from '../../../../model/system/model.ts';
import type { Act } from '../../../composite/act.ts';
import { findFairLasso } from '../../../model-checker/liveness/fair-cycles.ts';
import { ALL_FAIRNESS_ASSUMPTIONS } from '../../../model-checker/liveness/fairness.ts';
import { buildingGraph, edgesFrom, type Graph } from '../../../model-checker/liveness/graph.ts';
import { PLAIN_SEARCH } from '../../../model-checker/search/options.ts';
import { searchingStates } from '../../../model-checker/search/search.ts';
import { type InterruptibleWork, withCountAsProgress } from '../../../model-checker/slices.ts';
import type { GlobalState, LocalState } from '../../../model-checker/state/state.ts';
import type { StateVector } from '../../../model-checker/state/state-vector.ts';
import type { Machines } from '../../../model-checker/successors/machines.ts';
import { StateSpace } from '../../../model-checker/successors/state-space.ts';
import { compositeAssembly } from '../../composite/model-checked/assembly.ts';
import type { CompositeBounds } from '../../composite/model-checked/bounds.ts';
import { TableConditions, type TableParties } from './conditions.ts';

export interface OwnPropertySearch {
  readonly act: Act;
  readonly bounds: CompositeBounds;
  readonly mostStates: number;
}

export interface OwnPropertyFindings {
  readonly violated: readonly string[];
  /** A `sometimes` is exercised if it has held, and a `leadsTo` if its first condition has. */
  readonly exercised: readonly string[];
  readonly isComplete: boolean;
  readonly tables: TablesAfterRun;
}

type SharedState = Pick<GlobalState, 'heads' | 'composites' | 'operator' | 'logDown'>;

export function partiesIn(machines: Machines, global: SharedState, locals: readonly LocalState[]): TableParties {
  const { heads, composites, operator, logDown } = global;
  return {
    head: heads.map(({ state, down }) => ({ key: machines.head.keys[state], isDown: down })),
    leg: heads.flatMap(({ down }, head) =>
      locals.map(({ legs }) => ({ key: machines.leg.keys[legs[head] as number], isDown: down })),
    ),
    child: locals.map(({ child, down }) => ({ key: machines.child.keys[child], isDown: down })),
    log: composites.map(({ log }) => ({ key: machines.log.keys[log], isDown: logDown })),
    operator: [{ key: machines.operator?.keys[operator], isDown: false }],
  };
}

/** Equal for states that no condition can tell apart, since they differ only in messages, timers or budgets. */
function visiblePartOf({ heads, composites, operator, logDown }: GlobalState, locals: readonly LocalState[]): string {
  const ofHeads = heads.map(({ state, down }) => `${state} ${down}`);
  const ofChildren = locals.map(({ kind, child, legs, down }) => `${kind} ${child} ${legs} ${down}`);
  return `${ofHeads} ${composites[0]?.log} ${operator} ${logDown} ${ofChildren}`;
}

/** A state that is reduced by symmetry stands for each order of its children in which every place keeps its kind of child. */
function ordersOf(locals: readonly LocalState[], kinds: readonly number[]): readonly (readonly LocalState[])[] {
  const [kind, ...laterKinds] = kinds;
  if (kind === undefined) return [[]];
  return locals.flatMap((local, index) =>
    local.kind === kind ? ordersOf(locals.toSpliced(index, 1), laterKinds).map((rest) => [local, ...rest]) : [],
  );
}

const spaceOf = (draft: Draft, { act, bounds }: OwnPropertySearch): StateSpace =>
  new StateSpace(compositeAssembly(draft, act, bounds, []), { deadMessages: true });

/** Checks properties of the kinds `always` and `sometimes`. The search ends once each of them is decided. */
export function* searchingOwnStates(
  draft: Draft,
  properties: readonly ModelProperty[],
  search: OwnPropertySearch,
): InterruptibleWork<OwnPropertyFindings> {
  const space = spaceOf(draft, search);
  const conditions = new TableConditions(draft);
  const seen = new Set<string>();
  const undecided = new Set(properties);
  function visit(state: StateVector): void {
    const [global, locals] = [space.globalStateIn(state), space.localStatesIn(state)];
    const visible = visiblePartOf(global, locals);
    if (seen.has(visible)) return;
    seen.add(visible);
    for (const order of ordersOf(locals, space.machines.kindOfChild)) {
      const parties = partiesIn(space.machines, global, order);
      for (const property of undecided)
        if (conditions.holds(property.id, property.holds, parties) === (property.kind === 'sometimes'))
          undecided.delete(property);
    }
  }
  const slices = searchingStates(space, { ...PLAIN_SEARCH, symmetry: true, mostStates: search.mostStates, visit });
  let slice = slices.next();
  while (slice.done !== true) slice = slices.next((yield slice.value) === true || undecided.size === 0);
  const idsOf = (isWanted: (property: ModelProperty) => boolean) => properties.filter(isWanted).map(({ id }) => id);
  return {
    violated: idsOf((each) => each.kind === 'always' && !undecided.has(each)),
    exercised: idsOf((each) => each.kind === 'always' || !undecided.has(each)),
    isComplete: slice.value.ended === 'complete' || undecided.size === 0,
    tables: space.machines,
  };
}

/** Returns the nodes at which a `leadsTo` is owed: its first condition has held on some path, and its second has not since. */
function nodesWhereOwed(
  graph: Graph,
  starts: readonly number[],
  isFulfilled: (node: number) => boolean,
): ReadonlySet<number> {
  const owed = new Set(starts.filter((node) => !isFulfilled(node)));
  for (const node of owed)
    for (const { to } of edgesFrom(graph, node)) if (!owed.has(to) && !isFulfilled(to)) owed.add(to);
  return owed;
}

/** Checks properties of the kind `leadsTo`. A space without monitors has no history, so its coordinator always comes back. */
export function* searchingOwnCycles(
  draft: Draft,
  properties: readonly ModelProperty[],
  search: OwnPropertySearch,
): InterruptibleWork<OwnPropertyFindings> {
  const space = spaceOf(draft, search);
  const graph = yield* withCountAsProgress('own properties', buildingGraph(space, search.mostStates));
  if (graph === undefined) return { violated: [], exercised: [], isComplete: false, tables: space.machines };
  const conditions = new TableConditions(draft);
  const nodes = [...graph.states.keys()];
  const testOf = (id: string, condition: ModelProperty['holds']) => {
    const answers = new Map<string, boolean>();
    return (node: number): boolean => {
      const state = graph.states[node] as StateVector;
      const [global, locals] = [space.globalStateIn(state), space.localStatesIn(state)];
      return answers.getOrInsertComputed(visiblePartOf(global, locals), () =>
        conditions.holds(id, condition, partiesIn(space.machines, global, locals)),
      );
    };
  };
  const violated: string[] = [];
  const exercised: string[] = [];
  for (const property of properties) {
    if (property.kind !== 'leadsTo') continue;
    const starts = nodes.filter(testOf(property.id, property.from));
    const owed = nodesWhereOwed(graph, starts, testOf(property.id, property.holds));
    const isSettled = nodes.map((node) => !owed.has(node));
    if (starts.length > 0) exercised.push(property.id);
    if (owed.size > 0 && findFairLasso(graph, isSettled, ALL_FAIRNESS_ASSUMPTIONS) !== undefined)
      violated.push(property.id);
  }
  return { violated, exercised, isComplete: true, tables: space.machines };
}
