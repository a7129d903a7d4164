/** What the plain loop runs: an assembly with its tables, its parties and their times. */
import { MachineTable } from '../../../model/machine/table.ts';
import type { JointMonitor } from '../../../properties/compiled/joint-monitor.ts';
import type { Assembly } from '../../../sims/model-checker/assembly.ts';
import type { Observer } from '../../../sims/model-checker/observer.ts';
import type { Letters } from '../../../sims/run/observations/letters.ts';

/** An assembly with everything that only a run in time needs. */
export interface Timed {
  readonly assembly: Assembly & { readonly observer: Observer };
  readonly tables: Tables;
  readonly judge: JointMonitor;
  readonly letters: Letters;
  /** The observation at the end of a run that has gone quiet. */
  readonly end: number;
  readonly names: { readonly head: string; readonly children: readonly string[]; readonly operator: string };
  /** How long after it has become possible an event comes by itself, in ms, by its name. One with a budget is a mishap. */
  readonly after: Readonly<Record<string, number>>;
  /** In ms, by the name of the timer. A timer that is not here draws a duration at each start. */
  readonly durations: ReadonlyMap<string, number>;
  /** The budgets of the mishaps that count as struck even if the party ignores them. */
  readonly ignorable: readonly string[];
  /** The fates that are drawn at a site of their own, since saved tapes count on the number of the others. */
  readonly isDrawnApart: (event: object) => boolean;
}

export type Part = 'head' | 'leg' | 'child' | 'operator';

/** `place`: of the child that the party belongs to; -1 for the head and the operator. */
export interface Party {
  readonly part: Part;
  readonly place: number;
  readonly name: string;
}

/** Something that one party may do by itself. */
export interface Happening {
  readonly party: number;
  /** The event of the party's machine; null if no machine receives one. */
  readonly event: number | null;
  /** The fact that must hold, as a bit; 0: none. */
  readonly when: number;
  readonly isMishap: boolean;
  /** Of a mishap: its place among the faults that a run counts. */
  readonly fault: number;
  readonly isIgnorable: boolean;
  readonly after: number;
  readonly name: string;
}

/** The machines of an assembly, compiled. Rows are computed once, so several simulators may share them. */
export type Tables = Readonly<Record<Part, MachineTable | undefined>>;

export const tablesOf = ({ head, leg, child, operator }: Assembly): Tables => ({
  head: new MachineTable(head),
  leg: new MachineTable(leg),
  child: new MachineTable(child),
  operator: operator === undefined ? undefined : new MachineTable(operator),
});
