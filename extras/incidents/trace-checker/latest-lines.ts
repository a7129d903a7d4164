/**
 * The latest observations of a trace, to show what led to a violation. A stream cannot be read again, so they are kept
 * while it is read: at least `LATEST` of all composites together and at most twice as many, however long the trace is.
 */
import type { Observation } from '../../../model/observation.ts';

export const LATEST = 20_000;

type ByComposite = ReadonlyMap<string, readonly Observation[]>;

export class LatestLines {
  private before: ByComposite = new Map();
  private now = new Map<string, Observation[]>();
  private count = 0;

  add(observation: Observation): void {
    if (this.count === LATEST) {
      this.before = this.now;
      this.now = new Map();
      this.count = 0;
    }
    this.count++;
    const known = this.now.get(observation.composite);
    if (known === undefined) this.now.set(observation.composite, [observation]);
    else known.push(observation);
  }

  of(composite: string): readonly Observation[] {
    return [...(this.before.get(composite) ?? []), ...(this.now.get(composite) ?? [])];
  }
}
