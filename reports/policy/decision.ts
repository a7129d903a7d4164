/**
 * Decides whether the evidence satisfies a policy, and lists every reason. Missing, outdated, smaller or unfinished
 * evidence means no, and so does an excuse that is no longer needed: otherwise a gate could stay green because a check
 * has stopped running.
 */

import { SEEDED_RUNS } from '../../properties/results/effort.ts';
import { misspeltName, nearestText } from '../../properties/results/unknown-name.ts';
import { counted } from '../characters.ts';
import { type Check, isAsked } from '../check.ts';
import { conclusionOf } from '../checks.ts';
import { repeatedFailures } from '../explanation/causes.ts';
import { isWarningFact, RANDOM_FACT } from '../run/about.ts';
import { checksOfRun, isOfSameCode, type Job, type NamedRecord, questionOf, type RunRecord } from '../run/index.ts';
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
import { entryFor, unknownBugs } from './known-bugs.ts';
import { boundText, type Evidence, factsOf, folderOf, isLess, isMeant, isOfTheSame, type Policy } from './policy.ts';
import type { Decision, Reason } from './reason.ts';
import { isCommand, refusedCommands } from './refused-commands.ts';
import { repeatsTest } from './same-test.ts';
import { caveatsOf, type GivenRun, type Standing, standingOf } from './standing.ts';
import { objectionsToTest } from './test-changes.ts';

export function decided(
  { evidence }: Policy,
  baseline: Baseline,
  given: readonly GivenRun[],
  /** As 2027-01-31. */
  today: string,
  job: Job | null = null,
): Decision {
  const all = given.map((run) => ({ run, standing: standingOf(run, job) }));
  const counting = all.flatMap(({ run, standing }) => (isCommand(run) || standing.kind !== 'counts' ? [] : [run]));
  const runs = counting.filter((run) => !isDoneSince(run, counting) && !isMerged(run, counting));
  const aside = all.flatMap(({ run, standing }) =>
    isCommand(run) || standing.kind === 'counts' || isMerged(run, counting) ? [] : [{ run, standing }],
  );
  const asked = evidence.flatMap((each) => {
    const found = runs.filter((run) => isEvidence(each, run));
    const there = distinct(found);
    /** If enough runs are as large as required, additional smaller runs only have to hold. */
    const isEnough = distinct(found.filter((run) => shortfalls(each, run).length === 0)) >= each.runs;
    const judged = found.flatMap((run) => {
      const isSpare = isEnough && shortfalls(each, run).length > 0;
      const reasons = ofRun(isSpare ? { ...nothingAsked(run), name: each.name } : each, run, baseline, today);
      return reasons.map((reason) => (reason.answer === 'yes' && !isSpare ? withOpen(reason, each, run) : reason));
    });
    if (there >= each.runs) return judged;
    const facts = Object.entries(each.facts).map(([name, value]) => `${name} ${value}`);
    const runsThere = there === 0 ? 'no run' : `${there} of ${each.runs} runs`;
    const asked = `of kind ${each.kind}${facts.length === 0 ? '' : ` with ${facts.join(', ')}`}`;
    const old = aside.filter(({ run }) => isMeant(each, run.record)).map(({ standing }) => standing.why);
    const elsewhere = runs
      .filter((run) => isMeant(each, run.record) && !found.includes(run))
      .map(
        (run) =>
          `${run.path} is about another ${otherFilesOf(each, run).join(', ')} than the one here: run it here, or name its folder in the policy`,
      );
    const why = [...old, ...elsewhere].join('; ') || `${runsThere} ${asked}${unknownFacts(each, runs)}`;
    return [...judged, { about: each.name, run: null, answer: 'missing', why } as const];
  });
  /** Runs that the policy does not ask for are judged too, because they were given to the gate. */
  const others = runs
    .filter((run) => !evidence.some((each) => isEvidence(each, run)))
    .flatMap((run) => ofRun(nothingAsked(run), run, baseline, today));
  const reasons = [
    ...asked,
    ...others,
    ...aside.flatMap(({ run, standing }) => ofRunSetAside(run, standing, { evidence, runs, baseline, today })),
    ...repeats(runs, (run) => ofRun(nothingAsked(run), run, baseline, today)),
    ...refusedCommands(given, evidence, job),
    /** A shard does not show which checks hold. */
    ...stale(
      baseline,
      runs.filter(({ record }) => record.end?.conclusion !== 'part'),
      today,
    ),
    ...entriesOfSeveralFolders(baseline, runs),
  ];
  const answers = new Set(reasons.map(({ answer }) => answer));
  return { answer: answers.has('no') ? 'no' : answers.has('missing') ? 'missing' : 'yes', reasons };
}

