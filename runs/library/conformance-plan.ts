/**
 * Declares and validates the options of `runConformance` and `finality test`. `planConformance` turns them into the plan of the run, which says which
 * cases and generated schedules to run, and into the header of its record. The CI gate compares that stored plan with its policy.
 *
 * A role's `generator` draws its schedules. A role without `withExtras` cannot apply the options for hooks. The *short run* is a selection
 * of cases for daily work.
 */

import { hooksOptionsIn } from '../../conformance/harness/hooks-options.ts';
import type { Role } from '../../conformance/harness/role.ts';
import type { TestPlan } from '../../conformance/harness/runner/plan.ts';
import { SEARCH_DEFAULTS } from '../../conformance/harness/runner/search-record.ts';
import { candidateCasesOf } from '../../conformance/harness/runner/selection.ts';
import { type NamedSchedule, readGivenSchedule, type Schedule } from '../../conformance/harness/search/saved.ts';
import type { Effort } from '../../properties/results/effort.ts';
import type { ConformanceLevel } from '../../properties/results/result.ts';
import { asksForShortRun, SHORT_RUN } from '../../properties/results/short-run.ts';
import type { RunHeader } from '../../reports/index.ts';
import { digestedFiles, digestOfAll, filesOfOptions } from '../fingerprints/asked-files.ts';
import { filesOfCommand, filesOfTarget, fileWithFilesOfCommands } from '../fingerprints/target-files.ts';
import { orThrow, usageError } from '../input-error.ts';
import { readDocumentOrThrow } from '../inputs/document-file.ts';
import { type Count, choiceFrom, documentsInCorpus, integerFrom, scheduleFrom } from '../inputs/documents.ts';
import { notice } from '../notices.ts';
import { failedBefore } from '../store/failed-before.ts';
import { headerOfTest } from '../store/run-header.ts';
import { refuseOptionsWithoutEffect } from './given.ts';
import type { RunOptions } from './outcome.ts';
import type { TargetNames } from './target.ts';
import type { TargetOptions } from './target-options.ts';
import type { WarningOptions } from './warning-rules.ts';

export interface ConformanceOptions extends TargetOptions, RunOptions, WarningOptions {
  /** The ids of the cases to run. By default, all cases run. For hooks, `['short']` selects the short run, which is for daily work. */
  readonly cases?: readonly string[] | undefined;
  /** Only the cases that did not hold in the last stored run against this target. */
  readonly onlyFailed?: boolean;
  /** Stop at the first failure. The remaining cases count as not judged. */
  readonly failFast?: boolean;
  /** The weakest level of the clauses that count. */
  readonly level?: ConformanceLevel | Lowercase<ConformanceLevel>;
  /**
   * The seconds that the run may take. Cases that have not ended by then are not judged. In `describeConformance`, this is the time of
   * each test.
   */
  readonly timeout?: Count;
  /** How many milliseconds of real time to wait for a response of the target. */
  readonly callTimeout?: Count;
  /** How many cases may run at once, if the target can be started several times. */
  readonly jobs?: Count;
  /** How many generated schedules follow the cases. The default depends on the role, and is 0 if `cases` is given. */
  readonly runs?: Count;
  /** The most faults in a schedule of a base scenario. */
  readonly depth?: Count;
  /** Only the search, without the named cases. */
  readonly searchOnly?: boolean;
  /** The seed of the generated schedules and histories. The same seed gives the same ones. */
  readonly seed?: string | number;
  /** The only schedule to run: a file, its content, or only the `scenario` and the `steps` of that. */
  readonly schedule?: string | Schedule | NamedSchedule;
  /**
   * The title of a suite, and what reports and policies call a target that is a function or an object. The default is the name of the
   * role. If you test two functions in the same role, give each suite its own name.
   */
  readonly name?: string;
  /** A folder of schedules to run before the generated ones. */
  readonly corpus?: string;
  /** Stop the search after this many kinds of failure. The default is 3. */
  readonly maxFailures?: Count;
  /** Seconds, or `90s`, `10m`, `2h`: no generated schedule starts after this time. Without `runs` the search goes on until then. */
  readonly timeBudget?: number | string;
  /** The files and folders that the target consists of. The CI gate refuses the run once one of these has changed. */
  readonly sources?: readonly string[];
  /** For a saga: a workflow document, whose steps are searched in place of the suite's cases. */
  readonly workflow?: string;
  /** Do only part `i` of `n`, written as `i/n`. `finality runs merge` puts the parts together. */
  readonly shard?: string;
}

