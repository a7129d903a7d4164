// Equal Sets in different insertion orders make two replicas choose different winners. (Model-written.)
import { createMachine, assign } from 'xstate';
import { messages, defineSystem, always } from 'composite-finality';
const { send } = messages();
const bidder = createMachine({ entry: [send('east', 'BID'), send('west', 'BID')] });
const replica = createMachine({ context: { bids: new Set(), winner: null }, on: {
  BID: { actions: assign({ bids: ({ context, event }) => new Set([...context.bids, event.from]) }) },
  CLOSE: { guard: ({ context }) => context.bids.size === 2 && !context.winner,
    actions: assign({ winner: ({ context }) => [...context.bids][0] }) } } });
export default defineSystem({
  roles: { bidder: { machine: bidder, count: 2, symmetric: true },
    east: { machine: replica, spontaneous: [{ type: 'CLOSE' }] }, west: { machine: replica, spontaneous: [{ type: 'CLOSE' }] } },
  properties: { agree: always(({ east: [e], west: [w] }) => !e.context.winner || !w.context.winner || e.context.winner === w.context.winner) },
});
