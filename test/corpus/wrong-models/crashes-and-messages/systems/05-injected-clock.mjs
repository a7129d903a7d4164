// The bank forgets a payment's key after an hour, by a clock object that was made when the file was loaded. A later
// repeat is paid again. (Model-written.)
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();

const clock = { now: Date.now };
const KEYS_EXPIRE = clock.now() + 3_600_000;

const shop = createMachine({ entry: send('bank', 'PAY') });
const bank = createMachine({
  context: { payments: 0 },
  on: {
    PAY: {
      guard: ({ context }) => context.payments === 0 || (context.payments < 2 && clock.now() > KEYS_EXPIRE),
      actions: assign(({ context }) => ({ payments: context.payments + 1 })),
    },
  },
});

export default defineSystem({
  roles: { shop: { machine: shop }, bank: { machine: bank } },
  network: { repeats: true },
  properties: { once: always(({ bank: [{ context }] }) => context.payments <= 1) },
});
