import { expect, test } from 'vitest';
import { assign, createMachine } from 'xstate';
import { always, eventually } from '../../../index.ts';
import type { GlobalStateView } from '../../../model/system/model.ts';
import { verifyingGeneric } from '../../../sims/generic/verification.ts';
import { send, systemOf, UNLIMITED, verified } from './fixture.ts';

/** Three counters that go round for ever. */
const countersTo = (limit: number) => {
  const next = assign({ n: ({ context }) => (context.n + 1) % limit });
  const machine = createMachine({ context: { n: 0 }, on: { GO: { actions: next } } });
  return {
    roles: { counter: { machine, count: 3, spontaneous: [{ type: 'GO' }] } },
    properties: { ends: eventually((world: GlobalStateView) => world.counter?.[0]?.context.n === limit) },
  };
};

/** Ctrl-C comes at the first report of this phase. */
function interruptedIn(phase: string, definition: object) {
  const slices = verifyingGeneric(systemOf(definition), { ...UNLIMITED, symmetry: true });
  let slice = slices.next();
  while (slice.done !== true && slice.value.phase !== phase) slice = slices.next(false);
  if (slice.done !== true) slice = slices.next(true);
  if (slice.done !== true) throw new Error('it goes on after the interruption');
  return slice.value;
}

test('Ctrl-C ends the search for cycles, and leaves the property unjudged', () => {
  const { interrupted, result } = interruptedIn('cycles', countersTo(32));
  expect(interrupted).toBe(true);
  expect(result.properties).toMatchObject([{ verdict: 'not judged', excuse: 'the search for cycles was interrupted' }]);
});

test('after Ctrl-C, a small graph still gets its verdict', () => {
  const { interrupted, result } = interruptedIn('cycles', countersTo(12));
  expect(interrupted).toBe(true);
  expect(result.properties).toMatchObject([{ verdict: 'violated' }]);
});

test('the limit of memory counts reactions, of which few states and messages can have many', () => {
  const quotes = Array.from({ length: 120 }, (_, price) => ({ type: 'QUOTE', price }));
  const tell = send('buyer', 'PRICE', ({ event }: { event: { price: number } }) => ({ price: event.price }));
  const seller = createMachine({
    initial: 'idle',
    states: { idle: { on: { QUOTE: { target: 'asking', actions: tell } } }, asking: { on: { OK: 'idle' } } },
  });
  const remember = assign(({ event }) => ({ price: event.price }));
  const buyer = createMachine({
    context: { price: 0 },
    on: { PRICE: { actions: [remember, send('seller', 'OK')] } },
  } as never);
  const definition = {
    roles: { seller: { machine: seller, spontaneous: quotes }, buyer: { machine: buyer } },
    properties: { priced: always((world: GlobalStateView) => Number(world.buyer?.[0]?.context.price) >= 0) },
  };
  expect(verified(definition, { mostBytes: 3 * 2 ** 20 }).result.bounded).toBe('more than 3 MiB');
});
