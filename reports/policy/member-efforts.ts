/** What single members of a plan add to the effort of a run. `plan-members.ts` says which function reads which member. */
import * as z from 'zod';
import { type Effort, SCENARIO_LIMITS } from '../../properties/results/effort.ts';
import { FREE_NOT_TESTED, LEDGER, LEDGER_WITHOUT_FREE } from '../../properties/results/ledger-effort.ts';
import { DEPTH_FACT, PLANNED, RANDOM_FACT } from '../run/about.ts';
import type { RunRecord } from '../run/index.ts';

type Amount = readonly [name: string, value: number];

export const SHARE = 'percent of the planned schedules played';

export const atLeast = (name: string, value: number): Effort => highestOf([[name, value]]);

export const withIf = (isOn: boolean, name: string): Effort => (isOn ? { with: [name] } : {});

/** The highest value of each name. An amount of 0 asks for nothing, and is left out. */
function highestOf(amounts: readonly Amount[]): Effort {
  const highest = new Map<string, number>();
  for (const [name, value] of amounts) if (value > (highest.get(name) ?? 0)) highest.set(name, value);
  return { atLeast: Object.fromEntries(highest) };
}

/** The plan of a suite for hooks has the word for its ledger before any balance was read. */
export function withLedgerAsSeen(effort: Effort, { about }: RunRecord): Effort {
  const lacksFree = about.some(({ name, value }) => name === 'not seen' && String(value).startsWith(FREE_NOT_TESTED));
  return lacksFree
    ? { ...effort, with: effort.with?.map((word) => (word === LEDGER ? LEDGER_WITHOUT_FREE : word)) }
    : effort;
}

export const isOfEffects = ({ header }: RunRecord): boolean => Object(header.plan).isPruned !== undefined;

/** False for a replay of saved failures. */
export const isSearchOfEffects = (record: RunRecord): boolean =>
  isOfEffects(record) && !Array.isArray(Object(record.header.plan).only);

/** A time budget can end a search at any depth, so the share that was played counts too. */
export function effortOfDepth(depth: number, record: RunRecord): Effort {
  const { runs, effort } = Object(record.header.plan);
  if (!isOfEffects(record)) {
    const hasSearch = runs !== 0 && numberOf(record, RANDOM_FACT) !== undefined;
    return hasSearch ? { atLeast: { depth, [SHARE]: percentPlayed(record, RANDOM_FACT) } } : {};
  }
  if (!isSearchOfEffects(record)) return {};
  /** A record without the effort of its file does not say how many schedules were planned either. */
  const levels = Array.from({ length: effort === undefined ? 0 : depth }, (_, index) => index + 1);
  const shares = levels.map((level) => [`${SHARE} at depth ${level}`, percentPlayed(record, `${DEPTH_FACT} ${level}`)]);
  return { atLeast: { depth, ...Object.fromEntries(shares) } };
}

function numberOf({ about }: RunRecord, name: string): number | undefined {
  const value = about.find((fact) => fact.name === name)?.value;
  return typeof value === 'number' ? value : undefined;
}

/** Rounded down, so that 100 means all schedules. */
function percentPlayed(record: RunRecord, fact: string): number {
  const [played, planned] = [numberOf(record, fact), numberOf(record, `${fact}${PLANNED}`)];
  if (played === undefined) return 0;
  return planned === undefined ? 100 : Math.floor((100 * played) / planned);
}

export const scenariosSchema = z.array(z.looseObject({ faults: z.record(z.string(), z.number()).optional() }));

/** A scenario file keeps its name when its faults are changed. A protocol lists its own faults among the facts. */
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

export function effortOfClosure(closure: z.infer<typeof closureSchema>): Effort {
  const { kind: scope, fairness = {} } = typeof closure === 'object' ? closure : { kind: closure };
  if (scope === false || scope === 'left out') return {};
  const dropped = Object.entries(fairness).flatMap(([name, isAssumed]) => (isAssumed ? [] : `--without ${name}`));
  return { with: ['closure', ...(scope === 'within the bounds' ? ['--liveness'] : []), ...dropped] };
}

export const boundsSchema = z.record(z.string(), z.unknown());
type Bounds = z.infer<typeof boundsSchema>;

/** The bounds that are words, by how many schedules they allow. */
const RANKS: Readonly<Record<string, number>> = { none: 0, atomic: 0, 'of writes': 1, split: 1, all: 2 };

function faultsIn({ composites: _, ...bounds }: Bounds): readonly Amount[] {
  return Object.entries(bounds)
    .map(([name, bound]): Amount => [`faults.${name}`, typeof bound === 'string' ? (RANKS[bound] ?? 1) : Number(bound)])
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

/** The more a child may take on trust, the more traces pass. Without `--trust`, the header of the trace chooses. */
export function effortOfTrust(trust: string | undefined): Effort {
  if (trust === 'relay') return {};
  const distrusted = trust === 'certificate' ? ['a relayed decision'] : ['a relayed decision', 'a certificate'];
  const given = trust === undefined ? [] : ['--trust'];
  return { with: [...distrusted.map((evidence) => `distrust of ${evidence} (see --trust)`), ...given] };
}
