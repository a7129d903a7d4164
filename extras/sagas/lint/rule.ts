/** The shape of a lint rule about a workflow document. A rule reads only the document. */
import { pointerOf } from '../../../model/input.ts';
import type { WorkflowDocument, WorkflowStep } from '../../../model/saga/workflow-document.ts';
import type { ClauseOrAmbiguityId, LintFinding, LintMistake } from '../../../properties/lint/finding.ts';

export interface WorkflowRule {
  readonly id: string;
  readonly level: LintFinding['level'];
  readonly clauses: readonly ClauseOrAmbiguityId[];
  readonly check: (workflow: WorkflowDocument) => readonly LintMistake[];
}

export const stepPointer = (index: number, ...rest: readonly string[]): string => pointerOf(['steps', index, ...rest]);

/** Checks each step, and returns the mistakes in the order of the document. */
export const perStep = (
  { steps }: WorkflowDocument,
  judge: (step: WorkflowStep, index: number) => LintMistake | readonly LintMistake[] | undefined,
): readonly LintMistake[] => steps.flatMap((step, index) => judge(step, index) ?? []);

/** Returns every step that this one builds on, directly or through others. */
export function ancestorsOf({ steps }: WorkflowDocument, name: string): ReadonlySet<string> {
  const found = new Set<string>();
  const open = [name];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const after = steps.find(({ step }) => step === next)?.after ?? [];
    for (const each of after) {
      if (found.has(each)) continue;
      found.add(each);
      open.push(each);
    }
  }
  return found;
}
