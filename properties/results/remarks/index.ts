/**
 * Joins the tables of remarks of all commands, and has the functions that make and filter remarks. A remark is a warning, a gap (`not tested`)
 * or a note. Its id is a permanent name, perhaps with a subject: `lost-proof:T1`. A warning keeps a run from passing unless the user has
 * accepted its id.
 */
import * as z from 'zod';
import type { Plain } from '../plain.ts';
import { REMARK_KINDS, warning } from './definition.ts';
import { EFFECTS_REMARKS } from './effects.ts';
import { MODEL_REMARKS } from './models.ts';
import { SUITE_REMARKS } from './suites.ts';

export const REMARKS = {
  ...SUITE_REMARKS,
  ...EFFECTS_REMARKS,
  ...MODEL_REMARKS,
  unnamed: warning('A release before 0.11.0 has stored this warning, and gave it no id.'),
} as const;

export type RemarkName = keyof typeof REMARKS;

const text = z.string().max(65_536);

export const remarkSchema = z
  .object({
    id: text.describe('A permanent name such as `books-not-seen`, or a name and a subject such as `lost-proof:T1`.'),
    kind: z
      .enum(REMARK_KINDS)
      .describe('A warning is a bug unless it is meant. `not tested` is a gap of the run. A note concerns the set-up.'),
    text,
    rules: z.array(text).max(1_000).optional().describe('The clauses or properties that the remark puts in doubt.'),
    isAccepted: z.literal(true).optional().describe('Only in a record: the user has accepted this warning.'),
  })
  .meta({ id: 'Remark' });
export type Remark = Plain<typeof remarkSchema>;

export interface RemarkDetails {
  /** What the remark concerns, such as a property or an action, so that a user can accept it for that one alone. */
  readonly subject?: string | undefined;
  readonly rules?: readonly string[] | undefined;
}

export const remark = (name: RemarkName, text: string, { subject, rules }: RemarkDetails = {}): Remark => ({
  id: subject === undefined ? name : `${name}:${subject}`,
  kind: REMARKS[name].kind,
  text,
  ...(rules !== undefined && { rules }),
});

export const textsOf = (remarks: readonly Remark[]): readonly string[] => remarks.map((each) => each.text);

/** A gap and a warning may have the same text, so the id also tells two remarks apart. */
export const remarkKey = ({ id, text }: Remark): string => `${id} ${text}`;

/** Keeps the first of equal remarks. */
export function distinctRemarks(remarks: readonly Remark[]): readonly Remark[] {
  const byKey = new Map<string, Remark>();
  for (const each of remarks) if (!byKey.has(remarkKey(each))) byKey.set(remarkKey(each), each);
  return [...byKey.values()];
}

export const isWarning = ({ kind }: Remark): boolean => kind === 'warning';

/** Returns `lost-proof` for `lost-proof:T1`. */
export const nameInId = (id: string): string => id.split(':', 1)[0] ?? id;

export const isIdOfWarning = (id: string): boolean =>
  Object.entries(REMARKS).some(([name, { kind }]) => name === nameInId(id) && kind === 'warning');

export const canBeAccepted = (id: string): boolean =>
  !Object.entries(REMARKS).some(([name, definition]) => name === nameInId(id) && 'cannotBeAccepted' in definition);

/** An accepted name, such as `lost-proof`, covers every subject of that name. */
export const isAcceptedBy = (acceptedIds: readonly string[], id: string): boolean =>
  canBeAccepted(id) && (acceptedIds.includes(id) || acceptedIds.includes(nameInId(id)));

/** The options `failOnWarnings` and `acceptWarnings` of one run. */
export const warningRulesSchema = z
  .object({
    fails: z.boolean().describe('A warning that is not accepted makes the run inconclusive.'),
    accepted: z.array(text).max(10_000).describe('The ids of the accepted warnings.'),
  })
  .meta({ id: 'WarningRules' });
export type WarningRules = Plain<typeof warningRulesSchema>;

/** The fields of every result that can have remarks. */
export const REMARK_FIELDS = {
  remarks: z
    .array(remarkSchema)
    .optional()
    .describe('The remarks of the run, each with its id and its meaning. Absent if there are none.'),
  warningRules: warningRulesSchema.optional().describe('Which warnings fail the run. If this is absent, none does.'),
};

/** The field `remarks` of a result. */
export const remarksField = (remarks: readonly Remark[]): { readonly remarks?: readonly Remark[] } =>
  remarks.length === 0 ? {} : { remarks };
