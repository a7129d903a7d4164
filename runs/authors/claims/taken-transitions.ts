/**
 * Tracks which of the transitions that an author has written were taken by a search or a proof. The answers on the
 * claims say nothing about the others, so the report warns of them.
 *
 * The engines run each machine as a table, with one *row* for each pair of a state and an event. A table remembers the
 * rows that were used, and a written transition lists the rows that it stands for.
 */

import type { Tables } from '../../../model/composite/changed-transitions.ts';
import { MACHINES } from '../../../model/composite/machines.ts';
import { rowsHeardIn } from '../../../model/machine/outline.ts';
import type { OutlineChange } from '../../../model/machine/outline-changes.ts';
import { property } from '../../../properties/registry.ts';
import { type ClaimAnswer, isKept, isUnderHonestCoordinator } from '../../../properties/results/result.ts';

export class TakenTransitions<
  Transition extends Pick<OutlineChange, 'machine' | 'from' | 'trigger' | 'guard' | 'rows'>,
> {
  private untaken: readonly Transition[];

  constructor(transitions: readonly Transition[]) {
    // A change without rows cannot be looked up in a table, so it is not tracked.
    this.untaken = transitions.filter(({ rows }) => rows !== undefined);
  }

  /** Call this with the tables of the changed draft, after an engine has run that draft. */
  note(tables: Tables): void {
    if (this.untaken.length === 0) return;
    const usedRows = new Set(MACHINES.flatMap((kind) => tables[kind] ?? []).flatMap(rowsHeardIn));
    this.untaken = this.untaken.filter(({ rows = [] }) => !rows.some((row) => usedRows.has(row)));
  }

  /** The transitions not taken so far, each in the form `child in PREPARED.casing on CAS.won`. A guard tells a branch from the others of its handler. */
  get names(): readonly string[] {
    return [
      ...new Set(
        this.untaken.map(
          ({ machine, from, trigger, guard }) =>
            `${machine} in ${from} on ${trigger}${guard === '' ? '' : ` if ${guard}`}`,
        ),
      ),
    ];
  }

  /** The searches end early once every claim is broken, and then show nothing about what can be reached. */
  neverTaken(claims: readonly ClaimAnswer[]): readonly Transition[] {
    const wasSearchedToTheEnd = (answer: ClaimAnswer): boolean =>
      property(answer.property).kind === 'safety' && isUnderHonestCoordinator(answer) && isKept(answer);
    return claims.some(wasSearchedToTheEnd) ? this.untaken : [];
  }
}
