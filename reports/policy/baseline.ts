/**
 * A baseline: checks that are known to fail, each with a reason, a responsible person and an expiry date. It excuses
 * violations only; a check that could not be judged is not a known failure.
 */
import * as z from 'zod';
import type { Check } from '../check.ts';
import { checksOfRun, type RunRecord } from '../run/index.ts';
import { noneTwice } from './none-twice.ts';
import { folderOf } from './policy.ts';

const text = z.string().min(1).max(4_096);

export const BASELINE_FORMAT = 'composite-finality/baseline';

const acceptedSchema = z.strictObject({
  suite: text.describe('The group of checks, such as `cases`.'),
  subject: text.describe('The draft, document or target, as the check names it.'),
  check: text.describe('The name of the failed check.'),
  folder: text
    .optional()
    .describe('The folder of the run, from the root of the repository. Without it, the entry excuses every folder.'),
  bugs: z
    .record(text, z.array(text).max(1_000))
    .optional()
    .describe('Only for hooks: the accepted bugs of each target. A bug is a hook with its reason code.'),
  reason: text.describe('Why the failure is accepted.'),
  owner: text.describe('Who is responsible for the repair.'),
  expires: z.iso.date().describe('The last day on which the entry counts, as in `2027-01-31`.'),
});
export type Accepted = z.infer<typeof acceptedSchema>;

export const baselineSchema = z.strictObject({
  format: z.literal(BASELINE_FORMAT),
  version: z.literal(1),
  accepted: z
    .array(acceptedSchema)
    .max(10_000)
    .superRefine(
      noneTwice(
        ({ suite, subject, check, folder = '' }) => [suite, subject, check, folder],
        'Keep one of them: a check has one excuse.',
      ),
    ),
});
export type Baseline = z.infer<typeof baselineSchema>;

export const EMPTY_BASELINE: Baseline = { format: BASELINE_FORMAT, version: 1, accepted: [] };

export function isOf(accepted: Accepted, { suite, subject, name }: Pick<Check, 'suite' | 'subject' | 'name'>): boolean {
  return accepted.suite === suite && accepted.subject === subject && accepted.check === name;
}

/** An entry of an earlier release names no folder, and excuses its check in all of them. */
export const isForFolder = (accepted: Accepted, folder: string): boolean => (accepted.folder ?? folder) === folder;

/** The entries that may excuse a run in this folder. Those that name the folder come first. */
export function baselineIn(folder: string, baseline: Baseline): Baseline {
  const entriesOf = (named: string | undefined) => baseline.accepted.filter((entry) => entry.folder === named);
  return { ...baseline, accepted: [...entriesOf(folder), ...entriesOf(undefined)] };
}

/** A check with the folder of its run. */
export type PlacedCheck = Check & { readonly folder: string };

export const placedChecksOf = (records: readonly RunRecord[]): readonly PlacedCheck[] =>
  records.flatMap((record) => checksOfRun(record).map((check) => ({ ...check, folder: folderOf(record.header) })));

const isEntryOf = (accepted: Accepted, check: PlacedCheck): boolean =>
  isOf(accepted, check) && isForFolder(accepted, check.folder);

const isFailing = ({ required, verdict }: Check): boolean => required && verdict === 'violated';

/** The folders in which only this entry excuses a failure. */
export function foldersExcusedBy(
  entry: Accepted,
  { accepted }: Baseline,
  checks: readonly PlacedCheck[],
): readonly string[] {
  const hasOwnEntry = (check: PlacedCheck) =>
    accepted.some((each) => each !== entry && each.folder === check.folder && isOf(each, check));
  const excused = checks.filter((check) => isEntryOf(entry, check) && isFailing(check) && !hasOwnEntry(check));
  return [...new Set(excused.map(({ folder }) => folder))].sort();
}

/** Replaces each entry without a folder by one for each folder in which it excuses a failure. */
export function splitByFolder(baseline: Baseline, checks: readonly PlacedCheck[]): Baseline {
  const accepted = baseline.accepted.flatMap((entry) => {
    const folders = entry.folder === undefined ? foldersExcusedBy(entry, baseline, checks) : [];
    const { suite, subject, check, ...terms } = entry;
    return folders.length === 0 ? entry : folders.map((folder) => ({ suite, subject, check, folder, ...terms }));
  });
  return { ...baseline, accepted };
}

/** ISO dates can be compared as text. */
export function isExpired({ expires }: Accepted, today: string): boolean {
  return expires < today;
}

/** The baseline without stale entries and with all current violations. Existing entries keep their text. */
export function updated(
  { accepted }: Baseline,
  checks: readonly PlacedCheck[],
  words: Pick<Accepted, 'reason' | 'owner' | 'expires'>,
): Baseline {
  const failing = checks.filter(isFailing);
  const kept = accepted.filter(
    (each) => !checks.some((check) => isEntryOf(each, check)) || failing.some((check) => isEntryOf(each, check)),
  );
  /** Two runs in one folder may have the same check, and one entry accepts both. */
  const entries = [...kept];
  for (const check of failing) {
    const { suite, subject, name, folder } = check;
    if (!entries.some((each) => isEntryOf(each, check)))
      entries.push({ suite, subject, check: name, folder, ...words });
  }
  return { ...EMPTY_BASELINE, accepted: entries };
}
