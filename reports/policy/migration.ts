/**
 * Lets the gate read the policies that earlier releases have written. It drops demands that have become meaningless, and tolerates what an old
 * policy could not have recorded. A policy that passed under its own release must not fail only because the package was upgraded.
 */
import * as z from 'zod';
import { type Effort, SEEDED_RUNS } from '../../properties/results/effort.ts';
import { IN_DEPTH, ITS_SCRIPT, OR_ITS_SOURCE } from '../../properties/results/test-form.ts';
import { RANDOM_SCHEDULES_FACT } from '../run/about.ts';

const storedEntrySchema = z.looseObject({
  effort: z.looseObject({ with: z.array(z.unknown()).optional(), atLeast: z.looseObject({}).optional() }).optional(),
});

/** Up to 0.12.0, a short `timeout` left attempts of hooks out. No limit in seconds does that any more. */
const SHARE_OF_TIMEOUT = 'timeout (long cases get a share of it)';

/**
 * Brings an entry into today's form, before its schema reads the entry.
 * Up to 0.11.0 a warning passed, unless the entry had a limit `maxWarnings` or demanded `--fail-on-warnings`. The gate
 * demands more than either of every run, so both are dropped.
 */
export function migratedEntry(stored: unknown): unknown {
  const read = storedEntrySchema.safeParse(stored);
  if (!read.success) return stored;
  const { maxWarnings: _, ...entry } = read.data;
  if (entry.effort === undefined) return entry;
  const features = entry.effort.with?.filter((feature) => feature !== '--fail-on-warnings');
  const { [SHARE_OF_TIMEOUT]: _seconds, ...amounts } = entry.effort.atLeast ?? {};
  const atLeast = entry.effort.atLeast && { atLeast: amounts };
  return { ...entry, effort: { ...entry.effort, ...(features && { with: features }), ...atLeast } };
}

/** The fields of an entry that show which release has written it. */
interface Demands {
  readonly kind: string;
  readonly effort?: Effort | undefined;
  readonly facts: Readonly<Record<string, unknown>>;
  readonly atLeast: Readonly<Record<string, unknown>>;
}

const SUITES_BEFORE_0_5 = /^0(\.[0-4](\.|$)|$)/;

/**
 * Until release 0.4.0, a proved property and a rule of `test effects` counted as passed even if their situation never
 * arose, so a policy of that time lists them. Such a policy asks for no seeded runs beside a proof, or for a suite of
 * `test effects` that is older than 0.5.
 */
export function acceptsVacuousChecks({ kind, effort, facts, atLeast }: Demands): boolean {
  if (kind === 'proof') return effort?.atLeast?.[SEEDED_RUNS] === undefined;
  return facts.role === 'effects' && SUITES_BEFORE_0_5.test(String(atLeast.suite));
}

/** Up to version 0.10, the suite for hooks ran more schedules by default, whose work its histories have taken over. */
const SCHEDULES_OF_HOOKS = { suites: /^0\.(\d|10)$/, former: 24, present: 8 } as const;

/** A demand for the former default means the present one, but only for a run that leaves the number to the suite. Then `plannedRuns` is null. */
export function presentDefaultFor({ facts, atLeast }: Demands, plannedRuns: unknown): number | undefined {
  const { suites, former, present } = SCHEDULES_OF_HOOKS;
  const isOfEarlierSuite = facts.role === 'hooks' && suites.test(String(atLeast.suite));
  return isOfEarlierSuite && atLeast[RANDOM_SCHEDULES_FACT] === former && plannedRuns === null ? present : undefined;
}

/**
 * Matches, by their endings, the paths of a test's normal form that a policy may lack: one of 0.4.0 has no digest of a condition's dependencies,
 * and one of 0.8.0 has none of a ledger's script. The command that runs the script has its own path.
 */
export const DIGESTS_OLD_POLICIES_LACK: RegExp = new RegExp(`(${IN_DEPTH}|${OR_ITS_SOURCE})(\\.|$)|${ITS_SCRIPT}$`);

/**
 * The normal form of a test has a digest of each script that belongs to the test, under a path such as
 * `ledger.balance.run's script`. A policy of an earlier release may lack that digest.
 */
export function unpinnedScripts(asked: Effort, done: Effort): readonly string[] {
  const scriptsOf = ({ tests = [] }: Effort): readonly string[] =>
    tests.flatMap(Object.keys).filter((path) => path.endsWith(ITS_SCRIPT));
  const pinned = scriptsOf(asked);
  return scriptsOf(done)
    .filter((script) => !pinned.includes(script))
    .map((script) => `edits of ${script}`);
}
