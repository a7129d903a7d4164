/** The tests of symmetry share their work, and a swap skips the parties that it does not concern. Neither may miss anything. */
import { expect, test } from 'vitest';
import { assign, createMachine } from 'xstate';
import { always, defineSystem } from '../../../index.ts';
import type { GlobalStateView, StateCondition } from '../../../model/system/model.ts';
import { send, verified } from './fixture.ts';

const VOTERS = 3;

const voter = createMachine({
  initial: 'silent',
  states: { silent: { on: { SPEAK: { target: 'spoken', actions: send('clerk', 'VOTE') } } }, spoken: {} },
});

/** It names no voter until it has heard one. */
const clerk = createMachine({
  context: { heard: new Set<string>() },
  on: { VOTE: { actions: assign({ heard: ({ context, event }) => new Set([...context.heard, event.from]) }) } },
});

const systemWith = (conditions: Readonly<Record<string, StateCondition>>) =>
  defineSystem({
    roles: {
      voter: { machine: voter, count: VOTERS, symmetric: true, spontaneous: [{ type: 'SPEAK' }] },
      clerk: { machine: clerk },
    },
    properties: Object.fromEntries(Object.entries(conditions).map(([id, holds]) => [id, always(holds as never)])),
  });

const hasSpoken = ({ voter }: GlobalStateView): readonly boolean[] =>
  voter?.map((each) => each.matches('spoken')) ?? [];
const countsVoters: StateCondition = (world) => hasSpoken(world).length === VOTERS;

test('a party that comes to name the symmetric ones is renamed with them', () => {
  const statesWith = (symmetry: boolean): number => verified(systemWith({ countsVoters }), { symmetry }).result.states;
  /** Each voter is silent, has a vote on its way, or has been heard. There are ten multisets of three of those. */
  expect([statesWith(false), statesWith(true)]).toEqual([3 ** VOTERS, 10]);
});

test.each([0, 1, 2])(
  'a condition that singles out voter %i is refused, after a right one that reads the same',
  (index) => {
    const singlesOut: StateCondition = (world) =>
      hasSpoken(world).filter(Boolean).length !== 2 || hasSpoken(world)[index] === true;
    expect(() => verified(systemWith({ countsVoters, singlesOut }))).toThrow('singlesOut has another answer');
  },
);

test.each([0, 1, 2])('a condition that reads a second role only if voter %i alone has spoken is refused', (index) => {
  const readsClerkLate: StateCondition = (world) => {
    const isAlone = hasSpoken(world).every((has, place) => has === (place === index));
    return !isAlone || Object(world.clerk?.[0]?.context.heard).size === 0;
  };
  expect(() => verified(systemWith({ readsClerkLate }))).toThrow('readsClerkLate has another answer');
});
