/**
 * CEF-BND-03: a coordinator that drives its children in turn, with at most k retries each, closes within k posts for each child.
 * As printed it fails (AMB-27): k retries are k + 1 attempts.
 */
import { defineSystem, eventually, messages } from 'composite-finality';
import { assign, setup } from 'xstate';
import { LATENCY, ROUND_TRIP } from './parties.ts';

const [CHILDREN, RETRIES] = [2, 3];
export const [PRINTED, TIGHT] = [CHILDREN * RETRIES * ROUND_TRIP, CHILDREN * (RETRIES + 1) * ROUND_TRIP];

type Events = {
  coordinator: { type: 'POSTED' | 'NOT_NOW' };
  child: { type: 'COMMIT'; from: string } | { type: 'STUMBLE' };
};
const { send, reply } = messages<Events>();

const coordinator = setup({ types: {} as { context: { turn: number }; events: Events['coordinator'] } }).createMachine({
  context: { turn: 1 },
  initial: 'driving',
  states: {
    driving: {
      entry: send(({ context }) => `child ${context.turn}`, 'COMMIT'),
      on: {
        NOT_NOW: { target: 'driving', reenter: true },
        POSTED: [
          { guard: ({ context }) => context.turn === CHILDREN, target: 'closed' },
          { target: 'driving', reenter: true, actions: assign({ turn: ({ context }) => context.turn + 1 }) },
        ],
      },
    },
    closed: {},
  },
});

const child = setup({ types: {} as { context: { failures: number }; events: Events['child'] } }).createMachine({
  context: { failures: 0 },
  initial: 'ready',
  states: {
    ready: {
      on: {
        COMMIT: { target: 'posted', actions: reply('POSTED') },
        STUMBLE: { guard: ({ context }) => context.failures < RETRIES, target: 'failing' },
      },
    },
    failing: {
      entry: assign({ failures: ({ context }) => context.failures + 1 }),
      on: { COMMIT: { target: 'ready', actions: reply('NOT_NOW') } },
    },
    posted: {},
  },
});

export const bounded = (within: number) =>
  defineSystem({
    roles: {
      coordinator: { machine: coordinator },
      child: { machine: child, count: CHILDREN, faults: [{ type: 'STUMBLE' }] },
    },
    time: { latency: LATENCY },
    properties: {
      closes: eventually(
        ({ coordinator }) => coordinator.every((each) => each.matches('closed')),
        'the act closes in time',
        { within },
      ),
    },
  });

export default bounded(TIGHT);
