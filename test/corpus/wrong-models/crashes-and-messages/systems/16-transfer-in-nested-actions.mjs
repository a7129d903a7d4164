// A transfer debits and credits in two assignments, which nested enqueueActions make. A crash between them loses the
// money. (Model-written.)
import { always, defineSystem, messages } from 'composite-finality';
import { createMachine, enqueueActions } from 'xstate';

const { send } = messages();

const add = (account, amount) =>
  enqueueActions(({ enqueue }) => enqueue.assign(({ context }) => ({ [account]: context[account] + amount })));
const client = createMachine({ entry: send('bank', 'MOVE', { amount: 30 }) });
const bank = createMachine({
  context: { savings: 100, checking: 0 },
  on: {
    MOVE: {
      actions: enqueueActions(({ event, enqueue }) => {
        enqueue(add('savings', -event.amount));
        enqueue(add('checking', event.amount));
      }),
    },
  },
});

export default defineSystem({
  roles: { client: { machine: client }, bank: { machine: bank, durable: true, atomic: false } },
  faults: { crash: { bank: 1 } },
  properties: { conserved: always(({ bank: [{ context }] }) => context.savings + context.checking === 100) },
});
