/**
 * The engine of `finality findings`. For each unsafe reading of the Internet-Draft, it finds the shortest counterexample of each violated property. It then
 * searches the repaired draft within the same bounds, where those properties must hold.
 */

import { type Draft, parseDraft } from '../../../model/composite/draft.ts';
import { PUBLISHED_SWITCHES, SWITCH_NAMES } from '../../../model/composite/switches.ts';
import { parsedValueOrThrow } from '../../../model/input.ts';
import { ambiguity } from '../../../model/registry/index.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { property } from '../../../properties/registry.ts';
import type { FindingResult, FindingsResult } from '../../../properties/results/findings.ts';
import { scheduleLines } from '../../../sims/model-checker/counterexamples/failure.ts';
import { type Concurrency, mapConcurrently } from '../../../sims/run/campaign/concurrency.ts';
import { verifyOptionsForBounds } from '../../../sims/systems/composite/model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE, namedBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import type { JobRunner, SearchJob } from '../../workers/jobs.ts';
import type { SearchResult } from '../search/search.ts';
import type { Setting } from '../search/setting.ts';
import { PAIR_JOBS, violationsOfPairs } from './reading-pairs.ts';
import { UNSAFE_READINGS } from './unsafe-readings.ts';

/** A defect as two searches: one that must show it, and one of the repaired draft, which must not. */
interface Defect {
  readonly ambiguity: string;
  readonly draft: string;
  readonly repaired: string;
  readonly children: number;
  readonly bounds: CompositeBounds;
  /** Whether safety (`steps`) or liveness (`closure`) is checked: first for the defect, then for the repair. A7 assumes that some party decides. */
  readonly judgedBy: readonly [Setting['judgedBy'], Setting['judgedBy']];
  /** The properties that the defect must violate. */
  readonly falls: readonly PropertyId[];
}

/**
 * Theorem 2 as printed does not assume that a party ever decides. Here the draft stays the same, and the added
 * assumption is the repair.
 */
const UNDECIDED: Defect = {
  ambiguity: 'AMB-07',
  draft: 'reference',
  repaired: 'reference',
  children: 2,
  bounds: { ...FAULT_FREE, coordinatorCrashes: 1 },
  judgedBy: ['closure without A7', 'closure'],
  falls: ['T2'],
};

const DEFECTS: readonly Defect[] = [
  ...UNSAFE_READINGS.map(({ ambiguity: id, draft, repaired, children = 2, bounds, falls }): Defect => {
    return {
      ambiguity: id,
      draft,
      repaired,
      children,
      bounds: { ...FAULT_FREE, ...bounds },
      judgedBy: ['steps', 'steps'],
      falls: Object.keys(falls) as readonly PropertyId[],
    };
  }),
  UNDECIDED,
].toSorted((a, b) => (a.ambiguity < b.ambiguity ? -1 : a.ambiguity > b.ambiguity ? 1 : 0));

/** The Internet-Draft literally has these readings, although no switch of their drafts shows that. */
const PRINTED_WITHOUT_SWITCH: readonly string[] = ['AMB-03', UNDECIDED.ambiguity];

/** More than any of these searches needs. A search that reaches the limit proves nothing, and the result says so. */
const MOST_STATES = 2_000_000;

/** Undefined if the search was stopped. */
export async function findings(runner: JobRunner, options: Concurrency): Promise<FindingsResult | undefined> {
  const jobs = [...DEFECTS.flatMap(jobsOf), ...PAIR_JOBS];
  const results = await mapConcurrently(jobs, options, (job) => runner.do(job));
  if (results.length < jobs.length) return undefined;
  const tried = DEFECTS.flatMap((defect, index) => {
    const [wrong, right] = results.slice(2 * index);
    return wrong === undefined || right === undefined ? [] : [findingOf(defect, wrong, right)];
  });
  return { findings: tried, neighbours: violationsOfPairs(results.slice(2 * DEFECTS.length)) };
}

function jobsOf({ draft, repaired, children, bounds, judgedBy: [wrong, right], falls }: Defect): readonly SearchJob[] {
  const job = { kind: 'scene', mostStates: MOST_STATES } as const;
  const setting = { act: plainAct(children), bounds };
  return [
    // The search of the defect ends as soon as all properties in `until` are violated.
    { ...job, draft, setting: { ...setting, judgedBy: wrong }, until: falls },
    { ...job, draft: repaired, setting: { ...setting, judgedBy: right } },
  ];
}

function findingOf(defect: Defect, wrong: SearchResult, right: SearchResult): FindingResult {
  const { falls, repaired } = defect;
  const schedules = falls.flatMap((id) =>
    wrong.violations
      .filter((each) => each.property === id)
      .map(({ path }) => ({ property: id, rule: property(id).rule, schedule: scheduleLines(path) })),
  );
  const missing = falls.filter((id) => schedules.every((each) => each.property !== id));
  const stillFalls = right.violations.some((each) => falls.includes(each.property));
  return {
    ...about(defect),
    confirmed: missing.length === 0,
    missing,
    schedules,
    repair: {
      draft: repaired,
      change: repairOf(defect),
      states: right.states,
      verdict: stillFalls ? 'violated' : right.upTo === null ? 'held' : 'not judged',
    },
  };
}

function about({ ambiguity: id, draft, children, bounds, judgedBy: [wrong] }: Defect) {
  const row = ambiguity(id);
  const { switches, mutation } = draftNamed(draft);
  const reference = draftNamed('reference').switches;
  const differs = SWITCH_NAMES.filter((name) => switches[name] !== reference[name]);
  return {
    ambiguity: id,
    clauses: row?.clauses ?? [],
    // The registry's `tension` says what the passage leaves open.
    says: row?.tension ?? '',
    draft,
    children,
    // A reading is printed if the text, read literally, has it.
    isPrinted:
      PRINTED_WITHOUT_SWITCH.includes(id) || differs.some((name) => switches[name] === PUBLISHED_SWITCHES[name]),
    changed: mutation?.title ?? null,
    bounds: namedBounds(bounds),
    options: verifyOptionsForBounds(bounds),
    withoutA7: wrong === 'closure without A7',
  };
}

/** The readings that the repair changes, as in a draft name. */
function repairOf({ draft, repaired, judgedBy: [judgedBy] }: Defect): readonly string[] {
  if (judgedBy === 'closure without A7') return ['A7=on'];
  const [wrong, right] = [draftNamed(draft), draftNamed(repaired)];
  return [
    ...SWITCH_NAMES.filter((name) => wrong.switches[name] !== right.switches[name]).map(
      (name) => `${name}=${right.switches[name]}`,
    ),
    ...(wrong.mutation === undefined ? [] : [`without ${wrong.mutation.id}`]),
  ];
}

const draftNamed = (name: string): Draft => parsedValueOrThrow(parseDraft(name));
