/**
 * A stored plan is the JSON of all that the result of a campaign depends on. It is saved with the campaign's record, so that another
 * process can resume the campaign, do a shard of it, or merge its shards. This file defines the plan, and reads and checks it.
 */

import * as z from 'zod';
import { actDigest } from '../../../model/composite/digest.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { refusedWithZodIssues } from '../../../model/json/schema-problems.ts';
import { type WarningRules, warningRulesSchema } from '../../../properties/results/remarks/index.ts';
import type { AnyScenario, System } from '../../system.ts';
import type { CorpusSchedule } from '../failures/corpus.ts';
import { failureSchemaOf } from '../failures/failure-file.ts';
import type { SystemKind } from '../systems/kind.ts';

const MAX_BLOCKS = 1_000_000;

export interface StoredPlan<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly kind: SystemKind['name'];
  readonly draft: string;
  /** For a draft that a user has written in a file, this is a digest of its content. For a built-in draft it is null. */
  readonly written: string | null;
  readonly act: Act;
  readonly scenarios: readonly Scenario[];
  readonly seed: string;
  readonly runs: number;
  /** A property passes only if it is exercised so often. */
  readonly minimum: number;
  /** These schedules of earlier failures are run again before the seeded runs. */
  readonly corpus: readonly CorpusSchedule<Act, Scenario>[];
  /** This is the number of runs in a block. */
  readonly blockRuns: number;
  /** Absent if every warning fails the campaign, as it does by default. */
  readonly warningRules?: WarningRules;
}

function planSchemaOf<Act, Scenario extends AnyScenario>(kind: SystemKind<Act, Scenario>) {
  return z
    .strictObject({
      kind: z.literal(kind.name),
      draft: z.string().max(1024),
      written: z.string().max(100).nullable(),
      act: kind.act,
      scenarios: z.array(kind.scenario).min(1).max(1_000),
      seed: z.string().max(1024),
      runs: z.int().min(1).max(1_000_000_000),
      minimum: z.int().min(1),
      corpus: z
        .array(failureSchemaOf(kind).pick({ id: true, property: true, act: true, scenario: true, tape: true }))
        .max(10_000),
      blockRuns: z.int().min(1).max(1_000_000),
      warningRules: warningRulesSchema.optional(),
    })
    .refine(({ runs, blockRuns }) => runs / blockRuns <= MAX_BLOCKS, 'these are too many blocks');
}

export interface ReadPlan<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly plan: StoredPlan<Act, Scenario>;
  readonly system: System<Act, Scenario>;
}

/** Returns the value for `StoredPlan.written`. A system's `sent` is the name of a built-in draft, or the content of a draft's file. */
export function draftDigestOf({ sent }: Pick<System, 'sent'>): string | null {
  return typeof sent === 'string' ? null : actDigest(JSON.parse(JSON.stringify(sent)));
}

/**
 * Reads a plan, and refuses it if its draft has changed since. By default `systemNamed` knows only the built-in drafts, so a caller that
 * can read files passes a function of its own.
 */
export function readPlan<Act, Scenario extends AnyScenario>(
  value: unknown,
  kind: SystemKind<Act, Scenario>,
  systemNamed: (draft: string, act: Act) => Parsed<System<Act, Scenario>> = (draft) => kind.named(draft),
): Parsed<ReadPlan<Act, Scenario>> {
  const result = planSchemaOf(kind).safeParse(value);
  if (!result.success)
    return refusedWithZodIssues(result.error.issues, 'give the events file of a campaign, as it was written', ['plan']);
  const plan = result.data as StoredPlan<Act, Scenario>;
  const system = systemNamed(plan.draft, plan.act);
  if (!system.ok) return system;
  if (draftDigestOf(system.value) !== plan.written)
    return refused('/plan/draft', `${system.value.name} has changed since`, 'run it again, or restore the file');
  for (const scenario of plan.scenarios) {
    // `misfit` says why the draft cannot run this act or this scenario.
    const problem = kind.misfit?.(system.value, plan.act, scenario);
    if (problem !== undefined) return { ok: false, problems: [problem] };
  }
  return parsed({ plan, system: system.value });
}
