/**
 * This file parses one JSON line of a journal into a `JournalEntry`, for `journal.ts`. An entry is an observation of a saga, together with the
 * optional details that no property needs, such as an amount or an owner. An invalid detail is left out and reported, but an invalid observation
 * makes the line `unread`.
 */

import { excerpt } from '../../../model/excerpt.ts';
import type { JsonObject, JsonValue } from '../../../model/json/canonical-json.ts';
import { validatorOf } from '../../../model/json/compiled-schema.ts';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import { observationSchema } from '../../../model/observation.ts';
import { SAGA_OBSERVATIONS } from '../../../model/saga/observations.ts';
import { type WorkflowDocument, workflowSchema } from '../../../model/saga/workflow-document.ts';
import {
  amountSchema,
  JOURNAL_DETAILS,
  type JournalDetails,
  type SagaObservation,
} from '../../sagas/model/journal-details.ts';

export interface JournalEntry {
  /** This is the index of the journal's part that has the line. Each header line begins a new part. */
  readonly part: number;
  readonly observation: SagaObservation;
  readonly details: JournalDetails;
  /** In `saga.started`, this has the amount of each step, and the owner of its inverse. */
  readonly stepDetails: Readonly<Record<string, StepDetails>>;
  /** In `saga.started`, this is the workflow, if the journal keeps it with the saga. */
  readonly document?: WorkflowDocument;
}

export interface StepDetails {
  readonly amount?: string;
  readonly owner?: string;
}

export type JournalLine =
  | {
      readonly kind: 'entry';
      readonly entry: JournalEntry;
      /** These details have an invalid value, and were left out. */
      readonly misread: readonly string[];
    }
  /** The line is an observation of a composite or a task, and not of a saga. */
  | { readonly kind: 'other'; readonly seq: number }
  | { readonly kind: 'unread'; readonly reason: string };

/** `accepts` is a fast check of the schema. The schema itself runs only to explain a refusal. */
const KIND_BY_TYPE = new Map(
  SAGA_OBSERVATIONS.map((schema) => {
    const kind = { schema, accepts: validatorOf(schema), fields: new Set(Object.keys(schema.shape)) };
    return [schema.shape.type.value as string, kind];
  }),
);
const NON_SAGA_TYPES: ReadonlySet<string> = new Set(
  observationSchema.options.map((option) => option.shape.type.value).filter((type) => !KIND_BY_TYPE.has(type)),
);
const NO_STEP_DETAILS: JournalEntry['stepDetails'] = {};
const DETAILS = new Map(Object.entries(JOURNAL_DETAILS).map(([name, schema]) => [name, validatorOf(schema)]));
const isAmount = validatorOf(amountSchema);

export function parseJournalLine(value: JsonObject, part: number): JournalLine {
  const { type } = value;
  const kind = typeof type === 'string' ? KIND_BY_TYPE.get(type) : undefined;
  if (kind === undefined) {
    if (typeof type === 'string' && NON_SAGA_TYPES.has(type) && Number.isSafeInteger(value.seq))
      return { kind: 'other', seq: Number(value.seq) };
    return {
      kind: 'unread',
      reason:
        type === undefined
          ? 'it has no "type"'
          : `its type ${jsonExcerpt(type)} is unknown; ${nearestNameAdvice(String(type), KIND_BY_TYPE.keys())}`,
    };
  }
  const { schema, accepts, fields } = kind;
  if (!accepts(value)) {
    const [issue] = schema.safeParse(value).error?.issues ?? [];
    return { kind: 'unread', reason: `"${issue?.path.join('.')}": ${issue?.message}` };
  }
  const details: Record<string, unknown> = {};
  let hasOtherFields = false;
  let isMisread = false;
  for (const name in value) {
    hasOtherFields ||= !fields.has(name);
    const isValid = DETAILS.get(name)?.(value[name]);
    if (isValid === true) details[name] = value[name];
    isMisread ||= isValid === false;
  }
  const misread = isMisread ? [...DETAILS.keys()].filter((name) => name in value && !(name in details)) : [];
  const observation = (hasOtherFields ? withOnlyFields(fields, value) : value) as SagaObservation;
  if (observation.type !== 'saga.started')
    return { kind: 'entry', entry: { part, observation, details, stepDetails: NO_STEP_DETAILS }, misread };
  const stepDetails = stepDetailsIn(observation.steps);
  const read = value.document === undefined ? undefined : workflowSchema.safeParse(value.document);
  const document = read?.data;
  const entry = { part, observation, details, stepDetails, ...(document && { document }) };
  return {
    kind: 'entry',
    entry,
    misread: read?.success === false && value.document !== null ? [...misread, 'document'] : misread,
  };
}

/** Returns a copy with only these fields. Any other field would only take memory. */
function withOnlyFields(fields: ReadonlySet<string>, value: JsonObject): JsonObject {
  const kept: Record<string, JsonValue> = {};
  for (const name in value) if (fields.has(name)) kept[name] = value[name] as JsonValue;
  return kept;
}

function stepDetailsIn(steps: readonly Readonly<Record<string, unknown>>[]): Readonly<Record<string, StepDetails>> {
  return Object.fromEntries(
    steps.map(({ step, amount, owner }) => [
      String(step),
      {
        ...(amount !== undefined && isAmount(amount) && { amount: String(amount) }),
        ...(typeof owner === 'string' && owner !== '' && { owner }),
      },
    ]),
  );
}

function jsonExcerpt(value: JsonValue): string {
  return excerpt(JSON.stringify(value));
}
