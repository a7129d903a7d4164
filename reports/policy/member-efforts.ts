/**
 * Turns single options of a run (the fields of its plan) into effort, so that a policy can demand them. For example,
 * `--depth 3` becomes `{ atLeast: { depth: 3 } }`. `plan-members.ts` says which function reads which field.
 *
 * Policies store the names of the amounts and features here, so a released name must not change.
 */
import * as z from 'zod';
import { type Effort, SCENARIO_LIMITS } from '../../properties/results/effort.ts';
import {
  FREE_NOT_TESTED,
  LEDGER,
  LEDGER_WITHOUT_FREE,
  PAST_ORDERS_AMOUNT,
} from '../../properties/results/ledger-effort.ts';
import { isRequiredOrPreempted } from '../check.ts';
import { DEPTH_FACT_PREFIX, PLANNED_FACT_SUFFIX, RANDOM_SCHEDULES_FACT } from '../run/about.ts';
import type { RunRecord } from '../run/index.ts';

type Amount = readonly [name: string, value: number];

export const PERCENT_RUN_AMOUNT = 'percent of the planned schedules played';

export const atLeast = (name: string, value: number): Effort => highestOf([[name, value]]);

/** The effort of a feature that makes a run stronger if it is switched on. */
export const featureIf = (isOn: boolean, name: string): Effort => (isOn ? { with: [name] } : {});

/** The highest value of each name. An amount of 0 asks for nothing, and is left out. */
function highestOf(amounts: readonly Amount[]): Effort {
  const highest = new Map<string, number>();
  for (const [name, value] of amounts) if (value > (highest.get(name) ?? 0)) highest.set(name, value);
  return { atLeast: Object.fromEntries(highest) };
}

/**
 * A plan says `LEDGER` if the test reads account balances. Only the run shows whether those balances include the free
 * funds. If they do not, the run has a fact that says so, and its effort has the weaker `LEDGER_WITHOUT_FREE` instead.
 */
export function withObservedLedger(effort: Effort, { about }: RunRecord): Effort {
  const lacksFree = about.some(({ name, value }) => name === 'not seen' && String(value).startsWith(FREE_NOT_TESTED));
  if (!lacksFree) return effort;
  return { ...effort, with: effort.with?.map((feature) => (feature === LEDGER ? LEDGER_WITHOUT_FREE : feature)) };
}

/** A run without the case `hooks-many-orders` has made no past orders, whatever its ledger allows. */
export function withObservedPastOrders(effort: Effort, { checks }: RunRecord): Effort {
  const hasCase = checks.some((check) => check.name === 'hooks-many-orders' && isRequiredOrPreempted(check));
  if (hasCase || effort.atLeast?.[PAST_ORDERS_AMOUNT] === undefined) return effort;
  return { ...effort, atLeast: { ...effort.atLeast, [PAST_ORDERS_AMOUNT]: 0 } };
}

/** Whether the run is one of `finality test effects`. No other plan has the field `isPruned`. */
export const isEffectsTest = ({ header }: RunRecord): boolean => Object(header.plan).isPruned !== undefined;

/** `test effects` either searches for failures, or only replays the saved ones that its plan lists under `only`. */
export const isEffectsSearch = (record: RunRecord): boolean =>
  isEffectsTest(record) && !Array.isArray(Object(record.header.plan).only);

/**
 * `test --depth` is the greatest number of faults in one schedule. A time budget can end a search at any depth, so the
 * share of its schedules that it has run counts too. `test effects` has such a share for each depth.
 */
export function effortOfDepth(depth: number, record: RunRecord): Effort {
  const { runs, effort } = Object(record.header.plan);
  if (!isEffectsTest(record)) {
    const hasSearch = runs !== 0 && numberOf(record, RANDOM_SCHEDULES_FACT) !== undefined;
    return hasSearch ? { atLeast: { depth, [PERCENT_RUN_AMOUNT]: percentRun(record, RANDOM_SCHEDULES_FACT) } } : {};
  }
  if (!isEffectsSearch(record)) return {};
  /** The plan of an early release has no field `effort`, and its record does not say how much was planned. */
  const levels = Array.from({ length: effort === undefined ? 0 : depth }, (_, index) => index + 1);
  const shares = levels.map((level) => [
    `${PERCENT_RUN_AMOUNT} at depth ${level}`,
    percentRun(record, `${DEPTH_FACT_PREFIX} ${level}`),
  ]);
  return { atLeast: { depth, ...Object.fromEntries(shares) } };
}

function numberOf({ about }: RunRecord, name: string): number | undefined {
  const value = about.find((fact) => fact.name === name)?.value;
  return typeof value === 'number' ? value : undefined;
}

