/** What the commands can do with a role, whether it has a contract or, as `effects`, a file that describes the program. */
import * as z from 'zod';
import type { Role } from '../../conformance/harness/role.ts';
import { versionIn } from '../../conformance/harness/runner/case-record.ts';
import { planSchemaOf, resultOfParts } from '../../conformance/harness/runner/plan.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import type { RunRecord } from '../../reports/index.ts';
import type { Journal } from '../../sims/run/journal.ts';
import { type EffectsOptions, testEffects } from '../extras/effects.ts';
import { type PartyOptions, testParty } from '../extras/own-models/party.ts';
import { badInput } from '../input-error.ts';
import { DEFAULT_ROLE, EFFECTS, PARTY, ROLES } from '../roles.ts';
import { roleOfParts } from '../store/earlier-parts.ts';
import { type CaseLog, testRole } from './conformance.ts';
import type { ConformanceOptions } from './conformance-plan.ts';
import type { Outcome } from './outcome.ts';
import type { RoleName } from './target.ts';
import type { Tested } from './test-run.ts';

export interface Tester<Plan = unknown> {
  readonly name: string;
  /** What stands for its target in a command line. */
  readonly target: 'TARGET' | 'FILE';
  /** The format of its saved failures. */
  readonly failureKind: string;
  readonly planSchema: z.ZodType<Plan>;
  /** Whether it has a use for this option of `finality test`. */
  obeys(option: string): boolean;
  test(
    target: string,
    options: ConformanceOptions & EffectsOptions & PartyOptions,
  ): Promise<Outcome<ConformanceResult> & { readonly logs?: readonly CaseLog[] }>;
  /** The result of all shards, from what they have kept. */
  merged(plan: Plan, journal: Journal, parts: readonly RunRecord[]): Promise<Tested>;
}

const ONLY_FOR_PARTIES = /^(system|set|as|maxStates)$/;
const ONLY_FOR_EFFECTS = /^(all|only|contain|realTime)$/;
const ALSO_FOR_PARTIES =
  /^(jobs|timeout|callTimeout|runs|seed|sources|schedule|powerLoss|failFast|verbose|json|junit|html|events|help)$/;
const FOR_ALL_ROLES =
  /^(jobs|depth|timeout|timeBudget|runs|seed|shard|resume|sources|schedule|corpus|failFast|maxFailures|powerLoss|yesSandbox|verbose|json|junit|html|events|help)$/;

const withContract = (role: Role): Tester<z.infer<ReturnType<typeof planSchemaOf>>> => ({
  name: role.name,
  target: 'TARGET',
  failureKind: `${role.name}-schedule`,
  get planSchema() {
    return planSchemaOf(role);
  },
  obeys: (option) => !ONLY_FOR_EFFECTS.test(option) && !ONLY_FOR_PARTIES.test(option),
  test: (target, options) => testRole(role.name as RoleName, target, options),
  async merged(plan, journal, parts) {
    /** If no file tells two builds apart, the version that the implementation gives may. */
    const versions = new Set(parts.flatMap(({ units }) => units.flatMap(({ value }) => versionIn(value) ?? [])));
    if (versions.size > 1)
      throw badInput(
        `the parts are of several versions of the ${role.name}: ${[...versions].join(', ')}; run all parts with one of them`,
      );
    const sum = resultOfParts(roleOfParts(role, plan.suite, parts), plan, journal);
    if ('missing' in sum) throw badInput(`${sum.missing} are in none of the files; nothing was judged`);
    return sum;
  },
});

export const TESTERS: readonly Tester[] = [
  ...ROLES.map(withContract),
  {
    name: EFFECTS.name,
    target: 'FILE',
    failureKind: 'effects-failure',
    planSchema: EFFECTS.planSchema,
    obeys: (option) => ONLY_FOR_EFFECTS.test(option) || FOR_ALL_ROLES.test(option),
    test: testEffects,
    merged: EFFECTS.merged,
  },
  {
    name: PARTY.name,
    target: 'TARGET',
    failureKind: PARTY.failureKind,
    planSchema: z.unknown(),
    obeys: (option) => ONLY_FOR_PARTIES.test(option) || ALSO_FOR_PARTIES.test(option),
    test: testParty,
    merged: () => Promise.reject(badInput('a test of a party has no shards')),
  },
];

export const testerNamed = (name: unknown): Tester | undefined => TESTERS.find((each) => each.name === name);

export const DEFAULT_TESTER: Tester = withContract(DEFAULT_ROLE);
