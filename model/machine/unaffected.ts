/** A chart that a draft file has replaced may no longer read the rules, so that a switch or a mutation does nothing to it. */
import type { ClosedMachine, RoleSource } from './closed-machine.ts';
import { MachineTable } from './table.ts';

/** An edited machine, and the built-in one that its file was given. */
export interface EditedMachine {
  readonly name: string;
  readonly edited: ClosedMachine;
  readonly given: RoleSource;
}

function behaviourOf(source: RoleSource): string {
  const { states, rows } = new MachineTable(source).closed();
  return JSON.stringify([states, rows]);
}

const behaveAlike = (one: RoleSource, other: RoleSource): boolean =>
  one === other || behaviourOf(one) === behaviourOf(other);

/** Takes the machines of one file under two sets of rules. Names those that stay the same although their built-in machines differ. */
export function unaffectedMachines(
  before: readonly EditedMachine[],
  after: readonly EditedMachine[],
): readonly string[] {
  // Both lists have the same machines in the same order. A name recurs if a machine is built for several tasks.
  const pairs = after.flatMap((now, index) => (before[index] === undefined ? [] : [{ now, former: before[index] }]));
  return [...new Set(after.map(({ name }) => name))].filter((name) => {
    const own = pairs.filter(({ now }) => now.name === name);
    const staysTheSame = own.every(({ now, former }) => behaveAlike(now.edited, former.edited));
    return staysTheSame && own.some(({ now, former }) => !behaveAlike(now.given, former.given));
  });
}
