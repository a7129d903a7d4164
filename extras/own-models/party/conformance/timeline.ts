/** Converts the compared steps of a failed test into the schedule and the timeline that reports draw. The program has failed at the last step. */

import { excerpt } from '../../../../model/excerpt.ts';
import type { ScheduleStep } from '../../../../properties/results/result.ts';
import type { Timeline, TimelineEvent } from '../../../../properties/results/timeline.ts';
import type { ComparedStep } from '../comparison.ts';

const KINDS: Readonly<Record<ComparedStep['kind'], TimelineEvent['kind']>> = {
  start: 'other',
  restart: 'crash',
  message: 'message',
  event: 'other',
  timer: 'timer',
  promise: 'other',
};

function outcomeOf({ reaction, differences }: ComparedStep): string {
  if (differences.length > 0) return 'the reaction DIFFERS';
  return reaction === '' ? 'there is NO RESPONSE' : excerpt(reaction);
}

export const scheduleOf = (party: string, steps: readonly ComparedStep[]): readonly ScheduleStep[] =>
  steps.map((step, index) => ({
    text: `${step.subject} ${excerpt(step.happened)}: ${outcomeOf(step)}`,
    from: step.subject,
    to: step.subject === party ? null : party,
    ...(index === steps.length - 1 && { isWrong: true as const }),
  }));

/** Each step is two events: what has happened, and as its result what the party has done. */
export function timelineOf(party: string, steps: readonly ComparedStep[]): Timeline {
  const names = [...new Set([party, ...steps.map(({ subject }) => subject)])];
  const events = steps.flatMap((step, at): readonly TimelineEvent[] => {
    const [seq, kind] = [2 * at, KINDS[step.kind]];
    const resultKind = step.kind === 'restart' ? 'restart' : 'other';
    return [
      { seq, at, party: names.indexOf(step.subject), kind, text: excerpt(step.happened) },
      { seq: seq + 1, at, party: 0, kind: resultKind, text: outcomeOf(step), cause: seq, isResult: true },
    ];
  });
  return {
    clock: 'steps',
    parties: names.map((name) => ({ name, role: name.replace(/ \d+$/, '') })),
    properties: [],
    events,
    omitted: 0,
    witnesses: events.length === 0 ? [] : [events.length - 1],
    charts: [],
  };
}
