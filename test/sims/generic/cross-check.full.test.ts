import { expect, test } from 'vitest';
import { assign, createMachine } from 'xstate';
import type { GlobalStateView } from '../../../model/system/model.ts';
import { always } from '../../../runs/authoring.ts';
import { verified } from './fixture.ts';

/** Every sequence of digits leads to a state of its own, so the runs fill the tables. */
const typist = createMachine({
  context: { typed: '' },
  on: { TYPE: { actions: assign({ typed: ({ context, event }) => `${context.typed}${event.digit}`.slice(-12) }) } },
});
const DIGITS = Array.from({ length: 10 }, (_, digit) => ({ type: 'TYPE', digit }));

test('seeded runs that are given up keep the violation that they have seen, and say how many were made', () => {
  const avoidsCode = always((world: GlobalStateView) => !String(world.typist?.[0]?.context.typed).endsWith('0000'));
  const definition = { roles: { typist: { machine: typist, spontaneous: DIGITS } }, properties: { avoidsCode } };
  const { result } = verified(definition, { mostStates: 20, crossCheckRuns: 2_000 });
  expect(result.properties).toMatchObject([{ verdict: 'violated', excuse: expect.stringContaining('seeded runs') }]);
  expect(result.seededRuns).toBeLessThan(2_000);
  expect(result.warnings).toContainEqual(expect.stringContaining(`given up after ${result.seededRuns} of 2000`));
});
