/** A sketch as a user would write it, in XState. */
import { assign, createMachine, enqueueActions, fromPromise, raise } from 'xstate';
import type { GlobalStateView } from '../../../../model/system/model.ts';
import { always, leadsTo } from '../../../../runs/authoring.ts';
import { send } from '../fixture.ts';
import {
  CONDITIONS,
  type ConditionName,
  conditionsFor,
  NODES,
  type Sketch,
  STATES,
  type Transition,
} from './sketches.ts';

interface Enqueue {
  cancel(id: string): void;
  raise(event: { type: string }, options: { id: string; delay: number }): void;
}

/** The action that calls this function does not show what it does. */
function startAnew(enqueue: Enqueue): void {
  enqueue.cancel('t');
  enqueue.raise({ type: 'T' }, { id: 't', delay: 5 });
}

const actionsFor = (other: string) => ({
  save: assign({ saved: true }),
  erase: assign({ saved: false }),
  note: assign({ noted: true }),
  plain: () => {},
  send: send(other, 'M'),
  renew: enqueueActions(({ enqueue }) => startAnew(enqueue as Enqueue)),
  reply: enqueueActions(({ event, enqueue }) => {
    if ('from' in event) enqueue(send(event.from, 'N'));
  }),
  join: assign(({ context, event }) => ('from' in event ? { joined: new Set([...context.joined, event.from]) } : {})),
  tellJoined: enqueueActions(({ context, enqueue }) => {
    for (const id of context.joined) enqueue(send(id, 'N'));
  }),
  tellInTurn: enqueueActions(({ enqueue }) => {
    for (const id of other === 'node' ? NODES : []) enqueue(send(id, 'N'));
  }),
});

const transitionOf = ({ target, guard, actions }: Transition) => ({
  actions: [...actions],
  ...(target && { target, reenter: true }),
  ...(guard && { guard }),
});

function machineOf({ states }: Sketch['hub'], other: string) {
  const stateOf = ({ after, done, ...on }: Sketch['hub']['states']['a']) => ({
    on: Object.fromEntries(Object.entries(on).flatMap(([type, each]) => (each ? [[type, transitionOf(each)]] : []))),
    ...(after && { after: { 5: transitionOf(after) } }),
    ...(done && {
      invoke: {
        src: 'work',
        input: ({ context }: { context: object }) => ({ ...context }),
        onDone: transitionOf(done),
      },
    }),
  });
  /** This state is never entered. It keeps the check of names from refusing a sketch for what it leaves out. */
  const complete = {
    on: { GO: 'a', M: 'a', N: 'a', T: 'a' },
    entry: [send(other, 'M'), send(other, 'N'), raise({ type: 'T' })],
    invoke: { src: 'work' },
  };
  return createMachine(
    {
      context: { saved: false, noted: false, joined: new Set() },
      initial: 'a',
      states: { ...Object.fromEntries(STATES.map((name) => [name, stateOf(states[name])])), complete },
    } as never,
    {
      actions: actionsFor(other),
      guards: {
        saved: ({ context }: { context: { saved: boolean } }) => context.saved,
        noted: ({ context }: { context: { noted: boolean } }) => context.noted,
      },
      actors: { work: fromPromise(async () => {}) },
    } as never,
  );
}

const asked =
  (name: ConditionName) =>
  ({ hub = [], node = [] }: GlobalStateView) =>
    CONDITIONS[name](
      [...hub, ...node].map(({ value, context }) => ({
        state: String(value),
        saved: context.saved === true,
        noted: context.noted === true,
      })),
    );

/** For each pair of conditions it has two properties: they never hold together, and the first leads to the second. */
export function definitionOf(sketch: Sketch, pairs: readonly (readonly [ConditionName, ConditionName])[]) {
  const { isSymmetric, order, loses, fault } = sketch;
  const roleOf = (role: 'hub' | 'node', other: string) => ({
    machine: machineOf(sketch[role], other),
    durable: sketch[role].keepsState ? ['saved', '$state'] : ['saved'],
    atomic: false,
    spontaneous: [{ type: 'GO' }],
    invokes: { work: { errors: [] } },
  });
  const properties = pairs.flatMap(([first, second]) => [
    [`never-${first}-${second}`, always((world: GlobalStateView) => !(asked(first)(world) && asked(second)(world)))],
    [`${first}-to-${second}`, leadsTo(asked(first), asked(second))],
  ]);
  return {
    roles: { hub: roleOf('hub', 'node'), node: { ...roleOf('node', 'hub'), count: 2, symmetric: isSymmetric } },
    network: { order, loses, capacity: 16 },
    faults: fault === undefined ? {} : { [fault.kind]: { [fault.role]: 1 } },
    properties: Object.fromEntries(properties),
  };
}

/** Every pair of two conditions of which the second does not always hold. */
export function pairsFor({ isSymmetric }: Sketch) {
  const names = conditionsFor(isSymmetric);
  return names.flatMap((first) =>
    names.slice(1).flatMap((second) => (first === second ? [] : [[first, second] as const])),
  );
}
