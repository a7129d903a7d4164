/**
 * The decision of the CI gate: whether the given runs satisfy a policy, with every reason. Evidence that is missing,
 * outdated, too small or unfinished never gives a yes, and neither does an excuse that is no longer needed. Otherwise
 * a gate could stay green because a check has stopped running.
 *
 * `decided` lists the steps, and the sections of this file follow in the same order.
 */

import { SEEDED_RUNS } from '../../properties/results/effort.ts';
import { misspeltName, nearestText } from '../../properties/results/unknown-name.ts';
import { counted } from '../characters.ts';
import { type Check, isAsked } from '../check.ts';
import { conclusionOf } from '../checks.ts';
import { repeatedFailures } from '../explanation/causes.ts';
import { isWarningFact, RANDOM_FACT } from '../run/about.ts';
import { checksOfRun, isOfSameCode, type Job, type NamedRecord, planKeyOf, type RunRecord } from '../run/index.ts';
import {
  type Accepted,
  type Baseline,
  foldersExcusedBy,
  isExpired,
  isForFolder,
  isOf,
  placedChecksOf,
} from './baseline.ts';
import { effortOf, leftOpen, weaknesses } from './effort.ts';
import { excuseFor, unknownBugs } from './known-bugs.ts';
import {
  boundText,
  factsOf,
  folderOf,
  isLess,
  matchesEntry,
  type Policy,
  type PolicyEntry,
  testsSameSubject,
} from './policy.ts';
import type { Decision, Reason } from './reason.ts';
import { isCommand, refusedCommands } from './refused-commands.ts';
import { repeatsTest } from './same-test.ts';
import { caveatsOf, type GivenRun, type Standing, standingOf } from './standing.ts';
import { objectionsToTest } from './test-changes.ts';

/** The baseline, and the date by which its excuses expire. */
interface Excuses {
  readonly baseline: Baseline;
  /** The date is written as 2027-01-31. */
  readonly today: string;
}

/** A run that cannot prove a pass of the present code. Its standing says why not. */
interface SetAsideRun {
  readonly run: GivenRun;
  readonly standing: Exclude<Standing, { readonly kind: 'counts' }>;
}

/** Everything that the steps of the decision read. */
interface Gate extends Excuses {
  readonly entries: readonly PolicyEntry[];
  /** The runs that can prove a pass of the present code. */
  readonly counting: readonly GivenRun[];
  readonly setAside: readonly SetAsideRun[];
}

/** `today` is written as 2027-01-31. `job` is the CI job in which the gate runs, or null outside of CI. */
export function decided(
  policy: Policy,
  baseline: Baseline,
  given: readonly GivenRun[],
  today: string,
  job: Job | null = null,
): Decision {
  const gate: Gate = { entries: policy.evidence, baseline, today, ...sortedByStanding(given, job) };
  const reasons = [
    ...gate.entries.flatMap((entry) => reasonsForEntry(entry, gate)),
    ...reasonsForUnrequestedRuns(gate),
    ...gate.setAside.flatMap((each) => reasonsForRunSetAside(each, gate)),
    ...reasonsForFlakyRuns(gate),
    ...refusedCommands(given, gate.entries, job),
    ...reasonsForStaleExcuses(gate),
    ...warningsOfExcusesWithoutFolder(gate),
  ];
  return { answer: worstAnswer(reasons), reasons };
}

function worstAnswer(reasons: readonly Reason[]): Decision['answer'] {
  if (reasons.some(({ answer }) => answer === 'no')) return 'no';
  return reasons.some(({ answer }) => answer === 'missing') ? 'missing' : 'yes';
}

const isObjection = ({ answer }: Reason): boolean => answer !== 'yes';
const isViolated = ({ verdict }: Check): boolean => verdict === 'violated';
const isShard = ({ end }: RunRecord): boolean => end?.conclusion === 'part';
const hasSamePlan = (a: RunRecord, b: RunRecord): boolean => planKeyOf(a.header) === planKeyOf(b.header);
const isSameBuild = (a: RunRecord, b: RunRecord): boolean =>
  a.header.folder === b.header.folder && JSON.stringify(a.header.files) === JSON.stringify(b.header.files);

// Which runs count.

