/**
 * Computes the effort of a run, which says how hard the run has tried, and compares it with the effort that a policy
 * asks for. This is an effort:
 *
 *     { atLeast: { depth: 3 }, atMost: { 'limits.runMs': 5000 }, with: ['--probe'], without: ['reply-lost'] }
 *
 * A run is weaker if it has a lower depth or a higher limit, has no probe, or leaves out any other fault than that one.
 */

import { combinedEffort, type Effort, SCENARIO_LIMITS } from '../../properties/results/effort.ts';
import { LEDGER, LEDGER_WITHOUT_FREE } from '../../properties/results/ledger-effort.ts';
import { isAcceptedBy } from '../../properties/results/remarks/index.ts';
import { intendedNameIfTypo } from '../../properties/results/unknown-name.ts';
import type { RunRecord } from '../run/index.ts';
import { PERCENT_RUN_AMOUNT } from './member-efforts.ts';
import { unpinnedScripts } from './migration.ts';
import { PLAN_FIELDS, type PlanFieldTable } from './plan-members.ts';

/** Each field of the run's plan may add to the effort, as the table `PLAN_FIELDS` says. `test` is the normal form of the file that describes the test. */
export function effortOf(record: RunRecord): Effort {
  const { kind, plan, test } = record.header;
  const ofPlan = effortsOfMembers(PLAN_FIELDS[kind], plan, record).reduce(combinedEffort, {});
  return withoutEmptyFields({ ...ofPlan, ...(test && { tests: [test] }) });
}

function effortsOfMembers(members: PlanFieldTable, plan: unknown, record: RunRecord): readonly Effort[] {
  return Object.entries(members).flatMap(([name, treatment]) => {
    const value: unknown = Object(plan)[name];
    if ('members' in treatment) return effortsOfMembers(treatment.members, value, record);
    return 'effortOf' in treatment ? [treatment.effortOf(value, record)] : [];
  });
}

/** An empty `without` stays, because it says that no fault may be left out. */
const withoutEmptyFields = ({
  atLeast = {},
  atMost = {},
  with: features = [],
  without,
  acceptedWarnings = [],
  tests,
}: Effort): Effort => ({
  ...(Object.keys(atLeast).length === 0 ? {} : { atLeast }),
  ...(Object.keys(atMost).length === 0 ? {} : { atMost }),
  ...(features.length === 0 ? {} : { with: features }),
  ...(without === undefined ? {} : { without }),
  ...(acceptedWarnings.length === 0 ? {} : { acceptedWarnings }),
  ...(tests === undefined ? {} : { tests }),
});

/**
 * A feature is anything that `with` lists as switched on. One feature includes another: a ledger that reads the free,
 * held and paid funds of an account (`LEDGER`) also meets the demand for a ledger that reads only the held and paid.
 */
const hasFeature = ({ with: features = [] }: Effort, name: string): boolean =>
  features.includes(name) || (name === LEDGER_WITHOUT_FREE && features.includes(LEDGER));

const amountIn = (amounts: Effort['atLeast'], name: string): number | undefined =>
  amounts !== undefined && Object.hasOwn(amounts, name) ? amounts[name] : undefined;

/** The strongest effort that both efforts reach. */
export function commonEffort(a: Effort, b: Effort): Effort {
  const commonAmounts = (side: 'atLeast' | 'atMost', weakerOf: (x: number, y: number) => number) =>
    Object.fromEntries(
      Object.entries(a[side] ?? {}).flatMap(([name, value]) => {
        const other = amountIn(b[side], name);
        return other === undefined ? [] : [[name, weakerOf(value, other)]];
      }),
    );
  const features = new Set([...(a.with ?? []), ...(b.with ?? [])]);
  return withoutEmptyFields({
    atLeast: commonAmounts('atLeast', Math.min),
    atMost: commonAmounts('atMost', Math.max),
    with: [...features].filter((name) => hasFeature(a, name) && hasFeature(b, name)),
    without: a.without && b.without && withoutDuplicates([...a.without, ...b.without]),
    acceptedWarnings: withoutDuplicates([...(a.acceptedWarnings ?? []), ...(b.acceptedWarnings ?? [])]),
    tests: a.tests && b.tests && withoutDuplicates([...a.tests, ...b.tests]),
  });
}

function withoutDuplicates<Item>(items: readonly Item[]): Item[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item] as const)).values()];
}

