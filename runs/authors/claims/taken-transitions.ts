/** Which of the transitions that a draft file writes have come up in the searches and proofs of the claims. */
import type { Tables } from '../../../model/composite/changed-transitions.ts';
import { MACHINES } from '../../../model/composite/machines.ts';
import { rowsHeardIn } from '../../../model/machine/outline.ts';
import type { OutlineChange } from '../../../model/machine/outline-changes.ts';
import { property } from '../../../properties/registry.ts';
import type { ClaimAnswer } from '../../../properties/results/result.ts';

export class TakenTransitions<Transition extends Pick<OutlineChange, 'machine' | 'from' | 'trigger' | 'rows'>> {
  private untaken: readonly Transition[];

  constructor(transitions: readonly Transition[]) {
    this.untaken = transitions.filter(({ rows }) => rows !== undefined);
  }

  /** `tables`: those of the changed draft, after an engine has run it. */
  note(tables: Tables): void {
    if (this.untaken.length === 0) return;
    const heard = new Set(MACHINES.flatMap((kind) => tables[kind] ?? []).flatMap(rowsHeardIn));
    this.untaken = this.untaken.filter(({ rows = [] }) => !rows.some((row) => heard.has(row)));
  }

  /** Each as `child in PREPARED.casing on CAS.won`. */
  get names(): readonly string[] {
    return [...new Set(this.untaken.map(({ machine, from, trigger }) => `${machine} in ${from} on ${trigger}`))];
  }

  /** The searches end early once every claim is broken, and then show nothing about what can be reached. */
  neverTaken(claims: readonly ClaimAnswer[]): readonly Transition[] {
    const wasSearchedToTheEnd = ({ property: id, coordinator, verdict }: ClaimAnswer): boolean =>
      property(id).kind === 'safety' && coordinator === undefined && (verdict === 'proved' || verdict === 'passed');
    return claims.some(wasSearchedToTheEnd) ? this.untaken : [];
  }
}
