/**
 * Turns a timeline into the numbered steps that a report prints. A timeline has every event of a run. A printed run
 * has only the main events, and joins a call and its result into one step. Every output format takes its steps from
 * here.
 */
import { stepText } from './step-grammar.ts';
import type { SourceLine, Timeline, TimelineEvent } from './timeline.ts';

/** Faults and real effects are printed even if the timeline marks them as details. */
const ALWAYS_MAIN: readonly TimelineEvent['kind'][] = ['crash', 'restart', 'outage', 'fault', 'effect'];

/**
 * Returns `cause` only if it is earlier than `event`. A damaged file could otherwise send a reader of causes in
 * circles.
 */
export const causeIfEarlier = (event: number, cause: number | undefined): number | undefined =>
  cause !== undefined && cause < event ? cause : undefined;

/** Returns the indexes of the events that are printed, in order. */
export function mainEvents({ parties, events, witnesses, noReturn }: Timeline): readonly number[] {
  /** The witnesses are the events that show the violation. */
  const shown = new Set(witnesses);
  /** The point of no return is the event after which the run could no longer end well. */
  if (noReturn !== undefined && 'event' in noReturn) shown.add(noReturn.event);
  for (const [index, { isDetail, isImplied, kind, party }] of events.entries()) {
    const isMain = isDetail !== true || ALWAYS_MAIN.includes(kind) || parties[party]?.role === 'log';
    const doesNextEventSayIt = isImplied === true;
    if (isMain && !doesNextEventSayIt) shown.add(index);
  }
  /** A timer is printed if it has led to a printed event. */
  for (const index of [...shown]) {
    let cause = events[index]?.cause;
    while (cause !== undefined && !shown.has(cause)) {
      if (events[cause]?.kind === 'timer') shown.add(cause);
      cause = causeIfEarlier(cause, events[cause]?.cause);
    }
  }
  return [...shown].sort((a, b) => a - b);
}

export interface PrintedStep {
  /** Steps are counted from 1 over the entire run, so a selection of steps has gaps. */
  readonly number: number;
  readonly text: string;
  readonly from: string;
  readonly to: string | null;
  readonly kind: TimelineEvent['kind'];
  /** The step shows the violation, alone or together with the other marked steps. */
  readonly isMarked: boolean;
  /** The step is a real effect or a crash. A report that shortens repeated steps never leaves such a step out. */
  readonly isReal: boolean;
  /** This has the `seq` of each of the step's events. */
  readonly events: readonly number[];
  /** These are the parts of `text` if the step is a statement to a database: who has sent it, from which line of code, and the statement. */
  readonly statement?: { readonly sender: string; readonly place: string; readonly text: string };
}

/** The text of a statement ends with this if its store has not responded. */
export const NO_RESPONSE_YET = 'no response yet';

/** The text of the event that ends an outage of the log. */
export const LOG_IS_BACK = 'can reach the log again';

export const placeOf = ({ file, line }: SourceLine): string => `${file}:${line}`;

/** Returns the words of a step, with the line of code that it comes from. */
function wordsOf(event: TimelineEvent, party: string): Pick<PrintedStep, 'text' | 'statement'> {
  const { text, sender, source } = event;
  const place = source === undefined ? '' : placeOf(source);
  if (sender !== undefined)
    return { text: [sender, place, text].filter(Boolean).join('  '), statement: { sender, place, text } };
  const isFullSentence = event.isOfAll === true || text.startsWith(`${party} `);
  return { text: `${isFullSentence ? text : stepText(party, text, event.form)}${place && ` (${place})`}` };
}

/** Maps the index of each main event to the number of its step. The result of a call shares the call's number. */
export function stepNumbers(timeline: Timeline): ReadonlyMap<number, number> {
  let number = 0;
  return new Map(
    mainEvents(timeline).flatMap((index) => {
      const event = timeline.events[index];
      if (event === undefined) return [];
      return [[index, event.isResult === true && number > 0 ? number : ++number]];
    }),
  );
}

export function timelineSteps(timeline: Timeline): readonly PrintedStep[] {
  const nameOf = (party: number | undefined): string | null => timeline.parties[party ?? -1]?.name ?? null;
  const steps: PrintedStep[] = [];
  for (const [index, number] of stepNumbers(timeline)) {
    const event = timeline.events[index] as TimelineEvent;
    const { seq, text, kind } = event;
    const party = nameOf(event.party) ?? '';
    const isMarked = timeline.witnesses.includes(index);
    const isOnlyReported = event.isClaim === true;
    const isReal = (kind === 'effect' && !isOnlyReported) || kind === 'crash';
    const call = steps[number - 1];
    if (call === undefined) {
      const to = nameOf(event.with);
      steps[number - 1] = { number, ...wordsOf(event, party), from: party, to, kind, isMarked, isReal, events: [seq] };
    } else {
      /** This event is the result of that call, and happens at the callee. */
      const sentence = text === '' ? call.text : `${call.text}: ${text}`;
      steps[number - 1] = { ...call, text: sentence, to: party, kind, isMarked, isReal, events: [...call.events, seq] };
    }
  }
  return steps;
}
