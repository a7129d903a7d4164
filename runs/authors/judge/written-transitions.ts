/**
 * Tracks which of the transitions that an author has written were taken by a search, a proof or the runs of `finality sim`. The checks say nothing about the others.
 *
 * The engines run each machine as a table, with one *row* for each pair of a state and an event. A table remembers the
 * rows that were used, and a written transition lists the rows that it stands for.
 *
 * An *outline* lists the transitions of a chart as text, and an `OutlineChange` is one transition in which two outlines differ.
 */

import type { TablesAfterRun } from '../../../model/composite/changed-transitions.ts';
import { MACHINE_KINDS } from '../../../model/composite/machines.ts';
import { type Outlines, rowsUsedIn } from '../../../model/machine/outline.ts';
import { type OutlineChange, outlineChanges } from '../../../model/machine/outline-changes.ts';
import {
  adviceToListAsUnreachable,
  isListedAsUnreachable,
  type UnreachableEventsByMachine,
} from '../../../model/machine/unreachable.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { countWithNoun } from '../../../reports/characters.ts';
import { untakenTransitionsCaveat } from '../../../reports/proof-checks.ts';

/** Each of these charts begins as a copy of the child's. */
const COPIES_OF_CHILD = ['firstChild', 'lastChild'];

/**
 * The built-in child has this handler only for completeness, and an author copies it with the others. The log refuses only a coordinator's write in this way,
 * so the handler need not be taken.
 */
const needNotBeTaken = ({ machine, trigger }: OutlineChange): boolean =>
  trigger === 'CAS.refused_handle' && ['child', ...COPIES_OF_CHILD].includes(machine);

/** As in `child in PREPARED.casing on CAS.won`. A guard tells a branch from the others of its handler. */
const nameOf = ({ machine, from, trigger, guard }: OutlineChange): string =>
  `${machine} in ${from} on ${trigger}${guard === '' ? '' : ` if ${guard}`}`;

/** The tables of the proof on which an answer rests, or else those of its searches. */
export interface TablesBehindAnswer {
  readonly tables: readonly TablesAfterRun[];
  readonly isOfSearches: boolean;
}

function notTakenIn(tables: TablesAfterRun, transitions: readonly OutlineChange[]): readonly OutlineChange[] {
  if (transitions.length === 0) return transitions;
  const usedRows = new Set(MACHINE_KINDS.flatMap((kind) => tables[kind] ?? []).flatMap(rowsUsedIn));
  return transitions.filter(({ rows = [] }) => !rows.some((row) => usedRows.has(row)));
}

export class EditedTransitionCoverage {
  /** The file has written no transition, not even one that it declares unreachable. */
  readonly isEmpty: boolean;
  private readonly all: readonly OutlineChange[];
  private remaining: readonly OutlineChange[];
  private readonly isTakenWithoutTable: (transition: OutlineChange) => boolean;

  /**
   * `unreachable` is the field of the draft's file, which declares the transitions that need not be taken. The generic engine has no
   * tables, and answers `isTakenWithoutTable` instead.
   */
  constructor(
    transitions: readonly OutlineChange[],
    unreachable?: UnreachableEventsByMachine,
    isTakenWithoutTable: (transition: OutlineChange) => boolean = () => false,
  ) {
    this.isTakenWithoutTable = isTakenWithoutTable;
    const isDeclared = ({ machine, trigger }: OutlineChange): boolean =>
      isListedAsUnreachable(unreachable, machine, trigger) ||
      (COPIES_OF_CHILD.includes(machine) && isListedAsUnreachable(unreachable, 'child', trigger));
    // Only a transition that a file has written has rows.
    const written = transitions.filter(({ rows }) => rows !== undefined);
    this.isEmpty = written.length === 0;
    this.all = written.filter((each) => !isDeclared(each) && !needNotBeTaken(each));
    this.remaining = this.all;
  }

  /** All that a file has written, given the outlines of the machines that it edits. */
  static inFile(outlines: Outlines = {}, unreachable?: UnreachableEventsByMachine): EditedTransitionCoverage {
    return new EditedTransitionCoverage(outlineChanges({}, outlines), unreachable);
  }

  note(tables: TablesAfterRun): void {
    this.remaining = notTakenIn(tables, this.remaining);
  }

  /** Names the transitions that no check behind one answer has taken. The generic engine's searches have no tables, and count together. */
  namesNotTakenBy({ tables, isOfSearches }: TablesBehindAnswer): readonly string[] {
    const candidates = this.all.filter((each) => !(isOfSearches && this.isTakenWithoutTable(each)));
    return [
      ...new Set(
        tables.reduce((rest, each) => notTakenIn(each, rest), candidates as readonly OutlineChange[]).map(nameOf),
      ),
    ];
  }

  get untaken(): readonly OutlineChange[] {
    return this.remaining.filter((each) => !this.isTakenWithoutTable(each));
  }

  get untakenNames(): readonly string[] {
    return [...new Set(this.untaken.map(nameOf))];
  }

  /** Undefined if every transition was taken. */
  get untakenText(): string | undefined {
    const caveat = untakenTransitionsCaveat(this.untakenNames);
    return caveat && `no violation was found, ${caveat}`;
  }

  /** Returns a warning for each transition that seeded runs have not taken. They may miss a transition that a search takes. */
  remarksAfterRuns(id: 'never-ran' | 'needs-more-faults', runs: number): readonly Remark[] {
    const advice = 'finality verify tries every schedule, and more faults';
    return this.untakenNames.map((name) =>
      remark(id, `the transition of ${name} is not taken in ${countWithNoun(runs, 'run')}: ${advice}`),
    );
  }

  /** If the user has chosen the faults, another fault may reach the transition. `faultsOf` names those whose events it handles. */
  remarks(
    hasChosenFaults: boolean,
    faultsOf: (transition: OutlineChange) => readonly string[] = () => [],
  ): readonly Remark[] {
    const byName = new Map(this.untaken.map((each) => [nameOf(each), each]));
    return [...byName].map(([name, transition]) => {
      const text = `no search or proof takes the transition of ${name}`;
      if (!hasChosenFaults)
        return remark(
          'never-ran',
          `${text}: remove it, ${adviceToListAsUnreachable(transition.machine, transition.trigger)}`,
        );
      const faults = faultsOf(transition);
      const advice = faults.length === 0 ? 'leave --allow out' : `add ${faults.join(' or ')} to --allow`;
      return remark('needs-more-faults', `${text}: ${advice} to try it`);
    });
  }
}
