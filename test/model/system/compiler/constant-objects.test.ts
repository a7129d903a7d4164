/** A guard that compares a field with a constant object. Version 0.4.0 allowed that. */
import { expect, test } from 'vitest';
import { assign, createMachine } from 'xstate';
import { sometimes } from '../../../../runs/authoring.ts';
import { isIn, verdictsOf } from '../../../sims/generic/fixture.ts';

const VISA = { brand: 'visa', digits: 16 };

/** It begins with VISA, and may change to another card before it pays. */
function changingTo(card: unknown) {
  const machine = createMachine({
    context: { card: VISA },
    initial: 'choosing',
    states: {
      choosing: {
        on: {
          CHANGE: { actions: assign({ card: card as typeof VISA }) },
          PAY: [{ guard: ({ context }) => context.card === VISA, target: 'paid' }, { target: 'declined' }],
        },
      },
      paid: {},
      declined: {},
    },
  });
  return {
    roles: { pay: { machine, spontaneous: [{ type: 'CHANGE' }, { type: 'PAY' }] } },
    properties: { paid: sometimes(isIn('pay', 'paid')), declined: sometimes(isIn('pay', 'declined')) },
  };
}

test('the comparison has the result that it has in XState', () => {
  expect(verdictsOf(changingTo(VISA))).toEqual({ paid: 'held', declined: 'violated' });
  expect(verdictsOf(changingTo({ brand: 'amex', digits: 15 }))).toEqual({ paid: 'held', declined: 'held' });
});

test.each([
  ['another object with the same contents', { ...VISA }],
  ['an object that a function makes', () => ({ ...VISA })],
])('it is refused, with the edit that helps, if the field may hold %s', (_, card) => {
  expect(() => verdictsOf(changingTo(card))).toThrow(/by identity.*context\.card\.brand === VISA\.brand/);
});
