/**
 * Finds the edited machines on which a switch or a mutation has no effect. If a draft file replaces a chart, the new
 * chart may not read the rules any more. `./my-draft.ts+M-17` would then check the same machine as `./my-draft.ts`.
 */
import type { ChartOrTable, CompleteTable } from './complete-table.ts';
import { MachineTable } from './table.ts';

/** An edited machine, and the built-in machine (`given`) from which the file has made it. */
export interface EditedMachine {
  readonly name: string;
  readonly edited: CompleteTable;
  readonly given: ChartOrTable;
}

function behaviourOf(source: ChartOrTable): string {
  const { states, rows } = new MachineTable(source).toCompleteTable();
  return JSON.stringify([states, rows]);
}

const behaveAlike = (one: ChartOrTable, other: ChartOrTable): boolean =>
  one === other || behaviourOf(one) === behaviourOf(other);

/**
 * `before` and `after` are the machines of one file under two sets of rules. This returns the names of those that
 * behave alike under both, although their built-in machines differ.
 */
export function unaffectedMachines(
  before: readonly EditedMachine[],
  after: readonly EditedMachine[],
): readonly string[] {
  // Both lists have the same machines in the same order. A name recurs if a machine is built for several tasks.
  const pairs = after.flatMap((now, index) => (before[index] === undefined ? [] : [{ now, former: before[index] }]));
  return [...new Set(after.map(({ name }) => name))].filter((name) => {
    const ofThisMachine = pairs.filter(({ now }) => now.name === name);
    const staysTheSame = ofThisMachine.every(({ now, former }) => behaveAlike(now.edited, former.edited));
    return staysTheSame && ofThisMachine.some(({ now, former }) => !behaveAlike(now.given, former.given));
  });
}
