/**
 * Small protocols at random, with every kind of thing that a definition can declare. Every state has a tag of its own and a property
 * that it is never reached, so the violated properties of a protocol are its reachable states.
 */
import * as fc from 'fast-check';
import {
  type Action,
  type Chart,
  coordinatorIs,
  every,
  no,
  type ProtocolDefinition,
  type ProtocolEvent,
  send,
  some,
  startTimer,
  stopTimer,
  type Transition,
  tell,
} from '../../../../extras/own-models/protocol/model/definition.ts';
import { PARTS, type Part } from '../../../../extras/own-models/protocol/model/parts.ts';

const STATES = [0, 1, 2, 3] as const;
const HEARD: Readonly<Record<Part, readonly string[]>> = {
  coordinator: ['GO', 'FAULT', 'TIMER.wait'],
  memory: ['GO', 'FAULT', 'ORDER', 'answer'],
  participant: ['GO', 'FAULT', 'TIMER.wait', 'request'],
};
const SAID: Readonly<Record<Part, readonly Action[]>> = {
  coordinator: [tell('ORDER'), startTimer('wait'), stopTimer('wait')],
  memory: [send('request')],
  participant: [send('answer'), startTimer('wait'), stopTimer('wait')],
};
const tagOf = (part: Part, state: number): string => `${part}${state}`;
const duration = fc.constantFrom(1, 20, 500, 60_000);

/** Transitions only lead on, so every run ends. A state that is never reached hears every event, as a definition must. */
function chartOf(part: Part): fc.Arbitrary<Chart> {
  const transitionFrom = (state: number): fc.Arbitrary<Transition | undefined> =>
    fc.option(
      fc.record({
        target: fc.constantFrom(state + 1, state + 1, STATES.length - 1).map(String),
        actions: fc.subarray([...SAID[part]], { maxLength: Math.min(2, SAID[part].length) }),
      }),
      { nil: undefined, freq: 2 },
    );
  const rows = STATES.slice(0, -1).map((state) => fc.tuple(...HEARD[part].map(() => transitionFrom(state))));
  return fc.tuple(...rows).map((transitions) => {
    const on = (state: number): Record<string, Transition> =>
      Object.fromEntries(
        HEARD[part].flatMap((event, at) => {
          const transition = transitions[state]?.[at];
          return transition === undefined ? [] : [[event, transition]];
        }),
      );
    const states = Object.fromEntries(STATES.map((state) => [state, { tags: tagOf(part, state), on: on(state) }]));
    const unreached = { on: Object.fromEntries(HEARD[part].map((event) => [event, '0'])) };
    return { initial: '0', states: { ...states, unreached } };
  });
}

const tag = fc
  .tuple(fc.constantFrom<Part>('memory', 'participant'), fc.constantFrom(...STATES))
  .map((of) => tagOf(...of));
const condition = fc.tuple(fc.constantFrom(some, every, no), tag).map(([count, name]) => count(name));

const happenings = (event: string): fc.Arbitrary<ProtocolEvent[]> =>
  fc.tuple(
    ...PARTS.map((to) =>
      fc
        .tuple(duration, fc.oneof({ arbitrary: fc.constant({}), weight: 2 }, fc.record({ when: condition })))
        .map(([after, when]): ProtocolEvent => ({ name: `${event} at the ${to}`, to, event, after, ...when })),
    ),
  );

export const smallProtocols: fc.Arbitrary<ProtocolDefinition> = fc.noBias(
  fc
    .record({
      participants: fc.integer({ min: 1, max: 2 }),
      coordinator: chartOf('coordinator'),
      memory: chartOf('memory'),
      participant: chartOf('participant'),
      events: happenings('GO'),
      faults: happenings('FAULT'),
      timers: fc.record({ wait: duration }),
      isLossy: fc.boolean(),
      pairs: fc.array(fc.tuple(fc.constantFrom(...STATES), tag), { minLength: 4, maxLength: 4 }),
    })
    .map(({ isLossy, pairs, ...definition }) => ({
      name: 'generated',
      ...definition,
      ...(isLossy ? { losesMessages: true as const } : {}),
      properties: [
        ...PARTS.flatMap((part) =>
          STATES.slice(1).map((state) => [(part === 'coordinator' ? coordinatorIs : some)(tagOf(part, state))]),
        ),
        ...pairs.map(([state, other]) => [coordinatorIs(tagOf('coordinator', state)), some(other)]),
      ].map((never, index) => ({ id: `P${index}`, rule: JSON.stringify(never), never })),
    })),
);
