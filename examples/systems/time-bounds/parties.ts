/** What the draft's three time bounds need of a child and of the log. An access to the log is a round trip. */
import { messages } from 'composite-finality';
import { setup } from 'xstate';

export const [LATENCY, ROUND_TRIP, OUTAGE] = [10, 20, 500];

type Events = {
  log: { type: 'READ' | 'WRITE_ABORT'; from: string } | { type: 'FAIL' };
  child: { type: 'PREPARE' | 'EMPTY' | 'ABORT' | 'UNREACHABLE' };
};
const { send, reply } = messages<Events>();

export const child = setup({
  types: {} as {
    input: { ttl: number; retry: number };
    context: { ttl: number; retry: number };
    events: Events['child'];
  },
  delays: { ttl: ({ context }) => context.ttl, retry: ({ context }) => context.retry },
}).createMachine({
  context: ({ input }) => input,
  initial: 'fresh',
  on: { ABORT: '.released', EMPTY: '.writing', UNREACHABLE: '.hold' },
  states: {
    fresh: { on: { PREPARE: 'prepared' } },
    prepared: { after: { ttl: 'reading' } },
    reading: { entry: send('log', 'READ') },
    writing: { entry: send('log', 'WRITE_ABORT') },
    hold: {
      after: { retry: { actions: send('log', 'READ') } },
      on: { UNREACHABLE: { target: 'hold', reenter: true } },
    },
    released: {},
  },
});

/** It has one outage at most. */
export const log = setup({ types: {} as { events: Events['log'] } }).createMachine({
  initial: 'empty',
  on: { READ: { actions: reply('EMPTY') }, WRITE_ABORT: { target: '.aborted', actions: reply('ABORT') } },
  states: {
    empty: { on: { FAIL: 'unreachable' } },
    unreachable: {
      after: { [OUTAGE]: 'back' },
      on: { READ: { actions: reply('UNREACHABLE') }, WRITE_ABORT: { actions: reply('UNREACHABLE') } },
    },
    back: {},
    aborted: { on: { READ: { actions: reply('ABORT') } } },
  },
});
