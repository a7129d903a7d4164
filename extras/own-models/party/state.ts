/**
 * Compares the state that a program reports after each step with the model's. A program need not report every field, so this class also notes which
 * fields it leaves out, and which it reports although the model lacks them.
 */
import type { Difference } from './difference.ts';
import { comparedText, fromJsonForm } from './json-form.ts';
import type { ExpectedReaction } from './model-party.ts';
import type { Response } from './wire.ts';

/** Stands for the state of the machine among the fields of its context, as it does in `durable`. */
export const STATE_FIELD = '$state';

const NOTHING = comparedText(undefined);

/** A machine without states has an empty object as its value. */
export const hasStates = (value: unknown): boolean => comparedText(value) !== '{}';

const fieldText = (field: string, text: string): string =>
  field === STATE_FIELD ? `is in ${text}` : `${field} = ${text}`;

export class ReportedState {
  /** Fields that had a value in the model at a step at which the program did not report them. */
  readonly unreported = new Set<string>();
  /** Reported fields that the model does not have. */
  readonly unknown = new Set<string>();
  private readonly fields: Set<string>;
  private readonly reported = new Set<string>();
  private before = new Map<string, string>();
  /** What the last step has changed in the model, as in `taken = 5`. */
  changes: readonly string[] = [];

  /** `fields` are those that the model's context is known to have in some state. */
  constructor(fields: Iterable<string>) {
    this.fields = new Set(fields);
  }

  /** Compares one step. A field that the program has reported once is compared from then on: if it is left out, it counts as null. */
  compare({ state }: ExpectedReaction, response: Response): readonly Difference[] {
    const model = new Map(Object.entries(state.context).map(([field, value]) => [field, comparedText(value)]));
    const program = new Map(
      Object.entries(response.state?.context ?? {}).map(([field, json]) => [field, comparedText(fromJsonForm(json))]),
    );
    const value = response.state?.value ?? undefined;
    if (hasStates(state.value)) {
      const text = comparedText(state.value);
      model.set(STATE_FIELD, text);
      if (value !== undefined) program.set(STATE_FIELD, value === state.name ? text : comparedText(value));
    }
    this.noteChanges(model);
    for (const field of model.keys()) this.fields.add(field);
    for (const field of program.keys()) (this.fields.has(field) ? this.reported : this.unknown).add(field);
    for (const [field, text] of model) if (text !== NOTHING && !this.reported.has(field)) this.unreported.add(field);
    return [...this.reported].flatMap((field): readonly Difference[] => {
      const [wanted = NOTHING, got = NOTHING] = [model.get(field), program.get(field)];
      if (wanted === got) return [];
      const programText = program.has(field) ? fieldText(field, got) : `no longer reports ${field}`;
      return [{ rule: 'PARTY-STATE', model: fieldText(field, wanted), program: programText }];
    });
  }

  private noteChanges(model: Map<string, string>): void {
    const changed = [...model].filter(([field, text]) => this.before.get(field) !== text);
    this.changes = changed.map(([field, text]) => fieldText(field, text));
    this.before = model;
  }
}
