/** How hard a run has tried, read from its plan and its facts, and in what that falls short of a policy. */

import * as z from 'zod';
import { type Effort, effortSchema, SCENARIO_LIMITS, SEEDED_RUNS } from '../../properties/results/effort.ts';
import { nearestText } from '../../properties/results/unknown-name.ts';
import { DEPTH_FACT, PLANNED, RANDOM_FACT } from '../run/about.ts';
import type { RunRecord } from '../run/index.ts';

/** The members of plans that say something about effort. Each kind of run has some of them. */
const planSchema = z
  .object({
    effort: effortSchema,
    depth: z.number(),
    runs: z.number().nullable(),
    probe: z.string().nullable(),
    corpus: z.array(z.unknown()),
    only: z.array(z.unknown()).nullable(),
    isPruned: z.boolean(),
    samples: z.number(),
    scenarios: z.array(z.looseObject({ faults: z.record(z.string(), z.number()).optional() })),
    settings: z
      .object({
        runs: z.number(),
        participants: z.number(),
        deadlock: z.boolean(),
        closure: z.union([z.boolean(), z.string(), z.object({ kind: z.string() })]),
      })
      .partial(),
  })
  .partial();
type Plan = z.infer<typeof planSchema>;

type Amount = readonly [name: string, value: number | undefined];

const SHARE = 'percent of the planned schedules played';

export function effortOf(record: RunRecord): Effort {
  const { test } = record.header;
  return { ...effortOfPlan(record), ...(test && { tests: [test] }) };
}

function effortOfPlan(record: RunRecord): Effort {
  const plan = planSchema.safeParse(record.header.plan).data ?? {};
  switch (record.header.kind) {
    case 'conformance':
      return plan.isPruned === undefined ? effortOfSuite(plan, record) : effortOfEffects(plan, record);
    case 'main':
    case 'campaign':
      return effortOfCampaign(plan, record);
    case 'verification':
      return effortOfExploration(plan);
    case 'proof':
      return tidy(plan.effort ?? {});
    default:
      return {};
  }
}

function effortOfSuite({ effort, runs, depth, probe, corpus = [] }: Plan, record: RunRecord): Effort {
  const hasSearch = runs !== 0 && depth !== undefined && numberOf(record, RANDOM_FACT) !== undefined;
  const amounts: readonly Amount[] = [
    ['depth', hasSearch ? depth : undefined],
    [SHARE, hasSearch ? percentPlayed(record, RANDOM_FACT) : undefined],
    ['saved schedules', corpus.length || undefined],
  ];
  return extended(effort, amounts, typeof probe === 'string' ? ['--probe'] : []);
}

/** A record without the effort of its file does not say how many schedules were planned either. */
function effortOfEffects({ effort, depth = 0, only, corpus, isPruned, samples }: Plan, record: RunRecord): Effort {
  if (Array.isArray(only)) return extended(effort, [['saved schedules', only.length]], []);
  const shares = Array.from(
    { length: effort === undefined ? 0 : depth },
    (_, index): Amount => [`${SHARE} at depth ${index + 1}`, percentPlayed(record, `${DEPTH_FACT} ${index + 1}`)],
  );
  const amounts: readonly Amount[] = [
    ['depth', depth],
    ...shares,
    ['samples at depth 3', samples || undefined],
    ['saved schedules', corpus?.length],
  ];
  return extended(effort, amounts, isPruned === false ? ['--all'] : []);
}

/** A scenario file keeps its name when its faults are changed. A protocol lists its own faults among the facts. */
function effortOfCampaign({ scenarios = [] }: Plan, { about }: RunRecord): Effort {
  const amounts = scenarios.flatMap((scenario): readonly Amount[] => [
    ...Object.entries(scenario.faults ?? {}).map(([name, weight]): Amount => [`faults.${name}`, weight]),
    ...SCENARIO_LIMITS.map((name): Amount => [name, Number(scenario[name])]),
  ]);
  const highest = new Map<string, number>();
  for (const [name, value = 0] of amounts) if (value > (highest.get(name) ?? 0)) highest.set(name, value);
  const faults = about.flatMap(({ name }) => (name.startsWith('struck: ') ? [name.replace('struck:', 'fault')] : []));
  return extended(undefined, [...highest], faults);
}

/** The bounds on faults are facts, and a policy has them among its `atLeast`. */
function effortOfExploration({ settings: { runs, participants, deadlock, closure = false } = {} }: Plan): Effort {
  const scope = typeof closure === 'object' ? closure.kind : closure;
  const judged = scope === false || scope === 'left out' ? [] : ['closure'];
  const amounts: readonly Amount[] = [
    [SEEDED_RUNS, runs || undefined],
    ['participants', participants],
  ];
  const flags = [
    ...(scope === 'within the bounds' ? ['--liveness'] : []),
    ...(deadlock === true ? ['--deadlock'] : []),
  ];
  return extended(undefined, amounts, [...judged, ...flags]);
}

const numberOf = ({ about }: RunRecord, name: string): number | undefined => {
  const value = about.find((fact) => fact.name === name)?.value;
  return typeof value === 'number' ? value : undefined;
};

