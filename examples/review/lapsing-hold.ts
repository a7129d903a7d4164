/**
 * How long an authorization must live at a provider that voids it on a timeout (AMB-25). The condition concerns each child alone,
 * so one is enough. It has the worst case: the coordinator may write COMMIT at any moment and never tells the child, and the log
 * has one outage. No party crashes, no message is lost, and clocks do not drift.
 */
import { always, defineSystem, messages, sometimes, withParameters } from 'composite-finality';
import { not, setup, stateIn } from 'xstate';

const [TTL, OUTAGE, RETRY, ROUND_TRIP] = [1_000, 500, 250, 20];

/** A read and a write before the outage, both again after it, and half a round trip each to authorize and to capture. */
const LONGEST_WAIT = TTL + OUTAGE + RETRY + 5 * ROUND_TRIP;

type Decision = 'COMMIT' | 'ABORT';
type Events = {
  provider: { type: 'AUTHORIZE' | 'CAPTURE' | 'VOID'; from: string };
  child: { type: 'AUTHORIZED' | 'EMPTY' | 'UNREACHABLE' | Decision };
  log: { type: 'READ' | 'WRITE_ABORT'; from: string } | { type: 'WRITE_COMMIT' | 'FAIL' };
};
const { send, reply } = messages<Events>();

const providerWith = (lifetime: number) =>
  setup({ types: {} as { events: Events['provider'] }, delays: { lifetime } }).createMachine({
    initial: 'idle',
    states: {
      idle: { on: { AUTHORIZE: { target: 'authorized', actions: reply('AUTHORIZED') } } },
      authorized: { on: { CAPTURE: 'captured', VOID: 'voided' }, after: { lifetime: 'lapsed' } },
      captured: { type: 'final' },
      voided: { type: 'final' },
      lapsed: { type: 'final' },
    },
  });

const child = setup({ types: {} as { events: Events['child'] }, delays: { ttl: TTL, retry: RETRY } }).createMachine({
  initial: 'reserving',
  on: { EMPTY: '.writing', UNREACHABLE: '.hold', COMMIT: '.posted', ABORT: '.released' },
  states: {
    reserving: { entry: send('provider', 'AUTHORIZE'), on: { AUTHORIZED: 'prepared' } },
    prepared: { after: { ttl: 'reading' } },
    reading: { entry: send('log', 'READ') },
    writing: { entry: send('log', 'WRITE_ABORT') },
    hold: { after: { retry: 'reading' } },
    posted: { type: 'final', entry: send('provider', 'CAPTURE') },
    released: { type: 'final', entry: send('provider', 'VOID') },
  },
});

const log = setup({
  types: {} as { events: Events['log'] },
  delays: { outage: OUTAGE },
  guards: { isUp: not(stateIn({ link: 'down' })) },
}).createMachine({
  type: 'parallel',
  states: {
    link: {
      initial: 'up',
      states: {
        up: { on: { FAIL: 'down' } },
        down: {
          after: { outage: 'back' },
          on: { READ: { actions: reply('UNREACHABLE') }, WRITE_ABORT: { actions: reply('UNREACHABLE') } },
        },
        back: {},
      },
    },
    register: {
      initial: 'empty',
      states: {
        empty: {
          on: {
            READ: { guard: 'isUp', actions: reply('EMPTY') },
            WRITE_ABORT: { guard: 'isUp', target: 'aborted', actions: reply('ABORT') },
            WRITE_COMMIT: 'committed',
          },
        },
        committed: {
          on: {
            READ: { guard: 'isUp', actions: reply('COMMIT') },
            WRITE_ABORT: { guard: 'isUp', actions: reply('COMMIT') },
          },
        },
        aborted: {},
      },
    },
  },
});

export default withParameters({ lifetime: LONGEST_WAIT + 1 }, ({ lifetime }) =>
  defineSystem({
    roles: {
      provider: { machine: providerWith(lifetime) },
      child: { machine: child },
      log: {
        machine: log,
        faults: [{ type: 'FAIL' }],
        spontaneous: [
          {
            event: { type: 'WRITE_COMMIT' },
            when: ({ child }) => !child.some((each) => each.matches('reserving')),
            readsOthers: true,
          },
        ],
      },
    },
    time: { latency: ROUND_TRIP / 2 },
    properties: {
      kept: always(
        ({ provider, log }) =>
          !(
            provider.some((each) => each.matches('lapsed')) &&
            log.some((each) => each.matches({ register: 'committed' }))
          ),
        'the authorization of a committed payment has not lapsed',
      ),
      captures: sometimes(
        ({ provider }) => provider.some((each) => each.matches('captured')),
        'a payment can be captured',
      ),
    },
  }),
);
