/**
 * Describes and validates fault plans. A plan is a list of plain objects, its *entries*. Each entry is either a fault
 * with the place where it happens, or a setting of the run:
 *
 *     [{ fault: 'crash', party: 'coordinator', afterStep: 2, forMs: 400 }, { with: 'children', count: 3 }]
 *
 * A *language* is the table of the entries that one model allows. The same table serves to validate a plan and to let
 * fast-check draw one, so every drawn plan is valid.
 */
import { type InputProblem, type Parsed, parsed, pointerOf, refused } from '../../model/input.ts';
import type { Property } from '../../properties/property.ts';
import type { RunViolation } from '../run/run.ts';
import type { AnyScenario, RunOutcome, Simulation } from '../system.ts';
import type { Faults } from './faults.ts';

type Value = string | number;

/** One field of an entry, such as `party` or `forMs`. */
export interface Field {
  /** The values that are drawn, the simplest first. */
  readonly drawn: readonly Value[];
  allows(value: unknown): boolean;
  /** The values that are allowed, for an error message. */
  readonly expected: string;
}

/** A group of entries that have the same fields. */
export interface EntryKind {
  /** The field that has the entry's name: `fault` for a fault, and `with` for a setting. */
  readonly key: 'fault' | 'with';
  readonly names: readonly string[];
  readonly fields: Readonly<Record<string, Field>>;
  /** How many such entries a drawn plan may have. */
  readonly mostDrawn: number;
  /** Most drawn plans get such an entry. The cancel of a task is one: without it, the other faults test little. */
  readonly isUsual?: true;
}

export interface Verdicts {
  readonly violations: readonly RunViolation[];
  /** The properties that the run does not decide. */
  readonly unjudged: readonly Property[];
}

export interface FinishedRun {
  /** The run has ended because nothing but retries was left, and not at its limit of steps. */
  readonly quiet: boolean;
  verdictsOn(properties: readonly Property[]): Verdicts;
}

/** A simulation that asks for its faults by name, so that a plan can answer. */
export interface PlannableSimulation extends Simulation {
  /** What is simulated: a composite, or a delegated task. */
  readonly act: unknown;
  readonly scenario: AnyScenario;
  runUnder(faults: Faults): RunOutcome;
  /** Makes the same run as `runUnder`, and lets the caller ask later for the verdicts that it needs. */
  finishUnder(faults: Faults): FinishedRun;
}

/** This is a plan that is ready to run once. Plans with the same settings share their simulation. */
export interface PreparedFaultPlan {
  readonly simulation: PlannableSimulation;
  readonly faults: Faults;
}

export interface PlanLanguage<Entry> {
  readonly kinds: readonly EntryKind[];
  scriptOf(plan: readonly Entry[]): PreparedFaultPlan;
}

const listed = (values: readonly Value[]): string => values.map((value) => JSON.stringify(value)).join(', ');

/** Returns a field that allows these values. Random plans draw from `drawn`. */
export const oneOf = (allowed: readonly Value[], drawn: readonly Value[] = allowed): Field => ({
  drawn,
  allows: (value) => allowed.includes(value as Value),
  expected: `one of ${listed(allowed)}`,
});

export const wholeNumber = (least: number, most: number, drawn: readonly number[]): Field => ({
  drawn,
  allows: (value) => Number.isInteger(value) && Number(value) >= least && Number(value) <= most,
  expected: `a whole number from ${least} to ${most}`,
});

export const integersFromOneTo = (last: number): readonly number[] =>
  Array.from({ length: last }, (_, index) => index + 1);

/** Returns a field that counts passes of a fault point, as in "the second message on a link". It is drawn from 1 to `lastDrawn`. */
export const ordinalField = (lastDrawn: number): Field => wholeNumber(1, 1_000, integersFromOneTo(lastDrawn));

export function readFaultPlan<Entry>({ kinds }: PlanLanguage<Entry>, plan: unknown): Parsed<readonly Entry[]> {
  if (!Array.isArray(plan))
    return refused('', 'a fault plan is a list of entries', 'Write it as [{ "fault": "crash", … }, …].');
  if (plan.every((entry) => isValidEntry(kinds, Object(entry)))) return parsed(plan);
  const problems = plan.flatMap((entry, index) => problemsOfEntry(kinds, entry, index));
  return problems.length === 0 ? parsed(plan) : { ok: false, problems };
}

/** fast-check hands over thousands of valid plans in a second, so this check builds no error message. */
function isValidEntry(kinds: readonly EntryKind[], entry: Readonly<Record<string, unknown>>): boolean {
  const key = 'with' in entry ? 'with' : 'fault';
  const name = entry[key] as string;
  const fields = kinds.find((kind) => kind.key === key && kind.names.includes(name))?.fields;
  if (fields === undefined) return false;
  const names = Object.keys(fields);
  return Object.keys(entry).length === names.length + 1 && names.every((field) => fields[field]?.allows(entry[field]));
}

function problemsOfEntry(kinds: readonly EntryKind[], value: unknown, index: number): readonly InputProblem[] {
  const problem = (field: string, reason: string, remedy: string): InputProblem => ({
    pointer: pointerOf([index, field]),
    reason,
    remedy,
  });
  if (Array.isArray(value)) {
    const remedy = 'fast-check prints the list of all arguments, so leave out the outer brackets.';
    return [{ pointer: pointerOf([index]), reason: 'an entry is an object, and not a list', remedy }];
  }
  const entry: Readonly<Record<string, unknown>> = Object(value);
  const wrongValue = (field: string, expected: string): InputProblem => {
    const found = entry[field] === undefined ? 'is missing' : `cannot be ${JSON.stringify(entry[field])}`;
    return problem(field, `"${field}" ${found}`, `Write ${expected}.`);
  };

  const key = 'with' in entry ? 'with' : 'fault';
  const candidates = kinds.filter((kind) => kind.key === key);
  const fields = candidates.find(({ names }) => names.includes(entry[key] as string))?.fields;
  if (fields === undefined) return [wrongValue(key, oneOf(candidates.flatMap(({ names }) => names)).expected)];
  const known = [key, ...Object.keys(fields)];
  const unknown = Object.keys(entry).filter((field) => !known.includes(field));
  const wrong = Object.entries(fields).filter(([field, { allows }]) => !allows(entry[field]));
  return [
    ...unknown.map((field) => problem(field, `"${entry[key]}" has no field "${field}"`, `It has ${listed(known)}.`)),
    ...wrong.map(([field, { expected }]) => wrongValue(field, expected)),
  ];
}
