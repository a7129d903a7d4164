/** The options of a conformance run, and what they ask for: its plan, and the header of its record. */
import type { Role } from '../../conformance/role.ts';
import type { TestPlan } from '../../conformance/runner/plan.ts';
import type { Schedules } from '../../conformance/search/schedules.ts';
import type { ConformanceLevel } from '../../properties/results/result.ts';
import type { RunHeader } from '../../reports/index.ts';
import { asked, digestOfAll, filesOfOptions } from '../fingerprints/asked-files.ts';
import { filesOfCommand, filesOfTarget } from '../fingerprints/target-files.ts';
import { usageError } from '../input-error.ts';
import { type Count, choiceFrom, filesOf, integerFrom, scheduleFrom, shardFrom } from '../inputs/documents.ts';
import { failedBefore } from '../store/failed-before.ts';
import { headerOf } from '../store/open-run.ts';
import type { RunOptions } from './outcome.ts';
import type { Naming } from './target.ts';
import type { TargetOptions } from './target-options.ts';

export interface ConformanceOptions extends TargetOptions, RunOptions {
  /** Ids of the cases to run; absent: all. */
  readonly cases?: readonly string[];
  /** Only the cases that did not hold in the last stored run against this target. */
  readonly onlyFailed?: boolean;
  readonly failFast?: boolean;
  /** The weakest level of the clauses that count. */
  readonly level?: ConformanceLevel | Lowercase<ConformanceLevel>;
  /** Seconds for the whole run; cases that are not done by then are not judged. */
  readonly timeout?: Count;
  /** Real ms to wait for an answer. */
  readonly callTimeout?: Count;
  readonly jobs?: Count;
  /** Random schedules, after the cases. */
  readonly runs?: Count;
  readonly seed?: string;
  /** A file with the only schedule to play. */
  readonly schedule?: string;
  /** A folder of schedules to play before the random ones. */
  readonly corpus?: string;
  readonly maxFailures?: Count;
  /** Seconds, or `90s`, `10m`, `2h`: no random schedule starts after this time. */
  readonly timeBudget?: number | string;
  /** Files and folders that the target consists of, if its name does not say. */
  readonly sources?: readonly string[];
  /** `i/n`. */
  readonly shard?: string;
}

export const CONFORMANCE_DEFAULTS = {
  level: 'must',
  callTimeout: '30000',
  jobs: '4',
  runs: '0',
  seed: '1',
  maxFailures: '3',
} as const;

export function planned(
  role: Role,
  { name, shown, conceal }: Naming,
  options: ConformanceOptions,
): { readonly plan: TestPlan; readonly header: () => RunHeader } {
  const { cases, sources = [], cardKey, probe } = options;
  const unknown = cases?.find((id) => !role.cases.some((each) => each.id === id));
  if (unknown !== undefined)
    throw usageError(
      `--case ${unknown}: no such case for the role ${role.name}; \`finality list cases\` names them all`,
    );
  if (/^https?:/.test(name) && options.yesSandbox !== true)
    throw usageError(
      `${shown}: the suite has real effects there, and many of them; say --yes-sandbox if that is what it is for`,
    );
  const shard = options.shard === undefined ? null : shardFrom(options.shard);
  if (shard !== null && options.timeBudget !== undefined)
    throw usageError(
      '--shard and --time-budget: parts that end by the clock do not add up to one run; say --runs instead',
    );
  /** The file that a misspelt name stands for could change unnoticed. */
  const absent = sources.filter((path) => asked([path]).length === 0);
  if (absent.length > 0) throw usageError(`--sources ${absent.join(' ')}: there is no such file that could be read`);
  const own = filesOfTarget(name, options.startCmd);
  const files = [
    ...own.files,
    ...sources,
    ...(cardKey === undefined ? [] : [cardKey]),
    ...filesOfCommand(probe ?? '').files,
  ];
  const build = own.isKnown || sources.length > 0 ? 'files' : 'unknown';
  const again = options.onlyFailed === true ? { cases: failedBefore(role, shown) } : {};
  const plan = planOf(role, shown, digestOfAll(asked(files)), { ...options, ...again });
  const recorded = { ...plan, probe: probe === undefined ? null : conceal.command(probe) };
  return {
    plan,
    header: () => headerOf('conformance', [...files, ...filesOfOptions(options)], recorded, shard, build),
  };
}

export function schedulesOf({ name, schedules }: Role): Schedules {
  if (schedules !== undefined) return schedules;
  throw usageError(`--runs, --schedule and --corpus: there are no random schedules for a ${name}`);
}

/** `schedule` plays that file and nothing else. */
function planOf(role: Role, target: string, digest: string | null, options: ConformanceOptions): TestPlan {
  const { schedule, corpus: folder, cases } = options;
  const paths = schedule !== undefined ? [schedule] : folder === undefined ? [] : filesOf(folder);
  const corpus = paths.map((path) => scheduleFrom(path, schedulesOf(role)));
  const runs =
    schedule !== undefined ? 0 : integerFrom('--runs', options.runs ?? CONFORMANCE_DEFAULTS.runs, 0, 100_000_000);
  /** Refused before anything runs. */
  if (runs > 0) schedulesOf(role);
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
    only: schedule !== undefined ? [] : cases === undefined ? null : [...cases],
    probe: options.probe ?? null,
    seed: String(options.seed ?? CONFORMANCE_DEFAULTS.seed),
    runs,
    mostFailures: integerFrom('--max-failures', options.maxFailures ?? CONFORMANCE_DEFAULTS.maxFailures, 1, 100),
    corpus,
  };
}