export const CONFORMANCE_DEFAULTS = {
  level: 'must',
  callTimeout: '30000',
  jobs: '4',
} as const;

/** Returns why the role cannot obey this value of `cases`, apart from an unknown id. */
export function problemOfCases(role: Role, cases: ConformanceOptions['cases']): string | undefined {
  if (typeof cases === 'string') return `the option cases takes a list: write cases: ['${cases}']`;
  if (!asksForShortRun(cases) || role.isInShortRun !== undefined) return undefined;
  return `the role ${role.name} has no short run, which only hooks have: leave out "${SHORT_RUN}", or name single cases`;
}

export const unknownCaseIn = (role: Role, cases: ConformanceOptions['cases']): string | undefined =>
  cases?.find((id) => id !== SHORT_RUN && candidateCasesOf(role, { only: [id] }).length === 0);

/**
 * Throws a usage error for options that the role cannot obey. The header is a function, since the *effort* (how hard the run tries) is known
 * only once the target is open. The header has digests of the target's files, by which the CI gate sees that a record is out of date.
 */
export function planConformance(
  role: Role,
  { name, shown, conceal, isInProcess }: TargetNames,
  shard: RunHeader['shard'],
  options: ConformanceOptions,
): { readonly plan: TestPlan; readonly header: (effort: Effort) => RunHeader } {
  const { cases, sources = [], cardKey, probe } = options;
  if (options.workflow !== undefined && role.name !== 'saga')
    throw usageError(`--workflow: the role ${role.name} has no use for it; leave it out`);
  const [idle] = role.withExtras === undefined ? hooksOptionsIn(options) : [];
  if (idle !== undefined) throw usageError(`${idle}: the role ${role.name} has no use for it; leave it out`);
  const problem = problemOfCases(role, cases);
  if (problem !== undefined) throw usageError(problem);
  const unknown = unknownCaseIn(role, cases);
  if (unknown !== undefined)
    throw usageError(
      `--case ${unknown}: no such case for the role ${role.name}; \`finality list cases\` names them all`,
    );
  if (/^https?:/.test(name) && options.yesSandbox !== true)
    throw usageError(
      `${shown}: the suite has real effects there, and many of them; say --yes-sandbox if that is what it is for`,
    );
  const file = name.startsWith('hooks:') ? role.file?.of(name) : undefined;
  const own = file
    ? fileWithFilesOfCommands(file.path, readDocumentOrThrow(file.path, file.kind).commands ?? [])
    : filesOfTarget(name, options.startCmd);
  const files = [
    ...own.files,
    ...(role.file?.of(name)?.path === name ? [name] : []),
    ...sources,
    ...(options.workflow === undefined ? [] : [options.workflow]),
    ...(cardKey === undefined ? [] : [cardKey]),
    ...filesOfCommand(probe ?? '').files,
  ];
  /** What the header says of the target's build if no file identifies that build. */
  const unnamedBuild = isInProcess ? 'in process' : name.startsWith('builtin:') ? 'files' : 'unknown';
  const again = options.onlyFailed === true ? { cases: failedBefore(role, shown) } : {};
  const plan = planOf(role, shown, digestOfAll(digestedFiles(files)), { ...options, ...again });
  const recorded = { ...plan, probe: probe === undefined ? null : conceal.command(probe) };
  return {
    plan,
    header(total) {
      const effort = Object.keys(total).length === 0 ? {} : { effort: total };
      const named = { files: [...files, ...filesOfOptions(options)], program: [...own.program, ...sources] };
      return headerOfTest(named, { ...recorded, ...effort }, shard, unnamedBuild);
    },
  };
}

