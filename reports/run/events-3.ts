/** Migrates the lines of a record from version 3 to version 4. Seals are verified on the lines as they were written. */
import type { RunHeader, RunUnit } from './record.ts';

export type Header3 = Pick<RunHeader, 'kind' | 'release' | 'artifact' | 'files' | 'plan' | 'shard'>;

type Members = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is Members =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export function headerFrom3(header: Header3): RunHeader {
  const plan = isObject(header.plan) ? planFrom3(header.kind, header.plan) : header.plan;
  return { ...header, job: null, build: isIdentified(header) ? 'files' : 'unknown', plan, migratedFrom: 3 };
}

/** Version 3 lists no file for a target behind a URL or a module name, or for a trace from standard input. */
function isIdentified({ kind, files, plan }: Header3): boolean {
  if (files.length > 0 || (kind !== 'conformance' && kind !== 'trace')) return true;
  return isObject(plan) && String(plan.target).startsWith('builtin:');
}

function planFrom3(kind: RunHeader['kind'], plan: Members): Members {
  if (kind === 'conformance') return { role: 'sink', ...plan };
  if (kind !== 'campaign') return plan;
  if (!('delegation' in plan)) return { kind: 'composite', ...plan };
  const { delegation, scenarios, ...rest } = plan;
  const migrated = Array.isArray(scenarios)
    ? scenarios.map((each) => (isObject(each) ? { ...each, organizationLeaves: false } : each))
    : scenarios;
  return { kind: 'delegated task', written: null, ...rest, act: delegation, scenarios: migrated };
}

export function unitFrom3({ key, value }: RunUnit): RunUnit {
  if (!isObject(value)) return { key, value };
  if (key.startsWith('block ') && Array.isArray(value.failing))
    return { key, value: { ...value, failing: value.failing.map(withoutScenario) } };
  if (key.startsWith('case ') && isObject(value.notes)) {
    const { sink, capabilities, sight, ...notes } = value.notes;
    const learnt = { capabilities, sight, isPlain: false };
    return { key, value: { ...value, notes: { identity: sink, ...notes }, learnt } };
  }
  return { key, value };
}

/** The scenario of a run follows from the plan and the number of the run. */
function withoutScenario(run: unknown): unknown {
  if (!isObject(run)) return run;
  const { scenario: _, ...rest } = run;
  return rest;
}
