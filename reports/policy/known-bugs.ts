/**
 * All hooks have one subject and the same few checks, so those do not tell one service or one bug from another. An entry of a
 * baseline therefore also names the bugs that each target had when it was written. An entry without them accepts any.
 */

import type { Check } from '../check.ts';
import { checksOfRun, type RunRecord } from '../run/index.ts';
import { type Accepted, type Baseline, baselineIn, isForFolder, isOf } from './baseline.ts';
import { folderOf } from './policy.ts';

const violationsIn = (record: RunRecord): RunRecord['checks'] =>
  checksOfRun(record).filter(({ verdict }) => verdict === 'violated');
const targetOf = ({ header }: Pick<RunRecord, 'header'>): string => String(Object(header.plan).target);
const concerns = (entry: Accepted, record: RunRecord): boolean =>
  Object(record.header.plan).role === 'hooks' &&
  isForFolder(entry, folderOf(record.header)) &&
  violationsIn(record).some((check) => isOf(entry, check));

/** A bug is a hook with a reason code, such as `post hooks/twice`. A control run that shows it otherwise does not rename it. */
function bugsOf(checks: readonly Check[]): readonly string[] {
  const reasons = checks.flatMap(({ shows }) => shows.flatMap((evidence) => evidence.reasons ?? []));
  return [...new Set(reasons.map(({ code, facts }) => String(facts.foundAs ?? `${facts.hook} ${code}`)))];
}

const bugsIn = (record: RunRecord): readonly string[] => bugsOf(violationsIn(record));

/** An entry that names no bugs knows those which its own case shows in this run. One for a whole rule would know those of every case. */
function bugsKnownTo(entry: Accepted, record: RunRecord): readonly string[] {
  if (entry.bugs !== undefined) return entry.bugs[targetOf(record)] ?? [];
  return bugsOf(violationsIn(record).filter((check) => check.suite === 'cases' && isOf(entry, check)));
}

/** The check's own entry. A release may add a case in which a known bug shows too, so an entry that has all its bugs also counts. */
export function entryFor(baseline: Baseline, check: Check, record: RunRecord): Accepted | undefined {
  const { accepted } = baselineIn(folderOf(record.header), baseline);
  const bugs = check.verdict === 'violated' ? bugsOf([check]) : [];
  const hasItsBugs = (entry: Accepted): boolean =>
    bugs.length > 0 && concerns(entry, record) && bugs.every((bug) => bugsKnownTo(entry, record).includes(bug));
  return accepted.find((entry) => isOf(entry, check)) ?? accepted.find(hasItsBugs);
}

/** Whether these entries may cover each bug of the check. Undefined unless the check shows a bug of hooks. */
export function hasOnlyKnownBugs(
  entries: readonly Accepted[],
  check: Check,
  header: RunRecord['header'],
): boolean | undefined {
  const shown = Object(header.plan).role === 'hooks' ? bugsOf([check]) : [];
  if (shown.length === 0) return undefined;
  return shown.every((bug) =>
    entries.some(({ bugs }) => bugs === undefined || bugs[targetOf({ header })]?.includes(bug)),
  );
}

const bugsBeyond = ({ bugs }: Accepted, record: RunRecord): readonly string[] =>
  bugsIn(record).filter((bug) => bugs?.[targetOf(record)]?.includes(bug) !== true);

/** Why the entries for the failed checks of this run do not cover it; none if they do. */
export function unknownBugs({ accepted }: Baseline, record: RunRecord): readonly string[] {
  const entries = accepted.filter((entry) => concerns(entry, record));
  if (entries.length === 0 || entries.some(({ bugs }) => bugs === undefined)) return [];
  return bugsIn(record)
    .filter((bug) => entries.every((entry) => bugsBeyond(entry, record).includes(bug)))
    .map((bug) => `${targetOf(record)}: the baseline does not know the bug "${bug}"`);
}

/** Adds the bugs of these runs to the new entries, and to those that name bugs already. */
export function withBugs(updated: Baseline, before: Baseline, records: readonly RunRecord[]): Baseline {
  function widened(entry: Accepted, record: RunRecord): Accepted {
    const added = concerns(entry, record) ? bugsBeyond(entry, record) : [];
    if (added.length === 0) return entry;
    const target = targetOf(record);
    return { ...entry, bugs: { ...entry.bugs, [target]: [...(entry.bugs?.[target] ?? []), ...added].sort() } };
  }
  const acceptsAny = (entry: Accepted): boolean => entry.bugs === undefined && before.accepted.includes(entry);
  return {
    ...updated,
    accepted: updated.accepted.map((entry) => (acceptsAny(entry) ? entry : records.reduce(widened, entry))),
  };
}