/** A run is in neither list if a complete run has replaced it. */
function sortedByStanding(given: readonly GivenRun[], job: Job | null): Pick<Gate, 'counting' | 'setAside'> {
  const current: GivenRun[] = [];
  const setAside: SetAsideRun[] = [];
  for (const run of given.filter((each) => !isCommand(each))) {
    const standing = standingOf(run, job);
    if (standing.kind === 'counts') current.push(run);
    else setAside.push({ run, standing });
  }
  return {
    counting: current.filter((run) => !isFinishedByAnother(run, current) && !isMerged(run, current)),
    setAside: setAside.filter(({ run }) => !isMerged(run, current)),
  };
}

/**
 * Whether this run was killed, and another run has finished the same plan. The same plan gives the same result, except
 * in a test of a real program (the kind `conformance`), where the killed run may have seen a failure of its own.
 */
function isFinishedByAnother({ record }: GivenRun, runs: readonly GivenRun[]): boolean {
  if (record.end !== null || record.header.kind === 'conformance') return false;
  return runs.some((other) => other.record.end !== null && hasSamePlan(other.record, record));
}

/** Whether this is a shard, and one of `runs` is the complete run, with all violations of the shard. */
export function isMerged({ record: shard }: NamedRecord, runs: readonly NamedRecord[]): boolean {
  if (!isShard(shard)) return false;
  const violationsOf = ({ checks }: RunRecord): readonly string[] =>
    checks.filter(isViolated).map(({ suite, subject, name }) => JSON.stringify([suite, subject, name]));
  return runs.some(({ record }) => {
    const isComplete = record.end !== null && !isShard(record);
    if (!isComplete || !hasSamePlan(record, shard) || !isSameBuild(record, shard)) return false;
    const merged = new Set(violationsOf(record));
    return violationsOf(shard).every((violation) => merged.has(violation));
  });
}

// Each entry of the policy needs enough runs, and all of its runs must pass.

function reasonsForEntry(entry: PolicyEntry, gate: Gate): readonly Reason[] {
  const runs = gate.counting.filter((run) => isRunOfEntry(entry, run));
  const largeEnough = runs.filter((run) => shortfalls(entry, run).length === 0);
  const isSatisfied = countOfPlans(largeEnough) >= entry.runs;
  const reasons = runs.flatMap((run): readonly Reason[] => {
    /** If enough runs are as large as the entry requires, a further, smaller run only has to pass. */
    const isSpare = isSatisfied && !largeEnough.includes(run);
    if (isSpare) return reasonsForRun(entryWithoutDemands(run, entry.name), run, gate);
    return reasonsForRun(entry, run, gate).map((each) => (isObjection(each) ? each : withLeftOpen(each, entry, run)));
  });
  const count = countOfPlans(runs);
  if (count >= entry.runs) return reasons;
  return [...reasons, { about: entry.name, run: null, answer: 'missing', why: whyTooFewRuns(entry, count, gate) }];
}

/** Only runs with different plans add up, so a record that is given twice counts once. */
const countOfPlans = (runs: readonly NamedRecord[]): number =>
  new Set(runs.map(({ record }) => planKeyOf(record.header))).size;

/** Matching facts are not enough, because the same command may test another program in another folder. */
const isRunOfEntry = (entry: PolicyEntry, run: GivenRun): boolean =>
  matchesEntry(entry, run.record) && differingFiles(entry, run).length === 0;

/** The tested files of the run that have other content in the folder that the entry is about. */
const differingFiles = ({ facts }: PolicyEntry, { otherFiles }: GivenRun): readonly string[] =>
  (facts.folder === undefined ? otherFiles?.here : otherFiles?.inFolder) ?? [];

/** Adds to a yes the options of the run that the entry does not constrain, since a later run could weaken them. */
function withLeftOpen(reason: Reason, { effort = {} }: PolicyEntry, { record }: NamedRecord): Reason {
  const open = leftOpen(effort, effortOf(record));
  if (open.length === 0) return reason;
  return { ...reason, why: `${reason.why}; the policy leaves open: ${open.join(', ')} (--write-policy records that)` };
}

