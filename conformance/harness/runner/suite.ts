/**
 * All directed cases against one implementation, each in a data folder and a process of its own, and what they show for
 * each clause; then the role's search, if one is asked for. A case whose point was never reached shows nothing, and one that could not run is never a pass.
 */

import { remarksField, textsOf } from '../../../properties/results/remarks/index.ts';
import type {
  CaseResult,
  ConformanceLevel,
  ConformanceResult,
  RandomResult,
} from '../../../properties/results/result.ts';
import { asksForShortRun } from '../../../properties/results/short-run.ts';
import type { CheckVerdict } from '../../../properties/results/verdict.ts';
import type { Journal } from '../../../sims/run/campaign/journal.ts';
import { breathe, preciseTime } from '../../io/clock.ts';
import { ruleNamed } from '../contract/rules.ts';
import { PowerCoverage, WITHOUT_POWER_LOSS } from '../power/coverage.ts';
import { withPowerFaults } from '../power/faults.ts';
import { powerLossFor } from '../power/run.ts';
import type { TargetBase } from '../process/targets/target.ts';
import type { CaseRow, Omissions, Role } from '../role.ts';
import { pooled } from '../search/pooled.ts';
import { caseKey, caseRecord, recalledCase } from './case-record.ts';
import { clausesOf } from './clause-results.ts';
import { emptyNotes, type Notes, remarksIn, runCase } from './one-case.ts';
import { Search, type SearchOptions } from './search.ts';
import { SEARCH_DEFAULTS, type Searched, type SearchPlan } from './search-record.ts';
import { candidatesOf, type Selection, staysInRun } from './selection.ts';
import { Turns } from './turns.ts';

/** In real time most of a case is waiting. */
const REAL_TIME_JOBS = 4;
const NO_COVERAGE = { paths: [0, 0], states: [0, 0], transitions: [0, 0] } as const;

/** What is asked of a suite, on one machine or on several. */
export interface SuiteQuestion extends Selection {
  readonly level: ConformanceLevel;
  readonly probe?: string;
}

/** The first case is in every `part`, because the others depend on what it learns. */
export interface SuiteOptions extends SearchOptions, SuiteQuestion {
  readonly probe?: string;
  /** How many cases run at once, if the target can be started several times; absent: 1. */
  readonly jobs?: number;
  /** `left`: the cases that have not begun, this one included; null for the first, which shows which others apply. */
  readonly started?: (each: CaseRow, left: number | null) => void;
  /** Told of every case that was run, and of the real ms that it took. */
  readonly judged?: (result: CaseResult, ms: number) => void;
  /** The search that follows the cases; absent: none. `{}` is the role's default, and `only: []` runs it alone. */
  readonly search?: Partial<SearchPlan>;
  /** What the cases have found does not end the search early, since a baseline may accept it. */
  readonly searchesPastKnown?: boolean;
}

/** One run of a suite: what is asked, and what was learnt and found so far. */
interface Progress {
  readonly role: Role;
  readonly question: SuiteQuestion;
  readonly notes: Notes;
  readonly results: Map<CaseRow, CaseResult>;
  readonly turns: Turns;
  readonly power: PowerCoverage | undefined;
  /** Why no case after the first can be judged; null if they can. */
  hopeless: string | null;
  searched?: Searched | undefined;
  /** The results of the pieces before this one. */
  readonly earlier: readonly CaseResult[];
}

const begun = (role: Role, question: SuiteQuestion): Progress => ({
  role,
  question,
  notes: emptyNotes(role),
  results: new Map(),
  turns: new Turns(),
  hopeless: null,
  earlier: [],
  power: question.cutsPower === true ? new PowerCoverage() : undefined,
});

/** What the power cuts have covered is kept after each case, and after the search of each shard. */
const powerKey = (after: string): string => `power cuts in ${after}`;

export const runSuite = (role: Role, asked: SuiteOptions): Promise<ConformanceResult> =>
  advance(begun(role, asked), asked);

/** A suite that a test runner runs piece by piece. The pieces share what is learnt, and add up to the result of one run. */
export class SuiteInPieces {
  private readonly whole: Progress;

  constructor(role: Role, question: SuiteQuestion) {
    this.whole = begun(role, question);
  }

  /** The first piece has failed in such a way that no further case can be judged. */
  get isHopeless(): boolean {
    return this.whole.hopeless !== null;
  }

  /** Whether the run has this case, after what the pieces so far have learnt about the target. The first piece may have any candidate. */
  hasCase(id: string): boolean {
    const { whole } = this;
    const cases = whole.results.size === 0 ? wantedBy(whole) : askedOf(whole);
    return cases.some((each) => each.id === id);
  }

  /** The result of this piece alone. */
  async run(asked: SuiteOptions): Promise<ConformanceResult> {
    const { whole } = this;
    const piece: Progress = { ...whole, question: asked, results: new Map(), earlier: [...whole.results.values()] };
    const result = await advance(piece, asked);
    if (whole.results.size === 0) whole.hopeless = piece.hopeless;
    for (const [each, own] of piece.results) whole.results.set(each, own);
    whole.searched ??= piece.searched;
    return result;
  }

