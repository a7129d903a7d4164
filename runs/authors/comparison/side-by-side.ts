/**
 * Builds the printed counterexample of a comparison, for any engine. It shows the steps that both drafts share, the steps of the violating draft after they
 * diverge, and what the other draft does instead. `seq` is an observation's index in its trace.
 */

import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import type { Observation } from '../../../model/observation.ts';
import { monitorSettingsFor } from '../../../properties/property.ts';
import type { SeparatingSchedule } from '../../../properties/results/result.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { type PrintedStep, timelineSteps } from '../../../properties/results/timeline-steps.ts';
import { COMPOSITE_THEOREMS } from '../../../properties/theorems.ts';
import { violationTimeline } from '../../../properties/timeline.ts';
import { clientTrafficIn, withClientTrafficCollapsed } from './client-traffic.ts';
import { withRepeatedStepsCollapsed } from './folded-repeats.ts';
import { endOfRun, type RunEnd, stuckChildrenText } from './stuck-children.ts';
import { eventNamesAndCodesIn } from './touched-events.ts';

interface Violating {
  readonly timeline: Timeline;
  /** Up to the violation, of all composites. */
  readonly trace: readonly Observation[];
  /** What follows the last event, if the violation is that something never happens. */
  readonly endless?: readonly string[];
  /** The id of the violated property. */
  readonly property: string;
  /** By default, this is read from the timeline. */
  readonly end?: RunEnd | undefined;
}

/** The same schedule under the other draft. */
export interface RunInOtherDraft {
  readonly trace: readonly Observation[];
  /** What the engine can say of how that draft goes on. */
  readonly ending?: string;
}

/**
 * Returns a text that is equal for observations with the same content, wherever they are in a trace. A step of the generic engine (`stepped`) is compared by
 * its text, since its other fields may differ where both drafts do the same.
 */
function contentOf(observation: Observation | undefined): string {
  if (observation?.type === 'stepped') return JSON.stringify([observation.party, observation.text]);
  return JSON.stringify({ ...observation, seq: undefined, at: undefined, cause: undefined });
}

const WITHOUT_VERDICTS = {
  property: undefined,
  properties: [],
  judgement: monitorSettingsFor(REFERENCE_SWITCHES),
  clock: 'steps',
} as const;

/** Returns the printed steps of a trace, from the observation with the index `first` on. */
function stepsFrom(first: number, trace: readonly Observation[]): readonly string[] {
  const renumbered = trace.map(({ cause, ...observation }, seq) => {
    const causeAt = trace.findIndex((each) => each.seq === cause);
    return { ...observation, seq, ...(causeAt >= 0 && { cause: causeAt }) } as Observation;
  });
  const steps = timelineSteps(violationTimeline(renumbered, WITHOUT_VERDICTS));
  return folded(steps.filter(({ events }) => events.some((seq) => seq >= first))).map(({ text }) => text);
}

const CLOSURE = COMPOSITE_THEOREMS.closure.property;

/**
 * Returns the registry events and error codes that occur once the drafts diverge. The last shared event counts too. If the drafts never diverge, the whole run
 * counts.
 */
function touchedAfter(
  sharedEvents: number,
  violatingTrace: readonly Observation[],
  otherTrace: readonly Observation[],
): readonly string[] {
  const from =
    sharedEvents === violatingTrace.length && sharedEvents >= otherTrace.length ? 0 : Math.max(0, sharedEvents - 1);
  return eventNamesAndCodesIn([...violatingTrace.slice(from), ...otherTrace.slice(from)]);
}

type Line = Pick<PrintedStep, 'text' | 'from' | 'to' | 'isMarked'> & Partial<Pick<PrintedStep, 'number'>>;

const noteLine = (text: string): Line => ({ text, from: 'engine', to: null, isMarked: false });
const folded = (lines: readonly Line[]): readonly Line[] => withRepeatedStepsCollapsed(lines, noteLine);

/** Makes the event with this index appear as a step, even one that a schedule usually leaves out, such as an alert. */
function withEventShown(seq: number, timeline: Timeline): Timeline {
  const events = timeline.events.map((event) => {
    // A schedule leaves out the events that have the flag `isDetail`.
    const { isDetail: _, ...step } = event;
    return event.seq === seq ? step : event;
  });
  return { ...timeline, events };
}

function comparable(trace: readonly Observation[], composite: string): readonly Observation[] {
  const traffic = clientTrafficIn(trace);
  return trace.filter((each) => each.composite === composite && !traffic.has(each.seq));
}

/**
 * `marked` has the indexes of the steps that show the violation. `parting` says how many steps are `common` to both
 * drafts, and what the other draft does `instead`. A timeline `goesOn` if the violation lies after its last event.
 */
export function counterexampleBesideOtherDraft(
  { timeline, trace, endless = [], property, end }: Violating,
  other: RunInOtherDraft,
): Pick<SeparatingSchedule, 'schedule' | 'marked' | 'parting' | 'timeline' | 'composite' | 'touched'> {
  const composite = trace.at(-1)?.composite ?? '';
  const [violatingTrace, otherTrace] = [comparable(trace, composite), comparable(other.trace, composite)];
  const firstDifference = violatingTrace.findIndex((each, index) => contentOf(each) !== contentOf(otherTrace[index]));
  const sharedEvents = firstDifference < 0 ? violatingTrace.length : firstDifference;
  const firstOwnSeq = violatingTrace[sharedEvents]?.seq ?? Number.POSITIVE_INFINITY;
  const shown = withEventShown(firstOwnSeq, withClientTrafficCollapsed(timeline, trace));
  const steps = timelineSteps(shown);
  const sharedSteps = steps.filter(({ events }) => events.every((seq) => seq < firstOwnSeq)).length;
  const leading = [...steps, ...endless.map(noteLine)];
  const stuck = property === CLOSURE ? stuckChildrenText(violatingTrace, end ?? endOfRun(timeline, trace)) : undefined;
  const violation = leading
    .splice(-1)
    .map((line) => (stuck === undefined ? line : { ...line, text: `${line.text}. In the end, ${stuck}` }));
  const shared = folded(leading.slice(0, sharedSteps));
  const lines = [...shared, ...folded(leading.slice(sharedSteps)), ...violation];
  /** Neither the note on folded repeats nor that on an endless loop is a step, so neither may get a number by its place. */
  const hasNotes = lines.length <= leading.length || endless.length > 0;
  const showsViolation = (line: Line): boolean => violation.includes(line) || (line.isMarked && endless.length === 0);
  const instead = [...stepsFrom(sharedEvents, otherTrace), ...(other.ending === undefined ? [] : [other.ending])];
  return {
    schedule: lines.map(({ text, from, to, number }) => ({
      text,
      from,
      to,
      ...(hasNotes && number !== undefined && { number }),
    })),
    marked: lines.flatMap((line, index) => (showsViolation(line) ? [index] : [])),
    touched: touchedAfter(sharedEvents, violatingTrace, otherTrace),
    parting: sharedSteps > leading.length ? null : { common: shared.length, instead },
    timeline: endless.length === 0 ? shown : { ...shown, goesOn: true },
    ...(trace.some((each) => each.composite !== composite) && { composite }),
  };
}