/** Says why each run with the right facts does not count. If there is no such run, it says what the entry asks for. */
function whyTooFewRuns(entry: PolicyEntry, count: number, { counting, setAside }: Gate): string {
  const whySetAside = setAside.filter(({ run }) => matchesEntry(entry, run.record)).map(({ standing }) => standing.why);
  const whyOfOtherFolder = counting
    .filter((run) => matchesEntry(entry, run.record) && !isRunOfEntry(entry, run))
    .map(
      (run) =>
        `${run.path} is about another ${differingFiles(entry, run).join(', ')} than the one here: run it here, or name its folder in the policy`,
    );
  const nearMisses = [...whySetAside, ...whyOfOtherFolder];
  if (nearMisses.length > 0) return nearMisses.join('; ');
  const found = count === 0 ? 'no run' : `${count} of ${entry.runs} runs`;
  const facts = Object.entries(entry.facts).map(([name, value]) => `${name} ${value}`);
  const wanted = `of kind ${entry.kind}${facts.length === 0 ? '' : ` with ${facts.join(', ')}`}`;
  return `${found} ${wanted}${unknownFactsText(entry, counting)}`;
}

/** A fact that no run of the entry's kind has is probably misspelt, and no run would ever match the entry. */
function unknownFactsText({ kind, facts }: PolicyEntry, runs: readonly NamedRecord[]): string {
  const known = runs.flatMap(({ record }) => (record.header.kind === kind ? factsOf(record) : []));
  const names = known.map(({ name }) => name);
  const unknown = known.length === 0 ? [] : Object.keys(facts).filter((name) => !names.includes(name));
  return unknown.map((name) => `; no run has a fact "${name}" (${nearestText(name, names)})`).join('');
}

// Whether one run passes.

/** Returns every objection to the run, or a single yes if there is none. */
export function reasonsForRun(entry: PolicyEntry, run: GivenRun, excuses: Excuses): readonly Reason[] {
  const { path, record } = run;
  const reason = (answer: Reason['answer'], why: string): Reason => ({ about: entry.name, run: path, answer, why });
  if (record.end === null) {
    const why = `${path} has no end: it was killed or interrupted, or is still going on; --resume goes on with it. A suite in a test runner must run all its tests`;
    return [reason('missing', why)];
  }
  const required = checksOfRun(record)
    .filter((check) => check.required)
    .map((check) => ({ check, excuse: excuseFor(excuses.baseline, check, record) }));
  const unexcused = required.filter(({ excuse }) => excuse === undefined).map(({ check }) => check);
  /** One bug of a program usually fails many checks. Only one of those checks gets a row in the gate's table. */
  const repeated = repeatedFailures(record.header.kind === 'conformance' ? unexcused : []);
  const objectionsToChecks = required.flatMap(({ check, excuse }): readonly Reason[] => {
    const objection = objectionToCheck(check, excuse, excuses);
    if (objection === undefined) return [];
    const row = reason(objection.answer, objection.why);
    return [repeated.has(check) ? { ...row, repeatedCheck: check.name } : row];
  });
  const objections = [
    ...shortfalls(entry, run),
    ...objectionsToChecks,
    ...tooManyWarnings(entry, record).map((why) => reason('no', why)),
    ...unknownBugs(excuses.baseline, record).map((why) => reason('no', why)),
    ...signsOfEditing(record).map((why) => reason('missing', why)),
  ];
  if (objections.length > 0) return objections;
  const excused = required.filter(({ check, excuse }) => isViolated(check) && excuse !== undefined).length;
  const held = `${counted(required.length - excused, 'required check')} held`;
  const summary = excused === 0 ? held : `${held}, ${excused} accepted by the baseline`;
  return [reason('yes', [summary, ...caveatsOf(run)].join('; '))];
}

/** The baseline excuses only violations, so a check without a verdict is always missing evidence. */
function objectionToCheck(
  check: Check,
  excuse: Accepted | undefined,
  { baseline, today }: Excuses,
): Pick<Reason, 'answer' | 'why'> | undefined {
  const { name, verdict, why } = check;
  if (verdict === 'held') return undefined;
  if (verdict !== 'violated') return { answer: 'missing', why: `${name} was ${verdict}: ${why}` };
  if (excuse === undefined)
    return { answer: 'no', why: `${name} is violated${nearExcuseText(check, baseline)}: ${why}` };
  if (!isExpired(excuse, today)) return undefined;
  return { answer: 'no', why: `${name} is violated, and was accepted only until ${excuse.expires} (${excuse.owner})` };
}

