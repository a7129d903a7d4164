/** This file defines the shape of a lint rule, and the helpers that the rules share. A rule reads only the document and the draft's switches. */
import type { CompositeDocument } from '../../model/composite/composite-document.ts';
import type { Switches } from '../../model/composite/switches.ts';
import { pointerOf } from '../../model/input.ts';
import type { LintFinding } from '../results/lint-result.ts';
import type { ClauseOrAmbiguityId } from '../results/plain.ts';

export type { ClauseOrAmbiguityId, LintFinding };

/** A mistake is a finding without the fields of its rule. It has `clauses` only if it is about other clauses than the rule as a whole. */
export interface LintMistake {
  readonly pointer: string;
  readonly message: string;
  readonly remedy: string;
  readonly clauses?: readonly ClauseOrAmbiguityId[];
}

export interface LintRule {
  readonly id: string;
  readonly level: LintFinding['level'];
  readonly clauses: readonly ClauseOrAmbiguityId[];
  /** `switches` are the readings of the draft, for rules that depend on one. */
  readonly check: (document: CompositeDocument, switches: Switches) => readonly LintMistake[];
}

export function childPointer(index: number, ...rest: readonly string[]): string {
  return pointerOf(['children', index, ...rest]);
}

export function isStrict(document: CompositeDocument): boolean {
  return document.claim.profile === 'ef-composite-strict';
}

/** Returns one mistake for each child that `judge` objects to, in the order of the document. */
export function mistakesOfChildren(
  document: CompositeDocument,
  judge: (child: CompositeDocument['children'][number], index: number) => LintMistake | undefined,
): readonly LintMistake[] {
  return document.children.flatMap((child, index) => judge(child, index) ?? []);
}
