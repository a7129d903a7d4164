/**
 * Declares `Tester`, through which the commands test a role, replay its failures and merge its shards. Most roles have a JSON-RPC contract and
 * a suite of cases. The roles `effects` and `party` take their tests from the user's file or model. `testers.ts` lists all testers.
 */

import type * as z from 'zod';
import type { Role } from '../../conformance/harness/role.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import type { RunRecord } from '../../reports/index.ts';
import type { WorkJournal } from '../../sims/run/campaign/journal.ts';
import type { CaseLog } from './conformance.ts';
import type { ConformanceOptions } from './conformance-plan.ts';
import type { Input } from './given.ts';
import type { Outcome } from './outcome.ts';
import type { Tested } from './test-run.ts';

export interface ModelOptions {
  /** The file of a system, or what `defineSystem` returns. */
  readonly system?: Input;
  /** The role that the program implements. */
  readonly as?: string;
}

/** A larger model is tested on seeded runs. */
export const DEFAULT_MAX_STATES = 200_000;

export interface Tester<Plan = unknown> {
  readonly name: string;
  /** The placeholder for the target in a printed command line. */
  readonly target: 'TARGET' | 'FILE';
  /** The format of its saved failures. */
  readonly failureKind: string;
  readonly planSchema: z.ZodType<Plan>;
  /** The JSON Schema of its file or its wire, if it has no contract. */
  readonly jsonSchema?: () => object;
  /** Whether it has a use for this option of `finality test`. */
  acceptsOption(option: string): boolean;
  test(
    target: string,
    options: ConformanceOptions,
  ): Promise<Outcome<ConformanceResult> & { readonly logs?: readonly CaseLog[] }>;
  /** Merges the shards of one run. `journal` has the results that they have stored, and `parts` are their records. */
  merged(plan: Plan, journal: WorkJournal, parts: readonly RunRecord[]): Promise<Tested>;
  /** Builds the role from the user's model. Only a role whose cases come from such a model has this method. */
  roleFrom?(options: ModelOptions): Promise<Role>;
}

/** Options of `finality test` that no role with a contract obeys. */
export const ONLY_FOR_PARTIES = /^(system|set|as|maxStates)$/;
export const ONLY_FOR_EFFECTS = /^(all|only|contain|realTime)$/;