/** The baseline may excuse the check in another folder, or under the name that the tested program had before. */
function nearExcuseText(check: Check, { accepted }: Baseline): string {
  const folders = accepted.filter((excuse) => isOf(excuse, check)).map(({ folder }) => folder);
  if (folders.length > 0) return ` (the baseline accepts it only in the folder ${folders.join(', ')})`;
  const renamed = accepted.find((excuse) => excuse.suite === check.suite && excuse.check === check.name);
  return renamed === undefined ? '' : ` by ${check.subject} (the baseline accepts it only of ${renamed.subject})`;
}

function tooManyWarnings({ maxWarnings = Infinity }: PolicyEntry, { about }: RunRecord): readonly string[] {
  const warnings = about.filter(isWarningFact).map(({ value }) => value);
  if (warnings.length <= maxWarnings) return [];
  return [
    `it has ${counted(warnings.length, 'warning')}, and the policy allows ${maxWarnings}: ${warnings.join('; ')}`,
  ];
}

/** The conclusion of a run follows from its checks. If the stored conclusion does not, the record was edited. */
function signsOfEditing({ checks, end }: RunRecord): readonly string[] {
  if (end === null || end.conclusion === 'part') return [];
  const conclusion = conclusionOf(checks);
  if (conclusion === end.conclusion) return [];
  return [
    `its end says ${end.conclusion}, but its checks give ${conclusion}: the record was changed after it was written`,
  ];
}

// Whether one run is as large as its entry requires.

/** The objections to the size of a run: a fact that is too low, a weaker effort, a changed test, or a dropped check. */
export function shortfalls(entry: PolicyEntry, { path, record }: NamedRecord): readonly Reason[] {
  /** A shard holds only the violations that it has found. `checksOfRun` gives it a check that says it is a shard. */
  if (isShard(record)) return [];
  const { atLeast, effort = {} } = entry;
  const reason = (answer: Reason['answer'], why: string): Reason => ({ about: entry.name, run: path, answer, why });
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
): Pick<Reason, 'answer' | 'why'> | undefined {
  const value = record.about.find((fact) => fact.name === name)?.value;
  if (value === undefined && name.startsWith(FAULT_BOUND)) {
    const fault = name.slice(FAULT_BOUND.length);
    return { answer: 'no', why: `it is weaker: it allows no ${fault}, and the policy asks for ${least}` };
  }
  if (value === undefined) {
    const names = record.about.map((fact) => fact.name);
    return { answer: 'missing', why: `it does not say its ${name} (${nearestText(name, names)})` };
  }
  if (name === RANDOM_FACT && hasEndedAtFailures(record, least)) return undefined;
  if (!isLess(value, least)) return undefined;
  return { answer: 'no', why: `${name} is ${boundText(value)}, and must be at least ${boundText(least)}` };
}

/**
 * A random search ends early once it has found enough failures, which the baseline must then excuse. Such a search is
 * large enough if its plan asked for enough runs, or left their number open (null).
 */
function hasEndedAtFailures({ header, checks }: RunRecord, leastRuns: string | number): boolean {
  const { runs: plannedRuns } = Object(header.plan);
  const hasSearchFailed = checks.some((check) => check.suite === 'schedules' && isViolated(check));
  return hasSearchFailed && (plannedRuns === null || !isLess(plannedRuns, leastRuns));
}

/** Returns one sentence about all checks that the entry lists and the run does not require, if there are any. */
function droppedChecks(entry: PolicyEntry, { checks }: RunRecord): readonly string[] {
  const required = new Set(checks.filter(isAsked).map(({ name }) => name));
  const tolerated = acceptsVacuousChecks(entry) ? checks.filter(({ verdict }) => verdict === 'not exercised') : [];
  const dropped = entry.checks.filter((name) => !required.has(name) && !tolerated.some((check) => check.name === name));
  if (dropped.length === 0) return [];
  const unlisted = [...required].filter((name) => !entry.checks.includes(name));
  const names = dropped.map((name) => {
    const meant = misspeltName(name, unlisted);
    return meant === undefined ? name : `${name} (the nearest known name is "${meant}")`;
  });
  return [`${counted(dropped.length, 'check')} no longer required: ${names.join(', ')}`];
}

/**
 * Until release 0.4.0, a proved property and a rule of `test effects` counted as passed even if their situation never
 * arose, so a policy of that time lists them. Such a policy asks for no seeded runs beside a proof, or for a suite of
 * `test effects` that is older than 0.5.
 */
