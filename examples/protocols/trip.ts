import { defineProtocol, every, send, some, tell } from 'composite-finality';

export default defineProtocol({
  name: 'trip',
  participants: 2,
  names: { coordinator: 'agency', participants: ['airline', 'hotel'] },

  // The agency confirms the trip, and tells what it remembers of each supplier.
  coordinator: {
    initial: 'open',
    states: {
      open: {
        on: {
          CONFIRM: { target: 'confirmed', actions: tell('CONFIRM') },
          CANCEL: { target: 'canceled', actions: tell('CANCEL') },
        },
      },
      confirmed: {},
      canceled: {},
    },
  },

  // What the agency remembers of one supplier.
  memory: {
    initial: 'asked',
    states: {
      asked: { on: { held: 'holds', CANCEL: { actions: send('cancel') } } },
      holds: {
        tags: 'holds',
        on: {
          CONFIRM: { actions: send('confirm') },
          CANCEL: { actions: send('cancel') },
        },
      },
    },
  },

  // A supplier: an airline, a hotel.
  participant: {
    initial: 'free',
    states: {
      free: {
        on: {
          HOLD: { target: 'held', actions: send('held') },
          REFUSE: 'sold out',
          cancel: 'released',
        },
      },
      held: { on: { confirm: 'booked', cancel: 'released' } },
      booked: { tags: ['booked', 'done'] },
      'sold out': { tags: ['not booked', 'done'] },
      released: { tags: ['not booked', 'done'] },
    },
  },

  events: [
    { name: 'a supplier holds a place', to: 'participant', event: 'HOLD' },
    { name: 'every supplier holds a place', to: 'coordinator', event: 'CONFIRM', when: every('holds') },
    { name: 'the agency gives up', to: 'coordinator', event: 'CANCEL', after: 500 },
  ],

  faults: [{ name: 'a supplier is sold out', to: 'participant', event: 'REFUSE' }],

  properties: [
    { id: 'END', rule: 'in the end no supplier waits for the agency', finally: [every('done')] },
    { id: 'WHOLE', rule: 'nobody gets half a trip', never: [some('booked'), some('not booked')] },
  ],
});