const MAX_DEPTH = 8;
const OF_THE_SEARCH = ['seed', 'depth', 'timeBudget', 'maxFailures', 'searchOnly', 'schedule', 'corpus'];

/**
 * Returns the part of the plan about the search. `runs: null` leaves the number of schedules to the role or the time budget. With `schedule`,
 * only that one runs. Named cases leave the search out, unless an option asks for it.
 */
function searchOf({ name, generator }: Role, options: ConformanceOptions) {
  const { schedule, corpus: folder, cases, depth, timeBudget, searchOnly = false, failFast = false } = options;
  const given = options.runs === undefined ? undefined : integerFrom('--runs', options.runs, 0, 100_000_000);
  const asksForSearch = depth !== undefined || timeBudget !== undefined || searchOnly;
  const maxFailures = integerFrom('--max-failures', options.maxFailures ?? SEARCH_DEFAULTS.mostFailures, 1, 100);
  const none = { seed: String(options.seed ?? SEARCH_DEFAULTS.seed), runs: 0, mostFailures: maxFailures, corpus: [] };
  if (generator === undefined) {
    const idle = { ...options, searchOnly: searchOnly || undefined, runs: given === 0 ? undefined : given };
    refuseOptionsWithoutEffect(idle, `a ${name}, for which no schedules are generated`, (each) =>
      [...OF_THE_SEARCH, 'runs'].includes(each),
    );
    return none;
  }
  if (searchOnly && (cases !== undefined || given === 0 || schedule !== undefined))
    throw usageError('--search-only cannot be given with --case, --only-failed, --schedule or --runs 0');
  const saved = schedule !== undefined ? [schedule] : folder === undefined ? [] : documentsInCorpus(folder);
  const corpus = saved.map((each) =>
    typeof each === 'string'
      ? scheduleFrom(each, { name, generator })
      : orThrow('schedule', readGivenSchedule({ name, generator }, each)),
  );
  const runs = schedule !== undefined ? 0 : (given ?? (cases === undefined || asksForSearch ? null : 0));
  if (runs === 0) refuseOptionsWithoutEffect({ depth }, 'a run without a search', () => true);
  /** Some named cases of hooks are generated from the seed too. */
  const idle = [
    options.seed !== undefined && name !== 'hooks' && '--seed',
    timeBudget !== undefined && '--time-budget',
  ].filter(Boolean);
  if (runs === 0 && idle.length > 0) notice(`note: this run has no search, so ${idle.join(' and ')} can do nothing`);
  if (runs === 0 && corpus.length === 0) return none;
  return {
    ...none,
    runs,
    mostFailures: failFast ? 1 : maxFailures,
    corpus,
    depth: integerFrom('--depth', depth ?? SEARCH_DEFAULTS.depth, 1, MAX_DEPTH),
    isDefault: runs === null && depth === undefined && timeBudget === undefined,
  };
}

/** In the plan, `only` lists the cases to run, and null stands for all of them. */
function planOf(role: Role, target: string, digest: string | null, options: ConformanceOptions): TestPlan {
  /** The other named cases are written for the suite's workflows. */
  const { schedule, searchOnly, cases = options.workflow === undefined ? undefined : ['all-goes-well'] } = options;
  return {
    role: role.name,
    target,
    digest,
    suite: role.suite,
    level: choiceFrom('--level', (options.level ?? CONFORMANCE_DEFAULTS.level).toUpperCase(), [
      'MUST',
      'SHOULD',
      'MAY',
    ]),
    only: schedule !== undefined || searchOnly === true ? [] : cases === undefined ? null : [...cases],
    probe: options.probe ?? null,
    ...(options.powerLoss === true && { powerLoss: true }),
    ...searchOf(role, options),
  };
}
