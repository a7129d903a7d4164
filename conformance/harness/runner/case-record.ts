/** The result of a case, and what it showed of the implementation, as JSON. `--resume` and `finality runs merge` read it. */

import * as z from 'zod';
import { PROPERTY_IDS } from '../../../properties/property.ts';
import { reasonsSchema } from '../../../properties/results/reasons/index.ts';
import { remarkSchema, storedRemarkSchema } from '../../../properties/results/remarks/index.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import { timelineSchema } from '../../../properties/results/timeline.ts';
import { type CheckVerdict, FAULTS } from '../../../properties/results/verdict.ts';
import type { Role } from '../role.ts';
import { learn, type Notes, noteRemarks } from './one-case.ts';

const text = z.string().max(65_536);
const few = 10_000;

const verdictSchema: z.ZodType<CheckVerdict> = z.discriminatedUnion('verdict', [
  z.strictObject({ verdict: z.literal('passed') }),
  z.strictObject({ verdict: z.literal('failed') }),
  z.strictObject({ verdict: z.literal('not applicable'), why: text }),
  z.strictObject({
    verdict: z.literal('could not run'),
    fault: z.enum(FAULTS),
    why: text,
  }),
]);

const resultSchema: z.ZodType<CaseResult> = z.strictObject({
  id: text,
  title: text,
  verdict: verdictSchema,
  failed: z.array(z.strictObject({ clause: text, saw: text })).max(few),
  kept: z.array(text).max(few),
  violated: z.array(z.strictObject({ property: z.enum(PROPERTY_IDS), rule: text })).max(few),
  schedule: z
    .array(z.strictObject({ text, from: text, to: text.nullable(), isWrong: z.literal(true).optional() }))
    .max(100_000),
  hint: text,
  /** Records of earlier releases do not have these. */
  reasons: reasonsSchema,
  warning: text.optional(),
  remarks: z.array(remarkSchema).max(few).optional(),
  timeline: timelineSchema.optional(),
  messages: text.optional(),
});

const recordSchema = z.strictObject({
  result: resultSchema,
  notes: z.strictObject({
    identity: z.strictObject({ name: text, version: text, sinkId: text.optional() }).nullable(),
    isDriven: z.boolean(),
    hopeless: text.nullable(),
    now: z.number(),
    oddities: z.array(storedRemarkSchema).max(few),
  }),
  /** Of the role. */
  learnt: z.unknown(),
});

export const caseKey = (id: string): string => `case ${id}`;

/** Whether the implementation answers follows from the verdicts. */
export function caseRecord(
  result: CaseResult,
  { remarks, answers: _, learnt, ...notes }: Notes,
): z.infer<typeof recordSchema> {
  return { result, notes: { ...notes, oddities: [...remarks.values()] }, learnt: { ...learnt } };
}

/** Which version the implementation said it was; undefined if it never answered. */
export function versionIn(value: unknown): string | undefined {
  const read = recordSchema.safeParse(value);
  return read.success ? read.data.notes.identity?.version : undefined;
}

/** The result; what was learnt is added to the notes. Undefined, and nothing added, if it is no record of the case. */
export function recalledCase(id: string, value: unknown, notes: Notes, role: Role): CaseResult | undefined {
  const read = recordSchema.safeParse(value);
  const learnt = role.learnt.safeParse(read.data?.learnt);
  if (!read.success || read.data.result.id !== id || !learnt.success) return undefined;
  learn(notes, learnt.data);
  const { oddities, ...then } = read.data.notes;
  notes.identity ??= then.identity;
  notes.hopeless ??= then.hopeless;
  notes.answers ||= read.data.result.verdict.verdict === 'passed';
  notes.isDriven = then.isDriven;
  notes.now = then.now;
  noteRemarks(notes, oddities);
  return read.data.result;
}
