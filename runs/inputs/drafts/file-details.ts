/**
 * What a draft's file says beyond the draft itself. No search depends on these details, so they are kept beside the draft, where
 * they reach neither a thread nor the digest of a policy.
 *
 * A `ModelNote` is a warning that the compiler of a model has found, and a `Remark` is its form in a report.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import type { Outlines } from '../../../model/machine/outline.ts';
import type { UnreachableEventsByMachine } from '../../../model/machine/unreachable.ts';
import type { ModelNote } from '../../../model/model-note.ts';
import type { WarningFields } from '../../../model/warning-fields.ts';
import type { Remark } from '../../../properties/results/remarks/index.ts';
import { nameInId, textsOf } from '../../../properties/results/remarks/index.ts';
import { remarkOfModel } from '../../../properties/results/remarks/of-models.ts';
import { writtenHandlersOf } from '../../authors/comparison/generic/written-handlers.ts';
import { EditedTransitionCoverage } from '../../authors/judge/written-transitions.ts';
import { badInput } from '../../input-error.ts';
import { notice } from '../../notices.ts';

/** What reading a file has found, and which warnings the file wants to fail a run. */
export interface FileWarnings extends WarningOptionsOfFile {
  readonly remarks?: readonly Remark[];
}

type WarningOptionsOfFile = { readonly [Field in keyof WarningFields]?: WarningFields[Field] | undefined };

/** Also publishes the remarks, so that every command shows them, and shows them before its work begins. */
export function fileWarnings(
  file: string,
  found: readonly ModelNote[],
  { failOnWarnings, acceptWarnings }: WarningFields = {},
): FileWarnings {
  const remarks = found.map((each) => remarkOfModel({ ...each, text: `${file}: ${each.text}` }));
  for (const { kind, text } of remarks) notice(`${kind}: ${text}`);
  return { remarks, failOnWarnings, acceptWarnings };
}

/** Adds what reading the document has found to what reading the draft's file has found. */
export const withRemarks = (file: FileWarnings | undefined, ofDocument: readonly Remark[] = []): FileWarnings => ({
  ...file,
  remarks: [...(file?.remarks ?? []), ...ofDocument],
});

/** The names of the warnings for an edit that has no effect. */
export const WARNINGS_OF_EDITS_WITHOUT_EFFECT: readonly string[] = ['lost-edit', 'unchanged-machine'];

/** A verdict on such a file would be about another draft than its author means. `draft show` still takes the file. */
export function refuseEditsWithoutEffect({ remarks = [] }: FileWarnings = {}): void {
  const idle = remarks.filter(({ id }) => WARNINGS_OF_EDITS_WITHOUT_EFFECT.includes(nameInId(id)));
  if (idle.length > 0)
    throw badInput(
      textsOf(idle).join('\n'),
      'Correct or remove the edit. `finality draft show FILE` prints the machines.',
    );
}

export interface FileDetails extends FileWarnings {
  /** The transitions of the machines that the file edits, as text. */
  readonly outlines: Outlines;
  /** The field `unreachable` of a draft of the gate or of sagas. A composite's draft has that field itself. */
  readonly unreachable?: UnreachableEventsByMachine | undefined;
  /** The switches that the file names, even if it gives them their usual values. */
  readonly namedSwitches?: readonly string[];
}

export const FILE_DETAILS_BY_DRAFT = new WeakMap<object, FileDetails>();

/** Begins to track the transitions that the file of this draft has written. A built-in draft has none. */
export function trackEditedTransitionsOf(draft: object): EditedTransitionCoverage {
  if ((draft as Partial<Draft>).written?.isOpen === true) return writtenHandlersOf(draft as Draft);
  const file = FILE_DETAILS_BY_DRAFT.get(draft);
  const unreachable = file?.unreachable ?? (draft as Partial<Draft>).written?.unreachable;
  return EditedTransitionCoverage.inFile(file?.outlines, unreachable);
}

/** `late_prepare` for `reference+late_prepare=accept`. */
export const switchesNamedIn = (draftName: string): readonly string[] =>
  [...draftName.matchAll(/\+(\w+)=/g)].map(([, name = '']) => name);
