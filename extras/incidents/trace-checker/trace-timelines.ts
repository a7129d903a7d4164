/**
 * `TraceTimelines` makes the timeline that a report draws for each violation in a recorded trace, from the latest lines of the violating
 * composite. The timelines' total length is limited, because a trace may have any number of violations. Once that limit is reached, a
 * violation gets no timeline.
 *
 * A timeline's `witnesses` are the indexes of the events that it marks. `withCauses` adds to each line the earlier line that has caused it,
 * unless the trace states one.
 */
import type { Observation } from '../../../model/observation.ts';
import { withCauses } from '../../../properties/derived-causes.ts';
import { lastEvents } from '../../../properties/last-events.ts';
import type { MonitorSettings, Property } from '../../../properties/property.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { timelineOf } from '../../../properties/timeline.ts';
import { LatestLines, LINES_PER_GENERATION } from './latest-lines.ts';

/** All timelines of a trace together have at most so many events. */
const MOST_EVENTS = 3 * LINES_PER_GENERATION;
/** A further violation in the same composite gets only so many events, since the first one's timeline shows the beginning. */
const EVENTS_OF_FURTHER_VIOLATION = 1_000;

export interface Recorded {
  readonly composite: string;
  /** The composite has had so many lines so far. */
  readonly lines: number;
  readonly properties: readonly Property[];
  readonly judgement: MonitorSettings;
}

export class TraceTimelines {
  private readonly latest = new LatestLines();
  private eventsLeft = MOST_EVENTS;

  add(observation: Observation): void {
    this.latest.add(observation);
  }

  /**
   * Returns one timeline for each violation that the latest line completes, or undefined if no room is left. Each item of `violations` has
   * the observations that the timeline marks. `isFirst` says that the composite has had no violation before.
   */
  of(
    recorded: Recorded,
    violations: readonly (readonly Observation[])[],
    isFirst: boolean,
  ): readonly (Timeline | undefined)[] {
    if (this.eventsLeft === 0) return [];
    const complete = this.soFar(recorded);
    const further = lastEvents(complete, EVENTS_OF_FURTHER_VIOLATION);
    return violations.map((witnesses, index) => {
      const timeline = isFirst && index === 0 ? complete : further;
      this.eventsLeft = Math.max(0, this.eventsLeft - timeline.events.length);
      if (this.eventsLeft === 0) return undefined;
      const seqs = witnesses.map(({ seq }) => seq);
      const places = timeline.events.flatMap(({ seq }, place) => (seqs.includes(seq) ? [place] : []));
      return { ...timeline, witnesses: places };
    });
  }

  /** Returns the timeline of all lines of the composite up to now, or of the latest ones if they are too many. */
  private soFar({ composite, lines, properties, judgement }: Recorded): Timeline {
    const trace = this.latest.of(composite);
    /** The timeline shows verdicts only if no line is missing, since a monitor needs the entire history. */
    const judged = trace.length === lines ? properties : [];
    const timeline = timelineOf(withCauses(trace), { properties: judged, judgement, clock: 'ms', witnesses: [] });
    return lastEvents({ ...timeline, omitted: lines - trace.length }, LINES_PER_GENERATION);
  }
}
