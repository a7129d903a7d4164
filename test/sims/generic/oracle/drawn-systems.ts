/** Systems of two parties whose machines fast-check draws from all that the manual allows. Each party sends or delays a few times at most. */
import * as fc from 'fast-check';
import { type AnyStateMachine, assign, cancel, createMachine, enqueueActions, fromPromise, raise } from 'xstate';
import { always, leadsTo, messages } from '../../../../runs/authoring.ts';

interface Given {
  readonly context: { n: number; fuel: number; seen: ReadonlySet<string>; first: string };
  readonly event: { type: string; from?: string; n?: number; output?: number };
}
const { send, reply } = messages() as unknown as Record<'send' | 'reply', (...given: unknown[]) => never>;
const sets = (change: (given: Given) => object) => assign(change as never);
const spending = (...actions: unknown[]) =>
  enqueueActions(({ context, enqueue }) => {
    if (context.fuel === 0) return;
    enqueue.assign({ fuel: context.fuel - 1 });
    for (const action of actions) enqueue(action as never);
  });
const count = sets(({ context }) => ({ n: (context.n + 1) % 3 }));

/** The action that calls this function does not show what it does. */
function renew(enqueue: (action: never) => void): void {
  enqueue(cancel('t') as never);
  enqueue(raise({ type: 'N' }, { delay: 4, id: 't' }) as never);
}

/** In XState an `input` that throws stops the machine. */
const INPUTS = {
  count: ({ context }: Given) => context.n,
  fragile: ({ context }: Given) => {
    if (context.n === 1) throw new Error('there is no input');
  },
};

const actionsFor = (other: string) => ({
  count,
  plain: () => {},
  read: sets(({ event }) => ({ n: 'output' in event ? event.output : 'n' in event ? event.n : 0 })),
  note: sets(({ context, event }) => ({ seen: new Set([...context.seen, event.type === 'GO' ? 'z' : 'a']) })),
  pick: sets(({ context, event }) => {
    const seen = new Set([...context.seen, event.type === 'GO' ? 'z' : 'a']);
    return { seen, first: [...seen][0] };
  }),
  send: spending(send(other, 'M', ({ context }: Given) => ({ n: context.n % 2 }))),
  sendTwo: spending(send(other, 'N'), send(other, 'M', { n: 1 })),
  reply: enqueueActions(({ event, enqueue }) => void ('from' in event && enqueue(spending(reply('N'))))),
  raise: spending(raise({ type: 'R' })),
  delay: spending(raise({ type: 'R' }, { delay: 4 })),
  delayNamed: spending(cancel('t'), raise({ type: 'N' }, { delay: 2, id: 't' })),
  renew: spending(enqueueActions(({ enqueue }) => renew(enqueue))),
  cancel: cancel('t'),
  ownFrom: spending(send(other, 'N', { from: other })),
});
const RARE = 'ownFrom';
const NAMES = Object.keys(actionsFor('')).filter((name) => name !== RARE);

const sometimes = <T>(arbitrary: fc.Arbitrary<T>, odds = 1) =>
  fc.oneof({ arbitrary: fc.constant(undefined), weight: odds }, { arbitrary, weight: 1 });
