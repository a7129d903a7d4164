/**
 * Zones for the timed search in `clocks.ts`. A zone is a set of clock values, kept as a difference-bound matrix in canonical form. With `size` rows,
 * `zone[i * size + j]` is the most by which clock i can exceed clock j, and clock 0 is always 0. All bounds are inclusive integers.
 */
export type Zone = readonly number[];

const sizeOf = (zone: Zone): number => Math.sqrt(zone.length);

export const upperBoundOf = (zone: Zone, clock: number): number => zone[clock * sizeOf(zone)] as number;

/** Returns the part of the zone in which clock i exceeds clock j by at most `bound`, or undefined if that part is empty. */
export function constrained(zone: Zone, i: number, j: number, bound: number): Zone | undefined {
  const size = sizeOf(zone);
  const at = (a: number, b: number): number => zone[a * size + b] as number;
  if (at(j, i) + bound < 0) return undefined;
  if (at(i, j) <= bound) return zone;
  return zone.map((most, place) => Math.min(most, at(Math.floor(place / size), i) + bound + at(j, place % size)));
}

/** A clock of the next zone. */
export interface Carried {
  /** The clock's index in the old zone, or 0 if it starts now. */
  readonly was: number;
  /** Time cannot pass beyond this value of the clock. */
  readonly limit: number;
  /** True if nothing waits for the clock to reach a value, so that a lower value allows all that a higher one does. */
  readonly hasNoLeast: boolean;
}

/** Returns the zone of these clocks after any delay that their limits allow. */
export function delayed(zone: Zone, clocks: readonly Carried[]): Zone {
  const size = sizeOf(zone);
  const at = (a: number, b: number): number => zone[a * size + b] as number;
  const next = [0];
  for (const { was } of clocks) next.push(at(0, was));
  for (const clock of clocks) {
    const { was, limit, hasNoLeast } = clock;
    next.push(
      hasNoLeast ? limit : clocks.reduce((most, other) => Math.min(most, at(was, other.was) + other.limit), limit),
    );
    for (const other of clocks)
      next.push(hasNoLeast && other !== clock ? limit + at(0, other.was) : at(was, other.was));
  }
  return next;
}

export function includes(outer: Zone, inner: Zone): boolean {
  for (let place = 1; place < outer.length; place++)
    if ((inner[place] as number) > (outer[place] as number)) return false;
  return true;
}
