/**
 * Checks that every excuse of the baseline is still needed, since a stale one would hide the return of a repaired failure. The gate says no if
 * the excused check passes or is gone. It only warns if the check may belong to another job. The *place* of a run is its folder and its suite.
 */

import { nearestNameAdvice } from '../../properties/results/unknown-name.ts';
import type { Check } from '../check.ts';
import {
  type BaselineEntry,
  isEntryForCheck,
  isExpired,
  placedChecksOf,
  placesExcusedBy,
  showsWhatHolds,
} from './baseline.ts';
import type { GateInput } from './gate.ts';
import { isForPlace, placeOf, placeText, type RunLocation } from './place.ts';
import type { GateReason } from './reason.ts';

/** A check, with the path of its record and the place of its run. */
interface CheckOfRun {
  readonly check: Check;
  readonly path: string;
  readonly place: RunLocation;
}

const staleExcuse = (run: string | null, why: string): GateReason => ({ about: 'baseline', run, answer: 'no', why });
/** A warning is a yes, so that it is shown and does not fail the gate. */
const baselineWarning = (why: string): GateReason => ({ about: 'baseline', run: null, answer: 'yes', why });

export function reasonsForStaleExcuses({ validRuns: counting, baseline, today }: GateInput): readonly GateReason[] {
  const wholeRuns = counting.filter(({ record }) => showsWhatHolds(record));
  const allChecks = wholeRuns.flatMap(({ path, record }) =>
    record.checks.map((check): CheckOfRun => ({ check, path, place: placeOf(record.header) })),
  );
  return baseline.accepted.flatMap((excuse): readonly GateReason[] => {
    const excused = allChecks.filter(({ check, place }) => isForPlace(excuse, place) && isEntryForCheck(excuse, check));
    const [first] = excused;
    if (first === undefined) return reasonsForUnusedExcuse(excuse, allChecks, today);
    if (excused.some(({ check }) => check.verdict !== 'held')) return [];
    const inFolder = (excuse.folder ?? '.') === '.' ? '' : ` in ${excuse.folder}`;
    const place = excuse.testSuite === undefined ? inFolder : ` in ${placeText(excuse)}`;
    const why = `${excuse.check} holds again${place}: take it out of the baseline (${excuse.owner})`;
    return [staleExcuse(first.path, why)];
  });
}

/**
 * No run has the check of this excuse. If the same suite of the same subject has run, the check is gone or misspelt.
 * Otherwise another job may run the check, so the gate only warns until the excuse expires.
 */
function reasonsForUnusedExcuse(
  excuse: BaselineEntry,
  allChecks: readonly CheckOfRun[],
  today: string,
): readonly GateReason[] {
  const { check: name, suite, subject, expires, owner } = excuse;
  const inFolder = allChecks.filter(({ place }) => isForPlace({ folder: excuse.folder }, place));
  const inPlace = inFolder.filter(({ place }) => isForPlace(excuse, place));
  const siblings = inPlace.filter(({ check }) => check.suite === suite && check.subject === subject);
  const [sibling] = siblings;
  if (sibling !== undefined) {
    const names = siblings.map(({ check }) => check.name);
    return [
      staleExcuse(sibling.path, `${name} is accepted, and no such check is there (${nearestNameAdvice(name, names)})`),
    ];
  }
  if (isExpired(excuse, today))
    return [staleExcuse(null, `${name} of ${subject} was accepted only until ${expires} (${owner})`)];
  if (allChecks.length === 0) return [];
  if (inFolder.length === 0) {
    const nearest = nearestNameAdvice(excuse.folder ?? '', new Set(allChecks.map(({ place }) => place.folder)));
    return [baselineWarning(`${name} excuses nothing: no run is of the folder ${excuse.folder} (${nearest})`)];
  }
  if (inPlace.length === 0) {
    const nearest = nearestNameAdvice(
      excuse.testSuite ?? '',
      new Set(inFolder.flatMap(({ place }) => place.testSuite ?? [])),
    );
    return [baselineWarning(`${name} excuses nothing: no run is of ${placeText(excuse)} (${nearest})`)];
  }
  const place = `${suite} of ${subject}`;
  const places = new Set(inPlace.map(({ check }) => `${check.suite} of ${check.subject}`));
  return [baselineWarning(`${name} excuses nothing: no run has ${place} (${nearestNameAdvice(place, places)})`)];
}

/** An excuse that names no folder or no suite may have been written for one service, and hide the same new failure of another. */
export function warningsOfSharedExcuses({ baseline, validRuns: counting }: GateInput): readonly GateReason[] {
  if (baseline.accepted.length === 0) return [];
  const checks = placedChecksOf(counting.map(({ record }) => record));
  return baseline.accepted.flatMap((excuse): readonly GateReason[] => {
    const places = placesExcusedBy(excuse, baseline, checks);
    if (places.length < 2) return [];
    const folders = new Set(places.map(({ folder }) => folder));
    const [lacking, names] =
      folders.size === places.length ? ['folder', [...folders]] : ['suite', places.map(placeText)];
    const why = `warning: the entry for ${excuse.check} names no ${lacking}, and excuses it in ${names.join(', ')}. --update-baseline splits the entry by ${lacking}; then remove each part that you do not accept`;
    return [baselineWarning(why)];
  });
}