function acceptsVacuousChecks({ kind, effort, facts, atLeast }: PolicyEntry): boolean {
  if (kind === 'proof') return effort?.atLeast?.[SEEDED_RUNS] === undefined;
  return facts.role === 'effects' && atLeast.suite !== undefined && isLess(atLeast.suite, '0.5');
}

// A run that the policy does not ask for must pass too, because it was given to the gate.

function reasonsForUnrequestedRuns(gate: Gate): readonly Reason[] {
  return gate.counting
    .filter((run) => !gate.entries.some((entry) => isRunOfEntry(entry, run)))
    .flatMap((run) => reasonsForRun(entryWithoutDemands(run), run, gate));
}

/** An entry that any run of this kind satisfies, so that `reasonsForRun` asks only whether the run has passed. */
export function entryWithoutDemands(run: NamedRecord, name = nameOutsidePolicy(run)): PolicyEntry {
  return { name, kind: run.record.header.kind, runs: 1, facts: {}, atLeast: {}, checks: [] };
}

const nameOutsidePolicy = ({ record: { header } }: NamedRecord): string =>
  `${header.kind}${header.folder === undefined ? '' : ` in ${header.folder}`}, not in the policy`;

// A run that was set aside proves no pass, but its failures may still count.

/** A successor is a counting run of the same subject. After a failure, it must also repeat the test that failed. */
function reasonsForRunSetAside({ run, standing }: SetAsideRun, gate: Gate): readonly Reason[] {
  const entry = gate.entries.find((each) => matchesEntry(each, run.record));
  const about = entry?.name ?? nameOutsidePolicy(run);
  const failures = unexcusedFailures(run, about, gate);
  const hasFailed = failures.length > 0;
  if (hasFailed && run.isLeftToGate === true) return failures;
  const isSuccessor = hasFailed ? repeatsTest : testsSameSubject;
  const successors = gate.counting.filter((later) => isSuccessor(run.record, later.record));
  const missing = (why: string): readonly Reason[] => [{ about, run: run.path, answer: 'missing', why }];
  switch (standing.kind) {
    case 'outdated': {
      /** Only a run on changed code shows that a failure is repaired. */
      if (successors.length > 0) return successors.every((later) => isRetryOnSameCode(run, later)) ? failures : [];
      if (hasFailed)
        return missing(
          `${standing.why}. It did not pass, and that stands until the same test has run on the present code`,
        );
      /** If an entry asks for the run, `reasonsForEntry` has reported that the run is outdated. */
      return entry === undefined && run.changed.length > 0 ? missing(standing.why) : [];
    }
    case 'other release':
      return successors.length > 0 ? [] : failures;
    case 'foreign':
    case 'unidentified':
      /** The run may have tested the present code, so even a later pass does not cancel its failures. */
      return failures;
  }
}

/** A run without an end has failed only if a failed test has left it for the gate. */
function unexcusedFailures(run: GivenRun, about: string, excuses: Excuses): readonly Reason[] {
  const { end } = run.record;
  const hasFailed = end === null ? run.isPending === true : end.conclusion !== 'held';
  return hasFailed ? reasonsForRun(entryWithoutDemands(run, about), run, excuses).filter(isObjection) : [];
}

/** Whether the baseline excuses every failure of the run. */
export const isExcused = (run: GivenRun, baseline: Baseline, today: string): boolean =>
  unexcusedFailures(run, '', { baseline, today }).length === 0;

/** Whether both runs began on the same code. A file that a job writes after the second run has repaired nothing. */
function isRetryOnSameCode(first: GivenRun, second: GivenRun): boolean {
  const { code, release } = first.record.header;
  const later = second.record.header;
  if (code === undefined || later.code === undefined || release !== later.release) return false;
  const digest = first.repository?.digestOfChanged;
  const hasSameFiles = digest !== undefined && digest === second.repository?.digestOfChanged;
  return isSameBuild(first.record, second.record) && (hasSameFiles || isOfSameCode({ job: null, code }, later));
}

// A retry that passed does not cancel a failure of the same build. The user is told why the failure still counts.

