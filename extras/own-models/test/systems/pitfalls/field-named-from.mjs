// The message has a field `from` of its own, and overdraws that account.
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();
const app = createMachine({ entry: send('bank', 'MOVE', { from: 'savings', amount: 9 }) });
const bank = createMachine({
  context: { savings: 5 },
  on: {
    MOVE: {
      actions: assign(({ context, event }) => ({
        savings: context.savings - (event.from === 'savings' ? event.amount : 0),
      })),
    },
  },
});
export default defineSystem({
  roles: { app: { machine: app }, bank: { machine: bank } },
  properties: { covered: always(({ bank }) => bank[0].context.savings >= 0) },
});