/** A policy without an effort, or with only a part of one, accepts weaker runs than this one. */
function withOpen(reason: Reason, { effort = {} }: Evidence, { record }: NamedRecord): Reason {
  const open = leftOpen(effort, effortOf(record));
  if (open.length === 0) return reason;
  return { ...reason, why: `${reason.why}; the policy leaves open: ${open.join(', ')} (--write-policy records that)` };
}

const otherFilesOf = ({ facts }: Evidence, { otherFiles }: GivenRun): readonly string[] =>
  (facts.folder === undefined ? otherFiles?.here : otherFiles?.inFolder) ?? [];

/** Facts that the policy asks for and that no run of that kind has, which would never be met. */
function unknownFacts({ kind, facts }: Evidence, runs: readonly NamedRecord[]): string {
  const known = runs.flatMap(({ record }) => (record.header.kind === kind ? factsOf(record) : []));
  const names = known.map(({ name }) => name);
  const unknown = known.length === 0 ? [] : Object.keys(facts).filter((name) => !names.includes(name));
  return unknown.map((name) => `; no run has a fact "${name}" (${nearestText(name, names)})`).join('');
}

/** The same command in another folder may test another program. */
const isEvidence = (evidence: Evidence, run: GivenRun): boolean =>
  isMeant(evidence, run.record) && otherFilesOf(evidence, run).length === 0;

/**
 * Whether a killed run was completed by another one. Never true for a target, because its result depends on more than
 * the plan.
 */
const isDoneSince = ({ record: { header, end } }: GivenRun, runs: readonly GivenRun[]): boolean =>
  end === null &&
  header.kind !== 'conformance' &&
  runs.some(({ record }) => record.end !== null && questionOf(record.header) === questionOf(header));

/** Whether a shard was merged into a complete run that is given too; that run has all of its violations. */
export function isMerged({ record }: NamedRecord, runs: readonly NamedRecord[]): boolean {
  if (record.end?.conclusion !== 'part') return false;
  const violations = (run: RunRecord) => run.checks.filter(({ verdict }) => verdict === 'violated');
  const keyOf = ({ suite, subject, name }: Check) => JSON.stringify([suite, subject, name]);
  return runs.some(({ record: whole }) => {
    const isWhole = whole.end !== null && whole.end.conclusion !== 'part';
    if (!isWhole || questionOf(whole.header) !== questionOf(record.header) || !isSameBuild(whole, record)) return false;
    const known = new Set(violations(whole).map(keyOf));
    return violations(record).every((check) => known.has(keyOf(check)));
  });
}

/** A repeat that held does not cancel one that failed, because the same build has produced both. */
function repeats(runs: readonly GivenRun[], reasonsOf: (run: GivenRun) => readonly Reason[]): readonly Reason[] {
  const held = runs.filter(({ record }) => record.end?.conclusion === 'held');
  return runs.flatMap((run): readonly Reason[] => {
    const other = held.find(({ record }) => isOfTheSame(run.record, record) && isSameBuild(run.record, record));
    if (other === undefined || reasonsOf(run).every(({ answer }) => answer === 'yes')) return [];
    const why = `a repeat takes nothing back: ${other.path} is of the same build. Change it, or remove ${run.path} if something else was at fault`;
    return [{ about: nothingAsked(run).name, run: run.path, answer: 'missing', why }];
  });
}

const isSameBuild = (a: RunRecord, b: RunRecord): boolean =>
  a.header.folder === b.header.folder && JSON.stringify(a.header.files) === JSON.stringify(b.header.files);

/** Whether both runs began on the same code. A file that a job writes after the second one has repaired nothing. */
function isRetry(first: GivenRun, second: GivenRun): boolean {
  const [{ code, release }, later] = [first.record.header, second.record.header];
  if (code === undefined || later.code === undefined || release !== later.release) return false;
  const digest = first.repository?.digestOfChanged;
  const hasSameFiles = digest !== undefined && digest === second.repository?.digestOfChanged;
  return isSameBuild(first.record, second.record) && (hasSameFiles || isOfSameCode({ job: null, code }, later));
}