  result(target: string): ConformanceResult {
    return resultOf(target, this.whole, this.whole.searched);
  }
}

async function advance(progress: Progress, asked: SuiteOptions): Promise<ConformanceResult> {
  const { target, part, journal } = asked;
  const { role, notes, results, power } = progress;
  const options = power === undefined ? asked : { ...asked, powerLoss: powerLossFor(target, power) };
  const jobs = (inRealTime = REAL_TIME_JOBS): number =>
    target.severalAtOnce ? Math.max(notes.isDriven ? 1 : inRealTime, options.jobs ?? 1) : 1;
  const [first] = wantedBy(progress);
  if (first !== undefined) {
    const before = progress.hopeless;
    results.set(first, before === null ? await one(first, options, progress, null) : notJudged(first, before));
    const hopeless = before ?? whyHopeless(results.get(first), notes);
    progress.hopeless = hopeless;
    const all = askedOf(progress).filter((each) => each !== first);
    /** Dealt out in turn: cases of a kind, and so of a length, stand beside each other. */
    const own = part === undefined ? all : all.filter((_, index) => index % part.of === part.index - 1);
    const play = async (each: CaseRow, left: number) =>
      void results.set(each, await one(each, options, progress, left));
    if (hopeless === null) await pooled(own, jobs(), (each) => play(each, own.length - own.indexOf(each)));
    else for (const each of own) results.set(each, notJudged(each, hopeless));
    notes.hopeless ??= hopeless;
  }
  const generator = role.generator && options.powerLoss ? withPowerFaults(role.generator) : role.generator;
  if (generator === undefined || options.search === undefined) return resultOf(target.name, progress);
  const isThorough = options.searchesPastKnown === true && part === undefined;
  const knownRules = brokenIn(isThorough ? [...progress.earlier, ...results.values()] : []);
  const search = new Search(
    role,
    generator,
    { ...SEARCH_DEFAULTS, ...options.search },
    { ...options, knownRules },
    notes,
  );
  const searched = await search.result(() => jobs(generator.realTimeJobs));
  progress.searched = searched;
  const key = powerKey(`search ${part?.index ?? 1}`);
  if (power?.recall(journal?.recalled(key)) === false) journal?.keep(key, power.takeNews());
  return resultOf(target.name, progress, searched);
}

/** The result of all parts from what was kept of each case, or the ids of the cases of which nothing was. */
export function suiteFrom(
  role: Role,
  target: string,
  question: SuiteQuestion,
  journal: Journal,
  searched?: Searched,
): { readonly result: ConformanceResult } | { readonly missing: readonly string[] } {
  const progress = begun(role, question);
  const { notes, results } = progress;
  const [first] = wantedBy(progress);
  const recall = (each: CaseRow) => {
    const result = recalledCase(each.id, journal.recalled(caseKey(each.id)), notes, role);
    if (result !== undefined) results.set(each, result);
    progress.power?.recall(journal.recalled(powerKey(each.id)));
  };
  for (let shard = 1; progress.power?.recall(journal.recalled(powerKey(`search ${shard}`))) === true; ) shard++;
  if (first !== undefined) recall(first);
  const hopeless = whyHopeless(first && results.get(first), notes);
  for (const each of askedOf(progress)) {
    if (each === first) continue;
    if (hopeless === null) recall(each);
    else results.set(each, notJudged(each, hopeless));
  }
  const missing = askedOf(progress).filter((each) => !results.has(each));
  if (missing.length > 0) return { missing: missing.map(({ id }) => id) };
  return { result: resultOf(target, progress, searched) };
}

const wantedBy = ({ role, question }: Progress): readonly CaseRow[] => candidatesOf(role, question);

/** The cases of the result. A short run keeps every case that it has run, whatever a later case has learnt. */
function askedOf(progress: Progress): readonly CaseRow[] {
  const { role, question, notes, results } = progress;
  const isShortRun = asksForShortRun(question.only);
  return wantedBy(progress).filter(
    (each) => staysInRun(role, question, each, notes.learnt) || (isShortRun && results.has(each)),
  );
}

function omissionsOf(progress: Progress, searched: Searched | undefined): Omissions {
  const asked = askedOf(progress);
  const cases = progress.role.cases.filter((each) => !asked.includes(each)).map(({ id }) => id);
  return { cases, hasNoSearch: (searched?.random?.runs ?? 0) === 0 };
}

