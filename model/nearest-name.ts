/**
 * Finds the known name that an unknown one was probably meant to be, so that an error about `retyr` can suggest
 * `retry`.
 */
import damerauLevenshtein from 'talisman/metrics/damerau-levenshtein.js';

/** Ignores case, and cuts a text at 128 characters, since the distance takes quadratic time. */
const normalized = (name: string): string => name.toLowerCase().slice(0, 128);

/** The number of letters that must be added, removed, replaced or swapped with their neighbour. Case does not count. */
const distance = (one: string, other: string): number => damerauLevenshtein(normalized(one), normalized(other));

/** Returns the first known name with the smallest share of differing letters, or undefined if `known` is empty. */
export function nearestName(name: string, known: Iterable<string>): string | undefined {
  let [nearest, least]: [string | undefined, number] = [undefined, Number.POSITIVE_INFINITY];
  for (const each of known) {
    const difference = distance(name, each) / Math.max(1, name.length, each.length);
    if (difference < least) [nearest, least] = [each, difference];
  }
  return nearest;
}

/**
 * Returns the known name of which this one is a typo, if any: one edit away, or two for a name of 8 letters or more.
 */
export function intendedNameIfTypo(name: string, known: Iterable<string>): string | undefined {
  const nearest = nearestName(name, known);
  if (nearest === undefined || nearest === name) return undefined;
  return distance(name, nearest) <= (name.length < 8 ? 1 : 2) ? nearest : undefined;
}

/** Returns the advice for the end of a message, such as `the nearest known name is "retry"`. */
export function nearestNameAdvice(name: string, known: Iterable<string>): string {
  const nearest = nearestName(name, known);
  return nearest === undefined ? 'no name is known here' : `the nearest known name is "${nearest}"`;
}
