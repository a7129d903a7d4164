/**
 * Finds mistakes in the names of a user's protocol that XState would silently accept. Each event that is sent must have a handler, each handler must
 * have an event that triggers it, and each tag in a condition must be on some state. `closed-protocol.ts` refuses a definition with such a problem,
 * except that a merely dead handler is only reported.
 *
 * A *dead* handler is one that nothing can trigger. The author *marks* it as intended under `unreachable`, which `adviceToListAsUnreachable` advises. The actions `arm`
 * and `disarm` start and stop a timer. `nearestNameAdvice` suggests the known name that is nearest to a misspelt one.
 */

import type { InputProblem } from '../../../../model/input.ts';
import { listOf } from '../../../../model/machine/redraw.ts';
import {
  adviceToListAsUnreachable,
  isListedAsUnreachable,
  unknownNameInUnreachable,
} from '../../../../model/machine/unreachable.ts';
import { intendedNameIfTypo, nearestNameAdvice } from '../../../../model/nearest-name.ts';
import type { Chart, ChartState, ProtocolDefinition } from './definition.ts';
import { PARTS, type Part } from './parts.ts';

const statesOf = (state: ChartState): readonly ChartState[] => [
  state,
  ...Object.values(state.states ?? {}).flatMap(statesOf),
];

/** Returns every event that some state of a chart handles. */
export const eventsOf = (chart: Chart): ReadonlySet<string> =>
  new Set(statesOf(chart).flatMap(({ on = {} }) => Object.keys(on)));

/** Returns the names of the messages, orders or timers in a chart's actions of one type: `send`, `tell`, `arm` or `disarm`. */
function namesInActions(chart: Chart, type: string): readonly string[] {
  const actions = statesOf(chart).flatMap(({ entry, exit, on = {} }) => [
    ...listOf(entry),
    ...listOf(exit),
    ...Object.values(on).flatMap((branches) =>
      listOf(branches).flatMap((each) => (typeof each === 'string' ? [] : listOf(each.actions))),
    ),
  ]);
  return actions
    .filter((action) => action.type === type)
    .map(({ params }) => {
      const [named] = Object.values(params);
      return typeof named === 'string' ? named : (named as { readonly type: string }).type;
    });
}

export const tagsOf = (chart: Chart): readonly string[] => statesOf(chart).flatMap(({ tags }) => listOf(tags));

/** A condition on a tag that no state has never holds, so a property with it would hold whatever happens. */
function untaggedIn({ coordinator, memory, participant, ...rest }: ProtocolDefinition): InputProblem | undefined {
  const known = { coordinator: tagsOf(coordinator), participants: [...tagsOf(memory), ...tagsOf(participant)] };
  const conditions = [
    ...[...rest.events, ...(rest.faults ?? [])].flatMap(({ name, when }) =>
      listOf(when).map((each) => ({ by: name, when: each })),
    ),
    ...rest.properties.flatMap((each) =>
      ('never' in each ? each.never : each.finally).map((when) => ({ by: each.id, when })),
    ),
  ];
  for (const { by, when } of conditions) {
    if (when.of !== 'coordinator' && tagsOf(memory).includes(when.tag) && tagsOf(participant).includes(when.tag))
      return {
        pointer: '/memory',
        reason: `the tag "${when.tag}" is on states of a participant and of its memory, so ${by} cannot tell them apart`,
        remedy: 'give one of them another name',
      };
    const tags = known[when.of === 'coordinator' ? 'coordinator' : 'participants'];
    if (tags.includes(when.tag)) continue;
    const whose = when.of === 'coordinator' ? 'the coordinator' : 'a participant, or of what is remembered of one,';
    return {
      pointer: '',
      reason: `${by} looks for the tag "${when.tag}", which no state of ${whose} has`,
      remedy: `add it to a state's \`tags\`, or use one of ${[...new Set(tags)].join(', ')}`,
    };
  }
  return undefined;
}

/** Finds an event that is sent to a chart which never handles it, a timer that a memory starts, or a timer without a length. */
function unhandledEventIn(definition: ProtocolDefinition): InputProblem | undefined {
  const { coordinator, memory, participant, timers = {} } = definition;
  const handled = Object.fromEntries(PARTS.map((part) => [part, eventsOf(definition[part])])) as Record<
    Part,
    ReadonlySet<string>
  >;
  const words = incomingEventsIn(definition);
  const unhandled = words.find(([, word, to]) => !handled[to].has(word));
  if (unhandled !== undefined) {
    const [by, word, to] = unhandled;
    const known = [...handled[to]].join(', ');
    return {
      pointer: `/${to}`,
      reason: `"${word}" (${by}) is heard in no state`,
      remedy: `add it to a state's \`on\`, or use one of ${known}; ${nearestNameAdvice(word, handled[to])}`,
    };
  }
  if (namesInActions(memory, 'arm').length > 0)
    return {
      pointer: '/memory',
      reason: 'it starts a timer, and what is remembered of a participant has no clock',
      remedy:
        "let it happen by itself: { name: 'it asks again', to: 'memory', event: 'AGAIN', after: 500 } in `events`",
    };
  const timer = [coordinator, participant]
    .flatMap((chart) => namesInActions(chart, 'arm'))
    .find((name) => timers[name] === undefined);
  if (timer === undefined) return undefined;
  return { pointer: '/timers', reason: `the timer "${timer}" has no length`, remedy: `add ${timer}: 1000 (in ms)` };
}