interface Question {
  readonly evidence: readonly Evidence[];
  readonly runs: readonly GivenRun[];
  readonly baseline: Baseline;
  readonly today: string;
}

/**
 * What still follows from a run that cannot prove a pass. If its build is gone, its successor must have been run. If
 * its build may still exist, its violations count, even if a repeat did not show them.
 */
function ofRunSetAside(run: GivenRun, standing: Standing, question: Question): readonly Reason[] {
  const { evidence, runs } = question;
  const asked = evidence.find((each) => isMeant(each, run.record));
  const about = (asked ?? nothingAsked(run)).name;
  const objections = objectionsOf(run, about, question);
  if (run.isLeftToGate === true && objections.length > 0) return objections;
  const successors = runs.filter(({ record }) =>
    objections.length > 0 ? repeatsTest(run.record, record) : isOfTheSame(run.record, record),
  );
  const hasSuccessor = successors.length > 0;
  const missing = (why: string): readonly Reason[] => [{ about, run: run.path, answer: 'missing', why }];
  switch (standing.kind) {
    case 'counts':
      return [];
    case 'outdated':
      if (hasSuccessor) return successors.every((later) => isRetry(run, later)) ? objections : [];
      if (objections.length > 0)
        return missing(
          `${standing.why}. It did not pass, and that stands until the same test has run on the present code`,
        );
      return asked === undefined && run.changed.length > 0 ? missing(standing.why) : [];
    case 'other release':
      return hasSuccessor ? [] : objections;
    case 'foreign':
    case 'unidentified':
      return objections;
  }
}

/** Whether the baseline accepts all that the run has failed in. */
export const isExcused = (run: GivenRun, baseline: Baseline, today: string): boolean =>
  objectionsOf(run, '', { baseline, today }).length === 0;

function objectionsOf(
  run: GivenRun,
  name: string,
  { baseline, today }: Pick<Question, 'baseline' | 'today'>,
): readonly Reason[] {
  const { end } = run.record;
  const hasFailed = end === null ? run.isPending === true : end.conclusion !== 'held';
  if (!hasFailed) return [];
  return ofRun({ ...nothingAsked(run), name }, run, baseline, today).filter(({ answer }) => answer !== 'yes');
}

/** Different runs only: the same record, given several times, counts once. */
const distinct = (runs: readonly NamedRecord[]): number =>
  new Set(runs.map(({ record }) => questionOf(record.header))).size;

export const nothingAsked = ({ record: { header } }: NamedRecord): Evidence => ({
  name: `${header.kind}${header.folder === undefined ? '' : ` in ${header.folder}`}, not in the policy`,
  kind: header.kind,
  runs: 1,
  facts: {},
  atLeast: {},
  checks: [],
});

/** Facts, efforts and checks that are missing, older or smaller than required. */
export function shortfalls(evidence: Evidence, { path, record }: NamedRecord): readonly Reason[] {
  const { name: about, atLeast, effort = {}, checks } = evidence;
  /** A shard contains only the violations found so far; another reason says that it is a shard. */
  if (record.end?.conclusion === 'part') return [];
  const reason = (answer: Reason['answer'], why: string): Reason => ({ about, run: path, answer, why });
  const facts = record.about.map(({ name }) => name);
  const older = Object.entries(atLeast).flatMap(([name, least]) => {
    const value = record.about.find((fact) => fact.name === name)?.value;
    /** An exploration names only the faults that it allows. */
    if (value === undefined && name.startsWith(BOUND))
      return [reason('no', `it is weaker: it allows no ${name.slice(BOUND.length)}, and the policy asks for ${least}`)];
    if (value === undefined) return [reason('missing', `it does not say its ${name} (${nearestText(name, facts)})`)];
    if (name === RANDOM_FACT && hasFoundEnough(record, least)) return [];
    return isLess(value, least)
      ? [reason('no', `${name} is ${boundText(value)}, and must be at least ${boundText(least)}`)]
      : [];
  });
  const required = new Set(record.checks.filter(isAsked).map(({ name }) => name));
  const vacuous = acceptsVacuousChecks(evidence)
    ? record.checks.filter(({ verdict }) => verdict === 'not exercised')
    : [];
  const gone = checks.filter((name) => !required.has(name) && !vacuous.some((check) => check.name === name));
  const weaker = [
    ...weaknesses(effort, effortOf(record)).map((why) => `it is weaker: ${why}`),
    ...objectionsToTest(effort.tests ?? [], record.header.test),
  ].map((why) => reason('no', why));
  if (gone.length === 0) return [...older, ...weaker];
  const unasked = [...required].filter((name) => !checks.includes(name));
  const names = gone.map((name) => `${name}${perhaps(name, unasked)}`);
  return [
    ...older,
    ...weaker,
    reason('no', `${counted(gone.length, 'check')} no longer required: ${names.join(', ')}`),
  ];
}

