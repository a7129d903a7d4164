/**
 * A saga without an orchestrator: order, payment and shipment react to each other's events. A projection reads the
 * same events, and has a rule for each end (SAGA-45).
 */
import { always, defineSystem, eventually, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

/** `CLEAR`: no effect of the sender stands, and none will. */
type Published = { type: 'DONE' | 'CLEAR'; from: string };
type Events = { service: Published | { type: 'ACT' | 'REFUSE' }; projection: Published };
const { send } = messages<Events>();
const SERVICES = 3;

const service = setup({
  types: {} as { input: number; context: { place: number }; events: Events['service'] },
  guards: {
    from: ({ context, event }, offset: number) => 'from' in event && event.from === `service ${context.place + offset}`,
  },
}).createMachine({
  context: ({ input }) => ({ place: input }),
  initial: 'waiting',
  states: {
    waiting: {
      always: { guard: ({ context }) => context.place === 1, target: 'ready' },
      on: {
        DONE: { guard: { type: 'from', params: -1 }, target: 'ready' },
        CLEAR: { guard: { type: 'from', params: -1 }, target: 'clear' },
      },
    },
    ready: { on: { ACT: 'done', REFUSE: 'clear' } },
    done: {
      entry: [send('service', 'DONE'), send('projection', 'DONE')],
      on: { CLEAR: { guard: { type: 'from', params: 1 }, target: 'clear' } },
    },
    clear: { entry: [send('service', 'CLEAR'), send('projection', 'CLEAR')] },
  },
});

/** Events come late and twice, so it keeps sets, and never only the last event of a service. */
type View = { needed: number; DONE: ReadonlySet<string>; CLEAR: ReadonlySet<string> };
const projection = setup({
  types: {} as { input: number; context: View; events: Published },
  actions: { note: assign(({ context, event }) => ({ [event.type]: new Set([...context[event.type], event.from]) })) },
}).createMachine({
  context: ({ input }) => ({ needed: input, DONE: new Set(), CLEAR: new Set() }),
  initial: 'open',
  states: {
    open: {
      on: { DONE: { actions: 'note' }, CLEAR: { actions: 'note' } },
      always: [
        { guard: ({ context }) => context.DONE.size === SERVICES, target: 'success' },
        { guard: ({ context }) => context.CLEAR.size >= context.needed, target: 'compensated' },
      ],
    },
    success: {},
    compensated: {},
  },
});

/** `needed`: how many services must be clear before the projection calls the saga compensated. */
export const choreography = (needed: number) =>
  defineSystem({
    roles: {
      service: {
        machine: service,
        count: SERVICES,
        input: (index) => index + 1,
        spontaneous: [{ type: 'ACT' }],
        faults: [{ type: 'REFUSE' }],
        ends: ['done', 'clear'],
      },
      projection: { machine: projection, input: () => needed },
    },
    network: { repeats: true },
    properties: {
      truthful: always(
        ({ projection, service }) =>
          projection.every(
            (p) => p.matches('open') || service.every((s) => s.matches('done') === p.matches('success')),
          ),
        'every effect stands after a success, and none after a compensation',
      ),
      ends: eventually(({ projection }) => projection.every((p) => !p.matches('open')), 'the projection shows an end'),
      compensates: sometimes(({ projection }) => projection.every((p) => p.matches('compensated'))),
    },
  });

export default choreography(SERVICES);
