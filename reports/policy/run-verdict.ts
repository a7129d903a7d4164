/**
 * Decides whether one run passes the CI gate. The run must have ended, be as large as its entry of the policy demands, and have no failure
 * that the baseline does not excuse. Every other step of the decision that needs the verdict on a run calls `reasonsForRun`.
 */

import { isAcceptedBy, isIdOfWarning, isWarning } from '../../properties/results/remarks/index.ts';
import { countWithNoun } from '../characters.ts';
import type { Check } from '../check.ts';
import { conclusionOf } from '../checks.ts';
import { displayNameOfCheck } from '../comparison-checks.ts';
import { duplicateFailures } from '../explanation/causes.ts';
import { warningCount } from '../remarks.ts';
import { remarksOfRun } from '../run/about.ts';
import { checksOfRun, type RecordWithPath, type RunRecord } from '../run/index.ts';
import { type Baseline, type BaselineEntry, isEntryForCheck, isExpired } from './baseline.ts';
import { effortOf } from './effort.ts';
import { type DatedBaseline, isViolated } from './gate.ts';
import { excuseFor, unknownBugs } from './known-bugs.ts';
import { placeText } from './place.ts';
import type { PolicyEntry } from './policy.ts';
import type { GateReason } from './reason.ts';
import { shortfalls } from './shortfalls.ts';
import { caveatsOf, type InspectedRun } from './standing.ts';

const HAS_NO_END =
  'has no end: it was killed or interrupted, or is still going on; --resume goes on with it. A suite in a test runner must run all its tests';

/** Returns every objection to the run, or a single yes if there is none. */
export function reasonsForRun(entry: PolicyEntry, run: InspectedRun, excuses: DatedBaseline): readonly GateReason[] {
  const { path, record } = run;
  const reason = (answer: GateReason['answer'], why: string): GateReason => ({
    about: entry.name,
    run: path,
    answer,
    why,
  });
  const isFinished = record.end !== null;
  /** Of a run without an end, only the violations say something. */
  const required = checksOfRun(record)
    .filter((check) => check.required && (isFinished || isViolated(check)))
    .map((check) => ({ check, excuse: excuseFor(excuses.baseline, check, record) }));
  const unexcused = required.filter(({ excuse }) => excuse === undefined).map(({ check }) => check);
  /** One bug of a program usually fails many checks. Only one of those checks gets a row in the gate's table. */
  const repeated = duplicateFailures(record.header.kind === 'conformance' ? unexcused : []);
  const objectionsToChecks = required.flatMap(({ check, excuse }): readonly GateReason[] => {
    const objection = objectionToCheck(check, excuse, excuses);
    if (objection === undefined) return [];
    const row = reason(objection.answer, objection.why);
    return [repeated.has(check) ? { ...row, repeatedCheck: check.name } : row];
  });
  const failures = [...objectionsToChecks, ...unknownBugs(excuses.baseline, record).map((why) => reason('no', why))];
  if (!isFinished) return [...failures, reason('missing', `${path} ${HAS_NO_END}`)];
  const objections = [
    ...shortfalls(entry, run),
    ...failures,
    ...gapsThatAreWarnings(record).map((why) => reason('missing', why)),
    ...signsOfEditing(record).map((why) => reason('missing', why)),
  ];
  if (objections.length > 0) return objections;
  const excused = required.filter(({ check, excuse }) => isViolated(check) && excuse !== undefined).length;
  const held = `${countWithNoun(required.length - excused, 'required check')} held`;
  const summary = excused === 0 ? held : `${held}, ${excused} accepted by the baseline`;
  return [reason('yes', [summary, warningCount(remarksOfRun(record)) ?? [], caveatsOf(run)].flat().join('; '))];
}

/** Outside CI, a run lists some warnings only as gaps, which are remarks of the kind `not tested`. The gate counts them wherever the run was made. */
function gapsThatAreWarnings(record: RunRecord): readonly string[] {
  const { acceptedWarnings = [] } = effortOf(record);
  return remarksOfRun(record)
    .filter((each) => !isWarning(each) && isIdOfWarning(each.id) && !isAcceptedBy(acceptedWarnings, each.id))
    .map(
      ({ id, text }) =>
        `the run could not test ${text}. The gate counts that as the warning ${id}: run the test on another machine, or write acceptWarnings: ["${id}"] into its options`,
    );
}

/** The baseline excuses only violations, so a check without a verdict is always missing evidence. */
function objectionToCheck(
  check: Check,
  excuse: BaselineEntry | undefined,
  { baseline, today }: DatedBaseline,
): Pick<GateReason, 'answer' | 'why'> | undefined {
  const { verdict, why } = check;
  const name = displayNameOfCheck(check);
  if (verdict === 'held') return undefined;
  if (verdict !== 'violated') return { answer: 'missing', why: `${name} was ${verdict}: ${why}` };
  if (excuse === undefined)
    return { answer: 'no', why: `${name} is violated${nearExcuseText(check, baseline)}: ${why}` };
  if (!isExpired(excuse, today)) return undefined;
  return { answer: 'no', why: `${name} is violated, and was accepted only until ${excuse.expires} (${excuse.owner})` };
}

/** The baseline may excuse the check in another folder or suite, or under the name that the tested program had before. */
function nearExcuseText(check: Check, { accepted }: Baseline): string {
  const places = accepted.filter((excuse) => isEntryForCheck(excuse, check)).map(placeText);
  if (places.length > 0) return ` (the baseline accepts it only in ${places.join(', ')})`;
  const renamed = accepted.find((excuse) => excuse.suite === check.suite && excuse.check === check.name);
  return renamed === undefined ? '' : ` by ${check.subject} (the baseline accepts it only of ${renamed.subject})`;
}

/** The conclusion of a run follows from its checks. If the stored conclusion does not, the record was edited. A shard has the conclusion `part`. */
function signsOfEditing({ checks, end }: RunRecord): readonly string[] {
  if (end === null || end.conclusion === 'part') return [];
  const conclusion = conclusionOf(checks);
  if (conclusion === end.conclusion) return [];
  return [
    `its end says ${end.conclusion}, but its checks give ${conclusion}: the record was changed after it was written`,
  ];
}

/** An entry that the run satisfies, so that `reasonsForRun` asks only whether the run has passed. */
export function entryWithoutDemands(run: RecordWithPath, name = labelOfUnrequestedRun(run)): PolicyEntry {
  const { acceptedWarnings } = effortOf(run.record);
  return {
    name,
    kind: run.record.header.kind,
    runs: 1,
    facts: {},
    atLeast: {},
    effort: { acceptedWarnings },
    checks: [],
  };
}

export const labelOfUnrequestedRun = ({ record: { header } }: RecordWithPath): string =>
  `${header.kind}${header.folder === undefined ? '' : ` in ${header.folder}`}, not in the policy`;