/**
 * Until release 0.4.0, a proved property and a rule of `test effects` counted as passed also if they never came up. A
 * policy of that time asks for no seeded runs of a proof, and for an older suite of `test effects`.
 */
function acceptsVacuousChecks({ kind, effort, facts, atLeast }: Evidence): boolean {
  if (kind === 'proof') return effort?.atLeast?.[SEEDED_RUNS] === undefined;
  return facts.role === 'effects' && atLeast.suite !== undefined && isLess(atLeast.suite, '0.5');
}

/** A search ends early once it has found enough failures, which the baseline must then accept. It was not asked to do less. */
function hasFoundEnough({ header, checks }: RunRecord, least: string | number): boolean {
  const { runs } = Object(header.plan);
  const hasFailed = checks.some(({ suite, verdict }) => suite === 'schedules' && verdict === 'violated');
  return hasFailed && (runs === null || !isLess(runs, least));
}

const BOUND = 'at most: ';

function perhaps(name: string, known: readonly string[]): string {
  const meant = misspeltName(name, known);
  return meant === undefined ? '' : ` (the nearest known name is "${meant}")`;
}

export function ofRun(evidence: Evidence, run: GivenRun, baseline: Baseline, today: string): readonly Reason[] {
  const { path, record } = run;
  const reason = (answer: Reason['answer'], why: string): Reason => ({ about: evidence.name, run: path, answer, why });
  if (record.end === null)
    return [
      reason(
        'missing',
        `${path} has no end: it was killed or interrupted, or is still going on; --resume goes on with it. A suite in a test runner must run all its tests`,
      ),
    ];
  const required = checksOfRun(record).filter((check) => check.required);
  const judged = required.map((check) => ({ check, accepted: entryFor(baseline, check, record) }));
  const unaccepted = judged.filter(({ accepted }) => accepted === undefined).map(({ check }) => check);
  const firstOfCause = repeatedFailures(record.header.kind === 'conformance' ? unaccepted : []);
  const bad = judged.flatMap(({ check, accepted }) => {
    const reasons = ofCheck(check, accepted, baseline, today, reason);
    return firstOfCause.has(check) ? reasons.map((each) => ({ ...each, repeatedCheck: check.name })) : reasons;
  });
  const excused = judged.filter(({ check, accepted }) => check.verdict === 'violated' && accepted !== undefined).length;
  const objections = [
    ...shortfalls(evidence, run),
    ...bad,
    ...tooManyWarnings(evidence, record).map((why) => reason('no', why)),
    ...unknownBugs(baseline, record).map((why) => reason('no', why)),
    ...contradiction(record).map((why) => reason('missing', why)),
  ];
  const held = `${counted(required.length - excused, 'required check')} held${excused === 0 ? '' : `, ${excused} accepted by the baseline`}`;
  return objections.length > 0 ? objections : [reason('yes', [held, ...caveatsOf(run)].join('; '))];
}

function tooManyWarnings({ maxWarnings = Infinity }: Evidence, { about }: RunRecord): readonly string[] {
  const warnings = about.filter(isWarningFact).map(({ value }) => value);
  if (warnings.length <= maxWarnings) return [];
  return [
    `it has ${counted(warnings.length, 'warning')}, and the policy allows ${maxWarnings}: ${warnings.join('; ')}`,
  ];
}

/** The conclusion of a run follows from its checks. If it does not, the record was edited. */
function contradiction({ checks, end }: RunRecord): readonly string[] {
  if (end === null || end.conclusion === 'part') return [];
  const conclusion = conclusionOf(checks);
  return conclusion === end.conclusion
    ? []
    : [
        `its end says ${end.conclusion}, but its checks give ${conclusion}: the record was changed after it was written`,
      ];
}

