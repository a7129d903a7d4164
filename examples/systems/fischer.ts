/**
 * Fischer's mutual exclusion, with its shared variable as a party. A process that has seen it free writes its name within
 * two latencies. So the protocol is right exactly if each process waits longer than that before it reads its name back.
 */
import { always, defineSystem, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

type Events = {
  variable: { type: 'AWAIT_FREE' | 'WRITE' | 'CHECK' | 'CLEAR'; from: string };
  process: { type: 'TRY' | 'LEAVE' | 'FREE' | 'WRITTEN' | 'YOURS' | 'NOT_YOURS' | 'CLEARED' };
};
const { send, reply } = messages<Events>();

const variable = setup({ types: {} as { context: { owner: string }; events: Events['variable'] } }).createMachine({
  context: { owner: '' },
  on: {
    AWAIT_FREE: { guard: ({ context }) => context.owner === '', actions: reply('FREE') },
    WRITE: { actions: [assign({ owner: ({ event }) => event.from }), reply('WRITTEN')] },
    CHECK: [
      { guard: ({ context, event }) => context.owner === event.from, actions: reply('YOURS') },
      { actions: reply('NOT_YOURS') },
    ],
    CLEAR: { actions: [assign({ owner: '' }), reply('CLEARED')] },
  },
});

const processOf = (waitMs: number) =>
  setup({ types: {} as { events: Events['process'] } }).createMachine({
    initial: 'idle',
    states: {
      idle: { on: { TRY: 'asking' } },
      asking: { entry: send('variable', 'AWAIT_FREE'), on: { FREE: 'writing' } },
      writing: { entry: send('variable', 'WRITE'), on: { WRITTEN: 'waiting' } },
      waiting: { after: { [waitMs]: 'checking' } },
      checking: { entry: send('variable', 'CHECK'), on: { YOURS: 'critical', NOT_YOURS: 'idle' } },
      critical: { on: { LEAVE: 'leaving' } },
      leaving: { entry: send('variable', 'CLEAR'), on: { CLEARED: 'idle' } },
    },
  });

export const fischer = (count: number, latency: number, waitMs: number) =>
  defineSystem({
    roles: {
      variable: { machine: variable, unhandled: 'wait' },
      process: { machine: processOf(waitMs), count, spontaneous: [{ type: 'TRY' }, { type: 'LEAVE' }] },
    },
    time: { latency },
    properties: {
      exclusive: always(
        ({ process }) => process.filter((each) => each.matches('critical')).length <= 1,
        'at most one process is in its critical section',
      ),
      enters: sometimes(({ process }) => process.some((each) => each.matches('critical')), 'a process can enter'),
    },
  });

export default fischer(3, 10, 21);
