/**
 * All that is asked of an implementation, as JSON that can be read back; and the result from the parts of several
 * machines.
 */
import * as z from 'zod';
import type { ConformanceResult } from '../../properties/results/result.ts';
import type { Journal } from '../../sims/run/journal.ts';
import type { Role } from '../role.ts';
import { type Searched, searchedBy } from '../search/result.ts';
import { savedSchema } from '../search/schedules.ts';
import { suiteFrom } from './suite.ts';

const text = z.string().max(4_096);

export const planSchemaOf = ({ name, schedules }: Role) =>
  z.strictObject({
    role: z.literal(name),
    target: text,
    /** Of the implementation's files, if its command names them: all parts of a run must test the same build. */
    digest: text.nullable(),
    suite: text,
    level: z.enum(['MUST', 'SHOULD', 'MAY']),
    /** Null: all cases. */
    only: z.array(text).max(10_000).nullable(),
    probe: text.nullable(),
    seed: text,
    runs: z.int().min(0).max(100_000_000),
    mostFailures: z.int().min(1).max(100),
    corpus: z.array(schedules === undefined ? z.never() : savedSchema(schedules)).max(10_000),
  });
export type TestPlan = z.infer<ReturnType<typeof planSchemaOf>>;

export interface TestResult {
  readonly result: ConformanceResult;
  readonly schedules: Searched['schedules'];
}

/** `missing`: what is in no part, as a phrase. */
export function resultOfParts(role: Role, plan: TestPlan, journal: Journal): TestResult | { readonly missing: string } {
  const { target, level, only, probe, runs, corpus } = plan;
  const question = { level, ...(only === null ? {} : { only }), ...(probe === null ? {} : { probe }) };
  const judged = suiteFrom(role, target, question, journal);
  if ('missing' in judged) return { missing: `the cases ${judged.missing.join(', ')}` };
  const { schedules } = role;
  if (schedules === undefined || (runs === 0 && corpus.length === 0)) return { result: judged.result, schedules: [] };
  const random = searchedBy({ ...plan, schedules }, target, journal);
  if ('missing' in random) return { missing: `random schedules from run ${random.missing} on` };
  return { result: { ...judged.result, random: random.result }, schedules: random.schedules };
}
