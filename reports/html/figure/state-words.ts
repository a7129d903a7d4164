/**
 * Rewrites the names of states and events in the built-in state machines as plain words, for example `READ.unknown` as
 * `no answer from the log`. A user's protocol keeps the names that the user has chosen.
 */
import type { Timeline } from '../../../properties/results/timeline.ts';

/** The words for nested states. An empty string means that the name of the outer state says enough. `casing` is a compare-and-swap (CAS) under way. */
const INNER = new Map([
  ['waiting', ''],
  ['settled', ''],
  ['reading', 'reading the log'],
  ['casing', 'writing to the log'],
]);

/** The first pattern that matches the name of an event is replaced by its words. */
const EVENTS: readonly (readonly [RegExp, string])[] = [
  [/^READ\.unknown$/, 'no answer from the log'],
  [/^READ\./, 'reads '],
  [/^CAS\.won$/, 'its write wins'],
  [/^CAS\.unknown$/, 'no answer to its write'],
  [/^CAS\.refused/, 'its write is refused:'],
  [/^(?:CAS|WRITE)\./, 'a write of '],
  [/^TIMER\./, 'timer '],
  /** A fold is a condition on all participants, such as that all have voted yes. Its name needs no prefix. */
  [/^FOLD\./, ''],
];

/** No built-in chart has these roles: the built-in coordinator consists of `head` and `leg`, and talks to a `child`. */
const ROLES_OF_USER_PROTOCOLS = ['coordinator', 'participant'];

const spaced = (text: string): string => text.replaceAll(/[._]/g, ' ');

/** `PREPARED.casing` as `PREPARED, writing to the log`. */
const stateWords = (state: string): string =>
  state
    .split('.')
    .map((part, depth) => (depth === 0 ? undefined : INNER.get(part)) ?? spaced(part))
    .filter((part) => part !== '')
    .join(', ');

function eventWords(label: string): string {
  const [event = ''] = label.split(' / ', 1);
  const [pattern, words] = EVENTS.find(([each]) => each.test(event)) ?? [/^/, ''];
  return spaced(event.replace(pattern, words)).replace(/:$/, '');
}

/** A child's state that was derived from observations is DROPPED, where the steps and the machines say RELEASED. */
function withReleasedChildren(timeline: Timeline): Timeline {
  const wordFor = (party: number, state: string): string =>
    state === 'DROPPED' && timeline.parties[party]?.role === 'child' ? 'RELEASED' : state;
  const events = timeline.events.map((event) =>
    event.states === undefined
      ? event
      : { ...event, states: event.states.map(([party, state]) => [party, wordFor(party, state)] as const) },
  );
  return { ...timeline, events };
}

/** A timeline without charts comes from a trace, a comparison or a real program, whose other names for states are kept. */
export function withReadableStateNames(timeline: Timeline): Timeline {
  const { events, charts, parting } = timeline;
  if (charts.length === 0) return withReleasedChildren(timeline);
  if (charts.some(({ role }) => ROLES_OF_USER_PROTOCOLS.includes(role))) return timeline;
  /** `parting.instead` is what a correct draft does at the event where this draft goes wrong. It names a state too. */
  const correctStep = parting?.instead;
  return {
    ...timeline,
    events: events.map((event) =>
      event.states === undefined
        ? event
        : { ...event, states: event.states.map(([party, state]) => [party, stateWords(state)] as const) },
    ),
    charts: charts.map(({ role, states, arrows }) => ({
      role,
      states: states.map(stateWords),
      arrows: arrows.map((arrow) => ({ ...arrow, labels: arrow.labels.map(eventWords) })),
    })),
    ...(parting !== undefined && correctStep?.state !== undefined
      ? { parting: { ...parting, instead: { ...correctStep, state: stateWords(correctStep.state) } } }
      : {}),
  };
}
