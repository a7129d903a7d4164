/** One line of a journal: an observation of a saga with the details that a trace may leave out. */

import { excerpt } from '../../../model/excerpt.ts';
import type { JsonObject, JsonValue } from '../../../model/json/canonical-json.ts';
import { validatorOf } from '../../../model/json/compiled-schema.ts';
import { nearestText } from '../../../model/nearest-name.ts';
import { observationSchema } from '../../../model/observation.ts';
import { SAGA_OBSERVATIONS } from '../../../model/saga/observations.ts';
import { type WorkflowDocument, workflowSchema } from '../../../model/saga/workflow-document.ts';
import {
  amountSchema,
  JOURNAL_DETAILS,
  type JournalDetails,
  type SagaObservation,
} from '../../sagas/model/journal-details.ts';

export interface Entry {
  /** The part of the journal that the line is in, and its number there. */
  readonly part: number;
  readonly observation: SagaObservation;
  readonly details: JournalDetails;
  /** Of `saga.started`: what is at stake in each step, and who owns its inverse. */
  readonly stepDetails: Readonly<Record<string, StepDetails>>;
  /** Of `saga.started`: the workflow, if the journal keeps it with the saga. */
  readonly document?: WorkflowDocument;
}

export interface StepDetails {
  readonly amount?: string;
  readonly owner?: string;
}

export type Line =
  | {
      readonly kind: 'entry';
      readonly entry: Entry;
      /** Details with a value that cannot be right. */
      readonly misread: readonly string[];
    }
  /** An observation, but of a composite or a task. */
  | { readonly kind: 'other'; readonly seq: number }
  | { readonly kind: 'unread'; readonly reason: string };

const KIND_BY_TYPE = new Map(
  SAGA_OBSERVATIONS.map((schema) => {
    const kind = { schema, accepts: validatorOf(schema), members: new Set(Object.keys(schema.shape)) };
    return [schema.shape.type.value as string, kind];
  }),
);
const OTHERS: ReadonlySet<string> = new Set(
  observationSchema.options.map((option) => option.shape.type.value).filter((type) => !KIND_BY_TYPE.has(type)),
);
const NONE: Entry['stepDetails'] = {};
const DETAILS = new Map(Object.entries(JOURNAL_DETAILS).map(([name, schema]) => [name, validatorOf(schema)]));
const isAmount = validatorOf(amountSchema);

export function lineFrom(value: JsonObject, part: number): Line {
  const { type } = value;
  const kind = typeof type === 'string' ? KIND_BY_TYPE.get(type) : undefined;
  if (kind === undefined) {
    if (typeof type === 'string' && OTHERS.has(type) && Number.isSafeInteger(value.seq))
      return { kind: 'other', seq: Number(value.seq) };
    return {
      kind: 'unread',
      reason:
        type === undefined
          ? 'it has no "type"'
          : `its type ${shown(type)} is unknown; ${nearestText(String(type), KIND_BY_TYPE.keys())}`,
    };
  }
  const { schema, accepts, members } = kind;
  if (!accepts(value)) {
    const [issue] = schema.safeParse(value).error?.issues ?? [];
    return { kind: 'unread', reason: `"${issue?.path.join('.')}": ${issue?.message}` };
  }
  const details: Record<string, unknown> = {};
  let hasOthers = false;
  let isMisread = false;
  for (const name in value) {
    hasOthers ||= !members.has(name);
    const isValid = DETAILS.get(name)?.(value[name]);
    if (isValid === true) details[name] = value[name];
    isMisread ||= isValid === false;
  }
  const misread = isMisread ? [...DETAILS.keys()].filter((name) => name in value && !(name in details)) : [];
  const observation = (hasOthers ? only(members, value) : value) as SagaObservation;
  if (observation.type !== 'saga.started')
    return { kind: 'entry', entry: { part, observation, details, stepDetails: NONE }, misread };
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

/** Other members need memory, and say nothing here. */
function only(members: ReadonlySet<string>, value: JsonObject): JsonObject {
  const kept: Record<string, JsonValue> = {};
  for (const name in value) if (members.has(name)) kept[name] = value[name] as JsonValue;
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

function shown(value: JsonValue): string {
  return excerpt(JSON.stringify(value));
}
