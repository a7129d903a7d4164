/** The names in a protocol of one's own: each word must be heard, each handler triggered, and each tag on some state. */

import type { InputProblem } from '../../../../model/input.ts';
import { listOf } from '../../../../model/machine/redraw.ts';
import { isMarked, orMark, unknownMark } from '../../../../model/machine/unreachable.ts';
import { misspeltName, nearestText } from '../../../../model/nearest-name.ts';
import type { Chart, ChartState, ProtocolDefinition } from './definition.ts';
import { PARTS, type Part } from './parts.ts';

const statesOf = (state: ChartState): readonly ChartState[] => [
  state,
  ...Object.values(state.states ?? {}).flatMap(statesOf),
];

/** Every event that some state of a chart hears. */
export const eventsOf = (chart: Chart): ReadonlySet<string> =>
  new Set(statesOf(chart).flatMap(({ on = {} }) => Object.keys(on)));

/** What the outputs of a chart ask for, by their type. */
function saidBy(chart: Chart, type: string): readonly string[] {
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
      const [said] = Object.values(params);
      return typeof said === 'string' ? said : (said as { readonly type: string }).type;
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

/** A word that one chart says and no other hears is a slip of the pen, and would silently do nothing. */
function unheardIn(definition: ProtocolDefinition): InputProblem | undefined {
  const { coordinator, memory, participant, timers = {} } = definition;
  const heard = Object.fromEntries(PARTS.map((part) => [part, eventsOf(definition[part])])) as Record<
    Part,
    ReadonlySet<string>
  >;
  const words = wordsIn(definition);
  const unheard = words.find(([, word, to]) => !heard[to].has(word));
  if (unheard !== undefined) {
    const [by, word, to] = unheard;
    const known = [...heard[to]].join(', ');
    return {
      pointer: `/${to}`,
      reason: `"${word}" (${by}) is heard in no state`,
      remedy: `add it to a state's \`on\`, or use one of ${known}; ${nearestText(word, heard[to])}`,
    };
  }
  if (saidBy(memory, 'arm').length > 0)
    return {
      pointer: '/memory',
      reason: 'it starts a timer, and what is remembered of a participant has no clock',
      remedy:
        "let it happen by itself: { name: 'it asks again', to: 'memory', event: 'AGAIN', after: 500 } in `events`",
    };
  const timer = [coordinator, participant]
    .flatMap((chart) => saidBy(chart, 'arm'))
    .find((name) => timers[name] === undefined);
  if (timer === undefined) return undefined;
  return { pointer: '/timers', reason: `the timer "${timer}" has no length`, remedy: `add ${timer}: 1000 (in ms)` };
}

function wordsIn(definition: ProtocolDefinition): readonly (readonly [by: string, word: string, to: Part])[] {
  const { coordinator, memory, participant, events, faults = [] } = definition;
  return [
    ...saidBy(coordinator, 'tell').map((word) => ['coordinator', word, 'memory'] as const),
    ...saidBy(memory, 'send').map((word) => ['memory', word, 'participant'] as const),
    ...saidBy(participant, 'send').map((word) => ['participant', word, 'memory'] as const),
    ...(['coordinator', 'participant'] as const).flatMap((part) =>
      saidBy(definition[part], 'arm').map((timer) => [part, `TIMER.${timer}`, part] as const),
    ),
    ...[...events, ...faults].map(({ name, event, to }) => [name, event, to] as const),
  ];
}

/** A handler that nothing can trigger, and that the file does not mark as unreachable. */
export interface DeadHandler {
  readonly part: Part;
  readonly event: string;
  /** Its name is a declared timer or a word for another part, so it is no misspelling of a handler that is needed. */
  readonly isKnown: boolean;
  readonly text: string;
}

export function deadHandlersIn(definition: ProtocolDefinition): readonly DeadHandler[] {
  const words = wordsIn(definition);
  const known = [
    ...words.map(([, word]) => word),
    ...Object.keys(definition.timers ?? {}).map((name) => `TIMER.${name}`),
  ];
  return PARTS.flatMap((part) => {
    const coming = words.flatMap(([, word, to]) => (to === part ? [word] : []));
    return [...eventsOf(definition[part])]
      .filter((event) => !coming.includes(event) && !isMarked(definition.unreachable, part, event))
      .map((event) => ({
        part,
        event,
        isKnown: known.includes(event),
        text: `nothing can trigger the handler "${event}" of the ${part} (${nearestText(event, coming)})`,
      }));
  });
}

/** What the author has probably forgotten. */
export function uncheckedText({ part, event }: DeadHandler): string {
  const timer = /^TIMER\.(.+)/.exec(event)?.[1];
  const remedy =
    timer === undefined ? 'list it in `events` or `faults`, let a chart send it' : `add startTimer('${timer}')`;
  return `the ${part} handles "${event}", which never comes to it: ${remedy}, ${orMark(part, event)}`;
}

function unknownMarkIn(definition: ProtocolDefinition): InputProblem | undefined {
  const mark = unknownMark(
    definition.unreachable,
    new Map(PARTS.map((part) => [part, [...eventsOf(definition[part])]])),
  );
  return mark && { pointer: '/unreachable', reason: mark.reason, remedy: mark.remedy };
}

function misspeltIn(definition: ProtocolDefinition): InputProblem | undefined {
  const coming = (part: Part): readonly string[] =>
    wordsIn(definition).flatMap(([, word, to]) => (to === part ? word : []));
  const dead = deadHandlersIn(definition).find(
    ({ part, event, isKnown }) => !isKnown && misspeltName(event, coming(part)) !== undefined,
  );
  return dead && { pointer: `/${dead.part}`, reason: dead.text, remedy: 'correct its name, or leave it out' };
}

/** XState ignores a member that it does not know, and stopping a timer that none has started does nothing. */
function unknownIn(definition: ProtocolDefinition): InputProblem | undefined {
  const timers = Object.keys(definition.timers ?? {});
  for (const part of PARTS) {
    const timer = saidBy(definition[part], 'disarm').find((name) => !timers.includes(name));
    if (timer !== undefined)
      return { pointer: `/${part}`, reason: `it stops the timer "${timer}"`, remedy: nearestText(timer, timers) };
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
          remedy: nearestText(member, MEMBERS),
        };
    }
  }
  return undefined;
}

const MEMBERS = ['tags', 'entry', 'exit', 'on', 'initial', 'states', 'target', 'actions', 'id', 'type', 'always'];
/** Those that only describe, or that the compiler of charts judges. */
const OTHER_MEMBERS = ['description', 'meta', 'guard', 'reenter', 'after', 'invoke', 'onDone', 'context', 'types'];

/** An unknown member is only a remark if neither its name nor its value looks like a part of the chart. */
function isMeantAsMember(name: string, value: unknown, chart: Chart): boolean {
  if (MEMBERS.includes(name) || OTHER_MEMBERS.includes(name)) return false;
  if (misspeltName(name, MEMBERS) !== undefined) return true;
  const words = [...tagsOf(chart), ...statesOf(chart).flatMap(({ states = {} }) => Object.keys(states))];
  return listOf(value).some((each) =>
    typeof each === 'string' ? words.includes(each.replace(/^.*[.#]/, '')) : typeof each === 'object' && each !== null,
  );
}

/** The first name that would silently do nothing, or make a property hold whatever happens. */
export const slipIn = (definition: ProtocolDefinition): InputProblem | undefined =>
  unheardIn(definition) ??
  untaggedIn(definition) ??
  unknownMarkIn(definition) ??
  misspeltIn(definition) ??
  unknownIn(definition);
