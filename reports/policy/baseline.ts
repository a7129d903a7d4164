/**
 * A baseline: checks that are known to fail, each with a reason, a responsible person and an expiry date. It excuses
 * violations only; a check that could not be judged is not a known failure.
 *
 * An entry (`BaselineEntry`) may be limited to a *place*: the folder of a run, and perhaps one suite in that folder.
 */

import * as z from 'zod';
import type { Check } from '../check.ts';
import { checksOfRun, type RunRecord } from '../run/index.ts';
import { isShortRun } from '../run/short-run.ts';
import { refuseDuplicateKeys } from './none-twice.ts';
import { isForPlace, placeOf, type RunLocation, suiteInFileOf } from './place.ts';

const text = z.string().min(1).max(4_096);

export const BASELINE_FORMAT = 'composite-finality/baseline';

const acceptedSchema = z.strictObject({
  suite: text.describe('The group of checks, such as `cases`.'),
  subject: text.describe('The draft, document or target, as the check names it.'),
  check: text.describe('The name of the failed check.'),
  folder: text
    .optional()
    .describe('The folder of the run, from the root of the repository. Without it, the entry excuses every folder.'),
  testSuite: text
    .optional()
    .describe(
      'The suite in that folder: its test file and title, or the target of a command. Without it, the entry excuses every suite.',
    ),
  bugs: z
    .record(text, z.array(text).max(1_000))
    .optional()
    .describe('Only for hooks: the accepted bugs of each target. A bug is a hook with its reason code.'),
  reason: text.describe('Why the failure is accepted.'),
  owner: text.describe('Who is responsible for the repair.'),
  expires: z.iso.date().describe('The last day on which the entry counts, as in `2027-01-31`.'),
});
export type BaselineEntry = z.infer<typeof acceptedSchema>;

export const baselineSchema = z.strictObject({
  format: z.literal(BASELINE_FORMAT),
  version: z.literal(1),
  accepted: z
    .array(acceptedSchema)
    .max(10_000)
    .superRefine(
      refuseDuplicateKeys(
        ({ suite, subject, check, folder = '', testSuite = '' }) => [suite, subject, check, folder, testSuite],
        'Keep one of them: a check has one excuse.',
      ),
    ),
});
export type Baseline = z.infer<typeof baselineSchema>;

export const EMPTY_BASELINE: Baseline = { format: BASELINE_FORMAT, version: 1, accepted: [] };

export function isEntryForCheck(
  accepted: BaselineEntry,
  { suite, subject, name }: Pick<Check, 'suite' | 'subject' | 'name'>,
): boolean {
  return accepted.suite === suite && accepted.subject === subject && accepted.check === name;
}

/** The entries that may excuse a run in this place. Those that name its suite come first, then those that name its folder. */
export function entriesFor(place: RunLocation, { accepted }: Baseline): readonly BaselineEntry[] {
  const precision = ({ folder, testSuite }: BaselineEntry): number =>
    2 * Number(testSuite !== undefined) + Number(folder !== undefined);
  return accepted.filter((entry) => isForPlace(entry, place)).toSorted((a, b) => precision(b) - precision(a));
}

/** A check with the place of its run. */
export type PlacedCheck = Check & {
  readonly place: RunLocation;
  /** What a new entry says of the place. */
  readonly placeInEntry: RunLocation;
};

/** A shard, a short run and a run without an end, as under a filter, leave cases out. One of those may break a check that has held so far. */
export const showsWhatHolds = (record: RunRecord): boolean =>
  record.end !== null && record.end.conclusion !== 'part' && !isShortRun(record);

/**
 * A new entry always names a suite of a test file. It names the target of a command only if another suite of the folder
 * has the same subject, so that an entry usually outlives a change of the command.
 */
export function placedChecksOf(records: readonly RunRecord[]): readonly PlacedCheck[] {
  const runs = records.map((record) => {
    const checks = checksOfRun(record).filter(({ verdict }) => verdict === 'violated' || showsWhatHolds(record));
    const subjects = new Set(checks.map(({ subject }) => subject));
    return { checks, subjects, place: placeOf(record.header), isInFile: suiteInFileOf(record.header) !== undefined };
  });
  return runs.flatMap(({ checks, place, isInFile }) => {
    const { folder, testSuite } = place;
    const neighbours = runs.filter((other) => other.place.folder === folder && other.place.testSuite !== testSuite);
    return checks.map((check) => {
      const namesSuite = isInFile || neighbours.some(({ subjects }) => subjects.has(check.subject));
      return { ...check, place, placeInEntry: namesSuite && testSuite !== undefined ? place : { folder } };
    });
  });
}

const isEntryOf = (accepted: BaselineEntry, check: PlacedCheck): boolean =>
  isEntryForCheck(accepted, check) && isForPlace(accepted, check.place);

const isFailing = ({ required, verdict }: Check): boolean => required && verdict === 'violated';

/** The places in which this entry excuses a failure, and no more precise entry does. */
export function placesExcusedBy(
  entry: BaselineEntry,
  baseline: Baseline,
  checks: readonly PlacedCheck[],
): readonly RunLocation[] {
  const isExcused = (check: PlacedCheck): boolean =>
    isEntryOf(entry, check) && entriesFor(check.place, baseline).find((each) => isEntryForCheck(each, check)) === entry;
  const places = checks.filter((check) => isFailing(check) && isExcused(check)).map((check) => check.placeInEntry);
  const byKey = new Map(places.map((place) => [`${place.folder}\n${place.testSuite ?? ''}`, place]));
  return [...byKey].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, place]) => place);
}

/** Replaces each entry that names no folder or no suite by one for each place in which it excuses a failure. */
export function splitByPlace(baseline: Baseline, checks: readonly PlacedCheck[]): Baseline {
  const accepted = baseline.accepted.flatMap((entry) => {
    const { suite, subject, check, folder: _, testSuite, ...terms } = entry;
    const entryFor = (place: RunLocation): BaselineEntry => ({
      suite,
      subject,
      check,
      ...place,
      ...(testSuite && { testSuite }),
      ...terms,
    });
    const places = placesExcusedBy(entry, baseline, checks);
    return places.length === 0 ? entry : places.map(entryFor);
  });
  return { ...baseline, accepted };
}

/** ISO dates can be compared as text. */
export function isExpired({ expires }: BaselineEntry, today: string): boolean {
  return expires < today;
}

/**
 * Implements `--update-baseline`: drops the entries whose check ran and did not fail, and adds one with `words` for each new violation.
 * Existing entries keep their text.
 */
export function updatedBaseline(
  { accepted }: Baseline,
  checks: readonly PlacedCheck[],
  words: Pick<BaselineEntry, 'reason' | 'owner' | 'expires'>,
): Baseline {
  const failing = checks.filter(isFailing);
  const kept = accepted.filter(
    (each) => !checks.some((check) => isEntryOf(each, check)) || failing.some((check) => isEntryOf(each, check)),
  );
  /** Two runs in one place may have the same check, and one entry accepts both. */
  const entries = [...kept];
  for (const check of failing) {
    const { suite, subject, name, placeInEntry } = check;
    if (!entries.some((each) => isEntryOf(each, check)))
      entries.push({ suite, subject, check: name, ...placeInEntry, ...words });
  }
  return { ...EMPTY_BASELINE, accepted: entries };
}
