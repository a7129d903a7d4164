/** The checkout of order.ts, as a module. It makes no call itself: it says which call it starts, and is told the result. */
import type { CreateParty, PartyReaction } from 'composite-finality';

interface Checkout {
  readonly status: 'idle' | 'charging' | 'pausing' | 'paid' | 'refused' | 'unknown';
  readonly order: string;
  readonly amount: number;
  readonly attempts: number;
}

const NEW: Checkout = { status: 'idle', order: '', amount: 0, attempts: 0 };
const MAX_ATTEMPTS = 3;

/** What has to run in a status. After a crash it is started again. */
function workOf({ status, order, amount }: Checkout): Pick<PartyReaction, 'timers' | 'invokes'> {
  if (status === 'pausing') return { timers: { start: [{ id: 'pause', ms: 1000 }] } };
  if (status !== 'charging') return {};
  return {
    invokes: { start: [{ id: 'call', name: 'charge', input: { key: order, amount } }] },
    timers: { start: [{ id: 'timeout', ms: 5000 }] },
  };
}

export const createParty: CreateParty = ({ disk }) => {
  let checkout = (disk.get('checkout') as Checkout | undefined) ?? NEW;

  function report(): PartyReaction {
    const { status, ...context } = checkout;
    return { state: { value: status, context } };
  }

  function become(change: Partial<Checkout>): PartyReaction {
    checkout = { ...checkout, ...change };
    disk.set('checkout', checkout);
    const { timers, invokes } = workOf(checkout);
    const isOver = ['paid', 'refused', 'unknown'].includes(checkout.status);
    return {
      ...report(),
      sends: isOver ? [{ to: 'customer', event: { type: checkout.status.toUpperCase() } }] : [],
      // To cancel what does not run does nothing.
      timers: { cancel: ['timeout'], ...timers },
      invokes: { cancel: ['call'], ...invokes },
    };
  }

  const charge = (change: Partial<Checkout> = {}) =>
    become({ ...change, status: 'charging', attempts: checkout.attempts + 1 });
  const pause = () => become({ status: checkout.attempts === MAX_ATTEMPTS ? 'unknown' : 'pausing' });

  return {
    start: report,
    restart: () => ({ ...report(), ...workOf(checkout) }),
    message: ({ event }) =>
      checkout.status === 'idle' ? charge({ order: String(event.order), amount: Number(event.amount) }) : report(),
    timer: ({ id }) => (id === 'pause' ? charge() : pause()),
    promise: ({ outcome, output }) =>
      outcome === 'error' ? pause() : become({ status: output === 'ok' ? 'paid' : 'refused' }),
  };
};
