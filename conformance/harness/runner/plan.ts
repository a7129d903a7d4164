/** A *plan* is all that the user has asked of a run, as JSON. The record of the run stores it, so that `--resume` and a merge can read it back. */
import * as z from 'zod';
import { effortSchema } from '../../../properties/results/effort.ts';
import type { Role } from '../role.ts';
import { savedScheduleSchema } from '../search/saved.ts';
import { SEARCH_DEFAULTS, type SearchPlan } from './search-record.ts';

const text = z.string().max(4_096);

export const planSchemaOf = ({ name, generator }: Role) =>
  z.strictObject({
    role: z.literal(name),
    target: text,
    /** The digest of the target's files, if its command names them. All shards of a run must test the same build. */
    digest: text.nullable(),
    /** The version of the suite. */
    suite: text,
    level: z.enum(['MUST', 'SHOULD', 'MAY']),
    /** The ids of the cases to run, or null for all cases. */
    only: z.array(text).max(10_000).nullable(),
    probe: text.nullable(),
    // `SearchPlan` describes the next six fields. A plan without a search, and one of release 0.1.0, has no `depth` and no `isDefault`.
    seed: text,
    runs: z.int().min(0).max(100_000_000).nullable(),
    mostFailures: z.int().min(1).max(100),
    corpus: z.array(generator === undefined ? z.never() : savedScheduleSchema({ name, generator })).max(10_000),
    depth: z.int().min(1).optional(),
    isDefault: z.boolean().optional(),
    powerLoss: z.literal(true).optional(),
    /** How thorough the run was asked to be, which a policy in CI can compare with its minimum. */
    effort: effortSchema.optional(),
  });
export type TestPlan = z.infer<ReturnType<typeof planSchemaOf>>;

/** Returns the plan's search, or undefined if the plan has none. */
export function searchPlanIn(plan: TestPlan): SearchPlan | undefined {
  const { seed, runs, mostFailures, corpus, depth = SEARCH_DEFAULTS.depth, isDefault = false } = plan;
  return runs === 0 && corpus.length === 0 ? undefined : { seed, runs, mostFailures, corpus, depth, isDefault };
}
