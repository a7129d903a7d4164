/**
 * What the reader of a draft, a protocol or a system remarks about it. `properties/results/remarks/models.ts` says what
 * each name means, and whether it is a warning, a gap or a note.
 */

export type ModelRemarkName =
  | 'lost-edit'
  | 'chained-redraws'
  | 'unchanged-machine'
  | 'surplus-argument'
  | 'dead-handler'
  | 'overlapping-accesses'
  | 'instant-message'
  | 'lost-in-crash'
  | 'unobserved-vote'
  | 'ignored-observation'
  | 'unread-name'
  | 'reads-others'
  | 'reset-by-crash'
  | 'observer-reenters'
  | 'unassigned-field'
  | 'undeclared-field'
  | 'crash-inside-step'
  | 'plain-actions'
  | 'values-sampled'
  | 'older-duplicates';

export interface ModelRemark {
  readonly name: ModelRemarkName;
  readonly text: string;
  /** The machine or the role that the remark concerns. */
  readonly subject?: string;
}

export const remarksNamed = (
  name: ModelRemarkName,
  texts: Iterable<string>,
  subject?: string,
): readonly ModelRemark[] => [...texts].map((text) => ({ name, text, ...(subject !== undefined && { subject }) }));

/** Says in each remark which machine of a draft file it concerns. */
export const aboutMachine = (machine: string, remarks: readonly ModelRemark[]): readonly ModelRemark[] =>
  remarks.map(({ name, text }) => ({ name, text: `machine "${machine}": ${text}`, subject: machine }));

/** Keeps one remark of each text. */
export const withoutRepeats = (remarks: readonly ModelRemark[]): readonly ModelRemark[] => [
  ...new Map(remarks.map((each) => [each.text, each])).values(),
];
