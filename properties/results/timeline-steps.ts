/** The numbered steps of a run. Every command and every format that prints a run takes them from here. */
import { stepText } from './step-grammar.ts';
import type { Timeline, TimelineEvent } from './timeline.ts';

/** What goes wrong or becomes real is shown also where it is no registry step. */
const ALWAYS: readonly TimelineEvent['kind'][] = ['crash', 'restart', 'outage', 'fault', 'effect'];

/** A cause is earlier than what it leads to. A file from elsewhere may say something else, and must not make this endless. */
export const earlier = (event: number, cause: number | undefined): number | undefined =>
  cause !== undefined && cause < event ? cause : undefined;

/**
 * The indexes of the registry steps, of what shows the violation, of what goes wrong, and of what the decision log does;
 * and of the timers that led to one of them.
 */
export function mainEvents({ parties, events, witnesses, noReturn }: Timeline): readonly number[] {
  const shown = new Set(witnesses);
  if (noReturn !== undefined && 'event' in noReturn) shown.add(noReturn.event);
  for (const [index, { isDetail, isImplied, kind, party }] of events.entries()) {
    const isMain = isDetail !== true || ALWAYS.includes(kind) || parties[party]?.role === 'log';
    if (isMain && isImplied !== true) shown.add(index);
  }
  for (const index of [...shown]) {
    let cause = events[index]?.cause;
    while (cause !== undefined && !shown.has(cause)) {
      if (events[cause]?.kind === 'timer') shown.add(cause);
      cause = earlier(cause, events[cause]?.cause);
    }
  }
  return [...shown].sort((a, b) => a - b);
}

export interface Step {
  /** Counted from 1 over all steps, so a selection has gaps. */
  readonly number: number;
  readonly text: string;
  readonly from: string;
  readonly to: string | null;
  readonly kind: TimelineEvent['kind'];
  /** It shows the violation, alone or together with the other marked steps. */
  readonly isMarked: boolean;
  /** It changes the world each time that it happens, so no repeat of it is left out. */
  readonly isReal: boolean;
  /** `seq` of its events. */
  readonly events: readonly number[];
}

/** The number of the step that each main event belongs to, by the index of the event. */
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

export function timelineSteps(timeline: Timeline): readonly Step[] {
  const nameOf = (party: number | undefined): string | null => timeline.parties[party ?? -1]?.name ?? null;
  const steps: Step[] = [];
  for (const [index, number] of stepNumbers(timeline)) {
    const { seq, party, text, form, kind, isOfAll, isClaim, with: other } = timeline.events[index] as TimelineEvent;
    const from = nameOf(party) ?? '';
    const isMarked = timeline.witnesses.includes(index);
    const isReal = (kind === 'effect' && isClaim !== true) || kind === 'crash';
    const call = steps[number - 1];
    const whole = isOfAll === true || text.startsWith(`${from} `) ? text : stepText(from, text, form);
    steps[number - 1] =
      call === undefined
        ? { number, text: whole, from, to: nameOf(other), kind, isMarked, isReal, events: [seq] }
        : {
            ...call,
            text: text === '' ? call.text : `${call.text}: ${text}`,
            to: from,
            kind,
            isMarked,
            isReal,
            events: [...call.events, seq],
          };
  }
  return steps;
}