const actions = fc.array(
  fc.oneof({ arbitrary: fc.constantFrom(...NAMES), weight: 150 }, { arbitrary: fc.constant(RARE), weight: 1 }),
  { maxLength: 2 },
);
const target = fc.constantFrom(undefined, '#a', '#b', '#c', '#inner', '#last', '#back');
const transition = fc.record({ target, actions, guard: sometimes(fc.constant('isEven'), 3), reenter: fc.boolean() });
const state = fc.record({
  entry: actions,
  exit: sometimes(actions, 2),
  on: fc.record({ GO: transition, M: transition, N: transition, R: transition }, { requiredKeys: [] }),
  after: fc.dictionary(fc.constantFrom('2', '4', '6'), transition, { maxKeys: 2 }),
  always: sometimes(fc.record({ guard: fc.constant('isTwo'), target, actions: fc.constant(['count']) }), 5),
  invoke: sometimes(
    fc.record({
      src: fc.constant('work'),
      input: fc.constantFrom('count', 'count', 'fragile'),
      onDone: transition,
      onError: sometimes(transition),
    }),
    5,
  ),
});
const role = fc.record({
  states: fc.record({ a: state, b: state, c: state, first: state, inner: state }),
  beside: sometimes(
    state.map(({ entry }) => entry),
    2,
  ),
  history: fc.constantFrom('shallow', 'deep'),
  durable: fc.constantFrom(['fuel'], ['fuel', 'n', 'seen']),
  unhandled: fc.constantFrom('drop', 'drop', 'wait'),
});
export const drawnSystems = fc.noBias(
  fc.record({
    roles: fc.record({ left: role, right: role }),
    network: fc.record({
      order: fc.constantFrom('none', 'fifo'),
      loses: fc.boolean(),
      repeats: fc.constantFrom(false, false, true),
    }),
    crashes: fc.nat(1),
    latency: fc.nat(3),
    within: fc.nat(6),
  }),
);
export type Drawn = typeof drawnSystems extends fc.Arbitrary<infer Value> ? Value : never;
/** What a drawn system may rightly be refused for. */
export const REFUSALS = /has a field `from`|Infinite loop detected|while it runs|there is no input/;
export const IDS = ['left', 'right'] as const;

function machineOf({ states, beside, history }: Drawn['roles']['left'], other: string, fuel: number): AnyStateMachine {
  const { a, b, c, first, inner } = JSON.parse(JSON.stringify(states));
  /** The plain action makes every transition one that takes its message. */
  for (const { on } of [a, b, c, first, inner])
    for (const each of Object.values(on))
      if (Object(each).actions.join() !== 'count') Object(each).actions.push('plain');
  for (const { invoke } of [a, b, c, first, inner])
    if (invoke) invoke.input = INPUTS[invoke.input as keyof typeof INPUTS];
  const nested = {
    first,
    inner: { ...inner, id: 'inner' },
    last: { id: 'last', type: 'final' },
    back: { id: 'back', type: 'history', history },
  };
  const unreached = {
    on: { GO: 'a', M: 'a', N: 'a', R: 'a' },
    invoke: { src: 'work' },
    entry: [raise({ type: 'R' }), send(other, 'M'), send(other, 'N')],
  };
  const main = {
    initial: 'a',
    states: {
      a: { ...a, id: 'a' },
      b: { ...b, id: 'b' },
      c: { ...c, id: 'c', initial: 'first', states: nested, onDone: 'b' },
      unreached,
    },
  };
  const side = { initial: 'off', states: { off: { on: { GO: 'on' } }, on: { entry: beside, after: { 4: 'off' } } } };
  return createMachine(
    {
      context: { n: 0, fuel, seen: new Set(), first: '' },
      ...(beside ? { type: 'parallel', states: { main, side } } : main),
    } as never,
    {
      actions: actionsFor(other),
      guards: { isEven: ({ context }: Given) => context.n % 2 === 0, isTwo: ({ context }: Given) => context.n === 2 },
      actors: { work: fromPromise(() => Promise.reject(new Error('the engine has run a promise'))) },
    } as never,
  );
}

type Parties = Record<string, readonly { matches(state: unknown): boolean; context: Given['context'] }[]>;

export function definitionOf(
  { roles, network, crashes, latency, within }: Drawn,
  { drift, fuel = 3 }: { drift?: number; fuel?: number },
) {
  const roleOf = (id: 'left' | 'right', other: string) => ({
    machine: machineOf(roles[id], other, fuel),
    durable: roles[id].durable,
    unhandled: roles[id].unhandled,
    spontaneous: [{ type: 'GO' }],
    invokes: { work: { outputs: [0, 1] } },
  });
  const counts = (n: number) => (parties: Parties) => parties.right?.[0]?.context.n === n;
  return {
    roles: { left: roleOf('left', 'right'), right: roleOf('right', 'left') },
    network: { ...network, capacity: 16 },
    faults: { crash: { left: crashes } },
    ...(drift !== undefined && { time: { latency, drift } }),
    properties: {
      apart: always((parties: Parties) => !(counts(1)(parties) && parties.left?.[0]?.context.n === 1)),
      ...(drift !== undefined && { soon: leadsTo(counts(0), (parties: Parties) => !counts(0)(parties), { within }) }),
    },
  };
}
