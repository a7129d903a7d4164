/** The sink suite on a sink in this process. */

import { type CreateTarget, inProcessTarget } from '../../../conformance/harness/process/targets/in-process.ts';
import type { SearchPlan } from '../../../conformance/harness/runner/search-record.ts';
import { runSuite } from '../../../conformance/harness/runner/suite.ts';
import { referenceSink, SINK_MUTANTS, type SinkMutant } from '../../../conformance/sink/builtin.ts';
import { SINK } from '../../../conformance/sink/role.ts';
import type { CaseResult, ConformanceResult, RandomResult } from '../../../properties/results/result.ts';
import { ALSO_IN_COMPENSATIONS, FOLLOWS_FROM_ANY, IMPLIED } from './implied.ts';

/** A slow case mostly waits in real time. */
const JOBS = 16;
/** Every sink is shown the same composites, so they are issued once. */
const known = new Map();

/** The search alone. */
export async function searchOf(create: CreateTarget, search: Partial<SearchPlan> = {}): Promise<RandomResult> {
  const { random } = await runSuite(SINK, { ...settingsOf(create), jobs: 1, only: [], search });
  if (random === null) throw new Error('the search did not run');
  return random;
}

function settingsOf(create: CreateTarget) {
  let folders = 0;
  const target = inProcessTarget('a sink', create);
  return {
    target,
    version: 'test',
    responseTimeoutMs: 5_000,
    level: 'MUST',
    dataDir: () => `memory-${++folders}`,
  } as const;
}

export function suiteOf(create: CreateTarget, only?: readonly string[], jobs = JOBS): Promise<ConformanceResult> {
  return runSuite(SINK, {
    ...settingsOf(create),
    compositeCache: known,
    jobs,
    ...(only === undefined ? {} : { only }),
  });
}

/** One case, after a first one that shows that the sink answers at all. */
export async function replayCase(create: CreateTarget, id: string): Promise<CaseResult | undefined> {
  const { cases } = await suiteOf(create, ['good-handle-is-prepared', id], 1);
  return cases.find((each) => each.id === id);
}

/** Cases that share one journal must not run at once. */
export function suiteOn(names: readonly SinkMutant[], only?: readonly string[]): Promise<ConformanceResult> {
  const jobs = names.includes('livesOutsideItsFolder') ? 1 : names.includes('keepsItsOwnTime') ? 2 * JOBS : JOBS;
  return suiteOf(referenceSink(...names), only, jobs);
}

/** What a mutant may break, given what it must. */
export function withImplied(breaks: readonly string[]): readonly string[] {
  const found = new Set<string>([...breaks, ...FOLLOWS_FROM_ANY]);
  for (const label of found) for (const more of IMPLIED[label] ?? []) found.add(more);
  for (const [label, causes] of Object.entries(ALSO_IN_COMPENSATIONS))
    if (causes.some((cause) => breaks.includes(cause))) found.add(label);
  return [...found];
}

export const VARIANTS: readonly SinkMutant[] = SINK_MUTANTS.filter(({ isRight }) => isRight).map(
  ({ name }) => name.replace('reference+', '') as SinkMutant,
);

export const blamedIn = ({ cases }: ConformanceResult): ConformanceResult['cases'] =>
  cases.filter(({ verdict }) => verdict.verdict === 'failed' || verdict.verdict === 'could not run');

export const passedIn = ({ cases }: ConformanceResult): number =>
  cases.filter(({ verdict }) => verdict.verdict === 'passed').length;
