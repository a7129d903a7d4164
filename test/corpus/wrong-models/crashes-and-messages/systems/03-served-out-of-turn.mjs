// The desk must serve its customers in the order in which they came, and serves whoever pays first. Both orders are
// kept in Sets. (Model-written.)
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send, reply } = messages();

const customer = createMachine({ entry: send('desk', 'COME'), on: { BILL: { actions: reply('PAY') } } });
const desk = createMachine({
  context: { came: new Set(), served: new Set() },
  on: {
    COME: {
      actions: [assign(({ context, event }) => ({ came: new Set([...context.came, event.from]) })), reply('BILL')],
    },
    PAY: { actions: assign(({ context, event }) => ({ served: new Set([...context.served, event.from]) })) },
  },
});

export default defineSystem({
  roles: { customer: { machine: customer, count: 2 }, desk: { machine: desk } },
  properties: {
    inTurn: always(
      ({ desk: [{ context }] }) => context.served.size < 2 || [...context.served].join() === [...context.came].join(),
    ),
  },
});
