/**
 * What led to each violation in a recorded trace, as timelines. Their number and length are limited, because a trace may
 * have any number of violations.
 */
import type { Observation } from '../../../model/observation.ts';
import { withCauses } from '../../../properties/derived-causes.ts';
import { lastEvents } from '../../../properties/last-events.ts';
import type { Judgement, Property } from '../../../properties/property.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { timelineOf } from '../../../properties/timeline.ts';
import { LATEST, LatestLines } from './latest-lines.ts';

/** Of all timelines of a trace together. */
const MOST_EVENTS = 3 * LATEST;
/** Of a further violation in the same composite: its beginning is shown with the first one. */
const FURTHER = 1_000;

export interface Recorded {
  readonly composite: string;
  /** How many lines it has so far. */
  readonly lines: number;
  readonly properties: readonly Property[];
  readonly judgement: Judgement;
}

export class TraceTimelines {
  private readonly latest = new LatestLines();
  private left = MOST_EVENTS;

  add(observation: Observation): void {
    this.latest.add(observation);
  }

  /**
   * One for each violation that the latest line completes, given its witnesses; `isFirst` if the composite had none
   * before. Undefined if there is no room left.
   */
  of(
    recorded: Recorded,
    violations: readonly (readonly Observation[])[],
    isFirst: boolean,
  ): readonly (Timeline | undefined)[] {
    if (this.left === 0) return [];
    const whole = this.soFar(recorded);
    const further = lastEvents(whole, FURTHER);
    return violations.map((witnesses, index) => {
      const timeline = isFirst && index === 0 ? whole : further;
      this.left = Math.max(0, this.left - timeline.events.length);
      if (this.left === 0) return undefined;
      const seqs = witnesses.map(({ seq }) => seq);
      const places = timeline.events.flatMap(({ seq }, place) => (seqs.includes(seq) ? [place] : []));
      return { ...timeline, witnesses: places };
    });
  }

  /** All lines of the composite up to now, or the latest if they are too many. */
  private soFar({ composite, lines, properties, judgement }: Recorded): Timeline {
    const trace = this.latest.of(composite);
    /** A verdict needs the whole history. */
    const judged = trace.length === lines ? properties : [];
    const timeline = timelineOf(withCauses(trace), { properties: judged, judgement, clock: 'ms', witnesses: [] });
    return lastEvents({ ...timeline, omitted: lines - trace.length }, LATEST);
  }
}