/** A record has the planned number only if fewer have run. The share is rounded down, so that 100 means all. */
function percentRun(record: RunRecord, fact: string): number {
  const [played, planned] = [numberOf(record, fact), numberOf(record, `${fact}${PLANNED_FACT_SUFFIX}`)];
  if (played === undefined) return 0;
  return planned === undefined ? 100 : Math.floor((100 * played) / planned);
}

export const scenariosSchema = z.array(z.looseObject({ faults: z.record(z.string(), z.number()).optional() }));

/**
 * The scenarios of `sim` count by the weights of their faults and by their limits, because an edited scenario keeps its
 * name. A user's protocol defines its own faults, and the run has a fact `struck: NAME` for each of them.
 */
export function effortOfScenarios(scenarios: z.infer<typeof scenariosSchema>, { about }: RunRecord): Effort {
  const amounts = scenarios.flatMap((scenario): readonly Amount[] => [
    ...Object.entries(scenario.faults ?? {}).map(([name, weight]): Amount => [`faults.${name}`, weight]),
    ...SCENARIO_LIMITS.map((name): Amount => [name, Number(scenario[name])]),
  ]);
  const faults = about.flatMap(({ name }) => (name.startsWith('struck: ') ? [name.replace('struck:', 'fault')] : []));
  return { ...highestOf(amounts), with: faults };
}

export const closureSchema = z.union([
  z.boolean(),
  z.string(),
  z.object({ kind: z.string(), fairness: z.record(z.string(), z.boolean()).optional() }),
]);

/**
 * Closure is the liveness property that every transaction ends. `verify` may leave it out, check it in a small search
 * of its own, or check it under all allowed faults (`--liveness`). Each fairness assumption that `--without` drops
 * makes the check stricter.
 */
export function effortOfClosure(closure: z.infer<typeof closureSchema>): Effort {
  const { kind: scope, fairness = {} } = typeof closure === 'object' ? closure : { kind: closure };
  if (scope === false || scope === 'left out') return {};
  const isUnderAllFaults = scope === 'within the bounds';
  const dropped = Object.entries(fairness).flatMap(([name, isAssumed]) => (isAssumed ? [] : `--without ${name}`));
  return { with: ['closure', ...(isUnderAllFaults ? ['--liveness'] : []), ...dropped] };
}

/** The bounds of a search say how often each fault may happen, as `compare --allow` sets them. */
export const boundsSchema = z.record(z.string(), z.unknown());
type Bounds = z.infer<typeof boundsSchema>;

/**
 * Some bounds are words, and a word that allows more schedules has a higher rank. The log may lose no reply (`none`),
 * the replies `of writes`, or `all`. An access to the log is one step (`atomic`), or is `split` into several.
 */
const RANK_OF_BOUND: Readonly<Record<string, number>> = { none: 0, atomic: 0, 'of writes': 1, split: 1, all: 2 };

/** The bound `composites` is the number of transactions, and no fault. */
function faultsIn({ composites: _, ...bounds }: Bounds): readonly Amount[] {
  const amountOf = (bound: unknown): number =>
    typeof bound === 'string' ? (RANK_OF_BOUND[bound] ?? 1) : Number(bound);
  return Object.entries(bounds)
    .map(([name, bound]): Amount => [`faults.${name}`, amountOf(bound)])
    .filter(([, amount]) => amount > 0);
}

export const effortOfBounds = (bounds: Bounds): Effort => highestOf(faultsIn(bounds));

/** Searches with one kind of fault each do not replace a search in which the faults meet. */
export function effortOfSearches(searches: readonly { readonly bounds: Bounds }[]): Effort {
  const faults = searches.map(({ bounds }) => faultsIn(bounds));
  return highestOf([
    ...faults.flat(),
    ...faults.map(({ length }): Amount => ['kinds of faults in one search', length]),
  ]);
}

/**
 * `check --trust` says how a participant in a trace may learn the decision: only from the log, also from a signed
 * `certificate`, or also from a plain message of the coordinator (`relay`). The less it may trust, the stricter is the
 * check. Without the option, the header of the trace may choose a laxer value, so giving the option counts too.
 */
export function effortOfTrust(trust: string | undefined): Effort {
  if (trust === 'relay') return {};
  const distrusted = trust === 'certificate' ? ['a relayed decision'] : ['a relayed decision', 'a certificate'];
  const given = trust === undefined ? [] : ['--trust'];
  return { with: [...distrusted.map((evidence) => `distrust of ${evidence} (see --trust)`), ...given] };
}
