/** A guard on the error of a promise whose role lists no errors. Version 0.4.0 allowed that. */
import { expect, test } from 'vitest';
import { assign, createMachine, fromPromise } from 'xstate';
import type { GlobalStateView } from '../../../../model/system/model.ts';
import { always, eventually, sometimes } from '../../../../runs/authoring.ts';
import { isIn, verdictsOf, verified } from '../../../sims/generic/fixture.ts';

interface Failed {
  readonly context: { readonly tries: number };
  readonly event: { readonly error: { readonly message: string; readonly status: number } };
}

/** A charge that is tried again if the guard holds. */
function retrying(guard: (given: Failed) => boolean, target = 'charging') {
  const machine = createMachine({
    context: { tries: 0 },
    initial: 'charging',
    states: {
      charging: {
        entry: assign({ tries: ({ context }) => context.tries + 1 }),
        invoke: {
          src: fromPromise(async () => {}),
          onDone: 'paid',
          onError: [{ guard: guard as never, target, reenter: true }, { target: 'failed' }],
        },
      },
      paid: {},
      declined: {},
      failed: {},
    },
  });
  const properties = {
    ends: eventually((world: GlobalStateView) => !isIn('pay', 'charging')(world)),
    once: always(({ pay = [] }: GlobalStateView) => pay.every(({ context }) => context.tries === 1)),
    fails: sometimes(isIn('pay', 'failed')),
  };
  return { roles: { pay: { machine } }, properties };
}

test.each<[string, (given: Failed) => boolean]>([
  ['an equality', ({ event }) => event.error?.message === 'declined'],
  ['an inequality of numbers', ({ event }) => event.error.status > 400 && event.error.status < 500],
  ['a part of the message', ({ event }) => event.error.message.includes('declined')],
])('a right system whose guard is %s passes, with a warning', (_, guard) => {
  const { result } = verified(retrying(guard, 'declined'), { namesIdleHandlers: true });
  expect(result.properties.map(({ verdict }) => verdict)).toEqual(['held', 'held', 'held']);
  expect(result.warnings).toEqual([expect.stringContaining('only errors with the values that the guards name')]);
});

test('the branch of the guard is checked, also if the guard reads the context too', () => {
  const system = retrying(({ context, event }) => event.error.message === 'timeout' && context.tries < 2);
  expect(verdictsOf(system)).toEqual({ ends: 'held', once: 'violated', fails: 'held' });
});

const isTransient = ({ status }: { readonly status: number }) => status === 503;

test.each<[string, (given: Failed) => boolean]>([
  ['asks for its class', ({ event }) => event.error instanceof Error],
  ['asks for the type of a field', ({ event }) => typeof event.error.status === 'number'],
  ['calls a function', ({ event }) => isTransient(event.error)],
  ['has a literal, but never holds for it', ({ event }) => event.error.message === 'busy' && isTransient(event.error)],
])('a guard that %s is refused', (_, guard) => {
  expect(() => verified(retrying(guard))).toThrow('a guard reads the error of a promise: list what it may be');
});