function reasonsForFlakyRuns(gate: Gate): readonly Reason[] {
  const passed = gate.counting.filter(({ record }) => record.end?.conclusion === 'held');
  return gate.counting.flatMap((run): readonly Reason[] => {
    const retry = passed.find(({ record }) => testsSameSubject(run.record, record) && isSameBuild(run.record, record));
    if (retry === undefined) return [];
    const hasFailed = reasonsForRun(entryWithoutDemands(run), run, gate).some(isObjection);
    if (!hasFailed) return [];
    const why = `a repeat takes nothing back: ${retry.path} is of the same build. Change it, or remove ${run.path} if something else was at fault`;
    return [{ about: nameOutsidePolicy(run), run: run.path, answer: 'missing', why }];
  });
}

// Every excuse of the baseline must still be needed.

/** A check, with the path of its record and the folder in which it ran. */
interface CheckOfRun {
  readonly check: Check;
  readonly path: string;
  readonly folder: string;
}

const staleExcuse = (run: string | null, why: string): Reason => ({ about: 'baseline', run, answer: 'no', why });
/** A warning is a yes, so that it is shown and does not fail the gate. */
const baselineWarning = (why: string): Reason => ({ about: 'baseline', run: null, answer: 'yes', why });

function reasonsForStaleExcuses({ counting, baseline, today }: Gate): readonly Reason[] {
  /** A shard does not show which checks hold. */
  const withoutShards = counting.filter(({ record }) => !isShard(record));
  const allChecks = withoutShards.flatMap(({ path, record }) =>
    record.checks.map((check): CheckOfRun => ({ check, path, folder: folderOf(record.header) })),
  );
  return baseline.accepted.flatMap((excuse): readonly Reason[] => {
    const excused = allChecks.filter(({ check, folder }) => isForFolder(excuse, folder) && isOf(excuse, check));
    const [first] = excused;
    if (first === undefined) return reasonsForUnusedExcuse(excuse, allChecks, today);
    if (excused.some(({ check }) => check.verdict !== 'held')) return [];
    const place = (excuse.folder ?? '.') === '.' ? '' : ` in ${excuse.folder}`;
    const why = `${excuse.check} holds again${place}: take it out of the baseline (${excuse.owner})`;
    return [staleExcuse(first.path, why)];
  });
}

/**
 * No run has the check of this excuse. If the same suite of the same subject has run, the check is gone or misspelt.
 * Otherwise another job may run the check, so the gate only warns until the excuse expires.
 */
function reasonsForUnusedExcuse(excuse: Accepted, allChecks: readonly CheckOfRun[], today: string): readonly Reason[] {
  const { check: name, suite, subject, expires, owner } = excuse;
  const inFolder = allChecks.filter(({ folder }) => isForFolder(excuse, folder));
  const siblings = inFolder.filter(({ check }) => check.suite === suite && check.subject === subject);
  const [sibling] = siblings;
  if (sibling !== undefined) {
    const names = siblings.map(({ check }) => check.name);
    return [staleExcuse(sibling.path, `${name} is accepted, and no such check is there (${nearestText(name, names)})`)];
  }
  if (isExpired(excuse, today))
    return [staleExcuse(null, `${name} of ${subject} was accepted only until ${expires} (${owner})`)];
  if (allChecks.length === 0) return [];
  if (inFolder.length === 0) {
    const nearest = nearestText(excuse.folder ?? '', new Set(allChecks.map(({ folder }) => folder)));
    return [baselineWarning(`${name} excuses nothing: no run is of the folder ${excuse.folder} (${nearest})`)];
  }
  const place = `${suite} of ${subject}`;
  const places = new Set(inFolder.map(({ check }) => `${check.suite} of ${check.subject}`));
  return [baselineWarning(`${name} excuses nothing: no run has ${place} (${nearestText(place, places)})`)];
}

/** An excuse without a folder may have been written for one package, and hide the same new failure of another. */
function warningsOfExcusesWithoutFolder({ baseline, counting }: Gate): readonly Reason[] {
  const withoutFolder = baseline.accepted.filter(({ folder }) => folder === undefined);
  if (withoutFolder.length === 0) return [];
  const checks = placedChecksOf(counting.map(({ record }) => record));
  return withoutFolder.flatMap((excuse): readonly Reason[] => {
    const folders = foldersExcusedBy(excuse, baseline, checks);
    const why = `warning: the entry for ${excuse.check} names no folder, and excuses it in ${folders.join(', ')}. --update-baseline splits the entry by folder; then remove each part that you do not accept`;
    return folders.length > 1 ? [baselineWarning(why)] : [];
  });
}
