/**
 * Finds the *shortfalls* of one run: the ways in which the run is smaller or weaker than its entry of the policy demands. Whether the run has
 * passed is another question, which `run-verdict.ts` answers.
 */

import { intendedNameIfTypo, nearestNameAdvice } from '../../properties/results/unknown-name.ts';
import { countWithNoun } from '../characters.ts';
import { isRequiredOrPreempted } from '../check.ts';
import { RANDOM_SCHEDULES_FACT } from '../run/about.ts';
import type { RecordWithPath, RunRecord } from '../run/index.ts';
import { effortOf, weaknesses } from './effort.ts';
import { isShard, isViolated } from './gate.ts';
import { acceptsVacuousChecks, presentDefaultFor } from './migration.ts';
import { boundText, isBelowMinimum, type PolicyEntry } from './policy.ts';
import type { GateReason } from './reason.ts';
import { objectionsToTest } from './test-changes.ts';

/** The objections to the size of a run: a fact that is too low, a weaker effort, a changed test, or a dropped check. */
export function shortfalls(entry: PolicyEntry, { path, record }: RecordWithPath): readonly GateReason[] {
  /** A shard holds only the violations that it has found. `checksOfRun` gives it a check that says it is a shard. */
  if (isShard(record)) return [];
  const { effort = {} } = entry;
  const schedules = presentDefaultFor(entry, Object(record.header.plan).runs);
  const atLeast = { ...entry.atLeast, ...(schedules !== undefined && { [RANDOM_SCHEDULES_FACT]: schedules }) };
  const reason = (answer: GateReason['answer'], why: string): GateReason => ({
    about: entry.name,
    run: path,
    answer,
    why,
  });
  const lowFacts = Object.entries(atLeast).flatMap(([name, least]) => objectionToFact(record, name, least) ?? []);
  return [
    ...lowFacts.map(({ answer, why }) => reason(answer, why)),
    ...weaknesses(effort, effortOf(record)).map((why) => reason('no', `it is weaker: ${why}`)),
    ...objectionsToTest(effort.tests ?? [], record.header.test).map((why) => reason('no', why)),
    ...droppedChecks(entry, record).map((why) => reason('no', why)),
  ];
}

/** A run of the model checker has a fact such as `at most: crashes` for each fault that it allows, and for no other. */
const FAULT_BOUND = 'at most: ';

function objectionToFact(
  record: RunRecord,
  name: string,
  least: string | number,
): Pick<GateReason, 'answer' | 'why'> | undefined {
  const value = record.about.find((fact) => fact.name === name)?.value;
  if (value === undefined && name.startsWith(FAULT_BOUND)) {
    const fault = name.slice(FAULT_BOUND.length);
    return { answer: 'no', why: `it is weaker: it allows no ${fault}, and the policy asks for ${least}` };
  }
  if (value === undefined) {
    const names = record.about.map((fact) => fact.name);
    return { answer: 'missing', why: `it does not say its ${name} (${nearestNameAdvice(name, names)})` };
  }
  if (name === RANDOM_SCHEDULES_FACT && hasEndedAtFailures(record, least)) return undefined;
  if (!isBelowMinimum(value, least)) return undefined;
  return { answer: 'no', why: `${name} is ${boundText(value)}, and must be at least ${boundText(least)}` };
}

/**
 * A random search ends early once it has found enough failures, which the baseline must then excuse. Such a search is
 * large enough if its plan asked for enough runs, or left their number open (null).
 */
function hasEndedAtFailures({ header, checks }: RunRecord, leastRuns: string | number): boolean {
  const { runs: plannedRuns } = Object(header.plan);
  const hasSearchFailed = checks.some((check) => check.suite === 'schedules' && isViolated(check));
  return hasSearchFailed && (plannedRuns === null || !isBelowMinimum(plannedRuns, leastRuns));
}

/** Returns one sentence about all checks that the entry lists and the run does not require, if there are any. */
function droppedChecks(entry: PolicyEntry, { checks }: RunRecord): readonly string[] {
  const required = new Set(checks.filter(isRequiredOrPreempted).map(({ name }) => name));
  const tolerated = acceptsVacuousChecks(entry) ? checks.filter(({ verdict }) => verdict === 'not exercised') : [];
  const dropped = entry.checks.filter((name) => !required.has(name) && !tolerated.some((check) => check.name === name));
  if (dropped.length === 0) return [];
  const unlisted = [...required].filter((name) => !entry.checks.includes(name));
  const names = dropped.map((name) => {
    const meant = intendedNameIfTypo(name, unlisted);
    return meant === undefined ? name : `${name} (the nearest known name is "${meant}")`;
  });
  return [`${countWithNoun(dropped.length, 'check')} no longer required: ${names.join(', ')}`];
}
