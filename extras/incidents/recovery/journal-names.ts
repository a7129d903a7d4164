/**
 * These checks find names in a journal that nothing defines: fields, steps and workflows. A misspelt name could hide what a saga needs, as
 * when the refund is logged for the step "paymnt". `journal.ts` runs the checks on each line, and they report each such name to `note`,
 * with `mayChangeVerdict` if it is more than a warning.
 *
 * `note` collects the reports. A name with `mayChangeVerdict` is serious, and any other is harmless. `JOURNAL_DETAILS` has the schemas of
 * the optional fields of a line, such as its amount.
 */
import * as z from 'zod';
import type { JsonObject } from '../../../model/json/canonical-json.ts';
import { intendedNameIfTypo } from '../../../model/nearest-name.ts';
import { childOf, type ObservationOf } from '../../../model/observation.ts';
import { SAGA_OBSERVATIONS } from '../../../model/saga/observations.ts';
import { JOURNAL_DETAILS } from '../../sagas/model/journal-details.ts';
import { reportUnknownFields } from '../trace-checker/known-fields.ts';
import { missingChildReport, namedSteps, needsChild, unlistedStepReport } from '../trace-checker/line-names.ts';
import type { NoteUnknownName } from '../trace-checker/unknown-names.ts';
import type { JournalEntry } from './entry.ts';
import type { WorkflowRules } from './workflow-rules.ts';

const WITH_DETAILS = new Map<unknown, z.ZodType>(
  SAGA_OBSERVATIONS.map(({ shape }) => [shape.type.value, z.looseObject({ ...JOURNAL_DETAILS, ...shape })]),
);
const PLAIN_ENTRY = z.looseObject({
  ...Object.fromEntries(['saga', 'entry', 'step', 'key', 'id'].map((name) => [name, z.string()])),
  at: z.number(),
  begun: z.looseObject({ workflow: z.unknown() }).nullable(),
  ended: z.looseObject({ state: z.unknown() }).nullable(),
});

/** A plain entry has many fields for the orchestrator's own use, so only a field that may be meant as one of ours is reported. */
export function checkPlainFields(line: JsonObject, note: NoteUnknownName): void {
  reportUnknownFields(PLAIN_ENTRY, line, (field) => field.mayChangeVerdict && note(field));
}

export function checkFields(line: JsonObject, note: NoteUnknownName): void {
  const schema = WITH_DETAILS.get(line.type);
  if (schema !== undefined) reportUnknownFields(schema, line, note);
}

/** `earlier` has the entries of the same saga that were read before this one. Files may come in any order, so the saga's start may come last. */
export function checkEntry(
  entry: JournalEntry,
  earlier: readonly JournalEntry[],
  workflows: readonly WorkflowRules[],
  note: NoteUnknownName,
): void {
  const { observation } = entry;
  if (observation.type === 'saga.started') {
    const known = observation.steps.map(({ step }) => step);
    for (const name of namedSteps(observation).filter((each) => !known.includes(each)))
      note(unlistedStepReport(name, known, observation.type, false));
    for (const each of earlier) checkStep(each, earlier, observation, note);
    if (entry.document === undefined) checkWorkflow(entry, observation, workflows, note);
    return;
  }
  const start = earlier.find((each) => each.observation.type === 'saga.started')?.observation;
  if (stepOf(entry) === undefined && needsChild(observation.type)) note(missingChildReport(observation.type, 'step'));
  if (start?.type === 'saga.started') checkStep(entry, earlier, start, note);
}

const stepOf = ({ observation }: JournalEntry): string | undefined =>
  needsChild(observation.type) ? childOf(observation) : observation.child;

function checkStep(
  entry: JournalEntry,
  others: readonly JournalEntry[],
  { steps }: ObservationOf<'saga.started'>,
  note: NoteUnknownName,
): void {
  const name = stepOf(entry);
  if (name === undefined || steps.some(({ step }) => step === name)) return;
  const wasCalled = others.some((each) => each.observation.type === 'step.called' && stepOf(each) === name);
  const known = steps.map(({ step }) => step);
  note(unlistedStepReport(name, known, entry.observation.type, wasCalled));
}

/** A journal may have sagas of workflows that were not given, so an unknown workflow is only a warning unless it looks misspelt. */
function checkWorkflow(
  { details }: JournalEntry,
  { steps }: ObservationOf<'saga.started'>,
  workflows: readonly WorkflowRules[],
  note: NoteUnknownName,
): void {
  if (workflows.length === 0) return;
  const { workflow: name } = details;
  const named = workflows.filter(({ workflow }) => workflow === name || name === undefined);
  if (name !== undefined && named.length === 0) {
    const known = workflows.flatMap(({ workflow }) => workflow ?? []);
    const mayChangeVerdict = intendedNameIfTypo(name, known) !== undefined;
    note({ kind: 'workflow', name, known, mayChangeVerdict, why: 'is in no file of --workflow' });
    return;
  }
  const known = named.flatMap((each) => [...each.steps.keys()]);
  for (const { step } of steps.filter((each) => !known.includes(each.step))) {
    const mayChangeVerdict = name !== undefined || intendedNameIfTypo(step, known) !== undefined;
    note({ kind: 'step', name: step, known, mayChangeVerdict, why: 'is not in the file of --workflow' });
  }
}
