// The bank knows a repeat by an optional field, which is not durable. After a crash the field is absent again. (Model-
// written.)
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();

const shop = createMachine({ entry: send('bank', 'PAY') });
const bank = createMachine({
  context: { taken: 0 },
  on: {
    PAY: {
      guard: ({ context }) => context.receipt === undefined,
      actions: assign(({ context }) => ({ taken: context.taken + 5, receipt: 'R-1' })),
    },
  },
});

export default defineSystem({
  roles: { shop: { machine: shop }, bank: { machine: bank, durable: ['taken'], atomic: true } },
  network: { repeats: true },
  faults: { crash: { bank: 1 } },
  properties: { once: always(({ bank: [{ context }] }) => context.taken <= 5) },
});
