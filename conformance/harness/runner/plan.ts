/**
 * All that is asked of an implementation, as JSON that can be read back; and the result from the parts of several
 * machines.
 */
import * as z from 'zod';
import { effortSchema } from '../../../properties/results/effort.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import type { Journal } from '../../../sims/run/campaign/journal.ts';
import type { Role } from '../role.ts';
import { savedSchema } from '../search/saved.ts';
import { mergedChunks } from './earlier-search.ts';
import { mergedSearch, SEARCH_DEFAULTS, type SearchPlan } from './search-record.ts';
import { suiteFrom } from './suite.ts';

const text = z.string().max(4_096);

export const planSchemaOf = ({ name, generator }: Role) =>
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
    /** See `SearchPlan`. A plan without a search, and one of release 0.1.0, has no `depth` and no `isDefault`. */
    seed: text,
    runs: z.int().min(0).max(100_000_000).nullable(),
    mostFailures: z.int().min(1).max(100),
    corpus: z.array(generator === undefined ? z.never() : savedSchema({ name, generator })).max(10_000),
    depth: z.int().min(1).optional(),
    isDefault: z.boolean().optional(),
    powerLoss: z.literal(true).optional(),
    effort: effortSchema.optional(),
  });
export type TestPlan = z.infer<ReturnType<typeof planSchemaOf>>;

/** Undefined if the plan has no search. */
export function searchIn(plan: TestPlan): SearchPlan | undefined {
  const { seed, runs, mostFailures, corpus, depth = SEARCH_DEFAULTS.depth, isDefault = false } = plan;
  return runs === 0 && corpus.length === 0 ? undefined : { seed, runs, mostFailures, corpus, depth, isDefault };
}

/** `missing`: what is in no part, as a phrase. */
export function resultOfParts(
  role: Role,
  plan: TestPlan,
  journal: Journal,
): { readonly result: ConformanceResult } | { readonly missing: string } {
  const { target, level, only, probe, depth } = plan;
  const question = {
    level,
    ...(only === null ? {} : { only }),
    ...(probe === null ? {} : { probe }),
    cutsPower: plan.powerLoss === true,
  };
  const search = searchIn(plan);
  const version1 = depth === undefined ? role.generator?.version1 : undefined;
  const searched =
    search && (version1 === undefined ? mergedSearch(search, journal) : mergedChunks(role, version1, search, journal));
  const found = searched === undefined || 'missing' in searched ? undefined : searched;
  const judged = suiteFrom(role, target, question, journal, found);
  if ('missing' in judged) return { missing: `the cases ${judged.missing.join(', ')}` };
  return searched !== undefined && 'missing' in searched ? searched : judged;
}
