/**
 * The record of one case in the journal of a run: its result, and the facts about the target after it. `--resume` and `finality runs merge`
 * read the record in place of running the case. Released journals have these JSON keys, so the keys never change.
 */

import * as z from 'zod';
import { PROPERTY_IDS } from '../../../properties/property.ts';
import { reasonsSchema } from '../../../properties/results/reasons/index.ts';
import { remarkSchema } from '../../../properties/results/remarks/index.ts';
import { storedRemarkSchema, withWarningAsRemark } from '../../../properties/results/remarks/migration.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import { timelineSchema } from '../../../properties/results/timeline.ts';
import { type CheckVerdict, COULD_NOT_RUN_CAUSES } from '../../../properties/results/verdict.ts';
import type { Role } from '../role.ts';
import type { TargetFacts } from './target-facts.ts';

const text = z.string().max(65_536);
const MAX_ITEMS = 10_000;

const verdictSchema: z.ZodType<CheckVerdict> = z.discriminatedUnion('verdict', [
  z.strictObject({ verdict: z.literal('passed') }),
  z.strictObject({ verdict: z.literal('failed') }),
  z.strictObject({ verdict: z.literal('not applicable'), why: text }),
  z.strictObject({
    verdict: z.literal('could not run'),
    fault: z.enum(COULD_NOT_RUN_CAUSES),
    why: text,
  }),
]);

const resultSchema: z.ZodType<CaseResult> = z.strictObject({
  id: text,
  title: text,
  verdict: verdictSchema,
  failed: z.array(z.strictObject({ clause: text, saw: text })).max(MAX_ITEMS),
  kept: z.array(text).max(MAX_ITEMS),
  violated: z.array(z.strictObject({ property: z.enum(PROPERTY_IDS), rule: text })).max(MAX_ITEMS),
  schedule: z
    .array(z.strictObject({ text, from: text, to: text.nullable(), isWrong: z.literal(true).optional() }))
    .max(100_000),
  hint: text,
  attempts: z.int().optional(),
  failedAttempt: text.optional(),
  savedSchedule: z.strictObject({ id: text, scenario: z.unknown() }).optional(),
  reasons: reasonsSchema,
  warning: text.optional(),
  remarks: z.array(remarkSchema).max(MAX_ITEMS).optional(),
  timeline: timelineSchema.optional(),
  messages: text.optional(),
});

const recordSchema = z.strictObject({
  result: resultSchema,
  /** `isDriven` stores the fact `hasVirtualClock`, `hopeless` stores `fatalReason`, `now` stores `clockMs`, and `oddities` stores `remarks`. */
  notes: z.strictObject({
    identity: z.strictObject({ name: text, version: text, sinkId: text.optional() }).nullable(),
    isDriven: z.boolean(),
    hopeless: text.nullable(),
    now: z.number(),
    oddities: z.array(storedRemarkSchema).max(MAX_ITEMS),
    hasCutPower: z.literal(true).optional(),
    whyNoPowerCut: text.optional(),
  }),
  /** What only the role has found out about the target. `Role.learnt` is the schema of this field. */
  learnt: z.unknown(),
});

/** Returns the key of a case's record in the journal. */
export const caseKey = (id: string): string => `case ${id}`;

export interface RecordedCase {
  readonly result: CaseResult;
  readonly facts: TargetFacts;
}

/** The fact `hasPassedCase` is not stored, since it follows from the verdicts. */
export function writeCaseRecord({ result, facts }: RecordedCase): z.infer<typeof recordSchema> {
  const notes = {
    identity: facts.identity,
    isDriven: facts.hasVirtualClock,
    hopeless: facts.fatalReason,
    now: facts.clockMs,
    oddities: [...facts.remarks],
    ...(facts.hasCutPower && { hasCutPower: true as const }),
    ...(facts.whyNoPowerCut !== null && { whyNoPowerCut: facts.whyNoPowerCut }),
  };
  return { result, notes, learnt: facts.learnt };
}

/** Returns undefined if the value is no record of this case and role. */
export function readCaseRecord(role: Role, id: string, value: unknown): RecordedCase | undefined {
  const record = recordSchema.safeParse(value).data;
  const learnt = role.learnt.safeParse(record?.learnt);
  if (record?.result.id !== id || !learnt.success) return undefined;
  const { result, notes } = record;
  const facts: TargetFacts = {
    identity: notes.identity,
    hasVirtualClock: notes.isDriven,
    fatalReason: notes.hopeless,
    hasPassedCase: result.verdict.verdict === 'passed',
    hasCutPower: notes.hasCutPower === true,
    whyNoPowerCut: notes.whyNoPowerCut ?? null,
    clockMs: notes.now,
    remarks: notes.oddities,
    learnt: learnt.data,
  };
  return { result: withWarningAsRemark(result), facts };
}

/** Returns the version that the target has reported in a record, or undefined if the target never started. */
export const targetVersionInRecord = (value: unknown): string | undefined =>
  recordSchema.safeParse(value).data?.notes.identity?.version;
