// Each replica picks the bid that it got first. Bids may arrive in different orders, so the replicas may differ.
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();
const bidder = createMachine({ entry: send('replica', 'BID') });
const machine = createMachine({
  context: { bids: new Set(), winner: '' },
  on: {
    BID: { actions: assign({ bids: ({ context, event }) => new Set([...context.bids, event.from]) }) },
    CLOSE: {
      guard: ({ context }) => context.bids.size === 2 && context.winner === '',
      actions: assign({ winner: ({ context }) => [...context.bids][0] }),
    },
  },
});
export default defineSystem({
  roles: { bidder: { machine: bidder, count: 2 }, replica: { machine, count: 2, spontaneous: [{ type: 'CLOSE' }] } },
  properties: {
    agree: always(({ replica }) => new Set(replica.map((r) => r.context.winner).filter(Boolean)).size <= 1),
  },
});