function resultOf(target: string, progress: Progress, searched?: Searched): ConformanceResult {
  const { role, question, notes, results, power } = progress;
  const judged = askedOf(progress).filter((each) => results.has(each));
  const cases = [...judged.flatMap((each) => results.get(each) ?? []), ...(power ? [power.result] : [])];
  const isShortRun = asksForShortRun(question.only);
  const summary = role.summary?.(notes.learnt, {
    judged: cases
      .filter(({ verdict }) => verdict.verdict === 'passed' || verdict.verdict === 'failed')
      .map(({ id }) => id),
    failed: cases.filter(({ verdict }) => verdict.verdict === 'failed').map(({ id }) => id),
    open: cases.filter(({ verdict }) => verdict.verdict === 'could not run').map(({ id }) => id),
    isDriven: notes.isDriven,
    probe: question.probe,
    omissions: isShortRun ? omissionsOf(progress, searched) : undefined,
  });
  const { profile = null, coverage = NO_COVERAGE, limitations = [], posture } = summary ?? {};
  const remarks = [...remarksIn(notes), ...(searched?.remarks ?? []), ...(summary?.remarks ?? [])];
  const random = searched?.random ? besideCases(searched, searched.random, cases) : null;
  const fresh = (random?.found ?? []).flatMap((each) => (each.isKnown === true ? [] : (each.case ?? [])));
  return {
    target,
    role: role.name,
    sink: notes.identity,
    suite: role.suite,
    requirements: role.requirements.id,
    profile,
    level: question.level,
    ...(isShortRun && { isShortRun }),
    clauses: clausesOf(judged, [...cases, ...fresh], (id) => ruleNamed(id, role.rules)),
    cases,
    coverage,
    random,
    oddities: textsOf(remarks),
    ...remarksField(remarks),
    unseen: [
      ...(power?.limitations ?? []),
      ...limitations.filter((each) => power === undefined || each !== WITHOUT_POWER_LOSS),
      ...(searched?.limitations ?? []),
    ],
    ...(posture === undefined ? {} : { posture }),
  };
}

const brokenIn = (cases: readonly CaseResult[]): ReadonlySet<string> =>
  new Set(
    cases.flatMap(({ failed, violated }) => [
      ...failed.map(({ clause }) => clause),
      ...violated.map(({ property }) => property),
    ]),
  );

/**
 * A default search mostly finds again what a named case has found. Such a failure is marked, and is no violation of its
 * own, so that a baseline which excuses the case still excuses the run.
 */
function besideCases({ isDefault }: Searched, random: RandomResult, cases: readonly CaseResult[]): RandomResult {
  if (isDefault !== true) return random;
  const broken = brokenIn(cases);
  const found = random.found.map((each) =>
    each.run !== null && each.breaks?.some((label) => broken.has(label)) ? { ...each, isKnown: true as const } : each,
  );
  return { ...random, found };
}

async function one(each: CaseRow, options: SuiteOptions, progress: Progress, left: number | null): Promise<CaseResult> {
  const { role, notes, turns, power } = progress;
  const { journal, signal, started, judged } = options;
  const known = recalledCase(each.id, journal?.recalled(caseKey(each.id)), notes, role);
  if (known !== undefined) {
    power?.recall(journal?.recalled(powerKey(each.id)));
    return known;
  }
  await breathe();
  if (signal?.aborted === true) return notJudged(each, String(signal.reason));
  started?.(each, left);
  const began = preciseTime();
  const result = await turns.beside(() => runIsolated(each, options, progress));
  judged?.(result, preciseTime() - began);
  if (!isWorthKeeping(result.verdict, options)) return result;
  if (power !== undefined) journal?.keep(powerKey(each.id), power.takeNews());
  journal?.keep(caseKey(each.id), caseRecord(result, notes));
  return result;
}

/** A module that turns out to need this process runs the case again in it. */
async function runIsolated(
  each: CaseRow,
  options: SuiteOptions,
  { role, notes, turns }: Progress,
): Promise<CaseResult> {
  const { target } = options;
  const runOn = (chosen: TargetBase) => runCase(() => each, role, { ...options, target: chosen }, notes, turns);
  const isolated = role.isolates?.(each) === true ? target.isolated?.() : undefined;
  const result = await runOn(isolated ?? target);
  return isolated !== undefined && target.isolated?.() === undefined ? runOn(target) : result;
}

/** A case without a verdict may get one another time, but `merge` must know that it was tried, unless the run cut it short. */
const isWorthKeeping = (verdict: CheckVerdict, { part, signal }: SuiteOptions): boolean =>
  verdict.verdict !== 'could not run' ||
  (part !== undefined && (verdict.fault !== 'limit' || signal?.aborted !== true));

function whyHopeless(result: CaseResult | undefined, { identity, hopeless }: Notes): string | null {
  if (hopeless !== null || identity !== null || result?.verdict.verdict !== 'could not run') return hopeless;
  return result.verdict.fault === 'limit' ? null : 'it never started';
}

function notJudged({ id, title, hint }: CaseRow, why: string): CaseResult {
  const verdict = { verdict: 'could not run', fault: 'limit', why } as const;
  return { id, title, verdict, failed: [], kept: [], violated: [], schedule: [], hint };
}
