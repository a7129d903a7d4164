/**
 * `LatestLines` keeps the latest observations of a trace, since a report shows what led to a violation and a stream cannot be read again. It has two
 * generations. When the current one has `LINES_PER_GENERATION` lines of all composites together, it replaces the previous one. So the last
 * `LINES_PER_GENERATION` lines are always there, and memory never holds more than twice as many.
 */
import type { Observation } from '../../../model/observation.ts';

export const LINES_PER_GENERATION = 20_000;

type ByComposite = ReadonlyMap<string, readonly Observation[]>;

export class LatestLines {
  private previous: ByComposite = new Map();
  private current = new Map<string, Observation[]>();
  private count = 0;

  add(observation: Observation): void {
    if (this.count === LINES_PER_GENERATION) {
      this.previous = this.current;
      this.current = new Map();
      this.count = 0;
    }
    this.count++;
    const known = this.current.get(observation.composite);
    if (known === undefined) this.current.set(observation.composite, [observation]);
    else known.push(observation);
  }

  of(composite: string): readonly Observation[] {
    return [...(this.previous.get(composite) ?? []), ...(this.current.get(composite) ?? [])];
  }
}