/** Returns one sentence for each respect in which the run has tried less (`done`) than the policy asks for. */
export function weaknesses(asked: Effort, done: Effort): readonly string[] {
  const features = missingFeatures(asked, done);
  const faults = wronglyOmittedFaults(asked, done);
  const warnings = wronglyAcceptedWarnings(asked, done);
  return [
    ...weakerAmounts('atLeast', asked, done),
    ...weakerAmounts('atMost', asked, done),
    ...(features.length === 0 ? [] : [`it ran without ${features.join(', ')}`]),
    ...(faults.length === 0 ? [] : [`it leaves out faults that the policy asks for: ${faults.join(', ')}`]),
    ...(warnings.length === 0 ? [] : [`it accepts warnings that the policy does not: ${warnings.join(', ')}`]),
  ];
}

function weakerAmounts(side: 'atLeast' | 'atMost', asked: Effort, done: Effort): readonly string[] {
  const amounts = { ...done.atLeast, ...done.atMost };
  const isShallower = (amounts.depth ?? 0) < (asked.atLeast?.depth ?? 0);
  return Object.entries(asked[side] ?? {}).flatMap(([name, bound]) => {
    const value = amountIn(amounts, name);
    const demand = `must be ${side === 'atLeast' ? 'at least' : 'at most'} ${amountText(bound)}`;
    if (value !== undefined) {
      const isWeaker = side === 'atLeast' ? value < bound : value > bound;
      return isWeaker ? [`${name} is ${amountText(value)}, and ${demand}`] : [];
    }
    /** A shallower search lacks the amounts of the greater depths, and the sentence about its depth says enough. */
    if (isShallower && isAmountOfOneDepth(name)) return [];
    const meant = intendedNameIfTypo(name, Object.keys(amounts));
    return [`${name} ${demand}, and this run has none${meant ? ` (the nearest known name is "${meant}")` : ''}`];
  });
}

/** Such amounts are `percent of the planned schedules played at depth 2` and `samples at depth 3`. */
const isAmountOfOneDepth = (name: string): boolean => name.startsWith(PERCENT_RUN_AMOUNT) || name.startsWith('samples');

/** JSON has no infinity, so the greatest safe integer stands for it. */
const amountText = (value: number): string => (value === Number.MAX_SAFE_INTEGER ? 'unlimited' : String(value));

const missingFeatures = (asked: Effort, done: Effort): readonly string[] =>
  (asked.with ?? [])
    .filter((name) => !hasFeature(done, name))
    .map((name) => (name === LEDGER && hasFeature(done, LEDGER_WITHOUT_FREE) ? '`free` in its ledger' : name));

/** A run leaves a fault out everywhere (`reply-lost`) or for one effect (`charge: reply-lost`). */
function wronglyOmittedFaults({ without: allowed }: Effort, { without: omitted = [] }: Effort): readonly string[] {
  if (allowed === undefined) return [];
  return omitted.filter((fault) => !allowed.some((each) => fault === each || fault.endsWith(`: ${each}`)));
}

const wronglyAcceptedWarnings = (
  { acceptedWarnings: allowed = [] }: Effort,
  { acceptedWarnings = [] }: Effort,
): readonly string[] => acceptedWarnings.filter((id) => !isAcceptedBy(allowed, id));

/** Names the parts of a run's effort that the policy does not constrain, so that a later run could weaken them. */
export function unconstrainedEffort(asked: Effort, done: Effort): readonly string[] {
  const bounded = { ...asked.atLeast, ...asked.atMost };
  const amounts = Object.keys({ ...done.atLeast, ...done.atMost }).filter((name) => !Object.hasOwn(bounded, name));
  const faults = done.without !== undefined && asked.without === undefined ? ['the faults left out'] : [];
  const features = (done.with ?? []).filter((name) => asked.with?.includes(name) !== true);
  const isTestOpen = done.tests !== undefined && !asked.tests?.length;
  const edits = isTestOpen ? ['edits of the test itself'] : unpinnedScripts(asked, done);
  return [...new Set([...amounts.map(groupOfAmount), ...faults, ...features, ...edits])];
}

/** Related amounts get one name, which keeps the message short. */
function groupOfAmount(name: string): string {
  if (name.startsWith(PERCENT_RUN_AMOUNT)) return 'the share of planned schedules played';
  if (name.startsWith('faults.')) return 'the faults left out';
  return name.startsWith('limits.') || SCENARIO_LIMITS.includes(name) ? 'the limits' : name;
}
