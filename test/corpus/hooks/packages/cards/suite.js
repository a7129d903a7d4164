// Hooks on the square SDK, and the options that the guide gives for cards. VARIANT chooses a design or a bug of plan.json.
import { randomUUID } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { SquareClient } from 'square';

const is = (variant) => process.env.VARIANT === variant;

function clientOf(baseUrl, maxRetries = 0) {
  // Without a URL, the SDK would call its live host.
  if (new URL(baseUrl).hostname !== '127.0.0.1') throw new Error('The processor must be on loopback.');
  return new SquareClient({ baseUrl, token: 'dummy', timeoutInSeconds: 5, maxRetries });
}

const paymentsOf = (client, customer) => client.payments.list({}, { queryParams: { customer_id: customer } });
const codeOf = (error) => error.errors?.[0]?.code;

export function createHooks({ providerUrl }) {
  const remembers = is('right-remembered-ids');
  const client = clientOf(providerUrl, remembers ? 2 : 0);
  const ids = new Map();

  async function find({ key, act }) {
    if (ids.has(key)) return (await client.payments.get({ paymentId: ids.get(key) })).payment;
    const pages = await paymentsOf(client, act.account);
    for await (const payment of is('first-page-only') ? pages.data : pages) {
      if (payment.referenceId === key) return payment;
    }
  }

  /** The payment of the key, which is made if there is none. A declined card has no payment. */
  async function authorize(call, idempotencyKey = call.key) {
    const { key, act, seconds = 0 } = call;
    const price = (act.amount / 100).toFixed(2);
    const cents = is('cents-by-float') ? Math.floor(Number(price) * 100) : act.amount;
    try {
      const { payment } = await client.payments.create({
        idempotencyKey,
        sourceId: 'card-on-file',
        customerId: act.account,
        referenceId: key,
        amountMoney: { amount: BigInt(cents), currency: act.currency },
        autocomplete: false,
        delayDuration: is('default-delay-cancels') ? undefined : `PT${Math.ceil(seconds) + 60}S`,
      });
      if (remembers) ids.set(key, payment.id);
      return payment;
    } catch (error) {
      if (error.statusCode === 402) return undefined;
      const made = (remembers || codeOf(error) === 'IDEMPOTENCY_KEY_REUSED') && (await find(call));
      if (made) return made;
      throw error;
    }
  }

  async function reserve(call) {
    const payment = is('new-key-for-each-call') ? ((await find(call)) ?? (await authorize(call, randomUUID()))) : await authorize(call);
    return payment && payment.status !== 'CANCELED' ? { outcome: 'done', reference: payment.id } : 'refused';
  }

  return {
    reserve: (call) => (is('timeout-is-a-decline') ? reserve(call).catch(() => 'refused') : reserve(call)),

    async post(call) {
      const payment = await find(call);
      if (!payment || payment.status === 'CANCELED') return 'refused';
      try {
        if (payment.status === 'APPROVED') await client.payments.complete({ paymentId: payment.id });
      } catch (error) {
        if (!remembers || (await find(call)).status !== 'COMPLETED') throw error;
      }
      return { outcome: 'done', reference: payment.id };
    },

    async release(call) {
      if (is('new-key-for-each-call')) {
        const payment = (await find(call)) ?? (await authorize(call, randomUUID()));
        if (payment) await client.payments.cancel({ paymentId: payment.id });
        return 'done';
      }
      // A reserve that is still on its way then counts as a repeat.
      await authorize(call);
      try {
        await client.payments.cancelByIdempotencyKey({ idempotencyKey: call.key });
      } catch (error) {
        if (is('cancel-error-swallowed')) console.warn(`The payment was not canceled: ${error.statusCode}`);
        else if (!remembers || (await find(call))?.status !== 'CANCELED') throw error;
      }
      return 'done';
    },

    lookup: async (call) => ((await find(call))?.status === 'COMPLETED' ? 'done' : 'absent'),
  };
}

export const options = {
  provider: { run: `node ${JSON.stringify(fileURLToPath(new URL('processor.js', import.meta.url)))}` },
  ledger: {
    open: async ({ providerUrl }) => (await clientOf(providerUrl).customers.create({})).customer.id,
    async balance({ providerUrl, account }) {
      const sums = { APPROVED: 0n, COMPLETED: 0n, CANCELED: 0n };
      for await (const payment of await paymentsOf(clientOf(providerUrl), account)) sums[payment.status] += payment.amountMoney.amount;
      return { held: sums.APPROVED, paid: sums.COMPLETED };
    },
  },
};
