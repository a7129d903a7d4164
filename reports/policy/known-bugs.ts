/**
 * Lets the baseline excuse single bugs of hooks. Hooks are a vendor's functions reserve, post, release and lookup. All
 * hooks are tested under one subject, with the same few checks, so the name of a failed check tells neither the service
 * nor the bug. An excuse therefore also lists the bugs that each target had when the excuse was written:
 *
 *     { "suite": "cases", "check": "…", "bugs": { "hooks:./cards.ts": ["post hooks/twice"] }, … }
 *
 * The gate refuses a further bug, even if that bug fails only excused checks. An excuse without `bugs`, as earlier
 * releases wrote it, accepts its check whatever the bug is.
 */

import type { Check } from '../check.ts';
import { checksOfRun, type RunHeader, type RunRecord } from '../run/index.ts';
import { type Baseline, type BaselineEntry, entriesFor, isEntryForCheck } from './baseline.ts';
import { isForPlace, placeOf } from './place.ts';

const isTestOfHooks = ({ plan }: RunHeader): boolean => Object(plan).role === 'hooks';
const targetOf = ({ plan }: RunHeader): string => String(Object(plan).target);
const violationsIn = (record: RunRecord): readonly Check[] =>
  checksOfRun(record).filter(({ verdict }) => verdict === 'violated');

const excusesHooksIn = (excuse: BaselineEntry, record: RunRecord): boolean =>
  isTestOfHooks(record.header) &&
  isForPlace(excuse, placeOf(record.header)) &&
  violationsIn(record).some((check) => isEntryForCheck(excuse, check));

/**
 * The name of a bug is the hook to repair and the code of its mistake, such as `post hooks/twice`. After a failure, the
 * harness repeats the calls without the fault, and may then blame another hook or code. The fact `foundAs` keeps the
 * first name, so that baselines stay valid.
 */
function bugsOf(checks: readonly Check[]): readonly string[] {
  const reasons = checks.flatMap(({ shows }) => shows.flatMap((evidence) => evidence.reasons ?? []));
  return [...new Set(reasons.map(({ code, facts }) => String(facts.foundAs ?? `${facts.hook} ${code}`)))];
}

/**
 * An excuse without `bugs` knows the bugs that its own case shows in this run. If it is the excuse of a clause, it
 * knows none, because the check of a clause sums up many cases.
 */
function bugsKnownTo(excuse: BaselineEntry, record: RunRecord): readonly string[] {
  if (excuse.bugs !== undefined) return excuse.bugs[targetOf(record.header)] ?? [];
  return bugsOf(violationsIn(record).filter((check) => check.suite === 'cases' && isEntryForCheck(excuse, check)));
}

/**
 * Returns the excuse that names this check, of any kind of run. A release may add a case that a known bug of hooks
 * fails too, so an excuse of another check also serves if it knows all bugs that this check shows.
 */
export function excuseFor(baseline: Baseline, check: Check, record: RunRecord): BaselineEntry | undefined {
  const accepted = entriesFor(placeOf(record.header), baseline);
  const bugs = check.verdict === 'violated' ? bugsOf([check]) : [];
  const knowsAllBugs = (excuse: BaselineEntry): boolean =>
    bugs.length > 0 && excusesHooksIn(excuse, record) && bugs.every((bug) => bugsKnownTo(excuse, record).includes(bug));
  return accepted.find((excuse) => isEntryForCheck(excuse, check)) ?? accepted.find(knowsAllBugs);
}

/** Whether these excuses may cover each bug of the check. Returns undefined if the check shows no bug of hooks. */
export function hasOnlyKnownBugs(
  excuses: readonly BaselineEntry[],
  check: Check,
  header: RunHeader,
): boolean | undefined {
  const shown = isTestOfHooks(header) ? bugsOf([check]) : [];
  if (shown.length === 0) return undefined;
  return shown.every((bug) => excuses.some(({ bugs }) => bugs === undefined || bugs[targetOf(header)]?.includes(bug)));
}

/** The bugs of the run that none of these excuses lists for its target. */
function unlistedBugs(excuses: readonly BaselineEntry[], record: RunRecord): readonly string[] {
  const listed = excuses.flatMap(({ bugs }) => bugs?.[targetOf(record.header)] ?? []);
  return bugsOf(violationsIn(record)).filter((bug) => !listed.includes(bug));
}

/** Returns one objection for each new bug that hides behind an excused check of this run. */
export function unknownBugs({ accepted }: Baseline, record: RunRecord): readonly string[] {
  const excuses = accepted.filter((excuse) => excusesHooksIn(excuse, record));
  if (excuses.length === 0 || excuses.some(({ bugs }) => bugs === undefined)) return [];
  const target = targetOf(record.header);
  return unlistedBugs(excuses, record).map((bug) => `${target}: the baseline does not know the bug "${bug}"`);
}

/** Adds the bugs of these runs to the excuses, for `--update-baseline`. An old excuse without `bugs` stays as it is. */
export function withBugsOfRuns(updated: Baseline, before: Baseline, records: readonly RunRecord[]): Baseline {
  function withBugsOfRun(excuse: BaselineEntry, record: RunRecord): BaselineEntry {
    const added = excusesHooksIn(excuse, record) ? unlistedBugs([excuse], record) : [];
    if (added.length === 0) return excuse;
    const target = targetOf(record.header);
    return { ...excuse, bugs: { ...excuse.bugs, [target]: [...(excuse.bugs?.[target] ?? []), ...added].sort() } };
  }
  const acceptsAnyBug = (excuse: BaselineEntry): boolean =>
    excuse.bugs === undefined && before.accepted.includes(excuse);
  const completed = (excuse: BaselineEntry): BaselineEntry =>
    acceptsAnyBug(excuse) ? excuse : records.reduce(withBugsOfRun, excuse);
  return { ...updated, accepted: updated.accepted.map(completed) };
}
