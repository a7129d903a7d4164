/**
 * Finds how often a system lets one party get each type of event, so that a report can say "not tested: more than 3 PAY in one run". Counting along
 * the paths of the state graph shows a bound however the model is written: a client that sends three requests and then ends needs no counter for it.
 */
import { componentsOf } from '../../../sims/model-checker/liveness/components.ts';
import { NOT_OF_ROLE, type StateGraph, type Transition } from './state-graph.ts';

export interface EventLimit {
  readonly type: string;
  readonly times: number;
}

/** The most transitions of some kind on one path, and the last such transition of each path that has so many. */
interface Longest {
  readonly times: number;
  readonly last: ReadonlySet<Transition>;
}

const typeOf = ({ stimulus }: Transition): string | undefined =>
  stimulus.kind === 'message' || stimulus.kind === 'event' ? stimulus.event.type : undefined;

/**
 * Returns the types of messages and events that a party gets only a limited number of times, although it then has a handler for one more. The graph
 * must be complete.
 */
export function eventLimitsIn(
  graph: StateGraph,
  hasHandler: (value: unknown, eventType: string) => boolean,
): readonly EventLimit[] {
  const targetsOf = (state: number): readonly number[] =>
    [...(graph.edges[state] ?? [])].filter((_, place) => place % 2 === 0);
  const components = componentsOf(graph.size, targetsOf, () => true).toReversed();
  const types = new Set(graph.transitions.flatMap((each) => typeOf(each) ?? []));
  const parties = new Set(graph.transitions.map(({ party }) => party));
  return [...types].sort().flatMap((type) => {
    const byParty = [...parties].map((party) =>
      longestIn(graph, components, (each) => each.party === party && typeOf(each) === type),
    );
    const times = Math.max(...byParty.map((each) => each.times));
    const last = byParty.flatMap((each) => (each.times === times ? [...each.last] : []));
    const takesMore = last.some(({ party, to }) => hasHandler(graph.viewOf(party, to).value, type));
    return takesMore ? { type, times } : [];
  });
}

const UNLIMITED: Longest = { times: Number.POSITIVE_INFINITY, last: new Set() };

/**
 * Finds the path with the most counted transitions. `components` are the strongly connected ones, in topological order. A counted edge inside one
 * means no limit.
 */
function longestIn(
  { edges, transitions, size }: StateGraph,
  components: readonly (readonly number[])[],
  isCounted: (transition: Transition) => boolean,
): Longest {
  const counts = transitions.map(isCounted);
  const mostBefore = new Int32Array(size);
  const componentOf = new Int32Array(size).fill(-1);
  let longest = { times: 0, last: new Set<Transition>() };
  for (const [component, states] of components.entries()) {
    const before = states.reduce((most, state) => Math.max(most, mostBefore[state] as number), 0);
    for (const state of states) componentOf[state] = component;
    for (const state of states) {
      const own = edges[state] as Int32Array;
      for (let edge = 0; edge < own.length; edge += 2) {
        const target = own[edge] as number;
        const label = own[edge + 1] as number;
        const isOneMore = label !== NOT_OF_ROLE && counts[label] === true;
        const times = before + Number(isOneMore);
        mostBefore[target] = Math.max(mostBefore[target] as number, times);
        if (!isOneMore) continue;
        if (componentOf[target] === component) return UNLIMITED;
        if (times > longest.times) longest = { times, last: new Set() };
        if (times === longest.times) longest.last.add(transitions[label] as Transition);
      }
    }
  }
  return longest;
}
