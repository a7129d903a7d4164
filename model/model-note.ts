/**
 * A note tells the author of a draft, a protocol or a system about something suspicious in the model, such as a handler
 * that can never run. The checks of a model collect notes, and reports print them. Users see the names and may accept
 * warnings by them, so a name must not change. The table of these names in `properties/results/` says what each means,
 * and whether it counts as a warning.
 */

export type ModelNoteName =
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

export interface ModelNote {
  readonly name: ModelNoteName;
  readonly text: string;
  /** The machine or the role that the note concerns. */
  readonly subject?: string;
}

/** Makes one note of this name for each text. */
export const notesOfKind = (name: ModelNoteName, texts: Iterable<string>, subject?: string): readonly ModelNote[] =>
  [...texts].map((text) => ({ name, text, ...(subject !== undefined && { subject }) }));

/** Says in each note which machine of a draft file it concerns. */
export const notesAboutMachine = (machine: string, notes: readonly ModelNote[]): readonly ModelNote[] =>
  notes.map(({ name, text }) => ({ name, text: `machine "${machine}": ${text}`, subject: machine }));

/** Keeps one note for each text. */
export const withoutDuplicateNotes = (notes: readonly ModelNote[]): readonly ModelNote[] => [
  ...new Map(notes.map((each) => [each.text, each])).values(),
];
