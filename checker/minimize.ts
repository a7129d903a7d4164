// Merges the states of a table that behave alike, such as those that differ only in the reason for an abort.
// This only saves time. It is the usual minimization of a Mealy machine, by partition refinement.
import { isWatched } from './monitors.ts';
import type { Table, TableState } from './tables.ts';

/** Numbers the states so that two get the same number if and only if they have the same signature. */
function partition(table: Table, signature: (state: TableState) => unknown): number[] {
  const blocks = new Map<string, number>();
  return table.states.map((state) => {
    const key = JSON.stringify(signature(state));
    const block = blocks.get(key) ?? blocks.size;
    blocks.set(key, block);
    return block;
  });
}

/** Returns the tags of a state, and its outputs for each event, without the observations that no claim mentions. */
function appearance({ tags, on }: TableState): unknown {
  const reactions = [...on].map(([event, { outputs }]) => [
    event,
    outputs.filter((output) => output.type !== 'observe' || isWatched(output.observation)),
  ]);
  return [tags, reactions];
}

/**
 * Redirects each transition to the first state that is equivalent to its target. Equivalent states have the
 * same appearance, and each event leads them to equivalent states, so no run can tell them apart.
 */
export function minimize(table: Table, countWork: (amount: number) => void): Table {
  let blocks = partition(table, appearance);
  for (let isStable = false; !isStable;) {
    const coarse = blocks;
    blocks = partition(table, ({ index, on }) => {
      countWork(1 + on.size);
      return [coarse[index], [...on.values()].map(({ to }) => coarse[to])];
    });
    isStable = new Set(blocks).size === new Set(coarse).size;
  }
  const firstOfBlock = new Map(blocks.map((block, index) => [block, index] as const).reverse());
  const representatives = blocks.map((block) => firstOfBlock.get(block));
  const states = table.states.map((state) => {
    const on = [...state.on].map(([event, old]) => [event, { ...old, to: representatives[old.to] ?? old.to }] as const);
    return { ...state, on: new Map(on) };
  });
  return { ...table, states };
}