/** Rounded down, so that 100 means all of them. */
function percentPlayed(record: RunRecord, fact: string): number {
  const [played, planned] = [numberOf(record, fact), numberOf(record, `${fact}${PLANNED}`)];
  if (played === undefined) return 0;
  return planned === undefined ? 100 : Math.floor((100 * played) / planned);
}

function extended(effort: Effort | undefined, amounts: readonly Amount[], means: readonly string[]): Effort {
  const known = amounts.flatMap(([name, value]) => (value === undefined ? [] : [[name, value] as const]));
  return tidy({
    ...effort,
    atLeast: { ...Object.fromEntries(known), ...effort?.atLeast },
    with: [...means, ...(effort?.with ?? [])],
  });
}

/** An empty `without` stays, because it says that no fault may be left out. */
const tidy = ({ atLeast = {}, atMost = {}, with: means = [], without, tests }: Effort): Effort => ({
  ...(Object.keys(atLeast).length === 0 ? {} : { atLeast }),
  ...(Object.keys(atMost).length === 0 ? {} : { atMost }),
  ...(means.length === 0 ? {} : { with: means }),
  ...(without === undefined ? {} : { without }),
  ...(tests === undefined ? {} : { tests }),
});

/** The most that both efforts reach. */
export function commonEffort(a: Effort, b: Effort): Effort {
  const shared = (side: 'atLeast' | 'atMost', pick: (x: number, y: number) => number) =>
    Object.fromEntries(
      Object.entries(a[side] ?? {}).flatMap(([name, value]) => {
        const other = amountIn(b[side], name);
        return other === undefined ? [] : [[name, pick(value, other)]];
      }),
    );
  return tidy({
    atLeast: shared('atLeast', Math.min),
    atMost: shared('atMost', Math.max),
    with: (a.with ?? []).filter((name) => b.with?.includes(name)),
    without: a.without && b.without && [...new Set([...a.without, ...b.without])],
    tests: a.tests &&
      b.tests && [...new Map([...a.tests, ...b.tests].map((each) => [JSON.stringify(each), each])).values()],
  });
}

const amountIn = (amounts: Effort['atLeast'], name: string): number | undefined =>
  amounts !== undefined && Object.hasOwn(amounts, name) ? amounts[name] : undefined;

const amountText = (value: number): string => (value === Number.MAX_SAFE_INTEGER ? 'unlimited' : String(value));

/** One sentence for each respect in which the run has tried less than the policy asks for. */
export function weaknesses(asked: Effort, done: Effort): readonly string[] {
  const known = { ...done.atLeast, ...done.atMost };
  const isShallower = (known.depth ?? 0) < (asked.atLeast?.depth ?? 0);
  const beyond = (side: 'atLeast' | 'atMost', words: string, isWeaker: (is: number, bound: number) => boolean) =>
    Object.entries(asked[side] ?? {}).flatMap(([name, bound]) => {
      const value = amountIn(known, name);
      const demand = `must be ${words} ${amountText(bound)}`;
      if (value !== undefined) return isWeaker(value, bound) ? [`${name} is ${amountText(value)}, and ${demand}`] : [];
      /** The sentence about the depth says why the deeper levels are missing. */
      if (isShallower && (name.startsWith(SHARE) || name.startsWith('samples'))) return [];
      return [`${name} ${demand}, and this run has none (${nearestText(name, Object.keys(known))})`];
    });
  const lacking = (asked.with ?? []).filter((name) => done.with?.includes(name) !== true);
  const mayBeLeftOut = (fault: string): boolean =>
    asked.without === undefined || asked.without.some((each) => fault === each || fault.endsWith(`: ${each}`));
  const leftOut = (done.without ?? []).filter((fault) => !mayBeLeftOut(fault));
  return [
    ...beyond('atLeast', 'at least', (is, bound) => is < bound),
    ...beyond('atMost', 'at most', (is, bound) => is > bound),
    ...(lacking.length === 0 ? [] : [`it ran without ${lacking.join(', ')}`]),
    ...(leftOut.length === 0 ? [] : [`it leaves out faults that the policy asks for: ${leftOut.join(', ')}`]),
  ];
}

/** What a later run could lower without a no. */
export function leftOpen(asked: Effort, done: Effort): readonly string[] {
  const bounded = { ...asked.atLeast, ...asked.atMost };
  const amounts = Object.keys({ ...done.atLeast, ...done.atMost }).filter((name) => !Object.hasOwn(bounded, name));
  const summed = amounts.map((name) => {
    if (name.startsWith(SHARE)) return 'the share of planned schedules played';
    if (name.startsWith('faults.')) return 'the faults left out';
    return name.startsWith('limits.') || SCENARIO_LIMITS.includes(name) ? 'the limits' : name;
  });
  const faults = done.without !== undefined && asked.without === undefined ? ['the faults left out'] : [];
  const means = (done.with ?? []).filter((name) => asked.with?.includes(name) !== true);
  const test = done.tests !== undefined && !asked.tests?.length ? ['edits of the test itself'] : [];
  return [...new Set([...summed, ...faults, ...means, ...test])];
}