/** Lists every event that can come to a chart: its source, its name, and the chart. */
function incomingEventsIn(definition: ProtocolDefinition): readonly (readonly [by: string, word: string, to: Part])[] {
  const { coordinator, memory, participant, events, faults = [] } = definition;
  return [
    ...namesInActions(coordinator, 'tell').map((word) => ['coordinator', word, 'memory'] as const),
    ...namesInActions(memory, 'send').map((word) => ['memory', word, 'participant'] as const),
    ...namesInActions(participant, 'send').map((word) => ['participant', word, 'memory'] as const),
    ...(['coordinator', 'participant'] as const).flatMap((part) =>
      namesInActions(definition[part], 'arm').map((timer) => [part, `TIMER.${timer}`, part] as const),
    ),
    ...[...events, ...faults].map(({ name, event, to }) => [name, event, to] as const),
  ];
}

/** A handler that nothing can trigger, and that the file does not mark as unreachable. */
export interface DeadHandler {
  readonly part: Part;
  readonly event: string;
  /** True if the event is a declared timer or comes to another chart, so that it is no misspelling. */
  readonly isKnown: boolean;
  readonly text: string;
}

export function deadHandlersIn(definition: ProtocolDefinition): readonly DeadHandler[] {
  const words = incomingEventsIn(definition);
  const known = [
    ...words.map(([, word]) => word),
    ...Object.keys(definition.timers ?? {}).map((name) => `TIMER.${name}`),
  ];
  return PARTS.flatMap((part) => {
    const coming = words.flatMap(([, word, to]) => (to === part ? [word] : []));
    return [...eventsOf(definition[part])]
      .filter((event) => !coming.includes(event) && !isListedAsUnreachable(definition.unreachable, part, event))
      .map((event) => ({
        part,
        event,
        isKnown: known.includes(event),
        text: `nothing can trigger the handler "${event}" of the ${part} (${nearestNameAdvice(event, coming)})`,
      }));
  });
}

/** Words what the author has probably forgotten for a dead handler. */
export function uncheckedText({ part, event }: DeadHandler): string {
  const timer = /^TIMER\.(.+)/.exec(event)?.[1];
  const remedy =
    timer === undefined ? 'list it in `events` or `faults`, let a chart send it' : `add startTimer('${timer}')`;
  return `the ${part} handles "${event}", which never comes to it: ${remedy}, ${adviceToListAsUnreachable(part, event)}`;
}

function unknownMarkIn(definition: ProtocolDefinition): InputProblem | undefined {
  const mark = unknownNameInUnreachable(
    definition.unreachable,
    new Map(PARTS.map((part) => [part, [...eventsOf(definition[part])]])),
  );
  return mark && { pointer: '/unreachable', reason: mark.reason, remedy: mark.remedy };
}

function misspeltIn(definition: ProtocolDefinition): InputProblem | undefined {
  const coming = (part: Part): readonly string[] =>
    incomingEventsIn(definition).flatMap(([, word, to]) => (to === part ? word : []));
  const dead = deadHandlersIn(definition).find(
    ({ part, event, isKnown }) => !isKnown && intendedNameIfTypo(event, coming(part)) !== undefined,
  );
  return dead && { pointer: `/${dead.part}`, reason: dead.text, remedy: 'correct its name, or leave it out' };
}

/** Finds an unknown field of a chart, which XState would ignore, and the stop of a timer that is not declared. */
function unknownIn(definition: ProtocolDefinition): InputProblem | undefined {
  const timers = Object.keys(definition.timers ?? {});
  for (const part of PARTS) {
    const timer = namesInActions(definition[part], 'disarm').find((name) => !timers.includes(name));
    if (timer !== undefined)
      return { pointer: `/${part}`, reason: `it stops the timer "${timer}"`, remedy: nearestNameAdvice(timer, timers) };
    for (const state of statesOf(definition[part])) {
      const branches = Object.values(state.on ?? {}).flatMap((each) => listOf<unknown>(each));
      const members = [state, ...branches].flatMap((each) =>
        typeof each === 'object' ? Object.entries(each ?? {}) : [],
      );
      const [member] = members.find(([name, value]) => isMeantAsMember(name, value, definition[part])) ?? [];
      if (member !== undefined)
        return {
          pointer: `/${part}`,
          reason: `"${member}" is no field of a chart`,
          remedy: nearestNameAdvice(member, MEMBERS),
        };
    }
  }
  return undefined;
}

const MEMBERS = ['tags', 'entry', 'exit', 'on', 'initial', 'states', 'target', 'actions', 'id', 'type', 'always'];
/** These fields only describe, or are checked by the compiler of charts. */
const OTHER_MEMBERS = ['description', 'meta', 'guard', 'reenter', 'after', 'invoke', 'onDone', 'context', 'types'];

/** An unknown field is a mistake if its name or its value looks like a part of the chart. Otherwise it is taken for the author's comment. */
function isMeantAsMember(name: string, value: unknown, chart: Chart): boolean {
  if (MEMBERS.includes(name) || OTHER_MEMBERS.includes(name)) return false;
  if (intendedNameIfTypo(name, MEMBERS) !== undefined) return true;
  const words = [...tagsOf(chart), ...statesOf(chart).flatMap(({ states = {} }) => Object.keys(states))];
  return listOf(value).some((each) =>
    typeof each === 'string' ? words.includes(each.replace(/^.*[.#]/, '')) : typeof each === 'object' && each !== null,
  );
}

/** Returns the first problem with a name that would silently do nothing, or make a property hold whatever happens. */
export const nameProblemIn = (definition: ProtocolDefinition): InputProblem | undefined =>
  unhandledEventIn(definition) ??
  untaggedIn(definition) ??
  unknownMarkIn(definition) ??
  misspeltIn(definition) ??
  unknownIn(definition);