function ofCheck(
  { suite, subject, name, verdict, why }: Check,
  accepted: Accepted | undefined,
  baseline: Baseline,
  today: string,
  reason: (answer: Reason['answer'], why: string) => Reason,
): readonly Reason[] {
  switch (verdict) {
    case 'held':
      return [];
    case 'violated':
      if (accepted === undefined) {
        return [reason('no', `${name} is violated${acceptedElsewhere({ suite, subject, name }, baseline)}: ${why}`)];
      }
      return isExpired(accepted, today)
        ? [reason('no', `${name} is violated, and was accepted only until ${accepted.expires} (${accepted.owner})`)]
        : [];
    case 'not exercised':
    case 'not judged':
      return [reason('missing', `${name} was ${verdict}: ${why}`)];
  }
}

/** For a check without an entry: the baseline may have one for another folder, or for a sink that has since changed its name. */
function acceptedElsewhere(check: Pick<Check, 'suite' | 'subject' | 'name'>, { accepted }: Baseline): string {
  const folders = accepted.filter((each) => isOf(each, check)).map(({ folder }) => folder);
  if (folders.length > 0) return ` (the baseline accepts it only in the folder ${folders.join(', ')})`;
  const renamed = accepted.find((each) => isOf(each, { ...check, subject: each.subject }));
  return renamed === undefined ? '' : ` by ${check.subject} (the baseline accepts it only of ${renamed.subject})`;
}

/** An entry without a folder may have been written for one package, and hide the same new failure of another. */
function entriesOfSeveralFolders(baseline: Baseline, runs: readonly NamedRecord[]): readonly Reason[] {
  const withoutFolder = baseline.accepted.filter(({ folder }) => folder === undefined);
  const checks = withoutFolder.length === 0 ? [] : placedChecksOf(runs.map(({ record }) => record));
  return withoutFolder.flatMap((entry): readonly Reason[] => {
    const folders = foldersExcusedBy(entry, baseline, checks);
    const why = `warning: the entry for ${entry.check} names no folder, and excuses it in ${folders.join(', ')}. --update-baseline splits the entry by folder; then remove each part that you do not accept`;
    return folders.length > 1 ? [{ about: 'baseline', run: null, answer: 'yes', why }] : [];
  });
}

/**
 * Excuses for checks that do not fail any more. Only a run that has the check, or another one of the same subject, can
 * show this.
 */
function stale({ accepted }: Baseline, runs: readonly NamedRecord[], today: string): readonly Reason[] {
  const allChecks = runs.flatMap(({ path, record }) =>
    record.checks.map((check) => ({ path, check, folder: folderOf(record.header) })),
  );
  return accepted.flatMap((each): readonly Reason[] => {
    const checks = allChecks.filter(({ folder }) => isForFolder(each, folder));
    const there = checks.filter(({ check }) => isOf(each, check));
    const related = checks.find(({ check }) => check.suite === each.suite && check.subject === each.subject);
    const reason = (run: string | null, why: string): readonly Reason[] => [
      { about: 'baseline', run, answer: 'no', why },
    ];
    const [first] = there;
    if (first === undefined) {
      if (related !== undefined) {
        const names = checks.flatMap(({ check }) => (isOf(each, { ...check, name: each.check }) ? [check.name] : []));
        const why = `${each.check} is accepted, and no such check is there (${nearestText(each.check, names)})`;
        return reason(related.path, why);
      }
      /** The subject is in no run, or is misspelt. No other check would report this entry. */
      if (isExpired(each, today))
        return reason(null, `${each.check} of ${each.subject} was accepted only until ${each.expires} (${each.owner})`);
      if (checks.length === 0 && allChecks.length > 0) {
        const why = `${each.check} excuses nothing: no run is of the folder ${each.folder} (${nearestText(each.folder ?? '', new Set(allChecks.map(({ folder }) => folder)))})`;
        return [{ about: 'baseline', run: null, answer: 'yes', why }];
      }
      const place = `${each.suite} of ${each.subject}`;
      const places = new Set(checks.map(({ check }) => `${check.suite} of ${check.subject}`));
      const why = `${each.check} excuses nothing: no run has ${place} (${nearestText(place, places)})`;
      return places.size === 0 ? [] : [{ about: 'baseline', run: null, answer: 'yes', why }];
    }
    return there.some(({ check }) => check.verdict !== 'held')
      ? []
      : reason(
          first.path,
          `${each.check} holds again${(each.folder ?? '.') === '.' ? '' : ` in ${each.folder}`}: take it out of the baseline (${each.owner})`,
        );
  });
}
