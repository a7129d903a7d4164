/** Every excuse of the baseline must still be needed. Otherwise it would hide the return of a repaired failure. */

import { nearestText } from '../../properties/results/unknown-name.ts';
import type { Check } from '../check.ts';
import { type Accepted, foldersExcusedBy, isExpired, isForFolder, isOf, placedChecksOf } from './baseline.ts';
import { type Gate, isShard } from './gate.ts';
import { folderOf } from './policy.ts';
import type { Reason } from './reason.ts';

/** A check, with the path of its record and the folder in which it ran. */
interface CheckOfRun {
  readonly check: Check;
  readonly path: string;
  readonly folder: string;
}

const staleExcuse = (run: string | null, why: string): Reason => ({ about: 'baseline', run, answer: 'no', why });
/** A warning is a yes, so that it is shown and does not fail the gate. */
const baselineWarning = (why: string): Reason => ({ about: 'baseline', run: null, answer: 'yes', why });

export function reasonsForStaleExcuses({ counting, baseline, today }: Gate): readonly Reason[] {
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
export function warningsOfExcusesWithoutFolder({ baseline, counting }: Gate): readonly Reason[] {
  const withoutFolder = baseline.accepted.filter(({ folder }) => folder === undefined);
  if (withoutFolder.length === 0) return [];
  const checks = placedChecksOf(counting.map(({ record }) => record));
  return withoutFolder.flatMap((excuse): readonly Reason[] => {
    const folders = foldersExcusedBy(excuse, baseline, checks);
    const why = `warning: the entry for ${excuse.check} names no folder, and excuses it in ${folders.join(', ')}. --update-baseline splits the entry by folder; then remove each part that you do not accept`;
    return folders.length > 1 ? [baselineWarning(why)] : [];
  });
}
