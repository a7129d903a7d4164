// Endless idempotent retries succeed once loss and partition end. (Model-written.)
import { createMachine, assign } from 'xstate';
import { messages, defineSystem, always, eventually } from 'composite-finality';
const { send, reply } = messages();
const shop = createMachine({ initial: 'trying', states: { paid: {},
  trying: { entry: send('ledger', 'PAY', { key: 'a', cents: 500 }), on: { ACK: 'paid' }, after: { 2000: { target: 'trying', reenter: true } } } } });
const ledger = createMachine({ context: { book: new Map() }, on: {
  PAY: { actions: [assign({ book: ({ context, event }) => new Map(context.book).set(event.key, event.cents) }), reply('ACK')] } } });
export default defineSystem({
  roles: { shop: { machine: shop }, ledger: { machine: ledger } }, network: { loses: true }, faults: { partition: 1 }, time: { latency: 200 },
  properties: { booked: always((s) => !s.shop[0].matches('paid') || s.ledger[0].context.book.get('a') === 500),
    paid: eventually((s) => s.shop[0].matches('paid'), 'the payment ends') },
});
