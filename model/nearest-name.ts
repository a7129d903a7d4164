/** The known name that an unknown one was probably meant to be. */
import damerauLevenshtein from 'talisman/metrics/damerau-levenshtein.js';

/** Longer texts are no names, and would take quadratic time. */
const compared = (name: string): string => name.toLowerCase().slice(0, 128);

/** The number of letters that must be added, removed, replaced or swapped with their neighbour. Case does not count. */
const distance = (one: string, other: string): number => damerauLevenshtein(compared(one), compared(other));

/** The first of the names with the smallest share of differing letters; undefined only if none is known. */
export function nearestName(name: string, known: Iterable<string>): string | undefined {
  let [nearest, least]: [string | undefined, number] = [undefined, Number.POSITIVE_INFINITY];
  for (const each of known) {
    const far = distance(name, each) / Math.max(1, name.length, each.length);
    if (far < least) [nearest, least] = [each, far];
  }
  return nearest;
}

/** The known name from which this one differs only by a slip of the pen, if there is one. */
export function misspeltName(name: string, known: Iterable<string>): string | undefined {
  const nearest = nearestName(name, known);
  if (nearest === undefined || nearest === name) return undefined;
  return distance(name, nearest) <= (name.length < 8 ? 1 : 2) ? nearest : undefined;
}

/** For the end of a message: `the nearest known name is "retry"`. */
export function nearestText(name: string, known: Iterable<string>): string {
  const nearest = nearestName(name, known);
  return nearest === undefined ? 'no name is known here' : `the nearest known name is "${nearest}"`;
}
