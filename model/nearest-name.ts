/** The known name that an unknown one was probably meant to be. */

/** The number of letters that must be added, removed, replaced or swapped with their neighbour. Case does not count. */
function distance(one: string, other: string): number {
  const [a, b] = [one.toLowerCase().slice(0, 128), other.toLowerCase().slice(0, 128)];
  let twoAbove: readonly number[] = [];
  let above: readonly number[] = Array.from({ length: b.length + 1 }, (_, column) => column);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const isSwapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      row[j] = Math.min(
        (above[j] as number) + 1,
        (row[j - 1] as number) + 1,
        (above[j - 1] as number) + Number(a[i - 1] !== b[j - 1]),
        isSwapped ? (twoAbove[j - 2] as number) + 1 : Number.POSITIVE_INFINITY,
      );
    }
    [twoAbove, above] = [above, row];
  }
  return above[b.length] as number;
}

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
