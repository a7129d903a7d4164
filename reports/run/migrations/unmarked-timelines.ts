/**
 * Migrates the timelines in records of the releases 0.1 and 0.2. Those say only in the text of an event whether it is a reply, a call to the
 * provider or an access to the log. This file derives the fields `reply`, `providerCall`, `wrote` and `read` from that text, since diagrams
 * are drawn from those fields.
 */
import type { TimelineEvent } from '../../../properties/results/timeline.ts';
import type { Check } from '../../check.ts';

const UNMARKED = /^0\.[12]\./;

/** These patterns match what those releases have written, so they must never follow a change of today's wording. */
const ANSWERS = /^(?:answers|accepts its inverse|refuses its inverse|has made a task)\b/;
const RESULT_ARRIVES = /(?:^|; )(?:answered |the reply was (?:\d|slow)|it was declined)/;
const RESULT_IS_LOST = /the reply was (?:lost|cut)|before the reply|waited for the reply|had hung up/;
const PROVIDER_CALLS = [
  ['reserve', /^reserves /],
  ['post', /^POSTS\b/],
  ['release', /^no longer has its reservation/],
] as const;

/** The check with the marks that a diagram is drawn from. */
export function withMarks(check: Check, release: string): Check {
  if (!UNMARKED.test(release)) return check;
  const shows = check.shows.map(({ timeline, ...evidence }) =>
    timeline === undefined ? evidence : { ...evidence, timeline: { ...timeline, events: timeline.events.map(marked) } },
  );
  return { ...check, shows };
}

function marked(event: TimelineEvent): TimelineEvent {
  const { text, isResult = false } = event;
  const isLost = isResult && RESULT_IS_LOST.test(text);
  const arrives = (isResult ? RESULT_ARRIVES : ANSWERS).test(text);
  const [providerCall] = PROVIDER_CALLS.find(([, words]) => words.test(text)) ?? [];
  const [wrote, read] = [/^has written (\S+)/.exec(text)?.[1], /^reads (\S+)/.exec(text)?.[1]];
  return {
    ...event,
    ...((isLost || arrives) && { reply: isLost ? 'lost' : 'arrives' }),
    ...(providerCall !== undefined && { providerCall }),
    ...(wrote !== undefined && { wrote }),
    ...(read !== undefined && { read }),
  };
}
