/** This file defines the result of a block of runs, and adds such results up. The order in which blocks are added does not change the sum. */
import type { PropertyId } from '../../../properties/property.ts';
import type { WitnessCount } from '../../../properties/results/result.ts';
import type { ChoiceSequence } from '../choices.ts';

export interface FailingRun {
  /** This is the index of the run in its campaign. */
  readonly run: number;
  readonly property: PropertyId;
  /** The run's choice sequence. Journals store it under this name. */
  readonly tape: ChoiceSequence;
}

export interface BlockResult {
  /** This is the index of the block's first run. */
  readonly from: number;
  readonly runs: number;
  /** The number of events in all these runs together. */
  readonly events: number;
  /** These three lists have a count for each property of the system. `violations` counts runs, and the other two count observations. */
  readonly violations: readonly number[];
  readonly exercised: readonly number[];
  readonly unjudged: readonly number[];
  readonly witnesses: readonly WitnessCount[];
  /** For each fault of the system, this says how often it was injected. The blocks that early releases stored lack it. */
  readonly struck?: readonly number[] | undefined;
  /** Each run has a hash of the order of its observations. The list is empty unless the caller has asked for hashes. */
  readonly hashes: Float64Array;
  /** These are the first failing runs of each property, in the order of their indexes. */
  readonly failing: readonly FailingRun[];
}

/** So many failing runs are kept for each property. Shrinking several runs gives a shorter result than shrinking one for longer. */
export const FAILING_RUNS_KEPT = 32;

export const EMPTY_BLOCK: BlockResult = {
  from: 0,
  runs: 0,
  events: 0,
  violations: [],
  exercised: [],
  unjudged: [],
  witnesses: [],
  struck: [],
  hashes: new Float64Array(0),
  failing: [],
};

export const failingRunsOf = ({ failing }: BlockResult, property: PropertyId): readonly FailingRun[] =>
  failing.filter((run) => run.property === property);

/** The sum has no hashes, since `DistinctHashes` counts those. */
export function addBlocks(total: BlockResult, block: BlockResult): BlockResult {
  return {
    from: Math.min(total.from, block.from),
    runs: total.runs + block.runs,
    events: total.events + block.events,
    violations: addCounts(total.violations, block.violations),
    exercised: addCounts(total.exercised, block.exercised),
    unjudged: addCounts(total.unjudged, block.unjudged),
    witnesses: addWitnesses(total.witnesses, block.witnesses),
    struck: total.struck && block.struck && addCounts(total.struck, block.struck),
    hashes: EMPTY_BLOCK.hashes,
    failing: firstOfEachProperty([...total.failing, ...block.failing]),
  };
}

/** The lists of `EMPTY_BLOCK` are empty. All other blocks of a campaign have lists of the same length and order. */
function addCounts(total: readonly number[], added: readonly number[]): readonly number[] {
  return total.length === 0 ? added : total.map((count, index) => count + (added[index] ?? 0));
}

function addWitnesses(total: readonly WitnessCount[], added: readonly WitnessCount[]): readonly WitnessCount[] {
  if (total.length === 0) return added;
  return total.map((witness, index) => ({ ...witness, count: witness.count + (added[index]?.count ?? 0) }));
}

function firstOfEachProperty(failing: readonly FailingRun[]): readonly FailingRun[] {
  const counts = new Map<PropertyId, number>();
  return failing
    .toSorted((one, other) => one.run - other.run)
    .filter(({ property }) => {
      const earlier = counts.get(property) ?? 0;
      counts.set(property, earlier + 1);
      return earlier < FAILING_RUNS_KEPT;
    });
}
