/**
 * Migrates the lines of a record from version 3 of the format to version 4. Version 4 knows more kinds of tests and
 * models, so each new field gets the only value that version 3 could mean. `reader.ts` verifies the digests of a record
 * on the lines as they were written, before this migration.
 */
import type { RunHeader, RunUnit } from '../record.ts';

export type Header3 = Pick<RunHeader, 'kind' | 'release' | 'artifact' | 'files' | 'plan' | 'shard'>;

type Members = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is Members =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Version 4 added the CI `job`, and `build`, which says whether the listed files identify what was tested. */
export function headerFrom3(header: Header3): RunHeader {
  const plan = isObject(header.plan) ? planFrom3(header.kind, header.plan) : header.plan;
  return { ...header, job: null, build: isIdentified(header) ? 'files' : 'unknown', plan, migratedFrom: 3 };
}

/** Version 3 lists no file for a target behind a URL or a module name, or for a trace from standard input. */
function isIdentified({ kind, files, plan }: Header3): boolean {
  if (files.length > 0 || (kind !== 'conformance' && kind !== 'trace')) return true;
  return isObject(plan) && String(plan.target).startsWith('builtin:');
}

/** In version 3, every test was of a sink, and the plan of a simulation (a campaign) did not name its kind of model. */
function planFrom3(kind: RunHeader['kind'], plan: Members): Members {
  if (kind === 'conformance') return { role: 'sink', ...plan };
  if (kind !== 'campaign') return plan;
  return 'delegation' in plan ? delegationPlanFrom3(plan) : { kind: 'composite', ...plan };
}

/**
 * The simulated task has moved from `delegation` to `act`. `written` is the digest of a user's draft file, and
 * `organizationLeaves` switches a fault on. Version 3 had neither for a delegated task.
 */
function delegationPlanFrom3({ delegation, scenarios, ...rest }: Members): Members {
  const migrated = Array.isArray(scenarios)
    ? scenarios.map((each) => (isObject(each) ? { ...each, organizationLeaves: false } : each))
    : scenarios;
  return { kind: 'delegated task', written: null, ...rest, act: delegation, scenarios: migrated };
}

/** A unit is a block of simulated runs, with the key `block …`, or one case of a test, with the key `case …`. */
export function unitFrom3({ key, value }: RunUnit): RunUnit {
  if (!isObject(value)) return { key, value };
  if (key.startsWith('block ') && Array.isArray(value.failing))
    return { key, value: { ...value, failing: value.failing.map(withoutScenario) } };
  if (key.startsWith('case ') && isObject(value.notes)) return { key, value: { ...value, ...notesFrom3(value.notes) } };
  return { key, value };
}

/**
 * Version 4 calls the name of the tested sink `identity`, and keeps apart, under `learnt`, what later cases must know
 * about the sink: its `capabilities`, and how its effects are observed (`sight`). `isPlain` is new; it says that the
 * sink must be given only acts whose JSON is easy to canonicalize.
 */
function notesFrom3({ sink, capabilities, sight, ...notes }: Members): Members {
  return { notes: { identity: sink, ...notes }, learnt: { capabilities, sight, isPlain: false } };
}

/** Version 4 does not store the scenario of a failing run, because the plan and the number of the run determine it. */
function withoutScenario(run: unknown): unknown {
  if (!isObject(run)) return run;
  const { scenario: _, ...rest } = run;
  return rest;
}
